//! Shows when and how a flat's ballots were cast, for a supervisor who is investigating an
//! objection.
//!
//! No one else can see this, because the totals of a rarely used channel can reveal how its users
//! voted.

use yepiao_election::channels::line::{Channel, minute};
use yepiao_election::roll::MaskedVoter;
use yepiao_election::rules::Identification;
use yepiao_store::voting::{ballot, log as logs, paper, voter};

use crate::voting::balloting::casting::participants;
use crate::voting::convening::log;
use crate::voting::convening::log::attestation::Attestation;
use crate::voting::convening::prelude::*;

/// One of the flat's voters, with every ballot logged in their name.
pub struct VoterCasts {
    pub voter: MaskedVoter,
    /// The voter's ballots, oldest first.
    pub casts: Vec<Cast>,
    /// The signed proof of participation, if the result is published and the voter's ballot
    /// counted.
    pub extract: Option<String>,
}

pub struct Cast {
    /// When the ballot was logged, to the minute. For a paper ballot, this is when the tellers
    /// entered the envelope.
    pub at: Timestamp,
    pub channel: Channel,
    pub level: Identification,
    pub witnesses: Vec<String>,
    /// Whether the ballot still counts, meaning that it has not been voided or replaced.
    pub is_counted: bool,
}

/// Loads a flat's voters and their ballots. The address need not be normalised. Voting must have
/// started, and the caller must log the access.
pub(crate) fn load_by_flat(
    ctx: &mut Context<'_>,
    poll: &Poll,
    flat: &UnitAddress,
) -> Result<Vec<VoterCasts>> {
    let list = voter::get_voter_list(ctx.conn, &poll.row.id)?;
    let voters =
        polls::load_voter_list(ctx, poll, &list.roll_version_id)?.page(Some(flat), 0, usize::MAX);

    let mut found = Vec::new();
    for voter in voters {
        let casts = load_casts(ctx, &poll.row.id, i64::from(voter.number))?;
        let extract = if casts.iter().any(|cast| cast.is_counted) {
            participants::sign_extract(ctx, poll, &voter)?
        } else {
            None
        };
        found.push(VoterCasts { voter, casts, extract });
    }
    Ok(found)
}

fn load_casts(ctx: &mut Context<'_>, poll: &PollId, number: i64) -> Result<Vec<Cast>> {
    let Some(credential) = voter::by_number(ctx.conn, poll, number)?.and_then(|row| row.point)
    else {
        return Ok(Vec::new());
    };

    // A paper ballot in the log takes precedence over any electronic ballot.
    let counted_index = logs::participation(ctx.conn, poll, &credential)?
        .and_then(|row| row.paper_idx.or(row.ballot_idx));

    let mut entries = Vec::new();
    for row in ballot::list_cast_methods_by_credential(ctx.conn, poll, &credential)? {
        let attestation = Attestation::parse(&row.attested_by)?;
        entries.push((row.idx, row.channel, attestation.to_level(row.level), attestation.names));
    }
    for row in paper::list_by_voter(ctx.conn, poll, number)? {
        let Some(index) = row.log_idx else { continue };
        let witnesses = row.attested_by.into_iter().collect();
        entries.push((index, Channel::Paper, Identification::Witness, witnesses));
    }
    entries.sort_by_key(|(index, ..)| *index);

    let mut casts = Vec::new();
    for (index, channel, level, witnesses) in entries {
        let at = Timestamp::try_from(minute(log::leaf(ctx, poll, index)?.time))?;
        let is_counted = counted_index == Some(index);
        casts.push(Cast { at, channel, level, witnesses, is_counted });
    }
    Ok(casts)
}
