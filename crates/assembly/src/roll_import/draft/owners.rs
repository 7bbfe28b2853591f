//! Reads the owners of a row: names, ID numbers, shares and phones.

use std::collections::BTreeSet;

use jiff::ToSpan as _;
use jiff::civil::Date;
use yepiao_election::roll::{Identity, IdentityKind};

use super::{Draft, Owner};
use crate::roll_import::cells::{Cells, numbers};
use crate::roll_import::code::{Repair, RowCode};
use crate::roll_import::estate::HIDDEN_NUMBER;
use crate::roll_import::field::Field;
use crate::roll_import::layout::Mark;
use crate::roll_import::sheet::{Cell, Kind};
use crate::roll_import::value::area::{Area, area};
use crate::roll_import::value::identity::{self, Number};
use crate::roll_import::value::owner::{self, Owners};
use crate::roll_import::value::relation::Relation;
use crate::roll_import::value::{date, name_breaks, phone, surname, width};

impl Draft {
    pub(super) fn read_owners(&mut self, cells: &Cells<'_>, today: Date) {
        let cell = cells.cell(Field::Name);
        let share = cells.cell(Field::Share);
        let remark = cells.all(Field::Remark);
        self.co_owned |= [&share.text, &remark, &cell.text]
            .into_iter()
            .any(|text| owner::mentions_co_ownership(text));
        self.co_owned |= self.relation == Some(Relation::Owner) && !self.resold;

        // The file's remarks do not apply to a manually entered owner.
        let is_original_owner = !cells.is_typed(Field::Name);
        if is_original_owner
            && (owner::mentions_death(&remark) || cells.mark() == Some(Mark::Deceased))
        {
            let remarks = self.remarks.clone();
            self.flag_for_review(RowCode::OwnerDeceased, Field::Remark, &remarks);
        }

        let numbers = numbers(&cells.cell(Field::IdNumber));
        let mut names = match owner::owners(&cell.text) {
            Owners::Missing => {
                self.flag_for_review(RowCode::OwnerMissing, Field::Name, &cell.text);
                return;
            }
            // 万家 means "the Wan family", but is a personal name if it comes with an ID number.
            Owners::Placeholder { .. }
                if cell.text.trim().ends_with('家')
                    && surname::is_full_name(cell.text.trim())
                    && numbers.iter().any(|number| identity::is_card(number)) =>
            {
                vec![width::tight(&cell.text)]
            }
            Owners::Placeholder { developer } => {
                self.has_developer_alias = developer && self.developer.is_some();
                if !self.has_developer_alias {
                    self.flag_for_review(RowCode::OwnerPlaceholder, Field::Name, &cell.text);
                }
                if !self.confirmed.contains(&RowCode::OwnerPlaceholder) {
                    return;
                }
                vec![width::plain(&cell.text)]
            }
            Owners::Deceased(names) => {
                self.flag_for_review(RowCode::OwnerDeceased, Field::Name, &cell.text);
                if names.is_empty() && self.confirmed.contains(&RowCode::OwnerDeceased) {
                    self.flag_for_review(RowCode::OwnerMissing, Field::Name, &cell.text);
                    return;
                }
                names
            }
            Owners::Named(names) => names,
            Owners::Unclear { several, .. }
                if several.len() > 1 && numbers.len() == several.len() =>
            {
                several
            }
            Owners::Unclear { one, several } => {
                self.doubts.other_names = several;
                self.flag_for_review(RowCode::TwoOwnersUnclear, Field::Name, &cell.text);
                vec![one]
            }
        };

        let mut other_reading = name_breaks::find_other_reading(&cell.text, &names);
        // Several ID numbers show how many owners there are.
        if numbers.len() > 1 && numbers.len() == names.len() {
            other_reading = None;
        } else if let Some(other) =
            other_reading.take_if(|other| numbers.len() > 1 && numbers.len() == other.names.len())
        {
            names = other.names;
        }

        if let Some(Mark::Outdated(word)) =
            cells.mark().filter(|_| is_original_owner && self.relation != Some(Relation::Other))
        {
            self.flag_for_review(RowCode::OwnerPlaceholder, Field::Remark, word);
        }

        if let [name] = names.as_slice()
            && *name != cell.text
        {
            self.correct(Field::Name, &cell.text, name, Repair::Spacing);
        } else if names.len() > 1 && cells.co_owners().is_empty() {
            self.correct(Field::Name, &cell.text, &names.join("、"), Repair::OwnersDivided);
        }

        self.owners = names
            .into_iter()
            .map(|name| Owner { name, identity: None, share: None, phones: Vec::new() })
            .collect();
        self.find_deceased(cells);
        self.check_name(cells, other_reading);
        self.read_numbers(cells, &numbers, today);
        self.check_duplicate_owners(cells);
        self.read_shares(&share);
        self.read_phones(&cells.all(Field::Phone));

        for (owner, role) in self.owners.iter_mut().rev().zip(cells.co_owners().into_iter().rev()) {
            owner.phones.splice(..0, phone::phones(&cells.first_cell(Field::Phone, role).text).0);
        }
    }

    fn read_numbers(&mut self, cells: &Cells<'_>, numbers: &[String], today: Date) {
        let cell = cells.cell(Field::IdNumber);
        let document = identity::document(&cells.text(Field::IdKind));
        let is_hidden = |number: &String| cells.habits.hides_numbers && identity::is_hidden(number);
        let mut parsed: Vec<Number> = numbers
            .iter()
            .zip(self.owners.iter().map(Some).chain(std::iter::repeat(None)))
            .map(|(number, owner)| {
                let organisation = owner.is_some_and(|owner| owner::is_organisation(&owner.name));
                if is_hidden(number) {
                    Number::Missing
                } else {
                    identity::identity(number, cell.kind == Kind::Number, document, organisation)
                }
            })
            .collect();

        let mut given = numbers
            .iter()
            .zip(&parsed)
            .filter(|(_, parsed)| **parsed != Number::Missing)
            .map(|(number, _)| number);
        let lone_number = given.next().filter(|first| given.all(|other| other == *first));
        let has_one_for_all =
            parsed.len() != self.owners.len() || !parsed.contains(&Number::Missing);
        let names: BTreeSet<&String> = self.owners.iter().map(|owner| &owner.name).collect();
        let is_shared = has_one_for_all && names.len() > 1 && names.len() == self.owners.len();

        if parsed.len() != self.owners.len() {
            parsed.retain(|number| *number != Number::Missing);
        }
        if parsed.is_empty() || parsed.contains(&Number::Missing) {
            let found = if numbers.iter().any(is_hidden) { HIDDEN_NUMBER } else { &cell.text };
            self.flag_for_review(RowCode::IdMissing, Field::IdNumber, found);
        }
        if parsed.is_empty() {
            if self.owners.len() > 1 && !self.confirmed.contains(&RowCode::IdMissing) {
                let written = cells.text(Field::Name);
                self.flag_for_review(RowCode::TwoOwnersUnclear, Field::Name, &written);
            }
            return;
        }

        if parsed.contains(&Number::LostDigits) {
            self.flag_for_review(RowCode::IdLostDigits, Field::IdNumber, &cell.text);
            return;
        }
        if let Some(number) = lone_number.filter(|_| is_shared) {
            self.doubts.lone_number = Some(number.clone());
            self.flag_for_correction(RowCode::TwoOwnersUnclear, Field::IdNumber, &cell.text);
            return;
        }

        if self.owners.len() == 1 {
            // The same ID number may be listed in both the old and new formats.
            parsed.dedup();
        }
        if parsed.len() != self.owners.len() {
            // This cannot be confirmed, because the numbers cannot be matched to the owners.
            self.flag_for_correction(RowCode::TwoOwnersUnclear, Field::IdNumber, &cell.text);
            return;
        }

        let mut has_invalid_id = false;
        let mut has_minor = false;
        let mut accepted = Vec::new();
        for ((owner, number), written) in self.owners.iter_mut().zip(parsed).zip(numbers) {
            match number {
                Number::Good { kind, number, born } => {
                    // A personal name with a company ID is an error, and would cause the name to be
                    // published.
                    has_invalid_id |=
                        kind == IdentityKind::Organisation && owner.name.chars().count() <= 3;
                    // Using a representative's ID for a company would merge the two into one owner.
                    has_invalid_id |=
                        kind == IdentityKind::Person && owner::is_organisation(&owner.name);
                    has_minor |= born
                        .and_then(|born| born.checked_add(18.years()).ok())
                        .is_some_and(|of_age| of_age > today);
                    accepted.push(number.clone());
                    owner.identity = Some(Identity { kind, number });
                }
                Number::Missing => {}
                _ => {
                    has_invalid_id = true;
                    let organisation = owner::is_organisation(&owner.name);
                    let kind = if organisation {
                        IdentityKind::Organisation
                    } else {
                        IdentityKind::Person
                    };
                    owner.identity = Some(Identity { kind, number: identity::written(written) });
                }
            }
        }

        if has_invalid_id {
            self.flag_for_review(RowCode::IdCheckDigit, Field::IdNumber, &cell.text);
        }
        if has_minor && self.guardian.is_none() {
            self.flag_for_review(RowCode::MinorWithoutGuardian, Field::Guardian, "");
        }
        if numbers.len() == 1 && accepted.first().is_some_and(|number| *number != cell.text) {
            let to = accepted.concat();
            self.correct(Field::IdNumber, &cell.text, &to, Repair::IdWritten);
        }
    }

    /// Flags a row that repeats an owner: either a duplicate, or someone else's ID number.
    fn check_duplicate_owners(&mut self, cells: &Cells<'_>) {
        let different: BTreeSet<&str> = self.owners.iter().map(Owner::key).collect();
        if different.len() < self.owners.len() {
            // This cannot be confirmed, because the roll does not allow duplicates.
            let written = cells.text(Field::Name);
            self.flag_for_correction(RowCode::TwoOwnersUnclear, Field::Name, &written);

            let mut seen = BTreeSet::new();
            let all_names = self.owners.iter().map(|owner| owner.name.clone());
            let once: Vec<String> = all_names.filter(|name| seen.insert(name.clone())).collect();
            if once.len() < self.owners.len() {
                self.doubts.other_names = once;
            }
        }
    }

    fn read_shares(&mut self, cell: &Cell) {
        let date = date::month_and_day(&cell.text);
        if date.is_some_and(|(part, whole)| part >= whole)
            || (date.is_none() && cell.kind == Kind::Date)
        {
            self.flag_for_review(RowCode::TwoOwnersUnclear, Field::Share, &cell.text);
            return;
        }

        let text = match (cell.kind, area(&cell.text)) {
            // `1/2` became the second of January.
            _ if date.is_some() => date.map_or_default(|(part, whole)| format!("{part}/{whole}")),
            // Spreadsheets store percentages as fractions.
            (Kind::Number, Area::Known { centi, as_written: true }) if centi <= 100 => {
                format!("{centi}%")
            }
            _ => width::tight(&cell.text),
        };
        if text.is_empty() {
            return;
        }
        if date.is_some() {
            self.correct(Field::Share, &cell.text, &text, Repair::ShareWritten);
        }

        let parts: Vec<&str> =
            text.split(['、', ',', ';']).filter(|part| !part.is_empty()).collect();
        let each = text
            .strip_prefix('各')
            .or_else(|| owner::mentions_co_ownership(&text).then_some(text.as_str()));
        let count = self.owners.len();
        for (index, owner) in self.owners.iter_mut().enumerate() {
            owner.share = if count == 1 {
                Some(text.clone())
            } else if parts.len() == count {
                parts.get(index).map(|part| (*part).to_owned())
            } else {
                each.map(str::to_owned)
            };
        }
    }

    fn read_phones(&mut self, text: &str) {
        let (phones, all) = phone::phones(text);
        if !all {
            self.correct(Field::Phone, text, &phones.join("/"), Repair::PhoneUnreadable);
        } else if phones.len() > 1 {
            self.correct(Field::Phone, text, &phones.join("/"), Repair::PhonesDivided);
        }

        if phones.len() == self.owners.len() {
            for (owner, phone) in self.owners.iter_mut().zip(phones) {
                owner.phones = vec![phone];
            }
        } else if let Some(owner) = self.owners.first_mut() {
            owner.phones = phones;
        }
    }
}
