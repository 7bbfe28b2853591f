//! Tells programmers which call or field resolves an error. The hints are separate from an error's
//! title and detail, because the web app shows those to owners and staff.

use actix_web::HttpRequest;
use yepiao_assembly::course::CourseRefusal;

use crate::http::document::is_election_operation;
use crate::http::router::{find_operation_id, find_policy};
use crate::prelude::*;

const GRANT_ROLE: Text = [
    "用 `POST …/{community}/invitations` 邀请，再用 `POST …/invitations/accept`（新账号）或 `POST …/invitations/join`（已有账号）接受，即可获得角色。",
    " Grant a role with `POST …/{community}/invitations`, and take it with \
     `POST …/invitations/accept` for a new account or `POST …/invitations/join` for yours.",
];

/// Returns the hint for a failed request. For a permission error, it lists the roles needed.
pub(super) fn build_hint(request: &HttpRequest, code: Code) -> Option<Text<String>> {
    match code {
        Code::Refused(Refusal::Forbidden | Refusal::Course(CourseRefusal::WrongRole)) => {
            let [chinese, english] = find_policy(request)?.build_hint()?;
            let [how_zh, how_en] =
                if request.match_info().get("community").is_some() { GRANT_ROLE } else { ["", ""] };
            Some([chinese + how_zh, english + how_en])
        }
        Code::Unfit | Code::Refused(Refusal::Field { .. }) => {
            let operation = find_operation_id(request)?;
            let page =
                if is_election_operation(&operation) { "/api/docs" } else { "/api/docs?all" };

            Some([
                format!("各字段的说明见 {page} 中的 `{operation}`。"),
                format!("The fields are described under `{operation}` in {page}."),
            ])
        }
        // It must not depend on the poll, because a draft's existence is not public.
        Code::NotFound if request.path().starts_with("/api/v1/public/polls/") => Some(
            [
                "如果表决本身也找不到，它可能还是草稿：组长调用 `POST …/publish-roll` 以后才公开。",
                "If the poll itself is not found, it may be a draft. It becomes public when the \
                 chair calls `POST …/publish-roll`.",
            ]
            .map(str::to_owned),
        ),
        _ => find_hint(code.describe().code).map(|hint| hint.map(str::to_owned)),
    }
}

/// Returns the hint for an error code, if it has one.
pub fn find_hint(code: &str) -> Option<Text> {
    HINTS.iter().find(|(codes, _)| codes.contains(&code)).map(|(_, hint)| *hint)
}

/// Error codes and their hint. Put calls and fields in backticks, so that a test can look them up
/// in the OpenAPI document. A call needs enough of its path to match only one operation, and a
/// public call must start at `/public`. The timeline shows the same hints for its blockers, so a code
/// that can block a step needs a call that removes it.
#[rustfmt::skip]
const HINTS: &[(&[&str], Text)] = &[
    (&["too_many_requests"], [
        "按 Retry-After 响应头里的秒数等待，再重复这个请求。",
        "Wait for the seconds in the Retry-After header, and repeat the request.",
    ]),

    // Staff.
    (&["not_signed_in"], [
        "把 `POST …/sessions` 返回的 `access_token` 用作 Bearer 令牌。新装的服务：运行 yepiao admin invite --role operator，把链接中的 `secret` 提交到 `POST …/invitations/accept`，登录后依次调用 `POST …/v1/communities` 和 `POST …/{community}/polls`，其余接口见 `GET …/polls/{poll}/road`。",
        "Send the `access_token` from `POST …/sessions` as a bearer token. On a new service, run \
         yepiao admin invite --role operator, send the link's `secret` to \
         `POST …/invitations/accept` and sign in. Then call `POST …/v1/communities` and \
         `POST …/{community}/polls`, and follow `GET …/polls/{poll}/road`.",
    ]),
    (&["invitation_of_other_kind"], [
        "新建账号用 `POST …/invitations/accept`，给已有账号添加角色用 `POST …/invitations/join`，重设密码用 `POST …/invitations/reset`。",
        "Use `POST …/invitations/accept` to create an account, `POST …/invitations/join` to add a \
         role to yours, or `POST …/invitations/reset` to reset a password.",
    ]),
    (&["invitation_worthless"], [
        "`secret` 是链接中 # 之后的部分。",
        "`secret` is the part of the link after #.",
    ]),
    (&["login_taken"], [
        "换一个 `login`。如果这是您的账号，请登录后调用 `POST …/invitations/join`。",
        "Choose another `login`. If the account is yours, sign in and call \
         `POST …/invitations/join`.",
    ]),
    (&["sign_in_code_required"], [
        "调用 `POST …/sessions/codes`，再带上 `code` 登录。",
        "Call `POST …/sessions/codes`, then sign in with the `code`.",
    ]),
    (&["not_serving"], [
        "由组长调用 `POST …/team` 或 `PUT …/polls/{poll}/staff/{account}/roles/{role}`。",
        "The chair appoints you with `POST …/team` or \
         `PUT …/polls/{poll}/staff/{account}/roles/{role}`.",
    ]),
    (&["other_building"], [
        "由组长调用 `PUT …/roles/{role}/buildings` 分配楼栋。",
        "The chair assigns buildings with `PUT …/roles/{role}/buildings`.",
    ]),
    (&["accounts_linked", "staff_namesake", "witness_password_reset", "needed_for_ruling"], [
        "由另一位同事读取 `GET …/staff-questions`，再调用 `POST …/staff-questions/confirm`。",
        "Another colleague reads `GET …/staff-questions` and calls \
         `POST …/staff-questions/confirm`.",
    ]),
    (&["candidate_in_group"], [
        "用 `DELETE …/{community}/staff/{account}/roles/{role}` 取消该角色。",
        "Remove the role with `DELETE …/{community}/staff/{account}/roles/{role}`.",
    ]),
    (&["candidate_touches_ballots"], [
        "用 `DELETE …/polls/{poll}/staff/{account}/roles/{role}` 取消指派。",
        "End the appointment with `DELETE …/polls/{poll}/staff/{account}/roles/{role}`.",
    ]),
    (&["clock_doubted"], [
        "核对 `GET …/system/clock`，再调用 `POST …/system/clock/confirm`。",
        "Check `GET …/system/clock`, then call `POST …/system/clock/confirm`.",
    ]),
    (&["storage_quota", "sms_budget_spent"], [
        "系统管理员可以用 `POST …/system/limits` 提高限额。",
        "The operator can raise the limit with `POST …/system/limits`.",
    ]),

    // The roll.
    (&["no_roll"], [
        "把业主提交到 `POST …/roll/import-rows`，并把 `take` 设为 true。也可以把文件上传到 `POST …/roll/imports`，再调用 `POST …/imports/{import}/take`。",
        "Send the owners to `POST …/roll/import-rows` with `take` set to true. Alternatively, \
         upload a file to `POST …/roll/imports` and call `POST …/imports/{import}/take`.",
    ]),
    (&["rows_wait", "decides_nothing"], [
        "用 `GET …/imports/{import}/causes` 列出问题，再用 `POST …/imports/{import}/causes/decisions` 逐项处理，最后调用 `POST …/imports/{import}/take`。If-Match 填 `GET …/imports/{import}` 的 ETag。",
        "List the problems with `GET …/imports/{import}/causes`, resolve each with \
         `POST …/imports/{import}/causes/decisions`, and call `POST …/imports/{import}/take`. \
         Both need the ETag of `GET …/imports/{import}`.",
    ]),
    (&["too_many_imports"], [
        "用 `GET …/roll/imports` 列出导入，再用 `DELETE …/imports/{import}` 放弃不需要的。",
        "List them with `GET …/roll/imports`, and discard one with `DELETE …/imports/{import}`.",
    ]),
    (&["roll_moved"], [
        "如果要覆盖这些修改，把 `GET …/roll/versions` 中最新版本的 ID 填入 `over`。",
        "To overwrite those changes, set `over` to the newest ID in `GET …/roll/versions`.",
    ]),
    (&["units_vanish"], [
        "再次提交时，用 `keep_others` 保留 `errors` 里的房屋，或用 `most_removed` 允许删除。",
        "Repeat the request with `keep_others` to keep the units in `errors`, or with \
         `most_removed` to remove them.",
    ]),
    (&["flat_outdated"], [
        "如果别的改动是对的，请去掉 `errors` 里的字段再提交。导入时请去掉列出的房屋，并设置 `keep_others`。",
        "To make your other changes, omit the fields in `errors`. In an import, leave out the \
         listed flats and set `keep_others`.",
    ]),
    (&["roll_in_use"], [
        "业主用 `POST …/public/communities/{community}/claims` 登记。",
        "The owner registers with `POST …/public/communities/{community}/claims`.",
    ]),
    (&["member_flat"], [
        "业主用 `POST …/public/communities/{community}/claims` 登记。导入时请去掉列出的房屋，并设置 `keep_others`。",
        "The owner registers with `POST …/public/communities/{community}/claims`. In an import, \
         leave out the listed flats and set `keep_others`.",
    ]),
    (&["roll_counts_otherwise"], [
        "重新导入，并在 `POST …/imports/{import}/take` 中按规则设置 `parking_as_area`。",
        "Import the roll again, and set `parking_as_area` in `POST …/imports/{import}/take` to \
         match the rules.",
    ]),
    (&["official_totals_missing", "below_official_totals"], [
        "用 `PUT …/roll/official-totals` 填写或更正。",
        "Enter or correct them with `PUT …/roll/official-totals`.",
    ]),
    (&["roll_incomplete"], [
        "用 `POST …/roll/import-rows` 导入不带 `name` 的行并设置 `keep_others`，或用 `PUT …/roll/official-totals` 更正总数。",
        "Send rows without `name` to `POST …/roll/import-rows` and set `keep_others`, or correct \
         the figures with `PUT …/roll/official-totals`.",
    ]),
    (&["namesakes_unanswered"], [
        "用 `POST …/roll/namesakes/look` 列出，再用 `POST …/roll/namesakes/answers` 回答，然后用名册的最新版本。",
        "List them with `POST …/roll/namesakes/look`, answer with `POST …/roll/namesakes/answers`, \
         and then use the newest version of the roll.",
    ]),
    (&["overlaps_undecided"], [
        "用 `GET …/versions/{version}/overlaps` 列出，再用 `POST …/overlaps/{pair}` 逐项填写 `reason`。",
        "List them with `GET …/versions/{version}/overlaps`, and send a `reason` for each to \
         `POST …/overlaps/{pair}`.",
    ]),
    (&["claim_unknown"], [
        "在 Yepiao-Secret 请求头里填登记的 `key`；没有 `key` 或者要换手机的，填 `secret`。网址里有 `number` 的，也请核对。",
        "Send the registration's `key` in the Yepiao-Secret header. If it has none, or to move it, \
         send its `secret`. Also check any `number` in the path.",
    ]),
    (&["photos_not_offered"], [
        "服务没有公网 https 地址时，要先调用 `POST …/publish-roll` 才能用照片登记。投票快结束时不再接受照片，请改用 `POST …/attestations` 当面核对。",
        "Without a public https address, photos are accepted only after `POST …/publish-roll`. \
         They close shortly before voting ends, but `POST …/attestations` still works in person.",
    ]),
    (&["title_document_missing"], [
        "填写 `certificate`，或由申请人用 `POST …/public/claims/{number}/files` 上传证明。",
        "Set `certificate`, or have the claimant upload the document with \
         `POST …/public/claims/{number}/files`.",
    ]),
    (&["owner_unknown", "owner_deceased"], [
        "业主用 `POST …/public/communities/{community}/claims` 登记，再由两位工作人员分别调用 `POST …/claims/{claim}/confirm` 和 `POST …/claims/{claim}/second-review`。",
        "The owner registers with `POST …/public/communities/{community}/claims`. One member of \
         staff then calls `POST …/claims/{claim}/confirm`, and another \
         `POST …/claims/{claim}/second-review`.",
    ]),
    (&["owner_change_pending"], [
        "由另一位工作人员调用 `POST …/owner-changes/look` 和 `POST …/owner-changes/review`。",
        "A second member of staff calls `POST …/owner-changes/look` and \
         `POST …/owner-changes/review`.",
    ]),

    // A poll's steps and notices.
    (&["wrong_state"], [
        "工作人员可以用 `GET …/polls/{poll}/road` 查看进度。发布会议公告以前，组长可以用 `POST …/go-back` 退回。投票结束后，`GET …/public/polls/{poll}/count` 表示计票在等哪一步。",
        "Staff can see the poll's progress in `GET …/polls/{poll}/road`. Until the announcement, \
         the chair can return to an earlier state with `POST …/go-back`. After voting, \
         `GET …/public/polls/{poll}/count` shows what the count is waiting for.",
    ]),
    (&["too_early"], [
        "投票按公告的时间自动开始和结束，不能提前。如果要改时间，先调用 `POST …/polls/{poll}/cancel`，再调用 `POST …/begin-again`。",
        "Wait, because voting opens and closes automatically at the announced times. To choose \
         other times, call `POST …/polls/{poll}/cancel`, then `POST …/begin-again`.",
    ]),
    (&["notice_too_early", "not_open_yet", "same_as_published", "voting_ended"], [
        "工作人员可以用 `GET …/polls/{poll}/road` 查看下一步及其条件。",
        "Staff can see the next step and what it needs in `GET …/polls/{poll}/road`.",
    ]),
    (&["too_late"], [
        "发布公告时，`opens` 和 `closes` 要填将来的时间。如果已公告的投票时间结束了还没有开始投票，先调用 `POST …/polls/{poll}/cancel`，再调用 `POST …/begin-again`。只用纸质选票、设了票箱并且已经发票的，仍可以调用 `POST …/open`，然后计票。投票结束后不能延期。",
        "To announce, choose `opens` and `closes` times in the future. If the poll missed its \
         voting window, call `POST …/polls/{poll}/cancel`, then `POST …/begin-again`. A \
         paper-only poll with ballots in boxes can still be counted after `POST …/open`. Voting \
         cannot be extended once it has ended.",
    ]),
    (&["period_runs", "calendar"], [
        "如果不等期满，调用 `POST …/open-nomination`、`POST …/announce`、`POST …/open` 或 `POST …/make-final` 时，在 `override_reasons` 中为每个期限填写理由。理由会公开。",
        "To continue without waiting, give a reason for each period in the `override_reasons` of \
         `POST …/open-nomination`, `POST …/announce`, `POST …/open` or `POST …/make-final`. The \
         reasons are published.",
    ]),
    (&["vote_window"], [
        "调整 `POST …/announce` 的 `opens` 和 `closes`，或在 `override_reasons.vote_window` 中填写公开的理由。开始晚了的，把理由提交到 `POST …/open`。",
        "Send different `opens` and `closes` times to `POST …/announce`, or give a public reason \
         in `override_reasons.vote_window`. After a late start, send the reason to `POST …/open`.",
    ]),
    (&["notice_not_posted"], [
        "依次调用 `POST …/notices`、`PUT …/notices/{notice}`、`POST …/notices/{notice}/freeze`，再为每个地点调用 `POST …/notices/{notice}/postings`。也可以在下一步（例如 `POST …/open`）的 `override_reasons` 中填写公开的理由。",
        "Call `POST …/notices`, `PUT …/notices/{notice}`, `POST …/notices/{notice}/freeze` and, for \
         each place, `POST …/notices/{notice}/postings`. Alternatively, give a public reason in the \
         `override_reasons` of the next step, such as `POST …/open`.",
    ]),
    (&["notice_not_frozen"], [
        "先调用 `POST …/notices/{notice}/freeze`。",
        "Call `POST …/notices/{notice}/freeze` first.",
    ]),
    (&["notice_frozen"], [
        "调用 `POST …/notices`，在 `corrects` 中指明要更正的公告。",
        "Call `POST …/notices`, and name this notice in `corrects`.",
    ]),
    (&["nothing_asked", "nothing_to_elect", "no_election", "too_few_offers", "not_small", "gaps_unfilled"], [
        "用 `PUT …/polls/{poll}` 修改 `items`。",
        "Change the `items` with `PUT …/polls/{poll}`.",
    ]),
    (&["extent_empty"], [
        "用 `PUT …/polls/{poll}` 修改 `extent`。",
        "Change the `extent` with `PUT …/polls/{poll}`.",
    ]),
    (&["package_unsound"], [
        "用 `PUT …/polls/{poll}` 修改 `items`，或由候选人用 `PUT …/public/nominations/{number}` 修改报名表。",
        "Change the `items` with `PUT …/polls/{poll}`, or have the candidate change their form \
         with `PUT …/public/nominations/{number}`.",
    ]),
    (&["poll_too_large"], [
        "用 `PUT …/polls/{poll}` 减少 `items`，或缩小 `extent`。",
        "Remove some `items`, or narrow the `extent`, with `PUT …/polls/{poll}`.",
    ]),
    (&["other_rules"], [
        "调用 `POST …/go-back`，把 `to` 设为 `draft`。",
        "Call `POST …/go-back` with `to` set to `draft`.",
    ]),
    (&["roll_not_frozen", "roll_differs"], [
        "调用 `POST …/publish-roll`。",
        "Call `POST …/publish-roll`.",
    ]),
    (&["newer_roll"], [
        "把已公示版本的 ID 填入 `keep_roll`，或用 `POST …/publish-roll` 公示新名册（报名开始后要先调用 `POST …/go-back`）。",
        "Set `keep_roll` to the published version's ID, or publish the new roll with \
         `POST …/publish-roll`. If nominations have opened, publishing needs `POST …/go-back` \
         first.",
    ]),
    (&["objections_unanswered"], [
        "用 `GET …/{community}/polls/{poll}/objections` 列出异议，再用 `PUT …/objections/{objection}/answer` 逐条答复。",
        "List them with `GET …/{community}/polls/{poll}/objections`, and answer each with \
         `PUT …/objections/{objection}/answer`.",
    ]),

    // Nominations.
    (&["nomination_closed"], [
        "用 `GET …/polls/{poll}/road` 查看当前阶段。发布会议公告以前，组长可以调用 `POST …/go-back`，把 `to` 设为 `nominating`，重新接受报名。",
        "Check the stage in `GET …/polls/{poll}/road`. Until the announcement, the chair can \
         reopen nominations by calling `POST …/go-back` with `to` set to `nominating`.",
    ]),
    (&["reviews_not_begun"], [
        "先由组长调用 `POST …/open-nomination`。如果不等期满，在 `override_reasons.roll` 中填写公开的理由。",
        "The chair calls `POST …/open-nomination` first. To do so early, give a public reason in \
         `override_reasons.roll`.",
    ]),
    (&["reviewed_twice", "not_in_group", "reviewer_partial"], [
        "由另一位成员调用 `POST …/nominations/{nomination}/reviews`。可以用 `POST …/team` 或 `POST …/{community}/invitations` 邀请成员。",
        "Another member calls `POST …/nominations/{nomination}/reviews`. Invite one with \
         `POST …/team` or `POST …/{community}/invitations`.",
    ]),
    (&["not_identified"], [
        "两位审核人当面核对证件后，各自在 `POST …/nominations/{nomination}/reviews` 中把 `saw_document` 设为 true。",
        "After seeing the nominee's ID, each reviewer sets `saw_document` to true in \
         `POST …/nominations/{nomination}/reviews`.",
    ]),
    (&["no_consent"], [
        "由被推荐人调用 `POST …/public/nominations/{number}/consent`，或由工作人员把签字的 `form` 提交到 `POST …/nominations/{nomination}/identify`。",
        "The nominee calls `POST …/public/nominations/{number}/consent`, or staff send the signed \
         `form` to `POST …/nominations/{nomination}/identify`.",
    ]),
    (&["nominations_undecided", "no_candidates"], [
        "用 `GET …/nominations` 和 `GET …/nominations/forms` 列出报名，再由两人分别调用 `POST …/nominations/{nomination}/reviews`。",
        "See `GET …/nominations` and `GET …/nominations/forms`. Two people review each with \
         `POST …/nominations/{nomination}/reviews`.",
    ]),
    (&["nominations_open"], [
        "等到 `GET …/road` 中的 `next.earliest`，或者用 `POST …/notices` 另写一份 `call_for_candidates`，改正 `window` 后定稿。",
        "Wait until `next.earliest` in `GET …/road`, or draft a new `call_for_candidates` with \
         `POST …/notices`, correct its `window` and freeze it.",
    ]),
    (&["review_decided"], [
        "如果要重新审核，调用 `POST …/nominations/{nomination}/reopen`。",
        "To review it again, call `POST …/nominations/{nomination}/reopen`.",
    ]),
    (&["nominee_in_doubt"], [
        "查看 `POST …/nominations/{nomination}/look` 中的 `doubt`，再调用 `POST …/nominations/{nomination}/match` 或 `POST …/nominations/{nomination}/remove`。",
        "Look for `doubt` in `POST …/nominations/{nomination}/look`, then call \
         `POST …/nominations/{nomination}/match` or `POST …/nominations/{nomination}/remove`.",
    ]),
    (&["order_in_doubt", "order_wrong"], [
        "在 `order` 中列出全部报名编号，并填写 `reason`。",
        "List all nomination numbers in `order`, and give a `reason`.",
    ]),
    (&["draw_missing"], [
        "先调用 `POST …/candidates/lots`，再调用 `POST …/candidates/lots/seed`。",
        "Call `POST …/candidates/lots`, then `POST …/candidates/lots/seed`.",
    ]),
    (&["not_nominated"], [
        "调用 `POST …/open-nomination`，审核完成后再调用 `POST …/publish-candidates`。",
        "Call `POST …/open-nomination` and, after the reviews, `POST …/publish-candidates`.",
    ]),
    (&["candidates_changed", "candidates_differ"], [
        "再次调用 `POST …/publish-candidates`。",
        "Call `POST …/publish-candidates` again.",
    ]),
    (&["counted_already"], [
        "当选人可以辞职：结果生效后调用 `POST …/terms/{term}/events`，`kind` 填 `resigned`。",
        "A winner can resign instead. Once the result is final, record the resignation with \
         `POST …/terms/{term}/events`, setting `kind` to `resigned`.",
    ]),

    // Keys and slips.
    (&["trustees_missing", "step_too_early"], [
        "用 `POST …/team` 或 `POST …/trustees` 指定钥匙保管人后，每人都要把每一轮的消息提交到 `POST …/public/trustee/messages`。",
        "Every trustee, appointed with `POST …/team` or `POST …/trustees`, must send each round's \
         message to `POST …/public/trustee/messages`.",
    ]),
    (&["trustees_began"], [
        "如果要作废已生成的钥匙，把 `anew` 设为 true。",
        "To discard their keys, set `anew` to true.",
    ]),
    (&["trustee_link_worthless"], [
        "`secret` 是链接中 # 之后的部分。用 `POST …/team/trustee-link` 或 `POST …/trustees/{place}/link` 获取新链接。",
        "`secret` is the part of the link after #. Get a new link from `POST …/team/trustee-link` \
         or `POST …/trustees/{place}/link`.",
    ]),
    (&["voters_not_frozen"], [
        "先调用 `POST …/polls/{poll}/opening`，它会一并锁定名册。要提前锁定或另请资格码制作方，用 `POST …/polls/{poll}/voters`。",
        "Call `POST …/polls/{poll}/opening`, which also freezes the voters. To freeze them earlier, \
         or to use a credential authority, call `POST …/polls/{poll}/voters`.",
    ]),
    (&["voters_frozen"], [
        "接下来调用 `POST …/polls/{poll}/opening`。",
        "Continue with `POST …/polls/{poll}/opening`.",
    ]),
    (&["points_missing"], [
        "把资格码制作方的文件上传到 `POST …/voters/points`。",
        "Upload the credential authority's file to `POST …/voters/points`.",
    ]),
    (&["no_opening"], [
        "先调用 `POST …/polls/{poll}/opening`。",
        "Call `POST …/polls/{poll}/opening` first.",
    ]),
    (&["opening_prepared", "opening_differs"], [
        "如果要重新开始，先调用 `POST …/polls/{poll}/cancel`，再调用 `POST …/begin-again`。",
        "To start again, call `POST …/polls/{poll}/cancel`, then `POST …/begin-again`.",
    ]),
    (&["no_extension", "extension_not_allowed"], [
        "最多只能延期到 `POST …/polls/{poll}/opening` 的 `extend_until`。不填这一项，就是规则允许的最晚时间。",
        "Voting can be extended only up to the `extend_until` of `POST …/polls/{poll}/opening`. \
         Omit that field to get the latest time that the rules allow.",
    ]),
    (&["no_slips", "slip_sent"], [
        "用 `POST …/voters/{number}/slip` 补发。",
        "Issue a replacement with `POST …/voters/{number}/slip`.",
    ]),

    // Casting.
    (&["challenge_worthless"], [
        "从 `POST …/public/polls/{poll}/challenges` 获取新的 `nonce`。",
        "Get a new `nonce` from `POST …/public/polls/{poll}/challenges`.",
    ]),
    (&["cast_session_ended", "nobody_waits"], [
        "由投票人用 `POST …/public/polls/{poll}/cast-sessions` 开始新的会话。",
        "The voter starts a new session with `POST …/public/polls/{poll}/cast-sessions`.",
    ]),
    (&["same_hand"], [
        "请换一位同事核对。调用 `POST …/polls/{poll}/voters` 或 `POST …/polls/{poll}/opening` 锁定名册的人也算经手了通知单。可以用 `POST …/team` 或 `PUT …/polls/{poll}/staff/{account}/roles/{role}` 指定计票人。",
        "Let a colleague do the check. Whoever froze the voters, with `POST …/polls/{poll}/voters` \
         or `POST …/polls/{poll}/opening`, issued the slips. Appoint tellers with `POST …/team` or \
         `PUT …/polls/{poll}/staff/{account}/roles/{role}`.",
    ]),
    (&["level_not_allowed"], [
        "可用的方式见 `POST …/public/polls/{poll}/cast-sessions` 返回的 `levels`。",
        "Use one of the `levels` that `POST …/public/polls/{poll}/cast-sessions` returns.",
    ]),
    (&["voter_has_no_phone", "witness_only", "check_missing"], [
        "工作人员把 `serial` 和 `pairing` 提交到 `POST …/attestations` 后，调用 `POST …/public/polls/{poll}/cast-sessions/token`。",
        "A witness sends the `serial` and `pairing` to `POST …/attestations`. Then call \
         `POST …/public/polls/{poll}/cast-sessions/token`.",
    ]),
    (&["registration_key_needed", "registration_moved"], [
        "请发送登记的 `key`；换了手机的，用 `POST …/public/claims/{number}/move` 取得新的。没有填 `way` 的登记没有 `key`，请把 `way` 设为 `photo` 重新登记。",
        "Send the registration's `key` as the secret. A new phone gets one from \
         `POST …/public/claims/{number}/move`. A registration without a `way` has no key, so \
         register again with `way` set to `photo`.",
    ]),
    (&["photo_missing"], [
        "业主用 `PUT …/public/claims/{number}/photo` 上传照片；当面核对用 `POST …/check-requests/confirm`。",
        "The owner sends one with `PUT …/public/claims/{number}/photo`. For a live check, use \
         `POST …/check-requests/confirm`.",
    ]),
    (&["second_approval_needed"], [
        "把 `key` 提交到 `POST …/public/communities/{community}/owner/check-requests`，再由两位工作人员各自把 `serial` 提交到 `POST …/check-requests/confirm`。",
        "Send the `key` to `POST …/public/communities/{community}/owner/check-requests`. Two \
         staff members then each send its `serial` to `POST …/check-requests/confirm`.",
    ]),
    (&["not_recognised"], [
        "把短信验证码提交到 `POST …/public/polls/{poll}/cast-sessions/confirm`，或等工作人员调用 `POST …/attestations` 后重试。",
        "Send an SMS code to `POST …/public/polls/{poll}/cast-sessions/confirm`, or try again \
         after a witness has called `POST …/attestations`.",
    ]),

    // Paper ballots.
    (&["papers_out"], [
        "用 `POST …/papers` 生成更多编号。",
        "Create more serials with `POST …/papers`.",
    ]),
    (&["paper_only", "paper_not_issued"], [
        "用 `POST …/papers/issue` 发放纸质选票。",
        "Issue a paper ballot with `POST …/papers/issue`.",
    ]),
    (&["paper_issued", "papers_complete"], [
        "如果要补发，在 `voters` 中列出投票人，并把 `again` 设为 true。",
        "To issue a replacement, list the voter in `voters` and set `again` to true.",
    ]),
    (&["mandate_missing"], [
        "先调用 `POST …/mandates`。",
        "Call `POST …/mandates` first.",
    ]),
    (&["mandate_exists"], [
        "先调用 `DELETE …/mandates/{mandate}`。",
        "Call `DELETE …/mandates/{mandate}` first.",
    ]),
    (&["mandate_scan_missing"], [
        "上传到 `POST …/documents/{folder}`。",
        "Upload it to `POST …/documents/{folder}`.",
    ]),
    (&["signer_unknown"], [
        "把 `envelope` 设为 `by_voter` 或 `by_agent`。",
        "Set `envelope` to `by_voter` or `by_agent`.",
    ]),
    (&["enter_by_two", "box_unconfirmed", "boxes_unbalanced"], [
        "由两人用 `POST …/papers/boxes/seals` 确认每个票箱，再把每个信封连同 `box` 提交到 `POST …/papers/return`。",
        "Two people confirm each box with `POST …/papers/boxes/seals`. Then send each envelope \
         with its `box` to `POST …/papers/return`.",
    ]),
    (&["box_confirmed", "box_empty", "correction_unconfirmed"], [
        "如果要更正，由两人把相同的内容和 `reason` 提交到 `POST …/papers/boxes/seals`。",
        "To correct the box, two people send the same details and `reason` to \
         `POST …/papers/boxes/seals`.",
    ]),
    (&["entries_waiting"], [
        "查看 `GET …/papers/review` 的 `pending`。用 `POST …/papers/boxes/seals` 更正票箱，再调用 `POST …/papers/return`。",
        "See `pending` in `GET …/papers/review`. Correct the box with `POST …/papers/boxes/seals`, \
         then call `POST …/papers/return` again.",
    ]),
    (&["fault_unconfirmed"], [
        "查看 `GET …/papers/review` 的 `disputed`，再把同一个问题或 `sound` 提交到 `POST …/papers/reversals`。",
        "See `disputed` in `GET …/papers/review`. Send the same fault, or `sound`, to \
         `POST …/papers/reversals`.",
    ]),
    (&["envelopes_unsettled"], [
        "查看 `GET …/papers/review`，再由两人把业主本人那份的 `serial` 提交到 `POST …/papers/settlements`。",
        "See `GET …/papers/review`. Two people send the genuine `serial` to \
         `POST …/papers/settlements`.",
    ]),
    (&["boxes_not_opened"], [
        "先调用 `POST …/papers/boxes`。",
        "Call `POST …/papers/boxes` first.",
    ]),
    (&["papers_not_agreed", "scan_missing", "sheet_missing", "recount_running"], [
        "两位计票人各自调用 `POST …/papers/tally`，然后一人调用 `PUT …/papers/scan`，另一人调用 `POST …/papers/seal`。",
        "Two tellers each call `POST …/papers/tally`. One then calls `PUT …/papers/scan`, and the \
         other `POST …/papers/seal`.",
    ]),
    (&["counted_by_others"], [
        "用 `POST …/papers/begin-anew` 重新计票。",
        "Restart the count with `POST …/papers/begin-anew`.",
    ]),

    // The result.
    (&["record_not_ready", "not_counted"], [
        "`GET …/public/polls/{poll}/count` 的 `stage` 表示计票进行到哪一步，`GET …/polls/{poll}/road` 的 `calls` 列出还要调用的接口。",
        "The `stage` in `GET …/public/polls/{poll}/count` shows what the count is waiting for, and \
         `calls` in `GET …/polls/{poll}/road` lists the calls that it needs.",
    ]),
    (&["shares_complete"], [
        "等 `GET …/public/polls/{poll}/count` 的 `stage` 变为 `counted`，再调用 `POST …/publish-result`。",
        "Wait until the `stage` in `GET …/public/polls/{poll}/count` is `counted`, then call \
         `POST …/publish-result`.",
    ]),
    (&["too_few_signed"], [
        "钥匙保管人先调用 `POST …/public/trustee/signature`。",
        "Trustees sign with `POST …/public/trustee/signature`.",
    ]),
    (&["tie_by_lot"], [
        "先调用 `POST …/tie-lot`，再调用 `POST …/tie-lot/seed`。",
        "Call `POST …/tie-lot`, then `POST …/tie-lot/seed`.",
    ]),
    (&["tie_by_revote"], [
        "调用 `POST …/revote`。",
        "Call `POST …/revote`.",
    ]),
    (&["ruling_needed", "finding_stands"], [
        "一人调用 `POST …/rulings`，另一人调用 `POST …/rulings/{ruling}/confirm`。",
        "One person calls `POST …/rulings`, and another `POST …/rulings/{ruling}/confirm`.",
    ]),
    (&["order_scan_missing"], [
        "上传到 `PUT …/rulings/{ruling}/scan`。",
        "Upload it to `PUT …/rulings/{ruling}/scan`.",
    ]),
    (&["record_not_public"], [
        "业主可以用 `POST …/public/communities/{community}/owner/code` 和 `POST …/public/communities/{community}/owner/pass` 验证身份，再把得到的 `secret` 放在 Yepiao-Secret 请求头里。",
        "Owners can sign in with `POST …/public/communities/{community}/owner/code` and \
         `POST …/public/communities/{community}/owner/pass`, and send the `secret` in the \
         Yepiao-Secret header.",
    ]),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::http::problem_types::MESSAGES;

    #[test]
    fn each_listed_code_exists_and_has_one_hint() {
        for (codes, hint) in HINTS {
            for code in *codes {
                assert!(MESSAGES.contains_key(code), "{code} does not exist");
                assert_eq!(find_hint(code), Some(*hint), "{code} is listed twice");
            }
        }
    }
}
