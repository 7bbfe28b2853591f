//! Door-to-door visits (上门).

mod homes;
mod sheets;
mod ticks;
mod views;
mod visits;

use yepiao_flows::voting::balloting::doors::photos;
use yepiao_flows::voting::reports::notices;
use yepiao_server::outside::gateway::host;
use yepiao_server::prelude::*;
use yepiao_store::voting::visit::PhotoRule;

/// The rule that says which deliveries need a photo.
#[request]
struct NewPhotoRule {
    photo_rule: PhotoRule,
}

/// The draft of a public notice.
#[response]
struct DeliveryNotice {
    /// The notice's id.
    notice: String,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "slips", {
        set_photo_rule: Access::community(Permission::Conduct),
        draft_delivery_notice: Access::community(Permission::Prepare),
    });
    homes::routes(router);
    sheets::routes(router);
    ticks::routes(router);
    visits::routes(router);
}

/// Set which deliveries need a photo.
///
/// A delivery without the required photo is still recorded, but it is marked in the register. Only
/// the chair may set the rule.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/doors/photo-rule")]
#[responds(204, "Set")]
fn set_photo_rule(call: StaffCall, body: Body<NewPhotoRule>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        photos::set_rule(ctx, access, &poll, body.read()?.photo_rule)?;
        Ok(reply::no_content())
    })
}

/// Draft the public notice for owners who were not reached (送达公告).
///
/// The notice lists the flats whose last visit or SMS failed. It has the kind `reminder`, and is
/// frozen and posted like any other notice. Only the preparatory group may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/doors/notice")]
#[responds(201, "Drafted", DeliveryNotice)]
fn draft_delivery_notice(call: StaffCall) -> PendingAnswer {
    let service = call.shared_service();
    call.write_with_poll(NO_BODY, move |ctx, access, poll| {
        let draft = notices::draft_delivery_notice(ctx, access, &poll, host(service.public_url()))?;
        reply::json(201, &DeliveryNotice { notice: draft.row.id.into() })
    })
}
