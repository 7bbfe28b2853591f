//! The hidden options with which a test controls the time and the random numbers.

use std::sync::OnceLock;

use clap::value_parser;
use yepiao_flows::base::secrets::Secrets;
use yepiao_server::state::simulation::StandingClock;
use yepiao_server::{Simulation, StartFault};
use yepiao_store::Timestamp;

use super::{describe_start_fault, options};
use crate::cli::files::cannot_read;
use crate::cli::prelude::*;

/// Stands in for the system time in a command that does not open the service.
static COMMAND_TIME: OnceLock<Timestamp> = OnceLock::new();

pub(super) fn clock_arg(lang: Language) -> Arg {
    path_option("test-simulation", "FILE").hide(true).help(lang.pick(
        "时间停在这个文件里的毫秒数；须配合测试密钥",
        "stop the clock at the Unix milliseconds in this file; requires test secrets",
    ))
}

pub(super) fn seed_arg(lang: Language) -> Arg {
    option("test-seed", "N").hide(true).value_parser(value_parser!(u64)).help(
        lang.pick(
            "随机数的种子；须配合测试密钥",
            "the seed for random numbers; requires test secrets",
        ),
    )
}

/// The options for a command that otherwise needs no secrets.
pub(super) fn clock_and_secrets_args(lang: Language) -> [Arg; 2] {
    let secrets = path_option("secrets-file", "FILE")
        .requires("test-simulation")
        .hide(true)
        .help(lang.pick("测试密钥", "the test secrets"));

    [clock_arg(lang), secrets]
}

/// Reads whichever of the options the command has.
pub(super) fn read(matches: &ArgMatches) -> Simulation {
    Simulation {
        clock_file: matches.try_get_one("test-simulation").ok().flatten().cloned(),
        seed: matches.try_get_one("test-seed").ok().flatten().copied(),
    }
}

/// Sets [`command_time`] if the command is part of a simulation.
pub(super) fn adopt_time(matches: &ArgMatches, lang: Language) -> Result<(), CommandError> {
    let Some(file) = read(matches).clock_file else { return Ok(()) };

    let secrets = options::read_secrets(matches, lang)?;
    if !Secrets::read(&secrets).is_ok_and(|secrets| secrets.is_test) {
        return Err(describe_start_fault(&StartFault::TestClock, lang));
    }

    let clock = StandingClock::open(&file).map_err(|error| cannot_read(&file, &error, lang))?;
    COMMAND_TIME.get_or_init(|| clock.now());
    Ok(())
}

pub(super) fn command_time() -> Option<Timestamp> {
    COMMAND_TIME.get().copied()
}
