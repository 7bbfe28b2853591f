//! Checks that a role in one community gives no access to another community's objects.

use std::collections::BTreeMap;

use super::table::{Route, Who, code, request_as, routes};
use super::world::{ROLES, World};
use crate::prelude::*;

fn an_object_is_not_found_through_another_communitys_path(server: &Server) {
    let world = World::new(server);
    let operator = &world.people["operator"];
    let mut theirs: BTreeMap<&str, Person<'_>> = BTreeMap::new();
    for role in &ROLES[1..] {
        theirs.insert(role, operator.add_staff(&world.other, role));
    }

    let mut asked = 0;
    for route in routes() {
        let Route { known, place, .. } = &route;
        let Who::Roles(may) = known.who else { continue };
        let Some((_, behind)) = known.path.split_once("{community}") else { continue };
        // Only test routes that address an object by its ID. A flat's address is not unique.
        if !behind.contains('{') || known.path == super::rolls::FLAT {
            continue;
        }

        world.refresh(known.path);
        let staff = may.iter().find_map(|role| theirs.get(role));
        let Some(person) = staff.or(may.contains(&"operator").then_some(operator)) else {
            panic!("{place}: nobody may")
        };
        let request = request_as(&world, Some(person), known, |path| {
            path.replace(&world.community, &world.other)
        });
        assert_eq!(
            code(&route.complete(request, &route.body(&world)).send()),
            (404, "not_found".into()),
            "{place}"
        );
        asked += 1;
    }

    assert!(asked > 60, "{asked}");
}

stories!(an_object_is_not_found_through_another_communitys_path);
