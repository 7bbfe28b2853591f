//! A cache with a size limit in bytes that evicts the least used values. Values of all types share
//! the same capacity.

use std::any::{Any, TypeId};
use std::fmt;
use std::hash::RandomState;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, PoisonError};

/// The default capacity, which is enough for about 400 open polls of 2,000 flats each.
pub const DEFAULT_CACHE_BYTES: u64 = 256 << 20;
/// With a larger estimate, `quick_cache` would split the capacity into shards that are too small
/// for a large community.
const ESTIMATED_ENTRIES: usize = 32;
/// A full cache keeps a new value only if it is used again soon.
///
/// If hundreds of active polls are requested in turn, they would never evict old entries. To
/// prevent that, every nth load counts as two uses ("bimodal insertion": Qureshi et al., ISCA
/// 2007).
const LOADS_PER_PROMOTION: u64 = 4;

/// A value that can be kept in a [`Cache`].
pub trait Cached: Any + Send + Sync {
    /// About how many bytes the value occupies.
    fn size_in_bytes(&self) -> usize;
}

type Key = (TypeId, String);

#[derive(Clone)]
struct Entry {
    value: Arc<dyn Any + Send + Sync>,
    bytes: u64,
}

#[derive(Clone)]
struct ByteWeighter;

impl quick_cache::Weighter<Key, Entry> for ByteWeighter {
    fn weight(&self, _: &Key, entry: &Entry) -> u64 {
        entry.bytes
    }
}

/// Pins a value while it is in use. Otherwise a full cache would evict the value that it has just
/// loaded.
#[derive(Clone)]
struct InUsePin;

impl quick_cache::Lifecycle<Key, Entry> for InUsePin {
    type RequestState = ();

    fn is_pinned(&self, _: &Key, entry: &Entry) -> bool {
        Arc::strong_count(&entry.value) > 1
    }
}

/// A cache whose values are keyed by type and name.
pub struct Cache {
    entries: quick_cache::sync::Cache<Key, Entry, ByteWeighter, RandomState, InUsePin>,
    min_entry_bytes: u64,
    max_entry_bytes: u64,
    load_count: AtomicU64,
}

impl fmt::Debug for Cache {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Cache")
    }
}

impl Default for Cache {
    fn default() -> Self {
        Self::new(DEFAULT_CACHE_BYTES)
    }
}

impl Cache {
    pub fn new(max_bytes: u64) -> Self {
        Self::with_max_entries(max_bytes, u64::MAX)
    }

    /// A cache that also limits the number of its values.
    pub fn with_max_entries(max_bytes: u64, max_entries: u64) -> Self {
        Self {
            entries: quick_cache::sync::Cache::with(
                ESTIMATED_ENTRIES,
                max_bytes,
                ByteWeighter,
                RandomState::new(),
                InUsePin,
            ),
            min_entry_bytes: max_bytes.div_ceil(max_entries.max(1)).max(1),
            // A value larger than the cache is still kept, and counts as nearly the whole capacity.
            // Otherwise every request would load it again.
            max_entry_bytes: (max_bytes / 10).saturating_mul(9),
            load_count: AtomicU64::new(0),
        }
    }

    pub fn get<T: Cached>(&self, name: &str) -> Option<Arc<T>> {
        self.entries.get(&to_key::<T>(name))?.value.downcast().ok()
    }

    /// Returns the value, and loads it if it is missing. Only callers that request the same name
    /// wait for the load.
    pub fn get_or_load<T: Cached, E>(
        &self,
        name: &str,
        mut load: impl FnMut() -> Result<T, E>,
    ) -> Result<Arc<T>, E> {
        let key = to_key::<T>(name);
        let mut should_promote = false;
        let entry = self.entries.get_or_insert_with(&key, || {
            let value = load()?;
            should_promote =
                self.load_count.fetch_add(1, Ordering::Relaxed).is_multiple_of(LOADS_PER_PROMOTION);
            Ok::<_, E>(self.to_entry(Arc::new(value)))
        })?;

        if should_promote {
            drop(self.entries.get(&key));
        }

        // The type is part of the key, so the entry is always a `T`.
        entry.value.downcast().or_else(|_| load().map(Arc::new))
    }

    pub fn insert<T: Cached>(&self, name: &str, value: T) {
        self.insert_shared(name, Arc::new(value));
    }

    /// Like [`Self::insert`], for a value that the caller goes on using.
    pub fn insert_shared<T: Cached>(&self, name: &str, value: Arc<T>) {
        self.entries.insert(to_key::<T>(name), self.to_entry(value));
    }

    /// Removes an outdated value, but not one that has replaced it.
    pub fn discard<T: Cached>(&self, name: &str, outdated: &Arc<T>) {
        self.entries.remove_if(&to_key::<T>(name), |entry| {
            std::ptr::addr_eq(Arc::as_ptr(&entry.value), Arc::as_ptr(outdated))
        });
    }

    /// The total size of the cached values.
    pub fn used_bytes(&self) -> u64 {
        self.entries.weight()
    }

    fn to_entry<T: Cached>(&self, value: Arc<T>) -> Entry {
        let bytes = u64::try_from(value.size_in_bytes()).unwrap_or(u64::MAX);
        Entry { value, bytes: bytes.min(self.max_entry_bytes).max(self.min_entry_bytes) }
    }
}

fn to_key<T: Cached>(name: &str) -> Key {
    (TypeId::of::<T>(), name.to_owned())
}

/// Limits how many loads run at once. Each takes a database connection, and more memory than its
/// result.
#[derive(Debug)]
pub struct LoadSlots {
    free: Mutex<usize>,
    freed: Condvar,
}

/// Permission to load. It is released when dropped.
pub struct LoadSlot<'s>(&'s LoadSlots);

impl LoadSlots {
    pub const fn new(count: usize) -> Self {
        Self { free: Mutex::new(count), freed: Condvar::new() }
    }

    pub fn wait(&self) -> LoadSlot<'_> {
        let free = self.free.lock().unwrap_or_else(PoisonError::into_inner);
        let mut free =
            self.freed.wait_while(free, |free| *free == 0).unwrap_or_else(PoisonError::into_inner);
        *free = free.saturating_sub(1);
        LoadSlot(self)
    }
}

impl Drop for LoadSlot<'_> {
    fn drop(&mut self) {
        let mut free = self.0.free.lock().unwrap_or_else(PoisonError::into_inner);
        *free = free.saturating_add(1);
        self.0.freed.notify_one();
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;

    struct Blob(usize);

    impl Cached for Blob {
        fn size_in_bytes(&self) -> usize {
            self.0
        }
    }

    /// Asks for these values in turn, and returns how many had to be loaded.
    fn count_loads(cache: &Cache, names: std::ops::Range<u32>, bytes: usize) -> u32 {
        let loads = Cell::new(0);
        for name in names {
            let load = || {
                loads.set(loads.get() + 1);
                Ok::<_, ()>(Blob(bytes))
            };
            cache.get_or_load(&name.to_string(), load).unwrap();
        }
        loads.get()
    }

    #[test]
    fn values_that_fit_load_once_and_a_small_overflow_causes_few_reloads() {
        let cache = Cache::new(210_000);
        assert_eq!([(); 2].map(|()| count_loads(&cache, 0..200, 1000)), [200, 0]);
        let loads: u32 = (0..5).map(|_| count_loads(&cache, 0..220, 1000)).sum();
        assert!(loads < 5 * 220 / 3, "{loads}");
        assert!(cache.used_bytes() <= 210_000);
    }

    #[test]
    fn a_value_larger_than_the_cache_is_kept() {
        let cache = Cache::new(1000);
        count_loads(&cache, 0..5, 100);
        assert_eq!([(); 2].map(|()| count_loads(&cache, 9..10, 5000)), [1, 0]);
    }

    #[test]
    fn recently_used_values_evict_older_ones() {
        for (old_count, old_bytes) in [(400, 1000), (4, 97_000)] {
            let cache = Cache::new(400_000);
            for _ in 0..3 {
                count_loads(&cache, 0..old_count, old_bytes);
            }
            let loads: Vec<u32> = (0..10).map(|_| count_loads(&cache, 1000..1300, 1000)).collect();
            assert_eq!(loads.last(), Some(&0), "{loads:?}");
        }
    }

    #[test]
    fn the_entry_limit_applies_even_when_values_are_small() {
        let cache = Cache::with_max_entries(1000, 4);
        count_loads(&cache, 0..9, 1);
        assert_eq!((0..9).filter_map(|name| cache.get::<Blob>(&name.to_string())).count(), 4);
    }

    #[test]
    fn loading_one_key_does_not_block_another() {
        let cache = Cache::new(1000);
        let outer = cache
            .get_or_load("a", || cache.get_or_load("b", || Ok::<_, ()>(Blob(2))).map(|_| Blob(1)));
        assert_eq!(outer.unwrap().0, 1);
    }

    #[test]
    fn discarding_an_outdated_value_keeps_its_replacement() {
        let cache = Cache::new(1000);
        cache.insert("a", Blob(1));
        let old = cache.get::<Blob>("a").unwrap();
        cache.discard("a", &old);
        assert!(cache.get::<Blob>("a").is_none());

        cache.insert("a", Blob(2));
        cache.discard("a", &old);
        assert_eq!(cache.get::<Blob>("a").unwrap().0, 2);
    }
}
