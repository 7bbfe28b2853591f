//! Takes a poll forward through the real API, as its staff and trustees would. Each step first
//! checks whether it is needed, because the user may have done part of the work.

pub(super) mod neighbours;

use serde_json::{Value, json};
use yepiao_assembly::course::Phase;
use yepiao_election::language::Text;
use yepiao_election::time::HOUR_MS;
use yepiao_server::state::clock::parse_rfc3339;
use yepiao_server::state::shortcut::{SkipRequest, SkipTarget};

use super::folder::Trustee;
use super::people::{list, number, text};
use super::stage::{Stage, day};
use super::{count, paperwork, timeline, trustees};
use crate::cli::{CommandError, random};

/// Periods end at midnight, and the staff continue in the morning.
pub(super) const UNTIL_MORNING_MS: i64 = 10 * HOUR_MS;

/// The state of one request to skip ahead.
pub(super) struct Skip<'s> {
    stage: &'s Stage<'s>,
    url: &'s str,
    request: &'s SkipRequest,
    trustees: &'s mut Vec<Trustee>,
    /// One sentence for each step taken so far.
    pub(super) did: Vec<String>,
}

impl<'s> Skip<'s> {
    /// `url` is the local URL of the demo's service.
    pub(super) const fn new(
        stage: &'s Stage<'s>,
        url: &'s str,
        request: &'s SkipRequest,
        trustees: &'s mut Vec<Trustee>,
    ) -> Self {
        Self { stage, url, request, trustees, did: Vec::new() }
    }

    /// Advances the poll to the target stage and returns it.
    pub(super) fn run(&mut self) -> Result<Value, CommandError> {
        let target = self.request.to;
        loop {
            let (poll, phase) = self.stage.fetch_poll()?;
            let election =
                list(&poll, "items").iter().find(|item| text(item, "type") == "committee");

            match (phase, election) {
                (Phase::Draft, _) => self.publish_roll()?,
                (Phase::RollPublished, Some(_)) => self.open_nominations()?,
                (Phase::Nominating, Some(election)) if target >= SkipTarget::Reviewed => {
                    self.review_nominations(number(election, "seats"))?;
                    self.wait_for_nominations()?;
                    if target == SkipTarget::Reviewed {
                        return Ok(self.stage.fetch_poll()?.0);
                    }
                    timeline::candidates(self.stage)?;
                    self.report(["公示了候选人。", "Published the candidates."]);
                }
                _ if target < SkipTarget::Open => return Ok(poll),
                (Phase::RollPublished, None) => {
                    self.display("roll", ["名册", "the roll"])?;
                    self.announce()?;
                }
                (Phase::CandidatesPublished, _) => {
                    self.display("candidates", ["候选人名单", "the candidates"])?;
                    self.announce()?;
                }
                (Phase::Announced, _) => self.open_voting(&poll)?,
                _ if target < SkipTarget::Published => return Ok(poll),
                (Phase::Open, _) => self.close_voting()?,
                (Phase::Closed, _) => self.decrypt()?,
                (Phase::Counted, _) => {
                    count::count(self.stage, self.trustees, &mut random(self.stage.lang)?)?;
                    self.report([
                        "答复了异议（如有），公示了结果。",
                        "Answered any objections, and published the result.",
                    ]);
                }
                _ => return Ok(poll),
            }
        }
    }

    fn report(&mut self, sentence: Text<&str>) {
        self.did.push(self.stage.lang.select(sentence).to_owned());
    }

    fn fail(&self, advice: Text) -> CommandError {
        CommandError(self.stage.lang.select(advice).to_owned())
    }

    /// Whether this sub-resource of the poll exists yet.
    fn has(&self, part: &str) -> Result<bool, CommandError> {
        match self.stage.chair()?.get(&self.stage.path(part)) {
            Ok(_) => Ok(true),
            Err(refused) if refused.code == "not_found" => Ok(false),
            Err(refused) => Err(refused.into()),
        }
    }

    fn report_date(&mut self) -> Result<(), CommandError> {
        let date = day(self.stage.now()?);
        self.report([&format!("把时钟拨到了 {date}。"), &format!("Moved the clock to {date}.")]);
        Ok(())
    }

    fn publish_roll(&mut self) -> Result<(), CommandError> {
        let stage = self.stage;
        let Some(newest) = timeline::find_newest_roll(stage)? else {
            return Err(self.fail(["请先导入业主名册", "Import the owners first"]));
        };

        stage.step("publish-roll", &json!({ "roll_version": newest }))?;
        self.report(["公示了名册。", "Published the roll."]);
        Ok(())
    }

    fn post_notice(&mut self, kind: &str, [zh, en]: Text) -> Result<(), CommandError> {
        let stage = self.stage;
        if timeline::has_notice(stage, kind)? {
            return Ok(());
        }

        if stage.fetch_poll()?.0.get("contact").is_none() {
            timeline::set_contact(stage)?;
            self.report(["填写了联系人。", "Set the contact person for owners."]);
        }

        timeline::notice(stage, kind, &[])?;
        self.report([&format!("张贴了{zh}。"), &format!("Posted {en} on the notice boards.")]);
        Ok(())
    }

    /// Posts a notice, and waits until the period of the same name has ended.
    fn display(&mut self, kind: &str, name: Text) -> Result<(), CommandError> {
        self.post_notice(kind, name)?;

        let (poll, _) = self.stage.fetch_poll()?;
        let period = list(&poll, "periods").iter().find(|period| text(period, "period") == kind);
        // If the end is unknown, the next step fails with the service's own explanation.
        let Some(end) = period.and_then(|period| parse_rfc3339(&text(period, "ends"))) else {
            return Ok(());
        };
        self.stage.advance_clock_to(end.as_millis().saturating_add(UNTIL_MORNING_MS))?;
        self.report_date()
    }

    fn open_nominations(&mut self) -> Result<(), CommandError> {
        self.display("roll", ["名册", "the roll"])?;
        self.stage.step("open-nomination", &json!({}))?;
        self.report(["开始审查报名。", "Started the review of nominations."]);
        Ok(())
    }

    fn review_nominations(&mut self, seats: u64) -> Result<(), CommandError> {
        let stage = self.stage;
        if self.request.neighbours {
            let count = neighbours::nominate(stage, seats.saturating_add(1))?;
            self.report([
                &format!("{count} 位邻居交了自荐表。"),
                &format!("Neighbours who handed in a nomination form: {count}."),
            ]);
        }

        let mut reviews = 0_u32;
        for member in stage.reviewers()? {
            for nomination in member.all(&stage.path("nominations"))? {
                if text(&nomination, "standing") != "in_review" {
                    continue;
                }
                let path = stage.path(&format!("nominations/{}/reviews", text(&nomination, "id")));
                let etag = format!("\"{}\"", number(&nomination, "version"));
                match member.send("POST", &path, &etag, &json!({ "verdict": "accept" })) {
                    Ok(_) => reviews = reviews.saturating_add(1),
                    Err(refused) if refused.code == "reviewed_twice" => {}
                    Err(refused) => return Err(refused.into()),
                }
            }
        }

        self.report([
            &format!("筹备组成员补上了 {reviews} 次审核，意见都是通过。"),
            &format!("Approvals added by other staff: {reviews}."),
        ]);
        Ok(())
    }

    /// Waits for the deadline if the user has published a call for candidates.
    fn wait_for_nominations(&mut self) -> Result<(), CommandError> {
        let (timeline, _) = self.stage.chair()?.get(&self.stage.path("road"))?;
        let blockers = list(timeline.get("next").unwrap_or(&Value::Null), "blockers");
        if !blockers.iter().any(|blocker| text(blocker, "code") == "nominations_open") {
            return Ok(());
        }

        paperwork::skip_nomination_period(self.stage)?;
        self.report_date()
    }

    fn announce(&mut self) -> Result<(), CommandError> {
        let (timeline, _) = self.stage.chair()?.get(&self.stage.path("road"))?;
        let dates = timeline.get("proposed_voting").unwrap_or(&Value::Null);
        let body = json!({ "opens": dates.get("opens"), "closes": dates.get("closes") });

        self.stage.step("announce", &body)?;
        self.report(["公告了投票日期。", "Announced the voting dates."]);
        Ok(())
    }

    fn open_voting(&mut self, poll: &Value) -> Result<(), CommandError> {
        let stage = self.stage;
        let chair = stage.chair()?;
        self.post_notice("meeting", ["会议公告", "the announcement"])?;

        if !self.has("voters")? {
            chair.post(&stage.path("voters"), &json!({ "made_by": "service" }))?;
            self.report(["为每位表决权人制作了资格码。", "Generated a credential for each voter."]);
        }

        if !self.has("opening")? {
            *self.trustees = trustees::make_key(stage, &mut random(stage.lang)?)?;
            self.report([
                "三位钥匙保管人共同做好了钥匙。",
                "Three trustees generated the election key.",
            ]);

            chair.post(&stage.path("opening"), &json!({}))?;
            self.report(["锁定了保管人、名册和规则。", "Locked the trustees, roll and rules."]);
        }

        let opens = poll.pointer("/meeting/opens").and_then(Value::as_str).and_then(parse_rfc3339);
        stage.advance_clock_to(opens.unwrap_or_default().as_millis())?;
        self.report_date()?;
        stage.wait_for_phase(Phase::Open)
    }

    fn close_voting(&mut self) -> Result<(), CommandError> {
        if self.request.neighbours {
            let count = neighbours::vote(self.stage, self.url)?;
            self.report([
                &format!("{count} 位邻居投了票，都选排在最前面的选项。"),
                &format!("Neighbours who voted for the first answers on the ballot: {count}."),
            ]);
        }

        count::close(self.stage)?;
        self.report_date()
    }

    fn decrypt(&mut self) -> Result<(), CommandError> {
        let (opening, _) = self.stage.chair()?.get(&self.stage.path("opening"))?;
        if opening.get("service_key") == Some(&Value::Bool(true)) {
            return self.stage.wait_for_phase(Phase::Counted);
        }

        if self.trustees.is_empty() {
            return Err(self.fail([
                "保管人是您自己指定的，请用 yepiao trustee 解密",
                "You appointed the trustees yourself, so decrypt with yepiao trustee",
            ]));
        }

        count::decrypt(self.stage, self.trustees, &mut random(self.stage.lang)?)?;
        self.report([
            "两位保管人核对了档案，解密了总数。",
            "Two trustees checked the record and decrypted the totals.",
        ]);
        self.stage.wait_for_phase(Phase::Counted)
    }
}
