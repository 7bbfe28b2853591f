//! Casts electronic ballots with the requests of `yepiao vote`, after an SMS code or an ID check by
//! a teller.

use std::fmt::Display;

use rayon::ThreadPoolBuilder;
use rayon::prelude::*;
use serde_json::json;
use yepiao_election::ballot::make::{Sealer, Selection};
use yepiao_election::parameters::Election;
use zeroize::Zeroizing;

use super::slips::Slip;
use super::stage::{SmsCode, Stage};
use crate::cli::client::Client;
use crate::cli::vote::link::Link;
use crate::cli::vote::make_ballot;
use crate::cli::vote::session::{self, Session};
use crate::cli::{CommandError, random};

const CONCURRENT_VOTERS: usize = 12;

pub(crate) struct Voter<'v> {
    pub(crate) slip: &'v Slip,
    pub(crate) choices: Vec<Selection>,
    /// The number that receives the voter's SMS code. Without one, a teller checks the voter's ID.
    pub(crate) phone: Option<&'v str>,
}

fn to_error(fault: impl Display) -> CommandError {
    CommandError(format!("ballot: {fault}"))
}

/// Fetches the poll's election parameters, as the web app does.
pub(crate) fn fetch_election(stage: &Stage) -> Result<Election, CommandError> {
    let file = stage.client.get(&stage.in_public_poll("opening/election.json"))?;

    Election::parse(file.as_bytes()).map_err(to_error)
}

/// What became of a group of voters.
pub(crate) struct Outcome {
    /// The number who have cast a ballot now. It excludes those who had already voted, and those
    /// whom the service would not let vote.
    pub(crate) voted: usize,
    /// The first failure, which does not stop the other voters.
    pub(crate) error: Option<CommandError>,
}

impl Outcome {
    pub(crate) fn into_result(self) -> Result<usize, CommandError> {
        self.error.map_or(Ok(self.voted), Err)
    }
}

/// Lets these voters vote concurrently.
pub(crate) fn cast(stage: &Stage, election: &Election, voters: &[Voter<'_>]) -> Outcome {
    let poll_url = format!("{}/api/v1/public/polls/{}", stage.url, stage.poll);
    let client = Client::direct(poll_url, stage.lang);
    let booth = Booth { stage, client, election, sealer: Sealer::new(election) };

    let vote_all = || voters.par_iter().map(|voter| booth.vote(voter)).collect();
    let results: Vec<_> = match ThreadPoolBuilder::new().num_threads(CONCURRENT_VOTERS).build() {
        Ok(threads) => threads.install(vote_all),
        Err(error) => vec![Err(to_error(error))],
    };

    Outcome {
        voted: results.iter().filter(|result| matches!(result, Ok(true))).count(),
        error: results.into_iter().find_map(Result::err),
    }
}

/// What all voters share.
struct Booth<'b> {
    stage: &'b Stage,
    /// A client for the poll's public routes.
    client: Client,
    election: &'b Election,
    sealer: Sealer<'b>,
}

impl Booth<'_> {
    /// Returns whether the voter has cast a ballot now.
    fn vote(&self, voter: &Voter<'_>) -> Result<bool, CommandError> {
        let Self { stage, client, election, .. } = self;
        let rng = &mut random(stage.lang)?;

        let link = Link::parse(&voter.slip.link).ok_or_else(|| to_error(&voter.slip.serial))?;
        let holder = session::Voter::new(client, election, &link);

        let session = holder.begin(rng)?;
        if session.is_blocked || session.tracker.is_some() {
            return Ok(false);
        }

        let token = match voter.phone {
            Some(phone) => self.enter_code(&session, phone)?,
            None => {
                let [teller, _] = &stage.tellers;
                let attestation =
                    json!({ "serial": link.serial.as_str(), "pairing": session.pairing });
                teller.post(&stage.in_poll("attestations"), &attestation)?;
                holder.fetch_token(&session, rng)?
            }
        };

        let ballot = make_ballot(&self.sealer, &holder.secret, &voter.choices, rng, stage.lang)?;
        let body = json!({ "ballot": String::from_utf8_lossy(&ballot) });
        client.post("ballots", &body, Some(&token))?;
        Ok(true)
    }

    /// Exchanges an SMS code for the token that casting needs.
    fn enter_code(
        &self,
        session: &Session,
        phone: &str,
    ) -> Result<Zeroizing<String>, CommandError> {
        let session = session.secret.as_str();
        let request =
            || self.client.post("cast-sessions/code", &json!({ "session": session }), None);
        let SmsCode { challenge, code } = self.stage.receive_code(phone, request)?;

        let answer =
            json!({ "session": session, "level": "sms", "challenge": challenge, "typed": code });
        Ok(session::exchange(&self.client, "confirm", &answer)?)
    }
}
