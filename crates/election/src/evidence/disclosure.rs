//! What a result discloses besides its totals: how the electorate changed, how responses were
//! submitted, and how the list ended.
//!
//! Staff need to be able to edit the roll and enter responses. Every such action that could have
//! affected the outcome is therefore published, as a count without names.
//!
//! The Chinese sentences are signed and verifiers check them, so they must not be reworded.

use serde::{Deserialize, Serialize};

use super::count::Totals;
use super::marks::LineCounts;
use super::result::{name_verdict, spell};
use crate::language::Text;
use crate::outcome::MatterVerdict;
use crate::weight::Weight;

/// Below this number of responses, a cancelled vote's totals would reveal individual choices.
pub(super) const MIN_ANSWERS_SHOWN: u64 = 5;

/// Roll changes made this many days before publication are disclosed too, because the staff choose
/// when to publish.
pub const DAYS_BEFORE_PUBLICATION: i64 = 30;

/// How a list ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// The staff closed it before the deadline.
    Early,
    /// Staff closed it after the deadline, but before the late entry period ended.
    DuringLateEntry,
    /// It closed when late entry ended.
    ByItself,
    Cancelled,
}

/// How the electorate changed between publication and the end.
///
/// A voter whose flats or area changed counts as both removed and added, so the final electorate is
/// `published - removed + added`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ElectorateChanges {
    pub published: Weight,
    pub removed: Weight,
    pub added: Weight,
    /// Voters who remained on the roll but whose names or co-owners changed.
    pub renamed: usize,
    /// Voters for whom the staff changed or added a phone number.
    pub numbers_changed: usize,
    /// The number of roll versions created during the consultation. It reveals changes that were
    /// later undone.
    pub roll_versions: u64,
}

/// The changes that staff made during the [`DAYS_BEFORE_PUBLICATION`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EarlierChanges {
    /// The number of voters removed, counted as in [`ElectorateChanges`].
    pub removed: u64,
    pub added: u64,
    /// Voters whose phone number was changed or added.
    pub numbers: usize,
    /// Whether the earlier roll has been erased, in which case `removed` and `added` are
    /// meaningless.
    #[serde(default)]
    pub is_roll_erased: bool,
}

/// The circumstances of a list's result.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Disclosure {
    pub ending: Ending,
    pub electorate: ElectorateChanges,
    pub earlier: EarlierChanges,
    pub lines: LineCounts,
    /// The verdict under the roll at publication, if it differs.
    pub verdict_as_published: Option<MatterVerdict>,
    /// The verdict after applying [`super::marks::prefer_own_lines`], if it differs.
    pub verdict_by_own_lines: Option<MatterVerdict>,
}

/// One sentence of a disclosure.
pub struct Remark {
    pub text: Text<String>,
    /// Whether the verdict depends on what the staff did.
    pub is_warning: bool,
}

/// The head count of a recorded vote when it was cancelled. Areas are omitted because they would
/// reveal individual choices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeadCount {
    pub entitled: u64,
    pub answered: u64,
    /// The number of people who chose each option, or `None` if too few had responded.
    pub options: Option<Vec<u64>>,
}

impl HeadCount {
    pub fn new(totals: &Totals) -> Self {
        let question =
            totals.questions.first().filter(|_| totals.answered.people >= MIN_ANSWERS_SHOWN);
        let options =
            question.map(|question| question.options.iter().map(|weight| weight.people).collect());
        Self { entitled: totals.entitled.people, answered: totals.answered.people, options }
    }

    pub fn describe(&self) -> Text<String> {
        let Self { entitled, answered, options } = self;
        let [zh, en] = match options.as_deref() {
            Some([favour, against, abstain]) => [
                format!("：同意 {favour} 人，反对 {against} 人，弃权 {abstain} 人。"),
                format!(": {favour} for, {against} against, {abstain} abstaining."),
            ],
            _ => [
                format!("。不满 {MIN_ANSWERS_SHOWN} 人，不公布各选项的人数。"),
                format!(". With fewer than {MIN_ANSWERS_SHOWN}, their choices are not published."),
            ],
        };
        [
            format!("取消时，{entitled} 位业主中有 {answered} 位已经表决{zh}"),
            format!("When it was cancelled, {answered} of {entitled} owners had voted{en}"),
        ]
    }
}

impl Disclosure {
    /// Returns the sentences shown on the board, in the web app and on printouts, with warnings
    /// first.
    pub fn describe(&self) -> Vec<Remark> {
        let as_published = self.verdict_as_published.map(name_verdict).map(|[zh, en]| {
            [
                format!(
                    "请注意：结果取决于发布以后对名册的更正。按发布时的名册计算，结果是“{zh}”。"
                ),
                format!(
                    "The verdict depends on corrections of the roll. By the roll at the publication it would be: {en}."
                ),
            ]
        });

        let by_own_lines = self.verdict_by_own_lines.map(name_verdict).map(|[zh, en]| {
            [
                format!(
                    "请注意：如果不算发布以后更改或补登的手机号发来的答复，并且以业主自己用手机作的答复为准，结果是“{zh}”。"
                ),
                format!(
                    "If numbers that were changed or added since did not count, and owners’ own answers by phone stood, it would be: {en}."
                ),
            ]
        });

        let warnings = as_published
            .into_iter()
            .chain(by_own_lines)
            .map(|text| Remark { text, is_warning: true });
        let facts = self.describe_electorate().into_iter().chain(self.describe_earlier_changes());
        let facts = facts.chain(self.describe_lines()).chain(self.describe_ending());
        warnings.chain(facts.map(|text| Remark { text, is_warning: false })).collect()
    }

    fn describe_electorate(&self) -> Vec<Text<String>> {
        let ElectorateChanges { published, removed, added, roll_versions, .. } = self.electorate;
        let roll = if removed != Weight::ZERO || added != Weight::ZERO {
            let [published_zh, published_en] = spell(published);
            let [removed_zh, removed_en] = spell(removed);
            let [added_zh, added_en] = spell(added);
            [
                format!(
                    "发布时共有业主 {published_zh}。此后更正名册，减少 {removed_zh}，增加 {added_zh}（过户或改了面积的，减少和增加各算一次）。"
                ),
                format!(
                    "At the publication there were {published_en}. Corrections of the roll removed {removed_en} and added {added_en}; a sale or a new area counts as both."
                ),
            ]
        } else if roll_versions > 0 {
            [
                format!("进行期间名册更正过 {roll_versions} 次，最后的人数和面积与发布时相同。"),
                format!(
                    "Corrections of the roll while it ran: {roll_versions}. People and area ended as they began."
                ),
            ]
        } else {
            [
                "从发布到截止，业主的人数和面积没有变动。".to_owned(),
                "People and area did not change while it ran.".to_owned(),
            ]
        };

        let remarks = [
            Some(roll),
            describe_count(
                self.electorate.renamed,
                [
                    "户在发布以后改了姓名或共有人。",
                    "Homes whose names or co-owners changed after the publication",
                ],
            ),
            describe_count(
                self.electorate.numbers_changed,
                [
                    "户的手机号在发布以后由工作人员更改或补登。",
                    "Homes whose phone number the staff changed or added",
                ],
            ),
        ];
        remarks.into_iter().flatten().collect()
    }

    fn describe_earlier_changes(&self) -> Option<Text<String>> {
        let EarlierChanges { removed, added, numbers, is_roll_erased } = self.earlier;
        if is_roll_erased {
            return Some([
                format!(
                    "发布前 {DAYS_BEFORE_PUBLICATION} 天内名册有没有增减，因为当时的名册已过保存期限，无法核对；有 {numbers} 户更改或补登了手机号。"
                ),
                format!(
                    "The roll of {DAYS_BEFORE_PUBLICATION} days before the publication is erased, so its changes are unknown. Numbers changed or added in those days: {numbers}."
                ),
            ]);
        }

        (removed > 0 || added > 0 || numbers > 0).then(|| {
            [
                format!(
                    "发布前 {DAYS_BEFORE_PUBLICATION} 天内，名册减少 {removed} 户，增加 {added} 户；有 {numbers} 户更改或补登了手机号。"
                ),
                format!(
                    "In the {DAYS_BEFORE_PUBLICATION} days before the publication, homes removed: {removed}; added: {added}; numbers changed or added: {numbers}."
                ),
            ]
        })
    }

    fn describe_lines(&self) -> Vec<Text<String>> {
        let LineCounts { phone, door, paper, mandate, .. } = self.lines;
        let methods = [
            format!(
                "答复的方式：手机 {phone} 户；由工作人员登记的，上门 {door} 户、纸质 {paper} 户、委托 {mandate} 户。"
            ),
            format!(
                "Answers by phone: {phone}. Entered by the staff: {door} at the door, {paper} on paper, {mandate} by mandate."
            ),
        ];

        let counted = [
            (
                self.lines.own_replaced,
                [
                    "户的手机答复被工作人员登记的答复或撤回取代。",
                    "Answers by phone that an entry of the staff replaced",
                ],
            ),
            (
                self.lines.entered_corrected,
                [
                    "户，工作人员注明是录入时写错、后来照纸更正的，按更正后的算。更正前后的记录都留着，街道和社区可以查。",
                    "Homes for which the staff say that they mistyped a paper and corrected it; supervisors can read both entries",
                ],
            ),
            (
                self.lines.entered_replaced.saturating_sub(self.lines.entered_corrected),
                [
                    "户，工作人员先后登记了不一样的答复，按签字日期最晚的一份算。每一份都留着，街道和社区可以查。",
                    "Homes for which the staff entered differing answers, of which the one signed last counts",
                ],
            ),
            (
                self.lines.entered_late,
                ["户是截止以后补录的。", "Homes that were entered after the deadline"],
            ),
            (
                self.lines.from_changed_numbers,
                [
                    "户用发布以后更改或补登的手机号作了答复（撤回答复的也算在内）。",
                    "Answers or withdrawals from numbers that were changed or added since",
                ],
            ),
            (
                self.lines.held_back,
                [
                    "户已用原手机号答复，改号以后的答复没有计入。",
                    "Homes whose answer from a changed number did not replace the earlier one",
                ],
            ),
        ];

        [methods]
            .into_iter()
            .chain(counted.into_iter().filter_map(|(count, label)| describe_count(count, label)))
            .collect()
    }

    fn describe_ending(&self) -> Option<Text<String>> {
        let text = match self.ending {
            Ending::Early => {
                ["由工作人员在截止时间以前结束。", "The staff closed it before the deadline."]
            }
            Ending::DuringLateEntry => [
                "截止以前签好的答复，截止以后还可以补录两天；工作人员没有等满两天就结束了。",
                "What was signed in time could be entered for two more days. The staff closed it before they were over.",
            ],
            Ending::ByItself => {
                ["补录期满，由系统自动结束。", "It closed by itself when late entry ended."]
            }
            Ending::Cancelled => return None,
        };
        Some(text.map(str::to_owned))
    }
}

fn describe_count(count: usize, label: Text) -> Option<Text<String>> {
    let [zh, en] = label;
    (count > 0).then(|| [format!("有 {count} {zh}"), format!("{en}: {count}.")])
}
