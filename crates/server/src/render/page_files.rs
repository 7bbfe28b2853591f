//! Lists the files of the web app, loads them, and adds the site's footer to each page.

use std::borrow::Cow;
use std::collections::HashMap;
use std::io::Read as _;
use std::sync::OnceLock;

use actix_web::web::Bytes;
use flate2::read::GzDecoder;
use yepiao_crypto::hash::Digest;

use crate::render::site::Site;
use crate::render::static_file::StaticFile;

/// The built web app. The root crate embeds it and passes it in, so that changing a page does not
/// recompile this crate. Text files are stored as `NAME.gz`, and some also as `NAME.br`.
#[derive(Debug, Clone, Copy)]
pub struct BuiltPages {
    /// Lists the names of all files.
    pub list: fn() -> Vec<Cow<'static, str>>,
    /// Returns the content of a file.
    pub read: fn(&str) -> Option<Cow<'static, [u8]>>,
}

/// The page that lists the public polls and says how to vote.
pub(super) const START_PAGE: &str = "start.html";
pub(super) const PUBLIC_PAGE: &str = "public.html";
pub(super) const COMMUNITY_PAGE: &str = "estate.html";
/// The page for door-to-door visits.
const DOORS_PAGE: &str = "doors.html";
/// The pages that scan QR codes. No other page may use the camera.
pub(super) const CAMERA_PAGES: [&str; 3] = [DOORS_PAGE, "desk.html", "trustee.html"];
/// The viewer of the OpenAPI document.
pub(super) const API_DOCS_PAGE: &str = "api-docs.html";
/// Maps URL paths to page files. SMS messages link to `/r`, where owners who live elsewhere enter
/// their slip's serial. People often type incomplete paths, so `/v` and `/p` are pages too. They
/// also type trailing slashes, so the router adds each path with a trailing slash as well.
pub(super) const PAGES: [(&str, &str); 28] = [
    ("/v/{poll}", "vote.html"),
    ("/v", "vote.html"),
    ("/r", "vote.html"),
    ("/p", START_PAGE),
    ("/p/{poll}", PUBLIC_PAGE),
    ("/e", START_PAGE),
    ("/e/{community}", COMMUNITY_PAGE),
    ("/verify", "verify.html"),
    ("/trustee", "trustee.html"),
    ("/", START_PAGE),
    ("/desk", "desk.html"),
    ("/doors", DOORS_PAGE),
    // This worker caches `/doors` on the phone. A service worker controls only the paths below its
    // own folder.
    ("/doors-worker.js", "doors-worker.js"),
    // One-time links for staff. The secret comes after `#`.
    ("/invite", "desk.html"),
    ("/api/docs", API_DOCS_PAGE),
    // The module with which other apps cast ballots, and its types.
    ("/api/ballot.mjs", "ballot.mjs"),
    ("/api/ballot.d.mts", "ballot.d.mts"),
    // The manual, made from `docs/manual`.
    ("/help", "help.html"),
    ("/help/canvassers", "help-canvassers.html"),
    ("/help/chair", "help-chair.html"),
    ("/help/dengbao", "help-dengbao.html"),
    ("/help/estate", "help-estate.html"),
    ("/help/next", "help-next.html"),
    ("/help/operator", "help-operator.html"),
    ("/help/owners", "help-owners.html"),
    ("/help/security", "help-security.html"),
    ("/help/tellers", "help-tellers.html"),
    ("/help/trustees", "help-trustees.html"),
];
/// The auditor's page as a single file.
pub(super) const VERIFIER_PAGE: &str = "yepiao-verify.html";
/// Pages that can be downloaded as one file each. They work without this service.
pub(super) const OFFLINE_PAGES: [&str; 3] =
    ["yepiao-credentials.html", "yepiao-trustee.html", VERIFIER_PAGE];

/// The online and offline verifier pages, which show the version number.
const VERSIONED_PAGES: [&str; 2] = ["verify.html", VERIFIER_PAGE];
/// The version is inserted after this marker. The marker is outside the script, so the script's
/// digest in the offline page's security policy stays valid. Inserting it at build time would
/// recompile the library on every commit.
const VERSION_MARKER: &str = r#"name="generator" content="yepiao"#;

/// A file as it is embedded, without copying it.
fn read_embedded(source: BuiltPages, name: &str) -> Option<Bytes> {
    Some(match (source.read)(name)? {
        Cow::Borrowed(bytes) => bytes.into(),
        Cow::Owned(bytes) => bytes.into(),
    })
}

/// The uncompressed content of a file.
fn read_asset(source: BuiltPages, name: &str) -> Option<Bytes> {
    let Some(gzipped) = read_embedded(source, &format!("{name}.gz")) else {
        return read_embedded(source, name);
    };

    let mut content = Vec::new();
    GzDecoder::new(&*gzipped).read_to_end(&mut content).ok()?;
    Some(content.into())
}

/// The content of a page, with `version` in it if the page shows one.
fn read_page(source: BuiltPages, name: &str, version: &str) -> Option<Bytes> {
    let built = read_asset(source, name)?;
    if !VERSIONED_PAGES.contains(&name) {
        return Some(built);
    }
    let marked_version = format!("{VERSION_MARKER} {version}");
    Some(String::from_utf8_lossy(&built).replacen(VERSION_MARKER, &marked_version, 1).into())
}

fn add_footer(page: &[u8], footer: &str) -> Option<Bytes> {
    let (body, end) = std::str::from_utf8(page).ok()?.rsplit_once("</body>")?;
    Some(format!("{body}{footer}</body>{end}").into())
}

pub struct PageFiles {
    source: BuiltPages,
    pub(super) files: HashMap<String, StaticFile>,
}

impl PageFiles {
    /// Loads the files that are embedded in the binary.
    pub fn load(source: BuiltPages, site: &Site, version: &str) -> Self {
        let mut files = HashMap::new();
        for embedded in (source.list)().iter().filter(|name| !name.ends_with(".br")) {
            let name = embedded.trim_end_matches(".gz").to_owned();
            let file = StaticFile {
                gzip: OnceLock::from(read_embedded(source, &format!("{name}.gz"))),
                brotli: read_embedded(source, &format!("{name}.br")),
                ..StaticFile::lazy(&name, {
                    let name = name.clone();
                    move || read_asset(source, &name).unwrap_or_default()
                })
            };
            files.insert(name, file);
        }

        let mut pages = Self { source, files };
        pages.fill_in(site, version);
        pages
    }

    /// Inserts the version and the site's footer into the pages. Offline pages get no footer,
    /// because people compare their digests, which must be the same on every installation.
    pub(crate) fn fill_in(&mut self, site: &Site, version: &str) {
        let source = self.source;
        for (name, file) in self.files.iter_mut().filter(|(name, _)| name.ends_with(".html")) {
            let is_offline = OFFLINE_PAGES.contains(&name.as_str());
            let footer = (!is_offline).then(|| site.render_footers(help_path(name)));
            let (page, version) = (name.clone(), version.to_owned());

            *file = StaticFile::lazy(name, move || {
                let built = read_page(source, &page, &version).unwrap_or_default();
                footer.and_then(|footer| add_footer(&built, &footer)).unwrap_or(built)
            });
        }
    }

    pub(super) fn text(&self, name: &str) -> Option<&str> {
        std::str::from_utf8(&self.files.get(name)?.uncompressed).ok()
    }

    /// Whether all pages are present.
    pub(crate) fn has_all_pages(&self) -> bool {
        PAGES
            .iter()
            .map(|(_, file)| *file)
            .chain(OFFLINE_PAGES)
            .all(|file| self.files.contains_key(file))
    }

    /// Names and digests of the pages that work offline.
    pub fn offline_digests(&self) -> impl Iterator<Item = (&'static str, Digest)> {
        OFFLINE_PAGES.into_iter().filter_map(|name| Some((name, self.files.get(name)?.digest())))
    }
}

/// Returns the path of the manual chapter for this page's users.
fn help_path(page: &str) -> &'static str {
    match page {
        "vote.html" | "verify.html" | PUBLIC_PAGE | COMMUNITY_PAGE => "/help/owners",
        DOORS_PAGE => "/help/canvassers",
        "trustee.html" => "/help/trustees",
        _ => "/help",
    }
}

/// Names and contents of the offline pages; `None` if the program was compiled without pages.
pub fn offline_pages(source: BuiltPages, version: &str) -> Option<Vec<(&'static str, Vec<u8>)>> {
    OFFLINE_PAGES
        .into_iter()
        .map(|name| Some((name, read_page(source, name, version)?.to_vec())))
        .collect()
}
