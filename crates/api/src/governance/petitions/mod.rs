//! Petitions (联名): the routes of owners, of an initiator and of the staff.

mod initiator;
mod public;
mod staff;
mod views;

use yepiao_server::prelude::*;

/// Path parameters of a petition.
#[path_params]
struct PetitionPath {
    /// The community's id.
    community: CommunityId,
    /// The petition's id.
    petition: NamedListId,
}

pub(crate) fn routes(router: &mut Router) {
    public::routes(router);
    initiator::routes(router);
    staff::routes(router);
}
