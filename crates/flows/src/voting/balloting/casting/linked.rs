//! Finds the counted electronic ballots whose witness could have handled the slip, or given the
//! second approval, with another account, and so could have cast them alone.

use yepiao_election::channels::approval::IN_ADVANCE;
use yepiao_election::rules::Identification;
use yepiao_store::owners::identity_check;
use yepiao_store::voting::{ballot, log as logs, voter};

use crate::accounts::two_people::Span;
use crate::owners::identity_checks::{self, VALID_FOR};
use crate::voting::balloting::casting::holders::parse_holder_keys;
use crate::voting::balloting::casting::slip_handlers::SlipHandlers;
use crate::voting::balloting::team::pairs::{Act, LoggedActs, Pairs};
use crate::voting::convening::log::{self, attestation};
use crate::voting::convening::prelude::*;

struct WitnessedBallot {
    voter: i64,
    cast_at: Timestamp,
    attested_by: Vec<String>,
    /// Whether a second approver took the place of the slip.
    has_two_approvers: bool,
}

/// An identity check that could have opened a voter's ballot.
#[derive(Clone)]
struct Attestation {
    act: Act,
    /// The witness's name as a ballot would record it.
    name: String,
    valid_until: Timestamp,
}

impl WitnessedBallot {
    /// A ballot records only its witnesses' names. If one of them matches no attestation, all
    /// attestations are returned, so that a change of name cannot hide a link.
    fn select_witnesses(&self, mut attestations: Vec<Attestation>) -> Vec<Act> {
        let matches = |attestation: &Attestation, name: &String| {
            let period = attestation.act.span.from..=attestation.valid_until;
            attestation.name == *name && period.contains(&self.cast_at)
        };
        let names = &self.attested_by;
        let is_found = |name| attestations.iter().any(|attestation| matches(attestation, name));

        if !names.is_empty() && names.iter().all(is_found) {
            attestations.retain(|attestation| names.iter().any(|name| matches(attestation, name)));
        }
        attestations.into_iter().map(|attestation| attestation.act).collect()
    }
}

/// Returns the numbers of their voters.
pub(crate) fn list_voters(
    ctx: &mut Context<'_>,
    poll: &Poll,
    pairs: &mut Pairs<'_>,
) -> Result<Vec<i64>> {
    let ballots = list_witnessed_ballots(ctx, &poll.row.id)?;
    if ballots.is_empty() {
        return Ok(Vec::new());
    }

    let numbers: Vec<i64> = ballots.iter().map(|ballot| ballot.voter).collect();
    let slips = SlipHandlers::load(ctx, &poll.row.id, &numbers)?;
    let on_the_spot = LoggedActs::load(ctx, poll, Action::VoterAttested)?;
    let mut in_advance = load_advance_checks(ctx, poll)?;

    let mut voters = Vec::new();
    for ballot in ballots {
        let mut attestations = in_advance.remove(&ballot.voter).unwrap_or_default();
        for logged in on_the_spot.list(ballot.voter) {
            let name = pairs.identify(ctx, &logged.act)?.name().to_owned();
            let act = logged.act.clone();
            attestations.push(Attestation { act, name, valid_until: Timestamp::MAX });
        }
        let witnesses = ballot.select_witnesses(attestations);

        let span = Span { from: poll.meeting().notice_at, until: ballot.cast_at };
        let accounts = slips.list(Some(ballot.voter)).into_iter().cloned();
        let handlers: Vec<Act> = accounts.map(|account| Act { account, span }).collect();

        if pairs.are_linked(ctx, &witnesses, &handlers)?
            || (ballot.has_two_approvers && pairs.are_linked(ctx, &witnesses, &witnesses)?)
        {
            voters.push(ballot.voter);
        }
    }
    Ok(voters)
}

fn list_witnessed_ballots(ctx: &mut Context<'_>, poll: &PollId) -> Result<Vec<WitnessedBallot>> {
    let numbers: HashMap<String, i64> = voter::credentials(ctx.conn, poll)?.into_iter().collect();
    let voters_by_leaf: HashMap<i64, i64> = logs::list_participations(ctx.conn, poll)?
        .into_iter()
        .filter(|row| row.paper_idx.is_none())
        .filter_map(|row| row.ballot_idx.zip(numbers.get(&row.credential).copied()))
        .collect();

    let mut ballots = Vec::new();
    for method in ballot::cast_methods(ctx.conn, poll)? {
        if method.level == Identification::Witness
            && let Some(&voter) = voters_by_leaf.get(&method.idx)
        {
            let cast_at = Timestamp::try_from(log::leaf(ctx, poll, method.idx)?.time)?;
            let stored = attestation::Attestation::parse(&method.attested_by)?;
            let has_two_approvers = stored.to_level(method.level) == Identification::TwoWitnesses;
            let attested_by = stored.names;
            ballots.push(WitnessedBallot { voter, cast_at, attested_by, has_two_approvers });
        }
    }
    Ok(ballots)
}

/// Loads the checks for each voter's flats and right holders, including those that have ended.
fn load_advance_checks(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<HashMap<i64, Vec<Attestation>>> {
    let community = &poll.row.community_id;
    let oldest = poll.meeting().notice_at - VALID_FOR;
    let mut rows = identity_check::page(ctx.conn, community, i64::MAX, i64::MAX)?;
    rows.retain(|row| row.checked_at >= oldest);
    if rows.is_empty() {
        return Ok(HashMap::new());
    }

    let checks = identity_checks::open_all(ctx, community, rows)?;
    let units: Vec<UnitAddress> = checks.iter().map(|check| check.owner.unit.clone()).collect();
    let by_unit = voter::find_numbers(ctx.conn, &poll.row.id, &units)?;
    let mut by_holder: HashMap<OwnerId, Vec<i64>> = HashMap::new();
    for row in voter::all(ctx.conn, &poll.row.id)? {
        for holder in parse_holder_keys(&row)? {
            by_holder.entry(holder).or_default().push(row.number);
        }
    }

    let mut by_voter: HashMap<i64, Vec<Attestation>> = HashMap::new();
    for check in checks {
        let attestation = Attestation {
            act: Act::new(&check.row.witness_id, check.row.checked_at),
            name: format!("{}{IN_ADVANCE}", check.witness_name),
            valid_until: check.row.ended_at.unwrap_or(Timestamp::MAX),
        };

        let held = by_holder.get(&check.row.holder).into_iter().flatten();
        for number in held.chain(by_unit.get(&check.owner.unit)) {
            by_voter.entry(*number).or_default().push(attestation.clone());
        }
    }
    Ok(by_voter)
}
