//! Commands that run, maintain or use the service. The options of the operator's commands can also
//! be set as environment variables.

mod admin;
mod alerts;
mod backup;
mod budgets;
pub(super) mod cors;
mod desktop;
mod doctor;
mod erase;
mod first_account;
mod first_start;
mod moving;
mod openapi;
mod options;
mod pages;
mod restore;
mod rotate;
mod second_factor;
mod secrets;
mod serve;
#[cfg_attr(not(target_os = "linux"), path = "setup_elsewhere.rs")]
mod setup;
mod shell;
mod simulation;
mod sms;
mod strip_pdf;
mod time_stamps;

use yepiao_server::StartFault;

use super::{demo, vote};
use crate::cli::prelude::*;

const INVALID_PUBLIC_URL: Text = [
    "公开网址（--public-url）不对：请写成 https://vote.example.cn 这样，域名后面不要再加别的。只有 localhost 可以用 http://",
    "--public-url must look like https://vote.example.cn, with no path. Only localhost may use http://",
];

/// All commands that need the feature `service`. `cli/absent.rs` lists their names for builds
/// without that feature.
pub(super) fn commands(lang: Language) -> [Command; 17] {
    [
        demo::tour::command(lang),
        demo::command(lang),
        vote::command(lang),
        setup::command(lang),
        serve::command(lang),
        desktop::command(lang),
        options::with_database(Command::new("migrate"), lang)
            .about(lang.pick("把数据库更新到本程序的版本", "migrate the database to this version")),
        openapi::command(lang),
        pages::command(lang),
        doctor::command(lang),
        secrets::command(lang),
        admin::command(lang),
        backup::command(lang),
        restore::command(lang),
        moving::command(lang),
        shell::completions_command(lang),
        shell::man_command(lang),
    ]
}

/// Runs the command `name`. Returns `None` if it is not a service command.
pub(super) fn run(
    name: &str,
    matches: &ArgMatches,
    lang: Language,
) -> Option<Result<Exit, CommandError>> {
    Some(match name {
        "tour" => demo::tour::run(matches, lang),
        "demo" => demo::run(matches, lang),
        "vote" => vote::run(matches, lang),
        "setup" => setup::run(matches, lang),
        "serve" => serve::run(matches, lang),
        "desktop" => desktop::run(matches, lang),
        "migrate" => options::migrate(matches, lang),
        "openapi" => openapi::run(matches, lang),
        "pages" => pages::run(matches, lang),
        "doctor" => doctor::run(matches, lang),
        "secrets" => secrets::run(matches, lang),
        "admin" => admin::run(matches, lang),
        "backup" => backup::run(matches, lang),
        "restore" => restore::run(matches, lang),
        "move" => moving::run(matches, lang),
        "completions" => shell::print_completions(matches, lang),
        "man" => shell::write_man_pages(matches, lang),
        _ => return None,
    })
}

/// Turns an error of the service or its database into a message for the user.
pub(super) trait Explain<T> {
    fn explain(self, lang: Language) -> Result<T, CommandError>;
}

impl<T, E: Into<StartFault>> Explain<T> for Result<T, E> {
    fn explain(self, lang: Language) -> Result<T, CommandError> {
        self.map_err(|error| describe_start_fault(&error.into(), lang))
    }
}

/// Converts a service error into a message: a topic in the user's language, followed by the
/// original error text.
fn describe_start_fault(fault: &StartFault, lang: Language) -> CommandError {
    let heading = match fault {
        StartFault::Secrets(_) => lang.pick("密钥不能用", "secrets"),
        StartFault::TestClock => lang.pick("测试时钟只能配合测试密钥", "test clock"),
        StartFault::PublicUrl => return CommandError::new(lang.select(INVALID_PUBLIC_URL)),
        StartFault::Sms(_) => lang.pick("短信的设置不对", "messages"),
        StartFault::Identity(_) => lang.pick("实名认证的设置不对", "real-name service"),
        StartFault::Database(_) => lang.pick("数据库不能用", "database"),
        StartFault::Listen(error) if error.kind() == std::io::ErrorKind::AddrInUse => lang.pick(
            "端口已被占用。请先停掉占用它的程序（例如试办或演示），或者换一个端口，例如 --port 8081",
            "the port is taken; stop the other program, or choose another port, as in --port 8081",
        ),
        StartFault::Listen(error) if error.kind() == std::io::ErrorKind::InvalidInput => lang.pick(
            "--listen 要写明地址和端口，例如 127.0.0.1:8081",
            "--listen needs a host and a port, such as 127.0.0.1:8081",
        ),
        StartFault::Listen(_) => lang.pick("不能监听这个地址", "listen"),
        StartFault::Machine(_) => lang.pick("系统出错", "machine"),
        StartFault::Refused(_) => lang.pick("不能这样做", "refused"),
    };
    CommandError(format!("{heading}: {}", printable(&fault.to_string(), 400)))
}
