//! Counts paper ballots. Two tellers each submit totals, whichever [`CountMethod`] they use. If the
//! totals differ, both must submit again. They are told which fields differ, but not the other
//! teller's numbers. Superseded totals are erased, because their difference can reveal a ballot.

use yepiao_election::package::{AgendaItem, CommitteeVote};
use yepiao_election::paper::check::{PaperFault, counted};
use yepiao_election::paper::subsets::find_impossible;
use yepiao_election::paper::{Pile, QuestionTotals, differences};
use yepiao_election::weight::SquareMetres;
use yepiao_store::voting::paper::{self, Count, CountMethod};
use yepiao_store::voting::{log, voter};

use crate::InvalidField;
use crate::accounts::two_people::TwoPeople;
use crate::voting::balloting::{mandates, opening};
use crate::voting::convening::prelude::*;
use crate::voting::results::paper_count::counters::Counters;
use crate::voting::results::paper_count::recount;
use crate::voting::results::paper_count::state::{PaperProgress, count_papers_by_state, state};

/// Maximum length of the reason for restarting a count, in characters.
const MAX_REASON_LEN: usize = 200;

/// The totals that one teller counted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Tally {
    /// The number of unused, valid, void and duplicate papers.
    pub pile: Pile,
    /// The totals for each question, in the election's order.
    pub questions: Vec<QuestionTotals>,
}

/// A new count, in its first round.
pub(super) fn new_paper_count(poll: &PollId) -> Count {
    Count {
        poll_id: poll.to_owned(),
        round: 1,
        differences: "[]".into(),
        agreed: false,
        scan: None,
        scan_by: None,
        sheet: None,
        sealed_at: None,
        begun_anew: "[]".into(),
    }
}

/// A restart of the count, so that a different pair can make it.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct CountRestart {
    /// The time of the restart.
    pub at: Timestamp,
    /// The name of the teller who restarted the count.
    pub by: String,
    pub reason: String,
    /// Whether only one person had entered totals, so that nobody else could read them.
    #[serde(default)]
    pub(crate) was_before_agreement: bool,
}

/// The restarts of a count, oldest first.
pub(super) fn parse_restarts(count: &Count) -> Result<Vec<CountRestart>> {
    Ok(column::from_json("paper_counts.begun_anew", &count.begun_anew)?)
}

/// Discards the totals of a count that is not sealed yet, so that any two people can count again.
/// Anybody who may count can do this, because whoever entered totals could have fallen ill. The
/// draft keys are kept, so nobody has to type the ballots twice.
pub fn restart_count(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    reason: &str,
) -> Result<PaperProgress> {
    let caller = recount::check_counter(ctx, access, poll)?;
    let reason = fields::line("reason", reason, MAX_REASON_LEN)?;

    let id = &poll.row.id;
    let mut count = paper::find_count(ctx.conn, id)?.ok_or(Refusal::PapersNotAgreed)?;
    if count.sheet.is_some() {
        return Err(Refusal::PapersCounted.into());
    }
    if paper::tallies(ctx.conn, id, count.round)?.is_empty() {
        return Err(Refusal::PapersNotAgreed.into());
    }

    let mut history = parse_restarts(&count)?;
    history.push(CountRestart {
        at: polls::take_time(ctx, poll)?,
        by: caller.name().to_owned(),
        reason,
        was_before_agreement: !count.agreed,
    });
    let history_json = column::to_json("paper_counts.begun_anew", &history)?;
    recount::delete_unsealed_scan(ctx, poll)?;
    paper::erase_totals_from(ctx.conn, id, count.round)?;
    let round = count.round.saturating_add(1);
    count = Count { round, begun_anew: history_json, ..new_paper_count(id) };
    paper::save_count(ctx.conn, &count, true)?;

    let details = [("round", count.round.into())];
    audit::record_in_community(ctx, access, Action::PapersBegunAnew, id, &details)?;
    state(ctx, poll)
}

/// Records a teller's totals. If both tellers' totals match, the count is finished; otherwise a new
/// round begins.
pub fn submit_tally(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    tally: &Tally,
    method: CountMethod,
) -> Result<PaperProgress> {
    let caller = recount::check_counter(ctx, access, poll)?;
    if poll.awaits_envelopes(ctx)? {
        return Err(Refusal::BoxesNotOpened.into());
    }

    let id = &poll.row.id;
    let recorded = count_papers_by_state(ctx, id)?;
    if recorded.returned == 0 {
        return Err(Refusal::NoPapers.into());
    }

    let stored = paper::find_count(ctx.conn, id)?;
    let exists = stored.is_some();
    let mut count = stored.unwrap_or_else(|| new_paper_count(id));
    if count.agreed {
        return Err(Refusal::PapersCounted.into());
    }

    let counters = Counters::find(ctx, poll)?.ok_or(Refusal::PapersCounted)?;
    let pair = counters.find_first().map(|first| counters.pair(first, &caller)).transpose()?;
    let first_entry = paper::tallies(ctx.conn, id, count.round)?.pop().zip(pair);

    let mut faults: Vec<InvalidField> =
        tally.pile.unbalanced(&recorded).into_iter().map(count_mismatch_error).collect();
    faults.extend(find_implausible_fields(ctx, poll, &tally.questions)?);
    if !faults.is_empty() {
        return Err(Error::InvalidFields(faults));
    }

    let row = paper::Tally {
        poll_id: id.to_owned(),
        round: count.round,
        account_id: caller.account().to_owned(),
        name: caller.name().to_owned(),
        entered_at: polls::take_time(ctx, poll)?,
        content: column::to_json("paper_tallies.content", &tally.questions)?,
        method,
    };
    let mut details = vec![("round", count.round.into()), ("method", method.as_str().into())];
    if let Some((first, pair)) = first_entry {
        let mismatches = differences(&parse_totals(&first.content)?, &tally.questions);
        details.push(("differences", mismatches.len().into()));
        finish_round(ctx, &mut count, &pair, row, &mismatches)?;
    } else {
        // Write the count first, because the tallies refer to it.
        paper::save_count(ctx.conn, &count, exists)?;
        paper::add_tally(ctx.conn, &row)?;
    }

    audit::record_in_community(ctx, access, Action::PapersTallied, id, &details)?;
    state(ctx, poll)
}

/// Stores the second teller's totals if they match the first's. Otherwise, keeps neither and starts
/// the next round.
fn finish_round(
    ctx: &mut Context<'_>,
    count: &mut Count,
    counters: &TwoPeople,
    second: paper::Tally,
    mismatches: &[String],
) -> Result<()> {
    if mismatches.is_empty() {
        let [_, name] = counters.names();
        paper::add_tally(ctx.conn, &paper::Tally { name, ..second })?;
        count.agreed = true;
    } else {
        paper::erase_totals_from(ctx.conn, &count.poll_id, count.round)?;
        count.round = count.round.saturating_add(1);
        count.differences = column::to_json("paper_counts.differences", mismatches)?;
    }
    Ok(paper::save_count(ctx.conn, count, true)?)
}

/// The method of a round, or `None` before its first totals. A count is independent only if every
/// teller says so, so that one of them cannot make it look more reliable than it is.
pub(crate) fn find_method(tallies: &[paper::Tally]) -> Option<CountMethod> {
    let read_aloud = tallies.iter().find(|tally| tally.method == CountMethod::ReadAloud);
    read_aloud.or(tallies.first()).map(|tally| tally.method)
}

text_enum! {
    /// The last step that a person took in the current round of the count.
    pub enum CountStep { Entered, Uploaded }
}

/// Returns `None` if the caller has not entered totals in the current round.
pub fn find_own_step(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Option<CountStep>> {
    let account = &access.caller().account;
    let Some(count) = paper::find_count(ctx.conn, &poll.row.id)? else { return Ok(None) };
    if count.scan_by.as_ref() == Some(account) {
        return Ok(Some(CountStep::Uploaded));
    }

    let tallies = paper::tallies(ctx.conn, &poll.row.id, count.round)?;
    Ok(tallies.iter().any(|tally| tally.account_id == *account).then_some(CountStep::Entered))
}

/// The areas of the valid papers, sorted so that their order reveals nothing.
pub fn list_areas(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Vec<u64>> {
    recount::check_counter(ctx, access, poll)?;
    let mut areas = read_voter_areas(ctx, &poll.row.id)?;
    areas.sort_unstable();
    Ok(areas)
}

/// The areas of the voters with a counted paper ballot, in 0.01 m².
pub(crate) fn read_voter_areas(ctx: &mut Context<'_>, poll: &PollId) -> Result<Vec<u64>> {
    let on_paper: HashSet<String> =
        log::paper_voter_credentials(ctx.conn, poll)?.into_iter().collect();

    let mut areas = Vec::new();
    for (credential, area) in voter::credentials_and_areas(ctx.conn, poll)? {
        if credential.is_some_and(|credential| on_paper.contains(&credential)) {
            areas.push(u64::try_from(area)?);
        }
    }
    Ok(areas)
}

pub(super) fn parse_totals(content: &str) -> Result<Vec<QuestionTotals>> {
    Ok(column::from_json("paper_tallies.content", content)?)
}

fn build_fault(pointer: String, code: &'static str, messages: Text) -> InvalidField {
    InvalidField { pointer, code, messages: messages.map(str::to_owned) }
}

fn count_mismatch_error(name: &'static str) -> InvalidField {
    let messages = [
        "清点的张数和登记的不一样，请再点一遍",
        "the number of ballots does not match the number recorded; count them again",
    ];
    build_fault(format!("/pile/{name}"), "unbalanced", messages)
}

/// Finds totals that the paper voters cannot have produced. They are refused before the second
/// teller can repeat the mistake.
fn find_implausible_fields(
    ctx: &mut Context<'_>,
    poll: &Poll,
    questions: &[QuestionTotals],
) -> Result<Vec<InvalidField>> {
    let areas = read_voter_areas(ctx, &poll.row.id)?;
    let opened = opening::load_active_opening(ctx, poll)?;
    let ballot_questions = &opened.election.parameters().questions;
    let mut faults = counted(questions, ballot_questions, &areas);
    if faults.is_empty() {
        faults = find_impossible_totals(questions, &areas);
    }

    let mut faults: Vec<InvalidField> = faults
        .iter()
        .map(|fault| add_difference_hint(to_field_error(fault), fault, questions, &areas))
        .collect();
    faults.extend(check_same_validity(&poll.items, questions));
    let unauthorised = mandates::unauthorised_weights(ctx, poll)?;
    faults.extend(check_proxy_authority(&poll.items, &unauthorised, questions));
    Ok(faults)
}

/// Finds totals that are within range but are not the sum of any subset of the papers. Verifiers do
/// not check this, because some existing records with such totals were accepted and must stay
/// valid.
fn find_impossible_totals(questions: &[QuestionTotals], areas: &[u64]) -> Vec<PaperFault> {
    let mut fields = Vec::new();
    for (question, totals) in questions.iter().enumerate() {
        let subtotals =
            [("valid", totals.valid), ("blank", totals.blank), ("invalid", totals.invalid)];
        fields.extend(subtotals.map(|(field, total)| (question, field.to_owned(), total)));
        for (index, total) in totals.options.iter().enumerate() {
            fields.push((question, format!("options[{index}]"), *total));
        }
    }

    let impossible_totals =
        find_impossible(areas, &fields.iter().map(|(.., total)| *total).collect::<Vec<_>>());
    let impossible_fields =
        fields.into_iter().filter(|(.., total)| impossible_totals.contains(total));
    impossible_fields
        .map(|(question, field, _)| PaperFault::Impossible { question, field })
        .collect()
}

/// Converts a [`PaperFault`] to a field error with a JSON pointer into the request.
fn to_field_error(fault: &PaperFault) -> InvalidField {
    let (pointer, code, messages) = match fault {
        PaperFault::NotAll { question } => {
            let messages = [
                "有效、空白、无效三项加起来，应是全部纸质选票的人数和面积",
                "valid, blank and invalid ballots must add up to the total",
            ];
            (format!("/questions/{question}"), "not_all", messages)
        }
        PaperFault::Impossible { question, field } => {
            let field = field.replace('[', "/").replace(']', "");
            let messages = [
                "这么多人不可能是这个面积，请再加一遍",
                "this area is not possible for this number of voters; add up the areas again",
            ];
            (format!("/questions/{question}/{field}"), "impossible", messages)
        }
        PaperFault::MoreThanValid { question, answer } => {
            let messages = ["比有效票还多", "this is more than the total of valid ballots"];
            (format!("/questions/{question}/options/{answer}"), "more_than_valid", messages)
        }
        PaperFault::Choices { question, .. } => {
            let messages = [
                "各选项加起来和有效票对不上",
                "the totals for the answers do not match the valid ballots",
            ];
            (format!("/questions/{question}/options"), "choices", messages)
        }
        // The other errors apply only to sealed sheets and cannot occur here.
        _ => (
            "/questions".into(),
            "shape",
            ["不是这次表决的问题和选项", "these questions and answers do not match this poll"],
        ),
    };
    build_fault(pointer, code, messages)
}

/// If a question's totals do not add up to the total of all papers, adds the difference to the
/// message. This helps to find typos.
fn add_difference_hint(
    mut error: InvalidField,
    fault: &PaperFault,
    questions: &[QuestionTotals],
    areas: &[u64],
) -> InvalidField {
    let (PaperFault::NotAll { question } | PaperFault::Impossible { question, .. }) = fault else {
        return error;
    };

    let expected = areas
        .iter()
        .try_fold(Weight::ZERO, |sum, area| sum.plus(Weight { people: 1, area: *area }));
    let entered = questions
        .get(*question)
        .and_then(|totals| totals.valid.plus(totals.blank)?.plus(totals.invalid));
    let Some((expected, entered)) =
        expected.zip(entered).filter(|(expected, entered)| expected != entered)
    else {
        return error;
    };

    let expected_area = SquareMetres(expected.area);
    let entered_area = SquareMetres(entered.area);
    let difference = SquareMetres(expected.area.abs_diff(entered.area));
    let papers = expected.people;
    let people = entered.people;
    let [chinese, english] = &error.messages;
    error.messages = [
        format!(
            "{chinese}。应是 {papers} 张、{expected_area} ㎡，录的是 {people} 张、{entered_area} ㎡，面积相差 {difference} ㎡"
        ),
        format!(
            "{english}. Expected {papers} ballots with {expected_area} m², but you entered {people} with {entered_area} m², a difference of {difference} m²"
        ),
    ];
    error
}

/// For elections where each candidate is voted on separately, checks that each paper is valid for
/// all candidates or for none. On a valid paper, a candidate without a mark counts as an abstention
/// (弃权).
fn check_same_validity(items: &[AgendaItem], questions: &[QuestionTotals]) -> Vec<InvalidField> {
    let mut faults = Vec::new();
    let mut next = 0_usize;
    for item in items {
        let count = count_questions(item);
        let first = next;
        next = next.saturating_add(count);
        let Some(reference) = questions.get(first) else { break };

        for index in first..next {
            let differs = |totals: &QuestionTotals| {
                (totals.valid, totals.blank, totals.invalid)
                    != (reference.valid, reference.blank, reference.invalid)
            };
            if questions.get(index).is_some_and(differs) {
                let messages = [
                    "每位候选人的有效、空白、无效票应当相同",
                    "the valid, blank and invalid totals must be the same for every candidate",
                ];
                faults.push(build_fault(format!("/questions/{index}"), "uneven", messages));
            }
        }
    }
    faults
}

fn count_questions(item: &AgendaItem) -> usize {
    match item {
        AgendaItem::Committee(item) if item.vote == CommitteeVote::Each => item.candidates.len(),
        AgendaItem::Committee(_) | AgendaItem::Matter(_) | AgendaItem::Choice(_) => 1,
    }
}

/// Checks that papers cast by proxies are blank for every item that the proxy's mandate does not
/// cover. `uncovered_weights` holds the total weight of those papers for each item.
fn check_proxy_authority(
    items: &[AgendaItem],
    uncovered_weights: &[Weight],
    questions: &[QuestionTotals],
) -> Vec<InvalidField> {
    let min_blank_weights = items
        .iter()
        .zip(uncovered_weights)
        .flat_map(|(item, min_blank)| std::iter::repeat_n(*min_blank, count_questions(item)));

    let fault = |(index, (min, totals)): (usize, (Weight, &QuestionTotals))| {
        let people = min.people;
        let area = SquareMetres(min.area);
        let messages = [
            format!("有 {people} 张代投的票（共 {area} ㎡）没有这一项的授权，应计为空白"),
            format!(
                "{people} proxy ballots ({area} m²) are not authorised for this item and must be counted as blank"
            ),
        ];
        let blank_or_invalid = totals.blank.plus(totals.invalid);
        let fits = blank_or_invalid.is_some_and(|weight| min.within(weight));
        let pointer = format!("/questions/{index}/blank");
        (!fits).then_some(InvalidField { pointer, code: "unauthorised", messages })
    };
    min_blank_weights.zip(questions).enumerate().filter_map(fault).collect()
}
