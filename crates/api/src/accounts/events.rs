//! The event feed of a community.

use yepiao_flows::accounts::events;
use yepiao_flows::accounts::program_tokens::Scope;
use yepiao_server::http::page::encode_cursor;
use yepiao_server::prelude::*;
use yepiao_server::views::events::FeedEvent;

/// A page of the event feed.
#[response]
struct FeedPage {
    /// The events, oldest first.
    items: Vec<FeedEvent>,
    /// Where to continue, now or later. It is present even if the page is empty, and never expires.
    cursor: String,
    /// The same as `cursor`, but missing if no further event is waiting.
    next: Option<String>,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "events", {
        list_events: Access::community(Permission::ReadEvents).read_only().open_to(Scope::Events),
    });
}

/// List what has happened in a community.
///
/// Store each page's `cursor` and send it with your next request, and you miss no event. If the
/// service was restored from a backup, you get a `feed.restored` event and should read the current
/// state again. Ignore types that you do not know.
#[route(GET, "/api/v1/communities/{community}/events")]
#[responds(200, "A page, oldest first", FeedPage)]
fn list_events(call: StaffCall, query: QueryParams<PageQuery>) -> PendingAnswer {
    call.query(move |ctx, access| {
        let (limit, [last_seen]) = query.parse()?;

        let after = (!last_seen.is_empty()).then(|| EventId::new(&last_seen));
        let fetched = events::page(ctx, access, after.as_ref(), limit)?;
        let page = Page::new(fetched, limit, |event| [event.id.to_string()], |event| event);
        let (events, next) = page.into_parts();

        let last = events.last().map_or(last_seen, |event| event.id.to_string());
        let items = events.iter().map(FeedEvent::from).collect();
        reply::json(200, &FeedPage { items, cursor: encode_cursor(&[last]), next })
    })
}
