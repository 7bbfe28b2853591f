//! Every page, printout and signed file tells the same story.

use std::collections::BTreeSet;

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde_json::Value;

use super::{is_annulled, list_warnings};
use crate::simulation::client::{Actor, items, names, text};
use crate::simulation::failure::Invariant::ViewsAgree;
use crate::simulation::run::Run;

impl Run<'_> {
    /// Compares the views that must agree at every moment from the count onwards.
    pub(crate) fn check_views(&mut self) {
        for position in 0..self.ledger.polls.len() {
            if self.world.rounds[position].has_ended(self.world.now) {
                self.in_poll(position, Self::check_signed_views);
            }
        }
    }

    fn check_signed_views(&mut self) {
        let result = self.read_public("/result");
        // A result has the digests of its certificate and record, so it changes when they do.
        if result.is_null() || self.checked_results.contains(&result) {
            return;
        }
        self.checked_results.push(result.clone());
        self.check_secrecy(&result);

        let certified = &result["certified"];
        let signed = self.read_certificate(&result);
        for (position, item) in items(&certified["items"]).iter().enumerate() {
            let signed = &signed["items"][position];
            let is_unformed = item["readings"]["by_rule"]["verdict"] == "too_few_elected";
            if is_annulled(&result, position) || is_unformed {
                ViewsAgree.compare("the figures differ", &signed["options"], &item["options"]);
                let has_winner = !items(&item["elected"]).is_empty() || !item["winner"].is_null();
                ViewsAgree.require(!has_winner, "a void result names a winner", item.to_string());
            } else {
                ViewsAgree.compare("the certificate differs", signed, item);
            }
        }

        let report = self.verify_record();
        ViewsAgree.compare(
            "verify has another turnout",
            &report["participation"],
            &certified["participation"],
        );

        for (position, item) in items(&certified["items"]).iter().enumerate() {
            for field in ["options", "readings", "elected"] {
                ViewsAgree.compare(
                    "verify has other figures",
                    &report["items"][position][field],
                    &item[field],
                );
            }

            let is_marked = report["disclosure"]["items"][position]["annulled"] == true;
            ViewsAgree.compare(
                "verify has other annulments",
                is_marked,
                is_annulled(&result, position),
            );
        }
    }

    fn read_text(&self, actor: Actor, path: &str) -> String {
        String::from_utf8(self.client.get(actor, path).bytes).unwrap()
    }

    /// Returns the signed certificate in the same edition as the result.
    fn read_certificate(&self, result: &Value) -> Value {
        let is_exact = result["edition"] == "full";
        let path = self.public_path(&format!("/certificate.jws?exact={is_exact}"));

        let token = self.read_text(Actor::Visitor, &path);
        let payload = BASE64_URL_SAFE_NO_PAD.decode(token.split('.').nth(1).unwrap()).unwrap();

        serde_json::from_slice(&payload).unwrap()
    }

    /// Compares the views that catch up only when staff have done their tasks.
    pub(super) fn check_final_views(&self, result: &Value, report: &Value) {
        self.check_printouts(result);
        self.check_signed_list(result);

        // A later poll's record cannot know what became of an earlier one.
        if !(0..self.focus).any(|poll| self.world.is_order_in_force(poll)) {
            let shown = list_warnings(&result["disclosure"]);
            let verified = list_warnings(&report["disclosure"]);
            let is_alike = (result["disclosure"]["level"] == "warning") != verified.is_empty();
            let details = format!("result: {shown:?}\nverify: {verified:?}");
            ViewsAgree.require(is_alike, "only one view warns", details);
        }

        let item = &report["items"][0];
        if result["certified"]["items"][0]["type"] == "committee" {
            let named: BTreeSet<_> = self.recognise_all(&item["winners"]);
            let is_right = named == self.list_winners(result) || named == self.list_seated(result);
            ViewsAgree.require(is_right, "verify names other winners", format!("{named:?}"));
        } else if let Some(winners) = item.get("winners").filter(|_| !is_annulled(result, 0)) {
            let chosen =
                result["certified"]["items"][0].get("winner").cloned().into_iter().collect();
            ViewsAgree.compare("verify names another offer", names(winners), names(&chosen));
        }
    }

    /// Reads the newest notice of the result, together with its corrections.
    fn read_notice_board(&self) -> String {
        let mut notices = items(&self.read_public("/notices")["items"]).to_vec();
        notices
            .sort_by_key(|notice| self.entered().posted.iter().position(|id| notice["id"] == *id));
        let Some(newest) = notices.iter().rposition(|notice| notice["kind"] == "result") else {
            ViewsAgree.fail("the result has no notice", "")
        };

        let locate =
            |notice: &Value| format!("/api/v1/public/notices/{}/frozen", text(&notice["digest"]));
        notices[newest..]
            .iter()
            .map(|notice| self.read_text(Actor::Chair, &locate(notice)))
            .collect()
    }

    fn check_printouts(&self, result: &Value) {
        let minutes = self.read_text(Actor::Chair, &self.poll_path("/sheets/minutes"));

        for (name, printed) in [("notice", self.read_notice_board()), ("minutes", minutes)] {
            for sentence in list_key_sentences(result) {
                let symptom = format!("a sentence is missing from the {name}");
                ViewsAgree.require(
                    printed.contains(sentence),
                    &symptom,
                    format!("{sentence}\n{printed}"),
                );
            }
        }
    }

    fn check_signed_list(&self, result: &Value) {
        let seated = self.list_seated(result);

        if let Some(signed) = self.entered().signed_list.as_ref().filter(|_| !seated.is_empty()) {
            ViewsAgree.require(
                signed.is_subset(&seated),
                "the filing's signed list names a loser",
                format!("{signed:?}"),
            );
        }
    }
}

/// Each candidate's certified votes and verdict, without the citation that follows them.
fn list_key_sentences(result: &Value) -> Vec<&str> {
    if is_annulled(result, 0) {
        return vec!["撤销"];
    }

    let item = &result["certified"]["items"][0];
    // The certificate calls people elected even if they are too few to form a committee.
    let has_failed = item["readings"]["by_rule"]["verdict"] == "too_few_elected";
    // Their reworded sentences leave out the lower bound on the area, since it proves no seat.
    let ends: &[&str] = if has_failed { &["，", "、面积不少于"] } else { &["（"] };

    let names = names(&item["options"]);
    items(&item["sentences"])
        .iter()
        .map(|sentence| text(&sentence["zh"]))
        .filter_map(|sentence| ends.iter().try_fold(sentence, |rest, end| rest.split(end).next()))
        .filter(|sentence| names.iter().any(|name| sentence.starts_with(name)))
        .collect()
}
