//! Slips (投票通知单) of polls.

use crate::base::prelude::*;
use crate::voting::InPoll;
use crate::{insert_many, load_in_batches, load_where_in};

column_enum! {
    /// Why a slip is replaced or voided.
    pub enum VoidReason {
        /// The slip was lost.
        Lost,
        /// The slip is damaged and cannot be read.
        Damaged,
        /// The slip was delivered to the wrong person.
        Misdelivered,
        /// Another reason.
        Other,
    }
}

table! {
    pub struct Slip in slips (id) {
        /// UUIDv7.
        pub id: SlipId,
        pub poll_id: PollId,
        /// The voter's number.
        pub number: i64,
        /// Keyed digest of the serial.
        pub digest: String,
        /// The serial, encrypted.
        pub serial: String,
        /// The account that issued it.
        pub issued_by: AccountId,
        pub issued_at: Timestamp,
        /// The account that voided it.
        pub void_by: Option<AccountId>,
        /// When it was voided.
        pub void_at: Option<Timestamp>,
        /// Why the slip was voided.
        pub because: Option<VoidReason>,
        /// A keyed digest of the serial, computed without the poll's id. It is set only if the slip
        /// was sent by SMS.
        pub sent: Option<String>,
        /// Id of the SMS that contains the serial.
        pub message: Option<MessageId>,
    }
}

/// A valid slip as it is loaded for lists. The encrypted serial is left out.
#[derive(Queryable, Selectable)]
#[diesel(table_name = slips)]
pub struct ValidSlip {
    /// UUIDv7.
    pub id: SlipId,
    /// The voter's number.
    pub number: i64,
    /// Keyed digest of the serial. It is set only if the slip was sent by SMS.
    pub sent: Option<String>,
    /// Id of the SMS that contains the serial.
    pub message: Option<MessageId>,
}

diesel::table! {
    slip_printers (poll_id, account_id) {
        poll_id -> Text,
        account_id -> Text,
    }
}

fn in_poll(poll: &PollId) -> InPoll<'_, slips::table, slips::poll_id> {
    slips::table.filter(slips::poll_id.eq(poll))
}

pub fn add(conn: &mut Connection, slips: &[Slip]) -> Result<()> {
    insert_many!(conn, slips::table, slips);
    Ok(())
}

/// Returns the valid slips of a poll, ordered by voter number.
pub fn list_valid(conn: &mut Connection, poll: &PollId) -> Result<Vec<Slip>> {
    let rows = in_poll(poll).filter(slips::void_at.is_null()).order(slips::number);
    rows.load(conn)
}

/// The valid slips of the voters with numbers in `from..=to`.
pub fn list_valid_in_range(
    conn: &mut Connection,
    poll: &PollId,
    from: i64,
    to: i64,
) -> Result<Vec<ValidSlip>> {
    let rows = in_poll(poll).filter(slips::void_at.is_null());
    let rows = rows.filter(slips::number.ge(from)).filter(slips::number.le(to));
    rows.select(ValidSlip::as_select()).load(conn)
}

/// All slips of a voter, oldest first.
pub fn list_by_voter(conn: &mut Connection, poll: &PollId, number: i64) -> Result<Vec<Slip>> {
    let rows = in_poll(poll).filter(slips::number.eq(number)).order(slips::id);
    rows.load(conn)
}

pub fn by_digest(conn: &mut Connection, poll: &PollId, digest: &str) -> Result<Option<Slip>> {
    let row = in_poll(poll).filter(slips::digest.eq(digest));
    row.first_optional(conn)
}

/// Finds a slip that was sent by SMS. `digest` is the digest of its serial, computed without the
/// poll's id.
pub fn by_sms_digest(conn: &mut Connection, digest: &str) -> Result<Option<Slip>> {
    slips::table.filter(slips::sent.eq(digest)).first_optional(conn)
}

/// Returns the slip id and message id for each of a poll's slips that was sent by SMS, including
/// void slips.
pub fn list_sent_by_sms(
    conn: &mut Connection,
    poll: &PollId,
) -> Result<Vec<(SlipId, Option<MessageId>)>> {
    let rows = in_poll(poll).filter(slips::sent.is_not_null());
    rows.select((slips::id, slips::message)).load(conn)
}

/// Stores the id of the SMS in which a voter's valid slip was sent.
pub fn set_message_id(
    conn: &mut Connection,
    poll: &PollId,
    number: i64,
    message: &MessageId,
) -> Result<()> {
    let row = in_poll(poll).filter(slips::number.eq(number)).filter(slips::void_at.is_null());
    diesel::update(row).set(slips::message.eq(message)).run(conn)
}

/// Voids a voter's valid slip and returns it, if there is one.
pub fn void(
    conn: &mut Connection,
    poll: &PollId,
    number: i64,
    account: &AccountId,
    reason: VoidReason,
    now: Timestamp,
) -> Result<Option<Slip>> {
    let row = in_poll(poll).filter(slips::number.eq(number)).filter(slips::void_at.is_null());
    let change = (slips::void_by.eq(account), slips::void_at.eq(now), slips::because.eq(reason));
    let update = diesel::update(row).set(change).returning(slips::all_columns);
    update.get_optional(conn)
}

/// Takes slip ids and returns those of the slips that are void.
pub fn voided_ids(conn: &mut Connection, ids: &[&SlipId]) -> Result<Vec<SlipId>> {
    let rows = slips::table
        .filter(slips::id.eq_any(ids.iter().copied()))
        .filter(slips::void_at.is_not_null());
    rows.select(slips::id).load(conn)
}

pub fn has_exported_credentials(
    conn: &mut Connection,
    poll: &PollId,
    account: &AccountId,
) -> Result<bool> {
    diesel::select(diesel::dsl::exists(slip_printers::table.find((poll, account)))).get_result(conn)
}

/// Lists the accounts that have exported a poll's credentials.
pub fn list_exporters(conn: &mut Connection, poll: &PollId) -> Result<Vec<AccountId>> {
    let rows = slip_printers::table.filter(slip_printers::poll_id.eq(poll));
    rows.select(slip_printers::account_id).load(conn)
}

/// Records that an account has exported a poll's credentials. Returns `StoreError::Duplicate` if
/// this is already recorded.
pub fn record_credential_export(
    conn: &mut Connection,
    poll: &PollId,
    account: &AccountId,
) -> Result<()> {
    let row = (slip_printers::poll_id.eq(poll), slip_printers::account_id.eq(account));
    diesel::insert_into(slip_printers::table).values(row).run(conn)
}

/// All slips, valid or void, of the voters with numbers in `from..=to`.
pub fn list_in_range(
    conn: &mut Connection,
    poll: &PollId,
    from: i64,
    to: i64,
) -> Result<Vec<Slip>> {
    let rows = in_poll(poll).filter(slips::number.ge(from)).filter(slips::number.le(to));
    rows.load(conn)
}

/// The valid and void slips of the voters with these numbers, in no order.
pub fn list_by_voters(conn: &mut Connection, poll: &PollId, numbers: &[i64]) -> Result<Vec<Slip>> {
    load_in_batches(numbers, |numbers| load_where_in!(conn, in_poll(poll), slips::number, numbers))
}
