//! Reads and writes the log data of many ballots in bulk queries. One query per ballot would take longer than checking the
//! ballot's proofs.

use std::collections::HashMap;

use crate::crypto::group::Encoding;
use crate::crypto::hash::Digest;
use crate::election::log::stage::{Lookup, Standing};
use crate::flows::log::{to_i64, to_u64};
use crate::flows::{Context, Error, Fault, Result};
use crate::store::log::{self, Participation};
use crate::store::{Connection, ballot};

/// An in-memory copy of the log's state for some voters and ballots. It is updated as this batch appends ballots.
pub(super) struct Batch {
    poll: String,
    /// Maps each credential to the voter's participation row and a flag that says whether the row is already stored.
    voters: HashMap<String, (Participation, bool)>,
    /// Leaf index by ballot digest.
    index_by_digest: HashMap<String, i64>,
    /// Credentials of the voters whose first vote is in this batch.
    new_participants: Vec<String>,
}

impl Batch {
    /// Reads the state of these voters and ballots. Ballots are looked up only for voters who have a participation row, because
    /// every logged ballot creates such a row and few voters vote twice.
    ///
    /// If the log is not locked, another instance may log one of these ballots between the two queries, and that ballot is
    /// missed. This affects only dry runs, because appending always holds the lock.
    pub(super) fn read(ctx: &mut Context<'_>, poll: &str, ballot_keys: &[(Encoding, Digest)]) -> Result<Self> {
        let credentials: Vec<String> = ballot_keys.iter().map(|(credential, _)| credential.to_string()).collect();
        let voters = log::participations(ctx.conn, poll, &credentials)?;
        let voters: HashMap<_, _> = voters.into_iter().map(|row| (row.credential.clone(), (row, true))).collect();
        let known_voters = ballot_keys.iter().zip(&credentials).filter(|(_, credential)| voters.contains_key(*credential));
        let digests: Vec<String> = known_voters.map(|((_, digest), _)| digest.to_string()).collect();
        let ballots = ballot::indexes_by_digests(ctx.conn, poll, &digests)?.into_iter().collect();
        Ok(Self { poll: poll.to_owned(), voters, index_by_digest: ballots, new_participants: Vec::new() })
    }

    /// Leaf index of the ballot with this digest.
    pub(super) fn leaf_index(&self, digest: &Digest) -> Result<Option<u64>> {
        self.index_by_digest.get(&digest.to_string()).copied().map(to_u64).transpose()
    }

    /// Records that a ballot was appended.
    pub(super) fn add_ballot(&mut self, credential: &Encoding, digest: &Digest, index: u64) -> Result<()> {
        let (idx, key) = (to_i64(index)?, credential.to_string());
        let (poll_id, credential) = (self.poll.clone(), key.clone());
        let new_entry = || (Participation { poll_id, credential, ballots: 0, ballot_idx: None, paper_idx: None }, false);
        let (row, _) = self.voters.entry(key).or_insert_with(new_entry);
        if !row.took_part() {
            self.new_participants.push(row.credential.clone());
        }
        row.ballots = row.ballots.saturating_add(1);
        row.ballot_idx = Some(idx);
        self.index_by_digest.insert(digest.to_string(), idx);
        Ok(())
    }

    /// Updates the stored rows of the voters whose ballots were appended at index `first` or later. Returns the rows that are not
    /// stored yet, and the credentials of those who had not taken part before.
    pub(super) fn save_known_voters(self, conn: &mut Connection, first: u64) -> Result<(Vec<Participation>, Vec<String>)> {
        let first = to_i64(first)?;
        let changed = self.voters.into_values().filter(|(row, _)| row.ballot_idx.is_some_and(|idx| idx >= first));
        let (known, new): (Vec<_>, Vec<_>) = changed.partition(|(_, known)| *known);
        for (row, _) in known {
            log::save_participation(conn, &row, true)?;
        }
        Ok((new.into_iter().map(|(row, _)| row).collect(), self.new_participants))
    }
}

impl Lookup for Batch {
    type Fault = Error;

    fn standing(&mut self, credential: &Encoding) -> Result<Standing> {
        self.voters.get(&credential.to_string()).map_or(Ok(Standing::default()), |(row, _)| to_standing(row))
    }

    fn same(&mut self, sha256: &Digest) -> Result<Option<u64>> {
        self.leaf_index(sha256)
    }

    fn void(&mut self, _: u64) -> Result<Option<Option<u64>>> {
        Err(Fault::Impossible("a void among ballots").into())
    }
}

/// Converts a participation row to the form that the log's rules use.
pub(super) fn to_standing(row: &Participation) -> Result<Standing> {
    Ok(Standing {
        ballots: usize::try_from(row.ballots).unwrap_or(usize::MAX),
        last: row.ballot_idx.map(to_u64).transpose()?,
        paper: row.paper_idx.map(to_u64).transpose()?,
    })
}
