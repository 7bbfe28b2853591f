//! Checks that every route that documents `Idempotency-Key` honours it.

use super::table::{Route, RouteCase, allowed, code, request, routes};
use super::world::World;
use crate::prelude::*;
use crate::support::document::{document, operations};

/// The routes that document an idempotency key.
fn idempotent_routes() -> Vec<Route> {
    let described = operations(&document());
    let named = |known: &RouteCase| {
        let found =
            described.iter().find(|(path, method, _)| known.path == path && known.method == method);
        let parameters = found.unwrap().2["parameters"].as_array().cloned().unwrap_or_default();
        parameters.iter().any(|parameter| parameter["name"] == "Idempotency-Key")
    };
    routes().into_iter().filter(|route| named(route.known)).collect()
}

fn repeating_a_post_request_with_the_same_idempotency_key_replays_the_response(server: &Server) {
    let world = World::new(server);
    let mut done = 0;
    for (at, route) in idempotent_routes().into_iter().enumerate() {
        let Route { known, place, .. } = &route;
        world.refresh(known.path);
        let body = route.body(&world);
        let with = |key: &str| {
            let asked =
                request(&world, allowed(&world, known), known).header("Idempotency-Key", key);
            route.complete(asked, &body)
        };

        // Errors are not stored, and images are validated before the key is.
        if known.status >= 300 {
            continue;
        }
        for bad in ["a b", "", &"k".repeat(101)] {
            assert_eq!(
                code(&with(bad).send()),
                (400, "bad_idempotency_key".into()),
                "{place} {bad}"
            );
        }

        let key = format!("{at:0>100}");
        let first = with(&key).send();
        let again = with(&key).send();
        assert_eq!(first.status, known.status, "{place}: {}", first.text);
        assert_eq!(
            (again.status, &again.text, again.header("etag")),
            (first.status, &first.text, first.header("etag")),
            "{place}"
        );
        assert_eq!(
            (first.header("idempotent-replayed"), again.header("idempotent-replayed")),
            (None, Some("true")),
            "{place}"
        );
        done += 1;
    }

    assert!(done > 30, "{done}");
}

stories!(repeating_a_post_request_with_the_same_idempotency_key_replays_the_response);
