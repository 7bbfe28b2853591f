//! The JSON types for consultations that several route modules share.

use yepiao_assembly::caveat::Caveat;
use yepiao_assembly::convener::Convener;
use yepiao_assembly::duties::CompanyDecision;
use yepiao_assembly::list::disclosure::{Disclosure, HeadCount, Remark};
use yepiao_assembly::list::{Answer, Purpose, Question, QuestionTotals, State, Totals};
use yepiao_assembly::relay::Enterer;
use yepiao_election::outcome::{Majority, MatterVerdict, Subject};
use yepiao_flows::Result;
use yepiao_flows::governance::lists::{NamedList, caveats, ending, steps, trace};

use crate::prelude::*;
use crate::views::PeopleAndArea;
use crate::views::agenda::{Annex, ScopePart, convert_all};
use crate::views::receipts::ListSignedEnd;
use crate::views::take_downs::TakeDownMark;

/// Path parameters of a consultation.
#[path_params]
pub struct ListPath {
    /// The community's id.
    pub community: CommunityId,
    /// The consultation's id.
    pub list: NamedListId,
}

/// A question in a consultation.
#[convert(from = Question)]
#[convert(into = Question)]
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ListQuestion {
    #[schema(min_length = 1, max_length = 200, example = "您最希望先办哪件事？")]
    text: String,
    #[schema(min_items = 2, max_items = 9)]
    options: Vec<String>,
    /// Whether an owner may choose several options. Missing if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[maps_to(allows_several)]
    multiple: bool,
}

/// Parses a request's answers, which can be in either `answers` or `choices`.
pub fn parse_answers(answers: Vec<Option<usize>>, choices: Vec<Vec<usize>>) -> Result<Vec<Answer>> {
    if choices.is_empty() {
        return Ok(answers
            .into_iter()
            .map(|option| option.map_or(Answer::Skipped, Answer::One))
            .collect());
    }

    if !answers.is_empty() {
        let messages =
            ["answers 和 choices 只能给一个", "Give either answers or choices, not both"];
        return Err(Error::field("/choices", "unknown", messages));
    }

    Ok(choices.into_iter().map(Answer::new).collect())
}

/// The fields `answers` and `choices` of a response.
pub fn to_answer_fields(answers: &[Answer]) -> (Vec<Option<usize>>, Vec<Vec<usize>>) {
    answers
        .iter()
        .map(|answer| (answer.options().first().copied(), answer.options().to_vec()))
        .unzip()
}

/// The totals of a consultation, by number of voters and by area.
#[response(as = ListTotals)]
pub struct TotalsView {
    entitled: PeopleAndArea,
    answered: PeopleAndArea,
    /// The voters who did not respond, or who withdrew their response.
    silent: PeopleAndArea,
    /// The number of respondents who are no longer on the roll. Their responses do not count.
    lapsed: u64,
    questions: Vec<ListQuestionTotals>,
    /// The result. Present only for a recorded vote that is closed.
    verdict: Option<MatterVerdict>,
    /// The majority that a recorded vote needs.
    majority: Option<Majority>,
}

/// The totals of one question.
#[convert(from = QuestionTotals)]
#[response]
struct ListQuestionTotals {
    /// The totals for each option, in the order of the question's options. A voter who chose
    /// several options is counted in each of them.
    options: Vec<PeopleAndArea>,
    /// The voters who responded to the consultation but skipped this question.
    skipped: PeopleAndArea,
}

impl TotalsView {
    pub fn new(list: &NamedList, totals: Totals) -> Self {
        let Totals { entitled, answered, silent, lapsed, questions, verdict } = totals;
        Self {
            entitled: entitled.into(),
            answered: answered.into(),
            silent: silent.into(),
            lapsed,
            questions: convert_all(questions),
            verdict,
            majority: list.content.subject.map(Subject::majority),
        }
    }
}

/// Background information published with a result: how the electorate changed after publication,
/// and how the responses were submitted.
#[convert(from = Disclosure)]
#[response]
struct ListDisclosure {
    /// The eligible voters at the time of publication.
    #[maps_to(electorate.published)]
    published: PeopleAndArea,
    /// The voters who were removed from the roll after publication. A sale or a change of area
    /// counts as both a removal and an addition.
    #[maps_to(electorate.removed)]
    removed: PeopleAndArea,
    #[maps_to(electorate.added)]
    added: PeopleAndArea,
    /// The number of remaining voters whose names or co-owners changed.
    #[maps_to(electorate.renamed)]
    renamed: usize,
    /// The number of voters for whom staff changed or added a phone number.
    #[maps_to(electorate.numbers_changed)]
    numbers_changed: usize,
    /// The number of roll versions created between publication and closing.
    #[maps_to(electorate.roll_versions)]
    roll_versions: u64,
    /// The number of voters who were removed in the 30 days before the publication.
    #[maps_to(earlier.removed)]
    removed_earlier: u64,
    /// The number of voters who were added in the 30 days before publication.
    #[maps_to(earlier.added)]
    added_earlier: u64,
    /// The number of voters whose phone number changed in the 30 days before publication.
    #[maps_to(earlier.numbers)]
    numbers_changed_earlier: usize,
    /// The number of valid responses submitted by phone.
    #[maps_to(lines.phone)]
    phone: usize,
    /// The number of valid responses that were signed at the door.
    #[maps_to(lines.door)]
    door: usize,
    /// The number of valid responses on paper.
    #[maps_to(lines.paper)]
    paper: usize,
    /// The number of valid responses by a proxy.
    #[maps_to(lines.mandate)]
    mandate: usize,
    /// The number of voters whose latest response was entered after `closes_at`.
    #[maps_to(lines.entered_late)]
    entered_late: usize,
    /// The number of voters whose phone response was replaced by one that staff entered.
    #[maps_to(lines.own_replaced)]
    own_replaced: usize,
    /// The number of other voters for whom staff entered conflicting responses.
    #[maps_to(lines.entered_replaced)]
    entered_replaced: usize,
    /// The number of voters whose latest response came from a phone number that staff entered after
    /// publication.
    #[maps_to(lines.from_changed_numbers)]
    from_changed_numbers: usize,
    /// The number of voters whose response from a changed phone number was not allowed to replace
    /// their earlier response.
    #[maps_to(lines.held_back)]
    held_back: usize,
    /// The verdict based on the roll at the time of publication. Present only if it differs from
    /// the actual verdict.
    verdict_as_published: Option<MatterVerdict>,
    /// The verdict if responses from changed phone numbers are ignored, and owners' own responses
    /// override those entered by staff. Present only if it differs from the actual verdict.
    verdict_by_own_lines: Option<MatterVerdict>,
    /// A summary of these figures in sentences, as shown on the notice board.
    #[maps_to(describe())]
    remarks: Vec<ListDisclosureRemark>,
}

/// A sentence about the circumstances of a result.
#[convert(from = Remark)]
#[response]
struct ListDisclosureRemark {
    #[maps_to(text)]
    words: BilingualText,
    /// Whether the remark warns that the staff's actions affected the verdict.
    #[maps_to(is_warning)]
    warns: bool,
}

/// How many people had voted when a recorded vote was cancelled.
#[convert(from = &HeadCount)]
#[response]
struct ListHeadCount {
    entitled: u64,
    answered: u64,
    /// The number of people who chose each option. Present if there are at least five responses.
    options: Option<Vec<u64>>,
    /// A sentence that summarises these figures.
    #[maps_to(describe())]
    words: BilingualText,
}

/// A non-secret consultation (签名册). This view contains no owners' names, and is the same for staff
/// and the public.
#[response(as = NamedList)]
pub struct ListView {
    id: String,
    /// The current version. Put it in quotation marks when you send it in `If-Match`.
    version: i64,
    purpose: Purpose,
    /// A consultation stays `open` after `closes_at`, until staff close it or `entry_ends_at` is
    /// reached.
    state: State,
    title: String,
    text: String,
    /// The paragraphs of the text, if the consultation collects comments on a draft. Comments refer
    /// to them by number, from 1. Empty for other consultations.
    paragraphs: Vec<String>,
    /// The buildings and stairwells whose owners are asked. Empty for the whole community.
    #[serde(rename = "extent")]
    scope: Vec<ScopePart>,
    annexes: Vec<Annex>,
    questions: Vec<ListQuestion>,
    /// The legal category of a recorded vote's proposal.
    subject: Option<Subject>,
    /// What is decided about the property company if the proposal passes, if that was stated.
    company_decision: Option<CompanyDecision>,
    convener: Convener,
    /// The role that published the consultation in the name of another body (代录).
    relayed_by: Option<Enterer>,
    /// Present if the text or the attachments were taken down.
    taken_down: Option<TakeDownMark>,
    /// The number of full days during which owners can respond.
    days: u16,
    /// When the consultation opens. For a draft, this assumes that it is published now.
    opens_at: Rfc3339,
    /// The deadline for responses (exclusive). For a draft, this assumes that it is published now.
    closes_at: Rfc3339,
    /// The deadline for staff to enter responses that were signed in time. The consultation then
    /// closes automatically. Missing for a draft.
    entry_ends_at: Option<Rfc3339>,
    /// Whether an owner can answer now.
    takes_lines: bool,
    /// False for a recorded vote if local law allows phone voting only on the official platform.
    takes_phone: bool,
    /// An explanation of the local restrictions on phone voting, if there are any.
    phone_note: Option<BilingualText>,
    /// A warning for a recorded vote if Yepiao does not apply the community's local rules, or if
    /// it counted phone responses although local law prescribes the official platform.
    place_warning: Option<BilingualText>,
    published_at: Option<Rfc3339>,
    /// When the consultation was closed or cancelled.
    ended_at: Option<Rfc3339>,
    cancel_reason: Option<String>,
    /// The eligible voters at the time of publication. Updated when the consultation is closed.
    entitled: Option<PeopleAndArea>,
    /// Present once the consultation is closed.
    totals: Option<TotalsView>,
    /// Present with `totals` or `head_count`, unless the consultation was closed by a version
    /// before 0.4.0.
    disclosure: Option<ListDisclosure>,
    /// Present if a recorded vote was cancelled after owners had voted.
    head_count: Option<ListHeadCount>,
    /// SHA-256 of `table.csv`. Present once the consultation is closed.
    digest: Option<String>,
    /// The signed tally. Present once the consultation has ended, unless it ended under a version
    /// before 0.4.0. If present, `evidence.zip` is available.
    signed_end: Option<ListSignedEnd>,
    /// Whether owners get an SMS when staff enter a response for them. This depends on the
    /// operator's SMS provider and templates.
    tells_owner: bool,
}

impl ListView {
    pub fn new(ctx: &mut Context<'_>, list: &NamedList) -> Result<Self> {
        let (opens_at, closes_at) = steps::find_schedule(ctx, list)?;
        let phone_votes = steps::find_phone_votes(ctx, list)?;
        let NamedList { row, content, figures } = list;
        let caveats = caveats::list(ctx, list)?;

        let mut disclosure = figures.disclosure.map(ListDisclosure::from);
        if let Some((disclosure, words)) = disclosure.as_mut().zip(figures.checked.describe()) {
            disclosure.remarks.push(ListDisclosureRemark { words: words.into(), warns: false });
        }

        Ok(Self {
            id: row.id.to_string(),
            version: row.version,
            purpose: row.purpose,
            state: list.state(ctx.now),
            title: content.title.clone(),
            text: content.text.clone(),
            paragraphs: content
                .paragraphs()
                .filter(|_| row.purpose == Purpose::Comments)
                .map(str::to_owned)
                .collect(),
            scope: convert_all(&content.scope),
            annexes: convert_all(&content.annexes),
            questions: convert_all(content.questions.clone()),
            subject: content.subject,
            company_decision: content.company_decision,
            convener: content.convener,
            relayed_by: list.relayed_by(),
            taken_down: TakeDownMark::of_subject(ctx, &row.id)?,
            days: content.days,
            opens_at: to_rfc3339(opens_at),
            closes_at: to_rfc3339(closes_at),
            entry_ends_at: ending::find_entry_end(list, ctx.now).map(to_rfc3339),
            takes_lines: list.accepts_responses(ctx.now),
            takes_phone: phone_votes.are_taken(),
            phone_note: phone_votes.explain().map(BilingualText::from),
            place_warning: Caveat::explain_all(&caveats).map(BilingualText::from),
            published_at: row.published_at.map(to_rfc3339),
            ended_at: row.ended_at.map(to_rfc3339),
            cancel_reason: row.cancel_reason.clone(),
            entitled: figures.entitled.map(PeopleAndArea::from),
            totals: figures.totals.clone().map(|totals| TotalsView::new(list, totals)),
            disclosure,
            head_count: figures.head_count.as_ref().map(ListHeadCount::from),
            digest: figures.digest.map(|digest| digest.to_string()),
            signed_end: figures.end.map(ListSignedEnd::from),
            tells_owner: trace::can_notify_owners(ctx)?,
        })
    }
}
