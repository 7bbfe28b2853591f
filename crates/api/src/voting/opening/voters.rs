//! The frozen voter list of a poll and its credentials, which an authority or the service
//! generates.

use actix_web::web::Payload;
use yepiao_election::log::opening::Maker as CredentialMaker;
use yepiao_election::participants::registrar::Points;
use yepiao_flows::voting::balloting::opening::voters::{
    self, CredentialSource, FrozenVoters, PreparedVoterList,
};
use yepiao_flows::voting::convening::polls;
use yepiao_server::HandlerError;
use yepiao_server::prelude::*;

/// Maximum size of `points.json`: 16 MiB, enough for 100,000 voters.
const MAX_POINTS_FILE_BYTES: usize = 16 << 20;

/// The party that generates the poll's credentials. Technically, it could vote in place of any
/// owner who does not vote.
#[derive(Deserialize, ToSchema)]
#[serde(tag = "made_by", rename_all = "snake_case", deny_unknown_fields)]
enum NewVoters {
    /// An external registrar, whose machine reads `voters.json` and returns `points.json`.
    Authority {},
    /// The service generates the credentials.
    Service {
        /// An optional note on why the service generates the credentials. Only staff see it.
        #[schema(min_length = 1, max_length = 400)]
        because: Option<String>,
    },
}

/// The frozen voter list of a poll.
#[response(as = VotersShown)]
struct VoterListView {
    /// The id of the roll's version.
    roll_version: String,
    made_by: CredentialMaker,
    /// The note on why the service generates the credentials, if one was given.
    because: Option<String>,
    frozen_at: Rfc3339,
    voters: i64,
    /// Number of voters without a credential.
    waiting: i64,
    /// The number of voters whose phone number was added or changed by staff in the 90 days before
    /// the list was frozen. This figure is public.
    changed_phones: i64,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "voters", {
        freeze_voters: Access::community(Permission::Conduct),
        show_voters: Access::community(Permission::See).read_only(),
        export_voters: Access::community(Permission::Conduct),
        import_credentials: Access::community(Permission::Conduct),
    });
}

fn voters_reply(status: u16, frozen_voters: FrozenVoters) -> Result<Reply> {
    let FrozenVoters { list, voters, no_credential_count: waiting } = frozen_voters;
    let view = VoterListView {
        roll_version: list.roll_version_id.into(),
        made_by: list.made_by,
        because: list.because.filter(|reason| !reason.is_empty()),
        frozen_at: to_rfc3339(list.frozen_at),
        voters,
        waiting,
        changed_phones: list.changed_phones,
    };
    reply::json(status, &view)
}

/// Freeze the announced roll as the poll's voter list.
///
/// This also sets who generates the credentials, and issues a slip to every voter. Only the chair
/// may do this. `POST …/opening` does it too, so you need this call only for a credential authority
/// or to print the slips earlier.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/voters")]
#[operation_id = "freeze"]
#[responds(201, "Frozen", VoterListView)]
async fn freeze_voters(
    call: StaffCall,
    path: PathParams<PollPath>,
    body: Body<NewVoters>,
) -> Answer {
    let body_copy = body.clone();
    let pending_list = call.query_value_with_poll(move |ctx, access, poll| {
        let issuer = match body_copy.read()? {
            NewVoters::Authority {} => CredentialSource::Authority,
            NewVoters::Service { because: reason } => CredentialSource::Service { reason },
        };

        // Do not return an error yet. A retried request must reach the final write, where it gets
        // its stored response.
        match voters::prepare_list(ctx, access, &poll, issuer) {
            Err(Error::Refused(refusal)) => Ok(Err(refusal)),
            prepared => Ok(Ok(Arc::new(prepared?))),
        }
    });
    let prepared: Result<Arc<PreparedVoterList>, Refusal> = pending_list.await?;
    if let Ok(list) = &prepared {
        write_voter_batches(&call, &path, list).await?;
    }

    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let prepared = prepared.as_ref().map_err(|refusal| *refusal)?;
        voters_reply(201, voters::freeze(ctx, access, &poll, prepared)?)
    })
    .await
}

/// Writes a long voter list, with one transaction per batch. It stays hidden until it is frozen.
pub(super) async fn write_voter_batches(
    call: &StaffCall,
    path: &PollPath,
    list: &Arc<PreparedVoterList>,
) -> Result<(), Problem> {
    for batch in 0..list.batch_count() {
        let id = path.poll.clone();
        let list = list.clone();
        call.write_value(move |ctx, access| {
            let poll = polls::lock(ctx, access, &id)?;
            Ok(voters::write_batch(ctx, access, &poll, &list, batch)?)
        })
        .await?;
    }
    Ok(())
}

/// Get the number of voters, and who generates their credentials.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/voters")]
#[operation_id = "show"]
#[responds(200, "The voters", VoterListView)]
fn show_voters(call: StaffCall) -> PendingAnswer {
    call.query_with_poll(move |ctx, _, poll| {
        voters_reply(200, voters::find_frozen_list(ctx, &poll.row.id)?.ok_or(Error::NotFound)?)
    })
}

/// Export `voters.json` for the authority that generates the credentials.
///
/// The file contains addresses, masked names and serials. Each export is logged. Only the chair may
/// do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/voters/export")]
#[operation_id = "export"]
#[responds(200, "voters.json", "application/json")]
fn export_voters(call: StaffCall) -> PendingAnswer {
    let service = call.shared_service();
    call.write_with_poll(NO_BODY, move |ctx, access, poll| {
        let body = voters::export_voter_list(ctx, access, &poll, service.web_origin())?;
        Ok(Reply { status: 200, headers: Vec::new(), body })
    })
}

/// Import `points.json` from the credential authority.
///
/// The file contains a public credential for each voter and replaces an earlier import. Only the
/// chair may do this.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/voters/points")]
#[operation_id = "import"]
#[accepts("points.json, 16 MiB at most")]
#[responds(200, "Imported", VoterListView)]
async fn import_credentials(call: StaffCall, payload: Payload) -> Answer {
    // Check the caller's permissions before receiving the large body.
    call.check_poll_access().await?;

    let bytes = call.receive_file(payload, MAX_POINTS_FILE_BYTES).await?;
    let points: Points = serde_json::from_slice(&bytes).map_err(|error| {
        let line = error.line();
        let column = error.column();
        let expected = [
            format!("应为未经改动的 points.json；第 {line} 行第 {column} 列不对"),
            format!("Expected an unmodified points.json. See line {line}, column {column}"),
        ];
        call.problem(HandlerError::malformed("", expected))
    })?;

    call.write_with_lock(bytes, move |ctx, access, poll| {
        voters_reply(200, voters::import(ctx, access, &poll, &points)?)
    })
    .await
}
