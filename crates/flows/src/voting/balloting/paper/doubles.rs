//! Settles which envelope counts when several valid ones come back in one voter's name.
//!
//! One of them counts for the time being ([`super::reissue`]). A `paper` leaf names a voter and not
//! an envelope, so two people can give the leaf to another envelope while all of them are still
//! sealed. Whoever issued the replacement could have forged it, and so cannot be one of the two.

use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::paper::{self, InvalidReason, Paper, PaperReturn};

use crate::accounts::history::load_name_at;
use crate::accounts::two_people::{Person, TwoPeople};
use crate::voting::balloting::opening;
use crate::voting::balloting::paper::receive::Envelope;
use crate::voting::balloting::paper::reissue::is_superseded;
use crate::voting::balloting::paper::{
    MAX_ACTS, check_teller_or_chair, closing, decrypt_serial, load_voter,
};
use crate::voting::convening::memos::{self, MemoContent};
use crate::voting::convening::prelude::*;

/// Somebody's statement about which of a voter's envelopes is genuine.
#[derive(Clone, Serialize, Deserialize)]
pub struct Choice {
    voter: i64,
    /// How many envelopes there were to choose from. Another one reopens the question.
    envelope_count: usize,
    /// The serial of the chosen envelope: `ABCD-EFGH`.
    pub serial: String,
    pub by: Person,
    /// Both names, if this statement confirmed somebody else's.
    settled_by: Option<[String; 2]>,
}

impl MemoContent for Choice {
    const KIND: MemoKind = MemoKind::Settlement;
    const ACTION: Action = Action::EnvelopeChosen;
    const LIMIT: usize = MAX_ACTS;
}

/// A voter with several valid envelopes.
pub struct Double {
    /// The voter's number.
    pub number: i64,
    pub settled_by: Option<[String; 2]>,
    /// A choice that is waiting for a second person.
    pub proposal: Option<Choice>,
    /// The valid envelopes, in the order in which they were issued.
    papers: Vec<Paper>,
}

/// One of the envelopes to choose from.
pub struct Contender {
    pub serial: String,
    pub issuer: String,
    pub issued_at: Timestamp,
    pub is_replacement: bool,
    pub is_counted: bool,
}

impl Double {
    /// Whether two people still have to choose. A replacement that has won needs no decision.
    pub fn is_unsettled(&self) -> bool {
        self.settled_by.is_none() && self.papers.iter().any(is_second_envelope)
    }

    pub fn load_address(&self, ctx: &mut Context<'_>, poll: &Poll) -> Result<UnitAddress> {
        Ok(opening::to_address(&load_voter(ctx, poll, self.number)?))
    }

    pub fn list_contenders(&self, ctx: &mut Context<'_>) -> Result<Vec<Contender>> {
        let mut contenders = Vec::new();
        for (position, row) in self.papers.iter().enumerate() {
            let (issuer, issued_at) = read_issue(row)?;
            contenders.push(Contender {
                serial: decrypt_serial(ctx, row)?.grouped(),
                issuer: load_name_at(ctx, issuer, issued_at)?,
                issued_at,
                is_replacement: position > 0,
                is_counted: row.log_idx.is_some(),
            });
        }
        Ok(contenders)
    }

    /// Returns the replacement whose issuer may not make this choice. Barring the issuers of all
    /// replacements could leave a team of three without two people.
    fn find_replacement(&self, chosen: &Paper) -> Option<&Paper> {
        self.papers.iter().skip(1).find(|row| row.id == chosen.id).or(self.papers.last())
    }
}

fn read_issue(row: &Paper) -> Result<(&AccountId, Timestamp)> {
    row.issued_by
        .as_ref()
        .zip(row.issued_at)
        .or_inconsistent(&row.id, "has no record of who issued it")
}

fn is_runner_up(row: &Paper) -> bool {
    is_second_envelope(row) || is_superseded(row)
}

pub(super) fn is_second_envelope(row: &Paper) -> bool {
    row.because == Some(InvalidReason::VotedOnPaper)
}

/// Lists the voters with several envelopes.
pub fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Double>> {
    let id = &poll.row.id;
    let uncounted = paper::list_uncounted(ctx.conn, id)?.into_iter();
    let numbers: BTreeSet<i64> =
        uncounted.filter(is_runner_up).filter_map(|row| row.number).collect();
    let choices = memos::read::<Choice>(ctx, poll)?;

    let mut doubles = Vec::new();
    for number in numbers {
        let mut papers = paper::list_by_voter(ctx.conn, id, number)?;
        papers.retain(|row| row.log_idx.is_some() || is_runner_up(row));
        // Releases up to 0.5.0 voided an original even if its replacement never came back.
        if papers.iter().all(|row| row.log_idx.is_none()) {
            continue;
        }

        let own_choices: Vec<&Choice> = choices
            .iter()
            .filter(|choice| choice.voter == number && choice.envelope_count == papers.len())
            .collect();
        let settled_by = own_choices.iter().rev().find_map(|choice| choice.settled_by.clone());
        let proposal =
            own_choices.last().copied().filter(|last| last.settled_by.is_none()).cloned();
        doubles.push(Double { number, settled_by, proposal, papers });
    }
    Ok(doubles)
}

pub fn count_unsettled(ctx: &mut Context<'_>, poll: &Poll) -> Result<usize> {
    Ok(list(ctx, poll)?.iter().filter(|double| double.is_unsettled()).count())
}

/// Records that the caller finds this envelope to be the owner's. It counts once a second person
/// agrees.
pub fn choose(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    serial_text: &str,
) -> Result<()> {
    closing::check_accepts_envelopes(ctx, poll)?;
    let caller = check_teller_or_chair(ctx, access, poll)?;

    let chosen = Envelope::find(ctx, poll, serial_text)?;
    let double = list(ctx, poll)?
        .into_iter()
        .find(|double| double.papers.iter().any(|row| row.id == chosen.row.id))
        .ok_or(Refusal::NothingToSettle)?;

    let replacement = double.find_replacement(&chosen.row).ok_or(Refusal::NothingToSettle)?;
    let (issuer, issued_at) = read_issue(replacement)?;
    let issuer = poll.identify_at(ctx, issuer, issued_at)?;
    TwoPeople::new(issuer, caller.clone(), Refusal::ReplacementIssuer)?;

    let serial = chosen.serial.grouped();
    let mut settled_by = None;
    if let Some(first) = double.proposal.as_ref().filter(|first| first.serial == serial) {
        let people = TwoPeople::new(first.by.clone(), caller.clone(), Refusal::SamePerson)?;
        give_leaf_to(ctx, &double, &chosen, &people)?;
        settled_by = Some(people.names());
    }

    let envelope_count = double.papers.len();
    let choice = Choice { voter: double.number, envelope_count, serial, by: caller, settled_by };
    memos::add(ctx, access, poll, &choice)
}

fn give_leaf_to(
    ctx: &mut Context<'_>,
    double: &Double,
    chosen: &Envelope,
    people: &TwoPeople,
) -> Result<()> {
    let logged = double.papers.iter().find(|row| row.log_idx.is_some());
    let logged =
        logged.or_inconsistent(&chosen.row.id, "is a duplicate, but no other ballot is logged")?;

    // The outcome no longer rests on the hand-out, so the other envelopes are plain duplicates.
    for other in double.papers.iter().filter(|row| row.id != chosen.row.id) {
        paper::set_aside(ctx.conn, &other.id, InvalidReason::VotedOnPaper)?;
    }
    if logged.id == chosen.row.id {
        return Ok(());
    }

    let receipt = chosen.row.returned_by.clone().zip(chosen.row.returned_at);
    let (returned_by, returned_at) =
        receipt.or_inconsistent(&chosen.row.id, "is a duplicate but was never returned")?;
    let change = PaperReturn {
        returned_by,
        returned_at,
        because: None,
        log_idx: logged.log_idx,
        serial_digest: Some(chosen.digest_serial(ctx)?),
        attested_by: Some(people.second().name().to_owned()),
    };
    Ok(paper::mark_returned(ctx.conn, &chosen.row.id, &change)?)
}
