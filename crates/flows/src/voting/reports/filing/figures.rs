//! The numbers on posters, notices and filed tables. They are read from one edition of the signed
//! certificate and never counted again, so a public printout has no exact area to leak.

use yepiao_election::record::Edition;
use yepiao_store::voting::voter;

use crate::voting::balloting::casting::turnout::voted_credentials;
use crate::voting::balloting::opening;
use crate::voting::convening::polls::signed_result::{ItemTotals, SignedResult, Total};
use crate::voting::convening::prelude::*;
use crate::voting::results::counting;
use crate::voting::results::disclosure::{self, PrintedDisclosure};

/// The parts of a certificate that printouts need.
pub struct CertifiedTotals {
    pub edition: Edition,
    pub participation: Turnout,
    pub items: Vec<ItemTotals>,
    /// The result code.
    pub certificate: String,
    /// SHA-256 of the record that the public gets.
    pub record: String,
    pub disclosure: PrintedDisclosure,
}

/// Who could vote, who did, and how.
#[derive(Debug, Clone, Copy, Deserialize)]
pub struct Turnout {
    pub entitled: Weight,
    pub took_part: Weight,
    pub electronic: Total,
    pub assisted: Total,
    pub paper: Total,
}

/// Reads the figures of a counted poll that anybody may see.
pub fn read(ctx: &mut Context<'_>, poll: &Poll) -> Result<CertifiedTotals> {
    let edition = counting::public_edition(ctx, poll)?;
    read_edition(ctx, poll, edition)
}

/// Reads one edition of the figures. The full one needs the caller's permission.
pub(crate) fn read_edition(
    ctx: &mut Context<'_>,
    poll: &Poll,
    edition: Edition,
) -> Result<CertifiedTotals> {
    let certified = counting::certified_result(ctx, &poll.row.id)?;
    let disclosure = disclosure::load_printed(ctx, poll, edition)?;

    let certificate = match edition {
        Edition::Public => &certified.public_certificate,
        Edition::Full => &certified.certificate,
    };
    let SignedResult { participation, mut items, .. } =
        SignedResult::<Turnout>::parse_any(certificate)?;
    if disclosure.has_warning() {
        items.iter_mut().for_each(ItemTotals::qualify_turnout);
    }

    Ok(CertifiedTotals {
        edition,
        participation,
        items,
        certificate: certified.digest.to_string(),
        record: certified.record,
        disclosure,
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
    certified: &Turnout,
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
