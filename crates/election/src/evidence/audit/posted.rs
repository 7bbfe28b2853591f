//! Checks the posted result by regenerating it from the signed tally.

use super::opening::Labels;
use super::posted_figures::PostedText;
use super::{Check, CheckedBoard, CheckedList, Entry, EvidenceError};
use crate::evidence::count::Totals;
use crate::evidence::disclosure::{Disclosure, ElectorateChanges, HeadCount};
use crate::evidence::file::{END, ENTRY, LEAVES};
use crate::evidence::list::Purpose;
use crate::evidence::marks::LineCounts;
use crate::evidence::result::{Topic, write_cancellation, write_result};
use crate::weight::checked_sum;

/// The board removes hints that begin like this from every text, even from a quoted question.
const MODEL_HINT_START: &str = "【本文按范本起草";
/// The roles that can take a text down.
const ROLES: [&str; 7] = [
    "小区工作人员（负责人）",
    "小区工作人员（成员）",
    "小区工作人员",
    "街道社区监督",
    "系统管理员",
    "业委会主任",
    "业委会委员",
];

/// Returns what the result discloses, unless its text was taken down.
pub(super) fn check_result(
    board: &CheckedBoard,
    list: &CheckedList,
) -> Result<Option<Disclosure>, EvidenceError> {
    let end = &list.end;
    let has_verdict = end.totals.as_ref().is_some_and(|totals| totals.verdict.is_some());
    let kind = if has_verdict { "decision" } else { "notice" };
    Check::EntryContradicts.require(
        board.kind == kind && board.posted_at == end.ended_at && !board.is_joined,
        LEAVES,
    )?;

    let Some(entry) = &board.entry else { return Ok(None) };
    let cites_tally = entry.names.iter().copied().eq(end.table.into_iter().chain([list.digest]));
    Check::OtherEnd.require(cites_tally && entry.link == format!("lists/{}", end.list), END)?;

    let text = PostedText(&entry.text);
    let disclosure = text.read_disclosure(&list.opening, end);
    let fits_figures = match &end.totals {
        Some(totals) => fits_totals(&disclosure, totals, list),
        None => fits_head_count(&disclosure, &text.read_head_count(), list),
    };
    let matches_text = |labels: &Labels| matches_generated_text(entry, list, labels, &disclosure);
    Check::EntryContradicts
        .require(fits_figures && list_labels(entry, list).iter().any(matches_text), ENTRY)?;
    Ok(Some(disclosure))
}

fn count_responses(counts: &LineCounts) -> Option<u64> {
    let counts = [counts.phone, counts.door, counts.paper, counts.mandate];
    counts.into_iter().try_fold(0, usize::checked_add)?.try_into().ok()
}

/// Whether each response belongs to exactly one voter. Responses stored before signing was
/// introduced may use a later roll.
const fn has_one_roll(disclosure: &Disclosure, list: &CheckedList) -> bool {
    disclosure.electorate.roll_versions == 0 && list.end.joined == 0
}

fn fits_totals(disclosure: &Disclosure, totals: &Totals, list: &CheckedList) -> bool {
    let ElectorateChanges { published, removed, added, renamed, .. } = disclosure.electorate;
    let fits_one_roll = totals.answered.people < list.end.size.unsigned_abs()
        && totals.lapsed == 0
        && renamed == 0
        && disclosure.verdict_as_published.is_none();
    let mut other_verdicts =
        disclosure.verdict_as_published.into_iter().chain(disclosure.verdict_by_own_lines);

    count_responses(&disclosure.lines) == Some(totals.answered.people)
        && removed.within(published)
        && published.less(removed).plus(added) == Some(totals.entitled)
        && (fits_one_roll || !has_one_roll(disclosure, list))
        && other_verdicts.all(|other| totals.verdict.is_some_and(|verdict| verdict != other))
        && list.conduct.is_none_or(|conduct| {
            conduct.lines == disclosure.lines
                && conduct.verdict_by_own_lines == disclosure.verdict_by_own_lines
        })
}

fn fits_head_count(disclosure: &Disclosure, count: &HeadCount, list: &CheckedList) -> bool {
    let fits_one_roll = count.answered < list.end.size.unsigned_abs()
        && count_responses(&disclosure.lines) == Some(count.answered);
    let chosen = count.options.as_ref().map(|options| checked_sum(options.iter().copied()));

    count.answered <= count.entitled
        && chosen.is_none_or(|chosen| chosen == Ok(count.answered))
        && (fits_one_roll || !has_one_roll(disclosure, list))
        && disclosure.verdict_as_published.or(disclosure.verdict_by_own_lines).is_none()
}

/// Lists the alternative sets of labels that the entry may quote.
fn list_labels(entry: &Entry, list: &CheckedList) -> Vec<Labels> {
    let wording = list.wording.as_ref().filter(|wording| {
        let mut texts = wording
            .questions
            .iter()
            .flat_map(|question| question.options.iter().chain([&question.text]));
        !texts.any(|text| text.contains(MODEL_HINT_START))
    });

    match wording {
        Some(wording) => {
            vec![Labels::published(&list.opening, wording), Labels::placeholders(&list.opening)]
        }
        None => read_labels(entry, list).into_iter().collect(),
    }
}

/// Extracts the labels from the entry itself, so that the surrounding text can still be checked.
fn read_labels(entry: &Entry, list: &CheckedList) -> Option<Labels> {
    let mut labels = Labels::placeholders(&list.opening);
    entry.title.split_once('：')?.1.clone_into(&mut labels.title);
    if list.end.totals.is_none() {
        return Some(labels);
    }

    let mut quotes =
        entry.text.split('\n').filter_map(|line| Some(line.strip_prefix('“')?.rsplit_once('”')?.0));
    for question in &mut labels.questions {
        let suffix = if question.allows_several { "（可多选）" } else { "" };
        quotes.next()?.strip_suffix(suffix)?.clone_into(&mut question.text);

        if list.opening.purpose != Purpose::SignedVote {
            for option in &mut question.options {
                quotes.next()?.clone_into(option);
            }
        }
    }
    Some(labels)
}

fn matches_generated_text(
    entry: &Entry,
    list: &CheckedList,
    labels: &Labels,
    disclosure: &Disclosure,
) -> bool {
    let topic = Topic {
        purpose: list.opening.purpose,
        subject: list.opening.subject,
        scope: &list.opening.scope,
        title: &labels.title,
        questions: &labels.questions,
    };
    let (title, text) = match &list.end.totals {
        Some(totals) => write_result(&topic, totals, Some(disclosure)),
        None => {
            write_cancellation(topic.title, &PostedText(&entry.text).read_head_count(), disclosure)
        }
    };

    let Some(rest) = entry.text.strip_prefix(text.as_str()) else { return false };
    let mut remarks = rest.split('\n');
    entry.title == title && remarks.next() == Some("") && remarks.all(is_take_down_remark)
}

fn is_take_down_remark(line: &str) -> bool {
    let taken_by = ["附件", "正文", "标题和正文"].into_iter().find_map(|part| {
        line.strip_prefix(part)?
            .strip_prefix("在公布以后由")?
            .strip_suffix("撤下，街道和社区可以查看原文。")
    });
    let role = taken_by
        .or_else(|| line.strip_prefix("公布的内容曾经撤下过，后来由")?.strip_suffix("恢复。"));
    role.is_some_and(|role| ROLES.contains(&role))
}
