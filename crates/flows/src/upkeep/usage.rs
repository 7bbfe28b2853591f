//! Reports SMS and disk usage to operators, and lets them set the limits.
//!
//! An operator may also be on a community's staff, so messages for petitions appear only in the
//! service-wide totals.

use yepiao_assembly::message::quiet;
use yepiao_store::accounts::community::{self, Filter};
use yepiao_store::base::budget_limit::{self, SERVICE_SCOPE, StoredLimit};
use yepiao_store::base::search::Pattern;
use yepiao_store::base::stored_bytes;
use yepiao_store::owners::{message, sms_count};
use yepiao_store::{Connection, StoreError, TextEnum as _};

use crate::accounts::access::{self, Caller};
use crate::accounts::prelude::*;
use crate::base::budgets::{LimitName, Limits, MAX_LIMIT, mib_to_bytes, warning_level};
use crate::base::files::room::{self, Storage, StorageSpace};
use crate::owners::send_times;
use crate::owners::sms_budget::{self, Share};

const EPOCH_DATE: Date = Date::constant(1970, 1, 1);
/// The UTC offset of China, in minutes.
const UTC_OFFSET: i32 = 480;

/// A calendar month in China.
#[derive(Debug, Clone, Copy)]
pub struct Month(Date);

impl Month {
    /// Parses a month such as `2027-03`. The default is the month of `now`.
    pub fn parse(text: Option<&str>, now: Timestamp) -> Result<Self> {
        let day = match text {
            Some(text) => format!("{text}-01").parse::<Date>().ok().filter(|_| text.len() == 7),
            None => jiff::Span::new()
                .try_days(sms_budget::to_day(now))
                .and_then(|days| EPOCH_DATE.checked_add(days))
                .ok(),
        };

        let messages = ["月份请写成 2027-03 的样子", "Enter a month such as 2027-03"];
        day.map(|day| Self(day.first_of_month()))
            .ok_or_else(|| Error::field("/month", "unknown", messages))
    }

    /// Returns the month's first and last day, as days since the Unix epoch.
    fn days(self) -> (i64, i64) {
        let count = |day: Date| day.duration_since(EPOCH_DATE).as_hours().div_euclid(24);
        (count(self.0), count(self.0.last_of_month()))
    }
}

impl std::fmt::Display for Month {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:04}-{:02}", self.0.year(), self.0.month())
    }
}

/// Today's usage of one SMS allocation.
pub struct ShareUse {
    pub share: Share,
    pub sent: i64,
    /// `None` if the allocation is unlimited.
    pub limit: Option<i64>,
}

/// The resource usage of the whole service.
pub struct ServiceUse {
    pub sent_in_month: i64,
    pub today: Vec<ShareUse>,
    pub limits: Limits,
    /// The limits that were set on the System page.
    pub own_limits: Vec<LimitName>,
    pub room: StorageSpace,
}

/// The resource usage of a community, including its rehearsal.
pub struct CommunityUsage {
    pub id: CommunityId,
    pub name: String,
    pub sent_in_month: i64,
    pub sent_today: i64,
    pub sms_per_day: i64,
    pub storage: Storage,
    /// The limits that were set for this community alone.
    pub own_limits: Vec<LimitName>,
}

fn list_own_limits(stored: &[StoredLimit], scope: &str) -> Vec<LimitName> {
    stored.iter().filter(|limit| limit.scope == scope).map(|limit| limit.name).collect()
}

pub fn load_service_usage(
    ctx: &mut Context<'_>,
    caller: &Caller,
    month: Month,
) -> Result<ServiceUse> {
    access::require_operator(caller)?;
    let stored = budget_limit::list_for(ctx.conn, SERVICE_SCOPE)?;
    let limits = ctx.budgets.with_stored(&stored, SERVICE_SCOPE);
    let counts = sms_count::list_for(ctx.conn, sms_budget::to_day(ctx.now), SERVICE_SCOPE)?;
    let describe = |&share: &Share| ShareUse {
        share,
        sent: counts.iter().find(|count| count.share == share).map_or(0, |count| count.sent),
        limit: sms_budget::allowance(share, limits.sms_per_day),
    };

    let (first_day, last_day) = month.days();
    Ok(ServiceUse {
        sent_in_month: sms_count::sum_service(ctx.conn, first_day, last_day)?,
        today: Share::ALL.iter().map(describe).collect(),
        limits,
        own_limits: list_own_limits(&stored, SERVICE_SCOPE),
        room: room::measure(ctx.conn, limits.database_mib)?,
    })
}

/// Returns the total number of communities, ignoring any search.
pub fn count_communities(ctx: &mut Context<'_>) -> Result<i64> {
    Ok(yepiao_store::upkeep::overview::count_communities(ctx.conn)?)
}

/// Returns up to `limit` communities whose name or address matches `search`, starting after the id
/// `after`.
pub fn list_community_usage(
    ctx: &mut Context<'_>,
    caller: &Caller,
    month: Month,
    search: Option<&str>,
    after: &str,
    limit: i64,
) -> Result<Vec<CommunityUsage>> {
    access::require_operator(caller)?;
    let filter = Filter {
        search: search.and_then(Pattern::new),
        without_rehearsals: true,
        ..Filter::default()
    };
    let communities = community::page(ctx.conn, &filter, after, limit)?;
    let ids: Vec<&CommunityId> = communities.iter().map(|community| &community.id).collect();

    let today = sms_budget::to_day(ctx.now);
    let (first_day, last_day) = month.days();
    let sent_in_month: HashMap<CommunityId, i64> =
        sms_count::sum_by_community(ctx.conn, &ids, first_day, last_day)?.into_iter().collect();
    let sent_today: HashMap<CommunityId, i64> =
        sms_count::sum_by_community(ctx.conn, &ids, today, today)?.into_iter().collect();
    let counts = stored_bytes::list(ctx.conn, &ids)?;
    let imports = stored_bytes::list_import_bytes(ctx.conn, &ids)?;
    let stored = budget_limit::list_all(ctx.conn)?;

    let describe = |Community { id, name, .. }| {
        let import_bytes = imports
            .iter()
            .filter(|(community, _)| *community == id)
            .map(|(_, bytes)| *bytes)
            .fold(0, i64::saturating_add);
        CommunityUsage {
            sent_in_month: sent_in_month.get(&id).copied().unwrap_or(0),
            sent_today: sent_today.get(&id).copied().unwrap_or(0),
            sms_per_day: ctx.budgets.with_stored(&stored, &id).sms_per_estate,
            storage: Storage::new(
                ctx.budgets,
                &stored,
                &id,
                counts.iter().find(|count| count.community_id == id),
                import_bytes,
            ),
            own_limits: list_own_limits(&stored, &id),
            id,
            name,
        }
    };

    Ok(communities.into_iter().map(describe).collect())
}

/// Sets a limit for one community or for the service. An `amount` of `None` restores the
/// service-wide or configured value.
pub fn set_limit(
    ctx: &mut Context<'_>,
    caller: &Caller,
    community: Option<&CommunityId>,
    name: LimitName,
    amount: Option<i64>,
) -> Result<()> {
    access::require_operator(caller)?;
    if amount.is_some_and(|amount| !(1..=MAX_LIMIT).contains(&amount)) {
        let messages = [
            format!("请填 1 到 {MAX_LIMIT} 的整数"),
            format!("Enter a whole number from 1 to {MAX_LIMIT}"),
        ];
        return Err(Error::field("/amount", "unknown", messages));
    }
    if let Some(community) = community {
        if matches!(name, LimitName::SmsPerDay | LimitName::DatabaseMib) {
            let messages = [
                "这是整个系统的额度，请不要填小区",
                "This limit applies to the whole service. Do not specify a community",
            ];
            return Err(Error::field("/community", "unknown", messages));
        }
        community::by_id(ctx.conn, community)?
            .filter(|row| row.rehearsal_of.is_none())
            .ok_or(Error::NotFound)?;
    }

    let scope = community.map_or(SERVICE_SCOPE, CommunityId::as_str);
    budget_limit::set(ctx.conn, scope, name, amount)?;
    if matches!(name, LimitName::SmsPerDay | LimitName::SmsPerEstate) {
        let send_at = send_times::send_at(quiet::Purpose::Notice, ctx.now, UTC_OFFSET);
        message::bring_forward(ctx.conn, send_at, ctx.now + sms_budget::NOTICE_PAUSE)?;
    }

    let details = [("limit", name.as_str().into()), ("amount", amount.into())];
    audit::record_for_caller(ctx, caller, Action::LimitSet, scope, &details)
}

/// Identifies who is close to a limit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum QuotaOwner {
    Service,
    Community {
        name: String,
    },
    /// A community whose name is withheld, because the messages were for petitions.
    SomeCommunity,
}

/// A limit that is at least 80% used.
pub struct Shortage {
    pub spender: QuotaOwner,
    pub used: i64,
    pub limit: i64,
}

fn load_quota_owner(
    conn: &mut Connection,
    community: &CommunityId,
) -> Result<QuotaOwner, StoreError> {
    Ok(community::by_id(conn, community)?
        .map_or(QuotaOwner::SomeCommunity, |row| QuotaOwner::Community { name: row.name }))
}

/// Returns the lowest value of a limit in any scope, so that counts far below it can be skipped.
fn find_lowest_limit(stored: &[StoredLimit], names: &[LimitName], option: i64) -> i64 {
    stored
        .iter()
        .filter(|limit| names.contains(&limit.name))
        .map(|limit| limit.amount)
        .fold(option, i64::min)
}

/// Lists the SMS allocations that are nearly used up today.
pub fn list_sms_shortages(
    conn: &mut Connection,
    options: Limits,
    now: Timestamp,
) -> Result<Vec<(Share, Shortage)>, StoreError> {
    let stored = budget_limit::list_all(conn)?;
    let configured = options.sms_per_day.min(options.sms_per_estate);
    let smallest =
        find_lowest_limit(&stored, &[LimitName::SmsPerDay, LimitName::SmsPerEstate], configured);
    let smallest_part = Share::ALL
        .iter()
        .filter_map(|&share| sms_budget::allowance(share, smallest))
        .min()
        .unwrap_or(1);

    let mut shortages = Vec::new();
    for count in sms_count::list_large(conn, sms_budget::to_day(now), warning_level(smallest_part))?
    {
        let limits = options.with_stored(&stored, &count.scope);
        let is_service = count.scope == SERVICE_SCOPE;
        let part = sms_budget::allowance(
            count.share,
            if is_service { limits.sms_per_day } else { limits.sms_per_estate },
        );
        let Some(limit) = part.filter(|part| count.sent >= warning_level(*part)) else { continue };

        let spender = if is_service {
            QuotaOwner::Service
        } else if sms_count::PETITION_SHARES.contains(&count.share) {
            QuotaOwner::SomeCommunity
        } else {
            load_quota_owner(conn, &CommunityId::new(&count.scope))?
        };
        shortages.push((count.share, Shortage { spender, used: count.sent, limit }));
    }

    Ok(shortages)
}

/// Lists the communities that are close to their storage quota. Amounts are in bytes.
pub fn list_storage_shortages(
    conn: &mut Connection,
    options: Limits,
) -> Result<Vec<Shortage>, StoreError> {
    let stored = budget_limit::list_all(conn)?;
    let smallest =
        mib_to_bytes(find_lowest_limit(&stored, &[LimitName::EstateMib], options.estate_mib));

    let mut shortages = Vec::new();
    for count in stored_bytes::list_large(conn, warning_level(smallest))? {
        let Storage { used_bytes, quota_bytes } =
            Storage::new(options, &stored, &count.community_id, Some(&count), 0);
        if used_bytes >= warning_level(quota_bytes) {
            shortages.push(Shortage {
                spender: load_quota_owner(conn, &count.community_id)?,
                used: used_bytes,
                limit: quota_bytes,
            });
        }
    }

    Ok(shortages)
}
