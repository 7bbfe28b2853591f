//! Stored photos and scans.

use crate::base::prelude::*;
use crate::base::stored_bytes;

column_enum! {
    /// The kind of object that a file belongs to.
    pub enum OwnerKind { Claim, Nomination, Posting, PaperSheet }
}

column_enum! {
    /// The type of a stored file. Every picture is stored as JPEG.
    pub enum StoredMediaType { Jpeg = "image/jpeg", Pdf = "application/pdf" }
}

impl StoredMediaType {
    /// The file extension, without the dot.
    pub const fn extension(self) -> &'static str {
        match self {
            Self::Jpeg => "jpg",
            Self::Pdf => "pdf",
        }
    }
}

table! {
    /// A file's metadata, without its content.
    pub struct File in files (id) {
        /// UUIDv7.
        pub id: FileId,
        pub community_id: CommunityId,
        /// The kind of object that the file belongs to. The migration lists the allowed values.
        pub owner_kind: OwnerKind,
        /// The id of the object that the file belongs to.
        pub owner_id: String,
        /// Position among the object's files, from 0.
        pub place: i64,
        /// MIME type.
        pub media: StoredMediaType,
        pub bytes: i64,
        /// SHA-256 of the file's content, hexadecimal.
        pub digest: String,
        pub created_at: Timestamp,
        /// When the file will be deleted.
        pub expires_at: Option<Timestamp>,
    }
}

diesel::table! {
    file_contents (id) {
        id -> Text,
        sealed -> Text,
    }
}

/// Inserts a file with its content. Returns `StoreError::Duplicate` if another file already has the
/// same position.
pub fn add(conn: &mut Connection, file: &File, sealed_content: &str) -> Result<()> {
    diesel::insert_into(files::table).values(file).run(conn)?;
    let content = (file_contents::id.eq(&file.id), file_contents::sealed.eq(sealed_content));
    diesel::insert_into(file_contents::table).values(content).run(conn)?;
    stored_bytes::add(conn, &file.community_id, file.bytes)
}

/// The files of an object, oldest first.
pub fn list(conn: &mut Connection, kind: OwnerKind, owner: &str) -> Result<Vec<File>> {
    let rows = files::table.filter(files::owner_kind.eq(kind)).filter(files::owner_id.eq(owner));
    rows.order(files::id).load(conn)
}

/// Returns the encrypted content of a file.
pub fn content(conn: &mut Connection, id: &FileId) -> Result<Option<String>> {
    file_contents::table.find(id).select(file_contents::sealed).first_optional(conn)
}

/// Deletes files with their contents.
pub fn remove(conn: &mut Connection, ids: &[FileId]) -> Result<()> {
    diesel::delete(file_contents::table.filter(file_contents::id.eq_any(ids))).run(conn)?;
    let delete = diesel::delete(files::table.filter(files::id.eq_any(ids)))
        .returning((files::community_id, files::bytes));
    for (community, bytes) in delete.load::<(CommunityId, i64)>(conn)? {
        stored_bytes::add(conn, &community, bytes.saturating_neg())?;
    }
    Ok(())
}

/// Sets the expiry time of an object's files.
pub fn set_expiry(
    conn: &mut Connection,
    kind: OwnerKind,
    owner: &str,
    at: Option<Timestamp>,
) -> Result<()> {
    let rows = files::table.filter(files::owner_kind.eq(kind)).filter(files::owner_id.eq(owner));
    diesel::update(rows).set(files::expires_at.eq(at)).run(conn)
}

/// Records that a file was uploaded again.
pub fn set_created_at(conn: &mut Connection, id: &FileId, at: Timestamp) -> Result<()> {
    diesel::update(files::table.find(id)).set(files::created_at.eq(at)).run(conn)
}
