//! Runs all checks on an archive, or on two archives of the same ballots.

use std::collections::hash_map::Entry as Slot;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::io::Read;

use rayon::prelude::*;
use yepiao_crypto::elgamal::{Ciphertext, EncodedCiphertext};
use yepiao_crypto::group::Encoding;
use yepiao_crypto::hash::Digest;

use super::Check;
use super::report::{CheckFindings, Fault, Finding, Report, Stage, Totals};
use crate::archive::{Content, Entry, EventKind, Payload, Reader, SizedEncryptedTally};
use crate::ballot::BallotFault;
use crate::ballot::check::check_all;
use crate::ballot_box::{BallotBox, Countable};
use crate::count::Count;
use crate::credential::CredentialList;
use crate::json;
use crate::parameters::Election;
use crate::tally::{
    ElectionResult, EncryptedTally, PartialDecryption, Shares, check_result, check_share,
    check_surplus, combine, fits, solve,
};
use crate::trustees::Trustees;

/// The number of ballots to check in one parallel batch.
const CHUNK: usize = 256;
/// A chunk also ends once it holds this many bytes.
const CHUNK_BYTES: usize = 8 << 20;

/// The progress of an audit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Progress {
    /// Bytes of the archive read.
    pub bytes: u64,
    /// Ballots checked.
    pub ballots: u64,
}

/// Audits an archive from its first byte to its last.
pub fn audit<R: Read + Send>(input: R, progress: &mut dyn FnMut(Progress)) -> Report {
    run(input, Solving::Yes, progress).report
}

/// Audits `people.bel` in a record that has no other archive.
pub(crate) fn audit_alone<R: Read + Send>(
    input: R,
    progress: &mut dyn FnMut(Progress),
) -> AuditedArchive {
    run(input, Solving::No, progress)
}

fn run<R: Read + Send>(
    input: R,
    solving: Solving,
    progress: &mut dyn FnMut(Progress),
) -> AuditedArchive {
    let mut reader = Reader::new(input);
    let mut audit = Audit::default();

    let mut chunk = read_chunk(&mut reader);
    while !chunk.is_empty() {
        // Read the next chunk while the current one is being checked.
        let (next, examined) =
            rayon::join(|| read_chunk(&mut reader), || audit.check_ballots(chunk, &HashMap::new()));
        audit.process_entries(examined);
        progress(Progress { bytes: reader.bytes_read(), ballots: audit.ballots });
        chunk = next;
    }

    audit.close(&reader, solving)
}

/// Audits two archives that should hold the same ballots, `people.bel` first. A ballot that both
/// have, byte for byte, at about the same position is checked once; each archive still has its own
/// report. `progress` counts both together.
pub(crate) fn audit_pair<P: Read + Send, A: Read + Send>(
    people: P,
    area: A,
    progress: &mut dyn FnMut(Progress),
) -> [AuditedArchive; 2] {
    let mut people_reader = Reader::new(people);
    let mut area_reader = Reader::new(area);
    let mut people = Audit::default();
    let mut area = Audit::default();

    let mut chunks = (read_chunk(&mut people_reader), read_chunk(&mut area_reader));
    while !chunks.0.is_empty() || !chunks.1.is_empty() {
        let read =
            || rayon::join(|| read_chunk(&mut people_reader), || read_chunk(&mut area_reader));
        let check_ballots = || {
            let first = people.check_ballots(chunks.0, &HashMap::new());
            // The result of a ballot's check can be reused only for the same election.
            let same = people.facts.election.as_ref().map(Election::fingerprint)
                == area.facts.election.as_ref().map(Election::fingerprint);
            let known = if same { known(&first) } else { HashMap::new() };
            let second = area.check_ballots(chunks.1, &known);
            (first, second)
        };

        let (next, (first, second)) = rayon::join(read, check_ballots);
        rayon::join(|| people.process_entries(first), || area.process_entries(second));

        let bytes = people_reader.bytes_read().saturating_add(area_reader.bytes_read());
        progress(Progress { bytes, ballots: people.ballots });
        chunks = next;
    }

    [people.close(&people_reader, Solving::No), area.close(&area_reader, Solving::No)]
}

/// Results of checked ballots by the digest of their bytes.
type KnownVerdicts<'k> = HashMap<Digest, &'k Result<Countable, BallotFault>>;

fn known(examined: &[ExaminedEntry]) -> KnownVerdicts<'_> {
    // Only an entry without faults is guaranteed to have the digest of the bytes that were checked.
    let faultless = examined.iter().filter(|examined| examined.entry.faults.is_empty());
    faultless
        .filter_map(|examined| {
            Some((examined.entry.content.as_ref()?.event.payload?, examined.ballot.as_ref()?))
        })
        .collect()
}

/// Reads the next chunk of entries. A Setup event ends the chunk, because it must be processed
/// before any ballot can be checked.
fn read_chunk<R: Read>(reader: &mut Reader<R>) -> Vec<Entry> {
    let mut entries = Vec::new();
    let mut bytes = 0_usize;
    for entry in reader {
        let kind = entry.content.as_ref().map(|content| content.event.kind);
        bytes = bytes.saturating_add(
            entry.content.as_ref().map_or(0, |content| payload_bytes(&content.payload)),
        );
        entries.push(entry);
        if kind == Some(EventKind::Setup) || entries.len() >= CHUNK || bytes >= CHUNK_BYTES {
            break;
        }
    }
    entries
}

/// The memory used by a payload. Every kind counts towards the chunk limit, so that oversized
/// shares cannot exhaust memory either.
fn payload_bytes(payload: &Payload) -> usize {
    let parts = match payload {
        Payload::Setup { election, trustees, credentials } => [election, trustees, credentials],
        Payload::Ballot(part) | Payload::Result(part) => [part, &None, &None],
        Payload::EncryptedTally { encrypted_tally: part, .. }
        | Payload::PartialDecryption { partial_decryption: part, .. } => [part, &None, &None],
        Payload::EndBallots => [&None; 3],
    };
    parts.into_iter().flatten().map(Vec::len).fold(0, usize::saturating_add)
}

/// An entry, with the results of the checks that depend only on the setup.
struct ExaminedEntry {
    entry: Entry,
    ballot: Option<Result<Countable, BallotFault>>,
}

/// Whether to compute totals that are not published yet. A record states its result in its
/// certificate; before there is one, its audit does not need the numbers.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Solving {
    Yes,
    No,
}

/// A report, and the archive's contents for the audit of a whole record.
pub(crate) struct AuditedArchive {
    pub(crate) report: Report,
    pub(crate) facts: Facts,
}

/// The contents of an archive. Reliable only together with a report without faults.
#[derive(Default)]
pub(crate) struct Facts {
    /// The Setup event's payloads, exact bytes.
    pub(crate) setup: SetupBytes,
    pub(crate) election: Option<Election>,
    pub(crate) trustees: Trustees,
    pub(crate) credentials: CredentialList,
    /// The ballots' digests, in their order.
    pub(crate) ballots: Vec<Digest>,
    /// The credentials of the valid ballots whose credential is listed.
    pub(crate) voted: Vec<Encoding>,
    /// SHA-256 of the event EncryptedTally.
    pub(crate) tally_event: Option<Digest>,
    /// The encrypted tally, recomputed.
    pub(crate) tally: Vec<Vec<Ciphertext>>,
    /// Each trustee's share, if its proofs are valid.
    pub(crate) shares: BTreeMap<usize, PartialDecryption>,
}

/// The payloads of the Setup event; empty where they could not be found.
#[derive(Default)]
pub(crate) struct SetupBytes {
    pub(crate) election: Vec<u8>,
    pub(crate) trustees: Vec<u8>,
    pub(crate) credentials: Vec<u8>,
}

#[derive(Default)]
struct Audit {
    /// Returned to the caller along with the report.
    facts: Facts,
    findings: BTreeMap<Check, CheckFindings<Finding>>,
    has_setup: bool,
    /// `None` unless the setup has a valid election.
    ballot_box: Option<BallotBox>,
    last: Option<EventKind>,
    ballots: u64,
    /// Maps each ballot's digest to the height of its event.
    seen: HashMap<Digest, u64>,
    /// An encrypted tally was published.
    tallied: bool,
    /// The encrypted tally as published, where it could be read and fits the questions.
    published: Option<Vec<Vec<Ciphertext>>>,
    shares: Shares,
    /// The trustees who have published a share, valid or not.
    share_owners: BTreeSet<usize>,
    result: Option<ElectionResult>,
    /// Offset and height of the latest event, also used for findings about the whole archive.
    location: (u64, Option<u64>),
}

impl Audit {
    fn findings_of(&mut self, check: Check) -> &mut CheckFindings<Finding> {
        self.findings.entry(check).or_default()
    }

    /// Checks the ballots of a chunk, in parallel, except those already known.
    fn check_ballots(&self, chunk: Vec<Entry>, known: &KnownVerdicts<'_>) -> Vec<ExaminedEntry> {
        let mut examined: Vec<_> =
            chunk.into_iter().map(|entry| ExaminedEntry { entry, ballot: None }).collect();
        let Facts { election: Some(election), credentials, .. } = &self.facts else {
            return examined;
        };

        let mut unchecked = Vec::new();
        let mut verdicts = Vec::new();
        for ExaminedEntry { entry, ballot } in &mut examined {
            let Some(Content { payload: Payload::Ballot(Some(bytes)), event, .. }) = &entry.content
            else {
                continue;
            };
            // A payload that was matched only by name may have different content, so a cached
            // result is used only for an entry without faults.
            match event
                .payload
                .and_then(|digest| known.get(&digest))
                .filter(|_| entry.faults.is_empty())
            {
                Some(known) => *ballot = Some((*known).clone()),
                None => {
                    unchecked.push(bytes.as_slice());
                    verdicts.push(ballot);
                }
            }
        }

        let checked = check_all(election, credentials, &unchecked);
        verdicts
            .into_par_iter()
            .zip(checked)
            .for_each(|(verdict, checked)| *verdict = Some(checked.map(Countable::from)));
        examined
    }

    fn process_entries(&mut self, examined: Vec<ExaminedEntry>) {
        examined.into_iter().for_each(|examined| self.process_entry(examined));
        self.ballot_box.iter_mut().for_each(BallotBox::settle);
    }

    fn process_entry(&mut self, ExaminedEntry { entry, ballot }: ExaminedEntry) {
        for fault in entry.faults {
            let height = entry.content.as_ref().map(|content| content.event.height);
            let check = fault.check();
            let finding = Finding { offset: entry.offset, height, fault: fault.into() };
            self.findings_of(check).fail(finding);
        }

        let Some(Content { event, payload, digest }) = entry.content else { return };
        for check in [Check::Bytes, Check::Digests, Check::Chain, Check::Grammar] {
            self.findings_of(check).examine(1);
        }
        self.location = (entry.offset, Some(event.height));

        // The reader reports out-of-order events as grammar faults. Only ballots that arrive in
        // order are counted.
        let in_order = self.last <= Some(event.kind);
        match payload {
            Payload::Setup { election, trustees, credentials } if !self.has_setup => {
                self.process_setup(
                    election.as_deref(),
                    trustees.as_deref(),
                    credentials.as_deref(),
                );
            }
            Payload::Setup { .. } | Payload::EndBallots => {}
            Payload::Ballot(_) => {
                self.ballots = self.ballots.saturating_add(1);
                if let Some(ballot) = ballot {
                    self.process_ballot(event.payload, event.height, ballot, in_order);
                }
            }
            Payload::EncryptedTally { encrypted_tally, sized } => {
                self.facts.tally_event.get_or_insert(digest);
                self.process_tally(encrypted_tally.as_deref(), sized);
            }
            Payload::PartialDecryption { partial_decryption, owner } => {
                self.process_share(partial_decryption.as_deref(), owner);
            }
            Payload::Result(result) => self.process_result(result.as_deref()),
        }

        self.last = self.last.max(Some(event.kind));
    }

    /// Records a fault at the current event.
    fn fail(&mut self, check: Check, fault: impl Into<Fault>) {
        let (offset, height) = self.location;
        self.findings_of(check).fail(Finding { offset, height, fault: fault.into() });
    }

    fn process_setup(
        &mut self,
        election: Option<&[u8]>,
        trustees: Option<&[u8]>,
        credentials: Option<&[u8]>,
    ) {
        let bytes = |part: Option<&[u8]>| part.unwrap_or_default().to_vec();
        self.facts.setup = SetupBytes {
            election: bytes(election),
            trustees: bytes(trustees),
            credentials: bytes(credentials),
        };

        let election = election.and_then(|bytes| {
            self.findings_of(Check::Election).examine(1);
            Election::parse(bytes).map_err(|fault| self.fail(Check::Election, fault)).ok()
        });

        let trustees = trustees.map_or_else(Trustees::default, |bytes| {
            let (trustees, faults) = Trustees::parse(bytes);
            let count = u64::try_from(trustees.owners().len()).unwrap_or(u64::MAX);
            self.findings_of(Check::Trustees).examine(count);
            faults.into_iter().for_each(|fault| self.fail(Check::Trustees, fault));
            trustees
        });

        let credentials = credentials.map_or_else(CredentialList::default, |bytes| {
            let (credentials, faults) = CredentialList::parse(bytes);
            self.findings_of(Check::Credentials).examine(length(credentials.entries()));
            faults.into_iter().for_each(|fault| self.fail(Check::Credentials, fault));
            credentials
        });

        if let Some((election, joint)) = election.as_ref().zip(trustees.joint_key()) {
            self.findings_of(Check::ElectionKey).examine(1);
            if election.public_key().point() != joint {
                self.fail(Check::ElectionKey, Fault::ElectionKey);
            }
        }

        let ballots =
            election.as_ref().map(|election| BallotBox::new(election, credentials.entries().len()));
        if ballots.is_some() {
            // With no ballots, these checks still count as having run.
            [Check::Ballots, Check::BallotCredentials, Check::BallotCopies]
                .into_iter()
                .for_each(|check| self.findings_of(check).examine(0));
        }

        self.has_setup = true;
        self.ballot_box = ballots;
        self.facts.election = election;
        self.facts.trustees = trustees;
        self.facts.credentials = credentials;
    }

    fn process_ballot(
        &mut self,
        digest: Option<Digest>,
        height: u64,
        ballot: Result<Countable, BallotFault>,
        in_order: bool,
    ) {
        for check in [Check::Ballots, Check::BallotCopies] {
            self.findings_of(check).examine(1);
        }
        let Some(ballots) = &mut self.ballot_box else { return };

        let first = digest.and_then(|digest| match self.seen.entry(digest) {
            Slot::Occupied(first) => Some(*first.get()),
            Slot::Vacant(slot) => {
                slot.insert(height);
                None
            }
        });

        let mut faults = Vec::new();
        let mut listed = 0;
        if let Some(first) = first {
            faults.push((Check::BallotCopies, Fault::Copy { first }));
        }
        match ballot {
            Err(fault) => faults.push((Check::Ballots, fault.into())),
            Ok(ballot) => {
                listed = 1;
                match self.facts.credentials.find(&ballot.credential) {
                    None => {
                        faults
                            .push((Check::BallotCredentials, Fault::NotListed(ballot.credential)));
                    }
                    Some((position, credential)) if in_order && first.is_none() => {
                        self.facts.voted.push(ballot.credential);
                        ballots.count(position, credential.weight, ballot);
                    }
                    Some(_) => {}
                }
            }
        }

        self.findings_of(Check::BallotCredentials).examine(listed);
        faults.into_iter().for_each(|(check, fault)| self.fail(check, fault));
    }

    fn process_tally(&mut self, bytes: Option<&[u8]>, sized: Option<SizedEncryptedTally>) {
        // A second tally is already a grammar fault, so there is no point in recomputing the sums.
        if std::mem::replace(&mut self.tallied, true) {
            return;
        }
        let (Some(election), Some(ballots)) = (&self.facts.election, &mut self.ballot_box) else {
            return;
        };

        let recomputed = ballots.tally(election);
        let (voters, weight) = ballots.counted();
        self.facts.tally.clone_from(&recomputed);

        let mut faults = Vec::new();
        if let Some(bytes) = bytes {
            match json::from_canonical::<EncryptedTally>(bytes) {
                Err(fault) => faults.push((Check::EncryptedTally, Fault::TallyJson(fault))),
                Ok(published) if !fits(election, &published) => {
                    faults.push((Check::EncryptedTally, Fault::TallyShape));
                }
                Ok(published) => {
                    for (question, (row, expected)) in published.iter().zip(&recomputed).enumerate()
                    {
                        for (answer, (ciphertext, expected)) in row.iter().zip(expected).enumerate()
                        {
                            if *ciphertext != expected.encode() {
                                faults.push((
                                    Check::EncryptedTally,
                                    Fault::TallyDiffers { question, answer },
                                ));
                            }
                        }
                    }

                    let decode = |row: &Vec<EncodedCiphertext>| {
                        row.iter().map(|c| c.decode().ok()).collect::<Option<Vec<_>>>()
                    };
                    self.published = published.iter().map(decode).collect();
                }
            }
            self.findings_of(Check::EncryptedTally).examine(length(&recomputed.concat()));
        }

        if let Some(sized) = sized {
            let stated = sized.num_tallied;
            self.findings_of(Check::TallySize).examine(2);
            if stated != voters {
                faults.push((Check::TallySize, Fault::NumTallied { stated, counted: voters }));
            }
            let Count(stated) = sized.total_weight;
            if stated != weight {
                faults.push((Check::TallySize, Fault::TotalWeight { stated, counted: weight }));
            }
        }

        // Without a readable published tally the shares are checked against the recomputed one.
        self.published.get_or_insert(recomputed);
        faults.into_iter().for_each(|(check, fault)| self.fail(check, fault));
    }

    fn process_share(&mut self, bytes: Option<&[u8]>, owner: Option<u32>) {
        self.findings_of(Check::Shares).examine(1);
        let (Some(bytes), Some(owner)) =
            (bytes, owner.and_then(|owner| usize::try_from(owner).ok()))
        else {
            return;
        };
        let Some(tally) = &self.published else { return };
        let Some(election) = &self.facts.election else { return };

        let share = match json::from_canonical::<PartialDecryption>(bytes) {
            Ok(share) => share,
            Err(fault) => return self.fail(Check::Shares, Fault::ShareJson(fault)),
        };
        let Some(trustee) = self.facts.trustees.owner(owner) else {
            return self.fail(Check::Shares, Fault::ShareOwner { owner });
        };
        // Reject a duplicate share before spending time on its proofs.
        if !self.share_owners.insert(owner) {
            return self.fail(Check::Shares, Fault::ShareTwice { owner });
        }

        let checked =
            trustee.key.as_ref().map(|key| check_share(election.phi(), key, tally, &share));
        match checked {
            Some(Ok(factors)) => {
                self.shares.insert(owner, factors);
                self.facts.shares.insert(owner, share);
            }
            Some(Err(fault)) => self.fail(Check::Shares, Fault::Share { owner, fault }),
            // The key is not a valid point, which the trustee check has already reported.
            None => {}
        }
    }

    fn process_result(&mut self, bytes: Option<&[u8]>) {
        let Some(bytes) = bytes else { return };
        match json::from_canonical::<ElectionResult>(bytes) {
            Ok(result) if self.result.is_none() => self.result = Some(result),
            Ok(_) => {}
            Err(fault) => self.fail(Check::Result, Fault::ResultJson(fault)),
        }
    }

    /// Combines the shares and compares with the result; returns the totals.
    fn decrypt_totals(&mut self, solving: Solving) -> Option<Totals> {
        let published = self.result.take();
        let numbers = |result: &ElectionResult| {
            result.result.iter().map(|row| row.iter().map(|n| n.0).collect()).collect()
        };
        // An invalid trustee list has already been reported and cannot be used to decrypt.
        let trustees = &self.facts.trustees;
        let (Some(_), Some(tally)) = (trustees.joint_key(), &self.published) else {
            return published.as_ref().map(|result| Totals::Published(numbers(result)));
        };

        let groups = length(trustees.groups());
        let surplus = check_surplus(trustees, &self.shares);
        let decrypted = combine(trustees, tally, &self.shares);
        let bound = self.ballot_box.as_ref().map_or(0, |ballots| ballots.counted().1);

        for (owner, fault) in surplus {
            self.fail(Check::Shares, Fault::Share { owner, fault });
        }
        if published.is_some() || decrypted.is_ok() {
            self.findings_of(Check::Quorum).examine(groups);
        }

        match (published, decrypted) {
            (Some(result), Ok(decrypted)) => {
                self.findings_of(Check::Result).examine(length(&decrypted.concat()));
                let faults = check_result(&decrypted, &result);
                faults.into_iter().for_each(|fault| self.fail(Check::Result, fault));
                Some(Totals::Published(numbers(&result)))
            }
            (Some(result), Err(fault)) => {
                self.fail(Check::Quorum, fault);
                Some(Totals::Published(numbers(&result)))
            }
            // There are enough shares but no published result, so anyone can compute the totals.
            // The cost grows with the weights, which the archive's author controls, so skip this if
            // the archive is already invalid.
            (None, Ok(decrypted))
                if solving == Solving::Yes
                    && self.findings.values().all(CheckFindings::is_clean) =>
            {
                solve(&decrypted, bound).map(|result| Totals::Opened(numbers(&result)))
            }
            (None, _) => None,
        }
    }

    fn close<R: Read>(mut self, reader: &Reader<R>, solving: Solving) -> AuditedArchive {
        let totals = self.decrypt_totals(solving);
        let stage = match self.last {
            None => Stage::Nothing,
            Some(EventKind::Setup | EventKind::Ballot) => Stage::Open,
            Some(EventKind::EndBallots) => Stage::Closed,
            Some(EventKind::EncryptedTally) => Stage::Tallied,
            Some(EventKind::PartialDecryption) => Stage::Decrypting,
            Some(EventKind::Result) => Stage::Result,
        };

        let checks = Check::ALL.into_iter().map(|check| {
            let found = self.findings.remove(&check).unwrap_or_default();
            found.close(check, stage >= first_stage(check))
        });
        let checks = checks.collect();

        let mut order: Vec<(u64, Digest)> =
            self.seen.iter().map(|(digest, height)| (*height, *digest)).collect();
        order.sort_unstable();
        self.facts.ballots = order.into_iter().map(|(_, digest)| digest).collect();

        let Facts { election, trustees, credentials, .. } = &self.facts;
        let report = Report {
            checks,
            stage,
            timestamp: reader.timestamp(),
            election: election
                .as_ref()
                .map(|election| (election.parameters().clone(), election.phi().to_owned())),
            trustees: trustees.owners().iter().map(|owner| owner.name.clone()).collect(),
            entitled: (length(credentials.entries()), credentials.total_weight()),
            ballots: self.ballots,
            counted: self.ballot_box.as_ref().map_or((0, 0), BallotBox::counted),
            totals,
        };

        AuditedArchive { report, facts: self.facts }
    }
}

/// The earliest stage at which a check applies.
const fn first_stage(check: Check) -> Stage {
    match check {
        Check::Bytes | Check::Digests | Check::Chain | Check::Grammar => Stage::Nothing,
        Check::Election
        | Check::Trustees
        | Check::ElectionKey
        | Check::Credentials
        | Check::Ballots
        | Check::BallotCredentials
        | Check::BallotCopies => Stage::Open,
        Check::EncryptedTally | Check::TallySize => Stage::Tallied,
        Check::Shares => Stage::Decrypting,
        Check::Quorum | Check::Result => Stage::Result,
    }
}

fn length<T>(items: &[T]) -> u64 {
    u64::try_from(items.len()).unwrap_or(u64::MAX)
}
