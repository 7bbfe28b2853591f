//! Named lists (签名册): owners respond under their own names, without encryption keys or voting
//! slips. Each response is called a line, and gets a signed receipt. Only totals and salted hashes
//! are published.
//!
//! A petition is stored as a list too, but it is often directed against the staff. So
//! [`load_for_staff`], [`lock_for_staff`] and the functions for the public treat petitions as not
//! found, and [`trace`] writes no audit entry or message for them.

pub mod caveats;
pub mod checked;
pub mod comments;
mod disclosure;
pub mod draft;
pub mod ending;
pub mod entry;
pub mod evidence;
pub mod lapses;
mod leaves;
pub mod lines;
pub mod own;
pub mod receipts;
pub mod scans;
pub mod shares;
pub mod signed_end;
pub mod steps;
pub mod table;
pub mod trace;
pub mod voters;

use yepiao_assembly::duties::PhoneVotes;
use yepiao_assembly::list::disclosure::{Disclosure, HeadCount};
use yepiao_assembly::list::{Content, Purpose, State, Totals};
use yepiao_assembly::relay::Enterer;
use yepiao_store::accounts::community;
use yepiao_store::base::file::File;
use yepiao_store::governance::list_share;
use yepiao_store::governance::named_list::{self, ListRow, StoredListState};

use crate::accounts::prelude::*;
use crate::base::expiry;
use crate::governance::lists::signed_end::EndSummary;
use crate::voting::convening::annexes;

const CONTENT_COLUMN: &str = "named_lists.content";
const FIGURES_COLUMN: &str = "named_lists.figures";
/// Maximum number of lists returned. The newest are kept.
const MAX_LISTS_SHOWN: usize = 200;

/// The values recorded when a list is published and when it ends, including its totals and the
/// digest of its table.
#[derive(Default, Serialize, Deserialize)]
pub struct PublishedTotals {
    /// The number and area of the eligible voters.
    pub entitled: Option<Weight>,
    /// Set only when the list is closed, because changes in a running total of area would reveal
    /// how each owner answered.
    pub totals: Option<Totals>,
    /// SHA-256 of the table's CSV file.
    pub digest: Option<Digest>,
    /// Set when a list other than a petition closes, or a recorded vote with responses is
    /// cancelled.
    #[serde(default)]
    pub disclosure: Option<Disclosure>,
    /// Set together with `disclosure`.
    #[serde(default)]
    pub checked: checked::CheckedResponses,
    /// Set when a recorded vote is cancelled after owners had voted.
    #[serde(default)]
    pub head_count: Option<HeadCount>,
    /// The roll version at publication. It is saved here when closing overwrites the row's version.
    #[serde(default)]
    published_roll_id: Option<RollId>,
    /// Whether local law allowed voting by phone when the list was published.
    #[serde(default)]
    phone_votes: PhoneVotes,
    /// The role that published the list on behalf of another body.
    #[serde(default)]
    relayed_by: Option<Enterer>,
    /// The digest of the original wording, which receipts refer to. Set when a take-down changes
    /// the content.
    #[serde(default)]
    published_wording: Option<Digest>,
    /// Set when the list ends, except for abandoned petitions and lists closed by an older release.
    #[serde(default)]
    pub end: Option<EndSummary>,
}

/// A list with its JSON columns parsed.
pub struct NamedList {
    pub row: ListRow,
    pub content: Content,
    pub figures: PublishedTotals,
}

impl NamedList {
    pub fn from_row(row: ListRow) -> Result<Self> {
        let figures: Option<PublishedTotals> = row
            .figures
            .as_deref()
            .map(|text| column::from_json(FIGURES_COLUMN, text))
            .transpose()?;
        Ok(Self {
            content: column::from_json(CONTENT_COLUMN, &row.content)?,
            figures: figures.unwrap_or_default(),
            row,
        })
    }

    pub fn state(&self, now: Timestamp) -> State {
        match self.row.state {
            StoredListState::Draft => State::Draft,
            StoredListState::Published if self.row.opens_at.is_some_and(|at| at <= now) => {
                State::Open
            }
            StoredListState::Published => State::Published,
            StoredListState::Closed => State::Closed,
            StoredListState::Cancelled => State::Cancelled,
        }
    }

    /// Whether an owner can answer now.
    pub fn accepts_responses(&self, now: Timestamp) -> bool {
        self.state(now) == State::Open && self.row.closes_at.is_some_and(|at| now < at)
    }

    /// Returns the role acting on the convener's behalf (代录). For drafts and lists from older
    /// releases, it is inferred from the convener.
    pub fn relayed_by(&self) -> Option<Enterer> {
        self.figures
            .relayed_by
            .or_else(|| Enterer::assume(self.content.convener))
            .filter(|_| is_visible_to_staff(&self.row))
    }

    /// The roll version at the time of publication.
    fn published_roll_id(&self) -> Option<&RollId> {
        self.figures.published_roll_id.as_ref().or(self.row.roll_id.as_ref())
    }

    /// Stores the changes as the next version. The list must be locked.
    pub fn save(&mut self, ctx: &mut Context<'_>) -> Result<()> {
        if self.row.published_at.is_some() && self.figures.published_wording.is_none() {
            let stored_content: Content = column::from_json(CONTENT_COLUMN, &self.row.content)?;
            if stored_content != self.content {
                self.figures.published_wording = Some(leaves::digest_wording(&stored_content)?);
            }
        }

        self.row.version = self.row.version.saturating_add(1);
        self.row.content = column::to_json(CONTENT_COLUMN, &self.content)?;
        self.row.figures = Some(column::to_json(FIGURES_COLUMN, &self.figures)?);
        Ok(named_list::save(ctx.conn, &self.row)?)
    }

    /// Refuses if the list's personal data were erased.
    pub fn check_not_erased(&self, ctx: &mut Context<'_>) -> Result<()> {
        expiry::check_not_erased(ctx, &self.row.id)
    }
}

/// Stores a new draft. The caller must have validated the content.
pub(crate) fn insert_draft(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    purpose: Purpose,
    content: Content,
    created_by: Option<&AccountId>,
) -> Result<NamedList> {
    let row = ListRow {
        id: ctx.new_id(),
        community_id: community.to_owned(),
        version: 1,
        purpose,
        state: StoredListState::Draft,
        content: column::to_json(CONTENT_COLUMN, &content)?,
        roll_id: None,
        opens_at: None,
        closes_at: None,
        created_by: created_by.cloned(),
        created_at: ctx.now,
        published_at: None,
        ended_at: None,
        figures: None,
        cancel_reason: None,
        entry_ends_at: None,
    };
    named_list::add(ctx.conn, &row)?;
    Ok(NamedList { row, content, figures: PublishedTotals::default() })
}

/// Loads a list of any purpose, including a petition. It checks no permission.
pub(crate) fn load_unchecked(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &NamedListId,
) -> Result<NamedList> {
    NamedList::from_row(named_list::by_id(ctx.conn, community, id)?.ok_or(Error::NotFound)?)
}

/// Like [`load_unchecked`], and locks the list until the transaction ends.
pub(crate) fn lock_unchecked(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &NamedListId,
) -> Result<NamedList> {
    named_list::lock(ctx.conn, community, id)?;
    load_unchecked(ctx, community, id)
}

fn is_visible_to_staff(row: &ListRow) -> bool {
    row.purpose != Purpose::Petition
}

fn is_public(row: &ListRow) -> bool {
    is_visible_to_staff(row) && row.published_at.is_some()
}

fn require_visible(list: NamedList, is_visible: fn(&ListRow) -> bool) -> Result<NamedList> {
    if is_visible(&list.row) { Ok(list) } else { Err(Error::NotFound) }
}

/// Loads a consultation for staff.
pub fn load_for_staff(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &NamedListId,
) -> Result<NamedList> {
    require_visible(load_unchecked(ctx, access.community(), id)?, is_visible_to_staff)
}

/// Like [`load_for_staff`], but locks the list until the transaction ends. An overdue list is
/// closed first, so that the outcome does not depend on when the scheduler runs.
pub fn lock_for_staff(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &NamedListId,
) -> Result<NamedList> {
    if named_list::by_id(ctx.conn, access.community(), id)?
        .is_some_and(|row| ending::is_due(&row, ctx.now))
    {
        return lock_for_ending(ctx, access, id);
    }
    require_visible(lock_unchecked(ctx, access.community(), id)?, is_visible_to_staff)
}

/// Like [`lock_for_staff`], for a step that may post on the board. It locks the community first, as
/// erasure does.
pub fn lock_for_ending(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &NamedListId,
) -> Result<NamedList> {
    community::lock(ctx.conn, access.community())?;
    let mut list =
        require_visible(lock_unchecked(ctx, access.community(), id)?, is_visible_to_staff)?;
    ending::close_if_due(ctx, &mut list)?;
    Ok(list)
}

/// Loads a list that everybody may see.
pub fn load_public(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &NamedListId,
) -> Result<NamedList> {
    communities::load_public(ctx, community)?;
    require_visible(load_unchecked(ctx, community, id)?, is_public)
}

fn list_newest(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    is_visible: fn(&ListRow) -> bool,
) -> Result<Vec<NamedList>> {
    named_list::list_by_community(ctx.conn, community)?
        .into_iter()
        .filter(is_visible)
        .take(MAX_LISTS_SHOWN)
        .map(NamedList::from_row)
        .collect()
}

/// The staff's lists, newest first.
pub fn list_for_staff(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Vec<NamedList>> {
    list_newest(ctx, access.community(), is_visible_to_staff)
}

/// The lists that everybody may see, newest first.
pub fn list_public(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Vec<NamedList>> {
    communities::load_public(ctx, community)?;
    list_newest(ctx, community, is_public)
}

/// Returns the title and the file of an attachment of a public list.
pub fn find_public_attachment(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &NamedListId,
    digest: &str,
) -> Result<(String, File)> {
    let list = load_public(ctx, community, id)?;
    let annex = list
        .content
        .annexes
        .iter()
        .find(|annex| annex.sha256.to_string() == digest)
        .ok_or(Error::NotFound)?;
    list.check_not_erased(ctx)?;
    Ok((annex.title.clone(), annexes::find_file(ctx, community, digest)?.ok_or(Error::NotFound)?))
}

/// The digests of all lists' attachments, except for the lists whose ids are in `erased_ids`.
pub(crate) fn list_attachment_digests(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    erased_ids: &HashSet<String>,
) -> Result<HashSet<String>> {
    let mut digests = HashSet::new();
    for row in named_list::list_by_community(ctx.conn, community)?
        .into_iter()
        .filter(|row| !erased_ids.contains(row.id.as_str()))
    {
        digests.extend(
            NamedList::from_row(row)?.content.annexes.iter().map(|annex| annex.sha256.to_string()),
        );
    }
    Ok(digests)
}

/// Erases the names, salts, signatures and scans of a list. Its text, its totals, its signed tally
/// and the published comments stay.
pub(crate) fn erase_personal_data(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &NamedListId,
) -> Result<()> {
    named_list::lock(ctx.conn, community, id)?;
    list_share::erase_payers(ctx.conn, id)?;
    scans::delete_all(ctx, id)?;
    Ok(named_list::erase_names(ctx.conn, id)?)
}
