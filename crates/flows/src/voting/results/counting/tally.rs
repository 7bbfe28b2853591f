//! Verifies the valid ballots again, adds them up without decrypting them, and builds the closing
//! statement for both sums.

use std::io::{self, Write};

use yepiao_crypto::elgamal::{Ciphertext, EncodedCiphertext};
use yepiao_election::ballot::check::check_all;
use yepiao_election::channels::turnout::count_ballots_by_level;
use yepiao_election::json::to_canonical;
use yepiao_election::log::closing::Statement;
use yepiao_election::pair::{Pair, PairFault, PairFiles};
use yepiao_election::rules::Identification;
use yepiao_store::voting::count::{self, Tally};
use yepiao_store::voting::log as rows;

use crate::voting::convening::prelude::*;
use crate::voting::results::counting::begin::load_closed_poll;
use crate::voting::results::counting::source::RecordSource;
use crate::voting::results::counting::{
    Context, Error, InternalError, service_trustee, write_error,
};

const ID_METHODS_COLUMN: &str = "counts.id_methods";

/// Converts a fault to an internal error. Ballots were checked when they were accepted, so only
/// writing can fail.
pub(super) fn internal_error(fault: PairFault) -> Error {
    match fault {
        PairFault::Write(error) => write_error(error),
        other => InternalError::Failed {
            context: "ballots that were good when they were taken",
            cause: other.into(),
        }
        .into(),
    }
}

/// Both archives with their running totals.
pub(super) struct ArchiveSums<W> {
    pub(super) pair: Pair<W>,
    ballots: i64,
    area: u64,
}

/// Re-verifies each counted ballot, writes it to both archives and adds it to the sums. Takes a few
/// milliseconds per ballot.
pub(super) fn sum_ballots<W: Write>(
    ctx: &mut Context<'_>,
    source: &RecordSource,
    people: W,
    area: W,
) -> Result<ArchiveSums<W>> {
    let row = &source.parsed_opening.row;
    let files = PairFiles {
        election: row.election.as_bytes(),
        trustees: row.trustees.as_bytes(),
        people: source.credentials.people.as_bytes(),
        area: source.credentials.area.as_bytes(),
    };
    let time = source.history.timestamp();
    let time = time.or_inconsistent(source.id(), "is closed, but its log has no end")?;
    let pair = Pair::create(people, area, time, &files).map_err(internal_error)?;
    let mut sums = ArchiveSums { pair, ballots: 0, area: 0 };

    source.for_each_ballot_page(ctx, |page| {
        let counted_ballot_at =
            |index: u64| source.history.ballot(index).filter(|ballot| ballot.counts());
        let counted_ballots: Vec<_> = page
            .iter()
            .filter_map(|(index, text)| Some((counted_ballot_at(*index)?, text.as_bytes())))
            .collect();
        let ballots: Vec<&[u8]> = counted_ballots.iter().map(|(_, bytes)| *bytes).collect();
        let checked =
            check_all(&source.parsed_opening.election, &source.area_credentials, &ballots);

        for ((logged, bytes), checked) in counted_ballots.into_iter().zip(checked) {
            let checked = checked.ok().filter(|checked| checked.digest == logged.sha256);
            sums.pair
                .ballot(bytes, checked.ok_or_else(|| internal_error(PairFault::Unchecked))?)
                .map_err(internal_error)?;

            let listed = source.area_credentials.find(&logged.credential);
            let (_, entry) = listed.ok_or_else(|| internal_error(PairFault::Setup))?;
            let area = sums.area.checked_add(entry.weight);
            sums.area = area.or_inconsistent(source.id(), "has ballots whose areas overflow")?;
            sums.ballots = sums.ballots.saturating_add(1);
        }
        sums.pair.settle();
        Ok(())
    })?;
    Ok(sums)
}

/// Computes both encrypted sums of a closed poll whose paper count sheet is logged. Returns `None`
/// if the poll is not at this step. It does not change the database, and takes a few milliseconds
/// per ballot.
pub fn tally(ctx: &mut Context<'_>, id: &PollId) -> Result<Option<Tally>> {
    let Some(poll) = load_closed_poll(ctx, id)? else { return Ok(None) };
    let log = rows::get(ctx.conn, id)?;
    let Some(sheet_index) = log.sheet_at else { return Ok(None) };

    let source = RecordSource::load(ctx, poll, sheet_index.saturating_add(1))?;
    let ArchiveSums { mut pair, ballots, area } =
        sum_ballots(ctx, &source, io::sink(), io::sink())?;
    let [people_tally, area_tally] = pair.close().map_err(internal_error)?.map(tally_to_json);
    let tally_events = pair.tally_events().or_inconsistent(id, "has sums but no tally events")?;

    let sheet = source.history.sheet.as_ref();
    let sheet = sheet.or_inconsistent(id, "has a tally sheet that is not in its log")?;
    let statement =
        Statement::new(source.parsed_opening.election.phi(), sheet, tally_events).to_string();

    let id_methods = count_ballots_by_level(&source.history, &source.lines(ctx)?);
    let area = i64::try_from(area)?;
    Ok(Some(Tally {
        people_tally: people_tally?,
        area_tally: area_tally?,
        ballots,
        area,
        statement,
        id_methods: column::to_json(ID_METHODS_COLUMN, &id_methods)?,
    }))
}

/// Returns the number of tallied ballots for each ID method, without reading the ballots.
pub fn load_id_methods(
    ctx: &mut Context<'_>,
    id: &PollId,
) -> Result<Option<BTreeMap<Identification, usize>>> {
    let json = count::find_id_methods(ctx.conn, id)?;
    Ok(json.map(|json| column::from_json(ID_METHODS_COLUMN, &json)).transpose()?)
}

fn tally_to_json(tally: &[Vec<Ciphertext>]) -> Result<String> {
    let rows: Vec<_> = tally.iter().map(|row| EncodedCiphertext::of_all(row)).collect();
    let bytes = to_canonical(&rows).or_corrupt("counts.people_tally")?;
    Ok(String::from_utf8(bytes).or_corrupt("counts.people_tally")?)
}

/// Stores the sums, so that the trustees can check and sign them. Returns false if they were not
/// stored by this call.
pub fn save_tally(ctx: &mut Context<'_>, id: &PollId, tally: &Tally) -> Result<bool> {
    polls::lock_as_system(ctx, id)?;
    let Some(poll) = load_closed_poll(ctx, id)? else { return Ok(false) };
    if !count::save_tally(ctx.conn, id, tally, ctx.now)? {
        return Ok(false);
    }

    let digest = Digest::of(tally.statement.as_bytes()).to_string();
    let details = [("statement", digest.into()), ("ballots", tally.ballots.into())];
    audit::record(ctx, &poll.row.community_id, None, Action::CountTallied, id, &details)?;

    service_trustee::sign_and_decrypt(ctx, &poll)?;
    Ok(true)
}
