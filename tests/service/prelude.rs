//! The names that most tests need.

pub(crate) use serde_json::{Value, json};

pub(crate) use crate::builders::{
    Announced, Community, CommunityBuilder, DAY, Election, Open, PollBuilder, create_community,
    matter,
};
pub(crate) use crate::stories;
pub(crate) use crate::support::server::{Answer, PASSWORD, Person, Server, program};
pub(crate) use crate::support::wait::wait_for;
