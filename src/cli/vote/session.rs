//! Opens a voting session with a slip and gets the token that casting needs.

use std::time::Duration;

use chacha20::ChaCha20Rng;
use serde_json::{Value, json};
use yepiao_crypto::group::{Encoding, Point, Scalar};
use yepiao_election::parameters::Election;
use yepiao_election::possession::Possession;

use super::ask;
use super::link::Link;
use super::report::VoteError;
use crate::cli::client::{Client, RequestError};
use crate::cli::prelude::*;

/// How long to wait before checking again whether the voter's identity has been confirmed.
const CHECK_INTERVAL: Duration = Duration::from_secs(3);
/// How many times to check before giving up.
const MAX_CHECKS: u32 = 600;

/// Somebody who holds a slip for a poll.
pub(in crate::cli) struct Voter<'v> {
    /// A client for the poll's public routes.
    client: &'v Client,
    election: &'v Election,
    link: &'v Link,
    /// The credential's secret key, x in the protocol.
    pub(in crate::cli) secret: Zeroizing<Scalar>,
    /// The public credential, X in the protocol.
    pub(super) credential: Encoding,
}

/// A session that is waiting for the second factor.
pub(in crate::cli) struct Session {
    pub(in crate::cli) secret: Zeroizing<String>,
    /// The pairing code that the voter reads out to a witness.
    pub(in crate::cli) pairing: String,
    levels: Vec<String>,
    /// The tracker of the last ballot that was cast with the slip.
    pub(in crate::cli) tracker: Option<String>,
    /// Whether the service would reject a ballot right now.
    pub(in crate::cli) is_blocked: bool,
}

pub(super) fn string_field(value: &Value, name: &str) -> String {
    value.get(name).and_then(Value::as_str).unwrap_or_default().to_owned()
}

/// Posts the second factor, and returns the token for casting.
pub(in crate::cli) fn exchange(
    client: &Client,
    step: &str,
    body: &Value,
) -> Result<Zeroizing<String>, RequestError> {
    let token = client.post(&format!("cast-sessions/{step}"), body, None)?;
    Ok(Zeroizing::new(string_field(&token, "access_token")))
}

impl<'v> Voter<'v> {
    pub(in crate::cli) fn new(client: &'v Client, election: &'v Election, link: &'v Link) -> Self {
        let secret = link.credential.secret(&link.poll);
        let credential = Point::generator_times(&secret).encode();
        Self { client, election, link, secret, credential }
    }

    /// Fetches a nonce and returns it with a proof of possession of the credential.
    fn build_proof(&self, rng: &mut ChaCha20Rng) -> Result<(String, Value), RequestError> {
        let nonce = string_field(&self.client.post("challenges", &json!({}), None)?, "nonce");
        let possession = Possession {
            weborigin: &self.link.origin,
            phi: self.election.phi(),
            credential: &self.credential,
            nonce: &nonce,
        };
        let proof = possession.prove(&self.secret, &Zeroizing::new(Scalar::random(rng)));
        let proof = json!({ "challenge": proof.challenge.to_string(), "response": proof.response.to_string() });
        Ok((nonce, proof))
    }

    /// Begins a session.
    pub(in crate::cli) fn begin(&self, rng: &mut ChaCha20Rng) -> Result<Session, RequestError> {
        let (nonce, proof) = self.build_proof(rng)?;
        let body = json!({
            "credential": self.credential.to_string(),
            "serial": self.link.serial.as_str(),
            "nonce": nonce,
            "proof": proof
        });
        let response = self.client.post("cast-sessions", &body, None)?;

        let levels = response.get("levels").and_then(Value::as_array).cloned().unwrap_or_default();
        Ok(Session {
            secret: Zeroizing::new(string_field(&response, "session")),
            pairing: string_field(&response, "pairing"),
            levels: levels.iter().filter_map(|level| level.as_str().map(str::to_owned)).collect(),
            tracker: response.get("tracker").and_then(Value::as_str).map(str::to_owned),
            is_blocked: response.get("hindrance").is_some(),
        })
    }

    /// Gets the token for casting. It fails with `not_recognised` until the voter is confirmed.
    pub(in crate::cli) fn fetch_token(
        &self,
        session: &Session,
        rng: &mut ChaCha20Rng,
    ) -> Result<Zeroizing<String>, RequestError> {
        let (nonce, proof) = self.build_proof(rng)?;
        let body = json!({
            "session": session.secret.as_str(),
            "credential": self.credential.to_string(),
            "nonce": nonce,
            "proof": proof
        });
        exchange(self.client, "token", &body)
    }
}

/// Completes the second factor, using the chosen ID method or the first one that the poll accepts.
/// Returns the token for casting.
pub(super) fn verify_identity(
    voter: &Voter<'_>,
    session: &Session,
    chosen: Option<&str>,
    rng: &mut ChaCha20Rng,
    lang: Language,
) -> Result<Zeroizing<String>, VoteError> {
    let client = voter.client;
    let accepts = |level: &str| session.levels.iter().any(|known| known == level);
    let is_official_only = session.levels.as_slice() == ["official"];
    let request = |path| client.post(path, &json!({ "session": session.secret.as_str() }), None);

    if chosen == Some("official") || (chosen.is_none() && is_official_only) {
        let sent = request("cast-sessions/official")?;
        let what = lang.pick(
            "请业主本人在浏览器里打开这个网址，认证以后这里会继续",
            "open this link in a browser, then return here to continue",
        );
        print_error(&format!("{what}: {}", string_field(&sent, "address")));
        return wait_for_confirmation(voter, session, rng, lang);
    }

    if accepts("sms") && chosen.is_none() {
        match request("cast-sessions/code") {
            Ok(sent) => {
                print_error(&build_code_prompt(&sent, lang));

                let typed = ask::line(lang)?;
                let body = json!({ "session": session.secret.as_str(), "level": "sms", "challenge": string_field(&sent, "challenge"),
                    "typed": typed.as_str() });
                return Ok(exchange(client, "confirm", &body)?);
            }
            // Fall back to confirmation by a staff member.
            Err(refused) if refused.code == "voter_has_no_phone" && accepts("witness") => {
                print_error(&refused.text);
            }
            Err(refused) => return Err(refused.into()),
        }
    }

    if accepts("witness") {
        let what = lang.pick(
            "请工作人员看证件，并告诉他这四位数字",
            "show a staff member your ID and these digits",
        );
        print_error(&format!("{what}: {}", session.pairing));
        // This comes second, because programs read the digits from the first line.
        print_error(lang.pick(
            "登记对这次表决有效的，可以改用 --key-file。",
            "if you have a registration that counts in this poll, use --key-file instead.",
        ));
        return wait_for_confirmation(voter, session, rng, lang);
    }

    if !accepts("digits") {
        let what = lang.pick(
            "这里不能确认您的身份，请用纸质选票投票",
            "your identity cannot be verified here; vote on paper",
        );
        return Err(VoteError::new(what));
    }

    print_error(lang.pick("证件号码的后四位：", "the last four characters of the ID number:"));
    let typed = ask::line(lang)?;
    let body = json!({ "session": session.secret.as_str(), "level": "digits", "typed": *typed });
    Ok(exchange(client, "confirm", &body)?)
}

/// Asks for the SMS code, and says when to expect it.
fn build_code_prompt(sent: &Value, lang: Language) -> String {
    if sent.get("sms_unavailable").is_some() {
        let prompt = lang.pick(
            "现在发不出短信。十分钟内恢复的话，验证码会补发；也可以加上 --witness 重新运行，请工作人员核对身份。验证码：",
            "SMS is unavailable, so the code will only arrive if that is fixed within ten minutes. \
             To have staff check your ID instead, start again with --witness. Enter the code:",
        );
        return prompt.to_owned();
    }

    let wait = sent.get("wait_seconds").and_then(Value::as_i64).unwrap_or(0);
    match wait {
        0 => lang.select([
            "验证码已发到名册上的手机。验证码：".to_owned(),
            "a code was sent to your registered phone. Enter the code:".to_owned(),
        ]),
        _ => lang.select([
            format!("这部手机刚收过别的验证码，您的 {wait} 秒后发到名册上的手机。验证码："),
            format!(
                "your registered phone just received another code, so this one will be sent in \
                 {wait} s. Enter the code:"
            ),
        ]),
    }
}

/// Waits until a witness or a real-name service has confirmed the voter's identity.
fn wait_for_confirmation(
    voter: &Voter<'_>,
    session: &Session,
    rng: &mut ChaCha20Rng,
    lang: Language,
) -> Result<Zeroizing<String>, VoteError> {
    for _ in 0..MAX_CHECKS {
        match voter.fetch_token(session, rng) {
            Ok(token) => return Ok(token),
            Err(refused) if refused.code == "not_recognised" => std::thread::sleep(CHECK_INTERVAL),
            Err(refused) => return Err(refused.into()),
        }
    }
    Err(VoteError::new(lang.pick("没有人确认", "nobody confirmed your identity")))
}
