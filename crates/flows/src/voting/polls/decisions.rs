//! What a counted poll has decided. Its state does not say that: a poll with too small a turnout
//! also becomes final.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::Value;
use yepiao_assembly::course::Phase;
use yepiao_election::package::AgendaItem;
use yepiao_store::governance::duty;

use crate::voting::polls::Poll;
use crate::{Context, Fault, Result, ResultExt as _};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ItemDecision {
    /// Too few took part, or nothing has the majority that it needs.
    Undecided,
    Rejected,
    /// A matter is carried, a committee is elected, or the offer at this position is chosen.
    Carried(Option<usize>),
}

impl Poll {
    /// The questions that the count has left open.
    pub(crate) fn list_undecided(&self) -> impl Iterator<Item = &AgendaItem> {
        self.items
            .iter()
            .zip(&self.decisions)
            .filter(|(_, decision)| **decision == ItemDecision::Undecided)
            .map(|(item, _)| item)
    }

    /// Whether the count has left every question open.
    pub fn has_decided_nothing(&self) -> bool {
        !self.decisions.is_empty()
            && self.decisions.iter().all(|decision| *decision == ItemDecision::Undecided)
    }

    /// Whether its election was counted, and gave somebody a seat.
    pub fn has_elected_members(&self) -> bool {
        !self.decisions.is_empty() && self.election().is_some() && !self.has_elected_nobody()
    }

    /// Whether its election was counted, and gave nobody a seat.
    pub(crate) fn has_elected_nobody(&self) -> bool {
        self.list_undecided().any(|item| matches!(item, AgendaItem::Committee(_)))
    }
}

/// Loads the decisions of those polls that are counted, with one statement.
pub(crate) fn load_decisions(ctx: &mut Context<'_>, polls: &mut [Poll]) -> Result<()> {
    let is_counted = |poll: &&Poll| (Phase::Counted..=Phase::Filed).contains(&poll.phase());
    let ids: Vec<&str> = polls.iter().filter(is_counted).map(|poll| poll.row.id.as_str()).collect();
    if ids.is_empty() {
        return Ok(());
    }
    for (id, _, certificate) in duty::list_certificates(ctx.conn, &ids)? {
        if let Some(poll) = polls.iter_mut().find(|poll| poll.row.id == id) {
            poll.decisions = read_decisions(&certificate)?;
        }
    }
    Ok(())
}

/// Reads a certificate without checking its signature, which would take statements for each poll.
/// Tasks, tags and proposals depend on it. A result's figures and a term's members always come from
/// the checked certificate.
pub(crate) fn read_decisions(certificate: &str) -> Result<Vec<ItemDecision>> {
    let payload = certificate
        .split('.')
        .nth(1)
        .ok_or(Fault::Impossible("a certificate without a payload"))?;
    let payload =
        URL_SAFE_NO_PAD.decode(payload).or_fault("a certificate that is not base64url")?;
    let payload: Value = serde_json::from_slice(&payload).or_corrupt("results.certificate")?;
    let to_decision =
        |item: &Value| match item.pointer("/readings/by_rule/verdict").and_then(Value::as_str) {
            Some("carried" | "complete" | "seats_empty" | "tied") => {
                let position = item.pointer("/winner/position").and_then(Value::as_u64);
                ItemDecision::Carried(position.and_then(|position| usize::try_from(position).ok()))
            }
            Some("rejected") => ItemDecision::Rejected,
            _ => ItemDecision::Undecided,
        };
    Ok(payload
        .get("items")
        .and_then(Value::as_array)
        .into_iter()
        .flatten()
        .map(to_decision)
        .collect())
}
