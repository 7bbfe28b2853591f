//! Publishes a list, and stores its result. Each function needs the list to be locked.

use yepiao_assembly::duties::PhoneVotes;
use yepiao_assembly::list::{self, Purpose, State, Totals};
use yepiao_election::outcome::MatterVerdict;
use yepiao_election::rules::RuleSet;
use yepiao_store::accounts::community;
use yepiao_store::governance::named_list::StoredListState;

use crate::Faults;
use crate::accounts::prelude::*;
use crate::accounts::{committee, community_rules, relay};
use crate::base::clock;
use crate::governance::lists::lines::RankedLine;
use crate::governance::lists::signed_end::{self, SignedCount};
use crate::governance::lists::voters::Electorate;
use crate::governance::lists::{NamedList, draft, ending, lines, table, trace};
use crate::owners::rolls::{self, official_totals};
use crate::voting::convening::polls::GAP_START;

/// Returns the times at which a list opens and closes. For a draft, it assumes that the list is
/// published now.
pub fn find_schedule(ctx: &mut Context<'_>, list: &NamedList) -> Result<(Timestamp, Timestamp)> {
    if let Some(schedule) = list.row.opens_at.zip(list.row.closes_at) {
        return Ok(schedule);
    }
    let rules = load_rules(ctx, list)?;
    let (opens, closes) =
        list::schedule(rules.rules(), list.row.purpose, list.content.days, ctx.now.as_millis())
            .or_internal("a list beyond the calendar")?;
    Ok((Timestamp::from_millis(opens), Timestamp::from_millis(closes)))
}

/// Whether owners can respond by phone, given the rules and the service's configuration.
pub fn find_phone_votes(ctx: &mut Context<'_>, list: &NamedList) -> Result<PhoneVotes> {
    let allowed = find_allowed_phone_votes(ctx, list)?;
    if allowed.are_taken() && !ctx.has_public_address {
        return Ok(PhoneVotes::Unavailable);
    }
    Ok(allowed)
}

/// Whether the rules allow responses by phone. A draft is treated as if it were published now.
fn find_allowed_phone_votes(ctx: &mut Context<'_>, list: &NamedList) -> Result<PhoneVotes> {
    if list.row.state == StoredListState::Draft && list.row.purpose == Purpose::SignedVote {
        return Ok(PhoneVotes::new(load_rules(ctx, list)?.rules()));
    }
    Ok(list.figures.phone_votes.clone())
}

fn load_rules(ctx: &mut Context<'_>, list: &NamedList) -> Result<RuleSet> {
    let community = community::by_id(ctx.conn, &list.row.community_id)?.ok_or(Error::NotFound)?;
    let text = community_rules::load_starting_rules(ctx, &community, None)?.text;
    Ok(RuleSet::parse(text.as_bytes())
        .map_err(Faults)
        .or_internal("an estate without a sound rule set")?)
}

/// Publishes a draft. Its content cannot be changed afterwards.
pub fn publish_list(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &mut NamedList,
) -> Result<()> {
    clock::check(ctx)?;
    draft::check_is_draft(list)?;
    if list.content.text.contains(GAP_START) {
        let messages = [
            "正文里还有标着“请填写”的地方，请先修改草稿",
            "The text still has blanks in brackets. Edit the draft to fill them in",
        ];
        return Err(fields::invalid_field("text", "gap", messages));
    }
    if list.row.purpose == Purpose::SignedVote {
        communities::check_place_supported(ctx, access.community())?;
        let is_community_wide = committee::is_community_wide(&list.content.scope);
        committee::check_may_convene(ctx, access, list.content.convener, is_community_wide)?;
    }

    let newest = rolls::latest(ctx, access.community())?.ok_or(Refusal::NoRoll)?;
    official_totals::check_complete(ctx, &newest)?;

    let electorate = Electorate::for_list(ctx, list)?;
    // The roll may have changed since the draft was saved.
    draft::check_scope(&list.content.scope, &electorate)?;

    let (opens_at, closes_at) = find_schedule(ctx, list)?;
    list.figures.phone_votes = find_allowed_phone_votes(ctx, list)?;
    let caller = &access.caller().account;
    list.figures.relayed_by =
        relay::find(ctx, access.community(), caller, list.content.convener.into())?;
    list.row.entry_ends_at = Some(ending::schedule_entry_end(closes_at, ctx.now));

    mark_published(ctx, list, opens_at, closes_at, Some(&electorate))?;
    trace::log_action(ctx, access, list, Action::ListPublished, &[])
}

/// Marks a draft as published, and saves its opening time, closing time and roll version.
pub(crate) fn mark_published(
    ctx: &mut Context<'_>,
    list: &mut NamedList,
    opens_at: Timestamp,
    closes_at: Timestamp,
    electorate: Option<&Electorate>,
) -> Result<()> {
    list.row.state = StoredListState::Published;
    list.row.published_at = Some(ctx.now);
    list.row.opens_at = Some(opens_at);
    list.row.closes_at = Some(closes_at);
    list.row.roll_id = electorate.and_then(|electorate| electorate.roll_id.clone());
    list.figures.entitled = electorate.map(|electorate| electorate.total);
    list.save(ctx)
}

/// Marks an open list as closed, and stores its final totals, its table and its signed tally.
pub(crate) fn store_counted_result(
    ctx: &mut Context<'_>,
    list: &mut NamedList,
    electorate: &Electorate,
    ranked_lines: &[RankedLine],
) -> Result<()> {
    let mut totals = lines::count_totals(list, electorate, ranked_lines)?;
    totals.verdict = decide(list, &totals)?;

    let count = SignedCount::new(ctx, list, electorate, ranked_lines, &totals)?;
    list.figures.digest =
        Some(table::store_table(ctx, list, electorate, ranked_lines, &count.voters)?);
    let counted_lines: Vec<_> =
        ranked_lines.iter().map(|line| (&line.row, &line.content)).collect();
    signed_end::sign_end(ctx, list, &counted_lines, Some(count))?;

    list.figures.entitled = Some(totals.entitled);
    list.figures.totals = Some(totals);
    list.row.state = StoredListState::Closed;
    list.row.ended_at = Some(ctx.now);
    list.figures.published_roll_id =
        std::mem::replace(&mut list.row.roll_id, electorate.roll_id.clone());
    list.save(ctx)
}

/// Returns the verdict for these totals. Only recorded votes have a verdict.
pub(super) fn decide(list: &NamedList, totals: &Totals) -> Result<Option<MatterVerdict>> {
    let verdict = list.content.subject.map(|subject| list::decide(subject, totals)).transpose();
    Ok(verdict.or_internal("a signed vote whose totals do not add up")?)
}

pub(super) fn check_is_open(list: &NamedList, now: Timestamp) -> Result<(), Refusal> {
    match list.state(now) {
        State::Open => Ok(()),
        State::Draft | State::Published => Err(Refusal::ListNotOpen),
        State::Closed | State::Cancelled => Err(Refusal::ListEnded),
    }
}
