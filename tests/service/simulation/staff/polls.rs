//! Creates polls, announces them and publishes their results.

use serde_json::{Value, json};

use crate::simulation::client::{Actor, Reply, Stage, items, names, number, text, time};
use crate::simulation::disturbances::Quirk;
use crate::simulation::ledger::PollLedger;
use crate::simulation::names::Named as _;
use crate::simulation::plan::{Occasion, Rules, SecondItem, Sequel};
use crate::simulation::run::Run;
use crate::simulation::step::Step;
use crate::simulation::waiting::{DAY, HOUR};
use crate::simulation::world::round::{Motive, OFFERS, Question, Round};

impl Run<'_> {
    pub(super) fn draft_first_poll(&mut self) -> Option<()> {
        let occasion = self.setting.occasion;
        let scope = if occasion == Occasion::First {
            "whole"
        } else {
            self.enter_incumbents()?;
            "vacancies"
        };

        let election = json!({
            "type": "committee",
            "title": "选举业主委员会委员",
            "scope": scope,
            "seats": self.setting.seats(),
            "alternates": self.setting.count_alternates()
        });
        let second_item = match self.setting.second_item {
            SecondItem::Proposal => json!({
                "type": "matter",
                "subject": "management_rules",
                "title": "是否通过管理规约",
                "text": "第一条　本规约适用于全体业主。"
            }),
            SecondItem::Choice => json!({
                "type": "choice",
                "subject": "property_company",
                "title": "选聘物业公司",
                "columns": ["期限"],
                "offers": OFFERS.map(|name| json!({ "name": name, "cells": ["三年"] }))
            }),
        };
        let body = json!({ "title": "业主大会", "items": [election, second_item] });

        let created = self.client.post(Actor::Chair, &self.community_path("/polls"), &body);
        self.choose_method(&created, body);
        let poll = created.accepted()?;
        self.entered_mut().id = text(&poll["id"]).to_owned();
        Some(())
    }

    pub(super) fn announce(&mut self) -> Option<()> {
        self.before(Step::Announce)?;
        // The roll has been on display, so its owner has pointed out any mistyped flat.
        self.end_disturbances(|disturbance| disturbance.name == "wrong-owner");
        self.answer_namesakes();
        if self.setting.has_paper() {
            self.name_boxes()?;
        }

        let mut body = self.read(Actor::Chair, "/road")["proposed_voting"].take();
        let mut reply = self.conduct("/announce", &body);

        // The refusal offers two ways on: publish the newer roll, or keep the published one.
        if reply.code() == "newer_roll" {
            if self.ledger.has_new_file {
                let back = json!({ "to": "draft", "reason": "名册有更新" });
                return self.conduct("/go-back", &back).done();
            }

            body["keep_roll"] = json!(self.entered().roll);
            reply = self.conduct("/announce", &body);
        }

        if !reply.is_ok() && self.round().motive == Motive::Initiative {
            self.entered_mut().is_abandoned = true;
            return self.conduct("/cancel", &json!({ "reason": "不能补选" })).done();
        }

        let poll = reply.accepted()?;
        let questions =
            items(&poll["items"]).iter().map(|item| self.read_question(&poll, item)).collect();
        self.round_mut().questions = questions;
        self.round_mut().members = self.list_sitting();
        self.round_mut().voters = self.world.list_voters();
        self.round_mut().announced_at = Some(self.world.now);
        self.round_mut().closes_at = time(&poll["meeting"]["closes"]);

        self.check_candidates();
        Some(())
    }

    fn read_question(&self, poll: &Value, item: &Value) -> Question {
        let read_count = |field: &str| item[field].as_u64().unwrap().try_into().unwrap();

        match text(&item["type"]) {
            "committee" => Question::Election {
                candidates: self.recognise_all(&item["candidates"]),
                seats: read_count("seats"),
                alternates: read_count("alternates"),
                is_whole: item["scope"] == "whole",
                needs_every_seat: self.setting.rules == Rules::Dongguan,
            },
            "choice" => Question::Choice {
                offers: names(&item["offers"]),
                is_run_off: poll["follows"].is_string(),
            },
            _ => Question::Proposal,
        }
    }

    pub(super) fn publish_result(&mut self) -> Option<()> {
        self.before(Step::PublishResult)?;
        self.conduct("/publish-result", &json!({})).done()?;

        self.round_mut().result_published_at = Some(self.world.now);
        Some(())
    }

    pub(super) fn file_result(&mut self) -> Option<()> {
        self.require_finality()?;
        self.before(Step::File)?;

        self.conduct("/file", &json!({})).done()
    }

    /// Staff build nothing on a result while the newest poll is still running.
    pub(super) fn require_finality(&self) -> Option<()> {
        (self.client.stage >= Stage::Final).then_some(())
    }

    pub(super) fn settle_tie(&mut self) -> Option<()> {
        if self.quirks.contains(&Quirk::TiePostponed) {
            return None;
        }

        self.follow_up("/revote", Motive::Tie(self.focus)).or_else(|| self.draw_lots())
    }

    pub(super) fn draw_lots(&mut self) -> Option<()> {
        self.require_finality()?;

        let seed_from = (self.client.now() + DAY).to_string();
        let draw = json!({ "source": "明天的上证指数收盘价", "seed_from": seed_from });
        self.post(Actor::Chair, "/tie-lot", &draw).done()?;
        self.pass(DAY + HOUR);
        self.post(Actor::Chair, "/tie-lot/seed", &json!({ "seed": "3141.59" })).done()
    }

    /// Creates a repeat, a re-vote or a run-off.
    pub(super) fn follow_up(&mut self, action: &str, motive: Motive) -> Option<()> {
        self.require_finality()?;

        self.take_up(self.client.press(Actor::Chair, &self.poll_path(action)), motive)
    }

    pub(super) fn fill_seat(&mut self) -> Option<()> {
        self.require_finality()?;
        if !items(&self.read_term()["outlook"]["polls"]).is_empty() {
            return None;
        }

        let body = json!({ "purpose": "by_election" });
        let created = self.client.post(Actor::Chair, &self.term_path("/polls"), &body);

        let draft = &created.body;
        let fields = ["type", "title", "scope", "seats", "alternates"];
        let election: Value =
            fields.into_iter().map(|key| (key, draft["items"][0][key].clone())).collect();
        self.choose_method(&created, json!({ "title": draft["title"], "items": [election] }));

        let motive = self.quirks.iter().find_map(|quirk| {
            let Quirk::Mistyped(room) = *quirk else { return None };
            let owner = self.world.owner_of(room);
            let is_unseated = self.find_person(owner)?["standing"] == "left";
            (is_unseated && self.world.can_serve(owner)).then_some(Motive::Typo(room))
        });
        self.take_up(created, motive.unwrap_or_default())
    }

    /// Drafts a by-election for every empty seat, even a tied one, or else for two more members.
    pub(crate) fn draft_own_by_election(&mut self) -> Option<()> {
        let term = self.read_term();
        if term["has_ended"] != false || !items(&term["outlook"]["polls"]).is_empty() {
            return None;
        }

        let empty = number(&term["seats"]) - self.list_sitting().len();
        let election = json!({
            "type": "committee",
            "title": "补选委员",
            "scope": "vacancies",
            "seats": if empty > 0 { empty } else { 2 },
            "alternates": 0
        });
        let title = format!("第 {} 次业主大会", self.ledger.polls.len() + 1);
        let body = json!({ "title": title, "items": [election] });

        let created = self.client.post(Actor::Chair, &self.community_path("/polls"), &body);
        self.choose_method(&created, body);
        self.take_up(created, Motive::Initiative)
    }

    /// Edits a new draft if the chair wants another voting method than the default.
    fn choose_method(&self, created: &Reply, mut body: Value) {
        let draft = &created.body;
        let is_paper_only = !self.setting.has_phones();
        let ballot = self.setting.ballot.name();
        let is_as_wanted = (draft["paper_only"] == true) == is_paper_only
            && draft["ballot"].as_str().unwrap_or("secret") == ballot;
        if !created.is_ok() || is_as_wanted {
            return;
        }

        body["paper_only"] = is_paper_only.into();
        body["ballot"] = ballot.into();
        let path = self.community_path(&format!("/polls/{}", text(&draft["id"])));
        self.client.request(Actor::Chair, "PUT", &path).version(&created.etag).json(&body).send();
    }

    /// Goes on with a new draft if the plan has another sequel.
    fn take_up(&mut self, created: Reply, motive: Motive) -> Option<()> {
        let id = text(&created.accepted()?["id"]).to_owned();
        self.client.forget_last_write();

        let sitting = self.list_sitting();
        let has_volunteer = self.world.list_volunteers().any(|one| !sitting.contains(&one));
        let position = self.ledger.polls.len();
        if self.setting.find_sequel(position) == Sequel::Drafted || !has_volunteer {
            return Some(());
        }

        self.ledger.polls.push(PollLedger { id, ..PollLedger::default() });
        self.world.rounds.push(Round { motive, ..Round::default() });
        self.trustees.clear();
        self.quirks.retain(|quirk| matches!(quirk, Quirk::Mistyped(_)));
        self.turns = 0;
        self.in_poll(position, Self::complete_team)
    }
}
