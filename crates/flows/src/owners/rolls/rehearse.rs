//! Builds the roll of a rehearsal. It has the real roll's flats, areas and shared ownership, but
//! fictional owners.

use yepiao_election::roll::{Identity, IdentityKind};
use yepiao_store::owners::roll::RollOrigin;

use crate::accounts::prelude::*;
use crate::owners::phone_changes::Cause;
use crate::owners::rolls::contact::{GivenNumbers, GivenPhones};
use crate::owners::rolls::content::{Owner, Unit, UnitContent};
use crate::owners::rolls::create::{NewVersion, RemovalLimit, create_version};
use crate::owners::rolls::version::Version;

/// The ten Heavenly Stems (天干). They are placeholders for unnamed people, and very rare as
/// surnames.
const SURNAMES: [&str; 10] = ["甲", "乙", "丙", "丁", "戊", "己", "庚", "辛", "壬", "癸"];
const GIVEN_NAMES: [&str; 7] = ["春华", "秋实", "明月", "清风", "青山", "长河", "如松"];

/// A fictional name. It contains no part of the real name, because a rehearsal's roll is published.
fn fake_name(kind: IdentityKind, number: usize) -> String {
    let pick_name = |names: &[&'static str]| {
        let index = number.checked_rem(names.len());
        index.and_then(|index| names.get(index).copied()).unwrap_or_default()
    };
    let suffix = if kind == IdentityKind::Organisation { "有限公司" } else { "" };
    format!("{}{}{suffix}", pick_name(&SURNAMES), pick_name(&GIVEN_NAMES))
}

/// Copies a community's newest roll version to a community that has no roll. Every owner gets
/// `phone` as phone number.
pub(crate) fn copy_for_rehearsal(
    ctx: &mut Context<'_>,
    from: &CommunityAccess,
    version: &Version,
    to: &CommunityAccess,
    phone: Option<&str>,
) -> Result<()> {
    let mut numbers: HashMap<OwnerId, usize> = HashMap::new();
    let mut phones = GivenPhones::new();
    let mut units = Vec::new();
    for (_, Unit { address, content }) in
        Unit::list_by_version(ctx, from.community(), version.number)?
    {
        let mut names: HashMap<String, String> = HashMap::new();
        let mut owners = Vec::with_capacity(content.owners.len());
        for owner in &content.owners {
            let next = numbers.len().saturating_add(1);
            let number =
                *numbers.entry(owner.key(ctx.vault, from.community(), &address)).or_insert(next);
            let kind = owner.identity().map_or(IdentityKind::Person, |identity| identity.kind);
            let name = fake_name(kind, number);
            names.insert(owner.name.clone(), name.clone());

            let fake_id = Identity { kind, number: format!("{number:018}") };
            let mut fake_owner = Owner::new(ctx.vault, to.community(), name, Some(&fake_id));
            fake_owner.share.clone_from(&owner.share);
            if let Some(phone) = phone {
                let holder = fake_owner.key(ctx.vault, to.community(), &address);
                phones.insert(holder, GivenNumbers::Imported(vec![phone.to_owned()]));
            }
            owners.push(fake_owner);
        }

        owners.sort();
        let representative =
            content.representative.as_ref().and_then(|name| names.get(name).cloned());
        units.push(Unit { address, content: UnitContent { representative, owners, ..content } });
    }

    let id = ctx.new_id();
    let counting = version.counting();
    let new = NewVersion {
        id,
        previous: None,
        origin: RollOrigin::Import,
        reason: None,
        counting,
        units,
        phones,
        removal_limit: RemovalLimit::Any,
    };
    create_version(ctx, to, new, Cause::FirstNumbers)?;
    Ok(())
}
