//! Notes shown with a valid result. They cover the rules, how voters were identified, and any
//! second tally.

use std::collections::BTreeMap;

use crate::certificate::{CountedItem, Decision, SecondTallyItem, follow_majorities};
use crate::channels::line::{self, Line};
use crate::channels::turnout::Participation;
use crate::credential::CredentialList;
use crate::log::opening::Opening;
use crate::log::replay::History;
use crate::roll;
use crate::rules::{Identification, NonResponse, Rules, Window};
use crate::strike::Strike;
use crate::time::DAY_MS;
use crate::weight::Weight;

/// Remarks on a record without faults.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Remarks {
    /// The rule set.
    pub rules: Option<RulesSummary>,
    /// The roll totals with and without parking spaces, if they differ.
    pub parking: Option<roll::Totals>,
    /// How long people could vote.
    pub window: Option<VoteWindow>,
    /// Cosigners listed in the opening who did not sign the checkpoint. Missing signatures can
    /// indicate a forked log.
    pub uncosigned: Vec<String>,
    /// Participation by ID method.
    pub levels: BTreeMap<Identification, Weight>,
    /// Whether the rule set asks for a tally that counts non-voters with the majority.
    pub has_second_tally: bool,
    /// That tally, which needs the exact result.
    pub second: Option<SecondTally>,
}

/// The rule set's name and the values that are only assumed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RulesSummary {
    /// Its short name.
    pub id: String,
    /// Its display name.
    pub name: String,
    /// The keys of the rules whose values are assumptions.
    pub assumed: Vec<&'static str>,
}

/// The voting period, in Unix milliseconds. A duration outside the rule set's range is not a fault,
/// because the chair may approve it with a reason.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct VoteWindow {
    /// When voting opened.
    pub from: u64,
    /// The deadline, including any extension.
    pub until: u64,
    /// The duration that the rule set requires, excluding any extension.
    pub days: Window,
    /// Whether the planned duration was within that range.
    pub kept: bool,
}

/// The second tally. A non-voter counts in it only with proof of delivery and a warning. Records
/// contain neither, so this tally includes every non-voter and is an upper bound.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SecondTally {
    /// The combined weight of the non-voters.
    pub silent: Weight,
    /// The second tally for each item.
    pub items: Vec<SecondTallyItem>,
}

/// The parts of an audited record that the remarks are computed from.
pub(super) struct RecordFacts<'a> {
    pub(super) areas: &'a CredentialList,
    pub(super) history: &'a History,
    pub(super) opening: Option<&'a Opening>,
    pub(super) roll: Option<roll::Totals>,
    pub(super) cosigned: &'a [String],
    pub(super) lines: &'a [Line],
    pub(super) rules: &'a Rules,
    pub(super) assumed_rules: &'a [&'static str],
    pub(super) items: &'a [CountedItem],
    pub(super) participation: Option<Participation>,
    pub(super) outcome: Option<&'a Decision>,
    pub(super) strikes: &'a [Strike],
}

impl Remarks {
    pub(super) fn of(facts: &RecordFacts<'_>) -> Self {
        let Rules { id, name, .. } = facts.rules;
        let has_second_tally = facts.rules.non_response.value == NonResponse::FollowsMajority;
        Self {
            rules: Some(RulesSummary {
                id: id.clone(),
                name: name.clone(),
                assumed: facts.assumed_rules.to_vec(),
            }),
            parking: facts.roll.filter(|totals| totals.with_parking != totals.without_parking),
            window: window(facts),
            uncosigned: uncosigned(facts),
            levels: levels(facts),
            has_second_tally,
            second: has_second_tally.then(|| second(facts)).flatten(),
        }
    }
}

fn window(facts: &RecordFacts<'_>) -> Option<VoteWindow> {
    let from = facts.history.opened?;
    let planned = facts.opening?.closing.at;
    let days = facts.rules.vote_window_days.value;
    let length = planned.saturating_sub(from);
    let day = DAY_MS.unsigned_abs();
    let allowed = u64::from(days.min).saturating_mul(day)..=u64::from(days.max).saturating_mul(day);
    let until = facts.history.extended.unwrap_or(planned);
    Some(VoteWindow { from, until, days, kept: allowed.contains(&length) })
}

fn uncosigned(facts: &RecordFacts<'_>) -> Vec<String> {
    let cosigners = facts.opening.into_iter().flat_map(|opening| &opening.cosigners);
    let named = cosigners.map(|cosigner| &cosigner.name);
    named.filter(|name| !facts.cosigned.contains(name)).cloned().collect()
}

fn levels(facts: &RecordFacts<'_>) -> BTreeMap<Identification, Weight> {
    let mut levels: BTreeMap<Identification, Weight> = BTreeMap::new();
    for (index, credential) in facts.history.counted_votes() {
        let line = line::find(facts.lines, index);
        let (Some(line), Some(weight)) = (line, facts.areas.weigh(credential)) else { continue };
        let sum = levels.entry(line.level).or_default();
        // A record without faults cannot overflow here, because its turnout is within the roll.
        *sum = sum.plus(weight).unwrap_or(*sum);
    }
    levels
}

fn second(facts: &RecordFacts<'_>) -> Option<SecondTally> {
    let participation = facts.participation?;
    let outcome = facts.outcome?;
    let silent = participation.entitled.less(participation.took_part);
    let blank = facts.rules.blank_or_invalid.value;
    let items =
        follow_majorities(facts.items, &outcome.items, facts.strikes, silent, blank).ok()?;
    Some(SecondTally { silent, items })
}
