//! Routes that change where a frozen notice has to be posted.

use yepiao_flows::voting::convening::notice_records;
use yepiao_flows::voting::reports::notices;
use yepiao_server::prelude::*;

use crate::voting::notices::views::Notice;
use crate::voting::notices::{NoticePath, notice_reply};

/// A place where a frozen notice need not be posted after all.
#[request]
struct PlaceToDrop {
    /// One of the notice's `places`.
    #[schema(max_length = 60)]
    place: String,
    /// Why the notice is not posted there. This is public.
    #[schema(max_length = 100)]
    reason: String,
}

/// A place that was dropped by mistake.
#[request]
struct PlaceToRestore {
    /// One of the notice's `dropped_places`.
    #[schema(max_length = 60)]
    place: String,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "notices", {
        drop_place: Access::community(Permission::Conduct),
        restore_place: Access::community(Permission::Conduct),
    });
}

/// Drop a place from a frozen notice.
///
/// The notice's period then counts from when it was posted at the remaining places. Its text and
/// digest do not change. The last place cannot be dropped, nor can one that has a posting record.
/// Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/drop-place")]
#[responds(200, "Dropped", Notice, headers("ETag"))]
fn drop_place(
    call: StaffCall,
    path: PathParams<NoticePath>,
    body: Body<PlaceToDrop>,
) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let notice = notice_records::load(ctx, &poll, &path.notice)?;

        let PlaceToDrop { place, reason } = body.read()?;
        let notice = notices::drop_place(ctx, access, notice, &place, &reason)?;
        notice_reply(ctx, &poll, 200, notice)
    })
}

/// Restore a place that was dropped from a frozen notice.
///
/// Only the chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/notices/{notice}/restore-place")]
#[responds(200, "Restored", Notice, headers("ETag"))]
fn restore_place(
    call: StaffCall,
    path: PathParams<NoticePath>,
    body: Body<PlaceToRestore>,
) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let notice = notice_records::load(ctx, &poll, &path.notice)?;

        let notice = notices::restore_place(ctx, access, notice, &body.read()?.place)?;
        notice_reply(ctx, &poll, 200, notice)
    })
}
