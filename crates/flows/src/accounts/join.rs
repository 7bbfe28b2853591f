//! Redeems one-time links: creates an account, adds a role to an existing one, or sets a new
//! password.

use yepiao_store::accounts::account::{self, Account};
use yepiao_store::accounts::invitation::{self, Grant, Invitation};
use yepiao_store::accounts::membership::{self, Membership};
use yepiao_store::accounts::session::SessionEndReason;
use yepiao_store::accounts::{community, company_staff, office, program_token};
use yepiao_store::{StoreError, TextEnum};

use crate::accounts::access::Caller;
use crate::accounts::invite::InvitationState;
use crate::accounts::password::Password;
use crate::accounts::prelude::*;
use crate::accounts::roles::handles_votes;
use crate::accounts::staff::LockOut;
use crate::accounts::{committee, history, invite, second_factor, session};
use crate::base::token;
use crate::reactions;

text_enum! {
    /// The state of a link, as its holder sees it.
    pub enum LinkState { Good, Used, Withdrawn, Expired }
}

pub(crate) const PHONE_COLUMN: &str = "accounts.phone";

/// Maximum length of the name that colleagues see, in characters.
pub(crate) const MAX_NAME_LEN: usize = 40;

/// The data for a new account.
#[derive(Clone)]
pub struct NewUser {
    pub login: String,
    /// The name that colleagues see.
    pub name: String,
    /// The user's phone number. It is treated as personal data.
    pub phone: Option<Zeroizing<String>>,
}

/// Describes what a link is for. It is shown to the link's holder before they use it.
pub struct LinkDetails {
    /// The role that the link grants; `None` for a password reset.
    pub role: Option<Grant>,
    /// The community's name; `None` for operators, offices and password resets.
    pub community: Option<String>,
    /// The name of the office whose staff the link's holder joins.
    pub office: Option<String>,
    /// For a password reset: the account's login.
    pub login: Option<String>,
    /// The name of the staff member who created the link; `None` if it was created from the command
    /// line.
    pub invited_by: Option<String>,
    /// The name of the invited person, if the inviter entered one.
    pub name: Option<String>,
    pub expires_at: Timestamp,
    pub state: LinkState,
    /// Whether signing in requires an SMS code.
    pub needs_code: bool,
    /// Whether the community's chair and members belong to a committee.
    pub has_committee: bool,
}

/// Returns a link's details, even if the link is no longer valid, so that the user knows whom to
/// ask for a new one.
pub fn get_details(ctx: &mut Context<'_>, secret: &str) -> Result<LinkDetails> {
    let mut row = invitation::by_digest(ctx.conn, &token::sha256_hex(secret))?
        .ok_or(Refusal::InvitationWorthless)?;
    invite::withdraw_if_unauthorised(ctx, &mut row)?;

    let mut find_account =
        |id: Option<&AccountId>| id.map_or(Ok(None), |id| account::by_id(ctx.conn, id));
    let target = find_account(row.account_id.as_ref())?;
    let invited_by = find_account(row.invited_by.as_ref())?;
    let community = match &row.community_id {
        Some(id) => community::by_id(ctx.conn, id)?.map(|community| community.name),
        None => None,
    };
    let office =
        row.office_id.as_ref().map(|id| office::by_id(ctx.conn, id)).transpose()?.flatten();

    let state = match invite::state(&row, ctx.now) {
        InvitationState::Open => LinkState::Good,
        InvitationState::Used => LinkState::Used,
        InvitationState::Withdrawn => LinkState::Withdrawn,
        InvitationState::Expired => LinkState::Expired,
    };
    let has_committee = match &row.community_id {
        Some(id) => committee::is_link_to_committee(ctx, id, &row.id)?,
        None => false,
    };

    Ok(LinkDetails {
        has_committee,
        role: row.account_id.is_none().then_some(row.role),
        community,
        office: office.map(|office| office.name),
        login: target.map(|account| account.login),
        invited_by: invited_by.map(|account| account.name),
        name: row.name,
        expires_at: row.expires_at,
        state,
        needs_code: second_factor::is_on(ctx)?,
    })
}

/// Validates the link, the new user's fields and the password. This runs before the password is
/// hashed, because hashing is slow.
pub fn validate_request(
    ctx: &mut Context<'_>,
    secret: &str,
    new_user: Option<&NewUser>,
    password: &Password,
) -> Result<()> {
    let digest = token::sha256_hex(secret);
    let row = invitation::find_valid(ctx.conn, &digest, ctx.now)?;
    match (new_user, &require_valid_link(ctx, row)?.account_id) {
        (Some(NewUser { login, name, phone }), None) => {
            let checked_login = fields::login(login);
            if let Ok(login) = &checked_login
                && account::by_login(ctx.conn, login)?.is_some()
            {
                return Err(Refusal::LoginTaken.into());
            }

            let password = password.validate(checked_login.as_ref().unwrap_or(login));
            let phone =
                phone.as_ref().and_then(|phone| fields::phone(phone).map(Zeroizing::new).err());
            fields::check_all(&[
                checked_login.err(),
                password.err(),
                phone,
                fields::line("name", name, MAX_NAME_LEN).err(),
            ])
        }
        (None, Some(id)) => Ok(password
            .validate(&account::by_id(ctx.conn, id)?.ok_or(Refusal::InvitationWorthless)?.login)?),
        _ => Err(Refusal::InvitationOfOtherKind.into()),
    }
}

fn consume_invitation(ctx: &mut Context<'_>, secret: &str) -> Result<Invitation> {
    let row = invitation::consume(ctx.conn, &token::sha256_hex(secret), ctx.now)?;
    require_valid_link(ctx, row.map(|row| Invitation { ended: None, ..row }))
}

/// Returns the link if it exists and its creator still has permission to create such a link.
fn require_valid_link(ctx: &mut Context<'_>, row: Option<Invitation>) -> Result<Invitation> {
    let mut row = row.ok_or(Refusal::InvitationWorthless)?;
    invite::withdraw_if_unauthorised(ctx, &mut row)?;
    if row.ended.is_none() { Ok(row) } else { Err(Refusal::InvitationWorthless.into()) }
}

fn refuse_duplicate(error: StoreError) -> Error {
    match error {
        StoreError::Duplicate => Refusal::RoleHeld.into(),
        other => other.into(),
    }
}

fn grant_role(ctx: &mut Context<'_>, invitation: &Invitation, account: &AccountId) -> Result<()> {
    let details =
        [("role", invitation.role.as_str().into()), ("invitation", invitation.id.as_str().into())];

    match (&invitation.community_id, invitation.role) {
        (None, Grant::Operator) => account::make_operator(ctx.conn, account)?,
        (None, _) => {
            let office = invitation.office_id.as_ref().ok_or(Refusal::InvitationOfOtherKind)?;
            history::record_invitation(ctx, invitation, account)?;
            office::add_staff(ctx.conn, office, account, ctx.now).map_err(refuse_duplicate)?;
        }
        (Some(_), Grant::Operator | Grant::Reset) => {
            return Err(Refusal::InvitationOfOtherKind.into());
        }
        (Some(community), Grant::PropertyCompany) => {
            if membership::list_in_community(ctx.conn, community, account)?
                .iter()
                .any(|row| handles_votes(row.role))
            {
                return Err(Refusal::ConflictOfInterest.into());
            }
            company_staff::add(ctx.conn, community, account, ctx.now).map_err(refuse_duplicate)?;
        }
        (Some(community), Grant::Role(role)) => {
            if handles_votes(role) && company_staff::contains(ctx.conn, community, account)? {
                return Err(Refusal::ConflictOfInterest.into());
            }

            let row = Membership {
                community_id: community.clone(),
                account_id: account.to_owned(),
                role,
                version: 1,
                buildings: invitation.buildings.clone(),
                property_staff: invitation.property_staff,
                granted_by: invitation.invited_by.clone(),
                granted_at: ctx.now,
            };
            history::record_invitation(ctx, invitation, account)?;
            history::record_role(ctx, community, None, account, role)?;
            membership::add(ctx.conn, &row).map_err(refuse_duplicate)?;
            committee::link_account(ctx, community, invitation, account)?;
            reactions::after_invitation_accepted(ctx, invitation, account)?;
        }
    }

    let community = invitation.community_id.as_ref();
    audit::append(ctx, community, Some(account), Action::Joined, account, &details)
}

/// Creates an account with the link's role. `password` is a hash in PHC format. Returns the
/// account's id.
pub fn create_account(
    ctx: &mut Context<'_>,
    secret: &str,
    new_user: NewUser,
    password: String,
) -> Result<AccountId> {
    let invitation = consume_invitation(ctx, secret)?;
    if invitation.account_id.is_some() {
        return Err(Refusal::InvitationOfOtherKind.into());
    }

    let id: AccountId = ctx.new_id();
    let phone = match new_user.phone {
        None => None,
        Some(phone) => {
            let phone = Zeroizing::new(fields::phone(&phone)?);
            Some(ctx.vault.seal(ctx.rng, StorageLocation(PHONE_COLUMN, &id), phone.as_bytes())?)
        }
    };

    let row = Account {
        id,
        version: 1,
        login: fields::login(&new_user.login)?,
        name: fields::line("name", &new_user.name, MAX_NAME_LEN)?,
        password,
        phone,
        operator: false,
        created_at: ctx.now,
    };
    account::add(ctx.conn, &row).map_err(|error| match error {
        StoreError::Duplicate => Error::Refused(Refusal::LoginTaken),
        other => other.into(),
    })?;

    grant_role(ctx, &invitation, &row.id)?;
    Ok(row.id)
}

/// Adds the link's role to the caller's account.
pub fn add_role(ctx: &mut Context<'_>, caller: &Caller, secret: &str) -> Result<()> {
    let invitation = consume_invitation(ctx, secret)?;
    if invitation.account_id.is_some() {
        return Err(Refusal::InvitationOfOtherKind.into());
    }
    grant_role(ctx, &invitation, &caller.account)
}

/// Sets a new password for the link's account. Somebody else may have had the old one, so all
/// sessions end, all browsers are forgotten and all tokens revoked.
pub fn reset_password(ctx: &mut Context<'_>, secret: &str, password: &str) -> Result<()> {
    // The link may have been created before voting ended. Check this before consuming it, because
    // the two accounts count as one person from then on.
    let link = invitation::find_valid(ctx.conn, &token::sha256_hex(secret), ctx.now)?;
    if let Some(Invitation { invited_by: Some(creator), account_id: Some(account), .. }) = &link {
        reactions::before_account_locked_out(ctx, creator, account, LockOut::Reset)?;
    }

    let invitation = consume_invitation(ctx, secret)?;
    let account = invitation.account_id.as_ref().ok_or(Refusal::InvitationOfOtherKind)?;
    account::set_password_hash(ctx.conn, account, password)?;
    history::record_reset(ctx, &invitation, account)?;
    if let Some(creator) = &invitation.invited_by {
        reactions::after_account_locked_out(ctx, creator)?;
    }

    program_token::revoke_all(ctx.conn, account, ctx.now)?;
    session::end_all(ctx, account, SessionEndReason::PasswordChanged)?;
    audit::record_in_service(ctx, Some(account), Action::PasswordReset, account, &[])
}
