//! Staff routes for the committee's term (任期): members, offices, membership changes, the
//! hand-over, and polls about the committee.

mod hand_over;
mod proposals;
mod public;
mod views;

use jiff::civil::Date;
use views::Term;
use yepiao_assembly::ballot_kind::BallotKind;
use yepiao_assembly::term::proposal::Settings;
use yepiao_assembly::term::{EventKind, Office};
use yepiao_flows::accounts::access::CommunityAccess;
use yepiao_flows::accounts::committee::{self, PollPurpose, StoredTerm};
use yepiao_flows::governance::terms::{self, CommitteePollRequest, NewMember, Submission};
use yepiao_flows::voting::convening::polls::VotingMethod;
use yepiao_server::http::body::{Body, LARGE_BODY_LIMIT};
use yepiao_server::http::paths::build_poll_link;
use yepiao_server::parse_cursor_key;
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::{Annex, convert_all};
use yepiao_server::views::polls::{Poll, poll_reply};
use yepiao_server::views::rolls::Unit;

const AWAITS_APPROVAL: &str = "The unchanged term, because the change needs a second approver";

/// Path parameters of a term.
#[path_params]
struct TermPath {
    /// The term's id.
    term: TermId,
}

/// Path parameters of a member of the committee.
#[path_params]
struct MemberPath {
    /// The term's id.
    term: TermId,
    /// The member's id.
    member: String,
}

/// Path parameters of an event.
#[path_params]
struct EventPath {
    /// The term's id.
    term: TermId,
    /// The event's id.
    event: String,
}

/// A committee that was elected outside this service.
#[request]
struct NewTerm {
    #[schema(format = Date, example = "2025-05-31")]
    starts_on: String,
    /// The last day of the term.
    #[schema(format = Date, example = "2030-05-31")]
    ends_on: String,
    #[schema(minimum = 1, maximum = 25)]
    seats: u16,
    #[schema(min_items = 1, max_items = 25)]
    members: Vec<NewTermMember>,
    /// The alternate members, in the order in which they fill vacancies.
    #[serde(default)]
    #[schema(max_items = 25)]
    alternates: Vec<NewTermMember>,
}

#[request]
struct NewTermMember {
    #[schema(min_length = 1, max_length = 40)]
    name: String,
    /// A flat that this person owns according to the roll. If omitted, the flat is looked up by
    /// name.
    unit: Option<Unit>,
    /// The member's office. Omit it for an alternate.
    office: Option<Office>,
}

/// The dates and offices of a term.
#[request]
struct TermUpdate {
    /// The first day of the term. It cannot be changed if the committee was elected through this
    /// service.
    #[schema(format = Date)]
    starts_on: String,
    #[schema(format = Date)]
    ends_on: String,
    /// The id of the member who is the committee director (主任).
    director: Option<String>,
    /// The ids of the members who are deputy directors (副主任).
    #[serde(default)]
    deputies: Vec<String>,
}

#[request]
struct TermMemberUpdate {
    #[schema(min_length = 1, max_length = 40)]
    name: String,
    /// A flat that this person owns according to the roll. If omitted, the flat is looked up by
    /// name.
    unit: Option<Unit>,
    /// The id of the person's account, which must already have the role `chair` or `member`. If
    /// omitted, the linked account stays the same.
    account: Option<AccountId>,
}

/// The winner of a by-election that was held outside this service.
#[request]
struct ElectedMember {
    #[schema(min_length = 1, max_length = 40)]
    name: String,
    /// A flat that this person owns according to the roll. If omitted, the flat is looked up by
    /// name.
    unit: Option<Unit>,
    /// The date on which the change took effect. The default is today.
    #[schema(format = Date)]
    day: Option<String>,
}

#[request]
struct NewTermEvent {
    /// The kind of change. Use `recalled` and `elected` only for decisions that the assembly took
    /// outside this service.
    kind: EventKind,
    /// The id of a member or an alternate.
    member: String,
    /// The date on which the change took effect. The default is today.
    #[schema(format = Date)]
    day: Option<String>,
}

#[request]
struct NewTermInvitation {
    /// The id of a current member. A supervisor omits it to invite a caretaker (a temporary chair).
    member: Option<String>,
}

/// A single-use invitation link. It cannot be shown again.
#[response]
struct TermInvitation {
    /// Send the link privately, so that only the invited person can read it.
    link: String,
    expires_at: Rfc3339,
}

#[request]
struct NewTermPoll {
    purpose: PollPurpose,
    /// For a recall: one item for each member to be recalled.
    #[serde(default)]
    #[schema(max_items = 25)]
    recalls: Vec<NewRecall>,
    /// Whether owners vote only on paper. The default is the same as for any new poll.
    paper_only: Option<bool>,
    /// Whether paper ballots are `secret` or `signed` (记名), which needs `paper_only`. If omitted,
    /// they are signed if local law asks for it, or if those of the community's last poll were.
    ballot: Option<BallotKind>,
}

#[convert(into = terms::Recall)]
#[request]
struct NewRecall {
    /// The id of a current member.
    member: String,
    /// The grounds for the recall. They can also be added later, in the poll's draft.
    #[serde(default)]
    #[schema(max_length = 200_000)]
    grounds: String,
    /// The member's defence, and other documents.
    #[serde(default)]
    annexes: Vec<Annex>,
}

impl From<NewTermMember> for NewMember {
    fn from(NewTermMember { name, unit, office }: NewTermMember) -> Self {
        Self { name, unit: unit.map(Into::into), office: office.unwrap_or_default() }
    }
}

fn parse_day(field: &str, text: &str) -> Result<Date, Error> {
    let messages = ["请填写日期，如 2027-05-31", "Enter a date such as 2027-05-31"];
    let day = text.parse::<Date>().ok().filter(|day| day.year() >= 1900);
    day.ok_or_else(|| Error::field(format!("/{field}"), "not_a_date", messages))
}

/// Responds with `status` if the change has taken effect, or with 202 if it needs approval.
fn respond_with_term(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    status: u16,
    submission: Submission,
    stored_term: &StoredTerm,
) -> Result<Reply> {
    let status = if submission == Submission::Waiting { 202 } else { status };
    let view = Term::load(ctx, access, stored_term, true)?;
    Ok(reply::with_version(reply::json(status, &view)?, stored_term.version))
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "terms", {
        list_terms: Access::community(Permission::SeeTerm).read_only(),
        create_term: Access::community(Permission::KeepTerm),
        update_term: Access::community(Permission::KeepTerm),
        add_member: Access::community(Permission::KeepTerm),
        update_member: Access::community(Permission::KeepTerm),
        record_event: Access::community(Permission::KeepTerm),
        withdraw_event: Access::community(Permission::KeepTerm),
        invite_member: Access::community(Permission::KeepTerm),
        begin_poll: Access::community(Permission::Prepare),
    });
    hand_over::routes(router);
    proposals::routes(router);
    public::routes(router);
}

/// List the terms of the community's committees.
#[route(GET, "/api/v1/communities/{community}/terms")]
#[responds(200, "A page, newest first", Page<Term>)]
fn list_terms(call: StaffCall, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [before]) = page.parse()?;

        let current_number =
            committee::find_current(ctx, access.community())?.map(|stored_term| stored_term.number);
        let before = parse_cursor_key(&before, i64::MAX)?;
        let mut views = Vec::new();
        for stored_term in committee::list_terms(ctx, access.community(), before, limit)? {
            let is_current = current_number == Some(stored_term.number);
            views.push(Term::load(ctx, access, &stored_term, is_current)?);
        }
        reply::json(200, &Page::new(views, limit, |term| [term.number().to_string()], |term| term))
    })
}

/// Enter a committee that was elected outside this service.
///
/// It becomes the current committee, and its members are posted on the community's board. An
/// election on this service creates its term automatically when the result becomes final. Only the
/// chair and the supervisor may change terms. If the community already has a committee, the new one
/// may need a second approver (see `…/term-proposals`).
#[route(POST, "/api/v1/communities/{community}/terms")]
#[responds(201, "The term", Term, headers("ETag"))]
#[responds(202, AWAITS_APPROVAL, Term, headers("ETag"))]
fn create_term(call: StaffCall, body: Body<NewTerm>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let NewTerm { starts_on, ends_on, seats, members, alternates } = body.read()?;
        let starts_on = parse_day("starts_on", &starts_on)?;
        let ends_on = parse_day("ends_on", &ends_on)?;
        let new_term = terms::NewTerm {
            starts_on,
            ends_on,
            seats,
            members: convert_all(members),
            alternates: convert_all(alternates),
        };

        let (stored_term, submission) = terms::create_term(ctx, access, &new_term)?;
        respond_with_term(ctx, access, 201, submission, &stored_term)
    })
}

/// Set a term's dates, committee director and deputy directors.
///
/// A change is posted on the community's board. If the committee director has an account, it gets the
/// `chair` role.
#[route(PUT, "/api/v1/communities/{community}/terms/{term}")]
#[header("If-Match", "The term's latest ETag")]
#[responds(200, "The term", Term, headers("ETag"))]
#[responds(202, AWAITS_APPROVAL, Term, headers("ETag"))]
fn update_term(
    call: StaffCall,
    path: PathParams<TermPath>,
    body: Body<TermUpdate>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        let mut stored_term = committee::lock_term(ctx, access, &path.term)?;
        if stored_term.version != version? {
            return Err(Error::from(Refusal::Stale).into());
        }

        let TermUpdate { starts_on, ends_on, director, deputies } = body.read()?;
        let starts_on = parse_day("starts_on", &starts_on)?;
        let ends_on = parse_day("ends_on", &ends_on)?;
        let settings = Settings { starts_on, ends_on, director, deputies };
        let submission = terms::update_term(ctx, access, &mut stored_term, settings)?;
        respond_with_term(ctx, access, 200, submission, &stored_term)
    })
}

/// Add the winner of a by-election that was held outside this service.
#[route(POST, "/api/v1/communities/{community}/terms/{term}/members")]
#[responds(201, "The term", Term, headers("ETag"))]
#[responds(202, AWAITS_APPROVAL, Term, headers("ETag"))]
fn add_member(
    call: StaffCall,
    path: PathParams<TermPath>,
    body: Body<ElectedMember>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let mut stored_term = committee::lock_term(ctx, access, &path.term)?;
        let ElectedMember { name, unit, day } = body.read()?;
        let day = day.map(|day| parse_day("day", &day)).transpose()?;
        let new_member = NewMember { name, unit: unit.map(Into::into), office: Office::default() };
        let submission = terms::add_member(ctx, access, &mut stored_term, &new_member, day)?;
        respond_with_term(ctx, access, 201, submission, &stored_term)
    })
}

/// Correct a member's name or flat, or link the member to an account.
///
/// This also clears the member's `in_doubt` flag.
#[route(PUT, "/api/v1/communities/{community}/terms/{term}/members/{member}")]
#[header("If-Match", "The term's latest ETag")]
#[responds(200, "The term", Term, headers("ETag"))]
#[responds(202, AWAITS_APPROVAL, Term, headers("ETag"))]
fn update_member(
    call: StaffCall,
    path: PathParams<MemberPath>,
    body: Body<TermMemberUpdate>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        let mut stored_term = committee::lock_term(ctx, access, &path.term)?;
        let version = version?;
        let TermMemberUpdate { name, unit, account } = body.read()?;
        if stored_term.version != version {
            return Err(Error::from(Refusal::Stale).into());
        }

        let new_member = NewMember { name, unit: unit.map(Into::into), office: Office::default() };
        let submission = terms::update_member(
            ctx,
            access,
            &mut stored_term,
            &path.member,
            account.as_ref(),
            &new_member,
        )?;
        respond_with_term(ctx, access, 200, submission, &stored_term)
    })
}

/// Record that a member has left, or that an alternate has filled a vacancy.
///
/// The change is posted on the community's board. A member who leaves loses the role of chair or
/// member immediately.
#[route(POST, "/api/v1/communities/{community}/terms/{term}/events")]
#[responds(201, "The term", Term, headers("ETag"))]
#[responds(202, AWAITS_APPROVAL, Term, headers("ETag"))]
fn record_event(
    call: StaffCall,
    path: PathParams<TermPath>,
    body: Body<NewTermEvent>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let mut stored_term = committee::lock_term(ctx, access, &path.term)?;
        let NewTermEvent { kind, member, day } = body.read()?;
        let day = day.map(|day| parse_day("day", &day)).transpose()?;
        let submission = terms::record_event(ctx, access, &mut stored_term, kind, &member, day)?;
        respond_with_term(ctx, access, 201, submission, &stored_term)
    })
}

/// Undo an event that was recorded by mistake.
///
/// A correction is posted on the community's board. An event that resulted from a poll cannot be
/// undone.
#[route(DELETE, "/api/v1/communities/{community}/terms/{term}/events/{event}")]
#[responds(204, "Undone")]
#[responds(202, AWAITS_APPROVAL, Term, headers("ETag"))]
fn withdraw_event(call: StaffCall, path: PathParams<EventPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        let mut stored_term = committee::lock_term(ctx, access, &path.term)?;
        match terms::withdraw_event(ctx, access, &mut stored_term, &path.event)? {
            Submission::InForce => Ok(reply::no_content()),
            Submission::Waiting => {
                respond_with_term(ctx, access, 202, Submission::Waiting, &stored_term)
            }
        }
    })
}

/// Create an invitation link for a committee member or a caretaker (a temporary chair).
///
/// The director's link grants the role `chair`; the other members' links grant `member`. These
/// links stay valid after the outgoing committee has handed its roles over to the new committee or
/// the caretaker. A caretaker becomes chair, and can be invited only while
/// `outlook.needs_caretaker` is true.
#[route(POST, "/api/v1/communities/{community}/terms/{term}/invitations")]
#[responds(201, "The link", TermInvitation)]
fn invite_member(
    call: StaffCall,
    path: PathParams<TermPath>,
    body: Body<NewTermInvitation>,
) -> PendingAnswer {
    let service = call.shared_service();
    call.write(body.raw_bytes(), move |ctx, access| {
        let mut stored_term = committee::lock_term(ctx, access, &path.term)?;
        let member = body.read()?.member;
        let invitation =
            committee::invite_member(ctx, access, &mut stored_term, member.as_deref())?;
        let link = service.invitation_link(&invitation.secret).to_string();
        reply::json(201, &TermInvitation { link, expires_at: to_rfc3339(invitation.expires_at) })
    })
}

/// Create the draft of a recall (罢免), a by-election (补选) or the election of the next committee
/// (换届).
///
/// The draft copies the settings of the community's latest poll. Only the chair and members may do
/// this.
#[route(POST, "/api/v1/communities/{community}/terms/{term}/polls")]
#[responds(201, "A draft", Poll, headers("Location", "ETag"))]
fn begin_poll(
    call: StaffCall,
    path: PathParams<TermPath>,
    body: Body<NewTermPoll, LARGE_BODY_LIMIT>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let stored_term = committee::lock_term(ctx, access, &path.term)?;

        let NewTermPoll { purpose, recalls, paper_only, ballot } = body.read()?;
        let method = VotingMethod { is_paper_only: paper_only, ballot };
        let poll_request = match purpose {
            PollPurpose::Recall => CommitteePollRequest::Recall(convert_all(recalls)),
            PollPurpose::ByElection => CommitteePollRequest::ByElection,
            PollPurpose::Renewal => CommitteePollRequest::Renewal,
        };

        let poll = terms::create_poll_draft(ctx, access, &stored_term, poll_request, method)?;
        Ok(reply::with_header(poll_reply(201, &poll)?, "Location", build_poll_link(&poll)))
    })
}
