//! Printing paper ballots.

use yepiao_flows::accounts::communities;
use yepiao_flows::voting::balloting::doors::flats::FurtherFlats;
use yepiao_flows::voting::balloting::paper;
use yepiao_server::prelude::*;
use yepiao_server::render::print::ballots::{
    CoverDetails, Header, count_pages, html, html_with_lists,
};
use yepiao_server::render::print::frame::Frame;
use yepiao_server::views::voters::VoterQuery;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "papers", {
        show_layout: Access::poll(Permission::SeePapers).read_only(),
        print_forms: Access::poll(Permission::HandlePapers).changing_nothing(),
    });
}

#[query_params]
struct FormsQuery {
    /// Whether to print a signature list before each stairwell's ballots.
    #[serde(default)]
    lists: bool,
}

/// The layout that all paper ballots of a poll share.
#[response]
struct PaperLayout {
    /// The number of A4 pages of one ballot. They are printed on one side only.
    pages: usize,
}

/// Get the number of pages of a paper ballot.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/papers/layout")]
#[responds(200, "The layout", PaperLayout)]
fn show_layout(call: StaffCall) -> PendingAnswer {
    let service = call.shared_service();
    call.query_with_poll(move |ctx, _, poll| {
        let package = paper::load_printed_agenda(ctx, &poll)?;
        let frame = Frame::for_poll(ctx, &service, &poll)?;
        reply::json(200, &PaperLayout { pages: count_pages(&Header::new(&frame, &poll), &package) })
    })
}

/// Get the paper ballots that were issued and not yet returned, as printable pages.
///
/// Each A4 page has a label with the serial and the voter's address. The label is cut off and put
/// on the envelope. The ballot below it shows only the questions and the area. A signed ballot keeps
/// its label, and needs no envelope. If an owner asked for a postal ballot and staff have approved
/// her, a cover sheet with her address comes first. Only the poll's tellers may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/forms")]
#[operation_id = "forms"]
#[responds(200, "HTML", "text/html")]
async fn print_forms(
    call: StaffCall,
    query: QueryParams<FormsQuery>,
    body: Body<VoterQuery>,
) -> Answer {
    let FormsQuery { lists } = query.into_inner();
    let service = call.shared_service();

    // The page can have postal addresses, so it is never stored for an idempotency key.
    let page = call.write_value_with_poll(move |ctx, access, poll| {
        let (package, forms) =
            paper::list_printable_papers(ctx, access, &poll, &body.read()?.into())?;
        let frame = Frame::for_poll(ctx, &service, &poll)?;
        let cover = CoverDetails::new(&service, &communities::get(ctx, access)?, &poll);
        let header = Header::new(&frame, &poll)
            .with_cover(cover)
            .with_boxes(paper::seals::list_names(ctx, &poll)?);
        let page = if lists {
            html_with_lists(&header, &package, &forms, &FurtherFlats::load(ctx, &poll.row.id)?)
        } else {
            html(&header, &package, &forms)
        };

        // This cannot fail, because all serials are short enough for a QR code.
        Ok(reply::page(&page.ok_or(Code::Internal)?))
    });
    Ok(reply::send(page.await?))
}
