//! The three people who run a poll.

use crate::base::prelude::*;

column_enum! {
    /// Whom a team member represents.
    pub enum Side {
        /// The subdistrict office or the residents' committee.
        Office,
        Owners,
    }
}

table! {
    #[derive(Debug, Clone)]
    pub struct TeamMember in team_members (poll_id, place) {
        pub poll_id: PollId,
        /// The member's number. The chair has number 1.
        pub place: i64,
        pub name: String,
        pub side: Side,
        /// `None` until the invitation is accepted.
        pub account_id: Option<AccountId>,
        pub invitation_id: Option<InvitationId>,
        /// Whether this person is the poll's trustee with the same number.
        pub is_trustee: bool,
    }
}

/// Stores a member, replacing whoever had that place. The poll must be locked.
pub fn save(conn: &mut Connection, member: &TeamMember) -> Result<()> {
    diesel::delete(team_members::table.find((&member.poll_id, member.place))).run(conn)?;
    diesel::insert_into(team_members::table).values(member).run(conn)
}

/// Returns a poll's team, ordered by place.
pub fn list(conn: &mut Connection, poll: &PollId) -> Result<Vec<TeamMember>> {
    let rows = team_members::table.filter(team_members::poll_id.eq(poll));
    rows.order(team_members::place).load(conn)
}

pub fn by_invitation(
    conn: &mut Connection,
    invitation: &InvitationId,
) -> Result<Option<TeamMember>> {
    let row = team_members::table.filter(team_members::invitation_id.eq(invitation));
    row.first_optional(conn)
}

/// Records that no member of the team is a trustee any more.
pub fn clear_trustees(conn: &mut Connection, poll: &PollId) -> Result<()> {
    let rows = team_members::table.filter(team_members::poll_id.eq(poll));
    diesel::update(rows).set(team_members::is_trustee.eq(false)).run(conn)
}
