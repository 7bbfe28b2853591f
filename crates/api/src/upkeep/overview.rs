//! The overview of an office's communities.

use yepiao_assembly::search::Search;
use yepiao_flows::accounts::access::OfficeAccess;
use yepiao_flows::accounts::offices;
use yepiao_flows::upkeep::overview::{
    self, ChairState, CommitteeProblem, CommunityOverview, Deadline, DeadlineKind, PollOverview,
};
use yepiao_flows::upkeep::tasks::label_duty;
use yepiao_flows::voting::balloting::casting::turnout::Turnout;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_server::views::PeopleAndArea;
use yepiao_server::views::tasks::CommunityTask;

use crate::list::{Column, ListPage, ListQuery, ListRow, Order, send_impersonal_list};

/// The summary includes `figures` by default only up to this number of communities, because it must
/// load every community.
const MAX_COMMUNITIES_FOR_DEFAULT_FIGURES: i64 = 200;

/// The status of one community in an office's overview.
#[response]
struct OverviewRow {
    /// The community's id.
    community: String,
    name: String,
    /// The name of the community's subdistrict office.
    street: String,
    /// The number of owners on the newest roll. Missing if there is no roll.
    owners: Option<u64>,
    has_chair: bool,
    /// The account of the most recently appointed chair. `POST …/staff/{account}/contact` returns
    /// their phone number and logs the access.
    chair: Option<String>,
    /// Whether a chair has a valid invitation but has not joined yet. False if the community has a
    /// chair.
    chair_invited: bool,
    /// Whether there is a submitted petition that the supervisors have not marked as handled.
    has_petition: bool,
    /// Whether a committee change is awaiting a supervisor's confirmation. Missing if false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    has_term_proposal: bool,
    /// The poll that is open for voting, or else the newest active poll. A poll is active until it
    /// is filed or cancelled.
    poll: Option<OverviewPoll>,
    /// The other active polls: open polls first, then newest first.
    other_polls: Vec<OverviewPoll>,
    /// The number of active polls.
    polls: usize,
    /// The number of unanswered objections in the active polls.
    objections: i64,
    /// The id of the oldest active poll that has an unanswered objection.
    objected_poll: Option<String>,
    /// The next deadline that is not overdue.
    next: Option<OverviewDate>,
    /// The overdue deadlines, earliest first.
    overdue: Vec<OverviewDate>,
    /// The last day of the committee's term. Missing if no committee is recorded.
    #[schema(format = Date)]
    term_ends_on: Option<String>,
    /// Why the committee cannot work normally, if so. The community then needs attention.
    committee_problem: Option<CommitteeProblem>,
    /// The community's main tasks, most urgent first. They cover legal duties, anything that blocks
    /// a poll's opening or result, objections, issues, and a missing chair or roll. For the full
    /// list, use `GET /api/v1/communities/{community}/tasks`.
    tasks: Vec<CommunityTask>,
}

/// A poll in the overview.
#[response]
struct OverviewPoll {
    id: String,
    title: String,
    state: Phase,
    /// The poll's current stage number, out of `stages`, as in the community's task list.
    stage: usize,
    stages: usize,
    /// Whether the count has left every question undecided.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    decided_nothing: bool,
    /// The number and floor area of the owners who have voted. Missing until voting starts.
    took_part: Option<PeopleAndArea>,
    /// The number and floor area of the owners who may vote. Missing until voting starts.
    entitled: Option<PeopleAndArea>,
}

/// A deadline, or the date of a scheduled event.
#[response]
struct OverviewDate {
    /// One of the `duty` values of `GET /api/v1/work`, or `voting_begins`, `voting_ends`,
    /// `publication_ends` or `term_proposal`. `publication_ends` is the earliest possible date: the
    /// period ends later if its notice was posted late.
    kind: &'static str,
    words: BilingualText,
    #[schema(format = Date)]
    day: String,
    /// The id of the related poll. It can differ from the row's `poll`.
    poll: Option<String>,
}

/// Query parameters of the summary.
#[query_params]
#[serde(deny_unknown_fields)]
struct SummaryQuery {
    /// Whether to compute `figures` even if the office has more than 200 communities.
    #[serde(default)]
    #[param(required = false)]
    complete: bool,
}

/// Statistics of an office's communities.
#[response]
struct OverviewSummary {
    estates: i64,
    /// Missing for more than 200 communities, unless `complete=true` was sent.
    figures: Option<OverviewFigures>,
}

/// Totals for all communities of an office.
#[response]
struct OverviewFigures {
    owners: u64,
    /// The number of polls that are neither filed nor cancelled.
    polls: usize,
    /// The number of communities that the overview lists for `state=attention`. The fields
    /// `overdue`, `waiting` and `voting` count the other states in the same way.
    attention: usize,
    overdue: usize,
    waiting: usize,
    voting: usize,
}

const fn phase_label(phase: Phase) -> Text {
    match phase {
        Phase::Draft => ["准备中", "in preparation"],
        Phase::RollPublished => ["名册公示", "roll published"],
        Phase::Nominating => ["候选人报名", "nominations"],
        Phase::CandidatesPublished => ["候选人公示", "candidates published"],
        Phase::Announced => ["会议公告", "meeting announced"],
        Phase::Open => ["投票中", "voting"],
        Phase::Closed => ["已截止", "voting ended"],
        Phase::Counted => ["已计票", "counted"],
        Phase::Published => ["结果公示", "result published"],
        Phase::Final => ["已生效", "final"],
        Phase::Filed => ["已备案", "filed"],
        Phase::Cancelled => ["已取消", "cancelled"],
    }
}

/// Returns the API value and the display label of a deadline kind.
fn describe_deadline_kind(kind: DeadlineKind) -> (&'static str, Text) {
    match kind {
        DeadlineKind::Duty(duty) => (duty.as_str(), label_duty(duty)),
        DeadlineKind::VotingBegins => ("voting_begins", ["开始投票", "voting begins"]),
        DeadlineKind::VotingEnds => ("voting_ends", ["投票截止", "voting ends"]),
        DeadlineKind::PublicationEnds => ("publication_ends", ["最早期满", "earliest end"]),
        DeadlineKind::TermProposal => {
            ("term_proposal", ["确认业委会的变动", "confirm a committee change"])
        }
    }
}

impl From<&Deadline> for OverviewDate {
    fn from(deadline: &Deadline) -> Self {
        let (kind, words) = describe_deadline_kind(deadline.kind);
        Self {
            kind,
            words: words.into(),
            day: deadline.day.to_string(),
            poll: deadline.poll.clone().map(String::from),
        }
    }
}

impl From<PollOverview> for OverviewPoll {
    fn from(
        PollOverview {
            id,
            title,
            phase,
            stages: (stage, stages),
            has_decided_nothing,
            turnout
        }: PollOverview,
    ) -> Self {
        let (took_part, entitled) =
            turnout.map(|turnout| (turnout.took_part.into(), turnout.entitled.into())).unzip();
        Self {
            id: id.into(),
            title,
            state: phase,
            stage,
            stages,
            decided_nothing: has_decided_nothing,
            took_part,
            entitled,
        }
    }
}

impl From<CommunityOverview> for OverviewRow {
    fn from(row: CommunityOverview) -> Self {
        let overdue = row.overdue_deadlines().map(OverviewDate::from).collect();
        Self {
            has_petition: row.has_unhandled_petition(),
            has_term_proposal: row.has_term_proposal(),
            next: row.next_deadline().map(OverviewDate::from),
            overdue,
            polls: row.count_polls(),
            community: row.id.into(),
            name: row.name,
            street: row.street,
            owners: row.owners,
            has_chair: row.chair == ChairState::Joined,
            chair: row.chair_account.map(String::from),
            chair_invited: row.chair == ChairState::Invited,
            poll: row.poll.map(OverviewPoll::from),
            other_polls: row.other_polls.into_iter().map(OverviewPoll::from).collect(),
            objections: row.objection_count,
            objected_poll: row.poll_with_objections.map(String::from),
            term_ends_on: row.term_ends_on.map(|day| day.to_string()),
            committee_problem: row.committee_problem,
            tasks: row.tasks.into_iter().map(|task| CommunityTask::new(task, row.today)).collect(),
        }
    }
}

/// The sort key for urgency. The order is: overdue, waiting for the office, needing attention,
/// voting, with an active poll, the rest. Within each group, the earliest deadline comes first.
fn urgency_sort_key(row: &CommunityOverview) -> String {
    let ranks = [
        row.is_overdue(),
        row.needs_office_action(),
        row.needs_attention(),
        row.is_voting(),
        row.poll.is_some(),
        true,
    ];
    let rank = ranks.iter().position(|applies| *applies).unwrap_or_default();
    format!(
        "{rank} {}",
        row.deadlines
            .first()
            .map_or_else(|| "none".to_owned(), |deadline| deadline.day.to_string())
    )
}

fn count_cell(count: impl TryInto<i64>) -> Cell {
    Cell::from_option(count.try_into().ok(), Cell::Number)
}

fn turnout_cell(row: &CommunityOverview, to_cell: fn(Turnout) -> Cell) -> Cell {
    Cell::from_option(row.poll.as_ref().and_then(|poll| poll.turnout), to_cell)
}

fn day_cell(deadline: Option<&Deadline>) -> Cell {
    Cell::from_option(deadline, |deadline| Cell::Text(deadline.day.to_string()))
}

fn kind_cell(deadline: Option<&Deadline>) -> Cell {
    Cell::from_option(deadline, |deadline| Cell::Label(describe_deadline_kind(deadline.kind).1))
}

/// Returns the label and due date of the longest overdue item. If no deadline is overdue, it falls
/// back to overdue tasks.
fn describe_overdue(row: &CommunityOverview) -> (Cell, Cell) {
    let deadline = row.overdue_deadlines().next();
    match row.overdue_tasks().filter_map(|task| task.due).min().filter(|_| deadline.is_none()) {
        Some(day) => (
            Cell::Label(["表决的公告、准备或异议", "a vote’s notice, preparations or objections"]),
            Cell::Text(day.to_string()),
        ),
        None => (kind_cell(deadline), day_cell(deadline)),
    }
}

fn office_action_cell(row: &CommunityOverview) -> Cell {
    match (row.has_unhandled_petition(), row.chair) {
        (true, _) => Cell::Label(["联名已递交", "petition submitted"]),
        (false, ChairState::Missing) => Cell::Label(["还没有负责人", "no chair yet"]),
        (false, _) if row.has_unanswered_filing => Cell::Label(["备案已递交", "filing submitted"]),
        (false, _) => Cell::Empty,
    }
}

const fn community_action_cell(row: &CommunityOverview) -> Cell {
    match (row.chair, row.owners, row.committee_problem) {
        (_, _, Some(CommitteeProblem::OutOfOffice)) => {
            Cell::Label(["业委会已不在任", "committee out of office"])
        }
        (_, _, Some(CommitteeProblem::TooFewMembers)) => {
            Cell::Label(["委员人数不足", "too few committee members"])
        }
        (ChairState::Invited, ..) => Cell::Label(["负责人还没加入", "chair has not joined"]),
        (ChairState::Joined, None, _) => Cell::Label(["还没有名册", "no roll yet"]),
        _ => Cell::Empty,
    }
}

impl ListRow for CommunityOverview {
    const NAME: &'static str = "overview";
    const TITLE: Text = ["各小区", "Communities"];
    const STATES: &'static [(&'static str, Text)] = &[
        ("attention", ["要关注", "Need attention"]),
        ("overdue", ["有逾期事项", "Overdue"]),
        ("waiting", ["等街道处理", "Waiting for the office"]),
        ("voting", ["投票中", "Voting"]),
    ];
    const ORDERS: &'static [Order<Self>] =
        &[Order::Natural("oldest"), Order::Asc("urgency", urgency_sort_key)];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["街道", "Subdistrict office"], |row| Cell::text(&row.street)),
        Column(["小区", "Community"], |row| Cell::text(&row.name)),
        Column(["业主", "Owners"], |row| Cell::from_option(row.owners, count_cell)),
        Column(["事项", "Vote"], |row| {
            Cell::from_option(row.poll.as_ref(), |poll| Cell::text(&poll.title))
        }),
        Column(["进行到", "Stage"], |row| {
            Cell::from_option(row.poll.as_ref(), |poll| Cell::Label(phase_label(poll.phase)))
        }),
        Column(["参与人数", "People who voted"], |row| {
            turnout_cell(row, |turnout| count_cell(turnout.took_part.people))
        }),
        Column(["总人数", "Total people"], |row| {
            turnout_cell(row, |turnout| count_cell(turnout.entitled.people))
        }),
        Column(["参与面积（㎡）", "Area that voted (m²)"], |row| {
            turnout_cell(row, |turnout| Cell::Area(turnout.took_part.area))
        }),
        Column(["总面积（㎡）", "Total area (m²)"], |row| {
            turnout_cell(row, |turnout| Cell::Area(turnout.entitled.area))
        }),
        Column(["最近的期限", "Next date"], |row| day_cell(row.next_deadline())),
        Column(["到期的事", "Next task"], |row| kind_cell(row.next_deadline())),
        Column(["逾期件数", "Overdue"], |row| count_cell(row.count_overdue())),
        Column(["最早逾期的事", "Longest overdue"], |row| describe_overdue(row).0),
        Column(["原定期限", "Was due on"], |row| describe_overdue(row).1),
        Column(["等街道处理", "Waiting for the office"], office_action_cell),
        Column(["等小区处理", "Waiting for the community"], community_action_cell),
        Column(["待答复的异议", "Unanswered objections"], |row| {
            Cell::Number(row.objection_count)
        }),
        Column(["业委会任期到", "Term ends"], |row| {
            Cell::from_option(row.term_ends_on, |day| Cell::Text(day.to_string()))
        }),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.id.to_string()]
    }

    fn is_in_state(&self, state: &str) -> bool {
        match state {
            "overdue" => self.is_overdue(),
            "waiting" => self.needs_office_action(),
            "voting" => self.is_voting(),
            _ => self.needs_attention(),
        }
    }

    /// Always true, because the database query has already applied the search.
    fn matches(&self, _: &Search) -> bool {
        true
    }
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "offices", {
        list_overview: Access::office_staff().read_only(),
        show_summary: Access::office_staff().read_only(),
    });
}

/// List the status of each community of an office.
///
/// Only staff of the office or of its district may do this. `q` searches the community's name and
/// address. The time for a default page does not depend on the number of communities. Filtering by
/// state, sorting in another order or requesting a count loads all communities, and is slower.
#[route(GET, "/api/v1/offices/{office}/overview")]
#[responds(200, "A page of communities", ListPage<OverviewRow>)]
fn list_overview(
    call: StaffCall<OfficeAccess>,
    query: QueryParams<ListQuery<CommunityOverview>>,
) -> PendingAnswer {
    send_impersonal_list(call, query.into_inner(), OverviewRow::from, move |ctx, access, reader| {
        reader.read_rows(ctx, |ctx, [after], limit| {
            Ok(overview::page(ctx, access, reader.search_text(), &after, limit)?)
        })
    })
}

/// Get statistics of an office's communities.
///
/// Only staff of the office or of its district may do this.
#[route(GET, "/api/v1/offices/{office}/summary")]
#[responds(200, "The statistics", OverviewSummary)]
fn show_summary(call: StaffCall<OfficeAccess>, query: QueryParams<SummaryQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let community_count = offices::count_communities(ctx, access)?;
        let includes_figures =
            query.complete || community_count <= MAX_COMMUNITIES_FOR_DEFAULT_FIGURES;
        let rows = includes_figures
            .then(|| overview::page(ctx, access, None, "", i64::MAX))
            .transpose()?;
        let view = OverviewSummary {
            estates: community_count,
            figures: rows.as_deref().map(compute_figures),
        };
        reply::json(200, &view)
    })
}

fn compute_figures(rows: &[CommunityOverview]) -> OverviewFigures {
    let count =
        |applies: fn(&CommunityOverview) -> bool| rows.iter().filter(|row| applies(row)).count();
    OverviewFigures {
        owners: rows.iter().filter_map(|row| row.owners).sum(),
        polls: rows.iter().map(CommunityOverview::count_polls).sum(),
        attention: count(CommunityOverview::needs_attention),
        overdue: count(CommunityOverview::is_overdue),
        waiting: count(CommunityOverview::needs_office_action),
        voting: count(CommunityOverview::is_voting),
    }
}
