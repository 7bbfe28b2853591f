//! Begins the polls that change a committee: a recall (罢免), a by-election (补选) and the election of the next one (换届).

use crate::assembly::convener::Convener;
use crate::assembly::course::Phase;
use crate::assembly::term::Office;
use crate::election::outcome::Subject;
use crate::election::package::{AgendaMatter, Annex, Scope};
use crate::election::rules::RuleSet;
use crate::flows::committee::{StoredTerm, load_law_and_today};
use crate::flows::polls::{self, NewItem, Poll, PollContent};
use crate::flows::{
    CommunityAccess, Context, Faults, FieldFault, Refusal, Result, ResultExt as _, communities, estate_rules, fields, next_vote,
};
use crate::store::{Millis, poll};

/// The recall of one member.
pub(crate) struct Recall {
    pub(crate) member: String,
    /// Left as a gap to fill in if it is empty.
    pub(crate) grounds: String,
    /// The member's defence, and other documents.
    pub(crate) annexes: Vec<Annex>,
}

pub(crate) enum NextPoll {
    Recall(Vec<Recall>),
    ByElection,
    Renewal,
}

/// Creates the draft, with the arrangements of the estate's last poll if it has had one.
pub(crate) fn begin_poll(ctx: &mut Context<'_>, access: &CommunityAccess, stored: &StoredTerm, next: NextPoll) -> Result<Poll> {
    let community = communities::get(ctx, access)?;
    let (law, today) = load_law_and_today(ctx, &community.id)?;
    if stored.term.has_ended(today) && !matches!(next, NextPoll::Renewal) {
        return Err(Refusal::TermEnded.into());
    }
    let (running, last) = (list_running_polls(ctx, stored)?, find_last_poll(ctx, &community.id)?);
    let is_begun = running.iter().any(|poll| match &next {
        NextPoll::Recall(recalls) => recalls.iter().any(|recall| poll.recalled.contains(&recall.member)),
        NextPoll::ByElection => poll.purpose == PollPurpose::ByElection,
        NextPoll::Renewal => poll.purpose == PollPurpose::Renewal,
    });
    if is_begun {
        return Err(Refusal::TermPollRuns.into());
    }
    // A committee that cannot decide, or whose director is concerned, is no fit convener.
    let by_committee = |is_unfit: bool| {
        if is_unfit || stored.term.has_too_few(law) { Convener::ResidentsCommittee } else { Convener::OwnersCommittee }
    };
    let (subject, convener, items) = match next {
        NextPoll::Recall(recalls) => {
            let is_director =
                |recall: &Recall| stored.term.find_member(&recall.member).is_some_and(|member| member.office == Office::Director);
            let convener = by_committee(recalls.iter().any(is_director));
            ("罢免业主委员会委员", convener, build_recalls(stored, recalls)?)
        }
        NextPoll::ByElection => {
            let seats = Some(stored.term.count_vacancies()).filter(|count| *count > 0).ok_or(Refusal::NoVacancy)?;
            let text =
                format!("当选委员的任期到本届任期届满（{}）为止。", crate::assembly::notice::draft::spoken(stored.term.ends_on));
            let (title, seats) = ("补选业主委员会委员".to_owned(), u16::try_from(seats)?);
            let item = NewItem::Committee { title, text, scope: Scope::Vacancies, seats, alternates: 0 };
            ("补选业主委员会委员", by_committee(false), vec![item])
        }
        NextPoll::Renewal => {
            let last_rules = last.as_ref().map(|last| last.row.rules.as_str());
            let rules = estate_rules::load_starting_rules(ctx, &community, last_rules)?.text;
            let rules = RuleSet::parse(rules.as_bytes()).map_err(Faults).or_fault("an estate's rules that cannot be read")?;
            ("业主委员会换届选举", Convener::RenewalGroup, vec![build_renewal(stored, &rules)])
        }
    };
    let title = format!("{}{}年{subject}", community.name, today.year());
    let content =
        PollContent { convener: Some(convener), title, text: String::new(), items, extent: Vec::new(), annexes: Vec::new() };
    match last {
        Some(last) => next_vote::begin(ctx, access, &last, content),
        None => polls::create(ctx, access, content, None),
    }
}

/// The newest poll that was public and not cancelled.
fn find_last_poll(ctx: &mut Context<'_>, community: &str) -> Result<Option<Poll>> {
    let rows = poll::page(ctx.conn, community, true, (Millis::MIN, ""), i64::MAX)?;
    rows.into_iter().rfind(|row| row.state != Phase::Cancelled).map(|row| Poll::read(ctx, row)).transpose()
}

fn build_recalls(stored: &StoredTerm, recalls: Vec<Recall>) -> Result<Vec<NewItem>> {
    if recalls.is_empty() {
        return Err(Refusal::Field { field: "recalls", reason: FieldFault::Empty }.into());
    }
    let to_item = |Recall { member, grounds, annexes }| {
        let member = stored.term.sitting().find(|sitting| sitting.id == member).ok_or(Refusal::NotSitting)?;
        let text = if fields::is_blank(&grounds) { "【请填写：罢免的理由】".to_owned() } else { grounds };
        let matter = AgendaMatter { subject: Subject::Committee, title: member.recall_title(), text, amount: None, annexes };
        Ok(NewItem::Matter(matter))
    };
    recalls.into_iter().map(to_item).collect()
}

/// As many seats as now, as far as the rules allow: a committee that was typed in need not fit them.
fn build_renewal(stored: &StoredTerm, rules: &RuleSet) -> NewItem {
    let (bounds, seats) = (rules.rules().seats.value, stored.term.seats | 1);
    let seats = if seats == bounds.small_seats { seats } else { seats.max(bounds.min).min(bounds.max) };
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
