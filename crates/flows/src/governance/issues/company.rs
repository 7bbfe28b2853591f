//! The property company (物业): its accounts, and which of a reporter's details they may see.
//!
//! These accounts have no role in the community. So
//! [`authorize`](crate::accounts::access::authorize) refuses them on every route, including future
//! ones. Only [`authorize_issues`](crate::accounts::access::authorize_issues) accepts them.

use yepiao_store::TextEnum as _;
use yepiao_store::accounts::community;
use yepiao_store::accounts::company_staff::{self, CompanyAccount};
use yepiao_store::accounts::invitation::Grant;

use crate::accounts::access::Caller;
use crate::accounts::committee;
use crate::accounts::prelude::*;
use crate::base::statement::{Objector, Statement};
use crate::governance::issues::ReporterDetail;

pub fn list_accounts(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    after: &str,
    limit: i64,
) -> Result<Vec<CompanyAccount>> {
    Ok(company_staff::page(ctx.conn, access.community(), after, limit)?)
}

/// Removes an account from the company. It loses access immediately.
pub fn remove_account(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    account: &AccountId,
) -> Result<()> {
    committee::check_not_under_recall(ctx, access)?;
    if !company_staff::remove(ctx.conn, access.community(), account)? {
        return Err(Error::NotFound);
    }
    let details = [("role", Grant::PropertyCompany.as_str().into())];
    audit::record_in_community(ctx, access, Action::RoleRemoved, account, &details)
}

/// The communities in which the caller works for the property company.
pub fn list_communities(ctx: &mut Context<'_>, caller: &Caller) -> Result<Vec<Community>> {
    let mut communities = Vec::new();
    for id in company_staff::list_communities(ctx.conn, &caller.account)? {
        communities.extend(community::by_id(ctx.conn, &id)?);
    }
    Ok(communities)
}

/// Removes the details that the reporter did not agree to share, and hides them in the text,
/// however they are written. Every phone number in the text is hidden too, because it may be a
/// neighbour's.
pub(super) fn redact_statement(original: &Statement, shares: &[ReporterDetail]) -> Statement {
    let mut shared = original.person.clone();
    let mut withheld = Objector::default();
    for (detail, from, to) in [
        (ReporterDetail::Contact, &mut shared.contact, &mut withheld.contact),
        (ReporterDetail::Room, &mut shared.room, &mut withheld.room),
        (ReporterDetail::Name, &mut shared.name, &mut withheld.name),
    ] {
        if !shares.contains(&detail) {
            std::mem::swap(from, to);
        }
    }
    Statement { person: shared, text: Zeroizing::new(withheld.to_person().hide_in(&original.text)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn details_that_the_reporter_did_not_share_are_hidden_from_the_company() {
        let text = "我是王小明，8-1-601 从 2027-10-18 起漏水。找我打１３９０４３１０００１，楼下是139 0431 0002。";
        let original =
            Statement::new("王小明", "8-1-601", "13904310001", Zeroizing::new(text.to_owned()));

        let redacted_statement = redact_statement(&original, &[ReporterDetail::Room]);
        assert_eq!(
            [
                &redacted_statement.person.name,
                &redacted_statement.person.room,
                &redacted_statement.person.contact
            ],
            ["", "8-1-601", ""]
        );
        assert_eq!(
            *redacted_statement.text,
            "我是***，8-1-601 从 2027-10-18 起漏水。找我打***，楼下是***。"
        );
        assert!(!redact_statement(&original, &[]).text.contains("601"));
    }
}
