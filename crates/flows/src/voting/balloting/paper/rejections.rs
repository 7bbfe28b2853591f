//! Lets a second person review rejected envelopes, and accept them until the log closes. The
//! opposite mistake is handled by [`disputes`].

use yepiao_election::envelope::LaterEntry;
use yepiao_store::voting::envelope;
use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::paper::{self, InvalidReason, Paper, PaperStatus};

use crate::accounts::history::load_name_at;
use crate::accounts::two_people::TwoPeople;
use crate::voting::balloting::opening;
use crate::voting::balloting::paper::receive::{
    DelayedRecord, Envelope, EnvelopeVerdict, ReceivedPaper, Verdict, is_late, record_return,
    void_reason,
};
use crate::voting::balloting::paper::reissue::is_superseded;
use crate::voting::balloting::paper::seals::{self, BallotBox};
use crate::voting::balloting::paper::{
    MAX_ACTS, check_teller_or_chair, closing, decrypt_serial, disputes, list_replacements,
    load_voter,
};
use crate::voting::convening::log;
use crate::voting::convening::memos::{self, MemoContent};
use crate::voting::convening::prelude::*;

#[derive(Serialize, Deserialize)]
pub(super) struct Reversal {
    voter: i64,
    reason: InvalidReason,
    rejected_by: String,
    pub(super) reversed_by: String,
}

impl MemoContent for Reversal {
    const KIND: MemoKind = MemoKind::Reversal;
    const ACTION: Action = Action::RejectionReversed;
    const LIMIT: usize = MAX_ACTS;
}

pub struct Rejection {
    /// The serial: `ABCD-EFGH`.
    pub serial: String,
    /// The voter's number.
    pub number: i64,
    pub unit: UnitAddress,
    pub reason: InvalidReason,
    /// The account that rejected the envelope.
    pub account: AccountId,
    /// The name of that account's holder.
    pub name: String,
    /// False if the envelope is late, or if its voter disowned and replaced it.
    pub is_reversible: bool,
    rejected_at: Timestamp,
    arrived_at: Timestamp,
    /// The current statement about the box that the envelope came from, if any.
    box_record: Option<DelayedRecord>,
}

/// What is needed to judge any of a poll's rejections.
struct Background {
    boxes: Vec<BallotBox>,
    disowned_serials: Vec<String>,
}

impl Background {
    fn load(ctx: &mut Context<'_>, poll: &Poll) -> Result<Self> {
        let replacements = list_replacements(ctx, &poll.row.id)?;
        Ok(Self {
            boxes: seals::list(ctx, poll)?,
            disowned_serials: replacements.into_iter().map(|old| old.serial).collect(),
        })
    }

    fn find_rejection(
        &self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        row: &Paper,
    ) -> Result<Option<Rejection>> {
        let (Some(PaperStatus::Void), Some(reason), Some(number), Some(account), Some(returned_at)) =
            (row.fate, row.because, row.number, &row.returned_by, row.returned_at)
        else {
            return Ok(None);
        };

        // An original that lost to its replacement is reviewed together with it.
        if is_superseded(row) {
            let papers = paper::list_by_voter(ctx.conn, &row.poll_id, number)?;
            if papers.iter().any(|other| other.log_idx.is_some()) {
                return Ok(None);
            }
        }

        // The box's sealing time may have been corrected since the envelope was rejected.
        let scan = envelope::find_scan(ctx.conn, &row.id)?.filter(|scan| !scan.was_recorded);
        let box_record = scan.as_ref().and_then(|scan| {
            let ballot_box = self.boxes.iter().find(|one| one.name == scan.box_name)?;
            Some(ballot_box.confirmed.last()?.to_record(poll))
        });
        let arrived_at = box_record.as_ref().map_or(returned_at, DelayedRecord::latest_arrival);
        let rejected_at = scan.map_or(returned_at, |scan| scan.scanned_at);

        let serial = decrypt_serial(ctx, row)?.grouped();
        Ok(Some(Rejection {
            is_reversible: !is_late(poll, arrived_at) && !self.disowned_serials.contains(&serial),
            serial,
            number,
            unit: opening::to_address(&load_voter(ctx, poll, number)?),
            reason,
            name: load_name_at(ctx, account, rejected_at)?,
            account: account.clone(),
            rejected_at,
            arrived_at,
            box_record,
        }))
    }
}

/// Lists the rejected envelopes by voter.
pub fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Rejection>> {
    let background = Background::load(ctx, poll)?;
    let mut rejections = Vec::new();
    for row in paper::list_uncounted(ctx.conn, &poll.row.id)? {
        rejections.extend(background.find_rejection(ctx, poll, &row)?);
    }
    Ok(rejections)
}

/// What is known about a serial, to explain why its scan was refused.
pub struct Standing {
    /// The serial: `ABCD-EFGH`.
    pub serial: String,
    pub unit: UnitAddress,
    /// `None` if the envelope has not come back.
    pub status: Option<PaperStatus>,
}

/// Fails unless the serial belongs to a paper that was issued.
pub fn look_up(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    serial_text: &str,
) -> Result<Standing> {
    check_teller_or_chair(ctx, access, poll)?;

    let paper = Envelope::find(ctx, poll, serial_text)?;
    let unit = opening::to_address(&load_voter(ctx, poll, paper.number)?);
    Ok(Standing { serial: paper.serial.grouped(), unit, status: paper.row.fate })
}

/// Accepts an envelope that somebody else rejected, or disputes one that was accepted.
pub fn reverse(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    serial_text: &str,
    condition: EnvelopeVerdict,
) -> Result<ReceivedPaper> {
    closing::check_accepts_envelopes(ctx, poll)?;
    let caller = check_teller_or_chair(ctx, access, poll)?;
    let paper = Envelope::find(ctx, poll, serial_text)?;
    let is_logged = paper.row.log_idx.is_some();

    if let Some(reason) = void_reason(condition) {
        if !is_logged {
            return Err(Refusal::Field { field: "envelope", reason: FieldError::Unknown }.into());
        }
        let verdict = disputes::state_fault(ctx, access, poll, caller, &paper, reason)?;
        return paper.describe(ctx, poll, verdict);
    }
    if is_logged && disputes::drop_proposal(ctx, access, poll, &paper)? {
        return paper.describe(ctx, poll, Verdict::Valid { replaces_ballot: false });
    }

    let rejection = Background::load(ctx, poll)?.find_rejection(ctx, poll, &paper.row)?;
    let rejection = rejection.filter(|one| one.is_reversible).ok_or(Refusal::NotReversible)?;

    let rejecter = poll.identify_at(ctx, &rejection.account, rejection.rejected_at)?;
    let people = TwoPeople::new(rejecter, caller, Refusal::SamePerson)?;

    let reversal = Reversal {
        voter: paper.number,
        reason: rejection.reason,
        rejected_by: people.first().name().to_owned(),
        reversed_by: people.second().name().to_owned(),
    };
    memos::add(ctx, access, poll, &reversal)?;

    // After voting, the record must say when the envelope arrived and who vouches for that.
    let mut record = rejection.box_record;
    if record.is_none() && is_late(poll, ctx.now) {
        let opened_at = log::leaf(ctx, &poll.row.id, 0)?.time;
        let received = rejection.arrived_at.as_millis().unsigned_abs().max(opened_at);
        let entry = LaterEntry { received, tellers: people.names().to_vec() };
        record = Some(DelayedRecord { entry, ballot_box: None });
    }
    record_return(ctx, access, poll, &people, &paper, condition, record)
}
