//! Prepares the opening, a statement that commits to everything decided before voting (protocol.md
//! Part I section 4).

use yepiao_assembly::course::OpeningSummary;
use yepiao_crypto::ed25519::VerifyingKey;
use yepiao_crypto::group::Encoding;
use yepiao_election::credential::CredentialList;
use yepiao_election::json;
use yepiao_election::log::note::NoteKey;
use yepiao_election::log::opening::{Cosigner, Credentials, Materials, Opening};
use yepiao_election::log::rules::Schedule;
use yepiao_election::package::Agenda;
use yepiao_election::parameters::{Election, Parameters};
use yepiao_election::trustees::Trustees;
use yepiao_store::voting::opening::{self, CredentialFiles, Opening as Row};
use yepiao_store::voting::timer::TimerAction;
use yepiao_store::voting::{timer, trustee, voter};

use crate::Explanation;
use crate::voting::balloting::opening::service_key;
use crate::voting::balloting::opening::voters::{self, CredentialSource, PreparedVoterList};
use crate::voting::convening::log;
use crate::voting::convening::prelude::*;

/// Maximum length of a cosigner's name, in characters.
const MAX_NAME_LEN: usize = 200;
const MAX_COSIGNERS: usize = 8;

/// The options that the chair chooses for the opening.
#[derive(Debug, Clone)]
pub struct OpeningOptions {
    /// The service's `host[:port]`, lower case.
    pub host: String,
    /// The latest time to which the voting may be extended. `None` if it cannot be extended.
    pub extend_until: Option<Timestamp>,
    /// The names and base64 Ed25519 keys of the cosigners, who monitor the log.
    pub cosigners: Vec<(String, String)>,
    /// Whether the service is to be the only trustee. By default, it is if the poll is paper-only
    /// and has no trustees.
    pub uses_service_key: Option<bool>,
}

/// The parsed opening of a poll, without its [credential lists](load_credentials).
pub(crate) struct ParsedOpening {
    /// The stored row, with the exact text of each file.
    pub(crate) row: Row,
    /// The parsed `opening.json`.
    pub(crate) opening: Opening,
    /// The parsed `election.json`.
    pub(crate) election: Election,
}

/// The opening of a poll, if it has been prepared.
pub fn find_opening_row(ctx: &mut Context<'_>, poll: &PollId) -> Result<Option<Row>> {
    Ok(opening::find(ctx.conn, poll)?)
}

/// Returns a file of the opening, or `None` if the opening is not prepared. `name` is the file's
/// name in the record.
pub fn file(ctx: &mut Context<'_>, poll: &PollId, name: &str) -> Result<Option<String>> {
    Ok(opening::file(ctx.conn, poll, name)?)
}

/// Loads a poll's `opening.json`, if it has been prepared.
pub fn find_opening(ctx: &mut Context<'_>, poll: &PollId) -> Result<Option<Opening>> {
    let text = opening::file(ctx.conn, poll, "opening.json")?;
    let parse = |text: String| Opening::parse(text.as_bytes()).or_corrupt("openings.opening");
    Ok(text.map(parse).transpose()?)
}

/// Loads the parsed opening. Fails with [`Error::NotFound`] if the poll was never opened or was
/// cancelled.
pub(crate) fn load_active_opening(ctx: &mut Context<'_>, poll: &Poll) -> Result<ParsedOpening> {
    if (Phase::Open..=Phase::Filed).contains(&poll.phase()) {
        load_opened_or_cancelled(ctx, poll)
    } else {
        Err(Error::NotFound)
    }
}

/// Loads the parsed opening of a poll that was opened. This also works after a cancellation,
/// because the poll's record contains the opening. Fails with [`Error::NotFound`] if the poll was
/// never opened.
pub(crate) fn load_opened_or_cancelled(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<ParsedOpening> {
    if poll.course.opening().is_none() {
        return Err(Error::NotFound);
    }

    let row = opening::get(ctx.conn, &poll.row.id)?;
    let opening = Opening::parse(row.opening.as_bytes()).or_corrupt("openings.opening")?;
    let election = Election::parse(row.election.as_bytes()).or_corrupt("openings.election")?;
    Ok(ParsedOpening { row, opening, election })
}

/// Returns both credential lists as text, and the parsed area list (in 0.01 m²). Parsing validates
/// one curve point per voter.
pub(crate) fn load_credentials(
    ctx: &mut Context<'_>,
    poll: &PollId,
) -> Result<(CredentialFiles, CredentialList)> {
    let mut load = |name| file(ctx, poll, name)?.ok_or(Error::NotFound);
    let files = CredentialFiles { people: load("people.json")?, area: load("area.json")? };
    let area = parse_credential_list(&files.area, "openings.area")?;
    Ok((files, area))
}

/// The parts of an opening that the poll's state machine checks.
pub(crate) fn summary_from_row(row: &Row) -> Result<OpeningSummary> {
    summary(&Opening::parse(row.opening.as_bytes()).or_corrupt("openings.opening")?)
}

/// Like [`summary_from_row`], for a parsed `opening.json`.
pub fn summary(opening: &Opening) -> Result<OpeningSummary> {
    Ok(OpeningSummary::of(opening).or_corrupt("openings.opening")?)
}

/// Loads the public key that verifies a poll's checkpoints. The key is stored in the opening.
pub fn load_log_key(ctx: &mut Context<'_>, poll: &PollId) -> Result<NoteKey> {
    let opening = find_opening(ctx, poll)?.ok_or(Error::NotFound)?;
    Ok(opening.log_key().or_corrupt("openings.opening")?)
}

fn parse_credential_list(list: &str, column: &'static str) -> Result<CredentialList> {
    let (list, faults) = CredentialList::parse(list.as_bytes());
    if faults.is_empty() {
        Ok(list)
    } else {
        Err(InternalError::Corrupt { column, cause: "not a valid list of credentials".into() }
            .into())
    }
}

/// Builds the two credential lists: one weighted by people and one by area. They are sorted by
/// credential, because the order of the roll would reveal which credential belongs to which voter.
fn build_credential_lists(ctx: &mut Context<'_>, poll: &PollId) -> Result<[Vec<u8>; 2]> {
    let mut entries: Vec<(String, Encoding, u64)> = Vec::new();
    for (point, area) in voter::credentials_and_areas(ctx.conn, poll)? {
        let text = point.ok_or(Refusal::PointsMissing)?;
        let point = text.parse().or_internal("a credential that is no point")?;
        let area = u64::try_from(area)?;
        entries.push((text, point, area));
    }
    entries.sort();

    let build_weighted_list = |weight: fn(u64) -> u64| {
        let entries: Vec<(Encoding, u64)> =
            entries.iter().map(|(_, point, area)| (*point, weight(*area))).collect();
        CredentialList::to_json(&entries).or_corrupt("openings.people")
    };
    Ok([build_weighted_list(|_| 1)?, build_weighted_list(|area| area)?])
}

fn validate_cosigners(input: &[(String, String)]) -> Result<Vec<Cosigner>> {
    let refuse = |reason| Refusal::Field { field: "cosigners", reason };
    if input.len() > MAX_COSIGNERS {
        return Err(refuse(FieldError::Long).into());
    }

    let parse_cosigner = |(name, key): &(String, String)| -> Result<Cosigner> {
        let key = serde_json::from_value::<VerifyingKey>(key.clone().into())
            .map_err(|_| refuse(FieldError::Unknown))?;
        Ok(Cosigner { name: fields::line("cosigners", name, MAX_NAME_LEN)?, key })
    };
    input.iter().map(parse_cosigner).collect()
}

fn into_string(bytes: Vec<u8>) -> Result<String> {
    Ok(String::from_utf8(bytes).or_corrupt("openings")?)
}

/// Computes the voter list that the opening needs, with credentials from the service. Returns
/// `None` if the voters are already frozen.
///
/// A long list is written before the opening, so missing trustees are reported here.
pub fn prepare_missing_voters(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    uses_service_key: Option<bool>,
) -> Result<Option<PreparedVoterList>> {
    if voter::find_voter_list(ctx.conn, &poll.row.id)?.is_some() {
        return Ok(None);
    }

    poll.check_is_in(Phase::Announced)?;
    if !needs_service_key(ctx, poll, uses_service_key)? {
        load_trustee_list(ctx, &poll.row.id)?;
    }
    voters::prepare_list(ctx, access, poll, CredentialSource::Service { reason: None }).map(Some)
}

fn needs_service_key(ctx: &mut Context<'_>, poll: &Poll, choice: Option<bool>) -> Result<bool> {
    let has_trustees = trustee::find_ceremony(ctx.conn, &poll.row.id)?.is_some();
    Ok(choice.unwrap_or(poll.is_paper_only() && !has_trustees))
}

/// The text of `trustees.json`. Refused until the key ceremony is complete.
fn load_trustee_list(ctx: &mut Context<'_>, poll: &PollId) -> Result<String> {
    let ceremony = trustee::find_ceremony(ctx.conn, poll)?.ok_or(Refusal::TrusteesUnnamed)?;
    Ok(ceremony.list.ok_or(Refusal::TrusteesMissing)?)
}

/// Prepares the opening of an announced poll. This can be done only once. The poll opens
/// automatically at the announced time.
pub fn prepare(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    plan: &OpeningOptions,
) -> Result<Row> {
    let id = &poll.row.id;
    let announcement = poll.announcement().filter(|_| poll.phase() == Phase::Announced);
    let announcement = announcement.ok_or_else(|| poll.wrong_phase())?;
    if opening::is_prepared(ctx.conn, id)? {
        return Err(Refusal::OpeningPrepared.into());
    }

    let list = voter::find_voter_list(ctx.conn, id)?.ok_or(Refusal::VotersNotFrozen)?;
    if needs_service_key(ctx, poll, plan.uses_service_key)? {
        service_key::create(ctx, access, poll)?;
    }

    let trustees = load_trustee_list(ctx, id)?;
    let package = opening::get_package(ctx.conn, id)?;
    let package = Agenda::parse(package.as_bytes()).or_corrupt("announced_packages.package")?;
    let roll = rolls::open_part(ctx, access.community(), &list.roll_version_id, &poll.scope)?;
    let [people, area] = build_credential_lists(ctx, id)?;

    let opening = Opening {
        uuid: id.to_string(),
        origin: format!("{}/{id}", plan.host),
        credentials: Credentials {
            people: Digest::of(&people),
            area: Digest::of(&area),
            made_by: list.made_by,
        },
        trustees: Digest::of(trustees.as_bytes()),
        rules: poll.rules.digest(),
        package: announcement.package,
        masked_roll: roll.masked_digest,
        roll: roll.digest,
        keys: log::generate_keys(ctx, id)?,
        cosigners: validate_cosigners(&plan.cosigners)?,
        closing: Schedule {
            at: u64::try_from(announcement.closes)?,
            extend_until: plan.extend_until.map(u64::try_from).transpose()?,
        },
    };
    let election = build_election(id, &package, &trustees, &opening)?;

    let row = Row {
        poll_id: id.to_owned(),
        opening: into_string(opening.to_bytes().or_corrupt("openings.opening")?)?,
        phi: election.phi().to_owned(),
        election: into_string(
            json::to_canonical(election.parameters()).or_corrupt("openings.election")?,
        )?,
        trustees,
        prepared_by: access.caller().account.clone(),
        prepared_at: ctx.now,
    };
    let files = CredentialFiles { people: into_string(people)?, area: into_string(area)? };
    check(&row, &files, &opening, &election, &package, poll, &roll)?;

    // The audit knows only the rule set, and local law may allow less.
    if let Some(until) = plan.extend_until
        && poll.find_latest_lawful_end().is_none_or(|limit| until > limit)
    {
        return Err(extension_error(poll));
    }

    opening::add(ctx.conn, &row, &files)?;
    timer::set(ctx.conn, id, TimerAction::Open, announcement.opens)?;

    let details = [
        ("opening", Digest::of(row.opening.as_bytes()).to_string().into()),
        ("phi", row.phi.as_str().into()),
    ];
    audit::record_in_community(ctx, access, Action::OpeningPrepared, id, &details)?;
    Ok(row)
}

/// Builds the election parameters, which refer to the opening.
fn build_election(
    id: &PollId,
    package: &Agenda,
    trustees: &str,
    opening: &Opening,
) -> Result<Election> {
    let (trustees, faults) = Trustees::parse(trustees.as_bytes());
    let key = trustees
        .joint_key()
        .filter(|_| faults.is_empty())
        .or_inconsistent(id, "has trustees without a valid joint key")?;

    let parameters = Parameters {
        version: 1,
        description: package.text.clone(),
        name: package.title.clone(),
        group: "Ed25519".into(),
        public_key: key.encode(),
        questions: package.questions(),
        uuid: id.to_string(),
        administrator: None,
        credential_authority: Some(opening.authority().or_corrupt("openings.opening")?),
        language: None,
    };
    let bytes = json::to_canonical(&parameters).or_corrupt("openings.election")?;
    Ok(Election::parse(&bytes).or_internal("an announced package that is no election")?)
}

/// Builds the error for an invalid `extend_until`. The message states the latest end that the rules
/// allow.
fn extension_error(poll: &Poll) -> Error {
    let explanation = match poll.ends_at().zip(poll.find_latest_lawful_end()) {
        Some((ends, limit)) => polls::explain_latest_end(poll, ends, limit),
        None => Explanation {
            messages: [
                "按规则，这次投票不能延期；请不要填写 extend_until。".to_owned(),
                "The rules do not allow voting to be extended. Omit extend_until.".to_owned(),
            ],
            latest: None,
            fields: Vec::new(),
        },
    };

    Error::Explained(Refusal::ExtensionNotAllowed, Box::new(explanation))
}

/// Runs the same consistency checks as an audit, so that an inconsistent opening is never stored.
fn check(
    row: &Row,
    files: &CredentialFiles,
    opening: &Opening,
    election: &Election,
    package: &Agenda,
    poll: &Poll,
    roll: &rolls::StoredRoll,
) -> Result<()> {
    let areas: Vec<u64> = roll.masked.voters.iter().map(|voter| voter.area).collect();
    let people = parse_credential_list(&files.people, "openings.people")?;
    let area = parse_credential_list(&files.area, "openings.area")?;
    let faults = opening.faults(&Materials {
        election,
        trustees: Digest::of(row.trustees.as_bytes()),
        rules: poll.rules.digest(),
        package: package.digest().or_corrupt("announced_packages.package")?,
        masked_roll: roll.masked_digest,
        areas: &areas,
        people: (&people, Digest::of(files.people.as_bytes())),
        area: (&area, Digest::of(files.area.as_bytes())),
    });

    use yepiao_election::log::opening::OpeningFault;
    // Mistakes in the chair's input cause a refusal. Any other fault is an internal error.
    match faults.first() {
        None => {}
        Some(OpeningFault::Schedule) => return Err(extension_error(poll)),
        Some(OpeningFault::CosignerName { .. } | OpeningFault::SameKey) => {
            return Err(Refusal::Field { field: "cosigners", reason: FieldError::Unknown }.into());
        }
        Some(OpeningFault::Origin) => return Err(Refusal::NoWebOrigin.into()),
        Some(_) => {
            return Err(inconsistent(poll, "has an opening that does not match its record"));
        }
    }

    let rule = poll.rules.rules().extension.value;
    opening.check_extension(rule, package.has_election()).map_err(|_| extension_error(poll))?;
    if !package.faults(opening, &poll.rules, election.parameters()).is_empty() {
        return Err(inconsistent(poll, "has an opening that does not match its package"));
    }
    Ok(())
}
