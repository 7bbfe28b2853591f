//! End-to-end tests from a messy roll file to a final result, with realistic problems on the way.

mod again;
mod annulments;
mod committee;
mod corrected_filing;
mod corrected_term;
mod lot;
mod quorum;
mod rulings;
mod struck;

use yepiao::election::record::RecordStage;

use crate::builders::erasure::assert_fully_erased;
use crate::builders::nominations::id_number;
use crate::builders::trustees::falsify_share;
use crate::builders::whole::community::{
    LANDLORD, MessyCommunity, OWNERS, Owner, UNSOLD, area, owner, weight,
};
use crate::builders::whole::papers::Desk;
use crate::builders::whole::results;
use crate::builders::whole::tie::{OTHERS_CHOICE, TIED, choice};
use crate::builders::whole::timeline::announce_election;
use crate::builders::whole::votes::Voting;
use crate::builders::{TRUSTEES, later, terms};
use crate::prelude::*;
use crate::support::pictures::PAPER;

/// Advances the clocks of both instances and signs the staff in again.
fn wait<'s>(voting: &mut Voting<'s>, desk: &mut Desk<'s>, beside: &Server, seconds: u32) {
    beside.wait(seconds);
    voting.open.poll.wait(voting.open.server, seconds);
    desk.sign_in_again(voting);
}

/// Has two of three trustees decrypt the tally. One of them first submits an invalid share.
fn decrypt_with_faulty_trustee(open: &mut Open<'_>) {
    let server = open.server;
    let what = open.to_decrypt(RecordStage::Closed);
    for trustee in [0, 2] {
        open.trustees[trustee].submit_signature(server, &what).ok(200);
    }
    open.count_comes_to("decrypting");

    let what = open.to_decrypt(RecordStage::Signed);
    let closing = what.closing.clone().unwrap();
    let share = open.trustees[2].compute_share(&what, &closing);
    let refused =
        open.trustees[2].gives(server, &falsify_share(&share)).problem(422, "field_invalid");
    assert!(refused["errors"][0]["detail"].as_str().unwrap().contains(TRUSTEES[2]), "{refused}");
    open.trustees[2].gives(server, &share).ok(200);
    assert_eq!(open.count()["stage"], "decrypting", "one is not enough");

    let share = open.trustees[0].compute_share(&what, &closing);
    open.trustees[0].gives(server, &share).ok(200);
    open.poll.comes_to("counted");
}

/// Asserts that the proposal passed and that the tie is reported but not broken.
fn assert_result(result: &Value, candidates: &[String], took_part: &[&Owner]) {
    let participation = &result["certified"]["participation"];
    assert_eq!(participation["entitled"], json!({ "people": 13, "area": area() }));
    assert_eq!(participation["took_part"], weight(took_part));
    assert_eq!(participation["paper"], weight(&[owner("赵六"), owner("孙七")]));

    let [committee, matter] = [0, 1].map(|at| &result["certified"]["items"][at]);
    let reading = &committee["readings"]["by_rule"];
    assert_eq!(reading["verdict"], "tied", "{reading}");
    let place = |name: &&str| candidates.iter().position(|known| known == name).unwrap();
    let mut tied = TIED.iter().map(place).collect::<Vec<_>>();
    tied.sort_unstable();
    assert_eq!(reading["ties"], json!([{ "candidates": tied, "seats": 1, "alternates": 1 }]));

    let mut elected: Vec<u64> =
        reading["elected"].as_array().unwrap().iter().map(|one| one.as_u64().unwrap()).collect();
    elected.sort_unstable();
    let mut others = OTHERS_CHOICE
        .elects
        .iter()
        .map(|name| u64::try_from(place(name)).unwrap())
        .collect::<Vec<_>>();
    others.sort_unstable();
    assert_eq!(elected, others);
    assert!(committee["sentences"].to_string().contains("得票相同"), "{committee}");

    let in_favour: Vec<&Owner> =
        took_part.iter().copied().filter(|voter| **voter != UNSOLD).collect();
    assert_eq!(matter["options"][0]["both"], weight(&in_favour), "{matter}");
    assert_eq!(matter["options"][1]["both"], weight(&[&UNSOLD]));
    assert_eq!(matter["readings"]["by_rule"]["verdict"], "carried");
}

/// Asserts that the public list has exactly the participants, whatever their voting method, and
/// that an owner of several flats can be found by any of them.
fn assert_participants(server: &Server, open: &Open<'_>, took_part: &[&Owner]) {
    let list = |rest: &str| server.get(&open.path(&format!("participants{rest}"))).ok(200);
    let all = list("?limit=200");
    let people: Vec<u64> = all["voters"]["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|voter| voter["area_centi_m2"].as_u64().unwrap())
        .collect();
    assert_eq!(
        (people.len(), people.iter().sum::<u64>()),
        (took_part.len(), took_part.iter().map(|voter| voter.area).sum()),
        "{all}"
    );

    for owner in OWNERS.iter().chain([&LANDLORD, &UNSOLD]) {
        let found = list(&format!("?room={}-1-{}", owner.building, owner.room));
        let found = found["voters"]["items"].as_array().unwrap().len();
        assert_eq!(found, usize::from(took_part.contains(&owner)), "{}", owner.name);
    }
    let last = list("?room=3-1-404");
    assert_eq!(last["voters"]["items"][0]["area_centi_m2"], LANDLORD.area, "{last}");
}

fn an_election_runs_from_a_messy_roll_file_to_a_final_result(server: &Server) {
    let community = MessyCommunity::new(server);
    let version = json!(community.version);
    let (poll, candidates) = announce_election(server, community, &[]);
    let plan = json!({ "extend_until": later(poll.waited, 41) });
    let open = Open::with_plan(server, poll, &plan);
    assert_eq!(open.voters.len(), 13);
    let beside = server.peer();
    beside.wait(open.poll.waited);
    let mut voting = Voting::new(open, candidates);
    let mut desk = Desk::new(&voting, 4);

    // The owner of sixteen flats is one voter with their combined area, as is the developer.
    assert_eq!(voting.slip(&LANDLORD)["area"], LANDLORD.area);
    assert_eq!(voting.slip(&UNSOLD)["area"], UNSOLD.area);

    // On the first day, one owner votes with a witness, one votes remotely through the second
    // instance, and the developer votes.
    let token = voting.token_by_witness(&desk.tellers[0], owner("张三"));
    voting.cast_and_verify(server, &token, owner("张三"), choice("张三"));
    let token = voting.token_by_sms_slip(&beside, &LANDLORD, &id_number(50));
    voting.cast_and_verify(&beside, &token, &LANDLORD, choice("吴兰"));
    let token = voting.token_by_witness(&desk.tellers[1], &UNSOLD);
    voting.cast_and_verify(&beside, &token, &UNSOLD, choice(""));
    // Each instance knows about ballots that the other accepted.
    let again = voting.open.cast(&token, &voting.ballot(&UNSOLD, choice(""), 2), None);
    again.problem(409, "voted_already");

    // Turnout is too low, so voting is extended. A second extension is refused.
    wait(&mut voting, &mut desk, &beside, 8 * DAY);
    let until = later(voting.open.poll.waited, 5);
    voting.extend_until(&until).ok(200);
    voting.extend_until(&later(voting.open.poll.waited, 6)).problem(409, "extended_before");
    wait(&mut voting, &mut desk, &beside, 3 * DAY);

    // After the original deadline, an owner replaces a lost slip and votes remotely.
    voting.replace_slip(owner("李四"));
    let token = voting.token_by_sms_code(&beside, owner("李四"));
    voting.cast_and_verify(server, &token, owner("李四"), choice("李四"));
    for (who, at) in [("王小明", server), ("欧阳春", &beside), ("钱八", server)] {
        let token = voting.token_by_witness(&desk.tellers[0], owner(who));
        voting.cast_and_verify(
            at,
            &token,
            owner(who),
            if who == "王小明" { choice(who) } else { OTHERS_CHOICE },
        );
    }

    // Two paper ballots are valid. A third stays sealed because its voter has already voted, and an
    // electronic ballot is rejected after a paper one.
    for who in ["赵六", "孙七"] {
        assert_eq!(desk.vote_on_paper(&voting, owner(who))["fate"], "valid");
    }
    let sealed = desk.vote_on_paper(&voting, owner("欧阳春"));
    assert_eq!(
        (&sealed["fate"], &sealed["because"]),
        (&json!("duplicate"), &json!("voted_electronically"))
    );
    let token = voting.token_by_witness(&desk.tellers[0], owner("孙七"));
    voting
        .open
        .cast_at(&beside, &token, &voting.ballot(owner("孙七"), OTHERS_CHOICE, 1), None)
        .problem(409, "voted_on_paper");

    // Voting closes while an owner is still encrypting their ballot.
    let ends: jiff::Timestamp = until.parse().unwrap();
    let left = ends.as_second() - server.now().as_second() - 60;
    wait(&mut voting, &mut desk, &beside, u32::try_from(left).unwrap());
    let late = owner("丁一");
    let token = voting.token_by_witness(&desk.tellers[0], late);
    let ballot = voting.ballot(late, OTHERS_CHOICE, 1);
    wait(&mut voting, &mut desk, &beside, 120);
    for instance in [server, &beside] {
        voting.open.cast_at(instance, &token, &ballot, None).problem(409, "voting_ended");
    }

    voting.open.poll.comes_to("closed");
    let pile = json!({ "unused": 1, "valid": 2, "void": 0, "duplicate": 1 });
    desk.count_and_seal(&voting, &pile, &[owner("赵六"), owner("孙七")], OTHERS_CHOICE);
    voting.open.count_comes_to("signing");

    decrypt_with_faulty_trustee(&mut voting.open);
    let took_part: Vec<&Owner> = ["张三", "李四", "王小明", "欧阳春", "赵六", "孙七", "钱八"]
        .map(owner)
        .into_iter()
        .chain([&LANDLORD, &UNSOLD])
        .collect();
    // This also verifies the record and both archives, with `yepiao verify` and `belenios-tool`.
    assert_result(&voting.open.verified_exact_result(), &voting.candidates, &took_part);
    assert_eq!(
        beside.get(&voting.open.path("record")).etag(),
        server.get(&voting.open.path("record")).etag()
    );

    // The result is published and becomes final without objections.
    voting.open.step("publish-result").ok(200);
    assert_participants(server, &voting.open, &took_part);

    let chair = &voting.open.poll.chair;
    let path = &voting.open.poll.path;
    let lacks_officers = || chair.get(&format!("{path}/road")).text.contains("officers_missing");
    assert!(lacks_officers());
    chair
        .request("POST", &format!("{path}/documents/members"))
        .raw("application/pdf", PAPER.as_bytes())
        .send()
        .ok(201);
    assert!(!lacks_officers());

    wait(&mut voting, &mut desk, &beside, 9 * DAY);
    voting.open.poll.comes_to("final");
    assert_eq!(voting.open.result()["state"], "final");
    voting.open.assert_latest_checkpoint_verifies("final");

    let steps = voting.open.server.get(&voting.open.path("steps?limit=200")).ok(200);
    for action in ["open", "extend", "close", "count", "publish_result", "make_final"] {
        let taken = steps["items"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|step| step["action"] == action)
            .count();
        assert_eq!(taken, 1, "{action}: {steps}");
    }
    drop(beside);

    // The committee exists, and the tied seat is not counted as a vacancy.
    let term = terms::current(&voting.open.poll.chair, &voting.open.poll.community);
    let mut sitting = terms::names(&term, "sitting");
    sitting.sort_by_key(|name| OTHERS_CHOICE.elects.iter().position(|known| known == name));
    assert_eq!((sitting.as_slice(), &term["seats"]), (OTHERS_CHOICE.elects, &json!(5)));
    assert_eq!(
        (&term["outlook"]["vacancies"], &term["outlook"]["tied_poll"]),
        (&json!(0), &json!(voting.open.poll.poll))
    );
    for member in term["members"].as_array().unwrap() {
        assert_eq!(member["unit"]["room"], owner(member["name"].as_str().unwrap()).room);
        let photo = member["photo"].as_str().map(|photo| server.get(photo).status);
        assert_eq!(photo, (member["name"] == "张三").then_some(200));
    }

    // The rules require a second vote between the tied candidates.
    let revote = again::run_tie_break_poll(server, &voting.open.poll, &version, &took_part);
    results::annul_and_reinstate(&voting.open, &revote);

    // The elected committee convenes future polls.
    let chair = server.sign_in(&voting.open.poll.chair.login, PASSWORD);
    assert_eq!(
        chair.get(&format!("{}/next", voting.open.poll.path)).ok(200)["convener"],
        "owners_committee"
    );
    let rules = format!("/api/v1/communities/{}/rules", voting.open.poll.community);
    chair.put(&rules, &chair.get(&rules).etag(), &json!({ "changes": [] })).ok(200);

    // This community now has every kind of data, so it is the best test of whether deleting a
    // rehearsal leaves anything behind.
    assert_fully_erased(server, &voting.open.poll.community);
}

stories!(an_election_runs_from_a_messy_roll_file_to_a_final_result);
