//! Decrypts a member's share of the joint key.

use std::fmt;

use yepiao_crypto::group::{NotAPoint, Point, Scalar};
use zeroize::Zeroizing;

use super::envelope::{self, EnvelopeFault};
use super::member::Member;
use super::step5_receive::DecryptionKey;
use crate::json;
use crate::trustees::{Certificate, Pedersen};

/// A member's share of a joint key.
pub struct Share {
    /// The member's number within the joint key, from 1.
    pub index: usize,
    /// The secret share `S_j`. Pass it to [`crate::tally::make_share`] like a Single key.
    pub secret: Zeroizing<Scalar>,
}

impl fmt::Debug for Share {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Share({}, …)", self.index)
    }
}

/// Why a share cannot be opened.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum OpenFault {
    /// The joint key has no member with this seed's certificate.
    #[error("the key does not belong to a member of this joint key")]
    NotAmong,
    /// The member's certified key is not a point of the group.
    #[error("certificate: {0}")]
    Key(NotAPoint),
    /// The share cannot be decrypted.
    #[error("{0}")]
    Envelope(#[from] EnvelopeFault),
    /// The share belongs to another ceremony.
    #[error("the share does not belong to this joint key")]
    OtherKey,
}

impl Member {
    /// Opens the member's `.dkey` and checks that it belongs to the published joint key.
    ///
    /// The joint key itself is checked by [`crate::trustees::Trustees::parse`].
    pub fn open(&self, share: &[u8], joint: &Pedersen) -> Result<Share, OpenFault> {
        let position = joint.certs.iter().position(|cert| is_own(self, &cert.message));
        let position = position.ok_or(OpenFault::NotAmong)?;
        let published = joint.verification_keys.get(position).ok_or(OpenFault::NotAmong)?;

        let sender = self.verification.decode().map_err(OpenFault::Key)?;
        let opened: DecryptionKey = envelope::open(self, &sender, share)?;
        let secret = Zeroizing::new(opened.decryption_key);
        if Point::generator_times(&secret).encode() != published.public_key {
            return Err(OpenFault::OtherKey);
        }
        Ok(Share { index: position.saturating_add(1), secret })
    }
}

fn is_own(member: &Member, certificate: &str) -> bool {
    json::from_canonical::<Certificate>(certificate.as_bytes()).is_ok_and(|found| {
        found.verification == member.verification && found.encryption == member.encryption
    })
}
