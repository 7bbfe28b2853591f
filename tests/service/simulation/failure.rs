//! A broken invariant, which ends an election at once.

use std::fmt::{self, Display};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Invariant {
    ResultIsTrue,
    StaffCanFinish,
    ViewsAgree,
    CorrectedEqualsRight,
    NoFalseAlarm,
    NothingVanishes,
    TwoPeople,
    BallotIsSecret,
}

#[derive(Debug, Clone)]
pub(super) struct Failure {
    invariant: Invariant,
    /// Has no names or figures, so that failures can be grouped by it.
    symptom: String,
    details: String,
}

impl Invariant {
    /// Unwinds to [`catch`] without a panic message, because shrinking fails many times on purpose.
    pub(super) fn fail(self, symptom: &str, details: impl Display) -> ! {
        let details = details.to_string();

        resume_unwind(Box::new(Failure { invariant: self, symptom: symptom.to_owned(), details }))
    }

    pub(super) fn require(self, holds: bool, symptom: &str, details: impl Display) {
        if !holds {
            self.fail(symptom, details);
        }
    }

    pub(super) fn compare<T: PartialEq + fmt::Debug>(self, symptom: &str, found: T, expected: T) {
        if found != expected {
            self.fail(symptom, format!("found    {found:?}\nexpected {expected:?}"));
        }
    }
}

impl Failure {
    pub(super) fn headline(&self) -> String {
        format!("{:?}: {}", self.invariant, self.symptom)
    }
}

impl Display for Failure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}\n{}", self.headline(), self.details)
    }
}

/// An ordinary panic is a failure too, so that its plan is printed and a long run goes on.
pub(super) fn catch<T>(work: impl FnOnce() -> T) -> Result<T, Failure> {
    catch_unwind(AssertUnwindSafe(work)).map_err(|payload| match payload.downcast::<Failure>() {
        Ok(failure) => *failure,
        Err(other) => Failure {
            invariant: Invariant::StaffCanFinish,
            symptom: "the test panicked".to_owned(),
            details: other.downcast_ref::<String>().cloned().unwrap_or_default(),
        },
    })
}
