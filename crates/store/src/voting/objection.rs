//! Objections (异议) to what a poll publishes.

use std::collections::BTreeMap;

use yepiao_assembly::course::Phase;

use crate::base::prelude::*;
use crate::plus_one;
use crate::voting::InPoll;
use crate::voting::poll::poll_counters;

column_enum! {
    /// The answer to an objection.
    pub enum ObjectionDecision { Upheld, Partly, Rejected }
}

// Further columns of `objections`, because diesel allows only 16 in one definition.
diesel::table! {
    #[sql_name = "objections"]
    findings (id) {
        id -> Text,
        poll_id -> Text,
        number -> BigInt,
        answered_at -> Nullable<BigInt>,
        decision -> Nullable<Text>,
        named_voters -> Text,
        miscount -> Bool,
    }
}

/// The decisions that uphold an objection. A list can use the index, unlike "not rejected".
fn upholding_decisions() -> [&'static str; 2] {
    [ObjectionDecision::Upheld.as_str(), ObjectionDecision::Partly.as_str()]
}

column_enum! {
    /// What an objection is about.
    pub enum ObjectionTopic {
        /// 名册: the objection is about the roll.
        Roll,
        /// 候选人: the objection is about the candidates.
        Candidates,
        /// 公告: the objection is about a notice.
        Notice,
        /// 我没投过: the objector is recorded as having voted, but did not.
        Ballot,
        /// 结果: the objection is about the result.
        Result,
    }
}

table! {
    #[derive(Debug)]
    pub struct Objection in objections (id) {
        /// UUIDv7.
        pub id: ObjectionId,
        pub poll_id: PollId,
        /// The objection's number, from 1, in order of arrival.
        pub number: i64,
        /// Row version, incremented on every update.
        pub version: i64,
        pub about: ObjectionTopic,
        /// The poll's state when the objection was received.
        pub state: Phase,
        /// When it arrived.
        pub at: Timestamp,
        /// The objector's masked name, such as `王**`.
        pub masked_name: String,
        /// Name, address and contact data as encrypted JSON.
        pub person: String,
        /// The encrypted text.
        pub text: String,
        /// When the objection was last answered or withdrawn. Until then, it blocks the poll.
        pub answered_at: Option<Timestamp>,
        pub decision: Option<ObjectionDecision>,
        /// A summary that can be published.
        pub summary: Option<String>,
        pub answer: Option<String>,
        /// The most people that the objection could affect. Set only for objections made after the
        /// announcement.
        pub disputed_people: Option<i64>,
        /// The largest area that the objection could affect, in 0.01 m².
        pub disputed_area: Option<i64>,
    }
}

/// What the answer to an objection establishes.
#[derive(Debug, Queryable)]
pub struct FindingRow {
    /// The numbers of the voters whose votes the answer calls into doubt, as a JSON array.
    pub named_voters: String,
    /// Whether the answer admits that the paper ballots were miscounted.
    pub miscount: bool,
}

impl Objection {
    /// When the objector withdrew it. Returns `None` if staff answered it anyway.
    pub fn withdrawn_at(&self) -> Option<Timestamp> {
        self.answered_at.filter(|_| self.decision.is_none())
    }

    /// Whether the objector has added to an unanswered objection. Only additions can increase its
    /// version.
    pub const fn has_additions(&self) -> bool {
        self.answered_at.is_none() && self.version > 1
    }
}

fn in_poll(poll: &PollId) -> InPoll<'_, objections::table, objections::poll_id> {
    objections::table.filter(objections::poll_id.eq(poll))
}

/// Reserves the next objection number. Locks the poll until the transaction ends.
pub fn reserve_next_number(conn: &mut Connection, poll: &PollId) -> Result<Option<i64>> {
    let update = diesel::update(poll_counters::table.find(poll))
        .set(poll_counters::next_objection.eq(plus_one(poll_counters::next_objection)))
        .returning(poll_counters::next_objection);
    let next: Option<i64> = update.get_optional(conn)?;
    Ok(next.map(|next| next.saturating_sub(1)))
}

pub fn add(conn: &mut Connection, objection: &Objection) -> Result<()> {
    diesel::insert_into(objections::table).values(objection).run(conn)
}

pub fn by_id(conn: &mut Connection, id: &ObjectionId) -> Result<Option<Objection>> {
    objections::table.find(id).first_optional(conn)
}

pub fn by_number(conn: &mut Connection, poll: &PollId, number: i64) -> Result<Option<Objection>> {
    let row = in_poll(poll).filter(objections::number.eq(number));
    row.first_optional(conn)
}

/// Returns a page of objections after number `after`. `answered` selects only answered or only
/// unanswered ones.
pub fn page(
    conn: &mut Connection,
    poll: &PollId,
    answered: Option<bool>,
    after: i64,
    limit: i64,
) -> Result<Vec<Objection>> {
    let rows =
        in_poll(poll).filter(objections::number.gt(after)).order(objections::number).limit(limit);
    match answered {
        None => rows.load(conn),
        Some(true) => rows.filter(objections::answered_at.is_not_null()).load(conn),
        Some(false) => rows.filter(objections::answered_at.is_null()).load(conn),
    }
}

/// Lists the objections that were upheld in full or in part, oldest first.
pub fn list_upheld(conn: &mut Connection, poll: &PollId) -> Result<Vec<Objection>> {
    let rows = in_poll(poll).filter(objections::decision.eq_any(upholding_decisions()));
    let mut rows = rows.load(conn)?;

    // With `ORDER BY`, SQLite would choose the index of numbers and read every objection.
    rows.sort_by_key(|row: &Objection| row.number);
    Ok(rows)
}

/// Maps the number of each answered or withdrawn objection to whether a miscount was admitted.
pub fn list_miscount_flags(conn: &mut Connection, poll: &PollId) -> Result<BTreeMap<i64, bool>> {
    let rows = findings::table
        .filter(findings::poll_id.eq(poll))
        .filter(findings::answered_at.is_not_null());
    let flags: Vec<(i64, bool)> = rows.select((findings::number, findings::miscount)).load(conn)?;
    Ok(flags.into_iter().collect())
}

pub fn load_finding(conn: &mut Connection, id: &ObjectionId) -> Result<FindingRow> {
    findings::table.find(id).select((findings::named_voters, findings::miscount)).first(conn)
}

/// Maps the number of each upheld objection to its finding.
pub fn list_findings(conn: &mut Connection, poll: &PollId) -> Result<BTreeMap<i64, FindingRow>> {
    let rows = findings::table
        .filter(findings::poll_id.eq(poll))
        .filter(findings::decision.eq_any(upholding_decisions()));
    let columns = (findings::number, (findings::named_voters, findings::miscount));
    Ok(rows.select(columns).load::<(i64, FindingRow)>(conn)?.into_iter().collect())
}

pub fn save_finding(conn: &mut Connection, id: &ObjectionId, finding: &FindingRow) -> Result<()> {
    let change =
        (findings::named_voters.eq(&finding.named_voters), findings::miscount.eq(finding.miscount));
    diesel::update(findings::table.find(id)).set(change).run(conn)
}

/// Stores an answer, unless the objection was changed since `objection.version`. Returns whether it
/// was stored.
pub fn save_answer(conn: &mut Connection, objection: &Objection) -> Result<bool> {
    let row =
        objections::table.find(&objection.id).filter(objections::version.eq(objection.version));
    let change = (
        objections::answered_at.eq(objection.answered_at),
        objections::decision.eq(&objection.decision),
        objections::summary.eq(&objection.summary),
        objections::answer.eq(&objection.answer),
        objections::disputed_people.eq(objection.disputed_people),
        objections::disputed_area.eq(objection.disputed_area),
        objections::version.eq(plus_one(objections::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Saves the columns that the objector can change, and increments the version. The poll must be
/// locked.
pub fn save_addition(conn: &mut Connection, objection: &Objection) -> Result<()> {
    let change = (
        objections::text.eq(&objection.text),
        objections::answer.eq(&objection.answer),
        objections::answered_at.eq(objection.answered_at),
        objections::version.eq(plus_one(objections::version)),
    );
    diesel::update(objections::table.find(&objection.id)).set(change).run(conn)
}

/// Number of unanswered objections with one of these topics.
pub fn count_unanswered(
    conn: &mut Connection,
    poll: &PollId,
    topics: &[ObjectionTopic],
) -> Result<i64> {
    let topic_names: Vec<&str> = topics.iter().map(|topic| topic.as_str()).collect();
    let rows = in_poll(poll).filter(objections::answered_at.is_null());
    rows.filter(objections::about.eq_any(topic_names)).count().get_result(conn)
}

/// The newest unanswered objections with this topic and masked name.
pub fn newest_unanswered(
    conn: &mut Connection,
    poll: &PollId,
    topic: ObjectionTopic,
    masked_name: &str,
    limit: i64,
) -> Result<Vec<Objection>> {
    let rows = in_poll(poll).filter(objections::answered_at.is_null());
    let rows =
        rows.filter(objections::about.eq(topic)).filter(objections::masked_name.eq(masked_name));
    rows.order(objections::number.desc()).limit(limit).load(conn)
}

/// Overwrites the objector's data and the text with the given encrypted values, and clears the
/// masked name and the named voters.
pub fn erase(conn: &mut Connection, id: &ObjectionId, person: &str, text: &str) -> Result<()> {
    let change = (
        objections::person.eq(person),
        objections::text.eq(text),
        objections::masked_name.eq("**"),
    );
    diesel::update(objections::table.find(id)).set(change).run(conn)?;
    diesel::update(findings::table.find(id)).set(findings::named_voters.eq("[]")).run(conn)
}
