//! Confirming the time after the machine has slept or been switched off.

use yepiao_flows::accounts::access::Caller;
use yepiao_flows::base::clock;
use yepiao_flows::upkeep::clock_check;
use yepiao_server::Callers;
use yepiao_server::prelude::*;
use yepiao_server::state::clock::parse_time_field;

/// The service's clock.
#[derive(Serialize, ToSchema)]
struct ClockState {
    now: Rfc3339,
    /// Whether the time must be corrected or confirmed. Until then, polls neither open nor close,
    /// and ballots and other steps fail with `clock_doubted`.
    doubted: bool,
    /// The last time that the service trusted. It is later than `now` if the clock has gone back,
    /// and null unless the clock is doubted.
    #[schema(value_type = Option<String>, format = DateTime)]
    last_seen_at: Option<Rfc3339>,
    /// Whether confirming the time would end a vote, an objection period or a consultation.
    passes_deadline: bool,
    /// Whether an automatic step, such as closing a vote, is due but has not run yet. After a
    /// confirmation, it becomes false once the service has caught up.
    has_due_steps: bool,
    /// Whether you may confirm the time.
    may_confirm: bool,
}

/// A time that a person has checked.
#[request]
struct ClockConfirmation {
    /// The current time. It must be within ten minutes of the service's clock.
    #[schema(format = DateTime)]
    now: String,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "system", {
        show_clock: Access::account().read_only(),
        confirm_clock: Access::account().described_as(Callers::OPERATORS),
    });
}

/// Check whether the time needs to be confirmed.
///
/// The service asks after its clock has jumped in either direction. `yepiao desktop`
/// also asks if a deadline passed while it was stopped. Restarting does not end the doubt.
#[route(GET, "/api/v1/system/clock")]
#[responds(200, "The state of the clock", ClockState)]
fn show_clock(call: StaffCall<Caller>) -> PendingAnswer {
    call.query(|ctx, caller| {
        let jump = clock::find_jump(ctx)?;
        let is_ahead = jump.is_some_and(|jump| !jump.is_backward());

        let state = ClockState {
            now: to_rfc3339(ctx.now),
            doubted: jump.is_some(),
            last_seen_at: jump.map(|jump| to_rfc3339(jump.last_seen_at)),
            passes_deadline: is_ahead && clock_check::passes_deadline(ctx)?,
            has_due_steps: clock_check::has_due_steps(ctx)?,
            may_confirm: clock_check::may_confirm(ctx, caller)?,
        };
        reply::json(200, &state)
    })
}

/// Confirm that the service's clock is right.
///
/// Polls whose end has passed then close, which cannot be undone. Operators may do this. On a
/// service without a public address, other staff may confirm a gap of up to eight days.
///
/// Confirming a time before the end of a poll that has already closed adds a warning to its result.
#[route(POST, "/api/v1/system/clock/confirm")]
#[responds(204, "The clock is trusted")]
fn confirm_clock(call: StaffCall<Caller>, body: Body<ClockConfirmation>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, caller| {
        if !clock_check::may_confirm(ctx, caller)? {
            return Err(Refusal::Forbidden.into());
        }

        let read_time = parse_time_field("now", &body.read()?.now)?;
        clock_check::confirm(ctx, caller, read_time)?;
        Ok(reply::no_content())
    })
}
