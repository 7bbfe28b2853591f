//! Lets nominees without an account nominate themselves, accept a recommendation, edit their form
//! and withdraw.
//!
//! Until the nominee has entered a code sent to their phone number on the roll, no response reveals
//! whether they are on the roll.

use yepiao_assembly::nomination::review::Person;
use yepiao_assembly::nomination::{Form, Nomination, NominationRefusal, Origin, Standing};
use yepiao_assembly::roll_import::typed;
use yepiao_election::serial::Serial;
use yepiao_store::voting::nomination;
use yepiao_store::voting::nomination::{NominationStatus, OriginKind};

use crate::base::files::SanitisedFile;
use crate::base::token;
use crate::owners::claimed_identity::ClaimedIdentity;
use crate::owners::codes::{self, CodeScope, Purpose, SentCode};
use crate::owners::pass::Owner;
use crate::voting::convening::nominations::carry::{follow_restarts, withdraw_from_restarts};
use crate::voting::convening::nominations::duplicates::withdraw_superseded;
use crate::voting::convening::nominations::offices::{RollPerson, find_offices};
use crate::voting::convening::nominations::{
    Content, FormInput, IdentityProof, NominationCredentials, SentForm, StoredNomination,
    build_circumstances, check_nominations_open, convert_refusal, is_on_roll,
};
use crate::voting::convening::prelude::*;

/// Sends a code to the person's phone number on the roll. If there is no number, nothing is sent,
/// but the reply looks the same.
pub fn send_code(
    ctx: &mut Context<'_>,
    poll: &PollId,
    identity: &ClaimedIdentity,
) -> Result<SentCode> {
    let (poll, _) = polls::load_public(ctx, poll)?;
    check_nominations_open(&poll)?;

    let identity = identity.validate()?;
    let community = &poll.row.community_id;
    let subject = identity.subject(&poll.row.id);
    let scope = CodeScope { community, purpose: Purpose::SelfNomination, subject: &subject };
    let phone = identity.reserve_phone(ctx, scope)?;
    codes::send(ctx, scope, phone.as_deref().map(String::as_str))
}

/// Submits a self-nomination (自荐) with its code. An incomplete form is refused before the code is
/// checked, so it does not count as a failed attempt. A wrong code is returned inside `Ok`, so that
/// the transaction commits and the attempt is counted.
pub fn self_nominate(
    ctx: &mut Context<'_>,
    poll: &PollId,
    identity: &ClaimedIdentity,
    challenge: &str,
    code: &str,
    input: &FormInput,
) -> Result<Result<NominationCredentials, Refusal>> {
    let poll = polls::lock_public(ctx, poll)?;
    check_nominations_open(&poll)?;

    let identity = identity.validate()?;
    let form =
        input.to_form(&typed::name(&identity.name), &super::address_for_form(&identity.unit), None);
    check_complete(ctx, &poll, &form)?;

    let community = poll.row.community_id.clone();
    let subject = identity.subject(&poll.row.id);
    let scope =
        CodeScope { community: &community, purpose: Purpose::SelfNomination, subject: &subject };
    match identity.check_code(ctx, scope, challenge, code)? {
        Ok((owner, phone)) => Ok(Ok(add_self_nomination(ctx, &poll, &owner, Some(phone), input)?)),
        Err(refusal) => Ok(Err(refusal)),
    }
}

fn check_complete(ctx: &Context<'_>, poll: &Poll, form: &Form) -> Result<()> {
    let missing = form.lacks(build_circumstances(ctx, poll, true, &[])?.today, true);
    if missing.is_empty() {
        Ok(())
    } else {
        Err(convert_refusal(NominationRefusal::Lacks(missing)))
    }
}

/// Stores the self-nomination of an owner who has entered a code.
pub(super) fn add_self_nomination(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    Owner { holder, unit, name, .. }: &Owner,
    phone: Option<Zeroizing<String>>,
    input: &FormInput,
) -> Result<NominationCredentials> {
    let community = &poll.row.community_id;
    let nominee = RollPerson::new(holder, name, phone.clone());
    let (account, offices) = find_offices(ctx, community, nominee)?;

    let form = input.to_form(name, &super::address_for_form(unit), None);
    let is_owner_on_roll = is_on_roll(ctx, poll, unit, holder)?;
    let circumstances = build_circumstances(ctx, poll, is_owner_on_roll, &offices)?;
    let involved_staff = account.iter().map(|account| Person(account.to_string())).collect();
    let nomination = Nomination::new(Origin::SelfNominated, involved_staff, form, circumstances)
        .map_err(convert_refusal)?;
    let identity_proof = IdentityProof { by_code: true, ..IdentityProof::default() };
    let content = Content::new(nomination, phone, input.surname_len, identity_proof);

    let credentials = super::add(ctx, poll, holder, account, &content)?;
    let details = [
        ("poll", poll.row.id.as_str().into()),
        ("origin", OriginKind::SelfNominated.as_str().into()),
    ];
    audit::record(ctx, community, None, Action::NominationMade, &credentials.id, &details)?;
    Ok(credentials)
}

/// Returns the nomination with this number, and its poll. `secret` is either the nomination's
/// secret or the nominee's owner token. A wrong secret gives the same error as an unknown number.
pub fn find_by_secret(
    ctx: &mut Context<'_>,
    number: &str,
    secret: &str,
) -> Result<(StoredNomination, Poll)> {
    let number = Serial::parse(number).map_err(|_| Refusal::NominationUnknown)?.to_string();
    let Some(row) = nomination::by_secret(ctx.conn, &number, &token::sha256_hex(secret))? else {
        return super::own::find_by_pass(ctx, &number, secret);
    };
    let (row, poll) = follow_restarts(ctx, row)?;
    Ok((StoredNomination::open(ctx, row)?, poll))
}

/// Loads a nomination that is about to be changed, and locks its poll.
fn lock(
    ctx: &mut Context<'_>,
    number: &str,
    secret: &str,
) -> Result<(StoredNomination, LockedPoll)> {
    let (unlocked_nomination, _) = find_by_secret(ctx, number, secret)?;
    let poll = polls::lock_public(ctx, &unlocked_nomination.row.poll_id)?;
    poll.election().ok_or(Refusal::NothingToElect)?;

    // Read the nomination again, because another transaction could have changed it before the poll
    // was locked.
    let (stored, _) = find_by_secret(ctx, number, secret)?;
    Ok((stored, poll))
}

fn record_audit(
    ctx: &mut Context<'_>,
    poll: &Poll,
    stored: &StoredNomination,
    action: Action,
) -> Result<()> {
    let details = [("poll", poll.row.id.as_str().into())];
    audit::record(ctx, &poll.row.community_id, None, action, &stored.row.id, &details)
}

/// Sends a code to a recommended person's phone number on the roll. They need it to accept the
/// nomination.
pub fn send_consent_code(ctx: &mut Context<'_>, number: &str, secret: &str) -> Result<SentCode> {
    let (stored, poll) = find_by_secret(ctx, number, secret)?;
    let content = stored.content()?;
    if content.nomination.withdrawn().is_some()
        || stored.row.standing != NominationStatus::AwaitsConsent
    {
        return Err(Refusal::NominationClosed.into());
    }

    let community = &poll.row.community_id;
    let phone = rolls::find_sms_number(ctx, community, &stored.row.holder)?;
    let scope = CodeScope { community, purpose: Purpose::Consent, subject: &stored.row.id };
    codes::send(ctx, scope, phone.as_deref().map(String::as_str))
}

/// Accepts a recommendation. This needs the code and the complete form. The nominee gets a new
/// secret that staff have not seen.
pub fn accept_recommendation(
    ctx: &mut Context<'_>,
    number: &str,
    secret: &str,
    challenge: &str,
    code: &str,
    input: &FormInput,
) -> Result<Result<NominationCredentials, Refusal>> {
    let (mut stored, poll) = lock(ctx, number, secret)?;
    let content = stored.content()?;
    if stored.row.standing != NominationStatus::AwaitsConsent {
        return Err(Refusal::NominationClosed.into());
    }

    let previous = content.nomination.form();
    let form = input.to_form(&previous.name, &previous.unit, previous.photo);
    check_complete(ctx, &poll, &form)?;

    let community = poll.row.community_id.clone();
    let scope =
        CodeScope { community: &community, purpose: Purpose::Consent, subject: &stored.row.id };
    let phone = rolls::find_sms_number(ctx, &community, &stored.row.holder)?;
    if let Err(refusal) =
        codes::check_sent_to(ctx, scope, phone.as_deref().map(String::as_str), challenge, code)?
    {
        return Ok(Err(refusal));
    }

    Ok(Ok(save_consent(ctx, &poll, &mut stored, phone, input)?))
}

/// Stores the consent of a nominee who has entered a code. The secret is replaced, because staff
/// have seen it.
pub(super) fn save_consent(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    stored: &mut StoredNomination,
    phone: Option<Zeroizing<String>>,
    input: &FormInput,
) -> Result<NominationCredentials> {
    let mut content = stored.content()?;
    let previous = content.nomination.form();
    let form = input.to_form(&previous.name, &previous.unit, previous.photo);

    let nominee = RollPerson::new(&stored.row.holder, &previous.name, phone.clone());
    let (_, offices) = find_offices(ctx, &poll.row.community_id, nominee)?;
    let circumstances = build_circumstances(ctx, poll, true, &offices)?;

    content.nomination =
        content.nomination.consent(form, circumstances).map_err(convert_refusal)?;
    content.identified.by_code = true;
    content.phone = phone;
    content.surname = input.surname_len;

    let credentials = NominationCredentials {
        id: stored.row.id.clone(),
        number: Serial::parse(&stored.row.number).map_err(|_| Refusal::NominationUnknown)?,
        secret: token::generate(ctx.rng),
    };
    stored.row.secret_digest = token::sha256_hex(&credentials.secret);

    stored.save_content(ctx, content)?;
    withdraw_superseded(ctx, poll, stored)?;
    record_audit(ctx, poll, stored, Action::NominationChanged)?;
    Ok(credentials)
}

/// Changes the answers on the form.
pub fn update_form(
    ctx: &mut Context<'_>,
    number: &str,
    secret: &str,
    version: i64,
    input: &FormInput,
) -> Result<(StoredNomination, Poll)> {
    let (mut stored, poll) = lock(ctx, number, secret)?;
    if stored.row.version != version {
        return Err(Refusal::Stale.into());
    }
    let mut content = stored.content()?;
    if content.nomination.standing() == Standing::AwaitsConsent {
        return Err(Refusal::NoConsent.into());
    }

    let previous = content.nomination.form();
    let form = input.to_form(&previous.name, &previous.unit, previous.photo);
    content.surname = input.surname_len;

    resubmit(ctx, &poll, &mut stored, content, form)?;
    Ok((stored, poll.into()))
}

/// Replaces an unchecked form, including who sent it. The form may then name somebody else, so this
/// is possible only while a new form could be sent, and before any ID check that it would inherit.
pub fn correct_form(
    ctx: &mut Context<'_>,
    number: &str,
    secret: &str,
    version: i64,
    sent: &SentForm,
) -> Result<(StoredNomination, Poll)> {
    let (mut stored, poll) = lock(ctx, number, secret)?;
    if stored.row.version != version {
        return Err(Refusal::Stale.into());
    }
    if !stored.is_unchecked_form() {
        return Err(Refusal::NomineeFixed.into());
    }
    check_nominations_open(&poll)?;

    let mut content = stored.content()?;
    let form = Form { photo: content.nomination.form().photo, ..sent.to_form()? };
    content.phone = fields::contact_phone(sent.phone.as_ref())?;
    content.surname = sent.answers.surname_len;

    resubmit(ctx, &poll, &mut stored, content, form)?;
    Ok((stored, poll.into()))
}

/// Saves a changed form. The review then starts again, even after a removal or a dismissal.
fn resubmit(
    ctx: &mut Context<'_>,
    poll: &Poll,
    stored: &mut StoredNomination,
    mut content: Content,
    form: Form,
) -> Result<()> {
    let circumstances = build_circumstances(ctx, poll, true, &[])?;
    content.nomination = content.nomination.amend(form, circumstances).map_err(convert_refusal)?;
    content.removal = None;
    content.dismissal = None;

    stored.save_content(ctx, content)?;
    record_audit(ctx, poll, stored, Action::NominationChanged)
}

/// Sets the photo. It is reviewed with the form.
pub fn upload_photo(
    ctx: &mut Context<'_>,
    number: &str,
    secret: &str,
    photo: &SanitisedFile,
) -> Result<(StoredNomination, Poll)> {
    let (mut stored, poll) = lock(ctx, number, secret)?;
    stored.set_photo(ctx, &poll, photo)?;
    record_audit(ctx, &poll, &stored, Action::NominationChanged)?;
    Ok((stored, poll.into()))
}

/// Makes the refusals of [`upload_photo`] that are known before the photo is decoded. Storage is
/// not among them, because the photo that it replaces may free enough.
pub fn check_accepts_photo(ctx: &mut Context<'_>, number: &str, secret: &str) -> Result<()> {
    let (stored, poll) = find_by_secret(ctx, number, secret)?;
    stored.check_photo_editable(&poll)
}

pub fn withdraw(ctx: &mut Context<'_>, number: &str, secret: &str) -> Result<()> {
    let (mut stored, poll) = lock(ctx, number, secret)?;
    if poll.phase() == Phase::Cancelled {
        withdraw_from_restarts(ctx, &mut stored, &poll)?;
    } else {
        stored.withdraw(ctx, &poll)?;
    }
    record_audit(ctx, &poll, &stored, Action::NominationWithdrawn)
}
