//! Lets staff and the property company read, assign and answer issues.
//!
//! If staff change a deadline, the original stays public. If they rewrite a summary, supervisors
//! can still read the earlier one. A closed objection is shown as "answered" rather than
//! "resolved", because the objector may still disagree.

use serde_json::Value;
use yepiao_assembly::message::set::Decision;
use yepiao_assembly::relay::Body;
use yepiao_election::rules::Ruled;
use yepiao_store::accounts::community;
use yepiao_store::base::file::File;
use yepiao_store::governance::issue::{self, Issue, IssueState, Party};
use yepiao_store::owners::code::{self, RateLimit};
use yepiao_store::{StoredDate, TextEnum as _};

use crate::accounts::access::IssueAccess;
use crate::accounts::prelude::*;
use crate::accounts::{community_rules, relay};
use crate::base::files::{self, Kind, Owner};
use crate::base::statement::{self, MAX_SUMMARY_LEN, MAX_TEXT_LEN, Statement};
use crate::base::{expiry, law};
use crate::governance::issues::{
    HandlingRecord, PublishedReply, ReporterDetail, approval, company, decrypt_statement,
    find_first_due, find_issue, load_today,
};
use crate::governance::take_downs;
use crate::owners::messages::Topic;
use crate::owners::raisers;

/// Maximum number of replies to one issue. One more is allowed if it closes the issue.
const MAX_REPLIES: usize = 50;
/// Limits the SMS notifications for one issue, because anybody could have entered the phone number.
/// The interval is negative, so that an instance whose clock is behind still sends them.
const NOTICE_LIMIT: RateLimit =
    RateLimit { max: 3, period: TimeDelta::days(1), min_interval: TimeDelta::days(-1) };

/// The decrypted part of an issue, limited to what the caller may see.
pub struct IssueDetails {
    /// Details that the caller may not see are empty.
    pub statement: Statement,
    pub shares: Vec<ReporterDetail>,
    pub photos: Vec<File>,
    pub held_replies: approval::HeldReplies,
    /// The deadline that applies if the issue disputes information which the property company has
    /// disclosed.
    pub disclosure_due: Option<Ruled<Date>>,
}

pub struct Assignment {
    /// A summary without names. It is published.
    pub summary: String,
    pub party: String,
    /// The deadline as `YYYY-MM-DD`. `None` keeps the current deadline.
    pub due: Option<String>,
}

pub struct ReplyInput {
    pub text: String,
    /// The party that gives the reply. `None` means the responsible party.
    pub party: Option<String>,
    pub closes: bool,
}

fn log_action(
    ctx: &mut Context<'_>,
    access: &IssueAccess,
    action: Action,
    row: &Issue,
    extra_details: &[(&str, Value)],
) -> Result<()> {
    let details = [&[("number", Value::from(row.number))], extra_details].concat();
    audit::record(ctx, access.community(), Some(access.account()), action, &row.id, &details)
}

/// Locks the community until the transaction ends, and returns the issue.
pub fn lock_issue(ctx: &mut Context<'_>, access: &IssueAccess, number: i64) -> Result<Issue> {
    community::lock(ctx.conn, access.community())?;
    find_issue(ctx, access, number)
}

/// Saves a locked issue and writes an audit entry. Each change restarts the retention period.
pub(super) fn save_and_log(
    ctx: &mut Context<'_>,
    access: &IssueAccess,
    mut row: Issue,
    action: Action,
    details: &[(&str, Value)],
) -> Result<Issue> {
    row.erase_at = row.erase_at.map(|_| expiry::issue_erasure_time(ctx.now));
    issue::save(ctx.conn, &row)?;
    row.version = row.version.saturating_add(1);
    log_action(ctx, access, action, &row, details)?;
    Ok(row)
}

/// Refuses the property company once the issue is closed, so that a later company learns nothing
/// about earlier reporters.
fn check_company_access(access: &IssueAccess, row: &Issue) -> Result<()> {
    if access.is_company() && row.state == IssueState::Closed {
        Err(Refusal::IssueClosed.into())
    } else {
        Ok(())
    }
}

/// Returns the reporter's details, the text and the list of photos. The access is recorded in the
/// audit log first.
pub fn load_details_and_log_access(
    ctx: &mut Context<'_>,
    access: &IssueAccess,
    number: i64,
) -> Result<IssueDetails> {
    let row = find_issue(ctx, access, number)?;
    check_company_access(access, &row)?;
    log_action(ctx, access, Action::LookedAtIssue, &row, &[])?;

    let original = decrypt_statement(ctx, &row)?;
    let shares = HandlingRecord::parse(&row)?.shares;
    let statement =
        if access.is_company() { company::redact_statement(&original, &shares) } else { original };
    let photos = files::list(ctx, Owner(Kind::Issue, &row.id))?;
    Ok(IssueDetails {
        statement,
        shares,
        photos,
        held_replies: approval::open_held(ctx, &row)?,
        disclosure_due: find_disclosure_deadline(ctx, &row)?,
    })
}

fn find_disclosure_deadline(ctx: &mut Context<'_>, row: &Issue) -> Result<Option<Ruled<Date>>> {
    if row.list_id.is_some() {
        return Ok(None);
    }

    let community = community::by_id(ctx.conn, &row.community_id)?.ok_or(Error::NotFound)?;
    let rules =
        community_rules::parse_rules(&community_rules::rules_for_region(ctx, &community.rules)?)?;
    Ok(law::of_community(&community)?
        .disclosure_due(rules.rules(), communities::local_date(&community, row.at)?))
}

/// Returns a photo. The access is recorded in the audit log.
pub fn load_photo_and_log_access(
    ctx: &mut Context<'_>,
    access: &IssueAccess,
    number: i64,
    id: &FileId,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    let row = find_issue(ctx, access, number)?;
    check_company_access(access, &row)?;
    let photo = files::open(ctx, Owner(Kind::Issue, &row.id), id)?;
    log_action(ctx, access, Action::LookedAtIssue, &row, &[("file", id.as_str().into())])?;
    Ok(photo)
}

/// Parses the party for an issue. An objection to a list cannot go to the property company, because
/// objectors are promised that the company will not read it.
fn parse_party(row: &Issue, word: &str) -> Result<Party, Refusal> {
    let party = fields::parse_enum("party", word)?;
    if party == Party::PropertyCompany && row.list_id.is_some() {
        return Err(Refusal::Field { field: "party", reason: FieldError::Unknown });
    }
    Ok(party)
}

/// Parses a new deadline. It must not be in the past, unless it is the issue's current deadline.
fn parse_deadline(row: &Issue, text: Option<&str>, today: Date) -> Result<StoredDate, Refusal> {
    let Some(text) = text.filter(|text| *text != row.due.to_string()) else { return Ok(row.due) };
    match text.parse::<Date>() {
        Ok(day) if day >= today => Ok(day.into()),
        Ok(_) => Err(Refusal::Field { field: "due", reason: FieldError::Past }),
        Err(_) => Err(Refusal::Field { field: "due", reason: FieldError::NotADate }),
    }
}

/// Accepts a locked issue, or changes its summary, party or deadline. Refused if the issue has
/// changed since `version`.
pub fn assign_issue(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    mut row: Issue,
    version: i64,
    input: &Assignment,
) -> Result<Issue> {
    if row.version != version {
        return Err(Refusal::Stale.into());
    }

    let summary = fields::line("summary", &input.summary, MAX_SUMMARY_LEN);
    let party = parse_party(&row, &input.party);
    let due = parse_deadline(&row, input.due.as_deref(), load_today(ctx, access.community())?);
    fields::accept_all!(summary, party, due);
    let sender = decrypt_statement(ctx, &row)?.person.to_person();
    statement::check_summary(&sender, "summary", &summary)?;

    let details = [("party", party.as_str().into()), ("due", due.to_string().into())];
    take_downs::keep_replaced_summary(ctx, access, &row, &summary)?;

    let mut handling_record = HandlingRecord::parse(&row)?;
    handling_record.first_due = Some(find_first_due(ctx, &row, handling_record.first_due)?.into());
    row.handling = handling_record.to_json()?;
    row.summary = Some(summary);
    row.party = Some(party);
    row.due = due;
    if row.state == IssueState::New {
        row.state = IssueState::Open;
    }

    save_and_log(ctx, &access.into(), row, Action::IssueAssigned, &details)
}

fn notify_reporter(ctx: &mut Context<'_>, row: &Issue, statement: &Statement) -> Result<()> {
    let key = ctx.vault.keyed_digest("issue_notices", &[row.id.as_str()]);
    if ctx.sms.includes(Topic::Decision(Decision::IssueAnswered))
        && code::consume_rate_limit(ctx.conn, &key, ctx.now, NOTICE_LIMIT)?.is_none()
    {
        raisers::notify_sender(
            ctx,
            &row.community_id,
            Decision::IssueAnswered,
            &statement.person,
            &[],
        )?;
    }
    Ok(())
}

/// Adds a reply to a locked issue, and tells the reporter. It is public at once, unless it needs
/// [`approval`]. If staff reply to a closed issue without `closes`, the issue is reopened, unless it
/// was withdrawn.
pub fn add_reply(
    ctx: &mut Context<'_>,
    access: &IssueAccess,
    mut row: Issue,
    input: &ReplyInput,
) -> Result<Issue> {
    check_company_access(access, &row)?;
    let responsible = row.party.ok_or(Refusal::IssueNotAssigned)?;
    let party = input.party.as_deref().map_or(Ok(responsible), |word| parse_party(&row, word));
    let text = fields::text("text", &input.text, MAX_TEXT_LEN);
    fields::accept_all!(party, text);
    if access.is_company() && party != Party::PropertyCompany {
        return Err(Refusal::Forbidden.into());
    }

    let mut handling_record = HandlingRecord::parse(&row)?;
    if handling_record.replies.len() >= MAX_REPLIES
        && (!input.closes || row.state == IssueState::Closed)
    {
        return Err(Refusal::TooManyReplies.into());
    }

    // An error must not let the company guess details that were not shared with it.
    let original = decrypt_statement(ctx, &row)?;
    let redacted =
        access.is_company().then(|| company::redact_statement(&original, &handling_record.shares));
    let sender = redacted.as_ref().unwrap_or(&original).person.to_person();
    statement::check_answer(&sender, "text", &text)?;

    let body = match party {
        Party::PartyBranch | Party::ResidentsCommittee => Body::Authority,
        Party::OwnersCommittee => Body::Committee,
        Party::PropertyCompany => Body::PropertyCompany,
    };
    let relayed_by = if access.is_company() {
        None
    } else {
        relay::find(ctx, access.community(), access.account(), body)?
    };

    let is_relayed = relayed_by.is_some();
    let needs_approval = access.is_company()
        && !ReporterDetail::ALL.iter().all(|detail| handling_record.shares.contains(detail));
    handling_record.replies.push(PublishedReply {
        at: ctx.now,
        party,
        is_relayed,
        relayed_by,
        text: None,
        needs_approval,
        closes: input.closes,
    });
    row.handling = handling_record.to_json()?;
    let position = i64::try_from(handling_record.replies.len())?;
    approval::replace_text(ctx, &mut row, position, Some(text))?;

    row.state = if input.closes || handling_record.withdrawn_at.is_some() {
        IssueState::Closed
    } else {
        IssueState::Open
    };

    notify_reporter(ctx, &row, &original)?;
    let details = [("party", party.as_str().into()), ("closes", input.closes.into())];
    save_and_log(ctx, access, row, Action::IssueAnswered, &details)
}

/// Removes the text of a reply to a locked issue, and returns it for [`take_downs`] to keep.
/// `position` counts from 1.
pub(in crate::governance) fn remove_reply_text(
    ctx: &mut Context<'_>,
    access: &IssueAccess,
    mut row: Issue,
    position: i64,
) -> Result<Option<String>> {
    let text = approval::replace_text(ctx, &mut row, position, None)?;
    if text.is_some() {
        save_and_log(ctx, access, row, Action::IssueReplyTakenDown, &[("reply", position.into())])?;
    }
    Ok(text)
}
