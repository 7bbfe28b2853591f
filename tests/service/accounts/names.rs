//! Tests of who can see the names on invitations, in lists and in the audit log.

use crate::builders::nominations::form;
use crate::prelude::*;
use crate::support::server::secret;

/// A person and a company without ID numbers, and a name whose spacing is corrected.
const ROLL: &str = "楼栋,单元,房号,专有面积,权利人姓名,证件号码\n1,1,101,89.56,郝建国,\n1,1,102,70.10,长春示范商贸有限公司,123\n\
    1,1,103,70.10,欧 阳春,990104196705178472\n";

fn entries(person: &Person<'_>, community: &str, action: &str) -> Vec<Value> {
    let log = person.get(&format!("/api/v1/communities/{community}/audit?limit=200")).ok(200);
    log["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["action"] == action)
        .cloned()
        .collect()
}

fn an_invitation_shows_the_name_of_the_invitee(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let invitations = format!("/api/v1/communities/{community}/invitations");
    let invite =
        |name: &str| operator.post(&invitations, &json!({ "role": "chair", "name": name }));

    invite(&"王".repeat(41)).problem(422, "field_invalid");
    let link = json!({ "secret": secret(invite(" 王丽华 ").ok(201)["link"].as_str().unwrap()) });
    assert_eq!(server.post("/api/v1/invitations/look", &link).ok(200)["name"], "王丽华");
    invite("").ok(201);
    let listed = operator.get(&invitations).ok(200);
    let names: Vec<&Value> =
        listed["items"].as_array().unwrap().iter().filter_map(|item| item.get("name")).collect();
    assert_eq!(names, ["王丽华"]);

    // The operator joins as chair to read the audit log. The log cannot be erased, so it must not
    // contain the name.
    operator.post("/api/v1/invitations/join", &link).ok(204);
    let invited = entries(&operator, &community, "staff.invited");
    assert!(invited.len() == 2 && !json!(invited).to_string().contains("王丽华"));
}

fn an_importer_can_see_full_names_and_the_access_is_logged(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let [chair, supervisor] =
        ["chair", "supervisor"].map(|role| operator.add_staff(&community, role));
    let import = chair.upload_roll(&community, ROLL.as_bytes());
    let shown = |person: &Person<'_>, list: &str| {
        person.get(&format!("{import}/{list}")).ok(200).to_string()
    };
    let count_accesses = || entries(&chair, &community, "looked.roll_names").len();

    let masked = shown(&chair, "rows?state=waiting");
    assert!(
        masked.contains("郝**")
            && masked.contains("长春示范商贸有限公司")
            && !masked.contains("郝建国"),
        "{masked}"
    );
    assert_eq!(shown(&supervisor, "rows?state=waiting&names=true"), masked);
    shown(&chair, "rows?state=left_out&names=true");
    assert_eq!(count_accesses(), 0);

    assert!(shown(&chair, "rows?state=waiting&names=true").contains("郝建国"));
    assert!(
        shown(&chair, "causes?names=true").contains("郝建国")
            && !shown(&chair, "causes").contains("郝建国")
    );
    assert!(
        shown(&chair, "corrections?names=true").contains("欧阳春")
            && !shown(&chair, "corrections").contains("阳春")
    );

    let decision = json!({ "line": 2, "action": "confirm", "code": "id_missing" });
    chair
        .request("POST", &format!("{import}/decisions"))
        .header("If-Match", "\"1\"")
        .json(&decision)
        .send()
        .ok(201);
    assert!(
        shown(&chair, "decisions?names=true").contains("郝建国")
            && !shown(&chair, "decisions").contains("郝建国")
    );
    assert_eq!(count_accesses(), 4);
}

fn the_audit_log_identifies_poll_steps_and_viewed_nominations(server: &Server) {
    let election = Election::nominating(server);
    let chair = &election.chair;
    let community = &election.community;
    let steps: Vec<Value> = entries(chair, community, "poll.moved")
        .iter()
        .map(|entry| entry["words"]["zh"].clone())
        .collect();
    assert_eq!(steps, ["公布业主名册", "开始候选人报名"]);

    let nominee = election.nominate("103", &form());
    let nominations = format!("{}/nominations", election.path());
    assert_eq!(chair.get(&nominations).ok(200)["items"][0].get("name"), None);
    assert_eq!(entries(chair, community, "looked.nominees").len(), 0);
    assert_eq!(
        chair.get(&format!("{nominations}?names=true")).ok(200)["items"][0]["name"],
        "王小明"
    );
    assert_eq!(entries(chair, community, "looked.nominees").len(), 1);

    chair.request("POST", &format!("{nominations}/{}/look", nominee.id)).send().ok(200);
    let look = entries(chair, community, "looked.nomination").remove(0);
    assert_eq!((&look["nominee"], &look["room"]), (&json!("王**"), &json!("1-1-103")));
    let look =
        entries(&chair.add_staff(community, "auditor"), community, "looked.nomination").remove(0);
    assert_eq!((look.get("nominee"), look.get("room")), (None, None));
}

stories!(
    an_invitation_shows_the_name_of_the_invitee,
    an_importer_can_see_full_names_and_the_access_is_logged,
    the_audit_log_identifies_poll_steps_and_viewed_nominations
);
