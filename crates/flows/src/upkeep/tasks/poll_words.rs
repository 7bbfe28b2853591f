//! Templates for a poll's tasks, in chronological order. `ID` in a screen path is a placeholder for
//! the task's subject.

use crate::accounts::roles::Role;
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{
    Area, CANVASSING_ROLES, CHAIR, GROUP, Screen, Stakes, TELLER, Template,
};

pub(super) const DRAW_ALTERNATES: Template = Template {
    kind: TaskKind::Todo(Todo::DrawAlternates),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::Nothing,
    title: ["得票相同：抽签定候补委员", "Draw lots among the tied alternates"],
    hint: ["不影响结果生效", "The result can become final in the meantime"],
    button: ["去抽签", "Draw lots"],
    screen: Screen::Poll("result"),
};

pub(super) const WRITE_NOTICE: Template = Template {
    kind: TaskKind::Todo(Todo::WriteNotice),
    area: Area::Poll,
    roles: GROUP,
    stakes: Stakes::High,
    title: ["写好《{}》", "Write the notice: {}"],
    hint: [
        "系统已经起草，核对以后定稿、张贴",
        "A draft is ready for you to check, finalise and post",
    ],
    button: ["去写公告", "Write"],
    screen: Screen::Poll("notices/write/ID"),
};

pub(super) const POST_NOTICE: Template = Template {
    kind: TaskKind::Todo(Todo::PostNotice),
    roles: &[Role::Chair, Role::Member, Role::Supervisor, Role::Canvasser],
    title: ["张贴《{}》并拍照", "Post and photograph the notice: {}"],
    hint: ["每个位置都要有照片", "Take a photo at each location"],
    button: ["去张贴", "Post"],
    ..WRITE_NOTICE
};

pub(super) const FINISH_QUESTIONS: Template = Template {
    kind: TaskKind::Todo(Todo::FinishQuestions),
    area: Area::Poll,
    roles: GROUP,
    stakes: Stakes::Usual,
    title: ["写好表决事项", "Finish the questions"],
    hint: ["还有没有填的地方", "Some details are missing"],
    button: ["去填写", "Fill in"],
    screen: Screen::Poll("items/edit"),
};

pub(super) const IMPORT_AGAIN: Template = Template {
    kind: TaskKind::Todo(Todo::CheckRoll),
    area: Area::Poll,
    roles: GROUP,
    stakes: Stakes::Usual,
    title: ["重新导入业主名册", "Import the roll again"],
    hint: [
        "名册里车位面积的算法和这次表决的规则不同",
        "The roll and this poll's rules count parking spaces differently",
    ],
    button: ["去导入", "Import"],
    screen: Screen::Community("roll/import"),
};

pub(super) const DECIDE_OVERLAPS: Template = Template {
    title: ["定下 {} 组房屋怎么算票", "Decide how these flats vote: {}"],
    hint: ["它们的业主有一部分相同", "These flats have some owners in common"],
    button: ["去核对", "Review"],
    screen: Screen::Community("roll/overlaps"),
    ..IMPORT_AGAIN
};

pub(super) const COMPLETE_ROLL: Template = Template {
    roles: CHAIR,
    title: ["核对全小区的总套数和总面积", "Check the roll against the official totals"],
    hint: ["没有登记的房屋也要算在总数里", "Flats whose owners have not registered count too"],
    button: ["去核对", "Check"],
    screen: Screen::Community("roll/totals"),
    ..IMPORT_AGAIN
};

pub(super) const CHECK_NAMESAKES: Template = Template {
    title: ["核对 {} 组同名业主", "Check owners with the same name: {}"],
    hint: ["一个人有几套房，也只算一人", "An owner of several flats counts as one person"],
    button: ["去核对", "Check"],
    screen: Screen::Community("roll/namesakes"),
    ..IMPORT_AGAIN
};

pub(super) const CORRECT_SCOPE: Template = Template {
    title: ["重新选表决范围", "Update who can vote"],
    hint: [
        "有的楼栋或单元在现在的名册上没有业主",
        "A building or stairwell has no owners on the current roll",
    ],
    button: ["去修改", "Change"],
    screen: Screen::Poll("items/edit"),
    ..IMPORT_AGAIN
};

pub(super) const FIND_CANDIDATES: Template = Template {
    kind: TaskKind::Todo(Todo::FindCandidates),
    area: Area::Poll,
    roles: GROUP,
    stakes: Stakes::High,
    title: ["动员业主报名当候选人", "Find candidates"],
    hint: [
        "还没有合格的候选人；过了报名期也还能报，直到公布候选人",
        "No candidates have been approved yet. Late nominations are accepted until the list is published",
    ],
    button: ["看报名情况", "See the nominations"],
    screen: Screen::Poll("candidates"),
};

pub(super) const PUBLISH_ROLL: Template = Template {
    kind: TaskKind::Todo(Todo::PublishRoll),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::Usual,
    title: ["公布业主名册", "Publish the roll"],
    hint: ["公示期间，业主可以提异议", "Owners can object while it is on display"],
    button: ["去公布", "Publish"],
    screen: Screen::Poll(""),
};

pub(super) const OPEN_NOMINATION: Template = Template {
    kind: TaskKind::Todo(Todo::OpenNomination),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::High,
    title: ["开始审查报名", "Start reviewing nominations"],
    hint: [
        "公布候选人以前，业主仍可以报名",
        "Owners can still stand for election until the candidate list is published",
    ],
    button: ["去开始", "Start"],
    screen: Screen::Poll(""),
};

pub(super) const PUBLISH_CANDIDATES: Template = Template {
    kind: TaskKind::Todo(Todo::PublishCandidates),
    title: ["公布候选人", "Publish the candidates"],
    hint: [
        "报名都已经审查完；名单一公布，就不再收报名",
        "All nominations have been reviewed. Publishing the list closes nominations",
    ],
    button: ["去公布名单", "Publish the list"],
    screen: Screen::Poll("candidates/publish"),
    ..OPEN_NOMINATION
};

pub(super) const ANNOUNCE: Template = Template {
    kind: TaskKind::Todo(Todo::Announce),
    title: ["发布会议公告", "Announce the meeting"],
    hint: ["定下业主投票的时间", "Set the voting dates"],
    button: ["去发布", "Announce"],
    ..OPEN_NOMINATION
};

pub(super) const PUBLISH_NEWER_ROLL: Template = Template {
    title: [
        "先公示新的名册，再发布会议公告",
        "Publish the new roll before you announce the meeting",
    ],
    hint: [
        "公示以后又导入了另一份名册。点“退回或取消”，退回草稿，再公布名册",
        "Another roll has been imported. Under “Go back or cancel”, go back to the draft and publish it",
    ],
    button: ["去退回", "Go back"],
    ..ANNOUNCE
};

pub(super) const NAME_TRUSTEES: Template = Template {
    kind: TaskKind::Todo(Todo::NameTrustees),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::Vote,
    title: ["指定钥匙保管人", "Appoint the trustees"],
    hint: [
        "他们分开保管手机票的钥匙，不是点纸票的计票人；不指定，投票就开始不了",
        "Trustees hold the key to the online ballots, while tellers count the paper ones. Voting cannot start without trustees",
    ],
    button: ["去指定", "Appoint"],
    screen: Screen::Poll("opening"),
};

pub(super) const LOCK_VOTERS: Template = Template {
    kind: TaskKind::Todo(Todo::LockVoters),
    title: ["锁定名册", "Lock the voter list"],
    hint: ["锁定以后才能印投票通知单", "You can then print the slips"],
    button: ["去锁定", "Lock"],
    ..NAME_TRUSTEES
};

pub(super) const MAKE_KEYS: Template = Template {
    kind: TaskKind::Todo(Todo::MakeKeys),
    title: ["请钥匙保管人制作钥匙", "Have the trustees make their keys"],
    hint: [
        "每人用自己的手机或电脑来做；都做完了，才能开始投票",
        "Each trustee uses their own phone or computer. Voting cannot start until they have all finished",
    ],
    button: ["发链接、看进度", "Send links, see progress"],
    ..NAME_TRUSTEES
};

pub(super) const MAKE_CREDENTIALS: Template = Template {
    kind: TaskKind::Todo(Todo::MakeCredentials),
    title: ["导入制作方交回的文件", "Import the credential authority's file"],
    hint: ["办好了，才能开始投票", "Voting cannot start without this file"],
    button: ["去导入", "Import"],
    ..NAME_TRUSTEES
};

pub(super) const LOCK_OPENING: Template = Template {
    kind: TaskKind::Todo(Todo::LockOpening),
    title: ["把保管人、名册和规则全部锁定", "Lock trustees, voters and rules"],
    hint: [
        "锁定以后谁也改不了；锁定了，才能开始投票",
        "Voting cannot start until they are locked. Nobody can change them afterwards",
    ],
    button: ["去锁定", "Lock"],
    ..NAME_TRUSTEES
};

pub(super) const CANCEL_LAPSED: Template = Template {
    kind: TaskKind::Todo(Todo::CancelLapsed),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::Vote,
    title: ["取消没有开始投票的表决", "Cancel the poll that never began"],
    hint: [
        "投票时间已经过了。在“退回或取消”里取消，以后可以重新发起",
        "The voting dates have passed. Cancel it under “Go back or cancel”. You can restart it later",
    ],
    button: ["去取消", "Cancel it"],
    screen: Screen::Poll(""),
};

pub(super) const COUNT_LAPSED: Template = Template {
    kind: TaskKind::Todo(Todo::CountLapsed),
    title: [
        "投票已经截止：确认以后开箱计票",
        "Voting has ended: confirm it so that the boxes can be counted",
    ],
    hint: [
        "系统没有按时记下投票开始，票箱里的票仍然可以计。选票没有发下去的，请在“退回或取消”里取消",
        "The start of voting was not recorded, but the ballots in the boxes can still be counted. If none were handed out, cancel the poll under “Go back or cancel”",
    ],
    button: ["去确认", "Confirm"],
    ..CANCEL_LAPSED
};

pub(super) const DECIDE_OPENING: Template = Template {
    kind: TaskKind::Todo(Todo::DecideOpening),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::Vote,
    title: ["决定投票是否照常开始", "Decide whether to start voting"],
    hint: ["投票不会自动开始", "Voting will not start automatically"],
    button: ["去决定", "Decide"],
    screen: Screen::Poll(""),
};

pub(super) const AWAIT_NOTICE: Template = Template {
    stakes: Stakes::Nothing,
    title: ["公告贴晚了：等到{}再开始投票", "The notice was posted late, so start voting on {}"],
    hint: [
        "到那天回来点“开始投票”，截止时间不变。不等的，须公开写明理由",
        "Come back on that day to start voting. The end date stays the same. To start sooner, you must publish a reason",
    ],
    button: ["看进度", "See progress"],
    ..DECIDE_OPENING
};

pub(super) const BEGIN_VOTING: Template = Template {
    title: ["公告期已满：请开始投票", "Start voting now that the notice period is over"],
    hint: [
        "公告贴晚了，所以不会自动开始；截止时间不变",
        "The notice was posted late, so voting will not start automatically. The end date stays the same",
    ],
    button: ["去开始", "Start"],
    ..DECIDE_OPENING
};

pub(super) const NAME_TELLERS: Template = Template {
    kind: TaskKind::Todo(Todo::NameTellers),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::High,
    title: ["为这次表决选两位计票人", "Choose two tellers for this poll"],
    hint: [
        "他们清点纸质选票，和钥匙保管人不是一回事",
        "Tellers count the paper ballots. This is a different job from the trustees'",
    ],
    button: ["去选计票人", "Choose the tellers"],
    screen: Screen::Poll("staff"),
};

pub(super) const PRINT_PAPERS: Template = Template {
    kind: TaskKind::Todo(Todo::PrintPapers),
    area: Area::Poll,
    roles: TELLER,
    stakes: Stakes::Usual,
    title: ["印好纸质选票", "Print the paper ballots"],
    hint: [
        "给不用手机的业主；还一张都没有印",
        "Owners without a phone need paper ballots, and none have been printed yet",
    ],
    button: ["去打印", "Print"],
    screen: Screen::Poll("homes"),
};

pub(super) const SEAL_BOXES: Template = Template {
    kind: TaskKind::Todo(Todo::SealBoxes),
    area: Area::Poll,
    roles: TELLER,
    stakes: Stakes::High,
    title: [
        "核对交给业主的票，截止以前两人封箱",
        "Check the ballots handed out, and have two people seal the boxes before voting ends",
    ],
    hint: [
        "封条上写明时间。漏登的发放请在截止以前补登，否则这些票虽然算数，结果里却会写明漏登",
        "Write the time on each seal. Record any missing hand-outs before voting ends, or those ballots will count but be listed as unrecorded",
    ],
    button: ["看每一张票", "See the ballots"],
    screen: Screen::Poll("papers"),
};

/// This task is optional, because there may be no owner who wants a paper ballot.
pub(super) const ASK_FOR_PAPERS: Template = Template {
    roles: GROUP,
    stakes: Stakes::Nothing,
    title: ["请计票人印好纸质选票", "Have the tellers print paper ballots"],
    hint: [
        "只有计票人能印，请他们用自己的账号登录",
        "Only tellers can print paper ballots, using their own accounts",
    ],
    button: ["看计票人是谁", "See who they are"],
    screen: Screen::Poll("staff"),
    ..PRINT_PAPERS
};

pub(super) const REMIND_VOTERS: Template = Template {
    kind: TaskKind::Todo(Todo::RemindVoters),
    area: Area::Poll,
    roles: CANVASSING_ROLES,
    stakes: Stakes::Vote,
    title: ["还差 {}，请安排上门提醒", "Turnout is {} short: arrange visits"],
    hint: [
        "到截止时不够三分之二，就不能形成有效决定",
        "The poll is only valid if turnout reaches two thirds",
    ],
    button: ["安排上门", "Arrange visits"],
    screen: Screen::Poll("homes?state=open"),
};

pub(super) const ENTER_TICKS: Template = Template {
    kind: TaskKind::Todo(Todo::EnterTicks),
    title: [
        "票箱里有多少票还不知道，请记下已投箱的户",
        "Nobody knows how many used a box: mark the homes that did",
    ],
    hint: [
        "印一份打勾名单放在票箱旁，谁来投票就勾上谁的房号。记进来以后，不用开箱也知道还差多少",
        "Print a tick list for each box, and tick each flat that votes there. Once you mark those \
         homes, you see the shortfall without opening a box",
    ],
    button: ["记已投箱", "Mark homes"],
    ..REMIND_VOTERS
};

pub(super) const EXTEND_VOTING: Template = Template {
    kind: TaskKind::Todo(Todo::ExtendVoting),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::High,
    title: ["来不及的话，请延长投票", "If time is short, extend voting"],
    hint: ["只能延长一次，要在截止以前办", "You can extend voting once, before it ends"],
    button: ["去延长", "Extend"],
    screen: Screen::Poll("turnout?extend"),
};

pub(super) const FINISH_COUNT: Template = Template {
    kind: TaskKind::Todo(Todo::FinishCount),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::Vote,
    title: ["完成计票", "Finish the count"],
    hint: ["投票已经截止", "Voting has ended"],
    button: ["看计票进展", "Follow the count"],
    screen: Screen::Poll(""),
};

pub(super) const CALL_TELLERS: Template = Template {
    title: ["请计票人清点纸质选票", "Have the tellers count the paper ballots"],
    hint: [
        "公告过开箱时间的，按那个时间开箱；请他们用自己的账号登录",
        "Open the boxes at the announced time, if there is one. Tellers sign in with their own accounts",
    ],
    screen: Screen::Poll("count"),
    ..FINISH_COUNT
};

pub(super) const CALL_TRUSTEES: Template = Template {
    title: ["请钥匙保管人签名、开票", "Have the trustees sign and decrypt the totals"],
    hint: [
        "保管人各用自己的钥匙来做，做完就有结果",
        "The result appears once the trustees have used their keys",
    ],
    button: ["看还在等谁", "See who has not finished"],
    screen: Screen::Poll("result"),
    ..FINISH_COUNT
};

pub(super) const MAKE_FINAL: Template = Template {
    kind: TaskKind::Todo(Todo::MakeFinal),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::High,
    title: ["让结果生效", "Make the result final"],
    hint: [
        "公示期已满，异议都已答复",
        "The objection period is over, and all objections have been answered",
    ],
    button: ["去办理", "Resolve"],
    screen: Screen::Poll(""),
};

/// The filing screen, with the list of elected members highlighted.
pub(super) const OFFICERS_SCREEN: &str = "filing?paper=members";

pub(super) const UPLOAD_OFFICERS: Template = Template {
    kind: TaskKind::Todo(Todo::UploadOfficers),
    area: Area::Poll,
    roles: GROUP,
    stakes: Stakes::Usual,
    title: [
        "上传写明主任、副主任的《当选名单》",
        "Upload the list that names the committee director and deputy directors",
    ],
    hint: ["备案要用，签字以后拍照上传", "A signed copy is required for filing"],
    button: ["去上传", "Upload"],
    screen: Screen::Poll(OFFICERS_SCREEN),
};

pub(super) const PHOTOGRAPH_BOXES: Template = Template {
    kind: TaskKind::Todo(Todo::UploadBoxPhotos),
    area: Area::Poll,
    roles: TELLER,
    stakes: Stakes::Usual,
    title: ["上传开箱照片", "Upload photos of the ballot boxes being opened"],
    hint: ["备案要用", "The photos are required for filing"],
    button: ["去上传", "Upload"],
    screen: Screen::Poll("count"),
};

pub(super) const UPLOAD_BOX_PHOTOS: Template = Template {
    roles: GROUP,
    hint: [
        "备案要用；没有的，请向计票人要",
        "The photos are required for filing. Ask the tellers for them",
    ],
    screen: Screen::Poll("filing"),
    ..PHOTOGRAPH_BOXES
};

pub(super) const RECORD_ANSWER: Template = Template {
    kind: TaskKind::Todo(Todo::RecordAnswer),
    area: Area::Poll,
    roles: GROUP,
    stakes: Stakes::Nothing,
    title: [
        "备案材料已经递交，等街道答复",
        "The filing is waiting for the subdistrict office's reply",
    ],
    hint: ["有了答复，请记下来", "Record the reply when it arrives"],
    button: ["去记下", "Record"],
    screen: Screen::Poll("filing"),
};

/// The subdistrict office's counterpart to [`RECORD_ANSWER`].
pub(super) const REVIEW_FILING: Template = Template {
    roles: &[Role::Supervisor],
    stakes: Stakes::High,
    title: ["小区记下已经递交备案材料，请答复", "Reply to the community's filing"],
    hint: [
        "没有收到的，请告诉小区；您的答复由小区记下",
        "Tell the community if you have not received the filing. Its staff will record your \
         reply",
    ],
    button: ["看材料", "See the documents"],
    ..RECORD_ANSWER
};

pub(super) const RESUBMIT_FILING: Template = Template {
    title: ["把更正后的结果交给街道", "Submit the corrected result to the subdistrict office"],
    hint: [
        "上次交的是更正以前的结果；重新交了以后记下来",
        "The office has the earlier result. Resubmit the filing, then record that here",
    ],
    ..CORRECT_FILING
};

pub(super) const CORRECT_FILING: Template = Template {
    kind: TaskKind::Todo(Todo::CorrectFiling),
    stakes: Stakes::High,
    title: [
        "按街道的要求补正备案材料",
        "Make the corrections that the subdistrict office requested",
    ],
    hint: ["补好再交，交了以后记下来", "Resubmit the filing, then record that here"],
    button: ["备材料", "Prepare"],
    ..RECORD_ANSWER
};

pub(super) const RECORD_FILING: Template = Template {
    kind: TaskKind::Todo(Todo::RecordFiling),
    area: Area::Poll,
    roles: CHAIR,
    stakes: Stakes::High,
    title: ["公开“已经备案”", "Make the filing public"],
    hint: [
        "已经准予备案，还差最后一步",
        "The subdistrict office has accepted the filing. This is the last step",
    ],
    button: ["去办理", "Resolve"],
    screen: Screen::Poll(""),
};
