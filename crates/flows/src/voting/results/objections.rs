//! Objections (异议): anybody can object to what a poll publishes, without an account. The
//! preparatory group answers with a reason.
//!
//! What the objector writes is an encrypted [`Statement`]; only a summary is published with the
//! answer.
//!
//! An unanswered objection blocks the poll's next step
//! ([`Course`](yepiao_assembly::course::Course)). After the announcement, an objection can no
//! longer change the roll or the lists. If it is upheld, its
//! [finding](crate::voting::balloting::findings) says which votes are in doubt.

use yepiao_assembly::message::set::Decision;
use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::mention::Person;
use yepiao_store::TextEnum;
use yepiao_store::owners::raiser::{self, StatementKind};
use yepiao_store::voting::objection::{self, Objection, ObjectionTopic};

use crate::InvalidField;
use crate::base::statement::{
    self, DUPLICATE_CHECK_LIMIT, Locations, MAX_SUMMARY_LEN, MAX_TEXT_LEN, MAX_UNANSWERED,
    Objector, Statement,
};
use crate::base::submission_limits::Submitter;
use crate::owners::raisers;
use crate::voting::balloting::casting::cast_details::{self, VoterCasts};
use crate::voting::balloting::findings;
use crate::voting::convening::prelude::*;
use crate::voting::results::objection_answers;
use crate::voting::results::rulings::oversight;

/// The column that stores the objector's encrypted name and contact data.
const PERSON_COLUMN: &str = "objections.person";
/// The column that stores the objector's encrypted text.
const TEXT_COLUMN: &str = "objections.text";

#[derive(Clone)]
pub struct ObjectionInput {
    /// The topic: which publication the objection is about.
    pub about: String,
    pub statement: Statement,
}

pub(super) fn locations(id: &ObjectionId) -> Locations<'_> {
    [StorageLocation(PERSON_COLUMN, id), StorageLocation(TEXT_COLUMN, id)]
}

pub(super) fn open_statement(ctx: &Context<'_>, objection: &Objection) -> Result<Statement> {
    Statement::open(ctx, locations(&objection.id), &objection.person, &objection.text)
}

/// Whether the objection's topic has been published. Objections to ballots are possible once voting
/// has begun.
fn is_published(poll: &Poll, topic: ObjectionTopic) -> bool {
    match topic {
        ObjectionTopic::Roll => poll.course.roll().is_some(),
        ObjectionTopic::Candidates => poll.course.candidates().is_some(),
        ObjectionTopic::Notice => poll.announcement().is_some(),
        ObjectionTopic::Ballot => poll.phase() >= Phase::Open,
        ObjectionTopic::Result => poll.course.result().is_some(),
    }
}

/// Submits an objection and returns its number. The answer is later published under this number.
/// The response is the same for every objector. An exact duplicate of an unanswered objection gets
/// the existing number.
pub fn submit(
    ctx: &mut Context<'_>,
    poll: &PollId,
    new: &ObjectionInput,
    submitter: Submitter,
) -> Result<i64> {
    let (unlocked_poll, community) = polls::load_public(ctx, poll)?;
    // Lock the poll, so that a step that counts open objections cannot run at the same time.
    let poll = polls::lock_as_system(ctx, &unlocked_poll.row.id)?;
    let topic = fields::parse_enum::<ObjectionTopic>("about", &new.about)?;
    let statement = new.statement.validate()?;

    // No new objections are accepted after the deadline. Only earlier objections that are
    // unanswered can still delay the result.
    let is_past_deadline = poll.phase() == Phase::Published
        && polls::objection_deadline(&poll).is_some_and(|until| ctx.now >= until);
    if is_past_deadline || poll.phase() >= Phase::Final {
        return Err(Refusal::ObjectionsOver.into());
    }
    if !is_published(&poll, topic) {
        return Err(Refusal::NotPublished.into());
    }

    let masked = statement.masked_name();
    for previous_row in
        objection::newest_unanswered(ctx.conn, &poll.row.id, topic, &masked, DUPLICATE_CHECK_LIMIT)?
    {
        if open_statement(ctx, &previous_row)? == statement {
            return Ok(previous_row.number);
        }
    }

    // Objections to ballots (我没投过) have a separate limit of the same size.
    let same_quota_topics: Vec<ObjectionTopic> = ObjectionTopic::ALL
        .iter()
        .copied()
        .filter(|other| (*other == ObjectionTopic::Ballot) == (topic == ObjectionTopic::Ballot))
        .collect();
    let unanswered = objection::count_unanswered(ctx.conn, &poll.row.id, &same_quota_topics)?;
    if !submitter.may_submit(unanswered, MAX_UNANSWERED) {
        return Err(Refusal::TooManyObjections.into());
    }

    let number = objection::reserve_next_number(ctx.conn, &poll.row.id)?.ok_or(Error::NotFound)?;
    let id: ObjectionId = ctx.new_id();
    let [person, text] = statement.seal(ctx, locations(&id))?;
    let row = Objection {
        poll_id: poll.row.id.clone(),
        number,
        version: 1,
        about: topic,
        state: poll.phase(),
        at: ctx.now,
        masked_name: masked,
        person,
        text,
        answered_at: None,
        decision: None,
        summary: None,
        answer: None,
        disputed_people: None,
        disputed_area: None,
        id,
    };
    objection::add(ctx.conn, &row)?;
    let kind = StatementKind::Objection;
    raisers::link_statement(ctx, &community.id, kind, &row.id, &statement.person)?;

    let details = [("number", number.into()), ("about", topic.as_str().into())];
    audit::record(ctx, &community.id, None, Action::ObjectionRaised, &poll.row.id, &details)?;
    Ok(number)
}

/// Returns a page of a poll's objections with numbers greater than `after`.
pub fn page(
    ctx: &mut Context<'_>,
    poll: &Poll,
    answered: Option<bool>,
    after: i64,
    limit: i64,
) -> Result<Vec<Objection>> {
    Ok(objection::page(ctx.conn, &poll.row.id, answered, after, limit)?)
}

pub fn find(ctx: &mut Context<'_>, poll: &Poll, number: i64) -> Result<Objection> {
    objection::by_number(ctx.conn, &poll.row.id, number)?.ok_or(Error::NotFound)
}

/// The objector's name, normalised like names on the roll, for searching.
pub fn objector_name(ctx: &Context<'_>, objection: &Objection) -> Result<Zeroizing<String>> {
    Ok(Zeroizing::new(typed::name(&decrypt_objector(ctx, objection)?.name)))
}

fn decrypt_objector(ctx: &Context<'_>, objection: &Objection) -> Result<Objector> {
    Ok(ctx.vault.open_json(StorageLocation(PERSON_COLUMN, &objection.id), &objection.person)?)
}

/// Returns the objector and the text. The access is recorded in the audit log first.
pub fn get_details(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    objection: &Objection,
) -> Result<Statement> {
    let details = [("number", objection.number.into())];
    let poll_id = &objection.poll_id;
    audit::record_in_community(ctx, access, Action::LookedAtObjection, poll_id, &details)?;
    open_statement(ctx, objection)
}

/// Returns when and how the disputed ballots were cast, and logs the access with the voters'
/// numbers.
///
/// It looks up the flat named in the objection, or the objector's own flat if none is named. Fails
/// with [`Error::NotFound`] unless the objection is about a ballot.
pub fn load_casts_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    objection: &Objection,
) -> Result<Vec<VoterCasts>> {
    // A poll that was cancelled before it opened has no voters.
    if objection.about != ObjectionTopic::Ballot || poll.course.opening().is_none() {
        return Err(Error::NotFound);
    }

    let flat = find_disputed_flat(ctx, objection)?;
    let voters = cast_details::load_by_flat(ctx, poll, &flat)?;

    let numbers: Vec<String> = voters.iter().map(|found| found.voter.number.to_string()).collect();
    let details = [("number", objection.number.into()), ("voter", numbers.join(", ").into())];
    audit::record_in_community(ctx, access, Action::LookedAtCasts, &objection.poll_id, &details)?;
    Ok(voters)
}

/// Returns the flat named in an objection, or the objector's own flat if none is named.
pub(super) fn find_disputed_flat(ctx: &Context<'_>, objection: &Objection) -> Result<UnitAddress> {
    let objector = decrypt_objector(ctx, objection)?;
    Ok(objector.flat.clone().unwrap_or_else(|| UnitAddress {
        building: String::new(),
        stair: String::new(),
        room: objector.room.clone(),
    }))
}

/// An answer to an objection. All of its fields except `voters` are published.
#[derive(Debug, Clone)]
pub struct Answer {
    /// The decision: `upheld`, `partly` or `rejected`.
    pub decision: String,
    /// A summary of the objection, without names.
    pub summary: String,
    /// The answer and its reason.
    pub answer: String,
    /// The maximum weight (people and area) that the objection could affect. Only set for
    /// objections made after the announcement.
    pub disputed: Option<Weight>,
    /// The numbers of the voters whose votes are in doubt.
    pub voters: Option<Vec<i64>>,
    /// Whether the paper ballots were miscounted.
    pub miscount: Option<bool>,
}

/// Rejects an answer that would reveal the objector's identity. Details that cannot be decrypted
/// are ignored, so that they do not block the poll.
fn check_answer_is_anonymous(
    ctx: &Context<'_>,
    objection: &Objection,
    answer: &Answer,
) -> Result<()> {
    let objector = decrypt_objector(ctx, objection).unwrap_or_default().to_person();
    statement::check_summary(&objector, "summary", &answer.summary)?;
    statement::check_answer(&objector, "answer", &answer.answer)
}

/// Answers an objection or replaces its answer, unless somebody else changed it since `version`.
pub fn answer(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    number: i64,
    version: i64,
    answer: &Answer,
) -> Result<Objection> {
    let row = save_answer(ctx, access, poll, number, version, answer)?;
    // Check this after saving, which validates the text lengths. A failure rolls the answer back.
    check_answer_is_anonymous(ctx, &row, answer)?;

    oversight::review_rejections(ctx, poll, &access.caller().account, &[number])?;
    Ok(row)
}

fn save_answer(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    number: i64,
    version: i64,
    answer: &Answer,
) -> Result<Objection> {
    let mut row = find(ctx, poll, number)?;
    let decision = fields::parse_enum("decision", &answer.decision)?;
    let summary = fields::line("summary", &answer.summary, MAX_SUMMARY_LEN);
    let text = fields::text("answer", &answer.answer, MAX_TEXT_LEN);
    fields::accept_all!(summary, text);
    let disputed = objection_answers::apply_answer(ctx, poll, &row, decision, answer)?;

    row.summary = Some(summary);
    row.answer = Some(text);
    let is_new_decision = row.decision.replace(decision) != Some(decision);
    row.answered_at = Some(ctx.now);
    (row.disputed_people, row.disputed_area) =
        match (findings::is_after_announcement(&row), disputed) {
            (_, None) => (None, None),
            (true, Some(disputed)) => disputed_columns(ctx, poll, disputed)?,
            (false, Some(_)) => {
                return Err(
                    Refusal::Field { field: "disputed", reason: FieldError::Unknown }.into()
                );
            }
        };

    row.version = version;
    if !objection::save_answer(ctx.conn, &row)? {
        return Err(Refusal::Stale.into());
    }
    row.version = version.saturating_add(1);

    if is_new_decision {
        notify_objector(ctx, access, &row)?;
    }
    let details = [("number", number.into()), ("decision", answer.decision.as_str().into())];
    audit::record_in_community(ctx, access, Action::ObjectionAnswered, &poll.row.id, &details)?;
    Ok(row)
}

/// Notifies the objector of the answer. If their details cannot be decrypted, the error is only
/// logged, so that it does not block the poll.
fn notify_objector(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    objection: &Objection,
) -> Result<()> {
    match decrypt_objector(ctx, objection) {
        Ok(objector) => {
            let number = objection.number.to_string();
            let values = [("number", number.as_str())];
            let community = access.community();
            raisers::notify_sender(ctx, community, Decision::ObjectionAnswered, &objector, &values)
        }
        Err(error) => {
            tracing::error!(%error, "an objector's contact cannot be read");
            Ok(())
        }
    }
}

/// Rejects a bulk answer that would reveal any of its objectors. A spammer can use common words as
/// names, so the error lists the objections that need other wording.
fn check_bulk_answer_is_anonymous(
    ctx: &Context<'_>,
    objections: &[Objection],
    answer: &Answer,
) -> Result<()> {
    // A summary may contain nobody's phone number, so answering separately would not help.
    statement::check_summary(&Person::default(), "summary", &answer.summary)?;

    let mut faults = Vec::new();
    let mut numbers = Vec::new();
    for objection in objections {
        match check_answer_is_anonymous(ctx, objection, answer) {
            Err(Error::InvalidFields(found)) => {
                faults = found;
                numbers.push(objection.number.to_string());
            }
            other => other?,
        }
    }
    if numbers.is_empty() {
        return Ok(());
    }

    let messages = [
        format!(
            "答复里有第 {} 号异议提出人的姓名、房号或电话。请改写，或者把这几条另行答复",
            numbers.join("、")
        ),
        format!(
            "The text contains the name, flat or phone number given in these objections: {}. Reword it, or answer them separately",
            numbers.join(", ")
        ),
    ];
    faults.push(InvalidField { pointer: "/numbers".to_owned(), code: "personal_data", messages });
    Err(Error::InvalidFields(faults))
}

/// Gives the same answer to all of these objections that are still unanswered, and returns their
/// numbers. `disputed` is stored only for those submitted after the announcement.
pub fn answer_many(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    numbers: &[i64],
    template: &Answer,
) -> Result<Vec<i64>> {
    if numbers.is_empty() || i64::try_from(numbers.len()).unwrap_or(i64::MAX) > MAX_UNANSWERED {
        let reason = if numbers.is_empty() { FieldError::Empty } else { FieldError::Large };
        return Err(Refusal::Field { field: "numbers", reason }.into());
    }

    let mut answered = Vec::new();
    let mut rows = Vec::new();
    for &number in numbers {
        let unknown_error = Refusal::Field { field: "numbers", reason: FieldError::Unknown };
        let row = objection::by_number(ctx.conn, &poll.row.id, number)?.ok_or(unknown_error)?;
        if row.answered_at.is_none() {
            let adjusted_answer = Answer {
                disputed: template.disputed.filter(|_| findings::is_after_announcement(&row)),
                ..template.clone()
            };
            save_answer(ctx, access, poll, number, row.version, &adjusted_answer)?;
            answered.push(number);
        }
        rows.push(row);
    }

    // Saving has validated the text lengths. A failure rolls the answers back.
    if !answered.is_empty() {
        check_bulk_answer_is_anonymous(ctx, &rows, template)?;
    }

    oversight::review_rejections(ctx, poll, &access.caller().account, &answered)?;
    Ok(answered)
}

/// Erases the objectors' details and texts. The published answers are kept.
pub(crate) fn erase_objectors(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    for row in page(ctx, poll, None, 0, i64::MAX)? {
        let [person, text] = Statement::erased().seal(ctx, locations(&row.id))?;
        objection::erase(ctx.conn, &row.id, &person, &text)?;
        raiser::delete(ctx.conn, &row.id)?;
    }
    Ok(())
}

/// Converts the disputed weight to column values. Refused if it exceeds the roll's total.
fn disputed_columns(
    ctx: &mut Context<'_>,
    poll: &Poll,
    disputed: Weight,
) -> Result<(Option<i64>, Option<i64>)> {
    let fault = Refusal::Field { field: "disputed", reason: FieldError::Large };
    let version =
        poll.row.roll_version_id.as_ref().or_inconsistent(poll, "is announced but has no roll")?;
    if !disputed.within(polls::load_voter_list(ctx, poll, version)?.entitled()) {
        return Err(fault.into());
    }
    let column = |number: u64| i64::try_from(number).map_err(|_| fault);
    Ok((Some(column(disputed.people)?), Some(column(disputed.area)?)))
}
