//! Refusals about committees, the notice board, issues, consultations and petitions.

refusal_table! {
    /// The community has no committee.
    NoTerm => (
        409,
        "no_term",
        [
            "这个小区还没有登记业委会。请先在“小区事务”的“业委会”里登记",
            "The community has no committee yet. Enter it under “Committee” first"
        ]
    ),
    /// The committee's term has ended.
    TermEnded => (
        409,
        "term_ended",
        [
            "本届业委会任期已结束，不能再召集会议或作决定。换届选举请由换届小组、居委会或街道召集；其他事项要由街道/社区邀请的临时负责人办理。新一届已经选出的，由街道/社区或临时负责人登记；街道/社区还没有账号的，请找网站的运营方邀请",
            "The committee's term has ended, so it cannot call meetings or make decisions. The renewal group, residents' committee or subdistrict office calls the next election. For other matters, the supervisor must invite a caretaker. If a new committee has already been elected, the supervisor or caretaker can enter it. If there is no supervisor, ask the operator to invite one"
        ]
    ),
    /// A later committee exists.
    TermReplaced => (
        409,
        "term_replaced",
        [
            "已经有新一届业委会了，往届的记录不能再改。请刷新页面",
            "A new committee has taken office, so this term can no longer be changed. Reload the page"
        ]
    ),
    /// The person's status on the committee does not allow this change.
    NotSitting => (
        409,
        "not_sitting",
        [
            "这位现在的身份不能办这件事：可能已经离任、已经递补，或者还是候补。请刷新页面再看",
            "You cannot do that for this person. They may have left, already have a seat, or still be an alternate. Reload the page"
        ]
    ),
    /// The committee has no vacant seat.
    NoVacancy => (
        409,
        "no_vacancy",
        [
            "业委会现在没有空缺的席位。请先登记离任，或者先撤销递补",
            "The committee has no vacant seat. First record who has left, or undo an alternate's appointment"
        ]
    ),
    /// Another alternate ranks higher.
    NotNextAlternate => (
        409,
        "not_next_alternate",
        [
            "候补委员要按顺序递补。排在前面的不愿递补的，请先登记这位辞职",
            "Alternates fill seats in order of rank. If the first one declines, record their resignation first"
        ]
    ),
    /// A poll decided the event, or a later event depends on it.
    EventStands => (
        409,
        "event_stands",
        [
            "这项变动不能撤销：它是表决的结果，或者这位委员之后还有别的变动（请先撤销后面的）",
            "This change cannot be undone. Either the owners voted for it, or you need to \
             first undo a later change to this member's record"
        ]
    ),
    /// The caller made the proposal, or is not on the side that has to confirm it.
    NotSecondParty => (
        403,
        "not_second_party",
        [
            "这项变动要由另一方确认：负责人登记的由街道/社区确认，街道/社区登记的由负责人或网站的运营方确认。自己登记的不能自己确认",
            "Someone else must confirm this change. The supervisor confirms a chair's changes, and the chair or operator confirms a supervisor's"
        ]
    ),
    /// The caller's own recall is being voted on.
    OwnRecall => (
        403,
        "own_recall",
        [
            "罢免您的表决还没有结束，这件事您要回避。请交给其他委员或街道/社区办理；您的申辩可以交给他们作为附件",
            "You cannot do this while your own recall is being voted on. Leave it to the other members or the supervisor, who can attach a statement in your defence"
        ]
    ),
    /// Such a recall or election is under way already.
    TermPollRuns => (
        409,
        "term_poll_runs",
        [
            "这样的表决已经有一个在进行了。请接着办那一个，或者先取消它",
            "A poll of this kind is already under way. Continue with it, or cancel it first"
        ]
    ),
    /// The board has reached its daily limit of entries.
    BoardDayFull => (
        409,
        "board_day_full",
        [
            format!("公告栏 24 小时内已经发了 {MAX_BOARD_ENTRIES_PER_DAY} 份公告，请明天再发"),
            format!(
                "You can post up to {MAX_BOARD_ENTRIES_PER_DAY} notices in 24 hours. Please post this one tomorrow"
            )
        ]
    ),
    /// The entry cannot be taken down, because the service generated it and it names nobody.
    /// This applies to results and to notices of changed settings.
    ResultStays => (
        409,
        "result_stays",
        [
            "这是系统自动发布的结果或通知，不能撤下，也不能更正。有话要说的，请另发一份公告；标题里有个人信息的，请找街道、社区或系统管理员",
            "This was posted automatically and cannot be taken down or corrected. You can post a separate notice. If the title contains personal data, ask a supervisor or the operator"
        ]
    ),
    /// The caller may not undo this take-down.
    UndoNotAllowed => (
        403,
        "undo_not_allowed",
        [
            format!(
                "您不能恢复这项内容。负责人和成员撤下的，{UNDO_TAKE_DOWN_DAYS} 天内自己可以恢复，过后请找街道或社区；街道、社区或系统管理员撤下的，请找撤下的一方"
            ),
            format!(
                "You cannot restore this. The chair and members have {UNDO_TAKE_DOWN_DAYS} days to restore what they took down, and must ask a supervisor after that. If someone else took it down, ask them"
            )
        ]
    ),
    /// The text has since been rewritten or taken down again, or it can only be restored
    /// together with its list.
    TakeDownStays => (
        409,
        "take_down_stays",
        [
            "这一次撤下不能单独恢复：内容后来改写过或者又撤下过，或者它是随调查、表决的标题一起撤下的。请刷新页面，从最近的一次撤下恢复起",
            "This cannot be restored on its own. It has since been edited or taken down again, or it was removed along with a consultation's title. Reload and undo the most recent removal first"
        ]
    ),
    /// The committee may not take this text down.
    TakeDownNeedsSupervisor => (
        403,
        "take_down_needs_supervisor",
        [
            "这项内容只能由街道、社区或系统管理员撤下，本人不能同时是负责人或成员",
            "Only a supervisor or the operator can take this down, and they must not also be a chair or member"
        ]
    ),
    /// Too many issues are waiting to be assigned.
    TooManyIssues => (
        429,
        "too_many_issues",
        [
            "等待受理的问题太多，请直接联系业委会或居委会",
            "Too many issues are waiting for review. Please contact the homeowners' committee or the residents' committee"
        ]
    ),
    /// The photos attached to unassigned issues have reached their storage limit.
    IssuePhotosFull => (
        409,
        "issue_photos_full",
        [
            "这个小区等待受理的照片太多，这一张没有保存。您提的问题还在，请把照片直接交给工作人员",
            "We received your report, but could not save this photo because too many photos \
             are waiting for review. Please give the photo to a staff member"
        ]
    ),
    /// The issue has no summary and no responsible party yet.
    IssueNotAssigned => (
        409,
        "issue_not_assigned",
        [
            "这个问题还没有受理；请先写摘要、定下由谁办理",
            "This issue has not been assigned yet. Write a summary and choose who will handle it"
        ]
    ),
    IssueClosed => (
        409,
        "issue_closed",
        [
            "这个问题已经办结；还有情况，请联系业委会重新办理",
            "This issue is closed. Ask the committee to reopen it"
        ]
    ),
    ReplyNamesReporter => (
        409,
        "reply_names_reporter",
        [
            "这条答复里有提出人的姓名、房号或电话，不能公开。请撤下它，去掉这些，再代物业写一条",
            "This reply contains the reporter's name, flat or phone number. Take it down, and enter it for the company without them"
        ]
    ),
    /// The author can no longer add to this issue or objection, or withdraw it.
    StatementClosed => (
        409,
        "statement_closed",
        [
            "这一条已经办完、撤回或写满，不能再改；还有情况，请另提一条",
            "This cannot be changed because it has been closed or withdrawn, or has too many updates. Please submit a new one"
        ]
    ),
    /// The issue has reached its limit of replies or links.
    TooManyReplies => (
        409,
        "too_many_replies",
        [
            "这个问题的记录已经写满；请办结它，没办完的另提一个",
            "This issue has too many updates. Close it and raise a new one for anything unresolved"
        ]
    ),
    /// An in-person check cannot replace a recorded vote that came from another phone.
    AnsweredOnOtherPhone => (
        409,
        "answered_on_other_phone",
        [
            "这一户已经用短信验证或在别的手机上表决过。要改，请用原来的办法，或者在纸上签字交给工作人员",
            "This flat has already voted with an SMS code or on another phone. To change the \
             vote, use the same method, or sign a paper form and give it to staff"
        ]
    ),
    /// The petition code is wrong, used or expired. Saying which would reveal whether somebody
    /// else has requested one.
    PetitionCodeWrong => (
        422,
        "code_wrong_or_old",
        [
            "验证码不对，或者已经失效；请看清楚再输一次，还不行就再发一次",
            "This code is wrong or no longer valid. Check it, or request a new one"
        ]
    ),
    /// The petition has been submitted or abandoned, or has expired.
    PetitionEnded => (
        409,
        "petition_ended",
        [
            "这份联名已经递交或结束，不能再签名、撤回或修改",
            "This petition has been submitted or has ended. You can no longer sign it, change it or withdraw a signature"
        ]
    ),
    /// The petition has not reached its threshold.
    PetitionShort => (
        409,
        "petition_short",
        [
            "签名还不够，不能递交；也许刚有人撤回，请刷新看看还差多少",
            "There are not enough signatures to submit this petition. Someone may have just withdrawn. Reload to see how many are needed"
        ]
    ),
    /// A petition without a roll has reached its limit of signatures.
    PetitionFull => (
        409,
        "petition_full",
        [
            "这份联名的记录已满，不能再加；请签在纸上，交给发起人",
            "This petition cannot accept any more signatures online. Sign on paper and give it to the initiator"
        ]
    ),
    /// This phone number has already signed for another flat in a petition without a roll.
    PhoneHasSigned => (
        409,
        "phone_has_signed",
        [
            "这个手机号已经为另一户签过名，您这一户还没有记上。请换一个手机号，或者签在纸上，交给发起人",
            "Your signature was not recorded because this phone was already used for another flat. Use another phone, or sign on paper and give it to the initiator"
        ]
    ),
    /// The initiator, or the community, has too many petitions.
    TooManyPetitions => (
        409,
        "too_many_petitions",
        [
            "发起的联名太多了，暂时不能再发起；请用已有的联名，或者请另一位业主发起",
            "Too many petitions have been started. Use an existing one, or ask another owner to start it"
        ]
    ),
    /// The petition's roll has no voter with this flat and name.
    PetitionerUnknown => (
        422,
        "petitioner_unknown",
        [
            "发起联名时的名册上，这个房号没有这位业主；请核对房号和姓名。没有填错的，请业主签在纸上，交给街道核对",
            "This name and flat were not on the roll when the petition started. If both are correct, take the owner's signature on paper to the subdistrict office"
        ]
    ),
    /// The initiator has entered too many names today that are not on the roll.
    TooManyUnknownNames => (
        409,
        "too_many_unknown_names",
        [
            "填错房号或姓名的次数太多了，要过一天才能接着登记；请业主先签在纸上，或者自己用手机签",
            "You entered too many wrong flats or names and must wait up to a day. Meanwhile, owners can sign on paper or by phone"
        ]
    ),
    /// This signature was re-entered after being withdrawn from a phone number that staff
    /// changed before the petition began.
    SignatureEnteredAgain => (
        409,
        "signature_entered_again",
        [
            "这个手机号在联名发起前不久改过，发起人已经按签字重新登记，不能再用它撤回；要撤回，请找发起人去掉，或者告诉街道",
            "You cannot withdraw by phone, because this phone number changed shortly before \
             the petition started and the initiator has re-entered the signature. Ask the \
             initiator or the subdistrict office"
        ]
    ),
    /// The owner has withdrawn by phone, so the initiator cannot enter a signature for them.
    SignerWithdrew => (
        409,
        "signer_withdrew",
        [
            "这位业主已经自己撤回，不能代为登记；想再签的，请业主自己用手机签",
            "This owner withdrew their signature. To sign again, they must use their own phone"
        ]
    ),
    /// A published list cannot be changed.
    ListFrozen => (
        409,
        "list_frozen",
        [
            "已经发布，不能再改；要改内容，请取消后另起一份",
            "This consultation has been published and cannot be changed. Cancel it and create \
             a new one"
        ]
    ),
    /// The list is a draft, or its notice period has not ended.
    ListNotOpen => (
        409,
        "list_not_open",
        ["还没有开始，请到了开始时间再来", "This consultation has not opened yet. Please come back after the start time"]
    ),
    /// The list is closed or cancelled, or the response was signed after the deadline.
    ListEnded => (
        409,
        "list_ended",
        [
            "已经截止或者提前结束，不能再登记答复",
            "The deadline has passed or the consultation ended early, so this cannot be entered"
        ]
    ),
    /// The deadline has not passed, and some owners have not responded yet.
    ListStillRuns => (
        409,
        "list_still_runs",
        [
            "还没到截止时间，还有业主没有答复，不能提前结束",
            "You can only close this consultation before the deadline if every owner has \
             responded"
        ]
    ),
    /// Cost shares exist only for a recorded vote that is in progress or has passed.
    ListWithoutCost => (
        409,
        "list_without_cost",
        [
            "只有已经发布、正在进行或者已经通过的记名表决，才能分摊费用",
            "Costs can only be split between flats for a recorded vote that is in progress or \
             has passed"
        ]
    ),
    /// The results table is not available until the list is closed.
    ListNotClosed => (
        409,
        "list_not_closed",
        [
            "结束以后才有汇总表和证据文件",
            "The summary table and evidence file will be available once this consultation \
             closes"
        ]
    ),
    ListWithoutEvidence => (
        409,
        "list_without_evidence",
        [
            "这件事在系统升级以前就结束了，没有证据文件",
            "This ended before the service was upgraded, so it has no evidence file"
        ]
    ),
    PetitionNotHandedIn => (
        409,
        "petition_not_handed_in",
        [
            "联名递交以后才有证据文件",
            "The evidence file will be available once the petition is submitted"
        ]
    ),
    /// The file would reveal too much of the roll to the petition's initiator.
    EvidenceWithheld => (
        409,
        "evidence_withheld",
        [
            "这份联名的证据文件里有业主名册的内容，请找街道、社区的监督人员下载",
            "This petition’s evidence file contains data from the roll. Ask a supervisor to download it"
        ]
    ),
    ReceiptUnknown => (
        422,
        "receipt_unknown",
        [
            "这不是本小区签发的回执；请重新扫回执图片上的二维码",
            "This receipt was not issued by this community. Scan its QR code again"
        ]
    ),
    /// The owner is not a voter within the list's scope.
    NotOnList => (
        403,
        "not_on_list",
        [
            "您填的房屋不在这次的范围里。如果您在范围里另有房屋，请用那套房屋的房号重新验证",
            "This flat is not included in this consultation. If you own another flat that is, verify your identity using that flat"
        ]
    ),
    /// The voter whose response is being entered is no longer on the roll.
    VoterGone => (
        409,
        "voter_gone",
        [
            "名册更正过，这一户的业主变了；请刷新名单，核对后重新登记",
            "This flat's owners have changed on the roll. Reload and check the list, then enter the response again"
        ]
    ),
    /// The community has too many lists that are drafts or running.
    TooManyLists => (
        409,
        "too_many_lists",
        [
            format!(
                "没结束的意见征集和记名表决已经有 {MAX_UNFINISHED_LISTS} 份；请先结束或删掉不用的"
            ),
            format!(
                "There are already {MAX_UNFINISHED_LISTS} unfinished consultations. Close or delete some first"
            )
        ]
    ),
    /// The voter has reached the limit of responses for this list.
    TooManyLines => (
        409,
        "too_many_lines",
        [
            format!("这一户已经登记了 {MAX_LINES_PER_VOTER} 次，不能再加；请联系工作人员"),
            format!(
                "This home has reached the limit of {MAX_LINES_PER_VOTER} responses. Please \
                 contact a staff member"
            )
        ]
    ),
    /// The list has reached its limit of scans.
    ScansFull => (
        409,
        "scans_full",
        [
            format!("已经有 {MAX_LIST_SCANS} 份扫描件，不能再加；一份 PDF 可以有很多页"),
            format!("You can upload up to {MAX_LIST_SCANS} scans. Combine several pages into one PDF")
        ]
    ),
    /// The meeting's state does not allow this.
    MeetingState => (
        409,
        "meeting_state",
        [
            "这次会议现在不能做这一步；请刷新页面，看看它办到哪里了",
            "This step is not available for this meeting. Reload the page to see its current status"
        ]
    ),
    /// An agenda cannot be posted after its meeting.
    MeetingPast => (
        409,
        "meeting_past",
        [
            "开会的日子已经过了，不能再公告议程。请改日期；已经开过的会，请直接填写会议记录",
            "The meeting date has passed. Change the date, or enter the minutes if the meeting was held"
        ]
    ),
    /// Minutes cannot be entered before their meeting.
    MeetingNotYet => (
        409,
        "meeting_not_yet",
        [
            "还没有到开会的日子，开完会再填写会议记录",
            "You can enter the minutes once the meeting has taken place"
        ]
    ),
    /// The term has reached its limit of meetings.
    MeetingsFull => (
        409,
        "meetings_full",
        [
            format!(
                "本届业委会的会议已经有 {MAX_MEETINGS_PER_TERM} 次，不能再加；请删除不用的草稿"
            ),
            format!(
                "This term has reached its limit of {MAX_MEETINGS_PER_TERM} meetings. Delete drafts that you no longer need"
            )
        ]
    ),
    /// The minutes have a signed scan, so they cannot change.
    MinutesSigned => (
        409,
        "minutes_signed",
        [
            "会议记录已经签字上传。要改的话，请先删除上传的文件，改完重新打印、签字",
            "The signed minutes have already been uploaded. To change them, delete the scans, \
             then print and sign again"
        ]
    ),
    /// Resolutions that have passed need the signed minutes.
    MinutesUnsigned => (
        409,
        "minutes_unsigned",
        [
            "请先让出席的委员在会议记录上签字，拍照上传，再公告决定",
            "Have those present sign the minutes and upload a picture, then post the resolutions"
        ]
    ),
    /// The service detects automatically when this duty is done.
    DutyTakesNoTick => (
        409,
        "duty_takes_no_tick",
        [
            "这件事不用标记：在工作台里办完以后，它会自己消失",
            "You do not need to mark this task as done. It disappears when you complete it in the staff console"
        ]
    ),
}
