//! Lets an owner sign a petition by phone, check their signature, or withdraw it.

use std::net::IpAddr;

use yepiao_assembly::list::Way;
use yepiao_assembly::spelling::flat;

use crate::base::prelude::*;
use crate::governance::lists::lines::{Evidence, PetitionNote, RankedLine};
use crate::governance::lists::voters::Electorate;
use crate::governance::petitions::directory::PhoneDirectory;
use crate::governance::petitions::proof::{self, Claimant};
use crate::governance::petitions::{Petition, signatures};
use crate::owners::claimed_identity::{ClaimedIdentity, OwnerContact};
use crate::owners::pass;
use crate::owners::rolls::lookup::VoterCriteria;

/// A person who has entered the correct SMS code for one petition.
#[derive(Serialize, Deserialize)]
pub enum Signer {
    /// A voter on the petition's roll: their key, and the note for their lines.
    OnRoll { key: String, note: PetitionNote },
    /// A signer without a roll: the self-declared details, and the phone number that received the
    /// code.
    Stated { phone: Zeroizing<String>, unit: UnitAddress, name: Zeroizing<String>, area: u64 },
}

impl Signer {
    fn key(&self, ctx: &Context<'_>, petition: &Petition) -> String {
        match self {
            Self::OnRoll { key, .. } => key.clone(),
            Self::Stated { phone, .. } => proof::derive_signer_key(ctx, &petition.row.id, phone),
        }
    }

    /// Whether this signer's phone was already used to sign for a different flat. Without a roll,
    /// each phone can sign only once.
    pub fn has_signed_for_other_flat(&self, line: &RankedLine) -> bool {
        let Self::Stated { unit, .. } = self else { return false };
        signatures::is_signature(line)
            && line.content.units.iter().all(|signed| flat::to_key(signed) != flat::to_key(unit))
    }

    fn note(&self) -> Option<PetitionNote> {
        match self {
            Self::OnRoll { note, .. } => Some(note.clone()),
            Self::Stated { .. } => None,
        }
    }
}

/// A petition has its own passes. The community's general pass is not accepted, because its code
/// goes to a phone number that staff can change. An in-person check would likewise let a witness
/// find out who has signed, so owners without SMS sign on paper or on the initiator's screen.
fn pass_scope(petition: &Petition) -> String {
    format!("petition|{}", petition.row.id)
}

/// The code's subject for an owner on the petition's roll. It can safely depend on the roll,
/// because no response reveals a petition's rate limits.
fn to_owner_subject(
    petition: &Petition,
    identity: &ClaimedIdentity,
    found: Option<&OwnerContact>,
) -> String {
    found.map_or_else(
        || identity.subject(&petition.row.id),
        |(owner, _)| format!("{}|{}", petition.row.id, owner.code_subject()),
    )
}

fn to_phone_subject(petition: &Petition, phone: &str) -> String {
    format!("{}|{phone}", petition.row.id)
}

/// Sends an SMS code to the number that the owner had when the petition began, and returns the
/// challenge. This also works after the petition has ended, so that owners can check whether
/// somebody signed for them.
pub fn send_code(
    ctx: &mut Context<'_>,
    petition: &Petition,
    claimant: &Claimant,
    address: Option<IpAddr>,
) -> Result<Zeroizing<String>> {
    petition.check_not_erased()?;
    let community = &petition.row.community_id;
    let identity = claimant.identity.validate()?;

    if !petition.has_roll() {
        let phone = claimant.parse_declared_phone()?;
        claimant.validate_declared_area(Some(petition.entitled().area))?;
        let subject = to_phone_subject(petition, &phone);
        return proof::send_code_to_typed_number(ctx, community, &subject, &phone, address);
    }

    let found = PhoneDirectory::open(ctx, petition)?.find_owner(ctx, community, &identity)?;
    let subject = to_owner_subject(petition, &identity, found.as_ref());
    let phone = found.and_then(|(_, phone)| phone);
    proof::send_code(ctx, community, &subject, phone.as_deref().map(String::as_str))
}

/// Checks the code, and returns a pass with its expiry time. A refusal is returned inside `Ok`, so
/// that the transaction commits and the attempt is counted.
pub fn issue_pass(
    ctx: &mut Context<'_>,
    petition: &Petition,
    claimant: &Claimant,
    challenge: &str,
    code: &str,
) -> Result<Result<(Zeroizing<String>, Timestamp), Refusal>> {
    let community = &petition.row.community_id;
    let identity = claimant.identity.validate()?;

    let signer = if petition.has_roll() {
        let directory = PhoneDirectory::open(ctx, petition)?;
        let found = directory.find_owner(ctx, community, &identity)?;
        let subject = to_owner_subject(petition, &identity, found.as_ref());
        if let Err(refusal) = proof::check_code(ctx, community, &subject, challenge, code)? {
            return Ok(Err(refusal));
        }

        // No code is sent without a phone number, so a matching code must be a guess.
        let Some((owner, Some(_))) = found else { return Ok(Err(Refusal::PetitionCodeWrong)) };
        let electorate =
            Electorate::look_up(ctx, &petition.list, VoterCriteria::Holder(&owner.holder))?;
        let key = electorate.find_owner(&owner).ok_or(Refusal::NotOnList)?.1.key.clone();
        Signer::OnRoll {
            key,
            note: signatures::build_note(
                &identity,
                directory.has_changed_phone_number(ctx, &owner)?,
            ),
        }
    } else {
        let phone = claimant.parse_declared_phone()?;
        if let Err(refusal) =
            proof::check_code(ctx, community, &to_phone_subject(petition, &phone), challenge, code)?
        {
            return Ok(Err(refusal));
        }

        let area = claimant.validate_declared_area(Some(petition.entitled().area))?;
        Signer::Stated { phone, unit: identity.unit, name: identity.name, area }
    };

    let until = ctx.now + pass::PASS_TTL;
    Ok(Ok((pass::write_pass(ctx, &pass_scope(petition), &signer, until)?, until)))
}

pub fn authenticate_signer(ctx: &Context<'_>, petition: &Petition, pass: &str) -> Result<Signer> {
    pass::read_pass(ctx, &pass_scope(petition), pass)
}

/// The signer's latest signature or withdrawal, whoever entered it.
pub fn find_own_response(
    ctx: &mut Context<'_>,
    petition: &Petition,
    signer: &Signer,
) -> Result<Option<RankedLine>> {
    let key = signer.key(ctx, petition);
    signatures::find_latest_response(ctx, petition, &key)
}

pub fn sign_petition(
    ctx: &mut Context<'_>,
    petition: &mut Petition,
    signer: &Signer,
) -> Result<()> {
    let electorate;
    let declared_voter;
    let voter = match signer {
        Signer::OnRoll { key, .. } => {
            electorate = Electorate::look_up(ctx, &petition.list, VoterCriteria::Voter(key))?;
            electorate.find_by_key(key).ok_or(Refusal::NotOnList)?.1
        }
        Signer::Stated { phone, unit, name, area } => {
            let identity = ClaimedIdentity { unit: unit.clone(), name: name.clone() };
            declared_voter =
                proof::build_declared_voter(ctx, &petition.row.id, phone, &identity, *area);
            &declared_voter
        }
    };

    petition.lock_if_open(ctx)?;
    let note = signer.note();
    let is_new =
        signatures::add_signature(ctx, petition, voter, Way::Phone, Evidence::default(), note)?;
    if !is_new
        && find_own_response(ctx, petition, signer)?
            .is_some_and(|line| signer.has_signed_for_other_flat(&line))
    {
        return Err(Refusal::PhoneHasSigned.into());
    }
    Ok(())
}

/// Withdraws the signer's signature, even if the initiator entered it.
pub fn withdraw_signature(
    ctx: &mut Context<'_>,
    petition: &mut Petition,
    signer: &Signer,
) -> Result<()> {
    petition.lock_if_open(ctx)?;
    match find_own_response(ctx, petition, signer)?.filter(signatures::is_signature) {
        Some(signature) => {
            signatures::withdraw_signature(ctx, petition, &signature, Way::Phone, signer.note())
        }
        None => Ok(()),
    }
}
