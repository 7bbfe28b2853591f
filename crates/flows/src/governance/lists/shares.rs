//! Splits the cost of a recorded vote's project between flats. The staff enter the paying flats and
//! their weights.
//!
//! Shares saved before the vote closes are an estimate. Only shares saved after the vote has passed
//! appear in the final table.

use yepiao_assembly::agreed_shares::{FloorShare, Payer, group_by_floor, split, suggest_weight};
use yepiao_assembly::english::english_flat;
use yepiao_assembly::list::table::label_unit;
use yepiao_assembly::list::{Answer, Purpose, State};
use yepiao_assembly::spelling::floor::find_floors;
use yepiao_election::outcome::MatterVerdict;
use yepiao_election::roll::UnitUse;
use yepiao_election::weight::sum_parts;
use yepiao_store::governance::list_share::{self, ListShares};

use crate::base::cache::Cached;
use crate::governance::lists::voters::Electorate;
use crate::governance::lists::{NamedList, table, trace};
use crate::owners::masked_lists::SHORT_TEXT_BYTES;
use crate::voting::convening::prelude::*;

const SUMMARY_COLUMN: &str = "list_shares.summary";
const PAYERS_COLUMN: &str = "list_shares.payers";
/// The largest total cost, in fen (0.01 yuan). Polls have the same limit.
const MAX_AMOUNT: u64 = 1_000_000_000_000;
/// The largest weight, where 100 means one share. It is large enough to use areas as weights.
const MAX_WEIGHT: u64 = 1_000_000;
/// The `answers` of a response that votes in favour (同意).
const IN_FAVOUR: [Answer; 1] = [Answer::One(0)];

/// The published part of the cost shares.
#[derive(Serialize, Deserialize)]
pub struct ShareSummary {
    /// The amount in fen (0.01 yuan).
    pub amount: u64,
    /// Whether the shares were saved after the vote had passed. Otherwise they are an estimate.
    pub is_agreed: bool,
    pub floors: Vec<FloorShare>,
    pub saved_at: Timestamp,
}

/// A flat that the list covers, with its saved weight or, if there is none, a suggested weight.
pub struct FlatShare {
    pub unit: UnitAddress,
    pub floor: Option<u16>,
    pub weight: u64,
    pub pays: bool,
    /// Whether the owner voted in favour. `None` until the vote is closed.
    pub is_in_favour: Option<bool>,
}

/// One flat's share of the cost, as printed in the final table.
pub struct AgreedShare {
    pub payer: Payer,
    /// The names of all right holders.
    pub name: String,
    /// The amount in fen (0.01 yuan).
    pub amount: u64,
}

/// What each paying flat pays, in fen.
struct AmountsByUnit(HashMap<UnitAddress, u64>);

impl Cached for AmountsByUnit {
    fn size_in_bytes(&self) -> usize {
        // Each address consists of three strings.
        self.0.len().saturating_mul(
            size_of::<(UnitAddress, u64)>().saturating_add(SHORT_TEXT_BYTES.saturating_mul(3)),
        )
    }
}

/// Whether the list can have cost shares: it is a recorded vote that is running or has passed.
fn can_have_shares(list: &NamedList, now: Timestamp) -> bool {
    match list.state(now) {
        State::Published | State::Open => list.row.purpose == Purpose::SignedVote,
        State::Closed => {
            list.figures.totals.as_ref().and_then(|totals| totals.verdict)
                == Some(MatterVerdict::Carried)
        }
        State::Draft | State::Cancelled => false,
    }
}

/// Returns `None` if no shares are saved, or if the vote failed or was cancelled.
pub fn find_summary(ctx: &mut Context<'_>, list: &NamedList) -> Result<Option<ShareSummary>> {
    let summary = list_share::find_summary(ctx.conn, &list.row.id)?
        .filter(|_| can_have_shares(list, ctx.now));
    Ok(summary.map(|summary| column::from_json(SUMMARY_COLUMN, &summary)).transpose()?)
}

fn load_payers(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<Payer>> {
    let Some(sealed_payers) = list_share::find(ctx.conn, &list.row.id)?.and_then(|row| row.payers)
    else {
        return Ok(Vec::new());
    };
    Ok(ctx.vault.open_json(StorageLocation(PAYERS_COLUMN, &list.row.id), &sealed_payers)?)
}

/// Returns the combined share of these flats in fen, or `None` if no shares are published. The
/// caller must have checked that the list is not erased.
///
/// Rounding depends on all payers, so they are decrypted once per saved version and cached.
pub(super) fn find_share_of(
    ctx: &mut Context<'_>,
    list: &NamedList,
    units: &[UnitAddress],
) -> Result<Option<u64>> {
    if list.row.purpose != Purpose::SignedVote {
        return Ok(None);
    }
    let Some(summary) = find_summary(ctx, list)? else { return Ok(None) };

    let cache = ctx.cache;
    let name = format!("{} {} {}", list.row.id, summary.saved_at.as_millis(), summary.amount);
    let amounts = cache.get_or_load(&name, || -> Result<AmountsByUnit> {
        let payers = load_payers(ctx, list)?;
        let amounts = split(summary.amount, &payers);
        Ok(AmountsByUnit(payers.into_iter().map(|payer| payer.unit).zip(amounts).collect()))
    })?;

    let own = units.iter().filter_map(|unit| amounts.0.get(unit)).copied();
    Ok((!amounts.0.is_empty()).then(|| sum_parts(own)))
}

/// The floor of each home and shop. The number of a parking space or a storage room says nothing
/// about a floor.
fn load_floors(
    ctx: &mut Context<'_>,
    list: &NamedList,
    electorate: &Electorate,
) -> Result<HashMap<UnitAddress, u16>> {
    let Some(version) = &electorate.roll_id else { return Ok(HashMap::new()) };
    let roll = rolls::load_part(ctx, &list.row.community_id, version, &list.content.scope)?;
    let flats = roll
        .units()
        .iter()
        .filter(|unit| matches!(unit.purpose, UnitUse::Residential | UnitUse::Shop));
    Ok(find_floors(flats.map(|unit| &unit.address)))
}

/// Returns the flats ordered by address, and records the access in the audit log. Once the vote is
/// closed, only flats that voted in favour are suggested as payers, even if an earlier estimate
/// included others.
pub fn load_flats_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
) -> Result<Vec<FlatShare>> {
    if !can_have_shares(list, ctx.now) {
        return Ok(Vec::new());
    }

    let electorate = Electorate::for_list(ctx, list)?;
    let floors = load_floors(ctx, list, &electorate)?;
    let mut units: Vec<UnitAddress> =
        electorate.voters.into_iter().flat_map(|voter| voter.units).collect();
    units.sort_by_cached_key(UnitAddress::sort_key);

    let in_favour: Option<HashSet<UnitAddress>> = if list.state(ctx.now) == State::Closed {
        let rows = table::load_table(ctx, list)?.rows.into_iter();
        Some(rows.filter(|row| row.answers == IN_FAVOUR).flat_map(|row| row.units).collect())
    } else {
        None
    };
    let is_agreed = find_summary(ctx, list)?.is_some_and(|summary| summary.is_agreed);
    let saved_weights: HashMap<UnitAddress, u64> =
        load_payers(ctx, list)?.into_iter().map(|payer| (payer.unit, payer.weight)).collect();

    let to_flat = |unit: UnitAddress| {
        let floor = floors.get(&unit).copied();
        let weight = saved_weights.get(&unit).copied().unwrap_or_else(|| suggest_weight(floor));
        let is_in_favour = in_favour.as_ref().map(|units| units.contains(&unit));
        let is_listed =
            if saved_weights.is_empty() { weight > 0 } else { saved_weights.contains_key(&unit) };
        FlatShare {
            unit,
            floor,
            weight,
            pays: is_listed && (is_agreed || is_in_favour != Some(false)),
            is_in_favour,
        }
    };

    trace::log_action(ctx, access, list, Action::LookedAtLines, &[("what", "shares".into())])?;
    Ok(units.into_iter().map(to_flat).collect())
}

/// The shares for the final table, ordered by address. Empty if only an estimate is saved.
pub fn list_agreed_shares(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<AgreedShare>> {
    let Some(summary) = find_summary(ctx, list)?.filter(|summary| summary.is_agreed) else {
        return Ok(Vec::new());
    };

    let electorate = Electorate::for_list(ctx, list)?;
    let payers = load_payers(ctx, list)?;
    let names: HashMap<&UnitAddress, &[String]> = electorate
        .voters
        .iter()
        .flat_map(|voter| voter.units.iter().map(|unit| (unit, voter.names.as_slice())))
        .collect();

    let amounts = split(summary.amount, &payers);
    let to_share = |(payer, amount): (Payer, u64)| {
        let name = names.get(&payer.unit).map_or_default(|names| names.join("、"));
        AgreedShare { payer, name, amount }
    };
    Ok(payers.into_iter().zip(amounts).map(to_share).collect())
}

/// Replaces the shares of a locked list.
pub fn save_shares(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
    amount: u64,
    mut payers: Vec<Payer>,
) -> Result<ShareSummary> {
    if !can_have_shares(list, ctx.now) {
        return Err(Refusal::ListWithoutCost.into());
    }
    if !(1..=MAX_AMOUNT).contains(&amount) {
        let messages = [
            "请填要分摊的金额，要大于 0，最多 100 亿元",
            "Enter an amount above 0 and no more than 10 billion yuan",
        ];
        return Err(fields::invalid_field("amount", "out_of_range", messages));
    }

    let electorate = Electorate::for_list(ctx, list)?;
    check_payers(&payers, &electorate)?;
    payers.sort_by_cached_key(|payer| payer.unit.sort_key());

    let is_agreed = list.state(ctx.now) == State::Closed;
    let floors = group_by_floor(amount, &payers, &load_floors(ctx, list, &electorate)?);
    let summary = ShareSummary { amount, is_agreed, floors, saved_at: ctx.now };

    let sealed_payers =
        ctx.vault.seal_json(ctx.rng, StorageLocation(PAYERS_COLUMN, &list.row.id), &payers)?;
    let row = ListShares {
        id: list.row.id.clone(),
        summary: column::to_json(SUMMARY_COLUMN, &summary)?,
        payers: Some(sealed_payers),
    };
    list_share::replace(ctx.conn, &row)?;
    trace::log_action(ctx, access, list, Action::ListSharesSaved, &[("amount", amount.into())])?;
    Ok(summary)
}

fn check_payers(payers: &[Payer], electorate: &Electorate) -> Result<()> {
    if payers.is_empty() {
        let messages = [
            "请至少勾选一户出资，份数要大于 0",
            "Tick at least one flat that will share the cost, and give it a weight above 0",
        ];
        return Err(fields::invalid_field("payers", "empty", messages));
    }

    let mut unclaimed_units: HashSet<&UnitAddress> =
        electorate.voters.iter().flat_map(|voter| &voter.units).collect();
    for (index, Payer { unit, weight }) in payers.iter().enumerate() {
        let flat: String = label_unit(unit).chars().take(fields::MAX_NAME_LEN).collect();
        let flat_en: String = english_flat(unit).chars().take(fields::MAX_NAME_LEN).collect();
        if !unclaimed_units.remove(unit) {
            let messages = [
                format!("“{flat}”不在表决范围内，或者写了两次；请刷新以后重新勾选"),
                format!(
                    "{flat_en} is not included in this vote, or is listed twice. Reload and tick the flats again"
                ),
            ];
            return Err(Error::field(format!("/payers/{index}/unit"), "unknown", messages));
        }
        if !(1..=MAX_WEIGHT).contains(weight) {
            let messages = [
                format!("“{flat}”的份数要在 0.01 到 10000 之间"),
                format!("The weight for {flat_en} must be between 0.01 and 10000"),
            ];
            return Err(Error::field(format!("/payers/{index}/weight"), "out_of_range", messages));
        }
    }

    Ok(())
}
