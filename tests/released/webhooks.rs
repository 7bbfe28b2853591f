//! A stored webhook delivers the event that a release left waiting.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ring::hmac;
use serde_json::Value;

use crate::poll::Poll;
use crate::releases::C4C015CE7;
use crate::service::{LIKE_A_LAPTOP, Person, Service, waits};
use crate::stored::Stored;
use crate::webhook_receiver::Receiver;

/// The webhook's URL is stored encrypted, so the receiver must listen where `make-poll` said.
const ADDRESS: &str = "127.0.0.1:18122";

#[test]
fn a_waiting_event_is_signed_with_the_stored_secret_and_follows_the_stored_cursor() {
    let stored = Stored::on_sqlite(&C4C015CE7, "webhook");
    let saved: Value = serde_json::from_str(&stored.text("passes/webhook.json")).unwrap();
    let receiver = Receiver::listen(ADDRESS, []);
    let service = Service::start(&stored, LIKE_A_LAPTOP);
    let poll = Poll::new(&service, stored.folder());

    let operator = Person::new(&service, "yunwei");
    let webhooks = poll.community_path("webhooks");
    let id = operator.get(&webhooks)["items"][0]["id"].take();
    operator.send("POST", &format!("{webhooks}/{}/retry", id.as_str().unwrap()), &[], b"");
    let delivery = waits("the event", || receiver.deliveries().into_iter().next());

    let [id, timestamp, signature] =
        ["id", "timestamp", "signature"].map(|name| &delivery.headers[&format!("webhook-{name}")]);
    let secret = saved["secret"].as_str().unwrap().strip_prefix("whsec_").unwrap();
    let key = hmac::Key::new(hmac::HMAC_SHA256, &STANDARD.decode(secret).unwrap());
    let tag = hmac::sign(&key, format!("{id}.{timestamp}.{}", delivery.body).as_bytes());
    assert_eq!(*signature, format!("v1,{}", STANDARD.encode(tag)));

    let feed = format!("events?cursor={}", saved["cursor"].as_str().unwrap());
    assert_eq!(poll.chair.get(&poll.community_path(&feed))["items"][0], delivery.event());
}
