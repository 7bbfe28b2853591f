//! Checks that an election's number of seats still matches its call for candidates.

use yepiao_assembly::notice::draft::format_seats;
use yepiao_assembly::notice::{self, Kind, Part};
use yepiao_election::package::CommitteeItem;

use crate::voting::convening::notice_records::meaning::CommitteePlaces;
use crate::voting::convening::notice_records::{Notice, find_newest_frozen};
use crate::voting::convening::prelude::*;

/// Makes a call for candidates state the current numbers, however staff have reworded it. `text` is
/// the text of `draft` that will be frozen.
pub(super) fn refresh(poll: &Poll, draft: &Notice, text: &mut notice::Notice) {
    let election = poll.election().filter(|_| text.kind == Kind::CallForCandidates);
    let matter = text.parts.iter_mut().find(|entry| entry.part == Part::Matter);
    let (Some(election), Some(matter)) = (election, matter) else { return };

    let current = format!("{}。", format_seats(election));
    if let Some(drafted) = draft.meaning.places {
        let outdated = format!("{}。", format_places(drafted, election));
        matter.text = matter.text.replace(&outdated, &current);
    }
    // An empty part is left for the validation to report.
    if !matter.text.is_empty() && !matter.text.contains(&current) {
        matter.text = format!("{}\n名额以此为准：{current}", matter.text);
    }
}

/// Returns the seats and alternates stated in the newest frozen call for candidates, if they no
/// longer match the poll and no correction has been published.
///
/// An example result is `应选 5 人，候补不超过 2 人`.
pub(crate) fn find_outdated_seats(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<String>> {
    let Some(election) = poll.election().filter(|_| poll.row.public_since.is_some()) else {
        return Ok(None);
    };
    let newest = find_newest_frozen(ctx, poll, Kind::CallForCandidates)?;
    let Some(call) = newest.filter(|notice| notice.corrected_by.is_empty()) else {
        return Ok(None);
    };

    let promised = call.meaning.frozen_places.map(|places| format_places(places, election));
    let promised = promised.or_else(|| read_legacy_seats(&call, election));
    Ok(promised.filter(|promised| *promised != format_seats(election)))
}

fn format_places(places: CommitteePlaces, election: &CommitteeItem) -> String {
    let CommitteePlaces { seats, alternates } = places;
    format_seats(&CommitteeItem { seats, alternates, ..election.clone() })
}

/// Releases up to 0.5.0 did not store the numbers when they froze a notice, so only its text shows
/// what the owners saw.
fn read_legacy_seats(call: &Notice, election: &CommitteeItem) -> Option<String> {
    let text = call.part_text(Part::Matter);
    let drafted = call.meaning.places.map(|places| format_places(places, election));
    let is_as_drafted = drafted.as_ref().is_some_and(|seats| text.contains(&format!("{seats}。")));
    if is_as_drafted { drafted } else { find_typed_seats(text).or(drafted) }
}

fn find_typed_seats(text: &str) -> Option<String> {
    let (_, rest) = text.split_once("应选 ")?;
    let (numbers, _) = rest.split_once(" 人。")?;
    (!numbers.contains('。')).then(|| format!("应选 {numbers} 人"))
}
