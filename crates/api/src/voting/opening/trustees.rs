//! Trustees (钥匙保管人): their appointment, and the public state of the key ceremony.

use yepiao_crypto::hash::Digest;
use yepiao_flows::voting::balloting::opening::trustees::{self, CeremonyState, Link};
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;
use yepiao_store::voting::trustee;

/// The trustees to appoint for a poll.
#[request]
struct NewTrustees {
    /// Names of the trustees who hold an individual key. All of them are needed for the count.
    #[serde(default)]
    #[schema(max_items = 32)]
    singles: Vec<String>,
    /// Names of the holders of the joint key.
    #[serde(default)]
    #[schema(max_items = 32)]
    members: Vec<String>,
    /// How many holders of the joint key are needed to decrypt: more than half, but not all. Use 0
    /// if there is no joint key.
    #[serde(default)]
    threshold: u32,
    /// Whether to discard messages that trustees have already submitted.
    #[serde(default)]
    anew: bool,
}

/// The trustees' new links. They are shown only once.
#[response]
struct TrusteeLinks {
    links: Vec<TrusteeLink>,
}

/// A trustee's link. Whoever has it can act as this trustee.
#[response]
pub(super) struct TrusteeLink {
    /// The trustee's number, starting at 1.
    place: i64,
    name: String,
    link: String,
}

/// The trustees of a poll and the state of their key ceremony. This data is public.
#[response]
pub(super) struct TrusteeTable {
    /// How many holders of the joint key are needed to decrypt the totals.
    threshold: Option<i64>,
    trustees: Vec<TrusteeSeat>,
    messages: Vec<TrusteeMessage>,
    /// The content of `trustees.json`. Missing until the key is complete.
    list: Option<String>,
    /// SHA-256 of `trustees.json`, hexadecimal.
    digest: Option<String>,
}

/// A trustee.
#[convert(from = trustee::TrusteeRow)]
#[response]
struct TrusteeSeat {
    /// The trustee's number, starting at 1.
    place: i64,
    name: String,
    /// The trustee's number among the joint key's holders, starting at 1. Missing for a trustee
    /// with an individual key.
    member: Option<i64>,
}

/// A key ceremony message from a trustee.
#[convert(from = trustee::Message)]
#[response]
struct TrusteeMessage {
    /// The ceremony step: 1 (public key or certificate), 2 (polynomial) or 3 (the member's part of
    /// the joint key).
    step: i64,
    place: i64,
    /// The exact text of the message.
    message: String,
}

impl From<CeremonyState> for TrusteeTable {
    fn from(state: CeremonyState) -> Self {
        Self {
            threshold: state.ceremony.threshold,
            digest: state
                .ceremony
                .list
                .as_ref()
                .map(|list| Digest::of(list.as_bytes()).to_string()),
            list: state.ceremony.list,
            trustees: state.seats.into_iter().map(TrusteeSeat::from).collect(),
            messages: state.messages.into_iter().map(TrusteeMessage::from).collect(),
        }
    }
}

/// Path parameters of a trustee.
#[path_params]
struct TrusteePath {
    /// The trustee's number, starting at 1.
    place: i64,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "trustees", {
        appoint_trustees: Access::community(Permission::Conduct),
        show_trustees: Access::community(Permission::See).read_only(),
        replace_link: Access::community(Permission::Conduct),
        list_trustees: Public,
    });
}

pub(super) fn to_trustee_link(service: &Service, link: Link) -> TrusteeLink {
    TrusteeLink {
        place: link.seat.place,
        name: link.seat.name,
        link: service.trustee_link(&link.secret).to_string(),
    }
}

fn load_ceremony(ctx: &mut Context<'_>, poll: &PollId) -> Result<TrusteeTable> {
    Ok(trustees::load_ceremony_state(ctx, poll)?.ok_or(Error::NotFound)?.into())
}

/// Appoint the trustees and create a link for each.
///
/// Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/trustees")]
#[operation_id = "name"]
#[responds(201, "The trustees' links, which are shown only once", TrusteeLinks)]
fn appoint_trustees(call: StaffCall, body: Body<NewTrustees>) -> PendingAnswer {
    let service = call.shared_service();
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let NewTrustees { singles, members, threshold, anew: restart } = body.read()?;
        let names =
            trustees::TrusteeNames { single_key_holders: singles, members, threshold, restart };
        let links = trustees::appoint(ctx, access, &poll, &names)?;

        let links = links.into_iter().map(|link| to_trustee_link(&service, link)).collect();
        reply::json(201, &TrusteeLinks { links })
    })
}

/// Get the trustees and the state of their key ceremony.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/trustees")]
#[operation_id = "show"]
#[responds(200, "The trustees", TrusteeTable)]
fn show_trustees(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, _, poll| reply::json(200, &load_ceremony(ctx, &poll.row.id)?))
}

/// Create a new link for a trustee.
///
/// The previous link stops working. Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/trustees/{place}/link")]
#[operation_id = "relink"]
#[responds(201, "The link", TrusteeLink)]
fn replace_link(call: StaffCall, path: PathParams<TrusteePath>) -> PendingAnswer {
    let service = call.shared_service();
    call.write_with_poll(NO_BODY, move |ctx, access, poll| {
        let link = trustees::renew_link(ctx, access, &poll, path.place)?;
        reply::json(201, &to_trustee_link(&service, link))
    })
}

/// Get the trustees of a public poll and the state of their key ceremony.
#[route(GET, "/api/v1/public/polls/{poll}/trustees")]
#[tag = "public"]
#[operation_id = "holders"]
#[responds(200, "The trustees", TrusteeTable, headers("ETag"))]
fn list_trustees(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        polls::load_public(ctx, &path.poll)?;
        Ok(reply::with_one_minute_cache(reply::json(200, &load_ceremony(ctx, &path.poll)?)?))
    })
}
