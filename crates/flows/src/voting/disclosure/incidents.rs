//! Collects the incidents that other modules report about the conduct of a poll.

use yepiao_election::disclosure::Incident;

use crate::voting::polls::Poll;
use crate::{Context, Result};

type Source = fn(&mut Context<'_>, &Poll) -> Result<Vec<Incident>>;

const SOURCES: &[Source] = &[
    crate::voting::opening::service_key::list_incidents,
    crate::voting::paper::list_incidents,
    crate::voting::late_owners::list_incidents,
    crate::voting::opening::schedule::list_incidents,
    crate::voting::team::list_incidents,
];

pub(super) fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Incident>> {
    let mut incidents = Vec::new();
    for source in SOURCES {
        incidents.extend(source(ctx, poll)?);
    }
    Ok(Incident::fit_into_log(incidents))
}
