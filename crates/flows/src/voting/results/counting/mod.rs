//! Counting (计票), from the end of the voting to the certificate.
//!
//! | step | done by | function |
//! |---|---|---|
//! | log the count sheet of the paper ballots | the service, once the tellers agree | [`begin()`] |
//! | compute both encrypted sums and the closing statement | the service | [`tally()`] |
//! | sign the statement, then submit decryption shares | trustees, with their own programs | [`submit_signature`], [`submit_shares`] |
//! | decrypt the sums, compute outcome and certificate, audit the record | the service | [`decrypt_result()`] |
//!
//! The slow steps have two phases, because adding up 30,000 ballots takes minutes. The first phase
//! reads and computes without blocking anybody. The second stores the result in a short
//! transaction, unless it is already stored. The result depends only on the opening, the log, the
//! ballots and the trustees' input. So two instances compute the same bytes, and an instance that
//! stops halfway leaves no partial data.
//!
//! The record and archives are not stored, because [`write_record`] can always rebuild them from
//! the database.

mod archives;
mod begin;
mod bundle;
mod corrections;
mod editions;
pub mod full_record;
mod logged_facts;
mod misdated;
mod open;
mod progress;
mod record_files;
mod result_files;
mod self_check;
mod service_trustee;
mod source;
mod supplement;
mod tally;
mod trustees;

pub use begin::{DueStep, Step, begin, list_due_steps};
pub(crate) use bundle::parse_results;
pub use bundle::{OutputFiles, RecordStage, current_record_stage, write_record};
pub use corrections::{Version, save_corrected_record};
pub(crate) use corrections::{add_correction, list_corrections, list_effective_strikes};
pub use editions::{check_areas_are_public, list_area_checks, public_edition};
pub(crate) use editions::{digest_sheet, record_format};
pub(crate) use logged_facts::{append_facts, read_facts};
pub use misdated::{declare_misdated, list_misdated};
pub use open::{decrypt_result, save_result};
pub use progress::{
    CertifiedResult, Progress, TrusteeProgress, certified_result, load_result, progress,
};
pub(crate) use self_check::sign_sheet;
pub use supplement::is_record_outdated;
pub(crate) use supplement::update_supplement;
pub use tally::{load_id_methods, save_tally, tally};
pub use trustees::{TrusteeCountView, submit_shares, submit_signature};
use yepiao_election::log::closing::{Closing, Statement};
use yepiao_election::record::RecordError;
use yepiao_store::voting::count::SubmissionRow;

use crate::base::prelude::*;
use crate::write_error;

impl From<RecordError> for Error {
    fn from(error: RecordError) -> Self {
        write_error(error)
    }
}

fn parse_statement(text: &str) -> Result<Statement> {
    Ok(text.parse().or_internal("invalid closing statement")?)
}

/// Builds `closing.json` from the signatures received so far.
fn assemble_closing(
    poll: &PollId,
    statement: &Statement,
    signatures: &[SubmissionRow],
) -> Result<Closing> {
    let parse_signature = |row: &SubmissionRow| {
        trustees::parse_signature(&row.text)
            .or_inconsistent(poll, "has an invalid closing signature")
    };
    let signatures = signatures.iter().map(parse_signature).collect::<Result<Vec<_>>>()?;
    Ok(Closing::new(statement, signatures))
}
