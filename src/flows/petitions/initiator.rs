//! What the initiator of a petition does: come back to it, enter signatures from paper and from the door, and hand it in.
//!
//! The initiator is whoever has the phone with which the petition was opened. So there is no secret link that could be lost, or
//! passed on to the neighbours by mistake, and no change of the roll makes somebody else the initiator.

use std::collections::HashMap;

use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use crate::assembly::list::Way;
use crate::assembly::message::set::Decision;
use crate::assembly::roll_import::typed;
use crate::election::time::{DAY_MS, HOUR_MS};
use crate::flows::doors::visits::check_signature;
use crate::flows::lists::lines::{Evidence, ReviewedLine};
use crate::flows::lists::voters::{Electorate, ListVoter};
use crate::flows::lists::{steps, trace};
use crate::flows::messages::{self, NewMessage, Topic};
use crate::flows::petitions::directory::Directory;
use crate::flows::petitions::opening::OPEN_DAYS;
use crate::flows::petitions::proof::{self, Claimant};
use crate::flows::petitions::{self, Petition, signatures};
use crate::flows::{Context, Error, Refusal, Result, communities, owners};
use crate::store::named_list::StoredState;
use crate::store::petition::{self, PetitionRow};
use crate::store::{Millis, account};

/// How long the pass of an initiator who comes back is valid: a day at the doors. It may be on a borrowed computer.
const PASS_TTL_MS: Millis = 12 * HOUR_MS;
/// For how many days the pass from the opening is valid: while the petition can run, and a month to print its table.
const OPENING_PASS_DAYS: u16 = OPEN_DAYS + 30;

/// The keyed digest of a phone that has got a code.
#[derive(Serialize, Deserialize)]
pub(crate) struct Initiator(String);

impl Initiator {
    pub(super) fn from_phone(ctx: &Context<'_>, community: &str, phone: &str) -> Self {
        Self(ctx.vault.keyed_digest("petition_initiator", &[community, phone]))
    }

    pub(super) fn digest(&self) -> &str {
        &self.0
    }

    pub(super) fn has_opened(&self, row: &PetitionRow) -> bool {
        row.initiator.as_deref() == Some(self.digest())
    }

    /// Returns a pass, and the time at which it ends.
    pub(crate) fn write_pass(&self, ctx: &Context<'_>, community: &str) -> Result<(Zeroizing<String>, Millis)> {
        let until = ctx.now.saturating_add(PASS_TTL_MS);
        Ok((owners::write_pass(ctx, &pass_scope(community), self, until)?, until))
    }

    /// Like [`Self::write_pass`], for the browser that has opened a petition. Anybody can use up a phone's codes, so handing in must
    /// not need another one.
    pub(crate) fn write_opening_pass(&self, ctx: &Context<'_>, community: &str) -> Result<(Zeroizing<String>, Millis)> {
        let until = ctx.now.saturating_add(DAY_MS.saturating_mul(OPENING_PASS_DAYS.into()));
        Ok((owners::write_pass(ctx, &pass_scope(community), self, until)?, until))
    }
}

fn pass_scope(community: &str) -> String {
    format!("initiator|{community}")
}

/// Sends a code if this phone has opened a petition, and returns its challenge. The reply is the same if it has not.
pub(crate) fn send_code(ctx: &mut Context<'_>, community: &str, phone: &str) -> Result<Zeroizing<String>> {
    communities::load_public(ctx, community)?;
    let phone = proof::parse_phone(phone)?;
    let initiator = Initiator::from_phone(ctx, community, &phone);
    let is_known = petition::list_by_community(ctx.conn, community)?.iter().any(|row| initiator.has_opened(row));
    proof::send_code(ctx, community, initiator.digest(), is_known.then_some(phone.as_str()))
}

/// Checks the code of a phone. A refusal is returned inside `Ok`, so that the transaction commits and the attempt is counted.
pub(crate) fn prove(
    ctx: &mut Context<'_>,
    community: &str,
    phone: &str,
    code: (&str, &str),
) -> Result<Result<Initiator, Refusal>> {
    let initiator = Initiator::from_phone(ctx, community, &proof::parse_phone(phone)?);
    let checked = proof::check_code(ctx, community, initiator.digest(), code)?;
    Ok(checked.map(|()| initiator))
}

/// The petitions of whoever has this pass, newest first.
pub(crate) fn list(ctx: &mut Context<'_>, community: &str, pass: &str) -> Result<Vec<Petition>> {
    let initiator: Initiator = owners::read_pass(ctx, &pass_scope(community), pass)?;
    let rows = petition::list_by_community(ctx.conn, community)?.into_iter().filter(|row| initiator.has_opened(row)).collect();
    petitions::load_newest(ctx, rows)
}

/// Loads a petition for its initiator. The functions below take what this returns.
pub(crate) fn load(ctx: &mut Context<'_>, community: &str, id: &str, pass: &str) -> Result<Petition> {
    let initiator: Initiator = owners::read_pass(ctx, &pass_scope(community), pass)?;
    Some(petitions::load(ctx, community, id)?).filter(|petition| initiator.has_opened(&petition.row)).ok_or(Error::NotFound)
}

/// The name of each supervisor who has read the names, and when they last did.
pub(crate) fn list_readers(ctx: &mut Context<'_>, petition: &Petition) -> Result<Vec<(String, Millis)>> {
    let readings = petition::list_readings(ctx.conn, &petition.row.id)?;
    let accounts: Vec<&str> = readings.iter().map(|(account, _)| account.as_str()).collect();
    let names: HashMap<String, String> = account::names(ctx.conn, &accounts)?.into_iter().collect();
    Ok(readings.iter().map(|(account, at)| (names.get(account).cloned().unwrap_or_default(), *at)).collect())
}

/// Whether an owner with a phone hears of a signature that the initiator enters.
pub(crate) fn tells_owner(ctx: &mut Context<'_>, petition: &Petition) -> Result<bool> {
    Ok(petition.has_roll() && trace::can_tell_owners(ctx)?)
}

/// Enters a signature: one that was drawn on the initiator's screen or, without `drawn`, one on a sheet that the initiator keeps.
/// Returns false if the owner has signed already.
pub(crate) fn enter(ctx: &mut Context<'_>, petition: &mut Petition, claimant: &Claimant, drawn: Option<String>) -> Result<bool> {
    petition.check_is_open(ctx.now)?;
    let identity = claimant.identity.validate()?;
    if let Some(path) = &drawn {
        check_signature("signature", path)?;
    }
    let way = if drawn.is_some() { Way::Door } else { Way::Paper };
    let evidence = Evidence { signature: drawn, ..Evidence::default() };
    if !petition.has_roll() {
        let flat = typed::full_address(&identity.unit).sort_key();
        let voter = proof::to_stated_voter(ctx, &petition.row.id, &flat, &identity, claimant.stated_area()?);
        petition.lock_open(ctx)?;
        let has_signed = signatures::list(ctx, petition)?.iter().any(|line| line.content.units == voter.units);
        return Ok(!has_signed && signatures::sign(ctx, petition, &voter, way, evidence)?);
    }
    let directory = Directory::open(ctx, petition)?;
    let owner = directory.find_owner(ctx, &petition.row.community_id, &identity)?.ok_or(Refusal::PetitionerUnknown)?;
    let electorate = Electorate::for_list(ctx, &petition.list)?;
    let (_, voter) = electorate.find_owner(&owner).ok_or(Refusal::PetitionerUnknown)?;
    petition.lock_open(ctx)?;
    let is_new = signatures::sign(ctx, petition, voter, way, evidence)?;
    if is_new {
        tell_owner(ctx, petition, &directory, voter)?;
    }
    Ok(is_new)
}

/// Tells each right holder that somebody entered their signature, so that a forged one is noticed.
fn tell_owner(ctx: &mut Context<'_>, petition: &Petition, directory: &Directory, voter: &ListVoter) -> Result<()> {
    let mut phones: Vec<&str> = voter.holders.iter().filter_map(|holder| directory.phone(holder)).collect();
    phones.sort_unstable();
    phones.dedup();
    let kind = Topic::Decision(Decision::LineEntered);
    for phone in phones {
        let new = NewMessage { kind, phone: Some(phone), values: &[], recipient: None, not_before: 0, expires_at: None };
        messages::queue_unlisted(ctx, &petition.row.community_id, &new)?;
    }
    Ok(())
}

/// Whether the initiator may take a signature out: one that they entered, or one that no roll has confirmed.
pub(crate) fn may_strike(petition: &Petition, signature: &ReviewedLine) -> bool {
    signature.content.way != Way::Phone || !petition.has_roll()
}

pub(crate) fn strike(ctx: &mut Context<'_>, petition: &mut Petition, id: &str) -> Result<()> {
    petition.lock_open(ctx)?;
    let signature = signatures::list(ctx, petition)?.into_iter().find(|line| line.row.id == id).ok_or(Error::NotFound)?;
    if !may_strike(petition, &signature) {
        return Err(Refusal::Forbidden.into());
    }
    signatures::withdraw(ctx, petition, &signature, Way::Paper)
}

/// Freezes a petition that has reached its threshold. From now on the committee sees its totals, and its date runs.
pub(crate) fn hand_in(ctx: &mut Context<'_>, petition: &mut Petition) -> Result<()> {
    petition.lock_open(ctx)?;
    let entitled = petition.entitled();
    if !petition.is_reached(signatures::count(ctx, petition)?, entitled)? {
        return Err(Refusal::PetitionShort.into());
    }
    let electorate =
        if petition.has_roll() { Electorate::for_list(ctx, &petition.list)? } else { collect_stated_voters(ctx, petition)? };
    steps::finish(ctx, &mut petition.list, &electorate)?;
    // The list has added its voters up, who without a roll are only the signers.
    petition.list.figures.entitled = Some(entitled);
    petition.list.save(ctx)?;
    petition.row.handed_in_at = Some(ctx.now);
    Ok(petition::mark_handed_in(ctx.conn, &petition.row.id, ctx.now)?)
}

/// The signers whose signatures count, and those who withdrew. The latter get no flat, because it may be that of a signer.
fn collect_stated_voters(ctx: &mut Context<'_>, petition: &Petition) -> Result<Electorate> {
    let mut voters: Vec<ListVoter> = signatures::list(ctx, petition)?.iter().map(signatures::to_voter).collect();
    let lines = signatures::list_last_lines(ctx, petition)?;
    let withdrawals = lines.iter().filter(|line| !signatures::is_signature(line));
    voters.extend(withdrawals.map(|line| ListVoter { units: Vec::new(), ..signatures::to_voter(line) }));
    Ok(Electorate::new(None, voters, petition.entitled()))
}

/// Gives a petition up. The committee never learns of it.
pub(crate) fn abandon(ctx: &mut Context<'_>, petition: &mut Petition) -> Result<()> {
    petition.lock_open(ctx)?;
    petition.list.row.state = StoredState::Cancelled;
    petition.list.row.ended_at = Some(ctx.now);
    petition.list.save(ctx)
}
