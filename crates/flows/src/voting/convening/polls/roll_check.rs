//! Checks whether a poll can use a version of the roll. The steps and their prediction share one
//! list of faults.

use std::sync::Arc;

use yepiao_election::parameters::Question;
use yepiao_election::record;
use yepiao_election::rules::Revote;

use crate::accounts::prelude::*;
use crate::base::cache::{Cache, Cached};
use crate::base::expiry;
use crate::owners::masked_lists::ROLL_LOADS;
use crate::owners::rolls::overlaps::{self, FoundOverlaps, Overlap};
use crate::owners::rolls::replay::Replay;
use crate::owners::rolls::version::Version;
use crate::owners::rolls::{self, StoredRoll, namesakes, official_totals};
use crate::voting::convening::polls::corrections::Corrections;
use crate::voting::convening::polls::{Poll, check_no_gaps, scope};

/// What the checks need from the poll's part of a roll. It never changes, so it can be cached.
pub(crate) struct RollOutline {
    pub(crate) digest: Digest,
    pub(super) households: usize,
    voters: u64,
    has_empty_part: bool,
    overlaps: FoundOverlaps,
}

impl Cached for RollOutline {
    fn size_in_bytes(&self) -> usize {
        self.overlaps.size_in_bytes()
    }
}

impl RollOutline {
    pub(super) fn new(poll: &Poll, stored: &StoredRoll) -> Result<Self> {
        Ok(Self {
            digest: stored.digest,
            households: stored.masked.households(),
            voters: u64::try_from(stored.masked.voters.len())?,
            has_empty_part: scope::find_empty_part(&poll.scope, &stored.roll).is_some(),
            overlaps: FoundOverlaps(overlaps::find_overlaps(stored)?),
        })
    }

    pub(crate) fn load(ctx: &mut Context<'_>, poll: &Poll, version: &RollId) -> Result<Arc<Self>> {
        expiry::check_not_erased(ctx, version)?;
        let cache: &Cache = ctx.cache;
        cache.get_or_load(&format!("{version} {:?}", poll.scope), || {
            let _slot = ROLL_LOADS.wait();
            Self::new(poll, &rolls::open_part(ctx, &poll.row.community_id, version, &poll.scope)?)
        })
    }

    /// Whether the poll's record would be too large to write. If voters may vote again, it must be
    /// able to hold two ballots per voter.
    pub(super) fn overflows_record(&self, poll: &Poll, questions: &[Question]) -> bool {
        let ballots_per_voter = if poll.rules.rules().revote.value == Revote::No { 1 } else { 2 };
        let ballots = self.voters.saturating_mul(ballots_per_voter);
        record::has_room(questions, self.voters, ballots).is_err()
    }
}

/// Why a roll cannot be published or frozen.
#[derive(Default)]
pub(crate) struct RollFaults {
    /// The step fails with the first of these.
    pub(crate) refusals: Vec<Refusal>,
    /// The number of names that may be one voter counted twice.
    pub(crate) namesakes: usize,
    pub(crate) overlaps: Vec<Overlap>,
}

/// Returns the outcome of each check, and the namesakes and overlaps that were found.
fn run_checks(
    ctx: &mut Context<'_>,
    poll: &Poll,
    version: &Version,
    outline: &RollOutline,
) -> Result<(Vec<Result<()>>, RollFaults)> {
    let community = &poll.row.community_id;
    let namesakes =
        namesakes::summarize(ctx, community, &version.id, &poll.scope)?.unanswered.len();
    let overlaps = overlaps::select_undecided(ctx, community, &outline.overlaps.0)?;
    let counts_otherwise = version.parking_as_area != poll.rules.rules().parking_as_area.value;

    let check =
        |is_faulty: bool, refusal: Refusal| if is_faulty { Err(refusal.into()) } else { Ok(()) };
    let checks = [
        check_may_start(ctx, poll),
        // Publishing the roll makes the poll's texts public.
        check_no_gaps(poll),
        check(counts_otherwise, Refusal::RollCountsOtherwise),
        official_totals::check_complete(ctx, version),
        check(outline.has_empty_part, Refusal::ScopeEmpty),
        // Merging namesakes changes which voters overlap.
        check(namesakes > 0, Refusal::NamesakesUnanswered),
        check(!overlaps.is_empty(), Refusal::OverlapsUndecided),
        check(outline.overflows_record(poll, &[]), Refusal::PollTooLarge),
    ];
    Ok((checks.into(), RollFaults { refusals: Vec::new(), namesakes, overlaps }))
}

/// Refuses a roll with the first of its faults.
pub(super) fn check(ctx: &mut Context<'_>, poll: &Poll, roll: &StoredRoll) -> Result<RollOutline> {
    let outline = RollOutline::new(poll, roll)?;
    let (checks, _) = run_checks(ctx, poll, &roll.version, &outline)?;
    checks.into_iter().collect::<Result<()>>().map(|()| outline)
}

/// Whether later imports have changed a unit in the poll's scope.
struct HasNewerRoll(bool);

impl Cached for HasNewerRoll {
    fn size_in_bytes(&self) -> usize {
        // This estimate includes the cache key.
        256
    }
}

/// Lists the faults of the roll that a draft would publish, or that the announcement would freeze.
pub(crate) fn predict_roll_faults(ctx: &mut Context<'_>, poll: &Poll) -> Result<RollFaults> {
    let refused = |refusal| RollFaults { refusals: vec![refusal], ..RollFaults::default() };
    let Some(latest) = rolls::latest(ctx, &poll.row.community_id)? else {
        return Ok(refused(Refusal::NoRoll));
    };
    let corrections = Corrections::load_unfrozen(ctx, poll)?;
    let version = corrections.as_ref().map_or(&latest, |corrections| &corrections.corrected);
    let outline = match RollOutline::load(ctx, poll, &version.id) {
        Err(Error::Refused(refusal)) => return Ok(refused(refusal)),
        outline => outline?,
    };

    let (checks, mut faults) = run_checks(ctx, poll, version, &outline)?;
    for checked in checks {
        faults.refusals.extend(find_refusal(checked)?);
    }
    if let Some(Corrections { published, corrected }) = &corrections
        && corrected.id != latest.id
    {
        let cache: &Cache = ctx.cache;
        let key = format!("{}..{} {:?}", published.id, latest.id, poll.scope);
        let has_newer = cache.get_or_load(&key, || {
            let _slot = ROLL_LOADS.wait();
            Replay::load(ctx, published, corrected.clone(), latest.clone(), &poll.scope)
                .map(|replay| HasNewerRoll(!replay.differences.is_empty()))
        })?;
        // After an import, the version that the announcement checks may not exist yet.
        faults.refusals = Vec::from_iter(has_newer.0.then_some(Refusal::NewerRoll));
    }
    Ok(faults)
}

/// Refuses a new poll in an unsupported place. A poll that is under way may finish, with its second
/// round, and its result has a warning.
fn check_may_start(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    if poll.phase() == Phase::Draft && poll.first_round().is_none() {
        communities::check_place_supported(ctx, &poll.row.community_id)?;
    }
    Ok(())
}

/// Separates a check's refusal from other errors.
pub(crate) fn find_refusal(checked: Result<()>) -> Result<Option<Refusal>> {
    match checked {
        Ok(()) => Ok(None),
        Err(Error::Refused(refusal) | Error::Explained(refusal, _)) => Ok(Some(refusal)),
        Err(error) => Err(error),
    }
}
