//! `yepiao tour`: the visitor holds one election on the real screens, from registration to
//! verification. The tour plays everyone else through the API, and skips the waiting periods.
//!
//! The visitor may upload a real roll. The secrets therefore exist only in memory, the database is
//! deleted on exit, and [`access`] keeps other devices out.

mod access;
mod director;
mod neighbours;
mod paperwork;
mod report;
mod roll;
mod sample;
mod scratch;
mod setup;
mod upload;
mod visit;

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;

use access::Access;
use clap::{Arg, ArgAction, ArgMatches, Command, value_parser};
use director::Director;
use rand_core::Rng as _;
use scratch::Scratch;
use visit::Visit;
use yepiao_election::language::Language;
use yepiao_flows::base::secrets;
use yepiao_flows::voting::convening::log::continuity::Replication;
use yepiao_server::signals::OnHangUp;
use yepiao_server::{Keys, Service, Settings};

use super::address::{self, Address};
use super::host::Host;
use super::{JOB_CHECK_INTERVAL, empty, show};
use crate::cli::client::Client;
use crate::cli::service::describe_start_fault;
use crate::cli::terminal::{pad, print, wrap_prose};
use crate::cli::{CommandError, Exit, random, version};
use crate::pages::PAGES;

pub(in crate::cli) fn command(lang: Language) -> Command {
    let port = Arg::new("port").long("port").value_name("N").value_parser(value_parser!(u16));
    let listen = Arg::new("listen")
        .long("listen")
        .value_name("IP:PORT")
        .num_args(0..=1)
        .value_parser(value_parser!(SocketAddr));
    // The laptop's menu uses this. The tour prints only its address, and ends with its input.
    let attached = Arg::new("attached").long("attached").action(ArgAction::SetTrue).hide(true);

    Command::new("tour")
        .about(lang.pick(
            "试办一次业委会选举，可以用自己的名册",
            "try a whole election, with sample flats or your own spreadsheet",
        ))
        .long_about(lang.pick(
            "试办一次业委会选举：登记、报名、公布候选人、扫码投票、核验。可以用示例，也可以用自己的名册。\n\
             其他人都是模拟的，结果不作数。停止后数据随即删除。",
            "Leads you through one election: register, nominate yourself, publish the candidates, \
             vote and verify. Use the sample flats or your own spreadsheet.\n\
             Everyone else is simulated, so the result does not count. The data is deleted when \
             you stop the tour.",
        ))
        .arg(port.help(lang.pick(
            "端口，默认 8080；0 表示任选一个",
            "the port (default 8080); 0 picks a free one",
        )))
        .arg(listen.help(lang.pick(
            "让同一个 Wi-Fi 里的手机也能打开；不写地址就自动找",
            "let phones on the same Wi-Fi join; without a value, the tour finds its address",
        )))
        .arg(address::public_url_argument(lang))
        .arg(attached)
}

pub(in crate::cli) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let address = choose_address(matches, lang)?;
    let access = Access::new(&address, matches.contains_id("public-url"));
    let is_attached = matches.get_flag("attached");

    let host = Host::new(OnHangUp::Stop, lang)?;
    if is_attached {
        stop_at_end_of_input(host.clone());
    }

    let scratch = Scratch::create(lang)?;
    let tour = Tour { address, access, host, scratch, lang };
    let outcome = tour.serve(is_attached);

    let was_interrupted = tour.host.is_interrupted();
    let stopped = tour.host.stop();
    tour.scratch.delete(lang)?;

    if was_interrupted { Ok(Exit::Good) } else { outcome.and(stopped).map(|()| Exit::Good) }
}

fn choose_address(matches: &ArgMatches, lang: Language) -> Result<Address, CommandError> {
    let port = matches.get_one::<u16>("port").copied();
    let public_url = matches.get_one::<String>("public-url").cloned();

    let listen = match matches.get_one::<SocketAddr>("listen") {
        Some(wanted) => address::check_free(*wanted, lang)?,
        None if matches.contains_id("listen") => {
            let ip = address::find_network_address(lang)?;
            address::check_free(SocketAddr::new(ip, super::port(port, None, lang)?), lang)?
        }
        None => SocketAddr::from((Ipv4Addr::LOCALHOST, super::port(port, None, lang)?)),
    };

    Address::require(listen, public_url, lang)
}

fn stop_at_end_of_input(host: Host) {
    std::thread::spawn(move || {
        // A failed read also means that the parent has gone.
        drop(std::io::copy(&mut std::io::stdin(), &mut std::io::sink()));
        host.interrupt();
    });
}

struct Tour {
    address: Address,
    access: Access,
    host: Host,
    scratch: Scratch,
    /// The terminal's language.
    lang: Language,
}

impl Tour {
    /// Holds one election after another, until the user stops the tour.
    fn serve(&self, is_attached: bool) -> Result<(), CommandError> {
        let mut director = self.start()?;
        let welcome =
            if is_attached { format!("{}/\n", self.address.origin) } else { self.format_welcome() };
        print(&welcome, self.lang)?;

        while self.host.is_serving() {
            if director.visit().wants_restart() {
                director = self.start()?;
            } else if !director.work() {
                std::thread::sleep(JOB_CHECK_INTERVAL);
            }
        }
        Ok(())
    }

    /// Starts a service with an empty database and new secrets.
    fn start(&self) -> Result<Director<'_>, CommandError> {
        let lang = self.lang;
        let folder = self.scratch.folder();

        self.host.stop()?;
        self.scratch.clear(lang)?;
        empty::set_clock(folder, lang)?;

        let mut rng = random(lang)?;
        let run_id = format!("{:016x}", rng.next_u64());
        let visit = Arc::new(Visit::new(run_id, self.access.clone()));
        let settings = Settings {
            keys: Keys::Text(secrets::generate(&mut rng, "tour", true)),
            signals: false,
            ..super::settings(folder, &self.address.origin)
        };

        let describe = |fault| describe_start_fault(&fault, lang);
        let service = Service::open(settings, Replication::Unknown, PAGES)
            .map_err(describe)?
            .with_version(version::label())
            .with_guide(visit.clone());
        let invitation = service.invite_operator().map_err(describe)?;
        self.host.start(service, self.address.listen)?;

        Ok(Director::new(visit, &self.address, invitation.to_string()))
    }

    fn format_welcome(&self) -> String {
        let lang = self.lang;
        let origin = &self.address.origin;
        let client = Client::direct(self.address.local_url(), lang);

        let ready = lang.pick(
            "准备好了，请试办一次业委会选举。结果不作数。",
            "The Yepiao tour is ready. Its result does not count as a real vote.",
        );
        let open = pad(lang.pick("在浏览器里打开", "Open in a browser"), 20);
        let reference = pad(lang.pick("REST 接口文档", "REST API docs"), 20);
        let phones = if self.address.is_shared {
            lang.pick(
                "用示例时，能连上这个网址的人都能操作。导入自己的名册后，别的设备只能扫码投票。",
                "With the sample, anyone who can reach this address can control the tour. After \
                 you upload a roll, other devices can only vote from the QR code.",
            )
        } else {
            lang.pick(
                "想用手机扫码：重新运行，加上 --listen。",
                "To use your phone, run it again with --listen.",
            )
        };
        let stop = lang
            .pick("按 Ctrl-C 停止，数据随即删除。", "Press Ctrl-C to stop and delete the data.");

        format!(
            "{ready}\n\n  {open}{origin}/\n  {reference}{origin}/api/docs\n\n{}{}{stop}\n",
            show::missing_pages(&client, lang),
            wrap_prose(phones),
        )
    }
}
