//! The context shared by the demo's steps: the staff, the current poll and the clock.

use std::time::{Duration, Instant};

use serde_json::{Value, json};
use yepiao_assembly::course::Phase;
use yepiao_election::language::{Language, Text};

use super::people::{CANVASSED, Person, STAFF, StaffMember, list, secret, text};
use super::progress::Progress;
use crate::cli::CommandError;
use crate::cli::client::{Client, RequestError};
use crate::cli::terminal::{print, wrap_hanging};

/// How long to wait for the service.
const TIMEOUT: Duration = Duration::from_secs(180);
/// The delay between checks while waiting.
const CHECK_INTERVAL: Duration = Duration::from_millis(50);
/// The largest clock jump that the service accepts in one request.
const MAX_JUMP_SECONDS: i64 = 4_000_000;

/// The staff, and the community and poll that they are working on.
pub(super) struct Stage<'c> {
    /// The HTTP client for the service.
    pub(super) client: &'c Client,
    /// The staff who have joined so far, in the order of [`STAFF`].
    pub(super) people: Vec<Person<'c>>,
    /// The community's API path, `api/v1/communities/…`.
    pub(super) community: String,
    /// The poll's id.
    pub(super) poll: String,
    /// The language of messages.
    pub(super) lang: Language,
    /// The language in which the staff write.
    pub(super) content: Language,
    /// Whether events are printed.
    reports_events: bool,
    /// If set, events advance this bar instead of being listed.
    pub(super) progress: Option<Progress>,
}

impl<'c> Stage<'c> {
    /// Creates a stage with no staff yet.
    pub(super) const fn new(client: &'c Client, lang: Language, reports_events: bool) -> Self {
        Self {
            client,
            people: Vec::new(),
            community: String::new(),
            poll: String::new(),
            lang,
            content: Language::Chinese,
            reports_events,
            progress: None,
        }
    }

    /// Picks the text that the staff would write.
    pub(super) fn write(&self, text: Text) -> &'static str {
        self.content.select(text)
    }

    /// The staff member at this index of [`STAFF`].
    fn person(&self, place: usize) -> Result<&Person<'c>, CommandError> {
        self.people.get(place).ok_or_else(|| CommandError("demo: nobody there".into()))
    }

    /// The operator.
    pub(super) fn operator(&self) -> Result<&Person<'c>, CommandError> {
        self.person(0)
    }

    /// The chair.
    pub(super) fn chair(&self) -> Result<&Person<'c>, CommandError> {
        self.person(1)
    }

    /// The two members who review nominations.
    pub(super) fn reviewers(&self) -> Result<[&Person<'c>; 2], CommandError> {
        Ok([self.person(2)?, self.person(3)?])
    }

    /// The supervisor.
    pub(super) fn supervisor(&self) -> Result<&Person<'c>, CommandError> {
        self.person(4)
    }

    /// The tellers.
    pub(super) fn tellers(&self) -> Result<[&Person<'c>; 2], CommandError> {
        Ok([self.person(5)?, self.person(6)?])
    }

    /// The canvasser.
    pub(super) fn canvasser(&self) -> Result<&Person<'c>, CommandError> {
        self.person(7)
    }

    /// Creates an invitation. The operator invites the chair and supervisor, and the chair invites
    /// everyone else.
    pub(super) fn invitation(&self, office: &StaffMember) -> Result<Value, CommandError> {
        let by = if matches!(office.role, "chair" | "supervisor") {
            self.operator()?
        } else {
            self.chair()?
        };
        let buildings: &[&str] = if office.role == "canvasser" { &CANVASSED } else { &[] };
        Ok(by.post(
            &format!("{}/invitations", self.community),
            &json!({ "role": office.role, "buildings": buildings }),
        )?)
    }

    /// Invites a staff member and creates their account.
    pub(super) fn add_staff(
        &mut self,
        office: &StaffMember,
        password: &str,
    ) -> Result<(), CommandError> {
        let link = text(&self.invitation(office)?, "link");
        self.people.push(Person::join(self.client, office, password, &link)?);
        Ok(())
    }

    /// The staff who have this role.
    fn holders(&self, role: &str) -> Vec<(&Person<'c>, &'static StaffMember)> {
        self.people.iter().zip(&STAFF).filter(|(_, office)| office.role == role).collect()
    }

    /// Restores a role to the demo's staff if a visitor has revoked it.
    pub(super) fn reinstate(&self, role: &str) -> Result<(), CommandError> {
        for (person, office) in self.holders(role) {
            let (me, _) = person.get("api/v1/me")?;
            let is_held = |held: &Value| {
                text(held, "role") == role && self.community.ends_with(&text(held, "community"))
            };
            if !list(&me, "roles").iter().any(is_held) {
                person.post(
                    "api/v1/invitations/join",
                    &json!({ "secret": secret(&self.invitation(office)?) }),
                )?;
            }
        }
        Ok(())
    }

    /// Appoints the tellers or the canvasser for this poll, unless they are already appointed.
    pub(super) fn appoint(&self, role: &str) -> Result<(), CommandError> {
        for (person, _) in self.holders(role) {
            let (me, _) = person.get("api/v1/me")?;
            self.chair()?.request(
                "PUT",
                &self.path(&format!("staff/{}/roles/{role}", text(&me, "id"))),
                "",
                None,
            )?;
        }
        Ok(())
    }

    /// A path under the poll in the staff API.
    pub(super) fn path(&self, rest: &str) -> String {
        let slash = if rest.is_empty() { "" } else { "/" };
        format!("{}/polls/{}{slash}{rest}", self.community, self.poll)
    }

    /// A path under the poll in the public API.
    pub(super) fn public(&self, rest: &str) -> String {
        format!("api/v1/public/polls/{}/{rest}", self.poll)
    }

    /// The path at which owners register.
    pub(super) fn public_claims(&self) -> String {
        format!("{}/claims", self.community.replacen("api/v1/", "api/v1/public/", 1))
    }

    /// Advances the poll by one step, acting as the chair.
    pub(super) fn step(&self, step: &str, body: &Value) -> Result<Value, CommandError> {
        let chair = self.chair()?;
        let (_, etag) = chair.get(&self.path(""))?;
        Ok(chair.send("POST", &self.path(step), &etag, body)?)
    }

    /// The service's current time in Unix milliseconds.
    pub(super) fn now(&self) -> Result<i64, RequestError> {
        let seen = self.client.get("api/v1/public/service")?;
        let seen: Value = serde_json::from_str(&seen).unwrap_or_default();
        Ok(text(&seen, "now").parse().map_or(0, jiff::Timestamp::as_millisecond))
    }

    /// Advances the service's clock to `then`.
    pub(super) fn advance_clock_to(&self, then: i64) -> Result<(), CommandError> {
        loop {
            // Round up, so that the clock does not stop just short.
            let left = then.saturating_sub(self.now()?).saturating_add(999).div_euclid(1000);
            if left <= 0 {
                return Ok(());
            }
            self.client.post(
                "api/test-clock",
                &json!({ "seconds": left.min(MAX_JUMP_SECONDS) }),
                None,
            )?;
        }
    }

    /// Calls `check` repeatedly until it returns a value or the timeout expires.
    pub(super) fn wait_for<T>(
        &self,
        mut check: impl FnMut() -> Result<Option<T>, CommandError>,
    ) -> Result<T, CommandError> {
        let started = Instant::now();
        loop {
            if let Some(found) = check()? {
                return Ok(found);
            }
            if started.elapsed() > TIMEOUT {
                let what = self.lang.pick(
                    "演示等了三分钟，服务没有做该做的事",
                    "the demo timed out after waiting three minutes for the service",
                );
                return Err(CommandError(what.into()));
            }
            std::thread::sleep(CHECK_INTERVAL);
        }
    }

    /// Fetches the poll and its phase. A cancelled poll is an error, because the demo cannot
    /// continue.
    pub(super) fn fetch_poll(&self) -> Result<(Value, Phase), CommandError> {
        let (poll, _) = self.chair()?.get(&self.path(""))?;
        let phase = Phase::ALL.into_iter().find(|phase| phase.word() == text(&poll, "state"));
        let Some(phase) = phase.filter(|phase| *phase != Phase::Cancelled) else {
            let what = self.lang.pick(
                "这次表决已经取消，不会有结果；请在演示的首页重新开始",
                "the poll was cancelled and will have no result; start over on the demo's home page",
            );
            return Err(CommandError(what.into()));
        };
        Ok((poll, phase))
    }

    /// Waits for the service to advance the poll to this phase or a later one.
    pub(super) fn wait_for_phase(&self, phase: Phase) -> Result<(), CommandError> {
        self.wait_for(|| Ok((self.fetch_poll()?.1 >= phase).then_some(())))
    }

    /// Reports an event with the current date.
    pub(super) fn report_event(&self, zh: &str, en: &str) -> Result<(), CommandError> {
        if !self.reports_events {
            return Ok(());
        }

        let what = self.lang.select([zh, en]);
        if let Some(progress) = &self.progress {
            progress.advance(what);
            return Ok(());
        }

        let day = day(self.now()?);
        print(&wrap_hanging(&format!("{day}  "), what), self.lang)
    }
}

/// Formats a timestamp for the API.
pub(super) fn rfc3339(millis: i64) -> String {
    jiff::Timestamp::from_millisecond(millis).unwrap_or_default().to_string()
}

/// Formats a date in Beijing time, as in `2026-11-27`.
pub(super) fn day(millis: i64) -> String {
    yepiao_election::time::to_beijing_time(millis).unwrap_or_default().date().to_string()
}
