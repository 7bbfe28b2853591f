//! The result of one check, in Chinese and English.

use std::fmt::Display;

use yepiao_election::language::Text;
use yepiao_enums::{inline_schemas, text_enum};

text_enum! {
    /// How serious a finding is. A note is not wrong yet, or could not be checked.
    pub enum Level { Good, Note, Bad }
}

text_enum! {
    /// What a finding is about.
    pub enum Topic {
        Secrets,
        Messages,
        RealNames,
        Site,
        Proxy,
        Certificate,
        Disk,
        Backup,
        Database,
        AuditLog,
        Clock,
        Holidays,
        Alerts,
    }
}

inline_schemas!(Level, Topic);

/// What a check found. Each text is `[Chinese, English]`.
#[derive(Debug, Clone)]
pub struct Finding {
    pub topic: Topic,
    pub level: Level,
    /// The thing that was checked.
    pub subject: Text<String>,
    /// Its state. If there is advice, this ends with the punctuation that leads to it, so that the
    /// two can be joined.
    pub state: Text<String>,
    /// What to do. It is empty if all is well.
    pub advice: Text<String>,
}

/// A thing that is checked, with its name.
#[derive(Clone, Copy)]
pub(super) struct Subject<'s>(pub(super) Topic, pub(super) Text<&'s str>);

impl Subject<'_> {
    pub(super) fn good(self, state: Text<impl Into<String>>) -> Finding {
        self.finding(Level::Good, state, ["", ""])
    }

    pub(super) fn note(
        self,
        state: Text<impl Into<String>>,
        advice: Text<impl Into<String>>,
    ) -> Finding {
        self.finding(Level::Note, state, advice)
    }

    pub(super) fn bad(
        self,
        state: Text<impl Into<String>>,
        advice: Text<impl Into<String>>,
    ) -> Finding {
        self.finding(Level::Bad, state, advice)
    }

    /// A finding from a text whose first sentence is the state. The rest says what to do.
    pub(super) fn explained(self, level: Level, [zh, en]: Text<&str>) -> Finding {
        let split = |text: &str, full_stop: &str| match text
            .split_once(full_stop)
            .filter(|_| level != Level::Good)
        {
            Some((state, advice)) => (format!("{state}{full_stop}"), advice.to_owned()),
            None => (text.to_owned(), String::new()),
        };
        let zh = split(zh, "。");
        let en = split(en, ". ");
        self.finding(level, [zh.0, en.0], [zh.1, en.1])
    }

    /// A failure whose cause is not translated.
    pub(super) fn failed(self, cause: &impl Display, advice: Text<&str>) -> Finding {
        self.bad([format!("{cause}；"), format!("{cause}; ")], advice)
    }

    pub(super) fn finding(
        self,
        level: Level,
        state: Text<impl Into<String>>,
        advice: Text<impl Into<String>>,
    ) -> Finding {
        let Self(topic, name) = self;
        Finding {
            topic,
            level,
            subject: name.map(str::to_owned),
            state: state.map(Into::into),
            advice: advice.map(Into::into),
        }
    }
}
