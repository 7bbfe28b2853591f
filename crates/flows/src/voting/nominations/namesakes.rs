//! Finds staff who have a nominee's name. Without phone numbers, nothing else shows that they are
//! standing, so they count as that nominee until a colleague confirms that they are somebody else.

use yepiao_assembly::spelling::name;
use yepiao_store::accounts::event::EventKind;
use yepiao_store::ids::{AccountId, NominationId};

use crate::accounts::history::History;
use crate::voting::nominations::offices::is_active;
use crate::voting::nominations::{StoredNomination, load_all};
use crate::voting::polls::Poll;
use crate::{Context, Refusal, Result};

/// The nominations with which staff names are compared.
pub(crate) struct NomineeNames(Vec<NomineeName>);

pub(crate) struct NomineeName {
    pub(crate) nomination: NominationId,
    pub(crate) name: String,
}

impl NomineeNames {
    /// Loads the active nominations. Unchecked forms are left out, because anybody can send one.
    pub(crate) fn load(ctx: &mut Context<'_>, poll: &Poll) -> Result<Self> {
        if poll.election().is_none() {
            return Ok(Self(Vec::new()));
        }
        Ok(Self::of(load_all(ctx, poll)?.iter().filter(|stored| is_active(stored))))
    }

    pub(super) fn of<'n>(nominations: impl IntoIterator<Item = &'n StoredNomination>) -> Self {
        let names = nominations.into_iter().filter_map(|stored| {
            let name = stored.content.as_ref()?.nomination.form().name.clone();
            Some(NomineeName { nomination: stored.row.id.clone(), name })
        });
        Self(names.collect())
    }

    /// Finds a nominee with a name that the account has used in this poll, unless a colleague has
    /// confirmed that they are two people.
    pub(crate) fn find_unconfirmed(
        &self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        account: &AccountId,
    ) -> Result<Option<&NomineeName>> {
        if self.0.is_empty() {
            return Ok(None);
        }

        let now = ctx.now;
        let history = History::load(ctx, account)?;
        let posted_name = poll.load_posted_name(ctx, &history, now)?;
        let mut names: Vec<&str> = history.list_names(poll.row.created_at).collect();
        names.push(&posted_name);

        Ok(self.0.iter().find(|nominee| {
            names.iter().any(|own| name::is_same(own, &nominee.name))
                && history.find_about(EventKind::NamesakeConfirmed, &nominee.nomination).is_none()
        }))
    }

    /// Refuses an account for which [`Self::find_unconfirmed`] finds a nominee.
    pub(crate) fn check(
        &self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        account: &AccountId,
    ) -> Result<()> {
        match self.find_unconfirmed(ctx, poll, account)? {
            Some(_) => Err(Refusal::StaffNamesake.into()),
            None => Ok(()),
        }
    }
}
