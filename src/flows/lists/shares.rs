//! How the cost of a signed vote is shared. The staff enter who pays, and with which weight.
//!
//! Shares that are saved before the vote is closed are an estimate. Only those saved after it has passed go into the table.

use std::collections::{HashMap, HashSet};

use serde::{Deserialize, Serialize};

use crate::assembly::agreed_shares::{FloorShare, Payer, group_by_floor, split, suggest_weight};
use crate::assembly::list::table::label_unit;
use crate::assembly::list::{Purpose, State};
use crate::election::outcome::MatterVerdict;
use crate::election::roll::UnitAddress;
use crate::flows::audit::Action;
use crate::flows::lists::voters::Electorate;
use crate::flows::lists::{NamedList, table, trace};
use crate::flows::{CommunityAccess, Context, Error, Refusal, Result, StorageLocation, column, fields};
use crate::store::Millis;
use crate::store::list_share::{self, ListShares};

const SUMMARY_COLUMN: &str = "list_shares.summary";
const PAYERS_COLUMN: &str = "list_shares.payers";
/// In fen, as for the amounts of a poll.
const MAX_AMOUNT: u64 = 1_000_000_000_000;
/// In hundredths of a part. It leaves room for areas as weights.
const MAX_WEIGHT: u64 = 1_000_000;
/// The answers of a signed vote whose owner chose 同意.
const IN_FAVOUR: [Option<usize>; 1] = [Some(0)];

/// What is published of the shares.
#[derive(Serialize, Deserialize)]
pub(crate) struct Summary {
    /// In fen.
    pub(crate) amount: u64,
    /// Whether it was saved after the vote had passed.
    pub(crate) is_agreed: bool,
    pub(crate) floors: Vec<FloorShare>,
    pub(crate) saved_at: Millis,
}

/// A flat of the extent, with what was saved for it or else what is suggested.
pub(crate) struct Flat {
    pub(crate) unit: UnitAddress,
    pub(crate) weight: u64,
    pub(crate) pays: bool,
    /// Known once the vote is closed.
    pub(crate) is_in_favour: Option<bool>,
}

/// A line of the table that is handed in.
pub(crate) struct AgreedShare {
    pub(crate) payer: Payer,
    /// The names of all right holders.
    pub(crate) name: String,
    /// In fen.
    pub(crate) amount: u64,
}

/// Whether this is a signed vote that runs or has passed.
fn has_cost(list: &NamedList, now: Millis) -> bool {
    match list.state(now) {
        State::Published | State::Open => list.row.purpose == Purpose::SignedVote,
        State::Closed => list.figures.totals.as_ref().and_then(|totals| totals.verdict) == Some(MatterVerdict::Carried),
        State::Draft | State::Cancelled => false,
    }
}

/// `None` if no shares are saved, or the vote has failed.
pub(crate) fn find_summary(ctx: &mut Context<'_>, list: &NamedList) -> Result<Option<Summary>> {
    let row = list_share::find(ctx.conn, &list.row.id)?.filter(|_| has_cost(list, ctx.now));
    Ok(row.map(|row| column::from_json(SUMMARY_COLUMN, &row.summary)).transpose()?)
}

fn load_payers(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<Payer>> {
    let Some(sealed) = list_share::find(ctx.conn, &list.row.id)?.and_then(|row| row.payers) else { return Ok(Vec::new()) };
    Ok(ctx.vault.open_json(StorageLocation(PAYERS_COLUMN, &list.row.id), &sealed)?)
}

/// Returns the flats in the order of their addresses, and logs who read them. After the close, only flats that were in favour are
/// suggested as payers, whatever an estimate assumed.
pub(crate) fn read_flats(ctx: &mut Context<'_>, access: &CommunityAccess, list: &NamedList) -> Result<Vec<Flat>> {
    if !has_cost(list, ctx.now) {
        return Ok(Vec::new());
    }
    let mut units: Vec<UnitAddress> = Electorate::for_list(ctx, list)?.voters.into_iter().flat_map(|voter| voter.units).collect();
    units.sort_by_cached_key(UnitAddress::sort_key);
    let in_favour: Option<HashSet<UnitAddress>> = if list.state(ctx.now) == State::Closed {
        Some(table::open(ctx, list)?.rows.into_iter().filter(|row| row.answers == IN_FAVOUR).flat_map(|row| row.units).collect())
    } else {
        None
    };
    let is_agreed = find_summary(ctx, list)?.is_some_and(|summary| summary.is_agreed);
    let saved: HashMap<UnitAddress, u64> = load_payers(ctx, list)?.into_iter().map(|payer| (payer.unit, payer.weight)).collect();
    let to_flat = |unit: UnitAddress| {
        let weight = saved.get(&unit).copied().unwrap_or_else(|| suggest_weight(&unit.room));
        let is_in_favour = in_favour.as_ref().map(|units| units.contains(&unit));
        let is_listed = if saved.is_empty() { weight > 0 } else { saved.contains_key(&unit) };
        Flat { unit, weight, pays: is_listed && (is_agreed || is_in_favour != Some(false)), is_in_favour }
    };
    trace::record(ctx, access, list, Action::LookedAtLines, &[("what", "shares".into())])?;
    Ok(units.into_iter().map(to_flat).collect())
}

/// The shares for the table, in the order of addresses. Empty if there is no more than an estimate.
pub(crate) fn list_agreed(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<AgreedShare>> {
    let Some(summary) = find_summary(ctx, list)?.filter(|summary| summary.is_agreed) else { return Ok(Vec::new()) };
    let (electorate, payers) = (Electorate::for_list(ctx, list)?, load_payers(ctx, list)?);
    let names: HashMap<&UnitAddress, &[String]> =
        electorate.voters.iter().flat_map(|voter| voter.units.iter().map(|unit| (unit, voter.names.as_slice()))).collect();
    let amounts = split(summary.amount, &payers);
    let to_share = |(payer, amount): (Payer, u64)| {
        let name = names.get(&payer.unit).map(|names| names.join("、")).unwrap_or_default();
        AgreedShare { payer, name, amount }
    };
    Ok(payers.into_iter().zip(amounts).map(to_share).collect())
}

/// Replaces the shares of a locked list.
pub(crate) fn save(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
    amount: u64,
    mut payers: Vec<Payer>,
) -> Result<Summary> {
    if !has_cost(list, ctx.now) {
        return Err(Refusal::ListWithoutCost.into());
    }
    if !(1..=MAX_AMOUNT).contains(&amount) {
        let messages =
            ["请填要分摊的金额，要大于 0，最多 100 亿元", "Enter the amount to share: above 0, and at most 10 billion yuan"];
        return Err(fields::invalid_field("amount", "out_of_range", messages));
    }
    check_payers(&payers, &Electorate::for_list(ctx, list)?)?;
    payers.sort_by_cached_key(|payer| payer.unit.sort_key());
    let is_agreed = list.state(ctx.now) == State::Closed;
    let summary = Summary { amount, is_agreed, floors: group_by_floor(amount, &payers), saved_at: ctx.now };
    let sealed = ctx.vault.seal_json(ctx.rng, StorageLocation(PAYERS_COLUMN, &list.row.id), &payers)?;
    let row = ListShares { id: list.row.id.clone(), summary: column::to_json(SUMMARY_COLUMN, &summary)?, payers: Some(sealed) };
    list_share::replace(ctx.conn, &row)?;
    trace::record(ctx, access, list, Action::ListSharesSaved, &[("amount", amount.into())])?;
    Ok(summary)
}

fn check_payers(payers: &[Payer], electorate: &Electorate) -> Result<()> {
    if payers.is_empty() {
        let messages = ["请至少勾选一户出资，份数要大于 0", "Tick at least one flat that pays, with a weight above 0"];
        return Err(fields::invalid_field("payers", "empty", messages));
    }
    let mut unused: HashSet<&UnitAddress> = electorate.voters.iter().flat_map(|voter| &voter.units).collect();
    for (index, Payer { unit, weight }) in payers.iter().enumerate() {
        let flat: String = label_unit(unit).chars().take(fields::MAX_NAME_LEN).collect();
        if !unused.remove(unit) {
            let messages = [
                format!("“{flat}”不在表决范围内，或者写了两次；请刷新以后重新勾选"),
                format!("“{flat}” is outside the extent or named twice; reload and tick the flats again"),
            ];
            return Err(Error::field(format!("/payers/{index}/unit"), "unknown", messages));
        }
        if !(1..=MAX_WEIGHT).contains(weight) {
            let messages = [format!("“{flat}”的份数要在 0.01 到 10000 之间"), format!("“{flat}” needs from 0.01 to 10000 parts")];
            return Err(Error::field(format!("/payers/{index}/weight"), "out_of_range", messages));
        }
    }
    Ok(())
}
