//! An event, as the feed returns it and a webhook posts it.

use yepiao_flows::accounts::events::{Event, EventType};

use crate::prelude::*;

/// Something that happened in a community.
#[response]
pub struct FeedEvent {
    /// Never used again, even after a restore. A webhook sends it as `webhook-id`.
    id: String,
    #[serde(rename = "type")]
    kind: EventType,
    /// When it happened, by the service's clock. Do not sort events by it.
    timestamp: Rfc3339,
    data: FeedEventData,
}

/// The ids of what an event is about. Which of them are present depends on the event's type.
#[response]
struct FeedEventData {
    community: String,
    poll: Option<String>,
    roll_version: Option<String>,
    /// An owner registration, which other operations call a claim.
    registration: Option<String>,
    nomination: Option<String>,
    /// The path at which to `GET` the current state. It needs its usual permission.
    link: String,
}

impl From<&Event> for FeedEvent {
    fn from(event: &Event) -> Self {
        let object_if =
            |kinds: &[EventType]| event.object_id.clone().filter(|_| kinds.contains(&event.kind));

        let data = FeedEventData {
            community: event.community_id.to_string(),
            poll: event.poll_id.as_deref().map(str::to_owned),
            roll_version: object_if(&[EventType::RollChanged]),
            registration: object_if(&[
                EventType::RegistrationSubmitted,
                EventType::RegistrationDecided,
            ]),
            nomination: object_if(&[EventType::NominationSubmitted, EventType::NominationAccepted]),
            link: build_link(event),
        };
        Self { id: event.id.to_string(), kind: event.kind, timestamp: to_rfc3339(event.at), data }
    }
}

fn build_link(event: &Event) -> String {
    let community = format!("/api/v1/communities/{}", event.community_id);
    let poll = event.poll_id.as_deref().unwrap_or_default();
    let object = event.object_id.as_deref().unwrap_or_default();
    let public_poll = format!("/api/v1/public/polls/{poll}");

    match event.kind {
        EventType::RollChanged => format!("{community}/roll/versions/{object}/changes"),
        EventType::RegistrationSubmitted | EventType::RegistrationDecided => {
            format!("{community}/claims")
        }
        EventType::NominationSubmitted | EventType::NominationAccepted => {
            format!("{community}/polls/{poll}/nominations")
        }
        EventType::CandidatesPublished => format!("{public_poll}/candidates"),
        EventType::PollChanged
        | EventType::PollAnnounced
        | EventType::PollOpened
        | EventType::PollClosed
        | EventType::PollCancelled => public_poll,
        EventType::PollQuorumReached => format!("{public_poll}/turnout"),
        EventType::ResultPublished | EventType::ResultCorrected | EventType::ResultFinal => {
            format!("{public_poll}/result")
        }
        EventType::FeedRestored => format!("/api/v1/public/communities/{}", event.community_id),
    }
}
