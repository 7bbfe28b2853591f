//! Gets the record of the poll that a URL points to.

use std::fs::File;

use yepiao_election::language::Language;

use super::input::FileError;

/// The paths that can precede a poll's ID in a URL.
const POLL_PATHS: [&str; 4] = ["/p/", "/v/", "/verify?poll=", "/api/v1/public/polls/"];

/// The fragment of a slip's link is the voter's secret, so it is never sent or printed.
pub(super) fn without_fragment(url: &str) -> &str {
    url.split_once('#').map_or(url, |(page, _)| page)
}

fn find_record_url(url: &str) -> Option<String> {
    let page = without_fragment(url);
    let (origin, rest) = POLL_PATHS.iter().find_map(|path| page.split_once(*path))?;
    let poll: String = rest.chars().take_while(char::is_ascii_alphanumeric).collect();
    (!poll.is_empty()).then(|| format!("{origin}/api/v1/public/polls/{poll}/record"))
}

pub(super) fn download_record(url: &str, lang: Language) -> Result<File, FileError> {
    let url = find_record_url(url).ok_or(FileError::OtherLink)?;
    download(url, lang)
}

#[cfg(feature = "service")]
fn download(url: String, lang: Language) -> Result<File, FileError> {
    /// The size limit of a zip file without zip64.
    const MAX_RECORD: u64 = 4 << 30;

    let mut file = tempfile::tempfile()?;
    match crate::cli::client::Client::new(url.clone(), lang).download(&mut file, MAX_RECORD) {
        Ok(()) => Ok(file),
        Err(refused) => Err(FileError::NotDownloaded { url, reason: refused.text }),
    }
}

#[cfg(not(feature = "service"))]
fn download(url: String, lang: Language) -> Result<File, FileError> {
    let reason = lang.pick("这个版本不联网", "this build does not use the network").to_owned();
    Err(FileError::NotDownloaded { url, reason })
}
