//! Step 4: the administrator checks the public parts of the polynomials and groups the encrypted
//! secrets by recipient.

use serde::{Deserialize, Serialize};
use yepiao_crypto::group::{Encoding, Point};
use yepiao_crypto::proof::Proof;

use super::envelope;
use super::fault::{CeremonyFault, MessageFault, one_each};
use super::step2_check_certificates::{Certificates, Keys};
use super::step3_deal::DealtPolynomial;
use crate::json;
use crate::trustees::{Coefficients, SignedMessage};

/// The administrator's message to one member, for step 5.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct MessagesToMember {
    /// The member's own encrypted polynomial.
    pub(super) polynomial: String,
    /// The secrets for this member, from member i = 1..n.
    pub(super) secrets: Vec<String>,
    /// All public polynomials.
    pub(super) coefexps: Vec<SignedMessage>,
    /// All signatures over the certificates.
    pub(super) signatures: Vec<Proof>,
}

impl Certificates {
    /// Runs the step 4 checks on one message, so that it can be rejected before the others arrive.
    pub fn admit_polynomial(&self, member: usize, polynomial: &[u8]) -> Result<(), CeremonyFault> {
        let found = self.numbered().find(|(number, _)| *number == member);
        let (_, keys) = found.ok_or(CeremonyFault::NoMember(member))?;
        self.read_polynomial(member, keys, polynomial).map(drop)
    }

    /// Parses and checks a member's message, and returns it with its public polynomial.
    fn read_polynomial(
        &self,
        member: usize,
        keys: &Keys,
        bytes: &[u8],
    ) -> Result<(DealtPolynomial, Vec<Point>), CeremonyFault> {
        let dealt = parse_dealt_polynomial(self.shape().members(), bytes)
            .map_err(|fault| fault.of(member))?;
        let points = self.public_polynomial(member, keys, &dealt.coefexps, &dealt.signature)?;
        Ok((dealt, points))
    }

    /// Parses a member's public polynomial. Checks its encoding, degree, points and signature, and
    /// the signature that binds it to these certificates.
    pub(super) fn public_polynomial(
        &self,
        member: usize,
        keys: &Keys,
        sent: &SignedMessage,
        signature: &Proof,
    ) -> Result<Vec<Point>, CeremonyFault> {
        let points = self.coefficients(keys, sent).map_err(|fault| fault.of(member))?;
        let coefexps = Encoding::of_all(&points);
        if !self.are_signed(keys, &coefexps, signature)? {
            return Err(MessageFault::CertificatesSignature.of(member));
        }
        Ok(points)
    }

    fn coefficients(&self, keys: &Keys, sent: &SignedMessage) -> Result<Vec<Point>, MessageFault> {
        let Coefficients { coefexps } = json::from_canonical(sent.message.as_bytes())?;
        let found = coefexps.len();
        let expected = self.shape().coefficients();
        if found != expected {
            return Err(MessageFault::Degree { found, expected });
        }

        let mut points = Vec::with_capacity(expected);
        for (index, encoding) in coefexps.iter().enumerate() {
            let point =
                encoding.decode().map_err(|fault| MessageFault::Coefficient { index, fault })?;
            if point.is_identity() {
                return Err(MessageFault::CoefficientIdentity(index));
            }
            points.push(point);
        }

        if !envelope::is_signed(&keys.verification, &sent.message, &sent.signature) {
            return Err(MessageFault::CoefficientsSignature);
        }
        Ok(points)
    }
}

/// All polynomials; their public parts were checked.
pub struct Polynomials<'c> {
    pub(super) certificates: &'c Certificates,
    dealt: Vec<DealtPolynomial>,
    /// `A_ik` of every member.
    points: Vec<Vec<Point>>,
}

impl<'c> Polynomials<'c> {
    /// Step 4: checks the members' messages of step 3, in the order of their numbers.
    pub fn read<B: AsRef<[u8]>>(
        certificates: &'c Certificates,
        polynomials: &[B],
    ) -> Result<Self, CeremonyFault> {
        one_each(polynomials.len(), certificates.shape().members())?;

        let mut checked = Self { certificates, dealt: Vec::new(), points: Vec::new() };
        for ((member, keys), bytes) in certificates.numbered().zip(polynomials) {
            let (dealt, points) = certificates.read_polynomial(member, keys, bytes.as_ref())?;
            checked.points.push(points);
            checked.dealt.push(dealt);
        }
        Ok(checked)
    }

    /// Step 4: the message for member `index` (from 1).
    pub fn for_member(&self, index: usize) -> Result<String, CeremonyFault> {
        let position = index.checked_sub(1).ok_or(CeremonyFault::NoMember(index))?;
        let own = self.dealt.get(position).ok_or(CeremonyFault::NoMember(index))?;

        let received = MessagesToMember {
            polynomial: own.polynomial.clone(),
            secrets: self
                .dealt
                .iter()
                .filter_map(|dealt| dealt.secrets.get(position))
                .cloned()
                .collect(),
            coefexps: self.coefexps(),
            signatures: self.signatures(),
        };
        Ok(envelope::text(&received)?)
    }

    pub(super) fn coefexps(&self) -> Vec<SignedMessage> {
        self.dealt.iter().map(|dealt| dealt.coefexps.clone()).collect()
    }

    pub(super) fn signatures(&self) -> Vec<Proof> {
        self.dealt.iter().map(|dealt| dealt.signature).collect()
    }

    /// The joint polynomial `Σ_i A_ik`: its value at j is member j's key, at 0 the joint key.
    pub(super) fn joint(&self) -> Vec<Point> {
        let coefficient =
            |k: usize| self.points.iter().filter_map(|polynomial| polynomial.get(k)).copied().sum();
        (0..self.certificates.shape().coefficients()).map(coefficient).collect()
    }
}

/// Parses a step 3 message and checks the format of its encrypted parts.
fn parse_dealt_polynomial(members: usize, bytes: &[u8]) -> Result<DealtPolynomial, MessageFault> {
    let dealt: DealtPolynomial = json::from_canonical(bytes)?;
    envelope::check(&dealt.polynomial).map_err(MessageFault::OwnPolynomial)?;
    let found = dealt.secrets.len();
    if found != members {
        return Err(MessageFault::SecretCount { found, expected: members });
    }
    for (recipient, secret) in (1..).zip(&dealt.secrets) {
        envelope::check(secret).map_err(|fault| MessageFault::Secret { recipient, fault })?;
    }
    Ok(dealt)
}
