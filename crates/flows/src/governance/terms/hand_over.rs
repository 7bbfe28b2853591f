//! Identifies the parties to a handover (交接), for the form that both sign and for outgoing staff.

use yepiao_assembly::convener::Convener;
use yepiao_store::accounts::{account, audit, community, membership};

use crate::accounts::access::Caller;
use crate::accounts::committee::{self, StoredTerm};
use crate::voting::convening::prelude::*;

/// Maximum number of communities to search. Only operators and office staff work in more, and they
/// keep access to the staff console after a handover.
const MAX_COMMUNITIES: usize = 20;

/// The two sides of a hand-over. A name is missing if the service does not know it.
pub struct HandOverParties {
    pub giving_body: &'static str,
    pub givers: Vec<String>,
    pub taking_body: &'static str,
    pub taker: Option<String>,
    /// The day on which the roles ended, if they have.
    pub day: Option<Date>,
}

/// A hand-over that ended the caller's role.
pub struct OwnHandOver {
    pub community: Community,
    pub day: Date,
    /// The name of the chair who took over.
    pub taker: String,
}

fn list_names<'a>(
    ctx: &mut Context<'_>,
    accounts: impl IntoIterator<Item = &'a String>,
) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for id in accounts {
        names.extend(account::by_id(ctx.conn, &AccountId::new(id))?.map(|row| row.name));
    }
    Ok(names)
}

fn find_predecessor_name(ctx: &mut Context<'_>, stored_term: &StoredTerm) -> Result<&'static str> {
    const EARLIER_COMMITTEE: &str = "上一届业主委员会";
    if stored_term.number > 1 {
        return Ok(EARLIER_COMMITTEE);
    }
    let Some(poll) = &stored_term.term.poll else {
        return Ok("筹备组或上一届业主委员会");
    };
    let convener = polls::load_as_system(ctx, &PollId::new(poll))?.origin.convener;
    Ok(if convener == Convener::OwnersCommittee { EARLIER_COMMITTEE } else { convener.name() })
}

/// Loads the parties to a handover. The committee takes over during its term, and the caretaker
/// afterwards.
pub fn load_hand_over_parties(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
) -> Result<HandOverParties> {
    let term = &stored_term.term;
    let (_, today) = committee::load_law_and_today(ctx, &stored_term.community)?;
    let has_ended = term.has_ended(today);
    let done = term.hand_overs.iter().find(|hand_over| term.has_ended(hand_over.day) == has_ended);

    let givers = match done {
        Some(hand_over) => list_names(ctx, &hand_over.givers)?,
        None => committee::list_leaving_staff(ctx, stored_term)?
            .unwrap_or_default()
            .into_iter()
            .map(|row| row.name)
            .collect(),
    };

    let (giving_body, taking_body, expected_taker) = if has_ended {
        let caretaker = term.caretaker.as_ref().and_then(|caretaker| caretaker.account.as_ref());
        ("业主委员会", "临时负责人", list_names(ctx, caretaker)?.pop())
    } else {
        (
            find_predecessor_name(ctx, stored_term)?,
            "本届业主委员会",
            term.director().map(|director| director.name.clone()),
        )
    };
    let taker = match done {
        Some(hand_over) => {
            find_successor_name(ctx, stored_term, &AccountId::new(&hand_over.taker))?
        }
        None => expected_taker,
    };

    Ok(HandOverParties {
        giving_body,
        givers,
        taking_body,
        taker,
        day: done.map(|hand_over| hand_over.day),
    })
}

/// Returns the successor's name, preferring the committee's member list because account names can
/// be chosen freely.
fn find_successor_name(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    taker: &AccountId,
) -> Result<Option<String>> {
    match stored_term.term.members.iter().find(|member| member.account.as_deref() == Some(taker)) {
        Some(member) => Ok(Some(member.name.clone())),
        None => Ok(account::by_id(ctx.conn, taker)?.map(|row| row.name)),
    }
}

/// Lists the communities in which the caller no longer has a role.
pub fn list_former_communities(ctx: &mut Context<'_>, caller: &Caller) -> Result<Vec<CommunityId>> {
    let memberships = membership::list_by_account(ctx.conn, &caller.account)?;
    // Joining a community adds an entry to its audit log.
    let chains = audit::chains_by_account(ctx.conn, &caller.account)?;
    let mut community_ids: Vec<CommunityId> = chains.into_iter().map(CommunityId::new).collect();
    community_ids.retain(|id| memberships.iter().all(|held| held.community_id != *id));
    community_ids.sort();
    community_ids.truncate(MAX_COMMUNITIES);
    Ok(community_ids)
}

/// Lists those of the communities whose committee's election is annulled.
pub fn list_annulled(ctx: &mut Context<'_>, communities: &[CommunityId]) -> Result<Vec<Community>> {
    let mut found = Vec::new();
    for id in communities {
        if committee::find_current(ctx, id)?.is_some_and(|stored| stored.term.is_annulled()) {
            found.extend(community::by_id(ctx.conn, id)?);
        }
    }
    Ok(found)
}

/// The caller's last hand-over in each of these communities.
pub fn list_own_hand_overs(
    ctx: &mut Context<'_>,
    caller: &Caller,
    communities: &[CommunityId],
) -> Result<Vec<OwnHandOver>> {
    let mut found = Vec::new();
    for id in communities {
        let terms = committee::list_terms(ctx, id, i64::MAX, 2)?;
        let newest = terms.iter().find_map(|stored_term| {
            let own = stored_term.term.hand_overs.iter().rfind(|hand_over| {
                hand_over.givers.iter().any(|giver| giver == caller.account.as_str())
            })?;
            Some((stored_term, own))
        });
        if let Some((stored_term, hand_over)) = newest
            && let Some(community) = community::by_id(ctx.conn, id)?
            && let Some(taker) =
                find_successor_name(ctx, stored_term, &AccountId::new(&hand_over.taker))?
        {
            found.push(OwnHandOver { community, day: hand_over.day, taker });
        }
    }

    Ok(found)
}
