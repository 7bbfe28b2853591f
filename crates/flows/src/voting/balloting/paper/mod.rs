//! Paper ballots (纸质选票; protocol.md Part I section 13) are issued and returned.
//!
//! A paper is handed out in an envelope with a serial, which identifies the voter. The ballot
//! inside shows only the area, which the law requires for the count. Whoever hands a paper out may
//! not receive it back ([`receive()`]).
//!
//! If a voter votes on paper and electronically, the rule set decides which vote counts. The log
//! applies this rule when the envelope is returned ([`yepiao_election::log::stage`]).

mod addenda;
pub mod balance;
pub mod box_corrections;
pub mod boxes;
pub mod closing;
pub mod disputes;
pub mod doubles;
mod form;
mod hand_out;
pub mod hand_out_lists;
mod incidents;
pub(crate) mod linked;
mod list;
pub mod pending;
mod receive;
mod reissue;
pub mod rejections;
mod replacement;
pub mod seals;

pub use addenda::find_box_acceptance;
pub(crate) use addenda::list_addenda;
pub use form::{list_printable_papers, load_printed_agenda};
pub use hand_out::{IssuedPaper, PaperRequest, Recipients, create_stock, issue, record_handover};
pub use incidents::list_box_incidents;
pub(crate) use incidents::list_incidents;
pub use list::{PaperState, PaperSummary, count_printed, list, list_by_voter};
pub(crate) use receive::Envelope;
pub use receive::{EnvelopeVerdict, ReceivedPaper, Verdict, count_own_outstanding, receive};
pub(crate) use reissue::is_superseded;
pub(crate) use replacement::list_replacements;
use yepiao_election::channels::approval::Approvals;
use yepiao_election::channels::line::{Channel, Line, minute};
use yepiao_election::rules::Identification;
use yepiao_election::serial::Serial;
use yepiao_store::voting::paper::{self, Paper};
use yepiao_store::voting::voter::{self, Voter};

use crate::Permission;
use crate::accounts::prelude::*;
use crate::accounts::two_people::Person;
use crate::voting::convening::log;
use crate::voting::convening::polls::{Poll, check_no_conflict};

const SERIAL_COLUMN: &str = "papers.serial";
/// Maximum number of memos about single boxes, stairwells or envelopes. The usual limit would stop
/// the count in a large community.
const MAX_ACTS: usize = 20_000;

/// Checks that the caller is a teller of this poll or the chair, who stands in if a teller stalls.
pub(crate) fn check_teller_or_chair(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Person> {
    if access.has_permission(Permission::Conduct) {
        identify_caller(ctx, access, poll)
    } else {
        check_teller(ctx, access, poll)
    }
}

/// Refuses a caller whose conflict of interest may have arisen since the appointment.
fn identify_caller(ctx: &mut Context<'_>, access: &CommunityAccess, poll: &Poll) -> Result<Person> {
    let account = &access.caller().account;
    check_no_conflict(ctx, poll, account)?;
    poll.identify(ctx, account)
}

/// Checks that the caller is a teller of this poll.
pub(crate) fn check_teller(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Person> {
    access.check_appointed(ctx, &poll.row.id, &[Role::Teller])?;
    identify_caller(ctx, access, poll)
}

/// Checks that the caller is a teller or canvasser of this poll.
pub(crate) fn check_carrier(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Person> {
    access.check_appointed(ctx, &poll.row.id, &[Role::Teller, Role::Canvasser])?;
    identify_caller(ctx, access, poll)
}

/// The digest used to look up a paper's serial. It differs from a slip's digest, so the two cannot
/// be confused.
fn digest(ctx: &Context<'_>, poll: &PollId, serial: &Serial) -> String {
    ctx.vault.keyed_digest("paper", &[poll, &serial.to_string()])
}

/// Finds a paper by the serial that a user entered.
fn find(ctx: &mut Context<'_>, poll: &Poll, serial: &str) -> Result<(Paper, Serial)> {
    let serial = Serial::parse(serial).map_err(|_| Refusal::PaperUnknown)?;
    let digest = digest(ctx, &poll.row.id, &serial);
    let row = paper::by_digest(ctx.conn, &poll.row.id, &digest)?.ok_or(Refusal::PaperUnknown)?;
    Ok((row, serial))
}

pub(crate) fn load_voter(ctx: &mut Context<'_>, poll: &Poll, number: i64) -> Result<Voter> {
    Ok(voter::get(ctx.conn, &poll.row.id, number)?)
}

pub(crate) fn decrypt_serial(ctx: &Context<'_>, paper: &Paper) -> Result<Serial> {
    let text = ctx.vault.open_text(StorageLocation(SERIAL_COLUMN, &paper.id), &paper.serial)?;
    Ok(text.parse().or_internal("invalid serial of a paper")?)
}

/// The lines of `ballots.jsonl` for logged papers, in log order. Each line identifies the teller
/// who identified the voter.
pub(crate) fn load_ballot_lines(ctx: &mut Context<'_>, poll: &PollId) -> Result<Vec<Line>> {
    let mut lines = Vec::new();
    for row in paper::all(ctx.conn, poll)? {
        let (Some(idx), Some(serial_digest), Some(name)) =
            (row.log_idx, row.serial_digest, row.attested_by)
        else {
            continue;
        };
        let leaf = log::leaf(ctx, poll, idx)?;
        let serial_digest: Digest = serial_digest.parse().or_internal("invalid serial digest")?;
        lines.push(Line {
            index: leaf.index,
            channel: Channel::Paper,
            level: Identification::Witness,
            time: minute(leaf.time),
            serial_digest,
            attested_by: vec![name],
            approvals: Approvals::default(),
        });
    }

    lines.sort_by_key(|line| line.index);
    Ok(lines)
}
