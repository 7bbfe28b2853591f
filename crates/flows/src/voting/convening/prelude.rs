//! The imports of a flow that works on a poll: those of `accounts`, with polls and their rolls.

pub(crate) use crate::accounts::prelude::*;
pub(crate) use crate::owners::rolls;
pub(crate) use crate::voting::convening::polls::{self, LockedPoll, Poll};
