//! Finds staff who have a nominee's name. Without phone numbers, nothing else shows that they are
//! standing, so they count as that nominee until a colleague confirms that they are somebody else.
//!
//! Somebody whose phone number differs from the nominee's can work meanwhile. Staff enter their own
//! numbers, so the result still discloses a missing confirmation.

use yepiao_assembly::spelling::name;
use yepiao_store::accounts::event::EventKind;

use crate::accounts::history::History;
use crate::accounts::two_people::Person;
use crate::voting::convening::nominations::offices::{find_phone, is_active};
use crate::voting::convening::nominations::{StoredNomination, load_all};
use crate::voting::convening::prelude::*;

/// The nominations with which staff names are compared.
pub(crate) struct NomineeNames(Vec<NomineeName>);

pub(crate) struct NomineeName {
    pub(crate) nomination: NominationId,
    pub(crate) name: String,
    phone: Option<Zeroizing<String>>,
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
            let content = stored.content.as_ref()?;
            let name = content.nomination.form().name.clone();
            let nomination = stored.row.id.clone();
            Some(NomineeName { nomination, name, phone: content.phone.clone() })
        });
        Self(names.collect())
    }

    /// Lists the nominees with a name that the account has used in this poll, unless a colleague
    /// has confirmed that they are two people.
    pub(crate) fn list_unconfirmed(
        &self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        account: &AccountId,
    ) -> Result<Vec<&NomineeName>> {
        if self.0.is_empty() {
            return Ok(Vec::new());
        }

        let now = ctx.now;
        let history = History::load(ctx, account)?;
        let posted_name = poll.load_posted_name(ctx, &history, now)?;
        let mut names: Vec<&str> = history.list_names(poll.row.created_at).collect();
        names.push(&posted_name);

        let unconfirmed = self.0.iter().filter(|nominee| {
            names.iter().any(|own| name::is_same(own, &nominee.name))
                && history.find_about(EventKind::NamesakeConfirmed, &nominee.nomination).is_none()
        });
        Ok(unconfirmed.collect())
    }

    /// Whether neither a colleague nor a phone number tells the account apart from a nominee.
    pub(crate) fn bars(
        &self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        account: &AccountId,
    ) -> Result<bool> {
        let namesakes = self.list_unconfirmed(ctx, poll, account)?;
        if namesakes.is_empty() {
            return Ok(false);
        }

        let Some(own) = find_phone(ctx, account)? else { return Ok(true) };
        Ok(namesakes.iter().any(|nominee| nominee.phone.as_ref().is_none_or(|phone| *phone == own)))
    }

    /// Refuses an account that [`Self::bars`].
    pub(crate) fn check(
        &self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        account: &AccountId,
    ) -> Result<()> {
        if self.bars(ctx, poll, account)? { Err(Refusal::StaffNamesake.into()) } else { Ok(()) }
    }

    /// Whether a person could be one of the nominees, whatever their phone number. This is the test
    /// for decisions in which a nominee would be judging their own case.
    pub(crate) fn may_include(
        &self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        person: &Person,
    ) -> Result<bool> {
        for account in person.list_linked_accounts().chain([person.account()]) {
            if !self.list_unconfirmed(ctx, poll, account)?.is_empty() {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
