//! Downloads of the full record, for staff and trustees.

use yepiao_flows::voting::results::counting::{Version, full_record};
use yepiao_server::background::counting::FileKind;
use yepiao_server::prelude::*;

use crate::voting::counting::VersionQuery;
use crate::voting::counting::files::{Sharing, send_file};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "counting", {
        download_full_record: Access::community(Permission::SeeExactFigures),
        download_trustee_record: Public,
    });
}

/// Download the full record (完整档案) as `full-record.zip`.
///
/// It is the public record together with `area.bel` and the exact areas, so `yepiao verify` can
/// check every area majority. Do not publish it, because it can reveal a household's choice.
/// Downloads are logged.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/record")]
#[optional_header("Range", "A single range of bytes")]
#[responds(200, "A ZIP archive", "application/zip", headers("ETag"))]
async fn download_full_record(
    call: StaffCall,
    path: PathParams<PollPath>,
    query: QueryParams<VersionQuery>,
) -> Answer {
    let poll = path.poll.clone();
    call.write_value(move |ctx, access| Ok(full_record::admit_staff(ctx, access, &path.poll)?))
        .await?;

    send_file(&call, poll, FileKind::FullRecord, query.version(), Sharing::Private).await
}

/// Download the full record, as a trustee.
///
/// Trustees check it before they sign and decrypt. They can download it from the end of voting
/// until the result is final. Downloads are logged.
#[route(GET, "/api/v1/public/trustee/record")]
#[header("Yepiao-Secret", "The part of the trustee's link after `#`")]
#[optional_header("Range", "A single range of bytes")]
#[responds(200, "A ZIP archive", "application/zip", headers("ETag"))]
async fn download_trustee_record(call: Call) -> Answer {
    call.check_attempt_limit()?;
    let secret = call.secret();
    let poll = call
        .write_anonymous_value(move |ctx| Ok(full_record::admit_trustee(ctx, &secret)?))
        .await?;

    send_file(&call, poll, FileKind::FullRecord, Version::Current, Sharing::Private).await
}
