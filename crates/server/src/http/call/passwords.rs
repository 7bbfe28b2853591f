//! Hashes and checks passwords on the thread pool.

use chacha20::ChaCha20Rng;
use yepiao_flows::accounts::password::{self, Password};

use crate::prelude::*;
use crate::state::transaction;

impl Call {
    /// Returns the hash to store for a new password.
    pub async fn hash_password(&self, new_password: Arc<Password>) -> Result<String, Problem> {
        let cost = self.service.password_cost;
        self.run_hashing_job(move |rng| Ok(password::hash(rng, &new_password, cost)?)).await
    }

    /// Whether a typed password matches the stored hash. The check takes equally long if there is
    /// no hash.
    pub async fn check_password(
        &self,
        typed_password: Password,
        stored_hash: Option<String>,
    ) -> Result<bool, Problem> {
        self.run_hashing_job(move |_| Ok(password::verify(&typed_password, stored_hash.as_deref())))
            .await
    }

    /// Runs a password hashing job without a database connection. Concurrency is limited, because
    /// each job needs 19 MiB.
    async fn run_hashing_job<T, F>(&self, job: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        F: FnOnce(&mut ChaCha20Rng) -> Result<T> + Send + 'static,
    {
        let service = self.service.clone();
        let job = move || job(&mut transaction::new_rng(&service)?);
        self.to_value(self.service.hash_workers.run(job).await)
    }
}
