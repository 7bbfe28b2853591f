//! Refusals about nominations, candidates and their order on the ballot.

refusal_table! {
    /// The nominee of a by-election has a seat already.
    SittingMember => (
        409,
        "sitting_member",
        [
            "这位是在任委员，不能参加补选，否则席位还是空的。只是同名的，请先在“业委会”里给那位委员填上房号",
            "A sitting member cannot stand in a by-election. If this is a different person with the same name, first enter the sitting member's flat under “Committee”"
        ]
    ),
    /// The accepted candidates differ from the published list.
    CandidatesChanged => (
        409,
        "candidates_changed",
        [
            "公示之后候选人有变动，请审查完毕并重新公示",
            "The candidates have changed since they were published: finish the reviews and publish them again"
        ]
    ),
    /// The newest roll or the committee contradicts a nomination.
    NomineeInDoubt => (
        409,
        "nominee_in_doubt",
        [
            "有报名人的资格要核对，请先到“候选人”里处理",
            "A nominee's eligibility is in doubt. Resolve this under “Candidates” first"
        ]
    ),
    /// The chair tried to resolve a doubt that the nomination does not have.
    NomineeNotInDoubt => (
        409,
        "nominee_not_in_doubt",
        [
            "这份报名没有这个问题。请刷新页面；房子已经卖了的，请先更正名册",
            "The nomination does not have this problem. Reload the page, or \
             correct the roll first if the flat was sold"
        ]
    ),
    /// The given entry of the roll does not exist, or cannot be the nominee.
    NomineeMismatch => (
        422,
        "nominee_mismatch",
        [
            "名册上这一户没有这个人，或者和报名的不是同一个人。请照名册填写姓名和房号；名册写错了的，请先更正名册",
            "This owner is not on the roll, or is not the nominee. Enter the name and flat as the roll shows them, or correct the roll first"
        ]
    ),
    /// No nomination has this number and secret.
    NominationUnknown => (
        404,
        "nomination_unknown",
        ["没有这份报名，或者口令不对", "This nomination was not found, or its secret is wrong"]
    ),
    /// The poll's state does not allow making or changing nominations.
    NominationClosed => (
        409,
        "nomination_closed",
        [
            "现在不能报名或修改报名；报名时间写在报名通知上",
            "Nominations are closed. See the call for candidates for the dates"
        ]
    ),
    /// The roll is on display. Nominations are accepted, but not reviewed yet.
    ReviewsNotBegun => (
        409,
        "reviews_not_begun",
        [
            "还没有开始审查报名；名册公示期满后，由负责人开始审查",
            "Reviews have not begun. The chair starts them when the roll's display period has ended"
        ]
    ),
    /// The candidate was already removed from the ballot.
    StruckAlready => (
        409,
        "struck_already",
        ["这位候选人已经登记为退出或除名", "This candidate has already been struck off"]
    ),
    /// The count has begun, so a candidate can no longer be removed.
    CountedAlready => (
        409,
        "counted_already",
        [
            "投票已经截止，不能再登记退出或除名；当选后不愿或不能任职的，向业主委员会书面辞职，由候补委员依次递补",
            "Candidates cannot be struck off once voting has ended. A winner who cannot serve should resign to the committee in writing, and the next alternate will take the seat"
        ]
    ),
    /// This person is nominated already.
    NominatedAlready => (
        409,
        "nominated_already",
        [
            "这个人已经报过名；要重新报名，请本人先退出原来的报名。原来那份是冒名的，请告诉审查的工作人员",
            "This person has already been nominated and must withdraw before applying again. If that nomination is forged, tell the reviewers"
        ]
    ),
    NominationWithdrawn => (
        409,
        "nomination_withdrawn",
        [
            "这份报名已经撤回；还要参选，请重新报名",
            "This nomination was withdrawn. If you still want to stand, submit a new one"
        ]
    ),
    /// The poll has too many unchecked nomination forms.
    FormsFull => (
        409,
        "forms_full",
        [
            "等待核对的报名表太多。请换一个网络再交，或者带身份证找工作人员填纸质报名表",
            "Too many nomination forms are waiting for review. Try a different internet \
             connection, or take your ID card to a staff member and fill in a paper form"
        ]
    ),
    /// Only an unchecked form can be dismissed.
    FormChecked => (
        409,
        "form_checked",
        [
            "这份报名已经进入审查，不能退回；不符合条件的，请选“不通过”",
            "This form has already become a nomination, so it cannot be dismissed. Reject it \
             if the nominee does not qualify"
        ]
    ),
    /// Only an unchecked form can name somebody else.
    NomineeFixed => (
        409,
        "nominee_fixed",
        [
            "这份报名已经和名册对上，不能再改姓名和房号；名册写错了的，请申请更正名册",
            "This nomination is already linked to an owner on the roll, so its name and flat \
             cannot be changed. If the roll is wrong, ask for it to be corrected"
        ]
    ),
    /// The nominee has not accepted yet.
    NoConsent => (
        409,
        "no_consent",
        [
            "被推荐人还没有同意；请本人先同意，或者在纸质报名表上签名",
            "The nominee must first accept the nomination or sign the paper form"
        ]
    ),
    /// The nominee's identity was proved neither by a code nor by two staff members.
    NotIdentified => (
        409,
        "not_identified",
        [
            "还没有核对本人身份：要短信验证码，或者两名工作人员看过证件",
            "The nominee's identity has not been checked. They need to enter an SMS code or show their ID to two staff members"
        ]
    ),
    /// The caller has checked this nominee's document already.
    IdentifiedAlready => (
        409,
        "identified_already",
        [
            "您已经看过这位参选人的证件；还要另一位工作人员看一次",
            "You have already checked this nominee's ID. A second staff member must check it too"
        ]
    ),
    /// Only the nominee can do this.
    NomineeOnly => (
        409,
        "nominee_only",
        [
            "只有本人可以撤回；请本人来撤",
            "Only the nominee can withdraw this nomination"
        ]
    ),
    /// The nominee holds an office that disqualifies them as a candidate.
    Stands(conflict: Conflict) => (409, conflict.code(), conflict.words()),
    /// The list of recommenders is empty or has duplicates.
    Recommenders => (
        422,
        "recommenders",
        [
            "推荐人要在公示的名册上，每人一次",
            "Each recommender must be on the published roll and can only be listed once"
        ]
    ),
    /// The nomination rules do not allow this review.
    Review(refusal: ReviewRefusal) => (409, refusal.code(), refusal.words()),
    /// The rule does not determine the order of some candidates, so a reason for the order is
    /// required.
    OrderInDoubt => (
        409,
        "order_in_doubt",
        [
            "有的姓名按笔画分不出先后，请写明顺序和理由，或者抽签",
            "Some names cannot be sorted by stroke count. Set the order yourself and give a \
             reason, or draw lots"
        ]
    ),
    /// The order omits or repeats candidates, or it moves a candidate whose position is fixed
    /// by the ordering rule.
    OrderWrong => (
        422,
        "order_wrong",
        [
            "顺序里要每人一次，只有分不出先后的人可以调换",
            "List every candidate once. You can only reorder names that cannot be sorted by \
             stroke count"
        ]
    ),
    /// This step needs a draw that includes all candidates and has a seed, or a draw that is
    /// still waiting for its seed.
    DrawMissing => (
        409,
        "draw_missing",
        [
            "还没有抽签，或者抽签以后多了候选人；请先公告抽签并填入种子",
            "Lots have not been drawn for the current candidates. Announce a draw and enter \
             its random number first"
        ]
    ),
    /// The seed of the draw is not available yet.
    DrawTooEarly => (
        409,
        "draw_too_early",
        [
            "种子公布的时间还没有到；请到公告的时间再填",
            "The random number for the draw is not available yet. Enter it at the announced \
             time"
        ]
    ),
    /// A random draw with all candidates was already announced.
    DrawnAlready => (
        409,
        "drawn_already",
        [
            "这些候选人已经公告过抽签，不能重抽",
            "A draw has already been announced for these candidates and cannot be repeated"
        ]
    ),
    /// Some names contain characters that would make the random draw impossible to reproduce.
    DrawUnusable => (
        409,
        "draw_unusable",
        [
            "有的姓名或种子里有不能照抄的字符；请改成普通的字和数字",
            "A name or the number for the draw contains unusual characters. Use ordinary letters and digits"
        ]
    ),
    /// The owner token was obtained with a code sent to a co-owner's phone.
    OwnPhoneNeeded => (
        403,
        "own_phone_needed",
        [
            "报名要用您本人的手机验证，刚才的验证码发给了共有人。请先在小区页“换手机号”登记您的号码，或者带身份证找工作人员报名",
            "To stand for election, you need a code sent to your own phone, but this one went \
             to a co-owner. Register your phone number on the community's page first, or take \
             your ID card to a staff member"
        ]
    ),
    /// The nominee's phone number on the roll was changed recently and differs from the one in
    /// the nomination.
    NomineeNumberNew => (
        409,
        "nominee_number_new",
        [
            format!(
                "名册上您的手机号刚改过。为防冒名，改号满 {NEW_NUMBER_WAIT_DAYS} 天才能用新号码修改或退出报名"
            ),
            format!(
                "Your phone number was changed recently. For your security, you cannot use the new number to change or withdraw your nomination for {NEW_NUMBER_WAIT_DAYS} days after the change"
            )
        ]
    ),
    /// The poll has no committee election.
    NothingToElect => (
        409,
        "nothing_to_elect",
        [
            "表决事项里没有选举；要报名参选，先得有选举业委会的事项",
            "This poll does not include an election. Add one before taking nominations"
        ]
    ),
    StaffNamesake => (
        409,
        "staff_namesake",
        [
            "您和一位参选人同名。参选人不能办理这次选举。如果只是同名，请另一位同事先审查这份报名，再在“同事确认”里确认",
            "A nominee has your name, and nominees cannot work on their own election. If it is \
             somebody else, ask a colleague to review that nomination and confirm this under \
             Colleague confirmations"
        ]
    ),
}
