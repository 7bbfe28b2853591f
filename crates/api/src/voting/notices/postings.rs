//! Records of where a notice was posted, with photos.

use actix_web::HttpResponse;
use actix_web::http::header;
use actix_web::web::{Bytes, Payload};
use yepiao_assembly::notice::posting::Seen;
use yepiao_flows::base::files;
use yepiao_flows::voting::convening::{notice_records, polls};
use yepiao_flows::voting::reports::notices;
use yepiao_server::prelude::*;
use yepiao_server::state::clock::parse_time_field;
use yepiao_store::voting::notice as rows;

use crate::voting::notices::NoticePath;

/// Path parameters of a posting record.
#[path_params]
struct PostingPath {
    /// The notice's id.
    notice: NoticeId,
    /// The id of the posting record.
    posting: PostingId,
}

/// Query parameters for reporting whether a notice is posted at a place. The request body is a
/// photo of that place.
#[query_params]
#[derive(Clone)]
#[serde(deny_unknown_fields)]
struct ObservationQuery {
    /// One of the notice's places.
    #[param(value_type = String, max_length = 60)]
    place: Option<String>,
    /// What was seen: `hangs` (the notice is posted), `gone` (it has disappeared) or `taken_down`
    /// (staff removed it).
    #[param(value_type = String, example = "hangs")]
    seen: Option<String>,
    /// When the place was checked (RFC 3339). Defaults to now.
    #[param(value_type = Option<String>, format = DateTime)]
    at: Option<String>,
}

/// A record of whether a notice was posted at one place at one time.
#[convert(from = rows::Posting)]
#[response]
struct Posting {
    id: String,
    place: String,
    seen: Seen,
    at: Rfc3339,
    recorded_at: Rfc3339,
    /// The account that created this record.
    recorded_by: String,
    /// SHA-256 of the photo, hexadecimal.
    #[maps_to(photo_digest)]
    photo: String,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "notices", {
        list_postings: Access::community(Permission::See).read_only(),
        record_posting: Access::poll(Permission::PostNotices),
        show_photo: Access::poll(Permission::PostNotices),
    });
}

/// List the posting records of a frozen notice.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/postings")]
#[operation_id = "postings"]
#[responds(200, "A page, oldest first", Page<Posting>)]
fn list_postings(
    call: StaffCall,
    path: PathParams<NoticePath>,
    page: QueryParams<PageQuery>,
) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [after]) = page.parse()?;

        let poll = polls::load(ctx, access, &path.poll)?;
        let notice = notice_records::load(ctx, &poll, &path.notice)?;
        let items = notices::list_postings(ctx, &notice, &after, limit)?;
        reply::json(200, &Page::new(items, limit, |row| [row.id.to_string()], Posting::from))
    })
}

/// Record that a frozen notice is posted or is no longer there.
///
/// The body is the photo: JPEG, PNG or WebP, at most 10 MiB. Location and camera data are removed.
/// A posting record cannot be changed. Only the preparatory group, supervisors and canvassers may
/// do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/postings")]
#[operation_id = "post"]
#[accepts("The photo")]
#[responds(201, "Recorded", Posting)]
async fn record_posting(
    call: StaffCall,
    path: PathParams<NoticePath>,
    query: QueryParams<ObservationQuery>,
    payload: Payload,
) -> Answer {
    let path_copy = path.clone();
    let now = call.service().now();
    call.query_value_with_poll(move |ctx, _, poll| {
        Ok(notice_records::load(ctx, &poll, &path_copy.notice).map(drop)?)
    })
    .await?;

    let invalid_field =
        |field| call.problem(Refusal::Field { field, reason: FieldError::Unknown }.into());
    let at = query.at.as_deref().map_or(Ok(now), |text| parse_time_field("at", text));
    let at = at.map_err(|refusal| call.problem(refusal.into()))?;
    let status = query.seen.as_deref().and_then(Seen::of).ok_or_else(|| invalid_field("seen"))?;
    let ObservationQuery { place, at: raw_time, .. } = query.into_inner();
    let place = place.ok_or_else(|| invalid_field("place"))?;

    let photo = call.receive_upload(payload, files::Kind::Posting).await?;
    let request_bytes = Bytes::from(format!(
        "{place}|{}|{}|{}",
        status.word(),
        raw_time.unwrap_or_default(),
        photo.digest()
    ));

    call.write_with_poll(request_bytes, move |ctx, access, poll| {
        let notice = notice_records::load(ctx, &poll, &path.notice)?;

        let observation = notices::PostingCheck { place: place.clone(), seen: status, at };
        let posting = notices::record_posting_check(ctx, access, &notice, observation, &photo)?;
        reply::json(201, &Posting::from(posting))
    })
    .await
}

/// Get the photo of a posting record.
///
/// The access is recorded in the audit log.
#[route(
    GET,
    "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/postings/{posting}/photo"
)]
#[responds(200, "The photo", "image/jpeg")]
async fn show_photo(call: StaffCall, path: PathParams<PostingPath>) -> Answer {
    let pending = call.write_value_with_poll(move |ctx, access, poll| {
        let notice = notice_records::load(ctx, &poll, &path.notice)?;
        Ok(notices::open_photo(ctx, access, &notice, &path.posting)?)
    });

    let (media, bytes) = pending.await?;
    Ok(HttpResponse::Ok()
        .content_type(media.as_str())
        .insert_header((header::CONTENT_DISPOSITION, "inline"))
        .body(bytes.to_vec()))
}
