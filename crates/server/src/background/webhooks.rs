//! Delivers events to webhooks. Each webhook that is due gets its own task, so that a slow receiver
//! delays only its own events.

use std::time::{Duration, Instant};

use actix_web::rt::task::JoinHandle;
use actix_web::{rt, web};
use tokio::sync::oneshot;
use yepiao_flows::accounts::webhooks::delivery::{self, Attempt, Outcome};

use crate::background::failures::{self, Subject};
use crate::outside::gateway::post_event;
use crate::prelude::*;
use crate::state::transaction;

/// Pause between two checks for due webhooks.
const TICK: Duration = Duration::from_secs(1);
/// The number of webhooks that one instance serves at a time.
const MAX_TASKS: usize = 64;
/// After this time, a webhook with a backlog makes way for those that have waited longer.
const MAX_TURN: Duration = Duration::from_secs(30);

/// Delivers events until the service stops.
pub(crate) async fn deliver_events(service: web::Data<Service>) {
    let mut tasks: Vec<JoinHandle<()>> = Vec::new();
    loop {
        rt::time::sleep(TICK).await;
        tasks.retain(|task| !task.is_finished());

        let free_slots = MAX_TASKS.saturating_sub(tasks.len());
        let service_copy = service.clone();
        let Ok(due) = web::block(move || list_due(&service_copy, free_slots)).await else { return };

        for id in due {
            tasks.push(rt::spawn(take_turn(service.clone(), id)));
        }
    }
}

async fn take_turn(service: web::Data<Service>, id: WebhookId) {
    let started_at = Instant::now();

    while started_at.elapsed() < MAX_TURN {
        if deliver_next(service.clone(), id.clone()).await != Some(Outcome::Delivered) {
            return;
        }
    }
}

/// Returns `None` if nothing was due, or if the attempt was cut short. It is then repeated when its
/// lease expires.
async fn deliver_next(service: web::Data<Service>, id: WebhookId) -> Option<Outcome> {
    let service_copy = service.clone();
    let attempt = Arc::new(web::block(move || begin(&service_copy, &id)).await.ok()??);

    // Requests need the blocking pool, and a shutdown waits for it, so this has a thread of its own.
    let (sender, outcome) = oneshot::channel();
    let attempt_copy = Arc::clone(&attempt);
    let post = move || sender.send(post_event(&attempt_copy));
    if let Err(error) = std::thread::Builder::new().name("webhook".into()).spawn(post) {
        failures::report(&service, Subject::Service, "a webhook gets no thread", &error);
        return None;
    }

    let outcome = outcome.await.ok()?;
    web::block(move || finish(&service, &attempt, outcome)).await.ok()?
}

/// Delivers all events that are due, one after another. This is for simulations.
pub(super) fn deliver_due_events(service: &Service) {
    for id in list_due(service, usize::MAX) {
        while let Some(attempt) = begin(service, &id) {
            if finish(service, &attempt, post_event(&attempt)) != Some(Outcome::Delivered) {
                break;
            }
        }
    }
}

fn list_due(service: &Service, limit: usize) -> Vec<WebhookId> {
    let limit = i64::try_from(limit).unwrap_or(i64::MAX);
    let message = "due webhooks cannot be read";

    failures::read_or_report(service, message, |ctx| delivery::list_due(ctx, limit))
        .unwrap_or_default()
}

fn begin(service: &Service, id: &WebhookId) -> Option<Attempt> {
    write(service, |ctx| delivery::begin_attempt(ctx, id))?
}

/// Returns the outcome if it was saved.
fn finish(service: &Service, attempt: &Attempt, outcome: Outcome) -> Option<Outcome> {
    if outcome != Outcome::Delivered {
        tracing::warn!(webhook = %attempt.webhook.id, ?outcome, "an event was not delivered");
    }

    write(service, |ctx| delivery::finish_attempt(ctx, attempt, &outcome))?;
    Some(outcome)
}

fn write<T>(service: &Service, flow: impl Fn(&mut Context<'_>) -> Result<T, Error>) -> Option<T> {
    let report = |error: &Error| {
        failures::report(service, Subject::Service, "a webhook's state cannot be saved", error);
    };

    transaction::write(service, flow).inspect_err(report).ok()
}
