//! The error type of route handlers. It also wraps the errors of flows.

use yepiao_flows::{Error, Fault, Refusal};
use yepiao_store::StoreError;

use crate::http::problem::Code;
use crate::state::transaction::Retryable;

/// Why a handler fails. [`Call::problem`](super::call::Call::problem) converts it to a response.
#[derive(Debug)]
pub enum Failure {
    /// A flow failed.
    Flow(Error),
    /// The API itself refuses the request.
    Code(Code),
    /// The body is invalid at this JSON pointer.
    Body(String),
}

impl Retryable for Failure {
    fn is_contention(&self) -> bool {
        matches!(self, Self::Flow(error) if error.is_contention())
    }
}

impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        Self::Flow(error)
    }
}

impl From<Fault> for Failure {
    fn from(fault: Fault) -> Self {
        Self::Flow(fault.into())
    }
}

impl From<Code> for Failure {
    fn from(code: Code) -> Self {
        Self::Code(code)
    }
}

impl From<StoreError> for Failure {
    fn from(error: StoreError) -> Self {
        Self::Flow(error.into())
    }
}

impl From<Refusal> for Failure {
    fn from(refusal: Refusal) -> Self {
        Self::Code(Code::Refused(refusal))
    }
}
