//! Checks a poll against the committee's current term. The checks cover recalls, conflicts of
//! interest, the convener and the ban on major proposals during a renewal.

use yepiao_assembly::convener::Convener;
use yepiao_assembly::nomination::conflict::Conflict;
use yepiao_election::outcome::Subject;
use yepiao_election::package::{AgendaItem, PackageProblem};

use crate::Permission;
use crate::accounts::committee::{
    self, PollPurpose, find_current, list_recalls, list_running_polls, load_law_and_today,
};
use crate::voting::convening::nominations;
use crate::voting::convening::prelude::*;

/// Maximum length of a public reason, in characters.
const MAX_REASON_LEN: usize = 1_000;

/// Links each recall item to the member it concerns. Rejects any proposal about the committee other
/// than the recall of a single sitting member.
pub(super) fn link_recalls(ctx: &mut Context<'_>, poll: &mut Poll) -> Result<()> {
    let recalls = list_recalls(&poll.items, &poll.meaning);
    let Some(first) = recalls.first().map(|recall| recall.position) else { return Ok(()) };
    let problem = PackageProblem::CommitteeAsMatter;
    let Some(stored_term) = find_current(ctx, &poll.row.community_id)? else {
        let pointer = format!("/items/{first}/subject");
        return Err(Error::field(pointer, problem.code(), problem.words()));
    };

    let mut links: Vec<(usize, &str)> = Vec::new();
    for recall in recalls {
        let index = recall.position;
        let member = recall
            .find_sitting(&stored_term.term)
            .filter(|member| links.iter().all(|(_, id)| *id != member.id));
        let Some(member) = member else {
            let messages = [
                "罢免要对一位在任委员单列一项，标题是“是否罢免某某的业主委员会委员职务”；已经离任的，请删去这一项。选举业委会要用选举事项",
                "Each recall must be a separate item about one sitting member, titled “是否罢免…的业主委员会委员职务”. Remove it if the member has left. An election needs an item of its own",
            ];
            return Err(Error::field(format!("/items/{index}/subject"), problem.code(), messages));
        };
        links.push((index, &member.id));
    }

    for (index, id) in links {
        if let Some(meaning) = poll.meaning.items.get_mut(index) {
            meaning.recalled_member = Some(id.to_owned());
        }
    }
    Ok(())
}

/// Refuses an account if this poll proposes to recall its owner.
pub(super) fn check_not_recalled(
    ctx: &mut Context<'_>,
    poll: &Poll,
    account: &AccountId,
) -> Result<()> {
    let recalls = list_recalls(&poll.items, &poll.meaning);
    if recalls.is_empty() {
        return Ok(());
    }

    let Some(stored_term) = find_current(ctx, &poll.row.community_id)? else { return Ok(()) };
    let members = &stored_term.term.members;
    let linked =
        members.iter().filter(|member| member.account.as_deref() == Some(account.as_str()));
    let mut own_seats =
        linked.chain(committee::guards::list_own_seats(ctx, &stored_term, account)?);
    let faces_recall = own_seats
        .any(|member| recalls.iter().any(|recall| recall.is_about(&stored_term.term, member)));
    if faces_recall && !poll.has_ended() { Err(Refusal::OwnRecall.into()) } else { Ok(()) }
}

/// Whether the poll is a draft recall whose restrictions on this account's member have expired.
fn has_lapsed_for(ctx: &mut Context<'_>, poll: &Poll, account: &AccountId) -> Result<bool> {
    if poll.row.public_since.is_some() || list_recalls(&poll.items, &poll.meaning).is_empty() {
        return Ok(false);
    }

    let Some(stored_term) = find_current(ctx, &poll.row.community_id)? else { return Ok(false) };
    let seats = committee::guards::list_own_seats(ctx, &stored_term, account)?;
    let is_unrestricted = |bound: &[String]| {
        !seats.is_empty() && seats.iter().all(|member| !bound.contains(&member.id))
    };
    Ok(list_running_polls(ctx, &stored_term)?
        .iter()
        .any(|other| other.id == poll.row.id && is_unrestricted(&other.bound)))
}

/// Refuses a caller who faces recall in this poll, or a candidate who is trying to run the
/// election.
///
/// Once a draft recall's restrictions have expired, the member can access it in order to cancel it.
/// They still cannot edit or publish it.
pub(super) fn check_impartial(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<()> {
    let account = &access.caller().account;
    // `Insight` hides participation from the list of homes and the turnout.
    let only_views = matches!(
        access.permission(),
        Permission::See | Permission::SeeTurnout | Permission::SeeUnits
    );
    if !only_views && !has_lapsed_for(ctx, poll, account)? {
        check_not_recalled(ctx, poll, account)?;
    }

    let runs_poll = matches!(
        access.permission(),
        Permission::Conduct | Permission::Prepare | Permission::AnswerObjections
    );
    if runs_poll && poll.election().is_some() && !poll.has_ended() {
        if nominations::is_nominee(ctx, poll, account)? {
            return Err(Refusal::Stands(Conflict::CandidateInGroup).into());
        }
        nominations::NomineeNames::load(ctx, poll)?.check(ctx, poll, account)?;
    }
    Ok(())
}

/// Refuses to publish or announce a poll that the caller may not convene.
pub(super) fn check_convener(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<()> {
    check_not_recalled(ctx, poll, &access.caller().account)?;

    // A renewal often includes revising the community's rules, and a re-vote merely completes an
    // election.
    let belongs_to_renewal = |item: &AgendaItem| {
        matches!(
            item.subject(),
            Subject::Committee | Subject::RulesOfProcedure | Subject::ManagementRules
        )
    };
    let is_renewal = PollPurpose::of_election(&poll.items) == Some(PollPurpose::Renewal)
        && poll.items.iter().all(belongs_to_renewal);
    if is_renewal || poll.revote_of().is_some() {
        committee::check_may_convene_election(ctx, access, poll.origin.convener)
    } else {
        let is_community_wide = committee::is_community_wide(&poll.scope);
        committee::check_may_convene(ctx, access, poll.origin.convener, is_community_wide)
    }
}

/// Some local laws forbid votes on major matters while the next committee is being elected (换届).
/// The outgoing committee or the renewal group must then give a public reason. Returns that reason
/// in its published form.
pub(super) fn check_renewal_pause(
    ctx: &mut Context<'_>,
    poll: &Poll,
    reason: Option<&str>,
) -> Result<Option<String>> {
    let is_outgoing_side =
        matches!(poll.origin.convener, Convener::OwnersCommittee | Convener::RenewalGroup);
    if !is_outgoing_side || poll.items.iter().all(|item| item.subject() == Subject::Committee) {
        return Ok(None);
    }

    let (law, today) = load_law_and_today(ctx, &poll.row.community_id)?;
    let Some(stored_term) =
        find_current(ctx, &poll.row.community_id)?.filter(|_| law.renewal_pause.value)
    else {
        return Ok(None);
    };
    let is_electing = list_running_polls(ctx, &stored_term)?
        .iter()
        .any(|other| other.is_public && other.purpose == PollPurpose::Renewal);
    if !is_electing && !stored_term.term.is_renewal_due(law, today) {
        return Ok(None);
    }

    let Some(reason) = reason else {
        let source = &law.renewal_pause.source;
        let messages = [
            format!(
                "业委会换届期间，不应召开会议表决物业公司等重大事项（{source}）。确实不能等的，要写明理由，理由会公开。"
            ),
            format!(
                "No major matter should be voted on during the committee's renewal ({source}). If it cannot wait, give a reason, which becomes public."
            ),
        ];
        return Err(Error::field("/override_reasons/renewal", "reason_missing", messages));
    };
    Ok(Some(format!(
        "换届期间表决重大事项：{}",
        fields::text("override_reasons/renewal", reason, MAX_REASON_LEN)?
    )))
}
