//! Communities (小区).

use yepiao_assembly::unsupported_place::UnsupportedPlace;

use crate::StoreError;
use crate::accounts::membership::memberships;
use crate::base::connection::MultiBackend;
use crate::base::prelude::*;
use crate::base::search::{Pattern, matches_pattern};
use crate::{StoredDate, plus_one};

table! {
    pub struct Community in communities (id) {
        /// UUIDv7.
        pub id: CommunityId,
        /// Row version, incremented on every update.
        pub version: i64,
        pub name: String,
        pub address: String,
        /// Id of the rule set.
        pub rules: String,
        /// IANA name of the time zone.
        pub time_zone: String,
        pub created_at: Timestamp,
        /// The date on which the preparatory group was formed.
        pub group_formed_on: Option<StoredDate>,
        /// For a rehearsal, the id of the real community; `None` for a real community.
        pub rehearsal_of: Option<CommunityId>,
        /// For a rehearsal, the time at which it will be deleted.
        pub wipe_at: Option<Timestamp>,
        /// The subdistrict office whose staff supervise it.
        pub office_id: Option<OfficeId>,
        /// Set if the community uses the national rules only because its place has no rule set.
        pub unsupported_place: Option<UnsupportedPlace>,
        /// The revision of its place's rules that the community has been told about.
        pub place_revision: i64,
    }
}

/// A filter for listing communities. All conditions that are set must match.
#[derive(Default)]
pub struct Filter {
    /// Matches communities in which the account has a role, or that belong to one of the offices.
    pub seen_by: Option<(AccountId, Vec<OfficeId>)>,
    /// Matches the communities of these subdistrict offices.
    pub offices: Option<Vec<OfficeId>>,
    /// The community with this id, and its rehearsal.
    pub id: Option<CommunityId>,
    /// Matches on the name or address.
    pub search: Option<Pattern>,
    pub without_rehearsals: bool,
}

diesel::allow_tables_to_appear_in_same_query!(memberships, communities);

pub fn add(conn: &mut Connection, community: &Community) -> Result<()> {
    diesel::insert_into(communities::table).values(community).run(conn)
}

pub fn by_id(conn: &mut Connection, id: &CommunityId) -> Result<Option<Community>> {
    communities::table.find(id).first_optional(conn)
}

/// Like [`by_id`], for an id that another row refers to.
pub fn get(conn: &mut Connection, id: &CommunityId) -> Result<Community> {
    by_id(conn, id)?.ok_or_else(|| StoreError::inconsistent(id, "does not exist"))
}

pub fn rehearsal(conn: &mut Connection, id: &CommunityId) -> Result<Option<Community>> {
    let rows = communities::table.filter(communities::rehearsal_of.eq(id));
    rows.first_optional(conn)
}

pub fn expired_rehearsals(conn: &mut Connection, now: Timestamp) -> Result<Vec<Community>> {
    let rows = communities::table
        .filter(communities::rehearsal_of.is_not_null())
        .filter(communities::wipe_at.le(now));
    rows.order(communities::wipe_at).limit(10).load(conn)
}

/// Locks the community until the transaction ends, so that only one transaction at a time assigns
/// sequence numbers in it. Returns whether the community exists.
pub fn lock(conn: &mut Connection, id: &CommunityId) -> Result<bool> {
    // A no-op update takes the same lock as `SELECT … FOR UPDATE`, which diesel does not support on
    // both engines.
    let row = diesel::update(communities::table.find(id));
    Ok(row.set(communities::version.eq(communities::version)).execute(conn)? == 1)
}

/// Returns a page of communities after the id `after`.
pub fn page(
    conn: &mut Connection,
    filter: &Filter,
    after: &str,
    limit: i64,
) -> Result<Vec<Community>> {
    let mut rows = communities::table.into_boxed::<MultiBackend>();
    if let Some((account, offices)) = &filter.seen_by {
        let with_role = memberships::table
            .filter(memberships::account_id.eq(account))
            .select(memberships::community_id);
        rows = rows.filter(communities::id.eq_any(with_role));
        if !offices.is_empty() {
            rows = rows.or_filter(communities::office_id.eq_any(offices));
        }
    }

    if let Some(offices) = &filter.offices {
        rows = rows.filter(communities::office_id.eq_any(offices));
    }
    if let Some(id) = &filter.id {
        rows = rows.filter(communities::id.eq(id).or(communities::rehearsal_of.eq(id)));
    }
    if let Some(search) = &filter.search {
        let matches_search = matches_pattern!(communities::name, search)
            .or(matches_pattern!(communities::address, search));
        rows = rows.filter(matches_search.or(communities::id.eq_any(&search.communities)));
    }
    if filter.without_rehearsals {
        rows = rows.filter(communities::rehearsal_of.is_null());
    }

    rows.filter(communities::id.gt(after)).order(communities::id).limit(limit).load(conn)
}

/// Whether a community belongs to one of these offices.
pub fn belongs_to(conn: &mut Connection, id: &CommunityId, offices: &[OfficeId]) -> Result<bool> {
    Ok(communities::table
        .find(id)
        .filter(communities::office_id.eq_any(offices))
        .count()
        .get_result::<i64>(conn)?
        > 0)
}

pub fn set_office(
    conn: &mut Connection,
    id: &CommunityId,
    office: Option<&OfficeId>,
) -> Result<()> {
    let change = (
        communities::office_id.eq(office),
        communities::version.eq(plus_one(communities::version)),
    );
    diesel::update(communities::table.find(id)).set(change).run(conn)
}

/// Updates a community, unless it was changed since `community.version`. Returns whether it was
/// updated.
pub fn update(conn: &mut Connection, community: &Community) -> Result<bool> {
    let row =
        communities::table.find(&community.id).filter(communities::version.eq(community.version));
    let change = (
        communities::name.eq(&community.name),
        communities::address.eq(&community.address),
        communities::rules.eq(&community.rules),
        communities::unsupported_place.eq(community.unsupported_place),
        communities::place_revision.eq(community.place_revision),
        communities::time_zone.eq(&community.time_zone),
        communities::group_formed_on.eq(community.group_formed_on),
        communities::version.eq(plus_one(communities::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}
