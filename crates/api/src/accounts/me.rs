//! The caller's own account.

use yepiao_flows::accounts::access::Caller;
use yepiao_flows::accounts::password::Password;
use yepiao_flows::accounts::{access, me, offices, session, sign_in};
use yepiao_flows::governance::issues::company;
use yepiao_server::http::session::read_origin;
use yepiao_server::prelude::*;
use yepiao_server::views::offices::OfficeView;
use yepiao_store::accounts::membership::Role;

/// The caller's account and roles.
#[response]
struct Me {
    /// The account's id.
    id: String,
    login: String,
    name: String,
    /// Whether this is an operator's account.
    operator: bool,
    roles: Vec<CommunityRole>,
    /// The communities in which the account represents the property company. Missing if there are
    /// none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    company_of: Vec<ServedCommunity>,
    /// The offices that the account works for. The account supervises their communities, but these
    /// are not listed in `roles`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    offices: Vec<OfficeView>,
}

/// A community whose property company the caller works for.
#[response]
struct ServedCommunity {
    /// The community's id.
    community: String,
    name: String,
}

/// A role in a community.
#[response(as = Held)]
struct CommunityRole {
    /// The community's id.
    community: String,
    role: Role,
    /// The buildings assigned to a canvasser.
    buildings: Vec<String>,
}

/// The caller's name and phone number.
#[response]
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Profile {
    /// The name that colleagues see.
    #[schema(min_length = 1, max_length = 40)]
    name: String,
    /// A mobile number. Omit it to remove the stored number, which is not allowed while two-factor
    /// authentication is enabled.
    #[schema(max_length = 40)]
    phone: Option<Zeroizing<String>>,
    /// The code that `POST /api/v1/me/codes` sent to the old number. It is required to replace an
    /// existing `phone` while two-factor authentication is enabled, and is never returned.
    #[serde(default)]
    #[schema(max_length = 40)]
    code: Option<Zeroizing<String>>,
    /// Like `code`, but sent to the new number.
    #[serde(default)]
    #[schema(max_length = 40)]
    new_phone_code: Option<Zeroizing<String>>,
}

/// The old and the new password.
#[request]
pub(crate) struct NewPassword {
    #[schema(format = Password, max_length = 1024)]
    old: Zeroizing<String>,
    #[schema(format = Password, min_length = 10, max_length = 128)]
    password: Zeroizing<String>,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "me", {
        show_account: Access::account().read_only(),
        show_profile: Access::account(),
        update_profile: Access::account(),
        change_password: Access::account(),
    });
}

/// Get the caller's account and roles.
#[route(GET, "/api/v1/me")]
#[operation_id = "show"]
#[responds(200, "The account", Me)]
fn show_account(call: StaffCall<Caller>) -> PendingAnswer {
    call.query(|ctx, caller| {
        let account = access::load_account(ctx, caller)?;
        let roles = me::roles(ctx, caller)?;
        let roles = roles.into_iter().map(|row| CommunityRole {
            community: row.community.into(),
            role: row.role,
            buildings: row.buildings,
        });

        let served = company::list_communities(ctx, caller)?.into_iter();
        let company_of = served
            .map(|row| ServedCommunity { community: row.id.into(), name: row.name })
            .collect();

        let me = Me {
            id: account.id.into(),
            login: account.login,
            name: account.name,
            operator: account.operator,
            roles: roles.collect(),
            company_of,
            offices: offices::list_own(ctx, caller)?.iter().map(OfficeView::from).collect(),
        };
        reply::json(200, &me)
    })
}

fn profile_reply(profile: me::Profile, version: i64) -> Result<Reply> {
    let me::Profile { name, phone } = profile;
    let view = Profile { name, phone, code: None, new_phone_code: None };
    Ok(reply::with_version(reply::json(200, &view)?, version))
}

/// Get the caller's name and phone number.
#[route(GET, "/api/v1/me/profile")]
#[responds(200, "The profile", Profile, headers("ETag"))]
fn show_profile(call: StaffCall<Caller>) -> PendingAnswer {
    call.query(|ctx, caller| {
        let (profile, version) = me::get_profile(ctx, caller)?;
        profile_reply(profile, version)
    })
}

/// Change the caller's name and phone number.
///
/// The audit log of each community in which the caller has a role records the change.
#[route(PUT, "/api/v1/me/profile")]
#[header("If-Match", "The latest ETag")]
#[responds(200, "Changed", Profile, headers("ETag"))]
fn update_profile(call: StaffCall<Caller>, body: Body<Profile>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write_or_refuse(body.raw_bytes(), move |ctx, caller| {
        let version = version?;
        let Profile { name, phone, code, new_phone_code } = body.read()?;
        let codes = me::PhoneCodes { old: code, new: new_phone_code };

        match me::update_profile(ctx, caller, version, &me::Profile { name, phone }, &codes)? {
            Ok(()) => {
                let (profile, new_version) = me::get_profile(ctx, caller)?;
                profile_reply(profile, new_version).map(Ok)
            }
            Err(refusal) => Ok(Err(refusal)),
        }
    })
}

/// Change the caller's password.
///
/// Ends all other sessions of the account and stops trusting its other browsers. API tokens stay
/// valid.
#[route(PUT, "/api/v1/me/password")]
#[responds(204, "Changed")]
async fn change_password(call: StaffCall<Caller>, body: Body<NewPassword>) -> Answer {
    let account = call.write_value(|ctx, caller| Ok(access::load_account(ctx, caller)?)).await?;
    call.check_attempt_limit()?;

    let NewPassword { old, password } = call.read_body(&body)?;
    let new_password = Password::new(password);
    new_password.validate(&account.login).map_err(|refusal| call.problem(refusal.into()))?;

    let login = account.login.clone();
    let origin = read_origin(&call);
    let attempt = call
        .write_anonymous_value(move |ctx| Ok(sign_in::begin(ctx, &login, origin.clone())?))
        .await?;
    let is_valid = call.check_password(Password::new(old), attempt.password_hash.clone()).await?;

    let new_hash =
        if is_valid { call.hash_password(new_password.into()).await? } else { String::new() };
    let result = call
        .write_value(move |ctx, caller| {
            Ok(session::change_password(ctx, caller, &attempt, is_valid, &new_hash)?)
        })
        .await?;
    result.map_err(|refusal| call.problem(refusal.into()))?;
    Ok(reply::send(reply::no_content()))
}
