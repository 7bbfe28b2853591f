//! Faults in a package, with their stable codes and messages.

use std::fmt;

use super::PackageProblem;
use crate::json::JsonFault;
use crate::language::Text;

/// Why a package is invalid or does not match this poll.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum AgendaFault {
    /// Not the canonical JSON of a package.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// A value that is not allowed.
    #[error("{path}: {problem}")]
    At {
        /// The path of the value, such as `items[0].offers[2].name`, or `.` for the whole package.
        path: String,
        /// The fault.
        problem: AgendaProblem,
    },
}

impl AgendaFault {
    pub(crate) fn at(path: impl Into<String>, problem: impl Into<AgendaProblem>) -> Self {
        Self::At { path: path.into(), problem: problem.into() }
    }
}

/// The reason that a value is invalid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AgendaProblem {
    /// A fault that version 1 can have too.
    Package(PackageProblem),
    /// A field of version 2 in a package of version 1.
    NeedsVersion2,
    /// The package declares version 2 but uses none of its features.
    NeedlessVersion2,
    /// A field of version 3 is missing from it, or present in another version.
    Version3,
    /// Fewer than two offers, or more than nine.
    Offers,
    /// The number of cells differs from the number of columns.
    Cells,
    /// An offer uses the reserved name 都不同意 or 弃权.
    ReservedName,
    /// Members of a committee are elected, not chosen as offers.
    CommitteeAsChoice,
    /// An amount is zero or too large.
    Amount,
    /// An attachment is empty.
    EmptyAnnex,
    /// A part that shares units with an earlier one.
    Overlap,
    /// The scope is limited, but an item must be decided by the whole community.
    WholeEstateOnly,
    /// `follows` is not a valid uuid.
    Follows,
    /// A unit on the masked roll is outside the poll's scope.
    OutsideExtent,
}

impl AgendaProblem {
    /// The stable code.
    pub fn code(&self) -> &'static str {
        self.describe().0
    }

    /// The message in Chinese and English.
    pub fn words(&self) -> [String; 2] {
        self.describe().1
    }

    fn describe(&self) -> (&'static str, Text<String>) {
        let (code, chinese, english) = match self {
            Self::Package(problem) => return (problem.code(), problem.words()),
            Self::NeedsVersion2 => {
                ("needs_version_2", "版本 1 不能有这项内容", "not allowed in version 1")
            }
            Self::NeedlessVersion2 => (
                "needless_version_2",
                "没有用到版本 2 的内容，应写版本 1",
                "must be 1, because no version 2 feature is used",
            ),
            Self::Version3 => (
                "version_3",
                "版本 3 必须有这项内容，其他版本不能有",
                "required in version 3, and not allowed in any other",
            ),
            Self::Offers => ("offers", "应有 2 到 9 个方案", "2 to 9 options are required"),
            Self::Cells => ("cells", "每个比较项目应各有一格", "expected one cell for each column"),
            Self::ReservedName => (
                "reserved_name",
                "选票上已有“都不同意”和“弃权”，不必写成方案",
                "the ballot has 都不同意 and 弃权 already",
            ),
            Self::CommitteeAsChoice => (
                "committee_as_choice",
                "选举业委会要用选举事项",
                "a choice between options cannot be a committee election",
            ),
            Self::Amount => (
                "amount",
                "金额应大于 0，且不超过 100 亿元",
                "must be more than 0 and at most 10 billion yuan",
            ),
            Self::EmptyAnnex => ("empty_annex", "附件是空文件", "the attachment is empty"),
            Self::Overlap => {
                ("overlap", "与前面的楼栋或单元重复", "overlaps an earlier building or stairwell")
            }
            Self::WholeEstateOnly => (
                "whole_estate_only",
                "业委会、物业公司、议事规则和管理规约要由全小区表决，不能只由部分楼栋表决",
                "the whole community must decide on the committee, the property company and its \
                 rules",
            ),
            Self::Follows => ("follows", "不是一次表决的编号", "not a valid poll UUID"),
            Self::OutsideExtent => (
                "outside_extent",
                "这套房屋不在公告的表决范围内",
                "the unit is outside the announced scope",
            ),
        };
        (code, [chinese.to_owned(), english.to_owned()])
    }
}

impl fmt::Display for AgendaProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [_, english] = self.words();
        f.write_str(&english)
    }
}

impl std::error::Error for AgendaProblem {}

impl From<PackageProblem> for AgendaProblem {
    fn from(problem: PackageProblem) -> Self {
        Self::Package(problem)
    }
}
