//! Demo routes: sign in as any demo account, and run the guided tour.
//! They exist only in the demo, where nothing is secret, so they are not in the OpenAPI document.
//!
//! The routes are under `/api/demo/` and need no authentication.
//!
//! | Route | Purpose |
//! |---|---|
//! | `GET people` | Lists the staff accounts. |
//! | `POST sessions` | Signs in as the account with the given `login`. |
//! | `POST owner-sessions` | Sets the My Home cookie for the given `unit` and `name`. |
//! | `POST slips` | Returns an unused slip, with its `url` and `serial`. |
//! | `GET slips/{serial}` | Reports whether the slip is still `unused`. |
//! | `GET sms` | Returns the latest SMS code, unless it has expired. |
//! | `POST close` | Skips to the end of voting. |
//! | `POST count` | Counts and publishes the result, inventing the choices on paper ballots. |
//! | `POST restart` | Deletes the database and starts again. |
//! | `GET tour` | Reports the progress of the tour, which all visitors share. |
//!
//! `close`, `count` and `restart` return 202 and run in the background, until `tour` reports that
//! `busy` is false.

pub(crate) mod empty;
pub(crate) mod tour;

use std::future::ready;

use actix_web::HttpResponse;
use actix_web::http::Method;
use yepiao_assembly::course::CourseRefusal;
use yepiao_election::serial::Serial;
use yepiao_flows::accounts::{sign_in, staff};
use yepiao_flows::owners::claimed_identity::ClaimedIdentity;
use yepiao_flows::owners::codes::CODE_TTL;
use yepiao_flows::owners::{pass, remembered};
use yepiao_flows::upkeep::demo::{self, TourStage};
use yepiao_server::http::session::session_response;
use yepiao_server::http::visitor_cookie::VisitorCookie;
use yepiao_server::outside::gateway::Outbox;
use yepiao_server::prelude::request;
use yepiao_server::prelude::*;
use yepiao_server::state::tour::{Job, JobFailure, Tour};
use yepiao_server::views::demo::to_demo_people;
use yepiao_server::views::rolls::Unit;

pub(crate) fn routes(router: &mut Router, tour: Option<&Arc<Tour>>) {
    router.add_undocumented(Method::GET, "/api/demo/people", list_people);
    router.add_undocumented(Method::POST, "/api/demo/sessions", create_session);
    router.add_undocumented(Method::GET, "/api/demo/sms", get_latest_code_sms);

    let Some(tour) = tour else { return };
    let shared_tour = tour.clone();
    router.add_undocumented(Method::GET, "/api/demo/tour", move |call: Call| {
        get_tour(call, &shared_tour)
    });

    let shared_tour = tour.clone();
    router.add_undocumented(Method::POST, "/api/demo/slips", move |call: Call| {
        take_unused_slip(call, shared_tour.clone())
    });

    let shared_tour = tour.clone();
    let slip_handler =
        move |call: Call, path: PathParams<SlipPath>| get_slip_status(call, path, &shared_tour);
    router.add_undocumented(Method::GET, "/api/demo/slips/{serial}", slip_handler);

    let shared_tour = tour.clone();
    let session_handler =
        move |call: Call, body: Body<DemoOwner>| remember_owner(call, body, &shared_tour);
    router.add_undocumented(Method::POST, "/api/demo/owner-sessions", session_handler);

    for (path, job) in [
        ("/api/demo/close", Job::Close),
        ("/api/demo/count", Job::Count),
        ("/api/demo/restart", Job::Restart),
    ] {
        let shared_tour = tour.clone();
        router.add_undocumented(Method::POST, path, move |_: Call| {
            shared_tour.request_job(job);
            ready(Ok(HttpResponse::Accepted().finish()))
        });
    }
}

/// The account to sign in as.
#[request]
struct DemoSignIn {
    login: String,
}

/// The current state of the tour.
#[derive(Serialize)]
struct TourStatus<'s> {
    community: &'s str,
    poll: &'s str,
    stage: TourStage,
    busy: bool,
    failed: Option<&'s JobFailure>,
}

#[request]
struct DemoOwner {
    unit: Unit,
    name: Zeroizing<String>,
}

/// A slip that a demo visitor can vote with.
#[derive(Serialize)]
struct DemoSlip {
    /// The path and fragment of `url`.
    link: String,
    /// The link in the slip's QR code, which `yepiao vote` accepts.
    url: String,
    room: String,
    serial: String,
}

#[derive(Deserialize)]
struct SlipPath {
    serial: String,
}

#[derive(Serialize)]
struct SlipStatus {
    unused: bool,
}

/// An SMS with a one-time code.
#[derive(Serialize)]
struct DemoSms<'m> {
    id: &'m str,
    text: &'m str,
    code: &'m str,
}

fn list_people(call: Call) -> PendingAnswer {
    call.query_anonymous(|ctx| reply::json(200, &to_demo_people(staff::list_demo_accounts(ctx)?)))
}

async fn create_session(call: Call, body: Body<DemoSignIn>) -> Answer {
    let DemoSignIn { login } = call.read_body(&body)?;

    // Sign existing accounts in without waiting for startup, because the demo uses them to create
    // the other accounts.
    if empty::is_starting(&call) {
        let login = login.clone();
        let attempt = call
            .write_anonymous_value(move |ctx| Ok(sign_in::open_demo_session(ctx, &login)?))
            .await;
        if let Ok(tokens) = attempt {
            return session_response(&call, tokens);
        }
        empty::wait_until_ready(&call).await?;
    }

    let tokens =
        call.write_anonymous_value(move |ctx| Ok(sign_in::open_demo_session(ctx, &login)?)).await?;
    session_response(&call, tokens)
}

/// Signs an owner in without an SMS code, because all visitors would share that owner's rate limit.
fn remember_owner(call: Call, body: Body<DemoOwner>, tour: &Tour) -> PendingAnswer {
    let community = CommunityId::new(tour.status().community_id);
    let cookie = VisitorCookie::of_owner(&call);

    call.query_anonymous(move |ctx| {
        let DemoOwner { unit, name } = body.read()?;
        let identity = ClaimedIdentity { unit: unit.into(), name };
        let issued = pass::issue_demo_pass(ctx, &community, &identity)?;
        let new_cookie = remembered::remember(ctx, &community, &cookie.value, &issued)?;

        Ok(cookie.set(reply::no_content(), &community, &new_cookie, ctx.now))
    })
}

fn get_tour(call: Call, tour: &Tour) -> PendingAnswer {
    // Read the status before the database, so that a client that sees a finished job also sees its
    // changes.
    let status = tour.status();
    call.query_anonymous(move |ctx| {
        let community = &status.community_id;
        let poll = &PollId::new(&status.poll_id);
        let stage = demo::load_stage(ctx, poll)?;
        let view = TourStatus {
            community,
            poll,
            stage,
            busy: status.job.is_some(),
            failed: status.failure.as_ref(),
        };
        reply::json(200, &view)
    })
}

fn take_unused_slip(call: Call, tour: Arc<Tour>) -> PendingAnswer {
    let origin = call.service().web_origin().to_owned();
    call.query_anonymous(move |ctx| {
        let status = tour.status();
        if status.job == Some(Job::Restart) {
            return Err(Code::Busy.into());
        }

        let poll = PollId::new(status.poll_id);
        match demo::load_stage(ctx, &poll)? {
            TourStage::Voting => {}
            TourStage::Closed | TourStage::Result => return Err(Refusal::VotingEnded.into()),
            TourStage::Stopped => {
                return Err(Refusal::Course(CourseRefusal::WrongPhase(Phase::Cancelled)).into());
            }
        }

        let slip = tour
            .next_slip(|serial| demo::is_slip_unused(ctx, &poll, serial))?
            .ok_or(Code::NoDemoSlip)?;
        let url = format!("{origin}{}", slip.link);
        let serial = slip.serial.to_string();

        reply::json(200, &DemoSlip { link: slip.link, url, room: slip.room, serial })
    })
}

/// Lets the front page notice that its slip was used on a phone.
fn get_slip_status(call: Call, path: PathParams<SlipPath>, tour: &Tour) -> PendingAnswer {
    let poll = PollId::new(tour.status().poll_id);

    call.query_anonymous(move |ctx| {
        let serial = Serial::parse(&path.serial).map_err(|_| Error::NotFound)?;
        reply::json(200, &SlipStatus { unused: demo::is_slip_unused(ctx, &poll, &serial)? })
    })
}

async fn get_latest_code_sms(call: Call) -> Answer {
    let messages = call.service().sms().outbox().map_or_default(Outbox::messages);
    let oldest_valid = call.service().now() - CODE_TTL;
    let newest_sms = messages
        .iter()
        .rev()
        .filter(|sms| sms.at > oldest_valid)
        .find_map(|sms| Some(DemoSms { id: &sms.id, text: &sms.text, code: sms.code()? }));
    Ok(HttpResponse::Ok().json(newest_sms))
}
