//! Recording the hand-out of paper ballots by stairwell.

use yepiao_flows::voting::balloting::paper::hand_out_lists::{self, Addressee};
use yepiao_flows::voting::convening::documents;
use yepiao_server::prelude::*;

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "papers", {
        show_hand_outs: Access::poll(Permission::HandOverPapers),
        record_hand_out: Access::poll(Permission::HandOverPapers),
    });
}

#[query_params]
struct HandOutQuery {
    /// One of the response's `buildings`. Defaults to the first.
    building: Option<String>,
}

/// The progress of the hand-out in one building.
#[response]
struct HandOuts {
    /// All of the caller's buildings in which paper ballots were issued.
    buildings: Vec<String>,
    stairwells: Vec<HandOutStairwell>,
}

/// A stairwell in which paper ballots were issued.
#[response]
struct HandOutStairwell {
    building: String,
    /// Empty if the building has no stairwells.
    stair: String,
    flats: Vec<HandOutFlat>,
    lists: Vec<HandOutList>,
}

/// A voter who was issued a paper ballot.
#[response]
struct HandOutFlat {
    /// The voter's number on the roll.
    number: i64,
    /// The flat's number within the stairwell.
    room: String,
    /// Whether the hand-out is recorded.
    handed: bool,
}

/// A confirmed signature list.
#[response]
struct HandOutList {
    /// The number by which the delivery register cites the list.
    number: usize,
    /// The folder under `…/documents` for photos of the signed list.
    folder: String,
    /// The number of voters whose hand-out the list records.
    flats: usize,
    /// The name of the person who confirmed the list.
    by: String,
    at: Rfc3339,
    /// The number of photos in the folder.
    photos: usize,
}

impl HandOutList {
    fn new(list: &hand_out_lists::HandOutList, photos: usize) -> Self {
        Self {
            number: list.number,
            folder: list.folder(),
            flats: list.voters.len(),
            by: list.by.clone(),
            at: to_rfc3339(list.at),
            photos,
        }
    }
}

/// A stairwell whose paper ballots were handed out.
#[request]
struct NewHandOut {
    #[schema(max_length = 40)]
    building: String,
    /// Empty if the building has no stairwells.
    #[schema(max_length = 40)]
    stair: String,
    /// The numbers of the voters in this stairwell who did not receive their ballot.
    #[serde(default)]
    except: Vec<i64>,
}

fn group_by_stairwell(addressees: Vec<Addressee>, wanted: Option<&String>) -> HandOuts {
    let mut buildings: Vec<String> = Vec::new();
    let mut stairwells: Vec<HandOutStairwell> = Vec::new();

    for Addressee { voter, is_handed_out } in addressees {
        if !buildings.contains(&voter.building) {
            buildings.push(voter.building.clone());
        }
        if wanted.or(buildings.first()) != Some(&voter.building) {
            continue;
        }

        let flat = HandOutFlat { number: voter.number, room: voter.room, handed: is_handed_out };
        match stairwells.iter_mut().find(|stairwell| stairwell.stair == voter.stair) {
            Some(stairwell) => stairwell.flats.push(flat),
            None => stairwells.push(HandOutStairwell {
                building: voter.building,
                stair: voter.stair,
                flats: vec![flat],
                lists: Vec::new(),
            }),
        }
    }
    HandOuts { buildings, stairwells }
}

/// Show which of a building's paper ballots have been handed out.
///
/// Only tellers and canvassers of the poll may do this. Canvassers see only their own buildings.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/papers/hand-outs")]
#[responds(200, "The building's stairwells", HandOuts)]
fn show_hand_outs(call: StaffCall, query: QueryParams<HandOutQuery>) -> PendingAnswer {
    let HandOutQuery { building } = query.into_inner();
    call.query_with_poll(move |ctx, access, poll| {
        let addressees = hand_out_lists::list_addressees(ctx, access, &poll)?;
        let mut hand_outs = group_by_stairwell(addressees, building.as_ref());

        for list in hand_out_lists::list(ctx, &poll)? {
            let stairwell = hand_outs
                .stairwells
                .iter_mut()
                .find(|one| one.building == list.building && one.stair == list.stair);
            if let Some(stairwell) = stairwell {
                let photos = documents::list_all(ctx, &poll, &list.folder())?.len();
                stairwell.lists.push(HandOutList::new(&list, photos));
            }
        }
        reply::json(200, &hand_outs)
    })
}

/// Record that a stairwell's paper ballots were handed out.
///
/// Tellers and canvassers of the poll may do this, and can repeat it for the voters whom they left
/// out. Upload a photo of the signed list to the returned `folder`. Whoever records a hand-out
/// cannot receive those envelopes. A list that is added after voting ends goes into the filing, but
/// the result still discloses its ballots as unrecorded.
#[route(POST, "/api/v1/communities/{community}/polls/{poll}/papers/hand-outs")]
#[responds(201, "Recorded", HandOutList)]
fn record_hand_out(call: StaffCall, body: Body<NewHandOut>) -> PendingAnswer {
    call.write_with_lock(body.raw_bytes(), move |ctx, access, poll| {
        let NewHandOut { building, stair, except } = body.read()?;
        let list = hand_out_lists::record(ctx, access, &poll, &building, &stair, &except)?;
        reply::json(201, &HandOutList::new(&list, 0))
    })
}
