//! Objections (异议), which anybody can submit and the preparatory group answers.

use yepiao_assembly::search::Search;
use yepiao_election::channels::line::Channel;
use yepiao_election::rules::Identification;
use yepiao_election::weight::Weight;
use yepiao_flows::base::statement::Statement;
use yepiao_flows::owners::raisers;
use yepiao_flows::voting::balloting::casting::cast_details::{Cast, VoterCasts};
use yepiao_flows::voting::balloting::findings::{self, is_after_announcement};
use yepiao_flows::voting::convening::polls;
use yepiao_flows::voting::results::exact_figures;
use yepiao_flows::voting::results::objections::{self, ObjectionInput};
use yepiao_flows::voting::results::rulings::{self, Awaited};
use yepiao_server::parse_cursor_key;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_server::state::limits::Submission;
use yepiao_server::views::rolls::{RollVoter, Unit};
use yepiao_store::TextEnum;
use yepiao_store::voting::objection::{Objection, ObjectionDecision, ObjectionTopic};

use crate::list::{
    Column, ListPage, ListQuery, ListRow, Order, label_cell, pad_for_sorting, send_list,
};

/// Path parameters of an objection.
#[path_params]
struct ObjectionPath {
    /// The objection's number.
    #[param(value_type = i64, minimum = 1)]
    objection: String,
}

impl ObjectionPath {
    /// Parses the objection's number. Returns `NotFound` if the value is not a number.
    fn parse_number(&self) -> Result<i64, Error> {
        self.objection.parse().map_err(|_| Error::NotFound)
    }
}

/// Query parameter that filters the list of objections.
#[query_params]
struct AnsweredQuery {
    /// Set to `true` to list only answered and withdrawn objections, or `false` to list only those
    /// awaiting an answer.
    answered: Option<bool>,
}

/// An objection to be submitted. Without an owner token, `name`, `room` and `contact` are required,
/// and the objector is not looked up on the roll. With a token, they are taken from the roll.
#[request]
struct NewObjection {
    /// `roll`, `candidates`, `notice`, `ballot` (我没投过: the objector is listed as having voted
    /// but did not) or `result`.
    #[schema(example = "roll")]
    about: String,
    /// The objector's name (姓名). Stored encrypted, and published masked, like `王**`.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 40)]
    name: Zeroizing<String>,
    /// The objector's room number (房号). Stored encrypted.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 60)]
    room: Zeroizing<String>,
    /// Phone number or another way to reach the objector. Stored encrypted.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 100)]
    contact: Zeroizing<String>,
    /// The objection's text, stored encrypted. Only a summary is published, together with the
    /// answer.
    #[schema(min_length = 1, max_length = 2000)]
    text: Zeroizing<String>,
    /// The flat that the objection is about, if different from `room`. Stored encrypted.
    flat: Option<Unit>,
}

/// The reference number of a new objection. The answer will use this number.
#[response(as = ObjectionTaken)]
struct CreatedObjection {
    number: i64,
}

/// The public view of an objection.
#[response(as = ObjectionShown)]
struct PublicObjection {
    number: i64,
    about: ObjectionTopic,
    /// The poll's state when the objection was submitted.
    state: Phase,
    at: Rfc3339,
    /// The objector's masked name, for example `王**`.
    name: String,
    /// The answer. Missing until the objection is answered.
    answer: Option<AnswerView>,
    /// When the objection was withdrawn. A withdrawn objection needs no answer. If staff answer it
    /// anyway, this field is omitted.
    withdrawn_at: Option<Rfc3339>,
}

/// An objection in the staff's list.
#[response(as = ObjectionListed)]
struct ObjectionListItem {
    #[serde(flatten)]
    shown: PublicObjection,
    /// Whether the objection came after the announcement. If so, the answer can name the voters
    /// whose votes are in doubt.
    late: bool,
    /// Whether the objection is unanswered and the objector has added to its text.
    added_to: bool,
    /// The current version. Put it in quotation marks when you send it in `If-Match`.
    version: i64,
    /// Whether this answer or an earlier one admitted a miscount. `miscount: false` cannot take that
    /// back, so it takes a ruling. Only the response to an answer includes this.
    miscount: Option<bool>,
    /// What the result is now waiting for, if anything. Only the response to an answer includes this.
    awaiting: Option<Awaited>,
}

/// The answer to an objection.
#[response(as = AnswerShown)]
struct AnswerView {
    decision: ObjectionDecision,
    /// A summary of the objection.
    summary: String,
    text: String,
    at: Rfc3339,
    /// How many people and how much area the objection could affect at most. Only for objections
    /// after the announcement.
    disputed: Option<DisputedVotes>,
}

/// The votes that an objection could affect.
#[response]
struct DisputedVotes {
    people: u64,
    /// Area in 0.01 m². It could identify a home, so only the chair and supervisors get it, on the
    /// staff routes.
    area_centi_m2: Option<u64>,
}

/// The objector and the objection's text.
#[response(as = ObjectionLooked)]
struct ObjectionDetails {
    name: String,
    room: String,
    contact: String,
    /// The objection's text, including any later additions.
    text: String,
    /// Whether the objector was signed in as an owner. If not, `name`, `room` and `contact` are
    /// unverified.
    signed_in: bool,
    /// The flat that the objection is about, if the objector gave one in addition to `room`.
    flat: Option<Address>,
}

/// The ballots of the flat that an objection is about.
#[response]
struct ObjectedFlat {
    /// The flat's voters. Empty if the flat is not on the poll's roll.
    voters: Vec<ObjectedVoter>,
}

/// A voter and the ballots cast in their name.
#[convert(from = VoterCasts)]
#[response]
struct ObjectedVoter {
    voter: RollVoter,
    /// Oldest first.
    #[maps_to(casts)]
    ballots: Vec<ObjectedBallot>,
    /// The signed proof of participation (参加证明). Present if the result is published and a ballot
    /// from this voter was counted.
    extract: Option<String>,
}

/// When and how a ballot was cast. The choices on it remain secret.
#[convert(from = Cast)]
#[response]
struct ObjectedBallot {
    /// When the ballot was cast, to the minute. For a paper ballot, this is when the tellers
    /// recorded its envelope.
    at: Rfc3339,
    channel: Channel,
    /// How the voter was identified.
    level: Identification,
    /// The names of the witnesses. For a paper ballot, the teller who entered it.
    witnesses: Vec<String>,
    /// Whether the ballot counts. False if it was voided or replaced.
    #[maps_to(is_counted)]
    stands: bool,
}

/// An answer to an objection. All its fields except `voters` are published.
///
/// If you omit both `voters` and `miscount`, an objection that was already upheld keeps them. A
/// newly upheld objection to a ballot names its own flat, unless you answer `partly` with zero
/// `disputed` votes. One to the result admits a miscount if paper ballots were counted and you
/// dispute any votes, or answer `upheld` without `disputed`. After voting ends, a new answer can
/// only add to them.
#[convert(into = objections::Answer)]
#[request]
struct NewAnswer {
    /// `upheld`, `partly` or `rejected`.
    #[schema(example = "upheld")]
    decision: String,
    /// A summary of the objection, without names.
    #[schema(min_length = 1, max_length = 200, example = "某户面积与房产证不符")]
    summary: String,
    /// The text of the answer, including its reasoning.
    #[schema(min_length = 1, max_length = 2000)]
    answer: String,
    /// The largest number of people and the largest area that the objection could affect. It is
    /// allowed only if the objection was submitted after the announcement, and never holds up a
    /// result. The default is the weight of `voters`. After voting ends, a new answer cannot lower
    /// the figure of an upheld objection.
    disputed: Option<DisputedWeight>,
    /// The numbers of the voters whose votes are in doubt. If they could change the outcome, the
    /// result waits for a ruling. For an objection to a ballot, the default is that flat's voters.
    #[schema(max_items = 1000)]
    voters: Option<Vec<i64>>,
    /// Whether the paper ballots were miscounted. If so, the result waits for a ruling. To uphold
    /// an objection to a paper count, you must send this, `voters` or a `disputed` of zero.
    miscount: Option<bool>,
}

/// One answer to several objections.
#[request(as = CommonAnswer)]
struct BulkAnswerBody {
    /// The objections' numbers. Objections that are already answered are not changed.
    #[schema(min_items = 1, max_items = 1000)]
    numbers: Vec<i64>,
    /// The answer. Its `disputed` field applies to each objection that was submitted after the
    /// announcement.
    answer: NewAnswer,
}

/// The objections that were answered by this request.
#[response]
struct AnsweredObjections {
    numbers: Vec<i64>,
    /// What the result is now waiting for, if anything.
    awaiting: Option<Awaited>,
}

/// A number of people and the total area that they own.
#[convert(into = Weight)]
#[request(as = Disputed)]
#[derive(Clone, Copy)]
struct DisputedWeight {
    #[schema(minimum = 0)]
    people: u64,
    /// Area in 0.01 m².
    #[schema(minimum = 0)]
    #[maps_to(area)]
    area_centi_m2: u64,
}

impl PublicObjection {
    fn new(row: &Objection, disputed_area: Option<i64>) -> Self {
        let number = |column: Option<i64>| column.and_then(|number| u64::try_from(number).ok());
        let disputed = number(row.disputed_people)
            .map(|people| DisputedVotes { people, area_centi_m2: number(disputed_area) });
        let answer = row.answered_at.zip(row.decision).map(|(at, decision)| AnswerView {
            decision,
            summary: row.summary.clone().unwrap_or_default(),
            text: row.answer.clone().unwrap_or_default(),
            at: to_rfc3339(at),
            disputed,
        });

        Self {
            number: row.number,
            about: row.about,
            state: row.state,
            at: to_rfc3339(row.at),
            name: row.masked_name.clone(),
            answer,
            withdrawn_at: row.withdrawn_at().map(to_rfc3339),
        }
    }
}

impl From<Objection> for ObjectionListItem {
    fn from(row: Objection) -> Self {
        Self {
            shown: PublicObjection::new(&row, row.disputed_area),
            late: is_after_announcement(&row),
            added_to: row.has_additions(),
            version: row.version,
            miscount: None,
            awaiting: None,
        }
    }
}

/// Display names of the subjects of objections.
const SUBJECT_LABELS: &[(&str, Text)] = &[
    ("roll", ["业主名册", "The roll"]),
    ("candidates", ["候选人", "The candidates"]),
    ("notice", ["会议公告", "The notice"]),
    ("ballot", ["不是本人投的票", "A ballot that the voter did not cast"]),
    ("result", ["表决结果", "The result"]),
];

/// Display names of the decisions.
const DECISION_LABELS: &[(&str, Text)] = &[
    ("upheld", ["成立", "Upheld"]),
    ("partly", ["部分成立", "Upheld in part"]),
    ("rejected", ["不成立", "Rejected"]),
];

impl ListRow for Objection {
    const NAME: &'static str = "objections";
    const TITLE: Text = ["异议", "Objections"];
    const STATES: &'static [(&'static str, Text)] =
        &[("open", ["等待答复", "To be answered"]), ("answered", ["已经答复", "Answered"])];
    const ORDERS: &'static [Order<Self>] = &[
        Order::Natural("oldest"),
        Order::Desc("newest", |objection| pad_for_sorting(objection.number)),
    ];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["编号", "No."], |objection| Cell::Number(objection.number)),
        Column(["关于什么", "About"], |objection| {
            label_cell(SUBJECT_LABELS, objection.about.as_str())
        }),
        Column(["提出人", "Raised by"], |objection| Cell::text(&objection.masked_name)),
        Column(["提出时间", "Submitted on"], |objection| Cell::Time(objection.at)),
        Column(["情况", "Status"], |objection| match objection.withdrawn_at() {
            Some(_) => Cell::Label(["已撤回", "Withdrawn"]),
            None => objection.state_cell(),
        }),
        Column(["答复时间", "Answered on"], |objection| {
            Cell::from_option(objection.decision.and(objection.answered_at), Cell::Time)
        }),
        Column(["是否成立", "Decision"], |objection| {
            Cell::from_option(objection.decision, |decision| {
                label_cell(DECISION_LABELS, decision.as_str())
            })
        }),
        Column(["提的是什么", "Summary"], |objection| {
            Cell::from_option(objection.summary.as_deref(), Cell::text)
        }),
        Column(["答复和理由", "Answer"], |objection| {
            Cell::from_option(objection.answer.as_deref(), Cell::text)
        }),
    ];
    const FILTERS: &'static [&'static str] = &["answered"];

    fn key(&self) -> Vec<String> {
        vec![self.number.to_string()]
    }

    fn state(&self) -> &str {
        if self.answered_at.is_some() { "answered" } else { "open" }
    }

    fn matches(&self, search: &Search) -> bool {
        search.is_number(&self.number.to_string())
            || self.summary.as_deref().is_some_and(|summary| search.is_in(summary))
    }

    fn names(&self, ctx: &Context<'_>) -> Result<Vec<Zeroizing<String>>, Error> {
        Ok(vec![objections::objector_name(ctx, self)?])
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "objections", {
        list_objections: Access::community(Permission::SeeObjections).read_only(),
        show_objection: Access::community(Permission::SeeObjections),
        show_objected_ballots: Access::community(Permission::SeeCastDetails),
        answer_objection: Access::community(Permission::AnswerObjections),
        answer_objections: Access::community(Permission::AnswerObjections),
        list_public_objections: Public,
        raise_objection: Public,
    });
}

/// List the objections to a poll.
///
/// Only the chair, members and supervisors may do this.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/objections")]
#[operation_id = "list"]
#[responds(200, "A page, oldest first", ListPage<ObjectionListItem>)]
fn list_objections(
    call: StaffCall,
    path: PathParams<PollPath>,
    filter: QueryParams<AnsweredQuery>,
    query: QueryParams<ListQuery<Objection>>,
) -> PendingAnswer {
    send_list(call, query.into_inner(), ObjectionListItem::from, move |ctx, access, list| {
        let poll = polls::load(ctx, access, &path.poll)?;
        list.read(ctx, access, |ctx, _, [after], rows| {
            let after = parse_cursor_key(&after, 0)?;
            let page = objections::page(ctx, &poll, filter.answered, after, rows)?;
            Ok(page.into_iter().map(|row| exact_figures::redact_objection(access, row)).collect())
        })
    })
}

/// Get an objection's text and author.
///
/// The access is recorded in the audit log. Only the chair, members and supervisors may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/objections/{objection}/look")]
#[operation_id = "look"]
#[responds(200, "The objection", ObjectionDetails)]
fn show_objection(call: StaffCall, path: PathParams<ObjectionPath>) -> PendingAnswer {
    call.write_with_poll(NO_BODY, move |ctx, access, poll| {
        let objection = objections::find(ctx, &poll, path.parse_number()?)?;

        let Statement { person, text } = objections::get_details(ctx, access, &objection)?;
        let details = ObjectionDetails {
            name: person.name.clone(),
            room: person.room.clone(),
            contact: person.contact.clone(),
            text: text.to_string(),
            signed_in: person.sign_in.is_some(),
            flat: person.flat.clone().map(Address::from),
        };
        reply::json(200, &details)
    })
}

/// Find out when and how the disputed ballots were cast.
///
/// Returns the ballots for the objection's `flat`, or for its `room` if no flat was given. Only
/// supervisors may do this, and the access is recorded in the audit log. Returns `404` if the
/// objection is not about a ballot.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/objections/{objection}/ballots/look")]
#[operation_id = "look_at_ballots"]
#[responds(200, "The flat's voters and their ballots", ObjectedFlat)]
fn show_objected_ballots(call: StaffCall, path: PathParams<ObjectionPath>) -> PendingAnswer {
    call.write_with_poll(NO_BODY, move |ctx, access, poll| {
        let objection = objections::find(ctx, &poll, path.parse_number()?)?;

        let voters = objections::load_casts_and_log_access(ctx, access, &poll, &objection)?;
        let view = ObjectedFlat { voters: voters.into_iter().map(ObjectedVoter::from).collect() };
        reply::json(200, &view)
    })
}

/// Answer an objection or replace its answer.
///
/// Only the chair and members may do this.
#[route(PUT, "/api/v1/communities/{community}/polls/{poll}/objections/{objection}/answer")]
#[operation_id = "answer_one"]
#[header("If-Match", "The objection's version, in quotation marks")]
#[responds(200, "Answered", ObjectionListItem, headers("ETag"))]
fn answer_objection(
    call: StaffCall,
    path: PathParams<ObjectionPath>,
    body: Body<NewAnswer>,
) -> PendingAnswer {
    let version = call.if_match_version();
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let number = path.parse_number()?;
        objections::find(ctx, &poll, number)?;

        let version = version?;
        let row = objections::answer(ctx, access, &poll, number, version, &body.read()?.into())?;
        let version = row.version;

        let miscount = Some(findings::admits_miscount(ctx, &row)?);
        let awaiting = rulings::find_awaited(ctx, &poll)?;
        let row = exact_figures::redact_objection(access, row);
        let view = ObjectionListItem { miscount, awaiting, ..row.into() };
        Ok(reply::with_version(reply::json(200, &view)?, version))
    })
}

/// Give one answer to several objections.
///
/// Only the chair and members may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/objection-answers")]
#[operation_id = "answer_many"]
#[responds(200, "The newly answered objections", AnsweredObjections)]
fn answer_objections(call: StaffCall, body: Body<BulkAnswerBody>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let BulkAnswerBody { numbers, answer } = body.read()?;

        let numbers = objections::answer_many(ctx, access, &poll, &numbers, &answer.into())?;
        let awaiting = rulings::find_awaited(ctx, &poll)?;
        reply::json(200, &AnsweredObjections { numbers, awaiting })
    })
}

/// List a public poll's objections and their answers.
#[route(GET, "/api/v1/public/polls/{poll}/objections")]
#[tag = "public"]
#[operation_id = "public_list"]
#[responds(200, "A page, oldest first", Page<PublicObjection>)]
fn list_public_objections(
    call: Call,
    path: PathParams<PublicPollPath>,
    page: QueryParams<PageQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let (poll, _) = polls::load_public(ctx, &path.poll)?;
        let (rows, after) = page.parse_numbered(0)?;

        let items = objections::page(ctx, &poll, None, after, rows)?;
        let page = Page::new(
            items,
            rows,
            |row| [row.number.to_string()],
            |row| PublicObjection::new(&row, None),
        );
        Ok(reply::with_one_minute_cache(reply::json(200, &page)?))
    })
}

/// Object to something that was published for a poll.
///
/// The response does not reveal whether the person is on the roll. Repeating an unanswered
/// objection returns its existing number.
#[route(POST, "/api/v1/public/polls/{poll}/objections")]
#[tag = "public"]
#[operation_id = "raise"]
#[optional_header("Yepiao-Secret", "An owner token, to object as a signed-in owner")]
#[responds(201, "The objection's number", CreatedObjection)]
async fn raise_objection(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<NewObjection>,
) -> Answer {
    call.check_attempt_limit()?;
    let denies_having_voted = body.read().is_ok_and(|objection| {
        ObjectionTopic::parse(&objection.about) == Some(ObjectionTopic::Ballot)
    });
    let submitter = call.count_submission(if denies_having_voted {
        Submission::Denial
    } else {
        Submission::Objection
    });

    let pass = call.secret();
    call.write_anonymous(body.raw_bytes(), move |ctx| {
        let NewObjection { about, name, room, contact, text, flat } = body.read()?;
        let mut statement = Statement::new(&name, &room, &contact, text);
        statement.person.flat = flat.map(Into::into);

        let (_, community) = polls::load_public(ctx, &path.poll)?;
        raisers::sign_statement(ctx, &community.id, &pass, &mut statement)?;
        let number =
            objections::submit(ctx, &path.poll, &ObjectionInput { about, statement }, submitter)?;
        Ok(Ok(reply::json(201, &CreatedObjection { number })?))
    })
    .await
}
