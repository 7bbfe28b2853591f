//! The result of one check, in Chinese and English.

use std::fmt::Display;

use yepiao_election::language::Text;
use yepiao_enums::{enum_schemas, text_enum};

text_enum! {
    /// The severity of a finding. `note` marks a potential problem, or something that could not be
    /// checked.
    pub enum Level { Good, Note, Bad }
}

text_enum! {
    /// The category of a finding.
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

enum_schemas!(Level as "FindingLevel", Topic as "FindingTopic");

/// The result of a health check. Each text is `[Chinese, English]`.
#[derive(Debug, Clone)]
pub struct Finding {
    pub topic: Topic,
    pub level: Level,
    /// The thing that was checked.
    pub subject: Text<String>,
    /// The subject's state. If there is advice, this ends with punctuation so that the advice can
    /// be appended.
    pub state: Text<String>,
    /// How to fix the problem. Empty if there is no problem.
    pub advice: Text<String>,
    /// The state as people are shown it. Unlike the state, it can be reworded at any time.
    pub(super) wording: Text<String>,
}

/// The topic and name of the thing being checked.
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

    /// Builds a finding by splitting a text into the state (its first sentence) and the advice (the
    /// rest).
    pub(super) fn explained(self, level: Level, [zh, en]: Text<impl AsRef<str>>) -> Finding {
        let split = |text: &str, full_stop: &str| match text
            .split_once(full_stop)
            .filter(|_| level != Level::Good)
        {
            Some((state, advice)) => (format!("{state}{full_stop}"), advice.to_owned()),
            None => (text.to_owned(), String::new()),
        };

        let (zh_state, zh_advice) = split(zh.as_ref(), "。");
        let (en_state, en_advice) = split(en.as_ref(), ". ");
        self.finding(level, [zh_state, en_state], [zh_advice, en_advice])
    }

    /// A failure whose cause is not translated.
    pub(super) fn failed(self, cause: &impl Display, advice: Text<&str>) -> Finding {
        self.bad([format!("{cause}；"), format!("{cause}; ")], advice)
            .worded([format!("检查没有通过：{cause}"), format!("The check failed: {cause}")])
    }

    pub(super) fn finding(
        self,
        level: Level,
        state: Text<impl Into<String>>,
        advice: Text<impl Into<String>>,
    ) -> Finding {
        let Self(topic, name) = self;
        let state: Text<String> = state.map(Into::into);

        Finding {
            topic,
            level,
            subject: name.map(str::to_owned),
            wording: state.clone(),
            state,
            advice: advice.map(Into::into),
        }
    }
}
