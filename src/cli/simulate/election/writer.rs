//! Writes the simulated poll's record. It is a full one, because the voters are invented.

use std::io::{self, BufWriter, Seek as _, Write as _};

use yepiao_crypto::hash::Digest;
use yepiao_election::certificate::{Decision, Sources};
use yepiao_election::channels::line;
use yepiao_election::channels::public_turnout::PublicTurnout;
use yepiao_election::channels::turnout::Participation;
use yepiao_election::credential::CredentialList;
use yepiao_election::disclosure::{Disclosure, Facts};
use yepiao_election::jcs;
use yepiao_election::log::checkpoint::Checkpoint;
use yepiao_election::log::replay::History;
use yepiao_election::log::tree;
use yepiao_election::paper::Sheet;
use yepiao_election::record::{EDITION_READMES, Publisher, RecordWriter, files};

use super::Outputs;
use super::after::Decrypted;
use super::log::Log;
use super::poll::Poll;
use crate::cli::simulate::error::SimulationError;

/// Everything that is fixed before the trustees sign.
pub(super) struct Count<'p> {
    pub(super) history: History,
    publisher: Publisher<'p>,
    participation: Participation,
    turnout: PublicTurnout,
    facts: Facts,
    sheet: Sheet,
    public_sheet: String,
}

impl<'p> Count<'p> {
    /// Closes the log, and states the facts and the tally sheet in it.
    pub(super) fn state(
        poll: &'p Poll,
        sheet: Sheet,
        log: &mut Log,
        is_counted: bool,
    ) -> Result<Self, SimulationError> {
        let closed = log.close(poll)?;
        let (areas, _) = CredentialList::parse(&poll.area_list);
        let participation =
            Participation::of(&closed, &log.lines, &areas).map_err(SimulationError::own)?;
        let turnout = PublicTurnout::of(participation, &closed, &areas);
        let mut facts = Facts::default();
        facts.add_voids(&closed, &areas);

        let mut publisher = Publisher::new(&poll.certificate_key, &poll.paper_key);
        let (entry, _) = publisher
            .facts(&facts, Digest::of(&turnout.to_bytes()?))
            .map_err(SimulationError::own)?;
        let exact =
            String::from_utf8(sheet.sign(&poll.paper_key)?).map_err(SimulationError::own)?;
        let public_sheet = publisher.sheet(&exact).map_err(SimulationError::own)?;

        let history = log.finish(poll, entry, &public_sheet, is_counted)?;
        Ok(Self { history, publisher, participation, turnout, facts, sheet, public_sheet })
    }

    /// Returns `certificate.jws` and `supplement.jws`.
    fn certify(
        &mut self,
        poll: &Poll,
        decision: &Decision,
    ) -> Result<[String; 2], SimulationError> {
        let rules = poll.rules.rules();
        let exact = String::from_utf8(decision.sign(&poll.certificate_key)?)
            .map_err(SimulationError::own)?;
        let public = self.publisher.result(&exact, &[], &self.turnout, rules, &[]);
        let certificate = public.map_err(SimulationError::own)?.certificate;

        let disclosure = Disclosure::of(decision, rules, &[], self.facts.clone(), &[]);
        let size = u64::try_from(self.history.leaf_hashes.len()).map_err(SimulationError::own)?;
        let supplement = self.publisher.supplement(&certificate, size, &disclosure);
        Ok([certificate, supplement.map_err(SimulationError::own)?])
    }
}

/// `decrypted` is `None` if the trustees have not decrypted the tally yet.
pub(super) fn write_record(
    poll: &Poll,
    log: &Log,
    mut count: Count<'_>,
    decrypted: Option<&Decrypted>,
    outputs: Outputs<'_>,
) -> Result<(), SimulationError> {
    let Outputs { people, area, cast, record } = outputs;
    let lines = line::to_public_bytes(&log.lines).map_err(SimulationError::own)?;
    let approvals = count.publisher.approvals(&log.lines).map_err(SimulationError::own)?;

    let mut writer = RecordWriter::new(BufWriter::new(record));
    let [zh, en] = EDITION_READMES;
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
    writer.file(files::CHANNELS, &lines)?;
    writer.file(files::APPROVALS, approvals.as_bytes())?;
    writer.file(files::PAPER, count.public_sheet.as_bytes())?;
    writer.file(files::TURNOUT, &count.turnout.to_bytes()?)?;
    writer.file(files::CHECKPOINT, &checkpoint(poll, &count.history)?)?;

    if let Some(decrypted) = decrypted {
        for (name, bytes) in &decrypted.files {
            writer.file(name, bytes)?;
        }

        let [people, area] = &decrypted.results;
        let sources = Sources {
            opening: &poll.opening,
            election: &poll.election,
            rules: &poll.rules,
            roll: poll.roll.totals,
            participation: count.participation,
            people,
            area,
            paper: &count.sheet,
            history: &count.history,
            files: writer.certified(),
        };
        let decision = Decision::of(sources, &poll.package, &[]).map_err(SimulationError::own)?;
        let [certificate, supplement] = count.certify(poll, &decision)?;
        writer.file(files::CERTIFICATE, certificate.as_bytes())?;
        writer.file(files::SUPPLEMENT, supplement.as_bytes())?;
    }

    writer.file(files::DOCUMENTS, count.publisher.into_documents().as_bytes())?;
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
