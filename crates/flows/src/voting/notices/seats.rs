//! Compares the seats of an election with those that its call for candidates has promised.

use yepiao_assembly::notice::draft::format_seats;
use yepiao_assembly::notice::{Kind, Part};

use crate::Result;
use crate::voting::notices::{Context, Poll, page};

/// What the newest final call for candidates says of seats and alternates
/// (`应选 5 人，候补不超过 2 人`), if the poll has other numbers now and no correction is final.
/// `None` also if the call was reworded so that its numbers cannot be found.
pub(crate) fn find_outdated_seats(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<String>> {
    let Some(election) = poll.election().filter(|_| poll.row.public_since.is_some()) else {
        return Ok(None);
    };
    let calls = page(ctx, poll, "", i64::MAX)?
        .into_iter()
        .filter(|notice| notice.text.kind == Kind::CallForCandidates);
    let newest = calls
        .filter(|notice| notice.row.frozen_at.is_some())
        .max_by_key(|notice| notice.row.frozen_at);
    let Some(call) = newest.filter(|notice| notice.corrected_by.is_empty()) else {
        return Ok(None);
    };
    let matter = call.text.parts.iter().find(|part| part.part == Part::Matter);
    let promised = matter
        .and_then(|part| part.text.split_once("应选 "))
        .and_then(|(_, rest)| rest.split_once(" 人。"));
    let promised = promised
        .filter(|(numbers, _)| !numbers.contains('。'))
        .map(|(numbers, _)| format!("应选 {numbers} 人"));
    Ok(promised.filter(|promised| *promised != format_seats(election)))
}
