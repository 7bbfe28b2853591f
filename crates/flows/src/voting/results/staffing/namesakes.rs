//! Discloses the staff who worked on an election under a candidate's name, unless a colleague
//! confirmed before the count that they are somebody else. Verifiers let no later log entry clear a
//! doubt, so a later confirmation must not clear it on the result page either.

use yepiao_election::disclosure::Addendum;
use yepiao_election::package::AgendaItem;
use yepiao_store::accounts::audit;
use yepiao_store::voting::poll_staff;

use crate::voting::convening::nominations::{self, NomineeNames};
use crate::voting::convening::prelude::*;

/// The work that gives somebody a hand in the votes. A known candidate is refused all of it.
const HANDLING: [Action; 10] = [
    Action::SlipsPrinted,
    Action::OwnerChecked,
    Action::VoterAttested,
    Action::BallotVoided,
    Action::PapersIssued,
    Action::PaperHandedOver,
    Action::PaperReturned,
    Action::EnvelopeEntered,
    Action::BoxSealConfirmed,
    Action::PapersTallied,
];

pub(crate) fn list_addenda(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Addendum>> {
    let election = poll.items.iter().position(|item| matches!(item, AgendaItem::Committee(_)));
    let Some(item) = election else { return Ok(Vec::new()) };

    let nominees = NomineeNames::load(ctx, poll)?;
    let candidates = nominations::published_ids(ctx, poll)?;

    let mut namesakes = BTreeSet::new();
    for account in list_handlers(ctx, poll, &nominees)? {
        for nominee in nominees.list_unconfirmed(ctx, poll, &account)? {
            let position = candidates.iter().position(|id| *id == nominee.nomination);
            namesakes.extend(position.map(|candidate| (candidate, nominee.name.clone())));
        }
    }

    let to_addendum = |(candidate, name)| Addendum::StaffNamesake { name, item, candidate };
    Ok(namesakes.into_iter().map(to_addendum).collect())
}

/// Lists who may handle votes or has done so. Dismissing somebody does not remove them.
fn list_handlers(
    ctx: &mut Context<'_>,
    poll: &Poll,
    nominees: &NomineeNames,
) -> Result<BTreeSet<AccountId>> {
    let id = &poll.row.id;
    let actions = HANDLING.map(Action::as_str);
    let since = poll.meeting().notice_at;
    let actors = audit::list_actors(ctx.conn, &poll.row.community_id, &actions, id, since)?;

    let mut handlers = BTreeSet::from_iter(actors);
    for (appointment, _) in poll_staff::page(ctx.conn, id, StaffCursor::START, i64::MAX)? {
        if !nominees.bars(ctx, poll, &appointment.account_id)? {
            handlers.insert(appointment.account_id);
        }
    }
    Ok(handlers)
}
