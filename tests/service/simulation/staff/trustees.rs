//! Three trustees make the key, and two of them decrypt the totals.

use std::io::Cursor;

use serde_json::{Value, json};
use yepiao::election::json::to_canonical;
use yepiao::election::participants::ceremony::Shape;
use yepiao::election::participants::custody::{self, Custody, Table};
use yepiao::election::record::{Record, ToDecrypt, audit};

use crate::simulation::client::{Actor, Client, fragment, items, text};
use crate::simulation::failure::Invariant;
use crate::simulation::run::Run;
use crate::simulation::step::Step;

const NAMES: [&str; 3] = ["街道马书记", "居委会钱主任", "业主孙老师"];
const THRESHOLD: usize = 2;

pub(in crate::simulation) struct Trustee {
    secret: String,
    custody: Custody,
}

impl Trustee {
    fn post(&self, client: &Client, action: &str, mut body: Value) -> Option<Value> {
        body["secret"] = json!(self.secret);

        client.post(Actor::Visitor, &format!("/api/v1/public/trustee/{action}"), &body).accepted()
    }

    fn read_table(&self, client: &Client) -> Option<Table> {
        let seen = self.post(client, "table", json!({}))?;
        let number = |value: &Value| usize::try_from(value.as_u64().unwrap()).unwrap();

        let mut table = Table::default();
        for message in items(&seen["table"]["messages"]) {
            let step = custody::Step::ALL[number(&message["step"]) - 1];
            table.put(step, number(&message["place"]), text(&message["message"]).into());
        }
        Some(table)
    }
}

impl Run<'_> {
    pub(super) fn make_key(&mut self) -> Option<()> {
        let body = json!({ "members": NAMES, "threshold": THRESHOLD });
        let named = self.post(Actor::Chair, "/trustees", &body).accepted()?;
        let mut rng = self.new_rng();

        for (place, link) in (1..).zip(items(&named["links"])) {
            let shape = Shape::new(NAMES.len(), THRESHOLD.try_into().unwrap()).unwrap();
            let custody = Custody::member("", shape, place, &mut rng).unwrap();
            self.trustees
                .push(Trustee { secret: fragment(text(&link["link"])).to_owned(), custody });
        }

        // In the last pass, everybody only reads the joint key.
        for _ in 0..=custody::Step::ALL.len() {
            for trustee in &mut self.trustees {
                let table = trustee.read_table(&self.client)?;
                let progress = trustee.custody.advance(&table, &mut rng).unwrap().unwrap();

                for (step, message) in &progress.publish {
                    let body = json!({ "step": step.number(), "message": message });
                    trustee.post(&self.client, "messages", body)?;
                }
            }
        }
        Some(())
    }

    /// Trustees act only on a record that they have checked themselves.
    fn audit_as_trustee(&self) -> Option<ToDecrypt> {
        self.client.get(Actor::Visitor, &self.public_path("/count")).accepted()?;

        let request = self.client.request(Actor::Visitor, "GET", "/api/v1/public/trustee/record");
        let download = request.header("Yepiao-Secret", &self.trustees.first()?.secret).send();
        let audited = audit(&Record::open(Cursor::new(download.bytes)).ok()?, &mut |_| {});
        if !audited.report.is_valid() {
            let findings: Vec<_> =
                audited.report.checks.iter().flat_map(|ran| &ran.findings).collect();
            Invariant::ViewsAgree.fail("the trustees reject the record", format!("{findings:?}"));
        }

        audited.decryption
    }

    pub(super) fn sign_closing(&mut self) -> Option<()> {
        self.before(Step::Sign)?;
        let tally = self.audit_as_trustee()?;
        let mut rng = self.new_rng();

        for trustee in &mut self.trustees[..THRESHOLD] {
            trustee.custody.lock(&tally.statement).unwrap();
            let signed = trustee.custody.sign(&tally, &mut rng).unwrap();
            let signature = String::from_utf8(to_canonical(&signed).unwrap()).unwrap();
            trustee.post(&self.client, "signature", json!({ "signature": signature }))?;
        }
        Some(())
    }

    pub(super) fn decrypt(&mut self) -> Option<()> {
        self.before(Step::Decrypt)?;
        let tally = self.audit_as_trustee()?;
        let mut rng = self.new_rng();

        for trustee in &mut self.trustees[..THRESHOLD] {
            let share = trustee.custody.decrypt(&tally, tally.closing.as_ref()?, &mut rng).unwrap();
            trustee.post(
                &self.client,
                "share",
                json!({ "share": String::from_utf8(share).unwrap() }),
            )?;
        }
        Some(())
    }
}
