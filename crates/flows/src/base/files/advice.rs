//! Recognises common file types that are not accepted as attachments, so that the error can explain
//! how to convert them.

use infer::archive;
use memchr::memmem;

use crate::Refusal;

/// Strings that appear uncompressed in a zip file if it is an Office Open XML, `OpenDocument` or
/// OFD (GB/T 33190) document.
const ZIPPED_DOCUMENTS: [&[u8]; 3] =
    [b"[Content_Types].xml", b"application/vnd.oasis.opendocument", b"OFD.xml"];

/// Chooses the error for an attachment of an unsupported type. It inspects the content, because
/// people try to convert files by renaming them.
pub(super) fn refuse_attachment(bytes: &[u8]) -> Refusal {
    let is_zip = archive::is_zip(bytes);
    let is_zipped_document =
        is_zip && ZIPPED_DOCUMENTS.iter().any(|mark| memmem::find(bytes, mark).is_some());
    // `is_msi` matches every compound file: `.doc`, `.xls`, `.wps`, and anything with a password.
    let is_document = is_zipped_document || archive::is_msi(bytes) || archive::is_rtf(bytes);

    if bytes.is_empty() {
        Refusal::AnnexEmpty
    } else if is_document {
        Refusal::AnnexIsOfficeFile
    } else if infer::image::is_heif(bytes) {
        Refusal::AnnexIsHeic
    } else if !is_zip && archive::is_pdf(bytes) {
        Refusal::AnnexDamaged
    } else {
        Refusal::AnnexKind
    }
}
