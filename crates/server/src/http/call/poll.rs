//! Passes the poll in a staff route's path to the handler's work. The poll is loaded or locked
//! after the access check and the search for a stored reply.

use actix_web::web::Bytes;
use yepiao_flows::voting::convening::polls::{self, LockedPoll, Poll};

use crate::http::call::PendingAnswer;
use crate::http::call::staff::GuardedFlow;
use crate::prelude::*;

type FindPoll<P> = fn(&mut Context<'_>, &CommunityAccess, &PollId) -> Result<P, Error>;
type PollFlow<P, T> = Box<dyn Fn(&mut Context<'_>, &CommunityAccess, P) -> Result<T> + Send>;

impl StaffCall {
    /// Like [`Self::query`], but loads the poll for `job`.
    pub fn query_with_poll<F>(self, job: F) -> PendingAnswer
    where
        F: Fn(&mut Context<'_>, &CommunityAccess, Poll) -> Result<Reply> + Send + 'static,
    {
        let job = self.pass_poll(polls::load, Box::new(job));
        self.query(job)
    }

    /// Like [`Self::write`], but loads the poll for `job`.
    pub fn write_with_poll<F>(self, body: Bytes, job: F) -> PendingAnswer
    where
        F: Fn(&mut Context<'_>, &CommunityAccess, Poll) -> Result<Reply> + Send + 'static,
    {
        let job = self.pass_poll(polls::load, Box::new(job));
        self.write(body, job)
    }

    /// Like [`Self::write`], but locks the poll for `job`.
    pub fn write_with_lock<F>(self, body: Bytes, job: F) -> PendingAnswer
    where
        F: Fn(&mut Context<'_>, &CommunityAccess, LockedPoll) -> Result<Reply> + Send + 'static,
    {
        let job = self.pass_poll(polls::lock, Box::new(job));
        self.write(body, job)
    }

    /// Like [`Self::query_value`], but loads the poll for `job`.
    pub async fn query_value_with_poll<T, F>(&self, job: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        F: Fn(&mut Context<'_>, &CommunityAccess, Poll) -> Result<T> + Send + 'static,
    {
        self.query_value(self.pass_poll(polls::load, Box::new(job))).await
    }

    /// Like [`Self::write_value`], but loads the poll for `job`.
    pub async fn write_value_with_poll<T, F>(&self, job: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        F: Fn(&mut Context<'_>, &CommunityAccess, Poll) -> Result<T> + Send + 'static,
    {
        self.write_value(self.pass_poll(polls::load, Box::new(job))).await
    }

    /// Like [`Self::check_access`], but also checks that the caller may load the poll.
    pub async fn check_poll_access(&self) -> Result<(), Problem> {
        self.query_value_with_poll(|_, _, _| Ok(())).await
    }

    fn pass_poll<P: 'static, T: 'static>(
        &self,
        find_poll: FindPoll<P>,
        job: PollFlow<P, T>,
    ) -> GuardedFlow<CommunityAccess, T> {
        let target = self.target.clone();
        Box::new(move |ctx, access| {
            let poll = find_poll(ctx, access, target.require_poll()?)?;
            job(ctx, access, poll)
        })
    }
}
