//! The one list of an estate's tasks.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::views::PeopleAndArea;
use yepiao_api::views::polls::BilingualText;
use yepiao_api::views::tasks::EstateTask;
use yepiao_api::{Call, CommunityPath, PathParams, PendingAnswer, Router, add_routes, to_rfc3339};
use yepiao_assembly::course::Phase;
use yepiao_assembly::list::Purpose;
use yepiao_flows::Right;
use yepiao_flows::accounts::access;
use yepiao_flows::upkeep::tasks;
use yepiao_store::TextEnum as _;

/// What has to be done in an estate, and what is under way.
#[derive(Serialize, ToSchema)]
struct EstateTasks {
    /// The day in the estate's time zone.
    #[schema(format = Date)]
    today: String,
    /// The caller's own tasks, most urgent first, and then those of others in the same order.
    tasks: Vec<EstateTask>,
    /// The polls that are neither filed nor cancelled: first those that are being voted on or
    /// counted, then the oldest.
    polls: Vec<RunningPoll>,
    /// The named lists that are announced or take answers.
    lists: Vec<RunningList>,
    /// The committee's meetings that are still to be held, the next one first. Empty if the caller
    /// may not see the committee.
    meetings: Vec<RunningMeeting>,
    /// The 20 duties that the caller's side has marked as done last, newest first.
    done: Vec<DoneTask>,
    /// The newest committee. Missing if there is none, or if the caller may not see it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    committee: Option<CommitteeInBrief>,
    /// Missing unless the caller may begin a poll.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    voting_years: Option<VotingYears>,
}

/// The year in which the owners would vote on a poll that is begun today, for its title.
#[derive(Serialize, ToSchema)]
struct VotingYears {
    election: i16,
    other: i16,
}

/// An estate's newest committee.
#[derive(Serialize, ToSchema)]
struct CommitteeInBrief {
    name: BilingualText,
    /// Whether its term has not ended.
    in_office: bool,
}

/// A poll that is under way.
#[derive(Serialize, ToSchema)]
struct RunningPoll {
    id: String,
    /// The title, with the buildings that vote if they are not the whole estate.
    title: String,
    state: Phase,
    /// Whether the preparatory group convenes it.
    is_first: bool,
    /// The id of the petition that it answers.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    petition: Option<String>,
    /// How many of its `stages` it has reached.
    stage: usize,
    stages: usize,
    /// Its state in a word or two.
    tag: BilingualText,
    /// What it waits for, in a line.
    note: BilingualText,
    /// Present only during the voting, and not for auditors.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    turnout: Option<RunningTurnout>,
}

/// The turnout of a poll that is open.
#[derive(Serialize, ToSchema)]
struct RunningTurnout {
    took_part: PeopleAndArea,
    entitled: PeopleAndArea,
    /// The least that makes the vote valid.
    needed: PeopleAndArea,
}

/// A named list that is under way.
#[derive(Serialize, ToSchema)]
struct RunningList {
    id: String,
    title: String,
    /// The list's `purpose`.
    kind: Purpose,
    /// How many answers have come and when it ends, in a line.
    note: BilingualText,
}

/// A meeting of the committee that is still to be held.
#[derive(Serialize, ToSchema)]
struct RunningMeeting {
    id: String,
    /// The title, with its day.
    title: String,
    /// Whether its agenda is posted.
    tag: BilingualText,
    /// Its hour and place.
    note: String,
}

/// A duty that was marked as done.
#[derive(Serialize, ToSchema)]
struct DoneTask {
    /// The duty.
    kind: &'static str,
    subject: String,
    title: BilingualText,
    /// When it was marked.
    #[schema(format = DateTime)]
    at: String,
}

impl From<tasks::RunningPoll> for RunningPoll {
    fn from(poll: tasks::RunningPoll) -> Self {
        Self {
            id: poll.id,
            title: poll.title,
            state: poll.phase,
            is_first: poll.is_first,
            petition: poll.petition,
            stage: poll.stage,
            stages: poll.stage_count,
            tag: poll.tag.into(),
            note: poll.note.into(),
            turnout: poll.turnout.map(|(turnout, needed)| RunningTurnout {
                took_part: turnout.took_part.into(),
                entitled: turnout.entitled.into(),
                needed: needed.into(),
            }),
        }
    }
}

impl From<tasks::EstateTasks> for EstateTasks {
    fn from(
        tasks::EstateTasks {
            today,
            tasks,
            polls,
            lists,
            meetings,
            done,
            term,
            voting_years
        }: tasks::EstateTasks,
    ) -> Self {
        let to_meeting = |tasks::RunningMeeting { id, title, tag, note }| RunningMeeting {
            id,
            title,
            tag: tag.into(),
            note,
        };
        let to_list = |list: tasks::RunningList| RunningList {
            id: list.id,
            title: list.title,
            kind: list.purpose,
            note: list.note.into(),
        };
        let to_done = |done: tasks::DoneTask| DoneTask {
            kind: done.duty.as_str(),
            subject: done.subject,
            title: done.title.into(),
            at: to_rfc3339(done.at),
        };
        Self {
            today: today.to_string(),
            tasks: tasks.into_iter().map(|task| EstateTask::new(task, today)).collect(),
            polls: polls.into_iter().map(RunningPoll::from).collect(),
            lists: lists.into_iter().map(to_list).collect(),
            meetings: meetings.into_iter().map(to_meeting).collect(),
            done: done.into_iter().map(to_done).collect(),
            voting_years: voting_years.map(|(election, other)| VotingYears { election, other }),
            // Its number is left out, because the estate may have had committees that the service
            // does not know.
            committee: term.map(|stored_term| CommitteeInBrief {
                name: ["本届业委会", "The committee"].into(),
                in_office: !stored_term.term.has_ended(today),
            }),
        }
    }
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, list_tasks);
}

/// List everything that has to be done in an estate, most urgent first.
///
/// Each task stands once, has at most one date, and can be done now. Chairs, members and
/// supervisors also get each other's tasks; other roles and operators get only their own.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/tasks",
    tag = "communities",
    params(CommunityPath),
    responses((status = 200, description = "The tasks, and what is under way", body = EstateTasks))
)]
fn list_tasks(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    call.query_signed_in(move |ctx, caller| {
        let access = access::authorize(ctx, caller, &path.community, Right::See)?;
        reply::json(200, &EstateTasks::from(tasks::load(ctx, &access)?))
    })
}
