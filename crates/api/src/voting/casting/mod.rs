//! Voting: sessions, ballots and receipts, slips sent by SMS, the public log and turnout. Voters
//! need no account. A session begins with a proof of possession of the slip's credential, and a
//! ballot is sent with the session's token.

mod ballots;
mod log;
mod official;
mod own_requests;
mod reminders;
mod remote;
mod requests;
mod sessions;
mod turnout;
mod witness;

use yepiao_server::Router;

pub(crate) fn routes(router: &mut Router) {
    ballots::routes(router);
    sessions::routes(router);
    log::routes(router);
    turnout::routes(router);
    witness::routes(router);
    remote::routes(router);
    official::routes(router);
    reminders::routes(router);
    requests::routes(router);
    own_requests::routes(router);
}
