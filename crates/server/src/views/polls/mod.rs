//! The JSON types for polls, as shown to staff and visitors.

mod public;

pub use public::PublicPoll;

use yepiao_assembly::ballot_kind::BallotKind;
use yepiao_assembly::convener::Convener;
use yepiao_assembly::course::{LegalPeriod, NoticeRecord, PeriodDates};
use yepiao_assembly::relay::Enterer;
use yepiao_election::language::Language;
use yepiao_election::outcome::{Majority, Subject};
use yepiao_election::package::{AgendaItem, CommitteeVote, Scope, Warning};
use yepiao_election::rules::CalendarFault;
use yepiao_election::strike::StrikeCause;
use yepiao_flows::voting::convening::polls::{self, Contact};

use crate::prelude::*;
use crate::views::agenda::{Annex, Offer, ScopePart, convert_all};
use crate::views::meaning::ItemMeaning;

/// A human-readable text in Chinese and English.
#[response(as = Words)]
pub struct BilingualText {
    zh: String,
    en: String,
}

impl From<Text<String>> for BilingualText {
    fn from([zh, en]: Text<String>) -> Self {
        Self { zh, en }
    }
}

impl From<Text<&str>> for BilingualText {
    fn from(text: Text<&str>) -> Self {
        text.map(str::to_owned).into()
    }
}

/// A published candidate.
#[response]
pub struct Candidate {
    name: String,
    building: String,
    /// The candidate's age range, for example `60-69`.
    age_band: String,
    political_status: Option<String>,
    occupation: Option<String>,
    resume: String,
    plans: String,
    /// SHA-256 of the photo.
    photo: Option<String>,
}

/// A question of a poll.
#[derive(Serialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum PollItem {
    /// The election of a committee.
    Committee {
        /// The question as printed on the ballot.
        title: String,
        text: String,
        scope: Scope,
        seats: u16,
        /// Maximum number of alternates (候补).
        alternates: u16,
        /// With `up_to_seats`, voters pick at most one candidate per seat. With `each`, they mark
        /// each one 同意, 反对 or 弃权.
        vote: CommitteeVote,
        /// The candidates in the published order; empty before they are published.
        candidates: Vec<Candidate>,
    },
    /// A question on any other matter. The possible answers are 同意, 反对 and 弃权.
    Matter {
        /// The subject: one of the nine listed in 民法典 article 278.
        subject: Subject,
        /// The question as printed on the ballot.
        title: String,
        text: String,
        /// The majority required among participants, both by number of voters and by area.
        /// `ordinary`: more than half; `special`: at least three quarters.
        majority: Majority,
        /// The total cost of the proposal to the owners, in fen.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        amount: Option<u64>,
        #[serde(skip_serializing_if = "Vec::is_empty")]
        annexes: Vec<Annex>,
        /// The item's effect.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        meaning: Option<ItemMeaning>,
    },
    /// A choice of one of several offers. The possible answers are the offers, 都不同意 and 弃权.
    Choice {
        /// The subject: one of the nine listed in 民法典 article 278.
        subject: Subject,
        /// The question as printed on the ballot.
        title: String,
        text: String,
        /// The majority that an offer needs among participants, both by number of voters and by
        /// area.
        majority: Majority,
        /// The headings under which the offers are compared.
        columns: Vec<String>,
        /// The offers in the order entered. From the announcement on, they are in the order drawn
        /// with `offer_seed`.
        offers: Vec<Offer>,
        #[serde(skip_serializing_if = "Vec::is_empty")]
        annexes: Vec<Annex>,
        /// The item's effect.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        meaning: Option<ItemMeaning>,
    },
}

fn item_view(poll: &polls::Poll, position: usize, poll_item: &AgendaItem) -> PollItem {
    let meaning = ItemMeaning::new(&poll.meaning.of_item(position).resolve(poll_item));

    match poll_item {
        AgendaItem::Committee(item) => PollItem::Committee {
            title: item.title.clone(),
            text: item.text.clone(),
            scope: item.scope,
            seats: item.seats,
            alternates: item.alternates,
            vote: item.vote,
            candidates: item.candidates.iter().map(candidate_view).collect(),
        },
        AgendaItem::Matter(item) => PollItem::Matter {
            subject: item.subject,
            title: item.title.clone(),
            text: item.text.clone(),
            majority: item.subject.majority(),
            amount: item.amount,
            annexes: convert_all(&item.annexes),
            meaning,
        },
        AgendaItem::Choice(item) => PollItem::Choice {
            subject: item.subject,
            title: item.title.clone(),
            text: item.text.clone(),
            majority: item.subject.majority(),
            columns: item.columns.clone(),
            offers: convert_all(&item.offers),
            annexes: convert_all(&item.annexes),
            meaning,
        },
    }
}

pub fn candidate_view(candidate: &yepiao_election::package::Candidate) -> Candidate {
    Candidate {
        name: candidate.name.clone(),
        building: candidate.building.clone(),
        age_band: candidate.age_band.clone(),
        political_status: candidate.political_status.clone(),
        occupation: candidate.occupation.clone(),
        resume: candidate.resume.clone(),
        plans: candidate.plans.clone(),
        photo: candidate.photo.map(|photo| photo.to_string()),
    }
}

/// The rule set of a poll.
#[response(as = RuleSetNamed)]
struct RuleSetSummary {
    /// The rule set's id, for example `jilin-changchun`.
    id: String,
    name: String,
    /// SHA-256 of `rules.toml`.
    digest: String,
}

/// The published roll.
#[response(as = RollPublished)]
struct PublishedRoll {
    /// The salted digest of the whole roll. `opening.json` will contain this digest.
    digest: String,
    /// SHA-256 of the public list.
    masked_digest: Option<String>,
    published_at: Rfc3339,
}

/// The published candidates.
#[response(as = CandidatesPublished)]
struct PublishedCandidates {
    /// SHA-256 of the candidates' canonical JSON.
    digest: String,
    published_at: Rfc3339,
}

/// The announced meeting.
#[response(as = MeetingAnnounced)]
struct AnnouncedMeeting {
    /// SHA-256 of `package.json`.
    package: String,
    announced_at: Rfc3339,
    opens: Rfc3339,
    /// The end of the voting period (exclusive).
    closes: Rfc3339,
}

/// A legal period that has begun.
#[response(as = PeriodShown)]
pub struct PeriodView {
    period: LegalPeriod,
    name: BilingualText,
    began: Rfc3339,
    /// The last day of the period, in local time. The whole day is included, except for
    /// `vote_window`, which ends at `ends`. Missing if the rule set has no holiday calendar for
    /// that year, or if the notice is not posted yet.
    #[schema(format = Date)]
    last_day: Option<String>,
    /// When the period ends (exclusive).
    ends: Option<Rfc3339>,
    /// Whether the notice still has to be posted at some places. If so, the end of the period is
    /// not known yet.
    waits_for_notice: bool,
    /// Whether the period has started although some places lack a photo of the posted notice. If
    /// so, its end could be delayed.
    lacks_photos: bool,
    /// The year for which the rule set has no holiday calendar, if there is one.
    lacks_holidays_of: Option<i16>,
}

/// A legal period that the chair overrode, with the reason.
#[response(as = OverrideShown)]
struct OverrideView {
    period: LegalPeriod,
    /// When the period would have ended. Missing if the rule set has no holiday calendar for that
    /// year.
    due: Option<Rfc3339>,
    at: Rfc3339,
    /// The chair's reason.
    reason: String,
}

/// A missed deadline.
#[response(as = LateShown)]
struct MissedDeadlineView {
    period: LegalPeriod,
    due: Rfc3339,
    at: Rfc3339,
}

/// A candidate who was removed from the election after the announcement.
#[convert(from = &polls::RemovedCandidate)]
#[response(as = RemovedCandidate)]
struct RemovedCandidateView {
    /// The candidate's zero-based position in the published order.
    #[maps_to(strike.candidate)]
    candidate: usize,
    /// The name as on the ballot.
    #[maps_to(strike.name)]
    name: String,
    /// Why the candidate was removed: `withdrew`, `ineligible` or `died`.
    #[maps_to(strike.cause)]
    cause: StrikeCause,
    #[maps_to(strike.reason)]
    reason: Option<String>,
    /// Who decided to remove the candidate. For a withdrawal, this is the candidate.
    #[maps_to(strike.authority)]
    authority: String,
    at: Rfc3339,
    /// The index of the log entry that records the removal's digest. Missing until voting begins.
    #[maps_to(log_index)]
    index: Option<i64>,
}

/// The public data of a poll.
#[response]
pub struct PollSummary {
    /// The poll's id: 22 Base58 characters. It is also used in links.
    pub id: String,
    /// The community's id.
    community: String,
    title: String,
    text: String,
    /// If this is a re-vote, the id of the poll that ended in a tie.
    revote_of: Option<String>,
    /// If this is a run-off, the id of the first round.
    follows: Option<String>,
    /// The id of this poll's run-off, unless that is cancelled. Visitors see it once the run-off is
    /// public.
    run_off: Option<String>,
    /// The buildings and stairwells that the poll is limited to. Missing if the whole community
    /// votes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[serde(rename = "extent")]
    scope: Vec<ScopePart>,
    /// The attachments of the whole poll.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    annexes: Vec<Annex>,
    /// The seed used to shuffle the offers, which consists of the poll's id and the announcement
    /// time in milliseconds. Offers are sorted by the SHA-256 of `yepiao/draw/v1|SEED|NAME`.
    /// Missing before the announcement, or if there are no offers.
    offer_seed: Option<String>,
    /// The questions in ballot order. They cannot change after the announcement.
    items: Vec<PollItem>,
    /// Who convenes the meeting and signs its notices.
    convener: Convener,
    /// The role that runs the poll on the convener's behalf (代录), if it does not represent the
    /// convener.
    relayed_by: Option<Enterer>,
    /// The id of the poll from which this poll's settings were copied.
    began_from: Option<String>,
    state: Phase,
    state_name: BilingualText,
    /// Whether the count has left every question undecided. Such a poll becomes final too, but has
    /// nothing to file.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    decided_nothing: bool,
    /// Whether owners vote only on paper.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    paper_only: bool,
    /// `signed` if the paper ballots show the flat and the owner's signature (记名). Missing if they
    /// are secret.
    ballot: Option<BallotKind>,
    /// Whether local law requires each flat's choice to be posted from the signed ballots.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    posts_choices: bool,
    /// Whether staff can see which homes have taken part. They never see a secret choice.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    participation_visible: bool,
    /// The round number, starting at 1. It increases when the poll returns to an earlier state or a
    /// list is published again.
    round: u32,
    rules: RuleSetSummary,
    roll: Option<PublishedRoll>,
    candidates: Option<PublishedCandidates>,
    meeting: Option<AnnouncedMeeting>,
    /// Legal periods that have begun.
    periods: Vec<PeriodView>,
    /// Legal periods that the chair overrode.
    overrides: Vec<OverrideView>,
    /// Missed deadlines.
    late: Vec<MissedDeadlineView>,
    /// Candidates removed after the announcement. They stay on the ballot but get no seat.
    struck: Vec<RemovedCandidateView>,
    /// The reason why the poll was cancelled.
    cancelled: Option<String>,
    /// The contact person whom owners can ask for help. Missing until it is set.
    contact: Option<PollContact>,
    created_at: Rfc3339,
}

fn period_view(poll: &polls::Poll, dates: PeriodDates) -> PeriodView {
    let waits_for_notice = poll.notices().get(&dates.period) == Some(&NoticeRecord::Incomplete);
    let ends = dates.ends.ok().filter(|_| !waits_for_notice);
    let lacks_holidays_of = match dates.ends {
        Err(CalendarFault::NoTable(year)) => Some(year),
        Ok(_) | Err(CalendarFault::OutOfRange) => None,
    };

    PeriodView {
        period: dates.period,
        name: dates.period.names().into(),
        began: to_rfc3339(Timestamp::from_millis(dates.began)),
        last_day: ends.map(|(day, _)| day.to_string()),
        ends: ends.map(|(_, end)| to_rfc3339(Timestamp::from_millis(end))),
        waits_for_notice,
        lacks_photos: poll.lacks_photos(dates.period),
        lacks_holidays_of,
    }
}

impl From<&polls::Poll> for PollSummary {
    fn from(poll: &polls::Poll) -> Self {
        let row = &poll.row;
        let course = &poll.course;
        let rules = poll.rules.rules();
        let public_run_off = poll.run_off.as_ref().filter(|run_off| run_off.is_public);
        let items = poll.items.iter().enumerate();

        let to_meeting = |meeting: polls::Announcement| AnnouncedMeeting {
            package: meeting.package.to_string(),
            announced_at: to_rfc3339(meeting.at),
            opens: to_rfc3339(meeting.opens),
            closes: to_rfc3339(poll.ends_at().unwrap_or(meeting.closes)),
        };
        let overrides = course.overrides().iter().map(|entry| OverrideView {
            period: entry.period,
            due: entry.due.map(Timestamp::from_millis).map(to_rfc3339),
            at: to_rfc3339(Timestamp::from_millis(entry.at)),
            reason: entry.reason.clone(),
        });
        let late = course.late().iter().map(|late| MissedDeadlineView {
            period: late.period,
            due: to_rfc3339(Timestamp::from_millis(late.due)),
            at: to_rfc3339(Timestamp::from_millis(late.at)),
        });

        Self {
            id: row.id.to_string(),
            community: row.community_id.to_string(),
            title: row.title.clone(),
            text: row.text.clone(),
            revote_of: poll.revote_of().cloned().map(String::from),
            follows: poll.run_off_of().cloned().map(String::from),
            run_off: public_run_off.map(|run_off| run_off.id.to_string()),
            scope: convert_all(&poll.scope),
            annexes: convert_all(&poll.annexes),
            offer_seed: poll.offer_seed(),
            items: items.map(|(position, item)| item_view(poll, position, item)).collect(),
            convener: poll.origin.convener,
            relayed_by: poll.relayed_by(),
            began_from: poll.origin.previous_poll_id.clone().map(String::from),
            state: course.phase(),
            state_name: course.phase().names().into(),
            decided_nothing: poll.has_decided_nothing(),
            paper_only: poll.is_paper_only(),
            ballot: poll.has_signed_ballots().then_some(BallotKind::Signed),
            posts_choices: poll.posts_choices(),
            participation_visible: poll.shows_participation(),
            round: course.version(),
            rules: RuleSetSummary {
                id: rules.id.clone(),
                name: rules.name.clone(),
                digest: poll.rules.digest().to_string(),
            },
            roll: course.roll().map(|roll| PublishedRoll {
                digest: roll.digest.to_string(),
                masked_digest: row.masked_digest.clone(),
                published_at: to_rfc3339(Timestamp::from_millis(roll.at)),
            }),
            candidates: course.candidates().map(|list| PublishedCandidates {
                digest: list.digest.to_string(),
                published_at: to_rfc3339(Timestamp::from_millis(list.at)),
            }),
            meeting: poll.announcement().map(to_meeting),
            periods: poll.timetable().into_iter().map(|dates| period_view(poll, dates)).collect(),
            overrides: overrides.collect(),
            late: late.collect(),
            struck: poll.removed_candidates.iter().map(RemovedCandidateView::from).collect(),
            cancelled: course.cancelled().map(str::to_owned),
            contact: poll.contact.as_ref().map(PollContact::from),
            created_at: to_rfc3339(row.created_at),
        }
    }
}

/// A warning about something that is allowed but should be checked before printing.
#[response(as = WarningShown)]
pub struct WarningView {
    /// The kind of warning: `unreachable`, `fewer_than_seats` or `no_choice`.
    code: &'static str,
    words: BilingualText,
}

impl From<Warning> for WarningView {
    fn from(warning: Warning) -> Self {
        let messages = [warning.words(Language::Chinese), warning.words(Language::English)];
        Self { code: warning.code(), words: messages.into() }
    }
}

/// A poll as shown to staff.
#[response]
pub struct Poll {
    #[serde(flatten)]
    summary: PollSummary,
    /// The current version. Put it in quotation marks when you send it in `If-Match`.
    version: i64,
    /// Warnings to check before anything is printed.
    warnings: Vec<WarningView>,
}

impl From<&polls::Poll> for Poll {
    fn from(poll: &polls::Poll) -> Self {
        let warnings = poll.warnings().into_iter().map(WarningView::from).collect();
        let run_off = poll.run_off.as_ref().map(|run_off| run_off.id.clone());
        Self {
            summary: PollSummary { run_off: run_off.map(String::from), ..poll.into() },
            version: poll.row.version,
            warnings,
        }
    }
}

/// The preparatory group's contact details for owners. They are public: printed on slips and shown
/// on the owners' page.
#[convert(into = Contact)]
#[convert(from = &Contact)]
#[response]
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PollContact {
    /// The contact's name.
    #[schema(min_length = 1, max_length = 19, example = "王书记")]
    name: String,
    /// The phone number. It may contain digits, spaces, `-` and `+`.
    #[schema(min_length = 5, max_length = 19, example = "0431-88880000")]
    phone: String,
    /// The office's address, where paper ballots are also available.
    #[schema(min_length = 1, max_length = 40, example = "社区服务站")]
    place: String,
    /// Opening hours.
    #[serde(default)]
    #[schema(max_length = 40, example = "每天9点到17点")]
    hours: Option<String>,
    /// The locations of the ballot boxes.
    #[serde(default)]
    #[schema(max_items = 4, example = json!(["社区服务站", "3栋门厅"]))]
    boxes: Vec<String>,
}

/// Builds the response that contains a poll and its version.
pub fn poll_reply(status: u16, poll: &polls::Poll) -> Result<Reply> {
    Ok(reply::with_version(reply::json(status, &Poll::from(poll))?, poll.row.version))
}
