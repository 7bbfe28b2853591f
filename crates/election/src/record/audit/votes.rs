//! Checks the log, and checks both archives, the paper tally sheet and the turnout against it.

use std::collections::HashSet;
use std::io::{Read, Seek};

use yepiao_crypto::group::Encoding;

use super::streams::{Lines, MAX_LEAF, MIN_LEAF, MaybeStream};
use super::{Setup, Sides, Work};
use crate::channels;
use crate::channels::line::Line;
use crate::channels::public_turnout::PublicTurnout;
use crate::channels::turnout::{Participation, paper_voters};
use crate::credential::Credential;
use crate::head_counts::Edition;
use crate::log::checkpoint::Checkpoint;
use crate::log::leaf::{Entry, Leaf};
use crate::log::loss::Loss;
use crate::log::note::Note;
use crate::log::replay::{History, Replay};
use crate::log::rules::Rules;
use crate::paper::{self, Sheet};
use crate::record::check::RecordCheck;
use crate::record::edition::RecordFormat;
use crate::record::fault::RecordFault;
use crate::record::files::{AREA, CHANNELS, CHECKPOINT, LOG, LOSSES, PAPER, TURNOUT};

/// Reading stops after this many faults, because each one is held in memory.
const MAX_FAULTS: usize = 1000;

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Replays the log. Returns `None` if the log, the opening or the rule set is unavailable.
    pub(super) fn log(&mut self, setup: &Setup) -> Option<History> {
        let stream = MaybeStream(Some(self.record.stream(LOG)?));
        let (Some(opening), Some(rules)) = (&setup.opening, &setup.rules) else {
            self.finish(LOG, stream);
            return None;
        };

        let mut losses = self.parse(RecordCheck::Log, LOSSES, Loss::parse_all).unwrap_or_default();
        let mut lines = Lines::new(stream, MAX_LEAF);
        let mut replay = Replay::new(Rules::of(rules.rules(), opening.closing));
        for number in 1.. {
            match lines.next() {
                None => break,
                Some(Ok(line)) if line.len() >= MIN_LEAF && replay.faults() < MAX_FAULTS => {
                    replay.read(&line);
                    self.notices.read(&line);
                    self.read_facts(&line, &opening.keys);
                    let (declared, others) =
                        losses.into_iter().partition(|loss| declares_loss(&line, loss));
                    self.losses.extend::<Vec<Loss>>(declared);
                    losses = others;
                }
                Some(_) => {
                    self.fail(RecordCheck::Log, LOG, RecordFault::Line(number));
                    break;
                }
            }
        }
        self.finish(LOG, lines.into_stream());

        // A loss is accepted only if the log itself declares it.
        for _ in losses {
            self.fail(RecordCheck::Log, LOSSES, RecordFault::Extra);
        }

        let mut history = replay.finish();
        self.findings.examine(RecordCheck::Log, history.leaf_hashes.len());
        self.findings.fail_all(RecordCheck::Log, LOG, std::mem::take(&mut history.faults));

        if history.timestamp().is_none() {
            self.fail(RecordCheck::Log, LOG, RecordFault::NotClosed);
        }
        // If a poll is cancelled before its count, the envelopes stay sealed.
        if history.sheet.is_none() && history.cancelled.is_none() {
            self.fail(RecordCheck::Log, LOG, RecordFault::NoSheet);
        }
        if self.format == RecordFormat::TwoEditions
            && let Some(sheet) = &history.sheet
            && self.facts_entries.iter().filter(|facts| **facts < sheet.size).count() != 1
        {
            self.fail(RecordCheck::Log, LOG, RecordFault::NoFacts);
        }
        if setup.package.as_ref().is_some_and(|package| package.paper_only == Some(true)) {
            for ballot in &history.ballots {
                self.fail(RecordCheck::Log, LOG, RecordFault::PaperOnly(ballot.index));
            }
        }
        let logged_opening = history.opening.as_ref().map(|(digest, _)| *digest);
        if logged_opening.is_none() || logged_opening != opening.digest().ok() {
            self.fail(RecordCheck::Log, LOG, RecordFault::OtherOpening);
        }

        Some(history)
    }

    /// Checks that the log belongs to this election and uses only listed credentials.
    pub(super) fn listed(&mut self, history: Option<&History>, sides: &Sides) {
        let Some(history) = history else { return };
        let election = &sides.people.facts.election;
        let credentials = &sides.people.facts.credentials;
        let phi = history.opening.as_ref().map(|(_, phi)| phi.as_str());
        if election.as_ref().is_some_and(|election| phi.is_some_and(|phi| phi != election.phi())) {
            self.fail(RecordCheck::Log, LOG, RecordFault::OtherOpening);
        }

        if credentials.entries().is_empty() {
            return;
        }
        let voted = history.ballots.iter().map(|ballot| (ballot.index, ballot.credential));
        let papers = history.papers.iter().map(|paper| (paper.index, paper.credential));
        for (index, credential) in voted.chain(papers) {
            if credentials.find(&credential).is_none() {
                self.fail(RecordCheck::Log, LOG, RecordFault::NotListed(index));
            }
        }
    }

    /// Checks the log's signed checkpoint and returns the names of its cosigners.
    pub(super) fn check_checkpoint(
        &mut self,
        setup: &Setup,
        history: Option<&History>,
    ) -> Vec<String> {
        let (Some(bytes), Some(opening), Some(history)) =
            (self.file(CHECKPOINT), &setup.opening, history)
        else {
            return Vec::new();
        };
        let (Ok(key), Ok(cosigners)) = (opening.log_key(), opening.cosigner_keys()) else {
            return Vec::new();
        };

        let opened = Note::parse(bytes)
            .map_err(Into::into)
            .and_then(|note| Checkpoint::open(&note, &key, &cosigners));
        self.findings.examine(RecordCheck::Checkpoint, 1);
        let (checkpoint, signed) = match opened {
            Ok(opened) => opened,
            Err(fault) => {
                self.fail(RecordCheck::Checkpoint, CHECKPOINT, fault);
                return Vec::new();
            }
        };

        let size = checkpoint.size;
        let length = u64::try_from(history.leaf_hashes.len()).unwrap_or(u64::MAX);
        if let Err(fault) = checkpoint.agrees_with(&history.leaf_hashes) {
            self.fail(RecordCheck::Checkpoint, CHECKPOINT, fault);
        } else if size < length {
            let fault = RecordFault::CheckpointBehind { size, length };
            self.fail(RecordCheck::Checkpoint, CHECKPOINT, fault);
        }

        signed.iter().map(|signed| signed.key.name().to_owned()).collect()
    }

    /// Checks that both archives belong to the same election. A public record has only one.
    pub(super) fn check_pair(&mut self, sides: &Sides) {
        let people = &sides.people;
        let area = sides.weighted();
        if people.facts.election.is_none() || area.facts.election.is_none() {
            return;
        }

        let points =
            |entries: &[Credential]| entries.iter().map(|entry| entry.point).collect::<Vec<_>>();
        let first = &people.facts;
        let second = &area.facts;
        let same = [
            (first.setup.election == second.setup.election, "election"),
            (first.setup.trustees == second.setup.trustees, "trustees"),
            (
                points(first.credentials.entries()) == points(second.credentials.entries()),
                "credentials",
            ),
            (people.report.timestamp == area.report.timestamp, "time"),
            (people.report.stage == area.report.stage, "stage"),
        ];
        self.findings.examine(RecordCheck::Pair, same.len().saturating_add(first.ballots.len()));
        for (_, what) in same.into_iter().filter(|(same, _)| !same) {
            self.fail(RecordCheck::Pair, AREA, RecordFault::PairDiffers(what));
        }

        let longest = first.ballots.len().max(second.ballots.len());
        if let Some(at) = (0..longest).find(|at| first.ballots.get(*at) != second.ballots.get(*at))
        {
            let number = u64::try_from(at).unwrap_or(u64::MAX).saturating_add(1);
            self.fail(RecordCheck::Pair, AREA, RecordFault::PairBallot(number));
        }
    }

    /// Checks the paper tally sheet.
    pub(super) fn check_paper(
        &mut self,
        setup: &Setup,
        history: Option<&History>,
        sides: &Sides,
    ) -> Option<Sheet> {
        let keys = &setup.opening.as_ref()?.keys;
        let bytes = &self.files.get(PAPER)?.clone();
        let opened = self.open_sheet(bytes, keys);
        let (sheet, _) =
            opened.map_err(|fault| self.fail(RecordCheck::Paper, PAPER, fault)).ok()?;
        let history = history?;
        let election = sides.people.facts.election.as_ref()?;
        let credentials = &sides.weighted().facts.credentials;

        // The totals cannot be checked unless the paper voters' areas are known.
        let areas: Vec<u64> = match paper_voters(history, credentials) {
            Ok(voters) => voters.into_iter().map(|(_, weight)| weight.area).collect(),
            Err(fault) => {
                self.fail(RecordCheck::Paper, PAPER, fault);
                return Some(sheet);
            }
        };

        let mut faults: Vec<RecordFault> =
            paper::check::faults(&sheet, bytes, election, history, &areas)
                .into_iter()
                .filter(|fault| !self.is_declared(fault, bytes))
                .map(Into::into)
                .collect();
        self.findings.examine(RecordCheck::Paper, areas.len());
        faults.extend(counted_on_paper(history, sides).map(RecordFault::CountedOnPaper));
        self.findings.fail_all(RecordCheck::Paper, PAPER, faults);
        Some(sheet)
    }

    /// Checks `ballots.jsonl` and `turnout.json`; returns the lines and the recomputed
    /// participation.
    pub(super) fn check_channels(
        &mut self,
        setup: &Setup,
        history: Option<&History>,
        sides: &Sides,
    ) -> (Vec<Line>, Option<Participation>) {
        let lines = self.read_lines(setup.opening.as_ref().map(|opening| &opening.keys));
        let format = self.format;
        let stated = self.parse(RecordCheck::Turnout, TURNOUT, |bytes| match format {
            RecordFormat::Single => Participation::parse(bytes).map(StatedTurnout::Exact),
            RecordFormat::TwoEditions => PublicTurnout::parse(bytes).map(StatedTurnout::Public),
        });
        let (Some(lines), Some(history), Some(rules)) = (lines, history, setup.rules.as_ref())
        else {
            return (Vec::new(), None);
        };

        self.findings.examine(RecordCheck::Annex, lines.len());
        let faults = channels::check::faults(&lines, history, &rules.rules().identity_level.value);
        self.findings.fail_all(RecordCheck::Annex, CHANNELS, faults);

        let areas = &sides.weighted().facts.credentials;
        let counted = match Participation::of(history, &lines, areas) {
            Ok(participation) => participation,
            Err(fault) => {
                self.fail(RecordCheck::Turnout, TURNOUT, fault);
                return (lines, None);
            }
        };
        let Some(stated) = stated else { return (lines, Some(counted)) };

        self.findings.examine(RecordCheck::Turnout, 1);
        let agrees = match stated {
            StatedTurnout::Exact(stated) => stated == counted,
            StatedTurnout::Public(stated) if self.edition == Edition::Full => {
                stated == *self.turnout.insert(PublicTurnout::of(counted, history, areas))
            }
            StatedTurnout::Public(stated) => {
                let roll = setup.roll.as_ref();
                self.turnout = Some(stated)
                    .filter(|stated| roll.is_some_and(|roll| stated.is_possible(counted, roll)));
                self.turnout.is_some()
            }
        };
        if !agrees {
            self.fail(RecordCheck::Turnout, TURNOUT, RecordFault::TurnoutDiffers);
        }
        (lines, Some(counted))
    }
}

enum StatedTurnout {
    Exact(Participation),
    Public(PublicTurnout),
}

/// Whether this leaf is the notice that declares `loss`.
fn declares_loss(leaf: &[u8], loss: &Loss) -> bool {
    let entry =
        Leaf::parse(leaf).ok().filter(|leaf| leaf.index == loss.index).map(|leaf| leaf.entry);
    loss.is_possible() && entry == Some(Entry::Notice { sha256: loss.digest() })
}

/// The leaf indices of paper voters who also have a ballot in one of the archives.
fn counted_on_paper(history: &History, sides: &Sides) -> impl Iterator<Item = u64> {
    let voted: HashSet<Encoding> =
        sides.each().flat_map(|(_, side)| side.facts.voted.iter().copied()).collect();
    let doubled = history.papers.iter().filter(move |paper| voted.contains(&paper.credential));
    doubled.map(|paper| paper.index)
}
