//! Keeps registrations, corrections and deaths when an outdated file replaces the roll, and
//! registrations when an older version does.
//!
//! The property company's file usually lags behind the owners' own documents. If it shows a value as
//! it was before a change, the file is out of date and the roll keeps its own. Any other value is
//! news, such as a sale. A missing name is not a value, so it never replaces one.

use yepiao_assembly::english::english_flat;
use yepiao_store::owners::{roll, roll_unit};

use crate::base::prelude::*;
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::{Unit, UnitContent};
use crate::owners::rolls::registrations::{
    self, Registration, are_same_people, filter_by_names, is_same_person,
};
use crate::owners::rolls::version::Version;

/// A file's units by their sort key.
type Units = BTreeMap<String, Unit>;

/// How a file lags behind the roll.
#[derive(Clone, Copy)]
enum Lag {
    Owners,
    Names,
    IdNumbers,
    Death,
    Area { in_file: u64, on_roll: u64 },
    AreaBasis,
    Use,
    AddedUnit,
    RemovedUnit,
    LaterRegistration,
}

impl Lag {
    fn describe(self) -> Text<String> {
        let text = match self {
            Self::Owners => ["文件里还是以前的业主", "the file has the former owners"],
            Self::Names => ["文件里没有业主姓名", "the file names no owner"],
            Self::IdNumbers => {
                ["文件里没有后来补上的证件号码", "the file lacks an ID number that was added later"]
            }
            Self::Death => {
                ["名册上记着业主已故，文件里没有写", "the file omits that an owner has died"]
            }
            Self::Area { in_file, on_roll } => {
                let [old, new] = [in_file, on_roll]
                    .map(|area| format!("{}.{:02}", area.div_euclid(100), area.rem_euclid(100)));
                return [
                    format!("面积已经更正为 {new} 平方米，文件里还是 {old}"),
                    format!("the area was corrected to {new} m², but the file still has {old}"),
                ];
            }
            Self::AreaBasis => {
                ["文件里还是更正以前的面积依据", "the file has the former source of the area"]
            }
            Self::Use => ["文件里还是更正以前的用途", "the file has the former use"],
            Self::AddedUnit => {
                ["这套房是业主登记时补上的，文件里没有", "the file lacks this registered flat"]
            }
            Self::RemovedUnit => {
                ["这套房已经从名册上去掉，文件里还有", "the file still has this removed flat"]
            }
            Self::LaterRegistration => [
                "那一版以后确认过业主登记，业主保持不变",
                "a registration was confirmed after that version, so the owners stay as they are",
            ],
        };
        text.map(str::to_owned)
    }
}

/// A unit for which part of a file, or of a restored version, is ignored.
pub struct KeptUnit {
    /// `None` unless a registration is the cause.
    pub claim_number: Option<String>,
    pub unit: UnitAddress,
    lags: Vec<Lag>,
}

impl KeptUnit {
    pub fn describe(&self) -> Text<String> {
        let (zh, en): (Vec<String>, Vec<String>) =
            self.lags.iter().map(|lag| <(String, String)>::from(lag.describe())).unzip();
        [
            format!("{}：{}。", self.unit, zh.join("；")),
            format!("{}: {}.", english_flat(&self.unit), en.join("; ")),
        ]
    }

    fn has_owners_from_roll(&self) -> bool {
        self.lags.iter().any(|lag| {
            matches!(
                lag,
                Lag::Owners | Lag::Names | Lag::IdNumbers | Lag::AddedUnit | Lag::LaterRegistration
            )
        })
    }
}

/// Brings a file's units up to date, and lists the affected ones. For the `overwritten` units, staff
/// have chosen the file, so only registrations are kept. For the `vacated` units, the file says that
/// the owner has sold or died.
pub(super) fn carry_changes(
    ctx: &mut Context<'_>,
    base: &Version,
    units: &mut Vec<Unit>,
    phones: &mut GivenPhones,
    overwritten: &HashSet<UnitAddress>,
    vacated: &HashSet<&UnitAddress>,
) -> Result<Vec<KeptUnit>> {
    let mut imported: Units = units.drain(..).map(|unit| (unit.address.sort_key(), unit)).collect();

    // Claims are amendments too. They come first, so that their warnings have a claim number.
    let mut kept = keep_registrations(ctx, base, &mut imported, vacated)?;
    kept.extend(keep_corrections(ctx, base, &mut imported, overwritten, vacated)?);

    move_units(imported, &kept, units);
    if !kept.is_empty() {
        drop_unused_phones(ctx, &base.community_id, units, phones);
    }
    Ok(kept)
}

/// Gives an older version's units the current owners wherever these registrations are in force, and
/// lists the affected units.
pub(super) fn carry_registrations(
    units: &mut Vec<Unit>,
    registrations: Vec<Registration>,
) -> Vec<KeptUnit> {
    let mut restored: Units = units.drain(..).map(|unit| (unit.address.sort_key(), unit)).collect();

    let mut kept = Vec::new();
    for Registration { claim_number, current, .. } in registrations {
        let key = current.address.sort_key();
        match restored.get_mut(&key) {
            Some(unit) if unit.content.owners == current.content.owners => continue,
            Some(unit) => copy_owners(&mut unit.content, &current.content),
            None => {
                restored.insert(key, current.clone());
            }
        }
        let lags = vec![Lag::LaterRegistration];
        kept.push(KeptUnit { claim_number, unit: current.address, lags });
    }

    kept.sort_by_cached_key(|kept| kept.unit.sort_key());
    move_units(restored, &kept, units);
    kept
}

/// Moves `updated` into `units`, with one name for each ID number.
fn move_units(mut updated: Units, kept: &[KeptUnit], units: &mut Vec<Unit>) {
    let from_roll = kept.iter().filter(|kept| kept.has_owners_from_roll());
    let mut from_roll: Vec<Unit> =
        from_roll.filter_map(|kept| updated.remove(&kept.unit.sort_key())).collect();
    units.extend(updated.into_values());
    adopt_spellings(&mut from_roll, units);
    units.append(&mut from_roll);
}

fn keep_registrations(
    ctx: &mut Context<'_>,
    base: &Version,
    imported: &mut Units,
    vacated: &HashSet<&UnitAddress>,
) -> Result<Vec<KeptUnit>> {
    let mut kept = Vec::new();
    for registration in registrations::load_all(ctx, base)? {
        let current = &registration.current;
        let key = current.address.sort_key();
        let lag = match imported.get_mut(&key) {
            Some(unit) if registration.is_in_force() && omits_names(unit, current, vacated) => {
                keep_names(&mut unit.content, &current.content);
                Lag::Names
            }
            Some(unit) if registration.supersedes(&unit.content.owners) => {
                copy_owners(&mut unit.content, &current.content);
                Lag::Owners
            }
            None if registration.adds_unit() => {
                imported.insert(key, current.clone());
                Lag::AddedUnit
            }
            _ => continue,
        };

        let Registration { claim_number, current, .. } = registration;
        kept.push(KeptUnit { claim_number, unit: current.address, lags: vec![lag] });
    }

    kept.sort_by_cached_key(|kept| kept.unit.sort_key());
    Ok(kept)
}

fn keep_corrections(
    ctx: &mut Context<'_>,
    base: &Version,
    imported: &mut Units,
    overwritten: &HashSet<UnitAddress>,
    vacated: &HashSet<&UnitAddress>,
) -> Result<Vec<KeptUnit>> {
    let edits = load_edits(ctx, &base.community_id)?;
    let mut unmatched: HashMap<&String, &mut Unit> =
        imported.iter_mut().filter(|(_, unit)| !overwritten.contains(&unit.address)).collect();

    let mut kept = Vec::new();
    Unit::for_each_in_version(ctx, &base.community_id, base.number, |_, current| {
        let key = current.address.sort_key();
        let Some(unit) = unmatched.remove(&key) else { return };

        let edits = edits.get(&key).map_or_default(Vec::as_slice);
        let mut lags = Vec::new();
        if omits_names(unit, &current, vacated) {
            keep_names(&mut unit.content, &current.content);
            lags.push(Lag::Names);
        }
        lags.extend(keep_values(&mut unit.content, &current, edits));
        if !lags.is_empty() {
            kept.push(KeptUnit { claim_number: None, unit: current.address, lags });
        }
    })?;

    let new_keys: Vec<String> = unmatched.into_keys().cloned().collect();
    for (key, removed) in load_removed(ctx, base, &new_keys)? {
        let is_same = |unit: &Unit| are_same_people(&unit.content.owners, &removed.content.owners);
        if imported.get(&key).is_some_and(is_same) {
            imported.remove(&key);
            let lags = vec![Lag::RemovedUnit];
            kept.push(KeptUnit { claim_number: None, unit: removed.address, lags });
        }
    }
    Ok(kept)
}

/// Whether the roll names a unit's owners, and the file says nothing about them.
fn omits_names(file: &Unit, roll: &Unit, vacated: &HashSet<&UnitAddress>) -> bool {
    file.content.is_nameless() && !roll.content.is_nameless() && !vacated.contains(&file.address)
}

/// A row without an owner has no title deed either, so the source of its area is only a guess.
fn keep_names(file: &mut UnitContent, roll: &UnitContent) {
    copy_owners(file, roll);
    if file.area == roll.area {
        file.area_basis = roll.area_basis;
    }
}

/// What an amendment did to a unit that stayed on the roll.
struct Edit {
    before: UnitContent,
    after: UnitContent,
}

/// Loads the edits by their unit's sort key, oldest first.
fn load_edits(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<HashMap<String, Vec<Edit>>> {
    let amended = roll_unit::list_amended(ctx.conn, community)?;
    let places: Vec<String> = amended.iter().map(|row| row.place.clone()).collect();
    let rows = roll_unit::list_by_places(ctx.conn, community, &places)?;
    let by_end: HashMap<_, _> = rows.iter().map(|row| ((&row.place, row.until), row)).collect();

    let mut edits: HashMap<String, Vec<Edit>> = HashMap::new();
    for after in &amended {
        let Some(before) = by_end.get(&(&after.place, Some(after.since))) else { continue };
        edits.entry(after.place.clone()).or_default().push(Edit {
            before: Unit::open(ctx.vault, before)?.content,
            after: Unit::open(ctx.vault, after)?.content,
        });
    }
    Ok(edits)
}

/// Loads the last state of those of the units that an amendment took off the roll.
fn load_removed(ctx: &mut Context<'_>, base: &Version, keys: &[String]) -> Result<Units> {
    let community = &base.community_id;
    let ended = roll_unit::list_ended(ctx.conn, community, base.number, keys)?;
    let last_rows: HashMap<_, _> = ended.iter().map(|row| (&row.place, row)).collect();

    let numbers: BTreeSet<i64> = last_rows.values().filter_map(|row| row.until).collect();
    let mut amendments = BTreeSet::new();
    for number in numbers {
        let version = roll::by_number(ctx.conn, community, number)?;
        amendments.extend(version.filter(Version::is_amendment).map(|version| version.number));
    }

    let mut removed = Units::new();
    for (key, row) in last_rows {
        if row.until.is_some_and(|number| amendments.contains(&number)) {
            removed.insert(key.clone(), Unit::open(ctx.vault, row)?);
        }
    }
    Ok(removed)
}

/// Replaces the outdated values in `file` with the current ones.
fn keep_values(file: &mut UnitContent, current: &Unit, edits: &[Edit]) -> Vec<Lag> {
    let roll = &current.content;
    let mut lags = Vec::new();

    if has_former_owners(file, current, edits) {
        copy_owners(file, roll);
        lags.push(Lag::Owners);
    } else if are_same_people(&file.owners, &roll.owners)
        && is_outdated(file, roll, edits, |content| list_identified(roll, content))
    {
        copy_owners(file, roll);
        lags.push(Lag::IdNumbers);
    }
    if copy_deaths(file, roll) {
        lags.push(Lag::Death);
    }

    if is_outdated(file, roll, edits, |content| content.area) {
        lags.push(Lag::Area { in_file: file.area, on_roll: roll.area });
        file.area = roll.area;
    }
    if file.area == roll.area && is_outdated(file, roll, edits, |content| content.area_basis) {
        file.area_basis = roll.area_basis;
        lags.push(Lag::AreaBasis);
    }
    if is_outdated(file, roll, edits, |content| content.purpose) {
        file.purpose = roll.purpose;
        lags.push(Lag::Use);
    }
    lags
}

/// Whether the roll has a corrected value, and the file has one from before a correction.
fn is_outdated<T: PartialEq>(
    file: &UnitContent,
    roll: &UnitContent,
    edits: &[Edit],
    value: impl Fn(&UnitContent) -> T,
) -> bool {
    let changes = || edits.iter().filter(|edit| value(&edit.before) != value(&edit.after));

    changes().any(|edit| value(&edit.before) == value(file))
        && changes().any(|edit| value(&edit.after) == value(roll))
        && value(file) != value(roll)
}

/// Whether a correction replaced the file's owners. A mistake and its reversal cancel out.
fn has_former_owners(file: &UnitContent, current: &Unit, edits: &[Edit]) -> bool {
    let mut corrections: Vec<Registration> = Vec::new();
    for Edit { before, after } in edits {
        let before = Some(before.clone());
        let correction =
            Registration::from_correction(before, after.owners.clone(), current.clone());

        if corrections.last().is_some_and(|last| correction.reverses(last)) {
            corrections.pop();
        } else if correction.changes_owners() {
            corrections.push(correction);
        }
    }
    corrections.iter().any(|correction| correction.supersedes(&file.owners))
}

/// Names the owners on the `roll` for whom `content` has an ID number, even a mistyped one.
fn list_identified<'r>(roll: &'r UnitContent, content: &UnitContent) -> BTreeSet<&'r str> {
    let identified = content.owners.iter().filter(|owner| owner.last_four().is_some());
    filter_by_names(&roll.owners, identified).map(|owner| owner.name.as_str()).collect()
}

fn copy_owners(file: &mut UnitContent, roll: &UnitContent) {
    file.owners.clone_from(&roll.owners);
    file.developer = roll.developer;
    file.representative.clone_from(&roll.representative);
}

/// Keeps a death however it was recorded. Returns whether the file lacked one.
fn copy_deaths(file: &mut UnitContent, roll: &UnitContent) -> bool {
    let mut is_changed = false;
    for deceased in roll.owners.iter().filter(|owner| owner.death.is_some()) {
        let listed = file.owners.iter_mut().find(|owner| is_same_person(owner, deceased));
        if let Some(owner) = listed.filter(|owner| owner.death.is_none()) {
            owner.death = deceased.death;
            is_changed = true;
        }
    }

    file.owners.sort();
    is_changed
}

/// A roll has one name for each ID number, so a kept owner follows the file's other units.
fn adopt_spellings(kept: &mut [Unit], imported: &[Unit]) {
    let names: HashMap<&String, &String> = imported
        .iter()
        .flat_map(|unit| &unit.content.owners)
        .filter_map(|owner| Some((&owner.identity()?.number, &owner.name)))
        .collect();

    for unit in kept {
        for owner in &mut unit.content.owners {
            let name = owner.identity().and_then(|identity| names.get(&identity.number));
            if let Some(name) = name.map(|name| (*name).clone()) {
                owner.name = name;
            }
        }
        unit.content.owners.sort();
    }
}

fn drop_unused_phones(
    ctx: &Context<'_>,
    community: &CommunityId,
    units: &[Unit],
    phones: &mut GivenPhones,
) {
    let holders: HashSet<OwnerId> =
        units.iter().flat_map(|unit| unit.list_holder_keys(ctx.vault, community)).collect();
    phones.retain(|holder, _| holders.contains(holder));
}
