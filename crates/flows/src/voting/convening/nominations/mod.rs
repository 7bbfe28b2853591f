//! Nominations of candidates (自荐、推荐): submission, identity checks and review.
//!
//! The rules are in [`yepiao_assembly::nomination`]. This module supplies the facts they need:
//! whether the nominee is on the published roll, who the nominee is (proved by a code sent to the
//! phone on the roll, or by two staff members who saw a document), and which offices the nominee
//! holds (found by phone number and by seat). Nominees have no account. They reach their nomination
//! with their owner token, or with its number and secret.
//!
//! Every change to a poll's list of candidates locks the poll first, so that the published list is
//! the one that was checked.

mod admission;
mod carry;
mod duplicates;
mod eligibility;
mod entry;
mod forms;
mod namesakes;
mod nominee;
mod offices;
pub mod order;
mod own;
mod publish;
mod review;
mod rulings;

pub use admission::{FormState, ListedForm, dismiss_form, list_forms};
pub(crate) use carry::{
    copy_active_nominations, copy_tied_candidates, has_copied_nominations, have_all_dropped_out,
};
pub use eligibility::{DoubtedCandidate, RollDoubt};
pub(crate) use eligibility::{check_candidates, follow_roll, list_doubts, trace_candidate};
pub use entry::{
    PaperNomination, Target, check_unchanged, record_id_check, record_nomination,
    record_paper_withdrawal, replace_photo,
};
pub(crate) use forms::delete_form_photos;
pub use forms::{FormCounts, SentForm, count_forms, submit_form};
pub(crate) use namesakes::NomineeNames;
pub use nominee::{
    accept_recommendation, check_accepts_photo, correct_form, find_by_secret, self_nominate,
    send_code, send_consent_code, update_form, upload_photo, withdraw,
};
pub use offices::SeatRemark;
pub(crate) use offices::is_nominee;
pub(crate) use order::preview_candidates;
pub use own::{ListedNomination, find_own, list_own, submit_own};
pub use publish::{DroppedCandidate, OrderMethod, list, publish, published_photo};
pub(crate) use publish::{
    differs_from_published, find_published_content, is_list_outdated, published_ids,
};
pub(crate) use review::count_awaiting_other_reviewer;
pub use review::{
    OwnReview, ReviewInput, find_own_review, get, get_details, get_photo, nominee, nominee_name,
    page, reset_reviews, review,
};
pub use rulings::{RemovalCause, match_nominee, remove_nominee};
use yepiao_assembly::nomination::{
    Birth, Circumstances, Form, Nomination, NominationRefusal, Origin, Sex, Standing, Statements,
};
use yepiao_assembly::pasted::{clean_line, clean_text};
use yepiao_assembly::role::Role as Office;
use yepiao_assembly::term::ownership::Holding;
use yepiao_election::serial::Serial;
use yepiao_election::strike::StrikeCause;
use yepiao_store::StoreError;
use yepiao_store::voting::nomination::{self, Nomination as Row, NominationStatus, OriginKind};

use crate::InvalidField;
use crate::accounts::events::{self, EventType};
use crate::accounts::two_people::TwoPeople;
use crate::base::files::room::{self, Allowance};
use crate::base::files::{self, Kind, Owner, SanitisedFile};
use crate::base::token;
use crate::voting::convening::prelude::*;

const CONTENT_COLUMN: &str = "nominations.content";

/// How the nominee's identity was proved.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct IdentityProof {
    /// Whether the nominee entered a code sent to the phone number on the roll.
    pub by_code: bool,
    /// Accounts of the staff members who saw an identity document.
    pub by_document: Vec<AccountId>,
    /// When the first of them saw it. Releases up to 0.5.0 did not store this.
    #[serde(default)]
    first_seen_at: Option<Timestamp>,
}

impl IdentityProof {
    /// Records that an account has seen the document. The first two must be different people.
    fn add_witness(
        &mut self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        account: &AccountId,
    ) -> Result<()> {
        match self.by_document.as_slice() {
            [] => self.first_seen_at = Some(ctx.now),
            [first] => {
                let seen_at = self.first_seen_at.unwrap_or(poll.row.created_at);
                let first = poll.identify_at(ctx, first, seen_at)?;
                TwoPeople::new(first, poll.identify(ctx, account)?, Refusal::IdentifiedAlready)?;
            }
            _ => {}
        }

        self.by_document.push(account.to_owned());
        Ok(())
    }

    /// Whether the identity is proved: by a code, or by two staff members who saw a document.
    pub(crate) const fn is_sufficient(&self) -> bool {
        self.missing_checks() == 0
    }

    /// How many staff members still have to see a document.
    pub const fn missing_checks(&self) -> usize {
        if self.by_code { 0 } else { 2_usize.saturating_sub(self.by_document.len()) }
    }
}

/// The encrypted part of a nomination.
#[derive(Clone, Serialize, Deserialize)]
pub struct Content {
    /// The form, its reviews and any withdrawal.
    pub nomination: Nomination,
    pub phone: Option<Zeroizing<String>>,
    /// Length of the surname in characters, if the nominee gave it.
    pub surname: Option<usize>,
    /// How the nominee's identity was proved.
    pub identified: IdentityProof,
    /// The nominee's entry on the roll, if it has changed since they were nominated.
    #[serde(default)]
    holding: Option<Holding>,
    /// Why the chair removed the nominee. A removal overrides the reviews.
    #[serde(default)]
    pub removal: Option<RemovalCause>,
    /// Whether the nominee sent the form online without proving who they are.
    #[serde(default)]
    pub is_sent_without_code: bool,
    /// Why a reviewer set the unchecked form aside.
    #[serde(default)]
    pub dismissal: Option<String>,
    /// The first of the two staff members who must record a written withdrawal if the form was sent
    /// without a code.
    #[serde(default)]
    pub withdrawal_seen_by: Option<AccountId>,
}

impl Content {
    const fn new(
        nomination: Nomination,
        phone: Option<Zeroizing<String>>,
        surname: Option<usize>,
        identified: IdentityProof,
    ) -> Self {
        Self {
            nomination,
            phone,
            surname,
            identified,
            holding: None,
            removal: None,
            is_sent_without_code: false,
            dismissal: None,
            withdrawal_seen_by: None,
        }
    }

    fn status(&self) -> NominationStatus {
        if self.dismissal.is_some() {
            return NominationStatus::Rejected;
        }

        match (self.nomination.standing(), self.removal) {
            (Standing::Withdrawn, _) => NominationStatus::Withdrawn,
            (Standing::Rejected, _) | (_, Some(_)) => NominationStatus::Rejected,
            (Standing::AwaitsConsent, None) => NominationStatus::AwaitsConsent,
            (Standing::InReview(_), None) => NominationStatus::InReview,
            (Standing::Accepted, None) => NominationStatus::Accepted,
        }
    }
}

/// A nomination with its content decrypted.
#[derive(Clone)]
pub struct StoredNomination {
    pub row: Row,
    /// The decrypted content; `None` after the personal data was erased.
    pub content: Option<Content>,
}

/// Number and secret of a new nomination. The secret is not stored and cannot be shown again.
pub struct NominationCredentials {
    pub id: NominationId,
    /// Public number, used to refer to the nomination.
    pub number: Serial,
    /// Secret that gives access to the nomination.
    pub secret: Zeroizing<String>,
}

/// The fields of the nomination form, except the name and the unit.
#[derive(Clone)]
pub struct FormInput {
    /// The nominee's sex (性别).
    pub sex: Sex,
    /// Year and month of birth (出生年月).
    pub birth: Birth,
    /// Political affiliation (政治面貌).
    pub political_status: Option<String>,
    /// Level of education (文化程度).
    pub education: Option<String>,
    /// Occupation or special skills (职业或专长).
    pub occupation: Option<String>,
    /// The nominee's résumé (简历).
    pub resume: String,
    /// The nominee's plans if elected (履职设想).
    pub plans: String,
    /// Answers to the form's questions.
    pub statements: Statements,
    /// Whether the nominee has made the pledge (承诺书).
    pub pledged: bool,
    /// Whether the nominee consents to publication.
    pub publishable: bool,
    /// Length of the surname in characters.
    pub surname_len: Option<usize>,
}

impl FormInput {
    fn to_form(&self, name: &str, unit: &UnitAddress, photo: Option<Digest>) -> Form {
        let line =
            |text: &Option<String>| text.as_deref().map(clean_line).filter(|text| !text.is_empty());
        Form {
            name: name.to_owned(),
            sex: self.sex,
            birth: self.birth,
            political_status: line(&self.political_status),
            education: line(&self.education),
            occupation: line(&self.occupation),
            unit: unit.clone(),
            resume: clean_text(&self.resume),
            plans: clean_text(&self.plans),
            photo,
            statements: self.statements,
            pledged: self.pledged,
            publishable: self.publishable,
        }
    }
}

/// Returns a unit's address as shown on a form. It is the roll's address, with `栋` appended if the
/// building is just a number.
fn address_for_form(address: &UnitAddress) -> UnitAddress {
    let UnitAddress { building, stair, room } = address.clone();
    let is_number = !building.is_empty() && building.bytes().all(|byte| byte.is_ascii_digit());
    let building = if is_number { format!("{building}栋") } else { building };
    UnitAddress { building, stair, room }
}

const fn to_origin_kind(origin: &Origin) -> OriginKind {
    match origin {
        Origin::SelfNominated => OriginKind::SelfNominated,
        Origin::Owners { .. } => OriginKind::Owners,
        Origin::Body { .. } => OriginKind::Body,
    }
}

impl StoredNomination {
    fn open(ctx: &Context<'_>, row: Row) -> Result<Self> {
        let Some(sealed) = &row.content else { return Ok(Self { row, content: None }) };
        let content = ctx.vault.open_json(StorageLocation(CONTENT_COLUMN, &row.id), sealed)?;
        Ok(Self { row, content: Some(content) })
    }

    /// Whether this is still only a form, because no reviewer has seen its sender.
    pub const fn is_unchecked_form(&self) -> bool {
        self.row.form_queue.is_some()
    }

    /// Returns a copy of the content for editing. Refused if the content was erased.
    fn content(&self) -> Result<Content> {
        self.content.clone().ok_or_else(|| Refusal::NominationWithdrawn.into())
    }

    /// Stores new content, unless the row was changed meanwhile.
    fn save_content(&mut self, ctx: &mut Context<'_>, content: Content) -> Result<()> {
        let status = content.status();
        if status == NominationStatus::Accepted && self.row.standing != status {
            emit_event(ctx, &self.row, EventType::NominationAccepted)?;
        }

        self.row.content = Some(seal_content(ctx, &self.row.id, &content)?);
        self.row.standing = status;
        self.content = Some(content);
        self.save(ctx)
    }

    fn save(&mut self, ctx: &mut Context<'_>) -> Result<()> {
        if !nomination::update(ctx.conn, &self.row)? {
            return Err(StoreError::Conflict.into());
        }
        self.row.version = self.row.version.saturating_add(1);
        Ok(())
    }

    /// Withdraws the nomination. A candidate who is already on the ballot is marked as removed. If
    /// the nomination was never published, its content is erased at once.
    fn withdraw(&mut self, ctx: &mut Context<'_>, poll: &LockedPoll) -> Result<()> {
        let mut content = self.content()?;
        if self.is_unchecked_form() {
            return self.erase(ctx);
        }

        let withdrawn = content.nomination.withdraw(ctx.now.as_millis(), phase_for_nominees(poll));
        content.nomination = withdrawn.map_err(convert_refusal)?;

        if let Some(candidate) = published_ids(ctx, poll)?.iter().position(|id| *id == self.row.id)
        {
            self.save_content(ctx, content)?;
            return if poll.phase() >= Phase::Announced {
                remove_withdrawn_candidate(ctx, poll, candidate)
            } else {
                Ok(())
            };
        }

        self.erase(ctx)
    }

    fn erase(&mut self, ctx: &mut Context<'_>) -> Result<()> {
        files::delete_all(ctx, Owner(Kind::Nomination, &self.row.id))?;
        self.row.standing = NominationStatus::Withdrawn;
        self.row.content = None;
        self.content = None;
        self.save(ctx)
    }

    fn check_photo_editable(&self, poll: &Poll) -> Result<()> {
        let nomination = self.content()?.nomination;
        if nomination.standing() == Standing::AwaitsConsent {
            return Err(Refusal::NoConsent.into());
        }
        nomination.check_editable(phase_for_nominees(poll)).map_err(convert_refusal)
    }

    /// Sets the form's photo. If the old photo is published, it is kept until a new candidate list
    /// is published.
    fn set_photo(
        &mut self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        photo: &SanitisedFile,
    ) -> Result<()> {
        self.check_photo_editable(poll)?;
        let mut content = self.content()?;

        let owner = Owner(Kind::Nomination, &self.row.id);
        for old_photo in files::list(ctx, owner)? {
            if !publish::shows_photo(poll, &old_photo.digest) {
                files::delete(ctx, owner, &old_photo.id)?;
            }
        }
        if self.is_unchecked_form() {
            // Strangers must not fill the space that is reserved for the staff's uploads.
            room::check(ctx, &poll.row.community_id, photo.content().len(), Allowance::Visitor)?;
        }

        let file = files::save(ctx, &poll.row.community_id, owner, photo, None)?;
        let digest = file.digest.parse().or_corrupt("files.digest")?;
        let form = Form { photo: Some(digest), ..content.nomination.form().clone() };
        let circumstances = build_circumstances(ctx, poll, true, &[])?;
        content.nomination =
            content.nomination.amend(form, circumstances).map_err(convert_refusal)?;
        self.save_content(ctx, content)
    }
}

/// Marks a candidate who withdrew as removed from the ballot, unless already marked.
fn remove_withdrawn_candidate(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    candidate: usize,
) -> Result<()> {
    if poll.removed_candidates.iter().any(|struck| struck.strike.candidate == candidate) {
        return Ok(());
    }
    polls::remove_candidate(ctx, poll, candidate, StrikeCause::Withdrew, None, None)
}

/// Marks all candidates who withdrew as removed from the ballot. This is needed because older
/// versions of the program did not mark them. The poll's log must have begun.
pub(crate) fn remove_withdrawn_candidates(ctx: &mut Context<'_>, poll: &LockedPoll) -> Result<()> {
    if poll.election().is_none() {
        return Ok(());
    }

    for (candidate, id) in published_ids(ctx, poll)?.iter().enumerate() {
        let row = nomination::by_id(ctx.conn, &poll.row.id, id)?;
        if row.is_some_and(|row| row.standing == NominationStatus::Withdrawn) {
            remove_withdrawn_candidate(ctx, poll, candidate)?;
        }
    }
    Ok(())
}

fn seal_content(ctx: &mut Context<'_>, id: &NominationId, content: &Content) -> Result<String> {
    Ok(ctx.vault.seal_json(ctx.rng, StorageLocation(CONTENT_COLUMN, id), content)?)
}

pub(crate) fn load(
    ctx: &mut Context<'_>,
    poll: &Poll,
    id: &NominationId,
) -> Result<StoredNomination> {
    let row = nomination::by_id(ctx.conn, &poll.row.id, id)?.ok_or(Error::NotFound)?;
    StoredNomination::open(ctx, row)
}

/// All nominations of this poll, oldest first.
pub(crate) fn load_all(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<StoredNomination>> {
    let rows = nomination::all(ctx.conn, &poll.row.id)?;
    rows.into_iter().map(|row| StoredNomination::open(ctx, row)).collect()
}

/// Returns the phase whose rules apply to nominees. The call for candidates is posted with the
/// roll, so nominations are accepted while the roll is on display. Reviews use the poll's actual
/// phase.
fn phase_for_nominees(poll: &Poll) -> Phase {
    match poll.phase() {
        Phase::RollPublished => Phase::Nominating,
        phase => phase,
    }
}

/// Fails outside the nomination period. The error reveals only public information.
fn check_nominations_open(poll: &Poll) -> Result<(), Refusal> {
    poll.election().ok_or(Refusal::NothingToElect)?;
    match phase_for_nominees(poll) {
        Phase::Nominating if poll.revote_of().is_some() => Err(Refusal::OnlyTheTied),
        Phase::Nominating => Ok(()),
        _ => Err(Refusal::NominationClosed),
    }
}

/// Builds the input for the nomination rules.
fn build_circumstances<'o>(
    ctx: &Context<'_>,
    poll: &Poll,
    on_roll: bool,
    offices: &'o [Office],
) -> Result<Circumstances<'o>> {
    let today = polls::local_day(poll, ctx.now)?;
    Ok(Circumstances { phase: phase_for_nominees(poll), today, on_roll, offices })
}

/// Whether the poll's corrected roll lists this holder as an owner of the unit. `address` must be
/// spelled as in the roll.
fn is_on_roll(
    ctx: &mut Context<'_>,
    poll: &Poll,
    address: &UnitAddress,
    holder: &OwnerId,
) -> Result<bool> {
    let Some(version) = polls::current_version_id(ctx, poll)? else { return Ok(false) };
    let community = &poll.row.community_id;
    let Some(unit) = rolls::find_unit(ctx, community, &version, address)? else { return Ok(false) };
    Ok(unit.list_holder_keys(ctx.vault, community).contains(holder))
}

/// Stores a nomination, unless it [duplicates] another one.
fn add(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    holder: &OwnerId,
    account: Option<AccountId>,
    content: &Content,
) -> Result<NominationCredentials> {
    let nominations = nomination::all(ctx.conn, &poll.row.id)?;
    if duplicates::is_duplicate(ctx, poll, &nominations, holder, content)? {
        return Err(Refusal::NominatedAlready.into());
    }

    let (row, created) = build_row(ctx, poll, content)?;
    let row = Row { holder: holder.to_owned(), account_id: account, ..row };
    insert(ctx, &row)?;

    let stored = StoredNomination { row, content: Some(content.clone()) };
    duplicates::withdraw_superseded(ctx, poll, &stored)?;
    Ok(created)
}

/// Inserts a nomination or an unchecked form that has just arrived.
fn insert(ctx: &mut Context<'_>, row: &Row) -> Result<()> {
    nomination::add(ctx.conn, row)?;
    emit_event(ctx, row, EventType::NominationSubmitted)
}

fn emit_event(ctx: &mut Context<'_>, row: &Row, kind: EventType) -> Result<()> {
    let community = yepiao_store::voting::poll::get(ctx.conn, &row.poll_id)?.community_id;

    events::emit(ctx, &community, kind, Some(&row.poll_id), Some(&row.id));
    Ok(())
}

/// Builds a row with a new number and secret. It is not linked to anyone on the roll yet.
fn build_row(
    ctx: &mut Context<'_>,
    poll: &Poll,
    content: &Content,
) -> Result<(Row, NominationCredentials)> {
    let created = NominationCredentials {
        id: ctx.new_id(),
        number: Serial::random(ctx.rng),
        secret: token::generate(ctx.rng),
    };
    let row = Row {
        poll_id: poll.row.id.clone(),
        version: 1,
        number: created.number.to_string(),
        secret_digest: token::sha256_hex(&created.secret),
        holder: OwnerId::new(""),
        account_id: None,
        origin: to_origin_kind(content.nomination.origin()),
        standing: content.status(),
        content: Some(seal_content(ctx, &created.id, content)?),
        created_at: ctx.now,
        id: created.id.clone(),
        form_queue: None,
    };
    Ok((row, created))
}

fn convert_refusal(refusal: NominationRefusal) -> Error {
    let refusal = match refusal {
        NominationRefusal::Lacks(missing) => {
            let to_field_error = |item: yepiao_assembly::nomination::Lack| InvalidField {
                pointer: format!("/{}", item.field()),
                code: item.code(),
                messages: item.words(),
            };
            return Error::InvalidFields(missing.into_iter().map(to_field_error).collect());
        }
        NominationRefusal::Conflict(conflict) => Refusal::Stands(conflict),
        NominationRefusal::Recommenders => Refusal::Recommenders,
        NominationRefusal::NoConsent => Refusal::NoConsent,
        NominationRefusal::Withdrawn => Refusal::NominationWithdrawn,
        NominationRefusal::WrongPhase(Phase::RollPublished) => Refusal::ReviewsNotBegun,
        NominationRefusal::WrongPhase(_) => Refusal::NominationClosed,
        NominationRefusal::Review(refusal) => Refusal::Review(refusal),
    };
    refusal.into()
}
