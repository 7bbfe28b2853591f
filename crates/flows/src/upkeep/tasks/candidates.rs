//! The tasks to verify who submitted a nomination form, and to check a candidate who no longer
//! matches the roll or has dropped out.

use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Area, CHAIR, GROUP, Screen, Stakes, Task, Template};
use crate::voting::convening::nominations::{self, DoubtedCandidate};
use crate::voting::convening::prelude::*;

const CHECK_FORMS: Template = Template {
    kind: TaskKind::Todo(Todo::CheckForms),
    area: Area::Poll,
    roles: GROUP,
    stakes: Stakes::High,
    title: ["{} 份报名表等待核对本人", "Nomination forms to check in person: {}"],
    hint: ["请本人带身份证和报名回执来", "Ask each applicant to bring their ID card and receipt"],
    button: ["去审查", "Review"],
    screen: Screen::Poll("candidates"),
};

const CHECK_CANDIDATE: Template = Template {
    kind: TaskKind::Todo(Todo::CandidateInDoubt),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::High,
    title: ["核对候选人：{}", "Check a candidate: {}"],
    hint: [
        "核对完，才能公布候选人、发布会议公告",
        "You cannot publish the candidates or announce the meeting until this is resolved",
    ],
    button: ["去核对", "Check"],
    screen: Screen::Poll("candidates/ID"),
};

const TOO_FEW_CANDIDATES: Template = Template {
    kind: TaskKind::Todo(Todo::FindCandidates),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::High,
    title: ["候选人只剩 {} 人，不够法定的最少人数", "Too few candidates remain: {}"],
    hint: [
        "这次选举不会有结果。可以取消后重新发起，补足候选人，已有的报名会保留；也可以先把其他事项表决完",
        "This election cannot succeed. Cancel and restart the poll, which keeps the nominations, or finish voting on the other items first",
    ],
    button: ["看候选人", "See the candidates"],
    screen: Screen::Poll("candidates"),
};

const NO_CANDIDATES_LEFT: Template = Template {
    stakes: Stakes::Vote,
    title: [
        "候选人都已退出或不能参选，请重新接受报名",
        "No candidates remain, so reopen nominations",
    ],
    hint: [
        "点“退回或取消”，退回到“候选人报名”。不用重新公示名册",
        "Under “Go back or cancel”, go back to nominations. The roll does not need to be displayed again",
    ],
    button: ["去退回", "Go back"],
    screen: Screen::Poll(""),
    ..TOO_FEW_CANDIDATES
};

const NO_TIED_CANDIDATES_LEFT: Template = Template {
    title: [
        "同票的候选人都已退出或不能参选，请取消这次表决",
        "No tied candidates remain, so cancel this poll",
    ],
    hint: [
        "再次表决不接受新的报名。在“退回或取消”里取消以后，剩余的席位按空缺处理",
        "A revote does not accept new nominations. Cancel it under “Go back or cancel”, and its seats become vacancies",
    ],
    button: ["去取消", "Cancel it"],
    ..NO_CANDIDATES_LEFT
};

/// Says what to do if there is nobody to publish and nominations are closed.
pub(super) fn find_empty_list_task(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Task>> {
    let template = match poll.phase() {
        _ if poll.revote_of().is_some() => NO_TIED_CANDIDATES_LEFT,
        Phase::CandidatesPublished => NO_CANDIDATES_LEFT,
        _ => return Ok(None),
    };

    let (candidates, undecided) = nominations::preview_candidates(ctx, poll)?;
    Ok((candidates.is_empty() && undecided == 0).then(|| template.build()))
}

/// Warns when candidates drop out after the announcement, and nobody can be added any more.
pub(super) fn find_shortage_task(poll: &Poll) -> Option<Task> {
    let is_running = matches!(poll.phase(), Phase::Announced | Phase::Open);
    let election = poll.election().filter(|_| is_running && !poll.removed_candidates.is_empty())?;

    let remaining = election.candidates.len().saturating_sub(poll.removed_candidates.len());
    let needed = election.committee(poll.rules.rules(), poll.rules.formation()).least;
    (remaining < needed).then(|| TOO_FEW_CANDIDATES.build().with_count(remaining))
}

/// Anyone can send a form, so this task never holds up the poll's next step.
pub(super) fn find_form_task(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Task>> {
    if poll.phase() != Phase::Nominating {
        return Ok(None);
    }

    let waiting = nominations::count_forms(ctx, poll)?.waiting;
    Ok((waiting > 0).then(|| CHECK_FORMS.build().with_count(waiting)))
}

pub(super) fn describe_doubt(candidate: &DoubtedCandidate, phase: Phase) -> Task {
    let (hint, stakes) = match phase {
        Phase::CandidatesPublished => (CHECK_CANDIDATE.hint, Stakes::Vote),
        Phase::Announced | Phase::Open => (
            [
                "不能任职的，请在投票截止以前登记除名",
                "If the candidate cannot serve, strike them off before voting ends",
            ],
            Stakes::High,
        ),
        // It is too late to strike anyone off, and the seat does not exist yet.
        Phase::Closed | Phase::Counted | Phase::Published => (
            [
                "投票已经截止，不能再除名。当选的，结果生效后请到“业委会”里核对",
                "Voting has ended. If the candidate won, check their seat under “Committee” once the result is final",
            ],
            Stakes::Nothing,
        ),
        _ => (CHECK_CANDIDATE.hint, CHECK_CANDIDATE.stakes),
    };

    let [zh, en] = candidate.doubt.describe(&candidate.name);
    let task = CHECK_CANDIDATE.build().with_words([zh.as_str(), en.as_str()]);
    Task { hint: hint.map(str::to_owned), stakes, ..task.with_subject(&candidate.nomination) }
}
