//! Finds the owner and co-owner columns, and matches ID, phone and share columns to them.

use std::collections::BTreeSet;

use super::{Assignment, Field, Note, Role};
use crate::roll_import::layout::guess::{share, texts};
use crate::roll_import::layout::meaning::{Meaning, Who};
use crate::roll_import::value::relation::{Relation, relation};
use crate::roll_import::value::{identity, phone};

impl Assignment<'_> {
    /// Detects ID numbers by their check digits, even under headings such as `身份识别号` or `证号`.
    pub(super) fn find_numbers_by_content(&mut self) {
        let has_cards = |index: usize| {
            share(self.lines, index, |text, _| identity::is_card(&identity::written(text))) >= 60
        };
        let is_owners = |who: Who| who <= Who::Unclear;
        let headed = self.free(|own| own.person(Field::IdNumber).filter(|who| is_owners(*who)));
        let has_numbers = |index: usize| {
            share(self.lines, index, |text, _| text.len() >= 15 && text.is_ascii()) > 0
        };
        if headed.iter().any(|(_, index)| has_numbers(*index)) {
            return;
        }

        // Columns without any meaning are guessed last.
        let misnamed = self.free(|own| own.person(Field::IdNumber).is_none().then_some(own));
        let found = misnamed
            .into_iter()
            .filter(|(own, _)| *own != Meaning::Unknown || !headed.is_empty())
            .find_map(|(_, index)| {
                let who = Who::named(&self.name(index)).unwrap_or(Who::Unnamed);
                (is_owners(who) && has_cards(index)).then_some((who, index))
            });
        let Some((who, index)) = found else { return };

        for (_, other) in headed {
            if share(self.lines, other, |text, _| phone::is_phone(text)) >= 60 {
                self.set_meaning(other, Meaning::Person(Field::Phone, who));
            } else if share(self.lines, other, |text, _| text.is_ascii()) < 60 {
                self.set_meaning(other, Meaning::Irrelevant);
            }
        }
        self.set_meaning(index, Meaning::Person(Field::IdNumber, who));
        self.guessed.push((index, Field::IdNumber));
    }

    pub(super) fn has_non_owners(&self, index: usize) -> bool {
        let heading = self.name(index);
        let words: BTreeSet<&str> = texts(self.lines, index).collect();
        let has = |wanted| words.iter().any(|text| relation(&heading, text) == Some(wanted));
        has(Relation::Owner) && has(Relation::Other)
    }

    pub(super) fn choose_relation(&mut self) {
        let named = self.unassigned_with(&[Meaning::Relation]).into_iter().filter(|index| {
            let heading = self.name(*index);
            let has = |wanted| {
                texts(self.lines, *index).any(|text| relation(&heading, text) == Some(wanted))
            };
            has(Relation::Owner) || (has(Relation::Other) && self.distinguishes_rows(*index))
        });

        let unnamed = self.free(Some).into_iter().filter_map(|(meaning, index)| {
            let fits = || {
                share(self.lines, index, |text, _| is_relation(text)) >= 60
                    && self.has_non_owners(index)
            };
            match meaning {
                Meaning::Unknown | Meaning::Field(Field::Use, _) => fits(),
                // If each flat has one row, `租户` in these columns only means that the flat is
                // rented out.
                Meaning::Irrelevant | Meaning::Field(Field::Remark, _) => {
                    fits() && self.distinguishes_rows(index)
                }
                _ => false,
            }
            .then_some(index)
        });

        // A column that follows a contact's or relative's name describes that person.
        let is_others = |index: usize| {
            let before = index.checked_sub(1).and_then(|before| self.meanings.get(before));
            matches!(before, Some(Meaning::Person(_, Who::Contact | Who::Other | Who::CoOwner(_))))
        };
        if let Some(index) = named.chain(unnamed).find(|index| !is_others(*index)) {
            self.set(index, Field::Remark, Role::Relation);
        }
    }

    pub(super) fn choose_people(&mut self) {
        let names = self.free(|meaning| meaning.person(Field::Name));
        let likely: Vec<(Who, usize)> =
            names.iter().copied().filter(|(who, _)| *who <= Who::Contact).collect();
        let best = self
            .take_best(Field::Name, &likely)
            .or_else(|| self.take_best(Field::Name, &self.free(first_co_owner)));

        let mut others = Vec::new();
        for ((who, index), unique) in
            names.iter().copied().zip(100..).filter(|(own, _)| Some(*own) != best)
        {
            let is_twin = best.is_some_and(|(_, best)| self.name(best) == self.name(index));
            match who {
                Who::CoOwner(number)
                    if self.taken(Field::Name, Role::CoOwner(number)).is_none() =>
                {
                    self.set(index, Field::Name, Role::CoOwner(number));
                }
                Who::CoOwner(_) => self.set(index, Field::Name, Role::CoOwner(unique)),
                _ if self.is_empty(index) => {}
                Who::Holder | Who::Owner if is_twin => {
                    self.set(index, Field::Name, Role::CoOwner(unique));
                }
                _ if is_twin => self.doubtful.push(index),
                _ => others.push(self.name(index)),
            }
        }

        match best {
            Some((Who::Resident | Who::Unclear | Who::Contact, index)) => {
                self.notes.push(Note::owners_uncertain(&self.name(index)));
            }
            Some((_, index)) if !others.is_empty() => {
                self.notes.push(Note::owners_chosen(&self.name(index), &others));
            }
            _ => {}
        }

        for field in [Field::IdKind, Field::IdNumber, Field::Phone, Field::Share] {
            self.choose_details(field, best.map_or(Who::Unnamed, |(who, _)| who));
        }

        // Without an ID column for co-owners, every shared flat would need review. Ask once about
        // the column instead.
        for (_, index) in names {
            if let Some(role @ Role::CoOwner(_)) = self.roles.get(index).copied()
                && self.has(Field::IdNumber)
                && self.taken(Field::IdNumber, role).is_none()
            {
                self.set(index, Field::Ignored, Role::Whole);
                self.doubtful.push(index);
            }
        }
    }

    /// Assigns each ID, phone or share column to the person in its heading, or else to the nearest
    /// name column on its left.
    fn choose_details(&mut self, field: Field, owner: Who) {
        let mut certain = Vec::new();
        let mut possible = Vec::new();
        for (who, index) in self.free(|meaning| meaning.person(field)) {
            let with_roles = self.columns.iter().zip(&self.roles);
            let names = self.meanings.iter().zip(with_roles).enumerate().take(index);
            let left = names.rev().find_map(|(at, (meaning, (column, role)))| match meaning {
                Meaning::Person(Field::Name, who) => {
                    Some((at, *who, (column.field == Some(Field::Name)).then_some(*role)))
                }
                _ => None,
            });
            let is_beside = |name| {
                let mut between = self.meanings.iter().take(index).skip(name);
                between.all(|own| matches!(own, Meaning::Person(..)))
            };

            match (who, left) {
                (Who::CoOwner(number), _) if self.needs_column(field, Role::CoOwner(number)) => {
                    self.set(index, field, Role::CoOwner(number));
                }
                (Who::Other, _) => {}
                (
                    Who::CoOwner(_) | Who::Unnamed | Who::Holder | Who::Owner,
                    Some((_, _, Some(role @ Role::CoOwner(_)))),
                ) if !certain.is_empty() && self.needs_column(field, role) => {
                    self.set(index, field, role);
                }
                (Who::Unnamed, Some((at, Who::Other, None)))
                    if is_beside(at) && field == Field::Phone => {}
                (Who::Unnamed, Some((_, _, None))) => possible.push(index),
                (Who::Holder | Who::Unnamed | Who::CoOwner(..10), _) => certain.push(index),
                _ if who == owner || (who == Who::Owner && owner > who) => certain.push(index),
                (Who::Owner | Who::Unclear, _) => possible.push(index),
                _ => {}
            }
        }

        for index in if certain.is_empty() && !self.has(field) { possible } else { certain } {
            if field.may_repeat() || !self.has(field) {
                self.set(index, field, Role::Whole);
            }
        }
    }

    /// Whether this co-owner exists and has no column for the field yet.
    fn needs_column(&self, field: Field, role: Role) -> bool {
        self.taken(Field::Name, role).is_some() && self.taken(field, role).is_none()
    }
}

/// Whether the text is a relation such as `租户`, rather than a remark such as `过户 新业主`.
fn is_relation(text: &str) -> bool {
    text.chars().count() <= 6
        && !["夫妻", "夫妇", "过户", "新业主"].iter().any(|word| text.contains(word))
        && relation("", text).is_some()
}

/// A table may have only 共有人1 and 共有人2.
fn first_co_owner(meaning: Meaning) -> Option<Who> {
    meaning.person(Field::Name).filter(|who| matches!(who, Who::CoOwner(_)))
}
