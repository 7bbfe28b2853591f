//! Rulings that correct a signed result (protocol.md Part I, 21).
//!
//! A ruling contains the certificate that it supersedes, and the next certificate contains the
//! ruling's digest. The current certificate therefore signs every ruling and every earlier result.
//! No ruling adds or removes a ballot, so the trustees never decrypt again.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use yepiao_crypto::ed25519::{SigningKey, VerifyingKey};
use yepiao_crypto::hash::Digest;

use crate::certificate::{CountedItem, DecideFault, Decision, Totals};
use crate::disclosure::Facts;
use crate::jcs::{from_jcs, parse_lines, to_jcs, write_lines};
use crate::json::JsonFault;
use crate::jws::{self, JwsFault, Purpose};
use crate::log::opening::Opening;
use crate::package::Agenda;
use crate::paper::Sheet;
use crate::parameters::Election;
use crate::rules::RuleSet;
use crate::strike::Strike;
use crate::tally::ElectionResult;
use crate::text::{TextFault, check_line, check_text};

/// The maximum number of rulings on one poll.
pub const MAX_RULINGS: usize = 100;
/// The maximum length of a reason, in characters.
pub const MAX_REASON: usize = 1_000;
/// The maximum length of a name, an issuer or the number of an order, in characters.
pub const MAX_NAME: usize = 100;

/// A confirmed ruling that changes the result. It is one line of `rulings.jsonl`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ruling {
    pub remedy: Remedy,
    /// The names of the two or three people who made the ruling.
    pub by: Vec<String>,
    pub reason: String,
    /// When the ruling took effect, in Unix milliseconds.
    pub time: u64,
    /// The facts to disclose after this ruling.
    pub facts: Facts,
    /// The full text of the certificate that this ruling supersedes.
    pub superseded: String,
}

/// What a ruling does. Items are given by their positions, in ascending order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
pub enum Remedy {
    /// Replaces the paper tally sheet with another signed sheet.
    Recount { sheet: String },
    /// Annuls items by the team's decision.
    Annul { items: Vec<usize> },
    /// Annuls items by order of a court or an authority. `scan` is the digest of the order's scan.
    Order { items: Vec<usize>, issuer: String, number: String, scan: Digest },
    /// Revokes the annulment or order that has this position among the rulings.
    Revoke { ruling: usize },
}

impl Remedy {
    /// Returns the items that this remedy annuls, if it is an annulment or an order.
    pub(crate) fn annuls(&self) -> Option<&[usize]> {
        match self {
            Self::Annul { items } | Self::Order { items, .. } => Some(items),
            Self::Recount { .. } | Self::Revoke { .. } => None,
        }
    }
}

/// The parts of a counted poll that no ruling changes.
pub struct Basis<'a> {
    pub opening: &'a Opening,
    pub election: &'a Election,
    pub agenda: &'a Agenda,
    pub rules: &'a RuleSet,
    pub strikes: &'a [Strike],
    /// The decrypted totals by people.
    pub people: &'a ElectionResult,
    /// The decrypted totals by area.
    pub area: &'a ElectionResult,
    /// The original paper tally sheet.
    pub sheet: &'a Sheet,
}

/// Why a ruling is invalid.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum RulingError {
    #[error("expected 1 to {MAX_RULINGS} rulings")]
    Count,
    #[error("by: expected two or three different names")]
    Names,
    #[error("{field}: {fault}")]
    Text { field: &'static str, fault: TextFault },
    #[error("items: expected agenda items of this poll in ascending order")]
    Items,
    #[error("ruling: not an earlier annulment or order that is still in force")]
    NothingToRevoke,
    #[error("sheet: {0}")]
    Sheet(JwsFault),
    #[error("superseded: {0}")]
    Superseded(JwsFault),
    #[error("{0}")]
    Decide(#[from] DecideFault),
    #[error("{0}")]
    Json(#[from] JsonFault),
}

/// The payload of a certificate that follows a ruling.
#[derive(Serialize)]
pub(crate) struct Correction {
    #[serde(flatten)]
    pub(crate) decision: Decision,
    supersedes: Digest,
    ruling: Digest,
    annulled: BTreeSet<usize>,
    /// The sheet that the decision is based on.
    #[serde(skip)]
    pub(crate) sheet: Sheet,
}

impl Correction {
    /// Checks the last of the `rulings` and computes the result after it.
    pub(crate) fn of(
        basis: &Basis<'_>,
        original: &Decision,
        rulings: &[Ruling],
        open_sheet: fn(&[u8], &VerifyingKey) -> Result<Sheet, JwsFault>,
    ) -> Result<Self, RulingError> {
        let (last, earlier) = rulings.split_last().ok_or(RulingError::Count)?;
        if rulings.len() > MAX_RULINGS {
            return Err(RulingError::Count);
        }
        last.check(earlier, basis.agenda.items.len())?;

        let sheet = match find_last_recount(rulings) {
            Some(sheet) => open_sheet(sheet.as_bytes(), &basis.opening.keys.paper)
                .map_err(RulingError::Sheet)?,
            None => basis.sheet.clone(),
        };
        let totals = Totals {
            questions: &basis.election.parameters().questions,
            participation: &original.participation,
            people: basis.people,
            area: basis.area,
            paper: &sheet,
            blank: basis.rules.rules().blank_or_invalid.value,
        };
        let items = CountedItem::list(basis.agenda, basis.rules.rules(), basis.rules.formation());

        Ok(Self {
            decision: original.with_totals(&items, &totals, basis.strikes)?,
            supersedes: Digest::of(last.superseded.as_bytes()),
            ruling: Digest::of(&to_jcs(last)?),
            annulled: annulled_items(rulings),
            sheet,
        })
    }
}

impl Ruling {
    fn check(&self, earlier: &[Self], item_count: usize) -> Result<(), RulingError> {
        let names: BTreeSet<&String> = self.by.iter().collect();
        if names.len() != self.by.len() || !(2..=3).contains(&names.len()) {
            return Err(RulingError::Names);
        }
        self.by.iter().try_for_each(|name| check_name("by", name))?;

        let to_fault = |fault| RulingError::Text { field: "reason", fault };
        if self.reason.is_empty() {
            return Err(to_fault(TextFault::Empty));
        }
        check_text(&self.reason, MAX_REASON).map_err(to_fault)?;

        match &self.remedy {
            Remedy::Recount { .. } => Ok(()),
            Remedy::Annul { items } => check_items(items, item_count),
            Remedy::Order { items, issuer, number, .. } => {
                check_name("issuer", issuer)?;
                check_name("number", number)?;
                check_items(items, item_count)
            }
            Remedy::Revoke { ruling } => match earlier.get(*ruling).map(|other| &other.remedy) {
                Some(remedy) if remedy.annuls().is_some() && !is_revoked(earlier, *ruling) => {
                    Ok(())
                }
                _ => Err(RulingError::NothingToRevoke),
            },
        }
    }
}

fn check_name(field: &'static str, name: &str) -> Result<(), RulingError> {
    check_line(name, MAX_NAME).map_err(|fault| RulingError::Text { field, fault })
}

fn check_items(items: &[usize], item_count: usize) -> Result<(), RulingError> {
    let is_valid = items.is_sorted_by(|one, next| one < next)
        && items.last().is_some_and(|last| *last < item_count);
    if is_valid { Ok(()) } else { Err(RulingError::Items) }
}

fn is_revoked(rulings: &[Ruling], position: usize) -> bool {
    rulings.iter().any(|later| later.remedy == Remedy::Revoke { ruling: position })
}

fn find_last_recount(rulings: &[Ruling]) -> Option<&str> {
    rulings.iter().rev().find_map(|ruling| match &ruling.remedy {
        Remedy::Recount { sheet } => Some(sheet.as_str()),
        _ => None,
    })
}

/// Checks the last of the `rulings` and signs the certificate that follows from it. The caller
/// checks a recount's totals against the paper voters, as for any other sheet.
pub fn certify(
    basis: &Basis<'_>,
    rulings: &[Ruling],
    key: &SigningKey,
) -> Result<String, RulingError> {
    let first = rulings.first().ok_or(RulingError::Count)?;
    let original: Decision =
        jws::open(Purpose::Certificate, &key.verifying_key(), first.superseded.as_bytes())
            .map_err(RulingError::Superseded)?;

    let correction = Correction::of(basis, &original, rulings, Sheet::open)?;
    Ok(jws::sign(Purpose::Certificate, key, &correction)?)
}

/// Returns the positions of the items that are annulled after these rulings.
pub fn annulled_items(rulings: &[Ruling]) -> BTreeSet<usize> {
    let mut annulled = BTreeSet::new();
    for (position, ruling) in rulings.iter().enumerate() {
        if let Some(items) = ruling.remedy.annuls()
            && !is_revoked(rulings, position)
        {
            annulled.extend(items);
        }
    }
    annulled
}

/// Reads `rulings.jsonl` without checking the rulings against a poll.
pub fn parse(bytes: &[u8]) -> Result<Vec<Ruling>, JsonFault> {
    parse_lines(bytes, from_jcs)
}

/// Writes `rulings.jsonl`.
pub fn to_bytes(rulings: &[Ruling]) -> Result<Vec<u8>, JsonFault> {
    write_lines(rulings)
}
