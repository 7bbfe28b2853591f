//! Matches the name and unit that a visitor entered to an owner on the roll, and finds the phone
//! number to send their code to.

use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::{flat, name};
use yepiao_store::owners::code::{self, RateLimit};

use crate::base::prelude::*;
use crate::owners::codes::{self, CodeScope, Purpose};
use crate::owners::pass::Owner;
use crate::owners::rolls::{Unit, version};
use crate::owners::{claims, rolls};

/// Limits the codes for one owner of one flat across all spellings, to the same number as for a
/// single spelling. The interval is negative to tolerate clock skew between instances.
const CODES_PER_OWNER: RateLimit =
    RateLimit { max: 10, period: TimeDelta::days(1), min_interval: TimeDelta::days(-1) };

/// The name and unit that a visitor entered, not verified yet.
#[derive(Clone)]
pub struct ClaimedIdentity {
    /// The unit, as the user typed it.
    pub unit: UnitAddress,
    /// One name or several, as typed.
    pub name: Zeroizing<String>,
}

/// An owner on the roll, with the number that gets their code.
pub type OwnerContact = (Owner, Option<Zeroizing<String>>);

/// Who receives the code if the owner has no phone number.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fallback {
    Nobody,
    /// A co-owner of the flat that was named. A roll often has one number for a couple.
    CoOwner,
}

impl ClaimedIdentity {
    pub fn validate(&self) -> Result<Self> {
        let name = Zeroizing::new(fields::line("name", &self.name, 60)?);
        Ok(Self { unit: claims::validate_unit(&self.unit)?, name })
    }

    /// The string that binds a one-time code to this poll or community, unit and name. It does not
    /// depend on the roll, because the visitor is told when its limit is reached.
    pub fn subject(&self, scope: &str) -> String {
        format!(
            "{scope}|{}|{}",
            flat::to_key(&self.unit),
            name::to_first_key(&typed::name(&self.name))
        )
    }

    /// Returns the owner that this person would be if the roll listed them without an ID number.
    pub(crate) fn to_unlisted_owner(&self, ctx: &Context<'_>, community: &CommunityId) -> Owner {
        let UnitAddress { building, stair, room } = &self.unit;
        let holder = ctx.vault.holder_key_by_name(community, [building, stair, room], &self.name);
        Owner::new(holder, self.unit.clone(), &self.name)
    }

    /// Returns the unit's right holders that match the entered names, in the order entered.
    pub(crate) fn list_named_owners(
        &self,
        ctx: &Context<'_>,
        community: &CommunityId,
        unit: &Unit,
    ) -> Vec<Owner> {
        let names: Vec<String> =
            unit.content.owners.iter().map(|owner| typed::name(&owner.name)).collect();
        let mut positions = name::find_several(&typed::name(&self.name), &names);
        if positions.is_empty() {
            positions = name::find_several(&self.name, &names);
        }

        let to_owner = |owner: &rolls::Owner| {
            let holder = owner.key(ctx.vault, community, &unit.address);
            Owner::new(holder, unit.address.clone(), &owner.name)
        };

        positions
            .into_iter()
            .filter_map(|position| unit.content.owners.get(position))
            // The number listed for an unknown owner is often a tenant's.
            .filter(|owner| !owner.is_unknown())
            .map(to_owner)
            .collect()
    }

    /// Finds the person in a unit. If several names were entered, prefers the first owner who has a
    /// phone number. `find_phone` looks up a number by holder key.
    pub(crate) fn find_in_unit(
        &self,
        ctx: &mut Context<'_>,
        community: &CommunityId,
        unit: &Unit,
        fallback: Fallback,
        find_phone: impl Fn(&mut Context<'_>, &OwnerId) -> Result<Option<Zeroizing<String>>>,
    ) -> Result<Option<OwnerContact>> {
        let mut first = None;
        for owner in self.list_named_owners(ctx, community, unit) {
            if let Some(phone) = find_phone(ctx, &owner.holder)? {
                return Ok(Some((owner, Some(phone))));
            }
            first = first.or(Some(owner));
        }

        let Some(owner) = first else { return Ok(None) };
        if fallback == Fallback::CoOwner {
            for lender in unit
                .list_holder_keys(ctx.vault, community)
                .into_iter()
                .filter(|key| *key != owner.holder)
            {
                if let Some(phone) = find_phone(ctx, &lender)? {
                    return Ok(Some((Owner { phone_lender: Some(lender), ..owner }, Some(phone))));
                }
            }
        }
        Ok(Some((owner, None)))
    }

    /// Finds the person on the newest roll. Sign-in also accepts former owners, because they must
    /// still be able to see their responses to consultations. Each consultation checks eligibility
    /// against its own electorate.
    pub(crate) fn find_on_roll(
        &self,
        ctx: &mut Context<'_>,
        community: &CommunityId,
        purpose: Purpose,
    ) -> Result<Option<OwnerContact>> {
        let find_phone = |ctx: &mut Context<'_>, holder: &OwnerId| {
            rolls::find_sms_number(ctx, community, holder)
        };
        // A nomination is about the person, not about the flat.
        let fallback =
            if purpose == Purpose::SelfNomination { Fallback::Nobody } else { Fallback::CoOwner };

        if let Some(unit) = version::find_typed_unit(ctx, community, &self.unit)?
            && let Some(found) = self.find_in_unit(ctx, community, &unit, fallback, find_phone)?
        {
            return Ok(Some(found));
        }

        if purpose == Purpose::Owner {
            for unit in version::list_former_units(ctx, community, &self.unit)? {
                if let Some(found) =
                    self.find_in_unit(ctx, community, &unit, Fallback::Nobody, find_phone)?
                {
                    return Ok(Some(found));
                }
            }
        }
        Ok(None)
    }

    /// Counts a new code against the owner's limit and returns the number to send it to. Over the
    /// limit, this silently returns `None`, so trying another spelling gives no extra guesses.
    pub(crate) fn reserve_phone(
        &self,
        ctx: &mut Context<'_>,
        scope: CodeScope<'_>,
    ) -> Result<Option<Zeroizing<String>>> {
        let Some((owner, Some(phone))) = self.find_on_roll(ctx, scope.community, scope.purpose)?
        else {
            return Ok(None);
        };

        let key = ctx.vault.keyed_digest(
            "code_owner",
            &[scope.community, scope.purpose.as_str(), &owner.code_subject()],
        );
        Ok(code::consume_rate_limit(ctx.conn, &key, ctx.now, CODES_PER_OWNER)?
            .is_none()
            .then_some(phone))
    }

    /// Checks a code that went to this person's number on the roll, and returns the owner with that
    /// number. A refusal is returned inside `Ok`, so that the transaction commits and the attempt
    /// is counted.
    pub(crate) fn check_code(
        &self,
        ctx: &mut Context<'_>,
        scope: CodeScope<'_>,
        challenge: &str,
        code: &str,
    ) -> Result<Result<(Owner, Zeroizing<String>), Refusal>> {
        let found = self
            .find_on_roll(ctx, scope.community, scope.purpose)?
            .and_then(|(owner, phone)| Some((owner, phone?)));
        let phone = found.as_ref().map(|(_, phone)| phone.as_str());
        let checked = codes::check_sent_to(ctx, scope, phone, challenge, code)?;

        // If there is no phone number, no code was sent, so a correct code must be a guess.
        Ok(checked.and(found.ok_or(Refusal::CodeWorthless)))
    }
}
