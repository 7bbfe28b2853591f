//! The rules of a poll with their sources, and the rules that a community has adopted.

use serde_json::Value;
use yepiao_assembly::pasted::clean_text;
use yepiao_election::channels::approval::Method;
use yepiao_election::rules::{Adjustment, Basis, Cited, RuleSet, cited, widen_rules};
use yepiao_flows::OptionExt;
use yepiao_flows::accounts::{communities, community_rules};
use yepiao_flows::voting::balloting::check_offer;
use yepiao_flows::voting::convening::polls;
use yepiao_server::prelude::*;
use yepiao_server::views::polls::Poll;

use crate::voting::polls::change_poll;

/// The rule set of a poll.
#[response]
struct PollRules {
    /// The rule set's id, for example `jilin-changchun`.
    id: String,
    name: String,
    /// SHA-256 of `rules.toml`.
    digest: String,
    /// The rules, in the order in which they appear in `rules.toml`. This includes `formation` and
    /// the full range of `seats`, even if the file omits them because the agenda does not need them.
    rules: Vec<Rule>,
}

/// A rule.
#[convert(from = Cited)]
#[response]
struct Rule {
    /// The rule's key, for example `roll_publish_days`.
    key: String,
    /// The value that applies.
    #[schema(value_type = Value)]
    value: Value,
    /// How reliable the source is. `L`: verified in the statute itself; `S`: from a secondary
    /// source; `A`: assumed.
    basis: String,
    /// The source of the value: a statute and its article, a local rule, or the reason for an
    /// assumption.
    source: String,
}

/// Values that override rules of the rule set.
#[request(as = Variants)]
struct RuleOverridesBody {
    /// The full list of rules that differ from the regional rule set. An empty list removes all
    /// overrides.
    #[schema(max_items = 100)]
    changes: Vec<RuleOverride>,
}

/// An override of a rule's value.
#[request(as = Variant)]
struct RuleOverride {
    #[schema(max_length = 60, example = "roll_publish_days")]
    key: String,
    /// The value, in the rule's format. Dates are strings.
    #[schema(value_type = Value)]
    value: Value,
    basis: OverrideBasis,
    /// The source of the value. It is published.
    #[schema(min_length = 1, max_length = 500, example = "某市业主大会规则 12")]
    source: String,
}

/// How reliable the source of an overriding value is.
#[convert(into = Basis)]
#[derive(Clone, Copy, Deserialize, ToSchema)]
#[schema(as = VariantBasis)]
enum OverrideBasis {
    /// The value comes from a source, such as a local regulation or the rules of procedure (议事规则).
    S,
    /// The value is an assumption.
    A,
}

impl From<RuleOverride> for Adjustment {
    fn from(rule_override: RuleOverride) -> Self {
        Self {
            key: rule_override.key,
            value: rule_override.value,
            basis: rule_override.basis.into(),
            source: clean_text(&rule_override.source),
        }
    }
}

/// The community's overrides of its regional rule set, which apply to new polls.
#[response(as = EstateRules)]
pub(super) struct CommunityRules {
    /// Whether the community has saved rules of its own.
    saved: bool,
    changes: Vec<Rule>,
    /// Overrides that are ignored because the regional rule set no longer allows them.
    dropped: Vec<Rule>,
    effective: EffectiveRules,
}

/// All rules of a new poll, with the community's overrides applied.
#[response]
struct EffectiveRules {
    /// The rule set's id, for example `jilin-changchun`.
    id: String,
    rules: Vec<Rule>,
}

const BROKEN_RULES: &str = "has a rule set that cannot be parsed";

impl CommunityRules {
    pub(super) fn new(
        community: &CommunityId,
        rules: community_rules::StartingRules,
    ) -> Result<Self> {
        let rule_set =
            RuleSet::parse(rules.text.as_bytes()).ok().or_inconsistent(community, BROKEN_RULES)?;
        let effective = EffectiveRules {
            id: rule_set.rules().id.clone(),
            rules: list_rules(&rules.text, community.into())?,
        };

        let to_rule = |Adjustment { key, value, basis, source }: Adjustment| Rule {
            key,
            value,
            basis: if basis == Basis::S { "S" } else { "A" }.to_owned(),
            source,
        };
        let [changes, dropped] = [rules.changes, rules.dropped]
            .map(|list| list.into_iter().map(to_rule).collect::<Vec<_>>());
        Ok(Self { saved: rules.is_saved, changes, dropped, effective })
    }
}

fn list_rules(text: &str, owner: Entity<'_>) -> Result<Vec<Rule>> {
    let cited_rules = cited(&widen_rules(text)).or_inconsistent(owner, BROKEN_RULES)?;

    Ok(cited_rules.into_iter().map(Rule::from).collect())
}

fn build_rules_view(poll: &polls::Poll) -> Result<PollRules> {
    let rule_set = poll.rules.rules();

    Ok(PollRules {
        id: rule_set.id.clone(),
        name: rule_set.name.clone(),
        digest: poll.rules.digest().to_string(),
        rules: list_rules(&poll.row.rules, poll.into())?,
    })
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "polls", {
        show_rules: Access::community(Permission::See).read_only(),
        choose_rules: Access::community(Permission::Conduct),
        show_public_rules: Public,
        download_rules: Public,
        show_community_rules: Access::community(Permission::See).read_only(),
        save_community_rules: Access::community(Permission::Conduct),
    });
}

/// Get the rules that the community has adopted.
#[route(GET, "/api/v1/communities/{community}/rules")]
#[operation_id = "show_estate_rules"]
#[responds(200, "The saved changes", CommunityRules, headers("ETag"))]
fn show_community_rules(call: StaffCall) -> PendingAnswer {
    call.query(community_rules_reply)
}

fn community_rules_reply(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Reply> {
    let community = communities::get(ctx, access)?;
    let rules = community_rules::load_starting_rules(ctx, &community, None)?;
    let body = CommunityRules::new(&community.id, rules)?;
    Ok(reply::with_version(reply::json(200, &body)?, community.version))
}

/// Save the rules that the community has adopted.
///
/// The rules apply to new polls only, and have the same limits as a single poll's overrides. The
/// `calendar` rule and any values that match the regional rule set are not saved. Only the chair
/// may do this.
#[route(PUT, "/api/v1/communities/{community}/rules")]
#[operation_id = "save_estate_rules"]
#[header("If-Match", "The last ETag you received")]
#[responds(200, "Saved", CommunityRules, headers("ETag"))]
fn save_community_rules(call: StaffCall, body: Body<RuleOverridesBody>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write(body.raw_bytes(), move |ctx, access| {
        let version = version?;
        let changes = body.read()?.changes.into_iter().map(Adjustment::from).collect();
        community_rules::save_community_rules(ctx, access, version, changes)?;
        community_rules_reply(ctx, access)
    })
}

/// Get a poll's rules with their sources.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/rules")]
#[operation_id = "rules_shown"]
#[responds(200, "The rules with their sources", PollRules)]
fn show_rules(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(|_, _, poll| reply::json(200, &build_rules_view(&poll)?))
}

/// Override rules for a poll.
///
/// Only the chair may do this, until the roll is published. An override of a statutory rule (basis
/// `L`) must still obey the law. It can set a longer minimum period, an earlier deadline or a
/// narrower limit, or add `follows_majority` as a second tally.
#[route(PUT, "/api/v1/communities/{community}/polls/{poll}/rules")]
#[header("If-Match", "The poll's latest ETag")]
#[responds(200, "The updated poll", Poll, headers("ETag"))]
fn choose_rules(call: StaffCall, body: Body<RuleOverridesBody>) -> PendingAnswer {
    change_poll(call, body.raw_bytes(), move |ctx, access, poll| {
        let adjustments: Vec<Adjustment> =
            body.read()?.changes.into_iter().map(Adjustment::from).collect();
        Ok(polls::choose_variants(ctx, access, poll, &adjustments)?)
    })
}

/// Get a public poll's rules with their sources.
///
/// A poll that hires, renews or dismisses the property company accepts no photos, so its
/// `identity_level` omits `photo` here, even if `rules.toml` lists it.
#[route(GET, "/api/v1/public/polls/{poll}/rules")]
#[tag = "public"]
#[operation_id = "public_rules"]
#[responds(200, "The rules with their sources", PollRules, headers("ETag"))]
fn show_public_rules(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let (poll, _) = polls::load_public(ctx, &path.poll)?;
        let mut view = build_rules_view(&poll)?;

        if !check_offer::accepts_method(&poll, Method::Photo)
            && let Some(rule) = view.rules.iter_mut().find(|rule| rule.key == "identity_level")
            && let Value::Array(levels) = &mut rule.value
        {
            levels.retain(|level| level != "photo");
        }
        Ok(reply::with_one_minute_cache(reply::json(200, &view)?))
    })
}

/// Download the exact bytes of `rules.toml`.
///
/// Its SHA-256 is recorded in `package.json`.
#[route(GET, "/api/v1/public/polls/{poll}/rules.toml")]
#[tag = "public"]
#[operation_id = "rules_text"]
#[responds(200, "TOML", "application/toml", headers("ETag"))]
fn download_rules(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let (poll, _) = polls::load_public(ctx, &path.poll)?;
        let text = reply::raw(poll.row.rules);
        let response = reply::with_header(text, "Content-Type", "application/toml".into());
        Ok(reply::with_one_minute_cache(response))
    })
}
