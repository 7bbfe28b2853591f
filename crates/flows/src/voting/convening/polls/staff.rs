//! Tellers (监票人、计票人) and canvassers (三长) of one poll. The chair appoints them from the
//! community's staff, and they must have no interest in the outcome.

use yepiao_store::TextEnum;
use yepiao_store::accounts::membership::{self, StaffRow};
use yepiao_store::voting::poll;
use yepiao_store::voting::poll_staff::{self, Appointment};

use crate::accounts::audit::{self, Action as Entry};
use crate::accounts::history;
use crate::accounts::roles::{Exclusion, Role, check_eligible, handles_votes};
use crate::accounts::staff::LockOut;
use crate::accounts::two_people::Person;
use crate::base::prelude::*;
use crate::reactions;
use crate::voting::convening::nominations::{self, NomineeNames};
use crate::voting::convening::polls::{
    CommunityAccess, Context, Error, LockedPoll, Poll, Refusal, late_canvassers, term_guards,
};

/// A page of a poll's tellers and canvassers with their names, ordered by account and role.
pub fn list_staff(
    ctx: &mut Context<'_>,
    poll: &Poll,
    after: StaffCursor<'_>,
    limit: i64,
) -> Result<Vec<(Appointment, String)>> {
    Ok(poll_staff::page(ctx.conn, &poll.row.id, after, limit)?)
}

/// Lists the poll's tellers, without those whose role in the community is suspended.
pub(crate) fn list_serving_tellers(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<AccountId>> {
    let (serving, _) = split_tellers(ctx, poll)?;
    Ok(serving.into_iter().map(|row| row.membership.account_id).collect())
}

/// Lists the community's tellers whom the chair could still appoint for the poll.
pub(crate) fn list_spare_tellers(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<StaffRow>> {
    let (_, others) = split_tellers(ctx, poll)?;

    let mut spare = Vec::new();
    for row in others {
        if super::find_refusal(check_no_interest(ctx, poll, &row.membership.account_id))?.is_none()
        {
            spare.push(row);
        }
    }
    Ok(spare)
}

/// Returns the community's tellers who are appointed for the poll, and those who are not.
fn split_tellers(ctx: &mut Context<'_>, poll: &Poll) -> Result<(Vec<StaffRow>, Vec<StaffRow>)> {
    let appointed = poll_staff::list_accounts(ctx.conn, &poll.row.id, Role::Teller)?;
    let is_appointed = |row: &StaffRow| appointed.contains(&row.membership.account_id);

    let staff = membership::page(ctx.conn, &poll.row.community_id, StaffCursor::START, i64::MAX)?;
    Ok(staff.into_iter().filter(|row| row.membership.role == Role::Teller).partition(is_appointed))
}

/// Parses a role to which somebody can be appointed for a poll.
fn parse_poll_role(role: &str) -> Result<Role> {
    Role::parse(role).filter(|role| handles_votes(*role)).ok_or(Error::NotFound)
}

/// Appoints a teller or canvasser for a poll. Has no effect if they are appointed already.
pub fn appoint(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    account: &AccountId,
    role: &str,
) -> Result<()> {
    let role = parse_poll_role(role)?;
    // A recount needs somebody who did not make the first count.
    if role != Role::Teller || !reactions::is_recount_running(ctx, poll)? {
        check_not_counted(poll)?;
    }

    let memberships = membership::list_in_community(ctx.conn, access.community(), account)?;
    if memberships.is_empty() {
        return Err(Error::NotFound);
    }
    if !memberships.iter().any(|membership| membership.role == role) {
        return Err(Refusal::Field { field: "role", reason: FieldError::Unknown }.into());
    }

    add_appointment(ctx, poll, account, role, &access.caller().account)
}

/// Appoints an account that has this role in the community, on the authority of `chair`.
pub(crate) fn add_appointment(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    account: &AccountId,
    role: Role,
    chair: &AccountId,
) -> Result<()> {
    // The lock puts a concurrent nomination entirely before or after this check.
    check_no_interest(ctx, poll, account)?;

    let appointment = Appointment {
        poll_id: poll.row.id.clone(),
        account_id: account.to_owned(),
        role,
        named_by: chair.to_owned(),
        named_at: ctx.now,
    };
    if poll_staff::list(ctx.conn, &poll.row.id, account)?
        .iter()
        .any(|appointment| appointment.role == role)
    {
        return Ok(());
    }

    if role == Role::Canvasser {
        late_canvassers::link_if_unnamed(ctx, poll, account)?;
    }
    poll_staff::add(ctx.conn, &appointment)?;
    let details = [("account", account.as_str().into()), ("role", role.as_str().into())];
    let community = &poll.row.community_id;
    history::record_role(ctx, community, Some(&poll.row.id), account, role)?;
    audit::record(ctx, community, Some(chair), Entry::PollStaffNamed, &poll.row.id, &details)
}

/// Refuses an account that somebody with a conflict of interest could be using. A conflict can arise
/// at any time, so this is checked whenever the account handles a vote.
pub(crate) fn check_no_conflict(
    ctx: &mut Context<'_>,
    poll: &Poll,
    account: &AccountId,
) -> Result<()> {
    let person = poll.identify(ctx, account)?;
    check_person_has_no_conflict(ctx, poll, &person)
}

/// Like [`check_no_conflict`], for a person who has already been identified.
pub(crate) fn check_person_has_no_conflict(
    ctx: &mut Context<'_>,
    poll: &Poll,
    person: &Person,
) -> Result<()> {
    let nominees = NomineeNames::load(ctx, poll)?;
    let mut check = |account: &AccountId| {
        check_no_interest(ctx, poll, account)?;
        nominees.check(ctx, poll, account)
    };

    check(person.account())?;
    match person.list_linked_accounts().try_for_each(check) {
        Err(Error::Refused(_)) => Err(Refusal::AccountsLinked.into()),
        outcome => outcome,
    }
}

/// Refuses if the poll is counted, because its staff list is then fixed.
pub(crate) fn check_not_counted(poll: &Poll) -> Result<()> {
    poll.check_phase(..Phase::Counted)
}

/// Refuses a candidate, a member who faces recall in this poll, or an employee of the property
/// company. This is enough for an appointment, because a colleague can settle mere doubts later.
pub(crate) fn check_no_interest(
    ctx: &mut Context<'_>,
    poll: &Poll,
    account: &AccountId,
) -> Result<()> {
    let memberships = membership::list_in_community(ctx.conn, &poll.row.community_id, account)?;
    let property_staff = memberships.iter().any(|membership| membership.property_staff);
    term_guards::check_not_recalled(ctx, poll, account)?;
    let is_candidate = nominations::is_nominee(ctx, poll, account)?;
    check_eligible(is_candidate, property_staff).map_err(|exclusion| match exclusion {
        Exclusion::PropertyStaff => Refusal::ConflictOfInterest.into(),
        Exclusion::Candidate => Refusal::CandidateServes.into(),
    })
}

/// Dismisses a teller or canvasser.
pub fn dismiss(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    account: &AccountId,
    role: &str,
) -> Result<()> {
    let role = parse_poll_role(role)?;
    check_not_counted(poll)?;

    // A member can rule without being appointed, but a mere teller cannot.
    let memberships = membership::list_in_community(ctx.conn, access.community(), account)?;
    let is_member = memberships.iter().any(|held| held.role == Role::Member);
    if role == Role::Teller && !is_member && poll.phase() == Phase::Closed {
        let caller = &access.caller().account;
        reactions::before_account_locked_out(ctx, caller, account, LockOut::Removal)?;
    }

    if !poll_staff::remove(ctx.conn, &poll.row.id, account, role)? {
        return Err(Error::NotFound);
    }

    let details = [("account", account.as_str().into()), ("role", role.as_str().into())];
    audit::record_in_community(ctx, access, Entry::PollStaffDismissed, &poll.row.id, &details)
}

/// Dismisses a person who has lost a role from all polls of the community that are not counted yet.
/// Otherwise, inviting the person again would restore their appointments.
pub(crate) fn dismiss_from_all_polls(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    account: &AccountId,
    role: Role,
) -> Result<()> {
    for id in poll_staff::polls_by_account(ctx.conn, account, role)? {
        if poll::by_id(ctx.conn, &id)?.is_none_or(|row| row.community_id != *access.community()) {
            continue;
        }
        let poll = super::lock(ctx, access, &id)?;
        if poll.phase() < Phase::Counted {
            dismiss(ctx, access, &poll, account, role.as_str())?;
        }
    }
    Ok(())
}
