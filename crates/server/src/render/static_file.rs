//! Sends a file that never changes, with compression and an ETag.

use std::io::Write as _;
use std::sync::{LazyLock, OnceLock};

use actix_web::http::header;
use actix_web::web::Bytes;
use actix_web::{HttpRequest, HttpResponse};
use flate2::Compression;
use flate2::write::GzEncoder;
use yepiao_crypto::hash::Digest;

use crate::http::headers;

/// A file to send. Its content, digest and encodings are computed on first use, because unpacking
/// and hashing all pages would slow down every command that opens the service.
pub(super) struct StaticFile {
    pub(super) media_type: &'static str,
    pub(super) digest: OnceLock<Digest>,
    pub(super) uncompressed: LazyLock<Bytes, Box<dyn FnOnce() -> Bytes + Send>>,
    /// The gzip-compressed content, unless the file is not worth compressing.
    pub(super) gzip: OnceLock<Option<Bytes>>,
    /// The Brotli content, if the frontend build produced it.
    pub(super) brotli: Option<Bytes>,
}

impl StaticFile {
    pub(super) fn new(name: &str, content: impl Into<Bytes>) -> Self {
        let content = content.into();
        Self::lazy(name, || content)
    }

    pub(super) fn lazy(name: &str, read: impl FnOnce() -> Bytes + Send + 'static) -> Self {
        Self {
            media_type: media_type(name),
            digest: OnceLock::new(),
            uncompressed: LazyLock::new(Box::new(read)),
            gzip: OnceLock::new(),
            brotli: None,
        }
    }

    pub(super) fn digest(&self) -> Digest {
        *self.digest.get_or_init(|| Digest::of(&self.uncompressed))
    }

    pub(super) fn etag(&self) -> String {
        headers::build_etag(self.digest())
    }

    pub(super) fn gzipped(&self) -> Option<&Bytes> {
        self.gzip.get_or_init(|| compress_gzip(&self.uncompressed)).as_ref()
    }
}

fn compress_gzip(content: &[u8]) -> Option<Bytes> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(content).ok()?;
    encoder.finish().ok().filter(|gzipped| gzipped.len() < content.len()).map(Bytes::from)
}

fn media_type(name: &str) -> &'static str {
    match name.rsplit_once('.').map(|(_, extension)| extension) {
        Some("html") => "text/html; charset=utf-8",
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("txt" | "md" | "mts") => "text/plain; charset=utf-8",
        Some("json") => "application/json",
        Some("yaml") => "application/yaml",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("webp") => "image/webp",
        _ => "application/octet-stream",
    }
}

/// Whether the client accepts a content coding.
fn accepts_encoding(request: &HttpRequest, encoding: &str) -> bool {
    headers::header_text(request, header::ACCEPT_ENCODING).split(',').any(|entry| {
        let (coding, parameters) = entry.split_once(';').unwrap_or((entry, ""));
        let is_refused = parameters
            .trim()
            .strip_prefix("q=")
            .is_some_and(|q| q.trim_end_matches(['0', '.']).is_empty());
        coding.trim().eq_ignore_ascii_case(encoding) && !is_refused
    })
}

pub(super) fn serve_file(
    request: &HttpRequest,
    file: &StaticFile,
    policy: &'static str,
    cache_control: &'static str,
) -> HttpResponse {
    let own_etag = file.etag();
    let is_cached = headers::is_cached(request.headers(), &own_etag);

    let mut response = if is_cached { HttpResponse::NotModified() } else { HttpResponse::Ok() };
    response
        .insert_header((header::ETAG, own_etag))
        .insert_header((header::CACHE_CONTROL, cache_control))
        .insert_header((header::CONTENT_SECURITY_POLICY, policy))
        .insert_header((header::VARY, "Accept-Encoding"));
    if is_cached {
        return response.finish();
    }

    response.content_type(file.media_type);
    if let Some(brotli) = file.brotli.as_ref().filter(|_| accepts_encoding(request, "br")) {
        return response.insert_header((header::CONTENT_ENCODING, "br")).body(brotli.clone());
    }
    match accepts_encoding(request, "gzip").then(|| file.gzipped()).flatten() {
        Some(gzipped) => {
            response.insert_header((header::CONTENT_ENCODING, "gzip")).body(gzipped.clone())
        }
        None => response.body(Bytes::clone(&file.uncompressed)),
    }
}
