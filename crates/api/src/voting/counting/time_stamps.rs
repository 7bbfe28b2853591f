//! A poll's time stamps (时间戳). They are stored separately so that the record does not change.

use yepiao_election::stamp::Stamp;
use yepiao_flows::ResultExt as _;
use yepiao_flows::voting::convening::polls::{self, Poll};
use yepiao_flows::voting::convening::time_stamps;
use yepiao_server::prelude::*;
use yepiao_store::voting::time_stamp::StampedKind;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "counting", {
        show_time_stamps: Public,
        download_opening_stamp: Public,
        download_certificate_stamp: Public,
    });
}

/// The time stamps issued for a poll so far.
#[response]
struct PollTimeStamps {
    /// The stamp of `opening.json`.
    opening: Option<PollTimeStamp>,
    /// The stamp of `certificate.jws`.
    certificate: Option<PollTimeStamp>,
}

/// The contents of a time stamp. The service has not verified the authority's signature.
#[response]
struct PollTimeStamp {
    /// SHA-256 of the file, hexadecimal.
    digest: String,
    /// The time certified by the time-stamping authority.
    time: Rfc3339,
}

fn find_stamp(
    ctx: &mut Context<'_>,
    poll: &Poll,
    kind: StampedKind,
) -> Result<Option<PollTimeStamp>, Error> {
    let Some(bytes) = time_stamps::find_poll_reply(ctx, poll, kind)? else { return Ok(None) };
    let Stamp { digest, time } =
        Stamp::parse(&bytes).or_internal("a stored time stamp that cannot be read")?;
    let time = to_rfc3339(Timestamp::from_millis(time));
    Ok(Some(PollTimeStamp { digest: digest.to_string(), time }))
}

/// Get a poll's time stamps.
///
/// Polls are time-stamped only if the operator has configured a time-stamping authority. The stamps
/// are issued a few seconds after the opening and after the count.
#[route(GET, "/api/v1/public/polls/{poll}/time-stamps")]
#[responds(200, "The time stamps", PollTimeStamps, headers("ETag"))]
fn show_time_stamps(call: Call, path: PathParams<PublicPollPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let (poll, _) = polls::load_public(ctx, &path.poll)?;
        let opening = find_stamp(ctx, &poll, StampedKind::Opening)?;
        let certificate = find_stamp(ctx, &poll, StampedKind::Certificate)?;
        Ok(reply::with_no_cache(reply::json(200, &PollTimeStamps { opening, certificate })?))
    })
}

/// Download the time stamp of `opening.json`.
///
/// Returns the authority's RFC 3161 response, or `404` if there is no time stamp.
#[route(GET, "/api/v1/public/polls/{poll}/opening.tsr")]
#[responds(200, "A time stamp", "application/timestamp-reply")]
async fn download_opening_stamp(call: Call, path: PathParams<PublicPollPath>) -> Answer {
    serve_stamp(call, path.into_inner().poll, StampedKind::Opening, "opening.tsr").await
}

/// Download the time stamp of `certificate.jws`.
///
/// Returns the authority's RFC 3161 response, or `404` if there is no time stamp.
#[route(GET, "/api/v1/public/polls/{poll}/certificate.tsr")]
#[responds(200, "A time stamp", "application/timestamp-reply")]
async fn download_certificate_stamp(call: Call, path: PathParams<PublicPollPath>) -> Answer {
    serve_stamp(call, path.into_inner().poll, StampedKind::Certificate, "certificate.tsr").await
}

async fn serve_stamp(call: Call, poll: PollId, kind: StampedKind, name: &str) -> Answer {
    let pending_bytes = call.query_anonymous_value(move |ctx| {
        let (poll, _) = polls::load_public(ctx, &poll)?;
        Ok(time_stamps::find_poll_reply(ctx, &poll, kind)?.ok_or(Error::NotFound)?)
    });
    Ok(reply::file("application/timestamp-reply", name, &pending_bytes.await?))
}
