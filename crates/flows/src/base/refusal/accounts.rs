//! Refusals about staff sign-in, API tokens, invitations and roles.

refusal_table! {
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
        until: Timestamp,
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
            "这个码不对，或者已经用过。用备用码的，请换一个；用验证器的，请等它换了数字再输",
            "That code is wrong or has been used. Try another recovery code, or wait for the \
             app's next code"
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
    TokenLimited => (
        403,
        "token_limited",
        [
            "这个程序令牌只能用于指定的范围，不能做这个操作，也不能用来登录；请换用有全部权限的令牌",
            "This is outside the API token's scopes, and a limited token cannot sign in. Use a token with full access"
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
            "这个链接有误，或者已经用过、撤回、过期；请核对是否复制完整，或请对方重新发一个",
            "This link is incorrect, expired, withdrawn or already used. Check that you copied all \
             of it, or ask for a new one"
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
    /// Only canvassers can have assigned buildings.
    BuildingsForCanvassers => (
        422,
        "buildings_for_canvassers",
        ["只有三长才分配楼栋", "Buildings can only be assigned to canvassers"]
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
    SamePerson => (
        409,
        "same_person",
        [
            "要由另一个人来办。给同事重设过密码，或者在会议公告以后才邀请同事的，两个账号算同一个人",
            "A different person must do this. An account counts as the person who reset its \
             password, or who invited it after the meeting was announced"
        ]
    ),
}
