//! Information about the service itself. The web app shows it, so that nobody mistakes a demo for a
//! real vote.

use actix_web::HttpResponse;
use yepiao_flows::accounts::invite;
use yepiao_flows::owners::messages::Coverage;
use yepiao_flows::owners::phone_changes::notices;
use yepiao_server::prelude::*;

/// Information about the service.
#[response(as = Service)]
#[allow(clippy::struct_excessive_bools, reason = "independent facts, as the pages ask for them")]
struct ServiceInfo {
    /// Whether this is the demo: one process generated all keys and credentials, and nothing is
    /// secret.
    demo: bool,
    /// Whether anybody can set the service's clock.
    test_clock: bool,
    /// Whether the first account has yet to be created. Its invitation link is available only on
    /// the server, from `yepiao serve` or `yepiao admin invite`.
    needs_first_account: bool,
    /// Whether owners' phones can reach the service. If not, printouts carry no links.
    has_public_address: bool,
    /// Whether the service runs as `yepiao desktop`, whose operator uses a menu instead of commands.
    #[schema(required = false)]
    desktop: bool,
    /// The current time on the service's clock.
    now: Rfc3339,
    /// The single-file pages that work offline. `yepiao pages` prints the same list.
    offline_pages: Vec<OfflinePage>,
    sms: SmsInfo,
}

/// How the service sends SMS.
#[response]
struct SmsInfo {
    /// Whether an SMS provider is configured. If not, no code or other message will arrive.
    available: bool,
    /// The sender's name, shown in 【】 at the start of each message.
    signature: String,
    /// Whether the provider sends only one-time codes: no slips, reminders, confirmations of a
    /// ballot or decisions.
    codes_only: bool,
    /// Whether the message with a slip's serial number includes a link to the page for entering it.
    slip_has_link: bool,
    /// The daily limit per community on notifications to phone numbers that were replaced by
    /// imports or by corrections. It is 0 if the provider cannot send them.
    phone_change_notices: i64,
}

/// A page that can be saved as a local file and used offline.
#[response]
struct OfflinePage {
    /// The file's name, which is also its path in the service.
    name: String,
    /// SHA-256 of the file, hexadecimal.
    sha256: String,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        show_service: Public,
    });
}

/// Get the service's current time, and whether the service is used for real votes.
#[route(GET, "/api/v1/public/service")]
#[operation_id = "shown"]
#[responds(200, "Information about the service", ServiceInfo)]
async fn show_service(call: Call) -> Answer {
    let service = call.service();
    let demo = service.clock().is_demo();
    let test_clock = service.clock().is_movable();
    let pages = service.pages().offline_digests();
    let offline_pages = pages
        .map(|(name, digest)| OfflinePage { name: name.into(), sha256: digest.to_string() })
        .collect();

    let sender = service.sms();
    // The tour shows codes on its pages, and no other message.
    let coverage = if service.guide().is_some() { Coverage::CodesOnly } else { sender.coverage() };
    let sms = SmsInfo {
        available: coverage.is_available(),
        signature: sender.signature().to_owned(),
        codes_only: coverage == Coverage::CodesOnly,
        slip_has_link: sender.slip_has_link(),
        phone_change_notices: notices::daily_quota(coverage),
    };

    Ok(HttpResponse::Ok().json(ServiceInfo {
        demo,
        test_clock,
        needs_first_account: needs_first_account(&call).await,
        has_public_address: service.has_public_address(),
        desktop: service.is_desktop(),
        now: to_rfc3339(service.now()),
        offline_pages,
        sms,
    }))
}

async fn needs_first_account(call: &Call) -> bool {
    if call.service().has_seen_operator() {
        return false;
    }

    match call.query_anonymous_value(|ctx| Ok(invite::has_operator(ctx)?)).await {
        Ok(true) => {
            call.service().remember_operator();
            false
        }
        Ok(false) => true,
        // The rest of the response is still useful while the database is down.
        Err(_) => false,
    }
}
