//! Paper ballots (纸质选票): printing, issuing and receiving them by serial number. [`count`]
//! handles counting.

mod boxes;
mod count;
mod form;
mod hand_outs;
mod review;
mod words;

use words::Instruction;
use yepiao_assembly::search::Search;
use yepiao_election::serial::Serial;
use yepiao_flows::voting::balloting::paper::{
    self, EnvelopeVerdict, IssuedPaper, PaperRequest, PaperSummary, ReceivedPaper, Recipients,
    Verdict,
};
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_server::views::voters::PaperListItem;
use yepiao_store::voting::paper::{InvalidReason, PaperStatus};

use crate::list::{
    Column, ListPage, ListQuery, ListRow, Order, label_cell, pad_for_sorting, send_list,
};

/// A request for more paper ballots.
#[request]
struct NewPapers {
    /// The number of paper ballots. Each one has its own envelope.
    #[schema(minimum = 1, maximum = 500)]
    count: u32,
}

/// The serials for the envelopes.
#[response(as = PapersPrinted)]
struct PaperSerials {
    /// One serial for each envelope: `ABCD-EFGH`.
    serials: Vec<String>,
}

/// The recipients of paper ballots, given either as a list of voters or as a building.
#[request]
struct NewIssue {
    /// The voters who get a paper ballot.
    #[schema(max_items = 500)]
    voters: Option<Vec<PaperRecipient>>,
    /// Whether voters who already have a paper ballot get a new one. The old one still counts if
    /// it comes back alone. If both come back, the new one wins, provided that it was handed out
    /// before the old one was recorded. The result discloses both cases.
    #[serde(default)]
    again: bool,
    /// Issue paper ballots to everybody in this building who has none yet. Use either this field or
    /// `voters`.
    #[schema(max_length = 40)]
    building: Option<String>,
    /// Issue paper ballots only to voters in this stairwell of the building.
    #[schema(max_length = 40)]
    stair: Option<String>,
    /// Whether the paper ballots are handed to the voters immediately, at the desk where they are
    /// issued.
    #[serde(default)]
    handed: bool,
    /// Has no effect. The count always waits for the boxes.
    #[serde(default, rename = "boxes")]
    #[schema(deprecated)]
    _boxes: bool,
    /// Ballot boxes besides those in the poll's `contact`, each named in at most 64 characters. They
    /// are added to any earlier ones and printed on the ballots. The count cannot begin until two
    /// people have confirmed each box and all of its envelopes are scanned.
    #[serde(default)]
    #[schema(max_items = 100)]
    box_names: Vec<String>,
}

/// A voter who gets a paper ballot.
#[convert(into = PaperRequest)]
#[request(as = WantedPaper)]
struct PaperRecipient {
    /// The voter's number on the roll.
    number: i64,
    /// The serial on the teller's envelope. Defaults to the next unused serial.
    #[schema(max_length = 64, example = "K7P4-92XD")]
    serial: Option<String>,
}

/// Issued paper ballots.
#[response(as = PapersIssued)]
struct IssuedPaperList {
    papers: Vec<IssuedPaperView>,
}

/// A paper ballot issued to a voter.
#[convert(from = IssuedPaper)]
#[response(as = PaperIssued)]
struct IssuedPaperView {
    /// The voter's number on the roll.
    number: i64,
    #[maps_to(unit.to_string())]
    room: String,
    /// The same flat as `room`, as a structured address.
    #[maps_to(unit)]
    address: Address,
    /// Masked name.
    name: String,
    /// Area in 0.01 m², printed on the ballot.
    area: i64,
    /// The serial on the envelope: `ABCD-EFGH`.
    serial: String,
}

/// Identifies a paper ballot.
#[request(as = ThePaper)]
struct PaperSerialBody {
    #[schema(max_length = 64, example = "K7P4-92XD")]
    serial: String,
}

/// A returned envelope.
#[request(as = PaperBack)]
struct ReturnedPaperBody {
    #[schema(max_length = 64, example = "K7P4-92XD")]
    serial: String,
    envelope: EnvelopeVerdict,
    /// The box, for an envelope recorded after voting ends. Two tellers must have confirmed the box
    /// (`…/papers/boxes/seals`).
    #[serde(default, rename = "box")]
    #[schema(max_length = 64)]
    ballot_box: Option<String>,
}

/// The outcome of recording a returned envelope.
#[response(as = PaperReceived)]
struct ReceivedPaperView {
    /// The voter's number on the roll.
    number: i64,
    room: String,
    /// The same flat as `room`, as a structured address.
    address: Address,
    /// `valid` (the paper ballot is counted), `void` (it is not counted) or `duplicate` (the
    /// envelope stays sealed).
    fate: PaperStatus,
    /// Why the paper ballot is not valid.
    because: Option<InvalidReason>,
    /// Whether the paper ballot is counted instead of the voter's electronic ballot.
    replaces_ballot: bool,
    /// What the teller has to do with the envelope.
    said: Instruction,
    /// Whether the teller must act on `said` although the envelope is valid, because the voter has
    /// both an original and a replacement, or because the envelope is disputed.
    #[schema(required = false)]
    needs_attention: bool,
    /// True if an envelope from a box was already recorded during voting. It keeps its verdict.
    recorded_before: Option<bool>,
    /// How many envelopes have now been scanned from the box.
    scanned: Option<u32>,
    /// A warning that the flat's owner has changed.
    owner_note: Option<BilingualText>,
}

impl From<ReceivedPaper> for ReceivedPaperView {
    fn from(paper: ReceivedPaper) -> Self {
        Self {
            said: words::instruction_for(&paper),
            number: paper.number,
            room: paper.unit.to_string(),
            address: paper.unit.into(),
            fate: PaperStatus::from_reason(paper.verdict.reason()),
            because: paper.verdict.reason(),
            replaces_ballot: paper.verdict.replaces_ballot(),
            needs_attention: matches!(
                paper.verdict,
                Verdict::Original { .. }
                    | Verdict::Replacement
                    | Verdict::Questioned
                    | Verdict::Disputed
            ),
            recorded_before: matches!(paper.verdict, Verdict::RecordedBefore(_)).then_some(true),
            scanned: paper.scanned,
            owner_note: paper.owner_note.map(BilingualText::from),
        }
    }
}

impl ListRow for PaperSummary {
    const NAME: &'static str = "papers";
    const TITLE: Text = ["纸质选票", "Paper ballots"];
    const STATES: &'static [(&'static str, Text)] = &[
        ("unused", ["还没有用", "Not used"]),
        ("issued", ["已登记给业主", "Issued"]),
        ("handed_over", ["已交给业主", "Handed over"]),
        ("valid", ["已收回", "Returned"]),
        ("void", ["作废", "Void"]),
        ("duplicate", ["重复", "Duplicate"]),
    ];
    /// The states of paper ballots that were issued but not returned yet.
    const OPEN: &'static [&'static str] = &["issued", "handed_over"];
    const ORDERS: &'static [Order<Self>] = &[
        Order::Natural("printed"),
        Order::Asc("voter", |paper| {
            paper.voter.as_ref().map_or_else(String::new, |(number, _)| pad_for_sorting(*number))
        }),
    ];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["编号", "Serial"], |paper| Cell::text(&paper.serial)),
        Column(["业主序号", "Voter"], |paper| {
            Cell::from_option(paper.voter.as_ref(), |(number, _)| Cell::Number(*number))
        }),
        Column(["房号", "Flat"], |paper| {
            Cell::from_option(paper.voter.as_ref(), |(_, unit)| Cell::Text(unit.to_string()))
        }),
        Column(["情况", "Status"], Self::state_cell),
        Column(["原因", "Reason"], |paper| {
            Cell::from_option(paper.reason, |reason| {
                label_cell(words::INVALID_REASON_LABELS, reason.as_str())
            })
        }),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.id.to_string()]
    }

    fn state(&self) -> &str {
        self.state.as_str()
    }

    fn matches(&self, search: &Search) -> bool {
        search.is_number(&self.serial)
            || self.voter.as_ref().is_some_and(|(_, unit)| search.is_unit(unit))
    }
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "papers", {
        list_papers: Access::poll(Permission::HandlePapers),
        create_papers: Access::poll(Permission::HandlePapers),
        issue_papers: Access::poll(Permission::HandlePapers),
        record_handover: Access::poll(Permission::HandOverPapers),
        receive_paper: Access::poll(Permission::EmptyBoxes),
    });
    form::routes(router);
    hand_outs::routes(router);
    review::routes(router);
    boxes::routes(router);
    count::routes(router);
}

/// Create serials for more paper ballots.
///
/// The serials are printed on the envelopes. Only tellers of the poll may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers")]
#[operation_id = "print"]
#[responds(201, "Printed", PaperSerials)]
fn create_papers(call: StaffCall, body: Body<NewPapers>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let serials = paper::create_stock(ctx, access, &poll, body.read()?.count)?;
        reply::json(201, &PaperSerials { serials: serials.iter().map(Serial::grouped).collect() })
    })
}

/// Issue paper ballots to voters.
///
/// Issues paper ballots to the listed voters or to everybody in a building. If no serials are
/// given, the next unused ones are taken. Only tellers of the poll may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/issue")]
#[operation_id = "issue"]
#[responds(200, "The issued ballots, with the details on their labels", IssuedPaperList)]
fn issue_papers(call: StaffCall, body: Body<NewIssue>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let NewIssue {
            voters,
            again: reissue,
            building,
            stair,
            handed: handed_over,
            box_names,
            ..
        } = body.read()?;
        let recipients = match (voters, building) {
            (Some(voters), None) => {
                Recipients::Voters { list: voters.into_iter().map(Into::into).collect(), reissue }
            }
            (None, Some(building)) => Recipients::Building { building, stair },
            _ => return Err(Refusal::Field { field: "voters", reason: FieldError::Empty }.into()),
        };

        let papers = paper::issue(ctx, access, &poll, recipients, handed_over)?;
        paper::seals::record_names(ctx, access, &poll, &box_names)?;
        let papers = papers.into_iter().map(IssuedPaperView::from).collect();
        reply::json(200, &IssuedPaperList { papers })
    })
}

/// Record that a voter received the paper ballot (已送达).
///
/// Only tellers and canvassers of the poll may do this. Canvassers are limited to their assigned
/// buildings.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/hand-over")]
#[operation_id = "hand_over"]
#[responds(200, "The ballot and its voter", IssuedPaperView)]
fn record_handover(call: StaffCall, body: Body<PaperSerialBody>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let issued = paper::record_handover(ctx, access, &poll, &body.read()?.serial)?;
        reply::json(200, &IssuedPaperView::from(issued))
    })
}

/// Record a returned envelope.
///
/// A valid envelope that arrived in time is recorded in the public log. If the voter also voted
/// electronically, the response says which vote counts. Only tellers of the poll may do this, but
/// not the teller who handed out the paper ballot. The chair may also record envelopes from a box.
///
/// If an objection to the voter's earlier envelope was upheld, the new one replaces it. This works
/// once, while voting is open, and only if the voter brings the envelope in person.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/return")]
#[operation_id = "receive"]
#[responds(200, "What to do with the envelope", ReceivedPaperView)]
fn receive_paper(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<ReturnedPaperBody>,
) -> PendingAnswer {
    call.write_or_refuse(body.raw_bytes(), move |ctx, access| {
        let poll = polls::lock(ctx, access, &path.poll)?;

        let ReturnedPaperBody { serial, envelope, ballot_box } = body.read()?;
        let received_paper = match ballot_box {
            None => Ok(paper::receive(ctx, access, &poll, &serial, envelope)?),
            Some(name) => paper::seals::receive(ctx, access, &poll, &name, &serial, envelope)?,
        };
        reply::json_or_refusal(200, received_paper.map(ReceivedPaperView::from))
    })
}

/// List all paper ballots with their state.
///
/// The paper ballots are listed in the order in which they were printed. Only tellers of the poll
/// may do this.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/papers/list")]
#[operation_id = "list"]
#[responds(200, "A page, oldest first", ListPage<PaperListItem>)]
fn list_papers(
    call: StaffCall,
    path: PathParams<PollPath>,
    query: QueryParams<ListQuery<PaperSummary>>,
) -> PendingAnswer {
    send_list(call, query.into_inner(), PaperListItem::from, move |ctx, access, list| {
        let poll = polls::load(ctx, access, &path.poll)?;

        let total = paper::count_printed(ctx, &poll)?;
        list.read_with_total(ctx, access, Some(total), |ctx, access, [after], rows| {
            Ok(paper::list(ctx, access, &poll, &after, rows)?)
        })
    })
}
