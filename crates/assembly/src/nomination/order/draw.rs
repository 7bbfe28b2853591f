//! Draws lots in a way that anybody can repeat with `sha256sum`.
//!
//! Before the seed exists, the preparatory group publishes the entrants and the source of the seed
//! (e.g. "the first prize of 双色球 on 25 March"). Afterwards everyone computes, for each entrant,
//!
//! ```text
//! printf '%s' 'yepiao/draw/v1|SEED|ENTRANT' | sha256sum
//! ```
//!
//! and sorts the digests in ascending order. ENTRANT is the candidate's ballot label (the name,
//! plus the building for namesakes). Unlike a shuffle, sorting digests needs neither our software
//! nor an initial order. The same rule breaks ties if the rule set says `lot`. The test vector is
//! `tests/vectors/draw-v1.json`.

use yepiao_crypto::hash::Digest;
use yepiao_election::text::{TextFault, check_line};

/// The maximum length of a seed.
const MAX_SEED_CHARS: usize = 200;
/// The maximum length of an entrant's label.
const MAX_ENTRANT_CHARS: usize = 200;

/// An error in the input to a draw.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum DrawFault {
    /// The seed cannot be retyped reliably.
    #[error("the seed {0}")]
    Seed(TextFault),
    /// An entrant's label cannot be retyped reliably.
    #[error("entrant {index}: {fault}")]
    Entrant {
        /// The entrant's zero-based index.
        index: usize,
        /// The fault.
        fault: TextFault,
    },
    /// Two entrants with the same text.
    #[error("entrant {index}: the same as entrant {first}")]
    Same {
        /// The zero-based index of the duplicate.
        index: usize,
        /// The index of the first occurrence.
        first: usize,
    },
}

/// The digest by which an entrant is sorted.
pub fn ticket(seed: &str, entrant: &str) -> Digest {
    Digest::of_parts(&[b"yepiao/draw/v1|", seed.as_bytes(), b"|", entrant.as_bytes()])
}

/// Positions in `entrants` in the order drawn.
pub fn draw(seed: &str, entrants: &[String]) -> Result<Vec<usize>, DrawFault> {
    check_line(seed, MAX_SEED_CHARS).map_err(DrawFault::Seed)?;
    for (index, entrant) in entrants.iter().enumerate() {
        check_line(entrant, MAX_ENTRANT_CHARS)
            .map_err(|fault| DrawFault::Entrant { index, fault })?;
    }

    let drawn = entrants.iter().map(|entrant| ticket(seed, entrant));
    let mut tickets: Vec<(Digest, usize)> = drawn.zip(0..).collect();
    tickets.sort_unstable();

    for pair in tickets.windows(2) {
        if let [(one, first), (other, index)] = pair
            && one == other
        {
            return Err(DrawFault::Same { index: *index, first: *first });
        }
    }

    Ok(tickets.into_iter().map(|(_, index)| index).collect())
}
