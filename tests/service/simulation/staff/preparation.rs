//! Gets an announced poll ready for voting, and brings the ballots to the owners.

use serde_json::{Value, json};

use super::TEAM;
use crate::simulation::client::{Actor, items, text};
use crate::simulation::disturbances::Quirk;
use crate::simulation::plan::KeyHolder;
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::simulation::world::{Room, room_at};

/// Enough for every owner and for replacements.
const STOCK: usize = 30;

impl Run<'_> {
    pub(super) fn prepare_voting(&mut self) -> Option<()> {
        self.round().closes_at?;
        let has_service_key = self.setting.key_holder == KeyHolder::Service;
        if !has_service_key && self.trustees.is_empty() {
            return self.make_key();
        }

        if self.read(Actor::Chair, "/voters")["frozen_at"].is_null() {
            self.before(Step::LockVoters)?;
            // Without trustees to wait for, staff let the opening freeze the voters.
            if !has_service_key {
                let body = json!({ "made_by": "service", "because": "业主同意由系统制作" });
                return self.post(Actor::Chair, "/voters", &body).done();
            }
        }

        self.before(Step::LockOpening)?;
        self.post(Actor::Chair, "/opening", &json!({})).done()
    }

    /// Starts a vote that did not start by itself. Staff wait out the notice period if they can.
    pub(super) fn open_voting(&mut self) -> Option<()> {
        if self.read(Actor::Chair, "/road")["expected_start"].is_string() {
            return None;
        }

        self.conduct("/open", &json!({})).done().or_else(|| self.waive_notice())
    }

    pub(crate) fn waive_notice(&self) -> Option<()> {
        self.conduct("/open", &json!({ "override_reason": "街道同意按期开始" })).done()
    }

    pub(super) fn deliver_ballots(&mut self) -> Option<()> {
        let round = self.round();

        if self.setting.has_phones() && round.slips.is_empty() {
            self.deliver_slips(&json!({}))
        } else if self.setting.has_paper() && round.papers.is_empty() && round.envelopes.is_empty()
        {
            self.deliver_papers()
        } else {
            None
        }
    }

    /// Reads the flat from a slip or paper ballot, and notes its voter's number.
    fn read_label(&mut self, printout: &Value) -> Room {
        let room = room_at(printout);
        self.entered_mut().voter_numbers.insert(room, printout["number"].as_u64().unwrap());
        room
    }

    pub(crate) fn find_voter_number(&self, room: Room) -> Option<u64> {
        let (first, _) =
            self.round().voters.iter().find(|(_, voter)| voter.rooms.contains(&room))?;

        self.entered().voter_numbers.get(first).copied()
    }

    pub(crate) fn deliver_slips(&mut self, selection: &Value) -> Option<()> {
        let printed = self.post(Actor::Chair, "/slips/print", selection).accepted()?;
        if self.round().slips.is_empty() {
            self.check_recipients(items(&printed["slips"]));
        }

        for slip in items(&printed["slips"]) {
            let room = self.read_label(slip);
            self.round_mut().slips.insert(room, text(&slip["link"]).to_owned());

            if !self.quirks.contains(&Quirk::HandOutUnrecorded) {
                let body = json!({ "serial": slip["serial"], "how": "in_person" });
                self.post(Actor::Chair, "/slips/deliveries", &body);
            }
        }
        Some(())
    }

    fn deliver_papers(&mut self) -> Option<()> {
        self.post(Actor::Teller, "/papers", &json!({ "count": STOCK })).done()?;
        let body = json!({ "building": "1" });
        let issued = self.post(Actor::Teller, "/papers/issue", &body).accepted()?;
        self.check_recipients(items(&issued["papers"]));

        for paper in items(&issued["papers"]) {
            let room = self.read_label(paper);
            self.round_mut().papers.insert(room, text(&paper["serial"]).to_owned());
        }

        if !self.quirks.contains(&Quirk::HandOutUnrecorded) {
            self.record_hand_out();
        }
        Some(())
    }

    pub(crate) fn record_hand_out(&self) -> Option<()> {
        self.post(Actor::Teller, "/papers/hand-outs", &json!({ "building": "1", "stair": "1" }))
            .done()
    }

    /// Hands out another paper ballot for a flat, and returns its serial.
    pub(crate) fn replace_paper(&self, teller: Actor, room: Room) -> Option<String> {
        let voter = json!({ "number": self.find_voter_number(room)? });
        let body = json!({ "voters": [voter], "again": true, "handed": true });
        let issued = self.post(teller, "/papers/issue", &body).accepted()?;

        issued["papers"][0]["serial"].as_str().map(str::to_owned)
    }

    /// Scans the envelopes that were handed in at the desk.
    pub(crate) fn receive_envelopes(&mut self) {
        for envelope in self.round().envelopes.clone() {
            let is_new =
                envelope.came_to_desk && !self.entered().received.contains(&envelope.serial);
            let body = json!({ "serial": envelope.serial, "envelope": self.judge(&envelope) });

            if is_new && self.post_as_any(&TEAM, "/papers/return", &body).is_some() {
                self.entered_mut().received.insert(envelope.serial);
            }
        }
    }
}
