//! The provinces and cities that a community can be in.

use yepiao_assembly::place::{self, BallotLaw, PhoneLaw};
use yepiao_assembly::unsupported_place::UnsupportedPlace;
use yepiao_server::prelude::*;

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "public", {
        list_places: Public,
    });
}

/// All places. The list is short, so it has no pages.
#[response]
struct Places {
    /// The places by id, so that each city follows its province.
    items: Vec<Place>,
}

/// A province, a city or the whole country, with what its law allows.
#[response]
struct Place {
    #[schema(example = "jilin-changchun")]
    id: &'static str,
    name: BilingualText,
    /// The id of a city's province.
    province: Option<&'static str>,
    /// The words that identify the place in an address.
    address: Vec<String>,
    /// Whether Yepiao can hold an official poll here.
    supported: bool,
    /// The value for the `rules` of a community here.
    rules: &'static str,
    /// The value for the `unsupported_place` of a community here, unless the place is supported.
    unsupported_place: Option<UnsupportedPlace>,
    /// The `unsupported_place` that communities here stored before the place was supported.
    #[schema(value_type = Option<String>)]
    formerly_unsupported_as: Option<UnsupportedPlace>,
    phone: PlacePhoneVotes,
    ballot: PlaceBallots,
    /// Anything else that can invalidate a poll, with its articles.
    unusual: Option<BilingualText>,
    /// Names the local texts that the rules follow, or says that none was read.
    sources: BilingualText,
    /// Whether polls here should set `paper_only`. The API never sets it for you.
    suggests_paper_only: bool,
    tellers: Option<PlaceTellers>,
    /// The share of the seats, in percent, for which the law recommends alternates.
    alternates_percent: Option<u8>,
    /// Whether the rule `non_response` must not be `follows_majority`.
    forbids_second_tally: bool,
}

/// Whether owners may vote by phone.
#[response]
struct PlacePhoneVotes {
    /// `platform` if the law prescribes the official platform, and `platform_reported` if only a
    /// secondary source says so.
    law: PhoneLaw,
    /// Whether Yepiao accepts votes by phone, with or without a warning.
    accepted: bool,
    /// An explanation for staff, with its articles and their dates.
    text: BilingualText,
}

/// Whether ballots may be secret.
#[response]
struct PlaceBallots {
    /// `signed` if the law asks for named (记名) or real-name (实名) votes.
    law: BallotLaw,
    /// An explanation for staff, with its articles and their dates.
    text: BilingualText,
}

/// How many owners must count the paper ballots.
#[response]
struct PlaceTellers {
    min: u8,
    max: Option<u8>,
}

impl From<&'static place::Place> for Place {
    fn from(place: &'static place::Place) -> Self {
        let supported = place.is_supported();
        let phone = PlacePhoneVotes {
            law: place.phone.value,
            accepted: place.takes_phone_votes(),
            text: place.explain(&place.phone).into(),
        };
        let ballot =
            PlaceBallots { law: place.ballot.value, text: place.explain(&place.ballot).into() };
        let tellers = place.tellers.as_ref().map(|rule| rule.value);

        Self {
            id: &place.id,
            name: place.name.clone().into(),
            province: place.province(),
            address: place.address.clone(),
            supported,
            rules: place.rules_id(),
            unsupported_place: place.unsupported_place.filter(|_| !supported),
            formerly_unsupported_as: place.unsupported_place.filter(|_| supported),
            phone,
            ballot,
            unusual: (!place.unusual.is_empty()).then(|| place.explain(&place.unusual).into()),
            sources: place.describe_texts().into(),
            suggests_paper_only: place.suggests_paper_only(),
            tellers: tellers.map(|tellers| PlaceTellers { min: tellers.min, max: tellers.max }),
            alternates_percent: place.alternates_percent.as_ref().map(|rule| rule.value),
            forbids_second_tally: place
                .forbids_second_tally
                .as_ref()
                .is_some_and(|rule| rule.value),
        }
    }
}

/// List the places that a community can be in.
///
/// Show `phone`, `ballot`, `unusual` and `sources` to whoever chooses the place. Some cities do not
/// accept phone votes or secret ballots, although the API does.
#[route(GET, "/api/v1/public/places")]
#[responds(200, "The places", Places)]
fn list_places(call: Call) -> PendingAnswer {
    call.query_anonymous(|_| {
        let places = Places { items: place::Place::list().map(Place::from).collect() };
        Ok(reply::with_one_minute_cache(reply::json(200, &places)?))
    })
}
