//! The law of an estate's place for the time between two polls.

use crate::assembly::duties::{Law, find_law};
use crate::flows::{Fault, Result};
use crate::store::accounts::community::Community;

pub(crate) fn of_community(community: &Community) -> Result<&'static Law> {
    Ok(find_law(&community.rules).ok_or(Fault::Impossible("a place without its table of duties"))?)
}
