//! Everything that the record of an election proves, and the audit that checks it.
//!
//! Time and randomness are parameters, and nothing here uses files or the network. To check a whole
//! record, start with [`record::audit()`].

pub use yepiao_election::*;

// The paths below changed after version 0.1.0. They remain so that programs written against it
// still compile.
#[doc(hidden)]
pub use self::participants::registrar as authority;

/// Moved to [`crate::election::channels`].
#[doc(hidden)]
pub mod annex {
    pub use crate::election::channels::{line, turnout};

    /// See [`crate::election::channels::check`].
    pub mod check {
        pub use crate::election::channels::check::{ChannelsFault as AnnexFault, faults};
    }
}

/// Moved to [`crate::election::participants::ceremony`].
#[doc(hidden)]
pub mod ceremony {
    pub use crate::election::participants::ceremony::{AssembledKey as Assembled, *};
}

/// Moved to [`crate::election::participants::custody`].
#[doc(hidden)]
pub mod custody {
    pub use crate::election::participants::custody::{SignedStatement as Signed, *};
}

/// Moved to [`crate::assembly::roll_import`].
#[doc(hidden)]
pub mod intake {
    pub use crate::assembly::roll_import::{
        ImportRefusal as Refusal, ImportedHolder as Taken, RowCode as Code, RowPosition as At, *,
    };
}

/// Moved to [`crate::assembly`], except for [`package`], [`serial`] and [`text`], which moved up
/// one level.
#[doc(hidden)]
pub mod poll {
    pub use crate::assembly::{message, role};
    pub use crate::election::{package, serial, text};

    /// See [`crate::assembly::course`].
    pub mod course {
        pub use crate::assembly::course::{
            Announcement as Announced, CheckedPackage as PackageShown, CourseRefusal as Refusal,
            OpeningSummary as OpeningShown, PeriodDates as Timed, Publication as Published,
            VotingExtension as Extended, *,
        };
    }

    /// See [`crate::assembly::nomination`].
    pub mod nomination {
        pub use crate::assembly::nomination::*;

        /// See [`crate::assembly::nomination::review`].
        pub mod review {
            pub use crate::assembly::nomination::review::{ReviewOutcome as Reviewed, *};
        }
    }

    /// See [`crate::assembly::notice`].
    pub mod notice {
        pub use crate::assembly::notice::*;

        /// See [`crate::assembly::notice::posting`].
        pub mod posting {
            pub use crate::assembly::notice::posting::{PostingSummary as Hung, *};
        }
    }
}
