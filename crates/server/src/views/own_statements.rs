//! An owner's own issues and objections, and their follow-up comments.

use yepiao_flows::governance::issues::approval::HeldReplies;
use yepiao_flows::governance::issues::own::OwnIssue;
use yepiao_flows::owners::raisers::Addition;
use yepiao_flows::voting::results::own_objections::OwnObjection;
use yepiao_store::governance::issue::{IssueState, Party};
use yepiao_store::voting::objection::{ObjectionDecision, ObjectionTopic};

use crate::prelude::*;

/// An issue or an objection to a consultation, as shown to the owner who raised it.
#[response(as = OwnIssue)]
pub struct OwnIssueView {
    number: i64,
    /// The id of the consultation, if the issue is an objection to one.
    list: Option<String>,
    at: Rfc3339,
    state: IssueState,
    overdue: bool,
    withdrawn: bool,
    /// The staff's summary. Missing until they accept the issue.
    summary: Option<String>,
    /// The owner's original text, including any follow-up comments.
    text: Zeroizing<String>,
    /// False if somebody typed the owner's name and number without signing in.
    signed_in: bool,
    /// The newest reply that was not taken down.
    reply: Option<LatestIssueReply>,
    /// Whether staff have taken down the newest reply.
    is_last_reply_taken_down: bool,
    /// The replies that are not public yet.
    held_replies: Vec<HeldReply>,
}

/// A reply from the property company that staff have not approved yet.
#[response]
pub struct HeldReply {
    /// Its position among the issue's replies, from 1.
    reply: i64,
    text: String,
}

impl HeldReply {
    pub fn list(held: HeldReplies) -> Vec<Self> {
        held.into_iter().map(|(reply, text)| Self { reply, text }).collect()
    }
}

/// The latest reply to an issue.
#[response]
struct LatestIssueReply {
    party: Party,
    /// Whether staff entered it on the party's behalf (代录).
    relayed: bool,
    text: String,
}

impl From<OwnIssue> for OwnIssueView {
    fn from(OwnIssue { progress, statement, held_replies }: OwnIssue) -> Self {
        let replies = (1_i64..).zip(progress.replies).map(|(position, reply)| {
            Some(LatestIssueReply {
                party: reply.party,
                relayed: reply.is_relayed,
                text: reply.text.or_else(|| held_replies.get(&position).cloned())?,
            })
        });
        let replies: Vec<Option<LatestIssueReply>> = replies.collect();
        let is_last_reply_taken_down = matches!(replies.last(), Some(None));
        let reply = replies.into_iter().flatten().next_back();

        let row = progress.row;
        Self {
            number: row.number,
            list: row.list_id.map(String::from),
            at: to_rfc3339(row.at),
            state: row.state,
            overdue: progress.is_overdue,
            withdrawn: progress.withdrawn_at.is_some(),
            summary: row.summary,
            signed_in: statement.person.sign_in.is_some(),
            text: statement.text,
            reply,
            is_last_reply_taken_down,
            held_replies: HeldReply::list(held_replies),
        }
    }
}

/// An objection to a poll, as the objector sees it.
#[response(as = OwnObjection)]
pub struct OwnObjectionView {
    /// The poll's id.
    poll: String,
    poll_title: String,
    number: i64,
    about: ObjectionTopic,
    at: Rfc3339,
    withdrawn: bool,
    /// The owner's original text, including any follow-up comments.
    text: Zeroizing<String>,
    /// False if somebody typed the owner's name and number without signing in.
    signed_in: bool,
    /// The decision. This field and `answer` are missing until the objection is answered.
    decision: Option<ObjectionDecision>,
    answer: Option<String>,
}

impl From<OwnObjection> for OwnObjectionView {
    fn from(OwnObjection { row, poll_title, statement }: OwnObjection) -> Self {
        Self {
            withdrawn: row.withdrawn_at().is_some(),
            poll: row.poll_id.into(),
            poll_title,
            number: row.number,
            about: row.about,
            at: to_rfc3339(row.at),
            signed_in: statement.person.sign_in.is_some(),
            text: statement.text,
            decision: row.decision,
            answer: row.decision.and(row.answer),
        }
    }
}

/// A follow-up comment on your own issue or objection, or the withdrawal of an objection.
#[convert(into = Addition)]
#[request]
pub struct NewAddition {
    /// The comment, which is appended to the original text with today's date and is not published.
    /// Optional for a withdrawal.
    #[serde(default)]
    #[schema(max_length = 2000)]
    text: Zeroizing<String>,
    /// Whether to withdraw the objection. This cannot be undone. It requires an owner token
    /// obtained with a verification code, so a remembered sign-in is not enough.
    #[serde(default)]
    withdraws: bool,
}
