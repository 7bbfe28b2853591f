//! A poll's routes for registered owners.

use yepiao_flows::voting::balloting::enrolments::{link, queue};
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        deliver_links: Public,
        count_registrations: Public,
    });
}

/// Identifies an enrolled phone.
#[request]
struct LinkRequest {
    /// The registration's key.
    #[schema(max_length = 300)]
    key: Zeroizing<String>,
}

/// A ballot link. It works like the one on a slip, but only together with the registration's key.
#[response]
struct DeliveredLink {
    unit: Address,
    link: Zeroizing<String>,
}

/// An owner has several links if she shares some of her flats with other people.
#[response]
struct DeliveredLinks {
    items: Vec<DeliveredLink>,
}

/// The registrations of the 180 days before voting ends. An owner without a slip is waiting until she
/// has two approvals. A registration that is later withdrawn or retaken drops out, and hers is
/// waiting again if it moves to another phone.
#[convert(from = queue::PublicCounts)]
#[response]
struct RegistrationCounts {
    approved: i64,
    waiting: i64,
    rejected: i64,
}

/// Get your ballot link without a slip.
///
/// Two staff members must each have approved the registration in person, by video or by phone.
/// Voting must be open. Open the link as usual, and send the key to `cast-sessions/check`. Each call
/// replaces the links from the one before.
#[route(POST, "/api/v1/public/polls/{poll}/ballot-links")]
#[responds(200, "The links", DeliveredLinks)]
async fn deliver_links(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<LinkRequest>,
) -> Answer {
    let LinkRequest { key } = call.read_body(&body)?;
    let origin = call.service().web_origin().to_owned();

    let poll = path.poll.clone();
    let key_copy = key.clone();
    let identify =
        move |ctx: &mut Context<'_>| Ok(link::find_claim_id(ctx, &poll, &key_copy)?.into());

    let response = call.write_for_voter(identify, move |ctx| {
        let poll = &path.poll;
        let items = link::deliver(ctx, poll, &key)?.into_iter().map(|ballot| DeliveredLink {
            link: Zeroizing::new(format!("{origin}/v/{poll}#{}", *ballot.fragment)),
            unit: ballot.unit.into(),
        });
        reply::json(200, &DeliveredLinks { items: items.collect() })
    });
    Ok(reply::send(response.await?))
}

/// Count the registrations that were approved, rejected or left waiting.
#[route(GET, "/api/v1/public/polls/{poll}/registrations")]
#[tag = "public"]
#[responds(200, "The counts", RegistrationCounts)]
fn count_registrations(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let (poll, _) = polls::load_public(ctx, &path.poll)?;
        let counts = RegistrationCounts::from(queue::count_for_poll(ctx, &poll)?);
        Ok(reply::with_one_minute_cache(reply::json(200, &counts)?))
    })
}
