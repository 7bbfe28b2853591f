//! Time limits for rejecting malicious input. They allow for a slow machine, but are far below the
//! cost of the original bugs.

use std::time::{Duration, Instant};

use yepiao::election::credential::{CredentialList, CredentialsFault};
use yepiao::election::trustees::{Trustees, TrusteesFault};

/// A joint key with 2,999 coefficients and 3,000 keys. Each key used to cost a sum over all
/// coefficients.
#[test]
#[ignore = "measures time"]
fn malformed_trustee_list_is_rejected_early() {
    let point = "6666666666666666666666666666666666666666666666666666666666666658";
    let proof = r#"{"challenge":"1","response":"1"}"#;
    let key = format!(r#"{{"pok":{proof},"public_key":"{point}"}}"#);
    let coefficients = vec![format!(r#"\"{point}\""#); 2_999].join(",");
    let list = format!(
        r#"[["Pedersen",{{"threshold":2999,"certs":[],"coefexps":[{{"message":"{{\"coefexps\":[{coefficients}]}}","signature":{proof}}}],"signatures":[],"verification_keys":[{}]}}]]"#,
        vec![key; 3_000].join(",")
    );
    let begun = Instant::now();
    let (trustees, faults) = Trustees::parse(list.as_bytes());
    assert!(begun.elapsed() < Duration::from_secs(5), "{:?}", begun.elapsed());
    assert!(faults.contains(&TrusteesFault::Shape { item: 1 }));
    assert!(trustees.joint_key().is_none());
}

/// Five million empty credentials used to produce gigabytes of errors.
#[test]
#[ignore = "measures time"]
fn a_list_of_empty_credentials_is_refused_as_a_whole() {
    let list = format!("[{}]", vec![r#""""#; 5_000_000].join(","));
    let begun = Instant::now();
    let (_, faults) = CredentialList::parse(list.as_bytes());
    assert!(begun.elapsed() < Duration::from_secs(5), "{:?}", begun.elapsed());
    assert_eq!(faults, [CredentialsFault::TooShort]);
}
