//! The documents needed to file a result (备案), depending on the agenda and rules.
//!
//! 物业管理条例 16 requires filing but lists no documents. These are the ones that local offices commonly
//! ask for, and staff can add others.
//!
//! The checklist is not part of the rule set, which is locked months before filing and could be out
//! of date by then. Older verifiers would also reject a rule set with new keys.

use yepiao_election::language::Text;
use yepiao_election::outcome::Subject;
use yepiao_election::package::AgendaItem;
use yepiao_election::rules::{NonResponse, Rules};

/// The folder for the list of elected members and their positions.
pub const MEMBERS_FOLDER: &str = "members";
/// The folder for the members' written pledges.
pub const PLEDGES_FOLDER: &str = "pledges";
/// The folder for the votes cast on the official platform.
pub const PLATFORM_FOLDER: &str = "platform";
const APPLICATION_FOLDER: &str = "application";
const MINUTES_FOLDER: &str = "minutes";
/// The folder for the signed summary table, which has the exact figures.
pub const SUMMARY_FOLDER: &str = "summary";

/// Lists the keys of the documents in a folder. A joint folder, such as `minutes,summary`, holds
/// files that were uploaded together for several documents.
pub fn list_keys(folder: &str) -> impl Iterator<Item = &str> {
    folder.split(',')
}

pub fn holds(folder: &str, key: &str) -> bool {
    list_keys(folder).any(|held| held == key)
}

/// The part of a result that a document states. If it changes, the document is outdated.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ResultPart {
    /// The figures and the validity of every item.
    Everything,
    /// The figures and the validity of the election, and the outcome of any draw.
    Election,
    /// Who won a seat by the figures.
    Winners,
}

impl ResultPart {
    /// Returns `None` if the folder's documents do not depend on the result.
    pub fn stated_in(folder: &str) -> Option<Self> {
        match folder {
            MINUTES_FOLDER | SUMMARY_FOLDER => Some(Self::Everything),
            MEMBERS_FOLDER => Some(Self::Election),
            APPLICATION_FOLDER | PLEDGES_FOLDER => Some(Self::Winners),
            _ => None,
        }
    }
}

/// A document that staff must sign or obtain, and then upload.
pub struct Paper {
    /// The name of its folder.
    pub key: &'static str,
    /// The display name, in Chinese and English.
    pub name: Text,
}

/// The documents required for a poll with these items and rules.
pub fn list_papers(items: &[AgendaItem], rules: &Rules) -> Vec<Paper> {
    let elects = items.iter().any(|item| matches!(item, AgendaItem::Committee(_)));
    let decides = |subject| items.iter().any(|item| item.subject() == subject);
    let uses_fund = decides(Subject::UseOfFund);
    let hires = items.iter().any(|item| {
        matches!(
            item,
            AgendaItem::Choice(choice) if choice.subject == Subject::PropertyCompany
        )
    });
    let counts_silence = rules.non_response.value == NonResponse::FollowsMajority;
    let is_official = !rules.takes_electronic_votes();

    [
        (
            true,
            APPLICATION_FOLDER,
            ["备案申请表（用受理单位的表格）", "Application, on the office's own form"],
        ),
        (true, MINUTES_FOLDER, ["会议记录和决定（签字）", "Minutes and decisions, signed"]),
        (true, SUMMARY_FOLDER, ["表决结果汇总表（签字）", "Summary of the result, signed"]),
        (
            elects || decides(Subject::RulesOfProcedure),
            "procedure",
            ["业主大会议事规则", "Rules of procedure"],
        ),
        (elects || decides(Subject::ManagementRules), "covenant", ["管理规约", "Management rules"]),
        (
            elects,
            MEMBERS_FOLDER,
            ["当选名单（委员基本情况及分工）", "List of elected members, with their details and duties"],
        ),
        (elects, PLEDGES_FOLDER, ["委员书面承诺", "Written pledges of the members"]),
        (
            hires,
            "selection",
            [
                "选聘方案及业主大会通过它的决定",
                "Selection plan, and the decision that adopted it",
            ],
        ),
        (
            hires,
            "bids",
            [
                "各家的投标文件或报价、营业执照复印件",
                "Each company's bid, and a copy of its business licence",
            ],
        ),
        (
            decides(Subject::PropertyCompany),
            "contract",
            ["物业服务合同或其草案", "Property service contract, or its draft"],
        ),
        // Extra documents for the maintenance fund office, whose forms vary by city (吉林省物业管理条例 97).
        (
            uses_fund,
            "fund_plan",
            [
                "维修资金使用方案（项目、范围、预算、由谁分摊、怎样选施工单位、验收办法、工期）",
                "Maintenance fund spending plan: work, scope, budget, who pays, choice of contractor, acceptance, dates",
            ],
        ),
        (
            uses_fund,
            "fund_offers",
            ["施工单位的报价或预算书", "The contractors' bids or estimates"],
        ),
        (uses_fund, "fund_shares", ["各户分摊表（盖章）", "Each flat's share, stamped"]),
        (
            counts_silence,
            "silence",
            [
                "不表决计入多数的依据和告知证明",
                "Legal basis for counting non-voters with the majority, and proof that owners were told",
            ],
        ),
        (is_official, PLATFORM_FOLDER, ["政府平台的电子表决结果", "Result from the official platform"]),
    ]
    .into_iter()
    .filter_map(|(applies, key, name)| applies.then_some(Paper { key, name }))
    .collect()
}
