//! Nominations as listed on the My Home page.

use yepiao_flows::voting::convening::nominations::ListedNomination;
use yepiao_macros::response;
use yepiao_store::voting::nomination::NominationStatus;

use crate::{Rfc3339, to_rfc3339};

/// An owner's newest nomination in one poll.
#[response]
pub struct OwnNominationRow {
    /// The poll's id.
    poll: String,
    poll_title: String,
    standing: NominationStatus,
    created_at: Rfc3339,
}

impl From<ListedNomination> for OwnNominationRow {
    fn from(ListedNomination { row, poll_title }: ListedNomination) -> Self {
        Self {
            poll: row.poll_id.into(),
            poll_title,
            standing: row.standing,
            created_at: to_rfc3339(row.created_at),
        }
    }
}
