//! Codes for rows that need review and for automatic corrections. They appear in the JSON output of
//! `yepiao roll check`.

use serde::{Deserialize, Serialize};

use super::field::Field;

/// The maximum number of rows that one row is compared with or refers to, since thousands may share
/// a room or ID number.
pub(super) const OTHERS: usize = 20;

/// Why a row needs a person's decision.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "service", derive(strum::IntoStaticStr), strum(serialize_all = "snake_case"))]
#[serde(rename_all = "snake_case")]
pub enum RowCode {
    /// The ID number was rounded to 15 digits by a spreadsheet, or contains asterisks.
    IdLostDigits,
    /// The ID number has an unknown format or a wrong check digit.
    IdCheckDigit,
    /// No identity number, or the file hides the numbers on purpose.
    IdMissing,
    /// The area is missing or not a number.
    AreaMissing,
    /// An area of zero or less.
    AreaNotPositive,
    /// The area is implausible for this type of unit.
    AreaImplausible,
    /// The unit has several rows that are not clearly co-owners.
    UnitTwice,
    /// The room is missing, or is not a plausible address (a record code, for example).
    UnitMissing,
    /// The name is a placeholder. If the column is [`Field::Remark`], the file marks the row as
    /// outdated (已注销).
    OwnerPlaceholder,
    /// No name.
    OwnerMissing,
    /// The owner is marked as deceased, so the heir must be identified.
    OwnerDeceased,
    /// Younger than 18 (民法典 17, 27) and no guardian named.
    MinorWithoutGuardian,
    /// Names cannot be matched to ID numbers, or one number appears under two names.
    TwoOwnersUnclear,
    /// A column, or a value in a column with fixed choices, was not recognised.
    ColumnUnknown,
}

impl RowCode {
    /// All codes, in the order in which they should be resolved.
    pub const ALL: [Self; 14] = [
        Self::IdLostDigits,
        Self::IdCheckDigit,
        Self::IdMissing,
        Self::AreaMissing,
        Self::AreaNotPositive,
        Self::AreaImplausible,
        Self::UnitTwice,
        Self::UnitMissing,
        Self::OwnerPlaceholder,
        Self::OwnerMissing,
        Self::OwnerDeceased,
        Self::MinorWithoutGuardian,
        Self::TwoOwnersUnclear,
        Self::ColumnUnknown,
    ];

    /// Whether a person may confirm the row as it is. Missing values cannot be confirmed.
    pub const fn may_be_confirmed(self) -> bool {
        match self {
            Self::IdCheckDigit
            | Self::IdMissing
            | Self::AreaImplausible
            | Self::UnitTwice
            | Self::OwnerPlaceholder
            | Self::OwnerDeceased
            | Self::MinorWithoutGuardian
            | Self::TwoOwnersUnclear
            | Self::ColumnUnknown => true,
            Self::IdLostDigits
            | Self::AreaMissing
            | Self::AreaNotPositive
            | Self::UnitMissing
            | Self::OwnerMissing => false,
        }
    }
}

/// A correction that was made automatically, because it is certain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Repair {
    /// Spaces, full-width or invisible characters.
    Spacing,
    /// A building, stairwell or room such as `3号楼` was normalised.
    Place,
    /// An address in one cell, divided into its parts.
    AddressDivided,
    /// Leading zeros were restored to match the building's other rooms.
    LeadingZeros,
    /// An empty building or stairwell was copied from the row above.
    FilledDown,
    /// An empty cell was filled from another row of the same unit.
    FromSameUnit,
    /// An area's unit, commas or extra decimals were normalised.
    AreaWritten,
    /// A missing or unknown area basis was inferred from whether there is a certificate.
    BasisAssumed,
    /// A missing use was inferred from the address.
    UseAssumed,
    /// An ID number with a lowercase `x`, spaces or 15 digits was normalised.
    IdWritten,
    /// Several owners in one cell.
    OwnersDivided,
    /// A share that a spreadsheet took for a date: `1/2`.
    ShareWritten,
    /// Several phone numbers in one cell: all are kept.
    PhonesDivided,
    /// A text that is not a phone number is left out.
    PhoneUnreadable,
    /// A placeholder name in a developer-held unit was read as the developer.
    OwnerPlaceholder,
    /// The row duplicates another.
    RowRepeated,
}

/// A row of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RowPosition {
    /// The zero-based index of the table.
    #[serde(default)]
    pub table: usize,
    /// The spreadsheet row number, starting at 1.
    pub line: u32,
}

/// A row that needs a decision.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Waiting {
    /// The row's position, or the heading row's for an unknown column.
    pub at: RowPosition,
    /// The reason for review.
    pub code: RowCode,
    /// The affected column, if any.
    pub column: Option<Field>,
    /// The cell's text with ID and phone numbers masked, or an unknown column's heading and letter.
    pub found: String,
    /// Up to 20 related rows, from any sheet.
    pub others: Vec<RowPosition>,
}

/// An automatic correction in a row.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Correction {
    /// The row.
    pub at: RowPosition,
    /// The column.
    pub column: Field,
    /// The original text, with ID and phone numbers masked.
    pub from: String,
    /// The corrected text.
    pub to: String,
    /// The kind of correction.
    pub code: Repair,
}
