//! Printing paper ballots.

use yepiao_api::http::reply;
use yepiao_api::render::print::ballots::{Header, html};
use yepiao_api::render::print::frame::Frame;
use yepiao_api::views::voters::VoterQuery;
use yepiao_api::{Body, Call, Code, PathParams, PendingAnswer, PollPath, Router, add_routes};
use yepiao_flows::Right;
use yepiao_flows::accounts::access;
use yepiao_flows::voting::{paper, polls};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, print_forms);
}

/// Get the paper ballots that were issued and not yet returned, as printable pages.
///
/// Each A4 page has a label with the serial and the voter's address. The label is cut off and put
/// on the envelope. The ballot below it shows only the questions and the area. Only the poll's
/// tellers may do this.
#[utoipa::path(
    post,
    path = "/api/v1/communities/{community}/polls/{poll}/papers/forms",
    tag = "papers",
    operation_id = "forms",
    params(PollPath),
    request_body = VoterQuery,
    responses((status = 200, description = "HTML", body = String, content_type = "text/html"))
)]
fn print_forms(call: Call, path: PathParams<PollPath>, body: Body<VoterQuery>) -> PendingAnswer {
    let service = call.shared_service();
    call.write_signed_in(body.raw_bytes(), move |ctx, caller| {
        let access =
            access::authorize_poll(ctx, caller, &path.community, &path.poll, Right::HandlePapers)?;
        let poll = polls::load(ctx, &access, &path.poll)?;

        let (package, forms) =
            paper::list_printable_papers(ctx, &access, &poll, &body.read()?.into())?;
        let frame = Frame::for_poll(ctx, &service, &poll)?;
        // This cannot fail, because all serials are short enough for a QR code.
        Ok(reply::page(&html(&Header::new(&frame, &poll), &package, &forms).ok_or(Code::Internal)?))
    })
}
