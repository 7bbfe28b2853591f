//! Chooses a column for each field when there are several candidates.

mod people;
mod places;

use std::collections::{BTreeMap, BTreeSet};

use yepiao_election::roll::UnitUse;

use super::guess::{self, share, texts};
use super::headings::SUBSTRING_RANK;
use super::meaning::{AreaKind, Meaning, Who};
use super::parking::bare_use;
use super::{Column, Mapping, Role};
use crate::roll_import::field::Field;
use crate::roll_import::notes::Note;
use crate::roll_import::sheet::Line;
use crate::roll_import::value::area::area;
use crate::roll_import::value::width::tight;
use crate::roll_import::value::{owner, part, place, word};

/// The working state for assigning fields to a table's columns.
struct Assignment<'a> {
    columns: &'a mut [Column],
    lines: &'a [Line],
    meanings: Vec<Meaning>,
    roles: Vec<Role>,
    /// Columns that the user must map manually.
    doubtful: Vec<usize>,
    /// Columns identified by their content instead of their heading.
    guessed: Vec<(usize, Field)>,
    notes: Vec<Note>,
}

/// Assigns a field to each column, and returns their roles and any assumptions. A column is left
/// unassigned only if it could affect voters or their weights.
pub(super) fn assign_fields(
    columns: &mut [Column],
    lines: &[Line],
    mapping: &Mapping,
) -> (Vec<Role>, Vec<Note>) {
    let meanings = columns.iter().map(|column| Meaning::of(&column.heading)).collect();
    let roles = vec![Role::Whole; columns.len()];
    let mut assignment = Assignment {
        columns,
        lines,
        meanings,
        roles,
        doubtful: Vec::new(),
        guessed: Vec::new(),
        notes: Vec::new(),
    };

    assignment.reconsider_headings();
    assignment.find_numbers_by_content();
    assignment.find_places_by_content();
    assignment.apply_mapping(mapping);

    assignment.choose_places();
    assignment.choose_stair_by_neighbours();
    assignment.choose_area();
    assignment.choose_use();
    assignment.choose_relation();
    assignment.choose_people();
    assignment.choose_others();
    assignment.choose_part_and_floor();
    assignment.guess_remaining_columns();

    for (index, field) in std::mem::take(&mut assignment.guessed) {
        if assignment.columns.get(index).is_some_and(|column| {
            column.field == Some(field) && mapping.of_column(column).is_none()
        }) {
            assignment.notes.push(Note::column_guessed(&assignment.name(index), field));
        }
    }
    (assignment.roles, assignment.notes)
}

impl Assignment<'_> {
    fn set(&mut self, index: usize, field: Field, role: Role) {
        if let (Some(column), Some(own)) = (self.columns.get_mut(index), self.roles.get_mut(index))
        {
            column.field = Some(field);
            *own = role;
        }
    }

    fn set_meaning(&mut self, index: usize, meaning: Meaning) {
        if let Some(own) = self.meanings.get_mut(index) {
            *own = meaning;
        }
    }

    /// The unassigned columns for which `pick` returns a value.
    fn free<T>(&self, pick: impl Fn(Meaning) -> Option<T>) -> Vec<(T, usize)> {
        let with_meanings = self.columns.iter().zip(&self.meanings);
        let all = with_meanings.enumerate().filter(|(_, (column, _))| column.field.is_none());
        all.filter_map(|(index, (_, meaning))| Some((pick(*meaning)?, index))).collect()
    }

    fn unassigned_with(&self, meanings: &[Meaning]) -> Vec<usize> {
        self.free(|own| meanings.contains(&own).then_some(()))
            .into_iter()
            .map(|((), index)| index)
            .collect()
    }

    /// The unassigned candidates for a field, with their ranks.
    fn candidates_for(&self, field: Field) -> Vec<(usize, usize)> {
        self.free(|meaning| match meaning {
            Meaning::Field(own, rank) if own == field => Some(rank),
            _ => None,
        })
    }

    fn taken(&self, field: Field, role: Role) -> Option<usize> {
        self.columns
            .iter()
            .zip(&self.roles)
            .position(|(column, own)| column.field == Some(field) && *own == role)
    }

    fn has(&self, field: Field) -> bool {
        self.taken(field, Role::Whole).is_some()
    }

    fn is_empty(&self, index: usize) -> bool {
        texts(self.lines, index).next().is_none()
    }

    fn name(&self, index: usize) -> String {
        self.columns.get(index).map_or_default(Column::name)
    }

    /// Assigns the best-ranked column, preferring non-empty ones, unless the field already has one.
    /// Ties are broken by heading, so column order does not matter.
    fn take_best<T: Ord + Copy>(
        &mut self,
        field: Field,
        found: &[(T, usize)],
    ) -> Option<(T, usize)> {
        let best = found
            .iter()
            .min_by_key(|(rank, index)| (self.is_empty(*index), *rank, self.name(*index)));
        let best = *best.filter(|_| !self.has(field))?;
        self.set(best.1, field, Role::Whole);
        Some(best)
    }

    /// Reinterprets headings in context. For example, `楼` next to `座` is the floor, and `ID` above
    /// 1, 2, 3 is a serial number.
    fn reconsider_headings(&mut self) {
        let buildings = self.candidates_for(Field::Building).len();
        let has_place = !self.candidates_for(Field::Room).is_empty()
            || !self.candidates_for(Field::Address).is_empty();
        for (index, (column, meaning)) in self.columns.iter().zip(&mut self.meanings).enumerate() {
            let mostly = |is_match| share(self.lines, index, is_match) >= 60;
            match column.heading.to_lowercase().as_str() {
                "楼" if buildings > usize::from(meaning.field().is_some()) => {
                    *meaning = Meaning::Floor;
                }
                "id" if mostly(|text, _| text.len() <= 6) => *meaning = Meaning::Irrelevant,
                heading
                    if !has_place
                        && heading.contains('址')
                        && mostly(|text, _| place::address(text).is_some()) =>
                {
                    *meaning = Meaning::Field(Field::Address, SUBSTRING_RANK);
                }
                _ => {}
            }

            // A column containing both 住宅 and 地下车库 holds uses, unless its heading clearly
            // identifies an address.
            let is_certain = matches!(
                *meaning,
                Meaning::Field(
                    Field::Use | Field::Building | Field::Room | Field::Address,
                    rank
                ) if rank < SUBSTRING_RANK
            );
            if !is_certain && share(self.lines, index, |text, _| bare_use(text).is_some()) >= 90 {
                let says =
                    |wanted| texts(self.lines, index).any(|text| bare_use(text) == Some(wanted));
                if says(UnitUse::Parking) && says(UnitUse::Residential) {
                    *meaning = Meaning::Field(Field::Use, SUBSTRING_RANK);
                }
            }
        }
    }

    /// Applies the user's mapping, which takes precedence. A cellar column mapped to the area is
    /// added to it, and a co-owner column mapped to the name adds an owner.
    fn apply_mapping(&mut self, mapping: &Mapping) {
        let mapped: Vec<Option<Field>> =
            self.columns.iter().map(|column| mapping.of_column(column)).collect();
        for (meaning, index) in self.free(Some) {
            let Some(field) = mapped.get(index).copied().flatten() else { continue };
            let others =
                mapped.iter().zip(&self.meanings).enumerate().filter(|(other, _)| *other != index);
            let has_other =
                others.into_iter().any(|(_, (mapped, own))| mapped.or(own.field()) == Some(field));
            let role = match (field, meaning) {
                _ if !has_other => Role::Whole,
                (Field::Area, Meaning::Area(AreaKind::Annex | AreaKind::Shared)) => Role::Addend,
                (Field::Building, Meaning::Part | Meaning::Region) => Role::Part,
                (Field::Room, Meaning::Floor) => Role::Floor,
                (Field::Name | Field::IdNumber, Meaning::Person(_, Who::CoOwner(number))) => {
                    Role::CoOwner(number)
                }
                (Field::Name | Field::IdNumber, Meaning::Person(_, Who::Other)) => Role::CoOwner(0),
                _ => Role::Whole,
            };

            if role == Role::Whole && self.has(field) && !field.may_repeat() {
                self.doubtful.push(index);
            } else {
                self.set(index, field, role);
            }
        }
    }

    fn choose_places(&mut self) {
        let is_address_given = self.has(Field::Address);
        for field in [Field::Building, Field::Stair, Field::Room, Field::Address] {
            self.take_best(field, &self.candidates_for(field));
        }

        // If there is a room column, `其他地址` is the owner's mailing address.
        if let (Some(room), Some(address)) =
            (self.taken(Field::Room, Role::Whole), self.taken(Field::Address, Role::Whole))
            && self.meanings.get(address) == Some(&Meaning::Field(Field::Address, SUBSTRING_RANK))
            && !is_address_given
            && !self.address_matches_room(address, room)
        {
            self.set(address, Field::Ignored, Role::Whole);
        }

        // In Guangdong and Hong Kong 单元 is the flat.
        if let Some(stair) =
            self.taken(Field::Stair, Role::Whole).filter(|_| !self.has(Field::Room))
            && share(self.lines, stair, |text, _| place::is_flat_number(text)) >= 60
        {
            self.set(stair, Field::Room, Role::Whole);
            self.notes.push(Note::stair_is_room(&self.name(stair)));
        }

        // The column after the floor is the door, whatever its heading: 户别, 方位, 单位.
        if let Some(door) =
            self.unassigned_with(&[Meaning::Floor]).first().map(|floor| floor.saturating_add(1))
            && !self.has(Field::Room)
            && !self.has(Field::Address)
            && self
                .columns
                .get(door)
                .is_some_and(|column| matches!(column.field, None | Some(Field::Stair)))
            && !matches!(self.meanings.get(door), Some(Meaning::Person(..) | Meaning::Area(_)))
            && share(self.lines, door, |text, _| {
                place::is_door_number(&place::room(text)) && word::purpose(text).is_err()
            }) >= 90
        {
            self.set(door, Field::Room, Role::Whole);
            self.notes.push(Note::column_guessed(&self.name(door), Field::Room));
        }
    }

    /// Whether any row's address contains its room, or is given instead of a room.
    fn address_matches_room(&self, address: usize, room: usize) -> bool {
        self.lines.iter().any(|line| {
            let [address, room] =
                [address, room].map(|index| line.cell(index).map_or("", |cell| cell.text.trim()));
            !address.is_empty() && tight(address).to_uppercase().contains(&place::room(room))
        })
    }

    fn choose_area(&mut self) {
        let mut areas =
            self.free(|meaning| if let Meaning::Area(kind) = meaning { Some(kind) } else { None });
        let shared = areas
            .iter()
            .find(|(kind, index)| *kind == AreaKind::Shared && !self.is_empty(*index))
            .map(|(_, index)| *index);
        areas.retain(|(kind, _)| *kind != AreaKind::Shared);

        // The registry calls the interior area 专有建筑面积. Under other headings, it is detected by
        // adding up the columns.
        let all = areas.clone();
        for (kind, index) in areas.iter_mut().filter(|(kind, _)| *kind < AreaKind::Inner) {
            let has_rest =
                shared.is_some() || all.iter().any(|(kind, _)| *kind == AreaKind::Building);
            if (has_rest && self.name(*index).contains("专有建筑"))
                || shared.is_some_and(|shared| {
                    all.iter().any(|(_, whole)| self.adds_up([*index, shared, *whole]))
                })
            {
                *kind = AreaKind::Inner;
            }
        }

        let best = self.take_best(Field::Area, &areas);
        areas.retain(|own| {
            Some(*own) != best && texts(self.lines, own.1).any(|text| area(text).centi().is_some())
        });
        let (annexes, others): (Vec<_>, Vec<_>) =
            areas.into_iter().partition(|(kind, _)| *kind == AreaKind::Annex);
        self.doubtful.extend(annexes.into_iter().map(|(_, index)| index));

        let others: Vec<String> = others.into_iter().map(|(_, index)| self.name(index)).collect();
        match (best, shared) {
            (Some((AreaKind::Inner, _)), Some(shared)) => {
                self.set(shared, Field::Area, Role::Addend);
            }
            (Some((AreaKind::Inner | AreaKind::Billed, index)), _) => {
                self.notes.push(Note::area_uncertain(&self.name(index)));
            }
            (Some((_, index)), _) if !others.is_empty() => {
                self.notes.push(Note::area_chosen(&self.name(index), &others));
            }
            _ => {}
        }
    }

    /// Whether the first two columns sum to the third in most rows.
    fn adds_up(&self, columns: [usize; 3]) -> bool {
        let centi = |line: &Line, index| area(&line.cell(index)?.text).centi();
        let rows = self.lines.iter().take(guess::SAMPLE).filter_map(|line| {
            let [first, second, whole] = columns.map(|index| centi(line, index));
            Some(first?.checked_add(second?)?.abs_diff(whole?) <= 2)
        });

        let (right, wrong): (Vec<bool>, Vec<bool>) = rows.partition(|fits| *fits);
        right.len() > wrong.len()
    }

    /// Chooses the use column by content. `房屋类型: 商铺` gives a use, but `房屋性质: 商品房` does not.
    fn choose_use(&mut self) {
        let mut found = Vec::new();
        for (rank, index) in self.candidates_for(Field::Use) {
            let words: BTreeSet<&str> =
                texts(self.lines, index).filter(|text| *text != self.name(index)).collect();
            let has_known_use = words.iter().any(|text| matches!(word::purpose(text), Ok(Some(_))));
            let is_one_code = words.len() == 1
                && words.iter().all(|text| text.bytes().all(|byte| byte.is_ascii_alphanumeric()));
            if has_known_use
                || !(is_one_code || rank == SUBSTRING_RANK || self.has_non_owners(index))
            {
                found.push(((!has_known_use, rank), index));
            }
        }
        self.take_best(Field::Use, &found);
    }

    fn choose_others(&mut self) {
        for field in [Field::AreaBasis, Field::Certificate, Field::Representative, Field::Guardian]
        {
            self.take_best(field, &self.candidates_for(field));
        }

        // A 开发商 column full of company names identifies the builder, not unsold units.
        let mut holdings = self.candidates_for(Field::Developer);
        holdings.retain(|(_, index)| {
            share(self.lines, *index, |text, _| owner::is_organisation(text)) < 60
        });
        self.take_best(Field::Developer, &holdings);

        // A column such as 房屋状态 holds the sales status if all its values are sales terms.
        let lists_sales = |index: &usize| {
            texts(self.lines, *index).any(|text| text == "未售")
                && texts(self.lines, *index).all(|text| word::developer(text).is_ok())
                && !self.name(*index).contains(['车', '储'])
        };
        if let Some(index) = self
            .unassigned_with(&[Meaning::Unknown])
            .into_iter()
            .find(lists_sales)
            .filter(|_| !self.has(Field::Developer))
        {
            self.set(index, Field::Developer, Role::Whole);
            self.guessed.push((index, Field::Developer));
        }

        for (_, index) in self.candidates_for(Field::Remark) {
            self.set(index, Field::Remark, Role::Whole);
        }
    }

    fn choose_part_and_floor(&mut self) {
        for index in self.unassigned_with(&[Meaning::Part]) {
            self.set(index, Field::Building, Role::Part);
        }
        let unnamed = self.unassigned_with(&[Meaning::Unknown]).into_iter();
        let unnamed: Vec<usize> = unnamed
            .filter(|index| share(self.lines, *index, |text, _| part::is_part(text)) >= 90)
            .collect();
        for index in self.unassigned_with(&[Meaning::Region]).into_iter().chain(unnamed) {
            if self.distinguishes_rows(index) {
                self.set(index, Field::Building, Role::Part);
            }
        }

        let is_short = |room| {
            share(self.lines, room, |text, _| place::is_door_number(&place::room(text))) >= 60
        };
        let Some(room) = self.taken(Field::Room, Role::Whole) else { return };
        let Some(index) = self
            .unassigned_with(&[Meaning::Floor])
            .into_iter()
            .find(|index| self.distinguishes_rows(*index))
        else {
            return;
        };

        let has_parking = |uses| {
            texts(self.lines, uses).any(|text| word::purpose(text) == Ok(Some(UnitUse::Parking)))
        };
        if is_short(room) {
            self.set(index, Field::Room, Role::Floor);
        } else if texts(self.lines, index).any(place::is_below_ground)
            || self.taken(Field::Use, Role::Whole).is_some_and(has_parking)
        {
            self.set(index, Field::Room, Role::Level);
        }
    }

    /// Whether this column distinguishes rows whose addresses are otherwise equal. Empty cells
    /// repeat the value above.
    fn distinguishes_rows(&self, index: usize) -> bool {
        let is_place = |column: &Column| {
            matches!(
                column.field,
                Some(Field::Building | Field::Stair | Field::Room | Field::Address)
            )
        };
        let place_columns = self.columns.iter().enumerate().filter(|(_, column)| is_place(column));
        let places = place_columns.map(|(index, _)| index);
        let mut last: Vec<(usize, &str)> = places.chain([index]).map(|index| (index, "")).collect();

        let mut seen = BTreeMap::new();
        self.lines.iter().any(|line| {
            for (index, text) in &mut last {
                *text = line
                    .cell(*index)
                    .filter(|cell| !cell.is_blank())
                    .map_or(*text, |cell| cell.text.trim());
            }
            last.split_last()
                .is_some_and(|(own, place)| *seen.entry(place.to_vec()).or_insert(*own) != *own)
        })
    }

    fn guess_remaining_columns(&mut self) {
        // Of `门牌号` and `室号` only one is the room; the other may be the building.
        for (_, index) in [Field::Building, Field::Stair, Field::Room]
            .map(|field| self.candidates_for(field))
            .concat()
        {
            if self.distinguishes_rows(index) {
                self.set_meaning(index, Meaning::Unknown);
            }
        }

        for ((), index) in self.free(|meaning| (meaning != Meaning::Unknown).then_some(())) {
            self.set(index, Field::Ignored, Role::Whole);
        }

        let unknown = self.unassigned_with(&[Meaning::Unknown]);
        guess::complete(self.columns, self.lines);
        for index in unknown {
            match self.columns.get(index).and_then(|column| column.field) {
                Some(Field::Ignored) => {}
                Some(field) => self.notes.push(Note::column_guessed(&self.name(index), field)),
                None if guess::has_people(self.lines, index) => {}
                None => self.set(index, Field::Ignored, Role::Whole),
            }
        }

        for index in std::mem::take(&mut self.doubtful) {
            if !self.is_empty(index)
                && let Some(column) = self.columns.get_mut(index)
            {
                column.field = None;
            }
        }
    }
}
