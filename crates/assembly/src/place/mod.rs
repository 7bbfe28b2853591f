//! What staff must know about a place before they hold a poll there.
//!
//! This is the `about` table of the files in `crates/election/places`. None of it is part of a
//! record. A place inherits each entry that its own file leaves out.

mod advice;

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

pub use advice::{Advice, Article, Check, LawText};
use serde::Deserialize;
use yepiao_election::language::Text;
use yepiao_election::rules::{RuleSet, Ruled, find_place, list_place_files, list_places};
use yepiao_enums::text_enum;

use crate::unsupported_place::UnsupportedPlace;

static PLACES: LazyLock<BTreeMap<&str, Place>> = LazyLock::new(|| {
    list_place_files().filter_map(|(id, files)| Some((id, parse(id, &files).ok()?))).collect()
});

/// The places whose rule sets refuse votes by phone. Parsing every rule set takes too long to repeat.
static PLATFORM_ONLY: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
    list_places()
        .filter_map(|text| RuleSet::parse(text.as_bytes()).ok())
        .filter(|set| !set.rules().takes_electronic_votes())
        .map(|set| set.rules().id.clone())
        .collect()
});

/// A province, a city, or the whole country. `docs/develop/places.md` describes each field.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Place {
    pub id: String,
    pub name: Text<String>,
    pub address: Vec<String>,
    /// Grows whenever existing communities must be told of a change here or in the province.
    pub revision: u16,
    /// What communities here stored while the place had no rule set.
    pub unsupported_place: Option<UnsupportedPlace>,
    pub texts: BTreeMap<String, LawText>,
    pub phone: Advice<PhoneLaw>,
    pub ballot: Advice<BallotLaw>,
    pub unusual: Advice<Option<()>>,
    pub tellers: Option<Ruled<Tellers>>,
    pub max_voting_days: Option<Ruled<MaxVotingDays>>,
    pub posts_choices: Option<Ruled<PostsChoices>>,
    /// Whether a first assembly exists only once it has adopted both its rules of procedure (议事规则)
    /// and its management covenant (管理规约).
    pub first_assembly_needs_rules: Option<Ruled<bool>>,
    /// Whether the law forbids counting silent owners with the majority (从多).
    pub forbids_second_tally: Option<Ruled<bool>>,
    /// The share of the seats, in percent, for which the law recommends alternates.
    pub alternates_percent: Option<Ruled<u8>>,
}

text_enum! {
    /// What the law says about voting by phone. Only a rule set's `channel` refuses such votes.
    pub enum PhoneLaw {
        /// No text that was read prescribes a platform.
        Allowed,
        /// A secondary source says that the official platform is compulsory.
        PlatformReported,
        /// The official platform is compulsory, or has priority.
        Platform,
    }
}

text_enum! {
    /// What the law says about secret ballots.
    pub enum BallotLaw {
        /// No text that was read asks for the voter's name.
        Secret,
        /// The law asks for named (记名) or real-name (实名) votes.
        Signed,
    }
}

/// How many owners must count the paper ballots.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Tellers {
    pub min: u8,
    pub max: Option<u8>,
}

/// How many days voting may last, including any extension.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MaxVotingDays {
    pub paper_only: u16,
    pub with_phones: u16,
}

/// When each flat's choice must be posted with the result.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PostsChoices {
    Always,
    FirstMeeting,
}

impl Place {
    /// Finds a place by its id, which is also the id of its rule set.
    pub fn find(id: &str) -> Option<&'static Self> {
        PLACES.get(id)
    }

    /// Lists all places by id, so that each city follows its province.
    pub fn list() -> impl Iterator<Item = &'static Self> {
        PLACES.values()
    }

    /// Finds the place that an address names, preferring a city to its province.
    pub fn find_by_address(address: &str) -> Option<&'static Self> {
        Self::list()
            .filter(|place| place.address.iter().any(|name| address.contains(name)))
            .max_by_key(|place| place.province().is_some())
    }

    pub fn find_unsupported(stored: UnsupportedPlace) -> Option<&'static Self> {
        Self::list().find(|place| place.unsupported_place == Some(stored))
    }

    /// The id of a city's province.
    pub fn province(&self) -> Option<&str> {
        self.id.split_once('-').map(|(province, _)| province)
    }

    /// Whether the place has a rule set.
    pub fn is_supported(&self) -> bool {
        find_place(&self.id).is_some()
    }

    /// The id of the rule set that communities here use.
    pub fn rules_id(&self) -> &str {
        if self.is_supported() { &self.id } else { "national" }
    }

    /// Whether the place's rule set accepts votes by phone.
    pub fn takes_phone_votes(&self) -> bool {
        !PLATFORM_ONLY.contains(self.id.as_str())
    }

    /// Whether new polls should use only paper, because the law prescribes the official platform.
    pub fn suggests_paper_only(&self) -> bool {
        self.phone.value == PhoneLaw::Platform
    }

    /// Returns a line of advice, followed by its articles and their dates.
    pub fn explain<T>(&self, advice: &Advice<T>) -> Text<String> {
        advice.explain(&self.texts)
    }

    /// Cites the articles of a line of advice in Chinese, as the source of a rule would.
    pub fn cite<T>(&self, advice: &Advice<T>) -> String {
        let [chinese, _] = advice.cite(&self.texts);
        chinese
    }

    /// Says which local texts the rules follow, or that none was read.
    pub fn describe_texts(&self) -> Text<String> {
        advice::describe_texts(&self.texts, self.is_supported())
    }
}

/// Merges the `about` tables of a place's files, which run from the national one to its own.
fn parse(id: &str, files: &[&str]) -> Result<Place, toml::de::Error> {
    let mut about = toml::Table::new();
    let mut texts = toml::Table::new();
    let mut revision: i64 = 0;

    for file in files {
        let Some(toml::Value::Table(mut own)) = file.parse::<toml::Table>()?.remove("about") else {
            continue;
        };
        if let Some(toml::Value::Table(own_texts)) = own.remove("texts") {
            texts.extend(own_texts);
        }
        let own_revision = own.get("revision").and_then(toml::Value::as_integer);
        revision = revision.saturating_add(own_revision.unwrap_or(0));

        about.extend(own);
    }

    about.insert("id".into(), id.into());
    about.insert("texts".into(), texts.into());
    about.insert("revision".into(), revision.into());
    about.try_into()
}
