//! Counts the paper ballots, and signs and decrypts the tally.

use std::io;

use yepiao_crypto::group::{Point, Scalar};
use yepiao_election::json;
use yepiao_election::log::closing::{Closing, Statement};
use yepiao_election::log::replay::History;
use yepiao_election::pair::Pair;
use yepiao_election::paper::{Counting, Serials, Sheet, Teller};
use yepiao_election::record::files;
use yepiao_election::strong::{Decryption, Side};
use yepiao_election::tally::{ElectionResult, make_share};

use super::poll::Poll;
use super::{Plan, Source, choose, on_paper};
use crate::cli::prelude::*;
use crate::cli::simulate::error::SimulationError;
use crate::cli::simulate::paper::{PaperBallot, add_up};

/// The decrypted totals, with the trustees' signatures and proofs.
pub(super) struct Decrypted {
    pub(super) people: Vec<Vec<u64>>,
    pub(super) area: Vec<Vec<u64>>,
    pub(super) results: [ElectionResult; 2],
    /// `closing.json` and the strong proofs, with their names in the record.
    pub(super) files: Vec<(String, Vec<u8>)>,
}

/// Counts the paper ballots and returns the tally sheet.
pub(super) fn sheet(plan: &Plan, source: &Source, poll: &Poll) -> Result<Sheet, SimulationError> {
    let questions = &poll.election.parameters().questions;
    let fill_in = |voter| {
        let mut rng = source.of("paper", voter);
        let choices = questions.iter().map(|question| choose(question, &mut rng)).collect();
        poll.voter(voter).map(|voter| PaperBallot { choices, area: voter.area })
    };
    let ballots = on_paper(plan).map(fill_in).collect::<Result<Vec<_>, _>>()?;
    let totals = add_up(&poll.election, ballots)
        .ok_or_else(|| SimulationError::own("the paper is too heavy"))?;

    let valid = u64::from(plan.papers);
    // Simulate unreturned ballots from people who voted electronically, and a few unused ones.
    let outstanding = valid.div_euclid(5);
    let unused = 10;
    let issued = valid.saturating_add(outstanding);
    let serials = Serials {
        printed: issued.saturating_add(unused),
        issued,
        unused,
        returned: valid,
        outstanding,
        valid,
        void: 0,
        duplicate: 0,
    };

    let teller = |name: &str, minutes: u64| {
        let entered = poll.end.saturating_add(minutes.saturating_mul(60_000));
        Teller { name: name.to_owned(), entered }
    };
    let counting = (plan.papers > 0).then(|| Counting {
        tellers: [teller("计票人甲", 50), teller("计票人乙", 70)],
        scan: Digest::of(b"no scan: this is make-believe"),
    });
    Ok(Sheet { phi: poll.election.phi().to_owned(), serials, counting, questions: totals })
}

/// Has the trustees sign the closing statement and decrypt the tally.
pub(super) fn decrypt<W: io::Write>(
    source: &Source,
    poll: &Poll,
    history: &History,
    pair: &mut Pair<W>,
) -> Result<Decrypted, SimulationError> {
    let phi = poll.election.phi();
    let tallies = pair.close()?.map(<[_]>::to_vec);
    let [people, area] = &tallies;
    let events = pair.tally_events().ok_or_else(|| SimulationError::own("no tally"))?;
    let sheet = history.sheet.as_ref().ok_or_else(|| SimulationError::own("no sheet"))?;
    let statement = Statement::new(phi, sheet, events);

    let sign = |(owner, x): &(u32, Zeroizing<Scalar>)| {
        let nonce = Zeroizing::new(Scalar::random(&mut source.of("signature", *owner)));
        statement.sign(*owner, x, &nonce)
    };
    let closing =
        Closing::new(&statement, poll.trustees.quorum.iter().map(sign).collect()).to_bytes()?;

    let mut signed = vec![(files::CLOSING.to_owned(), closing)];
    for (number, x) in &poll.trustees.quorum {
        let mut rng = source.of("share", *number);
        let first = make_share(phi, x, people, &mut rng);
        let second = make_share(phi, x, area, &mut rng);
        let owner = usize::try_from(*number).map_err(SimulationError::own)?;
        let [people_event, area_event] = events;
        let decryption = Decryption {
            phi,
            owner,
            key: Point::generator_times(x),
            people: Side { event: people_event, tally: people, share: &first },
            area: Some(Side { event: area_event, tally: area, share: &second }),
        };
        let statements = [
            (files::exact_strong(owner), decryption),
            (files::strong(owner), Decryption { area: None, ..decryption }),
        ];
        for (name, statement) in statements {
            let proof = statement.prove(x, &mut rng).map_err(SimulationError::own)?;
            signed.push((name, json::to_canonical(&proof)?));
        }
        pair.share(owner, &first, &second)?;
    }

    let results = pair.result()?;
    let numbers = |result: &ElectionResult| {
        result.result.iter().map(|row| row.iter().map(|n| n.0).collect()).collect()
    };
    let [people, area] = results.each_ref().map(numbers);
    Ok(Decrypted { people, area, results, files: signed })
}
