//! Tells readers of the candidates' notice how many forms were left out.

use crate::voting::convening::nominations::{self, FormCounts};
use crate::voting::convening::polls::Poll;
use crate::{Context, Result};

/// Returns a paragraph that counts the forms which nobody reviewed, or nothing if there are none.
pub(super) fn describe_excluded_forms(ctx: &mut Context<'_>, poll: &Poll) -> Result<String> {
    let FormCounts { waiting, dismissed } = nominations::count_forms(ctx, poll)?;
    let total = waiting.saturating_add(dismissed);
    if total == 0 {
        return Ok(String::new());
    }

    Ok(format!(
        "\n另有 {total} 份网上报名表没有进入审查：未核对本人 {waiting} 份，已退回 {dismissed} 份。交过表的业主可以凭报名回执提出异议。"
    ))
}
