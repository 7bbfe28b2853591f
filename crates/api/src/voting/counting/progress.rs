//! Progress of a count.

use yepiao_crypto::hash::Digest;
use yepiao_flows::voting::results::counting::{self, Progress, TrusteeProgress};
use yepiao_server::prelude::*;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "counting", {
        show_progress: Public,
    });
}

/// The stage of a count.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum CountStage {
    /// Voting has not ended.
    Voting,
    /// The tellers are counting the paper ballots.
    Paper,
    /// The service is adding up the encrypted ballots.
    Adding,
    /// The trustees are checking the record and signing the closing statement.
    Signing,
    /// Enough trustees have signed, and they are now decrypting the sums.
    Decrypting,
    /// The service is computing the result and writing the record.
    Opening,
    /// The result is available.
    Counted,
    /// The poll was cancelled.
    Cancelled,
}

/// The progress of a count, including each trustee's status.
#[response(as = CountShown)]
pub(super) struct CountProgress {
    /// The poll's id.
    poll: String,
    /// The poll's title.
    title: String,
    stage: CountStage,
    /// The closing statement that the trustees sign. It covers both encrypted sums, and the log up
    /// to the entry for the paper tally sheet.
    statement: Option<String>,
    /// The SHA-256 of the closing statement. The trustees compare it with each other by telephone.
    statement_digest: Option<String>,
    /// Number of ballots in the sums.
    ballots: Option<i64>,
    /// How many holders of the joint key are needed to decrypt the totals.
    threshold: Option<i64>,
    trustees: Vec<TrusteeStatus>,
}

/// One trustee's progress in the count.
#[convert(from = TrusteeProgress)]
#[response(as = TrusteePart)]
struct TrusteeStatus {
    /// The trustee's number, starting at 1.
    #[maps_to(number)]
    place: i64,
    name: String,
    /// When the trustee signed the statement.
    signed_at: Option<Rfc3339>,
    /// The exact text of the signed statement. It saves the other trustees from loading and
    /// checking the record again.
    signature: Option<String>,
    /// When the trustee submitted the shares of both sums.
    #[maps_to(shares_submitted_at)]
    shared_at: Option<Rfc3339>,
}

impl From<Progress> for CountProgress {
    fn from(progress: Progress) -> Self {
        let Progress { poll, title, phase, row, threshold, trustees } = progress;
        let stage = match (phase, &row) {
            (Phase::Cancelled, _) => CountStage::Cancelled,
            (phase, _) if phase < Phase::Closed => CountStage::Voting,
            (phase, _) if phase > Phase::Closed => CountStage::Counted,
            (_, None) => CountStage::Paper,
            (_, Some(row)) => match (&row.statement, row.signed_at, row.complete_at) {
                (None, _, _) => CountStage::Adding,
                (Some(_), None, _) => CountStage::Signing,
                (Some(_), Some(_), None) => CountStage::Decrypting,
                (Some(_), Some(_), Some(_)) => CountStage::Opening,
            },
        };

        let (statement, ballots) = row.map_or((None, None), |row| (row.statement, row.ballots));
        let statement_digest =
            statement.as_ref().map(|statement| Digest::of(statement.as_bytes()).to_string());
        let trustees = trustees.into_iter().map(TrusteeStatus::from).collect();

        Self {
            poll: poll.into(),
            title,
            stage,
            statement,
            statement_digest,
            ballots,
            threshold,
            trustees,
        }
    }
}

/// Get the progress of a count.
#[route(GET, "/api/v1/public/polls/{poll}/count")]
#[operation_id = "how_far"]
#[responds(200, "The progress", CountProgress, headers("ETag"))]
fn show_progress(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let progress = CountProgress::from(counting::progress(ctx, &path.poll)?);
        Ok(reply::with_no_cache(reply::json(200, &progress)?))
    })
}
