//! Subdistrict offices (街道) and districts (区). The operator creates them, appoints their staff and
//! assigns communities to them.
//!
//! Office staff can read the names on petitions, including petitions against a community's chair.
//! For that reason, community staff cannot manage offices.

use yepiao_store::accounts::community;
use yepiao_store::accounts::office::{self, Office, OfficeAccount, OfficeKind};

use crate::accounts::access::{self, Caller, OfficeAccess};
use crate::accounts::prelude::*;

/// Maximum length of an office's name, in characters.
const MAX_NAME_LEN: usize = 60;
const MAX_ADDRESS_LEN: usize = 200;

/// The details that the operator enters for an office.
pub struct OfficeInput {
    pub name: String,
    /// The id of a subdistrict office's district.
    pub district: Option<OfficeId>,
    /// `None` leaves the address unchanged, and a blank string removes it.
    pub address: Option<String>,
}

impl OfficeInput {
    fn validate(self, ctx: &mut Context<'_>, kind: OfficeKind) -> Result<Self> {
        let name = fields::line("name", &self.name, MAX_NAME_LEN)?;
        if let Some(id) = &self.district {
            let is_district =
                office::by_id(ctx.conn, id)?.is_some_and(|row| row.kind == OfficeKind::District);
            if kind != OfficeKind::Street || !is_district {
                return Err(
                    Refusal::Field { field: "district", reason: FieldError::Unknown }.into()
                );
            }
        }

        let address = match &self.address {
            Some(text) if fields::is_blank(text) => Some(String::new()),
            Some(text) => Some(fields::line("address", text, MAX_ADDRESS_LEN)?),
            None => None,
        };
        Ok(Self { name, address, ..self })
    }
}

pub fn create(
    ctx: &mut Context<'_>,
    caller: &Caller,
    kind: OfficeKind,
    input: OfficeInput,
) -> Result<Office> {
    access::require_operator(caller)?;
    let OfficeInput { name, district, address } = input.validate(ctx, kind)?;

    let address = address.unwrap_or_default();
    let row = Office {
        id: ctx.new_id(),
        version: 1,
        kind,
        name,
        district_id: district,
        created_at: ctx.now,
        address,
    };
    office::add(ctx.conn, &row)?;

    let details = [("district", row.district_id.as_deref().into())];
    audit::record_for_caller(ctx, caller, Action::OfficeCreated, &row.id, &details)?;
    Ok(row)
}

/// Changes name, address and district, unless somebody else changed them since `version`.
pub fn update(
    ctx: &mut Context<'_>,
    access: &OfficeAccess,
    version: i64,
    input: OfficeInput,
) -> Result<Office> {
    access::require_operator(access.caller())?;

    let current = access.office();
    let OfficeInput { name, district, address } = input.validate(ctx, current.kind)?;
    let address = address.unwrap_or_else(|| current.address.clone());
    let row = Office {
        id: current.id.clone(),
        version,
        name,
        district_id: district,
        address,
        ..*current
    };
    if !office::update(ctx.conn, &row)? {
        return Err(Refusal::Stale.into());
    }

    let details = [("district", row.district_id.as_deref().into())];
    audit::record_for_caller(ctx, access.caller(), Action::OfficeChanged, &row.id, &details)?;
    Ok(Office { version: version.saturating_add(1), ..row })
}

/// A page of the offices that the caller may see, ordered by id.
pub fn page(
    ctx: &mut Context<'_>,
    caller: &Caller,
    after: &str,
    limit: i64,
) -> Result<Vec<Office>> {
    let supervised = if caller.is_operator {
        None
    } else {
        Some(office::list_supervised(ctx.conn, &caller.account)?)
    };
    Ok(office::page(ctx.conn, supervised.as_deref(), after, limit)?)
}

/// Lists the offices that the caller works for.
pub fn list_own(ctx: &mut Context<'_>, caller: &Caller) -> Result<Vec<Office>> {
    Ok(office::list_by_account(ctx.conn, &caller.account)?)
}

/// Counts an office's communities. A district includes those of all its subdistrict offices.
pub fn count_communities(ctx: &mut Context<'_>, access: &OfficeAccess) -> Result<i64> {
    let streets: Vec<OfficeId> = office::list_streets(ctx.conn, &access.office().id)?
        .into_iter()
        .map(|street| street.id)
        .collect();
    Ok(office::count_communities(ctx.conn, &streets)?)
}

pub fn staff_page(
    ctx: &mut Context<'_>,
    access: &OfficeAccess,
    after: &str,
    limit: i64,
) -> Result<Vec<OfficeAccount>> {
    Ok(office::staff_page(ctx.conn, &access.office().id, after, limit)?)
}

/// Removes an account from an office's staff, which ends its access to the office's communities.
pub fn remove_staff(
    ctx: &mut Context<'_>,
    access: &OfficeAccess,
    account: &AccountId,
) -> Result<()> {
    access::require_operator(access.caller())?;
    let id = &access.office().id;
    if !office::remove_staff(ctx.conn, id, account)? {
        return Err(Error::NotFound);
    }

    let by = Some(&access.caller().account);
    let details = [("office", id.as_str().into())];
    audit::record_in_service(ctx, by, Action::RoleRemoved, account, &details)
}

/// The offices whose staff supervise a community: its subdistrict office, then its district.
pub fn list_supervising_offices(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<Vec<Office>> {
    let Some(street) = communities::get(ctx, access)?.office_id else { return Ok(Vec::new()) };
    let street = office::by_id(ctx.conn, &street)?.ok_or(Error::NotFound)?;
    let district =
        street.district_id.as_ref().map(|id| office::by_id(ctx.conn, id)).transpose()?.flatten();
    Ok([street].into_iter().chain(district).collect())
}

/// Whether a community's subdistrict office or its district has any staff.
pub(crate) fn has_supervising_staff(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<bool> {
    has_other_supervising_staff(ctx, community, None)
}

/// Like [`has_supervising_staff`], but does not count the account `except`.
pub(crate) fn has_other_supervising_staff(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    except: Option<&AccountId>,
) -> Result<bool> {
    Ok(list_supervising_staff(ctx, community)?.iter().any(|account| Some(account) != except))
}

/// Lists the accounts of a community's subdistrict office and of its district.
pub(crate) fn list_supervising_staff(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Vec<AccountId>> {
    let mut accounts = Vec::new();
    let mut above = community::by_id(ctx.conn, community)?.and_then(|row| row.office_id);
    while let Some(id) = above {
        accounts
            .extend(office::staff_page(ctx.conn, &id, "", i64::MAX)?.into_iter().map(|row| row.id));
        above = office::by_id(ctx.conn, &id)?.and_then(|row| row.district_id);
    }
    Ok(accounts)
}

/// Assigns a community to a subdistrict office. `None` removes the assignment.
pub fn assign_community(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    street: Option<&OfficeId>,
) -> Result<()> {
    access::require_operator(access.caller())?;
    let community = communities::get(ctx, access)?;
    if let Some(id) = street {
        if community.rehearsal_of.is_some() {
            let messages =
                ["彩排不归街道管", "A rehearsal cannot be assigned to a subdistrict office"];
            return Err(fields::invalid_field("office", "unknown", messages));
        }
        if office::by_id(ctx.conn, id)?.is_none_or(|row| row.kind != OfficeKind::Street) {
            return Err(require_subdistrict_office());
        }
    }

    if community.office_id.as_ref() == street {
        return Ok(());
    }

    community::set_office(ctx.conn, &community.id, street)?;
    let details = [("office", street.map(OfficeId::as_str).into())];
    audit::record_in_community(ctx, access, Action::OfficeAssigned, &community.id, &details)
}

pub(crate) fn require_subdistrict_office() -> Error {
    let messages = [
        "请选一个街道：小区归街道管，不直接归区",
        "Choose a subdistrict office. A community cannot belong directly to a district",
    ];
    fields::invalid_field("office", "unknown", messages)
}
