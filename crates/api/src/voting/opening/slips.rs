//! Slips (投票通知单): print, send, replace and void them.

use actix_web::HttpResponse;
use yepiao_assembly::list::table::label_unit;
use yepiao_assembly::notice::draft::beginning;
use yepiao_flows::ResultExt as _;
use yepiao_flows::accounts::communities;
use yepiao_flows::base::fields;
use yepiao_flows::voting::balloting::opening::slips::{self, VoidReason};
use yepiao_flows::voting::balloting::opening::voters::VoterFilter;
use yepiao_flows::voting::balloting::opening::{remote, slip_origins};
use yepiao_flows::voting::convening::{polls, shares};
use yepiao_server::http::paths::VoterPath;
use yepiao_server::http::paths::build_poll_link;
use yepiao_server::prelude::*;
use yepiao_server::render::print::frame::Frame;
use yepiao_server::render::print::shares::describe_own_shares;
use yepiao_server::render::print::slips::{Header, SlipData, SlipDocument, SlipSize};
use yepiao_server::render::qr;
use yepiao_server::views::Message;
use yepiao_server::views::voters::VoterQuery;

/// Selects the slips to print, and sets the contact details printed on them for owners who do not
/// vote by phone. By default, the slips show the poll's own contact details and ballot boxes.
#[request(as = SheetAsked)]
struct SheetRequest {
    #[schema(max_length = 40)]
    building: Option<String>,
    #[schema(max_length = 40)]
    stair: Option<String>,
    /// Print only the slip of the voter with this number on the roll.
    number: Option<i64>,
    /// Print only the slips of the voters with these numbers, for example to replace a torn page.
    #[serde(default)]
    numbers: Vec<i64>,
    /// The locations of the ballot boxes.
    #[serde(default)]
    #[schema(max_items = 4, example = json!(["社区服务站"]))]
    boxes: Vec<String>,
    /// Name and phone number of the contact.
    #[schema(max_length = 40, example = "王书记 0431-88880000")]
    contact: Option<String>,
    /// The hours during which the contact person can be reached.
    #[schema(max_length = 40, example = "每天9点到17点")]
    hours: Option<String>,
    #[serde(default)]
    #[schema(inline)]
    size: SlipSize,
}

/// Slips for printing.
#[response(as = SlipsShown)]
struct SlipList {
    slips: Vec<SlipView>,
}

/// A slip.
#[response(as = SlipShown)]
struct SlipView {
    /// The voter's number on the roll.
    number: i64,
    building: String,
    stair: String,
    room: String,
    /// Masked name.
    name: String,
    /// Area in 0.01 m².
    area: i64,
    /// The serial: `ABCD-EFGH`.
    serial: String,
    /// The link for the QR code. Missing if an external authority generates the credentials and
    /// prints the slips.
    link: Option<String>,
    /// `POST` to this path to get the link's QR code as PNG. Missing if `link` is.
    qr_code_path: Option<String>,
}

/// The reason for replacing or voiding a slip.
#[request]
struct NewSlip {
    because: VoidReason,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "slips", {
        print_slips: Access::community(Permission::Conduct),
        print_sheet: Access::community(Permission::Conduct),
        reissue_slip: Access::community(Permission::Conduct),
        send_slip: Access::community(Permission::Conduct),
        void_slip: Access::community(Permission::Conduct),
        download_qr_code: Access::community(Permission::Conduct),
    });
}

/// Get slips for printing.
///
/// If the service generates the credentials, the request is logged as an access to credentials.
/// Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/slips/print")]
#[operation_id = "print"]
#[responds(200, "A page, in the order of the roll", SlipList)]
fn print_slips(call: StaffCall, body: Body<VoterQuery>) -> PendingAnswer {
    let service = call.shared_service();
    call.write_with_poll(body.raw_bytes(), move |ctx, access, poll| {
        let filter = body.read()?.into();
        let origin = service.web_origin();
        let printed_slips = slips::load_for_printing(ctx, access, &poll, &filter, origin)?;

        let voters = format!("{}/voters", build_poll_link(&poll));
        let to_view = |slip: slips::PrintedSlip| SlipView {
            qr_code_path: slip
                .fragment
                .is_some()
                .then(|| format!("{voters}/{}/slip/code", slip.number)),
            number: slip.number,
            room: slip.unit.to_string(),
            building: slip.unit.building,
            stair: slip.unit.stair,
            name: slip.name,
            area: slip.area,
            serial: slip.serial,
            link: slip.fragment.map(|fragment| format!("{origin}/v/{}#{}", poll.row.id, *fragment)),
        };
        reply::json(200, &SlipList { slips: printed_slips.into_iter().map(to_view).collect() })
    })
}

/// Get a printable page of slips.
///
/// Each A4 page has four slips with QR codes and stubs. With `"size": "whole"`, each page has one
/// slip in a large font, with pictures. Only the chair may do this. If an authority generates the
/// credentials, it prints the slips instead.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/slips/sheet")]
#[operation_id = "sheet"]
#[responds(200, "HTML", "text/html")]
async fn print_sheet(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<SheetRequest>,
) -> Answer {
    let service = call.shared_service();
    let body_copy = body.clone();
    let pending = call.write_reply(body_copy.raw_bytes(), move |ctx, access| {
        let poll = polls::load(ctx, access, &path.poll)?;

        let SheetRequest { building, stair, number, numbers, boxes, contact, hours, size } =
            body.read()?;
        let check_line = |field, text: Option<String>| {
            text.map(|text| fields::line(field, &text, polls::MAX_LINE_LEN)).transpose()
        };
        let mut boxes = polls::validate_box_places(&boxes)?;
        let mut contact = check_line("contact", contact)?;
        let mut hours = check_line("hours", hours)?;
        if let Some(poll_contact) = &poll.contact {
            // Show the office hours of the poll's contact only if no other contact was given.
            hours = hours.or_else(|| poll_contact.hours.clone().filter(|_| contact.is_none()));
            contact = contact.or_else(|| Some(poll_contact.format_line()));
            boxes = if boxes.is_empty() { poll_contact.boxes.clone() } else { boxes };
        }

        let filter =
            VoterFilter { building, stair, number, numbers: numbers.into_iter().collect() };
        let printed_slips =
            slips::load_for_printing(ctx, access, &poll, &filter, service.web_origin())?;
        let community = communities::get(ctx, access)?;
        let share_table = shares::find_table(ctx, &poll)?;

        let mut slips = Vec::with_capacity(printed_slips.len());
        for slip in printed_slips {
            let fragment = slip.fragment.ok_or(Refusal::MadeByAuthority)?;
            let link =
                Zeroizing::new(format!("{}/v/{}#{}", service.web_origin(), poll.row.id, *fragment));
            let share = share_table
                .as_ref()
                .and_then(|table| describe_own_shares(&table.list_by_voter(slip.number)));
            slips.push(SlipData {
                room: label_unit(&slip.unit),
                name: slip.name,
                serial: slip.serial,
                link,
                share,
            });
        }

        let calendar = &poll.rules.rules().calendar.value;
        // The start date is printed without the year, like the end date. If the start is delayed,
        // print the expected date instead, when there is one.
        let from = poll
            .begins_at()
            .filter(|_| !poll.is_start_delayed(ctx.now))
            .and_then(|at| beginning(calendar, at.as_millis()));
        let from = from.and_then(|from| Some(from.split_once('年')?.1.replace(' ', "")));
        let from = from.or_else(|| {
            poll.find_expected_start(ctx.now)
                .map(|day| format!("预计{}月{}日", day.month(), day.day()))
        });
        let header = Header {
            title: poll.title_with_scope(),
            community: community.name,
            host: service.host(),
            letterhead: Frame::for_poll(ctx, &service, &poll)?.letterhead,
            size,
            is_paper_only: !poll.rules.rules().takes_electronic_votes(),
            lacks_sms: !ctx.sms.is_available(),
            from,
            until: polls::format_voting_end(&poll).unwrap_or_default(),
            boxes,
            contact,
            hours,
        };

        // This fails only if the link is too long for a QR code, which cannot happen with a valid
        // host name.
        let sheet = SlipDocument::new(header, slips).ok_or(Refusal::NoWebOrigin)?;
        Ok(reply::with_page_headers(reply::json(200, &sheet)?))
    });
    let response = pending.await?;

    let parsed = call
        .run_computation(move || {
            serde_json::from_str::<SlipDocument>(&response.body).map(|sheet| (response, sheet))
        })
        .await?;
    let (response, sheet) =
        parsed.or_corrupt("answers.answer").map_err(|fault| call.problem(fault.into()))?;
    Ok(reply::to_streamed_response(response, sheet.into_chunks()))
}

/// Replace a voter's slip.
///
/// The previous serial becomes void. If it was sent by SMS, the owner is notified by SMS. The new
/// slip has to be printed afterwards. Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/voters/{number}/slip")]
#[operation_id = "reissue"]
#[responds(204, "Issued")]
fn reissue_slip(
    call: StaffCall,
    path: PathParams<VoterPath>,
    body: Body<NewSlip>,
) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        slips::reissue_slip(ctx, access, &poll, path.number, body.read()?.because)?;
        Ok(reply::no_content())
    })
}

/// Send a slip by SMS to an owner who lives elsewhere.
///
/// Sends a new serial to the phone number on the frozen voter list and voids the previous slip. The
/// new slip cannot be printed. Only the chair may do this, and only if the service generates the
/// credentials. Between 21:00 and 08:00, sending is delayed until the morning. If voting ends
/// before then, the request is refused.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/voters/{number}/slip/send")]
#[operation_id = "send"]
#[responds(202, "Queued", Message)]
fn send_slip(call: StaffCall, path: PathParams<VoterPath>) -> PendingAnswer {
    let service = call.shared_service();
    call.write_with_lock(NO_BODY, move |ctx, access, poll| {
        slip_origins::record(ctx, &poll.row.id, service.web_origin())?;
        reply::json(202, &Message::from(remote::send(ctx, access, &poll, path.number)?))
    })
}

/// Void a voter's slip without replacing it.
///
/// Use this if another person has the slip, or if the voter prefers a paper ballot. If the slip was
/// sent by SMS, another SMS tells the owner that it is void. Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/voters/{number}/slip/void")]
#[operation_id = "void"]
#[responds(204, "Voided")]
fn void_slip(call: StaffCall, path: PathParams<VoterPath>, body: Body<NewSlip>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        slips::void(ctx, access, &poll, path.number, body.read()?.because)?;
        Ok(reply::no_content())
    })
}

/// Get the QR code of a voter's slip as PNG.
///
/// Only the chair may do this, and only if the service generates the credentials. It is logged as
/// an access to credentials.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/voters/{number}/slip/code")]
#[operation_id = "code"]
#[responds(200, "The QR code", "image/png")]
async fn download_qr_code(call: StaffCall, path: PathParams<VoterPath>) -> Answer {
    let service = call.shared_service();
    let png = call.write_value_with_poll(move |ctx, access, poll| {
        let filter = VoterFilter { number: Some(path.number), ..VoterFilter::default() };
        let printed = slips::load_for_printing(ctx, access, &poll, &filter, service.web_origin())?;
        let slip = printed.first().ok_or(Error::NotFound)?;
        let fragment = slip.fragment.as_ref().ok_or(Refusal::MadeByAuthority)?;

        let link =
            Zeroizing::new(format!("{}/v/{}#{}", service.web_origin(), poll.row.id, **fragment));
        Ok(qr::png(&link).ok_or(Refusal::NoWebOrigin)?)
    });

    let png = png.await?;
    Ok(HttpResponse::Ok().content_type("image/png").body(png.to_vec()))
}
