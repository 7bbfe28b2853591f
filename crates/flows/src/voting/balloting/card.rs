//! Gathers the details that staff need when an owner visits the office. These are the flat's voting
//! weight, its registrations, and its slip and paper ballots in each running poll.

use yepiao_election::log::opening::Maker;
use yepiao_election::roll::MaskedVoter;
use yepiao_store::owners::claim::{self, Claim};
use yepiao_store::upkeep::task;
use yepiao_store::voting::voter;

use crate::Permission;
use crate::owners::rolls::units::{self, UnitSummary};
use crate::voting::balloting::opening::deliveries::{self, SlipSummary};
use crate::voting::balloting::paper::{self, PaperSummary};
use crate::voting::convening::prelude::*;

/// Maximum number of polls in a flat's overview.
const MAX_POLLS: i64 = 20;

/// An overview of a flat, limited to the data that the caller may see.
pub struct FlatOverview {
    /// The flat on the newest roll.
    pub unit: UnitSummary,
    /// The flat's voter according to the newest roll.
    pub voter: Option<MaskedVoter>,
    /// The claims for the flat; `None` if the caller may not see claims.
    pub claims: Option<Vec<Claim>>,
    /// The flat's status in each poll that has a frozen voter list and is not counted yet.
    pub polls: Vec<FlatPollStatus>,
}

/// The slip and paper ballots of a flat's owner in one poll.
pub struct FlatPollStatus {
    pub poll: Poll,
    /// Who generates the credentials.
    pub credential_source: Maker,
    /// The voter's slip. `None` if the flat had no vote when the roll was frozen, or the slip goes
    /// to a building that the caller may not see.
    pub slip: Option<SlipSummary>,
    /// The voter's paper ballots; `None` if the caller is not a teller of the poll.
    pub papers: Option<Vec<PaperSummary>>,
}

/// Returns the overview of the flat with this address. Any address format is accepted: `3-2-501`,
/// `3栋2单元501`.
pub fn load_overview(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    address: &str,
) -> Result<FlatOverview> {
    let unit = units::find_by_address(ctx, access, address)?;
    let address = unit.unit.clone();
    let latest_roll = rolls::latest(ctx, access.community())?.ok_or(Error::NotFound)?;
    let masked_roll = rolls::version::load_masked_roll(ctx, access.community(), &latest_roll.id)?;
    let current_voter = masked_roll.find(&address, 0, 1).pop();

    let mut poll_statuses = Vec::new();
    if access.has_permission(Permission::SeeTurnout) {
        for id in task::active_poll_ids(ctx.conn, access.community(), MAX_POLLS)? {
            let access = &access.restrict_to_poll(ctx, &id)?;
            if !access.has_permission(Permission::SeeTurnout) {
                continue;
            }

            let poll = polls::load(ctx, access, &id)?;
            let list = voter::find_voter_list(ctx.conn, &id)?;
            let Some(list) = list
                .filter(|_| matches!(poll.phase(), Phase::Announced | Phase::Open | Phase::Closed))
            else {
                continue;
            };

            let frozen_voter = polls::load_voter_list(ctx, &poll, &list.roll_version_id)?
                .find(&address, 0, 1)
                .pop();
            let number = frozen_voter.map(|voter| i64::from(voter.number));
            let slip = number
                .map(|number| deliveries::find_by_voter(ctx, access, &poll, number))
                .transpose()?
                .flatten();
            let papers = match number {
                Some(number) if access.has_permission(Permission::HandlePapers) => {
                    match paper::list_by_voter(ctx, access, &poll, number) {
                        // The caller is not an appointed teller of this poll, or may not act as one.
                        Err(Error::Refused(_)) => None,
                        papers => Some(papers?),
                    }
                }
                _ => None,
            };

            let credential_source = list.made_by;
            poll_statuses.push(FlatPollStatus { poll, credential_source, slip, papers });
        }
    }

    let UnitAddress { building, stair, room } = &address;
    let claims = match access.has_permission(Permission::SeeClaims) {
        true => Some(claim::list_by_unit(ctx.conn, access.community(), building, stair, room)?),
        false => None,
    };
    let voter = current_voter.filter(|_| access.has_permission(Permission::SeeRoll));
    Ok(FlatOverview { unit, voter, claims, polls: poll_statuses })
}
