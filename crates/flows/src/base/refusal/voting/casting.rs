//! Refusals about ID checks, reminders, casting and the public log.

refusal_table! {
    VotingEnded => (409, "voting_ended", ["投票已经截止", "Voting has ended"]),
    PollCancelled => (409, "poll_cancelled", ["这次表决已经取消", "The poll was cancelled"]),
    /// The rule set requires that electronic votes are cast on the official platform.
    VotingElsewhere => (
        409,
        "voting_elsewhere",
        [
            "本地规定电子投票在官方平台进行；这里可以要纸质选票",
            "Local rules require online votes to be cast on the official platform. You can request a paper ballot here"
        ]
    ),
    /// The poll uses neither slips nor electronic ballots.
    PaperOnly => (
        409,
        "paper_only",
        [
            "这次表决只用纸质选票，没有投票通知单；请向计票人领纸质选票",
            "This poll is on paper only and has no slips. Ask a teller for a paper ballot"
        ]
    ),
    /// The voter has voted, and the rule set does not allow another ballot.
    VotedAlready => (
        409,
        "voted_already",
        ["您已经投过票，按规则不能再投", "You have already voted, and the rules do not allow you to vote again"]
    ),
    /// The same ballot is logged already.
    BallotLogged => (
        409,
        "ballot_logged",
        ["这张选票已经收到过", "This ballot has already been received"]
    ),
    VotedOnPaper => (
        409,
        "voted_on_paper",
        [
            "已经用纸质选票投过，不能再投电子票",
            "You have already voted on paper, so you cannot vote online"
        ]
    ),
    /// The voter has voted electronically. Under the `first_valid` rule, the envelope is not
    /// opened.
    VotedElectronically => (
        409,
        "voted_electronically",
        [
            "已经有有效的电子票，这个信封不拆封",
            "This voter has already voted online. Keep the envelope sealed"
        ]
    ),
    /// The ballot does not exist or is already void.
    NothingToVoid => (
        409,
        "nothing_to_void",
        [
            "没有这张选票，或者已经作废；请核对业主的序号",
            "This ballot does not exist or has already been voided. Check the voter's number"
        ]
    ),
    /// The opening (`opening.json`) does not allow this extension, or it is too late to extend.
    CannotExtend => (
        409,
        "cannot_extend",
        ["不能这样延长投票", "Voting cannot be extended as requested"]
    ),
    /// Voting has not ended yet.
    NotEndedYet => (
        409,
        "not_ended_yet",
        ["投票还没有截止；请截止以后再做", "You can only do this after voting ends"]
    ),
    /// The log does not allow this entry at this point.
    LogOrder => (
        409,
        "log_order",
        [
            "表决还没有进行到这一步，或者已经过了；请看进度上的下一步",
            "This is not available at the current stage. See the next step under “Progress”"
        ]
    ),
    /// The log has no such entry, or fewer entries than requested.
    NotInLog => (
        404,
        "not_in_log",
        [
            "公开记录里没有这一条；请核对序号或查票码",
            "This entry is not in the public log. Check the entry number or your tracking code"
        ]
    ),
    NotOpenYet => (
        409,
        "not_open_yet",
        [
            "投票还没有开始；开始时间写在会议公告上",
            "Voting has not started yet. See the meeting notice for the start time"
        ]
    ),
    /// The nonce has expired, was used, or was not issued by the service.
    ChallengeWorthless => (
        410,
        "challenge_worthless",
        ["等的时间太长，请重试", "That took too long. Try again"]
    ),
    /// The proof that the caller holds the credential is invalid.
    NotProven => (
        403,
        "not_proven",
        [
            "扫到的二维码不对；请重新扫描投票通知单上的二维码",
            "This QR code is not valid. Scan the code on your slip again"
        ]
    ),
    /// No slip of this voter has this serial.
    SlipUnknown => (
        403,
        "slip_unknown",
        [
            "编号不对；请核对投票通知单上的编号",
            "This number is wrong. Check the number on your slip"
        ]
    ),
    /// The slip or paper belongs to a building where the caller does not work.
    OtherBuilding => (
        403,
        "other_building",
        [
            "这张票不在分给您的楼里；请交给负责那栋楼的人，或者请负责人把那栋楼分给您",
            "This building is not assigned to you. Pass this to the person who covers it, or ask the chair to assign it to you"
        ]
    ),
    /// The slip was replaced or voided.
    SlipVoid => (
        410,
        "slip_void",
        [
            "这张投票通知单已经换发，不能再用；请用新的通知单，没有收到请联系工作人员",
            "This slip was replaced. Use the new one, or ask a staff member if you have not \
             received it"
        ]
    ),
    /// No slip with this serial was sent by SMS.
    SlipNotSent => (
        403,
        "slip_not_sent",
        [
            "这个编号不能在这里用。拿到纸质通知单的，请用手机扫上面的二维码，不用输入编号；收到短信的，请核对最新一条里的编号",
            "This number cannot be used here. If you have a printed slip, just scan its QR code. If you received an SMS, check the number in the latest message"
        ]
    ),
    /// The entered characters do not match the last four characters of the ID number.
    LastFourWrong => (
        422,
        "last_four_wrong",
        [
            "证件号码的最后四位不对，请看着证件再输一次",
            "That does not match the last four characters of your ID number. Check your ID and try again"
        ]
    ),
    VoterHasNoPhone => (
        409,
        "voter_has_no_phone",
        [
            "本次表决的名册上没有您的手机号；请工作人员看证件确认",
            "Your phone number is not on the roll for this poll. Show your ID to a staff \
             member instead"
        ]
    ),
    /// The rule set does not accept this way of identifying voters.
    LevelNotAllowed => (
        409,
        "level_not_allowed",
        [
            "本次表决不能用这种方式确认身份；请用投票页面上列出的方式，或者请工作人员当面确认",
            "This ID method is not accepted for this poll. Choose one on the voting page, or \
             ask a staff member"
        ]
    ),
    /// Only a witness can identify this voter, because the voter is a company, the developer,
    /// or has missing data on the roll.
    WitnessOnly => (
        409,
        "witness_only",
        [
            "这位业主（单位、建设单位，或者名册上没有证件号码）要由工作人员当面核对证件",
            "Companies, the developer and owners with no ID number on the roll must show their documents to a staff member"
        ]
    ),
    /// The roll says that the owner has died.
    OwnerDeceased => (
        409,
        "owner_deceased",
        [
            "名册上的这位业主已故。请继承人带身份证、房产证和继承关系的证明找工作人员登记，两人核对以后就能投票",
            "This owner has died. An heir can vote once two staff members have checked their ID, the title document and proof of inheritance"
        ]
    ),
    /// A change of owners has been entered, but not yet approved.
    OwnerChangePending => (
        409,
        "owner_change_pending",
        [
            "业主变更已经登记，还要另一位工作人员在“业主变更”里复核。复核以前不能投票",
            "The change of owners has been entered. A second staff member must approve it under “Changes of owner” before the new owner can vote"
        ]
    ),
    /// The person is on the newest roll, but has not been approved for this poll.
    NotOnFrozenRoll => (
        409,
        "not_on_frozen_roll",
        [
            "本次表决的名册上没有这位业主。请凭产权证明办理业主登记；复核没有通过的，可以提出异议",
            "This owner is not on this poll's roll. Register with a title document, or raise an objection if the registration was declined"
        ]
    ),
    /// The person owns only some of the flats that share a frozen vote.
    VoteNotDivisible => (
        409,
        "vote_not_divisible",
        [
            "这套房和原业主的其他房屋合算一票，本次表决不能拆开。其他房屋也换了业主的，请工作人员一并变更",
            "This flat shares one vote with the original owner's other flats, and this poll cannot split it. If those have changed hands too, ask staff to update them"
        ]
    ),
    /// The flat voted before one of its owners was replaced.
    EarlierBallotStands => (
        409,
        "earlier_ballot_stands",
        [
            "这套房在业主变更以前已经投过票，那一票仍然算数，不能再投。不是原业主投的，请提出“我没投过”的异议",
            "This flat voted before its owner changed, and that ballot still counts. If the former owner did not cast it, report “I did not vote”"
        ]
    ),
    /// Nobody may vote for a flat whose owner is unknown.
    OwnerUnknown => (
        409,
        "owner_unknown",
        [
            "这套房业主不详，暂时不能投票；请业主凭产权证明办理业主登记，审核通过后再投",
            "This flat's owner is unknown. They can vote once they have registered with a title document and been approved"
        ]
    ),
    /// The voter has not passed the second identity check yet.
    NotRecognised => (403, "not_recognised", ["请先确认身份", "Please verify your identity first"]),
    /// The real-name service identified a different person.
    AnotherPerson => (
        403,
        "another_person",
        [
            "刚才认证的姓名和证件，与名册上这张通知单的业主不一致；请业主本人认证，或者请工作人员当面确认",
            "The name and ID do not match the owner on this slip. The owner must verify their own identity, or show their ID to a staff member"
        ]
    ),
    /// The second factor is already verified.
    RecognisedAlready => (
        409,
        "recognised_already",
        ["身份已经确认，不用再认证", "Your identity has already been verified"]
    ),
    /// The reference that identifies the real-name verification is no longer valid.
    ReferenceWorthless => (
        410,
        "reference_worthless",
        [
            "这次认证已经过期，请回到投票页面重新开始",
            "This identity check has expired. Go back to the voting page and start again"
        ]
    ),
    /// The voting session has ended, or the token is invalid.
    CastSessionEnded => (
        401,
        "cast_session_ended",
        ["等的时间太长，请重新扫描投票通知单", "The session has ended. Scan the slip again"]
    ),
    /// The caller may not confirm this voter, because they printed slips, or issued or
    /// delivered a slip of this voter.
    SameHand => (
        403,
        "same_hand",
        [
            "打印过通知单，或者发放、送过这位业主通知单的人（没送成也算）不能确认其身份，请另一位工作人员来",
            "You cannot check this voter's identity because you printed slips, or issued theirs or took it to their door. Ask a colleague"
        ]
    ),
    /// A password reset links the caller to someone who has handled the slip.
    WitnessPasswordReset => (
        403,
        "witness_password_reset",
        [
            "经手过这户通知单的人给您重设过密码（或者您给他重设过），所以您不能核验这一户。请另一位工作人员来",
            "You cannot check this owner's identity, because your account is connected by a \
             password reset to someone who handled their slip. Ask a colleague"
        ]
    ),
    /// No request for an in-person check is waiting under this serial or secret.
    CheckRequestEnded => (
        410,
        "check_request_ended",
        [
            "这个编号不对，或者已经失效。请再对一遍；还不行，请业主刷新页面，念新的编号",
            "This number is wrong or has expired. Check it, or ask the owner to reload the page for a new one"
        ]
    ),
    ParticipationHidden => (
        403,
        "participation_hidden",
        [
            "您在这次表决中需要回避，只能看全小区的参加人数",
            "You have a conflict of interest in this poll, so you can see only its total turnout"
        ]
    ),
    NoCallDue => (
        409,
        "no_call_due",
        [
            "这一户现在不用打电话，所以不显示号码。请刷新名单",
            "This home does not need a call now, so its number is not shown. Reload the list"
        ]
    ),
    /// The flat and name in the request are not on the newest roll.
    CheckNotOnRoll => (
        409,
        "check_not_on_roll",
        [
            "业主填的房号或姓名和名册对不上。请业主改正后再扫；是名册错了，请先办业主登记",
            "The flat or name does not match the roll. Ask the owner to correct it, or to register if the roll is wrong"
        ]
    ),
    /// The poll is not public, or does not accept checks made in advance.
    ChecksNotOffered => (
        409,
        "checks_not_offered",
        [
            "这次表决现在不能用事先核验。请在投票时找工作人员看证件，或者用纸质选票",
            "Advance identity checks are not available for this poll. Show staff your ID when \
             you vote, or vote on paper"
        ]
    ),
    /// None of the tokens comes from a valid in-person check of this voter.
    CheckMissing => (
        403,
        "check_missing",
        [
            "这部手机上没有这一户业主的有效核验。请带身份证找工作人员核验",
            "No owner of this flat has a valid identity check saved on this phone. Take your \
             ID card to a member of staff"
        ]
    ),
    /// The witness has handled the slip, or has a conflict of interest in this poll.
    CheckWitnessBarred => (
        403,
        "check_witness_barred",
        [
            "给您核验的人可能经手过您的通知单，或者这次表决需要回避。请找另一位工作人员再核验一次",
            "The person who checked your ID may have handled your slip, or has a conflict of \
             interest. Ask another member of staff to check your ID"
        ]
    ),
    /// The poll's rules or its agenda rule out the check's method.
    CheckMethodBarred => (
        403,
        "check_method_barred",
        [
            "这次表决不认这种核对方式。请带身份证找工作人员当面核对",
            "This poll does not accept that kind of check. Show your ID card to a staff member in person"
        ]
    ),
    NoNumberToCall => (
        409,
        "no_number_to_call",
        [
            "名册上没有这位业主的手机号，或者号码是后来加的、改的，不能用电话核对。请用视频核对",
            "The roll came without a mobile number for this owner, or the number was added or changed later. Check them by video instead"
        ]
    ),
    WitnessNeeded => (
        403,
        "witness_needed",
        [
            "这位业主是要登录“我家”，不是在登记。请计票人或上门人员当面核验",
            "This owner is signing in to My Home, not registering. Ask a teller or canvasser to check them in person"
        ]
    ),
    SecondApprovalNeeded => (
        403,
        "second_approval_needed",
        [
            "没有通知单，要两位工作人员各自当面、视频或电话核对过您，才能打开选票。请联系工作人员",
            "Without your slip, two staff members must each check you in person, by video or by phone. Please contact the staff"
        ]
    ),
    LinksNotOffered => (
        409,
        "links_not_offered",
        [
            "这次表决要扫通知单才能投票。请工作人员把通知单或纸质选票寄给您",
            "You need your slip to vote in this poll. Ask staff to post you a slip or a paper ballot"
        ]
    ),
    SlipNeedsRollPhone => (
        409,
        "slip_needs_roll_phone",
        [
            "这个手机号是业主登记时自己填的，不能用来发通知单。请两位工作人员各自视频核对，或者把通知单寄去",
            "This number came from a registration, so it cannot receive a slip. Have two staff members check the owner by video, or post the slip"
        ]
    ),
    /// No household needs a public notice, because none is unreachable.
    NobodyUnreachable => (
        409,
        "nobody_unreachable",
        [
            "没有需要公告送达的住户；请先上门，记下“家里没人”或者“拒收”",
            "No flats need to be notified by public notice yet. Visit the flats first, and \
             record each visit where nobody is home or the slip is refused"
        ]
    ),
    /// A reminder was already sent, or it would arrive after voting ends.
    ReminderTooLate => (
        409,
        "reminder_too_late",
        [
            "离截止太近，不能再发提醒短信；请尽快投票",
            "Voting ends too soon to send a reminder. Please vote now"
        ]
    ),
    /// The voter has no phone number to send a reminder to.
    ReminderWithoutPhone => (
        409,
        "reminder_without_phone",
        [
            "名册上没有您能收短信的手机号，发不了提醒；请记下截止时间",
            "We cannot send a reminder because your mobile number is not on the roll. Please make a note of when voting ends"
        ]
    ),
    /// Paper ballots and new slips can be requested only after slips are issued and before the
    /// voting ends.
    RequestsClosed => (
        409,
        "requests_closed",
        [
            "现在不能申请：通知单还没有做好，或者投票已经结束；有问题请联系工作人员",
            "Requests are closed because the slips are not ready yet or voting has ended. Ask \
             a staff member for help"
        ]
    ),
    /// No voter of the poll has a unit at this address.
    HomeUnknown => (
        422,
        "home_unknown",
        [
            "这次表决的名册上没有这个房号；请核对楼栋、单元和房号，没有填错就请联系工作人员",
            "This flat is not on the roll for this poll. Check the building, stairwell and \
             flat number. If they are correct, ask a staff member"
        ]
    ),
    /// A reminder was sent to this stairwell (单元) less than three days ago.
    StairReminded => (
        409,
        "stair_reminded",
        [
            "这个单元三天内已经提醒过；请过几天再发，或者张贴投票提醒",
            "The owners in this stairwell were reminded in the last three days. Wait, or put \
             up a notice"
        ]
    ),
    /// No voting session for this slip is waiting for a witness.
    NobodyWaits => (
        409,
        "nobody_waits",
        [
            "没有人在用这张通知单等待确认；请业主先扫描通知单",
            "Nobody is waiting for an ID check with this slip. Ask the voter to scan it first"
        ]
    ),
    /// The ballot is invalid: altered, or made for another election.
    BallotFalse => (
        422,
        "ballot_false",
        [
            "选票没有通过核验，没有收下；请重新扫描投票通知单再投",
            "Your ballot could not be verified and was not accepted. Scan your slip and vote again"
        ]
    ),
    /// The ballot's credential does not match the session's.
    BallotOfAnother => (
        403,
        "ballot_of_another",
        [
            "这张选票不是用您的投票通知单做的；请重新扫描自己的通知单再投",
            "This ballot does not match your slip. Scan your own slip and vote again"
        ]
    ),
    /// Another ballot of this voter is being processed.
    CastInFlight => (
        409,
        "cast_in_flight",
        ["您的选票正在处理，请稍等", "Your ballot is being processed. Please wait a moment"]
    ),
    /// The checkpoint does not belong to any log of this service, or its signature is invalid.
    CheckpointFalse => (
        422,
        "checkpoint_false",
        [
            "不是本系统签名的检查点；请用本系统发布的原文件",
            "This checkpoint was not signed by this service. Use the original published file"
        ]
    ),
    /// The restored database is older than the checkpoint.
    CopyTooOld => (
        409,
        "copy_too_old",
        [
            "备份比检查点旧，缺少已经确认的记录；请找更新的备份",
            "The backup is older than the checkpoint and is missing entries. Use a newer backup"
        ]
    ),
    /// The log in the restored database does not match the checkpoint.
    CopyForked => (
        409,
        "copy_forked",
        ["备份里的记录与检查点不一致", "The log in the backup does not match the checkpoint"]
    ),
    /// The log already records a different set of lost entries for this restore.
    LossLogged => (
        409,
        "loss_logged",
        [
            "公开记录已经写明这次恢复丢了哪些记录，不能再改；请保留这个检查点",
            "The entries lost in this restore are already recorded in the log, which cannot be changed. Keep this checkpoint"
        ]
    ),
    /// The receipt was not signed with this poll's key.
    ReceiptFalse => (
        422,
        "receipt_false",
        [
            "这不是本次表决的回执，或者不完整；请打开投票后保存的回执文件",
            "This receipt is incomplete or belongs to another poll. Open the file that you \
             saved after voting"
        ]
    ),
    /// The receipt's ballot is in the log, so it was not lost.
    ReceiptNotLost => (
        409,
        "receipt_not_lost",
        [
            "这张票没有丢，公开记录里有它；如果查票没有通过，请保留回执并提出异议",
            "This ballot is in the public log and was not lost. If you cannot verify it, keep the receipt and file an objection"
        ]
    ),
}
