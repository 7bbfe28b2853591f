//! The strong decryption proof: one proof that binds a trustee's factors of both tallies to the
//! ciphertexts, the election and the trustee.
//!
//! A version 1 decryption proof hashes neither alpha nor the factor ([`super::decryption`]), so a
//! trustee colluding with the last voter can prove a false factor (Bernhard, Pereira, Warinschi,
//! ASIACRYPT 2012, on Helios). This proof hashes every input before any random choice (strong
//! Fiat–Shamir). It combines N proofs of equal logarithms (Chaum and Pedersen, CRYPTO 1992) into
//! one, using full-length weights derived from the hash (batching as in Bellare, Garay, Rabin,
//! EUROCRYPT 1998). The Yepiao protocol defines it in Part I, section 8:
//!
//! ```text
//! T   = "yepiao/decrypt/v1|" ‖ φ ‖ "|" ‖ hP ‖ "|" ‖ hA ‖ "|" ‖ owner ‖ "|" ‖ X ‖ "|" ‖ N ‖ "|" ‖ α_1 ‖ "," ‖ f_1 ‖ "," ‖ … ‖ f_N
//! e   = hex H(T)
//! ρ_i = Hq("yepiao/decrypt-weight/v1|" ‖ e ‖ "|" ‖ i)      i = 1..N
//! α*  = Σ ρ_i·α_i      f* = Σ ρ_i·f_i
//! A   = w·G            B = w·α*
//! c   = Hq("yepiao/decrypt-proof/v1|" ‖ e ‖ "|" ‖ A ‖ "," ‖ B)      t = w − x·c
//! ```
//!
//! The verifier computes `A = t·G + c·X` and `B = t·α* + c·f*`, and checks that c is their hash. If
//! any `f_i ≠ x·α_i`, then `f* = x·α*` holds for only 1/q of the weights. For all other weights,
//! only one of the q challenges has a valid response.

use zeroize::Zeroizing;

use super::group::{Encoding, Point, Scalar};
use super::hash::{Digest, Transcript};
use super::proof::Proof;

/// The statement to prove: each `f_i` is `α_i` times the secret key of X.
pub struct Statement<'a> {
    /// The election's fingerprint φ.
    pub phi: &'a str,
    /// hP: digest of the EncryptedTally event's JSON in `people.bel`.
    pub people: Digest,
    /// hA: digest of the EncryptedTally event's JSON in `area.bel`. It is `None` in the proof for
    /// the people's tally alone, which a public record has.
    pub area: Option<Digest>,
    /// The trustee's one-based number in the full trustee list.
    pub owner: usize,
    /// The key X: a single trustee's public key, or a joint-key member's verification key.
    pub key: Point,
    /// The pairs `(α_i, f_i)` for the people tally and then the area tally, in question and answer
    /// order.
    pub pairs: &'a [(Point, Point)],
}

/// The statement reduced to one pair of points.
struct Reduced {
    /// The statement's digest, e.
    digest: Digest,
    /// The weighted sum of the alphas, α*.
    alpha: Point,
    /// The weighted sum of the factors, f*.
    factor: Point,
}

impl Statement<'_> {
    /// Makes the proof with the secret key x; the nonce w must be fresh and uniform.
    ///
    /// It verifies only if every factor of the statement is x times its alpha.
    pub fn prove(&self, x: &Scalar, w: &Zeroizing<Scalar>) -> Proof {
        let reduced = self.reduce();
        let challenge = reduced.challenge(&Point::generator_times(w), &reduced.alpha.times(w));
        Proof { challenge, response: **w - *x * challenge }
    }

    /// Whether the proof holds.
    pub fn verify(&self, proof: &Proof) -> bool {
        let Proof { challenge: c, response: t } = proof;
        let reduced = self.reduce();
        let a = self.key.times_plus_generator_times(c, t);
        let b = Point::weighted_sum(&[*t, *c], &[reduced.alpha, reduced.factor]);
        *c == reduced.challenge(&a, &b)
    }

    fn reduce(&self) -> Reduced {
        let (alphas, factors): (Vec<Point>, Vec<Point>) = self.pairs.iter().copied().unzip();
        let flat: Vec<Point> =
            self.pairs.iter().flat_map(|(alpha, factor)| [*alpha, *factor]).collect();
        let texts: Vec<String> = Encoding::of_all(&flat).iter().map(Encoding::to_string).collect();

        let Self { phi, people, area, owner, .. } = self;
        let key = self.key.encode();
        let count = self.pairs.len();
        let head = match area {
            Some(area) => format!("yepiao/decrypt/v1|{phi}|{people}|{area}|{owner}|{key}|{count}|"),
            None => format!("yepiao/decrypt-people/v1|{phi}|{people}|{owner}|{key}|{count}|"),
        };
        let digest = Digest::of_parts(&[head.as_bytes(), texts.join(",").as_bytes()]);

        let weight = |i| {
            Scalar::from_digest(Digest::of(
                format!("yepiao/decrypt-weight/v1|{digest}|{i}").as_bytes(),
            ))
        };
        let weights: Vec<Scalar> = (1..=count).map(weight).collect();
        let sum = |points: &[Point]| Point::weighted_sum(&weights, points);
        Reduced { digest, alpha: sum(&alphas), factor: sum(&factors) }
    }
}

impl Reduced {
    /// Computes the challenge c from the commitments A and B.
    fn challenge(&self, a: &Point, b: &Point) -> Scalar {
        let prefix = format!("yepiao/decrypt-proof/v1|{}|", self.digest);
        Transcript::new(prefix.as_bytes()).points(&[a.encode(), b.encode()]).challenge()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn proof_fails_if_any_part_of_the_statement_changes() {
        let x = Scalar::from(1234);
        let point = |n: u64| Point::generator_times(&Scalar::from(n));
        let pairs: Vec<_> = (5..9).map(|n| (point(n), point(n).times(&x))).collect();
        let people = Digest::of(b"people");
        let area = Digest::of(b"area");
        let statement = Statement {
            phi: "phi",
            people,
            area: Some(area),
            owner: 2,
            key: point(1234),
            pairs: &pairs,
        };
        let proof = statement.prove(&x, &Zeroizing::new(Scalar::from(99)));
        assert!(statement.verify(&proof));

        let mut exchanged = pairs.clone();
        exchanged.swap(0, 1);
        let mut false_factor = pairs.clone();
        false_factor[3].1 = false_factor[3].1 + Point::generator();
        // Two errors that would cancel out if the weights were equal.
        let mut two_false = false_factor.clone();
        two_false[2].1 = two_false[2].1 - Point::generator();

        let with_pairs = |pairs| Statement { pairs, ..statement };
        for (other, why) in [
            (Statement { phi: "psi", ..statement }, "phi"),
            (Statement { people: area, area: Some(people), ..statement }, "tallies exchanged"),
            (Statement { area: None, ..statement }, "people alone"),
            (Statement { owner: 3, ..statement }, "owner"),
            (Statement { key: point(1235), ..statement }, "key"),
            (with_pairs(&exchanged), "order"),
            (with_pairs(&pairs[..3]), "length"),
            (with_pairs(&false_factor), "factor"),
            (with_pairs(&two_false), "factors"),
        ] {
            assert!(!other.verify(&proof), "{why}");
        }

        for false_pairs in [&false_factor, &two_false] {
            let statement = with_pairs(false_pairs);
            assert!(!statement.verify(&statement.prove(&x, &Zeroizing::new(Scalar::from(99)))));
        }

        let none = with_pairs(&[]);
        assert!(none.verify(&none.prove(&x, &Zeroizing::new(Scalar::from(7)))));
        assert!(!statement.verify(&Proof { response: proof.response + Scalar::ONE, ..proof }));
    }
}
