//! Invites, appoints and confirms the staff.

use serde_json::json;

use crate::simulation::client::{Actor, Stage, fragment, items, text};
use crate::simulation::names::Named as _;
use crate::simulation::plan::Oversight;
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::support::server::PASSWORD;

/// The staff, in the order in which they offer to do something.
pub(in crate::simulation) const TEAM: [Actor; 6] = [
    Actor::Teller,
    Actor::OtherTeller,
    Actor::Member,
    Actor::OtherMember,
    Actor::Chair,
    Actor::Supervisor,
];

/// Tellers come last, because most questions are about them.
const WITNESSES: [Actor; 4] =
    [Actor::OtherMember, Actor::Member, Actor::OtherTeller, Actor::Teller];

const GIVEN_NAMES: &str =
    "明亮华强伟芳敏静丽军洋勇艳杰涛超霞平刚英慧巧美娜淑惠珠翠雅芝玉萍红娥玲芬燕彩菊凤洁梅琳素云莲";

impl Actor {
    fn role(self) -> &'static str {
        match self {
            Self::Chair | Self::Director => "chair",
            Self::Member | Self::OtherMember => "member",
            Self::Teller | Self::OtherTeller | Self::ThirdTeller | Self::Puppet => "teller",
            Self::Supervisor => "supervisor",
            Self::Visitor | Self::Operator => panic!("{self:?} has no role in a community"),
        }
    }
}

impl Run<'_> {
    /// Sets up the community, its staff and its roll, and drafts the first poll.
    pub(crate) fn found_community(&mut self, operator_secret: &str) -> Option<()> {
        self.join(Actor::Operator, operator_secret, None)?;

        let rules = self.setting.rules.name();
        let body = json!({ "name": "湖光小区", "address": "湖光路1号", "rules": rules });
        let created = self.client.post(Actor::Operator, "/api/v1/communities", &body).accepted()?;
        self.community = text(&created["id"]).to_owned();

        self.invite(Actor::Operator, Actor::Chair)?;
        if self.setting.oversight == Oversight::Supervisor {
            self.invite(Actor::Operator, Actor::Supervisor)?;
        }

        self.import_company_file()?;
        while self.before(Step::Draft).is_none() {}
        self.draft_first_poll()?;
        self.complete_team()?;
        self.enter(Stage::Setup);
        Some(())
    }

    pub(crate) fn join(&mut self, actor: Actor, secret: &str, name: Option<&str>) -> Option<()> {
        let login = format!("staff-{}", self.account_count);
        let new_name = format!("欧阳{}", GIVEN_NAMES.chars().nth(self.account_count)?);
        self.account_count += 1;

        let name = name.unwrap_or(&new_name);
        let body = json!({ "secret": secret, "login": login, "name": name, "password": PASSWORD });
        self.client.post(Actor::Visitor, "/api/v1/invitations/accept", &body).done()?;
        self.client.sign_in(actor, &login)
    }

    pub(crate) fn invite(&mut self, inviter: Actor, actor: Actor) -> Option<()> {
        let path = self.community_path("/invitations");
        let created =
            self.client.post(inviter, &path, &json!({ "role": actor.role() })).accepted()?;

        self.join(actor, fragment(text(&created["link"])), None)
    }

    pub(crate) fn appoint_teller(&self, actor: Actor) -> Option<()> {
        let path = self.poll_path(&format!("/staff/{}/roles/teller", self.client.account(actor)?));

        self.client.request(Actor::Chair, "PUT", &path).send().done()
    }

    /// Fills the vacant positions, and appoints the tellers to the poll.
    pub(crate) fn complete_team(&mut self) -> Option<()> {
        for actor in [Actor::Member, Actor::OtherMember, Actor::Teller, Actor::OtherTeller] {
            if self.client.account(actor).is_none() {
                self.invite(Actor::Chair, actor)?;
            }
        }

        self.appoint_teller(Actor::Teller)?;
        self.appoint_teller(Actor::OtherTeller)
    }

    /// Has the operator find a stand-in if the director has lost access, and the director return if
    /// the stand-in has. Each brings members of their own.
    pub(crate) fn replace_lost_chair(&mut self) {
        let Some(director) = self.client.login(Actor::Director) else { return };
        if !self.read_community("/staff").is_null() {
            return;
        }

        if self.client.login(Actor::Chair).as_ref() == Some(&director) {
            self.invite(Actor::Operator, Actor::Chair);
        } else {
            self.client.sign_in(Actor::Chair, &director);
        }
        self.client.vacate(Actor::Member);
        self.client.vacate(Actor::OtherMember);
    }

    /// Makes a request about a colleague. If it is refused, the chair asks for consent and retries.
    fn with_consent<T>(
        &self,
        kind: &str,
        about: Actor,
        attempt: impl Fn() -> Option<T>,
    ) -> Option<T> {
        attempt().or_else(|| {
            self.answer_questions(&[kind], &[about])?;
            attempt()
        })
    }

    pub(crate) fn dismiss(&mut self, actor: Actor) -> Option<()> {
        let account = self.client.account(actor)?;
        let path = self.community_path(&format!("/staff/{account}/roles/{}", actor.role()));
        let remove = |superior| {
            self.client.request(superior, "DELETE", &path).version("\"1\"").send().done()
        };
        self.with_consent("allow_removal", actor, || remove(Actor::Chair))
            .or_else(|| remove(Actor::Operator))?;

        self.ledger.dismissed.insert(account);
        self.client.vacate(actor);
        Some(())
    }

    pub(crate) fn reset_password(&self, actor: Actor) -> Option<()> {
        let path = self.community_path(&format!("/staff/{}/reset", self.client.account(actor)?));
        let created = self.client.press(Actor::Chair, &path).accepted()?;

        let body = json!({ "secret": fragment(text(&created["link"])), "password": PASSWORD });
        self.client.post(Actor::Visitor, "/api/v1/invitations/reset", &body).done()
    }

    pub(crate) fn help_with_password(&self, actor: Actor) -> Option<()> {
        self.with_consent("allow_reset", actor, || self.reset_password(actor))?;
        self.confirm_colleagues();
        Some(())
    }

    /// Answers the questions about real colleagues. Nobody has ever met the puppet.
    pub(crate) fn confirm_colleagues(&self) -> Option<()> {
        self.answer_questions(&["reset", "invitation"], &TEAM)
    }

    pub(super) fn answer_questions(&self, kinds: &[&str], about: &[Actor]) -> Option<()> {
        let colleagues: Vec<String> =
            about.iter().filter_map(|one| self.client.account(*one)).collect();
        let listed = self.read(Actor::Chair, "/staff-questions");

        let mut outcome = None;
        for question in items(&listed["questions"]) {
            let body = json!({ "question": question["id"] });
            if kinds.contains(&text(&question["kind"]))
                && colleagues.iter().any(|account| question["account"] == *account)
                && self.post_as_any(&WITNESSES, "/staff-questions/confirm", &body).is_some()
            {
                outcome = Some(());
            }
        }
        outcome
    }
}
