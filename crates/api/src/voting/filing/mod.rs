//! The filing of a result (备案), including its sheets and scans.

mod bundle;
mod documents;
mod sheets;

use std::collections::HashSet;

use yepiao_assembly::filing::holds;
use yepiao_flows::voting::convening::chronology;
use yepiao_flows::voting::convening::documents::{list_all, list_folders_of};
use yepiao_flows::voting::convening::memos::Memo;
use yepiao_flows::voting::guidance::filing_steps;
use yepiao_flows::voting::reports::filing::{
    self, ChecklistItem, OfficeEvent, OfficeExchange, Revisions,
};
use yepiao_flows::voting::reports::folders::list as list_documents;
use yepiao_server::prelude::*;
use yepiao_server::state::clock::parse_time_field;

/// The keys that can appear in `gaps`. Clients consider the filing complete if `gaps` is empty, so
/// checks that were added in later releases are reported in `warnings` instead.
const GAP_KEYS: [&str; 4] = ["not_final", "result_not_posted", "objections", "boxes"];

/// Names a folder's files in the bundle after their documents' numbers: `签字材料/02+03`.
fn locate_scans(checklist: &[ChecklistItem], folder: &str) -> String {
    let held = (1_u32..).zip(checklist).filter(|(_, item)| holds(folder, &item.folder));
    let numbers: Vec<String> = held.map(|(number, _)| format!("{number:02}")).collect();
    format!("签字材料/{}", numbers.join("+"))
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "filing", {
        show_filing: Access::community(Permission::SeeFiling).read_only(),
        write_minutes: Access::community(Permission::Prepare),
        record_dealing: Access::community(Permission::Prepare),
        remove_dealing: Access::community(Permission::Prepare),
    });
    bundle::routes(router);
    documents::routes(router);
    sheets::routes(router);
}

/// Path parameters of a recorded contact with the filing office.
#[path_params]
struct OfficeContactPath {
    /// The id of the recorded contact with the filing office.
    dealing: MemoId,
}

/// The progress of the filing.
#[response]
struct Filing {
    /// The documents to upload. Each `key` is the name of a folder under `…/documents`.
    checklist: Vec<FilingItem>,
    /// Other unmet requirements: `not_final`, `result_not_posted`, `objections`, `boxes`.
    gaps: Vec<FilingItem>,
    /// The same `warnings` that the route `…/road` returns. They also appear on the printed
    /// checklist.
    warnings: Vec<FilingItem>,
    minutes: Minutes,
    /// The version of `minutes`. Put it in quotation marks when you send it in `If-Match`.
    minutes_version: i64,
    /// Contacts with the filing office, in the order in which they were recorded.
    dealings: Vec<OfficeContactView>,
    /// The number of files in the folder `answer`: the office's receipts and written answers.
    answer_files: usize,
    /// Whether uploading a photo to the `boxes` folder would satisfy the `boxes` requirement in
    /// `gaps`. The preparatory group may upload one.
    lacks_box_photos: bool,
}

/// A document or requirement of the filing office, in Chinese and English.
#[response(as = FilingLine)]
struct FilingItem {
    key: String,
    zh: String,
    en: String,
    missing: bool,
    /// The number of uploaded files that are not outdated. Always 0 outside the checklist.
    files: usize,
    /// The number of files that describe an earlier result. Missing if there are none.
    outdated_files: Option<usize>,
    /// The folders that hold the document: first its own, then any joint ones. Missing outside the
    /// checklist.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    folders: Vec<String>,
}

/// The parts of the minutes that the service cannot fill in itself.
#[convert(into = filing::Minutes)]
#[convert(from = filing::Minutes)]
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct Minutes {
    /// The person who chaired the meeting.
    #[schema(max_length = 40)]
    host: String,
    /// The person who wrote the minutes.
    #[schema(max_length = 40)]
    recorder: String,
    /// The people who attended besides the owners. This text can be empty.
    #[schema(max_length = 500)]
    guests: String,
    /// Remarks. May be empty.
    #[schema(max_length = 4000)]
    remarks: String,
}

/// A contact with the filing office, to be recorded.
#[request(as = NewDealing)]
struct NewOfficeContact {
    /// What happened: `asked` (the office wants another document, which is added to the checklist),
    /// `handed_in`, `returned` (the office sent the filing back for correction), `accepted` or
    /// `refused`.
    #[schema(example = "handed_in")]
    event: String,
    /// The day on which the contact with the office took place. Send any timestamp on that day.
    #[schema(format = DateTime)]
    at: String,
    #[schema(max_length = 100)]
    office: String,
    /// The name of the requested document (up to 60 characters) for `asked`, or the reason for
    /// `returned` and `refused`. For other events, this is an optional receipt number.
    #[schema(max_length = 1000)]
    text: String,
}

/// A recorded contact with the filing office.
#[response(as = DealingShown)]
struct OfficeContactView {
    id: String,
    event: OfficeEvent,
    at: Rfc3339,
    office: String,
    text: String,
    /// The name of the person who recorded the contact.
    recorded_by: String,
    /// Present and true if this is a submission or an acceptance dated before the day of the count.
    /// Such an entry does not satisfy any deadline.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    before_count: bool,
    /// Present and true if the result was corrected after this submission or acceptance, so that
    /// the filing has to be submitted again.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    outdated: bool,
    /// Present and true if this was recorded after the result was filed, so it can be deleted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    after_filing: bool,
}

impl OfficeContactView {
    fn new(
        memo: Memo<OfficeExchange>,
        counted_at: Option<Timestamp>,
        revisions: &Revisions,
        later: &HashSet<String>,
    ) -> Self {
        let outdated = revisions.is_exchange_outdated(&memo);
        let after_filing = later.contains(memo.id.as_str());
        let Memo { id, author, content, .. } = memo;
        let before_count = counted_at.is_some_and(|counted_at| content.predates(counted_at));
        let OfficeExchange { event, at, office, text } = content;
        Self {
            id: id.into(),
            event,
            at: to_rfc3339(at),
            office,
            text,
            recorded_by: author,
            before_count,
            outdated,
            after_filing,
        }
    }
}

/// Get the progress of the filing.
///
/// Only the preparatory group and supervisors may do this.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/filing")]
#[responds(200, "The filing", Filing)]
fn show_filing(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, _, poll| {
        let revisions = Revisions::load(ctx, &poll)?;

        let mut checklist = Vec::new();
        for ChecklistItem { folder, name: [zh, en] } in filing::checklist(ctx, &poll)? {
            let folders = list_folders_of(ctx, &poll, &folder)?;
            let mut files = Vec::new();
            for folder in &folders {
                files.extend(list_all(ctx, &poll, folder)?.into_iter().map(|file| (folder, file)));
            }

            let (outdated, current): (Vec<_>, Vec<_>) = files
                .into_iter()
                .partition(|(folder, file)| revisions.is_file_outdated(folder, file));
            checklist.push(FilingItem {
                key: folder,
                zh,
                en,
                missing: current.is_empty(),
                files: current.len(),
                outdated_files: (!outdated.is_empty()).then_some(outdated.len()),
                folders,
            });
        }

        let gaps = filing_steps::list_missing_steps(ctx, &poll)?.into_iter();
        let lines = gaps.map(|(key, [zh, en])| FilingItem {
            key: key.into(),
            zh,
            en,
            missing: true,
            files: 0,
            outdated_files: None,
            folders: Vec::new(),
        });
        let (gaps, warnings): (Vec<FilingItem>, Vec<FilingItem>) =
            lines.partition(|line| GAP_KEYS.contains(&line.key.as_str()));

        let minutes = filing::read_minutes(ctx, &poll)?.into();
        let exchanges = filing::list_office_exchanges(ctx, &poll)?;
        let counted_at = filing::find_counted_at(ctx, &poll)?;
        let later = chronology::list_added_after_filing(ctx, &poll)?;
        let dealings = exchanges
            .into_iter()
            .map(|memo| OfficeContactView::new(memo, counted_at, &revisions, &later))
            .collect();
        let answer_files = list_documents(ctx, &poll, filing::ANSWER_FOLDER)?.len();
        let lacks_box_photos = filing::lacks_box_photos(ctx, &poll)?;

        let view = Filing {
            checklist,
            gaps,
            warnings,
            minutes,
            minutes_version: filing::find_minutes_version(ctx, &poll)?,
            dealings,
            answer_files,
            lacks_box_photos,
        };
        reply::json(200, &view)
    })
}

/// Save the minutes.
///
/// The service adds the dates, figures and decisions when it prints `…/sheets/minutes`. Only the
/// preparatory group may save.
#[route(PUT, "/api/v1/communities/{community}/polls/{poll}/filing/minutes")]
#[header("If-Match", "The filing's `minutes_version`, in quotes")]
#[responds(204, "Stored")]
fn write_minutes(call: StaffCall, body: Body<Minutes>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let version = version?;
        let minutes = filing::Minutes::from(body.read()?);
        filing::write_minutes(ctx, access, &poll, version, &minutes)?;
        Ok(reply::no_content())
    })
}

/// Record a submission to the filing office, or the office's response.
///
/// This does not change the poll's state; use `…/file` for that. Only the preparatory group may
/// call this route.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/filing/dealings")]
#[responds(204, "Recorded")]
fn record_dealing(call: StaffCall, body: Body<NewOfficeContact>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let NewOfficeContact { event, at, office, text } = body.read()?;
        let event = serde_json::from_value(event.into())
            .map_err(|_| Refusal::Field { field: "event", reason: FieldError::Unknown })?;

        let exchange = OfficeExchange { event, at: parse_time_field("at", &at)?, office, text };
        filing::record_office_exchange(ctx, access, &poll, &exchange)?;
        Ok(reply::no_content())
    })
}

/// Delete a contact with the filing office that was recorded by mistake.
///
/// Its uploaded files are also deleted. Only the preparatory group may do this. Once the result is
/// filed, only contacts marked `after_filing` can be deleted.
#[route(DELETE, "/api/v1/communities/{community}/polls/{poll}/filing/dealings/{dealing}")]
#[responds(204, "Deleted")]
fn remove_dealing(call: StaffCall, path: PathParams<OfficeContactPath>) -> PendingAnswer {
    call.write_with_lock(NO_BODY, move |ctx, access, poll| {
        filing::remove_office_exchange(ctx, access, &poll, &path.dealing)?;
        Ok(reply::no_content())
    })
}
