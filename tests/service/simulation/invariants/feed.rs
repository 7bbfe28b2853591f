//! The event feed tells the same story as a poll's public page.

use serde_json::Value;

use crate::simulation::client::{Actor, items, text};
use crate::simulation::failure::Invariant::ViewsAgree;
use crate::simulation::run::Run;

/// The steps that have an event type of their own.
const STEPS: [(&str, &str); 7] = [
    ("publish_candidates", "candidates.published"),
    ("announce", "poll.announced"),
    ("open", "poll.opened"),
    ("close", "poll.closed"),
    ("publish_result", "result.published"),
    ("make_final", "result.final"),
    ("cancel", "poll.cancelled"),
];

impl Run<'_> {
    fn read_all(&self, actor: Actor, path: &str) -> Vec<Value> {
        let mut all = Vec::new();
        let mut query = String::new();
        loop {
            let page = self.client.get(actor, &format!("{path}?limit=200{query}"));
            ViewsAgree.require(page.is_ok(), "a list cannot be read", path);
            all.extend_from_slice(items(&page.body["items"]));

            let Some(next) = page.body["next"].as_str() else { return all };
            query = format!("&cursor={next}");
        }
    }

    pub(super) fn check_feed(&self) {
        let mut events = self.read_all(Actor::Operator, &self.community_path("/events"));
        events.retain(|event| event["data"]["poll"] == self.entered().id);
        let types: Vec<&str> = events.iter().map(|event| text(&event["type"])).collect();

        let steps = self.read_all(Actor::Visitor, &self.public_path("/steps"));
        let expected: Vec<&str> = steps
            .iter()
            .filter_map(|step| STEPS.iter().find(|(action, _)| step["action"] == *action))
            .map(|(_, kind)| *kind)
            .collect();
        let mut reported = types.clone();
        reported.retain(|kind| STEPS.iter().any(|(_, known)| known == kind));
        ViewsAgree.compare("the feed differs from the poll's steps", reported, expected);

        let count = |kind: &str| types.iter().filter(|one| **one == kind).count();
        let is_once = count("poll.quorum_reached") <= 1;
        ViewsAgree.require(is_once, "the quorum is reported twice", types.join(" "));

        let mut unpublished = types.iter().take_while(|kind| **kind != "result.published");
        let is_early = unpublished.any(|kind| kind.starts_with("result."));
        ViewsAgree.require(!is_early, "the feed tells of an unpublished result", types.join(" "));
    }
}
