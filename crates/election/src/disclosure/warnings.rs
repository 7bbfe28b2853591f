//! The warnings that only a record of version 4 can state. They are the service's word.

use jiff::Timestamp;
use jiff::tz::{self, TimeZone};
use serde::{Deserialize, Serialize};

use super::{Facts, Line, Remark};
use crate::language::Text;

/// After voting had closed, staff put the clock back to a time before the announced end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct EarlyEnd {
    /// The time that staff confirmed, in Unix milliseconds.
    pub confirmed: u64,
    /// Whether voting went on afterwards.
    pub reopened: bool,
}

/// A reason in local law to doubt a correctly counted result. Places and their laws change, so the
/// service signs the sentences, and verifiers need not know the code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlaceWarning {
    pub code: String,
    pub zh: String,
    pub en: String,
}

impl EarlyEnd {
    pub fn describe(self) -> Text<String> {
        let [zh, en] = self.format_time().unwrap_or_else(|| ["?", "?"].map(str::to_owned));
        if self.reopened {
            [
                format!(
                    "投票截止过一次，后来又恢复了：工作人员把电脑的时间改回到{zh}，那时还没到公告的截止时间。"
                ),
                format!(
                    "Voting closed and then reopened, because staff put the computer's clock back \
                     to {en}, which is before the announced end."
                ),
            ]
        } else {
            [
                format!(
                    "投票可能提前截止了：截止以后，工作人员把电脑的时间改回到{zh}，那时还没到公告的截止时间。"
                ),
                format!(
                    "Voting may have ended early. After it had closed, staff put the computer's \
                     clock back to {en}, which is before the announced end."
                ),
            ]
        }
    }

    fn format_time(self) -> Option<Text<String>> {
        let instant = Timestamp::from_millisecond(self.confirmed.try_into().ok()?).ok()?;
        let time = instant.to_zoned_datetime(TimeZone::fixed(tz::offset(8)));
        let formats = ["%Y年%-m月%-d日 %H:%M", "%-d %B %Y, %H:%M"];
        Some(formats.map(|format| time.strftime(format).to_string()))
    }
}

impl Facts {
    /// Restores the warnings of an `earlier` statement that these facts drop or soften.
    pub(super) fn keep_warnings(&mut self, earlier: &Self) {
        let ends = self.early_end.into_iter().chain(earlier.early_end);
        self.early_end = ends.max_by_key(|end| (!end.reopened, end.confirmed));

        for warning in &earlier.place_warnings {
            if self.place_warnings.iter().all(|own| own.code != warning.code) {
                self.place_warnings.push(warning.clone());
            }
        }
    }

    pub(super) fn describe_warnings(&self) -> impl Iterator<Item = Line> {
        let early_end = self.early_end.map(|end| Line::new(Remark::ShortPeriod, end.describe()));
        let places = self.place_warnings.iter().map(|PlaceWarning { zh, en, .. }| {
            Line::new(Remark::LocalLaw, [zh, en].map(|text| text.replace('\n', " ")))
        });
        early_end.into_iter().chain(places)
    }
}
