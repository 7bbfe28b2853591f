//! Signed receipts (回执) for the responses of consultations and petitions. They are not stored: the
//! same row always gives the same receipt.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use yepiao_election::evidence::list::{LineLeaf, LineReceipt, Purpose, Restore};
use yepiao_election::log::note::Note;
use yepiao_store::governance::named_list::{self, LineRow};

use crate::base::prelude::*;
use crate::governance::board::log::derive_signer;
use crate::governance::lists::lines::{self, LineContent, RankedLine};
use crate::governance::lists::signed_end::{self, StoredEnd};
use crate::governance::lists::voters::Electorate;
use crate::governance::lists::{self, NamedList, leaves};
use crate::owners::rolls::lookup::VoterCriteria;

/// A receipt, with the data needed to verify it.
pub struct IssuedReceipt {
    pub number: i64,
    pub note: String,
    /// The community's public key.
    pub key: String,
    /// The JSON that was hashed, which contains names and answers.
    pub line: Option<String>,
}

/// What the service currently stores at the position that a receipt refers to.
pub struct ReceiptPlace {
    pub list: NamedList,
    /// The hash of leaf 0.
    pub opening: Digest,
    /// `None` if there is no response with that number.
    pub line: Option<Digest>,
    /// Whether another response from the same voter has replaced it. Only known while the list is
    /// open.
    pub is_replaced: Option<bool>,
    pub restores: Vec<Restore>,
}

fn load_leaves(
    ctx: &mut Context<'_>,
    list: &NamedList,
    lines: &[(&LineRow, &LineContent)],
) -> Result<Vec<LineLeaf>> {
    let ids: Vec<&ListLineId> = lines.iter().map(|(row, _)| &row.id).collect();
    let evidence_by_line = lines::load_response_evidence(ctx, &ids)?;
    leaves::build_leaves(ctx, list, lines.iter().copied(), &evidence_by_line)
}

/// Signs receipts for a few responses, oldest first. `may_read` takes a response's number and
/// returns whether the caller may read it. A list that ended without a signed tally issues no
/// receipts, because there is nothing to check them against.
pub fn issue_receipts(
    ctx: &mut Context<'_>,
    list: &NamedList,
    lines: &[RankedLine],
    may_read: &dyn Fn(i64) -> bool,
) -> Result<Vec<IssuedReceipt>> {
    if lines.is_empty() || (list.row.ended_at.is_some() && list.figures.end.is_none()) {
        return Ok(Vec::new());
    }

    let signer = derive_signer(ctx.vault, &list.row.community_id)?;
    let opening = leaves::hash_opening(&leaves::build_opening(list)?)?;
    let parts: Vec<_> = lines.iter().map(|line| (&line.row, &line.content)).collect();

    let mut receipts = Vec::new();
    for leaf in load_leaves(ctx, list, &parts)? {
        let number = leaf.number;
        let hash = leaves::hash_response(&leaf)?;
        let receipt = LineReceipt {
            list: list.row.id.to_string(),
            opening,
            number,
            hash,
            recorded_at: leaf.recorded_at,
        };
        let note =
            receipt.sign(&signer).or_internal("a receipt that cannot be signed")?.to_string();
        let line =
            may_read(number).then(|| column::to_jcs("list_lines.content", &leaf)).transpose()?;
        receipts.push(IssuedReceipt { number, note, key: signer.key().to_string(), line });
    }

    Ok(receipts)
}

/// Looks up the response for a base64url-encoded receipt. The receipt must carry the community's
/// signature, so that outsiders cannot learn how many responses a list has, or that a petition
/// exists.
pub fn find_place(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    encoded_note: &str,
) -> Result<ReceiptPlace> {
    let signer = derive_signer(ctx.vault, community).ok();
    let note = URL_SAFE_NO_PAD.decode(encoded_note).ok().and_then(|bytes| Note::parse(&bytes).ok());
    let note =
        note.filter(|note| signer.is_some_and(|signer| note.verify_by(signer.key()).is_ok()));
    let receipt =
        note.and_then(|note| LineReceipt::parse(note.text())).ok_or(Refusal::ReceiptUnknown)?;

    let list = lists::load_unchecked(ctx, community, &NamedListId::new(&receipt.list))?;
    // A restore can turn a list back into a draft.
    list.row.published_at.ok_or(Error::NotFound)?;
    let restores = signed_end::list_restores(ctx, &list)?;

    if let Some(StoredEnd { opening, hashes, .. }) = signed_end::find_end(ctx, &list.row.id)? {
        let opening = leaves::hash_opening(&opening)?;
        let line = hashes.get(&receipt.number).copied();
        return Ok(ReceiptPlace { list, opening, line, is_replaced: None, restores });
    }

    list.check_not_erased(ctx)?;
    let mut line = None;
    let mut is_replaced = None;
    if let Some(row) = named_list::find_response_by_number(ctx.conn, &list.row.id, receipt.number)?
    {
        let content = lines::decrypt_content(ctx, &row)?;
        line = load_leaves(ctx, &list, &[(&row, &content)])?
            .first()
            .map(leaves::hash_response)
            .transpose()?;
        // After a restore, the number may belong to a neighbour's response.
        if line == Some(receipt.hash) {
            is_replaced = Some(is_response_replaced(ctx, &list, &row, &content)?);
        }
    }

    Ok(ReceiptPlace {
        opening: leaves::hash_opening(&leaves::build_opening(&list)?)?,
        list,
        line,
        is_replaced,
        restores,
    })
}

fn is_response_replaced(
    ctx: &mut Context<'_>,
    list: &NamedList,
    row: &LineRow,
    content: &LineContent,
) -> Result<bool> {
    let mut ranked_lines = Vec::new();
    match list.row.purpose {
        // Comments never replace each other.
        Purpose::Comments => {}
        Purpose::Petition => ranked_lines = lines::load_responses_by_key(ctx, list, &row.voter)?,
        Purpose::Opinion | Purpose::SignedVote => {
            let electorate = Electorate::look_up(ctx, list, VoterCriteria::Units(&content.units))?;
            let (holders, names) = content.signers();
            for position in electorate.find_signers(&row.voter, &content.units, holders, names) {
                let responses = lines::load_responses_by_voter(ctx, list, &electorate, position)?;
                ranked_lines.extend(responses);
            }
        }
    }

    // A response that belongs to two voters is replaced only if it is replaced for both.
    ranked_lines.retain(|line| line.row.number == row.number);
    Ok(!ranked_lines.is_empty() && !ranked_lines.iter().any(RankedLine::is_latest))
}
