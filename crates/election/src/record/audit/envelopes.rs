//! Checks `envelopes.jsonl`, which lists envelopes that involved a proxy, guardian or helper, or
//! were entered late.

use std::collections::HashMap;
use std::io::{Read, Seek};

use yepiao_crypto::hash::Digest;

use super::{Setup, Work};
use crate::channels::line::{is_plain_name, minute};
use crate::envelope::{Note, Representation};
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
                    self.fail(
                        RecordCheck::Log,
                        ENVELOPES,
                        JsonFault::Shape { path: format!("line {line}"), reason: reason.into() },
                    );
                }
            }
        }

        notes.into_iter().map(|(note, _)| note).collect()
    }
}

fn are_two_distinct_names(names: &[String]) -> bool {
    matches!(names, [one, other] if one != other) && names.iter().all(|name| is_plain_name(name))
}

/// Returns the first fault in a single note. `items` is the number of agenda items, and `end` is
/// when voting ended.
fn find_fault(note: &Note, history: &History, items: usize, end: u64) -> Option<&'static str> {
    let found = history.papers.binary_search_by_key(&note.index, |paper| paper.index);
    let Some(paper) = found.ok().and_then(|at| history.papers.get(at)) else {
        return Some("the log has no paper ballot at this index");
    };

    let methods = [note.proxy.is_some(), note.guardian.is_some(), note.help.is_some()]
        .into_iter()
        .filter(|is| *is)
        .count();
    let is_authorised = |agent: &Representation| {
        !agent.scans.is_empty()
            && agent.items.is_sorted_by(|one, next| one < next)
            && agent.items.last().is_some_and(|last| *last < items)
    };
    // A box may be sealed exactly at the deadline, since its contents arrived earlier.
    let voting = minute(history.opened.unwrap_or_default())
        ..end.saturating_add(note.ballot_box.is_some().into());

    if methods > 1 || methods == 0 && note.afterwards.is_none() {
        Some("expected exactly one return method")
    } else if !note.proxy.iter().chain(&note.guardian).all(is_authorised) {
        Some("a vote through an agent needs a scan and agenda items from this poll")
    } else if note
        .help
        .as_ref()
        .is_some_and(|help| help.scans.is_empty() || !are_two_distinct_names(&help.witnesses))
    {
        Some("an assisted vote needs a scan and two witnesses")
    } else if note
        .ballot_box
        .as_ref()
        .is_some_and(|name| !is_plain_name(name) || note.afterwards.is_none())
    {
        Some("a ballot box needs a name and a sealing record")
    } else if note.afterwards.as_ref().is_some_and(|entry| !are_two_distinct_names(&entry.tellers))
    {
        Some("not entered by two tellers")
    } else if note
        .afterwards
        .as_ref()
        .is_some_and(|entry| !voting.contains(&entry.received) || entry.received > paper.time)
    {
        Some("must be received during voting and before it is logged")
    } else {
        None
    }
}
