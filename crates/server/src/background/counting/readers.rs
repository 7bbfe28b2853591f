//! Decides who may download a record, and logs downloads of records that are no longer public.

use actix_web::http::header;
use yepiao_flows::upkeep::retention::record::{self, Audience};
use yepiao_flows::voting::convening::polls;
use yepiao_flows::voting::results::counting;

use crate::prelude::*;

/// Returns who may currently download the record of a public poll.
pub async fn find_audience(call: &Call, poll: &PollId) -> Result<Audience, Problem> {
    let poll = poll.to_owned();
    call.query_anonymous_value(move |ctx| {
        let (poll, _) = polls::load_public(ctx, &poll)?;
        Ok(record::audience(ctx, &poll)?)
    })
    .await
}

/// Refuses a file that only the full record has, unless that is public.
pub async fn check_areas_are_public(call: &Call, poll: &PollId) -> Result<(), Problem> {
    let poll = poll.to_owned();
    call.query_anonymous_value(move |ctx| Ok(counting::check_areas_are_public(ctx, &poll)?)).await
}

/// Whether the request has a secret or an `Authorization` header.
pub fn has_credentials(call: &Call) -> bool {
    !call.secret().is_empty() || call.header(header::AUTHORIZATION.as_str()).is_some()
}

/// Checks that the caller may download this file of a record. Logs the download if the record is
/// not public. Returns whether the record is public.
pub async fn authorize_download(
    call: &Call,
    poll: &PollId,
    file: &'static str,
) -> Result<bool, Problem> {
    let audience = find_audience(call, poll).await?;
    let poll = poll.to_owned();
    let secret = call.secret();

    match audience {
        Audience::Public => return Ok(true),
        Audience::Nobody => return Err(call.problem(Refusal::Erased.into())),
        Audience::StaffAndOwners if !has_credentials(call) => {
            return Err(call.problem(Refusal::RecordNotPublic.into()));
        }
        Audience::StaffAndOwners if secret.is_empty() => {
            call.as_staff()
                .write_value(move |ctx, caller| {
                    Ok(record::authorize_staff(ctx, caller, &poll, file)?)
                })
                .await?;
        }
        Audience::StaffAndOwners => {
            call.write_anonymous_value(move |ctx| {
                Ok(record::authorize_owner(ctx, &secret, &poll, file)?)
            })
            .await?;
        }
    }
    Ok(false)
}
