//! Handles the empty demo's requests to skip ahead in a poll.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

use serde_json::Value;
use yepiao_election::language::Language;
use yepiao_server::state::shortcut::{Shortcut, SkipError, SkipReport, SkipRequest};

use crate::cli::CommandError;
use crate::cli::client::Client;
use crate::cli::demo::folder::Trustee;
use crate::cli::demo::people::{Person, STAFF, number, text};
use crate::cli::demo::skip::Skip;
use crate::cli::demo::stage::Stage;

#[derive(Debug)]
pub(super) struct DemoShortcut {
    /// The local URL of the demo's service.
    url: String,
    lang: Language,
    /// The trustees of each poll. The lock also serialises concurrent requests.
    trustees: Mutex<BTreeMap<String, Vec<Trustee>>>,
    is_ready: AtomicBool,
}

impl DemoShortcut {
    pub(super) fn new(url: String, lang: Language) -> Self {
        Self { url, lang, trustees: Mutex::default(), is_ready: AtomicBool::new(false) }
    }

    pub(super) fn mark_ready(&self) {
        self.is_ready.store(true, Ordering::Release);
    }
}

impl Shortcut for DemoShortcut {
    fn is_ready(&self) -> bool {
        self.is_ready.load(Ordering::Acquire)
    }

    fn skip(&self, request: &SkipRequest) -> Result<SkipReport, SkipError> {
        let mut trustees = self.trustees.lock().unwrap_or_else(PoisonError::into_inner);
        let client = Client::direct(self.url.clone(), self.lang);
        let stage = find_poll(&client, request.poll.as_deref(), self.lang)
            .map_err(|CommandError(reason)| SkipError(reason))?;

        let poll_trustees = trustees.entry(stage.poll.clone()).or_default();
        let mut skip = Skip::new(&stage, &self.url, request, poll_trustees);
        match skip.run() {
            Ok(poll) => Ok(SkipReport {
                did: skip.did,
                state: text(&poll, "state"),
                version: number(&poll, "version"),
            }),
            Err(CommandError(reason)) => {
                skip.did
                    .push(format!("{}{reason}", self.lang.pick("无法继续：", "Cannot continue: ")));
                Err(SkipError(skip.did.join(" ")))
            }
        }
    }
}

/// Finds a poll of the demo's community: the one with this id, or else the newest.
fn find_poll<'c>(
    client: &'c Client,
    id: Option<&str>,
    lang: Language,
) -> Result<Stage<'c>, CommandError> {
    let mut stage = Stage::new(client, lang, false);
    stage.people = STAFF.iter().map(|office| Person::new(client, office)).collect();

    let communities = stage.chair()?.all("api/v1/communities")?;
    let community = communities.first().unwrap_or(&Value::Null);
    stage.community = format!("api/v1/communities/{}", text(community, "id"));

    let polls = stage.chair()?.all(&format!("{}/polls", stage.community))?;
    let poll = polls.iter().rfind(|poll| id.is_none_or(|id| text(poll, "id") == id));
    let Some(poll) = poll else {
        let advice = lang.pick("没有找到表决，请先创建", "No poll was found. Create one first");
        return Err(CommandError(advice.into()));
    };

    stage.poll = text(poll, "id");
    Ok(stage)
}
