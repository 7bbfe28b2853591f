//! Keyed digests that identify the authors of issues and objections.

use crate::base::prelude::*;

column_enum! {
    pub enum StatementKind {
        /// An issue, or an objection to a named list.
        Issue,
        /// An objection to a poll.
        Objection,
    }
}

diesel::table! {
    raisers (statement_id) {
        statement_id -> Text,
        community_id -> Text,
        kind -> Text,
        digest -> Text,
    }
}

pub fn add(
    conn: &mut Connection,
    community: &CommunityId,
    kind: StatementKind,
    id: &str,
    digest: &str,
) -> Result<()> {
    let row = (
        raisers::statement_id.eq(id),
        raisers::community_id.eq(community),
        raisers::kind.eq(kind),
        raisers::digest.eq(digest),
    );
    diesel::insert_into(raisers::table).values(row).run(conn)
}

pub fn find_digest(conn: &mut Connection, id: &str) -> Result<Option<String>> {
    raisers::table.find(id).select(raisers::digest).first_optional(conn)
}

/// The ids of the newest statements of this kind with this digest.
pub fn list_ids(
    conn: &mut Connection,
    community: &CommunityId,
    kind: StatementKind,
    digest: &str,
    limit: i64,
) -> Result<Vec<String>> {
    let rows = raisers::table
        .filter(raisers::community_id.eq(community))
        .filter(raisers::digest.eq(digest));
    let rows = rows.filter(raisers::kind.eq(kind)).order(raisers::statement_id.desc());
    rows.limit(limit).select(raisers::statement_id).load(conn)
}

pub fn delete(conn: &mut Connection, id: &str) -> Result<()> {
    diesel::delete(raisers::table.find(id)).run(conn)
}
