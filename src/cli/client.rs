//! An HTTP client for commands that call the service's API. Errors carry the service's own message.

use std::io::{self, Write};
use std::time::Duration;

use serde_json::Value;
use ureq::Agent;
use ureq::config::ConfigBuilder;
use ureq::http::{Request, Response};
use ureq::tls::RootCerts;
use ureq::typestate::AgentScope;
use yepiao_server::outside::gateway::configure_tls;

use crate::cli::prelude::*;

/// The time limit for an ordinary request.
const TIMEOUT: Duration = Duration::from_secs(60);
/// Downloads get more time, because a record can reach a gigabyte.
const DOWNLOAD_TIMEOUT: Duration = Duration::from_secs(2 * 60 * 60);
/// The size limit for a response, enough for a list of 150,000 credentials.
const MAX_RESPONSE_BYTES: u64 = 32 << 20;
/// The maximum number of messages shown for one error.
const MAX_CAUSES: usize = 3;

/// A client for one base URL.
pub(super) struct Client {
    agent: Agent,
    base: String,
    lang: Language,
}

/// A failed request.
pub(super) struct RequestError {
    /// The API's error code. Empty if there was no valid response.
    pub(super) code: String,
    /// The message to show to the user.
    pub(super) text: String,
}

impl From<RequestError> for CommandError {
    fn from(error: RequestError) -> Self {
        Self(error.text)
    }
}

/// A successful response.
pub(super) struct Answer {
    /// The `ETag` header, or an empty string.
    pub(super) etag: String,
    /// The body.
    pub(super) body: Vec<u8>,
}

/// Whether a request to the URL succeeds. Ignores any proxy set in the environment.
#[cfg_attr(not(target_os = "linux"), expect(dead_code, reason = "only setup calls it"))]
pub(super) fn is_answering(url: &str, timeout: Duration) -> bool {
    let agent: Agent = configure_agent(timeout, None).build().into();
    agent.get(url).call().is_ok()
}

fn configure_agent(timeout: Duration, proxy: Option<ureq::Proxy>) -> ConfigBuilder<AgentScope> {
    Agent::config_builder()
        .timeout_global(Some(timeout))
        .proxy(proxy)
        .max_redirects(0)
        .tls_config(configure_tls(RootCerts::WebPki))
}

impl Client {
    /// Creates a client for paths under `base`, which must not end in a slash.
    pub(super) fn new(base: String, lang: Language) -> Self {
        Self::with_proxy(base, ureq::Proxy::try_from_env(), lang)
    }

    /// Creates a client that bypasses any proxy, which might not reach a service in this process.
    pub(super) fn direct(base: String, lang: Language) -> Self {
        Self::with_proxy(base, None, lang)
    }

    fn with_proxy(base: String, proxy: Option<ureq::Proxy>, lang: Language) -> Self {
        let config = configure_agent(TIMEOUT, proxy).http_status_as_error(false);
        Self { agent: config.build().into(), base, lang }
    }

    /// Fetches a resource as text.
    pub(super) fn get(&self, path: &str) -> Result<String, RequestError> {
        let answer = self.request("GET", path, &[], None)?;
        String::from_utf8(answer.body).map_err(|_| self.transport_error("UTF-8"))
    }

    /// Downloads the base URL to `out`. Fails if the response exceeds `limit` bytes.
    pub(super) fn download(&self, out: &mut impl Write, limit: u64) -> Result<(), RequestError> {
        let request = self.agent.get(&self.base).header("Accept-Language", self.lang.tag());
        let config = request.config().timeout_global(Some(DOWNLOAD_TIMEOUT));
        let mut response = match config.timeout_connect(Some(TIMEOUT)).build().call() {
            Ok(response) if response.status().is_success() => response,
            failure => return self.answer(failure).map(drop),
        };

        let mut body = response.body_mut().with_config().limit(limit).reader();
        io::copy(&mut body, out).map(drop).map_err(|error| self.transport_error(&error.to_string()))
    }

    /// Posts a JSON body and parses the JSON response.
    pub(super) fn post(
        &self,
        path: &str,
        body: &Value,
        token: Option<&str>,
    ) -> Result<Value, RequestError> {
        let bearer = token.map(|token| format!("Bearer {token}"));
        let headers: Vec<(&str, &str)> =
            bearer.iter().map(|bearer| ("Authorization", bearer.as_str())).collect();
        let body = body.to_string();
        let content = ("application/json", body.as_bytes());
        self.json(&self.request("POST", path, &headers, Some(content))?)
    }

    /// Sends a request. `body` holds the media type and the content.
    pub(super) fn request(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: Option<(&str, &[u8])>,
    ) -> Result<Answer, RequestError> {
        let request = Request::builder().method(method).uri(format!("{}/{path}", self.base));
        let request = request.header("Accept-Language", self.lang.tag());
        let request =
            headers.iter().fold(request, |request, (name, value)| request.header(*name, *value));

        let answer = match body {
            Some((kind, bytes)) => request
                .header("Content-Type", kind)
                .body(bytes)
                .map(|request| self.agent.run(request)),
            None => request.body(()).map(|request| self.agent.run(request)),
        };
        self.answer(answer.map_err(|error| self.transport_error(&error.to_string()))?)
    }

    /// Parses a response as JSON. An empty body becomes null.
    pub(super) fn json(&self, answer: &Answer) -> Result<Value, RequestError> {
        if answer.body.is_empty() {
            return Ok(Value::Null);
        }
        serde_json::from_slice(&answer.body).map_err(|_| self.transport_error("JSON"))
    }

    fn transport_error(&self, why: &str) -> RequestError {
        let what = self.lang.pick("服务没有正常回答", "the service did not respond correctly");
        RequestError { code: String::new(), text: format!("{what}: {}", printable(why, 200)) }
    }

    fn answer(
        &self,
        answer: Result<Response<ureq::Body>, ureq::Error>,
    ) -> Result<Answer, RequestError> {
        let mut answer = answer.map_err(|error| self.transport_error(&error.to_string()))?;
        let status = answer.status();
        let etag = answer.headers().get("etag").and_then(|value| value.to_str().ok());
        let etag = etag.unwrap_or_default().to_owned();
        let body = answer.body_mut().with_config().limit(MAX_RESPONSE_BYTES).read_to_vec();
        let body = body.map_err(|error| self.transport_error(&error.to_string()))?;
        if status.is_success() {
            return Ok(Answer { etag, body });
        }

        let problem: Value = serde_json::from_slice(&body).unwrap_or_default();
        let field = |name: &str| problem.get(name).and_then(Value::as_str).unwrap_or_default();
        if field("code").is_empty() {
            return Err(self.transport_error(status.as_str()));
        }
        Err(RequestError {
            code: field("code").to_owned(),
            text: describe_problem(&problem, self.lang),
        })
    }
}

/// Joins a problem's title and details, because the title alone can be vague.
fn describe_problem(problem: &Value, lang: Language) -> String {
    let fields = problem.get("errors").and_then(Value::as_array).into_iter().flatten();
    let causes = std::iter::once(problem).chain(fields).filter_map(|part| part.get("detail"));
    let parts = problem.get("title").into_iter().chain(causes);
    let messages: Vec<&str> = parts.filter_map(Value::as_str).take(MAX_CAUSES).collect();
    printable(&messages.join(lang.pick("；", "; ")), 600)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn error_message_includes_field_details() {
        let problem = json!({
            "title": "Not every field is right",
            "errors": [{ "detail": "area: too large" }, { "pointer": "/a" }]
        });
        assert_eq!(
            describe_problem(&problem, Language::English),
            "Not every field is right; area: too large"
        );
    }

    #[test]
    fn starts_a_tls_handshake_for_an_https_address() {
        use std::io::Read as _;
        use std::net::{TcpListener, TcpStream};

        const HANDSHAKE_RECORD: u8 = 22;

        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        let server = std::thread::spawn(move || {
            let mut first = [0];
            listener.accept().unwrap().0.read_exact(&mut first).map(|()| first)
        });

        assert!(Client::direct(format!("https://{address}"), Language::English).get("").is_err());
        // This ends the wait if the client never connected.
        drop(TcpStream::connect(address));
        assert_eq!(server.join().unwrap().unwrap(), [HANDSHAKE_RECORD]);
    }
}
