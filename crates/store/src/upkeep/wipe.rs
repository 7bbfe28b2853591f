//! Permanently deletes the personal data of a poll, or a community with all its data.
//! `yepiao_flows::upkeep::retention` decides when this happens.

use std::collections::HashSet;
use std::ops::Deref;
use std::slice;

use diesel::dsl::sql;
use diesel::sql_types::{Bool, Text};

use crate::accounts::audit::{audit_entries, chains};
use crate::accounts::community::communities;
use crate::base::file::{file_contents, files};
use crate::base::guards;
use crate::base::prelude::*;
use crate::base::stored_bytes::{release_community, release_door_photos};
use crate::governance::named_list::named_lists;
use crate::voting::log::log_leaves;
use crate::voting::nomination::nominations;
use crate::voting::notice::{notices, postings};
use crate::voting::poll::polls;
use crate::voting::release::releases;
use crate::voting::slip::slips;

diesel::allow_tables_to_appear_in_same_query!(releases, slips);
diesel::allow_tables_to_appear_in_same_query!(file_contents, files);

/// Deletes the rows whose `column` is one of `ids`. The table names are separated by spaces, and a
/// table with a foreign key must come before the table that it refers to.
///
/// The tables are named as text, because a typed query would be compiled anew for each of them.
fn delete_from(
    conn: &mut Connection,
    tables: &str,
    column: &str,
    ids: &[impl Deref<Target = str>],
) -> Result<()> {
    let ids: Vec<&str> = ids.iter().map(Deref::deref).collect();
    for table in tables.split_whitespace() {
        let is_listed = sql::<Text>(&format!("{table}.{column}")).eq_any(&ids);
        let delete = sql::<Bool>(&format!("DELETE FROM {table} WHERE "));
        delete.bind::<Bool, _>(is_listed).run(conn)?;
    }
    Ok(())
}

/// Deletes a rehearsal. Returns false if the community is a real one, or if another instance has
/// just deleted it.
pub fn delete_rehearsal(conn: &mut Connection, id: &CommunityId) -> Result<bool> {
    let row = communities::table.find(id).filter(communities::rehearsal_of.is_not_null());
    Ok(row.count().get_result::<i64>(conn)? > 0 && delete_community(conn, id)?)
}

/// Deletes the rows with personal data of these polls, but not their files. The append-only
/// triggers must be disabled.
fn delete_personal_rows(conn: &mut Connection, ids: &[PollId]) -> Result<()> {
    let tables = "box_scans envelope_entries envelope_notes mandates memos papers box_ticks \
        opened_ballots";
    delete_from(conn, tables, "poll_id", ids)?;
    let slip_ids = slips::table.filter(slips::poll_id.eq_any(ids)).select(slips::id);
    diesel::delete(releases::table.filter(releases::slip_id.eq_any(slip_ids))).run(conn)?;
    let tables = "door_photos door_visits voter_reminders voter_requests cast_sessions \
        slip_deliveries_taken_back slip_deliveries slip_origins slip_printers slips participation \
        ballots poll_voters late_owners published_rolls";
    delete_from(conn, tables, "poll_id", ids)?;

    let notice_ids = notices::table.filter(notices::poll_id.eq_any(ids)).select(notices::id);
    diesel::delete(postings::table.filter(postings::notice_id.eq_any(notice_ids))).run(conn)?;
    delete_from(conn, "notices nominations poll_staff team_members poll_contacts", "poll_id", ids)
}

/// Deletes a poll's rows with personal data, their files, and the text of log entries about
/// individual voters. Keeps the entries' hashes, and everything that the result and its certificate
/// need.
pub fn delete_personal_data(
    conn: &mut Connection,
    community: &CommunityId,
    poll: &PollId,
) -> Result<()> {
    let mut file_owner_ids: HashSet<String> = nominations::table
        .filter(nominations::poll_id.eq(poll))
        .select(nominations::id)
        .load(conn)?
        .into_iter()
        .collect();
    let notice_ids = notices::table.filter(notices::poll_id.eq(poll)).select(notices::id);
    let poll_postings = postings::table.filter(postings::notice_id.eq_any(notice_ids));
    file_owner_ids.extend(poll_postings.select(postings::id).load::<String>(conn)?);
    let community_files: Vec<(FileId, String)> = files::table
        .filter(files::community_id.eq(community))
        .select((files::id, files::owner_id))
        .load(conn)?;

    guards::disable_triggers(conn)?;
    release_door_photos(conn, community, slice::from_ref(poll))?;
    delete_personal_rows(conn, slice::from_ref(poll))?;
    // Scans belong to the poll itself or to one of its folders, `POLL/FOLDER`.
    for (id, _) in community_files.into_iter().filter(|(_, owner)| {
        file_owner_ids.contains(owner) || owner.split('/').next() == Some(poll.as_str())
    }) {
        crate::base::file::remove(conn, &[id])?;
    }

    let is_about_voter =
        log_leaves::leaf.like(r#"%"credential":%"#).or(log_leaves::leaf.like(r#"%"type":"void"%"#));
    let leaves = log_leaves::table.filter(log_leaves::poll_id.eq(poll)).filter(is_about_voter);
    diesel::update(leaves).set(log_leaves::leaf.eq("")).run(conn)?;
    crate::voting::exact_facts::delete_superseded(conn, poll)?;

    guards::install_triggers(conn)
}

/// Replaces a poll's candidates with the JSON in `names`, and deletes the announced package, which
/// also lists them.
pub fn replace_candidates(conn: &mut Connection, poll: &PollId, names: &str) -> Result<()> {
    diesel::update(polls::table.find(poll)).set(polls::candidates.eq(names)).run(conn)?;
    delete_from(conn, "announced_packages", "poll_id", slice::from_ref(poll))
}

/// Deletes a community and all its data. The community must not have a rehearsal. Returns whether
/// it existed.
pub fn delete_community(conn: &mut Connection, id: &CommunityId) -> Result<bool> {
    let ids: Vec<PollId> =
        polls::table.filter(polls::community_id.eq(id)).select(polls::id).load(conn)?;

    guards::disable_triggers(conn)?;
    release_door_photos(conn, id, &ids)?;
    release_community(conn, id)?;

    delete_personal_rows(conn, &ids)?;
    let tables = "trustee_shares closing_signatures results counts paper_tallies paper_counts \
        photo_rules stair_reminders turnouts exact_facts older_records log_tiles log_leaves \
        restored_logs held_receipts lost_receipts logs poll_timers openings poll_keys voter_lists \
        trustee_messages trustee_seats trustee_boards candidate_strikes candidate_orders \
        candidate_draws objections poll_offices poll_steps announced_packages tie_lots term_polls \
        poll_origins poll_agendas rulings polls_without_checks";
    delete_from(conn, tables, "poll_id", &ids)?;

    let community = slice::from_ref(id);
    let tables = "polls claims sms_reports community_rules account_events";
    delete_from(conn, tables, "community_id", community)?;

    let lists: Vec<NamedListId> = named_lists::table
        .filter(named_lists::community_id.eq(id))
        .select(named_lists::id)
        .load(conn)?;
    delete_from(conn, "list_comments list_lines", "list_id", &lists)?;
    delete_from(conn, "petition_readings", "petition_id", &lists)?;
    // Cascading deletes remove `list_ends` and `list_restores` with their list, `petition_phones`
    // and `petition_tallies` with their petition, and `roll_lookups` with their unit.
    delete_from(conn, "petitions list_shares list_tables named_lists", "id", &lists)?;

    let file_ids = files::table.filter(files::community_id.eq(id)).select(files::id);
    diesel::delete(file_contents::table.filter(file_contents::id.eq_any(file_ids))).run(conn)?;
    let tables = "files codes messages official_totals roll_overlaps roll_namesakes roll_mappings \
        roll_words roll_imports roll_contacts roll_units rolls invitations memberships erasures \
        board_entries board_marks number_floors raisers issues company_staff take_downs terms \
        check_requests identity_checks time_stamps meetings duty_ticks webhooks feed_events feeds";
    delete_from(conn, tables, "community_id", community)?;
    delete_from(conn, "erasure_holds", "id", community)?;
    delete_from(conn, "stored_bytes", "community_id", community)?;
    delete_from(conn, "budget_limits sms_counts", "scope", community)?;

    diesel::delete(audit_entries::table.filter(audit_entries::chain.eq(id))).run(conn)?;
    diesel::delete(chains::table.find(id)).run(conn)?;
    let deleted_count = diesel::delete(communities::table.find(id)).execute(conn)?;

    guards::install_triggers(conn)?;
    Ok(deleted_count == 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_table_exists() {
        let conn = &mut Connection::open("sqlite::memory:").unwrap();
        crate::migrate(conn).unwrap();

        assert!(!delete_community(conn, &CommunityId::new("unknown")).unwrap());
    }
}
