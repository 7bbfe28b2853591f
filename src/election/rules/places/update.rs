//! Brings the rules of a draft up to a corrected rule set.

use super::{find_place, head};
use crate::election::rules::adjust::CHOSEN;
use crate::election::rules::{Adjustment, Basis, adjusted, cited};

/// Marks the guesses of an earlier rule set. The desk sends them back with every choice, but nobody chose them.
const GUESSED: &str = "; unread: ";

/// Rules that were made from an earlier rule set of the place `id`, made again from today's. Choices stay where the statute allows
/// them. `None` if they are up to date.
pub(crate) fn update_rules(text: &str, id: &str) -> Option<String> {
    let place = find_place(id).filter(|place| head(place) != head(text))?;
    let mut choices = list_choices(text)?;
    choices.retain(|choice| adjusted(place, std::slice::from_ref(choice)).is_ok());
    adjusted(place, &choices).ok()
}

/// The rules that were chosen for a poll. `None` if the text is not a rule set.
pub(crate) fn list_choices(text: &str) -> Option<Vec<Adjustment>> {
    let chosen = cited(text)?.into_iter().filter(|rule| text.contains(&format!("[{}]\n{CHOSEN}", rule.key)));
    let choices = chosen.filter(|rule| !rule.source.contains(GUESSED)).map(|rule| {
        let basis = if rule.basis == "S" { Basis::S } else { Basis::A };
        Adjustment { key: rule.key, value: rule.value, basis, source: rule.source }
    });
    Some(choices.collect())
}
