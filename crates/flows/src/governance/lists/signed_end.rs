//! Signs a list's final tally. The tally commits to the counted responses and is retained after
//! they are erased.

use yepiao_assembly::list::{Purpose, Totals};
use yepiao_assembly::roll_import::typed;
use yepiao_election::evidence::digest_note;
use yepiao_election::evidence::list::{
    End, EndState, LineHashes, Opening, Restore, Voter, Voters, build_tree,
};
use yepiao_store::accounts::community;
use yepiao_store::governance::board_mark;
use yepiao_store::governance::list_end::{self, EndRow};
use yepiao_store::governance::named_list::LineRow;

use crate::base::prelude::*;
use crate::governance::board::log::derive_signer;
use crate::governance::lists::lines::{self, LineContent, RankedLine};
use crate::governance::lists::voters::Electorate;
use crate::governance::lists::{NamedList, leaves};
use crate::voting::convening::time_stamps::{self, Subject};

const OPENING_COLUMN: &str = "list_ends.opening";
const HASHES_COLUMN: &str = "list_ends.hashes";

/// The summary of the signed tally that is stored in the list's row.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct EndSummary {
    /// The digest of the signed text.
    pub digest: Digest,
    /// The start of the period that the evidence covers. This is the publication time, or the
    /// upgrade time if an older release published the list.
    pub proved_from: Timestamp,
}

pub(super) struct StoredEnd {
    pub(super) opening: Opening,
    pub(super) hashes: LineHashes,
    pub(super) note: String,
    /// The board entry that refers to the signed tally.
    pub(super) entry_id: Option<BoardEntryId>,
}

/// The electorate as it appears in the full evidence file, with the corresponding totals.
pub(super) struct SignedCount {
    /// The canonical JSON of the [`Voters`].
    pub(super) voters: String,
    totals: Totals,
}

const TOO_HEAVY: &str = "has voters who exceed the maximum weight";

impl SignedCount {
    /// For a petition, only voters who responded are listed, because the initiator may not read the
    /// roll.
    pub(super) fn new(
        ctx: &mut Context<'_>,
        list: &NamedList,
        electorate: &Electorate,
        lines: &[RankedLine],
        totals: &Totals,
    ) -> Result<Self> {
        let respondents: BTreeSet<usize> = lines.iter().filter_map(|line| line.voter).collect();
        let mut voters = Vec::new();
        let mut listed = Weight::ZERO;
        for (position, voter) in electorate.voters.iter().enumerate() {
            if list.row.purpose != Purpose::Petition || respondents.contains(&position) {
                let units = voter.units.clone();
                let names = voter.names.clone();
                let holders = voter.holders.iter().map(OwnerId::to_string).collect();
                voters.push(Voter {
                    key: voter.key.clone(),
                    units,
                    names,
                    holders,
                    area: voter.area,
                });
                listed = listed
                    .plus(Weight { people: 1, area: voter.area })
                    .or_inconsistent(&list.row.id, TOO_HEAVY)?;
            }
        }

        let names = voters
            .iter()
            .flat_map(|voter| &voter.names)
            .chain(lines.iter().flat_map(|line| line.content.signers().1));
        let spellings: BTreeMap<String, String> = names
            .map(|name| (name.clone(), typed::name(name)))
            .filter(|(name, plain)| name != plain)
            .collect();

        // Without a roll, the electorate has only the signers, and its total is what the initiator
        // declared.
        let others = electorate.total.less(listed);
        let entitled = listed.plus(others).or_inconsistent(&list.row.id, TOO_HEAVY)?;
        let voters = Voters {
            salt: leaves::generate_salt(ctx),
            voters,
            others,
            has_roll: electorate.roll_id.is_some(),
            spellings,
        };
        Ok(Self {
            voters: column::to_jcs("list_tables.sealed", &voters)?,
            totals: Totals { entitled, silent: entitled.less(totals.answered), ..totals.clone() },
        })
    }
}

/// Lists the backup restores that may have lost responses to this list.
pub(super) fn list_restores(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<Restore>> {
    let mut restores: Vec<Restore> = Vec::new();
    let marks = board_mark::list(ctx.conn, &list.row.community_id)?;
    for (next_number, kept) in list_end::list_restores(ctx.conn, &list.row.id)? {
        let at = marks
            .iter()
            .find(|mark| mark.next_number == next_number)
            .and_then(|mark| mark.at)
            .unwrap_or(ctx.now);
        // The service and `yepiao restore` may both have noted the same restore. The later time
        // covers the earlier.
        restores.retain(|earlier| earlier.kept != kept);
        restores.push(Restore { at: at.as_millis(), kept });
    }
    Ok(restores)
}

fn find_proof_start_time(ctx: &mut Context<'_>, list: &NamedList) -> Result<Timestamp> {
    let upgraded_at = board_mark::list(ctx.conn, &list.row.community_id)?
        .into_iter()
        .find(|mark| !mark.is_restore);
    Ok(list
        .row
        .published_at
        .max(upgraded_at.and_then(|mark| mark.at))
        .map_or(ctx.now, |at| at.min(ctx.now)))
}

/// Signs and stores the tally over all responses to a locked list. `count` is `None` if the list is
/// cancelled. The caller saves the list.
pub(super) fn sign_end(
    ctx: &mut Context<'_>,
    list: &mut NamedList,
    lines: &[(&LineRow, &LineContent)],
    count: Option<SignedCount>,
) -> Result<()> {
    let opening = leaves::build_opening(list)?;
    let evidence_by_line = lines::load_evidence(ctx, list)?;
    let mut hashes = LineHashes::new();
    for leaf in leaves::build_leaves(ctx, list, lines.iter().copied(), &evidence_by_line)? {
        hashes.insert(leaf.number, leaves::hash_response(&leaf)?);
    }

    let opening_hash = leaves::hash_opening(&opening)?;
    let proved_from = find_proof_start_time(ctx, list)?;
    let (size, root) = build_tree(opening_hash, &hashes);
    let community = community::by_id(ctx.conn, &list.row.community_id)?.ok_or(Error::NotFound)?;

    let end = End {
        list: list.row.id.to_string(),
        estate: community.name,
        state: if count.is_some() { EndState::Closed } else { EndState::Cancelled },
        ended_at: ctx.now.as_millis(),
        opening: opening_hash,
        size,
        root,
        proved_from: proved_from.as_millis(),
        joined: lines
            .iter()
            .filter(|(_, content)| content.salt.is_none())
            .map(|(row, _)| row.number)
            .max()
            .unwrap_or(0),
        restores: list_restores(ctx, list)?,
        voters: count.as_ref().map(|count| Digest::of(count.voters.as_bytes())),
        totals: count.map(|count| count.totals),
        table: list.figures.digest,
    };
    let note = end
        .sign(&derive_signer(ctx.vault, &community.id)?)
        .or_internal("an end that cannot be signed")?;

    let opening = column::to_json(OPENING_COLUMN, &opening)?;
    let hashes = column::to_json(HASHES_COLUMN, &hashes)?;
    let row =
        EndRow { id: list.row.id.clone(), opening, hashes, note: note.to_string(), entry_id: None };
    list_end::add(ctx.conn, &row)?;

    list.figures.end = Some(EndSummary { digest: digest_note(&note), proved_from });
    time_stamps::request(ctx, &community.id, Subject::ListEnd, note.text())
}

pub(super) fn find_end(ctx: &mut Context<'_>, list: &NamedListId) -> Result<Option<StoredEnd>> {
    let Some(EndRow { opening, hashes, note, entry_id, .. }) = list_end::find(ctx.conn, list)?
    else {
        return Ok(None);
    };
    let opening = column::from_json(OPENING_COLUMN, &opening)?;
    let hashes = column::from_json(HASHES_COLUMN, &hashes)?;
    Ok(Some(StoredEnd { opening, hashes, note, entry_id }))
}
