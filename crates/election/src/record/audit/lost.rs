//! Checks `lost-receipts.json`: receipts of ballots that the log lost (protocol.md Part I, 6).

use std::collections::HashSet;
use std::io::{Read, Seek};

use yepiao_crypto::hash::Digest;

use super::{Setup, Sides, Work};
use crate::jcs::from_jcs;
use crate::json::JsonFault;
use crate::log::leaf::Entry;
use crate::log::loss::LostVotes;
use crate::log::note::Note;
use crate::log::receipt::Receipt;
use crate::log::replay::History;
use crate::record::check::RecordCheck;
use crate::record::files::LOST_RECEIPTS;
use crate::weight::Weight;

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Checks and summarises the receipts. Returns `None` if the file is missing or invalid.
    pub(super) fn check_lost_receipts(
        &mut self,
        setup: &Setup,
        history: Option<&History>,
        sides: &Sides,
    ) -> Option<LostVotes> {
        let texts = self.parse(RecordCheck::Log, LOST_RECEIPTS, from_jcs::<Vec<String>>)?;
        let key = setup.opening.as_ref()?.receipt_key().ok()?;
        let history = history?;
        let (_, phi) = history.opening.as_ref()?;
        self.findings.examine(RecordCheck::Log, texts.len());

        let mut last_notice = 0;
        let mut voters = HashSet::new();
        for (at, text) in texts.iter().enumerate() {
            let notice = self
                .notices
                .find(&Digest::of(text.as_bytes()))
                .filter(|notice| *notice > last_notice);
            let receipt = Note::parse(text.as_bytes())
                .ok()
                .and_then(|note| Receipt::open(&note, &key, phi).ok());
            let lost = receipt.filter(|receipt| receipt.agrees_with(&history.leaf_hashes).is_err());
            let (Some(notice), Some((index, Entry::Ballot { credential, .. }))) =
                (notice, lost.map(|receipt| (receipt.leaf.index, receipt.leaf.entry)))
            else {
                let reason = "the receipt does not match the next lost ballot in the log";
                let fault = JsonFault::at(format!("[{at}]"), reason);
                self.fail(RecordCheck::Log, LOST_RECEIPTS, fault);
                return None;
            };

            last_notice = notice;
            voters.insert(credential);
            self.lost_receipts.push((index, credential));
        }

        for (_, voter) in history.counted_votes() {
            voters.remove(voter);
        }

        let areas = &sides.weighted().facts.credentials;
        let uncounted = Weight::sum(voters.iter().filter_map(|voter| areas.weigh(voter)))?;
        Some(LostVotes { receipts: texts.len(), uncounted })
    }
}
