//! Adds the participation list to a result notice.
//!
//! Owners normally get an SMS when a ballot is cast in their name, and can read the list online.
//! Where either is missing, the list on the board is how they discover a stolen vote.

use std::sync::Arc;

use yepiao_assembly::message::kind::Kind as MessageKind;
use yepiao_assembly::notice::{Kind, Notice, Part};

use crate::owners::masked_lists::MaskedList;
use crate::owners::messages::Topic;
use crate::voting::balloting::casting::participants;
use crate::voting::convening::prelude::*;

/// Whether a notice that is drafted now gets the list as an attachment.
pub(super) fn is_needed(ctx: &Context<'_>, poll: &Poll, kind: Kind) -> bool {
    let warns_by_sms = ctx.sms.includes(Topic::Standard(MessageKind::BallotReceived));

    kind == Kind::Result && (poll.is_paper_only() || !warns_by_sms || !ctx.has_public_address)
}

/// Tells owners in a draft meeting notice what staff will see during voting.
pub(super) fn announce_visibility(poll: &Poll, draft: &mut Notice) {
    if draft.kind == Kind::Meeting
        && poll.shows_participation()
        && let Some(part) = draft.parts.iter_mut().find(|part| part.part == Part::PlaceAndWay)
    {
        part.text.push_str("工作人员能看到您家投没投");
        part.text.push_str(if poll.has_signed_ballots() {
            "。"
        } else {
            "，名单上没有您的选择。"
        });
    }
}

pub(super) fn add_to_notice(text: &mut Notice) {
    for part in &mut text.parts {
        if part.part == Part::Annexes {
            part.text.push_str("、参加名单");
        } else if part.part == Part::Objections {
            part.text.insert_str(0, "请在参加名单上核对自己家，没有投票却在名单上的，请马上提出。");
        }
    }
}

/// Returns the voters who took part, for as long as the list is public.
pub(super) fn read(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Arc<MaskedList>>> {
    match participants::load_participation_list(ctx, &poll.row.id) {
        Err(Error::Refused(_)) => Ok(None),
        result => Ok(Some(result?.list)),
    }
}
