//! Uploading and downloading attachments (附件).

use actix_web::web::{Bytes, Payload};
use yepiao_flows::base::files;
use yepiao_flows::governance::take_downs;
use yepiao_flows::voting::convening::annexes;
use yepiao_server::http::download::send_annex;
use yepiao_server::prelude::*;
use yepiao_store::base::file::StoredMediaType;

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        upload_annex: Access::community(Permission::Prepare),
        download_annex: Access::community(Permission::See).read_only(),
        download_public_annex: Public,
    });
}

/// Path parameters of a community's attachment.
#[path_params]
struct AnnexPath {
    /// SHA-256 of the file.
    sha256: String,
}

/// Path parameters of an announced attachment.
#[path_params]
struct PublicAnnexPath {
    /// The poll's id.
    poll: PollId,
    /// SHA-256 of the file, as in the poll.
    sha256: String,
}

/// A stored file that polls can use as an attachment.
#[response]
struct AnnexFile {
    /// SHA-256 of the stored file. Images are re-encoded, so their digest differs from the
    /// upload's.
    sha256: String,
    /// The size of the stored file.
    bytes: i64,
    /// `image/jpeg` or `application/pdf`.
    media: StoredMediaType,
}

/// Upload an attachment.
///
/// Accepts PDF, JPEG, PNG or WebP of at most 10 MiB. PDFs lose their document properties and the
/// names of their authors, unless they are digitally signed. Images are converted to JPEG without
/// metadata. Any poll, consultation or notice board entry in the community can then refer to the
/// stored file by the returned `sha256` and `bytes`. Unreferenced files are deleted after 7 days.
#[route(POST, "/api/v1/communities/{community}/annexes")]
#[accepts("The PDF or picture")]
#[responds(201, "Stored", AnnexFile)]
async fn upload_annex(call: StaffCall, payload: Payload) -> Answer {
    call.check_access().await?;

    let upload = call.receive_upload(payload, files::Kind::Annex).await?;
    call.write(Bytes::from(upload.digest()), move |ctx, access| {
        let file = annexes::upload(ctx, access, &upload)?;
        reply::json(201, &AnnexFile { sha256: file.digest, bytes: file.bytes, media: file.media })
    })
    .await
}

/// Download an attachment as a staff member.
///
/// This also works before the announcement. Returns `404` if the file was taken down.
#[route(GET, "/api/v1/communities/{community}/annexes/{sha256}")]
#[responds(200, "The file", "image/jpeg", "application/pdf")]
async fn download_annex(call: StaffCall, path: PathParams<AnnexPath>) -> Answer {
    let pending = call.query_value(move |ctx, access| {
        let (file, bytes) = annexes::open(ctx, access.community(), &path.sha256)?;
        take_downs::files::check_not_withheld(ctx, &file)?;
        Ok((file, bytes))
    });

    let (file, bytes) = pending.await?;
    Ok(reply::file(file.media.as_str(), &format!("annex.{}", file.media.extension()), &bytes))
}

/// Download an attachment of an announced poll.
///
/// Returns `404` before the announcement, and `410` once the poll's record has been erased.
#[route(GET, "/api/v1/public/polls/{poll}/annexes/{sha256}")]
#[tag = "public"]
#[optional_header("Range", "A single range of bytes")]
#[responds(200, "The file", "image/jpeg", "application/pdf", headers("ETag"))]
async fn download_public_annex(call: Call, path: PathParams<PublicAnnexPath>) -> Answer {
    let (title, annex) = call
        .query_anonymous_value(move |ctx| Ok(annexes::find_public(ctx, &path.poll, &path.sha256)?))
        .await?;
    send_annex(&call, &title, annex).await
}
