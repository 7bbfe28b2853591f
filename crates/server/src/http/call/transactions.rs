//! Runs a handler's work in a transaction, with authentication and idempotent replays.

use actix_web::web::Bytes;
use yepiao_flows::accounts::access::{self, Caller};
use yepiao_flows::accounts::idempotency::{self, IdempotentRequest, Reply};
use yepiao_flows::{Context, Error};
use yepiao_store::StoreError;

use crate::Result;
use crate::http::call::{Answer, Call, PendingAnswer, ReplyOrRefusal, run_blocking};
use crate::http::handler_error::HandlerError;
use crate::http::problem::{Code, Problem};
use crate::http::reply;
use crate::state::transaction;

/// The work that a handler runs in a transaction. It is boxed so that the pool, transaction and
/// retry code is compiled only once.
pub(super) type Flow<T> = Box<dyn Fn(&mut Context<'_>) -> Result<T> + Send>;

/// Like [`Flow`], for a signed-in caller.
pub(super) type CallerFlow<T> = Box<dyn Fn(&mut Context<'_>, &Caller) -> Result<T> + Send>;

impl Call {
    pub(super) fn query_signed_in_and_respond(self, job: CallerFlow<Reply>) -> PendingAnswer {
        Box::pin(async move { Ok(self.send_conditional(self.run_signed_in(false, job).await?)) })
    }

    /// Runs a read-only query that needs no sign-in.
    pub fn query_anonymous<F>(self, job: F) -> PendingAnswer
    where
        F: Fn(&mut Context<'_>) -> Result<Reply> + Send + 'static,
    {
        self.query_and_respond(Box::new(job))
    }

    fn query_and_respond(self, job: Flow<Reply>) -> PendingAnswer {
        Box::pin(async move { Ok(self.send_conditional(self.run_transaction(false, job).await?)) })
    }

    pub(super) fn write_and_respond(
        self,
        body: Bytes,
        job: CallerFlow<ReplyOrRefusal>,
    ) -> PendingAnswer {
        Box::pin(async move { self.send_reply_or_refusal(self.run_write(body, job).await?) })
    }

    pub(super) fn dry_run_and_respond(self, job: CallerFlow<Reply>) -> PendingAnswer {
        let service = self.service.clone();
        Box::pin(async move {
            let job = self.authenticate(true, job).await?;
            let result = run_blocking(move || transaction::dry_run(&service, job)).await;
            result
                .unwrap_or(Err(HandlerError::Code(Code::Busy)))
                .map(reply::send)
                .map_err(|failure| self.problem(failure))
        })
    }

    /// Returns the reply that a signed-in write stored for the same request, for handlers
    /// that act outside the database.
    pub async fn find_stored_reply(&self, body: Bytes) -> Result<Option<Reply>, Problem> {
        let Some(key) = self.idempotency_key.clone().map_err(|code| self.problem(code.into()))?
        else {
            return Ok(None);
        };

        let method = self.request.method().to_string();
        let path = self.request.path().to_owned();
        self.run_signed_in(
            true,
            Box::new(move |ctx, caller| {
                let request = IdempotentRequest::new(
                    caller,
                    &key,
                    &[method.as_bytes(), path.as_bytes(), &body],
                );
                let stored = idempotency::find_reply(ctx, &request)?;
                Ok(stored
                    .map(|stored| reply::with_header(stored, "Idempotent-Replayed", "true".into())))
            }),
        )
        .await
    }

    pub(super) async fn run_write(
        &self,
        body: Bytes,
        job: CallerFlow<ReplyOrRefusal>,
    ) -> Result<ReplyOrRefusal, Problem> {
        let key = self.idempotency_key.clone();
        let method = self.request.method().to_string();
        let path = self.request.path().to_owned();

        self.run_signed_in(
            true,
            Box::new(move |ctx, caller| {
                let request = key.as_ref().map_err(|code| *code)?.as_ref();
                let request = request.map(|key| {
                    IdempotentRequest::new(
                        caller,
                        key,
                        &[method.as_bytes(), path.as_bytes(), &body],
                    )
                });
                run_idempotent(ctx, request.as_ref(), |ctx| job(ctx, caller))
            }),
        )
        .await
    }

    /// Runs a write that needs no sign-in. With an `Idempotency-Key` the reply is stored, and sent
    /// again if the same request is repeated, for example by a phone that lost its connection.
    pub async fn write_anonymous<F>(&self, body: Bytes, job: F) -> Answer
    where
        F: Fn(&mut Context<'_>) -> Result<ReplyOrRefusal> + Send + 'static,
    {
        let key = self.idempotency_key.clone();
        let method = self.request.method().to_string();
        let path = self.request.path().to_owned();

        let future = self.run_transaction(
            true,
            Box::new(move |ctx| {
                let request = key.as_ref().map_err(|code| *code)?.as_ref();
                let request = request.map(|key| {
                    IdempotentRequest::for_visitor(
                        key,
                        &[method.as_bytes(), path.as_bytes(), &body],
                    )
                });
                run_idempotent(ctx, request.as_ref(), &job)
            }),
        );
        self.send_reply_or_refusal(future.await?)
    }

    fn send_reply_or_refusal(&self, result: ReplyOrRefusal) -> Answer {
        result.map(reply::send).map_err(|refusal| self.problem(refusal.into()))
    }

    /// Runs a write that needs no sign-in and returns a value, for handlers with several steps.
    pub async fn write_anonymous_value<T, F>(&self, job: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        F: Fn(&mut Context<'_>) -> Result<T> + Send + 'static,
    {
        self.run_transaction(true, Box::new(job)).await
    }

    /// Runs a query that needs no sign-in and returns a value, for handlers with several steps.
    pub async fn query_anonymous_value<T, F>(&self, job: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        F: Fn(&mut Context<'_>) -> Result<T> + Send + 'static,
    {
        self.run_transaction(false, Box::new(job)).await
    }

    pub(super) async fn run_signed_in<T: Send + 'static>(
        &self,
        is_write: bool,
        job: CallerFlow<T>,
    ) -> Result<T, Problem> {
        let job = self.authenticate(is_write, job).await?;
        self.run_transaction(is_write, job).await
    }

    pub(super) async fn run_transaction<T: Send + 'static>(
        &self,
        is_write: bool,
        job: Flow<T>,
    ) -> Result<T, Problem> {
        let service = self.service.clone();
        // The job goes on if the client disconnects.
        let reservation = self.reservation.get().cloned();
        let result = run_blocking(move || {
            let result = if is_write {
                transaction::write(&service, job)
            } else {
                transaction::read(&service, job)
            };
            drop(reservation);
            result
        });

        result
            .await
            .unwrap_or(Err(HandlerError::Code(Code::Busy)))
            .map_err(|failure| self.problem(failure))
    }

    /// Returns a flow that checks the request's credential and then runs `job` for its account.
    pub(super) async fn authenticate<T: 'static>(
        &self,
        is_write: bool,
        job: CallerFlow<T>,
    ) -> Result<Flow<T>, Problem> {
        let credential = self.read_credential(is_write).await?;
        let flow: Flow<T> = Box::new(move |ctx| {
            let caller = access::authenticate(ctx, &credential)?;
            job(ctx, &caller)
        });
        Ok(flow)
    }
}

/// Runs `job`, or returns the stored reply if the same request was made before.
fn run_idempotent(
    ctx: &mut Context<'_>,
    request: Option<&IdempotentRequest>,
    job: impl FnOnce(&mut Context<'_>) -> Result<ReplyOrRefusal>,
) -> Result<ReplyOrRefusal> {
    let Some(request) = request else { return job(ctx) };
    if let Some(stored) = idempotency::find_reply(ctx, request)? {
        return Ok(Ok(reply::with_header(stored, "Idempotent-Replayed", "true".into())));
    }

    let result = job(ctx);
    match &result {
        Ok(Ok(response)) => idempotency::save(ctx, request, response)?,
        // Two requests with the same key can run at once. The second may be refused because of the
        // changes made by the first. Report a conflict in that case, so that the transaction is
        // retried and finds the stored reply.
        outcome
            if !is_db_failure(outcome)
                && matches!(idempotency::find_reply(ctx, request), Ok(Some(_))) =>
        {
            return Err(StoreError::Conflict.into());
        }
        _ => {}
    }
    result
}

/// Whether the database failed, so that this transaction cannot be used any more.
fn is_db_failure(result: &Result<ReplyOrRefusal>) -> bool {
    matches!(result, Err(HandlerError::Flow(Error::Internal(_))))
}
