//! Staff routes for entering and reading the responses to a consultation, and for scans of signed
//! papers.

use actix_web::web::{Bytes, Payload};
use yepiao_assembly::list::{LineMark, Status, Way};
use yepiao_flows::base::{fields, files};
use yepiao_flows::governance::lists::entry::{self, Household, LineEntryOutcome};
use yepiao_flows::governance::lists::lines::{
    self, Evidence, LineContent, LineDetails, NewLine, OwnerComment, RankedLine, Response,
};
use yepiao_flows::governance::lists::{self, scans};
use yepiao_server::prelude::*;
use yepiao_server::state::clock::parse_time_field;
use yepiao_server::views::agenda::convert_all;
use yepiao_server::views::lists::{ListPath, parse_answers, to_answer_fields};
use yepiao_server::views::receipts::ListReceipt;
use yepiao_store::base::file::{File, StoredMediaType};

/// A free-text comment by an owner.
#[convert(into = OwnerComment)]
#[convert(from = OwnerComment)]
#[response]
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ListRemark {
    /// The number of the draft's paragraph, from 1. Missing if the comment is about the whole text.
    #[serde(default)]
    #[schema(minimum = 1)]
    paragraph: Option<u32>,
    #[schema(max_length = 1000)]
    text: String,
}

/// A response (line) that staff enter on behalf of an owner.
#[request]
struct NewListLine {
    /// A random id that the client generates.
    #[schema(pattern = "^[0-9a-f]{32}$")]
    id: String,
    /// The voter's key, from the list of households.
    #[schema(max_length = 100)]
    voter: String,
    /// How the response was collected. `phone` is not allowed here.
    way: Way,
    /// For each question, the index of the chosen option (from 0), or `null` for no answer.
    #[serde(default)]
    answers: Vec<Option<usize>>,
    /// The indexes of all chosen options for each question, as an alternative to `answers`. Only
    /// questions with `multiple` accept more than one option.
    #[serde(default)]
    choices: Vec<Vec<usize>>,
    comment: Option<ListRemark>,
    /// Set to true if the owner withdraws their earlier response.
    #[serde(default)]
    withdraw: bool,
    /// Set to true if the voter's latest response was entered incorrectly. That response then stops
    /// counting, even if it was signed later than this one. Only `paper` and `mandate` responses,
    /// including withdrawals, can be corrected. Comments on a draft cannot be corrected.
    #[serde(default)]
    corrects: bool,
    /// When the owner signed. A voter's most recently signed response is the one that counts, so
    /// this is required for `paper` and `mandate`: send the end of the day written on the form. If
    /// omitted or in the future, the current time is used.
    #[schema(format = DateTime, max_length = 40)]
    at: Option<String>,
    /// The touch screen signature, as an SVG path with at least one stroke in a 600 × 300 box.
    /// Required for `door`.
    #[schema(max_length = 16000, pattern = "^M[ML0-9 ]*$", example = "M20 150L580 160")]
    signature: Option<String>,
    /// Required for `paper` and `mandate`: the id of the scan.
    #[schema(max_length = 64)]
    scan: Option<FileId>,
    /// Required for `mandate`: the name of the proxy who signed for the owner.
    #[schema(max_length = 40)]
    agent: Option<String>,
}

impl NewListLine {
    /// Returns the voter's key and the response.
    fn parse(self, now: Timestamp) -> Result<(String, NewLine), Error> {
        let at = match self.at {
            Some(at) => parse_time_field("at", &at)?,
            // Dated today, an old form would replace whatever the owner has answered since.
            None if matches!(self.way, Way::Paper | Way::Mandate) => {
                return Err(Refusal::Field { field: "at", reason: FieldError::Empty }.into());
            }
            None => now,
        };
        let statement = Response {
            answers: parse_answers(self.answers, self.choices)?,
            comment: self.comment.map(OwnerComment::from),
            is_withdrawal: self.withdraw,
        };

        let line = NewLine {
            id: self.id,
            way: self.way,
            at,
            statement,
            evidence: Evidence { signature: self.signature, scan: self.scan, agent: self.agent },
            entered_by: None,
            corrects: None,
            sender: None,
            petition_note: None,
        };
        Ok((self.voter, line))
    }
}

/// A voter of a list. Shows whether the voter has responded, but not the answers.
#[response]
struct ListHousehold {
    /// The voter's key. It stays the same when other flats of the roll change.
    voter: String,
    /// The building of the first flat in `units`.
    building: String,
    stair: String,
    room: String,
    /// The voter's flats in the buildings that the list covers. Canvassers get only the flats in
    /// their own buildings.
    units: Vec<Address>,
    /// The owner's masked name, such as `王**`.
    name: String,
    /// The area in 0.01 m².
    area: u64,
    /// Whether the roll has a mobile number of the voter.
    has_phone: bool,
    answered: bool,
    /// How the voter's valid response was collected.
    way: Option<Way>,
    /// When the voter's valid response was signed.
    at: Option<Rfc3339>,
    /// How the withdrawal was collected, if the voter's latest response is a withdrawal.
    withdrawn: Option<Way>,
}

impl From<Household> for ListHousehold {
    fn from(
        Household { key, units, masked_name, area, has_phone, answered, withdrawn }: Household,
    ) -> Self {
        let first_unit = units.first().cloned().map(|unit| (unit.building, unit.stair, unit.room));
        let (building, stair, room) = first_unit.unwrap_or_default();
        let (way, at) = answered.map(|(way, at)| (way, to_rfc3339(at))).unzip();
        let units = convert_all(units);
        let answered = answered.is_some();

        Self {
            voter: key,
            building,
            stair,
            room,
            units,
            name: masked_name,
            area,
            has_phone,
            answered,
            way,
            at,
            withdrawn,
        }
    }
}

/// Query parameters for finding households.
#[query_params]
struct HouseholdQuery {
    /// Returns only the voters of this flat, or of this building, stairwell or room, in any
    /// spelling: `3-1-0501`, `三栋一单元`, `501`.
    #[param(max_length = 100)]
    q: Option<String>,
}

/// The voters of a list, in the order of the roll.
#[response]
struct ListHouseholds {
    /// The server's current time, so that a phone can correct for a wrong clock.
    now: Rfc3339,
    items: Vec<ListHousehold>,
}

/// The result of recording an owner's response to a list.
#[response(as = EnteredListLine)]
struct LineEntryResult {
    /// The id that the client sent.
    id: String,
    /// Whether this response counts. False if the owner has signed a later one.
    counts: bool,
    /// Whether this request queued an SMS to the owner.
    told: bool,
    household: ListHousehold,
    /// The receipt, which the owner can also fetch with a pass.
    receipt: Option<ListReceipt>,
}

/// One response (line) of a voter, with the owner's name.
#[response]
struct ListLine {
    id: String,
    /// The voter's key.
    voter: String,
    /// The voter's flats at the time when the response was received.
    units: Vec<Address>,
    name: String,
    /// The area in 0.01 m².
    area: u64,
    /// For each question, the index of the chosen option, or `null` for no answer. Empty for a
    /// withdrawal.
    answers: Vec<Option<usize>>,
    /// The indexes of all chosen options for each question. `answers` contains only the first
    /// option.
    choices: Vec<Vec<usize>>,
    /// Whether this is a withdrawal, even if another response has replaced it.
    withdraws: bool,
    /// Whether staff have corrected this response because of a data entry error.
    mistyped: bool,
    comment: Option<ListRemark>,
    way: Way,
    /// When the owner signed.
    at: Rfc3339,
    /// When the service received the response.
    recorded_at: Rfc3339,
    /// Whether the response counts. `replaced` means that another response from the voter counts
    /// instead. `lapsed` means that the signer no longer owns the flat.
    status: Status,
    marks: Vec<LineMark>,
    signature: Option<String>,
    /// The id of the scan.
    scan: Option<String>,
    agent: Option<String>,
    /// The name of the staff member who entered the response.
    entered_by: Option<String>,
}

impl From<LineDetails> for ListLine {
    fn from(LineDetails { line, voter_key, evidence, entered_by_name }: LineDetails) -> Self {
        let RankedLine { row, content, status, marks, is_mistyped, .. } = line;
        let LineContent { units, names, area, way, statement, .. } = content;
        let (answers, choices) = to_answer_fields(&statement.answers);
        let Evidence { signature, scan, agent } = evidence;

        Self {
            id: row.id.into(),
            voter: voter_key,
            units: convert_all(units),
            name: names.join("、"),
            area,
            answers,
            choices,
            withdraws: statement.is_withdrawal,
            mistyped: is_mistyped,
            comment: statement.comment.map(ListRemark::from),
            way,
            at: to_rfc3339(row.signed_at),
            recorded_at: to_rfc3339(row.recorded_at),
            status,
            marks,
            signature,
            scan: scan.map(String::from),
            agent,
            entered_by: entered_by_name,
        }
    }
}

/// All responses to a list, in order of arrival.
#[response]
struct ListLines {
    items: Vec<ListLine>,
}

/// A scan of a signed form or a proxy authorisation.
#[convert(from = File)]
#[response]
struct ListScan {
    id: String,
    media: StoredMediaType,
    bytes: i64,
    created_at: Rfc3339,
}

/// The scans of a list, oldest first.
#[response]
struct ListScans {
    items: Vec<ListScan>,
}

/// Path parameters of a scan.
#[path_params]
struct ScanPath {
    /// The list's id.
    list: NamedListId,
    /// The scan's id.
    scan: FileId,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "lists", {
        list_households: Access::community(Permission::LookAtOwners),
        enter_line: Access::community(Permission::EnterLines),
        list_lines: Access::community(Permission::SeeLines),
        upload_scan: Access::community(Permission::EnterLines),
        list_scans: Access::community(Permission::SeeLines).read_only(),
        download_scan: Access::community(Permission::SeeLines),
    });
}

/// List the voters of a consultation.
///
/// The result is not paged, so that a phone can store it for visits without a network. Canvassers
/// get only their own buildings.
#[route(GET, "/api/v1/communities/{community}/lists/{list}/households")]
#[responds(200, "The voters", ListHouseholds)]
fn list_households(
    call: StaffCall,
    path: PathParams<ListPath>,
    query: QueryParams<HouseholdQuery>,
) -> PendingAnswer {
    call.query(move |ctx, access| {
        let list = lists::load_for_staff(ctx, access, &path.list)?;
        let households = match fields::query("q", query.q.as_deref())?
            .filter(|words| !words.trim().is_empty())
        {
            Some(words) => entry::search_households(ctx, access, &list, &words)?,
            None => entry::list_households(ctx, access, &list)?,
        };
        let view = ListHouseholds { now: to_rfc3339(ctx.now), items: convert_all(households) };
        reply::json(200, &view)
    })
}

/// Enter a response (line) on behalf of an owner.
///
/// Sending the same `id` again has no effect. A response signed before `closes_at` is accepted
/// until the list is closed, at the latest until `entry_ends_at`. It replaces a response that was
/// signed later only if `corrects` is set. Canvassers may enter responses only for their own
/// buildings.
#[route(POST, "/api/v1/communities/{community}/lists/{list}/lines")]
#[responds(200, "The response is stored", LineEntryResult)]
fn enter_line(
    call: StaffCall,
    path: PathParams<ListPath>,
    body: Body<NewListLine>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let list = lists::lock_for_staff(ctx, access, &path.list)?;

        let line = body.read()?;
        let is_correction = line.corrects;
        let (voter, new_line) = line.parse(ctx.now)?;
        let id = new_line.id.clone();
        let LineEntryOutcome { counts, is_owner_notified, household, receipt } =
            entry::enter_line(ctx, access, &list, &voter, new_line, is_correction)?;

        let household = household.into();
        let receipt = receipt.map(ListReceipt::from);
        let view = LineEntryResult { id, counts, told: is_owner_notified, household, receipt };
        reply::json(200, &view)
    })
}

/// List the responses (lines) to a list, with names and signatures.
///
/// The access is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/lists/{list}/lines")]
#[responds(200, "The responses", ListLines)]
async fn list_lines(call: StaffCall, path: PathParams<ListPath>) -> Answer {
    let reply_future = call.write_value(move |ctx, access| {
        let list = lists::load_for_staff(ctx, access, &path.list)?;
        let view =
            ListLines { items: convert_all(lines::load_and_log_access(ctx, access, &list)?) };
        reply::json(200, &view)
    });
    Ok(reply::send(reply_future.await?))
}

/// Upload a scan of a signed form or a proxy authorisation.
///
/// Accepts PDF, JPEG, PNG or WebP of at most 10 MiB. Responses refer to the scan by its id. A list
/// can have up to 500 scans.
#[route(POST, "/api/v1/communities/{community}/lists/{list}/scans")]
#[accepts("The PDF or picture")]
#[responds(201, "Stored", ListScan)]
async fn upload_scan(call: StaffCall, path: PathParams<ListPath>, payload: Payload) -> Answer {
    let id = path.list.clone();
    let access_check =
        call.query_value(move |ctx, access| Ok(lists::load_for_staff(ctx, access, &id).map(drop)?));
    access_check.await?;

    let upload = call.receive_upload(payload, files::Kind::ListScan).await?;
    call.write(Bytes::from(upload.digest()), move |ctx, access| {
        let list = lists::lock_for_staff(ctx, access, &path.list)?;
        reply::json(201, &ListScan::from(scans::upload_scan(ctx, access, &list, &upload)?))
    })
    .await
}

/// List the scans of a list.
#[route(GET, "/api/v1/communities/{community}/lists/{list}/scans")]
#[responds(200, "The scans", ListScans)]
fn list_scans(call: StaffCall, path: PathParams<ListPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let list = lists::load_for_staff(ctx, access, &path.list)?;
        reply::json(200, &ListScans { items: convert_all(scans::list_scans(ctx, &list)?) })
    })
}

/// Download a scan.
///
/// The access is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/lists/{list}/scans/{scan}")]
#[responds(200, "The file", "image/jpeg", "application/pdf")]
async fn download_scan(call: StaffCall, path: PathParams<ScanPath>) -> Answer {
    let scan_future = call.write_value(move |ctx, access| {
        let list = lists::load_for_staff(ctx, access, &path.list)?;
        Ok(scans::load_and_log_access(ctx, access, &list, &path.scan)?)
    });
    let (file, bytes) = scan_future.await?;
    Ok(reply::file(file.media.as_str(), &format!("scan.{}", file.media.extension()), &bytes))
}
