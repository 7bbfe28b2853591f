//! Petitions 联名: a named list that an owner opens, often against the committee, who are the staff.
//!
//! So nothing here depends on what the staff can change. A petition keeps the roll, the phones and the place of the moment at which
//! it began; it writes no audit entry, and its messages are unlisted. Only the initiator and supervisors read names. The committee
//! is shown a petition when it is handed in, and then only its totals.
//!
//! An estate without a roll can have petitions too. Their totals, names and areas are as people stated them, and stay so: a roll
//! that comes later is only compared with them ([`supervision`]), so that it cannot make signatures lapse.

mod directory;
pub(crate) mod erasure;
pub(crate) mod initiator;
pub(crate) mod opening;
pub(crate) mod proof;
pub(crate) mod signatures;
pub(crate) mod signing;
pub(crate) mod supervision;

use jiff::civil::Date;

use crate::assembly::duties::{Law, find_law};
use crate::election::weight::Weight;
use crate::flows::lists::{self, NamedList};
use crate::flows::{Context, Error, Fault, Refusal, Result, communities};
use crate::store::named_list::StoredState;
use crate::store::petition::{self, PetitionRow};
use crate::store::{Millis, community, text_enum};

/// How many of the newest petitions are shown.
const MAX_LISTED: usize = 100;

text_enum! {
    /// Where a petition stands.
    pub(crate) enum PetitionState {
        Open,
        HandedIn,
        /// The initiator gave it up.
        Abandoned,
        /// It was not handed in in time.
        Lapsed,
    }
}

/// A petition with its list.
pub(crate) struct Petition {
    pub(crate) row: PetitionRow,
    pub(crate) list: NamedList,
}

impl Petition {
    fn from_row(ctx: &mut Context<'_>, row: PetitionRow) -> Result<Self> {
        Ok(Self { list: lists::load_any(ctx, &row.community_id, &row.id)?, row })
    }

    pub(crate) fn state(&self, now: Millis) -> PetitionState {
        match self.list.row.state {
            StoredState::Closed => PetitionState::HandedIn,
            StoredState::Cancelled => PetitionState::Abandoned,
            StoredState::Draft | StoredState::Published if self.list.takes_lines(now) => PetitionState::Open,
            StoredState::Draft | StoredState::Published => PetitionState::Lapsed,
        }
    }

    /// Whether signers are checked against a roll as they sign.
    pub(crate) const fn has_roll(&self) -> bool {
        self.list.row.roll_id.is_some()
    }

    /// All owners, by the roll or as the initiator stated them.
    pub(crate) fn entitled(&self) -> Weight {
        self.list.figures.entitled.unwrap_or_default()
    }

    pub(crate) fn law(&self) -> Result<&'static Law> {
        Ok(find_law(&self.row.place).ok_or(Fault::Impossible("a petition in a place without its law"))?)
    }

    /// Whether `signed` is enough of `entitled`.
    pub(crate) fn is_reached(&self, signed: Weight, entitled: Weight) -> Result<bool> {
        let threshold = self.row.kind.threshold(self.law()?).value;
        Ok(threshold.is_reached((signed.people, signed.area), (entitled.people, entitled.area)))
    }

    /// The last day for the answer to a petition that is handed in.
    pub(crate) fn find_due_day(&self, ctx: &mut Context<'_>) -> Result<Option<Date>> {
        let Some(at) = self.row.handed_in_at else { return Ok(None) };
        let community = community::by_id(ctx.conn, &self.row.community_id)?.ok_or(Error::NotFound)?;
        Ok(self.law()?.due(self.row.kind.duty(), communities::local_date(&community, at)?))
    }

    fn check_is_open(&self, now: Millis) -> Result<(), Refusal> {
        if self.state(now) == PetitionState::Open { Ok(()) } else { Err(Refusal::PetitionEnded) }
    }

    fn check_not_erased(&self) -> Result<(), Refusal> {
        if self.row.initiator.is_some() { Ok(()) } else { Err(Refusal::Erased) }
    }

    /// Locks the petition until the transaction ends, and refuses unless it is still open.
    fn lock_open(&mut self, ctx: &mut Context<'_>) -> Result<()> {
        self.list = lists::lock_any(ctx, &self.row.community_id, &self.row.id)?;
        Ok(self.check_is_open(ctx.now)?)
    }
}

/// Loads a petition. Whoever has its link may see its text.
pub(crate) fn load(ctx: &mut Context<'_>, community: &str, id: &str) -> Result<Petition> {
    let row = petition::by_id(ctx.conn, community, id)?.ok_or(Error::NotFound)?;
    Petition::from_row(ctx, row)
}

fn load_newest(ctx: &mut Context<'_>, rows: Vec<PetitionRow>) -> Result<Vec<Petition>> {
    rows.into_iter().take(MAX_LISTED).map(|row| Petition::from_row(ctx, row)).collect()
}

/// The petitions on the estate's page: those that were handed in. One without a roll is left out, because anybody can make it up.
pub(crate) fn list_public(ctx: &mut Context<'_>, community: &str) -> Result<Vec<Petition>> {
    let rows = petition::list_handed_in(ctx.conn, community)?;
    Ok(load_newest(ctx, rows)?.into_iter().filter(Petition::has_roll).collect())
}
