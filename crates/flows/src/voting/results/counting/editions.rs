//! Decides which edition of a result the public gets, and signs the public documents.
//!
//! The service computes and stores exact figures. Every public document derives from an exact one.

use yepiao_crypto::ed25519::SigningKey;
use yepiao_election::certificate::public::{AreaCheck, PublicDecision};
use yepiao_election::channels::public_turnout::PublicTurnout;
use yepiao_election::record::{Edition, PublishError, Publisher, RecordFormat};
use yepiao_store::voting::log as logs;

use crate::voting::convening::log::{self, Purpose};
use crate::voting::convening::prelude::*;
use crate::voting::results::counting::list_effective_strikes;
use crate::voting::results::counting::source::RecordSource;
use crate::write_error;

impl From<PublishError> for Error {
    fn from(error: PublishError) -> Self {
        write_error(error)
    }
}

pub(crate) fn record_format(ctx: &mut Context<'_>, id: &PollId) -> Result<RecordFormat> {
    let is_older = logs::has_older_record(ctx.conn, id)?;
    Ok(if is_older { RecordFormat::Single } else { RecordFormat::TwoEditions })
}

/// Returns the edition that anybody may read. Signed ballots are not secret, and figures that an
/// earlier version has published stay public.
pub fn public_edition(ctx: &mut Context<'_>, poll: &Poll) -> Result<Edition> {
    let is_all_public =
        poll.has_signed_ballots() || record_format(ctx, &poll.row.id)? == RecordFormat::Single;
    Ok(if is_all_public { Edition::Full } else { Edition::Public })
}

/// Refuses a public request for any part of the full record, unless that record is public.
pub fn check_areas_are_public(ctx: &mut Context<'_>, id: &PollId) -> Result<()> {
    let (poll, _) = polls::load_public(ctx, id)?;
    match public_edition(ctx, &poll)? {
        Edition::Full => Ok(()),
        Edition::Public => Err(Refusal::FullRecordOnly.into()),
    }
}

/// Says for each item whether its head counts alone prove its outcome.
pub fn list_area_checks(
    ctx: &mut Context<'_>,
    poll: &Poll,
    decision: &PublicDecision,
) -> Result<Vec<AreaCheck>> {
    let agenda = polls::package(ctx, poll)?;
    let strikes = list_effective_strikes(ctx, poll)?;

    let checks = decision.area_checks(&agenda, poll.rules.rules(), &strikes);
    Ok(checks.or_internal("a public result that no areas can explain")?)
}

/// Returns the `turnout.json` of a poll whose log has closed. This reads the whole log.
pub(super) fn load_turnout(ctx: &mut Context<'_>, id: &PollId) -> Result<PublicTurnout> {
    let poll = polls::load_as_system(ctx, id)?;
    let size = logs::get(ctx.conn, id)?.size;
    let source = RecordSource::load(ctx, poll, size)?;

    let lines = source.lines(ctx)?;
    Ok(source.public_turnout(source.participation(&lines)?))
}

/// The keys that sign a poll's public documents.
pub(super) struct PublishingKeys {
    certificate: SigningKey,
    paper: SigningKey,
}

impl PublishingKeys {
    pub(super) fn load(ctx: &mut Context<'_>, id: &PollId) -> Result<Self> {
        Ok(Self {
            certificate: log::signing_key(ctx, id, Purpose::Certificate)?,
            paper: log::signing_key(ctx, id, Purpose::Paper)?,
        })
    }

    /// Returns `None` if the poll's record has no editions.
    pub(super) fn find(ctx: &mut Context<'_>, id: &PollId) -> Result<Option<Self>> {
        match record_format(ctx, id)? {
            RecordFormat::Single => Ok(None),
            RecordFormat::TwoEditions => Self::load(ctx, id).map(Some),
        }
    }

    pub(super) const fn publisher(&self) -> Publisher<'_> {
        Publisher::new(&self.certificate, &self.paper)
    }
}

/// Returns the digest by which the record names a signed tally sheet.
pub(crate) fn digest_sheet(ctx: &mut Context<'_>, id: &PollId, exact: &str) -> Result<Digest> {
    Ok(match PublishingKeys::find(ctx, id)? {
        Some(keys) => Digest::of(keys.publisher().sheet(exact)?.as_bytes()),
        None => Digest::of(exact.as_bytes()),
    })
}
