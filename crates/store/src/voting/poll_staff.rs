//! Tellers and canvassers of polls.

use crate::accounts::account::accounts;
use crate::accounts::membership::Role;
use crate::base::cursor::StaffCursor;
use crate::base::prelude::*;
use crate::voting::poll::polls;

table! {
    /// The appointment of an account to a role in a poll.
    #[derive(Debug)]
    pub struct Appointment in poll_staff (poll_id, account_id, role) {
        pub poll_id: PollId,
        pub account_id: AccountId,
        pub role: Role,
        /// The account that made the appointment.
        pub named_by: AccountId,
        pub named_at: Timestamp,
    }
}

diesel::table! {
    poll_offices (poll_id, role) {
        poll_id -> Text,
        role -> Text,
    }
}

diesel::allow_tables_to_appear_in_same_query!(poll_staff, accounts);
diesel::allow_tables_to_appear_in_same_query!(poll_offices, polls);

/// Inserts an appointment. The poll must be locked. Returns `StoreError::Duplicate` if the account
/// has this role already.
pub fn add(conn: &mut Connection, appointment: &Appointment) -> Result<()> {
    diesel::insert_into(poll_staff::table).values(appointment).run(conn)?;

    let office = poll_offices::table.find((&appointment.poll_id, &appointment.role));
    if !diesel::select(diesel::dsl::exists(office)).get_result::<bool>(conn)? {
        let row = (
            poll_offices::poll_id.eq(&appointment.poll_id),
            poll_offices::role.eq(&appointment.role),
        );
        diesel::insert_into(poll_offices::table).values(row).run(conn)?;
    }
    Ok(())
}

/// Returns every role that was ever assigned in this poll. The poll must belong to the community.
pub fn assigned_roles(
    conn: &mut Connection,
    community: &CommunityId,
    poll: &PollId,
) -> Result<Vec<Role>> {
    let rows = poll_offices::table.inner_join(polls::table.on(polls::id.eq(poll_offices::poll_id)));
    rows.filter(polls::id.eq(poll))
        .filter(polls::community_id.eq(community))
        .select(poll_offices::role)
        .load(conn)
}

/// The polls of all communities in which an account has this role.
pub fn polls_by_account(
    conn: &mut Connection,
    account: &AccountId,
    role: Role,
) -> Result<Vec<PollId>> {
    let rows = poll_staff::table
        .filter(poll_staff::account_id.eq(account))
        .filter(poll_staff::role.eq(role));
    rows.order(poll_staff::poll_id).select(poll_staff::poll_id).load(conn)
}

pub fn list(conn: &mut Connection, poll: &PollId, account: &AccountId) -> Result<Vec<Appointment>> {
    let rows = poll_staff::table
        .filter(poll_staff::poll_id.eq(poll))
        .filter(poll_staff::account_id.eq(account));
    rows.order(poll_staff::role).load(conn)
}

/// A page of a poll's tellers and canvassers with their names, ordered by account and role.
pub fn page(
    conn: &mut Connection,
    poll: &PollId,
    after: StaffCursor<'_>,
    limit: i64,
) -> Result<Vec<(Appointment, String)>> {
    let rows = poll_staff::table
        .inner_join(accounts::table.on(accounts::id.eq(poll_staff::account_id)))
        .filter(poll_staff::poll_id.eq(poll))
        .filter(
            poll_staff::account_id
                .gt(after.account)
                .or(poll_staff::account_id.eq(after.account).and(poll_staff::role.gt(after.role))),
        )
        .order((poll_staff::account_id, poll_staff::role))
        .limit(limit)
        .select((Appointment::as_select(), accounts::name));
    rows.load(conn)
}

/// The accounts that have this role in a poll, in order.
pub fn list_accounts(conn: &mut Connection, poll: &PollId, role: Role) -> Result<Vec<AccountId>> {
    let rows = poll_staff::table.filter(poll_staff::poll_id.eq(poll));
    let rows = rows.filter(poll_staff::role.eq(role)).order(poll_staff::account_id);
    rows.select(poll_staff::account_id).load(conn)
}

/// Removes an appointment. Returns whether there was one.
pub fn remove(
    conn: &mut Connection,
    poll: &PollId,
    account: &AccountId,
    role: Role,
) -> Result<bool> {
    Ok(diesel::delete(poll_staff::table.find((poll, account, role))).execute(conn)? == 1)
}
