//! Makes suggested poll titles unique, because slips, ballots and lists identify a poll only by its
//! title.

use yepiao_store::voting::poll;

use crate::base::prelude::*;
use crate::voting::convening::polls::add_title_suffix;

/// Returns a title that is unique in the community, such as `…补选业主委员会委员（第2次）`, and its sequence
/// number. `own_number` is the number already in `title`, if known.
pub(crate) fn find_free_title(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    title: &str,
    own_number: Option<u32>,
) -> Result<(String, Option<u32>)> {
    let mut rows = poll::page(ctx.conn, community, false, TimeCursor::START, i64::MAX)?;
    // Owners have never seen a draft that was cancelled.
    rows.retain(|row| row.public_since.is_some() || row.state != Phase::Cancelled);

    let stem = match own_number {
        Some(0 | 1) => title,
        Some(number) => title.strip_suffix(&format_suffix(number)).unwrap_or(title),
        None => strip_number(title),
    };

    let mut unique_title = title.to_owned();
    let mut number = 1_u32;
    while rows.iter().any(|row| row.title == unique_title) {
        number = number.saturating_add(1);
        unique_title = add_title_suffix(stem, &format_suffix(number));
    }
    Ok((unique_title, if number == 1 { own_number } else { Some(number) }))
}

fn format_suffix(number: u32) -> String {
    format!("（第{number}次）")
}

/// Strips a suffix added by [`find_free_title`], for polls that did not store their sequence
/// number.
fn strip_number(title: &str) -> &str {
    let parts = title.strip_suffix("次）").and_then(|front| front.rsplit_once("（第"));
    parts.filter(|(_, number)| number.parse::<u32>().is_ok()).map_or(title, |(plain, _)| plain)
}

#[cfg(test)]
mod tests {
    use super::strip_number;

    #[test]
    fn only_an_automatically_added_number_is_stripped_from_a_title() {
        let titles = ["临时会议（第2次）", "临时会议（第二次）", "临时会议"];
        assert_eq!(titles.map(strip_number), ["临时会议", "临时会议（第二次）", "临时会议"]);
    }
}
