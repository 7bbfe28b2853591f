//! Accepts the trustees' submissions after voting ends: first the signed closing statement, then
//! the decryption shares of both sums with their strong proofs.
//!
//! Each submission is verified, stored exactly as the trustee's program wrote it
//! (`yepiao trustee sign`, `decrypt`), and never changed. If it is invalid, the error names the
//! trustee. Submitting the same text again has no effect.

use yepiao_crypto::elgamal::Ciphertext;
use yepiao_election::json::from_canonical;
use yepiao_election::log::closing::ClosingSignature;
use yepiao_election::participants::custody::{Contribution, DecryptFault, SignedStatement};
use yepiao_election::record::ToDecrypt;
use yepiao_election::tally::EncryptedTally;
use yepiao_election::trustees::{Group, Trustees};
use yepiao_store::voting::count::{self, Count, SubmissionRow};
use yepiao_store::voting::trustee::TrusteeRow;

use crate::voting::balloting::opening::{self, trustees};
use crate::voting::convening::prelude::*;
use crate::voting::results::counting::progress::{Progress, load_progress};
use crate::voting::results::counting::{
    Context, Error, InternalError, Refusal, assemble_closing, parse_statement, record_format,
};

/// A trustee's view of the count and its progress.
#[derive(Debug)]
pub struct TrusteeCountView {
    pub trustee: TrusteeRow,
    pub progress: Progress,
}

/// Parses both encrypted sums: people first, then area.
pub(super) fn parse_tallies(row: &Count) -> Result<[Vec<Vec<Ciphertext>>; 2]> {
    let parse = |text: &Option<String>| {
        const TALLY_COLUMN: &str = "counts.people_tally";
        let rows: EncryptedTally =
            column::from_json(TALLY_COLUMN, text.as_deref().unwrap_or_default())?;
        let rows = rows.iter().map(|row| {
            row.iter().map(|ciphertext| ciphertext.decode().or_corrupt(TALLY_COLUMN)).collect()
        });
        rows.collect::<Result<Vec<Vec<Ciphertext>>, InternalError>>()
    };
    Ok([parse(&row.people_tally)?, parse(&row.area_tally)?])
}

/// Loads the data that trustees sign and decrypt. It is the same data that their programs read from
/// the record.
pub(crate) fn load_decrypt_input(
    ctx: &mut Context<'_>,
    poll: &Poll,
    row: &Count,
) -> Result<ToDecrypt> {
    let parsed_opening = opening::load_active_opening(ctx, poll)?;
    let (trustees, faults) = Trustees::parse(parsed_opening.row.trustees.as_bytes());
    if !faults.is_empty() {
        return Err(inconsistent(poll, "has an invalid list of trustees"));
    }
    Ok(ToDecrypt {
        format: record_format(ctx, &poll.row.id)?,
        opening: parsed_opening.opening,
        election: parsed_opening.election,
        trustees,
        trustees_json: parsed_opening.row.trustees.into_bytes(),
        statement: parse_statement(row.statement.as_deref().ok_or(Refusal::RecordNotReady)?)?,
        tallies: parse_tallies(row)?,
        closing: None,
    })
}

/// Extracts the signature from the output of a trustee's program.
pub(super) fn parse_signature(text: &str) -> Option<ClosingSignature> {
    from_canonical::<SignedStatement>(text.as_bytes()).ok().map(|signed| signed.signature)
}

/// A trustee's submission in progress. Creating it locks the count until the transaction ends.
struct Submission {
    trustee: TrusteeRow,
    poll: LockedPoll,
    row: Count,
    input: ToDecrypt,
}

impl Submission {
    fn lock(ctx: &mut Context<'_>, trustee: TrusteeRow) -> Result<Self> {
        let poll = polls::lock_as_system(ctx, &trustee.poll_id)?;
        poll.check_phase(Phase::Closed..=Phase::Filed)?;
        let row = count::lock(ctx.conn, &trustee.poll_id)?.ok_or(Refusal::RecordNotReady)?;
        let input = load_decrypt_input(ctx, &poll, &row)?;
        Ok(Self { trustee, poll, row, input })
    }

    /// The number that identifies the trustee in keys, signatures and shares. Trustees with their
    /// own key are numbered first, then the holders of the joint key.
    fn number(&self) -> usize {
        usize::try_from(self.trustee.place).unwrap_or(usize::MAX)
    }

    /// Returns whether this text was already submitted. Refuses a different text from the same
    /// trustee, and any new submission once there are enough shares.
    fn is_duplicate(&self, submissions: &[SubmissionRow], text: &str) -> Result<bool, Refusal> {
        match submissions.iter().find(|row| row.place == self.trustee.place) {
            Some(row) if row.text == text => Ok(true),
            Some(_) => Err(Refusal::MessageGiven),
            None if self.row.complete_at.is_some() => Err(Refusal::SharesComplete),
            None => Ok(false),
        }
    }

    fn record_audit(&self, ctx: &mut Context<'_>, action: Action) -> Result<()> {
        let details = [("place", self.trustee.place.into())];
        audit::record(ctx, &self.poll.row.community_id, None, action, &self.poll.row.id, &details)
    }

    /// Builds an error that names the trustee and describes the problem.
    fn submission_error(
        &self,
        pointer: &str,
        code: &'static str,
        [chinese, english]: Text<&str>,
    ) -> Error {
        let place = self.trustee.place;
        let name = &self.trustee.name;
        let messages = [
            format!("第 {place} 位保管人{name}交来的材料不对：{chinese}"),
            format!("the submission from trustee {place}, {name}, is invalid: {english}"),
        ];
        Error::field(pointer, code, messages)
    }

    fn into_progress(self, ctx: &mut Context<'_>) -> Result<TrusteeCountView> {
        let progress = load_progress(ctx, &self.poll)?;
        Ok(TrusteeCountView { trustee: self.trustee, progress })
    }
}

/// Accepts a trustee's signature of the closing statement, in the format of `yepiao trustee sign`.
pub fn submit_signature(
    ctx: &mut Context<'_>,
    secret: &str,
    text: &str,
) -> Result<TrusteeCountView> {
    let trustee = trustees::find_by_link(ctx, secret)?.seat;
    accept_signature(ctx, trustee, text)
}

pub(super) fn accept_signature(
    ctx: &mut Context<'_>,
    trustee: TrusteeRow,
    text: &str,
) -> Result<TrusteeCountView> {
    const FIELD: &str = "/signature";
    let text = text.trim_ascii_end();
    let submission = Submission::lock(ctx, trustee)?;
    let mut submissions = count::signatures(ctx.conn, &submission.trustee.poll_id)?;
    if submission.is_duplicate(&submissions, text)? {
        return submission.into_progress(ctx);
    }

    let Ok(signed) = from_canonical::<SignedStatement>(text.as_bytes()) else {
        let messages = ["不是程序写出的原样", "it has been altered or damaged"];
        return Err(submission.submission_error(FIELD, "form", messages));
    };
    if signed.statement != submission.input.statement.to_string() {
        let messages = [
            "签的是另一份声明；请马上告诉其他保管人和监督人",
            "it is a signature for a different statement: tell the other trustees and the \
             supervisor at once",
        ];
        return Err(submission.submission_error(FIELD, "other_statement", messages));
    }
    if usize::try_from(signed.signature.owner) != Ok(submission.number()) {
        let messages = ["是另一位保管人签的", "another trustee signed it"];
        return Err(submission.submission_error(FIELD, "other_trustee", messages));
    }
    if submission.input.statement.verify(&submission.input.trustees, &signed.signature).is_err() {
        let messages = ["签名不对", "the signature is invalid"];
        return Err(submission.submission_error(FIELD, "signature", messages));
    }

    let row = SubmissionRow { place: submission.trustee.place, text: text.to_owned(), at: ctx.now };
    count::add_signature(ctx.conn, &submission.trustee.poll_id, &row)?;
    submission.record_audit(ctx, Action::ClosingSigned)?;
    submissions.push(row);

    if submission.row.signed_at.is_none()
        && assemble_closing(&submission.row.poll_id, &submission.input.statement, &submissions)?
            .faults(&submission.input.trustees, &submission.input.statement)
            .is_empty()
    {
        count::mark_signed(ctx.conn, &submission.trustee.poll_id, ctx.now)?;
    }

    submission.into_progress(ctx)
}

/// Accepts a trustee's decryption shares and proofs for both sums, as written by
/// `yepiao trustee decrypt`. Fails if not enough trustees have signed yet.
pub fn submit_shares(ctx: &mut Context<'_>, secret: &str, text: &str) -> Result<TrusteeCountView> {
    let trustee = trustees::find_by_link(ctx, secret)?.seat;
    accept_shares(ctx, trustee, text)
}

pub(super) fn accept_shares(
    ctx: &mut Context<'_>,
    trustee: TrusteeRow,
    text: &str,
) -> Result<TrusteeCountView> {
    const FIELD: &str = "/share";
    let text = text.trim_ascii_end();
    let submission = Submission::lock(ctx, trustee)?;
    let mut submissions = count::shares(ctx.conn, &submission.trustee.poll_id)?;
    if submission.is_duplicate(&submissions, text)? {
        return submission.into_progress(ctx);
    }
    if submission.row.signed_at.is_none() {
        return Err(Refusal::TooFewSigned.into());
    }

    let refuse = |fault| {
        let (code, messages) = describe_fault(&fault);
        submission.submission_error(FIELD, code, messages)
    };
    let share = Contribution::parse(text.as_bytes()).map_err(refuse)?;
    if share.owner != submission.number() {
        let messages = ["是另一位保管人做的", "another trustee made it"];
        return Err(submission.submission_error(FIELD, "other_trustee", messages));
    }
    share.check(&submission.input).map_err(refuse)?;

    let row = SubmissionRow { place: submission.trustee.place, text: text.to_owned(), at: ctx.now };
    count::add_share(ctx.conn, &submission.trustee.poll_id, &row)?;
    submission.record_audit(ctx, Action::ShareGiven)?;
    submissions.push(row);

    let has_share =
        |owner: usize| submissions.iter().any(|row| usize::try_from(row.place) == Ok(owner));
    let has_enough_shares = submission.input.trustees.groups().iter().all(|group| match *group {
        Group::Single(owner) => has_share(owner),
        Group::Pedersen { first, size, threshold } => {
            (first..first.saturating_add(size)).filter(|owner| has_share(*owner)).count()
                >= threshold
        }
    });
    if has_enough_shares {
        count::mark_complete(ctx.conn, &submission.trustee.poll_id, ctx.now)?;
    }

    submission.into_progress(ctx)
}

/// Returns the error code and the Chinese and English message for invalid decryption shares.
const fn describe_fault(fault: &DecryptFault) -> (&'static str, Text) {
    match fault {
        DecryptFault::Json(_) => ("form", ["不是程序写出的原样", "it has been altered or damaged"]),
        DecryptFault::OtherStatement => {
            ("other_statement", ["是为另一份声明做的", "it was made for another statement"])
        }
        DecryptFault::Share(_) => {
            ("share", ["开票数据或者它的证明不对", "a partial decryption or its proof is invalid"])
        }
        DecryptFault::Strong(_) => {
            ("strong", ["对两个合计的证明不对", "the proof for the two totals is invalid"])
        }
        DecryptFault::NoPeopleProof => (
            "old_program",
            [
                "保管人的程序是旧版的。请重新下载程序，再用原来的钥匙开票",
                "it comes from an older program. Download the program again, and decrypt with the \
                 same key",
            ],
        ),
        DecryptFault::Key(_)
        | DecryptFault::Lock(_)
        | DecryptFault::NotLocked
        | DecryptFault::NotATrustee
        | DecryptFault::Closing(_) => ("key", ["这把钥匙不能用", "the key cannot be used"]),
    }
}
