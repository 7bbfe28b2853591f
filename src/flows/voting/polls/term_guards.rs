//! The checks that the committee's term adds to a poll: recalls, the convener, and the pause during a renewal.

use crate::assembly::convener::Convener;
use crate::assembly::term::Member;
use crate::election::outcome::Subject;
use crate::election::package::{AgendaItem, PackageProblem};
use crate::flows::accounts::committee::{
    PollPurpose, find_current, list_recalls, list_running_polls, load_law_and_today, require_current,
};
use crate::flows::base::fields;
use crate::flows::voting::polls::Poll;
use crate::flows::{Context, Error, Refusal, Result};

/// Maximum length of a public reason, in characters.
const MAX_REASON_LEN: usize = 1_000;

/// Refuses an agenda item about the committee, unless it is the recall of one current member.
pub(super) fn check_recall_matters(ctx: &mut Context<'_>, community: &str, items: &[AgendaItem]) -> Result<()> {
    let recalls = list_recalls(items);
    let Some((first, _)) = recalls.first() else { return Ok(()) };
    let problem = PackageProblem::CommitteeAsMatter;
    let Some(stored_term) = find_current(ctx, community)? else {
        return Err(Error::field(format!("/items/{first}/subject"), problem.code(), problem.words()));
    };
    let mut titles: Vec<String> = stored_term.term.sitting().map(Member::recall_title).collect();
    for (index, title) in recalls {
        let Some(position) = titles.iter().position(|known| known == title) else {
            let messages = [
                "罢免要对一位在任委员单列一项，标题是“是否罢免某某的业主委员会委员职务”；已经离任的，请删去这一项。选举业委会要用选举事项",
                "A recall is one matter for one sitting member, titled “是否罢免…的业主委员会委员职务”; remove it if the member has left. An election needs an item of its own",
            ];
            return Err(Error::field(format!("/items/{index}/subject"), problem.code(), messages));
        };
        titles.swap_remove(position);
    }
    Ok(())
}

/// Refuses an account if this poll proposes to recall its owner.
pub(super) fn check_not_recalled(ctx: &mut Context<'_>, poll: &Poll, account: &str) -> Result<()> {
    let recalls = list_recalls(&poll.items);
    if recalls.is_empty() {
        return Ok(());
    }
    let Some(stored_term) = find_current(ctx, &poll.row.community_id)? else { return Ok(()) };
    let mut own = stored_term.term.members.iter().filter(|member| member.account.as_deref() == Some(account));
    let is_concerned = own.any(|member| recalls.iter().any(|(_, title)| *title == member.recall_title()));
    if is_concerned && !poll.has_ended() { Err(Refusal::OwnRecall.into()) } else { Ok(()) }
}

/// Refuses a poll convened by a committee whose term has ended.
pub(super) fn check_convener(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    if poll.origin.convener != Convener::OwnersCommittee {
        return Ok(());
    }
    match require_current(ctx, &poll.row.community_id) {
        Ok(_) | Err(Error::Refused(Refusal::NoTerm)) => Ok(()),
        Err(error) => Err(error),
    }
}

/// Some local laws forbid votes on major matters while the next committee is being elected (换届). The outgoing committee or the
/// renewal group must then give a public reason. Returns that reason in its published form.
pub(super) fn check_renewal_pause(ctx: &mut Context<'_>, poll: &Poll, reason: Option<&str>) -> Result<Option<String>> {
    let is_outgoing_side = matches!(poll.origin.convener, Convener::OwnersCommittee | Convener::RenewalGroup);
    if !is_outgoing_side || poll.items.iter().all(|item| item.subject() == Subject::Committee) {
        return Ok(None);
    }
    let (law, today) = load_law_and_today(ctx, &poll.row.community_id)?;
    let Some(stored_term) = find_current(ctx, &poll.row.community_id)?.filter(|_| law.renewal_pause.value) else {
        return Ok(None);
    };
    let is_electing =
        list_running_polls(ctx, &stored_term)?.iter().any(|other| other.is_public && other.purpose == PollPurpose::Renewal);
    if !is_electing && !stored_term.term.is_renewal_due(law, today) {
        return Ok(None);
    }
    let Some(reason) = reason else {
        let source = &law.renewal_pause.source;
        let messages = [
            format!("业委会换届期间，不应召开会议表决物业公司等重大事项（{source}）。确实不能等的，要写明理由，理由会公开。"),
            format!(
                "No major matter should be voted on during the committee's renewal ({source}). If it cannot wait, give a reason, which becomes public."
            ),
        ];
        return Err(Error::field("/override_reasons/renewal", "reason_missing", messages));
    };
    Ok(Some(format!("换届期间表决重大事项：{}", fields::text("override_reasons/renewal", reason, MAX_REASON_LEN)?)))
}
