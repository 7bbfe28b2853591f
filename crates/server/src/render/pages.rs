//! Serves the pages of `src/web`, which `build.rs` builds and embeds in the program.
//!
//! Each page is the same file for every poll. Only the public pages of a poll and of a community
//! get a title and link preview ([`share_card`]). Pages load all data from the API, and the part of
//! a URL after `#` never reaches the server. Every page that is not for use offline gets the site's
//! footer ([`Site`](crate::Site)). File names below `/assets/` contain a digest of the content, so
//! browsers may cache these files forever.
//!
//! A binary built with `YEPIAO_PAGES=none` has no pages, and answers a request for one with an
//! explanation. The API still works.

use std::sync::{LazyLock, OnceLock};

use actix_web::dev::ResourceDef;
use actix_web::http::{Method, StatusCode, header};
use actix_web::{
    FromRequest, Handler, HttpRequest, HttpResponse, Resource, ResponseError as _, web,
};
use yepiao_election::language::Language;
use yepiao_flows::accounts::communities;
use yepiao_flows::voting::convening::polls;

use crate::http::headers::header_text;
use crate::prelude::*;
use crate::render::page_files::{
    API_DOCS_PAGE, CAMERA_PAGES, COMMUNITY_PAGE, OFFLINE_PAGES, PAGES, PUBLIC_PAGE, START_PAGE,
    VERIFIER_PAGE,
};
use crate::render::share_card;
use crate::render::site::privacy::{self, Recipients};
use crate::render::site::privacy_path;
use crate::render::static_file::{StaticFile, serve_file};

/// Content security policy of the pages. They may load from and connect to this service only, and
/// may not run inline scripts. Pictures may also come from `data:` (QR codes drawn by a page) and
/// `blob:` (photos just taken). `child-src` is set because Safari before 15.5 uses it for workers.
const PAGE_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; worker-src \
    'self'; child-src 'self'; connect-src 'self'; img-src 'self' data: blob:; base-uri 'none'; \
    form-action 'none'; frame-ancestors 'none'";
/// Content security policy of the API viewer. Unlike our own pages it needs `style` attributes; it
/// has no workers and no photos.
const API_DOCS_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; \
    style-src-attr 'unsafe-inline'; connect-src 'self'; img-src data:; base-uri 'none'; \
    form-action 'none'; frame-ancestors 'none'";
/// Content security policy of offline pages. Each page embeds its script and style, and lists their
/// digests in its own policy.
const OFFLINE_POLICY: &str = "sandbox allow-downloads allow-scripts; frame-ancestors 'none'";
/// Content security policy of the audit worker; a worker uses the policy sent with its own script.
/// Unlike pages, it may compile WebAssembly. It may not open connections.
const WORKER_POLICY: &str =
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; frame-ancestors 'none'";
/// Allows caching for one year, the longest time that HTTP caches support.
const CACHE_FOREVER: &str = "public, max-age=31536000, immutable";
/// Browsers must revalidate a page each time, because it refers to the current assets. An unchanged
/// page is not sent again.
const NO_CACHE: &str = "no-cache";

/// A file that is generated on the first request and then cached.
pub struct GeneratedFile {
    path: &'static str,
    generate: fn() -> Result<String, String>,
    file: OnceLock<Result<StaticFile, String>>,
}

impl GeneratedFile {
    pub const fn new(path: &'static str, generate: fn() -> Result<String, String>) -> Self {
        Self { path, generate, file: OnceLock::new() }
    }

    fn serve(&self, request: &HttpRequest) -> HttpResponse {
        match self
            .file
            .get_or_init(|| (self.generate)().map(|text| StaticFile::new(self.path, text)))
        {
            Ok(file) => serve_file(request, file, PAGE_POLICY, NO_CACHE),
            Err(error) => {
                tracing::error!("{} cannot be generated: {error}", self.path);
                Problem::new(request, Code::Internal).error_response()
            }
        }
    }

    pub fn mount(&'static self, config: &mut web::ServiceConfig) {
        let handler = move |request: HttpRequest| async move { self.serve(&request) };
        config.service(read_only(web::resource(self.path), handler));
    }
}

/// The response if the program was compiled without pages.
fn no_pages_response() -> HttpResponse {
    HttpResponse::ServiceUnavailable().content_type("text/html; charset=utf-8").body(
        "<!doctype html><html lang=\"zh-CN\"><meta charset=\"utf-8\"><meta name=\"viewport\" \
         content=\"width=device-width\"><title>业票 \
         Yepiao</title><h1>这个程序没有网页</h1><p>编译时没有带上网页。请管理员去掉 \
         <code>YEPIAO_PAGES=none</code>，再重新编译。投票不受影响：纸质选票照常有效。</p><h2 \
         lang=\"en\">The web app is missing</h2><p lang=\"en\">This server was built without it. \
         Ask the operator to rebuild it without <code>YEPIAO_PAGES=none</code>. Paper \
         ballots are still valid.</p></html>",
    )
}

fn serve_page(request: &HttpRequest, service: &Service, name: &str) -> HttpResponse {
    let policy = if name == API_DOCS_PAGE { API_DOCS_POLICY } else { PAGE_POLICY };
    let mut response = service
        .pages()
        .files
        .get(name)
        .map_or_else(no_pages_response, |file| serve_file(request, file, policy, NO_CACHE));

    if CAMERA_PAGES.contains(&name) {
        let camera_policy =
            header::HeaderValue::from_static("camera=(self), geolocation=(), microphone=()");
        response.headers_mut().insert(header::PERMISSIONS_POLICY, camera_policy);
    }
    response
}

/// Renders a poll's or community's public page with its link preview. Returns `None` for other
/// pages, for private content, or on a database error. The page also works without the preview.
async fn page_with_preview(request: &HttpRequest, call: &Call, name: &str) -> Option<HttpResponse> {
    let (title, description) = match name {
        PUBLIC_PAGE => {
            let id = PollId::new(call.path_param("poll")?);
            let titles =
                call.query_anonymous_value(move |ctx| Ok(polls::find_public_titles(ctx, &id)?));
            let (community, title) = titles.await.ok()??;
            (format!("{community} · {title}"), share_card::POLL_DESCRIPTION)
        }
        COMMUNITY_PAGE => {
            let id = CommunityId::new(call.path_param("community")?);
            let community =
                call.query_anonymous_value(move |ctx| Ok(communities::load_public(ctx, &id)?));
            (community.await.ok()?.name, share_card::COMMUNITY_DESCRIPTION)
        }
        _ => return None,
    };

    let service = call.service();
    let title = service.title_for_print(&title);
    let page = service.pages().text(name)?;
    let html = share_card::with_link_preview(page, &title, description, service.web_origin())?;
    Some(serve_file(request, &StaticFile::new(name, html), PAGE_POLICY, NO_CACHE))
}

/// Serves the logo to browsers and chat apps that request an icon without reading the page.
async fn serve_favicon(request: HttpRequest, service: web::Data<Service>) -> HttpResponse {
    let pages = service.pages();
    match pages
        .text(PUBLIC_PAGE)
        .and_then(share_card::first_image_path)
        .and_then(|path| pages.files.get(path.trim_start_matches('/')))
    {
        Some(file) => serve_file(&request, file, PAGE_POLICY, NO_CACHE),
        None => Problem::new(&request, Code::NotFound).error_response(),
    }
}

/// Redirects a link with stray trailing text, such as `/r。` in a chat message, to the intended
/// page. `src/web/src/base/link.ts` does the same for queries and fragments.
fn redirect_to_trimmed_path(request: &HttpRequest) -> Option<HttpResponse> {
    static PAGE_PATHS: LazyLock<ResourceDef> = LazyLock::new(|| {
        let mut paths = PAGES.map(|(path, _)| path).to_vec();
        paths.extend([Language::Chinese, Language::English].map(privacy_path));
        ResourceDef::new(paths)
    });

    let is_stray = |c: char| !c.is_ascii_alphanumeric() && !matches!(c, '/' | '-' | '_');
    let (path, _) = request.path().split_once(is_stray)?;
    let path = path.strip_suffix('/').filter(|rest| !rest.is_empty()).unwrap_or(path);

    // Only our own pages are targets, so a path such as `//host` cannot lead to another site.
    PAGE_PATHS
        .is_match(path)
        .then(|| HttpResponse::Found().insert_header((header::LOCATION, path)).finish())
}

/// The 404 response for browsers: the start page, which links to the other pages. `None` for API
/// clients, which get a JSON error.
pub fn not_found_page(request: &HttpRequest, service: &Service) -> Option<HttpResponse> {
    let wants_html = matches!(*request.method(), Method::GET | Method::HEAD)
        && header_text(request, header::ACCEPT).contains("text/html");
    if !wants_html || request.path().starts_with("/api/") {
        return None;
    }
    if let Some(redirect) = redirect_to_trimmed_path(request) {
        return Some(redirect);
    }

    let mut response = serve_page(request, service, START_PAGE);
    if response.status().is_success() {
        *response.status_mut() = StatusCode::NOT_FOUND;
    }
    Some(response)
}

fn serve_offline_page(request: &HttpRequest, service: &Service, name: &str) -> HttpResponse {
    let Some(file) = service.pages().files.get(name) else { return no_pages_response() };
    let mut response = serve_file(request, file, OFFLINE_POLICY, NO_CACHE);
    // All offline pages except the verifier handle secrets. Users should download them and check
    // their digest first.
    if name != VERIFIER_PAGE {
        response
            .headers_mut()
            .insert(header::CONTENT_DISPOSITION, header::HeaderValue::from_static("attachment"));
    }
    response
}

async fn serve_asset(request: HttpRequest, service: web::Data<Service>) -> HttpResponse {
    let name = request.path().trim_start_matches('/');
    match service.pages().files.get(name) {
        Some(file) if name.starts_with("assets/worker-") => {
            serve_file(&request, file, WORKER_POLICY, CACHE_FOREVER)
        }
        Some(file) => serve_file(&request, file, PAGE_POLICY, CACHE_FOREVER),
        None => Problem::new(&request, Code::NotFound).error_response(),
    }
}

fn serve_privacy_notice(
    request: &HttpRequest,
    service: &Service,
    language: Language,
) -> HttpResponse {
    let recipients = Recipients {
        sms_provider: service.sms().recipient_name(),
        has_real_name_service: service.identity_service().is_configured(),
    };
    let page =
        StaticFile::new("privacy.html", privacy::render(&service.site, recipients, language));
    serve_file(request, &page, PAGE_POLICY, NO_CACHE)
}

async fn serve_privacy_style(request: HttpRequest) -> HttpResponse {
    let style = StaticFile::new(privacy::STYLE_PATH, privacy::STYLE);
    serve_file(&request, &style, PAGE_POLICY, NO_CACHE)
}

async fn method_not_allowed(request: HttpRequest) -> HttpResponse {
    Problem::new(&request, Code::MethodNotAllowed)
        .with_allow_header("GET, HEAD".into())
        .error_response()
}

/// Answers `GET` and `HEAD` with `handler`, and refuses all other methods.
fn read_only<Args: FromRequest + 'static>(
    resource: Resource,
    handler: impl Handler<Args, Output = HttpResponse>,
) -> Resource {
    resource
        .route(web::get().to(handler.clone()))
        .route(web::head().to(handler))
        .default_service(web::to(method_not_allowed))
}

/// Adds the pages to the server. They are not part of the API or the OpenAPI document.
pub fn mount(config: &mut web::ServiceConfig) {
    for (path, name) in PAGES {
        let handler = move |request: HttpRequest, call: Call| async move {
            if let Some(redirect) = redirect_to_trimmed_path(&request) {
                return redirect;
            }

            let preview_page = page_with_preview(&request, &call, name).await;
            preview_page.unwrap_or_else(|| serve_page(&request, call.service(), name))
        };
        let paths = [path.to_owned(), format!("{}/", path.trim_end_matches('/'))];
        config.service(read_only(web::resource(paths), handler));
    }

    for name in OFFLINE_PAGES {
        let handler = move |request: HttpRequest, service: web::Data<Service>| async move {
            serve_offline_page(&request, &service, name)
        };
        config.service(read_only(web::resource(format!("/{name}")), handler));
    }

    for language in [Language::Chinese, Language::English] {
        let handler = move |request: HttpRequest, service: web::Data<Service>| async move {
            serve_privacy_notice(&request, &service, language)
        };
        let paths = [privacy_path(language).to_owned(), format!("{}/", privacy_path(language))];
        config.service(read_only(web::resource(paths), handler));
    }

    config.service(read_only(web::resource(privacy::STYLE_PATH), serve_privacy_style));
    config.service(read_only(web::resource("/favicon.ico"), serve_favicon));
    config.service(read_only(web::resource("/assets/{file}"), serve_asset));
}

#[cfg(test)]
mod tests {
    use actix_web::test::TestRequest;
    use actix_web::web::Bytes;

    use super::*;

    #[test]
    fn compresses_when_accepted_and_answers_304_for_a_matching_etag() {
        let file = StaticFile::new("assets/vote-0123abcd.js", b"let a = 1;".repeat(100));
        let get = |name: &'static str, value: &str| {
            let request = TestRequest::default().insert_header((name, value)).to_http_request();
            serve_file(&request, &file, PAGE_POLICY, CACHE_FOREVER)
        };

        let gzipped = get("accept-encoding", "br, gzip;q=0.5");
        assert_eq!(gzipped.headers().get("content-encoding").unwrap(), "gzip");
        assert_eq!(
            gzipped.headers().get("content-type").unwrap(),
            "text/javascript; charset=utf-8"
        );
        assert!(get("accept-encoding", "gzip;q=0").headers().get("content-encoding").is_none());
        assert!(get("accept-encoding", "identity").headers().get("content-encoding").is_none());

        assert_eq!(get("if-none-match", &format!("\"x\", W/{}", file.etag())).status(), 304);
        assert_eq!(get("if-none-match", "\"x\"").status(), 200);

        // Content that gzip would make longer is sent uncompressed.
        assert!(StaticFile::new("a.txt", b"a".to_vec()).gzipped().is_none());
    }

    #[test]
    fn brotli_is_sent_only_where_it_is_accepted() {
        let file = StaticFile {
            brotli: Some(Bytes::from_static(b"br")),
            ..StaticFile::new("a.js", b"let a = 1;".repeat(100))
        };
        for (accepted, coding) in
            [("gzip, deflate, br", "br"), ("gzip, br;q=0", "gzip"), ("gzip", "gzip")]
        {
            let request = TestRequest::default()
                .insert_header(("accept-encoding", accepted))
                .to_http_request();
            assert_eq!(
                serve_file(&request, &file, PAGE_POLICY, CACHE_FOREVER)
                    .headers()
                    .get("content-encoding")
                    .unwrap(),
                coding
            );
        }
    }

    #[test]
    fn policy_forbids_other_hosts_and_inline_scripts() {
        assert!(
            !PAGE_POLICY.contains("unsafe")
                && !PAGE_POLICY.contains("://")
                && !PAGE_POLICY.contains('*')
        );
    }
}
