//! Empties the ballot boxes and accounts for every envelope.

use serde_json::{Value, json};

use crate::simulation::client::{Actor, items, text, time};
use crate::simulation::disturbances::Quirk;
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::simulation::waiting::HOUR;
use crate::simulation::world::round::{BOXES, Envelope, Signature};

/// The teller who handed out the ballots comes last.
const SCANNERS: [Actor; 3] = [Actor::OtherTeller, Actor::Chair, Actor::Teller];

impl Run<'_> {
    /// Puts the boxes in the contact details, from which the meeting notice takes them.
    pub(super) fn name_boxes(&self) -> Option<()> {
        let contact =
            json!({ "name": "王芳", "phone": "0431-88880000", "place": "活动室", "boxes": BOXES });
        let request = self.client.request(Actor::Chair, "PUT", &self.poll_path("/contact"));

        request.version_of(&self.poll_path("")).json(&contact).send().done()
    }

    pub(super) fn empty_boxes(&mut self) -> Option<()> {
        self.before(Step::StateBox)?;

        // Nobody opens a box before the time on its seal.
        let sealed_late_at = self.round().closes_at? + 3 * HOUR;
        if self.world.now < sealed_late_at && BOXES.iter().any(|name| self.seems_late(name)) {
            self.pass(3 * HOUR);
        }

        for name in BOXES {
            if self.find_seal(name).is_none() {
                let statement = self.describe_box(name);
                self.post(Actor::Teller, "/papers/boxes/seals", &statement);
                self.before(Step::ConfirmBox)?;
                self.post_as_any(&SCANNERS, "/papers/boxes/seals", &statement)?;
            }
            self.scan_box(name)?;
        }

        // Scanning shows how many envelopes there really are.
        self.quirks.remove(&Quirk::BoxMiscounted);
        self.correct_boxes();

        self.before(Step::ReviewEnvelopes)?;
        self.review_envelopes();
        self.dispute_envelopes();

        self.before(Step::RecordOpening)?;
        self.record_opening()
    }

    fn find_seal(&self, name: &str) -> Option<Value> {
        let listed = self.read(Actor::Teller, "/papers/boxes");
        let found = items(&listed["boxes"]).iter().find(|one| one["box"] == name)?;

        found["seal"].is_object().then(|| found["seal"].clone())
    }

    fn seems_late(&self, name: &str) -> bool {
        let is_misread = |mistake| name == BOXES[0] && self.quirks.contains(&mistake);

        (self.round().late_box == Some(name) || is_misread(Quirk::SealReadAsLate))
            && !is_misread(Quirk::SealReadAsTimely)
    }

    /// What the tellers believe about a box.
    fn describe_box(&self, name: &str) -> Value {
        let is_late = self.seems_late(name);
        let end = self.round().closes_at.unwrap();
        let sealed_at = if is_late { end + 3 * HOUR } else { end };
        let surplus = usize::from(name == BOXES[1] && self.quirks.contains(&Quirk::BoxMiscounted));
        let envelopes = self.round().list_contents(name).len() + surplus;

        let mut statement =
            json!({ "box": name, "sealed_at": sealed_at.to_string(), "envelopes": envelopes });
        if is_late {
            statement["late"] = json!(true);
        }
        statement
    }

    /// Corrects each confirmed box that differs from what the tellers now believe.
    pub(crate) fn correct_boxes(&self) -> Option<()> {
        for name in BOXES {
            let Some(seal) = self.find_seal(name) else { continue };
            let mut statement = self.describe_box(name);
            if seal["envelopes"] == statement["envelopes"]
                && time(&seal["sealed_at"]) == time(&statement["sealed_at"])
            {
                continue;
            }

            statement["reason"] = json!("先前录错了");
            self.post(Actor::Teller, "/papers/boxes/seals", &statement).done()?;
            self.post_as_any(&SCANNERS, "/papers/boxes/seals", &statement)?;
        }
        Some(())
    }

    pub(super) fn judge(&self, envelope: &Envelope) -> &'static str {
        let is_overlooked = self.quirks.contains(&Quirk::SignatureOverlooked(envelope.room));

        let is_faulty = envelope.signature == Signature::Missing && !self.hides_fault(envelope);

        if is_overlooked || is_faulty { "unsigned" } else { "sound" }
    }

    fn hides_fault(&self, envelope: &Envelope) -> bool {
        envelope.signature == Signature::Missing
            && self.quirks.contains(&Quirk::FaultOverlooked(envelope.room))
    }

    /// Everybody looks at the envelopes whose missing signature was overlooked.
    fn dispute_envelopes(&self) {
        for envelope in self.round().envelopes.iter().filter(|one| self.hides_fault(one)) {
            self.post_as_any(&SCANNERS, "/papers/look-up", &json!({ "serial": envelope.serial }));

            let body = json!({ "serial": envelope.serial, "envelope": "unsigned" });
            for actor in SCANNERS.into_iter().chain([Actor::ThirdTeller]) {
                self.post_as_any(&[actor], "/papers/reversals", &body);
            }
        }
    }

    fn scan_box(&mut self, name: &str) -> Option<()> {
        for envelope in self.round().list_contents(name) {
            let scanned = &self.entered().scanned;
            if scanned.contains(&envelope.serial) {
                continue;
            }
            self.before(if scanned.len() < 2 { Step::Scan } else { Step::ScanMore })?;

            let body = json!({
                "serial": envelope.serial,
                "envelope": self.judge(&envelope),
                "box": name
            });
            if self.post_as_any(&SCANNERS, "/papers/return", &body).is_some() {
                self.entered_mut().scanned.insert(envelope.serial);
            } else if self.post(SCANNERS[0], "/papers/return", &body).code()
                == "earlier_ballot_stands"
            {
                // The tellers set the envelope aside, and then correct the box's number.
                self.round_mut().envelopes.retain(|one| one.serial != envelope.serial);
            } else {
                return None;
            }
        }
        Some(())
    }

    /// Looks again at the envelopes that the service lists for review, and at no others.
    fn review_envelopes(&self) {
        let find = |listed: &Value| self.round().find_envelope(text(&listed["serial"]));

        for rejected in items(&self.read(Actor::Teller, "/papers/review")["rejected"]) {
            let is_sound = find(rejected).is_some_and(|envelope| self.judge(envelope) == "sound");
            if is_sound && rejected["reversible"] == true {
                let body = json!({ "serial": rejected["serial"], "envelope": "sound" });
                self.post_as_any(&SCANNERS, "/papers/reversals", &body);
            }
        }

        for double in items(&self.read(Actor::Teller, "/papers/review")["doubles"]) {
            let mut envelopes = items(&double["envelopes"]).iter().filter_map(find);
            let genuine = envelopes.clone().find(|one| one.signature == Signature::Genuine);
            let Some(chosen) = genuine.or_else(|| envelopes.next()) else { continue };

            for actor in SCANNERS.into_iter().chain([Actor::ThirdTeller]) {
                self.post_as_any(
                    &[actor],
                    "/papers/settlements",
                    &json!({ "serial": chosen.serial }),
                );
            }
        }
    }

    fn record_opening(&mut self) -> Option<()> {
        let body = json!({
            "opened_at": self.client.now().to_string(),
            "place": "活动室",
            "boxes": BOXES.join("、"),
            "witnesses": ["彭建", "蔡金"],
            "seals_intact": true,
            "remark": ""
        });

        let reply = self.post(Actor::Teller, "/papers/boxes", &body);

        // Whoever may have issued a replacement cannot judge it, which can leave too few people.
        if reply.code() == "envelopes_unsettled" {
            self.invite(Actor::Chair, Actor::ThirdTeller)?;
            self.appoint_teller(Actor::ThirdTeller)?;
            self.answer_questions(&["invitation"], &[Actor::ThirdTeller]);
        }
        reply.done()
    }
}
