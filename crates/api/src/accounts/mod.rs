//! Routes for accounts, communities, their staff, and who may do what.

pub(super) mod audit;
pub(super) mod authenticator;
pub(super) mod communities;
pub(super) mod events;
pub(super) mod holidays;
pub(super) mod invitations;
pub(super) mod me;
pub(super) mod offices;
pub(super) mod places;
pub(super) mod second_factor;
pub(super) mod sessions;
pub(super) mod sign_ins;
pub(super) mod staff;
pub(super) mod tokens;
pub(super) mod warnings;
pub(super) mod webhooks;
