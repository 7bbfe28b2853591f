//! The public learns no exact area of a secret ballot, and both editions state the same result.

use serde_json::Value;

use crate::simulation::client::{Actor, items};
use crate::simulation::failure::Invariant::{BallotIsSecret, ViewsAgree};
use crate::simulation::plan::Ballot;
use crate::simulation::run::Run;
use crate::support::masking::unpack;

/// The areas that a secret ballot's certificate may state, as JSON pointers.
const PUBLIC_TOTALS: [&str; 4] = [
    "/participation/entitled/area",
    "/participation/took_part/area",
    "/roll/with_parking/area",
    "/roll/without_parking/area",
];

/// Returns the number in every field named `area`, however deeply its JSON is quoted.
fn list_areas(text: &str) -> Vec<u64> {
    let text = text.replace('\\', "");
    let numbers = text.split(r#""area":"#).skip(1);

    numbers
        .filter_map(|rest| rest.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok())
        .collect()
}

impl Run<'_> {
    pub(super) fn check_secrecy(&self, result: &Value) {
        let is_secret = self.setting.ballot == Ballot::Secret;
        let edition = if is_secret { "public" } else { "full" };
        BallotIsSecret.compare("the edition is wrong", result["edition"].as_str(), Some(edition));
        if !is_secret {
            return;
        }

        let allowed = PUBLIC_TOTALS.map(|total| result["certified"].pointer(total)?.as_u64());
        let mut files = unpack("record", &self.download_record());
        files.retain(|(name, _)| name != "record roll.json");
        files.push(("result".to_owned(), result.to_string()));

        for (name, text) in files {
            let is_exact = name == "record area.bel" || name.starts_with("record exact/");
            BallotIsSecret.require(!is_exact, "the public record has an exact file", &name);

            let leak = list_areas(&text).into_iter().find(|area| !allowed.contains(&Some(*area)));
            BallotIsSecret.compare(&format!("{name} has an exact area"), leak, None);
        }
    }

    /// A look is logged as the chair's act, so call this only once staff have finished.
    pub(super) fn read_exact_result(&self) -> Value {
        let exact = self.read(Actor::Chair, "/result");
        ViewsAgree.require(exact["edition"] == "full", "the chair has no exact result", &exact);
        exact
    }

    pub(super) fn check_editions_agree(&mut self, public: &Value, exact: &Value) {
        let report = self.verify_full_record();
        ViewsAgree.compare("the record is not full", report["edition"].as_str(), Some("full"));

        for field in ["/certificate_digest", "/disclosure/level", "/disclosure/items_in_doubt"] {
            ViewsAgree.compare("the editions differ", public.pointer(field), exact.pointer(field));
        }

        for (position, item) in items(&exact["certified"]["items"]).iter().enumerate() {
            for field in ["options", "readings", "elected"] {
                let verified = &report["items"][position][field];
                ViewsAgree.compare("the full record has other figures", verified, &item[field]);
            }

            let summaries = [public, exact].map(|result| summarise(result, position));
            ViewsAgree.compare("the editions differ", &summaries[0], &summaries[1]);
        }
    }
}

/// Returns an item's outcome and head counts.
fn summarise(result: &Value, position: usize) -> Vec<&Value> {
    let outcome = &result["items"][position];
    let item = &result["certified"]["items"][position];

    let head_counts = items(&item["options"]).iter().map(|option| &option["both"]["people"]);
    let decided = [&outcome["status"], &outcome["winners"], &item["alternates"], &item["run_off"]];
    decided.into_iter().chain(head_counts).collect()
}
