//! Reasons in local law why a correctly counted result may not be the last word. They accompany the
//! result on pages and printouts, and a record of version 4 signs them.

use yepiao_election::language::Text;

use crate::unsupported_place::UnsupportedPlace;

/// A reservation about a result.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Caveat {
    /// Owners were sent to the official platform, whose votes Yepiao cannot count.
    Partial,
    /// The poll was counted under the national rules, although the local ones differ.
    UnsupportedPlace(UnsupportedPlace),
    /// A first assembly failed to adopt documents without which, under `source`, it does not exist.
    RulesNotAdopted { missing: MissingRules, source: String },
    /// Owners voted by phone, although `source` prescribes the official platform.
    PhoneVotes { source: String },
}

/// The founding documents that an assembly lacks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MissingRules {
    Procedure,
    Covenant,
    Both,
}

impl MissingRules {
    const fn names(self) -> Text {
        match self {
            Self::Procedure => ["议事规则", "rules of procedure"],
            Self::Covenant => ["管理规约", "management covenant"],
            Self::Both => ["议事规则和管理规约", "rules of procedure or its management covenant"],
        }
    }
}

impl Caveat {
    /// The code of the only caveat that a later vote can lift.
    pub const RULES_NOT_ADOPTED: &str = "rules_not_adopted";

    /// The code of the warning before a step.
    pub const fn code(&self) -> &'static str {
        match self {
            Self::Partial => "partial_result",
            Self::UnsupportedPlace(_) => "unsupported_place",
            Self::RulesNotAdopted { .. } => Self::RULES_NOT_ADOPTED,
            Self::PhoneVotes { .. } => "official_platform",
        }
    }

    /// A few words that replace "the poll is valid" (表决有效).
    pub const fn headline(&self) -> Text {
        match self {
            Self::Partial => ["部分结果，只计了纸质选票", "Partial result, paper ballots only"],
            Self::UnsupportedPlace(_) => ["未按当地规定计票", "Local rules not applied"],
            Self::RulesNotAdopted { .. } => ["业主大会尚未成立", "Assembly not yet established"],
            Self::PhoneVotes { .. } => ["手机投票可能不被认可", "Phone votes may not be accepted"],
        }
    }

    /// Says what is the matter, without a final full stop.
    pub fn describe(&self) -> Text<String> {
        match self {
            Self::Partial => [
                "这只是部分结果：只计了纸质选票，没有计入业主在政府平台上投的票",
                "This is a partial result. It counts only paper ballots, and none of the votes cast \
                 on the government's platform",
            ]
            .map(str::to_owned),
            Self::UnsupportedPlace(place) => place.describe(),
            Self::RulesNotAdopted { missing, source } => {
                let [zh, en] = missing.names();
                [
                    format!("{zh}没有通过。按{source}，议事规则和管理规约都通过了，业主大会才算成立"),
                    format!(
                        "The assembly has not adopted its {en}. Under {source}, it is established \
                         only once it has adopted both documents"
                    ),
                ]
            }
            Self::PhoneVotes { source } => [
                format!("有业主在本系统用手机投了票。按{source}，网上表决要用政府的平台，这些票可能不被认可"),
                format!(
                    "Some owners voted by phone in Yepiao. Under {source}, online votes must use \
                     the government's platform, so these votes may not be accepted"
                ),
            ],
        }
    }

    /// Says what to do next, without a final full stop.
    pub const fn advice(&self) -> Text {
        match self {
            Self::Partial => [
                "是否通过、谁当选，要和平台的票合在一起才能确定，请以街道核实的结果为准",
                "What passed and who is elected depend on both counts together, so ask the \
                 subdistrict office to confirm the full result",
            ],
            Self::RulesNotAdopted { .. } => [
                "请就没有通过的文件再表决一次，通过以后再备案；在这以前业委会能不能履职，请问街道",
                "Hold another vote on what did not pass, and file after that. Ask the subdistrict \
                 office whether a committee may act until then",
            ],
            Self::UnsupportedPlace(_) | Self::PhoneVotes { .. } => [
                "表决是否有效，请向街道核实",
                "Ask the subdistrict office whether the vote is valid",
            ],
        }
    }

    /// The whole warning, as it accompanies a result.
    pub fn explain(&self) -> Text<String> {
        let [zh, en] = self.describe();
        let [advice_zh, advice_en] = self.advice();
        [format!("{zh}。{advice_zh}。"), format!("{en}. {advice_en}.")]
    }

    /// Explains several caveats, one on each line. Returns `None` if there are none.
    pub fn explain_all(caveats: &[Self]) -> Option<Text<String>> {
        let (zh, en): (Vec<String>, Vec<String>) =
            caveats.iter().map(|caveat| caveat.explain().into()).unzip();
        (!caveats.is_empty()).then(|| [zh.join("\n"), en.join("\n")])
    }
}
