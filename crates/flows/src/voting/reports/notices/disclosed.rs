//! Puts the disclosure and the rulings on notices about a result.
//!
//! Staff can reword any draft, and facts can change while it waits. The disclosure is therefore
//! written again when the notice is frozen.

use yepiao_assembly::notice::draft::GAP;
use yepiao_assembly::notice::{self, Kind, Part};
use yepiao_assembly::pasted::clean_line;
use yepiao_election::ruling::Remedy;

use crate::voting::convening::chronology;
use crate::voting::convening::notice_records::{Notice, page};
use crate::voting::convening::prelude::*;
use crate::voting::reports::filing::remarks::list_remarks;
use crate::voting::reports::notices::{prefill, result_changes};
use crate::voting::results::{counting, disclosure, rulings};

/// Adds the disclosure to a new draft that needs it, and returns the lines that were added.
pub(super) fn add_to_draft(
    ctx: &mut Context<'_>,
    poll: &Poll,
    text: &mut notice::Notice,
) -> Result<Vec<String>> {
    if text.kind == Kind::Result {
        let is_corrected =
            counting::certified_result(ctx, &poll.row.id)?.result.supersedes.is_some();
        if is_corrected && let Some(title) = find_part(text, Part::Title) {
            title.push_str("（更正）");
        }
    } else if announces_ruling(ctx, poll, text.corrects)? {
        if let Some(matter) = find_part(text, Part::Matter) {
            *matter = matter.replace(GAP, "");
        }
    } else {
        return Ok(Vec::new());
    }

    write_lines(ctx, poll, text, &[])
}

/// Whether a correction of this notice has to announce a ruling.
fn announces_ruling(ctx: &mut Context<'_>, poll: &Poll, corrects: Option<Digest>) -> Result<bool> {
    if corrects.is_none() || find_notice_without_ruling(ctx, poll)?.is_none() {
        return Ok(false);
    }

    for notice in page(ctx, poll, "", i64::MAX)? {
        if notice.digest()? == corrects {
            return Ok(has_disclosure(&notice));
        }
    }
    Ok(false)
}

/// Brings the disclosure up to date in `text`, which is the text of `draft` that will be frozen.
pub(super) fn refresh(
    ctx: &mut Context<'_>,
    poll: &Poll,
    draft: &Notice,
    text: &mut notice::Notice,
) -> Result<()> {
    if has_disclosure(draft) {
        write_lines(ctx, poll, text, &draft.meaning.disclosure)?;
    }
    Ok(())
}

/// Whether the notice states a result that has been corrected since it was drafted.
pub fn is_superseded(ctx: &mut Context<'_>, poll: &Poll, notice: &Notice) -> Result<bool> {
    if notice.text.kind != Kind::Result {
        return Ok(false);
    }
    Ok(!notice.text.names.contains(&counting::certified_result(ctx, &poll.row.id)?.digest))
}

/// Returns the digest of the newest notice about the result, if it needs a correction that announces
/// a later ruling.
pub(crate) fn find_notice_without_ruling(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Option<Digest>> {
    // A result notice that has yet to be written will include the rulings.
    let awaits_notice = poll.notice.as_ref().is_some_and(|current| !current.is_frozen());
    if poll.course.result().is_none() || awaits_notice {
        return Ok(None);
    }

    let Some(last_ruling) = find_last_ruling(ctx, poll)? else { return Ok(None) };
    if rulings::find_awaited(ctx, poll)? == Some(rulings::Awaited::Recount) {
        return Ok(None);
    }

    let mut newest = None;
    for notice in page(ctx, poll, "", i64::MAX)?.into_iter().filter(has_disclosure) {
        let Some(frozen) = chronology::find_freezing(ctx, poll, &notice.row.id)? else { continue };
        if frozen > last_ruling {
            return Ok(None);
        }
        if newest.as_ref().is_none_or(|(latest, _)| *latest < frozen) {
            newest = Some((frozen, notice));
        }
    }
    newest.map_or(Ok(None), |(_, notice)| notice.digest())
}

/// Drops the notices that were frozen before the last ruling, because posting them would mislead.
pub(super) fn drop_outdated(
    ctx: &mut Context<'_>,
    poll: &Poll,
    ids: Vec<NoticeId>,
) -> Result<Vec<NoticeId>> {
    if ids.is_empty() {
        return Ok(ids);
    }
    let Some(last_ruling) = find_last_ruling(ctx, poll)? else { return Ok(ids) };

    let mut current = Vec::new();
    for id in ids {
        let frozen = chronology::find_freezing(ctx, poll, &id)?;
        if frozen.is_none_or(|frozen| frozen >= last_ruling) {
            current.push(id);
        }
    }
    Ok(current)
}

fn find_last_ruling(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<chronology::Position>> {
    let rulings = rulings::list_public(ctx, poll)?;
    if rulings.is_empty() {
        return Ok(None);
    }

    let confirmations = chronology::list_confirmations(ctx, poll)?;
    Ok(rulings.iter().filter_map(|ruling| confirmations.get(&ruling.number)).max().copied())
}

fn has_disclosure(notice: &Notice) -> bool {
    notice.text.kind == Kind::Result || !notice.meaning.disclosure.is_empty()
}

/// Ends the notice's main part with the current lines instead of `outdated`, and returns them.
fn write_lines(
    ctx: &mut Context<'_>,
    poll: &Poll,
    text: &mut notice::Notice,
    outdated: &[String],
) -> Result<Vec<String>> {
    // A quoted reason must not look like a placeholder, or the notice could never be frozen.
    let to_plain = |line: &String| clean_line(line).replace('【', "（").replace('】', "）");
    let edition = counting::public_edition(ctx, poll)?;
    let printed = disclosure::load_printed(ctx, poll, edition)?;
    let remarks = list_remarks(&printed);

    // A correction starts with its news, while a result notice continues its figures.
    let parts = if text.kind == Kind::Result {
        [printed.figures, result_changes::describe(ctx, poll)?, remarks, printed.second_tally]
    } else {
        [describe_correction(ctx, poll)?, printed.figures, remarks, printed.second_tally]
    };
    let lines: Vec<String> = parts.iter().flatten().map(to_plain).collect();

    if let Some(matter) = find_part(text, Part::Matter) {
        let is_own = |line: &&str| !outdated.iter().chain(&lines).any(|added| added == line);
        let mut paragraphs: Vec<&str> = matter.lines().filter(is_own).collect();
        paragraphs.extend(lines.iter().map(String::as_str));
        *matter = paragraphs.join("\n");
    }
    Ok(lines)
}

fn describe_correction(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<String>> {
    let corrections = counting::list_corrections(ctx, &poll.row.id)?;
    let mut revocations =
        corrections.iter().map(|correction| matches!(correction.remedy, Remedy::Revoke { .. }));

    let mut lines = Vec::new();
    if revocations.clone().next_back() == Some(true) {
        lines.push("此前更正结果的一项决定已经收回，以下面的结果为准。".to_owned());
    }
    lines.extend(result_changes::describe(ctx, poll)?);

    // The notice on the boards may say only that the result was annulled.
    if revocations.any(|is_revocation| is_revocation) {
        lines.extend(prefill::write_result(ctx, poll)?.lines().map(str::to_owned));
    }
    Ok(lines)
}

fn find_part(text: &mut notice::Notice, part: Part) -> Option<&mut String> {
    text.parts.iter_mut().find(|entry| entry.part == part).map(|entry| &mut entry.text)
}
