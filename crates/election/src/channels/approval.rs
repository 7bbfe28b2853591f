//! How a voter's registration was approved, and where their ballot link came from. Only the full
//! record has these facts, beside the approvers' names.

use serde::{Deserialize, Serialize};

use crate::rules::Identification;

/// Follows the name of an approver who checked the voter before the session, so that the record
/// does not imply that they saw the vote cast.
pub const IN_ADVANCE: &str = "（事先核验）";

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

impl Link {
    const fn is_slip(&self) -> bool {
        matches!(self, Self::Slip)
    }
}

/// The approvals and the link on which a ballot rests.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Approvals {
    /// The method of each approver. They are the first names in `attested_by`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub methods: Vec<Method>,
    /// Where the link came from.
    #[serde(default, skip_serializing_if = "Link::is_slip")]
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

    /// Whether `names` begins with a different person for each method.
    pub(super) fn are_named_by(&self, names: &[String]) -> bool {
        match names.get(..self.methods.len()) {
            Some([first, second]) => to_person(first) != to_person(second),
            approvers => approvers.is_some(),
        }
    }

    /// Whether these approvals are what a ballot with this ID method needs.
    pub(super) fn support(&self, level: Identification) -> bool {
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

fn to_person(name: &str) -> &str {
    name.strip_suffix(IN_ADVANCE).unwrap_or(name)
}
