//! HTTP client of the service's API, for commands that use it as people do. Shows the service's own
//! message when it refuses.

use std::io::{self, Write};
use std::time::Duration;

use serde_json::Value;
use ureq::Agent;
use ureq::http::{Request, Response};
use yepiao_election::language::Language;

use super::Unusable;
use super::terminal::printable;

/// How long anything may take.
const PATIENCE: Duration = Duration::from_secs(60);
/// A large record can have a gigabyte.
const DOWNLOAD_PATIENCE: Duration = Duration::from_secs(2 * 60 * 60);
/// Largest answer: a list of 150,000 credentials.
const LARGEST: u64 = 32 << 20;
/// Most sentences of a refusal that are shown.
const MOST_CAUSES: usize = 3;

/// Speaks with one service.
pub(super) struct Client {
    agent: Agent,
    base: String,
    lang: Language,
}

/// Why an answer is no success.
pub(super) struct Refused {
    /// The service's code; empty where nobody answered.
    pub(super) code: String,
    /// For people.
    pub(super) text: String,
}

impl From<Refused> for Unusable {
    fn from(refused: Refused) -> Self {
        Self(refused.text)
    }
}

/// What came back.
pub(super) struct Answer {
    /// The version of what it shows; empty where it has none.
    pub(super) etag: String,
    /// The body.
    pub(super) body: Vec<u8>,
}

/// Whether the address answers without an error when it is asked directly, past any proxy of the
/// environment.
pub(super) fn is_answering(url: &str, timeout: Duration) -> bool {
    let agent: Agent = Agent::config_builder()
        .timeout_global(Some(timeout))
        .proxy(None)
        .max_redirects(0)
        .build()
        .into();
    agent.get(url).call().is_ok()
}

impl Client {
    /// For what lies below `base`, without a slash at its end.
    pub(super) fn new(base: String, lang: Language) -> Self {
        Self::with_proxy(base, ureq::Proxy::try_from_env(), lang)
    }

    /// For a service in this process, which the environment's proxy may be unable to reach.
    pub(super) fn direct(base: String, lang: Language) -> Self {
        Self::with_proxy(base, None, lang)
    }

    fn with_proxy(base: String, proxy: Option<ureq::Proxy>, lang: Language) -> Self {
        let config = Agent::config_builder()
            .http_status_as_error(false)
            .timeout_global(Some(PATIENCE))
            .proxy(proxy)
            .max_redirects(0);
        Self { agent: config.build().into(), base, lang }
    }

    /// A text.
    pub(super) fn get(&self, path: &str) -> Result<String, Refused> {
        let answer = self.ask("GET", path, &[], None)?;
        String::from_utf8(answer.body).map_err(|_| self.silent("UTF-8"))
    }

    /// Copies the file at the base URL itself to `out`, unless it has more than `limit` bytes.
    pub(super) fn download(&self, out: &mut impl Write, limit: u64) -> Result<(), Refused> {
        let request = self.agent.get(&self.base).header("Accept-Language", self.lang.tag());
        let config = request.config().timeout_global(Some(DOWNLOAD_PATIENCE));
        let mut response = match config.timeout_connect(Some(PATIENCE)).build().call() {
            Ok(response) if response.status().is_success() => response,
            failure => return self.answer(failure).map(drop),
        };

        let mut body = response.body_mut().with_config().limit(limit).reader();
        io::copy(&mut body, out).map(drop).map_err(|error| self.silent(&error.to_string()))
    }

    /// JSON for JSON.
    pub(super) fn post(
        &self,
        path: &str,
        body: &Value,
        token: Option<&str>,
    ) -> Result<Value, Refused> {
        let bearer = token.map(|token| format!("Bearer {token}"));
        let headers: Vec<(&str, &str)> =
            bearer.iter().map(|bearer| ("Authorization", bearer.as_str())).collect();
        self.json(&self.ask(
            "POST",
            path,
            &headers,
            Some(("application/json", body.to_string().as_bytes())),
        )?)
    }

    /// Any request; the body with its media type.
    pub(super) fn ask(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: Option<(&str, &[u8])>,
    ) -> Result<Answer, Refused> {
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
        self.answer(answer.map_err(|error| self.silent(&error.to_string()))?)
    }

    /// An answer's JSON; null where it has no body.
    pub(super) fn json(&self, answer: &Answer) -> Result<Value, Refused> {
        if answer.body.is_empty() {
            return Ok(Value::Null);
        }
        serde_json::from_slice(&answer.body).map_err(|_| self.silent("JSON"))
    }

    fn silent(&self, why: &str) -> Refused {
        let what = self.lang.pick("服务没有正常回答", "the service does not answer as it should");
        Refused { code: String::new(), text: format!("{what}: {}", printable(why, 200)) }
    }

    fn answer(&self, answer: Result<Response<ureq::Body>, ureq::Error>) -> Result<Answer, Refused> {
        let mut answer = answer.map_err(|error| self.silent(&error.to_string()))?;
        let status = answer.status();
        let etag = answer
            .headers()
            .get("etag")
            .and_then(|value| value.to_str().ok())
            .unwrap_or_default()
            .to_owned();
        let body = answer.body_mut().with_config().limit(LARGEST).read_to_vec();
        let body = body.map_err(|error| self.silent(&error.to_string()))?;
        if status.is_success() {
            return Ok(Answer { etag, body });
        }
        let problem: Value = serde_json::from_slice(&body).unwrap_or_default();
        let field = |name: &str| problem.get(name).and_then(Value::as_str).unwrap_or_default();
        if field("code").is_empty() {
            return Err(self.silent(status.as_str()));
        }
        Err(Refused { code: field("code").to_owned(), text: explain(&problem, self.lang) })
    }
}

/// A problem's title with its causes: the title alone can be as vague as "Not every field is
/// right".
fn explain(problem: &Value, lang: Language) -> String {
    let fields = problem.get("errors").and_then(Value::as_array).into_iter().flatten();
    let causes = std::iter::once(problem).chain(fields).filter_map(|part| part.get("detail"));
    let said: Vec<&str> = problem
        .get("title")
        .into_iter()
        .chain(causes)
        .filter_map(Value::as_str)
        .take(MOST_CAUSES)
        .collect();
    printable(&said.join(lang.pick("；", "; ")), 600)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_refusal_names_its_causes() {
        let problem = json!({
            "title": "Not every field is right",
            "errors": [{ "detail": "area: too large" }, { "pointer": "/a" }]
        });
        assert_eq!(
            explain(&problem, Language::English),
            "Not every field is right; area: too large"
        );
    }
}
