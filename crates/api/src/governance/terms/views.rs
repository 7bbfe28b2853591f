//! The JSON types of a term, for staff.

use yepiao_assembly::duties::Duty;
use yepiao_assembly::term::{Event, EventKind, Member, Office, Standing};
use yepiao_flows::accounts::committee::{self, PollPurpose, RunningPoll, StoredTerm};
use yepiao_flows::governance::duties::list_term_duties;
use yepiao_flows::voting::results::disclosure::caveats;
use yepiao_flows::voting::results::ties;
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::convert_all;
use yepiao_server::views::law::Citation;
use yepiao_store::accounts::membership;

/// The term of a committee (一届业主委员会).
#[response]
pub(super) struct Term {
    id: String,
    /// The current version. Put it in quotation marks when you send it in `If-Match`.
    version: i64,
    /// The term's number among the terms recorded in this service. The current term has the highest
    /// number.
    number: i64,
    #[schema(format = Date)]
    starts_on: String,
    /// The last day of the term.
    #[schema(format = Date)]
    ends_on: String,
    has_ended: bool,
    /// Present and true if the term has ended because its election was annulled.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    annulled: bool,
    /// Whether the committee itself entered this term, extended it or added a member, without
    /// confirmation from a supervisor (未经街道确认).
    unconfirmed: bool,
    seats: u16,
    /// The id of the poll that elected the committee. Missing if it was elected outside this
    /// service.
    poll: Option<String>,
    /// A warning about the election that started the term: its result was partial, or the first
    /// assembly has not adopted its rules yet. Only the current term has one.
    election_warning: Option<BilingualText>,
    /// The id of the newest notice on the community's board that lists the members.
    notice: Option<String>,
    /// All members, former members and alternates. Alternates are in the order in which they fill
    /// vacancies.
    members: Vec<TermMember>,
    /// The membership changes, oldest first.
    events: Vec<TermEvent>,
    /// Present only for the current term.
    outlook: Option<TermOutlook>,
}

#[response]
struct TermMember {
    id: String,
    name: String,
    office: Office,
    standing: Standing,
    /// The day on which the member took the seat. Missing for current and former alternates.
    #[schema(format = Date)]
    seated_on: Option<String>,
    /// The member's flat. Missing if the member was not found on the roll; the service then cannot
    /// detect a sale of the flat.
    unit: Option<Address>,
    /// True if the newest roll no longer lists the member. The cause may be a sale or a correction
    /// of the roll. To clear the flag, record a sale or correct the member's details.
    in_doubt: bool,
    /// The URL of the photo that was published for the election.
    photo: Option<String>,
    /// The id of the member's account. Missing if that account has no role in the community.
    account: Option<String>,
    /// Whether the member has an unused invitation link.
    invited: bool,
}

/// A change in the committee's membership.
#[response]
struct TermEvent {
    id: String,
    kind: EventKind,
    /// The member's id.
    member: String,
    #[schema(format = Date)]
    day: String,
    /// The id of the poll that decided the change.
    poll: Option<String>,
    /// The id of the board entry that announced the change.
    notice: Option<String>,
}

/// The current term's vacancies, running polls and open legal duties.
#[response]
struct TermOutlook {
    #[schema(format = Date)]
    today: String,
    duties: Vec<TermDuty>,
    /// The number of vacant seats, excluding seats that depend on an unresolved tie.
    vacancies: usize,
    /// Whether the committee has too few members. Unless it is merely `below_minimum`, a whole new
    /// committee has to be elected.
    has_too_few: bool,
    /// Present and true if a tie has so far kept the committee from reaching its legal minimum
    /// size. A re-vote, a draw or a by-election can complete it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    below_minimum: bool,
    /// The id of the election that has an unresolved tie for seats.
    tied_poll: Option<String>,
    /// The id of the alternate who is next in line for a vacant seat.
    next_alternate: Option<String>,
    /// The id of an election with tied alternates, if a seat is vacant. Hold its draw before you
    /// fill the seat, because the draw can change `next_alternate`.
    awaited_draw: Option<String>,
    /// The recalls and elections that are under way.
    polls: Vec<TermPoll>,
    /// The names of the people who would lose their roles in a hand-over. Missing until a successor
    /// has the role `chair`.
    leaving: Option<Vec<String>>,
    /// Whether the caller would lose their role in a hand-over.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    caller_leaves: bool,
    /// Whether the supervisor may invite somebody from outside the committee as chair.
    needs_caretaker: bool,
    /// Whether the caller entered the term's dates today, and can therefore correct them even if
    /// the term has ended.
    may_correct: bool,
    /// The legal source for ending a membership automatically.
    seat_ends: Citation,
    /// The legal source for the rule that only the assembly can recall a member.
    recall: Citation,
    /// The legal source for the rule that a committee cannot decide anything after its term.
    after_term: Citation,
}

#[response]
struct TermDuty {
    duty: Duty,
    #[schema(format = Date)]
    due: String,
    /// The id of the event that caused the duty. Such a duty stays in the list until the committee
    /// marks it as done.
    event: Option<String>,
    /// The name of the member concerned.
    member: Option<String>,
    citation: Citation,
}

#[convert(from = RunningPoll)]
#[response]
struct TermPoll {
    id: String,
    title: String,
    purpose: PollPurpose,
    /// The number of seats that the poll fills. A by-election does not cover seats that became
    /// vacant later.
    seats: Option<u16>,
    /// The ids of the members whom the poll proposes to recall.
    recalled: Vec<String>,
    /// The members in `recalled` who are currently restricted by the pending recall. A draft
    /// restricts them for only 30 days.
    bound: Vec<String>,
}

pub(super) fn build_photo_url(member: &Member) -> Option<String> {
    let candidacy = member.candidacy.as_ref()?;
    Some(format!(
        "/api/v1/public/polls/{}/candidates/photos/{}",
        candidacy.poll,
        candidacy.photo.as_ref()?
    ))
}

impl TermMember {
    fn load(
        ctx: &mut Context<'_>,
        community: &CommunityId,
        member: &Member,
    ) -> Result<Self, Error> {
        let account = match &member.account {
            Some(account) => {
                membership::list_in_community(ctx.conn, community, &AccountId::new(account))?
                    .pop()
                    .map(|membership| membership.account_id)
            }
            None => None,
        };

        Ok(Self {
            id: member.id.clone(),
            name: member.name.clone(),
            office: member.office,
            standing: member.standing(),
            seated_on: member.seated_on().map(|day| day.to_string()),
            unit: member.holding.as_ref().map(|holding| holding.unit.clone().into()),
            in_doubt: member.is_in_doubt(),
            photo: build_photo_url(member),
            account: account.map(String::from),
            invited: member.invitation.is_some(),
        })
    }
}

impl TermOutlook {
    fn load(
        ctx: &mut Context<'_>,
        access: &CommunityAccess,
        stored_term: &StoredTerm,
    ) -> Result<Self, Error> {
        let (law, today) = committee::load_law_and_today(ctx, &stored_term.community)?;
        let duties = list_term_duties(ctx, stored_term)?;
        let duties = duties.into_iter().filter_map(|open_duty| {
            let due = law.due(open_duty.duty, open_duty.since)?.to_string();
            let citation = Citation::new(law.duty(open_duty.duty)?);
            Some(TermDuty {
                duty: open_duty.duty,
                due,
                event: open_duty.event,
                member: open_duty.member,
                citation,
            })
        });

        let leaving = committee::list_leaving_staff(ctx, stored_term)?;

        Ok(Self {
            today: today.to_string(),
            duties: duties.collect(),
            vacancies: stored_term.term.count_vacancies(),
            has_too_few: stored_term.term.lacks_members(law),
            below_minimum: stored_term.term.is_below_minimum(),
            tied_poll: stored_term
                .term
                .seating()
                .open_ties()
                .next()
                .map(|(poll, _)| poll.to_owned()),
            next_alternate: stored_term.term.next_alternate().map(|member| member.id.clone()),
            awaited_draw: ties::find_awaited_draw(ctx, &stored_term.term)?.map(Into::into),
            polls: convert_all(committee::list_running_polls(ctx, stored_term)?),
            caller_leaves: leaving
                .iter()
                .flatten()
                .any(|row| row.membership.account_id == access.caller().account),
            leaving: leaving.map(|staff| staff.into_iter().map(|row| row.name).collect()),
            needs_caretaker: committee::needs_caretaker(ctx, stored_term)?,
            may_correct: stored_term.term.find_typist(&access.caller().account, today).is_some(),
            seat_ends: Citation::new(&law.seat_ends),
            recall: Citation::new(&law.recall),
            after_term: Citation::new(&law.after_term),
        })
    }
}

impl Term {
    pub(super) fn load(
        ctx: &mut Context<'_>,
        access: &CommunityAccess,
        stored_term: &StoredTerm,
        is_current: bool,
    ) -> Result<Self> {
        let term = &stored_term.term;
        let (_, today) = committee::load_law_and_today(ctx, &stored_term.community)?;
        let to_event = |Event { id, kind, member, day, poll, notice, .. }| TermEvent {
            id,
            kind,
            member,
            day: day.to_string(),
            poll,
            notice,
        };
        let members =
            term.members.iter().map(|member| TermMember::load(ctx, &stored_term.community, member));
        let members = members.collect::<Result<_, Error>>()?;
        let caveat = if is_current { caveats::find_for_term(ctx, term)? } else { None };

        Ok(Self {
            id: stored_term.id.to_string(),
            version: stored_term.version,
            number: stored_term.number,
            starts_on: term.starts_on.to_string(),
            ends_on: term.ends_on().to_string(),
            has_ended: !is_current || term.has_ended(today),
            annulled: term.is_annulled(),
            unconfirmed: term.is_unconfirmed,
            seats: term.seats(),
            poll: term.poll.clone(),
            election_warning: caveat.map(|caveat| caveat.explain().into()),
            notice: term.notice.clone(),
            members,
            events: term.events().iter().cloned().map(to_event).collect(),
            outlook: if is_current {
                Some(TermOutlook::load(ctx, access, stored_term)?)
            } else {
                None
            },
        })
    }

    pub(super) const fn number(&self) -> i64 {
        self.number
    }
}
