//! API tokens, which let clients call the API without a password.

use actix_web::web::Bytes;
use serde_json::json;
use yepiao_flows::accounts::access::Caller;
use yepiao_flows::accounts::program_tokens::{self, ListedToken, NewToken, Scope, TokenScope};
use yepiao_flows::accounts::second_factor::Credentials;
use yepiao_flows::accounts::sign_in;
use yepiao_server::http::password_attempts::{begin_reauthentication, try_password};
use yepiao_server::prelude::*;
use yepiao_server::state::clock::parse_time_field;

/// Path parameters of a token.
#[path_params]
struct TokenPath {
    /// The token's id.
    token: ProgramTokenId,
}

/// A request to create a token, with the account holder's credentials.
#[request]
struct NewProgramToken {
    /// The name of the API client that will use the token.
    #[schema(min_length = 1, max_length = 40)]
    name: String,
    /// The account's password.
    #[schema(format = Password, max_length = 1024)]
    password: Zeroizing<String>,
    /// A code from the account's authenticator app, if it has one. Otherwise, if SMS codes are
    /// enabled, the code from `POST /api/v1/me/codes`.
    #[serde(default)]
    #[schema(max_length = 40)]
    code: Option<Zeroizing<String>>,
    /// Whether to limit the token to the operations that accept read-only tokens. The default is
    /// false.
    #[serde(default)]
    read_only: Option<bool>,
    /// Limits the token to syncing the `roll`, to following `events`, or to both. It cannot be
    /// combined with `read_only`.
    #[serde(default)]
    #[schema(min_items = 1)]
    scopes: Option<Vec<Scope>>,
    /// When the token expires, along with any session that it opened. By default, it never does.
    #[serde(default)]
    #[schema(format = DateTime)]
    expires_at: Option<String>,
}

/// A new token. It cannot be shown again.
#[response]
struct CreatedProgramToken {
    id: String,
    /// The token. Send it in the header `Authorization: Bearer TOKEN`.
    token: String,
}

/// A valid token.
#[response]
struct ProgramToken {
    id: String,
    /// The name of the API client that uses the token.
    name: String,
    /// The login of the account that owns the token.
    login: String,
    created_at: Rfc3339,
    /// When the token was last used, to within an hour. Missing if it has never been used.
    used_at: Option<Rfc3339>,
    /// Whether the token is limited to the operations that accept read-only tokens.
    #[schema(required = false)]
    read_only: bool,
    /// The parts of the API to which the token is limited. Missing if it has no such limit.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    scopes: Vec<Scope>,
    /// Whether the token is from before version 0.6.0, and so cannot be used as a bearer token.
    #[schema(required = false)]
    sign_in_only: bool,
    /// Missing if the token never expires.
    expires_at: Option<Rfc3339>,
}

impl From<ListedToken> for ProgramToken {
    fn from(ListedToken { token, login }: ListedToken) -> Self {
        Self {
            id: token.id.into(),
            name: token.name,
            login,
            created_at: to_rfc3339(token.created_at),
            used_at: token.used_at.map(to_rfc3339),
            read_only: token.scope == TokenScope::ReadOnly,
            scopes: program_tokens::list_scopes(token.scope).to_vec(),
            sign_in_only: token.scope == TokenScope::SignIn,
            expires_at: token.expires_at.map(to_rfc3339),
        }
    }
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "me", {
        create_token: Access::account(),
        list_own_tokens: Access::account(),
        list_tokens: Access::operator(),
        revoke_token: Access::account(),
    });
}

fn page_reply(tokens: Vec<ListedToken>, limit: i64) -> Result<Reply> {
    let page = Page::new(tokens, limit, |listed| [listed.token.id.to_string()], ProgramToken::from);
    reply::json(200, &page)
}

/// Create an API token.
///
/// Use the token (API key) as a bearer token. It needs no code and has your account's current
/// roles. Unless it is read-only or has `scopes`, it also works as the password in
/// `POST /api/v1/sessions`. It is valid until it expires or is revoked, or until the password is set
/// through a reset link.
///
/// The token is shown once. If the response is lost, repeat the request with the same password and
/// `Idempotency-Key`.
#[route(POST, "/api/v1/me/tokens")]
#[responds(201, "The token", CreatedProgramToken)]
async fn create_token(call: StaffCall<Caller>, body: Body<NewProgramToken>) -> Answer {
    let login = begin_reauthentication(&call).await?;
    let NewProgramToken { name, password, code, read_only, scopes, expires_at } =
        call.read_body(&body)?;
    let expires_at = expires_at
        .map(|time| parse_time_field("expires_at", &time))
        .transpose()
        .map_err(|refusal| call.problem(refusal.into()))?;
    let scope = program_tokens::choose_scope(read_only.unwrap_or(false), scopes.as_deref())
        .map_err(|refusal| call.problem(refusal.into()))?;
    let input = NewToken { name, scope, expires_at };

    // The password is checked even for a replay. Otherwise, any of the account's sessions and
    // tokens could fetch the new token.
    let (attempt, password_ok) = try_password(&call, login, password).await?;
    let attempt = Arc::new(attempt);
    let checked = Arc::clone(&attempt);
    call.write_anonymous_value(move |ctx| {
        Ok(sign_in::conclude(ctx, &checked, password_ok)?.map(drop))
    })
    .await?
    .map_err(|refusal| call.problem(refusal.into()))?;

    let request = identify_request(&input);
    call.write_or_refuse(request, move |ctx, caller| {
        let code = code.as_deref().map(String::as_str);
        let credentials = Credentials { attempt: &attempt, password_ok, code };

        let created = program_tokens::create(ctx, caller, &credentials, &input)?
            .map(|(id, token)| CreatedProgramToken { id: id.into(), token: token.to_string() });
        reply::json_or_refusal(201, created)
    })
    .await
}

/// The bytes by which a repeated request is recognised. They leave out the password, because a
/// stored reply keeps only a fast hash of its request.
fn identify_request(input: &NewToken) -> Bytes {
    let NewToken { name, scope, expires_at } = input;
    match (scope, expires_at) {
        // The first two forms match the replies that were stored before an upgrade.
        (TokenScope::Full, None) => name.clone().into(),
        (TokenScope::Full | TokenScope::ReadOnly, _) => {
            json!([name, *scope == TokenScope::ReadOnly, expires_at]).to_string().into()
        }
        _ => json!([name, scope.as_str(), expires_at]).to_string().into(),
    }
}

/// List the valid tokens of the caller's account.
#[route(GET, "/api/v1/me/tokens")]
#[responds(200, "A page, oldest first", Page<ProgramToken>)]
fn list_own_tokens(call: StaffCall<Caller>, query: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, caller| {
        let (limit, [after]) = query.parse()?;
        page_reply(program_tokens::own_page(ctx, caller, &after, limit)?, limit)
    })
}

/// List the valid tokens of all accounts.
#[route(GET, "/api/v1/system/tokens")]
#[tag = "system"]
#[responds(200, "A page, oldest first", Page<ProgramToken>)]
fn list_tokens(call: StaffCall<Caller>, query: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, caller| {
        let (limit, [after]) = query.parse()?;
        page_reply(program_tokens::page(ctx, caller, &after, limit)?, limit)
    })
}

/// Revoke a token.
///
/// Sessions that were started with the token end immediately. Users may revoke their own tokens,
/// and operators may revoke any token.
#[route(DELETE, "/api/v1/tokens/{token}")]
#[responds(204, "Revoked")]
fn revoke_token(call: StaffCall<Caller>, path: PathParams<TokenPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, caller| {
        program_tokens::revoke(ctx, caller, &path.token)?;
        Ok(reply::no_content())
    })
}
