//! Decrypts the tally: makes and checks the trustees' shares, combines them and finds the totals.

use std::collections::BTreeMap;

use rayon::prelude::*;
use serde::{Deserialize, Serialize};
use yepiao_crypto::elgamal::{Ciphertext, EncodedCiphertext};
use yepiao_crypto::group::{Encoding, NotAPoint, Point, Scalar};
use yepiao_crypto::proof::Proof;
use yepiao_crypto::threshold::lagrange;
use yepiao_crypto::{decryption, dlog};

use super::count::Count;
use super::parameters::{Election, Question};
use super::trustees::{Group, Trustees};

/// The weighted sum of all counted ballots, with one row of ciphertexts per question. A row starts
/// with "blank" if that is allowed.
pub type EncryptedTally = Vec<Vec<EncodedCiphertext>>;

/// A trustee's share of the decryption: a factor and a proof for each ciphertext of the tally.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PartialDecryption {
    /// `f = x·alpha`.
    pub decryption_factors: Vec<Vec<Encoding>>,
    /// Proofs that each factor was made with the trustee's key.
    pub decryption_proofs: Vec<Vec<Proof>>,
}

/// The decrypted totals, `{"result":[[…],…]}`. Each question's row starts with "blank" if that is
/// allowed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ElectionResult {
    /// Sums of weights: people, or area in 0.01 m².
    pub result: Vec<Vec<Count>>,
}

/// Why a share is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ShareFault {
    /// The factors or proofs do not match the tally's ciphertexts one to one.
    #[error("expected one factor and one proof for each ciphertext of the tally")]
    Shape,
    /// A factor is not a point of the group.
    #[error("decryption_factors[{question}][{answer}]: {fault}")]
    Factor {
        /// Index of the question.
        question: usize,
        /// Index of the answer within the question.
        answer: usize,
        /// The fault.
        fault: NotAPoint,
    },
    /// A factor is not the one that the other members of the joint key imply.
    #[error(
        "decryption_factors[{question}][{answer}]: is inconsistent with the other partial decryptions"
    )]
    Differs {
        /// Index of the question.
        question: usize,
        /// Index of the answer within the question.
        answer: usize,
    },
    /// A factor was not made with the trustee's key.
    #[error("decryption_proofs[{question}][{answer}]: the proof is invalid")]
    Proof {
        /// Index of the question.
        question: usize,
        /// Index of the answer within the question.
        answer: usize,
    },
}

/// Checks a share against the tally and the trustee's key; returns the factors.
pub fn check_share(
    phi: &str,
    key: &Point,
    tally: &[Vec<Ciphertext>],
    share: &PartialDecryption,
) -> Result<Vec<Vec<Point>>, ShareFault> {
    let lengths: Vec<usize> = tally.iter().map(Vec::len).collect();
    let factors = share.decryption_factors.iter().map(Vec::len);
    let proofs = share.decryption_proofs.iter().map(Vec::len);
    if !factors.eq(lengths.iter().copied()) || !proofs.eq(lengths.iter().copied()) {
        return Err(ShareFault::Shape);
    }

    let mut factors = Vec::with_capacity(tally.len());
    let rows = tally.iter().zip(&share.decryption_factors).zip(&share.decryption_proofs);
    for (question, ((tally, encodings), proofs)) in rows.enumerate() {
        let mut row = Vec::with_capacity(encodings.len());
        for (answer, ((ciphertext, factor), proof)) in
            tally.iter().zip(encodings).zip(proofs).enumerate()
        {
            let point =
                factor.decode().map_err(|fault| ShareFault::Factor { question, answer, fault })?;
            if !decryption::verify(phi, key, &ciphertext.alpha, &point, proof) {
                return Err(ShareFault::Proof { question, answer });
            }
            row.push(point);
        }
        factors.push(row);
    }

    Ok(factors)
}

/// Makes a share of the tally with the secret key x. Every nonce is drawn from `rng`.
pub fn make_share<R: rand_core::CryptoRng + ?Sized>(
    phi: &str,
    x: &Scalar,
    tally: &[Vec<Ciphertext>],
    rng: &mut R,
) -> PartialDecryption {
    let mut share =
        PartialDecryption { decryption_factors: Vec::new(), decryption_proofs: Vec::new() };
    for question in tally {
        let nonce = |rng: &mut R| zeroize::Zeroizing::new(Scalar::random(rng));
        let pairs = question.iter().map(|c| decryption::decrypt(phi, x, &c.alpha, &nonce(rng)));
        let (factors, proofs): (Vec<Point>, Vec<Proof>) = pairs.unzip();
        share.decryption_factors.push(Encoding::of_all(&factors));
        share.decryption_proofs.push(proofs);
    }
    share
}

/// Too few trustees took part. A share with an invalid proof does not count.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum QuorumFault {
    /// A required trustee has not provided a valid share.
    #[error("trustee {0} is required but submitted no valid partial decryption")]
    Missing(usize),
    /// Too few members of a joint key gave a valid share.
    #[error(
        "among trustees {first} to {last}, only {present} submitted a valid partial decryption, \
         but {threshold} are required"
    )]
    BelowThreshold {
        /// Number of the first member.
        first: usize,
        /// Number of the last member.
        last: usize,
        /// How many gave a valid share.
        present: usize,
        /// How many are needed.
        threshold: usize,
    },
}

/// The participating trustees' decryption factors, keyed by trustee number.
pub type Shares = BTreeMap<usize, Vec<Vec<Point>>>;

/// Combines checked shares: `m·G = beta − F` for every ciphertext, where F adds each Single's
/// factor and, for each joint key, `Σ lambda_i·f_i` over the first `threshold` members who took
/// part.
pub fn combine(
    trustees: &Trustees,
    tally: &[Vec<Ciphertext>],
    shares: &Shares,
) -> Result<Vec<Vec<Point>>, QuorumFault> {
    // The coefficient and factors of each share that contributes to F.
    let mut parts: Vec<(Scalar, &Vec<Vec<Point>>)> = Vec::new();
    for group in trustees.groups() {
        match *group {
            Group::Single(owner) => {
                parts.push((Scalar::ONE, shares.get(&owner).ok_or(QuorumFault::Missing(owner))?));
            }
            Group::Pedersen { first, size, threshold } => {
                let present = present(first, size, shares);
                let indices = present
                    .get(..threshold)
                    .map(|used| used.iter().map(|member| member.index).collect::<Vec<_>>());
                let coefficients = indices.and_then(|indices| lagrange(&indices, 0)).ok_or(
                    QuorumFault::BelowThreshold {
                        first,
                        last: first.saturating_add(size).saturating_sub(1),
                        present: present.len(),
                        threshold,
                    },
                )?;
                parts.extend(
                    coefficients.into_iter().zip(present.into_iter().map(|member| member.factors)),
                );
            }
        }
    }

    let decrypt_row = |(question, row): (usize, &Vec<Ciphertext>)| {
        let decrypt = |(answer, ciphertext): (usize, &Ciphertext)| {
            let factor = |(scalar, factors): &(Scalar, &Vec<Vec<Point>>)| {
                Some((*scalar, *factors.get(question)?.get(answer)?))
            };
            let (scalars, points): (Vec<Scalar>, Vec<Point>) =
                parts.iter().filter_map(factor).unzip();
            ciphertext.beta - Point::weighted_sum(&scalars, &points)
        };
        row.iter().enumerate().map(decrypt).collect()
    };
    Ok(tally.iter().enumerate().map(decrypt_row).collect())
}

/// A member of a joint key who took part.
struct Member<'s> {
    owner: usize,
    /// The member's one-based position, at which the polynomial was evaluated.
    index: u64,
    factors: &'s Vec<Vec<Point>>,
}

/// The members who took part, in the order of their numbers.
fn present(first: usize, size: usize, shares: &Shares) -> Vec<Member<'_>> {
    let members = (first..first.saturating_add(size)).zip(1_u64..);
    members
        .filter_map(|(owner, index)| Some(Member { owner, index, factors: shares.get(&owner)? }))
        .collect()
}

/// Checks the shares beyond a joint key's threshold against the others: all factors of a ciphertext
/// lie on one polynomial, so `f_j = Σ lambda_i(j)·f_i` over the first `threshold` members. Returns
/// the owners whose share does not fit.
///
/// The proofs of version 1 do not bind a factor to its ciphertext. If more members than needed took
/// part, this check does.
pub fn check_surplus(trustees: &Trustees, shares: &Shares) -> Vec<(usize, ShareFault)> {
    let mut faults = Vec::new();
    for group in trustees.groups() {
        let Group::Pedersen { first, size, threshold } = *group else { continue };
        let present = present(first, size, shares);
        let Some((used, surplus)) = present.split_at_checked(threshold) else { continue };
        let indices: Vec<u64> = used.iter().map(|member| member.index).collect();

        for member in surplus {
            let Some(coefficients) = lagrange(&indices, member.index) else { continue };
            let factor_at = |factors: &Vec<Vec<Point>>, question: usize, answer: usize| {
                factors.get(question)?.get(answer).copied()
            };
            let fits = |question, answer| {
                let others: Vec<Point> = used
                    .iter()
                    .filter_map(|used| factor_at(used.factors, question, answer))
                    .collect();
                factor_at(member.factors, question, answer)
                    == Some(Point::weighted_sum(&coefficients, &others))
            };

            let rows = member.factors.iter().enumerate();
            let mut positions = rows
                .flat_map(|(question, row)| (0..row.len()).map(move |answer| (question, answer)));
            if let Some((question, answer)) =
                positions.find(|&(question, answer)| !fits(question, answer))
            {
                faults.push((member.owner, ShareFault::Differs { question, answer }));
            }
        }
    }
    faults
}

/// Recovers the totals from the decrypted points. Returns `None` if any total exceeds `bound` or
/// [`dlog::MAX`].
pub fn solve(decrypted: &[Vec<Point>], bound: u64) -> Option<ElectionResult> {
    let table = dlog::Table::new(bound);
    let find = |row: &Vec<Point>| {
        row.par_iter().map(|point| table.find(point).map(Count)).collect::<Option<Vec<_>>>()
    };
    Some(ElectionResult { result: decrypted.par_iter().map(find).collect::<Option<_>>()? })
}

/// Why a published result is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ResultFault {
    /// The numbers do not match the tally's ciphertexts one to one.
    #[error("expected one number for each answer")]
    Shape,
    /// A number differs from the decrypted total.
    #[error("result[{question}][{answer}]: does not match the decrypted tally")]
    Number {
        /// Index of the question.
        question: usize,
        /// Index of the answer within the question.
        answer: usize,
    },
}

/// Checks that `number·G` equals the decrypted point for each published number, and reports every
/// mismatch.
pub fn check_result(decrypted: &[Vec<Point>], published: &ElectionResult) -> Vec<ResultFault> {
    let lengths = decrypted.iter().map(Vec::len);
    if !published.result.iter().map(Vec::len).eq(lengths) {
        return vec![ResultFault::Shape];
    }

    let mut faults = Vec::new();
    for (question, (points, numbers)) in decrypted.iter().zip(&published.result).enumerate() {
        for (answer, (point, number)) in points.iter().zip(numbers).enumerate() {
            if Point::generator().times_public(&Scalar::from(number.0)) != *point {
                faults.push(ResultFault::Number { question, answer });
            }
        }
    }
    faults
}

/// Whether `rows` has the shape of the questions: one entry for each ciphertext of an answer.
pub fn fits<T>(election: &Election, rows: &[Vec<T>]) -> bool {
    rows.iter().map(Vec::len).eq(election.parameters().questions.iter().map(Question::ciphertexts))
}
