//! Everything that the record of an election proves, and the audit that checks it.
//!
//! Time and randomness are parameters, and nothing here uses files or the network. To check a whole
//! record, start with [`record::audit()`].

pub use yepiao_election::{
    archive, audit, ballot, ballot_box, certificate, channels, count, credential, envelope, jcs,
    json, jws, log, outcome, package, pair, paper, parameters, participants, possession, record,
    roll, rules, serial, shape, strike, strong, tally, text, trustees, weight,
};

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
    pub use crate::election::participants::ceremony::{
        AssembledKey as Assembled, CeremonyFault, Certificates, EnvelopeFault, Member, MemberSeed,
        MessageFault, NotASeed, NotASingleKey, OpenFault, Participant, Polynomials, Shape,
        ShapeFault, Share, SingleKey,
    };
}

/// Moved to [`crate::election::participants::custody`].
#[doc(hidden)]
pub mod custody {
    pub use crate::election::participants::custody::{
        Contribution, Custody, DecryptFault, ImportFault, KeyFault, LockFault, NotACustody,
        Progress, SeatFault, SignedStatement as Signed, Step, Table,
    };
}

/// Moved to [`crate::assembly::roll_import`].
#[doc(hidden)]
pub mod intake {
    pub use crate::assembly::roll_import::{
        Action, Book, Bound, Column, Correction, Decision, Field, ImportRefusal as Refusal,
        ImportedHolder as Taken, Layout, Mapping, Preview, Repair, Row, RowCell, RowCode as Code,
        RowPosition as At, Waiting, discreet, preview, read, recognise, template, typed,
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
            Act, Action, Actor, Announcement as Announced, CheckedPackage as PackageShown, Course,
            CourseRefusal as Refusal, Late, LegalPeriod, Objections, Obstacle,
            OpeningSummary as OpeningShown, Outlook, Override, PeriodDates as Timed, Phase,
            Publication as Published, VotingExtension as Extended,
        };
    }

    /// See [`crate::assembly::nomination`].
    pub mod nomination {
        pub use crate::assembly::nomination::{
            Birth, Circumstances, Form, Lack, Nomination, NominationRefusal, Origin, Sex, Standing,
            Statements, Withdrawal, conflict, order,
        };

        /// See [`crate::assembly::nomination::review`].
        pub mod review {
            pub use crate::assembly::nomination::review::{
                Person, Reason, Review, ReviewOutcome as Reviewed, ReviewRefusal, Verdict, outcome,
            };
        }
    }

    /// See [`crate::assembly::notice`].
    pub mod notice {
        pub use crate::assembly::notice::{
            Kind, Notice, NoticeFault, Part, PartText, Window, counting_words, draft, period,
            silence_words,
        };

        /// See [`crate::assembly::notice::posting`].
        pub mod posting {
            pub use crate::assembly::notice::posting::{
                Posting, PostingSummary as Hung, Seen, hung,
            };
        }
    }
}
