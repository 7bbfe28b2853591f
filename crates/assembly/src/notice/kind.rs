//! The kinds of notices and the parts that each needs.

use serde::{Deserialize, Serialize};

use crate::course::{LegalPeriod, Phase};

/// A kind of notice, in the order of an election.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, strum::IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Kind {
    /// Formation of the preparatory group (筹备组成立).
    GroupFormed,
    /// Publication of the roll (名册公示).
    Roll,
    /// Draft management rules and rules of procedure (规约与议事规则草案).
    DraftRules,
    /// The nomination procedure (候选人产生办法).
    CandidateMethod,
    /// The call for candidates (报名通知).
    CallForCandidates,
    /// Publication of the candidates (候选人公示).
    Candidates,
    /// The meeting notice (会议公告).
    Meeting,
    /// The start of voting (投票开始).
    VotingOpens,
    /// A reminder to vote (催票).
    Reminder,
    /// An extension of voting (延期).
    Extension,
    /// The opening of ballot boxes and the count (开箱计票).
    Counting,
    /// Publication of the result (结果公示).
    Result,
    /// The committee's first meeting (首次业委会会议).
    FirstCommitteeMeeting,
    /// The filing of the result (备案).
    Filing,
    /// A correction to an earlier notice (更正).
    Correction,
}

/// A part of a notice, in the order in which it is printed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[derive(strum::VariantArray)]
pub enum Part {
    /// The title.
    Title,
    /// The salutation to the owners.
    Salutation,
    /// The laws cited (法律依据).
    LegalBasis,
    /// The main text (事项).
    Matter,
    /// The dates and times.
    TimeWindow,
    /// Where and how to take part.
    PlaceAndWay,
    /// How votes are counted.
    CountingRules,
    /// The effect of not voting.
    EffectOfSilence,
    /// The contact, place and deadline for objections.
    Objections,
    /// The attachments.
    Annexes,
    /// The issuing body (落款).
    Signature,
    /// The date of issue.
    Date,
}

impl Part {
    /// Whether its text has no line breaks.
    pub const fn is_one_line(self) -> bool {
        matches!(self, Self::Title | Self::Salutation | Self::Signature | Self::Date)
    }

    /// All parts in order.
    pub const ALL: &[Self] = <Self as strum::VariantArray>::VARIANTS;

    /// The display name, in Chinese and English.
    pub const fn names(self) -> [&'static str; 2] {
        match self {
            Self::Title => ["标题", "title"],
            Self::Salutation => ["致全体业主", "salutation"],
            Self::LegalBasis => ["法律依据", "legal basis"],
            Self::Matter => ["事项", "matter"],
            Self::TimeWindow => ["时间", "time"],
            Self::PlaceAndWay => ["地点和方式", "place and method"],
            Self::CountingRules => ["计票规则", "counting rules"],
            Self::EffectOfSilence => ["不投票的后果", "effect of not voting"],
            Self::Objections => ["异议", "objections"],
            Self::Annexes => ["附件", "attachments"],
            Self::Signature => ["落款", "signature"],
            Self::Date => ["日期", "date"],
        }
    }
}

impl Kind {
    /// All kinds.
    pub const ALL: [Self; 15] = [
        Self::GroupFormed,
        Self::Roll,
        Self::DraftRules,
        Self::CandidateMethod,
        Self::CallForCandidates,
        Self::Candidates,
        Self::Meeting,
        Self::VotingOpens,
        Self::Reminder,
        Self::Extension,
        Self::Counting,
        Self::Result,
        Self::FirstCommitteeMeeting,
        Self::Filing,
        Self::Correction,
    ];

    /// The notices that belong to a state. The service asks for the call for candidates and the
    /// notice of the count one state earlier, and treats [`Self::VotingOpens`] as optional.
    pub const fn due(phase: Phase) -> &'static [Self] {
        match phase {
            Phase::RollPublished => &[Self::Roll],
            Phase::Nominating => &[Self::CallForCandidates],
            Phase::CandidatesPublished => &[Self::Candidates],
            Phase::Announced => &[Self::Meeting],
            Phase::Open => &[Self::VotingOpens, Self::Counting],
            Phase::Published => &[Self::Result],
            Phase::Draft
            | Phase::Closed
            | Phase::Counted
            | Phase::Final
            | Phase::Filed
            | Phase::Cancelled => &[],
        }
    }

    /// Its stable name, as in JSON.
    pub fn word(self) -> &'static str {
        self.into()
    }

    /// The display name, in Chinese and English.
    pub const fn names(self) -> [&'static str; 2] {
        match self {
            Self::GroupFormed => ["筹备组成立公告", "formation of the preparatory group"],
            Self::Roll => ["业主名册公示", "publication of the roll"],
            Self::DraftRules => ["管理规约与议事规则草案公告", "draft rules"],
            Self::CandidateMethod => ["候选人产生办法公告", "nomination procedure"],
            Self::CallForCandidates => ["候选人报名通知", "call for candidates"],
            Self::Candidates => ["候选人公示", "publication of the candidates"],
            Self::Meeting => ["业主大会会议公告", "meeting notice"],
            Self::VotingOpens => ["投票开始公告", "start of voting"],
            Self::Reminder => ["投票提醒", "reminder to vote"],
            Self::Extension => ["投票延期公告", "voting extension"],
            Self::Counting => ["开箱计票公告", "ballot box opening and count"],
            Self::Result => ["表决结果公示", "publication of the result"],
            Self::FirstCommitteeMeeting => {
                ["首次业主委员会会议公告", "first meeting of the committee"]
            }
            Self::Filing => ["备案公告", "filing"],
            Self::Correction => ["更正公告", "correction"],
        }
    }

    /// The parts that this kind needs, in order.
    pub fn parts(self) -> Vec<Part> {
        let specific: &[Part] = match self {
            Self::GroupFormed | Self::Filing => &[Part::Objections],
            Self::Roll | Self::DraftRules | Self::Candidates => {
                &[Part::TimeWindow, Part::PlaceAndWay, Part::Objections, Part::Annexes]
            }
            Self::CandidateMethod => &[Part::TimeWindow, Part::Objections],
            Self::CallForCandidates
            | Self::Counting
            | Self::FirstCommitteeMeeting
            | Self::Reminder => &[Part::TimeWindow, Part::PlaceAndWay],
            Self::Meeting => &[
                Part::TimeWindow,
                Part::PlaceAndWay,
                Part::CountingRules,
                Part::EffectOfSilence,
                Part::Objections,
                Part::Annexes,
            ],
            Self::VotingOpens => {
                &[Part::TimeWindow, Part::PlaceAndWay, Part::CountingRules, Part::EffectOfSilence]
            }
            Self::Extension => &[Part::TimeWindow, Part::PlaceAndWay, Part::EffectOfSilence],
            Self::Result => {
                &[Part::TimeWindow, Part::CountingRules, Part::Objections, Part::Annexes]
            }
            Self::Correction => &[],
        };

        let common = |part: &Part| {
            matches!(
                part,
                Part::Title
                    | Part::Salutation
                    | Part::LegalBasis
                    | Part::Matter
                    | Part::Signature
                    | Part::Date
            )
        };
        Part::ALL.iter().copied().filter(|part| common(part) || specific.contains(part)).collect()
    }

    /// Whether it publishes a document by its digest: the masked roll, the candidates, the package
    /// or the certificate.
    pub const fn names_digest(self) -> bool {
        matches!(self, Self::Roll | Self::Candidates | Self::Meeting | Self::Result)
    }

    /// Whether the notice's dates are the announced or extended voting period.
    pub const fn is_about_voting(self) -> bool {
        matches!(self, Self::Meeting | Self::VotingOpens | Self::Reminder | Self::Extension)
    }

    /// The legal period for which it must be displayed, or that must pass before the event it
    /// announces.
    pub const fn period(self) -> Option<LegalPeriod> {
        match self {
            Self::Roll => Some(LegalPeriod::Roll),
            Self::Candidates => Some(LegalPeriod::Candidates),
            Self::Meeting => Some(LegalPeriod::Notice),
            Self::Result => Some(LegalPeriod::ResultComment),
            _ => None,
        }
    }

    /// The national law cited in the notice. Drafts add local law.
    ///
    /// The 指导规则 articles come from secondary sources, so the preparatory group should confirm them
    /// before posting its first notice.
    pub const fn legal_basis(self) -> &'static str {
        match self {
            Self::GroupFormed | Self::CandidateMethod | Self::CallForCandidates => {
                "《业主大会和业主委员会指导规则》第十条至第十二条"
            }
            Self::Roll => {
                "《业主大会和业主委员会指导规则》第十二条；《最高人民法院关于审理建筑物区分所有权纠纷案件适用法律若干问题的解释》第八条、第九条"
            }
            Self::DraftRules => {
                "《中华人民共和国民法典》第二百七十八条；《业主大会和业主委员会指导规则》第十二条"
            }
            Self::Candidates => "《业主大会和业主委员会指导规则》第十二条、第三十一条",
            Self::Meeting
            | Self::VotingOpens
            | Self::Reminder
            | Self::Extension
            | Self::Counting => "《中华人民共和国民法典》第二百七十八条；《物业管理条例》第十四条",
            Self::Result => "《中华人民共和国民法典》第二百七十八条",
            Self::FirstCommitteeMeeting => "《业主大会和业主委员会指导规则》第三十二条",
            Self::Filing => "《物业管理条例》第十六条",
            Self::Correction => "经核对，已张贴的公告有需要更正之处。",
        }
    }
}
