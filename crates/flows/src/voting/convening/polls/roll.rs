//! Publishes a poll's masked roll (名册公示). The roll is public only during the legal period.

use std::sync::Arc;

use yepiao_assembly::course::LegalPeriod;
use yepiao_assembly::english::english_flat;
use yepiao_election::package::AgendaFault;
use yepiao_election::roll::MaskedRoll;
use yepiao_election::rules::RuleSet;
use yepiao_store::owners::roll;
use yepiao_store::voting::published::{self, PublishedRoll};

use crate::accounts::audit::Action as Entry;
use crate::accounts::prelude::*;
use crate::owners::masked_lists::{self, MaskedList};
use crate::owners::rolls::official_totals::OfficialTotals;
use crate::owners::rolls::replay::{ImportEffect, Replay};
use crate::owners::rolls::{self, StoredRoll, official_totals};
use crate::voting::convening::memos;
use crate::voting::convening::polls::corrections::{Corrections, SkippedImports};
use crate::voting::convening::polls::holidays::add_missing_holidays;
use crate::voting::convening::polls::{
    Action, CommunityAccess, Context, Error, LockedPoll, Poll, Refusal, WaiverReasons, apply,
    load_public, roll_check,
};
use crate::{Explanation, Faults, InvalidField};

/// Publishes a version of the community's roll. Replaces a version published before.
pub fn publish_roll(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    version: &RollId,
) -> Result<()> {
    let stored = match rolls::open_part(ctx, access.community(), version, &poll.scope) {
        Err(Error::NotFound) => {
            let messages = [
                "名册没有这个版本。请先采用导入的名册，再填 road 里的 next.roll_version",
                "The roll has no such version. Take the import, then send next.roll_version from road",
            ];
            return Err(Error::field("/roll_version", "unknown", messages));
        }
        stored => stored?,
    };
    roll_check::check(ctx, poll, &stored)?;

    check_items(ctx, poll)?;
    add_new_holidays(ctx, access, poll)?;
    attach(ctx, poll, &stored)?;
    // `waiting_rows` is 0, because an import becomes a version only after all of its rows have been
    // decided.
    let action = Action::PublishRoll { roll: stored.digest, waiting_rows: 0 };
    apply(ctx, access, poll, action, WaiverReasons::default())?;
    publish_masked_roll(ctx, poll, &stored)
}

/// Makes this the poll's roll. The version keeps its digests from then on, so that it can be found
/// by the poll's. A part of the community has digests of its own.
fn attach(ctx: &mut Context<'_>, poll: &mut LockedPoll, stored: &StoredRoll) -> Result<()> {
    let masked_digest = stored.masked_digest.to_string();
    if poll.scope.is_empty() {
        let digest = stored.digest.to_string();
        roll::save_digests(ctx.conn, &stored.version.id, &digest, &masked_digest)?;
    }

    poll.row.roll_version_id = Some(stored.version.id.clone());
    poll.row.masked_digest = Some(masked_digest);
    Ok(())
}

/// Checks the items again, because the draft may have moved to a place with fewer seats.
pub(crate) fn check_items(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    let package = super::package(ctx, poll)?;
    let Err(AgendaFault::At { problem, .. }) = package.check_draft(&poll.rules) else {
        return Ok(());
    };

    let [zh, en] = problem.words();
    let messages = [format!("请先修改表决事项：{zh}"), format!("Correct the agenda first: {en}")];
    let explanation = Explanation { messages, latest: None, fields: Vec::new() };
    Err(Error::Explained(Refusal::AgendaBreaksRules, Box::new(explanation)))
}

/// Adds the holidays that were announced after the draft was created. After this step, the rules
/// can no longer change.
fn add_new_holidays(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
) -> Result<()> {
    if poll.phase() != Phase::Draft {
        return Ok(());
    }

    let text = add_missing_holidays(ctx, &poll.row.rules)?;
    if text == poll.row.rules {
        return Ok(());
    }

    poll.rules = RuleSet::parse(text.as_bytes())
        .map_err(Faults)
        .or_internal("rules that take no holidays")?;
    poll.row.rules = text;

    let details =
        [("rules", poll.rules.digest().to_string().into()), ("chosen", vec!["calendar"].into())];
    audit::record_in_community(ctx, access, Entry::RulesChosen, &poll.row.id, &details)
}

/// Applies the corrections to individual units (such as confirmed claims) that were made after the
/// roll was published, so that the affected owners can vote. This is called before the roll is
/// frozen.
///
/// If later imports changed any unit in the poll's scope, this fails and lists those units. The new
/// roll must be published first. To ignore the imports instead, pass the published version's id as
/// `keep_version`. The corrections apply in either case.
pub(super) fn apply_corrections(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    keep_version: Option<&RollId>,
) -> Result<()> {
    let Some(published) = poll.row.roll_version_id.clone() else { return Ok(()) };
    memos::remove_all::<SkippedImports>(ctx, poll)?;
    let Some(latest) = rolls::lock_latest_version(ctx, access.community())?
        .filter(|latest| latest.id != published)
    else {
        return Ok(());
    };

    let Corrections { published: original, mut corrected } =
        Corrections::load_unfrozen(ctx, poll)?.ok_or(Error::NotFound)?;
    let has_imports = corrected.id != latest.id;
    if has_imports {
        let replay = Replay::load(ctx, &original, corrected, latest, &poll.scope)?;
        if !replay.differences.is_empty() && keep_version != Some(&published) {
            return Err(newer_roll_error(&replay.differences, &published));
        }
        corrected = replay.into_version(ctx, access)?;
    }

    if corrected.id == published {
        return Ok(());
    }
    if has_imports {
        memos::add(ctx, access, poll, &SkippedImports { published })?;
    }

    let new = rolls::open_part(ctx, access.community(), &corrected.id, &poll.scope)?;
    attach(ctx, poll, &new)?;
    poll.course = poll.course.clone().with_corrected_roll(new.digest);
    Ok(published::correct_roll(ctx.conn, &poll.row.id, &serialize_masked_roll(&new)?)?)
}

const MAX_LISTED_UNITS: usize = 100;

fn newer_roll_error(changes: &[(UnitAddress, ImportEffect)], published: &RollId) -> Error {
    let count = changes.len();
    let to_field_error = |(unit, effect): &(UnitAddress, ImportEffect)| {
        let flat = english_flat(unit);
        let messages = match effect {
            ImportEffect::Added => {
                [format!("{unit}：公示的名册上没有"), format!("{flat}: not on the published roll")]
            }
            ImportEffect::Removed => [
                format!("{unit}：只在公示的名册上有"),
                format!("{flat}: on the published roll only"),
            ],
            ImportEffect::Changed => {
                [format!("{unit}：业主或面积不同"), format!("{flat}: different owner or area")]
            }
        };
        InvalidField { pointer: "/keep_roll".into(), code: "unit_differs", messages }
    };

    let messages = [
        format!(
            "公示以后又收进了另一份名册，有 {count} 套房屋不同。请退回名册公示，公示新的一版；确实要用公示的那一版，请确认（keep_roll: \"{published}\"），这些修改本次不算，业主登记和单户更正仍然算"
        ),
        format!(
            "A new roll has been imported since this one was published, and {count} units differ. Go back and publish the new version, or keep the published one (keep_roll: \"{published}\") and ignore these changes for this vote. Registrations and corrections still apply"
        ),
    ];
    let fields = changes.iter().take(MAX_LISTED_UNITS).map(to_field_error).collect();
    Error::Explained(Refusal::NewerRoll, Box::new(Explanation { messages, latest: None, fields }))
}

fn serialize_masked_roll(stored: &StoredRoll) -> Result<String> {
    Ok(column::to_jcs("published_rolls.masked", &stored.masked)?)
}

/// Publishes the masked roll. It stays public until the legal period ends.
fn publish_masked_roll(ctx: &mut Context<'_>, poll: &Poll, stored: &StoredRoll) -> Result<()> {
    let masked = serialize_masked_roll(stored)?;
    let period = poll.timetable().into_iter().find(|dates| dates.period == LegalPeriod::Roll);
    let shown_until =
        period.and_then(|entry| entry.ends.ok()).map(|(_, end)| Timestamp::from_millis(end));
    let row =
        PublishedRoll { poll_id: poll.row.id.clone(), masked, published_at: ctx.now, shown_until };
    Ok(published::publish_roll(ctx.conn, &row)?)
}

/// Loads the published version of the roll and verifies its digests.
pub(super) fn open(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<StoredRoll>> {
    let Some(version) = &poll.row.roll_version_id else { return Ok(None) };
    Ok(Some(rolls::open_part(ctx, &poll.row.community_id, version, &poll.scope)?))
}

/// Publishes the same roll again for its whole period, after the poll was moved back to
/// `roll_published`.
pub(super) fn republish_roll(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    let stored = open(ctx, poll)?.or_inconsistent(poll, "has no roll to publish again")?;
    publish_masked_roll(ctx, poll, &stored)
}

pub struct PublicRoll {
    pub published_at: Timestamp,
    /// When the list stops being public, if that time can be computed.
    pub until: Option<Timestamp>,
    /// SHA-256 of the list, hexadecimal.
    pub digest: String,
    pub list: Arc<MaskedList>,
}

/// Loads a poll's published roll with its corrections. Fails in the same cases as
/// [`load_original_roll`].
pub fn load_public_roll(
    ctx: &mut Context<'_>,
    id: &PollId,
) -> Result<(Poll, Community, PublicRoll)> {
    let (poll, community, mut roll) = load_original_roll(ctx, id)?;
    if let Some(corrections) = Corrections::find(ctx, &poll)? {
        roll.list = corrections.list(ctx, &poll.scope)?;
        if let Some(digest) = roll.list.corrected_digest() {
            roll.digest = digest.to_string();
        }
    }
    Ok((poll, community, roll))
}

/// Returns the official totals if the poll's roll has matched them. Figures that were entered for a
/// later roll say nothing about this poll.
pub fn find_official_totals(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<OfficialTotals>> {
    let community = &poll.row.community_id;
    if official_totals::began_with_import(ctx, community)? {
        return Ok(None);
    }

    let Some(id) = super::current_version_id(ctx, poll)? else { return Ok(None) };
    let version = roll::by_id(ctx.conn, community, &id)?.ok_or(Error::NotFound)?;
    official_totals::find_matched(ctx, &version)
}

/// Loads the roll without corrections. Refused after the publication period. Fails with
/// [`Error::NotFound`] if there is none.
pub(crate) fn load_original_roll(
    ctx: &mut Context<'_>,
    id: &PollId,
) -> Result<(Poll, Community, PublicRoll)> {
    let (poll, community) = load_public(ctx, id)?;
    let digest = poll.row.masked_digest.clone().ok_or(Error::NotFound)?;
    let refusal = Refusal::RollTakenDown;
    let (published_at, shown_until) =
        published::roll_publication_period(ctx.conn, id)?.ok_or(refusal)?;

    // The period is extended if the notice is posted late. If its end is unknown (the notice is not
    // posted everywhere, or the year's holidays are missing), the list stays public as long as the
    // poll is in `roll_published`.
    let until = if poll.phase() == Phase::RollPublished {
        poll.period_end(LegalPeriod::Roll)
    } else {
        shown_until.max(poll.period_end(LegalPeriod::Roll))
    };
    let is_public = until.map_or(poll.phase() == Phase::RollPublished, |until| ctx.now < until);
    if !is_public {
        return Err(refusal.into());
    }

    let list = masked_lists::get_list(ctx, &digest, |ctx| {
        let masked = published::roll(ctx.conn, id)?.ok_or(refusal)?;
        let masked: MaskedRoll = column::from_json("published_rolls.masked", &masked)?;

        // A masked name does not show whether it is a placeholder.
        let version = poll.row.roll_version_id.as_ref().ok_or(refusal)?;
        let roll = rolls::load_part(ctx, &community.id, version, &poll.scope)?;
        Ok(rolls::unknown::label_voters(&roll, masked))
    })?;
    Ok((poll, community, PublicRoll { published_at, until, digest, list }))
}
