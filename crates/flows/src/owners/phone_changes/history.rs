//! The history of a right holder's SMS numbers. Only keyed digests of the numbers are stored.

use std::ops::Range;

use yepiao_store::owners::roll_contact::Contact;

use crate::base::prelude::*;

const HISTORY_COLUMN: &str = "roll_contacts.number_history";
/// Maximum number of periods of one right holder.
const MAX_PERIODS: usize = 24;

/// The period during which a number was in use, from `from` (exclusive) to `until` (inclusive).
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Period {
    /// `None` if the number was in use from the start.
    from: Option<Timestamp>,
    until: Timestamp,
    /// The number's digest, or `None` if there was no number or the history was collapsed.
    number: Option<String>,
    /// Whether the owner or staff removed the number, so that no file may bring it back.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_removed: bool,
}

/// The number history of a right holder and of their flats' previous owners. Periods can overlap.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct History(Vec<Period>);

pub(super) fn digest_number(
    ctx: &Context<'_>,
    community: &CommunityId,
    number: Option<&str>,
) -> Option<String> {
    number.map(|number| ctx.vault.keyed_digest("phone_history", &[community, number]))
}

impl History {
    pub(super) fn read(contact: &Contact) -> Result<Self> {
        let Some(stored) = &contact.number_history else { return Ok(Self::default()) };
        Ok(Self(column::from_json(HISTORY_COLUMN, stored)?))
    }

    pub(super) fn to_column(&self) -> Result<Option<String>> {
        Ok(if self.0.is_empty() { None } else { Some(column::to_json(HISTORY_COLUMN, &self.0)?) })
    }

    pub(super) fn add(
        &mut self,
        from: Option<Timestamp>,
        until: Timestamp,
        number: Option<String>,
    ) {
        self.insert(Period { from, until, number, is_removed: false });
    }

    pub(super) fn mark_removed(&mut self, number: Option<&str>) {
        for period in self.0.iter_mut().filter(|period| period.number.as_deref() == number) {
            period.is_removed = true;
        }
    }

    /// The digests of the numbers that were removed.
    pub(super) fn list_removed(&self) -> impl Iterator<Item = &String> {
        let removed = self.0.iter().filter(|period| period.is_removed);
        removed.filter_map(|period| period.number.as_ref())
    }

    pub(super) fn inherit(&mut self, other: &Self) {
        for period in &other.0 {
            self.insert(period.clone());
        }
    }

    fn insert(&mut self, period: Period) {
        if !self.0.contains(&period) {
            self.0.push(period);
        }

        // Dropping the oldest period would let staff hide a change by making many more. Instead,
        // collapse the history into one period with an unknown number.
        if self.0.len() > MAX_PERIODS {
            let until = self.0.iter().map(|period| period.until).max().unwrap_or_default();
            self.0 = vec![Period { from: None, until, number: None, is_removed: false }];
        }
    }

    /// Whether the number with this digest was ever in use.
    pub(super) fn contains(&self, number: Option<&str>) -> bool {
        self.0.iter().any(|period| period.number.as_deref() == number)
    }

    /// Whether the number changed during this time range.
    pub(super) fn changed_during(&self, time: &Range<Timestamp>) -> bool {
        self.0.iter().any(|period| time.contains(&period.until))
    }

    /// Whether a number other than the one with this digest was in use at the time `at`.
    pub(super) fn had_other_phone_number(&self, at: Timestamp, number: Option<&str>) -> bool {
        let covers =
            |period: &&Period| period.from.is_none_or(|from| from < at) && at <= period.until;
        self.0.iter().filter(covers).any(|period| period.number.as_deref() != number)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_restored_number_differs_only_for_the_period_when_it_was_replaced() {
        let mut history = History::default();
        history.add(None, Timestamp::from_millis(10), Some("own".into()));
        history.add(
            Some(Timestamp::from_millis(10)),
            Timestamp::from_millis(20),
            Some("other".into()),
        );
        assert_eq!(
            [5, 10, 11, 20, 21]
                .map(|at| history.had_other_phone_number(Timestamp::from_millis(at), Some("own"))),
            [false, false, true, true, false]
        );
    }

    #[test]
    fn the_first_change_is_still_detected_after_the_history_overflows() {
        let mut history = History::default();
        history.add(None, Timestamp::from_millis(10), Some("own".into()));
        for at in 10..100 {
            history.add(
                Some(Timestamp::from_millis(at)),
                Timestamp::from_millis(at + 1),
                Some("other".into()),
            );
        }
        assert!(
            history.0.len() <= MAX_PERIODS
                && history.had_other_phone_number(Timestamp::from_millis(5), Some("other"))
        );
    }
}
