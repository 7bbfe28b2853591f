//! Step 2: everybody checks all certificates and finds their own place among them.

use serde::Serialize;
use yepiao_crypto::group::{Encoding, Point};
use yepiao_crypto::proof::Proof;

use super::envelope;
use super::fault::{CeremonyFault, MessageFault, one_each};
use super::member::Member;
use super::step1_certify::context;
use crate::json;
use crate::shape::Shape;
use crate::trustees::{Certificate, SignedMessage};

/// The validated certificates of all members.
pub struct Certificates {
    shape: Shape,
    pub(super) signed: Vec<SignedMessage>,
    members: Vec<Keys>,
}

/// A member's public keys.
#[derive(Clone, Copy)]
pub(super) struct Keys {
    pub(super) verification: Point,
    pub(super) encryption: Point,
    pub(super) encryption_text: Encoding,
    verification_text: Encoding,
}

/// All certificates and the member's own public polynomial, which a member signs together.
#[derive(Serialize)]
struct CertificatesAndCoefficients<'a> {
    certs: &'a [SignedMessage],
    coefexps: &'a [Encoding],
}

impl Certificates {
    /// Step 2: checks the members' certificates, in the order of their numbers.
    pub fn read<B: AsRef<[u8]>>(shape: Shape, certificates: &[B]) -> Result<Self, CeremonyFault> {
        one_each(certificates.len(), shape.members())?;

        let mut checked = Self { shape, signed: Vec::new(), members: Vec::new() };
        for (member, bytes) in (1..).zip(certificates) {
            let (signed, keys) =
                certificate(shape, member, bytes.as_ref()).map_err(|fault| fault.of(member))?;
            if let Some(earlier) = (1..)
                .zip(&checked.members)
                .find_map(|(number, other)| keys.shares_key_with(other).then_some(number))
            {
                return Err(MessageFault::KeyTwice(earlier).of(member));
            }

            checked.signed.push(signed);
            checked.members.push(keys);
        }
        Ok(checked)
    }

    /// Runs the step 2 checks on one certificate, so that it can be rejected before the rest
    /// arrive. `others` has the certificates accepted so far, with their member numbers.
    pub fn admit<'o>(
        shape: Shape,
        member: usize,
        certificate: &[u8],
        others: impl IntoIterator<Item = (usize, &'o [u8])>,
    ) -> Result<(), CeremonyFault> {
        let read = |member, bytes| {
            self::certificate(shape, member, bytes).map_err(|fault| fault.of(member))
        };
        let (_, keys) = read(member, certificate)?;
        for (number, other) in others {
            if keys.shares_key_with(&read(number, other)?.1) {
                return Err(MessageFault::KeyTwice(number).of(member));
            }
        }
        Ok(())
    }

    /// The number of members and the threshold.
    pub const fn shape(&self) -> Shape {
        self.shape
    }

    /// Finds the member's own certificate.
    pub fn participant<'a>(&'a self, member: &'a Member) -> Result<Participant<'a>, CeremonyFault> {
        let own = |keys: &Keys| {
            keys.verification_text == member.verification
                && keys.encryption_text == member.encryption
        };
        let (index, _) =
            self.numbered().find(|(_, keys)| own(keys)).ok_or(CeremonyFault::NotAmong)?;
        Ok(Participant { member, certificates: self, index })
    }

    /// The members' keys with their numbers.
    pub(super) fn numbered(&self) -> impl Iterator<Item = (usize, &Keys)> {
        (1..).zip(&self.members)
    }

    /// The text that a member signs after checking all certificates:
    /// `certs_sig|{"certs":[…],"coefexps":[…]}`.
    pub(super) fn text_with(&self, coefexps: &[Encoding]) -> Result<String, CeremonyFault> {
        let all = CertificatesAndCoefficients { certs: &self.signed, coefexps };
        Ok(format!("certs_sig|{}", envelope::text(&all)?))
    }

    /// Whether a member signed these certificates together with its polynomial.
    pub(super) fn are_signed(
        &self,
        by: &Keys,
        coefexps: &[Encoding],
        proof: &Proof,
    ) -> Result<bool, CeremonyFault> {
        Ok(envelope::is_signed(&by.verification, &self.text_with(coefexps)?, proof))
    }
}

impl Keys {
    /// Whether two members share a key, in any role.
    fn shares_key_with(&self, other: &Self) -> bool {
        let theirs = [other.verification_text, other.encryption_text];
        theirs.contains(&self.verification_text) || theirs.contains(&self.encryption_text)
    }
}

/// Parses a certificate and checks its encoding, context, keys and self-signature.
fn certificate(
    shape: Shape,
    member: usize,
    bytes: &[u8],
) -> Result<(SignedMessage, Keys), MessageFault> {
    let signed: SignedMessage = json::from_canonical(bytes)?;
    let Certificate { context: found, verification, encryption } =
        json::from_canonical(signed.message.as_bytes())?;
    if found != context(shape, member) {
        return Err(MessageFault::Context);
    }

    let decode_key = |key: &'static str, encoding: &Encoding| {
        let point = encoding.decode().map_err(|fault| MessageFault::Key { key, fault })?;
        if point.is_identity() { Err(MessageFault::KeyIdentity(key)) } else { Ok(point) }
    };
    let keys = Keys {
        verification: decode_key("verification", &verification)?,
        encryption: decode_key("encryption", &encryption)?,
        encryption_text: encryption,
        verification_text: verification,
    };

    if !envelope::is_signed(&keys.verification, &signed.message, &signed.signature) {
        return Err(MessageFault::CertificateSignature);
    }
    Ok((signed, keys))
}

/// A member whose certificate is part of a validated set.
#[derive(Clone, Copy)]
pub struct Participant<'a> {
    pub(super) member: &'a Member,
    pub(super) certificates: &'a Certificates,
    pub(super) index: usize,
}

impl Participant<'_> {
    /// The member's number, from 1.
    pub const fn index(&self) -> usize {
        self.index
    }
}
