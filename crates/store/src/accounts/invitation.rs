//! Invitations and password resets, as one-time links.

use crate::accounts::membership::Role;
use crate::base::prelude::*;
use crate::{TextEnum, text_column};

column_enum! {
    /// Why a link became invalid before it expired.
    pub enum InvitationEndReason { Used, Withdrawn }
}

/// What an invitation link grants.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Grant {
    /// The rights of an operator.
    Operator,
    /// The right to set a new password.
    Reset,
    /// The right to represent the community's property company. This is not a [`Role`], because it
    /// includes no staff permissions.
    PropertyCompany,
    /// A role in the link's community.
    #[serde(untagged)]
    Role(Role),
}

impl TextEnum for Grant {
    const ALL: &'static [Self] = &[
        Self::Role(Role::Chair),
        Self::Role(Role::Member),
        Self::Role(Role::Supervisor),
        Self::Role(Role::Teller),
        Self::Role(Role::Canvasser),
        Self::Role(Role::Auditor),
        Self::PropertyCompany,
        Self::Operator,
        Self::Reset,
    ];

    fn as_str(self) -> &'static str {
        match self {
            Self::Operator => "operator",
            Self::Reset => "reset",
            Self::PropertyCompany => "property_company",
            Self::Role(role) => role.as_str(),
        }
    }
}

text_column!(Grant);

table! {
    /// A one-time link that grants a role or resets a password.
    pub struct Invitation in invitations (id) {
        /// UUIDv7.
        pub id: InvitationId,
        /// SHA-256 of the secret in the invitation link, hexadecimal.
        pub digest: String,
        /// The community in which the role is granted. `None` for operators, offices and password
        /// resets.
        pub community_id: Option<CommunityId>,
        /// The right that the link grants.
        pub role: Grant,
        /// The account whose password is reset.
        pub account_id: Option<AccountId>,
        /// The names of the buildings assigned to an invited canvasser, as a JSON array.
        pub buildings: String,
        /// See [`super::membership::Membership::property_staff`].
        pub property_staff: bool,
        /// The account that created the invitation; `None` if it was created on the command line.
        pub invited_by: Option<AccountId>,
        pub created_at: Timestamp,
        pub expires_at: Timestamp,
        pub ended: Option<InvitationEndReason>,
        /// The invitee's name, if the inviter entered one.
        pub name: Option<String>,
        /// The office whose staff the invitee joins.
        pub office_id: Option<OfficeId>,
        /// The poll to which an invited canvasser is appointed.
        pub poll_id: Option<PollId>,
    }
}

pub fn add(conn: &mut Connection, invitation: &Invitation) -> Result<()> {
    diesel::insert_into(invitations::table).values(invitation).run(conn)
}

pub fn set_poll(conn: &mut Connection, id: &InvitationId, poll: &PollId) -> Result<()> {
    diesel::update(invitations::table.find(id)).set(invitations::poll_id.eq(poll)).run(conn)
}

/// Whether an invitation for this poll is neither used nor withdrawn. It may have expired.
pub fn has_unused(conn: &mut Connection, community: &CommunityId, poll: &PollId) -> Result<bool> {
    let rows = invitations::table
        .filter(invitations::community_id.eq(community))
        .filter(invitations::poll_id.eq(poll))
        .filter(invitations::ended.is_null());
    Ok(rows.select(invitations::id).first_optional::<InvitationId>(conn)?.is_some())
}

/// The invitation with this digest, if it is unused and has not expired.
pub fn find_valid(
    conn: &mut Connection,
    digest: &str,
    now: Timestamp,
) -> Result<Option<Invitation>> {
    let row = invitations::table
        .filter(invitations::digest.eq(digest))
        .filter(invitations::ended.is_null())
        .filter(invitations::expires_at.gt(now));
    row.first_optional(conn)
}

/// The invitation with this digest, even if it is used, withdrawn or expired.
pub fn by_digest(conn: &mut Connection, digest: &str) -> Result<Option<Invitation>> {
    let row = invitations::table.filter(invitations::digest.eq(digest));
    row.first_optional(conn)
}

/// Like [`find_valid`], but marks the invitation as used. If calls run concurrently, only one gets
/// the invitation.
pub fn consume(conn: &mut Connection, digest: &str, now: Timestamp) -> Result<Option<Invitation>> {
    let row = invitations::table
        .filter(invitations::digest.eq(digest))
        .filter(invitations::ended.is_null())
        .filter(invitations::expires_at.gt(now));
    let update = diesel::update(row)
        .set(invitations::ended.eq(InvitationEndReason::Used))
        .returning(invitations::all_columns);
    update.get_optional(conn)
}

/// Withdraws an unused invitation of a community. Returns whether there was one.
pub fn withdraw(conn: &mut Connection, community: &CommunityId, id: &InvitationId) -> Result<bool> {
    let row = invitations::table
        .find(id)
        .filter(invitations::community_id.eq(community))
        .filter(invitations::ended.is_null());
    Ok(diesel::update(row)
        .set(invitations::ended.eq(InvitationEndReason::Withdrawn))
        .execute(conn)?
        == 1)
}

/// Withdraws an unused invitation of an office. Returns whether there was one.
pub fn withdraw_from_office(
    conn: &mut Connection,
    office: &OfficeId,
    id: &InvitationId,
) -> Result<bool> {
    let row = invitations::table
        .find(id)
        .filter(invitations::office_id.eq(office))
        .filter(invitations::ended.is_null());
    Ok(diesel::update(row)
        .set(invitations::ended.eq(InvitationEndReason::Withdrawn))
        .execute(conn)?
        == 1)
}

/// What an invitation of a community grants.
pub fn find_grant(
    conn: &mut Connection,
    community: &CommunityId,
    id: &InvitationId,
) -> Result<Option<Grant>> {
    let row = invitations::table.find(id).filter(invitations::community_id.eq(community));
    row.select(invitations::role).first_optional(conn)
}

/// Withdraws all unused invitations of operators.
pub fn withdraw_operator_links(conn: &mut Connection) -> Result<()> {
    let rows = invitations::table
        .filter(invitations::role.eq(Grant::Operator))
        .filter(invitations::ended.is_null());
    diesel::update(rows).set(invitations::ended.eq(InvitationEndReason::Withdrawn)).run(conn)
}

/// Withdraws all unused password reset links of an account.
pub fn withdraw_reset_links(conn: &mut Connection, account: &AccountId) -> Result<()> {
    let row = invitations::table
        .filter(invitations::account_id.eq(account))
        .filter(invitations::ended.is_null());
    diesel::update(row).set(invitations::ended.eq(InvitationEndReason::Withdrawn)).run(conn)
}

/// Up to `limit` invitations of a community with an id greater than `after`, ordered by id.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    after: &str,
    limit: i64,
) -> Result<Vec<Invitation>> {
    let rows = invitations::table
        .filter(invitations::community_id.eq(community))
        .filter(invitations::id.gt(after));
    rows.order(invitations::id).limit(limit).load(conn)
}

/// Like [`page`], for an office.
pub fn office_page(
    conn: &mut Connection,
    office: &OfficeId,
    after: &str,
    limit: i64,
) -> Result<Vec<Invitation>> {
    let rows = invitations::table
        .filter(invitations::office_id.eq(office))
        .filter(invitations::id.gt(after));
    rows.order(invitations::id).limit(limit).load(conn)
}
