//! The table of all errors that flows return to the caller. Each row has an HTTP status, a stable
//! code, and a message in Chinese and English.
//!
//! The status is a plain number, because flows do not depend on HTTP types. Errors of the HTTP
//! layer itself, such as a malformed request, have their rows in `api`.

use yepiao_assembly::course::CourseRefusal;
use yepiao_assembly::message::quiet::MORNING_HOUR;
use yepiao_assembly::nomination::conflict::Conflict;
use yepiao_assembly::nomination::review::ReviewRefusal;
use yepiao_assembly::roll_import::{
    AnswersFault, Bound, ImportRefusal, MAX_CELLS, MAX_FILE, MAX_LINES, MAX_PARTS, MAX_SHEETS,
    MAX_TABLES, MAX_UNPACKED,
};
use yepiao_election::language::Text;
use yepiao_election::record::MAX_VOTERS;
use yepiao_store::Millis;

use crate::base::limits::{
    MAX_ANNEXES, MAX_BOARD_ENTRIES_PER_DAY, MAX_IMPORT_DECISION_TEXT, MAX_IMPORT_DECISIONS,
    MAX_LINES_PER_VOTER, MAX_LIST_SCANS, MAX_MEETINGS_PER_TERM, MAX_MEMOS, MAX_PICTURE_PIXELS,
    MAX_PROGRAM_TOKENS, MAX_UNFINISHED_LISTS, NEW_NUMBER_WAIT_DAYS, STAIR_REMINDER_DAYS,
    UNDO_TAKE_DOWN_DAYS, UNUSED_ANNEX_DAYS,
};

/// How a refusal is reported to the caller.
pub struct Description {
    /// The HTTP status.
    pub status: u16,
    /// A stable, machine-readable error code.
    pub code: &'static str,
    /// What is wrong and what to do about it.
    pub text: Text<String>,
}

impl<S: Into<String>> From<(u16, &'static str, Text<S>)> for Description {
    fn from((status, code, text): (u16, &'static str, Text<S>)) -> Self {
        Self { status, code, text: text.map(Into::into) }
    }
}

/// Defines an enum and its method `describe` from rows of the form
/// `Variant => (status, code, [chinese, english]),`.
///
/// A variant that wraps a value is written `Variant(name: Type)` and can use that name after the
/// arrow. A [`Description`] can be given instead of the tuple.
#[macro_export]
macro_rules! refusals {
    (
        $(#[$meta:meta])*
        $vis:vis enum $name:ident {$(
            $(#[$doc:meta])*
            $variant:ident
            $(($value:ident: $value_type:ty))?
            $({ $($(#[$field_doc:meta])* $field:ident: $field_type:ty,)+ })?
            => $description:expr,
        )+}
    ) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        $vis enum $name {$(
            $(#[$doc])*
            $variant $(($value_type))? $({ $($(#[$field_doc])* $field: $field_type,)+ })?,
        )+}

        impl $name {
            /// Returns the status, code and text.
            $vis fn describe(self) -> $crate::Description {
                match self {
                    $(Self::$variant { $(0: $value,)? .. } => $description.into(),)+
                }
            }
        }

        #[allow(clippy::indexing_slicing, reason = "every type has at least one sample")]
        impl $crate::Samples for $name {
            fn samples() -> Vec<Self> {
                let mut samples = Vec::new();
                $($(for $value in <$value_type as $crate::Samples>::samples())? {
                    samples.push(Self::$variant $(($value))? $({
                        $($field: <$field_type as $crate::Samples>::samples()[0],)+
                    })?);
                })+
                samples
            }
        }
    };
}

refusals! {
    /// Why a request is refused. A refusal is an expected response to the caller, not an internal
    /// error.
    pub enum Refusal {
        /// The caller's roles do not allow this.
        Forbidden => (
            403,
            "forbidden",
            ["您的角色不能这样操作；请找负责人", "You do not have permission to do this. Ask the chair"]
        ),
        /// Somebody else changed the object since the caller read it.
        Stale => (
            412,
            "stale",
            ["别人刚刚修改过，请重新读取后再改", "Someone else has just changed this. Reload and try again"]
        ),
        /// A field's value is not accepted.
        Field {
            /// The field's JSON name.
            field: &'static str,
            /// What is wrong with the value.
            reason: FieldFault,
        } => (422, "field_invalid", ["有的地方填得不对", "Some fields need correcting"]),
        /// The login or the password is wrong. The response does not say which of them.
        SignInFailed => (
            401,
            "sign_in_failed",
            [
                "登录名或密码不对；忘了密码，请小区的负责人发一个重设密码的链接",
                "The login or password is wrong. If you forgot your password, ask the chair for a reset link"
            ]
        ),
        /// There were too many attempts, so further attempts are blocked for a while.
        Locked {
            /// When the next attempt is possible.
            until: Millis,
        } => (429, "locked", ["试的次数太多，请稍后再试", "Too many attempts. Try again later"]),
        /// The second factor is on, and the request has no code.
        CodeRequired => (
            403,
            "sign_in_code_required",
            [
                "还要输入短信里的验证码；程序请改用程序令牌，在工作台的“我的账号”里生成",
                "Enter the code sent to you by SMS. API clients should use an API token instead, which you can create under “My account”"
            ]
        ),
        /// The account has an authenticator app, and the request has no code.
        AuthenticatorCodeRequired => (
            403,
            "authenticator_code_required",
            [
                "还要输入验证器里的 6 位数字，或者一个备用码",
                "Enter the 6-digit code from your authenticator app, or a recovery code"
            ]
        ),
        /// The code is wrong, too old or already used.
        AuthenticatorCodeWrong => (
            422,
            "authenticator_code_wrong",
            [
                "这个码不对，或者已经用过。用备用码的，请换一个；用验证器的，请等它换了数字再输，并看看手机的时间准不准",
                "That code is wrong or has been used. Try another recovery code, or check your \
                 phone's clock and wait for the app's next code"
            ]
        ),
        /// An account can have only one authenticator app.
        AuthenticatorExists => (
            409,
            "authenticator_exists",
            [
                "这个账号已经有验证器；要换，请先停用原来的",
                "This account already has an authenticator app. Remove it first"
            ]
        ),
        /// A code is required, but the account has no phone number that can receive one.
        PhoneRequired => (
            403,
            "phone_required",
            [
                "验证码要发到手机上，请先给自己的账号登记一个中国大陆的手机号",
                "To receive codes, first add a mainland China mobile number to your account"
            ]
        ),
        /// A code was asked for while the second factor is off.
        CodeNotNeeded => (
            409,
            "code_not_needed",
            [
                "现在不用验证码了；请刷新页面，再试一次",
                "A code is no longer needed. Reload the page and try again"
            ]
        ),
        /// The settings do not allow sending codes to staff, or the provider rejected the message.
        StaffCodeNotSent => (
            409,
            "staff_code_not_sent",
            [
                "验证码短信现在发不出去。请系统管理员给您一个临时验证码，并到“系统”里查看原因",
                "We cannot text you a code right now. Ask the operator to give you a temporary code and to check the “System” page"
            ]
        ),
        TokenRevoked => (
            401,
            "token_revoked",
            [
                "这个程序令牌已经作废；请在工作台的“我的账号”里重新生成",
                "This API token was revoked. Create a new one under “My account”"
            ]
        ),
        TokenExpired => (
            401,
            "token_expired",
            [
                "这个程序令牌已经过期；请在工作台的“我的账号”里重新生成",
                "This API token has expired. Create a new one under “My account”"
            ]
        ),
        TokenReadOnly => (
            403,
            "token_read_only",
            [
                "这个程序令牌只能查看，不能用来登录、修改、打印、导出，也不能读取投票通知单和个人信息；请换用有全部权限的令牌",
                "A read-only API token cannot sign in, make changes, print, export, or read credentials or personal data. Use a token with full access"
            ]
        ),
        TooManyTokens => (
            409,
            "too_many_tokens",
            [
                format!("一个账号最多有 {MAX_PROGRAM_TOKENS} 个程序令牌；请先作废不用的"),
                format!(
                    "You can have up to {MAX_PROGRAM_TOKENS} API tokens. Revoke one that you no longer use"
                )
            ]
        ),
        /// The session has ended or the token is invalid; the caller has to sign in again.
        SessionEnded => (
            401,
            "session_ended",
            ["登录已经失效，请重新登录", "The session has ended. Sign in again"]
        ),
        /// The invitation link is already used, withdrawn or expired, or it never existed.
        InvitationWorthless => (
            410,
            "invitation_worthless",
            [
                "这个链接已经用过、撤回或者过期；请对方重新发一个",
                "This link has expired, been withdrawn or already been used. Ask for a new one"
            ]
        ),
        /// The invitation is for a new account but the caller already has one, or vice versa.
        InvitationOfOtherKind => (
            422,
            "invitation_of_other_kind",
            [
                "这个链接不是这个用途：新人的链接用来建账号，其他链接用您原来的账号打开",
                "This link cannot be used that way. If you were invited as a new staff member, \
                 create an account. For any other link, use your existing account"
            ]
        ),
        /// Another account has this login.
        LoginTaken => (
            409,
            "login_taken",
            ["这个登录名已经有人用，请换一个", "This login is already taken. Choose another"]
        ),
        /// The account already has this role.
        RoleHeld => (
            409,
            "role_held",
            [
                "已经有这个角色，不用再给",
                "This account already has that role"
            ]
        ),
        /// The caller's roles do not allow granting or removing this role.
        NotSuperior => (
            403,
            "not_superior",
            [
                "您不能给予或收回这个角色；请找负责人或系统管理员",
                "You cannot grant or remove this role. Ask the chair or the operator"
            ]
        ),
        /// The person works for the property company and must not handle ballots or slips.
        ConflictOfInterest => (
            422,
            "conflict_of_interest",
            [
                "物业公司或投标单位的人不能做计票人或三长；请指定别人",
                "Employees of the property company or a bidder cannot be tellers or canvassers. Choose someone else"
            ]
        ),
        /// A community's only chair cannot be removed.
        LastChair => (
            409,
            "last_chair",
            [
                "要先有新的负责人：请先邀请一位，再收回这个角色",
                "Invite another chair before you remove this role"
            ]
        ),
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
                "本届业委会任期已满，不能再召集会议或作决定。换届选举请由换届小组、居委会或街道召集；其他事项要由街道/社区邀请的临时负责人办理。新一届已经选出的，由街道/社区或临时负责人登记；街道/社区还没有账号的，请找网站的运营方邀请",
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
        /// Nobody could sign in as chair after the hand-over.
        NoSuccessor => (
            409,
            "no_successor",
            [
                "现在交接就没有人能管理小区了。请先邀请主任（任期已满的，邀请临时负责人），等对方设好账号再交接",
                "Handing over now would leave nobody in charge. Invite the committee director (or a \
                 caretaker, if the term has ended) and wait for them to join"
            ]
        ),
        /// Only a supervisor can appoint a caretaker, and only when the committee cannot act.
        NoCaretakerNeeded => (
            403,
            "no_caretaker_needed",
            [
                "只有街道/社区能指定临时负责人，而且要在业委会任期已满、正在换届、人数不足、无人负责或负责人正被提请罢免时",
                "Only the supervisor can appoint a caretaker, and only if the term has ended, the next committee is being elected, too few members are left, there is no chair, or the chair's recall is being voted on"
            ]
        ),
        /// A link for this seat would take console access away from a functioning committee.
        ChairInvites => (
            403,
            "chair_invites",
            [
                "业委会正常履职时，主任和已有账号的委员要由负责人邀请，负责人的席位只能由本人交给别的账号。负责人联系不上的，请找网站的运营方",
                "While the committee is active, only someone with the chair role can invite the \
                 committee director, or invite a member who already has an account. A chair's own \
                 seat can only be transferred by that chair. If you cannot reach them, ask the \
                 operator"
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
        /// The nominee of a by-election has a seat already.
        SittingMember => (
            409,
            "sitting_member",
            [
                "这位是在任委员，不能参加补选，否则席位还是空的。请选“不通过”并写明。只是同名的，请先在“业委会”里给那位委员填上房号",
                "A sitting member cannot stand in a by-election. Reject the nomination and give the reason. If this is a different person with the same name, first enter the sitting member's flat under “Committee”"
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
        /// Only canvassers can have assigned buildings.
        BuildingsForCanvassers => (
            422,
            "buildings_for_canvassers",
            ["只有三长才分配楼栋", "Buildings can only be assigned to canvassers"]
        ),
        /// The file cannot be read as a roll.
        RollFile(fault: ImportRefusal) => describe_roll_file(fault),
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
                "上传以后名册又改过（例如确认了业主登记），收进这份文件会把那些修改盖掉；请先看清最新版本",
                "The roll has changed since this file was uploaded, perhaps through an owner registration. Importing the file would undo those changes, so check the latest version first"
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
        /// A newer roll was imported after the published one.
        NewerRoll => (
            409,
            "newer_roll",
            ["公示以后又收进了另一份名册", "A new roll has been imported since this one was published"]
        ),
        /// The workbook contains no answers for this import.
        Answers(fault: AnswersFault) => describe_answers(fault),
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
                "这样改，名册会前后不一致：同一证件号码有两个姓名，或同一户的面积、用途不一样",
                "This change would give one ID number two names, or give one unit two areas or uses"
            ]
        ),
        /// The `Idempotency-Key` was used with another request before.
        KeyReused => (
            422,
            "idempotency_key_reused",
            [
                "这个 Idempotency-Key 已经用于别的请求；新的请求请换一个",
                "This Idempotency-Key was used for another request. Use a new one"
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
        /// The newest roll does not confirm that the nominee is eligible.
        NomineeInDoubt => (
            409,
            "nominee_in_doubt",
            [
                "有报名人和最新的名册对不上，请先在“报名与审查”里核对",
                "A nominee does not match the latest roll. Resolve this under “Nominations” first"
            ]
        ),
        /// The chair tried to resolve a roll mismatch for a nominee who has none.
        NomineeNotInDoubt => (
            409,
            "nominee_not_in_doubt",
            [
                "按最新的名册，这份报名没有这个问题。请刷新页面；房子已经卖了的，请先更正名册",
                "The latest roll does not show this problem for the nominee. Reload the page, or \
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
        NoPhone => (
            409,
            "no_phone",
            [
                "测试短信只发给您自己，而您的账号没有登记手机号，所以发不了。这不影响给业主发短信",
                "Test messages go to your own phone, but your account has no phone number. This does not affect messages to owners"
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
        /// No claim has this number and secret.
        ClaimUnknown => (
            404,
            "claim_unknown",
            ["没有这个登记，或者口令不对", "This registration was not found, or its secret is wrong"]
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
        /// The file's type is not accepted here.
        FileKind => (
            415,
            "file_kind",
            [
                "只收 JPG、PNG、WebP 照片；证明材料也可以用 PDF",
                "Upload a JPEG, PNG or WebP photo. Supporting documents can also be PDFs"
            ]
        ),
        /// The image is corrupt, or its content does not match its magic bytes.
        FileUnreadable => (
            422,
            "file_unreadable",
            ["这张照片打不开，请重新拍一张", "This picture cannot be read. Take it again"]
        ),
        /// The image has too many pixels.
        PictureTooLarge => (
            422,
            "picture_too_large",
            [
                format!("这张照片太大，最多 {} 万像素；请缩小再上传", MAX_PICTURE_PIXELS / 10_000),
                format!(
                    "This picture is too large. Reduce it to {} million pixels or fewer",
                    MAX_PICTURE_PIXELS / 1_000_000
                )
            ]
        ),
        /// The maximum number of files is already attached to this object.
        FilesFull => (
            409,
            "files_full",
            ["文件已经够多，请先删掉一个", "You cannot add any more files. Remove one first"]
        ),
        /// The community has used up its quota of files.
        StorageQuota => (
            507,
            "storage_quota",
            [
                "这个小区存的文件已经到了额度，这一份没有保存。请管理系统的人在“系统”页调高文件额度，再传一次；业主也可以把材料直接交给工作人员",
                "The file was not saved because this community's storage is full. Ask the \
                 operator to raise the limit under “System”, then try again. Owners can also take \
                 documents to a staff member"
            ]
        ),
        /// The remaining disk space is reserved for voting. The error code is the same as for a
        /// full disk.
        DiskReserved => (
            507,
            "disk_full",
            [
                "服务器的磁盘快满了，剩下的空间要留给投票，这份文件或签名没有保存。请告诉管理系统的人腾出空间，再传一次",
                "This file or signature was not saved because the server's remaining disk space is reserved for voting. Ask the operator to free up space, then try again"
            ]
        ),
        /// The attachment is a Word, WPS, Excel or similar office document.
        AnnexIsOfficeFile => (
            415,
            "annex_is_office_file",
            [
                "这是 Word、WPS、Excel 一类的文件，请另存为 PDF 再上传：用 WPS 打开，点“文件”→“输出为 PDF”；用 Word 或 Excel 打开，点“文件”→“另存为”，保存类型选“PDF”。只改文件名不行",
                "This looks like a Word, WPS or Excel file. Save it as PDF and upload that. In WPS: File → Export to PDF. In Word or Excel: File → Save As, then choose PDF. Renaming it is not enough"
            ]
        ),
        /// An attachment is a photo in the HEIC format.
        AnnexIsHeic => (
            415,
            "annex_is_heic",
            [
                "这是 HEIC 格式的照片，很多手机打不开。请在手机上打开它，截屏后上传截图；或者用微信发给自己（不选“原图”），保存后再上传",
                "This is a HEIC photo, which many phones cannot open. Upload a screenshot of it, or send it to yourself in WeChat (not as the full image) and upload that copy"
            ]
        ),
        /// The attachment is a PDF that is truncated or surrounded by other data.
        AnnexDamaged => (
            415,
            "annex_damaged",
            [
                "这份 PDF 不完整，或者夹带了别的内容。请重新下载或导出；也可以用浏览器打开它，点“打印”→“另存为 PDF”，再上传新文件",
                "This PDF is incomplete or contains extra data. Download or export it again, or open it in a browser, choose Print → Save as PDF, and upload the new file"
            ]
        ),
        /// The attachment is empty.
        AnnexEmpty => (
            415,
            "annex_empty",
            [
                "这个文件是空的，可能还没有下载完。请先在电脑上打开看一看，再上传",
                "This file is empty and may not have finished downloading. Check that it opens on your computer, then upload it again"
            ]
        ),
        /// The attachment is neither a PDF nor an image, and no more specific error applies.
        AnnexKind => (
            415,
            "annex_kind",
            [
                "附件只能是 PDF 或照片（JPG、PNG、WebP）。压缩包请先解压；其他文件请打开后另存为 PDF",
                "Attachments must be PDFs or pictures (JPEG, PNG, WebP). Unzip any zip file first, and save other files as PDF"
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
        /// The poll's state machine does not allow this step.
        Course(refusal: CourseRefusal) => describe_step(refusal),
        /// The poll has no committee election.
        NothingToElect => (
            409,
            "nothing_to_elect",
            [
                "表决事项里没有选举；要报名参选，先得有选举业委会的事项",
                "This poll does not include an election. Add one before taking nominations"
            ]
        ),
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
        NoRoll => (
            409,
            "no_roll",
            ["还没有名册，请先导入", "There is no roll yet. Import one first"]
        ),
        /// The community already has a rehearsal, or it is a rehearsal itself.
        RehearsalRuns => (
            409,
            "rehearsal_runs",
            [
                "这个小区正在彩排，请先结束那一次",
                "This community already has a rehearsal in progress. End it first"
            ]
        ),
        /// The community is not a rehearsal, so it cannot be deleted.
        NoRehearsal => (
            409,
            "no_rehearsal",
            ["这不是彩排，不能删除", "Only a rehearsal can be deleted"]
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
        /// A question about namesakes already has an answer.
        NamesakesAnswered => (
            409,
            "namesakes_answered",
            [
                "这组同名业主已经核对过；要改，请先撤销原来的回答",
                "These owners have already been checked. To change the answer, undo it first"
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
        /// The author can no longer add to this issue or objection, or withdraw it.
        StatementClosed => (
            409,
            "statement_closed",
            [
                "这一条已经办完、撤回或写满，不能再改；还有情况，请另提一条",
                "This cannot be changed because it has been closed or withdrawn, or has too many updates. Please submit a new one"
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
        /// The issue has reached its limit of replies or links.
        TooManyReplies => (
            409,
            "too_many_replies",
            [
                "这个问题的记录已经写满；请办结它，没办完的另提一个",
                "This issue has too many updates. Close it and raise a new one for anything unresolved"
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
        /// Only the community's staff and owners with a verified identity may access the record.
        RecordNotPublic => (
            410,
            "record_not_public",
            [
                "选举档案的公开期已满。业主可以在公开页的“文件下载”里验证身份后下载，或者向小区的工作人员索取；结果和结果证书仍然公开",
                "The record is no longer public, but the result and certificate still are. Owners \
                 can verify their identity under “Downloads” on the public page to download the \
                 record, or ask a staff member"
            ]
        ),
        /// The record is still public, so no code is needed.
        RecordStillPublic => (
            409,
            "record_still_public",
            [
                "现在不用验证码：投票结束后，选举档案可以直接下载",
                "No code is needed yet: once voting has ended, anyone can download the record"
            ]
        ),
        /// The data were erased at the end of their retention period.
        Erased => (
            410,
            "erased",
            [
                "保存期限已满，这些资料已经删除；表决结果和结果证书仍然公开",
                "This data was erased at the end of its retention period. Results and certificates are still public"
            ]
        ),
        /// A supervisor placed the hold on erasure, and the caller is not a supervisor.
        SupervisorsHold => (
            403,
            "supervisors_hold",
            [
                "这是街道、社区暂停的，只有街道、社区能修改或恢复",
                "A supervisor placed this hold on erasing data. Only a supervisor can change or \
                 lift it"
            ]
        ),
        /// The deletion of a rehearsal cannot be postponed by a hold, even during a dispute.
        RehearsalNotHeld => (
            409,
            "rehearsal_not_held",
            [
                "彩排到期一律删除；要暂停删除，请回到正式的小区",
                "Rehearsal data is always deleted. You can only put erasure on hold for a real community"
            ]
        ),
        /// The last code was requested too recently, or too many codes were requested.
        CodeTooSoon {
            /// When the next request is possible.
            until: Millis,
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
            until: Millis,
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
            until: Millis,
        } => (
            429,
            "sms_budget_spent",
            [
                "今天的短信额度用完了，验证码没有发出。请联系工作人员，请管理系统的人调高额度；也可以明天再试",
                "No code was sent because today's SMS limit has been reached. Ask a staff member \
                 to have it raised, or try again tomorrow"
            ]
        ),
        /// Today's quota of codes for manually entered numbers is used up. For compatibility, the
        /// error code is the same as for [`Self::CodeTooSoon`].
        TypedCodesSpent {
            /// When the next day begins.
            until: Millis,
        } => (
            429,
            "code_too_soon",
            [
                "今天联名的验证码已经发完，这一条没有发出。请明天再试，或者请发起人当面登记您的签名",
                "No more petition codes can be sent today. Try again tomorrow, or sign in person with the initiator"
            ]
        ),
        /// This network address has reached its hourly limit of codes for manually entered numbers.
        AddressCodesSpent {
            /// When the next code can be asked for.
            until: Millis,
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
            until: Millis,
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
                "This entry is not in the public log. Check the entry number or your tracker"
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
        /// A backup was restored. Nothing can be signed for this poll until its latest checkpoint
        /// has been entered.
        Restored => (
            503,
            "restored",
            [
                "服务器出过故障，正在核对记录，暂时不能投票，也不能登记信封；请稍后再试。纸质选票可以先交给工作人员保管",
                "Voting and envelope entry are paused while records are checked after a server \
                 failure. Try again later, or leave a paper ballot with a staff member"
            ]
        ),
        /// The database is empty, but the backup folder contains backups of another database.
        DatabaseEmpty => (
            503,
            "database_empty",
            [
                "数据库是空的，备份文件夹里却有另一个数据库的备份。请从备份恢复；确实要从头开始，请把这些备份移到别处",
                "The database is empty, but the backup folder contains backups of another database. Restore one, or move them elsewhere to start afresh"
            ]
        ),
        /// The system clock differs too much from the latest recorded time and must be checked
        /// manually.
        ClockDoubted => (
            503,
            "clock_doubted",
            [
                "系统的时间要先核对，这一步没有办成。请工作人员在工作台确认时间，然后再试一次",
                "The service's clock must be checked first. Ask staff to confirm the time in the staff console, then try again"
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
                "打印过通知单，或者发放、送过这位业主通知单的人不能确认其身份，请另一位工作人员来",
                "You cannot check this voter's identity because you printed slips, or issued or delivered theirs. Ask a colleague"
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
                "这个编号不对，或者已经失效。请业主在手机上重新申请核验",
                "This number is wrong or no longer valid. The owner can request a new one on their phone"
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
        /// This voter has too many delivery records.
        DeliveriesFull => (
            409,
            "deliveries_full",
            [
                "这位业主的送达记录太多，不能再加；请告诉负责人，改用纸质选票",
                "No more deliveries can be recorded for this voter. Tell the chair, and give the voter a paper ballot"
            ]
        ),
        /// No household needs a public notice, because none is unreachable.
        NobodyUnreachable => (
            409,
            "nobody_unreachable",
            [
                "没有需要公告送达的住户；请先上门，记下“没人在家”或者“拒收”",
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
        /// The SMS provider sends nothing but one-time codes.
        SmsCodesOnly => (
            409,
            "sms_codes_only",
            [
                "本网站的短信只能发验证码，发不了通知单、提醒和其他通知；请改用打印、电话或上门",
                "This site can only send verification codes by SMS. For slips, reminders and other notices, please print, call or visit instead"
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
        /// The newest roll no longer has this owner for the flat.
        FormerOwner => (
            403,
            "former_owner",
            [
                "现在的名册上，这一户的业主不是您；如果不对，请办业主登记，或者找业委会",
                "You are not listed as an owner of this flat. If that is wrong, register as an owner or contact the committee"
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
                "已经截止，截止以后的答复不能登记",
                "The deadline has passed, and late responses cannot be entered"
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
        /// The address is outside the poll's scope.
        OutsideExtent => (
            422,
            "outside_extent",
            [
                "这个房号不在这次的表决范围里，不用投票",
                "This flat is not included in this poll"
            ]
        ),
        /// Part of the poll's scope has no voters on the roll.
        ExtentEmpty => (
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
        /// The delivery record is already marked as wrong.
        DeliveryTakenBack => (
            409,
            "delivery_taken_back",
            [
                "这条送达记录已经撤回过，不用再撤",
                "This delivery record has already been withdrawn"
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
        /// There is nothing for the trustees to check and sign yet.
        RecordNotReady => (
            404,
            "record_not_ready",
            [
                "计票材料还没有整理好，请稍后再来",
                "The count is not ready to check and sign yet. Please come back later"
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
        /// The caller was not appointed for this poll.
        NotServing => (
            403,
            "not_serving",
            [
                "您不是本次表决指定的人员。请负责人在“人员与设置 → 计票和上门人员”里指定，您再刷新这一页",
                "You are not assigned to this poll. Ask the chair to add you under “Staff and \
                 settings → Tellers and canvassers”, then reload this page"
            ]
        ),
        /// No paper has this serial.
        PaperUnknown => (
            404,
            "paper_unknown",
            [
                "这次表决没有这个编号的纸质选票；请核对信封上的编号，看看是不是另一次表决的",
                "No paper ballot in this poll has that number. Check whether the envelope belongs \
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
        /// Only releases up to 0.5.0 return this. It stays listed for their clients.
        PaperNotHandedOver => (
            409,
            "paper_not_handed_over",
            [
                "没有人登记过把这张纸质选票交给业主，请先登记",
                "There is no record that this ballot was handed to the voter. Record that first"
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
                "这一户有代理人或监护人；请看信封是谁签的，选好以后再扫一次",
                "This voter has a proxy or guardian. Choose who signed the envelope and scan it again"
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
        /// The signed form is not uploaded.
        OfflineFormMissing => (
            409,
            "offline_form_missing",
            [
                "请先上传两人签字的断网登记表，再补录",
                "Upload the signed form before you enter its envelopes"
            ]
        ),
        /// The time for entering envelopes from the offline form is over.
        EntriesEnded => (
            409,
            "entries_ended",
            [
                "现在不能登记或改判信封。这只能在投票开始以后、计票开始以前办；有问题请提异议",
                "Envelopes can be entered or reviewed only between the start of voting and the start of the count. If something is wrong, raise an objection"
            ]
        ),
        /// Some envelopes still need matching entries from two tellers.
        EntriesWaiting => (
            409,
            "entries_waiting",
            [
                "还有断网时收的信封只有一个人补录过，或者两人录的不一样；请把它们和票箱里的信封一起清点、扫码，再开箱",
                "Some envelopes from an outage were entered by only one teller, or the two entries differ. Count and scan them with a box before you record the opening"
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
                "现在不能按票箱登记。截止以前，信封直接登记；截止以后，只能在登记开箱以前办",
                "You cannot record envelopes by box now. While voting is open, record them directly. Afterwards, record them by box before the opening is recorded"
            ]
        ),
        /// This box has not been confirmed by two tellers.
        BoxUnconfirmed => (
            409,
            "box_unconfirmed",
            [
                "这个票箱还没有两位计票人确认封箱；请先确认，再扫信封",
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
                "这个票箱扫过的信封已经到了两人确认的个数。请看是不是选错了票箱；数少了的，请两人更正信封数",
                "All the envelopes that were counted in this box have been scanned. Check that you chose the right box, or have two people correct its number"
            ]
        ),
        BoxesUnbalanced => (
            409,
            "boxes_unbalanced",
            [
                "还不能开始计票：每个票箱都要两人确认信封数（空箱填 0），并且全部扫完。系统不收的信封，选“别的问题”再扫；数错了或有扫不出的，请两人更正信封数",
                "The count cannot begin yet. Two people must confirm the number of envelopes in each box, even an empty one, and all of them must be scanned. Scan any refused envelope again as faulty. If a number is wrong, correct it"
            ]
        ),
        EnvelopesUnsettled => (
            409,
            "envelopes_unsettled",
            [
                "有业主交回了不止一个信封。请两人先认定哪一个是业主的，再开始计票",
                "A voter has returned more than one envelope. Two people must decide which is the owner's before the count begins"
            ]
        ),
        NothingToSettle => (
            409,
            "nothing_to_settle",
            [
                "这个信封不用认定；请核对编号",
                "This is not one of several valid envelopes from the same voter. Check its serial"
            ]
        ),
        ReplacementIssuer => (
            403,
            "replacement_issuer",
            [
                "这一户的票是您补发的，请由另一位计票人和组长来认定",
                "You issued this voter's replacement ballot. Ask the other teller and the chair to decide"
            ]
        ),
        NotReversible => (
            409,
            "not_reversible",
            [
                "只有按时交回、被判作废的信封才能改判。封箱时间填错了的，请先更正时间",
                "You can only reverse the rejection of an envelope that arrived in time. If its box's sealing time is wrong, correct that first"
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
        AccountsLinked => (
            409,
            "accounts_linked",
            [
                "有人重设过密码，两个账号暂时算同一个人。请另一位同事来办，或者请他登录，在“今天”的“同事确认”里确认。确认以前办的事，仍然算同一个人办的",
                "Two accounts count as one person after a password reset. Ask another colleague to \
                 do this step, or to open Today and confirm the reset under Colleague \
                 confirmations. A confirmation does not apply to earlier acts"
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
        StaffQuestionClosed => (
            409,
            "staff_question_closed",
            [
                "这件事已经有人确认，或者情况变了。请刷新页面再看",
                "Somebody has already confirmed this, or the facts have changed. Reload the page"
            ]
        ),
        SamePerson => (
            409,
            "same_person",
            [
                "要由另一个人来办。给同事重设过密码，或者在会议公告以后才邀请同事的，两个账号算同一个人",
                "A different person must do this. An account counts as the person who reset its \
                 password, or who invited it after the meeting was announced"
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
                "候选人、被提议罢免的委员、物业人员，以及他们可能使用的账号，都要回避。请别的同事来办",
                "Candidates, members facing recall, property staff and accounts that they could \
                 be using cannot take part. Ask another colleague"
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
        NewCounterNeeded => (
            409,
            "new_counter_needed",
            [
                "重新计票至少要换一个人。请没有参加第一次计票的同事来点，负责人也可以。没有这样的人，请系统管理员邀请街道或社区的人",
                "A recount needs at least one new counter. Ask a colleague who did not make the \
                 first count, such as the chair, or ask the operator to invite a supervisor"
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
                "结果生效以前，负责人不能一个人移除同事或者给他重设密码。请另一位同事登录，在“今天”的“同事确认”里点同意，您再试一次",
                "Until the result is final, you need a colleague's consent to remove this person or \
                 reset their password. Ask them to open Today and agree under Colleague \
                 confirmations, then try again"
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
}

const _: () =
    assert!(STAIR_REMINDER_DAYS == 3, "the text of `StairReminded` spells this number out");

#[rustfmt::skip]
fn describe_roll_file(fault: ImportRefusal) -> Description {
    match fault {
        ImportRefusal::Empty => (
            422,
            "roll_file_empty",
            ["这个文件是空的", "The file is empty"]
        ).into(),
        ImportRefusal::Password => (
            422,
            "roll_file_password",
            [
                "这个工作簿有密码；请打开它，去掉密码，再保存上传",
                "The workbook is protected by a password. Open it, remove the password and save it again"
            ]
        ).into(),
        ImportRefusal::OldWorkbook => (
            422,
            "roll_file_xls",
            [
                "这个 .xls 文件已损坏，或比 Excel 97 还旧；请打开它，另存为 .xlsx 再上传",
                "This .xls is damaged or older than Excel 97. Open it and save it as .xlsx"
            ]
        ).into(),
        ImportRefusal::OtherWorkbook => (
            422,
            "roll_file_other_workbook",
            [
                "不认识这种表格（.xlsb、.ods、XML 或复杂的网页）；请用 Excel 或 WPS 打开，另存为 .xlsx 再上传",
                "This file format is not supported (.xlsb, .ods, XML or a complex web page). Open it in Excel or WPS and save it as .xlsx"
            ]
        ).into(),
        ImportRefusal::Unknown => (
            422,
            "roll_file_unknown",
            [
                "这个文件里读不出表格；名册是 Word、PDF 或图片的，请复制或录入到 Excel、WPS 表格里，存为 .xlsx 再上传",
                "No table can be read from this file. If the roll is a Word document, PDF or picture, copy or type it into Excel or WPS and save it as .xlsx"
            ]
        ).into(),
        ImportRefusal::TooLarge(bound) => (413, "roll_file_too_large", describe_roll_limit(bound)).into(),
        ImportRefusal::Damaged => (
            422,
            "roll_file_damaged",
            [
                "文件损坏；请打开它，重新保存，再上传",
                "The workbook is damaged. Open it and save it again"
            ]
        ).into(),
        ImportRefusal::NoColumns => (
            422,
            "roll_file_no_columns",
            [
                "找不到列名；至少要有房号、面积、权利人三列，可以用模板",
                "No column headings were found. The file needs columns for flat, area and owner, as in the template"
            ]
        ).into(),
    }
}

#[rustfmt::skip]
fn describe_answers(fault: AnswersFault) -> Description {
    match fault {
        AnswersFault::NoQuestions => (
            422,
            "answers_unknown",
            [
                "这不是从这里发出去补填的表；请选对方填好发回来的那一份",
                "This is not the file that you sent out to be filled in. Choose the completed copy"
            ]
        ).into(),
        AnswersFault::OtherFile => (
            422,
            "answers_to_another",
            [
                "这份补填的表是为另一份名册文件做的，不能用在这里",
                "These answers belong to another roll file"
            ]
        ).into(),
        AnswersFault::Empty => (
            422,
            "answers_empty",
            ["这份表里还没有人填过内容", "Nothing has been filled in yet"]
        ).into(),
    }
}

/// Describes why a poll cannot move to another step. The status is 409 if the poll's state does not
/// allow the step, and 403 or 422 if the request itself is wrong. The text is only a title, and
/// [`CourseRefusal::words`] gives the details.
fn describe_step(refusal: CourseRefusal) -> Description {
    use CourseRefusal as R;
    let status = match refusal {
        R::WrongRole => 403,
        R::ReasonMissing
        | R::Reason(_)
        | R::EndsBeforeBeginning
        | R::VoteWindow { .. }
        | R::ExtensionTooLong => 422,
        _ => 409,
    };

    let title = match refusal {
        R::WrongPhase(_) => [
            "表决现在的阶段不能做这一步；请看“进度”上的下一步",
            "This cannot be done at the present stage of the poll. See its next step under \
             “Progress”",
        ],
        _ => ["这一步现在还不能做", "This step cannot be taken now"],
    };
    (status, refusal.code(), title).into()
}

fn describe_roll_limit(bound: Bound) -> Text<String> {
    let [zh, en] = match bound {
        Bound::File => [
            format!("超过 {} MiB", MAX_FILE >> 20),
            format!("is larger than {} MiB", MAX_FILE >> 20),
        ],
        Bound::Unpacked => [
            format!("展开以后超过 {} MiB", MAX_UNPACKED >> 20),
            format!("takes more than {} MiB when unpacked", MAX_UNPACKED >> 20),
        ],
        Bound::Parts => [
            format!("里的表格超过 {MAX_TABLES} 个，或图片等内部文件超过 {MAX_PARTS} 个"),
            format!(
                "has more than {MAX_TABLES} tables or {} internal parts",
                with_commas(MAX_PARTS)
            ),
        ],
        Bound::Sheets => [
            format!("里的工作表超过 {MAX_SHEETS} 张"),
            format!("has more than {MAX_SHEETS} sheets"),
        ],
        Bound::Lines => [
            format!("里有一张表超过 {} 万行", MAX_LINES / 10_000),
            format!("has more than {} rows in one sheet", with_commas(MAX_LINES)),
        ],
        Bound::Cells => [
            format!("里的格子或段落超过 {} 万个", MAX_CELLS / 10_000),
            format!("has more than {} cells or paragraphs", with_commas(MAX_CELLS)),
        ],
    };

    [
        format!("文件{zh}；请只把名册复制到一份新的 Excel 或 WPS 表格里再上传"),
        format!("This file {en}. Copy only the roll into a new workbook and upload that"),
    ]
}

/// Writes 50000 as `50,000`.
fn with_commas(number: impl ToString) -> String {
    let digits: Vec<char> = number.to_string().chars().collect();
    digits.rchunks(3).rev().map(String::from_iter).collect::<Vec<_>>().join(",")
}

/// Details of a refusal for one specific request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Explanation {
    /// The message in Chinese and English. It replaces the refusal's default text.
    pub messages: Text<String>,
    /// The latest time that is allowed, if a time was refused.
    pub latest: Option<Millis>,
    /// The fields to correct so that the request can succeed.
    pub fields: Vec<InvalidField>,
}

/// An invalid field, with a custom error message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidField {
    /// JSON pointer (RFC 6901) into the request's body.
    pub pointer: String,
    /// A stable, machine-readable error code.
    pub code: &'static str,
    /// The text in Chinese and English.
    pub messages: Text<String>,
}

refusals! {
    /// Why a field's value is not accepted.
    pub enum FieldFault {
        Empty => (422, "empty", ["还没有填", "Please fill this in"]),
        /// The value is too short.
        Short => (422, "too_short", ["太短了，请写长一点", "This is too short"]),
        /// The value is too long.
        Long => (422, "too_long", ["太长了，请写短一点", "This is too long. Shorten it"]),
        /// The number is too large.
        Large => (422, "too_large", ["数目太大，请改小", "This number is too large"]),
        /// The value contains characters that are not allowed.
        Characters => (
            422,
            "unusable_characters",
            ["有不能用的字符，请改掉", "This contains characters that are not allowed"]
        ),
        /// The value is not a mobile number. For compatibility, it has the same code as
        /// [`Self::Characters`].
        NoMobile => (
            422,
            "unusable_characters",
            ["请填 11 位的手机号", "Enter an 11-digit mobile number"]
        ),
        /// The value is not one of the known values.
        Unknown => (
            422,
            "unknown",
            ["这里不能填这个，请核对", "This value is not allowed here"]
        ),
        /// Nothing was selected. For compatibility, it has the same code as [`Self::Unknown`].
        NotChosen => (422, "unknown", ["还没有选，请选一个", "Please choose one"]),
        /// The value is too easy to guess.
        Easy => (
            422,
            "too_easy",
            ["太容易被猜到，请换一个", "This is too easy to guess. Choose another"]
        ),
        /// The value is already in use.
        Taken => (422, "taken", ["已经有了，请换一个", "This already exists. Choose another"]),
        /// The time is in the past.
        Past => (
            422,
            "past",
            ["这个时间已经过了，请改晚一些", "This time has passed. Choose a later one"]
        ),
    }
}

impl FieldFault {
    /// A stable, machine-readable error code.
    pub fn code(self) -> &'static str {
        self.describe().code
    }

    /// Returns a message that says what is wrong and how to fix it. It is shown next to the field.
    pub fn messages(self) -> Text<String> {
        self.describe().text
    }
}

/// Example values of a type, from which the API builds its list of all errors.
pub trait Samples: Sized {
    fn samples() -> Vec<Self>;
}

mod samples {
    use jiff::civil::date;
    use yepiao_assembly::course::{LegalPeriod, Phase};
    use yepiao_election::rules::CalendarFault;
    use yepiao_election::text::TextFault;

    use super::*;

    macro_rules! samples {
        ($type:ty: $($value:expr),+) => {
            impl Samples for $type {
                fn samples() -> Vec<Self> {
                    vec![$($value),+]
                }
            }
        };
    }

    samples!(&'static str: "name");
    samples!(Millis: 0);
    samples!(u64: 0);
    samples!(AnswersFault: Self::NoQuestions, Self::OtherFile, Self::Empty);
    samples!(
        Conflict: Self::CandidateTouchesBallots,
        Self::PropertyStaffTouchesBallots,
        Self::CandidateInGroup
    );
    samples!(
        ReviewRefusal: Self::NotInGroup,
        Self::Twice,
        Self::Partial,
        Self::Decided,
        Self::Reasons,
        Self::Note
    );
    samples! { ImportRefusal:
        Self::Empty,
        Self::Password,
        Self::OldWorkbook,
        Self::OtherWorkbook,
        Self::Unknown,
        Self::TooLarge(Bound::File),
        Self::Damaged, Self::NoColumns
    }
    samples! { CourseRefusal:
        Self::WrongRole,
        Self::ClockWentBack,
        Self::OtherRules,
        Self::WrongPhase(Phase::Draft),
        Self::RowsWaiting(3),
        Self::SameAsPublished,
        Self::ObjectionsUnanswered(3),
        Self::NoCandidates,
        Self::NominationsUndecided(3),
        Self::RollNotFrozen,
        Self::RollDiffers,
        Self::CandidatesDiffer,
        Self::NotNominated,
        Self::NoElection,
        Self::PeriodRuns { period: LegalPeriod::Roll, last_day: date(2026, 4, 15) },
        Self::VoteWindow { min: 5, max: 60 },
        Self::EndsBeforeBeginning,
        Self::TooEarly,
        Self::TooLate,
        Self::NoOpening,
        Self::OpeningDiffers("closing"),
        Self::NoticeNotPosted,
        Self::NoExtension,
        Self::ExtendedBefore,
        Self::ExtensionTooLong,
        Self::SheetMissing,
        Self::AuditFailed,
        Self::CertificateDiffers,
        Self::NotEarlier,
        Self::ReasonMissing,
        Self::Reason(TextFault::Empty),
        Self::Calendar(CalendarFault::NoTable(2031)), Self::Calendar(CalendarFault::OutOfRange)
    }
}
