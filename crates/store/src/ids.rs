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

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident,)+) => {$(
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
    AccountId,
    BoardEntryId,
    CastSessionId,
    ClaimId,
    CommunityId,
    DeliveryId,
    FileId,
    IdentityCheckId,
    ImportId,
    InvitationId,
    IssueId,
    LateOwnerId,
    ListLineId,
    MandateId,
    MeetingId,
    MemoId,
    MessageId,
    /// Identifies a consultation or a petition.
    NamedListId,
    NominationId,
    NoticeId,
    ObjectionId,
    OfficeId,
    /// The lookup key that identifies an owner on the roll.
    OwnerId,
    PaperId,
    PollId,
    PostingId,
    ProgramTokenId,
    /// Identifies one version of a community's roll.
    RollId,
    /// Identifies a staff member's session.
    SessionId,
    SlipId,
    TakeDownId,
    TermId,
    UnitId,
    VisitId,
    VoterId,
    VoterRequestId,
}
