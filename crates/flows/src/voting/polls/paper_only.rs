//! Polls in which everybody votes on paper, with secret or signed (记名) ballots.
//!
//! The rule `channel` keeps saying what the law permits, because released verifiers would reject a
//! new value. The service enforces the setting, and the package's text records it.

use yepiao_assembly::ballot_kind::BallotKind;
use yepiao_assembly::course::Phase;
use yepiao_assembly::meaning::PollMeaning;

use crate::voting::polls::Poll;
use crate::{Error, Refusal, Result};

/// How owners vote. A request leaves out what it does not change.
#[derive(Debug, Clone, Copy)]
pub struct VotingMethod {
    pub is_paper_only: Option<bool>,
    pub ballot: Option<BallotKind>,
}

/// Announced packages are rebuilt with these sentences, so they must never change.
const fn describe_in_package(ballot: BallotKind) -> &'static str {
    match ballot {
        BallotKind::Secret => "本次表决只用纸质选票。",
        BallotKind::Signed => "本次表决只用纸质选票，记名投票。",
    }
}

impl Poll {
    pub const fn is_paper_only(&self) -> bool {
        matches!(self.meaning.is_paper_only, Some(true))
    }

    pub fn has_signed_ballots(&self) -> bool {
        self.ballot() == BallotKind::Signed
    }

    pub fn ballot(&self) -> BallotKind {
        self.meaning.ballot.unwrap_or_default()
    }

    /// Whether each flat's choice will be posted, which is possible only with signed ballots.
    pub fn posts_choices(&self) -> bool {
        self.has_signed_ballots() && self.find_duty_to_post_choices().is_some()
    }

    /// Refuses anything that would give a voter a slip in a paper-only poll.
    pub(crate) const fn check_uses_slips(&self) -> Result<(), Refusal> {
        if self.is_paper_only() { Err(Refusal::PaperOnly) } else { Ok(()) }
    }

    /// The poll's description as it appears in the package.
    pub(super) fn package_text(&self) -> String {
        let sentence = describe_in_package(self.ballot());
        match self.row.text.as_str() {
            text if !self.is_paper_only() => text.to_owned(),
            "" => sentence.to_owned(),
            text => format!("{text}\n{sentence}"),
        }
    }
}

/// Returns the voting method after an edit. Like the rules, it is fixed when the roll is published.
pub(super) fn merge(poll: &Poll, stated: VotingMethod) -> Result<VotingMethod> {
    let is_paper_only = stated.is_paper_only.unwrap_or_else(|| poll.is_paper_only());
    let new_ballot = stated.ballot.filter(|ballot| *ballot != poll.ballot());

    if is_paper_only != poll.is_paper_only() {
        check_is_draft(poll, "/paper_only")?;
    }
    if new_ballot.is_some() {
        check_is_draft(poll, "/ballot")?;
    }

    if new_ballot == Some(BallotKind::Signed) && !is_paper_only {
        let messages = [
            "记名选票只能用于只用纸质选票的表决",
            "Signed ballots need a poll that uses only paper ballots",
        ];
        return Err(Error::field("/ballot", "not_paper_only", messages));
    }

    // Allowing phones again makes signed ballots secret.
    let ballot = new_ballot.or(poll.meaning.ballot).filter(|_| is_paper_only);
    Ok(VotingMethod { is_paper_only: stated.is_paper_only.or(poll.meaning.is_paper_only), ballot })
}

fn check_is_draft(poll: &Poll, pointer: &'static str) -> Result<()> {
    if poll.phase() == Phase::Draft {
        return Ok(());
    }

    let messages = [
        "名册已经公布，投票方式不能再改；一定要改，请先把表决退回草稿",
        "The voting method is fixed once the roll is published. Return to the draft to change it",
    ];
    Err(Error::field(pointer, "fixed", messages))
}

/// Gives a new poll the signed ballots of the `last` one, unless it asks for something else.
pub(super) fn inherit_signed_ballots(meaning: &mut PollMeaning, last: &Poll) {
    let asks_otherwise =
        meaning.is_paper_only == Some(false) || meaning.ballot == Some(BallotKind::Secret);
    if last.has_signed_ballots() && !asks_otherwise {
        meaning.is_paper_only = Some(true);
        meaning.ballot = Some(BallotKind::Signed);
    }
}
