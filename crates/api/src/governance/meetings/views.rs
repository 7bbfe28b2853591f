//! The JSON types of committee meetings.

use jiff::civil::Date;
use yepiao_assembly::duties::{Duty, Event, Law};
use yepiao_assembly::meeting::{
    Absence, Attendee, Minutes, Needed, Resolution, Verdict, powers, words,
};
use yepiao_flows::accounts::committee;
use yepiao_flows::governance::meetings::{self, LawAndDate, Meeting, minutes};
use yepiao_server::HandlerError;
use yepiao_server::prelude::*;
use yepiao_server::views::law::Citation;
use yepiao_store::base::file::StoredMediaType;
use yepiao_store::governance::meeting::MeetingState;

/// The summary of a meeting of the owners' committee.
#[response]
pub(super) struct MeetingSummary {
    id: String,
    title: String,
    /// `called`: the agenda is posted; `held`: the minutes are entered; `posted`: the resolutions
    /// are posted.
    state: MeetingState,
    #[schema(format = Date)]
    day: String,
    /// The start time, in the community's time zone.
    #[schema(example = "19:00")]
    time: String,
    place: String,
    agenda: Vec<String>,
}

impl From<&Meeting> for MeetingSummary {
    fn from(meeting: &Meeting) -> Self {
        Self {
            id: meeting.row.id.to_string(),
            title: words::title(meeting.day),
            state: meeting.row.state,
            day: meeting.day.to_string(),
            time: meeting.plan.time.clone(),
            place: meeting.plan.place.clone(),
            agenda: meeting.plan.agenda.clone(),
        }
    }
}

/// A meeting of the owners' committee.
#[response]
pub(super) struct CommitteeMeeting {
    #[serde(flatten)]
    summary: MeetingSummary,
    /// The current version. It is the same as the `ETag`.
    version: i64,
    /// Today in the community's time zone.
    #[schema(format = Date)]
    today: String,
    seats: usize,
    /// The members in office on the day of the meeting. A change counts from the day on which it
    /// was posted.
    members: Vec<MeetingMember>,
    /// Whether so few members remain that a new committee must be elected.
    has_too_few: bool,
    needed: QuorumAndMajority,
    /// Other people who attended without a vote (列席).
    guests: String,
    /// A record of the discussion. It is not published.
    discussion: String,
    resolutions: Vec<MeetingResolution>,
    /// The keywords used to detect resolutions on matters that only the owners can decide.
    owners_matter_cues: Vec<OwnersMatterCue>,
    /// Scans of the signed minutes.
    scans: Vec<MeetingScan>,
    /// The legal deadlines before and after the meeting, including those already met.
    deadlines: Vec<MeetingDeadline>,
    /// A preview of the next board entry: the agenda if the meeting is a `draft`, or the
    /// resolutions if it is `held`.
    next_notice: Option<String>,
    /// The date on which members requested the meeting.
    #[schema(format = Date)]
    demanded_on: Option<String>,
    /// When the agenda was posted.
    #[schema(format = Date)]
    called_on: Option<String>,
    /// The id of the board's entry with the agenda.
    agenda_entry: Option<String>,
    /// The id of the board's entry with the resolutions or the cancellation.
    notice_entry: Option<String>,
}

#[response]
struct MeetingMember {
    id: String,
    name: String,
    /// The title of the member's office, in Chinese.
    office: String,
    /// Whether the member attended. `false` until the minutes are entered.
    present: bool,
    /// The day on which the member left, if that came before the meeting but was posted after it.
    #[schema(format = Date)]
    left_on: Option<String>,
}

/// The number of members who must attend (the quorum), and the number who must vote yes.
#[response(as = MeetingNumbers)]
struct QuorumAndMajority {
    present: usize,
    agreed: usize,
    /// The number of yes votes that would be needed if vacant seats were counted as members.
    agreed_of_seats: usize,
    /// The yes votes needed, indexed by the number of members present. Missing where the majority
    /// does not depend on attendance.
    agreed_by_attendance: Option<Vec<usize>>,
    quorum_law: Citation,
    majority_law: Citation,
    /// The article that lets absent members vote in writing or through a proxy. Missing where only
    /// those present can vote.
    absent_votes: Option<Citation>,
}

/// Keywords that suggest a matter reserved for the owners (Civil Code, Article 278). A text matches
/// if it contains one of `acts` and one of `objects`.
#[response]
struct OwnersMatterCue {
    acts: Vec<String>,
    objects: Vec<String>,
}

impl From<powers::Cue> for OwnersMatterCue {
    fn from(cue: powers::Cue) -> Self {
        let to_owned =
            |words: &[&str]| -> Vec<String> { words.iter().copied().map(str::to_owned).collect() };
        Self { acts: to_owned(cue.acts), objects: to_owned(cue.objects) }
    }
}

#[response]
struct MeetingResolution {
    text: String,
    /// The ids of the members who voted yes.
    agreed: Vec<String>,
    /// The ids of the members who voted no. The others who attended have abstained. Missing if it
    /// was not recorded.
    opposed: Option<Vec<String>>,
    /// The result. `passed_with_seats_empty` means that the resolution has a majority of the
    /// current members, but not of all seats.
    verdict: Verdict,
    /// Whether only the owners can decide the matter. If so, passing the resolution refers it to
    /// the assembly.
    owners_matter: bool,
}

#[response]
struct MeetingScan {
    id: String,
    media: StoredMediaType,
}

#[response]
struct MeetingDeadline {
    duty: Duty,
    /// The last day of the deadline.
    #[schema(format = Date)]
    due: String,
    law: Citation,
}

/// The attendance of the newest committee's members in the last twelve months.
#[response]
pub(super) struct MeetingAttendance {
    /// Whether the committee's term has ended. Missing if the community has no committee.
    term_has_ended: Option<bool>,
    members: Vec<MemberAbsence>,
    /// The legal source of the limit on absences.
    law: Citation,
    /// The agenda must be posted this many days before a meeting.
    notice_days: i32,
    /// A meeting that members have requested must be held within this many days.
    demand_days: i32,
    /// The deadline of the duty `first_meeting`, while it is open.
    #[schema(format = Date)]
    first_meeting_due: Option<String>,
}

#[response]
struct MemberAbsence {
    id: String,
    name: String,
    /// The number of meetings held while the member was in office.
    meetings: usize,
    missed: usize,
    /// Whether the member has missed so many meetings that the law allows a recall.
    reaches_limit: bool,
}

impl MeetingAttendance {
    pub(super) fn new(
        law_and_date: &LawAndDate,
        term_has_ended: Option<bool>,
        absences: Vec<(Attendee, Absence)>,
        first_meeting_due: Option<Date>,
    ) -> Self {
        let limit = &law_and_date.law.absence;
        let to_view = |(Attendee { id, name, .. }, absence): (Attendee, Absence)| MemberAbsence {
            id,
            name,
            meetings: absence.meetings,
            missed: absence.missed,
            reaches_limit: absence.reaches(limit.value),
        };

        let count_days = |duty: Duty| {
            let due_day = law_and_date.law.due(duty, law_and_date.today);
            due_day
                .and_then(|due_day| due_day.until(law_and_date.today).ok())
                .map_or(0, |span| span.abs().get_days())
        };
        let notice_days = count_days(Duty::PostAgenda);
        let demand_days = count_days(Duty::DemandedMeeting);

        Self {
            term_has_ended,
            members: absences.into_iter().map(to_view).collect(),
            law: Citation::new(limit),
            notice_days,
            demand_days,
            first_meeting_due: first_meeting_due.map(|day| day.to_string()),
        }
    }
}

fn list_deadlines(law: &Law, meeting: &Meeting) -> Vec<MeetingDeadline> {
    let demand = meeting.plan.demanded_on.map(|day| (Event::MembersAsked, day));
    let events = demand.into_iter().chain([(Event::Meeting, meeting.day)]);
    let rows = events
        .flat_map(|(event, day)| law.duties_of(event).map(move |(duty, row)| (duty, row, day)));
    rows.filter_map(|(duty, row, day)| {
        let due = law.due(duty, day)?.to_string();
        Some(MeetingDeadline { duty, due, law: Citation::new(row) })
    })
    .collect()
}

pub(super) fn respond_with_meeting(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    status: u16,
    meeting: &Meeting,
) -> Result<Reply, HandlerError> {
    let LawAndDate { today, law } = meetings::load_law_and_date(ctx, access)?;
    let term = committee::load_term(ctx, access.community(), &meeting.row.term_id)?.term;
    let minutes = match &meeting.minutes {
        Some(minutes) => minutes.clone(),
        None => {
            let members = meetings::list_members(&term, meeting.day);
            let seats = usize::from(term.seats());
            Minutes {
                seats,
                needed: Needed::new(law, &members, seats),
                members,
                guests: String::new(),
                discussion: String::new(),
                resolutions: Vec::new(),
            }
        }
    };

    let to_member = |member: &Attendee| MeetingMember {
        id: member.id.clone(),
        name: member.name.clone(),
        office: member.office.clone(),
        present: member.is_present,
        left_on: meeting.find_departure(&term, member).map(|day| day.to_string()),
    };
    let to_resolution = |resolution: &Resolution| MeetingResolution {
        text: resolution.text.clone(),
        agreed: resolution.agreed.clone(),
        opposed: resolution.opposed.clone(),
        verdict: minutes.decide(resolution),
        owners_matter: resolution.is_owners_matter,
    };

    let Needed { present, agreed, agreed_of_seats } = minutes.needed;
    let quorum_law = Citation::new(&law.quorum);
    let majority_law = Citation::new(&law.majority);
    let absent_votes = law.absent_votes.value.then(|| Citation::new(&law.absent_votes));

    let view = CommitteeMeeting {
        summary: meeting.into(),
        version: meeting.row.version,
        today: today.to_string(),
        seats: minutes.seats,
        members: minutes.members.iter().map(to_member).collect(),
        has_too_few: law.has_too_few(minutes.members.len(), minutes.seats),
        needed: QuorumAndMajority {
            present,
            agreed,
            agreed_of_seats,
            agreed_by_attendance: Needed::list_majorities(law, minutes.members.len()),
            quorum_law,
            majority_law,
            absent_votes,
        },
        guests: minutes.guests.clone(),
        discussion: minutes.discussion.clone(),
        resolutions: minutes.resolutions.iter().map(to_resolution).collect(),
        owners_matter_cues: powers::CUES.into_iter().map(OwnersMatterCue::from).collect(),
        scans: minutes::list_scans(ctx, meeting)?
            .into_iter()
            .map(|file| MeetingScan { id: file.id.into(), media: file.media })
            .collect(),
        deadlines: list_deadlines(law, meeting),
        next_notice: match meeting.row.state {
            MeetingState::Draft => Some(words::announce(meeting.day, &meeting.plan)),
            MeetingState::Held => {
                Some(words::report(meeting.day, &meeting.plan, &minutes, |member| {
                    meeting.find_departure(&term, member)
                }))
            }
            MeetingState::Called | MeetingState::Posted | MeetingState::Cancelled => None,
        },
        demanded_on: meeting.plan.demanded_on.map(|day| day.to_string()),
        called_on: meeting.called_on.map(|day| day.to_string()),
        agenda_entry: meeting.row.agenda_entry.clone().map(String::from),
        notice_entry: meeting.row.notice_entry.clone().map(String::from),
    };
    Ok(reply::with_version(reply::json(status, &view)?, meeting.row.version))
}
