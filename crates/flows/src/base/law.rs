//! The local law that applies to a community between polls.

use yepiao_assembly::duties::{Law, find_law};
use yepiao_store::accounts::community::Community;

use crate::{OptionExt, Result};

pub fn of_community(community: &Community) -> Result<&'static Law> {
    find_law(&community.rules)
        .or_inconsistent(&community.id, "has a rule set without a table of duties")
}
