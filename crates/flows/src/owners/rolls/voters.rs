//! Lists a roll version's voters and changes for staff. Both lists are cached between page
//! requests.

use std::sync::Arc;

use yepiao_election::roll::{Change, MaskedVoter};
use yepiao_store::owners::roll;

use crate::base::cache::{Cache, Cached};
use crate::base::expiry;
use crate::base::prelude::*;
use crate::owners::masked_lists::{MaskedList, ROLL_LOADS, SHORT_TEXT_BYTES};
use crate::owners::rolls::version;
use crate::{CommunityAccess, Permission};

pub struct VoterSummary {
    /// The voter as published, with masked names.
    pub masked: MaskedVoter,
    /// The full names; empty unless a caller with permission to see owners searches by name.
    pub owners: Vec<Zeroizing<String>>,
}

/// The voters of a version, to be read page by page.
pub struct VoterPager {
    list: Arc<MaskedList>,
    /// Full names by voter number; loaded only for a search by name.
    names: HashMap<u32, Vec<Zeroizing<String>>>,
}

impl VoterPager {
    /// Loads the voters. Full names are loaded only for a search by name: they are not cached, and
    /// need the roll decrypted.
    pub fn load(
        ctx: &mut Context<'_>,
        access: &CommunityAccess,
        version: &RollId,
        is_name_search: bool,
    ) -> Result<Self> {
        let list = version::load_masked_roll(ctx, access.community(), version)?;
        if !is_name_search || !access.has_permission(Permission::LookAtOwners) {
            return Ok(Self { list, names: HashMap::new() });
        }

        let (_, roll) = version::load_roll(ctx, access.community(), version)?;
        let name = |holder: &usize| Some(Zeroizing::new(roll.holders().get(*holder)?.name.clone()));
        let names = roll
            .voters()
            .iter()
            .map(|voter| (voter.number, voter.holders.iter().filter_map(name).collect()))
            .collect();
        Ok(Self { list, names })
    }

    pub fn count(&self) -> u64 {
        self.list.entitled().people
    }

    /// Returns at most `limit` voters whose number is greater than `after`, ordered by number.
    pub fn page(&self, after: u32, limit: usize) -> Vec<VoterSummary> {
        let summary = |masked: MaskedVoter| VoterSummary {
            owners: self.names.get(&masked.number).cloned().unwrap_or_default(),
            masked,
        };
        self.list.page(None, after, limit).into_iter().map(summary).collect()
    }
}

/// The differences between two versions, by unit.
pub struct Changes(pub Vec<Change>);

impl Cached for Changes {
    fn size_in_bytes(&self) -> usize {
        // Allow for the three address strings and the names before and after the change.
        self.0
            .len()
            .saturating_mul(size_of::<Change>().saturating_add(SHORT_TEXT_BYTES.saturating_mul(6)))
    }
}

/// Compares a version with an older one, by default the previous version.
pub fn load_changes(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &RollId,
    since: Option<&RollId>,
) -> Result<Arc<Changes>> {
    let newer = roll::by_id(ctx.conn, access.community(), id)?.ok_or(Error::NotFound)?;
    let older = match since {
        Some(since) => {
            Some(roll::by_id(ctx.conn, access.community(), since)?.ok_or(Error::NotFound)?)
        }
        None => roll::by_number(ctx.conn, access.community(), newer.number.saturating_sub(1))?,
    };
    let older_id = older.as_ref().map_or("", |older| older.id.as_str());
    expiry::check_not_erased(ctx, id)?;
    expiry::check_not_erased(ctx, older_id)?;

    let cache: &Cache = ctx.cache;
    cache.get_or_load(&format!("{older_id}..{id}"), || {
        let _slot = ROLL_LOADS.wait();
        version::changes(ctx, access, id, since).map(Changes)
    })
}
