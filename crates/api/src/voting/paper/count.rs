//! Counting paper ballots. Two tellers each submit the totals, then both sign the tally sheet.

use std::collections::BTreeMap;

use actix_web::web::{Bytes, Payload};
use yepiao_election::paper::{Pile, QuestionTotals, Serials, Teller};
use yepiao_election::record::Edition;
use yepiao_election::weight::Weight;
use yepiao_flows::accounts::audit::{self, Action};
use yepiao_flows::base::files;
use yepiao_flows::voting::balloting::paper;
use yepiao_flows::voting::convening::polls::Poll;
use yepiao_flows::voting::results::paper_count::{self, CountMethod, CountStep, counters, drafts};
use yepiao_flows::voting::results::{counting, exact_figures};
use yepiao_server::Callers;
use yepiao_server::http::body::LARGE_BODY_LIMIT;
use yepiao_server::prelude::*;
use yepiao_server::render::print::count_sheet::html;
use yepiao_server::render::print::frame::Frame;
use yepiao_server::views::agenda::convert_all;
use yepiao_server::views::rulings::RulingObstacle;

/// The state of a poll's paper ballots.
#[response]
struct Papers {
    balance: PaperBalance,
    /// The number of invalid returned paper ballots for each reason.
    reasons: BTreeMap<String, u64>,
    /// The current round of counting, starting at 1.
    round: i64,
    /// Whether a ruling has ordered a recount that is not sealed yet. Anybody who may rule can then
    /// use the tellers' counting routes, and at least one of the two counters must be new.
    recount: bool,
    /// The tellers who have entered totals in this round. The totals stay hidden until both tellers
    /// agree.
    entered: Vec<PaperTeller>,
    /// How this round is counted, once somebody has entered totals. It is `read_aloud` if either
    /// teller said so.
    method: Option<CountMethod>,
    /// The caller's last step in this round: `entered` the totals, or `uploaded` the signed sheet.
    /// Only `GET …/papers` includes it.
    own_step: Option<CountStep>,
    /// The colleagues who could make the other count. Check your pair here before you start. Only
    /// `GET …/papers` includes it, and only while you may count.
    partners: Option<Vec<PaperPartner>>,
    /// How many unreturned ballots the caller gave out, and therefore cannot receive. Only
    /// `GET …/papers` includes it, and only if there are any.
    own_outstanding: Option<i64>,
    /// Whether the caller may get the totals, the tally sheet and its scan.
    may_see_totals: bool,
    /// JSON pointers into `questions` that show where the two tellers' entries differed in the
    /// previous round.
    #[schema(example = json!(["/0/options/1/area"]))]
    differences: Vec<String>,
    /// Whether two tellers agree on the totals.
    agreed: bool,
    /// SHA-256 of the scan of the signed sheet, hexadecimal.
    scan: Option<String>,
    /// When the sheet was sealed.
    sealed_at: Option<Rfc3339>,
    /// The serials of envelopes that were lost or disowned, and replaced. Take them out of the box,
    /// keep them sealed and count them as void. Missing if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    set_aside: Vec<String>,
    /// The restarts of the count, oldest first.
    begun_anew: Vec<PaperRestart>,
}

/// A colleague who may count. Once one of them has entered totals, the others are not listed.
#[convert(from = counters::Partner)]
#[response]
struct PaperPartner {
    name: String,
    obstacle: Option<RulingObstacle>,
}

/// A restart of the count before its sheet was sealed.
#[convert(from = paper_count::CountRestart)]
#[response]
struct PaperRestart {
    at: Rfc3339,
    /// The teller who restarted the count.
    by: String,
    reason: String,
}

/// The reason for restarting a count.
#[request]
struct NewPaperRestart {
    #[schema(min_length = 1, max_length = 200, example = "计票人王芳住院，不能签字")]
    reason: String,
}

impl Papers {
    fn new(
        ctx: &mut Context<'_>,
        access: &CommunityAccess,
        poll: &Poll,
        state: paper_count::PaperProgress,
    ) -> Result<Self> {
        Ok(Self {
            balance: state.serials.into(),
            reasons: state.reasons,
            set_aside: state.set_aside,
            round: state.round,
            recount: state.is_recount,
            entered: state.tellers.into_iter().map(PaperTeller::from).collect(),
            method: state.method,
            own_step: None,
            partners: None,
            own_outstanding: None,
            may_see_totals: exact_figures::may_see_paper_totals(ctx, access, poll)?,
            differences: state.differences,
            begun_anew: state.restarts.into_iter().map(PaperRestart::from).collect(),
            agreed: state.agreed,
            scan: state.scan,
            sealed_at: state.sealed_at.map(to_rfc3339),
        })
    }
}

/// The number of paper ballots by state: printed = issued + unused, issued = returned +
/// outstanding, returned = valid + void + duplicate.
#[convert(from = Serials)]
#[response]
struct PaperBalance {
    printed: u64,
    issued: u64,
    unused: u64,
    returned: u64,
    outstanding: u64,
    valid: u64,
    void: u64,
    duplicate: u64,
}

/// A teller who has counted the paper ballots.
#[response]
struct PaperTeller {
    name: String,
    entered: Rfc3339,
}

impl From<Teller> for PaperTeller {
    fn from(teller: Teller) -> Self {
        Self {
            name: teller.name,
            entered: to_rfc3339(Timestamp::try_from(teller.entered).unwrap_or(Timestamp::MAX)),
        }
    }
}

/// The totals of one teller.
#[request]
struct PaperTally {
    pile: PaperPile,
    /// The totals for each question, in the election's order.
    #[schema(max_items = 200)]
    questions: Vec<PaperQuestionTotals>,
    /// Send `read_aloud` if one teller read the ballots aloud while the other typed them. Whoever
    /// may confirm your totals then gets your draft key. The default is `independent`.
    #[serde(default)]
    method: Option<CountMethod>,
}

/// The number of paper ballots of each kind that the teller counted by hand.
#[convert(into = Pile)]
#[request]
struct PaperPile {
    /// Paper ballots that were printed but not issued.
    unused: u64,
    /// The number of valid envelopes. These envelopes were opened.
    valid: u64,
    void: u64,
    /// The number of duplicate envelopes. They are not opened.
    duplicate: u64,
}

/// The totals for a question.
#[convert(into = QuestionTotals)]
#[convert(from = QuestionTotals)]
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = PaperCounted)]
struct PaperQuestionTotals {
    /// Votes for each answer, in order.
    #[schema(max_items = 200)]
    options: Vec<PaperWeight>,
    /// Paper ballots with a valid answer, including abstentions (弃权).
    valid: PaperWeight,
    /// Paper ballots without an answer.
    blank: PaperWeight,
    /// Paper ballots with an invalid answer.
    invalid: PaperWeight,
}

/// A number of people and their area in 0.01 m².
#[convert(into = Weight)]
#[convert(from = Weight)]
#[derive(Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct PaperWeight {
    people: u64,
    area: u64,
}

/// The totals on which two tellers agree.
#[convert(from = paper_count::SheetData)]
#[response]
struct PaperTotals {
    #[maps_to(serials)]
    balance: PaperBalance,
    tellers: Vec<PaperTeller>,
    questions: Vec<PaperQuestionTotals>,
}

/// Identifies the scan of the tally sheet by its digest.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct PaperScan {
    /// SHA-256 of the scan, hexadecimal.
    #[schema(max_length = 64)]
    scan: String,
}

/// A sealed tally sheet.
#[response(as = PaperSealed)]
struct SealedSheet {
    /// The hexadecimal SHA-256 of `paper.json`, as recorded in the public log.
    sheet: String,
}

/// The areas printed on the valid paper ballots.
#[response]
struct PaperAreas {
    /// The area on each paper ballot in 0.01 m², in ascending order.
    areas: Vec<u64>,
}

/// The key for one teller's unfinished count.
#[response]
struct PaperDraftKey {
    /// 32 random bytes in hexadecimal.
    key: String,
    /// The method to count with: that of any submitted totals, or else your choice, or else a
    /// colleague's. The default is `read_aloud`, and `independent` for a recount.
    method: CountMethod,
    /// Where you last said that your entries are stored.
    address: Option<String>,
    typist: Option<PaperTypist>,
}

/// A colleague who is typing ballots that are read aloud, or has submitted their totals.
#[response]
struct PaperTypist {
    name: String,
    /// Where the colleague's entries are stored.
    address: Option<String>,
    /// The colleague's draft key, while totals that were submitted as `read_aloud` await your
    /// confirmation.
    key: Option<String>,
}

impl From<drafts::Draft> for PaperDraftKey {
    fn from(drafts::Draft { key, method, address, typist }: drafts::Draft) -> Self {
        let typist = typist.map(|drafts::Typist { name, address, key }| PaperTypist {
            name,
            address,
            key: key.map(|key| key.as_str().to_owned()),
        });
        Self { key: key.as_str().to_owned(), method, address, typist }
    }
}

/// How and where a teller is typing the ballots.
#[request]
struct PaperDraft {
    method: CountMethod,
    /// The origin of the page that stores your entries. Omit it until there are any.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 300, example = "http://localhost:8080")]
    address: Option<String>,
}

pub(super) fn routes(router: &mut Router) {
    let totals_readers =
        Access::poll(Permission::SeePapers).described_as(Callers::With(Permission::SeePaperTotals));
    add_routes!(router, "papers", {
        list_areas: Access::counters(),
        create_draft_key: Access::counters(),
        describe_draft: Access::counters(),
        show_papers: Access::poll(Permission::SeePapers).read_only(),
        submit_totals: Access::counters(),
        show_totals: totals_readers.read_only(),
        print_sheet: totals_readers,
        upload_scan: Access::counters(),
        show_scan: totals_readers,
        seal_count: Access::counters(),
        restart_count: Access::counters(),
    });
}

/// Get the state of a poll's paper ballots.
///
/// Shows the number of paper ballots in each state and the progress of the count, but never the
/// totals. Canvassers have no access.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/papers")]
#[operation_id = "show"]
#[responds(200, "The paper ballots", Papers)]
fn show_papers(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, access, poll| {
        let own_step = paper_count::find_own_step(ctx, access, &poll)?;
        let given_out = paper::count_own_outstanding(ctx, access, &poll)?;
        let own_outstanding = (given_out > 0).then_some(given_out);

        let partners = counters::list_partners(ctx, access, &poll)?
            .map(|partners| partners.into_iter().map(PaperPartner::from).collect());

        let state = paper_count::state(ctx, &poll)?;
        let shared = Papers::new(ctx, access, &poll, state)?;
        reply::json(200, &Papers { own_step, partners, own_outstanding, ..shared })
    })
}

/// List the areas of the valid paper ballots.
///
/// A client can use the list to check each area that is typed in. Only the poll's tellers may get
/// it, during the paper count.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/papers/areas")]
#[responds(200, "The areas", PaperAreas)]
fn list_areas(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, access, poll| {
        reply::json(200, &PaperAreas { areas: paper_count::list_areas(ctx, access, &poll)? })
    })
}

/// Get the key for your unfinished count.
///
/// A client can use the key to encrypt the ballots that it stores locally. Each person who may count
/// has their own key, which the first request creates. Sealing the tally sheet deletes all keys.
///
/// While a colleague's `read_aloud` totals await confirmation, you also get her key. This is recorded
/// in the audit log.
///
/// The request is refused if every one of your `partners` has an obstacle.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/draft-key")]
#[responds(200, "The key", PaperDraftKey)]
fn create_draft_key(call: StaffCall) -> PendingAnswer {
    call.write_with_lock(Bytes::new(), move |ctx, access, poll| {
        reply::json(200, &PaperDraftKey::from(drafts::open(ctx, access, &poll)?))
    })
}

/// Say how and where you are counting.
///
/// `POST …/papers/draft-key` reports this to you and your colleagues, so that a client can offer the
/// same method and explain missing entries. Only the method sent with the totals reaches the tally
/// sheet.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/draft")]
#[responds(204, "Recorded")]
fn describe_draft(call: StaffCall, body: Body<PaperDraft>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let PaperDraft { method, address } = body.read()?;
        drafts::describe(ctx, access, &poll, method, address.as_deref())?;
        Ok(reply::no_content())
    })
}

/// Enter a teller's totals.
///
/// Totals are entered after voting ends, by number of voters and by area. If the two tellers'
/// totals differ, the tellers see which entries differ and count again. Only the poll's tellers may
/// do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/tally")]
#[operation_id = "tally"]
#[responds(200, "Entered", Papers)]
fn submit_totals(call: StaffCall, body: Body<PaperTally, LARGE_BODY_LIMIT>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let PaperTally { pile, questions, method } = body.read()?;
        let method = method.unwrap_or(CountMethod::Independent);
        let tally = paper_count::Tally { pile: pile.into(), questions: convert_all(questions) };
        let state = paper_count::submit_tally(ctx, access, &poll, &tally, method)?;
        reply::json(200, &Papers::new(ctx, access, &poll, state)?)
    })
}

/// Get the totals on which both tellers agree.
///
/// The totals are printed on the tally sheet, which the tellers sign by hand.
///
/// Exact areas can reveal a home's choice, so tellers have access only until the result is final.
/// Members have access only during a recount in which they have counted, or if the poll's figures
/// are public. `GET …/papers` says whether you have access.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/papers/totals")]
#[operation_id = "totals"]
#[responds(200, "The totals", PaperTotals)]
fn show_totals(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, access, poll| {
        exact_figures::check_may_see_paper_totals(ctx, access, &poll)?;

        reply::json(200, &PaperTotals::from(paper_count::totals(ctx, &poll)?))
    })
}

/// Get the tally sheet as a printable page.
///
/// The page has spaces for both tellers' signatures. Access is limited as for `GET …/papers/totals`.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/papers/sheet")]
#[responds(200, "HTML", "text/html")]
fn print_sheet(call: StaffCall) -> PendingAnswer {
    let service = call.shared_service();
    call.query_with_poll(move |ctx, access, poll| {
        exact_figures::check_may_see_paper_totals(ctx, access, &poll)?;

        let totals = paper_count::totals(ctx, &poll)?;
        let tellers = poll.find_required_tellers();
        let frame = Frame::for_poll(ctx, &service, &poll)?;
        let frame = match counting::public_edition(ctx, &poll)? {
            Edition::Public => frame.not_for_posting(),
            Edition::Full => frame,
        };
        Ok(reply::page(&html(&frame, &totals, tellers)))
    })
}

/// Upload the scan of the signed tally sheet.
///
/// Send a JPEG, PNG, WebP or PDF of up to 10 MiB. It replaces an earlier scan. Only the two tellers
/// who counted may do this.
#[route(PUT, "/api/v1/communities/{community}/polls/{poll}/papers/scan")]
#[operation_id = "keep_scan"]
#[accepts("The scan")]
#[responds(200, "The stored scan", PaperScan)]
async fn upload_scan(call: StaffCall, payload: Payload) -> Answer {
    call.check_poll_access().await?;

    let scan = call.receive_upload(payload, files::Kind::PaperSheet).await?;
    call.write_with_lock(Bytes::from(scan.digest()), move |ctx, access, poll| {
        reply::json(200, &PaperScan { scan: paper_count::save_scan(ctx, access, &poll, &scan)? })
    })
    .await
}

/// Download the scan of the tally sheet.
///
/// The download is recorded in the audit log. Access is limited as for `GET …/papers/totals`.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/papers/scan")]
#[responds(200, "The scan", "image/jpeg", "image/png", "image/webp", "application/pdf")]
async fn show_scan(call: StaffCall) -> Answer {
    let pending = call.write_value_with_poll(move |ctx, access, poll| {
        exact_figures::check_may_see_paper_totals(ctx, access, &poll)?;

        let scan = paper_count::scan(ctx, &poll)?;
        audit::record_in_community(ctx, access, Action::LookedAtPaperSheet, &poll.row.id, &[])?;
        Ok(scan)
    });
    let (media, bytes) = pending.await?;

    // PDF files are stored unchanged. The headers of a file reply stop any script in them from
    // running under this service's origin.
    Ok(reply::file(media.as_str(), "paper-sheet", &bytes))
}

/// Seal the tally sheet.
///
/// The service signs the sheet with the poll's key and records it in the public log. One teller
/// uploads the scan of the sheet. The other teller checks the scan and then calls this route.
///
/// Sealing a recount signs the corrected result and restarts the objection period.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/seal")]
#[operation_id = "seal"]
#[responds(200, "Sealed", SealedSheet)]
fn seal_count(call: StaffCall, body: Body<PaperScan>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, mut poll| {
        let sheet = paper_count::seal(ctx, access, &mut poll, &body.read()?.scan)?;
        reply::json(200, &SealedSheet { sheet: sheet.to_string() })
    })
}

/// Restart the paper count.
///
/// Use this to change the counters once one or both have entered totals. Those totals are discarded,
/// but the draft keys are kept. Anybody who may count can do this until the sheet is sealed. The
/// reason is stored with the count.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/begin-anew")]
#[operation_id = "begin_anew"]
#[responds(200, "The paper ballots, to be counted again", Papers)]
fn restart_count(call: StaffCall, body: Body<NewPaperRestart>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let state = paper_count::restart_count(ctx, access, &poll, &body.read()?.reason)?;
        reply::json(200, &Papers::new(ctx, access, &poll, state)?)
    })
}
