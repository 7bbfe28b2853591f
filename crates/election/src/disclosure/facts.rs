//! The facts behind a disclosure, and their encoding in the log.

use std::collections::{BTreeMap, HashMap};

use serde::{Deserialize, Serialize};
use yepiao_crypto::group::Encoding;

use super::{Addendum, EarlyEnd, Incident, IncidentKind, Omitted, PlaceWarning};
use crate::credential::CredentialList;
use crate::jcs::{from_jcs, to_jcs};
use crate::json::JsonFault;
use crate::log::leaf::{Entry, State};
use crate::log::replay::{Fate, History};
use crate::weight::Weight;

/// The prefix that marks the reason of a `state` entry as a statement of facts.
const TAG: &str = "yepiao/disclosure/v1 ";
/// The prefix of the entry that completes the preceding statement with its addenda.
const ADDENDA_TAG: &str = "yepiao/addenda/v1 ";
/// The size limit for the facts' JSON. Even if escaping doubles it, the leaf stays below 64 KiB.
const MAX_BYTES: usize = 30 << 10;
/// The addenda's share of that limit. The rest is for those that can change after the count.
const MAX_ADDENDA_BYTES: usize = 24 << 10;

/// Everything that casts doubt on a result at one moment. It holds only sums, so its size does not
/// depend on the number of voters.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Facts {
    /// The affected voters. Each voter belongs under one kind of doubt.
    pub doubts: BTreeMap<Doubt, Weight>,
    /// The legal periods that were shortened.
    pub periods: Vec<ShortPeriod>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub incidents: Vec<Incident>,
    /// Whether a miscount was admitted and the paper has not been recounted since.
    pub miscount: bool,
    /// The ruling that the result stands despite these doubts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stands: Option<Stands>,
    /// How many rulings have corrected the result. A record with fewer is out of date.
    pub corrections: usize,
    /// A ruling has none of these last three fields. A [`super::Statement`] has all.
    #[serde(skip)]
    pub addenda: Vec<Addendum>,
    #[serde(skip)]
    pub early_end: Option<EarlyEnd>,
    #[serde(skip)]
    pub place_warnings: Vec<PlaceWarning>,
}

/// Why a voter's ballot may have been wrongly counted or wrongly left out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Doubt {
    /// The ballot was voided, and the voter has no counted vote.
    Voided,
    /// The voter's last ballot was voided, so an earlier one counts.
    Reverted,
    /// The ballot was lost in a restore, and the voter has no counted vote.
    Lost,
    /// The voter disowned an envelope and voted on a replacement paper, which settles the doubt.
    Replaced,
    /// An upheld objection names the voter, who has a counted vote.
    Challenged,
    /// An upheld objection names the voter, who has no counted vote.
    Excluded,
    /// The envelope was rejected, and nobody has successfully objected.
    Rejected,
    /// The paper ballot was handed out but never returned.
    Unreturned,
    /// Several valid envelopes came back in the voter's name, and one of them counts.
    Doubled,
    /// The paper ballot counts although nobody recorded handing it out.
    Unrecorded,
}

impl Doubt {
    /// Whether this doubt can hold up a result. Doubts about paper cannot without an objection, or
    /// any owner could delay a close result by keeping a ballot or returning two.
    pub const fn is_blocking(self) -> bool {
        matches!(
            self,
            Self::Voided | Self::Reverted | Self::Lost | Self::Challenged | Self::Excluded
        )
    }
}

/// A legal period that was shorter than the rules require.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ShortPeriod {
    pub period: Period,
    pub required_days: u16,
    /// Whether `required_days` counts working days instead of calendar days.
    pub working_days: bool,
    pub actual_ms: u64,
    pub reason: String,
}

/// A legal period that has a minimum length.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Period {
    Roll,
    Candidates,
    Notice,
    VoteWindow,
    ResultComment,
}

/// A ruling that leaves the result as it is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stands {
    /// The names of the people who ruled.
    pub by: Vec<String>,
    pub reason: String,
}

impl Facts {
    /// Adds voters to a kind of doubt.
    pub fn add(&mut self, doubt: Doubt, weight: Weight) {
        if weight != Weight::ZERO {
            let sum = self.doubts.entry(doubt).or_default();
            *sum = sum.saturating_plus(weight);
        }
    }

    /// Adds the voters whose ballot was voided and who did not vote again.
    pub fn add_voids(&mut self, history: &History, areas: &CredentialList) {
        let mut last_voided: HashMap<Encoding, (u64, Doubt)> = history
            .ballots
            .iter()
            .filter(|ballot| matches!(ballot.fate, Fate::Void(_)))
            .map(|ballot| (ballot.credential, (ballot.index, Doubt::Voided)))
            .collect();

        for paper in &history.papers {
            last_voided.remove(&paper.credential);
        }
        for ballot in history.counting() {
            if let Some((voided, _)) = last_voided.remove(&ballot.credential)
                && voided > ballot.index
            {
                last_voided.insert(ballot.credential, (voided, Doubt::Reverted));
            }
        }

        for (credential, (_, doubt)) in last_voided {
            if let Some((_, entry)) = areas.find(&credential) {
                self.add(doubt, Weight { people: 1, area: entry.weight });
            }
        }
    }

    /// Adds whatever these facts leave out of the `proven` ones, so that the service cannot hide
    /// what the record itself shows.
    pub(crate) fn include(&mut self, proven: &Self) {
        for (doubt, weight) in &proven.doubts {
            self.add(*doubt, weight.less(self.weight_of(*doubt)));
        }

        self.miscount |= proven.miscount;
        self.periods.retain(|own| proven.periods.iter().all(|other| other.period != own.period));
        self.periods.splice(..0, proven.periods.iter().cloned());

        self.incidents.retain(|own| !proven.incidents.contains(own));
        self.incidents.splice(..0, proven.incidents.iter().cloned());

        for addendum in &proven.addenda {
            if !self.addenda.iter().any(|own| own.covers(addendum)) {
                self.addenda.retain(|own| !addendum.covers(own));
                self.addenda.push(addendum.clone());
            }
        }
    }

    pub(super) fn weight_of(&self, doubt: Doubt) -> Weight {
        self.doubts.get(&doubt).copied().unwrap_or_default()
    }

    pub fn has_signed_ballots(&self) -> bool {
        self.addenda.contains(&Addendum::SignedBallots)
    }

    pub fn weigh_omitted(&self) -> Omitted {
        Addendum::weigh_omitted(&self.addenda)
    }

    /// Whether envelopes could have vanished from a box.
    pub fn are_boxes_unsafe(&self) -> bool {
        self.incidents.iter().any(|incident| {
            matches!(incident.kind, IncidentKind::BoxesUnchecked | IncidentKind::SealBroken)
        })
    }

    /// Adds up the counts of all incidents of one kind.
    pub(super) fn count(&self, kind: IncidentKind) -> u64 {
        let incidents = self.incidents.iter().filter(|incident| incident.kind == kind);
        incidents.map(|incident| u64::from(incident.count)).fold(0, u64::saturating_add)
    }

    /// Leaves out the addenda that would not fit into a log entry, because that would stop the
    /// count. An incident warns that they are missing.
    pub fn fit_addenda_into_log(&mut self) {
        let mut unlisted = 0_usize;
        while to_jcs(&self.addenda).is_ok_and(|json| json.len() > MAX_ADDENDA_BYTES) {
            let is_box = |one: &Addendum| matches!(one, Addendum::BoxAccepted { .. });
            let last = self.addenda.len().saturating_sub(1);
            self.addenda.remove(self.addenda.iter().rposition(is_box).unwrap_or(last));
            unlisted = unlisted.saturating_add(1);
        }
        self.incidents.extend(Incident::counted(IncidentKind::Unlisted, unlisted));
    }

    /// Encodes the facts as the reasons of one or two consecutive `state` entries.
    pub fn to_reasons(&self) -> Result<Vec<String>, JsonFault> {
        let mut reasons = vec![to_reason(TAG, self)?];
        if !self.addenda.is_empty() {
            reasons.push(to_reason(ADDENDA_TAG, &self.addenda)?);
        }
        Ok(reasons)
    }

    /// Whether a leaf could state facts in its reason. This is much faster than parsing it.
    pub fn may_be_in(leaf: &[u8]) -> bool {
        [TAG, ADDENDA_TAG].iter().any(|tag| memchr::memmem::find(leaf, tag.as_bytes()).is_some())
    }

    /// Whether an entry states facts as records up to version 3 do.
    pub(crate) fn are_in_reason(entry: &Entry) -> bool {
        matches!(entry, Entry::State { state, reason: Some(reason) }
            if *state != State::Cancelled && [TAG, ADDENDA_TAG].iter().any(|tag| reason.starts_with(tag)))
    }

    /// Updates the `latest` facts with whatever the next log entry states in its reason.
    pub fn update(latest: &mut Option<Self>, entry: &Entry) -> Result<(), JsonFault> {
        let Entry::State { state, reason: Some(reason) } = entry else { return Ok(()) };
        // Staff type the reason for a cancellation, so it could imitate a tag.
        if *state == State::Cancelled {
            return Ok(());
        }

        if let Some(json) = reason.strip_prefix(TAG) {
            *latest = Some(from_jcs(json.as_bytes())?);
        } else if let Some(json) = reason.strip_prefix(ADDENDA_TAG) {
            let addenda = Addendum::parse_list(json)?;
            if let Some(facts) = latest {
                facts.addenda = addenda;
            }
        }
        Ok(())
    }
}

fn to_reason(tag: &str, content: &impl Serialize) -> Result<String, JsonFault> {
    let json = to_jcs(content)?;
    if json.len() > MAX_BYTES {
        return Err(JsonFault::at(".", format!("the facts are longer than {MAX_BYTES} bytes")));
    }

    Ok(format!("{tag}{}", String::from_utf8_lossy(&json)))
}
