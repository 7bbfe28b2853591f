//! In-person identity checks made in advance: the owner's request, the witness's decision, and the
//! chair's list.

mod oversight;
mod requests;
mod witness;

use yepiao_server::Router;

pub(crate) fn routes(router: &mut Router) {
    requests::routes(router);
    witness::routes(router);
    oversight::routes(router);
}
