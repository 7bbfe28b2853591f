//! Mandates: a proxy (委托, 民法典 165) or a guardian (监护, 民法典 23) votes for an owner, or an
//! owner votes at home in the presence of two witnesses (帮扶).
//!
//! Agents (proxies and guardians) vote on paper, because only the voter may hold their key. An
//! assisted voter votes on paper or electronically. A voter can have only one mandate at a time,
//! and can withdraw it until it is used for a vote.

mod record;
mod votes;

pub use record::{NewMandate, record, withdraw};
pub(crate) use votes::{find_assisted_voters, find_for_envelope, unauthorised_weights};
use yepiao_store::base::file::File;
use yepiao_store::voting::mandate::{self, Mandate as Row};
use yepiao_store::voting::voter;

use crate::voting::convening::documents;
use crate::voting::convening::prelude::*;

text_enum! {
    pub enum MandateState { ScanMissing, InForce, Expired, Used, Withdrawn }
}

/// The column that stores a mandate's encrypted terms.
const TERMS_COLUMN: &str = "mandates.terms";
/// The folder with a mandate's scans is named with this prefix and the mandate's id.
pub(crate) const FOLDER_PREFIX: &str = "mandate-";

/// The type and details of a mandate.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Terms {
    Proxy {
        /// The agent's name.
        agent: String,
        /// Positions of the items on which the agent may vote, in ascending order.
        items: Vec<usize>,
        /// Whether the owner has told the agent how to vote. The instruction itself is not stored.
        instructed: bool,
        /// When the proxy expires.
        until: Timestamp,
    },
    Guardian {
        agent: String,
    },
    Help {
        witnesses: Vec<String>,
    },
}

impl Terms {
    fn open(ctx: &Context<'_>, row: &Row) -> Result<Self> {
        Ok(ctx.vault.open_json(StorageLocation(TERMS_COLUMN, &row.id), &row.terms)?)
    }

    /// Returns the name of the agent, or the names of the witnesses.
    pub fn names(&self) -> &[String] {
        match self {
            Self::Proxy { agent, .. } | Self::Guardian { agent } => std::slice::from_ref(agent),
            Self::Help { witnesses } => witnesses,
        }
    }
}

/// The name of the folder with a mandate's scans.
fn folder_name(row: &Row) -> String {
    format!("{FOLDER_PREFIX}{}", row.id)
}

/// A mandate with its voter and scans.
pub struct Mandate {
    pub row: Row,
    pub terms: Terms,
    pub unit: UnitAddress,
    /// The voter's masked name.
    pub owner: String,
    /// The voter's area, in units of 0.01 m².
    pub area: u64,
    /// The folder that contains the mandate's scans.
    pub folder: String,
    pub scans: Vec<File>,
    pub state: MandateState,
}

impl Mandate {
    fn read(ctx: &mut Context<'_>, poll: &Poll, row: Row) -> Result<Self> {
        let voter = voter::get(ctx.conn, &row.poll_id, row.number)?;
        let terms = Terms::open(ctx, &row)?;
        let folder = folder_name(&row);
        let scans = documents::list_all(ctx, poll, &folder)?;

        let state = match terms {
            _ if row.used_at.is_some() => MandateState::Used,
            _ if row.withdrawn_at.is_some() => MandateState::Withdrawn,
            Terms::Proxy { until, .. } if until <= ctx.now => MandateState::Expired,
            _ if scans.is_empty() => MandateState::ScanMissing,
            _ => MandateState::InForce,
        };

        let unit = UnitAddress { building: voter.building, stair: voter.stair, room: voter.room };
        let area = voter.area.unsigned_abs();
        Ok(Self { row, terms, unit, owner: voter.masked_name, area, folder, scans, state })
    }

    /// Whether the mandate is neither used nor withdrawn.
    pub(crate) const fn is_open(&self) -> bool {
        self.row.used_at.is_none() && self.row.withdrawn_at.is_none()
    }
}

/// Loads a mandate. Canvassers can load only those of their own buildings.
pub(crate) fn load(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    id: &MandateId,
) -> Result<Mandate> {
    let row = mandate::by_id(ctx.conn, &poll.row.id, id)?.ok_or(Error::NotFound)?;
    let mandate = Mandate::read(ctx, poll, row)?;
    access.check_building(&mandate.unit.building)?;
    Ok(mandate)
}

/// Returns a page of a poll's mandates, oldest first. A canvasser sees only those in their assigned
/// buildings.
pub fn list(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    after: &str,
    limit: i64,
) -> Result<Vec<Mandate>> {
    let visible_rows = mandate::list(ctx.conn, &poll.row.id, after)?
        .into_iter()
        .filter(|(building, _)| access.may_work_in(building));
    let limit = usize::try_from(limit).unwrap_or(usize::MAX);
    visible_rows.take(limit).map(|(_, row)| Mandate::read(ctx, poll, row)).collect()
}
