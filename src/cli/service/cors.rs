//! The option `--cors-origins`.

use yepiao_server::http::cors::{AllowedOrigins, OriginError};

use crate::cli::prelude::*;

const OPTION: &str = "cors-origins";

pub(in crate::cli) fn origins_arg(lang: Language) -> Arg {
    option(OPTION, "LIST").help(lang.pick(
        "允许哪些网站的网页投票、读取表决的公开数据，用逗号隔开；默认都不允许",
        "comma-separated origins whose pages may cast ballots and read public poll data",
    ))
}

pub(in crate::cli) fn read_origins(
    matches: &ArgMatches,
    lang: Language,
) -> Result<AllowedOrigins, CommandError> {
    let list = matches.get_one::<String>(OPTION).map_or("", String::as_str);
    AllowedOrigins::parse(list).map_err(|OriginError(entry)| {
        let advice = lang.pick(
            "请写成 https://app.example.cn 这样，不能带路径或 *",
            "expected an origin such as https://app.example.cn, without a path or *",
        );
        CommandError(format!("--{OPTION}: {}: {advice}", printable(&entry, 200)))
    })
}
