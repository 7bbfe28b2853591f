//! An open survey, for testing what owners can do after they sign in.

use serde_json::json;

use super::{Community, CommunityBuilder};
use crate::support::server::{Answer, Person, Server};

/// A community under the national rules with a published survey. The time is noon.
pub(crate) struct OpenSurvey<'s> {
    pub(crate) server: &'s Server,
    pub(crate) operator: Person<'s>,
    pub(crate) chair: Person<'s>,
    pub(crate) community: String,
    /// The ID of the roll's first version.
    pub(crate) first_version: String,
    pub(crate) list: String,
}

impl<'s> OpenSurvey<'s> {
    pub(crate) fn new(server: &'s Server, roll: &str) -> Self {
        server.wait_until(12);
        let Community { operator, chair, id: community, .. } =
            CommunityBuilder::new(server).place("national").build();
        let first_version = chair.import_version(&community, roll);

        let lists = format!("/api/v1/communities/{community}/lists");
        let questions = [json!({ "text": "先办哪件？", "options": ["电梯", "停车"] })];
        let body = json!({ "purpose": "opinion", "title": "先问问大家", "questions": questions });
        let list = chair.post(&lists, &body).created();
        chair.request("POST", &format!("{lists}/{list}/publish")).send().ok(200);
        Self { server, operator, chair, community, first_version, list }
    }

    pub(crate) fn path(&self, rest: &str) -> String {
        format!("/api/v1/communities/{}/{rest}", self.community)
    }

    pub(crate) fn public(&self, rest: &str) -> String {
        format!("/api/v1/public/communities/{}/{rest}", self.community)
    }

    /// Reads a public path with an owner token.
    pub(crate) fn read(&self, rest: &str, pass: &str) -> Answer {
        self.server.request("GET", &self.public(rest)).header("Yepiao-Secret", pass).send()
    }

    pub(crate) fn read_own_response(&self, pass: &str) -> Answer {
        self.read(&format!("lists/{}/own", self.list), pass)
    }
}
