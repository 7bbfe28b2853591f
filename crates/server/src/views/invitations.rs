//! Invitations to join the staff of a community or an office.

use yepiao_flows::accounts::invite::{self, InvitationLink, InvitationState};
use yepiao_flows::accounts::staff;
use yepiao_store::accounts::invitation::{self, Grant};

use crate::prelude::*;

/// A one-time link. It cannot be shown again.
#[response]
pub struct Link {
    /// The invitation's id.
    id: String,
    /// The link. Send it to the person privately, so that nobody else can read it.
    link: String,
    expires_at: Rfc3339,
}

/// An entry in the list of invitations.
#[response]
pub struct Invitation {
    id: String,
    role: Grant,
    buildings: Vec<String>,
    /// The name of the invited person, if given.
    name: Option<String>,
    /// The poll to which an invited canvasser is appointed.
    poll: Option<String>,
    /// The account that created the invitation. Missing if it was created on the command line.
    invited_by: Option<String>,
    expires_at: Rfc3339,
    state: InvitationState,
}

impl Link {
    pub fn new(service: &Service, invitation: InvitationLink) -> Self {
        Self {
            id: invitation.id.into(),
            link: service.invitation_link(&invitation.secret).to_string(),
            expires_at: to_rfc3339(invitation.expires_at),
        }
    }
}

impl Invitation {
    pub fn new(row: invitation::Invitation, now: Timestamp) -> Self {
        Self {
            state: invite::state(&row, now),
            id: row.id.into(),
            role: row.role,
            buildings: staff::parse_buildings(&row.buildings).unwrap_or_default(),
            name: row.name,
            poll: row.poll_id.map(String::from),
            invited_by: row.invited_by.map(String::from),
            expires_at: to_rfc3339(row.expires_at),
        }
    }
}
