//! Tells voters by SMS what happened to their vote.
//!
//! A message goes to the phone number on the frozen voter list, because nobody can change that
//! number. If the list has no number that can receive SMS, it goes to the best number currently
//! known. Voters without any number get no message. If all known numbers are unusable, the message
//! is stored as failed, so that staff see it. A missing or unusable number does not stop other
//! messages or undo the event that the message reports.

use yepiao_assembly::message::kind::Kind;
use yepiao_store::voting::voter::Voter;

use crate::base::prelude::*;
use crate::owners::messages::{self, NewMessage};
use crate::owners::rolls::{self, SmsNumber};
use crate::voting::balloting::casting::holders;
use crate::voting::balloting::opening;

/// Where messages for a voter go.
enum Destination {
    /// Messages go to this phone number.
    Number(Zeroizing<String>),
    /// The known numbers cannot receive SMS, or cannot be read.
    Unusable,
    /// No phone number is known.
    Unknown,
}

/// Sends a message of this kind to each of these voters.
pub(crate) fn notify_voters(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    voters: &[&Voter],
    kind: Kind,
) -> Result<()> {
    let destinations = find_destinations(ctx, community, voters)?;
    queue_messages(ctx, community, destinations.iter(), |phone| {
        NewMessage::without_values(kind, phone)
    })
}

/// Reminds each of these voters that voting ends at `ends`. Those who share a phone get one
/// reminder together.
pub(super) fn remind_voters(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    voters: &[&Voter],
    ends: Option<Timestamp>,
) -> Result<()> {
    let destinations = find_destinations(ctx, community, voters)?;
    let mut seen_numbers = HashSet::new();
    let distinct = destinations.iter().filter(|&destination| match destination {
        Destination::Number(number) => seen_numbers.insert(number.as_str()),
        Destination::Unusable | Destination::Unknown => true,
    });
    queue_messages(ctx, community, distinct, |phone| NewMessage::reminder(phone, ends))
}

/// Whether the voter has a known phone number that can receive SMS.
pub(super) fn can_receive_sms(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    voter: &Voter,
) -> Result<bool> {
    Ok(matches!(find_destinations(ctx, community, &[voter])?.as_slice(), [Destination::Number(_)]))
}

fn queue_messages<'d>(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    destinations: impl Iterator<Item = &'d Destination>,
    build_message: impl Fn(Option<&str>) -> NewMessage<'_>,
) -> Result<()> {
    let new_messages = destinations.filter_map(|destination| match destination {
        Destination::Number(number) => Some(build_message(Some(number.as_str()))),
        Destination::Unusable => Some(build_message(None)),
        Destination::Unknown => None,
    });
    messages::queue_all(ctx, community, &new_messages.collect::<Vec<_>>())?;
    Ok(())
}

fn find_destinations(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    voters: &[&Voter],
) -> Result<Vec<Destination>> {
    let mut destinations = Vec::with_capacity(voters.len());
    // Collects the index and the right holders of each voter whose number on the frozen list is
    // missing or cannot get SMS.
    let mut voters_without_number = Vec::new();
    for (index, voter) in voters.iter().enumerate() {
        destinations.push(match opening::voters::phone(ctx, voter) {
            Ok(Some(number)) => Destination::Number(number),
            Ok(None) => {
                voters_without_number.push((index, holders::parse_holder_keys(voter)?));
                if voter.phone.is_some() { Destination::Unusable } else { Destination::Unknown }
            }
            // If the number cannot be read, do not fall back to another number.
            Err(error) => {
                log_unreadable_number(&error);
                Destination::Unusable
            }
        });
    }
    if voters_without_number.is_empty() {
        return Ok(destinations);
    }

    let holders: Vec<OwnerId> =
        voters_without_number.iter().flat_map(|(_, holders)| holders.iter().cloned()).collect();
    let phones_by_holder = rolls::load_sms_numbers(ctx, community, &holders)?;
    let errors = phones_by_holder.values().filter_map(|number| number.as_ref().err());
    errors.for_each(log_unreadable_number);

    for (index, holders) in voters_without_number {
        let numbers: Vec<&SmsNumber> =
            holders.iter().filter_map(|holder| phones_by_holder.get(holder)).collect();
        let usable_number =
            numbers.iter().find_map(|number| number.as_ref().ok().and_then(Option::as_ref));
        if let Some(destination) = destinations.get_mut(index) {
            match usable_number {
                Some(number) => *destination = Destination::Number(number.clone()),
                None if !numbers.is_empty() => *destination = Destination::Unusable,
                None => {}
            }
        }
    }

    Ok(destinations)
}

fn log_unreadable_number(error: &InternalError) {
    tracing::error!(%error, "a voter's phone number cannot be read");
}
