//! Queries a built-in provider for the status of messages, both for delivery reports and before
//! resending a notice. It also checks that the SMS signature is still registered with the carriers.

use yepiao_flows::owners::sending::{OutgoingMessage, SendOutcome, SendResult};
use yepiao_flows::owners::{sms_reports, sms_signature};
use yepiao_store as store;

use crate::outside::gateway::provider::ErrorClass;
use crate::prelude::*;
use crate::state::transaction;

/// Checks the signature's carrier registration, if a check is due.
pub(super) fn check_signature(service: &Service) -> Result<(), Error> {
    let provider = service
        .sms()
        .provider_gateway
        .as_deref()
        .filter(|provider| provider.reports_carrier_registration());
    let signature = provider.map(|_| service.sms().signature());
    let is_due =
        |conn: &mut store::Connection| sms_signature::is_check_due(conn, signature, service.now());
    if !service.pool().with_connection(|conn| store::read(conn, is_due))? {
        return Ok(());
    }

    let answer = provider.and_then(|provider| provider.list_carrier_faults(service.now()));
    transaction::write(service, |ctx| sms_signature::record(ctx, signature, answer.as_deref()))
}

/// Fetches the next report that is due. Returns whether there was anything to do.
pub(super) fn pull_next(service: &Service) -> Result<bool, Error> {
    let has_due = |conn: &mut store::Connection| {
        sms_reports::has_due(conn, service.now()).map_err(Error::from)
    };
    if !service.pool().with_connection(|conn| store::read(conn, has_due))? {
        return Ok(false);
    }

    // This also runs without a provider, so that phone numbers stored for an earlier provider are
    // still deleted on time.
    let query = transaction::write(service, sms_reports::claim_next)?;
    let Some((query, provider)) = query.zip(service.sms().provider_gateway.as_deref()) else {
        return Ok(true);
    };

    let sent = provider.list_sent(&query.phone, query.sent_at, service.now()).unwrap_or_default();
    let copies = sent.iter().filter(|sent| {
        sent.id == query.id.as_str()
            || (!sent.reference.is_empty() && sent.reference == query.reference)
    });
    let code = copies
        .clone()
        .find(|copy| copy.is_delivered == Some(false))
        .map_or("", |copy| copy.code.as_str());

    // A code may have been sent twice. It has failed only if every copy has.
    let results: Vec<Option<bool>> = copies.map(|copy| copy.is_delivered).collect();
    let is_delivered = results.contains(&Some(true));
    if is_delivered || !(results.is_empty() || results.contains(&None)) {
        transaction::write(service, |ctx| sms_reports::record(ctx, &query, is_delivered, code))?;
    }
    Ok(true)
}

/// Checks whether a notice was already sent when its last attempt got no response, because
/// providers do not deduplicate requests. Returns `None` if the message should be sent.
pub(super) fn look_up(
    service: &Service,
    message: &OutgoingMessage,
) -> Result<Option<SendResult>, Error> {
    let sms = service.sms();
    let sent_at = message.unsure_since.filter(|_| !message.urgent && !sms.is_codes_only());
    let Some((sent_at, provider)) = sent_at.zip(sms.provider_gateway.as_deref()) else {
        return Ok(None);
    };

    let sent = match provider.list_sent(&message.phone, sent_at, service.now()) {
        Ok(sent) => sent,
        Err(error) if matches!(error.class, ErrorClass::Temporary | ErrorClass::Unknown) => {
            let outcome = SendOutcome::Unreachable { pause: TimeDelta::ZERO };
            return Ok(Some(SendResult { outcome, code: error.code }));
        }
        // Retrying the lookup would not help, and a duplicate notice is better than none.
        Err(_) => return Ok(None),
    };

    let reference = match sent.iter().find(|sent| sent.id == message.id.as_str()) {
        Some(found) => Some(found.reference.clone()),
        // If the provider does not return our ids, assume that an unrecognised message to this
        // phone is the one we are looking for.
        None => {
            let without_id =
                sent.iter().filter(|sent| sent.id.is_empty() && !sent.reference.is_empty());
            let references: Vec<&str> = without_id.map(|sent| sent.reference.as_str()).collect();
            transaction::read(service, |ctx| sms_reports::find_unknown_reference(ctx, &references))?
        }
    };

    let found = reference.zip(sms.render(message));
    Ok(found.map(|(reference, (template, ..))| {
        SendOutcome::Submitted { template, reference: Some(reference), sent_at }.into()
    }))
}
