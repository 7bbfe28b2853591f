//! What really happened. Nothing here talks to the service or uses the product's code.

pub(super) mod law;
pub(super) mod round;

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use serde_json::{Value, json};

use self::round::{Round, Voter};
use crate::builders::nominations::id_number;

/// All flats are in one stairwell, so a room number identifies a flat.
pub(super) type Room = usize;

pub(super) const FIRST_ROOM: Room = 101;
/// The flat of an owner who never stands, votes or sells.
pub(super) const BYSTANDER: Room = 112;
/// A small flat that belongs to the owner of 109.
const SECOND_FLAT: Room = 113;
/// The flats that belong to a couple, if any do.
pub(super) const SHARED_FLATS: [Room; 2] = [102, 105];

/// The owners of 110 and 111 are namesakes. Everybody else has a surname of their own, so that a
/// masked name identifies them.
const SURNAMES: &str =
    "丁王石刘李周赵高黄韩韩谢吴郑冯陈卫蒋沈杨朱秦许何吕施张孔曹严金魏陶姜戚邹喻柏窦章苏潘葛范";
/// The people who are willing to serve on the committee.
const VOLUNTEERS: usize = 9;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Person(usize);

impl Person {
    pub(super) fn phone(self) -> String {
        format!("139000001{:02}", self.0)
    }

    pub(super) fn id_number(self) -> String {
        id_number(self.0 + 1)
    }
}

pub(super) struct Flat {
    /// In 0.01 m².
    pub(super) area: usize,
    pub(super) owner: Person,
    /// Owns nothing else, and leaves voting and standing to the owner.
    pub(super) co_owner: Option<Person>,
    /// The owners according to the property company, which does not hear of registrations.
    pub(super) filed_owners: Vec<Person>,
}

impl Flat {
    pub(super) fn new(area: usize, owner: Person) -> Self {
        Self { area, owner, co_owner: None, filed_owners: vec![owner] }
    }

    pub(super) fn list_owners(&self) -> Vec<Person> {
        [self.owner].into_iter().chain(self.co_owner).collect()
    }
}

/// Something that the service has to be told. It happened even if the service refuses it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum News {
    /// A buyer or an omitted owner registers.
    Registration(Room),
    /// An owner shows staff a title deed that differs from the roll.
    Deed(Room),
    /// The property company sends a file with a change.
    NewFile,
    Withdrawal(Person),
    Resignation(Person),
    /// Concerns the poll at this position.
    Objection(usize, Grievance),
    /// A court annuls the election of the poll at this position.
    Order(usize),
    /// A higher court overturns that order.
    Appeal(usize),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Grievance {
    Groundless,
    Miscount,
    /// This owner's vote was forged or wrongly left out.
    Ballot(Room),
}

pub(super) struct World {
    /// The true time, whatever the machine's clock shows.
    pub(super) now: Timestamp,
    names: Vec<String>,
    pub(super) flats: BTreeMap<Room, Flat>,
    /// The committee that was in office before the first poll.
    pub(super) incumbents: Vec<Person>,
    pub(super) rounds: Vec<Round>,
    pub(super) news: Vec<News>,
}

pub(super) fn address(room: Room) -> Value {
    json!({ "building": "1", "stair": "1", "room": room.to_string() })
}

/// Reads the field `room`, which is either `101` or `1-1-101`.
pub(super) fn room_at(address: &Value) -> Room {
    address["room"].as_str().unwrap().trim_start_matches("1-1-").parse().unwrap()
}

impl World {
    pub(super) fn new(has_co_owners: bool) -> Self {
        let mut world = Self {
            now: "2026-03-02T01:00:00Z".parse().unwrap(),
            names: Vec::new(),
            flats: BTreeMap::new(),
            incumbents: Vec::new(),
            rounds: vec![Round::default()],
            news: Vec::new(),
        };

        for room in FIRST_ROOM..=BYSTANDER {
            let owner = world.add_person();
            let area = 9000 - 137 * (room - FIRST_ROOM);
            world.flats.insert(room, Flat::new(area, owner));
        }

        let owner = world.owner_of(109);
        world.flats.insert(SECOND_FLAT, Flat::new(3000, owner));

        for room in SHARED_FLATS.into_iter().filter(|_| has_co_owners) {
            let spouse = world.add_person();
            let flat = world.flats.get_mut(&room).unwrap();
            flat.co_owner = Some(spouse);
            flat.filed_owners.push(spouse);
        }
        world
    }

    pub(super) fn add_person(&mut self) -> Person {
        let person = Person(self.names.len());
        self.names.push(format!("{}春兰", SURNAMES.chars().nth(person.0).unwrap()));
        person
    }

    pub(super) fn name(&self, person: Person) -> String {
        self.names[person.0].clone()
    }

    pub(super) fn respell(&mut self, person: Person) {
        self.names[person.0] = self.name(person).replace('兰', "岚");
    }

    /// Recognises somebody by their surname, so the name may be masked or misspelt.
    pub(super) fn recognise(&self, name: &str) -> Option<Person> {
        self.names.iter().position(|known| known.chars().next() == name.chars().next()).map(Person)
    }

    pub(super) fn owner_of(&self, room: Room) -> Person {
        self.flats[&room].owner
    }

    pub(super) fn rooms_of(&self, person: Person) -> Vec<Room> {
        self.flats.keys().copied().filter(|room| self.owner_of(*room) == person).collect()
    }

    pub(super) fn is_owner(&self, person: Person) -> bool {
        !self.rooms_of(person).is_empty()
    }

    /// Whether somebody is both allowed and willing to be on the committee.
    pub(super) fn can_serve(&self, person: Person) -> bool {
        let exits = [News::Withdrawal(person), News::Resignation(person)];

        self.is_owner(person) && !exits.iter().any(|exit| self.news.contains(exit))
    }

    pub(super) fn list_volunteers(&self) -> impl Iterator<Item = Person> {
        (0..VOLUNTEERS).map(Person).filter(|person| self.can_serve(*person))
    }

    pub(super) fn is_order_in_force(&self, poll: usize) -> bool {
        self.news.contains(&News::Order(poll)) && !self.news.contains(&News::Appeal(poll))
    }

    /// Each owner or couple is one voter, however many flats they have. The key is their first flat.
    pub(super) fn list_voters(&self) -> BTreeMap<Room, Voter> {
        let owners: BTreeSet<Person> = self.flats.values().map(|flat| flat.owner).collect();
        let to_voter = |owner| {
            let rooms = self.rooms_of(owner);
            let area = rooms.iter().map(|room| self.flats[room].area).sum();
            (rooms[0], Voter { owners: self.flats[&rooms[0]].list_owners(), rooms, area })
        };

        owners.into_iter().map(to_voter).collect()
    }

    pub(super) fn write_company_file(&self, has_numbers: bool) -> String {
        let has_shares = self.flats.values().any(|flat| flat.filed_owners.len() > 1);
        let heading = if has_shares { ",份额" } else { "" };
        let mut lines =
            vec![format!("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号{heading}")];

        for (room, flat) in &self.flats {
            let area = format!("{}.{:02}", flat.area / 100, flat.area % 100);
            for (position, owner) in flat.filed_owners.iter().enumerate() {
                let phone = if position == 0 { owner.phone() } else { String::new() };
                let numbers = has_numbers.then(|| [owner.id_number(), phone]);
                let numbers = numbers.unwrap_or_default().join(",");
                let share = has_shares.then(|| format!(",{}%", 100 / flat.filed_owners.len()));
                let share = share.unwrap_or_default();
                lines.push(format!("1,1,{room},{area},{},{numbers}{share}", self.name(*owner)));
            }
        }
        lines.join("\n") + "\n"
    }
}
