//! Facts that `yepiao/disclosure/v1` cannot express. The verifier of 0.6.0 rejects unknown fields
//! there, but ignores a `state` leaf with another tag.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use yepiao_crypto::hash::Digest;

use super::Returned;
use super::sentences::{append_reason, format_count, format_weight, join_names};
use crate::head_counts::Edition;
use crate::jcs::from_jcs;
use crate::json::JsonFault;
use crate::language::Text;
use crate::weight::Weight;

/// One further fact about a poll.
///
/// `count` is the full number of ballots. `weight` leaves out the voters who are already weighed
/// elsewhere, so that nobody is weighed twice.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Addendum {
    /// Somebody else could have been using the named accounts, so one person could have cast,
    /// entered or counted this many ballots alone. The number can be zero.
    LinkedAccounts { names: Vec<String>, count: u32, weight: Weight },
    /// Both a ballot and its replacement came back, and the replacement counts on the word of the
    /// person who handed it out.
    ReplacementCounted { count: u32, weight: Weight },
    /// A ballot counts although it had been replaced, because its replacement did not count.
    OriginalCounted { count: u32, weight: Weight },
    /// A box counts although it was sealed `minutes` after voting ended, at the local `time`
    /// (`17:03`). The named people confirmed that it took no ballots meanwhile.
    BoxAccepted {
        #[serde(rename = "box")]
        ballot_box: String,
        names: Vec<String>,
        count: u32,
        minutes: u32,
        time: String,
    },
    /// Boxes were sealed too late to count. `uncounted` is the part of the `rejected` doubt that
    /// came from them. `counted` was logged before a correction made its box late.
    BoxesExcluded { uncounted: Weight, counted: Weight },
    /// Envelopes could have vanished from a box. This replaces the `unreturned` doubt, which omits
    /// the voters whose hand-out nobody recorded.
    BoxesUnsafe { unreturned: Weight },
    /// A staff member has the name of this candidate, and no colleague has confirmed that they are
    /// different people. `item` and `candidate` are positions.
    StaffNamesake { name: String, item: usize, candidate: usize },
    /// The chair rejected this many objections when no independent colleague was left.
    RejectedAlone { count: u32 },
    /// This many objections were upheld without naming a ballot or admitting a miscount. `weight`
    /// is the sum of the figures that their answers call disputed.
    ObjectionsUpheld { count: u32, weight: Weight },
    /// Nothing shows how long the meeting notice was on the boards.
    NoticeUnproven { reason: String },
    /// Restores from a backup lost `count` log entries. Up to `votes` of them were votes that
    /// nobody cast again, and up to `changes` of those replaced a ballot that now counts.
    EntriesLost { count: u32, votes: u32, changes: u32 },
    /// The newest roll has flats that the frozen one lacks, so their owners had no vote. `upheld` is
    /// the part that upheld objections account for.
    OwnersOmitted { omitted: Weight, upheld: Weight },
    /// A wrong clock dated the tally sheet with this digest before the log's `close` entry. Only
    /// releases up to 0.6.0 could seal such a sheet.
    SheetMisdated { sheet: Digest },
    /// This many voters were ticked on the list at a box, but no envelope of theirs was recorded.
    TicksUnmatched { count: u32 },
    /// The poll used signed paper ballots (记名), which come back without an envelope.
    SignedBallots,
    /// A kind that a later version added.
    #[serde(other)]
    Unknown,
}

/// The owners who were missing from the roll.
#[derive(Debug, Clone, Copy, Default)]
pub struct Omitted {
    pub all: Weight,
    /// The part that can hold up a result.
    pub upheld: Weight,
}

impl Addendum {
    /// A verifier can have an earlier and a later statement about the same owners, so this takes
    /// the largest instead of the sum.
    pub fn weigh_omitted(addenda: &[Self]) -> Omitted {
        let mut largest = Omitted::default();
        for addendum in addenda {
            let Self::OwnersOmitted { omitted, upheld } = *addendum else { continue };
            largest.all = largest.all.at_least(omitted).at_least(upheld);
            largest.upheld = largest.upheld.at_least(upheld);
        }
        largest
    }

    /// Reads a canonical JSON list. It accepts unknown kinds, so that later versions can add some
    /// without making their records invalid here.
    pub(super) fn parse_list(json: &str) -> Result<Vec<Self>, JsonFault> {
        let values: Vec<Value> = from_jcs(json.as_bytes())?;
        let parse = |(position, value)| {
            Self::parse(value).map_err(|error| JsonFault::at(format!("[{position}]"), error))
        };
        values.iter().enumerate().map(parse).collect()
    }

    fn parse(value: &Value) -> serde_json::Result<Self> {
        let addendum = Self::deserialize(value)?;
        let is_exact = match addendum {
            Self::Unknown => value.get("kind").is_some_and(Value::is_string),
            _ => serde_json::to_value(&addendum)? == *value,
        };
        if is_exact { Ok(addendum) } else { Err(serde::de::Error::custom("unexpected fields")) }
    }

    /// Whether this admits at least as much as `other`. Some counts grow after the result.
    pub(super) fn covers(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::RejectedAlone { count }, Self::RejectedAlone { count: other }) => count >= other,
            (
                Self::EntriesLost { count, votes, changes },
                Self::EntriesLost { count: other, votes: other_votes, changes: other_changes },
            ) => count >= other && votes >= other_votes && changes >= other_changes,
            (
                Self::ObjectionsUpheld { count, weight },
                Self::ObjectionsUpheld { count: other, weight: earlier },
            ) => count >= other && earlier.within(*weight),
            (
                Self::OwnersOmitted { omitted, upheld },
                Self::OwnersOmitted { omitted: earlier, upheld: was_upheld },
            ) => earlier.within(*omitted) && was_upheld.within(*upheld),
            _ => self == other,
        }
    }

    pub fn describe(&self, returned: Returned, edition: Edition) -> Text<String> {
        self.summarize(returned, edition).map(|text| text.replace('\n', " "))
    }

    fn summarize(&self, returned: Returned, edition: Edition) -> Text<String> {
        let Returned { noun, measure, singular, capitalized, .. } = returned;

        match self {
            Self::LinkedAccounts { names, count: 0, .. } => {
                let [names_zh, names_en] = join_names(names);
                [
                    format!("{names_zh}的账号有过操作，当时还没有经同事当面确认。"),
                    format!("These accounts were used at a time when no colleague had confirmed them: {names_en}."),
                ]
            }
            Self::LinkedAccounts { names, count, .. } => {
                let [names_zh, names_en] = join_names(names);
                [
                    format!("{names_zh}的账号有过操作，当时还没有经同事当面确认，有 {count} 张选票不能排除只由一人经手。"),
                    format!("These accounts were used at a time when no colleague had confirmed them: {names_en}. Ballots that one person could have handled alone: {count}."),
                ]
            }
            Self::ReplacementCounted { count, .. } => [
                format!("有 {count} 户的原票和补发的票都交回了，计入的是补发的票。"),
                format!("Voters whose replacement ballot counts although the original also came back: {count}."),
            ],
            Self::OriginalCounted { count, .. } => [
                format!("有 {count} 户补发过选票，计入的是原来的那张。"),
                format!("Voters whose original ballot counts although a replacement was handed out: {count}."),
            ],
            Self::BoxAccepted { ballot_box, names, count, minutes, time } => {
                let [names_zh, names_en] = join_names(names);
                let [delay_zh, delay_en] = format_count(u64::from(*minutes), ["分钟", "minute"]);
                [
                    format!("票箱“{ballot_box}”{time} 封箱，晚了 {delay_zh}。{names_zh}确认截止后没有收票，{count} {measure}{noun}照常处理。"),
                    format!("The box “{ballot_box}” was sealed at {time}, {delay_en} late. It counts, because {names_en} confirmed that it took no ballots after voting ended. {capitalized} in it: {count}."),
                ]
            }
            Self::BoxesExcluded { uncounted, counted } => {
                let [uncounted_zh, uncounted_en] = format_weight(*uncounted, edition);
                let [counted_zh, counted_en] = format_weight(*counted, edition);
                [
                    format!("没有按时封箱的票箱里，没有计入的有 {uncounted_zh}，更正封箱时间以前已经计入的有 {counted_zh}。"),
                    format!("Left out because a box was sealed late: {uncounted_en}. Counted before its sealing time was corrected: {counted_en}."),
                ]
            }
            Self::BoxesUnsafe { unreturned } => {
                let [weight_zh, weight_en] = format_weight(*unreturned, edition);
                [
                    format!("不能排除票箱里少了{noun}。印了选票而没有收到的有 {weight_zh}。"),
                    format!("{capitalized} could be missing from a box. Ballots issued and not received: {weight_en}."),
                ]
            }
            Self::StaffNamesake { name, .. } => [
                format!("工作人员{name}与一名候选人同名，没有同事确认过他们不是同一个人。"),
                format!("The staff member {name} has the same name as a candidate, and no colleague has confirmed that they are different people."),
            ],
            Self::RejectedAlone { count } => [
                format!("有 {count} 条异议被驳回，能够复核的同事在此以前或此后三天内都被移除或重设了密码。"),
                format!("Rejected objections that nobody could review, because every colleague was removed or had their password reset beforehand or within three days: {count}."),
            ],
            Self::ObjectionsUpheld { count, weight: Weight { people: 0, .. } } => [
                format!("有 {count} 条异议成立或部分成立，答复没有认定谁的票有问题。"),
                format!(
                    "Objections that were upheld, at least in part, without disputing any owner’s vote: {count}."
                ),
            ],
            Self::ObjectionsUpheld { count, .. } => [
                format!("有 {count} 条异议成立或部分成立，但没有指明涉及哪些选票，详见异议的答复。"),
                format!("Objections that were upheld, at least in part, without naming any ballots: {count}. See their answers."),
            ],
            Self::NoticeUnproven { reason } => {
                let summary = [
                    "投票开始时，会议公告的张贴照片不全，无法确认贴了多久，公告期从网上发布算起。",
                    "Photos of the meeting notice were missing when voting began, so its time on the notice boards is unknown. The notice period is counted from online publication.",
                ];
                append_reason(summary.map(str::to_owned), reason)
            }
            Self::EntriesLost { count, votes: 0, .. } => [
                format!("系统从备份恢复过，丢了 {count} 条记录，没有因此少计选票。"),
                format!("Log entries lost in a restore, which left no vote uncounted: {count}."),
            ],
            Self::EntriesLost { count, .. } => [
                format!("系统从备份恢复过，丢了 {count} 条记录，其中的选票可能没有重投。"),
                format!("Log entries lost in a restore, which may include votes that were not cast again: {count}."),
            ],
            Self::OwnersOmitted { omitted, .. } => {
                let [weight_zh, weight_en] = format_weight(*omitted, edition);
                [
                    format!("有房屋在最新的名册上，却不在本次表决的名册上，最多涉及 {weight_zh}。这些房屋没有选票，也没有算进总数。"),
                    format!("Some flats on the newest roll are missing from this poll’s roll, so they had no ballot and are not in the totals. This concerns at most {weight_en}."),
                ]
            }
            Self::SheetMisdated { .. } => [
                "计票前后电脑的时间不对，所以计票单上的录入时间早于截止记录。这不影响票数。".to_owned(),
                "The clock was wrong, so the tally sheet is dated before voting closed. The totals are not affected.".to_owned(),
            ],
            Self::TicksUnmatched { count } => [
                format!("有 {count} 户在票箱旁的名单上打了勾，但没有找到{noun}，可能是勾错了。"),
                format!("Voters who were ticked at a ballot box, perhaps by mistake, but whose {singular} was not found: {count}."),
            ],
            Self::SignedBallots => [
                "本次是记名投票，每张选票上有房号和签名。".to_owned(),
                "This poll used signed ballots, each of which shows the flat and a signature.".to_owned(),
            ],
            Self::Unknown => [
                "档案里有这个版本读不懂的说明，请用新版程序再核对一次。".to_owned(),
                "The record has a remark that this version cannot read. Check it again with a newer verifier.".to_owned(),
            ],
        }
    }
}
