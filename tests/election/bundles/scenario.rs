//! Builds a record from a poll's events. Tests can alter any part, and everything derived from it
//! is recomputed, as an attacker with the keys would do.

use std::collections::BTreeMap;
use std::io::Cursor;

use yepiao::crypto::elgamal::{Ciphertext, EncodedCiphertext};
use yepiao::crypto::group::Point;
use yepiao::crypto::hash::Digest;
use yepiao::election::archive::{SetupFiles, Timestamp, Writer};
use yepiao::election::audit::Status;
use yepiao::election::ballot::check::check;
use yepiao::election::ballot_box::{BallotBox, Countable};
use yepiao::election::certificate::{Decision, Sources};
use yepiao::election::channels::approval::Approvals;
use yepiao::election::channels::line::{self, Channel, Line, minute, serial_digest};
use yepiao::election::channels::turnout::Participation;
use yepiao::election::count::Count;
use yepiao::election::credential::CredentialList;
use yepiao::election::jcs::to_jcs;
use yepiao::election::json::to_canonical;
use yepiao::election::log::checkpoint::Checkpoint;
use yepiao::election::log::closing::{Closing, Statement};
use yepiao::election::log::leaf::{Entry, Leaf, Nonce, State};
use yepiao::election::log::replay::{History, Replay};
use yepiao::election::log::tree;
use yepiao::election::paper::{Counting, Serials, Sheet, Teller};
use yepiao::election::record::{
    AuditedRecord, README_EN, README_ZH, Record, RecordFormat, RecordWriter, audit, files,
};
use yepiao::election::rules::Identification;
use yepiao::election::strike::{self, Strike};
use yepiao::election::strong::{Decryption, Side};
use yepiao::election::tally::{
    ElectionResult, PartialDecryption, Shares, check_share, combine, make_share, solve,
};
use yepiao::election::trustees::Trustees;
use yepiao::election::weight::Weight;

use crate::bundles::world::{AREAS, END, World, key, rng};
use crate::keep::save_record;

/// The last stage included in the record.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Until {
    /// Cancelled during voting.
    Cancelled,
    Closed,
    Signed,
    /// Enough trustees have decrypted, but the result is not published yet.
    Decrypting,
    Counted,
}

/// Forges a partial decryption, given the encrypted tally by people.
pub(crate) type Forge<'f> = Box<dyn Fn(&[Vec<Ciphertext>]) -> PartialDecryption + 'f>;

pub(crate) struct Scenario<'w> {
    pub(crate) world: &'w World,
    /// The log entries and their timestamps.
    pub(crate) entries: Vec<(u64, Entry)>,
    /// Every ballot of the log.
    pub(crate) cast: Vec<Vec<u8>>,
    /// The indices of the ballots included in `people.bel` and `area.bel`.
    pub(crate) counted: [Vec<usize>; 2],
    pub(crate) area_list: Vec<u8>,
    pub(crate) sheet: Sheet,
    /// Replaces the signed sheet, in the record and in its log.
    pub(crate) paper: Option<Vec<u8>>,
    pub(crate) lines: Vec<Line>,
    /// Removed candidates. Their log entries are in `entries`.
    pub(crate) strikes: Vec<Strike>,
    /// Replaces trustee 1's partial decryption of the tally by people.
    pub(crate) forge: Option<Forge<'w>>,
    pub(crate) until: Until,
    /// Selects the strong proofs. `editions::draft` writes the other files of version 4.
    pub(crate) format: RecordFormat,
}

impl<'w> Scenario<'w> {
    /// Stops the poll at this stage, removing the count from the log if necessary.
    pub(crate) fn until(mut self, until: Until) -> Self {
        if until < Until::Counted {
            self.entries
                .retain(|(_, entry)| !matches!(entry, Entry::State { state: State::Counted, .. }));
        }
        Self { until, ..self }
    }

    /// Builds a valid poll. Voters 0 to 4 vote online, voter 5 votes again after a voided ballot,
    /// voter 6 votes on paper and voter 7 does not vote.
    pub(crate) fn honest(world: &'w World) -> Self {
        let choices = [(0, 0), (1, 0), (2, 1), (3, 0), (4, 2), (5, 1), (5, 0)];
        let cast: Vec<Vec<u8>> = (1..)
            .zip(choices)
            .map(|(seed, (voter, choice))| world.ballot(voter, choice, seed))
            .collect();

        let opening = world.opening.digest().unwrap();
        let mut entries =
            vec![(END - 1_000_000, Entry::Open { opening, phi: world.election.phi().into() })];
        for (at, ((voter, _), ballot)) in (0..).zip(choices.iter().zip(&cast)) {
            if at == 6 {
                let voided = 6;
                entries.push((
                    END - 300_000,
                    Entry::Void { voided, reason: "冒用".into(), authority: "组长".into() },
                ));
            }
            let entry =
                Entry::Ballot { credential: world.credential(*voter), sha256: Digest::of(ballot) };
            entries.push((END - 900_000 + at * 100_000, entry));
        }

        entries.push((END - 100_000, Entry::Paper { credential: world.credential(6) }));
        entries.push((END, Entry::Close));
        entries.push((END + 1_000, Entry::State { state: State::Closed, reason: None }));
        entries.push((END + 2_000_000, Entry::Sheet { sha256: Digest::of(b"") }));
        entries.push((END + 3_000_000, Entry::State { state: State::Counted, reason: None }));

        let mut scenario = Self {
            world,
            entries,
            cast,
            counted: [0, 1].map(|_| vec![0, 1, 2, 3, 4, 6]),
            area_list: world.area_list.clone(),
            sheet: sheet(world),
            paper: None,
            lines: Vec::new(),
            strikes: Vec::new(),
            forge: None,
            until: Until::Counted,
            format: RecordFormat::Single,
        };
        scenario.lines = scenario.annex();
        scenario
    }

    /// Replaces the answers on each ballot of [`Self::honest`]. The sixth ballot is the voided one.
    pub(crate) fn with_choices(mut self, choices: [&[usize]; 7]) -> Self {
        let ballots = [0, 1, 2, 3, 4, 5, 5].into_iter().zip(choices);
        self.cast = (1..)
            .zip(ballots)
            .map(|(seed, (voter, choices))| self.world.ballot_for(voter, choices, seed))
            .collect();

        let mut cast = self.cast.iter();
        for (_, entry) in &mut self.entries {
            if let Entry::Ballot { sha256, .. } = entry {
                *sha256 = Digest::of(cast.next().unwrap());
            }
        }
        self
    }

    fn signed_sheet(&self) -> Vec<u8> {
        self.paper.clone().unwrap_or_else(|| self.sheet.sign(&key(4)).unwrap())
    }

    /// Builds the annex, which has one line for each logged online or paper ballot.
    pub(crate) fn annex(&self) -> Vec<Line> {
        let line = |(index, (time, entry)): (u64, &(u64, Entry))| {
            let (credential, channel) = match entry {
                Entry::Ballot { credential, .. } => (credential, Channel::Electronic),
                Entry::Paper { credential } => (credential, Channel::Paper),
                _ => return None,
            };
            let witness = channel == Channel::Paper;
            Some(Line {
                index,
                channel,
                level: if witness { Identification::Witness } else { Identification::Sms },
                time: minute(*time),
                serial_digest: serial_digest(
                    &[9; 32],
                    self.world.election.phi(),
                    &credential.to_string(),
                ),
                attested_by: if witness { vec!["网格长".into()] } else { Vec::new() },
                approvals: Approvals::default(),
            })
        };
        (0..).zip(&self.entries).filter_map(line).collect()
    }

    /// Serialises the log entries without validating them.
    pub(crate) fn leaves(&self) -> Vec<Vec<u8>> {
        let paper = self.signed_sheet();
        let leaf = |(index, (time, entry)): (u64, &(u64, Entry))| {
            let mut entry = entry.clone();
            // The tally sheet's entry always refers to the sheet in this record.
            if let Entry::Sheet { sha256 } = &mut entry {
                *sha256 = Digest::of(&paper);
            }
            let nonce =
                Nonce(Digest::of(format!("nonce {index}").as_bytes()).0[..16].try_into().unwrap());
            Leaf { index, nonce, time: *time, entry }.to_bytes().unwrap()
        };
        (0..).zip(&self.entries).map(leaf).collect()
    }

    pub(crate) fn history(&self) -> History {
        let mut replay = Replay::new(self.world.log_rules());
        self.leaves().iter().for_each(|leaf| replay.read(leaf));
        replay.finish()
    }

    /// Builds the record.
    pub(crate) fn build(&self) -> Bundle {
        let world = self.world;
        let history = self.history();
        let time = history.timestamp().unwrap_or(Timestamp::new(END / 1000).unwrap());

        let mut files: BTreeMap<String, Vec<u8>> = BTreeMap::new();
        let mut put = |name: &str, bytes: Vec<u8>| drop(files.insert(name.to_owned(), bytes));
        put(files::README_ZH, README_ZH.into());
        put(files::README_EN, README_EN.into());
        put(files::OPENING, world.opening.to_bytes().unwrap());
        put(files::RULES, world.rules_text.clone().into());
        put(files::PACKAGE, world.package.to_bytes().unwrap());
        put(files::ROLL, to_jcs(&world.roll).unwrap());
        put(files::LOG, join_lines(&self.leaves()));
        put(files::CAST, join_lines(&self.cast));
        put(files::CHANNELS, line::to_bytes(&self.lines).unwrap());
        if history.sheet.is_some() || history.cancelled.is_none() {
            put(files::PAPER, self.signed_sheet());
        }

        let (credentials, _) = CredentialList::parse(&world.area_list);
        let participation = Participation::of(&history, &self.lines, &credentials);
        if let Ok(participation) = &participation {
            put(files::TURNOUT, participation.to_bytes().unwrap());
        }
        if !self.strikes.is_empty() {
            put(files::STRIKES, strike::to_bytes(&self.strikes).unwrap());
        }
        put(files::CHECKPOINT, checkpoint(world, &history.leaf_hashes));

        let ballots = |side: usize| {
            self.counted[side].iter().map(|at| self.cast[*at].as_slice()).collect::<Vec<_>>()
        };
        if self.until == Until::Cancelled {
            put(
                files::PEOPLE,
                Archive::open(world, &world.people_list, time, &ballots(0)).into_inner(),
            );
            put(files::AREA, Archive::open(world, &self.area_list, time, &ballots(1)).into_inner());
            return Bundle { files, certificate: None };
        }

        let mut people = Archive::new(world, &world.people_list, time, &ballots(0));
        let mut area = Archive::new(world, &self.area_list, time, &ballots(1));
        let mut certificate = None;
        if let Some(sheet) = history.sheet.filter(|_| self.until >= Until::Signed) {
            let statement =
                Statement::new(world.election.phi(), &sheet, [people.event, area.event]);
            put(files::CLOSING, closing(world, &statement).to_bytes().unwrap());
            if self.until >= Until::Decrypting {
                for (name, proof) in self.decrypt(&mut people, &mut area) {
                    put(&name, proof);
                }
            }
            if self.until >= Until::Counted {
                let people = people.result(world);
                let area = area.result(world);
                certificate = participation.ok().and_then(|participation| {
                    let sources = Sources {
                        opening: &world.opening,
                        election: &world.election,
                        rules: &world.rules,
                        roll: world.roll.totals,
                        participation,
                        people: &people,
                        area: &area,
                        paper: &self.sheet,
                        history: &history,
                        files: BTreeMap::new(),
                    };
                    Decision::of(sources, &world.package, &self.strikes).ok()
                });
                // If the forged data yields no certificate, use the honest poll's.
                certificate =
                    certificate.or_else(|| Scenario::honest(&World::new()).build().certificate);
            }
        }

        put(files::PEOPLE, people.writer.into_inner());
        put(files::AREA, area.writer.into_inner());
        let mut bundle = Bundle { files, certificate };
        bundle.certify();
        bundle
    }

    /// Adds each trustee's partial decryptions to the archives and returns the strong proofs
    /// with their file names.
    fn decrypt(&self, people: &mut Archive, area: &mut Archive) -> Vec<(String, Vec<u8>)> {
        let phi = self.world.election.phi();
        let mut proofs = Vec::new();
        for (owner, x) in &self.world.trustee_keys {
            let mut rng = rng(&format!("share {owner}"));
            let honest = make_share(phi, x, &people.tally, &mut rng);
            let second = make_share(phi, x, &area.tally, &mut rng);
            let decryption = Decryption {
                phi,
                owner: *owner,
                key: Point::generator_times(x),
                people: Side { event: people.event, tally: &people.tally, share: &honest },
                area: Some(Side { event: area.event, tally: &area.tally, share: &second }),
            };
            let statements = match self.format {
                RecordFormat::Single => vec![(files::strong(*owner), decryption)],
                RecordFormat::TwoEditions => vec![
                    (files::exact_strong(*owner), decryption),
                    (files::strong(*owner), Decryption { area: None, ..decryption }),
                ],
            };
            for (name, statement) in statements {
                proofs.push((name, to_canonical(&statement.prove(x, &mut rng).unwrap()).unwrap()));
            }

            let first = self
                .forge
                .as_ref()
                .filter(|_| *owner == 1)
                .map_or(honest, |forge| forge(&people.tally));
            people.share(self.world, *owner, &first);
            area.share(self.world, *owner, &second);
        }
        proofs
    }
}

/// An archive under construction.
pub(crate) struct Archive {
    writer: Writer<Vec<u8>>,
    tally: Vec<Vec<Ciphertext>>,
    event: Digest,
    weight: u64,
    shares: Shares,
}

impl Archive {
    /// Writes an archive up to its last ballot.
    fn open(world: &World, list: &[u8], time: Timestamp, ballots: &[&[u8]]) -> Writer<Vec<u8>> {
        let setup = SetupFiles {
            election: &world.election_json,
            trustees: &world.trustees_json,
            credentials: list,
        };
        let mut writer = Writer::create(Vec::new(), time, setup).unwrap();
        ballots.iter().for_each(|ballot| writer.ballot(ballot).map(drop).unwrap());
        writer
    }

    fn new(world: &World, list: &[u8], time: Timestamp, ballots: &[&[u8]]) -> Self {
        let mut writer = Self::open(world, list, time, ballots);

        let (credentials, _) = CredentialList::parse(list);
        let mut ballot_box = BallotBox::new(&world.election, credentials.entries().len());
        for ballot in ballots {
            let Ok(checked) = check(&world.election, ballot) else { continue };
            let ballot = Countable::from(checked);
            if let Some((position, credential)) = credentials.find(&ballot.credential) {
                ballot_box.count(position, credential.weight, ballot);
            }
        }

        let tally = ballot_box.tally(&world.election);
        let (voters, weight) = ballot_box.counted();
        writer.end_ballots().unwrap();
        let rows: Vec<_> = tally.iter().map(|row| EncodedCiphertext::of_all(row)).collect();
        let event =
            writer.encrypted_tally(&to_canonical(&rows).unwrap(), voters, Count(weight)).unwrap();
        Self { writer, tally, event, weight, shares: Shares::new() }
    }

    fn share(&mut self, world: &World, owner: usize, share: &PartialDecryption) {
        self.writer
            .partial_decryption(&to_canonical(share).unwrap(), owner.try_into().unwrap())
            .unwrap();

        let (trustees, _) = Trustees::parse(&world.trustees_json);
        let key = trustees.owner(owner).unwrap().key.unwrap();
        if let Ok(factors) = check_share(world.election.phi(), &key, &self.tally, share) {
            self.shares.insert(owner, factors);
        }
    }

    fn result(&mut self, world: &World) -> ElectionResult {
        let (trustees, _) = Trustees::parse(&world.trustees_json);
        let result =
            solve(&combine(&trustees, &self.tally, &self.shares).unwrap(), self.weight).unwrap();
        self.writer.result(&to_canonical(&result).unwrap()).unwrap();
        result
    }
}

fn sheet(world: &World) -> Sheet {
    let mut sheet = Sheet::empty(
        world.election.phi(),
        world.election.parameters().questions.iter().map(|question| question.answers.len()),
    );
    let weight = Weight { people: 1, area: AREAS[6] };
    for question in &mut sheet.questions {
        question.options[0] = weight;
        question.valid = weight;
    }

    sheet.serials = Serials {
        printed: 10,
        issued: 3,
        unused: 7,
        returned: 1,
        outstanding: 2,
        valid: 1,
        void: 0,
        duplicate: 0,
    };

    let teller = |name: &str| Teller { name: name.into(), entered: END + 1_500_000 };
    sheet.counting =
        Some(Counting { tellers: [teller("甲"), teller("乙")], scan: Digest::of(b"scan") });
    sheet
}

pub(crate) fn closing(world: &World, statement: &Statement) -> Closing {
    let sign = |(owner, x): &(usize, zeroize::Zeroizing<yepiao::crypto::group::Scalar>)| {
        let w = zeroize::Zeroizing::new(yepiao::crypto::group::Scalar::random(&mut rng(&format!(
            "close {owner}"
        ))));
        statement.sign((*owner).try_into().unwrap(), x, &w)
    };
    Closing::new(statement, world.trustee_keys.iter().map(sign).collect())
}

/// The signed checkpoint for these leaves.
pub(crate) fn checkpoint(world: &World, leaf_hashes: &[Digest]) -> Vec<u8> {
    let size = leaf_hashes.len().try_into().unwrap();
    let head =
        Checkpoint { origin: world.opening.origin.clone(), size, root: tree::root(leaf_hashes) };
    head.sign(&world.log_signer()).unwrap().to_string().into_bytes()
}

/// Joins the lines, ending each with a newline.
pub(crate) fn join_lines(lines: &[Vec<u8>]) -> Vec<u8> {
    lines.iter().flat_map(|line| line.iter().copied().chain(*b"\n")).collect()
}

/// A record's files, except for the manifest, which is generated when they are zipped.
#[derive(Clone)]
pub(crate) struct Bundle {
    pub(crate) files: BTreeMap<String, Vec<u8>>,
    pub(crate) certificate: Option<Decision>,
}

impl Bundle {
    /// Re-signs the certificate over the current files, as a malicious service could.
    pub(crate) fn certify(&mut self) {
        let Some(certificate) = &mut self.certificate else { return };
        let certified = self.files.iter().filter(|(name, _)| files::is_certified(name));
        certificate.files =
            certified.map(|(name, bytes)| (name.clone(), Digest::of(bytes))).collect();
        self.files.insert(files::CERTIFICATE.into(), certificate.sign(&key(3)).unwrap());
    }

    /// Modifies a file and re-signs the certificate.
    pub(crate) fn with(mut self, name: &str, change: impl FnOnce(&mut Vec<u8>)) -> Self {
        change(self.files.get_mut(name).unwrap());
        self.certify();
        self
    }

    /// Removes a file and re-signs the certificate.
    pub(crate) fn without(mut self, name: &str) -> Self {
        self.files.remove(name).unwrap();
        self.certify();
        self
    }

    /// Removes the certificate.
    pub(crate) fn without_certificate(mut self) -> Self {
        self.files.remove(files::CERTIFICATE).unwrap();
        self
    }

    pub(crate) fn zip(&self) -> Vec<u8> {
        let mut writer = RecordWriter::new(Cursor::new(Vec::new()));
        self.files.iter().for_each(|(name, bytes)| writer.file(name, bytes).unwrap());
        writer.finish().unwrap().into_inner()
    }

    pub(crate) fn audit(&self) -> AuditedRecord {
        audit_zip(&self.zip())
    }

    /// The names of the failed checks. Archive checks have a prefix, as in `people.bel: shares`.
    pub(crate) fn failed_checks(&self) -> Vec<String> {
        failed_checks(&self.audit())
    }
}

pub(crate) fn audit_zip(zip: &[u8]) -> AuditedRecord {
    save_record(zip);
    audit(&Record::open(Cursor::new(zip)).unwrap(), &mut |_| {})
}

pub(crate) fn failed_checks(audited: &AuditedRecord) -> Vec<String> {
    let report = &audited.report;
    let has_failed = |status: Status| matches!(status, Status::Failed | Status::Impossible);
    let record_checks = report
        .checks
        .iter()
        .filter(|ran| has_failed(ran.status))
        .map(|ran| ran.check.code().to_owned());
    let archives = ["people.bel", "area.bel"].into_iter().zip(report.archives.iter()).flat_map(
        |(name, archive)| {
            archive
                .checks
                .iter()
                .filter(|ran| has_failed(ran.status))
                .map(move |ran| format!("{name}: {}", ran.check.code()))
        },
    );

    let failed_checks: Vec<String> = record_checks.chain(archives).collect();
    assert_eq!(failed_checks.is_empty(), report.is_valid());
    assert!(
        report.is_valid() || audited.decryption.is_none(),
        "nobody may decrypt what is not valid"
    );
    failed_checks
}
