//! Shorthand for the errands' requests.

use serde_json::{Value, json};

use crate::simulation::client::{Actor, Client, Request, text};
use crate::simulation::scene::Scene;

/// A path in the API, as one person uses it. Its methods take a suffix for the path, and return the
/// response's body if the request was accepted.
#[derive(Clone)]
pub(super) struct Resource<'a> {
    client: &'a Client,
    actor: Actor,
    path: String,
    headers: Vec<(&'static str, String)>,
}

impl<'a> Resource<'a> {
    pub(super) fn child(&self, collection: &str, id: &Value) -> Self {
        let id = id.as_str().map_or_else(|| id.to_string(), str::to_owned);
        Self { path: format!("{}{collection}/{id}", self.path), ..self.clone() }
    }

    pub(super) fn by(&self, actor: Actor) -> Self {
        Self { actor, ..self.clone() }
    }

    pub(super) fn with_header(&self, name: &'static str, value: &str) -> Self {
        let mut resource = self.clone();
        resource.headers.push((name, value.to_owned()));
        resource
    }

    pub(super) fn with_secret(&self, receipt: &Value) -> Self {
        self.with_header("Yepiao-Secret", text(&receipt["secret"]))
    }

    pub(super) fn with_version(&self, item: &Value) -> Self {
        self.with_header("If-Match", &format!("\"{}\"", item["version"]))
    }

    /// Fetches the version that a change must name.
    pub(super) fn latest(&self) -> Self {
        self.with_header("If-Match", &self.request("GET", "").send().etag)
    }

    /// Like [`Self::latest`], for personal data that can only be read through `/look`.
    pub(super) fn looked_up(&self) -> Self {
        self.with_header("If-Match", &self.request("POST", "/look").send().etag)
    }

    pub(super) fn get(&self, suffix: &str) -> Option<Value> {
        self.request("GET", suffix).send().accepted()
    }

    pub(super) fn post(&self, suffix: &str, body: &Value) -> Option<Value> {
        self.request("POST", suffix).json(body).send().accepted()
    }

    pub(super) fn post_empty(&self, suffix: &str) -> Option<Value> {
        self.request("POST", suffix).send().accepted()
    }

    pub(super) fn put(&self, suffix: &str, body: &Value) -> Option<Value> {
        self.request("PUT", suffix).json(body).send().accepted()
    }

    pub(super) fn delete(&self, suffix: &str) -> Option<Value> {
        self.request("DELETE", suffix).send().accepted()
    }

    pub(super) fn upload(&self, suffix: &str, file: &[u8]) -> Option<Value> {
        self.request("POST", suffix).raw("application/octet-stream", file).send().accepted()
    }

    pub(super) fn upload_photo(&self, suffix: &str) -> Option<Value> {
        self.upload(suffix, &self.client.photo())
    }

    /// Posts to a collection and returns the new item.
    pub(super) fn create(&self, collection: &str, body: &Value) -> Option<Self> {
        let item = self.post(collection, body)?;
        Some(self.child(collection, &item["id"]))
    }

    /// Requests an SMS code, and returns the request's body with the challenge and code added.
    pub(super) fn request_code(&self, suffix: &str, mut body: Value, phone: &str) -> Option<Value> {
        let sent = self.post(suffix, &body)?;

        body["challenge"] = sent["challenge"].clone();
        body["code"] = self.client.last_code(phone)?.into();
        Some(body)
    }

    pub(super) fn request(&self, method: &str, suffix: &str) -> Request<'a> {
        let request = self.client.request(self.actor, method, &format!("{}{suffix}", self.path));
        self.headers.iter().fold(request, |request, (name, value)| request.header(name, value))
    }
}

impl Scene<'_> {
    fn resource(&self, actor: Actor, path: &str) -> Resource<'_> {
        // After the handover, the new chair does the members' work.
        let is_vacant = actor == Actor::Member && self.client.account(actor).is_none();
        let actor = if is_vacant { Actor::Chair } else { actor };

        Resource { client: self.client, actor, path: path.to_owned(), headers: Vec::new() }
    }

    pub(super) fn api_as(&self, actor: Actor) -> Resource<'_> {
        self.resource(actor, "/api/v1")
    }

    pub(super) fn community_as(&self, actor: Actor) -> Resource<'_> {
        let area = if actor == Actor::Visitor { "/public" } else { "" };
        self.resource(actor, &format!("/api/v1{area}/communities/{}", self.run.community))
    }

    pub(super) fn poll_as(&self, actor: Actor) -> Resource<'_> {
        let is_public = actor == Actor::Visitor;
        let path = if is_public { self.run.public_path("") } else { self.run.poll_path("") };
        self.resource(actor, &path)
    }

    /// What the bystander enters to identify herself.
    pub(super) fn bystander_identity(&self) -> Value {
        json!({ "unit": self.bystander.unit, "name": self.bystander.name })
    }

    /// The bystander's entry in the list of homes, which has her voter number.
    pub(super) fn bystander_door(&self) -> Option<Value> {
        let list = self.poll_as(Actor::Chair).get("/homes?limit=200")?;
        self.find_bystander(&list["items"])
    }

    pub(super) fn find_bystander(&self, list: &Value) -> Option<Value> {
        let is_hers = |item: &&Value| text(&item["room"]).contains(&self.bystander.room);
        list.as_array()?.iter().find(is_hers).cloned()
    }
}

pub(super) fn find_by(list: &Value, field: &str, wanted: &Value) -> Option<Value> {
    list.as_array()?.iter().find(|item| item[field] == *wanted).cloned()
}

pub(super) fn link_secret(invitation: &Value) -> Option<&str> {
    text(&invitation["link"]).split('#').nth(1)
}
