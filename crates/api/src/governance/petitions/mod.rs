//! Petitions (联名): the routes of owners, of an initiator and of the staff.

mod initiator;
mod public;
mod staff;
mod views;

use yepiao_server::prelude::*;

/// Path parameters of a petition.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
struct PetitionPath {
    /// The community's id.
    #[param(value_type = String)]
    community: CommunityId,
    /// The petition's id.
    #[param(value_type = String)]
    petition: NamedListId,
}

pub(crate) fn routes(router: &mut Router) {
    public::routes(router);
    initiator::routes(router);
    staff::routes(router);
}
