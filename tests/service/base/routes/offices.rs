//! Tests the access of a subdistrict office's staff to all routes.

use super::table::Who::{Anybody, Roles, SignedIn};
use super::table::{code, request, routes};
use super::world::World;
use crate::builders::offices::{assign, create, invite};
use crate::prelude::*;
use crate::support::values::escaped;

fn a_subdistrict_office_can_only_access_its_own_communities(server: &Server) {
    let world = World::new(server);
    let operator = &world.people["operator"];
    let own = &world.people["street"];
    let next_door = create(operator, "street", "南湖街道", Some(&world.office.district));
    assign(operator, &world.other, &next_door);
    let neighbour = server.accept_invitation(&invite(operator, &next_door));
    let is_secret = |text: &str| {
        [world.community.as_str(), world.office.id.as_str(), "湖光小区"]
            .iter()
            .any(|part| text.contains(part))
    };

    let mut refused = 0;
    let mut read = 0;
    for route in routes() {
        let known = route.known;
        let place = &route.place;
        let ask = |person| request(&world, Some(person), known);
        let may = match known.who {
            Anybody => continue,
            SignedIn => {
                assert!(
                    known.method != "GET" || !is_secret(&ask(&neighbour).send().text),
                    "{place}"
                );
                continue;
            }
            Roles(may) => may,
        };

        let expected = if known.path.contains("{community}") {
            (404, "not_found")
        } else {
            (403, "forbidden")
        };
        let answer = route.complete(ask(&neighbour), &route.body(&world)).send();
        assert_eq!(code(&answer), (expected.0, expected.1.into()), "{place}");
        refused += 1;

        // Office staff act as supervisors and may also send invitations. `offices.rs` tests the
        // limits.
        let is_inviting = known.path.starts_with("/api/v1/communities/{community}/invitations");
        if !may.contains(&"supervisor") && !may.contains(&"street") && !is_inviting {
            assert_eq!(
                ask(own).header("If-Match", "\"1\"").raw("application/json", b"{").send().status,
                403,
                "{place}"
            );
        } else if known.method == "GET" {
            let status = ask(own).send().status;
            assert!(
                status != 403
                    && (!may.contains(&"supervisor")
                        || status == ask(&world.people["supervisor"]).send().status),
                "{place}"
            );
            read += 1;
        }
    }
    assert!(refused > 200 && read > 50, "{refused} {read}");

    let words = escaped("湖光小区");
    for path in [
        format!("work?community={}", world.community),
        format!("work?q={words}"),
        format!("communities?office={}", world.office.id),
        format!("communities?q={words}"),
    ] {
        let found = |person: &Person<'_>| {
            is_secret(&person.get(&format!("/api/v1/{path}")).ok(200).to_string())
        };
        assert_eq!((found(own), found(&neighbour)), (true, false), "{path}");
    }

    let overview = |person: &Person<'_>, office: &str| {
        person.get(&format!("/api/v1/offices/{office}/overview"))
    };
    assert!(!is_secret(&overview(&neighbour, &next_door).ok(200).to_string()));
    overview(&neighbour, &world.office.district).problem(403, "forbidden");

    // The row links to the poll with the objection, even if it displays another poll.
    let row = overview(own, &world.office.id).ok(200)["items"][0].take();
    let objected = format!(
        "/api/v1/communities/{}/polls/{}/objections",
        world.community,
        row["objected_poll"].as_str().unwrap()
    );
    let others = row["other_polls"].as_array().unwrap();
    assert!(!others.is_empty() && row["polls"] == others.len() + 1, "{row}");
    assert!(
        others.iter().all(|other| other["title"].is_string() && other["id"] != row["poll"]["id"]),
        "{row}"
    );
    assert_ne!(own.get(&objected).ok(200)["items"], json!([]));

    // A submitted petition is pending until the office marks it as handled.
    let has_petition =
        || overview(own, &world.office.id).ok(200)["items"][0]["has_petition"].take();
    let community = &world.community;
    let (petition, pass) = &world.petition;
    assert_eq!(has_petition(), false);
    let hand_in =
        format!("/api/v1/public/communities/{community}/initiator/petitions/{petition}/hand-in");
    server.request("POST", &hand_in).header("Yepiao-Secret", pass).send().ok(204);
    let tick = format!("/api/v1/communities/{community}/duties/form_group/{petition}/tick");
    for (person, is_waiting) in [(&world.people["chair"], true), (own, false)] {
        person.request("PUT", &tick).send().ok(204);
        assert_eq!(has_petition(), is_waiting);
    }

    // The initiator can see whether the community has a supervisor, directly or through an office.
    let details = format!("/api/v1/public/communities/{community}/initiator/petitions/{petition}");
    let has_supervisor = || {
        server.request("GET", &details).header("Yepiao-Secret", pass).send().ok(200)["has_supervisor"].take()
    };
    let role = format!(
        "/api/v1/communities/{community}/staff/{}/roles/supervisor",
        world.people["supervisor"].id
    );
    operator.request("DELETE", &role).header("If-Match", "\"1\"").send().ok(204);
    assert_eq!(has_supervisor(), true);
    operator
        .request("DELETE", &format!("/api/v1/offices/{}/staff/{}", world.office.id, own.id))
        .send()
        .ok(204);
    assert_eq!(has_supervisor(), false);
    server.accept_invitation(&invite(operator, &world.office.district));
    assert_eq!(has_supervisor(), true);

    let polls = |words: &str| {
        server.get(&format!("/api/v1/public/polls?q={}", escaped(words))).ok(200)["items"].take()
    };
    assert_eq!(
        (&polls("湖光小")[0]["community_name"], polls("南湖小区")),
        (&json!("湖光小区"), json!([]))
    );
    assert_eq!(polls("湖光花园")[0]["community_name"], "湖光小区");
}

stories!(a_subdistrict_office_can_only_access_its_own_communities);
