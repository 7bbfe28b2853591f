//! Rulings on a poll's result, which one person proposes and another confirms.

mod views;

use actix_web::web::{Bytes, Payload};
use views::{NewRuling, Rulings};
use yepiao_flows::base::files;
use yepiao_flows::voting::results::rulings;
use yepiao_server::prelude::*;

/// Path parameters of a ruling.
#[path_params]
struct RulingPath {
    /// The ruling's number.
    #[param(value_type = i64, minimum = 1)]
    ruling: String,
}

impl RulingPath {
    fn parse_number(&self) -> Result<i64, Error> {
        self.ruling.parse().map_err(|_| Error::NotFound)
    }
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "rulings", {
        show_rulings: Access::poll(Permission::Rule).read_only(),
        propose_ruling: Access::poll(Permission::Rule),
        confirm_ruling: Access::poll(Permission::Rule),
        withdraw_ruling: Access::poll(Permission::Rule),
        upload_order: Access::poll(Permission::Rule),
        download_order: Access::poll(Permission::Rule),
    });
}

/// Get a poll's rulings and the ones that you can make.
///
/// The chair, members, supervisors, the poll's tellers and the operator may do this.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/rulings")]
#[responds(200, "The rulings", Rulings)]
fn show_rulings(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, access, poll| {
        reply::json(200, &Rulings::from(rulings::load_overview(ctx, access, &poll)?))
    })
}

/// Propose a ruling.
///
/// The proposal replaces your earlier one, and has no effect until somebody else confirms it.
/// An order with a scan stays until it is confirmed or withdrawn, and you can have five of them.
/// Candidates cannot rule. Whoever voided a ballot or upheld the objection cannot annul, and the
/// operator takes part only in orders.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/rulings")]
#[responds(200, "The rulings, with your proposal", Rulings)]
fn propose_ruling(call: StaffCall, body: Body<NewRuling>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        rulings::propose(ctx, access, &poll, body.read()?.into())?;
        reply::json(200, &Rulings::from(rulings::load_overview(ctx, access, &poll)?))
    })
}

/// Confirm a ruling.
///
/// The ruling takes effect at once and is published with both names. If the community has a
/// supervisor, one of the two people must be a supervisor. Otherwise, an order needs the operator.
/// A recount needs no supervisor once it has waited seven days without one proposing something else.
///
/// Both people must qualify at the time of confirmation.
///
/// An account counts as the same person as whoever last reset its password, or invited it after the
/// meeting was announced.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/confirm")]
#[responds(200, "The rulings after the confirmation", Rulings)]
fn confirm_ruling(call: StaffCall, path: PathParams<RulingPath>) -> PendingAnswer {
    call.write_with_lock(NO_BODY, move |ctx, access, mut poll| {
        rulings::confirm(ctx, access, &mut poll, path.parse_number()?)?;
        reply::json(200, &Rulings::from(rulings::load_overview(ctx, access, &poll)?))
    })
}

/// Withdraw a proposed ruling.
///
/// You can withdraw your own proposal. A supervisor, or the operator if there is none, can also
/// dismiss somebody else's order.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/withdraw")]
#[responds(200, "The remaining rulings", Rulings)]
fn withdraw_ruling(call: StaffCall, path: PathParams<RulingPath>) -> PendingAnswer {
    call.write_with_lock(NO_BODY, move |ctx, access, poll| {
        rulings::withdraw(ctx, access, &poll, path.parse_number()?)?;
        reply::json(200, &Rulings::from(rulings::load_overview(ctx, access, &poll)?))
    })
}

/// Upload the scan of an order that you proposed.
///
/// Send a JPEG, PNG, WebP or PDF of up to 10 MiB. The public result then warns of the order, but
/// the scan stays private. To replace the scan, propose the order again.
#[route(PUT, "/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/scan")]
#[accepts("The scan")]
#[responds(200, "The rulings", Rulings)]
async fn upload_order(call: StaffCall, path: PathParams<RulingPath>, payload: Payload) -> Answer {
    call.check_poll_access().await?;

    let scan = call.receive_upload(payload, files::Kind::Document).await?;
    call.write_with_lock(Bytes::from(scan.digest()), move |ctx, access, poll| {
        rulings::save_scan(ctx, access, &poll, path.parse_number()?, &scan)?;
        reply::json(200, &Rulings::from(rulings::load_overview(ctx, access, &poll)?))
    })
    .await
}

/// Download the scan of an order.
///
/// The download is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/rulings/{ruling}/scan")]
#[responds(200, "The scan", "image/jpeg", "application/pdf")]
async fn download_order(call: StaffCall, path: PathParams<RulingPath>) -> Answer {
    let pending = call.write_value_with_poll(move |ctx, access, poll| {
        Ok(rulings::open_scan(ctx, access, &poll, path.parse_number()?)?)
    });
    let (media, bytes) = pending.await?;
    Ok(reply::file(media.as_str(), "order", &bytes))
}
