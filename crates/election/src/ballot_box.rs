//! The ballot box: the last ballot of every voter, and the encrypted weighted sums of these
//! ballots.
//!
//! Only the encoded ciphertexts of each counting ballot are kept, so that they can be subtracted
//! when the same voter votes again.

use std::ops::Neg;

use rayon::prelude::*;
use yepiao_crypto::elgamal::{Ciphertext, EncodedCiphertext, WeightedSum};
use yepiao_crypto::group::Encoding;

use super::ballot::CheckedBallot;
use super::parameters::{Election, Question};

/// A verified ballot, with its ciphertexts in both decoded and encoded form.
#[derive(Clone)]
pub struct Countable {
    /// The voter's public credential.
    pub credential: Encoding,
    /// The ciphertexts of all questions, flattened.
    choices: Vec<Ciphertext>,
    encoded: Box<[EncodedCiphertext]>,
}

impl From<CheckedBallot> for Countable {
    fn from(CheckedBallot { credential, choices, .. }: CheckedBallot) -> Self {
        let choices = choices.concat();
        let encoded = EncodedCiphertext::of_all(&choices).into_boxed_slice();
        Self { credential, choices, encoded }
    }
}

/// The ballots that currently count.
pub struct BallotBox {
    /// The ciphertexts of each voter's latest ballot, indexed by position in the credential list.
    /// They are stored encoded, which takes a fifth of the memory.
    latest: Vec<Option<Box<[EncodedCiphertext]>>>,
    /// One running sum for each ciphertext position in a ballot.
    sums: Vec<WeightedSum>,
    /// Ciphertexts with weights, not added to the sums yet.
    pending: Vec<(u64, Vec<Ciphertext>)>,
    voters: u64,
    weight: u64,
}

impl BallotBox {
    /// Creates an empty box for an election with the given number of credentials.
    pub fn new(election: &Election, credentials: usize) -> Self {
        let widths = election.parameters().questions.iter().map(Question::ciphertexts);
        let columns = widths.fold(0, usize::saturating_add);
        Self {
            latest: vec![None; credentials],
            sums: vec![WeightedSum::default(); columns],
            pending: Vec::new(),
            voters: 0,
            weight: 0,
        }
    }

    /// Counts a ballot for the credential at `position`, replacing any earlier ballot from that
    /// voter. `weight` must come from the credential list, which checks that the total fits.
    pub fn count(&mut self, position: usize, weight: u64, ballot: Countable) {
        let Some(latest) = self.latest.get_mut(position) else { return };
        match latest.replace(ballot.encoded) {
            None => {
                self.voters = self.voters.saturating_add(1);
                self.weight = self.weight.saturating_add(weight);
            }
            Some(earlier) => {
                // Subtract the earlier ballot by adding its negation. It has been decoded before,
                // so decoding cannot fail.
                let earlier =
                    earlier.iter().filter_map(|c| c.decode().ok()).map(Neg::neg).collect();
                self.pending.push((weight, earlier));
            }
        }
        self.pending.push((weight, ballot.choices));
    }

    /// Adds the pending ciphertexts to the sums. Columns are processed in parallel, so this is most
    /// efficient for large batches.
    pub fn settle(&mut self) {
        let pending = std::mem::take(&mut self.pending);
        self.sums.par_iter_mut().enumerate().for_each(|(column, sum)| {
            for (weight, choices) in &pending {
                if let Some(ciphertext) = choices.get(column) {
                    sum.add(*weight, ciphertext);
                }
            }
        });
    }

    /// Returns the number of voters whose ballot counts, and their total weight.
    pub const fn counted(&self) -> (u64, u64) {
        (self.voters, self.weight)
    }

    /// The encrypted tally, question by question.
    pub fn tally(&mut self, election: &Election) -> Vec<Vec<Ciphertext>> {
        self.settle();
        let totals: Vec<Ciphertext> = self.sums.par_iter().map(WeightedSum::total).collect();
        let mut rest = totals.into_iter();
        let questions = &election.parameters().questions;
        questions.iter().map(|q| rest.by_ref().take(q.ciphertexts()).collect()).collect()
    }
}
