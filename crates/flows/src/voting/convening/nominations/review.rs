//! Review of nominations (资格审查) by the preparatory group.

use yepiao_assembly::course::{Actor, LegalPeriod};
use yepiao_assembly::message::set::Decision;
use yepiao_assembly::nomination::review::{Person, Reason, Review, ReviewRefusal, Verdict};
use yepiao_assembly::pasted::clean_text;
use yepiao_assembly::role::Role as Office;
use yepiao_assembly::roll_import::typed;
use yepiao_store::accounts::membership;
use yepiao_store::accounts::membership::Role;
use yepiao_store::base::file::File;
use yepiao_store::voting::nomination::{self, Nomination as Row, NominationStatus};

use crate::accounts::two_people::TwoPeople;
use crate::base::files::{self, Kind, Owner};
use crate::owners::claims::{self, Approval};
use crate::owners::{messages, phone_changes};
use crate::voting::convening::nominations::admission::{FormState, admit, classify_form};
use crate::voting::convening::nominations::duplicates::{
    self, check_accepted_once, withdraw_superseded,
};
use crate::voting::convening::nominations::eligibility::{RollDoubt, find_doubt, trace};
use crate::voting::convening::nominations::entry::{Target, lock, lock_nomination_or_form};
use crate::voting::convening::nominations::offices::{
    RollPerson, SeatRemark, find_seat_remark, find_staff, is_sitting,
};
use crate::voting::convening::nominations::{
    Content, StoredNomination, convert_refusal, load, load_all,
};
use crate::voting::convening::prelude::*;
use crate::{Explanation, Permission};

/// A page of a poll's nominations without personal data, oldest first.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    after: &str,
    limit: i64,
) -> Result<Vec<Row>> {
    let poll = polls::load(ctx, access, poll)?;
    Ok(nomination::page(ctx.conn, &poll.row.id, after, limit)?)
}

/// Returns a nomination or an unchecked form, whose personal data stays encrypted.
pub fn get(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    id: &NominationId,
) -> Result<Row> {
    let poll = polls::load(ctx, access, poll)?;
    Ok(load(ctx, &poll, id)?.row)
}

/// The nominee's name and flat; `None` once erased.
pub fn nominee(ctx: &Context<'_>, row: &Row) -> Result<Option<(Zeroizing<String>, UnitAddress)>> {
    let content = StoredNomination::open(ctx, row.clone())?.content;
    let form = content.as_ref().map(|content| content.nomination.form());
    Ok(form.map(|form| (Zeroizing::new(form.name.clone()), form.unit.clone())))
}

/// The nominee's name, for searching; `None` once erased.
pub fn nominee_name(ctx: &Context<'_>, row: &Row) -> Result<Option<Zeroizing<String>>> {
    Ok(nominee(ctx, row)?.map(|(name, _)| Zeroizing::new(typed::name(&name))))
}

text_enum! {
    /// Whether a staff member has reviewed a nomination. It says nothing about any verdict.
    pub enum OwnReview {
        NotGiven,
        Given,
        /// They are the nominee, or recommended the nominee.
        Barred,
    }
}

impl OwnReview {
    fn of(content: &Content, account: &AccountId) -> Self {
        let person = Person(account.to_string());

        if content.nomination.reviews().iter().any(|review| review.by == person) {
            Self::Given
        } else if content.nomination.involves(&person) {
            Self::Barred
        } else {
            Self::NotGiven
        }
    }
}

/// Returns whether the caller has reviewed a nomination, or `None` once it is erased. The reviews
/// are stored in the row itself, so this needs no query.
pub fn find_own_review(
    ctx: &Context<'_>,
    access: &CommunityAccess,
    row: &Row,
) -> Result<Option<OwnReview>> {
    let content = StoredNomination::open(ctx, row.clone())?.content;
    Ok(content.map(|content| OwnReview::of(&content, &access.caller().account)))
}

/// A nomination with all the information needed to review it.
pub struct NominationDetails {
    pub stored: StoredNomination,
    /// Whether the caller must not learn the verdicts yet, because reviewers decide independently.
    pub hides_verdicts: bool,
    /// The positions that the nominee currently holds and must give up. They are found by phone
    /// number and by seat.
    pub offices: Vec<Office>,
    /// The roles of staff members who have the same name as the nominee and could be the same
    /// person.
    pub same_name_roles: Vec<Role>,
    pub seat: Option<SeatRemark>,
    pub doubt: Option<RollDoubt>,
    pub form_state: Option<FormState>,
    pub has_other_submission: bool,
    pub photos: Vec<File>,
    /// When staff changed the nominee's phone number, unless `registration` explains the change.
    pub phone_changed_at: Option<Timestamp>,
    /// The nominee's own registration, if it supplied the number that received the code.
    pub registration: Option<Approval>,
}

/// Returns when staff last changed the phone number of a nominee who was identified by an SMS code.
/// Only changes made shortly before the nomination or after it count, because someone else may then
/// have received the code.
pub(super) fn find_phone_change(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    stored: &StoredNomination,
) -> Result<Option<Timestamp>> {
    if !stored.content.as_ref().is_some_and(|content| content.identified.by_code) {
        return Ok(None);
    }
    let since = stored.row.created_at - phone_changes::MARKED_FOR;
    Ok(phone_changes::find_last_change(ctx, community, &stored.row.holder)?
        .filter(|at| *at >= since))
}

/// Returns the registration that caused a change of the nominee's phone number.
fn find_registration(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    row: &Row,
    changed_at: Option<Timestamp>,
) -> Result<Option<Approval>> {
    // After a later change, the code went to another number, which the owner may have disowned.
    let Some(at) = changed_at.filter(|at| *at <= row.created_at) else { return Ok(None) };

    claims::find_approval_at(ctx, community, &row.holder, at)
}

/// Returns everything about a nomination. The access is recorded in the audit log.
pub fn get_details(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    id: &NominationId,
) -> Result<NominationDetails> {
    let poll = polls::load(ctx, access, poll)?;
    let stored = load(ctx, &poll, id)?;
    let details = [("poll", poll.row.id.as_str().into())];
    audit::record_in_community(ctx, access, Action::LookedAtNomination, id, &details)?;

    let person = stored
        .content
        .as_ref()
        .map(|content| RollPerson::of_nomination(&stored.row.holder, content));
    let matching_staff = find_staff(ctx, access.community(), person.as_slice())?;
    let seat = person.map(|person| find_seat_remark(ctx, &poll, &person)).transpose()?.flatten();
    let offices = matching_staff.into_iter().flat_map(|member| member.offices).collect();

    let name = stored.content.as_ref().map(|content| content.nomination.form().name.clone());
    let staff = membership::page(ctx.conn, access.community(), StaffCursor::START, 1000)?;
    let same_name = staff.into_iter().filter(|member| Some(&member.name) == name.as_ref());
    let same_name = same_name.map(|member| member.membership.role).collect();

    let photos = files::list(ctx, Owner(Kind::Nomination, id))?;
    let phone_changed_at = find_phone_change(ctx, access.community(), &stored)?;
    let registration = find_registration(ctx, access.community(), &stored.row, phone_changed_at)?;
    let doubt = find_doubt(ctx, &poll, &stored)?;
    let nominations = nomination::all(ctx.conn, &poll.row.id)?;
    let form_state = classify_form(ctx, &poll, &stored, &nominations)?;
    let has_other_submission = duplicates::has_other_submission(ctx, &poll, &stored, &nominations)?;

    let hides_verdicts = stored.row.standing == NominationStatus::InReview
        && access.has_permission(Permission::ReviewNominations)
        && find_own_review(ctx, access, &stored.row)? != Some(OwnReview::Given);

    Ok(NominationDetails {
        hides_verdicts,
        form_state,
        has_other_submission,
        stored,
        doubt,
        offices,
        same_name_roles: same_name,
        seat,
        photos,
        phone_changed_at: phone_changed_at.filter(|_| registration.is_none()),
        registration,
    })
}

/// Returns a photo. The access is recorded in the audit log.
pub fn get_photo(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    id: &NominationId,
    photo: &FileId,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    let poll = polls::load(ctx, access, poll)?;
    load(ctx, &poll, id)?;
    let file_and_bytes = files::open(ctx, Owner(Kind::Nomination, id), photo)?;
    let details = [("poll", poll.row.id.as_str().into()), ("photo", photo.as_str().into())];
    audit::record_in_community(ctx, access, Action::LookedAtNomination, id, &details)?;
    Ok(file_and_bytes)
}

fn parse_reason(name: &str) -> Result<Reason, Refusal> {
    let parsed = serde_json::from_value(name.into());
    parsed.map_err(|_| Refusal::Field { field: "reasons", reason: FieldError::Unknown })
}

/// One reviewer's decision, before validation.
#[derive(Clone, Copy)]
pub struct ReviewInput<'r> {
    pub accepts: bool,
    /// Empty for an acceptance. A rejection needs at least one reason.
    pub reasons: &'r [String],
    pub note: &'r str,
    /// Whether the reviewer has seen the nominee in person, with an identity document.
    pub saw_document: bool,
}

/// Refuses while the roll is on display, and says from which day the chair can start the reviews.
fn check_reviews_have_begun(ctx: &Context<'_>, poll: &Poll) -> Result<()> {
    if poll.phase() != Phase::RollPublished {
        return Ok(());
    }

    let end = poll.period_end(LegalPeriod::Roll).ok_or(Refusal::ReviewsNotBegun)?;
    let day = polls::local_day(poll, end.max(ctx.now))?;
    let messages = [
        format!("负责人从{}起可以开始审查报名", day.strftime("%Y年%-m月%-d日")),
        format!("The chair can start the reviews from {}", day.strftime("%-d %B %Y")),
    ];
    let explanation = Explanation { messages, latest: None, fields: Vec::new() };
    Err(Error::Explained(Refusal::ReviewsNotBegun, Box::new(explanation)))
}

/// Adds a review.
///
/// If the nominee's identity is not yet verified, each reviewer must check it in person before
/// accepting the nomination. A rejection needs no identity check, because a nominee who never turns
/// up would otherwise delay the candidate list.
pub fn review(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    target: Target<'_>,
    input: ReviewInput<'_>,
) -> Result<StoredNomination> {
    let ReviewInput { accepts, reasons, note, saw_document } = input;
    let (mut stored, poll) = lock_nomination_or_form(ctx, access, target)?;
    check_reviews_have_begun(ctx, &poll)?;

    let needs_document =
        stored.is_unchecked_form() || (accepts && !stored.content()?.identified.is_sufficient());
    if needs_document && !saw_document {
        return Err(Refusal::NotIdentified.into());
    }
    if stored.is_unchecked_form() {
        admit(ctx, &poll, &mut stored)?;
    }

    let mut content = stored.content()?;
    let account = &access.caller().account;
    if saw_document && !content.identified.by_document.contains(account) {
        content.identified.add_witness(ctx, &poll, account)?;
        let details = [("poll", poll.row.id.as_str().into())];
        audit::record_in_community(ctx, access, Action::NomineeIdentified, target.id, &details)?;
    }

    let reasons =
        reasons.iter().map(|name| parse_reason(name)).collect::<Result<Vec<Reason>, Refusal>>()?;
    let verdict = match (accepts, reasons.is_empty()) {
        (true, true) => Verdict::Accept,
        (true, false) => {
            return Err(Refusal::Field { field: "reasons", reason: FieldError::Unknown }.into());
        }
        (false, _) => Verdict::Reject(reasons),
    };

    let Actor::Person(role) = access.actor() else { return Err(Refusal::Forbidden.into()) };
    // A member who also counts the ballots reviews as a member.
    let is_member = access.roles().contains(&Role::Member);
    let role = if role == Office::Teller && is_member { Office::Member } else { role };
    let by = Person(access.caller().account.to_string());
    let review = Review { by, role, at: ctx.now.as_millis(), verdict, note: clean_text(note) };

    let nominee = RollPerson::of_nomination(&stored.row.holder, &content);
    if accepts && is_sitting(ctx, &poll, &nominee)? {
        return Err(Refusal::SittingMember.into());
    }
    let earlier_reviews = content.nomination.reviews().to_vec();
    // The list of nominees can be empty, because `lock_nomination_or_form` has refused them.
    content.nomination =
        content.nomination.review(review, &[], poll.phase()).map_err(convert_refusal)?;
    let reviewer = poll.identify(ctx, account)?;
    for earlier in earlier_reviews {
        let reviewed_at = Timestamp::from_millis(earlier.at);
        let first = poll.identify_at(ctx, &AccountId::new(&earlier.by.0), reviewed_at)?;
        TwoPeople::new(first, reviewer.clone(), Refusal::Review(ReviewRefusal::Twice))?;
    }
    if accepts {
        trace(ctx, access.community(), &stored)?.check_on_roll()?;
    }

    let previous_status = stored.row.standing;
    let phone = content.phone.clone();
    stored.save_content(ctx, content)?;
    check_accepted_once(ctx, &poll, &stored)?;
    withdraw_superseded(ctx, &poll, &stored)?;

    let decision = match stored.row.standing {
        status if status == previous_status => None,
        NominationStatus::Accepted => Some(Decision::NominationAccepted),
        NominationStatus::Rejected => Some(Decision::NominationRejected),
        NominationStatus::AwaitsConsent
        | NominationStatus::InReview
        | NominationStatus::Withdrawn => None,
    };
    if let Some((decision, phone)) = decision.zip(phone) {
        messages::notify_of_decision(ctx, access.community(), decision, &phone, &[])?;
    }

    // The verdict is left out, because the chair reads the audit log and may be the next reviewer.
    let details =
        [("poll", poll.row.id.as_str().into()), ("standing", stored.row.standing.as_str().into())];
    audit::record_in_community(ctx, access, Action::NominationReviewed, &stored.row.id, &details)?;
    Ok(stored)
}

/// Resets a nomination's reviews and undoes any removal. This is used after an objection or when
/// new facts become known.
pub fn reset_reviews(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    target: Target<'_>,
) -> Result<StoredNomination> {
    let (mut stored, poll) = lock(ctx, access, target)?;
    let mut content = stored.content()?;
    let reviews = content.nomination.reviews().iter();
    let rejections = reviews.filter(|review| review.verdict != Verdict::Accept).count();

    content.nomination = content.nomination.reopen(poll.phase()).map_err(convert_refusal)?;
    content.removal = None;
    stored.save_content(ctx, content)?;

    let details =
        [("poll", poll.row.id.as_str().into()), ("discarded_rejections", rejections.into())];
    audit::record_in_community(ctx, access, Action::NominationReopened, &stored.row.id, &details)?;
    Ok(stored)
}

/// Counts the nominations in review that this account has already reviewed or may not review.
pub(crate) fn count_awaiting_other_reviewer(
    ctx: &mut Context<'_>,
    poll: &Poll,
    account: &AccountId,
) -> Result<usize> {
    let waiting = load_all(ctx, poll)?
        .into_iter()
        .filter(|stored| stored.row.standing == NominationStatus::InReview);
    let contents = waiting.filter_map(|stored| stored.content);
    let for_others =
        contents.filter(|content| OwnReview::of(content, account) != OwnReview::NotGiven);
    Ok(for_others.count())
}
