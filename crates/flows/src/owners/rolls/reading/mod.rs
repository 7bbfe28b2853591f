//! Reads what a client, a correction or a registration says about one flat.
//!
//! The values go through [the importer](single), and whatever would hold a file's row for review
//! is refused with the same code, unless staff confirm it. A value that the roll already has is
//! never questioned again.

mod messages;

use yepiao_assembly::roll_import::single::{
    self, Objection, OwnerCells, OwnerReading, ReadOwner, UnitCells,
};
use yepiao_assembly::roll_import::{Field, RowCode, UNKNOWN_OWNER, typed};
use yepiao_election::roll::{AreaBasis, UnitUse};
use yepiao_store::owners::roll_unit;

use crate::accounts::{communities, program_tokens};
use crate::base::prelude::*;
use crate::owners::rolls::content::{Death, Owner, Unit, UnitContent};
use crate::owners::rolls::registrations::{Person, find_listed, includes_all};
use crate::{CommunityAccess, InvalidField};

/// Maximum number of a flat's owners, unless an import has given it more.
const MAX_OWNERS: usize = 50;
const MAX_NAME_LEN: usize = 60;
/// How many units are read from each of two places on the roll to learn the usual area.
const SAMPLE_SIZE: i64 = 50;
/// The words with which a request says that nobody knows a flat's owner. An import asks about
/// them, and its answer stores the second.
const UNKNOWN_OWNER_WORDS: [&str; 2] = ["空置", UNKNOWN_OWNER];

/// Where the values come from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Source {
    /// Another system, which may have any filler for a missing ID number.
    Sync,
    /// Staff, who may also change how a name is spelled.
    Correction,
    /// One owner's registration.
    Registration,
}

/// The facts about a unit. Those that are `None` stay unchanged, or get an import's default.
pub struct GivenUnit {
    /// What the unit is used for (用途).
    pub purpose: Option<UnitUse>,
    /// Area in 0.01 m².
    pub area: Option<u64>,
    /// The source of the area figure (面积依据).
    pub area_basis: Option<AreaBasis>,
}

/// A given owner, with what the roll already knows about them.
pub(crate) struct Entry {
    pub(crate) owner: Owner,
    pub(super) phones: Vec<String>,
    /// Whether the flat already has exactly this owner.
    pub(super) is_listed: bool,
}

/// Collects the objections to one request. Its values are only valid if [`Self::finish`] succeeds.
pub(crate) struct FlatReader<'r> {
    community: &'r CommunityId,
    source: Source,
    confirmed: &'r [RowCode],
    today: Date,
    errors: Vec<InvalidField>,
}

impl<'r> FlatReader<'r> {
    pub(crate) fn new(
        ctx: &mut Context<'_>,
        access: &'r CommunityAccess,
        source: Source,
        confirmed: &'r [RowCode],
    ) -> Result<Self> {
        // A nightly job would confirm everything, and nobody would look.
        if !confirmed.is_empty() && program_tokens::is_caller_limited(ctx)? {
            let code = FieldError::Unknown.code();
            return Err(fields::invalid_field("confirm", code, messages::ONLY_STAFF_CONFIRM));
        }

        let today = communities::local_date(&communities::get(ctx, access)?, ctx.now)?;
        Ok(Self { community: access.community(), source, confirmed, today, errors: Vec::new() })
    }

    /// Applies the given facts to a unit. A new unit has no owners yet.
    pub(crate) fn read_unit(
        &mut self,
        ctx: &mut Context<'_>,
        address: &UnitAddress,
        current: Option<UnitContent>,
        given: &GivenUnit,
    ) -> Result<UnitContent> {
        let purpose = given.purpose.or(current.as_ref().map(|current| current.purpose));
        let area = given.area.or(current.as_ref().map(|current| current.area)).unwrap_or_default();

        let mut content = match current {
            Some(current) if purpose == Some(current.purpose) && area == current.area => current,
            _ => self.read_changed_unit(ctx, &UnitCells { address, purpose, area }, current)?,
        };
        content.area_basis = given.area_basis.unwrap_or(content.area_basis);
        Ok(content)
    }

    fn read_changed_unit(
        &mut self,
        ctx: &mut Context<'_>,
        cells: &UnitCells<'_>,
        current: Option<UnitContent>,
    ) -> Result<UnitContent> {
        let sample = load_sample(ctx, self.community, cells.address)?;
        let neighbours: Vec<_> = sample.iter().map(Unit::to_cells).collect();
        let reading = single::read_unit(cells, &neighbours);

        if let Some(objection) = reading.area_objection {
            let is_nested = self.source == Source::Registration;
            let pointer = if is_nested { "/unit/area_centi_m2" } else { "/area_centi_m2" };
            let messages = messages::describe_area(cells.area, self.source);
            self.object(objection, pointer.to_owned(), messages);
        }

        let content = current.unwrap_or_else(|| UnitContent {
            purpose: reading.purpose,
            area: cells.area,
            area_basis: reading.area_basis,
            developer: None,
            representative: None,
            owners: Vec::new(),
        });
        Ok(UnitContent { purpose: reading.purpose, area: cells.area, ..content })
    }

    /// Returns the owners that each given item names. `listed` are the flat's current owners.
    pub(crate) fn read_owners(
        &mut self,
        ctx: &Context<'_>,
        listed: &[Owner],
        given: &[OwnerCells<'_>],
    ) -> Result<Vec<Vec<Entry>>> {
        check_count(given.len(), listed)?;
        if given.is_empty() {
            return Err(Refusal::Field { field: "owners", reason: FieldError::Empty }.into());
        }

        let readings = given.iter().enumerate();
        let readings = readings.map(|(index, cells)| self.read_item(ctx, listed, index, cells));
        let readings: Vec<OwnerReading> = readings.collect();

        let named = readings.iter().flat_map(|reading| &reading.owners);
        let named: Vec<Owner> = named.map(|owner| self.to_owner(ctx, owner)).collect();
        check_count(named.len(), listed)?;

        let positions = find_listed(&named, listed);
        let keeps_everybody = positions.iter().flatten().count() == listed.len();
        let mut owners = named.into_iter().zip(positions).map(|(owner, position)| {
            match position.and_then(|position| listed.get(position)) {
                Some(earlier) => self.merge(owner, earlier),
                None => owner,
            }
        });

        let mut items = Vec::new();
        for reading in &readings {
            let to_entry = |(read, owner): (&ReadOwner, Owner)| Entry {
                is_listed: listed.contains(&owner),
                phones: read.phones.clone(),
                owner,
            };
            items.push(reading.owners.iter().zip(&mut owners).map(to_entry).collect::<Vec<_>>());
        }

        for (index, (reading, item)) in readings.iter().zip(&items).enumerate() {
            for objection in &reading.objections {
                let is_sole_item = given.len() == 1;
                let is_waived = is_settled(*objection, item, keeps_everybody)
                    || (is_sole_item && self.declares_unknown_owner(item));
                if !is_waived {
                    self.object_to_owner(index, *objection);
                }
            }
        }
        self.check_nobody_is_repeated(&items);
        Ok(items)
    }

    fn read_item(
        &mut self,
        ctx: &Context<'_>,
        listed: &[Owner],
        index: usize,
        cells: &OwnerCells<'_>,
    ) -> OwnerReading {
        if let Some(owner) = self.find_verbatim(ctx, listed, cells) {
            return OwnerReading { owners: vec![owner], objections: Vec::new() };
        }

        for (field, text) in [("name", cells.name), ("guardian", cells.guardian)] {
            let is_from_roll = listed.iter().any(|owner| owner.name == text);
            if let Err(Refusal::Field { reason, .. }) = fields::line(field, text, MAX_NAME_LEN)
                && reason != FieldError::Empty
                && !is_from_roll
            {
                let pointer = self.point_to(index, field);
                let messages = reason.messages();
                self.errors.push(InvalidField { pointer, code: reason.code(), messages });
                return OwnerReading { owners: Vec::new(), objections: Vec::new() };
            }
        }

        let mut reading = single::read_owners(cells, self.today);
        // What staff type there is meant as something, such as a co-owner's name.
        if self.source != Source::Sync && cells.has_unreadable_id() {
            let code = RowCode::IdMissing;
            let objection = Objection { code, column: Field::IdNumber, may_be_confirmed: false };
            reading.objections.push(objection);
        }
        reading
    }

    /// Recognises an owner exactly as the roll has them. The name is not read again, because a
    /// reviewer may have decided what it means.
    fn find_verbatim(
        &self,
        ctx: &Context<'_>,
        listed: &[Owner],
        cells: &OwnerCells<'_>,
    ) -> Option<ReadOwner> {
        let identity = match cells.id_number {
            "" => None,
            number => Some(typed::number(number)?),
        };
        let given = Owner::new(ctx.vault, self.community, cells.name.to_owned(), identity.as_ref());

        let is_given = |owner: &Owner| {
            owner.name == given.name && (identity.is_none() || owner.identity() == given.identity())
        };
        if !cells.guardian.is_empty() || !listed.iter().any(is_given) {
            return None;
        }

        let (phones, _) = typed::phones(cells.phone);
        Some(ReadOwner { name: given.name, identity, phones, guardian: None, is_deceased: false })
    }

    fn to_owner(&self, ctx: &Context<'_>, read: &ReadOwner) -> Owner {
        let identity = read.identity.as_ref();
        let mut owner = Owner::new(ctx.vault, self.community, read.name.clone(), identity);
        owner.guardian.clone_from(&read.guardian);
        owner.death = read.is_deceased.then_some(Death::HeirsMustRegister);
        owner
    }

    /// Adds what is given about a person to their entry on the roll.
    fn merge(&self, given: Owner, listed: &Owner) -> Owner {
        let [given_person, listed_person] = [&given, listed].map(Person::of);
        let has_number = given.identity().is_some();
        let has_new_number = has_number && !given_person.has_number_of(&listed_person);

        // An ID number ties the name to the owner's other flats, so it must be repeated too.
        let is_respelled = self.source == Source::Correction
            && !listed.is_unknown()
            && (has_number || listed.identity().is_none())
            && !given_person.has_spelling_of(&listed_person);

        let mut owner =
            if has_new_number { given.clone().with_documents_from(listed) } else { listed.clone() };
        owner.name = if is_respelled { given.name } else { listed.name.clone() };
        owner.guardian = given.guardian.or(owner.guardian);

        // Somebody who registers is alive, whatever the roll says.
        if given.death.is_some() || self.source == Source::Registration {
            owner.death = given.death;
        }
        owner
    }

    fn declares_unknown_owner(&self, item: &[Entry]) -> bool {
        let is_declared = |entry: &Entry| {
            entry.owner.is_unknown() && UNKNOWN_OWNER_WORDS.contains(&entry.owner.name.as_str())
        };
        self.source != Source::Registration && matches!(item, [entry] if is_declared(entry))
    }

    fn check_nobody_is_repeated(&mut self, items: &[Vec<Entry>]) {
        let mut earlier: Vec<(&Entry, Person<'_>)> = Vec::new();
        for (index, item) in items.iter().enumerate() {
            for entry in item {
                let person = Person::of(&entry.owner);
                let is_repeated = earlier.iter().any(|(other_entry, other)| {
                    let are_listed = entry.is_listed && other_entry.is_listed;
                    let are_listed_apart = are_listed && entry.owner != other_entry.owner;
                    !are_listed_apart && (person.has_number_of(other) || person.is(other))
                });

                if is_repeated {
                    self.errors.push(InvalidField {
                        pointer: self.point_to(index, "name"),
                        code: RowCode::TwoOwnersUnclear.into(),
                        messages: messages::REPEATED_OWNER.map(str::to_owned),
                    });
                    return;
                }
                earlier.push((entry, person));
            }
        }
    }

    fn point_to(&self, index: usize, field: &str) -> String {
        match self.source {
            Source::Sync | Source::Correction => format!("/owners/{index}/{field}"),
            Source::Registration => format!("/{field}"),
        }
    }

    fn object_to_owner(&mut self, index: usize, objection: Objection) {
        let pointer = self.point_to(index, objection.column.key());
        self.object(objection, pointer, messages::describe_owner(objection, self.source));
    }

    fn object(&mut self, objection: Objection, pointer: String, mut messages: Text<String>) {
        if objection.may_be_confirmed {
            if self.confirmed.contains(&objection.code) {
                return;
            }
            messages = messages::offer_confirmation(messages, objection.code, self.source);
        }
        self.errors.push(InvalidField { pointer, code: objection.code.into(), messages });
    }

    /// Fails with all objections, and with these faults in the request's other fields.
    pub(crate) fn finish(mut self, other_faults: &[Option<Refusal>]) -> Result<()> {
        match fields::combine_errors(other_faults) {
            Error::InvalidFields(errors) => self.errors.extend(errors),
            other => return Err(other),
        }
        if self.errors.is_empty() { Ok(()) } else { Err(Error::InvalidFields(self.errors)) }
    }
}

/// Whether the roll already answers an objection. A doubtful name, such as 叶建国夫妇, may also stand
/// for a co-owner whom the request would remove.
fn is_settled(objection: Objection, item: &[Entry], keeps_everybody: bool) -> bool {
    let is_known = |entry: &Entry| {
        entry.is_listed
            || (objection.code == RowCode::MinorWithoutGuardian && entry.owner.guardian.is_some())
    };
    objection.may_be_confirmed
        && item.iter().all(is_known)
        && (objection.column != Field::Name || keeps_everybody)
}

fn check_count(count: usize, listed: &[Owner]) -> Result<()> {
    let max = MAX_OWNERS.max(listed.len());
    if count > max {
        return Err(Error::field("/owners", FieldError::Long.code(), messages::too_many(max)));
    }
    Ok(())
}

/// Loads the units after this one and the first ones on the roll, which is all of a small roll.
fn load_sample(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    address: &UnitAddress,
) -> Result<Vec<Unit>> {
    let key = address.sort_key();
    let mut rows = BTreeMap::new();
    for after in ["", &key] {
        let page = roll_unit::page(ctx.conn, community, None, after, SAMPLE_SIZE)?;
        rows.extend(page.into_iter().map(|row| (row.place.clone(), row)));
    }

    rows.remove(&key);
    rows.values().map(|row| Unit::open(ctx.vault, row)).collect()
}

impl Unit {
    const fn to_cells(&self) -> UnitCells<'_> {
        let UnitContent { purpose, area, .. } = self.content;
        UnitCells { address: &self.address, purpose: Some(purpose), area }
    }
}

impl UnitContent {
    /// If an owner is removed, the unit counts as sold. It is then no longer the developer's, and
    /// its owners have to choose their representative again.
    pub(super) fn replace_owners(&mut self, mut owners: Vec<Owner>) {
        if !includes_all(&owners, &self.owners) {
            self.developer = None;
            self.representative = None;
        }

        owners.sort();
        self.owners = owners;
    }
}
