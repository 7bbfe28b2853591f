//! Sets up the parts of the simulated poll that are fixed before voting opens.

use rayon::prelude::*;
use yepiao_crypto::ed25519::SigningKey;
use yepiao_crypto::group::{Encoding, Point, Scalar};
use yepiao_election::archive::Timestamp;
use yepiao_election::credential::{CredentialList, PrivateCredential, base58_character};
use yepiao_election::log::note::{KeyKind, NoteSigner};
use yepiao_election::log::opening::{Cosigner, Credentials, Keys, Maker, Opening};
use yepiao_election::log::rules::Schedule;
use yepiao_election::package::Agenda;
use yepiao_election::parameters::{Election, Parameters};
use yepiao_election::roll::{Counting, MaskedRoll};
use yepiao_election::rules::RuleSet;
use yepiao_election::time::DAY_MS;
use yepiao_election::{jcs, roll};

use super::{NAME, Plan, Source, community, json};
use crate::cli::prelude::*;
use crate::cli::simulate::error::SimulationError;
use crate::cli::simulate::trustees::{self, TrusteeKeys};

/// The length of the voting period in milliseconds.
const WINDOW: u64 = 20 * DAY_MS.unsigned_abs();
/// The cosigner of the log.
const WITNESS: &str = "jiedao.example.cn/log-witness";

/// One voter.
pub(super) struct Voter {
    pub(super) secret: Zeroizing<Scalar>,
    pub(super) point: Point,
    pub(super) encoding: Encoding,
    /// The voter's area in 0.01 m².
    pub(super) area: u64,
}

/// The state of the poll when voting opens.
pub(super) struct Poll {
    /// Sorted by their encoded public credentials.
    voters: Vec<Voter>,
    pub(super) rules_text: String,
    pub(super) rules: RuleSet,
    pub(super) package: Agenda,
    pub(super) roll: MaskedRoll,
    pub(super) opening: Opening,
    pub(super) election: Election,
    pub(super) election_json: Vec<u8>,
    pub(super) trustees: TrusteeKeys,
    pub(super) trustees_json: Vec<u8>,
    pub(super) people_list: Vec<u8>,
    pub(super) area_list: Vec<u8>,
    pub(super) certificate_key: SigningKey,
    pub(super) paper_key: SigningKey,
    pub(super) log_signer: NoteSigner,
    pub(super) witness: NoteSigner,
    /// The start and end of the voting period, in Unix milliseconds.
    pub(super) begin: u64,
    pub(super) end: u64,
}

impl Poll {
    pub(super) fn prepare(
        plan: &Plan,
        source: &Source,
        close: Timestamp,
    ) -> Result<Self, SimulationError> {
        let mut rng = source.of("uuid", 0);
        let uuid: String = (0..22).map(|_| char::from(base58_character(&mut rng))).collect();
        let origin = format!("vote.example.cn/{uuid}");

        let rules_text = community::rules(plan);
        let rules = RuleSet::parse(rules_text.as_bytes())
            .map_err(|faults| SimulationError::own(format!("{faults:?}")))?;
        let counting = Counting { parking_as_area: rules.rules().parking_as_area.value };
        let full = community::roll(plan.voters, source, counting)
            .map_err(|faults| SimulationError::own(format!("{faults:?}")))?;
        let roll = full.masked();
        let salted = full.digest(&source.bytes("salt"))?;
        let package = community::package(plan, &rules, salted);

        let voters = voters(&full, source, &uuid);
        let trustees = trustees::make(plan, source)?;
        let trustees_json = json::to_canonical(&trustees.items)?;
        let list = |weight: fn(&Voter) -> u64| {
            CredentialList::to_json(
                &voters.iter().map(|voter| (voter.encoding, weight(voter))).collect::<Vec<_>>(),
            )
        };
        let people_list = list(|_| 1)?;
        let area_list = list(|voter| voter.area)?;

        let key = |role| SigningKey::from_seed(&source.bytes(role)).map_err(SimulationError::own);
        let log = key("log key")?;
        let receipt = key("receipt key")?;
        let certificate = key("certificate key")?;
        let paper = key("paper key")?;
        let witness = key("witness key")?;

        let end = close.seconds().saturating_mul(1000);
        let opening = Opening {
            uuid: uuid.clone(),
            origin: origin.clone(),
            credentials: Credentials {
                people: Digest::of(&people_list),
                area: Digest::of(&area_list),
                made_by: Maker::Service,
            },
            trustees: Digest::of(&trustees_json),
            rules: rules.digest(),
            package: Digest::of(&package.to_bytes().map_err(SimulationError::own)?),
            masked_roll: Digest::of(&jcs::to_jcs(&roll)?),
            roll: salted,
            keys: Keys {
                log: log.verifying_key(),
                receipt: receipt.verifying_key(),
                certificate: certificate.verifying_key(),
                paper: paper.verifying_key(),
            },
            cosigners: vec![Cosigner { name: WITNESS.to_owned(), key: witness.verifying_key() }],
            closing: Schedule { at: end, extend_until: None },
        };

        let election_json = json::to_canonical(&Parameters {
            version: 1,
            description: package.text.clone(),
            name: NAME.into(),
            group: "Ed25519".into(),
            public_key: trustees::joint_key(&trustees_json)?,
            questions: package.questions(),
            uuid,
            administrator: None,
            credential_authority: Some(opening.authority()?),
            language: None,
        })?;

        Ok(Self {
            election: Election::parse(&election_json)?,
            log_signer: NoteSigner::new(&origin, KeyKind::Note, log)
                .map_err(SimulationError::own)?,
            witness: NoteSigner::new(WITNESS, KeyKind::Cosignature, witness)
                .map_err(SimulationError::own)?,
            certificate_key: certificate,
            paper_key: paper,
            begin: end.saturating_sub(WINDOW),
            end,
            voters,
            rules_text,
            rules,
            package,
            roll,
            opening,
            election_json,
            trustees,
            trustees_json,
            people_list,
            area_list,
        })
    }

    pub(super) fn voter(&self, voter: u32) -> Result<&Voter, SimulationError> {
        let found = usize::try_from(voter).ok().and_then(|voter| self.voters.get(voter));
        found.ok_or_else(|| SimulationError::own(format!("there is no voter {voter}")))
    }
}

/// Generates a credential for every voter on the roll.
fn voters(full: &roll::Roll, source: &Source, uuid: &str) -> Vec<Voter> {
    let make = |voter: &roll::Voter| {
        let secret = PrivateCredential::random(&mut source.of("voter", voter.number)).secret(uuid);
        let point = Point::generator_times(&secret);
        Voter { secret, point, encoding: point.encode(), area: voter.area }
    };
    let mut voters: Vec<Voter> = full.voters().par_iter().map(make).collect();
    // Sort by public credential, as in a real poll, where roll order would identify the voters.
    voters.sort_by_key(|voter| voter.encoding.to_string());
    voters
}
