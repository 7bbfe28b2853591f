//! What the staff and the property company do with an issue: read it, assign it, and reply.

use jiff::civil::Date;
use serde_json::Value;
use zeroize::Zeroizing;

use crate::assembly::duties::Offset;
use crate::election::rules::Ruled;
use crate::flows::access::IssueAccess;
use crate::flows::audit::{self, Action};
use crate::flows::files::{self, Kind, Owner};
use crate::flows::issues::{Detail, Handling, Reply, company, find, load_today, open_statement};
use crate::flows::statement::{MAX_SUMMARY_LEN, MAX_TEXT_LEN, Statement};
use crate::flows::{CommunityAccess, Context, Error, FieldFault, Refusal, Result, communities, expiry, fields, law};
use crate::store::community;
use crate::store::file::File;
use crate::store::issue::{self, Issue, IssueState, Party};

/// Maximum number of replies to one issue, not counting one that closes it.
const MAX_REPLIES: usize = 50;

/// The sealed part of an issue, as far as the caller may see it.
pub(crate) struct IssueDetails {
    /// Details that the caller may not see are empty.
    pub(crate) statement: Statement,
    pub(crate) shares: Vec<Detail>,
    pub(crate) photos: Vec<File>,
    /// The last day for the answer, if this turns out to be an objection to what the property company has disclosed.
    pub(crate) disclosure_due: Option<Ruled<Date>>,
}

pub(crate) struct Assignment {
    /// A summary without names. It is published.
    pub(crate) summary: String,
    pub(crate) party: String,
    /// `YYYY-MM-DD`. `None` keeps the day.
    pub(crate) due: Option<String>,
}

pub(crate) struct ReplyInput {
    pub(crate) text: String,
    /// Whose words these are. By default the responsible party's.
    pub(crate) party: Option<String>,
    pub(crate) closes: bool,
}

fn record(ctx: &mut Context<'_>, access: &IssueAccess, action: Action, row: &Issue, more: &[(&str, Value)]) -> Result<()> {
    let details = [&[("number", Value::from(row.number))], more].concat();
    audit::record(ctx, access.community(), Some(access.account()), action, &row.id, &details)
}

/// Returns an issue that nobody else can change until the transaction ends.
pub(crate) fn lock(ctx: &mut Context<'_>, access: &IssueAccess, number: i64) -> Result<Issue> {
    community::lock(ctx.conn, access.community())?;
    find(ctx, access, number)
}

/// Stores and logs a change of a locked issue. Each change begins the retention period anew.
pub(super) fn save(
    ctx: &mut Context<'_>,
    access: &IssueAccess,
    mut row: Issue,
    action: Action,
    details: &[(&str, Value)],
) -> Result<Issue> {
    row.erase_at = row.erase_at.map(|_| expiry::issue_erasure_time(ctx.now));
    issue::save(ctx.conn, &row)?;
    row.version = row.version.saturating_add(1);
    record(ctx, access, action, &row, details)?;
    Ok(row)
}

/// The company's part ends with the issue, so a company that comes later learns nothing about earlier raisers.
fn check_company_has_part(access: &IssueAccess, row: &Issue) -> Result<()> {
    if access.is_company() && row.state == IssueState::Closed { Err(Refusal::IssueClosed.into()) } else { Ok(()) }
}

/// Returns the raiser, the text and the list of photos. The access is recorded in the audit log first.
pub(crate) fn get_details(ctx: &mut Context<'_>, access: &IssueAccess, number: i64) -> Result<IssueDetails> {
    let row = find(ctx, access, number)?;
    check_company_has_part(access, &row)?;
    record(ctx, access, Action::LookedAtIssue, &row, &[])?;
    let (whole, shares) = (open_statement(ctx, &row)?, Handling::parse(&row)?.shares);
    let statement = if access.is_company() { company::redact(&whole, &shares) } else { whole };
    let photos = files::list(ctx, Owner(Kind::Issue, &row.id))?;
    Ok(IssueDetails { statement, shares, photos, disclosure_due: find_disclosure_due(ctx, &row)? })
}

fn find_disclosure_due(ctx: &mut Context<'_>, row: &Issue) -> Result<Option<Ruled<Date>>> {
    let estate = community::by_id(ctx.conn, &row.community_id)?.ok_or(Error::NotFound)?;
    let raised_on = communities::local_date(&estate, row.at)?;
    let days = law::of_community(&estate)?.disclosure_answer_days.as_ref().filter(|_| row.list_id.is_none());
    Ok(days.and_then(|days| {
        Some(Ruled { value: Offset::Days(days.value).add_to(raised_on)?, basis: days.basis, source: days.source.clone() })
    }))
}

/// Returns a photo. The access is recorded in the audit log.
pub(crate) fn get_photo(
    ctx: &mut Context<'_>,
    access: &IssueAccess,
    number: i64,
    id: &str,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    let row = find(ctx, access, number)?;
    check_company_has_part(access, &row)?;
    let photo = files::open(ctx, Owner(Kind::Issue, &row.id), id)?;
    record(ctx, access, Action::LookedAtIssue, &row, &[("file", id.into())])?;
    Ok(photo)
}

/// Parses the party that is to act on an issue. Objectors to a list are told that the company does not read what they write.
fn parse_party(row: &Issue, word: &str) -> Result<Party, Refusal> {
    let party = fields::parse_enum("party", word)?;
    if party == Party::PropertyCompany && row.list_id.is_some() {
        return Err(Refusal::Field { field: "party", reason: FieldFault::Unknown });
    }
    Ok(party)
}

/// Parses a new due date. The one that an issue already has may be sent again, even if it has passed.
fn parse_due(row: &Issue, text: Option<&str>, today: Date) -> Result<String, Refusal> {
    let Some(text) = text.filter(|text| *text != row.due) else { return Ok(row.due.clone()) };
    match text.parse::<Date>() {
        Ok(day) if day >= today => Ok(day.to_string()),
        Ok(_) => Err(Refusal::Field { field: "due", reason: FieldFault::Past }),
        Err(_) => Err(Refusal::Field { field: "due", reason: FieldFault::Unknown }),
    }
}

/// Takes up a locked issue, or changes its summary, party or day, unless somebody else changed it since `version`.
pub(crate) fn assign(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    mut row: Issue,
    version: i64,
    input: &Assignment,
) -> Result<Issue> {
    if row.version != version {
        return Err(Refusal::Stale.into());
    }
    let (summary, party) = (fields::line("summary", &input.summary, MAX_SUMMARY_LEN), parse_party(&row, &input.party));
    let due = parse_due(&row, input.due.as_deref(), load_today(ctx, access.community())?);
    fields::accept_all!(summary, party, due);
    let details = [("party", party.as_str().into()), ("due", due.as_str().into())];
    (row.summary, row.party, row.due) = (Some(summary), Some(party), due);
    if row.state == IssueState::New {
        row.state = IssueState::Open;
    }
    save(ctx, &access.into(), row, Action::IssueAssigned, &details)
}

/// Publishes a reply to a locked issue. One by the staff that does not close a closed issue opens it again.
pub(crate) fn add_reply(ctx: &mut Context<'_>, access: &IssueAccess, mut row: Issue, input: &ReplyInput) -> Result<Issue> {
    check_company_has_part(access, &row)?;
    let responsible = row.party.ok_or(Refusal::IssueNotAssigned)?;
    let party = input.party.as_deref().map_or(Ok(responsible), |word| parse_party(&row, word));
    let text = fields::text("text", &input.text, MAX_TEXT_LEN);
    fields::accept_all!(party, text);
    if access.is_company() && party != Party::PropertyCompany {
        return Err(Refusal::Forbidden.into());
    }
    let mut handling = Handling::parse(&row)?;
    if handling.replies.len() >= MAX_REPLIES && (!input.closes || row.state == IssueState::Closed) {
        return Err(Refusal::TooManyReplies.into());
    }
    let is_relayed = party == Party::PropertyCompany && !access.is_company();
    handling.replies.push(Reply { at: ctx.now, party, is_relayed, text: Some(text), closes: input.closes });
    row.handling = handling.to_json()?;
    row.state = if input.closes { IssueState::Closed } else { IssueState::Open };
    save(ctx, access, row, Action::IssueAnswered, &[("party", party.as_str().into()), ("closes", input.closes.into())])
}

/// Takes down the text of a locked issue's reply, for example because it names somebody. `place` counts from 1. That there was a
/// reply stays public.
pub(crate) fn take_down_reply(ctx: &mut Context<'_>, access: &CommunityAccess, mut row: Issue, place: usize) -> Result<Issue> {
    let mut handling = Handling::parse(&row)?;
    place.checked_sub(1).and_then(|index| handling.replies.get_mut(index)).ok_or(Error::NotFound)?.text = None;
    row.handling = handling.to_json()?;
    save(ctx, &access.into(), row, Action::IssueReplyTakenDown, &[("reply", place.into())])
}
