//! The one place to which background jobs report their failures.

use std::fmt::Display;

use crate::prelude::*;
use crate::state::transaction;

/// What a job was working on.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Subject<'s> {
    Service,
    Community(&'s CommunityId),
    List(&'s CommunityId, &'s NamedListId),
    /// A poll, and the name of the step that failed.
    Poll(&'s PollId, &'s str),
}

/// Reports that a job has failed. The job itself decides when to try again.
pub(crate) fn report(service: &Service, subject: Subject<'_>, message: &str, error: &dyn Display) {
    match subject {
        Subject::Service => tracing::error!(%error, "{message}"),
        Subject::Community(community) => tracing::error!(%community, %error, "{message}"),
        Subject::List(community, list) => {
            tracing::error!(%community, %list, %error, "{message}");
        }
        Subject::Poll(poll, action) => tracing::error!(%poll, %action, %error, "{message}"),
    }

    if let Some(jobs) = service.on_demand_jobs() {
        jobs.note_failure(format!("{message}: {error} ({subject:?})"));
    }
}

/// Runs a job's query. If it fails, this reports `message` and returns `None`.
pub(super) fn read_or_report<T>(
    service: &Service,
    message: &str,
    flow: impl Fn(&mut Context<'_>) -> Result<T, Error>,
) -> Option<T> {
    let result = transaction::read(service, flow);
    result.inspect_err(|error| report(service, Subject::Service, message, error)).ok()
}
