//! Request IDs, which connect an error response to its line in the log.

use yepiao_store::Timestamp;

use actix_web::{HttpMessage as _, HttpRequest};

/// The id of a request. It appears in the log and in error responses.
#[derive(Clone)]
pub(super) struct RequestId(pub(super) String);

pub(crate) fn request_id(request: &HttpRequest) -> String {
    request.extensions().get::<RequestId>().map_or_default(|id| id.0.clone())
}

pub(super) fn new_request_id(now: Timestamp) -> String {
    let mut bytes = [0; 10];
    // Ignore a failure to get random bytes. The id still contains the time.
    let _ = getrandom::fill(&mut bytes);
    let millis = u64::try_from(now).unwrap_or(0);
    uuid::Builder::from_unix_timestamp_millis(millis, &bytes).into_uuid().to_string()
}
