//! Turns a cause into single questions, each with the answers that settle it. An answer is a list
//! of ordinary decisions, so it is stored, logged and undone like any other.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use serde::{Deserialize, Serialize};
use yepiao_election::roll::UnitAddress;
use yepiao_election::weight::{SquareMetres, checked_sum};

use super::cause::Cause;
use super::cells::shown;
use super::code::{RowCode, RowPosition, Waiting};
use super::decision::{Action, Decision};
use super::doubt::{OpenRow, Topic};
use super::draft::Owner;
use super::field::Field;
use super::layout::{identifies_new_owner, mentions_transfer};
use super::preview::{Preview, Row};

/// The maximum number of rows shown in one question.
const MAX_SHOWN: usize = 6;
/// A placeholder for a missing ID number, so that the rest still line up with their owners.
const NO_NUMBER: &str = "无";

/// The kind of a suggested answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OfferKind {
    /// The row is right as it is.
    Confirm,
    /// Accept the owners without ID numbers.
    NoNumber,
    /// Assign the ID number to this person, and accept the others without one.
    NumberOf,
    /// Use this name for all rows with this ID number.
    SamePerson,
    /// The cell names these owners.
    Names,
    /// Keep the flat and mark its owner as unknown.
    OwnerUnknown,
    /// Replace the cell's value with this word.
    Word,
    /// Keep this row and exclude the flat's other rows.
    KeepRow,
    /// The rows are co-owners.
    Together,
    /// Exclude this row. Another row keeps the flat on the roll.
    DropRow,
    /// The row is left out.
    LeaveOut,
}

/// An answer that needs no typing.
pub struct Offer {
    /// An identifier shared by equivalent answers to other questions. It contains no personal data.
    pub id: String,
    pub kind: OfferKind,
    /// The people that the answer refers to.
    pub names: Vec<String>,
    /// The zero-based index of the owner or row that the answer refers to.
    pub position: Option<usize>,
    pub word: Option<&'static str>,
    /// The area that the unit gets, in 0.01 m².
    pub area: Option<u64>,
    /// Whether a remark in the file explicitly supports this answer.
    pub matches_remark: bool,
    /// The reason to record with the decision.
    pub reason: &'static str,
    pub decisions: Vec<Decision>,
    /// Whether it can be applied to similar questions in bulk.
    repeats: bool,
}

impl Offer {
    fn new(id: impl Into<String>, kind: OfferKind, decisions: Vec<Decision>) -> Self {
        let id = id.into();
        let names = Vec::new();
        Self {
            id,
            kind,
            names,
            position: None,
            word: None,
            area: None,
            matches_remark: false,
            reason: "",
            decisions,
            repeats: true,
        }
    }
}

/// One question about a row, a flat or an ID number.
pub struct Question {
    /// The row that identifies the question.
    pub at: RowPosition,
    /// The rows to display.
    pub rows: Vec<RowPosition>,
    pub offers: Vec<Offer>,
}

impl Question {
    /// Finds the equivalent answer to other questions, up to a total of `room` decisions.
    pub fn list_alike<'q>(
        &self,
        offer: &Offer,
        all: &'q [Self],
        room: usize,
    ) -> Vec<(&'q Self, &'q Offer)> {
        let others = all.iter().filter(|other| offer.repeats && other.at != self.at);
        let alike = others.filter_map(|other| {
            Some((other, other.offers.iter().find(|own| own.repeats && own.id == offer.id)?))
        });
        let mut count = offer.decisions.len();
        let fits = |(_, own): &(&Self, &Offer)| {
            count = count.saturating_add(own.decisions.len());
            count <= room
        };
        alike.take_while(fits).collect()
    }
}

/// A row as a question shows it. ID and phone numbers are masked, names are not.
pub struct ShownRow {
    pub unit: UnitAddress,
    pub names: String,
    pub id_numbers: String,
    pub area: Option<u64>,
    pub remarks: String,
}

fn fix(at: RowPosition, column: Field, text: impl Into<String>) -> Decision {
    Decision { at, action: Action::Fix { column, text: text.into() } }
}

const fn confirm(at: RowPosition, code: RowCode) -> Decision {
    Decision { at, action: Action::Confirm { code } }
}

const fn leave_out(at: RowPosition) -> Decision {
    Decision { at, action: Action::LeaveOut }
}

/// Sets or clears the ID number of each owner in a row.
fn set_numbers<'n>(
    at: RowPosition,
    numbers: impl Iterator<Item = Option<&'n str>>,
) -> Vec<Decision> {
    let numbers: Vec<&str> = numbers.map(|number| number.unwrap_or(NO_NUMBER)).collect();
    vec![fix(at, Field::IdNumber, numbers.join("、")), confirm(at, RowCode::IdMissing)]
}

fn number_of(owner: &Owner) -> Option<&str> {
    owner.identity.as_ref().map(|identity| identity.number.as_str())
}

fn list_names(row: &OpenRow) -> Vec<String> {
    row.owners.iter().map(|owner| owner.name.clone()).collect()
}

fn offer_no_number(at: RowPosition) -> Offer {
    let decisions = vec![fix(at, Field::IdNumber, ""), confirm(at, RowCode::IdMissing)];
    Offer::new("no_number", OfferKind::NoNumber, decisions)
}

fn offer_unknown_owner(at: RowPosition) -> Offer {
    Offer::new("owner_unknown", OfferKind::OwnerUnknown, Decision::mark_owner_unknown(at).into())
}

fn offer_confirming(decision: Decision) -> Offer {
    Offer::new("confirm", OfferKind::Confirm, vec![decision])
}

/// Offers both readings of a name. The ids say what they mean, so that an answer carries over to
/// rows in which the other reading is the more likely one.
fn offer_readings(at: RowPosition, row: &OpenRow) -> [Offer; 2] {
    let other_names = row.doubts.other_names.clone();
    let mut readings = [
        (confirm(at, RowCode::TwoOwnersUnclear), list_names(row)),
        (fix(at, Field::Name, other_names.join("、")), other_names),
    ];
    readings.sort_by_key(|(_, names)| names.len());

    let offer = |id: &str, reason, (decision, names)| Offer {
        names,
        reason,
        ..Offer::new(id, OfferKind::Names, vec![decision])
    };
    let [fewer, more] = readings;
    [offer("whole", "连起来是一个名字", fewer), offer("apart", "是几位业主", more)]
}

fn offer_leaving_out(at: RowPosition) -> Offer {
    Offer {
        reason: "不属于本名册",
        ..Offer::new("leave_out", OfferKind::LeaveOut, vec![leave_out(at)])
    }
}

impl Preview {
    /// Whether confirming the row would resolve this problem.
    pub fn may_confirm(&self, at: RowPosition, code: RowCode) -> bool {
        code.may_be_confirmed()
            && self.open_row(at).is_none_or(|row| !row.doubts.unconfirmable.contains(&code))
    }

    /// The reason for which a row belongs to a cause.
    pub fn find_reason(&self, cause: &Cause, at: RowPosition) -> Option<&Waiting> {
        self.list_reasons(at).find(|wait| wait.code == cause.code)
    }

    /// Whether a cause is about rows, and not about a column that is not understood.
    pub fn is_about_rows(&self, cause: &Cause) -> bool {
        cause.rows.iter().any(|at| self.open_row(*at).is_some())
    }

    pub fn topic_of_cause(&self, cause: &Cause) -> Option<Topic> {
        self.topic(self.find_reason(cause, *cause.rows.first()?)?)
    }

    pub fn show_row(&self, at: RowPosition) -> Option<ShownRow> {
        let row = self.open_row(at)?;
        let [written_names, id_numbers] = row.doubts.written.clone().unwrap_or_else(|| {
            let numbers: Vec<&str> = row.owners.iter().filter_map(number_of).collect();
            [String::new(), shown(Some(Field::IdNumber), &numbers.join("、"))]
        });

        let is_read = !row.owners.is_empty()
            && (row.doubts.other_names.is_empty() || written_names.is_empty());
        let names = if is_read { list_names(row).join("、") } else { written_names };
        let unit = self.find_row(at)?.unit.clone();
        let remarks = shown(Some(Field::Remark), &row.remarks);
        Some(ShownRow { unit, names, id_numbers, area: row.area, remarks })
    }

    /// Lists a cause's questions in file order. Unrecognised columns have none.
    pub fn list_questions(&self, cause: &Cause) -> Vec<Question> {
        match (cause.code, self.topic_of_cause(cause)) {
            (_, Some(Topic::Outdated)) => self.ask_about_outdated_rows(cause),
            (_, Some(Topic::NumberTwice)) => self.ask_about_numbers(cause),
            (RowCode::UnitTwice, _) => {
                let units = self.group_by_unit(cause.rows.iter().copied());
                let mut questions: Vec<Question> =
                    units.values().filter_map(|rows| self.ask_about_unit(rows)).collect();
                questions.sort_by_key(|question| question.at);
                questions
            }
            _ => cause
                .rows
                .iter()
                .filter_map(|at| self.ask_about_row(self.find_reason(cause, *at)?))
                .collect(),
        }
    }

    fn list_reasons(&self, at: RowPosition) -> impl Iterator<Item = &Waiting> {
        let first = self.waiting.partition_point(|wait| wait.at < at);
        self.waiting.iter().skip(first).take_while(move |wait| wait.at == at)
    }

    fn find_row(&self, at: RowPosition) -> Option<&Row> {
        self.rows.get(self.rows.binary_search_by_key(&at, |row| row.at).ok()?)
    }

    fn group_by_unit(
        &self,
        rows: impl Iterator<Item = RowPosition>,
    ) -> HashMap<&UnitAddress, Vec<RowPosition>> {
        let mut units: HashMap<&UnitAddress, Vec<RowPosition>> = HashMap::new();
        for row in rows.filter_map(|at| self.find_row(at)).filter(|row| !row.unit.room.is_empty()) {
            units.entry(&row.unit).or_default().push(row.at);
        }
        units
    }

    /// A manually entered name counts as a new owner, so renaming would silently dismiss a pending
    /// question about a sale or death.
    fn may_rename(&self, at: RowPosition) -> bool {
        !self.list_reasons(at).any(|wait| wait.is_outdated() || wait.code == RowCode::OwnerDeceased)
    }

    fn ask_about_row(&self, wait: &Waiting) -> Option<Question> {
        let at = wait.at;
        let row = self.open_row(wait.at)?;
        let confirmed = |kind| {
            let offer =
                Offer { kind, names: list_names(row), ..offer_confirming(confirm(at, wait.code)) };
            self.may_confirm(at, wait.code).then_some(offer)
        };

        let mut offers = Vec::new();
        match (wait.code, self.topic(wait)) {
            (_, Some(Topic::OddPlace)) => {
                let room = &self.find_row(at)?.unit.room;
                offers.push(offer_confirming(fix(at, Field::Room, room)));
            }
            (_, Some(Topic::OneNumber)) => {
                for (position, owner) in row.owners.iter().enumerate().take(MAX_SHOWN) {
                    let number = row.doubts.lone_number.as_deref();
                    let numbers =
                        (0..row.owners.len()).map(|own| number.filter(|_| own == position));
                    let id = format!("number_of:{position}");
                    let offer = Offer::new(id, OfferKind::NumberOf, set_numbers(at, numbers));
                    let names = vec![owner.name.clone()];
                    offers.push(Offer { names, position: Some(position), ..offer });
                }
                offers.push(offer_no_number(at));
            }
            (_, Some(Topic::NameComma | Topic::NameLines)) => {
                offers.extend(offer_readings(at, row));
            }
            (RowCode::IdMissing, _) => offers.extend(confirmed(OfferKind::NoNumber)),
            (RowCode::IdLostDigits | RowCode::IdCheckDigit, _) => {
                offers
                    .extend(confirmed(OfferKind::Confirm).into_iter().chain([offer_no_number(at)]));
            }
            (RowCode::OwnerPlaceholder | RowCode::OwnerMissing, _) => {
                offers.push(offer_unknown_owner(at));
            }
            (RowCode::OwnerDeceased, _) if row.owners.is_empty() => {
                offers.push(offer_unknown_owner(at));
            }
            (RowCode::TwoOwnersUnclear, _) => {
                let names = &row.doubts.other_names;
                if !names.is_empty() && wait.column == Some(Field::Name) && self.may_rename(at) {
                    let decisions = vec![fix(at, Field::Name, names.join("、"))];
                    let offer = Offer::new("names", OfferKind::Names, decisions);
                    offers.push(Offer { names: names.clone(), ..offer });
                }
                offers.extend(confirmed(OfferKind::Confirm));
                offers.extend((wait.column == Some(Field::IdNumber)).then(|| offer_no_number(at)));
            }
            (RowCode::ColumnUnknown, _) => {
                let column = wait.column?;
                let words: &[&'static str] = if column == Field::Use {
                    &["住宅", "商铺", "车位", "储藏"]
                } else {
                    &["未售", "未交付", "已售"]
                };
                for (position, word) in words.iter().enumerate() {
                    let decisions = vec![fix(at, column, *word)];
                    let offer = Offer::new(format!("word:{position}"), OfferKind::Word, decisions);
                    offers.push(Offer { word: Some(*word), ..offer });
                }
            }
            _ => offers.extend(confirmed(OfferKind::Confirm)),
        }

        offers.push(offer_leaving_out(at));
        Some(Question { at, rows: vec![at], offers })
    }

    fn ask_about_outdated_rows(&self, cause: &Cause) -> Vec<Question> {
        let positions = self.rows.iter().map(|row| row.at);
        let current = positions.filter(|at| !self.list_reasons(*at).any(Waiting::is_outdated));
        let units = self.group_by_unit(current);
        let ask = |at: RowPosition| {
            let others = units.get(&self.find_row(at)?.unit).map_or_default(Vec::as_slice);
            // The flat should still count in the totals, so excluding its only row is offered last.
            let mut offers = vec![match others {
                [] => offer_unknown_owner(at),
                _ => Offer {
                    reason: "旧的记录",
                    ..Offer::new("drop", OfferKind::DropRow, vec![leave_out(at)])
                },
            }];

            let still_true = offer_confirming(confirm(at, RowCode::OwnerPlaceholder));
            offers.push(Offer { names: list_names(self.open_row(at)?), ..still_true });
            offers.extend(others.is_empty().then(|| offer_leaving_out(at)));
            let rows = [at].into_iter().chain(others.iter().copied()).take(MAX_SHOWN).collect();
            Some(Question { at, rows, offers })
        };
        cause.rows.iter().copied().filter_map(ask).collect()
    }

    fn ask_about_unit(&self, all: &[RowPosition]) -> Option<Question> {
        let rows: Vec<(RowPosition, &OpenRow)> =
            all.iter().filter_map(|at| Some((*at, self.open_row(*at)?))).collect();
        let (at, first) = *rows.first()?;
        let is_newcomer =
            |row: &OpenRow| identifies_new_owner(&row.remarks, &list_names(row).concat());
        let has_one_newcomer = rows.iter().filter(|(_, row)| is_newcomer(row)).count() == 1;
        let has_one_owner = rows.iter().all(|(_, row)| list_names(row) == list_names(first));

        let mut offers = Vec::new();
        // Many rows for one unit suggest misread columns, so do not offer to exclude them in one
        // click.
        for (position, (kept, row)) in
            rows.iter().enumerate().filter(|_| rows.len() <= MAX_SHOWN).rev()
        {
            let matches_remark = has_one_newcomer && !has_one_owner && is_newcomer(row);
            let id =
                if matches_remark { "new_owner".to_owned() } else { format!("keep:{position}") };
            let decisions =
                all.iter().copied().filter(|other| other != kept).map(leave_out).collect();
            let reason = match (has_one_owner, matches_remark || position > 0) {
                (true, _) => "重复登记",
                (false, true) => "已经过户",
                (false, false) => "不是现在的业主",
            };

            // If there is a third row, it could be the new owner's co-owner.
            let repeats = matches_remark && rows.len() == 2;
            let position = Some(position);
            let offer = Offer::new(id, OfferKind::KeepRow, decisions);
            let names = list_names(row);
            offers.push(Offer { names, position, matches_remark, reason, repeats, ..offer });
        }

        let repeats = rows.len() <= MAX_SHOWN
            && !rows.iter().any(|(_, row)| mentions_transfer(&row.remarks) || is_newcomer(row));
        let confirmed = || all.iter().map(|at| confirm(*at, RowCode::UnitTwice));
        if self.may_confirm(at, RowCode::UnitTwice) {
            offers.push(Offer {
                repeats,
                ..Offer::new("together", OfferKind::Together, confirmed().collect())
            });
        } else if first.doubts.only_areas_differ && rows.len() <= MAX_SHOWN {
            let mut areas: BTreeSet<u64> = rows.iter().filter_map(|(_, row)| row.area).collect();
            // Some lists give each co-owner their part of the area.
            areas.extend(checked_sum(rows.iter().filter_map(|(_, row)| row.area)).ok());
            offers.extend(areas.into_iter().map(|area| {
                let decisions = all
                    .iter()
                    .map(|at| fix(*at, Field::Area, SquareMetres(area).to_string()))
                    .chain(confirmed());
                let key = format!("together:{area}");
                let offer = Offer::new(key, OfferKind::Together, decisions.collect());
                Offer { area: Some(area), repeats: false, ..offer }
            }));
        }

        for (position, (dropped, row)) in
            rows.iter().enumerate().take(MAX_SHOWN).filter(|_| rows.len() > 2)
        {
            let decisions = vec![leave_out(*dropped)];
            let offer = Offer::new(format!("drop:{position}"), OfferKind::DropRow, decisions);
            offers.push(Offer {
                names: list_names(row),
                position: Some(position),
                reason: "不是现在的业主",
                repeats: false,
                ..offer
            });
        }

        Some(Question { at, rows: all.iter().copied().take(MAX_SHOWN).collect(), offers })
    }

    fn ask_about_numbers(&self, cause: &Cause) -> Vec<Question> {
        let mut by_number: BTreeMap<&str, Vec<(RowPosition, &OpenRow)>> = BTreeMap::new();
        for (at, row) in self.rows.iter().filter_map(|row| Some((row.at, self.open_row(row.at)?))) {
            for number in row.owners.iter().filter_map(number_of).collect::<BTreeSet<_>>() {
                by_number.entry(number).or_default().push((at, row));
            }
        }

        let ask = |at: &RowPosition| {
            let number = self.open_row(*at)?.doubts.disputed_number.as_deref()?;
            Some(self.ask_about_number(*at, number, &by_number.remove(number)?))
        };
        cause.rows.iter().filter_map(ask).collect()
    }

    fn ask_about_number(
        &self,
        at: RowPosition,
        number: &str,
        rows: &[(RowPosition, &OpenRow)],
    ) -> Question {
        let has_number = |owner: &Owner| number_of(owner) == Some(number);
        // Show one row per name, because a developer may have hundreds.
        let mut people: Vec<(&str, RowPosition)> = Vec::new();
        for (own, row) in rows {
            for owner in row.owners.iter().filter(|owner| has_number(owner)) {
                if people.len() < MAX_SHOWN && !people.iter().any(|(name, _)| *name == owner.name) {
                    people.push((owner.name.as_str(), *own));
                }
            }
        }

        let take_from_all_but = |name: Option<&str>| -> Vec<Decision> {
            let loses = |owner: &Owner| has_number(owner) && Some(owner.name.as_str()) != name;
            let rows = rows.iter().filter(|(_, row)| row.owners.iter().any(loses));
            rows.flat_map(|(own, row)| {
                set_numbers(
                    *own,
                    row.owners.iter().map(|owner| number_of(owner).filter(|_| !loses(owner))),
                )
            })
            .collect()
        };

        let may_be_one =
            rows.iter().all(|(own, row)| row.owners.len() == 1 && self.may_rename(*own));
        let mut offers = Vec::new();
        for (position, (name, _)) in people.iter().enumerate().filter(|_| people.len() > 1) {
            let names = vec![(*name).to_owned()];
            let decisions = take_from_all_but(Some(*name));
            let offer = Offer::new(format!("number_of:{position}"), OfferKind::NumberOf, decisions);
            offers.push(Offer { names: names.clone(), ..offer });
            if may_be_one {
                let others = rows.iter().filter(|(_, row)| list_names(row) != names);
                let decisions = others.map(|(own, _)| fix(*own, Field::Name, *name)).collect();
                let key = format!("same_person:{position}");
                offers.push(Offer { names, ..Offer::new(key, OfferKind::SamePerson, decisions) });
            }
        }

        offers.sort_by_key(|offer| offer.kind == OfferKind::SamePerson);
        offers.extend([
            Offer::new("no_number", OfferKind::NoNumber, take_from_all_but(None)),
            offer_leaving_out(at),
        ]);
        for offer in &mut offers {
            offer.repeats = false;
        }

        let shown: BTreeSet<RowPosition> = people.iter().map(|(_, own)| *own).chain([at]).collect();
        Question { at, rows: shown.into_iter().collect(), offers }
    }
}
