//! A reference model of what physically happened to a poll's envelopes. It shares no code with the
//! service, and knows nothing about the order in which staff recorded things.

use std::collections::BTreeSet;

use serde_json::Value;

pub(super) const VOTERS: usize = 10;

#[derive(Debug, Clone)]
pub(super) struct Envelope {
    pub(super) voter: usize,
    pub(super) serial: Value,
    pub(super) is_signed: bool,
    /// Whether a teller received it during voting.
    pub(super) came_to_desk: bool,
    /// The box that it ended up in. An envelope from the desk can be dropped into one as well.
    pub(super) ballot_box: Option<&'static str>,
}

#[derive(Default)]
pub(super) struct Model {
    pub(super) envelopes: Vec<Envelope>,
    /// The box that was sealed after voting ended, if any.
    pub(super) late_box: Option<&'static str>,
    /// The voters whose first paper is on a confirmed signature list.
    pub(super) listed: BTreeSet<usize>,
}

impl Model {
    pub(super) fn list_contents(&self, name: &str) -> Vec<Envelope> {
        self.envelopes.iter().filter(|one| one.ballot_box == Some(name)).cloned().collect()
    }

    pub(super) fn is_valid(&self, envelope: &Envelope) -> bool {
        envelope.is_signed && (envelope.came_to_desk || envelope.ballot_box != self.late_box)
    }

    /// Lists a voter's timely, signed envelopes in the order of issue. The first is the owner's.
    pub(super) fn list_valid(&self, voter: usize) -> Vec<&Envelope> {
        self.envelopes.iter().filter(|one| one.voter == voter && self.is_valid(one)).collect()
    }

    /// The serials of the envelopes that must be counted.
    pub(super) fn list_counted(&self) -> BTreeSet<String> {
        let find_own = |voter| self.list_valid(voter).first().map(|one| one.serial.to_string());
        (0..VOTERS).filter_map(find_own).collect()
    }
}
