//! The numbers in the tables that are filed with the government. They are read from the signed
//! certificate, never counted again.

use serde::Deserialize;
use yepiao_election::channels::turnout::Participation;
use yepiao_election::roll::UnitAddress;
use yepiao_election::weight::Weight;
use yepiao_store::voting::voter;

use crate::voting::casting::turnout::voted_credentials;
use crate::voting::disclosure::{self, PrintedDisclosure};
use crate::voting::polls::Poll;
use crate::voting::polls::signed_result::ItemTotals;
use crate::voting::{counting, opening};
use crate::{Context, Result, inconsistent};

/// The parts of a certificate that the filed tables need.
#[derive(Deserialize)]
pub struct CertifiedTotals {
    pub participation: Participation,
    pub items: Vec<ItemTotals>,
    /// SHA-256 of the certificate.
    #[serde(skip)]
    pub certificate: String,
    /// SHA-256 of the record.
    #[serde(skip)]
    pub record: String,
    #[serde(skip)]
    pub disclosure: PrintedDisclosure,
}

/// Reads the certificate of a counted poll.
pub fn read(ctx: &mut Context<'_>, poll: &Poll) -> Result<CertifiedTotals> {
    let certified = counting::certified_result(ctx, &poll.row.id)?;
    let disclosure = disclosure::load_printed(ctx, poll)?;

    let mut items = certified.result.items;
    if disclosure.has_warning() {
        items.iter_mut().for_each(ItemTotals::qualify_turnout);
    }

    Ok(CertifiedTotals {
        certificate: certified.digest.to_string(),
        record: certified.record,
        disclosure,
        participation: certified.result.participation,
        items,
    })
}

/// A row of the voter detail table (明细表).
pub struct VoterTableRow {
    pub number: i64,
    pub unit: UnitAddress,
    /// The masked name.
    pub name: String,
    /// The voter's area, in 0.01 m².
    pub area: u64,
    pub took_part: bool,
}

/// Lists every voter and whether they took part. Fails if the totals do not match the certificate.
pub fn list_voters(
    ctx: &mut Context<'_>,
    poll: &Poll,
    certified: &Participation,
) -> Result<Vec<VoterTableRow>> {
    let id = &poll.row.id;
    let voted = voted_credentials(ctx, id)?;
    let line = |voter: voter::Voter| VoterTableRow {
        number: voter.number,
        unit: opening::to_address(&voter),
        area: voter.area.unsigned_abs(),
        took_part: voter.point.is_some_and(|point| voted.contains(&point)),
        name: voter.masked_name,
    };
    let lines: Vec<VoterTableRow> = voter::all(ctx.conn, id)?.into_iter().map(line).collect();

    let sum_weights = |filter: fn(&&VoterTableRow) -> bool| {
        lines
            .iter()
            .filter(filter)
            .try_fold(Weight::ZERO, |sum, line| sum.plus(Weight { people: 1, area: line.area }))
    };
    let sums = [sum_weights(|_| true), sum_weights(|line| line.took_part)];
    if sums != [certified.entitled, certified.took_part].map(Some) {
        return Err(inconsistent(poll, "has voters who do not add up to its certificate"));
    }
    Ok(lines)
}
