//! Collects the incidents that other modules report about the conduct of a poll.

use yepiao_election::disclosure::Incident;

use crate::voting::convening::polls::Poll;
use crate::{Context, Result};

type Source = fn(&mut Context<'_>, &Poll) -> Result<Vec<Incident>>;

const SOURCES: &[Source] = &[
    crate::voting::balloting::opening::service_key::list_incidents,
    crate::voting::balloting::paper::list_incidents,
    crate::voting::balloting::late_owners::list_incidents,
    crate::voting::balloting::opening::schedule::list_incidents,
    crate::voting::results::staffing::list_incidents,
];

pub(super) fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Incident>> {
    let mut incidents = Vec::new();
    for source in SOURCES {
        incidents.extend(source(ctx, poll)?);
    }
    Ok(Incident::fit_into_log(incidents))
}
