//! `yepiao tour`: the visitor holds one election on the real screens, from registration to
//! verification. The tour plays everyone else through the API, and skips the waiting periods.
//!
//! The visitor may upload a real roll. The secrets therefore exist only in memory, the database is
//! deleted on exit, and [`access`] keeps other devices out.

mod access;
mod director;
mod neighbours;
mod registration;
mod report;
mod reviews;
mod roll;
mod sample;
mod scratch;
mod setup;
mod upload;
mod visit;

use std::net::SocketAddr;
use std::sync::Arc;

use access::Access;
use clap::value_parser;
use director::Director;
use rand_core::Rng as _;
use scratch::Scratch;
use visit::Visit;
use yepiao_flows::base::secrets;
use yepiao_server::Keys;
use yepiao_server::signals::OnHangUp;

use super::host::address::{self, Address};
use super::host::{EARLY_START_MS, Host, IDLE_INTERVAL};
use crate::cli::prelude::*;
use crate::cli::random;
use crate::cli::terminal::{pad, wrap_prose};

pub(in crate::cli) fn command(lang: Language) -> Command {
    let listen =
        option("listen", "IP:PORT").num_args(0..=1).value_parser(value_parser!(SocketAddr));
    // The laptop's menu uses this. The tour prints only its address, and ends with its input.
    let attached = flag("attached").hide(true);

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
        .arg(address::port_argument(lang))
        .arg(listen.help(lang.pick(
            "让同一个 Wi-Fi 里的手机也能打开；不写地址就自动找",
            "let phones on the same Wi-Fi join; without a value, the tour finds its address",
        )))
        .arg(address::public_url_argument(lang))
        .arg(attached)
}

pub(in crate::cli) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let address = Address::choose(matches, None, lang)?;
    let access = Access::new(&address, matches.contains_id("public-url"));
    let is_attached = matches.get_flag("attached");

    let host = Host::new(address, OnHangUp::Stop, lang)?;
    if is_attached {
        stop_at_end_of_input(host.clone());
    }

    let scratch = Scratch::create(lang)?;
    let tour = Tour { access, host, scratch };
    let outcome = tour.serve(is_attached);

    let was_interrupted = tour.host.is_interrupted();
    let stopped = tour.host.stop();
    tour.scratch.delete(lang)?;

    if was_interrupted { Ok(Exit::Good) } else { outcome.and(stopped).map(|()| Exit::Good) }
}

fn stop_at_end_of_input(host: Host) {
    std::thread::spawn(move || {
        // A failed read also means that the parent has gone.
        drop(std::io::copy(&mut std::io::stdin(), &mut std::io::sink()));
        host.interrupt();
    });
}

struct Tour {
    access: Access,
    host: Host,
    scratch: Scratch,
}

impl Tour {
    /// Holds one election after another, until the user stops the tour.
    fn serve(&self, is_attached: bool) -> Result<(), CommandError> {
        let mut director = self.start()?;
        let welcome = if is_attached {
            format!("{}/\n", self.host.address.origin)
        } else {
            self.format_welcome()
        };
        print(&welcome, self.host.lang)?;

        while self.host.is_serving() {
            if director.visit().wants_restart() {
                director = self.start()?;
            } else if !director.work() {
                std::thread::sleep(IDLE_INTERVAL);
            }
        }
        Ok(())
    }

    /// Starts a service with an empty database and new secrets.
    fn start(&self) -> Result<Director<'_>, CommandError> {
        let lang = self.host.lang;
        let folder = self.scratch.folder();

        self.host.stop()?;
        self.scratch.clear(lang)?;
        folder.set_clock(EARLY_START_MS)?;

        let mut rng = random(lang)?;
        let run_id = format!("{:016x}", rng.next_u64());
        let visit = Arc::new(Visit::new(run_id, self.access.clone()));
        let keys = Keys::Text(secrets::generate(&mut rng, "tour", true));
        let service = self.host.open(folder, keys)?.with_guide(visit.clone());
        let invitation = self.host.start_empty(service)?;

        Ok(Director::new(visit, &self.host, invitation))
    }

    fn format_welcome(&self) -> String {
        let lang = self.host.lang;
        let origin = &self.host.address.origin;

        let ready = lang.pick(
            "准备好了，请试办一次业委会选举。结果不作数。",
            "The Yepiao tour is ready. Its result does not count as a real vote.",
        );
        let open = pad(lang.pick("在浏览器里打开", "Open in a browser"), 20);
        let reference = pad(lang.pick("REST 接口文档", "REST API docs"), 20);
        let phones = if self.host.address.is_shared {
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
            self.host.describe_missing_pages(),
            wrap_prose(phones),
        )
    }
}
