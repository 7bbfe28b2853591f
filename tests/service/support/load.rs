//! Settings and a fast HTTP client for benchmarks.

use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::sync::atomic::{AtomicUsize, Ordering};

use crate::support::server::Server;

/// Arguments that select the production log level.
pub(crate) const BENCHMARK_ARGS: [&str; 2] = ["--log", "info"];

/// Reads a number from an environment variable, with a default.
pub(crate) fn env_number(variable: &str, otherwise: u32) -> u32 {
    std::env::var(variable).map_or(otherwise, |text| text.parse().expect("a number"))
}

/// An HTTP request, built in advance because real clients do not use the server's CPU.
pub(crate) struct RawRequest(String);

impl RawRequest {
    pub(crate) fn post(path: &str, token: Option<&str>, body: &str) -> Self {
        let authorization =
            token.map_or(String::new(), |token| format!("Authorization: Bearer {token}\r\n"));
        Self(format!(
            "POST {path} HTTP/1.1\r\nHost: vote.example.cn\r\n{authorization}Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{body}",
            body.len()
        ))
    }

    pub(crate) fn as_bytes(&self) -> &[u8] {
        self.0.as_bytes()
    }
}

/// A keep-alive connection, like a browser's.
pub(crate) struct Connection {
    stream: TcpStream,
}

impl Connection {
    pub(crate) fn to(server: &Server) -> Self {
        let stream = TcpStream::connect(server.address()).unwrap();
        stream.set_nodelay(true).unwrap();
        Self { stream }
    }

    /// Sends the request and asserts that the status is 201.
    pub(crate) fn send(&mut self, ready: &RawRequest) {
        self.stream.write_all(ready.as_bytes()).unwrap();

        let mut answer = Vec::new();
        let mut buffer = [0; 4096];
        let end = loop {
            let read = self.stream.read(&mut buffer).unwrap();
            assert!(read > 0, "the service hung up");
            answer.extend_from_slice(&buffer[..read]);
            if let Some(at) = answer.windows(4).position(|four| four == b"\r\n\r\n") {
                break at + 4;
            }
        };

        let head = String::from_utf8(answer[..end].to_vec()).unwrap().to_lowercase();
        let length = head.lines().find_map(|line| line.strip_prefix("content-length: ")).unwrap();
        let mut rest =
            vec![0; (end + length.parse::<usize>().unwrap()).saturating_sub(answer.len())];
        self.stream.read_exact(&mut rest).unwrap();
        answer.extend_from_slice(&rest);
        assert!(head.starts_with("http/1.1 201 "), "{}", String::from_utf8_lossy(&answer));
    }
}

/// Runs `work` on every item in parallel. Each thread gets its own state from `init`.
pub(crate) fn for_each_parallel<T: Sync, O>(
    threads: usize,
    all: &[T],
    init: impl Fn() -> O + Sync,
    work: impl Fn(&mut O, usize, &T) + Sync,
) {
    let next = AtomicUsize::new(0);
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                let mut state = init();
                loop {
                    let at = next.fetch_add(1, Ordering::SeqCst);
                    let Some(one) = all.get(at) else { return };
                    work(&mut state, at, one);
                }
            });
        }
    });
}

/// Reads comma-separated numbers from an environment variable, with a default.
pub(crate) fn env_numbers(variable: &str, otherwise: &[u32]) -> Vec<u32> {
    let read = |text: String| {
        text.split(',').map(|number| number.parse().expect("numbers with commas")).collect()
    };
    std::env::var(variable).map_or(otherwise.to_vec(), read)
}
