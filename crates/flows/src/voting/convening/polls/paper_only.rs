//! Polls in which everybody votes on paper, with secret or signed (记名) ballots.
//!
//! The rule `channel` says what the law permits. The package states how this poll votes, and
//! verifiers hold the log to it.

use yepiao_assembly::ballot_kind::BallotKind;
use yepiao_assembly::place::{BallotLaw, Place};
use yepiao_election::package::{Agenda, Secrecy};

use crate::voting::convening::prelude::*;

/// How owners vote. A request leaves out what it does not change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct VotingMethod {
    pub is_paper_only: Option<bool>,
    pub ballot: Option<BallotKind>,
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
        let announced = self.course.announced().and(self.meaning.posts_choices);
        announced.unwrap_or_else(|| {
            self.has_signed_ballots() && self.find_duty_to_post_choices().is_some()
        })
    }

    /// Whether staff see which homes have taken part. Earlier versions promised owners otherwise.
    pub fn shows_participation(&self) -> bool {
        self.course.announced().is_none() || self.meaning.shows_participation
    }

    /// Stores what the package is about to say, because the convener and the place's law can still
    /// be corrected afterwards.
    pub(super) fn fix_ballot_kind(&mut self) -> Result<()> {
        self.meaning.posts_choices = Some(self.posts_choices());
        self.meaning.shows_participation = self.shows_participation();
        self.row.meaning = column::to_json("polls.meaning", &self.meaning)?;
        Ok(())
    }

    /// Refuses anything that would give a voter a slip in a paper-only poll.
    pub(crate) const fn check_uses_slips(&self) -> Result<(), Refusal> {
        if self.is_paper_only() { Err(Refusal::PaperOnly) } else { Ok(()) }
    }

    /// States in the poll's package how owners vote.
    pub(super) fn state_method(&self, package: &mut Agenda) {
        let has_older_package =
            self.course.announced().is_some() && self.meaning.posts_choices.is_none();
        if has_older_package {
            package.text = self.describe_in_older_package();
            package.version = package.least_version();
            return;
        }

        package.paper_only = Some(self.is_paper_only());
        package.participation_visible = Some(self.shows_participation());
        package.ballot = Some(match self.ballot() {
            BallotKind::Secret => Secrecy::Secret,
            BallotKind::Signed if self.posts_choices() => Secrecy::Posted,
            BallotKind::Signed => Secrecy::Signed,
        });
    }

    /// Packages of versions 1 and 2 are rebuilt with these sentences, so they must never change.
    fn describe_in_older_package(&self) -> String {
        let sentence = match self.ballot() {
            BallotKind::Secret => "本次表决只用纸质选票。",
            BallotKind::Signed => "本次表决只用纸质选票，记名投票。",
        };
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
