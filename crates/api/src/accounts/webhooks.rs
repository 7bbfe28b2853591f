//! The webhooks of a community, which only the operator manages.

use yepiao_flows::accounts::webhooks::{self, ListedWebhook};
use yepiao_server::outside::gateway::parse_webhook_url;
use yepiao_server::prelude::*;

/// Path parameters of a webhook.
#[path_params]
struct WebhookPath {
    /// The webhook's id.
    webhook: WebhookId,
}

/// A request to create a webhook.
#[request]
struct NewWebhook {
    /// Where to post events. It must use HTTPS, unless its host is `localhost`, `127.0.0.1` or a
    /// container's name.
    #[schema(min_length = 1, max_length = 2000)]
    url: Zeroizing<String>,
}

/// A new webhook.
#[response]
struct CreatedWebhook {
    id: String,
    /// The receiver checks signatures with this secret, which begins with `whsec_`. It cannot be
    /// shown again.
    secret: String,
}

/// A webhook and the state of its deliveries.
#[response]
struct Webhook {
    id: String,
    /// The URL's scheme, host and port. The rest is not shown, because it may hold a secret.
    origin: String,
    created_at: Rfc3339,
    /// The number of events that have not been delivered yet.
    waiting: i64,
    /// Missing unless the last attempt failed.
    failure: Option<WebhookFailure>,
}

/// The failed attempts since the last delivery.
#[response]
struct WebhookFailure {
    /// Why the last attempt failed, such as `HTTP 503`.
    cause: String,
    since: Rfc3339,
    attempts: i64,
    /// Missing if the receiver has stopped the webhook by answering 410.
    retry_at: Option<Rfc3339>,
}

impl From<ListedWebhook> for Webhook {
    fn from(ListedWebhook { webhook, waiting }: ListedWebhook) -> Self {
        let failure =
            webhook.failure.zip(webhook.failing_since).map(|(cause, since)| WebhookFailure {
                cause,
                since: to_rfc3339(since),
                attempts: webhook.failures,
                retry_at: webhook.due_at.map(to_rfc3339),
            });

        Self {
            id: webhook.id.into(),
            origin: webhook.origin,
            created_at: to_rfc3339(webhook.created_at),
            waiting,
            failure,
        }
    }
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "events", {
        create_webhook: Access::operator_in_community(),
        list_webhooks: Access::operator_in_community(),
        retry_webhook: Access::operator_in_community(),
        delete_webhook: Access::operator_in_community(),
    });
}

/// Create a webhook.
///
/// The service posts each later event of the community to the URL, in order and at least once. It
/// signs them according to Standard Webhooks, and does not follow redirects.
///
/// The secret is shown once. If the response is lost, repeat the request with the same
/// `Idempotency-Key`.
#[route(POST, "/api/v1/communities/{community}/webhooks")]
#[responds(201, "The webhook and its secret", CreatedWebhook)]
fn create_webhook(call: StaffCall, body: Body<NewWebhook>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let url = parse_webhook_url(&body.read()?.url)?;
        let (id, secret) = webhooks::create(ctx, access, url)?;

        reply::json(201, &CreatedWebhook { id: id.into(), secret: secret.to_string() })
    })
}

/// List a community's webhooks.
#[route(GET, "/api/v1/communities/{community}/webhooks")]
#[responds(200, "A page, oldest first", Page<Webhook>)]
fn list_webhooks(call: StaffCall, query: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [after]) = query.parse()?;

        let fetched = webhooks::page(ctx, access, &after, limit)?;
        let key = |listed: &ListedWebhook| [listed.webhook.id.to_string()];
        reply::json(200, &Page::new(fetched, limit, key, Webhook::from))
    })
}

/// Retry a failing webhook now.
///
/// This also restarts a webhook whose receiver answered 410. Delivery continues with the event that
/// failed.
#[route(POST, "/api/v1/communities/{community}/webhooks/{webhook}/retry")]
#[responds(204, "The next attempt is due")]
fn retry_webhook(call: StaffCall, path: PathParams<WebhookPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        webhooks::retry(ctx, access, &path.webhook)?;
        Ok(reply::no_content())
    })
}

/// Delete a webhook.
///
/// Events that it has not delivered remain in the feed.
#[route(DELETE, "/api/v1/communities/{community}/webhooks/{webhook}")]
#[responds(204, "Deleted")]
fn delete_webhook(call: StaffCall, path: PathParams<WebhookPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        webhooks::delete(ctx, access, &path.webhook)?;
        Ok(reply::no_content())
    })
}
