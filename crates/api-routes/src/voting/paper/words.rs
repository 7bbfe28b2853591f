//! Short instructions that tell a teller what to do with a returned envelope.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_election::language::Text;
use yepiao_flows::voting::paper::Verdict;
use yepiao_store::voting::paper::InvalidReason;

/// Short table labels for the reasons why a returned paper is invalid.
pub(super) const INVALID_REASON_LABELS: &[(&str, Text)] = &[
    ("unsigned", ["信封没有签名", "The envelope is not signed"]),
    ("not_the_voter", ["不是业主本人或代理人交的", "Handed in by somebody else"]),
    ("torn", ["信封拆开或破损", "The envelope is open or torn"]),
    ("spoiled", ["业主写错了", "Spoiled by the voter"]),
    ("late", ["过了截止时间", "Too late"]),
    ("replaced", ["已补领新的纸质选票", "Replaced by another paper"]),
    ("voted_electronically", ["已经在网上投过票", "Voted electronically"]),
    ("voted_on_paper", ["已经交过一张纸质选票", "Voted on paper before"]),
];

/// An instruction for a teller, in Chinese and English.
#[derive(Serialize, ToSchema)]
#[schema(as = SaidToTeller)]
pub(super) struct Instruction {
    /// The text in Chinese.
    zh: &'static str,
    /// The text in English.
    en: &'static str,
}

/// Returns the instruction for the teller who holds a returned envelope.
pub(super) fn instruction_for(verdict: Verdict, is_voting_open: bool) -> Instruction {
    let [zh, en] = match verdict {
        Verdict::Valid { replaces_ballot: false } => [
            "已登记，不要拆。截止以前投入票箱，截止以后留着计票。",
            "Recorded. Keep it sealed: in the box before the end, for the count after it.",
        ],
        Verdict::Valid { replaces_ballot: true } => [
            "已登记，不要拆。截止以前投入票箱，截止以后留着计票。这一户在网上投过票；按规则以纸质选票为准，网上那张不再计。",
            "Recorded. Keep it sealed: in the box before the end, for the count after it. This voter has voted electronically; by the rules paper prevails, and that ballot counts no more.",
        ],
        Verdict::Invalid(InvalidReason::VotedElectronically) => [
            "不拆封，放入重复票袋。这一户已经在网上投过票；按规则先投的有效，这张不计。",
            "Keep it sealed, among the duplicates. This voter has voted electronically; by the rules the first vote counts, and this one does not.",
        ],
        Verdict::Invalid(InvalidReason::VotedOnPaper) => [
            "不拆封，放入重复票袋。这一户已经交过一张纸质选票。",
            "Keep it sealed, among the duplicates. This voter has handed in a paper ballot already.",
        ],
        Verdict::Invalid(InvalidReason::Unsigned) if !is_voting_open => {
            ["作废：信封没有签名。", "Void: the envelope is not signed."]
        }
        Verdict::Invalid(InvalidReason::Unsigned) => [
            "作废：信封没有签名。业主可以当场补领一张。",
            "Void: the envelope is not signed. The voter may have another paper.",
        ],
        Verdict::Invalid(InvalidReason::NotTheVoter) => [
            "作废：不是业主本人或代理人交的。",
            "Void: handed in by somebody who is neither the voter nor a proxy.",
        ],
        Verdict::Invalid(InvalidReason::Torn) if !is_voting_open => {
            ["作废：信封已经拆开或破损。", "Void: the envelope is open or torn."]
        }
        Verdict::Invalid(InvalidReason::Torn) => [
            "作废：信封已经拆开或破损。业主可以当场补领一张。",
            "Void: the envelope is open or torn. The voter may have another paper.",
        ],
        Verdict::Invalid(InvalidReason::Spoiled) if !is_voting_open => {
            ["作废：业主写错了。", "Void: spoiled by the voter."]
        }
        Verdict::Invalid(InvalidReason::Spoiled) => [
            "作废：业主写错了。请当场给业主补发一张。",
            "Void: spoiled by the voter, who may have another paper.",
        ],
        Verdict::Invalid(InvalidReason::Late) => {
            ["作废：已经过了截止时间。", "Void: it came after the end."]
        }
        Verdict::Invalid(InvalidReason::Replaced) => {
            ["作废：这一户已经补领了新的纸质选票。", "Void: this voter was given another paper."]
        }
        Verdict::Invalid(InvalidReason::Other) => ["作废。", "Void."],
    };
    Instruction { zh, en }
}
