//! The voters of each poll, with their credentials. They are copied from the roll when it is frozen
//! for the poll.

use std::collections::{BTreeSet, HashMap};

use yepiao_election::log::opening::Maker;
use yepiao_election::roll::UnitAddress;

use crate::StoreError;
use crate::base::prelude::*;
use crate::voting::InPoll;
use crate::voting::slip::slips;
use crate::{BATCH_SIZE, insert_many, load_where_in};

table! {
    /// The frozen voter list of a poll.
    #[derive(Debug)]
    pub struct VoterList in voter_lists (poll_id) {
        pub poll_id: PollId,
        pub roll_version_id: RollId,
        pub made_by: Maker,
        /// The reason that staff gave for letting the service, instead of a credential authority,
        /// generate the credentials. It is empty if they gave none, because the table allows `NULL`
        /// only for an authority.
        pub because: Option<String>,
        /// The account that froze the voter list.
        pub frozen_by: AccountId,
        pub frozen_at: Timestamp,
        /// Number of voters.
        pub people: i64,
        /// Total area of the voters, in 0.01 m².
        pub area: i64,
        /// Whether all of its voters are written. Until then the list is hidden.
        pub complete: bool,
        /// The number of voters whose phone number was set or changed by staff shortly before the
        /// list was frozen.
        pub changed_phones: i64,
    }
}

table! {
    pub struct Voter in poll_voters (id) {
        /// UUIDv7.
        pub id: VoterId,
        pub poll_id: PollId,
        /// The voter's number on the masked roll.
        pub number: i64,
        /// Area in 0.01 m².
        pub area: i64,
        /// The building to which the slip is delivered.
        pub building: String,
        /// The stairwell to which the slip is delivered.
        pub stair: String,
        /// The room to which the slip is delivered.
        pub room: String,
        /// The masked name, such as `王**`.
        pub masked_name: String,
        /// JSON array of the lookup keys that identify the voter's right holders.
        pub holders: String,
        /// The public credential.
        pub point: Option<String>,
        /// The encrypted private credential.
        pub credential: Option<String>,
        /// The encrypted phone number, as it was when the voter list was frozen.
        pub phone: Option<String>,
        /// JSON array of the addresses of the voter's other units. It lists only units whose area
        /// is counted.
        pub other_units: String,
    }
}

/// A voter without the encrypted columns, for lists and counts of the whole poll.
#[derive(Queryable, Selectable)]
#[diesel(table_name = poll_voters)]
pub struct VoterSummary {
    /// The voter's number on the masked roll.
    pub number: i64,
    /// Area in 0.01 m².
    pub area: i64,
    /// The building to which the slip is delivered.
    pub building: String,
    /// The stairwell to which the slip is delivered.
    pub stair: String,
    /// The room to which the slip is delivered.
    pub room: String,
    /// The masked name, such as `王**`.
    pub masked_name: String,
    /// The public credential.
    pub point: Option<String>,
}

/// Where a voter's slip goes, and their [`Voter::other_units`].
#[derive(Queryable, Selectable)]
#[diesel(table_name = poll_voters)]
pub struct VoterAddresses {
    pub number: i64,
    pub building: String,
    pub stair: String,
    pub room: String,
    pub masked_name: String,
    pub other_units: String,
}

fn in_poll(poll: &PollId) -> InPoll<'_, poll_voters::table, poll_voters::poll_id> {
    poll_voters::table.filter(poll_voters::poll_id.eq(poll))
}

/// Creates the voter list of a poll. Returns `StoreError::Duplicate` if the poll already has one.
pub fn freeze(conn: &mut Connection, list: &VoterList) -> Result<()> {
    diesel::insert_into(voter_lists::table).values(list).run(conn)
}

/// Finds the voter list of a poll, if it is complete.
pub fn find_voter_list(conn: &mut Connection, poll: &PollId) -> Result<Option<VoterList>> {
    let row = voter_lists::table.find(poll).filter(voter_lists::complete);
    row.first_optional(conn)
}

/// Like [`find_voter_list`], for a poll that must have a list.
pub fn get_voter_list(conn: &mut Connection, poll: &PollId) -> Result<VoterList> {
    find_voter_list(conn, poll)?.ok_or_else(|| StoreError::inconsistent(poll, "has no voter list"))
}

/// Whether the voters of a poll are being written.
pub fn is_being_written(conn: &mut Connection, poll: &PollId) -> Result<bool> {
    let row = voter_lists::table.find(poll).filter(voter_lists::complete.eq(false));
    diesel::select(diesel::dsl::exists(row)).get_result(conn)
}

/// Records that a list is still being written. Returns false if the list no longer exists.
pub fn record_heartbeat(conn: &mut Connection, poll: &PollId, now: Timestamp) -> Result<bool> {
    let row = voter_lists::table.find(poll).filter(voter_lists::complete.eq(false));
    Ok(diesel::update(row).set(voter_lists::frozen_at.eq(now)).execute(conn)? == 1)
}

/// Makes a list visible once all its voters are written. Returns false if it no longer exists.
pub fn mark_complete(conn: &mut Connection, poll: &PollId, now: Timestamp) -> Result<bool> {
    let row = voter_lists::table.find(poll).filter(voter_lists::complete.eq(false));
    let change = (voter_lists::complete.eq(true), voter_lists::frozen_at.eq(now));
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Returns the poll id of an incomplete voter list that has not been written to since `since`.
pub fn find_abandoned_list(conn: &mut Connection, since: Timestamp) -> Result<Option<PollId>> {
    let rows = voter_lists::table
        .filter(voter_lists::complete.eq(false))
        .filter(voter_lists::frozen_at.lt(since));
    rows.select(voter_lists::poll_id).first_optional(conn)
}

/// Deletes up to `limit` voters, and their slips, from an abandoned list. If no voters are left,
/// deletes the list.
pub fn delete_abandoned_batch(conn: &mut Connection, poll: &PollId, limit: i64) -> Result<()> {
    let rows = in_poll(poll).order(poll_voters::number).limit(limit);
    let numbers: Vec<i64> = rows.select(poll_voters::number).load(conn)?;
    let Some(last) = numbers.last() else {
        diesel::delete(voter_lists::table.find(poll).filter(voter_lists::complete.eq(false)))
            .run(conn)?;
        return Ok(());
    };

    diesel::delete(slips::table.filter(slips::poll_id.eq(poll)).filter(slips::number.le(last)))
        .run(conn)?;
    let voters = in_poll(poll).filter(poll_voters::number.le(last));
    diesel::delete(voters).run(conn)
}

pub fn add(conn: &mut Connection, voters: &[Voter]) -> Result<()> {
    insert_many!(conn, poll_voters::table, voters);
    Ok(())
}

/// All voters of a poll, in the order of the roll.
pub fn all(conn: &mut Connection, poll: &PollId) -> Result<Vec<Voter>> {
    let rows = in_poll(poll).order(poll_voters::number);
    rows.load(conn)
}

pub fn list_by_stairwell(
    conn: &mut Connection,
    poll: &PollId,
    building: &str,
    stair: &str,
) -> Result<Vec<Voter>> {
    let rows = in_poll(poll).filter(poll_voters::building.eq(building));
    rows.filter(poll_voters::stair.eq(stair)).load(conn)
}

/// Like [`list_addresses`], for the voters with several flats.
pub fn list_shared_addresses(conn: &mut Connection, poll: &PollId) -> Result<Vec<VoterAddresses>> {
    let rows = in_poll(poll).filter(poll_voters::other_units.ne("[]"));
    rows.select(VoterAddresses::as_select()).load(conn)
}

pub fn list_addresses(conn: &mut Connection, poll: &PollId) -> Result<Vec<VoterAddresses>> {
    in_poll(poll).select(VoterAddresses::as_select()).load(conn)
}

/// Public credential and area of every voter, without the other columns, which are much larger.
pub fn credentials_and_areas(
    conn: &mut Connection,
    poll: &PollId,
) -> Result<Vec<(Option<String>, i64)>> {
    in_poll(poll).select((poll_voters::point, poll_voters::area)).load(conn)
}

/// Returns the public credential and the voter number of every voter who has a credential.
pub fn credentials(conn: &mut Connection, poll: &PollId) -> Result<Vec<(String, i64)>> {
    let rows = in_poll(poll).filter(poll_voters::point.is_not_null());
    rows.select((poll_voters::point.assume_not_null(), poll_voters::number)).load(conn)
}

/// The area (0.01 m²) of the voter with this public credential.
pub fn area(conn: &mut Connection, poll: &PollId, credential: &str) -> Result<Option<i64>> {
    let rows = in_poll(poll).filter(poll_voters::point.eq(credential));
    rows.select(poll_voters::area).first_optional(conn)
}

/// Returns a page of voters with a number greater than `after`, in the order of the roll.
pub fn summaries(
    conn: &mut Connection,
    poll: &PollId,
    after: i64,
    limit: i64,
) -> Result<Vec<VoterSummary>> {
    let rows = in_poll(poll).filter(poll_voters::number.gt(after));
    rows.order(poll_voters::number).limit(limit).select(VoterSummary::as_select()).load(conn)
}

/// Like [`summaries`], for some buildings and perhaps one of their stairwells.
pub fn summaries_in(
    conn: &mut Connection,
    poll: &PollId,
    buildings: &[String],
    stair: Option<&str>,
    after: i64,
    limit: i64,
) -> Result<Vec<VoterSummary>> {
    let rows = in_poll(poll)
        .filter(poll_voters::building.eq_any(buildings))
        .filter(poll_voters::number.gt(after))
        .order(poll_voters::number)
        .limit(limit)
        .select(VoterSummary::as_select());
    match stair {
        Some(stair) => rows.filter(poll_voters::stair.eq(stair)).load(conn),
        None => rows.load(conn),
    }
}

pub fn by_number(conn: &mut Connection, poll: &PollId, number: i64) -> Result<Option<Voter>> {
    let row = in_poll(poll).filter(poll_voters::number.eq(number));
    row.first_optional(conn)
}

/// Like [`by_number`], for a number that another row refers to.
pub fn get(conn: &mut Connection, poll: &PollId, number: i64) -> Result<Voter> {
    let voter = Entity::part(poll, "voter", number);
    by_number(conn, poll, number)?.ok_or_else(|| StoreError::inconsistent(voter, "does not exist"))
}

/// Voters with these public credentials.
pub fn by_credentials(
    conn: &mut Connection,
    poll: &PollId,
    credentials: &[String],
) -> Result<Vec<Voter>> {
    load_where_in!(conn, in_poll(poll), poll_voters::point, credentials)
}

/// Returns the number of all voters and the number of voters without a credential.
pub fn count(conn: &mut Connection, poll: &PollId) -> Result<(i64, i64)> {
    let all = in_poll(poll);
    let missing = all.filter(poll_voters::point.is_null()).count().get_result(conn)?;
    Ok((all.count().get_result(conn)?, missing))
}

/// Deletes all public credentials of a poll. Called before new ones are imported.
pub fn clear_credentials(conn: &mut Connection, poll: &PollId) -> Result<()> {
    diesel::update(in_poll(poll)).set(poll_voters::point.eq(None::<String>)).run(conn)
}

/// Sets a voter's public credential. Returns whether the voter exists.
pub fn set_credential(
    conn: &mut Connection,
    poll: &PollId,
    id: &VoterId,
    point: &str,
) -> Result<bool> {
    let row = poll_voters::table.find(id).filter(poll_voters::poll_id.eq(poll));
    Ok(diesel::update(row).set(poll_voters::point.eq(point)).execute(conn)? == 1)
}

/// Deletes the private credentials and phone numbers of a poll.
pub fn erase_secrets(conn: &mut Connection, poll: &PollId) -> Result<()> {
    let rows = in_poll(poll);
    let change =
        (poll_voters::credential.eq(None::<String>), poll_voters::phone.eq(None::<String>));
    diesel::update(rows).set(change).run(conn)
}

pub fn set_masked_name(
    conn: &mut Connection,
    poll: &PollId,
    number: i64,
    name: &str,
) -> Result<()> {
    let row = in_poll(poll).filter(poll_voters::number.eq(number));
    diesel::update(row).set(poll_voters::masked_name.eq(name)).run(conn)
}

/// Finds the number of the voter whose slip is delivered to this address.
pub fn find_number(
    conn: &mut Connection,
    poll: &PollId,
    unit: &UnitAddress,
) -> Result<Option<i64>> {
    let row = in_poll(poll)
        .filter(poll_voters::building.eq(&unit.building))
        .filter(poll_voters::stair.eq(&unit.stair))
        .filter(poll_voters::room.eq(&unit.room));
    row.select(poll_voters::number).first_optional(conn)
}

/// Like [`find_number`], for many units. The result may include some of their neighbours.
pub fn find_numbers(
    conn: &mut Connection,
    poll: &PollId,
    units: &[UnitAddress],
) -> Result<HashMap<UnitAddress, i64>> {
    let mut numbers = HashMap::new();
    if let [unit] = units {
        numbers.extend(find_number(conn, poll, unit)?.map(|number| (unit.clone(), number)));
        return Ok(numbers);
    }

    for units in units.chunks(BATCH_SIZE) {
        let distinct = |part: fn(&UnitAddress) -> String| {
            Vec::from_iter(units.iter().map(part).collect::<BTreeSet<String>>())
        };
        let rows: Vec<(String, String, String, i64)> = in_poll(poll)
            .filter(poll_voters::building.eq_any(distinct(|unit| unit.building.clone())))
            .filter(poll_voters::stair.eq_any(distinct(|unit| unit.stair.clone())))
            .filter(poll_voters::room.eq_any(distinct(|unit| unit.room.clone())))
            .select((
                poll_voters::building,
                poll_voters::stair,
                poll_voters::room,
                poll_voters::number,
            ))
            .load(conn)?;

        for (building, stair, room, number) in rows {
            numbers.insert(UnitAddress { building, stair, room }, number);
        }
    }
    Ok(numbers)
}
