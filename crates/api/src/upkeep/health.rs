//! Health checks and metrics.

use actix_web::HttpResponse;
use yepiao_flows::InternalError;
use yepiao_flows::base::clock;
use yepiao_server::background::disk::{DiskSpace, FreeSpace};
use yepiao_server::prelude::*;
use yepiao_store as store;

/// The service's state.
#[response]
struct Health {
    /// Always `up`.
    status: &'static str,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "health", {
        check_live: Public,
        check_ready: Public,
        show_metrics: Public,
    });
}

/// Check that the process responds.
#[route(GET, "/health/live")]
#[operation_id = "live"]
#[responds(200, "The service is running", Health)]
async fn check_live(_call: Call) -> Answer {
    Ok(HttpResponse::Ok().json(Health { status: "up" }))
}

/// Check that the database is reachable, writable and up to date, that its disk has free space, and
/// that the clock is plausible.
///
/// If the database is empty but backups of another database exist, the service assumes data loss
/// and reports that it is not ready.
#[route(GET, "/health/ready")]
#[operation_id = "ready"]
#[responds(200, "Requests can be served", Health)]
async fn check_ready(call: Call) -> Answer {
    let service = call.shared_service();
    let is_ready = call.query_anonymous_value(move |ctx| match store::pending_names(ctx.conn) {
        Ok(pending_migrations) if pending_migrations.is_empty() => {
            clock::check(ctx)?;
            if service.backup_folder().is_some_and(|folder| folder.shows_lost_database(ctx.conn)) {
                return Err(Refusal::DatabaseEmpty.into());
            }
            if store::is_read_only(ctx.conn)? {
                Err(store::StoreError::ReadOnly.into())
            } else {
                Ok(true)
            }
        }
        Ok(_) => Ok(false),
        Err(store::MigrationError::Store(error)) => {
            Err(Error::Internal(InternalError::Store(error)).into())
        }
        Err(_) => Ok(false),
    });
    if !is_ready.await? {
        return Err(call.problem(Code::Busy.into()));
    }

    if DiskSpace::for_database(call.service().database_url())
        .is_some_and(|disk| disk.free_space_level() == FreeSpace::Full)
    {
        return Err(call.problem(Code::DiskFull.into()));
    }

    call.to_response(reply::json(200, &Health { status: "up" }))
}

/// Get Prometheus metrics.
///
/// The reverse proxy should not expose the metrics to the public.
#[route(GET, "/metrics")]
#[operation_id = "metrics"]
#[responds(200, "The metrics in Prometheus text format", "text/plain")]
async fn show_metrics(call: Call) -> Answer {
    let service = call.shared_service();
    let text = call.wait_for(move || render_metrics(&service)).await?;
    Ok(HttpResponse::Ok().content_type("text/plain; version=0.0.4").body(text))
}

/// Measures free disk space and the age of the last backup, and renders all metrics. It does not
/// query the database.
fn render_metrics(service: &Service) -> String {
    let metrics = service.metrics();
    let folder = service.backup_folder();
    let now = service.now();
    metrics.set_version(service.version());

    if let Some(folder) = folder {
        // If there is no backup, count the age from 1970, so that one alert rule catches both
        // missing and stale backups.
        let made_at = folder
            .list_past_backups(now)
            .unwrap_or_default()
            .last()
            .map_or(Timestamp::EPOCH, |backup| backup.made_at);
        metrics.set_backup_age(now - made_at);
    }

    for (name, disk) in [
        ("database", DiskSpace::for_database(service.database_url())),
        ("temporary", DiskSpace::for_temp_files()),
        ("backups", folder.and_then(|folder| DiskSpace::for_folder(folder.path()))),
    ] {
        if let Some(disk) = disk {
            metrics.set_free_bytes(name, disk.free_bytes);
        }
    }

    metrics.render(service.pool(), service.lanes(), service.caches())
}
