//! Templates for committee tasks other than legal duties, including steps that lead up to a duty.

use yepiao_assembly::duties::Duty;

use crate::accounts::roles::Role;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Area, CHAIR, GROUP, SUPERVISOR, Screen, Stakes, Template};

const TERM_MANAGERS: &[Role] = &[Role::Chair, Role::Supervisor];

pub(super) const INVITE_DIRECTOR: Template = Template {
    kind: TaskKind::Todo(Todo::InviteDirector),
    area: Area::Term,
    roles: TERM_MANAGERS,
    stakes: Stakes::Usual,
    title: ["邀请主任{}加入工作台", "Invite the committee director, {}"],
    hint: [
        "主任设好账号才能交接",
        "The committee director needs an account before you can hand over",
    ],
    button: ["邀请主任", "Invite"],
    screen: Screen::Community("term"),
};

/// Replaces [`INVITE_DIRECTOR`] once the invitation has been created.
pub(super) const REMIND_DIRECTOR: Template = Template {
    title: [
        "已经邀请主任{}，还没有加入",
        "The committee director, {}, has been invited but has not joined",
    ],
    hint: [
        "请提醒主任打开链接；链接丢了或者过期了，再重发一个",
        "Remind them to open the link. If it is lost or has expired, send another",
    ],
    button: ["重发链接", "Send another link"],
    ..INVITE_DIRECTOR
};

pub(super) const INVITE_MEMBERS: Template = Template {
    kind: TaskKind::Todo(Todo::InviteMembers),
    roles: CHAIR,
    stakes: Stakes::Nothing,
    title: ["还有 {} 位委员没有加入工作台", "Members without an account: {}"],
    hint: [
        "在各人的名字下面邀请；不用工作台的可以不邀请",
        "Use the button under each name to invite those who need an account",
    ],
    button: ["去邀请", "Invite"],
    ..INVITE_DIRECTOR
};

pub(super) const CHOOSE_DEPUTY: Template = Template {
    kind: TaskKind::Todo(Todo::ChooseDeputy),
    area: Area::Term,
    roles: CHAIR,
    stakes: Stakes::Usual,
    title: ["副主任空缺：请推选一位", "Choose a new deputy director"],
    hint: [
        "由业委会开会推选，选好以后在这里记下",
        "Choose one at a committee meeting, then record it here",
    ],
    button: ["记下分工", "Record"],
    screen: Screen::Community("term"),
};

pub(super) const STEP_IN: Template = Template {
    kind: TaskKind::Duty(Duty::FillSeat),
    title: ["请{}递补为委员", "Appoint {} to the vacant seat"],
    hint: ["有候补的，按顺序递补", "Alternates fill seats in order of rank"],
    button: ["去递补", "Appoint"],
    ..CHOOSE_DEPUTY
};

pub(super) const MEMBER_IN_DOUBT: Template = Template {
    kind: TaskKind::Todo(Todo::MemberInDoubt),
    area: Area::Term,
    roles: TERM_MANAGERS,
    stakes: Stakes::Usual,
    title: ["核对{}是否卖了房", "Check whether {} has sold the flat"],
    hint: [
        "名册上找不到了：可能是卖了房，也可能只是改了写法",
        "Their name is no longer on the roll. They may have sold the flat, or the spelling may have changed",
    ],
    button: ["去核对", "Check"],
    screen: Screen::Community("term"),
};

pub(super) const REINSTATE_MEMBER: Template = Template {
    kind: TaskKind::Todo(Todo::ReinstateMember),
    stakes: Stakes::High,
    title: ["恢复{}的委员资格", "Reinstate {} on the committee"],
    hint: [
        "名册改动时按卖房登记了离任，现在名册上又是业主了。没有卖房的，请撤销离任；确实卖了房的，请更正名册",
        "A change to the roll was recorded as a sale, but the roll lists them again. Undo the departure, or correct the roll if they did sell",
    ],
    button: ["撤销离任", "Undo the departure"],
    ..MEMBER_IN_DOUBT
};

pub(super) const FREE_SEAT: Template = Template {
    hint: [
        "名册上又是业主了，但席位已经有人递补。没有卖房的，请先撤销递补，再撤销离任；确实卖了房的，请更正名册",
        "The roll lists them again, but an alternate has taken the seat. Undo that first and then the departure, or correct the roll if they did sell",
    ],
    button: ["先撤销递补", "Free the seat first"],
    ..REINSTATE_MEMBER
};

pub(super) const RECORD_SALE: Template = Template {
    kind: TaskKind::Todo(Todo::RecordSale),
    area: Area::Term,
    roles: GROUP,
    stakes: Stakes::High,
    title: ["把名册上的{}改成新业主", "Put the buyer of {} on the roll"],
    hint: ["不改，这一户的票还归卖房的人", "Otherwise the seller keeps the flat's vote"],
    button: ["去更正", "Correct"],
    screen: Screen::Community("roll/ID"),
};

pub(super) const SETTLE_TIE: Template = Template {
    kind: TaskKind::Todo(Todo::SettleTie),
    area: Area::Term,
    roles: CHAIR,
    stakes: Stakes::High,
    title: ["得票相同：定下剩余的席位", "Resolve the tie for the remaining seats"],
    hint: [
        "到“结果”里发起再次表决或公告抽签，胜出的人会自动加入",
        "Start the re-vote or announce the draw under “Result”. The winner is added automatically",
    ],
    button: ["看结果", "See the result"],
    screen: Screen::Poll("result"),
};

/// Replaces [`SETTLE_TIE`] once a draw is announced.
pub(super) const ENTER_SEED: Template = Template {
    hint: [
        "抽签已经公告。号码出来以后，到“结果”里录入",
        "The draw is announced. Once its number is known, enter it under “Result”",
    ],
    ..SETTLE_TIE
};

pub(super) const DRAW_FOR_VACANCY: Template = Template {
    kind: TaskKind::Todo(Todo::DrawAlternates),
    title: ["委员有空缺：先抽签定候补委员", "Draw lots among the alternates to fill a seat"],
    hint: ["有人得票相同，抽签以后再递补", "They are tied, so a draw decides their order"],
    button: ["去抽签", "Draw lots"],
    ..SETTLE_TIE
};

pub(super) const CORRECT_TERM: Template = Template {
    kind: TaskKind::Todo(Todo::CorrectTerm),
    roles: TERM_MANAGERS,
    title: [
        "核对任期：按今天登记的日期，本届已经到期",
        "Check the dates entered today: they show that the term has ended",
    ],
    hint: [
        "如果是年份填错了，请今天更正；过了今天要找街道/社区",
        "If the year is wrong, correct it today. After that only a supervisor can",
    ],
    button: ["更正任期", "Correct"],
    ..TERM_ENDED
};

pub(super) const TERM_ENDED: Template = Template {
    kind: TaskKind::Todo(Todo::TermEnded),
    area: Area::Term,
    roles: SUPERVISOR,
    stakes: Stakes::High,
    title: ["本届任期已满：邀请临时负责人", "The term has ended: invite a caretaker"],
    hint: [
        "业委会不能再召集会议或作决定",
        "The committee can no longer call meetings or make decisions",
    ],
    button: ["去邀请", "Invite"],
    screen: Screen::Community("term"),
};

/// Replaces [`TERM_ENDED`] if an annulment has left the community without a chair.
pub(super) const TERM_ANNULLED: Template = Template {
    title: ["选举已被撤销：邀请临时负责人", "The election was annulled: invite a caretaker"],
    hint: [
        "这一届的权限已经停止，要有人主持重新选举",
        "The committee's roles are suspended, so somebody else must run the new election",
    ],
    ..TERM_ENDED
};

pub(super) const HAND_OVER_TO_CARETAKER: Template = Template {
    kind: TaskKind::Duty(Duty::HandOver),
    roles: TERM_MANAGERS,
    title: ["向临时负责人交接", "Hand over to the caretaker"],
    hint: [
        "本届任期已结束；交接以后，这一届的角色结束",
        "The term has ended. Handing over removes the outgoing members' roles",
    ],
    button: ["去交接", "Hand over"],
    ..TERM_ENDED
};

pub(super) const INVITE_CARETAKER: Template = Template {
    kind: TaskKind::Todo(Todo::InviteCaretaker),
    title: ["邀请临时负责人", "Invite a caretaker"],
    hint: [
        "换届、人数不足、无人负责或负责人被提请罢免时，可以由业委会以外的人主持",
        "Someone outside the committee can take charge during an election or the chair's recall, or if there is no chair or too few members",
    ],
    ..TERM_ENDED
};
