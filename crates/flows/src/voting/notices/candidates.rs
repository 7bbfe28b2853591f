//! Keeps the candidates' notice true to the nominations.

use yepiao_assembly::notice::{Kind, Notice};

use crate::voting::nominations::{self, FormCounts};
use crate::voting::polls::Poll;
use crate::{Context, InvalidField, Result};

/// Returns a paragraph that counts the forms which nobody reviewed, or nothing if there are none.
pub(super) fn describe_forms_left_out(ctx: &mut Context<'_>, poll: &Poll) -> Result<String> {
    let FormCounts { waiting, dismissed } = nominations::count_forms(ctx, poll)?;
    let total = waiting.saturating_add(dismissed);
    if total == 0 {
        return Ok(String::new());
    }

    Ok(format!(
        "\n另有 {total} 份网上报名表没有进入审查：未核对本人 {waiting} 份，已退回 {dismissed} 份。交过表的业主可以凭报名回执提出异议。"
    ))
}

/// Returns a fault if this draft lists candidates who have changed since it was written.
pub(super) fn find_outdated_list(
    ctx: &mut Context<'_>,
    poll: &Poll,
    draft: &Notice,
) -> Result<Option<InvalidField>> {
    let Some(published) = poll.course.candidates().filter(|_| draft.kind == Kind::Candidates)
    else {
        return Ok(None);
    };

    let messages = if !draft.names.contains(&published.digest) {
        [
            "这份草稿写的是旧名单，请删掉它，重新起草",
            "This draft is for an earlier list of candidates. Discard it and start a new one",
        ]
    } else if nominations::is_list_outdated(ctx, poll)? {
        [
            "候选人有了变化，请先在“报名与审查”里核对，再重新公布",
            "The candidates have changed. Check them under “Nominations” and publish the list again",
        ]
    } else {
        return Ok(None);
    };

    let messages = messages.map(str::to_owned);
    Ok(Some(InvalidField { pointer: String::new(), code: "list_outdated", messages }))
}
