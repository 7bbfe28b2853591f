//! The columns of a roll.

use serde::{Deserialize, Serialize};

/// The content of a column.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[derive(strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Field {
    /// The building (楼栋).
    Building,
    /// The stairwell (单元).
    Stair,
    /// The flat number (房号).
    Room,
    /// The building, stairwell and room in one cell (坐落).
    Address,
    /// The unit's use (用途).
    Use,
    /// The exclusively owned area (专有面积).
    Area,
    /// The source of the area figure (面积依据).
    AreaBasis,
    /// The title certificate number (权证号).
    Certificate,
    /// The owner's name (权利人姓名).
    Name,
    /// The type of ID document (证件类型).
    IdKind,
    /// The ID number (证件号码).
    IdNumber,
    /// The mobile number (手机号).
    Phone,
    /// The ownership share (份额).
    Share,
    /// Whether the developer holds the unit (建设单位持有).
    Developer,
    /// The voting representative (表决代表).
    Representative,
    /// The owner's guardian (监护人).
    Guardian,
    /// Remarks (备注).
    Remark,
    /// Not needed for a roll.
    Ignored,
}

impl Field {
    /// The template's columns, in order.
    pub const TEMPLATE: [Self; 16] = [
        Self::Building,
        Self::Stair,
        Self::Room,
        Self::Use,
        Self::Area,
        Self::AreaBasis,
        Self::Certificate,
        Self::Name,
        Self::IdKind,
        Self::IdNumber,
        Self::Phone,
        Self::Share,
        Self::Developer,
        Self::Representative,
        Self::Guardian,
        Self::Remark,
    ];

    /// The heading in the template and in reports.
    pub const fn title(self) -> &'static str {
        match self {
            Self::Building => "楼栋",
            Self::Stair => "单元",
            Self::Room => "房号",
            Self::Address => "坐落",
            Self::Use => "用途",
            Self::Area => "专有面积",
            Self::AreaBasis => "面积依据",
            Self::Certificate => "权证号",
            Self::Name => "权利人姓名",
            Self::IdKind => "证件类型",
            Self::IdNumber => "证件号码",
            Self::Phone => "手机号",
            Self::Share => "份额",
            Self::Developer => "建设单位持有",
            Self::Representative => "表决代表",
            Self::Guardian => "监护人",
            Self::Remark => "备注",
            Self::Ignored => "不用",
        }
    }

    /// The name in JSON and in `--map`.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// Parses a field's Chinese or English name, as given to `--map`.
    pub fn named(text: &str) -> Option<Self> {
        let mut all = Self::TEMPLATE.into_iter().chain([Self::Address, Self::Ignored]);
        all.find(|field| field.key() == text || field.title() == text)
    }

    /// Whether the field may have several columns.
    pub(super) const fn may_repeat(self) -> bool {
        matches!(self, Self::IdNumber | Self::Phone | Self::Remark | Self::Ignored)
    }

    /// Whether the field must be masked for display.
    pub(super) const fn is_secret(self) -> bool {
        matches!(self, Self::IdNumber | Self::Phone)
    }
}
