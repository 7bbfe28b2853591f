//! State shared between the demo's routes and the program that simulates its users. The service
//! only records which job the visitor requested; the simulator runs it.

use std::sync::{Mutex, MutexGuard, PoisonError};

use serde::Serialize;
use yepiao_election::serial::Serial;

/// A job that a visitor asks the demo's simulator to run. The variants are listed from lowest to
/// highest priority.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Job {
    /// Skip ahead to the end of the voting.
    Close,
    /// Close the voting, count the ballots and publish the result.
    Count,
    /// Delete all data and start again with a new community.
    Restart,
}

/// Why a job failed.
#[derive(Debug, Clone, Serialize)]
pub struct JobFailure {
    pub zh: String,
    pub en: String,
}

/// An unused slip that visitors of the demo can vote with.
#[derive(Debug, Clone)]
pub struct SpareSlip {
    pub serial: Serial,
    /// The voting link: `/v/POLL#…`.
    pub link: String,
    /// The flat, such as `3-2-501`.
    pub room: String,
}

#[derive(Debug, Clone, Default)]
pub struct TourStatus {
    /// The community's id. It is empty until the first community is created.
    pub community_id: String,
    /// The poll's id. It is empty until the first community is created.
    pub poll_id: String,
    /// The pending or running job.
    pub job: Option<Job>,
    /// Why the last job failed.
    pub failure: Option<JobFailure>,
}

#[derive(Debug, Default)]
struct TourState {
    status: TourStatus,
    /// The spare slips. The slip that was handed out least recently comes first.
    slips: Vec<SpareSlip>,
}

/// The state of the tour. It outlives the service, which is replaced when the demo restarts.
#[derive(Debug, Default)]
pub struct Tour(Mutex<TourState>);

impl Tour {
    fn lock(&self) -> MutexGuard<'_, TourState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Sets the poll that the demo shows to visitors.
    pub fn set_poll(&self, community: &str, poll: &str, slips: Vec<SpareSlip>) {
        let mut state = self.lock();
        community.clone_into(&mut state.status.community_id);
        poll.clone_into(&mut state.status.poll_id);
        state.slips = slips;
    }

    /// Requests a job, unless a job with the same or higher priority is pending or running.
    pub fn request_job(&self, job: Job) {
        let status = &mut self.lock().status;
        status.job = status.job.max(Some(job));
        status.failure = None;
    }

    /// The pending or running job.
    pub fn job(&self) -> Option<Job> {
        self.lock().status.job
    }

    /// Marks a job as finished. If another job was requested in the meantime, that job stays
    /// pending.
    pub fn finish_job(&self, job: Job, failure: Option<JobFailure>) {
        let status = &mut self.lock().status;
        if status.job == Some(job) {
            status.job = None;
            status.failure = failure;
        }
    }

    pub fn status(&self) -> TourStatus {
        self.lock().status.clone()
    }

    /// Returns the next slip for which `is_unused` is true. Slips are used in turn, so
    /// visitors get different ones.
    pub fn next_slip<E>(
        &self,
        mut is_unused: impl FnMut(&Serial) -> Result<bool, E>,
    ) -> Result<Option<SpareSlip>, E> {
        let slips = &mut self.lock().slips;
        for _ in 0..slips.len() {
            slips.rotate_left(1);
            if let Some(slip) = slips.last()
                && is_unused(&slip.serial)?
            {
                return Ok(Some(slip.clone()));
            }
        }
        Ok(None)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_job_requested_while_busy_is_queued_only_if_it_has_higher_priority() {
        let tour = Tour::default();
        tour.request_job(Job::Close);
        tour.request_job(Job::Count);
        tour.finish_job(Job::Close, None);
        assert_eq!(tour.job(), Some(Job::Count));

        tour.request_job(Job::Close);
        tour.request_job(Job::Count);
        tour.finish_job(Job::Count, None);
        assert_eq!(tour.job(), None);
    }
}
