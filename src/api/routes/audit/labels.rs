//! Labels for the actions of the audit log.

use serde_json::Value;

use crate::api::list::BilingualStr;
use crate::flows::audit::Action;
use crate::store::audit::Entry;

/// Each action's name in the log, with its label in Chinese and English.
const ACTION_LABELS: &[(&str, BilingualStr)] = &[
    ("community.founded", ["新建小区", "Estate entered"]),
    ("community.changed", ["修改小区资料", "Estate's data changed"]),
    ("community.office_assigned", ["更改小区所属的街道", "Estate's street office changed"]),
    ("office.created", ["新建街道或区", "Street office or district created"]),
    ("office.changed", ["修改街道或区的资料", "Street office or district changed"]),
    ("rehearsal.begun", ["开始彩排", "Rehearsal begun"]),
    ("rehearsal.ended", ["彩排结束，已删除", "Rehearsal deleted"]),
    ("looked.record", ["下载不再公开的选举档案", "Downloaded a record that is no longer public"]),
    ("looked.record_for_roll_unit", ["业主验证身份后下载选举档案", "An owner downloaded a record"]),
    ("retention.erased", ["保存期限已满，资料已删除", "Data erased at the end of their retention"]),
    ("retention.held", ["因争议暂停删除资料", "Erasure put on hold"]),
    ("retention.hold_lifted", ["恢复到期删除", "Hold on erasure ended"]),
    ("community.erased", ["删除整个小区", "Estate erased"]),
    ("staff.invited", ["发出邀请", "Invitation made"]),
    ("staff.invitation_withdrawn", ["收回邀请", "Invitation withdrawn"]),
    ("staff.joined", ["接受邀请，开始工作", "Invitation accepted"]),
    ("staff.buildings_assigned", ["分配楼栋", "Buildings assigned"]),
    ("staff.role_removed", ["取消一项工作", "Role removed"]),
    ("staff.role_passed_on", ["按业委会的职务取得角色", "Role received with an office on the committee"]),
    ("term.begun", ["登记一届业委会", "Committee's term begun"]),
    ("term.changed", ["修改业委会的任期、分工或委员资料", "Committee's dates, offices or members' details changed"]),
    ("term.event_recorded", ["登记委员变动", "Change of the committee recorded"]),
    ("term.event_withdrawn", ["撤销委员变动", "Change of the committee taken back"]),
    ("term.handed_over", ["完成交接", "Roles handed over"]),
    ("account.reset_made", ["生成重设密码的链接", "Link to reset a password made"]),
    ("account.password_reset", ["用链接重设密码", "Password reset by a link"]),
    ("account.password_changed", ["修改密码", "Password changed"]),
    ("account.name_changed", ["修改自己的姓名", "Own name changed"]),
    ("account.phone_changed", ["修改自己的手机号", "Own phone number changed"]),
    ("session.token_reused", ["登录可能被人冒用，已退出登录", "A session's token was used twice; the session was ended"]),
    ("account.sign_in_locked", ["密码多次输错，暂停登录", "Sign-in locked after wrong passwords"]),
    ("notice.begun", ["起草公告", "Notice drafted"]),
    ("notice.changed", ["修改公告草稿", "Draft of a notice changed"]),
    ("notice.discarded", ["删除公告草稿", "Draft of a notice discarded"]),
    ("notice.frozen", ["公告定稿", "Notice frozen"]),
    ("notice.posted", ["登记公告张贴或取下", "Notice recorded as hung or gone"]),
    ("looked.posting", ["查看公告栏照片", "Looked at the photo of a notice board"]),
    ("meeting.drafted", ["起草或修改业委会会议", "Meeting of the committee drafted"]),
    ("meeting.discarded", ["删除没有公告的业委会会议", "Meeting deleted before anything was posted"]),
    ("meeting.called", ["公告业委会会议的议程", "Agenda of a meeting posted"]),
    ("meeting.cancelled", ["取消业委会会议", "Meeting called off"]),
    ("meeting.recorded", ["填写业委会会议记录", "Minutes of a meeting entered"]),
    ("meeting.posted", ["公告业委会会议的决定", "Resolutions of a meeting posted"]),
    ("duty.ticked", ["把到期要办的事标为已办", "Duty ticked as done"]),
    ("duty.unticked", ["撤销“已办”", "Tick of a duty taken back"]),
    ("list.exported", ["把列表存为 Excel", "Saved a list as a spreadsheet"]),
    ("looked.for_name", ["按姓名查找业主", "Searched for an owner by name"]),
    ("message.tried", ["给自己发测试短信", "Test message sent"]),
    ("roll.import_begun", ["上传名册文件", "Roll file uploaded"]),
    ("roll.word_forgotten", ["收回对名册用词的解释", "Meaning of a word in rolls taken back"]),
    ("roll.import_mapped", ["更正名册文件的列", "Columns of a roll file corrected"]),
    ("roll.row_decided", ["处理名册文件的一行", "Row of a roll file decided"]),
    ("roll.row_undone", ["撤销对一行的处理", "Decision about a row undone"]),
    ("roll.rows_decided", ["一次处理名册文件的多行", "Rows of a roll file decided together"]),
    ("roll.rows_undone", ["撤销对多行的处理", "Decisions about many rows undone"]),
    ("roll.import_discarded", ["放弃导入", "Import discarded"]),
    ("roll.taken", ["采用名册文件", "Roll file accepted"]),
    ("roll.overlap_decided", ["核对产权人部分相同的房屋", "Decided about voters who share owners"]),
    ("looked.roll_row", ["查看名册文件的一行", "Looked at a row of a roll file"]),
    ("looked.roll_rows", ["下载名册文件里待补的行", "Downloaded open rows of a roll file"]),
    ("looked.roll_names", ["查看名册文件里的业主姓名", "Looked at owners' names in a roll file"]),
    ("looked.roll_unit", ["查看一户的产权人和电话", "Looked at a flat's owners and phone numbers"]),
    ("roll.amended", ["更正名册", "Roll corrected"]),
    ("roll.restored", ["恢复名册的旧版本", "Restored an older version of the roll"]),
    ("voting.voter_attested", ["确认业主身份", "Voter's identity confirmed"]),
    ("voting.voter_identified", ["实名核验了一位业主", "Voter identified by the real-name service"]),
    ("voting.ballot_voided", ["作废一张电子选票", "Ballot voided"]),
    ("claim.made", ["业主提交登记", "Owner's claim filed"]),
    ("claim.withdrawn", ["业主撤回登记", "Claim withdrawn by the owner"]),
    ("claim.confirmed", ["确认业主登记", "Claim confirmed"]),
    ("claim.rejected", ["退回业主登记", "Claim rejected"]),
    ("nomination.made", ["收到候选人报名", "Nomination received"]),
    ("nomination.changed", ["修改报名表", "Nomination changed"]),
    ("nomination.identified", ["核对候选人证件", "Nominee's identity checked"]),
    ("nomination.reviewed", ["审查报名", "Nomination reviewed"]),
    ("nomination.reopened", ["重新审查报名", "Reviews of a nomination set aside"]),
    ("nomination.withdrawn", ["退出报名", "Nomination withdrawn"]),
    ("candidates.draw_announced", ["公布抽签办法", "Lot for the order of candidates announced"]),
    ("candidates.draw_seeded", ["填写抽签号码", "Number of the lot entered"]),
    ("looked.nomination", ["查看报名表", "Looked at a nomination"]),
    ("looked.nominees", ["查看报名人的姓名", "Looked at the nominees' names"]),
    ("looked.claim", ["查看业主登记的材料", "Looked at a claim"]),
    ("looked.staff_contact", ["查看同事的电话", "Looked at a colleague's phone number"]),
    ("poll.begun", ["新建表决", "Vote begun"]),
    ("poll.changed", ["修改表决事项", "Questions changed"]),
    ("poll.contact_set", ["填写联系方式", "Contact for owners set"]),
    ("poll.rules_chosen", ["选择规则", "Rules chosen"]),
    ("poll.staff_named", ["指定监票、计票或送票人员", "Teller or canvasser appointed"]),
    ("poll.staff_dismissed", ["撤换监票、计票或送票人员", "Teller or canvasser dismissed"]),
    ("poll.moved", ["表决进入下一步或退回", "Vote moved to another step"]),
    ("trustees.named", ["指定开票受托人", "Trustees named"]),
    ("trustees.linked", ["给受托人换新链接", "New link for a trustee"]),
    ("trustees.message", ["受托人完成一步", "Step of a trustee received"]),
    ("trustees.complete", ["开票钥匙已经做好", "Key of the vote completed"]),
    ("voters.frozen", ["锁定名册", "Roll frozen for the vote"]),
    ("voters.exported", ["导出名单给资格码制作方", "Voter list exported for the authority"]),
    ("voters.points_imported", ["导入资格码的公开部分", "Public credentials imported"]),
    ("slips.reissued", ["补一张通知单", "Slip replaced"]),
    ("slips.sent", ["用短信发通知单", "Slip sent by SMS"]),
    ("slips.credential_released", ["业主凭编号取得通知单", "Slip released to its owner"]),
    ("slips.voided", ["作废通知单，不补", "Slip voided"]),
    ("slips.delivered", ["登记通知单送达", "Delivery of a slip recorded"]),
    ("slips.delivery_taken_back", ["标明送达记录有误", "Delivery record marked as wrong"]),
    ("slips.door_visited", ["登记上门情况", "Visit at a door recorded"]),
    ("slips.visit_taken_back", ["撤销上门记录", "Visit marked as wrong"]),
    ("slips.photo_rule_set", ["设定送达拍照要求", "Rule on photos of deliveries set"]),
    ("looked.deliveries", ["查看签收人、签名或送达照片", "Looked at recipients or photos of deliveries"]),
    ("slips.stair_reminded", ["给一个单元发投票提醒", "Stair reminded to vote"]),
    ("slips.request_done", ["办完业主要纸质选票或通知单的申请", "Request for a paper ballot or a slip marked as done"]),
    ("slips.printed", ["导出没有资格码的通知单", "Slips without credentials exported"]),
    ("looked.credentials", ["打印投票通知单", "Printed slips"]),
    ("opening.prepared", ["完成投票准备", "Voting prepared"]),
    ("count.begun", ["开始计票", "Count begun"]),
    ("count.tallied", ["算出加密的总数", "Encrypted sums computed"]),
    ("count.signed", ["受托人签字确认截止", "Trustee signed the closing statement"]),
    ("count.shared", ["受托人参加开票", "Trustee took part in the decryption"]),
    ("count.counted", ["开票完成", "Result decrypted and signed"]),
    ("papers.printed", ["制作纸质选票编号", "Serials of paper ballots made"]),
    ("papers.forms_printed", ["打印纸质选票", "Paper ballots printed"]),
    ("papers.issued", ["登记纸质选票给业主", "Paper ballots issued"]),
    ("papers.handed_over", ["把纸质选票交给业主", "Paper ballot handed over"]),
    ("papers.returned", ["收回一张纸质选票", "Paper ballot returned"]),
    ("papers.tallied", ["录入纸质选票计票结果", "Count of paper ballots entered"]),
    ("papers.sheet_scanned", ["上传签字的计票单", "Signed count sheet uploaded"]),
    ("papers.sheet_sealed", ["封存计票单", "Count sheet sealed"]),
    ("papers.begun_anew", ["重新计票", "Began the count of the papers anew"]),
    ("list.drafted", ["起草意见征集或记名表决", "Named list drafted"]),
    ("list.changed", ["修改意见征集或记名表决的草稿", "Draft of a named list changed"]),
    ("list.discarded", ["删除意见征集或记名表决的草稿", "Draft of a named list deleted"]),
    ("list.published", ["发布意见征集或记名表决", "Named list published"]),
    ("list.closed", ["结束意见征集或记名表决，公布结果", "Named list closed"]),
    ("list.shares_saved", ["保存记名表决的费用分摊", "Shares of a signed vote's cost saved"]),
    ("list.cancelled", ["取消意见征集或记名表决", "Named list cancelled"]),
    ("list.scanned", ["上传意见征集或记名表决的扫描件", "Scan of a named list uploaded"]),
    ("list.line_entered", ["代业主登记答复", "Line entered for an owner"]),
    ("list.comment_answered", ["答复草案意见", "Comment on a draft answered"]),
    ("looked.list_lines", ["查看意见征集或记名表决里的姓名和意见", "Looked at the lines of a named list"]),
    ("mandate.recorded", ["登记委托、监护或帮扶", "Recorded a proxy, guardian or help"]),
    ("mandate.withdrawn", ["撤回委托、监护或帮扶", "Withdrew a proxy, guardian or help"]),
    ("papers.offline_prepared", ["备好断网登记表", "Prepared the form for a network failure"]),
    ("papers.entered_afterwards", ["补录信封", "Entered an envelope afterwards"]),
    ("papers.entry_discarded", ["删除没有确认的补录", "Discarded an unconfirmed entry"]),
    ("papers.boxes_opened", ["登记开箱", "Recorded the opening of the boxes"]),
    ("papers.boxes_in_use", ["票箱留到截止后再取信封", "Boxes will be emptied after the end"]),
    ("papers.box_seal_confirmed", ["确认封箱时间", "Confirmed when a box was sealed"]),
    ("annex.uploaded", ["上传附件", "Uploaded an annex"]),
    ("board.posted", ["在公告栏发布公告", "Posted an entry on the board"]),
    ("board.taken_down", ["撤下公告栏的公告或附件", "Took down an entry of the board, or its files"]),
    ("document.added", ["上传材料", "Uploaded a document"]),
    ("document.removed", ["删除材料", "Deleted a document"]),
    ("document.looked", ["查看材料", "Looked at a document"]),
    ("filing.minutes_written", ["填写会议记录", "Wrote the minutes"]),
    ("filing.dealing_recorded", ["登记备案经过", "Recorded a dealing with the office"]),
    ("filing.dealing_removed", ["删除一条备案经过", "Deleted a dealing with the office"]),
    ("filing.exported", ["下载备案包", "Downloaded the filing bundle"]),
    ("candidates.struck", ["候选人退出或除名", "Struck a candidate off"]),
    ("looked.paper_sheet", ["查看签字的计票单", "Looked at the signed count sheet"]),
    ("issue.raised", ["议事厅收到问题或异议", "Issue received"]),
    ("issue.assigned", ["受理问题，定下由谁办理", "Issue assigned"]),
    ("issue.answered", ["答复问题", "Issue answered"]),
    ("issue.reply_taken_down", ["撤下一条答复", "Reply taken down"]),
    ("issue.linked", ["把问题转为会议、调查或表决", "Issue led to a meeting, survey or vote"]),
    ("looked.issue", ["查看问题原文", "Looked at an issue"]),
    ("objection.raised", ["收到异议", "Objection received"]),
    ("objection.answered", ["答复异议", "Objection answered"]),
    ("looked.objection", ["查看异议", "Looked at an objection"]),
];

/// Labels for the steps of a poll. The log stores the step in the `action` field of the details of `poll.moved`.
const STEP_LABELS: &[(&str, BilingualStr)] = &[
    ("publish_roll", ["公布业主名册", "Roll published"]),
    ("open_nomination", ["开始候选人报名", "Nominations opened"]),
    ("publish_candidates", ["公布候选人", "Candidates published"]),
    ("announce", ["发布会议公告", "Meeting announced"]),
    ("open", ["开始投票", "Voting begun"]),
    ("extend", ["延长投票", "Voting extended"]),
    ("close", ["投票截止", "Voting ended"]),
    ("count", ["计票完成", "Count completed"]),
    ("publish_result", ["公布结果", "Result published"]),
    ("make_final", ["结果生效", "Result made final"]),
    ("file", ["记下已经备案", "Filing recorded"]),
    ("go_back", ["退回到前面的步骤", "Went back to an earlier step"]),
    ("cancel", ["取消这次表决", "Vote cancelled"]),
    ("excuse_notice", ["公告没有贴够，写明理由后照常投票", "Gave a reason to vote although the notice has not hung as required"]),
];

/// The label of an entry's action. `None` if the action was added in a later version.
pub(super) fn label(entry: &Entry) -> Option<BilingualStr> {
    let find_label =
        |table: &[(&str, BilingualStr)], name: &str| table.iter().find(|(key, _)| *key == name).map(|(_, label)| *label);
    let step_label = || find_label(STEP_LABELS, serde_json::from_str::<Value>(&entry.details).ok()?.get("action")?.as_str()?);
    (entry.action == Action::PollMoved.as_str()).then(step_label).flatten().or_else(|| find_label(ACTION_LABELS, &entry.action))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::{ACTION_LABELS, Action, STEP_LABELS};
    use crate::store::TextEnum as _;
    use crate::store::poll_step::StepAction;

    #[test]
    fn every_step_has_words() {
        for name in StepAction::ALL.iter().map(|action| action.as_str()) {
            assert!(STEP_LABELS.iter().any(|(key, _)| *key == name), "{name}");
        }
    }

    #[test]
    fn every_action_has_words() {
        let names: BTreeSet<&str> = Action::ALL.iter().map(|action| action.as_str()).collect();
        assert_eq!(names, ACTION_LABELS.iter().map(|(name, _)| *name).collect());
        assert_eq!((names.len(), ACTION_LABELS.len()), (Action::ALL.len(), Action::ALL.len()), "a word stands twice");
    }
}
