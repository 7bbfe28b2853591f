//! A community's rules of procedure (议事规则), stored as changes to its jurisdiction's rule set. Every
//! new poll starts with its own copy, so saving the rules does not affect existing polls.

mod cache;
mod changes;
pub mod holidays;
mod region;

pub(crate) use cache::parse_rules;
pub(crate) use changes::apply_changes;
pub(crate) use region::{built_in_rules, holiday_table_error, load_region_rules, rules_for_region};
use serde_json::Value;
use yepiao_election::rules::{Adjustment, Basis, cited, find_place, list_choices};
use yepiao_store::accounts::community;
use yepiao_store::accounts::community_rule;

use crate::accounts::audit::Action as Entry;
use crate::accounts::committee;
use crate::accounts::prelude::*;

const CHANGES_COLUMN: &str = "community_rules.changes";
/// Communities do not choose their holidays, and a saved table would hide those of later years.
const CALENDAR: &str = "calendar";

/// An [`Adjustment`] as it is stored.
#[derive(Serialize, Deserialize)]
struct SavedChange {
    key: String,
    value: Value,
    basis: Basis,
    source: String,
}

/// The rules from which a new poll starts.
pub struct StartingRules {
    /// The text of `rules.toml`.
    pub text: String,
    /// The differences from the jurisdiction's rules.
    pub changes: Vec<Adjustment>,
    /// The changes that were dropped because the jurisdiction's rules no longer allow them.
    pub dropped: Vec<Adjustment>,
    /// Whether the changes come from the community's saved rules.
    pub is_saved: bool,
}

/// Returns the rules for a new poll. A community without saved rules keeps the choices in
/// `last_rules`, the rule set of the poll that the new one is based on.
pub fn load_starting_rules(
    ctx: &mut Context<'_>,
    community: &Community,
    last_rules: Option<&str>,
) -> Result<StartingRules> {
    let base = rules_for_region(ctx, &community.rules)?;
    let saved = find_saved(ctx, community)?;
    let is_saved = saved.is_some();

    let last_rules = last_rules
        .filter(|text| parse_rules(text).is_ok_and(|last| last.rules().id == community.rules));
    let wanted = saved.or_else(|| list_choices(last_rules?)).unwrap_or_default();
    Ok(StartingRules { is_saved, ..apply_allowed(base, wanted)? })
}

/// Rebuilds a draft's rules for another place, keeping the choices that its law allows.
pub(crate) fn move_rules(ctx: &mut Context<'_>, text: &str, place: &str) -> Result<String> {
    let earlier_base = rules_for_region(ctx, &parse_rules(text)?.rules().id)?;
    let choices = keep_differences(&earlier_base, list_choices(text).unwrap_or_default())?;
    Ok(apply_allowed(rules_for_region(ctx, place)?, choices)?.text)
}

/// Applies as many of the changes as the jurisdiction's rules allow.
fn apply_allowed(base: String, wanted: Vec<Adjustment>) -> Result<StartingRules> {
    let mut rules =
        StartingRules { text: base, changes: Vec::new(), dropped: Vec::new(), is_saved: false };
    if wanted.is_empty() {
        return Ok(rules);
    }
    let wanted = keep_differences(&rules.text, wanted)?;

    // Some changes are valid only together.
    if let Ok(text) = apply_changes(&rules.text, &wanted) {
        return Ok(StartingRules { text, changes: wanted, ..rules });
    }

    for change in wanted {
        if let Ok(text) = apply_changes(&rules.text, std::slice::from_ref(&change)) {
            rules.text = text;
            rules.changes.push(change);
        } else {
            rules.dropped.push(change);
        }
    }
    Ok(rules)
}

/// Whether a new poll of the community counts parking spaces as area. A roll has to be counted in
/// the same way.
pub(crate) fn counts_parking(ctx: &mut Context<'_>, community: &Community) -> Result<bool> {
    let text = load_starting_rules(ctx, community, None)?.text;
    Ok(parse_rules(&text)?.rules().parking_as_area.value)
}

/// Returns for how many years the law of a place requires ballots to be kept after a result.
pub(crate) fn find_retention_years(place: &str) -> Result<i64> {
    let Some(text) = find_place(place) else { return Ok(0) };
    Ok(parse_rules(text)?.rules().retention_years.value.after_result.into())
}

/// Saves the community's rules, unless somebody else changed the community since `version`. The
/// rules share its version, because they also depend on its place.
pub fn save_community_rules(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    version: i64,
    changes: Vec<Adjustment>,
) -> Result<()> {
    if !community::lock(ctx.conn, access.community())? {
        return Err(Error::NotFound);
    }
    committee::check_not_under_recall(ctx, access)?;

    let community = Community { version, ..communities::get(ctx, access)? };
    if !community::update(ctx.conn, &community)? {
        return Err(Refusal::Stale.into());
    }

    let base = rules_for_region(ctx, &community.rules)?;
    apply_changes(&base, &changes)?;

    let to_saved = |Adjustment { key, value, basis, source }: Adjustment| SavedChange {
        key,
        value,
        basis,
        source,
    };
    let saved: Vec<SavedChange> =
        keep_differences(&base, changes)?.into_iter().map(to_saved).collect();
    community_rule::set(ctx.conn, &community.id, &column::to_json(CHANGES_COLUMN, &saved)?)?;

    let keys: Vec<&str> = saved.iter().map(|change| change.key.as_str()).collect();
    let details = [("chosen", keys.into())];
    audit::record_in_community(ctx, access, Entry::CommunityChanged, &community.id, &details)
}

/// Loads the saved changes. A rehearsal without any inherits those of its real community.
fn find_saved(ctx: &mut Context<'_>, community: &Community) -> Result<Option<Vec<Adjustment>>> {
    for id in std::iter::once(&community.id).chain(&community.rehearsal_of) {
        if let Some(text) = community_rule::find(ctx.conn, id)? {
            let saved: Vec<SavedChange> = column::from_json(CHANGES_COLUMN, &text)?;
            let to_change = |SavedChange { key, value, basis, source }: SavedChange| Adjustment {
                key,
                value,
                basis,
                source,
            };
            return Ok(Some(saved.into_iter().map(to_change).collect()));
        }
    }
    Ok(None)
}

/// Drops changes that merely repeat the jurisdiction's rules, so that later corrections to those
/// rules apply to the community.
fn keep_differences(base: &str, mut changes: Vec<Adjustment>) -> Result<Vec<Adjustment>> {
    let rules = cited(base).ok_or(InternalError::Bug("a built-in rule set cannot be parsed"))?;
    changes.retain(|change| {
        let mut same_values =
            rules.iter().filter(|rule| rule.key == change.key && rule.value == change.value);
        change.key != CALENDAR
            && !same_values.any(|rule| rule.basis == "L" || rule.source == change.source)
    });
    Ok(changes)
}
