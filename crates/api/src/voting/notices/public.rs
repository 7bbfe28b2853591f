//! Public routes that return a frozen notice as data, as its original bytes or as a
//! printable page. A notice is identified by the digest printed on it, so people can compare the
//! printed copy with the original.

use actix_web::HttpResponse;
use yepiao_flows::voting::convening::polls;
use yepiao_flows::voting::reports::notices::{self, Audience};
use yepiao_server::prelude::*;
use yepiao_server::render::print::notice_data;

use crate::voting::notices::SheetQuery;
use crate::voting::notices::views::{NoticeListItem, PublicNotice};

/// Path parameter of a frozen notice.
#[path_params]
struct PublicNoticePath {
    /// The notice's SHA-256 in hexadecimal, as printed on it.
    digest: String,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        list_notices: Public,
        show_notice: Public,
        download_notice: Public,
        print_notice: Public,
    });
}

/// List a poll's frozen notices.
///
/// A notice is listed as soon as it is frozen, even if the poll itself is not public yet.
#[route(GET, "/api/v1/public/polls/{poll}/notices")]
#[operation_id = "notices"]
#[responds(200, "A page, oldest first", Page<NoticeListItem>)]
fn list_notices(
    call: Call,
    path: PathParams<PublicPollPath>,
    page: QueryParams<PageQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let (limit, [after]) = page.parse()?;
        let items = notices::public_page(ctx, &path.poll, &after, limit)?;
        let view =
            Page::new(items, limit, |notice| [notice.row.id.to_string()], NoticeListItem::from);
        reply::json(200, &view)
    })
}

/// Get a frozen notice and where it was posted.
#[route(GET, "/api/v1/public/notices/{digest}")]
#[operation_id = "notice"]
#[responds(200, "The notice", PublicNotice)]
fn show_notice(call: Call, path: PathParams<PublicNoticePath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let notice = notices::load_public(ctx, &path.digest)?;
        reply::json(200, &PublicNotice::new(ctx, notice)?)
    })
}

/// Download the exact bytes of the notice.
///
/// Its digest is computed from these bytes.
#[route(GET, "/api/v1/public/notices/{digest}/frozen")]
#[operation_id = "notice_frozen"]
#[responds(200, "Canonical JSON (RFC 8785)", "application/json")]
async fn download_notice(call: Call, path: PathParams<PublicNoticePath>) -> Answer {
    let notice =
        call.query_anonymous_value(move |ctx| Ok(notices::load_public(ctx, &path.digest)?)).await?;
    Ok(HttpResponse::Ok().content_type("application/json").body(notice.row.text))
}

/// Get the notice as A4 pages to print.
///
/// The notice's attachments are appended while they are public. An attachment can be the roll by
/// building, the full texts, the candidates, a sample ballot or the result.
#[route(GET, "/api/v1/public/notices/{digest}/print")]
#[operation_id = "notice_print"]
#[responds(200, "An HTML page with a print button", "text/html")]
async fn print_notice(
    call: Call,
    path: PathParams<PublicNoticePath>,
    query: QueryParams<SheetQuery>,
) -> Answer {
    let service = call.shared_service();
    let document = call.query_anonymous_value(move |ctx| {
        let notice = notices::load_public(ctx, &path.digest)?;
        let poll = polls::load_as_system(ctx, &notice.row.poll_id)?;
        let audience = query.annex_audience(Audience::Public);
        Ok(notice_data::render_notice(ctx, &service, &poll, &notice, audience)?)
    });

    Ok(reply::send(reply::public_page(&document.await?)))
}
