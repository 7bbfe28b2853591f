//! The meetings of the owners' committee.

mod views;

use actix_web::web::{Bytes, Payload};
use views::{CommitteeMeeting, MeetingAttendance, MeetingSummary, respond_with_meeting};
use yepiao_assembly::duties::Duty;
use yepiao_assembly::meeting::{Resolution, powers};
use yepiao_flows::accounts::{committee, communities};
use yepiao_flows::base::files;
use yepiao_flows::governance::duties;
use yepiao_flows::governance::meetings::minutes::{self, MinutesInput};
use yepiao_flows::governance::meetings::plan::{self, PlanInput};
use yepiao_flows::governance::meetings::{self, Meeting, evidence};
use yepiao_server::prelude::*;
use yepiao_server::render::print::minutes::render_minutes;

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "meetings", {
        list_meetings: Access::community(Permission::SeeFiling).read_only(),
        create_meeting: Access::community(Permission::Prepare),
        show_meeting_attendance: Access::community(Permission::SeeFiling).read_only(),
        show_meeting: Access::community(Permission::SeeFiling).read_only(),
        update_meeting: Access::community(Permission::Prepare),
        discard_meeting: Access::community(Permission::Prepare),
        post_meeting_agenda: Access::community(Permission::Prepare),
        cancel_meeting: Access::community(Permission::Prepare),
        record_meeting: Access::community(Permission::Prepare),
        print_meeting_minutes: Access::community(Permission::SeeFiling),
        post_meeting_resolutions: Access::community(Permission::Prepare),
        add_meeting_scan: Access::community(Permission::Prepare),
        download_meeting_scan: Access::community(Permission::SeeFiling),
        remove_meeting_scan: Access::community(Permission::Prepare),
        download_meeting_evidence: Access::community(Permission::SeeFiling),
    });
}

/// Path parameters of a meeting.
#[path_params]
struct MeetingPath {
    /// The meeting's id.
    meeting: MeetingId,
}

/// Path parameters of a scan of a meeting's minutes.
#[path_params]
struct MeetingScanPath {
    /// The meeting's id.
    meeting: MeetingId,
    /// The scan's id.
    file: FileId,
}

/// The date, time, place and agenda of a committee meeting.
#[convert(into = PlanInput)]
#[request]
struct MeetingPlan {
    /// The date of the meeting. It must be within the committee's term, or between its election's
    /// count and the term.
    #[schema(format = Date)]
    day: String,
    /// The start time, in the community's time zone.
    #[schema(example = "19:00")]
    time: String,
    #[schema(min_length = 1, max_length = 100)]
    place: String,
    /// Each item is one line of at most 200 characters.
    #[schema(min_items = 1, max_items = 20)]
    agenda: Vec<String>,
    /// The date on which members requested this meeting. Setting it creates the duty
    /// `demanded_meeting`.
    #[schema(format = Date)]
    demanded_on: Option<String>,
}

/// The attendance and the votes of a meeting.
#[convert(into = MinutesInput)]
#[request]
struct MeetingMinutes {
    /// The ids of the members who attended in person.
    present: Vec<String>,
    /// Other people who attended without a vote (列席).
    #[serde(default)]
    #[schema(max_length = 200)]
    guests: String,
    /// A record of the discussion. It is printed in the minutes but not published.
    #[serde(default)]
    #[schema(max_length = 4000)]
    discussion: String,
    #[schema(max_items = 20)]
    resolutions: Vec<NewResolution>,
}

#[request]
struct NewResolution {
    #[schema(min_length = 1, max_length = 500)]
    text: String,
    /// The ids of the members who voted yes. They must have attended, unless the meeting has
    /// `needed.absent_votes`.
    agreed: Vec<String>,
    /// The ids of the members who voted no, under the same condition. If it is given, the other
    /// members who attended count as abstaining, and the notice has all three numbers.
    opposed: Option<Vec<String>>,
    /// Whether only the owners can decide the matter (Civil Code, Article 278). If such a
    /// resolution passes, it is posted as a motion to the assembly. The default is inferred from
    /// the text. If you send `false` although the text suggests otherwise, the notice points this
    /// out to the owners.
    owners_matter: Option<bool>,
}

impl From<NewResolution> for Resolution {
    fn from(NewResolution { text, agreed, opposed, owners_matter }: NewResolution) -> Self {
        let is_owners_matter =
            owners_matter.unwrap_or_else(|| powers::suggests_owners_matter(&text));
        Self { text, agreed, opposed, is_owners_matter }
    }
}

#[request]
struct MeetingCancellation {
    /// The reason for the cancellation. It is published.
    #[schema(min_length = 1, max_length = 200)]
    reason: String,
}

/// List the committee's meetings.
#[route(GET, "/api/v1/communities/{community}/meetings")]
#[responds(200, "A page, latest date first", Page<MeetingSummary>)]
fn list_meetings(call: StaffCall, page: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [day, id]) = page.parse()?;
        let rows = meetings::list_meetings(ctx, access, &day, &id, limit)?;
        let key = |meeting: &Meeting| [meeting.row.day.to_string(), meeting.row.id.to_string()];
        reply::json(200, &Page::new(rows, limit, key, |meeting| MeetingSummary::from(&meeting)))
    })
}

/// Draft a meeting of the committee.
///
/// The community must have a committee whose term has not ended. Use a past date to record a
/// meeting that has already taken place.
#[route(POST, "/api/v1/communities/{community}/meetings")]
#[responds(201, "Drafted", CommitteeMeeting, headers("ETag"))]
fn create_meeting(call: StaffCall, body: Body<MeetingPlan>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let meeting = plan::create_meeting(ctx, access, &body.read()?.into())?;
        respond_with_meeting(ctx, access, 201, &meeting)
    })
}

/// Count the meetings that each member missed in the last twelve months.
#[route(GET, "/api/v1/communities/{community}/meetings/attendance")]
#[responds(200, "The attendance of each member", MeetingAttendance)]
fn show_meeting_attendance(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| {
        let law_and_date = meetings::load_law_and_date(ctx, access)?;
        let stored_term = committee::find_current(ctx, access.community())?;
        let absences = stored_term
            .as_ref()
            .map(|stored_term| minutes::count_absences(ctx, access, stored_term, &law_and_date))
            .transpose()?;

        let term_duties = stored_term
            .as_ref()
            .map(|stored_term| duties::list_term_duties(ctx, stored_term))
            .transpose()?;
        let first_meeting = term_duties
            .into_iter()
            .flatten()
            .find(|open_duty| open_duty.duty == Duty::FirstMeeting);
        let first_meeting = first_meeting
            .and_then(|open_duty| law_and_date.law.due(open_duty.duty, open_duty.since));

        let has_ended =
            stored_term.map(|stored_term| stored_term.term.has_ended(law_and_date.today));
        let absences = absences.unwrap_or_default();
        let attendance = MeetingAttendance::new(&law_and_date, has_ended, absences, first_meeting);
        reply::json(200, &attendance)
    })
}

/// Get a meeting of the committee.
#[route(GET, "/api/v1/communities/{community}/meetings/{meeting}")]
#[responds(200, "The meeting", CommitteeMeeting, headers("ETag"))]
fn show_meeting(call: StaffCall, path: PathParams<MeetingPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let meeting = meetings::load_meeting(ctx, access, &path.meeting)?;
        respond_with_meeting(ctx, access, 200, &meeting)
    })
}

/// Change the draft of a meeting.
#[route(PUT, "/api/v1/communities/{community}/meetings/{meeting}")]
#[header("If-Match", "The meeting's latest ETag")]
#[responds(200, "Changed", CommitteeMeeting, headers("ETag"))]
fn update_meeting(
    call: StaffCall,
    path: PathParams<MeetingPath>,
    body: Body<MeetingPlan>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        let meeting =
            plan::update_meeting(ctx, access, &path.meeting, version?, &body.read()?.into())?;
        respond_with_meeting(ctx, access, 200, &meeting)
    })
}

/// Delete a meeting that has no posted notice and no signed minutes.
#[route(DELETE, "/api/v1/communities/{community}/meetings/{meeting}")]
#[responds(204, "Deleted")]
fn discard_meeting(call: StaffCall, path: PathParams<MeetingPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        plan::discard_meeting(ctx, access, &path.meeting)?;
        Ok(reply::no_content())
    })
}

/// Post the agenda of a meeting on the community's board.
///
/// The meeting's date, time, place and agenda cannot be changed afterwards.
#[route(POST, "/api/v1/communities/{community}/meetings/{meeting}/agenda")]
#[header("If-Match", "The meeting's latest ETag")]
#[responds(200, "Posted", CommitteeMeeting, headers("ETag"))]
fn post_meeting_agenda(call: StaffCall, path: PathParams<MeetingPath>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(NO_BODY, move |ctx, access| {
        let meeting = plan::post_agenda(ctx, access, &path.meeting, version?)?;
        respond_with_meeting(ctx, access, 200, &meeting)
    })
}

/// Cancel a meeting whose agenda is already posted.
#[route(POST, "/api/v1/communities/{community}/meetings/{meeting}/cancel")]
#[responds(200, "Cancelled", CommitteeMeeting, headers("ETag"))]
fn cancel_meeting(
    call: StaffCall,
    path: PathParams<MeetingPath>,
    body: Body<MeetingCancellation>,
) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let meeting = plan::cancel_meeting(ctx, access, &path.meeting, &body.read()?.reason)?;
        respond_with_meeting(ctx, access, 200, &meeting)
    })
}

/// Enter or correct the minutes of a meeting.
///
/// This is possible from the day of the meeting until a scan of the signed minutes is added. The
/// majority for a resolution is based on all members in office on that day, including absent ones.
#[route(PUT, "/api/v1/communities/{community}/meetings/{meeting}/minutes")]
#[header("If-Match", "The meeting's latest ETag")]
#[responds(200, "Entered", CommitteeMeeting, headers("ETag"))]
fn record_meeting(
    call: StaffCall,
    path: PathParams<MeetingPath>,
    body: Body<MeetingMinutes>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        let meeting =
            minutes::record_minutes(ctx, access, &path.meeting, version?, &body.read()?.into())?;
        respond_with_meeting(ctx, access, 200, &meeting)
    })
}

/// Get the minutes of a meeting as printable pages, for the attendees to sign.
#[route(GET, "/api/v1/communities/{community}/meetings/{meeting}/minutes")]
#[responds(200, "A4 pages", "text/html")]
fn print_meeting_minutes(call: StaffCall, path: PathParams<MeetingPath>) -> PendingAnswer {
    let service = call.shared_service();
    call.query(move |ctx, access| {
        let community = communities::get(ctx, access)?;
        let meeting = meetings::load_meeting(ctx, access, &path.meeting)?;
        let minutes = meeting.minutes.as_ref().ok_or(Error::Refused(Refusal::MeetingState))?;
        Ok(reply::page(&render_minutes(&service, &community, &meeting, minutes).to_html()))
    })
}

/// Post the resolutions of a meeting on the community's board.
///
/// If any resolution has passed, a scan of the signed minutes is required. The entry lists the
/// digests of the minutes and the scans. The minutes cannot be changed afterwards.
#[route(POST, "/api/v1/communities/{community}/meetings/{meeting}/notice")]
#[header("If-Match", "The meeting's latest ETag")]
#[responds(200, "Posted", CommitteeMeeting, headers("ETag"))]
fn post_meeting_resolutions(call: StaffCall, path: PathParams<MeetingPath>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(NO_BODY, move |ctx, access| {
        let meeting = minutes::post_resolutions(ctx, access, &path.meeting, version?)?;
        respond_with_meeting(ctx, access, 200, &meeting)
    })
}

/// Add a scan of the signed minutes.
///
/// Accepts JPEG, PNG, WebP or PDF of at most 10 MiB. A meeting can have up to 40 scans. Scans are
/// not published.
#[route(POST, "/api/v1/communities/{community}/meetings/{meeting}/scans")]
#[accepts("The scan or photo")]
#[responds(201, "Stored", CommitteeMeeting, headers("ETag"))]
async fn add_meeting_scan(
    call: StaffCall,
    path: PathParams<MeetingPath>,
    payload: Payload,
) -> Answer {
    let meeting = path.meeting.clone();
    call.query_value(move |ctx, access| {
        Ok(meetings::load_meeting(ctx, access, &meeting).map(drop)?)
    })
    .await?;

    let upload = call.receive_upload(payload, files::Kind::Document).await?;
    call.write(Bytes::from(upload.digest()), move |ctx, access| {
        let meeting = minutes::add_scan(ctx, access, &path.meeting, &upload)?;
        respond_with_meeting(ctx, access, 201, &meeting)
    })
    .await
}

/// Download a scan of the signed minutes.
///
/// The access is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/meetings/{meeting}/scans/{file}")]
#[responds(200, "The file", "image/jpeg", "application/pdf")]
async fn download_meeting_scan(call: StaffCall, path: PathParams<MeetingScanPath>) -> Answer {
    let scan_future = call.write_value(move |ctx, access| {
        Ok(minutes::load_scan_and_log_access(ctx, access, &path.meeting, &path.file)?)
    });
    let (file, bytes) = scan_future.await?;
    Ok(reply::file(file.media.as_str(), &format!("minutes.{}", file.media.extension()), &bytes))
}

/// Download the full `evidence.zip` of a meeting whose resolutions are posted.
///
/// The file contains the notice of the resolutions, the board's signed log, and the minutes and
/// scans that the notice refers to. The access is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/meetings/{meeting}/evidence")]
#[responds(200, "A ZIP archive", "application/zip")]
async fn download_meeting_evidence(call: StaffCall, path: PathParams<MeetingPath>) -> Answer {
    let zip_future = call.write_value(move |ctx, access| {
        Ok(evidence::pack_and_log_access(ctx, access, &path.meeting)?)
    });
    Ok(reply::file("application/zip", "evidence.zip", &zip_future.await?))
}

/// Delete a scan of the signed minutes.
///
/// Not possible once the resolutions are posted.
#[route(DELETE, "/api/v1/communities/{community}/meetings/{meeting}/scans/{file}")]
#[responds(204, "Deleted")]
fn remove_meeting_scan(call: StaffCall, path: PathParams<MeetingScanPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        minutes::remove_scan(ctx, access, &path.meeting, &path.file)?;
        Ok(reply::no_content())
    })
}
