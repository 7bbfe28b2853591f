//! The encrypted content of a unit, which is all of its data except the address.

use yepiao_assembly::roll_import::Preview;
use yepiao_election::roll::{
    AreaBasis, Counting, DeveloperHolding, HolderRow, Identity, Roll, RollFault, UnitUse,
};
use yepiao_store::owners::roll_unit::{self, UnitRow};

use crate::base::prelude::*;
use crate::base::vault::Vault;

const CONTENT_COLUMN: &str = "roll_units.content";

/// Number of rows per query. A large roll has thousands, and an encrypted row needs twice the
/// memory of its content.
const BATCH_SIZE: i64 = 500;

/// All data of a unit except its address.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnitContent {
    /// What the unit is used for (用途).
    #[serde(rename = "use")]
    pub purpose: UnitUse,
    /// Area in 0.01 m².
    pub area: u64,
    /// The source of the area figure (面积依据).
    pub area_basis: AreaBasis,
    /// Set if the developer holds the unit (建设单位持有).
    pub developer: Option<DeveloperHolding>,
    /// The owners' voting representative (表决代表).
    pub representative: Option<String>,
    /// The right holders, sorted before encryption.
    pub owners: Vec<Owner>,
}

/// A right holder (权利人) of a unit.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Owner {
    /// Full name (姓名).
    pub name: String,
    /// The kind of ID number and its keyed digest. The number itself is not stored.
    /// Merged namesakes who have no ID number share a generated value.
    identity: Option<Identity>,
    /// The last four characters of the ID number, for comparison with an identity document.
    last_four: Option<String>,
    /// The owner's share (份额), as originally written.
    pub share: Option<String>,
    /// The number of the ownership certificate (权证号).
    pub certificate: String,
    /// The owner's guardian (监护人).
    pub guardian: Option<String>,
    /// The name before staff merged this entry with a namesake, whose spelling may differ. `None`
    /// if it is not merged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    name_before_merge: Option<String>,
    /// Set if the owner is known to have died.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub death: Option<Death>,
}

/// What follows from an owner's death.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Death {
    /// No ballot is accepted in the owner's name, and no delivery to them is assumed.
    #[serde(alias = "noted")]
    HeirsMustRegister,
}

impl Owner {
    /// Creates a right holder and hashes the ID number. Holders without an ID number count as
    /// different people until staff merge them.
    pub fn new(
        vault: &Vault,
        community: &CommunityId,
        name: String,
        number: Option<&Identity>,
    ) -> Self {
        let hash = |identity: &Identity| {
            let hashed = vault.digest_id_number(community, &identity.number);
            (Identity { kind: identity.kind, number: hashed.digest }, hashed.last_four)
        };
        let (identity, last_four) = number.map(hash).unzip();

        Self {
            name,
            identity,
            last_four,
            share: None,
            certificate: String::new(),
            guardian: None,
            name_before_merge: None,
            death: None,
        }
    }

    pub(crate) const fn has_left_vote_to_heirs(&self) -> bool {
        self.death.is_some()
    }

    /// Whether the identity comes from an answer about namesakes instead of an ID number.
    pub(crate) const fn is_merged(&self) -> bool {
        self.name_before_merge.is_some()
    }

    /// Makes this entry the same person as a namesake. The roll allows one name per identity.
    pub(super) fn merge_into(&mut self, identity: &Identity, name: &str) {
        let own_name = std::mem::replace(&mut self.name, name.to_owned());
        self.name_before_merge.get_or_insert(own_name);
        self.identity = Some(identity.clone());
    }

    /// Takes over the ID number, or the merge, of an earlier entry for the same person. `name` is
    /// the one that the new roll has for that identity.
    pub(super) fn take_identity_from(&mut self, earlier: &Self, name: &str) {
        match &earlier.identity {
            Some(identity) if earlier.is_merged() => self.merge_into(identity, name),
            _ => {
                name.clone_into(&mut self.name);
                self.identity.clone_from(&earlier.identity);
                self.last_four.clone_from(&earlier.last_four);
            }
        }
    }

    /// Takes what this entry lacks from an earlier entry for the same person, except the identity.
    pub(super) fn fill_gaps_from(&mut self, earlier: &Self) {
        if self.certificate.is_empty() {
            self.certificate.clone_from(&earlier.certificate);
        }
        self.share = self.share.take().or_else(|| earlier.share.clone());
        self.guardian = self.guardian.take().or_else(|| earlier.guardian.clone());
        self.death = self.death.max(earlier.death);
    }

    /// Reverts [`Self::merge_into`]. An entry with its own ID number stays as it is.
    pub(super) fn undo_merge(&mut self) {
        if let Some(name) = self.name_before_merge.take() {
            self.name = name;
            self.identity = None;
        }
    }

    /// Copies everything but the name and ID number from another entry for the same person.
    pub(super) fn with_documents_from(self, other: &Self) -> Self {
        let Self { share, certificate, guardian, death, .. } = other.clone();
        Self { share, certificate, guardian, death, ..self }
    }

    /// Returns the lookup key that identifies this right holder in a community. It is the digest of
    /// the ID number. If the holder has no ID number, it is the digest of the unit's address and
    /// the holder's name.
    pub fn key(&self, vault: &Vault, community: &CommunityId, unit: &UnitAddress) -> OwnerId {
        let UnitAddress { building, stair, room } = unit;
        match &self.identity {
            Some(identity) => OwnerId::new(&identity.number),
            None => vault.holder_key_by_name(community, [building, stair, room], &self.name),
        }
    }

    /// Kind and digest of the ID number.
    pub const fn identity(&self) -> Option<&Identity> {
        self.identity.as_ref()
    }

    /// The ID number's last four characters.
    pub fn last_four(&self) -> Option<&str> {
        self.last_four.as_deref()
    }
}

/// A unit in a version of the roll.
#[derive(Clone, PartialEq, Eq)]
pub struct Unit {
    pub address: UnitAddress,
    pub content: UnitContent,
}

impl Unit {
    /// Groups an import's rows into units and hashes the ID numbers. A unit's data come from its
    /// first row, so the rows must have passed [`yepiao_election::roll::Roll::build`], which checks
    /// that they agree.
    pub(super) fn from_preview(
        vault: &Vault,
        community: &CommunityId,
        preview: &Preview,
    ) -> Vec<Self> {
        let mut units: BTreeMap<String, Self> = BTreeMap::new();
        for (index, row) in preview.taken.iter().map(|holder| holder.row.clone()).enumerate() {
            let mut owner = Owner::new(vault, community, row.name, row.identity.as_ref());
            owner.share = row.share;
            owner.certificate = row.certificate;
            owner.guardian = row.guardian;
            owner.death = preview.deceased.contains(&index).then_some(Death::HeirsMustRegister);
            let unit = units.entry(row.address.sort_key()).or_insert_with(|| Self {
                address: row.address,
                content: UnitContent {
                    purpose: row.purpose,
                    area: row.area,
                    area_basis: row.area_basis,
                    developer: row.developer,
                    representative: row.representative,
                    owners: Vec::with_capacity(1),
                },
            });
            unit.content.owners.push(owner);
        }

        let mut units: Vec<Self> = units.into_values().collect();
        for unit in &mut units {
            unit.content.owners.sort();
        }
        units
    }

    /// Returns one row for each of the unit's right holders. The roll is built from these rows.
    pub(super) fn rows(&self) -> impl Iterator<Item = HolderRow> + '_ {
        let Self { address, content } = self;
        content.owners.iter().map(|owner| HolderRow {
            address: address.clone(),
            purpose: content.purpose,
            area: content.area,
            area_basis: content.area_basis,
            certificate: owner.certificate.clone(),
            name: owner.name.clone(),
            identity: owner.identity.clone(),
            share: owner.share.clone(),
            developer: content.developer,
            representative: content.representative.clone(),
            guardian: owner.guardian.clone(),
        })
    }

    /// Builds the roll from these units. The temporary rows need as much memory as the units and
    /// are freed on return.
    pub(super) fn build_roll(units: &[Self], counting: Counting) -> Result<Roll, Vec<RollFault>> {
        let rows: Vec<HolderRow> = units.iter().flat_map(Self::rows).collect();
        Roll::build(&rows, counting)
    }

    /// Returns all units of a version in sort order, each with the id of its database row.
    pub(super) fn list_by_version(
        ctx: &mut Context<'_>,
        community: &CommunityId,
        number: i64,
    ) -> Result<Vec<(UnitId, Self)>> {
        let mut units = Vec::new();
        Self::for_each_in_version(ctx, community, number, |id, unit| units.push((id, unit)))?;
        Ok(units)
    }

    /// Like [`Self::list_by_version`], but passes the units to `f` one at a time.
    pub(super) fn for_each_in_version(
        ctx: &mut Context<'_>,
        community: &CommunityId,
        number: i64,
        mut f: impl FnMut(UnitId, Self),
    ) -> Result<()> {
        let mut after = String::new();
        loop {
            let rows = roll_unit::page_by_version(ctx.conn, community, number, &after, BATCH_SIZE)?;
            let Some(last) = rows.last() else { return Ok(()) };
            after.clone_from(&last.place);
            for row in rows {
                let unit = Self::open(ctx.vault, &row)?;
                f(row.id, unit);
            }
        }
    }

    pub(super) fn open(vault: &Vault, row: &UnitRow) -> Result<Self> {
        let mut content: UnitContent =
            vault.open_json(StorageLocation(CONTENT_COLUMN, &row.id), &row.content)?;
        content.owners.shrink_to_fit();
        let [building, stair, room] = [&row.building, &row.stair, &row.room].map(String::clone);
        Ok(Self { address: UnitAddress { building, stair, room }, content })
    }

    /// Encrypts the unit as a new row, valid from version `since`.
    pub(super) fn seal(
        self,
        ctx: &mut Context<'_>,
        id: UnitId,
        community: &CommunityId,
        since: i64,
    ) -> Result<UnitRow> {
        let content =
            ctx.vault.seal_json(ctx.rng, StorageLocation(CONTENT_COLUMN, &id), &self.content)?;
        let sort_key = self.address.sort_key();
        let UnitAddress { building, stair, room } = self.address;
        Ok(UnitRow {
            id,
            community_id: community.to_owned(),
            place: sort_key,
            building,
            stair,
            room,
            since,
            until: None,
            content,
        })
    }
}
