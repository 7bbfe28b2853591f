//! Refusals about a poll's steps, agenda, notices and objections.

refusal_table! {
    /// A newer roll was imported after the published one.
    NewerRoll => (
        409,
        "newer_roll",
        ["公示以后又收进了另一份名册", "A new roll has been imported since this one was published"]
    ),
    /// The community does not use the rules of its place, so a count could be wrong there.
    PlaceUnsupported => (
        409,
        "place_unsupported",
        [
            "这个小区用的不是当地的规定，不能正式表决。请到“小区资料”重新选所在的地方；写着暂不支持的，请问街道怎么表决",
            "This community does not use its local rules, so it cannot hold an official vote. Choose its place again under “Community details”. If the place is not supported, ask the subdistrict office how to vote"
        ]
    ),
    /// The poll has not reached the state that the notice announces.
    NoticeTooEarly => (
        409,
        "notice_too_early",
        [
            "表决还没有走到这一步，这种公告还不能写；请先完成进度上的下一步",
            "It is too early to write this notice. Complete the next step under “Progress” first"
        ]
    ),
    /// The notice is frozen and cannot change.
    NoticeFrozen => (
        409,
        "notice_frozen",
        [
            "公告已经定稿，不能再改；有错请发更正公告",
            "This notice is final and cannot be edited. To fix a mistake, issue a correction"
        ]
    ),
    /// A notice with the same text is frozen already.
    NoticeTwice => (
        409,
        "notice_twice",
        [
            "一字不差的公告已经定稿，不用再定一次",
            "An identical notice has already been finalised"
        ]
    ),
    /// The notice is not frozen yet, so it cannot have been posted.
    NoticeNotFrozen => (
        409,
        "notice_not_frozen",
        ["公告定稿以后才能张贴；请先定稿", "Finalise the notice before you post it"]
    ),
    /// The notice to be corrected is not a frozen notice of this poll.
    NoSuchNotice => (
        422,
        "no_such_notice",
        [
            "要更正的公告不是这次表决的，或者还没有定稿；没有定稿的可以直接改",
            "You can only issue a correction for a final notice in this poll. If it is still \
             a draft, edit it directly"
        ]
    ),
    /// The community has reached its limit of attachments.
    AnnexesFull => (
        409,
        "annexes_full",
        [
            format!(
                "这个小区已经存了 {MAX_ANNEXES} 份附件。请从不用的草稿里移除附件；没有表决用到的附件，上传 {UNUSED_ANNEX_DAYS} 天后自动删除"
            ),
            format!(
                "This community has reached its limit of {MAX_ANNEXES} attachments. Remove some from drafts that you no longer need. Unused files are deleted {UNUSED_ANNEX_DAYS} days after upload"
            )
        ]
    ),
    /// The poll's state machine does not allow this step.
    Course(refusal: CourseRefusal) => describe_step(refusal),
    /// A choice has fewer than two options. That is allowed in a draft, but not in an
    /// announcement.
    TooFewOffers => (
        409,
        "too_few_offers",
        [
            "多选一的事项至少要有两个方案：请在表决事项里补上；只有一个方案的，请改成同意或反对的事项",
            "This question needs at least two options. Add another, or make it a yes-or-no question"
        ]
    ),
    /// The poll has no questions.
    NothingAsked => (
        409,
        "nothing_asked",
        [
            "还没有事项；请先写要表决什么",
            "There is nothing to vote on yet. Add a question first"
        ]
    ),
    /// The package to be announced contains something that cannot be printed or voted on.
    PackageUnsound => (
        409,
        "package_unsound",
        [
            "事项或候选人里有不能印上选票的内容；请检查文字后再公告",
            "Some text in the questions or candidate details cannot be printed on a ballot. Check it, then announce the meeting again"
        ]
    ),
    /// The draft has moved to a place whose rules do not allow its items.
    AgendaBreaksRules => (
        409,
        "package_unsound",
        [
            "表决事项不符合现在的规则，例如席位太多；请先修改表决事项",
            "The agenda does not meet the current rules, for example because it has too many seats. Correct it first"
        ]
    ),
    /// The community is too large for a committee with so few seats.
    NotSmall => (
        409,
        "not_small",
        [
            "名册的户数超过了规则允许少设委员的上限；请增加席位",
            "The rules require a larger committee for this many households. Add more seats"
        ]
    ),
    /// This version of the roll does not count parking spaces in the way that the poll's rules
    /// require.
    RollCountsOtherwise => (
        409,
        "roll_counts_otherwise",
        [
            "这一版名册的车位计算方式与本次表决的规则不同，请按规则重新导入",
            "The roll and this poll's rules count parking spaces differently. Import the roll \
             again using those rules"
        ]
    ),
    /// Some voters have right holders in common, and no decision has been made about them yet.
    OverlapsUndecided => (
        409,
        "overlaps_undecided",
        [
            "有的权利人部分重合，还没有人核对并写明理由；请先在名册里逐一核对",
            "Some flats have overlapping ownership. Review each on the roll and record a reason first"
        ]
    ),
    /// A text in the poll still contains a template placeholder.
    GapsUnfilled => (
        409,
        "gaps_unfilled",
        [
            "表决事项里还有标着“请填写”的地方；请先在“修改事项”里填好",
            "The questions still have blanks in brackets. Fill them in under “Change the questions”"
        ]
    ),
    /// The person is a candidate and must not handle the poll's ballots or slips.
    CandidateServes => (
        422,
        "candidate_serves",
        [
            "本次表决的候选人不能做计票人或三长；请指定别人",
            "A candidate cannot be a teller or canvasser in the same poll. Choose someone \
             else"
        ]
    ),
    /// The subject of the objection has not been published.
    NotPublished => (
        409,
        "not_published",
        [
            "这一项还没有公示；公示以后才能提异议",
            "You can only object once this has been published"
        ]
    ),
    /// The result is final, so objections are no longer possible.
    ObjectionsOver => (
        409,
        "objections_over",
        [
            "异议期已过；请直接联系工作人员，或者向街道、社区反映",
            "The objection period has ended. Please contact a staff member or the subdistrict \
             office"
        ]
    ),
    TooManyObjections => (
        429,
        "too_many_objections",
        [
            "待答复的异议太多，请直接联系工作人员",
            "Too many objections are waiting for an answer. Please contact a staff member"
        ]
    ),
    /// The objection cannot be withdrawn, because it is about a ballot or was submitted with a
    /// different phone number.
    ObjectionStands => (
        409,
        "objection_stands",
        [
            "撤回异议，要用提出时的手机号，或者当时已经核验过的那部手机；说选票不是本人投的异议不能撤回。请点“补充”写明情况",
            "You can withdraw an objection only with the number or checked phone that you raised it with, and not if it is about a ballot you did not cast. Add a note to it instead"
        ]
    ),
    /// The roll's publication period is over.
    RollTakenDown => (
        410,
        "roll_taken_down",
        [
            "名册公示期已满，名册不再公开展示；要查自己家的一行，请联系工作人员",
            "The roll is no longer on display. Ask a staff member if you want to see your own \
             entry"
        ]
    ),
    /// The list of participants is no longer public.
    ParticipantsTakenDown => (
        410,
        "participants_taken_down",
        [
            "结果公示期已满，参加名单不再公开展示；要查自己家的一行，请联系工作人员",
            "The list of who voted is no longer on display. Ask a staff member if you want to \
             see your own entry"
        ]
    ),
    /// The candidates' details are no longer public. Only their names are.
    CandidatesTakenDown => (
        410,
        "candidates_taken_down",
        [
            "候选人资料的公开期已满，不再公开展示；姓名和得票见表决结果",
            "The candidates' details are no longer public. Their names and votes are in the result"
        ]
    ),
    /// The poll's record would be too large with this many ballots.
    PollTooLarge => (
        409,
        "poll_too_large",
        [
            format!(
                "人太多，选举档案装不下：一次表决最多 {} 位表决权人，事项很多时更少。请减少事项，或者分成几次表决",
                with_commas(MAX_VOTERS)
            ),
            format!(
                "There are too many voters. The limit is {}, or lower if there are many questions. Remove some questions, or split this into several votes",
                with_commas(MAX_VOTERS)
            )
        ]
    ),
    /// The address is outside the poll's scope.
    OutsideScope => (
        422,
        "outside_extent",
        [
            "这个房号不在这次的表决范围里，不用投票",
            "This flat is not included in this poll"
        ]
    ),
    /// Part of the poll's scope has no voters on the roll.
    ScopeEmpty => (
        409,
        "extent_empty",
        [
            "表决范围里有的楼栋或单元，现在的名册上没有；请在表决事项里重新选择范围",
            "A building or stairwell chosen for this poll is no longer on the roll. Edit the \
             questions and choose again who can vote"
        ]
    ),
    /// The poll has no cost to split, or there is no roll to split it over.
    NoShares => (
        409,
        "no_shares",
        [
            "没有分摊表：要先导入名册，并给维修资金或改建的事项填上金额；附了约定分摊表的不另计算",
            "To calculate cost shares, import the roll and enter an amount for the repair or \
             rebuilding. Shares are not calculated if you attach an agreement on how to split \
             the cost"
        ]
    ),
    /// The final cost can be split only after the proposal has passed and the result is final.
    CostNotCarried => (
        409,
        "cost_not_carried",
        [
            "这一项没有通过，或者结果还没有生效，不能按结算金额分摊",
            "The final cost can only be split between flats once the item has passed and the \
             result is final"
        ]
    ),
}
