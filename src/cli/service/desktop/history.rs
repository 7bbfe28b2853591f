//! Decides which of two databases is ahead. It compares their logs, because a laptop's clock can be
//! wrong, and a recent backup can hold old data.

use std::collections::{BTreeMap, HashSet};

use yepiao_flows::accounts::audit::SERVICE_CHAIN;
use yepiao_store::accounts::audit;
use yepiao_store::accounts::community::Community;
use yepiao_store::ids::PollId;
use yepiao_store::upkeep::contents::{self, Contents};
use yepiao_store::voting::{log, poll};
use yepiao_store::{Connection, StoreError};

use super::data_folder::DataFolder;
use crate::cli::prelude::*;
use crate::cli::service::Explain as _;

/// What has happened in a database. Rehearsals are left out, because they get deleted.
pub(super) struct History {
    pub(super) contents: Contents,
    audit_digests: HashSet<String>,
    /// The number of entries in each poll's public log.
    log_sizes: BTreeMap<PollId, i64>,
}

/// How much work a database holds. The fields are compared in order. Dates would mislead, because a
/// false start on a new laptop is more recent than the real data.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Progress {
    log_entry_count: i64,
    poll_count: i64,
    has_roll: bool,
    audit_entry_count: usize,
}

impl History {
    pub(super) fn read(data: &DataFolder, lang: Language) -> Result<Self, CommandError> {
        Self::query(&mut data.connect(lang)?, &data.communities(lang)?).explain(lang)
    }

    fn query(conn: &mut Connection, communities: &[Community]) -> Result<Self, StoreError> {
        let ids: Vec<&str> = communities.iter().map(|community| community.id.as_str()).collect();

        let mut audit_digests = HashSet::new();
        for chain in ids.iter().copied().chain([SERVICE_CHAIN]) {
            let entries = audit::page(conn, chain, 0, i64::MAX)?;
            audit_digests.extend(entries.into_iter().map(|entry| entry.digest));
        }

        let mut log_sizes = BTreeMap::new();
        for id in log::poll_ids(conn)? {
            if let Some(poll) = poll::by_id(conn, &id)?
                && ids.contains(&poll.community_id.as_str())
            {
                let size = log::by_poll(conn, &id)?.map_or(0, |log| log.size);
                log_sizes.insert(id, size);
            }
        }

        Ok(Self { contents: contents::read(conn)?, audit_digests, log_sizes })
    }

    pub(super) fn progress(&self) -> Progress {
        Progress {
            log_entry_count: self.log_sizes.values().copied().fold(0, i64::saturating_add),
            poll_count: self.contents.poll_count,
            has_roll: self.contents.unit_count > 0,
            audit_entry_count: self.audit_digests.len(),
        }
    }

    /// Whether replacing this database with `other` would gain nothing, or would take a poll back.
    pub(super) fn supersedes(&self, other: &Self) -> bool {
        if self.contents.database_id != other.contents.database_id
            || other.has_longer_log_than(self)
        {
            return false;
        }

        self.has_longer_log_than(other) || self.audit_digests.is_superset(&other.audit_digests)
    }

    /// Counts the entries of the audit logs and the polls' logs that `other` lacks.
    pub(super) fn count_entries_missing_from(&self, other: &Self) -> usize {
        let log_counts = self.log_sizes.iter().map(|(poll, size)| {
            let kept = other.log_sizes.get(poll).unwrap_or(&0);
            usize::try_from(size.saturating_sub(*kept)).unwrap_or(0)
        });
        let audit_count = self.audit_digests.difference(&other.audit_digests).count();

        log_counts.fold(audit_count, usize::saturating_add)
    }

    fn has_longer_log_than(&self, other: &Self) -> bool {
        self.log_sizes.iter().any(|(poll, size)| size > other.log_sizes.get(poll).unwrap_or(&0))
    }
}
