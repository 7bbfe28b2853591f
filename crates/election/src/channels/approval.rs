//! How a voter's registration was approved, and where their ballot link came from. Only the full
//! record has these facts, beside the approvers' names.

use serde::{Deserialize, Serialize};

use crate::rules::Identification;

/// How a staff member checked that an owner is who she says.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Method {
    /// Face to face, with the ID card.
    InPerson,
    /// In a video call, with the ID card.
    Video,
    /// In a call to the number that came with the roll.
    Call,
    /// From a photo of the ID card with a handwritten note.
    Photo,
}

impl Method {
    /// Whether the approver saw or heard the owner.
    pub const fn is_live(self) -> bool {
        !matches!(self, Self::Photo)
    }
}

/// Where a voter got their ballot link.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Link {
    /// From the printed slip.
    #[default]
    Slip,
    /// From the service, after an SMS code or two live approvals.
    Service,
}

/// The approvals and the link on which a ballot rests.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Approvals {
    /// The method of each approver. They are the first names in `attested_by`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub methods: Vec<Method>,
    /// Where the link came from.
    #[serde(default)]
    pub link: Link,
}

impl Approvals {
    /// Returns the ID method that these approvals amount to, or `None` if they open no ballot.
    pub fn to_level(&self) -> Option<Identification> {
        match (self.link, self.methods.as_slice()) {
            (Link::Slip, [Method::Photo]) => Some(Identification::Photo),
            (Link::Slip, [_]) => Some(Identification::Witness),
            (Link::Service, [first, second]) if first.is_live() && second.is_live() => {
                Some(Identification::TwoWitnesses)
            }
            _ => None,
        }
    }

    /// Whether these approvals are what a ballot with this ID method needs.
    pub(crate) fn support(&self, level: Identification) -> bool {
        if !self.methods.is_empty() {
            return self.to_level() == Some(level);
        }

        match level {
            Identification::Sms => true,
            Identification::Photo | Identification::TwoWitnesses => false,
            Identification::Witness | Identification::Official | Identification::Digits => {
                self.link == Link::Slip
            }
        }
    }
}
