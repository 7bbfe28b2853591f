//! Validates, stores, reads and deletes uploaded photos and scans.
//!
//! Every file belongs to one object in the community, which determines who may see it. Files are
//! sealed by the vault, and their size and number per object are limited. Images are always
//! re-encoded ([`ImageEncoder`]) before they are stored, which removes the location, the author,
//! embedded files and malformed data. PDF files are stored as they are given, so the API layer
//! first removes the author from those that will be published.

mod advice;
pub mod room;

use ring::digest::{SHA256, digest};
use yepiao_store::base::file::{self, File, OwnerKind, StoredMediaType};

use crate::base::files::room::Allowance;
use crate::base::limits::{MAX_ANNEXES, MAX_LIST_SCANS};
use crate::base::prelude::*;

/// Maximum upload size in bytes. It is enough for a phone photo or a scan of a few pages.
pub const MAX_UPLOAD_BYTES: usize = 10 * 1024 * 1024;

/// The size that quotas assume for a picture until it is re-encoded. Most photos end up larger.
pub const ASSUMED_PICTURE_BYTES: usize = 256 * 1024;

pub(crate) const CONTENT_COLUMN: &str = "file_contents.sealed";

/// The kind of object that a file belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Evidence for an owner's claim.
    Claim,
    /// An ID card with a handwritten note, which enrols an owner's phone.
    IdPhoto,
    /// A photo that shows what an issue is about.
    Issue,
    /// A nominee's photo.
    Nomination,
    /// A photo of a notice on its board.
    Posting,
    /// The tally sheet of the paper ballots, signed by hand. It belongs to the poll.
    PaperSheet,
    /// A scan or photo in one of a poll's folders ([`crate::voting::convening::documents`]).
    Document,
    /// A signed sheet or proxy authorisation that belongs to a named list.
    ListScan,
    /// A file that can be attached to polls. It belongs to the community
    /// ([`crate::voting::convening::annexes`]).
    Annex,
}

/// The object that a file belongs to: its kind and id.
#[derive(Debug, Clone, Copy)]
pub struct Owner<'o>(pub Kind, pub &'o str);

impl Kind {
    /// Converts this kind to the value that the database stores.
    const fn owner_kind(self) -> OwnerKind {
        match self {
            // These are all evidence uploaded by visitors. They can share this value because their
            // owner ids never collide.
            Self::Claim | Self::IdPhoto | Self::Issue => OwnerKind::Claim,
            Self::Nomination => OwnerKind::Nomination,
            Self::Posting => OwnerKind::Posting,
            // SQLite cannot alter the column's CHECK constraint, so these kinds share one value.
            // Their owner ids still differ: a poll's id, a folder of a poll, a list's id, and a
            // community's id.
            Self::PaperSheet | Self::Document | Self::ListScan | Self::Annex => {
                OwnerKind::PaperSheet
            }
        }
    }

    /// Maximum number of files for one object of this kind.
    const fn max_files(self) -> i64 {
        match self {
            Self::Claim => 6,
            Self::IdPhoto => 1,
            Self::Issue => 3,
            // Two files are needed: the current photo and its replacement.
            Self::Nomination => 2,
            Self::Posting => 12,
            // The first count and the recount each have a sheet.
            Self::PaperSheet => 2,
            Self::Document => 40,
            Self::ListScan => MAX_LIST_SCANS,
            Self::Annex => MAX_ANNEXES,
        }
    }

    /// How much of the community's quota a file of this kind may fill.
    const fn allowance(self) -> Allowance {
        match self {
            Self::Claim | Self::IdPhoto | Self::Issue => Allowance::Visitor,
            Self::Nomination | Self::Posting | Self::Document | Self::ListScan | Self::Annex => {
                Allowance::Staff
            }
            Self::PaperSheet => Allowance::Essential,
        }
    }

    /// Whether PDF files are accepted as well as pictures.
    const fn accepts_pdf(self) -> bool {
        matches!(
            self,
            Self::Claim | Self::PaperSheet | Self::Document | Self::ListScan | Self::Annex
        )
    }

    /// Maximum length of a stored picture's longer side, in pixels. A title deed or a face is still
    /// clear at this size.
    const fn max_side_px(self) -> u32 {
        match self {
            Self::Claim
            | Self::Posting
            | Self::PaperSheet
            | Self::Document
            | Self::ListScan
            | Self::Annex => 2400,
            Self::Issue => 1600,
            Self::IdPhoto | Self::Nomination => 1200,
        }
    }
}

/// Why a picture could not be re-encoded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PictureError {
    /// The file is not a JPEG, PNG or WebP picture.
    OtherFormat,
    /// The file is damaged, or its content does not match its magic bytes.
    Unreadable,
    /// Decoding the file would need too much memory.
    TooLarge,
}

/// Re-encodes pictures. This is a trait so that the flows do not depend on an image decoder.
pub trait ImageEncoder {
    /// Returns the picture as an upright JPEG without metadata. Its longer side is at most
    /// `max_side_px`. If the aspect ratio exceeds 2:1, the total size is limited to
    /// `2 * max_side_px²` pixels instead, so that the picture stays legible.
    fn redraw(&self, bytes: &[u8], max_side_px: u32) -> Result<Vec<u8>, PictureError>;
}

/// A checked file that may be stored. Only [`sanitise`] creates one.
pub struct SanitisedFile {
    kind: Kind,
    media: StoredMediaType,
    bytes: Zeroizing<Vec<u8>>,
}

impl SanitisedFile {
    /// The bytes to be stored.
    pub fn content(&self) -> &[u8] {
        &self.bytes
    }

    /// SHA-256 of the bytes to be stored, hexadecimal.
    pub fn digest(&self) -> String {
        hex::encode(digest(&SHA256, &self.bytes))
    }
}

/// Checks an upload of at most [`MAX_UPLOAD_BYTES`] bytes and re-encodes it if it is a picture.
/// This is slow and needs a lot of memory, so it is called without a database connection.
pub fn sanitise(
    encoder: &impl ImageEncoder,
    kind: Kind,
    bytes: &[u8],
) -> Result<SanitisedFile, Refusal> {
    if kind.accepts_pdf() && is_whole_pdf(bytes) {
        return Ok(SanitisedFile {
            kind,
            media: StoredMediaType::Pdf,
            bytes: Zeroizing::new(bytes.to_vec()),
        });
    }

    let jpeg = encoder.redraw(bytes, kind.max_side_px()).map_err(|fault| match fault {
        PictureError::OtherFormat if kind == Kind::Annex => advice::refuse_attachment(bytes),
        PictureError::OtherFormat => Refusal::FileKind,
        PictureError::Unreadable => Refusal::FileUnreadable,
        PictureError::TooLarge => Refusal::PictureTooLarge,
    })?;
    Ok(SanitisedFile { kind, media: StoredMediaType::Jpeg, bytes: Zeroizing::new(jpeg) })
}

/// Whether a file is a PDF with nothing before or after it, so that it cannot also be a file of
/// another type. Trailing NUL bytes (copiers add them as padding, and PDF treats them as white
/// space) and 0x1A (the DOS end-of-file marker) are ignored.
pub fn is_whole_pdf(bytes: &[u8]) -> bool {
    let last =
        bytes.iter().rposition(|byte| !(byte.is_ascii_whitespace() || matches!(byte, 0 | 0x1a)));
    let content = last.and_then(|last| bytes.get(..=last)).unwrap_or_default();
    content.starts_with(b"%PDF-") && content.ends_with(b"%%EOF")
}

/// Stores a file, with an optional expiry time. The caller must have locked or just created the
/// object that owns it.
pub fn save(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    Owner(kind, owner): Owner<'_>,
    upload: &SanitisedFile,
    expires_at: Option<Timestamp>,
) -> Result<File> {
    if upload.kind != kind {
        return Err(inconsistent(
            community,
            "has an upload that was sanitised for another kind of file",
        ));
    }

    let place = find_free_place(ctx, Owner(kind, owner))?;
    let row = File {
        id: ctx.new_id(),
        community_id: community.to_owned(),
        owner_kind: kind.owner_kind(),
        owner_id: owner.to_owned(),
        place,
        media: upload.media,
        bytes: i64::try_from(upload.bytes.len()).unwrap_or(i64::MAX),
        digest: upload.digest(),
        created_at: ctx.now,
        expires_at,
    };

    room::check(ctx, community, upload.bytes.len(), kind.allowance())?;
    let sealed =
        ctx.vault.seal(ctx.rng, StorageLocation(CONTENT_COLUMN, &row.id), &upload.bytes)?;
    file::add(ctx.conn, &row, &sealed)?;
    Ok(row)
}

/// Returns the position for an object's next file, or fails with [`Refusal::FilesFull`].
pub(crate) fn find_free_place(ctx: &mut Context<'_>, Owner(kind, owner): Owner<'_>) -> Result<i64> {
    let files = file::list(ctx.conn, kind.owner_kind(), owner)?;
    let place = (0..kind.max_files()).find(|place| files.iter().all(|file| file.place != *place));
    Ok(place.ok_or(Refusal::FilesFull)?)
}

/// Refuses a picture before it is decoded, if the disk or the community's quota is full.
pub(crate) fn check_room(ctx: &mut Context<'_>, community: &CommunityId, kind: Kind) -> Result<()> {
    room::check(ctx, community, ASSUMED_PICTURE_BYTES, kind.allowance())
}

/// The unexpired files of an object, oldest first.
pub fn list(ctx: &mut Context<'_>, Owner(kind, owner): Owner<'_>) -> Result<Vec<File>> {
    let now = ctx.now;
    let rows = file::list(ctx.conn, kind.owner_kind(), owner)?;
    Ok(rows.into_iter().filter(|row| row.expires_at.is_none_or(|end| end > now)).collect())
}

/// Returns a file with its content. The caller must already have checked that the user may see it.
pub fn open(
    ctx: &mut Context<'_>,
    owner: Owner<'_>,
    id: &FileId,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    let row = list(ctx, owner)?.into_iter().find(|row| row.id == *id).ok_or(Error::NotFound)?;
    let Some(sealed) = file::content(ctx.conn, id)? else {
        // Either the file was deleted between the two queries, or the database is damaged.
        let is_deleted = list(ctx, owner)?.iter().all(|row| row.id != *id);
        return Err(if is_deleted { Error::NotFound } else { inconsistent(id, "has no content") });
    };

    let bytes = ctx.vault.open(StorageLocation(CONTENT_COLUMN, id), &sealed)?;
    Ok((row, bytes))
}

/// Copies a file to another object.
pub fn copy(
    ctx: &mut Context<'_>,
    from: Owner<'_>,
    source: &File,
    Owner(kind, owner): Owner<'_>,
) -> Result<()> {
    let (original, bytes) = open(ctx, from, &source.id)?;
    room::check(ctx, &original.community_id, bytes.len(), Allowance::Essential)?;

    let row = File {
        id: ctx.new_id(),
        owner_kind: kind.owner_kind(),
        owner_id: owner.to_owned(),
        created_at: ctx.now,
        ..original
    };
    let sealed = ctx.vault.seal(ctx.rng, StorageLocation(CONTENT_COLUMN, &row.id), &bytes)?;
    Ok(file::add(ctx.conn, &row, &sealed)?)
}

pub fn delete(ctx: &mut Context<'_>, owner: Owner<'_>, id: &FileId) -> Result<()> {
    let row = list(ctx, owner)?.into_iter().find(|row| row.id == *id).ok_or(Error::NotFound)?;
    Ok(file::remove(ctx.conn, &[row.id])?)
}

pub(crate) fn delete_all(ctx: &mut Context<'_>, Owner(kind, owner): Owner<'_>) -> Result<()> {
    let ids: Vec<FileId> =
        file::list(ctx.conn, kind.owner_kind(), owner)?.into_iter().map(|row| row.id).collect();
    Ok(file::remove(ctx.conn, &ids)?)
}

/// Sets when an object's files expire and are no longer shown. With `None`, they are kept as long
/// as the object exists.
pub(crate) fn set_expiry(
    ctx: &mut Context<'_>,
    Owner(kind, owner): Owner<'_>,
    at: Option<Timestamp>,
) -> Result<()> {
    Ok(file::set_expiry(ctx.conn, kind.owner_kind(), owner, at)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pdf_must_fill_the_whole_file() {
        for (bytes, expected) in [
            (b"%PDF-1.7\n1 0 obj\n%%EOF\n".as_slice(), true),
            (b"%PDF-1.7\n%%EOF\r\n\0\0\0\0", true),
            (b"%PDF-1.7\n%%EOF\n\0PK\x03\x04\0", false),
            (b"%PDF-1.7\n%%EOF\nPK\x03\x04", false),
            (b"PK\x03\x04%PDF-1.7\n%%EOF", false),
            (b"", false),
        ] {
            assert_eq!(is_whole_pdf(bytes), expected, "{:?}", String::from_utf8_lossy(bytes));
        }
    }
}
