//! Collects stored data about a poll to prefill a notice.

use yepiao_assembly::notice::draft::GAP;
use yepiao_assembly::notice::{self, Kind, Known, OwnerAccess, Part};
use yepiao_store::accounts::membership;
use yepiao_store::voting::poll_step::StepAction;
use yepiao_store::voting::{poll, poll_staff, poll_step};

use crate::voting::balloting::paper;
use crate::voting::balloting::team::{self, MemberState};
use crate::voting::convening::nominations;
use crate::voting::convening::notice_records::find_newest_frozen;
use crate::voting::convening::prelude::*;
use crate::voting::reports::filing::figures;
use crate::voting::reports::notices::result_text::describe_result;
use crate::voting::results::{repeat, ties};

/// Maximum number of rows to read, both for the people listed in a notice and for a poll's steps.
const MAX_ROWS: i64 = 500;

const fn find_owner_access(ctx: &Context<'_>) -> OwnerAccess {
    if !ctx.has_public_address {
        OwnerAccess::Offline
    } else if ctx.sms.is_available() {
        OwnerAccess::Full
    } else {
        OwnerAccess::WithoutSms
    }
}

/// Lists the colleagues who have been named to the team but have no account yet.
fn list_invited_colleagues(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<String>> {
    let members = team::list(ctx, poll)?.into_iter();
    let invited = members.filter(|member| member.state == MemberState::Invited);
    Ok(invited.map(|member| member.row.name).collect())
}

fn list_staff_names(ctx: &mut Context<'_>, poll: &Poll, role: Role) -> Result<Vec<String>> {
    let staff = membership::page(ctx.conn, &poll.row.community_id, StaffCursor::START, MAX_ROWS)?;
    Ok(staff.into_iter().filter(|row| row.membership.role == role).map(|row| row.name).collect())
}

/// Collects the data that prefills a notice of this kind.
pub(super) fn collect_prefill(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    kind: Kind,
) -> Result<Known> {
    let id = &poll.row.id;
    let mut prefill = Known {
        formation: poll.rules.formation(),
        convener: poll.origin.convener,
        is_first_meeting: poll.is_first_meeting(),
        access: find_owner_access(ctx),
        is_paper_only: poll.is_paper_only(),
        ballot: poll.ballot(),
        min_tellers: poll.find_required_tellers().map(|tellers| tellers.min),
        posts_choices: poll.posts_choices(),
        ..Known::default()
    };
    if let Some(contact) = poll.contact.clone() {
        let polls::Contact { name, phone, place, boxes, .. } = contact;
        prefill = Known { name, phone, place, boxes, ..prefill };
    }

    if kind.is_about_voting() {
        let in_use = paper::balance::list(ctx, poll)?;
        if !in_use.is_empty() {
            prefill.boxes = in_use.into_iter().map(|balance| balance.ballot_box.name).collect();
        }
    }

    match kind {
        Kind::CallForCandidates => {
            prefill.has_copied_nominations = nominations::has_copied_nominations(ctx, poll)?;
        }
        Kind::GroupFormed => {
            prefill.formed =
                communities::find_formation_date(&communities::get(ctx, access)?, ctx.now)?;
            let chairs = list_staff_names(ctx, poll, Role::Chair)?;
            let mut members = list_staff_names(ctx, poll, Role::Member)?;
            members.extend(list_invited_colleagues(ctx, poll)?);
            prefill.group = [chairs, members];
        }
        Kind::Meeting => {
            if let Some(first_round) = poll.run_off_of() {
                prefill.first_round =
                    poll::by_id(ctx.conn, first_round)?.map_or_default(|row| row.title);
            } else if let Some(last) = &poll.origin.previous_poll_id {
                let last = polls::load(ctx, access, last)?;
                let numbers = repeat::list_repeated_numbers(ctx, &last, poll)?;
                prefill.repeated = (!numbers.is_empty()).then_some((last.row.title, numbers));
            }
        }
        Kind::Counting => {
            let appointed_staff =
                poll_staff::page(ctx.conn, id, StaffCursor::START, MAX_ROWS)?.into_iter();
            prefill.tellers = appointed_staff
                .filter(|(member, _)| member.role == Role::Teller)
                .map(|(_, name)| name)
                .chain(list_invited_colleagues(ctx, poll)?)
                .collect();

            // Use the community's tellers instead. A poll often has no tellers until somebody
            // requests a paper ballot.
            if prefill.tellers.is_empty() {
                prefill.tellers = list_staff_names(ctx, poll, Role::Teller)?;
            }
        }
        Kind::Result => prefill.result = write_result(ctx, poll)?,
        Kind::Filing => {
            let steps = poll_step::page(ctx.conn, id, -1, MAX_ROWS)?;
            let filing = steps.iter().rfind(|step| step.action == StepAction::File);
            prefill.filed = filing.map(|step| step.at.as_millis());
        }
        _ => {}
    }

    Ok(prefill)
}

/// States the current result, including any tie-break.
pub(super) fn write_result(ctx: &mut Context<'_>, poll: &Poll) -> Result<String> {
    let mut text = describe_result(&figures::read(ctx, poll)?, find_owner_access(ctx));
    if let Some((_, sentence)) = ties::read_tie_break(ctx, &poll.row.id)? {
        text.push('\n');
        text.push_str(&sentence);
    }
    Ok(text)
}

/// Copies the ways to vote from the frozen meeting notice into a draft about the voting, if the
/// draft has gaps there. Boxes that were set up since then are added.
pub(super) fn copy_voting_place(
    ctx: &mut Context<'_>,
    poll: &Poll,
    known: &Known,
    draft: &mut notice::Notice,
) -> Result<()> {
    let is_about_voting =
        matches!(draft.kind, Kind::VotingOpens | Kind::Reminder | Kind::Extension);
    let incomplete_part = draft
        .parts
        .iter_mut()
        .find(|part| part.part == Part::PlaceAndWay && part.text.contains(GAP));
    let Some(draft_part) = incomplete_part.filter(|_| is_about_voting) else { return Ok(()) };

    let newest = find_newest_frozen(ctx, poll, Kind::Meeting)?;
    if let Some(part) = newest
        .into_iter()
        .flat_map(|notice| notice.text.parts)
        .find(|part| part.part == Part::PlaceAndWay)
    {
        let boxes = known.boxes.iter().map(String::as_str);
        let added: Vec<&str> = boxes.filter(|name| !part.text.contains(name)).collect();

        *draft_part = part;
        if !added.is_empty() {
            draft_part.text.push_str(&format!("另设投票箱：{}。", added.join("、")));
        }
    }
    Ok(())
}
