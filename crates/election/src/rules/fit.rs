//! Chooses the oldest schema that can express a poll's rules.

use super::text::{SCHEMA_1_MAX_SEATS, narrow, widen};
use super::{Formation, RuleSet};
use crate::package::AgendaItem;

/// Rewrites a rule set in schema 1 if that decides `items` in the same way, and otherwise in
/// schema 2. Call it again whenever the items change.
pub fn fit_rules(text: &str, items: &[AgendaItem]) -> String {
    let wide = widen(text);
    let narrow = narrow(&wide);
    let Ok(wide_set) = RuleSet::parse(wide.as_bytes()) else { return text.to_owned() };

    let needs_wide = |item: &AgendaItem| match item {
        AgendaItem::Committee(election) => {
            let rules = wide_set.rules();
            let has_many_seats = election.seats.min(rules.seats.value.max) > SCHEMA_1_MAX_SEATS;
            has_many_seats
                || election.committee(rules, wide_set.formation())
                    != election.committee(rules, Formation::Minimum)
        }
        AgendaItem::Matter(_) | AgendaItem::Choice(_) => false,
    };
    let must_have_many_seats = wide_set.rules().seats.value.min > SCHEMA_1_MAX_SEATS;

    if must_have_many_seats || items.iter().any(needs_wide) { wide } else { narrow }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::package::{CommitteeItem, CommitteeVote, Scope};
    use crate::rules::{Adjustment, Basis, adjusted, find_place, list_places};

    fn election(scope: Scope, seats: u16) -> CommitteeItem {
        CommitteeItem {
            title: "选举".into(),
            text: String::new(),
            scope,
            seats,
            alternates: 0,
            vote: CommitteeVote::Each,
            candidates: Vec::new(),
        }
    }

    /// Returns the schema and the number of winners needed.
    fn fit(text: &str, scope: Scope, seats: u16) -> (u32, usize) {
        let item = election(scope, seats);
        let text = fit_rules(text, &[AgendaItem::Committee(item.clone())]);
        let set = RuleSet::parse(text.as_bytes()).unwrap();

        (set.rules().schema, item.committee(set.rules(), set.formation()).least)
    }

    #[test]
    fn schema_2_is_used_only_where_it_changes_something() {
        for (place, scope, seats, expected) in [
            ("national", Scope::Whole, 11, (1, 5)),
            ("tianjin", Scope::Whole, 11, (1, 5)),
            ("tianjin", Scope::Whole, 13, (2, 5)),
            ("beijing", Scope::Whole, 17, (2, 5)),
            ("zhejiang-hangzhou", Scope::Whole, 3, (1, 3)),
            ("zhejiang-hangzhou", Scope::Whole, 9, (1, 5)),
            ("zhejiang-hangzhou", Scope::Whole, 11, (2, 6)),
            ("guangdong-dongguan", Scope::Whole, 5, (1, 5)),
            ("guangdong-dongguan", Scope::Whole, 9, (2, 9)),
            ("guangdong-dongguan", Scope::Vacancies, 4, (1, 1)),
        ] {
            assert_eq!(fit(find_place(place).unwrap(), scope, seats), expected, "{place} {seats}");
        }
    }

    #[test]
    fn changing_the_items_back_restores_the_same_bytes() {
        for text in list_places() {
            let large = fit_rules(text, &[AgendaItem::Committee(election(Scope::Whole, 13))]);
            assert!(RuleSet::parse(large.as_bytes()).is_ok(), "{large}");
            assert_eq!(fit_rules(&large, &[]), text);
        }
    }

    #[test]
    fn a_choice_survives_while_the_poll_does_not_need_it() {
        let choice = Adjustment {
            key: "formation".into(),
            value: json!("all_seats"),
            basis: Basis::S,
            source: "议事规则第 9 条".into(),
        };
        let chosen = adjusted(&widen(find_place("national").unwrap()), &[choice]).unwrap();
        let without_election = fit_rules(&chosen, &[]);

        assert!(RuleSet::parse(without_election.as_bytes()).is_ok());
        assert_eq!(fit(&without_election, Scope::Whole, 7), (2, 7));
    }
}
