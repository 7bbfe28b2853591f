//! The option `--tsa-url`.

use yepiao_flows::base::secrets::{Secrets, StampLogin};
use yepiao_server::{Keys, StampAuthority};

use crate::cli::prelude::*;

pub(super) fn url_arg(lang: Language) -> Arg {
    option("tsa-url", "URL").env("YEPIAO_TSA_URL").hide_env_values(true).help(lang.pick(
        "时间戳机构（RFC 3161）的网址；不填就不申请时间戳",
        "the address of a time-stamp authority (RFC 3161); without it no time stamps are \
         requested",
    ))
}

/// Reads the timestamp authority, if one is configured. An empty value counts as unset.
pub(super) fn read_authority(
    matches: &ArgMatches,
    keys: Option<&Keys>,
) -> Result<Option<StampAuthority>, Text<String>> {
    let Some(url) = matches.get_one::<String>("tsa-url").filter(|url| !url.trim().is_empty())
    else {
        return Ok(None);
    };

    StampAuthority::new(url, keys.and_then(find_login).as_ref()).map(Some)
}

/// Invalid secrets are ignored here, because both `serve` and `doctor` report them anyway.
fn find_login(keys: &Keys) -> Option<StampLogin> {
    let Keys::Text(text) = keys else { return None };

    Secrets::read(text).ok()?.tsa
}
