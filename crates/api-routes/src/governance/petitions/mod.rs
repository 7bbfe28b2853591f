//! Petitions (联名): the routes of owners, of an initiator and of the staff.

mod initiator;
mod public;
mod staff;
mod views;

use serde::Deserialize;
use yepiao_api::Router;

/// Path parameters of a petition.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
struct PetitionPath {
    /// The community's id.
    community: String,
    /// The petition's id.
    petition: String,
}

pub(crate) fn routes(router: &mut Router) {
    public::routes(router);
    initiator::routes(router);
    staff::routes(router);
}
