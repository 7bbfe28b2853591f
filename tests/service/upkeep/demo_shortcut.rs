//! Only `yepiao demo --empty` has the shortcut. `tests/cli/empty_demo.rs` tests it there.

use crate::prelude::*;

#[test]
fn serve_has_no_demo_shortcut_even_with_a_test_clock() {
    let server = Server::spawn(None);
    assert_eq!(server.get("/api/v1/public/service").ok(200)["test_clock"], true);

    server.post("/api/demo/skip", &json!({ "to": "open" })).problem(404, "not_found");
    server.post("/api/demo/sessions", &json!({ "login": "zuzhang" })).problem(404, "not_found");
}
