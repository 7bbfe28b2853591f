//! Runs blocking jobs on the thread pool, and limits those that need much memory.

use std::any::Any;
use std::sync::Arc;

use actix_web::web;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// A job's result with its type erased, so that the code that runs jobs is compiled only once.
pub(crate) type AnyValue = Box<dyn Any + Send>;
pub(crate) type AnyJob = Box<dyn FnOnce() -> AnyValue + Send>;

pub(crate) fn box_job<T: Send + 'static>(job: impl FnOnce() -> T + Send + 'static) -> AnyJob {
    Box::new(|| Box::new(job()))
}

/// Returns `None` if the value has another type.
pub(crate) fn unbox<T: 'static>(value: AnyValue) -> Option<T> {
    value.downcast().ok().map(|value| *value)
}

/// Runs `job` on the thread pool. Returns `None` during shutdown.
pub(crate) async fn run_blocking<T: Send + 'static>(
    job: impl FnOnce() -> T + Send + 'static,
) -> Option<T> {
    unbox(web::block(box_job(job)).await.ok()?)
}

/// Limits how many jobs of one kind run at once. Jobs start in order of arrival.
#[derive(Debug)]
pub(crate) struct Workers {
    permits: Arc<Semaphore>,
    count: u8,
}

impl Workers {
    pub(crate) fn new(count: u8) -> Self {
        Self { permits: Arc::new(Semaphore::new(count.into())), count }
    }

    /// Runs `job` when a worker is free. Returns `None` during shutdown.
    pub(crate) async fn run<T: Send + 'static>(
        &self,
        job: impl FnOnce() -> T + Send + 'static,
    ) -> Option<T> {
        unbox(self.run_with_permits(1, box_job(job)).await?)
    }

    /// Like [`Self::run`], but no other job runs at the same time.
    pub(crate) async fn run_alone<T: Send + 'static>(
        &self,
        job: impl FnOnce() -> T + Send + 'static,
    ) -> Option<T> {
        unbox(self.run_with_permits(self.count, box_job(job)).await?)
    }

    /// Takes workers out of service until the permit is dropped. Returns `None` during shutdown.
    pub(crate) async fn reserve(&self, count: u8) -> Option<OwnedSemaphorePermit> {
        self.permits.clone().acquire_many_owned(count.into()).await.ok()
    }

    async fn run_with_permits(&self, count: u8, job: AnyJob) -> Option<AnyValue> {
        let permits = self.reserve(count).await?;

        // The job owns the permits, because it goes on if a disconnect cancels this future.
        let job: AnyJob = Box::new(move || {
            let _permits = permits;
            job()
        });
        web::block(job).await.ok()
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;
    use std::task::{Context, Waker};

    use super::*;

    fn start_and_cancel(request: impl Future) {
        let mut request = Box::pin(request);
        assert!(request.as_mut().poll(&mut Context::from_waker(Waker::noop())).is_pending());
    }

    #[test]
    fn a_job_keeps_its_permits_until_it_ends_although_its_request_is_cancelled() {
        actix_web::rt::System::new().block_on(async {
            let workers = Workers::new(2);

            let (finish, wait) = mpsc::channel::<()>();
            start_and_cancel(workers.run_alone(move || wait.recv()));
            assert_eq!(workers.permits.available_permits(), 0);
            drop(finish);
            assert_eq!(workers.run_alone(|| 1).await, Some(1));

            let (_finish, wait) = mpsc::channel::<()>();
            start_and_cancel(workers.run(move || wait.recv()));
            assert_eq!(workers.permits.available_permits(), 1);
        });
    }
}
