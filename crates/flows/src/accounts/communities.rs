//! Communities (小区): create, read and change them.

use yepiao_assembly::place::Place;
use yepiao_assembly::unsupported_place::UnsupportedPlace;
use yepiao_election::rules::{RuleSet, find_place};
use yepiao_store::StoredDate;
use yepiao_store::accounts::community::{self, Filter};
use yepiao_store::accounts::office::{self, OfficeKind};

use crate::accounts::access::{self, Caller, OfficeAccess};
use crate::accounts::place_news;
use crate::accounts::prelude::*;
use crate::accounts::{community_search, offices, rehearsal};
use crate::{Explanation, reactions};

/// The community details entered by an operator, an office's staff or the community's chair.
#[derive(Debug)]
pub struct CommunityInput {
    /// The name by which the community is commonly known.
    pub name: String,
    pub address: String,
    /// Id of a built-in rule set.
    pub rules: String,
    /// The IANA name of the community's time zone. `None` keeps the stored value.
    pub time_zone: Option<String>,
    /// The day on which the preparatory group was formed. `None` keeps the stored value;
    /// `Some(None)` clears it.
    pub group_formed_on: Option<Option<String>>,
    /// The community's place, if it has no rule set. `None` keeps the stored value.
    pub unsupported_place: Option<Option<UnsupportedPlace>>,
    /// Whether the caller has read what the place's rules say today.
    pub is_place_checked: bool,
}

/// Where a community is, as far as the law is concerned.
#[derive(PartialEq, Eq)]
pub(crate) enum Jurisdiction {
    /// The id of a built-in rule set.
    Supported(String),
    Unsupported(UnsupportedPlace),
}

impl Jurisdiction {
    fn of(community: &Community) -> Self {
        let supported = || Self::Supported(community.rules.clone());
        community.unsupported_place.map_or_else(supported, Self::Unsupported)
    }
}

/// Maximum length of a community's name, in characters.
pub const MAX_NAME_LEN: usize = 60;

/// Accepted time zones with their UTC offset in minutes. Mainland China has one official time;
/// Urumqi time is used in the west of the country. Neither has had summer time since 1991.
const TIME_ZONES: [(&str, i32); 2] = [("Asia/Shanghai", 480), ("Asia/Urumqi", 360)];

/// UTC offset of a time zone in minutes.
pub fn utc_offset(time_zone: &str) -> i32 {
    TIME_ZONES.into_iter().find(|(name, _)| *name == time_zone).map_or(480, |(_, offset)| offset)
}

/// UTC offset of the caller's community in minutes.
pub fn load_utc_offset(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<i32> {
    let community = community::by_id(ctx.conn, access.community())?.ok_or(Error::NotFound)?;
    Ok(utc_offset(&community.time_zone))
}

/// Returns the community's place if Yepiao does not implement its local rules.
pub fn find_unsupported_place(
    ctx: &mut Context<'_>,
    id: &CommunityId,
) -> Result<Option<UnsupportedPlace>> {
    Ok(community::by_id(ctx.conn, id)?.and_then(|community| community.unsupported_place))
}

/// Refuses to start a binding vote that Yepiao cannot count by local law. Rehearsals are allowed.
pub(crate) fn check_place_supported(ctx: &mut Context<'_>, id: &CommunityId) -> Result<()> {
    let community = community::get(ctx.conn, id)?;
    let Some(place) = community.unsupported_place.filter(|_| community.rehearsal_of.is_none())
    else {
        return Ok(());
    };

    let refusal = Refusal::PlaceUnsupported;
    let [reason_zh, reason_en] = place.describe();
    let [zh, en] = refusal.describe().text;
    let messages = [format!("{reason_zh}。{zh}"), format!("{reason_en}. {en}")];
    let explanation = Explanation { messages, latest: None, fields: Vec::new() };
    Err(Error::Explained(refusal, Box::new(explanation)))
}

fn rules(community: &Community) -> Result<RuleSet> {
    let rule_set =
        find_place(&community.rules).and_then(|text| RuleSet::parse(text.as_bytes()).ok());
    rule_set.or_inconsistent(&community.id, "has an unknown rule set")
}

/// The last day on which the preparatory group can hold the first assembly (筹备期限). `None` if
/// the group's formation date is unknown, or if the rule set has no holiday data for that year.
pub fn group_deadline(community: &Community) -> Result<Option<Date>> {
    let Some(formed_on) = community.group_formed_on.map(Date::from) else {
        return Ok(None);
    };

    let rules = rules(community)?;
    let rules = rules.rules();
    Ok(rules.calendar.value.last_day(formed_on, rules.prep_limit_days.value).ok())
}

/// Today's date in the community.
pub fn local_date(community: &Community, now: Timestamp) -> Result<Date> {
    let out_of_range = |error: jiff::Error| InternalError::Failed {
        context: "a time beyond the calendar",
        cause: error.to_string().into(),
    };

    let seconds = utc_offset(&community.time_zone).saturating_mul(60);
    let offset = jiff::tz::Offset::from_seconds(seconds).map_err(out_of_range)?;
    Ok(offset
        .to_datetime(jiff::Timestamp::from_millisecond(now.as_millis()).map_err(out_of_range)?)
        .date())
}

/// A [`CommunityInput`] that has passed validation.
struct CheckedInput {
    name: String,
    address: String,
    rules: String,
    time_zone: Option<String>,
    group_formed_on: Option<Option<StoredDate>>,
    unsupported_place: Option<Option<UnsupportedPlace>>,
}

impl CommunityInput {
    fn validate(self) -> Result<CheckedInput> {
        let rules = if find_place(&self.rules).is_some() {
            Ok(self.rules)
        } else {
            Err(fields::refuse_choice("rules", &self.rules))
        };
        let time_zone = Some(self.time_zone)
            .filter(|zone| zone.iter().all(|zone| TIME_ZONES.iter().any(|(name, _)| name == zone)))
            .ok_or(Refusal::Field { field: "time_zone", reason: FieldError::Unknown });
        let parse_day = |text: String| text.parse::<Date>().map(StoredDate::from);
        let group_formed_on =
            self.group_formed_on.map(|day| day.map(parse_day).transpose()).transpose().map_err(
                |_| Refusal::Field { field: "group_formed_on", reason: FieldError::NotADate },
            );
        let name = fields::line("name", &self.name, MAX_NAME_LEN);
        let address = fields::line("address", &self.address, 200);
        fields::accept_all!(rules, time_zone, group_formed_on, name, address);

        let unsupported_place = match self.unsupported_place {
            place if rules == "national" => place,
            None | Some(None) => Some(None),
            Some(Some(_)) => {
                let messages = [
                    "这个地方暂不支持，只能用全国的规定（national）。小区不在那里的，请把 unsupported_place 写成 null",
                    "An unsupported place needs the `national` rules. If the community is elsewhere, send null",
                ];
                return Err(fields::invalid_field("unsupported_place", "unknown", messages));
            }
        };
        Ok(CheckedInput { name, address, rules, time_zone, group_formed_on, unsupported_place })
    }
}

/// The day on which the preparatory group was formed, unless its year is clearly mistyped.
pub(crate) fn find_formation_date(community: &Community, now: Timestamp) -> Result<Option<Date>> {
    let today = local_date(community, now)?;
    Ok(community.group_formed_on.map(Date::from).filter(|day| day.year() >= 1900 && *day <= today))
}

fn check_formation_date(community: &Community, now: Timestamp) -> Result<()> {
    if community.group_formed_on.is_some() && find_formation_date(community, now)?.is_none() {
        let messages = [
            "请核对年份：要填今天或以前的日期。筹备组还没有成立的，请先空着",
            "Check the year. The date must be today or earlier, so leave it empty until the group is formed",
        ];
        return Err(fields::invalid_field("group_formed_on", "out_of_range", messages));
    }
    Ok(())
}

/// Creates a community. Only operators may do this.
pub fn create(ctx: &mut Context<'_>, caller: &Caller, input: CommunityInput) -> Result<Community> {
    access::require_operator(caller)?;
    insert(ctx, caller, None, input)
}

/// Creates a community that belongs to a subdistrict office.
pub fn create_in_office(
    ctx: &mut Context<'_>,
    access: &OfficeAccess,
    input: CommunityInput,
) -> Result<Community> {
    if access.office().kind != OfficeKind::Street {
        return Err(offices::require_subdistrict_office());
    }
    insert(ctx, access.caller(), Some(access.office().id.clone()), input)
}

fn insert(
    ctx: &mut Context<'_>,
    caller: &Caller,
    office_id: Option<OfficeId>,
    mut input: CommunityInput,
) -> Result<Community> {
    let addressed = Place::find_by_address(&input.address).filter(|place| !place.is_supported());
    input.unsupported_place.get_or_insert(addressed.and_then(|place| place.unsupported_place));
    let CheckedInput { name, address, rules, time_zone, group_formed_on, unsupported_place } =
        input.validate()?;

    let id = ctx.new_id();
    let group_formed_on = group_formed_on.flatten();
    let mut community = Community {
        id,
        version: 1,
        name,
        address,
        rules,
        time_zone: time_zone.unwrap_or_else(|| "Asia/Shanghai".to_owned()),
        created_at: ctx.now,
        group_formed_on,
        rehearsal_of: None,
        wipe_at: None,
        office_id,
        unsupported_place: unsupported_place.flatten(),
        place_revision: 0,
    };
    check_formation_date(&community, ctx.now)?;
    community.place_revision = place_news::find_revision(&community);
    community::add(ctx.conn, &community)?;
    yepiao_store::accounts::audit::create_chain(ctx.conn, &community.id)?;

    let details = community.office_id.as_deref().map(|office| ("office", office.into()));
    audit::record(
        ctx,
        &community.id,
        Some(&caller.account),
        Action::CommunityFounded,
        &community.id,
        details.as_slice(),
    )?;
    Ok(community)
}

/// The criteria for searching the communities that the caller may see.
pub struct CommunitySearch<'s> {
    /// Words to find in the name or address.
    pub words: Option<&'s str>,
    /// The id of a subdistrict office.
    pub office: Option<&'s OfficeId>,
    /// Limits the results to the community with this id and its rehearsal.
    pub community: Option<&'s CommunityId>,
}

/// A page of the communities that the caller may see, ordered by id.
pub fn page(
    ctx: &mut Context<'_>,
    caller: &Caller,
    search: &CommunitySearch<'_>,
    after: &str,
    limit: i64,
) -> Result<Vec<Community>> {
    let seen_by = if caller.is_operator {
        None
    } else {
        Some((caller.account.clone(), office::list_supervised(ctx.conn, &caller.account)?))
    };
    let filter = Filter {
        seen_by,
        offices: fields::query("office", search.office.map(OfficeId::as_str))?
            .map(|id| vec![OfficeId::new(id)]),
        id: fields::query("community", search.community.map(CommunityId::as_str))?
            .map(CommunityId::new),
        ..Filter::default()
    };

    let filter = community_search::narrow_filter(ctx, filter, search.words)?;
    Ok(community::page(ctx.conn, &filter, after, limit)?)
}

pub fn get(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Community> {
    community::by_id(ctx.conn, access.community())?.ok_or(Error::NotFound)
}

/// Loads a community for its public page. Every community except a rehearsal has one. The page
/// cannot be disabled, because owners use it to start petitions against their committee.
pub fn load_public(ctx: &mut Context<'_>, id: &CommunityId) -> Result<Community> {
    community::by_id(ctx.conn, id)?
        .filter(|community| community.rehearsal_of.is_none())
        .ok_or(Error::NotFound)
}

/// A page of the communities whose page is public, ordered by id.
pub fn public_page(
    ctx: &mut Context<'_>,
    words: Option<&str>,
    after: &str,
    limit: i64,
) -> Result<Vec<Community>> {
    let filter = community_search::build_public_filter(ctx, words)?;
    Ok(community::page(ctx.conn, &filter, after, limit)?)
}

/// Updates the community's details, unless somebody else changed them since `version`.
pub fn update(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    version: i64,
    input: CommunityInput,
) -> Result<Community> {
    let is_place_checked = input.is_place_checked;
    let CheckedInput { name, address, rules, time_zone, group_formed_on, unsupported_place } =
        input.validate()?;
    let current = get(ctx, access)?;
    let earlier_place = Jurisdiction::of(&current);

    let name = if current.rehearsal_of.is_some() {
        rehearsal::add_title_prefix(&name, MAX_NAME_LEN)
    } else {
        name
    };
    let group_formed_on = group_formed_on.unwrap_or(current.group_formed_on);
    let is_date_changed = group_formed_on != current.group_formed_on;
    let mut community = Community {
        version,
        name,
        address,
        rules,
        time_zone: time_zone.unwrap_or(current.time_zone),
        group_formed_on,
        unsupported_place: unsupported_place.unwrap_or(current.unsupported_place),
        ..current
    };
    if is_date_changed {
        check_formation_date(&community, ctx.now)?;
    }

    let place = Jurisdiction::of(&community);
    if is_place_checked || place != earlier_place {
        community.place_revision = place_news::find_revision(&community);
    }
    if !community::update(ctx.conn, &community)? {
        return Err(Refusal::Stale.into());
    }

    let details = [
        ("version", community.version.saturating_add(1).into()),
        ("rules", community.rules.as_str().into()),
    ];
    audit::record_in_community(ctx, access, Action::CommunityChanged, &community.id, &details)?;
    reactions::after_place_saved(ctx, access, &earlier_place, &place)?;
    Ok(Community { version: community.version.saturating_add(1), ..community })
}
