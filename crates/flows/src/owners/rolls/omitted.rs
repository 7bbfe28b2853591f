//! Keeps what the roll knows and a limited token's import omits.
//!
//! A file from staff replaces the roll. A property company's rows rarely include what staff have
//! added since, such as an ID number or a death, and nobody reviews its nightly import. As in a
//! [`PUT`](super::sync), an omitted value therefore stays as it is.

use yepiao_assembly::roll_import::{Field, Preview, Repair};

use crate::base::prelude::*;
use crate::owners::rolls::content::{Owner, Unit, UnitContent};
use crate::owners::rolls::registrations::{includes_all, is_same_person};
use crate::owners::rolls::version::Version;

/// The fields of a unit for which the importer has a default.
const OPTIONAL_FIELDS: [Field; 3] = [Field::Use, Field::AreaBasis, Field::Developer];

/// The optional fields that each unit's rows state. The importer guessed the others.
struct StatedFields(HashSet<(UnitAddress, Field)>);

impl StatedFields {
    fn from_preview(preview: &Preview) -> Self {
        let guessed: HashSet<_> = preview
            .corrected
            .iter()
            .filter(|correction| {
                matches!(correction.code, Repair::UseAssumed | Repair::BasisAssumed)
            })
            .map(|correction| (correction.at, correction.column))
            .collect();

        let mut stated = HashSet::new();
        for holder in &preview.taken {
            let Some(layout) = preview.layouts.get(holder.at.table) else { continue };
            for field in layout.columns.iter().filter_map(|column| column.field) {
                if OPTIONAL_FIELDS.contains(&field) && !guessed.contains(&(holder.at, field)) {
                    stated.insert((holder.row.address.clone(), field));
                }
            }
        }
        Self(stated)
    }

    fn omits(&self, unit: &UnitAddress, field: Field) -> bool {
        !self.0.contains(&(unit.clone(), field))
    }
}

/// Fills the gaps in `units` from version `base`, except for ID numbers and phone numbers.
pub(super) fn fill_gaps(
    ctx: &mut Context<'_>,
    base: &Version,
    units: &mut [Unit],
    preview: &Preview,
) -> Result<()> {
    let stated = StatedFields::from_preview(preview);
    let mut imported: HashMap<&UnitAddress, &mut UnitContent> =
        units.iter_mut().map(|Unit { address, content }| (&*address, content)).collect();

    Unit::for_each_in_version(ctx, &base.community_id, base.number, |_, stored| {
        let Some(content) = imported.remove(&stored.address) else { return };
        fill_unit(content, stored.content, |field| stated.omits(&stored.address, field));
    })
}

fn fill_unit(content: &mut UnitContent, stored: UnitContent, omits: impl Fn(Field) -> bool) {
    if omits(Field::Use) {
        content.purpose = stored.purpose;
    }
    if omits(Field::AreaBasis) {
        content.area_basis = stored.area_basis;
    }

    for owner in &mut content.owners {
        if let Some(earlier) = find_earlier_entry(&stored.owners, owner) {
            owner.fill_gaps_from(earlier);
        }
    }
    content.owners.sort();

    let is_sold = !includes_all(&content.owners, &stored.owners);
    if is_sold {
        return;
    }
    content.representative = content.representative.take().or(stored.representative);
    if omits(Field::Developer) {
        content.developer = content.developer.or(stored.developer);
    }
}

/// Prefers an entry with the same ID number, because a flat can have two owners of one name.
fn find_earlier_entry<'o>(stored: &'o [Owner], owner: &Owner) -> Option<&'o Owner> {
    let candidates = stored.iter().filter(|earlier| is_same_person(earlier, owner));
    candidates.max_by_key(|earlier| earlier.identity() == owner.identity())
}
