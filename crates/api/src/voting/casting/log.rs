//! The public log (checkpoint, proofs and entries), and the public keys for tokens. During voting,
//! only the hashes of entries are shown.

use yepiao_flows::upkeep::retention::record::Audience;
use yepiao_flows::voting::convening::log;
use yepiao_server::background::counting::readers;
use yepiao_server::prelude::*;
use yepiao_server::state::cast_token::JwkSet;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "log", {
        show_checkpoint: Public,
        prove_inclusion: Public,
        prove_consistency: Public,
        list_entries: Public,
        list_keys: Public,
    });
}

/// Query parameters of an inclusion proof: the entry's index and the log's size.
#[query_params]
#[serde(deny_unknown_fields)]
struct InclusionQuery {
    /// Index of the entry, starting at 0.
    #[param(value_type = i64, minimum = 0)]
    index: u64,
    /// Number of entries in the checkpoint.
    #[param(value_type = i64, minimum = 1)]
    size: u64,
}

/// Query parameters of a consistency proof: the old and the new size of the log.
#[query_params]
#[serde(deny_unknown_fields)]
struct ConsistencyQuery {
    /// Number of entries in the older checkpoint.
    #[param(value_type = i64, minimum = 1)]
    old: u64,
    /// Number of entries in the newer checkpoint.
    #[param(value_type = i64, minimum = 1)]
    size: u64,
}

/// The hashes of a proof (RFC 6962), hexadecimal.
#[response]
struct Proof {
    /// The hash of the entry. Present only in inclusion proofs.
    leaf: Option<String>,
    proof: Vec<String>,
}

/// An entry of the log.
#[response]
struct Entry {
    index: u64,
    /// The entry's hash in the Merkle tree.
    hash: String,
    /// The entry's canonical JSON. Missing until voting has ended.
    entry: Option<String>,
}

/// Get the log's signed checkpoint.
///
/// Returns a signed note in the C2SP tlog-checkpoint format.
#[route(GET, "/api/v1/public/polls/{poll}/log/checkpoint")]
#[operation_id = "checkpoint"]
#[responds(200, "A signed note", "text/plain")]
async fn show_checkpoint(call: Call, path: PathParams<PublicPollPath>) -> Answer {
    let poll = call.casting_poll(&path.poll).await?;
    call.look_up(move |ctx| {
        let head = log::head(ctx, poll.poll_id())?;
        let note = reply::raw(head.sign(ctx, &poll.checkpoint_signer)?.to_string());
        // Caches must revalidate each time, because an older checkpoint does not include a ballot
        // that was just cast.
        let media = "text/plain; charset=utf-8".into();
        Ok(reply::with_no_cache(reply::with_header(note, "Content-Type", media)))
    })
    .await
}

/// Get a proof that an entry is in the log.
#[route(GET, "/api/v1/public/polls/{poll}/log/inclusion")]
#[operation_id = "inclusion"]
#[responds(200, "The proof", Proof)]
fn prove_inclusion(
    call: Call,
    path: PathParams<PublicPollPath>,
    query: QueryParams<InclusionQuery>,
) -> PendingAnswer {
    call.look_up(move |ctx| {
        let (leaf, proof) = log::prove_inclusion(ctx, &path.poll, query.index, query.size)?;
        let proof = proof.iter().map(ToString::to_string).collect();
        reply::json(200, &Proof { leaf: Some(leaf.to_string()), proof })
            .map(reply::with_immutable_cache)
    })
}

/// Get a proof that an older version of the log is a prefix of a newer version.
#[route(GET, "/api/v1/public/polls/{poll}/log/consistency")]
#[operation_id = "consistency"]
#[responds(200, "The proof", Proof)]
fn prove_consistency(
    call: Call,
    path: PathParams<PublicPollPath>,
    query: QueryParams<ConsistencyQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let proof = log::prove_consistency(ctx, &path.poll, query.old, query.size)?;
        let proof = Proof { leaf: None, proof: proof.iter().map(ToString::to_string).collect() };
        reply::json(200, &proof).map(reply::with_immutable_cache)
    })
}

/// List the log's entries.
///
/// Until voting has ended, only their hashes are returned. Once the record is no longer public,
/// entries about individual voters are also returned only as hashes, unless the caller may download
/// the record.
#[route(GET, "/api/v1/public/polls/{poll}/log/entries")]
#[operation_id = "entries"]
#[responds(200, "A page, oldest first", Page<Entry>)]
async fn list_entries(
    call: Call,
    path: PathParams<PublicPollPath>,
    page: QueryParams<PageQuery>,
) -> Answer {
    let audience = readers::find_audience(&call, &path.poll).await?;
    let has_private_access =
        audience == Audience::StaffAndOwners && readers::has_credentials(&call);
    if has_private_access {
        readers::authorize_download(&call, &path.poll, "log.jsonl").await?;
    }
    let may_see_voters = has_private_access || audience == Audience::Public;

    call.query_anonymous(move |ctx| {
        let (limit, start) = page.parse_numbered::<u64>(0)?;
        let count = u64::try_from(limit).map_err(|_| Code::BadCursor)?;

        log::head(ctx, &path.poll)?;
        let range = start..start.saturating_add(count).min(i64::MAX.unsigned_abs());
        let leaves = log::leaves(ctx, &path.poll, range)?;

        let to_entry = |(index, hash, entry): (u64, String, Option<String>)| Entry {
            index,
            hash,
            entry: entry.filter(|text| may_see_voters || log::has_no_voter_data(text)),
        };
        let page =
            Page::new(leaves, limit, |(index, ..)| [index.saturating_add(1).to_string()], to_entry);

        // The response changes over time: entries are added, and their content appears once voting
        // ends.
        reply::json(200, &page).map(|response| {
            if has_private_access { response } else { reply::with_no_cache(response) }
        })
    })
    .await
}

/// Get the public keys for checking tokens.
#[route(GET, "/.well-known/jwks.json")]
#[operation_id = "keys"]
#[responds(200, "A key set (RFC 7517)", JwkSet)]
async fn list_keys(call: Call) -> Answer {
    let keys = JwkSet { keys: call.service().tokens().jwks() };
    Ok(reply::send(reply::with_one_minute_cache(
        reply::json(200, &keys).map_err(|failure| call.problem(failure))?,
    )))
}
