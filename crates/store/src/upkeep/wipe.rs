//! Permanently deletes the personal data of a poll, or a community with all its data.
//! `yepiao_flows::upkeep::retention` decides when this happens.

use std::collections::HashSet;

use crate::base::guards;
use crate::base::prelude::*;
use crate::base::schema::{
    account_events, announced_packages, audit_entries, ballots, board_entries, board_marks,
    box_scans, box_ticks, budget_limits, candidate_draws, candidate_orders, candidate_strikes,
    cast_sessions, chains, check_requests, claims, closing_signatures, codes, communities,
    community_rules, company_staff, counts, door_photos, door_visits, duty_ticks, envelope_entries,
    envelope_notes, erasure_holds, erasures, exact_facts, feed_events, feeds, file_contents, files,
    held_receipts, identity_checks, invitations, issues, late_owners, list_comments, list_lines,
    list_shares, list_tables, log_leaves, log_tiles, logs, lost_receipts, mandates, meetings,
    memberships, memos, messages, named_lists, nominations, notices, number_floors, objections,
    official_totals, older_records, opened_ballots, openings, paper_counts, paper_tallies, papers,
    participation, petition_readings, petitions, photo_rules, poll_agendas, poll_contacts,
    poll_keys, poll_offices, poll_origins, poll_staff, poll_steps, poll_timers, poll_voters, polls,
    polls_without_checks, postings, published_rolls, raisers, releases, restored_logs, results,
    roll_contacts, roll_imports, roll_mappings, roll_namesakes, roll_overlaps, roll_units,
    roll_words, rolls, rulings, slip_deliveries, slip_deliveries_taken_back, slip_origins,
    slip_printers, slips, sms_counts, sms_reports, stair_reminders, stored_bytes, take_downs,
    team_members, term_polls, terms, tie_lots, time_stamps, trustee_boards, trustee_messages,
    trustee_seats, trustee_shares, turnouts, voter_lists, voter_reminders, voter_requests,
    webhooks,
};
use crate::base::stored_bytes::{release_community, release_door_photos};
use crate::ids::{CommunityId, FileId, NamedListId, PollId};
use crate::{Connection, Result};

/// Deletes from each listed table the rows that belong to the given polls or community.
macro_rules! delete {
    ($conn:expr, $column:ident = $ids:expr, [$($table:ident),* $(,)?]) => {
        $(diesel::delete($table::table.filter($table::$column.eq_any($ids))).execute($conn)?;)*
    };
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
    // Tables with foreign keys are listed before the tables they reference.
    delete!(
        conn,
        poll_id = ids,
        [box_scans, envelope_entries, envelope_notes, mandates, memos, papers]
    );
    delete!(conn, poll_id = ids, [box_ticks, opened_ballots]);
    let slip_ids = slips::table.filter(slips::poll_id.eq_any(ids)).select(slips::id);
    diesel::delete(releases::table.filter(releases::slip_id.eq_any(slip_ids))).execute(conn)?;
    delete!(
        conn,
        poll_id = ids,
        [door_photos, door_visits, voter_reminders, voter_requests, cast_sessions]
    );
    delete!(
        conn,
        poll_id = ids,
        [slip_deliveries_taken_back, slip_deliveries, slip_origins, slip_printers, slips]
    );
    delete!(
        conn,
        poll_id = ids,
        [participation, ballots, poll_voters, late_owners, published_rolls]
    );

    let notice_ids = notices::table.filter(notices::poll_id.eq_any(ids)).select(notices::id);
    diesel::delete(postings::table.filter(postings::notice_id.eq_any(notice_ids))).execute(conn)?;
    delete!(conn, poll_id = ids, [notices, nominations, poll_staff, team_members, poll_contacts]);
    Ok(())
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
    file_owner_ids.extend(
        postings::table
            .filter(postings::notice_id.eq_any(notice_ids))
            .select(postings::id)
            .load::<String>(conn)?,
    );
    let community_files: Vec<(FileId, String)> = files::table
        .filter(files::community_id.eq(community))
        .select((files::id, files::owner_id))
        .load(conn)?;

    guards::disable_triggers(conn)?;
    release_door_photos(conn, community, std::slice::from_ref(poll))?;
    delete_personal_rows(conn, std::slice::from_ref(poll))?;
    // Scans belong to the poll itself or to one of its folders, `POLL/FOLDER`.
    for (id, _) in community_files.into_iter().filter(|(_, owner)| {
        file_owner_ids.contains(owner) || owner.split('/').next() == Some(poll.as_str())
    }) {
        crate::base::file::remove(conn, &[id])?;
    }

    let is_about_voter =
        log_leaves::leaf.like(r#"%"credential":%"#).or(log_leaves::leaf.like(r#"%"type":"void"%"#));
    let leaves = log_leaves::table.filter(log_leaves::poll_id.eq(poll)).filter(is_about_voter);
    diesel::update(leaves).set(log_leaves::leaf.eq("")).execute(conn)?;
    crate::voting::exact_facts::delete_superseded(conn, poll)?;

    guards::install_triggers(conn)
}

/// Replaces a poll's candidates with the JSON in `names`, and deletes the announced package, which
/// also lists them.
pub fn replace_candidates(conn: &mut Connection, poll: &PollId, names: &str) -> Result<()> {
    diesel::update(polls::table.find(poll)).set(polls::candidates.eq(names)).execute(conn)?;
    delete!(conn, poll_id = [poll], [announced_packages]);
    Ok(())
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
    delete!(
        conn,
        poll_id = &ids,
        [trustee_shares, closing_signatures, results, counts, paper_tallies, paper_counts]
    );
    delete!(conn, poll_id = &ids, [photo_rules, stair_reminders, turnouts]);
    delete!(conn, poll_id = &ids, [exact_facts, older_records, log_tiles, log_leaves]);
    delete!(
        conn,
        poll_id = &ids,
        [restored_logs, held_receipts, lost_receipts, logs, poll_timers, openings, poll_keys]
    );
    delete!(conn, poll_id = &ids, [voter_lists, trustee_messages, trustee_seats, trustee_boards]);
    delete!(
        conn,
        poll_id = &ids,
        [candidate_strikes, candidate_orders, candidate_draws, objections, poll_offices]
    );
    delete!(conn, poll_id = &ids, [poll_steps, announced_packages, tie_lots, term_polls]);
    delete!(conn, poll_id = &ids, [poll_origins, poll_agendas, rulings]);
    delete!(conn, poll_id = &ids, [polls_without_checks]);

    let community = [id];
    delete!(conn, community_id = community, [polls, claims, sms_reports, community_rules]);
    delete!(conn, community_id = community, [account_events]);

    let lists: Vec<NamedListId> = named_lists::table
        .filter(named_lists::community_id.eq(id))
        .select(named_lists::id)
        .load(conn)?;
    delete!(conn, list_id = &lists, [list_comments, list_lines]);
    delete!(conn, petition_id = &lists, [petition_readings]);
    // Cascading deletes remove `list_ends` and `list_restores` with their list, `petition_phones`
    // and `petition_tallies` with their petition, and `roll_lookups` with their unit.
    delete!(conn, id = &lists, [petitions, list_shares, list_tables, named_lists]);

    let file_ids = files::table.filter(files::community_id.eq(id)).select(files::id);
    diesel::delete(file_contents::table.filter(file_contents::id.eq_any(file_ids)))
        .execute(conn)?;
    delete!(
        conn,
        community_id = community,
        [
            files,
            codes,
            messages,
            official_totals,
            roll_overlaps,
            roll_namesakes,
            roll_mappings,
            roll_words,
            roll_imports,
            roll_contacts
        ]
    );
    delete!(
        conn,
        community_id = community,
        [roll_units, rolls, invitations, memberships, erasures, board_entries]
    );
    delete!(
        conn,
        community_id = community,
        [board_marks, number_floors, raisers, issues, company_staff, take_downs]
    );
    delete!(conn, community_id = community, [terms, check_requests, identity_checks]);
    delete!(conn, community_id = community, [time_stamps, meetings, duty_ticks]);
    delete!(conn, community_id = community, [webhooks, feed_events, feeds]);
    delete!(conn, id = community, [erasure_holds]);
    delete!(conn, community_id = community, [stored_bytes]);
    delete!(conn, scope = community, [budget_limits, sms_counts]);

    diesel::delete(audit_entries::table.filter(audit_entries::chain.eq(id))).execute(conn)?;
    diesel::delete(chains::table.find(id)).execute(conn)?;
    let deleted_count = diesel::delete(communities::table.find(id)).execute(conn)?;

    guards::install_triggers(conn)?;
    Ok(deleted_count == 1)
}
