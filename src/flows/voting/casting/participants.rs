//! 参加名单: the public list of who took part, by room. It is shown from the publication of the result until the result is final.
//!
//! Somebody who generates the credentials or receives paper ballots could vote in the name of owners who do not vote. These
//! owners would then find themselves on this list (protocol.md Part I section 16). The list shows neither the choices nor who
//! voted on paper. If only a few voted on paper, the paper totals would reveal their choices.

use std::collections::HashSet;
use std::sync::Arc;

use crate::assembly::course::Phase;
use crate::election::roll::MaskedRoll;
use crate::election::weight::Weight;
use crate::flows::owners::masked_lists::{self, MaskedList};
use crate::flows::owners::rolls;
use crate::flows::voting::casting::turnout::{self, voted_credentials};
use crate::flows::voting::polls::{self, Poll};
use crate::flows::{Context, Fault, Refusal, Result};
use crate::store::Millis;
use crate::store::voting::{log, voter};

pub(crate) struct Participants {
    /// When the result was published.
    pub(crate) published_at: Millis,
    /// When the result automatically becomes final and the list stops being public.
    pub(crate) public_until: Option<Millis>,
    /// The number of participants and their total area, as on the certificate.
    pub(crate) turnout: Weight,
    /// The participants, numbered and masked as on the public roll.
    pub(crate) list: Arc<MaskedList>,
}

/// Returns the participation list. Fails with [`Refusal::NotPublished`] before the result is published, and with
/// [`Refusal::ParticipantsTakenDown`] once the result is final.
pub(crate) fn load_participation_list(ctx: &mut Context<'_>, id: &str) -> Result<Participants> {
    let (poll, _) = polls::load_public(ctx, id)?;
    match (poll.phase(), poll.course.result()) {
        (Phase::Published, Some(result)) => {
            let log_row = log::by_poll(ctx.conn, id)?.ok_or(Fault::Impossible("a counted poll without a log"))?;
            // The list is derived from the log, so the log's size serves as cache key.
            let cache_key = format!("participants {id} {}", log_row.size);
            let list = masked_lists::get_list(ctx, &cache_key, |ctx| load_participants(ctx, &poll))?;
            let until = polls::objection_deadline(&poll);
            let took_part = turnout::total(ctx, id)?.took_part;
            Ok(Participants { published_at: result.at, public_until: until, turnout: took_part, list })
        }
        (Phase::Final | Phase::Filed, _) => Err(Refusal::ParticipantsTakenDown.into()),
        _ => Err(Refusal::NotPublished.into()),
    }
}

/// The numbers of the voters who took part.
pub(in crate::flows) fn participant_numbers(ctx: &mut Context<'_>, id: &str) -> Result<HashSet<i64>> {
    let used_credentials = voted_credentials(ctx, id)?;
    let credentials = voter::credentials(ctx.conn, id)?.into_iter();
    Ok(credentials.filter(|(point, _)| used_credentials.contains(point)).map(|(_, number)| number).collect())
}

fn load_participants(ctx: &mut Context<'_>, poll: &Poll) -> Result<MaskedRoll> {
    let (community, id) = (&poll.row.community_id, &poll.row.id);
    let list = voter::find_voter_list(ctx.conn, id)?.ok_or(Fault::Impossible("a counted poll without voters"))?;
    let numbers = participant_numbers(ctx, id)?;
    let mut roll = rolls::open_part(ctx, community, &list.roll_version_id, &poll.extent)?.masked;
    roll.voters.retain(|voter| numbers.contains(&i64::from(voter.number)));
    Ok(roll)
}
