//! `yepiao roll check`: reads a spreadsheet exactly as the service does, and reports which rows are
//! accepted, which were corrected and which wait for a person's decision.
//!
//! Exit codes: 0 if every row is accepted, 1 if rows need review or a column is not recognised, and
//! 2 if the file is unusable.

use yepiao_assembly::roll_import::{
    Decision, Estate, Field, HIDDEN_NUMBER, ImportRefusal, Mapping, RowCode, WordMeaning,
    check_names_are_unmasked, describe_missing_columns, preview, read,
};
use yepiao_election::roll::Counting;
use yepiao_election::rules::{RuleSet, find_place};

use super::{human, json};
use crate::cli::args::path_argument;
use crate::cli::prelude::*;
use crate::cli::text::Chinese as _;
use crate::cli::{clock_error, files, unix_seconds};

/// China's UTC offset. The local date determines who is a minor.
const UTC_OFFSET_HOURS: i8 = 8;

pub(super) fn command(lang: Language) -> Command {
    let exits = lang.pick(
        "退出码：\n  0  每一行都可以用\n  1  有的行要人来处理（或有一列不认识）\n  2  文件不能用，或参数有误\n证件号码和手机号只显示一部分。",
        "Exit codes:\n\
         \x20 0  every row can be imported\n\
         \x20 1  some rows need review, or a column is not recognised\n\
         \x20 2  the file cannot be used, or the arguments are invalid\n\
         ID and phone numbers are partly masked.",
    );
    Command::new("check")
        .about(lang.pick(
            "检查一份名册（.xlsx、.xls、.et 或 .csv），逐行说明",
            "check a roll (.xlsx, .xls, .et or .csv), row by row",
        ))
        .arg(
            path_argument("file", lang.pick("文件", "FILE"))
                .required(true)
                .help(lang.pick("名册文件；- 为标准输入", "the roll; - for standard input")),
        )
        .arg(flag("json").help(
            lang.pick("给程序读的 JSON（格式见 --help）", "print JSON (see --help for the fields)"),
        ))
        .arg(
            option("map", lang.pick("列=内容", "COLUMN=FIELD"))
                .action(ArgAction::Append)
                .value_parser(parse_mapping)
                .help(lang.pick(
                    "说明某一列是什么：列名或列字母=内容，例如 产权面积=专有面积、E=area、K=不用；可写多次",
                    "map a column heading or letter to a field, e.g. E=area, K=ignored \
                     (repeatable)",
                )),
        )
        .arg(
            option("word", lang.pick("词=意思", "WORD=MEANING"))
                .action(ArgAction::Append)
                .value_parser(parse_word)
                .help(lang.pick(
                    "说明一个词的意思，例如 110=住宅、抵账=未售；'****=' 表示号码被遮住的也收进名册；可写多次",
                    "define a word used in the file, e.g. 110=住宅, 抵账=未售; '****=' accepts owners \
                     with masked ID numbers (repeatable)",
                )),
        )
        .arg(flag("without-names").help(lang.pick(
            "没有姓名的房屋也收，记作业主不详",
            "accept rows without a name, as flats whose owner is unknown",
        )))
        .arg(option("rules", lang.pick("规则", "PROFILE")).help(lang.pick(
            "规则：national（默认）、jilin-changchun 等地方的名称，或 rules.toml 文件",
            "rule set: national (default), a jurisdiction such as jilin-changchun, or a \
             rules.toml file",
        )))
        .arg(path_option("decisions", lang.pick("文件", "FILE")).help(lang.pick(
            "对各行的决定（JSON，格式见 --help）",
            "decisions about rows (JSON, see --help)",
        )))
        .after_help(exits)
        .after_long_help(format!(
            "{exits}\n\n{}{}",
            lang.pick("以下是 JSON 的格式，供写程序的人看。\n", ""),
            json::DESCRIPTION
        ))
}

/// Parses a column mapping such as `产权面积=专有面积`. The error message is not localised.
fn parse_mapping(text: &str) -> Result<(String, Field), String> {
    let (column, field) = text.rsplit_once('=').ok_or("COLUMN=FIELD")?;
    let known = || Field::TEMPLATE.iter().map(|field| field.key()).collect::<Vec<_>>().join(", ");
    let field =
        Field::named(field.trim()).ok_or_else(|| format!("{}, address, ignored", known()))?;
    Ok((column.trim().to_owned(), field))
}

/// Parses a value mapping such as `110=住宅`. The right-hand side determines the column.
fn parse_word(text: &str) -> Result<WordMeaning, &'static str> {
    let (word, meaning) = text.rsplit_once('=').ok_or("WORD=MEANING")?;
    let column = match meaning {
        "" if word == HIDDEN_NUMBER => Field::IdNumber,
        "住宅" | "商铺" | "车位" | "储藏" | "residential" | "shop" | "parking" | "storage" => {
            Field::Use
        }
        "未售" | "未交付" | "已售" | "unsold" | "undelivered" | "sold" => Field::Developer,
        _ => {
            return Err(
                "住宅 residential, 商铺 shop, 车位 parking, 储藏 storage, 未售 unsold, 未交付 undelivered, 已售 sold",
            );
        }
    };
    Ok(WordMeaning { column, word: word.to_owned(), meaning: meaning.to_owned() })
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let path = matches.get_one::<PathBuf>("file").map_or(Path::new("-"), PathBuf::as_path);
    let as_json = matches.get_flag("json");
    let mapping =
        matches.get_many::<(String, Field)>("map").into_iter().flatten().cloned().collect();
    let words = matches.get_many::<WordMeaning>("word").into_iter().flatten().cloned().collect();
    let estate = Estate { words, flats: Vec::new() };
    let counting = load_rules(matches, lang)?;
    let mut decisions = load_decisions(matches, lang)?;
    let today = today(lang)?;

    let bytes = Zeroizing::new(files::read(path, lang)?);
    let found = read(&bytes).and_then(|mut book| {
        book.accept_without_ids();
        let mapping = Mapping(mapping);
        let review =
            |decisions: &[Decision]| preview(&book, &mapping, decisions, counting, today, &estate);
        if matches.get_flag("without-names") {
            let waiting = review(&decisions)?.waiting;
            let nameless = waiting.iter().filter(|wait| wait.code == RowCode::OwnerMissing);
            decisions.extend(nameless.flat_map(|wait| Decision::mark_owner_unknown(wait.at)));
        }

        let preview = review(&decisions)?;
        check_names_are_unmasked(&book, &preview.layouts)?;
        Ok(preview)
    });
    let preview = match found {
        Ok(preview) => preview,
        Err(refusal) => {
            let book = read(&bytes).ok().filter(|_| refusal == ImportRefusal::NoColumns);
            let missing = book.as_ref().and_then(describe_missing_columns);
            let [zh, en] =
                missing.unwrap_or_else(|| [refusal.say(Language::Chinese), refusal.to_string()]);
            if as_json {
                print(&json::unusable(&en), lang)?;
            }
            let words = lang.select([zh, en]);
            return Err(CommandError::at(path, printable(&words, 400)));
        }
    };

    // This should not fail, because the preview already excludes invalid rows.
    let roll = preview.build_roll().map_err(|faults| {
        CommandError::at(path, faults.first().map_or_default(ToString::to_string))
    })?;

    let report = if as_json {
        json::report(&preview, &roll)
    } else {
        human::report(path, &preview, &roll, lang)
    };
    print(&report, lang)?;
    Ok(if preview.waiting.is_empty() { Exit::Good } else { Exit::Invalid })
}

fn load_rules(matches: &ArgMatches, lang: Language) -> Result<Counting, CommandError> {
    let named = matches.get_one::<String>("rules").map_or("national", String::as_str);
    let built_in = find_place(named).and_then(|text| RuleSet::parse(text.as_bytes()).ok());
    let rules = match built_in {
        Some(rules) => rules,
        None => {
            let path = Path::new(named);
            RuleSet::parse(&files::read(path, lang)?).map_err(|faults| {
                let fault = faults.first().map_or_default(ToString::to_string);
                CommandError::at(path, printable(&fault, 300))
            })?
        }
    };
    Ok(Counting { parking_as_area: rules.rules().parking_as_area.value })
}

fn load_decisions(matches: &ArgMatches, lang: Language) -> Result<Vec<Decision>, CommandError> {
    let Some(path) = matches.get_one::<PathBuf>("decisions") else { return Ok(Vec::new()) };
    // Omit the parser's message, which could quote an ID or phone number.
    serde_json::from_slice(&files::as_utf8(files::read(path, lang)?)).map_err(|error| {
        let what = lang.pick(
            "不是规定格式的决定；见 roll check --help",
            "invalid decisions file; see roll check --help for the format",
        );
        CommandError(format!("{}: {what} ({}:{})", shown(path), error.line(), error.column()))
    })
}

fn today(lang: Language) -> Result<jiff::civil::Date, CommandError> {
    let seconds = i64::try_from(unix_seconds(lang)?).map_err(|_| clock_error(lang))?;
    let time = jiff::Timestamp::from_second(seconds).map_err(|_| clock_error(lang))?;
    Ok(time.to_zoned_datetime(jiff::tz::TimeZone::fixed(jiff::tz::offset(UTC_OFFSET_HOURS))).date())
}
