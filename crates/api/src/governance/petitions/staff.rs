//! Staff routes for petitions. They are read-only: the committee cannot change a petition.

use yepiao_flows::governance::petitions::{evidence, supervision};
use yepiao_server::prelude::*;
use yepiao_server::render::print::petitions::render_table;

use crate::governance::petitions::PetitionPath;
use crate::governance::petitions::views::{PetitionDetails, PetitionView, ViewerRole};

/// The petitions that the caller may see.
#[response]
struct StaffPetitions {
    /// Newest first.
    items: Vec<PetitionView>,
    /// Whether the caller may read the signers' names. Only supervisors who are not on the
    /// committee may.
    may_read_names: bool,
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "petitions", {
        list_petitions: Access::community(Permission::SeePetitions).read_only(),
        read_petition: Access::community(Permission::SeePetitioners),
        print_petition: Access::community(Permission::SeePetitioners),
        download_petition_evidence: Access::community(Permission::SeePetitioners),
    });
}

/// List petitions.
///
/// Supervisors get all petitions. The chair and the members get only those that were submitted.
#[route(GET, "/api/v1/communities/{community}/petitions")]
#[responds(200, "The petitions", StaffPetitions)]
fn list_petitions(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| {
        let petitions = supervision::list_visible_petitions(ctx, access)?;
        let may_read_names = supervision::may_read_names(access);
        let viewer = if may_read_names { ViewerRole::Supervisor } else { ViewerRole::Anybody };
        let view =
            StaffPetitions { items: PetitionView::list(ctx, &petitions, viewer)?, may_read_names };
        reply::json(200, &view)
    })
}

/// Get a petition with the signers' names, as a supervisor.
///
/// The initiator can see who has read the names. No audit entry is written, because the chair can
/// read the audit log.
#[route(GET, "/api/v1/communities/{community}/petitions/{petition}")]
#[responds(200, "The petition", PetitionDetails)]
async fn read_petition(call: StaffCall, path: PathParams<PetitionPath>) -> Answer {
    let details = call.write_value(move |ctx, access| {
        let petition = supervision::load_and_record_access(ctx, access, &path.petition)?;
        reply::json(200, &PetitionDetails::new(ctx, &petition, ViewerRole::Supervisor)?)
    });
    Ok(reply::send(details.await?))
}

/// Download the `evidence.zip` of a petition that was submitted, as a supervisor.
///
/// It has the signers' names, so the initiator can see who has downloaded it.
#[route(GET, "/api/v1/communities/{community}/petitions/{petition}/evidence.zip")]
#[responds(200, "A ZIP archive", "application/zip")]
async fn download_petition_evidence(call: StaffCall, path: PathParams<PetitionPath>) -> Answer {
    let file_future = call.write_value(move |ctx, access| {
        let petition = supervision::load_and_record_access(ctx, access, &path.petition)?;
        Ok(evidence::pack_for_supervisor(ctx, &petition)?)
    });
    Ok(reply::file("application/zip", "evidence.zip", &file_future.await?))
}

/// Get the signatures of a petition as a printable page, as a supervisor.
#[route(GET, "/api/v1/communities/{community}/petitions/{petition}/table")]
#[responds(200, "HTML", "text/html")]
async fn print_petition(call: StaffCall, path: PathParams<PetitionPath>) -> Answer {
    let service = call.shared_service();
    let page = call.write_value(move |ctx, access| {
        let petition = supervision::load_and_record_access(ctx, access, &path.petition)?;
        Ok(reply::page(&render_table(ctx, &service, &petition, true)?.to_html()))
    });
    Ok(reply::send(page.await?))
}
