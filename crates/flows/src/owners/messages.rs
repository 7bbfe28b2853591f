//! The SMS queue. Each message is stored with the allocation ([`sms_budget`]) that it is charged
//! to, and is later dequeued by [`sending`](super::sending).
//!
//! The phone number and template values are encrypted in the row. They are deleted once the gateway
//! accepts the message or no more attempts will be made. The row then keeps only the time and the
//! recipient's id. For a built-in provider, `sms_reports` keeps the number until the delivery
//! report has come.
//!
//! A bad message never affects other messages or the transaction that queues it. A message that
//! cannot be built is stored as failed. A message that cannot be read is postponed, and the next
//! one is sent. Every failure is logged and shown to staff in the list of messages, except for
//! those of petitions.

use yepiao_assembly::message::delivery::{Delivery, Failure};
use yepiao_assembly::message::kind::Kind;
use yepiao_assembly::message::phone::takes_sms;
use yepiao_assembly::message::quiet;
use yepiao_assembly::message::set::{Decision, TemplateSet};
use yepiao_assembly::message::text::Values;
use yepiao_assembly::spelling::phone_search::find_mobile;
use yepiao_store::TextEnum;
use yepiao_store::accounts::{account, community};
use yepiao_store::base::stored_bytes;
use yepiao_store::owners::code::{self, RateLimit};
pub use yepiao_store::owners::message::Topic;
use yepiao_store::owners::message::{self, MessageStatus, State};
use yepiao_store::owners::sms_count::PETITION_SHARES;

use crate::accounts::me;
use crate::accounts::prelude::*;
use crate::owners::send_times;
use crate::owners::sms_budget::{self, Share};

pub(crate) const PHONE_COLUMN: &str = "messages.phone";
/// The column that stores a message's encrypted template values.
pub(crate) const PARAMETERS_COLUMN: &str = "messages.parameters";

/// How long messages other than one-time codes may wait to be sent.
const MESSAGE_TTL: TimeDelta = TimeDelta::days(3);
/// Limits a community's test messages, which cost money and can go to any number that the caller
/// saves in their account. The interval is negative to tolerate clock skew between instances.
const TEST_MESSAGE_LIMIT: RateLimit =
    RateLimit { max: 5, period: TimeDelta::hours(1), min_interval: TimeDelta::hours(-1) };
/// A sample sender name (SMS signature) and host. They are used to check that a message's values
/// are valid for its template.
const SAMPLE_SIGNATURE_AND_HOST: [&str; 2] = ["业主大会", "localhost"];

/// The default SMS allocation for a topic. Codes and petition messages specify their own.
const fn budget_share(topic: Topic) -> Share {
    match topic {
        Topic::Standard(Kind::BallotReceived | Kind::BallotVoided | Kind::PaperReceived)
        | Topic::Alert(_) => Share::Warnings,
        Topic::Standard(_) | Topic::Reminder | Topic::Decision(_) => Share::Notices,
    }
}

/// The kinds of message that the configured provider supports. Others are not queued.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Coverage {
    /// No provider is configured.
    Nothing,
    /// The provider sends nothing but one-time codes.
    CodesOnly,
    Everything,
}

impl Coverage {
    /// Whether any SMS can be sent.
    pub const fn is_available(self) -> bool {
        !matches!(self, Self::Nothing)
    }

    pub const fn includes(self, topic: Topic) -> bool {
        match self {
            Self::Nothing => false,
            Self::CodesOnly => matches!(topic, Topic::Standard(Kind::Code)),
            Self::Everything => true,
        }
    }

    /// Fails if the provider only sends codes. Call this before an action that depends on a notice.
    pub(crate) fn check_sends_notices(self) -> Result<(), Refusal> {
        if self == Self::CodesOnly { Err(Refusal::SmsCodesOnly) } else { Ok(()) }
    }
}

/// A message to be queued.
pub struct NewMessage<'m> {
    /// What the message is about. This selects the template.
    pub kind: Topic,
    /// The recipient's phone number, or `None` if none of their numbers is usable. If the number
    /// cannot receive SMS, the message is stored as failed.
    pub phone: Option<&'m str>,
    /// The values to insert into the message's template.
    pub values: &'m [(&'static str, &'m str)],
    /// The recipient's id; `None` if the stored row must not reveal it.
    pub recipient: Option<&'m str>,
    /// The earliest time at which the message may be sent; 0 means immediately.
    pub(crate) not_before: Timestamp,
    /// When the message expires; at most three days from now.
    pub expires_at: Option<Timestamp>,
}

impl<'m> NewMessage<'m> {
    /// Builds a message that has no template values. Its stored row does not reveal the recipient.
    pub(crate) const fn without_values(kind: Kind, phone: Option<&'m str>) -> Self {
        Self::about(Topic::Standard(kind), phone)
    }

    /// Like [`Self::without_values`], for any topic.
    pub(crate) const fn about(kind: Topic, phone: Option<&'m str>) -> Self {
        Self {
            kind,
            phone,
            values: &[],
            recipient: None,
            not_before: Timestamp::EPOCH,
            expires_at: None,
        }
    }

    /// A reminder to vote, which expires when the voting ends.
    pub const fn reminder(phone: Option<&'m str>, ends_at: Option<Timestamp>) -> Self {
        Self { expires_at: ends_at, ..Self::about(Topic::Reminder, phone) }
    }
}

/// Queues a message and returns its id. It is sent immediately, except that non-urgent messages are
/// not sent at night. A message that the provider cannot send is refused.
pub fn queue(
    ctx: &mut Context<'_>,
    community_id: &CommunityId,
    new: &NewMessage<'_>,
) -> Result<MessageId> {
    // API clients may ask for a message before a provider is configured. It waits until it expires.
    let coverage = if ctx.sms.is_available() { ctx.sms } else { Coverage::Everything };

    queue_covered(ctx, community_id, std::slice::from_ref(new), coverage)?
        .pop()
        .ok_or_else(|| Refusal::SmsCodesOnly.into())
}

/// Notifies someone of the decision on their submission. `contact` is free text. If it contains no
/// mobile number, nothing is queued, because the person prefers to be contacted another way.
pub(crate) fn notify_of_decision(
    ctx: &mut Context<'_>,
    community_id: &CommunityId,
    decision: Decision,
    contact: &str,
    values: &[(&'static str, &str)],
) -> Result<()> {
    if let Some(phone) = find_mobile(contact).map(Zeroizing::new) {
        let kind = Topic::Decision(decision);
        let new = NewMessage { values, ..NewMessage::about(kind, Some(phone.as_str())) };
        queue_all(ctx, community_id, &[new])?;
    }
    Ok(())
}

/// Queues those messages that the provider covers, and returns their ids. Those that cannot be
/// sent for another reason are stored as failed.
pub(crate) fn queue_all(
    ctx: &mut Context<'_>,
    community_id: &CommunityId,
    new: &[NewMessage<'_>],
) -> Result<Vec<MessageId>> {
    let coverage = ctx.sms;
    queue_covered(ctx, community_id, new, coverage)
}

fn queue_covered(
    ctx: &mut Context<'_>,
    community_id: &CommunityId,
    new: &[NewMessage<'_>],
    coverage: Coverage,
) -> Result<Vec<MessageId>> {
    let community = community::by_id(ctx.conn, community_id)?.ok_or(Error::NotFound)?;
    let covered = new.iter().filter(|new| coverage.includes(new.kind));
    let rows: Vec<_> = covered.map(|new| build_row(ctx, &community, new)).collect();
    message::add(ctx.conn, &rows)?;

    for batch in rows.chunk_by(|a, b| budget_share(a.kind) == budget_share(b.kind)) {
        let share = batch.first().map_or(Share::Notices, |row| budget_share(row.kind));
        sms_budget::assign(ctx, &community, batch, share)?;
    }
    Ok(rows.into_iter().map(|row| row.id).collect())
}

/// Queues a petition message. It is hidden from all staff lists, counts and tasks, because its
/// timestamp alone could reveal who signed.
pub(crate) fn queue_unlisted(
    ctx: &mut Context<'_>,
    community_id: &CommunityId,
    new: &NewMessage<'_>,
) -> Result<()> {
    let community = community::by_id(ctx.conn, community_id)?.ok_or(Error::NotFound)?;
    queue_from_share(ctx, &community, new, Share::Petitions)
}

/// Queues a message charged to the given allocation, if the provider supports it.
pub(super) fn queue_from_share(
    ctx: &mut Context<'_>,
    community: &Community,
    new: &NewMessage<'_>,
    share: Share,
) -> Result<()> {
    if ctx.sms.includes(new.kind) {
        let rows = [message::Message {
            unlisted: PETITION_SHARES.contains(&share),
            ..build_row(ctx, community, new)
        }];
        message::add(ctx.conn, &rows)?;
        sms_budget::assign(ctx, community, &rows, share)?;
    }
    Ok(())
}

/// The earliest time at which a message of this kind would be sent if it were queued now. At night,
/// a message is sent only if the recipient asked for it.
pub(crate) fn earliest_send_time(
    ctx: &Context<'_>,
    community: &Community,
    kind: Kind,
) -> Timestamp {
    send_times::send_at(kind.purpose(), ctx.now, communities::utc_offset(&community.time_zone))
}

/// Cancels an unsent message. Returns true only if the message will certainly not arrive. (A
/// running or failed attempt may still have delivered it.)
pub fn cancel(ctx: &mut Context<'_>, id: &MessageId) -> Result<bool> {
    message::cancel(ctx.conn, &[id], ctx.now)?;
    let row = message::by_id(ctx.conn, id)?.or_inconsistent(id, "does not exist")?;
    Ok(match (row.state, row.because) {
        (_, Some(Failure::Refused | Failure::Undeliverable)) => true,
        (MessageStatus::Waiting, _) | (_, Some(Failure::Expired)) => row.failures == 0,
        _ => false,
    })
}

/// Builds the row of a message. A message that cannot be sent gets a row too, marked as failed.
fn build_row(
    ctx: &mut Context<'_>,
    community: &Community,
    new: &NewMessage<'_>,
) -> message::Message {
    let id = ctx.new_id();
    let latest_at = ctx.now + MESSAGE_TTL;
    let offset = communities::utc_offset(&community.time_zone);
    let earliest_at = send_times::send_at(new.kind.purpose(), ctx.now, offset);
    let (sealed, delivery) = match seal_message(ctx, &id, new) {
        Ok(sealed) => (Some(sealed), Delivery::new(earliest_at.max(new.not_before).as_millis())),
        Err(reason) => (None, Delivery::Failed { at: ctx.now.as_millis(), because: reason }),
    };
    log_failure(&id, new.kind, delivery);

    let (phone, parameters) = sealed.unzip();
    let State { state, failures, at, reason } = to_stored_state(delivery);
    message::Message {
        community_id: community.id.clone(),
        kind: new.kind,
        urgent: new.kind.purpose() == quiet::Purpose::Asked,
        recipient: new.recipient.map(str::to_owned),
        phone,
        parameters,
        state,
        failures,
        at,
        because: reason,
        attempt: None,
        expires_at: new.expires_at.unwrap_or(latest_at).min(latest_at),
        created_at: ctx.now,
        unsure_since: None,
        unlisted: false,
        id,
    }
}

/// Encrypts a new message's phone number and values, or returns why it cannot be sent.
fn seal_message(
    ctx: &mut Context<'_>,
    id: &MessageId,
    new: &NewMessage<'_>,
) -> Result<(String, String), Failure> {
    let phone = new.phone.and_then(|phone| fields::phone(phone).ok()).map(Zeroizing::new);
    let phone = phone.filter(|phone| takes_sms(phone)).ok_or(Failure::Undeliverable)?;
    let values: Values = new
        .values
        .iter()
        .map(|(name, value)| ((*name).to_owned(), Zeroizing::new((*value).to_owned())))
        .collect();

    let [signature, host] = SAMPLE_SIGNATURE_AND_HOST;
    let (text, text_values) =
        new.kind.select_text(TemplateSet::WithLink, &values).ok_or(Failure::Refused)?;
    text.template(signature, host)
        .and_then(|template| template.render(&text_values))
        .map_err(|_| Failure::Refused)?;

    let log_and_refuse = |error: InternalError| {
        tracing::error!(%error, "a message cannot be sealed");
        Failure::Refused
    };
    let phone = ctx
        .vault
        .seal(ctx.rng, StorageLocation(PHONE_COLUMN, id), phone.as_bytes())
        .map_err(|error| log_and_refuse(error.into()))?;
    Ok((
        phone,
        ctx.vault
            .seal_json(ctx.rng, StorageLocation(PARAMETERS_COLUMN, id), &plain_values(&values))
            .map_err(log_and_refuse)?,
    ))
}

/// Logs that a message has failed permanently. The phone number and text are not logged.
pub(super) fn log_failure(id: &MessageId, topic: Topic, delivery: Delivery) {
    if let Some(reason) = to_stored_state(delivery).reason {
        tracing::warn!(
            id = id.as_str(),
            template = topic.as_str(),
            reason = reason.as_str(),
            "a message to a phone failed"
        );
    }
}

fn plain_values(values: &Values) -> BTreeMap<&str, &str> {
    values.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect()
}

/// Sends a test message to the caller's own phone.
pub fn send_test_message(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<message::Message> {
    let account_id = &access.caller().account;
    let row = account::by_id(ctx.conn, account_id)?.ok_or(Refusal::NoPhone)?;
    let phone = me::open_phone(ctx, &row)?.ok_or(Refusal::NoPhone)?;

    let payer = stored_bytes::find_payer(ctx.conn, access.community())?;
    let key = ctx.vault.keyed_digest("test_messages", &[payer.as_str()]);
    if let Some(until) = code::consume_rate_limit(ctx.conn, &key, ctx.now, TEST_MESSAGE_LIMIT)? {
        return Err(Refusal::TestMessagesSpent { until }.into());
    }

    let new = NewMessage {
        recipient: Some(account_id),
        ..NewMessage::without_values(Kind::Trial, Some(&phone))
    };
    let id = queue(ctx, access.community(), &new)?;
    audit::record_in_community(ctx, access, Action::MessageTried, &id, &[])?;
    message::by_id(ctx.conn, &id)?.or_inconsistent(&id, "does not exist")
}

/// Returns a page of the community's messages, ordered by id. It shows their states, but no phone
/// numbers or message content.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    after: &str,
    limit: i64,
) -> Result<Vec<message::Message>> {
    Ok(message::page(ctx.conn, access.community(), after, limit)?)
}

pub(super) fn to_stored_state(delivery: Delivery) -> State {
    let new_state = |state, failures: u32, at, reason| State {
        state,
        failures: failures.into(),
        at: Timestamp::from_millis(at),
        reason,
    };
    match delivery {
        Delivery::Waiting { failed, at } => new_state(MessageStatus::Waiting, failed, at, None),
        Delivery::Sending { failed, since } => {
            new_state(MessageStatus::Sending, failed, since, None)
        }
        Delivery::Accepted { at } => new_state(MessageStatus::Accepted, 0, at, None),
        Delivery::Delivered { at } => new_state(MessageStatus::Delivered, 0, at, None),
        Delivery::Failed { at, because } => new_state(MessageStatus::Failed, 0, at, Some(because)),
    }
}
