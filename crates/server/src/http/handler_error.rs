//! The error type of route handlers. It also wraps the errors of flows.

use yepiao_flows::{InternalError, InvalidField};
use yepiao_store::StoreError;

use crate::http::body_errors;
use crate::prelude::*;
use crate::state::transaction::Retryable;

/// Why a handler fails. [`Call::problem`](super::call::Call::problem) converts it to a response.
#[derive(Debug)]
pub enum HandlerError {
    /// A flow failed.
    Flow(Error),
    /// The API itself refuses the request.
    Code(Code),
    /// The body does not match its schema in these fields.
    Body(Vec<InvalidField>),
}

impl HandlerError {
    /// Rejects the field at a JSON pointer. `expected` says what it should hold, and must not
    /// repeat its value.
    pub fn malformed(pointer: &str, expected: Text<impl Into<String>>) -> Self {
        Self::Body(vec![body_errors::malformed(pointer, expected)])
    }
}

impl Retryable for HandlerError {
    fn is_contention(&self) -> bool {
        matches!(self, Self::Flow(error) if error.is_contention())
    }

    fn is_busy(&self) -> bool {
        matches!(self, Self::Flow(error) if error.is_busy())
    }
}

impl From<Error> for HandlerError {
    fn from(error: Error) -> Self {
        Self::Flow(error)
    }
}

impl From<InternalError> for HandlerError {
    fn from(error: InternalError) -> Self {
        Self::Flow(error.into())
    }
}

impl From<Code> for HandlerError {
    fn from(code: Code) -> Self {
        Self::Code(code)
    }
}

impl From<StoreError> for HandlerError {
    fn from(error: StoreError) -> Self {
        Self::Flow(error.into())
    }
}

impl From<Refusal> for HandlerError {
    fn from(refusal: Refusal) -> Self {
        Self::Code(Code::Refused(refusal))
    }
}
