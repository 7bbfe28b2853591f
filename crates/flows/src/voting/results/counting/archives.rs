//! Writes the two Belenios archives of a record.

use std::io::{BufWriter, Write};

use yepiao_crypto::hash::Digest;
use yepiao_election::archive::{SetupFiles, Writer};
use yepiao_election::count::Count as Number;
use yepiao_election::json::to_canonical;
use yepiao_election::log::replay::LoggedBallot;

use crate::voting::balloting::opening::ParsedOpening;
use crate::voting::results::counting::bundle::{Decryption, RecordInputs};
use crate::voting::results::counting::parse_statement;
use crate::voting::results::counting::record_files::flush;
use crate::voting::results::counting::tally::{internal_error, sum_ballots};
use crate::{Context, OptionExt, Result, inconsistent, write_error};

/// Writes both archives up to the poll's current state.
pub(super) fn write_archives<F: Write>(
    ctx: &mut Context<'_>,
    inputs: &RecordInputs,
    out: [F; 2],
) -> Result<[F; 2]> {
    let RecordInputs { source, row, decryption, .. } = inputs;
    let Some(row) = row else {
        let [people, area] = out.map(BufWriter::new);
        let mut sums = sum_ballots(ctx, source, people, area)?;
        // If the poll was cancelled during voting, the ballots are not added up, because the sums
        // will never be decrypted.
        if source.history.closed.is_some() {
            sums.pair.close().map_err(internal_error)?;
        }
        let [people, area] = sums.pair.into_inner().map(flush);
        return Ok([people?, area?]);
    };

    let ParsedOpening { row: opening_row, .. } = &source.parsed_opening;
    let time = source.history.timestamp();
    let time = time.or_inconsistent(source.id(), "is closed, but its log has no end")?;
    let create_writer = |out, credentials: &str| {
        let setup = SetupFiles {
            election: opening_row.election.as_bytes(),
            trustees: opening_row.trustees.as_bytes(),
            credentials: credentials.as_bytes(),
        };
        Writer::create(BufWriter::new(out), time, setup).map_err(write_error)
    };

    let [people, area] = out;
    let mut writers = [
        create_writer(people, &source.credentials.people)?,
        create_writer(area, &source.credentials.area)?,
    ];

    source.for_each_ballot_page(ctx, |page| {
        for (index, ballot) in page {
            if source.history.ballot(*index).is_some_and(LoggedBallot::counts) {
                for writer in &mut writers {
                    writer.ballot(ballot.as_bytes()).map_err(write_error)?;
                }
            }
        }
        Ok(())
    })?;

    let to_u64 = |column: Option<i64>| column.and_then(|column| u64::try_from(column).ok());
    let [Some(ballots), Some(weight)] = [row.ballots, row.area].map(to_u64) else {
        return Err(inconsistent(source.id(), "has sums but no ballots"));
    };
    let signed_statement = parse_statement(row.statement.as_deref().unwrap_or_default())?;
    let archive_inputs = [
        (&row.people_tally, ballots, signed_statement.people),
        (&row.area_tally, weight, signed_statement.area),
    ];

    for (side, (writer, (tally, weight, event))) in
        writers.iter_mut().zip(archive_inputs).enumerate()
    {
        writer.end_ballots().map_err(write_error)?;
        let tally = tally.as_deref().unwrap_or_default().as_bytes();
        let digest: Digest =
            writer.encrypted_tally(tally, ballots, Number(weight)).map_err(write_error)?;
        if digest != event {
            return Err(inconsistent(
                source.id(),
                "has sums that differ from those that the trustees signed",
            ));
        }

        let Some(Decryption { results, shares, .. }) = decryption else { continue };
        for share in shares {
            let share_bytes = to_canonical(if side == 0 { &share.people } else { &share.area });
            let owner = u32::try_from(share.owner)?;
            writer
                .partial_decryption(&share_bytes.map_err(write_error)?, owner)
                .map_err(write_error)?;
        }
        if let Some(result) = results.get(side) {
            writer.result(&to_canonical(result).map_err(write_error)?).map_err(write_error)?;
        }
    }

    let [people, area] = writers.map(|writer| flush(writer.into_inner()));
    Ok([people?, area?])
}
