//! The official figures that a roll must match if it began with registrations.

use yepiao_flows::owners::rolls;
use yepiao_flows::owners::rolls::official_totals::{self, Size};
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::OfficialTotals;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "rolls", {
        show_official_totals: Access::community(Permission::SeeRoll).read_only(),
        save_official_totals: Access::community(Permission::Conduct),
    });
}

/// How the newest roll compares with the official totals.
#[response]
struct RollCompleteness {
    /// Whether the roll began with a registration, and so needs official totals.
    is_required: bool,
    /// Whether there is a roll that polls and consultations may use.
    is_complete: bool,
    /// Whether parking spaces belong in the totals.
    parking_counts: bool,
    /// Missing until the figures are entered. Enter them again if `parking_counts` changes.
    official: Option<OfficialTotals>,
    /// Present if the roll does not match `official`.
    gap: Option<RollGap>,
}

/// What differs and what to do about it, in Chinese and English.
#[response]
struct RollGap {
    zh: String,
    en: String,
}

fn compare(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<RollCompleteness, Error> {
    let community = access.community();
    let newest = rolls::latest(ctx, community)?;
    let is_complete = rolls::latest_complete(ctx, community)?.is_some();
    let official = match &newest {
        Some(version) => official_totals::find(ctx, version)?,
        None => None,
    };

    let mut gap = None;
    if let (Some(version), Some(official), false) = (&newest, &official, is_complete) {
        let [zh, en] =
            official_totals::describe_gap(Size::of_version(version)?, Size::of_official(official));
        gap = Some(RollGap { zh, en });
    }

    Ok(RollCompleteness {
        is_required: newest.is_some() && !official_totals::began_with_import(ctx, community)?,
        is_complete,
        parking_counts: newest.is_some_and(|version| version.parking_as_area),
        official: official.map(Into::into),
        gap,
    })
}

/// Compare the roll with the community's official totals.
#[route(GET, "/api/v1/communities/{community}/roll/official-totals")]
#[responds(200, "The comparison", RollCompleteness)]
fn show_official_totals(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| reply::json(200, &compare(ctx, access)?))
}

/// Enter or correct the official number and area of the community's flats.
///
/// A roll that began with a registration cannot be used for a poll or a consultation until it has
/// exactly this many units, and their area differs by less than 1 m². Import the missing flats
/// without names. The figures are logged, and published with the roll. Only the chair may do this.
#[route(PUT, "/api/v1/communities/{community}/roll/official-totals")]
#[responds(200, "The comparison", RollCompleteness)]
fn save_official_totals(call: StaffCall, body: Body<OfficialTotals>) -> PendingAnswer {
    call.write(body.raw_bytes(), move |ctx, access| {
        let OfficialTotals { units, area_centi_m2, source } = body.read()?;
        official_totals::save(ctx, access, Size { units, area: area_centi_m2 }, &source)?;
        reply::json(200, &compare(ctx, access)?)
    })
}
