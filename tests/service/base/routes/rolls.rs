//! The routes of the roll.

use serde_json::json;

use super::table::Who::{Roles, SignedIn};
use super::table::{RouteCase, none};
use super::world::{WAITING, World};

/// The path of the import under test.
fn import(world: &World<'_>) -> String {
    format!("/api/v1/communities/{}/roll/imports/{}", world.community, world.import.borrow())
}

pub(super) const FLAT: &str =
    "/api/v1/communities/{community}/roll/flats/{building}/{stair}/{room}";

pub(super) const TABLE: &[RouteCase] = &[
    RouteCase {
        method: "GET",
        path: "/api/v1/roll-template",
        who: SignedIn,
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/words",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/roll/words/{word}",
        who: Roles(&["chair", "member"]),
        body: none,
        status: 204,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/imports",
        who: Roles(&["chair", "member"]),
        body: |_| json!(WAITING),
        status: 201,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/import-rows",
        who: Roles(&["chair", "member"]),
        body: |_| {
            let row =
                json!({ "building": "1", "room": "101", "area_centi_m2": 8956, "name": "张三" });
            json!({ "rows": [row] })
        },
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/imports",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/imports/{import}",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/imports/{import}/rows",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/imports/{import}/corrections",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/imports/{import}/rows/look",
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "line": 2 }),
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/roll/imports/{import}/columns",
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "columns": { "专有面积": "area" } }),
        status: 204,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/imports/{import}/decisions",
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "line": 2, "action": "leave_out", "reason": "重复" }),
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/imports/{import}/decisions",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/imports/{import}/causes",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/imports/{import}/causes/decisions",
        who: Roles(&["chair", "member"]),
        body: |world| {
            let causes = world.people["chair"].get(&format!("{}/causes", import(world))).ok(200);
            let cause = causes["causes"][0]["id"].as_str().unwrap_or("decided");
            json!({ "cause": cause, "actions": [{ "action": "confirm", "code": "id_missing" }] })
        },
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/imports/{import}/causes/question",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/imports/{import}/causes/answers",
        who: Roles(&["chair", "member"]),
        body: |world| {
            let causes = world.people["chair"].get(&format!("{}/causes", import(world))).ok(200);
            json!({
                "cause": causes["causes"][0]["id"].as_str().unwrap_or("decided"),
                "line": 2,
                "answer": "confirm"
            })
        },
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/imports/{import}/columns",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/imports/{import}/questions",
        who: Roles(&["chair", "member"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/imports/{import}/answers",
        who: Roles(&["chair", "member"]),
        body: |world| {
            let shown = world.people["chair"].get(&import(world)).ok(200);
            let file = &shown["file_digest"].as_str().unwrap()[..6];
            json!(format!("编号,请填：证件号码\nR1-2-{file},990104194702218134\n"))
        },
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/imports/{import}/changes",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/roll/imports/{import}/decisions/{decision}",
        who: Roles(&["chair", "member"]),
        body: none,
        status: 204,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/imports/{import}/take",
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "parking_as_area": true }),
        status: 201,
    },
    RouteCase {
        method: "DELETE",
        path: "/api/v1/communities/{community}/roll/imports/{import}",
        who: Roles(&["chair", "member"]),
        body: none,
        status: 204,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/versions",
        who: Roles(&["chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/versions/{version}",
        who: Roles(&["chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/versions/{version}/voters",
        who: Roles(&["chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/versions/{version}/changes",
        who: Roles(&["chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/versions/{version}/overlaps",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/versions/{version}/overlaps/{pair}",
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "reason": "夫妻一方单独所有" }),
        status: 201,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/official-totals",
        who: Roles(&["chair", "member", "supervisor", "teller", "auditor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "PUT",
        path: "/api/v1/communities/{community}/roll/official-totals",
        who: Roles(&["chair"]),
        body: |_| json!({ "units": 2, "area_centi_m2": 15_966, "source": "测绘报告" }),
        // The world's roll began with an import.
        status: 409,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/namesakes/look",
        who: Roles(&["chair", "member", "supervisor"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/namesakes/answers",
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "base": "none", "answers": [{ "question": "none", "verdict": "same" }] }),
        status: 412,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/buildings",
        who: Roles(&["chair", "member", "supervisor", "teller", "canvasser"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/card",
        who: Roles(&["chair", "member", "supervisor", "teller", "canvasser"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/units",
        who: Roles(&["chair", "member", "supervisor", "teller", "canvasser"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/units/{unit}/look",
        who: Roles(&["chair", "member", "supervisor", "canvasser"]),
        body: |_| json!({ "purpose": "call" }),
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: FLAT,
        who: Roles(&["chair", "member", "supervisor", "teller", "canvasser"]),
        body: none,
        status: 200,
    },
    // The flat already has this area.
    RouteCase {
        method: "PUT",
        path: FLAT,
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "area_centi_m2": 8956 }),
        status: 200,
    },
    // Later routes need every flat, so this one names a flat that does not exist.
    RouteCase {
        method: "DELETE",
        path: FLAT,
        who: Roles(&["chair", "member"]),
        body: none,
        status: 404,
    },
    // This correction changes nothing, so the next route can use the same unit.
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/units/{unit}/correct",
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "reason": "核对无误" }),
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/units/{unit}/preview",
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "reason": "核对无误" }),
        status: 200,
    },
    RouteCase {
        method: "GET",
        path: "/api/v1/communities/{community}/roll/versions/{version}/preview",
        who: Roles(&["chair", "member"]),
        body: none,
        status: 200,
    },
    RouteCase {
        method: "POST",
        path: "/api/v1/communities/{community}/roll/versions/{version}/restore",
        who: Roles(&["chair", "member"]),
        body: |_| json!({ "base": "another", "reason": "收错了文件" }),
        status: 412,
    },
];
