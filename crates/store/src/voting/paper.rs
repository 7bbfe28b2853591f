//! Paper ballots of polls, and their count.

use crate::base::guards;
use crate::base::prelude::*;
use crate::voting::InPoll;

column_enum! {
    /// The status of a returned paper ballot.
    pub enum PaperStatus { Valid, Void, Duplicate }
}

column_enum! {
    /// Why a returned paper ballot is not counted.
    pub enum InvalidReason {
        Unsigned,
        NotTheVoter,
        Torn,
        Spoiled,
        Other,
        Late,
        Replaced,
        VotedElectronically,
        VotedOnPaper,
    }
}

impl PaperStatus {
    /// The status of a paper ballot that is invalid for `reason`; `Valid` if there is no reason.
    pub const fn from_reason(reason: Option<InvalidReason>) -> Self {
        match reason {
            None => Self::Valid,
            Some(InvalidReason::VotedElectronically | InvalidReason::VotedOnPaper) => {
                Self::Duplicate
            }
            Some(_) => Self::Void,
        }
    }
}

table! {
    /// A paper ballot with its envelope.
    pub struct Paper in papers (id) {
        /// UUIDv7.
        pub id: PaperId,
        pub poll_id: PollId,
        /// Keyed digest of the serial.
        pub digest: String,
        /// The serial, encrypted.
        pub serial: String,
        /// The voter's number; `None` until the paper ballot is issued.
        pub number: Option<i64>,
        pub issued_by: Option<AccountId>,
        pub issued_at: Option<Timestamp>,
        /// The account that handed it to the voter.
        pub handed_by: Option<AccountId>,
        pub handed_at: Option<Timestamp>,
        /// The account that received the returned paper ballot.
        pub returned_by: Option<AccountId>,
        pub returned_at: Option<Timestamp>,
        pub fate: Option<PaperStatus>,
        /// Why the paper ballot is invalid.
        pub because: Option<InvalidReason>,
        /// Index of the paper ballot's leaf in the log.
        pub log_idx: Option<i64>,
        /// Digest of the serial, in the form in which it appears in the poll's record.
        pub serial_digest: Option<String>,
        /// Name of the teller who received the paper ballot.
        pub attested_by: Option<String>,
    }
}

/// The columns that are updated when a paper ballot is returned.
#[derive(AsChangeset)]
#[diesel(table_name = papers, treat_none_as_null = true)]
pub struct PaperReturn {
    /// The account that received the returned paper ballot.
    pub returned_by: AccountId,
    pub returned_at: Timestamp,
    /// Why the paper ballot is invalid.
    pub because: Option<InvalidReason>,
    /// Index of the paper ballot's leaf in the log.
    pub log_idx: Option<i64>,
    /// Digest of the serial, in the form in which it appears in the poll's record.
    pub serial_digest: Option<String>,
    /// Name of the teller who received the paper ballot.
    pub attested_by: Option<String>,
}

table! {
    /// The progress of counting a poll's paper ballots.
    #[derive(Debug, Clone, serde::Serialize, serde::Deserialize, AsChangeset)]
    pub struct Count in paper_counts (poll_id) {
        pub poll_id: PollId,
        /// The current round, from 1.
        pub round: i64,
        /// JSON array of JSON pointers to the totals on which the tellers disagreed in the previous
        /// round.
        pub differences: String,
        /// Whether two tellers have entered the same totals.
        pub agreed: bool,
        /// SHA-256 of the scanned tally sheet.
        pub scan: Option<String>,
        /// The account that uploaded the scan.
        pub scan_by: Option<AccountId>,
        /// The text of the tally sheet, `paper.json`.
        pub sheet: Option<String>,
        /// When the sheet was sealed and logged.
        pub sealed_at: Option<Timestamp>,
        /// The restarts of the count after two tellers had already agreed, as a JSON array.
        pub begun_anew: String,
    }
}

column_enum! {
    /// How paper ballots are counted. Either each of two tellers enters them all, or one reads them
    /// aloud (唱票) while the other types.
    pub enum CountMethod { Independent, ReadAloud }
}

table! {
    /// The totals of one teller.
    pub struct Tally in paper_tallies (poll_id, round, account_id) {
        pub poll_id: PollId,
        pub round: i64,
        pub account_id: AccountId,
        pub name: String,
        pub entered_at: Timestamp,
        /// The totals as a JSON array, which is empty once the round has been superseded.
        pub content: String,
        pub method: CountMethod,
    }
}

fn in_poll(poll: &PollId) -> InPoll<'_, papers::table, papers::poll_id> {
    papers::table.filter(papers::poll_id.eq(poll))
}

/// Inserts a paper that is not issued yet.
pub fn add(conn: &mut Connection, paper: &Paper) -> Result<()> {
    diesel::insert_into(papers::table).values(paper).run(conn)
}

/// All papers of a poll, in the order in which they were printed.
pub fn all(conn: &mut Connection, poll: &PollId) -> Result<Vec<Paper>> {
    let rows = in_poll(poll).order(papers::id);
    rows.load(conn)
}

/// Returns up to `limit` paper ballots of a poll with an id greater than `after`.
pub fn page(conn: &mut Connection, poll: &PollId, after: &str, limit: i64) -> Result<Vec<Paper>> {
    let rows = in_poll(poll).filter(papers::id.gt(after)).order(papers::id).limit(limit);
    rows.load(conn)
}

/// Number of a poll's papers.
pub fn count(conn: &mut Connection, poll: &PollId) -> Result<i64> {
    in_poll(poll).count().get_result(conn)
}

/// Returns up to `limit` paper ballots that are not issued yet, in print order.
pub fn list_unused_papers(conn: &mut Connection, poll: &PollId, limit: i64) -> Result<Vec<Paper>> {
    let rows = in_poll(poll).filter(papers::number.is_null()).order(papers::id).limit(limit);
    rows.load(conn)
}

/// Returns all paper ballots of a voter, oldest first.
pub fn list_by_voter(conn: &mut Connection, poll: &PollId, number: i64) -> Result<Vec<Paper>> {
    let rows = in_poll(poll).filter(papers::number.eq(number));
    rows.order((papers::issued_at, papers::id)).load(conn)
}

/// The voter's number and the time of each paper ballot that was handed to one of these voters.
pub fn list_hand_overs(
    conn: &mut Connection,
    poll: &PollId,
    numbers: &[i64],
) -> Result<Vec<(i64, Timestamp)>> {
    if numbers.is_empty() {
        return Ok(Vec::new());
    }
    let rows = in_poll(poll).filter(papers::number.eq_any(numbers));
    let rows: Vec<(Option<i64>, Option<Timestamp>)> =
        rows.select((papers::number, papers::handed_at)).load(conn)?;
    Ok(rows.into_iter().filter_map(|(number, handed_at)| number.zip(handed_at)).collect())
}

pub fn by_id(conn: &mut Connection, id: &PaperId) -> Result<Option<Paper>> {
    papers::table.find(id).first_optional(conn)
}

pub fn by_digest(conn: &mut Connection, poll: &PollId, digest: &str) -> Result<Option<Paper>> {
    let row = in_poll(poll).filter(papers::digest.eq(digest));
    row.first_optional(conn)
}

/// Issues a paper to a voter. Returns false if it was issued already.
pub fn issue(
    conn: &mut Connection,
    id: &PaperId,
    number: i64,
    account: &AccountId,
    now: Timestamp,
) -> Result<bool> {
    let row = papers::table.find(id).filter(papers::number.is_null());
    let change =
        (papers::number.eq(number), papers::issued_by.eq(account), papers::issued_at.eq(now));
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Records that the voter received the paper. Returns false if that was recorded already.
pub fn mark_handed_over(
    conn: &mut Connection,
    id: &PaperId,
    account: &AccountId,
    now: Timestamp,
) -> Result<bool> {
    let row = papers::table.find(id).filter(papers::handed_at.is_null());
    Ok(diesel::update(row)
        .set((papers::handed_by.eq(account), papers::handed_at.eq(now)))
        .execute(conn)?
        == 1)
}

/// Records the return of an issued paper, replacing any earlier verdict on it.
pub fn mark_returned(conn: &mut Connection, id: &PaperId, change: &PaperReturn) -> Result<()> {
    let fate = papers::fate.eq(PaperStatus::from_reason(change.because));
    diesel::update(papers::table.find(id)).set((change, fate)).run(conn)
}

/// Lists the papers that were returned but do not count, by voter.
pub fn list_uncounted(conn: &mut Connection, poll: &PollId) -> Result<Vec<Paper>> {
    let rows = in_poll(poll).filter(papers::because.is_not_null());
    rows.order((papers::number, papers::id)).load(conn)
}

/// Takes an accepted paper out of the count, and frees its log entry for another paper.
pub fn set_aside(conn: &mut Connection, id: &PaperId, reason: InvalidReason) -> Result<()> {
    let change = (
        papers::fate.eq(PaperStatus::from_reason(Some(reason))),
        papers::because.eq(reason),
        papers::log_idx.eq(None::<i64>),
        papers::serial_digest.eq(None::<String>),
        papers::attested_by.eq(None::<String>),
    );
    diesel::update(papers::table.find(id)).set(change).run(conn)
}

/// Lists the papers of the voters with numbers in `from..=to` in the order of their issue, each as
/// the voter's number, whether it was handed over, and its status if it has come back.
pub fn list_issued_in_range(
    conn: &mut Connection,
    poll: &PollId,
    from: i64,
    to: i64,
) -> Result<Vec<(i64, bool, Option<PaperStatus>)>> {
    let rows = in_poll(poll).filter(papers::number.between(from, to));
    let columns = (papers::number.assume_not_null(), papers::handed_at.is_not_null(), papers::fate);
    rows.order(papers::issued_at).select(columns).load(conn)
}

/// Counts the papers that were issued and have not been returned.
pub fn count_outstanding(conn: &mut Connection, poll: &PollId) -> Result<i64> {
    let rows = in_poll(poll).filter(papers::number.is_not_null());
    rows.filter(papers::returned_at.is_null()).count().get_result(conn)
}

/// Counts the unreturned papers that an account handed out, or issued if nobody recorded a hand-out.
pub fn count_outstanding_from(
    conn: &mut Connection,
    poll: &PollId,
    account: &AccountId,
) -> Result<i64> {
    let only_issued = papers::handed_by.is_null().and(papers::issued_by.eq(account));
    let rows = in_poll(poll)
        .filter(papers::returned_at.is_null())
        .filter(papers::handed_by.eq(account).or(only_issued));
    rows.count().get_result(conn)
}

/// The state of the count, if it has begun.
pub fn find_count(conn: &mut Connection, poll: &PollId) -> Result<Option<Count>> {
    paper_counts::table.find(poll).first_optional(conn)
}

/// Stores the state of the count. `exists` says whether the row exists already.
pub fn save_count(conn: &mut Connection, count: &Count, exists: bool) -> Result<()> {
    if exists {
        diesel::update(paper_counts::table.find(&count.poll_id)).set(count).run(conn)?;
    } else {
        diesel::insert_into(paper_counts::table).values(count).run(conn)?;
    }
    Ok(())
}

/// Inserts a teller's totals. Returns `StoreError::Duplicate` if the teller already entered totals
/// in this round.
pub fn add_tally(conn: &mut Connection, tally: &Tally) -> Result<()> {
    diesel::insert_into(paper_tallies::table).values(tally).run(conn)
}

/// Erases the totals of this round and of all later ones, but keeps who entered them and when.
pub fn erase_totals_from(conn: &mut Connection, poll: &PollId, round: i64) -> Result<()> {
    let rows = paper_tallies::table
        .filter(paper_tallies::poll_id.eq(poll))
        .filter(paper_tallies::round.ge(round));

    guards::disable_triggers(conn)?;
    diesel::update(rows).set(paper_tallies::content.eq("[]")).run(conn)?;
    guards::enable_triggers(conn)
}

/// The last round in which anybody entered totals.
pub fn find_last_round(conn: &mut Connection, poll: &PollId) -> Result<Option<i64>> {
    let rows = paper_tallies::table.filter(paper_tallies::poll_id.eq(poll));
    rows.select(diesel::dsl::max(paper_tallies::round)).first(conn)
}

/// The totals entered in a round, oldest first.
pub fn tallies(conn: &mut Connection, poll: &PollId, round: i64) -> Result<Vec<Tally>> {
    let rows = paper_tallies::table
        .filter(paper_tallies::poll_id.eq(poll))
        .filter(paper_tallies::round.eq(round));
    let rows = rows.order((paper_tallies::entered_at, paper_tallies::account_id));
    rows.load(conn)
}
