//! Queries for accounts, communities, their staff, and who may do what.

pub mod account;
pub mod attempt;
pub mod audit;
pub mod authenticator;
pub mod community;
pub mod community_rule;
pub mod company_staff;
pub mod event;
pub mod feed;
pub mod holiday_year;
pub mod invitation;
pub mod known_browser;
pub mod look;
pub mod membership;
pub mod office;
pub mod program_token;
pub mod second_factor;
pub mod session;
pub mod sign_in;
pub mod staff_code;
pub mod stored_reply;
pub mod webhook;
