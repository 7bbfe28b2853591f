//! A petition's own copy of the owners' phone numbers. The staff can edit the numbers on the roll,
//! and could otherwise receive an owner's SMS code.

use yepiao_assembly::spelling::address;
use yepiao_store::governance::petition::{self, PhonesRow};

use crate::base::prelude::*;
use crate::governance::lists::voters::Electorate;
use crate::governance::petitions::Petition;
use crate::owners::claimed_identity::{ClaimedIdentity, Fallback, OwnerContact};
use crate::owners::pass::Owner;
use crate::owners::{phone_changes, rolls};

const DIRECTORY_COLUMN: &str = "petitions.directory";
const PART_COLUMN: &str = "petition_phones.sealed";
/// Approximate number of right holders per part. A request decrypts only the part that it needs.
const HOLDERS_PER_PART: usize = 64;

/// The phone numbers in one part of the directory.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Numbers {
    /// The phone numbers, by the right holder's lookup key.
    phones: BTreeMap<OwnerId, Zeroizing<String>>,
    /// The right holders whose phone number staff changed within [`phone_changes::MARKED_FOR`]
    /// before the petition.
    #[serde(default)]
    changed_holders: BTreeSet<OwnerId>,
}

pub(super) struct PhoneDirectory {
    petition_id: NamedListId,
    stored: StoredDirectory,
}

#[derive(Serialize, Deserialize)]
struct StoredDirectory {
    roll_id: RollId,
    /// The building names, spelled as in that version of the roll.
    buildings: Vec<String>,
    /// The number of parts. It is 0 for petitions from older releases, which store everything in
    /// `numbers`.
    #[serde(default)]
    part_count: usize,
    #[serde(flatten)]
    numbers: Numbers,
}

/// Assigns a holder to a part. Keys are digests, so parts fill evenly and reveal nothing about
/// flats.
fn find_part_index(holder: &OwnerId, part_count: usize) -> Option<usize> {
    let Digest([first, second, ..]) = Digest::of(holder.as_bytes());
    usize::from(u16::from_be_bytes([first, second])).checked_rem(part_count)
}

impl PhoneDirectory {
    /// Copies the current phone numbers of these voters, for [`Self::save_parts`]. Returns `None`
    /// if there is no roll.
    pub(super) fn copy(
        ctx: &mut Context<'_>,
        community: &CommunityId,
        petition: &NamedListId,
        electorate: &Electorate,
    ) -> Result<Option<(Self, Vec<Numbers>)>> {
        let Some(roll_id) = electorate.roll_id.clone() else { return Ok(None) };
        let holders: Vec<OwnerId> =
            electorate.voters.iter().flat_map(|voter| voter.holders.iter().cloned()).collect();
        let part_count = holders.len().div_ceil(HOLDERS_PER_PART).max(1);
        let mut parts: Vec<Numbers> =
            std::iter::repeat_with(Numbers::default).take(part_count).collect();

        for (holder, number) in rolls::load_sms_numbers(ctx, community, &holders)? {
            // Skip numbers that cannot be read. Those owners can still sign on paper.
            if let Ok(Some(number)) = number
                && let Some(part) =
                    find_part_index(&holder, part_count).and_then(|index| parts.get_mut(index))
            {
                part.phones.insert(holder, number);
            }
        }

        let since = ctx.now - phone_changes::MARKED_FOR;
        for holder in phone_changes::list_changes_since(ctx, community, since)?.into_keys() {
            if let Some(part) =
                find_part_index(&holder, part_count).and_then(|index| parts.get_mut(index))
            {
                part.changed_holders.insert(holder);
            }
        }

        let buildings: BTreeSet<&String> = electorate
            .voters
            .iter()
            .flat_map(|voter| &voter.units)
            .map(|unit| &unit.building)
            .collect();
        let petition_id = petition.to_owned();
        let buildings = buildings.into_iter().cloned().collect();
        let stored =
            StoredDirectory { roll_id, buildings, part_count, numbers: Numbers::default() };
        Ok(Some((Self { petition_id, stored }, parts)))
    }

    pub(super) fn seal(&self, ctx: &mut Context<'_>) -> Result<String> {
        let location = StorageLocation(DIRECTORY_COLUMN, &self.petition_id);
        Ok(ctx.vault.seal_json(ctx.rng, location, &self.stored)?)
    }

    /// Stores the numbers. The petition must be stored first.
    pub(super) fn save_parts(&self, ctx: &mut Context<'_>, parts: &[Numbers]) -> Result<()> {
        let mut rows = Vec::new();
        for (index, part) in parts.iter().enumerate() {
            let id = self.to_part_id(index);
            let sealed = ctx.vault.seal_json(ctx.rng, StorageLocation(PART_COLUMN, &id), part)?;
            rows.push(PhonesRow { id, petition_id: self.petition_id.clone(), sealed });
        }
        Ok(petition::add_phones(ctx.conn, &rows)?)
    }

    /// Loads and decrypts the directory of a petition that has a roll.
    pub(super) fn open(ctx: &mut Context<'_>, petition: &Petition) -> Result<Self> {
        let sealed_directory =
            petition::find_directory(ctx.conn, &petition.row.id)?.ok_or(Refusal::Erased)?;
        let stored = ctx
            .vault
            .open_json(StorageLocation(DIRECTORY_COLUMN, &petition.row.id), &sealed_directory)?;
        Ok(Self { petition_id: petition.row.id.clone(), stored })
    }

    fn to_part_id(&self, index: usize) -> String {
        format!("{}/{index}", self.petition_id)
    }

    /// Decrypts the part that has this right holder. `None` if the directory has no parts.
    fn open_part(&self, ctx: &mut Context<'_>, holder: &OwnerId) -> Result<Option<Numbers>> {
        let Some(id) =
            find_part_index(holder, self.stored.part_count).map(|index| self.to_part_id(index))
        else {
            return Ok(None);
        };
        let sealed = petition::find_phones(ctx.conn, &id)?.ok_or(Refusal::Erased)?;
        Ok(Some(ctx.vault.open_json(StorageLocation(PART_COLUMN, &id), &sealed)?))
    }

    pub(super) fn find_phone(
        &self,
        ctx: &mut Context<'_>,
        holder: &OwnerId,
    ) -> Result<Option<Zeroizing<String>>> {
        let part = self.open_part(ctx, holder)?;
        Ok(part.as_ref().unwrap_or(&self.stored.numbers).phones.get(holder).cloned())
    }

    /// Whether staff changed the owner's number, or that of the co-owner whose phone they used,
    /// shortly before the petition began.
    pub(super) fn has_changed_phone_number(
        &self,
        ctx: &mut Context<'_>,
        owner: &Owner,
    ) -> Result<bool> {
        for holder in std::iter::once(&owner.holder).chain(&owner.phone_lender) {
            if self
                .open_part(ctx, holder)?
                .as_ref()
                .unwrap_or(&self.stored.numbers)
                .changed_holders
                .contains(holder)
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Finds the right holder with this flat and name, and the number for their code. Unlike
    /// [`ClaimedIdentity::find_on_roll`], it never reads the newest roll, not even for the spelling
    /// of an address.
    pub(super) fn find_owner(
        &self,
        ctx: &mut Context<'_>,
        community: &CommunityId,
        identity: &ClaimedIdentity,
    ) -> Result<Option<OwnerContact>> {
        for address in address::list_spellings(&identity.unit, &self.stored.buildings) {
            if let Some(unit) = rolls::find_unit(ctx, community, &self.stored.roll_id, &address)? {
                return identity.find_in_unit(
                    ctx,
                    community,
                    &unit,
                    Fallback::CoOwner,
                    |ctx, holder| self.find_phone(ctx, holder),
                );
            }
        }
        Ok(None)
    }
}
