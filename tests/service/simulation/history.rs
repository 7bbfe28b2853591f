//! Writes down how the committee changes, so that `diff` can compare two versions of the service.
//! It leaves out ids, and all dates but those of the term.

use std::fs;
use std::path::PathBuf;

use serde_json::Value;

use super::client::{Stage, items, text};
use super::failure::Failure;
use super::plan::Plan;
use super::read_option;
use super::run::Run;

pub(super) struct History {
    folder: PathBuf,
    lines: Vec<String>,
    /// The committee as it was last written down.
    committee: String,
}

impl History {
    pub(super) fn begin_if_wanted() -> Option<Self> {
        let folder = read_option("YEPIAO_HISTORY")?.into();

        Some(Self { folder, lines: Vec::new(), committee: String::new() })
    }

    pub(super) fn note(&mut self, line: String) {
        self.lines.push(line);
    }

    pub(super) fn save(&self, label: &str, plan: &Plan, failure: Option<&Failure>) {
        let verdict = failure.map_or("ok".to_owned(), |one| format!("FAILED {}", one.headline()));
        let name = label.trim_end_matches(".txt").replace(' ', "-");
        let content = format!("{plan}\n{}\n{verdict}\n", self.lines.join("\n"));

        fs::create_dir_all(&self.folder).unwrap();
        fs::write(self.folder.join(name + ".txt"), content).unwrap();
    }
}

impl Run<'_> {
    pub(super) fn note_committee(&mut self, stage: Stage) {
        let Some(mut history) = self.history.take() else { return };

        let committee = self.describe_term(&self.read_term());
        if committee != history.committee {
            history.note(format!("poll {}, {stage:?}: {committee}", self.focus));
            history.committee = committee;
        }
        self.history = Some(history);
    }

    fn describe_term(&self, term: &Value) -> String {
        let Some(seats) = term["seats"].as_u64() else { return "no committee".to_owned() };
        let outlook = &term["outlook"];

        let mut line = format!(
            "term {} from {} to {}, {seats} seats, {} vacant, {} tied",
            term["number"],
            text(&term["starts_on"]),
            text(&term["ends_on"]),
            outlook["vacancies"],
            Self::count_reserved_seats(term),
        );
        if let Some(poll) = self.ledger.polls.iter().position(|one| outlook["tied_poll"] == one.id)
        {
            line += &format!(" in poll {poll}");
        }
        line += &list_flags(term, &["has_ended", "annulled"]);
        line += &list_flags(outlook, &["has_too_few", "below_minimum"]);

        for member in items(&term["members"]) {
            let words = ["name", "standing", "office"].map(|field| text(&member[field]));
            line += &format!("\n    {}{}", words.join(" "), list_flags(member, &["in_doubt"]));
        }
        line
    }
}

fn list_flags(object: &Value, flags: &[&str]) -> String {
    flags.iter().filter(|flag| object[flag] == true).flat_map(|flag| [", ", flag]).collect()
}
