//! Works out what a poll means after an edit.

use yepiao_assembly::fund::ShareBasis;
use yepiao_assembly::meaning::{ItemMeaning, PollMeaning, list_annexes};
use yepiao_election::package::AgendaItem;

use crate::voting::polls::Poll;
use crate::{Error, Result};

/// Combines what a request states about its `items` with what was stated before, so that a client
/// that knows nothing about meanings does not erase them.
pub(super) fn merge(
    poll: &Poll,
    items: &[AgendaItem],
    stated: &PollMeaning,
) -> Result<PollMeaning> {
    let mut meanings = Vec::new();
    for (position, item) in items.iter().enumerate() {
        let meaning = stated.of_item(position).clone().limit_to(item.subject());

        // The ballot will refer owners to the annex, instead of showing what they have to pay.
        if meaning.share_basis == Some(ShareBasis::Agreement) && list_annexes(item).is_empty() {
            let messages = [
                "请把业主约定的分摊表加为这一项的附件，或者改为按面积分摊",
                "Attach the agreed shares to this item, or divide the cost by area",
            ];
            let pointer = format!("/items/{position}/meaning/share_basis");
            return Err(Error::field(pointer, "agreement_missing", messages));
        }

        meanings.push(meaning.or(find_earlier_meaning(poll, item)));
    }

    Ok(PollMeaning {
        is_first_meeting: stated.is_first_meeting.or(poll.meaning.is_first_meeting),
        title_number: stated.title_number.or(poll.meaning.title_number),
        is_paper_only: super::paper_only::merge(poll, stated.is_paper_only)?,
        items: meanings,
    })
}

/// Items have no ids, but their titles are unique within a poll.
fn find_earlier_meaning(poll: &Poll, item: &AgendaItem) -> ItemMeaning {
    let earlier = poll.items.iter().enumerate().find(|(_, old)| old.title() == item.title());
    let Some((position, old_item)) = earlier else { return ItemMeaning::default() };

    let mut meaning = poll.meaning.of_item(position).clone().limit_to(item.subject());
    // Older clients choose the basis by adding or removing an annex.
    if list_annexes(old_item) != list_annexes(item) {
        meaning.share_basis = None;
    }
    meaning
}
