//! Carries out the visitor's orders, and lets the neighbours vote in between.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde_json::{Value, json};
use yepiao_assembly::course::Phase;
use yepiao_election::time::DAY_MS;
use yepiao_server::state::guide::Order;

use super::neighbours::{Neighbours, hand_over};
use super::report::{ElectionReport, Position, Report};
use super::reviews::{self, Review};
use super::roll::{Owner, Roll, one_per_household};
use super::visit::{Election, OwnSlip, RollChoice, Turnout, Visit};
use super::{registration, sample, setup};
use crate::cli::demo::host::Host;
use crate::cli::demo::script::api::{flag, list, text};
use crate::cli::demo::script::nominations::{self, Form};
use crate::cli::demo::script::slips::{self, Slip};
use crate::cli::demo::script::staff::{self, Community};
use crate::cli::demo::script::stage::Stage;
use crate::cli::demo::script::trustees::Trustee;
use crate::cli::demo::script::{self, Milestone, notices, objections, roll};
use crate::cli::prelude::*;

const TAKEN_OVER: Text = [
    "您在工作台里改动了这次选举，试用没法再替您往下办。请在工作台接着办，或者重新开始。",
    "You have changed this election in the staff console, so the tour cannot take it further. \
     Continue there, or start over.",
];

pub(super) struct Director<'a> {
    visit: Arc<Visit>,
    host: &'a Host,
    /// The link with which the operator creates the first account.
    invitation: String,
    /// The language of names and titles, which is fixed when the election is created.
    content: Language,
    /// The owners from whom rivals are picked.
    owners: Vec<Owner>,
    trustees: Vec<Trustee>,
    neighbours: Option<Neighbours>,
}

impl<'a> Director<'a> {
    pub(super) const fn new(visit: Arc<Visit>, host: &'a Host, invitation: String) -> Self {
        Self {
            visit,
            host,
            invitation,
            content: Language::Chinese,
            owners: Vec::new(),
            trustees: Vec::new(),
            neighbours: None,
        }
    }

    pub(super) fn visit(&self) -> &Visit {
        &self.visit
    }

    /// Does one piece of work. Returns false if there was none.
    pub(super) fn work(&mut self) -> bool {
        let order = self.visit.state().order;
        if let Some((order, lang)) = order {
            let outcome = self.obey(order, lang);

            let mut state = self.visit.state();
            state.failure = outcome.err().map(|CommandError(reason)| reason);
            state.order = None;
            return true;
        }

        if !self.are_neighbours_voting() {
            return false;
        }
        self.let_neighbours_vote(&self.build_stage(self.content));
        true
    }

    fn obey(&mut self, order: Order, lang: Language) -> Result<(), CommandError> {
        let roll = self.visit.state().roll.clone();

        match (order, roll) {
            (Order::Sample, _) => {
                self.begin(lang, &sample::build_roll(lang), 0, &setup::SAMPLE_COMMUNITY)
            }
            (Order::Own { owner }, RollChoice::Own(upload)) => {
                self.begin(lang, &upload.roll, owner, &setup::OWN_COMMUNITY)
            }
            _ => self.advance(&self.build_stage(lang)),
        }
    }

    fn build_stage(&self, lang: Language) -> Stage {
        let mut stage = self.host.stage(lang);
        stage.content = self.content;

        if let Some(election) = self.visit.election() {
            stage.community = election.community;
            stage.poll = election.poll;
        }
        stage
    }

    /// Sets up the election. `visitor` is her index in the roll's owners.
    fn begin(
        &mut self,
        lang: Language,
        roll: &Roll,
        visitor: usize,
        community: &Community,
    ) -> Result<(), CommandError> {
        // `Visit::order` has checked the index.
        let Some(suggested_owner) = roll.owners.get(visitor) else { return Ok(()) };
        self.content = lang;
        self.owners.clone_from(&roll.owners);

        let mut stage = self.build_stage(lang);
        setup::run(&mut stage, &self.invitation, community, roll)?;

        self.visit.state().election = Some(Election {
            community: stage.community,
            poll: stage.poll,
            suggested_owner: suggested_owner.clone(),
            rivals: BTreeSet::new(),
            has_all_rivals: false,
            reviewed: BTreeSet::new(),
            slip: None,
            neighbours: Turnout::default(),
        });
        Ok(())
    }

    /// Does whatever the simulated people have to do before the visitor's next step.
    fn advance(&mut self, stage: &Stage) -> Result<(), CommandError> {
        // The visitor may have removed them in the staff console.
        staff::reinstate(stage, [&stage.chair])?;
        staff::reinstate(stage, stage.reviewers.iter().chain(&stage.tellers))?;

        let (position, election) = fetch_report(stage)?;
        match position {
            Position::Registered => {
                script::run_to(stage, Milestone::Nominating, &mut self.trustees)?;
                registration::register(stage, &election.visitor)
            }
            Position::Nominated => self.handle_nominations(stage, &election.visitor),
            Position::Drawing => reviews::finish_draw(stage),
            Position::Published => self.open_voting(stage, &election.visitor),
            Position::Vote => self.renew_slip(stage),
            Position::Voted => self.count(stage),
            _ => Ok(()),
        }
    }

    fn handle_nominations(&self, stage: &Stage, visitor: &Owner) -> Result<(), CommandError> {
        let Some(Election { rivals, has_all_rivals, .. }) = self.visit.election() else {
            return Ok(());
        };
        registration::register(stage, visitor)?;

        let mut outcomes = Vec::new();
        for (id, _) in reviews::list_in_review(stage)? {
            if has_all_rivals || !rivals.contains(&id) {
                outcomes.push(reviews::review_for_visitor(stage, &id)?);
            }
        }
        reviews::confirm_namesakes(stage)?;

        let reviewed = reviews::list_in_review(stage)?;
        self.visit.update_election(|election| election.reviewed.extend(reviewed));

        if has_all_rivals {
            return Ok(());
        }

        // She can still send another form, so the nomination period goes on.
        if outcomes.contains(&Review::Returned) && fetch_report(stage)?.1.nominee.is_none() {
            return Err(stage.error(reviews::NOT_ON_ROLL));
        }

        self.add_rivals(stage, &fetch_report(stage)?.1.visitor)?;
        nominations::skip_period(stage)?;
        self.visit.update_election(|election| election.has_all_rivals = true);
        Ok(())
    }

    fn add_rivals(&self, stage: &Stage, visitor: &Owner) -> Result<(), CommandError> {
        let is_sample = matches!(self.visit.state().roll, RollChoice::Sample);
        let list_rivals = || self.visit.election().map_or_default(|it| it.rivals);

        let mut refusal = None;
        for owner in one_per_household(std::iter::once(visitor).chain(&self.owners)).skip(1) {
            if list_rivals().len() >= setup::RIVAL_COUNT {
                break;
            }

            // Only the sample's rivals have a portrait and a career.
            let rival = sample::find_rival(&owner.unit).filter(|_| is_sample);
            let form =
                rival.map_or_else(|| Form::placeholder(stage), |it| it.fill_form(stage.content));

            // The visitor may have taken this owner off the roll, and the next one will do.
            match nominations::enter(stage, &json!(owner.unit), &owner.name, &form) {
                Ok(id) => self.visit.update_election(|election| election.rivals.extend(id)),
                Err(error) => refusal = Some(error),
            }
        }

        let rivals = list_rivals();
        if let Some(error) = refusal.filter(|_| rivals.len() < setup::SEATS) {
            return Err(error);
        }

        nominations::review(stage, &json!({ "verdict": "accept" }), |id| rivals.contains(id))?;
        Ok(())
    }

    fn open_voting(&mut self, stage: &Stage, visitor: &Owner) -> Result<(), CommandError> {
        let published_at = stage.now()?;

        if stage.fetch_phase()? == Phase::CandidatesPublished {
            registration::register(stage, visitor)?;

            // Any loose end that she has left would block the announcement.
            roll::resolve_overlaps(stage)?;
            objections::answer_all(stage)?;
            reviews::reopen_unfinished(stage)?;
        }
        script::run_to(stage, Milestone::Open, &mut self.trustees)?;
        notices::post(stage, &notices::COUNTING)?;
        tick_duties(stage)?;

        let (_, report) = fetch_report(stage)?;
        let (own, others): (Vec<Slip>, Vec<Slip>) = slips::print(stage, None)?
            .into_iter()
            .partition(|slip| Some(slip.number) == report.voter);
        let own = own.first().ok_or_else(|| stage.error(TAKEN_OVER))?;

        hand_over(stage, own)?;
        let neighbours = Neighbours::new(stage, own, others, report.nominee.as_deref())?;
        let slip = OwnSlip {
            number: own.number,
            room: own.room.clone(),
            url: own.link.clone(),
            days_later: stage.now()?.saturating_sub(published_at).div_euclid(DAY_MS),
        };

        self.visit.update_election(|election| {
            election.slip = Some(slip);
            election.neighbours = neighbours.turnout;
        });
        self.neighbours = Some(neighbours);
        Ok(())
    }

    /// Prints the visitor's slip again, because she may have replaced it in the staff console.
    fn renew_slip(&self, stage: &Stage) -> Result<(), CommandError> {
        let number = fetch_report(stage)?.1.voter;
        let link = slips::print(stage, number)?.into_iter().next().map(|slip| slip.link);

        self.visit.update_election(|election| {
            if let (Some(slip), Some(link)) = (&mut election.slip, link) {
                slip.url = link;
            }
        });
        Ok(())
    }

    fn are_neighbours_voting(&self) -> bool {
        self.neighbours.as_ref().is_some_and(|neighbours| !neighbours.is_done())
    }

    fn let_neighbours_vote(&mut self, stage: &Stage) {
        let Some(neighbours) = &mut self.neighbours else { return };

        neighbours.work(stage);
        self.visit.update_election(|election| election.neighbours = neighbours.turnout);
    }

    fn count(&mut self, stage: &Stage) -> Result<(), CommandError> {
        // The visitor may have moved the clock past the end of voting.
        while self.are_neighbours_voting() && stage.fetch_phase()? == Phase::Open {
            if self.visit.wants_restart() {
                return Ok(());
            }
            self.let_neighbours_vote(stage);
        }

        self.neighbours = None;
        script::run_to(stage, Milestone::Published, &mut self.trustees)
    }
}

/// Marks the committee's other duties as done, because they fell due in the skipped weeks.
fn tick_duties(stage: &Stage) -> Result<(), CommandError> {
    let chair = &stage.chair;
    let today = chair.get(&stage.in_community("tasks"))?;

    for task in list(&today, "tasks").iter().filter(|task| flag(task, "mine")) {
        let Some(duty) = task.get("tickable_duty").and_then(Value::as_str) else { continue };
        let path = stage.in_community(&format!("duties/{duty}/{}/tick", text(task, "subject")));
        chair.request("PUT", &path, "", None)?;
    }

    Ok(())
}

/// Asks the service, so that the director and the pages always agree on where the visitor is.
fn fetch_report(stage: &Stage) -> Result<(Position, ElectionReport), CommandError> {
    let report: Report = serde_json::from_str(&stage.client.get("api/tour")?)
        .map_err(|error| CommandError(format!("api/tour: {error}")))?;
    let election = report.election.ok_or_else(|| stage.error(TAKEN_OVER))?;

    Ok((report.position, election))
}
