//! The demo's terminal output, written for first-time users.

use std::fmt::Write as _;

use yepiao_election::outcome::reading_label;
use yepiao_election::rules::BlankBallots;
use yepiao_platform::shell;

use super::neighbour::STAFF as NEIGHBOURS;
use crate::cli::client::RequestError;
use crate::cli::demo::host::Host;
use crate::cli::demo::host::folder::{Folder, State};
use crate::cli::demo::script::api::{list, number, object, text};
use crate::cli::demo::script::slips::Slip;
use crate::cli::demo::script::staff::STAFF;
use crate::cli::demo::script::stage::Stage;
use crate::cli::files::as_argument;
use crate::cli::prelude::*;
use crate::cli::qr;
use crate::cli::terminal::{pad, wrap_hanging, wrap_prose};

/// The introduction. `origin` is given if the demo will keep running.
pub(super) fn introduction(origin: Option<&str>, lang: Language) -> String {
    let address = origin.map_or_default(|origin| format_address(origin, lang) + "\n");
    let what = wrap_prose(lang.pick(
        "业票演示：湖光示范小区第一次业主大会会议\n\
         这是演示。小区和人都是虚构的；所有密钥和投票资格码都由这一个程序生成，没有秘密，不能用于真实的表决。\n\n",
        "Yepiao demo: the first election in the Huguang community\n\
         The community and its people are fictional. One program makes all keys and credentials, \
         so nothing is secret: never use the demo for a real vote.\n\n",
    ));
    address + &what
}

/// Formats the URL of the demo's front page.
fn format_address(origin: &str, lang: Language) -> String {
    format!("{}{origin}/\n", lang.pick("在浏览器里打开：", "Open in a browser: "))
}

/// The full overview of a running demo.
pub(super) fn all(
    host: &Host,
    stage: &Stage,
    folder: &Folder,
    state: &State,
) -> Result<String, RequestError> {
    let origin = &host.address.origin;
    let lang = host.lang;

    let mut text = String::from("\n");
    let _ = writeln!(text, "{}", describe_turnout(stage)?);
    text.push_str(&list_urls(origin, &state.poll, lang));
    text.push_str(&host.describe_missing_pages());
    text.push_str(&list_accounts(&state.password, lang));
    if state.is_slip_usable() {
        text.push_str(&voting_instructions(&state.slip, folder, lang));
        text.push_str(&counting_instructions(folder, lang));
    }
    text.push_str(&ending(origin, lang));
    Ok(text)
}

/// One screen for a person at a terminal. The front page has everything else.
pub(super) fn summary(host: &Host, state: &State) -> String {
    let address = &host.address;
    let lang = host.lang;
    let origin = &address.origin;
    let program = program_name();
    let mut text = wrap_prose(lang.pick(
        "业票演示准备好了。人都是虚构的，没有秘密，不能用于真实的表决。\n\n",
        "The Yepiao demo is ready. Nothing in it is secret or counts as a real vote.\n\n",
    ));

    let rows = [
        (lang.pick("在浏览器里打开", "Open in a browser"), format!("{origin}/")),
        (lang.pick("REST 接口文档", "REST API docs"), format!("{origin}/api/docs")),
        (lang.pick("组长的账号和密码", "Chair's login"), format!("zuzhang / {}", state.password)),
        (lang.pick("最新的短信验证码", "Latest SMS code"), format!("{origin}/api/demo/sms")),
    ];
    for (label, value) in rows {
        let _ = writeln!(text, "  {}{value}", pad(label, 20));
    }
    text.push('\n');
    text.push_str(&host.describe_missing_pages());

    if state.is_slip_usable() {
        let head = lang.pick("在另一个终端里投一票：", "To vote from another terminal:");
        let _ = writeln!(text, "{head}\n  {program} vote '{}'\n", state.slip.link);
    }
    if !address.is_shared {
        let port = address.listen.port();
        let hint = lang.pick(
            "想用手机扫码：重新运行，加上 --listen 这台电脑的IP",
            "To use your phone, run it again with --listen YOUR_COMPUTER_IP",
        );
        text.push_str(&wrap_prose(&format!("{hint}:{port}{}", lang.pick("。", "."))));
    }

    text + how_to_stop(lang) + "\n"
}

/// Explains how to get the result from the command line.
fn counting_instructions(folder: &Folder, lang: Language) -> String {
    let head = lang.pick(
        "不用浏览器看结果：停下演示，再运行",
        "To get the result without a browser, stop the demo and run",
    );
    let program = program_name();
    let data = as_argument(folder.path());
    let record = as_argument(&folder.file("record.zip"));
    format!(
        "{head}\n  {program} demo --data {data} --until counted\n  {program} verify {record}\n\n"
    )
}

/// Formats the result with instructions for verifying it.
pub(super) fn counted(stage: &Stage, folder: &Folder) -> Result<String, RequestError> {
    let lang = stage.lang;
    let mut text = format!("\n{}\n", lang.pick("结果", "The result"));
    for sentence in fetch_result(stage)? {
        text.push_str(&wrap_hanging("  ", &printable(&sentence, 1000)));
    }

    let program = program_name();
    let data = as_argument(folder.path());
    let record = as_argument(&folder.file("record.zip"));
    let _ = match lang {
        Language::Chinese => writeln!(
            text,
            "\n选举档案在 {record}。任何人都能核验，不需要这个服务：\n  {program} verify {record}\n\n\
             再看看公示的结果：\n  {program} demo --data {data}"
        ),
        Language::English => writeln!(
            text,
            "\nThe election record is in {record}. Anyone can verify it without this service:\n  {program} verify {record}\n\n\
             To see the published result:\n  {program} demo --data {data}"
        ),
    };
    Ok(text)
}

/// The distinct sentences of the result, leaving out alternative readings of the rules.
fn fetch_result(stage: &Stage) -> Result<Vec<String>, RequestError> {
    let result = stage.get(&stage.in_public_poll("result"))?;
    let readings = [Some(BlankBallots::Participates), Some(BlankBallots::DoesNotParticipate), None];
    let labels = readings.map(|blank| reading_label(stage.lang, blank));

    let mut sentences = Vec::new();
    let items = list(object(&result, "certified"), "items");
    for sentence in items.iter().flat_map(|item| list(item, "sentences")) {
        let sentence = text(sentence, stage.lang.pick("zh", "en"));
        let is_alternative = labels.iter().any(|label| sentence.starts_with(label));
        if !is_alternative && !sentences.contains(&sentence) {
            sentences.push(sentence);
        }
    }
    Ok(sentences)
}

/// Formats an area given in 0.01 m², as in `1,234.56`.
fn format_area(centi: u64) -> String {
    let whole: String = centi.div_euclid(100).to_string();
    let mut grouped = String::new();
    for (at, digit) in whole.chars().enumerate() {
        if at > 0 && whole.len().saturating_sub(at).is_multiple_of(3) {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    format!("{grouped}.{:02}", centi.rem_euclid(100))
}

/// Formats a percentage, rounded down, as in `65.1%`.
fn format_percentage(part: u64, of: u64) -> String {
    let tenths = part.saturating_mul(1000).checked_div(of).unwrap_or(0);
    format!("{}.{}%", tenths.div_euclid(10), tenths.rem_euclid(10))
}

/// Describes the public turnout so far, whose area is rounded down.
fn describe_turnout(stage: &Stage) -> Result<String, RequestError> {
    let response = stage.get(&stage.in_public_poll("turnout"))?;
    let took_part = object(object(&response, "turnout"), "took_part");
    let entitled = object(object(&response, "turnout"), "entitled");

    let people = number(took_part, "people");
    let all = number(entitled, "people");
    let took = number(took_part, "area");
    let whole = number(entitled, "area");
    let by_people = format_percentage(people, all);
    let by_area = format_percentage(took, whole);

    let [took, whole] = [took, whole].map(format_area);

    Ok(stage.lang.select([
        format!("已参加表决：{people} / {all} 人（{by_people}），不少于 {took} / {whole} 平方米（{by_area}）\n"),
        format!("Turnout: {people} of {all} voters ({by_people}), at least {took} of {whole} m² ({by_area})\n"),
    ]))
}

fn list_urls(origin: &str, poll: &str, lang: Language) -> String {
    let lines = [
        (lang.pick("公开页", "public page"), format!("{origin}/p/{poll}")),
        (lang.pick("核验页", "verifier"), format!("{origin}/verify")),
        (lang.pick("演示短信", "demo SMS"), format!("{origin}/api/test-outbox?last=3")),
    ];
    let mut text = format!("{}\n", lang.pick("其他网址", "Other addresses"));
    for (name, address) in lines {
        let _ = writeln!(text, "  {}{address}", pad(name, 16));
    }
    text.push('\n');
    text
}

fn list_accounts(password: &str, lang: Language) -> String {
    let head = lang.pick("账号（密码都是", "Accounts (all with the password");
    let mut text = format!("{head} {password}{}\n", lang.pick("）", ")"));
    for member in STAFF.iter().chain(&NEIGHBOURS) {
        let login = pad(member.login, 16);
        let name = pad(Language::Chinese.select(member.name), 8);
        let _ = writeln!(text, "  {login}{name}{}", lang.select(member.title));
    }
    text.push('\n');
    text
}

/// The path used to start this binary, for use in example commands.
fn program_name() -> String {
    let here = std::env::current_dir().unwrap_or_default();
    let own = std::env::current_exe().unwrap_or_default();
    let Ok(relative) = own.strip_prefix(&here) else { return "yepiao".into() };

    // Shells look for a bare name on the PATH only.
    let folder = if relative.components().count() == 1 { "." } else { "" };
    shell::program(&shown(&Path::new(folder).join(relative)))
}

fn voting_instructions(slip: &Slip, folder: &Folder, lang: Language) -> String {
    let Slip { room, name, serial, link, .. } = slip;
    let mut text = lang.select([
        format!("投一票：这是 {room} {name} 的投票通知单，编号 {serial}\n\n"),
        format!("Try voting with slip {serial} (owner {name}, home {room}):\n\n"),
    ]);
    text.push_str(&qr::draw(link));

    let quoted_link = shell::quote(link);
    let others = shown(&folder.file("slips.txt"));
    let how = lang.pick(
        "在浏览器里打开，或者在另一个终端里：",
        "Open the link in a browser, or vote from another terminal:",
    );
    let _ = writeln!(text, "\n  {link}\n\n{how}\n\n  {} vote {quoted_link}\n", program_name());

    text.push_str(&wrap_prose(&lang.select([
        format!("验证码在上面“演示短信”的最后一条。还没有用过的通知单都在 {others}。\n\n"),
        format!("Your code is in the last message at the demo SMS address above. More unused slips are in {others}.\n\n"),
    ])));
    text
}

fn ending(origin: &str, lang: Language) -> String {
    let day = format!(
        "  curl -H 'Content-Type: application/json' -d '{{\"seconds\":86400}}' \\\n    {origin}/api/test-clock\n"
    );
    let head = lang.pick("时钟往前拨一天", "To move the demo's clock forward by a day");
    format!("{head}\n{day}\n{}{}\n", format_address(origin, lang), how_to_stop(lang))
}

const fn how_to_stop(lang: Language) -> &'static str {
    lang.pick(
        "按 Ctrl-C 停止；再运行一次就接着这里继续。",
        "Press Ctrl-C to stop. Run it again to continue where you left off.",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_formatted_for_display() {
        assert_eq!(
            (format_area(6_398_824), format_area(100), format_area(12_345)),
            ("63,988.24".into(), "1.00".into(), "123.45".into())
        );
        assert_eq!(
            (format_percentage(470, 721), format_percentage(1, 0)),
            ("65.1%".into(), "0.0%".into())
        );
    }
}
