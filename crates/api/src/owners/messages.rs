//! SMS messages and their delivery. Phone numbers and texts are never shown.

use yepiao_assembly::search::Search;
use yepiao_flows::owners::{messages, sending};
use yepiao_server::HandlerError;
use yepiao_server::outside::signature::SignedRequest;
use yepiao_server::prelude::*;
use yepiao_server::render::workbook::Cell;
use yepiao_server::views::Message;
use yepiao_store::TextEnum;
use yepiao_store::owners::message;

use crate::list::{Column, ListPage, ListQuery, ListRow, Order, label_cell, send_list};

/// Maximum number of reports in one request.
const MAX_REPORTS: usize = 200;

/// Display names of the templates.
const TEMPLATE_LABELS: &[(&str, Text)] = &[
    ("code", ["验证码", "Code"]),
    ("trial", ["测试", "Test"]),
    ("slip_sent", ["通知单编号", "Slip serial number"]),
    ("slip_voided", ["通知单作废", "Slip voided"]),
    ("ballot_received", ["收到选票", "Ballot received"]),
    ("ballot_voided", ["选票作废", "Ballot voided"]),
    ("paper_received", ["收到纸质选票", "Paper ballot received"]),
    ("vote_reminder", ["投票提醒", "Reminder to vote"]),
    ("line_entered", ["已代业主登记", "Response entered for an owner"]),
    ("claim_confirmed", ["业主登记已确认", "Registration confirmed"]),
    ("claim_rejected", ["业主登记没有通过", "Registration rejected"]),
    ("nomination_accepted", ["报名通过审查", "Nomination accepted"]),
    ("nomination_rejected", ["报名没有通过审查", "Nomination rejected"]),
    ("objection_answered", ["异议已答复", "Objection answered"]),
    ("issue_answered", ["问题已答复", "Issue answered"]),
    ("request_answered", ["申请已答复", "Request answered"]),
    ("phone_changed", ["手机号已更改", "Phone number changed"]),
];

/// Display names of the failure reasons.
const FAILURE_LABELS: &[(&str, Text)] = &[
    ("refused", ["短信公司不接受", "The carrier refused it"]),
    ("undeliverable", ["送不到这个号码", "The number cannot be reached"]),
    ("attempts", ["试了几次都没有发出去", "Several attempts failed"]),
    ("expired", ["过了时间，不再发", "It was too late to send it"]),
];

impl ListRow for message::Message {
    const NAME: &'static str = "messages";
    const TITLE: Text = ["短信", "Messages"];
    const STATES: &'static [(&'static str, Text)] = &[
        ("waiting", ["等着发", "Waiting"]),
        ("sending", ["正在发", "Being sent"]),
        ("accepted", ["已经交给短信公司", "With the carrier"]),
        ("delivered", ["送到了", "Delivered"]),
        ("failed", ["没有送到", "Failed"]),
    ];
    const ORDERS: &'static [Order<Self>] =
        &[Order::Natural("oldest"), Order::Desc("newest", |message| message.id.to_string())];
    const COLUMNS: &'static [Column<Self>] = &[
        Column(["时间", "Time"], |message| Cell::Time(message.created_at)),
        Column(["内容", "About"], |message| label_cell(TEMPLATE_LABELS, message.kind.as_str())),
        Column(["情况", "Status"], Self::state_cell),
        Column(["从什么时候", "Since"], |message| Cell::Time(message.at)),
        Column(["原因", "Reason"], |message| {
            Cell::from_option(message.because, |reason| label_cell(FAILURE_LABELS, reason.as_str()))
        }),
    ];

    fn key(&self) -> Vec<String> {
        vec![self.id.to_string()]
    }

    fn state(&self) -> &str {
        self.state.as_str()
    }

    fn matches(&self, search: &Search) -> bool {
        let names = TEMPLATE_LABELS
            .iter()
            .find(|(kind, _)| *kind == self.kind.as_str())
            .map_or(["", ""], |(_, labels)| *labels);
        names.iter().any(|name| search.is_in(name))
    }
}

/// Delivery reports.
#[request]
pub(crate) struct Reports {
    #[schema(min_items = 1, max_items = 200)]
    reports: Vec<DeliveryReport>,
}

/// The delivery report for one message.
#[request(as = OneReport)]
struct DeliveryReport {
    /// The message's id.
    #[schema(max_length = 100)]
    id: MessageId,
    state: DeliveryState,
}

/// Whether the message reached the phone.
#[derive(Clone, Copy, PartialEq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Reported)]
enum DeliveryState {
    Delivered,
    Failed,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "messages", {
        list_messages: Access::community(Permission::SeeMessages).read_only(),
        send_trial: Access::community(Permission::TryMessages),
        report_deliveries: Public,
    });
}

/// List the community's messages.
///
/// Only the preparatory group, supervisors and operators may do this. Verification codes are not
/// listed, because they could reveal who is voting.
#[route(GET, "/api/v1/communities/{community}/messages")]
#[operation_id = "list"]
#[responds(200, "A page, oldest first", ListPage<Message>)]
fn list_messages(
    call: StaffCall,
    query: QueryParams<ListQuery<message::Message>>,
) -> PendingAnswer {
    send_list(call, query.into_inner(), Message::from, move |ctx, access, list| {
        let total = message::count_listed(ctx.conn, access.community())?;
        list.read_with_total(ctx, access, Some(total), |ctx, access, [after], rows| {
            Ok(messages::page(ctx, access, &after, rows)?)
        })
    })
}

/// Send a test message to the caller's own phone.
///
/// Between 21:00 and 08:00, sending is delayed until the morning. A community can send five in an
/// hour. Only the chair and operators may do this.
#[route(POST, "/api/v1/communities/{community}/messages/trial")]
#[operation_id = "try_out"]
#[responds(202, "Queued", Message)]
fn send_trial(call: StaffCall) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        reply::json(202, &Message::from(messages::send_test_message(ctx, access)?))
    })
}

/// Report the delivery of messages.
///
/// The SMS gateway calls this route. The signature is the hexadecimal HMAC-SHA-256 of
/// `yepiao/gateway/v1|report|SECONDS|BODY`, with a key that the gateway shares with this service.
/// It is safe to send a report twice.
#[route(POST, "/api/v1/messages/reports")]
#[operation_id = "report"]
#[header("Yepiao-Timestamp", "Seconds since 1970; at most five minutes off", i64)]
#[header("Yepiao-Key", "Name of the key")]
#[header("Yepiao-Signature", "The signature")]
#[responds(204, "Recorded")]
async fn report_deliveries(call: Call, body: Body<Reports>) -> Answer {
    let bytes = body.try_bytes().map_err(|code| call.problem(code.into()))?;
    let report = SignedRequest::new(|name| call.header(name), &bytes);
    if !call.service().sms().is_report_authentic(&report, call.service().now()) {
        return Err(call.problem(Code::BadSignature.into()));
    }

    let Reports { reports } = call.read_body(&body)?;
    if reports.is_empty() || reports.len() > MAX_REPORTS {
        let expected =
            [format!("应有 1 到 {MAX_REPORTS} 条"), format!("Expected 1 to {MAX_REPORTS} reports")];
        return Err(call.problem(HandlerError::malformed("/reports", expected)));
    }

    call.write_anonymous_value(move |ctx| {
        for DeliveryReport { id, state } in &reports {
            sending::record_delivery_report(ctx, id, *state == DeliveryState::Delivered, "")?;
        }
        Ok(())
    })
    .await?;
    Ok(reply::send(reply::no_content()))
}
