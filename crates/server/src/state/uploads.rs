//! Limits concurrent uploads of large bodies. There are few slots, because each body stays in
//! memory until it is stored, and a slow phone needs minutes to send it. Visitors and staff have
//! separate slots, and one IP address can use only some of them.

use std::collections::HashMap;
use std::net::IpAddr;
use std::ops::Deref;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use actix_web::rt::time::timeout;
use actix_web::web::Bytes;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use yepiao_flows::base::files::SanitisedFile;

use crate::http::problem::Code;
use crate::state::limits::client_network;

/// How long a request waits for an upload slot. Its body is not read while it waits.
const SLOT_TIMEOUT: Duration = Duration::from_secs(60);

/// The web app shrinks photos to less than this. Larger bodies can fill only a third of the slots.
const MAX_SMALL_BYTES: usize = 2 << 20;

/// Upload slots for one kind of sender.
#[derive(Debug)]
pub struct UploadSlots {
    shared_slots: Arc<Semaphore>,
    large_slots: Arc<Semaphore>,
    max_per_address: usize,
    slots_by_address: Mutex<HashMap<Option<IpAddr>, Weak<Semaphore>>>,
}

/// An upload slot, held until dropped.
#[derive(Debug)]
pub struct UploadSlot {
    _permits: Vec<OwnedSemaphorePermit>,
}

impl UploadSlots {
    fn new(total: usize, max_per_address: usize) -> Self {
        Self {
            shared_slots: Arc::new(Semaphore::new(total)),
            large_slots: Arc::new(Semaphore::new(total.div_ceil(3))),
            max_per_address,
            slots_by_address: Mutex::default(),
        }
    }

    /// Waits for a per-address slot and then for a shared slot, so that one address cannot fill the
    /// shared queue. A body that does not announce its `length` counts as large.
    pub(crate) async fn acquire(
        &self,
        address: Option<IpAddr>,
        length: Option<usize>,
    ) -> Result<UploadSlot, Code> {
        let address_slots = self.semaphore_for(address.map(client_network));
        let is_large = length.is_none_or(|length| length > MAX_SMALL_BYTES);

        let acquire_permits = async {
            // Otherwise one address could take all the large slots.
            let weight = if is_large { 2 } else { 1 };
            let mut permits = vec![address_slots.acquire_many_owned(weight).await.ok()?];
            if is_large {
                permits.push(self.large_slots.clone().acquire_owned().await.ok()?);
            }
            permits.push(self.shared_slots.clone().acquire_owned().await.ok()?);
            Some(permits)
        };

        timeout(SLOT_TIMEOUT, acquire_permits)
            .await
            .ok()
            .flatten()
            .map(|permits| UploadSlot { _permits: permits })
            .ok_or(Code::Busy)
    }

    fn semaphore_for(&self, address: Option<IpAddr>) -> Arc<Semaphore> {
        let mut by_address = self.slots_by_address.lock().unwrap_or_else(PoisonError::into_inner);
        by_address.retain(|_, slots| slots.strong_count() > 0);
        by_address.get(&address).and_then(Weak::upgrade).unwrap_or_else(|| {
            let slots = Arc::new(Semaphore::new(self.max_per_address));
            by_address.insert(address, Arc::downgrade(&slots));
            slots
        })
    }
}

impl UploadSlot {
    /// Keeps the slot occupied until all copies of these bytes are dropped.
    pub(crate) fn attach_to(self, bytes: Bytes) -> Bytes {
        Bytes::from_owner(BytesWithSlot { bytes, _slot: self })
    }
}

struct BytesWithSlot {
    bytes: Bytes,
    _slot: UploadSlot,
}

impl AsRef<[u8]> for BytesWithSlot {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

/// All upload slots of an instance.
#[derive(Debug)]
pub struct Uploads {
    /// The slots for files from people who are signed in.
    pub(crate) staff_slots: UploadSlots,
    /// The slots for files from people without an account.
    pub(crate) visitor_slots: UploadSlots,
    /// The slots for large JSON bodies in requests that have no access token, such as a trustee's
    /// share.
    pub(crate) json_body_slots: UploadSlots,
    /// Only one file at a time queues for the memory workers, so that a spreadsheet or an export
    /// waits for at most one picture.
    pub(crate) sanitize_queue: Semaphore,
    /// SQLite has a single writer. This lock lets one file be stored at a time, so that a ballot
    /// waits for at most one file.
    store_lock: Arc<Semaphore>,
    /// Visitors take this lock first, so that a staff upload waits for at most one visitor upload.
    visitor_store_lock: Arc<Semaphore>,
}

impl Default for Uploads {
    fn default() -> Self {
        Self {
            staff_slots: UploadSlots::new(12, 4),
            visitor_slots: UploadSlots::new(12, 2),
            json_body_slots: UploadSlots::new(64, 8),
            sanitize_queue: Semaphore::new(1),
            store_lock: Arc::new(Semaphore::new(1)),
            visitor_store_lock: Arc::new(Semaphore::new(1)),
        }
    }
}

/// The kind of user who is uploading a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Uploader {
    /// Somebody who is signed in.
    Staff,
    /// Somebody without an account.
    Visitor,
}

impl Uploads {
    /// Waits until this file may be stored.
    pub(crate) async fn wait_to_store(
        &self,
        sender: Uploader,
        slot: UploadSlot,
        file: SanitisedFile,
    ) -> Result<Upload, Code> {
        let visitor_permit = match sender {
            Uploader::Staff => None,
            Uploader::Visitor => self.visitor_store_lock.clone().acquire_owned().await.ok(),
        };
        let permit = self.store_lock.clone().acquire_owned().await.ok().ok_or(Code::Busy)?;
        Ok(Upload { file, _permits: (slot, visitor_permit, permit) })
    }
}

/// An uploaded file that holds the storage lock. Other uploads cannot be stored until this value is
/// dropped.
pub struct Upload {
    file: SanitisedFile,
    _permits: (UploadSlot, Option<OwnedSemaphorePermit>, OwnedSemaphorePermit),
}

impl Deref for Upload {
    type Target = SanitisedFile;

    fn deref(&self) -> &SanitisedFile {
        &self.file
    }
}

#[cfg(test)]
mod tests {
    use std::pin::pin;
    use std::task::{Context, Waker};

    use super::*;

    #[test]
    fn a_waiting_address_does_not_block_other_addresses() {
        actix_web::rt::System::new().block_on(async {
            let slots = UploadSlots::new(2, 1);
            let address_a = "203.0.113.1".parse().ok();
            let address_b = "203.0.113.2".parse().ok();

            let bytes = slots
                .acquire(address_a, Some(4))
                .await
                .unwrap()
                .attach_to(Bytes::from_static(b"file"));
            let mut second = pin!(slots.acquire(address_a, Some(4)));
            assert!(second.as_mut().poll(&mut Context::from_waker(Waker::noop())).is_pending());

            let _other = slots.acquire(address_b, Some(4)).await.unwrap();
            drop(bytes);
            assert!(second.await.is_ok());
        });
    }

    #[test]
    fn one_address_cannot_take_all_large_slots() {
        actix_web::rt::System::new().block_on(async {
            let slots = Uploads::default().staff_slots;

            let _first = slots.acquire(None, None).await.unwrap();
            let _second = slots.acquire(None, None).await.unwrap();
            let mut third = pin!(slots.acquire(None, None));
            assert!(third.as_mut().poll(&mut Context::from_waker(Waker::noop())).is_pending());

            assert!(slots.acquire("203.0.113.1".parse().ok(), None).await.is_ok());
        });
    }

    #[test]
    fn large_bodies_leave_slots_for_small_ones() {
        actix_web::rt::System::new().block_on(async {
            let slots = UploadSlots::new(3, 6);

            let first = slots.acquire(None, Some(MAX_SMALL_BYTES + 1)).await.unwrap();
            let mut second = pin!(slots.acquire(None, None));
            assert!(second.as_mut().poll(&mut Context::from_waker(Waker::noop())).is_pending());

            let _small = slots.acquire(None, Some(MAX_SMALL_BYTES)).await.unwrap();
            drop(first);
            assert!(second.await.is_ok());
        });
    }
}
