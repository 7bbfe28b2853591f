//! Issues (议事厅): objections that belong to the estate instead of a poll. Anybody can [`raise`] one. The staff [`handle`] it: they
//! publish a summary, name the responsible party and a day, and that party answers in public. An issue blocks nothing, and can
//! lead to a meeting, a survey or a vote ([`links`]). The property company sees only what is assigned to it ([`company`]).
//!
//! An objection to a named list is an issue with that list's id. It never changes the list's verdict.
//!
//! Unlike a poll's objections, issues are published without even a surname: with the place of a leak it would name the raiser.

pub(crate) mod company;
pub(crate) mod handle;
pub(crate) mod links;
pub(crate) mod raise;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::flows::access::IssueAccess;
use crate::flows::files::{self, Kind, Owner};
use crate::flows::statement::{Locations, Statement};
use crate::flows::{Context, Error, Result, StorageLocation, column, communities};
use crate::store::issue::{self, Issue, IssueState, Party, Scope};
use crate::store::{Millis, TextEnum as _, community, text_enum};

const PERSON_COLUMN: &str = "issues.person";
const TEXT_COLUMN: &str = "issues.text";
const HANDLING_COLUMN: &str = "issues.handling";

text_enum! {
    /// One of the raiser's details.
    pub(crate) enum Detail { Name, Room, Contact }
}

/// A public report of progress, or the answer.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Reply {
    pub(crate) at: Millis,
    /// Whose words these are.
    pub(crate) party: Party,
    /// Whether the staff entered it for the property company.
    pub(crate) is_relayed: bool,
    /// `None` if the staff took it down.
    pub(crate) text: Option<String>,
    /// Whether it closed the issue.
    pub(crate) closes: bool,
}

/// How an issue may be handled and has been.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Handling {
    /// What the raiser agreed to show to the property company.
    pub(crate) shares: Vec<Detail>,
    /// Oldest first.
    pub(crate) replies: Vec<Reply>,
    pub(crate) links: Vec<links::Link>,
}

impl Handling {
    fn parse(issue: &Issue) -> Result<Self> {
        Ok(column::from_json(HANDLING_COLUMN, &issue.handling)?)
    }

    fn to_json(&self) -> Result<String> {
        Ok(column::to_json(HANDLING_COLUMN, self)?)
    }
}

/// An issue with everything that is shown about it, apart from what is sealed.
pub(crate) struct IssueProgress {
    pub(crate) row: Issue,
    pub(crate) is_overdue: bool,
    pub(crate) replies: Vec<Reply>,
    pub(crate) links: Vec<(links::Link, links::LinkTarget)>,
}

/// How many issues there are.
#[derive(Debug, Clone, Copy)]
pub(crate) struct IssueCount {
    /// Those that are not closed: unresolved, in the case of objections.
    pub(crate) open: i64,
    /// Those of the open ones that are not taken up yet.
    pub(crate) waiting: i64,
    pub(crate) closed: i64,
}

fn locations(id: &str) -> Locations<'_> {
    [StorageLocation(PERSON_COLUMN, id), StorageLocation(TEXT_COLUMN, id)]
}

fn open_statement(ctx: &Context<'_>, issue: &Issue) -> Result<Statement> {
    Statement::open(ctx, locations(&issue.id), &issue.person, &issue.text)
}

fn load_today(ctx: &mut Context<'_>, community_id: &str) -> Result<Date> {
    let community = community::by_id(ctx.conn, community_id)?.ok_or(Error::NotFound)?;
    communities::local_date(&community, ctx.now)
}

/// The objections to a list, or else the estate's own issues.
fn public_scope(list: Option<&str>) -> Scope<'_> {
    list.map_or(Scope::Estate, Scope::List)
}

/// Counts the objections to a list, or else the estate's own issues.
pub(crate) fn count(ctx: &mut Context<'_>, community: &str, list: Option<&str>) -> Result<IssueCount> {
    count_in(ctx, community, public_scope(list))
}

fn count_in(ctx: &mut Context<'_>, community: &str, scope: Scope<'_>) -> Result<IssueCount> {
    let mut count_state = |state| issue::backlog(ctx.conn, community, scope, state).map(|(count, _)| count);
    let (waiting, taken_up) = (count_state(IssueState::New)?, count_state(IssueState::Open)?);
    Ok(IssueCount { open: waiting.saturating_add(taken_up), waiting, closed: count_state(IssueState::Closed)? })
}

/// The objections to a list, or else the estate's own issues, with a number below `before`. Newest first. Those that are not taken
/// up are left out: they have nothing to show, and a flood of them would hide the others.
pub(crate) fn page(ctx: &mut Context<'_>, community: &str, list: Option<&str>, before: i64, limit: i64) -> Result<Vec<Issue>> {
    Ok(issue::page(ctx.conn, community, (public_scope(list), &[IssueState::Open, IssueState::Closed]), before, limit)?)
}

/// Like [`page`], for those who handle issues. Without `list`, the staff get the objections to all lists too.
pub(crate) fn page_to_handle(
    ctx: &mut Context<'_>,
    access: &IssueAccess,
    (list, is_closed): (Option<&str>, Option<bool>),
    before: i64,
    limit: i64,
) -> Result<(Vec<Issue>, IssueCount)> {
    let scope = match list {
        None if access.is_company() => Scope::Party(Party::PropertyCompany),
        Some(_) if access.is_company() => return Err(Error::NotFound),
        None => Scope::All,
        Some(list) => Scope::List(list),
    };
    let is_wanted = |state: &IssueState| is_closed.is_none_or(|is_closed| is_closed == (*state == IssueState::Closed));
    let states: Vec<IssueState> = IssueState::ALL.iter().copied().filter(is_wanted).collect();
    let rows = issue::page(ctx.conn, access.community(), (scope, &states), before, limit)?;
    Ok((rows, count_in(ctx, access.community(), scope)?))
}

/// Returns an issue for the public, in any state.
pub(crate) fn find_public(ctx: &mut Context<'_>, community: &str, number: i64) -> Result<Issue> {
    communities::load_public(ctx, community)?;
    issue::by_number(ctx.conn, community, number)?.ok_or(Error::NotFound)
}

/// Returns an issue. For the property company, those that are not assigned to it do not exist.
pub(crate) fn find(ctx: &mut Context<'_>, access: &IssueAccess, number: i64) -> Result<Issue> {
    let row = issue::by_number(ctx.conn, access.community(), number)?;
    row.filter(|row| !access.is_company() || row.party == Some(Party::PropertyCompany)).ok_or(Error::NotFound)
}

pub(crate) fn load_progress(ctx: &mut Context<'_>, row: Issue) -> Result<IssueProgress> {
    let Handling { replies, links, .. } = Handling::parse(&row)?;
    // As in `issue::overdue_backlog`.
    let is_owed = row.state == IssueState::New || (row.state == IssueState::Open && row.list_id.is_none());
    let is_overdue = is_owed && row.due < load_today(ctx, &row.community_id)?.to_string();
    let mut staged = Vec::new();
    for link in links {
        // A draft that was discarded leaves no link.
        if let Some(target) = links::find_target(ctx, &row.community_id, &link)? {
            staged.push((link, target));
        }
    }
    Ok(IssueProgress { row, is_overdue, replies, links: staged })
}

/// The backlogs of 今天: issues that are not taken up, those in hand, and those of both kinds that are overdue.
pub(super) fn load_backlogs(ctx: &mut Context<'_>, community: &str) -> Result<[crate::store::task::Backlog; 3]> {
    let today = load_today(ctx, community)?.to_string();
    Ok([
        issue::backlog(ctx.conn, community, Scope::All, IssueState::New)?,
        issue::backlog(ctx.conn, community, Scope::Estate, IssueState::Open)?,
        issue::overdue_backlog(ctx.conn, community, &today)?,
    ])
}

/// Erases the raiser's details, text and photos. What was published is kept.
pub(super) fn erase(ctx: &mut Context<'_>, id: &str) -> Result<()> {
    let [person, text] = Statement::erased().seal(ctx, locations(id))?;
    issue::erase(ctx.conn, id, &person, &text)?;
    files::delete_all(ctx, Owner(Kind::Issue, id))
}
