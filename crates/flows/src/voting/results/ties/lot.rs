//! Resolves a tie by a random draw (抽签).
//!
//! The rule set decides whether a tie for a seat is drawn or voted on again. A tie that affects
//! only alternates is always drawn. This is our assumption, as the rule sets do not cover it.
//!
//! The draw works like the one for the order of candidates. Its entrants and the source of its seed
//! are announced before the seed can be known. The seed is then entered once, and anybody can
//! reproduce the draw with `sha256sum` ([`draw`](yepiao_assembly::nomination::order::draw)). The
//! certificate is already signed by then, but the log still records the digests of the announcement
//! and the seed, so that somebody who controls the database cannot replace them later. A poll has
//! only one such draw, unless a recount changes who is tied.

use std::ops::Range;

use yepiao_assembly::nomination::order::draw::draw;
use yepiao_assembly::term::Term;
use yepiao_election::log::leaf::Entry as LogEntry;
use yepiao_election::rules::TieRule;
use yepiao_store::voting::tie_lot::{self, TieDraw as Row};

use crate::accounts::audit::{self, Action as Entry};
use crate::base::prelude::*;
use crate::voting::convening::log;
use crate::voting::convening::polls::signed_result::Tie;
use crate::voting::convening::polls::{self, Poll, lock};
use crate::voting::results::counting;
use crate::{CommunityAccess, reactions};

/// The announcement of a tie-breaking draw. The log records the digest of its canonical JSON.
#[derive(Serialize, Deserialize)]
pub struct Announcement {
    poll: PollId,
    /// SHA-256 of the certificate that reports the tie, hexadecimal.
    certificate: String,
    /// The tied candidates' names, as on the ballot. They are the input of the draw.
    pub entrants: Vec<String>,
    pub source: String,
    /// The earliest time at which the seed can be known.
    seed_from: Timestamp,
}

/// The announcement with its seed.
#[derive(Serialize)]
struct SeededAnnouncement<'d> {
    announcement: &'d str,
    seed: &'d str,
}

/// The result of one tie: the candidates' names, ordered by rank.
pub struct TieResult {
    /// The tie as the certificate states it.
    pub tie: Tie,
    /// Candidates who get seats.
    pub seats: Vec<String>,
    /// Candidates who become alternates, in order.
    pub alternates: Vec<String>,
    /// Candidates who neither get a seat nor become alternates.
    pub unelected: Vec<String>,
}

/// The public state of a draw that resolves ties.
pub struct TieDrawState {
    pub row: Row,
    pub announcement: Announcement,
    /// The entrants in the drawn order, and the result for each tie; `None` until the seed is
    /// entered.
    pub outcome: Option<(Vec<String>, Vec<TieResult>)>,
}

/// The ties that a random draw has to resolve.
struct UnresolvedTies {
    certificate: Digest,
    entrants: Vec<String>,
    /// Each tie, with the positions of its candidates in `entrants`.
    ties: Vec<(Tie, Range<usize>)>,
    /// Whether there is also a tie that the owners have to vote on again.
    needs_revote: bool,
}

fn load_unresolved_ties(ctx: &mut Context<'_>, id: &PollId) -> Result<UnresolvedTies> {
    let certified = counting::certified_result(ctx, id)?;
    let draws_seats = certified.poll.rules.rules().tie.value == TieRule::Lot;
    let mut needs_revote = false;
    let mut entrants = Vec::new();
    let mut ties = Vec::new();
    if let Some(election) = certified.result.into_election() {
        for tie in &election.readings.by_rule.ties {
            if tie.seats > 0 && !draws_seats {
                needs_revote = true;
                continue;
            }

            let first = entrants.len();
            for candidate in &tie.candidates {
                let option = election
                    .options
                    .get(*candidate)
                    .or_inconsistent(id, "has a tie with an unknown candidate")?;
                entrants.push(option.name.clone());
            }
            ties.push((tie.clone(), first..entrants.len()));
        }
    }

    Ok(UnresolvedTies { certificate: certified.digest, entrants, ties, needs_revote })
}

/// Finds the poll's draw, unless a correction of the result has changed who is tied.
fn find_current_draw(ctx: &mut Context<'_>, id: &PollId) -> Result<Option<Row>> {
    let Some(row) = tie_lot::find(ctx.conn, id)? else { return Ok(None) };
    let announcement: Announcement = column::from_json("tie_lots.announcement", &row.announcement)?;
    let is_current = announcement.entrants == load_unresolved_ties(ctx, id)?.entrants;
    Ok(is_current.then_some(row))
}

/// Whether a counted poll needs a draw that decides only about alternates.
pub(crate) fn awaits_alternate_draw(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let has_alternates = poll.election().is_some_and(|election| election.alternates > 0);
    if !has_alternates || !poll.has_elected_members() {
        return Ok(false);
    }

    let ties = load_unresolved_ties(ctx, &poll.row.id)?.ties;
    if ties.is_empty() || ties.iter().any(|(tie, _)| tie.seats > 0) {
        return Ok(false);
    }
    is_undrawn(ctx, &poll.row.id)
}

/// Finds the election whose alternates have to be drawn before a vacant seat can be filled.
pub fn find_awaited_draw(ctx: &mut Context<'_>, term: &Term) -> Result<Option<PollId>> {
    if term.count_vacancies() == 0 {
        return Ok(None);
    }

    let candidacies = term.members.iter().filter_map(|member| member.candidacy.as_ref());
    let elections: BTreeSet<&String> = candidacies.map(|candidacy| &candidacy.poll).collect();
    for id in elections.into_iter().map(PollId::new) {
        let ties = load_unresolved_ties(ctx, &id)?.ties;
        if ties.iter().any(|(tie, _)| tie.alternates > 0) && is_undrawn(ctx, &id)? {
            return Ok(Some(id));
        }
    }
    Ok(None)
}

/// Whether a draw that settles every tie is announced, and its seed has not been entered.
pub(crate) fn awaits_seed(ctx: &mut Context<'_>, id: &PollId) -> Result<bool> {
    Ok(find_current_draw(ctx, id)?.is_some_and(|row| row.seed.is_none())
        && !load_unresolved_ties(ctx, id)?.needs_revote)
}

pub(super) fn is_undrawn(ctx: &mut Context<'_>, id: &PollId) -> Result<bool> {
    Ok(find_current_draw(ctx, id)?.is_none_or(|row| row.seed.is_none()))
}

fn draw_order(seed: &str, entrants: &[String]) -> Result<Vec<usize>> {
    Ok(draw(seed, entrants).map_err(|_| Refusal::DrawUnusable)?)
}

/// Resolves each tie: in the drawn order, its candidates first fill the seats and then become
/// alternates.
fn resolve_ties(order: &[usize], unresolved_ties: &UnresolvedTies) -> Vec<TieResult> {
    let resolve_tie = |(tie, positions): &(Tie, Range<usize>)| {
        let ranked = order.iter().filter(|entrant| positions.contains(*entrant));
        let mut names =
            ranked.filter_map(|entrant| unresolved_ties.entrants.get(*entrant).cloned());
        let mut take_names = |count: u16| names.by_ref().take(usize::from(count)).collect();
        let seats = take_names(tie.seats);
        let alternates = take_names(tie.alternates);
        TieResult { tie: tie.clone(), seats, alternates, unelected: names.collect() }
    };
    unresolved_ties.ties.iter().map(resolve_tie).collect()
}

fn load_state(ctx: &mut Context<'_>, row: Row) -> Result<TieDrawState> {
    let announcement: Announcement = column::from_json("tie_lots.announcement", &row.announcement)?;
    let outcome = match row.seed.as_deref() {
        None => None,
        Some(seed) => {
            let order = draw_order(seed, &announcement.entrants)?;
            let open_ties = load_unresolved_ties(ctx, &row.poll_id)?;
            let names = order
                .iter()
                .filter_map(|entrant| announcement.entrants.get(*entrant).cloned())
                .collect();
            Some((names, resolve_ties(&order, &open_ties)))
        }
    };
    Ok(TieDrawState { row, announcement, outcome })
}

/// Appends the digest of a text to the poll's public log. Returns the leaf index.
fn append_digest_to_log(ctx: &mut Context<'_>, poll: &Poll, text: &str) -> Result<i64> {
    let entry = LogEntry::Notice { sha256: Digest::of(text.as_bytes()) };
    let appended = log::append(ctx, &poll.row.id, entry)?;
    Ok(i64::try_from(appended.leaf.index)?)
}

fn to_canonical_json(value: &impl Serialize) -> Result<String> {
    Ok(column::to_jcs("tie_lots.announcement", value)?)
}

/// Announces a random draw among all tied candidates. The announcement states the source of the
/// seed and the earliest time at which the seed can be known.
pub fn announce_lot(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    source: &str,
    seed_from: Timestamp,
) -> Result<TieDrawState> {
    let poll = lock(ctx, access, poll)?;
    let source = fields::line("source", source, 200)?;
    fields::require_future("seed_from", seed_from, ctx.now)?;
    let unresolved_ties = load_unresolved_ties(ctx, &poll.row.id)?;
    if unresolved_ties.ties.is_empty() {
        let refusal =
            if unresolved_ties.needs_revote { Refusal::TieByRevote } else { Refusal::NoTie };
        return Err(refusal.into());
    }
    if find_current_draw(ctx, &poll.row.id)?.is_some() {
        return Err(Refusal::DrawnAlready.into());
    }
    // Before announcing the draw, check that it can be run with these entrants.
    draw_order("-", &unresolved_ties.entrants)?;

    let announcement = Announcement {
        poll: poll.row.id.clone(),
        certificate: unresolved_ties.certificate.to_string(),
        entrants: unresolved_ties.entrants,
        source,
        seed_from,
    };
    let announcement_json = to_canonical_json(&announcement)?;
    let row = Row {
        poll_id: poll.row.id.clone(),
        announced_index: append_digest_to_log(ctx, &poll, &announcement_json)?,
        announcement: announcement_json,
        seed_from,
        announced_at: ctx.now,
        seed: None,
        seeded_at: None,
        seeded_index: None,
    };
    tie_lot::remove(ctx.conn, &row.poll_id)?;
    tie_lot::add(ctx.conn, &row)?;

    let details = [("index", row.announced_index.into())];
    audit::record_in_community(ctx, access, Entry::DrawAnnounced, &row.poll_id, &details)?;
    load_state(ctx, row)
}

/// Sets the seed of the draw. Allowed only once, and not before `seed_from`.
pub fn set_tie_draw_seed(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    seed: &str,
) -> Result<TieDrawState> {
    let poll = lock(ctx, access, poll)?;
    let id = &poll.row.id;
    let seed = fields::line("seed", seed, 200)?;
    let row =
        find_current_draw(ctx, id)?.filter(|row| row.seed.is_none()).ok_or(Refusal::DrawMissing)?;
    if row.seed_from > ctx.now {
        return Err(Refusal::DrawTooEarly.into());
    }

    let lot = load_state(ctx, row)?;
    draw_order(&seed, &lot.announcement.entrants)?;
    let seeded_json = to_canonical_json(&SeededAnnouncement {
        announcement: &lot.row.announcement,
        seed: &seed,
    })?;
    let index = append_digest_to_log(ctx, &poll, &seeded_json)?;
    if !tie_lot::set_seed(ctx.conn, id, &seed, ctx.now, index)? {
        return Err(Refusal::DrawMissing.into());
    }

    audit::record_in_community(ctx, access, Entry::DrawSeeded, id, &[("index", index.into())])?;
    reactions::after_lot_drawn(ctx, id)?;
    get_tie_draw(ctx, id)
}

/// Returns the tie-breaking draw of a public poll.
pub fn get_tie_draw(ctx: &mut Context<'_>, id: &PollId) -> Result<TieDrawState> {
    polls::load_public(ctx, id)?;
    let row = find_current_draw(ctx, id)?.ok_or(Error::NotFound)?;
    load_state(ctx, row)
}

/// Returns the result of the draw, and a Chinese sentence that describes it. `None` before the draw.
pub fn read_tie_break(
    ctx: &mut Context<'_>,
    id: &PollId,
) -> Result<Option<(Vec<TieResult>, String)>> {
    let Some(row) = find_current_draw(ctx, id)? else { return Ok(None) };
    let lot = load_state(ctx, row)?;
    let Some(((order, ties), seed)) = lot.outcome.zip(lot.row.seed) else { return Ok(None) };

    let order = order.join("、");
    let source = lot.announcement.source;
    Ok(Some((
        ties,
        format!("得票相同的，以抽签定先后：{order}。抽签依据：{source}；号码：{seed}。"),
    )))
}
