//! Reads an archive event by event.

use std::io::Read;
use std::iter::FusedIterator;

use yepiao_crypto::hash::Digest;

use super::event::{Chain, Event};
use super::fault::ArchiveFault;
use super::group::{Group, Payload, read_json};
use super::head::{Head, Timestamp};
use super::member::{HeaderField, Member, MemberName, Members};

/// One event with its payloads, and the faults found since the previous entry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    /// The file offset of the entry's first member.
    pub offset: u64,
    /// The event with its payloads, or `None` if it is missing or unreadable (see `faults`).
    pub content: Option<Content>,
    /// Faults found; empty in a valid archive. The first entry also has the faults of the member
    /// `BELENIOS`.
    pub faults: Vec<ArchiveFault>,
}

/// An event, its identity and its payloads.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Content {
    /// The event.
    pub event: Event,
    /// SHA-256 of the event's JSON in the file.
    pub digest: Digest,
    /// The payloads that the event refers to.
    pub payload: Payload,
}

/// The end of a valid archive, with everything that is needed to append to it. Only a [`Reader`] or
/// a [`Writer`](super::Writer) makes one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Tip {
    pub(super) time: Timestamp,
    pub(super) chain: Chain,
}

/// Reads an archive event by event; an iterator of [`Entry`].
///
/// After a fault it continues if the position of the next member is known, and returns what it
/// found together with the faults. It stops after [`ArchiveFault::Read`], `NotAnArchive`,
/// `Truncated`, `Zeros`, `Size` and `TooBig`. Memory is bounded by the largest group of members,
/// not by their number. Reads are many and small: pass a [`std::io::BufReader`].
pub struct Reader<R> {
    members: Members<R>,
    time: Option<Timestamp>,
    chain: Chain,
    events: u64,
    /// The faults found since the last entry.
    faults: Vec<ArchiveFault>,
    /// The number of trailing data members that have no event.
    trailing_members: usize,
    is_valid: bool,
    done: bool,
}

impl<R: Read> Reader<R> {
    /// Starts reading with the first member. Faults in it come with the first entry.
    pub fn new(input: R) -> Self {
        let mut reader = Self {
            members: Members::new(input),
            time: None,
            chain: Chain::default(),
            events: 0,
            faults: Vec::new(),
            trailing_members: 0,
            is_valid: true,
            done: false,
        };
        reader.read_head();
        reader
    }

    fn read_head(&mut self) {
        let Some(head) = self.members.next(&mut self.faults) else { return };
        match Head::read(&head.body, head.body_offset()) {
            Ok(time) => {
                self.time = Some(time);
                if head.time == Some(time) {
                    self.members.time = Some(time);
                } else {
                    // The next member shows which of the two times is right, so there is one fault
                    // and not one for every member.
                    self.faults.push(ArchiveFault::HeadTime {
                        offset: HeaderField::TIME,
                        timestamp: time.seconds(),
                    });
                }
            }
            Err(_) if head.name != Some(MemberName::Head) => {
                self.faults.clear();
                self.faults.push(ArchiveFault::NotAnArchive);
                self.members.out_of_sync = true;
            }
            Err(fault) => {
                self.faults.push(fault);
                self.members.time = head.time;
            }
        }
    }

    /// The time in the first member, which every header must carry; `None` if it cannot be read
    /// there.
    pub fn timestamp(&self) -> Option<Timestamp> {
        self.time
    }

    /// Bytes of the file read so far.
    pub fn bytes_read(&self) -> u64 {
        self.members.offset
    }

    /// The end of the archive, once it was read completely without a fault.
    pub fn tip(&self) -> Option<Tip> {
        (self.done && self.is_valid).then_some(Tip { time: self.time?, chain: self.chain })
    }

    /// Whether the file ended after a complete event.
    pub(super) fn ended_at_event(&self) -> bool {
        self.done && !self.members.out_of_sync && self.trailing_members == 0
    }

    /// The number of events read so far, including unreadable ones.
    pub(super) fn events(&self) -> u64 {
        self.events
    }

    pub(super) fn input(&self) -> &R {
        &self.members.input
    }

    pub(super) fn into_input(self) -> R {
        self.members.input
    }

    fn entry(&mut self, group: Group, member: Member) -> Entry {
        self.events = self.events.saturating_add(1);
        let (event, fault) = read_json::<Event>(&member.body);
        if let Some(fault) = fault {
            self.faults.push(ArchiveFault::EventJson {
                offset: member.offset,
                height: self.chain.height,
                fault,
            });
        }

        let offset = group.offset().unwrap_or(member.offset);
        let content = match event {
            Some(event) => {
                self.check_chain(&event, member.offset);
                let payload = group.resolve(&event, member.offset, &mut self.faults);
                self.chain.advance(&event, member.digest);
                Some(Content { event, digest: member.digest, payload })
            }
            None => {
                self.chain.skip(member.digest);
                None
            }
        };
        self.emit_entry(offset, content)
    }

    fn check_chain(&mut self, event: &Event, offset: u64) {
        let Chain { parent, height, furthest } = self.chain;
        if event.height != height {
            self.faults.push(ArchiveFault::Height {
                offset,
                expected: height,
                found: event.height,
            });
        }
        if event.parent != parent {
            self.faults.push(ArchiveFault::Parent {
                offset,
                height: event.height,
                expected: parent,
                found: event.parent,
            });
        }
        if !event.kind.may_follow(furthest) {
            self.faults.push(ArchiveFault::Order {
                offset,
                height: event.height,
                kind: event.kind,
                after: furthest,
            });
        }
    }

    /// Handles the end of the file, or a fault after which the next member cannot be located.
    fn finish(&mut self, group: Group) -> Option<Entry> {
        self.done = true;
        self.trailing_members = group.len();
        let offset = group.offset().unwrap_or(self.members.offset);
        if !self.members.out_of_sync {
            if group.len() > 0 {
                self.faults.push(ArchiveFault::EndsInsideGroup {
                    offset: self.members.offset,
                    members: group.len(),
                });
            }
            group.report_unreferenced(&mut self.faults);
            if self.events == 0 {
                self.faults.push(ArchiveFault::NoSetup { offset: self.members.offset });
            }
        }

        (!self.faults.is_empty()).then(|| self.emit_entry(offset, None))
    }

    fn emit_entry(&mut self, offset: u64, content: Option<Content>) -> Entry {
        let faults = std::mem::take(&mut self.faults);
        self.is_valid &= faults.is_empty();
        Entry { offset, content, faults }
    }
}

impl<R: Read> Iterator for Reader<R> {
    type Item = Entry;

    fn next(&mut self) -> Option<Entry> {
        if self.done {
            return None;
        }

        let mut group = Group::default();
        while let Some(member) = self.members.next(&mut self.faults) {
            if is_event(&member) {
                return Some(self.entry(group, member));
            }

            group.push(member);
            if group.is_full() {
                let offset = group.offset().unwrap_or(self.members.offset);
                group.report_unreferenced(&mut self.faults);
                return Some(self.emit_entry(offset, None));
            }
        }
        self.finish(group)
    }
}

impl<R: Read> FusedIterator for Reader<R> {}

/// Whether a member is an event: by its name, or by its content if the name is not valid.
fn is_event(member: &Member) -> bool {
    match member.name {
        Some(MemberName::Event(_)) => true,
        Some(MemberName::Data(_) | MemberName::Head) => false,
        None => serde_json::from_slice::<Event>(&member.body).is_ok(),
    }
}
