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

/// Checks everything that a ballot alone shows: canonical bytes, this election, points, proofs,
/// signature.
///
/// Returns the first fault. The caller checks that the credential is listed and that the ballot is
/// not a copy.
pub fn check(election: &Election, bytes: &[u8]) -> Result<CheckedBallot, BallotFault> {
    check_listed(election, &CredentialList::default(), bytes)
}

/// As [`check`], but a listed credential's point is not checked again: that was done when the list
/// was read. A credential that is not listed is checked as usual.
pub fn check_listed(
    election: &Election,
    credentials: &CredentialList,
    bytes: &[u8],
) -> Result<CheckedBallot, BallotFault> {
    let ballot =
        DecodedBallot::new(election, read_signed(election, credentials, bytes)?, Encoding::decode)?;
    let proved = check_proofs(Library, election, &[&ballot]).pop();
    ballot.finish(proved)
}

/// Ballots whose proofs are checked together: eight, so that the same ciphertext of each ballot
/// fills a vector's lanes.
const TOGETHER: usize = 8;

/// What [`check_listed`] gives for each ballot, on all processors. The points of all ballots are
/// decoded together.
#[doc(hidden)]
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
    let choices = signed
        .iter()
        .flatten()
        .flat_map(|(ballot, _)| &ballot.answers)
        .flat_map(|answer| &answer.choices);
    let points =
        DecodedPoints::new(choices.flat_map(EncodedCiphertext::encodings).copied().collect());
    let decode = |signed: Result<_, BallotFault>| {
        DecodedBallot::new(election, signed?, |encoding| points.get(encoding))
    };
    let check = |signed: Vec<_>| {
        let decoded: Vec<_> = signed.into_iter().map(decode).collect();
        let sound: Vec<&DecodedBallot> = decoded.iter().flatten().collect();
        let mut proved = check_proofs(arithmetic, election, &sound).into_iter();
        decoded.into_iter().map(move |ballot| ballot?.finish(proved.next()))
    };
    // One group at a time, so that no processor waits while another has several left.
    signed.into_par_iter().chunks(TOGETHER).with_max_len(1).flat_map_iter(check).collect()
}

/// A ballot of this election that its credential has signed, and its digest.
fn read_signed(
    election: &Election,
    credentials: &CredentialList,
    bytes: &[u8],
) -> Result<(Ballot, Digest), BallotFault> {
    let ballot = Ballot::parse(bytes)?;
    check_shape(election, &ballot)?;
    // Before the proofs, because it costs a fiftieth of them: without a credential nobody can cause
    // that work.
    let digest = check_signature(credentials, &ballot, bytes)?;
    Ok((ballot, digest))
}

/// A ballot of which only the proofs are left to check.
struct DecodedBallot {
    ballot: Ballot,
    digest: Digest,
    points: Vec<Points>,
}

impl DecodedBallot {
    fn new(
        election: &Election,
        (ballot, digest): (Ballot, Digest),
        decode: impl Fn(&Encoding) -> Result<Point, NotAPoint>,
    ) -> Result<Self, BallotFault> {
        let points = read_points_by(election, &ballot, decode)?;
        hide(&ballot)?;
        Ok(Self { ballot, digest, points })
    }

    /// The verdict, given what [`check_proofs`] said. A ballot of which it said nothing is refused.
    fn finish(self, proved: Option<Result<(), Place>>) -> Result<CheckedBallot, BallotFault> {
        proved
            .unwrap_or(Err(Place { question: 0, part: Part::Overall }))
            .map_err(BallotFault::Proof)?;
        let choices = self.points.into_iter().map(|own| own.choices).collect();
        Ok(CheckedBallot { credential: self.ballot.credential, digest: self.digest, choices })
    }
}

/// The ciphertexts as points of the group.
pub(super) fn read_points(
    election: &Election,
    ballot: &Ballot,
) -> Result<Vec<Points>, BallotFault> {
    read_points_by(election, ballot, Encoding::decode)
}

fn read_points_by(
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

/// Randomness 0 is refused in any ciphertext: see the module's decision. The encodings must be
/// known to be canonical.
pub(super) fn hide(ballot: &Ballot) -> Result<(), BallotFault> {
    for (question, answer) in ballot.answers.iter().enumerate() {
        if let Some(choice) =
            answer.choices.iter().position(|ciphertext| ciphertext.alpha == Encoding::IDENTITY)
        {
            return Err(BallotFault::NotHidden { question, choice });
        }
    }
    Ok(())
}

/// For each ballot, the place of its first false proof, if it has one.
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
        .map(|(claims, own)| check_challenges(&claims, commitments.get(own).unwrap_or_default()))
        .collect()
}

/// The challenges of each claim add up to the hash of its commitments, which are given for all
/// claims together. The error is the place of the first claim for which they do not.
pub(super) fn check_challenges(
    claims: &[Claim<'_>],
    mut commitments: &[Encoding],
) -> Result<(), Place> {
    for claim in claims {
        let own =
            commitments.split_off(..claim.proofs.len().saturating_mul(2)).ok_or(claim.place)?;
        if !proof::challenges_add_up(&claim.prefix, own, claim.proofs) {
            return Err(claim.place);
        }
    }
    Ok(())
}

/// The encodings of the sums, which the overall proofs hash.
pub(super) fn encode_sums(points: &[Points]) -> Vec<EncodedCiphertext> {
    EncodedCiphertext::of_all(&points.iter().map(|own| own.sum).collect::<Vec<_>>())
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

/// The hash is of this ballot, and the credential's owner signed it. Returns the digest of the
/// whole ballot.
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
    if !signature::verify(
        &credential,
        &Ballot::signed_text(&ballot.signature.hash),
        &ballot.signature.proof,
    ) {
        return Err(BallotFault::Signature);
    }
    Ok(whole)
}
