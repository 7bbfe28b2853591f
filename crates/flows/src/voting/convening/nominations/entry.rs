//! Nomination steps that staff enter: paper forms, recommendations, identity checks and written
//! withdrawals.

use yepiao_assembly::nomination::review::{Person, ReviewRefusal};
use yepiao_assembly::nomination::{Nomination, Origin};
use yepiao_assembly::roll_import::typed;
use yepiao_store::voting::nomination::NominationStatus;

use crate::base::files::SanitisedFile;
use crate::owners::rolls::version::NamedHolder;
use crate::voting::convening::nominations::admission::admit;
use crate::voting::convening::nominations::duplicates::withdraw_superseded;
use crate::voting::convening::nominations::offices::{
    RollPerson, find_offices, find_staff, is_nominee, is_sitting,
};
use crate::voting::convening::nominations::{
    Content, FormInput, IdentityProof, NominationCredentials, NomineeNames, StoredNomination,
    build_circumstances, check_nominations_open, convert_refusal, is_on_roll, load,
    phase_for_nominees,
};
use crate::voting::convening::prelude::*;

const NOT_ON_ROLL_MESSAGES: Text = [
    "名册上这一户没有找到这个人。请核对姓名和房号；同一户有同名的，请填证件号码",
    "This person is not on the roll for this flat. Check the name and address. If two of its owners share a name, enter the ID number",
];

/// A nomination submitted on paper.
pub struct PaperNomination {
    /// The nominee's unit, as written on the paper form.
    pub unit: UnitAddress,
    /// The nominee's name, as written on the paper form.
    pub name: Zeroizing<String>,
    /// The nominee's ID number. It distinguishes people who have the same name and the same unit.
    pub id_number: Option<Zeroizing<String>>,
    /// The nominee's phone number. If it is `None`, the number on the roll is used.
    pub phone: Option<Zeroizing<String>>,
    /// Who made the nomination. By recording a self-nomination, staff confirm that they saw the
    /// nominee and an ID document.
    pub origin: Origin,
    pub form: FormInput,
}

/// Returns the recommending owners. `origin` lists them by their numbers on the corrected roll.
fn list_recommenders(
    ctx: &mut Context<'_>,
    poll: &Poll,
    origin: &Origin,
) -> Result<Vec<RollPerson>> {
    let Origin::Owners { voters } = origin else { return Ok(Vec::new()) };
    let version = polls::current_version_id(ctx, poll)?.ok_or(Refusal::Recommenders)?;
    let stored = rolls::open(ctx, &poll.row.community_id, &version)?;

    let mut people = Vec::new();
    for number in voters {
        let voter = stored.roll.voters().iter().find(|voter| voter.number == *number);
        let voter = voter.ok_or(Refusal::Recommenders)?;
        for holder in voter.holders.iter().filter_map(|position| stored.holder_key(*position)) {
            let phones = rolls::list_phones(ctx, &poll.row.community_id, holder)?;
            people.push(RollPerson::new(holder, "", phones));
        }
    }

    Ok(people)
}

/// Records a paper nomination. A recommendation by others needs the nominee's consent. Returns the
/// secret for the nominee.
pub fn record_nomination(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    entry: &PaperNomination,
) -> Result<NominationCredentials> {
    let poll = polls::lock(ctx, access, poll)?;
    check_nominations_open(&poll)?;

    let community = access.community();
    let unit = crate::owners::claims::validate_unit(&entry.unit);
    let name = fields::line("name", &entry.name, 60).map(|name| typed::name(&name));
    let origin = match &entry.origin {
        Origin::Body { name } => {
            fields::line("origin/name", name, 60).map(|name| Origin::Body { name })
        }
        other => Ok(other.clone()),
    };
    let phone = fields::contact_phone(entry.phone.as_ref());
    fields::accept_all!(unit, name, origin, phone);

    let number = entry.id_number.as_ref().map(|number| number.as_str());
    let unit = rolls::normalize_address(ctx, community, &unit)?;
    let holder = rolls::find_holder(ctx, community, &unit, &name, number)?;
    let NamedHolder { key: holder, name } = holder.ok_or_else(|| {
        fields::invalid_field("name", FieldError::Unknown.code(), NOT_ON_ROLL_MESSAGES)
    })?;
    let phone = match phone {
        Some(phone) => Some(phone),
        None => rolls::list_phones(ctx, community, &holder)?.into_iter().next(),
    };
    let is_owner_on_roll = is_on_roll(ctx, &poll, &unit, &holder)?;

    let nominee = RollPerson::new(&holder, &name, phone.clone());
    if is_sitting(ctx, &poll, &nominee)? {
        return Err(Refusal::SittingMember.into());
    }

    let (account, offices) = find_offices(ctx, community, nominee)?;
    let recommenders = list_recommenders(ctx, &poll, &origin)?;
    let recommenders = find_staff(ctx, community, &recommenders)?;
    let involved_staff = account
        .iter()
        .cloned()
        .chain(recommenders.into_iter().map(|member| member.account))
        .map(|account| Person(account.into()));

    let form = entry.form.to_form(&name, &super::address_for_form(&unit), None);
    let mut identity_proof = IdentityProof::default();
    if origin == Origin::SelfNominated {
        identity_proof.add_witness(ctx, &poll, &access.caller().account)?;
    }
    let circumstances = build_circumstances(ctx, &poll, is_owner_on_roll, &offices)?;
    let nomination = Nomination::new(origin, involved_staff.collect(), form, circumstances)
        .map_err(convert_refusal)?;
    let content = Content::new(nomination, phone, entry.form.surname_len, identity_proof);

    let created = super::add(ctx, &poll, &holder, account, &content)?;
    let details = [
        ("poll", poll.row.id.as_str().into()),
        ("origin", super::to_origin_kind(content.nomination.origin()).as_str().into()),
    ];
    audit::record_in_community(ctx, access, Action::NominationMade, &created.id, &details)?;
    Ok(created)
}

/// The nomination that staff want to change, with the version that they last read.
#[derive(Clone, Copy)]
pub struct Target<'t> {
    pub poll: &'t PollId,
    pub id: &'t NominationId,
    pub version: i64,
}

impl Target<'_> {
    fn load(self, ctx: &mut Context<'_>, poll: &Poll) -> Result<StoredNomination> {
        let stored = load(ctx, poll, self.id)?;
        if stored.row.version == self.version { Ok(stored) } else { Err(Refusal::Stale.into()) }
    }
}

/// Like [`lock_nomination_or_form`], but refuses a form whose sender no reviewer has seen.
pub(super) fn lock(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    target: Target<'_>,
) -> Result<(StoredNomination, LockedPoll)> {
    let (stored, poll) = lock_nomination_or_form(ctx, access, target)?;
    if stored.is_unchecked_form() {
        return Err(Refusal::NotIdentified.into());
    }
    Ok((stored, poll))
}

/// Loads a nomination or form for staff to edit, and locks its poll. Fails if it has changed since
/// `version`, or if the caller is a nominee in this poll.
pub(super) fn lock_nomination_or_form(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    target: Target<'_>,
) -> Result<(StoredNomination, LockedPoll)> {
    let poll = polls::lock(ctx, access, target.poll)?;
    let stored = target.load(ctx, &poll)?;

    let reviewer = poll.identify(ctx, &access.caller().account)?;
    let nominees = NomineeNames::load(ctx, &poll)?;
    for account in reviewer.list_linked_accounts().chain([reviewer.account()]) {
        if is_nominee(ctx, &poll, account)? {
            return Err(Refusal::Review(ReviewRefusal::Partial).into());
        }
        nominees.check(ctx, &poll, account)?;
    }

    if NomineeNames::of([&stored]).may_include(ctx, &poll, &reviewer)? {
        return Err(Refusal::StaffNamesake.into());
    }
    Ok((stored, poll))
}

/// Fails if the nomination has changed since it was read. This is called before the server reads an
/// uploaded photo.
pub fn check_unchanged(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    target: Target<'_>,
) -> Result<()> {
    let poll = polls::load(ctx, access, target.poll)?;
    target.load(ctx, &poll).map(drop)
}

/// Records that a staff member checked the nominee's identity document. For a recommendation, it
/// also records the nominee's written consent: `signed` is the form that the nominee signed.
///
/// An unchecked form becomes a nomination, so the check stays with the owner whom it names now.
pub fn record_id_check(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    target: Target<'_>,
    signed: Option<&FormInput>,
) -> Result<StoredNomination> {
    let (mut stored, poll) = lock_nomination_or_form(ctx, access, target)?;
    if stored.is_unchecked_form() {
        let phase = phase_for_nominees(&poll);
        stored.content()?.nomination.check_editable(phase).map_err(convert_refusal)?;
        admit(ctx, &poll, &mut stored)?;
    }

    let mut content = stored.content()?;
    let account_id = &access.caller().account;
    if content.identified.by_document.contains(account_id) {
        return Err(Refusal::IdentifiedAlready.into());
    }

    if stored.row.standing == NominationStatus::AwaitsConsent {
        let input = signed.ok_or(Refusal::NoConsent)?;
        let previous = content.nomination.form().clone();
        let form = input.to_form(&previous.name, &previous.unit, previous.photo);
        let nominee = RollPerson::of_nomination(&stored.row.holder, &content);
        let (_, offices) = find_offices(ctx, access.community(), nominee)?;
        let circumstances = build_circumstances(ctx, &poll, true, &offices)?;
        content.nomination =
            content.nomination.consent(form, circumstances).map_err(convert_refusal)?;
        content.surname = input.surname_len;
    }

    content.identified.add_witness(ctx, &poll, account_id)?;
    stored.save_content(ctx, content)?;
    withdraw_superseded(ctx, &poll, &stored)?;

    let details = [("poll", poll.row.id.as_str().into())];
    audit::record_in_community(ctx, access, Action::NomineeIdentified, &stored.row.id, &details)?;
    Ok(stored)
}

/// Sets the photo of a nomination that was submitted on paper.
pub fn replace_photo(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    target: Target<'_>,
    photo: &SanitisedFile,
) -> Result<StoredNomination> {
    let (mut stored, poll) = lock(ctx, access, target)?;
    let content = stored.content()?;
    if content.identified.by_code || content.is_sent_without_code {
        return Err(Refusal::NomineeOnly.into());
    }

    stored.set_photo(ctx, &poll, photo)?;
    let details = [("poll", poll.row.id.as_str().into())];
    audit::record_in_community(ctx, access, Action::NominationChanged, &stored.row.id, &details)?;
    Ok(stored)
}

/// Records a withdrawal submitted on paper.
///
/// Nominees who were identified by an SMS code must withdraw with their secret instead. Someone who
/// sent a form without a code may have lost the secret, so two staff members can record the
/// withdrawal for them.
pub fn record_paper_withdrawal(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    target: Target<'_>,
) -> Result<StoredNomination> {
    let (mut stored, poll) = lock(ctx, access, target)?;
    let mut content = stored.content()?;
    if content.identified.by_code {
        return Err(Refusal::NomineeOnly.into());
    }

    let account = &access.caller().account;
    let needs_colleague = content.is_sent_without_code
        && content.withdrawal_seen_by.as_ref().is_none_or(|first| first == account);
    let action = if needs_colleague {
        content.withdrawal_seen_by = Some(account.clone());
        stored.save_content(ctx, content)?;
        Action::WithdrawalSeen
    } else {
        stored.withdraw(ctx, &poll)?;
        Action::NominationWithdrawn
    };

    let details = [("poll", poll.row.id.as_str().into()), ("on_paper", true.into())];
    audit::record_in_community(ctx, access, action, &stored.row.id, &details)?;
    Ok(stored)
}
