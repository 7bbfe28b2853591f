//! Resumes the public logs after the database was restored from a backup.

use yepiao_election::log::note::Note;
use yepiao_flows::voting::balloting::opening::load_log_key;
use yepiao_flows::voting::convening::log::{self, RestoreVerdict};
use yepiao_store::voting::restoration;

use crate::http::problem;
use crate::prelude::*;
use crate::state::start_fault::StartFault;
use crate::state::transaction;

/// How long after its last restore a desktop keeps the replaced data, so that a wrong restore can
/// be undone and lost work can be examined.
pub const REPLACED_DATA_DAYS: i64 = 30;

impl Service {
    /// Whether it is time to erase data that a restore has replaced. The health checks report an
    /// unreadable database.
    pub fn has_expired_replaced_data(&self) -> bool {
        if !self.replaced_folders.iter().any(|folder| folder.exists()) {
            return false;
        }

        // A restore that a wrong clock dated in the future must not keep the data for years.
        let is_recent =
            |at: Timestamp| (self.now() - at).abs() < TimeDelta::days(REPLACED_DATA_DAYS);
        transaction::read(self, |ctx| Ok::<_, Error>(restoration::list_times(ctx.conn)?))
            .is_ok_and(|times| !times.iter().any(|(_, at)| is_recent(*at)))
    }

    /// Records the loss of log entries, if these checkpoints and receipts prove one. Refusals are
    /// ignored here, because [`Self::confirm_log`] reports them.
    pub fn record_proven_losses(&self, notes: &[Note]) -> Result<(), StartFault> {
        for note in notes {
            self.run_flow(|ctx| match log::record_proven_loss(ctx, note, load_log_key) {
                Err(Error::Refused(_)) => Ok(()),
                result => result,
            })?;
        }
        Ok(())
    }

    /// If a restore is unfinished, returns the time from which changes may have been lost.
    pub fn possible_loss_since(&self) -> Result<Option<Timestamp>, StartFault> {
        let latest = self.run_flow(|ctx| Ok(restoration::latest(ctx.conn)?))?;
        Ok(latest.filter(|row| row.cleared_at.is_none()).and_then(|row| row.kept_until))
    }

    /// Confirms one restored log against its latest signed checkpoint or receipt. Returns the
    /// poll's id and the verdict.
    pub fn confirm_log(
        &self,
        checkpoint: &Note,
        accept_loss: bool,
    ) -> Result<(PollId, RestoreVerdict), StartFault> {
        self.run_flow_with_message(|ctx| {
            log::confirm_restore(ctx, checkpoint, accept_loss, load_log_key)
        })
    }

    /// Resumes a restored log for which nobody has a checkpoint.
    pub fn resume_without_checkpoint(
        &self,
        poll: &PollId,
        accept_loss: bool,
    ) -> Result<Option<RestoreVerdict>, StartFault> {
        self.run_flow_with_message(|ctx| log::resume_without_checkpoint(ctx, poll, accept_loss))
    }

    /// Like [`Self::list_unconfirmed_logs`], but it never ends the restore.
    pub fn list_waiting_polls(&self) -> Result<Vec<PollId>, StartFault> {
        self.run_flow(|ctx| Ok(restoration::waiting_polls(ctx.conn)?))
    }

    /// Lists the polls whose restored log has not yet been confirmed with a checkpoint.
    pub fn list_unconfirmed_logs(&self) -> Result<Vec<PollId>, StartFault> {
        self.run_flow(log::waiting_polls)
    }

    /// Runs a flow for the command line, and turns a refusal into a readable message.
    fn run_flow_with_message<T>(
        &self,
        job: impl Fn(&mut Context<'_>) -> Result<T, Error>,
    ) -> Result<T, StartFault> {
        transaction::write(self, job).map_err(|error| match error {
            Error::Refused(refusal) => StartFault::Refused(problem::refusal_message(refusal)),
            error => error.into(),
        })
    }
}
