//! A complete rule set with its digest.

use std::fmt::Display;

use serde::{Deserialize, Deserializer};
use toml::de::{DeTable, ValueDeserializer};
use yepiao_crypto::hash::Digest;

use super::calendar::Calendar;
use super::check;
use super::formation::Formation;
use super::values::{
    Alternates, Basis, BlankBallots, ChairBody, Channel, Conflict, Extension, Identification,
    LiveTurnout, MergeOwner, NonResponse, Period, ProxyBan, Ranking, Retention, Revote, Ruled,
    Seats, TieRule, Window,
};
use crate::package::CommitteeVote;

/// All rules, each with its source. Every key is required, and unknown keys are rejected.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rules {
    /// The schema version. Schema 2 adds `formation`.
    pub schema: u32,
    /// Short name, e.g. `jilin-changchun`.
    pub id: String,
    /// The display name.
    pub name: String,
    /// Who chairs the preparatory group.
    pub chair_body: Ruled<ChairBody>,
    /// The time limit for the preparatory group's work.
    pub prep_limit_days: Ruled<Period>,
    /// The minimum display period of the roll.
    pub roll_publish_days: Ruled<Period>,
    /// The minimum display period of the candidates. It restarts if the list changes.
    pub candidate_publish_days: Ruled<Period>,
    /// The minimum notice period for the meeting.
    pub notice_days: Ruled<Period>,
    /// How long the vote is open.
    pub vote_window_days: Ruled<Window>,
    /// How long voting may be extended.
    pub extension: Ruled<Extension>,
    /// The time limit for publishing the result after the count.
    pub result_publish_days: Ruled<Period>,
    /// The minimum period for comments on the result.
    pub result_comment_days: Ruled<Period>,
    /// The time limit for filing the result (备案).
    pub filing_days: Ruled<Period>,
    /// Seats of the committee.
    pub seats: Ruled<Seats>,
    /// Alternates of the committee.
    pub alternates: Ruled<Alternates>,
    /// The voting method for candidates.
    pub candidate_vote: Ruled<CommitteeVote>,
    /// How candidates with a majority are ranked.
    pub ranking: Ruled<Ranking>,
    /// How a tie is decided.
    pub tie: Ruled<TieRule>,
    /// How owners who did not vote are counted.
    pub non_response: Ruled<NonResponse>,
    /// Whether blank and invalid ballots count towards turnout.
    pub blank_or_invalid: Ruled<BlankBallots>,
    /// Whether parking counts as area.
    pub parking_as_area: Ruled<bool>,
    /// How right holders are grouped into voters.
    pub merge_owner: Ruled<MergeOwner>,
    /// Where votes may be cast.
    pub channel: Ruled<Channel>,
    /// Which ballot counts if someone votes both electronically and on paper.
    pub conflict: Ruled<Conflict>,
    /// Whether voting again is possible.
    pub revote: Ruled<Revote>,
    /// The maximum number of owners per proxy.
    pub proxy_cap: Ruled<u16>,
    /// Who may not be proxy.
    pub proxy_ban: Ruled<ProxyBan>,
    /// How a voter may prove who they are.
    pub identity_level: Ruled<Vec<Identification>>,
    /// What is shown during the vote.
    pub live_turnout: Ruled<LiveTurnout>,
    /// How long the record is kept.
    pub retention_years: Ruled<Retention>,
    /// Time zone, working days and holidays.
    pub calendar: Ruled<Calendar>,
}

impl Rules {
    /// Whether votes may be cast electronically here, and not only on the government's platform.
    pub const fn takes_electronic_votes(&self) -> bool {
        matches!(self.channel.value, Channel::ElectronicAndPaper)
    }
}

/// Why a rule set is invalid.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{key}: {reason}")]
pub struct RulesFault {
    /// The path of the invalid key, or `.` for the whole document.
    pub key: String,
    /// What is wrong, and what would be allowed.
    pub reason: String,
}

impl RulesFault {
    pub(super) fn new(key: impl Into<String>, reason: impl Into<String>) -> Self {
        Self { key: key.into(), reason: reason.into() }
    }
}

/// A rule set and the digest of its text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RuleSet {
    rules: Rules,
    /// Missing in schema 1.
    formation: Option<Ruled<Formation>>,
    digest: Digest,
}

impl RuleSet {
    /// Parses the exact bytes of a `rules.toml`. If the file is well formed but invalid, returns
    /// all of its faults.
    pub fn parse(bytes: &[u8]) -> Result<Self, Vec<RulesFault>> {
        let set = Self::read(bytes).map_err(|fault| vec![fault])?;
        let mut faults = check::faults(&set.rules);
        if set.formation.as_ref().is_some_and(|rule| rule.source.trim().is_empty()) {
            faults.push(RulesFault::new("formation.source", "must not be empty"));
        }
        if faults.is_empty() { Ok(set) } else { Err(faults) }
    }

    /// Reads a rule set without checking its values.
    fn read(bytes: &[u8]) -> Result<Self, RulesFault> {
        let digest = Digest::of(bytes);
        let mut document = DeTable::parse(read_text(bytes)?).map_err(syntax_fault)?;
        let table = document.get_mut();
        let schema = table.get("schema").cloned().map(ValueDeserializer::from);
        match schema.and_then(|schema| i64::deserialize(schema).ok()) {
            None | Some(1) => {
                let rules = deserialize(toml::Deserializer::from(document), "")?;
                Ok(Self { rules, formation: None, digest })
            }
            Some(2) => {
                let formation = table.remove("formation").map(ValueDeserializer::from);
                let rules = deserialize(toml::Deserializer::from(document), "")?;
                let missing = || RulesFault::new(".", "missing field `formation`");
                let formation = deserialize(formation.ok_or_else(missing)?, "formation.")?;
                Ok(Self { rules, formation: Some(formation), digest })
            }
            Some(_) => Err(RulesFault::new("schema", "only 1 and 2 are supported")),
        }
    }

    /// How many winners make a committee.
    pub const fn formation(&self) -> Formation {
        match &self.formation {
            Some(rule) => rule.value,
            None => Formation::Minimum,
        }
    }

    /// The keys of the rules that are assumptions. These must never be presented as law.
    pub(crate) fn list_assumed(&self) -> Vec<&'static str> {
        let grounds = check::grounds(&self.rules).into_iter();
        let assumed = grounds.filter(|(_, basis, _)| *basis == Basis::A);
        let mut keys: Vec<&str> = assumed.map(|(key, ..)| key).collect();
        if self.formation.as_ref().is_some_and(|rule| rule.basis == Basis::A) {
            keys.push("formation");
        }
        keys
    }

    /// The values.
    pub const fn rules(&self) -> &Rules {
        &self.rules
    }

    /// SHA-256 of the exact bytes.
    pub const fn digest(&self) -> Digest {
        self.digest
    }
}

pub(super) fn syntax_fault(error: impl Display) -> RulesFault {
    RulesFault::new(".", error.to_string().trim_end())
}

pub(super) fn read_text(bytes: &[u8]) -> Result<&str, RulesFault> {
    std::str::from_utf8(bytes).map_err(|error| RulesFault::new(".", format!("not UTF-8: {error}")))
}

/// Reads a part of a rule set. `prefix` is the path to that part.
pub(super) fn deserialize<'de, T: Deserialize<'de>>(
    part: impl Deserializer<'de, Error = toml::de::Error>,
    prefix: &str,
) -> Result<T, RulesFault> {
    serde_path_to_error::deserialize(part).map_err(|error| {
        let key = format!("{prefix}{}", error.path());
        let reason = check::reason(&key, error.inner().message());
        RulesFault { key, reason }
    })
}

/// Two of the built-in rule sets. The service looks up other jurisdictions by ID.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BuiltIn {
    /// National law, and defaults where it is silent.
    National,
    /// Changchun, Jilin Province.
    JilinChangchun,
}

impl BuiltIn {
    /// Both variants.
    pub const ALL: [Self; 2] = [Self::National, Self::JilinChangchun];

    /// The TOML text, which is hashed and copied into the record unchanged.
    pub fn text(self) -> &'static str {
        match self {
            Self::National => include_str!("national.toml"),
            Self::JilinChangchun => super::find_place("jilin-changchun").unwrap_or_default(),
        }
    }
}
