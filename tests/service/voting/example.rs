//! The example in `.github/CONTRIBUTING.md`.

use crate::prelude::*;

fn a_proposal_is_carried_if_every_owner_votes_for_it(server: &Server) {
    let mut open = Open::new(server, 3);
    let teller = open.poll.appoints("teller");
    open.vote_in_favour(&teller, 3);
    open.count_and_publish();

    let result = server.get(&open.path("result")).ok(200);
    assert_eq!(result["certified"]["items"][0]["readings"]["by_rule"]["verdict"], "carried");
}

stories!(a_proposal_is_carried_if_every_owner_votes_for_it);
