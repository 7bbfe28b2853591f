//! The task wording and target screen for each kind of backlog.

use crate::accounts::prelude::*;
use crate::upkeep::tasks::backlogs::BacklogKind;
use crate::upkeep::tasks::kind::TaskKind;
use crate::upkeep::tasks::task::{
    Area, CANVASSING_ROLES, CHAIR, GROUP, SUPERVISOR, Screen, Stakes, TELLER, Task, Wording,
};

const OVERSEERS: &[Role] = &[Role::Chair, Role::Member, Role::Supervisor];
const DELIVERERS: &[Role] = &[Role::Chair, Role::Member, Role::Teller, Role::Canvasser];

/// What a restore may have undone, and what to do about each.
pub(super) const UNDONE_BY_RESTORE: [Text; 8] = [
    [
        "如果那以后撤下过内容：它又公开了，里面可能有个人信息，请马上重新撤下。",
        "Any content that you took down since then is public again and may contain personal data. Take it down again now.",
    ],
    [
        "如果挂失过通知单：挂失的又能投票了，补发的不能用，请重新补发。",
        "Slips: slips that were reported lost are valid again, and their replacements no longer \
         work. Issue new replacements.",
    ],
    [
        "如果移除过人员：他们又有了权限，请重新移除；改过密码的，请再改一次。",
        "Roles: people you removed have access again. Remove them, and repeat any password changes.",
    ],
    [
        "如果办过当面核验：撤销过的又有效了，请在名册里那一户的页面上重新撤销；新做的不见了，请通知业主重新核验。",
        "ID checks: revoked checks are valid again, so revoke them on each flat’s page. Recent checks \
         were lost, so ask those owners to be checked again.",
    ],
    [
        "如果收到过异议：“我没投过”和其他异议不见了，请通知业主重新提出。",
        "Objections: recent objections were lost, including “I did not vote” reports. Ask owners \
         to raise them again.",
    ],
    [
        "如果结果正在公示：那以后的重新计票和处理决定不见了，请重办。公示期可能已经重新起算，请核对最后一天，并告诉业主。",
        "If a result is on display, repeat any recount or ruling made since then. The objection \
         period may have started again, so check its last day and tell the owners.",
    ],
    [
        "收到的纸质选票、委托、作废的选票、业主登记、名册更正：请重新登记。",
        "Enter returned paper ballots, proxies, voided ballots, owner registrations and roll corrections again.",
    ],
    [
        "纸上的答复、议事厅的答复、公告、业委会的会议和变动：请重新录入、发布。新的编号会跳过一段。",
        "Enter paper responses, replies to issues, notices, committee meetings and committee changes again. There will be a gap in the numbering.",
    ],
];

/// Builds the task for a backlog of `count` items. Returns `None` for the kinds that are listed as
/// individual tasks.
pub(super) fn describe_backlog(kind: BacklogKind, count: impl TryInto<i64>) -> Option<Task> {
    let (area, roles, stakes) = assign_backlog(kind)?;
    let wording = match kind {
        BacklogKind::IssuesOverdue
        | BacklogKind::MembersInDoubt
        | BacklogKind::ListsToClose
        | BacklogKind::NextStep
        | BacklogKind::OpeningBlocked
        | BacklogKind::NoticesToWrite
        | BacklogKind::NoticeDrafts
        | BacklogKind::NoticesToPost => return None,
        BacklogKind::ChairMissing => Wording {
            title: ["还没有负责人：请发出邀请", "Invite a chair for this community"],
            hint: [
                "负责人带着大家办完整个表决",
                "The chair leads the group through the whole poll",
            ],
            button: ["去邀请", "Invite"],
            screen: Screen::Community("people"),
        },
        BacklogKind::MemberMissing => Wording {
            title: ["还没有同事加入：请邀请同事", "Invite your first colleague"],
            hint: ["每份报名要两个人审查", "Each nomination needs two reviews"],
            button: ["去邀请", "Invite"],
            screen: Screen::Community("people"),
        },
        BacklogKind::RollMissing => Wording {
            title: ["还没有业主名册", "Create the owner roll"],
            hint: [
                "有 Excel 就导入，只有房号和面积也行；什么表都没有，就请业主自己登记",
                "Import a spreadsheet, even one without names, or ask the owners to register",
            ],
            button: ["去建名册", "Start"],
            screen: Screen::Community("roll/import"),
        },
        BacklogKind::Imports => Wording {
            title: ["{} 份名册导入到一半", "Unfinished roll imports: {}"],
            hint: [
                "核对完、采用以后，名册才算数",
                "A roll takes effect once you have checked and accepted it",
            ],
            button: ["去核对", "Continue"],
            screen: Screen::Community("roll/import"),
        },
        BacklogKind::Claims => Wording {
            title: ["{} 份业主登记等待审核", "Owner registrations to review: {}"],
            hint: [
                "业主在等结果，请在一天内看完",
                "The owners are waiting. Review each one within a day",
            ],
            button: ["去审核", "Review"],
            screen: Screen::Community("claims"),
        },
        BacklogKind::IssuesNew => Wording {
            title: ["{} 个问题等待受理", "Issues to assign: {}"],
            hint: ["定下由谁办、哪天答复", "Choose who will answer, and by when"],
            button: ["去受理", "Assign"],
            screen: Screen::Community("issues"),
        },
        BacklogKind::IssuesOpen => Wording {
            title: ["{} 个问题正在办理", "Issues in progress: {}"],
            hint: ["进展和答复都公开", "Updates and answers are public"],
            button: ["去答复", "Answer"],
            screen: Screen::Community("issues"),
        },
        BacklogKind::IssueReplies => Wording {
            title: ["{} 个问题有物业的答复等待审核", "Issues with a company reply to approve: {}"],
            hint: [
                "看过里面没有业主的姓名、房号、电话，再公开",
                "Check that it names no owner, flat or phone number before you publish it",
            ],
            button: ["去审核", "Review"],
            screen: Screen::Community("issues"),
        },
        BacklogKind::TermProposals => Wording {
            title: ["{} 项业委会的变动等您确认", "Committee changes to confirm: {}"],
            hint: [
                "请核对是否属实；不属实的可以不同意",
                "Check each change, then confirm or reject it",
            ],
            button: ["去确认", "Review"],
            screen: Screen::Community("term"),
        },
        BacklogKind::ManyLooks => Wording {
            title: [
                "{} 位工作人员一天之内多次查看别人的手机号",
                "Staff who looked at many phone numbers in one day: {}",
            ],
            hint: [
                "请问一问用途；7 天以后不再提醒",
                "Ask them why. This reminder disappears after 7 days",
            ],
            button: ["去查看", "View"],
            screen: Screen::Community("people"),
        },
        BacklogKind::AccountsOutlived => Wording {
            title: [
                "{} 个账号任期已满，仍然能查看业主的资料",
                "Accounts that can still see owners' data after their term ended: {}",
            ],
            hint: [
                "请办理交接，或者撤销他们的身份",
                "Complete the handover, or have their roles removed",
            ],
            button: ["去查看", "View"],
            screen: Screen::Community("people"),
        },
        BacklogKind::ListComments => Wording {
            title: ["{} 条草案意见等待答复", "Comments on a draft to answer: {}"],
            hint: [
                "意见和答复会公开，不写姓名",
                "Comments and answers are published without names",
            ],
            button: ["去答复", "Answer"],
            screen: Screen::Community("lists"),
        },
        BacklogKind::PollMissing => Wording {
            title: ["还没有表决：请新建业主大会", "Set up your first poll"],
            hint: [
                "有现成的事项可用，公告以前都可以改",
                "Start from the suggested questions. You can change them until the meeting is announced",
            ],
            button: ["去新建", "Start"],
            screen: Screen::Community("polls/new"),
        },
        BacklogKind::Objections => Wording {
            title: ["{} 条异议等待答复", "Objections to answer: {}"],
            hint: ["答复会公开", "The answer will be published"],
            button: ["去答复", "Answer"],
            screen: Screen::Poll("objections"),
        },
        BacklogKind::Nominations => Wording {
            title: ["{} 份报名等待审查", "Nominations to review: {}"],
            hint: ["每份要两个人审查", "Each nomination needs two reviews"],
            button: ["去审查", "Review"],
            screen: Screen::Poll("candidates"),
        },
        BacklogKind::Deliveries => Wording {
            title: ["给 {} 户送投票通知单", "Homes that still need their slip: {}"],
            hint: [
                "业主要凭它投票。先打印，再送上门",
                "Owners need a slip to vote. Print the slips, then deliver them",
            ],
            button: ["去安排", "Arrange"],
            screen: Screen::Poll("homes?mark=undelivered"),
        },
        BacklogKind::VoterRequests => Wording {
            title: ["{} 户要纸质选票或新的通知单", "Requests for a paper ballot or a new slip: {}"],
            hint: [
                "在手机上申请的。办理期限写在每个申请上",
                "They were made online, and each shows when it is due",
            ],
            button: ["去安排", "Arrange"],
            screen: Screen::Poll("homes?mark=requested"),
        },
        BacklogKind::HouseholdRequests => Wording {
            title: ["{} 户要纸质选票或要人帮忙", "Homes that asked for a paper ballot or help: {}"],
            hint: ["业主向工作人员提出的", "The owners asked a member of staff"],
            button: ["去安排", "Arrange"],
            screen: Screen::Poll("homes?mark=wished"),
        },
        BacklogKind::Envelopes => Wording {
            title: [
                "登记完票箱里的票，再登记开箱",
                "Record the ballots in the boxes, then record the box opening",
            ],
            hint: ["登记开箱以后才能计票", "Counting cannot start until this is done"],
            button: ["去登记", "Record"],
            screen: Screen::Poll("envelopes"),
        },
        BacklogKind::PaperCount => Wording {
            title: ["纸质选票等您计票", "Count the paper ballots"],
            hint: [
                "两位计票人一起计票，各自确认合计",
                "Two tellers count, and each confirms the totals",
            ],
            button: ["去清点", "Count"],
            screen: Screen::Poll("count"),
        },
        BacklogKind::PaperSeal => Wording {
            title: ["计票单等您封存", "Seal the tally sheet"],
            hint: ["两人都已确认合计", "Both tellers have confirmed the totals"],
            button: ["去封存", "Seal"],
            screen: Screen::Poll("count"),
        },
        BacklogKind::FailedMessages => Wording {
            title: ["{} 条短信没有送到", "Messages that failed: {}"],
            hint: ["最近 7 天的，请看原因", "These failed in the last 7 days. Check the reasons"],
            button: ["去查看", "View"],
            screen: Screen::Community("messages"),
        },
        BacklogKind::SmsOut => Wording {
            title: [
                "系统的短信出了故障：业主可能收不到验证码",
                "SMS is not working, so owners may not receive codes",
            ],
            hint: [
                "请马上告诉系统管理员。这段时间请安排工作人员当面确认，或者用纸质选票",
                "Tell the operator now. Until it is fixed, check voters' ID in person or use \
                 paper ballots",
            ],
            button: ["去查看", "View"],
            screen: Screen::Community("messages"),
        },
        BacklogKind::SmsSignature => Wording {
            title: [
                "短信签名的报备还没有办好：投票时业主可能收不到验证码",
                "The SMS sender name is not registered, so voters may not receive codes",
            ],
            hint: [
                "请今天就告诉系统管理员，报备要 5 到 10 个工作日",
                "Tell the operator today. Registration takes 5 to 10 working days",
            ],
            button: ["去查看", "View"],
            screen: Screen::Community("messages"),
        },
        BacklogKind::Restored => Wording {
            title: [
                "数据从备份恢复过：备份以后办的事要重办",
                "A backup was restored, so any later work must be redone",
            ],
            hint: ["最后办的几件事可能没有保存下来", "The most recent changes may have been lost"],
            button: ["核对人员", "Check the staff"],
            screen: Screen::Community("people"),
        },
        BacklogKind::LogUnconfirmed => Wording {
            title: [
                "服务器出过故障：现在不能投票，也不能收票",
                "Voting and ballot entry are paused after a server failure",
            ],
            hint: [
                "请联系运营方，把最新的防改码或业主的回执交给他们核对。收到的纸质选票先保管好，记下时间",
                "Give the operator the latest checkpoint or owners' receipts. Keep any paper ballots you receive, and note when they arrived",
            ],
            button: ["去查看", "View"],
            screen: Screen::Poll(""),
        },
        BacklogKind::Erasures => Wording {
            title: [
                "{} 项资料保存期满，即将删除",
                "Items of personal data that will be erased: {}",
            ],
            hint: [
                "删除以后不能恢复；有诉讼或投诉的，请暂停删除",
                "This cannot be undone. Put the erasure on hold if there is a dispute",
            ],
            button: ["去查看", "View"],
            screen: Screen::Community("retention"),
        },
        BacklogKind::ErasureHeld => Wording {
            title: ["因为争议，到期的资料暂停删除", "Erasure is on hold because of a dispute"],
            hint: ["争议结束以后请恢复", "Lift the hold when the dispute is over"],
            button: ["去查看", "View"],
            screen: Screen::Community("retention"),
        },
        BacklogKind::RunOff => Wording {
            title: [
                "没有方案得到足够的同意：可以进行第二轮表决",
                "No option won a majority, so you can hold a run-off",
            ],
            hint: ["在得票领先的方案中再选一次", "Owners choose again among the leading options"],
            button: ["去发起第二轮", "Start the run-off"],
            screen: Screen::Poll("result"),
        },
    };
    let task = Task::new(TaskKind::Backlog(kind), area, roles, wording);
    Some(task.with_stakes(stakes).with_count(count))
}

/// Returns a backlog's area, the roles that may clear it, and what is at stake.
const fn assign_backlog(kind: BacklogKind) -> Option<(Area, &'static [Role], Stakes)> {
    Some(match kind {
        BacklogKind::Restored => (Area::Community, &[Role::Chair, Role::Supervisor], Stakes::Vote),
        BacklogKind::SmsSignature => (Area::Community, CHAIR, Stakes::High),
        BacklogKind::FailedMessages => (Area::Community, CHAIR, Stakes::Nothing),
        BacklogKind::MemberMissing => (Area::Community, CHAIR, Stakes::Usual),
        BacklogKind::SmsOut => (Area::Community, CHAIR, Stakes::Vote),
        BacklogKind::Erasures | BacklogKind::ErasureHeld => {
            (Area::Community, OVERSEERS, Stakes::Nothing)
        }
        BacklogKind::ChairMissing => (Area::Community, SUPERVISOR, Stakes::High),
        BacklogKind::ManyLooks | BacklogKind::AccountsOutlived => {
            (Area::Community, SUPERVISOR, Stakes::Usual)
        }
        BacklogKind::IssueReplies => (Area::Issue, OVERSEERS, Stakes::High),
        BacklogKind::IssuesNew | BacklogKind::IssuesOpen => (Area::Issue, OVERSEERS, Stakes::Usual),
        BacklogKind::ListComments => (Area::List, GROUP, Stakes::Usual),
        BacklogKind::Deliveries => (Area::Poll, CANVASSING_ROLES, Stakes::High),
        BacklogKind::RunOff => (Area::Poll, CHAIR, Stakes::High),
        BacklogKind::PollMissing => (Area::Poll, CHAIR, Stakes::Usual),
        BacklogKind::LogUnconfirmed => (Area::Poll, CHAIR, Stakes::Vote),
        BacklogKind::VoterRequests | BacklogKind::HouseholdRequests => {
            (Area::Poll, DELIVERERS, Stakes::High)
        }
        BacklogKind::Objections | BacklogKind::Nominations => (Area::Poll, GROUP, Stakes::High),
        BacklogKind::Envelopes | BacklogKind::PaperCount | BacklogKind::PaperSeal => {
            (Area::Poll, TELLER, Stakes::Vote)
        }
        BacklogKind::RollMissing | BacklogKind::Imports => (Area::Roll, GROUP, Stakes::Usual),
        BacklogKind::Claims => (Area::Roll, OVERSEERS, Stakes::Usual),
        BacklogKind::TermProposals => (Area::Term, &[Role::Chair, Role::Supervisor], Stakes::High),
        BacklogKind::IssuesOverdue
        | BacklogKind::MembersInDoubt
        | BacklogKind::ListsToClose
        | BacklogKind::NextStep
        | BacklogKind::OpeningBlocked
        | BacklogKind::NoticesToWrite
        | BacklogKind::NoticeDrafts
        | BacklogKind::NoticesToPost => return None,
    })
}
