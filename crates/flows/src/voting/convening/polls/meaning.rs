//! Merges a poll's structured metadata ([`PollMeaning`]) after an edit.

use yepiao_assembly::duties::CompanyDecision;
use yepiao_assembly::fund::ShareBasis;
use yepiao_assembly::meaning::{ItemMeaning, PollMeaning, list_annexes};
use yepiao_election::package::AgendaItem;

use crate::voting::convening::polls::paper_only::{self, VotingMethod};
use crate::voting::convening::prelude::*;

/// Merges the metadata in a request with the stored metadata. Omitted values are kept.
pub(super) fn merge(
    poll: &Poll,
    items: &[AgendaItem],
    stated: &PollMeaning,
) -> Result<PollMeaning> {
    let mut meanings = Vec::new();
    for (position, item) in items.iter().enumerate() {
        let meaning = stated.of_item(position).clone().or(find_earlier_meaning(poll, item));
        meanings.push(complete(meaning.limit_to(item.subject()), item, position)?);
    }

    let method = VotingMethod { is_paper_only: stated.is_paper_only, ballot: stated.ballot };
    let VotingMethod { is_paper_only, ballot } = paper_only::merge(poll, method)?;

    Ok(PollMeaning {
        is_first_meeting: stated.is_first_meeting.or(poll.meaning.is_first_meeting),
        title_number: stated.title_number.or(poll.meaning.title_number),
        is_paper_only,
        ballot,
        items: meanings,
        ..poll.meaning
    })
}

/// Fills in the defaults, none of which depends on an item's wording.
fn complete(meaning: ItemMeaning, item: &AgendaItem, position: usize) -> Result<ItemMeaning> {
    // `Other` gives the committee a task to work out what follows from the decision.
    let is_choice = matches!(item, AgendaItem::Choice(_));
    let decision = if is_choice { CompanyDecision::Hire } else { CompanyDecision::Other };
    let defaults = ItemMeaning {
        company_decision: Some(decision),
        share_basis: Some(ShareBasis::Area),
        recalled_member: None,
    };
    let is_basis_stated = meaning.share_basis.is_some();
    let meaning = meaning.or(defaults.limit_to(item.subject()));

    let pointer = format!("/items/{position}/meaning/share_basis");
    let has_annexes = !list_annexes(item).is_empty();
    match meaning.share_basis {
        // The ballot will refer owners to the attachment, instead of showing what they have to pay.
        Some(ShareBasis::Agreement) if !has_annexes => {
            let messages = [
                "请把业主约定的分摊表加为这一项的附件，或者改为按面积分摊",
                "Attach the agreed cost shares to this item, or divide the cost by area",
            ];
            Err(Error::field(pointer, "agreement_missing", messages))
        }
        // An attachment may be an agreement, which takes precedence over the area (民法典 283).
        Some(_) if has_annexes && !is_basis_stated => {
            let messages = [
                "这一项有附件，请选择费用是按面积分摊，还是按附件里的约定分摊",
                "This item has an attachment. Say whether its cost is divided by `area` or by `agreement`",
            ];
            Err(Error::field(pointer, "empty", messages))
        }
        _ => Ok(meaning),
    }
}

/// Finds an item's stored metadata by its title. Items have no ids, but titles are unique within a
/// poll.
fn find_earlier_meaning(poll: &Poll, item: &AgendaItem) -> ItemMeaning {
    let earlier = poll.items.iter().enumerate().find(|(_, old)| old.title() == item.title());
    let Some((position, old_item)) = earlier else { return ItemMeaning::default() };

    let mut meaning = poll.meaning.of_item(position).resolve(old_item);
    // A new attachment may be an agreement on the shares.
    if list_annexes(old_item) != list_annexes(item) {
        meaning.share_basis = None;
    }
    meaning
}
