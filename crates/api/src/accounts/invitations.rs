//! Redeeming one-time links. The secret is the part of the link after `#`; it is sent in the body,
//! never in a path.

use yepiao_flows::accounts::access::Caller;
use yepiao_flows::accounts::join::{self, LinkState, NewUser};
use yepiao_flows::accounts::password::Password;
use yepiao_server::prelude::*;
use yepiao_store::accounts::invitation::Grant;

/// The data for creating an account from an invitation link.
#[request(as = NewAccount)]
pub(crate) struct AcceptBody {
    /// The part of the link after `#`.
    #[schema(max_length = 100)]
    secret: Zeroizing<String>,
    /// The login name: 3 to 40 letters, digits or the characters `. _ -`. It is case-insensitive.
    #[schema(min_length = 3, max_length = 40)]
    login: String,
    /// The name that colleagues see.
    #[schema(min_length = 1, max_length = 40)]
    name: String,
    /// A mainland China mobile number. It is stored encrypted, and each access to it is logged.
    #[schema(max_length = 20)]
    phone: Option<Zeroizing<String>>,
    #[schema(format = Password, min_length = 10, max_length = 128)]
    password: Zeroizing<String>,
}

/// A new account.
#[response]
pub(crate) struct CreatedAccount {
    /// The account's id.
    account: String,
}

/// A new password for the link's account.
#[request(as = Reset)]
pub(crate) struct ResetBody {
    /// The part of the link after `#`.
    #[schema(max_length = 100)]
    secret: Zeroizing<String>,
    #[schema(format = Password, min_length = 10, max_length = 128)]
    password: Zeroizing<String>,
}

/// Identifies a one-time link by its secret.
#[request(as = InvitationSecret)]
pub(crate) struct LinkBody {
    /// The part of the link after `#`.
    #[schema(max_length = 100)]
    secret: Zeroizing<String>,
}

/// The details of a one-time link.
#[convert(from = join::LinkDetails)]
#[response(as = LinkLookedAt)]
struct LinkDetails {
    /// The state of the link. The link can be used only if this is `good`.
    state: LinkState,
    /// The role that the link grants. Missing if the link resets a password.
    role: Option<Grant>,
    /// The community in which the link grants the role.
    #[maps_to(community)]
    community_name: Option<String>,
    /// The subdistrict office or district whose staff the link's holder joins.
    #[maps_to(office)]
    office_name: Option<String>,
    /// The login of the account whose password the link resets.
    login: Option<String>,
    /// The link's creator, who can issue a new one. Missing if the operator created the link on the
    /// server.
    #[maps_to(invited_by)]
    made_by: Option<String>,
    /// The invited person's name, if the link's creator entered one. Clients should suggest it for
    /// the new account.
    name: Option<String>,
    expires_at: Rfc3339,
    /// Whether signing in requires an SMS code. If so, a new account can omit `phone` and verify a
    /// number at its first sign-in.
    needs_code: bool,
    /// Whether `chair` and `member` mean the committee director (主任) and a member (委员) of a committee.
    /// Missing if false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    has_committee: bool,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "invitations", {
        show_link: Public,
        accept_invitation: Public,
        reset_password: Public,
        join_community: Access::account(),
    });
}

/// Create an account with the role that a link grants.
///
/// The new user has to sign in afterwards.
#[route(POST, "/api/v1/invitations/accept")]
#[operation_id = "accept"]
#[responds(201, "The account", CreatedAccount)]
async fn accept_invitation(call: Call, body: Body<AcceptBody>) -> Answer {
    call.check_attempt_limit()?;
    let AcceptBody { secret, login, name, phone, password } = call.read_body(&body)?;
    let password = Arc::new(Password::new(password));
    let new_user = NewUser { login, name, phone };

    let secret_copy = secret.clone();
    let password_copy = password.clone();
    let user_copy = new_user.clone();
    call.query_anonymous_value(move |ctx| {
        Ok(join::validate_request(ctx, &secret_copy, Some(&user_copy), &password_copy)?)
    })
    .await?;

    let password_hash = call.hash_password(password).await?;
    let account = call
        .write_anonymous_value(move |ctx| {
            Ok(join::create_account(ctx, &secret, new_user.clone(), password_hash.clone())?)
        })
        .await?;

    call.to_response(reply::json(201, &CreatedAccount { account: account.into() }))
}

/// Set a new password through a link.
///
/// Ends all sessions of the account, stops trusting its browsers and revokes its tokens.
#[route(POST, "/api/v1/invitations/reset")]
#[operation_id = "reset"]
#[responds(204, "Changed")]
async fn reset_password(call: Call, body: Body<ResetBody>) -> Answer {
    call.check_attempt_limit()?;
    let ResetBody { secret, password } = call.read_body(&body)?;
    let password = Arc::new(Password::new(password));

    let secret_copy = secret.clone();
    let password_copy = password.clone();
    call.query_anonymous_value(move |ctx| {
        Ok(join::validate_request(ctx, &secret_copy, None, &password_copy)?)
    })
    .await?;

    let password_hash = call.hash_password(password).await?;
    call.write_anonymous_value(move |ctx| Ok(join::reset_password(ctx, &secret, &password_hash)?))
        .await?;
    Ok(reply::send(reply::no_content()))
}

/// Get the details of a one-time link.
///
/// This does not consume the link. It also works for an invalid link, so the holder knows whom to
/// ask for a new one.
#[route(POST, "/api/v1/invitations/look")]
#[operation_id = "look_at_link"]
#[responds(200, "The link", LinkDetails)]
async fn show_link(call: Call, body: Body<LinkBody>) -> Answer {
    call.check_attempt_limit()?;
    let LinkBody { secret } = call.read_body(&body)?;
    call.query_anonymous(move |ctx| {
        reply::json(200, &LinkDetails::from(join::get_details(ctx, &secret)?))
    })
    .await
}

/// Give the caller's account the role that a link grants.
#[route(POST, "/api/v1/invitations/join")]
#[operation_id = "join_in"]
#[responds(204, "Changed")]
async fn join_community(call: StaffCall<Caller>, body: Body<LinkBody>) -> Answer {
    call.check_attempt_limit()?;
    call.write(body.raw_bytes(), move |ctx, caller| {
        let LinkBody { secret } = body.read()?;
        join::add_role(ctx, caller, &secret)?;
        Ok(reply::no_content())
    })
    .await
}
