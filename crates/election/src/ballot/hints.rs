//! Checks many ballots at once, with the help of eighth-point hints.
//!
//! Compact proofs cannot be batched on their own, because their hashes need every commitment. A
//! client may therefore send hints with its ballot, which are neither signed nor stored. The hint
//! for a point P is the encoding of P/8. For each question, the hints cover alpha and beta of every
//! choice, then A and B of every branch of the individual, overall and blank proofs. The 32-byte
//! RFC 8032 encodings are concatenated and sent as padded base64 (RFC 4648 section 4).
//!
//! Hints are eighths because 8H is in the prime-order subgroup for any point H, so no separate
//! subgroup check is needed. A hint reveals nothing, since anyone can multiply the public P by 1/8.
//!
//! A batch is checked in these steps:
//!
//! 0. Check the canonical JSON, the election, the shape and the hash.
//! 1. Verify each signature individually.
//! 2. Compute P = 8H. For alpha and beta, P's encoding must match the ballot.
//! 3. Sum the ciphertexts using these points.
//! 4. Check every `Σ c_j = Hq(prefix ‖ A_0,B_0,…)` over their encodings.
//! 5. Check that a randomly weighted sum of all equations is the identity.
//!
//! The equations are `A_j − t_j·G − c_j·alpha = 0` and `B_j − t_j·y − c_j·(beta − M_j·G) = 0`. Each
//! gets a fresh 128-bit weight, drawn after all hints are fixed (Bellare, Garay, Rabin, EUROCRYPT
//! 1998). A false equation passes with probability at most 2^-128. The equations need not share a
//! key y, so the service batches ballots from several elections together.
//!
//! If the batch fails, each ballot is checked alone with its hints, and then without them if that
//! fails too. Bad hints never affect the verdict. A ballot is accepted here if and only if
//! [`check`](super::check::check) accepts it.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use rand_core::CryptoRng;
use yepiao_crypto::arithmetic::{Arithmetic, Library, find_vectors, recompute};
use yepiao_crypto::elgamal::{Ciphertext, EncodedCiphertext};
use yepiao_crypto::group::{Encoding, Point, Scalar};
use yepiao_crypto::hash::Digest;
use yepiao_crypto::proof::Proof;

use super::check::{
    check_challenges, check_listed, check_nonzero_randomness, check_signature, encode_sums,
    list_branches, read_points,
};
use super::claims::{self, Branch, Source};
use super::{Ballot, BallotFault, CheckedBallot, check_shape};
use crate::credential::CredentialList;
use crate::parameters::Election;

/// A ballot's hints, in the order given in the module documentation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Hints(pub(super) Vec<Encoding>);

/// Why hints cannot be used. The ballot itself may still be valid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum HintsFault {
    /// Not canonical base64 of 32-byte strings.
    #[error("expected 32-byte strings in base64")]
    Text,
    /// The number of hints differs from the number of points.
    #[error("{found} instead of {expected} hints")]
    Count {
        /// Hints given.
        found: usize,
        /// Points of the ballot.
        expected: usize,
    },
    /// A hint is not a point of the curve.
    #[error("hint {0} is not a point")]
    Point(usize),
    /// The hints are not eighths of the ballot's ciphertexts.
    #[error("the hints do not match the ciphertexts")]
    Ciphertexts,
    /// The hints are not eighths of the commitments of the ballot's proofs.
    #[error("the hints do not match the proofs")]
    Proofs,
}

impl Hints {
    /// Reads the base64 text.
    pub fn parse(text: &str) -> Result<Self, HintsFault> {
        let bytes = STANDARD.decode(text).map_err(|_| HintsFault::Text)?;
        let (hints, rest) = bytes.as_chunks();
        if rest.is_empty() {
            Ok(Self(hints.iter().copied().map(Encoding::from_bytes).collect()))
        } else {
            Err(HintsFault::Text)
        }
    }

    /// The base64 text.
    pub fn to_text(&self) -> String {
        STANDARD.encode(self.0.iter().flat_map(|hint| *hint.as_bytes()).collect::<Vec<u8>>())
    }

    /// The hints of a ballot, from its public bytes alone.
    pub fn of_ballot(election: &Election, bytes: &[u8]) -> Result<Self, BallotFault> {
        let ballot = Ballot::parse(bytes)?;
        check_shape(election, &ballot)?;
        let points = read_points(election, &ballot, Encoding::decode)?;
        let claims = claims::of_ballot(election, &ballot, &encode_sums(&points));

        let mut all = Vec::new();
        for (question, answer) in points.iter().enumerate() {
            all.extend(answer.choices.iter().flat_map(|c| [c.alpha, c.beta]));
            let question_claims = claims.iter().filter(|claim| claim.place.question == question);
            let branches: Vec<_> =
                question_claims.flat_map(|claim| list_branches(claim, &points)).collect();
            all.extend(recompute(election.public_key(), &branches));
        }

        let eighth = Scalar::from(8).invert().unwrap_or_default();
        let eighths: Vec<Point> = all.iter().map(|point| point.times_public(&eighth)).collect();
        Ok(Self(Encoding::of_all(&eighths)))
    }
}

/// A ballot that came with hints.
#[derive(Debug, Clone, Copy)]
pub struct HintedBallot<'a> {
    /// The ballot's bytes.
    pub ballot: &'a [u8],
    /// The hints' text.
    pub hints: &'a str,
}

/// The result for one ballot of a batch.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Verdict {
    /// The same result, fault included, that the compact check gives.
    pub ballot: Result<CheckedBallot, BallotFault>,
    /// An error if the hints were unusable and the compact check was used instead.
    pub hints: Result<(), HintsFault>,
}

/// Checks a batch of ballots using their hints.
///
/// Points listed in `credentials` have already been validated and are not checked again. Unlisted
/// credentials are validated here, so the list may be empty. `rng` supplies the weights, and is the
/// operating system's generator in production.
pub fn check_batch<R: CryptoRng + ?Sized>(
    election: &Election,
    credentials: &CredentialList,
    batch: &[HintedBallot<'_>],
    rng: &mut R,
) -> Vec<Verdict> {
    match find_vectors() {
        Some(vectors) => check_batch_with(vectors, election, credentials, batch, rng),
        None => check_batch_with(Library, election, credentials, batch, rng),
    }
}

pub(super) fn check_batch_with<R: CryptoRng + ?Sized>(
    arithmetic: impl Arithmetic,
    election: &Election,
    credentials: &CredentialList,
    batch: &[HintedBallot<'_>],
    rng: &mut R,
) -> Vec<Verdict> {
    let prepare = |hinted: &HintedBallot<'_>| -> Result<_, EarlyExit> {
        let ballot = Ballot::parse(hinted.ballot).map_err(BallotFault::from)?;
        prepare_ballot(arithmetic, election, credentials, hinted, &ballot)
    };
    let verdicts =
        check_equations(arithmetic, batch.iter().map(prepare).collect(), rng, |ballot| {
            ballot.to_checked(arithmetic)
        });

    let verdict =
        |(hinted, verdict): (&HintedBallot<'_>, Result<CheckedBallot, EarlyExit>)| match verdict {
            Ok(checked) => Verdict { ballot: Ok(checked), hints: Ok(()) },
            Err(exit) => exit.decide(election, credentials, hinted),
        };
    batch.iter().zip(verdicts).map(verdict).collect()
}

/// A ballot with its election, for [`admit_batch`].
#[cfg(feature = "service")]
pub struct Submission<'a> {
    pub election: &'a Election,
    pub credentials: &'a CredentialList,
    pub hinted: HintedBallot<'a>,
    /// The result of [`Ballot::parse`] on the ballot's bytes.
    pub parsed: &'a Ballot,
}

/// Like [`check_batch`], but returns only the verdicts on each ballot and its hints. The service
/// stores only bytes, so this skips the costly conversion of ciphertexts to points. The ballots may
/// belong to different elections.
#[cfg(feature = "service")]
pub fn admit_batch<R: CryptoRng + ?Sized>(
    batch: &[Submission<'_>],
    rng: &mut R,
) -> Vec<(Result<(), BallotFault>, Result<(), HintsFault>)> {
    let verdicts = match find_vectors() {
        Some(vectors) => check_submissions(vectors, batch, rng),
        None => check_submissions(Library, batch, rng),
    };

    let verdict = |(submission, verdict): (&Submission<'_>, Result<(), EarlyExit>)| match verdict {
        Ok(()) => (Ok(()), Ok(())),
        Err(exit) => {
            let Verdict { ballot, hints } =
                exit.decide(submission.election, submission.credentials, &submission.hinted);
            (ballot.map(drop), hints)
        }
    };
    batch.iter().zip(verdicts).map(verdict).collect()
}

#[cfg(feature = "service")]
fn check_submissions<R: CryptoRng + ?Sized>(
    arithmetic: impl Arithmetic,
    batch: &[Submission<'_>],
    rng: &mut R,
) -> Vec<Result<(), EarlyExit>> {
    let prepared = batch.iter().map(|submission| {
        prepare_ballot(
            arithmetic,
            submission.election,
            submission.credentials,
            &submission.hinted,
            submission.parsed,
        )
    });
    check_equations(arithmetic, prepared.collect(), rng, |_| Ok(()))
}

/// Runs step 5 on the ballots that passed steps 0 to 4, and calls `admit` for each one that passes.
fn check_equations<A: Arithmetic, R: CryptoRng + ?Sized, T>(
    arithmetic: A,
    prepared: Vec<Result<PreparedBallot<A>, EarlyExit>>,
    rng: &mut R,
    admit: impl Fn(&PreparedBallot<A>) -> Result<T, HintsFault>,
) -> Vec<Result<T, EarlyExit>> {
    let ready: Vec<&PreparedBallot<A>> = prepared.iter().flatten().collect();
    let batch_holds = equations_hold(arithmetic, &ready, rng);
    let is_only_ballot = ready.len() == 1;

    let verdict = |prepared: Result<PreparedBallot<A>, EarlyExit>| {
        let prepared = prepared?;
        let holds =
            batch_holds || (!is_only_ballot && equations_hold(arithmetic, &[&prepared], rng));
        Ok(if holds { admit(&prepared) } else { Err(HintsFault::Proofs) }?)
    };
    prepared.into_iter().map(verdict).collect()
}

/// A ballot after steps 0 to 4.
struct PreparedBallot<A: Arithmetic> {
    /// The public key y of its election.
    key: Point,
    credential: Encoding,
    digest: Digest,
    answers: Vec<PreparedAnswer<A>>,
    /// One for each branch, in the order of the commitments.
    equations: Vec<Equation>,
    /// A_0, B_0, A_1, B_1, …
    commitments: Vec<A::Point>,
}

/// The ciphertexts of one question.
struct PreparedAnswer<A: Arithmetic> {
    /// Alpha and beta of each choice.
    choices: Vec<[A::Point; 2]>,
    /// The hints for `choices`.
    eighths: Vec<[Encoding; 2]>,
    /// Index of the first choice that is an answer: 1 if "blank" comes first, otherwise 0.
    first_answer: usize,
}

/// A proof branch, which contributes one equation for each of its two commitments.
struct Equation {
    question: usize,
    branch: Branch,
    proof: Proof,
}

/// Why a ballot was removed from the batch.
#[derive(Debug, thiserror::Error)]
#[error(transparent)]
enum EarlyExit {
    /// The compact check would refuse it for the same reason.
    Ballot(#[from] BallotFault),
    /// The hints are unusable, so the ballot's validity is still unknown.
    Hints(#[from] HintsFault),
}

impl EarlyExit {
    /// Returns the verdict, falling back to the compact check if the hints were unusable.
    fn decide(
        self,
        election: &Election,
        credentials: &CredentialList,
        hinted: &HintedBallot<'_>,
    ) -> Verdict {
        match self {
            Self::Ballot(fault) => Verdict { ballot: Err(fault), hints: Ok(()) },
            Self::Hints(fault) => Verdict {
                ballot: check_listed(election, credentials, hinted.ballot),
                hints: Err(fault),
            },
        }
    }
}

/// Steps 0 to 4 for one ballot.
fn prepare_ballot<A: Arithmetic>(
    arithmetic: A,
    election: &Election,
    credentials: &CredentialList,
    hinted: &HintedBallot<'_>,
    ballot: &Ballot,
) -> Result<PreparedBallot<A>, EarlyExit> {
    check_shape(election, ballot)?;
    let digest = check_signature(credentials, ballot, hinted.ballot)?;

    let hints = Hints::parse(hinted.hints)?.0;
    let expected = ballot.answers.iter().map(hint_count).fold(0, usize::saturating_add);
    if hints.len() != expected {
        return Err(HintsFault::Count { found: hints.len(), expected }.into());
    }
    let points = arithmetic.decode_times_eight(&hints).map_err(HintsFault::Point)?;

    // Split the points by question. Each has its ciphertexts first, then its commitments.
    let mut points = points.as_slice();
    let mut hints = hints.as_slice();
    let mut answers = Vec::with_capacity(ballot.answers.len());
    let mut commitments = Vec::with_capacity(expected);
    for (answer, asked) in ballot.answers.iter().zip(&election.parameters().questions) {
        let all = ..hint_count(answer);
        let choice_range = ..answer.choices.len().saturating_mul(2);
        let (mut points, mut hints) =
            points.split_off(all).zip(hints.split_off(all)).ok_or(HintsFault::Proofs)?;
        let (choices, eighths) = points
            .split_off(choice_range)
            .zip(hints.split_off(choice_range))
            .ok_or(HintsFault::Proofs)?;

        let choices = choices.as_chunks().0.to_vec();
        let eighths = eighths.as_chunks().0.to_vec();
        let first_answer = usize::from(asked.allows_blank());
        answers.push(PreparedAnswer { choices, eighths, first_answer });
        commitments.extend_from_slice(points);
    }

    // Encode commitments, sums and ciphertexts together so that they share one field inversion.
    let sums: Vec<A::Point> = answers.iter().flat_map(|answer| answer.sum(arithmetic)).collect();
    let mut all = [commitments.as_slice(), &sums].concat();
    all.extend(answers.iter().flat_map(|answer| answer.choices.as_flattened()));
    let encoded = arithmetic.encode_all(&all);
    let (encoded_commitments, others) =
        encoded.split_at_checked(commitments.len()).unwrap_or_default();
    let (sums, ciphertexts) = others.split_at_checked(sums.len()).unwrap_or_default();

    let texts = ballot
        .answers
        .iter()
        .flat_map(|answer| answer.choices.iter().flat_map(EncodedCiphertext::encodings));
    if !ciphertexts.iter().eq(texts) {
        return Err(HintsFault::Ciphertexts.into());
    }

    // The points are now known to match the ballot, so a fault in them is a fault in the ballot
    // rather than in the hints.
    check_nonzero_randomness(ballot)?;
    let claims = claims::of_ballot(election, ballot, &EncodedCiphertext::from_pairs(sums));
    check_challenges(&claims, encoded_commitments).map_err(|_| HintsFault::Proofs)?;

    let mut equations = Vec::with_capacity(commitments.len());
    for claim in claims {
        let question = claim.place.question;
        let branches = claim.branches.iter().zip(claim.proofs);
        equations.extend(branches.map(|(branch, proof)| Equation {
            question,
            branch: *branch,
            proof: *proof,
        }));
    }

    Ok(PreparedBallot {
        key: election.public_key().point(),
        credential: ballot.credential,
        digest,
        answers,
        equations,
        commitments,
    })
}

/// Two hints for each ciphertext and for each branch of each proof.
fn hint_count(answer: &super::Answer) -> usize {
    let individual = answer.individual_proofs.iter().map(Vec::len).fold(0, usize::saturating_add);
    let blank = answer.blank_proof.as_ref().map_or(0, Vec::len);
    [answer.choices.len(), individual, answer.overall_proof.len(), blank]
        .into_iter()
        .fold(0, usize::saturating_add)
        .saturating_mul(2)
}

impl<A: Arithmetic> PreparedAnswer<A> {
    /// Alpha and beta of the sum of the choices that are answers.
    fn sum(&self, arithmetic: A) -> [A::Point; 2] {
        let answers = self.choices.iter().skip(self.first_answer);
        let (alphas, betas): (Vec<_>, Vec<_>) =
            answers.map(|[alpha, beta]| (*alpha, *beta)).unzip();
        [arithmetic.sum(&alphas), arithmetic.sum(&betas)]
    }
}

impl<A: Arithmetic> PreparedBallot<A> {
    fn to_checked(&self, arithmetic: A) -> Result<CheckedBallot, HintsFault> {
        let export =
            |point, eighth| arithmetic.export(point, eighth).map_err(|_| HintsFault::Ciphertexts);
        let mut choices = Vec::with_capacity(self.answers.len());
        for answer in &self.answers {
            let mut ciphertexts = Vec::with_capacity(answer.choices.len());
            for ([alpha, beta], [alpha_hint, beta_hint]) in
                answer.choices.iter().zip(&answer.eighths)
            {
                ciphertexts.push(Ciphertext {
                    alpha: export(alpha, alpha_hint)?,
                    beta: export(beta, beta_hint)?,
                });
            }
            choices.push(ciphertexts);
        }
        Ok(CheckedBallot { credential: self.credential, digest: self.digest, choices })
    }
}

/// Step 5: whether the weighted sum of all equations of these ballots is the identity.
fn equations_hold<A: Arithmetic, R: CryptoRng + ?Sized>(
    arithmetic: A,
    ballots: &[&PreparedBallot<A>],
    rng: &mut R,
) -> bool {
    let mut terms: Vec<(Scalar, &A::Point)> = Vec::new();
    // The keys and the generator form the right-hand side. Each entry holds a key, its coefficient
    // and the generator's coefficient.
    let mut keys: Vec<(Point, Scalar, Scalar)> = Vec::new();
    for ballot in ballots {
        // Consecutive ballots with the same key share one multiplication.
        let (key, mut key_coefficient, mut generator_coefficient) = keys
            .pop_if(|(key, ..)| *key == ballot.key)
            .unwrap_or((ballot.key, Scalar::ZERO, Scalar::ZERO));

        // Accumulate the alpha and beta coefficients for each choice and each sum. A sum's
        // coefficients are added to those of its choices afterwards.
        let choices =
            ballot.answers.iter().map(|answer| vec![[Scalar::ZERO; 2]; answer.choices.len()]);
        let mut choice_coefficients: Vec<Vec<[Scalar; 2]>> = choices.collect();
        let mut sum_coefficients = vec![[Scalar::ZERO; 2]; ballot.answers.len()];
        for (Equation { question, branch, proof }, [a, b]) in
            ballot.equations.iter().zip(ballot.commitments.as_chunks().0)
        {
            let Proof { challenge: c, response: t } = *proof;
            let weight_a = Scalar::random_128(rng);
            let weight_b = Scalar::random_128(rng);
            terms.extend([(weight_a, a), (weight_b, b)]);

            let weight_a_c = weight_a * c;
            let weight_b_c = weight_b * c;
            generator_coefficient = generator_coefficient + weight_a * t;
            if branch.value != 0 {
                generator_coefficient =
                    generator_coefficient - weight_b_c * Scalar::from(branch.value);
            }
            key_coefficient = key_coefficient + weight_b * t;

            let coefficients = match branch.source {
                Source::Sum => sum_coefficients.get_mut(*question),
                Source::Choice(choice) => {
                    choice_coefficients.get_mut(*question).and_then(|row| row.get_mut(choice))
                }
            };
            let Some([alpha, beta]) = coefficients else { return false };
            *alpha = *alpha - weight_a_c;
            *beta = *beta - weight_b_c;
        }

        for ((answer, choice_coefficients), [sum_alpha, sum_beta]) in
            ballot.answers.iter().zip(choice_coefficients).zip(sum_coefficients)
        {
            for (choice, (points, [alpha, beta])) in
                answer.choices.iter().zip(choice_coefficients).enumerate()
            {
                let in_sum = choice >= answer.first_answer;
                let scalars =
                    if in_sum { [alpha + sum_alpha, beta + sum_beta] } else { [alpha, beta] };
                terms.extend(scalars.into_iter().zip(points));
            }
        }
        keys.push((key, key_coefficient, generator_coefficient));
    }

    let expected: Point = keys
        .iter()
        .map(|(key, key_coefficient, generator_coefficient)| {
            key.times_plus_generator_times(key_coefficient, generator_coefficient)
        })
        .sum();
    arithmetic.encode_all(&[arithmetic.weighted_sum(&terms)]) == [expected.encode()]
}

#[cfg(test)]
mod tests {
    use chacha20::ChaCha20Rng;
    use rand_core::SeedableRng as _;

    use super::*;
    use crate::ballot::make::Selection;
    use crate::ballot::tests::{cast, election_with_key, question};

    /// Tested directly, because a failed batch is rechecked ballot by ballot and the verdicts would
    /// hide a wrong sum.
    #[test]
    fn mixed_election_batch_verifies_only_with_the_right_keys() {
        let prepare = |(key, seed): (u64, u8)| {
            let election = election_with_key(&[question(2, None, 0, 1)], key);
            let bytes = cast(&election, &[Selection::Answers(vec![true, false])], seed);
            let hints = Hints::of_ballot(&election, &bytes).unwrap().to_text();
            let hinted = HintedBallot { ballot: &bytes, hints: &hints };
            prepare_ballot(
                Library,
                &election,
                &CredentialList::default(),
                &hinted,
                &Ballot::parse(&bytes).unwrap(),
            )
            .ok()
            .unwrap()
        };
        let hold = |ballots: &[PreparedBallot<Library>]| {
            let ballots: Vec<&PreparedBallot<Library>> = ballots.iter().collect();
            equations_hold(Library, &ballots, &mut ChaCha20Rng::from_seed([3; 32]))
        };

        let mut ballots = [(7, 1), (7, 2), (8, 3), (7, 4)].map(prepare);
        assert!(hold(&ballots));
        ballots[2].key = ballots[0].key;
        assert!(!hold(&ballots));
    }
}
