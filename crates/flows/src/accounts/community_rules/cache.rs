//! A cache of parsed rule sets. Almost every request loads a poll, and parsing its rules each time
//! is wasted work.

use std::sync::LazyLock;

use yepiao_crypto::hash::Digest;
use yepiao_election::rules::RuleSet;

use crate::base::cache::{Cache, Cached};
use crate::{Faults, InternalError, ResultExt as _};

/// The cache holds about a thousand rule sets. Polls in one region usually share a rule set, but
/// each community can customise it.
const MAX_BYTES: u64 = 16 << 20;

/// Keyed by the digest of the rule set's text, so no entry can be out of date.
static CACHE: LazyLock<Cache> = LazyLock::new(|| Cache::new(MAX_BYTES));

struct ParsedRules {
    rules: RuleSet,
    text_len: usize,
}

impl Cached for ParsedRules {
    fn size_in_bytes(&self) -> usize {
        self.text_len.saturating_add(size_of::<Self>())
    }
}

/// Parses a poll's stored rule set. The result is cached.
pub(crate) fn parse_rules(text: &str) -> Result<RuleSet, InternalError> {
    let parse = || -> Result<ParsedRules, InternalError> {
        let rules = RuleSet::parse(text.as_bytes())
            .map_err(Faults)
            .or_internal("a poll without a sound rule set")?;
        Ok(ParsedRules { rules, text_len: text.len() })
    };
    Ok(CACHE.get_or_load(&Digest::of(text.as_bytes()).to_string(), parse)?.rules.clone())
}

#[cfg(test)]
mod tests {
    use yepiao_election::rules::BuiltIn;

    use super::*;

    #[test]
    fn cached_rules_match_freshly_parsed_rules() {
        for number in (0..3).chain(0..3) {
            let text = format!("# {number}\n{}", BuiltIn::National.text());
            assert_eq!(parse_rules(&text).unwrap(), RuleSet::parse(text.as_bytes()).unwrap());
        }
        assert!(parse_rules("id = 1").is_err());
    }
}
