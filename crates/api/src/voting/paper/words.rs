//! Short instructions that tell a teller what to do with a returned paper ballot.

use yepiao_assembly::ballot_kind::BallotKind;
use yepiao_flows::voting::balloting::paper::{ReceivedPaper, Verdict};
use yepiao_server::prelude::*;
use yepiao_store::voting::paper::InvalidReason;

/// Short table labels for the reasons why a returned paper ballot is invalid.
pub(super) const INVALID_REASON_LABELS: &[(&str, Text)] = &[
    ("unsigned", ["没有签名", "Not signed"]),
    ("not_the_voter", ["不是业主本人或代理人交的", "Handed in by someone else"]),
    ("torn", ["拆开或破损", "Open or torn"]),
    ("spoiled", ["业主写错了", "Spoiled by the voter"]),
    ("late", ["过了截止时间", "Too late"]),
    ("replaced", ["已补领新的纸质选票", "Replaced by another ballot"]),
    ("voted_electronically", ["已经在网上投过票", "Voted electronically"]),
    ("voted_on_paper", ["已经交过一张纸质选票", "Already voted on paper"]),
];

/// An instruction for a teller, in Chinese and English.
#[response(as = SaidToTeller)]
pub(super) struct Instruction {
    /// The text in Chinese.
    zh: &'static str,
    /// The text in English.
    en: &'static str,
}

/// Returns the instruction for the teller who holds a returned paper ballot.
pub(super) fn instruction_for(paper: &ReceivedPaper) -> Instruction {
    let own_wording = match paper.ballot {
        BallotKind::Secret => None,
        BallotKind::Signed => reword_for_signed_ballot(paper.verdict, paper.is_voting_open),
    };
    let [zh, en] = own_wording.unwrap_or_else(|| instruct(paper.verdict, paper.is_voting_open));
    Instruction { zh, en }
}

/// Replaces the instructions that mention an envelope.
const fn reword_for_signed_ballot(verdict: Verdict, is_voting_open: bool) -> Option<Text> {
    Some(match verdict {
        Verdict::Valid { .. } => [
            "已登记。放进已登记的票袋，留着计票。",
            "Recorded. Put it in the bag of recorded ballots.",
        ],
        Verdict::RecordedBefore(None) => [
            "截止以前登记过，有效。放进已登记的票袋。",
            "Already recorded as valid. Put it in the bag of recorded ballots.",
        ],
        Verdict::RecordedBefore(Some(_)) => [
            "截止以前登记过，不计入。和不计入的票放在一起。",
            "Already recorded as not counted. Put it with the others that do not count.",
        ],
        Verdict::Original { .. } => [
            "这一户补发过选票，这张却是原来的，请核对签名。它照常计入，放进已登记的票袋。补发的那张也交回来的，改计补发的。",
            "This is the original of a ballot that was replaced, so check the signature. It counts unless the replacement comes back too. Put it in the bag of recorded ballots.",
        ],
        Verdict::Replacement => [
            "补发的票已登记，放进已登记的票袋。这一户原来那张已作废：计票以前按计票页上的编号挑出来。",
            "The replacement is recorded. Put it in the bag of recorded ballots. This voter's earlier ballot is now void. Before the count, find it by the serial on the counting page and take it out.",
        ],
        Verdict::Questioned => [
            "先单独放。请另一位计票人登录，看过这张票再确认。",
            "Keep the ballot to hand. Ask another teller to sign in, look at it and confirm the fault.",
        ],
        Verdict::Disputed => [
            "登记不能撤销：放回已登记的票袋，照常计票。结果里会写明这张票有争议；它可能改变结果的，要先作出处理决定。",
            "Its record cannot be undone, so put it back in the bag of recorded ballots and count it as usual. The result will disclose the dispute, and needs a ruling if this ballot could change it.",
        ],
        Verdict::Invalid(InvalidReason::VotedOnPaper) => [
            "单独放。这一户已经交过一张票：把它也找出来，请两人认定哪一张是业主的。",
            "Set it aside. This voter has already returned a ballot. Find that too, and have two people decide which is the owner's.",
        ],
        Verdict::Invalid(InvalidReason::Unsigned) if !is_voting_open => {
            ["作废：票上没有签名。", "Void: the ballot is not signed."]
        }
        Verdict::Invalid(InvalidReason::Unsigned) => [
            "作废：票上没有签名。业主可以当场补领一张。",
            "Void: the ballot is not signed. The voter can ask for a new one.",
        ],
        Verdict::Invalid(InvalidReason::Torn) if !is_voting_open => {
            ["作废：选票已经破损。", "Void: the ballot is torn."]
        }
        Verdict::Invalid(InvalidReason::Torn) => [
            "作废：选票已经破损。业主可以当场补领一张。",
            "Void: the ballot is torn. The voter can ask for a new one.",
        ],
        Verdict::Invalid(InvalidReason::Replaced) => [
            "作废：这一户补发的票已经交回。这张单独放。",
            "Void: this voter's replacement ballot has already come back. Set this one aside.",
        ],
        Verdict::Invalid(
            InvalidReason::VotedElectronically
            | InvalidReason::NotTheVoter
            | InvalidReason::Spoiled
            | InvalidReason::Late
            | InvalidReason::Other,
        ) => return None,
    })
}

const fn instruct(verdict: Verdict, is_voting_open: bool) -> Text {
    match verdict {
        Verdict::Valid { replaces_ballot: false } => [
            "已登记，不要拆。放进已登记的票袋，留着计票。",
            "Recorded. Keep the envelope sealed and put it in the bag of recorded envelopes.",
        ],
        Verdict::Valid { replaces_ballot: true } => [
            "已登记，不要拆。放进已登记的票袋，留着计票。这一户在网上投过票；按规则以纸质选票为准，网上那张不再计。",
            "Recorded. Keep the envelope sealed and put it in the bag of recorded envelopes. This voter also voted online. Under the rules, the paper ballot replaces their online vote.",
        ],
        Verdict::RecordedBefore(None) => [
            "截止以前登记过，有效。不要拆，放进已登记的票袋。",
            "Already recorded as valid. Keep it sealed and put it in the bag of recorded envelopes.",
        ],
        Verdict::RecordedBefore(Some(_)) => [
            "截止以前登记过，不计入。不要拆，和不计入的信封放在一起。",
            "Already recorded as not counted. Keep it sealed and put it with the others that do not count.",
        ],
        Verdict::Original { .. } => [
            "这一户补发过选票，这个信封却是原来那张，请核对签名。它照常计入：不要拆，放进已登记的票袋。补发的那张也交回来的，改计补发的。",
            "This is the original of a ballot that was replaced, so check the signature. It counts unless the replacement comes back too. Keep it sealed and put it in the bag of recorded envelopes.",
        ],
        Verdict::Replacement => [
            "补发的票已登记，不要拆，放进已登记的票袋。这一户原来那个信封已作废：计票以前按计票页上的编号挑出来，不要拆。",
            "The replacement is recorded. Put it in the bag of recorded envelopes sealed. This voter's earlier envelope is now void. Before the count, find it by the serial on the counting page and keep it sealed.",
        ],
        Verdict::Questioned => [
            "不要拆，先单独放。请另一位计票人登录，看过信封再确认。",
            "Keep the envelope sealed and to hand. Ask another teller to sign in, look at it and confirm the fault.",
        ],
        Verdict::Disputed => [
            "登记不能撤销：不要拆，放回已登记的票袋，照常计票。结果里会写明这张票有争议；它可能改变结果的，要先作出处理决定。",
            "Its record cannot be undone, so put it back sealed in the bag of recorded envelopes and count it as usual. The result will disclose the dispute, and needs a ruling if this ballot could change it.",
        ],
        Verdict::Invalid(InvalidReason::VotedElectronically) => [
            "不拆封，放入重复票袋。这一户已经在网上投过票；按规则先投的有效，这张不计。",
            "Keep the envelope sealed and put it with the duplicates. This voter has already voted online, and only their first vote counts.",
        ],
        Verdict::Invalid(InvalidReason::VotedOnPaper) => [
            "不拆封，单独放。这一户已经交过一个信封：把它也找出来，请两人认定哪一个是业主的。",
            "Keep the envelope sealed and set it aside. This voter has already returned one. Find that too, and have two people decide which is the owner's.",
        ],
        Verdict::Invalid(InvalidReason::Unsigned) if !is_voting_open => {
            ["作废：信封没有签名。", "Void: the envelope is not signed."]
        }
        Verdict::Invalid(InvalidReason::Unsigned) => [
            "作废：信封没有签名。业主可以当场补领一张。",
            "Void: the envelope is not signed. The voter can ask for a new ballot.",
        ],
        Verdict::Invalid(InvalidReason::NotTheVoter) => [
            "作废：不是业主本人或代理人交的。",
            "Void: handed in by someone who is neither the voter nor a proxy.",
        ],
        Verdict::Invalid(InvalidReason::Torn) if !is_voting_open => {
            ["作废：信封已经拆开或破损。", "Void: the envelope is open or torn."]
        }
        Verdict::Invalid(InvalidReason::Torn) => [
            "作废：信封已经拆开或破损。业主可以当场补领一张。",
            "Void: the envelope is open or torn. The voter can ask for a new ballot.",
        ],
        Verdict::Invalid(InvalidReason::Spoiled) if !is_voting_open => {
            ["作废：业主写错了。", "Void: spoiled by the voter."]
        }
        Verdict::Invalid(InvalidReason::Spoiled) => [
            "作废：业主写错了。请当场给业主补发一张。",
            "Void: spoiled by the voter, who can ask for a new ballot.",
        ],
        Verdict::Invalid(InvalidReason::Late) => {
            ["作废：已经过了截止时间。", "Void: it arrived after voting ended."]
        }
        Verdict::Invalid(InvalidReason::Replaced) => [
            "作废：这一户补发的票已经交回。这个信封不要拆，单独放。",
            "Void: this voter's replacement ballot has already come back. Keep this envelope sealed and set it aside.",
        ],
        Verdict::Invalid(InvalidReason::Other) => ["作废。", "Void."],
    }
}
