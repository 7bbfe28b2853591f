//! A community's combined task list.

use yepiao_assembly::list::Purpose;
use yepiao_flows::upkeep::tasks;
use yepiao_flows::voting::guidance::timeline::VotingProgress;
use yepiao_server::prelude::*;
use yepiao_server::views::PeopleAndArea;
use yepiao_server::views::estimate::TurnoutEstimate;
use yepiao_server::views::tasks::CommunityTask;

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
#[convert(from = tasks::RunningPoll)]
#[response]
struct RunningPoll {
    id: String,
    /// The title, followed by the participating buildings if only part of the community votes.
    title: String,
    #[maps_to(phase)]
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
    #[maps_to(stage_count)]
    stages: usize,
    /// A short status label.
    tag: BilingualText,
    /// A one-line description of what the poll is waiting for.
    note: BilingualText,
    /// Present only during voting, and not for auditors.
    turnout: Option<RunningTurnout>,
}

/// The turnout of a poll that is open.
#[convert(from = VotingProgress)]
#[response]
struct RunningTurnout {
    #[maps_to(turnout.took_part)]
    took_part: PeopleAndArea,
    #[maps_to(turnout.entitled)]
    entitled: PeopleAndArea,
    /// The minimum turnout for a valid vote.
    #[maps_to(required_turnout)]
    needed: PeopleAndArea,
    estimate: Option<TurnoutEstimate>,
    /// Whether the areas that took part are rounded down to 5% of the roll. They are for canvassers,
    /// and for staff with a conflict of interest.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[maps_to(is_area_rounded)]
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
#[convert(from = tasks::DoneTask)]
#[response]
struct DoneTask {
    /// The duty.
    #[maps_to(duty.as_str())]
    kind: &'static str,
    subject: String,
    title: BilingualText,
    /// When the duty was marked as done.
    at: Rfc3339,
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
        Self {
            today: today.to_string(),
            tasks: tasks.into_iter().map(|task| CommunityTask::new(task, today)).collect(),
            polls: polls.into_iter().map(RunningPoll::from).collect(),
            lists: lists.into_iter().map(RunningList::from).collect(),
            meetings: meetings.into_iter().map(RunningMeeting::from).collect(),
            done: done.into_iter().map(DoneTask::from).collect(),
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
