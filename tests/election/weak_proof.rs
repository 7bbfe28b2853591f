//! Implements an attack on version 1's decryption proof by a trustee and the last voter.
//!
//! The challenge `c = Hq("decrypt|φ|X|A,B")` covers neither alpha nor the factor, so a trustee can
//! fix A, B and c *before* the last ballot. Let `alpha_o` be the sum of the earlier ballots'
//! alphas. The trustee picks `A = a·G` and `B = a·alpha_o + b·G`, and responds with `t = a − x·c`.
//!
//! The verifier's equation `B = t·alpha + c·f` then requires the factor `f = c⁻¹·(B − t·alpha)`. If
//! the last voter has randomness r and weight W, then `alpha = alpha_o + W·r·G` and the error is
//!
//! ```text
//! f − x·alpha = c⁻¹·(B − a·alpha) = c⁻¹·(b − a·W·r)·G
//! ```
//!
//! The last voter chooses `r = (b − c·d)/(a·W)`, which shifts the factor by `d·G` and the decrypted
//! total by −d. The ballot is otherwise honest. See Bernhard, Pereira and Warinschi, "How not to
//! prove yourself", ASIACRYPT 2012.

use chacha20::ChaCha20Rng;
use yepiao::crypto::elgamal::{Ciphertext, EncodedCiphertext};
use yepiao::crypto::group::{Encoding, Point, Scalar, SecretBase};
use yepiao::crypto::hash::Transcript;
use yepiao::crypto::proof::{self, Nonces, Proof, Secret};
use yepiao::election::ballot::{Answer, Ballot, Signature};
use yepiao::election::json;
use yepiao::election::parameters::Election;
use zeroize::Zeroizing;

pub(crate) type Rng = ChaCha20Rng;

pub(crate) fn fresh(rng: &mut Rng) -> Zeroizing<Scalar> {
    Zeroizing::new(Scalar::random(rng))
}

/// Builds a valid ballot with the given encryption randomness.
pub(crate) fn ballot_with(
    election: &Election,
    secret: &Zeroizing<Scalar>,
    credential: &Encoding,
    choice: usize,
    r: &[Scalar; 3],
    mut rng: Rng,
) -> Vec<u8> {
    let y = SecretBase::new(&election.public_key().point());
    let marks = [0, 1, 2].map(|i| u64::from(i == choice));
    let ciphertexts: Vec<Ciphertext> =
        r.iter().zip(marks).map(|(r, m)| Ciphertext::encrypt(&y, r, &Scalar::from(m))).collect();

    let scope = format!("{}|{credential}|", election.phi());
    let secret_of = |r: Scalar, excess: Scalar| Secret {
        randomness: Zeroizing::new(r),
        excess: Zeroizing::new(excess),
    };
    let mut individual = |i: usize| {
        let m = Scalar::from(marks[i]);
        let prefix = format!("prove|{scope}{}|", texts(&[ciphertexts[i]]));
        let branches = [secret_of(r[i], m), secret_of(r[i], m - Scalar::ONE)];
        proof::prove(
            &y,
            prefix.as_bytes(),
            &branches,
            usize::from(i == choice),
            &mut RandomNonces(&mut rng),
        )
    };
    let individual_proofs = (0..3).map(&mut individual).collect();

    let sum: Ciphertext = ciphertexts.iter().copied().sum();
    let prefix = format!("prove|{scope}{}|{}|", texts(&ciphertexts), texts(&[sum]));
    let branch = secret_of(r.iter().copied().sum(), Scalar::ZERO);
    let overall_proof =
        proof::prove(&y, prefix.as_bytes(), &[branch], 0, &mut RandomNonces(&mut rng));

    let choices = ciphertexts.iter().map(Ciphertext::encode).collect();
    let mut ballot = Ballot {
        election_uuid: election.parameters().uuid.clone(),
        election_hash: election.phi().to_owned(),
        credential: *credential,
        answers: vec![Answer { choices, individual_proofs, overall_proof, blank_proof: None }],
        signature: Signature {
            hash: String::new(),
            proof: Proof { challenge: Scalar::ZERO, response: Scalar::ZERO },
        },
    };

    let hash = ballot.unsigned().hash().unwrap();
    let proof = yepiao::crypto::signature::sign(secret, &format!("sig|{hash}|"), &fresh(&mut rng));
    ballot.signature = Signature { hash, proof };
    json::to_canonical(&ballot).unwrap()
}

fn texts(ciphertexts: &[Ciphertext]) -> String {
    let encodings: Vec<EncodedCiphertext> = ciphertexts.iter().map(Ciphertext::encode).collect();
    let texts: Vec<String> = encodings.iter().map(|c| format!("{},{}", c.alpha, c.beta)).collect();
    texts.join(",")
}

/// Draws nonces from a random generator.
struct RandomNonces<'a>(&'a mut Rng);

impl Nonces for RandomNonces<'_> {
    fn challenge(&mut self, _: usize) -> Zeroizing<Scalar> {
        fresh(self.0)
    }
    fn response(&mut self, _: usize) -> Zeroizing<Scalar> {
        fresh(self.0)
    }
    fn commitment(&mut self, _: usize) -> Zeroizing<Scalar> {
        fresh(self.0)
    }
}

/// A decryption proof that the trustee fixed before the last ballot.
pub(crate) struct Prepared {
    a: Scalar,
    b: Scalar,
    commitments: [Point; 2],
    pub(crate) challenge: Scalar,
}

impl Prepared {
    pub(crate) fn new(phi: &str, key: &Point, alpha_so_far: &Point, rng: &mut Rng) -> Self {
        let a = Scalar::random(rng);
        let b = Scalar::random(rng);
        let commitments =
            [Point::generator_times(&a), alpha_so_far.times(&a) + Point::generator_times(&b)];
        let prefix = format!("decrypt|{phi}|{}|", key.encode());
        let challenge =
            Transcript::new(prefix.as_bytes()).points(&commitments.map(|p| p.encode())).challenge();
        Self { a, b, commitments, challenge }
    }

    /// The randomness r with which the last voter, of weight W, lowers the decrypted total by d.
    pub(crate) fn randomness(&self, weight: u64, d: Scalar) -> Scalar {
        (self.b - self.challenge * d) * (self.a * Scalar::from(weight)).invert().unwrap()
    }

    /// Forges a decryption factor and proof for the final alpha.
    pub(crate) fn forge(&self, x: &Scalar, alpha: &Point) -> (Point, Proof) {
        let c = self.challenge;
        let t = self.a - *x * self.challenge;
        let factor = (self.commitments[1] - alpha.times(&t)).times(&c.invert().unwrap());
        (factor, Proof { challenge: c, response: t })
    }
}
