//! The network is down over the end of the voting.

use serde_json::json;
use yepiao::election::record::RecordStage;

use super::{refused_at, with};
use crate::paper::{Desk, tally, weight};
use crate::polls::{rfc3339, time};
use crate::server::Answer;
use crate::stories;

impl Desk<'_> {
    fn prepares(&self) -> Answer {
        self.tellers[0].request("PUT", &self.at("papers/offline")).send()
    }

    /// Lets the voting end a minute ago. Returns the end.
    fn has_just_ended(&mut self) -> i64 {
        let end = time(self.open.poll.chair.get(&self.open.poll.path).ok(200)["meeting"]["closes"].as_str().unwrap());
        self.closes_in(u32::try_from((end - self.server.now().as_millisecond()) / 1000 + 60).unwrap());
        end
    }

    fn enters(&self, teller: usize, serial: &str, at: i64) -> Answer {
        self.does(teller, "offline/entries", &json!({ "serial": serial, "envelope": "sound", "received_at": rfc3339(at) }))
    }
}

stories! {
    fn an_envelope_that_came_in_time_counts_when_two_enter_it_later(server) {
        let mut desk = Desk::new(server, 4, &[], 3);
        let [timely, late, mistyped] = [0, 1, 2].map(|voter| desk.gives(voter));
        let all = weight(1, desk.area(&[0]));
        let counted = tally([0, 1, 1, 0], &all, &all);
        desk.open.votes(&desk.tellers[0], 3, 0, 1);
        desk.prepares().ok(204);
        desk.does(0, "boxes", &desk.box_opening()).problem(409, "wrong_state");
        let end = desk.has_just_ended();
        let void = desk.at(&format!("voters/{}/void-ballot", desk.open.voters[3].number));
        desk.open.poll.chair.post(&void, &json!({ "reason": "冒用" })).problem(409, "voting_ended");
        desk.takes(&timely, "sound").problem(409, "enter_by_two");
        desk.enters(0, &timely, end - 1).problem(409, "offline_form_missing");
        desk.uploads(&desk.tellers[0], "offline").ok(201);
        for impossible in [0, end + 86_400_000] {
            refused_at(&desk.enters(0, &timely, impossible), "/received_at");
        }
        // One teller twice is not two.
        let states = [(0, 1), (0, 1), (1, 2), (1, 1)].map(|(teller, before)| desk.enters(teller, &timely, end - before).ok(200)["state"].clone());
        assert_eq!(states, ["waiting", "waiting", "differing", "decided"]);
        desk.enters(0, &timely, end - 1).problem(409, "paper_returned");
        desk.enters(0, &late, end).ok(200);
        assert_eq!(desk.enters(1, &late, end).ok(200)["received"]["because"], "late");

        desk.enters(0, &mistyped, end - 1).ok(200);
        desk.does(0, "tally", &counted).problem(409, "boxes_not_opened");
        desk.does(0, "boxes", &desk.box_opening()).problem(409, "entries_waiting");
        desk.does(1, "offline/discard", &json!({ "serial": mistyped })).ok(204);
        refused_at(&desk.does(0, "boxes", &with(&desk.box_opening(), &json!({ "seals_intact": false }))), "/remark");
        refused_at(&desk.does(0, "boxes", &with(&desk.box_opening(), &json!({ "opened_at": rfc3339(end - 1) }))), "/opened_at");
        desk.does(0, "boxes", &desk.box_opening()).ok(204);
        desk.enters(0, &mistyped, end - 1).problem(409, "entries_ended");

        assert_eq!(desk.counts(&counted)["certified"]["participation"]["paper"], all);
        let notes = desk.open.record(RecordStage::Counted).envelopes;
        assert_eq!(notes[0].afterwards.as_ref().unwrap().received.cast_signed(), end - 1);
    }

    fn a_paper_that_never_left_the_office_is_not_entered_after_the_end(server) {
        let mut desk = Desk::new(server, 3, &[], 1);
        let issued = desk.does(0, "issue", &json!({ "voters": [{ "number": 1 }] })).ok(200);
        let serial = issued["papers"][0]["serial"].as_str().unwrap();
        desk.prepares().ok(204);
        let end = desk.has_just_ended();
        desk.uploads(&desk.tellers[0], "offline").ok(201);
        desk.does(0, "hand-over", &json!({ "serial": serial })).problem(409, "wrong_state");
        desk.enters(0, serial, end - 1).ok(200);
        desk.enters(1, serial, end - 1).problem(409, "paper_not_handed_over");
    }

    fn the_count_waits_two_days_at_most(server) {
        let mut desk = Desk::new(server, 3, &[], 1);
        let serial = desk.gives(0);
        desk.prepares().ok(204);
        let end = desk.has_just_ended();
        assert_eq!(desk.tellers[0].get(&desk.at("papers/offline")).ok(200)["until"], rfc3339(end + 48 * 3_600_000));
        desk.closes_in(48 * 3600);
        desk.enters(0, &serial, end - 1).problem(409, "entries_ended");
        desk.open.count_comes_to("signing");
        desk.open.record(RecordStage::Closed);
    }

    fn a_poll_can_be_cancelled_while_it_waits_for_envelopes(server) {
        let mut desk = Desk::new(server, 3, &[], 1);
        desk.prepares().ok(204);
        desk.has_just_ended();
        desk.open.poll.step("cancel", &json!({ "reason": "票箱丢失" }));
        desk.open.record(RecordStage::Cancelled);
    }
}
