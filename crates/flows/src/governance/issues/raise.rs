//! Lets a visitor raise an issue or object to a list, and add photos.

use yepiao_assembly::duties::Duty;
use yepiao_store::TextEnum as _;
use yepiao_store::accounts::community;
use yepiao_store::governance::issue::{self, Issue, IssueScope, IssueState};
use yepiao_store::owners::raiser::StatementKind;

use crate::accounts::prelude::*;
use crate::base::files::{self, Kind, Owner, SanitisedFile};
use crate::base::statement::{DUPLICATE_CHECK_LIMIT, MAX_UNANSWERED, Statement};
use crate::base::submission_limits::Submitter;
use crate::base::{expiry, law, token};
use crate::governance::issues::{
    HandlingRecord, ReporterDetail, decrypt_statement, find_public_issue, links, storage_locations,
};
use crate::owners::raisers;

/// Maximum total size of the photos of a community's issues that are not accepted yet. It is enough
/// for several hundred photos.
const MAX_WAITING_PHOTO_BYTES: i64 = 256 << 20;

pub struct IssueInput {
    /// The id of the named list, if the issue is an objection to one.
    pub list: Option<NamedListId>,
    pub statement: Statement,
    /// The details that the property company may see, as names of [`ReporterDetail`] variants.
    pub shares: Vec<String>,
}

/// Raises an issue. Returns its number and the secret for adding photos. An exact duplicate of an
/// issue that is not accepted yet gets the existing number and a new secret.
pub fn submit_issue(
    ctx: &mut Context<'_>,
    community_id: &CommunityId,
    input: &IssueInput,
    submitter: Submitter,
) -> Result<(i64, Zeroizing<String>)> {
    let community = communities::load_public(ctx, community_id)?;
    community::lock(ctx.conn, community_id)?;

    let statement = input.statement.validate()?;
    let shared_details: Vec<ReporterDetail> = input
        .shares
        .iter()
        .map(|word| fields::parse_enum("shares", word))
        .collect::<Result<_, _>>()?;
    let shares = ReporterDetail::ALL
        .iter()
        .copied()
        .filter(|detail| shared_details.contains(detail))
        .collect();
    let handling_record = HandlingRecord { shares, ..HandlingRecord::default() }.to_json()?;
    if let Some(list) = &input.list {
        links::check_list_is_public(ctx, community_id, list)?;
    }

    let masked_name = statement.masked_name();
    let secret = token::generate(ctx.rng);
    let secret_digest = token::sha256_hex(&secret);
    for earlier_issue in
        issue::list_newest_waiting(ctx.conn, community_id, &masked_name, DUPLICATE_CHECK_LIMIT)?
    {
        if earlier_issue.list_id == input.list
            && earlier_issue.handling == handling_record
            && decrypt_statement(ctx, &earlier_issue)? == statement
        {
            issue::set_secret_digest(ctx.conn, &earlier_issue.id, &secret_digest)?;
            return Ok((earlier_issue.number, secret));
        }
    }

    // Each list has its own limit, so that a flood of other issues cannot block an objection.
    let scope = input.list.as_ref().map_or(IssueScope::Community, IssueScope::List);
    if !submitter.may_submit(
        issue::load_backlog(ctx.conn, community_id, scope, IssueState::New)?.0,
        MAX_UNANSWERED,
    ) {
        return Err(Refusal::TooManyIssues.into());
    }

    let today = communities::local_date(&community, ctx.now)?;
    let due_day = law::of_community(&community)?
        .due(Duty::AnswerIssue, today)
        .or_inconsistent(community_id, "has no legal period for answering issues")?;

    let id: IssueId = ctx.new_id();
    let [person, text] = statement.seal(ctx, storage_locations(&id))?;
    let row = Issue {
        id,
        community_id: community.id,
        list_id: input.list.clone(),
        number: issue::next_number(ctx.conn, community_id)?,
        version: 1,
        at: ctx.now,
        masked_name,
        person,
        text,
        secret_digest,
        state: IssueState::New,
        party: None,
        due: due_day.into(),
        summary: None,
        handling: handling_record,
        erase_at: Some(expiry::issue_erasure_time(ctx.now)),
    };

    issue::add(ctx.conn, &row)?;
    raisers::link_statement(ctx, community_id, StatementKind::Issue, &row.id, &statement.person)?;
    let details = [("number", row.number.into())];
    audit::record(ctx, community_id, None, Action::IssueRaised, &row.id, &details)?;
    Ok((row.number, secret))
}

/// Returns the issue if the secret is right and the issue still accepts photos. A wrong secret
/// gives the same error as an unknown number.
fn authorize_photo_upload(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    secret: &str,
) -> Result<Issue> {
    let row = find_public_issue(ctx, community, number)?;
    if row.secret_digest != token::sha256_hex(secret) {
        return Err(Error::NotFound);
    }
    if row.state == IssueState::Closed { Err(Refusal::IssueClosed.into()) } else { Ok(row) }
}

/// Makes the refusals of [`add_photo`] that are known before the photo is decoded. The number of
/// photos is not among them, because a full issue still accepts a repeat of one that it has.
pub fn check_accepts_photo(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    secret: &str,
) -> Result<()> {
    authorize_photo_upload(ctx, community, number, secret)?;
    check_waiting_bytes(ctx, community, files::ASSUMED_PICTURE_BYTES)?;
    files::check_room(ctx, community, Kind::Issue)
}

fn check_waiting_bytes(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    new_bytes: usize,
) -> Result<()> {
    let sizes = issue::list_waiting_photo_sizes(ctx.conn, community)?;
    let total = sizes.into_iter().fold(i64::try_from(new_bytes)?, i64::saturating_add);
    if total > MAX_WAITING_PHOTO_BYTES { Err(Refusal::IssuePhotosFull.into()) } else { Ok(()) }
}

/// Adds a photo, unless the issue already has the same one.
pub fn add_photo(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    secret: &str,
    photo: &SanitisedFile,
) -> Result<()> {
    community::lock(ctx.conn, community)?;
    let row = authorize_photo_upload(ctx, community, number, secret)?;

    let owner = Owner(Kind::Issue, &row.id);
    let digest = photo.digest();
    if files::list(ctx, owner)?.iter().any(|file| file.digest == digest) {
        return Ok(());
    }

    check_waiting_bytes(ctx, community, photo.content().len())?;
    files::save(ctx, community, owner, photo, None)?;
    Ok(())
}
