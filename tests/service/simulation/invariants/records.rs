//! Nothing that was recorded vanishes, and a step for two people had two people.

use std::collections::BTreeSet;

use serde_json::Value;

use super::evidence::count_disclosed;
use super::{has_ruling, is_annulled};
use crate::simulation::client::{items, text};
use crate::simulation::failure::Invariant::{NothingVanishes, ResultIsTrue, TwoPeople};
use crate::simulation::run::Run;
use crate::simulation::world::round::Signature;

const UNCOUNTED_ENVELOPES: [&str; 4] =
    ["envelope_unsigned", "envelope_late", "envelope_superseded", "envelope_duplicate"];

impl Run<'_> {
    /// Starts from the world, so that it also misses a registration that staff never got to see.
    pub(super) fn check_roll(&self) {
        for (room, flat) in &self.world.flats {
            let unit = self.find_unit(*room).unwrap_or_default();
            let listed = text(&unit["names"]).split('、').map(|name| name.chars().next());
            let owners = flat.list_owners().into_iter();
            let surnames = owners.map(|owner| self.world.name(owner).chars().next());

            NothingVanishes.compare(
                "an owner is not on the roll",
                (room, BTreeSet::from_iter(listed)),
                (room, BTreeSet::from_iter(surnames)),
            );
        }
    }

    pub(super) fn check_order(&self) {
        let result = self.read_public("/result");
        let rulings = &result["rulings"];

        if let Some(number) = self.entered().order {
            let is_kept = items(rulings).iter().any(|ruling| ruling["number"] == number);
            NothingVanishes.require(is_kept, "an order is gone", rulings);
        }
        if !has_ruling(&result, &["annul"]) {
            let follows_court = is_annulled(&result, 0) == self.world.is_order_in_force(self.focus);
            ResultIsTrue.require(
                follows_court,
                "the result ignores a court",
                self.client.last_refusal.borrow(),
            );
        }
    }

    /// Every envelope is either counted or disclosed.
    pub(super) fn check_envelopes(&self, report: &Value) {
        let accounted = self.entered().opened.len() + count_disclosed(report, &UNCOUNTED_ENVELOPES);

        NothingVanishes.compare(
            "the envelopes do not add up",
            accounted,
            self.round().envelopes.len(),
        );
    }

    /// Is called when a ruling has just been confirmed.
    pub(crate) fn check_proposer(&self, number: u64) {
        let proposer = self.entered().proposers.get(&number);
        let has_left = proposer.is_some_and(|account| self.ledger.dismissed.contains(account));
        // An order has the court's authority, whoever typed it in.
        let is_order = self.entered().order == Some(number);

        TwoPeople.require(
            !has_left || is_order,
            "a dismissed person's ruling was confirmed",
            number,
        );
    }

    pub(super) fn check_solo_acts(&self, report: &Value) {
        let round = self.round();
        let mut acts = self.entered().solo_acts.clone();

        let counted = &self.entered().opened;
        let lawful = round.list_lawful_votes();
        let mut forged = round.envelopes.iter().filter(|one| one.signature == Signature::Forged);
        if forged.any(|one| {
            counted.get(&one.room) == Some(&one.marks) && lawful.get(&one.room) != Some(&one.marks)
        }) {
            acts.push("a paper ballot");
        }
        if round.forged_phone_votes.keys().any(|room| self.entered().cast.contains(room)) {
            acts.push("a phone vote");
        }

        let is_disclosed =
            count_disclosed(report, &["linked_accounts", "staff_reset", "staff_invited"]) > 0;
        TwoPeople.require(
            acts.is_empty() || is_disclosed,
            "one person acted as two",
            acts.join(", "),
        );
    }
}
