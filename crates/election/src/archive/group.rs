//! The data members before one event, and the role of each.
//!
//! The Belenios 3.x archive format orders each group as follows:
//!
//! - Setup: election, trustees, credentials, setup_data
//! - Ballot: ballot
//! - EndBallots: no data members
//! - EncryptedTally: encrypted_tally, sized_encrypted_tally
//! - PartialDecryption: partial_decryption, owned
//! - Result: result
//!
//! The event follows its group. It refers to the last member, which refers to the others.

use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use super::event::{Event, EventKind, Owned, Role, SetupData, SizedEncryptedTally};
use super::fault::ArchiveFault;
use super::member::{Member, MemberName};
use crate::json::{JsonFault, from_canonical};

/// The raw payloads of one event. A missing or unreadable payload is `None`, and is reported as a
/// fault.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Payload {
    /// The parts of the election.
    Setup {
        /// The election's JSON.
        election: Option<Vec<u8>>,
        /// The trustees' JSON.
        trustees: Option<Vec<u8>>,
        /// The JSON list of public credentials.
        credentials: Option<Vec<u8>>,
    },
    /// A ballot's JSON.
    Ballot(Option<Vec<u8>>),
    /// This event has no payload.
    EndBallots,
    /// The encrypted sums.
    EncryptedTally {
        /// The encrypted tally's JSON.
        encrypted_tally: Option<Vec<u8>>,
        /// The ballot count and total weight stated in the archive.
        sized: Option<SizedEncryptedTally>,
    },
    /// A trustee's share.
    PartialDecryption {
        /// The partial decryption's JSON.
        partial_decryption: Option<Vec<u8>>,
        /// The trustee: 1-based position in the list of all verification keys.
        owner: Option<u32>,
    },
    /// The result's JSON.
    Result(Option<Vec<u8>>),
}

/// The data members since the last event.
#[derive(Default)]
pub(super) struct Group {
    /// A slot becomes `None` once a reference has claimed its member.
    members: Vec<Option<Member>>,
}

impl Group {
    /// No event refers to this many data members. A longer run is returned in pieces, so that
    /// memory stays bounded.
    const MAX_MEMBERS: usize = 8;

    pub(super) fn push(&mut self, member: Member) {
        self.members.push(Some(member));
    }

    pub(super) fn is_full(&self) -> bool {
        self.members.len() >= Self::MAX_MEMBERS
    }

    pub(super) fn len(&self) -> usize {
        self.members.len()
    }

    /// The file offset of the first member.
    pub(super) fn offset(&self) -> Option<u64> {
        self.members.first()?.as_ref().map(|member| member.offset)
    }

    /// Resolves the references of the event at byte `offset`, and reports missing, unreferenced or
    /// misplaced members.
    pub(super) fn resolve(
        self,
        event: &Event,
        offset: u64,
        faults: &mut Vec<ArchiveFault>,
    ) -> Payload {
        let mut resolver =
            Resolver { group: self, offset, height: event.height, claimed: Vec::new(), faults };
        let payload = resolver.payload(event);
        resolver.check_order();
        resolver.group.report_unreferenced(resolver.faults);
        payload
    }

    /// Reports every member that nothing refers to.
    pub(super) fn report_unreferenced(self, faults: &mut Vec<ArchiveFault>) {
        let unclaimed = self.members.into_iter().flatten();
        faults.extend(unclaimed.map(|member| ArchiveFault::Unreferenced {
            offset: member.offset,
            name: member.label,
        }));
    }

    /// Removes and returns the unclaimed member whose content has this digest, falling back to a
    /// member that is only named after it. That mismatch has already been reported, and checking
    /// the payload may reveal more.
    fn take(&mut self, digest: Digest) -> Option<(usize, Member)> {
        let find = |wanted: &dyn Fn(&Member) -> bool| {
            self.members.iter().position(|member| member.as_ref().is_some_and(wanted))
        };
        let at = find(&|member| member.digest == digest)
            .or_else(|| find(&|member| member.name == Some(MemberName::Data(digest))))?;
        Some((at, self.members.get_mut(at)?.take()?))
    }
}

/// Assigns roles to the members of a group.
struct Resolver<'a> {
    group: Group,
    /// Offset of the event.
    offset: u64,
    height: u64,
    /// The role, group position and file offset of each resolved member.
    claimed: Vec<(Role, usize, u64)>,
    faults: &'a mut Vec<ArchiveFault>,
}

impl Resolver<'_> {
    /// Takes the payloads in the order of the file, except that a payload which refers to others is
    /// taken before them.
    fn payload(&mut self, event: &Event) -> Payload {
        match (event.kind, event.payload) {
            (EventKind::EndBallots, None) => {}
            (EventKind::EndBallots, Some(_)) => {
                self.faults.push(ArchiveFault::StrayReference {
                    offset: self.offset,
                    height: self.height,
                    kind: event.kind,
                });
            }
            (kind, None) => self.faults.push(ArchiveFault::NoReference {
                offset: self.offset,
                height: self.height,
                kind,
            }),
            (_, Some(_)) => {}
        }

        match event.kind {
            EventKind::Setup => {
                let setup = self.claim_references::<SetupData>(Role::SetupData, event.payload);
                let setup = setup.as_ref();
                Payload::Setup {
                    election: self.bytes(Role::Election, setup.map(|setup| setup.election)),
                    trustees: self.bytes(Role::Trustees, setup.map(|setup| setup.trustees)),
                    credentials: self
                        .bytes(Role::Credentials, setup.map(|setup| setup.credentials)),
                }
            }
            EventKind::Ballot => Payload::Ballot(self.bytes(Role::Ballot, event.payload)),
            EventKind::EndBallots => Payload::EndBallots,
            EventKind::EncryptedTally => {
                let sized = self.claim_references::<SizedEncryptedTally>(
                    Role::SizedEncryptedTally,
                    event.payload,
                );
                let digest = sized.as_ref().map(|sized| sized.encrypted_tally);
                Payload::EncryptedTally {
                    encrypted_tally: self.bytes(Role::EncryptedTally, digest),
                    sized,
                }
            }
            EventKind::PartialDecryption => {
                let owned = self.claim_references::<Owned>(Role::Owned, event.payload);
                let digest = owned.as_ref().map(|owned| owned.payload);
                Payload::PartialDecryption {
                    partial_decryption: self.bytes(Role::PartialDecryption, digest),
                    owner: owned.map(|owned| owned.owner),
                }
            }
            EventKind::Result => Payload::Result(self.bytes(Role::Result, event.payload)),
        }
    }

    fn claim(&mut self, role: Role, digest: Option<Digest>) -> Option<Member> {
        let digest = digest?;
        let Some((at, member)) = self.group.take(digest) else {
            self.faults.push(ArchiveFault::Missing {
                offset: self.offset,
                height: self.height,
                role,
                digest,
            });
            return None;
        };

        self.claimed.push((role, at, member.offset));
        Some(member)
    }

    fn bytes(&mut self, role: Role, digest: Option<Digest>) -> Option<Vec<u8>> {
        self.claim(role, digest).map(|member| member.body)
    }

    /// Parses a payload that refers to others. Non-canonical JSON is reported but still used.
    fn claim_references<T: Serialize + DeserializeOwned>(
        &mut self,
        role: Role,
        digest: Option<Digest>,
    ) -> Option<T> {
        let member = self.claim(role, digest)?;
        let (value, fault) = read_json(&member.body);
        if let Some(fault) = fault {
            let offset = member.offset;
            self.faults.push(if role == Role::SetupData && has_certificate(&member.body) {
                ArchiveFault::CredentialsCertificate { offset }
            } else {
                ArchiveFault::Reference { offset, height: self.height, role, fault }
            });
        }
        value
    }

    /// Checks the order in the file. A payload that refers to others was claimed before them but
    /// must come after them.
    fn check_order(&mut self) {
        if self.claimed.first().is_some_and(|(role, ..)| {
            matches!(role, Role::SetupData | Role::SizedEncryptedTally | Role::Owned)
        }) {
            self.claimed.rotate_left(1);
        }

        let misplaced = self.claimed.windows(2).find_map(|pair| match pair {
            [(_, before, _), (role, at, offset)] if at < before => Some((*role, *offset)),
            _ => None,
        });
        if let Some((role, offset)) = misplaced {
            self.faults.push(ArchiveFault::MemberOrder { offset, height: self.height, role });
        }
    }
}

/// Parses canonical JSON. Returns both a value and a fault if the text is valid but not canonical.
pub(super) fn read_json<T: Serialize + DeserializeOwned>(
    bytes: &[u8],
) -> (Option<T>, Option<JsonFault>) {
    match from_canonical(bytes) {
        Ok(value) => (Some(value), None),
        Err(fault) => (serde_json::from_slice(bytes).ok(), Some(fault)),
    }
}

/// Whether `setup_data` has the optional field of the independent tool 3.3.
fn has_certificate(setup_data: &[u8]) -> bool {
    #[derive(Deserialize)]
    struct Certified {
        credentials_certificate: Option<IgnoredAny>,
    }

    serde_json::from_slice::<Certified>(setup_data)
        .is_ok_and(|setup| setup.credentials_certificate.is_some())
}
