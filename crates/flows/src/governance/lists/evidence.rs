//! Builds a list's `evidence.zip`. The public version contains only hashes of the responses, while
//! the full version allows a recount.

use yepiao_election::evidence::file::{Contents, FullListFiles, ListFiles};
use yepiao_election::log::note::Note;

use crate::accounts::prelude::*;
use crate::base::cache::Cached;
use crate::governance::board;
use crate::governance::lists::signed_end::{self, StoredEnd};
use crate::governance::lists::{self, NamedList, leaves, lines, table, trace};
use crate::voting::convening::time_stamps;

/// Smaller files (up to about 3,000 responses) take milliseconds to pack, so they are not cached.
const MIN_CACHED_BYTES: usize = 128 << 10;

/// A cached public file. It expires after a minute, to pick up new board entries and timestamps.
struct PackedFile {
    /// The list's version, which a take-down changes.
    version: i64,
    packed_at: Timestamp,
    bytes: Vec<u8>,
}

impl Cached for PackedFile {
    fn size_in_bytes(&self) -> usize {
        self.bytes.len()
    }
}

fn to_public_files(ctx: &mut Context<'_>, list: &NamedList, end: StoredEnd) -> Result<ListFiles> {
    let StoredEnd { opening, hashes, note, .. } = end;
    // The wording is withheld only after a take-down. If it differs for any other reason, it is
    // included so that verifiers report the mismatch.
    let is_taken_down = list.figures.published_wording.is_some()
        && leaves::digest_wording(&list.content)? != opening.text;
    let wording = (!is_taken_down).then(|| leaves::to_wording(&list.content));

    let stamp = Note::parse(note.as_bytes())
        .ok()
        .map(|note| time_stamps::find_reply(ctx, note.text()))
        .transpose()?
        .flatten();
    Ok(ListFiles { opening, wording, hashes, end: note, stamp, full: None })
}

fn load_end(ctx: &mut Context<'_>, list: &NamedList) -> Result<StoredEnd> {
    let refusal = if list.row.ended_at.is_some() {
        Refusal::ListWithoutEvidence
    } else {
        Refusal::ListNotClosed
    };
    Ok(signed_end::find_end(ctx, &list.row.id)?.ok_or(refusal)?)
}

fn pack(
    ctx: &mut Context<'_>,
    list: &NamedList,
    end: StoredEnd,
    full: Option<FullListFiles>,
) -> Result<Vec<u8>> {
    let community = &list.row.community_id;
    let board_files = end
        .entry_id
        .as_ref()
        .map(|entry| board::evidence::load_board_files(ctx, community, entry))
        .transpose()?;
    let list_files = ListFiles { full, ..to_public_files(ctx, list, end)? };
    board::evidence::pack(ctx, community, Contents { board: board_files, list: Some(list_files) })
}

/// Returns the public evidence file, without decrypting responses or rebuilding their Merkle tree.
pub fn load_public_form(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<u8>> {
    let id = &list.row.id;
    let version = list.row.version;
    let now = ctx.now;
    if let Some(file) = ctx.cache.get::<PackedFile>(id)
        && file.version == version
        && (TimeDelta::ZERO..TimeDelta::minutes(1)).contains(&(now - file.packed_at))
    {
        return Ok(file.bytes.clone());
    }

    let end = load_end(ctx, list)?;
    let bytes = pack(ctx, list, end, None)?;
    if bytes.len() >= MIN_CACHED_BYTES {
        ctx.cache.insert(id, PackedFile { version, packed_at: now, bytes: bytes.clone() });
    }
    Ok(bytes)
}

/// Returns the public evidence for a list's result, or `None` if an older release closed the list.
pub fn find_result_file(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &NamedListId,
) -> Result<Option<Vec<u8>>> {
    let list = lists::load_public(ctx, community, id)?;
    list.figures.end.is_some().then(|| load_public_form(ctx, &list)).transpose()
}

/// Packs the full evidence file from the currently stored responses. The caller must have checked
/// permissions.
pub(crate) fn pack_full_form(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<u8>> {
    list.check_not_erased(ctx)?;
    let end = load_end(ctx, list)?;

    let opened = lines::load_decrypted_responses(ctx, list)?;
    let evidence_by_line = lines::load_evidence(ctx, list)?;
    let responses = opened.iter().map(|(row, content)| (row, content));
    let lines = leaves::build_leaves(ctx, list, responses, &evidence_by_line)?;

    let final_table = list.figures.digest.map(|_| table::load_table(ctx, list)).transpose()?;
    let (voters, table) =
        final_table.map_or((None, None), |final_table| (final_table.voters, Some(final_table.csv)));
    pack(ctx, list, end, Some(FullListFiles { lines, voters, table }))
}

/// Like [`pack_full_form`], and records the access in the audit log.
pub fn pack_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
) -> Result<Vec<u8>> {
    let file = pack_full_form(ctx, list)?;
    trace::log_action(ctx, access, list, Action::LookedAtLines, &[("what", "evidence".into())])?;
    Ok(file)
}
