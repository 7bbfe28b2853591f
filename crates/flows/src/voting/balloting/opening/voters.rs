//! The voters of a poll and their credentials. This module freezes the roll; an external authority
//! or the service then generates the credentials.
//!
//! Whoever generates the credentials could vote in place of owners who do not vote (protocol.md
//! Part I section 11). The choice is therefore made once, and the meeting notice states it. With
//! an authority, the service never has a private credential: it exports the voter list and imports
//! public credentials. If the service generates them, the vault encrypts them, each use is in the
//! audit log, and they are deleted when the poll is final or cancelled.

use rayon::prelude::*;
use yepiao_assembly::message::phone::takes_sms;
use yepiao_crypto::group::Point;
use yepiao_election::credential::PrivateCredential;
use yepiao_election::log::opening::Maker as CredentialMaker;
use yepiao_election::participants::registrar::{self, Points, PointsFault, Voters};
use yepiao_election::roll::MaskedVoter;
use yepiao_store::voting::opening;
use yepiao_store::voting::voter::{self, Voter, VoterList};
use yepiao_store::{StoreError, TextEnum};

use crate::owners::phone_changes;
use crate::voting::balloting::late_owners;
use crate::voting::balloting::opening::{slip_origins, slips};
use crate::voting::convening::prelude::*;

/// The column that stores the encrypted private credential.
const CREDENTIAL_COLUMN: &str = "poll_voters.credential";
const PHONE_COLUMN: &str = "poll_voters.phone";
/// Maximum length of the reason for letting the service generate the credentials, in characters.
const MAX_REASON_LEN: usize = 400;
/// Number of voters written per transaction. Larger batches would block other writers.
const BATCH_SIZE: usize = 1000;
/// An unfinished list counts as abandoned if nothing has been written to it for this long.
const ABANDON_AFTER: TimeDelta = TimeDelta::seconds(15);

/// A filter for voters. If no field is set, it matches all voters.
#[derive(Debug, Clone, Default)]
pub struct VoterFilter {
    /// Selects only the voters in this building.
    pub building: Option<String>,
    /// Selects only the voters in this stairwell.
    pub stair: Option<String>,
    /// Selects only the voter who has this number on the roll.
    pub number: Option<i64>,
    /// Selects only the voters with these numbers, unless it is empty.
    pub numbers: BTreeSet<i64>,
}

impl VoterFilter {
    /// Whether the filter selects this voter.
    pub fn matches(&self, voter: &Voter) -> bool {
        self.building.as_ref().is_none_or(|building| *building == voter.building)
            && self.stair.as_ref().is_none_or(|stair| *stair == voter.stair)
            && self.number.is_none_or(|number| number == voter.number)
            && (self.numbers.is_empty() || self.numbers.contains(&voter.number))
    }

    /// Returns the refusal to use when the filter matches no voter. The refusal names the most
    /// specific field that is set.
    pub(crate) fn no_match_refusal(&self) -> Refusal {
        let field = match (self.number, &self.stair) {
            (Some(_), _) => "number",
            _ if !self.numbers.is_empty() => "numbers",
            (None, Some(_)) => "stair",
            (None, None) => "building",
        };
        Refusal::Field { field, reason: FieldError::Unknown }
    }
}

/// Who generates the credentials.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CredentialSource {
    /// The credential authority generates them on a separate machine, outside the service.
    Authority,
    /// The service generates them itself.
    Service {
        /// An optional note on why, which only staff see.
        reason: Option<String>,
    },
}

/// A frozen voter list, with the number of voters who still need a credential.
pub struct FrozenVoters {
    /// Which version of the roll was frozen, by whom and when.
    pub list: VoterList,
    pub voters: i64,
    pub no_credential_count: i64,
}

pub fn find_frozen_list(ctx: &mut Context<'_>, poll: &PollId) -> Result<Option<FrozenVoters>> {
    let Some(list) = voter::find_voter_list(ctx.conn, poll)? else { return Ok(None) };
    let (voters, waiting) = voter::count(ctx.conn, poll)?;
    Ok(Some(FrozenVoters { list, voters, no_credential_count: waiting }))
}

/// Counts the voters whose phone number staff added or changed shortly before the list was frozen.
/// The count is public, because whoever holds such a number receives the voter's codes.
pub fn count_changed_phones(ctx: &mut Context<'_>, poll: &PollId) -> Result<i64> {
    Ok(voter::find_voter_list(ctx.conn, poll)?.map_or(0, |list| list.changed_phones))
}

/// A voter list that is computed, but not written yet.
pub struct PreparedVoterList {
    list: VoterList,
    voters: Vec<Voter>,
}

impl PreparedVoterList {
    /// Number of [`write_batch`] transactions needed before [`freeze`]. 0 if [`freeze`] can write
    /// everything itself.
    pub const fn batch_count(&self) -> usize {
        if self.voters.len() > BATCH_SIZE { self.voters.len().div_ceil(BATCH_SIZE) } else { 0 }
    }
}

/// Computes the voter list from the announced roll, with credentials if the service generates them.
/// This takes seconds for tens of thousands of voters, so it is kept separate from writing to the
/// database.
pub fn prepare_list(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    source: CredentialSource,
) -> Result<PreparedVoterList> {
    poll.check_is_in(Phase::Announced)?;
    let id = &poll.row.id;
    if voter::find_voter_list(ctx.conn, id)?.is_some() {
        return Err(Refusal::VotersFrozen.into());
    }

    let (made_by, reason) = match source {
        CredentialSource::Authority => {
            // An authority would print slips.
            poll.check_uses_slips()?;
            (CredentialMaker::Authority, None)
        }
        CredentialSource::Service { reason } => {
            let reason = reason.map(|reason| fields::line("because", &reason, MAX_REASON_LEN));
            (CredentialMaker::Service, Some(reason.transpose()?.unwrap_or_default()))
        }
    };

    let version =
        poll.row.roll_version_id.clone().or_inconsistent(poll, "is announced but has no roll")?;
    let stored = rolls::open_part(ctx, access.community(), &version, &poll.scope)?;
    if poll.course.roll().is_none_or(|roll| roll.digest != stored.digest) {
        return Err(inconsistent(poll, "has a different roll from the announced one"));
    }

    let total = stored.roll.total();
    let (mut voters, changed_phones) = build_voter_rows(ctx, poll, &stored)?;
    let list = VoterList {
        poll_id: id.to_owned(),
        roll_version_id: version,
        made_by: made_by.to_owned(),
        because: reason,
        frozen_by: access.caller().account.clone(),
        frozen_at: ctx.now,
        people: i64::try_from(total.people)?,
        area: i64::try_from(total.area)?,
        complete: false,
        changed_phones,
    };
    drop(stored);

    if list.made_by == CredentialMaker::Service {
        generate_credentials(ctx, id, &mut voters)?;
    }
    Ok(PreparedVoterList { list, voters })
}

/// Starts writing the list. It stays hidden until [`freeze`].
fn begin(ctx: &mut Context<'_>, poll: &Poll, prepared: &PreparedVoterList) -> Result<()> {
    poll.check_is_in(Phase::Announced)?;
    if voter::find_voter_list(ctx.conn, &poll.row.id)?.is_some() {
        return Err(Refusal::VotersFrozen.into());
    }
    if poll.row.roll_version_id.as_ref() != Some(&prepared.list.roll_version_id) {
        return Err(Refusal::Stale.into());
    }
    if voter::is_being_written(ctx.conn, &poll.row.id)? {
        return Err(StoreError::Busy.into());
    }
    Ok(voter::freeze(ctx.conn, &prepared.list)?)
}

/// Inserts these voters and issues a slip to each.
fn write(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    voters: &[Voter],
) -> Result<()> {
    voter::add(ctx.conn, voters)?;
    slips::issue_initial_slips(ctx, access, &poll.row.id, voters.iter().map(|row| row.number))
}

/// Writes one batch of a long voter list. Batches are numbered from 0.
pub fn write_batch(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    prepared: &PreparedVoterList,
    batch: usize,
) -> Result<()> {
    if batch == 0 {
        begin(ctx, poll, prepared)?;
    } else if !voter::record_heartbeat(ctx.conn, &poll.row.id, ctx.now)? {
        return Err(StoreError::Busy.into());
    }
    write(ctx, access, poll, prepared.voters.chunks(BATCH_SIZE).nth(batch).unwrap_or_default())
}

/// Freezes the prepared voter list of the announced roll, and issues a slip to each voter.
pub fn freeze(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    prepared: &PreparedVoterList,
) -> Result<FrozenVoters> {
    let id = &poll.row.id;
    if prepared.batch_count() == 0 {
        begin(ctx, poll, prepared)?;
        write(ctx, access, poll, &prepared.voters)?;
    }

    poll.check_is_in(Phase::Announced)?;
    if !voter::mark_complete(ctx.conn, id, ctx.now)? {
        return Err(StoreError::Busy.into());
    }

    let details = [
        ("made_by", prepared.list.made_by.as_str().into()),
        ("voters", prepared.voters.len().into()),
    ];
    audit::record_in_community(ctx, access, Action::VotersFrozen, id, &details)?;
    find_frozen_list(ctx, id)?.or_inconsistent(id, "has no voter list")
}

/// Finds a poll whose list was left unfinished because the program was stopped.
pub fn find_abandoned_list(ctx: &mut Context<'_>) -> Result<Option<PollId>> {
    Ok(voter::find_abandoned_list(ctx.conn, ctx.now - ABANDON_AFTER)?)
}

/// Deletes one batch of voters from an abandoned list. Deletes the list itself when no voters are
/// left.
pub fn roll_back_batch(ctx: &mut Context<'_>, poll: &PollId) -> Result<()> {
    let limit = i64::try_from(BATCH_SIZE).unwrap_or(i64::MAX);
    Ok(voter::delete_abandoned_batch(ctx.conn, poll, limit)?)
}

/// Builds the voter rows from a roll, without credentials. Also counts the voters whose phone
/// number staff changed recently.
fn build_voter_rows(
    ctx: &mut Context<'_>,
    poll: &Poll,
    stored: &rolls::StoredRoll,
) -> Result<(Vec<Voter>, i64)> {
    let mut rows = Vec::with_capacity(stored.roll.voters().len());
    let positions = stored.roll.voters().iter().flat_map(|voter| &voter.holders);
    let all_holders: Vec<OwnerId> =
        positions.filter_map(|index| stored.holder_key(*index)).cloned().collect();

    let mut phones = BTreeMap::new();
    for (holder, number) in rolls::load_sms_numbers(ctx, &poll.row.community_id, &all_holders)? {
        if let Some(number) = number? {
            phones.insert(holder, number);
        }
    }

    let since = ctx.now - phone_changes::MARKED_FOR;
    let changes = phone_changes::list_changes_since(ctx, &poll.row.community_id, since)?;
    let mut changed_count = 0_i64;
    let shown_names = late_owners::list_shown_names(ctx, poll, &stored.roll)?;

    for (voter, masked) in stored.roll.voters().iter().zip(&stored.masked.voters) {
        let address =
            delivery_address(masked).or_inconsistent(poll, "has a voter without a unit")?;
        let holders: Vec<&OwnerId> =
            voter.holders.iter().filter_map(|index| stored.holder_key(*index)).collect();
        let id: VoterId = ctx.new_id();
        let location = StorageLocation(PHONE_COLUMN, &id);
        let phone = match holders.iter().find_map(|holder| phones.get(*holder)) {
            Some(phone) => Some(ctx.vault.seal(ctx.rng, location, phone.as_bytes())?),
            None => None,
        };

        // Check every co-owner, because removing one owner's number redirects the codes to the
        // next.
        let is_changed =
            phone.is_some() && holders.iter().any(|holder| changes.contains_key(*holder));
        changed_count = changed_count.saturating_add(i64::from(is_changed));

        let others = masked.units.iter().filter(|unit| unit.counts && unit.address != *address);
        let other_units: Vec<_> = others.map(|unit| &unit.address).collect();
        rows.push(Voter {
            id,
            phone,
            poll_id: poll.row.id.clone(),
            number: voter.number.into(),
            area: i64::try_from(voter.area)?,
            building: address.building.clone(),
            stair: address.stair.clone(),
            room: address.room.clone(),
            masked_name: shown_names.get(&voter.number).unwrap_or(&masked.name).clone(),
            holders: column::to_json("poll_voters.holders", &holders)?,
            other_units: column::to_json("poll_voters.other_units", &other_units)?,
            point: None,
            credential: None,
        });
    }

    Ok((rows, changed_count))
}

/// The voter's phone number as frozen in the list, if it can receive SMS. A number corrected later
/// cannot be used to vote.
pub fn phone(ctx: &Context<'_>, voter: &Voter) -> Result<Option<Zeroizing<String>>, InternalError> {
    let sealed = voter.phone.as_ref();
    let number = sealed
        .map(|sealed| ctx.vault.open_text(StorageLocation(PHONE_COLUMN, &voter.id), sealed))
        .transpose()?;
    // Lists frozen by earlier releases of the service may contain landline numbers.
    Ok(number.filter(|number| takes_sms(number)))
}

/// The voter's private credential, if the service generated it and has not deleted it. The caller
/// must record this use in the audit log.
pub fn credential(ctx: &Context<'_>, voter: &Voter) -> Result<Option<Zeroizing<String>>> {
    let sealed = voter.credential.as_ref();
    Ok(sealed
        .map(|sealed| ctx.vault.open_text(StorageLocation(CREDENTIAL_COLUMN, &voter.id), sealed))
        .transpose()?)
}

/// The unit to which a voter's slip is delivered: their first unit with voting rights, ordered by
/// building, stairwell and room.
fn delivery_address(voter: &MaskedVoter) -> Option<&UnitAddress> {
    let first = voter.units.iter().find(|unit| unit.counts).or_else(|| voter.units.first())?;
    Some(&first.address)
}

fn generate_credentials(ctx: &mut Context<'_>, poll: &PollId, voters: &mut [Voter]) -> Result<()> {
    let secrets: Vec<PrivateCredential> =
        voters.iter().map(|_| PrivateCredential::random(ctx.rng)).collect();
    let point = |secret: &PrivateCredential| {
        Point::generator_times(&secret.secret(poll)).encode().to_string()
    };
    let points: Vec<String> = secrets.par_iter().map(point).collect();

    for ((row, secret), point) in voters.iter_mut().zip(&secrets).zip(points) {
        let location = StorageLocation(CREDENTIAL_COLUMN, &row.id);
        row.credential = Some(ctx.vault.seal(ctx.rng, location, secret.expose().as_bytes())?);
        row.point = Some(point);
    }
    Ok(())
}

/// Refuses unless an authority generates the poll's credentials.
fn check_has_registrar(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    let list = voter::find_voter_list(ctx.conn, &poll.row.id)?.ok_or(Refusal::VotersNotFrozen)?;
    if list.made_by == CredentialMaker::Authority {
        Ok(())
    } else {
        Err(Refusal::MadeByService.into())
    }
}

/// Exports `voters.json` for the credential authority: the voters who get a credential, with their
/// slips' serials. It can be exported again after slips are replaced. `weborigin` is the origin of
/// the slips' links, `https://host[:port]`.
pub fn export_voter_list(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    weborigin: &str,
) -> Result<String> {
    check_has_registrar(ctx, poll)?;

    let serials = slips::serials_by_voter(ctx, &poll.row.id)?;
    let mut voters = Vec::new();
    for row in voter::all(ctx.conn, &poll.row.id)? {
        // Skip voters whose slip was voided without a replacement, because that slip must not be
        // printed again.
        let Some(serial) = serials.get(&row.number).copied() else { continue };
        let area = u64::try_from(row.area)?;
        voters.push(registrar::Voter {
            name: row.masked_name.clone(),
            room: to_address(&row).to_string(),
            serial,
            voter: row.id.into(),
            weight: Weight { people: 1, area },
        });
    }

    let document = Voters::new(poll.row.id.to_string(), weborigin.to_owned(), voters)
        .map_err(|_| Refusal::NoWebOrigin)?;
    let bytes = document.to_bytes().or_corrupt("voters.json")?;

    slip_origins::record(ctx, &poll.row.id, weborigin)?;
    let details = [("voters", document.voters.len().into())];
    audit::record_in_community(ctx, access, Action::VotersExported, &poll.row.id, &details)?;
    Ok(String::from_utf8(bytes).or_corrupt("voters.json")?)
}

/// The flat to which the voter's slip is delivered.
pub fn to_address(row: &Voter) -> UnitAddress {
    UnitAddress { building: row.building.clone(), stair: row.stair.clone(), room: row.room.clone() }
}

/// Imports the authority's public credentials. Replaces earlier ones.
pub fn import(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    points: &Points,
) -> Result<FrozenVoters> {
    poll.check_is_in(Phase::Announced)?;
    check_has_registrar(ctx, poll)?;
    let id = &poll.row.id;
    if opening::is_prepared(ctx.conn, id)? {
        return Err(Refusal::OpeningPrepared.into());
    }

    let voters = voter::all(ctx.conn, id)?;
    points.check(id, voters.iter().map(|row| row.id.as_str())).map_err(to_field_error)?;

    voter::clear_credentials(ctx.conn, id)?;
    for entry in &points.points {
        voter::set_credential(ctx.conn, id, &VoterId::new(&entry.voter), &entry.point.to_string())?;
    }

    let details = [("points", points.points.len().into())];
    audit::record_in_community(ctx, access, Action::PointsImported, id, &details)?;
    find_frozen_list(ctx, id)?.or_inconsistent(id, "has no voter list")
}

/// Converts an error in the imported file to a field error with a JSON pointer into the request.
fn to_field_error(fault: PointsFault) -> Error {
    let (pointer, code, messages) = match fault {
        PointsFault::Format => {
            ("/format".into(), "format", ["不是 points.json", "this is not a points.json file"])
        }
        PointsFault::Uuid => {
            ("/uuid".into(), "other_poll", ["是另一次表决的", "this file belongs to another poll"])
        }
        PointsFault::Count { .. } => (
            "/points".into(),
            "count",
            ["人数与名册不符", "the number of credentials does not match the number of voters"],
        ),
        PointsFault::Voter(index) => (
            format!("/points/{index}/voter"),
            "voter",
            ["名册里没有，或者重复", "this voter is unknown or listed twice"],
        ),
        PointsFault::Twice(index) => (
            format!("/points/{index}/point"),
            "twice",
            ["与前面的重复", "this duplicates an earlier credential"],
        ),
        PointsFault::Point(index) => (
            format!("/points/{index}/point"),
            "point",
            ["不是资格码的公开部分", "this is not a valid credential"],
        ),
    };
    Error::field(pointer, code, messages)
}
