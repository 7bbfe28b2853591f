//! Remembers which background jobs are failing, so that staff get a task about them.
//!
//! The list is kept in memory, because a full disk is the likeliest cause. Every instance tries
//! every due job, and does so again when it starts, so each one finds the failures for itself.

use std::sync::{Mutex, MutexGuard, PoisonError};

use yepiao_store::StoreError;

use crate::base::prelude::*;

/// A background job that a community is waiting for.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Job {
    /// Finding out what is due. If this fails, no timer runs in any community.
    Scheduler,
    Timer(PollId),
    Count(PollId),
    Reminders(PollId),
    CloseList(CommunityId, NamedListId),
    UpdateTerm(CommunityId),
    Erase(CommunityId),
}

#[derive(Debug, Default)]
pub struct FailedJobs(Mutex<BTreeSet<Job>>);

impl FailedJobs {
    fn lock(&self) -> MutexGuard<'_, BTreeSet<Job>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records how an attempt ended, and passes its outcome on.
    pub fn track<T>(&self, job: Job, outcome: Result<T, Error>) -> Result<T, Error> {
        if outcome.as_ref().is_err_and(needs_attention) {
            self.lock().insert(job);
        } else {
            self.lock().remove(&job);
        }
        outcome
    }

    /// Forgets the jobs that are no longer due, for example because another instance did them.
    pub fn forget(&self, is_settled: impl Fn(&Job) -> bool) {
        self.lock().retain(|job| !is_settled(job));
    }

    pub fn list(&self) -> Vec<Job> {
        self.lock().iter().cloned().collect()
    }
}

/// Contention passes by itself, and these refusals have their own tasks or banners.
const fn needs_attention(error: &Error) -> bool {
    !matches!(
        error,
        Error::Internal(InternalError::Store(StoreError::Busy | StoreError::Conflict))
            | Error::Refused(
                Refusal::ClockDoubted
                    | Refusal::Restored
                    | Refusal::Course(_)
                    | Refusal::RulingNeeded
                    | Refusal::RecountRunning
            )
    )
}
