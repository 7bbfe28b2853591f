//! Accepts nomination forms from people who have not proved who they are.
//!
//! A form is stored like a nomination, so its sender can read, change and withdraw it in the same
//! way. However, it is linked to nobody on the roll and appears in no list of nominations until a
//! reviewer has [seen the sender](super::admission). A stranger therefore cannot take an owner's
//! place or delay the candidates' publication. This module never reads the roll, so neither a
//! response nor its timing reveals who is on it.

use yepiao_assembly::nomination::{Form, Nomination, Origin};
use yepiao_assembly::roll_import::typed;
use yepiao_store::voting::nomination::{self, FormQueue, NominationStatus};

use crate::base::files::{self, Kind, Owner};
use crate::base::submission_limits::Submitter;
use crate::owners::claimed_identity::ClaimedIdentity;
use crate::voting::convening::nominations::{
    Content, FormInput, IdentityProof, NominationCredentials, StoredNomination,
    build_circumstances, build_row, check_nominations_open, convert_refusal,
};
use crate::voting::convening::prelude::*;

/// The base limit on waiting forms in one poll. See [`Submitter::may_submit`].
const MAX_WAITING_FORMS: i64 = 500;

/// A form as it was sent, before validation.
pub struct SentForm {
    pub identity: ClaimedIdentity,
    /// A number that the reviewers can call.
    pub phone: Option<Zeroizing<String>>,
    pub answers: FormInput,
}

impl SentForm {
    /// Validates the name and flat, and returns the form without a photo.
    pub(super) fn to_form(&self) -> Result<Form> {
        let identity = self.identity.validate()?;
        Ok(self.answers.to_form(&typed::name(&identity.name), &identity.unit, None))
    }
}

/// Stores a form, and returns the number and secret for the sender's receipt.
pub fn submit_form(
    ctx: &mut Context<'_>,
    poll: &PollId,
    sent: &SentForm,
    submitter: Submitter,
) -> Result<NominationCredentials> {
    let poll = polls::lock_public(ctx, poll)?;
    check_nominations_open(&poll)?;

    let form = sent.to_form()?;
    let phone = fields::contact_phone(sent.phone.as_ref())?;
    let circumstances = build_circumstances(ctx, &poll, true, &[])?;
    let unchecked = Nomination::new(Origin::SelfNominated, Vec::new(), form, circumstances)
        .map_err(convert_refusal)?;

    if !submitter.may_submit(count_forms(ctx, &poll)?.waiting, MAX_WAITING_FORMS) {
        return Err(Refusal::FormsFull.into());
    }

    let mut content =
        Content::new(unchecked, phone, sent.answers.surname_len, IdentityProof::default());
    content.is_sent_without_code = true;
    let (mut row, credentials) = build_row(ctx, &poll, &content)?;
    row.form_queue = Some(match submitter {
        Submitter::Frequent => FormQueue::Bulk,
        Submitter::Occasional | Submitter::Staff => FormQueue::Ordinary,
    });
    super::insert(ctx, &row)?;

    let details = [("poll", poll.row.id.as_str().into())];
    audit::record(ctx, &poll.row.community_id, None, Action::FormReceived, &row.id, &details)?;
    Ok(credentials)
}

/// The numbers of forms that have neither become nominations nor been withdrawn.
#[derive(Debug, Clone, Copy)]
pub struct FormCounts {
    pub waiting: i64,
    pub dismissed: i64,
}

pub fn count_forms(ctx: &mut Context<'_>, poll: &Poll) -> Result<FormCounts> {
    Ok(FormCounts {
        waiting: nomination::count_forms(ctx.conn, &poll.row.id, NominationStatus::InReview)?,
        dismissed: nomination::count_forms(ctx.conn, &poll.row.id, NominationStatus::Rejected)?,
    })
}

/// Deletes the photos of forms that can no longer be reviewed. The forms themselves are kept with
/// the poll's other papers, because they show who was left out.
pub(crate) fn delete_form_photos(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    for row in nomination::page_forms(ctx.conn, &poll.row.id, "", i64::MAX)? {
        let stored = StoredNomination::open(ctx, row)?;
        if stored.content()?.nomination.form().photo.is_some() {
            files::delete_all(ctx, Owner(Kind::Nomination, &stored.row.id))?;
        }
    }
    Ok(())
}
