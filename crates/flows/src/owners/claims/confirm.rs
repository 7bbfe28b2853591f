//! Confirms a claim. Unless the claimant is already listed, this creates the next version of the roll.

use serde_json::Value;
use yepiao_assembly::message::set::Decision as Notice;
use yepiao_assembly::roll_import::single::OwnerCells;
use yepiao_assembly::roll_import::{RowCode, typed};
use yepiao_assembly::term::ownership::Holder;
use yepiao_election::roll::{AreaBasis, UnitUse};
use yepiao_store::owners::claim::{self, Claim, ClaimStatus, Decision};
use yepiao_store::owners::{enrolment, roll_contact};

use crate::accounts::prelude::*;
use crate::base::files;
use crate::owners::claims::review::{address, get, load_undecided_claim, save_decision};
use crate::owners::claims::{PersonalData, RETENTION, late};
use crate::owners::messages;
use crate::owners::phone_changes::{self, Cause, PhoneUpdate};
use crate::owners::rolls::contact::{GivenNumbers, GivenPhones};
use crate::owners::rolls::reading::{FlatReader, GivenUnit, Source};
use crate::owners::rolls::registrations::find_listed;
use crate::owners::rolls::version::list_former_units;
use crate::owners::rolls::{self, Amendment, UnitChange, UnitContent, official_totals};

/// Data from the claimant's documents, typed by the staff member who looked at them.
pub struct DocumentData {
    /// The ID number. Only its keyed digest and last four characters are stored. If it is missing,
    /// the claimant is not merged with any other right holder.
    pub id_number: Option<Zeroizing<String>>,
    /// The ownership share (份额).
    pub share: Option<String>,
    /// Number of the ownership certificate (权证号).
    pub certificate: Option<String>,
    /// The guardian (监护人).
    pub guardian: Option<String>,
    /// The objections that the staff member has checked and overruled.
    pub confirmed: Vec<RowCode>,
}

/// How a confirmed claim changes the roll.
pub enum RollChange {
    /// The claimant is on the roll already; only the phone number is new.
    UpdateContact,
    /// The claimant is added to the unit's right holders.
    AddOwner(DocumentData),
    /// The claimant owns a unit whose owner was unknown.
    IdentifyOwner(DocumentData),
    /// The claimant replaces one or all of the right holders.
    ReplaceOwner {
        /// Name of the right holder to replace; `None` replaces all.
        replaced_name: Option<Zeroizing<String>>,
        document: DocumentData,
    },
    /// Adds a unit that is missing from the roll.
    NewUnit {
        /// What the unit is used for (用途).
        purpose: UnitUse,
        /// Area in 0.01 m².
        area: u64,
        /// The source of the area figure (面积依据).
        area_basis: AreaBasis,
        document: DocumentData,
    },
}

impl RollChange {
    const fn as_str(&self) -> &'static str {
        match self {
            Self::UpdateContact => "contact",
            Self::AddOwner(_) => "joins",
            Self::IdentifyOwner(_) => "identifies",
            Self::ReplaceOwner { .. } => "replaces",
            Self::NewUnit { .. } => "new_unit",
        }
    }
}

const fn field_error(field: &'static str, reason: FieldError) -> Refusal {
    Refusal::Field { field, reason }
}

/// Confirms a claim based on version `base` of the roll. Fails if there is a newer version, because
/// the staff member made the decision without seeing it. Without `base`, the claim starts the roll.
pub(crate) fn confirm(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
    version: i64,
    base: Option<&RollId>,
    roll_change: &RollChange,
    answer: Option<&str>,
) -> Result<Claim> {
    let frozen_polls = late::lock_frozen_polls(ctx, access.community())?;
    let (claim, person) = load_undecided_claim(ctx, access, id, version)?;
    let unit = address(&claim);
    let (content, holder) = build_unit_content(ctx, access, &unit, &person, roll_change)?;

    let has_title_document = has_title_document(ctx, &claim, roll_change)?;
    let current = rolls::amend::find_unit(ctx, access.community(), &unit)?;
    if !has_title_document && current.as_ref().is_some_and(UnitContent::is_owner_unknown) {
        return Err(Refusal::TitleDocumentMissing.into());
    }

    let content = content.filter(|content| Some(content) != current.as_ref());
    let area = content.as_ref().map(|content| content.area);
    // Enrolling a phone must not hand the owner's SMS codes to the applicant too.
    let gives_number = !person.phone.is_empty()
        && (enrolment::get(ctx.conn, id)?.way.is_none()
            || is_new_holder(ctx, access.community(), &holder)?);
    let given = gives_number.then(|| GivenNumbers::Claimed(person.phone.clone()));
    let cause = Cause::Claim(id);
    let roll_id = match content {
        Some(content) => {
            let unit = rolls::normalize_address(ctx, access.community(), &unit)?;
            let is_first = is_first_owner(ctx, access.community(), &unit, current.as_ref())?
                && is_new_holder(ctx, access.community(), &holder)?;
            let cause = if is_first { Cause::FirstNumbers } else { cause };

            let change = UnitChange { unit, new_content: Some(content) };
            let phones: GivenPhones =
                given.map(|given| (holder.clone(), given)).into_iter().collect();
            let amendment = Amendment { change, phones };
            let reason = format!("业主登记 {}", claim.number);
            rolls::amend(ctx, access, base, amendment, cause, &reason)?.id
        }
        None => {
            let latest = rolls::lock_latest_version(ctx, access.community())?
                .filter(|latest| Some(&latest.id) == base)
                .ok_or(Refusal::Stale)?;
            let update = PhoneUpdate::new(holder.clone(), given);
            phone_changes::save(ctx, access, cause, &[update])?;
            latest.id
        }
    };

    let confirmed = late::Confirmed { claim: &claim, changed_area: area };
    let objection_count = late::report_to_polls(ctx, access, &frozen_polls, &confirmed)?;
    let details: [(&str, Value); 3] = [
        ("becomes", roll_change.as_str().into()),
        ("roll", roll_id.as_str().into()),
        ("objections", objection_count.into()),
    ];
    save_confirmation(ctx, &claim, &person.with_answer(answer)?, roll_id, &holder)?;
    audit::record_in_community(ctx, access, Action::ClaimConfirmed, id, &details)?;
    get(ctx, access, id)
}

/// Confirms the registration of an owner whom the roll already lists, which changes nothing there.
/// The community must be locked.
pub(crate) fn confirm_listed(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    claim: &Claim,
    holder: &OwnerId,
    answer: Option<&str>,
) -> Result<()> {
    let (claim, person) = load_undecided_claim(ctx, access, &claim.id, claim.version)?;
    let roll = rolls::latest(ctx, access.community())?.ok_or(Error::NotFound)?;

    save_confirmation(ctx, &claim, &person.with_answer(answer)?, roll.id, holder)?;
    audit::record_in_community(ctx, access, Action::ClaimConfirmed, &claim.id, &[])
}

fn save_confirmation(
    ctx: &mut Context<'_>,
    claim: &Claim,
    person: &PersonalData,
    roll_id: RollId,
    holder: &OwnerId,
) -> Result<()> {
    let community = &claim.community_id;
    messages::notify_of_decision(ctx, community, Notice::ClaimConfirmed, &person.phone, &[])?;

    let decision = Decision {
        state: ClaimStatus::Confirmed,
        decided_at: ctx.now,
        reason: None,
        person: Some(person.seal(ctx, &claim.id)?),
        roll_id: Some(roll_id),
        erase_at: Some(ctx.now + RETENTION),
    };
    save_decision(ctx, claim, &decision)?;
    Ok(claim::set_holder(ctx.conn, &claim.id, holder)?)
}

/// Whether the roll was waiting for this flat's owner to register. A flat that once had a name does
/// not count, or staff could hide a new number by first making its owner unknown.
fn is_first_owner(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    unit: &UnitAddress,
    current: Option<&UnitContent>,
) -> Result<bool> {
    let is_awaited = match current {
        Some(current) => current.is_nameless(),
        None => !official_totals::began_with_import(ctx, community)?,
    };
    Ok(is_awaited
        && list_former_units(ctx, community, unit)?.iter().all(|unit| unit.content.is_nameless()))
}

/// An owner has one number for all their flats, so registering another flat can still change it.
fn is_new_holder(ctx: &mut Context<'_>, community: &CommunityId, key: &OwnerId) -> Result<bool> {
    if roll_contact::find(ctx.conn, community, key)?.is_some() {
        return Ok(false);
    }
    let Some(version) = rolls::latest(ctx, community)? else { return Ok(true) };

    let wanted = [Holder { name: String::new(), identity: Some(key.to_string()) }];
    let is_same = |holder: &Holder| holder.identity.as_deref() == Some(key.as_str());
    Ok(rolls::holders::list_units(ctx, community, version.number, &wanted, is_same)?.is_empty())
}

/// Whether the claimant uploaded a document, or staff entered the number of one that they saw.
fn has_title_document(ctx: &mut Context<'_>, claim: &Claim, change: &RollChange) -> Result<bool> {
    let has_number = match change {
        RollChange::UpdateContact => false,
        RollChange::AddOwner(document)
        | RollChange::IdentifyOwner(document)
        | RollChange::ReplaceOwner { document, .. }
        | RollChange::NewUnit { document, .. } => document.certificate.is_some(),
    };
    Ok(has_number || !files::list(ctx, files::Owner(files::Kind::Claim, &claim.id))?.is_empty())
}

/// Returns the unit's new content and the claimant's right holder key. The content is `None` if
/// only a phone number changes.
fn build_unit_content(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    unit: &UnitAddress,
    person: &PersonalData,
    roll_change: &RollChange,
) -> Result<(Option<UnitContent>, OwnerId)> {
    let community = access.community();
    let current = rolls::amend::find_unit(ctx, community, unit)?;

    if let RollChange::NewUnit { purpose, area, area_basis, document } = roll_change {
        if current.is_some() {
            return Err(field_error("becomes", FieldError::Taken).into());
        }
        rolls::check_new_flat(ctx, community, unit)?;

        let given =
            GivenUnit { purpose: Some(*purpose), area: Some(*area), area_basis: Some(*area_basis) };
        let mut reader = FlatReader::new(ctx, access, Source::Registration, &document.confirmed)?;
        let mut content = reader.read_unit(ctx, unit, None, &given)?;
        content.owners = read_claimants(ctx, reader, &[], person, document)?;
        let holder = find_first_key(ctx, community, unit, &content.owners)?;
        return Ok((Some(content), holder));
    }

    let mut content = current.ok_or(field_error("becomes", FieldError::Unknown))?;
    let listed = content.owners.clone();
    let document = match roll_change {
        RollChange::UpdateContact => {
            let holder = rolls::find_holder(ctx, community, unit, &person.name, None)?;
            return Ok((None, holder.ok_or(field_error("becomes", FieldError::Unknown))?.key));
        }
        RollChange::ReplaceOwner { replaced_name: None, document } => {
            content.owners.clear();
            document
        }
        RollChange::ReplaceOwner { replaced_name: Some(name), document } => {
            let replaced = rolls::Owner::new(ctx.vault, community, name.to_string(), None);
            let position = find_listed(&[replaced], &listed).pop().flatten();
            let position = position.ok_or(field_error("instead_of", FieldError::Unknown))?;
            content.owners.retain(|owner| Some(owner) != listed.get(position));
            document
        }
        RollChange::IdentifyOwner(_) if !content.is_owner_unknown() => {
            return Err(field_error("becomes", FieldError::Unknown).into());
        }
        RollChange::AddOwner(document) | RollChange::IdentifyOwner(document) => document,
        RollChange::NewUnit { .. } => {
            return Err(InternalError::Bug(
                "a new unit was treated as a change to an existing one",
            )
            .into());
        }
    };

    content.owners.retain(|owner| !owner.is_unknown());
    // A unit that was sold is no longer the developer's, and its new owners have to choose their
    // representative again.
    content.developer = None;
    content.representative = None;

    let reader = FlatReader::new(ctx, access, Source::Registration, &document.confirmed)?;
    let claimants = read_claimants(ctx, reader, &listed, person, document)?;
    let holder = find_first_key(ctx, community, unit, &claimants)?;

    // A claimant who is already on the flat must not be listed twice.
    for position in find_listed(&claimants, &listed).into_iter().flatten() {
        content.owners.retain(|owner| Some(owner) != listed.get(position));
    }
    content.owners.extend(claimants);
    content.owners.sort();
    Ok((Some(content), holder))
}

/// Returns the owners that a claim names. Those who are `listed` keep what the roll knows.
fn read_claimants(
    ctx: &Context<'_>,
    mut reader: FlatReader<'_>,
    listed: &[rolls::Owner],
    person: &PersonalData,
    document: &DocumentData,
) -> Result<Vec<rolls::Owner>> {
    let line = |name, text: &Option<String>| {
        text.as_ref().map(|text| fields::line(name, text, 60)).transpose()
    };
    let share = line("share", &document.share)?;
    let certificate = line("certificate", &document.certificate)?;
    let guardian = line("guardian", &document.guardian)?;

    let id_number = document.id_number.as_deref().map_or("", String::as_str);
    let cells = OwnerCells {
        name: &person.name,
        id_kind: typed::id_kind(id_number),
        id_number,
        phone: "",
        guardian: guardian.as_deref().unwrap_or_default(),
    };
    let items = reader.read_owners(ctx, listed, &[cells])?;
    reader.finish(&[])?;

    let mut claimants: Vec<_> = items.into_iter().flatten().map(|entry| entry.owner).collect();
    for claimant in &mut claimants {
        claimant.share = share.clone().or(claimant.share.take());
        if let Some(certificate) = &certificate {
            claimant.certificate.clone_from(certificate);
        }
    }
    Ok(claimants)
}

/// The claim's phone number belongs to the owner whom it names first.
fn find_first_key(
    ctx: &Context<'_>,
    community: &CommunityId,
    unit: &UnitAddress,
    claimants: &[rolls::Owner],
) -> Result<OwnerId> {
    let first = claimants.first().ok_or(InternalError::Bug("an accepted claim names nobody"))?;
    Ok(first.key(ctx.vault, community, unit))
}
