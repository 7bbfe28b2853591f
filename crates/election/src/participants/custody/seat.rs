//! Tracks a member's progress through the key ceremony, and generates its next message from those
//! received so far.
//!
//! There is no administrator: every member collects and checks all messages and computes the same
//! joint key. In the independent tool the administrator does steps 2, 4 and 6 of
//! [`crate::participants::ceremony`]; here every member does them.

use rand_core::CryptoRng;
use serde::{Deserialize, Serialize};
use yepiao_crypto::group::{Point, Scalar};
use yepiao_crypto::hash::{Digest, Hasher};
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

use super::KeyFault;
use crate::json;
use crate::participants::ceremony::{
    CeremonyFault, Certificates, Member, MemberSeed, OpenFault, Polynomials, Shape,
};
use crate::trustees::{Item, Pedersen};

/// A round of messages, one from each member.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    /// Step 1: certificates.
    Certificate,
    /// Step 3: polynomials.
    Polynomial,
    /// Step 5: each member's part of the joint key.
    Key,
}

impl Step {
    /// All steps, in order.
    pub const ALL: [Self; 3] = [Self::Certificate, Self::Polynomial, Self::Key];

    /// The step number shown to users, starting at 1.
    pub const fn number(self) -> usize {
        match self {
            Self::Certificate => 1,
            Self::Polynomial => 2,
            Self::Key => 3,
        }
    }
}

/// The messages received so far, by step and member (from 1).
#[derive(Debug, Default, Clone)]
pub struct Table(std::collections::BTreeMap<(Step, usize), Vec<u8>>);

impl Table {
    /// Adds a message.
    pub fn put(&mut self, step: Step, member: usize, message: Vec<u8>) {
        self.0.insert((step, member), message);
    }

    fn get(&self, step: Step, member: usize) -> Option<&[u8]> {
        self.0.get(&(step, member)).map(Vec::as_slice)
    }
}

/// The progress of a member.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Progress {
    /// The custody changed and must be stored before anything is sent.
    pub changed: bool,
    /// The member's own messages that the others do not have yet.
    pub publish: Vec<(Step, String)>,
    /// The step that cannot be done yet, and the members whose messages it waits for.
    pub missing: Option<(Step, Vec<usize>)>,
    /// The SHA-256 of all certificates, once they have arrived. Members compare it to confirm that
    /// they see the same ones.
    pub certificates: Option<Digest>,
    /// The finished joint key, as a trustee list entry in canonical JSON.
    pub joint: Option<Vec<u8>>,
}

/// Why a member cannot continue.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum SeatFault {
    /// A message is wrong.
    #[error("{0}")]
    Ceremony(#[from] CeremonyFault),
    /// A message under this member's own name is not the one that it wrote.
    #[error("the step {0} message in your name is not the one you wrote")]
    Own(usize),
    /// Messages of an earlier step have changed since this member answered them.
    #[error("the step {0} messages have changed since you answered them; someone replaced one")]
    Exchanged(usize),
    /// This member's share cannot be decrypted.
    #[error("{0}")]
    Open(#[from] OpenFault),
}

/// A member's state between the steps.
#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
#[serde(deny_unknown_fields)]
pub(super) struct Seat {
    seed: String,
    index: usize,
    members: usize,
    threshold: u32,
    certificate: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    polynomial: Option<Answer>,
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<Answer>,
    #[serde(skip_serializing_if = "Option::is_none")]
    joint: Option<JointKey>,
}

/// A reply, with the digest of the messages that it answers. It is generated only once, even if
/// those messages change.
#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
#[serde(deny_unknown_fields)]
struct Answer {
    #[zeroize(skip)]
    to: Digest,
    message: String,
}

#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
#[serde(deny_unknown_fields)]
pub(super) struct JointKey {
    /// The joint key's entry in the trustee list.
    pub(super) item: String,
    /// The encrypted share (the `.dkey` file).
    pub(super) share: String,
}

impl Seat {
    pub(super) fn new<R: CryptoRng + ?Sized>(
        shape: Shape,
        index: usize,
        rng: &mut R,
    ) -> Result<Self, CeremonyFault> {
        let seed = MemberSeed::random(rng);
        let certificate = Member::new(&seed).certify(shape, index, rng)?;
        Ok(Self::from_parts(&seed, index, shape, certificate, None))
    }

    /// Creates a member. `joint` is given for a key that another program generated, and the caller
    /// must then have verified the share.
    pub(super) fn from_parts(
        seed: &MemberSeed,
        index: usize,
        shape: Shape,
        certificate: String,
        joint: Option<JointKey>,
    ) -> Self {
        let members = shape.members();
        let threshold = shape.threshold();
        let seed = seed.expose().to_owned();
        Self { seed, index, members, threshold, certificate, polynomial: None, key: None, joint }
    }

    pub(super) fn is_usable(&self) -> bool {
        self.shape().is_some()
            && (1..=self.members).contains(&self.index)
            && MemberSeed::parse(&self.seed).is_ok()
    }

    pub(super) const fn index(&self) -> usize {
        self.index
    }

    pub(super) fn shape(&self) -> Option<Shape> {
        Shape::new(self.members, self.threshold).ok()
    }

    /// Opens the share and checks it against the stored joint key.
    pub(super) fn share(&self) -> Result<Zeroizing<Scalar>, KeyFault> {
        let joint = self.joint.as_ref().ok_or(KeyFault::Unfinished)?;
        let Ok(Item::Pedersen(item)) = json::from_canonical(joint.item.as_bytes()) else {
            return Err(KeyFault::Unfinished);
        };
        let seed = MemberSeed::parse(&self.seed).map_err(|_| KeyFault::Unfinished)?;
        Ok(Member::new(&seed).open(joint.share.as_bytes(), &item)?.secret)
    }

    /// Whether the stored joint key has this threshold and these verification keys, in this order.
    pub(super) fn is_of(
        &self,
        threshold: usize,
        listed: impl Iterator<Item = Option<Point>>,
    ) -> bool {
        let Some(joint) = &self.joint else { return false };
        let Ok(Item::Pedersen(item)) = json::from_canonical(joint.item.as_bytes()) else {
            return false;
        };
        let stored = item.verification_keys.iter().map(|key| key.public_key.decode().ok());
        usize::try_from(item.threshold) == Ok(threshold) && stored.eq(listed)
    }

    pub(super) fn advance<R: CryptoRng + ?Sized>(
        &mut self,
        table: &Table,
        rng: &mut R,
    ) -> Result<Progress, SeatFault> {
        let mut progress = Progress::default();
        // An imported key is already complete, and has no ceremony messages to send.
        if let (Some(joint), None) = (&self.joint, &self.polynomial) {
            progress.joint = Some(joint.item.clone().into_bytes());
            return Ok(progress);
        }

        let no_member = || SeatFault::Ceremony(CeremonyFault::NoMember(self.index));
        let shape = self.shape().ok_or_else(no_member)?;
        let member = Member::new(&MemberSeed::parse(&self.seed).map_err(|_| no_member())?);

        let Some(certificates) =
            self.collect(table, Step::Certificate, &self.certificate, &mut progress)?
        else {
            return Ok(progress);
        };

        let checked = Certificates::read(shape, &certificates)?;
        let participant = checked.participant(&member)?;
        let to = digest(&certificates);
        progress.certificates = Some(to);

        let polynomial = match &self.polynomial {
            Some(answer) if answer.to == to => answer.message.clone(),
            Some(_) => return Err(SeatFault::Exchanged(Step::Certificate.number())),
            None => {
                let message = participant.deal(rng)?;
                self.polynomial = Some(Answer { to, message: message.clone() });
                progress.changed = true;
                message
            }
        };

        let Some(polynomials) =
            self.collect(table, Step::Polynomial, &polynomial, &mut progress)?
        else {
            return Ok(progress);
        };

        let sorted = Polynomials::read(&checked, &polynomials)?;
        let to = digest(&polynomials);
        let key = match &self.key {
            Some(answer) if answer.to == to => answer.message.clone(),
            Some(_) => return Err(SeatFault::Exchanged(Step::Polynomial.number())),
            None => {
                let message =
                    participant.receive(sorted.for_member(self.index)?.as_bytes(), rng)?;
                self.key = Some(Answer { to, message: message.clone() });
                progress.changed = true;
                message
            }
        };

        let Some(keys) = self.collect(table, Step::Key, &key, &mut progress)? else {
            return Ok(progress);
        };

        let assembled = sorted.assemble(&keys)?;
        let own_position = self.index.checked_sub(1).ok_or_else(no_member)?;
        let own = assembled.shares.get(own_position).ok_or_else(no_member)?;
        // Check that the share decrypts and belongs to this joint key before storing it.
        member.open(own.as_bytes(), &assembled.joint)?;

        let item = item(assembled.joint)?;
        match &self.joint {
            Some(stored) if stored.item.as_bytes() == item => {}
            Some(_) => return Err(SeatFault::Exchanged(Step::Key.number())),
            None => {
                let text = String::from_utf8_lossy(&item).into_owned();
                self.joint = Some(JointKey { item: text, share: own.clone() });
                progress.changed = true;
            }
        }
        progress.joint = Some(item);
        Ok(progress)
    }

    /// Collects all messages for a step, including this member's. If any are missing, records their
    /// senders in `progress` and returns `None`.
    fn collect<'a>(
        &self,
        table: &'a Table,
        step: Step,
        own: &'a str,
        progress: &mut Progress,
    ) -> Result<Option<Vec<Vec<u8>>>, SeatFault> {
        let mut missing = Vec::new();
        let mut messages = Vec::with_capacity(self.members);
        for member in 1..=self.members {
            match table.get(step, member) {
                Some(found) if member == self.index && found != own.as_bytes() => {
                    return Err(SeatFault::Own(step.number()));
                }
                Some(found) => messages.push(found.to_vec()),
                None if member == self.index => {
                    progress.publish.push((step, own.to_owned()));
                    messages.push(own.as_bytes().to_vec());
                }
                None => missing.push(member),
            }
        }

        if missing.is_empty() {
            return Ok(Some(messages));
        }
        progress.missing = Some((step, missing));
        Ok(None)
    }
}

fn item(joint: Pedersen) -> Result<Vec<u8>, CeremonyFault> {
    Ok(json::to_canonical(&Item::Pedersen(joint))?)
}

/// Hashes a step's messages in member order. Each is terminated by a line feed, which messages
/// never contain.
fn digest(messages: &[Vec<u8>]) -> Digest {
    let mut hasher = Hasher::default();
    for message in messages {
        hasher.update(message);
        hasher.update(b"\n");
    }
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use chacha20::ChaCha20Rng;
    use rand_core::SeedableRng as _;

    use super::*;
    use crate::participants::ceremony::MessageFault;
    use crate::participants::custody::{Custody, DecryptFault};
    use crate::trustees::{TrusteeKey, Trustees};

    /// A test ceremony with three members.
    struct Ceremony {
        members: Vec<Custody>,
        table: Table,
        rng: ChaCha20Rng,
    }

    impl Ceremony {
        fn new(seed: u8) -> Self {
            let mut rng = ChaCha20Rng::from_seed([seed; 32]);
            let shape = Shape::new(3, 2).unwrap();
            let members =
                (1..=3).map(|index| Custody::member("", shape, index, &mut rng).unwrap()).collect();
            Self { members, table: Table::default(), rng }
        }

        /// Advances one member, saves and reloads its state, and publishes its messages.
        fn take_turn(&mut self, member: usize) -> Result<Progress, SeatFault> {
            let custody = &mut self.members[member - 1];
            let progress = custody.advance(&self.table, &mut self.rng).unwrap()?;
            *custody = Custody::parse(&custody.to_json().unwrap()).unwrap();
            for (step, message) in &progress.publish {
                self.table.put(*step, member, message.clone().into_bytes());
            }
            Ok(progress)
        }

        fn tamper(&mut self, step: Step, member: usize, change: impl Fn(&str) -> String) {
            let before =
                std::str::from_utf8(self.table.get(step, member).unwrap()).unwrap().to_owned();
            assert_ne!(change(&before), before);
            self.table.put(step, member, change(&before).into_bytes());
        }
    }

    #[test]
    fn three_members_derive_the_same_key_in_any_order() {
        let mut ceremony = Ceremony::new(1);
        let waiting = ceremony.take_turn(2).unwrap();
        assert_eq!(waiting.missing, Some((Step::Certificate, vec![1, 3])));
        assert!(!waiting.changed && waiting.joint.is_none());

        let mut joint = None;
        for member in [3, 1, 1, 2, 3, 2, 1, 3, 2] {
            let progress = ceremony.take_turn(member).unwrap();
            if progress.joint.is_some() {
                assert!(joint.is_none() || joint == progress.joint);
                joint = progress.joint;
            }
        }

        let mut items = b"[".to_vec();
        items.extend(joint.unwrap());
        items.push(b']');
        let (trustees, faults) = Trustees::parse(&items);
        assert_eq!(faults, []);
        for (owner, custody) in (1..).zip(&ceremony.members) {
            assert_eq!(
                custody.public_key().unwrap(),
                trustees.owner(owner).unwrap().key.unwrap().encode()
            );
        }

        // A member's key is not recognised if its public share is listed as a Single trustee.
        for (owner, custody) in (1..).zip(&ceremony.members) {
            assert_eq!(custody.owner(&trustees), Ok(owner));
        }
        let joint: Vec<Item> = json::from_canonical(&items).unwrap();
        let [Item::Pedersen(joint)] = joint.as_slice() else { panic!() };
        let share =
            TrusteeKey { signature: None, name: None, ..joint.verification_keys[0].clone() };
        let (alone, faults) = Trustees::parse(&json::to_canonical(&[Item::Single(share)]).unwrap());
        assert_eq!(faults, []);
        assert_eq!(ceremony.members[0].owner(&alone), Err(DecryptFault::NotATrustee));

        // A second call finds nothing left to do.
        let again = ceremony.take_turn(1).unwrap();
        assert!(
            !again.changed
                && again.publish.is_empty()
                && again.missing.is_none()
                && again.joint.is_some()
        );
    }

    #[test]
    fn messages_are_generated_once_for_a_fixed_set_of_members() {
        let mut ceremony = Ceremony::new(2);
        for member in 1..=3 {
            ceremony.take_turn(member).unwrap();
        }

        let first = ceremony.take_turn(1).unwrap();
        assert_eq!(first.publish.len(), 1);
        assert!(first.changed);

        // If a message is lost, the same one is sent again.
        ceremony.table.0.remove(&(Step::Polynomial, 1));
        let again = ceremony.take_turn(1).unwrap();
        assert_eq!((again.changed, &again.publish), (false, &first.publish));

        // Another member's certificate is replaced after it was answered.
        let mut other =
            Custody::member("", Shape::new(3, 2).unwrap(), 3, &mut ceremony.rng).unwrap();
        let certificate = other
            .advance(&Table::default(), &mut ceremony.rng)
            .unwrap()
            .unwrap()
            .publish
            .remove(0)
            .1;
        ceremony.table.put(Step::Certificate, 3, certificate.into_bytes());
        assert_eq!(ceremony.take_turn(1), Err(SeatFault::Exchanged(1)));

        // The member's own certificate is replaced.
        ceremony.table.put(Step::Certificate, 1, b"{}".to_vec());
        assert_eq!(ceremony.take_turn(1), Err(SeatFault::Own(1)));
    }

    #[test]
    fn identifies_the_sender_of_an_invalid_message() {
        let mut ceremony = Ceremony::new(3);
        for member in [1, 2, 3, 1, 2, 3] {
            ceremony.take_turn(member).unwrap();
        }

        ceremony.tamper(Step::Polynomial, 2, |text| text.replacen("coefexps", "coefexpz", 1));
        let culprit = |fault| match fault {
            Err(SeatFault::Ceremony(CeremonyFault::Member { member, .. })) => Some(member),
            _ => None,
        };
        assert_eq!(culprit(ceremony.take_turn(1)), Some(2));
        ceremony.tamper(Step::Polynomial, 2, |text| text.replacen("coefexpz", "coefexps", 1));

        // A member publishes the key of another.
        let stolen = ceremony.table.get(Step::Key, 2).unwrap().to_vec();
        ceremony.table.put(Step::Key, 3, stolen);
        let fault = ceremony.take_turn(1);
        assert_eq!(
            fault,
            Err(SeatFault::Ceremony(CeremonyFault::Member {
                member: 3,
                fault: MessageFault::ShareKey
            }))
        );
        assert_eq!(ceremony.members[0].public_key(), Err(KeyFault::Unfinished));
    }
}
