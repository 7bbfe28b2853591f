//! Reviewing rejected and disputed envelopes, and several envelopes from one voter.

use yepiao_flows::voting::balloting::paper::disputes::{self, Dispute, Stage};
use yepiao_flows::voting::balloting::paper::doubles::{self, Double};
use yepiao_flows::voting::balloting::paper::rejections::{self, Rejection, Standing};
use yepiao_flows::voting::balloting::paper::{EnvelopeVerdict, closing, pending};
use yepiao_flows::voting::convening::polls::Poll;
use yepiao_server::prelude::*;
use yepiao_store::voting::paper::{InvalidReason, PaperStatus};

use super::{PaperSerialBody, ReceivedPaperView};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "papers", {
        show_envelope_review: Access::poll(Permission::EmptyBoxes),
        look_up_envelope: Access::poll(Permission::EmptyBoxes),
        reverse_rejection: Access::poll(Permission::EmptyBoxes),
        choose_envelope: Access::poll(Permission::EmptyBoxes),
    });
}

/// The envelopes that need a second look.
#[response]
#[derive(Default)]
struct EnvelopeReview {
    rejected: Vec<RejectedEnvelope>,
    doubles: Vec<DoubleReturn>,
    #[schema(required = false)]
    disputed: Vec<DisputedEnvelope>,
    /// The envelopes that were scanned after their box had reached its number. The opening waits
    /// until they are recorded, or until two people confirm the same number again.
    pending: Vec<FoundEnvelope>,
}

/// An envelope that was looked up by its serial.
#[convert(from = Standing)]
#[response]
struct FoundEnvelope {
    serial: String,
    #[maps_to(unit)]
    address: Address,
    /// Missing if the envelope has not been recorded.
    #[maps_to(status)]
    fate: Option<PaperStatus>,
}

/// An envelope that counts, although a fault was found after it was recorded.
#[response]
struct DisputedEnvelope {
    serial: String,
    address: Address,
    because: InvalidReason,
    /// The names of those who found the fault.
    by: Vec<String>,
    /// Whether the caller found the fault, and is waiting for somebody else to confirm it.
    mine: bool,
    /// The number of the objection that publishes the dispute. Missing until two people agree.
    objection: Option<i64>,
}

impl DisputedEnvelope {
    fn load(
        ctx: &mut Context<'_>,
        poll: &Poll,
        dispute: Dispute,
        account: &AccountId,
    ) -> Result<Option<Self>, Error> {
        let address = dispute.load_address(ctx, poll)?.into();
        let (because, by, mine, objection) = match dispute.stage {
            Stage::Proposed { reason, by } => {
                (reason, vec![by.name().to_owned()], by.account() == account, None)
            }
            Stage::Upheld { reason, by, objection } => (reason, by.into(), false, Some(objection)),
            Stage::Dropped => return Ok(None),
        };
        Ok(Some(Self { serial: dispute.serial, address, because, by, mine, objection }))
    }
}

/// An envelope that was recorded as void.
#[response]
struct RejectedEnvelope {
    serial: String,
    /// The voter's number on the roll.
    number: i64,
    room: String,
    /// The same flat as `room`, as a structured address.
    address: Address,
    because: InvalidReason,
    /// The name of the person who rejected the envelope.
    by: String,
    /// Whether the caller rejected it, and so cannot reverse the rejection.
    mine: bool,
    /// False if the envelope is late, or if its voter disowned and replaced it.
    reversible: bool,
}

impl RejectedEnvelope {
    fn new(rejection: Rejection, account: &AccountId) -> Self {
        Self {
            serial: rejection.serial,
            number: rejection.number,
            room: rejection.unit.to_string(),
            address: rejection.unit.into(),
            because: rejection.reason,
            by: rejection.name,
            mine: rejection.account == *account,
            reversible: rejection.is_reversible,
        }
    }
}

/// A voter in whose name several valid envelopes came back.
#[response]
struct DoubleReturn {
    /// The voter's number on the roll.
    number: i64,
    room: String,
    /// The same flat as `room`, as a structured address.
    address: Address,
    envelopes: Vec<DoubleEnvelope>,
    /// The two people who decided which envelope counts. Empty until they have done so.
    settled_by: Vec<String>,
    /// Whether two people still have to choose. They need not if a replacement has won.
    #[schema(required = false)]
    unsettled: bool,
    proposal: Option<EnvelopeChoice>,
}

/// One of a voter's valid envelopes.
#[convert(from = doubles::Contender)]
#[response]
struct DoubleEnvelope {
    serial: String,
    /// The name of the teller who issued the ballot.
    #[maps_to(issuer)]
    issued_by: String,
    issued_at: Rfc3339,
    /// Whether it was issued after another of these envelopes.
    #[maps_to(is_replacement)]
    replacement: bool,
    /// Whether this is the envelope that currently counts.
    #[maps_to(is_counted)]
    counts: bool,
}

/// A choice of envelope that is waiting for a second person.
#[response]
struct EnvelopeChoice {
    serial: String,
    /// The name of the person who chose it.
    by: String,
    /// Whether the caller chose it.
    mine: bool,
}

impl DoubleReturn {
    fn load(
        ctx: &mut Context<'_>,
        poll: &Poll,
        double: Double,
        account: &AccountId,
    ) -> Result<Self, Error> {
        let unit = double.load_address(ctx, poll)?;
        let unsettled = double.is_unsettled();
        let envelopes = double.list_contenders(ctx)?.into_iter().map(DoubleEnvelope::from);
        let proposal = double.proposal.map(|choice| EnvelopeChoice {
            serial: choice.serial,
            by: choice.by.name().to_owned(),
            mine: choice.by.account() == account,
        });

        Ok(Self {
            number: double.number,
            room: unit.to_string(),
            address: unit.into(),
            envelopes: envelopes.collect(),
            settled_by: double.settled_by.map_or_default(Vec::from),
            unsettled,
            proposal,
        })
    }
}

/// An envelope with its new verdict. For a rejected envelope, that must be `sound`, `by_voter` or
/// `by_agent`.
#[request]
struct NewReversal {
    #[schema(max_length = 64, example = "K7P4-92XD")]
    serial: String,
    envelope: EnvelopeVerdict,
}

/// Show the rejected and disputed envelopes, and the voters with several valid ones.
///
/// The poll's tellers and the chair may do this. The lists are empty once the log is closed.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/papers/review")]
#[responds(200, "The envelopes, by voter", EnvelopeReview)]
fn show_envelope_review(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, access, poll| {
        let account = &access.caller().account;

        let mut review = EnvelopeReview::default();
        if !closing::is_review_open(ctx, access, &poll)? {
            return reply::json(200, &review);
        }

        review.pending = pending::list(ctx, &poll)?.into_iter().map(FoundEnvelope::from).collect();
        for rejection in rejections::list(ctx, &poll)? {
            review.rejected.push(RejectedEnvelope::new(rejection, account));
        }
        for double in doubles::list(ctx, &poll)? {
            review.doubles.push(DoubleReturn::load(ctx, &poll, double, account)?);
        }
        for dispute in disputes::list(ctx, &poll)? {
            review.disputed.extend(DisputedEnvelope::load(ctx, &poll, dispute, account)?);
        }
        reply::json(200, &review)
    })
}

/// Look up an envelope's flat and verdict, for example after its scan was refused.
///
/// The poll's tellers and the chair may do this. Nothing is recorded.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/look-up")]
#[responds(200, "The envelope", FoundEnvelope)]
fn look_up_envelope(call: StaffCall, body: Body<PaperSerialBody>) -> PendingAnswer {
    call.write_with_poll(body.raw_bytes(), move |ctx, access, poll| {
        let standing = rejections::look_up(ctx, access, &poll, &body.read()?.serial)?;
        reply::json(200, &FoundEnvelope::from(standing))
    })
}

/// Accept an envelope that somebody else rejected, or dispute one that was accepted.
///
/// The poll's tellers and the chair may do this until the log closes. The result names whoever
/// reversed a rejection.
///
/// A valid envelope is disputed once two people have sent the same fault. It still counts, but an
/// upheld objection is published, which the result discloses. Before the second person agrees,
/// `sound` drops the first one's finding.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/reversals")]
#[responds(200, "What to do with the envelope", ReceivedPaperView)]
fn reverse_rejection(call: StaffCall, body: Body<NewReversal>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let NewReversal { serial, envelope } = body.read()?;
        let received = rejections::reverse(ctx, access, &poll, &serial, envelope)?;
        reply::json(200, &ReceivedPaperView::from(received))
    })
}

/// Choose which of a voter's envelopes counts.
///
/// The choice takes effect when two people have sent the same serial. The poll's tellers and the
/// chair may do this until the log closes, except for whoever issued the replacement.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/settlements")]
#[responds(204, "Recorded")]
fn choose_envelope(call: StaffCall, body: Body<PaperSerialBody>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        doubles::choose(ctx, access, &poll, &body.read()?.serial)?;
        Ok(reply::no_content())
    })
}
