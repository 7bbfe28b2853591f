//! Creates one-time links for accepting a role or resetting a password.

use yepiao_store::TextEnum;
use yepiao_store::accounts::invitation::{self, Grant, Invitation, InvitationEndReason};
use yepiao_store::accounts::{account, company_staff, membership, office};

use crate::accounts::access::{self, Caller, OfficeAccess};
use crate::accounts::join::MAX_NAME_LEN;
use crate::accounts::prelude::*;
use crate::accounts::roles::{Permission, handles_votes};
use crate::accounts::sign_in_log::{self, Origin, SignInEvent};
use crate::accounts::staff::LockOut;
use crate::accounts::{committee, roles};
use crate::base::token;
use crate::reactions;

text_enum! {
    /// The state of an invitation, as staff see it.
    pub enum InvitationState { Open, Used, Withdrawn, Expired }
}

/// How long an invitation link for a role is valid, in days.
const ROLE_LINK_TTL_DAYS: i64 = 7;
/// How long a password reset link is valid, in days.
const RESET_LINK_TTL_DAYS: i64 = 1;
/// Whoever may grant this role may also appoint the property company's accounts.
const COMPANY_RANK: Role = Role::Member;

/// The role offered by an invitation.
#[derive(Debug)]
pub struct RoleOffer {
    pub role: Role,
    /// The buildings assigned to a canvasser.
    pub buildings: Vec<String>,
    /// Whether the person works for the property management company.
    pub property_staff: bool,
    /// The name of the invited person.
    pub name: Option<String>,
}

/// A new link. Its secret is not stored and cannot be shown again.
pub struct InvitationLink {
    pub id: InvitationId,
    /// The secret part of the link.
    pub secret: Zeroizing<String>,
    pub expires_at: Timestamp,
}

/// A link for no community, office or account. [`create_link`] adds its secret.
fn draft_link(ctx: &mut Context<'_>, role: Grant, invited_by: Option<&AccountId>) -> Invitation {
    Invitation {
        id: ctx.new_id(),
        digest: String::new(),
        community_id: None,
        role,
        account_id: None,
        buildings: "[]".into(),
        property_staff: false,
        invited_by: invited_by.cloned(),
        created_at: ctx.now,
        expires_at: ctx.now + TimeDelta::days(ROLE_LINK_TTL_DAYS),
        ended: None,
        name: None,
        office_id: None,
        poll_id: None,
    }
}

fn create_link(ctx: &mut Context<'_>, draft: Invitation) -> Result<InvitationLink> {
    let secret = token::generate(ctx.rng);
    let row = Invitation { digest: token::sha256_hex(&secret), ..draft };
    invitation::add(ctx.conn, &row)?;
    Ok(InvitationLink { id: row.id, secret, expires_at: row.expires_at })
}

pub fn create_for_role(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    offer: RoleOffer,
) -> Result<InvitationLink> {
    committee::check_may_change_staff(ctx, access)?;
    if !access.may_grant(offer.role) {
        if !access.is_office_staff() || offer.role != Role::Chair {
            return Err(Refusal::NotSuperior.into());
        }
        // An office must not appoint a chair while the elected committee is functioning.
        if let Some(stored) = committee::find_current(ctx, access.community())?
            && !committee::needs_caretaker(ctx, &stored)?
        {
            return Err(Refusal::NoCaretakerNeeded.into());
        }
    }

    create_role_link(ctx, access.community(), Some(&access.caller().account), offer)
}

pub(crate) fn create_role_link(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    invited_by: Option<&AccountId>,
    offer: RoleOffer,
) -> Result<InvitationLink> {
    if offer.property_staff && handles_votes(offer.role) {
        return Err(Refusal::ConflictOfInterest.into());
    }
    let buildings = fields::buildings(&offer.buildings)?;
    if !buildings.is_empty() && offer.role != Role::Canvasser {
        return Err(Refusal::BuildingsForCanvassers.into());
    }

    let buildings = column::to_json("invitations.buildings", &buildings)?;
    let name = validate_name(offer.name)?;
    let draft = Invitation {
        community_id: Some(community.clone()),
        buildings,
        property_staff: offer.property_staff,
        name,
        ..draft_link(ctx, Grant::Role(offer.role), invited_by)
    };
    let link = create_link(ctx, draft)?;

    let details = [("role", offer.role.as_str().into())];
    audit::record(ctx, community, invited_by, Action::Invited, &link.id, &details)?;
    Ok(link)
}

fn validate_name(name: Option<String>) -> Result<Option<String>, Refusal> {
    name.filter(|name| !fields::is_blank(name))
        .map(|name| fields::line("name", &name, MAX_NAME_LEN))
        .transpose()
}

/// Invites a representative of the property management company.
pub fn create_for_company(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    buildings: &[String],
    name: Option<String>,
) -> Result<InvitationLink> {
    committee::check_not_under_recall(ctx, access)?;
    if !access.may_grant(COMPANY_RANK) {
        return Err(Refusal::NotSuperior.into());
    }
    if !buildings.is_empty() {
        return Err(Refusal::BuildingsForCanvassers.into());
    }

    let draft = Invitation {
        community_id: Some(access.community().clone()),
        property_staff: true,
        name: validate_name(name)?,
        ..draft_link(ctx, Grant::PropertyCompany, Some(&access.caller().account))
    };
    let link = create_link(ctx, draft)?;

    let details = [("role", Grant::PropertyCompany.as_str().into())];
    audit::record_in_community(ctx, access, Action::Invited, &link.id, &details)?;
    Ok(link)
}

/// Invites somebody to join an office's staff. As with all supervisors, only an operator may do
/// this.
pub fn create_for_office(
    ctx: &mut Context<'_>,
    access: &OfficeAccess,
    name: Option<String>,
) -> Result<InvitationLink> {
    access::require_operator(access.caller())?;

    let office = &access.office().id;
    let by = Some(&access.caller().account);
    let draft = Invitation {
        office_id: Some(office.clone()),
        name: validate_name(name)?,
        ..draft_link(ctx, Grant::Role(Role::Supervisor), by)
    };
    let link = create_link(ctx, draft)?;

    let details = [("role", Role::Supervisor.as_str().into()), ("office", office.as_str().into())];
    audit::record_in_service(ctx, by, Action::Invited, &link.id, &details)?;
    Ok(link)
}

pub fn office_page(
    ctx: &mut Context<'_>,
    access: &OfficeAccess,
    after: &str,
    limit: i64,
) -> Result<Vec<Invitation>> {
    access::require_operator(access.caller())?;
    Ok(invitation::office_page(ctx.conn, &access.office().id, after, limit)?)
}

pub fn withdraw_from_office(
    ctx: &mut Context<'_>,
    access: &OfficeAccess,
    id: &InvitationId,
) -> Result<()> {
    access::require_operator(access.caller())?;
    if !invitation::withdraw_from_office(ctx.conn, &access.office().id, id)? {
        return Err(Error::NotFound);
    }

    audit::record_for_caller(ctx, access.caller(), Action::InvitationWithdrawn, id, &[])
}

/// Creates a password reset link for a member of an office's staff.
pub fn create_office_reset(
    ctx: &mut Context<'_>,
    access: &OfficeAccess,
    account_id: &AccountId,
) -> Result<InvitationLink> {
    access::require_operator(access.caller())?;
    if office::list_by_account(ctx.conn, account_id)?.iter().all(|own| own.id != access.office().id)
    {
        return Err(Error::NotFound);
    }
    if account::by_id(ctx.conn, account_id)?.ok_or(Error::NotFound)?.operator {
        return Err(Refusal::NotSuperior.into());
    }

    let link = create_reset_link(ctx, account_id, Some(access.caller()))?;
    audit::record_for_caller(ctx, access.caller(), Action::ResetMade, account_id, &[])?;
    Ok(link)
}

/// Whether an account is on the staff of any office. A chair never outranks such an account,
/// whatever role it has in the chair's community.
fn works_for_office(ctx: &mut Context<'_>, account: &AccountId) -> Result<bool> {
    Ok(!office::list_by_account(ctx.conn, account)?.is_empty())
}

/// Lists the communities in which an account works, each with the role that a caller must be able
/// to grant in order to manage the account.
fn list_ranks(ctx: &mut Context<'_>, account: &AccountId) -> Result<Vec<(CommunityId, Role)>> {
    let roles = membership::list_by_account(ctx.conn, account)?
        .into_iter()
        .map(|row| (row.community_id, row.role));
    let companies = company_staff::list_communities(ctx.conn, account)?
        .into_iter()
        .map(|community| (community, COMPANY_RANK));
    Ok(roles.chain(companies).collect())
}

/// Invites an operator, unless one already has an account. Earlier links are withdrawn, because
/// they may still be visible in a terminal.
pub fn create_for_first_operator(ctx: &mut Context<'_>) -> Result<Option<InvitationLink>> {
    if has_operator(ctx)? {
        return Ok(None);
    }
    invitation::withdraw_operator_links(ctx.conn)?;
    create_from_cli(ctx, None, None).map(Some)
}

/// Whether an operator has an account. On a new installation, this is the first account.
pub fn has_operator(ctx: &mut Context<'_>) -> Result<bool> {
    Ok(!account::operators(ctx.conn)?.is_empty())
}

/// Creates an invitation from the command line: for an operator, or for the first chair of a
/// community.
pub fn create_from_cli(
    ctx: &mut Context<'_>,
    community: Option<&CommunityId>,
    role: Option<Role>,
) -> Result<InvitationLink> {
    match (community, role) {
        (None, None) => {
            let draft = draft_link(ctx, Grant::Operator, None);
            let link = create_link(ctx, draft)?;

            let details = [("role", Grant::Operator.as_str().into())];
            audit::record_in_service(ctx, None, Action::Invited, &link.id, &details)?;
            Ok(link)
        }
        (Some(community), Some(role)) => {
            yepiao_store::accounts::community::by_id(ctx.conn, community)?
                .ok_or(Error::NotFound)?;
            let offer =
                RoleOffer { role, buildings: Vec::new(), property_staff: false, name: None };
            create_role_link(ctx, community, None, offer)
        }
        _ => Err(Error::NotFound),
    }
}

/// Creates a password reset link for a staff member. The caller must be allowed to grant every role
/// that the account has in any community. Otherwise a chair could take over an account that has
/// more permissions elsewhere.
pub fn create_reset(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    account_id: &AccountId,
) -> Result<InvitationLink> {
    committee::check_may_change_staff(ctx, access)?;
    committee::guards::check_may_displace(ctx, access, account_id)?;

    let ranks = list_ranks(ctx, account_id)?;
    if ranks.iter().all(|(community, _)| community != access.community()) {
        return Err(Error::NotFound);
    }

    let account = account::by_id(ctx.conn, account_id)?.ok_or(Error::NotFound)?;
    let may_grant = |community: &CommunityId, role: Role| {
        let in_scope = community == access.community() || access.caller().is_operator;
        in_scope && access.may_grant(role)
    };
    let may_grant_all = ranks.iter().all(|(community, role)| may_grant(community, *role));

    // Revoking an annulment gives the suspended roles back to whoever has the password, so only
    // those who outrank a stand-in chair may reset it.
    let suspending = committee::suspension::list_suspending_communities(ctx, account_id)?;
    let outranks_stand_in = suspending.iter().all(|community| may_grant(community, Role::Chair));
    if account.operator
        || !may_grant_all
        || !outranks_stand_in
        || (!access.caller().is_operator && works_for_office(ctx, account_id)?)
    {
        return Err(Refusal::NotSuperior.into());
    }
    let caller = &access.caller().account;
    reactions::before_account_locked_out(ctx, caller, account_id, LockOut::Reset)?;

    let link = create_reset_link(ctx, account_id, Some(access.caller()))?;
    audit::record_in_community(ctx, access, Action::ResetMade, account_id, &[])?;
    Ok(link)
}

/// Creates a password reset link for the account with this login. This is used from the command
/// line and works for any account.
pub fn create_cli_reset_link(ctx: &mut Context<'_>, login: &str) -> Result<InvitationLink> {
    let login = fields::login(login)?;
    let account = account::by_login(ctx.conn, &login)?.ok_or(Error::NotFound)?;
    let link = create_reset_link(ctx, &account.id, None)?;
    audit::record_in_service(ctx, None, Action::ResetMade, &account.id, &[])?;
    Ok(link)
}

fn create_reset_link(
    ctx: &mut Context<'_>,
    account_id: &AccountId,
    invited_by: Option<&Caller>,
) -> Result<InvitationLink> {
    // Only the newest link is valid. The lock ensures that the second of two concurrent calls
    // withdraws the first call's link.
    account::lock(ctx.conn, account_id)?;
    invitation::withdraw_reset_links(ctx.conn, account_id)?;
    sign_in_log::record(ctx, Some(account_id), SignInEvent::ResetLink, &Origin::default(), None)?;

    let draft = Invitation {
        account_id: Some(account_id.clone()),
        expires_at: ctx.now + TimeDelta::days(RESET_LINK_TTL_DAYS),
        ..draft_link(ctx, Grant::Reset, invited_by.map(|caller| &caller.account))
    };
    create_link(ctx, draft)
}

/// Withdraws an unused invitation.
pub fn withdraw(ctx: &mut Context<'_>, access: &CommunityAccess, id: &InvitationId) -> Result<()> {
    committee::check_may_change_staff(ctx, access)?;
    let grant = invitation::find_grant(ctx.conn, access.community(), id)?.ok_or(Error::NotFound)?;
    if !access.has_permission(Permission::Staff) && grant != Grant::Role(Role::Chair) {
        return Err(Refusal::NotSuperior.into());
    }

    if !invitation::withdraw(ctx.conn, access.community(), id)? {
        return Err(Error::NotFound);
    }
    audit::record_in_community(ctx, access, Action::InvitationWithdrawn, id, &[])
}

pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    after: &str,
    limit: i64,
) -> Result<Vec<Invitation>> {
    let mut invitations = invitation::page(ctx.conn, access.community(), after, limit)?;
    for invitation in &mut invitations {
        withdraw_if_unauthorised(ctx, invitation)?;
    }
    Ok(invitations)
}

/// The state of an invitation at this time.
pub fn state(invitation: &Invitation, now: Timestamp) -> InvitationState {
    match invitation.ended {
        Some(InvitationEndReason::Used) => InvitationState::Used,
        Some(InvitationEndReason::Withdrawn) => InvitationState::Withdrawn,
        None if invitation.expires_at <= now => InvitationState::Expired,
        None => InvitationState::Open,
    }
}

/// Marks a link as withdrawn if its creator no longer has permission to create it. Otherwise a
/// dismissed staff member could use their own link to regain access.
pub(crate) fn withdraw_if_unauthorised(ctx: &mut Context<'_>, link: &mut Invitation) -> Result<()> {
    if link.ended.is_none() && !is_inviter_authorised(ctx, link)? {
        link.ended = Some(InvitationEndReason::Withdrawn);
    }
    Ok(())
}

fn is_inviter_authorised(ctx: &mut Context<'_>, link: &Invitation) -> Result<bool> {
    // Links created from the command line have no inviter. Access to the machine is sufficient
    // authorisation.
    let Some(inviter) = &link.invited_by else { return Ok(true) };
    if account::by_id(ctx.conn, inviter)?.is_some_and(|account| account.operator) {
        return Ok(true);
    }

    // A member whose recall is public cannot invite anybody, so their earlier links are suspended
    // until it ends.
    if let Some(community) = &link.community_id
        && committee::guards::is_under_recall(ctx, community, inviter)?
    {
        return Ok(false);
    }

    if let Some(community) = &link.community_id
        && let Some(inviter_role) = committee::find_inviter(ctx, community, &link.id)?
    {
        return Ok(matches!(inviter_role, committee::Inviter::Chair)
            || committee::sides::supervises(ctx, community, inviter)?);
    }

    if let Some(community) = &link.community_id
        && link.role == Grant::Role(Role::Chair)
    {
        return access::is_office_staff(ctx, inviter, community);
    }

    // The account may have joined an office after a chair created its password reset link.
    if let Some(account) = &link.account_id
        && works_for_office(ctx, account)?
    {
        return Ok(false);
    }

    let roles: Vec<(CommunityId, Role)> = match (&link.account_id, &link.community_id, link.role) {
        (Some(account), ..) => list_ranks(ctx, account)?,
        (None, Some(community), Grant::PropertyCompany) => vec![(community.clone(), COMPANY_RANK)],
        (None, Some(community), Grant::Role(role)) => vec![(community.clone(), role)],
        (None, ..) => return Ok(false),
    };

    for (community, role) in roles {
        let inviter_memberships = membership::list_in_community(ctx.conn, &community, inviter)?;
        if !inviter_memberships.iter().any(|membership| roles::may_grant(membership.role, role))
            || (link.community_id.is_none()
                && committee::guards::is_under_recall(ctx, &community, inviter)?)
        {
            return Ok(false);
        }
    }
    Ok(true)
}
