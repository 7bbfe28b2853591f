//! Tampering with the tally, the decryptions and the result.

use crate::tampered::tape::Event;
use crate::tampered::world::{Kind, World};
use crate::tampered::{Case, Tamper, refused, run_cases};
use yepiao::crypto::decryption;
use yepiao::crypto::elgamal::{Ciphertext, EncodedCiphertext};
use yepiao::crypto::group::{Point, Scalar};
use yepiao::crypto::hash::{Digest, Transcript};
use yepiao::crypto::proof::Proof;
use yepiao::election::audit::Check;
use yepiao::election::json::to_canonical;
use yepiao::election::tally::{PartialDecryption, make_share};

fn event_case(
    name: &'static str,
    kind: Kind,
    change: fn(&mut World, &mut Vec<Event>),
    check: Check,
    expected_message: &'static str,
) -> Case {
    refused(name, kind, Tamper::Events(change), check, expected_message)
}

fn replace(text: &mut Vec<u8>, from: &str, to: &str) {
    let before = String::from_utf8(text.clone()).unwrap();
    assert!(before.contains(from), "{from} in {before}");
    *text = before.replacen(from, to, 1).into_bytes();
}

fn tally(e: &[Event]) -> Vec<Vec<Ciphertext>> {
    let encoded: Vec<Vec<EncodedCiphertext>> = serde_json::from_slice(&e[6].data[0]).unwrap();
    encoded.iter().map(|row| row.iter().map(|c| c.decode().unwrap()).collect()).collect()
}

/// Changes the tally and its digest, leaving later events unchanged.
fn edit_tally(e: &mut [Event], change: impl FnOnce(&mut Vec<Vec<Ciphertext>>)) {
    let mut sums = tally(e);
    change(&mut sums);
    let rows: Vec<Vec<EncodedCiphertext>> =
        sums.iter().map(|row| row.iter().map(Ciphertext::encode).collect()).collect();
    replace_tally(e, to_canonical(&rows).unwrap());
}

fn replace_tally(e: &mut [Event], body: Vec<u8>) {
    let old = Digest::of(&e[6].data[0]).to_string();
    let new = Digest::of(&body).to_string();
    e[6].data[0] = body;
    replace(&mut e[6].data[1], &old, &new);
}

/// Changes the share in the event at `at` and its digest.
fn share(e: &mut [Event], at: usize, change: impl FnOnce(&mut PartialDecryption)) {
    let mut share: PartialDecryption = serde_json::from_slice(&e[at].data[0]).unwrap();
    change(&mut share);
    replace_share(e, at, to_canonical(&share).unwrap());
}

fn replace_share(e: &mut [Event], at: usize, body: Vec<u8>) {
    let old = Digest::of(&e[at].data[0]).to_string();
    let new = Digest::of(&body).to_string();
    e[at].data[0] = body;
    replace(&mut e[at].data[1], &old, &new);
}

fn change_owner(e: &mut [Event], at: usize, from: &str, to: &str) {
    replace(&mut e[at].data[1], &format!("\"owner\":{from},"), &format!("\"owner\":{to},"));
}

fn set_result(e: &mut [Event], to: &str) {
    e.last_mut().unwrap().data[0] = to.as_bytes().to_vec();
}

#[test]
fn rejects_incorrect_encrypted_totals() {
    use Check::{BallotCopies, EncryptedTally, TallySize};
    use Kind::{Heavy, Mixed, Plain};
    const ADD_VOTES: fn(&mut Vec<Vec<Ciphertext>>) = |sums| {
        let more = Point::generator().times(&Scalar::from(5000));
        sums[1][0].beta = sums[1][0].beta + more;
    };
    let more = |w: &mut World, e: &mut Vec<Event>| *e = w.finish_with(ADD_VOTES);
    run_cases(&[
        refused(
            "t_gift_retallied",
            Mixed,
            Tamper::Events(more),
            EncryptedTally,
            "event 6: encrypted tally: [1][0]",
        ),
        event_case(
            "t_gift_rechained",
            Mixed,
            |_, e| edit_tally(e, ADD_VOTES),
            EncryptedTally,
            "event 6: encrypted tally: [1][0]",
        ),
        event_case(
            "t_gift_leaves_the_result_wrong",
            Mixed,
            |_, e| edit_tally(e, ADD_VOTES),
            Check::Result,
            "result[1][0]",
        ),
        event_case(
            "t_answers_swapped",
            Plain,
            |_, e| edit_tally(e, |s| s[0].swap(0, 2)),
            EncryptedTally,
            "event 6: encrypted tally: [0][0]",
        ),
        event_case(
            "t_questions_swapped",
            Plain,
            |_, e| edit_tally(e, |s| s.swap(0, 1)),
            EncryptedTally,
            "encrypted tally: [0][0]",
        ),
        event_case(
            "t_row_missing",
            Plain,
            |_, e| edit_tally(e, |s| drop(s.pop())),
            EncryptedTally,
            "expected one ciphertext",
        ),
        event_case(
            "t_cell_extra",
            Plain,
            |_, e| edit_tally(e, |s| s[0].push(Ciphertext::zero())),
            EncryptedTally,
            "expected one ciphertext",
        ),
        event_case(
            "t_all_zero",
            Plain,
            |_, e| edit_tally(e, |s| s.iter_mut().flatten().for_each(|c| *c = Ciphertext::zero())),
            EncryptedTally,
            "encrypted tally: [0][0]",
        ),
        event_case(
            "t_space",
            Plain,
            |_, e| {
                let mut body = e[6].data[0].clone();
                body.push(b' ');
                replace_tally(e, body);
            },
            EncryptedTally,
            "event 6: encrypted tally: not canonical",
        ),
        event_case(
            "t_deep",
            Plain,
            |_, e| replace_tally(e, "[".repeat(10_000).into_bytes()),
            EncryptedTally,
            "event 6: encrypted tally",
        ),
        event_case(
            "t_num_tallied",
            Plain,
            |_, e| replace(&mut e[6].data[1], "num_tallied\":3", "num_tallied\":4"),
            TallySize,
            "event 6: num_tallied: the archive states 4, but the recount gives 3",
        ),
        event_case(
            "t_total_weight",
            Plain,
            |_, e| replace(&mut e[6].data[1], "21924", "21925"),
            TallySize,
            "event 6: total_weight: the archive states 21925, but the recount gives 21924",
        ),
        event_case(
            "t_total_weight_as_text",
            Plain,
            |_, e| replace(&mut e[6].data[1], "21924", "\"21924\""),
            Check::Digests,
            "event 6: its sized",
        )
        .blocks_other_checks(),
        event_case(
            "t_large_weight_as_number",
            Heavy,
            |_, e| replace(&mut e[6].data[1], "\"1073751698\"", "1073751698"),
            Check::Digests,
            "event 6: its sized",
        )
        .blocks_other_checks(),
        event_case(
            "b_dropped_rechained",
            Plain,
            |_, e| drop(e.remove(2)),
            EncryptedTally,
            "event 5: encrypted tally: [0][1]",
        ),
        event_case(
            "b_re_vote_dropped_rechained",
            Plain,
            |_, e| drop(e.remove(4)),
            EncryptedTally,
            "event 5: encrypted tally: [0][0]",
        ),
        event_case(
            "b_re_vote_before_the_first_rechained",
            Plain,
            |_, e| e.swap(1, 4),
            EncryptedTally,
            "event 6: encrypted tally: [0][0]",
        ),
        event_case(
            "b_re_vote_replaced_by_the_first_rechained",
            Plain,
            |_, e| e[4] = e[1].clone(),
            BallotCopies,
            "event 4: ballot: duplicate of event 1",
        ),
    ]);
}

#[test]
fn rejects_incorrect_partial_decryptions() {
    use Check::{Quorum, Shares};
    use Kind::{Blank, Joint, Mixed, Plain};
    run_cases(&[
        event_case(
            "d_owners_swapped",
            Blank,
            |_, e| {
                change_owner(e, 7, "1", "9");
                change_owner(e, 8, "2", "1");
                change_owner(e, 7, "9", "2");
            },
            Shares,
            "event 7: partial decryption of trustee 2",
        ),
        event_case(
            "d_of_another_trustee",
            Blank,
            |w, e| {
                w.keys[1] = w.keys[0];
                let sums = tally(e);
                e[8] = w.share_event(2, &sums);
            },
            Shares,
            "event 8: partial decryption of trustee 2: decryption_proofs[0][0]",
        ),
        event_case(
            "d_for_another_election",
            Blank,
            |w, e| {
                let other =
                    to_canonical(&make_share("other", &w.keys[1], &tally(e), &mut w.rng)).unwrap();
                replace_share(e, 8, other);
            },
            Shares,
            "event 8: partial decryption of trustee 2",
        ),
        event_case(
            "d_of_the_other_archive",
            Blank,
            |w, e| {
                // Give every voter a weight of 1, as in the count by people.
                let all: Vec<String> = w.voters.iter().map(|v| v.point.to_string()).collect();
                w.credentials = to_canonical(&all).unwrap();
                e[8] = w.finish()[8].clone();
            },
            Shares,
            "event 8: partial decryption of trustee 2",
        ),
        event_case(
            "d_factor_identity",
            Plain,
            |_, e| share(e, 7, |s| s.decryption_factors[1][2] = Point::identity().encode()),
            Shares,
            "event 7: partial decryption of trustee 1: decryption_proofs[1][2]",
        ),
        event_case(
            "d_factor_moved_by_5000",
            Mixed,
            |_, e| {
                share(e, 8, |s| {
                    let f = s.decryption_factors[1][0].decode().unwrap();
                    s.decryption_factors[1][0] =
                        (f + Point::generator().times(&Scalar::from(5000))).encode();
                })
            },
            Shares,
            "event 8: partial decryption of trustee 2: decryption_proofs[1][0]",
        ),
        event_case(
            "d_proof_changed",
            Plain,
            |_, e| share(e, 7, |s| s.decryption_proofs[0][1].response = Scalar::ONE),
            Shares,
            "decryption_proofs[0][1]",
        ),
        event_case(
            "d_proofs_swapped",
            Plain,
            |_, e| share(e, 7, |s| s.decryption_proofs[0].swap(0, 1)),
            Shares,
            "decryption_proofs[0][0]",
        ),
        event_case(
            "d_factors_and_proofs_swapped",
            Plain,
            |_, e| {
                share(e, 7, |s| {
                    s.decryption_factors[0].swap(0, 1);
                    s.decryption_proofs[0].swap(0, 1);
                })
            },
            Shares,
            "decryption_proofs[0][0]",
        ),
        event_case(
            "d_row_missing",
            Plain,
            |_, e| share(e, 7, |s| drop(s.decryption_factors.pop())),
            Shares,
            "trustee 1: expected one factor",
        ),
        event_case(
            "d_row_extra",
            Plain,
            |_, e| share(e, 7, |s| s.decryption_proofs.push(Vec::new())),
            Shares,
            "trustee 1: expected one factor",
        ),
        event_case(
            "d_cell_missing",
            Plain,
            |_, e| share(e, 7, |s| s.decryption_proofs[0].truncate(1)),
            Shares,
            "trustee 1: expected one factor",
        ),
        event_case(
            "d_factor_order_2",
            Plain,
            |_, e| {
                let s: PartialDecryption = serde_json::from_slice(&e[7].data[0]).unwrap();
                let mut body = e[7].data[0].clone();
                replace(
                    &mut body,
                    &s.decryption_factors[0][0].to_string(),
                    &format!("7{}ec", "f".repeat(61)),
                );
                replace_share(e, 7, body);
            },
            Shares,
            "decryption_factors[0][0]: not in the subgroup",
        ),
        event_case(
            "d_challenge_above_q",
            Plain,
            |_, e| {
                let mut body = e[7].data[0].clone();
                replace(
                    &mut body,
                    "\"challenge\":\"",
                    "\"challenge\":\"9999999999999999999999999999999999999999999999999999999999999999999999999999\",\"a\":\"",
                );
                replace_share(e, 7, body);
            },
            Shares,
            "event 7: partial decryption: decryption_proofs[0][0]",
        ),
        event_case(
            "d_deep",
            Plain,
            |_, e| replace_share(e, 7, "[".repeat(10_000).into_bytes()),
            Shares,
            "event 7: partial decryption:",
        ),
        event_case(
            "d_owner_0",
            Plain,
            |_, e| change_owner(e, 7, "1", "0"),
            Shares,
            "there is no trustee 0",
        )
        .blocks_other_checks(),
        event_case(
            "d_owner_2_to_32",
            Plain,
            |_, e| change_owner(e, 7, "1", "4294967296"),
            Check::Digests,
            "event 7: its owned",
        )
        .blocks_other_checks(),
        event_case(
            "d_owner_minus_1",
            Plain,
            |_, e| change_owner(e, 7, "1", "-1"),
            Check::Digests,
            "event 7: its owned",
        )
        .blocks_other_checks(),
        event_case(
            "d_of_nobody",
            Joint,
            |_, e| change_owner(e, 8, "3", "4"),
            Shares,
            "event 8: partial decryption: there is no trustee 4",
        )
        .blocks_other_checks(),
        event_case(
            "d_twice",
            Plain,
            |_, e| e.insert(8, e[7].clone()),
            Shares,
            "event 8: partial decryption: trustee 1 submitted more than one",
        ),
        event_case(
            "d_single_missing",
            Blank,
            |_, e| drop(e.remove(8)),
            Quorum,
            "trustee 2 is required but submitted no valid partial decryption",
        )
        .blocks_other_checks(),
        event_case(
            "d_below_threshold",
            Joint,
            |_, e| drop(e.remove(8)),
            Quorum,
            "among trustees 1 to 3, only 1 submitted a valid partial decryption, but 2 are required",
        )
        .blocks_other_checks(),
        event_case(
            "d_two_members_without_the_single",
            Mixed,
            |_, e| drop(e.remove(7)),
            Quorum,
            "trustee 1 is required",
        )
        .blocks_other_checks(),
        event_case(
            "d_above_threshold_with_one_false",
            Joint,
            |w, e| {
                w.keys[1] = Scalar::from(3);
                let sums = tally(e);
                e.insert(8, w.share_event(2, &sums));
            },
            Shares,
            "event 8: partial decryption of trustee 2",
        ),
        // The forged third share has a valid proof and the result is correct, so only comparing all
        // three shares detects it.
        event_case(
            "d_surplus_forged",
            Joint,
            |w, e| {
                let sums = tally(e);
                e.insert(8, w.share_event(2, &sums));
                let phi = w.phi();
                let x = w.keys[2];
                let alpha = sums[0][0].alpha;
                let (factor, proof) = forged_factor(&phi, &x, &alpha, *w.nonce(), *w.nonce());
                assert!(factor != alpha.times(&x), "not forged");
                share(e, 9, |s| {
                    s.decryption_factors[0][0] = factor.encode();
                    s.decryption_proofs[0][0] = proof;
                });
            },
            Shares,
            "partial decryption of trustee 3: decryption_factors[0][0]: is inconsistent with the other partial decryptions",
        ),
    ]);
}

/// Forges a factor with a valid version 1 proof, whose challenge covers neither alpha nor the
/// factor.
///
/// Choose A = a·G and any B, derive c from them, set t = a − c·x, and solve f = c⁻¹·(B − t·alpha).
fn forged_factor(phi: &str, x: &Scalar, alpha: &Point, a: Scalar, b: Scalar) -> (Point, Proof) {
    let key = Point::generator_times(x);
    let [commitment, chosen] = [a, b].map(|scalar| Point::generator_times(&scalar));
    let text = format!("decrypt|{phi}|{}|", key.encode());
    let challenge = Transcript::new(text.as_bytes())
        .points(&[commitment.encode(), chosen.encode()])
        .challenge();

    let response = a - challenge * *x;
    let factor = (chosen - alpha.times(&response)).times(&challenge.invert().unwrap());
    let proof = Proof { challenge, response };
    assert!(
        decryption::verify(phi, &key, alpha, &factor, &proof),
        "a proof that nobody would believe"
    );
    (factor, proof)
}

#[test]
fn rejects_incorrect_results() {
    use Check::Result;
    use Kind::{Heavy, Plain};
    // In the correct result, voters 0 and 1 chose the third candidate and voter 2 the second. On
    // the proposal, they voted for, against and abstain respectively.
    let right = r#"{"result":[[0,1,21923],[12050,9873,1]]}"#;
    let mut cases = vec![
        event_case(
            "r_plus_1_minus_1",
            Plain,
            |_, e| set_result(e, r#"{"result":[[1,0,21923],[12050,9873,1]]}"#),
            Result,
            "result[0][0]: does not match",
        ),
        event_case(
            "r_permuted",
            Plain,
            |_, e| set_result(e, r#"{"result":[[0,1,21923],[9873,12050,1]]}"#),
            Result,
            "result[1][0]: does not match",
        ),
        event_case(
            "r_questions_swapped",
            Plain,
            |_, e| set_result(e, r#"{"result":[[12050,9873,1],[0,1,21923]]}"#),
            Result,
            "result[0][0]",
        ),
        event_case(
            "r_negative",
            Plain,
            |_, e| set_result(e, r#"{"result":[[-1,2,21923],[12050,9873,1]]}"#),
            Result,
            "result: result[0][0]",
        ),
        event_case(
            "r_q",
            Plain,
            |_, e| {
                set_result(
                    e,
                    r#"{"result":[["7237005577332262213973186563042994240857116359379907606001950938285454250989",1,21923],[12050,9873,1]]}"#,
                )
            },
            Result,
            "result: result[0][0]",
        ),
        event_case(
            "r_text_for_a_small_number",
            Plain,
            |_, e| set_result(e, r#"{"result":[[0,"1",21923],[12050,9873,1]]}"#),
            Result,
            "result: result[0][1]",
        ),
        event_case(
            "r_exponent",
            Plain,
            |_, e| set_result(e, r#"{"result":[[0,1e0,21923],[12050,9873,1]]}"#),
            Result,
            "result: result[0][1]",
        ),
        event_case(
            "r_minus_0",
            Plain,
            |_, e| set_result(e, r#"{"result":[[-0,1,21923],[12050,9873,1]]}"#),
            Result,
            "result: result[0][0]",
        ),
        event_case(
            "r_row_missing",
            Plain,
            |_, e| set_result(e, r#"{"result":[[0,1,21923]]}"#),
            Result,
            "expected one number",
        ),
        event_case(
            "r_cell_extra",
            Plain,
            |_, e| set_result(e, r#"{"result":[[0,1,21923,0],[12050,9873,1]]}"#),
            Result,
            "expected one number",
        ),
        event_case(
            "r_field_extra",
            Plain,
            |_, e| set_result(e, r#"{"result":[[0,1,21923],[12050,9873,1]],"a":1}"#),
            Result,
            "result: ",
        ),
        event_case(
            "r_space",
            Plain,
            |_, e| set_result(e, r#"{"result":[[0,1,21923],[12050,9873,1]]} "#),
            Result,
            "result: not canonical",
        ),
        event_case(
            "r_deep",
            Plain,
            |_, e| set_result(e, &format!(r#"{{"result":{}"#, "[".repeat(10_000))),
            Result,
            "result: result",
        ),
        event_case(
            "r_large_as_number",
            Heavy,
            |_, e| {
                let text = String::from_utf8(e.last().unwrap().data[0].clone()).unwrap();
                set_result(e, &text.replacen("\"1073741824\"", "1073741824", 1));
            },
            Result,
            "result: result[0]",
        ),
    ];

    for case in &mut cases {
        // The quorum check cannot run if the result is unreadable.
        case.all_run = false;
    }
    run_cases(&cases);

    let mut world = World::plan(Plain);
    world.write_setup();
    world.cast();
    assert_eq!(world.finish().last().unwrap().data[0], right.as_bytes());
}
