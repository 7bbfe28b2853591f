//! Converts replies and failures to HTTP responses.

use actix_web::HttpResponse;
use yepiao_flows::InternalError;
use yepiao_store::StoreError;

use crate::http::handler_error::HandlerError;
use crate::http::request_id::request_id;
use crate::prelude::*;
use crate::state::workers::{self, AnyValue};

impl Call {
    /// Converts the result of a query to an HTTP response.
    pub fn to_response(&self, result: Result<Reply>) -> Answer {
        result
            .map(|response| self.send_conditional(response))
            .map_err(|failure| self.problem(failure))
    }

    /// Converts the outcome of a job, which is `None` if no thread has run it.
    pub(super) fn to_value<T>(&self, outcome: Option<Result<T>>) -> Result<T, Problem> {
        outcome.unwrap_or(Err(Code::Busy.into())).map_err(|failure| self.problem(failure))
    }

    pub(super) fn unbox<T: 'static>(&self, value: AnyValue) -> Result<T, Problem> {
        workers::unbox(value).ok_or_else(|| self.problem(Code::Internal.into()))
    }

    /// Sends the reply, or 304 if the caller already has this version.
    pub(super) fn send_conditional(&self, response: Reply) -> HttpResponse {
        let is_cached =
            response.headers.iter().any(|(name, value)| name == "ETag" && self.has_cached(value));
        if is_cached && response.status == 200 {
            return reply::send(Reply { status: 304, body: String::new(), ..response });
        }
        reply::send(response)
    }

    /// Converts a failure to an error response. Internal errors are logged once, here, and their
    /// details are not sent to the caller.
    pub fn problem(&self, failure: HandlerError) -> Problem {
        let mut invalid_fields = Vec::new();
        let mut explanation = None;
        let code = match failure {
            HandlerError::Code(code) => code,
            HandlerError::Body(fields) => {
                invalid_fields = fields;
                Code::BadBody
            }
            HandlerError::Flow(Error::NotFound) => Code::NotFound,
            HandlerError::Flow(Error::Refused(refusal)) => Code::Refused(refusal),
            HandlerError::Flow(Error::Explained(refusal, mut details)) => {
                invalid_fields = std::mem::take(&mut details.fields);
                explanation = Some(details);
                Code::Refused(refusal)
            }
            HandlerError::Flow(Error::InvalidFields(fields)) => {
                invalid_fields = fields;
                Code::Unfit
            }
            HandlerError::Flow(Error::Internal(fault)) => {
                let id = request_id(&self.request);
                if matches!(fault, InternalError::Store(StoreError::Busy)) {
                    tracing::warn!(
                        request = id,
                        "refused, because others were busy with the database for too long"
                    );
                    return Problem::new(&self.request, Code::Busy);
                }

                tracing::error!(request = id, %fault, "fault");
                match fault {
                    InternalError::Store(
                        StoreError::NoConnection(_) | StoreError::Conflict | StoreError::ReadOnly,
                    ) => Code::Busy,
                    InternalError::Store(StoreError::DiskFull(_)) => Code::DiskFull,
                    _ => Code::Internal,
                }
            }
        };

        Problem::new(&self.request, code)
            .with_invalid_fields(invalid_fields)
            .with_explanation(explanation)
            .with_current_time(self.service.now())
    }
}
