//! The committee cannot interfere with a petition, and an initiator cannot use one to read the
//! roll.

use crate::builders::PetitionCommunity;
use crate::builders::consultations::{counted, id_number};
use crate::builders::petitions::{CHAIRS_PHONE, Opened, name_of, owner, phone_of, roll};
use crate::prelude::*;
use crate::support::values::merge;

const CO_OWNER: &str = "欧阳";

fn open_recall(community: &PetitionCommunity<'_>) -> Opened {
    community.open(&owner(101), &phone_of(101), &json!({ "kind": "recall", "text": "罢免主任" }))
}

fn import(community: &PetitionCommunity<'_>, file: &str) {
    community.chair.import_roll(&community.id, file.as_bytes());
}

/// Builds the roll with the chair's phone number on one flat.
fn roll_with_chairs_phone(flat: u32) -> String {
    roll("3", |room| if room == flat { CHAIRS_PHONE.into() } else { phone_of(room) })
}

/// Builds a roll in which a couple owns flat 102 and flat 909 in Building 7, totalling 123.45 m².
/// The keyword 共有 tells the import that two rows for a flat are co-owners.
fn roll_with_a_couple() -> String {
    let name = name_of(102);
    let number = id_number(102);
    let other_number = id_number(121);
    let phone = phone_of(102);
    let shared = format!("3,1,102,50,{CO_OWNER}共有,{other_number},\n");
    let second_flat = format!(
        "7,1,909,73.45,{name},{number},{phone}\n7,1,909,73.45,{CO_OWNER}共有,{other_number},\n"
    );
    format!("{}{shared}{second_flat}", roll("3", phone_of))
}

fn hand_in(community: &PetitionCommunity<'_>, petition: &Opened) {
    for room in 102..=104 {
        community.enter(petition, &owner(room)).ok(200);
    }
    community.as_initiator("POST", petition, "/hand-in").ok(204);
}

fn read_as_supervisor(community: &PetitionCommunity<'_>, petition: &Opened) -> Value {
    community.supervisor.get(&community.path(&format!("petitions/{}", petition.id))).ok(200)
}

fn list_upcoming(community: &PetitionCommunity<'_>, person: &Person<'_>) -> Vec<Value> {
    person.get(&community.path("retention")).ok(200)["upcoming"].as_array().unwrap().clone()
}

fn only_a_supervisor_changes_or_lifts_a_supervisors_retention_hold(server: &Server) {
    let community = PetitionCommunity::new(server);
    let chair = &community.chair;
    let supervisor = &community.supervisor;
    let hold = community.path("retention/hold");
    let assert_chair_cannot_change_hold = || {
        chair.request("DELETE", &hold).send().problem(403, "supervisors_hold");
        chair.post(&hold, &json!({ "reason": "改成我的" })).problem(403, "supervisors_hold");
        let shown = chair.get(&community.path("retention")).ok(200);
        assert_eq!(
            json!([shown["hold"]["reason"], shown["hold"]["by_supervisor"]]),
            json!(["有投诉", true])
        );
    };

    supervisor.post(&hold, &json!({ "reason": "有投诉" })).ok(204);
    assert_chair_cannot_change_hold();
    supervisor.request("DELETE", &hold).send().ok(204);

    // The same applies if the chair placed a hold first or also has the supervisor role.
    chair.post(&hold, &json!({ "reason": "我先暂停" })).ok(204);
    supervisor.post(&hold, &json!({ "reason": "有投诉" })).ok(204);
    chair
        .post(
            "/api/v1/invitations/join",
            &json!({ "secret": community.operator.invite(&community.id, "supervisor") }),
        )
        .ok(204);
    assert_chair_cannot_change_hold();
}

fn a_petition_is_erased_30_days_after_a_notice_that_only_supervisors_see(server: &Server) {
    let mut community = PetitionCommunity::new(server);
    import(&community, &roll("3", phone_of));
    let petition = open_recall(&community);

    let hold = community.path("retention/hold");
    community.chair.post(&hold, &json!({ "reason": "诉讼" })).ok(204);
    community.as_initiator("POST", &petition, "/abandon").ok(204);
    community.wait_days(100);
    community.chair.request("DELETE", &hold).send().ok(204);

    assert_eq!(read_as_supervisor(&community, &petition)["signatures"][0]["name"], name_of(101));
    let upcoming = list_upcoming(&community, &community.supervisor);
    assert_eq!((upcoming.len(), &upcoming[0]["of_petitions"]), (1, &json!(true)));
    assert!(community.supervisor.get("/api/v1/work").text.contains("\"erasures\""));
    assert!(list_upcoming(&community, &community.chair).is_empty());
    assert!(!community.chair.get("/api/v1/work").text.contains("\"erasures\""));

    community.wait_days(29);
    read_as_supervisor(&community, &petition);

    let log = community.chair.get(&community.path("audit?limit=200")).ok(200);
    community.wait_days(1);
    wait_for("the petition is erased", || {
        server.get(&community.public(&format!("petitions/{}", petition.id))).status == 404
    });
    assert!(list_upcoming(&community, &community.supervisor).is_empty());
    assert_eq!(community.chair.get(&community.path("audit?limit=200")).ok(200), log);
}

fn a_retention_hold_does_not_prevent_owners_from_opening_petitions(server: &Server) {
    let mut community = PetitionCommunity::new(server);
    import(&community, &roll("3", phone_of));
    community.chair.post(&community.path("retention/hold"), &json!({ "reason": "诉讼" })).ok(204);
    for _ in 0..5 {
        community.as_initiator("POST", &open_recall(&community), "/abandon").ok(204);
        server.wait(3600);
    }

    community.wait_days(30);
    open_recall(&community);
}

fn a_petitions_version_of_the_roll_is_kept_as_long_as_the_petition(server: &Server) {
    let mut community = PetitionCommunity::new(server);
    import(&community, &roll("3", phone_of));
    let petition = open_recall(&community);
    import(&community, &roll_with_a_couple());
    community.wait_days(170);
    hand_in(&community, &petition);

    // The version was replaced more than three years ago.
    community.wait_days(3 * 366 - 170);
    community.chair.post(&community.path("retention/hold"), &json!({ "reason": "诉讼" })).ok(204);
    community.chair.request("DELETE", &community.path("retention/hold")).send().ok(204);
    assert!(list_upcoming(&community, &community.chair).is_empty());

    community.wait_days(100);
    let pass = community.pass(&petition, &owner(103), &phone_of(103));
    assert_eq!(community.signature("GET", &petition, &pass).ok(200)["signed"], true);

    community.wait_days(70);
    community.announce_erasures();
    let versions = community.chair.get(&community.path("roll/versions")).ok(200);
    let first = community
        .path(&format!("roll/versions/{}/voters", versions["items"][1]["id"].as_str().unwrap()));
    wait_for("the version is erased", || community.chair.get(&first).status == 410);
    community
        .supervisor
        .get(&community.path(&format!("petitions/{}", petition.id)))
        .problem(410, "erased");
}

/// Everything that the initiator can read, as one text.
fn read_as_initiator(community: &PetitionCommunity<'_>, petition: &Opened) -> String {
    let mut details = community.as_initiator("GET", petition, "").ok(200);
    // Random digits could look like a flat or an area.
    let signatures = details["signatures"].as_array_mut().unwrap();
    for signature in signatures {
        signature["id"] = Value::Null;
        signature["at"] = Value::Null;
    }

    let table = community.as_initiator("GET", petition, "/table").text;
    let rows = table.split_once("<tbody>").unwrap().1.split_once("</tbody>").unwrap().0;
    format!("{} {} {rows}", details["signatures"], details["csv"])
}

#[track_caller]
fn assert_withheld(community: &PetitionCommunity<'_>, petition: &Opened) {
    let seen = read_as_initiator(community, petition);
    assert!(seen.contains(&name_of(102)), "{seen}");
    for secret in [CO_OWNER, "909", "12345", "123.45"] {
        assert!(!seen.contains(secret), "{secret}: {seen}");
    }

    // The total has only the initiator's own 250 m².
    assert_eq!(
        community.as_initiator("GET", petition, "").ok(200)["petition"]["signed"],
        counted(2, 25_000)
    );
    assert!(!community.as_initiator("GET", petition, "/table").text.contains("373.45"));
}

fn before_submission_the_initiator_sees_only_the_details_entered(server: &Server) {
    let community = PetitionCommunity::new(server);
    import(&community, &roll_with_a_couple());
    let petition = open_recall(&community);
    community.enter(&petition, &owner(102)).ok(200);
    assert_withheld(&community, &petition);
    assert_eq!(read_as_supervisor(&community, &petition)["signatures"][1]["area"], 12_345);

    // The details are also withheld for a signature by phone, and after the petition is abandoned.
    let abandoned = open_recall(&community);
    community
        .signature("PUT", &abandoned, &community.pass(&abandoned, &owner(102), &phone_of(102)))
        .ok(200);
    community.as_initiator("POST", &abandoned, "/abandon").ok(204);
    assert_withheld(&community, &abandoned);

    for room in 103..=105 {
        community.enter(&petition, &owner(room)).ok(200);
    }
    assert_eq!(community.as_initiator("GET", &petition, "").ok(200)["petition"]["reached"], true);

    community.as_initiator("POST", &petition, "/hand-in").ok(204);
    let seen = read_as_initiator(&community, &petition);
    assert!(seen.contains(CO_OWNER) && seen.contains("123.45"), "{seen}");
}

fn submitting_a_petition_that_needs_no_support_reveals_nothing_of_the_roll(server: &Server) {
    let mut community = PetitionCommunity::under(server, "national");
    import(&community, &roll_with_a_couple());
    let first_meeting = json!({ "kind": "first_meeting" });
    for _ in 0..5 {
        let petition = community.open(&owner(101), &phone_of(101), &first_meeting);
        community.enter(&petition, &owner(102)).ok(200);
        community.as_initiator("POST", &petition, "/hand-in").ok(204);
        assert_withheld(&community, &petition);
        assert!(
            read_as_supervisor(&community, &petition)["csv"].as_str().unwrap().contains(CO_OWNER)
        );
        community.wait_days(1);
    }

    assert_eq!(
        server.get(&community.public("petitions")).ok(200)["items"][0]["signed"],
        counted(2, 0)
    );
    community
        .try_open(&owner(101), &phone_of(101), &first_meeting)
        .problem(409, "too_many_petitions");
}

fn an_initiator_can_try_only_a_limited_number_of_names(server: &Server) {
    let mut community = PetitionCommunity::new(server);
    import(&community, &roll("3", phone_of));
    let petition = open_recall(&community);
    let guess = merge(owner(102), &json!({ "name": "别人" }));
    for _ in 0..30 {
        community.enter(&petition, &guess).problem(422, "petitioner_unknown");
    }
    for body in [&guess, &owner(102)] {
        community.enter(&petition, body).problem(409, "too_many_unknown_names");
    }

    community.wait_days(1);
    community.enter(&petition, &owner(102)).ok(200);
}

fn a_signature_withdrawn_from_a_changed_phone_number_can_be_reentered_and_is_flagged(
    server: &Server,
) {
    let mut community = PetitionCommunity::new(server);
    import(&community, &roll("3", phone_of));
    // The owner of 103 changed numbers long ago. The chair then puts his own number on flat 102.
    let new_phone = "13904318888";
    import(&community, &roll("3", phone_of).replace(&phone_of(103), new_phone));
    community.wait_days(91);
    import(&community, &roll_with_chairs_phone(102).replace(&phone_of(103), new_phone));

    let petition = open_recall(&community);
    let [chairs_pass, owners_pass] = [(102, CHAIRS_PHONE), (103, new_phone)]
        .map(|(room, phone)| community.pass(&petition, &owner(room), phone));

    for (room, pass) in [(102, &chairs_pass), (103, &owners_pass)] {
        community.enter(&petition, &owner(room)).ok(200);
        assert_eq!(community.signature("DELETE", &petition, pass).ok(200)["signed"], false);
    }

    let doubtful =
        community.as_initiator("GET", &petition, "").ok(200)["doubtful_withdrawals"].clone();
    assert_eq!(
        (doubtful.as_array().unwrap().len(), &doubtful[0]["name"]),
        (1, &json!(name_of(102)))
    );

    community.enter(&petition, &owner(103)).problem(409, "signer_withdrew");
    assert_eq!(community.enter(&petition, &owner(102)).ok(200)["is_new"], true);
    community.signature("DELETE", &petition, &chairs_pass).problem(409, "signature_entered_again");

    let read = read_as_supervisor(&community, &petition);
    assert_eq!(
        (&read["petition"]["signers"], &read["signatures"][1]["entered_again"]),
        (&json!(2), &json!(true))
    );
    assert!(
        community
            .supervisor
            .get(&community.path(&format!("petitions/{}/table", petition.id)))
            .text
            .contains("（撤回后重新登记）")
    );

    // On another petition, the chair signs and withdraws repeatedly to reach the flat's response
    // limit.
    let other = open_recall(&community);
    let pass = community.pass(&other, &owner(102), CHAIRS_PHONE);
    while community.signature("PUT", &other, &pass).status == 200 {
        assert_eq!(
            read_as_supervisor(&community, &other)["signatures"][1]["from_changed_number"],
            true
        );
        community.signature("DELETE", &other, &pass).ok(200);
    }
    assert_eq!(community.enter(&other, &owner(102)).ok(200)["is_new"], true);
}

fn a_withdrawal_counts_on_an_instance_whose_clock_is_behind(server: &Server) {
    let community = PetitionCommunity::new(server);
    import(&community, &roll("3", phone_of));
    let petition = open_recall(&community);
    let pass = community.pass(&petition, &owner(102), &phone_of(102));

    let behind = server.peer();
    behind.wait(u32::try_from(server.now().as_second() - behind.now().as_second()).unwrap());
    server.wait(60);

    community.signature("PUT", &petition, &pass).ok(200);
    let path = community.public(&format!("petitions/{}/signature", petition.id));
    assert_eq!(
        behind.request("DELETE", &path).header("Yepiao-Secret", &pass).send().ok(200)["signed"],
        false
    );
    assert_eq!(community.as_initiator("GET", &petition, "").ok(200)["petition"]["signers"], 1);

    // A newly opened petition is also open on the instance with the slow clock.
    let newer = open_recall(&community);
    assert_eq!(
        behind.get(&community.public(&format!("petitions/{}", newer.id))).ok(200)["state"],
        "open"
    );
}

stories!(
    only_a_supervisor_changes_or_lifts_a_supervisors_retention_hold,
    a_petition_is_erased_30_days_after_a_notice_that_only_supervisors_see,
    a_retention_hold_does_not_prevent_owners_from_opening_petitions,
    a_petitions_version_of_the_roll_is_kept_as_long_as_the_petition,
    before_submission_the_initiator_sees_only_the_details_entered,
    submitting_a_petition_that_needs_no_support_reveals_nothing_of_the_roll,
    an_initiator_can_try_only_a_limited_number_of_names,
    a_signature_withdrawn_from_a_changed_phone_number_can_be_reentered_and_is_flagged,
    a_withdrawal_counts_on_an_instance_whose_clock_is_behind
);
