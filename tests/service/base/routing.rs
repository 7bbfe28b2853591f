//! Matching requests to routes.

use actix_web::test::{TestRequest, call_and_read_body, init_service};
use actix_web::{App, HttpRequest, HttpResponse};
use yepiao_api::build_router;
use yepiao_server::Router;

/// A request that matches a prefix is not offered to later routes, so a route could be hidden by
/// one.
#[test]
fn every_route_is_reached_with_all_its_parameters() {
    let all = build_router().endpoints();
    let mut router = Router::default();
    for (index, (method, path)) in all.iter().enumerate() {
        router.add_undocumented(method.clone(), path, move |request: HttpRequest| async move {
            let fill = |path: String, (name, value)| path.replace(&format!("{{{name}}}"), value);
            let pattern = request.match_pattern().unwrap();
            let filled = request.match_info().iter().fold(pattern.clone(), fill);
            Ok(HttpResponse::Ok().body(format!("{index} {pattern} {filled}")))
        });
    }
    actix_web::rt::System::new().block_on(async {
        let app = init_service(App::new().configure(|config| router.mount(config))).await;
        for (index, (method, path)) in all.iter().enumerate() {
            let address = path.replace('{', "some-").replace('}', "");
            let request = TestRequest::with_uri(&address).method(method.clone()).to_request();
            assert_eq!(
                call_and_read_body(&app, request).await,
                format!("{index} {path} {address}")
            );
        }
    });
}
