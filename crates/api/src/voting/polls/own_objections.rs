//! Routes through which owners read, add to and withdraw their own objections.

use yepiao_flows::accounts::communities;
use yepiao_flows::owners::pass;
use yepiao_flows::voting::results::own_objections;
use yepiao_server::prelude::*;
use yepiao_server::views::own_statements::{NewAddition, OwnObjectionView};

/// Path parameters of an objection to a public poll.
#[path_params]
struct PublicObjectionPath {
    /// The poll's id.
    poll: PollId,
    /// The objection's number.
    #[param(value_type = i64, minimum = 1)]
    objection: String,
}

/// An owner's objections to the community's polls.
#[response]
struct OwnObjections {
    /// Newest first.
    items: Vec<OwnObjectionView>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        list_own_objections: Public,
        add_to_objection: Public,
    });
}

/// List your own objections to a community's polls, as an owner.
///
/// Returns the latest 20 objections submitted with your owner token, and the latest 20 submitted
/// with your name and phone number.
#[route(GET, "/api/v1/public/communities/{community}/owner/objections")]
#[header("Yepiao-Secret", "The owner token")]
#[responds(200, "The objections, including their full text", OwnObjections)]
fn list_own_objections(call: Call, path: PathParams<CommunityPath>) -> PendingAnswer {
    let pass = call.secret();
    call.query_anonymous(move |ctx| {
        communities::load_public(ctx, &path.community)?;
        let owner = pass::authenticate_remembered(ctx, &path.community, &pass)?;

        let items = own_objections::list_own(ctx, &path.community, &owner)?
            .into_iter()
            .map(OwnObjectionView::from)
            .collect();
        reply::json(200, &OwnObjections { items })
    })
}

/// Add to your own objection, or withdraw it.
///
/// You can do either until the objection is answered. A withdrawn objection no longer blocks the
/// poll. Objections about a ballot cannot be withdrawn. Returns `404` if the objection is not
/// yours.
#[route(POST, "/api/v1/public/polls/{poll}/objections/{objection}/additions")]
#[header("Yepiao-Secret", "The owner token")]
#[responds(204, "Stored")]
async fn add_to_objection(
    call: Call,
    path: PathParams<PublicObjectionPath>,
    body: Body<NewAddition>,
) -> Answer {
    call.check_attempt_limit()?;
    let pass = call.secret();
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let number = path.objection.parse().ok().ok_or(Error::NotFound)?;
        own_objections::add_to_objection(ctx, &path.poll, &pass, number, &body.read()?.into())?;
        Ok(Ok(reply::no_content()))
    })
    .await
}
