//! A community's combined task list.

use std::sync::Arc;

use yepiao_assembly::course::Phase;
use yepiao_assembly::list::Purpose;
use yepiao_flows::Permission;
use yepiao_flows::upkeep::tasks;
use yepiao_server::http::reply;
use yepiao_server::prelude::{convert, response, route};
use yepiao_server::views::PeopleAndArea;
use yepiao_server::views::estimate::TurnoutEstimate;
use yepiao_server::views::polls::BilingualText;
use yepiao_server::views::tasks::CommunityTask;
use yepiao_server::{Access, PendingAnswer, Rfc3339, Router, StaffCall, add_routes, to_rfc3339};

/// A community's pending tasks and ongoing activities.
#[response(as = EstateTasks)]
struct CommunityTasks {
    /// Today's date in the community's time zone.
    #[schema(format = Date)]
    today: String,
    /// The caller's own tasks, most urgent first, and then those of others in the same order.
    tasks: Vec<CommunityTask>,
    /// The polls that are neither filed nor cancelled. Polls in voting or counting come first,
    /// followed by the rest, oldest first.
    polls: Vec<RunningPoll>,
    /// The named lists that are announced or open for responses.
    lists: Vec<RunningList>,
    /// The upcoming committee meetings, earliest first. Empty if the caller may not see the
    /// committee.
    meetings: Vec<RunningMeeting>,
    /// The last 20 duties marked as done by the caller's side (the committee or the supervisors),
    /// newest first.
    done: Vec<DoneTask>,
    /// The newest committee. Missing if there is none, or if the caller may not see it.
    committee: Option<CommitteeInBrief>,
    /// Missing unless the caller may begin a poll.
    voting_years: Option<VotingYears>,
}

/// The year in which voting would take place for a poll created today. It is used in the poll's
/// title.
#[response]
struct VotingYears {
    election: i16,
    other: i16,
}

/// A community's newest committee.
#[response]
struct CommitteeInBrief {
    name: BilingualText,
    /// Whether the committee is still in office.
    in_office: bool,
}

/// A poll that is under way.
#[response]
struct RunningPoll {
    id: String,
    /// The title, followed by the participating buildings if only part of the community votes.
    title: String,
    state: Phase,
    /// Whether the poll is convened by the preparatory group.
    is_first: bool,
    /// Whether the poll elects committee members.
    is_election: bool,
    /// Whether the poll proposes to recall the caller, who can then only view it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_own_recall: bool,
    /// The id of the petition that led to the poll.
    petition: Option<String>,
    /// The poll's current stage number, out of `stages`.
    stage: usize,
    stages: usize,
    /// A short status label.
    tag: BilingualText,
    /// A one-line description of what the poll is waiting for.
    note: BilingualText,
    /// Present only during voting, and not for auditors.
    turnout: Option<RunningTurnout>,
}

/// The turnout of a poll that is open.
#[response]
struct RunningTurnout {
    took_part: PeopleAndArea,
    entitled: PeopleAndArea,
    /// The minimum turnout for a valid vote.
    needed: PeopleAndArea,
    estimate: Option<TurnoutEstimate>,
    /// Whether the areas that took part are rounded down to 5% of the roll. They are for canvassers,
    /// and for staff with a conflict of interest.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    area_is_rounded: bool,
}

/// A consultation that is under way.
#[convert(from = tasks::RunningList)]
#[response]
struct RunningList {
    id: String,
    title: String,
    /// The list's `purpose`.
    #[maps_to(purpose)]
    kind: Purpose,
    /// A one-line summary of the response count and the deadline.
    note: BilingualText,
}

/// An upcoming committee meeting.
#[convert(from = tasks::RunningMeeting)]
#[response]
struct RunningMeeting {
    id: String,
    /// The title, including the date.
    title: String,
    /// A label that says whether the agenda has been posted.
    tag: BilingualText,
    /// The time and place of the meeting.
    note: String,
}

/// A duty that was marked as done.
#[response]
struct DoneTask {
    /// The duty.
    kind: &'static str,
    subject: String,
    title: BilingualText,
    /// When the duty was marked as done.
    at: Rfc3339,
}

impl From<tasks::RunningPoll> for RunningPoll {
    fn from(poll: tasks::RunningPoll) -> Self {
        Self {
            id: poll.id.into(),
            title: poll.title,
            state: poll.phase,
            is_first: poll.is_first,
            is_election: poll.is_election,
            is_own_recall: poll.is_own_recall,
            petition: poll.petition.map(String::from),
            stage: poll.stage,
            stages: poll.stage_count,
            tag: poll.tag.into(),
            note: poll.note.into(),
            turnout: poll.turnout.map(|progress| RunningTurnout {
                took_part: progress.turnout.took_part.into(),
                entitled: progress.turnout.entitled.into(),
                needed: progress.required_turnout.into(),
                estimate: progress.estimate.as_ref().map(TurnoutEstimate::from),
                area_is_rounded: progress.is_area_rounded,
            }),
        }
    }
}

impl From<tasks::CommunityTasks> for CommunityTasks {
    fn from(
        tasks::CommunityTasks {
            today,
            tasks,
            polls,
            lists,
            meetings,
            done,
            term,
            voting_years
        }: tasks::CommunityTasks,
    ) -> Self {
        let to_done = |done: tasks::DoneTask| DoneTask {
            kind: done.duty.as_str(),
            subject: done.subject,
            title: done.title.into(),
            at: to_rfc3339(done.at),
        };

        Self {
            today: today.to_string(),
            tasks: tasks.into_iter().map(|task| CommunityTask::new(task, today)).collect(),
            polls: polls.into_iter().map(RunningPoll::from).collect(),
            lists: lists.into_iter().map(RunningList::from).collect(),
            meetings: meetings.into_iter().map(RunningMeeting::from).collect(),
            done: done.into_iter().map(to_done).collect(),
            voting_years: voting_years.map(|(election, other)| VotingYears { election, other }),
            // Omit the term's number, because the community may have had earlier committees that
            // are not recorded here.
            committee: term.map(|stored_term| CommitteeInBrief {
                name: ["本届业委会", "The committee"].into(),
                in_office: !stored_term.term.has_ended(today),
            }),
        }
    }
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "communities", {
        list_tasks: Access::community(Permission::See).read_only(),
    });
}

/// List a community's tasks, most urgent first.
///
/// Each task appears once, has at most one deadline, and can be done now. Chairs, members and
/// supervisors also get each other's tasks. Other roles and operators get only their own.
///
/// A `job_failed` task reports an automatic step that has failed, until a retry succeeds.
#[route(GET, "/api/v1/communities/{community}/tasks")]
#[responds(200, "The tasks, and what is under way", CommunityTasks)]
fn list_tasks(call: StaffCall) -> PendingAnswer {
    let failed_jobs = Arc::clone(call.service().failed_jobs());

    call.query(move |ctx, access| {
        reply::json(200, &CommunityTasks::from(tasks::load(ctx, access, &failed_jobs)?))
    })
}
