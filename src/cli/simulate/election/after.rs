//! Counts the paper ballots, decrypts and signs the tally, and writes the record.

use std::io::{self, BufWriter, Seek as _, Write as _};

use yepiao_crypto::group::{Point, Scalar};
use yepiao_crypto::hash::Digest;
use yepiao_election::certificate::{self, Parts};
use yepiao_election::channels::turnout::Participation;
use yepiao_election::credential::CredentialList;
use yepiao_election::log::checkpoint::Checkpoint;
use yepiao_election::log::closing::{Closing, Statement};
use yepiao_election::log::replay::History;
use yepiao_election::log::tree;
use yepiao_election::pair::Pair;
use yepiao_election::paper::{Counting, QuestionTotals, Serials, Sheet, Teller};
use yepiao_election::record::{RecordWriter, counted_items, files, revised_readmes};
use yepiao_election::strong::{Decryption, Side};
use yepiao_election::tally::{ElectionResult, make_share};
use yepiao_election::weight::Weight;
use yepiao_election::{channels, jcs, json};
use zeroize::Zeroizing;

use super::log::Log;
use super::poll::Poll;
use super::{Outputs, Plan, Selection, Source, choose, on_paper};
use crate::cli::simulate::error::SimulationError;

/// The decrypted totals, with the trustees' signatures and proofs.
pub(super) struct Decrypted {
    pub(super) people: Vec<Vec<u64>>,
    pub(super) area: Vec<Vec<u64>>,
    results: [ElectionResult; 2],
    closing: Vec<u8>,
    /// Each trustee's number and strong proof.
    strong: Vec<(u32, Vec<u8>)>,
}

/// Counts the paper ballots and returns the signed tally sheet, `paper.json`.
pub(super) fn sheet(plan: &Plan, source: &Source, poll: &Poll) -> Result<Vec<u8>, SimulationError> {
    let questions = &poll.election.parameters().questions;
    let phi = poll.election.phi();
    let mut sheet = Sheet::empty(phi, questions.iter().map(|question| question.answers.len()));
    for voter in on_paper(plan) {
        let weight = Weight { people: 1, area: poll.voter(voter)?.area };
        let mut rng = source.of("paper", voter);
        for (question, counted) in questions.iter().zip(&mut sheet.questions) {
            add_selection(counted, &choose(question, &mut rng), weight)
                .ok_or_else(|| SimulationError::own("the paper is too heavy"))?;
        }
    }

    let valid = u64::from(plan.papers);
    // Simulate unreturned ballots from people who voted electronically, and a few unused ones.
    let outstanding = valid.div_euclid(5);
    let unused = 10;
    let issued = valid.saturating_add(outstanding);
    sheet.serials = Serials {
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
    sheet.counting = (plan.papers > 0).then(|| Counting {
        tellers: [teller("计票人甲", 50), teller("计票人乙", 70)],
        scan: Digest::of(b"no scan: this is make-believe"),
    });
    Ok(sheet.sign(&poll.paper_key)?)
}

fn add_selection(
    counted: &mut QuestionTotals,
    selection: &Selection,
    weight: Weight,
) -> Option<()> {
    let add = |sum: &mut Weight| sum.plus(weight).map(|more| *sum = more);
    match selection {
        Selection::Blank => add(&mut counted.blank),
        Selection::Answers(marks) => {
            let marked = counted.options.iter_mut().zip(marks).filter(|(_, mark)| **mark);
            marked.map(|(option, _)| add(option)).collect::<Option<()>>()?;
            add(&mut counted.valid)
        }
    }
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
        statement.sign(
            *owner,
            x,
            &Zeroizing::new(Scalar::random(&mut source.of("signature", *owner))),
        )
    };
    let closing =
        Closing::new(&statement, poll.trustees.quorum.iter().map(sign).collect()).to_bytes()?;

    let mut strong = Vec::new();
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
        strong.push((
            *number,
            json::to_canonical(&decryption.prove(x, &mut rng).map_err(SimulationError::own)?)?,
        ));
        pair.share(owner, &first, &second)?;
    }

    let results = pair.result()?;
    let numbers = |result: &ElectionResult| {
        result.result.iter().map(|row| row.iter().map(|n| n.0).collect()).collect()
    };
    let [people, area] = results.each_ref().map(numbers);
    Ok(Decrypted { people, area, results, closing, strong })
}

/// Writes the record. `decrypted` is `None` if the trustees have not decrypted the tally yet.
pub(super) fn pack(
    poll: &Poll,
    history: &History,
    log: &Log,
    sheet: &[u8],
    decrypted: Option<&Decrypted>,
    outputs: Outputs<'_>,
) -> Result<(), SimulationError> {
    let Outputs { people, area, cast, record } = outputs;
    let (credentials, _) = CredentialList::parse(&poll.area_list);
    let participation =
        Participation::of(history, &log.lines, &credentials).map_err(SimulationError::own)?;

    let mut writer = RecordWriter::new(BufWriter::new(record));
    let [zh, en] = revised_readmes();
    writer.file(files::README_ZH, zh.as_bytes())?;
    writer.file(files::README_EN, en.as_bytes())?;
    writer.file(files::OPENING, &poll.opening.to_bytes()?)?;
    writer.file(files::RULES, poll.rules_text.as_bytes())?;
    writer.file(files::PACKAGE, &poll.package.to_bytes().map_err(SimulationError::own)?)?;
    writer.file(files::ROLL, &jcs::to_jcs(&poll.roll)?)?;
    writer.file(files::LOG, &log.leaves)?;
    for (name, file) in [(files::CAST, cast), (files::PEOPLE, people), (files::AREA, area)] {
        file.rewind()?;
        writer.stream(name, |out| Ok::<_, SimulationError>(io::copy(file, out).map(drop)?))?;
    }
    writer.file(
        files::CHANNELS,
        &channels::line::to_bytes(&log.lines).map_err(SimulationError::own)?,
    )?;
    writer.file(files::PAPER, sheet)?;
    writer.file(files::TURNOUT, &participation.to_bytes()?)?;
    writer.file(files::CHECKPOINT, &checkpoint(poll, history)?)?;

    let Some(decrypted) = decrypted else {
        writer.finish()?.flush()?;
        return Ok(());
    };
    writer.file(files::CLOSING, &decrypted.closing)?;
    for (owner, proof) in &decrypted.strong {
        writer
            .file(&files::strong(usize::try_from(*owner).map_err(SimulationError::own)?), proof)?;
    }

    let sheet = Sheet::open(sheet, &poll.opening.keys.paper).map_err(SimulationError::own)?;
    let [people, area] = &decrypted.results;
    let certificate = certificate::expected(Parts {
        opening: &poll.opening,
        election: &poll.election,
        items: &counted_items(&poll.package, poll.rules.rules()),
        rules: &poll.rules,
        roll: poll.roll.totals,
        participation,
        people,
        area,
        paper: &sheet,
        history,
        files: writer.certified(),
    });
    let certificate = certificate.map_err(SimulationError::own)?.sign(&poll.certificate_key)?;
    writer.file(files::CERTIFICATE, &certificate)?;
    writer.finish()?.flush()?;
    Ok(())
}

/// The checkpoint of the whole log, with the witness's cosignature.
fn checkpoint(poll: &Poll, history: &History) -> Result<Vec<u8>, SimulationError> {
    let size = u64::try_from(history.leaf_hashes.len()).map_err(SimulationError::own)?;
    let head = Checkpoint {
        origin: poll.opening.origin.clone(),
        size,
        root: tree::root(&history.leaf_hashes),
    };
    let mut note = head.sign(&poll.log_signer).map_err(SimulationError::own)?;
    note.sign(&poll.witness, poll.end.div_euclid(1000).saturating_add(4 * 3600));
    Ok(note.to_string().into_bytes())
}
