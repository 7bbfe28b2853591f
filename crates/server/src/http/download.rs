//! Sends large files, with support for resuming ([`RequestedRange`]) and caching (`ETag`).

use actix_web::HttpResponse;
use actix_web::http::header;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use yepiao_store::base::file::File;

use crate::background::counting::{CachedFile, FileBody};
use crate::http::headers::build_etag;
use crate::http::range::RequestedRange;
use crate::prelude::*;
use crate::state::annex_cache;

/// Allows the browser's built-in viewer to show the file, and blocks everything else. `sandbox` is
/// not used because it disables the PDF viewer.
const VIEWER_POLICY: &str = "default-src 'none'; img-src 'self'; object-src 'self'; style-src \
    'unsafe-inline'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

/// The headers that describe a file.
pub struct Download {
    /// `Content-Type`.
    pub media: &'static str,
    /// `Content-Disposition`.
    pub disposition: String,
    /// `Content-Security-Policy`.
    pub policy: &'static str,
    /// `Cache-Control`.
    pub cache: &'static str,
}

impl Download {
    /// Responds with the whole file, the requested range, or 304.
    pub fn send(self, call: &Call, file: &Arc<CachedFile>) -> Answer {
        let Self { media, disposition, policy, cache } = self;
        let length = file.length;

        let etag = build_etag(file.digest);
        let not_modified = call.has_cached(&etag);

        // If the file has changed, a range would not match what the client already has, so the
        // whole file is sent.
        let if_range_matches = call.header(header::IF_RANGE.as_str()).is_none_or(|tag| tag == etag);
        let range_header =
            call.header(header::RANGE.as_str()).filter(|_| if_range_matches && call.is_get());
        let range = range_header
            .map_or(RequestedRange::Whole, |value| RequestedRange::parse(value, length));

        let mut response = match &range {
            _ if not_modified => HttpResponse::NotModified(),
            RequestedRange::Whole => HttpResponse::Ok(),
            RequestedRange::Bytes(_) => HttpResponse::PartialContent(),
            RequestedRange::Unsatisfiable => {
                return Err(call.problem(Code::BeyondTheEnd { length }.into()));
            }
        };
        response.insert_header((header::ETAG, etag)).insert_header((header::CACHE_CONTROL, cache));
        response.insert_header((header::ACCEPT_RANGES, "bytes"));
        if not_modified {
            return Ok(response.finish());
        }

        response.content_type(media);
        response.insert_header((header::CONTENT_DISPOSITION, disposition));
        response.insert_header((header::CONTENT_SECURITY_POLICY, policy));
        let range = match range {
            RequestedRange::Bytes(range) => {
                let last = range.end.saturating_sub(1);
                let content_range = format!("bytes {}-{last}/{length}", range.start);
                response.insert_header((header::CONTENT_RANGE, content_range));
                range
            }
            RequestedRange::Whole | RequestedRange::Unsatisfiable => 0..length,
        };
        Ok(response.body(FileBody::new(Arc::clone(file), range)))
    }
}

/// Sends a public attachment. Browsers must revalidate their cached copy each time, because the
/// file can be taken down.
pub async fn send_annex(call: &Call, title: &str, annex: File) -> Answer {
    let download = Download {
        media: annex.media.as_str(),
        disposition: inline_disposition(title, "annex", annex.media.extension()),
        policy: VIEWER_POLICY,
        cache: "no-cache",
    };
    let service = call.shared_service();
    let content = call.wait_for(move || annex_cache::get_or_decrypt(&service, &annex)).await?;
    download.send(call, &content.map_err(|failure| call.problem(failure))?)
}

/// Builds a `Content-Disposition` header that shows a file inline and gives it a Unicode name (RFC
/// 6266). Clients that cannot read the encoded name use `fallback`, which must be ASCII.
pub(crate) fn inline_disposition(title: &str, fallback: &str, extension: &str) -> String {
    // File systems allow 255 bytes, and a character has up to four.
    const MAX_NAME_LEN: usize = 60;
    let sanitise_character = |character: char| {
        if character.is_control() || r#"/\:*?"<>|"#.contains(character) { '_' } else { character }
    };

    // Titles are often file names, so remove any extension. It may differ from `extension` if an
    // image was converted on upload.
    let is_known_extension = |suffix: &str| {
        [extension, "pdf", "jpg", "jpeg", "png", "webp"]
            .iter()
            .any(|known| known.eq_ignore_ascii_case(suffix))
    };
    let title = title
        .rsplit_once('.')
        .filter(|(stem, suffix)| !stem.is_empty() && is_known_extension(suffix))
        .map_or(title, |(stem, _)| stem);
    let name: String = title.chars().take(MAX_NAME_LEN).map(sanitise_character).collect();

    let encoded = utf8_percent_encode(&name, NON_ALPHANUMERIC);
    format!("inline; filename=\"{fallback}.{extension}\"; filename*=UTF-8''{encoded}.{extension}")
}
