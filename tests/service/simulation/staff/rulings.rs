//! Proposes and confirms rulings, and records what courts decide.

use serde_json::{Value, json};

use super::TEAM;
use crate::simulation::client::{Actor, fragment, items};
use crate::simulation::disturbances::Quirk;
use crate::simulation::run::Run;
use crate::simulation::step::Step;

impl Run<'_> {
    /// Returns who proposed the ruling, and its number.
    pub(crate) fn propose(&mut self, proposers: &[Actor], mut body: Value) -> Option<(Actor, u64)> {
        body["reason"] = json!("已经当面核实");
        if body["kind"] == "recount" {
            body["witnesses"] = json!(["彭建", "蔡金"]);
        }

        let (proposer, rulings) = self.post_as_any(proposers, "/rulings", &body)?;
        let numbers = items(&rulings["proposals"]).iter().filter_map(|one| one["number"].as_u64());
        let number = numbers.max()?;

        let account = self.client.account(proposer)?;
        self.entered_mut().proposers.insert(number, account);
        self.client.forget_last_write();
        Some((proposer, number))
    }

    /// Chooses among the rulings that the service offers for a doubtful result.
    pub(super) fn resolve_doubt(&mut self) -> Option<()> {
        let rulings = self.read(Actor::Member, "/rulings");
        let find =
            |kind: &str| items(&rulings["options"]).iter().find(|option| option["kind"] == kind);
        let wants_recount = rulings["miscount"] == true && !self.quirks.contains(&Quirk::Lenient);

        let body = match (find("recount"), find("annul")) {
            (Some(_), _) if wants_recount => json!({ "kind": "recount" }),
            (_, Some(option)) if self.quirks.contains(&Quirk::Strict) => json!({
                "kind": "annul",
                "items": option["items"],
                "seals_broken": option["needs_broken_seals"]
            }),
            _ => json!({ "kind": "stands" }),
        };
        self.propose(&TEAM, body).map(drop)
    }

    /// Withdraws the proposal if none of these people can confirm it.
    pub(crate) fn confirm_at_once(&self, actors: &[Actor], number: u64) -> Option<()> {
        let outcome = self.act_on_ruling(actors, number, "confirm");
        if outcome.is_none() {
            self.act_on_ruling(actors, number, "withdraw");
        }
        outcome
    }

    fn act_on_ruling(&self, actors: &[Actor], number: u64, action: &str) -> Option<()> {
        self.post_as_any(actors, &format!("/rulings/{number}/{action}"), &json!({})).map(drop)
    }

    /// A proposal that nobody can confirm is withdrawn, so that somebody else can make it.
    pub(super) fn confirm_ruling(&mut self) -> Option<()> {
        self.before(Step::ConfirmRuling)?;

        let rulings = self.read(Actor::Chair, "/rulings");
        let number = items(&rulings["proposals"]).first()?["number"].as_u64()?;
        let confirmers = [TEAM.as_slice(), &[Actor::Operator]].concat();
        if self.act_on_ruling(&confirmers, number, "confirm").is_some() {
            self.check_proposer(number);
            return Some(());
        }

        self.invite_supervisor_if_advised();
        self.act_on_ruling(&TEAM, number, "withdraw")?;
        if self.entered().order == Some(number) {
            self.record_order()?;
        }
        Some(())
    }

    fn invite_supervisor_if_advised(&mut self) {
        let is_advised = |task: &Value| task["details"].to_string().contains("admin invite");
        if self.client.account(Actor::Supervisor).is_none()
            && self.list_tasks().iter().any(is_advised)
        {
            self.invite_supervisor();
        }
    }

    fn invite_supervisor(&mut self) {
        let command = ["invite", "--role", "supervisor", "--community", &self.community];
        let link = self.machine.administer(&command, self.world.now);
        self.join(Actor::Supervisor, fragment(link.trim()), None);
    }

    pub(super) fn record_order(&mut self) -> Option<()> {
        let document = json!({ "issuer": "朝阳区人民法院", "number": "民初 12 号" });
        let body = json!({ "kind": "order", "items": [0], "order": document });
        let mut proposal = self.propose(&TEAM, body.clone());

        // The refusal says whom to ask if the whole team has a conflict of interest.
        let is_barred = self.client.last_refusal.borrow()["code"] == "ruling_conflict";
        if proposal.is_none() && is_barred && self.client.account(Actor::Supervisor).is_none() {
            self.invite_supervisor();
            proposal = self.propose(&TEAM, body);
        }

        let (proposer, number) = proposal?;
        let path = self.poll_path(&format!("/rulings/{number}/scan"));
        self.client.request(proposer, "PUT", &path).photo().send().done()?;
        self.entered_mut().order = Some(number);
        Some(())
    }

    /// Is done only once the order has gone, because a proposal to revoke it can lapse.
    pub(super) fn record_appeal(&mut self) -> Option<()> {
        let order = self.entered().order?;
        let result = self.read_public("/result");
        let is_revoked = |one: &Value| one["number"] == order && one["state"] == "revoked";
        if items(&result["rulings"]).iter().any(is_revoked) {
            return Some(());
        }

        if items(&self.read(Actor::Chair, "/rulings")["proposals"]).is_empty() {
            self.propose(&TEAM, json!({ "kind": "revoke", "revokes": order }));
        }
        None
    }
}
