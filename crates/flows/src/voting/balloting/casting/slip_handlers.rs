//! Finds the accounts that could have seen a voter's credential, because they issued, carried or
//! recorded one of the voter's slips, or exported the poll's credentials.
//!
//! Retracted records count, and so do void slips, because a replacement has the same credential.
//! Recording a delivery counts because that person had the serial and could otherwise name a
//! colleague as the deliverer.

use yepiao_store::voting::slip::{self, Slip};
use yepiao_store::voting::slip_delivery::{self, Delivery};
use yepiao_store::voting::visit::{self, Outcome, Visit};

use crate::base::prelude::*;

/// What has happened to one voter's slips.
#[derive(Default)]
struct Trail {
    slips: Vec<Slip>,
    deliveries: Vec<Delivery>,
    visits: Vec<Visit>,
}

impl Trail {
    fn was_in_transit(&self, at: Timestamp) -> bool {
        self.slips.iter().any(|slip| {
            slip.sent.is_none()
                && slip.issued_at <= at
                && slip.void_at.is_none_or(|void_at| at < void_at)
                && !self.deliveries.iter().any(|row| row.slip_id == slip.id && row.handed_at < at)
        })
    }

    fn was_carried_on(&self, visit: &Visit) -> bool {
        let has_failed = matches!(
            visit.outcome,
            Outcome::NobodyHome
                | Outcome::Refused
                | Outcome::ComeBack
                | Outcome::Away
                | Outcome::Declined
        );
        visit.slip_id.is_some() || (has_failed && self.was_in_transit(visit.visited_at))
    }
}

pub(super) struct SlipHandlers {
    /// Exports are recorded per poll, so they count for all voters.
    exporters: Vec<AccountId>,
    trails: HashMap<i64, Trail>,
}

impl SlipHandlers {
    pub(super) fn load(ctx: &mut Context<'_>, poll: &PollId, voters: &[i64]) -> Result<Self> {
        let mut trails: HashMap<i64, Trail> = HashMap::new();
        for row in slip::list_by_voters(ctx.conn, poll, voters)? {
            trails.entry(row.number).or_default().slips.push(row);
        }
        for row in slip_delivery::list_by_voters(ctx.conn, poll, voters)? {
            trails.entry(row.number).or_default().deliveries.push(row);
        }
        for row in visit::list_by_voters(ctx.conn, poll, voters)? {
            trails.entry(row.number).or_default().visits.push(row);
        }
        Ok(Self { exporters: slip::list_exporters(ctx.conn, poll)?, trails })
    }

    /// Adds an account that counts for every voter, as an exporter does.
    pub(super) fn add_for_all(&mut self, account: Option<AccountId>) {
        self.exporters.extend(account);
    }

    /// Lists the accounts for one of the loaded voters, or those that count for every voter.
    pub(super) fn list(&self, voter: Option<i64>) -> BTreeSet<&AccountId> {
        let mut accounts: BTreeSet<&AccountId> = self.exporters.iter().collect();
        if let Some(trail) = voter.and_then(|number| self.trails.get(&number)) {
            let carried = trail.visits.iter().filter(|visit| trail.was_carried_on(visit));
            accounts.extend(carried.map(|visit| &visit.visited_by));
            accounts.extend(trail.slips.iter().map(|slip| &slip.issued_by));
            accounts
                .extend(trail.deliveries.iter().flat_map(|row| [&row.handed_by, &row.recorded_by]));
        }
        accounts
    }
}
