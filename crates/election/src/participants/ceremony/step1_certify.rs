//! Step 1: each member publishes a certificate with two public keys, one to check signatures and
//! one to encrypt messages to it.

use rand_core::CryptoRng;

use super::envelope;
use super::fault::CeremonyFault;
use super::member::Member;
use crate::shape::Shape;
use crate::trustees::{Certificate, Context};

impl Member {
    /// Step 1: creates the certificate for member `index` (starting at 1).
    pub fn certify<R: CryptoRng + ?Sized>(
        &self,
        shape: Shape,
        index: usize,
        rng: &mut R,
    ) -> Result<String, CeremonyFault> {
        if !(1..=shape.members()).contains(&index) {
            return Err(CeremonyFault::NoMember(index));
        }

        let Self { verification, encryption, .. } = *self;
        let certificate = Certificate { context: context(shape, index), verification, encryption };
        let message = envelope::text(&certificate)?;
        Ok(envelope::text(&envelope::signed(self, message, rng))?)
    }
}

/// Identifies the ceremony and the member that a certificate is for.
pub(super) fn context(shape: Shape, index: usize) -> Context {
    Context { group: "Ed25519".into(), size: shape.members(), threshold: shape.threshold(), index }
}
