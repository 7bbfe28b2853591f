//! Drafts the notice that delivers ballots to homes that could not be reached (公告送达).
//!
//! The list of notice kinds must not change, so this is a [`Kind::Reminder`] with its own text.

use yepiao_assembly::notice::draft::GAP;
use yepiao_assembly::notice::{Kind, Part};

use crate::voting::balloting::doors;
use crate::voting::balloting::doors::unreachable::DeliveryNotices;
use crate::voting::balloting::opening::deliveries::Filter;
use crate::voting::convening::notice_records::Notice;
use crate::voting::convening::prelude::*;
use crate::voting::reports::notices::{self, DraftRequest, DraftUpdate};

/// Maximum length of the list of flats in one notice, in characters. The rest goes into the next
/// notice.
const MAX_FLAT_LIST_LEN: usize = 15_000;

/// Drafts the delivery notice. It lists flats, without names and without the reasons why they were
/// not reached.
pub fn draft_delivery_notice(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    host: &str,
) -> Result<Notice> {
    poll.check_can_issue()?;
    let households = doors::list(ctx, access, poll, Filter::default())?;
    let index = DeliveryNotices::read(ctx, poll)?;

    let mut remaining = MAX_FLAT_LIST_LEN;
    let fits = |flat: &String| {
        remaining = remaining.saturating_sub(flat.chars().count()).saturating_sub(1);
        remaining > 0
    };
    let unnotified = households.iter().filter(|household| index.needs_notice(household));
    let flats = unnotified.map(|household| household.summary.unit.to_string());
    let flats = flats.take_while(fits).collect::<Vec<_>>().join("、");
    if flats.is_empty() {
        return Err(Refusal::NobodyUnreachable.into());
    }

    let package = polls::package(ctx, poll)?;
    let office = poll.contact.as_ref().map_or(GAP, |contact| &contact.place);
    let request = DraftRequest { kind: Kind::Reminder, corrects: None, is_delivery: true };
    let draft = notices::create(ctx, access, poll, request, host)?;

    let mut parts = draft.text.parts.clone();
    for part in &mut parts {
        part.text = match part.part {
            Part::Title => format!("{}表决票送达公告", package.community),
            Part::LegalBasis => "《业主大会和业主委员会指导规则》第二十二条".to_owned(),
            Part::Matter => format!(
                "业主大会“{}”的表决票未能送到下列房屋，现予公告。请业主在投票截止前，带身份证件到{office}领取。\n{flats}",
                package.title
            ),
            _ => continue,
        };
    }

    let version = draft.row.version;
    let change = DraftUpdate { window: draft.text.window, parts, places: draft.places.clone() };
    notices::update(ctx, access, draft, version, change)
}
