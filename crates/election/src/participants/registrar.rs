//! Makes the voters' credentials outside of the service (protocol.md Part I, 11).
//!
//! Whoever generates the credentials could vote in place of non-voters. So for a binding poll, the
//! service exports the voter list ([`Voters`]) to a computer that the owners control. That computer
//! generates the credentials, keeps the private ones ([`PrivateList`]) and returns only the public
//! points ([`Points`]). Each slip carries a credential and a serial number. The service controls
//! the serial numbers, and voids a lost slip by issuing a new one.
//!
//! All three are canonical JSON (RFC 8785). Points are returned with the voters' numbers, because
//! the service has to know whose slip was issued again. The published list is sorted by point and
//! does not show the voter (protocol.md Part I, 4).

use std::collections::HashSet;
use std::fmt;

use rand_core::CryptoRng;
use rayon::prelude::*;
use serde::{Deserialize, Serialize};
use yepiao_crypto::group::{Encoding, Point};
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

use crate::credential::{NotACredential, PrivateCredential};
use crate::jcs::{from_jcs, to_jcs};
use crate::json::{self, JsonFault};
use crate::parameters::is_uuid;
use crate::serial::Serial;
use crate::weight::{self, Weight};

const VOTERS: &str = "yepiao/voters/v1";
const POINTS: &str = "yepiao/points/v1";
const PRIVATE: &str = "yepiao/credentials/v1";

/// The maximum length of a voter's ID, room or name, in characters.
const MAX_TEXT_CHARS: usize = 400;

/// `voters.json`: everyone who gets a credential.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Voters {
    /// `yepiao/voters/v1`.
    pub format: String,
    /// The poll's uuid, which is an input to the key derivation.
    pub uuid: String,
    /// The voters, in the order in which slips are handed out.
    pub voters: Vec<Voter>,
    /// `https://host[:port]`: the address in the slips' links.
    pub weborigin: String,
}

/// A voter who needs a credential.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Voter {
    /// The masked name, to tell slips apart.
    pub name: String,
    /// The address to deliver the slip to.
    pub room: String,
    /// The slip's serial.
    pub serial: Serial,
    /// The voter's ID in the service.
    pub voter: String,
    /// The voter's weight: one person, and an area in 0.01 m².
    pub weight: Weight,
}

/// `points.json`: the public points for the service, in the order of `voters.json`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Points {
    /// `yepiao/points/v1`.
    pub format: String,
    /// One for each voter.
    pub points: Vec<VoterPoint>,
    /// The poll's uuid.
    pub uuid: String,
}

/// A voter's public credential.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VoterPoint {
    /// The public key x·G.
    pub point: Encoding,
    /// The voter's ID in the service.
    pub voter: String,
}

/// Why a list of voters is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum VotersFault {
    /// Not the canonical JSON of `voters.json`.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// The format is not supported.
    #[error("format: not {VOTERS}")]
    Format,
    /// The uuid is malformed.
    #[error("uuid: expected at least 14 Base58 characters")]
    Uuid,
    /// The web origin is not a plain HTTPS origin.
    #[error("weborigin: not of the form https://host or https://host:port")]
    WebOrigin,
    /// The list has no voters.
    #[error("voters: the list is empty")]
    Empty,
    /// A text is empty, too long, or has control characters.
    #[error("voters[{index}].{field}: empty, too long, or contains control characters")]
    Text {
        /// Position, from 0.
        index: usize,
        /// The name of the field.
        field: &'static str,
    },
    /// A weight is not one person and a positive area.
    #[error("voters[{index}].weight: expected one person and an area")]
    Weight {
        /// Position, from 0.
        index: usize,
    },
    /// A voter ID or serial number appears twice.
    #[error("voters[{index}].{field}: duplicate of voters[{first}]")]
    Twice {
        /// The index of the duplicate.
        index: usize,
        /// The index of the first occurrence.
        first: usize,
        /// `voter` or `serial`.
        field: &'static str,
    },
}

impl Voters {
    /// Creates and validates a voter list.
    pub fn new(uuid: String, weborigin: String, voters: Vec<Voter>) -> Result<Self, VotersFault> {
        let voters = Self { format: VOTERS.into(), uuid, voters, weborigin };
        voters.check()?;
        Ok(voters)
    }

    /// The bytes of `voters.json`.
    pub fn to_bytes(&self) -> Result<Vec<u8>, JsonFault> {
        to_jcs(self)
    }

    /// Reads the bytes of `voters.json`.
    pub fn parse(bytes: &[u8]) -> Result<Self, VotersFault> {
        let voters: Self = from_jcs(bytes)?;
        voters.check()?;
        Ok(voters)
    }

    fn check(&self) -> Result<(), VotersFault> {
        if self.format != VOTERS {
            return Err(VotersFault::Format);
        }
        if !is_uuid(&self.uuid) {
            return Err(VotersFault::Uuid);
        }

        let host = self.weborigin.strip_prefix("https://").unwrap_or_default();
        let is_host = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'.' | b':');
        if host.is_empty() || !host.bytes().all(is_host) {
            return Err(VotersFault::WebOrigin);
        }
        if self.voters.is_empty() {
            return Err(VotersFault::Empty);
        }

        let mut seen = std::collections::HashMap::new();
        for (index, voter) in self.voters.iter().enumerate() {
            let Voter { name, room, serial, voter, weight } = voter;
            for (field, text) in [("name", name), ("room", room), ("voter", voter)] {
                if text.is_empty()
                    || text.chars().count() > MAX_TEXT_CHARS
                    || text.contains(char::is_control)
                {
                    return Err(VotersFault::Text { index, field });
                }
            }

            if weight.people != 1 || !(1..=weight::MAX).contains(&weight.area) {
                return Err(VotersFault::Weight { index });
            }
            for (field, text) in [("voter", voter.clone()), ("serial", serial.to_string())] {
                if let Some(first) = seen.insert((field, text), index) {
                    return Err(VotersFault::Twice { index, first, field });
                }
            }
        }
        Ok(())
    }
}

/// The private credentials and the details printed on their slips. Keep this secret, because anyone
/// who has it can vote as any owner.
#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
#[serde(deny_unknown_fields)]
pub struct PrivateList {
    format: String,
    uuid: String,
    weborigin: String,
    slips: Vec<Slip>,
}

/// A voter's private credential and slip.
#[derive(Clone, Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
#[serde(deny_unknown_fields)]
struct Slip {
    voter: String,
    room: String,
    name: String,
    serial: String,
    credential: String,
}

/// The text is not a list of private credentials.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not a Yepiao private credentials file")]
pub struct NotAPrivateList;

impl PrivateList {
    /// Makes a fresh credential for every voter.
    pub fn make<R: CryptoRng + ?Sized>(voters: &Voters, rng: &mut R) -> Self {
        let mut slips = Vec::with_capacity(voters.voters.len());
        for Voter { name, room, serial, voter, .. } in &voters.voters {
            let credential = PrivateCredential::random(rng).expose().to_owned();
            slips.push(Slip {
                voter: voter.clone(),
                room: room.clone(),
                name: name.clone(),
                serial: serial.to_string(),
                credential,
            });
        }

        Self {
            format: PRIVATE.into(),
            uuid: voters.uuid.clone(),
            weborigin: voters.weborigin.clone(),
            slips,
        }
    }

    /// Parses and validates a private credentials file.
    pub fn parse(bytes: &[u8]) -> Result<Self, NotAPrivateList> {
        let list: Self = json::from_canonical_secret(bytes).map_err(|_| NotAPrivateList)?;
        let usable =
            list.slips.iter().all(|slip| PrivateCredential::parse(&slip.credential).is_ok());
        let distinct = list.slips.iter().map(|slip| &slip.credential).collect::<HashSet<_>>().len()
            == list.slips.len();
        if list.format == PRIVATE && usable && distinct { Ok(list) } else { Err(NotAPrivateList) }
    }

    /// Serialises the list. The output is secret.
    pub fn to_json(&self) -> Result<Zeroizing<Vec<u8>>, JsonFault> {
        json::to_canonical_secret(self)
    }

    /// The poll's uuid.
    pub fn uuid(&self) -> &str {
        &self.uuid
    }

    /// The address in the slips' links.
    pub fn weborigin(&self) -> &str {
        &self.weborigin
    }

    /// The number of credentials.
    pub fn len(&self) -> usize {
        self.slips.len()
    }

    /// Whether the list is empty.
    pub fn is_empty(&self) -> bool {
        self.slips.is_empty()
    }

    /// The public points, for the service.
    pub fn points(&self) -> Result<Points, NotACredential> {
        let point = |slip: &Slip| {
            let secret = PrivateCredential::parse(&slip.credential)?.secret(&self.uuid);
            Ok(VoterPoint {
                point: Point::generator_times(&secret).encode(),
                voter: slip.voter.clone(),
            })
        };
        let points = self.slips.par_iter().map(point).collect::<Result<_, _>>()?;
        Ok(Points { format: POINTS.into(), points, uuid: self.uuid.clone() })
    }

    /// Exports the slips for printing, as CSV (RFC 4180) with a header row. The columns are the
    /// room, name, serial number and QR link. The output is secret.
    pub fn slips(&self) -> Zeroizing<String> {
        let lengths = self.slips.iter().map(|slip| slip.room.len().saturating_add(slip.name.len()));
        let length = lengths.fold(0, usize::saturating_add);
        // Escaping quotes at most doubles the length, and the rest of each line is short.
        let per_slip = self.weborigin.len().saturating_add(self.uuid.len()).saturating_add(80);
        let line = per_slip.saturating_mul(self.slips.len());
        let mut text = Zeroizing::new(String::with_capacity(
            length.saturating_mul(2).saturating_add(line).saturating_add(80),
        ));

        text.push_str("room,name,serial,link\r\n");
        for Slip { room, name, serial, credential, .. } in &self.slips {
            push_quoted(room, &mut text);
            text.push(',');
            push_quoted(name, &mut text);
            text.extend([",", serial, ",", &self.weborigin, "/v/", &self.uuid]);
            text.extend(["#", credential, ".", serial, "\r\n"]);
        }
        text
    }
}

/// Appends a quoted CSV cell. An apostrophe is added if a spreadsheet would treat it as a formula.
fn push_quoted(cell: &str, text: &mut String) {
    text.push('"');
    if cell.starts_with(['=', '+', '-', '@']) {
        text.push('\'');
    }
    for character in cell.chars() {
        if character == '"' {
            text.push('"');
        }
        text.push(character);
    }
    text.push('"');
}

impl fmt::Debug for PrivateList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "PrivateList({} credentials, …)", self.slips.len())
    }
}

/// Why a list of points is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum PointsFault {
    /// The format is not supported.
    #[error("format: not {POINTS}")]
    Format,
    /// The points belong to another poll.
    #[error("uuid: belongs to another poll")]
    Uuid,
    /// The number of points differs from the number of voters.
    #[error("points: {found} instead of {expected}")]
    Count {
        /// The number of points.
        found: usize,
        /// How many voters there are.
        expected: usize,
    },
    /// The voter is unknown or appears twice.
    #[error("points[{0}].voter: not a voter in this poll, or listed twice")]
    Voter(usize),
    /// The same point appears twice.
    #[error("points[{0}].point: duplicate of an earlier point")]
    Twice(usize),
    /// The point is invalid or is the identity, whose secret key is public.
    #[error("points[{0}].point: not a credential")]
    Point(usize),
}

impl Points {
    /// Checks that the list belongs to the poll `uuid` and has exactly one valid credential per
    /// voter.
    pub fn check<'v>(
        &self,
        uuid: &str,
        voters: impl IntoIterator<Item = &'v str>,
    ) -> Result<(), PointsFault> {
        let mut unmatched: HashSet<&str> = voters.into_iter().collect();
        if self.format != POINTS {
            return Err(PointsFault::Format);
        }
        if self.uuid != uuid {
            return Err(PointsFault::Uuid);
        }

        let found = self.points.len();
        let expected = unmatched.len();
        if found != expected {
            return Err(PointsFault::Count { found, expected });
        }

        let mut seen = HashSet::with_capacity(found);
        for (index, VoterPoint { point, voter }) in self.points.iter().enumerate() {
            if !unmatched.remove(voter.as_str()) {
                return Err(PointsFault::Voter(index));
            }
            if !seen.insert(*point) {
                return Err(PointsFault::Twice(index));
            }
        }

        let is_valid =
            |entry: &VoterPoint| entry.point.decode().is_ok_and(|point| !point.is_identity());
        match self.points.par_iter().position_first(|entry| !is_valid(entry)) {
            Some(index) => Err(PointsFault::Point(index)),
            None => Ok(()),
        }
    }

    /// The bytes of `points.json`.
    pub fn to_bytes(&self) -> Result<Vec<u8>, JsonFault> {
        to_jcs(self)
    }
}

#[cfg(test)]
mod tests {
    use chacha20::ChaCha20Rng;
    use rand_core::SeedableRng as _;

    use super::*;

    fn voters() -> Voters {
        let voter = |number: u64| Voter {
            name: format!("王{number}*"),
            room: format!("7 号楼 {number}01"),
            serial: Serial::random(&mut ChaCha20Rng::from_seed(
                [u8::try_from(number).unwrap(); 32],
            )),
            voter: format!("voter-{number}"),
            weight: Weight { people: 1, area: 8_900 + number },
        };
        Voters {
            format: VOTERS.into(),
            uuid: "o3JHbEwRLoXJh1".into(),
            voters: (1..=3).map(voter).collect(),
            weborigin: "https://vote.example:8443".into(),
        }
    }

    fn fault(change: impl Fn(&mut Voters)) -> VotersFault {
        let mut changed = voters();
        change(&mut changed);
        Voters::parse(&to_jcs(&changed).unwrap()).unwrap_err()
    }

    #[test]
    fn every_voter_gets_a_credential_and_the_service_sees_only_public_keys() {
        let read = Voters::parse(&to_jcs(&voters()).unwrap()).unwrap();
        let list = PrivateList::make(&read, &mut ChaCha20Rng::from_seed([9; 32]));
        let text = list.to_json().unwrap();
        let again = PrivateList::parse(&text).unwrap();
        let points = again.points().unwrap();
        assert_eq!(points, list.points().unwrap());
        assert_eq!(
            points.points.iter().map(|point| point.voter.as_str()).collect::<Vec<_>>(),
            ["voter-1", "voter-2", "voter-3"]
        );
        assert_eq!(points.points.iter().map(|point| point.point).collect::<HashSet<_>>().len(), 3);

        let public = String::from_utf8(points.to_bytes().unwrap()).unwrap();
        for (slip, point) in list.slips.iter().zip(&points.points) {
            assert!(!public.contains(&slip.credential));
            let secret =
                PrivateCredential::parse(&slip.credential).unwrap().secret("o3JHbEwRLoXJh1");
            assert_eq!(Point::generator_times(&secret).encode(), point.point);
        }
        assert_eq!(format!("{list:?}"), "PrivateList(3 credentials, …)");

        let slips = list.slips();
        let serial = &list.slips[0].serial;
        let credential = &list.slips[0].credential;
        let link = format!("https://vote.example:8443/v/o3JHbEwRLoXJh1#{credential}.{serial}");
        let first = format!("\"7 号楼 101\",\"王1*\",{serial},{link}");
        assert_eq!(slips.lines().nth(1), Some(first.as_str()));
        assert_eq!(slips.lines().count(), 4);
    }

    #[test]
    fn rejects_duplicate_or_invalid_voters() {
        use VotersFault::*;
        for (expected, change) in [
            (
                Twice { index: 2, first: 0, field: "voter" },
                (|v| v.voters[2].voter = v.voters[0].voter.clone()) as fn(&mut Voters),
            ),
            (Twice { index: 2, first: 1, field: "serial" }, |v| {
                v.voters[2].serial = v.voters[1].serial;
            }),
            (Weight { index: 1 }, |v| v.voters[1].weight.people = 2),
            (Weight { index: 1 }, |v| v.voters[1].weight.area = 0),
            (Text { index: 0, field: "room" }, |v| v.voters[0].room.clear()),
            (Text { index: 0, field: "name" }, |v| v.voters[0].name = "王\u{1b}[2J".into()),
            (Format, |v| v.format = POINTS.into()),
            (Uuid, |v| v.uuid = "o3JHbEwRLoXJ0".into()),
            (WebOrigin, |v| v.weborigin = "http://vote.example".into()),
            (WebOrigin, |v| v.weborigin = "https://vote.example/x#".into()),
            (Empty, |v| v.voters.clear()),
        ] {
            assert_eq!(fault(change), expected);
        }
        assert!(matches!(Voters::parse(b"{}"), Err(Json(_))));

        // A serial that was misread.
        let text = String::from_utf8(to_jcs(&voters()).unwrap()).unwrap();
        let serial = voters().voters[0].serial.to_string();
        let misread = format!("{}{}", &serial[..7], if serial.ends_with('0') { '1' } else { '0' });
        assert!(matches!(Voters::parse(text.replace(&serial, &misread).as_bytes()), Err(Json(_))));
    }

    #[test]
    fn requires_one_valid_point_per_voter() {
        let list = PrivateList::make(&voters(), &mut ChaCha20Rng::from_seed([9; 32]));
        let ids = ["voter-1", "voter-2", "voter-3"];
        let fault = |change: fn(&mut Points)| {
            let mut points = list.points().unwrap();
            change(&mut points);
            points.check("o3JHbEwRLoXJh1", ids).err()
        };

        assert_eq!(fault(|_| ()), None);
        assert_eq!(fault(|points| points.points.reverse()), None);
        assert_eq!(fault(|points| points.format = VOTERS.into()), Some(PointsFault::Format));
        assert_eq!(fault(|points| points.uuid = "o3JHbEwRLoXJh2".into()), Some(PointsFault::Uuid));
        assert_eq!(
            fault(|points| drop(points.points.pop())),
            Some(PointsFault::Count { found: 2, expected: 3 })
        );
        assert_eq!(
            fault(|points| points.points[1].voter = "voter-1".into()),
            Some(PointsFault::Voter(1))
        );
        assert_eq!(
            fault(|points| points.points[2].voter = "voter-4".into()),
            Some(PointsFault::Voter(2))
        );
        assert_eq!(
            fault(|points| points.points[2].point = points.points[0].point),
            Some(PointsFault::Twice(2))
        );

        let identity = format!("{}1", "0".repeat(63)).parse().unwrap();
        let mut points = list.points().unwrap();
        points.points[0].point = identity;
        assert_eq!(points.check("o3JHbEwRLoXJh1", ids), Err(PointsFault::Point(0)));
    }

    #[test]
    fn rejects_malformed_private_lists() {
        let list = PrivateList::make(&voters(), &mut ChaCha20Rng::from_seed([9; 32]));
        let text = String::from_utf8(list.to_json().unwrap().to_vec()).unwrap();
        let first = &list.slips[0].credential;
        let second = &list.slips[1].credential;
        for wrong in [
            text.replace(first, second),
            text.replace(first, "x"),
            text.replace("/v1", "/v2"),
            format!("{text} "),
        ] {
            assert_eq!(PrivateList::parse(wrong.as_bytes()).err(), Some(NotAPrivateList));
        }

        let mut text = String::new();
        push_quoted("=1+\"2\"", &mut text);
        assert_eq!(text, "\"'=1+\"\"2\"\"\"");
    }
}
