//! Fetches the timestamps that are due. This runs separately from the scheduler, so that a slow
//! authority cannot delay the opening of a poll.

use std::time::Duration;

use actix_web::web;
use yepiao_flows::voting::convening::time_stamps;

use crate::StampAuthority;
use crate::background::failures::{self, Subject};
use crate::prelude::*;
use crate::state::transaction;

/// Pause between two rounds. Each round fetches at most one timestamp, so that a backlog does not
/// flood the authority.
const TICK: Duration = Duration::from_millis(500);
/// How long to back off after a failure, measured on the service's clock.
const BACKOFF: TimeDelta = TimeDelta::minutes(1);

/// Fetches timestamps until the service stops. Returns immediately if no authority is configured.
pub(crate) async fn fetch_due_stamps(service: web::Data<Service>) {
    let mut failed_at: Option<Timestamp> = None;
    while service.stamp_authority.is_some() {
        actix_web::rt::time::sleep(TICK).await;
        let now = service.now();
        if failed_at.is_some_and(|at| (TimeDelta::ZERO..BACKOFF).contains(&(now - at))) {
            continue;
        }

        let service = service.clone();
        match web::block(move || run_round(&service)).await {
            Ok(Round::Idle | Round::Fetched) => {}
            Ok(Round::Failed) => failed_at = Some(now),
            Err(_) => return,
        }
    }
}

#[derive(PartialEq, Eq)]
enum Round {
    Idle,
    Fetched,
    Failed,
}

/// Returns whether a timestamp was due and has been stored.
pub(super) fn fetch_one(service: &Service) -> bool {
    run_round(service) == Round::Fetched
}

fn run_round(service: &Service) -> Round {
    let Some(authority) = &service.stamp_authority else { return Round::Idle };

    fetch_next(service, authority).unwrap_or_else(|error| {
        failures::report(service, Subject::Service, "time stamps cannot be read or stored", &error);
        Round::Failed
    })
}

/// Requests the next timestamp that is due, if any.
fn fetch_next(service: &Service, authority: &StampAuthority) -> Result<Round, Error> {
    let Some(digest) = transaction::read(service, time_stamps::find_due)? else {
        return Ok(Round::Idle);
    };
    if !transaction::write(service, |ctx| time_stamps::claim(ctx, digest))? {
        return Ok(Round::Idle);
    }

    let outcome = authority.fetch_stamp(digest);
    transaction::write(service, |ctx| time_stamps::save_outcome(ctx, digest, &outcome))?;

    let Err(failure) = outcome else { return Ok(Round::Fetched) };
    tracing::warn!(%failure, "the authority gave no time stamp; it is asked again later");
    Ok(Round::Failed)
}
