//! Derives all of a sealed ballot's randomness from one seed, so that "cast or check" can rebuild
//! the ballot byte for byte.
//!
//! Each value is HKDF-SHA-512 of the seed with the info string
//! `yepiao/ballot/v1|φ|credential|question|answer|role|branch`. The question, answer and branch are
//! decimal indices, or 0 where they do not apply.
//!
//! The role is `r` for encryption. The 0/1 proofs use `individual-c` (simulated challenge),
//! `individual-t` (simulated response) and `individual-w` (the true branch's commitment nonce). The
//! other proofs use `overall-…` and `blank-…` in the same way. The signature's nonce is always
//! generated fresh, never derived from the seed.

use yepiao_crypto::group::Scalar;
use yepiao_crypto::proof::Nonces;
use yepiao_crypto::seed::Seed;
use zeroize::Zeroizing;

/// The randomness of one question's answer.
pub(super) struct Randomness<'a> {
    seed: &'a Seed,
    /// `yepiao/ballot/v1|φ|credential|question|`.
    scope: String,
}

impl<'a> Randomness<'a> {
    pub(super) fn new(
        seed: &'a Seed,
        phi: &str,
        credential: &impl std::fmt::Display,
        question: usize,
    ) -> Self {
        Self { seed, scope: format!("yepiao/ballot/v1|{phi}|{credential}|{question}|") }
    }

    /// The encryption randomness r for the choice at this index.
    pub(super) fn encryption(&self, choice: usize) -> Zeroizing<Scalar> {
        self.draw(choice, "r", 0)
    }

    /// The nonces of one proof: `kind` is `individual`, `overall` or `blank`.
    pub(super) fn of_proof(&'a self, kind: &'static str, answer: usize) -> ProofNonces<'a> {
        ProofNonces { randomness: self, kind, answer }
    }

    fn draw(&self, answer: usize, role: &str, branch: usize) -> Zeroizing<Scalar> {
        self.seed.scalar(&format!("{}{answer}|{role}|{branch}", self.scope))
    }
}

/// The nonces of one proof.
pub(super) struct ProofNonces<'a> {
    randomness: &'a Randomness<'a>,
    kind: &'static str,
    answer: usize,
}

impl ProofNonces<'_> {
    fn draw(&self, role: char, branch: usize) -> Zeroizing<Scalar> {
        self.randomness.draw(self.answer, &format!("{}-{role}", self.kind), branch)
    }
}

impl Nonces for ProofNonces<'_> {
    fn challenge(&mut self, branch: usize) -> Zeroizing<Scalar> {
        self.draw('c', branch)
    }

    fn response(&mut self, branch: usize) -> Zeroizing<Scalar> {
        self.draw('t', branch)
    }

    fn commitment(&mut self, branch: usize) -> Zeroizing<Scalar> {
        self.draw('w', branch)
    }
}
