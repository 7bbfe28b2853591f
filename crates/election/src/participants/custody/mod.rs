//! A trustee's secret state for one poll: the key, the progress of the key ceremony, and the
//! statement that was signed.
//!
//! The state is a canonical JSON document, which the caller encrypts ([`yepiao_crypto::age`]) and
//! stores. Whenever a [`Custody`] changes, the caller must save it to disk before sending any of
//! its output (protocol.md Part I, 7).
//!
//! The lock is stored in the same file as the key, because an unlocked copy could sign a second
//! statement. Decrypting two tallies that differ by one ballot would reveal that ballot. Software
//! cannot lock a backup made before signing, so the trustee is warned about this.
//!
//! Trustees generate new keys for each poll (protocol.md Part I, 4), so a key that is locked to one
//! election never signs for another.
//!
//! The decryption shares are stored so that a tally is decrypted only once. Later requests return
//! the same bytes, even after an upgrade.

mod decrypt;
mod import;
mod seat;

use std::fmt;

pub use decrypt::{Contribution, DecryptFault, SignedStatement};
pub use import::ImportFault;
use rand_core::CryptoRng;
use seat::Seat;
pub use seat::{Progress, SeatFault, Step, Table};
use serde::{Deserialize, Serialize};
use yepiao_crypto::group::{Encoding, Point, Scalar};
use yepiao_crypto::hash::Digest;
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

use super::ceremony::{CeremonyFault, OpenFault, Shape, SingleKey};
use crate::json::{self, JsonFault};
use crate::log::closing::Statement;
use crate::trustees::{Item, TrusteeKey};

const FORMAT: &str = "yepiao/trustee/v1";

/// A trustee's secret and its state.
#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
#[serde(deny_unknown_fields)]
pub struct Custody {
    format: String,
    /// The trustee's name, as it is published with a Single key.
    name: String,
    secret: Secret,
    #[serde(skip_serializing_if = "Option::is_none")]
    lock: Option<Lock>,
    /// The serialised partial decryption, once it has been computed.
    #[serde(skip_serializing_if = "Option::is_none")]
    given: Option<String>,
}

#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
enum Secret {
    /// The key x.
    Single(Scalar),
    /// Membership of a joint key.
    Member(Box<Seat>),
}

/// The statement that a key has signed, or decrypted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Zeroize)]
#[serde(deny_unknown_fields)]
struct Lock {
    phi: String,
    /// The digest of the closing statement, H(C).
    #[zeroize(skip)]
    statement: Digest,
}

/// The text is not a [`Custody`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not a Yepiao trustee key file")]
pub struct NotACustody;

/// Why a key does not sign or decrypt.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LockFault {
    /// The key is locked to another statement of this poll.
    #[error(
        "this key has already signed another statement for this poll, {signed}; it will not sign \
         or decrypt a second one"
    )]
    OtherStatement {
        /// The digest of the statement that was signed.
        signed: Digest,
    },
    /// The key was used in another poll.
    #[error("this key has already signed in another poll; generate a new key for each poll")]
    OtherPoll,
}

/// Why there is no key to decrypt with.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum KeyFault {
    /// The joint key is not finished.
    #[error("this trustee's key ceremony is not finished yet")]
    Unfinished,
    /// The stored share cannot be decrypted.
    #[error("{0}")]
    Open(#[from] OpenFault),
}

impl Custody {
    /// A new Single key, whose owner must take part in the decryption.
    pub fn single<R: CryptoRng + ?Sized>(name: &str, rng: &mut R) -> Self {
        Self::new(name, Secret::Single(**SingleKey::random(rng).secret()))
    }

    /// Creates member `index` (starting at 1) of a joint key, along with its step 1 certificate.
    pub fn member<R: CryptoRng + ?Sized>(
        name: &str,
        shape: Shape,
        index: usize,
        rng: &mut R,
    ) -> Result<Self, CeremonyFault> {
        Ok(Self::new(name, Secret::Member(Box::new(Seat::new(shape, index, rng)?))))
    }

    fn new(name: &str, secret: Secret) -> Self {
        Self { format: FORMAT.into(), name: name.into(), secret, lock: None, given: None }
    }

    /// Parses and validates a decrypted key file.
    pub fn parse(bytes: &[u8]) -> Result<Self, NotACustody> {
        let custody: Self = json::from_canonical_secret(bytes).map_err(|_| NotACustody)?;
        let usable = match &custody.secret {
            // A key of zero is not secret.
            Secret::Single(x) => *x != Scalar::ZERO,
            Secret::Member(seat) => seat.is_usable(),
        };
        if usable && custody.format == FORMAT { Ok(custody) } else { Err(NotACustody) }
    }

    /// Serialises the state. The output is secret.
    pub fn to_json(&self) -> Result<Zeroizing<Vec<u8>>, JsonFault> {
        json::to_canonical_secret(self)
    }

    /// The trustee's name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The public part of a Single key: an item of the list of trustees. `None` for a member of a
    /// joint key.
    pub fn single_item<R: CryptoRng + ?Sized>(&self, rng: &mut R) -> Option<Item> {
        let Secret::Single(x) = &self.secret else { return None };
        let name = (!self.name.is_empty()).then(|| self.name.clone());
        Some(Item::Single(TrusteeKey {
            name,
            ..TrusteeKey::single(x, &Zeroizing::new(Scalar::random(rng)))
        }))
    }

    /// The member's number and the joint key's size and threshold. `None` for a Single trustee.
    pub fn seat(&self) -> Option<(usize, Shape)> {
        let Secret::Member(seat) = &self.secret else { return None };
        Some((seat.index(), seat.shape()?))
    }

    /// Continues the key ceremony as far as the messages allow. `None` for a Single trustee.
    ///
    /// Save the custody before sending anything in [`Progress::publish`]. If a member loses its
    /// state and generates different messages, the ceremony fails.
    pub fn advance<R: CryptoRng + ?Sized>(
        &mut self,
        table: &Table,
        rng: &mut R,
    ) -> Option<Result<Progress, SeatFault>> {
        let Secret::Member(seat) = &mut self.secret else { return None };
        Some(seat.advance(table, rng))
    }

    /// The public key that matches the decryption key: X for a Single trustee, or `vk_j` for a
    /// member.
    pub fn public_key(&self) -> Result<Encoding, KeyFault> {
        let x = self.key()?;
        Ok(Point::generator_times(&x).encode())
    }

    fn key(&self) -> Result<Zeroizing<Scalar>, KeyFault> {
        match &self.secret {
            Secret::Single(x) => Ok(Zeroizing::new(*x)),
            Secret::Member(seat) => seat.share(),
        }
    }

    /// The digest of the statement that the key is locked to, if any.
    pub fn locked_to(&self) -> Option<Digest> {
        self.lock.as_ref().map(|lock| lock.statement)
    }

    /// Locks the key to a statement permanently. Returns true if the lock is new and must be stored
    /// before anything else.
    pub fn lock(&mut self, statement: &Statement) -> Result<bool, LockFault> {
        match &self.lock {
            Some(lock) if lock.phi != statement.phi => Err(LockFault::OtherPoll),
            Some(lock) if lock.statement != statement.digest() => {
                Err(LockFault::OtherStatement { signed: lock.statement })
            }
            Some(_) => Ok(false),
            None => {
                self.lock =
                    Some(Lock { phi: statement.phi.clone(), statement: statement.digest() });
                Ok(true)
            }
        }
    }
}

impl fmt::Debug for Custody {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Custody(…)")
    }
}

#[cfg(test)]
mod tests {
    use chacha20::ChaCha20Rng;
    use rand_core::SeedableRng as _;

    use super::*;

    fn rng() -> ChaCha20Rng {
        ChaCha20Rng::from_seed([4; 32])
    }

    fn statement(phi: &str, size: u64) -> Statement {
        let digest = Digest([1; 32]);
        Statement { phi: phi.into(), size, root: digest, people: digest, area: digest }
    }

    #[test]
    fn key_stays_locked_to_its_first_statement() {
        let mut custody = Custody::single("王建国", &mut rng());
        let first = statement("phi", 7);
        let second = statement("phi", 8);
        let other = statement("psi", 7);

        assert_eq!(custody.locked_to(), None);
        assert_eq!(custody.lock(&first), Ok(true));

        for _ in 0..2 {
            assert_eq!(custody.lock(&first), Ok(false));
            assert_eq!(
                custody.lock(&second),
                Err(LockFault::OtherStatement { signed: first.digest() })
            );
            assert_eq!(custody.lock(&other), Err(LockFault::OtherPoll));
            assert_eq!(custody.locked_to(), Some(first.digest()));
            // The lock must survive serialisation.
            custody = Custody::parse(&custody.to_json().unwrap()).unwrap();
        }
    }

    #[test]
    fn rejects_malformed_custody_files() {
        let custody = Custody::single("王建国", &mut rng());
        let json = String::from_utf8(custody.to_json().unwrap().to_vec()).unwrap();
        let secret = custody.key().unwrap().to_string();
        assert!(json.contains(&secret));
        assert_eq!(format!("{custody:?}"), "Custody(…)");

        for wrong in [
            json.replace("v1", "v2"),
            json.replace(&secret, "0"),
            format!("{json}\n"),
            json.replace("single", "double"),
            String::new(),
        ] {
            assert_eq!(Custody::parse(wrong.as_bytes()).err(), Some(NotACustody), "{wrong}");
        }

        let Some(Item::Single(key)) = custody.single_item(&mut rng()) else { panic!("no single") };
        assert_eq!(
            (key.name.as_deref(), key.public_key),
            (Some("王建国"), custody.public_key().unwrap())
        );
    }
}
