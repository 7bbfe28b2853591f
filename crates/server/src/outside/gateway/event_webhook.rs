//! Posts an event to a webhook, according to version 1.0.0 of
//! [Standard Webhooks](https://www.standardwebhooks.com).

use std::sync::LazyLock;
use std::time::{Duration, SystemTime};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ring::hmac;
use ureq::Agent;
use ureq::http::{HeaderMap, StatusCode, Uri};
use ureq::tls::RootCerts;
use yepiao_flows::accounts::webhooks::WebhookUrl;
use yepiao_flows::accounts::webhooks::delivery::{Attempt, Outcome};

use crate::outside::gateway::http;
use crate::prelude::*;
use crate::state::clock::Clock;
use crate::state::urls;
use crate::views::events::FeedEvent;

/// The specification recommends 15 to 30 seconds.
const TIMEOUT: Duration = Duration::from_secs(15);
const MAX_URL_BYTES: usize = 2000;

const INVALID_URL: Text = [
    "网址要以 https:// 开头，最长 2000 个字符，不能有空格、# 和 @；只有本机和同一台机器上的容器可以用 http://",
    "The URL must begin with https://, have at most 2,000 characters, and contain no space, # or \
     @. Only localhost and a container's name may use http://",
];

static AGENT: LazyLock<Agent> = LazyLock::new(|| http::build_agent(RootCerts::WebPki));

/// Validates the `url` field of a request without using the network.
pub fn parse_webhook_url(url: &str) -> Result<WebhookUrl, Error> {
    let url = url.trim();
    let is_allowed =
        url.len() <= MAX_URL_BYTES && urls::is_allowed(url, urls::has_single_label_host(url));

    let uri = url.parse::<Uri>().ok().filter(|_| is_allowed);
    let origin = uri.and_then(|uri| Some(format!("{}://{}", uri.scheme()?, uri.authority()?)));
    let origin = origin.ok_or_else(|| Error::field("/url", "unusable_characters", INVALID_URL))?;

    Ok(WebhookUrl { full: Zeroizing::new(url.to_owned()), origin })
}

/// Blocks for at most [`TIMEOUT`]. The response's body is never read.
pub(crate) fn post_event(attempt: &Attempt) -> Outcome {
    let Ok(body) = serde_json::to_string(&FeedEvent::from(&attempt.event)) else {
        return fail("the event cannot be encoded");
    };

    // Receivers compare the timestamp with their own clock, so a test clock must not supply it.
    let now = Clock::System.now();
    let id = attempt.event.id.as_str();
    let signature = sign(attempt.endpoint.key.as_slice(), id, now.as_seconds(), &body);

    let request = AGENT
        .post(attempt.endpoint.url.as_str())
        .header("Content-Type", "application/json")
        .header("webhook-id", id)
        .header("webhook-timestamp", now.as_seconds().to_string())
        .header("webhook-signature", signature);
    let request = request.config().timeout_global(Some(TIMEOUT)).build();

    match request.send(body.as_bytes()) {
        Ok(response) => classify_response(response.status(), response.headers()),
        Err(error) => fail(http::error_kind(&error)),
    }
}

fn fail(cause: &str) -> Outcome {
    Outcome::Failed { cause: cause.to_owned(), retry_after: TimeDelta::ZERO }
}

fn sign(key: &[u8], id: &str, seconds: i64, body: &str) -> String {
    let key = hmac::Key::new(hmac::HMAC_SHA256, key);
    let tag = hmac::sign(&key, format!("{id}.{seconds}.{body}").as_bytes());

    format!("v1,{}", STANDARD.encode(tag))
}

fn classify_response(status: StatusCode, headers: &HeaderMap) -> Outcome {
    match status.as_u16() {
        200..=299 => Outcome::Delivered,
        410 => Outcome::Gone,
        status => Outcome::Failed {
            cause: format!("HTTP {status}"),
            retry_after: http::read_retry_after(headers, SystemTime::now()),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The example is the one that the specification's reference libraries are tested with.
    #[test]
    fn the_signature_matches_the_published_example() {
        let key = STANDARD.decode("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw").unwrap();

        assert_eq!(
            sign(&key, "msg_p5jXN8AQM9LWM0D4loKWxJek", 1_614_265_330, r#"{"test": 2432232314}"#),
            "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="
        );
    }

    #[test]
    fn a_url_must_be_encrypted_or_local_and_only_its_origin_is_shown() {
        for (url, origin) in [
            (" https://firm.example:8443/in?key=1 ", Some("https://firm.example:8443")),
            ("http://receiver/in", Some("http://receiver")),
            ("http://firm.example/in", None),
            ("https://user:password@firm.example/", None),
            ("https://firm.example/\n/in", None),
        ] {
            let parsed = parse_webhook_url(url).ok();
            assert_eq!(parsed.as_ref().map(|url| url.origin.as_str()), origin, "{url}");
        }
    }
}
