//! States in the meeting notice who generates the QR codes, because that party could vote for
//! absent owners (protocol.md Part I section 11).

use yepiao_assembly::notice::{Kind, Notice, Part};
use yepiao_election::log::opening::Maker;
use yepiao_store::voting::voter;

use crate::voting::convening::prelude::*;

const BY_SERVICE: &str = "通知单上的二维码由本系统制作，管系统的人在技术上能替没投票的业主投票。";
const BY_AUTHORITY: &str =
    "通知单上的二维码由独立的制作方制作，制作方在技术上能替没投票的业主投票。";
/// A notice can be frozen before the voter list, and must stay true whichever maker is chosen.
const UNDECIDED: &str = "通知单上的二维码由本系统制作；另请独立制作方的，选举档案里会写明。\
                         制作的一方在技术上能替没投票的业主投票。";

/// Brings the statement up to date with the voter list, and restores it if staff deleted it.
pub(super) fn refresh(ctx: &mut Context<'_>, poll: &Poll, draft: &mut Notice) -> Result<()> {
    if draft.kind == Kind::Meeting {
        let maker = voter::find_voter_list(ctx.conn, &poll.row.id)?.map(|list| list.made_by);
        state_credential_maker(ctx, poll, draft, maker);
    }
    Ok(())
}

/// Writes the statement about `maker` into a meeting notice, in place of any earlier one. Does
/// nothing if owners cannot vote with a slip.
pub fn state_credential_maker(
    ctx: &Context<'_>,
    poll: &Poll,
    draft: &mut Notice,
    maker: Option<Maker>,
) {
    let has_slips = ctx.has_public_address
        && !poll.is_paper_only()
        && poll.rules.rules().takes_electronic_votes();
    let part = draft.parts.iter_mut().find(|part| part.part == Part::PlaceAndWay);
    let Some(part) = part.filter(|_| has_slips) else { return };

    let statement = match maker {
        Some(Maker::Service) => BY_SERVICE,
        Some(Maker::Authority) => BY_AUTHORITY,
        None => UNDECIDED,
    };
    for earlier in [BY_SERVICE, BY_AUTHORITY, UNDECIDED] {
        part.text = part.text.replace(earlier, statement);
    }
    // An emptied part must still be reported as empty.
    if !part.text.contains(statement) && !part.text.is_empty() {
        part.text.push_str(statement);
    }
}
