//! SMS messages. [`yepiao_assembly::message::delivery`] defines their states. A message has at most
//! one send attempt at a time. If the result of an attempt arrives too late, it is ignored.

use yepiao_assembly::message::delivery::Failure;
use yepiao_assembly::message::kind::Kind;
use yepiao_assembly::message::quiet;
use yepiao_assembly::message::set::{Alert, Decision, TemplateSet, VOTING_OPEN};
use yepiao_assembly::message::text::{Text, Values};

use self::messages::dsl;
use crate::base::prelude::*;
use crate::{BATCH_SIZE, TextEnum, insert_many, load_in_batches, text_column};

column_enum! {
    /// The delivery status of a message.
    pub enum MessageStatus { Waiting, Sending, Accepted, Delivered, Failed }
}

/// What a message is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
pub enum Topic {
    /// A reminder to vote.
    #[serde(rename = "vote_reminder")]
    Reminder,
    /// A code, a test, or news about a slip or ballot.
    #[serde(untagged)]
    Standard(Kind),
    /// A decision on something that the recipient submitted.
    #[serde(untagged)]
    Decision(Decision),
    /// Something that staff did and that the recipient should check.
    #[serde(untagged)]
    Alert(Alert),
}

impl Topic {
    /// Verification codes are left out of the message lists and counts that staff see.
    ///
    /// All codes sent to a phone share one rate limit. Staff could otherwise request codes for a
    /// flat, see how many were sent, and infer whether its owner had requested a voting code.
    pub(crate) const HIDDEN_FROM_STAFF: Self = Self::Standard(Kind::Code);

    pub const fn purpose(self) -> quiet::Purpose {
        match self {
            Self::Standard(kind) => kind.purpose(),
            Self::Reminder | Self::Decision(_) | Self::Alert(_) => quiet::Purpose::Notice,
        }
    }

    /// The text and its values for a message that was queued with `values`. `None` if these do not
    /// fit the topic.
    pub fn select_text(self, set: TemplateSet, values: &Values) -> Option<(Text, Values)> {
        match self {
            Self::Standard(kind) => set.select(kind, values),
            Self::Reminder => Some((VOTING_OPEN, values.clone())),
            Self::Decision(decision) => Some((decision.text(), values.clone())),
            Self::Alert(alert) => Some((alert.text(), values.clone())),
        }
    }
}

impl TextEnum for Topic {
    const ALL: &'static [Self] = &[
        Self::Standard(Kind::Code),
        Self::Standard(Kind::Trial),
        Self::Standard(Kind::SlipSent),
        Self::Standard(Kind::SlipVoided),
        Self::Standard(Kind::BallotReceived),
        Self::Standard(Kind::BallotVoided),
        Self::Standard(Kind::PaperReceived),
        Self::Reminder,
        Self::Decision(Decision::ClaimConfirmed),
        Self::Decision(Decision::ClaimRejected),
        Self::Decision(Decision::NominationAccepted),
        Self::Decision(Decision::NominationRejected),
        Self::Decision(Decision::ObjectionAnswered),
        Self::Decision(Decision::LineEntered),
        Self::Decision(Decision::IssueAnswered),
        Self::Decision(Decision::RequestAnswered),
        Self::Alert(Alert::PhoneChanged),
    ];

    fn as_str(self) -> &'static str {
        match self {
            Self::Standard(kind) => kind.word(),
            Self::Reminder => "vote_reminder",
            Self::Decision(decision) => decision.text().name,
            Self::Alert(alert) => alert.text().name,
        }
    }
}

text_column!(Topic);

table! {
    pub struct Message in messages (id) {
        /// UUIDv7. It is sent to the SMS gateway with every attempt.
        pub id: MessageId,
        /// The id of the community that sends it.
        pub community_id: CommunityId,
        /// What the message is about. This selects the template.
        pub kind: Topic,
        /// Whether the message is sent before all non-urgent messages.
        pub urgent: bool,
        pub recipient: Option<String>,
        /// The encrypted phone number. It is deleted when no further send attempt will be made.
        pub phone: Option<String>,
        /// The template parameters as encrypted JSON. They are deleted together with the phone
        /// number.
        pub parameters: Option<String>,
        pub state: MessageStatus,
        /// Number of failed attempts.
        pub failures: i64,
        /// For a waiting message, the earliest time to send it. For any other message, the time of
        /// its last state change.
        pub at: Timestamp,
        /// Why sending the message failed.
        pub because: Option<Failure>,
        /// Id of the current attempt.
        pub attempt: Option<String>,
        /// When the message expires and is no longer sent.
        pub expires_at: Timestamp,
        /// When it was queued.
        pub created_at: Timestamp,
        /// The start of the latest attempt that got no response and may therefore have been
        /// accepted.
        pub unsure_since: Option<Timestamp>,
        /// Whether the message is left out of every list, count and task that staff see.
        pub unlisted: bool,
    }
}

/// The columns that describe a message's state.
pub struct State {
    pub state: MessageStatus,
    /// Number of failed attempts.
    pub failures: i64,
    /// For a waiting message, the earliest time to send it. For any other message, the time of its
    /// last state change.
    pub at: Timestamp,
    /// Why sending the message failed.
    pub reason: Option<Failure>,
}

pub fn add(conn: &mut Connection, messages: &[Message]) -> Result<()> {
    insert_many!(conn, messages::table, messages);
    Ok(())
}

pub fn by_id(conn: &mut Connection, id: &MessageId) -> Result<Option<Message>> {
    messages::table.find(id).first_optional(conn)
}

/// Returns the ids of up to `limit` due messages with the given topics and urgency, most overdue
/// first.
pub fn due_ids(
    conn: &mut Connection,
    topics: &[Topic],
    is_urgent: bool,
    now: Timestamp,
    limit: i64,
) -> Result<Vec<MessageId>> {
    if topics.is_empty() || limit == 0 {
        return Ok(Vec::new());
    }

    // This reads a single range of the index `messages_in_order`, no matter how many messages are
    // waiting.
    let rows = dsl::messages
        .filter(dsl::state.eq(MessageStatus::Waiting))
        .filter(dsl::urgent.eq(is_urgent));
    // Skip unknown topics. During an upgrade, a newer instance may queue them, and they must not
    // block other messages.
    let rows = rows
        .filter(dsl::at.le(now))
        .filter(dsl::expires_at.gt(now))
        .filter(dsl::kind.eq_any(topics));
    rows.order((dsl::at, dsl::id)).limit(limit).select(dsl::id).load(conn)
}

/// Reschedules to `at` the non-urgent messages that are due by `latest`. Messages that have failed
/// keep their backoff.
pub fn bring_forward(conn: &mut Connection, at: Timestamp, latest: Timestamp) -> Result<()> {
    let rows =
        dsl::messages.filter(dsl::state.eq(MessageStatus::Waiting)).filter(dsl::urgent.eq(false));
    let rows = rows.filter(dsl::at.gt(at)).filter(dsl::at.le(latest)).filter(dsl::failures.eq(0));
    diesel::update(rows).set(dsl::at.eq(at)).run(conn)
}

/// Claims a due message for a send attempt. If calls run concurrently, only one gets the message.
///
/// The state is compared as an expression, so that PostgreSQL uses the primary key. Without
/// statistics for this fast-growing table, PostgreSQL assumes that few messages are waiting, and
/// would scan all of them through the index on the state.
pub fn claim(
    conn: &mut Connection,
    id: &MessageId,
    now: Timestamp,
    attempt: &str,
) -> Result<Option<Message>> {
    let is_waiting = dsl::state.concat("").eq(MessageStatus::Waiting);
    let row = dsl::messages
        .find(id)
        .filter(is_waiting)
        .filter(dsl::at.le(now))
        .filter(dsl::expires_at.gt(now));
    let update = diesel::update(row)
        .set((dsl::state.eq(MessageStatus::Sending), dsl::at.eq(now), dsl::attempt.eq(attempt)))
        .returning(messages::all_columns);
    update.get_optional(conn)
}

/// Returns the message id and attempt id of up to `limit` attempts that began before `cutoff` and
/// have no result.
pub fn list_abandoned_attempts(
    conn: &mut Connection,
    cutoff: Timestamp,
    limit: i64,
) -> Result<Vec<(MessageId, Option<String>)>> {
    let rows = dsl::messages
        .filter(dsl::state.eq(MessageStatus::Sending))
        .filter(dsl::at.le(cutoff))
        .order(dsl::at)
        .limit(limit);
    rows.select((dsl::id, dsl::attempt)).load(conn)
}

/// Ends a send attempt and stores the new state, unless the row changed since `old` was read.
/// Deletes the encrypted data unless the new state is `waiting`. Returns whether the row was
/// updated. Like [`claim`], it forces a primary key lookup.
pub fn update_state(conn: &mut Connection, old: &Message, new: &State) -> Result<bool> {
    let row = dsl::messages
        .find(&old.id)
        .filter(dsl::state.concat("").eq(&old.state))
        .filter(dsl::at.eq(old.at));
    let null_text: Option<&str> = None;
    let change = (
        dsl::state.eq(new.state),
        dsl::failures.eq(new.failures),
        dsl::at.eq(new.at),
        dsl::because.eq(new.reason),
        dsl::attempt.eq(null_text),
    );

    let updated = if new.state == MessageStatus::Waiting {
        diesel::update(row).set(change).execute(conn)?
    } else {
        diesel::update(row)
            .set((change, dsl::phone.eq(null_text), dsl::parameters.eq(null_text)))
            .execute(conn)?
    };
    Ok(updated == 1)
}

/// Notes that the attempt that began at `since` may have been accepted.
pub fn mark_unsure(conn: &mut Connection, id: &MessageId, since: Timestamp) -> Result<()> {
    diesel::update(dsl::messages.find(id)).set(dsl::unsure_since.eq(since)).run(conn)
}

/// Marks expired waiting messages as failed. Returns their number.
pub fn mark_expired_as_failed(conn: &mut Connection, now: Timestamp) -> Result<usize> {
    let null_text: Option<&str> = None;
    let rows =
        dsl::messages.filter(dsl::state.eq(MessageStatus::Waiting)).filter(dsl::expires_at.le(now));
    let change = (
        dsl::state.eq(MessageStatus::Failed),
        dsl::at.eq(now),
        dsl::because.eq(Failure::Expired),
        dsl::phone.eq(null_text),
        dsl::parameters.eq(null_text),
    );
    diesel::update(rows).set(change).execute(conn)
}

/// Takes message ids and returns those of the messages that failed.
pub fn failed_ids(conn: &mut Connection, ids: &[&MessageId]) -> Result<Vec<MessageId>> {
    load_in_batches(ids, |ids| {
        let rows = dsl::messages
            .filter(dsl::id.eq_any(ids.iter().copied()))
            .filter(dsl::state.concat("").eq(MessageStatus::Failed));
        rows.select(dsl::id).load(conn)
    })
}

/// Sets the expiry time of unsent messages to `now`. The next cleanup marks them as failed.
pub fn cancel(conn: &mut Connection, ids: &[&MessageId], now: Timestamp) -> Result<()> {
    for ids in ids.chunks(BATCH_SIZE) {
        let rows = dsl::messages
            .filter(dsl::id.eq_any(ids.iter().copied()))
            .filter(dsl::expires_at.gt(now));
        let rows = rows
            .filter(dsl::state.concat("").eq_any([MessageStatus::Waiting, MessageStatus::Sending]));
        diesel::update(rows).set(dsl::expires_at.eq(now)).run(conn)?;
    }
    Ok(())
}

/// Whether a waiting message has expired, or an unfinished send attempt began before `cutoff`.
pub fn needs_cleanup(conn: &mut Connection, now: Timestamp, cutoff: Timestamp) -> Result<bool> {
    let is_expired = dsl::state.eq(MessageStatus::Waiting).and(dsl::expires_at.le(now));
    let is_abandoned = dsl::state.eq(MessageStatus::Sending).and(dsl::at.le(cutoff));
    let row = dsl::messages.filter(is_expired.or(is_abandoned)).select(dsl::id);
    Ok(row.first_optional::<String>(conn)?.is_some())
}

/// Deletes urgent messages queued before `cutoff`. They only concern one-time codes, so there is no
/// need to keep them.
pub fn delete_old_urgent(conn: &mut Connection, cutoff: Timestamp) -> Result<()> {
    let rows = dsl::messages.filter(dsl::urgent.eq(true)).filter(dsl::created_at.lt(cutoff));
    diesel::delete(rows).run(conn)
}

/// The number of messages that are waiting or being sent, and the due time of the most overdue one.
pub fn backlog(conn: &mut Connection, now: Timestamp) -> Result<(i64, Option<Timestamp>)> {
    let open =
        dsl::messages.filter(dsl::state.eq_any([MessageStatus::Waiting, MessageStatus::Sending]));
    let count = open.count().get_result(conn)?;
    let due = dsl::messages.filter(dsl::state.eq(MessageStatus::Waiting)).filter(dsl::at.le(now));
    Ok((count, due.select(diesel::dsl::min(dsl::at)).first(conn)?))
}

/// Up to `limit` listed messages of a community with an id greater than `after`, ordered by id.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    after: &str,
    limit: i64,
) -> Result<Vec<Message>> {
    let rows = messages::table.filter(dsl::community_id.eq(community)).filter(dsl::id.gt(after));
    rows.filter(dsl::unlisted.eq(false))
        .filter(dsl::kind.ne(Topic::HIDDEN_FROM_STAFF))
        .order(dsl::id)
        .limit(limit)
        .load(conn)
}

/// Counts the rows across all pages of [`page`].
pub fn count_listed(conn: &mut Connection, community: &CommunityId) -> Result<i64> {
    messages::table
        .filter(dsl::community_id.eq(community))
        .filter(dsl::unlisted.eq(false))
        .filter(dsl::kind.ne(Topic::HIDDEN_FROM_STAFF))
        .count()
        .get_result(conn)
}

/// When the oldest waiting message was queued.
pub fn oldest_waiting(conn: &mut Connection) -> Result<Option<Timestamp>> {
    dsl::messages
        .filter(dsl::state.eq(MessageStatus::Waiting))
        .select(diesel::dsl::min(dsl::created_at))
        .first(conn)
}
