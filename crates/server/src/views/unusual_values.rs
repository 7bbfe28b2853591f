//! The values of a flat that staff can confirm although they are unusual.

use serde::Deserialize;
use utoipa::ToSchema;
use yepiao_assembly::roll_import::RowCode;

/// An error about a flat that staff can overrule. An import holds a row for review with the same
/// code.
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

impl From<UnusualValue> for RowCode {
    fn from(value: UnusualValue) -> Self {
        match value {
            UnusualValue::AreaImplausible => Self::AreaImplausible,
            UnusualValue::OwnerPlaceholder => Self::OwnerPlaceholder,
            UnusualValue::OwnerDeceased => Self::OwnerDeceased,
            UnusualValue::TwoOwnersUnclear => Self::TwoOwnersUnclear,
            UnusualValue::IdCheckDigit => Self::IdCheckDigit,
            UnusualValue::MinorWithoutGuardian => Self::MinorWithoutGuardian,
        }
    }
}
