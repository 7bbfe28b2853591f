//! Calls to and from other systems: SMS gateways and real-name services.

pub(super) mod gateway;
pub(super) mod identity;
pub(super) mod signature;
