//! The property company (物业): its accounts, and what they see of a raiser.
//!
//! These accounts have no role in the community. So [`authorize`](crate::flows::access::authorize) answers them like strangers, on
//! every route that exists or will exist, and only [`authorize_issues`](crate::flows::access::authorize_issues) lets them in.

use zeroize::Zeroizing;

use crate::flows::access::Caller;
use crate::flows::audit::{self, Action};
use crate::flows::issues::Detail;
use crate::flows::statement::Statement;
use crate::flows::{CommunityAccess, Context, Error, Result};
use crate::store::TextEnum as _;
use crate::store::community::{self, Community};
use crate::store::company_staff::{self, CompanyAccount};
use crate::store::invitation::Grant;

/// What stands in a text for something that the company may not see.
const HIDDEN: &str = "***";
/// The length of a mobile number. ID numbers are longer.
const MOBILE_DIGITS: usize = 11;

pub(crate) fn page(ctx: &mut Context<'_>, access: &CommunityAccess, after: &str, limit: i64) -> Result<Vec<CompanyAccount>> {
    Ok(company_staff::page(ctx.conn, access.community(), after, limit)?)
}

/// Ends an account's work for the company, at once.
pub(crate) fn remove(ctx: &mut Context<'_>, access: &CommunityAccess, account: &str) -> Result<()> {
    if !company_staff::remove(ctx.conn, access.community(), account)? {
        return Err(Error::NotFound);
    }
    audit::record_in_community(ctx, access, Action::RoleRemoved, account, &[("role", Grant::PropertyCompany.as_str().into())])
}

/// The communities in which the caller answers for the company.
pub(crate) fn list_communities(ctx: &mut Context<'_>, caller: &Caller) -> Result<Vec<Community>> {
    let mut communities = Vec::new();
    for id in company_staff::list_communities(ctx.conn, &caller.account)? {
        communities.extend(community::by_id(ctx.conn, &id)?);
    }
    Ok(communities)
}

/// Returns a statement without the details that the raiser did not agree to share. They are hidden in the text too where it
/// repeats them literally, and so is every phone number, which may be a neighbour's.
pub(super) fn redact(whole: &Statement, shares: &[Detail]) -> Statement {
    let mut person = whole.person.clone();
    let mut text = Zeroizing::new(hide_long_numbers(&whole.text));
    for (detail, value) in
        [(Detail::Contact, &mut person.contact), (Detail::Room, &mut person.room), (Detail::Name, &mut person.name)]
    {
        if !shares.contains(&detail) {
            let value = Zeroizing::new(std::mem::take(value));
            // A single character is part of many words.
            if value.chars().count() > 1 {
                text = Zeroizing::new(text.replace(value.as_str(), HIDDEN));
            }
        }
    }
    Statement { person, text }
}

/// Hides each run of at least [`MOBILE_DIGITS`] digits, which spaces and hyphens may group.
fn hide_long_numbers(text: &str) -> String {
    let is_separator = |c: char| matches!(c, ' ' | '-');
    let chars: Vec<char> = text.chars().collect();
    let is_in_number = |c: &char| c.is_numeric() || is_separator(*c);
    let hide_run = |run: &[char]| -> String {
        let is_long = run.iter().filter(|c| c.is_numeric()).count() >= MOBILE_DIGITS;
        if is_long { HIDDEN.to_owned() } else { run.iter().collect() }
    };
    chars.chunk_by(|left, right| is_in_number(left) == is_in_number(right)).map(hide_run).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_company_reads_only_what_was_shared() {
        let text = "我是王小明，8-1-601 从 2027-10-18 起漏水。找我打１３９０４３１０００１，楼下是139 0431 0002。";
        let whole = Statement::new("王小明", "8-1-601", "13904310001", Zeroizing::new(text.to_owned()));
        let redacted = redact(&whole, &[Detail::Room]);
        assert_eq!([&redacted.person.name, &redacted.person.room, &redacted.person.contact], ["", "8-1-601", ""]);
        assert_eq!(*redacted.text, "我是***，8-1-601 从 2027-10-18 起漏水。找我打***，楼下是***。");
        assert!(!redact(&whole, &[]).text.contains("601"));
    }
}
