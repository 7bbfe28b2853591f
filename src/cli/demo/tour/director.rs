//! Carries out the visitor's orders, and lets the neighbours vote in between.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde_json::json;
use yepiao_assembly::course::Phase;
use yepiao_election::language::{Language, Text};
use yepiao_election::time::DAY_MS;
use yepiao_server::state::guide::Order;
use yepiao_server::state::shortcut::{SkipRequest, SkipTarget};

use super::neighbours::Neighbours;
use super::paperwork::{self, Review};
use super::report::{ElectionReport, Position, Report};
use super::roll::{Owner, Roll, one_per_household};
use super::visit::{Election, OwnSlip, RollChoice, Turnout, Visit};
use super::{sample, setup};
use crate::cli::CommandError;
use crate::cli::client::Client;
use crate::cli::demo::address::Address;
use crate::cli::demo::folder::Trustee;
use crate::cli::demo::paperwork::{clear_obstacles, skip_nomination_period, tick_duties};
use crate::cli::demo::people::{Person, STAFF, list};
use crate::cli::demo::skip::Skip;
use crate::cli::demo::stage::Stage;
use crate::cli::demo::voting::{self, Slip};
use crate::cli::demo::{deliveries, timeline};

const TAKEN_OVER: Text = [
    "您在工作台里改动了这次选举，试用没法再替您往下办。请在工作台接着办，或者重新开始。",
    "You have changed this election in the staff console, so the tour cannot take it further. \
     Continue there, or start over.",
];

pub(super) struct Director<'a> {
    visit: Arc<Visit>,
    address: &'a Address,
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
    pub(super) const fn new(visit: Arc<Visit>, address: &'a Address, invitation: String) -> Self {
        Self {
            visit,
            address,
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
        let client = Client::direct(self.address.local_url(), self.content);
        let stage = self.build_stage(&client, self.content);
        self.let_neighbours_vote(&stage);
        true
    }

    fn obey(&mut self, order: Order, lang: Language) -> Result<(), CommandError> {
        let client = Client::direct(self.address.local_url(), lang);
        let roll = self.visit.state().roll.clone();

        match (order, roll) {
            (Order::Sample, _) => {
                self.begin(&client, lang, &sample::build_roll(lang), 0, &setup::SAMPLE_PLACE)
            }
            (Order::Own { owner }, RollChoice::Own(upload)) => {
                self.begin(&client, lang, &upload.roll, owner, &setup::OWN_PLACE)
            }
            _ => self.advance(&self.build_stage(&client, lang)),
        }
    }

    fn build_stage<'c>(&self, client: &'c Client, lang: Language) -> Stage<'c> {
        let mut stage = Stage::new(client, lang, false);
        stage.content = self.content;
        stage.people = STAFF.iter().map(|member| Person::new(client, member)).collect();

        if let Some(election) = self.visit.election() {
            stage.community = format!("api/v1/communities/{}", election.community);
            stage.poll = election.poll;
        }
        stage
    }

    fn skip_to(&mut self, stage: &Stage<'_>, to: SkipTarget) -> Result<(), CommandError> {
        let request = SkipRequest { to, poll: None, neighbours: false };
        Skip::new(stage, &self.address.local_url(), &request, &mut self.trustees).run().map(drop)
    }

    /// Sets up the election. `visitor` is her index in the roll's owners.
    fn begin(
        &mut self,
        client: &Client,
        lang: Language,
        roll: &Roll,
        visitor: usize,
        place: &setup::Place,
    ) -> Result<(), CommandError> {
        // `Visit::order` has checked the index.
        let Some(suggested_owner) = roll.owners.get(visitor) else { return Ok(()) };
        self.content = lang;
        self.owners.clone_from(&roll.owners);

        let mut stage = Stage::new(client, lang, false);
        stage.content = lang;
        setup::create_community(&mut stage, &self.invitation, place, &roll.owners)?;
        setup::import_roll(&stage, &roll.csv)?;
        setup::create_poll(&mut stage)?;
        self.skip_to(&stage, SkipTarget::Nominating)?;
        timeline::notice(&stage, "call_for_candidates", &[])?;

        self.visit.state().election = Some(Election {
            community: stage.community.rsplit('/').next().unwrap_or_default().to_owned(),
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
    fn advance(&mut self, stage: &Stage<'_>) -> Result<(), CommandError> {
        // The visitor may have removed them in the staff console.
        for role in ["chair", "member", "teller"] {
            stage.reinstate(role)?;
        }

        let (position, election) = fetch_report(stage)?;
        match position {
            Position::Registered => {
                self.skip_to(stage, SkipTarget::Nominating)?;
                paperwork::register(stage, &election.visitor)
            }
            Position::Nominated => self.handle_nominations(stage, &election.visitor),
            Position::Drawing => paperwork::finish_draw(stage),
            Position::Published => self.open_voting(stage, &election.visitor),
            Position::Vote => self.renew_slip(stage),
            Position::Voted => self.count(stage),
            _ => Ok(()),
        }
    }

    fn handle_nominations(&self, stage: &Stage<'_>, visitor: &Owner) -> Result<(), CommandError> {
        let Some(Election { rivals, has_all_rivals, .. }) = self.visit.election() else {
            return Ok(());
        };
        paperwork::register(stage, visitor)?;

        let mut reviews = Vec::new();
        for (id, _) in paperwork::list_in_review(stage)? {
            if has_all_rivals || !rivals.contains(&id) {
                reviews.push(paperwork::review_for_visitor(stage, &id)?);
            }
        }
        paperwork::confirm_namesakes(stage)?;

        let reviewed = paperwork::list_in_review(stage)?;
        self.visit.update_election(|election| election.reviewed.extend(reviewed));

        if has_all_rivals {
            return Ok(());
        }

        // She can still send another form, so the nomination period goes on.
        if reviews.contains(&Review::Returned) && fetch_report(stage)?.1.nominee.is_none() {
            return Err(fail(stage.lang, paperwork::NOT_ON_ROLL));
        }

        self.add_rivals(stage, &fetch_report(stage)?.1.visitor)?;
        skip_nomination_period(stage)?;
        self.visit.update_election(|election| election.has_all_rivals = true);
        Ok(())
    }

    fn add_rivals(&self, stage: &Stage<'_>, visitor: &Owner) -> Result<(), CommandError> {
        let is_sample = matches!(self.visit.state().roll, RollChoice::Sample);
        let list_rivals = || self.visit.election().map_or_default(|it| it.rivals);

        let mut refusal = None;
        for owner in one_per_household(std::iter::once(visitor).chain(&self.owners)).skip(1) {
            if list_rivals().len() >= setup::RIVAL_COUNT {
                break;
            }

            // The visitor may have taken this owner off the roll, and the next one will do.
            match paperwork::enter_rival(stage, owner, is_sample) {
                Ok(id) => self.visit.update_election(|election| election.rivals.extend(id)),
                Err(error) => refusal = Some(error),
            }
        }

        let rivals = list_rivals();
        if let Some(error) = refusal.filter(|_| rivals.len() < setup::SEATS) {
            return Err(error);
        }

        for (id, _) in paperwork::list_in_review(stage)? {
            if rivals.contains(&id) {
                paperwork::accept_rival(stage, &id)?;
            }
        }
        Ok(())
    }

    fn open_voting(&mut self, stage: &Stage<'_>, visitor: &Owner) -> Result<(), CommandError> {
        let published_at = stage.now()?;

        if stage.fetch_poll()?.1 == Phase::CandidatesPublished {
            paperwork::register(stage, visitor)?;
            clear_obstacles(stage)?;
        }
        self.skip_to(stage, SkipTarget::Open)?;
        if !timeline::has_notice(stage, "counting")? {
            timeline::announce_count(stage)?;
        }
        tick_duties(stage)?;

        let (_, report) = fetch_report(stage)?;
        let (own, others): (Vec<Slip>, Vec<Slip>) = voting::slips(stage)?
            .into_iter()
            .filter(|slip| !slip.link.is_empty())
            .partition(|slip| Some(slip.number) == report.voter);
        let own = own.first().ok_or_else(|| fail(stage.lang, TAKEN_OVER))?;

        deliveries::hand_over(stage, own)?;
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
    fn renew_slip(&self, stage: &Stage<'_>) -> Result<(), CommandError> {
        let number = fetch_report(stage)?.1.voter;
        let printed =
            stage.chair()?.post(&stage.path("slips/print"), &json!({ "number": number }))?;
        let link = list(&printed, "slips").first().map(|slip| Slip::of(slip).link);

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

    fn let_neighbours_vote(&mut self, stage: &Stage<'_>) {
        let Some(neighbours) = &mut self.neighbours else { return };

        neighbours.work(stage, &self.address.origin);
        self.visit.update_election(|election| election.neighbours = neighbours.turnout);
    }

    fn count(&mut self, stage: &Stage<'_>) -> Result<(), CommandError> {
        // The visitor may have moved the clock past the end of voting.
        while self.are_neighbours_voting() && stage.fetch_poll()?.1 == Phase::Open {
            if self.visit.wants_restart() {
                return Ok(());
            }
            self.let_neighbours_vote(stage);
        }

        self.neighbours = None;
        self.skip_to(stage, SkipTarget::Published)
    }
}

fn fail(lang: Language, reason: Text) -> CommandError {
    CommandError(lang.select(reason).to_owned())
}

/// Asks the service, so that the director and the pages always agree on where the visitor is.
fn fetch_report(stage: &Stage<'_>) -> Result<(Position, ElectionReport), CommandError> {
    let report: Report = serde_json::from_str(&stage.client.get("api/tour")?)
        .map_err(|error| CommandError(format!("api/tour: {error}")))?;
    let election = report.election.ok_or_else(|| fail(stage.lang, TAKEN_OVER))?;

    Ok((report.position, election))
}
