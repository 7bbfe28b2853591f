//! Refusals about paper ballots, proxies, ballot boxes and the paper count.

refusal_table! {
    /// No paper has this serial.
    PaperUnknown => (
        404,
        "paper_unknown",
        [
            "这次表决没有这个编号的纸质选票；请核对编号，看看是不是另一次表决的",
            "No paper ballot in this poll has that number. Check whether it belongs \
             to another poll"
        ]
    ),
    /// The voter already has a paper, or the paper belongs to another voter.
    PaperIssued => (
        409,
        "paper_issued",
        [
            "已经发过纸质选票；要补发请写明。两张里只计一张",
            "This voter already has a paper ballot. You can issue a replacement, but only one of them will count"
        ]
    ),
    /// All selected voters already have papers.
    PapersComplete => (
        409,
        "papers_complete",
        [
            "这里的业主都已经有纸质选票；要补发，请指明是哪一位业主",
            "All of these voters already have paper ballots. To replace one, select the voter"
        ]
    ),
    PaperNotIssued => (
        409,
        "paper_not_issued",
        [
            "还没有登记把纸质选票发给哪位业主；请先登记",
            "First record which voter this paper ballot was issued to"
        ]
    ),
    /// This voter already has a mandate: a proxy, a guardian or assisted voting.
    MandateExists => (
        409,
        "mandate_exists",
        [
            "这一户已经登记过委托、监护或帮扶；要换，请先撤回原来的",
            "A proxy, guardian or assisted vote is already recorded for this voter. Withdraw it first"
        ]
    ),
    /// The mandate was used or withdrawn, or the count is over.
    MandateEnded => (
        409,
        "mandate_ended",
        [
            "已经凭它投过票、已经撤回，或者计票已经结束，不能再撤回",
            "This authorisation cannot be withdrawn because it has already been used or withdrawn, or the count is over"
        ]
    ),
    /// This voter has no active proxy or guardian.
    MandateMissing => (
        409,
        "mandate_missing",
        [
            "这一户没有有效的委托或监护登记；请先在“委托与帮扶”登记，再收票",
            "This voter has no valid proxy or guardian. Record one first"
        ]
    ),
    /// The scan of the signed mandate is not uploaded.
    MandateScanMissing => (
        409,
        "mandate_scan_missing",
        [
            "这一户的委托书、监护证明或帮扶记录还没有上传；请先上传，再收票",
            "First upload the signed document for this proxy, guardian or assisted vote"
        ]
    ),
    /// The voter has a proxy or guardian, so the teller must say who signed the envelope.
    SignerUnknown => (
        409,
        "signer_unknown",
        [
            "这一户有代理人或监护人；请看是谁签的名，选好以后再扫一次",
            "This voter has a proxy or guardian. Choose who signed, and scan it again"
        ]
    ),
    /// The rules do not allow staff of the property company to act as proxy or witness.
    ProxyBanned => (
        409,
        "proxy_banned",
        [
            "按本次规则，物业服务企业的人员不能受托，也不能做帮扶见证人；请业主另请一位",
            "Under the rules, employees of the property company cannot be proxies or witnesses. Choose someone else"
        ]
    ),
    /// This person is already a proxy for the maximum number of owners that the rules allow.
    ProxyCapReached => (
        409,
        "proxy_cap_reached",
        [
            "这个人代理的户数已经到了规则的上限；请先撤销他过期没用的委托，或者请业主另请一位、自己投票",
            "This person cannot be a proxy for any more owners. Withdraw any authorisations that expired unused, or ask the owner to choose someone else or cast their own vote"
        ]
    ),
    /// The log takes no envelopes now.
    EntriesEnded => (
        409,
        "entries_ended",
        [
            "现在不能登记或改判纸质选票。这只能在投票开始以后、计票开始以前办；有问题请提异议",
            "Paper ballots can be entered or reviewed only between the start of voting and the start of the count. If something is wrong, raise an objection"
        ]
    ),
    /// Ticks were entered before voting, without boxes, or after a box was opened.
    TicksClosed => (
        409,
        "ticks_closed",
        [
            "现在不能录入打勾名单。这只能在投票开始以后、清点票箱以前办",
            "Ticks can be entered only between the start of voting and the opening of the ballot boxes"
        ]
    ),
    /// A tick from the voting period was to be removed after voting ended.
    TickLocked => (
        409,
        "tick_locked",
        [
            "投票已经截止，截止以前录入的勾不能再去掉。勾错了不影响计票",
            "Voting has ended, so earlier ticks can no longer be removed. A wrong tick does not affect the count"
        ]
    ),
    /// A scanned envelope is not recorded yet.
    EntriesWaiting => (
        409,
        "entries_waiting",
        [
            "还有扫过的票没有登记上。请两人更正票箱的个数，或者选对票箱，再扫一次。它不是票箱里的，请两人按原来的个数再确认一次",
            "A ballot was scanned but is not recorded yet. Have two people correct its box's \
             number, or choose the right box, and scan it again. If it was in no box, two \
             people confirm the same number again"
        ]
    ),
    CorrectionUnconfirmed => (
        409,
        "correction_unconfirmed",
        [
            "有票箱的更正还在等另一人确认。请先确认；更正不对的，请两人按原来的个数和时间再确认一次",
            "A correction to a box is waiting for a second person. Confirm it first. If it is \
             wrong, two people confirm the earlier number and time again"
        ]
    ),
    FaultUnconfirmed => (
        409,
        "fault_unconfirmed",
        [
            "有一张票记下了问题，还没有第二个人看过。请先确认这个问题，或者确认票没有问题",
            "A fault was reported in a ballot, and nobody else has looked at it. First confirm \
             the fault, or confirm that the ballot is sound"
        ]
    ),
    /// Voting has ended, so two tellers must record the envelope.
    EnterByTwo => (
        409,
        "enter_by_two",
        [
            "投票已经截止。请两人先确认封箱，再选好票箱扫码",
            "Voting has ended. Two people must confirm the box that this envelope came from before you scan it"
        ]
    ),
    /// Envelopes from sealed boxes cannot be recorded at this stage.
    BoxesNotAwaited => (
        409,
        "boxes_not_awaited",
        [
            "现在不能按票箱登记。截止以前，收到的票直接登记；截止以后，只能在登记开箱以前办",
            "You cannot record ballots by box now. While voting is open, record them directly. Afterwards, record them by box before the opening is recorded"
        ]
    ),
    /// This box has not been confirmed by two tellers.
    BoxUnconfirmed => (
        409,
        "box_unconfirmed",
        [
            "这个票箱还没有两位计票人确认封箱；请先确认，再扫码",
            "Two tellers must first confirm when this box was sealed"
        ]
    ),
    /// This box is already confirmed by two tellers.
    BoxConfirmed => (
        409,
        "box_confirmed",
        [
            "这个票箱两人已经确认过。要更正，请填新的个数或时间并写明理由，再请另一人确认",
            "Two people have already confirmed this box. To correct it, enter the new number or time with a reason, and have a colleague confirm it"
        ]
    ),
    /// The number of valid envelopes recorded for this box has already reached the number that
    /// the tellers confirmed.
    BoxEmpty => (
        409,
        "box_empty",
        [
            "这个票箱扫过的票已经到了两人确认的数目。请看是不是选错了票箱；数少了的，请两人更正票数",
            "All the ballots that were counted in this box have been scanned. Check that you chose the right box, or have two people correct its number"
        ]
    ),
    BoxesUnbalanced => (
        409,
        "boxes_unbalanced",
        [
            "还不能开始计票：每个票箱都要两人确认票数（空箱填 0），并且全部扫完。系统不收的票，选“别的问题”再扫；数错了或有扫不出的，请两人更正票数",
            "The count cannot begin yet. Two people must confirm the number of ballots in each box, even an empty one, and all of them must be scanned. Scan any refused ballot again as faulty. If a number is wrong, correct it"
        ]
    ),
    EnvelopesUnsettled => (
        409,
        "envelopes_unsettled",
        [
            "有业主交回了不止一张票。请两人先认定哪一张是业主的，再开始计票",
            "A voter has returned more than one ballot. Two people must decide which is the owner's before the count begins"
        ]
    ),
    NothingToSettle => (
        409,
        "nothing_to_settle",
        [
            "这张票不用认定；请核对编号",
            "This is not one of several valid ballots from the same voter. Check its serial"
        ]
    ),
    ReplacementIssuer => (
        403,
        "replacement_issuer",
        [
            "这一户的票是您补发的，请由另一位计票人和组长来认定。其中有人也不能认定的，请组长再邀请并指定一位计票人",
            "You issued this voter's replacement ballot. Ask the other teller and the chair to decide. If one of them is refused too, the chair invites and appoints another teller"
        ]
    ),
    NotReversible => (
        409,
        "not_reversible",
        [
            "只有按时交回、被判作废的票才能改判。封箱时间填错了的，请先更正时间",
            "You can only reverse the rejection of a ballot that arrived in time. If its box's sealing time is wrong, correct that first"
        ]
    ),
    NothingToHandOut => (
        409,
        "nothing_to_hand_out",
        [
            "这个单元没有要登记的票：都登记过了，或者还没有印；请刷新看看",
            "There is nothing to record for this stairwell. Its ballots are already recorded or have not been printed"
        ]
    ),
    /// The paper was issued after its box was sealed.
    PaperAfterSeal => (
        409,
        "paper_after_seal",
        [
            "这张票是封箱以后才发出的，不会在这个票箱里；请看是不是选错了票箱",
            "This ballot was issued after the box was sealed. Check that you chose the right box"
        ]
    ),
    /// The opening of the boxes is not recorded.
    BoxesNotOpened => (
        409,
        "boxes_not_opened",
        [
            "请先登记开箱，再计票",
            "Record the opening of the ballot boxes before you count the ballots"
        ]
    ),
    PaperReturned => (
        409,
        "paper_returned",
        [
            "这张纸质选票已经收回登记过，不用再登记",
            "This paper ballot has already been recorded as returned"
        ]
    ),
    /// This action requires two different people.
    PaperSameHand => (
        403,
        "paper_same_hand",
        [
            "这一步要另一个人做：交票给业主的人（没有登记的，算印票的人）不能收回这张票，上传计票单的人不能确认它",
            "A different person must do this step. You cannot collect a ballot that you handed out (or printed, if no handover was recorded), or confirm a tally sheet that you uploaded"
        ]
    ),
    /// There are not enough printed papers in stock.
    PapersOut => (
        409,
        "papers_out",
        [
            "印好的纸质选票不够，请先加印",
            "Not enough paper ballots were printed. Print more first"
        ]
    ),
    /// No paper was returned.
    NoPapers => (
        409,
        "no_papers",
        [
            "没有收回纸质选票，不用清点",
            "No paper ballots were returned, so there are none to count"
        ]
    ),
    /// The paper ballots are being counted or have been counted.
    PapersCounted => (
        409,
        "papers_counted",
        [
            "纸质选票已经开始计票或者计完，不能再改",
            "This cannot be changed once the paper count has started"
        ]
    ),
    NewCounterNeeded => (
        409,
        "new_counter_needed",
        [
            "重新计票至少要换一个人。请没有参加第一次计票的同事来点，负责人也可以。没有这样的人，请系统管理员邀请街道或社区的人",
            "A recount needs at least one new counter. Ask a colleague who did not make the \
             first count, such as the chair, or ask the operator to invite a supervisor"
        ]
    ),
    /// The caller is not one of the two tellers who counted the papers.
    CountedByOthers => (
        403,
        "counted_by_others",
        [
            "票是另外两名计票人点的，由他们确认；有人不能到场时，请写明原因重新计票",
            "The two tellers who did the count must confirm it. If either is unavailable, restart the count and give a reason"
        ]
    ),
    /// The tellers have not agreed on the totals yet, or have not sealed the sheet yet.
    PapersNotAgreed => (
        409,
        "papers_not_agreed",
        [
            "纸质选票还没有计完：要两名计票人结果一致并确认签字的计票单",
            "The paper count is not finished. Two tellers must enter matching totals and confirm the signed tally sheet"
        ]
    ),
    /// The teller has already entered totals in this round.
    TallyGiven => (
        409,
        "tally_given",
        [
            "您这一轮已经录过，请等另一名计票人",
            "You have entered your count. Another teller must enter theirs"
        ]
    ),
    /// The scan of the signed sheet is missing.
    ScanMissing => (
        409,
        "scan_missing",
        [
            "还没有上传签过字的计票单；请先拍照或扫描上传",
            "Upload a photo or scan of the signed tally sheet first"
        ]
    ),
}
