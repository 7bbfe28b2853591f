//! Applies a community's or a poll's changes to a rule set, and explains any that are not allowed.

use yepiao_assembly::place::Place;
use yepiao_election::language::Text;
use yepiao_election::rules::{
    AdjustFault, Adjustment, Latitude, NonResponse, RuleSet, Rules, RulesFault, adjusted, cited,
};

use crate::{Error, InternalError, InvalidField, Result};

/// Maximum number of rule changes in one request. It is high enough to change every rule.
const MAX_CHANGES: usize = 100;

/// Returns the text of the changed rules. Errors point to entries of `/changes`.
pub(crate) fn apply_changes(base_rules: &str, changes: &[Adjustment]) -> Result<String> {
    if changes.len() > MAX_CHANGES {
        return Err(Error::field("/changes", "too_long", ["太多", "too many"]));
    }

    let text = adjusted(base_rules, changes)
        .map_err(|fault| adjustment_error(&fault, base_rules, changes))?;
    let set = RuleSet::parse(text.as_bytes()).map_err(|faults| rules_error(&faults, changes))?;
    check_second_tally(set.rules(), changes)?;
    Ok(text)
}

/// Refuses to count silent owners with the majority (从多) where local law forbids it.
fn check_second_tally(rules: &Rules, changes: &[Adjustment]) -> Result<()> {
    let ban = Place::find(&rules.id).and_then(|place| place.forbids_second_tally.as_ref());
    let is_chosen = rules.non_response.value == NonResponse::FollowsMajority;
    let Some(ban) = ban.filter(|ban| ban.value && is_chosen) else { return Ok(()) };

    let index = changes.iter().position(|change| change.key == "non_response").unwrap_or(0);
    let source = &ban.source;
    let messages = [
        format!("当地不允许把没有表决的业主计入多数。依据：{source}"),
        format!("local law forbids counting silent owners with the majority; see {source}"),
    ];
    Err(Error::field(format!("/changes/{index}/key"), "fixed_by_law", messages))
}

fn adjustment_error(fault: &AdjustFault, base_rules: &str, changes: &[Adjustment]) -> Error {
    let messages = |chinese: &str| [chinese.to_owned(), fault.to_string()];
    match fault {
        AdjustFault::Unknown(index) => {
            Error::field(format!("/changes/{index}/key"), "unknown", messages("没有这条规则"))
        }
        AdjustFault::Fixed(index) => {
            let key = changes.get(*index).map_or("", |change| change.key.as_str());
            let messages = explain_statute(base_rules, key);
            Error::field(format!("/changes/{index}/key"), "fixed_by_law", messages)
        }
        AdjustFault::Twice(index) => {
            Error::field(format!("/changes/{index}/key"), "same_as", messages("这条规则写了两遍"))
        }
        AdjustFault::Value(index) => Error::field(
            format!("/changes/{index}/value"),
            "malformed",
            messages("规则里没有这样的值"),
        ),
        AdjustFault::Profile => InternalError::Bug("a built-in rule set cannot be parsed").into(),
    }
}

/// Explains which values the statute allows for a rule, and cites the source.
fn explain_statute(base_rules: &str, key: &str) -> Text<String> {
    let rule = cited(base_rules).into_iter().flatten().find(|rule| rule.key == key);
    let (value, source) = rule.map_or_default(|rule| (rule.value, rule.source));
    let number = value.get("count").unwrap_or(&value);

    let (chinese, english) = match Latitude::new(key) {
        Latitude::Longer => (
            format!("法律规定至少 {number} 天，只能延长，不能缩短"),
            format!("the law requires at least {number} days"),
        ),
        Latitude::Shorter => (
            format!("法律规定最多 {number} 天（自然天），只能缩短，不能延长"),
            format!("the law allows at most {number} calendar days"),
        ),
        Latitude::FewerPrincipals => {
            (format!("法律规定最多 {number} 户"), format!("the law allows at most {number}"))
        }
        Latitude::SeatsWithin | Latitude::MoreWinners | Latitude::FewerAlternates => {
            ("只能在法律规定的范围里选".into(), "this is outside what the law allows".into())
        }
        Latitude::OfficialPlatform | Latitude::SecondTally | Latitude::Fixed => {
            ("法律已有规定，不能另选".into(), "this rule is fixed by law".into())
        }
    };

    [format!("{chinese}。依据：{source}"), format!("{english}; see {source}")]
}

/// Converts rule set faults to field errors that point to the chosen variants.
fn rules_error(faults: &[RulesFault], changes: &[Adjustment]) -> Error {
    let to_field_error = |fault: &RulesFault| {
        let (key, rest) = fault.key.split_once('.').unwrap_or((&fault.key, ""));
        let index = changes.iter().position(|change| change.key == key);
        let rest = rest.replace('[', "/").replace(']', "").replace('.', "/");
        let pointer = match index {
            Some(index) if rest.is_empty() => format!("/changes/{index}"),
            Some(index) => format!("/changes/{index}/{rest}"),
            None => "/changes".to_owned(),
        };
        InvalidField {
            pointer,
            code: "not_allowed",
            messages: [format!("不允许：{}", fault.reason), fault.reason.clone()],
        }
    };

    Error::InvalidFields(faults.iter().map(to_field_error).collect())
}
