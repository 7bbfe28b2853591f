//! Registration of owners (业主登记): for claimants ([`public`], [`own`]) and for the preparatory
//! group ([`review`]).

mod enrolment;
mod own;
mod public;
mod queue;
mod review;
mod second_review;
mod state;

use yepiao_server::prelude::*;
use yepiao_store::base::file::{File, StoredMediaType};

pub(crate) fn routes(router: &mut Router) {
    public::routes(router);
    enrolment::routes(router);
    own::routes(router);
    queue::routes(router);
    review::routes(router);
    second_review::routes(router);
}

/// A stored photo or document.
#[convert(from = File)]
#[response]
pub(crate) struct StoredFile {
    id: String,
    /// `image/jpeg` or `application/pdf`.
    media: StoredMediaType,
    /// Size in bytes.
    bytes: i64,
    /// SHA-256 of the stored file.
    digest: String,
    created_at: Rfc3339,
}
