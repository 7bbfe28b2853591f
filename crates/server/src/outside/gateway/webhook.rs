//! Posts each message to the operator's gateway:
//!
//! ```text
//! POST URL
//! Content-Type: application/json
//! Idempotency-Key: ID                  the message id, which is the same for every attempt
//! Yepiao-Timestamp: SECONDS            seconds since 1970
//! Yepiao-Key: NAME                     the name of a key in the key ring `gateway`
//! Yepiao-Signature: HEX                HMAC-SHA-256 of `yepiao/gateway/v1|send|SECONDS|BODY` with that key
//!
//! {"id":"…","template":"code","phone":"138…","values":{"code":"…"},"text":"【…】…"}
//! ```
//!
//! The gateway replies 2xx if it has accepted the message, now or earlier. It replies 400 or 422 to
//! refuse it permanently. After any other status, or without a reply within ten seconds, the
//! message is sent again later with the same id, but not before the time in `Retry-After`. 409
//! means that the gateway is still processing an earlier attempt
//! (draft-ietf-httpapi-idempotency-key-header, section 2.7). If the last attempt also gets 409, the
//! message counts as accepted. The body of the reply is ignored. The gateway reports the delivery
//! result afterwards ([`super`]).

use std::time::SystemTime;

use ureq::Agent;
use ureq::http::{HeaderMap, StatusCode};
use yepiao_flows::owners::sending::{SendOutcome, SendResult};

use crate::outside::gateway::{Gateway, GatewayMessage, SmsError, Values, http};
use crate::outside::signature::{
    KEY_HEADER, SIGNATURE_HEADER, SignatureKeys, SignatureSubject, TIMESTAMP_HEADER,
};
use crate::prelude::*;
use crate::state::urls;

/// A gateway reached by HTTP.
pub(super) struct Webhook {
    url: String,
    agent: Agent,
    signature_keys: SignatureKeys,
}

#[derive(Serialize)]
struct Body<'b> {
    id: &'b str,
    template: &'static str,
    phone: &'b str,
    #[serde(serialize_with = "serialize_values")]
    values: &'b Values,
    text: &'b str,
}

fn serialize_values<S: serde::Serializer>(
    values: &Values,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_map(values.iter().map(|(name, value)| (name, value.as_str())))
}

impl Webhook {
    /// Creates a gateway for this URL, unless messages would cross a public network unencrypted.
    pub(super) fn new(
        url: &str,
        is_test: bool,
        signature_keys: SignatureKeys,
        agent: Agent,
    ) -> Result<Self, SmsError> {
        if !urls::is_allowed(url, is_test || urls::has_single_label_host(url)) {
            return Err(SmsError::new(
                "短信网关的地址要以 https:// 开头；只有本机和同一台机器上的容器可以用 http://",
                "the gateway's address has to begin with https:// (http:// only for localhost, a container's name and tests)",
            ));
        }
        Ok(Self { url: url.to_owned(), agent, signature_keys })
    }
}

impl Gateway for Webhook {
    fn send(&self, message: &GatewayMessage<'_>) -> SendResult {
        let GatewayMessage { id, template, phone, values, text, now } = *message;
        let Ok(body) =
            serde_json::to_vec(&Body { id, template, phone, values, text }).map(Zeroizing::new)
        else {
            return SendOutcome::Refused.into();
        };

        let seconds = now.as_seconds();
        let Some((key, signature)) =
            self.signature_keys.sign(SignatureSubject::Send, seconds, &body)
        else {
            return SendOutcome::Unreachable { pause: TimeDelta::ZERO }.into();
        };

        let request = self
            .agent
            .post(&self.url)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", id)
            .header(TIMESTAMP_HEADER, seconds.to_string())
            .header(KEY_HEADER, key)
            .header(SIGNATURE_HEADER, signature);

        match request.send(body.as_slice()) {
            Ok(response) => {
                let status = response.status();
                let code = if status.is_success() {
                    String::new()
                } else {
                    format!("HTTP {}", status.as_u16())
                };
                SendResult { outcome: classify_response(status, response.headers()), code }
            }
            Err(error) => {
                // Log only the kind: the full error could contain the URL, which may include a
                // secret of the provider.
                tracing::warn!(kind = http::error_kind(&error), "the SMS gateway is unreachable");
                SendResult {
                    outcome: SendOutcome::Unreachable { pause: TimeDelta::ZERO },
                    code: http::error_kind(&error).to_owned(),
                }
            }
        }
    }
}

fn classify_response(status: StatusCode, headers: &HeaderMap) -> SendOutcome {
    let outcome = match status.as_u16() {
        200..=299 => return SendOutcome::Accepted,
        400 | 422 => SendOutcome::Refused,
        409 => SendOutcome::InProgress,
        _ => SendOutcome::Unreachable { pause: http::read_retry_after(headers, SystemTime::now()) },
    };

    tracing::warn!(status = status.as_u16(), "the SMS gateway did not accept a message");
    outcome
}

#[cfg(test)]
mod tests {
    use ureq::http::header;

    use super::*;

    #[test]
    fn each_status_is_classified_as_accepted_refused_or_retryable() {
        let classify = |status: u16| {
            classify_response(StatusCode::from_u16(status).unwrap(), &HeaderMap::new())
        };
        for status in 100..1000 {
            let expected = match status {
                200..=299 => SendOutcome::Accepted,
                400 | 422 => SendOutcome::Refused,
                409 => SendOutcome::InProgress,
                _ => SendOutcome::Unreachable { pause: TimeDelta::ZERO },
            };
            assert_eq!(classify(status), expected, "{status}");
        }
    }

    #[test]
    fn the_retry_after_header_sets_the_pause() {
        for (value, pause) in [
            ("90", 90_000),
            (" 5 ", 5_000),
            ("-1", 0),
            ("Sun, 06 Nov 1994 08:49:37 GMT", 0),
            ("99999999999", 0),
        ] {
            let headers = HeaderMap::from_iter([(header::RETRY_AFTER, value.parse().unwrap())]);
            assert_eq!(
                classify_response(StatusCode::TOO_MANY_REQUESTS, &headers),
                SendOutcome::Unreachable { pause: TimeDelta::millis(pause) },
                "{value}"
            );
        }
    }
}
