//! The review before an irreversible step. The timeline, the preview of a step and the filing
//! checklist all show its findings. It only warns: the rules that forbid a step are in the `course`
//! module.

use yepiao_assembly::course::LegalPeriod;
use yepiao_assembly::filing::MEMBERS_FOLDER;
use yepiao_assembly::finding::Finding;
use yepiao_assembly::notice::{Kind, period};
use yepiao_assembly::pasted::MODEL_HINT_START;
use yepiao_assembly::plan::{History, MIN_VOTING_DAYS, Planner, add_days};
use yepiao_assembly::spelling::name;
use yepiao_election::package::{AgendaItem, Scope};
use yepiao_election::rules::CalendarFault;
use yepiao_store as store;
use yepiao_store::upkeep::erasure;

use crate::accounts::committee;
use crate::accounts::prelude::*;
use crate::owners::sms_signature;
use crate::voting::balloting::doors::register;
use crate::voting::balloting::opening;
use crate::voting::convening::polls::{Meeting, Poll, local_day, read_history};
use crate::voting::convening::{documents, nominations};
use crate::voting::guidance::holiday_review::find_holiday_concerns;
use crate::voting::guidance::obligations::Obligations;
use crate::voting::guidance::place_review::find_place_concerns;
use crate::voting::reports::folders;
use crate::voting::reports::notices::{self, PostingStatus, RequiredNotice};
use crate::voting::results::rulings;

text_enum! {
    /// The step that a warning is about.
    pub enum WarnedStep { PublishCandidates, Announce, FreezeVoters, PrepareOpening, File }
}

/// A finding, with its deadline and the step that it affects.
#[derive(Debug)]
pub struct Concern {
    pub finding: Finding,
    /// The step that the finding warns about. If `None`, it applies to every step until it is
    /// fixed.
    pub step: Option<WarnedStep>,
    /// The deadline for fixing the problem.
    pub due: Option<Timestamp>,
    /// Whether the deadline has passed, or the poll has moved on without a required notice.
    pub is_overdue: bool,
}

impl Concern {
    const fn for_step(step: WarnedStep, finding: Finding) -> Self {
        Self { finding, step: Some(step), due: None, is_overdue: false }
    }

    fn list(step: WarnedStep, findings: impl IntoIterator<Item = Finding>) -> Vec<Self> {
        findings.into_iter().map(|finding| Self::for_step(step, finding)).collect()
    }
}

/// Inputs for the review other than the poll itself.
#[derive(Debug, Clone, Copy, Default)]
pub struct ReviewOptions<'i> {
    /// The voting dates that are about to be announced.
    pub meeting: Option<Meeting>,
    /// The service's public address.
    pub origin: Option<&'i str>,
    /// Who reads the review. Its count of undelivered slips depends on what she may see.
    pub reader: Option<&'i CommunityAccess>,
}

/// Lists all warnings about continuing a poll, including required notices that are not posted.
pub fn review(
    ctx: &mut Context<'_>,
    poll: &Poll,
    options: ReviewOptions<'_>,
) -> Result<Vec<Concern>> {
    let mut obligations = Obligations::load(ctx, poll)?;
    obligations.add_notices(ctx, poll)?;
    list_concerns(ctx, poll, &obligations, options)
}

pub(super) fn list_concerns(
    ctx: &mut Context<'_>,
    poll: &Poll,
    obligations: &Obligations,
    options: ReviewOptions<'_>,
) -> Result<Vec<Concern>> {
    if poll.phase() == Phase::Cancelled
        || poll.has_lapsed(ctx.now)
        || erasure::is_erased(ctx.conn, &poll.row.id)?
    {
        return Ok(Vec::new());
    }

    let mut concerns = Vec::new();
    // `read_history` returns `None` for rehearsals, because they need no posted notices or legal
    // periods.
    if let Some(history) = read_history(ctx, poll)? {
        // Ignore dates outside the calendar's range. They can only come from user input, and the
        // step itself will refuse them.
        concerns.extend(find_date_concerns(poll, &history, options.meeting).unwrap_or_default());
        concerns.extend(find_holiday_concerns(ctx, poll, &history, options.meeting)?);
        for required in obligations.list_valid_notices() {
            concerns.extend(find_notice_concern(poll, &history, required, ctx.now)?);
        }
        concerns.extend(find_delivery_concern(ctx, options.reader, poll)?);
        concerns.extend(find_officer_concern(ctx, poll)?);
    }

    // In a draft, namesakes block the very next step, so they need no warning.
    if poll.phase() != Phase::Draft && obligations.roll.namesakes > 0 {
        let finding = Finding::NamesakesUnanswered(obligations.roll.namesakes);
        concerns.push(Concern::for_step(WarnedStep::Announce, finding));
    }
    concerns.extend(find_place_concerns(ctx, poll)?);
    concerns.extend(find_trustee_concerns(ctx, poll)?);
    concerns.extend(find_title_concern(ctx, poll)?);
    concerns.extend(find_size_concern(ctx, poll)?);
    concerns.extend(find_ballot_concerns(ctx, poll)?);
    if poll.phase() < Phase::Announced && !sms_signature::list_faults(ctx.conn)?.is_empty() {
        concerns.push(Concern::for_step(WarnedStep::Announce, Finding::SmsSignature));
    }

    let lacks_https = options.origin.is_some_and(|origin| !origin.starts_with("https://"));
    if lacks_https && !poll.is_paper_only() && poll.phase() == Phase::Announced {
        let lacks_credentials = opening::voters::find_frozen_list(ctx, &poll.row.id)?
            .is_none_or(|frozen| frozen.no_credential_count > 0);
        if lacks_credentials {
            concerns.push(Concern::for_step(WarnedStep::FreezeVoters, Finding::NoHttps));
        }
    }
    Ok(concerns)
}

/// Reports voters with no recorded delivery. Before the count this is an open task. After the count
/// it is a warning for filing.
fn find_delivery_concern(
    ctx: &mut Context<'_>,
    reader: Option<&CommunityAccess>,
    poll: &Poll,
) -> Result<Option<Concern>> {
    // The chair opens a delayed poll manually, and should wait until the slips have been delivered.
    let awaits_chair = poll.is_start_delayed(ctx.now)
        && store::voting::slip_delivery::has_slips(ctx.conn, &poll.row.id)?;
    if poll.phase() < Phase::Open && !awaits_chair {
        return Ok(None);
    }

    let count = register::count_unreached_voters(ctx, reader, poll, &[])?;
    let concern = if poll.phase() >= Phase::Counted {
        Concern::for_step(WarnedStep::File, Finding::Unreached(count))
    } else {
        // Deliveries can still be recorded between the end of voting and the count, so nothing is
        // missed then.
        let due = poll.ends_at().filter(|_| poll.phase() == Phase::Open);
        Concern { finding: Finding::Undelivered(count), step: None, due, is_overdue: false }
    };
    Ok((count > 0).then_some(concern))
}

/// Warns if the count depends on a single person, or on a candidate. Applies only while the
/// trustees can still be changed.
fn find_trustee_concerns(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Concern>> {
    if poll.phase() >= Phase::Open || store::voting::opening::is_prepared(ctx.conn, &poll.row.id)? {
        return Ok(Vec::new());
    }
    let Some(state) = opening::trustees::load_ceremony_state(ctx, &poll.row.id)? else {
        return Ok(Vec::new());
    };

    let count = state.seats.len();
    let is_below_total = |needed: i64| usize::try_from(needed).is_ok_and(|needed| needed < count);
    let has_spare_trustee =
        state.joint_holder_count() == count && state.ceremony.threshold.is_some_and(is_below_total);
    let finding = if count == 1 { Finding::SingleTrustee } else { Finding::NoSpareTrustee };

    let is_candidate = |trustee: &String| {
        poll.election().is_some_and(|election| {
            election.candidates.iter().any(|one| name::is_same(&one.name, trustee))
        })
    };
    let candidates: Vec<String> =
        state.seats.into_iter().map(|seat| seat.name).filter(is_candidate).collect();

    // Without electronic ballots, a sole trustee has no choices to decrypt.
    let is_enough = has_spare_trustee || (count == 1 && poll.is_paper_only());
    let mut findings = Vec::from_iter((!is_enough).then_some(finding));
    if !candidates.is_empty() {
        findings.push(Finding::CandidateTrustees(candidates));
    }
    Ok(Concern::list(WarnedStep::PrepareOpening, findings))
}

/// Warns if owners could not tell this poll from another one. Applies only while the title can
/// still be changed.
fn find_title_concern(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Concern>> {
    let is_ambiguous = poll.phase() < Phase::Announced
        && store::voting::poll::has_active_poll_with_same_title(ctx.conn, &poll.row)?;
    Ok(is_ambiguous.then_some(Concern::for_step(WarnedStep::Announce, Finding::SameTitle)))
}

/// Checks that the officers of a newly elected committee have been recorded.
pub(crate) fn find_officer_concern(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Concern>> {
    let is_full_election = poll.election().is_some_and(|election| election.scope == Scope::Whole);
    let is_due = is_full_election
        && !poll.has_elected_nobody()
        && matches!(poll.phase(), Phase::Published | Phase::Final);
    if !is_due {
        return Ok(None);
    }
    for folder in documents::list_folders_of(ctx, poll, MEMBERS_FOLDER)? {
        if !folders::list(ctx, poll, &folder)?.is_empty() {
            return Ok(None);
        }
    }
    if poll.has_provisional_result() && rulings::is_pending(ctx, poll)? {
        return Ok(None);
    }
    Ok(Some(Concern::for_step(WarnedStep::File, Finding::OfficersMissing)))
}

/// Warns if a by-election would enlarge the committee to a size that the rules do not allow.
fn find_size_concern(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Concern>> {
    let can_change_seats = poll.phase() < Phase::Announced && poll.revote_of().is_none();
    let by_election = poll.election().filter(|election| election.scope == Scope::Vacancies);
    let Some(election) = by_election.filter(|_| can_change_seats) else { return Ok(None) };
    let Some(stored_term) = committee::find_current(ctx, &poll.row.community_id)? else {
        return Ok(None);
    };

    let recalls = u16::try_from(committee::list_recalls(&poll.items, &poll.meaning).len())?;
    let size = stored_term.term.seating().size_with(election.seats.saturating_sub(recalls));
    let max = poll.find_max_seats()?;
    let finding = match size {
        _ if size <= stored_term.term.seats() => return Ok(None),
        _ if size > max => Finding::TooManyMembers { size, max },
        _ if size.is_multiple_of(2) => Finding::EvenMembers(size),
        _ => return Ok(None),
    };
    Ok(Some(Concern { finding, step: None, due: None, is_overdue: false }))
}

/// Finds the questions whose text is missing or is still the unedited template.
pub(crate) fn list_text_findings(poll: &Poll) -> Vec<Finding> {
    let find_titles = |is_faulty: fn(&str) -> bool| {
        let title = |item: &AgendaItem| match item {
            AgendaItem::Matter(matter) if is_faulty(&matter.text) => Some(matter.title.clone()),
            // A choice needs no text, because its options describe it.
            AgendaItem::Choice(choice) if !choice.text.is_empty() && is_faulty(&choice.text) => {
                Some(choice.title.clone())
            }
            AgendaItem::Matter(_) | AgendaItem::Committee(_) | AgendaItem::Choice(_) => None,
        };
        Some(poll.items.iter().filter_map(title).collect::<Vec<_>>())
            .filter(|titles| !titles.is_empty())
    };

    let missing_finding = find_titles(|text| text.trim().is_empty()).map(Finding::TextMissing);
    let unedited_finding =
        find_titles(|text| text.contains(MODEL_HINT_START)).map(Finding::TextUnadapted);
    missing_finding.into_iter().chain(unedited_finding).collect()
}

/// Checks the ballot's texts and candidates, but only while they can still be changed.
fn find_ballot_concerns(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Concern>> {
    if poll.phase() >= Phase::Announced {
        return Ok(Vec::new());
    }

    let mut concerns = Concern::list(WarnedStep::Announce, list_text_findings(poll));

    let (step, candidates) = match poll.phase() {
        Phase::Nominating => {
            (WarnedStep::PublishCandidates, nominations::preview_candidates(ctx, poll)?.0)
        }
        _ => (
            WarnedStep::Announce,
            poll.election().map_or_default(|election| election.candidates.clone()),
        ),
    };
    if let Some(seats) = notices::find_outdated_seats(ctx, poll)? {
        concerns.push(Concern::for_step(step, Finding::SeatsChanged(seats)));
    }

    let mut seen = BTreeSet::new();
    let duplicate_names: BTreeSet<String> = candidates
        .into_iter()
        .map(|candidate| candidate.name)
        .filter(|name| !seen.insert(name.clone()))
        .collect();
    if !duplicate_names.is_empty() {
        concerns.push(Concern::for_step(step, Finding::Namesakes(Vec::from_iter(duplicate_names))));
    }

    let warnings = poll.warnings().into_iter().map(Finding::Candidates);
    concerns.extend(Concern::list(WarnedStep::Announce, warnings));
    Ok(concerns)
}

/// Checks the nomination deadline and, before the announcement, the voting dates (from `meeting`,
/// or else from the plan).
pub(crate) fn find_date_concerns(
    poll: &Poll,
    history: &History,
    meeting: Option<Meeting>,
) -> Result<Vec<Concern>, CalendarFault> {
    let rules = poll.rules.rules();
    let mut findings = Vec::new();
    if history.voting.is_some() {
        return Ok(Vec::new());
    }

    let planner = Planner::new(rules);
    let calendar = &rules.calendar.value;
    let (announced_on, first_date, last_date) = match meeting {
        None => {
            let stages = planner.plan(history)?;
            let announced = stages.iter().find(|stage| stage.phase == Phase::Announced);
            let voting = stages.iter().find(|stage| stage.phase == Phase::Open);
            let announced_on = announced.map_or(history.today, |stage| stage.from);
            (announced_on, voting.map(|stage| stage.from), voting.and_then(|stage| stage.until))
        }
        Some(Meeting { opens, closes }) => {
            let posting_deadline = planner.post_meeting_by(opens.as_millis())?;
            if posting_deadline < history.today {
                let last_day = planner.last_day(history.today, rules.notice_days.value)?;
                let kind = Kind::Meeting;
                findings.push(Finding::PeriodsOverlap { kind, last_day, can_be_mended: false });
            } else if posting_deadline
                < add_days(history.today, history.posting_days(Phase::Announced))?
            {
                findings.push(Finding::PostingTight(posting_deadline));
            }

            let last_date = calendar.date_at(closes.just_before().as_millis())?;
            let duration = last_date.duration_since(calendar.date_at(opens.as_millis())?);
            let days = duration.as_hours().div_euclid(24).saturating_add(1);
            let recommended_days = MIN_VOTING_DAYS.min(rules.vote_window_days.value.max.into());
            findings.extend((days < recommended_days).then_some(Finding::VotingShort(days)));
            (history.today, Some(calendar.date_at(opens.as_millis())?), Some(last_date))
        }
    };

    if let Some(limit) = history.petition_limit.filter(|limit| first_date > Some(*limit)) {
        findings.push(Finding::PetitionLimit {
            limit,
            earliest: planner.find_earliest_voting(announced_on)?,
        });
    }
    let limit = history.formed.map(|formed| planner.group_limit(formed)).transpose()?;
    let exceeded = limit.filter(|limit| last_date.is_some_and(|last_date| last_date > *limit));
    findings.extend(exceeded.map(Finding::GroupLimit));

    let nomination = history
        .nomination_until
        .filter(|until| poll.phase() == Phase::Nominating && history.today <= *until);
    let nomination = nomination.map(|until| {
        Concern::for_step(WarnedStep::PublishCandidates, Finding::NominationRuns(until))
    });
    Ok(nomination.into_iter().chain(Concern::list(WarnedStep::Announce, findings)).collect())
}

/// The last day for posting the meeting's notice, so that voting begins on time. `None` before the
/// announcement.
pub(crate) fn find_meeting_posting_day(poll: &Poll) -> Result<Option<Date>> {
    let Some(meeting) = poll.announcement() else { return Ok(None) };
    let latest_day = Planner::new(poll.rules.rules()).post_meeting_by(meeting.opens.as_millis());
    Ok(latest_day.ok().max(Some(local_day(poll, meeting.at)?)))
}

/// The last day for posting a notice that is due in `phase`.
pub(crate) fn find_posting_day(
    poll: &Poll,
    history: &History,
    kind: Kind,
    phase: Phase,
) -> Result<Option<Date>> {
    let planner = Planner::new(poll.rules.rules());
    let start_date = history.reached.get(&phase).copied();
    Ok(match (kind, history.voting) {
        (Kind::Meeting, Some(_)) => find_meeting_posting_day(poll)?,
        (Kind::Counting, Some((_, closes))) => {
            Some(local_day(poll, Timestamp::from_millis(closes.saturating_sub(1)))?)
        }
        (Kind::GroupFormed, _) => None,
        // An extension must be posted the same day, or owners will think that voting has ended.
        (Kind::Extension, _) => poll
            .course
            .extended()
            .map(|extension| local_day(poll, Timestamp::from_millis(extension.at)))
            .transpose()?,
        _ => start_date
            .and_then(|start_date| planner.post_notice_by(phase, start_date, history).ok()),
    })
}

/// Reports a notice that is not posted everywhere, or was posted too late for its period.
fn find_notice_concern(
    poll: &Poll,
    history: &History,
    required: &RequiredNotice,
    now: Timestamp,
) -> Result<Option<Concern>> {
    let RequiredNotice { kind, phase, .. } = *required;
    let finding = match required.status.clone() {
        PostingStatus::Unwritten | PostingStatus::Draft => Finding::NoticeUnwritten(kind),
        PostingStatus::Unposted { missing, .. } => Finding::NoticeUnposted(kind, missing),
        PostingStatus::Posted(since) => {
            return find_period_concern(poll, history, kind, phase, since);
        }
    };

    let last_day = find_posting_day(poll, history, kind, phase)?;
    let due = last_day
        .and_then(|day| poll.rules.rules().calendar.value.end_of(day).ok())
        .map(Timestamp::from_millis);
    let is_overdue = poll.phase() > phase || due.is_some_and(|due| now >= due);
    Ok(Some(Concern { finding, step: None, due, is_overdue }))
}

/// Checks whether the poll's next state begins before a notice's period ends. `since` is when it
/// was posted in all places.
fn find_period_concern(
    poll: &Poll,
    history: &History,
    kind: Kind,
    phase: Phase,
    since: Timestamp,
) -> Result<Option<Concern>> {
    let rules = poll.rules.rules();
    let Some(period) = period::length(kind, rules) else { return Ok(None) };

    let next_phase_date =
        history.reached.iter().find(|(reached, _)| **reached > phase).map(|(_, day)| *day);
    let next = match history.voting {
        Some((opens, _)) if kind == Kind::Meeting && next_phase_date.is_none() => {
            Some(local_day(poll, Timestamp::from_millis(opens))?.max(history.today))
        }
        _ => next_phase_date,
    };
    let last_day = Planner::new(rules).last_day(local_day(poll, since)?, period).ok();
    let Some(last_day) = last_day.filter(|last_day| next.is_some_and(|next| next <= *last_day))
    else {
        return Ok(None);
    };

    let is_waived = poll.find_waiver(LegalPeriod::Notice).is_some();
    let can_be_mended = next_phase_date.is_none() && !is_waived;
    let finding = Finding::PeriodsOverlap { kind, last_day, can_be_mended };
    Ok(Some(Concern { finding, step: None, due: None, is_overdue: true }))
}
