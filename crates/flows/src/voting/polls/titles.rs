//! Keeps the titles that the service proposes apart: slips, ballots and lists name a poll by its
//! title alone.

use yepiao_assembly::course::Phase;
use yepiao_store::Millis;
use yepiao_store::voting::poll;

use crate::voting::polls::add_title_suffix;
use crate::{Context, Result};

/// Returns `title`, with a number behind it if another poll of the estate is called so:
/// `…补选业主委员会委员（第2次）`.
pub(crate) fn find_free_title(
    ctx: &mut Context<'_>,
    community: &str,
    title: &str,
) -> Result<String> {
    let mut rows = poll::page(ctx.conn, community, false, (Millis::MIN, ""), i64::MAX)?;
    // Owners have never seen a draft that was cancelled.
    rows.retain(|row| row.public_since.is_some() || row.state != Phase::Cancelled);
    let mut free = title.to_owned();
    let mut number = 1_u32;
    while rows.iter().any(|row| row.title == free) {
        number = number.saturating_add(1);
        free = add_title_suffix(strip_number(title), &format!("（第{number}次）"));
    }
    Ok(free)
}

/// A title without the number that [`find_free_title`] gave it.
fn strip_number(title: &str) -> &str {
    let parts = title.strip_suffix("次）").and_then(|front| front.rsplit_once("（第"));
    parts.filter(|(_, number)| number.parse::<u32>().is_ok()).map_or(title, |(plain, _)| plain)
}

#[cfg(test)]
mod tests {
    use super::strip_number;

    #[test]
    fn only_an_added_number_is_stripped() {
        let titles = ["临时会议（第2次）", "临时会议（第二次）", "临时会议"];
        assert_eq!(titles.map(strip_number), ["临时会议", "临时会议（第二次）", "临时会议"]);
    }
}
