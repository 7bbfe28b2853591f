//! A type for the ids of each entity, so that the compiler catches swapped arguments.
//!
//! ```
//! use yepiao_store::ids::{CommunityId, PollId};
//!
//! fn find(conn: &mut yepiao_store::Connection, community: &CommunityId, poll: &PollId) {
//!     let _ = yepiao_store::voting::poll_staff::assigned_roles(conn, community, poll);
//! }
//! ```
//!
//! A poll's id cannot be passed as a community's:
//!
//! ```compile_fail,E0308
//! use yepiao_store::ids::{CommunityId, PollId};
//!
//! fn find(conn: &mut yepiao_store::Connection, community: &CommunityId, poll: &PollId) {
//!     let _ = yepiao_store::voting::poll_staff::assigned_roles(conn, poll, poll);
//! }
//! ```
//!
//! Ids are plain strings in JSON and in the database. An id can be read as text anywhere, but text
//! becomes an id only through `new` or deserialisation.

use std::borrow::Borrow;
use std::fmt;
use std::ops::Deref;

use diesel::backend::Backend;
use diesel::deserialize::{self, FromSql, FromSqlRow};
use diesel::expression::AsExpression;
use diesel::serialize::{self, Output, ToSql};
use diesel::sql_types::Text;
use serde::{Deserialize, Serialize};

/// Any id type, for code that generates ids.
pub trait Id {
    fn from_text(text: String) -> Self;
}

/// What an internal error is about, such as `poll 0195…` or `voter 12 of poll 0195…`. It is written
/// to the server's log, so it must not contain personal data.
#[derive(Debug, Clone, Copy)]
pub struct Entity<'a> {
    kind: &'static str,
    id: &'a str,
    part: Option<(&'static str, i64)>,
}

impl<'a> Entity<'a> {
    /// An entity that has no id type. The others convert from their id.
    pub const fn new(kind: &'static str, id: &'a str) -> Self {
        Self { kind, id, part: None }
    }

    /// An entity that is numbered within another.
    pub fn part(whole: impl Into<Self>, kind: &'static str, number: i64) -> Self {
        Self { part: Some((kind, number)), ..whole.into() }
    }
}

impl fmt::Display for Entity<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some((kind, number)) = self.part {
            write!(formatter, "{kind} {number} of ")?;
        }
        write!(formatter, "{} {}", self.kind, self.id)
    }
}

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident: $kind:literal,)+) => {$(
        $(#[$doc])*
        #[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[derive(Serialize, Deserialize, AsExpression, FromSqlRow)]
        #[serde(transparent)]
        #[diesel(sql_type = Text)]
        pub struct $name(String);

        impl $name {
            /// The text is not validated, because a malformed id simply matches no row.
            pub fn new(text: impl Into<String>) -> Self {
                Self(text.into())
            }

            pub fn as_str(&self) -> &str {
                &self.0
            }
        }

        impl Id for $name {
            fn from_text(text: String) -> Self {
                Self(text)
            }
        }

        impl<'a> From<&'a $name> for Entity<'a> {
            fn from(id: &'a $name) -> Self {
                Self::new($kind, id)
            }
        }

        impl From<$name> for String {
            fn from(id: $name) -> Self {
                id.0
            }
        }

        impl Deref for $name {
            type Target = str;

            fn deref(&self) -> &str {
                &self.0
            }
        }

        impl Borrow<str> for $name {
            fn borrow(&self) -> &str {
                &self.0
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(formatter)
            }
        }

        impl<DB: Backend> ToSql<Text, DB> for $name
        where
            str: ToSql<Text, DB>,
        {
            fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, DB>) -> serialize::Result {
                <str as ToSql<Text, DB>>::to_sql(&self.0, out)
            }
        }

        impl<DB: Backend> FromSql<Text, DB> for $name
        where
            String: FromSql<Text, DB>,
        {
            fn from_sql(value: DB::RawValue<'_>) -> deserialize::Result<Self> {
                String::from_sql(value).map(Self)
            }
        }
    )+};
}

ids! {
    AccountId: "account",
    BoardEntryId: "board entry",
    CastSessionId: "cast session",
    ClaimId: "owner registration",
    CommunityId: "community",
    DeliveryId: "delivery",
    /// Identifies an event in a community's feed.
    EventId: "event",
    FileId: "file",
    IdentityCheckId: "identity check",
    ImportId: "import",
    InvitationId: "invitation",
    IssueId: "issue",
    LateOwnerId: "late owner",
    ListLineId: "list response",
    MandateId: "mandate",
    MeetingId: "meeting",
    MemoId: "memo",
    MessageId: "message",
    /// Identifies a consultation or a petition.
    NamedListId: "list",
    NominationId: "nomination",
    NoticeId: "notice",
    ObjectionId: "objection",
    OfficeId: "office",
    /// The lookup key that identifies an owner on the roll.
    OwnerId: "owner",
    PaperId: "paper ballot",
    PollId: "poll",
    PostingId: "posting",
    ProgramTokenId: "program token",
    /// Identifies one version of a community's roll.
    RollId: "roll version",
    /// Identifies a staff member's session.
    SessionId: "staff session",
    SlipId: "slip",
    TakeDownId: "take down",
    TermId: "term",
    UnitId: "unit",
    VisitId: "visit",
    VoterId: "voter",
    VoterRequestId: "voter request",
    WebhookId: "webhook",
}
