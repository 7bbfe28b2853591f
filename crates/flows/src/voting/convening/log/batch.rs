//! Reads and writes the log data of many ballots in bulk queries. One query per ballot would take
//! longer than checking the ballot's proofs.

use yepiao_crypto::group::Encoding;
use yepiao_election::log::stage::{Lookup, Standing};
use yepiao_store::Connection;
use yepiao_store::voting::ballot;
use yepiao_store::voting::log::{self, Participation};

use crate::base::prelude::*;
use crate::voting::convening::log::{to_i64, to_u64};

/// An in-memory copy of one log's state for some voters and ballots. It is updated as this batch
/// appends ballots.
pub(super) struct Batch {
    poll: PollId,
    /// Maps each credential to the voter's participation row and a flag that says whether the row
    /// is already stored.
    voters: HashMap<String, (Participation, bool)>,
    /// Leaf index by ballot digest.
    index_by_digest: HashMap<String, i64>,
}

/// A ballot's credential and digest.
pub(super) type BallotKey = (Encoding, Digest);

impl Batch {
    /// Reads the state of these voters and ballots, one batch for each poll. Ballots are looked up
    /// only for voters who have a participation row, because every logged ballot creates such a row
    /// and few voters vote twice.
    ///
    /// If the log is not locked, another instance may log one of these ballots between the two
    /// queries, and that ballot is missed. This affects only dry runs, because appending always
    /// holds the lock.
    pub(super) fn read_all(
        ctx: &mut Context<'_>,
        polls: &[(&PollId, Vec<BallotKey>)],
    ) -> Result<Vec<Self>> {
        let voters = polls.iter().flat_map(|(poll, keys)| {
            keys.iter().map(|(credential, _)| (*poll, credential.to_string()))
        });
        let mut rows = log::participations(ctx.conn, &Vec::from_iter(voters))?;

        let mut batches = Vec::with_capacity(polls.len());
        for (poll, keys) in polls {
            let own_rows = rows.extract_if(.., |row| row.poll_id == **poll);
            let voters: HashMap<_, _> =
                own_rows.map(|row| (row.credential.clone(), (row, true))).collect();
            let known_voters =
                keys.iter().filter(|(credential, _)| voters.contains_key(&credential.to_string()));
            let digests: Vec<String> = known_voters.map(|(_, digest)| digest.to_string()).collect();
            let index_by_digest =
                ballot::indexes_by_digests(ctx.conn, poll, &digests)?.into_iter().collect();
            batches.push(Self { poll: (*poll).to_owned(), voters, index_by_digest });
        }
        Ok(batches)
    }

    /// Leaf index of the ballot with this digest.
    pub(super) fn leaf_index(&self, digest: &Digest) -> Result<Option<u64>> {
        self.index_by_digest.get(&digest.to_string()).copied().map(to_u64).transpose()
    }

    /// Records that a ballot was appended. Returns whether its voter had not taken part before.
    pub(super) fn add_ballot(
        &mut self,
        credential: &Encoding,
        digest: &Digest,
        index: u64,
    ) -> Result<bool> {
        let idx = to_i64(index)?;
        let key = credential.to_string();
        let new_entry = |key: &String| (Participation::new(&self.poll, key), false);
        let (row, _) = self.voters.entry(key).or_insert_with_key(new_entry);
        let is_new = !row.took_part();
        row.ballots = row.ballots.saturating_add(1);
        row.ballot_idx = Some(idx);
        self.index_by_digest.insert(digest.to_string(), idx);
        Ok(is_new)
    }

    /// Updates the stored rows of the voters whose ballots were appended at index `first` or later.
    /// Returns the rows that are not stored yet.
    pub(super) fn save_known_voters(
        self,
        conn: &mut Connection,
        first: u64,
    ) -> Result<Vec<Participation>> {
        let first = to_i64(first)?;
        let changed = self
            .voters
            .into_values()
            .filter(|(row, _)| row.ballot_idx.is_some_and(|idx| idx >= first));
        let (known, new): (Vec<_>, Vec<_>) = changed.partition(|(_, known)| *known);
        for (row, _) in known {
            log::save_participation(conn, &row, true)?;
        }
        Ok(new.into_iter().map(|(row, _)| row).collect())
    }
}

impl Lookup for Batch {
    type Fault = Error;

    fn standing(&mut self, credential: &Encoding) -> Result<Standing> {
        self.voters
            .get(&credential.to_string())
            .map_or(Ok(Standing::default()), |(row, _)| to_standing(row))
    }

    fn same(&mut self, sha256: &Digest) -> Result<Option<u64>> {
        self.leaf_index(sha256)
    }

    fn void(&mut self, _: u64) -> Result<Option<Option<u64>>> {
        Err(InternalError::Bug("a batch of ballots contains a void entry").into())
    }
}

/// Converts a participation row to the form that the log's rules use.
pub(crate) fn to_standing(row: &Participation) -> Result<Standing> {
    Ok(Standing {
        ballots: usize::try_from(row.ballots).unwrap_or(usize::MAX),
        last: row.ballot_idx.map(to_u64).transpose()?,
        paper: row.paper_idx.map(to_u64).transpose()?,
    })
}
