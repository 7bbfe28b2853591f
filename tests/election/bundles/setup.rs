//! Faults in the data that is fixed before voting.

use yepiao::crypto::hash::Digest;
use yepiao::election::log::leaf::Entry;
use yepiao::election::log::opening::Opening;
use yepiao::election::package::{
    Agenda, AgendaItem, Candidate, CommitteeItem, CommitteeVote, Scope,
};
use yepiao::election::record::files;
use yepiao::election::rules::BuiltIn;

use crate::bundles::scenario::Scenario;
use crate::bundles::world::{AREAS, Decryptors, END, Setup, World, list};

fn failed_checks(setup: Setup) -> Vec<String> {
    let world = World::with(setup);
    Scenario::honest(&world).build().failed_checks()
}

#[test]
fn rejects_changed_rule_set() {
    let world = World::new();
    let other = Scenario::honest(&world)
        .build()
        .with(files::RULES, |rules| *rules = BuiltIn::JilinChangchun.text().into());
    assert!(other.failed_checks().contains(&"rules".to_owned()));

    // Even an added comment is detected.
    let comment = Scenario::honest(&world)
        .build()
        .with(files::RULES, |rules| rules.extend_from_slice(b"# x\n"));
    assert_eq!(comment.failed_checks(), ["rules", "package", "certificate"]);

    let none = Scenario::honest(&world)
        .build()
        .with(files::RULES, |rules| *rules = b"schema = 2".to_vec());
    assert!(none.failed_checks().contains(&"rules".to_owned()));
}

#[test]
fn rejects_changed_roll() {
    let world = World::new();
    let bundle = || Scenario::honest(&world).build();
    let renamed = bundle().with(files::ROLL, |roll| {
        *roll = String::from_utf8(roll.clone()).unwrap().replacen("王**", "李**", 1).into_bytes();
    });
    assert_eq!(renamed.failed_checks(), ["roll"]);

    // Even a trailing newline is detected.
    assert_eq!(
        bundle().with(files::ROLL, |roll| roll.push(b'\n')).failed_checks(),
        ["roll", "outcome", "certificate"]
    );
}

#[test]
fn rejects_roll_with_inconsistent_totals() {
    // The opening matches this roll, so only its totals reveal the fault.
    let more = Setup { roll: |roll| roll.voters[0].area += 1, ..Setup::default() };
    assert_eq!(failed_checks(more), ["roll"]);

    let both = |roll: &mut yepiao::election::roll::MaskedRoll| {
        roll.voters[0].area += 100;
        roll.voters[0].units[0].area += 100;
        roll.totals.without_parking.area += 100;
        roll.totals.with_parking.area += 100;
    };
    // The roll is consistent, but the credential list gives the voter a smaller area.
    assert_eq!(
        failed_checks(Setup { roll: both, ..Setup::default() }),
        ["roll", "outcome", "certificate"]
    );

    let missing = |roll: &mut yepiao::election::roll::MaskedRoll| {
        let gone = roll.voters.pop().unwrap();
        roll.totals.without_parking.people -= 1;
        roll.totals.without_parking.area -= gone.area;
    };
    assert_eq!(
        failed_checks(Setup { roll: missing, ..Setup::default() }),
        ["roll", "outcome", "certificate"]
    );
}

#[test]
fn rejects_changed_announcement() {
    let world = World::new();
    let text = Scenario::honest(&world).build().with(files::PACKAGE, |package| {
        *package = String::from_utf8(package.clone())
            .unwrap()
            .replacen("合同全文", "另一合同", 1)
            .into_bytes();
    });
    assert_eq!(text.failed_checks(), ["package"]);

    // The ballot's question differs from the announcement.
    let other_question = Setup {
        election: |election| election.questions[0].question = "是否同意解聘".into(),
        ..Setup::default()
    };
    assert_eq!(failed_checks(other_question), ["package"]);

    let roll =
        Setup { package: |package| package.roll = Digest::of(b"another roll"), ..Setup::default() };
    assert_eq!(failed_checks(roll), ["package"]);
}

#[test]
fn rejects_an_opening_document_that_is_invalid_or_not_bound_to_the_election() {
    let unnamed =
        Setup { election: |election| election.credential_authority = None, ..Setup::default() };
    assert_eq!(failed_checks(unnamed), ["opening"]);

    let same_key = Setup {
        opening: |opening| opening.cosigners[0].key = opening.keys.log,
        ..Setup::default()
    };
    assert_eq!(failed_checks(same_key), ["opening"]);

    let origin = Setup {
        opening: |opening| opening.origin = "vote.example.cn/other".into(),
        ..Setup::default()
    };
    assert!(failed_checks(origin).contains(&"opening".to_owned()));
}

#[test]
fn rejects_changed_opening_document() {
    let world = World::new();
    let bundle = Scenario::honest(&world).build().with(files::OPENING, |opening| {
        *opening = String::from_utf8(opening.clone())
            .unwrap()
            .replacen("authority", "service", 1)
            .into_bytes();
    });
    assert_eq!(bundle.failed_checks(), ["opening", "log"]);
}

#[test]
fn rejects_weights_that_differ_from_the_opening_document() {
    let world = World::new();
    // Double one voter's weight and reduce another's, so that the sum is unchanged.
    let mut areas = AREAS;
    areas[4] -= AREAS[0];
    areas[0] *= 2;
    let scenario = Scenario {
        area_list: list(&world.voters, |voter| areas[voter]),
        ..Scenario::honest(&world)
    };
    assert_eq!(scenario.build().failed_checks(), ["roll", "opening"]);
}

#[test]
fn rejects_swapped_voter_weights() {
    let world = World::new();
    let mut areas = AREAS;
    areas.swap(0, 4);
    let scenario = Scenario {
        area_list: list(&world.voters, |voter| areas[voter]),
        ..Scenario::honest(&world)
    };
    // The same weights still occur, so only the digest in the opening reveals the swap.
    assert!(scenario.build().failed_checks().contains(&"opening".to_owned()));
}

#[test]
fn rejects_threshold_that_two_disjoint_groups_can_reach() {
    let setup = Setup { decryptors: Decryptors::OneOfThree, ..Setup::default() };
    assert_eq!(failed_checks(setup), ["threshold", "closing"]);
}

/// A trustee with a copied key could reuse the original trustee's signature, and could not produce
/// a strong proof.
#[test]
fn rejects_duplicate_trustee_key() {
    assert_eq!(
        failed_checks(Setup { decryptors: Decryptors::Copied, ..Setup::default() }),
        ["threshold"]
    );
}

/// Every majority also counts people, so a voter without a flat would be a fabricated vote.
#[test]
fn rejects_voters_without_a_flat_of_their_own() {
    let empty = |roll: &mut yepiao::election::roll::MaskedRoll| roll.voters[0].units.clear();
    assert!(failed_checks(Setup { roll: empty, ..Setup::default() }).contains(&"roll".to_owned()));

    // Two voters claim the same flat, but the areas still add up.
    let twice = |roll: &mut yepiao::election::roll::MaskedRoll| {
        let address = roll.voters[0].units[0].address.clone();
        roll.voters[1].units[0].address = address;
    };
    assert_eq!(failed_checks(Setup { roll: twice, ..Setup::default() }), ["roll"]);

    // The roll excludes a flat that the rules say must count.
    let left_out = |roll: &mut yepiao::election::roll::MaskedRoll| {
        let mut unit = roll.voters[0].units[0].clone();
        unit.counts = false;
        unit.address.room = "9999".into();
        roll.voters[0].units.push(unit);
    };
    assert!(
        failed_checks(Setup { roll: left_out, ..Setup::default() }).contains(&"roll".to_owned())
    );
}

const DAY: u64 = 86_400_000;

/// Sets up an election with one candidate. Voters answer for, against or abstain, so the ballot has
/// the same shape as the default proposal's.
fn elect(package: &mut Agenda, scope: Scope, seats: u16) {
    let candidate = Candidate {
        name: "王小明".into(),
        building: "1 栋".into(),
        age_band: "50-59".into(),
        political_status: None,
        occupation: None,
        resume: "住户".into(),
        plans: "公开账目".into(),
        photo: None,
    };
    package.items = vec![AgendaItem::Committee(CommitteeItem {
        title: "选举业主委员会".into(),
        text: String::new(),
        scope,
        seats,
        alternates: 0,
        vote: CommitteeVote::Each,
        candidates: vec![candidate],
    })];
}

const EACH: (&str, &str) = ("value = \"up_to_seats\"", "value = \"each\"");

#[test]
fn rejects_extension_that_the_rules_do_not_allow() {
    let election: fn(&mut Agenda) = |package| elect(package, Scope::Vacancies, 1);
    let longest: fn(&mut Opening) = |opening| opening.closing.extend_until = Some(END + 15 * DAY);
    let longer: fn(&mut Opening) =
        |opening| opening.closing.extend_until = Some(END + 15 * DAY + 1);
    let valid: [&str; 0] = [];

    assert_eq!(failed_checks(Setup { opening: longest, ..Setup::default() }), valid);
    assert_eq!(failed_checks(Setup { opening: longer, ..Setup::default() }), ["opening"]);

    let none = || vec![("max_days = 15", "max_days = 0")];
    assert_eq!(failed_checks(Setup { rules: none(), ..Setup::default() }), valid);
    assert_eq!(
        failed_checks(Setup { rules: none(), opening: longest, ..Setup::default() }),
        ["opening"]
    );

    // These rules allow extending a vote on a proposal, but not an election.
    let rules =
        || vec![EACH, ("max_days = 15, elections = true", "max_days = 15, elections = false")];
    assert_eq!(
        failed_checks(Setup { rules: rules(), opening: longest, ..Setup::default() }),
        valid
    );
    assert_eq!(
        failed_checks(Setup { rules: rules(), package: election, ..Setup::default() }),
        valid
    );
    assert_eq!(
        failed_checks(Setup {
            rules: rules(),
            package: election,
            opening: longest,
            ..Setup::default()
        }),
        ["opening"]
    );
}

/// The rules only allow a small committee up to a certain number of households. This community has
/// eight.
#[test]
fn rejects_small_committee_for_a_large_community() {
    let plain = "small_households = 0, small_seats = 0";
    let package: fn(&mut Agenda) = |package| elect(package, Scope::Whole, 3);
    for (small, expected) in [
        ("small_households = 8, small_seats = 3", &[][..]),
        ("small_households = 7, small_seats = 3", &["package"]),
        // Without a small-community rule, three seats are never allowed.
        (plain, &["package"]),
    ] {
        assert_eq!(
            failed_checks(Setup { rules: vec![EACH, (plain, small)], package, ..Setup::default() }),
            expected,
            "{small}"
        );
    }
}

#[test]
fn rejects_electronic_ballots_where_the_official_platform_is_required() {
    let rules = vec![("value = \"electronic_and_paper\"", "value = \"official_only\"")];
    let world = World::with(Setup { rules, ..Setup::default() });
    let failed_checks = Scenario::honest(&world).build().failed_checks();
    assert!(failed_checks.contains(&"log".to_owned()), "{failed_checks:?}");

    // A paper-only poll is still allowed.
    let mut paper =
        Scenario { counted: [vec![], vec![]], cast: vec![], ..Scenario::honest(&world) };
    paper.entries.retain(|(_, entry)| !matches!(entry, Entry::Ballot { .. } | Entry::Void { .. }));
    paper.lines = paper.annex();
    assert_eq!(paper.build().failed_checks(), Vec::<String>::new());
}
