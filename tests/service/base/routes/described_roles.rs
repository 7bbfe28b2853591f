//! Checks that the server admits exactly the roles that each operation's description names.

use std::collections::{BTreeMap, BTreeSet};

use super::table::{POSTINGS, Route, Who, code, routes};
use super::world::{ROLES, World};
use crate::builders::offices::assign;
use crate::builders::{create_client, issues};
use crate::prelude::*;

const COMPANY: &str = "property_company";

/// The route's paths. If its roles depend on a parameter, the main roles apply to the first path.
fn list_paths(world: &World<'_>, route: &Route) -> Vec<String> {
    // Unknown IDs keep the admitted callers from changing anybody's roles.
    let template = ["{account}", "{invitation}", "{term}"]
        .iter()
        .fold(route.known.path.to_owned(), |path, parameter| path.replace(parameter, "none"));

    let (parameter, values) = if template.contains("{folder}") {
        ("{folder}", ["application", "boxes", "mandate-none"])
    } else if template.ends_with("{list}/sheets/{sheet}") {
        ("{sheet}", ["table", "notice", "form"])
    } else if template.ends_with("{poll}/sheets/{sheet}") {
        ("{sheet}", ["checklist", "boxes", "proxy_form"])
    } else {
        // No flat may be removed either.
        let template = template.replace("{building}/{stair}/{room}", "1/1/1019");
        let path = world.path(&template);
        // The query for creating a posting is not valid for listing them.
        let is_listing = route.known.method == "GET" && route.known.path == POSTINGS;
        return vec![if is_listing { path.split('?').next().unwrap().to_owned() } else { path }];
    };
    values.iter().map(|value| world.path(&template.replace(parameter, value))).collect()
}

/// Whether a request gets past the role check. Its version and body are invalid, so that most
/// routes stop there.
fn is_admitted(role: &str, client: &Person<'_>, route: &Route, path: &str) -> bool {
    let request = client.request(route.known.method, path).header("If-Match", "\"0\"");
    let request = if route.takes_body { request.raw("application/json", b"{") } else { request };
    let (status, name) = code(&request.send());
    assert_ne!(status, 401, "{} as {role}", route.place);

    // The property company has no role in the community, so other routes hide it altogether.
    let is_hidden = role == COMPANY && status == 404 && route.known.path.contains("{community}");
    !is_hidden && !matches!(name.as_str(), "forbidden" | "not_superior")
}

fn each_operation_admits_exactly_the_roles_in_its_description(server: &Server) {
    let world = World::new(server);
    // The property company sees only the issues that are assigned to it.
    issues::assign(&world.people["chair"], &world.issues.raised, COMPANY).ok(200);

    let clients: BTreeMap<&str, Person<'_>> = ROLES
        .into_iter()
        .map(|role| (role, &world.people[role]))
        .chain([("office_staff", &world.people["street"]), (COMPANY, &world.issues.company)])
        .map(|(role, person)| (role, create_client(person, json!({}))))
        .collect();
    let list_named = |text: &str| -> BTreeSet<&str> {
        let is_named =
            |role: &&str| text == "any staff account." || text.contains(&format!("`{role}`"));
        clients.keys().copied().filter(is_named).collect()
    };

    let mut faults = Vec::new();
    for route in routes().iter().filter(|route| !matches!(route.known.who, Who::Anybody)) {
        let place = &route.place;
        let text = route.description.lines().find_map(|line| line.strip_prefix("**Roles:** "));
        let Some(text) = text else {
            faults.push(format!("{place}: declare it with `Access`"));
            continue;
        };

        let mut admitted_first = BTreeSet::new();
        let mut admitted_anywhere = BTreeSet::new();
        for (index, path) in list_paths(&world, route).iter().enumerate() {
            for (&role, client) in &clients {
                if is_admitted(role, client, route, path) {
                    admitted_anywhere.insert(role);
                }
            }
            if index == 0 {
                admitted_first = admitted_anywhere.clone();
            }
        }

        let first_sentence = text.split(". ").next().unwrap();
        if admitted_first != list_named(first_sentence) || admitted_anywhere != list_named(text) {
            faults.push(format!("{place}: {text} Got {admitted_first:?}, {admitted_anywhere:?}"));
        }

        if place == "DELETE /api/v1/communities/{community}/office" {
            assign(&clients["operator"], &world.community, &world.office.id);
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

stories!(each_operation_admits_exactly_the_roles_in_its_description);
