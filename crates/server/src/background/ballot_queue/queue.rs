//! A bounded queue between threads. It groups its items by poll, and consumers take them in
//! batches. Items of one poll keep their order, and polls take turns.

use std::collections::{HashSet, VecDeque};
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

pub(super) struct Queue<T> {
    state: Mutex<State<T>>,
    state_changed: Condvar,
    capacity: usize,
}

struct State<T> {
    groups: VecDeque<Group<T>>,
    /// The number of items in all groups.
    len: usize,
    /// The polls that a consumer has reserved.
    reserved_polls: HashSet<String>,
    is_closed: bool,
}

/// The waiting items of one poll. It is never empty.
struct Group<T> {
    poll: String,
    since: Instant,
    items: Vec<T>,
}

/// How a batch is collected.
#[derive(Clone, Copy)]
pub(super) struct Batching {
    pub(super) max_items: usize,
    /// How long the first item may wait for others.
    pub(super) max_delay: Duration,
}

/// Gives a consumer exclusive access to a poll until it is dropped.
pub(super) struct Reservation<'q, T> {
    queue: &'q Queue<T>,
    poll: String,
    /// When the oldest of the items was queued.
    pub(super) since: Instant,
}

impl<T> Queue<T> {
    /// Creates a queue for at most `capacity` items.
    pub(super) fn new(capacity: usize) -> Self {
        let state = State {
            groups: VecDeque::new(),
            len: 0,
            reserved_polls: HashSet::new(),
            is_closed: false,
        };
        Self { state: Mutex::new(state), state_changed: Condvar::new(), capacity }
    }

    fn lock(&self) -> MutexGuard<'_, State<T>> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Appends an item to its poll's group. Returns the item if the queue is full or closed.
    pub(super) fn push(&self, poll: &str, item: T) -> Result<(), T> {
        let mut state = self.lock();
        if state.is_closed || state.len >= self.capacity {
            return Err(item);
        }

        match state.groups.iter_mut().find(|group| group.poll == poll) {
            Some(group) => group.items.push(item),
            None => state.groups.push_back(Group {
                poll: poll.to_owned(),
                since: Instant::now(),
                items: vec![item],
            }),
        }

        state.len = state.len.saturating_add(1);
        self.state_changed.notify_one();
        Ok(())
    }

    /// Waits for a batch and returns its items grouped by poll. Stops waiting as soon as
    /// `target_len` items are queued. Returns `None` once the queue is closed and empty.
    pub(super) fn take_batch(
        &self,
        batching: Batching,
        target_len: impl Fn() -> usize,
    ) -> Option<Vec<Vec<T>>> {
        let mut state = self.wait_for_batch(batching, target_len)?;

        let mut batch = Vec::new();
        let mut remaining = batching.max_items;
        while remaining > 0
            && let Some(Group { items, .. }) = state.take_group(remaining)
        {
            remaining = remaining.saturating_sub(items.len());
            batch.push(items);
        }

        self.state_changed.notify_all();
        Some(batch)
    }

    /// Waits for a poll that is not reserved, reserves it, and takes its items. Returns `None` once
    /// the queue is closed and empty.
    pub(super) fn take_poll(&self, max_items: usize) -> Option<(Reservation<'_, T>, Vec<T>)> {
        let mut state =
            self.wait_for_batch(Batching { max_items, max_delay: Duration::ZERO }, || 1)?;
        let Group { poll, since, items } = state.take_group(max_items)?;
        state.reserved_polls.insert(poll.clone());
        self.state_changed.notify_all();
        Some((Reservation { queue: self, poll, since }, items))
    }

    fn wait_for_batch(
        &self,
        batching: Batching,
        target_len: impl Fn() -> usize,
    ) -> Option<MutexGuard<'_, State<T>>> {
        let mut state = self.lock();
        loop {
            let Some(since) =
                state.groups.iter().find(|group| state.is_free(group)).map(|group| group.since)
            else {
                if state.is_closed && state.groups.is_empty() {
                    return None;
                }
                state = self.state_changed.wait(state).unwrap_or_else(PoisonError::into_inner);
                continue;
            };

            let delay = batching.max_delay.saturating_sub(since.elapsed());
            if state.is_closed
                || delay.is_zero()
                || state.len >= target_len().min(batching.max_items)
            {
                return Some(state);
            }

            state = self
                .state_changed
                .wait_timeout(state, delay)
                .unwrap_or_else(PoisonError::into_inner)
                .0;
        }
    }

    /// Closes the queue. No more items can be added, but queued items can still be taken.
    pub(super) fn close(&self) {
        self.lock().is_closed = true;
        self.state_changed.notify_all();
    }
}

impl<T> State<T> {
    fn is_free(&self, group: &Group<T>) -> bool {
        !self.reserved_polls.contains(&group.poll)
    }

    /// Takes up to `max` items of the first poll that is not reserved. The rest go behind the other
    /// polls.
    fn take_group(&mut self, max: usize) -> Option<Group<T>> {
        let position = self.groups.iter().position(|group| self.is_free(group))?;
        let Group { poll, since, mut items } = self.groups.remove(position)?;
        if items.len() > max {
            self.groups.push_back(Group { poll: poll.clone(), since, items: items.split_off(max) });
        }
        self.len = self.len.saturating_sub(items.len());
        Some(Group { poll, since, items })
    }
}

impl<T> Drop for Reservation<'_, T> {
    fn drop(&mut self) {
        self.queue.lock().reserved_polls.remove(&self.poll);
        self.queue.state_changed.notify_all();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Creates a queue in which odd numbers belong to one poll and even numbers to another.
    fn queue_of(items: &[u32]) -> Queue<u32> {
        let queue = Queue::new(5);
        items.iter().for_each(|item| queue.push(&(item % 2).to_string(), *item).unwrap());
        queue
    }

    const fn without_delay(max_items: usize) -> Batching {
        Batching { max_items, max_delay: Duration::ZERO }
    }

    #[test]
    fn items_stay_in_order_within_a_poll_and_polls_are_served_round_robin() {
        let queue = queue_of(&[1, 2, 3, 4, 5]);
        assert_eq!(queue.push("0", 6), Err(6), "full");
        assert_eq!(queue.take_batch(without_delay(2), || 1), Some(vec![vec![1, 3]]));

        queue.close();
        assert_eq!(queue.push("1", 7), Err(7), "closed");
        assert_eq!(queue.take_batch(without_delay(9), || 1), Some(vec![vec![2, 4], vec![5]]));
        assert_eq!(queue.take_batch(without_delay(9), || 1), None);
    }

    #[test]
    fn a_reserved_poll_waits_for_its_consumer_even_after_the_queue_closes() {
        let queue = queue_of(&[1, 3]);
        let take = || queue.take_poll(9).map(|(_, items)| items);
        let (reservation, items) = queue.take_poll(1).unwrap();
        queue.push("0", 2).unwrap();
        assert_eq!((items, take()), (vec![1], Some(vec![2])));

        queue.close();
        let mut taken = std::thread::scope(|scope| {
            let consumers = [(); 2].map(|()| scope.spawn(take));
            drop(reservation);
            consumers.map(|consumer| consumer.join().unwrap())
        });
        taken.sort();
        assert_eq!(taken, [None, Some(vec![3])]);
    }

    #[test]
    fn a_batch_is_taken_once_it_is_large_enough_or_the_delay_has_passed() {
        let queue = Queue::new(5);
        let gather = |max_delay: Duration, meanwhile: &(dyn Fn() + Sync)| {
            queue.push("a", 1).unwrap();
            std::thread::scope(|scope| {
                let once = std::sync::Once::new();
                let begin = || {
                    once.call_once(|| drop(scope.spawn(meanwhile)));
                    3
                };
                queue.take_batch(Batching { max_items: 4, max_delay }, begin).unwrap()
            })
        };

        assert_eq!(
            gather(Duration::MAX, &|| (2..=3).for_each(|n| queue.push("b", n).unwrap())),
            [vec![1], vec![2, 3]]
        );
        assert_eq!(gather(Duration::from_millis(1), &|| ()), [[1]]);

        (2..=5).for_each(|n| queue.push("a", n).unwrap());
        assert_eq!(
            gather(Duration::MAX, &|| ()),
            [[2, 3, 4, 5]],
            "more than enough, up to the most"
        );
        assert_eq!(gather(Duration::MAX, &|| queue.close()), [[1, 1]]);
    }
}
