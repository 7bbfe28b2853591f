//! The task wording and target screen for each legal duty.

use yepiao_assembly::duties::Duty;

use crate::accounts::prelude::*;
use crate::upkeep::tasks::task::{Area, CHAIR, GROUP, SUPERVISOR, Screen, Wording};

/// The button of a duty that is done outside the service.
const MARK_AS_DONE: Text = ["标为已办", "Mark as done"];
const TERM: Screen = Screen::Community("term");
/// An election takes longer than the duty allows, so the duty ends once the poll is public.
const ELECTION_HINT: Text = [
    "期限内要新建选举，并为它公布名册；投票另有日期",
    "Set up the election and publish its roll by this date. Voting comes later",
];

/// Returns a duty's wording. `{}` in the title is a placeholder for the duty's `about`, and `ID` in
/// the screen path is a placeholder for its subject.
pub(super) const fn describe_duty(duty: Duty) -> Wording {
    match duty {
        Duty::PostResult => Wording {
            title: ["公布结果", "Publish the result"],
            hint: ["计票已经完成", "The count is done"],
            button: ["去公布", "Publish"],
            screen: Screen::Poll(""),
        },
        Duty::FileResult => Wording {
            title: ["到街道办理备案", "File with the subdistrict office"],
            hint: [
                "备齐材料交到街道，交了就回来记下",
                "Submit the documents, then record the submission here",
            ],
            button: ["备材料", "Prepare"],
            screen: Screen::Poll("filing"),
        },
        Duty::ReportDecision => Wording {
            title: [
                "把业主大会的决定报街道备案",
                "Send the assembly's decision to the subdistrict office",
            ],
            hint: ["材料可以在这里打印", "You can print the documents here"],
            button: ["备材料", "Prepare"],
            screen: Screen::Poll("filing"),
        },
        Duty::FirstMeeting => Wording {
            title: [
                "开会推选主任、副主任",
                "Meet to choose the committee director and deputy directors",
            ],
            hint: [
                "期限是开会的期限。已经按时推选的，现在补登记就行",
                "The deadline is for the meeting. If it was held in time, just enter who was chosen",
            ],
            button: ["去登记", "Enter"],
            screen: TERM,
        },
        Duty::HandOver => Wording {
            title: ["办理业委会交接", "Complete the handover"],
            hint: [
                "印章、资料和财物，由新一届接收",
                "The new committee receives the seals, documents and funds",
            ],
            button: ["去交接", "Hand over"],
            screen: TERM,
        },
        Duty::ReturnPapers => Wording {
            title: ["收回{}保管的资料", "Collect committee property from {}"],
            hint: ["印章、档案和其他财物", "Seals, files and whatever else belongs to the owners"],
            button: MARK_AS_DONE,
            screen: TERM,
        },
        Duty::FillSeat => Wording {
            title: ["补选委员", "Start a by-election"],
            hint: ELECTION_HINT,
            button: ["发起补选", "Start"],
            screen: TERM,
        },
        Duty::FileChange => Wording {
            title: [
                "向街道备案委员变更（{}）",
                "Report the committee change ({}) to the subdistrict office",
            ],
            hint: ["带上变动的公告", "Bring the notice announcing the change"],
            button: MARK_AS_DONE,
            screen: TERM,
        },
        Duty::ElectAnew => Wording {
            title: [
                "委员人数不足，重新选举业委会",
                "Start a new election, as too few members remain",
            ],
            hint: ELECTION_HINT,
            button: ["发起选举", "Start"],
            screen: TERM,
        },
        Duty::BeginRenewal => Wording {
            title: ["开始业委会换届", "Start the election of the next committee"],
            hint: [
                "请报告街道，成立换届小组",
                "Tell the subdistrict office, which forms the group that organises the election",
            ],
            button: ["发起换届", "Start"],
            screen: TERM,
        },
        Duty::PostAgenda => Wording {
            title: ["公告会议议程", "Post the agenda"],
            hint: ["业主可以事先提意见", "Owners can comment beforehand"],
            button: ["去公告", "Post"],
            screen: Screen::Community("meetings/ID"),
        },
        Duty::TellResidents => Wording {
            title: ["把会议议程告知居委会", "Send the agenda to the residents' committee"],
            hint: [
                "要在开会以前听取它的建议；会开过以后，这一条就不再列出",
                "Ask the residents' committee for suggestions beforehand. This task disappears \
                 after the meeting date",
            ],
            button: MARK_AS_DONE,
            screen: Screen::Community("meetings/ID"),
        },
        Duty::PostResolutions => Wording {
            title: ["填好会议记录，公告会议结果", "Enter the minutes and post the outcome"],
            hint: [
                "如果没有开成，请改期或取消",
                "If the meeting was not held, reschedule or cancel it",
            ],
            button: ["去填写", "Enter"],
            screen: Screen::Community("meetings/ID"),
        },
        Duty::RegularMeeting => Wording {
            title: ["召开业委会定期会议", "Hold the committee's regular meeting"],
            hint: ["先定下日期和议程", "First set the date and agenda"],
            button: ["去安排", "Arrange"],
            screen: Screen::Community("meetings"),
        },
        Duty::DemandedMeeting => Wording {
            title: ["召开委员提议的会议", "Hold the meeting that members requested"],
            hint: ["开完以后填好会议记录", "Enter the minutes afterwards"],
            button: ["去查看", "View"],
            screen: Screen::Community("meetings/ID"),
        },
        Duty::VoteOnContract => Wording {
            title: [
                "请业主表决续聘或另选物业",
                "Hold a vote on keeping or replacing the property company",
            ],
            hint: [
                "续聘、另选都要由业主决定",
                "The owners must vote even if the company is to stay",
            ],
            button: ["发起表决", "Start"],
            screen: Screen::Community("polls/new"),
        },
        Duty::FormGroup => Wording {
            title: [
                "按业主的联名组建筹备组",
                "Form the preparatory group requested by the petition",
            ],
            hint: ["由街道组建", "The subdistrict office is responsible for forming this group"],
            button: ["去查看", "View"],
            screen: Screen::Community("petitions"),
        },
        Duty::AnswerPetition => Wording {
            title: ["按业主的联名召集业主大会", "Call the assembly requested by the petition"],
            hint: ["这一天是开始投票的期限", "Voting must start by this date"],
            button: ["去查看", "View"],
            screen: Screen::Community("petitions"),
        },
        Duty::PostAccounts => Wording {
            title: ["公布公共收益的账目", "Post the accounts for income from common areas"],
            hint: ["收入、支出和结余", "Income, spending and balance"],
            button: ["去公布", "Post"],
            screen: Screen::Community("board/new?kind=accounts"),
        },
        Duty::AnswerIssue => Wording {
            title: ["答复业主提的事", "Answer an owner's issue"],
            hint: ["进展和答复都公开", "Updates and answers are public"],
            button: ["去答复", "Answer"],
            screen: Screen::Community("issues"),
        },
        Duty::EnterOffices => Wording {
            title: ["登记主任、副主任", "Enter the committee director and deputy directors"],
            hint: [
                "把首次会议推选的人填进系统，业主就能看到；不用再开会",
                "Enter the people chosen at the first meeting so that owners can see them. You do not need another meeting",
            ],
            button: ["去登记", "Enter"],
            screen: TERM,
        },
        Duty::SignContract => Wording {
            title: ["签订并公布物业服务合同", "Sign and post the property management contract"],
            hint: [
                "按业主的决定签订，再发到公告栏",
                "Sign the contract that the owners approved, then post it on the notice board",
            ],
            button: ["去公布", "Post"],
            screen: Screen::Community("board/new?kind=service_contract"),
        },
        Duty::ChangeCompanyAccount => Wording {
            title: ["更换物业的账号", "Change the property company's account"],
            hint: [
                "移除原物业，邀请新物业；还是原来那家的，标为已办",
                "Remove the previous company and invite the new one. If the company has not changed, mark this as done",
            ],
            button: ["去更换", "Change"],
            screen: Screen::Community("people"),
        },
        Duty::NotifyCompany => Wording {
            title: ["把解聘的决定书面通知物业", "Give the property company written notice"],
            hint: [
                "要提前 60 天通知，合同另有约定的除外（民法典 946）",
                "Give 60 days' notice, unless the contract says otherwise (Civil Code, Article 946)",
            ],
            button: MARK_AS_DONE,
            screen: Screen::Community("board"),
        },
        Duty::ChooseCompany => Wording {
            title: ["请业主表决选聘哪家物业", "Hold a vote to choose a property company"],
            hint: ["上一次表决还没有定下聘哪一家", "No company was chosen in the last poll"],
            button: ["发起表决", "Start"],
            screen: Screen::Community("polls/new"),
        },
        Duty::PostRules => Wording {
            title: ["公布通过的管理规约或议事规则", "Post the rules that were adopted"],
            hint: ["把现行的全文发到公告栏", "Post the full current text on the notice board"],
            button: ["去公布", "Post"],
            screen: Screen::Community("board/new?kind=rules"),
        },
        Duty::FollowDecision => Wording {
            title: [
                "落实业主关于物业的决定",
                "Carry out the owners' decision about the property company",
            ],
            hint: [
                "定了哪一家的，签订并公布合同；解聘的，提前 60 天书面通知物业",
                "If they chose a company, sign and post its contract. If they dismissed one, give 60 days' written notice",
            ],
            button: MARK_AS_DONE,
            screen: Screen::Community("board"),
        },
        Duty::PostSettlement => Wording {
            title: ["完工以后，公布维修资金的结算", "Post the final cost once the work is done"],
            hint: [
                "实际花了多少，各户分摊多少",
                "Include the total and each flat's share of the cost",
            ],
            button: ["去公布", "Post"],
            screen: Screen::Community("board/new?kind=fund"),
        },
    }
}

/// Returns a duty's area and the roles that may carry it out.
pub(super) const fn assign_duty(duty: Duty) -> (Area, &'static [Role]) {
    match duty {
        Duty::PostResult => (Area::Poll, CHAIR),
        Duty::FileResult | Duty::ReportDecision | Duty::VoteOnContract | Duty::ChooseCompany => {
            (Area::Poll, GROUP)
        }
        Duty::FirstMeeting
        | Duty::EnterOffices
        | Duty::FillSeat
        | Duty::ElectAnew
        | Duty::BeginRenewal => (Area::Term, CHAIR),
        Duty::HandOver => (Area::Term, &[Role::Chair, Role::Supervisor]),
        Duty::ReturnPapers | Duty::FileChange => (Area::Term, GROUP),
        Duty::PostAgenda
        | Duty::TellResidents
        | Duty::PostResolutions
        | Duty::RegularMeeting
        | Duty::DemandedMeeting => (Area::Meeting, GROUP),
        Duty::FormGroup => (Area::Petition, SUPERVISOR),
        Duty::AnswerPetition => (Area::Petition, &[Role::Chair, Role::Member, Role::Supervisor]),
        Duty::PostAccounts
        | Duty::SignContract
        | Duty::NotifyCompany
        | Duty::PostRules
        | Duty::PostSettlement
        | Duty::FollowDecision => (Area::Board, GROUP),
        Duty::ChangeCompanyAccount => (Area::Community, CHAIR),
        Duty::AnswerIssue => (Area::Issue, GROUP),
    }
}

/// Returns a duty's short label for the office overview.
pub const fn label_duty(duty: Duty) -> Text {
    match duty {
        Duty::PostResult => ["公布结果", "publish the result"],
        Duty::FileResult | Duty::ReportDecision => ["备案", "filing"],
        Duty::FirstMeeting => ["推选主任", "choose the committee director"],
        Duty::HandOver => ["业委会交接", "handover"],
        Duty::ReturnPapers => ["交回资料", "return documents"],
        Duty::FillSeat => ["补足委员", "fill seats"],
        Duty::FileChange => ["变动备案", "file a change"],
        Duty::ElectAnew => ["重新选举", "hold a new election"],
        Duty::BeginRenewal => ["启动换届", "start the next election"],
        Duty::PostAgenda
        | Duty::TellResidents
        | Duty::PostResolutions
        | Duty::RegularMeeting
        | Duty::DemandedMeeting => ["业委会会议", "meeting"],
        Duty::VoteOnContract => ["续聘或选聘物业", "vote on the company"],
        Duty::FormGroup => ["组建筹备组", "form a group"],
        Duty::AnswerPetition => ["答复联名", "answer a petition"],
        Duty::PostAccounts => ["公布账目", "post accounts"],
        Duty::AnswerIssue => ["答复业主", "answer an owner"],
        Duty::EnterOffices => ["登记主任", "enter the committee director"],
        Duty::SignContract => ["物业合同", "property contract"],
        Duty::ChangeCompanyAccount => ["物业账号", "property company account"],
        Duty::NotifyCompany => ["通知物业", "give notice"],
        Duty::ChooseCompany => ["选聘物业", "choose a company"],
        Duty::PostRules => ["公布规约", "post the rules"],
        Duty::FollowDecision => ["落实决定", "carry out a decision"],
        Duty::PostSettlement => ["公布结算", "post the final cost"],
    }
}

/// Whether the duty is done outside the service, so that it can only be marked as done here.
pub(super) const fn is_done_elsewhere(duty: Duty) -> bool {
    matches!(
        duty,
        Duty::ReturnPapers
            | Duty::FileChange
            | Duty::TellResidents
            | Duty::NotifyCompany
            | Duty::FollowDecision
    )
}
