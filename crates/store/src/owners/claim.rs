//! Claims of ownership (业主登记).

use std::collections::BTreeSet;

use yepiao_election::roll::UnitAddress;

use crate::base::file::{OwnerKind, files};
use crate::base::prelude::*;
use crate::owners::enrolment::Way;
use crate::{load_in_batches, plus_one};

column_enum! {
    pub enum ClaimStatus { Open, Confirmed, Rejected, Withdrawn }
}

column_enum! {
    /// Why a claim is rejected. Anyone with the claim's secret can see the reason, and that person
    /// may be an impostor. For this reason, no variant except `NothingToChange` reveals anything
    /// about the roll.
    pub enum RejectionReason {
        NotProven,
        Unreadable,
        OtherHolder,
        UnitUnknown,
        Repeated,
        NothingToChange
    }
}

column_enum! {
    /// The legal basis of a claim. 民法典 209, 229-231 and 建筑物区分所有权司法解释 1 define who
    /// counts as an owner.
    pub enum Basis {
        /// A real estate ownership certificate (不动产权证书).
        Certificate,
        /// A purchase contract that was filed with the authorities (已备案的购房合同).
        Contract,
        /// A final judgment, arbitration award or expropriation decision
        /// (生效的判决、裁决或征收决定).
        Judgment,
        /// The unit was inherited (继承).
        Inheritance,
        /// The owner built the unit lawfully (合法建造).
        Construction,
        /// The unit has been handed over, but is not registered yet (已交付、尚未登记).
        Handover,
    }
}

table! {
    #[derive(Clone)]
    pub struct Claim in claims (id) {
        /// UUIDv7.
        pub id: ClaimId,
        pub community_id: CommunityId,
        /// Row version, incremented on every update.
        pub version: i64,
        /// The claim number. It has 8 characters, and the last one is a check character.
        pub number: String,
        pub state: ClaimStatus,
        /// Building (楼栋).
        pub building: String,
        /// Stairwell (单元).
        pub stair: String,
        /// Room (房号).
        pub room: String,
        /// The legal basis of the claim.
        pub basis: Basis,
        /// Personal data as encrypted JSON; `None` once erased.
        pub person: Option<String>,
        /// When it arrived.
        pub created_at: Timestamp,
        /// When it was decided or withdrawn.
        pub decided_at: Option<Timestamp>,
        /// Why it was rejected.
        pub reason: Option<RejectionReason>,
        /// The version of the roll that contains the confirmed claim.
        pub roll_id: Option<RollId>,
        /// When the personal data will be erased.
        pub erase_at: Option<Timestamp>,
        /// Whether the claim only requests a change of phone number.
        pub is_phone_change: bool,
    }
}

// The columns of `claims` that are written on submission. The lookup columns appear only here,
// because of diesel's limit of 16 columns.
table! {
    pub struct NewClaim in filed_claims (id) named "claims" {
        pub id: ClaimId,
        pub community_id: CommunityId,
        pub version: i64,
        pub number: String,
        /// SHA-256 of the secret that gives access to the claim, hexadecimal.
        pub secret_digest: String,
        pub state: ClaimStatus,
        pub building: String,
        pub stair: String,
        pub room: String,
        pub basis: Basis,
        pub person: Option<String>,
        pub created_at: Timestamp,
        /// Keyed digest of the claimant's phone.
        pub phone_key: Option<String>,
        /// The right holder who is signed in.
        pub holder: Option<OwnerId>,
        pub is_phone_change: bool,
        pub way: Option<Way>,
    }
}

#[derive(AsChangeset)]
#[diesel(table_name = claims)]
pub struct Decision {
    pub state: ClaimStatus,
    pub decided_at: Timestamp,
    /// Why it was rejected.
    pub reason: Option<RejectionReason>,
    /// The personal data, re-encrypted after the answer to the claim was added.
    pub person: Option<String>,
    /// The version of the roll that contains the confirmed claim.
    pub roll_id: Option<RollId>,
    /// When the personal data will be erased.
    pub erase_at: Option<Timestamp>,
}

diesel::allow_tables_to_appear_in_same_query!(claims, files);

/// Inserts a claim. Returns `StoreError::Duplicate` if its number is already taken.
pub fn add(conn: &mut Connection, claim: &NewClaim) -> Result<()> {
    diesel::insert_into(filed_claims::table).values(claim).run(conn)
}

pub fn by_id(
    conn: &mut Connection,
    community: &CommunityId,
    id: &ClaimId,
) -> Result<Option<Claim>> {
    let row = claims::table.find(id).filter(claims::community_id.eq(community));
    row.first_optional(conn)
}

pub fn by_number(conn: &mut Connection, number: &str) -> Result<Option<Claim>> {
    claims::table.filter(claims::number.eq(number)).first_optional(conn)
}

pub fn has_secret(conn: &mut Connection, id: &ClaimId, digest: &str) -> Result<bool> {
    let row = filed_claims::table.find(id).filter(filed_claims::secret_digest.eq(digest));
    Ok(row.count().get_result::<i64>(conn)? == 1)
}

/// Returns the right holder who filed the claim while signed in, or for whom it was confirmed.
pub fn find_holder(conn: &mut Connection, id: &ClaimId) -> Result<Option<OwnerId>> {
    let holder: Option<Option<OwnerId>> =
        filed_claims::table.find(id).select(filed_claims::holder).first_optional(conn)?;
    Ok(holder.flatten())
}

pub fn set_holder(conn: &mut Connection, id: &ClaimId, holder: &OwnerId) -> Result<()> {
    diesel::update(filed_claims::table.find(id)).set(filed_claims::holder.eq(holder)).run(conn)
}

/// Claims by id, each with its right holder.
pub type Holders = Vec<(ClaimId, Option<OwnerId>)>;

/// Returns the newest claims with the given phone digest.
pub fn list_by_phone(
    conn: &mut Connection,
    community: &CommunityId,
    key: &str,
    limit: i64,
) -> Result<Holders> {
    let rows = filed_claims::table
        .filter(filed_claims::community_id.eq(community))
        .filter(filed_claims::phone_key.eq(key));
    rows.order(filed_claims::created_at.desc())
        .limit(limit)
        .select((filed_claims::id, filed_claims::holder))
        .load(conn)
}

/// The newest claims of a right holder.
pub fn list_by_holder(
    conn: &mut Connection,
    community: &CommunityId,
    holder: &OwnerId,
    limit: i64,
) -> Result<Holders> {
    let rows = filed_claims::table
        .filter(filed_claims::community_id.eq(community))
        .filter(filed_claims::holder.eq(holder));
    rows.order(filed_claims::created_at.desc())
        .limit(limit)
        .select((filed_claims::id, filed_claims::holder))
        .load(conn)
}

/// Returns the unerased claims from older releases, which stored no phone digest.
pub fn list_without_phone_key(conn: &mut Connection, community: &CommunityId) -> Result<Holders> {
    let rows = filed_claims::table
        .filter(filed_claims::community_id.eq(community))
        .filter(filed_claims::phone_key.is_null());
    rows.filter(filed_claims::person.is_not_null())
        .select((filed_claims::id, filed_claims::holder))
        .load(conn)
}

pub fn by_ids(conn: &mut Connection, ids: &[&ClaimId]) -> Result<Vec<Claim>> {
    load_in_batches(ids, |ids| claims::table.filter(claims::id.eq_any(ids)).load(conn))
}

/// Returns when the oldest pending phone number change was submitted.
pub fn find_oldest_open_phone_change(
    conn: &mut Connection,
    community: &CommunityId,
) -> Result<Option<Timestamp>> {
    let rows = claims::table
        .filter(claims::community_id.eq(community))
        .filter(claims::state.eq(ClaimStatus::Open));
    rows.filter(claims::is_phone_change.eq(true))
        .select(diesel::dsl::min(claims::created_at))
        .first(conn)
}

/// Locks a claim until the transaction ends. Returns whether it is undecided.
pub fn lock(conn: &mut Connection, id: &ClaimId) -> Result<bool> {
    let row = claims::table.find(id).filter(claims::state.eq(ClaimStatus::Open));
    Ok(diesel::update(row).set(claims::version.eq(plus_one(claims::version))).execute(conn)? == 1)
}

/// Stores a decision, unless the claim was changed since `version`. Returns whether the row was
/// updated.
pub fn decide(
    conn: &mut Connection,
    id: &ClaimId,
    version: i64,
    decision: &Decision,
) -> Result<bool> {
    let row = claims::table
        .find(id)
        .filter(claims::version.eq(version))
        .filter(claims::state.eq(ClaimStatus::Open));
    Ok(diesel::update(row)
        .set((decision, claims::version.eq(plus_one(claims::version))))
        .execute(conn)?
        == 1)
}

pub fn set_person(conn: &mut Connection, id: &ClaimId, person: &str) -> Result<()> {
    let change = (claims::person.eq(person), claims::version.eq(plus_one(claims::version)));
    diesel::update(claims::table.find(id)).set(change).run(conn)
}

/// Keeps the claim's data and its date of erasure.
pub fn withdraw_if_rejected(conn: &mut Connection, id: &ClaimId, now: Timestamp) -> Result<()> {
    let row = claims::table.find(id).filter(claims::state.eq(ClaimStatus::Rejected));
    let change = (
        claims::state.eq(ClaimStatus::Withdrawn),
        claims::decided_at.eq(now),
        claims::reason.eq(None::<RejectionReason>),
    );
    diesel::update(row).set(change).run(conn)
}

/// Takes back the decision on a claim.
pub fn reopen(conn: &mut Connection, id: &ClaimId) -> Result<()> {
    let change = (
        claims::state.eq(ClaimStatus::Open),
        claims::decided_at.eq(None::<Timestamp>),
        claims::roll_id.eq(None::<&str>),
        claims::reason.eq(None::<RejectionReason>),
        claims::erase_at.eq(None::<Timestamp>),
    );
    diesel::update(claims::table.find(id)).set(change).run(conn)
}

/// A community's confirmed claims, in the order of their confirmation.
pub fn list_confirmed(conn: &mut Connection, community: &CommunityId) -> Result<Vec<Claim>> {
    let rows = claims::table
        .filter(claims::community_id.eq(community))
        .filter(claims::state.eq(ClaimStatus::Confirmed));
    rows.order((claims::decided_at, claims::id)).load(conn)
}

/// Returns the confirmed claims that refer to one of these versions of the roll.
pub fn list_confirmed_in(conn: &mut Connection, versions: &[&RollId]) -> Result<Vec<Claim>> {
    load_in_batches(versions, |versions| {
        let rows = claims::table
            .filter(claims::roll_id.eq_any(versions))
            .filter(claims::state.eq(ClaimStatus::Confirmed));
        rows.load(conn)
    })
}

/// Erases the personal data of a claim.
pub fn erase(conn: &mut Connection, id: &ClaimId) -> Result<()> {
    let keys = (filed_claims::phone_key.eq(None::<&str>), filed_claims::holder.eq(None::<&str>));
    diesel::update(filed_claims::table.find(id)).set(keys).run(conn)?;
    let change = (claims::person.eq(None::<&str>), claims::erase_at.eq(None::<Timestamp>));
    diesel::update(claims::table.find(id)).set(change).run(conn)
}

/// Ids of a community's claims whose personal data must be erased by `cutoff`.
pub fn ids_due_for_erasure(
    conn: &mut Connection,
    community: &CommunityId,
    cutoff: Timestamp,
) -> Result<Vec<ClaimId>> {
    let rows = claims::table
        .filter(claims::community_id.eq(community))
        .filter(claims::erase_at.le(cutoff));
    rows.order(claims::erase_at).select(claims::id).load(conn)
}

/// Sets when a claim's personal data are erased.
pub fn postpone_erasure(conn: &mut Connection, id: &ClaimId, until: Timestamp) -> Result<()> {
    diesel::update(claims::table.find(id)).set(claims::erase_at.eq(until)).run(conn)
}

/// Number of undecided claims of a community.
pub fn count_open_claims(conn: &mut Connection, community: &CommunityId) -> Result<i64> {
    let rows = claims::table
        .filter(claims::community_id.eq(community))
        .filter(claims::state.eq(ClaimStatus::Open));
    rows.count().get_result(conn)
}

/// Ids and addresses (building, stairwell, room) of these claims. Skips claims of other
/// communities.
pub fn addresses(
    conn: &mut Connection,
    community: &CommunityId,
    ids: &[&ClaimId],
) -> Result<Vec<(ClaimId, String, String, String)>> {
    load_in_batches(ids, |ids| {
        let rows =
            claims::table.filter(claims::community_id.eq(community)).filter(claims::id.eq_any(ids));
        rows.select((claims::id, claims::building, claims::stair, claims::room)).load(conn)
    })
}

/// All claims of a unit, oldest first.
pub fn list_by_unit(
    conn: &mut Connection,
    community: &CommunityId,
    building: &str,
    stair: &str,
    room: &str,
) -> Result<Vec<Claim>> {
    let rows = claims::table
        .filter(claims::community_id.eq(community))
        .filter(claims::building.eq(building));
    let rows = rows.filter(claims::stair.eq(stair)).filter(claims::room.eq(room));
    rows.order(claims::id).load(conn)
}

/// Lists the claims for these units that are undecided, or were decided after `since`. The result
/// may include some of their neighbours.
pub fn list_recent_in_units(
    conn: &mut Connection,
    community: &CommunityId,
    units: &[UnitAddress],
    since: Timestamp,
) -> Result<Vec<ClaimId>> {
    load_in_batches(units, |units| {
        let distinct = |part: fn(&UnitAddress) -> &str| {
            Vec::from_iter(units.iter().map(part).collect::<BTreeSet<&str>>())
        };
        let rows = claims::table
            .filter(claims::community_id.eq(community))
            .filter(claims::building.eq_any(distinct(|unit| &unit.building)))
            .filter(claims::stair.eq_any(distinct(|unit| &unit.stair)))
            .filter(claims::room.eq_any(distinct(|unit| &unit.room)))
            .filter(claims::state.ne(ClaimStatus::Withdrawn))
            .filter(claims::decided_at.is_null().or(claims::decided_at.gt(since)));
        rows.select(claims::id).load(conn)
    })
}

/// Up to `limit` claims of a community with an id greater than `after`, ordered by id.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    after: &str,
    limit: i64,
) -> Result<Vec<Claim>> {
    let rows =
        claims::table.filter(claims::community_id.eq(community)).filter(claims::id.gt(after));
    rows.order(claims::id).limit(limit).load(conn)
}

/// Returns the size in bytes of each file attached to a community's undecided claims.
pub fn undecided_file_sizes(conn: &mut Connection, community: &CommunityId) -> Result<Vec<i64>> {
    let open_ids = claims::table
        .filter(claims::community_id.eq(community))
        .filter(claims::state.eq(ClaimStatus::Open))
        .select(claims::id);
    let rows = files::table
        .filter(files::owner_kind.eq(OwnerKind::Claim))
        .filter(files::owner_id.eq_any(open_ids));
    rows.select(files::bytes).load(conn)
}
