//! Calls to and from other systems: SMS gateways and real-name services.

pub mod gateway;
pub mod identity;
pub mod signature;
