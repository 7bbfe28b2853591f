//! Calls every documented route anonymously, in every role, from another community, with malformed
//! bodies and with stale versions. A route that is missing from the tables fails the tests.

mod across;
mod annexes;
mod api_tokens;
mod board;
mod casting;
mod claims;
mod cost;
mod counting;
mod credentials;
mod described_roles;
mod doors;
mod events;
mod filing;
mod identity_checks;
mod issue_routes;
mod issues;
mod lengths;
mod meetings;
mod messages;
mod moved;
mod named_lists;
mod nominations;
mod notices;
mod office_routes;
mod offices;
mod once;
mod opening;
mod papers;
mod people;
mod petitions;
mod polls;
mod rolls;
mod rulings;
mod table;
mod terms;
mod world;

use self::table::{Route, Who, allowed, code, request, request_as, routes, table};
use self::world::{ROLES, World};
use crate::prelude::*;
use crate::support::document::{document, operations};
use crate::support::exports::WORKBOOK;

/// The minimum number of lists that support searching, sorting, counting and export.
const LISTS: usize = 9;

/// Tries every documented sort order and state filter, and the spreadsheet export.
fn every_list_with_a_count_can_be_searched_sorted_and_exported(server: &Server) {
    let world = World::new(server);
    let document = document();
    let lists = operations(&document).into_iter().filter_map(|(path, _, operation)| {
        let parameters = operation["parameters"].as_array()?.clone();
        parameters.iter().any(|one| one["name"] == "count").then_some((path, parameters))
    });
    let lists: Vec<_> = lists.collect();
    assert!(lists.len() >= LISTS, "{}", lists.len());

    for (path, parameters) in lists {
        let known = table().find(|known| known.method == "GET" && known.path == path).unwrap();
        let ask = |query: &str| {
            request_as(&world, allowed(&world, known), known, |path| format!("{path}?{query}"))
        };
        if known.status != 200 {
            continue;
        }

        let whole = ask("count=true&limit=200").send().ok(200);
        assert_eq!(whole["count"], json!(whole["items"].as_array().unwrap().len()), "{path}");
        ask("q=%E5%BC%A0%E4%B8%89&count=true").send().ok(200);
        for name in ["state", "order"] {
            let description = parameters
                .iter()
                .find(|one| one["name"] == name)
                .map_or("", |one| one["description"].as_str().unwrap());
            for value in description.split('`').skip(1).step_by(2) {
                let some = ask(&format!("{name}={value}&count=true")).send().ok(200);
                assert!(name == "state" || some["count"] == whole["count"], "{path} {value}");
            }
            assert_eq!(
                code(&ask(&format!("{name}=nonsense")).send()),
                (422, "field_invalid".into()),
                "{path} {name}"
            );
        }

        let saved = ask("").header("Accept", WORKBOOK).send();
        assert_eq!(
            (saved.status, saved.header("content-type")),
            (200, Some(WORKBOOK)),
            "{path}: {}",
            saved.text
        );
    }
}

fn staff_routes_require_a_session(server: &Server) {
    let world = World::new(server);
    for Route { known, place, .. } in routes() {
        if matches!(known.who, Who::Anybody) {
            continue;
        }
        // Authentication is checked first, so a malformed body gets the same response.
        for request in [
            request(&world, None, known),
            request(&world, None, known).header("Authorization", "Bearer nonsense"),
            request(&world, None, known).header("Authorization", "Basic Y2hhaXI6eA=="),
            request(&world, None, known).raw("application/json", b"{"),
        ] {
            assert_eq!(code(&request.send()), (401, "not_signed_in".into()), "{place}");
        }
    }
}

fn every_route_reports_another_community_as_not_found(server: &Server) {
    let world = World::new(server);
    for Route { known, place, .. } in routes() {
        if !known.path.contains("{community}") || matches!(known.who, Who::Anybody) {
            continue;
        }
        for request in [
            request(&world, Some(&world.stranger), known),
            request(&world, Some(&world.stranger), known)
                .header("If-Match", "\"1\"")
                .json(&(known.body)(&world)),
            request(&world, Some(&world.stranger), known).raw("application/json", b"{"),
        ] {
            assert_eq!(code(&request.send()), (404, "not_found".into()), "{place}");
        }
    }
}

fn each_role_has_exactly_the_permissions_in_the_table(server: &Server) {
    let world = World::new(server);
    for Route { known, place, takes_body, takes_file, versioned, .. } in routes() {
        let Who::Roles(roles_allowed) = known.who else { continue };
        for role in ROLES {
            let asked = request(&world, Some(&world.people[role]), known);
            if roles_allowed.contains(&role) {
                // An authorised request fails only on its missing version or invalid body.
                // `every_route_works` covers the routes that take neither.
                if takes_body || versioned {
                    let answer = asked.raw("application/json", b"{").send();
                    let expected = match (versioned, takes_file) {
                        (true, _) => (428, "version_required"),
                        (false, true)
                            if known.path.ends_with("/postings")
                                || known.path.ends_with("/scan") =>
                        {
                            (415, "file_kind")
                        }
                        (false, true)
                            if known.path.ends_with("{folder}")
                                || known.path.ends_with("/scans") =>
                        {
                            (415, "file_kind")
                        }
                        (false, true) if known.path.ends_with("/annexes") => (415, "annex_kind"),
                        (false, true) if known.path.ends_with("/points") => (400, "bad_body"),
                        (false, true) => (422, "roll_file_no_columns"),
                        (false, false) => (400, "bad_body"),
                    };
                    assert_eq!(code(&answer), (expected.0, expected.1.into()), "{place} as {role}");
                }
            } else {
                let answer = asked.header("If-Match", "\"1\"").raw("application/json", b"{").send();
                let (status, code) = code(&answer);
                assert!(
                    status == 403 && matches!(code.as_str(), "forbidden" | "not_superior"),
                    "{place} as {role}: {status} {code}"
                );
            }
        }
    }
}

/// Dismissed staff can still use the routes that an auditor can, except those for paper ballots.
fn dismissed_staff_cannot_use_the_polls_routes(server: &Server) {
    let world = World::new(server);
    let mut tried = 0;
    for role in ["teller", "canvasser"] {
        let person = &world.people[role];
        let office = format!(
            "/api/v1/communities/{}/polls/{}/staff/{}/roles/{role}",
            world.community,
            world.polls.of(""),
            person.id
        );
        for method in ["PUT", "DELETE"] {
            world.people["chair"].request(method, &office).send().ok(204);
        }
        for route in routes() {
            let known = route.known;
            let place = &route.place;
            let Who::Roles(roles_allowed) = known.who else { continue };
            let is_for_all = roles_allowed.contains(&"auditor") && !known.path.contains("/papers");
            // In-person checks need an open poll, so `doors.rs` and `without_ids.rs` try them.
            if !known.path.contains("{poll}")
                || !roles_allowed.contains(&role)
                || is_for_all
                || known.path.contains("/attestations")
            {
                continue;
            }
            let answer =
                route.complete(request(&world, Some(person), known), &route.body(&world)).send();
            assert_eq!(code(&answer), (403, "not_serving".into()), "{place} as {role}");
            tried += 1;
        }
    }
    assert!(tried > 50, "{tried}");
}

fn every_route_refuses_malformed_bodies(server: &Server) {
    let world = World::new(server);
    for Route { known, place, takes_body, takes_file, versioned, .. } in routes() {
        if !takes_body || takes_file {
            continue;
        }
        let person = allowed(&world, known);
        world.refresh(known.path);
        let asked = || {
            let asked = request(&world, person, known);
            if versioned { asked.header("If-Match", World::etag(known.path)) } else { asked }
        };

        let deep = "[".repeat(20_000);
        let bad = [
            b"".as_slice(),
            b"{",
            b"[]",
            b"null",
            b"{\"no such field\":1}",
            b"\xff\xfe",
            b"{} {}",
            deep.as_bytes(),
        ];
        for body in bad {
            let answer = asked().raw("application/json", body).send();
            assert_eq!(
                code(&answer),
                (400, "bad_body".into()),
                "{place}: {:?}",
                String::from_utf8_lossy(&body[..body.len().min(20)])
            );
        }

        let text = asked().raw("text/plain", b"{}").send();
        assert_eq!(code(&text), (415, "not_json".into()), "{place}");
        // A roll may be as large in JSON as in a file.
        let size = if known.path.ends_with("/import-rows") { (16 << 20) + 1 } else { 1_100_000 };
        let large = asked().raw("application/json", &vec![b' '; size]).send();
        assert_eq!(code(&large), (413, "too_large".into()), "{place}");
    }
}

fn updates_with_a_missing_or_stale_version_are_refused(server: &Server) {
    let world = World::new(server);
    let mut versioned = 0;
    for route in routes() {
        if !route.versioned {
            continue;
        }
        versioned += 1;
        let person = allowed(&world, route.known);
        let with = |version: Option<&str>| {
            let mut asked = request(&world, person, route.known);
            if let Some(version) = version {
                asked = asked.header("If-Match", version);
            }
            if route.takes_body { asked.json(&(route.known.body)(&world)) } else { asked }.send()
        };
        assert_eq!(code(&with(None)), (428, "version_required".into()), "{}", route.place);
        for stale in ["\"0\"", "\"99\"", "\"-1\"", "*", "W/\"99\"", "1", "\"x\"", ""] {
            assert_eq!(code(&with(Some(stale))), (412, "stale".into()), "{} {stale}", route.place);
        }
    }
    assert!(versioned >= 3);
}

fn a_nul_character_causes_no_server_error(server: &Server) {
    // PostgreSQL rejects NUL in text, which would otherwise cause a 500.
    let world = World::new(server);
    for Route { known, place, takes_body, takes_file, versioned, .. } in routes() {
        let person = allowed(&world, known);
        world.refresh(known.path);
        if known.path.contains('{') {
            let path = known
                .path
                .split('/')
                .map(|part| if part.starts_with('{') { "%00" } else { part })
                .collect::<Vec<_>>()
                .join("/");
            let asked = match person {
                Some(person) => person.request(known.method, &path),
                None => world.server.request(known.method, &path),
            };
            let answer = asked.header("If-Match", "\"1\"").json(&(known.body)(&world)).send();
            assert_eq!(code(&answer), (404, "not_found".into()), "{place}");
        }
        if takes_body && !takes_file {
            let Value::Object(fields) = (known.body)(&world) else {
                panic!("{place}: a body is an object")
            };
            for name in fields.keys().filter(|name| fields[*name].is_string()) {
                let mut with_nul = fields.clone();
                with_nul[name] = json!("a\0b");
                let mut asked = request(&world, person, known);
                if versioned {
                    asked = asked.header("If-Match", World::etag(known.path));
                }
                assert_eq!(
                    code(&asked.json(&Value::Object(with_nul)).send()),
                    (400, "bad_body".into()),
                    "{place} {name}"
                );
            }
        }
    }
}

fn every_route_works(server: &Server) {
    let world = World::new(server);
    let mut faults = Vec::new();
    for route in routes() {
        world.refresh(route.known.path);
        if let Err(fault) = credentials::call_as_declared(&world, &route) {
            faults.push(format!("{}: {fault}", route.place));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

stories!(
    every_list_with_a_count_can_be_searched_sorted_and_exported,
    staff_routes_require_a_session,
    every_route_reports_another_community_as_not_found,
    each_role_has_exactly_the_permissions_in_the_table,
    dismissed_staff_cannot_use_the_polls_routes,
    every_route_refuses_malformed_bodies,
    updates_with_a_missing_or_stale_version_are_refused,
    a_nul_character_causes_no_server_error,
    every_route_works
);
