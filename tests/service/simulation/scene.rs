//! What an errand may know about the election around it.

use serde_json::Value;

use super::client::Client;
use super::run::Run;
use super::world::{BYSTANDER, address};

pub(crate) struct Scene<'a> {
    pub(super) run: &'a Run<'a>,
    pub(crate) client: &'a Client,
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

        Scene { run: self, client: &self.client, bystander }
    }
}
