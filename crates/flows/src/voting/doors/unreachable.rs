//! Delivery by public notice (公告送达) to owners who did not receive their slip.
//!
//! The list of notice kinds must not change, so this notice is a [`Kind::Reminder`] with its own
//! title and body. The list of flats is parsed from the frozen text, because staff may edit the
//! draft and only the posted text is binding.

use std::collections::{BTreeSet, HashMap};

use yepiao_assembly::notice::draft::GAP;
use yepiao_assembly::notice::{Kind, Part};
use yepiao_election::roll::UnitAddress;
use yepiao_store::Timestamp;

use crate::voting::doors::Household;
use crate::voting::doors::visits::Outcome;
use crate::voting::notices::{self, DraftRequest, DraftUpdate, Notice};
use crate::voting::opening::deliveries::{Filter, State};
use crate::voting::opening::slips;
use crate::voting::polls::{self, Poll};
use crate::{CommunityAccess, Context, Refusal, Result};

/// Maximum length of the list of flats in one notice, in characters. The rest goes into the next
/// notice.
const MAX_FLAT_LIST_LEN: usize = 15_000;

/// Maps each flat listed in a frozen notice to the time when that notice became posted at all
/// places.
pub struct DeliveryNotices(HashMap<String, Option<Timestamp>>);

impl DeliveryNotices {
    /// Reads the poll's delivery notices and collects the flats that they list.
    pub fn read(ctx: &mut Context<'_>, poll: &Poll) -> Result<Self> {
        let mut flats = HashMap::<String, Option<Timestamp>>::new();
        let mut after = String::new();
        loop {
            let page = notices::page(ctx, poll, &after, 100)?;
            let Some(last) = page.last() else { return Ok(Self(flats)) };
            after = last.row.id.to_string();

            for notice in
                page.iter().filter(|notice| notice.row.digest.is_some() && notice.is_delivery())
            {
                let since = notices::posting_summary(ctx, notice, ctx.now)?
                    .and_then(|summary| summary.since)
                    .map(Timestamp::from_millis);
                for flat in notice.part_text(Part::Matter).split(['\n', '、', '，', '。', '：'])
                {
                    let posted_since = flats.entry(flat.trim().to_owned()).or_default();
                    *posted_since = posted_since.or(since);
                }
            }
        }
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

/// Drafts the delivery notice. It lists flats, without names and without the reasons why they were
/// not reached.
pub fn draft_notice(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    host: &str,
) -> Result<Notice> {
    slips::check_can_issue_slips(poll)?;
    let households = super::list(ctx, access, poll, Filter::default())?;
    let index = DeliveryNotices::read(ctx, poll)?;

    let mut remaining = MAX_FLAT_LIST_LEN;
    let fits = |flat: &String| {
        remaining = remaining.saturating_sub(flat.chars().count()).saturating_sub(1);
        remaining > 0
    };
    let flats = households
        .iter()
        .filter(|household| index.needs_notice(household))
        .map(|household| household.summary.unit.to_string());
    let flats = flats.take_while(fits).collect::<Vec<_>>().join("、");
    if flats.is_empty() {
        return Err(Refusal::NobodyUnreachable.into());
    }

    let package = polls::package(ctx, poll)?;
    let office = poll.contact.as_ref().map_or(GAP, |contact| &contact.place);
    let request = DraftRequest { kind: Kind::Reminder, corrects: None, is_delivery: true };
    let draft = notices::create(ctx, access, poll, request, host)?;

    let mut parts = draft.text.parts.clone();
    for part in &mut parts {
        part.text = match part.part {
            Part::Title => format!("{}表决票送达公告", package.community),
            Part::LegalBasis => "《业主大会和业主委员会指导规则》第二十二条".to_owned(),
            Part::Matter => format!(
                "业主大会“{}”的表决票未能送到下列房屋，现予公告。请业主在投票截止前，带身份证件到{office}领取。\n{flats}",
                package.title
            ),
            _ => continue,
        };
    }

    let version = draft.row.version;
    let change = DraftUpdate { window: draft.text.window, parts, places: draft.places.clone() };
    notices::update(ctx, access, draft, version, change)
}
