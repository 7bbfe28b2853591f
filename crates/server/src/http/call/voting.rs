//! Runs the steps that a voter needs in order to cast a ballot, in the
//! [voting lane](crate::state::lanes).

use crate::http::call::PendingAnswer;
use crate::http::call::transactions::{Flow, box_flow};
use crate::http::handler_error::HandlerError;
use crate::prelude::*;
use crate::state::lanes::{Lane, OpenRead};
use crate::state::transaction;
use crate::state::workers::AnyValue;

impl Call {
    /// Runs a query that a voter needs. Anybody can ask for it, so its cost must not depend on the
    /// community's size.
    pub fn look_up<F>(self, job: F) -> PendingAnswer
    where
        F: Fn(&mut Context<'_>) -> Result<Reply> + Send + 'static,
    {
        self.look_up_and_respond(Box::new(job))
    }

    fn look_up_and_respond(self, job: Flow<Reply>) -> PendingAnswer {
        Box::pin(async move { Ok(self.send_conditional(self.look_up_value(job).await?)) })
    }

    /// Like [`Self::look_up`], but returns a value.
    pub(crate) async fn look_up_value<T: Send + 'static>(
        &self,
        job: Flow<T>,
    ) -> Result<T, Problem> {
        let service = self.service.clone();
        let read = move || transaction::read_in(Lane::Voting, &service, job);
        self.to_value(self.service.lanes().run_for_anybody(OpenRead::Lookup, read).await)
    }

    /// Runs a write that a voter needs.
    ///
    /// First, the lookup `identify` checks the caller's proof and returns a key for whoever gave
    /// it, such as the voter's credential. Without a valid proof, or after too many writes with one
    /// key, `job` waits like any other write. So it must still make all its own checks.
    pub async fn write_for_voter<T, I, F>(&self, identify: I, job: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        I: Fn(&mut Context<'_>) -> Result<String> + Send + 'static,
        F: Fn(&mut Context<'_>) -> Result<T> + Send + 'static,
    {
        self.unbox(self.write_in_lane(Box::new(identify), box_flow(job)).await?)
    }

    pub(super) async fn write_in_lane(
        &self,
        identify: Flow<String>,
        job: Flow<AnyValue>,
    ) -> Result<AnyValue, Problem> {
        if self.choose_lane(identify).await? == Lane::Other {
            return self.run_transaction(true, job).await;
        }

        let service = self.service.clone();
        let write = move || transaction::write_in(Lane::Voting, &service, job);
        self.to_value(self.service.lanes().run_for_voter(write).await)
    }

    async fn choose_lane(&self, identify: Flow<String>) -> Result<Lane, Problem> {
        let key = self.look_up_value(Box::new(move |ctx| match identify(ctx) {
            Err(fault @ HandlerError::Flow(Error::Internal(_))) => Err(fault),
            result => Ok(result.ok()),
        }));

        let is_voter = key.await?.is_some_and(|key| self.service.limits().allow_voting_write(&key));
        Ok(if is_voter { Lane::Voting } else { Lane::Other })
    }
}
