//! Recognises common file types that are not accepted as attachments, so that the error can explain
//! how to convert them.

use memchr::memmem;

use crate::Refusal;

/// The magic bytes of `.doc`, `.xls`, `.ppt`, `.wps` and `.et` files, and of password-protected
/// Office files.
const COMPOUND_FILE: &[u8] = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1";
/// Strings that appear uncompressed in a zip file if it is an Office Open XML, `OpenDocument` or
/// OFD (GB/T 33190) document.
const ZIPPED_DOCUMENTS: [&[u8]; 3] =
    [b"[Content_Types].xml", b"application/vnd.oasis.opendocument", b"OFD.xml"];
/// The major brands of HEIF pictures (ISO/IEC 23008-12).
const HEIF_BRANDS: [&[u8]; 6] = [b"heic", b"heix", b"hevc", b"hevx", b"mif1", b"msf1"];
/// How far from the start PDF readers look for the header.
const PDF_HEADER_RANGE: usize = 1024;

/// Chooses the error for an attachment of an unsupported type. It inspects the content, because
/// people try to convert files by renaming them.
pub(super) fn refuse_attachment(bytes: &[u8]) -> Refusal {
    let is_zip = bytes.starts_with(b"PK\x03\x04");
    let is_zipped_document =
        is_zip && ZIPPED_DOCUMENTS.iter().any(|mark| memmem::find(bytes, mark).is_some());
    let brand = bytes.get(4..12).and_then(|header| header.strip_prefix(b"ftyp"));

    if bytes.is_empty() {
        Refusal::AnnexEmpty
    } else if is_zipped_document || bytes.starts_with(COMPOUND_FILE) || bytes.starts_with(br"{\rtf")
    {
        Refusal::AnnexIsOfficeFile
    } else if brand.is_some_and(|brand| HEIF_BRANDS.contains(&brand)) {
        Refusal::AnnexIsHeic
    } else if !is_zip && memmem::find(bytes, b"%PDF-").is_some_and(|at| at < PDF_HEADER_RANGE) {
        Refusal::AnnexDamaged
    } else {
        Refusal::AnnexKind
    }
}
