//! Records of slip deliveries, and retractions of wrong records. Rows are never changed or deleted
//! ([`crate::base::guards`]).

use crate::base::prelude::*;
use crate::voting::paper::papers;
use crate::voting::slip::slips;
use crate::{load_in_batches, load_where_in};

diesel::allow_tables_to_appear_in_same_query!(slip_deliveries, slip_deliveries_taken_back);

/// An SQL condition that is true if `slip` has an unretracted delivery. It is a macro so that it
/// works in `concat!`.
macro_rules! is_delivered_sql {
    () => {
        "EXISTS (
            SELECT 1 FROM slip_deliveries delivery WHERE delivery.slip_id = slip.id
            AND NOT EXISTS (SELECT 1 FROM slip_deliveries_taken_back wrong WHERE wrong.delivery_id = delivery.id)
        )"
    };
}
pub(super) use is_delivered_sql;

column_enum! {
    /// The way in which a slip was delivered.
    pub enum DeliveryMethod {
        /// 本人: handed to the voter.
        InPerson,
        /// 同住成年家属: handed to an adult of the household.
        Household,
        /// Put into the letterbox or under the door.
        Letterbox,
        /// Sent by post.
        Post,
    }
}

column_enum! {
    /// The reason why a delivery record is wrong.
    pub enum CorrectionReason {
        /// The slip was returned.
        Returned = "came_back",
        /// The record refers to the wrong slip.
        OtherSlip,
        /// The slip was delivered by somebody other than the person named in the record.
        OtherPerson,
        /// Another reason.
        Other,
    }
}

table! {
    /// A record that a slip was delivered.
    pub struct Delivery in slip_deliveries (id) {
        /// UUIDv7.
        pub id: DeliveryId,
        pub poll_id: PollId,
        /// The voter's number.
        pub number: i64,
        pub slip_id: SlipId,
        /// How the slip was delivered.
        pub how: DeliveryMethod,
        /// The account that delivered it.
        pub handed_by: AccountId,
        /// When it was handed out.
        pub handed_at: Timestamp,
        /// The account that recorded it.
        pub recorded_by: AccountId,
        pub recorded_at: Timestamp,
    }
}

table! {
    /// A row that marks a delivery record as wrong.
    pub struct Retraction in slip_deliveries_taken_back (delivery_id) {
        /// Id of the delivery record that is retracted.
        pub delivery_id: DeliveryId,
        pub poll_id: PollId,
        /// Why the delivery record is wrong.
        pub because: CorrectionReason,
        /// The account that recorded it.
        pub recorded_by: AccountId,
        pub recorded_at: Timestamp,
    }
}

pub fn add(conn: &mut Connection, delivery: &Delivery) -> Result<()> {
    diesel::insert_into(slip_deliveries::table).values(delivery).run(conn)
}

/// Marks a delivery record as wrong. Returns `StoreError::Duplicate` if it is already marked.
pub fn retract(conn: &mut Connection, retraction: &Retraction) -> Result<()> {
    diesel::insert_into(slip_deliveries_taken_back::table).values(retraction).run(conn)
}

pub fn by_id(conn: &mut Connection, poll: &PollId, id: &DeliveryId) -> Result<Option<Delivery>> {
    let row = slip_deliveries::table.find(id).filter(slip_deliveries::poll_id.eq(poll));
    row.first_optional(conn)
}

/// All delivery records of a voter, for any slip, including those marked as wrong.
pub fn list_by_voter(conn: &mut Connection, poll: &PollId, number: i64) -> Result<Vec<Delivery>> {
    let rows = slip_deliveries::table
        .filter(slip_deliveries::poll_id.eq(poll))
        .filter(slip_deliveries::number.eq(number));
    rows.order(slip_deliveries::id).load(conn)
}

/// The delivery records of the voters with numbers in `from..=to`, oldest first.
pub fn list_in_range(
    conn: &mut Connection,
    poll: &PollId,
    from: i64,
    to: i64,
) -> Result<Vec<Delivery>> {
    let rows = slip_deliveries::table.filter(slip_deliveries::poll_id.eq(poll));
    let rows = rows.filter(slip_deliveries::number.ge(from)).filter(slip_deliveries::number.le(to));
    rows.order(slip_deliveries::id).load(conn)
}

/// The retractions of the deliveries with these ids.
pub fn retractions(conn: &mut Connection, ids: &[&DeliveryId]) -> Result<Vec<Retraction>> {
    load_in_batches(ids, |ids| {
        let rows = slip_deliveries_taken_back::table;
        let rows = rows.filter(slip_deliveries_taken_back::delivery_id.eq_any(ids.iter().copied()));
        rows.load(conn)
    })
}

/// Whether slips have been made for a poll.
pub fn has_slips(conn: &mut Connection, poll: &PollId) -> Result<bool> {
    Ok(slips::table
        .filter(slips::poll_id.eq(poll))
        .select(slips::id)
        .first_optional::<String>(conn)?
        .is_some())
}

/// The numbers in `from..=to` of the voters who were handed a paper ballot.
pub fn list_voters_with_paper(
    conn: &mut Connection,
    poll: &PollId,
    from: i64,
    to: i64,
) -> Result<Vec<i64>> {
    let rows =
        papers::table.filter(papers::poll_id.eq(poll)).filter(papers::handed_at.is_not_null());
    let numbers: Vec<Option<i64>> = rows
        .filter(papers::number.ge(from))
        .filter(papers::number.le(to))
        .select(papers::number)
        .load(conn)?;
    Ok(numbers.into_iter().flatten().collect())
}

/// The delivery records of the voters with these numbers, in no order.
pub fn list_by_voters(
    conn: &mut Connection,
    poll: &PollId,
    numbers: &[i64],
) -> Result<Vec<Delivery>> {
    load_in_batches(numbers, |numbers| {
        let rows = slip_deliveries::table.filter(slip_deliveries::poll_id.eq(poll));
        load_where_in!(conn, rows, slip_deliveries::number, numbers)
    })
}
