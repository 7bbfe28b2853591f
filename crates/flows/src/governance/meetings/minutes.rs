//! The steps after a meeting: entering the minutes, storing signed scans, and posting the
//! resolutions.

use yepiao_assembly::duties::{Law, Offset};
use yepiao_assembly::meeting::{Absence, Attendee, Minutes, Needed, Resolution, words};
use yepiao_store::base::file::File;
use yepiao_store::governance::meeting::{self, MeetingState};

use crate::accounts::committee::{self, StoredTerm};
use crate::accounts::prelude::*;
use crate::base::fields::invalid_field;
use crate::base::files::{self, Kind, Owner, SanitisedFile};
use crate::governance::board::{self, NewEntry};
use crate::governance::meetings::plan::MAX_AGENDA_ITEMS;
use crate::governance::meetings::{
    LawAndDate, Meeting, build_entry, decode_meeting, evidence, list_members, load_law_and_date,
    load_meeting, load_term_in_office, lock_meeting, save_and_log,
};

/// Maximum length of a resolution, in characters.
const MAX_RESOLUTION_LEN: usize = 500;
const MAX_GUESTS_LEN: usize = 200;
const MAX_DISCUSSION_LEN: usize = 4000;

/// The minutes as entered, before validation.
pub struct MinutesInput {
    /// The ids of the members who attended.
    pub present: Vec<String>,
    pub guests: String,
    pub discussion: String,
    pub resolutions: Vec<Resolution>,
}

fn check_resolution(
    index: usize,
    resolution: &Resolution,
    members: &[Attendee],
    law: &Law,
) -> Result<Resolution> {
    let text = fields::text("text", &resolution.text, MAX_RESOLUTION_LEN).map_err(|refusal| {
        fields::attach_json_pointer(format!("/resolutions/{index}/text"), refusal)
    })?;

    let check_voters = |ids: &[String], field: &str| {
        let voters = members
            .iter()
            .filter(|member| member.is_present || law.absent_votes.value)
            .map(|member| &member.id);
        let voters: Vec<String> = voters.filter(|id| ids.contains(id)).cloned().collect();
        if ids.iter().all(|id| voters.contains(id)) {
            return Ok(voters);
        }
        let messages = [
            "只有到会的委员可以表决，不能委托别人",
            "Only members who attended can vote. Proxies are not allowed",
        ];
        Err(Error::field(format!("/resolutions/{index}/{field}"), "not_present", messages))
    };

    let agreed = check_voters(&resolution.agreed, "agreed")?;
    let opposed =
        resolution.opposed.as_deref().map(|ids| check_voters(ids, "opposed")).transpose()?;
    if opposed.iter().flatten().any(|id| agreed.contains(id)) {
        let messages = [
            "有委员既同意又反对，每人只能选一项",
            "A member is marked both for and against. Choose one for each member",
        ];
        return Err(Error::field(format!("/resolutions/{index}/opposed"), "voted_twice", messages));
    }

    Ok(Resolution { text, agreed, opposed, is_owners_matter: resolution.is_owners_matter })
}

/// Enters or corrects the minutes.
pub fn record_minutes(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &MeetingId,
    version: i64,
    input: &MinutesInput,
) -> Result<Meeting> {
    let states = [MeetingState::Draft, MeetingState::Called, MeetingState::Held];
    let mut meeting = lock_meeting(ctx, access, id, Some(version), &states)?;
    let LawAndDate { today, law } = load_law_and_date(ctx, access)?;
    if today < meeting.day {
        return Err(Refusal::MeetingNotYet.into());
    }
    check_minutes_unsigned(ctx, &meeting)?;

    let term = load_term_in_office(ctx, &meeting.row, meeting.day)?;
    let mut members = list_members(&term, meeting.day);
    if input.present.iter().any(|id| members.iter().all(|member| member.id != *id)) {
        let messages = [
            "其中有人在开会那天不是委员，或者上任还没有公告；候补委员和其他人请写在列席里",
            "Someone listed was not a member on that day, or their appointment had not been posted yet. List alternates and others as guests",
        ];
        return Err(invalid_field("present", "no_member", messages));
    }
    for member in &mut members {
        member.is_present = input.present.contains(&member.id);
        member.left_on = meeting.find_departure(&term, member);
    }

    if input.resolutions.len() > MAX_AGENDA_ITEMS {
        let messages = [
            format!("一次会议最多记 {MAX_AGENDA_ITEMS} 项决定"),
            format!("A meeting can have at most {MAX_AGENDA_ITEMS} resolutions"),
        ];
        return Err(Error::field("/resolutions", "too_long", messages));
    }

    let guests = if fields::is_blank(&input.guests) {
        String::new()
    } else {
        fields::line("guests", &input.guests, MAX_GUESTS_LEN)?
    };
    let discussion = fields::text_or_empty("discussion", &input.discussion, MAX_DISCUSSION_LEN)?;
    let resolutions = input
        .resolutions
        .iter()
        .enumerate()
        .map(|(index, resolution)| check_resolution(index, resolution, &members, law))
        .collect::<Result<_>>()?;

    let seats = usize::from(term.seats());
    let needed = Needed::new(law, &members, seats);
    meeting.minutes = Some(Minutes { seats, members, needed, guests, discussion, resolutions });
    meeting.row.state = MeetingState::Held;
    save_and_log(ctx, access, meeting, Action::MeetingRecorded)
}

/// Posts the resolutions on the board. The minutes cannot be changed afterwards.
pub fn post_resolutions(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &MeetingId,
    version: i64,
) -> Result<Meeting> {
    let mut meeting = lock_meeting(ctx, access, id, Some(version), &[MeetingState::Held])?;
    let minutes = meeting.minutes.as_ref().ok_or(Refusal::MeetingState)?;
    if minutes.has_passed_any() && list_scans(ctx, &meeting)?.is_empty() {
        return Err(Refusal::MinutesUnsigned.into());
    }

    let title = format!(
        "{}{}",
        words::title(meeting.day),
        if minutes.has_passed_any() { "决定" } else { "情况" }
    );
    let term = committee::load_term(ctx, access.community(), &meeting.row.term_id)?.term;
    let text = words::report(meeting.day, &meeting.plan, minutes, |member| {
        meeting.find_departure(&term, member)
    });
    let names = evidence::list_digests(ctx, &meeting, minutes)?;
    let entry =
        board::post_staff_entry(ctx, access, NewEntry { names, ..build_entry(title, text) })?;

    meeting.row.state = MeetingState::Posted;
    meeting.row.notice_entry = Some(entry.row.id);
    save_and_log(ctx, access, meeting, Action::MeetingPosted)
}

fn scan_folder(meeting: &MeetingId) -> String {
    format!("meetings/{meeting}")
}

/// The scans of the signed minutes, oldest first.
pub fn list_scans(ctx: &mut Context<'_>, meeting: &Meeting) -> Result<Vec<File>> {
    files::list(ctx, Owner(Kind::Document, &scan_folder(&meeting.row.id)))
}

/// Refuses if a signed scan exists, because the stored minutes must match what the members signed.
pub(super) fn check_minutes_unsigned(ctx: &mut Context<'_>, meeting: &Meeting) -> Result<()> {
    if list_scans(ctx, meeting)?.is_empty() { Ok(()) } else { Err(Refusal::MinutesSigned.into()) }
}

/// Adds a scan of the signed minutes. Uploading the same file again changes nothing.
pub fn add_scan(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &MeetingId,
    upload: &SanitisedFile,
) -> Result<Meeting> {
    let meeting = lock_meeting(ctx, access, id, None, &[MeetingState::Held, MeetingState::Posted])?;
    let digest = upload.digest();
    if list_scans(ctx, &meeting)?.iter().all(|file| file.digest != digest) {
        let folder = scan_folder(id);
        let file =
            files::save(ctx, access.community(), Owner(Kind::Document, &folder), upload, None)?;
        let details = [("file", file.id.as_str().into()), ("digest", digest.into())];
        audit::record_in_community(ctx, access, Action::DocumentAdded, id, &details)?;
    }
    Ok(meeting)
}

pub(super) fn open_scan(
    ctx: &mut Context<'_>,
    meeting: &Meeting,
    file: &FileId,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    files::open(ctx, Owner(Kind::Document, &scan_folder(&meeting.row.id)), file)
}

pub fn load_scan_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &MeetingId,
    file: &FileId,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    let meeting = load_meeting(ctx, access, id)?;
    let scan = open_scan(ctx, &meeting, file)?;
    let details = [("file", file.as_str().into())];
    audit::record_in_community(ctx, access, Action::LookedAtDocument, id, &details)?;
    Ok(scan)
}

pub fn remove_scan(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &MeetingId,
    file: &FileId,
) -> Result<()> {
    lock_meeting(ctx, access, id, None, &[MeetingState::Held])?;
    files::delete(ctx, Owner(Kind::Document, &scan_folder(id)), file)?;
    let details = [("file", file.as_str().into())];
    audit::record_in_community(ctx, access, Action::DocumentRemoved, id, &details)
}

/// Counts the meetings of this term that each member missed in the last twelve months.
pub fn count_absences(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &StoredTerm,
    law_and_date: &LawAndDate,
) -> Result<Vec<(Attendee, Absence)>> {
    let year_ago = Offset::Months(-12).add_to(law_and_date.today).unwrap_or(law_and_date.today);
    let mut past_minutes = Vec::new();
    for row in meeting::list_held(ctx.conn, access.community(), &stored_term.id, year_ago.into())? {
        past_minutes.extend(decode_meeting(ctx, row)?.minutes);
    }

    let day = law_and_date.today.min(stored_term.term.ends_on()).max(stored_term.term.starts_on);
    let with_absence = |member: Attendee| {
        let absence = Absence::count(&member.id, &past_minutes);
        (member, absence)
    };
    Ok(list_members(&stored_term.term, day).into_iter().map(with_absence).collect())
}
