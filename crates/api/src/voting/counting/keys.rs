//! The key that verifies a poll's signed result, in the format that JWT libraries read.

use yepiao_election::jws::key_id;
use yepiao_flows::voting::balloting::opening;
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;
use yepiao_server::state::cast_token::{Jwk, JwkSet};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "counting", {
        list_keys: Public,
    });
}

/// Get the key that verifies the signed result.
///
/// The set has one key, `keys.certificate` from the poll's `opening.json`. It is available as soon
/// as the opening is prepared, and never changes. Save it before voting starts: a key that you
/// fetch together with `certificate.jws` proves only that both came from the same server.
#[route(GET, "/api/v1/public/polls/{poll}/jwks.json")]
#[operation_id = "keys"]
#[responds(200, "A key set (RFC 7517)", JwkSet, headers("ETag"))]
fn list_keys(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        polls::load_public(ctx, &path.poll)?;
        let opening = opening::find_opening(ctx, &path.poll)?.ok_or(Error::NotFound)?;

        // The poll's other keys are left out, so that a library that selects a key by `kid` cannot
        // mistake the paper tally sheet for the result.
        let key = &opening.keys.certificate;
        let keys = vec![Jwk::new(key_id(key), key.as_bytes())];
        Ok(reply::with_one_minute_cache(reply::json(200, &JwkSet { keys })?))
    })
}
