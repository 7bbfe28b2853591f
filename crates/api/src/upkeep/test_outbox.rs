//! Lists the messages that would have been sent. Exists only in the demo and with a test
//! clock, without a gateway, so it is not in the OpenAPI document.

use actix_web::http::Method;
use actix_web::{HttpResponse, web};
use yepiao_server::outside::gateway::{Outbox, TestMessage};
use yepiao_server::prelude::*;

pub(crate) fn routes(router: &mut Router) {
    router.add_undocumented(Method::GET, "/api/test-outbox", list);
}

/// Query parameters that limit the number of listed messages.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct OutboxQuery {
    /// How many of the latest messages to return. By default, all are returned.
    last: Option<usize>,
}

async fn list(call: Call, query: web::Query<OutboxQuery>) -> Answer {
    let mut messages: Vec<TestMessage> =
        call.service().sms().outbox().map_or_default(Outbox::messages);
    let skip_count =
        query.last.map_or(0, |wanted_count| messages.len().saturating_sub(wanted_count));
    messages.drain(..skip_count);
    Ok(HttpResponse::Ok().json(messages))
}
