//! The result (计票结果). All its vote totals come from the signed certificate, so the page cannot
//! differ from the certificate.

use yepiao_assembly::caveat::Caveat;
use yepiao_election::certificate::public::AreaCheck;
use yepiao_election::certificate::{Candidate, Decision, ItemStanding, Verdict};
use yepiao_election::record::Edition;
use yepiao_election::rules::Identification;
use yepiao_flows::voting::convening::polls::signed_result::{ItemTotals, parse_payload};
use yepiao_flows::voting::results::counting::{self, CertifiedResult};
use yepiao_flows::voting::results::disclosure::{self, caveats, second_tally};
use yepiao_flows::voting::results::rulings::{self, Awaited};
use yepiao_flows::voting::results::{basis, exact_figures, headline, ties};
use yepiao_server::background::counting::rewrite_record;
use yepiao_server::prelude::*;
use yepiao_server::views::disclosure::{ResultDisclosure, ResultSecondTally};
use yepiao_server::views::rulings::ResultRuling;

use crate::voting::counting::VersionQuery;
use crate::voting::counting::certified::{Certificate, RankedCandidate};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "counting", {
        show_result: Public,
        show_exact_result: Access::community(Permission::SeeExactFigures),
    });
}

/// `public` has exact head counts and the verdicts, but no exact area for an answer, a channel or a
/// doubt, because that could reveal a home's choice. `full` has every figure.
#[convert(from = Edition)]
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum ResultEdition {
    Public,
    Full,
}

/// `implied` if the head counts prove the outcome, whichever participants are behind them.
/// Otherwise `attested`, and checking the area takes the full record. That is normal in a close
/// vote, so do not show it as a warning.
#[convert(from = AreaCheck)]
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum ItemAreaCheck {
    Implied,
    Attested,
}

/// The result of a poll.
#[response]
struct PollResult {
    /// The poll's id.
    poll: String,
    title: String,
    /// `counted`, `published`, `final` or `filed`.
    state: Phase,
    edition: ResultEdition,
    counted_at: Rfc3339,
    /// When the result was published (公示).
    published_at: Option<Rfc3339>,
    /// The deadline for objections. After it, the result becomes final automatically if all
    /// objections are answered.
    comments_until: Option<Rfc3339>,
    /// Number of objections to this poll, on any topic, that the preparatory group has not answered
    /// yet.
    objections_unanswered: u32,
    /// SHA-256 of the public `certificate.jws`, as on the notice of the result.
    certificate_digest: String,
    /// SHA-256 of the public record. It changes after a correction or a new disclosure.
    record_digest: String,
    /// What must happen before the result can become final.
    awaiting: Option<Awaited>,
    /// The positions of the annulled items, starting at 0. They keep their figures in `certified`,
    /// but decide nothing.
    annulled: Vec<usize>,
    /// The rulings on this result, oldest first. An order that is still `proposed` has no effect.
    rulings: Vec<ResultRuling>,
    /// SHA-256 of the certificate that this one replaces.
    supersedes: Option<String>,
    /// SHA-256 of the current certificate, if you asked for an original that has been replaced.
    superseded_by: Option<String>,
    /// The id of an earlier poll on which this one was based, if its result has since been
    /// annulled or corrected. The disclosure then has a warning.
    undermined_by: Option<String>,
    /// What each item has decided, in ballot order. Use this to name the winners.
    items: Vec<ResultItem>,
    certified: Certificate,
    /// How the voters of the counted online ballots were identified. Unused methods are left out.
    /// Absent if version 0.7.0 or earlier added up the ballots.
    id_methods: Option<Vec<IdMethodCount>>,
    disclosure: ResultDisclosure,
    /// The reason for a warning in a few words, such as "Recounted". Show it instead of calling the
    /// poll valid. Present if the disclosure's `level` is `warning`.
    headline_warning: Option<BilingualText>,
    /// The warnings about local law to show beside the result, one on each line. They say that the
    /// result is `partial`, that Yepiao does not apply the local rules, that a first assembly has
    /// not adopted its rules, or that phone votes may not be accepted.
    place_warning: Option<BilingualText>,
    /// Present and true if owners could also vote on the official platform. The figures and
    /// verdicts then cover only the paper ballots, so do not present them as the outcome.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    partial: bool,
    /// Present for the current result if the rule `non_response` is `follows_majority`, until the
    /// poll's personal data is erased.
    second_tally: Option<ResultSecondTally>,
}

/// The number of counted online ballots that rest on one ID method.
#[response]
struct IdMethodCount {
    level: Identification,
    ballots: usize,
}

/// What an item has decided. Its figures are at the same position in `certified.items`.
#[response]
struct ResultItem {
    /// `annulled`, or else the item's verdict. While it is `tied`, `winners` is incomplete. Drawing
    /// lots adds the remaining winners and makes it `complete`. A re-vote has its own result.
    status: Verdict,
    /// The candidates who take a seat, by rank, or the chosen option. Empty for a proposal, and if
    /// the item was annulled or no committee was formed.
    winners: Vec<RankedCandidate>,
    /// Present in the public edition.
    area_check: Option<ItemAreaCheck>,
}

impl ResultItem {
    fn new(
        ItemStanding { status, winners }: ItemStanding<'_>,
        area_check: Option<AreaCheck>,
    ) -> Self {
        Self {
            status,
            winners: winners.iter().map(RankedCandidate::from).collect(),
            area_check: area_check.map(ItemAreaCheck::from),
        }
    }

    fn add_drawn(&mut self, drawn: &[Candidate]) {
        if !drawn.is_empty() {
            self.status = Verdict::Complete;
            self.winners.extend(drawn.iter().map(RankedCandidate::from));
        }
    }
}

/// The part of a result that comes from one edition of its certificate.
struct Figures {
    edition: Edition,
    items: Vec<ResultItem>,
    certified: Certificate,
}

impl Figures {
    fn exact(certified: &CertifiedResult) -> Result<Self> {
        let mut decision: Decision = parse_payload(&certified.certificate)?;

        let mut items = Vec::new();
        for (position, item) in decision.items.iter_mut().enumerate() {
            let is_annulled = certified.result.annulled.contains(&position);
            *item = item.clone().in_force(is_annulled);
            items.push(ResultItem::new(ItemStanding::of(item, is_annulled), None));
        }
        Ok(Self { edition: Edition::Full, items, certified: Certificate::exact(&decision)? })
    }

    /// Returns what anybody may read, which is exact if the poll's figures are not secret.
    fn public(ctx: &mut Context<'_>, certified: &CertifiedResult) -> Result<Self> {
        let Some(mut decision) = certified.public_decision(ctx)? else {
            return Self::exact(certified);
        };
        let checks = counting::list_area_checks(ctx, &certified.poll, &decision)?;

        let mut items = Vec::new();
        for (position, (item, check)) in decision.items.iter_mut().zip(checks).enumerate() {
            let is_annulled = certified.result.annulled.contains(&position);
            *item = item.clone().in_force(is_annulled);
            items.push(ResultItem::new(ItemStanding::of_public(item, is_annulled), Some(check)));
        }
        Ok(Self { edition: Edition::Public, items, certified: Certificate::public(&decision)? })
    }
}

/// Lists the candidates who won their seat by lot, in the drawn order.
fn list_drawn(
    ctx: &mut Context<'_>,
    poll: &PollId,
    election: &ItemTotals,
) -> Result<Vec<Candidate>> {
    let (results, _) = ties::read_tie_break(ctx, poll)?.unwrap_or_default();
    let find_candidate = |name: String| {
        let position = election.options.iter().position(|option| option.name == name)?;
        Some(Candidate { position, name })
    };
    Ok(results.into_iter().flat_map(|result| result.seats).filter_map(find_candidate).collect())
}

impl PollResult {
    fn new(ctx: &mut Context<'_>, certified: CertifiedResult, figures: Figures) -> Result<Self> {
        let CertifiedResult { poll, result, superseded_by, .. } = certified;
        let Figures { edition, mut items, .. } = figures;
        let caveats = caveats::list(ctx, &poll)?;
        let disclosure = disclosure::load_edition(ctx, &poll, edition)?;
        let id_methods = counting::load_id_methods(ctx, &poll.row.id)?.map(|counts| {
            counts.into_iter().map(|(level, ballots)| IdMethodCount { level, ballots }).collect()
        });

        // A second tally and a draw belong to the result that is in force.
        let is_current = superseded_by.is_none();
        let second_tally = if is_current { second_tally::load(ctx, &poll, edition)? } else { None };
        for (item, totals) in items.iter_mut().zip(&result.items) {
            if is_current && item.status == Verdict::Tied {
                item.add_drawn(&list_drawn(ctx, &poll.row.id, totals)?);
            }
        }

        Ok(Self {
            state: poll.phase(),
            edition: edition.into(),
            published_at: poll.result_published_at().map(to_rfc3339),
            comments_until: certified.objection_deadline.map(to_rfc3339),
            objections_unanswered: certified.objections_unanswered,
            counted_at: to_rfc3339(certified.counted_at),
            certificate_digest: certified.digest.to_string(),
            record_digest: certified.record,
            awaiting: rulings::find_awaited(ctx, &poll)?,
            annulled: result.annulled,
            rulings: rulings::list_public(ctx, &poll)?.into_iter().map(Into::into).collect(),
            supersedes: result.supersedes.map(|digest| digest.to_string()),
            superseded_by: superseded_by.map(|digest| digest.to_string()),
            undermined_by: basis::find_lost(ctx, &poll)?.map(|lost| lost.poll.into()),
            items,
            certified: figures.certified,
            id_methods,
            headline_warning: headline::describe_warning(ctx, &poll, &disclosure)?.map(Into::into),
            disclosure: disclosure.into(),
            place_warning: Caveat::explain_all(&caveats).map(Into::into),
            partial: poll.omits_platform_votes(),
            second_tally: second_tally.map(Into::into),
            poll: poll.row.id.into(),
            title: poll.row.title,
        })
    }
}

/// Get the result (tally) of a counted poll.
///
/// A secret ballot's result has the `edition` `public`, whoever asks. For its exact areas, use
/// `GET /communities/{community}/polls/{poll}/result`. The edition is `full` if the ballots are
/// signed or posted, or if the poll was counted by version 0.7.0 or earlier.
#[route(GET, "/api/v1/public/polls/{poll}/result")]
#[operation_id = "outcome"]
#[responds(200, "The result", PollResult, headers("ETag"))]
async fn show_result(
    call: Call,
    path: PathParams<PublicPollPath>,
    query: QueryParams<VersionQuery>,
) -> Answer {
    refresh_record(&call, path.poll.clone()).await?;

    call.query_anonymous(move |ctx| {
        let certified = counting::load_result(ctx, &path.poll, query.version())?;
        let figures = Figures::public(ctx, &certified)?;
        let result = PollResult::new(ctx, certified, figures)?;
        Ok(reply::with_one_minute_cache(reply::json(200, &result)?))
    })
    .await
}

/// Get the result with its exact areas.
///
/// Exact areas can reveal a home's choice in a secret ballot, so do not publish them. The access is
/// recorded in the audit log, at most once an hour for each person. The response is `410` once the
/// poll's record has been erased.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/result")]
#[responds(200, "The result's full edition", PollResult)]
async fn show_exact_result(
    call: StaffCall,
    path: PathParams<PollPath>,
    query: QueryParams<VersionQuery>,
) -> Answer {
    call.check_poll_access().await?;
    refresh_record(&call, path.poll.clone()).await?;

    let pending = call.query_value_with_poll(move |ctx, access, poll| {
        let certified = counting::load_result(ctx, &poll.row.id, query.version())?;
        let figures = Figures::exact(&certified)?;
        let result = PollResult::new(ctx, certified, figures)?;
        Ok((result, exact_figures::is_look_logged(ctx, access, &poll)?))
    });
    let (result, is_logged) = pending.await?;

    if !is_logged {
        let pending = call.write_value_with_poll(move |ctx, access, poll| {
            Ok(exact_figures::log_look(ctx, access, &poll)?)
        });
        pending.await?;
    }
    call.to_response(reply::json(200, &result))
}

/// Makes `record_digest` match the download at once, because clients compare the two right after
/// they have made a result final.
async fn refresh_record(call: &Call, poll: PollId) -> Result<(), Problem> {
    let id = poll.clone();
    let is_outdated =
        call.query_anonymous_value(move |ctx| Ok(counting::is_record_outdated(ctx, &id)?)).await?;
    if !is_outdated {
        return Ok(());
    }

    // The result must stay readable if this fails. The background job reports the failure.
    let service = call.shared_service();
    call.wait_for(move || rewrite_record(&service, &poll)).await.map(drop)
}
