//! One-line summaries of a community's ongoing polls, named lists and committee meetings (正在进行).

use yepiao_assembly::convener::Convener;
use yepiao_assembly::list::Purpose;
use yepiao_assembly::meeting::words;
use yepiao_assembly::notice::{Kind, period};
use yepiao_store::governance::meeting::MeetingState;
use yepiao_store::governance::{duty, named_list};
use yepiao_store::upkeep::task;

use crate::Permission;
use crate::accounts::committee::StoredTerm;
use crate::governance::lists::NamedList;
use crate::governance::meetings;
use crate::upkeep::tasks::backlogs::PollBacklogs;
use crate::upkeep::tasks::days::{describe_holiday, fill_day};
use crate::upkeep::tasks::petitions::PetitionPlan;
use crate::upkeep::tasks::polls::find_last_day;
use crate::upkeep::tasks::{next_step, repeats};
use crate::voting::convening::prelude::*;
use crate::voting::guidance::obligations::UpcomingStep;
use crate::voting::guidance::timeline::VotingProgress;

/// The stages of a poll's progress bar. The two candidate stages apply only to elections.
const STAGES: [Phase; 9] = [
    Phase::RollPublished,
    Phase::Nominating,
    Phase::CandidatesPublished,
    Phase::Announced,
    Phase::Open,
    Phase::Closed,
    Phase::Published,
    Phase::Final,
    Phase::Filed,
];

pub struct RunningPoll {
    pub id: PollId,
    pub title: String,
    pub phase: Phase,
    /// Whether the poll is convened by the preparatory group.
    pub is_first: bool,
    /// Whether the poll elects committee members.
    pub is_election: bool,
    /// Whether the poll proposes to recall the caller.
    pub is_own_recall: bool,
    /// The id of the petition that requested the poll.
    pub petition: Option<NamedListId>,
    /// The number of stages that the poll has reached.
    pub stage: usize,
    pub stage_count: usize,
    pub tag: Text<String>,
    /// A short description of what the poll is waiting for.
    pub note: Text<String>,
    /// Present only while voting is open.
    pub turnout: Option<VotingProgress>,
}

pub struct RunningList {
    pub id: NamedListId,
    pub title: String,
    pub purpose: Purpose,
    /// `None` until the list accepts responses.
    pub(super) last_day: Option<Date>,
    pub note: Text<String>,
}

pub struct RunningMeeting {
    pub id: MeetingId,
    pub title: String,
    pub tag: Text,
    /// The time and place of the meeting.
    pub note: String,
}

/// Returns a phase's tag and two versions of its note, with and without a date.
const fn describe_phase(phase: Phase) -> [Text; 3] {
    const ON_DISPLAY: Text = ["公示到 {}", "On display until {}"];
    const PERIOD_OVER: Text = ["可以进行下一步", "Ready for the next step"];
    const fn undated(tag: Text, note: Text) -> [Text; 3] {
        [tag, note, note]
    }

    match phase {
        Phase::Draft => undated(
            ["准备中", "in preparation"],
            ["名册还没有公布", "The roll is not published yet"],
        ),
        Phase::RollPublished => [["名册公示", "roll published"], ON_DISPLAY, PERIOD_OVER],
        Phase::Nominating => [
            ["报名中", "nominations"],
            ["报名到 {}", "Nominations until {}"],
            ["公布候选人以前，还可以报名", "Open until the candidates are published"],
        ],
        Phase::CandidatesPublished => {
            [["候选人公示", "candidates published"], ON_DISPLAY, PERIOD_OVER]
        }
        Phase::Announced => undated(["公告中", "announced"], ["{}开始投票", "Voting begins on {}"]),
        Phase::Open => [
            ["投票中", "voting"],
            ["投票到 {}", "Voting until {}"],
            ["投票即将截止", "Voting is about to end"],
        ],
        Phase::Closed => undated(["计票阶段", "counting"], ["投票已经截止", "Voting has ended"]),
        Phase::Counted => {
            undated(["已计票", "counted"], ["结果还没有公布", "The result is not published yet"])
        }
        Phase::Published => [
            ["结果公示", "result published"],
            ON_DISPLAY,
            ["结果还没有生效", "The result is not final yet"],
        ],
        Phase::Final => undated(["已生效", "final"], ["结果已经生效", "The result is final"]),
        Phase::Filed => undated(["已备案", "filed"], ["这次表决已经办完", "This poll is finished"]),
        Phase::Cancelled => {
            undated(["已取消", "cancelled"], ["这次表决已经取消", "This poll was cancelled"])
        }
    }
}

/// Returns the number of stages that a poll has reached, and its total number of stages.
pub(crate) fn count_stages(poll: &Poll) -> (usize, usize) {
    let stages = STAGES.iter().filter(|stage| match stage {
        Phase::Nominating | Phase::CandidatesPublished => poll.election().is_some(),
        Phase::Filed => !poll.has_decided_nothing(),
        _ => true,
    });
    (stages.clone().filter(|stage| **stage <= poll.phase()).count(), stages.count())
}

pub(super) fn describe_poll(
    ctx: &mut Context<'_>,
    counted: &PollBacklogs,
    turnout: Option<VotingProgress>,
    today: Date,
    is_own_recall: bool,
) -> Result<RunningPoll> {
    let poll = &counted.poll;
    let phase = counted.poll.phase();
    let (stage, stage_count) = count_stages(poll);
    let expected_start = poll.find_expected_start(ctx.now);
    let day = match poll.announcement().filter(|_| phase == Phase::Announced) {
        Some(meeting) => expected_start.or(Some(polls::local_day(poll, meeting.opens)?)),
        None => counted.until.map(|end| find_last_day(poll, end)).transpose()?,
    };

    let [tag, dated, undated] = match describe_phase(phase) {
        [_, dated, undated] if poll.has_decided_nothing() => {
            [["没有形成决定", "nothing decided"], dated, undated]
        }
        [_, dated, undated] if repeats::has_failed(poll) => {
            [["没有选出委员", "nobody elected"], dated, undated]
        }
        words => words,
    };

    let awaits_notice =
        matches!(phase, Phase::RollPublished | Phase::CandidatesPublished | Phase::Published)
            && counted.obligations.awaits_notice(phase);
    let blockers = counted.obligations.next.as_ref().map_or_default(UpcomingStep::list_blockers);
    let has_lapsed = poll.has_lapsed(ctx.now);
    let awaits_count = poll.find_missed_start(ctx)?.is_some();
    let note = match day {
        _ if awaits_count => ["投票已经截止", "Voting has ended"].map(str::to_owned),
        _ if has_lapsed => [
            "投票时间已经过了，投票没有开始",
            "The voting dates have passed, but voting never started",
        ]
        .map(str::to_owned),
        // Show no end date, because it will change when the notice is posted.
        _ if awaits_notice => {
            ["公告贴好以后才开始算公示期", "The display period starts once the notice is posted"]
                .map(str::to_owned)
        }
        _ if phase == Phase::Final && poll.has_decided_nothing() => {
            ["公示期已满", "The objection period is over"].map(str::to_owned)
        }
        _ if phase == Phase::Final && repeats::has_failed(poll) => {
            ["通过的其他事项已经生效", "The other decisions are final"].map(str::to_owned)
        }
        Some(day) if expected_start.is_some() => fill_day(
            [
                "公告贴晚了，预计{}开始投票",
                "The notice was posted late. Voting is expected to start on {}",
            ],
            day,
            today,
        ),
        Some(day) if phase == Phase::Announced && day < today => fill_day(
            ["原定{}开始投票，现在还没有开始", "Voting was due to start on {} but has not started"],
            day,
            today,
        ),
        Some(day) if poll.find_late_notice(ctx.now).is_some() => fill_day(
            [
                "原定{}开始投票；公告没有按时贴好，不会自动开始",
                "Planned for {}. The notice was posted late, so voting will not start automatically",
            ],
            day,
            today,
        ),
        Some(day) => {
            let additions =
                [explain_period_end(poll), describe_petition_day(ctx, poll)?].into_iter().flatten();
            additions.fold(fill_day(dated, day, today), |[zh, en], [more_zh, more_en]| {
                [zh + &more_zh, en + &more_en]
            })
        }
        None if matches!(phase, Phase::RollPublished | Phase::CandidatesPublished)
            && next_step::is_blocked(ctx, poll, &blockers)? =>
        {
            ["还不能进行下一步", "The next step is not possible yet"].map(str::to_owned)
        }
        None => undated.map(str::to_owned),
    };

    Ok(RunningPoll {
        id: poll.row.id.clone(),
        title: poll.title_with_scope(),
        phase,
        is_first: poll.origin.convener == Convener::PreparatoryGroup,
        is_election: poll.election().is_some(),
        is_own_recall,
        petition: poll.origin.petition_id.clone(),
        stage,
        stage_count,
        tag: match phase {
            Phase::Open if day.is_some() => note.clone(),
            _ if awaits_count => note.clone(),
            _ if has_lapsed => ["过期未举行", "never began"].map(str::to_owned),
            _ => tag.map(str::to_owned),
        },
        note,
        turnout,
    })
}

/// Names the holiday that extends the current period, if there is one.
fn explain_period_end(poll: &Poll) -> Option<Text<String>> {
    let rules = poll.rules.rules();
    let kind = *Kind::due(poll.phase()).first().filter(|kind| **kind != Kind::Meeting)?;
    let (period, length) = kind.period().zip(period::length(kind, rules))?;

    let calendar = &rules.calendar.value;
    let began = poll.timetable().into_iter().find(|dates| dates.period == period)?.began;
    describe_holiday(calendar, calendar.date_at(began).ok()?, length)
}

/// Describes when the next step is due under a petition. A waiting poll has no task to show that
/// date, and staff may have only one day in which to act.
fn describe_petition_day(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Text<String>>> {
    if poll.origin.petition_id.is_none() {
        return Ok(None);
    }
    let Some(history) = polls::read_history(ctx, poll)? else { return Ok(None) };
    Ok(PetitionPlan::for_existing_poll(poll, &history)?.map(|plan| plan.describe_next_day()))
}

/// Lists the committee's upcoming meetings, earliest first. Past meetings appear as tasks instead.
pub(super) fn list_coming_meetings(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    today: Date,
) -> Result<Vec<RunningMeeting>> {
    let mut rows = duty::list_meetings(ctx.conn, &[&stored_term.community], &[&stored_term.id])?;
    rows.sort_by(|one, other| (&one.day, &one.id).cmp(&(&other.day, &other.id)));

    let mut coming = Vec::new();
    for row in rows {
        let tag = match row.state {
            MeetingState::Draft => ["议程还没有公告", "agenda not posted"],
            MeetingState::Called => ["议程已公告", "agenda posted"],
            MeetingState::Held | MeetingState::Posted | MeetingState::Cancelled => continue,
        };

        let day = Date::from(row.day);
        if today <= day {
            let plan = meetings::parse_stored_plan(&row.plan)?;
            coming.push(RunningMeeting {
                id: row.id,
                title: words::title(day),
                tag,
                note: format!("{} {}", plan.time, plan.place),
            });
        }
    }

    Ok(coming)
}

/// The staff's lists that are announced or accepting responses, earliest deadline first.
pub(super) fn list_open_consultations(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    community: &Community,
) -> Result<Vec<RunningList>> {
    if !access.has_permission(Permission::SeeLines)
        && !access.has_permission(Permission::EnterLines)
    {
        return Ok(Vec::new());
    }

    let today = communities::local_date(community, ctx.now)?;
    let mut lists = Vec::new();
    for row in task::list_open_consultations(ctx.conn, &community.id, ctx.now)? {
        let Some((opens_at, closes_at)) = row.opens_at.zip(row.closes_at) else { continue };
        let last_day = communities::local_date(community, closes_at.just_before())?;
        let note = if ctx.now < opens_at {
            let day = communities::local_date(community, opens_at)?;
            fill_day(["{}开始", "Begins on {}"], day, today)
        } else {
            let count = named_list::count_lines(ctx.conn, &row.id)?;
            let [zh, en] = fill_day(["{}截止", "ends on {}"], last_day, today);
            [format!("已收到 {count} 份，{zh}"), format!("Received: {count}; {en}")]
        };

        let NamedList { row, content, .. } = NamedList::from_row(row)?;
        lists.push(RunningList {
            id: row.id,
            title: content.title,
            purpose: row.purpose,
            last_day: (opens_at <= ctx.now).then_some(last_day),
            note,
        });
    }

    Ok(lists)
}
