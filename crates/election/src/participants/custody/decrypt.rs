//! Signs the closing statement, and decrypts a trustee's shares of both tallies.

use rand_core::CryptoRng;
use serde::{Deserialize, Serialize};
use yepiao_crypto::elgamal::Ciphertext;
use yepiao_crypto::group::{Point, Scalar};
use zeroize::Zeroizing;

use super::{Custody, KeyFault, LockFault, Secret};
use crate::json::{self, JsonFault};
use crate::log::closing::{Closing, ClosingFault, ClosingSignature, Statement};
use crate::record::{RecordFormat, ToDecrypt};
use crate::strong::{self, Decryption, StrongFault, StrongProof};
use crate::tally::{PartialDecryption, ShareFault, check_share, make_share};
use crate::trustees::{Group, Trustees};

/// The message that carries a trustee's signature. It is canonical JSON with the fields in this
/// order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SignedStatement {
    /// The trustee's number and signature.
    pub signature: ClosingSignature,
    /// The closing statement C.
    pub statement: String,
}

/// A trustee's partial decryption, as canonical JSON with the fields in this order. It is a single
/// file so that both shares and the strong proof always arrive together.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Contribution {
    /// The closing statement C.
    pub statement: String,
    /// The trustee's number, from 1.
    pub owner: usize,
    /// The share of `people.bel`.
    pub people: PartialDecryption,
    /// The share of `area.bel`.
    pub area: PartialDecryption,
    /// The strong proof for both shares.
    pub strong: StrongProof,
    /// The strong proof for the people's share alone, which a record with two editions needs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub strong_people: Option<StrongProof>,
}

/// Why a trustee's key does not sign or decrypt, or a contribution is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum DecryptFault {
    /// The key cannot be used.
    #[error("{0}")]
    Key(#[from] KeyFault),
    /// The key is locked to something else.
    #[error("{0}")]
    Lock(#[from] LockFault),
    /// The key was not locked to this statement.
    #[error("the key has not been locked to this statement")]
    NotLocked,
    /// No trustee of this poll has the key.
    #[error("this key does not belong to a trustee of this poll")]
    NotATrustee,
    /// The closing statement's signatures are invalid or insufficient.
    #[error("{}", .0.iter().map(ToString::to_string).collect::<Vec<_>>().join("; "))]
    Closing(Vec<ClosingFault>),
    /// The JSON is malformed or not canonical.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// The contribution is for another statement.
    #[error("made for another statement")]
    OtherStatement,
    /// A decryption share is invalid.
    #[error("{0}")]
    Share(#[from] ShareFault),
    /// The trustee's program predates the two editions.
    #[error("strong_people: missing. Download the trustee's program again")]
    NoPeopleProof,
    /// The strong proof is invalid.
    #[error("{0}")]
    Strong(#[from] StrongFault),
}

impl Custody {
    /// The trustee's number in this poll.
    ///
    /// A key can be used only in the role that it was created for. A member's key is matched only
    /// at its position in its own joint key. It is never matched as a Single trustee, which would
    /// let one person decrypt what should require several.
    pub fn owner(&self, trustees: &Trustees) -> Result<usize, DecryptFault> {
        let x = self.key()?;
        let key = Some(Point::generator_times(&x));
        let has_our_key =
            |number: &usize| trustees.owner(*number).is_some_and(|owner| owner.key == key);
        let place = |group: &Group| match (&self.secret, *group) {
            (Secret::Single(_), Group::Single(number)) => Some(number),
            (Secret::Member(seat), Group::Pedersen { first, size, threshold }) => {
                let group_owners = trustees.owners().iter().skip(first.checked_sub(1)?).take(size);
                let listed = group_owners.map(|owner| owner.key);
                seat.is_of(threshold, listed)
                    .then(|| first.saturating_add(seat.index()).saturating_sub(1))
            }
            _ => None,
        };

        let mut places = trustees.groups().iter().filter_map(place);
        places.find(has_our_key).ok_or(DecryptFault::NotATrustee)
    }

    /// Signs a statement. The key must be locked to it, and the lock stored.
    pub fn sign<R: CryptoRng + ?Sized>(
        &self,
        request: &ToDecrypt,
        rng: &mut R,
    ) -> Result<SignedStatement, DecryptFault> {
        let x = self.key_locked_to(&request.statement)?;
        let number =
            u32::try_from(self.owner(&request.trustees)?).map_err(|_| DecryptFault::NotATrustee)?;
        let signature = request.statement.sign(number, &x, &Zeroizing::new(Scalar::random(rng)));
        Ok(SignedStatement { signature, statement: request.statement.to_string() })
    }

    /// Decrypts the shares of both tallies in a statement that enough trustees signed. The key must
    /// be locked to it, and the lock stored. Returns the bytes to send; store the custody before
    /// sending them. A second call returns the same bytes.
    pub fn decrypt<R: CryptoRng + ?Sized>(
        &mut self,
        request: &ToDecrypt,
        closing: &Closing,
        rng: &mut R,
    ) -> Result<Vec<u8>, DecryptFault> {
        let x = self.key_locked_to(&request.statement)?;
        let owner = self.owner(&request.trustees)?;
        let faults = closing.faults(&request.trustees, &request.statement);
        if !faults.is_empty() {
            return Err(DecryptFault::Closing(faults));
        }

        if let Some(given) = &self.given {
            return Ok(given.clone().into_bytes());
        }

        let [people, area] = &request.tallies;
        let phi = request.election.phi();
        let mut share = |tally: &[Vec<Ciphertext>]| make_share(phi, &x, tally, rng);
        let people = share(people);
        let area = share(area);
        let both = decryption(request, owner, Point::generator_times(&x), &people, &area);
        let strong = both.prove(&x, rng)?;
        let strong_people = match request.format {
            RecordFormat::Single => None,
            RecordFormat::TwoEditions => Some(Decryption { area: None, ..both }.prove(&x, rng)?),
        };
        let statement = request.statement.to_string();
        let contribution = Contribution { statement, owner, people, area, strong, strong_people };

        // Run the same check that every recipient will run.
        contribution.check(request)?;
        let bytes = json::to_canonical(&contribution)?;
        self.given = Some(String::from_utf8_lossy(&bytes).into_owned());
        Ok(bytes)
    }

    fn key_locked_to(&self, statement: &Statement) -> Result<Zeroizing<Scalar>, DecryptFault> {
        let locked = self
            .lock
            .as_ref()
            .is_some_and(|lock| lock.phi == statement.phi && lock.statement == statement.digest());
        if locked { Ok(self.key()?) } else { Err(DecryptFault::NotLocked) }
    }
}

impl Contribution {
    /// Reads the bytes that a trustee sent.
    pub fn parse(bytes: &[u8]) -> Result<Self, DecryptFault> {
        Ok(json::from_canonical(bytes)?)
    }

    /// Checks that it decrypts these two tallies: both shares with their version-1 proofs, and the
    /// strong proof.
    pub fn check(&self, request: &ToDecrypt) -> Result<(), DecryptFault> {
        if self.statement != request.statement.to_string() {
            return Err(DecryptFault::OtherStatement);
        }

        let key = request.trustees.owner(self.owner).and_then(|owner| owner.key);
        let key = key.ok_or(DecryptFault::NotATrustee)?;
        let [people, area] = &request.tallies;
        for (tally, share) in [(people, &self.people), (area, &self.area)] {
            check_share(request.election.phi(), &key, tally, share)?;
        }

        let both = decryption(request, self.owner, key, &self.people, &self.area);
        both.verify(&json::to_canonical(&self.strong)?)?;
        if request.format == RecordFormat::TwoEditions {
            let proof = self.strong_people.as_ref().ok_or(DecryptFault::NoPeopleProof)?;
            Decryption { area: None, ..both }.verify(&json::to_canonical(proof)?)?;
        }
        Ok(())
    }
}

fn decryption<'a>(
    request: &'a ToDecrypt,
    owner: usize,
    key: Point,
    people: &'a PartialDecryption,
    area: &'a PartialDecryption,
) -> Decryption<'a> {
    let [people_tally, area_tally] = &request.tallies;
    Decryption {
        phi: request.election.phi(),
        owner,
        key,
        people: strong::Side {
            event: request.statement.people,
            tally: people_tally,
            share: people,
        },
        area: Some(strong::Side { event: request.statement.area, tally: area_tally, share: area }),
    }
}
