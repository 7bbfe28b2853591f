//! Appoints or changes a poll's team.

use yepiao_store::accounts::{account, membership};
use yepiao_store::voting::team::{self as rows, Side, TeamMember};

use crate::accounts::committee;
use crate::accounts::invite::InvitationLink;
use crate::accounts::join::MAX_NAME_LEN;
use crate::voting::balloting::opening::service_key;
use crate::voting::balloting::opening::trustees::{self, TrusteeNames};
use crate::voting::balloting::team::{CHAIR_PLACE, is_teller, joining};
use crate::voting::convening::prelude::*;

/// Requiring two of three keys means that no one can decrypt alone and one key can safely be lost.
const THRESHOLD: u32 = 2;

text_enum! {
    /// Who the poll's trustees are.
    pub enum KeyHolders {
        /// All three members.
        Team,
        /// Only the chair, which is enough when there are no electronic ballots.
        Chair,
        /// People who are appointed separately.
        Others,
    }
}

#[derive(Debug)]
pub enum Person {
    /// The account of somebody who is already on the community's staff.
    Account(AccountId),
    /// The name of somebody who needs an invitation.
    Newcomer(String),
}

#[derive(Debug)]
pub struct Colleague {
    pub person: Person,
    pub side: Side,
}

#[derive(Debug)]
pub struct TeamInput {
    pub chair_side: Side,
    pub colleagues: [Colleague; 2],
    pub key_holders: KeyHolders,
    /// Whether keys that were already made may be discarded if the trustees change.
    pub restart: bool,
}

/// Appoints the caller and two colleagues as the team, and returns the new invitations by position.
/// Anyone whose position is unchanged keeps their invitation.
pub fn appoint(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    input: &TeamInput,
) -> Result<BTreeMap<i64, InvitationLink>> {
    let chair = &access.caller().account;
    committee::check_may_change_staff(ctx, access)?;
    // The lock fixes the team only because its members may hold keys.
    if poll.phase() != Phase::Announced || !service_key::is_held(ctx, &poll.row.id)? {
        trustees::check_trustees_editable(ctx, poll)?;
    }
    polls::check_no_interest(ctx, poll, chair)?;

    let previous = rows::list(ctx.conn, &poll.row.id)?;
    let mut members = build_members(ctx, access, poll, input)?;
    for member in &mut members {
        if let Some(earlier) = previous.iter().find(|earlier| is_same(earlier, member)) {
            member.name.clone_from(&earlier.name);
            member.invitation_id.clone_from(&earlier.invitation_id);
        }
    }
    check_distinct(&members)?;

    for earlier in &previous {
        if !members.iter().any(|member| is_same(earlier, member)) {
            release(ctx, access, poll, earlier)?;
        }
    }
    if !has_same_trustees(&previous, &members) {
        replace_trustees(ctx, access, poll, &members, input.restart)?;
    }

    let mut links = BTreeMap::new();
    for mut member in members {
        match &member.account_id {
            Some(account) if account != chair => joining::assign_duties(ctx, poll, account, chair)?,
            None if member.invitation_id.is_none() => {
                let link = joining::create_invitation(ctx, access, &member.name)?;
                member.invitation_id = Some(link.id.clone());
                links.insert(member.place, link);
            }
            _ => {}
        }
        rows::save(ctx.conn, &member)?;
    }

    audit::record_in_community(ctx, access, Action::TeamNamed, &poll.row.id, &[])?;
    Ok(links)
}

/// Gives a repeat, restart or second round the team of the poll that it follows, together with that
/// poll's other staff. A member who can no longer serve is shown as having left.
pub(crate) fn copy(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    source: &Poll,
    target: &LockedPoll,
) -> Result<()> {
    let mut members = rows::list(ctx.conn, &source.row.id)?;
    if members.is_empty() {
        return Ok(());
    }
    for member in &mut members {
        member.poll_id.clone_from(&target.row.id);
        // An invitation admits its holder to one poll only.
        member.invitation_id = None;
        member.is_trustee &= !target.is_paper_only();
    }

    replace_trustees(ctx, access, target, &members, false)?;
    for member in &members {
        rows::save(ctx.conn, member)?;
    }

    for (held, _) in polls::list_staff(ctx, source, StaffCursor::START, i64::MAX)? {
        if !super::has_role(ctx, target, &held.account_id, held.role)? {
            continue;
        }
        let by = &access.caller().account;
        match polls::add_appointment(ctx, target, &held.account_id, held.role, by) {
            // This person has had a conflict of interest since they were appointed.
            Err(Error::Refused(_)) => {}
            outcome => outcome?,
        }
    }
    Ok(())
}

fn build_members(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    input: &TeamInput,
) -> Result<Vec<TeamMember>> {
    let person = Person::Account(access.caller().account.clone());
    let chair = Colleague { person, side: input.chair_side };
    let [first, second] = &input.colleagues;

    let mut members = Vec::new();
    for (place, colleague) in (CHAIR_PLACE..).zip([&chair, first, second]) {
        let (name, account_id) = match &colleague.person {
            Person::Account(id) => (load_staff_name(ctx, access, poll, id)?, Some(id.clone())),
            Person::Newcomer(name) => (fields::line("colleagues", name, MAX_NAME_LEN)?, None),
        };
        let is_trustee = match input.key_holders {
            KeyHolders::Team => true,
            KeyHolders::Chair => place == CHAIR_PLACE,
            KeyHolders::Others => false,
        };
        members.push(TeamMember {
            poll_id: poll.row.id.clone(),
            place,
            name,
            side: colleague.side,
            account_id,
            invitation_id: None,
            is_trustee,
        });
    }
    Ok(members)
}

/// Returns the name of a staff member who can be added to the team. Supervisors and auditors
/// oversee the team, so they can only join by accepting an invitation.
fn load_staff_name(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    id: &AccountId,
) -> Result<String> {
    let memberships = membership::list_in_community(ctx.conn, access.community(), id)?;
    let oversees = |role: Role| matches!(role, Role::Supervisor | Role::Auditor);
    let is_overseer = memberships.iter().any(|row| oversees(row.role));
    let is_staff = memberships.iter().any(|row| !oversees(row.role));

    let team = rows::list(ctx.conn, &poll.row.id)?;
    let has_agreed = access.caller().account == *id
        || team.iter().any(|member| member.account_id.as_ref() == Some(id));
    if !is_staff || (is_overseer && !has_agreed) {
        return Err(Error::NotFound);
    }
    Ok(account::by_id(ctx.conn, id)?.ok_or(Error::NotFound)?.name)
}

fn check_distinct(members: &[TeamMember]) -> Result<()> {
    let mut accounts = BTreeSet::new();
    let mut names = BTreeSet::new();
    for member in members {
        if member.account_id.as_ref().is_some_and(|account| !accounts.insert(account)) {
            return Err(Refusal::TeamMemberTwice.into());
        }
        if !names.insert(&member.name) {
            return Err(Refusal::NameTwice.into());
        }
    }
    Ok(())
}

/// Whether both rows have the same person in the same position.
fn is_same(one: &TeamMember, other: &TeamMember) -> bool {
    one.place == other.place
        && one.account_id == other.account_id
        && (one.account_id.is_some() || one.name == other.name)
}

fn has_same_trustees(previous: &[TeamMember], members: &[TeamMember]) -> bool {
    let before: Vec<_> = previous.iter().filter(|member| member.is_trustee).collect();
    let after: Vec<_> = members.iter().filter(|member| member.is_trustee).collect();
    before.len() == after.len() && before.iter().zip(after).all(|(one, other)| is_same(one, other))
}

/// Removes a replaced member from this poll. They keep their roles, which other polls may need.
fn release(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    member: &TeamMember,
) -> Result<()> {
    if let Some(account) = &member.account_id
        && is_teller(ctx, poll, account)?
    {
        polls::dismiss(ctx, access, poll, account, Role::Teller.as_str())?;
    }
    joining::withdraw_invitation(ctx, access, member)
}

fn replace_trustees(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    members: &[TeamMember],
    restart: bool,
) -> Result<()> {
    let holders = members.iter().filter(|member| member.is_trustee);
    let names: Vec<String> = holders.map(|member| member.name.clone()).collect();
    let mut trustee_names = TrusteeNames {
        single_key_holders: Vec::new(),
        members: Vec::new(),
        threshold: THRESHOLD,
        restart,
    };
    match names.len() {
        0 => return trustees::dismiss_all(ctx, poll, restart),
        1 => trustee_names.single_key_holders = names,
        _ => trustee_names.members = names,
    }

    // The links are discarded, because each member requests their own.
    trustees::appoint(ctx, access, poll, &trustee_names)?;
    Ok(())
}
