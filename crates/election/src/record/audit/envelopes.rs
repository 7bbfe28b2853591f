//! Checks `envelopes.jsonl`, which lists envelopes that involved a proxy, guardian or helper, or
//! were entered late.

use std::collections::HashMap;
use std::io::{Read, Seek};

use yepiao_crypto::hash::Digest;

use super::{Setup, Work};
use crate::envelope::Note;
use crate::jcs::{from_jcs, parse_lines};
use crate::json::JsonFault;
use crate::log::replay::History;
use crate::record::check::RecordCheck;
use crate::record::files::ENVELOPES;

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Checks the envelope notes and returns them.
    pub(super) fn check_envelopes(
        &mut self,
        setup: &Setup,
        history: Option<&History>,
    ) -> Vec<Note> {
        let read = |bytes: &[u8]| {
            parse_lines(bytes, |line| Ok((from_jcs::<Note>(line)?, Digest::of(line))))
        };
        let Some(notes) = self.parse(RecordCheck::Log, ENVELOPES, read) else { return Vec::new() };
        self.findings.examine(RecordCheck::Log, notes.len());

        if let (Some(opening), Some(package), Some(rules), Some(history)) =
            (&setup.opening, &setup.package, &setup.rules, history)
        {
            let end = history.extended.unwrap_or(opening.closing.at);
            let mut principals: HashMap<Digest, u16> = HashMap::new();
            let mut last = None;
            for (line, (note, digest)) in (1_u64..).zip(&notes) {
                let represented = note.proxy.as_ref().map_or(0, |proxy| {
                    *principals
                        .entry(proxy.agent)
                        .and_modify(|count| *count = count.saturating_add(1))
                        .or_insert(1)
                });

                let fault = if last.replace(note.index) >= Some(note.index) {
                    Some("must come after the previous entry")
                } else if self.notices.find(digest) != note.index.checked_add(1) {
                    Some("not logged immediately after its paper ballot")
                } else if represented > rules.rules().proxy_cap.value {
                    Some("a proxy represents more voters than the rule set allows")
                } else {
                    find_fault(note, history, package.items.len(), end)
                };
                if let Some(reason) = fault {
                    let fault = JsonFault::at(format!("line {line}"), reason);
                    self.fail(RecordCheck::Log, ENVELOPES, fault);
                }
            }
        }

        notes.into_iter().map(|(note, _)| note).collect()
    }
}

/// Returns the first fault in a single note. `items` is the number of agenda items, and `end` is
/// when voting ended.
fn find_fault(note: &Note, history: &History, items: usize, end: u64) -> Option<&'static str> {
    let found = history.papers.binary_search_by_key(&note.index, |paper| paper.index);
    let Some(paper) = found.ok().and_then(|at| history.papers.get(at)) else {
        return Some("the log has no paper ballot at this index");
    };

    note.find_fault(paper.time, items, history.opened.unwrap_or_default()..end)
}
