//! The disclosure that accompanies a result.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_election::disclosure::Disclosure;

use crate::views::polls::BilingualText;

/// What the current result did not count, which legal periods were shortened, and whether this
/// could change the outcome.
#[derive(Serialize, ToSchema)]
pub struct ResultDisclosure {
    /// Whether there is nothing to disclose. The first of the `lines` then says so.
    clean: bool,
    /// Whether the outcome of any item is uncertain.
    could_change: bool,
    /// The zero-based positions of the items that voided, lost or disputed ballots could change.
    /// They stay listed after a ruling that the result stands.
    items_in_doubt: Vec<usize>,
    /// The sentences to show, in order. They leave out the rulings, which a result lists separately.
    lines: Vec<BilingualText>,
}

impl From<Disclosure> for ResultDisclosure {
    fn from(disclosure: Disclosure) -> Self {
        let items = || disclosure.items.iter().enumerate().filter(|(_, item)| !item.annulled);
        let has_uncertain_item = items().any(|(_, item)| {
            item.could_change || item.non_voters_could_change || item.depends_on_invalid
        });
        let contested_items = items().filter(|(_, item)| item.contested);

        Self {
            clean: disclosure.is_clean(),
            could_change: has_uncertain_item || disclosure.needs_ruling(),
            items_in_doubt: contested_items.map(|(position, _)| position).collect(),
            lines: disclosure
                .lines
                .into_iter()
                .filter(|line| !line.is_ruling)
                .map(|line| [line.zh, line.en].into())
                .collect(),
        }
    }
}
