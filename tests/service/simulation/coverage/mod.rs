//! Measures which operations and which pairs of disturbances the simulation reaches.

mod operations;

use std::collections::{BTreeMap, BTreeSet};

use super::client::{Call, Stage};

#[derive(Default)]
struct Count {
    accepted: u32,
    refused: u32,
}

#[derive(Default)]
pub(crate) struct Coverage {
    counts: BTreeMap<&'static str, BTreeMap<Stage, Count>>,
    /// For each kind of disturbance, the kinds that have shared a plan with it.
    companions: BTreeMap<&'static str, BTreeSet<&'static str>>,
}

impl Coverage {
    /// Adds one election's requests and the kinds of disturbances in its plan.
    pub(crate) fn add(&mut self, calls: &[Call], disturbances: &[&'static str]) {
        for call in calls {
            let Some(id) = operations::find_id(&call.method, &call.path) else { continue };
            let count = self.counts.entry(id).or_default().entry(call.stage).or_default();

            if (200..300).contains(&call.status) {
                count.accepted += 1;
            } else {
                count.refused += 1;
            }
        }

        for kind in disturbances {
            self.companions.entry(kind).or_default().extend(disturbances);
        }
    }

    pub(crate) fn report(&self) -> String {
        let mut lines = vec!["Requests by operation and stage (accepted/refused):".to_owned()];
        for (id, stages) in &self.counts {
            let cells: Vec<_> = stages
                .iter()
                .map(|(stage, count)| format!("{stage:?} {}/{}", count.accepted, count.refused))
                .collect();
            lines.push(format!("  {id}: {}", cells.join(", ")));
        }

        lines.push("Disturbances that never shared a plan:".to_owned());
        for (kind, companions) in &self.companions {
            let later_kinds = self.companions.keys().copied().filter(|other| other > kind);
            let unmet: Vec<_> = later_kinds.filter(|other| !companions.contains(other)).collect();
            if !unmet.is_empty() {
                lines.push(format!("  {kind}: {}", unmet.join(", ")));
            }
        }

        let succeeded = operations::state_changing().filter(|id| self.has_succeeded(id)).count();
        lines.push(format!("State-changing operations that succeeded: {succeeded}"));
        lines.push(format!("Listed operations that never succeeded: {:?}", self.missing()));
        lines.join("\n")
    }

    /// Checks the lists in [`operations`] against a long run.
    pub(crate) fn assert_complete(&self) {
        let missing = self.missing();
        assert!(missing.is_empty(), "listed as simulated, but never succeeded: {missing:?}");

        let is_exempt = |id: &&str| !operations::simulated().any(|listed| listed == *id);
        let succeeded = self.counts.keys().copied().filter(|id| self.has_succeeded(id));
        let unlisted: Vec<_> = succeeded.filter(is_exempt).collect();
        assert!(unlisted.is_empty(), "succeeded, but not listed as simulated: {unlisted:?}");
    }

    fn has_succeeded(&self, id: &str) -> bool {
        self.counts.get(id).is_some_and(|stages| stages.values().any(|count| count.accepted > 0))
    }

    fn missing(&self) -> Vec<&'static str> {
        operations::simulated().filter(|id| !self.has_succeeded(id)).collect()
    }
}

#[test]
fn a_refused_request_does_not_cover_its_operation() {
    let cancel = |status, stage| Call {
        method: "POST".to_owned(),
        path: "/api/v1/communities/c/polls/p/cancel?lang=en".to_owned(),
        status,
        stage,
    };
    let mut coverage = Coverage::default();

    coverage.add(&[cancel(409, Stage::Final)], &[]);
    assert!(coverage.missing().contains(&"polls_cancel"));

    coverage.add(&[cancel(200, Stage::Draft)], &[]);
    assert!(!coverage.missing().contains(&"polls_cancel"));
    assert!(coverage.report().contains("polls_cancel: Draft 1/0, Final 0/1\n"));
}

#[test]
fn the_report_names_the_disturbances_that_never_met() {
    let mut coverage = Coverage::default();
    coverage.add(&[], &["restart", "sale"]);
    coverage.add(&[], &["sale", "order"]);

    assert!(coverage.report().contains("never shared a plan:\n  order: restart\nState-changing"));
}
