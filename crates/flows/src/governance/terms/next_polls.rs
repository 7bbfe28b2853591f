//! Drafts the polls that change a committee: a recall (罢免), a by-election (补选) and the election
//! of the next committee (换届).

use yepiao_assembly::convener::Convener;
use yepiao_assembly::meaning::{ItemMeaning, PollMeaning};
use yepiao_assembly::petition::PetitionKind;
use yepiao_assembly::term::Office;
use yepiao_election::outcome::Subject;
use yepiao_election::package::{AgendaMatter, Annex, Scope};
use yepiao_election::rules::{RuleSet, widen_rules};
use yepiao_store::governance::duty_tick::DutyHolder;
use yepiao_store::governance::petition;
use yepiao_store::voting::poll;

use crate::Faults;
use crate::accounts::committee::{PollPurpose, StoredTerm, list_running_polls, load_law_and_today};
use crate::accounts::community_rules;
use crate::accounts::prelude::*;
use crate::governance::duties;
use crate::voting::convening::polls::{self, LockedPoll, NewItem, Poll, PollContent, VotingMethod};
use crate::voting::results::next_vote;

/// The recall of one member.
pub struct Recall {
    pub member: String,
    /// The grounds for the recall. If empty, the draft gets a placeholder.
    pub grounds: String,
    /// The member's defence, and other documents.
    pub annexes: Vec<Annex>,
}

pub enum CommitteePollRequest {
    Recall(Vec<Recall>),
    ByElection,
    Renewal,
}

/// Creates the poll's draft, copying the settings of the community's latest poll if there is one.
pub fn create_poll_draft(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &StoredTerm,
    poll_request: CommitteePollRequest,
    method: VotingMethod,
) -> Result<LockedPoll> {
    let community = communities::get(ctx, access)?;
    let (law, today) = load_law_and_today(ctx, &community.id)?;
    if stored_term.term.has_ended(today) && !matches!(poll_request, CommitteePollRequest::Renewal) {
        return Err(Refusal::TermEnded.into());
    }

    let running_polls = list_running_polls(ctx, stored_term)?;
    let last_poll = find_last_poll(ctx, &community.id)?;
    let is_already_running = running_polls.iter().any(|poll| match &poll_request {
        CommitteePollRequest::Recall(recalls) => {
            recalls.iter().any(|recall| poll.bound.contains(&recall.member))
        }
        CommitteePollRequest::ByElection => poll.purpose == PollPurpose::ByElection,
        CommitteePollRequest::Renewal => poll.purpose == PollPurpose::Renewal,
    });
    if is_already_running {
        return Err(Refusal::TermPollRuns.into());
    }

    // The residents' committee convenes the poll if the owners' committee has too few members, or
    // if its chair is to be recalled.
    let choose_convener = |has_conflict_of_interest: bool| {
        if has_conflict_of_interest || stored_term.term.lacks_members(law) {
            Convener::ResidentsCommittee
        } else {
            Convener::OwnersCommittee
        }
    };

    let is_recall = matches!(poll_request, CommitteePollRequest::Recall(_));
    let mut meanings = Vec::new();
    let (subject, convener, items) = match poll_request {
        CommitteePollRequest::Recall(recalls) => {
            let is_director = |recall: &Recall| {
                stored_term
                    .term
                    .find_member(&recall.member)
                    .is_some_and(|member| member.office == Office::Director)
            };
            let convener = choose_convener(recalls.iter().any(is_director));
            meanings.extend(recalls.iter().map(|recall| ItemMeaning {
                recalled_member: Some(recall.member.clone()),
                ..ItemMeaning::default()
            }));
            ("罢免业主委员会委员", convener, build_recalls(stored_term, recalls)?)
        }
        CommitteePollRequest::ByElection => {
            let seats = Some(stored_term.term.count_vacancies())
                .filter(|count| *count > 0)
                .ok_or(Refusal::NoVacancy)?;
            let text = format!(
                "当选委员的任期到本届任期届满（{}）为止。",
                yepiao_assembly::notice::draft::spoken(stored_term.term.ends_on())
            );
            let title = "补选业主委员会委员".to_owned();
            let seats = u16::try_from(seats)?;
            let item =
                NewItem::Committee { title, text, scope: Scope::Vacancies, seats, alternates: 0 };
            ("补选业主委员会委员", choose_convener(false), vec![item])
        }
        CommitteePollRequest::Renewal => {
            let last_rules = last_poll.as_ref().map(|last_poll| last_poll.row.rules.as_str());
            let rules = community_rules::load_starting_rules(ctx, &community, last_rules)?.text;
            let rules = RuleSet::parse(widen_rules(&rules).as_bytes())
                .map_err(Faults)
                .or_internal("an estate's rules that cannot be read")?;
            (
                "业主委员会换届选举",
                Convener::RenewalGroup,
                vec![build_next_committee_election(stored_term, &rules)],
            )
        }
    };

    let year = polls::propose_voting_year(ctx, &community, !is_recall)?;
    let title = format!("{}{year}年{subject}", community.name);
    let (title, title_number) = polls::find_free_title(ctx, &community.id, &title, Some(1))?;
    let content = PollContent {
        convener: Some(convener),
        title,
        meaning: PollMeaning {
            is_first_meeting: Some(false),
            title_number,
            is_paper_only: method.is_paper_only,
            ballot: method.ballot,
            items: meanings,
            ..PollMeaning::default()
        },
        text: String::new(),
        items,
        scope: Vec::new(),
        annexes: Vec::new(),
        petition: if is_recall { find_recall_petition(ctx, &community)? } else { None },
    };

    match last_poll {
        Some(last_poll) => next_vote::begin(ctx, access, &last_poll, content),
        None => polls::create(ctx, access, content, None),
    }
}

/// Returns the id of the recall petition that the committee must answer first.
fn find_recall_petition(
    ctx: &mut Context<'_>,
    community: &Community,
) -> Result<Option<NamedListId>> {
    let handed_in = petition::list_handed_in(ctx.conn, &community.id)?;
    let is_recall = |id: &NamedListId| {
        handed_in.iter().any(|row| row.id == *id && row.kind == PetitionKind::Recall)
    };
    let open_duties = duties::list_duties_of(ctx, DutyHolder::Committee, community, Vec::new())?;
    Ok(open_duties.into_iter().map(|open_duty| NamedListId::new(open_duty.subject)).find(is_recall))
}

/// The newest poll that was public and not cancelled.
fn find_last_poll(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Option<Poll>> {
    let rows = poll::page(ctx.conn, community, true, TimeCursor::START, i64::MAX)?;
    rows.into_iter()
        .rfind(|row| row.state != Phase::Cancelled)
        .map(|row| Poll::read(ctx, row))
        .transpose()
}

fn build_recalls(stored_term: &StoredTerm, recalls: Vec<Recall>) -> Result<Vec<NewItem>> {
    if recalls.is_empty() {
        return Err(Refusal::Field { field: "recalls", reason: FieldError::Empty }.into());
    }

    let to_item = |Recall { member, grounds, annexes }| {
        let member = stored_term
            .term
            .sitting()
            .find(|sitting| sitting.id == member)
            .ok_or(Refusal::NotSitting)?;
        let text = if fields::is_blank(&grounds) {
            "【请填写：罢免的理由】".to_owned()
        } else {
            grounds
        };
        let matter = AgendaMatter {
            subject: Subject::Committee,
            title: member.recall_title(),
            text,
            amount: None,
            annexes,
        };
        Ok(NewItem::Matter(matter))
    };

    recalls.into_iter().map(to_item).collect()
}

/// Builds the election of the next committee.
///
/// The number of seats is based on the current committee. It is adjusted to an odd number within
/// the allowed range, because a manually entered committee may not follow the rules.
fn build_next_committee_election(stored_term: &StoredTerm, rules: &RuleSet) -> NewItem {
    let bounds = rules.rules().seats.value;
    let seats = stored_term.term.seats() | 1;
    let seats =
        if seats == bounds.small_seats { seats } else { seats.max(bounds.min).min(bounds.max) };
    let most_alternates = rules.rules().alternates.value.most(seats.into());
    let alternates = u16::try_from(most_alternates).unwrap_or(0).min(seats.div_euclid(2));
    NewItem::Committee {
        title: "选举新一届业主委员会委员".to_owned(),
        text: String::new(),
        scope: Scope::Whole,
        seats,
        alternates,
    }
}
