//! The name and unit by which a visitor says that they are an owner.

use zeroize::Zeroizing;

use crate::assembly::roll_import::typed;
use crate::election::roll::UnitAddress;
use crate::flows::base::fields;
use crate::flows::owners::{claims, rolls};
use crate::flows::{Context, Result};

/// The name and unit that a visitor entered, not verified yet.
#[derive(Clone)]
pub(crate) struct ClaimedIdentity {
    /// The unit, as the user typed it.
    pub(crate) unit: UnitAddress,
    /// The name, as typed.
    pub(crate) name: Zeroizing<String>,
}

/// A right holder's key, and the phone number on the roll.
type HolderContact = (String, Option<Zeroizing<String>>);

impl ClaimedIdentity {
    pub(crate) fn validate(&self) -> Result<Self> {
        let name = fields::line("name", &self.name, 60)?;
        Ok(Self { unit: claims::validate_unit(&self.unit)?, name: Zeroizing::new(typed::name(&name)) })
    }

    /// The string that binds a one-time code to this poll, unit and name.
    pub(crate) fn subject(&self, poll: &str) -> String {
        let UnitAddress { building, stair, room } = typed::full_address(&self.unit);
        format!("{poll}|{building}|{stair}|{room}|{}", *self.name)
    }

    /// Finds the person on the roll.
    pub(crate) fn find_holder(&self, ctx: &mut Context<'_>, community: &str) -> Result<Option<HolderContact>> {
        let holder = rolls::find_holder(ctx, community, &self.unit, &self.name, None)?;
        let Some(holder) = holder else { return Ok(None) };
        let phone = rolls::find_sms_number(ctx, community, &holder)?;
        Ok(Some((holder, phone)))
    }
}
