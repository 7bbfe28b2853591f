//! Calls to and from other systems: SMS gateways, real-name services and webhooks.

pub mod gateway;
pub mod identity;
pub mod signature;
