//! The history of staff accounts: who could have used them, and under which names.

use crate::base::prelude::*;

column_enum! {
    pub enum EventKind {
        /// The password was set with a link that `by_id` created at `as_of`.
        Reset,
        /// The account joined with an invitation that `by_id` created at `as_of`. It has a `name`
        /// if it must be told apart from an earlier account.
        Invited,
        /// The account was given a role, or was appointed in the poll `subject`.
        Added,
        /// The account stopped using `name`.
        Renamed,
        /// `by_id` watched the holder choose a password, which ends the links up to the event
        /// `subject`. Invitations before `as_of` were not held against `by_id`.
        HolderConfirmed,
        /// A notice about the reset `subject` has been on display for long enough.
        ResetAnnounced,
        /// `by_id` confirmed that the holder is not the nominee of the nomination `subject`.
        NamesakeConfirmed,
        /// `by_id` agreed that the chair may reset the password.
        ResetAllowed,
        /// `by_id` agreed that the chair may remove the account's roles.
        RemovalAllowed,
    }
}

table! {
    /// Something that happened to an account. [`EventKind`] explains the optional fields.
    #[derive(Debug, Clone)]
    pub struct Event in account_events (id) {
        /// UUIDv7.
        pub id: String,
        pub account_id: AccountId,
        pub kind: EventKind,
        /// When the event takes effect.
        pub at: Timestamp,
        /// `None` if the event applies in every community.
        pub community_id: Option<CommunityId>,
        pub by_id: Option<AccountId>,
        pub as_of: Timestamp,
        pub subject: Option<String>,
        pub name: Option<String>,
    }
}

pub fn add(conn: &mut Connection, event: &Event) -> Result<()> {
    diesel::insert_into(account_events::table).values(event).run(conn)
}

/// Lists an account's events, oldest first.
pub fn list(conn: &mut Connection, account: &AccountId) -> Result<Vec<Event>> {
    let rows = account_events::table
        .filter(account_events::account_id.eq(account))
        .order((account_events::at, account_events::id));
    rows.load(conn)
}

/// Lists the events that apply only in this community, oldest first.
pub fn list_in_community(conn: &mut Connection, community: &CommunityId) -> Result<Vec<Event>> {
    let rows = account_events::table
        .filter(account_events::community_id.eq(community))
        .order((account_events::at, account_events::id));
    rows.load(conn)
}

pub(super) fn delete_all(conn: &mut Connection, account: &AccountId) -> Result<()> {
    let rows = account_events::table.filter(account_events::account_id.eq(account));
    diesel::delete(rows).run(conn)
}
