//! Adds the names of all poll staff to the meeting notice. Owners can then spot a fictitious staff
//! member, which the service cannot detect.

use yepiao_assembly::notice::{Kind, Notice, Part};
use yepiao_store::accounts::membership;
use yepiao_store::owners::identity_check;
use yepiao_store::voting::team::Side;
use yepiao_store::voting::{poll_staff, trustee};

use crate::voting::balloting::opening::service_key;
use crate::voting::balloting::team::{self, CHAIR_PLACE, MemberState};
use crate::voting::convening::prelude::*;

/// A notice has to fit on a board, so longer lists are truncated and followed by a total.
const MAX_NAMES_PER_ROLE: usize = 60;

#[derive(Default)]
struct Staff {
    chairs: Vec<String>,
    members: Vec<String>,
    tellers: Vec<String>,
    canvassers: Vec<String>,
    /// People who are not appointed in this poll, but whose identity checks open ballots in it.
    earlier_witnesses: Vec<String>,
}

pub(super) fn add_to_notice(ctx: &mut Context<'_>, poll: &Poll, draft: &mut Notice) -> Result<()> {
    if draft.kind != Kind::Meeting {
        return Ok(());
    }

    let staff = load_staff(ctx, poll)?;
    let has_trustees = !service_key::is_held(ctx, &poll.row.id)?;
    let seats = if has_trustees { trustee::list(ctx.conn, &poll.row.id)? } else { Vec::new() };
    let trustees: Vec<String> = seats.into_iter().map(|seat| seat.name).collect();
    let member_role = if poll.election().is_some() { "成员（审查报名）" } else { "成员" };
    let sentences = [
        describe("负责人", &staff.chairs),
        describe(member_role, &staff.members),
        describe("计票人（核对身份、清点纸质选票）", &staff.tellers),
        describe("上门的工作人员", &staff.canvassers),
        describe("此前核验过业主身份的其他人员", &staff.earlier_witnesses),
        describe("钥匙保管人", &trustees),
    ];

    if let Some(part) = draft.parts.iter_mut().find(|part| part.part == Part::CountingRules) {
        part.text.push('\n');
        part.text.push_str(&sentences.concat());
    }
    Ok(())
}

fn load_staff(ctx: &mut Context<'_>, poll: &Poll) -> Result<Staff> {
    let mut staff = Staff::default();
    let mut team_accounts = Vec::new();
    for member in team::list(ctx, poll)? {
        if member.state == MemberState::Left {
            continue;
        }

        let side = match member.row.side {
            Side::Office => "街道或居委会",
            Side::Owners => "业主",
        };
        let label = format!("{}（{side}）", member.row.name);
        if member.row.place == CHAIR_PLACE {
            staff.chairs.push(label);
            team_accounts.push((member.row.account_id, Role::Chair));
        } else {
            staff.members.push(label);
            staff.tellers.push(member.row.name);
            team_accounts.push((member.row.account_id.clone(), Role::Member));
            team_accounts.push((member.row.account_id, Role::Teller));
        }
    }

    let community = &poll.row.community_id;
    let mut listed = Vec::new();
    for row in membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)? {
        if matches!(row.membership.role, Role::Chair | Role::Member) {
            listed.push((row.membership.account_id, row.membership.role));
        }
    }
    for (held, _) in poll_staff::page(ctx.conn, &poll.row.id, StaffCursor::START, i64::MAX)? {
        listed.push((held.account_id, held.role));
    }

    for (account, role) in &listed {
        let names = match role {
            Role::Chair => &mut staff.chairs,
            Role::Member => &mut staff.members,
            Role::Canvasser => &mut staff.canvassers,
            _ => &mut staff.tellers,
        };
        if !team_accounts.contains(&(Some(account.clone()), *role)) {
            names.push(poll.identify(ctx, account)?.name().to_owned());
        }
    }

    if !poll.is_paper_only() {
        for witness in identity_check::list_witness_ids(ctx.conn, community)? {
            if listed.iter().all(|(account, _)| *account != witness) {
                staff.earlier_witnesses.push(poll.identify(ctx, &witness)?.name().to_owned());
            }
        }
        staff.earlier_witnesses.sort();
    }
    Ok(staff)
}

fn describe(role: &str, names: &[String]) -> String {
    if names.is_empty() {
        return String::new();
    }

    let listed = names.get(..MAX_NAMES_PER_ROLE).unwrap_or(names).join("、");
    if names.len() > MAX_NAMES_PER_ROLE {
        format!("{role}：{listed}等 {} 人。", names.len())
    } else {
        format!("{role}：{listed}。")
    }
}
