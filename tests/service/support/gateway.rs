//! A mock SMS gateway that records the service's requests and sends scripted replies.

use std::collections::VecDeque;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Barrier, Mutex};

use ring::{digest, hmac};
use serde_json::Value;

use crate::support::wait::HANG_LIMIT;

/// A key that the service shares with the gateway, or with the bridge to a real-name service.
#[derive(Clone)]
pub(crate) struct GatewayKey {
    pub(crate) name: String,
    key: Vec<u8>,
    /// The domain separator for signing callbacks to the service.
    subject: &'static str,
}

impl GatewayKey {
    pub(crate) fn demo() -> Self {
        let key =
            digest::digest(&digest::SHA256, b"yepiao/demo/not-a-secret/gateway").as_ref().to_vec();
        Self { name: "demo".into(), key, subject: "gateway/v1|report" }
    }

    /// The demo key of the real-name service.
    pub(crate) fn demo_identity() -> Self {
        let key =
            digest::digest(&digest::SHA256, b"yepiao/demo/not-a-secret/identity").as_ref().to_vec();
        Self { name: "demo".into(), key, subject: "identity/v1|confirm" }
    }

    /// Reads the gateway's key from a secrets file.
    pub(crate) fn from_file(secrets: &Path) -> Self {
        Self::from_key_ring(secrets, "gateway", "gateway/v1|report")
    }

    /// Reads the real-name service's key from a secrets file.
    pub(crate) fn identity_from_file(secrets: &Path) -> Self {
        Self::from_key_ring(secrets, "identity", "identity/v1|confirm")
    }

    fn from_key_ring(secrets: &Path, ring: &str, subject: &'static str) -> Self {
        use base64::Engine as _;
        let text = std::fs::read_to_string(secrets).unwrap();
        let ring = text.split(&format!("[{ring}.keys]\n")).nth(1).unwrap();
        let mut quoted = ring.split('"').skip(1).step_by(2);
        let name = quoted.next().unwrap().to_owned();
        let key = base64::engine::general_purpose::STANDARD.decode(quoted.next().unwrap()).unwrap();
        Self { name, key, subject }
    }

    /// Signs a callback to the service and returns the signature in hex.
    pub(crate) fn says(&self, seconds: i64, body: &[u8]) -> String {
        self.sign(self.subject, seconds, body)
    }

    /// Returns the HMAC of a message in hex.
    pub(crate) fn sign(&self, subject: &str, seconds: i64, body: &[u8]) -> String {
        let key = hmac::Key::new(hmac::HMAC_SHA256, &self.key);
        let text = [format!("yepiao/{subject}|{seconds}|").as_bytes(), body].concat();
        hex::encode(hmac::sign(&key, &text))
    }
}

/// How the gateway answers.
pub(crate) enum Reply {
    /// Responds with this status.
    Status(u16),
    /// Responds with 429 and this many seconds in `Retry-After`.
    TooMany(u32),
    /// Keeps the connection open without responding.
    Nothing,
    /// Closes the connection without responding.
    HangUp,
    /// Waits at the barrier, then responds with 200.
    Together(Arc<Barrier>),
}

/// A request that the gateway received.
#[derive(Debug)]
pub(crate) struct Received {
    pub(crate) head: Vec<String>,
    pub(crate) body: Vec<u8>,
}

impl Received {
    #[track_caller]
    pub(crate) fn header(&self, name: &str) -> &str {
        let named = self.head.iter().filter_map(|line| line.split_once(": "));
        let mut values =
            named.filter(|(known, _)| known.eq_ignore_ascii_case(name)).map(|(_, value)| value);
        let value = values.next().unwrap_or_else(|| panic!("{name} in {:?}", self.head));
        assert!(values.next().is_none(), "{name} twice");
        value
    }

    pub(crate) fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap()
    }

    pub(crate) fn id(&self) -> String {
        let id = self.json()["id"].as_str().unwrap().to_owned();
        assert_eq!(self.header("idempotency-key"), id);
        id
    }

    /// Seconds since 1970.
    pub(crate) fn time(&self) -> i64 {
        self.header("yepiao-timestamp").parse().unwrap()
    }

    /// Asserts that the request was signed with this key.
    #[track_caller]
    pub(crate) fn assert_signed(&self, key: &GatewayKey) {
        assert_eq!(self.header("yepiao-key"), key.name);
        assert_eq!(
            self.header("yepiao-signature"),
            key.sign("gateway/v1|send", self.time(), &self.body)
        );
    }
}

/// A running mock gateway.
pub(crate) struct Gateway {
    pub(crate) url: String,
    replies: Arc<Mutex<VecDeque<Reply>>>,
    received: Receiver<Received>,
}

impl Gateway {
    /// The address without its path, for use as a provider's endpoint.
    pub(crate) fn origin(&self) -> &str {
        self.url.rsplit_once('/').unwrap().0
    }

    /// Starts a gateway that accepts every message by default.
    pub(crate) fn new() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}/send?app=湖光", listener.local_addr().unwrap())
            .replace("湖光", "hg");

        let replies: Arc<Mutex<VecDeque<Reply>>> = Arc::default();
        let (sender, received) = channel();
        let script = replies.clone();
        // Ends with the test's process.
        std::thread::spawn(move || {
            for stream in listener.incoming() {
                let script = script.clone();
                let sender = sender.clone();
                std::thread::spawn(move || handle_connection(stream.unwrap(), &script, &sender));
            }
        });
        Self { url, replies, received }
    }

    /// Queues the replies to the next requests.
    pub(crate) fn answers(&self, replies: impl IntoIterator<Item = Reply>) {
        self.replies.lock().unwrap().extend(replies);
    }

    /// Waits for the next request.
    #[track_caller]
    pub(crate) fn next(&self) -> Received {
        self.received.recv_timeout(HANG_LIMIT).expect("a message")
    }

    /// Asserts that there are no unread requests.
    #[track_caller]
    pub(crate) fn assert_no_requests(&self) {
        if let Ok(more) = self.received.try_recv() {
            panic!("{more:?}");
        }
    }
}

fn handle_connection(
    stream: TcpStream,
    replies: &Mutex<VecDeque<Reply>>,
    sender: &Sender<Received>,
) {
    let mut reader = BufReader::new(stream.try_clone().unwrap());
    let mut head = Vec::new();
    let mut length = 0;
    loop {
        let mut line = String::new();
        if reader.read_line(&mut line).unwrap_or(0) == 0 {
            return;
        }
        let line = line.trim_end().to_owned();
        if line.is_empty() {
            break;
        }
        if let Some(value) = line.to_ascii_lowercase().strip_prefix("content-length: ") {
            length = value.parse().unwrap();
        }
        head.push(line);
    }

    let mut body = vec![0; length];
    reader.read_exact(&mut body).unwrap();

    let reply = replies.lock().unwrap().pop_front().unwrap_or(Reply::Status(200));
    // The test may be over.
    let _ = sender.send(Received { head, body });

    let mut stream = stream;
    let mut respond = |status: u16, header: &str| {
        let answer = format!(
            "HTTP/1.1 {status} x\r\n{header}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
        );
        let _ = stream.write_all(answer.as_bytes());
    };
    match reply {
        Reply::Status(status) => respond(status, "Location: /elsewhere"),
        Reply::TooMany(seconds) => respond(429, &format!("Retry-After: {seconds}")),
        // Blocks until the client disconnects.
        Reply::Nothing => drop(reader.read(&mut [0])),
        Reply::HangUp => {}
        Reply::Together(barrier) => {
            barrier.wait();
            respond(200, "Location: /elsewhere");
        }
    }
}
