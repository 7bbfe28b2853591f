//! Preparation for voting: trustees, voters, credentials, slips and deliveries. Creating
//! `opening.json` locks this setup.

mod deliveries;
mod slips;
mod staff_questions;
mod team;
mod trustee;
mod trustees;
mod voters;

use yepiao_crypto::hash::Digest;
use yepiao_flows::voting::balloting::opening::{self, schedule};
use yepiao_flows::voting::convening::polls;
use yepiao_flows::voting::guidance::timeline;
use yepiao_server::background::counting::readers;
use yepiao_server::http::body::deserialize_nullable;
use yepiao_server::prelude::*;
use yepiao_server::state::clock::parse_time_field;
use yepiao_store::voting::opening::Opening as Row;
use yepiao_store::voting::timer::TimerAction;

/// The chair's settings for opening the voting.
#[request]
struct NewOpening {
    /// The latest time to which the voting may be extended. The default is the latest that the
    /// rules allow. Send `null` to rule out an extension.
    #[serde(default, deserialize_with = "deserialize_nullable")]
    #[schema(value_type = Option<String>, format = DateTime, max_length = 40)]
    extend_until: Option<Option<String>>,
    /// Independent parties that are expected to cosign the public log. The service does not collect
    /// cosignatures, so verifying the record produces a note for each party listed here.
    #[serde(default)]
    #[schema(max_items = 8)]
    cosigners: Vec<NewCosigner>,
    /// Makes the service the only trustee, so that nobody needs a key file. This is allowed only in
    /// a paper-only poll. It replaces any appointed trustees, unless they have begun their keys.
    /// The default is true for a paper-only poll that has no trustees.
    service_key: Option<bool>,
}

/// A cosigner who monitors the log and signs in the C2SP cosignature/v1 format.
#[request]
struct NewCosigner {
    /// The cosigner's name: a URL without its scheme.
    #[schema(min_length = 1, max_length = 200, example = "jiedao.example.cn/w1")]
    name: String,
    /// Ed25519 public key in base64.
    #[schema(max_length = 100)]
    key: String,
}

/// The data that is locked before voting starts (`opening.json`). Its files are public.
#[response(as = OpeningShown)]
struct OpeningView {
    /// SHA-256 of `opening.json`, hexadecimal.
    digest: String,
    /// The election's fingerprint φ.
    phi: String,
    prepared_at: Rfc3339,
    /// The scheduled times at which the poll automatically opens, closes and becomes final.
    due: Vec<ScheduledStep>,
    /// Whether the service is the poll's trustee.
    #[schema(required = false)]
    service_key: bool,
}

/// A poll step that the service runs automatically at a scheduled time.
#[convert(from = schedule::Timer)]
#[response(as = Due)]
struct ScheduledStep {
    action: TimerAction,
    #[maps_to(due_at)]
    at: Rfc3339,
    done_at: Option<Rfc3339>,
    /// The error code, if the step failed at its scheduled time.
    refused: Option<String>,
}

/// A request to extend voting, with the new end time.
#[request]
struct NewEnd {
    #[schema(format = DateTime, max_length = 40)]
    until: String,
}

/// The time at which voting ends.
#[response(as = EndShown)]
struct VotingEnd {
    ends: Rfc3339,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "opening", {
        prepare_opening: Access::community(Permission::Conduct),
        show_opening: Access::community(Permission::See).read_only(),
        extend_voting: Access::community(Permission::Conduct),
        download_file: Public,
    });
    team::routes(router);
    staff_questions::routes(router);
    trustees::routes(router);
    trustee::routes(router);
    voters::routes(router);
    slips::routes(router);
    deliveries::routes(router);
}

fn opening_reply(ctx: &mut Context<'_>, status: u16, row: &Row) -> Result<Reply> {
    let view = OpeningView {
        digest: Digest::of(row.opening.as_bytes()).to_string(),
        phi: row.phi.clone(),
        prepared_at: to_rfc3339(row.prepared_at),
        due: schedule::list_timers(ctx, &row.poll_id)?.into_iter().map(Into::into).collect(),
        service_key: opening::service_key::is_held(ctx, &row.poll_id)?,
    };
    reply::json(status, &view)
}

/// Prepare the opening.
///
/// This locks all decisions made before the voting. Only the chair may do this, and only once. The
/// poll then opens automatically at the announced time, if the posting records show that the
/// meeting notice was posted for long enough.
///
/// Unless you have called `POST …/voters`, this also freezes the voters, and the service generates
/// their credentials. You then count as the issuer of the slips, and cannot check voters' IDs.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/opening")]
#[operation_id = "prepare"]
#[responds(201, "Prepared", OpeningView)]
async fn prepare_opening(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<NewOpening>,
) -> Answer {
    // A retried request finds the voters frozen, so it always reaches its stored response.
    let request = body.clone();
    let new_voters = call.query_value_with_poll(move |ctx, access, poll| {
        let service_key = request.read()?.service_key;
        Ok(opening::prepare_missing_voters(ctx, access, &poll, service_key)?.map(Arc::new))
    });
    let new_voters = new_voters.await?;
    if let Some(list) = &new_voters {
        voters::write_voter_batches(&call, &path, list).await?;
    }

    let service = call.shared_service();
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let NewOpening { extend_until, cosigners, service_key } = body.read()?;
        let extend_until = match extend_until {
            Some(until) => {
                until.map(|until| parse_time_field("extend_until", &until)).transpose()?
            }
            // The opening is signed, so the option to extend cannot be added when it is needed.
            None => timeline::list_extension_ends(&poll).pop(),
        };
        let options = opening::OpeningOptions {
            host: service.host(),
            uses_service_key: service_key,
            extend_until,
            cosigners: cosigners
                .into_iter()
                .map(|cosigner| (cosigner.name, cosigner.key))
                .collect(),
        };

        // Another request may have frozen the voters in the meantime.
        if let Some(list) = &new_voters
            && opening::voters::find_frozen_list(ctx, &poll.row.id)?.is_none()
        {
            opening::voters::freeze(ctx, access, &poll, list)?;
        }
        let row = opening::prepare(ctx, access, &poll, &options)?;
        opening_reply(ctx, 201, &row)
    })
    .await
}

/// Get the opening and the times at which the poll opens and closes.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/opening")]
#[operation_id = "show"]
#[responds(200, "The opening", OpeningView)]
fn show_opening(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, _, poll| {
        let row = opening::find_opening_row(ctx, &poll.row.id)?.ok_or(Error::NotFound)?;
        opening_reply(ctx, 200, &row)
    })
}

/// Extend voting (延期).
///
/// The chair may do this once, before voting ends, up to the limit set in the opening. It is
/// recorded in the public log.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/extend")]
#[operation_id = "extend"]
#[header("If-Match", "The poll's latest ETag")]
#[responds(200, "Extended", VotingEnd)]
fn extend_voting(call: StaffCall, body: Body<NewEnd>) -> PendingAnswer {
    let version = call.if_match_version();
    call.write_with_poll(body.raw_bytes(), move |ctx, access, poll| {
        let mut poll = polls::lock_at_version(ctx, access, &poll.row.id, version?)?;

        let until = parse_time_field("until", &body.read()?.until)?;
        schedule::extend_voting(ctx, access, &mut poll, until)?;
        reply::json(200, &VotingEnd { ends: to_rfc3339(until) })
    })
}

/// Path parameters of one of the opening's files.
#[path_params]
struct OpeningFilePath {
    /// The poll's id.
    poll: PollId,
    /// `opening.json`, `election.json`, `trustees.json`, `people.json` or `area.json`.
    file: String,
}

/// Download one of the files that were locked before the voting in a public poll.
///
/// The exact bytes are returned, and they never change. `people.json` and `area.json` list every
/// voter, and are public only while the election record is public. With secret ballots, `area.json`
/// answers `403`, because it shows which flat has which credential. It is part of the full record.
#[route(GET, "/api/v1/public/polls/{poll}/opening/{file}")]
#[tag = "public"]
#[operation_id = "file"]
#[responds(
    200,
    "An object for `opening.json` and `election.json`, otherwise an array",
    inline(serde_json::Value),
    headers("ETag")
)]
async fn download_file(call: Call, path: PathParams<OpeningFilePath>) -> Answer {
    if path.file == "area.json" {
        readers::check_areas_are_public(&call, &path.poll).await?;
    }
    let is_public = match ["people.json", "area.json"].into_iter().find(|list| *list == path.file) {
        Some(list) => readers::authorize_download(&call, &path.poll, list).await?,
        None => true,
    };

    // The voting page needs these two files. The others can be large.
    let is_for_voting = ["election.json", "opening.json"].contains(&path.file.as_str());
    let read = move |ctx: &mut Context<'_>| {
        polls::load_public(ctx, &path.poll)?;
        let response =
            reply::raw(opening::file(ctx, &path.poll, &path.file)?.ok_or(Error::NotFound)?);
        Ok(if is_public { reply::with_one_minute_cache(response) } else { response })
    };
    if is_for_voting { call.look_up(read).await } else { call.query_anonymous(read).await }
}
