//! Access control: who the caller is and what they may do. No other file decides this.

use yepiao_assembly::course::Actor;
use yepiao_assembly::role::Role as Office;
use yepiao_store::accounts::account::{self, Account};
use yepiao_store::accounts::office::{self, Office as OfficeRow};
use yepiao_store::accounts::{community, company_staff, membership, program_token, session};
use yepiao_store::voting::poll_staff;

use crate::accounts::buildings::normalize_buildings;
use crate::accounts::committee::guards;
use crate::accounts::roles::{Permission, Role, handles_votes, operator_has_permission};
use crate::accounts::{program_tokens, roles};
use crate::base::prelude::*;

/// The id of the session or API token that a request's bearer token stands for.
pub enum Credential {
    Session(SessionId),
    ApiToken(ProgramTokenId),
}

/// A signed-in staff member.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Caller {
    pub account: AccountId,
    /// `None` if the caller sent an API token as the bearer token.
    pub session: Option<SessionId>,
    /// Whether the account belongs to an operator, who runs the service.
    pub(crate) is_operator: bool,
}

/// A permission that was checked for a request. The reply stored for an `Idempotency-Key` is sent
/// again only if the caller still has all the permissions that were checked for the original
/// request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum CheckedPermission {
    Community {
        id: CommunityId,
        #[serde(rename = "right")]
        permission: Permission,
        /// The buildings that the caller was limited to. `None` means all buildings.
        buildings: Option<Vec<String>>,
        #[serde(default)]
        poll: Option<PollId>,
    },
    /// The caller must represent the property company of the community with this id.
    Company { id: CommunityId },
    /// The caller must be an operator, or on the staff of the office with this id or of its
    /// district.
    Office { id: OfficeId },
    /// The caller must be appointed to a role in a poll.
    Poll {
        id: PollId,
        /// The role names. The caller must have one of these roles.
        roles: Vec<String>,
    },
}

impl CheckedPermission {
    /// Checks the permission again. Returns the refusal that the request would get if it were made
    /// now.
    pub(crate) fn check(&self, ctx: &mut Context<'_>, caller: &Caller) -> Result<()> {
        match self {
            Self::Community { id, permission, buildings, poll } => {
                let access = match poll {
                    Some(poll) => authorize_poll(ctx, caller, id, poll, *permission)?,
                    None => authorize(ctx, caller, id, *permission)?,
                };
                let covers_buildings = match (access.allowed_buildings(), buildings) {
                    (None, _) => true,
                    (Some(_), None) => false,
                    (Some(current), Some(required)) => {
                        required.iter().all(|building| current.contains(building))
                    }
                };
                if covers_buildings { Ok(()) } else { Err(Refusal::Forbidden.into()) }
            }
            Self::Company { id } => {
                if company_staff::contains(ctx.conn, id, &caller.account)? {
                    Ok(())
                } else {
                    Err(Error::NotFound)
                }
            }
            Self::Office { id } => authorize_office(ctx, caller, id).map(drop),
            Self::Poll { id, roles } => {
                let is_appointed = appointed_roles(ctx, caller, id)?
                    .iter()
                    .any(|appointed_role| roles.iter().any(|role| role == appointed_role.as_str()));
                if is_appointed { Ok(()) } else { Err(Refusal::NotServing.into()) }
            }
        }
    }
}

/// Proof that a caller may work in one community. Only this module can create it, so a flow that
/// takes one cannot be called without an access check.
#[derive(Debug, Clone)]
pub struct CommunityAccess {
    caller: Caller,
    community: CommunityId,
    /// The permission that was checked.
    permission: Permission,
    roles: Vec<Role>,
    /// The buildings assigned to a canvasser. Ignored for other roles.
    buildings: Vec<String>,
    /// Whether the caller works for the community's subdistrict office or district, which makes
    /// them a supervisor.
    is_office_staff: bool,
}

impl CommunityAccess {
    pub const fn caller(&self) -> &Caller {
        &self.caller
    }

    pub const fn community(&self) -> &CommunityId {
        &self.community
    }

    /// The permission that was checked.
    pub const fn permission(&self) -> Permission {
        self.permission
    }

    pub fn roles(&self) -> &[Role] {
        &self.roles
    }

    pub const fn is_office_staff(&self) -> bool {
        self.is_office_staff
    }

    /// Returns this access, limited to the roles that apply in one poll. Once the chair has
    /// appointed a teller or a canvasser for the poll, only the appointed people have that role in
    /// it.
    pub(crate) fn restrict_to_poll(&self, ctx: &mut Context<'_>, poll: &PollId) -> Result<Self> {
        let mut roles = self.roles.clone();
        if roles.iter().copied().any(handles_votes) {
            let assigned_roles = poll_staff::assigned_roles(ctx.conn, &self.community, poll)?;
            let caller_roles = appointed_roles(ctx, &self.caller, poll)?;
            roles.retain(|role| caller_roles.contains(role) || !assigned_roles.contains(role));
        }

        Ok(Self { roles, ..self.clone() })
    }

    /// Whether the caller has one of these roles and is appointed to it in a poll.
    pub(crate) fn is_appointed(
        &self,
        ctx: &mut Context<'_>,
        poll: &PollId,
        required_roles: &[Role],
    ) -> Result<bool> {
        Ok(appointed_roles(ctx, &self.caller, poll)?
            .iter()
            .any(|role| required_roles.contains(role) && self.roles.contains(role)))
    }

    /// Refuses a witness who is not one of the poll's tellers or canvassers.
    pub(crate) fn check_witness(&self, ctx: &mut Context<'_>, poll: &PollId) -> Result<()> {
        self.check_appointed(ctx, poll, &[Role::Teller, Role::Canvasser])
    }

    /// Refuses the caller unless [`Self::is_appointed`] is true. Anybody who handles votes must be
    /// appointed, even if the chair has not made any appointments yet.
    pub(crate) fn check_appointed(
        &self,
        ctx: &mut Context<'_>,
        poll: &PollId,
        required_roles: &[Role],
    ) -> Result<()> {
        if !self.is_appointed(ctx, poll, required_roles)? {
            return Err(Refusal::NotServing.into());
        }

        let roles = required_roles.iter().map(|role| role.as_str().to_owned()).collect();
        ctx.checked_permissions.push(CheckedPermission::Poll { id: poll.to_owned(), roles });
        Ok(())
    }

    /// Whether the caller may grant or remove this role in the community.
    pub(crate) fn may_grant(&self, role: Role) -> bool {
        self.caller.is_operator
            || self.roles.iter().any(|&own_role| roles::may_grant(own_role, role))
    }

    /// Whether the caller has this permission in the community. Any permission can be tested, not
    /// only the one passed to `authorize`.
    pub fn has_permission(&self, permission: Permission) -> bool {
        self.roles.iter().any(|&role| roles::has_permission(role, permission))
            || (self.caller.is_operator && operator_has_permission(permission))
            || (self.is_office_staff && roles::office_staff_has_permission(permission))
    }

    /// Whether the caller may work in a building. The name must be spelled as on the roll.
    pub(crate) fn may_work_in(&self, building: &str) -> bool {
        self.allowed_buildings()
            .is_none_or(|buildings| buildings.iter().any(|name| name == building))
    }

    pub(crate) fn check_building(&self, building: &str) -> Result<(), Refusal> {
        if self.may_work_in(building) { Ok(()) } else { Err(Refusal::OtherBuilding) }
    }

    /// The role under which the caller changes a poll's state: their highest role, or operator if
    /// they have none.
    pub(crate) fn actor(&self) -> Actor {
        let roles_by_rank = [
            Role::Chair,
            Role::Teller,
            Role::Member,
            Role::Supervisor,
            Role::Canvasser,
            Role::Auditor,
        ];
        let highest_role = roles_by_rank.into_iter().find(|role| self.roles.contains(role));
        Actor::Person(highest_role.map_or(Office::Operator, Role::office))
    }

    /// The buildings that the caller is limited to, spelled as on the roll. `None` means all
    /// buildings. Only callers whose sole role is canvasser are limited.
    pub(crate) fn allowed_buildings(&self) -> Option<&[String]> {
        let is_limited =
            !self.roles.is_empty() && self.roles.iter().all(|role| *role == Role::Canvasser);
        is_limited.then_some(self.buildings.as_slice())
    }
}

/// Returns the caller if the credential is still valid. Roles are read on every request, so
/// removals apply immediately.
pub fn authenticate(ctx: &mut Context<'_>, credential: &Credential) -> Result<Caller> {
    let (account_id, session, api_token) = match credential {
        Credential::Session(id) => {
            let stored = session::by_id(ctx.conn, id)?
                .filter(|stored| is_valid(stored, ctx.now))
                .ok_or(Refusal::SessionEnded)?;
            let opened_with = match &stored.credential_id {
                Some(id) => program_token::by_id(ctx.conn, &ProgramTokenId::new(id))?,
                None => None,
            };
            if opened_with.as_ref().is_some_and(|token| token.revoked_at.is_some()) {
                return Err(Refusal::SessionEnded.into());
            }
            (stored.account_id, Some(stored.id), opened_with)
        }
        Credential::ApiToken(id) => {
            let token = program_token::by_id(ctx.conn, id)?.ok_or(Refusal::TokenRevoked)?;
            program_tokens::check_valid(&token, ctx.now)?;
            (token.account_id.clone(), None, Some(token))
        }
    };
    ctx.api_token = api_token.map(|token| token.id);

    let account = account::by_id(ctx.conn, &account_id)?.ok_or(Refusal::SessionEnded)?;
    Ok(Caller { account: account.id, session, is_operator: account.operator })
}

pub fn load_account(ctx: &mut Context<'_>, caller: &Caller) -> Result<Account> {
    account::by_id(ctx.conn, &caller.account)?.ok_or(Error::NotFound)
}

pub(crate) fn is_valid(session: &session::Session, now: Timestamp) -> bool {
    session.ended.is_none() && session.expires_at > now
}

/// Checks a permission in a community and returns the access. Callers without a role there get
/// [`Error::NotFound`], as if the community did not exist.
pub fn authorize(
    ctx: &mut Context<'_>,
    caller: &Caller,
    community: &CommunityId,
    permission: Permission,
) -> Result<CommunityAccess> {
    let memberships = membership::list_in_community(ctx.conn, community, &caller.account)?;
    let mut roles = Vec::with_capacity(memberships.len());
    let mut buildings = Vec::new();
    for membership in &memberships {
        let role = membership.role;
        if role == Role::Canvasser {
            // The chair may write `3号楼` where the roll has `3`, so building names are converted
            // to the roll's spelling first.
            let names = super::staff::parse_buildings(&membership.buildings)?;
            buildings = normalize_buildings(ctx, community, &names)?;
        }
        roles.push(role);
    }

    let is_office_staff = is_office_staff(ctx, &caller.account, community)?;
    if is_office_staff && !roles.contains(&Role::Supervisor) {
        roles.push(Role::Supervisor);
    }

    if roles.is_empty() && !caller.is_operator {
        return Err(Error::NotFound);
    }
    if caller.is_operator && community::by_id(ctx.conn, community)?.is_none() {
        return Err(Error::NotFound);
    }

    let access = CommunityAccess {
        caller: caller.clone(),
        community: community.to_owned(),
        permission,
        roles,
        buildings,
        is_office_staff,
    };
    if !access.has_permission(permission) {
        return Err(Refusal::Forbidden.into());
    }
    guards::check_permission_not_suspended(ctx, &access)?;

    let buildings = access.allowed_buildings().map(<[String]>::to_vec);
    ctx.checked_permissions.push(CheckedPermission::Community {
        id: community.to_owned(),
        permission,
        buildings,
        poll: None,
    });
    Ok(access)
}

/// Whether an account is on the staff of a community's subdistrict office or its district.
pub(crate) fn is_office_staff(
    ctx: &mut Context<'_>,
    account: &AccountId,
    community: &CommunityId,
) -> Result<bool> {
    let offices = office::list_supervised(ctx.conn, account)?;
    Ok(!offices.is_empty() && community::belongs_to(ctx.conn, community, &offices)?)
}

/// Like [`authorize`], but uses the caller's roles in one poll. Poll routes that tellers or
/// canvassers can call must use it.
pub fn authorize_poll(
    ctx: &mut Context<'_>,
    caller: &Caller,
    community: &CommunityId,
    poll: &PollId,
    permission: Permission,
) -> Result<CommunityAccess> {
    let access = authorize(ctx, caller, community, permission)?.restrict_to_poll(ctx, poll)?;
    // The caller does not have to be appointed in the poll to see data that is visible to all
    // staff.
    if permission != Permission::See && !access.has_permission(permission) {
        return Err(Refusal::NotServing.into());
    }

    let buildings = access.allowed_buildings().map(<[String]>::to_vec);
    ctx.checked_permissions.push(CheckedPermission::Community {
        id: community.to_owned(),
        permission,
        buildings,
        poll: Some(poll.to_owned()),
    });
    Ok(access)
}

/// Proof that a caller may work on a community's issues. The property company may work only on the
/// issues assigned to it.
#[derive(Debug)]
pub struct IssueAccess {
    account: AccountId,
    community: CommunityId,
    is_company: bool,
}

impl IssueAccess {
    pub const fn account(&self) -> &AccountId {
        &self.account
    }

    pub const fn community(&self) -> &CommunityId {
        &self.community
    }

    pub const fn is_company(&self) -> bool {
        self.is_company
    }
}

impl From<&CommunityAccess> for IssueAccess {
    fn from(access: &CommunityAccess) -> Self {
        Self {
            account: access.caller.account.clone(),
            community: access.community.clone(),
            is_company: false,
        }
    }
}

/// Like [`authorize`] with [`Permission::HandleIssues`], but also admits the property company. This
/// is the only check that admits it.
pub fn authorize_issues(
    ctx: &mut Context<'_>,
    caller: &Caller,
    community: &CommunityId,
) -> Result<IssueAccess> {
    match authorize(ctx, caller, community, Permission::HandleIssues) {
        Err(Error::NotFound | Error::Refused(Refusal::Forbidden))
            if company_staff::contains(ctx.conn, community, &caller.account)? =>
        {
            ctx.checked_permissions.push(CheckedPermission::Company { id: community.to_owned() });
            Ok(IssueAccess {
                account: caller.account.clone(),
                community: community.to_owned(),
                is_company: true,
            })
        }
        staff => Ok(IssueAccess::from(&staff?)),
    }
}

/// Proof that a caller is an operator, or on the staff of an office or of its district.
#[derive(Debug)]
pub struct OfficeAccess {
    caller: Caller,
    office: OfficeRow,
    is_staff: bool,
}

impl OfficeAccess {
    pub const fn caller(&self) -> &Caller {
        &self.caller
    }

    pub const fn office(&self) -> &OfficeRow {
        &self.office
    }

    /// Refuses an operator who is not on the office's staff, because operators may not see polls.
    pub fn require_staff(&self) -> Result<()> {
        if self.is_staff { Ok(()) } else { Err(Refusal::Forbidden.into()) }
    }
}

/// Returns the caller's access to an office. Callers without access get the same error whether or
/// not the office exists.
pub fn authorize_office(
    ctx: &mut Context<'_>,
    caller: &Caller,
    id: &OfficeId,
) -> Result<OfficeAccess> {
    let is_staff = office::list_supervised(ctx.conn, &caller.account)?
        .iter()
        .any(|supervised| supervised == id);
    if !is_staff {
        require_operator(caller)?;
    }

    let office = office::by_id(ctx.conn, id)?.ok_or(Error::NotFound)?;
    ctx.checked_permissions.push(CheckedPermission::Office { id: id.to_owned() });
    Ok(OfficeAccess { caller: caller.clone(), office, is_staff })
}

fn appointed_roles(ctx: &mut Context<'_>, caller: &Caller, poll: &PollId) -> Result<Vec<Role>> {
    Ok(poll_staff::list(ctx.conn, poll, &caller.account)?
        .iter()
        .map(|appointment| appointment.role)
        .collect())
}

/// Refuses everybody but operators.
pub fn require_operator(caller: &Caller) -> Result<()> {
    if caller.is_operator { Ok(()) } else { Err(Refusal::Forbidden.into()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn access_with(roles: &[Role]) -> CommunityAccess {
        let caller = Caller { account: AccountId::new("a"), session: None, is_operator: false };
        CommunityAccess {
            caller,
            community: CommunityId::new("c"),
            permission: Permission::See,
            roles: roles.to_vec(),
            buildings: vec!["3栋".into()],
            is_office_staff: false,
        }
    }

    #[test]
    fn only_canvassers_without_another_role_are_limited_to_their_buildings() {
        assert_eq!(
            access_with(&[Role::Canvasser]).allowed_buildings(),
            Some(["3栋".to_owned()].as_slice())
        );
        assert_eq!(access_with(&[Role::Canvasser, Role::Member]).allowed_buildings(), None);
        assert_eq!(access_with(&[Role::Chair]).allowed_buildings(), None);
    }
}
