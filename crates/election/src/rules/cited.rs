//! Lists a rule set's rules and their sources for public display.

use serde_json::Value;

/// A rule.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cited {
    /// The rule's key, such as `roll_publish_days`.
    pub key: String,
    /// The value, with dates as strings.
    pub value: Value,
    /// `L`: read in the statute itself; `S`: from a secondary source; `A`: assumed.
    pub basis: String,
    /// The statute and article, the local rule, or the reason for an assumption.
    pub source: String,
}

/// Lists the rules in file order. Returns `None` if the text cannot be parsed.
pub fn cited(text: &str) -> Option<Vec<Cited>> {
    let table: toml::Table = text.parse().ok()?;
    let mut rules: Vec<Cited> =
        table.iter().filter_map(|(key, rule)| parse_rule(key, rule)).collect();
    let line = |key: &str| text.lines().position(|line| line.trim_end() == format!("[{key}]"));
    rules.sort_by_cached_key(|rule| line(&rule.key));
    Some(rules)
}

fn parse_rule(key: &str, rule: &toml::Value) -> Option<Cited> {
    let text = |name: &str| rule.get(name).and_then(toml::Value::as_str).map(str::to_owned);
    Some(Cited {
        key: key.to_owned(),
        value: json(rule.get("value")?),
        basis: text("basis")?,
        source: text("source")?,
    })
}

pub(super) fn json(value: &toml::Value) -> Value {
    match value {
        toml::Value::String(text) => Value::from(text.as_str()),
        toml::Value::Integer(number) => Value::from(*number),
        toml::Value::Boolean(flag) => Value::from(*flag),
        toml::Value::Array(values) => values.iter().map(json).collect(),
        toml::Value::Table(fields) => {
            fields.iter().map(|(name, value)| (name.clone(), json(value))).collect()
        }
        toml::Value::Datetime(date) => Value::from(date.to_string()),
        // No rule is a float.
        toml::Value::Float(_) => Value::Null,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::BuiltIn;

    #[test]
    fn lists_every_rule_with_its_source() {
        for set in BuiltIn::ALL {
            let rules = cited(set.text()).unwrap();
            assert_eq!(rules.first().unwrap().key, "chair_body");
            assert_eq!(rules.last().unwrap().key, "calendar");
            assert_eq!(rules.len(), 28);
            assert!(
                rules.iter().all(|rule| !rule.source.is_empty()
                    && matches!(rule.basis.as_str(), "L" | "S" | "A"))
            );
            let calendar = &rules.last().unwrap().value;
            assert_eq!(calendar["holidays"][0]["from"], "2026-01-01");
        }
    }
}
