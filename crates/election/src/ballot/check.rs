//! Checks one ballot: recomputes every commitment, equation by equation (the compact check).

use rayon::prelude::*;
use yepiao_crypto::arithmetic::{Arithmetic, Branch, Library, find_vectors};
use yepiao_crypto::elgamal::{Ciphertext, EncodedCiphertext};
use yepiao_crypto::group::{DecodedPoints, Encoding, NotAPoint, Point};
use yepiao_crypto::hash::Digest;
use yepiao_crypto::{proof, signature};

use super::claims::{self, Claim, Points, Source};
use super::{Ballot, BallotFault, CheckedBallot, Part, Place, check_shape};
use crate::credential::CredentialList;
use crate::parameters::Election;

/// Checks everything that can be verified from the ballot alone: its canonical encoding, election,
/// points, proofs and signature.
///
/// Returns the first fault. The caller checks that the credential is listed and that the ballot is
/// not a copy.
pub fn check(election: &Election, bytes: &[u8]) -> Result<CheckedBallot, BallotFault> {
    check_listed(election, &CredentialList::default(), bytes)
}

/// Like [`check`], but skips validating a listed credential's point, which was done when the list
/// was parsed. Unlisted credentials are validated as usual.
pub fn check_listed(
    election: &Election,
    credentials: &CredentialList,
    bytes: &[u8],
) -> Result<CheckedBallot, BallotFault> {
    let (ballot, digest) = read_signed(election, credentials, bytes)?;
    let ballot = DecodedBallot::new(election, ballot, digest, Encoding::decode)?;
    let proved = check_proofs(Library, election, &[&ballot]).pop();
    ballot.finish(proved)
}

/// The number of ballots whose proofs are checked together. Eight ballots fill the lanes of a SIMD
/// vector.
const BATCH_SIZE: usize = 8;

/// Runs [`check_listed`] on every ballot in parallel, decoding all their points in one batch.
pub fn check_all(
    election: &Election,
    credentials: &CredentialList,
    ballots: &[&[u8]],
) -> Vec<Result<CheckedBallot, BallotFault>> {
    match find_vectors() {
        Some(vectors) => check_all_with(vectors, election, credentials, ballots),
        None => check_all_with(Library, election, credentials, ballots),
    }
}

pub(super) fn check_all_with(
    arithmetic: impl Arithmetic,
    election: &Election,
    credentials: &CredentialList,
    ballots: &[&[u8]],
) -> Vec<Result<CheckedBallot, BallotFault>> {
    let signed: Vec<_> =
        ballots.par_iter().map(|bytes| read_signed(election, credentials, bytes)).collect();

    let answers = signed.iter().flatten().flat_map(|(ballot, _)| &ballot.answers);
    let choices = answers.flat_map(|answer| &answer.choices);
    let points =
        DecodedPoints::new(choices.flat_map(EncodedCiphertext::encodings).copied().collect());

    let decode = |signed: Result<(Ballot, Digest), BallotFault>| {
        let (ballot, digest) = signed?;
        DecodedBallot::new(election, ballot, digest, |encoding| points.get(encoding))
    };
    let check = |signed: Vec<_>| {
        let decoded: Vec<_> = signed.into_iter().map(decode).collect();
        let well_formed: Vec<&DecodedBallot> = decoded.iter().flatten().collect();
        let mut proved = check_proofs(arithmetic, election, &well_formed).into_iter();
        decoded.into_iter().map(move |ballot| ballot?.finish(proved.next()))
    };

    // Schedule one batch at a time, so that no core is idle while another has several left.
    signed.into_par_iter().chunks(BATCH_SIZE).with_max_len(1).flat_map_iter(check).collect()
}

/// Parses a ballot and checks its shape and signature. Returns the ballot and its digest.
fn read_signed(
    election: &Election,
    credentials: &CredentialList,
    bytes: &[u8],
) -> Result<(Ballot, Digest), BallotFault> {
    let ballot = Ballot::parse(bytes)?;
    check_shape(election, &ballot)?;

    // The signature is checked first because it costs about 2% as much as the proofs, so a ballot
    // with a bad signature is rejected cheaply.
    let digest = check_signature(credentials, &ballot, bytes)?;
    Ok((ballot, digest))
}

/// A ballot that has passed every check except its proofs.
struct DecodedBallot {
    ballot: Ballot,
    digest: Digest,
    points: Vec<Points>,
}

impl DecodedBallot {
    fn new(
        election: &Election,
        ballot: Ballot,
        digest: Digest,
        decode: impl Fn(&Encoding) -> Result<Point, NotAPoint>,
    ) -> Result<Self, BallotFault> {
        let points = read_points(election, &ballot, decode)?;
        check_nonzero_randomness(&ballot)?;
        Ok(Self { ballot, digest, points })
    }

    /// Applies the result of [`check_proofs`]. A missing result rejects the ballot.
    fn finish(self, proved: Option<Result<(), Place>>) -> Result<CheckedBallot, BallotFault> {
        proved
            .unwrap_or(Err(Place { question: 0, part: Part::Overall }))
            .map_err(BallotFault::Proof)?;
        let choices = self.points.into_iter().map(|question| question.choices).collect();
        Ok(CheckedBallot { credential: self.ballot.credential, digest: self.digest, choices })
    }
}

pub(super) fn read_points(
    election: &Election,
    ballot: &Ballot,
    decode: impl Fn(&Encoding) -> Result<Point, NotAPoint>,
) -> Result<Vec<Points>, BallotFault> {
    let mut all = Vec::with_capacity(ballot.answers.len());
    for (question, (answer, asked)) in
        ballot.answers.iter().zip(&election.parameters().questions).enumerate()
    {
        let read = |(choice, encoded): (usize, &EncodedCiphertext)| {
            let point = |encoding| {
                decode(encoding).map_err(|fault| BallotFault::Ciphertext {
                    question,
                    choice,
                    fault,
                })
            };
            Ok(Ciphertext { alpha: point(&encoded.alpha)?, beta: point(&encoded.beta)? })
        };
        let choices =
            answer.choices.iter().enumerate().map(read).collect::<Result<_, BallotFault>>()?;
        all.push(Points::new(choices, asked.allows_blank()));
    }
    Ok(all)
}

/// Rejects any ciphertext with randomness 0 (the parent module explains why). The encodings must
/// already be known to be canonical.
pub(super) fn check_nonzero_randomness(ballot: &Ballot) -> Result<(), BallotFault> {
    for (question, answer) in ballot.answers.iter().enumerate() {
        if let Some(choice) =
            answer.choices.iter().position(|ciphertext| ciphertext.alpha == Encoding::IDENTITY)
        {
            return Err(BallotFault::NotHidden { question, choice });
        }
    }
    Ok(())
}

/// Returns the location of each ballot's first invalid proof, if any.
fn check_proofs(
    arithmetic: impl Arithmetic,
    election: &Election,
    ballots: &[&DecodedBallot],
) -> Vec<Result<(), Place>> {
    let mut branches = Vec::new();
    let mut claimed = Vec::with_capacity(ballots.len());
    for DecodedBallot { ballot, points, .. } in ballots {
        let claims = claims::of_ballot(election, ballot, &encode_sums(points));
        let before = branches.len();
        branches.extend(claims.iter().flat_map(|claim| list_branches(claim, points)));
        claimed.push((claims, before.saturating_mul(2)..branches.len().saturating_mul(2)));
    }

    let commitments = arithmetic.encode_commitments(election.public_key(), &branches);
    claimed
        .into_iter()
        .map(|(claims, range)| {
            check_challenges(&claims, commitments.get(range).unwrap_or_default())
        })
        .collect()
}

/// Checks that each claim's challenges add up to the hash of its commitments. `commitments` covers
/// all claims, in order. The error locates the first claim that fails.
pub(super) fn check_challenges(
    claims: &[Claim<'_>],
    mut commitments: &[Encoding],
) -> Result<(), Place> {
    for claim in claims {
        let claim_commitments =
            commitments.split_off(..claim.proofs.len().saturating_mul(2)).ok_or(claim.place)?;
        if !proof::challenges_add_up(&claim.prefix, claim_commitments, claim.proofs) {
            return Err(claim.place);
        }
    }
    Ok(())
}

/// The encodings of the sums, which the overall proofs hash.
pub(super) fn encode_sums(points: &[Points]) -> Vec<EncodedCiphertext> {
    EncodedCiphertext::of_all(&points.iter().map(|question| question.sum).collect::<Vec<_>>())
}

/// The branches of a claim, each with its ciphertext and its proof.
pub(super) fn list_branches<'b>(
    claim: &Claim<'b>,
    points: &'b [Points],
) -> impl Iterator<Item = Branch<'b>> {
    let points = points.get(claim.place.question);
    claim.branches.iter().zip(claim.proofs).filter_map(move |(branch, proof)| {
        let ciphertext = match branch.source {
            Source::Choice(index) => points?.choices.get(index)?,
            Source::Sum => &points?.sum,
        };
        Some(Branch { ciphertext, value: branch.value, proof })
    })
}

/// Checks that the signed hash matches this ballot and was signed with its credential. Returns the
/// digest of the whole ballot.
pub(super) fn check_signature(
    credentials: &CredentialList,
    ballot: &Ballot,
    bytes: &[u8],
) -> Result<Digest, BallotFault> {
    let credential = match credentials.find(&ballot.credential) {
        Some((_, listed)) => listed.point,
        None => ballot.credential.decode().map_err(BallotFault::Credential)?,
    };
    if credential.is_identity() {
        return Err(BallotFault::CredentialIdentity);
    }

    let [unsigned, whole] = ballot.digests(bytes)?;
    if ballot.signature.hash != unsigned.to_base64() {
        return Err(BallotFault::SignatureHash);
    }
    let signed_text = Ballot::signed_text(&ballot.signature.hash);
    if !signature::verify(&credential, &signed_text, &ballot.signature.proof) {
        return Err(BallotFault::Signature);
    }

    Ok(whole)
}
