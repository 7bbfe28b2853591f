//! Runs the simulated poll from its opening to the signed tally, and writes its record.

mod after;
mod log;
mod poll;
mod writer;

use std::fs::File;
use std::io::{BufWriter, Seek as _, Write as _};

use log::Log;
use poll::Poll;
use rayon::prelude::*;
use writer::Count;
use yepiao_crypto::seed::Seed;
use yepiao_election::archive::Timestamp;
use yepiao_election::ballot::check::check;
use yepiao_election::ballot::make::{Sealer, Selection};
use yepiao_election::pair::{Pair, PairFiles};
use yepiao_election::parameters::Question;
use yepiao_election::rules::RuleSet;
use yepiao_election::{json, record};

use super::Plan;
use super::community::{self, NAME};
use super::error::SimulationError;
use super::schedule::{VoteEvent, acts, on_paper};
use super::source::{Source, below};
use crate::cli::prelude::*;
use crate::cli::status_line::StatusLine;

/// The number of ballots encrypted in one parallel batch.
const CHUNK: usize = 256;

/// The output files, which must be empty.
pub(super) struct Outputs<'o> {
    pub(super) people: &'o mut File,
    pub(super) area: &'o mut File,
    /// A scratch file that collects every ballot for the record.
    pub(super) cast: &'o mut File,
    pub(super) record: &'o mut File,
}

/// The expected totals of the counted electronic ballots, by people and by area.
pub(super) struct Outcome {
    pub(super) people: Vec<Vec<u64>>,
    pub(super) area: Vec<Vec<u64>>,
}

/// Runs the poll and writes both archives and the record.
pub(super) fn hold(
    plan: &Plan,
    seed: [u8; 32],
    close: Timestamp,
    outputs: Outputs<'_>,
    lang: Language,
) -> Result<Outcome, SimulationError> {
    let mut status = StatusLine::new();
    status.show(lang.pick("正在准备名册和钥匙…", "preparing the roll and keys…"));
    let source = Source(seed);
    let poll = Poll::prepare(plan, &source, close)?;
    let mut log = Log::open(&poll, &source)?;
    let files = PairFiles {
        election: &poll.election_json,
        trustees: &poll.trustees_json,
        people: &poll.people_list,
        area: &poll.area_list,
    };
    let people_writer = BufWriter::new(&*outputs.people);
    let area_writer = BufWriter::new(&*outputs.area);
    let mut pair = Pair::create(people_writer, area_writer, close, &files)?;

    let show_progress = |percent| {
        status.show(&format!("{}{percent}%", lang.pick("正在投票：", "voting: ")));
    };
    let plaintext_totals =
        vote(plan, &source, &poll, &mut log, &mut pair, outputs.cast, show_progress)?;

    status.show(lang.pick("正在计票…", "counting…"));
    let sheet = after::sheet(plan, &source, &poll)?;
    let count = Count::state(&poll, sheet, &mut log, plan.trustee_list.is_none())?;
    let decrypted = match plan.trustee_list {
        Some(_) => pair.close().map(|_| None)?,
        None => Some(after::decrypt(&source, &poll, &count.history, &mut pair)?),
    };
    if decrypted.as_ref().is_some_and(|decrypted| {
        decrypted.people != plaintext_totals.people || decrypted.area != plaintext_totals.area
    }) {
        return Err(SimulationError::Differs);
    }

    for mut out in pair.into_inner() {
        out.flush()?;
    }
    writer::write_record(&poll, &log, count, decrypted.as_ref(), outputs)?;
    Ok(plaintext_totals)
}

/// Checks that the plan fits into a record, since running it can take hours.
pub(super) fn check_record_size(plan: &Plan) -> Result<(), SimulationError> {
    let rules = RuleSet::parse(community::rules(plan).as_bytes())
        .map_err(|faults| SimulationError::own(format!("{faults:?}")))?;
    let questions = community::package(plan, &rules, Digest([0; 32])).questions();
    let votes = [plan.voters, plan.voids, plan.revotes].map(u64::from);
    let ballots = votes.into_iter().fold(0, u64::saturating_add);
    Ok(record::has_room(&questions, u64::from(plan.voters), ballots)?)
}

/// Casts all votes, and returns the plaintext totals of the ballots that count.
fn vote<W: std::io::Write>(
    plan: &Plan,
    source: &Source,
    poll: &Poll,
    log: &mut Log,
    pair: &mut Pair<W>,
    cast: &mut File,
    mut show_progress: impl FnMut(usize),
) -> Result<Outcome, SimulationError> {
    let questions = &poll.election.parameters().questions;
    let sealer = Sealer::new(&poll.election);
    let zero = || questions.iter().map(|q| vec![0_u64; q.ciphertexts()]).collect::<Vec<_>>();
    let mut plaintext_totals = Outcome { people: zero(), area: zero() };
    let mut out = BufWriter::new(cast);

    let acts = acts(plan);
    let count = acts.len();
    for (index, acts) in acts.chunks(CHUNK).enumerate() {
        let done = index.saturating_mul(CHUNK);
        show_progress(done.saturating_mul(100).checked_div(count).unwrap_or(100));
        let make = |act: &VoteEvent| -> Result<_, SimulationError> {
            let VoteEvent::Cast { voter, time, .. } = *act else { return Ok(None) };
            let who = poll.voter(voter)?;
            let mut rng = source.of(if time == 0 { "ballot" } else { "second ballot" }, voter);
            let selections: Vec<Selection> =
                questions.iter().map(|q| choose(q, &mut rng)).collect();
            let sealed = sealer.seal(&who.point, &selections, Seed::random(&mut rng))?;
            let bytes = json::to_canonical(&sealed.sign(&who.secret, &mut rng)?)?;
            let checked = check(&poll.election, &bytes)?;
            Ok(Some((bytes, checked, selections)))
        };
        let made = acts.par_iter().map(make).collect::<Result<Vec<_>, SimulationError>>()?;

        for (at, (act, made)) in acts.iter().zip(made).enumerate() {
            let number = done.saturating_add(at);
            log.act(poll, act, number, count, made.as_ref().map(|(bytes, ..)| bytes.as_slice()))?;
            let (VoteEvent::Cast { voter, counts, .. }, Some((bytes, checked, selections))) =
                (act, made)
            else {
                continue;
            };

            out.write_all(&bytes)?;
            out.write_all(b"\n")?;
            if *counts {
                tally(&mut plaintext_totals.people, &selections, 1);
                tally(&mut plaintext_totals.area, &selections, poll.voter(*voter)?.area);
                pair.ballot(&bytes, checked)?;
            }
        }
        pair.settle();
    }

    out.flush()?;
    out.get_mut().rewind()?;
    Ok(plaintext_totals)
}

/// Makes a random selection. It is occasionally blank, and otherwise favours the earlier answers.
fn choose(question: &Question, rng: &mut chacha20::ChaCha20Rng) -> Selection {
    if question.allows_blank() && below(rng, 25) == 0 {
        return Selection::Blank;
    }

    let answers = u64::try_from(question.answers.len()).unwrap_or(1);
    let range = u64::from(question.max.saturating_sub(question.min)).saturating_add(1);
    let wanted = below(rng, range).saturating_add(u64::from(question.min)).min(answers);
    let mut marks = vec![false; question.answers.len()];
    while u64::try_from(marks.iter().filter(|mark| **mark).count()).unwrap_or(u64::MAX) < wanted {
        let pick = below(rng, answers).min(below(rng, answers));
        if let Some(mark) = usize::try_from(pick).ok().and_then(|pick| marks.get_mut(pick)) {
            *mark = true;
        }
    }
    Selection::Answers(marks)
}

/// Adds a ballot to the plaintext totals. Blank votes come first if the question allows them.
fn tally(totals: &mut [Vec<u64>], selections: &[Selection], weight: u64) {
    for (row, selection) in totals.iter_mut().zip(selections) {
        let marks = match selection {
            Selection::Blank => vec![true],
            Selection::Answers(marks) => {
                let blank = row.len().saturating_sub(marks.len());
                std::iter::repeat_n(false, blank).chain(marks.iter().copied()).collect()
            }
        };
        for (total, _) in row.iter_mut().zip(marks).filter(|(_, mark)| *mark) {
            *total = total.saturating_add(weight);
        }
    }
}
