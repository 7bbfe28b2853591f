//! Refusals about a poll's team, trustees, voter list and slips.

refusal_table! {
    /// None of the selected voters has a printable slip: their slips are void or were sent by
    /// SMS.
    NoSlips => (
        409,
        "no_slips",
        [
            "这里没有可以打印的通知单：已经作废，或者用短信发出；要打印，请先补发",
            "These slips are void or were sent by SMS. Issue replacements if you need to print them"
        ]
    ),
    /// The slip was sent by SMS and cannot be printed.
    SlipSent => (
        409,
        "slip_sent",
        [
            "这位业主的通知单已经用短信发出，不再打印；要纸质通知单，请先补发",
            "This voter's slip was sent by SMS. Issue a replacement if you need to print it"
        ]
    ),
    /// The frozen voter list has no phone number for this voter.
    SlipNeedsPhone => (
        409,
        "slip_needs_phone",
        [
            "名册锁定时没有这位业主的手机号，之后补的不能用来投票；请把通知单打印出来寄去，或者用纸质选票",
            "This voter had no phone number when the roll was locked, and numbers added later cannot be used. Send a printed slip by post, or give them a paper ballot"
        ]
    ),
    /// The frozen roll has no ID number for this voter.
    SlipNeedsIdNumber => (
        409,
        "slip_needs_id_number",
        [
            "名册上没有这位业主的证件号码，不能用短信发通知单；请把通知单打印出来寄去，或者用纸质选票",
            "The slip cannot be sent by SMS because this voter has no ID number on the roll. Send it by post, or give them a paper ballot"
        ]
    ),
    /// The SMS could not be sent until after voting has ended.
    SlipTooLate => (
        409,
        "slip_too_late",
        [
            format!(
                "夜里不发短信，等到早上{MORNING_HOUR}点再发，投票已经截止；请把通知单打印出来，或者用纸质选票"
            ),
            format!(
                "Messages are not sent at night, and voting ends by {MORNING_HOUR:02}:00. Print the slip, or give the voter a paper ballot"
            )
        ]
    ),
    /// An authority generates this poll's credentials and sends the slips itself.
    SentByAuthority => (
        409,
        "sent_by_authority",
        [
            "这次表决的投票资格码不在本系统里；请资格码制作方把通知单寄给外地业主",
            "The credential authority issues the slips for this poll. Ask that person to send \
             slips to owners who are away"
        ]
    ),
    /// This voter has too many delivery records.
    DeliveriesFull => (
        409,
        "deliveries_full",
        [
            "这位业主的送达记录太多，不能再加；请告诉负责人，改用纸质选票",
            "No more deliveries can be recorded for this voter. Tell the chair, and give the voter a paper ballot"
        ]
    ),
    /// The delivery record is already marked as wrong.
    DeliveryTakenBack => (
        409,
        "delivery_taken_back",
        [
            "这条送达记录已经撤回过，不用再撤",
            "This delivery record has already been withdrawn"
        ]
    ),
    /// The opening is already prepared, so keys, voters and lists can no longer change.
    OpeningPrepared => (
        409,
        "opening_prepared",
        [
            "开票前的材料已经锁定，不能再改；确实要改，只能取消这次表决重新开始",
            "The voting setup is locked. To change it, you must cancel this poll and start \
             again"
        ]
    ),
    /// The trustees have already submitted messages for the key ceremony.
    TrusteesBegan => (
        409,
        "trustees_began",
        [
            "已经有保管人交了材料；要重新开始请写明",
            "Some trustees have already started. Confirm that you want them to start again"
        ]
    ),
    /// No trustees are appointed.
    TrusteesUnnamed => (
        409,
        "trustees_missing",
        [
            "还没有指定钥匙保管人；请负责人先指定",
            "The chair needs to appoint the trustees first"
        ]
    ),
    TrusteesMissing => (
        409,
        "trustees_missing",
        [
            "钥匙保管人的钥匙还没有做齐；请提醒还没有交材料的保管人",
            "The key is not ready yet. Remind the trustees who have not finished"
        ]
    ),
    /// The trustee's link was replaced or never existed.
    TrusteeLinkWorthless => (
        410,
        "trustee_link_worthless",
        [
            "这个保管人链接已经失效；请负责人重新发一个",
            "This trustee link is not valid. Ask the chair for a new one"
        ]
    ),
    /// Two people have the same name.
    NameTwice => (
        422,
        "name_twice",
        [
            "姓名不能重复；同名的请加上单位或楼号",
            "The same name appears twice. Add an organisation or building to tell them apart"
        ]
    ),
    /// One account would fill two places on a poll's team.
    TeamMemberTwice => (
        409,
        "team_member_twice",
        [
            "这个账号已经是三人之一；三个人要各用自己的账号",
            "This account is already on the team. Each of the three team members needs their \
             own account"
        ]
    ),
    /// This combination of holder count and threshold is invalid for a joint key.
    Threshold => (
        422,
        "threshold",
        [
            "开票人数要超过成员的一半、少于全部",
            "The number of trustees needed to decrypt must be more than half, but not all of them"
        ]
    ),
    /// This step of the key ceremony does not exist or has not been reached yet.
    StepTooEarly => (
        409,
        "step_too_early",
        [
            "还没有到这一轮，先等其他保管人",
            "This round of key creation has not started. Wait for the other trustees to \
             finish"
        ]
    ),
    /// The trustee has already submitted a different message for this step.
    MessageGiven => (
        409,
        "message_given",
        [
            "这一轮已经交过另一份材料，不能再换；交错了，请负责人重新指定保管人",
            "You have already completed this round and cannot change it. If you made a mistake, ask the chair to appoint the trustees again"
        ]
    ),
    VotersFrozen => (
        409,
        "voters_frozen",
        ["名册已经锁定，不用再锁定", "The voter list is already locked"]
    ),
    VotersNotFrozen => (
        409,
        "voters_not_frozen",
        [
            "名册还没有为这次表决锁定；请负责人先锁定名册",
            "The chair needs to lock the voter list first"
        ]
    ),
    /// This is not possible, because the service generates this poll's credentials.
    MadeByService => (
        409,
        "made_by_service",
        [
            "这次表决的投票资格码由本系统制作，不用导入",
            "This service generates the credentials for this poll, so there is nothing to \
             import"
        ]
    ),
    /// An authority generates this poll's credentials and prints the slips.
    MadeByAuthority => (
        409,
        "made_by_authority",
        [
            "这次表决的通知单由资格码制作方打印",
            "The credential authority prints the slips for this poll"
        ]
    ),
    /// Some voters have no credential yet.
    PointsMissing => (
        409,
        "points_missing",
        [
            "还有业主没有投票资格码；请先导入资格码制作方交来的全部文件",
            "Some voters have no credentials yet. Import all the files from the credential authority first"
        ]
    ),
    /// Too many slips were issued to this voter.
    TooManySlips => (
        409,
        "too_many_slips",
        ["补发次数太多，请改用纸质选票", "This slip has been replaced too many times. Give the voter a paper ballot instead"]
    ),
    /// The service's public address is not an https address.
    NoWebOrigin => (
        409,
        "no_web_origin",
        [
            "本系统没有 https 公开网址，不能这样做；请系统管理员设置公开网址",
            "The service has no public https address. The operator must set one"
        ]
    ),
    /// The rule set does not allow this extension.
    ExtensionNotAllowed => (
        422,
        "extension_not_allowed",
        ["规则不允许这样延期", "The rules do not allow this extension of the voting period"]
    ),
    StaffQuestionClosed => (
        409,
        "staff_question_closed",
        [
            "这件事已经有人确认，或者情况变了。请刷新页面再看",
            "Somebody has already confirmed this, or the facts have changed. Reload the page"
        ]
    ),
}
