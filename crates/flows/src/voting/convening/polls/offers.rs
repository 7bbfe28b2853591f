//! Randomises the order of options (方案), because the first one on a ballot gets more votes.
//!
//! The seed is the poll's id and the time of its announcement in milliseconds. Both are public, so
//! anyone can reproduce the draw. The chair cannot control the exact millisecond, and the names are
//! frozen at that moment, so trying different spellings in advance does not help.
//!
//! Someone who controls the server's clock could still influence the seed.

use yepiao_assembly::nomination::order::draw::draw;

use crate::base::prelude::*;
use crate::voting::convening::polls::{AgendaItem, Poll, Timestamp};

impl Poll {
    /// The seed that ordered the options. `None` before the announcement, or if the poll has no
    /// options.
    pub fn offer_seed(&self) -> Option<String> {
        self.announcement()
            .filter(|_| self.has_choice())
            .map(|meeting| format_seed(&self.row.id, meeting.at))
    }
}

fn format_seed(poll: &PollId, announced_at: Timestamp) -> String {
    format!("{poll}-{}", announced_at.as_millis())
}

/// Orders the options for an announcement at this time. Does not save the poll.
pub(super) fn draw_offer_order(poll: &mut Poll, announced_at: Timestamp) -> Result<()> {
    let seed = format_seed(&poll.row.id, announced_at);

    // The stored items have no candidates, so they are ordered separately from the loaded ones.
    let mut stored_items: Vec<AgendaItem> = column::from_json("polls.items", &poll.row.items)?;
    for item in stored_items.iter_mut().chain(&mut poll.items) {
        let AgendaItem::Choice(choice) = item else { continue };
        let names: Vec<String> = choice.offers.iter().map(|offer| offer.name.clone()).collect();
        let order = draw(&seed, &names).or_internal("checked offers that cannot be drawn")?;
        choice.offers =
            order.into_iter().filter_map(|position| choice.offers.get(position).cloned()).collect();
    }

    poll.row.items = column::to_json("polls.items", &stored_items)?;
    Ok(())
}
