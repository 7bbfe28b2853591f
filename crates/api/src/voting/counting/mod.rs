//! Routes for the count: progress, trustees' submissions, and the files that prove the result. All
//! are public, except those that need a trustee's link. The record is public only for a limited
//! period.

mod certificate;
mod certified;
mod files;
mod participants;
mod progress;
mod result;
mod time_stamps;
mod trustee;

pub(crate) use files::HEAD_PATHS;
use yepiao_flows::voting::results::counting::Version;
use yepiao_server::Router;
use yepiao_server::prelude::query_params;

/// Query parameter that selects a version of a corrected result.
#[query_params]
struct VersionQuery {
    /// Set to `true` to get the version from before any recount or annulment. A result's state,
    /// rulings and disclosure are always the current ones.
    original: Option<bool>,
}

impl VersionQuery {
    fn version(&self) -> Version {
        if self.original == Some(true) { Version::Original } else { Version::Current }
    }
}

pub(crate) fn routes(router: &mut Router) {
    progress::routes(router);
    files::routes(router);
    result::routes(router);
    certificate::routes(router);
    participants::routes(router);
    time_stamps::routes(router);
    trustee::routes(router);
}
