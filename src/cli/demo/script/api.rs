//! An API client for each staff account, and helpers for reading responses.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use serde_json::{Value, json};

use super::staff::StaffMember;
use crate::cli::client::{Answer, Client, RequestError};

pub(crate) const JSON: &str = "application/json";
pub(crate) const FILE: &str = "application/octet-stream";

/// A string field of a response, or an empty string if it is missing.
pub(crate) fn text(value: &Value, name: &str) -> String {
    value.get(name).and_then(Value::as_str).unwrap_or_default().to_owned()
}

/// A numeric field of a response, or 0 if it is missing.
pub(crate) fn number(value: &Value, name: &str) -> u64 {
    value.get(name).and_then(Value::as_u64).unwrap_or(0)
}

/// A boolean field of a response, or false if it is missing.
pub(crate) fn flag(value: &Value, name: &str) -> bool {
    value.get(name).and_then(Value::as_bool).unwrap_or(false)
}

/// An array field of a response, or an empty slice if it is missing.
pub(crate) fn list<'v>(value: &'v Value, name: &str) -> &'v [Value] {
    value.get(name).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

/// An object field of a response, or null if it is missing.
pub(crate) fn object<'v>(value: &'v Value, name: &str) -> &'v Value {
    value.get(name).unwrap_or(&Value::Null)
}

/// A time field of a response, in Unix milliseconds.
pub(crate) fn time(value: &Value, name: &str) -> Option<i64> {
    text(value, name).parse().ok().map(jiff::Timestamp::as_millisecond)
}

/// The ETag of a row in a list.
pub(crate) fn etag_of(row: &Value) -> String {
    format!("\"{}\"", number(row, "version"))
}

/// The secret in a link, which is its fragment.
pub(crate) fn secret_of(link: &str) -> String {
    link.split_once('#').map_or_default(|(_, secret)| secret.to_owned())
}

/// Percent-encodes text for a URL.
pub(crate) fn escaped(text: &str) -> String {
    text.bytes().map(|byte| format!("%{byte:02X}")).collect()
}

/// Returns `None` if the request was refused with one of these codes.
pub(crate) fn tolerate<T>(
    codes: &[&str],
    outcome: Result<T, RequestError>,
) -> Result<Option<T>, RequestError> {
    match outcome {
        Err(refused) if codes.contains(&refused.code.as_str()) => Ok(None),
        outcome => outcome.map(Some),
    }
}

/// A staff member who signs in whenever necessary, because the clock jumps by weeks.
pub(crate) struct Person {
    client: Arc<Client>,
    login: &'static str,
    pub(super) role: &'static str,
    token: Mutex<String>,
}

impl Person {
    pub(crate) fn new(client: &Arc<Client>, member: &StaffMember) -> Self {
        let StaffMember { login, role, .. } = *member;
        Self { client: client.clone(), login, role, token: Mutex::default() }
    }

    fn token(&self) -> MutexGuard<'_, String> {
        self.token.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Replaces an expired token, unless another thread has already done so. It needs no password,
    /// which a visitor may have changed.
    fn sign_in(&self, expired: &str) -> Result<String, RequestError> {
        let mut token = self.token();
        if *token == expired {
            let login = json!({ "login": self.login });
            *token = text(&self.client.post("api/demo/sessions", &login, None)?, "access_token");
        }
        Ok(token.clone())
    }

    /// Sends a request, with `If-Match` unless `etag` is empty.
    pub(crate) fn request(
        &self,
        method: &str,
        path: &str,
        etag: &str,
        body: Option<(&str, &[u8])>,
    ) -> Result<Answer, RequestError> {
        let send = |token: &str| {
            let bearer = format!("Bearer {token}");
            let mut headers = vec![("Authorization", bearer.as_str())];
            if !etag.is_empty() {
                headers.push(("If-Match", etag));
            }
            self.client.request(method, path, &headers, body)
        };

        let token = self.token().clone();
        match tolerate(&["not_signed_in", "session_ended"], send(&token))? {
            Some(answer) => Ok(answer),
            None => send(&self.sign_in(&token)?),
        }
    }

    pub(crate) fn get(&self, path: &str) -> Result<Value, RequestError> {
        self.client.json(&self.request("GET", path, "", None)?)
    }

    pub(crate) fn fetch_etag(&self, path: &str) -> Result<String, RequestError> {
        Ok(self.request("GET", path, "", None)?.etag)
    }

    /// Fetches a resource's personal data, which is logged, and its ETag.
    pub(crate) fn look(&self, path: &str) -> Result<(Value, String), RequestError> {
        let answer = self.request("POST", &format!("{path}/look"), "", None)?;
        Ok((self.client.json(&answer)?, answer.etag))
    }

    /// Fetches all items of a paginated list.
    pub(crate) fn all(&self, path: &str) -> Result<Vec<Value>, RequestError> {
        let mut items = Vec::new();
        let mut query = String::new();
        loop {
            let page = self.get(&format!("{path}?limit=200{query}"))?;
            items.extend_from_slice(list(&page, "items"));

            let Some(next) = page.get("next").and_then(Value::as_str) else { return Ok(items) };
            query = format!("&cursor={}", escaped(next));
        }
    }

    pub(crate) fn post(&self, path: &str, body: &Value) -> Result<Value, RequestError> {
        self.send("POST", path, "", body)
    }

    /// Sends a JSON body, with `If-Match` unless `etag` is empty.
    pub(crate) fn send(
        &self,
        method: &str,
        path: &str,
        etag: &str,
        body: &Value,
    ) -> Result<Value, RequestError> {
        let body = body.to_string();
        self.client.json(&self.request(method, path, etag, Some((JSON, body.as_bytes())))?)
    }

    pub(crate) fn upload(&self, path: &str, file: &[u8]) -> Result<Value, RequestError> {
        self.client.json(&self.request("POST", path, "", Some((FILE, file)))?)
    }

    pub(crate) fn fetch_account_id(&self) -> Result<String, RequestError> {
        Ok(text(&self.get("api/v1/me")?, "id"))
    }
}
