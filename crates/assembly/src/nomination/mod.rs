//! Handles nominations, from the submitted form to the candidate on the ballot (指导规则 10-12, 31).
//!
//! A nomination is 自荐 or 推荐, with the nominee's own consent. Two people review it ([`review`]),
//! and it is published in an order fixed by a rule ([`order`]). If a reviewed form changes, the
//! reviews are void. If a published list changes, [`Course`](super::course::Course) publishes the
//! new list for the whole period again.

pub mod conflict;
mod form;
#[cfg(feature = "service")]
pub mod namesakes;
pub mod order;
pub mod review;

#[cfg(test)]
mod tests;

#[cfg(test)]
#[cfg(feature = "service")]
pub(crate) use form::ADULT_AGE;
pub use form::shown_building;
pub use form::{Birth, Form, Lack, Sex, Statements};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use yepiao_election::package::Candidate;
use yepiao_election::roll::UnitAddress;

use self::conflict::Conflict;
use self::review::{Person, Review, ReviewOutcome, ReviewRefusal};
use super::course::Phase;
use super::role::Role;

/// The source of a nomination.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum Origin {
    /// Self-nomination (自荐).
    SelfNominated,
    /// Recommended by other owners (业主推荐).
    Owners {
        /// The recommenders' voter numbers on the published roll, sorted and unique.
        voters: Vec<u32>,
    },
    /// Recommended by the residents' committee or subdistrict office.
    Body {
        /// The name of the recommending body.
        name: String,
    },
}

/// A nomination.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Nomination {
    origin: Origin,
    /// The accounts of the nominee and recommenders, who may not review this nomination.
    parties: Vec<Person>,
    form: Form,
    consented: bool,
    reviews: Vec<Review>,
    withdrawn: Option<Withdrawal>,
}

/// A withdrawal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Withdrawal {
    /// The time of withdrawal, in UTC milliseconds.
    pub at: i64,
    /// Withdrawn after the meeting was announced. The name stays on the ballot, because items are
    /// fixed from then on; the notice board announces the withdrawal, and a person who is elected
    /// anyway has declined.
    pub stays_on_ballot: bool,
}

/// The state of a nomination.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Standing {
    /// Recommended; the nominee has not agreed.
    AwaitsConsent,
    /// Waiting for this many more reviews.
    InReview(usize),
    /// On the list.
    Accepted,
    /// Not on the list.
    Rejected,
    /// Not on the list, unless it [stays on the ballot](Withdrawal::stays_on_ballot).
    Withdrawn,
}

/// Why a change of a nomination is refused.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NominationRefusal {
    /// The form is incomplete or invalid.
    Lacks(Vec<Lack>),
    /// The nominee holds a role that candidates may not hold.
    Conflict(Conflict),
    /// The list of recommenders is empty, unsorted or has duplicates.
    Recommenders,
    /// The nominee has not agreed to stand (民法典 140: silence is no consent).
    NoConsent,
    /// It was withdrawn.
    Withdrawn,
    /// Nominations are neither made nor changed in this state.
    WrongPhase(Phase),
    /// The review was refused.
    Review(ReviewRefusal),
}

/// The context needed to validate a nomination.
#[derive(Debug, Clone, Copy)]
pub struct Circumstances<'a> {
    /// State of the poll.
    pub phase: Phase,
    /// The local date.
    pub today: Date,
    /// Whether the frozen or published roll has the nominee as right holder of the unit.
    pub on_roll: bool,
    /// The nominee's staff roles in this poll.
    pub offices: &'a [Role],
}

impl Nomination {
    /// Makes a new nomination while nominations are open. For a self-nomination, sending the form
    /// is the consent.
    pub fn new(
        origin: Origin,
        parties: Vec<Person>,
        form: Form,
        circumstances: Circumstances<'_>,
    ) -> Result<Self, NominationRefusal> {
        if circumstances.phase != Phase::Nominating {
            return Err(NominationRefusal::WrongPhase(circumstances.phase));
        }
        if let Origin::Owners { voters } = &origin
            && (voters.is_empty() || !voters.is_sorted_by(|a, b| a < b))
        {
            return Err(NominationRefusal::Recommenders);
        }

        let consented = origin == Origin::SelfNominated;
        let nomination =
            Self { origin, parties, form, consented, reviews: Vec::new(), withdrawn: None };
        nomination.validate(circumstances)?;
        Ok(nomination)
    }

    fn validate(&self, circumstances: Circumstances<'_>) -> Result<(), NominationRefusal> {
        conflict::may_stand(circumstances.offices).map_err(NominationRefusal::Conflict)?;

        let mut lacks = self.form.lacks(circumstances.today, circumstances.on_roll);
        if !self.consented {
            // A recommended nominee completes these fields later, when agreeing to stand.
            lacks.retain(|lack| !matches!(lack, Lack::Pledge | Lack::Consent | Lack::Statement(_)));
        }
        if lacks.is_empty() { Ok(()) } else { Err(NominationRefusal::Lacks(lacks)) }
    }

    /// Records a recommended nominee's consent, along with their completed form.
    pub fn consent(
        &self,
        form: Form,
        circumstances: Circumstances<'_>,
    ) -> Result<Self, NominationRefusal> {
        self.amend(form, circumstances)
    }

    /// Replaces the form and discards the reviews of the old one.
    pub fn amend(
        &self,
        form: Form,
        circumstances: Circumstances<'_>,
    ) -> Result<Self, NominationRefusal> {
        self.check_editable(circumstances.phase)?;
        let changed = Self { form, consented: true, reviews: Vec::new(), ..self.clone() };
        changed.validate(circumstances)?;
        Ok(changed)
    }

    /// Removes the reference to a photo that has been deleted.
    pub fn remove_photo(&mut self) {
        self.form.photo = None;
    }

    /// Updates the name and flat after a change to the roll. The reviews stay valid, because the
    /// nominee is the same person.
    pub fn correct_nominee(&mut self, name: String, unit: UnitAddress) {
        self.form.name = name;
        self.form.unit = unit;
    }

    /// Adds a review. `standing` lists the accounts of all nominees, who may not review one
    /// another.
    pub fn review(
        &self,
        review: Review,
        standing: &[Person],
        phase: Phase,
    ) -> Result<Self, NominationRefusal> {
        self.check_editable(phase)?;
        if !self.consented {
            return Err(NominationRefusal::NoConsent);
        }

        let interested: Vec<Person> = self.parties.iter().chain(standing).cloned().collect();
        review::admit(&self.reviews, &review, &interested).map_err(NominationRefusal::Review)?;

        let mut next = self.clone();
        next.reviews.push(review);
        Ok(next)
    }

    /// Restarts the review, after an objection or because of new facts.
    pub fn reopen(&self, phase: Phase) -> Result<Self, NominationRefusal> {
        self.check_editable(phase)?;
        Ok(Self { reviews: Vec::new(), ..self.clone() })
    }

    /// Withdraws the nomination. This is allowed until the count, but changes the ballot only
    /// before the announcement.
    pub fn withdraw(&self, at: i64, phase: Phase) -> Result<Self, NominationRefusal> {
        if self.withdrawn.is_some() {
            return Err(NominationRefusal::Withdrawn);
        }
        if !(Phase::Nominating..=Phase::Closed).contains(&phase) {
            return Err(NominationRefusal::WrongPhase(phase));
        }

        let stays_on_ballot =
            phase >= Phase::Announced && review::outcome(&self.reviews) == ReviewOutcome::Accepted;
        Ok(Self { withdrawn: Some(Withdrawal { at, stays_on_ballot }), ..self.clone() })
    }

    /// A nomination can change until it is withdrawn or the meeting is announced.
    pub fn check_editable(&self, phase: Phase) -> Result<(), NominationRefusal> {
        if self.withdrawn.is_some() {
            return Err(NominationRefusal::Withdrawn);
        }
        let open = matches!(phase, Phase::Nominating | Phase::CandidatesPublished);
        if open { Ok(()) } else { Err(NominationRefusal::WrongPhase(phase)) }
    }

    /// The state of the nomination.
    pub fn standing(&self) -> Standing {
        match (self.withdrawn, self.consented, review::outcome(&self.reviews)) {
            (Some(_), _, _) => Standing::Withdrawn,
            (None, false, _) => Standing::AwaitsConsent,
            (None, true, ReviewOutcome::Waiting(missing)) => Standing::InReview(missing),
            (None, true, ReviewOutcome::Accepted) => Standing::Accepted,
            (None, true, ReviewOutcome::Rejected) => Standing::Rejected,
        }
    }

    /// The candidate as published; `None` unless the nomination is accepted.
    pub fn candidate(&self, on: Date) -> Option<Candidate> {
        if self.standing() == Standing::Accepted { self.form.public(on) } else { None }
    }

    /// Self-nominated or recommended.
    pub const fn origin(&self) -> &Origin {
        &self.origin
    }

    /// The form.
    pub const fn form(&self) -> &Form {
        &self.form
    }

    /// Whether this person is the nominee or recommended them, and therefore may not review.
    pub fn involves(&self, person: &Person) -> bool {
        self.parties.contains(person)
    }

    /// The reviews of this form.
    pub fn reviews(&self) -> &[Review] {
        &self.reviews
    }

    /// The withdrawal.
    pub const fn withdrawn(&self) -> Option<Withdrawal> {
        self.withdrawn
    }
}
