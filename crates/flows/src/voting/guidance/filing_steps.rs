//! Lists what still has to be done before a result is filed.

use yepiao_assembly::notice::Kind;

use crate::voting::balloting::paper;
use crate::voting::convening::prelude::*;
use crate::voting::convening::{documents, notice_records};
use crate::voting::guidance::review;
use crate::voting::reports::notices;
use crate::voting::results::paper_count;

/// Lists the steps still needed for filing, other than the checklist's documents. Each has a code
/// and a Chinese and English text.
pub fn list_missing_steps(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Vec<(&'static str, Text<String>)>> {
    let mut is_result_posted = false;
    for notice in notice_records::page(ctx, poll, "", i64::MAX)?
        .iter()
        .filter(|notice| notice.text.kind == Kind::Result)
    {
        if notices::is_superseded(ctx, poll, notice)? && notice.corrected_by.is_empty() {
            continue;
        }
        is_result_posted |= !notices::list_postings(ctx, notice, "", 1)?.is_empty();
    }

    let has_envelopes = paper_count::state(ctx, poll)?.serials.returned > 0;
    let is_opening_recorded = !paper::boxes::list(ctx, poll)?.is_empty();
    let has_photos = documents::has_files(ctx, &poll.row.id, documents::BALLOT_BOX_FOLDER)?;
    let box_messages = if is_opening_recorded {
        ["缺开箱照片", "There is no photo of the ballot boxes being opened"]
    } else {
        ["计票人还没有填开箱记录", "The tellers have not recorded the opening of the boxes"]
    };

    let checks = [
        (
            !matches!(poll.phase(), Phase::Final | Phase::Filed),
            "not_final",
            ["结果还没有生效", "The result is not final yet"],
        ),
        (
            !is_result_posted,
            "result_not_posted",
            ["结果公告还没有张贴照片", "There is no photo of the posted result notice"],
        ),
        (
            polls::count_open_objections(ctx, poll)? > 0,
            "objections",
            ["还有异议没有答复", "Some objections have not been answered"],
        ),
        (has_envelopes && !(is_opening_recorded && has_photos), "boxes", box_messages),
    ];
    let checks = checks.into_iter().filter_map(|(applies, code, messages)| {
        applies.then_some((code, messages.map(str::to_owned)))
    });

    let findings = review::review(ctx, poll, review::ReviewOptions::default())?
        .into_iter()
        .map(|concern| concern.finding);
    // A result notice without any photo is already reported as `result_not_posted`.
    let findings =
        findings.filter(|finding| is_result_posted || finding.notice() != Some(Kind::Result));

    Ok(checks.chain(findings.map(|finding| (finding.code(), finding.words()))).collect())
}
