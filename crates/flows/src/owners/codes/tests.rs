//! Tests of codes: limits, expiry and use. The flows that send codes are tested over HTTP and with
//! both databases in `tests/service`.

use std::sync::LazyLock;

use rand_core::SeedableRng as _;
use yepiao_assembly::message::set::TemplateSet;
use yepiao_store::accounts::community::{self, Community};
use yepiao_store::ids::CommunityId;
use yepiao_store::{self as store, Connection, TimeDelta, Timestamp};

use super::*;
use crate::base::cache::Cache;
use crate::base::secrets::Secrets;
use crate::base::vault::Vault;
use crate::owners::sending;

static COMMUNITY: LazyLock<CommunityId> = LazyLock::new(|| CommunityId::new("c1"));
const PHONE: &str = "13804312345";
static SCOPE: LazyLock<CodeScope<'static>> = LazyLock::new(|| CodeScope {
    community: &COMMUNITY,
    purpose: Purpose::SelfNomination,
    subject: "poll|3栋2单元501|王小明",
});

/// An in-memory database with two communities, plus a clock and a vault.
struct Fixture {
    conn: Connection,
    now: Timestamp,
    rng: ChaCha20Rng,
    vault: Vault,
    cache: Cache,
}

impl Fixture {
    fn new() -> Self {
        let mut conn = Connection::open("sqlite::memory:").unwrap();
        store::migrate(&mut conn).unwrap();
        for id in [COMMUNITY.as_str(), "c2"] {
            let row = Community {
                id: CommunityId::new(id),
                version: 1,
                name: "湖光小区".into(),
                address: "湖光路".into(),
                rules: "national".into(),
                time_zone: "Asia/Shanghai".into(),
                created_at: Timestamp::EPOCH,
                group_formed_on: None,
                rehearsal_of: None,
                wipe_at: None,
                unsupported_place: None,
                place_revision: 0,
                office_id: None,
            };
            community::add(&mut conn, &row).unwrap();
        }
        let vault = Vault::new(&Secrets::demo()).unwrap();
        Self {
            conn,
            now: Timestamp::from_millis(1_800_000_000_000),
            rng: ChaCha20Rng::from_seed([5; 32]),
            vault,
            cache: Cache::default(),
        }
    }

    fn work(&mut self) -> Context<'_> {
        Context::for_test(&mut self.conn, self.now, &mut self.rng, &self.vault, &self.cache)
    }

    /// Runs in its own transaction, as the API layer does.
    fn in_transaction<T>(
        &mut self,
        work: impl FnOnce(&mut Context<'_>) -> Result<T, Error>,
    ) -> Result<T, Error> {
        let now = self.now;
        let rng = &mut self.rng;
        let vault = &self.vault;
        let cache = &self.cache;
        store::write(&mut self.conn, |conn| {
            work(&mut Context::for_test(conn, now, rng, vault, cache))
        })
    }

    fn send(&mut self, scope: CodeScope<'_>, phone: Option<&str>) -> Result<SentCode, Error> {
        self.in_transaction(|work| send(work, scope, phone))
    }

    fn resend(&mut self, sent: &SentCode, phone: Option<&str>) -> Result<SentCode, Error> {
        self.in_transaction(|work| resend(work, *SCOPE, &sent.challenge, phone, Requester::Visitor))
    }

    fn check(&mut self, scope: CodeScope<'_>, sent: &SentCode, input: &str) -> Result<(), Refusal> {
        self.in_transaction(|work| check_sent_to(work, scope, Some(PHONE), &sent.challenge, input))
            .unwrap()
    }

    /// The codes of the messages that are due.
    fn codes(&mut self) -> Vec<String> {
        let mut codes = Vec::new();
        for message in sending::claim_due(
            &mut self.work(),
            sending::SendCapacity { total: 50, notices: 50 },
            false,
        )
        .unwrap()
        {
            assert_eq!(message.phone.as_str(), PHONE);
            codes.push(message.values["code"].to_string());
        }
        codes
    }

    fn advance(&mut self, seconds: i64) {
        self.now = self.now + TimeDelta::seconds(seconds);
    }
}

fn expect_refusal<T>(result: Result<T, Error>) -> Refusal {
    match result {
        Err(Error::Refused(refusal)) => refusal,
        Err(error) => panic!("{error}"),
        Ok(_) => panic!("it was done"),
    }
}

/// Returns a code that differs from `code` in its last digit.
fn wrong_code(code: &str) -> String {
    let last = if code.ends_with('0') { '1' } else { '0' };
    format!("{}{last}", &code[..5])
}

#[test]
fn a_code_can_be_used_only_once() {
    let mut fixture = Fixture::new();
    let sent = fixture.send(*SCOPE, Some(PHONE)).unwrap();
    assert_eq!(
        (sent.expires_at - fixture.now, sent.resend_at - fixture.now),
        (TimeDelta::minutes(10), TimeDelta::minutes(1))
    );

    let code = fixture.codes().remove(0);
    assert!(code.len() == 6 && code.bytes().all(|b| b.is_ascii_digit()), "{code}");
    assert_eq!(fixture.check(*SCOPE, &sent, &wrong_code(&code)), Err(Refusal::CodeWrong));
    // People often type the code as two groups of three digits.
    assert_eq!(fixture.check(*SCOPE, &sent, &format!(" {} {} ", &code[..3], &code[3..])), Ok(()));
    assert_eq!(fixture.check(*SCOPE, &sent, &code), Err(Refusal::CodeWorthless));
}

#[test]
fn a_code_is_bound_to_its_community_purpose_subject_and_challenge() {
    for scope in [
        CodeScope { community: &CommunityId::new("c2"), ..*SCOPE },
        CodeScope { purpose: Purpose::Consent, ..*SCOPE },
        CodeScope { subject: "poll|3栋2单元502|王小明", ..*SCOPE },
    ] {
        let mut fixture = Fixture::new();
        let sent = fixture.send(*SCOPE, Some(PHONE)).unwrap();
        let code = fixture.codes().remove(0);
        assert_eq!(fixture.check(scope, &sent, &code), Err(Refusal::CodeWorthless), "{scope:?}");
        let unknown = SentCode { challenge: Zeroizing::new("x".repeat(43)), ..sent };
        assert_eq!(fixture.check(*SCOPE, &unknown, &code), Err(Refusal::CodeWorthless));
    }
}

#[test]
fn a_code_is_bound_to_the_phone_number_it_was_sent_to() {
    let mut fixture = Fixture::new();
    let sent = fixture.send(*SCOPE, Some(PHONE)).unwrap();
    let code = fixture.codes().remove(0);

    for phone in [Some("13904310000"), None] {
        let checked = fixture
            .in_transaction(|work| check_sent_to(work, *SCOPE, phone, &sent.challenge, &code));
        assert_eq!(checked.unwrap(), Err(Refusal::CodeWrong));
    }
    assert_eq!(fixture.check(*SCOPE, &sent, &code), Ok(()));
}

#[test]
fn petition_codes_wait_for_other_codes_but_never_delay_them() {
    let mut fixture = Fixture::new();
    let petition = CodeScope { purpose: Purpose::Petition, ..*SCOPE };
    fixture.send(petition, Some(PHONE)).unwrap();
    fixture.advance(30);
    assert_eq!(fixture.send(voter("1"), Some(PHONE)).unwrap().delay, TimeDelta::ZERO);
    assert_eq!(fixture.codes().len(), 2);

    fixture.advance(35);
    fixture.send(petition, Some(PHONE)).unwrap();
    assert!(fixture.codes().is_empty(), "a carrier would drop it");
    fixture.advance(27);
    assert_eq!(fixture.codes().len(), 1);
}

#[test]
fn even_the_correct_code_is_refused_after_five_wrong_attempts() {
    let mut fixture = Fixture::new();
    let sent = fixture.send(*SCOPE, Some(PHONE)).unwrap();
    let code = fixture.codes().remove(0);
    for _ in 0..MAX_ATTEMPTS {
        assert_eq!(fixture.check(*SCOPE, &sent, &wrong_code(&code)), Err(Refusal::CodeWrong));
    }
    assert_eq!(fixture.check(*SCOPE, &sent, &code), Err(Refusal::CodeWorthless));

    // No second code is sent, because nobody could use it.
    fixture.advance(60);
    assert_eq!(expect_refusal(fixture.resend(&sent, Some(PHONE))), Refusal::CodeWorthless);
    assert!(fixture.codes().is_empty());
}

#[test]
fn each_valid_code_is_accepted_once_when_checked_without_a_challenge() {
    let mut fixture = Fixture::new();
    let mut codes = Vec::new();
    for scope in [voter("1"), voter("1"), voter("2")] {
        fixture.send(scope, Some(PHONE)).unwrap();
        codes.append(&mut fixture.codes());
        fixture.advance(180);
    }

    let try_any = |fixture: &mut Fixture, input: &str| {
        fixture.in_transaction(|work| check_without_challenge(work, voter("1"), input)).unwrap()
    };
    assert_eq!(try_any(&mut fixture, &codes[2]), Err(Refusal::CodeWrong), "somebody else's");
    // The first code arrives late, after a second one was requested.
    assert_eq!(try_any(&mut fixture, &codes[0]), Ok(()));
    assert_eq!(try_any(&mut fixture, &codes[0]), Err(Refusal::CodeWrong), "it is used up");

    for _ in 0..MAX_ATTEMPTS {
        let _ = try_any(&mut fixture, &wrong_code(&codes[1]));
    }
    assert_eq!(
        try_any(&mut fixture, &codes[1]),
        Err(Refusal::CodeWorthless),
        "guessing ends after five attempts"
    );
}

#[test]
fn a_code_expires_after_ten_minutes() {
    let mut fixture = Fixture::new();
    let sent = fixture.send(*SCOPE, Some(PHONE)).unwrap();
    let code = fixture.codes().remove(0);
    fixture.advance(600);
    assert_eq!(fixture.check(*SCOPE, &sent, &code), Err(Refusal::CodeWorthless));
    assert_eq!(expect_refusal(fixture.resend(&sent, Some(PHONE))), Refusal::CodeWorthless);
}

#[test]
fn one_resend_is_allowed_after_a_minute_and_either_code_works() {
    for index in [0, 1] {
        let mut fixture = Fixture::new();
        let sent = fixture.send(*SCOPE, Some(PHONE)).unwrap();
        let first = fixture.codes().remove(0);

        fixture.advance(59);
        assert_eq!(
            expect_refusal(fixture.resend(&sent, Some(PHONE))),
            Refusal::CodeTooSoon { until: sent.resend_at }
        );

        fixture.advance(1);
        let resent = fixture.resend(&sent, Some(PHONE)).unwrap();
        assert_eq!(
            (resent.expires_at, resent.challenge.as_str()),
            (sent.expires_at, sent.challenge.as_str())
        );
        // The second code is delayed by two seconds, in case the first one was slow.
        fixture.advance(2);
        let second = fixture.codes().remove(0);

        fixture.advance(58);
        assert_eq!(expect_refusal(fixture.resend(&sent, Some(PHONE))), Refusal::CodeSentTwice);
        assert!(fixture.codes().is_empty(), "a refusal sends nothing");
        assert_eq!(fixture.check(*SCOPE, &sent, [&first, &second][index]), Ok(()));
        assert_eq!(
            fixture.check(*SCOPE, &sent, [&second, &first][index]),
            Err(Refusal::CodeWorthless)
        );
    }
}

/// Collects every response that a visitor can observe, with or without a phone on the roll.
fn observe(phone: Option<&str>) -> Vec<String> {
    let mut fixture = Fixture::new();
    let mut observations = Vec::new();
    let sent = fixture.send(*SCOPE, phone).unwrap();
    observations.push(format!(
        "{} {:?} {:?}",
        sent.challenge.len(),
        sent.expires_at,
        sent.resend_at
    ));
    observations.push(format!("{:?}", expect_refusal(fixture.send(*SCOPE, phone))));
    fixture.advance(60);
    let resent = fixture.resend(&sent, phone).unwrap();
    observations.push(format!("{:?} {:?}", resent.expires_at, resent.resend_at));
    let valid_codes = fixture.codes();
    for guess in 0..6 {
        let guess = format!("{guess:06}");
        assert!(!valid_codes.contains(&guess));
        observations.push(format!("{:?}", fixture.check(*SCOPE, &sent, &guess)));
    }
    for _ in 0..12 {
        fixture.advance(60);
        observations.push(
            fixture
                .send(*SCOPE, phone)
                .map_or_else(|error| format!("{error:?}"), |sent| format!("{:?}", sent.expires_at)),
        );
    }
    observations
}

#[test]
fn responses_do_not_reveal_whether_a_phone_number_exists() {
    let with_phone = observe(Some(PHONE));
    assert_eq!(with_phone, observe(None));
    assert_eq!(with_phone, observe(Some("0431-8812345")), "a phone that cannot be sent to");
    assert!(with_phone.last().unwrap().contains("CodeTooSoon"), "{with_phone:?}");
}

/// The scope of a voting code, which requires a slip.
fn voter(subject: &str) -> CodeScope<'_> {
    CodeScope { community: &COMMUNITY, purpose: Purpose::Cast, subject }
}

#[test]
fn a_second_code_to_a_shared_phone_is_delayed_and_the_delay_is_reported() {
    let mut fixture = Fixture::new();
    let first = fixture.send(voter("1"), Some(PHONE)).unwrap();
    let second = fixture.send(voter("2"), Some(PHONE)).unwrap();
    assert_eq!(
        (first.delay, second.delay, second.sent_at - fixture.now),
        (TimeDelta::ZERO, TimeDelta::seconds(62), TimeDelta::seconds(62))
    );
    assert_eq!(fixture.codes().len(), 1);

    fixture.advance(61);
    assert!(fixture.codes().is_empty(), "a carrier would drop it");
    fixture.advance(1);
    let code = fixture.codes().remove(0);
    // The code is valid for ten minutes from when it was sent.
    fixture.advance(599);
    assert_eq!(fixture.check(voter("2"), &second, &code), Ok(()));
}

#[test]
fn voters_are_told_when_to_retry_after_a_phone_reaches_its_code_limit() {
    let mut fixture = Fixture::new();
    let mut sent = 0;
    let mut subject = 0;
    let start = fixture.now;
    while fixture.now < start + TimeDelta::hours(3) {
        subject += 1;
        match fixture.send(voter(&subject.to_string()), Some(PHONE)) {
            Ok(_) => sent += 1,
            Err(error) => {
                let Refusal::PhoneBusy { until } = expect_refusal::<()>(Err(error)) else {
                    panic!("another refusal")
                };
                assert!(until > fixture.now);
                fixture.now = until;
            }
        }
    }

    assert_eq!(sent, 10);
    assert_eq!(
        fixture.now,
        start + TimeDelta::days(1) + TimeDelta::seconds(2),
        "a day after the first"
    );
    fixture.send(voter("the next day"), Some(PHONE)).unwrap();
}

#[test]
fn requesting_a_code_by_name_does_not_reveal_other_messages_to_the_phone() {
    let mut fixture = Fixture::new();
    for n in 0..12 {
        let subject = format!("subject {n}");
        let sent = fixture.send(CodeScope { subject: &subject, ..*SCOPE }, Some(PHONE)).unwrap();
        assert_eq!(
            (sent.delay, sent.sent_at, sent.expires_at),
            (TimeDelta::ZERO, fixture.now, fixture.now + TimeDelta::minutes(10))
        );
    }

    fixture.advance(300);
    assert_eq!(fixture.codes().len(), 5);
}

#[test]
fn each_purpose_selects_its_sms_template() {
    let mut names = Vec::new();
    for purpose in [
        Purpose::SelfNomination,
        Purpose::Consent,
        Purpose::Cast,
        Purpose::Release,
        Purpose::Record,
        Purpose::Owner,
    ] {
        let values = [("purpose", code_use(purpose).purpose()), ("code", "402917")];
        let values =
            values.map(|(name, value)| (name.to_owned(), Zeroizing::new(value.to_owned()))).into();
        names.push(TemplateSet::WithLink.select(Kind::Code, &values).unwrap().0.name);
    }

    assert_eq!(
        names,
        ["otp_owner", "otp_owner", "otp_vote", "otp_vote", "otp_owner", "otp_estate"]
    );
}

#[test]
fn codes_are_sent_immediately_even_at_night() {
    let mut fixture = Fixture::new();
    fixture.now = Timestamp::from_millis(
        "2026-03-17T23:30:00+08:00".parse::<jiff::Timestamp>().unwrap().as_millisecond(),
    );
    fixture.send(*SCOPE, Some(PHONE)).unwrap();
    assert_eq!(fixture.codes().len(), 1);
}
