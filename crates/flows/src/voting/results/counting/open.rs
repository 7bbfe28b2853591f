//! Decrypts both sums, computes the result, and audits the record before it is published.

use std::io::{Read, Seek, Write};

use yepiao_assembly::course;
use yepiao_election::json::to_canonical;
use yepiao_election::participants::custody::Contribution;
use yepiao_election::tally::{ElectionResult, Shares, check_share, combine, solve};
use yepiao_store::voting::count::{self, Count, Outcome};
use yepiao_store::voting::log as rows;

use crate::voting::convening::prelude::*;
use crate::voting::convening::time_stamps::{self, Subject};
use crate::voting::results::counting::Context;
use crate::voting::results::counting::begin::load_closed_poll;
use crate::voting::results::counting::bundle::{
    Decryption, OutputFiles, RecordInputs, build_closing, load_shares,
};
use crate::voting::results::counting::record_files::write;
use crate::voting::results::counting::self_check::audit_files;
use crate::voting::results::counting::source::RecordSource;
use crate::voting::results::counting::supplement::{load_supplement, update_supplement};
use crate::voting::results::counting::trustees::{load_decrypt_input, parse_tallies};

/// A decrypted result with its files. Not stored yet: see [`save_result`].
pub struct DecryptedResult<F> {
    outcome: Outcome,
    /// The record and both archives.
    pub files: OutputFiles<F>,
}

/// Decrypts the sums once the trustees have submitted enough shares, and writes the record with the
/// result. Returns `None` if the poll is not at this step. This function does not change the
/// database. It is as slow as a full audit.
pub fn decrypt_result<F>(
    ctx: &mut Context<'_>,
    id: &PollId,
    files: OutputFiles<F>,
) -> Result<Option<DecryptedResult<F>>>
where
    F: Read + Write + Seek + Send,
{
    let Some(poll) = load_closed_poll(ctx, id)? else { return Ok(None) };
    let Some(row) = count::find(ctx.conn, id)?.filter(|row| row.complete_at.is_some()) else {
        return Ok(None);
    };
    let size = rows::get(ctx.conn, id)?.size;

    let trustee_shares = load_shares(ctx, id)?;
    let results = decrypt_sums(ctx, &poll, &row, &trustee_shares)?;
    let [people, area] = results.each_ref().map(|result| {
        let bytes = to_canonical(result).or_corrupt("results.people")?;
        String::from_utf8(bytes).or_corrupt("results.people")
    });
    let people = people?;
    let area = area?;

    let closing = Some(build_closing(ctx, &row)?);
    let source = RecordSource::load(ctx, poll, size)?;
    let sheet = Some(row.sheet.clone());
    let supplement = load_supplement(ctx, id, size..size)?;
    let decryption = Decryption { results, shares: trustee_shares, supplement, corrected: None };
    let inputs =
        RecordInputs { source, sheet, row: Some(row), closing, decryption: Some(decryption) };
    let (files, certificates) = write(ctx, &inputs, files)?;
    let certificates = certificates.or_inconsistent(id, "has a result but no certificate")?;

    // Free the inputs' memory first, because the audit loads the whole record again.
    drop(inputs);
    let (files, digest) = audit_files(files)?;

    let outcome = Outcome {
        poll_id: id.to_owned(),
        size,
        people,
        area,
        certificate: certificates.original,
        record: digest.to_string(),
        counted_at: ctx.now,
        revised_readme: true,
        corrections: None,
        corrected_record: None,
        supplement_size: None,
        public_certificate: certificates.public.clone(),
        public_original: certificates.public,
    };
    Ok(Some(DecryptedResult { outcome, files }))
}

/// Decrypts both sums with the trustees' shares. Each share was checked when it was submitted and
/// is checked again here.
fn decrypt_sums(
    ctx: &mut Context<'_>,
    poll: &Poll,
    row: &Count,
    trustee_shares: &[Contribution],
) -> Result<[ElectionResult; 2]> {
    let input = load_decrypt_input(ctx, poll, row)?;
    let [people, area] = parse_tallies(row)?;
    let to_u64 = |column: Option<i64>| column.and_then(|column| u64::try_from(column).ok());
    let [Some(ballots), Some(weight)] = [row.ballots, row.area].map(to_u64) else {
        return Err(inconsistent(poll, "has sums but no ballots"));
    };

    let decrypt = |side, tally, bound| {
        let mut shares: Shares = BTreeMap::new();
        for contribution in trustee_shares {
            let key = input.trustees.owner(contribution.owner).and_then(|owner| owner.key);
            let key =
                key.or_inconsistent(poll, "has a partial decryption from an unknown trustee")?;
            let share = if side == 0 { &contribution.people } else { &contribution.area };
            let factors = check_share(input.election.phi(), &key, tally, share);
            let factors = factors.or_internal("a share that was good when it was taken")?;
            shares.insert(contribution.owner, factors);
        }

        let points =
            combine(&input.trustees, tally, &shares).or_internal("too few shares of a count")?;
        solve(&points, bound).or_inconsistent(poll, "has a sum that is larger than all its votes")
    };
    Ok([decrypt(0, &people, ballots)?, decrypt(1, &area, weight)?])
}

/// Stores the result and marks the poll as counted, unless that was done already. Returns whether
/// this call did it.
pub fn save_result<F>(
    ctx: &mut Context<'_>,
    id: &PollId,
    result: &DecryptedResult<F>,
) -> Result<bool> {
    let mut poll = polls::lock_as_system(ctx, id)?;
    if poll.phase() != Phase::Closed {
        return Ok(false);
    }

    let outcome = Outcome { counted_at: polls::take_time(ctx, &poll)?, ..result.outcome.clone() };
    count::save_outcome(ctx.conn, &outcome)?;
    // An objection may have been upheld while the record was being written.
    update_supplement(ctx, id)?;
    let subject = Subject::Certificate { poll: id };
    time_stamps::request(ctx, &poll.row.community_id, subject, outcome.published_certificate())?;

    let certificate = polls::result_code(&outcome);
    let action = course::Action::Count { sheet_logged: true, audit_passed: true, certificate };
    polls::apply_as_system(ctx, &mut poll, action)?;

    let details =
        [("certificate", certificate.to_string().into()), ("record", outcome.record.into())];
    audit::record(ctx, &poll.row.community_id, None, Action::Counted, id, &details)?;
    Ok(true)
}
