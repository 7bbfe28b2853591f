//! Petitions (联名). A petition is a named list that an owner opens, often against the committee,
//! whose members are the staff.
//!
//! So nothing here may depend on data that the staff can change. A petition keeps the roll, the
//! phone numbers and the local law from the moment it began. It writes no audit entries, and its
//! SMS are hidden from the staff. Only the initiator and supervisors can read the signers' names.
//! The committee sees a petition only after it is submitted, and then only its text and totals. The
//! initiator is not a staff member, and learns as little of the roll as possible ([`disclosure`]).
//!
//! A community without a roll can have petitions too. Their totals, names and areas are
//! self-declared. A roll that is added later is only compared with them ([`supervision`]), so it
//! cannot invalidate signatures.
//!
//! In public, the signers' total area is rounded down to a whole percentage, because an exact sum
//! could identify them.

pub mod answer;
mod directory;
pub mod disclosure;
pub mod erasure;
pub mod evidence;
pub mod initiator;
pub mod opening;
pub mod proof;
pub mod remembered;
pub mod signatures;
pub mod signing;
pub mod supervision;
pub mod tally;

use yepiao_assembly::duties::Threshold;
use yepiao_assembly::petition::PetitionRules;
use yepiao_election::rules::Ruled;
use yepiao_store::accounts::community;
use yepiao_store::governance::named_list::StoredListState;
use yepiao_store::governance::petition::{self, PetitionRow};

use crate::accounts::prelude::*;
use crate::governance::lists::{self, NamedList};

const RULES_COLUMN: &str = "petitions.rules";
/// Maximum number of petitions listed, newest first. Submitted and unsubmitted petitions are
/// limited separately.
const MAX_PETITIONS_SHOWN: usize = 100;

text_enum! {
    /// The state of a petition.
    pub enum PetitionState {
        Open,
        HandedIn,
        /// The initiator abandoned the petition.
        Abandoned,
        /// The petition was not submitted before its deadline.
        Lapsed,
    }
}

/// A petition with its list.
pub struct Petition {
    pub row: PetitionRow,
    pub list: NamedList,
    pub rules: PetitionRules,
}

impl Petition {
    fn from_row(ctx: &mut Context<'_>, row: PetitionRow) -> Result<Self> {
        let rules = column::from_json(RULES_COLUMN, &row.rules)?;
        Ok(Self { list: lists::load_unchecked(ctx, &row.community_id, &row.id)?, row, rules })
    }

    pub fn state(&self, now: Timestamp) -> PetitionState {
        match self.list.row.state {
            StoredListState::Closed => PetitionState::HandedIn,
            StoredListState::Cancelled => PetitionState::Abandoned,
            StoredListState::Draft | StoredListState::Published
                if self.list.accepts_responses(now) =>
            {
                PetitionState::Open
            }
            StoredListState::Draft | StoredListState::Published => PetitionState::Lapsed,
        }
    }

    /// Whether signers are checked against a roll as they sign.
    pub const fn has_roll(&self) -> bool {
        self.list.row.roll_id.is_some()
    }

    /// The number and area of all owners, from the roll or as declared by the initiator.
    pub fn entitled(&self) -> Weight {
        self.list.figures.entitled.unwrap_or_default()
    }

    /// Whether `signed_weight` reaches the legal threshold, given that `entitled_weight` is the
    /// total of all owners.
    pub fn reaches_threshold(&self, signed_weight: Weight, entitled_weight: Weight) -> bool {
        let threshold = self.rules.threshold.value;
        threshold.is_reached(signed_weight, entitled_weight)
    }

    /// Whether the law allows a single owner to make this request.
    pub const fn needs_no_support(&self) -> bool {
        matches!(self.rules.threshold.value, Threshold::Owners { owners: 1 })
    }

    /// Whether the petition was submitted with enough signatures verified against the roll. Anyone
    /// can submit a petition that has no roll or no binding threshold.
    fn is_handed_in_with_support(&self) -> bool {
        let signed_weight = self.list.figures.totals.as_ref().map(|totals| totals.answered);
        let is_reached = signed_weight
            .is_some_and(|signed_weight| self.reaches_threshold(signed_weight, self.entitled()));
        is_reached && self.has_roll() && !self.needs_no_support()
    }

    /// The deadline for answering the petition. `None` until it is submitted.
    pub fn find_due_day(&self, ctx: &mut Context<'_>) -> Result<Option<Ruled<Date>>> {
        let Some(at) = self.row.handed_in_at else { return Ok(None) };
        let community =
            community::by_id(ctx.conn, &self.row.community_id)?.ok_or(Error::NotFound)?;
        Ok(self.rules.due(communities::local_date(&community, at)?))
    }

    fn check_is_open(&self, now: Timestamp) -> Result<(), Refusal> {
        if self.state(now) == PetitionState::Open { Ok(()) } else { Err(Refusal::PetitionEnded) }
    }

    fn check_not_erased(&self) -> Result<(), Refusal> {
        if self.row.initiator.is_some() { Ok(()) } else { Err(Refusal::Erased) }
    }

    /// Locks the petition until the transaction ends, and refuses unless it is still open.
    fn lock_if_open(&mut self, ctx: &mut Context<'_>) -> Result<()> {
        self.list = lists::lock_unchecked(ctx, &self.row.community_id, &self.row.id)?;
        Ok(self.check_is_open(ctx.now)?)
    }
}

/// Loads a petition without checking any permission, because anybody who has its link may see its
/// text.
pub fn load_petition(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &NamedListId,
) -> Result<Petition> {
    let row = petition::by_id(ctx.conn, community, id)?.ok_or(Error::NotFound)?;
    Petition::from_row(ctx, row)
}

fn load_newest(ctx: &mut Context<'_>, rows: Vec<PetitionRow>) -> Result<Vec<Petition>> {
    // Count the two kinds separately, so that a flood of new petitions cannot hide submitted ones.
    let mut handed_in_count = 0_usize;
    let mut other_count = 0_usize;
    let has_room = |row: &PetitionRow| {
        let count =
            if row.handed_in_at.is_some() { &mut handed_in_count } else { &mut other_count };
        *count = count.saturating_add(1);
        *count <= MAX_PETITIONS_SHOWN
    };
    rows.into_iter().filter(has_room).map(|row| Petition::from_row(ctx, row)).collect()
}

/// The petitions for the community's public page: those that were submitted. Petitions without a
/// roll are left out, because anybody could fake one.
pub fn list_public(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Vec<Petition>> {
    let rows = petition::list_handed_in(ctx.conn, community)?;
    Ok(load_newest(ctx, rows)?.into_iter().filter(Petition::has_roll).collect())
}
