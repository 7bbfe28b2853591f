//! The published candidates.

use actix_web::http::header;
use yepiao_flows::voting::convening::nominations::{self, order};
use yepiao_server::prelude::*;
use yepiao_server::views::polls::{Candidate, WarningView, candidate_view};
use yepiao_store::voting::candidate_order::OrderRule;
use yepiao_store::voting::nomination::NominationStatus;

use crate::voting::nominations::candidates::Lot;

/// Path parameters of a published photo.
#[path_params]
struct PublicPhotoPath {
    /// The poll's id.
    poll: PollId,
    /// SHA-256 of the photo, as in the list of candidates.
    photo: String,
}

/// A published candidate who is no longer standing.
#[convert(from = nominations::DroppedCandidate)]
#[response]
struct DroppedCandidate {
    /// The candidate's position in the published order, starting at 0.
    #[maps_to(position)]
    candidate: usize,
    /// Either `withdrawn` or `rejected`.
    #[maps_to(status)]
    standing: NominationStatus,
    /// Why the chair removed the nominee. Missing unless they were removed.
    removal: Option<nominations::RemovalCause>,
}

/// The published list of candidates.
#[response]
struct CandidateList {
    published_at: Rfc3339,
    /// SHA-256 of the candidates' canonical JSON. The announced package contains the same
    /// candidates.
    digest: String,
    /// The candidates, in the published order.
    candidates: Vec<Candidate>,
    /// The candidates who have dropped out since this list was published. After the announcement,
    /// see the poll's `struck` instead.
    dropped: Vec<DroppedCandidate>,
    /// The number of forms that were left out because their senders have not shown ID to a
    /// reviewer.
    unchecked_forms: i64,
    /// The number of forms that were dismissed without a review.
    dismissed_forms: i64,
    /// The rule for the order: `strokes` (姓氏笔画) or `draw`.
    rule: OrderRule,
    /// The number of the random draw.
    lot: Option<i64>,
    /// Groups of names whose order could not be decided by `rule`.
    undecided: Vec<Vec<String>>,
    /// The reason for the manually chosen order of the names in `undecided`.
    reason: Option<String>,
    /// Warnings to check before anything is printed.
    warnings: Vec<WarningView>,
}

/// The random draws for the order of candidates.
#[response]
struct Lots {
    /// The random draws, oldest first.
    items: Vec<Lot>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        list_candidates: Public,
        list_lots: Public,
        download_photo: Public,
    });
}

/// Get the published candidates and the rule for their order.
#[route(GET, "/api/v1/public/polls/{poll}/candidates")]
#[operation_id = "published"]
#[responds(200, "The list", CandidateList, headers("ETag"))]
fn list_candidates(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let list = nominations::list(ctx, &path.poll)?;
        let view = CandidateList {
            published_at: to_rfc3339(Timestamp::from_millis(list.publication.at)),
            digest: list.publication.digest.to_string(),
            candidates: list.candidates.iter().map(candidate_view).collect(),
            dropped: list.dropped.into_iter().map(DroppedCandidate::from).collect(),
            unchecked_forms: list.forms_left_out.waiting,
            dismissed_forms: list.forms_left_out.dismissed,
            rule: list.order.rule,
            lot: list.order.draw_seq,
            undecided: list.tied_names,
            reason: list.order.reason,
            warnings: list.warnings.into_iter().map(WarningView::from).collect(),
        };
        Ok(reply::with_no_cache(reply::json(200, &view)?))
    })
}

/// List the random draws for the order of candidates.
///
/// Each draw was announced before its seed could be known, and anybody can verify it.
#[route(GET, "/api/v1/public/polls/{poll}/candidates/lots")]
#[operation_id = "lots"]
#[responds(200, "The draws", Lots, headers("ETag"))]
fn list_lots(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let items = order::public_draws(ctx, &path.poll)?.into_iter().map(Lot::from).collect();
        Ok(reply::with_one_minute_cache(reply::json(200, &Lots { items })?))
    })
}

/// Download a published candidate's photo.
#[route(GET, "/api/v1/public/polls/{poll}/candidates/photos/{photo}")]
#[operation_id = "published_photo"]
#[responds(200, "The photo", "image/jpeg")]
async fn download_photo(call: Call, path: PathParams<PublicPhotoPath>) -> Answer {
    let bytes = call
        .query_anonymous_value(move |ctx| {
            Ok(nominations::published_photo(ctx, &path.poll, &path.photo)?)
        })
        .await?;

    let mut response = actix_web::HttpResponse::Ok();
    response.content_type("image/jpeg");
    response.insert_header((header::CACHE_CONTROL, "public, max-age=60"));
    Ok(response.body(bytes.to_vec()))
}
