//! Ballot boxes that are sealed (封箱) before voting ends and are emptied afterwards.
//!
//! Two tellers confirm when a box was sealed and how many envelopes it held. One teller can then
//! scan at most that many envelopes, so a single person cannot add any. The log's `close` entry is
//! delayed during this time ([`super::offline`]).

use serde::{Deserialize, Serialize};
use yepiao_assembly::pasted::clean_line;
use yepiao_election::channels::line::minute;
use yepiao_election::envelope::{LaterEntry, Note};
use yepiao_store::Millis;
use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::{envelope, paper};

use crate::accounts::audit::Action;
use crate::base::{column, fields};
use crate::voting::log;
use crate::voting::memos::{self, MemoContent};
use crate::voting::paper::receive::{
    DelayedRecord, EnvelopeVerdict, ReceivedPaper, find_outstanding_paper, record_return,
};
use crate::voting::paper::{Appointee, check_teller, offline};
use crate::voting::polls::Poll;
use crate::{CommunityAccess, Context, FieldFault, Refusal, Result};

/// Maximum length of a box's name, in characters. This is the limit of the record format.
const MAX_NAME_LEN: usize = yepiao_election::channels::line::MAX_NAME;

/// A memo which records that the poll uses ballot boxes.
#[derive(Serialize, Deserialize)]
struct BoxesInUse {}

impl MemoContent for BoxesInUse {
    const KIND: MemoKind = MemoKind::BoxesInUse;
    const ACTION: Action = Action::BoxesInUse;
}

/// A teller's statement about a box.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BoxSeal {
    /// The box's name. It is published.
    pub name: String,
    pub sealed_at: Millis,
    pub envelopes: u32,
}

#[derive(Serialize, Deserialize)]
struct SealStatement {
    account: String,
    teller: String,
    seal: BoxSeal,
}

impl MemoContent for SealStatement {
    const KIND: MemoKind = MemoKind::BoxSeal;
    const ACTION: Action = Action::BoxSealConfirmed;
}

/// A sealed ballot box, with the tellers' latest statement about it.
pub struct SealedBox {
    pub seal: BoxSeal,
    /// The teller who recorded the box's details.
    described_by: Appointee,
    /// The name of the second teller, who confirmed the box's details.
    confirmed_by: Option<String>,
    /// Number of valid envelopes recorded from this box so far.
    pub valid_count: usize,
}

impl SealedBox {
    /// The names of the tellers who recorded and confirmed the box. There is only one name until
    /// the box is confirmed.
    pub fn tellers(&self) -> Vec<String> {
        std::iter::once(&self.described_by.name).chain(&self.confirmed_by).cloned().collect()
    }
}

/// Records that ballot boxes are in use and may hold envelopes when voting ends. The caller must
/// have locked the poll.
pub fn mark_boxes_in_use(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<()> {
    if uses_ballot_boxes(ctx, poll)? {
        Ok(())
    } else {
        memos::add(ctx, access, poll, &BoxesInUse {})
    }
}

/// Whether the poll uses ballot boxes that must be emptied after voting.
pub fn uses_ballot_boxes(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(!memos::list::<BoxesInUse>(ctx, poll)?.is_empty())
}

/// Whether any box could still contain an envelope that has not been recorded. If not, the count
/// can start without waiting.
pub(super) fn may_hold_envelopes(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let is_outstanding =
        |paper: &paper::Paper| paper.handed_at.is_some() && paper.returned_at.is_none();
    Ok(uses_ballot_boxes(ctx, poll)?
        && paper::all(ctx.conn, &poll.row.id)?.iter().any(is_outstanding))
}

/// Lists the sealed boxes in the order in which tellers first recorded them.
pub fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<SealedBox>> {
    let mut boxes: Vec<SealedBox> = Vec::new();
    for memo in memos::list::<SealStatement>(ctx, poll)? {
        let SealStatement { account, teller, seal } = memo.content;
        let appointee = Appointee { account, name: teller };
        match boxes.iter_mut().find(|ballot_box| ballot_box.seal.name == seal.name) {
            Some(ballot_box)
                if ballot_box.seal == seal
                    && ballot_box.described_by.account != appointee.account =>
            {
                ballot_box.confirmed_by =
                    Some(appointee.distinct_name(&ballot_box.described_by.name));
            }
            Some(ballot_box) => {
                ballot_box.seal = seal;
                ballot_box.described_by = appointee;
            }
            None => boxes.push(SealedBox {
                seal,
                described_by: appointee,
                confirmed_by: None,
                valid_count: 0,
            }),
        }
    }

    for text in envelope::notes(ctx.conn, &poll.row.id)? {
        let note: Note = column::from_json("envelope_notes.document", &text)?;
        if let Some(sealed_box) = boxes
            .iter_mut()
            .find(|ballot_box| note.ballot_box.as_ref() == Some(&ballot_box.seal.name))
        {
            sealed_box.valid_count = sealed_box.valid_count.saturating_add(1);
        }
    }
    Ok(boxes)
}

/// Records a teller's statement about a box. If it matches another teller's statement, the box is
/// confirmed. If it differs, it replaces the earlier statement. The caller must have locked the
/// poll.
pub fn confirm(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    seal: &BoxSeal,
) -> Result<()> {
    let caller = check_teller(ctx, access, poll)?;
    let end = check_accepts_envelopes(ctx, poll)?;

    let name = fields::line("box", &seal.name, MAX_NAME_LEN)?;
    if seal.envelopes == 0 {
        return Err(Refusal::Field { field: "envelopes", reason: FieldFault::Empty }.into());
    }
    if seal.sealed_at > end {
        let messages = [
            "封箱晚于投票截止，分不清哪些信封是按时投的，都不能计入。时间填错了，请照封条改正",
            "This box was sealed after voting ended, so none of its envelopes can be counted. If \
             you mistyped the time, correct it",
        ];
        return Err(fields::invalid_field("sealed_at", "late", messages));
    }
    if seal.sealed_at < minute(log::leaf(ctx, &poll.row.id, 0)?.time).cast_signed() {
        let messages = ["封箱时间应在投票开始以后", "This must be after voting began"];
        return Err(fields::invalid_field("sealed_at", "unknown", messages));
    }
    if list(ctx, poll)?
        .iter()
        .any(|ballot_box| ballot_box.seal.name == name && ballot_box.confirmed_by.is_some())
    {
        return Err(Refusal::BoxConfirmed.into());
    }

    memos::add(
        ctx,
        access,
        poll,
        &SealStatement {
            account: caller.account,
            teller: caller.name,
            seal: BoxSeal { name, ..*seal },
        },
    )
}

/// Records an envelope from a confirmed box. Its time of receipt is the time the box was sealed.
/// The caller must lock the poll.
pub fn receive(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    name: &str,
    serial_text: &str,
    envelope: EnvelopeVerdict,
) -> Result<ReceivedPaper> {
    let caller = check_teller(ctx, access, poll)?;
    check_accepts_envelopes(ctx, poll)?;
    let is_match = |ballot_box: &SealedBox| {
        ballot_box.seal.name == clean_line(name) && ballot_box.confirmed_by.is_some()
    };
    let sealed_box = list(ctx, poll)?.into_iter().find(is_match).ok_or(Refusal::BoxUnconfirmed)?;

    let paper = find_outstanding_paper(ctx, poll, serial_text)?;
    if paper.was_handed_out_by(&caller) {
        return Err(Refusal::PaperSameHand.into());
    }
    let sealed_at = sealed_box.seal.sealed_at.unsigned_abs();
    // Compare whole minutes, because tellers record times without seconds.
    if minute(paper.row.issued_at.unwrap_or_default().unsigned_abs()) > sealed_at {
        return Err(Refusal::PaperAfterSeal.into());
    }
    if envelope.is_valid()
        && u32::try_from(sealed_box.valid_count).unwrap_or(u32::MAX) >= sealed_box.seal.envelopes
    {
        return Err(Refusal::BoxEmpty.into());
    }

    let entry = LaterEntry { received: sealed_at, tellers: sealed_box.tellers() };
    record_return(
        ctx,
        access,
        poll,
        caller,
        paper,
        envelope,
        Some(DelayedRecord { entry, ballot_box: Some(sealed_box.seal.name) }),
    )
}

/// Checks that voting has ended and the log still waits for envelopes. Returns the time at which
/// voting ended.
fn check_accepts_envelopes(ctx: &mut Context<'_>, poll: &Poll) -> Result<Millis> {
    let is_waiting = offline::envelope_deadline(ctx, poll)?.is_some_and(|until| ctx.now < until);
    Ok(poll.course.ends().filter(|_| is_waiting).ok_or(Refusal::BoxesNotAwaited)?)
}
