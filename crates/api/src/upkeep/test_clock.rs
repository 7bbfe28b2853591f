//! Sets the clock forward. Exists only in the demo and under `serve --test-clock`, so it is not in
//! the OpenAPI document.

use actix_web::http::Method;
use yepiao_server::prelude::*;

pub(crate) fn routes(router: &mut Router) {
    router.add_undocumented(Method::POST, "/api/test-clock", advance);
}

/// How far to set the clock forward.
#[request]
pub(crate) struct AdvanceBody {
    /// The number of seconds to advance the clock; at most about 49 days per request.
    seconds: u32,
}

async fn advance(call: Call, body: Body<AdvanceBody>) -> Answer {
    let advance = call.read_body(&body)?;
    call.service().clock().advance(advance.seconds.saturating_mul(1000)).map_err(|error| {
        tracing::error!(%error, "the clock cannot be kept");
        call.problem(Code::Internal.into())
    })?;
    Ok(reply::send(reply::no_content()))
}
