//! Door-to-door visits (上门).

mod sheets;
mod ticks;
mod views;
mod visits;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use views::{FlatView, HouseholdView};
use yepiao_api::http::reply;
use yepiao_api::outside::gateway::host;
use yepiao_api::{
    Access, Body, NO_BODY, PathParams, PendingAnswer, PollPath, Rfc3339, Router, StaffCall,
    add_routes, to_rfc3339,
};
use yepiao_flows::Permission;
use yepiao_flows::voting::casting::estimate;
use yepiao_flows::voting::doors::unreachable::{self, DeliveryNotices};
use yepiao_flows::voting::doors::{flats, photos};
use yepiao_flows::voting::opening::deliveries::Filter;
use yepiao_flows::voting::{doors, polls};
use yepiao_store::voting::visit::PhotoRule;

/// All the data that a phone needs to work offline.
#[derive(Serialize, ToSchema)]
#[schema(as = DoorList)]
struct HouseholdList {
    /// The server time, which a phone uses to correct its own clock.
    now: Rfc3339,
    photo_rule: PhotoRule,
    /// Whether the poll is on paper only. Visits then cannot record a delivery.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    paper_only: bool,
    /// The number of households that could not be reached and are not yet listed in a public
    /// notice.
    unreachable: usize,
    /// The households, in the order of the roll.
    doors: Vec<HouseholdView>,
    /// The flats of owners who have several.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    shared_flats: Vec<FlatView>,
    /// The numbers of the voters who need no reminder, because they were ticked at a ballot box or,
    /// in a paper-only poll, have handed in their ballot. Present only while boxes are in use.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    returned: Option<Vec<i64>>,
}

/// The rule that says which deliveries need a photo.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewPhotoRule {
    photo_rule: PhotoRule,
}

/// The draft of a public notice.
#[derive(Serialize, ToSchema)]
struct DeliveryNotice {
    /// The notice's id.
    notice: String,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, {
        list_doors: Access::poll(Permission::SeeTurnout),
        set_photo_rule: Access::community(Permission::Conduct),
        draft_delivery_notice: Access::community(Permission::Prepare),
    });
    sheets::routes(router);
    ticks::routes(router);
    visits::routes(router);
}

/// List the households with their slips and visits.
///
/// The list never shows who has voted online. Canvassers get only their assigned buildings.
#[utoipa::path(
    get,
    path = "/api/v1/communities/{community}/polls/{poll}/doors",
    tag = "slips",
    params(PollPath),
    responses((status = 200, description = "All households", body = HouseholdList))
)]
fn list_doors(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let poll = polls::load(ctx, access, &path.poll)?;
        let households = doors::list(ctx, access, &poll, Filter::default())?;
        let notice_index = DeliveryNotices::read(ctx, &poll)?;

        let mut shared_flats = flats::list_visible(ctx, access, &poll)?;
        shared_flats.retain(|flat| !flat.others.is_empty());
        let returned = estimate::find_returned(ctx, &poll)?.map(|returned| {
            let numbers = households.iter().map(|household| household.summary.number);
            numbers.filter(|number| returned.contains(number)).collect()
        });

        let list = HouseholdList {
            shared_flats: shared_flats.iter().map(FlatView::from).collect(),
            returned,
            now: to_rfc3339(ctx.now),
            photo_rule: photos::read_rule(ctx, &poll)?,
            paper_only: poll.is_paper_only(),
            unreachable: households
                .iter()
                .filter(|household| notice_index.needs_notice(household))
                .count(),
            doors: households.into_iter().map(HouseholdView::from).collect(),
        };
        reply::json(200, &list)
    })
}

/// Set which deliveries need a photo.
///
/// A delivery without the required photo is still recorded, but it is marked in the register. Only
/// the chair may set the rule.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/doors/photo-rule",
    tag = "slips",
    params(PollPath),
    request_body = NewPhotoRule,
    responses((status = 204, description = "Set"))
)]
fn set_photo_rule(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<NewPhotoRule>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let poll = polls::lock(ctx, access, &path.poll)?;
        photos::set_rule(ctx, access, &poll, body.read()?.photo_rule)?;
        Ok(reply::no_content())
    })
}

/// Draft the public notice for owners who were not reached (送达公告).
///
/// The notice lists the flats whose last visit or SMS failed. It has the kind `reminder`, and is
/// frozen and posted like any other notice. Only the preparatory group may do this.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/doors/notice",
    tag = "slips",
    params(PollPath),
    responses((status = 201, description = "Drafted", body = DeliveryNotice))
)]
fn draft_delivery_notice(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    let service = call.shared_service();
    call.write(NO_BODY, move |ctx, access| {
        let poll = polls::load(ctx, access, &path.poll)?;
        let draft = unreachable::draft_notice(ctx, access, &poll, host(service.public_url()))?;
        reply::json(201, &DeliveryNotice { notice: draft.row.id.into() })
    })
}
