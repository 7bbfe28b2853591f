//! The actions that the audit log records, with their stored codes and their labels.

use crate::base::prelude::*;

/// Defines a `text_enum!` and its method `label` from rows of the form
/// `Variant => (stored word, [chinese, english]),`.
macro_rules! actions {
    (
        $(#[$meta:meta])* $vis:vis enum $name:ident {
            $($(#[$doc:meta])* $variant:ident => ($word:literal, $label:expr),)+
        }
    ) => {
        text_enum! {
            $(#[$meta])*
            $vis enum $name { $($(#[$doc])* $variant = $word),+ }
        }

        impl $name {
            /// The text that staff see in the log.
            $vis const fn label(self) -> Text {
                match self {
                    $(Self::$variant => $label,)+
                }
            }
        }
    };
}

actions! {
    /// An action that the log records. Its string value is stored and hashed, so it must never
    /// change.
    pub enum Action {
        CommunityFounded => ("community.founded", ["新建小区", "Community created"]),
        /// A community's data were changed.
        CommunityChanged => ("community.changed", ["修改小区资料", "Community details changed"]),
        /// A community was assigned to a subdistrict office or removed from one.
        OfficeAssigned => (
            "community.office_assigned",
            ["更改小区所属的街道", "Community's subdistrict office changed"]
        ),
        OfficeCreated => ("office.created", ["新建街道或区", "Subdistrict office or district created"]),
        OfficeChanged => (
            "office.changed",
            ["修改街道或区的资料", "Subdistrict office or district changed"]
        ),
        /// A rehearsal was started for the community.
        RehearsalBegun => ("rehearsal.begun", ["开始彩排", "Rehearsal started"]),
        /// The community's rehearsal was deleted.
        RehearsalEnded => ("rehearsal.ended", ["彩排结束，已删除", "Rehearsal deleted"]),
        /// A staff member downloaded a record that is no longer public.
        RecordDownloaded => (
            "looked.record",
            ["下载不再公开的选举档案", "Downloaded a record that is no longer public"]
        ),
        /// An owner downloaded a record that is no longer public. The audit entry's `object` is the
        /// owner's unit.
        RecordDownloadedByOwner => (
            "looked.record_for_roll_unit",
            ["业主验证身份后下载选举档案", "An owner downloaded a record"]
        ),
        FullRecordDownloaded => (
            "looked.full_record",
            ["下载带精确面积的档案或证书", "Downloaded a record or certificate with exact areas"]
        ),
        FullRecordDownloadedByTrustee => (
            "looked.full_record_by_trustee",
            ["钥匙保管人下载完整档案", "A trustee downloaded the full record"]
        ),
        /// Personal data were erased because their retention period ended.
        DataErased => (
            "retention.erased",
            ["保存期限已满，资料已删除", "Expired data erased"]
        ),
        /// Erasure was put on hold because of a dispute.
        HoldPlaced => ("retention.held", ["因争议暂停删除资料", "Erasure put on hold"]),
        /// The hold that blocked erasure was removed.
        HoldLifted => ("retention.hold_lifted", ["恢复到期删除", "Erasure hold lifted"]),
        /// A community was erased from the command line.
        CommunityErased => ("community.erased", ["删除整个小区", "Community erased"]),
        /// A link that grants a role was created.
        Invited => ("staff.invited", ["发出邀请", "Invitation created"]),
        /// A link that grants a role was withdrawn.
        InvitationWithdrawn => ("staff.invitation_withdrawn", ["收回邀请", "Invitation withdrawn"]),
        /// Somebody accepted a role through a link.
        Joined => ("staff.joined", ["接受邀请，开始工作", "Invitation accepted"]),
        /// A canvasser's building assignment was changed.
        BuildingsAssigned => ("staff.buildings_assigned", ["分配楼栋", "Buildings assigned"]),
        RoleRemoved => ("staff.role_removed", ["取消一项工作", "Role removed"]),
        /// Somebody got the role that goes with their office on the committee.
        RolePassedOn => (
            "staff.role_passed_on",
            ["按业委会的职务取得角色", "Role granted for a committee position"]
        ),
        TermBegun => ("term.begun", ["登记一届业委会", "Committee term recorded"]),
        /// A term's dates or offices, or a member's details, were changed.
        TermChanged => (
            "term.changed",
            [
                "修改业委会的任期、分工或委员资料",
                "Committee dates, positions or member details changed"
            ]
        ),
        TermEventRecorded => (
            "term.event_recorded",
            ["登记委员变动", "Committee change recorded"]
        ),
        TermEventWithdrawn => (
            "term.event_withdrawn",
            ["撤销委员变动", "Committee change undone"]
        ),
        TermProposed => (
            "term.proposed",
            ["登记业委会的变动，等另一方确认", "Committee change proposed"]
        ),
        TermProposalConfirmed => (
            "term.proposal_confirmed",
            ["确认业委会的变动", "Committee change confirmed"]
        ),
        TermProposalRejected => (
            "term.proposal_rejected",
            [
                "不同意或撤回业委会的变动",
                "Committee change rejected or withdrawn"
            ]
        ),
        TermHandedOver => ("term.handed_over", ["完成交接", "Roles handed over"]),
        /// A password reset link was created.
        ResetMade => (
            "account.reset_made",
            ["生成重设密码的链接", "Password reset link created"]
        ),
        PasswordReset => ("account.password_reset", ["用链接重设密码", "Password reset using a link"]),
        PasswordChanged => ("account.password_changed", ["修改密码", "Password changed"]),
        /// An account's owner changed the name that colleagues see.
        NameChanged => ("account.name_changed", ["修改自己的姓名", "Changed their name"]),
        /// An account's owner changed or removed the phone number.
        PhoneChanged => ("account.phone_changed", ["修改自己的手机号", "Changed their phone number"]),
        /// A refresh token was used a second time, so its session was ended.
        TokenReused => (
            "session.token_reused",
            [
                "登录可能被人冒用，已退出登录",
                "Signed out because the session may have been stolen"
            ]
        ),
        /// An account's phone number was replaced from the command line.
        PhoneReplaced => (
            "account.phone_replaced",
            [
                "系统管理员更换了工作人员的手机号",
                "Staff member's phone number replaced by the operator"
            ]
        ),
        /// A substitute for an SMS sign-in code was generated from the command line.
        SignInCodeMade => (
            "account.sign_in_code_made",
            ["生成临时验证码", "Temporary sign-in code issued by the operator"]
        ),
        OtherSessionsEnded => (
            "account.other_sessions_ended",
            ["在其他电脑和手机上退出", "Signed out everywhere else"]
        ),
        TokenCreated => ("account.token_created", ["生成程序令牌", "API token created"]),
        TokenRevoked => ("account.token_revoked", ["作废程序令牌", "API token revoked"]),
        AuthenticatorAdded => (
            "account.authenticator_added",
            ["启用验证器", "Authenticator app added"]
        ),
        AuthenticatorRemoved => (
            "account.authenticator_removed",
            ["停用验证器", "Authenticator app removed"]
        ),
        RecoveryCodeUsed => ("account.recovery_code_used", ["用了一个备用码", "Recovery code used"]),
        SecondFactorOn => (
            "service.second_factor_on",
            ["开启登录验证码", "Sign-in codes turned on"]
        ),
        SecondFactorOff => (
            "service.second_factor_off",
            ["关闭登录验证码", "Sign-in codes turned off"]
        ),
        /// An account was locked for a while after failed sign-ins.
        SignInLocked => (
            "account.sign_in_locked",
            ["密码多次输错，暂停登录", "Sign-in locked after wrong passwords"]
        ),
        NoticeBegun => ("notice.begun", ["起草公告", "Notice drafted"]),
        NoticeChanged => ("notice.changed", ["修改公告草稿", "Draft notice changed"]),
        NoticeDiscarded => ("notice.discarded", ["删除公告草稿", "Draft notice discarded"]),
        NoticeFrozen => ("notice.frozen", ["公告定稿", "Notice finalised"]),
        NoticePlaceDropped => ("notice.place_dropped", ["去掉一处张贴地点", "Posting place dropped"]),
        NoticePlaceRestored => ("notice.place_restored", ["恢复一处张贴地点", "Posting place restored"]),
        /// Somebody recorded that a notice was posted or is no longer there.
        NoticePosted => (
            "notice.posted",
            ["登记公告张贴或取下", "Notice recorded as posted or removed"]
        ),
        /// Somebody viewed the photo of a notice board.
        LookedAtPosting => (
            "looked.posting",
            ["查看公告栏照片", "Viewed the photo of a notice board"]
        ),
        /// Somebody saved a list as a spreadsheet.
        ListExported => ("list.exported", ["把列表存为 Excel", "Saved a list as a spreadsheet"]),
        /// Somebody searched by name in a list that shows only masked names.
        LookedForName => ("looked.for_name", ["按姓名查找业主", "Searched for an owner by name"]),
        /// Somebody confirmed a system time that the service found implausible.
        ClockConfirmed => ("clock.confirmed", ["确认系统的时间", "Server time confirmed"]),
        /// A staff member sent a test message.
        MessageTried => ("message.tried", ["给自己发测试短信", "Test message sent"]),
        /// An operator entered a year's public holidays.
        HolidaysEntered => ("holidays.entered", ["录入放假安排", "Public holidays entered"]),
        /// An operator set a limit on SMS or files.
        LimitSet => ("limit.set", ["调整短信或文件的额度", "SMS or file limit set"]),
        /// An operator had the community's events posted to another system.
        WebhookCreated => ("webhook.created", ["添加事件推送地址", "Webhook created"]),
        /// An operator had a webhook tried again at once.
        WebhookRetried => ("webhook.retried", ["重试事件推送", "Webhook retried"]),
        /// An operator deleted a webhook.
        WebhookDeleted => ("webhook.deleted", ["删除事件推送地址", "Webhook deleted"]),
        /// A roll file was uploaded.
        ImportBegun => ("roll.import_begun", ["上传名册文件", "Roll file uploaded"]),
        /// The column mapping of an import was corrected.
        ImportMapped => (
            "roll.import_mapped",
            ["更正名册文件的列", "Roll file columns corrected"]
        ),
        /// A saved word replacement for roll imports was deleted.
        WordForgotten => (
            "roll.word_forgotten",
            ["收回对名册用词的解释", "Saved definition of a word in roll files removed"]
        ),
        /// A decision was made about a row of an import.
        RowDecided => ("roll.row_decided", ["处理名册文件的一行", "Roll file row resolved"]),
        /// A decision about a row was undone.
        RowUndone => ("roll.row_undone", ["撤销对一行的处理", "Decision about a row undone"]),
        /// Many rows of an import were decided together.
        RowsDecided => (
            "roll.rows_decided",
            ["一次处理名册文件的多行", "Roll file rows resolved in bulk"]
        ),
        /// Decisions about many rows were undone together.
        RowsUndone => (
            "roll.rows_undone",
            ["撤销对多行的处理", "Bulk decision about rows undone"]
        ),
        ImportDiscarded => ("roll.import_discarded", ["放弃导入", "Import discarded"]),
        /// An import was saved as a new roll version, or was found to be identical to the newest
        /// version.
        RollTaken => ("roll.taken", ["采用名册文件", "Roll file accepted"]),
        /// A decision was made about two voters that share right holders.
        OverlapDecided => (
            "roll.overlap_decided",
            ["核对产权人部分相同的房屋", "Overlapping ownership reviewed"]
        ),
        OfficialTotalsEntered => (
            "roll.official_totals_entered",
            ["填写全小区的总套数和总面积", "Official totals entered"]
        ),
        NamesakesMerged => (
            "roll.namesakes_merged",
            ["确认同名业主是同一个人", "Owners with the same name merged"]
        ),
        NamesakesKeptApart => (
            "roll.namesakes_kept_apart",
            ["确认同名业主是不同的人", "Owners with the same name confirmed as different people"]
        ),
        NamesakesReopened => (
            "roll.namesakes_reopened",
            ["撤销同名业主的核对", "Decision about owners with the same name undone"]
        ),
        LookedAtNamesakes => (
            "looked.namesakes",
            ["查看同名业主", "Viewed owners with the same name"]
        ),
        /// Somebody viewed a row of an import.
        LookedAtRow => (
            "looked.roll_row",
            ["查看名册文件的一行", "Viewed a row of a roll file"]
        ),
        /// Somebody downloaded the workbook of questions about an import's rows. It contains the
        /// owners' names.
        LookedAtRows => (
            "looked.roll_rows",
            ["下载名册文件里待补的行", "Downloaded unresolved rows of a roll file"]
        ),
        /// Somebody viewed an import's data with the owners' names unmasked.
        LookedAtRollNames => (
            "looked.roll_names",
            ["查看名册文件里的业主姓名", "Viewed owners' names in a roll file"]
        ),
        /// Somebody viewed a unit's owners or their contact data.
        LookedAtUnit => (
            "looked.roll_unit",
            ["查看一户的产权人和电话", "Viewed a flat's owners and phone numbers"]
        ),
        /// A version of the roll was made by amending the previous one.
        RollAmended => ("roll.amended", ["更正名册", "Roll corrected"]),
        /// A meeting was announced with the published roll and its corrections, despite an import.
        RollKept => (
            "roll.kept",
            ["沿用公示的名册和后来的更正", "Published roll kept with its corrections"]
        ),
        /// An older version of the roll was restored as the current one.
        RollRestored => (
            "roll.restored",
            ["恢复名册的旧版本", "Restored an older version of the roll"]
        ),
        /// An import or a restored roll version changed owners' phone numbers. The details give the
        /// number of owners affected and of notifications sent.
        RollPhonesChanged => (
            "roll.phones_changed",
            ["换名册时更改业主的手机号", "Owners' phone numbers changed by a new roll"]
        ),
        /// A correction to a unit changed an owner's phone number.
        UnitPhoneChanged => (
            "roll_unit.phone_changed",
            ["更改业主的手机号", "Owner's phone number changed"]
        ),
        /// An owner removed their own phone number after verifying it with a code.
        OwnPhoneRemoved => (
            "roll_unit.phone_removed",
            ["业主删除自己的手机号", "Phone number removed by its owner"]
        ),
        /// A confirmed claim changed an owner's phone number.
        ClaimPhoneChanged => (
            "claim.phone_changed",
            ["按业主登记更改手机号", "Phone number changed by an owner registration"]
        ),
        /// A teller or canvasser confirmed a voter's identity.
        VoterAttested => ("voting.voter_attested", ["确认业主身份", "Voter's identity confirmed"]),
        OwnerChecked => (
            "voting.owner_checked",
            ["事先核验了一位业主", "Owner's identity checked in advance"]
        ),
        LinkDelivered => (
            "slips.link_delivered",
            ["两人核对后，选票链接送达业主的手机", "Ballot link delivered after two live approvals"]
        ),
        CheckDeclined => (
            "voting.check_declined",
            ["当面核验：不是本人", "In-person check declined"]
        ),
        ChecksRevoked => (
            "voting.checks_revoked",
            ["撤销当面核验", "In-person checks revoked"]
        ),
        LookedAtVoter => (
            "looked.voter",
            ["当面核验时查看业主姓名", "Viewed a voter's name for an in-person check"]
        ),
        /// A real-name service reported the identity of the person in a voting session.
        VoterIdentified => (
            "voting.voter_identified",
            ["实名核验了一位业主", "Voter identified by the real-name service"]
        ),
        /// A ballot was voided by a formal decision.
        BallotVoided => ("voting.ballot_voided", ["作废一张电子选票", "Ballot voided"]),
        /// Somebody submitted a claim to be registered as an owner.
        ClaimMade => ("claim.made", ["业主提交登记", "Owner registration submitted"]),
        /// A claimant withdrew a claim.
        ClaimWithdrawn => ("claim.withdrawn", ["业主撤回登记", "Owner registration withdrawn"]),
        ClaimMoved => ("claim.moved", ["业主把登记换到另一部手机", "Registration moved to another phone"]),
        ClaimConfirmed => ("claim.confirmed", ["确认业主登记", "Owner registration confirmed"]),
        LookedAtOwnerChanges => (
            "looked.owner_changes",
            ["查看等待复核的业主变更", "Viewed the changes of owner that await approval"]
        ),
        LateOwnerApproved => (
            "claim.vote_approved",
            ["复核业主登记，准予投票", "Late registration approved for voting"]
        ),
        LateOwnerDeclined => (
            "claim.vote_declined",
            ["复核业主登记，不准予投票", "Late registration declined for voting"]
        ),
        ClaimRejected => ("claim.rejected", ["退回业主登记", "Owner registration rejected"]),
        ClaimReopened => ("claim.reopened", ["取消退回业主登记", "Rejection of a registration taken back"]),
        ClaimUndone => ("claim.undone", ["撤销已确认的业主登记", "Confirmed registration undone"]),
        /// Somebody nominated themselves or another person.
        NominationMade => ("nomination.made", ["收到候选人报名", "Nomination received"]),
        /// A nominee accepted the nomination or changed the form, or a photo was added.
        NominationChanged => ("nomination.changed", ["修改报名表", "Nomination changed"]),
        /// A staff member checked a nominee's identity document.
        NomineeIdentified => (
            "nomination.identified",
            ["核对候选人证件", "Nominee's identity checked"]
        ),
        NominationReviewed => ("nomination.reviewed", ["审查报名", "Nomination reviewed"]),
        /// The reviews of a nomination were discarded.
        NominationReopened => (
            "nomination.reopened",
            ["重新审查报名", "Nomination reopened for review"]
        ),
        /// The chair removed a nominee who died or is no longer eligible according to the roll.
        NomineeRemoved => ("nomination.removed", ["取消报名", "Nominee removed"]),
        /// The chair linked a nominee to another entry of the roll.
        NomineeMatched => (
            "nomination.matched",
            ["确认报名人仍是业主", "Nominee matched to the roll"]
        ),
        NominationWithdrawn => ("nomination.withdrawn", ["退出报名", "Nomination withdrawn"]),
        FormReceived => (
            "nomination.form_received",
            ["收到网上报名表", "Nomination form received"]
        ),
        FormDismissed => (
            "nomination.form_dismissed",
            ["退回报名表", "Nomination form dismissed"]
        ),
        WithdrawalSeen => (
            "nomination.withdrawal_seen",
            ["记下书面退出，等同事确认", "Written withdrawal recorded for a colleague to confirm"]
        ),
        /// A random draw for the order of candidates was announced.
        DrawAnnounced => (
            "candidates.draw_announced",
            ["公布抽签办法", "Draw for candidate order announced"]
        ),
        /// The seed of a random draw was entered.
        DrawSeeded => ("candidates.draw_seeded", ["填写抽签号码", "Random number for the draw entered"]),
        LookedAtNomination => ("looked.nomination", ["查看报名表", "Viewed a nomination"]),
        /// Somebody got the list of nominations with the nominees' names.
        LookedAtNominees => (
            "looked.nominees",
            ["查看报名人的姓名", "Viewed the nominees' names"]
        ),
        /// Somebody viewed a claim's personal data or documents.
        LookedAtClaim => ("looked.claim", ["查看业主登记的材料", "Viewed an owner registration"]),
        LookedAtIdPhoto => ("looked.id_photo", ["查看业主的身份证照片", "Viewed an owner's ID photo"]),
        /// Somebody viewed a staff member's contact data.
        LookedAtContact => (
            "looked.staff_contact",
            ["查看同事的电话", "Viewed a colleague's phone number"]
        ),
        PollBegun => ("poll.begun", ["新建表决", "Poll created"]),
        /// A poll's questions were changed.
        PollChanged => ("poll.changed", ["修改表决事项", "Questions changed"]),
        PollContactSet => ("poll.contact_set", ["填写联系方式", "Contact details set"]),
        /// The rule overrides of a poll were set.
        RulesChosen => ("poll.rules_chosen", ["选择规则", "Rules chosen"]),
        /// A teller or canvasser was appointed for a poll.
        PollStaffNamed => (
            "poll.staff_named",
            ["指定监票、计票或送票人员", "Teller or canvasser appointed"]
        ),
        /// A poll's team of three was named or changed.
        TeamNamed => ("poll.team_named", ["定下三人分工", "Team appointed"]),
        /// Somebody vouched for a colleague, or agreed to their password reset or removal.
        ColleagueConfirmed => ("poll.colleague_confirmed", ["为同事作确认", "Confirmation about a colleague"]),
        /// A member of a poll's team was given a role that their duties need.
        TeamRoleGranted => ("poll.team_role_granted", ["按分工增加身份", "Role granted to a team member"]),
        /// A teller or canvasser of a poll was dismissed.
        PollStaffDismissed => (
            "poll.staff_dismissed",
            ["撤换监票、计票或送票人员", "Teller or canvasser dismissed"]
        ),
        /// A poll moved to another state, forward or back.
        PollMoved => ("poll.moved", ["表决进入下一步或退回", "Poll moved to another stage"]),
        /// The trustees of a poll were appointed, and each got a link.
        TrusteesNamed => ("trustees.named", ["指定钥匙保管人", "Trustees appointed"]),
        /// A trustee got a new link.
        TrusteeLinked => ("trustees.linked", ["给保管人换新链接", "New link for a trustee"]),
        /// A trustee's program submitted a message.
        TrusteeMessage => ("trustees.message", ["保管人完成一步", "Trustee completed a step"]),
        /// The trustees finished generating a poll's key.
        TrusteesComplete => (
            "trustees.complete",
            ["开票钥匙已经做好", "Encryption key created"]
        ),
        VotersFrozen => ("voters.frozen", ["锁定名册", "Roll locked for the poll"]),
        /// The voter list was exported for the authority that generates the credentials.
        VotersExported => (
            "voters.exported",
            ["导出名单给资格码制作方", "Voter list exported for the credential authority"]
        ),
        /// The public credentials from the credential authority were imported.
        PointsImported => (
            "voters.points_imported",
            ["导入资格码的公开部分", "Public credentials imported"]
        ),
        /// A voter got a replacement slip.
        SlipReissued => ("slips.reissued", ["补一张通知单", "Slip replaced"]),
        /// A replacement slip was sent to a voter by SMS.
        SlipSent => ("slips.sent", ["用短信发通知单", "Slip sent by SMS"]),
        /// The credential of a slip sent by SMS was handed out to somebody who entered the correct
        /// code.
        CredentialReleased => (
            "slips.credential_released",
            ["业主凭编号取得通知单", "Slip released to its owner"]
        ),
        /// A voter's slip was voided and not replaced.
        SlipVoided => ("slips.voided", ["作废通知单，不补", "Slip voided"]),
        SlipDelivered => ("slips.delivered", ["登记通知单送达", "Slip delivery recorded"]),
        /// A record of a slip's delivery was marked as wrong.
        SlipDeliveryTakenBack => (
            "slips.delivery_taken_back",
            ["标明送达记录有误", "Delivery record marked as wrong"]
        ),
        /// A home visit was recorded.
        DoorVisited => ("slips.door_visited", ["登记上门情况", "Home visit recorded"]),
        /// A stairwell's ticks from the list at a ballot box were entered.
        TicksEntered => (
            "voting.ticks_entered",
            ["录入票箱打勾名单", "Ticks from a ballot box entered"]
        ),
        /// A visit was marked as wrong.
        VisitTakenBack => ("slips.visit_taken_back", ["撤销上门记录", "Visit marked as wrong"]),
        /// The rule that says which deliveries need a photo was set.
        PhotoRuleSet => (
            "slips.photo_rule_set",
            ["设定送达拍照要求", "Delivery photo requirement set"]
        ),
        /// Somebody viewed recipients, signatures or photos of deliveries.
        LookedAtDeliveries => (
            "looked.deliveries",
            ["查看签收人、签名或送达照片", "Viewed recipients or photos of deliveries"]
        ),
        /// The voters of a stairwell were reminded by SMS.
        StairReminded => (
            "slips.stair_reminded",
            ["给一个单元发投票提醒", "Owners in a stairwell reminded to vote"]
        ),
        AddressApproved => (
            "slips.address_approved",
            ["核实邮寄地址", "Postal address approved"]
        ),
        HomesPrinted => ("list.homes_printed", ["打印各户名单", "Printed the list of homes"]),
        LookedAtNumberToCall => (
            "looked.number_to_call",
            ["查看要联系的业主的电话", "Viewed the phone number of an owner to call"]
        ),
        /// A request for a paper ballot or a new slip was marked as done.
        RequestDone => (
            "slips.request_done",
            [
                "办完业主要纸质选票或通知单的申请",
                "Request for a paper ballot or a slip marked as done"
            ]
        ),
        LookedAtCallbacks => (
            "looked.callbacks",
            ["查看外地业主留的电话", "Viewed the phone numbers left by an owner who is away"]
        ),
        /// Slips that do not contain credentials were exported for printing.
        SlipsPrinted => (
            "slips.printed",
            ["导出没有资格码的通知单", "Slips without credentials exported"]
        ),
        /// Slips that contain service-generated credentials were exported for printing.
        LookedAtCredentials => ("looked.credentials", ["打印投票通知单", "Printed slips"]),
        /// The opening (`opening.json`) was prepared. It records everything that must be fixed
        /// before voting.
        OpeningPrepared => ("opening.prepared", ["完成投票准备", "Voting prepared"]),
        /// The count was started after the tally sheet of the paper ballots was logged.
        CountBegun => ("count.begun", ["开始计票", "Count started"]),
        /// The encrypted sums by people and by area were computed.
        CountTallied => ("count.tallied", ["算出加密的总数", "Encrypted totals computed"]),
        /// A trustee signed the closing statement.
        ClosingSigned => (
            "count.signed",
            ["保管人签字确认截止", "Trustee signed the closing statement"]
        ),
        /// A trustee submitted decryption shares for the sums by people and by area.
        ShareGiven => ("count.shared", ["保管人参加开票", "Trustee took part in the decryption"]),
        /// The sums by people and by area were decrypted, and the certificate was signed.
        Counted => ("count.counted", ["开票完成", "Result decrypted and signed"]),
        /// Paper ballots were printed.
        PapersPrinted => ("papers.printed", ["制作纸质选票编号", "Paper ballot serial numbers created"]),
        /// Ballot forms with the questions were printed for the voters who were issued a paper
        /// ballot.
        PaperFormsPrinted => ("papers.forms_printed", ["打印纸质选票", "Paper ballots printed"]),
        /// Paper ballots were assigned to voters by their serials.
        PapersIssued => ("papers.issued", ["登记纸质选票给业主", "Paper ballots issued"]),
        /// A paper ballot was handed to its voter.
        PaperHandedOver => (
            "papers.handed_over",
            ["把纸质选票交给业主", "Paper ballot handed over"]
        ),
        PaperReturned => ("papers.returned", ["收回一张纸质选票", "Paper ballot returned"]),
        /// A teller entered a count of the paper ballots.
        PapersTallied => (
            "papers.tallied",
            ["录入纸质选票计票结果", "Count of paper ballots entered"]
        ),
        PaperCountBegun => (
            "papers.count_begun",
            ["开始录入纸质选票", "Entry of paper ballots started"]
        ),
        /// A scan of the tally sheet with two tellers' handwritten signatures was uploaded.
        PaperSheetScanned => (
            "papers.sheet_scanned",
            ["上传签字的计票单", "Signed tally sheet uploaded"]
        ),
        /// The tally sheet of the paper ballots was sealed and logged.
        PaperSheetSealed => ("papers.sheet_sealed", ["封存计票单", "Tally sheet sealed"]),
        /// The count of the paper ballots was restarted after two tellers had agreed on it.
        PapersBegunAnew => (
            "papers.begun_anew",
            ["重新计票", "Paper ballot count restarted"]
        ),
        PanelChanged => (
            "ruling.panel_changed",
            ["记下结果公布后的人员变动", "Staff change after publication recorded"]
        ),
        RulingProposed => ("ruling.proposed", ["提出处理决定", "Ruling proposed"]),
        RulingConfirmed => ("ruling.confirmed", ["确认处理决定", "Ruling confirmed"]),
        RulingWithdrawn => ("ruling.withdrawn", ["撤回提出的处理决定", "Proposed ruling withdrawn"]),
        OrderScanned => ("ruling.scanned", ["上传撤销文书", "Annulment order uploaded"]),
        LookedAtOrder => ("looked.order", ["查看撤销文书", "Annulment order viewed"]),
        ListDrafted => ("list.drafted", ["起草意见征集或记名表决", "Consultation drafted"]),
        ListChanged => (
            "list.changed",
            ["修改意见征集或记名表决的草稿", "Draft consultation changed"]
        ),
        ListDiscarded => (
            "list.discarded",
            ["删除意见征集或记名表决的草稿", "Draft consultation deleted"]
        ),
        ListPublished => ("list.published", ["发布意见征集或记名表决", "Consultation published"]),
        ListClosed => ("list.closed", ["结束意见征集或记名表决，公布结果", "Consultation closed"]),
        ListSharesSaved => (
            "list.shares_saved",
            ["保存记名表决的费用分摊", "Cost shares saved for a recorded vote"]
        ),
        ListCancelled => ("list.cancelled", ["取消意见征集或记名表决", "Consultation cancelled"]),
        /// A signed sheet or a mandate was uploaded to a named list.
        ListScanned => (
            "list.scanned",
            ["上传意见征集或记名表决的扫描件", "Scan of a consultation uploaded"]
        ),
        /// A staff member entered a response for an owner.
        LineEntered => ("list.line_entered", ["代业主登记答复", "Response entered for an owner"]),
        CommentAnswered => (
            "list.comment_answered",
            ["答复草案意见", "Comment on a draft answered"]
        ),
        /// Somebody read the names, signatures or comments of a named list.
        LookedAtLines => (
            "looked.list_lines",
            ["查看意见征集或记名表决里的姓名和意见", "Viewed the responses to a consultation"]
        ),
        /// The mandate of a proxy, guardian or helper was recorded.
        MandateRecorded => (
            "mandate.recorded",
            ["登记委托、监护或帮扶", "Recorded a proxy, guardian or assisted vote"]
        ),
        /// The mandate of a proxy, guardian or helper was withdrawn.
        MandateWithdrawn => (
            "mandate.withdrawn",
            ["撤回委托、监护或帮扶", "Withdrew a proxy, guardian or assisted vote"]
        ),
        /// The form for recording envelopes during a network outage was prepared.
        OfflinePrepared => (
            "papers.offline_prepared",
            ["备好断网登记表", "Prepared the offline envelope form"]
        ),
        /// An envelope was first recorded offline and later entered into the service.
        EnvelopeEntered => (
            "papers.entered_afterwards",
            ["补录纸质选票", "Entered a paper ballot received offline"]
        ),
        EnvelopePending => (
            "papers.envelope_pending",
            ["扫到一张多出票箱个数的票", "Scanned a ballot beyond its box's number"]
        ),
        EnvelopeEntryDiscarded => (
            "papers.entry_discarded",
            ["删除没有登记上的票", "Discarded a pending ballot"]
        ),
        /// The opening of the ballot boxes was recorded.
        BoxesOpened => ("papers.boxes_opened", ["登记开箱", "Recorded the opening of the ballot boxes"]),
        /// Paper ballots were issued for use with ballot boxes, which are emptied after voting.
        BoxesInUse => (
            "papers.boxes_in_use",
            ["票箱留到截止后再取票", "Chose to empty the ballot boxes after voting ends"]
        ),
        /// A voter's own paper ballot replaced an envelope that somebody else had handed in.
        EnvelopeReplaced => (
            "papers.envelope_replaced",
            ["用补投的票换下冒投的票", "Replaced a paper ballot that its voter disowned"]
        ),
        StairwellHandedOut => (
            "papers.stairwell_handed_out",
            ["按签收表登记一个单元的发放", "Recorded a stairwell's hand-out from its signature list"]
        ),
        EnvelopeFound => (
            "papers.envelope_found",
            ["在票箱里扫到登记过的票", "Found a ballot in a box that was already recorded"]
        ),
        SignerRecorded => (
            "papers.signer_recorded",
            ["记下未计入的票是谁签的", "Recorded who signed an uncounted ballot"]
        ),
        RejectionReversed => (
            "papers.rejection_reversed",
            ["撤销纸质选票的作废", "Reversed the rejection of a paper ballot"]
        ),
        EnvelopeDisputed => (
            "papers.envelope_disputed",
            ["复核已登记为有效的纸质选票", "Reviewed a paper ballot that was recorded as valid"]
        ),
        EnvelopeChosen => (
            "papers.envelope_chosen",
            ["认定哪一张票是业主的", "Chose which of a voter's paper ballots is genuine"]
        ),
        /// Somebody confirmed the time at which a ballot box was sealed.
        BoxSealConfirmed => (
            "papers.box_seal_confirmed",
            ["确认封箱时间", "Confirmed when a box was sealed"]
        ),
        MeetingDrafted => (
            "meeting.drafted",
            ["起草或修改业委会会议", "Committee meeting drafted"]
        ),
        MeetingDiscarded => (
            "meeting.discarded",
            ["删除没有公告的业委会会议", "Meeting deleted before anything was posted"]
        ),
        MeetingCalled => ("meeting.called", ["公告业委会会议的议程", "Meeting agenda posted"]),
        MeetingCancelled => ("meeting.cancelled", ["取消业委会会议", "Meeting called off"]),
        MeetingRecorded => (
            "meeting.recorded",
            ["填写业委会会议记录", "Meeting minutes entered"]
        ),
        MeetingPosted => (
            "meeting.posted",
            ["公告业委会会议的决定", "Meeting resolutions posted"]
        ),
        DutyTicked => ("duty.ticked", ["把到期要办的事标为已办", "Duty marked as done"]),
        DutyUnticked => ("duty.unticked", ["撤销“已办”", "Duty marked as not done"]),
        AnnexUploaded => ("annex.uploaded", ["上传附件", "Uploaded an attachment"]),
        BoardPosted => ("board.posted", ["在公告栏发布公告", "Posted on the notice board"]),
        BoardTakenDown => (
            "board.taken_down",
            ["撤下公告栏的公告或附件", "Took down a notice or its attachments"]
        ),
        /// Somebody took down a list's text or attachments, or a published comment.
        TextTakenDown => (
            "text.taken_down",
            [
                "撤下调查、表决的正文或附件，或者一条意见",
                "Took down a consultation's text or attachments, or a comment"
            ]
        ),
        /// Somebody restored a text or attachments that had been taken down.
        TakeDownUndone => (
            "text.put_back",
            ["恢复撤下的内容", "Restored content that was taken down"]
        ),
        /// A supervisor read the copy of something that was taken down.
        LookedAtTakenDown => (
            "looked.taken_down",
            ["查看已撤下的内容", "Viewed content that was taken down"]
        ),
        DocumentAdded => ("document.added", ["上传材料", "Uploaded a document"]),
        DocumentRemoved => ("document.removed", ["删除材料", "Deleted a document"]),
        LookedAtMinutes => (
            "looked.minutes",
            ["下载会议记录的证据文件", "Downloaded the evidence file of a meeting's minutes"]
        ),
        LookedAtDocument => ("document.looked", ["查看材料", "Viewed a document"]),
        /// The meeting minutes were written.
        MinutesWritten => ("filing.minutes_written", ["填写会议记录", "Wrote the minutes"]),
        /// A communication with the government office was recorded.
        DealingRecorded => (
            "filing.dealing_recorded",
            ["登记备案经过", "Recorded a filing update"]
        ),
        /// The record of a communication with the government office was deleted.
        DealingRemoved => (
            "filing.dealing_removed",
            ["删除一条备案经过", "Deleted a filing update"]
        ),
        /// The filing bundle was downloaded.
        FilingExported => ("filing.exported", ["下载备案包", "Downloaded the filing bundle"]),
        /// A candidate was removed after the announcement.
        CandidateStruck => ("candidates.struck", ["候选人退出或除名", "Struck a candidate off"]),
        /// The teller who confirms a count that was read aloud received the typist's draft key.
        LookedAtPaperDraft => (
            "looked.paper_draft",
            ["核对唱票时录入的选票", "Opened the typist's entries to confirm them"]
        ),
        /// Somebody viewed the scan of the tally sheet.
        LookedAtPaperSheet => (
            "looked.paper_sheet",
            ["查看签字的计票单", "Viewed the signed tally sheet"]
        ),
        /// Somebody read a result with its exact areas. This is logged at most once an hour for
        /// each person.
        LookedAtExactResult => (
            "looked.exact_result",
            ["查看带精确面积的结果", "Viewed the result with exact areas"]
        ),
        /// A member of the public raised an issue or objected to a named list.
        IssueRaised => ("issue.raised", ["议事厅收到问题或异议", "Issue received"]),
        IssueAddedTo => (
            "issue.added_to",
            ["提出人补充问题或异议", "Reporter added details to an issue"]
        ),
        IssueWithdrawn => (
            "issue.withdrawn",
            ["提出人撤回对记名表决等的异议", "Objection to a consultation withdrawn"]
        ),
        /// An issue's summary, responsible party or due date was set or changed.
        IssueAssigned => ("issue.assigned", ["受理问题，定下由谁办理", "Issue assigned"]),
        IssueAnswered => ("issue.answered", ["答复问题", "Issue answered"]),
        IssueReplyApproved => ("issue.reply_approved", ["同意公开物业的答复", "Reply approved"]),
        IssueReplyTakenDown => ("issue.reply_taken_down", ["撤下一条答复", "Reply taken down"]),
        /// An issue led to a meeting, a named list or a poll.
        IssueLinked => (
            "issue.linked",
            ["把问题转为会议、调查或表决", "Issue led to a meeting, survey or poll"]
        ),
        /// Somebody viewed an issue's text, author or photos.
        LookedAtIssue => ("looked.issue", ["查看问题原文", "Viewed an issue"]),
        /// A member of the public raised an objection.
        ObjectionRaised => ("objection.raised", ["收到异议", "Objection received"]),
        ObjectionAddedTo => (
            "objection.added_to",
            ["提出人补充异议", "Objector added details to an objection"]
        ),
        ObjectionWithdrawn => ("objection.withdrawn", ["提出人撤回异议", "Objection withdrawn"]),
        ObjectionAnswered => ("objection.answered", ["答复异议", "Objection answered"]),
        /// Somebody viewed an objection's text and its author.
        LookedAtObjection => ("looked.objection", ["查看异议", "Viewed an objection"]),
        /// A supervisor viewed when and how a flat's ballots were submitted.
        LookedAtCasts => (
            "looked.casts",
            ["查看一户的投票时间和方式", "Viewed a flat's voting time and method"]
        ),
    }
}
