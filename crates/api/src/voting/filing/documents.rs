//! Scans and photos in the folders of a poll.

use std::collections::HashSet;

use actix_web::web::{Bytes, Payload};
use yepiao_flows::accounts::audit::{self, Action};
use yepiao_flows::base::files;
use yepiao_flows::voting::convening::{chronology, documents};
use yepiao_flows::voting::reports::filing::Revisions;
use yepiao_flows::voting::reports::folders::{self, Operation};
use yepiao_server::Callers;
use yepiao_server::prelude::*;
use yepiao_store::base::file::{File, StoredMediaType};

pub(super) fn routes(router: &mut Router) {
    // The flow checks the permission that each folder needs.
    let staff = Access::poll(Permission::See);
    let readers = staff
        .described_as(Callers::With(Permission::SeeFiling))
        .except("For some folders", &[Permission::SeeMandates, Permission::SeePapers]);
    let writers = staff
        .described_as(Callers::With(Permission::Prepare))
        .except("For some folders", &[Permission::HandOverPapers, Permission::HandlePapers]);

    add_routes!(router, "filing", {
        list_documents: readers.read_only(),
        add_document: writers,
        download_document: readers,
        remove_document: writers,
    });
}

/// Path parameters of a folder.
#[path_params]
struct FolderPath {
    /// The folder's name: `boxes`, `offline`, `answer`, the `folder` of an authorisation or a
    /// signature list, or the `key` of a checklist item. For files that contain several of the
    /// standard documents, join their keys with commas in the checklist's order: `minutes,summary`.
    folder: String,
}

/// Path parameters of a document.
#[path_params]
struct DocumentPath {
    /// The folder's name.
    folder: String,
    /// The document's id.
    file: FileId,
}

/// A scan or photo.
#[response]
struct PollDocument {
    id: String,
    /// `image/jpeg` or `application/pdf`.
    media: StoredMediaType,
    bytes: i64,
    /// SHA-256 of the file.
    digest: String,
    added_at: Rfc3339,
    /// Present and true if a recount, an annulment or a draw has since changed what the document
    /// states. The checklist and the filing bundle leave it out.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    outdated: bool,
    /// Present and true if the document was added after the result was filed. Anybody with
    /// `may_add` can delete it, even though the folder's `may_remove` is false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    after_filing: bool,
}

impl PollDocument {
    fn new(file: File, folder: &str, revisions: &Revisions, later: &HashSet<String>) -> Self {
        let outdated = revisions.is_file_outdated(folder, &file);
        let after_filing = later.contains(file.id.as_str());
        let File { id, media, bytes, digest, created_at, .. } = file;
        Self {
            id: id.into(),
            media,
            bytes,
            digest,
            added_at: to_rfc3339(created_at),
            outdated,
            after_filing,
        }
    }
}

/// A folder, and what the caller may do in it now.
#[response]
struct PollFolder {
    documents: Vec<PollDocument>,
    may_add: bool,
    may_remove: bool,
}

/// List the documents of a folder.
///
/// The required role depends on the kind of documents in the folder.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/documents/{folder}")]
#[responds(200, "Oldest first", PollFolder)]
fn list_documents(call: StaffCall, path: PathParams<FolderPath>) -> PendingAnswer {
    call.query_with_poll(move |ctx, access, poll| {
        folders::check_access(ctx, access, &poll, &path.folder, Operation::View)?;

        let revisions = Revisions::load(ctx, &poll)?;
        let later = chronology::list_added_after_filing(ctx, &poll)?;
        let documents = documents::list_all(ctx, &poll, &path.folder)?
            .into_iter()
            .map(|file| PollDocument::new(file, &path.folder, &revisions, &later))
            .collect();

        let mut is_allowed =
            |operation| match folders::check_access(ctx, access, &poll, &path.folder, operation) {
                Err(Error::Refused(_)) => Ok(false),
                result => result.map(|()| true),
            };
        let may_add = is_allowed(Operation::Add)?;
        let may_remove = is_allowed(Operation::Remove)?;
        reply::json(200, &PollFolder { documents, may_add, may_remove })
    })
}

/// Add a document to a folder.
///
/// Accepts JPEG, PNG, WebP or PDF of at most 10 MiB. A folder holds at most 40 files. The required
/// role depends on the folder: only the staff who are responsible for that kind of document may add
/// one.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/documents/{folder}")]
#[accepts("The scan or photo")]
#[responds(201, "Stored", PollDocument)]
async fn add_document(call: StaffCall, path: PathParams<FolderPath>, payload: Payload) -> Answer {
    let path_copy = path.clone();
    call.query_value_with_poll(move |ctx, access, poll| {
        Ok(folders::check_access(ctx, access, &poll, &path_copy.folder, Operation::Add)?)
    })
    .await?;

    let upload = call.receive_upload(payload, files::Kind::Document).await?;
    call.write_with_lock(Bytes::from(upload.digest()), move |ctx, access, poll| {
        let file = folders::add(ctx, access, &poll, &path.folder, &upload)?;

        let revisions = Revisions::load(ctx, &poll)?;
        let later = chronology::list_added_after_filing(ctx, &poll)?;
        reply::json(201, &PollDocument::new(file, &path.folder, &revisions, &later))
    })
    .await
}

/// Download a document.
///
/// The access is recorded in the audit log.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/documents/{folder}/{file}")]
#[responds(200, "The file", "image/jpeg", "application/pdf")]
async fn download_document(call: StaffCall, path: PathParams<DocumentPath>) -> Answer {
    let pending = call.write_value_with_poll(move |ctx, access, poll| {
        folders::check_access(ctx, access, &poll, &path.folder, Operation::View)?;
        let document = documents::open(ctx, &poll, &path.folder, &path.file)?;

        let details =
            [("folder", path.folder.as_str().into()), ("file", path.file.as_str().into())];
        audit::record_in_community(ctx, access, Action::LookedAtDocument, &poll.row.id, &details)?;
        Ok(document)
    });

    let (file, bytes) = pending.await?;
    Ok(reply::file(file.media.as_str(), &format!("document.{}", file.media.extension()), &bytes))
}

/// Delete a document.
///
/// Not possible once a vote, the count or the filing depends on the document.
#[route(DELETE, "/api/v1/communities/{community}/polls/{poll}/documents/{folder}/{file}")]
#[responds(204, "Deleted")]
fn remove_document(call: StaffCall, path: PathParams<DocumentPath>) -> PendingAnswer {
    call.write_with_lock(NO_BODY, move |ctx, access, poll| {
        folders::remove(ctx, access, &poll, &path.folder, &path.file)?;
        Ok(reply::no_content())
    })
}
