//! Performs the tasks that concern the community, its committee's term and its meetings.

use jiff::civil::Date;

use super::community::{OWNERS, Simulation, items, text};
use crate::builders::attach;
use crate::builders::meetings::{plan, record, scan, step};
use crate::builders::nominations::id_number;
use crate::builders::terms::day;
use crate::prelude::*;
use crate::support::pictures::PAPER;
use crate::support::server::secret;

pub(super) fn phone(owner: usize) -> String {
    format!("1390000000{owner}")
}

fn write_roll() -> String {
    let to_line = |(owner, name): (usize, &str)| {
        format!("1,1,{},80.00,{name},{},{}\n", 101 + owner, id_number(owner + 1), phone(owner))
    };
    let lines: String = OWNERS.into_iter().enumerate().map(to_line).collect();
    format!("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n{lines}")
}

impl<'s> Simulation<'s> {
    pub(super) fn perform(&mut self, task: &Value) {
        let chair = &self.chair;
        let path = &self.path;
        let meeting = format!("{path}/meetings/{}", task["subject"].as_str().unwrap_or_default());
        match text(&task["kind"]) {
            "name_team" => drop(self.find_colleague()),
            "roll_missing" => drop(chair.import_roll(&self.community, write_roll().as_bytes())),
            "poll_missing" => {
                let election = json!({
                    "type": "committee",
                    "title": "选举业主委员会委员",
                    "scope": "whole",
                    "seats": 5,
                    "alternates": 0
                });
                chair
                    .post(
                        &format!("{path}/polls"),
                        &json!({ "title": "首次业主大会", "items": [election] }),
                    )
                    .ok(201);
            }
            "first_meeting" => {
                let due = self.counted_on.parse::<Date>().unwrap() + jiff::Span::new().days(7);
                assert_eq!(task["due"], due.to_string());
                assert!(
                    text(&task["hint"]["zh"]).contains("手填分工"),
                    "no term takes the offices yet: {task}"
                );
                self.upload_members(task);
            }
            "enter_offices" => self.enter_offices(),
            "invite_director" => {
                let invitation = chair
                    .post(&self.term_path("/invitations"), &json!({ "member": task["member"] }))
                    .ok(201);
                self.successor =
                    Some(self.server.accept_invitation(&secret(text(&invitation["link"]))).login);
            }
            "post_rules" => {
                let mut entry =
                    chair.get(&format!("{path}/board/defaults")).ok(200)["adopted_rules"].take();
                entry["kind"] = json!("rules");
                chair.post(&format!("{path}/board"), &entry).ok(201);
            }
            "hand_over" => {
                assert_eq!(
                    task["title"]["zh"], "办理业委会交接",
                    "those who take over read it too"
                );
                chair.request("POST", &self.term_path("/hand-over")).send().ok(204);
                let director = self.successor.take().unwrap();
                self.chair = self.sign_in(&director);
                self.colleague = None;
            }
            "post_agenda" => drop(step(chair, &meeting, "agenda").ok(200)),
            "post_resolutions" => {
                record(chair, &meeting, 5, &[4]).ok(200);
                scan(chair, &meeting).ok(201);
                step(chair, &meeting, "notice").ok(200);
            }
            "post_accounts" => {
                let period =
                    chair.get(&format!("{path}/board/defaults")).ok(200)["due_accounts"].take();
                assert_eq!(period["until"], task["subject"]);
                let figures = json!({ "opening": 0, "income": 500, "spent": 500, "closing": 0 });
                let annexes = [attach(chair, path, "明细", PAPER.as_bytes())];
                let entry = json!({
                    "kind": "accounts",
                    "title": "公共收益",
                    "period": period,
                    "accounts": figures,
                    "annexes": annexes
                });
                chair.post(&format!("{path}/board"), &entry).ok(201);
            }
            "vote_on_contract" => {
                let matter = json!({
                    "type": "matter",
                    "subject": "property_company",
                    "title": "是否选聘安和物业",
                    "text": "合同五年。",
                    "meaning": { "company_decision": "hire" }
                });
                let poll = json!({
                    "title": "选聘物业",
                    "convener": "owners_committee",
                    "items": [matter]
                });
                chair.post(&format!("{path}/polls"), &poll).ok(201);
            }
            "sign_contract" => self.post_contract("2028-10-01", "2033-09-30"),
            "change_company_account" => {
                for account in items(&chair.get(&format!("{path}/company-staff")).ok(200)["items"])
                {
                    chair
                        .request(
                            "DELETE",
                            &format!("{path}/company-staff/{}", text(&account["account"])),
                        )
                        .send()
                        .ok(204);
                }
                chair.add_staff(&self.community, "property_company");
            }
            "fill_seat" => drop(
                chair.post(&self.term_path("/polls"), &json!({ "purpose": "by_election" })).ok(201),
            ),
            "begin_renewal" => drop(
                chair.post(&self.term_path("/polls"), &json!({ "purpose": "renewal" })).ok(201),
            ),
            kind @ ("tell_residents" | "return_papers" | "file_change" | "report_decision") => {
                assert_eq!(task["tickable_duty"], kind, "{task}");
                chair
                    .request(
                        "PUT",
                        &format!("{path}/duties/{kind}/{}/tick", text(&task["subject"])),
                    )
                    .send()
                    .ok(204);
            }
            _ => self.perform_in_poll(task),
        }
    }

    /// Returns a staff account with the `member` role, inviting one if necessary.
    pub(super) fn find_colleague(&mut self) -> Person<'s> {
        let colleague = match &self.colleague {
            Some(login) => self.sign_in(login),
            None => self.chair.add_staff(&self.community, "member"),
        };
        self.colleague = Some(colleague.login.clone());
        colleague
    }

    pub(super) fn post_contract(&self, from: &str, until: &str) {
        let period = json!({ "from": from, "until": until });
        let entry = json!({
            "kind": "service_contract",
            "title": "物业服务合同",
            "text": "见物业办公室。",
            "period": period
        });
        self.chair.post(&format!("{}/board", self.path), &entry).ok(201);
    }

    fn upload_members(&self, task: &Value) {
        let folder = format!("{}/polls/{}/documents/members", self.path, text(&task["poll"]));
        self.chair.request("POST", &folder).raw("application/pdf", PAPER.as_bytes()).send().ok(201);
    }

    /// The first meeting was held on time, which is before the term began.
    fn enter_offices(&self) {
        let term = self.term();
        let meetings = format!("{}/meetings", self.path);
        assert!(
            self.counted_on.as_str() < text(&term["starts_on"])
                && term["starts_on"] == day(self.server, 0),
            "{term}"
        );
        let too_early = self.counted_on.parse::<Date>().unwrap().yesterday().unwrap().to_string();
        self.chair.post(&meetings, &plan(&json!(too_early))).problem(422, "field_invalid");
        self.chair.post(&meetings, &plan(&json!(self.counted_on))).ok(201);
        let first_of_roll = OWNERS
            .iter()
            .find_map(|name| items(&term["members"]).iter().find(|member| member["name"] == *name));
        let offices = json!({
            "starts_on": term["starts_on"],
            "ends_on": term["ends_on"],
            "director": first_of_roll.unwrap()["id"]
        });
        self.chair.put(&self.term_path(""), &format!("\"{}\"", term["version"]), &offices).ok(200);
    }
}
