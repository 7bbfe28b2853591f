//! Downloads of a counted poll's signed certificate, and of the key that verifies it.

use actix_web::HttpResponse;
use actix_web::http::header;
use yepiao_election::jws::key_id;
use yepiao_flows::voting::balloting::opening;
use yepiao_flows::voting::convening::polls;
use yepiao_flows::voting::results::counting::{self, full_record};
use yepiao_server::prelude::*;
use yepiao_server::state::cast_token::{Jwk, JwkSet};

use crate::voting::counting::VersionQuery;

/// Query parameters that select one of a poll's certificates.
#[query_params]
struct CertificateQuery {
    /// Set to `true` to get the version from before any recount or annulment.
    original: Option<bool>,
    /// Set to `true` to get the certificate with exact areas. The answer is `403` unless the
    /// result's `edition` is `full`, as with signed ballots.
    exact: Option<bool>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "counting", {
        download_certificate: Public,
        download_exact_certificate: Access::community(Permission::SeeExactFigures),
        list_keys: Public,
    });
}

/// Download the signed certificate of the result.
///
/// The certificate is a compact JWS (EdDSA). Its key is in the poll's `jwks.json`, and its SHA-256
/// is the result code. It has head counts and verdicts, but no exact area for any answer, unless
/// the poll was counted by version 0.7.0 or earlier.
#[route(GET, "/api/v1/public/polls/{poll}/certificate.jws")]
#[operation_id = "certificate"]
#[responds(200, "A JWS", "text/plain")]
async fn download_certificate(
    call: Call,
    path: PathParams<PublicPollPath>,
    query: QueryParams<CertificateQuery>,
) -> Answer {
    let version = VersionQuery { original: query.original }.version();
    let certificate = call
        .query_anonymous_value(move |ctx| {
            if query.exact != Some(true) {
                return Ok(counting::load_result(ctx, &path.poll, version)?.public_certificate);
            }
            counting::check_areas_are_public(ctx, &path.poll)?;
            Ok(counting::load_result(ctx, &path.poll, version)?.certificate)
        })
        .await?;
    Ok(to_response(certificate, "public, max-age=60"))
}

/// Download the signed certificate with exact areas.
///
/// The public certificate has this one's SHA-256 in its field `exact`. Do not post it, because its
/// areas can reveal a household's choice. Downloads are logged.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/certificate.jws")]
#[responds(200, "A JWS", "text/plain")]
async fn download_exact_certificate(
    call: StaffCall,
    path: PathParams<PollPath>,
    query: QueryParams<VersionQuery>,
) -> Answer {
    let certificate = call
        .write_value(move |ctx, access| {
            Ok(full_record::read_certificate(ctx, access, &path.poll, query.version())?)
        })
        .await?;
    Ok(to_response(certificate, "no-store"))
}

fn to_response(certificate: String, cache: &'static str) -> HttpResponse {
    HttpResponse::Ok()
        .content_type("text/plain; charset=utf-8")
        .insert_header((header::CACHE_CONTROL, cache))
        .body(certificate)
}

/// Get the key that verifies the signed result.
///
/// The set has one key, `keys.certificate` from the poll's `opening.json`. It is available as soon
/// as the opening is prepared, and never changes. Save it before voting starts: a key that you
/// fetch together with `certificate.jws` proves only that both came from the same server.
#[route(GET, "/api/v1/public/polls/{poll}/jwks.json")]
#[operation_id = "keys"]
#[responds(200, "A key set (RFC 7517)", JwkSet, headers("ETag"))]
fn list_keys(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        polls::load_public(ctx, &path.poll)?;
        let opening = opening::find_opening(ctx, &path.poll)?.ok_or(Error::NotFound)?;

        // The poll's other keys are left out, so that a library that selects a key by `kid` cannot
        // mistake the paper tally sheet for the result.
        let key = &opening.keys.certificate;
        let keys = vec![Jwk::new(key_id(key), key.as_bytes())];
        Ok(reply::with_one_minute_cache(reply::json(200, &JwkSet { keys })?))
    })
}
