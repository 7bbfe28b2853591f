//! Tests of closing a recorded vote. Its electorate is fixed at the deadline, and its result
//! discloses any staff involvement.

use crate::builders::consultations::{counted, id_number, name_of, phone_of};
use crate::builders::recorded_votes::{AGAINST, AREA, FAVOUR, ROOMS, Vote, write_roll, write_row};
use crate::builders::{ListCommunity, assert_evidence_passes, pdf};
use crate::prelude::*;
use crate::support::database::alter;
use crate::support::values::merge;

const STAFF_PHONE: &str = "13904319999";

fn count_options(list: &Value) -> Value {
    list["totals"]["questions"][0]["options"]
        .as_array()
        .unwrap()
        .iter()
        .map(|option| option["people"].clone())
        .collect()
}

fn flats_removed_after_the_deadline_still_count_as_not_responding(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    vote.enter_all(&ROOMS[..6], FAVOUR);

    vote.wait_past("closes_at", 1);
    vote.import(&write_roll(&ROOMS[..8]));

    let closed = vote.close();
    assert_eq!(
        json!([closed["totals"]["verdict"], closed["entitled"]]),
        json!(["too_few_took_part", counted(12, 12 * AREA)])
    );
    let entry = vote.read_entry();
    assert!(
        entry.contains("人数和面积没有变动") && entry.contains("没有等满两天就结束了"),
        "{entry}"
    );
    assert_eq!(
        vote.community.own(&vote.list, &vote.community.pass("3", 304, 304)).ok(200)["left_out"],
        false
    );
}

fn the_result_discloses_when_removing_flats_changed_the_verdict(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    vote.enter_all(&ROOMS[..6], FAVOUR);
    vote.enter_all(&[304], AGAINST);

    vote.import(&write_roll(&ROOMS[..6]));
    vote.community.step(&vote.list, "close").problem(409, "list_still_runs");
    vote.wait_past("closes_at", 1);
    vote.import(&write_roll(&ROOMS));

    let closed = vote.close();
    let disclosure = &closed["disclosure"];
    assert_eq!(
        json!([
            closed["totals"]["verdict"],
            disclosure["verdict_as_published"],
            disclosure["removed"],
            disclosure["added"]
        ]),
        json!(["carried", "too_few_took_part", counted(6, 6 * AREA), counted(0, 0)])
    );
    for text in [vote.read_entry(), vote.download("sheets/notice"), vote.download("sheets/table")] {
        assert!(
            text.contains("按发布时的名册计算，结果是“未达参与比例")
                && text.contains("减少 6 人、480.00 平方米"),
            "{text}"
        );
    }

    let own = vote.community.own(&vote.list, &vote.community.pass("3", 304, 304)).ok(200);
    assert_eq!(json!([own["left_out"], own["line"]["answers"]]), json!([true, [AGAINST]]));
}

fn roll_changes_made_shortly_before_publication_are_disclosed(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    vote.import(&(write_roll(&ROOMS[..11]) + &write_row(401, 401) + &write_row(402, 402)));
    vote.change_number(101, STAFF_PHONE);

    vote.open_next();
    vote.answer_from(101, &name_of(101), STAFF_PHONE, FAVOUR);
    vote.change_number(101, &phone_of(101));
    assert_eq!(
        vote.answer(101, AGAINST)["line"]["answers"],
        json!([AGAINST]),
        "the owner's number is not the changed one"
    );

    vote.wait_past("closes_at", 1);
    let disclosure = vote.close()["disclosure"].clone();
    assert_eq!(
        json!([
            disclosure["removed_earlier"],
            disclosure["added_earlier"],
            disclosure["numbers_changed"]
        ]),
        json!([1, 2, 1])
    );
    assert!(
        disclosure["remarks"].to_string().contains("发布前 30 天内，名册减少 1 户，增加 2 户"),
        "{disclosure}"
    );
}

fn the_result_discloses_that_the_earlier_roll_has_been_erased(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    vote.import(&write_roll(&ROOMS[..11]));
    vote.change_number(101, STAFF_PHONE);
    vote.open_next();
    vote.wait_past("closes_at", 1);

    // This erasure occurs if an older release left the list open for three years.
    let erase = "INSERT INTO erasures (subject, community_id, kind, due_at, done_at) SELECT id, community_id, 'roll', 0, 0 FROM rolls";
    alter(server, &format!("{erase} WHERE number = 1"));

    let disclosure = vote.close()["disclosure"].take();
    assert_eq!(
        json!([disclosure["removed_earlier"], disclosure["numbers_changed_earlier"]]),
        json!([0, 1])
    );
    for text in [disclosure["remarks"].to_string(), vote.read_entry()] {
        assert!(
            text.contains("无法核对；有 1 户更改或补登了手机号") && !text.contains("名册减少 0 户"),
            "{text}"
        );
    }
}

fn correcting_an_id_number_is_not_flagged_as_a_phone_change(server: &Server) {
    let vote = Vote::with_twelve_flats(server);
    vote.import(&write_roll(&ROOMS).replace(&id_number(101), &id_number(998)));
    assert_eq!(vote.answer(101, FAVOUR)["line"]["marks"], json!([]));
}

fn a_flat_sale_after_the_deadline_does_not_affect_the_result(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    vote.enter_all(&ROOMS[..9], FAVOUR);

    vote.wait_past("closes_at", 1);
    vote.correct(101, &json!({ "owners": [{ "name": "买家甲" }] }));
    vote.correct(102, &json!({ "owners": [{ "name": "买家乙" }] }));
    vote.community.wait_days(20);

    let closed = vote.close();
    assert_eq!(
        json!([closed["totals"]["verdict"], closed["totals"]["lapsed"], count_options(&closed)]),
        json!(["carried", 0, [9, 0, 0]])
    );
    assert_eq!(
        vote.community.own(&vote.list, &vote.community.pass("3", 101, 101)).ok(200)["line"]["answers"],
        json!([FAVOUR])
    );
}

fn a_response_stays_valid_while_its_signer_owns_the_flat(server: &Server) {
    // The owner of 101 has 401 too.
    let roll = write_roll(&ROOMS) + &write_row(401, 101);
    let vote = Vote::new(server, &roll);
    vote.answer(101, FAVOUR);
    vote.enter_all(&ROOMS[1..11], FAVOUR);
    let queued_response =
        vote.community.line(&vote.list, "3", 304, &json!({ "answers": [FAVOUR] }));

    let spouses: String = [(101, 501), (102, 502), (103, 503), (104, 504), (304, 601)]
        .map(|(room, spouse)| write_row(room, spouse))
        .concat();
    vote.import(&(roll + &spouses));
    vote.community.enter(&vote.community.chair, &vote.list, &queued_response).ok(200);
    assert_eq!(vote.community.read(&vote.list, "lines")["items"].as_array().unwrap().len(), 12);

    let closed = vote.close();
    assert_eq!(
        json!([closed["totals"]["verdict"], closed["totals"]["lapsed"]]),
        json!(["carried", 0])
    );
    assert_eq!(
        closed["totals"]["answered"],
        counted(13, 13 * AREA),
        "101 and 401 are two voters now"
    );
    assert_eq!(closed["disclosure"]["renamed"], 4);
}

fn a_vote_closes_automatically_after_the_48_hour_data_entry_period(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    vote.enter_all(&ROOMS[..6], FAVOUR);
    vote.answer(303, AGAINST);
    vote.answer(304, AGAINST);
    for no_stroke in ["M", "M5 5", "M5 5L5 5", "M5 5L5 5M9 9L9 9", "ML L"] {
        vote.enter(301, &json!({ "answers": [FAVOUR], "signature": no_stroke }))
            .problem(422, "field_invalid");
    }
    vote.enter_all(&[301], AGAINST);

    let backdated = json!({ "answers": [FAVOUR], "at": vote.last_second() });
    let too_late = vote.community.line(&vote.list, "3", 304, &backdated);
    vote.wait_past("closes_at", 47);
    assert_eq!(vote.enter(303, &backdated).ok(200)["counts"], true);
    assert_eq!(vote.community.count_task("lists_to_close"), 1);

    vote.wait_past("closes_at", 48);
    vote.community.enter(&vote.community.chair, &vote.list, &too_late).problem(409, "list_ended");
    wait_for("the result on the board", || vote.find_entry().is_some());
    assert_eq!(vote.community.count_task("lists_to_close"), 0);

    let closed = vote.close();
    assert_eq!(
        json!([
            closed["totals"]["verdict"],
            count_options(&closed),
            closed["disclosure"]["verdict_by_own_lines"]
        ]),
        json!(["carried", [7, 2, 0], "no_decision"])
    );

    let entry = vote.read_entry();
    for sentence in [
        "手机 1 户；由工作人员登记的，上门 8 户",
        "有 1 户的手机答复被",
        "有 1 户是截止以后补录的",
        "由系统自动结束",
    ] {
        assert!(entry.contains(sentence), "{entry}");
    }
    assert!(vote.download("table.csv").contains("上门（截止后补录；取代了手机答复）"));
    assert_eq!(
        server.get(&vote.community.public("board")).ok(200)["items"].as_array().unwrap().len(),
        1
    );
}

fn a_response_from_a_changed_phone_number_does_not_replace_the_owners(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    vote.answer(101, AGAINST);
    vote.change_number(101, STAFF_PHONE);
    let seen = vote.answer_from(101, &name_of(101), STAFF_PHONE, FAVOUR);
    assert_eq!(
        json!([seen["line"]["answers"], seen["line"]["marks"]]),
        json!([[AGAINST], ["kept_over_changed_number"]])
    );
    vote.change_number(101, &phone_of(101));

    // Staff respond first and reach the response limit, but the owner of 102 can still override
    // them.
    vote.change_number(102, STAFF_PHONE);
    let pass = vote.community.pass_by_phone("3", 102, &name_of(102), STAFF_PHONE);
    for _ in 0..30 {
        vote.community.answer(&vote.list, &pass, &json!({ "answers": [FAVOUR] })).ok(200);
    }
    vote.change_number(102, &phone_of(102));
    assert_eq!(vote.answer(102, AGAINST)["line"]["answers"], json!([AGAINST]));

    // The owner of 103 never responds.
    vote.change_number(103, STAFF_PHONE);
    vote.answer_from(103, &name_of(103), STAFF_PHONE, FAVOUR);

    vote.wait_past("closes_at", 1);
    let closed = vote.close();
    let disclosure = &closed["disclosure"];
    assert_eq!(
        json!([
            count_options(&closed),
            disclosure["held_back"],
            disclosure["from_changed_numbers"],
            disclosure["numbers_changed"]
        ]),
        json!([[1, 2, 0], 1, 1, 3])
    );

    let table = vote.download("table.csv");
    assert!(
        table.contains("手机（改号后另有答复，未计入）") && table.contains("手机（号码改过）"),
        "{table}"
    );
    assert!(vote.read_entry().contains("有 1 户已用原手机号答复，改号以后的答复没有计入"));
}

fn an_added_or_renamed_owner_is_flagged_like_a_changed_phone_number(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    for room in [101, 102, 103] {
        vote.answer(room, AGAINST);
    }

    vote.correct(
        101,
        &json!({ "owners": [{ "name": name_of(101) }, { "name": "路人甲", "phone": STAFF_PHONE }] })
    );
    vote.answer_from(101, "路人甲", STAFF_PHONE, FAVOUR);

    // The neighbour's own number has never changed.
    let neighbour = json!({ "name": name_of(304), "id_number": id_number(304) });
    vote.correct(102, &json!({ "owners": [{ "name": name_of(102) }, neighbour] }));
    vote.answer_from(102, &name_of(304), &phone_of(304), FAVOUR);

    vote.correct(103, &json!({ "owners": [{ "name": "路人乙", "phone": "13904319998" }] }));
    vote.answer_from(103, "路人乙", "13904319998", FAVOUR);

    vote.wait_past("closes_at", 1);
    let closed = vote.close();
    let disclosure = &closed["disclosure"];
    let one = counted(1, AREA);
    assert_eq!(
        json!([
            count_options(&closed),
            disclosure["held_back"],
            disclosure["from_changed_numbers"],
            closed["totals"]["lapsed"]
        ]),
        json!([[1, 2, 0], 2, 1, 1])
    );
    assert_eq!(
        json!([disclosure["removed"], disclosure["added"], disclosure["renamed"]]),
        json!([one, one, 2])
    );
}

fn a_cancelled_vote_publishes_option_counts_only_with_five_or_more_responses(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    for (against, options) in [(3, json!(null)), (4, json!([1, 4, 0]))] {
        vote.enter_all(&ROOMS[..against], AGAINST);
        vote.enter_all(&[304], FAVOUR);
        // Removing an opponent from the roll before cancelling does not hide their response.
        vote.correct(101, &json!({ "leave_out": true }));
        vote.community
            .chair
            .post(
                &vote.community.path(&format!("{}/cancel", vote.list)),
                &json!({ "reason": "方案要改" }),
            )
            .ok(200);
        assert_evidence_passes(&vote.community, &vote.list);
        let cancelled = vote.read_public();
        let entry = vote.read_entry();
        let count = &cancelled["head_count"];
        assert_eq!(
            json!([count["answered"], count["options"], cancelled["totals"]]),
            json!([against + 1, options, null])
        );
        assert!(!count.to_string().contains("area"));
        assert_eq!(entry.contains("同意 1 人，反对"), against == 4, "{entry}");
        vote.import(&write_roll(&ROOMS));
        vote.open_next();
    }
}

fn a_closed_objection_is_printed_as_answered(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    let id = vote.list.trim_start_matches("lists/");
    let objection = json!({
        "list": id,
        "name": "江昌",
        "room": "3-1-101",
        "contact": "0431-00000002",
        "text": "电梯挡了我家的窗。"
    });
    let number =
        server.post(&vote.community.public("issues"), &objection).ok(201)["number"].clone();

    let chair = &vote.community.chair;
    let issue = vote.community.path(&format!("issues/{number}"));
    let assignment = json!({ "summary": "一楼采光", "party": "residents_committee" });
    chair.put(&format!("{issue}/assignment"), &chair.get(&issue).etag(), &assignment).ok(200);
    chair
        .post(&format!("{issue}/replies"), &json!({ "text": "已经看过。", "closes": true }))
        .ok(200);

    vote.wait_past("closes_at", 1);
    vote.close();
    for sheet in [vote.download("sheets/table"), vote.download("sheets/notice")] {
        assert!(sheet.contains("异议 1 件，已答复") && !sheet.contains("已解决"), "{sheet}");
    }
}

fn a_vote_that_nobody_closes_has_a_result_after_three_years(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    vote.enter_all(&ROOMS[..8], FAVOUR);
    vote.community.wait_days(3 * 365 + 60);
    assert_eq!(vote.read_public()["totals"]["verdict"], "carried");
    assert_eq!(vote.community.count_task("lists_to_close"), 0);
}

fn declared_entry_mistakes_are_reported_separately_from_conflicting_responses(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    let enter_paper = |room, option: u8, corrects: bool| {
        let scans = vote.community.path(&format!("{}/scans", vote.list));
        let upload = vote
            .community
            .chair
            .request("POST", &scans)
            .raw("application/octet-stream", &pdf("签名表"));
        let scan = upload.send().ok(201)["id"].take();
        let mut line = vote.community.line(
            &vote.list,
            "3",
            room,
            &json!({ "answers": [option], "corrects": corrects }),
        );
        line.as_object_mut().unwrap().remove("signature");
        vote.community
            .enter(
                &vote.community.chair,
                &vote.list,
                &merge(
                    line,
                    &json!({ "way": "paper", "scan": scan, "at": server.now().to_string() }),
                ),
            )
            .ok(200);
    };

    for (room, corrects) in [(101, true), (102, false), (103, false)] {
        enter_paper(room, AGAINST, false);
        enter_paper(room, FAVOUR, corrects);
    }
    // Correcting the second response does not mark the first as an entry mistake.
    enter_paper(103, FAVOUR, true);

    vote.wait_past("closes_at", 1);
    assert_eq!(vote.close()["disclosure"]["entered_replaced"], 3);
    let entry = vote.read_entry();
    assert!(
        entry.contains("有 1 户，工作人员注明是录入时写错")
            && entry.contains("有 2 户，工作人员先后登记了"),
        "{entry}"
    );
}

fn a_later_phone_change_does_not_hide_one_made_before_publication(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    vote.change_number(101, STAFF_PHONE);
    vote.open_next();
    vote.change_number(101, "13904318888");

    vote.wait_past("closes_at", 1);
    let disclosure = vote.close()["disclosure"].take();
    assert_eq!(
        json!([disclosure["numbers_changed_earlier"], disclosure["numbers_changed"]]),
        json!([1, 1])
    );
}

/// Simulates an older release, which never closed lists automatically.
fn disable_automatic_closing(server: &Server) {
    alter(server, "UPDATE named_lists SET entry_ends_at = NULL");
}

/// Applies the same change as the migration.
fn upgrade(server: &Server) {
    alter(server, "UPDATE named_lists SET entry_ends_at = 0 WHERE state = 'published'");
}

fn an_upgrade_starts_the_data_entry_period_of_an_overdue_consultation(server: &Server) {
    let mut vote = Vote::with_twelve_flats(server);
    vote.enter_all(&ROOMS[..7], FAVOUR);
    disable_automatic_closing(server);
    vote.community.wait_days(100);
    vote.correct(101, &json!({ "owners": [{ "name": "买家甲" }] }));

    upgrade(server);
    assert_eq!(vote.read_public()["state"], "open");
    vote.community.wait_days(1);
    vote.enter(304, &json!({ "answers": [FAVOUR], "at": vote.last_second() })).ok(200);

    vote.community.wait_days(1);
    assert_eq!(vote.read_public()["totals"]["verdict"], "carried");
}

fn a_consultation_whose_responses_were_erased_before_the_upgrade_ends_without_totals(
    server: &Server,
) {
    let mut vote = Vote::with_twelve_flats(server);
    disable_automatic_closing(server);
    vote.community.wait_days(3 * 365);

    let is_announced = |community: &ListCommunity<'_>| {
        community.chair.get(&community.path("retention")).text.contains("\"kind\":\"list\"")
    };
    wait_for("the announcement", || is_announced(&vote.community));
    vote.community.wait_days(31);
    wait_for("the erasure", || !is_announced(&vote.community));

    upgrade(server);
    assert_eq!(vote.close()["state"], "cancelled");
    assert_eq!(vote.community.count_task("lists_to_close"), 0);
}

stories!(
    the_result_discloses_that_the_earlier_roll_has_been_erased,
    declared_entry_mistakes_are_reported_separately_from_conflicting_responses,
    a_later_phone_change_does_not_hide_one_made_before_publication,
    flats_removed_after_the_deadline_still_count_as_not_responding,
    the_result_discloses_when_removing_flats_changed_the_verdict,
    roll_changes_made_shortly_before_publication_are_disclosed,
    correcting_an_id_number_is_not_flagged_as_a_phone_change,
    a_flat_sale_after_the_deadline_does_not_affect_the_result,
    a_response_stays_valid_while_its_signer_owns_the_flat,
    a_vote_closes_automatically_after_the_48_hour_data_entry_period,
    a_response_from_a_changed_phone_number_does_not_replace_the_owners,
    an_added_or_renamed_owner_is_flagged_like_a_changed_phone_number,
    a_cancelled_vote_publishes_option_counts_only_with_five_or_more_responses,
    a_closed_objection_is_printed_as_answered,
    a_vote_that_nobody_closes_has_a_result_after_three_years,
    an_upgrade_starts_the_data_entry_period_of_an_overdue_consultation,
    a_consultation_whose_responses_were_erased_before_the_upgrade_ends_without_totals,
);
