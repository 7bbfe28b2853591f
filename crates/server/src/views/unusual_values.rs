//! The values of a flat that staff can confirm although they are unusual.

use yepiao_assembly::roll_import::RowCode;

use crate::prelude::*;

/// An error about a flat that staff can overrule. An import holds a row for review with the same
/// code.
#[convert(into = RowCode)]
#[derive(Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum UnusualValue {
    AreaImplausible,
    OwnerPlaceholder,
    OwnerDeceased,
    TwoOwnersUnclear,
    IdCheckDigit,
    MinorWithoutGuardian,
}
