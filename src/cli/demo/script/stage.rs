//! What all steps share: the staff, their poll and the service's clock.

use std::sync::Arc;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use yepiao_assembly::course::Phase;
use yepiao_election::time::{HOUR_MS, to_beijing_time};

use super::api::{JSON, Person, list, number, text, time};
use super::narration::Narration;
use super::staff::STAFF;
use crate::cli::client::{Client, RequestError};
use crate::cli::prelude::*;

/// How long to wait for the service.
const TIMEOUT: Duration = Duration::from_secs(180);
/// The delay between checks while waiting.
const CHECK_INTERVAL: Duration = Duration::from_millis(50);
/// The largest clock jump that the service accepts in one request.
const MAX_JUMP_SECONDS: i64 = 4_000_000;
/// Periods end at midnight, and the staff continue in the morning.
pub(crate) const UNTIL_MORNING_MS: i64 = 10 * HOUR_MS;

/// The voting period, in Unix milliseconds.
#[derive(Clone, Copy)]
pub(crate) struct Schedule {
    pub(crate) opens: i64,
    pub(crate) closes: i64,
}

pub(crate) struct Stage {
    /// The service's local URL.
    pub(crate) url: String,
    /// The client for people without an account.
    pub(crate) client: Arc<Client>,
    pub(crate) operator: Person,
    pub(crate) chair: Person,
    pub(crate) reviewers: [Person; 2],
    pub(crate) supervisor: Person,
    pub(crate) tellers: [Person; 2],
    pub(crate) canvasser: Person,
    /// The community's ID.
    pub(crate) community: String,
    /// The poll's ID.
    pub(crate) poll: String,
    /// The dates to announce, instead of those that the service proposes.
    pub(crate) schedule: Option<Schedule>,
    /// The language of messages.
    pub(crate) lang: Language,
    /// The language in which the staff write.
    pub(crate) content: Language,
    pub(crate) narration: Narration,
}

impl Stage {
    /// Sends no request, so the accounts need not exist yet.
    pub(crate) fn new(url: String, lang: Language) -> Self {
        let client = Arc::new(Client::direct(url.clone(), lang));
        let [operator, chair, member_1, member_2, supervisor, teller_1, teller_2, canvasser, _] =
            STAFF.map(|member| Person::new(&client, &member));

        Self {
            url,
            client,
            operator,
            chair,
            reviewers: [member_1, member_2],
            supervisor,
            tellers: [teller_1, teller_2],
            canvasser,
            community: String::new(),
            poll: String::new(),
            schedule: None,
            lang,
            content: Language::Chinese,
            narration: Narration::collect(),
        }
    }

    /// Picks the text that the staff would write.
    pub(crate) fn write(&self, text: Text) -> &'static str {
        self.content.select(text)
    }

    pub(crate) fn error(&self, message: Text) -> CommandError {
        CommandError(self.lang.select(message).to_owned())
    }

    /// Tells the user about a step that has been taken.
    pub(crate) fn report(&self, sentence: Text<&str>) -> Result<(), CommandError> {
        self.narration.tell(self, self.lang.select(sentence))
    }

    pub(crate) fn in_community(&self, rest: &str) -> String {
        format!("api/v1/communities/{}/{rest}", self.community)
    }

    pub(crate) fn in_public_community(&self, rest: &str) -> String {
        format!("api/v1/public/communities/{}/{rest}", self.community)
    }

    pub(crate) fn poll_path(&self) -> String {
        self.in_community(&format!("polls/{}", self.poll))
    }

    pub(crate) fn in_poll(&self, rest: &str) -> String {
        format!("{}/{rest}", self.poll_path())
    }

    pub(crate) fn in_public_poll(&self, rest: &str) -> String {
        format!("api/v1/public/polls/{}/{rest}", self.poll)
    }

    /// Fetches a public resource.
    pub(crate) fn get(&self, path: &str) -> Result<Value, RequestError> {
        self.client.json(&self.client.request("GET", path, &[], None)?)
    }

    /// Posts to a public route.
    pub(crate) fn post(&self, path: &str, body: &Value) -> Result<Value, RequestError> {
        self.client.post(path, body, None)
    }

    /// Posts as an owner who holds `secret`, or anonymously if it is empty.
    pub(crate) fn post_with_secret(
        &self,
        path: &str,
        secret: &str,
        body: &Value,
    ) -> Result<Value, RequestError> {
        let body = body.to_string();
        let headers = [("Yepiao-Secret", secret)];
        let answer = self.client.request("POST", path, &headers, Some((JSON, body.as_bytes())))?;

        self.client.json(&answer)
    }

    /// Drafts a poll, and makes it the stage's poll.
    pub(crate) fn create_poll(&mut self, agenda: &Value) -> Result<(), CommandError> {
        self.poll = text(&self.chair.post(&self.in_community("polls"), agenda)?, "id");
        Ok(())
    }

    pub(crate) fn fetch_poll(&self) -> Result<Value, RequestError> {
        self.chair.get(&self.poll_path())
    }

    /// Has the chair change the poll, whichever version it has reached.
    pub(super) fn change_poll(
        &self,
        method: &str,
        action: &str,
        body: &Value,
    ) -> Result<(), RequestError> {
        let etag = self.chair.fetch_etag(&self.poll_path())?;
        self.chair.send(method, &self.in_poll(action), &etag, body).map(drop)
    }

    /// A cancelled poll is an error, because no step can follow.
    pub(crate) fn fetch_phase(&self) -> Result<Phase, CommandError> {
        let state = text(&self.fetch_poll()?, "state");
        let phase = Phase::ALL.into_iter().find(|phase| phase.word() == state);

        phase.filter(|phase| *phase != Phase::Cancelled).ok_or_else(|| {
            self.error([
                "这次表决已经取消，不会有结果；请在演示的首页重新开始",
                "the poll was cancelled and will have no result; start over on the demo's home page",
            ])
        })
    }

    /// The number of seats to fill, which is 0 if the poll has no election.
    pub(crate) fn fetch_seats(&self) -> Result<u64, RequestError> {
        let poll = self.fetch_poll()?;
        let election = list(&poll, "items").iter().find(|item| text(item, "type") == "committee");

        Ok(election.map_or(0, |item| number(item, "seats")))
    }

    /// When one of the poll's periods ends, if that is known yet.
    pub(super) fn fetch_end_of(&self, period: &str) -> Result<Option<i64>, RequestError> {
        let poll = self.fetch_poll()?;
        let found = list(&poll, "periods").iter().find(|known| text(known, "period") == period);

        Ok(found.and_then(|period| time(period, "ends")))
    }

    /// The service's current time in Unix milliseconds.
    pub(crate) fn now(&self) -> Result<i64, RequestError> {
        Ok(time(&self.get("api/v1/public/service")?, "now").unwrap_or(0))
    }

    /// Does nothing if `then` has passed.
    pub(crate) fn advance_clock_to(&self, then: i64) -> Result<(), RequestError> {
        loop {
            // Round up, so that the clock does not stop just short.
            let left = then.saturating_sub(self.now()?).saturating_add(999).div_euclid(1000);
            if left <= 0 {
                return Ok(());
            }
            self.post("api/test-clock", &json!({ "seconds": left.min(MAX_JUMP_SECONDS) }))?;
        }
    }

    /// Skips a waiting period, and reports the new date.
    pub(super) fn skip_to(&self, then: i64) -> Result<(), CommandError> {
        self.advance_clock_to(then)?;

        let date = day(self.now()?);
        self.report([&format!("把时钟拨到了 {date}。"), &format!("Moved the clock to {date}.")])
    }

    /// Calls `check` repeatedly until it returns a value or the timeout expires.
    pub(super) fn wait_for<T>(
        &self,
        mut check: impl FnMut() -> Result<Option<T>, CommandError>,
    ) -> Result<T, CommandError> {
        let started = Instant::now();
        while started.elapsed() < TIMEOUT {
            if let Some(found) = check()? {
                return Ok(found);
            }
            std::thread::sleep(CHECK_INTERVAL);
        }

        Err(self.error([
            "演示等了三分钟，服务没有做该做的事",
            "the demo timed out after waiting three minutes for the service",
        ]))
    }

    /// Waits for the service to advance the poll to this phase or a later one.
    pub(super) fn wait_for_phase(&self, phase: Phase) -> Result<(), CommandError> {
        self.wait_for(|| Ok((self.fetch_phase()? >= phase).then_some(())))
    }

    /// Runs `request`, and waits for the code that it sends to `phone`.
    pub(crate) fn receive_code(
        &self,
        phone: &str,
        request: impl FnOnce() -> Result<Value, RequestError>,
    ) -> Result<SmsCode, CommandError> {
        let earlier = self.list_codes(phone)?.len();
        let challenge = text(&request()?, "challenge");
        let code = self.wait_for(|| Ok(self.list_codes(phone)?.into_iter().nth(earlier)))?;

        Ok(SmsCode { challenge, code })
    }

    /// The one-time codes sent to a phone, oldest first.
    fn list_codes(&self, phone: &str) -> Result<Vec<String>, RequestError> {
        let outbox = self.get("api/test-outbox")?;
        let is_code =
            |sms: &&Value| text(sms, "phone") == phone && text(sms, "template").starts_with("otp_");
        let read_code = |sms: &Value| {
            let message = text(sms, "text");
            let mut numbers = message.split(|c: char| !c.is_ascii_digit());
            numbers.find(|digits| digits.len() == 6).map(str::to_owned)
        };

        Ok(outbox.as_array().into_iter().flatten().filter(is_code).filter_map(read_code).collect())
    }
}

/// A one-time code, and the challenge that it answers.
pub(crate) struct SmsCode {
    pub(crate) challenge: String,
    pub(crate) code: String,
}

/// Formats a timestamp for the API.
pub(crate) fn rfc3339(millis: i64) -> String {
    jiff::Timestamp::from_millisecond(millis).unwrap_or_default().to_string()
}

/// The date in Beijing.
pub(crate) fn day(millis: i64) -> jiff::civil::Date {
    to_beijing_time(millis).unwrap_or_default().date()
}
