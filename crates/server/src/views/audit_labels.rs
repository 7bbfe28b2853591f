//! Human-readable labels for audit log entries.

use serde_json::Value;
use yepiao_election::language::Text;
use yepiao_flows::accounts::audit::Action;
use yepiao_store::TextEnum as _;
use yepiao_store::accounts::audit::Entry;
use yepiao_store::voting::poll_step::StepAction;

/// The label of an entry's action. `None` if the action was added in a later version.
pub fn label(entry: &Entry) -> Option<Text> {
    let action = Action::parse(&entry.action)?;

    // All steps of a poll are logged as one action. The field `action` of the details says which
    // step it was.
    let read_step = || {
        StepAction::parse(
            serde_json::from_str::<Value>(&entry.details).ok()?.get("action")?.as_str()?,
        )
    };

    Some((action == Action::PollMoved).then(read_step).flatten().map_or(action.label(), step_label))
}

const fn step_label(step: StepAction) -> Text {
    match step {
        StepAction::PublishRoll => ["公布业主名册", "Roll published"],
        StepAction::OpenNomination => ["开始候选人报名", "Nominations opened"],
        StepAction::PublishCandidates => ["公布候选人", "Candidates published"],
        StepAction::Announce => ["发布会议公告", "Meeting announced"],
        StepAction::Open => ["开始投票", "Voting started"],
        StepAction::Extend => ["延长投票", "Voting extended"],
        StepAction::Close => ["投票截止", "Voting ended"],
        StepAction::Count => ["计票完成", "Count completed"],
        StepAction::PublishResult => ["公布结果", "Result published"],
        StepAction::MakeFinal => ["结果生效", "Result made final"],
        StepAction::File => ["记下已经备案", "Filing recorded"],
        StepAction::GoBack => ["退回到前面的步骤", "Went back to an earlier step"],
        StepAction::Cancel => ["取消这次表决", "Vote cancelled"],
        StepAction::ExcuseNotice => [
            "公告没有贴够，写明理由后照常投票",
            "Gave a reason to start voting without the full notice period",
        ],
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde_json::json;

    use super::*;

    fn entry(action: &str, details: &Value) -> Entry {
        Entry {
            chain: String::new(),
            seq: 0,
            at: yepiao_store::Timestamp::EPOCH,
            account_id: None,
            action: action.to_owned(),
            object: String::new(),
            details: details.to_string(),
            previous: String::new(),
            digest: String::new(),
        }
    }

    /// New actions do not have to be added to the snapshot. Update it only when you reword a label
    /// on purpose.
    #[test]
    fn action_and_step_labels_match_the_snapshot() {
        for line in include_str!(concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../tests/data/snapshots/audit_actions.tsv"
        ))
        .lines()
        {
            let [kind, word, chinese, english]: [&str; 4] =
                line.split('\t').collect::<Vec<_>>().try_into().unwrap();
            let entry = if kind == "step" {
                entry("poll.moved", &json!({ "action": word }))
            } else {
                entry(word, &json!({}))
            };
            assert_eq!(label(&entry), Some([chinese, english]), "{word}");
        }
        assert_eq!(label(&entry("added.later", &json!({}))), None);
    }

    #[test]
    fn every_action_has_a_unique_name() {
        let words: BTreeSet<&str> = Action::ALL.iter().map(|action| action.as_str()).collect();
        assert_eq!(words.len(), Action::ALL.len());
    }
}
