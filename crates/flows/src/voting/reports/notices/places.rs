//! The boards on which a notice is posted, and which of them gets the full copy.

use yepiao_assembly::spelling::address;
use yepiao_election::roll::UnitUse;
use yepiao_store::owners::roll_unit;
use yepiao_store::voting::notice as rows;

use crate::voting::convening::notice_records::meaning::DroppedPlace;
use crate::voting::convening::notice_records::{self, Notice, load_postings};
use crate::voting::convening::prelude::*;
use crate::voting::reports::notices::posting::follow_posting_change;

/// Maximum number of places where a notice is posted.
pub(super) const MAX_PLACES: usize = 500;
const MAX_REASON_LEN: usize = 100;

const BOARD_SUFFIX: &str = "公告栏";
const BUILDING_WORDS: [char; 5] = ['栋', '幢', '楼', '座', '#'];

const LAST_PLACE: Text = ["至少要留一处张贴", "The notice must be posted in at least one place"];
const HAS_PHOTOS: Text =
    ["这一处已经有照片，不能去掉", "This place cannot be dropped, because it already has a photo"];

/// Who gets which copy of a notice.
#[derive(Debug)]
pub struct Boards {
    /// The place that gets the notice with all its attachments.
    pub main: String,
    pub others: Vec<Board>,
}

#[derive(Debug)]
pub struct Board {
    pub place: String,
    /// The building that the place is named after, as the roll spells it.
    pub building: Option<String>,
}

/// Returns the places of the previous notice. The first notice gets one board for each building
/// with homes, or for every building if nobody lives in any of them.
pub(super) fn list_default_places(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Vec<String>> {
    if let Some(places) = notice_records::find_latest_places(ctx, poll)? {
        return Ok(places);
    }

    let mut buildings = rolls::units::buildings(ctx, access)?;
    buildings.retain(|(name, _)| {
        poll.scope.is_empty() || poll.scope.iter().any(|part| part.building == *name)
    });

    let inhabited: HashSet<String> = rolls::units::page(ctx, access, None, "", i64::MAX)?
        .into_iter()
        .filter(|summary| summary.purpose == UnitUse::Residential)
        .map(|summary| summary.unit.building)
        .collect();
    if buildings.iter().any(|(name, _)| inhabited.contains(name)) {
        buildings.retain(|(name, _)| inhabited.contains(name));
    }

    Ok(buildings.iter().map(|(name, _)| name_board(name)).take(MAX_PLACES).collect())
}

/// Returns the name of a building's notice board, e.g. `3栋公告栏`. `building` may be empty if
/// there is only one building.
fn name_board(building: &str) -> String {
    let building = if building.is_empty() { "小区" } else { building };
    let is_number = building.bytes().all(|byte| byte.is_ascii_alphanumeric());
    format!("{building}{}{BOARD_SUFFIX}", if is_number { "栋" } else { "" })
}

/// Matches a notice's places to buildings. The main board is the first place that belongs to no
/// building, such as the gate, or else the first place. `None` for a draft without places.
pub fn plan_boards(ctx: &mut Context<'_>, poll: &Poll, notice: &Notice) -> Result<Option<Boards>> {
    let buildings = roll_unit::buildings(ctx.conn, &poll.row.community_id)?;
    let buildings: HashSet<String> = buildings.into_iter().map(|(name, _)| name).collect();

    let to_board =
        |place: &String| Board { place: place.clone(), building: find_building(place, &buildings) };
    let mut others: Vec<Board> = notice.places.iter().map(to_board).collect();
    if others.is_empty() {
        return Ok(None);
    }

    let position = others.iter().position(|board| board.building.is_none()).unwrap_or(0);
    let main = others.remove(position).place;
    Ok(Some(Boards { main, others }))
}

/// Finds the building that a place's name starts with, as in `三号楼2单元门口`.
fn find_building(place: &str, buildings: &HashSet<String>) -> Option<String> {
    (1..=place.len())
        .rev()
        .filter_map(|length| place.split_at_checked(length))
        .filter(|(start, rest)| start.ends_with(BUILDING_WORDS) || *rest == BOARD_SUFFIX)
        .flat_map(|(start, _)| [start.to_owned(), address::building(start)])
        .find(|name| buildings.contains(name))
}

/// Drops a place from a frozen notice, so that its period no longer waits for a photo from there.
///
/// A place with a posting record stays, because dropping it would hide that the notice was posted
/// late or torn down.
pub fn drop_place(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    notice: Notice,
    place: &str,
    reason: &str,
) -> Result<Notice> {
    notice.row.frozen_at.ok_or(Refusal::NoticeNotFrozen)?;
    let reason = fields::line("reason", reason, MAX_REASON_LEN)?;

    if !notice.places.iter().any(|known| known == place) {
        return Err(Refusal::Field { field: "place", reason: FieldError::Unknown }.into());
    }
    if notice.places.len() == 1 {
        return Err(fields::invalid_field("place", "last_place", LAST_PLACE));
    }
    if load_postings(ctx, &notice)?.iter().any(|posting| posting.place == place) {
        return Err(fields::invalid_field("place", "has_photos", HAS_PHOTOS));
    }

    let mut dropped = notice.dropped_places().to_vec();
    dropped.push(DroppedPlace { place: place.to_owned(), reason, at: ctx.now });
    save_dropped_places(ctx, access, notice, dropped, place)
}

/// Undoes [`drop_place`].
pub fn restore_place(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    notice: Notice,
    place: &str,
) -> Result<Notice> {
    let mut dropped = notice.dropped_places().to_vec();
    dropped.retain(|entry| entry.place != place);
    if dropped.len() == notice.dropped_places().len() {
        return Err(Refusal::Field { field: "place", reason: FieldError::Unknown }.into());
    }

    save_dropped_places(ctx, access, notice, dropped, place)
}

fn save_dropped_places(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    notice: Notice,
    dropped: Vec<DroppedPlace>,
    changed_place: &str,
) -> Result<Notice> {
    let Notice { mut row, mut meaning, .. } = notice;
    let is_dropped = dropped.len() > meaning.dropped_places.len();
    meaning.dropped_places = dropped;

    row.meaning = column::to_json("notices.meaning", &meaning)?;
    if !rows::update_meaning(ctx.conn, &row)? {
        return Err(Refusal::Stale.into());
    }
    row.version = row.version.saturating_add(1);

    let action = if is_dropped { Action::NoticePlaceDropped } else { Action::NoticePlaceRestored };
    audit::record_in_community(ctx, access, action, &row.id, &[("place", changed_place.into())])?;

    let notice = Notice::from_row(ctx, row)?;
    follow_posting_change(ctx, access, &notice)?;
    Ok(notice)
}
