//! The demo's staff, and an API client for each of their accounts.

use std::sync::{Mutex, PoisonError};

use serde_json::{Value, json};
use yepiao_election::language::Text;
use zeroize::Zeroizing;

use crate::cli::client::{Answer, Client, RequestError};

/// A staff member's role and account details.
pub(super) struct StaffMember {
    /// The role's name in the API.
    pub(super) role: &'static str,
    /// The account's login name.
    pub(super) login: &'static str,
    /// The person's name.
    pub(super) name: &'static str,
    /// The role's display name in Chinese and English.
    pub(super) titles: Text,
    /// A phone number that is not on the roll.
    phone: &'static str,
}

impl StaffMember {
    pub(super) const fn renamed(&self, name: &'static str) -> Self {
        Self { name, ..*self }
    }
}

const fn office(
    role: &'static str,
    login: &'static str,
    name: &'static str,
    titles: Text,
    phone: &'static str,
) -> StaffMember {
    StaffMember { role, login, name, titles, phone }
}

/// The staff accounts, starting with the operator and the chair.
pub(super) const STAFF: [StaffMember; 9] = [
    office("operator", "yunwei", "高志远", ["系统管理员", "operator"], "19999990001"),
    office("chair", "zuzhang", "周淑华", ["筹备组组长", "chair"], "19999990002"),
    office("member", "chengyuan1", "孙立新", ["筹备组成员", "member"], "19999990003"),
    office("member", "chengyuan2", "马晓燕", ["筹备组成员", "member"], "19999990004"),
    office("supervisor", "jiedao", "郑文博", ["街道社区监督", "supervisor"], "19999990005"),
    office("teller", "jianpiao1", "吴秀兰", ["计票人", "teller"], "19999990006"),
    office("teller", "jianpiao2", "韩建民", ["计票人", "teller"], "19999990007"),
    office(
        "canvasser",
        "louzhang",
        "赵玉珍",
        ["三长（1、2 栋）", "canvasser, buildings 1, 2"],
        "19999990008",
    ),
    office("auditor", "shenji", "林思齐", ["审计人", "auditor"], "19999990009"),
];

/// The director of the neighbouring community's committee.
pub(super) const NEIGHBOUR: StaffMember = office(
    "chair",
    "zhuren",
    "唐文静",
    ["南湖示范小区业委会主任", "chair of the committee next door"],
    "19999990010",
);

/// The deputy director of the neighbouring community's committee.
pub(super) const DEPUTY: StaffMember = office(
    "member",
    "fuzhuren",
    "许国庆",
    ["南湖示范小区业委会副主任", "deputy director of the committee next door"],
    "19999990011",
);

/// The canvasser's buildings.
pub(super) const CANVASSED: [&str; 2] = ["1栋", "2栋"];

/// A signed-in staff member. Expired sessions are renewed automatically, because the demo's clock
/// jumps by weeks.
pub(super) struct Person<'c> {
    client: &'c Client,
    login: &'static str,
    token: Mutex<Zeroizing<String>>,
}

/// A string field of a response, or an empty string if it is missing.
pub(super) fn text(value: &Value, name: &str) -> String {
    value.get(name).and_then(Value::as_str).unwrap_or_default().to_owned()
}

/// A numeric field of a response, or 0 if it is missing.
pub(super) fn number(value: &Value, name: &str) -> u64 {
    value.get(name).and_then(Value::as_u64).unwrap_or(0)
}

/// The fragment of a response's `link`.
pub(super) fn secret(value: &Value) -> String {
    text(value, "link").split_once('#').map_or_default(|(_, secret)| secret.to_owned())
}

/// An array field of a response, or an empty slice if it is missing.
pub(super) fn list<'v>(value: &'v Value, name: &str) -> &'v [Value] {
    value.get(name).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

/// Percent-encodes text for a URL.
pub(super) fn escaped(text: &str) -> String {
    text.bytes().map(|byte| format!("%{byte:02X}")).collect()
}

impl<'c> Person<'c> {
    /// Creates a client for an existing account.
    pub(super) fn new(client: &'c Client, office: &StaffMember) -> Self {
        Self { client, login: office.login, token: Mutex::default() }
    }

    /// Creates the account from an invitation link.
    pub(super) fn join(
        client: &'c Client,
        office: &StaffMember,
        password: &str,
        link: &str,
    ) -> Result<Self, RequestError> {
        let secret = link.split_once('#').map_or("", |(_, secret)| secret);
        let name = office.name;
        let body = json!({
            "secret": secret,
            "login": office.login,
            "name": name,
            "phone": office.phone,
            "password": password
        });
        client.post("api/v1/invitations/accept", &body, None)?;
        Ok(Self::new(client, office))
    }

    /// Signs in without the password, which a visitor may have changed.
    fn sign_in(&self) -> Result<(), RequestError> {
        let session =
            self.client.post("api/demo/sessions", &json!({ "login": self.login }), None)?;
        *self.token.lock().unwrap_or_else(PoisonError::into_inner) =
            Zeroizing::new(text(&session, "access_token"));
        Ok(())
    }

    fn token(&self) -> Zeroizing<String> {
        self.token.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Signs in again and returns the new token, for use in concurrent requests.
    pub(super) fn fresh_token(&self) -> Result<Zeroizing<String>, RequestError> {
        self.sign_in()?;
        Ok(self.token())
    }

    /// Sends a request, signing in again if necessary.
    pub(super) fn request(
        &self,
        method: &str,
        path: &str,
        etag: &str,
        body: Option<(&str, &[u8])>,
    ) -> Result<Answer, RequestError> {
        let once = || {
            let bearer = format!("Bearer {}", self.token().as_str());
            let mut headers = vec![("Authorization", bearer.as_str())];
            if !etag.is_empty() {
                headers.push(("If-Match", etag));
            }
            self.client.request(method, path, &headers, body)
        };

        match once() {
            Err(refused) if matches!(refused.code.as_str(), "not_signed_in" | "session_ended") => {
                self.sign_in()?;
                once()
            }
            done => done,
        }
    }

    /// Fetches a resource and its ETag.
    pub(super) fn get(&self, path: &str) -> Result<(Value, String), RequestError> {
        let answer = self.request("GET", path, "", None)?;
        Ok((self.client.json(&answer)?, answer.etag))
    }

    /// Fetches a resource's personal data, which is logged, and its ETag.
    pub(super) fn look(&self, path: &str) -> Result<(Value, String), RequestError> {
        let answer = self.request("POST", &format!("{path}/look"), "", None)?;
        Ok((self.client.json(&answer)?, answer.etag))
    }

    /// Fetches all items of a paginated list.
    pub(super) fn all(&self, path: &str) -> Result<Vec<Value>, RequestError> {
        let mut items = Vec::new();
        let mut query = String::new();
        loop {
            let (page, _) = self.get(&format!("{path}?limit=200{query}"))?;
            items.extend_from_slice(list(&page, "items"));
            let Some(next) = page.get("next").and_then(Value::as_str) else { return Ok(items) };
            query = format!("&cursor={}", escaped(next));
        }
    }

    /// Posts a JSON body and parses the JSON response.
    pub(super) fn post(&self, path: &str, body: &Value) -> Result<Value, RequestError> {
        self.send("POST", path, "", body)
    }

    /// Sends a JSON body, with `If-Match` unless `etag` is empty.
    pub(super) fn send(
        &self,
        method: &str,
        path: &str,
        etag: &str,
        body: &Value,
    ) -> Result<Value, RequestError> {
        let body = body.to_string();
        let answer =
            self.request(method, path, etag, Some(("application/json", body.as_bytes())))?;
        self.client.json(&answer)
    }
}
