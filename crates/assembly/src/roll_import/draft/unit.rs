//! Reads which unit a row is about, from its cells, the row above and the title above.

use yepiao_election::roll::{UnitAddress, UnitUse};

use super::Draft;
use crate::roll_import::address::{is_room_number, is_unreadable, read_building, read_flat};
use crate::roll_import::cells::Cells;
use crate::roll_import::code::{Repair, RowCode};
use crate::roll_import::field::Field;
use crate::roll_import::layout::Role;
use crate::roll_import::section::Section;
use crate::roll_import::sheet::Kind;
use crate::roll_import::value::{date, part, place, width, word};
use crate::spelling::address::{divide_room, divide_whole, fits};

/// The previous row's values, used to fill in a missing building or stairwell.
#[derive(Default, Clone)]
pub(in crate::roll_import) struct RowAbove {
    line: u32,
    part: String,
    floor: String,
    level: String,
    building: String,
    stair: String,
    /// The building's most recent stairwell, carried past rows that have none.
    last_stair: String,
    likely_use: Option<UnitUse>,
    room: String,
    purpose: Option<UnitUse>,
}

impl Draft {
    pub(super) fn read_place(
        &mut self,
        cells: &Cells<'_>,
        above: &mut RowAbove,
        section: &Section,
    ) {
        let [building, stair, room] =
            [Field::Building, Field::Stair, Field::Room].map(|field| cells.cell(field));
        self.address = UnitAddress {
            building: place::building(&building.text),
            stair: place::stair(&stair.text),
            room: if room.kind == Kind::Date { String::new() } else { place::room(&room.text) },
        };

        // Spreadsheets also turn `3-2` into a date in these columns, so the unit cannot be
        // identified.
        for (field, cell) in [(Field::Building, &building), (Field::Stair, &stair)] {
            if cell.kind == Kind::Date || date::month_and_day(&cell.text).is_some() {
                self.flag_for_review(RowCode::UnitMissing, field, &cell.text);
            }
        }
        let lost = !self.problems.is_empty();
        if lost {
            self.address =
                UnitAddress { building: String::new(), stair: String::new(), room: String::new() };
        }

        for (field, cell, normalised) in [
            (Field::Building, &building, self.address.building.clone()),
            (Field::Stair, &stair, self.address.stair.clone()),
            (Field::Room, &room, self.address.room.clone()),
        ] {
            if cell.text != normalised
                && !cell.merged
                && cell.kind == Kind::Text
                && !cell.text.trim().is_empty()
                && !normalised.is_empty()
            {
                let is_spacing = width::plain(&cell.text) == normalised;
                let repair = if is_spacing { Repair::Spacing } else { Repair::Place };
                self.correct(field, &cell.text, &normalised, repair);
            }
        }

        if stair.text.trim().is_empty()
            && let Some([building_part, stair_part]) = place::building_and_stair(&building.text)
        {
            self.address.building = building_part;
            self.address.stair = stair_part;
        }
        if !lost {
            self.split_address(cells);
            self.add_floor(cells, above);
        }

        let text = cells.text(Field::Use);
        match word::purpose(&text) {
            Ok(Some(purpose)) => self.purpose = Some(purpose),
            Ok(None) => {}
            Err(()) => {
                self.flag_for_review(RowCode::ColumnUnknown, Field::Use, &text);
            }
        }

        self.fill_down(cells, above);
        self.read_part(cells, above, section);
        self.apply_section_defaults(section);

        let UnitAddress { building, stair, room: number } = &self.address;
        if [&format!("{}{building}", self.part), stair, number]
            .into_iter()
            .any(|part| is_unreadable(part))
        {
            self.address.room.clear();
        } else {
            self.roomless = !lost
                && number.is_empty()
                && (stair.is_empty() || self.villa)
                && !room.text.replace('无', "").contains(char::is_alphanumeric);
        }
        if self.address.room.is_empty() {
            self.flag_for_review(RowCode::UnitMissing, Field::Room, &room.text);
        }

        // Rows that share a merged room cell belong to the same unit.
        self.co_owned |= room.merged;
    }

    fn add_floor(&mut self, cells: &Cells<'_>, above: &mut RowAbove) {
        let mut floors = cells
            .with_role(Field::Room, Role::Floor)
            .chain(cells.with_role(Field::Room, Role::Level));
        if let Some((_, floor)) = floors.find(|(_, floor)| !place::is_ditto(&floor.text)) {
            above.floor.clone_from(&floor.text);
        }
        if above.floor.is_empty() || self.room_typed {
            return;
        }

        if cells.layout.with_role(Field::Room, Role::Floor).next().is_some()
            && place::is_door_number(&self.address.room)
        {
            self.address.room = place::room_on_floor(&above.floor, &self.address.room);
        } else if !self.address.room.is_empty() {
            self.level.clone_from(&above.floor);
        }
    }

    /// Reads the phase or zone from its own columns, the building's prefix or the section title.
    fn read_part(&mut self, cells: &Cells<'_>, above: &mut RowAbove, section: &Section) {
        let mut columns: Vec<String> = cells
            .with_role(Field::Building, Role::Part)
            .map(|(heading, cell)| part::in_column(heading, &cell.text))
            .collect();
        columns.sort_by_key(|part| (!part.ends_with('期'), part.clone()));
        let has_column = cells.layout.with_role(Field::Building, Role::Part).next().is_some();

        let written = |code| {
            self.corrections
                .iter()
                .find(|correction| correction.code == code)
                .map(|correction| correction.column)
        };
        let source = written(Repair::AddressDivided).into_iter().chain([Field::Building]);
        let named = source
            .into_iter()
            .find_map(|field| part::split(&cells.text(field)))
            .map_or_default(|(part, _)| part);
        let continues_above =
            matches!(written(Repair::FilledDown), Some(Field::Building | Field::Room))
                || (has_column && cells.habits.part_once);

        self.part = match columns.concat() {
            own if own.is_empty()
                && named.is_empty()
                && continues_above
                && !above.part.is_empty() =>
            {
                above.part.clone()
            }
            own if own.is_empty() && named.is_empty() => section.part.clone(),
            own if named.contains(&own) || cells.is_typed(Field::Building) && !named.is_empty() => {
                named
            }
            own if own.contains(&named) || named.ends_with("小区") => own,
            own => own + &named,
        };
        above.part.clone_from(&self.part);
    }

    fn apply_section_defaults(&mut self, section: &Section) {
        let UnitAddress { building, stair, room } = &mut self.address;
        let titled = section.purpose.filter(|purpose| *purpose != UnitUse::Residential);
        if building.is_empty() {
            // Parking space 101 is not flat 101.
            *building = match (titled, section.building.as_str()) {
                (None, own) => own.to_owned(),
                (Some(purpose), "") => word::purpose_label(purpose).to_owned(),
                (Some(purpose), own) => format!("{own}栋{}", word::purpose_label(purpose)),
            };
            self.titled = !building.is_empty();
        }

        let is_shop = self.purpose.unwrap_or_else(|| word::purpose_of_place("", room))
            == UnitUse::Shop
            && !is_room_number(room);
        if stair.is_empty()
            && titled.is_none()
            && !is_shop
            && (section.building.is_empty() || *building == section.building)
        {
            stair.clone_from(&section.stair);
        }

        self.has_parking_title = titled == Some(UnitUse::Parking);
        self.presumed = titled.unwrap_or_else(|| word::purpose_of_place(building, room));
    }

    /// Splits a full address found in the address or room cell.
    fn split_address(&mut self, cells: &Cells<'_>) {
        let whole = cells.text(Field::Address);
        // The room column might just repeat the end of the address.
        let is_own = |[.., room]: [String; 3]| {
            room.trim_start_matches('0') == self.address.room.trim_start_matches('0')
        };
        let is_longer = self.address.building.is_empty()
            && place::address(&whole).or_else(|| read_flat(&whole)).is_some_and(is_own);

        // The address might also omit the room.
        if self.address.building.is_empty()
            && !self.address.room.is_empty()
            && !cells.layout.has(Field::Building)
            && let Some([building, stair]) = read_building(&whole)
            && read_flat(&cells.text(Field::Room)).is_none()
        {
            self.address.building = building;
            if self.address.stair.is_empty() {
                self.address.stair = stair;
            }
            let to = self.address.to_string();
            self.correct(Field::Address, &whole, &to, Repair::AddressDivided);
        }

        let (field, text) = if self.address.room.is_empty() || is_longer {
            (Field::Address, whole)
        } else {
            (Field::Room, cells.text(Field::Room))
        };
        let divided = if field == Field::Room {
            divide_room(&self.address, &text)
        } else if let Some(found) = divide_whole(&text) {
            fits(&self.address, &found).then_some(found)
        } else {
            // The address cannot be split, but still identifies a unit.
            if !width::tight(&text).is_empty() {
                self.address.room = place::room(&text);
            }
            None
        };

        let Some(divided) = divided else { return };
        self.address = divided;
        if !self.address.room.is_empty() {
            let to = self.address.to_string();
            self.correct(field, &text, &to, Repair::AddressDivided);
        }
    }

    /// Fills an empty building or stairwell from the row above, as in a file that lost its merged
    /// cells. A row that names an owner but no unit belongs to the unit of the line above.
    fn fill_down(&mut self, cells: &Cells<'_>, above: &mut RowAbove) {
        let ditto = |field| place::is_ditto(&cells.text(field));
        let parts = [Field::Building, Field::Stair, Field::Room];
        let blank =
            |field| cells.text(field).trim().is_empty() || (parts.contains(&field) && ditto(field));
        let no_unit =
            [Field::Building, Field::Stair, Field::Room, Field::Address, Field::Area, Field::Use]
                .into_iter()
                .all(blank);
        let follows = above.line.checked_add(1) == Some(self.at.line) && !above.room.is_empty();
        if no_unit
            && follows
            && !blank(Field::Name)
            && (!blank(Field::IdNumber) || self.relation.is_some())
        {
            let RowAbove { building, stair, room, purpose, .. } = above.clone();
            self.correct(Field::Room, cells.text(Field::Room).trim(), &room, Repair::FilledDown);
            self.address = UnitAddress { building, stair, room };
            self.level.clone_from(&above.level);
            self.purpose = purpose;
            self.co_owned = true;
        }

        let has_room = !self.address.room.is_empty();
        // Shops and parking listed after the homes often have no building, so they are not filled
        // in. Shops are filled in if the file states each building only once.
        let is_block = cells.habits.building_once
            && blank(Field::Building)
            && self.purpose != Some(UnitUse::Parking);
        let alike = has_room && (self.purpose == above.purpose || is_block);
        if (alike || (has_room && ditto(Field::Building)))
            && self.address.building.is_empty()
            && !above.building.is_empty()
            && blank(Field::Building)
            && cells.layout.has(Field::Building)
        {
            self.address.building.clone_from(&above.building);
            let written = cells.text(Field::Building);
            self.correct(Field::Building, written.trim(), &above.building, Repair::FilledDown);
        }

        let same_building = self.address.building == above.building;
        let likely_use =
            self.purpose.unwrap_or_else(|| word::purpose_of_place("", &self.address.room));
        // A shop has no stairwell, unless it is numbered like a flat and the file states each
        // stairwell only once.
        let is_in_stair = match likely_use {
            UnitUse::Residential => true,
            _ if cells.habits.stair_once && is_room_number(&self.address.room) => true,
            UnitUse::Shop => false,
            UnitUse::Parking | UnitUse::Storage => {
                above.likely_use == Some(likely_use) && !above.stair.is_empty()
            }
        };
        // A dash means "no stairwell", so it is not filled in.
        if ((alike && is_in_stair) || (has_room && ditto(Field::Stair)))
            && same_building
            && self.address.stair.is_empty()
            && !above.last_stair.is_empty()
            && blank(Field::Stair)
            && cells.layout.has(Field::Stair)
        {
            self.address.stair.clone_from(&above.last_stair);
            let written = cells.text(Field::Stair);
            self.correct(Field::Stair, written.trim(), &above.last_stair, Repair::FilledDown);
        }

        // A ditto mark with nothing above it leaves the address unknown.
        let UnitAddress { building, stair, .. } = &self.address;
        if (building.is_empty() && ditto(Field::Building))
            || (stair.is_empty() && ditto(Field::Stair))
        {
            self.address.room.clear();
        }

        let UnitAddress { building, stair, room } = self.address.clone();
        above.level.clone_from(&self.level);
        if is_in_stair || !same_building || !stair.is_empty() {
            above.last_stair.clone_from(&stair);
        }
        above.likely_use = Some(likely_use);
        *above = RowAbove {
            line: self.at.line,
            building,
            stair,
            room,
            purpose: self.purpose,
            ..std::mem::take(above)
        };
    }
}
