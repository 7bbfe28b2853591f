//! Step 3: each member draws a secret polynomial, publishes its coefficients times `G` and sends
//! every member its value.

use rand_core::CryptoRng;
use serde::{Deserialize, Serialize};
use yepiao_crypto::group::{Encoding, Point, Scalar};
use yepiao_crypto::proof::Proof;
use yepiao_crypto::threshold;
use zeroize::{Zeroize, ZeroizeOnDrop};

use super::fault::CeremonyFault;
use super::step2_check_certificates::Participant;
use super::{envelope, fresh};
use crate::trustees::{Coefficients, SignedMessage};

/// A member's step 3 message. The fields are serialised in this order.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DealtPolynomial {
    /// The secret polynomial, encrypted to the member's own key.
    pub(super) polynomial: String,
    /// `f_i(j)`, encrypted to each member j = 1..n.
    pub(super) secrets: Vec<String>,
    /// The public polynomial.
    pub(super) coefexps: SignedMessage,
    /// The member's signature over all certificates and the public polynomial.
    pub(super) signature: Proof,
}

/// `{"polynomial":[a_0,…]}`.
#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
#[serde(deny_unknown_fields)]
pub(super) struct SecretPolynomial {
    pub(super) polynomial: Vec<Scalar>,
}

/// `{"secret":f_i(j)}`.
#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
#[serde(deny_unknown_fields)]
pub(super) struct Secret {
    pub(super) secret: Scalar,
}

impl Participant<'_> {
    /// Step 3: draws a polynomial of `threshold` coefficients, commits to it and sends every member
    /// its value.
    ///
    /// Call this only once, because only the first published message counts.
    pub fn deal<R: CryptoRng + ?Sized>(&self, rng: &mut R) -> Result<String, CeremonyFault> {
        let Self { member, certificates, .. } = *self;
        let mut own = SecretPolynomial {
            polynomial: Vec::with_capacity(certificates.shape().coefficients()),
        };
        own.polynomial.extend((0..certificates.shape().coefficients()).map(|_| *fresh(rng)));
        let public: Vec<Point> = own.polynomial.iter().map(Point::generator_times).collect();
        let coefexps = Encoding::of_all(&public);

        let own_key = Point::generator_times(&member.dk);
        let polynomial = envelope::seal(member, &own_key, member.encryption, &own, rng)?;
        let mut secrets = Vec::with_capacity(certificates.shape().members());
        for (at, (_, recipient)) in (1_u64..).zip(certificates.numbered()) {
            let secret = Secret { secret: *threshold::evaluate(&own.polynomial, at) };
            secrets.push(envelope::seal(
                member,
                &recipient.encryption,
                recipient.encryption_text,
                &secret,
                rng,
            )?);
        }

        let message = envelope::text(&Coefficients { coefexps: coefexps.clone() })?;
        let signed = envelope::signed(member, message, rng);
        let signature = envelope::sign(member, &certificates.text_with(&coefexps)?, rng);
        Ok(envelope::text(&DealtPolynomial { polynomial, secrets, coefexps: signed, signature })?)
    }
}
