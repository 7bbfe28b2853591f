//! Counts of polls: the encrypted sums, the trustees' submissions and the results.

use diesel::sql_types::{Bool, Text};

use crate::base::prelude::*;
use crate::plus_one;

table! {
    /// The progress of counting a poll's votes.
    #[derive(Debug, Clone)]
    pub struct Count in counts (poll_id) {
        pub poll_id: PollId,
        /// Number of submissions by trustees. Transactions update this column to lock the count's
        /// row.
        pub handed_in: i64,
        /// The signed tally sheet of the paper ballots, with exact areas.
        pub sheet: String,
        pub begun_at: Timestamp,
        /// The encrypted tally with one vote per voter, canonical JSON.
        pub people_tally: Option<String>,
        /// The encrypted tally weighted by area, canonical JSON.
        pub area_tally: Option<String>,
        /// Number of ballots in the encrypted tallies.
        pub ballots: Option<i64>,
        /// Total area of the voters whose ballots are in the encrypted tallies, in 0.01 m².
        pub area: Option<i64>,
        /// The closing statement that the trustees sign.
        pub statement: Option<String>,
        /// When the sums were computed.
        pub(crate) tallied_at: Option<Timestamp>,
        /// When the closing statement reached the required number of signatures.
        pub signed_at: Option<Timestamp>,
        /// When the required number of trustees' shares was reached.
        pub complete_at: Option<Timestamp>,
        /// JSON with the number of tallied ballots for each ID method.
        pub(crate) id_methods: Option<String>,
    }
}

/// A trustee's submission.
#[derive(Debug, Clone, Queryable)]
pub struct SubmissionRow {
    /// The trustee's number.
    pub place: i64,
    /// The trustee's signature or share, exactly as it was submitted.
    pub text: String,
    pub at: Timestamp,
}

/// The encrypted tallies (by people and by area), together with the closing statement.
#[derive(Debug, Clone, AsChangeset)]
#[diesel(table_name = counts)]
pub struct Tally {
    /// The encrypted tally with one vote per voter, canonical JSON.
    pub people_tally: String,
    /// The encrypted tally weighted by area, canonical JSON.
    pub area_tally: String,
    /// Number of ballots in the encrypted tallies.
    pub ballots: i64,
    /// Total area of the voters whose ballots are in the sums, in 0.01 m².
    pub area: i64,
    /// The closing statement that the trustees sign.
    pub statement: String,
    /// JSON with the number of tallied ballots for each ID method.
    pub id_methods: String,
}

table! {
    /// The result of a count.
    #[derive(Debug, Clone)]
    pub struct Outcome in results (poll_id) {
        pub poll_id: PollId,
        /// Number of log entries in the record.
        pub size: i64,
        /// The decrypted tally with one vote per voter, canonical JSON.
        pub people: String,
        /// The decrypted tally weighted by area, canonical JSON.
        pub area: String,
        /// The current certificate, with exact areas.
        pub certificate: String,
        /// SHA-256 of the original record as the public gets it, hexadecimal.
        pub record: String,
        pub counted_at: Timestamp,
        /// Whether the record has the revised README files, which explain what the totals can
        /// reveal.
        pub revised_readme: bool,
        /// The rulings with their exact documents, one on each line, if the result was corrected.
        pub corrections: Option<String>,
        /// SHA-256 of the record with all corrections and its supplement, once it has been written.
        pub corrected_record: Option<String>,
        /// Number of log entries that the record's supplement covers, if it has one.
        pub supplement_size: Option<i64>,
        /// The public edition of `certificate`, if the record has editions.
        pub public_certificate: Option<String>,
        /// The public certificate from before any correction, if the record has editions.
        pub public_original: Option<String>,
    }
}

impl Outcome {
    /// The text of the current `certificate.jws`, whose digest is the result code.
    pub fn published_certificate(&self) -> &str {
        self.public_certificate.as_deref().unwrap_or(&self.certificate)
    }

    /// Whether the current record differs from the original.
    pub const fn is_revised(&self) -> bool {
        self.corrections.is_some() || self.supplement_size.is_some()
    }
}

/// A poll whose count can advance without anyone's input.
#[derive(QueryableByName)]
pub struct DueCount {
    #[diesel(sql_type = Text)]
    pub poll_id: PollId,
    #[diesel(sql_type = Bool)]
    pub is_begun: bool,
    #[diesel(sql_type = Bool)]
    pub is_tallied: bool,
    #[diesel(sql_type = Bool)]
    pub is_corrected: bool,
}

const DUE_COUNTS_SQL: &str = "
    SELECT polls.id AS poll_id, counts.poll_id IS NOT NULL AS is_begun, counts.statement IS NOT NULL AS is_tallied, FALSE AS is_corrected
    FROM polls JOIN logs ON logs.poll_id = polls.id LEFT JOIN counts ON counts.poll_id = polls.id
    WHERE polls.state = 'closed' AND CASE
        WHEN counts.poll_id IS NOT NULL THEN counts.statement IS NULL OR counts.complete_at IS NOT NULL
        WHEN logs.closed_at IS NULL THEN FALSE
        ELSE EXISTS (SELECT 1 FROM paper_counts WHERE paper_counts.poll_id = polls.id AND paper_counts.sheet IS NOT NULL)
            OR (SELECT 1 FROM papers WHERE papers.poll_id = polls.id AND papers.returned_at IS NOT NULL LIMIT 1) IS NULL
    END
    UNION ALL
    SELECT poll_id, TRUE, TRUE, TRUE FROM results
    WHERE (corrections IS NOT NULL OR supplement_size IS NOT NULL) AND corrected_record IS NULL
    ORDER BY 1";

diesel::table! {
    closing_signatures (poll_id, place) {
        poll_id -> Text,
        place -> BigInt,
        signature -> Text,
        at -> BigInt,
    }
}

diesel::table! {
    trustee_shares (poll_id, place) {
        poll_id -> Text,
        place -> BigInt,
        share -> Text,
        at -> BigInt,
    }
}

/// Lists the closed polls that are not waiting for ballot boxes, a tally sheet or trustees. Also
/// lists the polls whose corrected record has not been written.
pub fn list_due(conn: &mut Connection) -> Result<Vec<DueCount>> {
    diesel::sql_query(DUE_COUNTS_SQL).load(conn)
}

#[derive(QueryableByName)]
struct MisdatedPoll {
    #[diesel(sql_type = Text)]
    poll_id: PollId,
}

const MISDATED_POLLS_SQL: &str = "
    SELECT DISTINCT logs.poll_id FROM paper_tallies JOIN logs ON logs.poll_id = paper_tallies.poll_id
    WHERE paper_tallies.entered_at < logs.closed_at AND logs.state <> 'cancelled'
        AND EXISTS (SELECT 1 FROM papers WHERE papers.poll_id = logs.poll_id)";

/// Lists the polls with totals that are dated before the log's `close` entry, except cancelled and
/// erased ones.
pub fn list_misdated(conn: &mut Connection) -> Result<Vec<PollId>> {
    let rows: Vec<MisdatedPoll> = diesel::sql_query(MISDATED_POLLS_SQL).load(conn)?;
    Ok(rows.into_iter().map(|row| row.poll_id).collect())
}

/// Starts a count. Returns `StoreError::Duplicate` if the poll already has one.
pub fn begin(conn: &mut Connection, poll: &PollId, sheet: &str, at: Timestamp) -> Result<()> {
    let row = (
        counts::poll_id.eq(poll),
        counts::handed_in.eq(0),
        counts::sheet.eq(sheet),
        counts::begun_at.eq(at),
    );
    diesel::insert_into(counts::table).values(row).run(conn)
}

pub fn find(conn: &mut Connection, poll: &PollId) -> Result<Option<Count>> {
    counts::table.find(poll).first_optional(conn)
}

/// Returns `None` before the tally, and if version 0.7.0 or earlier computed it.
pub fn find_id_methods(conn: &mut Connection, poll: &PollId) -> Result<Option<String>> {
    let row = counts::table.find(poll).select(counts::id_methods);
    Ok(row.first_optional::<Option<String>>(conn)?.flatten())
}

/// Like [`find`], but locks the count until the transaction ends.
pub fn lock(conn: &mut Connection, poll: &PollId) -> Result<Option<Count>> {
    let update = diesel::update(counts::table.find(poll))
        .set(counts::handed_in.eq(plus_one(counts::handed_in)));
    update.returning(counts::all_columns).get_optional(conn)
}

/// Stores the encrypted tallies (by people and by area). Returns false and changes nothing if they
/// were already stored.
pub fn save_tally(
    conn: &mut Connection,
    poll: &PollId,
    tally: &Tally,
    at: Timestamp,
) -> Result<bool> {
    let row = counts::table.find(poll).filter(counts::statement.is_null());
    Ok(diesel::update(row).set((tally, counts::tallied_at.eq(at))).execute(conn)? == 1)
}

/// Records that enough trustees have signed the closing statement.
pub fn mark_signed(conn: &mut Connection, poll: &PollId, at: Timestamp) -> Result<()> {
    diesel::update(counts::table.find(poll)).set(counts::signed_at.eq(at)).run(conn)
}

/// Records that enough trustees have submitted shares.
pub fn mark_complete(conn: &mut Connection, poll: &PollId, at: Timestamp) -> Result<()> {
    diesel::update(counts::table.find(poll)).set(counts::complete_at.eq(at)).run(conn)
}

/// Stores the result. Returns `StoreError::Duplicate` if a result already exists.
pub fn save_outcome(conn: &mut Connection, outcome: &Outcome) -> Result<()> {
    diesel::insert_into(results::table).values(outcome).run(conn)
}

/// Replaces the certificate, and marks the record as outdated.
pub fn supersede(
    conn: &mut Connection,
    poll: &PollId,
    certificate: &str,
    public_certificate: Option<&str>,
    corrections: &str,
) -> Result<()> {
    let change = (
        results::certificate.eq(certificate),
        results::public_certificate.eq(public_certificate),
        results::corrections.eq(corrections),
        results::corrected_record.eq(None::<String>),
    );
    diesel::update(results::table.find(poll)).set(change).run(conn)
}

/// Extends the supplement to `size` log entries, and marks the record as outdated.
pub fn extend_supplement(conn: &mut Connection, poll: &PollId, size: i64) -> Result<()> {
    let change = (results::supplement_size.eq(size), results::corrected_record.eq(None::<String>));
    diesel::update(results::table.find(poll)).set(change).run(conn)
}

pub fn save_corrected_record(conn: &mut Connection, poll: &PollId, digest: &str) -> Result<()> {
    diesel::update(results::table.find(poll)).set(results::corrected_record.eq(digest)).run(conn)
}

/// The result, if the poll is counted.
pub fn outcome(conn: &mut Connection, poll: &PollId) -> Result<Option<Outcome>> {
    results::table.find(poll).first_optional(conn)
}

/// When a poll's votes were counted. `None` until they are.
pub fn find_counted_at(conn: &mut Connection, poll: &PollId) -> Result<Option<Timestamp>> {
    results::table.find(poll).select(results::counted_at).first_optional(conn)
}

pub fn add_signature(
    conn: &mut Connection,
    poll: &PollId,
    submission: &SubmissionRow,
) -> Result<()> {
    let row = (
        closing_signatures::poll_id.eq(poll),
        closing_signatures::place.eq(submission.place),
        closing_signatures::signature.eq(&submission.text),
        closing_signatures::at.eq(submission.at),
    );
    diesel::insert_into(closing_signatures::table).values(row).run(conn)
}

/// All signatures, ordered by trustee number.
pub fn signatures(conn: &mut Connection, poll: &PollId) -> Result<Vec<SubmissionRow>> {
    let rows = closing_signatures::table
        .filter(closing_signatures::poll_id.eq(poll))
        .order(closing_signatures::place);
    let columns =
        (closing_signatures::place, closing_signatures::signature, closing_signatures::at);
    rows.select(columns).load(conn)
}

pub fn add_share(conn: &mut Connection, poll: &PollId, submission: &SubmissionRow) -> Result<()> {
    let row = (
        trustee_shares::poll_id.eq(poll),
        trustee_shares::place.eq(submission.place),
        trustee_shares::share.eq(&submission.text),
        trustee_shares::at.eq(submission.at),
    );
    diesel::insert_into(trustee_shares::table).values(row).run(conn)
}

/// All shares, ordered by trustee number.
pub fn shares(conn: &mut Connection, poll: &PollId) -> Result<Vec<SubmissionRow>> {
    let rows =
        trustee_shares::table.filter(trustee_shares::poll_id.eq(poll)).order(trustee_shares::place);
    let columns = (trustee_shares::place, trustee_shares::share, trustee_shares::at);
    rows.select(columns).load(conn)
}
