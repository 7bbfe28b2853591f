//! Door-to-door visits: record a visit, withdraw it, get its photo.

use actix_web::HttpResponse;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use yepiao_flows::base::files;
use yepiao_flows::voting::balloting::doors::homes::HomeReader;
use yepiao_flows::voting::balloting::doors::photos;
use yepiao_flows::voting::balloting::doors::visits::{self, Recipient, VisitReport};
use yepiao_server::http::body::LARGE_BODY_LIMIT;
use yepiao_server::prelude::*;
use yepiao_server::state::clock::parse_time_field;
use yepiao_store::voting::visit::Outcome;

use crate::voting::doors::views::HomeView;

/// A visit to be recorded.
#[request]
struct NewVisit {
    /// A random id that the client generates.
    #[schema(pattern = "^[0-9a-f]{32}$")]
    id: VisitId,
    /// The voter's number on the roll.
    number: i64,
    outcome: Outcome,
    /// Time of the visit. A time in the future, or before the slips were created, is replaced by
    /// the nearest valid time.
    #[schema(format = DateTime, max_length = 40)]
    at: String,
    /// The slip's id, taken from the list of households. Required if the slip was delivered.
    #[schema(max_length = 64, nullable = false)]
    slip: Option<SlipId>,
    #[schema(nullable = false)]
    recipient: Option<SlipRecipient>,
    /// The time of the next visit. Required if the outcome is `come_back`.
    #[schema(format = DateTime, max_length = 40, nullable = false)]
    come_back_at: Option<String>,
    /// A JPEG, PNG or WebP image in base64. Location and camera data are removed. The request is
    /// limited to 1 MiB.
    #[schema(nullable = false)]
    photo: Option<String>,
}

/// The person who received a slip.
#[convert(into = Recipient)]
#[request]
struct SlipRecipient {
    #[schema(max_length = 40, nullable = false)]
    name: Option<String>,
    /// The recipient's relationship to the owner.
    #[schema(max_length = 40, nullable = false, example = "配偶")]
    relation: Option<String>,
    /// Whether the recipient signed the slip's stub.
    signed_stub: bool,
    /// The recipient's signature from the touch screen, as an SVG path in a 600 × 300 box.
    #[schema(
        max_length = 16000,
        pattern = "^M[ML0-9 ]*$",
        nullable = false,
        example = "M20 150L580 160"
    )]
    signature: Option<String>,
}

impl NewVisit {
    /// Parses the body into a visit report and the bytes of its photo.
    fn parse(self) -> Result<(VisitReport, Option<Vec<u8>>), Refusal> {
        let Self { id, number, outcome, at, slip, recipient, come_back_at, photo } = self;
        let at = parse_time_field("at", &at)?;
        let come_back_at =
            come_back_at.map(|at| parse_time_field("come_back_at", &at)).transpose()?;
        let recipient = recipient.map(Recipient::from);

        let photo = photo.map(|text| STANDARD.decode(text)).transpose();
        let photo =
            photo.map_err(|_| Refusal::Field { field: "photo", reason: FieldError::Characters })?;
        Ok((VisitReport { id, number, outcome, at, slip, recipient, come_back_at }, photo))
    }
}

/// Path parameters of a visit.
#[path_params]
struct VisitPath {
    /// The visit's id.
    visit: VisitId,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "slips", {
        record_visit: Access::poll(Permission::DeliverSlips),
        withdraw_visit: Access::poll(Permission::DeliverSlips),
        show_visit_photo: Access::poll(Permission::LookAtOwners),
    });
}

/// Record a visit to a household.
///
/// Sending the same `id` again has no effect, even much later. A slip can be delivered only once; a
/// second delivery is stored as a conflict. The person who delivered the slip is no longer allowed
/// to confirm this voter's identity. Tellers and the preparatory group may record visits, and so
/// may canvassers for their own buildings.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/visits")]
#[responds(200, "The updated home", HomeView)]
async fn record_visit(call: StaffCall, body: Body<NewVisit, LARGE_BODY_LIMIT>) -> Answer {
    let raw = body.raw_bytes();
    let parsed = call.query_value_with_poll(move |_, _, _| Ok(body.read()?.parse()?));
    let (report, photo) = parsed.await?;

    let photo = match photo {
        // A photo of a door is processed like a photo of a notice board.
        Some(bytes) => Some(call.sanitize_file(bytes.into(), files::Kind::Posting).await?),
        None => None,
    };

    call.write_with_lock(raw, move |ctx, access, poll| {
        let household = visits::record(ctx, access, &poll, &report, photo.as_ref())?;
        let home = HomeReader::new(ctx, access, &poll)?.describe(ctx, household)?;
        reply::json(200, &HomeView::from(home))
    })
    .await
}

/// Withdraw a visit that was recorded by mistake.
///
/// This also withdraws the delivery that the visit recorded. If a conflicting visit reported the
/// same slip, that visit's delivery counts instead. The request is idempotent. Only the person who
/// made the visit and the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/visits/{visit}/take-back")]
#[responds(200, "The updated home", HomeView)]
fn withdraw_visit(call: StaffCall, path: PathParams<VisitPath>) -> PendingAnswer {
    call.write_with_lock(NO_BODY, move |ctx, access, poll| {
        let household = visits::withdraw(ctx, access, &poll, &path.visit)?;
        let home = HomeReader::new(ctx, access, &poll)?.describe(ctx, household)?;
        reply::json(200, &HomeView::from(home))
    })
}

/// Get the photo of a visit.
///
/// The preparatory group, supervisors, and canvassers (for their own buildings) may do this. It is
/// recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/visits/{visit}/photo")]
#[responds(200, "The photo", "image/jpeg")]
async fn show_visit_photo(call: StaffCall, path: PathParams<VisitPath>) -> Answer {
    let photo = call.write_value_with_poll(move |ctx, access, poll| {
        Ok(photos::open(ctx, access, &poll, &path.visit)?)
    });
    let photo = photo.await?;
    Ok(HttpResponse::Ok().content_type("image/jpeg").body(photo.to_vec()))
}
