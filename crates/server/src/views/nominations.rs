//! Nominations as listed on the My Home page.

use yepiao_flows::voting::convening::nominations::ListedNomination;
use yepiao_store::voting::nomination::NominationStatus;

use crate::prelude::*;

/// An owner's newest nomination in one poll.
#[convert(from = ListedNomination)]
#[response]
pub struct OwnNominationRow {
    /// The poll's id.
    #[maps_to(row.poll_id)]
    poll: String,
    poll_title: String,
    #[maps_to(row.standing)]
    standing: NominationStatus,
    #[maps_to(row.created_at)]
    created_at: Rfc3339,
}
