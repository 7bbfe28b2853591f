//! Checks that an election's number of seats still matches its call for candidates.

use yepiao_assembly::notice::draft::format_seats;
use yepiao_assembly::notice::{Kind, Part};
use yepiao_election::package::CommitteeItem;

use crate::Result;
use crate::voting::notices::meaning::CommitteePlaces;
use crate::voting::notices::{Context, Poll, page};

/// Returns the seats and alternates stated in the newest frozen call for candidates, if they no
/// longer match the poll and no correction has been published.
///
/// An example result is `应选 5 人，候补不超过 2 人`.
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

    let text = call.part_text(Part::Matter);
    let drafted = call.meaning.places.map(|CommitteePlaces { seats, alternates }| {
        format_seats(&CommitteeItem { seats, alternates, ..election.clone() })
    });
    // If staff edited the numbers in the draft, use the edited ones, because owners saw those.
    let is_as_drafted = drafted.as_ref().is_some_and(|seats| text.contains(&format!("{seats}。")));
    let promised = if is_as_drafted { drafted } else { find_typed_seats(text).or(drafted) };

    Ok(promised.filter(|promised| *promised != format_seats(election)))
}

fn find_typed_seats(text: &str) -> Option<String> {
    let (_, rest) = text.split_once("应选 ")?;
    let (numbers, _) = rest.split_once(" 人。")?;
    (!numbers.contains('。')).then(|| format!("应选 {numbers} 人"))
}
