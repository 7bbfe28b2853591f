//! Presents findings to people. Their subjects and states are frozen, because scripts read them.

use yepiao_election::language::Text;

use crate::background::checks::Finding;

/// Titles for the English subjects that are unclear on their own.
const TITLES: [(&str, &str); 21] = [
    ("about the site", "Site details"),
    ("alerts by SMS", "SMS alerts"),
    ("alerts by webhook", "Chat alerts"),
    ("audit log service", "System audit log"),
    ("budget of voting codes", "Voting code quota"),
    ("certificate", "HTTPS certificate"),
    ("codes to phones", "Verification codes"),
    ("disk of backups", "Backup disk"),
    ("disk of temporary files", "Disk for temporary files"),
    ("disk of the database", "Database disk"),
    ("estates' quotas of files", "Community storage quotas"),
    ("form", "Database version"),
    ("guards of the log", "Log protection"),
    ("messages to phones", "SMS"),
    ("messages waiting", "SMS queue"),
    ("move", "Move to PostgreSQL"),
    ("restoration mark", "Restore from backup"),
    ("room for files", "Space for uploads"),
    ("SMS budget", "SMS quota"),
    ("time stamps", "Timestamps"),
    ("writing", "Database writes"),
];

impl Finding {
    /// Gives people this text instead of the state.
    pub(super) fn worded(self, text: Text<impl Into<String>>) -> Self {
        Self { wording: text.map(Into::into), ..self }
    }

    /// Like [`Self::worded`], for a state that already reads well in Chinese.
    pub(super) fn in_english(self, text: impl Into<String>) -> Self {
        let [chinese, _] = self.wording.clone();

        self.worded([chinese, text.into()])
    }

    /// A heading that names what was checked.
    pub fn title(&self) -> Text<String> {
        let [chinese, subject] = &self.subject;
        let title = TITLES.iter().find(|(name, _)| *name == subject.as_str());

        [chinese.clone(), capitalise(title.map_or(subject.as_str(), |(_, title)| *title))]
    }

    /// What the check found, in sentences.
    pub fn summary(&self) -> Text<String> {
        to_sentences(&self.wording)
    }

    /// What to do, in sentences.
    pub fn instructions(&self) -> Option<Text<String>> {
        let [chinese, _] = &self.advice;

        (!chinese.is_empty()).then(|| to_sentences(&self.advice))
    }
}

fn to_sentences([chinese, english]: &Text<String>) -> Text<String> {
    const ENDINGS: [char; 7] = [' ', '.', '。', ';', '；', ':', '：'];

    [
        format!("{}。", chinese.trim_end_matches(ENDINGS)),
        format!("{}.", capitalise(english.trim_end_matches(ENDINGS))),
    ]
}

/// Capitalises the first word, unless it is a file name, a URL or an option.
fn capitalise(text: &str) -> String {
    let first_word = text.split(' ').next().unwrap_or_default().trim_end_matches([',', ':']);
    let is_word = first_word.chars().all(|c| c.is_ascii_alphabetic() || matches!(c, '-' | '\''));

    match text.split_at_checked(1) {
        Some((initial, rest)) if is_word => initial.to_ascii_uppercase() + rest,
        _ => text.to_owned(),
    }
}
