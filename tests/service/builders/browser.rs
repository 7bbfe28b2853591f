//! An owner's browser, which stores the cookie for one community.

use std::cell::RefCell;

use serde_json::{Value, json};

use super::with_code;
use crate::support::server::{Answer, Request, Server};

pub(crate) struct Browser<'s> {
    server: &'s Server,
    community: String,
    /// Name and value, as in the header `Cookie`.
    pub(crate) cookie: RefCell<String>,
}

impl<'s> Browser<'s> {
    pub(crate) fn new(server: &'s Server, community: &str) -> Self {
        Self { server, community: community.to_owned(), cookie: RefCell::new("other=1".to_owned()) }
    }

    fn path(&self, rest: &str) -> String {
        format!("/api/v1/public/communities/{}/owner/{rest}", self.community)
    }

    /// A request below `owner/`, with the cookie.
    pub(crate) fn request(&self, method: &str, rest: &str) -> Request<'s> {
        // Browsers also send the cookies that other sites have set for the whole domain.
        let cookies = format!("city=长春; {}", self.cookie.borrow());
        self.server.request(method, &self.path(rest)).header("Cookie", &cookies)
    }

    /// Sends a request, and keeps the cookie that comes back.
    pub(crate) fn send(&self, request: Request<'_>) -> Answer {
        let answer = request.send();
        if let Some(header) = answer.header("set-cookie") {
            self.cookie.replace(header.split(';').next().unwrap().to_owned());
        }
        answer
    }

    /// Enters the code sent to `phone`. Skips a minute first if the phone has already received a
    /// code.
    pub(crate) fn enter_code(
        &self,
        unit: &Value,
        name: &str,
        phone: &str,
        remember: bool,
    ) -> Answer {
        let owner = json!({ "unit": unit, "name": name });
        let proof = json!({ "unit": unit, "name": name, "remember": remember });
        let proof = with_code(self.server, &self.path("code"), &owner, phone, proof);
        self.send(self.request("POST", "pass").json(&proof))
    }

    /// Signs in and asks to be remembered. Returns the code's pass.
    pub(crate) fn sign_in(&self, unit: &Value, name: &str, phone: &str) -> String {
        self.enter_code(unit, name, phone, true).ok(201)["secret"].as_str().unwrap().to_owned()
    }

    /// The remembered pass of the owner who signed in last.
    pub(crate) fn resume(&self) -> String {
        self.request("GET", "resume").send().ok(200)["owners"][0]["secret"]
            .as_str()
            .unwrap()
            .to_owned()
    }
}
