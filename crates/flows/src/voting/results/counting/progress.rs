//! Public progress and result of a count.

use serde_json::Value;
use yepiao_election::certificate::public::{PublicCertificate, PublicDecision};
use yepiao_election::jws::{self, Purpose};
use yepiao_election::record::Edition;
use yepiao_store::voting::count::{self, Count};

use crate::voting::balloting::opening::{self, trustees};
use crate::voting::convening::polls::signed_result::SignedResult;
use crate::voting::convening::prelude::*;
use crate::voting::results::counting::corrections::{Version, read_original_certificate};
use crate::voting::results::counting::{Context, Refusal, public_edition};

const UNSIGNED: &str = "a certificate that the service did not sign";

#[derive(Debug)]
pub struct TrusteeProgress {
    /// The trustee's number, starting at 1.
    pub number: i64,
    /// The trustee's name, which is public.
    pub name: String,
    /// When the signature was submitted.
    pub signed_at: Option<Timestamp>,
    /// The signed statement as it was submitted.
    pub signature: Option<String>,
    pub shares_submitted_at: Option<Timestamp>,
}

#[derive(Debug)]
pub struct Progress {
    pub poll: PollId,
    pub title: String,
    /// The poll's state.
    pub phase: Phase,
    /// The stored count, once it has begun.
    pub row: Option<Count>,
    /// How many holders of the joint key are needed to decrypt; `None` if there is no joint key.
    pub threshold: Option<i64>,
    /// The trustees, ordered by number.
    pub trustees: Vec<TrusteeProgress>,
}

/// Progress of the count of a public poll.
pub fn progress(ctx: &mut Context<'_>, id: &PollId) -> Result<Progress> {
    let (poll, _) = polls::load_public(ctx, id)?;
    load_progress(ctx, &poll)
}

/// Loads the progress of a poll's count, even if the poll is not public.
pub(super) fn load_progress(ctx: &mut Context<'_>, poll: &Poll) -> Result<Progress> {
    let id = &poll.row.id;
    let (threshold, seats) = match trustees::load_ceremony_state(ctx, id)? {
        Some(ceremony) => (ceremony.ceremony.threshold, ceremony.seats),
        None => (None, Vec::new()),
    };

    let signatures = count::signatures(ctx.conn, id)?;
    let shares = count::shares(ctx.conn, id)?;
    let trustees = seats.into_iter().map(|trustee| {
        let signature = signatures.iter().find(|row| row.place == trustee.place);
        let share = shares.iter().find(|row| row.place == trustee.place);
        TrusteeProgress {
            number: trustee.place,
            signed_at: signature.map(|row| row.at),
            signature: signature.map(|row| row.text.clone()),
            shares_submitted_at: share.map(|row| row.at),
            name: trustee.name,
        }
    });

    Ok(Progress {
        poll: id.clone(),
        title: poll.title_with_scope(),
        phase: poll.phase(),
        row: count::find(ctx.conn, id)?,
        threshold,
        trustees: trustees.collect(),
    })
}

#[derive(Debug)]
pub struct CertifiedResult {
    pub poll: Poll,
    pub counted_at: Timestamp,
    /// The signed certificate with exact areas.
    pub certificate: String,
    /// The content of the record's `certificate.jws`.
    pub public_certificate: String,
    /// What the exact certificate states, but with a result code in `supersedes`. Its signature has
    /// been verified.
    pub result: SignedResult,
    /// The result code, which is the SHA-256 of `public_certificate`.
    pub digest: Digest,
    /// The current result code, if that is a different one.
    pub superseded_by: Option<Digest>,
    /// SHA-256 of the record that the public gets, in hexadecimal.
    pub record: String,
    pub objection_deadline: Option<Timestamp>,
    /// The number of unanswered objections of all kinds.
    pub objections_unanswered: u32,
}

impl CertifiedResult {
    /// Returns the result in head counts, or `None` if the public gets the full edition.
    pub fn public_decision(&self, ctx: &mut Context<'_>) -> Result<Option<PublicDecision>> {
        if public_edition(ctx, &self.poll)? == Edition::Full {
            return Ok(None);
        }

        let stated = PublicCertificate::read(&self.public_certificate);
        Ok(Some(stated.or_corrupt("results.public_certificate")?.decision))
    }
}

/// Returns the current result of a public poll. Fails with [`Refusal::NotCounted`] if there is no
/// result yet.
pub fn certified_result(ctx: &mut Context<'_>, id: &PollId) -> Result<CertifiedResult> {
    load_result(ctx, id, Version::Current)
}

/// Like [`certified_result`], but can also return the result as it was before any correction.
pub fn load_result(
    ctx: &mut Context<'_>,
    id: &PollId,
    version: Version,
) -> Result<CertifiedResult> {
    let (poll, _) = polls::load_public(ctx, id)?;
    let outcome = count::outcome(ctx.conn, id)?.ok_or(Refusal::NotCounted)?;
    let current_digest = polls::result_code(&outcome);
    let (certificate, public, record) = match version {
        Version::Current => {
            let record = outcome.corrected_record.unwrap_or(outcome.record);
            (outcome.certificate, outcome.public_certificate, record)
        }
        Version::Original => {
            (read_original_certificate(&outcome)?, outcome.public_original, outcome.record)
        }
    };

    let opening = opening::find_opening(ctx, id)?.or_inconsistent(id, "has no opening")?;
    let key = &opening.keys.certificate;
    jws::open::<Value>(Purpose::Certificate, key, certificate.as_bytes()).or_internal(UNSIGNED)?;

    let mut result = SignedResult::parse(&certificate)?;
    if let Some(public) = &public {
        let stated = PublicCertificate::open(public.as_bytes(), key).or_internal(UNSIGNED)?;
        result.supersedes = stated.correction.map(|correction| correction.supersedes);
    }

    let public_certificate = public.unwrap_or_else(|| certificate.clone());
    let digest = Digest::of(public_certificate.as_bytes());
    let objection_deadline = polls::objection_deadline(&poll);
    let objections_unanswered = polls::count_open_objections(ctx, &poll)?;
    Ok(CertifiedResult {
        poll,
        counted_at: outcome.counted_at,
        public_certificate,
        certificate,
        result,
        digest,
        superseded_by: (digest != current_digest).then_some(current_digest),
        record,
        objection_deadline,
        objections_unanswered,
    })
}
