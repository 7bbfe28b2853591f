//! The calls that move a poll out of its current state, as its timeline lists them.

#[rustfmt::skip]
mod templates;

use yepiao_assembly::course::CourseRefusal;
use yepiao_flows::Result;
use yepiao_flows::voting::balloting::opening::{self, trustees};
use yepiao_flows::voting::balloting::{check_offer, team};
use yepiao_flows::voting::convening::polls::Poll;
use yepiao_flows::voting::guidance::obligations::{CountProgress, UpcomingStep};
use yepiao_server::prelude::*;
use yepiao_store::voting::poll_step::StepAction;

/// A call that the poll needs.
#[response]
pub(super) struct NextCall {
    #[schema(example = "POST")]
    method: &'static str,
    /// The path, with the ids of the community and the poll filled in.
    path: String,
    by: CallMaker,
    /// What the call does, and what to send.
    words: BilingualText,
}

/// Who makes a call. Only the chair and other staff sign in.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum CallMaker {
    Chair,
    Staff,
    Owner,
    Trustee,
    Anyone,
}

/// The caller, method, path and description of a call. The path follows `/api/v1`, and `…` stands
/// for the poll's own path.
#[derive(Clone, Copy)]
struct Template(CallMaker, &'static str, &'static str, Text);

impl Template {
    fn fill(self, poll: &Poll) -> NextCall {
        let Self(by, method, path, words) = self;
        let path = format!("/api/v1{path}")
            .replace('…', "/communities/{community}/polls/{poll}")
            .replace("{community}", &poll.row.community_id)
            .replace("{poll}", &poll.row.id);
        NextCall { method, path, by, words: words.into() }
    }
}

pub(super) fn list_calls(
    ctx: &mut Context<'_>,
    poll: &Poll,
    next: Option<&UpcomingStep>,
    count: Option<&CountProgress>,
) -> Result<Vec<NextCall>> {
    let is_missing = |refusal| next.is_some_and(|next| next.missing.contains(&refusal));
    let mut calls: Vec<Template> = Vec::new();
    // Owners can register at any time, but it is quickest before the clock starts.
    let awaits_announcement = next.is_some_and(|next| next.action == StepAction::Announce);
    if awaits_announcement && check_offer::takes_photos_for(ctx, poll)? {
        calls.extend(templates::REGISTER);
    }

    match poll.phase() {
        Phase::Draft => {
            calls.extend(is_missing(Refusal::NoRoll).then_some(templates::IMPORT_ROWS));
            calls.extend([templates::READ_ETAG, templates::PUBLISH_ROLL]);
        }
        Phase::RollPublished if poll.election().is_some() => {
            calls.extend([templates::NOMINATE, templates::READ_ETAG, templates::OPEN_NOMINATION]);
        }
        Phase::Nominating => {
            if team::list(ctx, poll)?.is_empty() {
                calls.extend(templates::APPOINT_TEAM);
            }
            calls.push(templates::NOMINATE);
            calls.extend(templates::REVIEW);
            calls.extend([templates::READ_ETAG, templates::PUBLISH_CANDIDATES]);
        }
        // The key comes first, because the announcement starts the clock.
        Phase::RollPublished | Phase::CandidatesPublished => {
            calls.extend(list_key_calls(ctx, poll)?);
            calls.extend([templates::READ_ETAG, templates::ANNOUNCE]);
        }
        Phase::Announced if is_missing(Refusal::Course(CourseRefusal::TooLate)) => {
            calls.push(templates::READ_ETAG);
            calls.extend(templates::START_AGAIN);
        }
        Phase::Announced => {
            if opening::find_opening(ctx, &poll.row.id)?.is_none() {
                calls.extend(list_key_calls(ctx, poll)?);
                if is_missing(Refusal::PointsMissing) {
                    calls.extend(templates::IMPORT_CREDENTIALS);
                }
                calls.push(templates::PREPARE_OPENING);
            }
            let mut obstacles = next.into_iter().flat_map(|next| &next.obstacles);
            if poll.is_start_delayed(ctx.now) || obstacles.any(|one| one.can_be_set_aside) {
                calls.extend([templates::READ_ETAG, templates::OPEN]);
            }
            calls.push(templates::AWAIT_VOTING);
        }
        Phase::Open => {
            calls.extend(if poll.is_paper_only() {
                templates::VOTE_ON_PAPER
            } else {
                templates::VOTE_ONLINE
            });
            calls.push(templates::AWAIT_COUNT);
        }
        Phase::Closed => {
            if count.is_some_and(|count| count.papers_pending) {
                calls.extend(templates::COUNT_PAPERS);
            }
            calls.push(templates::AWAIT_COUNT);
            if !opening::service_key::is_held(ctx, &poll.row.id)? {
                calls.extend(templates::DECRYPT);
            }
        }
        Phase::Counted => calls.extend([templates::READ_ETAG, templates::PUBLISH_RESULT]),
        Phase::Published | Phase::Filed => calls.extend(templates::VERIFY),
        Phase::Final => {
            calls.extend(templates::VERIFY);
            calls.extend([templates::READ_ETAG, templates::FILE]);
        }
        Phase::Cancelled => {}
    }
    Ok(calls.into_iter().map(|call| call.fill(poll)).collect())
}

/// What remains of the key ceremony. A paper-only poll needs none unless it has trustees.
fn list_key_calls(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Template>> {
    let first = match trustees::load_ceremony_state(ctx, &poll.row.id)? {
        None if poll.is_paper_only() => return Ok(Vec::new()),
        Some(state) if state.ceremony.list.is_some() => return Ok(Vec::new()),
        None => Some(templates::APPOINT_TRUSTEES),
        Some(_) => {
            let is_teams_key = team::list(ctx, poll)?.iter().any(|member| member.row.is_trustee);
            is_teams_key.then_some(templates::CREATE_TRUSTEE_LINK)
        }
    };
    Ok(first.into_iter().chain(templates::MAKE_KEY).collect())
}
