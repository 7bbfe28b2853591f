//! Changes of ownership after a poll's roll was frozen: heirs, buyers, added co-owners, corrected
//! names, and owners who were unknown.
//!
//! The vote belongs to the owner (物业管理条例 6), so a poll freezes weights but not people. Nobody
//! can object to the roll in time any more, so a second person must approve each change, and the
//! approval is published. [`super::casting::holders`] applies the approved changes.

mod proposals;
mod published;
mod review;

pub use proposals::is_left_out;
pub(crate) use proposals::{follow_roll, has_vote, request_review};
pub use published::{Disclosure, list_disclosures};
pub(crate) use published::{list_incidents, list_shown_names};
pub use review::{Verdict, WaitingChange, list_reviews, list_waiting, review_change, review_claim};
use yepiao_assembly::spelling::name;
use yepiao_store::owners::claim::{self, Claim};
use yepiao_store::voting::late_owner::{self, LateOwner, LateOwnerState};

use crate::base::prelude::*;
use crate::owners::claims;

const OWNER_CHANGE_COLUMN: &str = "late_owners.content";

const fn can_still_vote(phase: Phase) -> bool {
    matches!(phase, Phase::Announced | Phase::Open)
}

/// Ignores differences of script and spacing. Any other edit of a name needs a second person.
pub(crate) fn has_name(names: &[String], wanted: &str) -> bool {
    let key = name::to_key(wanted);
    names.iter().any(|listed| name::to_key(listed) == key)
}

/// What a change does. It stores a difference instead of the new list of owners, so that approving
/// one change never admits a name from another.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeContent {
    pub added: Vec<String>,
    pub removed: Vec<String>,
    /// The names of the two staff members. This and the next field are set at the approval.
    checked_by: Vec<String>,
    involves_other_flats: bool,
}

impl ChangeContent {
    const fn is_empty(&self) -> bool {
        self.added.is_empty() && self.removed.is_empty()
    }

    /// Whether the owner with this name has sold to a namesake.
    pub(crate) fn replaces(&self, name: &str) -> bool {
        has_name(&self.added, name) && has_name(&self.removed, name)
    }

    pub(crate) fn apply_to(&self, names: &mut Vec<String>) {
        names.retain(|name| !has_name(&self.removed, name) && !has_name(&self.added, name));
        names.extend_from_slice(&self.added);
    }

    fn seal(&self, ctx: &mut Context<'_>, id: &LateOwnerId) -> Result<String> {
        Ok(ctx.vault.seal_json(ctx.rng, StorageLocation(OWNER_CHANGE_COLUMN, id), self)?)
    }
}

pub struct OwnerChange {
    pub row: LateOwner,
    pub content: ChangeContent,
}

impl OwnerChange {
    fn open(ctx: &mut Context<'_>, row: LateOwner) -> Result<Self> {
        let mut content = ChangeContent::default();
        if let Some(sealed) = &row.content {
            content = ctx.vault.open_json(StorageLocation(OWNER_CHANGE_COLUMN, &row.id), sealed)?;
        } else if let Some(claim) = find_claim(ctx, &row)? {
            let claimant = claims::claimant_name(ctx, &claim)?;
            content.added.extend(claimant.map(|name| name.as_str().to_owned()));
        }
        Ok(Self { row, content })
    }

    fn save(&mut self, ctx: &mut Context<'_>) -> Result<()> {
        self.row.content = Some(self.content.seal(ctx, &self.row.id)?);
        Ok(late_owner::update(ctx.conn, &self.row)?)
    }

    pub(crate) fn is_waiting(&self) -> bool {
        self.row.state == LateOwnerState::Waiting
    }
}

pub(crate) fn find_claim(ctx: &mut Context<'_>, row: &LateOwner) -> Result<Option<Claim>> {
    let Some(id) = row.claim_id.as_ref() else { return Ok(None) };
    Ok(claim::by_ids(ctx.conn, &[id])?.pop())
}

/// Lists the waiting and approved changes of these units. Each unit's oldest change comes first.
pub(crate) fn list_for_units(
    ctx: &mut Context<'_>,
    poll_id: &PollId,
    units: &[UnitAddress],
) -> Result<Vec<OwnerChange>> {
    let rooms: BTreeSet<String> = units.iter().map(|unit| unit.room.clone()).collect();
    let wanted: HashSet<&UnitAddress> = units.iter().collect();

    let mut rows = late_owner::list_by_rooms(ctx.conn, poll_id, &Vec::from_iter(rooms))?;
    rows.retain(|row| row.state != LateOwnerState::Declined && wanted.contains(&row.address()));
    rows.into_iter().map(|row| OwnerChange::open(ctx, row)).collect()
}

/// Like [`list_for_units`], with a separate list for each unit.
pub(crate) fn group_by_unit(
    ctx: &mut Context<'_>,
    poll_id: &PollId,
    units: &[UnitAddress],
) -> Result<HashMap<UnitAddress, Vec<OwnerChange>>> {
    let mut groups: HashMap<UnitAddress, Vec<OwnerChange>> = HashMap::new();
    for change in list_for_units(ctx, poll_id, units)? {
        groups.entry(change.row.address()).or_default().push(change);
    }
    Ok(groups)
}
