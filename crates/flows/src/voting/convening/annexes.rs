//! Attachments (附件) are PDF files and images that a poll, consultation or board entry refers to by
//! digest.
//!
//! The files belong to the community, so a run-off or a later poll can reuse them. Users cannot
//! delete a file. It is kept for as long as anything refers to it.

use yepiao_election::package::{AgendaItem, Annex};
use yepiao_election::text::check_line;
use yepiao_store::accounts::community;
use yepiao_store::base::file::{self, File};

use crate::base::expiry;
use crate::base::files::{self, Kind, Owner, SanitisedFile};
use crate::voting::convening::prelude::*;

/// The maximum number of attachments on a consultation or board entry.
const MAX_ATTACHMENTS: usize = 20;
const MAX_TITLE_LEN: usize = 200;

/// An attachment and its location in a poll.
pub struct PlacedAnnex<'p> {
    pub annex: &'p Annex,
    /// The 1-based number of the agenda item, or `None` if the attachment belongs to the whole
    /// poll.
    pub item: Option<usize>,
    /// The name of the option that the attachment belongs to, if any.
    pub offer: Option<&'p str>,
    /// The JSON pointer to the attachment within the poll.
    pointer: String,
}

/// Lists a poll's attachments. General ones come first, then those of each item and its options.
pub fn list<'p>(poll: &'p Poll) -> Vec<PlacedAnnex<'p>> {
    let mut placed = Vec::new();
    let mut add = |annexes: &'p [Annex], item, offer, parent: &str| {
        for (index, annex) in annexes.iter().enumerate() {
            let pointer = format!("{parent}/annexes/{index}");
            placed.push(PlacedAnnex { annex, item, offer, pointer });
        }
    };

    add(&poll.annexes, None, None, "");
    for (index, item) in poll.items.iter().enumerate() {
        let number = Some(index.saturating_add(1));
        let pointer = format!("/items/{index}");
        match item {
            AgendaItem::Committee(_) => {}
            AgendaItem::Matter(matter) => add(&matter.annexes, number, None, &pointer),
            AgendaItem::Choice(choice) => {
                add(&choice.annexes, number, None, &pointer);
                for (position, offer) in choice.offers.iter().enumerate() {
                    let parent = format!("{pointer}/offers/{position}");
                    add(&offer.annexes, number, Some(offer.name.as_str()), &parent);
                }
            }
        }
    }
    placed
}

fn owner(community: &CommunityId) -> Owner<'_> {
    Owner(Kind::Annex, community)
}

pub(crate) fn list_files(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Vec<File>> {
    files::list(ctx, owner(community))
}

pub(crate) fn find_file(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    digest: &str,
) -> Result<Option<File>> {
    Ok(list_files(ctx, community)?.into_iter().find(|file| file.digest == digest))
}

/// Stores a file. The same content is stored once.
pub fn upload(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    upload: &SanitisedFile,
) -> Result<File> {
    let community = access.community();
    let digest = upload.digest();
    community::lock(ctx.conn, community)?;
    if let Some(existing) = find_file(ctx, community, &digest)? {
        // Refresh the timestamp, or an old unreferenced file could be deleted before the draft is
        // saved.
        file::set_created_at(ctx.conn, &existing.id, ctx.now)?;
        return Ok(existing);
    }

    let file = match files::save(ctx, community, owner(community), upload, None) {
        Err(Error::Refused(Refusal::FilesFull)) => return Err(Refusal::AnnexesFull.into()),
        saved => saved?,
    };
    let details = [("digest", digest.into())];
    audit::record_in_community(ctx, access, Action::AnnexUploaded, &file.id, &details)?;
    Ok(file)
}

/// Returns a community's file with its content. The caller must already have checked that the user
/// may see it.
pub fn open(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    digest: &str,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    let file = find_file(ctx, community, digest)?.ok_or(Error::NotFound)?;
    files::open(ctx, owner(community), &file.id)
}

/// Checks that every file a draft refers to has been uploaded and has the stated size.
pub(crate) fn check_uploaded(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    let annexes =
        list(poll).into_iter().map(|PlacedAnnex { annex, pointer, .. }| (annex, pointer)).collect();
    check_stored(ctx, &poll.row.community_id, annexes)
}

/// Validates the number, titles and files of the attachments on a consultation or board entry.
/// `pointer` is the JSON pointer to their array.
pub(crate) fn validate_attachments(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    annexes: &[Annex],
    pointer: &str,
) -> Result<()> {
    if annexes.len() > MAX_ATTACHMENTS {
        let messages = [
            format!("附件最多 {MAX_ATTACHMENTS} 份"),
            format!("You can add up to {MAX_ATTACHMENTS} attachments"),
        ];
        return Err(Error::field(pointer, "too_long", messages));
    }

    let placed: Vec<_> = annexes
        .iter()
        .enumerate()
        .map(|(index, annex)| (annex, format!("{pointer}/{index}")))
        .collect();
    if let Some((_, pointer)) =
        placed.iter().find(|(annex, _)| check_line(&annex.title, MAX_TITLE_LEN).is_err())
    {
        let messages = [
            format!("请给附件起个名称：一行，最多 {MAX_TITLE_LEN} 个字"),
            format!("Give the attachment a title: one line of at most {MAX_TITLE_LEN} characters"),
        ];
        return Err(Error::field(format!("{pointer}/title"), "annex_title", messages));
    }

    check_stored(ctx, community, placed)
}

/// Checks attachments, each with its JSON pointer, against the community's files.
fn check_stored(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    annexes: Vec<(&Annex, String)>,
) -> Result<()> {
    if annexes.is_empty() {
        return Ok(());
    }

    // Erasure takes the same lock, so a file that is found here is still there when the draft is
    // saved.
    community::lock(ctx.conn, community)?;
    let stored = list_files(ctx, community)?;
    for (annex, pointer) in annexes {
        let digest = annex.sha256.to_string();
        let Some(file) = stored.iter().find(|file| file.digest == digest) else {
            let messages = [
                "本小区没有这份文件，请移除它，重新上传",
                "this file was not found; remove it and upload it again",
            ];
            return Err(Error::field(format!("{pointer}/sha256"), "annex_unknown", messages));
        };
        if u64::try_from(file.bytes)? != annex.bytes {
            let messages = [
                format!("这份文件有 {} 字节", file.bytes),
                format!("this file is {} bytes", file.bytes),
            ];
            return Err(Error::field(format!("{pointer}/bytes"), "annex_size", messages));
        }
    }
    Ok(())
}

/// Returns the title and file of a public attachment. Attachments are public from the poll's
/// announcement until its data is erased.
pub fn find_public(ctx: &mut Context<'_>, poll: &PollId, digest: &str) -> Result<(String, File)> {
    let (poll, community) = polls::load_public(ctx, poll)?;
    let named = list(&poll).into_iter().find(|placed| placed.annex.sha256.to_string() == digest);
    let placed = named.filter(|_| poll.announcement().is_some()).ok_or(Error::NotFound)?;
    expiry::check_not_erased(ctx, &poll.row.id)?;
    Ok((placed.annex.title.clone(), find_file(ctx, &community.id, digest)?.ok_or(Error::NotFound)?))
}

/// Deletes an unreferenced file. The caller must lock the community before checking for references.
pub fn erase(ctx: &mut Context<'_>, community: &CommunityId, id: &FileId) -> Result<()> {
    files::delete(ctx, owner(community), id)?;
    audit::record(ctx, community, None, Action::DataErased, id, &[("kind", "annex".into())])
}
