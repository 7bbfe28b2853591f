//! Invalid trustee keys, including attempts by one trustee to control the election key.

use crate::tampered::dkg::{self, Dkg};
use crate::tampered::world::{Kind, World};
use crate::tampered::{Case, Tamper, refused, run_cases};
use yepiao::crypto::group::{Point, Scalar};
use yepiao::election::audit::Check;
use yepiao::election::trustees::{Item, Pedersen, TrusteeKey};

fn single(w: &mut World, at: usize) -> &mut TrusteeKey {
    let Item::Single(key) = &mut w.items[at] else { panic!("not a Single") };
    key
}

/// Modifies the joint key of a `Mixed` election, whose members are trustees 2, 3 and 4.
fn edit_joint_key(
    w: &mut World,
    change: impl FnOnce(&mut Pedersen, &Dkg, &mut chacha20::ChaCha20Rng),
) {
    let dkg = w.dkg.clone().unwrap();
    let Item::Pedersen(public) = &mut w.items[1] else { panic!("not a joint key") };
    change(public, &dkg, &mut w.rng);
}

/// Regenerates the joint key from modified secrets, with valid signatures.
fn regenerate(w: &mut World, change: impl FnOnce(&mut Dkg)) {
    let mut dkg = w.dkg.take().unwrap();
    let x = w.x - dkg.share(0);
    change(&mut dkg);
    w.items.truncate(1);
    w.keys.truncate(1);
    w.rekey(x);
    w.join(dkg);
}

fn plan(
    name: &'static str,
    kind: Kind,
    change: fn(&mut World),
    expected_message: &'static str,
) -> Case {
    refused(name, kind, Tamper::Plan(change), Check::Trustees, expected_message)
}

fn mixed_trustees_case(
    name: &'static str,
    change: fn(&mut World),
    expected_message: &'static str,
) -> Case {
    plan(name, Kind::Mixed, change, expected_message).blocks_other_checks()
}

fn text_case(name: &'static str, change: fn(&mut World), expected_message: &'static str) -> Case {
    refused(name, Kind::Plain, Tamper::Setup(change), Check::Trustees, expected_message)
        .blocks_other_checks()
}

fn replace(w: &mut World, from: &str, to: &str) {
    let before = String::from_utf8(w.trustees.clone()).unwrap();
    assert!(before.contains(from), "{from} in {before}");
    w.trustees = before.replacen(from, to, 1).into_bytes();
}

#[test]
fn rejects_invalid_individual_trustee_keys() {
    use Kind::Blank;
    run_cases(&[
        plan(
            "k_pok_of_another",
            Blank,
            |w| single(w, 1).pok = single(w, 0).pok,
            "event 0: trustees: trustee 2: the proof of knowledge",
        ),
        plan(
            "k_pok_response_changed",
            Blank,
            |w| single(w, 2).pok.response = Scalar::ONE,
            "trustee 3: the proof of knowledge",
        ),
        plan(
            "k_rogue_key",
            Blank,
            |w| {
                // The third key cancels out the others, so its creator alone would know the
                // election key.
                let alone = Scalar::from(4321);
                let others = Point::generator_times(&(w.keys[0] + w.keys[1]));
                single(w, 2).public_key = (Point::generator_times(&alone) - others).encode();
                w.rekey(alone);
            },
            "trustee 3: the proof of knowledge",
        ),
        plan(
            "k_identity",
            Blank,
            |w| {
                let x = w.keys[2];
                let nonce = w.nonce();
                *single(w, 2) = TrusteeKey::single(&Scalar::ZERO, &nonce);
                w.keys[2] = Scalar::ZERO;
                w.rekey(w.x - x);
            },
            "trustee 3: public key: must not be the identity element",
        ),
        plan(
            "k_stray_signature",
            Blank,
            |w| single(w, 1).signature = Some(single(w, 1).pok),
            "trustee 2: unexpected signature",
        ),
        refused(
            "k_trustee_added_afterwards",
            Blank,
            Tamper::Setup(|w| {
                w.single();
                w.trustees = yepiao::election::json::to_canonical(&w.items).unwrap();
                w.rekey(w.x - w.keys[3]);
            }),
            Check::ElectionKey,
            "event 0",
        ),
        text_case("k_empty_list", |w| w.trustees = b"[]".to_vec(), "there are no trustees"),
        text_case("k_unknown_kind", |w| replace(w, "Single", "Double"), "trustees: [0]"),
        text_case("k_three_elements", |w| replace(w, "}]]", "},1]]"), "trustees:"),
        text_case("k_one_element", |w| w.trustees = b"[[\"Single\"]]".to_vec(), "trustees:"),
        text_case("k_space", |w| replace(w, ",", ", "), "trustees: not canonical"),
        text_case(
            "k_order_2",
            |w| {
                let key = single(w, 0).public_key.to_string();
                replace(w, &key, &format!("7{}ec", "f".repeat(61)));
            },
            "trustee 1: public key: not in the subgroup",
        ),
        text_case("k_deep", |w| w.trustees = "[".repeat(50_000).into_bytes(), "trustees:"),
        text_case(
            "k_name_null",
            |w| replace(w, "}]]", ",\"name\":null}]]"),
            "trustees: not canonical",
        ),
    ]);
}

#[test]
fn rejects_joint_keys_that_violate_the_protocol() {
    run_cases(&[
        mixed_trustees_case(
            "p_threshold_1_afterwards",
            |w| edit_joint_key(w, |p, _, _| p.threshold = 1),
            "joint key 2, member 1: the certificate",
        ),
        mixed_trustees_case(
            "p_threshold_0",
            |w| edit_joint_key(w, |p, _, _| p.threshold = 0),
            "joint key 2: the threshold",
        ),
        mixed_trustees_case(
            "p_threshold_n",
            |w| {
                regenerate(w, |d| {
                    *d = Dkg {
                        threshold: 3,
                        polynomials: d
                            .polynomials
                            .iter()
                            .map(|f| [f.as_slice(), &[Scalar::ONE]].concat())
                            .collect(),
                        ..d.clone()
                    };
                })
            },
            "joint key 2: the threshold",
        ),
        mixed_trustees_case(
            "p_threshold_n_plus_1",
            |w| edit_joint_key(w, |p, _, _| p.threshold = 4),
            "joint key 2: the threshold",
        ),
        mixed_trustees_case(
            "p_threshold_2_to_32",
            |w| edit_joint_key(w, |p, _, _| p.threshold = u32::MAX),
            "joint key 2: the threshold",
        ),
        mixed_trustees_case(
            "p_one_member",
            |w| {
                w.decryptors = vec![1, 2];
                regenerate(w, |d| {
                    d.signing.truncate(1);
                    d.receiving.truncate(1);
                    d.polynomials.truncate(1);
                    d.threshold = 1;
                    d.polynomials[0].truncate(1);
                });
            },
            "joint key 2: the threshold",
        ),
        mixed_trustees_case(
            "p_no_member",
            |w| {
                edit_joint_key(w, |p, _, _| {
                    p.certs.clear();
                    p.coefexps.clear();
                    p.signatures.clear();
                    p.verification_keys.clear();
                })
            },
            "joint key 2: the threshold",
        ),
        mixed_trustees_case(
            "p_certificates_swapped",
            |w| edit_joint_key(w, |p, _, _| p.certs.swap(0, 1)),
            "joint key 2, member 1: the certificate",
        ),
        mixed_trustees_case(
            "p_certificate_twice",
            |w| edit_joint_key(w, |p, _, _| p.certs[1] = p.certs[0].clone()),
            "joint key 2, member 2: the certificate",
        ),
        mixed_trustees_case(
            "p_certificate_missing",
            |w| edit_joint_key(w, |p, _, _| drop(p.certs.pop())),
            "joint key 2: the threshold",
        ),
        mixed_trustees_case(
            "p_certificate_signed_by_another",
            |w| {
                edit_joint_key(w, |p, d, rng| {
                    p.certs[1].signature =
                        dkg::sign(&d.signing[0], &p.certs[1].message.clone(), rng)
                })
            },
            "joint key 2, member 2: the certificate",
        ),
        mixed_trustees_case(
            "p_certificate_for_another_threshold",
            |w| edit_joint_key(w, |p, d, rng| p.certs[1] = d.cert(2, 1, rng)),
            "joint key 2, member 2: the certificate",
        ),
        mixed_trustees_case(
            "p_certificate_receiving_key_identity",
            |w| {
                edit_joint_key(w, |p, d, rng| {
                    let mut other = d.clone();
                    other.receiving[1] = Scalar::ZERO;
                    p.certs[1] = other.cert(2, 2, rng);
                })
            },
            "joint key 2, member 2: the certificate",
        ),
        mixed_trustees_case(
            "p_certificate_with_white_space",
            |w| {
                edit_joint_key(w, |p, d, rng| {
                    let message = p.certs[1].message.replacen(':', ": ", 1);
                    p.certs[1] = dkg::signed(&d.signing[1], message, rng);
                })
            },
            "joint key 2, member 2: the certificate",
        ),
        mixed_trustees_case(
            "p_certificate_renewed_after_the_others_signed",
            |w| edit_joint_key(w, |p, d, rng| p.certs[2] = d.cert(3, 2, rng)),
            "joint key 2, member 1: did not sign these certificates",
        ),
        mixed_trustees_case(
            "p_polynomial_of_higher_degree",
            |w| regenerate(w, |d| d.polynomials[1].push(Scalar::from(9))),
            "joint key 2, member 2: the polynomial",
        ),
        mixed_trustees_case(
            "p_polynomial_of_lower_degree",
            |w| regenerate(w, |d| d.polynomials[1].truncate(1)),
            "joint key 2, member 2: the polynomial",
        ),
        mixed_trustees_case(
            "p_polynomial_signed_by_another",
            |w| {
                edit_joint_key(w, |p, d, rng| {
                    p.coefexps[1].signature =
                        dkg::sign(&d.signing[0], &p.coefexps[1].message.clone(), rng)
                })
            },
            "joint key 2, member 2: the polynomial",
        ),
        mixed_trustees_case(
            "p_polynomials_swapped",
            |w| edit_joint_key(w, |p, _, _| p.coefexps.swap(0, 1)),
            "joint key 2, member 1: the polynomial",
        ),
        mixed_trustees_case(
            "p_polynomial_exchanged_for_a_signed_other",
            |w| {
                edit_joint_key(w, |p, d, rng| {
                    let mut other = d.clone();
                    other.polynomials[1][0] = Scalar::from(5);
                    p.coefexps[1] = other.coefexps(2, rng);
                })
            },
            "joint key 2, member 2: did not sign these certificates",
        ),
        mixed_trustees_case(
            "p_polynomial_exchanged_with_all_signatures",
            |w| {
                edit_joint_key(w, |p, d, rng| {
                    let mut other = d.clone();
                    other.polynomials[1][0] = Scalar::from(5);
                    p.coefexps[1] = other.coefexps(2, rng);
                    p.signatures[1] = other.sign_certificates(2, &p.certs, rng);
                })
            },
            "trustee 2: the key does not match",
        ),
        mixed_trustees_case(
            "p_certificates_signature_missing",
            |w| edit_joint_key(w, |p, _, _| p.signatures.truncate(2)),
            "joint key 2, member 3: did not sign",
        ),
        mixed_trustees_case(
            "p_certificates_signature_over_others",
            |w| {
                edit_joint_key(w, |p, d, rng| {
                    let fewer = p.certs[..2].to_vec();
                    p.signatures[1] = d.sign_certificates(2, &fewer, rng);
                })
            },
            "joint key 2, member 2: did not sign",
        ),
        mixed_trustees_case(
            "p_certificates_signatures_swapped",
            |w| edit_joint_key(w, |p, _, _| p.signatures.swap(0, 1)),
            "joint key 2, member 1: did not sign",
        ),
        mixed_trustees_case(
            "p_keys_swapped",
            |w| {
                w.keys.swap(1, 2);
                edit_joint_key(w, |p, _, _| p.verification_keys.swap(0, 1));
            },
            "trustee 2: the key does not match",
        ),
        mixed_trustees_case(
            "p_key_of_own_choice",
            |w| {
                w.keys[2] = Scalar::from(99);
                edit_joint_key(w, |p, d, rng| {
                    p.verification_keys[1] = d.key(2, &Scalar::from(99), rng)
                });
            },
            "trustee 3: the key does not match",
        ),
        mixed_trustees_case(
            "p_key_signed_by_another",
            |w| {
                edit_joint_key(w, |p, d, rng| {
                    p.verification_keys[1].signature = d.key(1, &d.share(2), rng).signature
                })
            },
            "trustee 3: the key is not signed",
        ),
        mixed_trustees_case(
            "p_key_not_signed",
            |w| edit_joint_key(w, |p, _, _| p.verification_keys[1].signature = None),
            "trustee 3: the key is not signed",
        ),
        mixed_trustees_case(
            "p_key_pok_of_another",
            |w| {
                edit_joint_key(w, |p, _, _| p.verification_keys[1].pok = p.verification_keys[0].pok)
            },
            "trustee 3: the proof of knowledge",
        ),
        mixed_trustees_case(
            "p_member_twice",
            |w| {
                edit_joint_key(w, |p, _, _| {
                    p.certs.push(p.certs[2].clone());
                    p.coefexps.push(p.coefexps[2].clone());
                    p.signatures.push(p.signatures[2]);
                    p.verification_keys.push(p.verification_keys[2].clone());
                })
            },
            "joint key 2, member 4: the certificate",
        ),
    ]);
}

#[test]
fn invalid_polynomial_is_blamed_only_on_its_sender() {
    let mut world = World::plan(Kind::Mixed);
    edit_joint_key(&mut world, |p, _, _| p.coefexps[1].signature.response = Scalar::ONE);
    let (_, faults) = yepiao::election::trustees::Trustees::parse(
        &yepiao::election::json::to_canonical(&world.items).unwrap(),
    );
    let messages: Vec<String> = faults.iter().map(ToString::to_string).collect();
    assert_eq!(messages, ["joint key 2, member 2: the polynomial is not valid"]);
}

/// Summing the polynomials and hashing the certificates only once keeps this linear in the input
/// instead of cubic.
#[test]
fn accepts_joint_key_with_sixty_members() {
    let mut world = World::plan(Kind::Plain);
    world.items.clear();
    let dkg = Dkg::new(60, 31, &mut world.rng);
    world.join(dkg);
    let (_, faults) = yepiao::election::trustees::Trustees::parse(
        &yepiao::election::json::to_canonical(&world.items).unwrap(),
    );
    assert!(faults.is_empty(), "{faults:?}");
}
