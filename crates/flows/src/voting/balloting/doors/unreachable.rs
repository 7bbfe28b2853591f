//! Reads the notices that deliver ballots to owners who did not receive their slip (公告送达).
//!
//! The list of flats is parsed from the frozen text, because staff may edit the draft and only the
//! posted text is binding.

use yepiao_assembly::notice::Part;

use crate::voting::balloting::doors::Household;
use crate::voting::balloting::doors::visits::Outcome;
use crate::voting::balloting::opening::deliveries::State;
use crate::voting::convening::notice_records;
use crate::voting::convening::prelude::*;

/// Maps each flat listed in a frozen notice to the time when that notice became posted at all
/// places.
pub struct DeliveryNotices(HashMap<String, Option<Timestamp>>);

impl DeliveryNotices {
    /// Reads the poll's delivery notices and collects the flats that they list.
    pub fn read(ctx: &mut Context<'_>, poll: &Poll) -> Result<Self> {
        let mut flats = HashMap::<String, Option<Timestamp>>::new();
        let notices = notice_records::page(ctx, poll, "", i64::MAX)?;
        for notice in
            notices.iter().filter(|notice| notice.row.digest.is_some() && notice.is_delivery())
        {
            let since = notice_records::posting_summary(ctx, notice, ctx.now)?
                .and_then(|summary| summary.since)
                .map(Timestamp::from_millis);
            for flat in notice.part_text(Part::Matter).split(['\n', '、', '，', '。', '：']) {
                let posted_since = flats.entry(flat.trim().to_owned()).or_default();
                *posted_since = posted_since.or(since);
            }
        }
        Ok(Self(flats))
    }

    /// Returns when a notice that lists this flat was posted at its last required location.
    pub(crate) fn posted_since(&self, unit: &UnitAddress) -> Option<Timestamp> {
        self.0.get(&unit.to_string()).copied().flatten()
    }

    /// Lists the possible room numbers of the flats in posted notices. A room number may itself
    /// contain a hyphen.
    pub(crate) fn list_possible_rooms(&self) -> Vec<&str> {
        let mut rooms = BTreeSet::new();
        for (flat, _) in self.0.iter().filter(|(_, posted_since)| posted_since.is_some()) {
            rooms.extend(std::iter::successors(Some(flat.as_str()), |rest| {
                rest.split_once('-').map(|(_, after)| after)
            }));
        }
        Vec::from_iter(rooms)
    }

    /// Whether delivery to this household failed (by SMS or at the last visit) and no notice lists
    /// the flat yet.
    pub fn needs_notice(&self, household: &Household) -> bool {
        let visit_failed = household.visits.last().is_some_and(|visit| {
            matches!(visit.outcome, Outcome::NobodyHome | Outcome::Refused | Outcome::Away)
        });
        let delivery_failed =
            household.state == State::NotSent || household.state == State::Waiting && visit_failed;
        delivery_failed
            && !household.has_paper
            && !self.0.contains_key(&household.summary.unit.to_string())
    }
}
