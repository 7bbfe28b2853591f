//! The result (计票结果). All its figures come from the signed certificate, so the page cannot
//! differ from the certificate.

use std::collections::BTreeMap;

use actix_web::HttpResponse;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use yepiao_api::background::counting::rewrite_record;
use yepiao_api::http::problem::Problem;
use yepiao_api::http::reply;
use yepiao_api::views::agenda::ScopePart;
use yepiao_api::views::disclosure::{ResultDisclosure, ResultSecondTally};
use yepiao_api::views::polls::BilingualText;
use yepiao_api::views::rulings::ResultRuling;
use yepiao_api::{
    Answer, Call, PathParams, Public, PublicPollPath, QueryParams, Result, Rfc3339, Router,
    add_routes, to_rfc3339,
};
use yepiao_assembly::caveat::Caveat;
use yepiao_assembly::course::Phase;
use yepiao_election::certificate::{Candidate, Decision, ItemStanding, Verdict};
use yepiao_election::outcome::{CommitteeVerdict, Majority, MatterVerdict, Subject};
use yepiao_flows::voting::counting::{self, CertifiedResult};
use yepiao_flows::voting::disclosure::{caveats, second_tally};
use yepiao_flows::voting::polls::signed_result::{ItemTotals, parse_payload};
use yepiao_flows::voting::rulings::{self, Awaited};
use yepiao_flows::voting::{basis, disclosure, headline, ties};
use yepiao_flows::{Context, Error, ResultExt as _};
use yepiao_store::ids::PollId;

use crate::voting::counting::EditionQuery;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, {
        show_result: Public,
        download_certificate: Public,
    });
}

/// A number of people and their area in 0.01 m².
#[derive(Deserialize, Serialize, ToSchema)]
struct Votes {
    people: u64,
    area: u64,
}

/// The result of a poll.
#[derive(Serialize, ToSchema)]
struct PollResult {
    /// The poll's id.
    poll: String,
    title: String,
    /// `counted`, `published`, `final` or `filed`.
    state: Phase,
    counted_at: Rfc3339,
    /// When the result was published (公示).
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    published_at: Option<Rfc3339>,
    /// The deadline for objections. After it, the result becomes final automatically if all
    /// objections are answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    comments_until: Option<Rfc3339>,
    /// Number of objections to this poll, on any topic, that the preparatory group has not answered
    /// yet.
    objections_unanswered: u32,
    /// SHA-256 of `certificate.jws`, as on the notice of the result.
    certificate_digest: String,
    /// SHA-256 of the record. It changes after a correction or a new disclosure.
    record_digest: String,
    /// What must happen before the result can become final.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    awaiting: Option<Awaited>,
    /// The positions of the annulled items, starting at 0. They keep their figures in `certified`,
    /// but decide nothing.
    annulled: Vec<usize>,
    /// The rulings on this result, oldest first. An order that is still `proposed` has no effect.
    rulings: Vec<ResultRuling>,
    /// SHA-256 of the certificate that this one replaces.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    supersedes: Option<String>,
    /// SHA-256 of the current certificate, if you asked for an original that has been replaced.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    superseded_by: Option<String>,
    /// The id of an earlier poll on which this one was based, if its result has since been
    /// annulled or corrected. The disclosure then has a warning.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    undermined_by: Option<String>,
    /// What each item has decided, in ballot order. Use this to name the winners.
    items: Vec<ResultItem>,
    certified: Certificate,
    disclosure: ResultDisclosure,
    /// The reason for a warning in a few words, such as "Recounted". Show it instead of calling the
    /// poll valid. Present if the disclosure's `level` is `warning`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    headline_warning: Option<BilingualText>,
    /// The warnings about local law to show beside the result, one on each line. They say that the
    /// result is `partial`, that Yepiao does not apply the local rules, that a first assembly has
    /// not adopted its rules, or that phone votes may not be accepted.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    place_warning: Option<BilingualText>,
    /// Present and true if owners could also vote on the official platform. The figures and
    /// verdicts then cover only the paper ballots, so do not present them as the outcome.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    partial: bool,
    /// Present for the current result if the rule `non_response` is `follows_majority`, until the
    /// poll's personal data is erased.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    second_tally: Option<ResultSecondTally>,
}

/// What an item has decided. Its figures are at the same position in `certified.items`.
#[derive(Serialize, ToSchema)]
struct ResultItem {
    /// `annulled`, or else the item's verdict. While it is `tied`, `winners` is incomplete. Drawing
    /// lots adds the remaining winners and makes it `complete`. A re-vote has its own result.
    status: Verdict,
    /// The candidates who take a seat, by rank, or the chosen option. Empty for a proposal, and if
    /// the item was annulled or no committee was formed.
    winners: Vec<RankedCandidate>,
}

impl ResultItem {
    fn new(ItemStanding { status, winners }: ItemStanding<'_>, drawn: &[Candidate]) -> Self {
        let to_view = |winner: &Candidate| RankedCandidate {
            position: u64::try_from(winner.position).unwrap_or(u64::MAX),
            name: winner.name.clone(),
        };

        let status = if drawn.is_empty() { status } else { Verdict::Complete };
        Self { status, winners: winners.iter().chain(drawn).map(to_view).collect() }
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

/// The content of the signed certificate, without any outcome that has no effect. An annulled item
/// lists nobody as elected, and has no `winner`, `run_off` or `sentences`.
#[derive(Deserialize, Serialize, ToSchema)]
struct Certificate {
    /// The election's fingerprint φ.
    phi: String,
    /// The log's name.
    origin: String,
    /// SHA-256 of the rule set.
    rules: String,
    /// SHA-256 of every file in the record, by name.
    files: BTreeMap<String, String>,
    /// The checkpoint that the trustees signed. It covers the log up to the entry for the paper
    /// tally sheet.
    checkpoint: LogHead,
    /// The buildings and stairwells that the vote was limited to. Missing if it covered the whole
    /// community.
    #[serde(default, skip_serializing_if = "Vec::is_empty", rename = "extent")]
    scope: Vec<ScopePart>,
    /// The totals of all voters who are entitled to vote.
    roll: RollTotals,
    /// The turnout, split by voting channel.
    participation: Participation,
    /// The result of each question, in ballot order.
    items: Vec<ItemResult>,
}

impl Certificate {
    fn new(decision: &Decision) -> Result<Self, Error> {
        let view = serde_json::to_value(decision).and_then(serde_json::from_value);
        Ok(view.or_internal("a certificate that does not fit its view")?)
    }
}

/// The size and root hash of a log.
#[derive(Deserialize, Serialize, ToSchema)]
struct LogHead {
    /// Number of entries.
    size: u64,
    /// Root of the Merkle tree, hexadecimal.
    root: String,
}

/// The totals of the roll, with and without parking spaces.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = RollCounted)]
struct RollTotals {
    parking_counts: bool,
    with_parking: Votes,
    without_parking: Votes,
}

/// The turnout of a poll.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = TookPart)]
struct Participation {
    /// All entitled voters.
    entitled: Votes,
    /// All participants.
    took_part: Votes,
    /// Votes from the voters' own devices.
    electronic: Votes,
    /// Votes cast on paper ballots.
    paper: Votes,
    /// Electronic votes that voters cast with the help of another person.
    assisted: Votes,
}

/// The result of one question on the ballot.
#[derive(Deserialize, Serialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
#[schema(as = ItemDecided)]
enum ItemResult {
    Committee(CommitteeResult),
    Matter(MatterResult),
    Choice(ChoiceResult),
}

/// The ballot counts for a question: electronic, paper, and both together.
#[derive(Deserialize, Serialize, ToSchema)]
struct ItemTurnout {
    electronic: BallotCounts,
    paper: BallotCounts,
    both: BallotCounts,
}

/// The number of valid, blank and invalid ballots.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = BallotsIn)]
struct BallotCounts {
    /// The total of all voters on the roll.
    total: Votes,
    /// Ballots with a valid answer, including abstentions (弃权).
    valid: Votes,
    blank: Votes,
    invalid: Votes,
}

/// Votes for one answer, by how they were cast.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = OptionCounted)]
struct OptionVotes {
    /// Either `favour`, `against` or `abstain`, or the name of a candidate or option as printed on
    /// the ballot.
    name: String,
    electronic: Votes,
    paper: Votes,
    both: Votes,
}

/// A sentence about the result. The Chinese version is authoritative.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = SentenceSaid)]
struct ResultSentence {
    zh: String,
    en: String,
}

/// Whether the votes are `below`, `exactly` at or `above` the required majority, by number of
/// voters and by area.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = Standings)]
struct MajorityComparison {
    people: String,
    area: String,
}

/// Whether a majority was reached.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = ApprovalReached)]
struct Approval {
    standing: MajorityComparison,
    carried: bool,
}

/// The result of a proposal.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = MatterDecided)]
struct MatterResult {
    title: String,
    /// The proposal's legal category, as stated in `package.json`.
    subject: Subject,
    /// The required majority: `ordinary` (more than half) or `special` (at least three quarters).
    majority: Majority,
    turnout: ItemTurnout,
    /// Votes in favour (同意), against (反对) and abstaining (弃权).
    options: Vec<OptionVotes>,
    readings: MatterOutcomes,
    /// Sentences that describe the turnout and the outcome.
    sentences: Vec<ResultSentence>,
}

/// The outcome under the poll's rule for blank and invalid ballots, and under the alternative rule.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = MatterReadings)]
struct MatterOutcomes {
    by_rule: MatterOutcome,
    otherwise: MatterOutcome,
}

/// The outcome of a proposal under one rule for blank and invalid ballots.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = MatterRead)]
struct MatterOutcome {
    took_part: Votes,
    /// How the turnout compares with the required two thirds.
    participation: MajorityComparison,
    approval: Approval,
    verdict: MatterVerdict,
}

/// The result of a choice between several options.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = ChoiceDecided)]
struct ChoiceResult {
    title: String,
    /// The legal category, as stated in `package.json`.
    subject: Subject,
    /// The majority that an option needs: `ordinary` (more than half) or `special` (at least three
    /// quarters).
    majority: Majority,
    turnout: ItemTurnout,
    /// The votes for each option in the announced order, followed by "none of these" (都不同意) and
    /// abstentions (弃权).
    options: Vec<OptionVotes>,
    readings: ChoiceOutcomes,
    /// The winning option. Missing if no option has the required majority.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    winner: Option<NamedOffer>,
    /// The options that go into a run-off, in the announced order. Empty unless a first round ended
    /// with `no_decision`.
    run_off: Vec<NamedOffer>,
    /// Sentences that describe the turnout, the outcome, and each option.
    sentences: Vec<ResultSentence>,
}

/// The outcome under the poll's rule for blank and invalid ballots, and under the alternative rule.
#[derive(Deserialize, Serialize, ToSchema)]
struct ChoiceOutcomes {
    by_rule: ChoiceOutcome,
    otherwise: ChoiceOutcome,
}

/// The outcome of a choice under one rule for blank and invalid ballots. Options are identified by
/// their zero-based position in the announced order.
#[derive(Deserialize, Serialize, ToSchema)]
struct ChoiceOutcome {
    took_part: Votes,
    /// How the turnout compares with the required two thirds.
    participation: MajorityComparison,
    /// Whether each option has the required majority.
    approvals: Vec<Approval>,
    /// `carried` if an option has the required majority, or `rejected` if the owners turned them
    /// all down.
    verdict: MatterVerdict,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    winner: Option<u64>,
    run_off: Vec<u64>,
}

/// One of the options in a choice.
#[derive(Deserialize, Serialize, ToSchema)]
struct NamedOffer {
    /// The option's position in the announced order, starting at 0.
    position: u64,
    name: String,
}

/// The result of a committee election.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = CommitteeDecided)]
struct CommitteeResult {
    title: String,
    seats: u64,
    /// The minimum number of members that a valid committee needs.
    least: u64,
    /// Number of alternates to be elected.
    alternate_places: u64,
    /// Whether each candidate was voted on separately (for, against or abstain).
    each: bool,
    turnout: ItemTurnout,
    /// Votes in favour of each candidate, in the published order.
    options: Vec<OptionVotes>,
    readings: CommitteeOutcomes,
    /// Candidates with enough votes no matter how ties are resolved, ordered by rank. Empty if
    /// the item was annulled or no committee was formed. `winners` in the result's `items` also has
    /// those who won a seat by lot.
    elected: Vec<RankedCandidate>,
    /// Candidates who become alternates no matter how ties are resolved, ordered by rank.
    alternates: Vec<RankedCandidate>,
    /// Sentences that describe the turnout, the outcome, and each candidate in the published order.
    sentences: Vec<ResultSentence>,
}

/// The outcome under the poll's rule for blank and invalid ballots, and under the alternative rule.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = CommitteeReadings)]
struct CommitteeOutcomes {
    by_rule: CommitteeOutcome,
    otherwise: CommitteeOutcome,
}

/// An election's outcome under one rule for blank and invalid ballots. Candidates are identified by
/// their zero-based position in the published order.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = CommitteeRead)]
struct CommitteeOutcome {
    took_part: Votes,
    /// How the turnout compares with the required two thirds.
    participation: MajorityComparison,
    approvals: Vec<Approval>,
    elected: Vec<u64>,
    alternates: Vec<u64>,
    ties: Vec<CandidateTie>,
    verdict: CommitteeVerdict,
}

/// Candidates who are tied, when there are not enough seats or alternate positions for all of them.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = CandidatesTied)]
struct CandidateTie {
    candidates: Vec<u64>,
    /// The number of seats that stay unfilled because of the tie.
    seats: u64,
    /// The number of alternate positions that stay unfilled because of the tie.
    alternates: u64,
}

/// A candidate.
#[derive(Deserialize, Serialize, ToSchema)]
#[schema(as = CandidateRanked)]
struct RankedCandidate {
    /// The candidate's position in the published order, starting at 0.
    position: u64,
    name: String,
}

impl PollResult {
    fn new(ctx: &mut Context<'_>, certified: CertifiedResult) -> Result<Self> {
        let CertifiedResult {
            poll,
            counted_at,
            certificate,
            digest,
            record,
            objection_deadline: comments_until,
            objections_unanswered,
            result,
            superseded_by,
        } = certified;
        let caveats = caveats::list(ctx, &poll)?;
        let disclosure = disclosure::load(ctx, &poll)?;
        let second_tally =
            if superseded_by.is_none() { second_tally::load(ctx, &poll)? } else { None };

        let mut decision: Decision = parse_payload(&certificate)?;
        let mut items = Vec::new();
        for (item, totals) in decision.items.iter_mut().zip(&result.items) {
            *item = item.clone().in_force(totals.is_annulled());
            let standing = ItemStanding::of(item, totals.is_annulled());
            // A draw belongs to the result that is in force.
            let drawn = if standing.status == Verdict::Tied && superseded_by.is_none() {
                list_drawn(ctx, &poll.row.id, totals)?
            } else {
                Vec::new()
            };
            items.push(ResultItem::new(standing, &drawn));
        }

        Ok(Self {
            state: poll.phase(),
            published_at: poll.result_published_at().map(to_rfc3339),
            comments_until: comments_until.map(to_rfc3339),
            objections_unanswered,
            counted_at: to_rfc3339(counted_at),
            certificate_digest: digest.to_string(),
            record_digest: record,
            awaiting: rulings::find_awaited(ctx, &poll)?,
            annulled: result.annulled,
            rulings: rulings::list_public(ctx, &poll)?.into_iter().map(Into::into).collect(),
            supersedes: result.supersedes.map(|digest| digest.to_string()),
            superseded_by: superseded_by.map(|digest| digest.to_string()),
            undermined_by: basis::find_lost(ctx, &poll)?.map(|lost| lost.poll.into()),
            items,
            certified: Certificate::new(&decision)?,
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
#[utoipa::path(
    get,
    path = "/api/v1/public/polls/{poll}/result",
    tag = "counting",
    operation_id = "outcome",
    params(PublicPollPath, EditionQuery),
    responses((
        status = 200,
        description = "The result",
        body = PollResult,
        headers(("ETag" = String))
    ))
)]
async fn show_result(
    call: Call,
    path: PathParams<PublicPollPath>,
    query: QueryParams<EditionQuery>,
) -> Answer {
    refresh_record(&call, path.poll.clone()).await?;

    call.query_anonymous(move |ctx| {
        let certified = counting::load_result(ctx, &path.poll, query.edition())?;
        let result = PollResult::new(ctx, certified)?;
        Ok(reply::with_one_minute_cache(reply::json(200, &result)?))
    })
    .await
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

/// Download the signed certificate of the result.
///
/// The certificate is a compact JWS (EdDSA). Its key is in the poll's `jwks.json`.
#[utoipa::path(
    get,
    path = "/api/v1/public/polls/{poll}/certificate.jws",
    tag = "counting",
    operation_id = "certificate",
    params(PublicPollPath, EditionQuery),
    responses((status = 200, description = "A JWS", body = String, content_type = "text/plain"))
)]
async fn download_certificate(
    call: Call,
    path: PathParams<PublicPollPath>,
    query: QueryParams<EditionQuery>,
) -> Answer {
    let certified_result = call
        .query_anonymous_value(move |ctx| {
            Ok(counting::load_result(ctx, &path.poll, query.edition())?)
        })
        .await?;
    let mut response = HttpResponse::Ok();
    response
        .content_type("text/plain; charset=utf-8")
        .insert_header(("Cache-Control", "public, max-age=60"));
    Ok(response.body(certified_result.certificate))
}
