//! A complete rule set with its digest.

use serde::Deserialize;
use yepiao_crypto::hash::Digest;

use super::calendar::Calendar;
use super::check;
use super::values::{
    Alternates, Basis, BlankBallots, CandidateVote, ChairBody, Channel, Conflict, Extension,
    Identification, LiveTurnout, MergeOwner, NonResponse, Period, ProxyBan, Ranking, Retention,
    Revote, Ruled, Seats, TieRule, Window,
};

/// All rules, each with its source. Every key is required, and unknown keys are rejected.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rules {
    /// The schema version, which must be 1.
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
    pub candidate_vote: Ruled<CandidateVote>,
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
    /// The keys of the rules that are assumptions. These must never be presented as law.
    pub fn assumed(&self) -> Vec<&'static str> {
        let grounds = check::grounds(self).into_iter();
        grounds.filter(|(_, basis, _)| *basis == Basis::A).map(|(key, ..)| key).collect()
    }

    /// Whether votes may be cast electronically here, and not only on the government's platform.
    #[doc(hidden)]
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

/// A rule set and the digest of its text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RuleSet {
    rules: Rules,
    digest: Digest,
}

impl RuleSet {
    /// Parses the exact bytes of a `rules.toml`. If the file is well formed but invalid, returns
    /// all of its faults.
    pub fn parse(bytes: &[u8]) -> Result<Self, Vec<RulesFault>> {
        let document_fault = |reason: String| vec![RulesFault { key: ".".into(), reason }];
        let text = std::str::from_utf8(bytes)
            .map_err(|error| document_fault(format!("not UTF-8: {error}")))?;
        let document = toml::Deserializer::parse(text)
            .map_err(|error| document_fault(error.to_string().trim_end().to_owned()))?;
        let rules: Rules = serde_path_to_error::deserialize(document).map_err(|error| {
            let key = error.path().to_string();
            let reason = check::reason(&key, error.inner().message());
            vec![RulesFault { key, reason }]
        })?;

        let faults = check::faults(&rules);
        if faults.is_empty() { Ok(Self { rules, digest: Digest::of(bytes) }) } else { Err(faults) }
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
    pub const fn text(self) -> &'static str {
        match self {
            Self::National => include_str!("national.toml"),
            Self::JilinChangchun => include_str!("jilin-changchun.toml"),
        }
    }
}
