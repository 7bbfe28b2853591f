//! Example values for the refusals that carry data.

use jiff::civil::date;
use yepiao_assembly::course::{CourseRefusal, LegalPeriod, Phase};
use yepiao_assembly::nomination::conflict::Conflict;
use yepiao_assembly::nomination::review::ReviewRefusal;
use yepiao_assembly::roll_import::{AnswersFault, Bound, ImportRefusal};
use yepiao_election::rules::CalendarFault;
use yepiao_election::text::TextFault;
use yepiao_store::Timestamp;

/// Example values of a type, from which the API builds its list of all errors.
pub trait Samples: Sized {
    fn samples() -> Vec<Self>;
}

macro_rules! samples {
    ($type:ty: $($value:expr),+) => {
        impl Samples for $type {
            fn samples() -> Vec<Self> {
                vec![$($value),+]
            }
        }
    };
}

samples!(&'static str: "name");
samples!(Timestamp: Timestamp::EPOCH);
samples!(u64: 0);
samples!(AnswersFault: Self::NoQuestions, Self::OtherFile, Self::Empty);
samples!(
    Conflict: Self::CandidateTouchesBallots,
    Self::PropertyStaffTouchesBallots,
    Self::CandidateInGroup
);
samples!(
    ReviewRefusal: Self::NotInGroup,
    Self::Twice,
    Self::Partial,
    Self::Decided,
    Self::Reasons,
    Self::Note
);
samples! { ImportRefusal:
    Self::Empty,
    Self::Password,
    Self::OldWorkbook,
    Self::OtherWorkbook,
    Self::Unknown,
    Self::TooLarge(Bound::File),
    Self::Damaged, Self::NoColumns, Self::MaskedNames
}
samples! { CourseRefusal:
    Self::WrongRole,
    Self::ClockWentBack,
    Self::OtherRules,
    Self::WrongPhase(Phase::Draft),
    Self::RowsWaiting(3),
    Self::SameAsPublished,
    Self::ObjectionsUnanswered(3),
    Self::NoCandidates,
    Self::NominationsUndecided(3),
    Self::NominationsOpen { last_day: date(2026, 4, 15) },
    Self::RollNotFrozen,
    Self::RollDiffers,
    Self::CandidatesDiffer,
    Self::NotNominated,
    Self::NoElection,
    Self::PeriodRuns { period: LegalPeriod::Roll, last_day: date(2026, 4, 15) },
    Self::VoteWindow { min: 5, max: 60 },
    Self::EndsBeforeBeginning,
    Self::TooEarly,
    Self::TooLate,
    Self::NoOpening,
    Self::OpeningDiffers("closing"),
    Self::NoticeNotPosted,
    Self::NoExtension,
    Self::ExtendedBefore,
    Self::ExtensionTooLong,
    Self::SheetMissing,
    Self::AuditFailed,
    Self::CertificateDiffers,
    Self::NotEarlier,
    Self::ReasonMissing,
    Self::Reason(TextFault::Empty),
    Self::Calendar(CalendarFault::NoTable(2031)), Self::Calendar(CalendarFault::OutOfRange)
}
