//! Home visits, their photos, and the rule for which deliveries need a photo.

use crate::base::prelude::*;
use crate::voting::slip_delivery::DeliveryMethod;
use crate::{load_in_batches, load_where_in};

column_enum! {
    /// The outcome of a visit.
    pub enum Outcome {
        /// The slip was handed to the voter.
        InPerson,
        /// The slip was handed to an adult of the household.
        Household,
        /// The slip was put into the letterbox or under the door.
        Letterbox,
        /// 家中无人: nobody was at home.
        NobodyHome,
        /// 拒收: the household refused to accept the slip.
        Refused,
        /// 改天再来: the canvasser is asked to come back another day.
        ComeBack,
        /// 人在外地: the owner lives elsewhere.
        Away,
        /// 不想参加: the owner does not want to take part.
        Declined,
        /// The owner wants a paper ballot.
        WantsPaper,
        /// The owner wants help with voting.
        WantsHelp,
        /// The owner wants an SMS before voting ends.
        WantsReminder,
        /// The requested paper ballot or help was provided.
        RequestFulfilled = "wish_met",
    }
}

impl Outcome {
    /// How the slip was delivered, if it was.
    pub const fn delivery(self) -> Option<DeliveryMethod> {
        match self {
            Self::InPerson => Some(DeliveryMethod::InPerson),
            Self::Household => Some(DeliveryMethod::Household),
            Self::Letterbox => Some(DeliveryMethod::Letterbox),
            _ => None,
        }
    }
}

column_enum! {
    /// Which deliveries need a photo.
    pub enum PhotoRule {
        /// No delivery needs a photo.
        Never,
        /// Deliveries without a signature need a photo.
        Unsigned,
        /// Every delivery needs a photo.
        Always,
    }
}

table! {
    pub struct Visit in door_visits (id) {
        /// A random id that is generated on the visitor's phone.
        pub id: VisitId,
        pub poll_id: PollId,
        /// The voter's number.
        pub number: i64,
        /// Position among the visits to this voter, in the order in which the service received
        /// them.
        pub place: i64,
        /// The result of the visit.
        pub outcome: Outcome,
        /// The slip that was handed over.
        pub slip_id: Option<SlipId>,
        /// Id of the delivery record that this visit created; `None` if the slip already had one.
        pub delivery_id: Option<DeliveryId>,
        /// The person who received the slip. The value is encrypted.
        pub recipient: Option<String>,
        /// Whether the visit has a photo.
        pub has_photo: bool,
        /// When the owner expects the next visit.
        pub come_back_at: Option<Timestamp>,
        /// The visitor's account.
        pub visited_by: AccountId,
        /// When it took place.
        pub visited_at: Timestamp,
        /// When the service received the record of the visit.
        pub recorded_at: Timestamp,
        /// When the record of the visit was withdrawn because it was wrong.
        pub withdrawn_at: Option<Timestamp>,
    }
}

diesel::table! {
    door_photos (id) {
        id -> Text,
        poll_id -> Text,
        sealed -> Text,
    }
}

diesel::table! {
    photo_rules (poll_id) {
        poll_id -> Text,
        demand -> Text,
    }
}

pub fn add(conn: &mut Connection, visit: &Visit, photo: Option<&str>) -> Result<()> {
    diesel::insert_into(door_visits::table).values(visit).run(conn)?;
    if let Some(photo) = photo {
        let row = (
            door_photos::id.eq(&visit.id),
            door_photos::poll_id.eq(&visit.poll_id),
            door_photos::sealed.eq(photo),
        );
        diesel::insert_into(door_photos::table).values(row).run(conn)?;
    }
    Ok(())
}

/// Finds a visit by id, without filtering by poll.
pub fn by_id(conn: &mut Connection, id: &VisitId) -> Result<Option<Visit>> {
    door_visits::table.find(id).first_optional(conn)
}

/// The visits to the voters with numbers in `from..=to`, oldest first.
pub fn list_in_range(
    conn: &mut Connection,
    poll: &PollId,
    from: i64,
    to: i64,
) -> Result<Vec<Visit>> {
    let rows = door_visits::table.filter(door_visits::poll_id.eq(poll));
    let rows = rows.filter(door_visits::number.ge(from)).filter(door_visits::number.le(to));
    rows.order((door_visits::visited_at, door_visits::place)).load(conn)
}

/// The visits with one of these outcomes, oldest first, without withdrawn ones.
pub fn list_by_outcomes(
    conn: &mut Connection,
    poll: &PollId,
    outcomes: &[Outcome],
) -> Result<Vec<Visit>> {
    let rows = door_visits::table
        .filter(door_visits::poll_id.eq(poll))
        .filter(door_visits::withdrawn_at.is_null());
    let rows = rows
        .filter(door_visits::outcome.eq_any(outcomes))
        .order((door_visits::visited_at, door_visits::place));
    rows.load(conn)
}

/// Marks the record of a visit as wrong.
pub fn withdraw(conn: &mut Connection, id: &VisitId, now: Timestamp) -> Result<()> {
    diesel::update(door_visits::table.find(id)).set(door_visits::withdrawn_at.eq(now)).run(conn)
}

/// Links a visit to the record of its delivery.
pub fn link_delivery(conn: &mut Connection, id: &VisitId, delivery: &DeliveryId) -> Result<()> {
    diesel::update(door_visits::table.find(id)).set(door_visits::delivery_id.eq(delivery)).run(conn)
}

pub fn photo(conn: &mut Connection, id: &VisitId) -> Result<Option<String>> {
    door_photos::table.find(id).select(door_photos::sealed).first_optional(conn)
}

/// Returns the rule that says which of the poll's deliveries need a photo, if one was set.
pub fn photo_rule(conn: &mut Connection, poll: &PollId) -> Result<Option<PhotoRule>> {
    photo_rules::table.find(poll).select(photo_rules::demand).first_optional(conn)
}

/// Sets a poll's photo rule. The caller must have locked the poll.
pub fn set_photo_rule(conn: &mut Connection, poll: &PollId, rule: PhotoRule) -> Result<()> {
    diesel::delete(photo_rules::table.find(poll)).run(conn)?;
    let row = (photo_rules::poll_id.eq(poll), photo_rules::demand.eq(rule));
    diesel::insert_into(photo_rules::table).values(row).run(conn)
}

/// The visits of the voters with these numbers, in no order.
pub fn list_by_voters(conn: &mut Connection, poll: &PollId, numbers: &[i64]) -> Result<Vec<Visit>> {
    load_in_batches(numbers, |numbers| {
        let rows = door_visits::table.filter(door_visits::poll_id.eq(poll));
        load_where_in!(conn, rows, door_visits::number, numbers)
    })
}
