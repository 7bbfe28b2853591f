//! A request should read only the rows that it needs. These tests corrupt other rows, so that a
//! request fails if it reads them.

use std::fs;

use crate::builders::consultations::{id_number, name_of, phone_of, publish};
use crate::builders::{ListCommunity, PetitionCommunity};
use crate::prelude::*;
use crate::support::database::{execute, tables};
use crate::support::operator::read_key;

const CORRUPT_NEIGHBOUR: &str = "UPDATE roll_units SET content = 'spoiled' WHERE room = '102';";

fn publish_survey(community: &ListCommunity<'_>, scope: &Value) -> String {
    let questions = [json!({ "text": "先办哪件？", "options": ["电梯", "停车"] })];
    publish(
        community,
        &json!({
            "purpose": "opinion",
            "title": "先问问大家",
            "extent": scope,
            "questions": questions
        }),
    )
}

fn responding_does_not_read_other_flats_or_responses(server: &Server) {
    let community = ListCommunity::new(server);
    let list = publish_survey(&community, &json!([]));
    let [of_neighbour, at_door] =
        [102, 103].map(|room| community.line(&list, "3", room, &json!({ "answers": [0] })));
    community.enter(&community.chair, &list, &of_neighbour).ok(200);
    execute(server, &format!("{CORRUPT_NEIGHBOUR} UPDATE list_lines SET content = 'spoiled';"));

    let pass = community.pass("3", 604, 604);
    let own = community.answer(&list, &pass, &json!({ "answers": [1] })).ok(200);
    assert_eq!((own["units"].as_array().unwrap().len(), &own["area"]), (2, &json!(19_810)));
    assert_eq!(community.own(&list, &pass).ok(200)["line"]["answers"], json!([1]));
    assert_eq!(community.enter(&community.chair, &list, &at_door).ok(200)["counts"], true);

    // The final count reads every row instead of using the index, so it fails.
    assert_eq!(community.step(&list, "close").status, 500);
}

fn an_unindexed_roll_works_immediately_and_is_indexed_in_the_background(server: &Server) {
    let community = ListCommunity::new(server);
    let list = publish_survey(&community, &json!([]));
    let pass = community.pass("3", 604, 604);
    let count_lookups = || tables(server.database(), "SELECT 1")["roll_lookups"];
    let count = count_lookups();
    let page = server.get(community.public("").trim_end_matches('/')).ok(200);

    execute(
        server,
        "DELETE FROM roll_lookups; UPDATE rolls SET is_indexed = FALSE, buildings = NULL;",
    );
    let own = community.answer(&list, &pass, &json!({ "answers": [1] })).ok(200);
    assert_eq!(server.get(community.public("").trim_end_matches('/')).ok(200), page);

    wait_for("the index", || count_lookups() == count);
    execute(server, CORRUPT_NEIGHBOUR);
    assert_eq!(community.own(&list, &pass).ok(200), own);
}

/// Builds a roll with a couple, a flat that one of them owns alone, and two developers with flats
/// of every sale status.
fn write_mixed_roll() -> String {
    let rows = [
        (1, 101, 101, ""),
        (1, 101, 102, ""),
        (2, 101, 101, ""),
        (2, 101, 102, ""),
        (1, 102, 101, ""),
        (1, 201, 201, "未售"),
        (1, 202, 201, ""),
        (2, 201, 202, "未售"),
        (2, 202, 201, ""),
        (2, 301, 301, "已售未交付"),
        (1, 301, 301, ""),
    ];

    let write_row = |(building, room, owner, held): (u32, u32, u32, &str)| {
        let share = if room == 101 { "50%" } else { "" };
        format!(
            "{building},1,{room},{building}{}.00,{},{},{held},{share}\n",
            room / 10,
            name_of(owner),
            id_number(owner)
        )
    };
    format!(
        "楼栋,单元,房号,专有面积,权利人姓名,证件号码,建设单位持有,份额\n{}",
        rows.map(write_row).concat()
    )
}

fn indexed_voter_lookups_match_the_full_roll(server: &Server) {
    let community = ListCommunity::with_roll(server, &write_mixed_roll());
    for (scope, count) in [(json!([]), 4), (json!([{ "building": "2" }]), 3)] {
        let list = publish_survey(&community, &scope);
        let households = community.read(&list, "households")["items"].as_array().unwrap().clone();
        assert_eq!(households.len(), count);
        let enter = |(index, household): (usize, &Value)| {
            let id = format!("{index:032x}");
            let line = json!({
                "id": id,
                "voter": household["voter"],
                "way": "door",
                "signature": "M1 1L2 2",
                "answers": [0]
            });
            community.enter(&community.chair, &list, &line).ok(200)["household"].clone()
        };
        let looked_up: Value = households.iter().enumerate().map(enter).collect();
        assert_eq!(looked_up, community.read(&list, "households")["items"]);
    }
}

fn a_developers_response_is_found_after_an_id_number_is_corrected(server: &Server) {
    let community = ListCommunity::with_roll(server, &write_mixed_roll());
    let list = publish_survey(&community, &json!([]));
    let earlier = community.read(&list, "households")["now"].clone();
    server.wait(60);
    community
        .enter(
            &community.chair,
            &list,
            &community.line(&list, "1", 201, &json!({ "answers": [0] })),
        )
        .ok(200);

    // This flat is not marked as developer-held, so a new ID number makes it a separate voter.
    let card = community.chair.get(&community.path("roll/card?unit=2-1-202")).ok(200);
    let correction = json!({
        "reason": "核对产权证",
        "owners": [{ "name": name_of(201), "id_number": id_number(998) }]
    });
    community
        .chair
        .post(
            &community
                .path(&format!("roll/units/{}/correct", card["unit"]["id"].as_str().unwrap())),
            &correction,
        )
        .ok(200);

    let older_line = community.line(&list, "2", 202, &json!({ "answers": [1], "at": earlier }));
    assert_eq!(community.enter(&community.chair, &list, &older_line).ok(200)["counts"], false);
    assert_eq!(
        community.step(&list, "close").ok(200)["totals"]["questions"][0]["options"][1]["people"],
        0
    );
}

#[test]
fn a_flat_corrected_under_the_wrong_lookup_key_is_found_once_the_key_is_restored() {
    let server = Server::spawn(None);
    let community = ListCommunity::new(&server);
    let list = publish_survey(&community, &json!([]));
    let line = community.line(&list, "3", 101, &json!({ "answers": [0] }));
    let lines = community.path(&format!("{list}/lines"));
    let card = community.chair.get(&community.path("roll/card?unit=3-1-101")).ok(200);
    let correct =
        community.path(&format!("roll/units/{}/correct", card["unit"]["id"].as_str().unwrap()));
    let login = community.chair.login;

    let file = server.folder().join("secrets.toml");
    program(&["secrets", "--test", "--out", server.folder().join("other.toml").to_str().unwrap()])
        .ok();
    let [(_, own_key), (_, other_key)] =
        ["secrets.toml", "other.toml"].map(|file| read_key(&server, file, "lookup"));
    let secrets = fs::read_to_string(&file).unwrap();

    fs::write(&file, secrets.replace(&own_key, &other_key)).unwrap();
    let server = server.restarted();
    server
        .sign_in(&login, PASSWORD)
        .post(&correct, &json!({ "reason": "核对产权证", "area_centi_m2": 6000 }))
        .ok(200);

    fs::write(&file, secrets).unwrap();
    let server = server.restarted();
    assert_eq!(server.sign_in(&login, PASSWORD).post(&lines, &line).ok(200)["counts"], true);
}

fn signing_a_petition_does_not_read_other_flats_or_signatures(server: &Server) {
    let community = PetitionCommunity::new(server);
    let write_row = |room: u32| {
        format!("3,1,{room},60.00,{},{},{}\n", name_of(room), id_number(room), phone_of(room))
    };
    let rows = [101, 102, 103, 104].map(write_row).concat();
    community.chair.import_roll(
        &community.id,
        format!("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n{rows}").as_bytes(),
    );

    let who = |room: u32| {
        json!({
            "unit": { "building": "3", "stair": "1", "room": room.to_string() },
            "name": name_of(room)
        })
    };
    let petition = community.open(&who(101), &phone_of(101), &json!({ "kind": "first_meeting" }));
    let count_signers = || {
        server.get(&community.public(&format!("petitions/{}", petition.id))).ok(200)["signers"]
            .clone()
    };

    // Older releases did not store totals.
    execute(server, "DELETE FROM petition_tallies;");
    assert_eq!(count_signers(), 1);
    community.enter(&petition, &who(102)).ok(200);
    execute(server, &format!("{CORRUPT_NEIGHBOUR} UPDATE list_lines SET content = 'spoiled';"));

    let pass = community.pass(&petition, &who(103), &phone_of(103));
    assert_eq!(community.signature("PUT", &petition, &pass).ok(200)["signed"], true);
    community.enter(&petition, &who(104)).ok(200);
    assert_eq!(count_signers(), 4);
    assert_eq!(community.signature("DELETE", &petition, &pass).ok(200)["signed"], false);
    assert_eq!(count_signers(), 3);
}

fn reading_the_board_loads_only_the_requested_page(server: &Server) {
    let community = ListCommunity::new(server);
    let post = |title: u32| {
        let entry = json!({ "kind": "notice", "title": title.to_string(), "text": "明天停水" });
        community.chair.post(&community.path("board"), &entry).created()
    };
    let ids: Vec<String> = (1..=6).map(post).collect();

    execute(
        server,
        "UPDATE board_entries SET posted_at = 1; UPDATE board_entries SET origin = 'spoiled' WHERE number = 1;",
    );
    server.get(&community.public(&format!("board/{}", ids[5]))).ok(200);

    post(7);
    let first = server.get(&community.public("board?limit=2")).ok(200);
    let second = server
        .get(
            &community.public(&format!("board?limit=2&cursor={}", first["next"].as_str().unwrap())),
        )
        .ok(200);
    let titles = [first, second]
        .map(|page| [0, 1].map(|index| page["items"][index]["title"].as_str().unwrap().to_owned()));
    assert_eq!(titles, [["7", "6"], ["5", "4"]]);
}

stories!(
    responding_does_not_read_other_flats_or_responses,
    an_unindexed_roll_works_immediately_and_is_indexed_in_the_background,
    indexed_voter_lookups_match_the_full_roll,
    a_developers_response_is_found_after_an_id_number_is_corrected,
    signing_a_petition_does_not_read_other_flats_or_signatures,
    reading_the_board_loads_only_the_requested_page
);

#[test]
fn the_service_checks_new_audit_entries_and_doctor_checks_all() {
    let server = Server::spawn(None);
    let operator = server.operator();
    let communities: Vec<String> = (0..21).map(|_| operator.create_community("湖光小区")).collect();
    let list_broken = || -> Vec<Value> {
        let report = operator.get("/api/v1/system/checks?fresh=true").ok(200);
        let is_broken =
            |finding: &&Value| finding["topic"] == "audit_log" && finding["level"] == "bad";
        report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .filter(is_broken)
            .map(|finding| finding["subject"]["en"].clone())
            .collect()
    };
    assert!(list_broken().is_empty());

    let old = &communities[0];
    let new = &communities[1];
    // The forged entry is added in one transaction, so that no check sees a partial change.
    let tampering = format!(
        "DROP TRIGGER audit_entries_no_update; UPDATE audit_entries SET object = 'changed' WHERE chain = '{old}';
         INSERT INTO audit_entries (chain, seq, at, action, object, details, previous, digest)
             SELECT id, next_seq, 1, 'forged', '', '{{}}', head, 'forged' FROM chains WHERE id = '{new}';
         UPDATE chains SET next_seq = next_seq + 1, head = 'forged' WHERE id = '{new}';"
    );
    execute(&server, &tampering);
    for _ in 0..2 {
        assert_eq!(list_broken(), [json!(format!("audit log {new}"))]);
    }

    let secrets = server.folder().join("secrets.toml");
    let settings =
        ["--secrets-file", secrets.to_str().unwrap(), "--public-url", "https://vote.example.cn"];
    let printed =
        program(&[&["doctor", "--database", server.database()], &settings[..]].concat()).out;
    for community in [old, new] {
        assert!(printed.contains(&format!("audit log {community}: broken")), "{printed}");
    }
}
