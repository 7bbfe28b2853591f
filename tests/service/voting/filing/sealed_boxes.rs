//! Tests of envelopes that are recorded from sealed boxes after voting ends.

use yepiao::election::record::RecordStage;

use super::{assert_invalid_field, with_fields};
use crate::builders::drafts::time;
use crate::builders::papers::{tally, weight};
use crate::builders::{Desk, list_kinds, read_list, rfc3339};
use crate::prelude::*;

impl Desk<'_> {
    /// Advances the clock to one minute after the close, and returns the closing time.
    fn advance_past_close(&mut self) -> i64 {
        let end = time(
            self.open.poll.chair.get(&self.open.poll.path).ok(200)["meeting"]["closes"]
                .as_str()
                .unwrap(),
        );
        self.close_after(
            u32::try_from((end - self.server.now().as_millisecond()) / 1000 + 60).unwrap(),
        );
        end
    }

    fn confirm_seal(&self, teller: usize, name: &str, sealed: i64, envelopes: u32) -> Answer {
        self.does(
            teller,
            "boxes/seals",
            &json!({ "box": name, "sealed_at": rfc3339(sealed), "envelopes": envelopes }),
        )
    }

    fn receive_from_box(&self, teller: usize, name: &str, serial: &str) -> Answer {
        self.does(teller, "return", &json!({ "serial": serial, "envelope": "sound", "box": name }))
    }
}

fn an_envelope_counts_if_two_tellers_confirm_that_its_box_was_sealed_in_time(server: &Server) {
    let mut desk = Desk::new(server, 4, &[], 4);
    let early = server.now().as_millisecond();
    server.wait(120);
    let [first, second, added] = [0, 1, 2].map(|voter| desk.issue_for_box(voter));
    desk.issue_for_box(3);
    let all = weight(2, desk.area(&[0, 1]));
    let areas = [0, 1].map(|voter| desk.area(&[voter]));
    let one_off = weight(2, desk.area(&[0, 1]) + 72);
    desk.confirm_seal(0, "北门", early, 2).problem(409, "boxes_not_awaited");

    let end = desk.advance_past_close();
    let tasks = |desk: &Desk<'_>| {
        desk.tellers[0].get("/api/v1/work").ok(200)["communities"][0]["polls"][0]["tasks"]
            .to_string()
    };
    let entries_until = |desk: &Desk<'_>| {
        desk.tellers[0].get(&desk.poll_path("road")).ok(200)["counting"]["entries_until"].clone()
    };
    assert_eq!(time(entries_until(&desk).as_str().unwrap()), end + 48 * 3_600_000);
    desk.takes(&first, "sound").problem(409, "enter_by_two");
    for impossible in [0, end + 1] {
        assert_invalid_field(&desk.confirm_seal(0, "北门", impossible, 2), "/sealed_at");
    }

    // A box is confirmed only when two different tellers enter the same figures.
    for (teller, envelopes) in [(0, 3), (0, 3), (1, 2)] {
        desk.confirm_seal(teller, "北门", end, envelopes).ok(204);
        desk.receive_from_box(1, "北门", &first).problem(409, "box_unconfirmed");
    }
    desk.confirm_seal(0, "北门", end, 2).ok(204);
    desk.confirm_seal(1, "北门", end, 3).problem(409, "box_confirmed");

    for teller in 0..2 {
        desk.confirm_seal(teller, "南门", early, 1).ok(204);
    }
    desk.receive_from_box(1, "南门", &first).problem(409, "paper_after_seal");
    desk.receive_from_box(0, "北门", &first).problem(403, "paper_same_hand");

    // The second entry has invisible characters, as if pasted from a chat.
    for (name, serial) in [("北门", &first), ("北门\u{200b}", &format!("\u{202d}{second}\u{202c}"))]
    {
        assert_eq!(desk.receive_from_box(1, name, serial).ok(200)["fate"], "valid");
    }
    let north =
        desk.open.poll.chair.get(&desk.poll_path("papers/boxes")).ok(200)["seals"][0].clone();
    assert_eq!((&north["box"], &north["valid"]), (&json!("北门"), &json!(2)));

    assert!(tasks(&desk).contains("envelopes") && !tasks(&desk).contains("paper_count"));
    desk.does(0, "boxes", &desk.box_opening()).problem(409, "boxes_unbalanced");
    let empty =
        json!({ "box": "南门", "sealed_at": rfc3339(early), "envelopes": 0, "reason": "空箱" });
    for teller in 0..2 {
        desk.does(teller, "boxes/seals", &empty).ok(204);
    }
    desk.does(0, "boxes", &desk.box_opening()).ok(204);
    assert!(entries_until(&desk).is_null() && tasks(&desk).contains("paper_count"));
    desk.receive_from_box(1, "南门", &added).problem(409, "boxes_not_awaited");

    assert_eq!(
        desk.tellers[0].get(&desk.poll_path("papers/areas")).ok(200)["areas"],
        json!([areas.iter().min(), areas.iter().max()])
    );
    let mistyped = desk
        .does(0, "tally", &tally([0, 2, 0, 0], &one_off, &one_off))
        .problem(422, "field_invalid");
    assert!(mistyped["errors"][0].to_string().contains("面积相差 0.72 ㎡"), "{mistyped}");
    assert_eq!(
        desk.count_and_decrypt(&tally([0, 2, 0, 0], &all, &all))["certified"]["participation"]["paper"],
        all
    );

    let sheet = desk.tellers[0].get(&desk.poll_path("sheets/boxes")).text;
    assert!(sheet.contains("票箱“北门”") && sheet.contains("内有信封 2 个，计入 2 个"), "{sheet}");
    let notes = desk.open.record(RecordStage::Counted).envelopes;
    let sealing = notes[1].afterwards.as_ref().unwrap();
    assert_eq!(
        (sealing.received.cast_signed(), json!(sealing.tellers)),
        (end, north["tellers"].clone())
    );
}

fn the_count_does_not_wait_for_boxes_once_all_ballots_are_returned(server: &Server) {
    let mut desk = Desk::new(server, 3, &[], 1);
    desk.takes(&desk.issue_for_box(0), "sound").ok(200);
    desk.advance_past_close();
    assert_eq!(
        desk.tellers[0].get(&desk.poll_path("papers/boxes")).ok(200)["takes_entries"],
        false
    );
}

fn a_poll_that_waits_for_its_boxes_can_neither_void_nor_count_ballots(server: &Server) {
    let mut desk = Desk::new(server, 4, &[], 3);
    let serial = desk.issue_for_box(0);
    let all = weight(1, desk.area(&[0]));
    let counted = tally([2, 1, 0, 0], &all, &all);
    desk.open.votes(&desk.tellers[0], 3, 0, 1);
    desk.does(0, "boxes", &desk.box_opening()).problem(409, "wrong_state");

    let end = desk.advance_past_close();
    let void = desk.poll_path(&format!("voters/{}/void-ballot", desk.open.voters[3].number));
    desk.open.poll.chair.post(&void, &json!({ "reason": "冒用" })).problem(409, "voting_ended");
    for teller in 0..2 {
        desk.confirm_seal(teller, "北门", end, 1).ok(204);
    }
    desk.receive_from_box(1, "北门", &serial).ok(200);

    desk.does(0, "tally", &counted).problem(409, "boxes_not_opened");
    assert_invalid_field(
        &desk.does(
            0,
            "boxes",
            &with_fields(&desk.box_opening(), &json!({ "seals_intact": false })),
        ),
        "/remark",
    );
    assert_invalid_field(
        &desk.does(
            0,
            "boxes",
            &with_fields(&desk.box_opening(), &json!({ "opened_at": rfc3339(end - 1) })),
        ),
        "/opened_at",
    );
    desk.does(0, "boxes", &desk.box_opening()).ok(204);

    assert_eq!(desk.count_and_decrypt(&counted)["certified"]["participation"]["paper"], all);
}

fn tellers_are_reminded_to_record_ballot_deliveries_while_they_still_can(server: &Server) {
    let mut desk = Desk::new(server, 3, &[], 1);
    let is_reminded = |desk: &Desk<'_>| {
        list_kinds(&read_list(&desk.tellers[0], &desk.open.poll.community)).contains(&"seal_boxes")
    };
    assert!(!is_reminded(&desk));

    let end = time(
        desk.open.poll.chair.get(&desk.open.poll.path).ok(200)["meeting"]["closes"]
            .as_str()
            .unwrap(),
    );
    desk.open
        .poll
        .wait(server, u32::try_from((end - server.now().as_millisecond()) / 1000 - 3600).unwrap());
    desk.tellers[0] = server.sign_in(&desk.tellers[0].login, PASSWORD);
    assert!(is_reminded(&desk));

    desk.advance_past_close();
    assert!(!is_reminded(&desk));
}

fn a_poll_can_be_cancelled_while_it_waits_for_envelopes(server: &Server) {
    let mut desk = Desk::new(server, 3, &[], 1);
    desk.issue_for_box(0);
    desk.advance_past_close();
    desk.open.cancel_with_supervisor();
    desk.open.record(RecordStage::Cancelled);
}

fn the_minutes_list_every_envelope_and_do_not_promise_secrecy_for_a_lone_ballot(server: &Server) {
    let mut desk = Desk::new(server, 4, &[], 3);
    let [early, late] = [0, 1].map(|voter| desk.issue_for_box(voter));
    desk.takes(&early, "sound").ok(200);
    desk.does(0, "issue", &json!({ "voters": [{ "number": desk.open.voters[2].number }] })).ok(200);
    desk.open.votes(&desk.tellers[0], 3, 0, 1);
    let both = weight(2, desk.area(&[0, 1]));

    let end = desk.advance_past_close();
    for teller in 0..2 {
        desk.confirm_seal(teller, "北门", end, 2).ok(204);
    }
    for serial in [&early, &late] {
        desk.receive_from_box(1, "北门", serial).ok(200);
    }
    desk.does(0, "boxes", &desk.box_opening()).ok(204);
    desk.count_and_decrypt(&tally([0, 2, 0, 0], &both, &both));

    let minutes = desk.open.poll.chair.get(&desk.poll_path("sheets/minutes")).text;
    for words in [
        "其中 1 个是从箱里取出时登记的，有效",
        "有效 2",
        "没有交到业主手里的票",
        "合计就是这一张票",
        "会议公告写明",
    ] {
        assert!(minutes.contains(words), "{words}: {minutes}");
    }
    assert!(!minutes.contains("计入 1 个"));
}

fn a_replacement_paper_ballot_is_offered_only_while_voting_is_open(server: &Server) {
    let mut desk = Desk::new(server, 3, &[], 2);
    let [first, second] = [0, 1].map(|voter| desk.issue_for_box(voter));
    let received = desk.takes(&first, "unsigned").ok(200);
    assert!(received["said"]["zh"].as_str().unwrap().contains("补领"), "{received}");

    let end = desk.advance_past_close();
    for teller in 0..2 {
        desk.confirm_seal(teller, "北门", end, 1).ok(204);
    }
    let envelope = json!({ "serial": second, "envelope": "unsigned", "box": "北门" });
    assert_eq!(desk.does(1, "return", &envelope).ok(200)["said"]["zh"], "作废：信封没有签名。");
}

stories!(
    a_replacement_paper_ballot_is_offered_only_while_voting_is_open,
    the_minutes_list_every_envelope_and_do_not_promise_secrecy_for_a_lone_ballot,
    an_envelope_counts_if_two_tellers_confirm_that_its_box_was_sealed_in_time,
    the_count_does_not_wait_for_boxes_once_all_ballots_are_returned,
    a_poll_that_waits_for_its_boxes_can_neither_void_nor_count_ballots,
    tellers_are_reminded_to_record_ballot_deliveries_while_they_still_can,
    a_poll_can_be_cancelled_while_it_waits_for_envelopes
);
