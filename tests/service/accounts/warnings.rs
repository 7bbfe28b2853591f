//! Tests of the warnings that supervisors see about a community's accounts.

use crate::builders::OVERLAPPING;
use crate::builders::terms::term_body;
use crate::prelude::*;

/// Returns the count shown on the reader's task of this kind in their first community.
fn task_count(reader: &Person<'_>, kind: &str) -> Option<Value> {
    let work = reader.get("/api/v1/work").ok(200);
    work["communities"][0]["tasks"]
        .as_array()
        .unwrap()
        .iter()
        .find(|task_count| task_count["kind"] == kind)
        .map(|task_count| task_count["count"].clone())
}

fn the_supervisor_is_warned_when_staff_view_personal_data_often_in_one_day(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let [chair, member, supervisor] =
        ["chair", "member", "supervisor"].map(|role| operator.add_staff(&community, role));
    chair.import_roll(&community, OVERLAPPING.as_bytes());
    let path = format!("/api/v1/communities/{community}");
    let unit = chair.get(&format!("{path}/roll/units")).ok(200)["items"][0]["id"]
        .as_str()
        .unwrap()
        .to_owned();

    let view_owner = |times| {
        let member = server.sign_in(&member.login, PASSWORD);
        for _ in 0..times {
            member
                .post(&format!("{path}/roll/units/{unit}/look"), &json!({ "purpose": "call" }))
                .ok(200);
        }
    };
    let sign_in_again = |person: &Person<'_>| server.sign_in(&person.login, PASSWORD);

    view_owner(5);
    server.wait(2 * 86_400);
    view_owner(29);
    assert_eq!(task_count(&sign_in_again(&supervisor), "many_looks"), None, "not in one day");

    view_owner(1);
    assert_eq!(
        [&supervisor, &chair].map(|reader| task_count(&sign_in_again(reader), "many_looks")),
        [Some(json!(1)), None]
    );
    let named =
        sign_in_again(&supervisor).get(&format!("{path}/account-warnings")).ok(200)["many_looks"]
            [0]
        .clone();
    assert_eq!((&named["name"], &named["count"]), (&json!("高志强"), &json!(35)));

    server.wait(7 * 86_400 + 1);
    assert_eq!(task_count(&sign_in_again(&supervisor), "many_looks"), None);
}

fn the_supervisor_is_warned_of_accounts_still_active_after_their_term(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community_with_rules("湖光小区", "national");
    let [chair, _, _, supervisor] = ["chair", "member", "auditor", "supervisor"]
        .map(|role| operator.add_staff(&community, role));

    let members =
        json!([{ "name": "周五", "office": "director" }, { "name": "吴八" }, { "name": "赵六" }]);
    let term = term_body(server, -1000..30, 5, &members);
    chair.post(&format!("/api/v1/communities/{community}/terms"), &term).ok(201);
    assert_eq!(task_count(&supervisor, "accounts_outlived"), None);

    (0..10).for_each(|_| server.wait(43 * 86_400));
    let [operator, chair, supervisor] =
        [operator, chair, supervisor].map(|person| server.sign_in(&person.login, PASSWORD));
    assert_eq!(
        [&supervisor, &chair].map(|reader| task_count(reader, "accounts_outlived")),
        [Some(json!(2)), None]
    );

    // A new account for the next election is not flagged, unless the former chair invited it.
    operator.add_staff(&community, "member");
    assert_eq!(task_count(&supervisor, "accounts_outlived"), Some(json!(2)));
    chair.add_staff(&community, "member");
    assert_eq!(task_count(&supervisor, "accounts_outlived"), Some(json!(3)));
}

stories!(
    the_supervisor_is_warned_when_staff_view_personal_data_often_in_one_day,
    the_supervisor_is_warned_of_accounts_still_active_after_their_term
);
