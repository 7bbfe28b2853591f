//! Lets reviewers sort [unchecked forms](super::forms), turn them into nominations or dismiss them.

use yepiao_assembly::nomination::review::Person;
use yepiao_assembly::nomination::{Form, Nomination, Origin};
use yepiao_store::voting::nomination::{self, FormQueue};

use crate::voting::convening::nominations::duplicates::is_duplicate;
use crate::voting::convening::nominations::entry::{Target, lock_nomination_or_form};
use crate::voting::convening::nominations::offices::{RollPerson, find_offices};
use crate::voting::convening::nominations::{
    Content, Row, StoredNomination, address_for_form, build_circumstances, convert_refusal,
    is_on_roll,
};
use crate::voting::convening::prelude::*;

const MAX_REASON_LEN: usize = 200;

text_enum! {
    /// How an unchecked form compares with the roll. Its sender must never see this.
    pub enum FormState {
        /// The name and flat are on the roll.
        Ready,
        /// They are on the roll, but the sender's network address has sent many forms.
        Bulk,
        /// The roll has no such owner of this flat.
        Unmatched,
        /// This owner already has a nomination.
        Duplicate,
        Dismissed,
    }
}

pub struct ListedForm {
    pub row: Row,
    pub name: Zeroizing<String>,
    pub unit: UnitAddress,
    pub state: FormState,
}

/// Returns a page of a poll's unchecked forms, oldest first.
pub fn list_forms(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    after: &str,
    limit: i64,
) -> Result<Vec<ListedForm>> {
    let poll = polls::load(ctx, access, poll)?;
    let nominations = nomination::all(ctx.conn, &poll.row.id)?;

    let mut forms = Vec::new();
    for row in nomination::page_forms(ctx.conn, &poll.row.id, after, limit)? {
        let stored = StoredNomination::open(ctx, row)?;
        let Some(state) = classify_form(ctx, &poll, &stored, &nominations)? else { continue };

        let Form { name, unit, .. } = stored.content()?.nomination.form().clone();
        let row = Row { content: None, ..stored.row };
        forms.push(ListedForm { row, name: Zeroizing::new(name), unit, state });
    }
    Ok(forms)
}

/// Compares a form with the roll and the poll's nominations. Returns `None` if it has become a
/// nomination or was withdrawn.
pub(super) fn classify_form(
    ctx: &mut Context<'_>,
    poll: &Poll,
    stored: &StoredNomination,
    nominations: &[Row],
) -> Result<Option<FormState>> {
    let (Some(queue), Some(content)) = (stored.row.form_queue, &stored.content) else {
        return Ok(None);
    };
    if content.dismissal.is_some() {
        return Ok(Some(FormState::Dismissed));
    }

    let form = content.nomination.form();
    let holder = rolls::find_holder(ctx, &poll.row.community_id, &form.unit, &form.name, None)?;
    Ok(Some(match holder {
        None => FormState::Unmatched,
        Some(holder) if is_duplicate(ctx, poll, nominations, &holder.key, content)? => {
            FormState::Duplicate
        }
        Some(_) if queue == FormQueue::Bulk => FormState::Bulk,
        Some(_) => FormState::Ready,
    }))
}

/// Turns a form into a nomination, which keeps its number, secret and photo. The caller saves it
/// together with the first ID check.
pub(super) fn admit(
    ctx: &mut Context<'_>,
    poll: &Poll,
    stored: &mut StoredNomination,
) -> Result<()> {
    let community = &poll.row.community_id;
    let content = stored.content()?;
    let sent = content.nomination.form().clone();

    let unit = rolls::normalize_address(ctx, community, &sent.unit)?;
    let holder = rolls::find_holder(ctx, community, &unit, &sent.name, None)?
        .ok_or(Refusal::NomineeMismatch)?;
    let nominations = nomination::all(ctx.conn, &poll.row.id)?;
    if is_duplicate(ctx, poll, &nominations, &holder.key, &content)? {
        return Err(Refusal::NominatedAlready.into());
    }

    // The roll's numbers count too, so that staff cannot hide their role by giving another one.
    let roll_phones = rolls::list_phones(ctx, community, &holder.key)?;
    let phones: Vec<_> = content.phone.iter().cloned().chain(roll_phones).collect();
    let phone = phones.first().cloned();
    let nominee = RollPerson::new(&holder.key, &holder.name, phones);
    let (account, offices) = find_offices(ctx, community, nominee)?;

    let is_owner = is_on_roll(ctx, poll, &unit, &holder.key)?;
    let mut circumstances = build_circumstances(ctx, poll, is_owner, &offices)?;
    // The form arrived in time, so it can still be admitted after a list has left it out.
    circumstances.phase = Phase::Nominating;

    let form = Form { name: holder.name, unit: address_for_form(&unit), ..sent };
    let parties = account.iter().map(|account| Person(account.to_string())).collect();
    let nomination = Nomination::new(Origin::SelfNominated, parties, form, circumstances)
        .map_err(convert_refusal)?;

    stored.row.holder = holder.key;
    stored.row.account_id = account;
    stored.row.form_queue = None;
    stored.content = Some(Content { nomination, phone, dismissal: None, ..content });
    Ok(())
}

/// Sets a form aside, with a reason for its sender. One reviewer is enough because this decides
/// nothing: any colleague can still review the form, and the sender can resubmit it.
pub fn dismiss_form(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    target: Target<'_>,
    reason: &str,
) -> Result<StoredNomination> {
    let (mut stored, poll) = lock_nomination_or_form(ctx, access, target)?;
    if !stored.is_unchecked_form() {
        return Err(Refusal::FormChecked.into());
    }
    if poll.phase() >= Phase::Announced {
        return Err(Refusal::NominationClosed.into());
    }

    let mut content = stored.content()?;
    content.dismissal = Some(fields::line("reason", reason, MAX_REASON_LEN)?);
    stored.save_content(ctx, content)?;

    let details = [("poll", poll.row.id.as_str().into())];
    audit::record_in_community(ctx, access, Action::FormDismissed, target.id, &details)?;
    Ok(stored)
}
