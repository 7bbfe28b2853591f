//! The register of deliveries (送达登记表): for each voter how the slip arrived and who took it, or what was tried.

use super::super::access::CommunityAccess;
use super::super::audit::{self, Action};
use super::super::opening::deliveries::Filter;
use super::super::polls::Poll;
use super::super::{Context, Error};
use super::Door;
use super::photos::{self, PhotoRule};
use super::unreachable::NoticeIndex;
use super::visits::Recipient;
use crate::store::Millis;

/// A voter's line.
pub(crate) struct Line {
    /// The door with its visits.
    pub(crate) door: Door,
    /// Who took the slip, as far as that was noted.
    pub(crate) recipient: Recipient,
    /// Whether the delivery lacks a photo that the rule wants.
    pub(crate) lacks_photo: bool,
    /// Since when a public notice has named the flat.
    pub(crate) notice_since: Option<Millis>,
}

/// Reads the register. The look is logged, because it shows names and signatures.
pub(crate) fn read(
    work: &mut Context<'_>,
    within: &CommunityAccess,
    poll: &Poll,
    filter: Filter<'_>,
) -> Result<Vec<Line>, Error> {
    let doors = super::list(work, within, poll, filter)?;
    let (notices, rule) = (NoticeIndex::read(work, poll)?, photos::read_rule(work, poll)?);
    audit::note_within(work, within, Action::LookedAtDeliveries, &poll.row.id, &[("voters", doors.len().into())])?;
    let line = |door: Door| -> Result<Line, Error> {
        let delivery = door.summary.delivery().map(|record| &record.row.id);
        let visit = delivery.and_then(|id| door.visits.iter().find(|visit| visit.row.delivery_id.as_ref() == Some(id)));
        let recipient = visit.map(|visit| Recipient::open(work, &visit.row)).transpose()?.unwrap_or_default();
        let wanted = rule == PhotoRule::Always || rule == PhotoRule::Unsigned && !recipient.has_signed();
        let lacks_photo = delivery.is_some() && wanted && visit.is_none_or(|visit| !visit.row.has_photo);
        Ok(Line { notice_since: notices.served_since(&door), door, recipient, lacks_photo })
    };
    doors.into_iter().map(line).collect()
}
