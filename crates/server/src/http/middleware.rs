//! Middleware around every request: request id, rate limit by address, security headers, log line
//! and metrics.

use std::net::IpAddr;
use std::sync::Once;
use std::time::Instant;

use actix_web::body::{EitherBody, MessageBody};
use actix_web::dev::{ServiceRequest, ServiceResponse};
use actix_web::http::header::{
    CACHE_CONTROL, HeaderMap, HeaderName, HeaderValue, VARY, X_FORWARDED_FOR,
};
use actix_web::middleware::Next;
use actix_web::{Error, HttpMessage as _, HttpRequest, HttpResponse, ResponseError as _, web};
use percent_encoding::percent_decode_str;

use crate::http::headers::list_items;
use crate::http::problem::add_security_headers;
use crate::http::request_id::{RequestId, new_request_id};
use crate::prelude::*;
use crate::state::guide::Source;

/// The value of a warning header that the demo adds to every response.
const DEMO_WARNING: &str =
    "all keys and credentials were made in one process; nothing here is secret";

/// Monitors poll these routes every few seconds, so only failures are logged.
const MONITORING_ROUTES: [&str; 3] = ["/health/live", "/health/ready", "/metrics"];

/// Makes sure that the warning about an unconfigured proxy is logged only once.
static PROXY_WARNING: Once = Once::new();

/// The client's IP address: the peer address or, behind `proxy_count` trusted proxies, the one from
/// `X-Forwarded-For`.
pub(crate) fn client_address(request: &HttpRequest, proxy_count: u8) -> Option<IpAddr> {
    let peer = request.peer_addr().map(|peer| peer.ip());
    let Some(hops) = usize::from(proxy_count).checked_sub(1) else { return peer };
    let forwarded_for: Vec<&str> = list_items(request.headers(), X_FORWARDED_FOR, b',').collect();
    forwarded_for.iter().rev().nth(hops).and_then(|text| text.parse().ok()).or(peer)
}

pub(crate) async fn middleware(
    request: ServiceRequest,
    next: Next<impl MessageBody>,
) -> Result<ServiceResponse<EitherBody<impl MessageBody>>, Error> {
    let started_at = Instant::now();
    let Some(service) = request.app_data::<web::Data<Service>>().cloned() else {
        return Ok(next.call(request).await?.map_into_left_body());
    };

    let id = new_request_id(service.now());
    request.extensions_mut().insert(RequestId(id.clone()));
    let method = request.method().as_str().to_owned();

    if service.proxy_count == 0 && request.headers().contains_key("x-forwarded-for") {
        PROXY_WARNING.call_once(|| {
            tracing::warn!(
                "requests come through a proxy, and --proxies is 0: all owners share one rate limit. Say --proxies 1"
            );
        });
    }

    let allowed = client_address(request.request(), service.proxy_count)
        .is_none_or(|address| service.limits().allow_address(address));
    let error_code = if allowed { find_url_error(request.request()) } else { Some(Code::TooMany) };
    let is_admitted = service
        .guide()
        .is_none_or(|guide| guide.admits(&Source::of(request.request()), &method, request.path()));

    let mut response = if let Some(code) = error_code {
        let problem = Problem::new(request.request(), code);
        request.into_response(problem.error_response()).map_into_right_body()
    } else if !is_admitted {
        let refusal = refuse_other_device(request.request());
        request.into_response(refusal).map_into_right_body()
    } else if let Some(preflight) = service.allowed_origins.answer_preflight(request.request()) {
        request.into_response(preflight).map_into_right_body()
    } else {
        next.call(request).await?.map_into_left_body()
    };

    // Use the route pattern instead of the path, because patterns contain no ids and there are few
    // of them.
    let route = response.request().match_pattern().unwrap_or_else(|| "none".into());
    let status = response.status().as_u16();
    let elapsed = started_at.elapsed();
    if let Some(problem) = response.response().error().and_then(|error| error.as_error::<Problem>())
    {
        service.metrics().record_refusal(&problem.to_string());
    }
    service.metrics().record_request(&method, &route, status, elapsed);
    if !(status == 200 && MONITORING_ROUTES.contains(&route.as_str())) {
        let took_us = u64::try_from(elapsed.as_micros()).unwrap_or(u64::MAX);
        tracing::info!(request = id, method, route, status, took_us, "answered");
    }

    let request = response.request().clone();
    let headers = response.headers_mut();
    service.allowed_origins.add_headers(&request, headers);
    add_security_headers(headers, service.is_https());
    insert_header(headers, "yepiao-request", &id);

    if service.clock().is_artificial() {
        insert_header(headers, "yepiao-test-clock", &to_rfc3339(service.now()).to_string());
        // The test clock can advance by days during the minute for which a browser caches a public
        // response. `Vary: *` stops the browser from reusing it.
        if headers.get(CACHE_CONTROL).is_some_and(|value| value.as_bytes().ends_with(b"max-age=60"))
        {
            headers.append(VARY, HeaderValue::from_static("*"));
        }
    }
    if service.clock().is_demo() {
        insert_header(headers, "yepiao-demo", DEMO_WARNING);
    }
    if let Some(guide) = service.guide() {
        insert_header(headers, "yepiao-tour", guide.run_id());
    }
    Ok(response)
}

fn insert_header(headers: &mut HeaderMap, name: &'static str, text: &str) {
    if let Ok(value) = HeaderValue::from_str(text) {
        headers.insert(HeaderName::from_static(name), value);
    }
}

fn find_url_error(request: &HttpRequest) -> Option<Code> {
    let parts = [request.path(), request.query_string()];

    // No valid id contains a null character, and PostgreSQL does not accept one.
    if parts.iter().any(|part| part.contains("%00")) {
        return Some(Code::NotFound);
    }

    // Actix decodes lossily, so 东楼 and 西楼 in GBK would be the same building. A page still opens,
    // because a link that was copied from a message may end in such text.
    let is_utf8 = parts.iter().all(|part| percent_decode_str(part).decode_utf8().is_ok());
    (!is_utf8 && request.path().starts_with("/api/")).then_some(Code::BadEncoding)
}

/// Answers a request that the tour does not admit. Pages get plain text, which a person can read.
fn refuse_other_device(request: &HttpRequest) -> HttpResponse {
    let problem = Problem::new(request, Code::TourIsPrivate);
    if request.path().starts_with("/api/") {
        return problem.error_response();
    }

    let [zh, en] = Code::TourIsPrivate.describe().text;
    HttpResponse::build(problem.status_code())
        .insert_header((CACHE_CONTROL, "no-store"))
        .content_type("text/plain; charset=utf-8")
        .body(format!("{zh}。\n\n{en}.\n"))
}

#[cfg(test)]
mod tests {
    use actix_web::test::TestRequest;

    use super::*;

    #[test]
    fn only_the_configured_number_of_proxies_is_trusted() {
        let request = TestRequest::default()
            .peer_addr("10.0.0.1:4000".parse().unwrap())
            .insert_header(("x-forwarded-for", "198.51.100.7, 203.0.113.9"))
            .append_header(("x-forwarded-for", "10.0.0.2"))
            .to_http_request();
        let client_ip = |proxies| client_address(&request, proxies).unwrap().to_string();
        assert_eq!(client_ip(0), "10.0.0.1");
        assert_eq!(client_ip(1), "10.0.0.2");
        assert_eq!(client_ip(2), "203.0.113.9");
        // Addresses that the client itself sent are further to the left.
        assert_eq!(client_ip(3), "198.51.100.7");
        assert_eq!(client_ip(4), "10.0.0.1");
        let malformed = TestRequest::default()
            .peer_addr("10.0.0.1:4000".parse().unwrap())
            .insert_header(("x-forwarded-for", "nonsense"))
            .to_http_request();
        assert_eq!(client_address(&malformed, 1).unwrap().to_string(), "10.0.0.1");
    }
}
