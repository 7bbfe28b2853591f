//! The public list of the flats that voted (参加名单). It is shown from when the result is published
//! until it becomes final.
//!
//! Somebody who generates the credentials or receives paper ballots could vote in the name of
//! owners who do not vote. These owners would then find themselves on this list (protocol.md Part I
//! section 16). The list shows neither the choices nor who voted on paper. If only a few voted on
//! paper, the paper totals would reveal their choices.

use std::sync::Arc;

use yepiao_election::extract::Extract;
use yepiao_election::log::note::NoteSigner;
use yepiao_election::roll::{MaskedRoll, MaskedVoter};
use yepiao_store::voting::{log, voter};

use crate::base::cache::Cached;
use crate::owners::masked_lists::{self, MaskedList};
use crate::voting::balloting::casting::turnout::{self, voted_credentials};
use crate::voting::balloting::late_owners;
use crate::voting::convening::log::{Purpose, check_may_sign, note_signer};
use crate::voting::convening::prelude::*;

pub struct Participants {
    /// When the result was published.
    pub published_at: Timestamp,
    /// When the result automatically becomes final and the list stops being public.
    pub public_until: Option<Timestamp>,
    /// The number of participants and their total area, as on the certificate.
    pub turnout: Weight,
    /// The participants, numbered and masked as on the public roll.
    pub list: Arc<MaskedList>,
}

/// Returns the participation list. Fails with [`Refusal::NotPublished`] before the result is
/// published, and with [`Refusal::ParticipantsTakenDown`] once the result is final.
pub fn load_participation_list(ctx: &mut Context<'_>, id: &PollId) -> Result<Participants> {
    let (poll, _) = polls::load_public(ctx, id)?;
    match (poll.phase(), poll.result_published_at()) {
        (Phase::Published, Some(published_at)) => {
            let log_row = log::get(ctx.conn, id)?;
            // The list is derived from the log, so the log's size serves as cache key.
            let cache_key = format!("participants {id} {}", log_row.size);
            let list =
                masked_lists::get_list(ctx, &cache_key, |ctx| load_participants(ctx, &poll))?;

            let until = polls::objection_deadline(&poll);
            let took_part = turnout::total(ctx, id)?.took_part;
            Ok(Participants { published_at, public_until: until, turnout: took_part, list })
        }
        (Phase::Final | Phase::Filed, _) => Err(Refusal::ParticipantsTakenDown.into()),
        _ => Err(Refusal::NotPublished.into()),
    }
}

/// Returns a voter's signed proof of participation (参加证明). It reveals no more than the
/// participation list and is public for the same period. Fails with [`Error::NotFound`] if the
/// voter is not on the list.
pub fn load_public_extract(ctx: &mut Context<'_>, id: &PollId, number: u32) -> Result<String> {
    let participants = load_participation_list(ctx, id)?;
    let next_voter = participants.list.page(None, number.saturating_sub(1), 1).pop();
    let voter = next_voter.filter(|voter| voter.number == number);
    let (poll, _) = polls::load_public(ctx, id)?;
    sign_extract(ctx, &poll, &voter.ok_or(Error::NotFound)?)?.ok_or(Error::NotFound)
}

/// Caches the poll's receipt key, so that public requests do not have to decrypt it.
struct ExtractSigner(NoteSigner);

impl Cached for ExtractSigner {
    fn size_in_bytes(&self) -> usize {
        size_of::<Self>()
    }
}

/// Signs a voter's proof of participation. Returns `None` if no result has been published.
pub(super) fn sign_extract(
    ctx: &mut Context<'_>,
    poll: &Poll,
    voter: &MaskedVoter,
) -> Result<Option<String>> {
    let Some(result) = poll.course.result().filter(|_| poll.phase() != Phase::Cancelled) else {
        return Ok(None);
    };

    let id = &poll.row.id;
    let cache = ctx.cache;
    check_may_sign(ctx, id)?;
    let signer = cache.get_or_load(&result.digest.to_string(), || {
        let log_row = log::get(ctx.conn, id)?;
        note_signer(ctx, id, &log_row.origin, Purpose::Receipt).map(ExtractSigner)
    })?;

    let extract = Extract {
        origin: signer.0.key().name().to_owned(),
        certificate: result.digest,
        voter: u64::from(voter.number),
        flats: voter
            .units
            .iter()
            .filter(|unit| unit.counts)
            .map(|unit| unit.address.to_string())
            .collect(),
    };
    Ok(Some(extract.sign(&signer.0).or_internal("an extract that cannot be signed")?.to_string()))
}

/// The numbers of the voters who took part.
pub(crate) fn participant_numbers(ctx: &mut Context<'_>, id: &PollId) -> Result<HashSet<i64>> {
    let used_credentials = voted_credentials(ctx, id)?;
    let credentials = voter::credentials(ctx.conn, id)?.into_iter();
    let used = credentials.filter(|(point, _)| used_credentials.contains(point));
    Ok(used.map(|(_, number)| number).collect())
}

fn load_participants(ctx: &mut Context<'_>, poll: &Poll) -> Result<MaskedRoll> {
    let community = &poll.row.community_id;
    let id = &poll.row.id;
    let list = voter::get_voter_list(ctx.conn, id)?;
    let numbers = participant_numbers(ctx, id)?;
    let stored = rolls::open_part(ctx, community, &list.roll_version_id, &poll.scope)?;

    let mut shown_names = late_owners::list_shown_names(ctx, poll, &stored.roll)?;
    let mut roll = stored.masked;
    for voter in &mut roll.voters {
        if let Some(name) = shown_names.remove(&voter.number) {
            voter.name = name;
        }
    }
    roll.voters.retain(|voter| numbers.contains(&i64::from(voter.number)));
    Ok(roll)
}
