//! The request that the service sends to a webhook.

use utoipa::ToSchema as _;
use utoipa::openapi::path::{HttpMethod, OperationBuilder};
use utoipa::openapi::request_body::RequestBodyBuilder;
use utoipa::openapi::{
    Content, PathItem, Paths, PathsBuilder, Ref, Required, Response, SecurityRequirement,
};

use super::header_param;
use crate::views::events::FeedEvent;

const DESCRIPTION: &str = "\
Yepiao posts each event of a community to its webhooks, in order, according to \
[Standard Webhooks](https://www.standardwebhooks.com). Check the signature with one of that \
project's libraries, and answer within 15 seconds.";

const HEADERS: [(&str, &str); 3] = [
    ("webhook-id", "The event's `id`. An event can arrive twice, so ignore ids that you know."),
    ("webhook-timestamp", "The time of this attempt, in seconds since 1970."),
    (
        "webhook-signature",
        "`v1,` and the base64 HMAC-SHA256 of `ID.TIMESTAMP.BODY`. The key is the webhook's \
         `secret`, decoded from base64 without its `whsec_` prefix.",
    ),
];

const RESPONSES: [(&str, &str); 3] = [
    ("2XX", "The event was received, and the next one is posted."),
    ("410", "Nothing more is posted until the operator retries the webhook."),
    (
        "default",
        "The same event is posted again, and later events wait. Redirects are not followed. \
         `Retry-After` can lengthen the pause, up to an hour.",
    ),
];

pub(super) fn describe() -> Paths {
    let event = Content::new(Some(Ref::from_schema_name(FeedEvent::name())));
    let body =
        RequestBodyBuilder::new().content("application/json", event).required(Some(Required::True));

    let mut operation = OperationBuilder::new()
        .tag("events")
        .operation_id(Some("events_receive"))
        .summary(Some("Receive an event."))
        .description(Some(DESCRIPTION))
        .security(SecurityRequirement::default())
        .request_body(Some(body.build()));
    for (name, description) in HEADERS {
        let mut header = header_param(name, description);
        header.required = Required::True;
        operation = operation.parameter(header);
    }
    for (status, description) in RESPONSES {
        operation = operation.response(status, Response::new(description));
    }

    PathsBuilder::new().path("event", PathItem::new(HttpMethod::Post, operation)).build()
}
