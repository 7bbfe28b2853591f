//! Reserves memory for a request that keeps a whole import over several steps. The largest import
//! needs more than half of the service's memory, so only one such request runs at a time.

use std::time::Duration;

use actix_web::rt::time::timeout;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, SemaphorePermit};
use yepiao_flows::accounts::program_tokens;

use crate::prelude::*;

const QUEUE_TIMEOUT: Duration = Duration::from_secs(60);

/// The requests that wait to reserve memory.
#[derive(Debug)]
pub(crate) struct ReservationQueue {
    /// API tokens pass this first, so that staff wait for at most one of their requests.
    token_entrance: Arc<Semaphore>,
    turn: Arc<Semaphore>,
}

impl Default for ReservationQueue {
    fn default() -> Self {
        Self { token_entrance: Arc::new(Semaphore::new(1)), turn: Arc::new(Semaphore::new(1)) }
    }
}

impl ReservationQueue {
    /// Waits until no import is loaded. A job that needs all memory workers calls this first, or it
    /// would hold the idle worker for as long as the import takes.
    pub(super) async fn take_turn(&self) -> Option<SemaphorePermit<'_>> {
        self.turn.acquire().await.ok()
    }
}

/// It is released when the request and all its jobs have ended.
pub(super) type Reservation = Arc<Vec<OwnedSemaphorePermit>>;

impl Call {
    /// Waits until this request may load an import. Check the caller's access first, and refuse
    /// what can be refused without the import. Further calls return at once.
    pub async fn reserve_memory(&self) -> Result<(), Problem> {
        if self.reservation.get().is_some() {
            return Ok(());
        }

        let queue = &self.service.reservation_queue;
        let is_token = self.bearer_token().is_some_and(program_tokens::has_prefix);
        let entrance = is_token.then_some(&queue.token_entrance);
        let acquire = async {
            let mut permits = Vec::new();
            for gate in entrance.into_iter().chain([&queue.turn]) {
                permits.push(gate.clone().acquire_owned().await.ok()?);
            }
            permits.push(self.service.memory_workers.reserve(1).await?);
            Some(permits)
        };

        let permits = timeout(QUEUE_TIMEOUT, acquire).await.ok().flatten();
        let permits = permits.ok_or_else(|| self.problem(Code::Busy.into()))?;
        self.reservation.get_or_init(|| Arc::new(permits));
        Ok(())
    }
}
