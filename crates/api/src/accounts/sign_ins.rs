//! Routes for reading the sign-in log and ending the caller's other sessions.

use yepiao_flows::accounts::access::Caller;
use yepiao_flows::accounts::session;
use yepiao_flows::accounts::sign_in_log::{self, LoggedSignIn, SignInEvent};
use yepiao_flows::base::fields;
use yepiao_server::SearchQuery;
use yepiao_server::prelude::*;

/// An entry in the sign-in log.
#[convert(from = LoggedSignIn)]
#[response]
struct SignInEntry {
    id: String,
    at: Rfc3339,
    /// The kind of event. `password`, `code`, `known_browser` and `token` are successful sign-ins.
    /// A bearer token is recorded once an hour, and `revoked_token` includes expired tokens.
    /// More kinds may be added later.
    event: SignInEvent,
    /// The login name. Missing if it did not match any account.
    login: Option<String>,
    /// The network address.
    #[maps_to(origin.address)]
    address: Option<String>,
    /// The beginning of the client's `User-Agent`.
    #[maps_to(origin.client)]
    client: Option<String>,
    /// Whether this sign-in started the caller's current session.
    #[maps_to(is_current)]
    current: bool,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "me", {
        list_own_sign_ins: Access::account(),
        end_other_sessions: Access::account(),
        list_sign_ins: Access::operator(),
    });
}

fn page_reply(entries: Vec<LoggedSignIn>, limit: i64) -> Result<Reply> {
    reply::json(200, &Page::new(entries, limit, |entry| [entry.id.clone()], SignInEntry::from))
}

/// List the sign-ins, failures and lock-outs of the caller's account.
///
/// They are kept for six months.
#[route(GET, "/api/v1/me/sign-ins")]
#[responds(200, "A page, newest first", Page<SignInEntry>)]
fn list_own_sign_ins(call: StaffCall<Caller>, query: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, caller| {
        let (limit, [before]) = query.parse()?;
        page_reply(sign_in_log::own_page(ctx, caller, &before, limit)?, limit)
    })
}

/// End the caller's other sessions.
///
/// The account's other browsers are no longer trusted, so they need a code again. API tokens stay
/// valid.
#[route(DELETE, "/api/v1/me/other-sessions")]
#[responds(204, "Ended")]
fn end_other_sessions(call: StaffCall<Caller>) -> PendingAnswer {
    call.write(NO_BODY, |ctx, caller| {
        session::end_others(ctx, caller)?;
        Ok(reply::no_content())
    })
}

/// List the sign-ins, failures and lock-outs of all accounts.
///
/// Use `q` to filter by exact login name. Only operators may do this.
#[route(GET, "/api/v1/system/sign-ins")]
#[tag = "system"]
#[responds(200, "A page, newest first", Page<SignInEntry>)]
fn list_sign_ins(call: StaffCall<Caller>, query: QueryParams<SearchQuery>) -> PendingAnswer {
    call.query(move |ctx, caller| {
        let login = fields::query("q", query.q.as_deref())?;
        let (limit, [before]) = query.page().parse()?;
        page_reply(sign_in_log::page(ctx, caller, login.as_deref(), &before, limit)?, limit)
    })
}
