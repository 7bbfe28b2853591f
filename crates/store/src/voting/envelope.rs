//! Envelopes that were seen but not recorded, the box in which each envelope was found, and the
//! notes about envelopes that go into the poll's record.

use crate::base::prelude::*;

column_enum! {
    /// The teller's judgement of an envelope before it goes into the box.
    pub enum EnvelopeVerdict {
        /// The envelope is closed and signed, and the person who returned it is entitled to do so.
        Valid = "sound",
        /// Valid, and signed by the voter in person, although the voter has a proxy or guardian.
        ByVoter,
        /// Valid, and signed by a proxy or guardian.
        ByAgent,
        /// 未签名: not signed.
        Unsigned,
        /// 不是本人或代理人交的: not returned by the voter or a proxy.
        NotTheVoter,
        /// 封口破损: the seal is broken.
        Torn,
        /// 写错、污损: spoiled; the voter wants another paper.
        Spoiled,
        /// The envelope has some other defect.
        Other,
    }
}

table! {
    /// An envelope that a teller has seen, but that could not be recorded yet.
    pub struct Entry in envelope_entries (paper_id, account_id) {
        pub paper_id: PaperId,
        pub account_id: AccountId,
        pub poll_id: PollId,
        pub name: String,
        /// The teller's judgement.
        pub envelope: EnvelopeVerdict,
        pub received_at: Timestamp,
        /// The box that was already full. Stored entries from an offline form have none.
        pub box_name: Option<String>,
    }
}

diesel::table! {
    envelope_notes (poll_id, log_idx) {
        poll_id -> Text,
        log_idx -> BigInt,
        document -> Text,
    }
}

/// Stores a teller's entry. It replaces that teller's earlier entry for the same envelope.
pub fn save_entry(conn: &mut Connection, entry: &Entry) -> Result<()> {
    diesel::delete(envelope_entries::table.find((&entry.paper_id, &entry.account_id))).run(conn)?;
    diesel::insert_into(envelope_entries::table).values(entry).run(conn)
}

/// All pending entries of a poll.
pub fn entries(conn: &mut Connection, poll: &PollId) -> Result<Vec<Entry>> {
    let rows = envelope_entries::table
        .filter(envelope_entries::poll_id.eq(poll))
        .order((envelope_entries::paper_id, envelope_entries::account_id));
    rows.load(conn)
}

/// Deletes the tellers' entries for a paper ballot.
pub fn remove_entries(conn: &mut Connection, paper: &PaperId) -> Result<()> {
    diesel::delete(envelope_entries::table.filter(envelope_entries::paper_id.eq(paper))).run(conn)
}

/// Inserts the note about the paper ballot at log index `idx`.
pub fn add_note(conn: &mut Connection, poll: &PollId, idx: i64, document: &str) -> Result<()> {
    let row = (
        envelope_notes::poll_id.eq(poll),
        envelope_notes::log_idx.eq(idx),
        envelope_notes::document.eq(document),
    );
    diesel::insert_into(envelope_notes::table).values(row).run(conn)
}

/// A poll's notes in the order of the log.
pub fn notes(conn: &mut Connection, poll: &PollId) -> Result<Vec<String>> {
    envelope_notes::table
        .filter(envelope_notes::poll_id.eq(poll))
        .order(envelope_notes::log_idx)
        .select(envelope_notes::document)
        .load(conn)
}

table! {
    /// An envelope that was taken out of a ballot box.
    pub struct BoxScan in box_scans (paper_id) {
        pub paper_id: PaperId,
        pub poll_id: PollId,
        pub box_name: String,
        /// Whether the envelope had already been recorded before it went into the box.
        pub was_recorded: bool,
        pub scanned_at: Timestamp,
    }
}

pub fn add_scan(conn: &mut Connection, scan: &BoxScan) -> Result<()> {
    diesel::insert_into(box_scans::table).values(scan).run(conn)
}

pub fn find_scan(conn: &mut Connection, paper: &PaperId) -> Result<Option<BoxScan>> {
    box_scans::table.find(paper).first_optional(conn)
}

pub fn list_scans(conn: &mut Connection, poll: &PollId) -> Result<Vec<BoxScan>> {
    let rows = box_scans::table.filter(box_scans::poll_id.eq(poll));
    rows.load(conn)
}

pub fn count_scans(conn: &mut Connection, poll: &PollId, box_name: &str) -> Result<i64> {
    let rows = box_scans::table
        .filter(box_scans::poll_id.eq(poll))
        .filter(box_scans::box_name.eq(box_name));
    rows.count().get_result(conn)
}
