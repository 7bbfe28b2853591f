//! `yepiao demo`: runs a community's first election in one command.
//!
//! It starts the real service, and all staff, trustees and owners use it over HTTP, so the demo can
//! only show what the service really does. The differences are that the clock skips the waiting
//! periods and that one process generates all keys and credentials, which every response discloses.

mod address;
mod between;
mod companies;
mod count;
mod days;
mod deliveries;
mod empty;
mod folder;
mod host;
mod neighbour;
mod objections;
mod opening;
mod outbox;
mod paper;
mod paperwork;
mod people;
mod progress;
mod registrations;
mod roll;
mod show;
mod skip;
mod stage;
mod timeline;
pub(super) mod tour;
mod trustees;
mod turnout;
mod voting;
mod voting_period;

use std::io::IsTerminal as _;
use std::net::TcpListener;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use address::Address;
use chacha20::ChaCha20Rng;
use clap::{Arg, ArgMatches, Command, value_parser};
use folder::{DemoPhase, Folder, State};
use host::Host;
use people::{Person, STAFF};
use progress::Progress;
use rand_core::Rng as _;
use stage::Stage;
use yepiao_election::language::Language;
use yepiao_election::serial::Serial;
use yepiao_flows::voting::convening::log::continuity::Replication;
use yepiao_server::signals::OnHangUp;
use yepiao_server::{Job, JobFailure, Keys, Rates, Service, Settings, Sms, SpareSlip, Time, Tour};

use super::client::Client;
use super::service::describe_start_fault;
use super::terminal::{print, print_error};
use super::{CommandError, Exit, random};
use crate::pages::PAGES;

/// The default port.
const PORT: u16 = 8080;
/// The file that stores the clock's offset.
const CLOCK: &str = "clock";
/// How often to check for a job requested by a visitor.
const JOB_CHECK_INTERVAL: Duration = Duration::from_millis(50);
/// The demo sends requests much faster than real users.
const RELAXED_RATES: Rates = Rates { address: 1_000_000, attempts: 1_000_000, account: 1_000_000 };

pub(super) fn command(lang: Language) -> Command {
    Command::new("demo")
        .about(lang.pick("演示：一个正在投票的大小区，随便看", "explore a large sample community in the middle of a vote"))
        .long_about(lang.pick(
            "演示：一个小区的首次业主大会，从名册到结果，几百张加密选票。真实的服务，拨快的时钟；\n\
             所有密钥和投票资格码都由这一个程序生成，没有秘密，不能用于真实的表决。",
            "Runs a demo of a community's first election, from the roll to the result, with \
             hundreds of encrypted ballots. It runs the real service and skips the waiting \
             periods.\n\
             One program makes all keys and credentials, so nothing is secret: never use it for \
             a real vote.",
        ))
        .arg(
            Arg::new("data")
                .long("data")
                .value_name("DIR")
                .default_value("demo")
                .value_parser(value_parser!(PathBuf))
                .help(
                    lang.pick(
                        "演示的文件夹：新的、空的，或上次的演示",
                        "a new or empty folder, or an existing demo folder"
                    )
                ),
        )
        .arg(
            Arg::new("port")
                .long("port")
                .value_name("N")
                .value_parser(value_parser!(u16))
                .help(
                    lang.pick(
                        "端口，默认 8080；0 表示任选一个",
                        "the port (default 8080); 0 picks a free one"
                    )
                ),
        )
        .args(address::arguments(lang))
        .args(empty::options(lang))
        .arg(
            Arg::new("until")
                .long("until")
                .value_name("open|counted")
                .value_parser(["open", "counted"])
                .hide_possible_values(true)
                .default_value("open")
                .help(lang.pick(
                    "open：投票开始后一直运行；counted：直到开票，写出 record.zip 就结束",
                    "open: keeps running with voting open; counted: counts the votes, writes record.zip and exits",
                )),
        )
}

/// Chooses the port. An existing demo keeps its port, because its links point there.
fn port(given: Option<u16>, before: Option<&State>, lang: Language) -> Result<u16, CommandError> {
    let port = match (given, before.map(|state| state.port)) {
        (Some(given), Some(before)) if given != before => {
            let what = lang.pick(
                "这个演示的投票通知单指向另一个端口；请去掉 --port，或用 --data 另选文件夹。端口",
                "this demo's slips link to another port; omit --port, or choose another folder \
                 with --data. Original port",
            );
            return Err(CommandError(format!("{what}: {before}")));
        }
        (given, before) => before.or(given).unwrap_or(PORT),
    };

    // Check that the port is free before setup starts. The service binds it again later.
    let listener = TcpListener::bind(("127.0.0.1", port));
    let address = listener.and_then(|listener| listener.local_addr()).map_err(|error| {
        let what = lang.pick(
            "端口不能用，请用 --port 另选一个",
            "the port cannot be used; choose another with --port",
        );
        CommandError(format!("{port}: {what} ({error})"))
    })?;
    Ok(address.port())
}

fn settings(folder: &Folder, origin: &str) -> Settings {
    Settings {
        database: format!("sqlite:{}", folder.file(folder::DATABASE).display()),
        connections: 10,
        public_url: origin.to_owned(),
        keys: Keys::Demo,
        time: Time::Demo(folder.file(CLOCK)),
        holidays: None,
        proxies: 0,
        rates: RELAXED_RATES,
        sms: Sms { url: None, signature: "业票演示".into() },
        identity_url: None,
        workers: std::thread::available_parallelism().map_or(1, std::num::NonZero::get),
        signals: true,
    }
}

/// Generates a readable password that differs for each demo.
fn password(rng: &mut ChaCha20Rng) -> String {
    let letters = b"23456789abcdefghjkmnpqrstuvwxyz";
    let mut letter = || {
        letters
            .get(usize::from(rng.next_u32().to_le_bytes()[0] % 31))
            .map_or('x', |letter| char::from(*letter))
    };
    let groups: Vec<String> = (0..3).map(|_| (0..4).map(|_| letter()).collect()).collect();
    groups.join("-")
}

/// The level of detail in the demo's output.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Output {
    /// A progress bar and then one screen, for a person at a terminal.
    Brief,
    /// Every event, account and address. Scripts read this.
    Full,
}

/// A running demo.
struct Demo {
    address: Address,
    output: Output,
    folder: Folder,
    state: State,
    tour: Arc<Tour>,
    host: Host,
    /// The terminal's language.
    lang: Language,
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    if matches.get_flag("empty") {
        return empty::run(matches, lang);
    }

    let path = matches.get_one::<PathBuf>("data").cloned().unwrap_or_default();
    let mut rng = random(lang)?;
    let (folder, before) = Folder::take(&path, lang)?;
    let address = Address::choose(matches, before.as_ref(), lang)?;
    let exits_after_count =
        matches.get_one::<String>("until").is_some_and(|until| until == "counted");
    let output = if std::io::stdout().is_terminal() && !exits_after_count {
        Output::Brief
    } else {
        Output::Full
    };

    if let Some(warning) = address.warning(lang) {
        print_error(&warning);
    }
    if output == Output::Full {
        print(&show::introduction((!exits_after_count).then_some(&address.origin), lang), lang)?;
    }

    let state = before.unwrap_or_else(|| State::new(address.listen.port(), password(&mut rng)));
    let host = Host::new(OnHangUp::Default, lang)?;
    let mut demo = Demo { address, output, folder, state, tour: Arc::default(), host, lang };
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
            return self.host.start(self.open()?, self.address.listen);
        }

        // Show a waiting page to visitors who arrive before setup has finished.
        self.tour.request_job(Job::Restart);
        self.make(self.lang, true)?;
        self.tour.finish_job(Job::Restart, None);
        Ok(())
    }

    /// Points the saved slips at this run's address, which may differ from the last one's.
    fn update_links(&mut self) -> Result<(), CommandError> {
        let origin = &self.address.origin;
        let slips: Vec<_> = self.folder.slips().iter().map(|slip| slip.at(origin)).collect();
        self.folder.save_slips(&slips)?;

        self.state.slip = self.state.slip.at(origin);
        self.folder.save_state(&self.state)
    }

    fn client(&self, lang: Language) -> Client {
        Client::direct(self.address.local_url(), lang)
    }

    fn open(&self) -> Result<Service, CommandError> {
        let settings = Settings { signals: false, ..settings(&self.folder, &self.address.origin) };
        let service = Service::open(settings, Replication::Unknown, PAGES)
            .map_err(|fault| describe_start_fault(&fault, self.lang))?;
        let service = service.with_version(super::version::label());
        Ok(service.with_tour(self.tour.clone()))
    }

    /// Replaces the folder's data with a new community in which voting is under way. This also
    /// restarts the service, because its clock cannot go backwards.
    fn make(&mut self, lang: Language, reports_events: bool) -> Result<(), CommandError> {
        let now = i64::try_from(super::unix_seconds(lang)?).unwrap_or(0).saturating_mul(1000);
        let no_day =
            || CommandError(lang.pick("规则里没有节假日", "the rule set lists no holidays").into());
        let days = days::plan(now).ok_or_else(no_day)?;

        self.host.stop()?;
        self.state = State::new(self.state.port, self.state.password.clone());
        self.folder.save_state(&self.state)?;
        self.folder.clear();
        self.folder.write(CLOCK, format!("{}\n", days.roll.saturating_sub(now)).as_bytes())?;

        let service = self.open()?;
        let link = service.invite_operator().map_err(|fault| describe_start_fault(&fault, lang))?;
        self.host.start(service, self.address.listen)?;

        let client = self.client(lang);
        let mut stage = Stage::new(&client, lang, reports_events);
        if reports_events && self.output == Output::Brief {
            stage.progress = Some(Progress::start(lang));
        }

        timeline::set_up_community(&mut stage, &link, &self.state.password)?;
        timeline::run_until_announcement(&mut stage, &days)?;
        let (slips, trustees) =
            voting_period::hold_voting(&stage, &self.address.origin, &days, &mut random(lang)?)?;
        between::fill_page(&stage)?;
        registrations::fill_queue(&stage)?;

        let next_door = neighbour::set_up_community(&stage, &self.state.password)?;
        between::fill_neighbour_page(&stage, &next_door)?;

        self.folder.save_slips(&slips)?;
        self.state.slip = voting_period::with_phones(slips).next().unwrap_or_default();
        self.state.community = stage.community;
        self.state.poll = stage.poll;
        self.state.trustees = trustees;
        self.state.reached = DemoPhase::Open;
        self.folder.save_state(&self.state)?;
        self.update_tour();
        Ok(())
    }

    /// Passes the current poll and spare slips to the guided tour.
    fn update_tour(&self) {
        let spare = |slip: folder::Slip| {
            Some(SpareSlip {
                serial: Serial::parse(&slip.serial).ok()?,
                link: slip.path().to_owned(),
                room: slip.room,
            })
        };
        let State { community, poll, slip: printed, .. } = &self.state;
        let slips = voting_period::with_phones(self.folder.slips());

        self.tour.set_poll(
            community.rsplit('/').next().unwrap_or_default(),
            poll,
            slips.filter(|slip| slip.serial != printed.serial).filter_map(spare).collect(),
        );
    }

    /// Builds a stage for staff whose accounts already exist.
    fn stage<'c>(&self, client: &'c Client, lang: Language, reports_events: bool) -> Stage<'c> {
        let mut stage = Stage::new(client, lang, reports_events);
        stage.people = STAFF.iter().map(|office| Person::new(client, office)).collect();
        stage.community.clone_from(&self.state.community);
        stage.poll.clone_from(&self.state.poll);
        stage
    }

    /// Advances the poll until its result is published, and saves the record in the folder.
    fn count(&mut self, stage: &Stage<'_>) -> Result<(), CommandError> {
        count::count(stage, &mut self.state.trustees, &mut random(stage.lang)?)?;
        self.folder.write("record.zip", &count::record(stage)?)?;
        self.state.reached = DemoPhase::Counted;
        self.folder.save_state(&self.state)
    }

    fn count_and_print_result(&mut self) -> Result<(), CommandError> {
        let client = self.client(self.lang);
        let stage = self.stage(&client, self.lang, true);
        self.count(&stage)?;
        print(&show::counted(&count::sentences(&stage)?, &self.folder, self.lang), self.lang)
    }

    /// Prints the demo's addresses, accounts and things to try.
    fn print_overview(&self) -> Result<(), CommandError> {
        let client = self.client(self.lang);
        let text = match self.output {
            Output::Brief => show::summary(&client, &self.address, &self.state, self.lang),
            Output::Full => {
                show::all(&client, &self.address.origin, &self.folder, &self.state, self.lang)?
            }
        };

        print(&text, self.lang)
    }

    /// Runs the jobs that visitors request until a signal stops the service.
    fn serve(&mut self) -> Result<(), CommandError> {
        self.print_overview()?;
        while self.host.is_serving() {
            if let Some(job) = self.tour.job() {
                let failed = self.try_twice(job);
                if let (Some(JobFailure { zh, en }), false) = (&failed, self.host.is_serving()) {
                    return Err(CommandError(
                        if self.lang == Language::Chinese { zh } else { en }.clone(),
                    ));
                }
                self.tour.finish_job(job, failed);
            }
            std::thread::sleep(JOB_CHECK_INTERVAL);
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
        let client = self.client(lang);
        let stage = self.stage(&client, lang, false);

        match job {
            Job::Close => count::close(&stage),
            Job::Count => self.count(&stage),
            // A restart invalidates the slip and links that were printed earlier.
            Job::Restart => self.make(lang, false).and_then(|()| self.print_overview()),
        }
    }
}
