//! Trustees' clients, which make a poll's key and decrypt its totals.

use chacha20::ChaCha20Rng;
use rand_core::SeedableRng as _;
use serde_json::{Value, json};
use yepiao::election::json::to_canonical;
use yepiao::election::log::closing::Closing;
use yepiao::election::participants::ceremony::Shape;
use yepiao::election::participants::custody::{Custody, Step, Table};
use yepiao::election::record::ToDecrypt;
use yepiao::election::trustees::Trustees;

use super::{Announced, rng};
use crate::support::server::{Answer, Server};

pub(crate) const TRUSTEES: [&str; 3] = ["街道赵书记", "居委会钱主任", "业主孙老师"];

/// A trustee's client, which holds the link secret and the private key.
pub(crate) struct Program {
    pub(crate) secret: String,
    pub(crate) custody: Custody,
    pub(crate) rng: ChaCha20Rng,
}

impl Program {
    pub(crate) fn new(secret: &str, member: usize) -> Self {
        let mut rng = ChaCha20Rng::from_seed([u8::try_from(member).unwrap(); 32]);
        let custody = Custody::member("", Shape::new(3, 2).unwrap(), member, &mut rng).unwrap();
        Self { secret: secret.to_owned(), custody, rng }
    }

    /// Fetches the other trustees' messages and sends the next ones. Returns the joint key once it
    /// is complete.
    pub(crate) fn exchange_messages(&mut self, server: &Server) -> Option<Vec<u8>> {
        let seen =
            server.post("/api/v1/public/trustee/table", &json!({ "secret": self.secret })).ok(200);
        let mut table = Table::default();
        for message in seen["table"]["messages"].as_array().unwrap() {
            let step = Step::ALL[usize::try_from(message["step"].as_u64().unwrap()).unwrap() - 1];
            let member = usize::try_from(message["place"].as_u64().unwrap()).unwrap();
            table.put(step, member, message["message"].as_str().unwrap().as_bytes().to_vec());
        }

        let progress = self.custody.advance(&table, &mut self.rng).unwrap().unwrap();
        for (step, message) in &progress.publish {
            self.submit_message(server, step.number(), message).ok(200);
            // Resending a message is harmless.
            self.submit_message(server, step.number(), message).ok(200);
        }
        progress.joint
    }

    pub(crate) fn submit_message(&self, server: &Server, step: usize, message: &str) -> Answer {
        let body = json!({ "secret": self.secret, "step": step, "message": message });
        server.post("/api/v1/public/trustee/messages", &body)
    }

    pub(crate) fn download_record(&self, server: &Server) -> Answer {
        let request = server.request("GET", "/api/v1/public/trustee/record");
        request.header("Yepiao-Secret", &self.secret).send()
    }

    pub(crate) fn signature_body(&mut self, what: &ToDecrypt) -> Value {
        self.custody.lock(&what.statement).unwrap();
        let signed = self.custody.sign(what, &mut rng()).unwrap();
        json!({
            "secret": self.secret,
            "signature": String::from_utf8(to_canonical(&signed).unwrap()).unwrap()
        })
    }

    /// Signs the closing statement and submits the signature.
    pub(crate) fn submit_signature(&mut self, server: &Server, what: &ToDecrypt) -> Answer {
        server.post("/api/v1/public/trustee/signature", &self.signature_body(what))
    }

    /// Computes the partial decryptions of the headcount and area tallies.
    pub(crate) fn compute_share(&mut self, what: &ToDecrypt, closing: &Closing) -> String {
        String::from_utf8(self.custody.decrypt(what, closing, &mut rng()).unwrap()).unwrap()
    }

    pub(crate) fn gives(&self, server: &Server, share: &str) -> Answer {
        server
            .post("/api/v1/public/trustee/share", &json!({ "secret": self.secret, "share": share }))
    }
}

/// Runs key generation with three trustee clients.
pub(crate) fn make_key(server: &Server, poll: &Announced<'_>) -> Vec<Program> {
    let secrets = poll.appoint_trustees();
    let mut programs: Vec<Program> =
        (1..).zip(&secrets).map(|(member, secret)| Program::new(secret, member)).collect();

    // Invalid or premature messages are rejected and not stored.
    let wrong = programs[1].submit_message(server, 1, "{}").problem(422, "field_invalid");
    assert!(wrong["errors"][0]["detail"].as_str().unwrap().contains(TRUSTEES[1]), "{wrong}");
    programs[1].submit_message(server, 2, "{}").problem(409, "step_too_early");

    for round in 0..4 {
        for program in &mut programs {
            assert!(program.exchange_messages(server).is_none() || round >= 2);
        }
    }
    programs[0].submit_message(server, 1, "{}").problem(409, "message_given");

    let list = poll.chair.get(&format!("{}/trustees", poll.path)).ok(200)["list"]
        .as_str()
        .unwrap()
        .to_owned();
    let joint = programs[0].exchange_messages(server).unwrap();
    assert_eq!(list.as_bytes(), [b"[", joint.as_slice(), b"]"].concat());
    assert_eq!(Trustees::parse(list.as_bytes()).1, []);

    // Trustees cannot be replaced by accident once they have started.
    let again = json!({ "members": TRUSTEES, "threshold": 2 });
    poll.chair.post(&format!("{}/trustees", poll.path), &again).problem(409, "trustees_began");

    // Replacing a lost link invalidates the old one.
    let another =
        poll.chair.request("POST", &format!("{}/trustees/2/link", poll.path)).send().ok(201);
    programs[1].submit_message(server, 1, "{}").problem(410, "trustee_link_worthless");
    programs[1].secret = another["link"].as_str().unwrap().split_once('#').unwrap().1.to_owned();
    programs
}

/// Replaces one decryption factor with another, so that the share is well-formed but invalid.
pub(crate) fn falsify_share(share: &str) -> String {
    let parsed: Value = serde_json::from_str(share).unwrap();
    let factor = |at: usize| parsed["people"]["decryption_factors"][0][at].as_str().unwrap();
    share.replacen(factor(0), factor(1), 1)
}
