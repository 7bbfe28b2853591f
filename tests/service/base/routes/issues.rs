//! Tests the property company on all routes.

use super::issue_routes::{ISSUES, Issues};
use super::table::Who::{Anybody, Roles, SignedIn};
use super::table::{code, request, request_as, routes};
use super::world::World;
use crate::builders::issues::assign;
use crate::prelude::*;
use crate::support::assertions::assert_not_leaked;

/// Calls every authenticated route in a community with a roll, polls, claims and nominations.
fn the_property_company_cannot_see_owners_through_any_route(server: &Server) {
    let world = World::new(server);
    let Issues { raised, company, .. } = &world.issues;
    let list_accessible_routes = || {
        let mut answered = Vec::new();
        let mut refused = 0;
        for route in routes() {
            if matches!(route.known.who, Anybody) || !route.known.path.contains("{community}") {
                continue;
            }
            let answer = route
                .complete(request(&world, Some(company), route.known), &route.body(&world))
                .send();
            if answer.status == 200 {
                let owners = [
                    ("owner", "张三"),
                    ("raiser's surname", "慕"),
                    ("room", "8-1-601"),
                    ("phone", "1390431"),
                ];
                let text = if route.known.path.ends_with("{picture}") { "" } else { &answer.text };
                assert_not_leaked(&route.place, text, &owners);
                answered.push(route.place.replace(ISSUES, "…"));
            } else {
                assert_eq!(code(&answer), (404, "not_found".into()), "{}", route.place);
                refused += 1;
            }
        }
        assert!(refused > 150, "{refused}");
        answered
    };

    assert_eq!(list_accessible_routes(), ["GET …"]);
    assert_eq!(company.get(&world.path(ISSUES)).ok(200)["items"], json!([]));

    assign(&world.people["chair"], raised, "property_company").ok(200);
    let its_own = [
        "GET …",
        "GET …/{issue}",
        "POST …/{issue}/look",
        "GET …/{issue}/photos/{picture}",
        "POST …/{issue}/replies",
    ];
    assert_eq!(list_accessible_routes(), its_own);

    // Of the service-wide routes, only `/me` mentions this community.
    for route in routes().iter().filter(|route| !route.known.path.contains("{community}")) {
        let ask = || {
            route
                .complete(
                    request_as(&world, Some(company), route.known, |path| path),
                    &route.body(&world),
                )
                .send()
        };
        match route.known.who {
            Roles(_) => assert_eq!(code(&ask()), (403, "forbidden".into()), "{}", route.place),
            SignedIn if route.known.method == "GET" => {
                assert_eq!(
                    ask().text.contains(&world.community),
                    route.known.path == "/api/v1/me",
                    "{}",
                    route.place
                );
            }
            SignedIn | Anybody => {}
        }
    }
}

stories!(the_property_company_cannot_see_owners_through_any_route);
