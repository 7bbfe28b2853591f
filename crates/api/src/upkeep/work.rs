//! Counts of the caller's pending tasks across all communities and polls.

use yepiao_assembly::ballot_kind::BallotKind;
use yepiao_assembly::duties::Duty;
use yepiao_assembly::term::Office;
use yepiao_flows::accounts::access::Caller;
use yepiao_flows::accounts::communities::{self, CommunitySearch};
use yepiao_flows::accounts::roles::Role;
use yepiao_flows::governance::duties;
use yepiao_flows::upkeep::tasks::backlogs::{
    self, Backlog, BacklogKind, CommunityBacklogs, PollBacklogs,
};
use yepiao_server::prelude::*;
use yepiao_server::views::agenda::convert_all;
use yepiao_server::views::law::Citation;
use yepiao_server::views::plan::{PlanStage, describe_blocker};

/// Query parameters that select the communities to list.
#[query_params]
#[serde(deny_unknown_fields)]
struct WorkQuery {
    /// Search text for the community's name or address.
    #[param(max_length = 100)]
    q: Option<String>,
    /// Only the community with this id, and its rehearsal.
    #[param(max_length = 100)]
    community: Option<CommunityId>,
    /// The `next` value from the previous page. Omit it for the first page.
    #[param(max_length = 4000)]
    cursor: Option<String>,
    /// Maximum number of communities on the page: 1 to 200, by default 50.
    #[param(value_type = Option<i64>, minimum = 1, maximum = 200)]
    limit: Option<String>,
}

/// The pending tasks of the caller.
#[response(as = Work)]
struct PendingWork {
    /// A page of the communities in which the caller has a role, oldest first. Operators get all
    /// communities.
    communities: Vec<CommunityWork>,
    /// `cursor` for the next page; missing on the last page.
    next: Option<String>,
}

/// The caller's pending tasks in a community.
#[response]
struct CommunityWork {
    /// The community's id.
    community: String,
    name: String,
    /// The preparatory group's deadline for holding the first assembly. Missing if the group's
    /// founding date is unknown.
    #[schema(format = Date)]
    group_until: Option<String>,
    /// The proposed schedule for an election. Present only before the first poll and before the
    /// preparatory group's deadline.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    plan: Vec<PlanStage>,
    /// If this community is a rehearsal, the real community that it belongs to.
    rehearsal_of: Option<String>,
    /// If this is a rehearsal, the time when it is deleted.
    rehearsal_until: Option<Rfc3339>,
    /// The caller's roles in the community. Empty if the caller is only an operator.
    roles: Vec<Role>,
    /// Whether the caller is on the staff of the community's subdistrict office or district.
    /// Missing if false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    office_staff: bool,
    /// Whether `chair` and `member` mean the committee director (主任) and a member (委员) of a committee,
    /// rather than the leader (组长) and a member (成员) of the preparatory group. Missing if false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    has_committee: bool,
    /// The caller's own office on the committee. Missing if they have no seat.
    seat: Option<Office>,
    /// Tasks that do not belong to a poll.
    tasks: Vec<Task>,
    /// The open legal duties, earliest deadline first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    duties: Vec<OpenDuty>,
    /// Polls that are not filed or cancelled, oldest first.
    polls: Vec<PollWork>,
}

/// A legal duty with a deadline.
#[response]
struct OpenDuty {
    /// The kind of duty. More kinds may be added later.
    duty: Duty,
    /// The id of the related poll, term, event, meeting or petition. For a periodic duty, the last
    /// day of the period.
    subject: String,
    /// A display name for the subject, in Chinese: a title, a name or a period.
    about: Option<String>,
    /// The deadline (inclusive).
    #[schema(format = Date)]
    due: String,
    law: Citation,
    /// Whether staff can mark the duty as done by hand. Other duties disappear automatically when
    /// the action is done in this service.
    takes_tick: bool,
}

impl From<duties::OpenDuty> for OpenDuty {
    fn from(open_duty: duties::OpenDuty) -> Self {
        let due = open_duty.due.value.to_string();
        let law = Citation::new(&open_duty.due);
        let takes_tick = open_duty.can_be_ticked();
        Self {
            duty: open_duty.duty,
            subject: open_duty.subject,
            about: open_duty.about,
            due,
            law,
            takes_tick,
        }
    }
}

/// The caller's pending tasks in a poll.
#[response]
struct PollWork {
    /// The poll's id.
    poll: String,
    title: String,
    /// The poll's state.
    state: Phase,
    /// Whether the count has left every question undecided. Such a poll still becomes final, but
    /// there is no result to file.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    decided_nothing: bool,
    /// `signed` if the poll uses signed paper ballots (记名). Missing if its ballots are secret.
    ballot: Option<BallotKind>,
    /// When the current legal period or the nomination period ends.
    until: Option<Rfc3339>,
    /// The conditions that prevent the voting from starting on time. Listed only after the
    /// announcement.
    opening_lacks: Vec<OpeningBlocker>,
    tasks: Vec<Task>,
}

/// A condition that prevents the poll from being opened.
#[response(as = OpeningLack)]
struct OpeningBlocker {
    /// The blocker's code, the same as in the poll's timeline.
    code: &'static str,
    words: BilingualText,
}

/// A pending task.
#[convert(from = Backlog)]
#[response]
struct Task {
    /// The kind of task. More kinds may be added later.
    kind: BacklogKind,
    /// The number of pending items.
    count: i64,
    /// When the oldest pending item was created.
    #[maps_to(oldest_at)]
    oldest: Option<Rfc3339>,
    /// For `erasures`, when the first erasure is due. For `envelopes`, the deadline for entering
    /// them. Missing for other kinds.
    due: Option<Rfc3339>,
}

impl From<PollBacklogs> for PollWork {
    fn from(counted: PollBacklogs) -> Self {
        let PollBacklogs { poll, until, opening_blockers: blockers, tasks, .. } = counted;
        let blockers = blockers.into_iter().map(|refusal| describe_blocker(&poll, refusal));
        Self {
            title: poll.title_with_scope(),
            state: poll.phase(),
            decided_nothing: poll.has_decided_nothing(),
            ballot: poll.has_signed_ballots().then_some(BallotKind::Signed),
            until: until.map(to_rfc3339),
            opening_lacks: blockers.map(|(code, words)| OpeningBlocker { code, words }).collect(),
            tasks: convert_all(tasks),
            poll: poll.row.id.into(),
        }
    }
}

impl From<CommunityBacklogs> for CommunityWork {
    fn from(summary: CommunityBacklogs) -> Self {
        Self {
            community: summary.community.id.into(),
            name: summary.community.name,
            group_until: summary.group_deadline.map(|day| day.to_string()),
            plan: PlanStage::list(&summary.plan),
            rehearsal_of: summary.community.rehearsal_of.map(String::from),
            rehearsal_until: summary.community.wipe_at.map(to_rfc3339),
            roles: summary.roles,
            office_staff: summary.is_office_staff,
            has_committee: summary.titles.has_committee,
            seat: summary.titles.seat,
            tasks: convert_all(summary.tasks),
            duties: convert_all(summary.duties),
            polls: convert_all(summary.polls),
        }
    }
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "me", {
        list_work: Access::account().read_only(),
    });
}

/// List the caller's pending tasks in all communities and polls.
///
/// This returns only counts. Use `GET /api/v1/communities/{community}/tasks` to get one community's
/// tasks in order, with descriptions and dates.
#[route(GET, "/api/v1/work")]
#[responds(200, "The tasks, grouped by community and poll", PendingWork)]
fn list_work(call: StaffCall<Caller>, query: QueryParams<WorkQuery>) -> PendingAnswer {
    call.query(move |ctx, caller| {
        let page = PageQuery::new(query.cursor.clone(), query.limit.clone());
        let (limit, [after]) = page.parse()?;

        let search = CommunitySearch {
            words: query.q.as_deref(),
            community: query.community.as_ref(),
            office: None,
        };
        let rows = communities::page(ctx, caller, &search, &after, limit)?;
        let (rows, next_cursor) =
            Page::new(rows, limit, |row| [row.id.to_string()], |row| row).into_parts();

        let communities =
            backlogs::list(ctx, caller, rows)?.into_iter().map(CommunityWork::from).collect();
        reply::json(200, &PendingWork { communities, next: next_cursor })
    })
}
