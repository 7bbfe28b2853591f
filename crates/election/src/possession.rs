//! Proves that a voter holds the slip's credential, in order to open a voting session (protocol.md
//! Part I, 11).
//!
//! It is a Schnorr signature with the credential's key over `yepiao/session/v1|` weborigin `|` φ
//! `|` credential `|` nonce `|`, with a fresh nonce. The page's origin is included, so that a page
//! on another site cannot forward a proof.

use yepiao_crypto::group::{Encoding, Point, Scalar};
use yepiao_crypto::proof::Proof;
use yepiao_crypto::signature;
use zeroize::Zeroizing;

/// The statement to prove.
#[derive(Debug, Clone, Copy)]
pub struct Possession<'p> {
    /// `https://host[:port]`.
    pub weborigin: &'p str,
    /// The election's fingerprint φ.
    pub phi: &'p str,
    /// The public credential.
    pub credential: &'p Encoding,
    /// The server's 32-byte nonce, in lower-case hex.
    pub nonce: &'p str,
}

impl Possession<'_> {
    fn text(&self) -> String {
        let Self { weborigin, phi, credential, nonce } = self;
        format!("yepiao/session/v1|{weborigin}|{phi}|{credential}|{nonce}|")
    }

    /// Creates a proof with the secret key x. The nonce w must be fresh and uniformly random.
    pub fn prove(&self, x: &Scalar, w: &Zeroizing<Scalar>) -> Proof {
        signature::sign(x, &self.text(), w)
    }

    /// Verifies `proof`. `point` is the decoded credential, which must have prime order.
    pub fn holds(&self, point: &Point, proof: &Proof) -> bool {
        signature::verify(point, &self.text(), proof)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn proof_is_bound_to_its_origin_election_credential_and_nonce() {
        let x = Scalar::from(77);
        let point = Point::generator_times(&x);
        let credential = point.encode();
        let other = Point::generator().encode();
        let statement = Possession {
            weborigin: "https://vote.example.cn",
            phi: "phi",
            credential: &credential,
            nonce: "00",
        };

        let proof = statement.prove(&x, &Zeroizing::new(Scalar::from(5)));
        assert!(statement.holds(&point, &proof));

        for wrong in [
            Possession { weborigin: "https://vote.example.com", ..statement },
            Possession { phi: "phj", ..statement },
            Possession { credential: &other, ..statement },
            Possession { nonce: "01", ..statement },
        ] {
            assert!(!wrong.holds(&point, &proof));
        }
        assert!(!statement.holds(&Point::generator(), &proof));
    }
}
