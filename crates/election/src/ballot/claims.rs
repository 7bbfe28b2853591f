//! Lists the claims that a ballot must prove, with each proof's prefix and branches, in JSON order.

use yepiao_crypto::elgamal::{Ciphertext, EncodedCiphertext};
use yepiao_crypto::proof::Proof;

use super::{Ballot, Part, Place};
use crate::parameters::{Election, Question};

/// The ciphertexts of one question as points.
pub(super) struct Points {
    /// In ballot order.
    pub(super) choices: Vec<Ciphertext>,
    /// The sum of all choices except "blank".
    pub(super) sum: Ciphertext,
}

impl Points {
    pub(super) fn new(choices: Vec<Ciphertext>, allows_blank: bool) -> Self {
        // "Blank" comes before the answers.
        let sum = choices.iter().skip(usize::from(allows_blank)).copied().sum();
        Self { choices, sum }
    }
}

/// Which ciphertext a branch is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    /// The choice with this index.
    Choice(usize),
    /// The sum of all answers.
    Sum,
}

/// A branch: "the source encrypts `value`".
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Branch {
    pub(super) source: Source,
    pub(super) value: u64,
}

/// One disjunction: at least one branch is true.
pub(super) struct Claim<'b> {
    pub(super) place: Place,
    /// The text that the challenge hashes before the commitments.
    pub(super) prefix: Vec<u8>,
    pub(super) branches: Vec<Branch>,
    pub(super) proofs: &'b [Proof],
}

/// A [`Claim`] without its location or proofs.
pub(super) struct Statement {
    pub(super) prefix: Vec<u8>,
    pub(super) branches: Vec<Branch>,
}

/// Builds one question's statements, for both the prover and the verifier.
///
/// `sum` is the encoding of the sum of the answers; it is hashed only where blank is not possible.
pub(super) struct Statements {
    allows_blank: bool,
    min: u64,
    /// `φ ‖ "|" ‖ credential`.
    scope: String,
    choices: Vec<EncodedCiphertext>,
    sum: EncodedCiphertext,
}

impl Statements {
    pub(super) fn new(
        election: &Election,
        question: usize,
        credential: &impl std::fmt::Display,
        choices: &[EncodedCiphertext],
        sum: EncodedCiphertext,
    ) -> Self {
        let asked = election.parameters().questions.get(question);
        Self {
            allows_blank: asked.is_some_and(Question::allows_blank),
            min: asked.map_or(0, |q| u64::from(q.min)),
            scope: format!("{}|{credential}", election.phi()),
            choices: choices.to_vec(),
            sum,
        }
    }

    /// The statement that this choice encrypts 0 or 1. Its prefix is
    /// `prove|φ|credential|alpha,beta|`.
    pub(super) fn individual(&self, choice: usize) -> Statement {
        let mut prefix = format!("prove|{}|", self.scope).into_bytes();
        append(&mut prefix, self.choices.get(choice));
        prefix.push(b'|');
        let branches =
            [0, 1].map(|value| Branch { source: Source::Choice(choice), value }).to_vec();
        Statement { prefix, branches }
    }

    /// The statement that the number of selections is allowed, or the vote is blank.
    ///
    /// If blank votes are allowed, the prefix is `bproof1|φ|credential|all choices|` and the first
    /// branch is "is blank". Otherwise it is `prove|φ|credential|all choices|sum|`.
    pub(super) fn overall(&self, branch_count: usize) -> Statement {
        let mut prefix =
            self.prefix_with_all_choices(if self.allows_blank { "bproof1" } else { "prove" });
        if !self.allows_blank {
            append(&mut prefix, [&self.sum]);
            prefix.push(b'|');
        }

        let blank = self.allows_blank.then_some(Branch { source: Source::Choice(0), value: 1 });
        let counts = (self.min..).map(|value| Branch { source: Source::Sum, value });
        let branches = blank.into_iter().chain(counts).take(branch_count).collect();
        Statement { prefix, branches }
    }

    /// The statement that a blank vote selects no answers. Its prefix is `bproof0|φ|credential|all
    /// choices|`.
    pub(super) fn blank(&self) -> Statement {
        let prefix = self.prefix_with_all_choices("bproof0");
        let branches = vec![
            Branch { source: Source::Choice(0), value: 0 },
            Branch { source: Source::Sum, value: 0 },
        ];
        Statement { prefix, branches }
    }

    fn prefix_with_all_choices(&self, name: &str) -> Vec<u8> {
        let mut prefix = format!("{name}|{}|", self.scope).into_bytes();
        append(&mut prefix, &self.choices);
        prefix.push(b'|');
        prefix
    }
}

/// Appends the points in hex, separated by commas.
fn append<'a>(prefix: &mut Vec<u8>, ciphertexts: impl IntoIterator<Item = &'a EncodedCiphertext>) {
    for (index, encoding) in
        ciphertexts.into_iter().flat_map(EncodedCiphertext::encodings).enumerate()
    {
        if index > 0 {
            prefix.push(b',');
        }
        prefix.extend_from_slice(&encoding.hex());
    }
}

/// Lists the claims of a well-formed ballot. For each question, the individual claims come first,
/// then the overall claim, then the blank claim.
pub(super) fn of_ballot<'b>(
    election: &Election,
    ballot: &'b Ballot,
    sums: &[EncodedCiphertext],
) -> Vec<Claim<'b>> {
    let mut claims = Vec::new();
    for (question, (answer, sum)) in ballot.answers.iter().zip(sums).enumerate() {
        let statements =
            Statements::new(election, question, &ballot.credential, &answer.choices, *sum);
        let mut claim = |part, Statement { prefix, branches }, proofs| {
            claims.push(Claim { place: Place { question, part }, prefix, branches, proofs });
        };

        for (choice, proofs) in answer.individual_proofs.iter().enumerate() {
            claim(Part::Individual(choice), statements.individual(choice), proofs.as_slice());
        }
        claim(Part::Overall, statements.overall(answer.overall_proof.len()), &answer.overall_proof);
        if let Some(proofs) = &answer.blank_proof {
            claim(Part::Blank, statements.blank(), proofs);
        }
    }
    claims
}
