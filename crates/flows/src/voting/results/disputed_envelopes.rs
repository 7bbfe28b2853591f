//! Publishes two tellers' dispute about an envelope as an upheld objection.

use yepiao_election::disclosure::Returned;
use yepiao_store::voting::objection::ObjectionTopic;
use yepiao_store::voting::paper::InvalidReason;

use crate::base::statement::Statement;
use crate::base::submission_limits::Submitter;
use crate::voting::balloting::opening;
use crate::voting::balloting::paper::{Envelope, load_voter};
use crate::voting::convening::prelude::*;
use crate::voting::results::objections::{self, Answer, ObjectionInput};

/// Stands in for the objector, whom a published answer must not name.
const OBJECTOR: &str = "收票台";

/// Raises and upholds an objection to the voter's ballot, and returns its number.
pub(crate) fn publish(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    envelope: &Envelope,
    reason: InvalidReason,
    [first, second]: &[String; 2],
) -> Result<i64> {
    let Returned { noun, measure, damage: [damage, _], .. } = poll.ballot().returned();
    let fault = describe_fault(reason, damage);
    let moment = if poll.has_signed_ballots() { "计票" } else { "拆信封" };

    let text = Zeroizing::new(format!("{noun} {}：{fault}。", envelope.serial.grouped()));
    let mut statement = Statement::new(OBJECTOR, OBJECTOR, OBJECTOR, text);
    statement.person.flat = Some(opening::to_address(&load_voter(ctx, poll, envelope.number)?));

    let input = ObjectionInput { about: ObjectionTopic::Ballot.as_str().to_owned(), statement };
    let number = objections::submit(ctx, &poll.row.id, &input, Submitter::Staff)?;

    let answer = Answer {
        decision: "upheld".to_owned(),
        summary: format!("一{measure}{noun}登记为有效以后，发现{fault}"),
        answer: format!(
            "{first}、{second}在{moment}以前复核属实。登记不能撤销，这张票列为有争议；它可能改变结果的，要先作出处理决定，结果才能生效。"
        ),
        disputed: None,
        voters: Some(vec![envelope.number]),
        miscount: None,
    };
    let version = objections::find(ctx, poll, number)?.version;
    objections::answer(ctx, access, poll, number, version, &answer)?;
    Ok(number)
}

fn describe_fault(reason: InvalidReason, damage: &str) -> String {
    match reason {
        InvalidReason::Unsigned => "没有签名".to_owned(),
        InvalidReason::NotTheVoter => "不是业主本人或代理人交的".to_owned(),
        InvalidReason::Torn => format!("已经{damage}"),
        InvalidReason::Spoiled => "业主写错了".to_owned(),
        _ => "有其他问题".to_owned(),
    }
}
