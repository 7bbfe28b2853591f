//! The official number and area of a community's units.

use crate::base::prelude::*;

table! {
    pub struct OfficialTotals in official_totals (community_id) {
        pub community_id: CommunityId,
        pub units: i64,
        /// In 0.01 m².
        pub area: i64,
        /// Whether the figures include parking spaces.
        pub parking_as_area: bool,
        /// The document that the figures come from.
        pub source: String,
        /// The number of the roll version that first matched these figures.
        pub matched_in: Option<i64>,
    }
}

pub fn find(conn: &mut Connection, community: &CommunityId) -> Result<Option<OfficialTotals>> {
    let row = official_totals::table.find(community);
    row.first_optional(conn)
}

/// Replaces the community's figures. The caller must have locked the community.
pub fn save(conn: &mut Connection, totals: &OfficialTotals) -> Result<()> {
    diesel::delete(official_totals::table.find(&totals.community_id)).run(conn)?;
    diesel::insert_into(official_totals::table).values(totals).run(conn)
}
