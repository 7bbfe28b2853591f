//! What an errand may know about the election around it.

use serde_json::Value;

use super::client::Client;
use super::run::Run;
use super::world::{BYSTANDER, address};

pub(crate) struct Scene<'a> {
    run: &'a Run<'a>,
    pub(crate) client: &'a Client,
    pub(crate) community: String,
    pub(crate) poll: String,
    pub(crate) public_community: String,
    pub(crate) public_poll: String,
    /// An owner who never stands, votes or sells.
    pub(crate) bystander: Resident,
}

pub(crate) struct Resident {
    pub(crate) unit: Value,
    pub(crate) room: String,
    pub(crate) name: String,
    pub(crate) phone: String,
    pub(crate) id_number: String,
}

impl Scene<'_> {
    /// Scans the bystander's slip, and returns its serial and the voting session.
    pub(super) fn open_voting_page(&self) -> Option<(&str, Value)> {
        self.run.open_voting_page(BYSTANDER)
    }
}

impl Run<'_> {
    pub(super) fn scene(&self) -> Scene<'_> {
        let owner = self.world.owner_of(BYSTANDER);
        let bystander = Resident {
            unit: address(BYSTANDER),
            room: BYSTANDER.to_string(),
            name: self.world.name(owner),
            phone: owner.phone(),
            id_number: owner.id_number(),
        };

        Scene {
            run: self,
            client: &self.client,
            community: self.community_path(""),
            poll: self.poll_path(""),
            public_community: format!("/api/v1/public/communities/{}", self.community),
            public_poll: self.public_path(""),
            bystander,
        }
    }
}
