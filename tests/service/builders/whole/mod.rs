//! An election from a messy roll file to its result, for the end-to-end tests.

pub(crate) mod community;
pub(crate) mod papers;
pub(crate) mod results;
pub(crate) mod tie;
pub(crate) mod timeline;
pub(crate) mod votes;
