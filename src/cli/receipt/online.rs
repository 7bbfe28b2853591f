//! Verifies a receipt online by fetching the log's checkpoint and an inclusion proof.

use super::{ELECTION, Findings, Inputs, MAX_MESSAGE_CHARS, OPENING, hashes};
use crate::cli::client::{Client, RequestError};
use crate::cli::prelude::*;

/// Extracts the origin and poll ID from a public page URL or a ballot link. The fragment is secret,
/// so it is dropped.
fn parse_poll_url(text: &str) -> Option<(&str, &str)> {
    let page = text.split(['#', '?']).next()?.trim_end_matches('/');
    let (origin, poll) = page.split_once("/p/").or_else(|| page.split_once("/v/"))?;
    (poll.len() == 22 && poll.bytes().all(|byte| byte.is_ascii_alphanumeric()))
        .then_some((origin, poll))
}

/// Fetches the proof that entry `index` is in the log of `size` entries. Returns `None` if the
/// response is malformed.
pub(in crate::cli) fn proof(
    client: &Client,
    index: u64,
    size: u64,
) -> Result<Option<Vec<Digest>>, RequestError> {
    Ok(hashes(client.get(&format!("log/inclusion?index={index}&size={size}"))?.as_bytes()))
}

impl Inputs<'_> {
    /// Checks the receipt against the service behind `page`, the address of the poll's public page.
    pub(super) fn check_online(&self, page: &str) -> Result<Findings, CommandError> {
        let (origin, poll) = parse_poll_url(page).ok_or_else(|| {
            self.unusable(
                &printable(page.split('#').next().unwrap_or_default(), MAX_MESSAGE_CHARS),
                "不是公开页的网址：https://网址/p/表决",
                "not a poll's public URL; expected https://host/p/poll",
            )
        })?;

        let client = &Client::new(format!("{origin}/api/v1/public/polls/{poll}"), self.lang);
        let opening = client.get(&format!("opening/{OPENING}"))?;
        let election = client.get(&format!("opening/{ELECTION}"))?;
        let source = self.lang.pick("服务", "the service");
        let anchor = self.anchor(source, opening.as_bytes(), election.as_bytes())?;

        let mut findings = self.check_signature(&anchor)?;
        let Some(receipt) = findings.receipt.clone() else { return Ok(findings) };

        let head = match self.checkpoint {
            Some(path) => self.note(path)?,
            None => client.get("log/checkpoint")?.into_bytes(),
        };
        let Some(checkpoint) = self.check_checkpoint(&mut findings, &anchor, &head) else {
            return Ok(findings);
        };
        self.require_recent_checkpoint(&receipt, &checkpoint)?;

        let hashes = match self.proof {
            Some(path) => self.read_proof(path)?,
            // A malformed response is treated as an empty proof.
            None => proof(client, receipt.leaf.index, checkpoint.size)?.unwrap_or_default(),
        };
        self.check_inclusion(&mut findings, &checkpoint, &hashes);
        Ok(findings)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_only_poll_page_urls_and_ballot_links() {
        let poll = "oX3JHbEwRLoXJh1oX3JHbE";
        for good in ["/p/", "/v/"] {
            let text = format!("https://vote.example.cn{good}{poll}");
            assert_eq!(parse_poll_url(&text), Some(("https://vote.example.cn", poll)));
            assert_eq!(
                parse_poll_url(&format!("{text}/#secret.serial")),
                Some(("https://vote.example.cn", poll))
            );
        }
        for wrong in [
            "https://vote.example.cn/",
            "https://vote.example.cn/p/../secrets",
            "https://vote.example.cn/p/x#oX3JHbEwRLoXJh1oX3JHbE",
        ] {
            assert_eq!(parse_poll_url(wrong), None, "{wrong}");
        }
    }
}
