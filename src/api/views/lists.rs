//! The JSON types of named lists that several route modules share.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::api::to_rfc3339;
use crate::api::views::PeopleAndArea;
use crate::api::views::agenda::{Annex, ExtentPart, convert_all};
use crate::assembly::convener::Convener;
use crate::assembly::list::{Purpose, Question, QuestionTotals, State, Totals};
use crate::election::outcome::{Majority, MatterVerdict, Subject};
use crate::flows::governance::lists::{NamedList, steps, trace};
use crate::flows::{Context, Result};

/// Path parameters of a named list.
#[derive(Debug, Clone, Deserialize, utoipa::IntoParams)]
pub(in crate::api) struct ListPath {
    /// The community's id.
    pub(in crate::api) community: String,
    /// The list's id.
    pub(in crate::api) list: String,
}

/// A question of a list. An owner chooses one option.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(in crate::api) struct ListQuestion {
    #[schema(min_length = 1, max_length = 200, example = "您最希望先办哪件事？")]
    text: String,
    #[schema(min_items = 2, max_items = 9)]
    options: Vec<String>,
}

impl From<ListQuestion> for Question {
    fn from(ListQuestion { text, options }: ListQuestion) -> Self {
        Self { text, options }
    }
}

impl From<Question> for ListQuestion {
    fn from(Question { text, options }: Question) -> Self {
        Self { text, options }
    }
}

/// The totals of a list, by people and area.
#[derive(Serialize, ToSchema)]
#[schema(as = ListTotals)]
pub(in crate::api) struct TotalsView {
    entitled: PeopleAndArea,
    answered: PeopleAndArea,
    /// The voters who did not respond, or who withdrew their response.
    silent: PeopleAndArea,
    /// The number of respondents who are no longer on the roll. Their responses do not count.
    lapsed: u64,
    questions: Vec<ListQuestionTotals>,
    /// The result. Present only for a signed vote that is closed.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    verdict: Option<MatterVerdict>,
    /// The majority that a signed vote needs.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    majority: Option<Majority>,
}

/// The totals of one question.
#[derive(Serialize, ToSchema)]
struct ListQuestionTotals {
    /// The totals for each option, in the order of the question's options.
    options: Vec<PeopleAndArea>,
    /// The voters who responded to the list but skipped this question.
    skipped: PeopleAndArea,
}

impl From<QuestionTotals> for ListQuestionTotals {
    fn from(QuestionTotals { options, skipped }: QuestionTotals) -> Self {
        Self { options: convert_all(options), skipped: skipped.into() }
    }
}

impl TotalsView {
    pub(in crate::api) fn new(list: &NamedList, totals: Totals) -> Self {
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

/// A named list (签名册). This view contains no owners' names, and is the same for the staff and the public.
#[derive(Serialize, ToSchema)]
#[schema(as = NamedList)]
pub(in crate::api) struct ListView {
    id: String,
    /// The current version. Put it in quotation marks when you send it in `If-Match`.
    version: i64,
    purpose: Purpose,
    /// A list stays `open` until the staff close it, even after `closes_at`.
    state: State,
    title: String,
    text: String,
    /// The paragraphs of the text, if the list collects comments on a draft. Comments refer to them by number, from 1. Empty for
    /// other lists.
    paragraphs: Vec<String>,
    /// The buildings and stairs whose owners are asked. Empty for the whole estate.
    extent: Vec<ExtentPart>,
    annexes: Vec<Annex>,
    questions: Vec<ListQuestion>,
    /// The legal category of a signed vote's proposal.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    subject: Option<Subject>,
    convener: Convener,
    /// The number of full days during which owners can respond.
    days: u16,
    /// When the list opens. For a draft, this assumes that it is published now.
    #[schema(format = DateTime)]
    opens_at: String,
    /// The deadline for responses (exclusive). For a draft, this assumes that it is published now.
    #[schema(format = DateTime)]
    closes_at: String,
    /// Whether an owner can answer now.
    takes_lines: bool,
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false, format = DateTime))]
    published_at: Option<String>,
    /// When the list was closed or cancelled.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false, format = DateTime))]
    ended_at: Option<String>,
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    cancel_reason: Option<String>,
    /// The eligible voters at the time of publication. Updated when the list is closed.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    entitled: Option<PeopleAndArea>,
    /// Present once the list is closed.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    totals: Option<TotalsView>,
    /// SHA-256 of `table.csv`. Present once the list is closed.
    #[cfg_attr(true, serde(skip_serializing_if = "Option::is_none"), schema(nullable = false))]
    digest: Option<String>,
    /// Whether owners get an SMS when the staff enter a response for them. This depends on the operator's SMS provider and
    /// templates.
    tells_owner: bool,
}

impl ListView {
    pub(in crate::api) fn new(ctx: &mut Context<'_>, list: &NamedList) -> Result<Self> {
        let (opens_at, closes_at) = steps::find_schedule(ctx, list)?;
        let NamedList { row, content, figures } = list;
        Ok(Self {
            id: row.id.clone(),
            version: row.version,
            purpose: row.purpose,
            state: list.state(ctx.now),
            title: content.title.clone(),
            text: content.text.clone(),
            paragraphs: content.paragraphs().filter(|_| row.purpose == Purpose::Comments).map(str::to_owned).collect(),
            extent: convert_all(&content.extent),
            annexes: convert_all(&content.annexes),
            questions: convert_all(content.questions.clone()),
            subject: content.subject,
            convener: content.convener,
            days: content.days,
            opens_at: to_rfc3339(opens_at),
            closes_at: to_rfc3339(closes_at),
            takes_lines: list.accepts_responses(ctx.now),
            published_at: row.published_at.map(to_rfc3339),
            ended_at: row.ended_at.map(to_rfc3339),
            cancel_reason: row.cancel_reason.clone(),
            entitled: figures.entitled.map(PeopleAndArea::from),
            totals: figures.totals.clone().map(|totals| TotalsView::new(list, totals)),
            digest: figures.digest.map(|digest| digest.to_string()),
            tells_owner: trace::can_notify_owners(ctx)?,
        })
    }
}
