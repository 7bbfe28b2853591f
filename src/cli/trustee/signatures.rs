//! The trustees' signatures on the closing statement.

use yepiao_election::log::closing::Closing;
use yepiao_election::participants::custody::SignedStatement;
use yepiao_election::record::ToDecrypt;

use crate::cli::args::list_paths;
use crate::cli::prelude::*;
use crate::cli::text::Chinese as _;
use crate::cli::vault;

const MAX_SIGNATURE_BYTES: u64 = 4096;

/// Merges the record's signatures with those of `--signature`, keeping one for each trustee.
/// `mismatch` is the error for a signature on another statement.
pub(in crate::cli) fn collect(
    matches: &ArgMatches,
    request: &ToDecrypt,
    mismatch: &str,
    lang: Language,
) -> Result<Closing, CommandError> {
    let mut all = request.closing.as_ref().map_or_default(|closing| closing.signatures.clone());
    for path in list_paths(matches, "signature") {
        let signed: SignedStatement = vault::read_canonical(path, MAX_SIGNATURE_BYTES, lang)?;
        if signed.statement != request.statement.to_string() {
            return Err(CommandError::at(path, mismatch));
        }
        let checked = request.statement.verify(&request.trustees, &signed.signature);
        checked.map_err(|fault| fault.in_file(path, lang))?;

        if all.iter().all(|known| known.owner != signed.signature.owner) {
            all.push(signed.signature);
        }
    }
    Ok(Closing::new(&request.statement, all))
}

/// Fails unless enough trustees have signed. The error begins with `heading`.
pub(in crate::cli) fn check_enough(
    closing: &Closing,
    request: &ToDecrypt,
    heading: &str,
    lang: Language,
) -> Result<(), CommandError> {
    let faults = closing.faults(&request.trustees, &request.statement);
    if faults.is_empty() {
        return Ok(());
    }

    let reasons: Vec<String> = faults.iter().map(|fault| fault.say(lang)).collect();
    Err(CommandError(format!("{heading}: {}", reasons.join(lang.pick("；", "; ")))))
}
