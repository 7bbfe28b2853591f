//! An entry on the community's board 公告栏: a frozen notice with a kind, a period and files.

use std::fmt;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;
use yepiao_election::language::Text;
use yepiao_election::package::Annex;
use yepiao_enums::text_enum;

use crate::english::english_date;
use crate::fund::Yuan;
use crate::notice::draft::spoken;
use crate::notice::{Kind, Notice, Part, PartText, Window};

/// The largest amount in an entry, in fen: ten billion yuan. JavaScript can add such amounts
/// without losing precision.
pub const MAX_FIGURE: u64 = 1_000_000_000_000;

text_enum! {
    /// What an entry is about.
    pub enum EntryKind {
        /// A general notice (通知).
        Notice,
        /// The management rules (管理规约) or rules of procedure (议事规则).
        Rules,
        /// A decision of the owners.
        Decision,
        /// The property management contract (物业服务合同). Its end date determines when owners must
        /// vote on the next one.
        ServiceContract,
        /// Any other contract.
        Contract,
        /// Maintenance fund spending (维修资金), including emergency repairs.
        Fund,
        /// The committee's members, agendas and resolutions.
        Committee,
        /// The committee's operating expenses.
        Expenses,
        /// Accounts of income from common property (公共收益).
        Accounts,
    }
}

text_enum! {
    /// Who wrote an entry.
    pub enum Origin {
        /// Written by a staff member.
        Typed,
        /// Generated from an agenda or minutes entered by staff.
        Meeting,
        /// Generated from the committee's term. Contains members' names.
        Term,
        /// Generated from a consultation's totals. Contains no names.
        Result,
        /// Generated from a change to the community's settings. Contains no names.
        Setting,
    }
}

impl Origin {
    /// Whether the entry cannot be corrected or removed, because it is fully generated and contains
    /// no names.
    pub const fn is_permanent(self) -> bool {
        matches!(self, Self::Result | Self::Setting)
    }

    /// Whether a staff-written entry could be mistaken for a counted result. This includes
    /// corrections to committee entries, which could replace a meeting's votes.
    pub fn resembles_result(self, kind: EntryKind, title: &str, is_correction: bool) -> bool {
        let has_any = |words: &[&str]| words.iter().any(|word| title.contains(word));
        let names_result = has_any(&["表决", "投票", "选举", "调查", "意见", "联名"])
            && has_any(&["结果", "通过", "无效", "有效"]);
        self == Self::Typed
            && (kind == EntryKind::Decision
                || names_result
                || (kind == EntryKind::Committee && is_correction))
    }
}

/// The part of an entry that stays public when it is taken down.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Remainder {
    /// The title. This and `text` are empty unless the service generated them.
    pub title: String,
    pub text: String,
    pub link: Option<String>,
    pub period: Option<Window>,
    pub accounts: Option<Accounts>,
    pub settlement: Option<Settlement>,
}

/// An entry as it is frozen, in canonical JSON (RFC 8785). Its digest is printed on it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Content {
    /// The format version, currently 1.
    pub version: u32,
    pub community: String,
    pub number: u32,
    pub kind: EntryKind,
    pub title: String,
    pub text: String,
    pub signature: String,
    /// The day of posting as it is printed.
    pub date: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub period: Option<Window>,
    pub annexes: Vec<Annex>,
    /// Digests of what the entry reports on.
    pub names: Vec<Digest>,
    /// The route to more details on the community's page, without `#/`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// The number of the entry that this one replaces.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub corrects: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accounts: Option<Accounts>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub settlement: Option<Settlement>,
}

/// The final cost of work that the owners approved. Amounts are in fen.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Settlement {
    pub poll: String,
    /// The position of the question, from 0.
    pub item: u16,
    /// The matter's title or the offer's name.
    pub name: String,
    pub voted_sum: u64,
    pub final_sum: u64,
}

impl Settlement {
    /// The overrun above the approved amount, if any.
    pub fn excess(&self) -> Option<u64> {
        self.final_sum.checked_sub(self.voted_sum).filter(|excess| *excess > 0)
    }
}

/// One period's accounts for common income (公共收益), in fen. Balances may be negative.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Accounts {
    pub opening: i64,
    pub income: u64,
    pub spent: u64,
    pub closing: i64,
}

/// A balance in fen as it is printed: `"-12,000.50"`.
pub struct Balance(pub i64);

impl fmt::Display for Balance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.0 < 0 { "-" } else { "" }, Yuan(self.0.unsigned_abs()))
    }
}

/// Why accounts cannot be posted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AccountsError {
    TooLarge,
    /// The other three figures give this closing balance.
    Closing(i64),
    /// The period before closed with this balance.
    Opening(i64),
    /// The new period overlaps this previously posted one.
    Overlap(Window),
    /// There is a gap after the previous period, which ended on this day.
    Gap(Date),
    NotOver,
}

impl Accounts {
    /// Checks that the figures add up, and that they continue the accounts that are `posted`.
    pub fn check(
        self,
        period: Window,
        posted: &[(Window, Self)],
        today: Date,
    ) -> Result<(), AccountsError> {
        if [self.opening.unsigned_abs(), self.income, self.spent, self.closing.unsigned_abs()]
            .iter()
            .any(|figure| *figure > MAX_FIGURE)
        {
            return Err(AccountsError::TooLarge);
        }

        if period.until > today {
            return Err(AccountsError::NotOver);
        }
        if let Some((other, _)) = posted
            .iter()
            .find(|(other, _)| other.from <= period.until && period.from <= other.until)
        {
            return Err(AccountsError::Overlap(*other));
        }

        if let Some((before, accounts)) = find_previous(posted, period) {
            if before.until.tomorrow().ok() != Some(period.from) {
                return Err(AccountsError::Gap(before.until));
            }
            if accounts.closing != self.opening {
                return Err(AccountsError::Opening(accounts.closing));
            }
        }

        // Figures of at most `MAX_FIGURE` cannot saturate.
        let closing =
            self.opening.saturating_add_unsigned(self.income).saturating_sub_unsigned(self.spent);
        if closing == self.closing { Ok(()) } else { Err(AccountsError::Closing(closing)) }
    }
}

/// The last accounts that end before a period begins.
fn find_previous(posted: &[(Window, Accounts)], period: Window) -> Option<(Window, Accounts)> {
    let earlier = posted.iter().copied().filter(|(other, _)| other.until < period.from);
    earlier.max_by_key(|(other, _)| other.until)
}

impl AccountsError {
    /// The JSON pointer of the field to change.
    pub const fn pointer(self) -> &'static str {
        match self {
            Self::TooLarge => "/accounts",
            Self::Closing(_) => "/accounts/closing",
            Self::Opening(_) => "/accounts/opening",
            Self::Overlap(_) | Self::Gap(_) => "/period/from",
            Self::NotOver => "/period/until",
        }
    }

    /// The error message in Chinese and English.
    pub fn words(self) -> Text<String> {
        match self {
            Self::TooLarge => [
                "金额太大，请核对位数".into(),
                "An amount is too large. Check the number of digits".into(),
            ],
            Self::Closing(closing) => [
                format!("四个数对不上：期初余额加收入减支出是 {} 元，请核对", Balance(closing)),
                format!(
                    "The figures do not add up: opening balance + income − spending is {} yuan",
                    Balance(closing)
                ),
            ],
            Self::Opening(closing) => [
                format!(
                    "期初余额要等于上一期的期末余额 {} 元。上一期有错的，请先更正上一期",
                    Balance(closing)
                ),
                format!(
                    "The opening balance must equal the previous closing balance, {} yuan. If that is wrong, correct it first",
                    Balance(closing)
                ),
            ],
            Self::Overlap(Window { from, until }) => [
                format!("{}至{}的账目已经公示过。要改，请更正那一份", spoken(from), spoken(until)),
                format!(
                    "The accounts from {from} to {until} have already been posted. To change them, correct that entry",
                    from = english_date(from),
                    until = english_date(until)
                ),
            ],
            Self::Gap(until) => [
                format!("上一期到{}为止，这一期要从第二天开始", spoken(until)),
                format!(
                    "The previous period ended on {until}, so this one must start the next day",
                    until = english_date(until)
                ),
            ],
            Self::NotOver => [
                "这一期还没有结束，截止日期不能晚于今天".into(),
                "The period cannot end later than today".into(),
            ],
        }
    }
}

impl Content {
    /// The entry's figures, without its title and text.
    pub fn to_remainder(&self) -> Remainder {
        Remainder {
            title: String::new(),
            text: String::new(),
            link: self.link.clone(),
            period: self.period,
            accounts: self.accounts,
            settlement: self.settlement.clone(),
        }
    }

    /// Converts the entry to a printable notice, with the service's `remarks` first.
    pub fn to_notice(&self, remarks: Vec<String>) -> Notice {
        let mut lines = remarks;
        lines.extend(
            self.corrects.map(|number| format!("本公告更正第 {number} 号公告，以本公告为准。")),
        );
        let label = if self.link.as_deref() == Some("committee") { "公示期" } else { "期间" };
        lines.extend(self.period.map(|Window { from, until }| {
            format!("{label}：{}至{}。", spoken(from), spoken(until))
        }));

        if let Some(Accounts { opening, income, spent, closing }) = self.accounts {
            let figures = [
                format!("期初余额：{} 元", Balance(opening)),
                format!("本期收入：{} 元", Yuan(income)),
                format!("本期支出：{} 元", Yuan(spent)),
                format!("期末余额：{} 元", Balance(closing)),
            ];
            lines.extend(figures);
        }

        if let Some(Settlement { name, voted_sum, final_sum, .. }) = &self.settlement {
            lines.push(format!(
                "“{name}”表决通过 {} 元，结算 {} 元。各户的分摊见所附的表。",
                Yuan(*voted_sum),
                Yuan(*final_sum)
            ));
        }
        if let Some(excess) = self.settlement.as_ref().and_then(Settlement::excess) {
            lines.push(format!(
                "结算比表决通过的金额多 {} 元。超出的部分不在这次表决之内，要由业主另行表决。",
                Yuan(excess)
            ));
        }
        lines.push(self.text.clone());

        let titles: Vec<&str> = self.annexes.iter().map(|annex| annex.title.as_str()).collect();
        let parts = [
            (Part::Title, self.title.clone()),
            (Part::Salutation, "全体业主：".into()),
            (Part::Matter, lines.join("\n")),
            (Part::Annexes, titles.join("；")),
            (Part::Signature, self.signature.clone()),
            (Part::Date, self.date.clone()),
        ];

        Notice {
            version: 1,
            poll: String::new(),
            // Corrections are printed without numbered headings, which suits board entries.
            kind: Kind::Correction,
            window: self.period,
            parts: parts.into_iter().map(|(part, text)| PartText { part, text }).collect(),
            names: self.names.clone(),
            corrects: None,
        }
    }
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    const FIRST: Accounts =
        Accounts { opening: 1_200_000, income: 850_000, spent: 430_000, closing: 1_620_000 };
    const SPRING: Window = Window { from: date(2027, 1, 1), until: date(2027, 3, 31) };
    const SUMMER: Window = Window { from: date(2027, 4, 1), until: date(2027, 6, 30) };

    #[test]
    fn accounts_must_balance_exactly() {
        let check = |accounts: Accounts| accounts.check(SPRING, &[], SPRING.until);
        assert_eq!(check(FIRST), Ok(()));
        assert_eq!(
            check(Accounts { closing: 1_620_001, ..FIRST }),
            Err(AccountsError::Closing(1_620_000))
        );
        assert_eq!(check(Accounts { spent: 2_050_000, closing: 0, ..FIRST }), Ok(()));
        assert_eq!(
            check(Accounts { spent: 2_050_001, closing: 0, ..FIRST }),
            Err(AccountsError::Closing(-1))
        );
        assert_eq!(check(Accounts { spent: 2_050_001, closing: -1, ..FIRST }), Ok(()));
        assert_eq!(check(Accounts { income: u64::MAX, ..FIRST }), Err(AccountsError::TooLarge));
        assert_eq!(FIRST.check(SPRING, &[], date(2027, 3, 30)), Err(AccountsError::NotOver));
    }

    #[test]
    fn the_closing_balance_opens_the_next_period() {
        let next = Accounts { opening: 1_620_000, income: 0, spent: 20_000, closing: 1_600_000 };
        let check = |accounts: Accounts, from| {
            accounts.check(Window { from, ..SUMMER }, &[(SPRING, FIRST)], SUMMER.until)
        };
        assert_eq!(check(next, SUMMER.from), Ok(()));
        assert_eq!(check(FIRST, SUMMER.from), Err(AccountsError::Opening(1_620_000)));
        assert_eq!(check(next, SPRING.until), Err(AccountsError::Overlap(SPRING)));
        assert_eq!(check(next, date(2027, 4, 2)), Err(AccountsError::Gap(SPRING.until)));
    }
}
