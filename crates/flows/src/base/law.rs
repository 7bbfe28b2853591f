//! The local law that applies to a community between polls.

use yepiao_assembly::duties::{Law, find_law};
use yepiao_store::accounts::community::Community;

use crate::{InternalError, Result};

pub fn of_community(community: &Community) -> Result<&'static Law> {
    Ok(find_law(&community.rules)
        .ok_or(InternalError::Impossible("a place without its table of duties"))?)
}
