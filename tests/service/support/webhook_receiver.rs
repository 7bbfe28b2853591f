//! A receiver of webhooks on loopback, which records requests and sends scripted replies.

use std::collections::{HashMap, HashSet};
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};

use serde_json::Value;

/// The part of a receiver's URL that must stay secret.
pub(crate) const URL_KEY: &str = "key-in-the-url";

#[derive(Clone)]
pub(crate) enum Reply {
    Status(u16),
    WithHeader(u16, String),
    /// Keeps the connection open and says nothing.
    Silence,
}

#[derive(Clone)]
pub(crate) struct Delivery {
    pub(crate) request_line: String,
    /// The names are in lower case.
    pub(crate) headers: HashMap<String, String>,
    pub(crate) body: String,
    is_accepted: bool,
}

impl Delivery {
    pub(crate) fn event(&self) -> Value {
        serde_json::from_str(&self.body).unwrap()
    }
}

struct State {
    script: Box<dyn FnMut() -> Reply + Send>,
    deliveries: Vec<Delivery>,
    unanswered: Vec<TcpStream>,
}

pub(crate) struct Receiver {
    pub(crate) origin: String,
    state: Arc<Mutex<State>>,
}

impl Receiver {
    /// Sends these replies, and then accepts everything.
    pub(crate) fn new(replies: impl IntoIterator<Item = Reply, IntoIter: Send + 'static>) -> Self {
        Self::listen("127.0.0.1:0", replies)
    }

    pub(crate) fn listen(
        address: &str,
        replies: impl IntoIterator<Item = Reply, IntoIter: Send + 'static>,
    ) -> Self {
        let mut replies = replies.into_iter();
        let script = Box::new(move || replies.next().unwrap_or(Reply::Status(204)));
        let state =
            Arc::new(Mutex::new(State { script, deliveries: Vec::new(), unanswered: Vec::new() }));

        let listener = TcpListener::bind(address).unwrap();
        let origin = format!("http://{}", listener.local_addr().unwrap());
        let weak_state = Arc::downgrade(&state);
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let Some(state) = weak_state.upgrade() else { return };
                answer(stream, &state);
            }
        });

        Self { origin, state }
    }

    pub(crate) fn url(&self) -> String {
        format!("{}/in?key={URL_KEY}", self.origin)
    }

    pub(crate) fn deliveries(&self) -> Vec<Delivery> {
        self.state.lock().unwrap().deliveries.clone()
    }

    /// The accepted events in order of arrival, without duplicates.
    pub(crate) fn events(&self) -> Vec<Value> {
        let mut seen = HashSet::new();
        let mut deliveries = self.deliveries();
        deliveries.retain(|one| one.is_accepted && seen.insert(one.headers["webhook-id"].clone()));

        deliveries.iter().map(Delivery::event).collect()
    }
}

/// Returns `None` if the sender is killed in the middle of its request.
fn answer(mut stream: TcpStream, state: &Mutex<State>) -> Option<()> {
    let mut reader = BufReader::new(&stream);
    let mut lines = reader.by_ref().lines().map_while(Result::ok);
    let request_line = lines.next()?;
    let headers: HashMap<String, String> = lines
        .map_while(|line| {
            line.split_once(": ").map(|(name, value)| (name.to_lowercase(), value.to_owned()))
        })
        .collect();

    let length = headers.get("content-length").map_or(0, |length| length.parse().unwrap());
    let mut body = vec![0; length];
    reader.read_exact(&mut body).ok()?;

    let mut state = state.lock().unwrap();
    let reply = (state.script)();
    let is_accepted = length > 0 && matches!(reply, Reply::Status(200..=299));
    let body = String::from_utf8(body).ok()?;
    state.deliveries.push(Delivery { request_line, headers, body, is_accepted });

    let head = match reply {
        Reply::Status(status) => format!("{status} X"),
        Reply::WithHeader(status, header) => format!("{status} X\r\n{header}"),
        Reply::Silence => {
            state.unanswered.push(stream);
            return Some(());
        }
    };
    write!(stream, "HTTP/1.1 {head}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n").ok()
}
