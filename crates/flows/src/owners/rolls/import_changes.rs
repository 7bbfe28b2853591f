//! Previews the changes that an import would make to the roll.
//!
//! A comparison reads the whole file and the whole roll, so each community's latest one is cached
//! for the following pages. It is only advice, because completing an import computes everything
//! again.

use std::sync::Arc;

use yepiao_assembly::roll_import::Preview;
use yepiao_election::roll::{Change, Counting};
use yepiao_store::accounts::audit;

use crate::accounts::prelude::*;
use crate::accounts::program_tokens;
use crate::base::cache::Cached;
use crate::owners::rolls::complete::{add_other_units, carry_decisions, collect_phones};
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::effects::{self, Effects};
use crate::owners::rolls::kept::KeptUnit;
use crate::owners::rolls::version::{Version, latest, load_roll};
use crate::owners::rolls::voters::Changes;
use crate::owners::rolls::{import, unknown};

/// How long a comparison is reused. Its effects also depend on what owners do, such as answering a
/// survey.
const MAX_AGE: TimeDelta = TimeDelta::minutes(1);

/// The differences between the newest version of the roll and an import's accepted rows.
pub struct ImportChanges {
    inputs: Inputs,
    expires_at: Timestamp,
    /// Number of units in the newest version.
    pub units_before: usize,
    /// The changes, ordered by building, stairwell and room. A unit with an undecided row does not
    /// count as removed.
    pub changes: Changes,
    pub kept_units: Vec<KeptUnit>,
    /// `None` if there is no roll, or the rows conflict with the units that stay.
    pub effects: Option<Effects>,
    /// The effects if the units that the file omits are kept. Also `None` if it omits none.
    pub effects_keeping_others: Option<Effects>,
}

impl ImportChanges {
    /// The newest version; `None` if there is none.
    pub const fn base(&self) -> Option<&RollId> {
        self.inputs.base.as_ref()
    }
}

impl Cached for ImportChanges {
    fn size_in_bytes(&self) -> usize {
        self.changes.size_in_bytes().saturating_add(size_of_val(self.kept_units.as_slice()))
    }
}

/// What a comparison was computed from.
#[derive(PartialEq, Eq)]
struct Inputs {
    import: ImportId,
    import_version: i64,
    base: Option<RollId>,
    reader: Reader,
}

#[derive(PartialEq, Eq)]
enum Reader {
    /// Its imports follow other rules. It may read during a poll, when the audit log grows all the
    /// time.
    LimitedToken,
    /// They see the effect of each of their actions at once, because each adds an audit entry.
    Staff { audit_entries: i64 },
}

impl Inputs {
    fn load(
        ctx: &mut Context<'_>,
        access: &CommunityAccess,
        import: &ImportId,
        import_version: i64,
    ) -> Result<Self> {
        let reader = if program_tokens::is_caller_limited(ctx)? {
            Reader::LimitedToken
        } else {
            Reader::Staff { audit_entries: audit::count_entries(ctx.conn, access.community())? }
        };
        let base = latest(ctx, access.community())?.map(|base| base.id);
        Ok(Self { import: import.clone(), import_version, base, reader })
    }
}

/// Returns the result of [`compare`] for an open import, if it is cached and still current.
pub fn find_cached(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
) -> Result<Option<Arc<ImportChanges>>> {
    let version = import::find_open_version(ctx, access, id)?.ok_or(Refusal::ImportEnded)?;
    let inputs = Inputs::load(ctx, access, id, version)?;

    let Some(cached) = ctx.cache.get::<ImportChanges>(access.community()) else { return Ok(None) };
    if cached.inputs == inputs && ctx.now < cached.expires_at {
        return Ok(Some(cached));
    }
    ctx.cache.discard(access.community(), &cached);
    Ok(None)
}

/// The accepted rows of one version of an import.
pub struct PreviewedImport {
    pub id: ImportId,
    pub version: i64,
    pub counting: Counting,
    pub preview: Preview,
}

/// Compares an import with the newest version of the roll, and caches the result.
pub fn compare(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    PreviewedImport { id, version, counting, preview }: &PreviewedImport,
) -> Result<Arc<ImportChanges>> {
    let mut result = ImportChanges {
        inputs: Inputs::load(ctx, access, id, *version)?,
        expires_at: ctx.now + MAX_AGE,
        units_before: 0,
        changes: Changes(Vec::new()),
        kept_units: Vec::new(),
        effects: None,
        effects_keeping_others: None,
    };
    let Some(base) = latest(ctx, access.community())? else { return Ok(Arc::new(result)) };

    // The prediction needs the most memory, so it runs before the changes are held.
    result.effects = predict_import(ctx, &base, preview, *counting, false)?;
    let Comparison { units_before, changes, kept_units } =
        compare_with(ctx, &base, preview, *counting)?;
    if changes.iter().any(|change| change.after.is_none()) {
        result.effects_keeping_others = predict_import(ctx, &base, preview, *counting, true)?;
    }

    let result =
        Arc::new(ImportChanges { units_before, changes: Changes(changes), kept_units, ..result });
    ctx.cache.insert_shared(access.community(), result.clone());
    Ok(result)
}

struct Comparison {
    units_before: usize,
    changes: Vec<Change>,
    kept_units: Vec<KeptUnit>,
}

fn compare_with(
    ctx: &mut Context<'_>,
    base: &Version,
    preview: &Preview,
    counting: Counting,
) -> Result<Comparison> {
    let community = &base.community_id;

    // Hash the import's ID numbers, so that they can be compared with the keyed digests in the
    // stored roll.
    let mut units = Unit::from_preview(ctx.vault, community, preview);
    let kept_units =
        carry_decisions(ctx, base, &mut units, &mut GivenPhones::new(), preview, &HashSet::new())?;
    let new = Unit::build_roll(&units, counting).map_err(|_| Refusal::RollContradicts)?;
    drop(units);
    let old = load_roll(ctx, community, &base.id)?.1;

    let waiting_units = list_waiting_units(preview);
    let mut changes = unknown::list_labelled_changes(&old, &new);
    changes.retain(|change| {
        change.after.is_some() || !waiting_units.contains(&change.address.sort_key())
    });
    Ok(Comparison { units_before: old.units().len(), changes, kept_units })
}

/// The sort keys of the units that have an undecided row.
fn list_waiting_units(preview: &Preview) -> BTreeSet<String> {
    preview.rows.iter().map(|row| row.unit.sort_key()).collect()
}

/// Predicts how an import's accepted rows would affect the owners in version `base`. Units with
/// undecided rows stay unchanged. Returns `None` if the rows conflict with the retained units.
fn predict_import(
    ctx: &mut Context<'_>,
    base: &Version,
    preview: &Preview,
    counting: Counting,
    keep_other_units: bool,
) -> Result<Option<Effects>> {
    let community = &base.community_id;
    let mut units = Unit::from_preview(ctx.vault, community, preview);
    let waiting_units = list_waiting_units(preview);
    if keep_other_units || !waiting_units.is_empty() {
        add_other_units(ctx, base, &mut units, |key| {
            keep_other_units || waiting_units.contains(key)
        })?;
    }

    let mut phones = collect_phones(ctx, community, &preview.taken);
    carry_decisions(ctx, base, &mut units, &mut phones, preview, &HashSet::new())?;
    match effects::predict(ctx, base, counting, units, phones) {
        Err(Error::Refused(Refusal::RollContradicts)) => Ok(None),
        predicted => predicted.map(Some),
    }
}
