//! New communities, each with its operator and its chair.

use crate::support::server::{Person, Server};

pub(crate) struct CommunityBuilder<'s> {
    server: &'s Server,
    name: String,
    place: String,
}

impl<'s> CommunityBuilder<'s> {
    pub(crate) fn new(server: &'s Server) -> Self {
        Self { server, name: "湖光小区".to_owned(), place: "jilin".to_owned() }
    }

    pub(crate) fn name(self, name: &str) -> Self {
        Self { name: name.to_owned(), ..self }
    }

    /// Sets the jurisdiction, such as `national`.
    pub(crate) fn place(self, place: &str) -> Self {
        Self { place: place.to_owned(), ..self }
    }

    /// Signs in a new operator, who creates the community and invites its chair.
    pub(crate) fn build(self) -> Community<'s> {
        let operator = self.server.operator();
        let id = operator.create_community_with_rules(&self.name, &self.place);
        Community { server: self.server, chair: operator.add_staff(&id, "chair"), operator, id }
    }
}

/// A community without a roll.
pub(crate) struct Community<'s> {
    pub(crate) server: &'s Server,
    pub(crate) operator: Person<'s>,
    pub(crate) chair: Person<'s>,
    pub(crate) id: String,
}

impl<'s> Community<'s> {
    pub(crate) fn new(server: &'s Server) -> Self {
        CommunityBuilder::new(server).build()
    }
}

/// Creates the default community, and returns its ID and its chair.
pub(crate) fn create_community(server: &Server) -> (String, Person<'_>) {
    let Community { id, chair, .. } = Community::new(server);
    (id, chair)
}
