//! Drafts, changes and freezes notices.

use yepiao_assembly::notice;
use yepiao_assembly::notice::draft::{Facts, draft, names, window};
use yepiao_assembly::notice::period::{self, PeriodFault};
use yepiao_assembly::notice::{Kind, NoticeFault, Part, PartText, Window};
use yepiao_assembly::pasted::{clean_document, clean_line};
use yepiao_assembly::{fund, scope};
use yepiao_store::voting::notice as rows;

use crate::accounts::audit::Action as Entry;
use crate::voting::balloting::check_offer;
use crate::voting::convening::nominations;
use crate::voting::convening::notice_records::Notice;
use crate::voting::convening::notice_records::meaning::{CommitteePlaces, NoticeMeaning};
use crate::voting::convening::prelude::*;
use crate::voting::reports::notices::places::{MAX_PLACES, list_default_places};
use crate::voting::reports::notices::prefill::{collect_prefill, copy_voting_place};
use crate::voting::reports::notices::{disclosed, resets, seats};
use crate::{Faults, InvalidField};

/// Maximum length of a place's name, in characters.
const MAX_PLACE_LEN: usize = 60;

/// Which notice to draft.
#[derive(Debug, Clone, Copy)]
pub struct DraftRequest {
    pub kind: Kind,
    /// For a correction: the digest of the notice that it corrects.
    pub corrects: Option<Digest>,
    /// See [`Notice::is_delivery`].
    pub is_delivery: bool,
}

/// The editable parts of a draft.
#[derive(Debug, Clone)]
pub struct DraftUpdate {
    /// The date range that the notice announces.
    pub window: Option<Window>,
    pub parts: Vec<PartText>,
    /// The places where the notice must be posted.
    pub places: Vec<String>,
}

/// Collects the facts about the poll that are used to draft and to validate a notice.
fn with_poll_facts<T>(
    ctx: &mut Context<'_>,
    poll: &Poll,
    corrects: Option<Digest>,
    host: &str,
    f: impl FnOnce(&Facts<'_>) -> T,
) -> Result<T> {
    let package = polls::package(ctx, poll)?;
    let corrected_notice = match corrects {
        None => None,
        Some(digest) => Some((digest, load_corrected_notice(ctx, poll, digest)?)),
    };
    let masked_digest = poll.row.masked_digest.as_deref().map(str::parse).transpose();
    let facts = Facts {
        poll: &poll.row.id,
        package: &package,
        course: &poll.course,
        rules: poll.rules.rules(),
        masked: masked_digest.or_internal("invalid digest")?,
        host,
        now: ctx.now.as_millis(),
        corrected: corrected_notice
            .as_ref()
            .map(|(digest, (title, day))| (*digest, title.as_str(), *day)),
    };
    Ok(f(&facts))
}

/// Loads the title and date of the frozen notice that is being corrected. That notice must belong
/// to the same poll.
fn load_corrected_notice(
    ctx: &mut Context<'_>,
    poll: &Poll,
    digest: Digest,
) -> Result<(String, Date)> {
    let row =
        rows::by_digest(ctx.conn, &digest.to_string())?.filter(|row| row.poll_id == poll.row.id);
    let notice = Notice::from_row(ctx, row.ok_or(Refusal::NoSuchNotice)?)?;
    let title = notice.text.parts.first().map_or_default(|part| part.text.clone());
    let frozen_at = notice.row.frozen_at.unwrap_or(ctx.now);
    Ok((title, polls::local_day(poll, frozen_at)?))
}

/// Drafts a notice of this kind and fills in everything that can be derived from the poll.
pub fn create(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    DraftRequest { kind, corrects, is_delivery }: DraftRequest,
    host: &str,
) -> Result<Notice> {
    let mut corrects = match corrects {
        None if kind == Kind::Correction => disclosed::find_notice_without_ruling(ctx, poll)?,
        given => given,
    };
    let mut unannounced = Vec::new();
    if corrects.is_none() && kind == Kind::Correction {
        unannounced = resets::list_unannounced(ctx, poll)?;
    }
    if !unannounced.is_empty() {
        corrects = Some(resets::find_notice_to_correct(ctx, poll)?.ok_or(Refusal::NoSuchNotice)?);
    }
    if corrects.is_some() != (kind == Kind::Correction) {
        return Err(Refusal::Field { field: "corrects", reason: FieldError::Unknown }.into());
    }
    if with_poll_facts(ctx, poll, corrects, host, |facts| names(kind, facts))?.is_none() {
        return Err(Refusal::NoticeTooEarly.into());
    }

    let known = collect_prefill(ctx, access, poll, kind)?;
    let text = with_poll_facts(ctx, poll, corrects, host, |facts| draft(kind, facts, &known))?;
    let mut text = text.ok_or(Refusal::NoticeTooEarly)?;

    copy_voting_place(ctx, poll, &known, &mut text)?;
    scope::add_to_notice(&mut text, &poll.scope);
    check_offer::add_to_notice(ctx, poll, &mut text)?;
    super::participation::announce_visibility(poll, &mut text);
    super::credential_maker::refresh(ctx, poll, &mut text)?;
    super::staff_list::add_to_notice(ctx, poll, &mut text)?;
    super::roll_notes::add_to_notice(ctx, poll, &mut text)?;
    if kind == Kind::Meeting {
        add_costs(&mut text, poll);
    }
    if kind == Kind::Result {
        add_objections_note(&mut text, polls::count_open_objections(ctx, poll)?);
    }
    if kind == Kind::CallForCandidates
        && let Some((from, until)) = polls::propose_nomination_dates(ctx, poll)?
    {
        set_nomination_dates(&mut text, Window { from, until });
    }

    let mut meaning = NoticeMeaning::new(poll, kind, is_delivery);
    resets::add_to_notice(&unannounced, &mut text);
    meaning.resets = unannounced;
    meaning.disclosure = disclosed::add_to_draft(ctx, poll, &mut text)?;
    if super::participation::is_needed(ctx, poll, kind) {
        super::participation::add_to_notice(&mut text);
        meaning.lists_participants = true;
    }

    let row = rows::Notice {
        id: ctx.new_id(),
        poll_id: poll.row.id.clone(),
        version: 1,
        kind,
        text: to_json(&text)?,
        places: column::to_json("notices.places", &list_default_places(ctx, access, poll)?)?,
        digest: None,
        corrects: corrects.map(|digest| digest.to_string()),
        created_at: ctx.now,
        created_by: access.caller().account.clone(),
        frozen_at: None,
        frozen_by: None,
        relayed_by: None,
        meaning: column::to_json("notices.meaning", &meaning)?,
    };
    rows::add(ctx.conn, &row)?;

    let details = [("poll", poll.row.id.as_str().into()), ("kind", kind.word().into())];
    audit::record_in_community(ctx, access, Entry::NoticeBegun, &row.id, &details)?;
    Notice::from_row(ctx, row)
}

/// Sets the first and last day of a call for candidates.
fn set_nomination_dates(text: &mut notice::Notice, window: Window) {
    text.window = Some(window);
    if let Some(part) = text.parts.iter_mut().find(|part| part.part == Part::TimeWindow) {
        part.text = format!("报名时间：{}。", describe_period(window));
    }
}

fn describe_period(window: Window) -> String {
    format!("{} 至 {}", notice::draft::spoken(window.from), describe_deadline(window))
}

fn describe_deadline(window: Window) -> String {
    format!("{} 24:00", notice::draft::spoken(window.until))
}

/// Adds each proposal's cost to the meeting notice, and lists the cost share table as an
/// attachment.
fn add_costs(text: &mut notice::Notice, poll: &Poll) {
    for part in &mut text.parts {
        if part.part == Part::Matter {
            let items = (1_u32..).zip(poll.items.iter().enumerate());
            part.text.extend(items.filter_map(|(number, (position, item))| {
                let amount = fund::describe_amount(item, poll.meaning.of_item(position))?;
                Some(format!("\n第 {number} 项的{amount}"))
            }));
        } else if part.part == Part::Annexes
            && !fund::list_costs(&poll.items, &poll.meaning).is_empty()
        {
            part.text.insert_str(0, "各户预计分摊表、");
        }
    }
}

/// Adds a sentence about unanswered objections to a result notice.
fn add_objections_note(text: &mut notice::Notice, count: u32) {
    if count > 0
        && let Some(part) = text.parts.iter_mut().find(|part| part.part == Part::Objections)
    {
        part.text.push_str(&format!("公布结果时，还有 {count} 条异议没有答复。"));
    }
}

fn to_json(text: &notice::Notice) -> Result<String> {
    Ok(column::to_json("notices.text", text)?)
}

/// Changes a draft, unless somebody else changed it since `version`.
pub fn update(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    mut notice: Notice,
    version: i64,
    change: DraftUpdate,
) -> Result<Notice> {
    check_not_frozen(&notice)?;
    if change.places.len() > MAX_PLACES {
        return Err(Refusal::Field { field: "places", reason: FieldError::Long }.into());
    }

    let mut places: Vec<String> = Vec::with_capacity(change.places.len());
    for place in &change.places {
        let place = fields::line("places", place, MAX_PLACE_LEN)?;
        if !places.contains(&place) {
            places.push(place);
        }
    }

    // Owners read the text, so it must follow the dates that the service enforces. A part that
    // already has the new dates names the old ones on purpose, as in 原定……，现延长至…….
    let windows = notice.text.window.zip(change.window);
    notice.text.window = change.window;
    notice.text.parts = change.parts;
    for part in &mut notice.text.parts {
        if let Some((before, after)) = windows
            && before.until != after.until
        {
            let half_edited = describe_period(Window { until: after.until, ..before });
            part.text = part.text.replace(&half_edited, &describe_period(after));
        }
        if let Some((before, after)) = windows
            && ![describe_period, describe_deadline].iter().any(|describe| {
                describe(before) != describe(after) && part.text.contains(&describe(after))
            })
        {
            for describe in [describe_period, describe_deadline] {
                part.text = part.text.replace(&describe(before), &describe(after));
            }
        }
        part.text = if part.part.is_one_line() {
            clean_line(&part.text)
        } else {
            clean_document(&part.text)
        };
    }

    notice.row.version = version;
    notice.row.text = to_json(&notice.text)?;
    notice.row.places = column::to_json("notices.places", &places)?;
    if !rows::update(ctx.conn, &notice.row)? {
        return Err(Refusal::Stale.into());
    }

    audit::record_in_community(ctx, access, Entry::NoticeChanged, &notice.row.id, &[])?;
    let version = version.saturating_add(1);
    Notice::from_row(ctx, rows::Notice { version, ..notice.row })
}

fn check_not_frozen(notice: &Notice) -> Result<()> {
    if notice.row.digest.is_some() { Err(Refusal::NoticeFrozen.into()) } else { Ok(()) }
}

pub fn discard(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    notice: &Notice,
    version: i64,
) -> Result<()> {
    check_not_frozen(notice)?;
    if !rows::discard(ctx.conn, &notice.row.id, version)? {
        return Err(Refusal::Stale.into());
    }
    audit::record_in_community(ctx, access, Entry::NoticeDiscarded, &notice.row.id, &[])
}

/// Validates a draft. Returns its refreshed text, and all problems that prevent freezing it.
fn validate(
    ctx: &mut Context<'_>,
    poll: &Poll,
    notice: &Notice,
) -> Result<(notice::Notice, Vec<InvalidField>)> {
    let kind = notice.text.kind;
    let mut text = notice.text.clone();
    let (digests, window) = with_poll_facts(ctx, poll, text.corrects, "", |facts| {
        (names(kind, facts), window(kind, facts))
    })?;

    let mut errors = Vec::new();
    errors.extend(find_publication_fault(ctx, poll, &text, digests)?);
    errors.extend(find_deadline_fault(ctx, poll, &text)?);

    seats::refresh(poll, notice, &mut text);
    super::credential_maker::refresh(ctx, poll, &mut text)?;
    resets::add_to_notice(&notice.meaning.resets, &mut text);
    disclosed::refresh(ctx, poll, notice, &mut text)?;

    if kind.is_about_voting() && text.window != window {
        let messages =
            ["与表决的投票时间不同".into(), "these dates do not match the voting period".into()];
        errors.push(InvalidField { pointer: "/window".into(), code: "window_differs", messages });
    }
    if notice.places.is_empty() {
        let messages = ["请写明张贴在哪里".into(), "enter where the notice will be posted".into()];
        errors.push(InvalidField { pointer: "/places".into(), code: "empty", messages });
    }

    errors.extend(text.faults().into_iter().map(|fault| to_field_error(&fault, &text)));
    // Text that was copied from a template may still contain its placeholders.
    let unfinished = text.parts.iter().filter(|part| part.text.contains(polls::GAP_START));
    errors.extend(unfinished.map(|part| to_field_error(&NoticeFault::Gap(part.part), &text)));
    Ok((text, errors))
}

/// A call for candidates needs a deadline, and must not close nominations at once. A single day is
/// no deadline, because old notices have one as a placeholder.
fn find_deadline_fault(
    ctx: &mut Context<'_>,
    poll: &Poll,
    draft: &notice::Notice,
) -> Result<Option<InvalidField>> {
    let window = draft.window.filter(|_| draft.kind == Kind::CallForCandidates);
    let Some(window) = window else { return Ok(None) };

    let today = polls::local_day(poll, ctx.now)?;
    let has_schedule = polls::propose_nomination_dates(ctx, poll)?.is_some();
    let is_open = match polls::find_promised_nomination_day(ctx, poll)? {
        Some(last_day) => today <= last_day,
        None => has_schedule && poll.phase() <= Phase::Nominating,
    };

    let messages = if window.is_single_day() && has_schedule {
        ["报名截止日期要晚于开始日期", "the last day for nominations must be after the first"]
    } else if window.until < today && is_open {
        [
            "报名还没有截止。截止日期不能早于今天，请修改报名时间",
            "nominations are still open, so the last day must be today or later",
        ]
    } else {
        return Ok(None);
    };

    let messages = messages.map(str::to_owned);
    Ok(Some(InvalidField { pointer: "/window".into(), code: "ends_too_early", messages }))
}

/// Checks that the roll, list or result for which a draft was written is still the right one. Its
/// text repeats their names and figures, and staff may have reworded it, so it cannot be refreshed.
fn find_publication_fault(
    ctx: &mut Context<'_>,
    poll: &Poll,
    draft: &notice::Notice,
    current: Option<Vec<Digest>>,
) -> Result<Option<InvalidField>> {
    let (code, messages) = match current {
        None => ("too_early", ["表决还没有走到这一步", "the vote has not reached this stage"]),
        Some(digests) if digests != draft.names => (
            "superseded",
            [
                "起草以后，要公示的内容变了。请删掉这份草稿，重新起草",
                "what this notice publishes has changed, so discard this draft and start a new one",
            ],
        ),
        Some(_) if draft.kind == Kind::Candidates && nominations::is_list_outdated(ctx, poll)? => (
            "candidates_changed",
            [
                "候选人有变动，或者资格要核对。请先在“候选人”里核对，有变动的要重新公布",
                "a candidate has changed or may be ineligible, so resolve this under \
                 “Candidates” and publish the list again if it differs",
            ],
        ),
        Some(_) => return Ok(None),
    };

    Ok(Some(InvalidField { pointer: String::new(), code, messages: messages.map(str::to_owned) }))
}

/// Converts a problem in the notice text to a field error with a JSON pointer into the request.
fn to_field_error(fault: &NoticeFault, text: &notice::Notice) -> InvalidField {
    let part_index = |part| text.parts.iter().position(|entry| entry.part == part);
    let pointer = match fault.part().and_then(part_index) {
        Some(index) => format!("/parts/{index}/text"),
        None if matches!(fault, NoticeFault::Window) => "/window".to_owned(),
        None => "/parts".to_owned(),
    };
    InvalidField { pointer, code: fault.code(), messages: fault.words() }
}

/// Returns all problems that prevent a draft from being frozen.
pub fn list_draft_faults(
    ctx: &mut Context<'_>,
    poll: &Poll,
    notice: &Notice,
) -> Result<Vec<InvalidField>> {
    if notice.row.digest.is_some() { Ok(Vec::new()) } else { Ok(validate(ctx, poll, notice)?.1) }
}

/// Warnings about legal periods. They do not prevent freezing, because the chair may override a
/// period with a reason.
pub fn warnings(ctx: &Context<'_>, poll: &Poll, notice: &Notice) -> Vec<PeriodFault> {
    let rules = poll.rules.rules();
    let Ok(today) =
        rules.calendar.value.date_at(notice.row.frozen_at.unwrap_or(ctx.now).as_millis())
    else {
        return Vec::new();
    };
    period::check(&notice.text, today, rules).err().into_iter().collect()
}

/// Freezes a draft: it becomes public and never changes again.
pub fn freeze(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    notice: Notice,
    version: i64,
) -> Result<Notice> {
    check_not_frozen(&notice)?;
    if notice.row.version != version {
        return Err(Refusal::Stale.into());
    }
    // This notice shows the texts of items before the poll is public.
    if notice.text.kind == Kind::DraftRules {
        polls::check_no_gaps(poll)?;
    }

    let (text, errors) = validate(ctx, poll, &notice)?;
    if !errors.is_empty() {
        return Err(Error::InvalidFields(errors));
    }

    let bytes = text.freeze().map_err(Faults).or_corrupt("notices.text")?;
    let digest = Digest::of(&bytes).to_string();
    if rows::by_digest(ctx.conn, &digest)?.is_some() {
        return Err(Refusal::NoticeTwice.into());
    }

    let relayed_by = notice.decide_mark(ctx, &access.caller().account)?;
    let frozen_places = CommitteePlaces::for_notice(poll, notice.text.kind);
    let mut meaning = notice.meaning;
    meaning.frozen_places = frozen_places;

    let row = rows::Notice {
        meaning: column::to_json("notices.meaning", &meaning)?,
        text: String::from_utf8(bytes).or_corrupt("notices.text")?,
        relayed_by,
        ..notice.row
    };
    let now = ctx.now;
    let account_id = access.caller().account.clone();
    if !rows::freeze(ctx.conn, &row, &digest, now, &account_id)? {
        return Err(Refusal::Stale.into());
    }

    let details = [("poll", poll.row.id.as_str().into()), ("digest", digest.as_str().into())];
    audit::record_in_community(ctx, access, Entry::NoticeFrozen, &row.id, &details)?;

    let version = version.saturating_add(1);
    let row = rows::Notice {
        version,
        digest: Some(digest),
        frozen_at: Some(now),
        frozen_by: Some(account_id),
        ..row
    };
    Notice::from_row(ctx, row)
}
