//! Step 6: the administrator checks the members' public keys and assembles the joint key.

use yepiao_crypto::group::Point;
use yepiao_crypto::{signature, threshold};

use super::envelope;
use super::fault::{CeremonyFault, MessageFault, one_each};
use super::step4_sort::Polynomials;
use super::step5_receive::MemberKey;
use crate::json;
use crate::trustees::{Pedersen, TrusteeKey, knowledge_text};

/// The result of a ceremony: the joint key and the members' sealed shares.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AssembledKey {
    /// The public joint key, for the trustee list.
    pub joint: Pedersen,
    /// The encrypted shares (`.dkey` files), in member order. They must be stored until the tally
    /// is decrypted.
    pub shares: Vec<String>,
}

impl Polynomials<'_> {
    /// Runs the step 6 checks on one message, so that it can be rejected before the others arrive.
    pub fn admit_key(&self, member: usize, finished: &[u8]) -> Result<(), CeremonyFault> {
        let found =
            (1_u64..).zip(self.certificates.numbered()).find(|(_, (number, _))| *number == member);
        let (at, (_, keys)) = found.ok_or(CeremonyFault::NoMember(member))?;
        let expected = threshold::evaluate_in_exponent(&self.joint(), at);
        check(finished, &expected, &keys.verification).map(drop).map_err(|fault| fault.of(member))
    }

    /// Step 6: checks the members' messages of step 5, in the order of their numbers.
    pub fn assemble<B: AsRef<[u8]>>(&self, finished: &[B]) -> Result<AssembledKey, CeremonyFault> {
        one_each(finished.len(), self.certificates.shape().members())?;

        let joint = self.joint();
        let mut shares = Vec::with_capacity(finished.len());
        let mut verification_keys = Vec::with_capacity(finished.len());
        for ((at, (member, keys)), bytes) in
            (1_u64..).zip(self.certificates.numbered()).zip(finished)
        {
            let expected = threshold::evaluate_in_exponent(&joint, at);
            let finished = check(bytes.as_ref(), &expected, &keys.verification)
                .map_err(|fault| fault.of(member))?;
            shares.push(finished.private_key);
            verification_keys.push(finished.public_key);
        }

        let joint = Pedersen {
            threshold: self.certificates.shape().threshold(),
            certs: self.certificates.signed.clone(),
            coefexps: self.coefexps(),
            signatures: self.signatures(),
            verification_keys,
        };
        Ok(AssembledKey { joint, shares })
    }
}

/// Checks a member's step 5 message. Its key must match the polynomials and have a valid proof of
/// knowledge and signature.
fn check(bytes: &[u8], expected: &Point, certificate: &Point) -> Result<MemberKey, MessageFault> {
    let finished: MemberKey = json::from_canonical(bytes)?;
    envelope::check(&finished.private_key).map_err(MessageFault::Share)?;

    let TrusteeKey { pok, public_key, signature: signed, .. } = &finished.public_key;
    // If the polynomials cancel out, the key is the identity and its secret is public.
    if *public_key != expected.encode() || expected.is_identity() {
        return Err(MessageFault::ShareKey);
    }
    if !signature::verify(expected, &knowledge_text(public_key), pok) {
        return Err(MessageFault::ShareKnowledge);
    }

    let by_certificate = |proof| envelope::is_signed(certificate, &public_key.to_string(), proof);
    if !signed.as_ref().is_some_and(by_certificate) {
        return Err(MessageFault::ShareSignature);
    }
    Ok(finished)
}
