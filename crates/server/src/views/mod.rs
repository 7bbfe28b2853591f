//! JSON types that several route modules share. A type that only one module uses is defined there.

pub mod agenda;
pub mod audit_labels;
pub mod claims;
pub mod demo;
pub mod disclosure;
pub mod estimate;
pub mod events;
pub mod identity_checks;
pub mod invitations;
pub mod law;
pub mod lists;
pub mod meaning;
pub mod nominations;
pub mod offices;
pub mod own_statements;
pub mod plan;
pub mod polls;
pub mod receipts;
pub mod requests;
pub mod rolls;
pub mod rulings;
pub mod shares;
pub mod sms;
pub mod staff_codes;
pub mod take_downs;
pub mod tasks;
pub mod unusual_values;
pub mod voters;

use yepiao_assembly::message::delivery::Failure as MessageFailure;
use yepiao_assembly::notice;
use yepiao_election::weight::Weight;
use yepiao_store::owners::message;
use yepiao_store::owners::message::{MessageStatus, Topic};

use crate::prelude::*;
use crate::state::clock::parse_time_field;

/// A number of people and the total area that they own, in 0.01 m².
#[convert(from = Weight)]
#[response(as = Counted)]
pub struct PeopleAndArea {
    pub people: u64,
    pub area: u64,
}

/// An SMS message and its delivery state.
#[convert(from = message::Message)]
#[response]
pub struct Message {
    id: String,
    /// The message's template, which shows what the message is about.
    #[maps_to(kind)]
    template: Topic,
    /// The recipient's id. Missing if the message is a one-time code.
    recipient: Option<String>,
    /// The delivery state: `waiting` (for the scheduled time or a retry), `sending`, `accepted` by
    /// the carrier, `delivered` to the phone, or `failed`.
    state: MessageStatus,
    /// When the message reached this state. If the state is `waiting`, this is the earliest time of
    /// the next attempt.
    at: Rfc3339,
    /// The number of failed attempts so far. It is meaningful only while the message is waiting or
    /// being sent.
    failures: i64,
    /// Why sending failed.
    because: Option<MessageFailure>,
    created_at: Rfc3339,
}

/// The announcement of a random draw, which either orders candidates or breaks a tie.
#[request]
pub struct NewLot {
    /// The source of the seed: something that everybody can look up, but nobody knows yet.
    #[schema(
        min_length = 1,
        max_length = 200,
        example = "2026-03-25 双色球开奖号码，格式：03 08 11 19 25 31 + 07"
    )]
    source: String,
    /// The earliest time at which the seed can be known.
    #[schema(format = DateTime)]
    seed_from: String,
}

impl NewLot {
    /// Returns the source of the seed and the earliest time at which the seed can be known.
    pub fn parse(self) -> Result<(String, Timestamp), Refusal> {
        let seed_from = parse_time_field("seed_from", &self.seed_from)?;
        Ok((self.source, seed_from))
    }
}

/// The seed of a random draw.
#[request]
pub struct NewSeed {
    /// The seed, written in exactly the announced format.
    #[schema(min_length = 1, max_length = 200, example = "03 08 11 19 25 31 + 07")]
    pub seed: String,
}

/// A part of a notice.
#[response(as = Text)]
pub struct NoticePart {
    /// Which part this is: `title`, `salutation`, `legal_basis`, `matter`, `time_window`,
    /// `place_and_way`, `counting_rules`, `effect_of_silence`, `objections`, `annexes`, `signature`
    /// or `date`.
    part: notice::Part,
    #[schema(max_length = 20_000)]
    text: String,
}

pub fn to_notice_parts(parts: Vec<notice::PartText>) -> Vec<NoticePart> {
    parts.into_iter().map(|part| NoticePart { part: part.part, text: part.text }).collect()
}

pub const MANDATE_KIND_LABELS: &[(&str, Text)] =
    &[("proxy", ["委托", "Proxy"]), ("guardian", ["监护", "Guardian"]), ("help", ["帮扶", "Help"])];
