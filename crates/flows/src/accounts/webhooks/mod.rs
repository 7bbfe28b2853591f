//! Webhooks, which post a community's [events](super::events) to another system. Only the operator
//! manages them, because the service connects to whatever address they name.

pub mod delivery;

pub use yepiao_store::accounts::webhook::Webhook;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use rand_core::Rng as _;
use yepiao_store::accounts::{feed, webhook};

use crate::accounts::prelude::*;

const SEALED_COLUMN: &str = "webhooks.sealed";
/// Standard Webhooks marks a symmetric secret with this prefix.
const SECRET_PREFIX: &str = "whsec_";

/// A URL that the service may post to.
pub struct WebhookUrl {
    /// The whole URL, whose path or query may hold a secret.
    pub full: Zeroizing<String>,
    /// The scheme, host and port, which may be shown.
    pub origin: String,
}

/// Where events are posted, and the key that signs them.
#[derive(Serialize, Deserialize)]
pub struct Endpoint {
    pub url: Zeroizing<String>,
    pub key: Zeroizing<[u8; 32]>,
}

/// A webhook with the number of events that it has not delivered yet.
pub struct ListedWebhook {
    pub webhook: Webhook,
    pub waiting: i64,
}

impl ListedWebhook {
    fn new(webhook: Webhook, last_position: i64) -> Self {
        Self { waiting: last_position.saturating_sub(webhook.delivered_position), webhook }
    }
}

/// Creates a webhook for all later events, and returns it with its secret.
pub fn create(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    url: WebhookUrl,
) -> Result<(WebhookId, Zeroizing<String>)> {
    let id: WebhookId = ctx.new_id();
    let mut endpoint = Endpoint { url: url.full, key: Zeroizing::default() };
    ctx.rng.fill_bytes(endpoint.key.as_mut_slice());

    let row = Webhook {
        sealed: ctx.vault.seal_json(ctx.rng, StorageLocation(SEALED_COLUMN, &id), &endpoint)?,
        id,
        community_id: access.community().clone(),
        origin: url.origin,
        created_at: ctx.now,
        delivered_position: feed::last_position(ctx.conn, access.community())?,
        due_at: Some(ctx.now),
        attempts: 0,
        leased_until: None,
        failures: 0,
        failing_since: None,
        failure: None,
    };
    webhook::add(ctx.conn, &row)?;
    record(ctx, access, Action::WebhookCreated, &row)?;

    let mut secret = Zeroizing::new(SECRET_PREFIX.to_owned());
    STANDARD.encode_string(endpoint.key.as_slice(), &mut secret);
    Ok((row.id, secret))
}

/// Returns up to `limit` webhooks with an id greater than `after`.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    after: &str,
    limit: i64,
) -> Result<Vec<ListedWebhook>> {
    let rows = webhook::page(ctx.conn, access.community(), after, limit)?;
    let last_position = feed::last_position(ctx.conn, access.community())?;

    Ok(rows.into_iter().map(|row| ListedWebhook::new(row, last_position)).collect())
}

/// Ends the pause after a failure, or starts a webhook again that its receiver has stopped.
pub fn retry(ctx: &mut Context<'_>, access: &CommunityAccess, id: &WebhookId) -> Result<()> {
    let row = get(ctx, access, id)?;

    webhook::set_due_time(ctx.conn, id, ctx.now)?;
    record(ctx, access, Action::WebhookRetried, &row)
}

pub fn delete(ctx: &mut Context<'_>, access: &CommunityAccess, id: &WebhookId) -> Result<()> {
    let row = get(ctx, access, id)?;

    webhook::delete(ctx.conn, id)?;
    record(ctx, access, Action::WebhookDeleted, &row)
}

fn get(ctx: &mut Context<'_>, access: &CommunityAccess, id: &WebhookId) -> Result<Webhook> {
    let row = webhook::by_id(ctx.conn, id)?;

    row.filter(|row| row.community_id == *access.community()).ok_or(Error::NotFound)
}

/// Writes to the community's own audit log, so that its chair can see who receives its events.
fn record(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    action: Action,
    row: &Webhook,
) -> Result<()> {
    let details = [("origin", row.origin.as_str().into())];

    audit::record_in_community(ctx, access, action, &row.id, &details)
}
