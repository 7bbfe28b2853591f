//! Lists the voters of a roll version for staff.

use std::collections::HashMap;
use std::sync::Arc;

use zeroize::Zeroizing;

use crate::election::roll::MaskedVoter;
use crate::flows::owners::masked_lists::MaskedList;
use crate::flows::owners::rolls::version;
use crate::flows::{CommunityAccess, Context, Result, Right};

pub(crate) struct VoterSummary {
    /// The voter as published, with masked names.
    pub(crate) masked: MaskedVoter,
    /// The full names; empty unless a caller with the right to see owners searches by name.
    pub(crate) owners: Vec<Zeroizing<String>>,
}

/// The voters of a version, to be read page by page.
pub(crate) struct VoterPager {
    list: Arc<MaskedList>,
    /// Full names by voter number; loaded only for a search by name.
    names: HashMap<u32, Vec<Zeroizing<String>>>,
}

impl VoterPager {
    /// Loads the voters. Full names are loaded only for a search by name: they are not cached, and need the roll decrypted.
    pub(crate) fn load(ctx: &mut Context<'_>, access: &CommunityAccess, version: &str, is_name_search: bool) -> Result<Self> {
        let list = version::load_masked_roll(ctx, access.community(), version)?;
        if !is_name_search || !access.has_right(Right::LookAtOwners) {
            return Ok(Self { list, names: HashMap::new() });
        }
        let (_, roll) = version::load_roll(ctx, access.community(), version)?;
        let name = |holder: &usize| Some(Zeroizing::new(roll.holders().get(*holder)?.name.clone()));
        let names = roll.voters().iter().map(|voter| (voter.number, voter.holders.iter().filter_map(name).collect())).collect();
        Ok(Self { list, names })
    }

    /// Returns at most `limit` voters whose number is greater than `after`, ordered by number.
    pub(crate) fn page(&self, after: u32, limit: usize) -> Vec<VoterSummary> {
        let summary =
            |masked: MaskedVoter| VoterSummary { owners: self.names.get(&masked.number).cloned().unwrap_or_default(), masked };
        self.list.page(None, after, limit).into_iter().map(summary).collect()
    }
}
