//! Sends requests as the people of the simulation, one at a time, and keeps a log of them.
//!
//! A refusal is an ordinary answer. Only a server error or a failed job ends the election.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::failure::Invariant;
use super::names::named_enum;
use super::trace;
use crate::support::pictures::photo;
use crate::support::server::PASSWORD;
use crate::support::wait::HANG_LIMIT;

/// A position, which different people can hold in turn.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Actor {
    /// Anybody who is not signed in as staff.
    Visitor,
    Operator,
    Chair,
    Member,
    OtherMember,
    Teller,
    OtherTeller,
    ThirdTeller,
    Supervisor,
    /// The elected director, who becomes the chair at the handover.
    Director,
    /// An account that a dishonest chair made for herself.
    Puppet,
}

named_enum! {
    Stage {
        Setup = "setup",
        Draft = "draft",
        Nomination = "nomination",
        Candidates = "candidates",
        Announced = "announced",
        Voting = "voting",
        Counting = "counting",
        Counted = "counted",
        Published = "published",
        Final = "final",
        Term = "term",
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Call {
    pub(crate) method: String,
    pub(crate) path: String,
    pub(crate) status: u16,
    pub(crate) stage: Stage,
}

pub(crate) struct Reply {
    pub(crate) status: u16,
    /// `Null` unless the response is JSON.
    pub(crate) body: Value,
    pub(crate) bytes: Vec<u8>,
    pub(crate) etag: String,
}

impl Reply {
    pub(crate) fn is_ok(&self) -> bool {
        self.status < 300
    }

    pub(crate) fn code(&self) -> &str {
        text(&self.body["code"])
    }

    pub(crate) fn accepted(self) -> Option<Value> {
        self.is_ok().then_some(self.body)
    }

    pub(crate) fn done(self) -> Option<()> {
        self.is_ok().then_some(())
    }
}

pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub(crate) fn number(value: &Value) -> usize {
    value.as_u64().unwrap_or_default().try_into().unwrap()
}

pub(crate) fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Reads a list of names, or of objects that have one.
pub(crate) fn names(list: &Value) -> Vec<String> {
    items(list).iter().map(|one| text(one.get("name").unwrap_or(one)).to_owned()).collect()
}

pub(crate) fn time(value: &Value) -> Option<Timestamp> {
    text(value).parse().ok()
}

/// Returns the secret part of a link.
pub(crate) fn fragment(link: &str) -> &str {
    link.trim().split_once('#').unwrap().1
}

#[derive(Clone)]
struct Session {
    login: String,
    account: String,
    token: String,
}

#[derive(Clone)]
struct Message {
    actor: Actor,
    method: String,
    path: String,
    headers: Vec<(String, String)>,
    body: Vec<u8>,
}

pub(crate) struct Request<'c> {
    client: &'c Client,
    message: Message,
}

impl Request<'_> {
    pub(crate) fn header(mut self, name: &str, value: &str) -> Self {
        self.message.headers.push((name.to_owned(), value.to_owned()));
        self
    }

    pub(crate) fn raw(mut self, kind: &str, body: &[u8]) -> Self {
        self.message.body = body.to_vec();
        self.header("Content-Type", kind)
    }

    pub(crate) fn json(self, body: &Value) -> Self {
        self.raw("application/json", body.to_string().as_bytes())
    }

    pub(crate) fn photo(self) -> Self {
        let photo = self.client.photo();
        self.raw("application/octet-stream", &photo)
    }

    pub(crate) fn version(self, etag: &str) -> Self {
        self.header("If-Match", etag)
    }

    pub(crate) fn version_of(self, path: &str) -> Self {
        let current = self.client.get(self.message.actor, path);
        self.version(&current.etag)
    }

    pub(crate) fn send(self) -> Reply {
        self.client.send(self.message)
    }
}

pub(crate) struct Client {
    pub(super) url: String,
    pub(super) stage: Stage,
    /// What the machine's clock shows.
    pub(super) clock: Timestamp,
    pub(super) calls: RefCell<Vec<Call>>,
    /// The problem details of the latest refused write, which explain why staff are stuck.
    pub(super) last_refusal: RefCell<Value>,
    last_write: RefCell<Option<Message>>,
    sessions: RefCell<BTreeMap<Actor, Session>>,
    photos: Cell<u32>,
}

impl Client {
    pub(super) fn new(url: String, clock: Timestamp) -> Self {
        Self {
            url,
            stage: Stage::Setup,
            clock,
            calls: RefCell::default(),
            last_refusal: RefCell::default(),
            last_write: RefCell::default(),
            sessions: RefCell::default(),
            photos: Cell::default(),
        }
    }

    pub(crate) fn request(&self, actor: Actor, method: &str, path: &str) -> Request<'_> {
        let message = Message {
            actor,
            method: method.to_owned(),
            path: path.to_owned(),
            headers: Vec::new(),
            body: Vec::new(),
        };

        Request { client: self, message }
    }

    pub(crate) fn get(&self, actor: Actor, path: &str) -> Reply {
        self.request(actor, "GET", path).send()
    }

    pub(crate) fn post(&self, actor: Actor, path: &str, body: &Value) -> Reply {
        self.request(actor, "POST", path).json(body).send()
    }

    /// Posts without a body.
    pub(crate) fn press(&self, actor: Actor, path: &str) -> Reply {
        self.request(actor, "POST", path).send()
    }

    pub(crate) fn account(&self, actor: Actor) -> Option<String> {
        self.sessions.borrow().get(&actor).map(|session| session.account.clone())
    }

    pub(crate) fn now(&self) -> Timestamp {
        self.clock
    }

    /// Returns a tiny photo that differs from all earlier ones.
    pub(crate) fn photo(&self) -> Vec<u8> {
        let number = self.photos.replace(self.photos.get() + 1);

        photo(16 + number % 16, 16 + number / 16)
    }

    pub(crate) fn last_code(&self, phone: &str) -> Option<String> {
        self.run_jobs(&json!({}));

        let outbox = self.get(Actor::Visitor, "/api/test-outbox").body;
        let message = items(&outbox).iter().rfind(|message| {
            message["phone"] == phone && text(&message["template"]).starts_with("otp_")
        })?;
        let mut numbers = text(&message["text"]).split(|letter: char| !letter.is_ascii_digit());
        numbers.find(|number| number.len() == 6).map(str::to_owned)
    }

    pub(super) fn run_jobs(&self, clock_change: &Value) {
        let request = self.request(Actor::Visitor, "POST", "/api/test-simulation");
        let reply = self.transmit(&request.json(clock_change).message);

        let has_succeeded = reply.body["failures"] == json!([]);
        Invariant::StaffCanFinish.require(has_succeeded, "a background job failed", &reply.body);
    }

    /// Gives a position to the account with this login.
    pub(super) fn sign_in(&self, actor: Actor, login: &str) -> Option<()> {
        let body = json!({ "login": login, "password": PASSWORD });
        let opened = self.post(Actor::Visitor, "/api/v1/sessions", &body).accepted()?;

        let session = Session {
            login: login.to_owned(),
            account: text(&opened["account"]).to_owned(),
            token: text(&opened["access_token"]).to_owned(),
        };
        self.sessions.borrow_mut().insert(actor, session);
        Some(())
    }

    pub(super) fn login(&self, actor: Actor) -> Option<String> {
        self.sessions.borrow().get(&actor).map(|session| session.login.clone())
    }

    pub(super) fn vacate(&self, actor: Actor) {
        self.sessions.borrow_mut().remove(&actor);
    }

    /// Sends the staff's latest write again, as a double click would.
    pub(super) fn repeat_last_write(&self) -> Option<()> {
        self.send(self.last_write.take()?);
        Some(())
    }

    pub(super) fn forget_last_write(&self) {
        self.last_write.take();
    }

    fn send(&self, message: Message) -> Reply {
        let mut reply = self.transmit(&message);
        if reply.status == 401
            && let Some(login) = self.login(message.actor)
            && self.sign_in(message.actor, &login).is_some()
        {
            reply = self.transmit(&message);
        }

        let Message { actor, method, path, .. } = message.clone();
        let status = reply.status;
        let problem = if reply.is_ok() { String::new() } else { reply.body.to_string() };
        let summary = format!("{actor:?} {method} {path} {status} {problem}");
        trace(format_args!("    {summary}"));
        Invariant::StaffCanFinish.require(status != 500, "a server error", summary);

        if method != "GET" && !reply.is_ok() {
            self.last_refusal.replace(reply.body.clone());
        } else if method != "GET" && actor != Actor::Visitor {
            self.last_write.replace(Some(message));
        }
        self.calls.borrow_mut().push(Call { method, path, status, stage: self.stage });
        reply
    }

    fn transmit(&self, message: &Message) -> Reply {
        let method = minreq::Method::Custom(message.method.clone());
        let mut request = minreq::Request::new(method, format!("{}{}", self.url, message.path))
            .with_timeout(HANG_LIMIT.as_secs())
            .with_header("Accept-Language", "en")
            .with_headers(message.headers.clone())
            .with_body(message.body.clone());
        if let Some(session) = self.sessions.borrow().get(&message.actor) {
            request = request.with_header("Authorization", format!("Bearer {}", session.token));
        }

        let response = request.send().unwrap();
        let etag = response.headers.iter().find(|(name, _)| name.eq_ignore_ascii_case("etag"));
        Reply {
            status: response.status_code,
            body: serde_json::from_slice(response.as_bytes()).unwrap_or_default(),
            etag: etag.map_or_default(|(_, value)| value.clone()),
            bytes: response.into_bytes(),
        }
    }
}
