//! A nomination as 我家 lists it.

use serde::Serialize;
use utoipa::ToSchema;

use crate::api::to_rfc3339;
use crate::flows::voting::nominations::ListedNomination;
use crate::store::voting::nomination::NominationStatus;

/// An owner's newest nomination in one poll.
#[derive(Serialize, ToSchema)]
pub(in crate::api) struct OwnNominationRow {
    /// The poll's id.
    poll: String,
    poll_title: String,
    standing: NominationStatus,
    #[schema(format = DateTime)]
    created_at: String,
}

impl From<ListedNomination> for OwnNominationRow {
    fn from(ListedNomination { row, poll_title }: ListedNomination) -> Self {
        Self { poll: row.poll_id, poll_title, standing: row.standing, created_at: to_rfc3339(row.created_at) }
    }
}
