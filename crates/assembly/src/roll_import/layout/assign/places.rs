//! Finds address columns by their content when the headings are misleading.

use std::collections::BTreeSet;

use super::{Assignment, Field, Role};
use crate::roll_import::address::{
    is_code, is_record_heading, is_room_number, read_building, read_flat,
};
use crate::roll_import::layout::guess::{CellMatcher, SAMPLE, share, texts};
use crate::roll_import::layout::meaning::{Meaning, Who};
use crate::roll_import::value::place;

const PLACES: [Field; 4] = [Field::Building, Field::Stair, Field::Room, Field::Address];

impl Assignment<'_> {
    pub(super) fn find_places_by_content(&mut self) {
        let addresses = self.find_addresses();
        self.ignore_record_codes(addresses.is_some());
        match addresses.filter(|index| self.is_flat_column(*index)) {
            Some(index) => self.take_addresses(index),
            None => self.find_parts_of_address(),
        }
    }

    /// Finds the non-empty column whose heading best matches a field.
    fn find_by_heading(&self, field: Field) -> Option<usize> {
        let candidates = self.candidates_for(field).into_iter();
        candidates.filter(|(_, index)| !self.is_empty(*index)).min().map(|(_, index)| index)
    }

    fn has_heading(&self, index: usize, words: &[&str]) -> bool {
        let heading = self.name(index);
        words.iter().any(|word| heading.contains(word))
    }

    /// Whether a heading says that the address is the property's, and not where its owner lives.
    fn is_about_property(&self, index: usize) -> bool {
        self.has_heading(index, &["坐落", "座落", "房", "物业", "不动产"])
    }

    fn has_addresses(&self, index: usize) -> bool {
        share(self.lines, index, |text, _| read_flat(text).is_some()) >= 60
    }

    /// Counts the distinct value combinations in these columns. Empty cells repeat the value above.
    fn count_distinct(&self, columns: &[usize]) -> usize {
        let mut last = vec![""; columns.len()];
        let mut seen = BTreeSet::new();
        for line in self.lines.iter().take(SAMPLE) {
            for (index, text) in columns.iter().zip(&mut last) {
                *text = line
                    .cell(*index)
                    .filter(|cell| !cell.is_blank())
                    .map_or(*text, |cell| cell.text.trim());
            }
            seen.insert(last.clone());
        }
        seen.len()
    }

    /// Whether these columns vary enough to identify flats, which have at most a few rows each.
    fn could_identify_flats(&self, columns: &[usize]) -> bool {
        self.count_distinct(columns).saturating_mul(3) > self.lines.len().min(SAMPLE)
    }

    /// The likeliest column with a whole address in each row.
    fn find_addresses(&self) -> Option<usize> {
        let may_be_place = |(meaning, index): &(Meaning, usize)| match meaning {
            // If there is a building column, `2-501` is the stairwell and room.
            Meaning::Field(Field::Stair, _) if self.find_by_heading(Field::Building).is_some() => {
                false
            }
            Meaning::Field(field, _) => {
                PLACES.contains(field) && !self.has_heading(*index, &["车", "储"])
            }
            Meaning::Unknown | Meaning::Region | Meaning::Person(Field::Name, Who::Unclear) => {
                !self.has_heading(*index, &["车", "储", "住", "原"])
            }
            _ => false,
        };

        let columns = self.free(Some).into_iter().filter(may_be_place).map(|(_, index)| index);
        let found = columns
            .filter(|index| self.has_addresses(*index) && self.could_identify_flats(&[*index]));
        let headed = self.find_by_heading(Field::Address);
        found.max_by_key(|index| {
            let is_location = self.has_heading(*index, &["坐落", "座落"]);
            (is_location, self.is_about_property(*index), Some(*index) == headed)
        })
    }

    /// Ignores columns of record codes, unless no other column identifies the flat. The table is
    /// then flagged for review instead of being rejected.
    fn ignore_record_codes(&mut self, has_addresses: bool) {
        let all = PLACES.into_iter().flat_map(|field| {
            self.candidates_for(field).into_iter().map(move |(_, index)| (field, index))
        });
        let (codes, others): (Vec<_>, Vec<_>) =
            all.partition(|(_, index)| share(self.lines, *index, |text, _| is_code(text)) >= 60);
        let has_flats = others.iter().any(|(field, index)| match field {
            Field::Room => !self.is_empty(*index),
            Field::Address => {
                self.count_distinct(&[*index]) > 1 && self.could_identify_flats(&[*index])
            }
            _ => false,
        });

        for (field, index) in codes {
            if has_addresses || (has_flats && field != Field::Building) {
                self.set_meaning(index, Meaning::Irrelevant);
            }
        }
    }

    /// Whether a full-address column identifies flats better than the columns matched by heading.
    fn is_flat_column(&self, addresses: usize) -> bool {
        let headed = PLACES.map(|field| self.find_by_heading(field));
        let [building, stair, room, address] = headed;
        let mut known = self.unassigned_with(&[Meaning::Floor, Meaning::Part]);
        known.extend(headed.into_iter().flatten().filter(|index| *index != addresses));
        let is_more_specific =
            self.count_distinct(&[addresses]) >= self.count_distinct(&known).saturating_mul(2);
        let is_own = self.is_about_property(addresses);

        match room {
            None => {
                is_more_specific
                    || (building.is_none() && stair.is_none())
                    || (is_own && address.is_some_and(|address| !self.is_about_property(address)))
            }
            Some(room) if self.has_addresses(room) => false,
            Some(room) if self.ends_with_room(addresses, room) => building.is_none(),
            Some(room) => {
                let is_record = is_record_heading(&self.name(room));
                let has_numbers = share(self.lines, room, |text, _| is_room_number(text)) >= 60;
                (is_record && (is_own || (building.is_none() && !has_numbers)))
                    || (is_own && is_more_specific && !has_numbers)
            }
        }
    }

    /// Whether most addresses end with the room of their row.
    fn ends_with_room(&self, addresses: usize, room: usize) -> bool {
        let rows = self.lines.iter().take(SAMPLE).filter_map(|line| {
            let [.., own] = read_flat(&line.cell(addresses)?.text)?;
            Some(
                own.trim_start_matches('0')
                    == place::room(&line.cell(room)?.text).trim_start_matches('0'),
            )
        });
        let (same, other): (Vec<bool>, Vec<bool>) = rows.partition(|is_same| *is_same);
        same.len() > other.len()
    }

    fn take_addresses(&mut self, addresses: usize) {
        let is_headed = self.find_by_heading(Field::Address) == Some(addresses);
        let rooms = self
            .candidates_for(Field::Room)
            .into_iter()
            .filter(|(_, room)| !self.ends_with_room(addresses, *room));
        // Keep columns such as 车位号, which identify the units that are not homes.
        let rooms = rooms.filter(|(_, room)| !self.has_heading(*room, &["车", "储", "铺"]));
        for (_, index) in rooms.chain(self.candidates_for(Field::Address)).collect::<Vec<_>>() {
            self.set_meaning(index, Meaning::Irrelevant);
        }

        self.set_meaning(addresses, Meaning::Field(Field::Address, 0));
        self.guessed.extend((!is_headed).then_some((addresses, Field::Address)));
    }

    /// Finds the room column if the address covers only the community, and finds building and
    /// stairwell columns by suffix (`3栋`, `2单元`).
    fn find_parts_of_address(&mut self) {
        let [building, stair, room, address] = PLACES.map(|field| self.find_by_heading(field));
        let known: Vec<usize> = [building, stair, address].into_iter().flatten().collect();
        let lacks_rooms =
            room.is_none() && address.is_some_and(|address| !self.has_addresses(address));
        let has_rooms = room.is_some_and(|room| !self.has_addresses(room))
            || (lacks_rooms
                && self.count_distinct(&known).saturating_mul(2) <= self.lines.len().min(SAMPLE)
                && self.take_unknown(Field::Room, |text, _| {
                    is_room_number(text) && !text.starts_with("19")
                }));

        if has_rooms
            && building.is_none()
            && !self.take_unknown(Field::Building, |text, _| is_bare_building(text))
        {
            self.take_unknown(Field::Address, |text, _| read_building(text).is_some());
        }
        if has_rooms && stair.is_none() {
            self.take_unknown(Field::Stair, |text, _| {
                text.ends_with("单元") && text.chars().count() <= 4
            });
        }
    }

    /// Finds a stairwell column with an ambiguous heading, such as 门栋 next to 楼号, or 门牌号 between 楼号
    /// and 室号.
    pub(super) fn choose_stair_by_neighbours(&mut self) {
        let [building, room] =
            [Field::Building, Field::Room].map(|field| self.taken(field, Role::Whole));
        let Some((building, room)) = building.zip(room).filter(|_| !self.has(Field::Stair)) else {
            return;
        };

        let divides_buildings = |index: usize| {
            let stairs = self.count_distinct(&[building, index]);
            self.count_distinct(&[building]) < stairs
                && stairs < self.count_distinct(&[building, index, room])
        };
        let is_stair = |index: &usize| {
            let is_between =
                (building..room).contains(index) && self.has_heading(*index, &["门", "座"]);
            (self.has_heading(*index, &["门栋", "栋口", "楼门", "门洞", "梯口", "楼梯"])
                || (is_between && divides_buildings(*index)))
                && share(self.lines, *index, |text, _| place::stair(text).chars().count() <= 2)
                    >= 90
        };
        let may_be_stair = |meaning: Meaning| {
            matches!(meaning, Meaning::Unknown | Meaning::Field(Field::Building | Field::Room, _))
        };

        let columns = self.free(|meaning| may_be_stair(meaning).then_some(()));
        if let Some(index) = columns.into_iter().map(|((), index)| index).find(is_stair) {
            self.set(index, Field::Stair, Role::Whole);
            self.guessed.push((index, Field::Stair));
        }
    }

    /// Assigns the field to the first unrecognised column whose cells match. Returns whether one
    /// was found.
    fn take_unknown(&mut self, field: Field, is_match: CellMatcher) -> bool {
        let unknown = self.unassigned_with(&[
            Meaning::Unknown,
            Meaning::Region,
            Meaning::Person(Field::Name, Who::Unclear),
        ]);
        let varies =
            |index: usize| texts(self.lines, index).take(SAMPLE).collect::<BTreeSet<_>>().len() > 1;
        let Some(index) = unknown
            .into_iter()
            .find(|index| share(self.lines, *index, is_match) >= 90 && varies(*index))
        else {
            return false;
        };

        for (_, other) in self.candidates_for(field) {
            self.set_meaning(other, Meaning::Irrelevant);
        }
        self.set_meaning(index, Meaning::Field(field, 0));
        self.guessed.push((index, field));
        true
    }
}

fn is_bare_building(text: &str) -> bool {
    text.chars().count() <= 7 && read_building(text).is_some()
}
