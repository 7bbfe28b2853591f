//! Entering envelopes that arrived while the network was down (补录).

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use yepiao_api::http::reply;
use yepiao_api::state::clock::{parse_time_field, to_rfc3339};
use yepiao_api::{
    Access, Body, NO_BODY, PathParams, PendingAnswer, PollPath, Rfc3339, Router, StaffCall,
    add_routes,
};
use yepiao_flows::Permission;
use yepiao_flows::voting::paper::offline::{self, EntryOutcome};
use yepiao_flows::voting::polls;
use yepiao_store::voting::envelope::EnvelopeVerdict;

use crate::voting::paper::{PaperSerialBody, ReceivedPaperView};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, {
        show_offline: Access::poll(Permission::HandlePapers),
        prepare_offline: Access::poll(Permission::HandlePapers),
        enter_envelope: Access::poll(Permission::HandlePapers),
        discard_entries: Access::poll(Permission::HandlePapers),
    });
}

/// The progress of entering envelopes that were received offline.
#[derive(Serialize, ToSchema)]
struct OfflineState {
    /// Whether the tellers have prepared the offline form.
    prepared: bool,
    /// The deadline for entering envelopes. Present only between the end of voting and the opening
    /// of the boxes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    until: Option<Rfc3339>,
    waiting: Vec<PendingEnvelope>,
}

/// An envelope that still needs matching entries from two tellers.
#[derive(Serialize, ToSchema)]
#[schema(as = EnvelopeWaiting)]
struct PendingEnvelope {
    serial: String,
    /// The tellers who have entered this envelope. If more than one is listed, their entries do not
    /// match.
    tellers: Vec<String>,
}

/// One envelope, as written on the offline paper form.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewEnvelopeEntry {
    #[schema(max_length = 64, example = "K7P4-92XD")]
    serial: String,
    envelope: EnvelopeVerdict,
    /// When the envelope arrived.
    #[schema(format = DateTime)]
    received_at: String,
}

/// The result of entering an envelope.
#[derive(Serialize, ToSchema)]
#[serde(tag = "state", rename_all = "snake_case")]
#[schema(as = EnvelopeEntered)]
enum EnvelopeEntryResult {
    /// A second teller has to enter the envelope.
    Waiting,
    /// Another teller has entered different data. The teller who made the mistake has to enter the
    /// envelope again.
    Differing,
    /// Two tellers have entered the same data.
    Decided { received: Box<ReceivedPaperView> },
}

/// List the envelopes that still need a second teller's entry.
///
/// Only tellers of the poll may do this.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/polls/{poll}/papers/offline",
    tag = "papers",
    params(PollPath),
    responses((status = 200, description = "The state", body = OfflineState))
)]
fn show_offline(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let poll = polls::load(ctx, access, &path.poll)?;

        let waiting = offline::list_pending_serials(ctx, access, &poll)?.into_iter();
        let state = OfflineState {
            prepared: offline::is_form_requested(ctx, &poll)?,
            until: offline::envelope_deadline(ctx, &poll)?.map(to_rfc3339),
            waiting: waiting.map(|(serial, tellers)| PendingEnvelope { serial, tellers }).collect(),
        };
        reply::json(200, &state)
    })
}

/// Prepare for a network outage.
///
/// Only tellers of the poll may do this, and only before voting ends. The paper form is at
/// `…/sheets/offline_form`. After this request, envelopes can still be entered after voting ends,
/// until the boxes are opened or, in a poll without boxes, 48 hours have passed.
/// During that time the count does not start,
/// and the log shows only hashes.
#[utoipa::path(
    put,
    path = "/api/v1/communities/{community}/polls/{poll}/papers/offline",
    tag = "papers",
    params(PollPath),
    responses((status = 204, description = "Prepared"))
)]
fn prepare_offline(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        let poll = polls::lock(ctx, access, &path.poll)?;
        offline::record_form_request(ctx, access, &poll)?;
        Ok(reply::no_content())
    })
}

/// Enter an envelope that arrived while the network was down.
///
/// Copy the data from the signed form, which must have been uploaded to `…/documents/offline`. The
/// envelope is accepted when two tellers have entered the same data. Only tellers of the poll may
/// do this.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/papers/offline/entries",
    tag = "papers",
    params(PollPath),
    request_body = NewEnvelopeEntry,
    responses((status = 200, description = "Entered", body = EnvelopeEntryResult))
)]
fn enter_envelope(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<NewEnvelopeEntry>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let poll = polls::lock(ctx, access, &path.poll)?;

        let NewEnvelopeEntry { serial, envelope, received_at } = body.read()?;
        let received_at = parse_time_field("received_at", &received_at)?;

        let result =
            match offline::enter_form_line(ctx, access, &poll, &serial, envelope, received_at)? {
                EntryOutcome::Waiting => EnvelopeEntryResult::Waiting,
                EntryOutcome::Differing => EnvelopeEntryResult::Differing,
                EntryOutcome::Decided(received) => {
                    EnvelopeEntryResult::Decided { received: Box::new(received.into()) }
                }
            };
        reply::json(200, &result)
    })
}

/// Discard the pending entries for an envelope.
///
/// Only tellers of the poll may do this.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/papers/offline/discard",
    tag = "papers",
    params(PollPath),
    request_body = PaperSerialBody,
    responses((status = 204, description = "Discarded"))
)]
fn discard_entries(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<PaperSerialBody>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let poll = polls::lock(ctx, access, &path.poll)?;
        offline::discard(ctx, access, &poll, &body.read()?.serial)?;
        Ok(reply::no_content())
    })
}
