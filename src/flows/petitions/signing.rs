//! An owner signs a petition by phone, looks at their signature, or withdraws it.

use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use crate::assembly::list::Way;
use crate::election::roll::UnitAddress;
use crate::flows::claimed_identity::ClaimedIdentity;
use crate::flows::lists::lines::{Evidence, ReviewedLine};
use crate::flows::lists::voters::Electorate;
use crate::flows::owners::{self, Owner};
use crate::flows::petitions::directory::Directory;
use crate::flows::petitions::proof::{self, Claimant};
use crate::flows::petitions::{Petition, signatures};
use crate::flows::{Context, Refusal, Result};
use crate::store::Millis;

/// Somebody who has entered the code of one petition.
#[derive(Serialize, Deserialize)]
pub(crate) enum Signer {
    /// The key of a voter on the petition's roll.
    OnRoll(String),
    /// What somebody stated, and the phone that got their code.
    Stated { phone: Zeroizing<String>, unit: UnitAddress, name: Zeroizing<String>, area: u64 },
}

impl Signer {
    fn key(&self, ctx: &Context<'_>, petition: &Petition) -> String {
        match self {
            Self::OnRoll(key) => key.clone(),
            Self::Stated { phone, .. } => proof::stated_key(ctx, &petition.row.id, phone),
        }
    }
}

/// The pass of the estate's page does not fit here, because its code goes to a phone that the staff can change.
fn pass_scope(petition: &Petition) -> String {
    format!("petition|{}", petition.row.id)
}

/// The owner whom a claimant names on the petition's roll, with their phone.
fn find_contact(
    ctx: &mut Context<'_>,
    petition: &Petition,
    identity: &ClaimedIdentity,
) -> Result<Option<(Owner, Zeroizing<String>)>> {
    let directory = Directory::open(ctx, petition)?;
    let owner = directory.find_owner(ctx, &petition.row.community_id, identity)?;
    Ok(owner.and_then(|owner| {
        directory.phone(&owner.holder).map(|phone| Zeroizing::new(phone.to_owned())).map(|phone| (owner, phone))
    }))
}

fn code_subject(petition: &Petition, claimant: &Claimant, identity: &ClaimedIdentity) -> Result<String> {
    Ok(if petition.has_roll() {
        identity.subject(&petition.row.id)
    } else {
        format!("{}|{}", petition.row.id, *claimant.stated_phone()?)
    })
}

/// Sends a code to the phone that the owner had when the petition began, and returns its challenge. It also works after the end, so
/// that owners can see whether somebody signed for them.
pub(crate) fn send_code(ctx: &mut Context<'_>, petition: &Petition, claimant: &Claimant) -> Result<Zeroizing<String>> {
    petition.check_not_erased()?;
    let (community, identity) = (&petition.row.community_id, claimant.identity.validate()?);
    let subject = code_subject(petition, claimant, &identity)?;
    let phone = if petition.has_roll() {
        find_contact(ctx, petition, &identity)?.map(|(_, phone)| phone)
    } else {
        claimant.stated_area()?;
        proof::count_typed_phone(ctx, community)?;
        Some(claimant.stated_phone()?)
    };
    proof::send_code(ctx, community, &subject, phone.as_deref().map(String::as_str))
}

/// Checks the code, and returns a pass with the time at which it ends. A refusal is returned inside `Ok`, so that the transaction
/// commits and the attempt is counted.
pub(crate) fn issue_pass(
    ctx: &mut Context<'_>,
    petition: &Petition,
    claimant: &Claimant,
    code: (&str, &str),
) -> Result<Result<(Zeroizing<String>, Millis), Refusal>> {
    let identity = claimant.identity.validate()?;
    let subject = code_subject(petition, claimant, &identity)?;
    if let Err(refusal) = proof::check_code(ctx, &petition.row.community_id, &subject, code)? {
        return Ok(Err(refusal));
    }
    let signer = if petition.has_roll() {
        // Without a phone no code was sent, so this one was guessed.
        let Some((owner, _)) = find_contact(ctx, petition, &identity)? else { return Ok(Err(Refusal::PetitionCodeWrong)) };
        let electorate = Electorate::for_list(ctx, &petition.list)?;
        Signer::OnRoll(electorate.find_owner(&owner).ok_or(Refusal::NotOnList)?.1.key.clone())
    } else {
        Signer::Stated {
            phone: claimant.stated_phone()?,
            unit: identity.unit,
            name: identity.name,
            area: claimant.stated_area()?,
        }
    };
    let until = ctx.now.saturating_add(owners::PASS_TTL_MS);
    Ok(Ok((owners::write_pass(ctx, &pass_scope(petition), &signer, until)?, until)))
}

pub(crate) fn authenticate(ctx: &Context<'_>, petition: &Petition, pass: &str) -> Result<Signer> {
    owners::read_pass(ctx, &pass_scope(petition), pass)
}

/// The signer's last line, whoever entered it.
pub(crate) fn find_own_line(ctx: &mut Context<'_>, petition: &Petition, signer: &Signer) -> Result<Option<ReviewedLine>> {
    let key = signer.key(ctx, petition);
    signatures::find_last_line(ctx, petition, &key)
}

pub(crate) fn sign(ctx: &mut Context<'_>, petition: &mut Petition, signer: &Signer) -> Result<()> {
    let (electorate, stated);
    let voter = match signer {
        Signer::OnRoll(key) => {
            // Reading the roll takes long, so the lock comes after it.
            electorate = Electorate::for_list(ctx, &petition.list)?;
            electorate.find_key(key).ok_or(Refusal::NotOnList)?.1
        }
        Signer::Stated { phone, unit, name, area } => {
            let identity = ClaimedIdentity { unit: unit.clone(), name: name.clone() };
            stated = proof::to_stated_voter(ctx, &petition.row.id, phone, &identity, *area);
            &stated
        }
    };
    petition.lock_open(ctx)?;
    signatures::sign(ctx, petition, voter, Way::Phone, Evidence::default())?;
    Ok(())
}

/// Takes the signature back, also one that the initiator entered.
pub(crate) fn withdraw(ctx: &mut Context<'_>, petition: &mut Petition, signer: &Signer) -> Result<()> {
    petition.lock_open(ctx)?;
    match find_own_line(ctx, petition, signer)?.filter(signatures::is_signature) {
        Some(signature) => signatures::withdraw(ctx, petition, &signature, Way::Phone),
        None => Ok(()),
    }
}
