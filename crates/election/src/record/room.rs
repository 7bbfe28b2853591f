//! Checks in advance that a poll's record will fit the size limits, so that nobody votes in a poll
//! that cannot be verified.
//!
//! A record is a plain zip of at most 4 GiB, and its smaller files are read into memory. It
//! therefore supports up to [`MAX_VOTERS`] voters. The ballots must fit three times: once as cast
//! and once in each archive. They consist of hexadecimal and decimal digits, which compress to
//! under 60% of their size.

use crate::parameters::Question;

/// The maximum number of voters in a record, chosen to exceed the largest communities. It keeps the
/// roll and the lists within their file size limits.
pub const MAX_VOTERS: u64 = 50_000;

/// The maximum total size of the ballots in an archive. Three compressed copies fit in 4 GiB.
const MAX_TOTAL_BALLOT_BYTES: u64 = 2 << 30;

/// `{"alpha":"…","beta":"…"},`: two points of 64 digits.
const CIPHERTEXT: u64 = 151;
/// `{"challenge":"…","response":"…"},`: two numbers of up to 76 digits.
const BRANCH: u64 = 183;
/// An allowance for the remaining JSON in a question or ballot.
const JSON_OVERHEAD: u64 = 200;
/// The archive overhead per ballot: two 512-byte headers, the event and block padding.
const ARCHIVE_OVERHEAD: u64 = 2048;

/// Why a poll's record could not be written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum NoRoom {
    /// Too many voters.
    #[error("a record holds at most {MAX_VOTERS} voters")]
    Voters,
    /// The ballots would exceed the size limit.
    #[error("a record holds at most {most} ballots with these questions")]
    Ballots {
        /// The maximum number of ballots that fit.
        most: u64,
    },
}

/// Whether a record has room for `voters` who cast `ballots` with these questions, re-votes
/// included.
pub fn has_room(questions: &[Question], voters: u64, ballots: u64) -> Result<(), NoRoom> {
    if voters > MAX_VOTERS {
        return Err(NoRoom::Voters);
    }

    let most = MAX_TOTAL_BALLOT_BYTES
        .checked_div(ballot_bytes(questions).saturating_add(ARCHIVE_OVERHEAD))
        .unwrap_or_default();
    if ballots > most { Err(NoRoom::Ballots { most }) } else { Ok(()) }
}

/// An upper bound on a ballot's size, in bytes.
fn ballot_bytes(questions: &[Question]) -> u64 {
    let question_bytes = |question: &Question| {
        let ciphertexts = u64::try_from(question.ciphertexts()).unwrap_or(u64::MAX);
        let blank = if question.allows_blank() { 2 } else { 0 };
        let branches = ciphertexts
            .saturating_mul(2)
            .saturating_add(question.overall_branches())
            .saturating_add(blank);
        ciphertexts
            .saturating_mul(CIPHERTEXT)
            .saturating_add(branches.saturating_mul(BRANCH))
            .saturating_add(JSON_OVERHEAD)
    };
    questions.iter().map(question_bytes).fold(JSON_OVERHEAD.saturating_mul(4), u64::saturating_add)
}

#[cfg(test)]
mod tests {
    use chacha20::ChaCha20Rng;
    use rand_core::SeedableRng as _;
    use yepiao_crypto::group::{Point, Scalar};
    use yepiao_crypto::seed::Seed;

    use super::*;
    use crate::ballot::make::{Sealer, Selection};
    use crate::json::to_canonical;
    use crate::parameters::Election;

    /// The reference ballot: nine candidates, at most five, blank possible, and three matters.
    fn reference() -> Election {
        let key = Point::generator_times(&Scalar::from(4711)).encode();
        let matter = r#"{"answers":["同意","反对","弃权"],"min":1,"max":1,"question":"Q"}"#;
        let committee = r#"{"answers":["1","2","3","4","5","6","7","8","9"],"blank":true,"min":1,"max":5,"question":"Q"}"#;
        let text = format!(
            r#"{{"version":1,"description":"d","name":"n","group":"Ed25519","public_key":"{key}","questions":[{committee},{matter},{matter},{matter}],"uuid":"o3JHbEwRLoXJh1o3JHbEwR"}}"#
        );
        Election::parse(text.as_bytes()).unwrap()
    }

    #[test]
    fn ballot_size_estimate_is_a_tight_upper_bound() {
        let election = reference();
        let secret = Scalar::from(815);
        let marks =
            |answers: usize| Selection::Answers((0..answers).map(|answer| answer == 0).collect());
        let selections = [marks(9), marks(3), marks(3), marks(3)];
        let sealed = Sealer::new(&election)
            .seal(&Point::generator_times(&secret), &selections, Seed::new([5; 32]))
            .unwrap();
        let ballot =
            to_canonical(&sealed.sign(&secret, &mut ChaCha20Rng::from_seed([6; 32])).unwrap())
                .unwrap();

        let length = ballot.len() as u64;
        let estimate = ballot_bytes(&election.parameters().questions);
        assert!(length <= estimate && estimate < length + 2_000, "{length} {estimate}");
    }

    #[test]
    fn accepts_polls_only_up_to_the_size_limit() {
        let election = reference();
        let questions = &election.parameters().questions;
        assert_eq!(has_room(questions, MAX_VOTERS, 2 * MAX_VOTERS), Ok(()));
        assert_eq!(has_room(questions, MAX_VOTERS + 1, 0), Err(NoRoom::Voters));
        let Err(NoRoom::Ballots { most }) = has_room(questions, 10, u64::MAX) else { panic!() };
        assert_eq!(has_room(questions, 10, most), Ok(()));
        assert_eq!(has_room(questions, 10, most + 1), Err(NoRoom::Ballots { most }));

        // A ballot with a hundred matters, and everybody votes twice.
        let matter = questions[1].clone();
        assert!(matches!(
            has_room(&vec![matter; 100], MAX_VOTERS, 2 * MAX_VOTERS),
            Err(NoRoom::Ballots { .. })
        ));
    }
}
