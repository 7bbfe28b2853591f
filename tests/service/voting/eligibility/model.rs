//! A reference model of a small community and the legal rules that apply to it. It shares no code
//! with the service, and identifies people by index instead of by name or ID number.

use std::collections::BTreeSet;

use crate::support::election::id_number;

pub(super) type PersonId = usize;

#[derive(Clone)]
pub(super) struct Person {
    pub(super) name: String,
    pub(super) id_number: Option<String>,
}

#[derive(Clone)]
pub(super) struct Flat {
    pub(super) room: String,
    square_metres: usize,
    pub(super) owner: PersonId,
}

#[derive(Clone)]
pub(super) struct Model {
    pub(super) people: Vec<Person>,
    pub(super) flats: Vec<Flat>,
}

/// The first two people share a name, and neither has an ID number on the roll.
pub(super) const NAMESAKES: usize = 2;

impl Model {
    pub(super) fn new() -> Self {
        let people = "王王赵钱孙李周吴郑冯".chars().enumerate().map(|(index, surname)| Person {
            name: format!("{surname}春兰"),
            id_number: (index >= NAMESAKES && index.is_multiple_of(2)).then(|| id_number(index)),
        });
        let owners = [0, 0, 1, 2, 2, 3, 3, 4, 5, 6];
        let flats = owners.into_iter().enumerate().map(|(index, owner)| Flat {
            room: format!("{}01", index + 1),
            square_metres: 60 + 7 * index,
            owner,
        });
        Self { people: people.collect(), flats: flats.collect() }
    }

    pub(super) fn to_csv(&self) -> String {
        let mut lines = vec!["楼栋,单元,房号,建筑面积,业主姓名,证件号码".to_owned()];
        for Flat { room, square_metres, owner } in &self.flats {
            let Person { name, id_number } = &self.people[*owner];
            let id_number = id_number.as_deref().unwrap_or_default();
            lines.push(format!("6,2,{room},{square_metres}.00,{name},{id_number}"));
        }
        lines.join("\n")
    }

    pub(super) fn rooms_of(&self, person: PersonId) -> Vec<String> {
        self.flats
            .iter()
            .filter(|flat| flat.owner == person)
            .map(|flat| flat.room.clone())
            .collect()
    }

    pub(super) fn owner_of(&self, room: &str) -> PersonId {
        self.flats.iter().find(|flat| flat.room == room).unwrap().owner
    }

    /// Each owner counts once, however many flats they have.
    pub(super) fn voters(&self) -> BTreeSet<PersonId> {
        self.flats.iter().map(|flat| flat.owner).collect()
    }

    pub(super) fn may_stand(&self, person: PersonId) -> bool {
        self.voters().contains(&person)
    }

    fn area_of(&self, people: &BTreeSet<PersonId>) -> usize {
        let flats = self.flats.iter().filter(|flat| people.contains(&flat.owner));
        flats.map(|flat| flat.square_metres).sum()
    }

    /// Article 278 of the Civil Code requires two thirds of the owners and two thirds of the area.
    pub(super) fn has_quorum(&self, participants: &BTreeSet<PersonId>) -> bool {
        let voters = self.voters();
        3 * participants.len() >= 2 * voters.len()
            && 3 * self.area_of(participants) >= 2 * self.area_of(&voters)
    }
}
