//! `yepiao demo`: a large community in the middle of its first election.
//!
//! [`preparation`] and [`voting_period`] tell its story up to today. The other modules supply the
//! people and dates, and fill the screens that an election leaves empty.

mod business;
mod companies;
mod days;
mod deliveries;
mod neighbour;
mod preparation;
mod registrations;
mod roll;
mod show;
mod turnout;
mod voting_period;

use std::io::IsTerminal as _;
use std::sync::Arc;

use yepiao_election::serial::Serial;
use yepiao_server::signals::OnHangUp;
use yepiao_server::{Job, JobFailure, Keys, Service, SpareSlip, Tour};

use super::host::address::Address;
use super::host::folder::{DemoPhase, Folder, State};
use super::host::{Host, IDLE_INTERVAL};
use super::script::narration::Narration;
use super::script::slips::Slip;
use super::script::staff::{self, HUGUANG, STAFF};
use super::script::stage::Stage;
use super::script::{self, Milestone, result};
use crate::cli::prelude::*;
use crate::cli::unix_seconds;

/// The level of detail in the demo's output.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Output {
    /// A progress bar and then one screen, for a person at a terminal.
    Brief,
    /// Every step, account and address. Scripts read this.
    Full,
}

/// A running demo.
struct Demo {
    host: Host,
    output: Output,
    folder: Folder,
    state: State,
    tour: Arc<Tour>,
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let path = matches.get_one::<PathBuf>("data").cloned().unwrap_or_default();
    let (folder, saved) = Folder::take(&path, lang)?;
    let address = Address::choose(matches, saved.as_ref().map(|state| state.port), lang)?;
    let exits_after_count =
        matches.get_one::<String>("until").is_some_and(|until| until == "counted");
    let is_brief = std::io::stdout().is_terminal() && !exits_after_count;
    let output = if is_brief { Output::Brief } else { Output::Full };

    if let Some(warning) = address.warning(lang) {
        print_error(&warning);
    }
    if output == Output::Full {
        print(&show::introduction((!exits_after_count).then_some(&address.origin), lang), lang)?;
    }

    let state = match saved {
        Some(state) => state,
        None => State::new(address.listen.port(), staff::generate_password(lang)?),
    };
    let host = Host::new(address, OnHangUp::Default, lang)?;
    let mut demo = Demo { host, output, folder, state, tour: Arc::default() };

    let done = demo.begin().and_then(|()| {
        if exits_after_count { demo.count_and_print_result() } else { demo.serve() }
    });
    let stopped = demo.host.stop();
    // If both failed, report the demo's error rather than the shutdown's.
    done.and(stopped).map(|()| Exit::Good)
}

impl Demo {
    /// Starts the service with the saved community, or creates one if there is none.
    fn begin(&mut self) -> Result<(), CommandError> {
        if self.state.reached != DemoPhase::Making {
            self.update_links()?;
            self.update_tour();
            return self.host.start(self.open()?);
        }

        let mut stage = self.host.stage(self.host.lang);
        stage.narration = match self.output {
            Output::Brief => Narration::show_progress(stage.lang),
            Output::Full => Narration::Print,
        };

        // Show a waiting page to visitors who arrive before setup has finished.
        self.tour.request_job(Job::Restart);
        self.make(stage)?;
        self.tour.finish_job(Job::Restart, None);
        Ok(())
    }

    /// Points the saved slips at this run's address, which may differ from the last one's.
    fn update_links(&mut self) -> Result<(), CommandError> {
        let origin = &self.host.address.origin;
        let slips: Vec<_> = self.folder.slips().iter().map(|slip| slip.at(origin)).collect();
        self.folder.save_slips(&slips)?;

        self.state.slip = self.state.slip.at(origin);
        self.folder.save_state(&self.state)
    }

    fn open(&self) -> Result<Service, CommandError> {
        Ok(self.host.open(&self.folder, Keys::Demo)?.with_tour(self.tour.clone()))
    }

    /// Replaces the folder's data with a new community in which voting is under way. This also
    /// restarts the service, because its clock cannot go backwards.
    fn make(&mut self, mut stage: Stage) -> Result<(), CommandError> {
        let now = i64::try_from(unix_seconds(stage.lang)?).unwrap_or(0).saturating_mul(1000);
        let days = days::plan(now)
            .ok_or_else(|| stage.error(["规则里没有节假日", "the rule set lists no holidays"]))?;

        self.host.stop()?;
        self.state = State::new(self.state.port, self.state.password.clone());
        self.folder.save_state(&self.state)?;
        self.folder.clear();
        self.folder.set_clock(days.roll)?;
        let invitation = self.host.start_empty(self.open()?)?;

        staff::set_up(&mut stage, &invitation, &HUGUANG, &STAFF, &self.state.password)?;
        preparation::run(&mut stage, &days)?;
        let slips = voting_period::run(&stage, &days, &mut self.state.trustees)?;
        add_scenery(&stage, &self.state.password)?;

        self.folder.save_slips(&slips)?;
        self.state.slip = with_phones(slips).next().unwrap_or_default();
        self.state.community = format!("api/v1/communities/{}", stage.community);
        self.state.poll = stage.poll;
        self.state.reached = DemoPhase::Open;
        self.folder.save_state(&self.state)?;
        self.update_tour();
        Ok(())
    }

    /// Passes the current poll and spare slips to the guided tour.
    fn update_tour(&self) {
        let to_spare = |slip: Slip| {
            Some(SpareSlip {
                serial: Serial::parse(&slip.serial).ok()?,
                link: slip.path().to_owned(),
                room: slip.room,
            })
        };
        let spares = with_phones(self.folder.slips())
            .filter(|slip| slip.serial != self.state.slip.serial)
            .filter_map(to_spare);

        self.tour.set_poll(self.state.community_id(), &self.state.poll, spares.collect());
    }

    /// Builds a stage for the saved poll.
    fn stage(&self, lang: Language) -> Stage {
        let mut stage = self.host.stage(lang);
        stage.community = self.state.community_id().to_owned();
        stage.poll.clone_from(&self.state.poll);
        stage
    }

    /// Advances the poll until its result is published, and saves the record in the folder.
    fn count(&mut self, stage: &Stage) -> Result<(), CommandError> {
        script::run_to(stage, Milestone::Published, &mut self.state.trustees)?;

        self.folder.write("record.zip", &result::download_record(stage)?)?;
        self.state.reached = DemoPhase::Counted;
        self.folder.save_state(&self.state)
    }

    fn count_and_print_result(&mut self) -> Result<(), CommandError> {
        let mut stage = self.stage(self.host.lang);
        stage.narration = Narration::Print;

        self.count(&stage)?;
        print(&show::counted(&stage, &self.folder)?, stage.lang)
    }

    /// Prints the demo's addresses, accounts and things to try.
    fn print_overview(&self) -> Result<(), CommandError> {
        let lang = self.host.lang;
        let text = match self.output {
            Output::Brief => show::summary(&self.host, &self.state),
            Output::Full => show::all(&self.host, &self.stage(lang), &self.folder, &self.state)?,
        };

        print(&text, lang)
    }

    /// Runs the jobs that visitors request until a signal stops the service.
    fn serve(&mut self) -> Result<(), CommandError> {
        self.print_overview()?;
        while self.host.is_serving() {
            if let Some(job) = self.tour.job() {
                let failed = self.try_twice(job);
                if let (Some(JobFailure { zh, en }), false) = (&failed, self.host.is_serving()) {
                    return Err(CommandError(self.host.lang.select([zh, en]).clone()));
                }
                self.tour.finish_job(job, failed);
            }
            std::thread::sleep(IDLE_INTERVAL);
        }
        Ok(())
    }

    /// Tries a job twice, because a visitor's action can interfere with it. Each attempt uses a
    /// different language, which gives the error message in both.
    fn try_twice(&mut self, job: Job) -> Option<JobFailure> {
        let CommandError(zh) = self.run_job(job, Language::Chinese).err()?;
        if self.host.is_interrupted() {
            return None;
        }

        let CommandError(en) = self.run_job(job, Language::English).err()?;
        (!self.host.is_interrupted()).then_some(JobFailure { zh, en })
    }

    fn run_job(&mut self, job: Job, lang: Language) -> Result<(), CommandError> {
        let stage = self.stage(lang);

        match job {
            Job::Close => script::run_to(&stage, Milestone::Closed, &mut self.state.trustees),
            Job::Count => self.count(&stage),
            // A restart invalidates the slip and links that were printed earlier.
            Job::Restart => self.make(stage).and_then(|()| self.print_overview()),
        }
    }
}

/// Adds what a community does besides voting.
fn add_scenery(stage: &Stage, password: &str) -> Result<(), CommandError> {
    business::fill_page(stage)?;
    registrations::fill_queue(stage)?;
    stage.report([
        "小区主页上有了账目、一次意见调查和一件办结的事。",
        "Added accounts, a survey and an answered issue to the community's page.",
    ])?;

    let next_door = neighbour::set_up_community(stage, password)?;
    business::fill_neighbour_page(&next_door)?;
    business::create_subdistrict_office(stage, &next_door)?;
    stage.report([
        "隔壁的南湖示范小区已经有业委会，还有一次记名表决、一份草案和一份联名。",
        "Added a community next door, with a committee, a recorded vote, a draft and a petition.",
    ])
}

/// The slips that a visitor can use without staff help: those of individuals with their own phone
/// number.
fn with_phones(slips: Vec<Slip>) -> impl Iterator<Item = Slip> {
    let phones = roll::phones();
    slips.into_iter().filter(move |slip| slip.is_personal() && phones.contains_key(&slip.room))
}
