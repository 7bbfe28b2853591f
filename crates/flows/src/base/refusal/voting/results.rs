//! Refusals about decryption, ties, rulings and filing.

refusal_table! {
    /// There is no tie to decide.
    NoTie => (
        409,
        "no_tie",
        ["没有因得票相同而待定的席位", "There is no tie to resolve"]
    ),
    /// The rule set decides ties by lot, not by a re-vote.
    TieByLot => (
        409,
        "tie_by_lot",
        [
            "按规则，得票相同由抽签决定，不再次表决",
            "Under the rules, ties are settled by drawing lots rather than by another vote"
        ]
    ),
    /// The rule set decides ties by a re-vote, not by lot.
    TieByRevote => (
        409,
        "tie_by_revote",
        [
            "按规则，得票相同再次表决，不抽签",
            "Under the rules, ties are settled by another vote rather than by drawing lots"
        ]
    ),
    /// The tied seats became vacancies, and have been filled or reserved again.
    TiedSeatsTaken => (
        409,
        "tied_seats_taken",
        [
            "得票相同的席位已经另作安排，不能再次表决。如果是错让候补委员递补了，请先撤销递补",
            "The tied seats have since been filled, or reserved for another tie. If an alternate was appointed by mistake, undo that first"
        ]
    ),
    /// The re-vote exists already.
    RevoteBegun => (
        409,
        "revote_begun",
        [
            "再次表决已经建立，请打开它继续",
            "A tie-break vote has already been created. Open it to continue"
        ]
    ),
    /// The question of a re-vote cannot be changed.
    RevoteFixed => (
        409,
        "revote_fixed",
        [
            "再次表决只能在得票相同的候选人中进行，席位不能改",
            "A tie-break vote can only cover the tied candidates and the unfilled seats"
        ]
    ),
    /// The poll has no undecided multiple-choice question, or it is itself a run-off.
    NoRunOff => (
        409,
        "no_run_off",
        [
            "这次表决没有第二轮：只有第一轮参与够了、又没有方案得到足够同意时才有。要再表决，请新建一次表决",
            "A run-off is only possible if the first round had enough turnout and no option \
             won a majority. To ask the owners again, create a new poll"
        ]
    ),
    /// The cancelled poll was to repeat items that have since been decided.
    RepeatNeedless => (
        409,
        "repeat_needless",
        [
            "原来的结果已经更正，这些事项已有决定，不用重新表决。要另行表决，请新建一次表决",
            "The original result has been corrected and now decides these items, so no repeat is \
             needed. To ask the owners again, create a new poll"
        ]
    ),
    /// The run-off exists already.
    RunOffBegun => (
        409,
        "run_off_begun",
        ["第二轮表决已经建立，请打开它继续", "The run-off has already been created. Open it to continue"]
    ),
    /// The options and scope of a run-off cannot be changed.
    RunOffFixed => (
        409,
        "run_off_fixed",
        [
            "第二轮的方案和表决范围由第一轮决定，不能增减或修改；标题和说明可以改",
            "A run-off's options and eligible voters are the same as in the first round. You \
             can only change titles and descriptions"
        ]
    ),
    /// Only the tied candidates take part in a re-vote.
    OnlyTheTied => (
        409,
        "only_the_tied",
        [
            "再次表决只在得票相同的候选人中进行，不再报名",
            "Only the tied candidates can stand in a tie-break vote"
        ]
    ),
    /// There is nothing for the trustees to check and sign yet.
    RecordNotReady => (
        404,
        "record_not_ready",
        [
            "计票材料还没有整理好，请稍后再来",
            "The count is not ready to check and sign yet. Please come back later"
        ]
    ),
    /// The file has exact areas.
    FullRecordOnly => (
        403,
        "full_record_only",
        [
            "为防止推算出各户的选择，这个文件不公开，只在完整档案里。请找街道、审计人或钥匙保管人核对",
            "This file could reveal a household's choice, so it is only in the full record. The \
             chair, supervisors, auditors and trustees can download that"
        ]
    ),
    /// The poll is final or cancelled.
    TrusteeAccessEnded => (
        410,
        "trustee_access_ended",
        [
            "这次表决已经结束，保管人不能再下载完整档案。需要核对的，请找街道或负责人",
            "This poll has ended, so trustees can no longer download its full record. Ask a \
             supervisor or the chair"
        ]
    ),
    /// Too few trustees have signed the closing statement.
    TooFewSigned => (
        409,
        "too_few_signed",
        [
            "签名的保管人还不够，现在不能开票；请等其他保管人签名",
            "More trustees must sign before the totals can be decrypted"
        ]
    ),
    /// Enough trustees have submitted shares; no more are accepted.
    SharesComplete => (
        409,
        "shares_complete",
        [
            "开票需要的材料已经齐了，不用再交",
            "Enough trustees have done their part. Nothing more is needed"
        ]
    ),
    /// There is no result yet.
    NotCounted => (
        404,
        "not_counted",
        [
            "还没有计票结果；请在投票截止、计票以后再来看",
            "There is no result yet. Come back after the count"
        ]
    ),
    /// These documents are kept as evidence and can no longer change.
    DocumentsFixed => (
        409,
        "documents_fixed",
        [
            "这些材料已经作为依据，不能再改动",
            "These documents are now evidence and cannot be changed"
        ]
    ),
    /// The poll has the maximum number of memos of this kind.
    MemosFull => (
        409,
        "memos_full",
        [
            format!("这一类记录已经有 {MAX_MEMOS} 条，不能再加"),
            format!("You have reached the limit of {MAX_MEMOS} entries of this kind")
        ]
    ),
    RulingNeeded => (
        409,
        "ruling_needed",
        [
            "这一步要先由两个人作出处理决定：请到结果页，一人提出，另一人确认",
            "This step needs a ruling first. One person proposes it on the result page, and \
             another confirms it"
        ]
    ),
    RecountRunning => (
        409,
        "recount_running",
        [
            "纸质选票正在重新计票，请先计完",
            "The paper ballots are being recounted. Finish the recount first"
        ]
    ),
    RulingNotPossible => (
        409,
        "ruling_not_possible",
        [
            "现在不能作这项处理决定，请刷新页面，看看还能怎么处理",
            "This ruling is not possible now. Reload the page to see which rulings are"
        ]
    ),
    RulingConflict => (
        409,
        "ruling_conflict",
        [
            "候选人、被提议罢免的委员、物业人员，以及他们可能使用的账号，都要回避。请别的同事来办；没有别人了，就请系统管理员另请一位监督人",
            "Candidates, members facing recall, property staff and accounts that they could \
             be using cannot take part. Ask another colleague. If nobody is left, ask the \
             operator to invite a supervisor"
        ]
    ),
    OwnDoubt => (
        409,
        "own_doubt",
        [
            "您作废过选票或者认定过异议成立，不能再参与撤销结果。请另外两个人来决定",
            "You voided a ballot or upheld the objection, so two other people must decide \
             whether to annul the result"
        ]
    ),
    SupervisorMustRule => (
        409,
        "supervisor_must_rule",
        [
            "这项决定要由街道或社区的人确认；没有他们的账号时，撤销文书由系统管理员确认",
            "A supervisor must confirm this ruling. If there is no supervisor, the operator \
             confirms orders"
        ]
    ),
    OrderScanMissing => (
        409,
        "order_scan_missing",
        [
            "请提出人先上传文书的照片或扫描件",
            "The proposer must upload a scan of the order first"
        ]
    ),
    NotOwnProposal => (
        409,
        "not_own_proposal",
        [
            "这是别人提出的。您不同意，可以另提一项处理决定",
            "This is somebody else's proposal. If you disagree, propose a different ruling"
        ]
    ),
    FindingStands => (
        409,
        "finding_stands",
        [
            "涉及哪些票、计票是否有误，现在不能由一个人改了。认定错了的，请到结果页由两个人处理",
            "One person can no longer change which votes are in doubt or whether they were \
             miscounted. Use a ruling on the result page instead"
        ]
    ),
    NeededForRuling => (
        409,
        "needed_for_ruling",
        [
            "结果还没有公布，或者还有异议、疑问时，负责人不能一个人移除同事或者给他重设密码。请另一位同事登录，在“今天”的“同事确认”里点同意，您再试一次",
            "While the result is unpublished or disputed, you need a colleague's consent to \
             remove this person or reset their password. Ask them to open Today and agree under \
             Colleague confirmations, then try again"
        ]
    ),
}
