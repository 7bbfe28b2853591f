//! Reminders by SMS (催票).

use yepiao_flows::voting::balloting::casting::reminders;
use yepiao_server::prelude::*;

use crate::voting::casting::sessions::SessionBody;

/// A voter's reminder.
#[response]
struct VoterReminder {
    /// When the reminder will be sent.
    at: Rfc3339,
}

/// The stairwell (单元) whose voters should be reminded. Write its name exactly as in the turnout
/// list.
#[request]
struct NewStairReminder {
    building: String,
    stair: String,
}

/// A reminder for the voters of one stairwell (单元).
#[convert(from = reminders::StairReminder)]
#[response]
struct StairReminder {
    building: String,
    stair: String,
    /// When the messages are sent.
    #[maps_to(sent_at)]
    at: Rfc3339,
}

/// A summary of a poll's reminders.
#[response]
struct ReminderSummary {
    /// The number of voters who asked for a reminder.
    requested: i64,
    /// The reminders sent to the voters of a stairwell, oldest first.
    stairs: Vec<StairReminder>,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voting", {
        request_reminder: Public,
        remind_stair: Access::community(Permission::Conduct),
        list_reminders: Access::poll(Permission::SeeTurnout).read_only(),
    });
}

/// Ask for a reminder by SMS.
///
/// The reminder is sent once, about two days before voting ends. If fewer than four days are left,
/// it is sent halfway through the remaining time. No second factor is needed.
#[route(POST, "/api/v1/public/polls/{poll}/cast-sessions/reminder")]
#[responds(200, "Scheduled", VoterReminder)]
async fn request_reminder(
    call: Call,
    path: PathParams<PublicPollPath>,
    body: Body<SessionBody>,
) -> Answer {
    let SessionBody { session } = call.read_body(&body)?;
    let poll = call.casting_poll(&path.poll).await?;
    let send_at = call
        .write_anonymous_value(move |ctx| Ok(reminders::request_reminder(ctx, &poll, &session)?))
        .await?;
    call.to_response(reply::json(200, &VoterReminder { at: to_rfc3339(send_at) }))
}

/// Remind the voters in a stairwell who have not voted yet.
///
/// The chair can do this at most once every three days per stairwell. Messages are held back
/// between 21:00 and 08:00. The response does not reveal the recipients.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/reminders")]
#[responds(202, "Queued", StairReminder)]
fn remind_stair(call: StaffCall, body: Body<NewStairReminder>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let NewStairReminder { building, stair } = body.read()?;
        let reminder = reminders::remind_stair(ctx, access, &poll, building, stair)?;
        reply::json(202, &StairReminder::from(reminder))
    })
}

/// List the reminders sent to whole stairwells, and count the reminders that voters requested.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/reminders")]
#[responds(200, "The reminders", ReminderSummary)]
fn list_reminders(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, access, poll| {
        let (requested, stairs) = reminders::reminder_summary(ctx, access, &poll)?;
        let stairs = stairs.into_iter().map(StairReminder::from).collect();
        reply::json(200, &ReminderSummary { requested, stairs })
    })
}
