//! Notifies the owners when the community's jurisdiction changes.
//!
//! The jurisdiction determines whether owners can vote by phone, how many must sign a petition and
//! how many members must agree. The chair can change it alone, so that a wrong choice can be
//! corrected. The notice ensures that switching it for a single vote does not go unnoticed.

use yepiao_assembly::board::{EntryKind, Origin};

use crate::accounts::communities::Jurisdiction;
use crate::accounts::{committee, community_rules};
use crate::governance::board::{self, NewEntry};
use crate::voting::convening::prelude::*;

/// Posts a notice on the board, unless the community is still being set up and has neither a roll
/// nor a committee.
pub(crate) fn announce_change(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    before: &Jurisdiction,
    after: &Jurisdiction,
) -> Result<()> {
    let community = access.community();
    if rolls::latest(ctx, community)?.is_none()
        && committee::find_current(ctx, community)?.is_none()
    {
        return Ok(());
    }

    let text = format!(
        "本小区适用的规定，由“{}”改为“{}”。\n\
         这关系到能不能用手机表决、联名要多少人、业委会开会要多少人同意。已经公示名册的表决、已经发布的记名表决和已经发起的联名，仍按原来的规定。\n\
         如果小区不在这个地方，请向业委会或者街道反映。",
        find_name(before)?,
        find_name(after)?
    );
    let entry = NewEntry {
        origin: Origin::Setting,
        ..NewEntry::new(EntryKind::Notice, "小区适用的规定已更改", text)
    };
    board::post_entry(ctx, community, Some(&access.caller().account), entry).map(drop)
}

fn find_name(jurisdiction: &Jurisdiction) -> Result<String> {
    match jurisdiction {
        Jurisdiction::Supported(id) => {
            Ok(community_rules::parse_rules(community_rules::built_in_rules(id)?)?
                .rules()
                .name
                .clone())
        }
        Jurisdiction::Unsupported(place) => {
            let [name, _] = place.names();
            Ok(format!("{name}（暂按全国规定）"))
        }
    }
}
