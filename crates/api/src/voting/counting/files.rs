//! Downloads of a closed poll: the public record, its two archives, and the full record for staff
//! and trustees. The files are large, so interrupted downloads can be resumed ([`Download`]).

use actix_web::http::Method;
use actix_web::web;
use yepiao_flows::voting::results::counting::{RecordStage, Version, full_record};
use yepiao_server::background::counting::{FileKind, get_or_build_record, readers};
use yepiao_server::http::download::Download;
use yepiao_server::prelude::*;

use crate::voting::counting::VersionQuery;

const RECORD_PATH: &str = "/api/v1/public/polls/{poll}/record";
const PEOPLE_ARCHIVE_PATH: &str = "/api/v1/public/polls/{poll}/people.bel";
const AREA_ARCHIVE_PATH: &str = "/api/v1/public/polls/{poll}/area.bel";

/// Paths that also support `HEAD`. The OpenAPI document omits `HEAD`, as it is just `GET` without a
/// body (RFC 9110, 9.3.2).
pub(crate) const HEAD_PATHS: [&str; 3] = [RECORD_PATH, PEOPLE_ARCHIVE_PATH, AREA_ARCHIVE_PATH];

/// Whether caches may store a download.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Sharing {
    Public,
    Private,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "counting", {
        download_record: Public,
        download_people_archive: Public,
        download_area_archive: Public,
        download_full_record: Access::community(Permission::SeeExactFigures),
        download_trustee_record: Public,
    });
    for (path, kind) in
        HEAD_PATHS.into_iter().zip([FileKind::Record, FileKind::People, FileKind::Area])
    {
        let handler = move |call: Call,
                            path: PathParams<PublicPollPath>,
                            query: QueryParams<VersionQuery>| {
            serve_file(call, path.into_inner().poll, kind, query.version())
        };
        router.add_undocumented(Method::HEAD, path, handler);
    }
}

/// Download the record (选举档案) as `record.zip`.
///
/// After voting ends it has the log and the encrypted ballots, and after the count also the result.
/// `yepiao verify` checks it. This is the public edition, whoever asks, so it has no exact area for
/// any answer. Polls with signed ballots, and those counted by version 0.7.0 or earlier, have only
/// the full edition.
///
/// The record and its archives stop being public 30 days after the poll is final or cancelled. A
/// download then needs a staff access token or a download token (header `Yepiao-Secret`), and is
/// logged. Other requests get `410`.
#[route(GET, "/api/v1/public/polls/{poll}/record")]
#[operation_id = "record"]
#[optional_header("Range", "A single range of bytes")]
#[responds(200, "A ZIP archive", "application/zip", headers("ETag"))]
async fn download_record(
    call: Call,
    path: PathParams<PublicPollPath>,
    query: QueryParams<VersionQuery>,
) -> Answer {
    serve_file(call, path.into_inner().poll, FileKind::Record, query.version()).await
}

/// Download the archive of the count by number of voters.
///
/// The archive can be read by `belenios-tool`.
#[route(GET, "/api/v1/public/polls/{poll}/people.bel")]
#[operation_id = "people"]
#[optional_header("Range", "A single range of bytes")]
#[responds(200, "An archive", "application/octet-stream", headers("ETag"))]
async fn download_people_archive(call: Call, path: PathParams<PublicPollPath>) -> Answer {
    serve_file(call, path.into_inner().poll, FileKind::People, Version::Current).await
}

/// Download the archive of the count by area.
///
/// The archive can be read by `belenios-tool`. It is public only if the full record is, as with
/// signed ballots. Otherwise the answer is `403`, and the archive is in the full record.
#[route(GET, "/api/v1/public/polls/{poll}/area.bel")]
#[operation_id = "area"]
#[optional_header("Range", "A single range of bytes")]
#[responds(200, "An archive", "application/octet-stream", headers("ETag"))]
async fn download_area_archive(call: Call, path: PathParams<PublicPollPath>) -> Answer {
    serve_file(call, path.into_inner().poll, FileKind::Area, Version::Current).await
}

async fn serve_file(call: Call, poll: PollId, kind: FileKind, version: Version) -> Answer {
    if kind == FileKind::Area {
        readers::check_areas_are_public(&call, &poll).await?;
    }
    let is_public = readers::authorize_download(&call, &poll, kind.name()).await?;

    let sharing = if is_public { Sharing::Public } else { Sharing::Private };
    send_file(&call, poll, kind, version, sharing).await
}

/// Sends a file to a caller who is allowed to have it.
async fn send_file(
    call: &Call,
    poll: PollId,
    kind: FileKind,
    version: Version,
    sharing: Sharing,
) -> Answer {
    let (media, name) = match kind {
        FileKind::Record | FileKind::FullRecord => ("application/zip", kind.name().to_owned()),
        FileKind::People | FileKind::Area => {
            ("application/octet-stream", format!("{poll}.{}", kind.name()))
        }
    };

    let service = call.shared_service();
    let result = web::block(move || get_or_build_record(&service, &poll, version)).await;
    let files = result
        .map_err(|_| call.problem(Code::Busy.into()))?
        .map_err(|error| call.problem(error.into()))?;

    // A ruling can still change the record of a counted poll, but not its archives.
    let is_fixed = match files.stage {
        RecordStage::Closed | RecordStage::Signed(_) => false,
        RecordStage::Counted | RecordStage::Corrected(_) => {
            matches!(kind, FileKind::People | FileKind::Area)
        }
        RecordStage::Cancelled => true,
    };
    let download = Download {
        media,
        disposition: format!("attachment; filename=\"{name}\""),
        policy: "sandbox; default-src 'none'; frame-ancestors 'none'",
        cache: match sharing {
            Sharing::Private => "no-store",
            Sharing::Public if is_fixed => "public, max-age=3600",
            Sharing::Public => "public, max-age=60",
        },
    };
    download.send(call, files.file(kind))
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
    if secret.is_empty() {
        return Err(call.problem(Code::BadRequest.into()));
    }

    let poll = call
        .write_anonymous_value(move |ctx| Ok(full_record::admit_trustee(ctx, &secret)?))
        .await?;

    send_file(&call, poll, FileKind::FullRecord, Version::Current, Sharing::Private).await
}
