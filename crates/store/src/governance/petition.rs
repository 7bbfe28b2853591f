//! Petitions (联名). Each petition is also a named list; these tables hold only the additional
//! data.

use yepiao_assembly::course::Phase;
use yepiao_assembly::petition::PetitionKind;

use crate::base::prelude::*;
use crate::insert_many;
use crate::voting::poll::polls;
use crate::voting::poll_origin::poll_origins;

table! {
    /// A petition. Its phone directory is left out because it is large.
    pub struct PetitionRow in petitions (id) {
        /// The petition's id, which is also the id of its named list.
        pub id: NamedListId,
        pub community_id: CommunityId,
        pub kind: PetitionKind,
        /// The community's rule set when the petition began.
        pub place: String,
        /// JSON of the [`PetitionRules`](yepiao_assembly::petition::PetitionRules) that applied
        /// when the petition began.
        pub rules: String,
        /// Keyed digest of the initiator's phone. `None` once the names are erased.
        pub initiator: Option<String>,
        pub handed_in_at: Option<Timestamp>,
        /// Tokens issued to the initiator before this time are invalid.
        pub passes_from: Timestamp,
        /// Whether the cookie of the browser that started the petition no longer works.
        pub cookie_revoked: bool,
    }
    other columns {
        directory: Option<String>,
        unknown_names: i64,
        unknown_names_since: Timestamp,
    }
}

diesel::table! {
    petition_tallies (id) {
        id -> Text,
        sealed -> Text,
    }
}

diesel::table! {
    petition_readings (petition_id, account_id) {
        petition_id -> Text,
        account_id -> Text,
        read_at -> BigInt,
    }
}

diesel::allow_tables_to_appear_in_same_query!(poll_origins, polls);

pub fn add(conn: &mut Connection, row: &PetitionRow, sealed_directory: Option<&str>) -> Result<()> {
    let values = (row, petitions::directory.eq(sealed_directory));
    diesel::insert_into(petitions::table).values(values).run(conn)
}

pub fn by_id(
    conn: &mut Connection,
    community: &CommunityId,
    id: &NamedListId,
) -> Result<Option<PetitionRow>> {
    let row = petitions::table.find(id).filter(petitions::community_id.eq(community));
    row.select(PetitionRow::as_select()).first_optional(conn)
}

pub fn find_directory(conn: &mut Connection, id: &NamedListId) -> Result<Option<String>> {
    Ok(petitions::table
        .find(id)
        .select(petitions::directory)
        .first_optional::<Option<String>>(conn)?
        .flatten())
}

table! {
    /// A part of a petition's copy of the phone numbers.
    pub struct PhonesRow in petition_phones (id) {
        pub id: String,
        pub petition_id: NamedListId,
        pub sealed: String,
    }
}

pub fn add_phones(conn: &mut Connection, parts: &[PhonesRow]) -> Result<()> {
    insert_many!(conn, petition_phones::table, parts);
    Ok(())
}

pub fn find_phones(conn: &mut Connection, id: &str) -> Result<Option<String>> {
    petition_phones::table.find(id).select(petition_phones::sealed).first_optional(conn)
}

pub fn find_tally(conn: &mut Connection, id: &NamedListId) -> Result<Option<String>> {
    petition_tallies::table.find(id).select(petition_tallies::sealed).first_optional(conn)
}

/// The petition must be locked.
pub fn save_tally(conn: &mut Connection, id: &NamedListId, sealed: &str) -> Result<()> {
    if diesel::update(petition_tallies::table.find(id))
        .set(petition_tallies::sealed.eq(sealed))
        .execute(conn)?
        == 0
    {
        let values = (petition_tallies::id.eq(id), petition_tallies::sealed.eq(sealed));
        diesel::insert_into(petition_tallies::table).values(values).run(conn)?;
    }
    Ok(())
}

/// All petitions of a community, newest first.
pub fn list_by_community(
    conn: &mut Connection,
    community: &CommunityId,
) -> Result<Vec<PetitionRow>> {
    let rows = petitions::table.filter(petitions::community_id.eq(community));
    rows.order(petitions::id.desc()).select(PetitionRow::as_select()).load(conn)
}

/// The petitions that were handed in, newest first. The committee may see only these.
pub fn list_handed_in(conn: &mut Connection, community: &CommunityId) -> Result<Vec<PetitionRow>> {
    Ok(list_by_community(conn, community)?
        .into_iter()
        .filter(|row| row.handed_in_at.is_some())
        .collect())
}

pub fn mark_handed_in(conn: &mut Connection, id: &NamedListId, now: Timestamp) -> Result<()> {
    diesel::update(petitions::table.find(id)).set(petitions::handed_in_at.eq(now)).run(conn)
}

/// Revokes an initiator's cookies and existing tokens for all their petitions.
pub fn revoke_access(
    conn: &mut Connection,
    community: &CommunityId,
    initiator: &str,
    now: Timestamp,
) -> Result<()> {
    let rows = petitions::table
        .filter(petitions::community_id.eq(community))
        .filter(petitions::initiator.eq(initiator));
    let change = (petitions::passes_from.eq(now), petitions::cookie_revoked.eq(true));

    diesel::update(rows).set(change).run(conn)
}

/// Counts the names that an initiator has entered which are not on the roll.
#[derive(Clone, Copy, Queryable)]
pub struct UnknownNames {
    pub count: i64,
    pub since: Timestamp,
}

pub fn load_unknown_names(conn: &mut Connection, id: &NamedListId) -> Result<UnknownNames> {
    let row = petitions::table
        .find(id)
        .select((petitions::unknown_names, petitions::unknown_names_since));
    row.first(conn)
}

pub fn save_unknown_names(
    conn: &mut Connection,
    id: &NamedListId,
    names: UnknownNames,
) -> Result<()> {
    let change =
        (petitions::unknown_names.eq(names.count), petitions::unknown_names_since.eq(names.since));
    diesel::update(petitions::table.find(id)).set(change).run(conn)
}

/// Records that this account has read the signers' names. Only the latest time is kept.
pub fn record_name_access(
    conn: &mut Connection,
    id: &NamedListId,
    account: &AccountId,
    now: Timestamp,
) -> Result<()> {
    let row = petition_readings::table.find((id, account));
    if diesel::update(row).set(petition_readings::read_at.eq(now)).execute(conn)? == 0 {
        let values = (
            petition_readings::petition_id.eq(id),
            petition_readings::account_id.eq(account),
            petition_readings::read_at.eq(now),
        );
        diesel::insert_into(petition_readings::table).values(values).run(conn)?;
    }
    Ok(())
}

/// Each account that has read the signers' names, with the time of its latest access.
pub fn list_name_accesses(
    conn: &mut Connection,
    id: &NamedListId,
) -> Result<Vec<(AccountId, Timestamp)>> {
    let rows = petition_readings::table
        .filter(petition_readings::petition_id.eq(id))
        .order(petition_readings::read_at);
    rows.select((petition_readings::account_id, petition_readings::read_at)).load(conn)
}

/// Deletes the phone numbers, and the records of who read the signers' names.
pub fn erase_personal_data(conn: &mut Connection, id: &NamedListId) -> Result<()> {
    diesel::delete(petition_readings::table.filter(petition_readings::petition_id.eq(id)))
        .run(conn)?;
    diesel::delete(petition_phones::table.filter(petition_phones::petition_id.eq(id))).run(conn)?;
    diesel::delete(petition_tallies::table.find(id)).run(conn)?;
    let change = (petitions::initiator.eq(None::<&str>), petitions::directory.eq(None::<&str>));
    diesel::update(petitions::table.find(id)).set(change).run(conn)
}

/// Deletes a petition. Its personal data must be erased first.
pub fn remove(conn: &mut Connection, id: &NamedListId) -> Result<()> {
    diesel::delete(petitions::table.find(id)).run(conn)
}

/// Returns the id of the newest public poll held in response to a petition, preferring polls that
/// were not cancelled.
pub fn find_answering_poll(
    conn: &mut Connection,
    community: &CommunityId,
    petition: &NamedListId,
) -> Result<Option<PollId>> {
    let rows = polls::table
        .inner_join(poll_origins::table.on(poll_origins::poll_id.eq(polls::id)))
        .filter(polls::community_id.eq(community))
        .filter(poll_origins::petition_id.eq(petition))
        .filter(polls::public_since.is_not_null());
    rows.order((polls::state.eq(Phase::Cancelled), polls::id.desc()))
        .select(polls::id)
        .first_optional(conn)
}
