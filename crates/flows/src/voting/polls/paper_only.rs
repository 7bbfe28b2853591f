//! Polls in which everybody votes on paper, with secret or signed (记名) ballots.
//!
//! The rule `channel` keeps saying what the law permits, because released verifiers would reject a
//! new value. The service enforces the setting, and the package's text records it.

use yepiao_assembly::ballot_kind::BallotKind;
use yepiao_assembly::course::Phase;
use yepiao_assembly::place::{BallotLaw, Place};

use crate::voting::polls::Poll;
use crate::{Context, Error, Refusal, Result};

/// How owners vote. A request leaves out what it does not change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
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

    pub(super) fn method(&self) -> VotingMethod {
        VotingMethod { is_paper_only: Some(self.is_paper_only()), ballot: Some(self.ballot()) }
    }

    pub(super) const fn set_method(&mut self, method: VotingMethod) {
        self.meaning.is_paper_only = method.is_paper_only;
        self.meaning.ballot = method.ballot;
    }

    /// Returns the method that the poll's place calls for. Phones cannot reach a laptop.
    pub(super) fn find_default_method(&self, ctx: &Context<'_>) -> VotingMethod {
        let place = self.place();
        if place.is_some_and(|place| place.ballot.value == BallotLaw::Signed) {
            return VotingMethod { is_paper_only: Some(true), ballot: Some(BallotKind::Signed) };
        }

        let is_paper_only = ctx.is_laptop || place.is_some_and(Place::suggests_paper_only);
        VotingMethod { is_paper_only: Some(is_paper_only), ballot: Some(BallotKind::Secret) }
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
    let kept_ballot = if is_paper_only { poll.ballot() } else { BallotKind::Secret };
    let ballot = stated.ballot.unwrap_or(kept_ballot);

    if is_paper_only != poll.is_paper_only() {
        check_is_draft(poll, "/paper_only")?;
    }
    if ballot != poll.ballot() {
        check_is_draft(poll, "/ballot")?;
    }

    if ballot == BallotKind::Signed && !is_paper_only {
        let messages = [
            "记名选票只能用于只用纸质选票的表决",
            "Signed ballots need a poll that uses only paper ballots",
        ];
        return Err(Error::field("/ballot", "not_paper_only", messages));
    }

    Ok(VotingMethod { is_paper_only: Some(is_paper_only), ballot: Some(ballot) })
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
