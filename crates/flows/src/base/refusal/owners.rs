//! Refusals about the roll, owner registration, owner sign-in and SMS.

refusal_table! {
    /// The file cannot be read as a roll.
    RollFile(fault: ImportRefusal) => roll_files::describe_roll_file(fault),
    /// The import was completed or discarded already.
    ImportEnded => (
        409,
        "import_ended",
        ["这次导入已经结束，请重新上传", "This import has already been completed or discarded. Upload the file again"]
    ),
    /// The community has too many open imports.
    TooManyImports => (
        409,
        "too_many_imports",
        [
            "没处理完的导入太多，请先处理或丢弃几个",
            "There are too many unfinished imports. Finish or discard some first"
        ]
    ),
    /// A roll that was sent as JSON exceeds a limit of imports.
    TooManyRows => (
        413,
        "roll_file_too_large",
        [
            "rows 的行数或文字太多；请分几次提交，并设置 keep_others",
            "There are too many rows, or they have too much text. Send them in several imports with keep_others"
        ]
    ),
    /// Some rows still need a decision.
    RowsWait => (
        409,
        "rows_wait",
        ["还有行要人来处理，处理完才能收进名册", "Some rows still need review. Resolve them first"]
    ),
    /// The roll changed after the file was uploaded, and the import would undo those changes.
    RollMoved => (
        409,
        "roll_moved",
        [
            "上传以后名册又改过（例如更正了一户），收进这份文件可能把那些修改盖掉；请先看清最新版本",
            "The roll has changed since this file was uploaded, perhaps through a correction. Importing the file could undo those changes, so check the latest version first"
        ]
    ),
    /// The import contains no accepted row.
    RollEmpty => (
        409,
        "roll_empty",
        [
            "没有一行可以收进名册；请看每一行写着的问题，改好文件再上传",
            "None of the rows can be imported. Fix the problems shown, then upload the file again"
        ]
    ),
    /// The import would remove more units from the roll than the caller has allowed.
    UnitsVanish => (
        409,
        "units_vanish",
        [
            "名册上有些房屋，这份文件里没有，收进去以后就没有了；请先看清是哪些",
            "Some units on the roll are missing from this file and would be removed. Review them first"
        ]
    ),
    /// A client's data is from before a confirmed registration or a correction by staff.
    FlatOutdated => (
        409,
        "flat_outdated",
        [
            "这样改会撤销已经确认的业主登记或工作人员的更正；请核对您的资料，确实有变的，请业主登记，或者请工作人员更正、导入这套房",
            "This would undo a confirmed owner registration or a correction by staff. Check your data. If it is right, ask the owner to register, or staff to correct or import the flat"
        ]
    ),
    /// A new flat's address differs from a listed one only in its building, stairwell or phase.
    FlatSimilar => (
        409,
        "flat_similar",
        [
            "名册上有房号相同的房屋，只是楼栋、单元或分期写得不一样。是同一套的，请照名册上的地址写，业主登记的请业主重新登记；确实是另一套的，请把两套写在同一份文件里导入",
            "The roll has a flat with this number, but its building, stairwell or phase is written differently. If it is the same flat, use the address on the roll, or ask the owner to register again with it. If it is another one, import a file that lists both"
        ]
    ),
    /// A file for one phase would replace the owners of a roll that names no phase.
    PhaseUnclear => (
        409,
        "phase_unclear",
        [
            "文件里写着分期，名册上没有；房号相同的房屋，业主大多不一样。是另一期的，请把各期写在同一份文件里导入；是同一期的，请去掉文件里的分期再导入",
            "The file names a phase but the roll does not, and most flats with the same number have other owners. If it is another phase, import one file with all phases. If it is the same one, remove the phase from the file"
        ]
    ),
    /// A limited API token tried to change the roll during a poll.
    RollInUse => (
        409,
        "roll_in_use",
        [
            "从名册公示到表决生效或取消，这个程序令牌不能修改名册；请业主提交业主登记，由工作人员审核",
            "This API token cannot change the roll from its publication until the poll is final or cancelled. Ask the owner to submit an owner registration, which staff review"
        ]
    ),
    /// A limited API token tried to change a committee member's flat.
    MemberFlat => (
        409,
        "member_flat",
        [
            "这个程序令牌不能修改业主委员会委员的房屋和电话；请业主提交业主登记，由工作人员审核",
            "This API token cannot change a committee member's flat or phone number. Ask the owner to submit an owner registration, which staff review"
        ]
    ),
    /// The workbook contains no answers for this import.
    Answers(fault: AnswersFault) => roll_files::describe_answers(fault),
    /// The row does not exist, or this decision does not apply to it.
    DecidesNothing => (
        422,
        "decides_nothing",
        [
            "没有这一行，或者这一行没有可以这样处理的问题；请重新打开要处理的行",
            "This row does not exist or cannot be resolved that way. Reload the rows that need review"
        ]
    ),
    /// The import holds as many decisions as it can.
    TooManyDecisions => (
        422,
        "too_many_decisions",
        [
            format!("一次导入最多记 {} 万处确认和修改；请在文件里改好，重新上传", MAX_IMPORT_DECISIONS / 10_000),
            format!("An import can hold {} decisions. Correct the file and upload it again", with_commas(MAX_IMPORT_DECISIONS))
        ]
    ),
    /// The import's corrections and reasons take too much space.
    DecisionsTooLong => (
        422,
        "decisions_too_long",
        [
            format!("各行的修改和理由加起来超过 {} MiB；请写短一些，或在文件里改好，重新上传", MAX_IMPORT_DECISION_TEXT >> 20),
            format!("The corrections and reasons for all rows exceed {} MiB. Shorten them, or correct the file and upload it again", MAX_IMPORT_DECISION_TEXT >> 20)
        ]
    ),
    /// The new roll would contradict itself: one ID number with two names, or a unit with two
    /// areas.
    RollContradicts => (
        409,
        "roll_contradicts",
        [
            "这样改，名册会前后不一致：同一证件号码有两个姓名，或同一户的面积、用途不一样。业主还有别的房屋或车位的，改姓名时请先不填证件号码，全部改好以后再逐户补上",
            "This change would give one ID number two names, or give one unit two areas or uses. To rename an owner of several units, correct them all without the ID number, and then add it back to each"
        ]
    ),
    NoPhone => (
        409,
        "no_phone",
        [
            "测试短信只发给您自己，而您的账号没有登记手机号，所以发不了。这不影响给业主发短信",
            "Test messages go to your own phone, but your account has no phone number. This does not affect messages to owners"
        ]
    ),
    /// No claim has this number and secret.
    ClaimUnknown => (
        404,
        "claim_unknown",
        ["没有这个登记，或者口令不对", "This registration was not found, or its secret is wrong"]
    ),
    /// A receipt was sent where the registration's key is needed.
    RegistrationKeyNeeded => (
        403,
        "registration_key_needed",
        [
            "回执只能查看进度。请用登记时的那部手机，或者先把登记换到这部手机",
            "A receipt only shows the status. Use the phone that registered, or move the registration to this one"
        ]
    ),
    RegistrationMoved => (
        410,
        "registration_moved",
        [
            "这个登记已经换到另一部手机。不是您换的，请重新登记，并告诉工作人员",
            "This registration has moved to another phone. If you did not move it, register again and tell the staff"
        ]
    ),
    MoveCodeWrong => (
        403,
        "move_code_wrong",
        [
            "数字不对。请照登记时手写的纸条填 6 位数字；纸条找不到了，请重新登记",
            "That is not the code. Enter the six digits from your handwritten note, or register again if you have lost it"
        ]
    ),
    MoveLocked => (
        409,
        "move_locked",
        [
            "数字错了 5 次，这个登记不能再换手机。原来的手机还能用；要用这部手机，请重新登记",
            "After five wrong codes, this registration cannot move. The original phone still works. To use this one, register again"
        ]
    ),
    PhotoMissing => (
        409,
        "photo_missing",
        [
            "这个登记没有照片。请等业主上传，或者当面、视频核对",
            "This registration has no photo. Wait for the owner to send one, or check them in person or by video"
        ]
    ),
    /// No running poll accepts photos, or voting ends within a day.
    PhotosNotOffered => (
        409,
        "photos_not_offered",
        [
            "现在不能用照片登记。请找工作人员当面或视频核对，或者用纸质选票",
            "You cannot register with a photo now. Ask staff to check you in person or by video, or vote on paper"
        ]
    ),
    PhotoNotInQueue => (
        403,
        "photo_not_in_queue",
        [
            "这张照片已经核对过，不再显示",
            "This photo has been reviewed, so it is no longer shown"
        ]
    ),
    ChairPrintsSlips => (
        403,
        "chair_prints_slips",
        [
            "通知单由负责人打印，所以负责人核对的业主不能投票。请其他成员或监督人员核对",
            "The chair prints the slips, so owners whom the chair approves could not vote. Ask a member or a supervisor"
        ]
    ),
    ReviewerBarred => (
        403,
        "reviewer_barred",
        [
            "您在这次表决中需要回避，不能核对业主身份。请另一位工作人员来",
            "You have a conflict of interest in this poll, so you cannot approve owners. Ask a colleague"
        ]
    ),
    HomeNeedsSlip => (
        403,
        "home_needs_slip",
        [
            "用照片登记的，扫通知单打开选票以后才能进“我家”。现在要进，请找工作人员当面或视频核对",
            "A photo opens My Home only after you have opened your ballot with your slip. To get in now, ask staff to check you in person or by video"
        ]
    ),
    /// The community has reached its daily limit of codes for manually entered numbers.
    ClaimCodesSpent => (
        409,
        "claim_codes_spent",
        [
            "今天的验证码已经发完，这一条没有发出。要看结果，请明天再试；要登记，不用验证码也能提交",
            "No more codes can be sent today. You can still register without a code. To check an earlier registration, try again tomorrow"
        ]
    ),
    /// The claim was decided or withdrawn.
    ClaimDecided => (
        409,
        "claim_decided",
        [
            "这个登记已经处理或者撤回；还要改，请重新登记",
            "This registration has already been reviewed or withdrawn. If something is still wrong, register again"
        ]
    ),
    /// A claim to a flat with an unknown owner has no proof of ownership.
    TitleDocumentMissing => (
        409,
        "title_document_missing",
        [
            "这套房业主不详，要有产权证明才能登记；请业主上传照片，或者看过原件后填上权证号",
            "This flat's owner is unknown, so a title document is required. Ask for a photo, or see the original and enter its number"
        ]
    ),
    /// The person who confirmed a claim or changed the owners tried to review it too.
    ClaimNeedsSecondPerson => (
        403,
        "claim_needs_second_person",
        [
            "这份登记是您确认的，请另一位同事复核",
            "You confirmed this registration. Ask a colleague to review it"
        ]
    ),
    /// No poll is waiting for a second review of this claim.
    ClaimNeedsNoReview => (
        409,
        "claim_needs_no_review",
        [
            "这份登记不用复核、已经复核过，或者投票已经截止；请刷新后查看",
            "Either this registration does not need another review, or voting has ended. \
             Reload to see its status"
        ]
    ),
    /// The community has too many undecided claims.
    ClaimsFull => (
        409,
        "claims_full",
        [
            "等待处理的登记太多，请直接联系工作人员",
            "Too many registrations are waiting for review. Please contact a staff member"
        ]
    ),
    /// The files attached to the community's undecided claims have used up the storage quota.
    ClaimFilesFull => (
        409,
        "claim_files_full",
        [
            "这个小区等待审核的材料太多，这一份没有保存。您的登记还在，请把材料直接交给工作人员",
            "We received your registration, but could not save this file because too many \
             files are waiting for review. Please take your documents to a staff member"
        ]
    ),
    NoRoll => (
        409,
        "no_roll",
        ["还没有名册，请先导入", "There is no roll yet. Import one first"]
    ),
    /// The roll began with registrations, and nobody has said how large the community is.
    OfficialTotalsMissing => (
        409,
        "official_totals_missing",
        [
            "名册是从业主登记开始建的，可能还缺房屋；请先在名册的“总套数和总面积”里填上全小区的数字",
            "This roll began with registrations, so it may lack flats. Enter the community's \
             figures under Official totals on the roll first"
        ]
    ),
    RollIncomplete => (
        409,
        "roll_incomplete",
        [
            "名册和全小区的总套数、总面积对不上；缺少的房屋请导入，只要房号和面积，不用姓名",
            "The roll does not match the official totals. Import any missing flats with their \
             areas. They need no names"
        ]
    ),
    BelowOfficialTotals => (
        409,
        "below_official_totals",
        [
            "这样改，名册上的房屋会少于全小区的总套数；确实没有这么多套的，请先在名册的“总套数和总面积”里更正",
            "This would leave fewer flats on the roll than the community officially has. If that \
             number is wrong, correct it under Official totals on the roll first"
        ]
    ),
    OfficialTotalsUnneeded => (
        409,
        "official_totals_unneeded",
        [
            "名册是导入的，不用另填总套数和总面积",
            "This roll began with an import, so it needs no official totals"
        ]
    ),
    /// The roll may count one person twice.
    NamesakesUnanswered => (
        409,
        "namesakes_unanswered",
        [
            "名册上有同名的业主还没有核对，一个人可能被算成两票；请先在名册的“同名业主”里核对",
            "Some owners have the same name and may be one person counted twice. Check them under \
             Namesakes on the roll first"
        ]
    ),
    /// A question about namesakes already has an answer.
    NamesakesAnswered => (
        409,
        "namesakes_answered",
        [
            "这组同名业主已经核对过；要改，请先撤销原来的回答",
            "These owners have already been checked. To change the answer, undo it first"
        ]
    ),
    /// The last code was requested too recently, or too many codes were requested.
    CodeTooSoon {
        /// When the next request is possible.
        until: Timestamp,
    } => (
        429,
        "code_too_soon",
        [
            "验证码刚刚发过，请稍等再要；收不到请联系工作人员",
            "A code has just been sent. If it does not arrive soon, ask a staff member"
        ]
    ),
    /// This phone is shared by several people and has reached the carriers' limit on the number
    /// of codes.
    PhoneBusy {
        /// When the next code can be sent to this phone.
        until: Timestamp,
    } => (
        429,
        "phone_busy",
        [
            "这部手机收到的验证码太多，短信公司暂时不再发；着急的话，请联系工作人员",
            "Too many codes have been sent to this phone. Try again later, or ask a staff \
             member if it is urgent"
        ]
    ),
    /// The community or the service has used up today's SMS quota.
    SmsBudgetSpent {
        /// When the next day begins.
        until: Timestamp,
    } => (
        429,
        "sms_budget_spent",
        [
            "今天的短信额度用完了，验证码没有发出。请联系工作人员，请管理系统的人调高额度；也可以明天再试",
            "No code was sent because today's SMS limit has been reached. Ask a staff member \
             to have it raised, or try again tomorrow"
        ]
    ),
    /// Today's quota of codes for manually entered numbers is used up.
    TypedCodesSpent {
        /// When the next day begins.
        until: Timestamp,
    } => (
        429,
        "petition_codes_spent",
        [
            "今天联名的验证码已经发完，这一条没有发出。请明天再试，或者请发起人当面登记您的签名",
            "No more petition codes can be sent today. Try again tomorrow, or sign in person with the initiator"
        ]
    ),
    /// This network address has reached its hourly limit of codes for manually entered numbers.
    AddressCodesSpent {
        /// When the next code can be asked for.
        until: Timestamp,
    } => (
        429,
        "address_codes_spent",
        [
            "这个网络一小时里要的验证码太多，这一条没有发出。请关掉 Wi-Fi，用手机流量再试，或者过一会儿再来",
            "No code was sent because this network has requested too many in the past hour. Switch to mobile data, or try again later"
        ]
    ),
    /// The community has reached its hourly limit of test messages. The operator's test message
    /// uses the same error code.
    TestMessagesSpent {
        /// When the next test message can be sent.
        until: Timestamp,
    } => (
        429,
        "too_many_requests",
        [
            "测试短信每小时最多发 5 条，请过一会儿再试",
            "You can send up to 5 test messages an hour. Try again later"
        ]
    ),
    /// The code has already been resent once.
    CodeSentTwice => (
        409,
        "code_sent_twice",
        [
            "验证码已经发过两次；收不到请联系工作人员",
            "The code has already been sent twice. If it has not arrived, ask a staff member"
        ]
    ),
    CodeWrong => (
        422,
        "code_wrong",
        ["验证码不对，请看清楚再输一次", "That code is wrong. Check it and try again"]
    ),
    /// The code was used, has expired, was tried too often, has another purpose, or was never
    /// sent.
    CodeWorthless => (
        410,
        "code_worthless",
        ["这个验证码已经失效，请重新获取", "This code is no longer valid. Request a new one"]
    ),
    /// The SMS provider sends nothing but one-time codes.
    SmsCodesOnly => (
        409,
        "sms_codes_only",
        [
            "本网站的短信只能发验证码，发不了通知单、提醒和其他通知；请改用打印、电话或上门",
            "This site can only send verification codes by SMS. For slips, reminders and other notices, please print, call or visit instead"
        ]
    ),
    /// The owner token is expired or invalid.
    OwnerPassEnded => (
        401,
        "owner_pass_ended",
        ["验证已经过期，请重新验证", "Your verification has expired. Confirm your identity again"]
    ),
    /// The token comes from a remembered browser, but this action requires a code or a check
    /// from within the last hour.
    OwnerCodeNeeded => (
        403,
        "owner_code_needed",
        [
            "这件事要再确认一次是您本人",
            "Please confirm your identity again"
        ]
    ),
    /// The newest roll no longer has this owner for the flat.
    FormerOwner => (
        403,
        "former_owner",
        [
            "现在的名册上，这一户的业主不是您；如果不对，请办业主登记，或者找业委会",
            "You are not listed as an owner of this flat. If that is wrong, register as an owner or contact the committee"
        ]
    ),
}
