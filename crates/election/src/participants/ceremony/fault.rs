//! Faults in a ceremony, with the member whose message is wrong.

use yepiao_crypto::group::NotAPoint;

use super::envelope::EnvelopeFault;
use crate::json::JsonFault;
use crate::shape::ShapeFault;

/// Why a ceremony cannot continue.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CeremonyFault {
    /// The number of members or the threshold is invalid.
    #[error("{0}")]
    Shape(#[from] ShapeFault),
    /// There is no member with this number.
    #[error("there is no member {0}")]
    NoMember(usize),
    /// The number of messages differs from the number of members.
    #[error("{found} messages instead of {expected}")]
    Count {
        /// The actual number.
        found: usize,
        /// The required number.
        expected: usize,
    },
    /// The member's own certificate is not among those given.
    #[error("your own certificate is missing")]
    NotAmong,
    /// The administrator's message to a member is malformed.
    #[error("from the administrator: {0}")]
    Administrator(JsonFault),
    /// A value could not be written as JSON.
    #[error("{0}")]
    Write(#[from] JsonFault),
    /// A member's message is invalid. It may have been altered in transit.
    #[error("member {member}: {fault}")]
    Member {
        /// The member's number, from 1.
        member: usize,
        /// The fault.
        fault: MessageFault,
    },
}

/// A fault of a member's message.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum MessageFault {
    /// The message is malformed.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// A certificate for another group, shape or position.
    #[error("the certificate is for another ceremony or another member")]
    Context,
    /// A certificate's key is not a point of the group.
    #[error("certificate, {key} key: {fault}")]
    Key {
        /// `verification` or `encryption`.
        key: &'static str,
        /// The fault.
        fault: NotAPoint,
    },
    /// A certificate's key is the identity, whose secret everybody knows.
    #[error("certificate, {0} key: must not be the identity element")]
    KeyIdentity(&'static str),
    /// A certificate reuses an earlier member's key.
    #[error("the certificate reuses a key from member {0}")]
    KeyTwice(usize),
    /// The certificate is not signed by its own key.
    #[error("the certificate is not signed by its own key")]
    CertificateSignature,
    /// The polynomial's degree does not match the threshold.
    #[error("the polynomial has {found} coefficients instead of {expected}")]
    Degree {
        /// The actual number.
        found: usize,
        /// The required number.
        expected: usize,
    },
    /// A public coefficient is not a point of the group.
    #[error("coefficient {index}: {fault}")]
    Coefficient {
        /// Its index, from 0.
        index: usize,
        /// The fault.
        fault: NotAPoint,
    },
    /// A public coefficient is the identity. Its secret is therefore 0, which would not happen by
    /// chance.
    #[error("coefficient {0} is the identity element")]
    CoefficientIdentity(usize),
    /// The polynomial is not signed.
    #[error("the polynomial is not signed by the member")]
    CoefficientsSignature,
    /// The member signed different certificates, so it was shown a different ceremony.
    #[error("the member did not sign these certificates")]
    CertificatesSignature,
    /// The number of secrets differs from the number of members.
    #[error("{found} secrets instead of {expected}")]
    SecretCount {
        /// The actual number.
        found: usize,
        /// The required number.
        expected: usize,
    },
    /// A member's saved polynomial cannot be decrypted.
    #[error("the member's saved polynomial: {0}")]
    OwnPolynomial(EnvelopeFault),
    /// A member's saved polynomial differs from the published one.
    #[error("the member's saved polynomial differs from the published one")]
    OwnPolynomialDiffers,
    /// A secret that a member sent cannot be opened.
    #[error("the secret for member {recipient}: {fault}")]
    Secret {
        /// The recipient's number.
        recipient: usize,
        /// The fault.
        fault: EnvelopeFault,
    },
    /// A secret that a member sent is not on the published polynomial.
    #[error("the secret for member {recipient} is not on the published polynomial")]
    SecretDiffers {
        /// The recipient's number.
        recipient: usize,
    },
    /// A member's share of the secret key is not encrypted properly.
    #[error("the encrypted share: {0}")]
    Share(EnvelopeFault),
    /// A member's key does not follow from the polynomials.
    #[error("the key does not match the polynomials")]
    ShareKey,
    /// A member's proof of knowledge of the share is invalid.
    #[error("the proof of knowledge of the share is invalid")]
    ShareKnowledge,
    /// A member's key is not signed by its certificate.
    #[error("the key is not signed by the member's certificate")]
    ShareSignature,
}

impl MessageFault {
    /// Attributes the fault to a member.
    pub(super) fn of(self, member: usize) -> CeremonyFault {
        CeremonyFault::Member { member, fault: self }
    }
}

/// Checks that there is exactly one message per member.
pub(super) fn one_each(found: usize, expected: usize) -> Result<(), CeremonyFault> {
    if found == expected { Ok(()) } else { Err(CeremonyFault::Count { found, expected }) }
}
