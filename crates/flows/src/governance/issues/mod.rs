//! Issues (议事厅): problems and objections that concern the community rather than one poll.
//! Anybody can [`raise`] one. The staff [`handle`] it: they publish a summary, a responsible
//! party and a deadline, and that party answers in public. An issue blocks nothing, and can lead
//! to a meeting, a survey or a vote ([`links`]). The property company sees only the issues
//! assigned to it ([`company`]). An owner finds their [`own`] issues after signing in.
//!
//! An objection to a named list is an issue with that list's id. It never changes the list's
//! verdict.
//!
//! Unlike a poll's objections, issues are published without a surname. A surname and, say, the
//! location of a leak would identify the reporter.

pub mod approval;
pub mod company;
pub mod handle;
pub mod links;
pub mod own;
pub mod raise;

use yepiao_assembly::duties::Duty;
use yepiao_assembly::relay::Enterer;
use yepiao_store::StoredDate;
use yepiao_store::TextEnum as _;
use yepiao_store::accounts::community;
use yepiao_store::governance::issue::{self, Issue, IssueScope, IssueState, Party};
use yepiao_store::owners::raiser;

use crate::accounts::access::IssueAccess;
use crate::accounts::{committee, communities};
use crate::base::files::{self, Kind, Owner};
use crate::base::prelude::*;
use crate::base::statement::{Locations, Statement};
use crate::governance::take_downs::{self, Mark};

const PERSON_COLUMN: &str = "issues.person";
const TEXT_COLUMN: &str = "issues.text";
const HANDLING_COLUMN: &str = "issues.handling";

text_enum! {
    /// A personal detail that the reporter can share with the property company.
    pub enum ReporterDetail { Name, Room, Contact }
}

/// A public progress report or the final answer.
#[derive(Debug, Serialize, Deserialize)]
pub struct PublishedReply {
    pub at: Timestamp,
    /// The party that gave the reply.
    pub party: Party,
    /// Whether staff entered the reply on behalf of another party (代录).
    pub is_relayed: bool,
    /// The role of the staff member who entered the reply. Older replies do not record it.
    #[serde(default)]
    pub relayed_by: Option<Enterer>,
    /// `None` if staff took the text down, or have not approved it.
    pub text: Option<String>,
    /// Whether the text must stay out of public view until staff give their [`approval`].
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_approval: bool,
    /// Whether this reply closed the issue.
    pub closes: bool,
}

/// The JSON in the column `issues.handling`: the shared details, the replies and the links.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct HandlingRecord {
    /// The details that the reporter agreed to share with the property company.
    pub shares: Vec<ReporterDetail>,
    /// The published replies, oldest first.
    pub replies: Vec<PublishedReply>,
    /// The positions of the replies that await approval. [`issue::count_with_held_replies`] depends
    /// on this field's serialized name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub held: Vec<i64>,
    pub links: Vec<links::Link>,
    /// The deadline that the issue had when it was raised. It is recorded when the issue is
    /// accepted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_due: Option<StoredDate>,
    /// When the reporter last added to the text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub added_at: Option<Timestamp>,
    /// When the reporter withdrew the objection, which closes it permanently.
    /// [`issue::count_withdrawn`] depends on this field's serialized name.
    #[serde(default, rename = "withdrawn", skip_serializing_if = "Option::is_none")]
    pub withdrawn_at: Option<Timestamp>,
}

impl HandlingRecord {
    fn parse(issue: &Issue) -> Result<Self> {
        Ok(column::from_json(HANDLING_COLUMN, &issue.handling)?)
    }

    fn to_json(&self) -> Result<String> {
        Ok(column::to_json(HANDLING_COLUMN, self)?)
    }

    /// `position` counts from 1.
    fn find_reply(&mut self, position: i64) -> Result<&mut PublishedReply> {
        let index = usize::try_from(position).ok().and_then(|position| position.checked_sub(1));
        index.and_then(|index| self.replies.get_mut(index)).ok_or(Error::NotFound)
    }
}

/// An issue with its replies and links. The reporter's details and text stay encrypted.
pub struct IssueProgress {
    pub row: Issue,
    pub is_overdue: bool,
    /// Whether the issue would be overdue under its original deadline.
    pub is_past_first_due: bool,
    /// The deadline that the issue had when it was raised, if staff have changed it.
    pub first_due: Option<Date>,
    pub added_at: Option<Timestamp>,
    pub withdrawn_at: Option<Timestamp>,
    /// The take-downs, keyed by reply position. Key 0 refers to the summary.
    pub take_downs: HashMap<i64, Mark>,
    pub replies: Vec<PublishedReply>,
    /// The positions of the replies that await approval.
    pub held_positions: Vec<i64>,
    pub links: Vec<(links::Link, links::LinkTarget)>,
}

/// The number of issues in each state.
#[derive(Debug, Clone, Copy)]
pub struct IssueCount {
    /// The issues that are not closed. For objections, this means unresolved.
    pub open: i64,
    /// The issues that staff have not accepted yet. `open` includes them.
    pub waiting: i64,
    pub closed: i64,
    /// The number of withdrawn objections to a list. `closed` includes them.
    pub withdrawn: i64,
}

fn storage_locations(id: &IssueId) -> Locations<'_> {
    [StorageLocation(PERSON_COLUMN, id), StorageLocation(TEXT_COLUMN, id)]
}

fn decrypt_statement(ctx: &Context<'_>, issue: &Issue) -> Result<Statement> {
    Statement::open(ctx, storage_locations(&issue.id), &issue.person, &issue.text)
}

fn load_today(ctx: &mut Context<'_>, community_id: &CommunityId) -> Result<Date> {
    let community = community::by_id(ctx.conn, community_id)?.ok_or(Error::NotFound)?;
    communities::local_date(&community, ctx.now)
}

/// Counts the objections to `list`, or the community's general issues if `list` is `None`.
pub fn count_issues(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    list: Option<&NamedListId>,
) -> Result<IssueCount> {
    count_in_scope(ctx, community, list.map_or(IssueScope::Community, IssueScope::List))
}

fn count_in_scope(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    scope: IssueScope<'_>,
) -> Result<IssueCount> {
    let mut count_state =
        |state| issue::load_backlog(ctx.conn, community, scope, state).map(|(count, _)| count);
    let new_count = count_state(IssueState::New)?;
    let in_progress = count_state(IssueState::Open)?;
    let closed = count_state(IssueState::Closed)?;
    let withdrawn = match scope {
        IssueScope::List(list) if closed > 0 => issue::count_withdrawn(ctx.conn, community, list)?,
        IssueScope::All | IssueScope::Community | IssueScope::List(_) | IssueScope::Party(_) => 0,
    };

    Ok(IssueCount {
        open: new_count.saturating_add(in_progress),
        waiting: new_count,
        closed,
        withdrawn,
    })
}

/// One page of the objections to `list`, or of the community's general issues, with numbers below
/// `before`, newest first. Issues that are not accepted yet are left out: they have no public text,
/// and a flood of them would hide the others.
pub fn list_public_page(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    list: Option<&NamedListId>,
    before: i64,
    limit: i64,
) -> Result<Vec<Issue>> {
    Ok(issue::page_accepted(ctx.conn, community, list, before, limit)?)
}

/// One page of issues for staff or the property company, with the counts. Without `list`, staff
/// also get the objections to all lists.
pub fn list_staff_page(
    ctx: &mut Context<'_>,
    access: &IssueAccess,
    list: Option<&NamedListId>,
    is_closed: Option<bool>,
    before: i64,
    limit: i64,
) -> Result<(Vec<Issue>, IssueCount)> {
    let scope = match list {
        None if access.is_company() => IssueScope::Party(Party::PropertyCompany),
        Some(_) if access.is_company() => return Err(Error::NotFound),
        None => IssueScope::All,
        Some(list) => IssueScope::List(list),
    };
    let is_wanted = |state: &IssueState| {
        is_closed.is_none_or(|is_closed| is_closed == (*state == IssueState::Closed))
    };
    let states: Vec<IssueState> = IssueState::ALL.iter().copied().filter(is_wanted).collect();
    // A reply can close an issue, but staff still have to approve it.
    let adds_held = is_closed == Some(false) && !access.is_company();

    let rows = issue::page(ctx.conn, access.community(), scope, &states, adds_held, before, limit)?;
    Ok((rows, count_in_scope(ctx, access.community(), scope)?))
}

/// Returns an issue for the public, in any state.
pub fn find_public_issue(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
) -> Result<Issue> {
    communities::load_public(ctx, community)?;
    issue::by_number(ctx.conn, community, number)?.ok_or(Error::NotFound)
}

/// Returns an issue. The property company gets [`Error::NotFound`] for issues that are not assigned
/// to it.
pub fn find_issue(ctx: &mut Context<'_>, access: &IssueAccess, number: i64) -> Result<Issue> {
    let row = issue::by_number(ctx.conn, access.community(), number)?;
    row.filter(|row| !access.is_company() || row.party == Some(Party::PropertyCompany))
        .ok_or(Error::NotFound)
}

/// The deadline that an issue had when it was raised. Older issues have no record of it, so it is
/// calculated again.
fn find_first_due(
    ctx: &mut Context<'_>,
    row: &Issue,
    recorded: Option<StoredDate>,
) -> Result<Date> {
    let due = Date::from(row.due);
    if recorded.is_some() || row.state == IssueState::New {
        return Ok(recorded.map_or(due, Date::from));
    }

    let (law, raised_on) = committee::load_law_and_day(ctx, &row.community_id, row.at)?;
    let statutory_deadline = law.due(Duty::AnswerIssue, raised_on);
    Ok(statutory_deadline.filter(|day| *day < due).unwrap_or(due))
}

pub fn is_withdrawn(row: &Issue) -> bool {
    HandlingRecord::parse(row).is_ok_and(|handling_record| handling_record.withdrawn_at.is_some())
}

pub fn load_progress(ctx: &mut Context<'_>, row: Issue) -> Result<IssueProgress> {
    let HandlingRecord { replies, held, links, first_due, added_at, withdrawn_at, .. } =
        HandlingRecord::parse(&row)?;
    let due = Date::from(row.due);
    let first_due =
        Some(find_first_due(ctx, &row, first_due)?).filter(|first_due| *first_due != due);
    let take_downs = take_downs::load_marks(ctx, &row.id)?;

    // The same condition as in `issue::load_overdue_backlog`.
    let awaits_answer =
        row.state == IssueState::New || (row.state == IssueState::Open && row.list_id.is_none());
    let today = awaits_answer.then(|| load_today(ctx, &row.community_id)).transpose()?;
    let is_past = |due: Date| today.is_some_and(|today| due < today);
    let is_overdue = is_past(due);
    let is_past_first_due = first_due.is_some_and(is_past);

    let mut links_with_targets = Vec::new();
    for link in links {
        // Skip links to drafts that were deleted.
        if let Some(target) = links::find_target(ctx, &row.community_id, &link)? {
            links_with_targets.push((link, target));
        }
    }

    let links = links_with_targets;
    Ok(IssueProgress {
        row,
        is_overdue,
        is_past_first_due,
        first_due,
        added_at,
        withdrawn_at,
        take_downs,
        replies,
        held_positions: held,
        links,
    })
}

/// The three backlogs for the staff's task list (今天): new issues, issues in progress, and overdue
/// issues.
pub(crate) fn load_backlogs(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<[yepiao_store::upkeep::task::Backlog; 3]> {
    let today = load_today(ctx, community)?.into();
    Ok([
        issue::load_backlog(ctx.conn, community, IssueScope::All, IssueState::New)?,
        issue::load_backlog(ctx.conn, community, IssueScope::Community, IssueState::Open)?,
        issue::load_overdue_backlog(ctx.conn, community, today)?,
    ])
}

/// Erases the reporter's details, text and photos, and any held replies. What was published is
/// kept.
pub(crate) fn erase_personal_data(ctx: &mut Context<'_>, id: &IssueId) -> Result<()> {
    for mut row in issue::list_by_ids(ctx.conn, &[id])? {
        let mut handling_record = HandlingRecord::parse(&row)?;
        handling_record.held.clear();
        row.handling = handling_record.to_json()?;
        issue::save(ctx.conn, &row)?;
    }

    let [person, text] = Statement::erased().seal(ctx, storage_locations(id))?;
    issue::erase(ctx.conn, id, &person, &text)?;
    raiser::delete(ctx.conn, id)?;
    files::delete_all(ctx, Owner(Kind::Issue, id))
}

/// Restores a reply's text. `position` counts from 1. The community must be locked.
pub(super) fn restore_reply_text(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &IssueId,
    position: i64,
    text: String,
) -> Result<()> {
    let mut row = issue::by_id(ctx.conn, community, id)?.ok_or(Error::NotFound)?;
    approval::replace_text(ctx, &mut row, position, Some(text))?;
    issue::save(ctx.conn, &row)?;
    Ok(())
}
