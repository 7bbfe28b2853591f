//! The list of participants (参加名单). It is available until the result is final.

use yepiao_flows::voting::balloting::casting::participants;
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::{RollVoter, VotersFilter, VotersQuery, Weights};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "counting", {
        list_participants: Public,
        download_extract: Public,
    });
}

/// Path parameters of a voter of a public poll.
#[path_params]
struct PublicVoterPath {
    /// The poll's id.
    poll: PollId,
    /// The voter's number on the roll.
    #[param(value_type = i64, minimum = 1)]
    number: String,
}

/// The participants, without their choices.
#[response(as = Participants)]
struct ParticipantsView {
    /// When the result was published.
    published_at: Rfc3339,
    /// The deadline for objections to the result. The list is removed once the result is final.
    until: Option<Rfc3339>,
    /// The number of participants and their total area in 0.01 m², as stated on the certificate.
    took_part: Weights,
    /// The participants, in the order of the roll.
    voters: Page<RollVoter>,
}

/// List the participants with address, area and masked name.
///
/// The list is available from the publication of the result until the result is final. After that,
/// the response is `410`. An owner who is listed but did not vote can object.
#[route(GET, "/api/v1/public/polls/{poll}/participants")]
#[operation_id = "list"]
#[responds(200, "A page", ParticipantsView, headers("ETag"))]
fn list_participants(
    call: Call,
    path: PathParams<PublicPollPath>,
    query: QueryParams<VotersQuery>,
) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let VotersFilter { limit, after_number: after, unit } = query.parse()?;
        let participants = participants::load_participation_list(ctx, &path.poll)?;
        let voters =
            participants.list.page(unit.as_ref(), after, usize::try_from(limit).unwrap_or(0));

        let view = ParticipantsView {
            published_at: to_rfc3339(participants.published_at),
            until: participants.public_until.map(to_rfc3339),
            took_part: participants.turnout.into(),
            voters: Page::new(voters, limit, |voter| [voter.number.to_string()], RollVoter::from),
        };

        Ok(reply::with_one_minute_cache(reply::without_indexing(reply::json(200, &view)?)))
    })
}

/// Download a voter's proof of participation (参加证明).
///
/// The proof is a signed note which states only that a ballot for this voter's flats was counted.
/// `yepiao verify --extract` checks it against the record. It is available for as long as the list
/// of participants is. Returns `404` for voters who did not take part.
#[route(GET, "/api/v1/public/polls/{poll}/voters/{number}/extract")]
#[responds(200, "A signed note", "text/plain")]
fn download_extract(call: Call, path: PathParams<PublicVoterPath>) -> PendingAnswer {
    call.query_anonymous(move |ctx| {
        let number = path.number.parse().ok().ok_or(Error::NotFound)?;
        let note = reply::raw(participants::load_public_extract(ctx, &path.poll, number)?);
        let note = reply::with_header(note, "Content-Type", "text/plain; charset=utf-8".into());
        Ok(reply::without_indexing(note))
    })
}
