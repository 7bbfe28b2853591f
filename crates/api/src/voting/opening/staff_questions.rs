//! What a poll's staff confirm about each other.

use yepiao_flows::accounts::access;
use yepiao_flows::voting::convening::polls::{self, Poll};
use yepiao_flows::voting::results::staffing::{self, StaffQuestionKind};
use yepiao_server::prelude::*;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        show_staff_questions: Access::poll(Permission::Rule).read_only(),
        confirm_staff_question: Access::poll(Permission::Rule),
    });
}

/// The open questions about a poll's staff.
#[response]
struct StaffQuestions {
    questions: Vec<StaffQuestion>,
}

/// Something that a colleague can confirm about a staff member.
#[response]
struct StaffQuestion {
    id: String,
    /// What you confirm:
    ///
    /// - `reset`, `invitation`: you watched this person choose their own password.
    /// - `namesake`: this person is not the nominee with the same name.
    /// - `allow_reset`, `allow_removal`: the chair may reset this person's password, or remove them,
    ///   in the next 24 hours.
    kind: StaffQuestionKind,
    account: String,
    /// The name under which the account acts in this poll.
    name: String,
    /// When the reset link or invitation was used.
    #[schema(value_type = Option<String>, format = DateTime)]
    since: Option<Rfc3339>,
    /// When a posted notice lets the account work without a confirmation, except in rulings. For a
    /// reset that preceded the meeting notice, this is when the meeting was announced.
    #[schema(value_type = Option<String>, format = DateTime)]
    announced_from: Option<Rfc3339>,
    /// Whether the question currently prevents any step other than a ruling.
    is_blocking: bool,
    /// The names of the people who can confirm.
    confirmers: Vec<String>,
    /// Whether you are one of them.
    can_confirm: bool,
}

/// The question that you answer with yes.
#[request]
struct StaffConfirmation {
    /// The question's `id`.
    #[schema(max_length = 200)]
    question: String,
}

fn load_questions(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> yepiao_flows::Result<StaffQuestions> {
    let mut questions = staffing::list_questions(ctx, poll)?;
    // An operator without a role must not learn who has been nominated.
    if access.roles().is_empty() {
        questions.retain(|question| question.kind != StaffQuestionKind::Namesake);
    }

    let questions = questions.iter().map(|question| StaffQuestion {
        id: question.id(),
        kind: question.kind,
        account: question.about.account().to_string(),
        name: question.about.name().to_owned(),
        since: question.since.map(to_rfc3339),
        announced_from: question.announced_from.map(to_rfc3339),
        is_blocking: question.is_blocking,
        confirmers: question.confirmers.iter().map(|person| person.name().to_owned()).collect(),
        can_confirm: question.find_confirmer(&access.caller().account).is_some(),
    });
    Ok(StaffQuestions { questions: questions.collect() })
}

/// List what colleagues can confirm about a poll's staff.
///
/// Use this after the errors `accounts_linked`, `witness_password_reset`, `same_person`,
/// `staff_namesake` and `needed_for_ruling`.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/staff-questions")]
#[responds(200, "The open questions", StaffQuestions)]
fn show_staff_questions(call: StaffCall, path: PathParams<PollPath>) -> PendingAnswer {
    call.query(move |ctx, access| {
        // The console asks on every page, including for erased polls and members who face recall.
        let reader = access::authorize(ctx, access.caller(), &path.community, Permission::See)?;
        let poll = polls::load(ctx, &reader, &path.poll)?;
        reply::json(200, &load_questions(ctx, &reader, &poll)?)
    })
}

/// Confirm something about a colleague.
///
/// You must not be linked to their account or have an interest in the outcome. Confirming a `reset`
/// or an `invitation` revokes the account's API tokens, and does not change its earlier acts.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/staff-questions/confirm")]
#[responds(200, "The remaining questions", StaffQuestions)]
fn confirm_staff_question(call: StaffCall, body: Body<StaffConfirmation>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        staffing::confirm_question(ctx, access, &poll, &body.read()?.question)?;
        reply::json(200, &load_questions(ctx, access, &poll)?)
    })
}
