//! The calls that a timeline can list, in the order of a poll.

use super::CallMaker::{Anyone, Chair, Owner, Staff, Trustee};
use super::Template;

pub(super) const READ_ETAG: Template = Template(Chair, "GET", "…", [
    "读取 ETag，填入下一个调用的 If-Match。",
    "Read the ETag, and send it as If-Match in the next call.",
]);
pub(super) const IMPORT_ROWS: Template = Template(Chair, "POST", "/communities/{community}/roll/import-rows", [
    "在 `rows` 中提交业主，并把 `take` 设为 true。",
    "Send the owners as `rows`, with `take` set to true.",
]);
pub(super) const PUBLISH_ROLL: Template = Template(Chair, "POST", "…/publish-roll", [
    "公示名册。`roll_version` 见 `next.roll_version`。",
    "Publish the roll. Take `roll_version` from `next.roll_version`.",
]);
pub(super) const REGISTER: [Template; 6] = [
    Template(Owner, "POST", "/public/communities/{community}/claims", [
        "要用手机投票的业主先登记，`way` 填 `photo`，并保存返回的 `key`。",
        "Each owner who will vote by phone registers with `way` set to `photo`, and keeps the `key`.",
    ]),
    Template(Owner, "PUT", "/public/claims/{number}/photo", [
        "上传证件和手写 `code` 的照片。`key` 放在 Yepiao-Secret 请求头里，并加上参数 consent=true。",
        "Send a photo of the ID card and the handwritten `code`, with the `key` in the \
         Yepiao-Secret header and consent=true in the query.",
    ]),
    Template(Staff, "GET", "/communities/{community}/claims", [
        "列出登记。",
        "List the registrations.",
    ]),
    Template(Staff, "POST", "/communities/{community}/claims/{claim}/look", [
        "查看登记及其 ETag。",
        "Read a registration and its ETag.",
    ]),
    Template(Staff, "GET", "/communities/{community}/claims/{claim}/files/{file}", [
        "下载 `enrolment.photo`，与姓名和 `code` 核对。",
        "Download `enrolment.photo`, and compare it with the name and the `code`.",
    ]),
    Template(Staff, "POST", "/communities/{community}/claims/{claim}/confirm", [
        "不经手通知单的成员提交 {}，If-Match 填上面的 ETag。",
        "A member who does not handle the slips sends an empty object, with that ETag in If-Match.",
    ]),
];
pub(super) const NOMINATE: Template = Template(Owner, "POST", "/public/polls/{poll}/nominations/forms", [
    "每位参选人提交报名表，不需要短信。",
    "Each candidate submits a form. This needs no SMS.",
]);
pub(super) const OPEN_NOMINATION: Template = Template(Chair, "POST", "…/open-nomination", [
    "开始审查报名。不等名册公示期满的，在 `override_reasons.roll` 中填写理由。",
    "Start the reviews. To cut the roll's display short, give a reason in `override_reasons.roll`.",
]);
pub(super) const APPOINT_TEAM: [Template; 2] = [
    Template(Chair, "POST", "…/team", [
        "如果还没有同事，指定两位，由他们审查报名、核对证件、保管钥匙。",
        "Unless you have colleagues, appoint two to review nominations, check IDs and hold keys.",
    ]),
    Template(Anyone, "POST", "/invitations/accept", [
        "每位同事用邀请链接中的 `secret` 注册账号，然后登录。",
        "Each colleague creates an account with the `secret` of their link, and signs in.",
    ]),
];
pub(super) const REVIEW: [Template; 3] = [
    Template(Staff, "GET", "…/nominations/forms", [
        "列出待审查的报名表。",
        "List the forms that await review.",
    ]),
    Template(Staff, "POST", "…/nominations/{nomination}/look", [
        "查看报名及其 ETag。",
        "Read a nomination and its ETag.",
    ]),
    Template(Staff, "POST", "…/nominations/{nomination}/reviews", [
        "两位成员各自核对参选人的证件，再提交 `verdict` 和 `saw_document`。",
        "Two members each check the candidate's ID, and send a `verdict` with `saw_document`.",
    ]),
];
pub(super) const PUBLISH_CANDIDATES: Template = Template(Chair, "POST", "…/publish-candidates", [
    "公示候选人。`rule` 填 `strokes` 即按姓氏笔画排序。",
    "Publish the candidates. Set `rule` to `strokes` to order them by their names' strokes.",
]);
pub(super) const APPOINT_TRUSTEES: Template = Template(Chair, "POST", "…/trustees", [
    "指定钥匙保管人，并把各自的链接交给他们。",
    "Appoint the trustees, and give each their link.",
]);
pub(super) const CREATE_TRUSTEE_LINK: Template = Template(Staff, "POST", "…/team/trustee-link", [
    "每位保管钥匙的成员获取自己的链接。# 之后的部分是 `secret`。",
    "Each team member who holds a key gets their link. The part after # is their `secret`.",
]);
pub(super) const MAKE_KEY: [Template; 2] = [
    Template(Trustee, "POST", "/public/trustee/table", [
        "读取其他保管人的消息。",
        "Read the other trustees' messages.",
    ]),
    Template(Trustee, "POST", "/public/trustee/messages", [
        "提交 yepiao trustee ceremony 三轮中每一轮的消息。单独保管钥匙的，只提交 yepiao trustee keygen 的公钥。",
        "Send your message for each of the three rounds of yepiao trustee ceremony. A trustee \
         with an individual key sends only the public key from yepiao trustee keygen.",
    ]),
];
pub(super) const ANNOUNCE: Template = Template(Chair, "POST", "…/announce", [
    "公告 `proposed_voting` 中的时间。要提前或缩短的，在 `override_reasons` 中为每个期限填写理由。",
    "Announce the dates in `proposed_voting`. For earlier or shorter voting, give a reason for \
     each period in `override_reasons`.",
]);
pub(super) const START_AGAIN: [Template; 2] = [
    Template(Chair, "POST", "…/cancel", [
        "投票时间已过，请取消这次表决。",
        "Cancel the poll, because it has missed its voting period.",
    ]),
    Template(Chair, "POST", "…/begin-again", [
        "用相同的事项新建一次表决。",
        "Create a new poll with the same agenda.",
    ]),
];
pub(super) const IMPORT_CREDENTIALS: [Template; 2] = [
    Template(Chair, "POST", "…/voters/export", [
        "导出名单，交给资格码制作方。",
        "Export the voters for the credential authority.",
    ]),
    Template(Chair, "POST", "…/voters/points", [
        "上传资格码制作方的文件。",
        "Upload the credential authority's file.",
    ]),
];
pub(super) const PREPARE_OPENING: Template = Template(Chair, "POST", "…/opening", [
    "锁定名册、钥匙和选票。提交 {} 即可。",
    "Lock the voters, the key and the ballot. An empty object is enough.",
]);
pub(super) const OPEN: Template = Template(Chair, "POST", "…/open", [
    "会议公告没有按时张贴，或者错过了开始时间的，投票不会自动开始。请在 `override_reasons` 中为每个缩短的期限填写理由，例如 `notice`。",
    "Voting does not open by itself if the meeting notice is not posted in time or the start was \
     missed. Give a reason for each shortened period, such as `notice`, in `override_reasons`.",
]);
pub(super) const AWAIT_VOTING: Template = Template(Anyone, "GET", "/public/polls/{poll}", [
    "等 `state` 变为 `open`。",
    "Wait until `state` is `open`.",
]);
pub(super) const VOTE_ONLINE: &[Template] = &[
    Template(Chair, "POST", "…/slips/print", [
        "获取每位投票人的二维码链接。业主用手机打开或交给 yepiao vote，即可完成下面业主的调用。",
        "Get each voter's QR link. The page behind it, or yepiao vote, makes the owner's calls below.",
    ]),
    Template(Owner, "POST", "/public/polls/{poll}/challenges", [
        "获取 `nonce`。",
        "Get a `nonce`.",
    ]),
    Template(Owner, "POST", "/public/polls/{poll}/cast-sessions", [
        "证明持有资格码，得到 `pairing`。",
        "Prove that you hold the credential, and get a `pairing`.",
    ]),
    Template(Owner, "POST", "/public/polls/{poll}/cast-sessions/check", [
        "登记对这次表决有效的业主把 `key` 放在 `passes` 里，得到 `access_token`，跳过下面三步。",
        "An owner whose registration counts in this poll sends its `key` in `passes`, gets an \
         `access_token` and skips the next three calls.",
    ]),
    Template(Staff, "POST", "…/attestations/look", [
        "没有经手通知单的计票人，用 `serial` 和 `pairing` 查出姓名，与证件核对。",
        "A teller who has not handled the slips looks up the `serial` and `pairing`, and compares \
         the name with the voter's ID.",
    ]),
    Template(Staff, "POST", "…/attestations", [
        "确认投票人的身份。",
        "Confirm the voter's identity.",
    ]),
    Template(Owner, "POST", "/public/polls/{poll}/cast-sessions/token", [
        "获取投票用的 `access_token`。",
        "Get the `access_token` for casting.",
    ]),
    Template(Owner, "POST", "/public/polls/{poll}/ballots", [
        "提交加密的选票。",
        "Cast the encrypted ballot.",
    ]),
];
pub(super) const VOTE_ON_PAPER: &[Template] = &[
    Template(Staff, "POST", "…/papers", [
        "生成纸质选票的编号。",
        "Create the serials of the paper ballots.",
    ]),
    Template(Staff, "POST", "…/papers/issue", [
        "发放纸质选票。",
        "Issue the paper ballots.",
    ]),
    Template(Staff, "POST", "…/papers/return", [
        "登记收回的每个信封。",
        "Enter each envelope that comes back.",
    ]),
];
pub(super) const AWAIT_COUNT: Template = Template(Anyone, "GET", "/public/polls/{poll}/count", [
    "投票按公告的时间结束。之后 `stage` 表示计票在等哪一步。",
    "Voting closes at the announced time. After that, `stage` shows what the count is waiting for.",
]);
pub(super) const COUNT_PAPERS: [Template; 4] = [
    Template(Staff, "POST", "…/papers/boxes", [
        "记录开箱。",
        "Record the opening of the ballot boxes.",
    ]),
    Template(Staff, "POST", "…/papers/tally", [
        "两位计票人各自录入票数。",
        "Two tellers each enter their count.",
    ]),
    Template(Staff, "PUT", "…/papers/scan", [
        "一人上传签了字的计票单。",
        "One of them uploads the signed tally sheet.",
    ]),
    Template(Staff, "POST", "…/papers/seal", [
        "另一人封存计票单。",
        "The other seals it.",
    ]),
];
pub(super) const DECRYPT: [Template; 3] = [
    Template(Trustee, "GET", "/public/trustee/record", [
        "把 `secret` 放在 Yepiao-Secret 请求头里，下载完整记录。签名前和解密前各下载一次。",
        "Download the full record with your `secret` in the Yepiao-Secret header, once before \
         signing and again before decrypting.",
    ]),
    Template(Trustee, "POST", "/public/trustee/signature", [
        "`stage` 为 `signing` 时，提交 yepiao trustee sign 的结果。",
        "While `stage` is `signing`, send the output of yepiao trustee sign.",
    ]),
    Template(Trustee, "POST", "/public/trustee/share", [
        "`stage` 为 `decrypting` 时，提交 yepiao trustee decrypt 的结果。",
        "While `stage` is `decrypting`, send the output of yepiao trustee decrypt.",
    ]),
];
pub(super) const PUBLISH_RESULT: Template = Template(Chair, "POST", "…/publish-result", [
    "公布结果。异议期满后自动生效。",
    "Publish the result. It becomes final by itself after the objection period.",
]);
pub(super) const VERIFY: [Template; 4] = [
    Template(Anyone, "GET", "/public/polls/{poll}/result", [
        "读取结果。",
        "Read the result.",
    ]),
    Template(Anyone, "GET", "/public/polls/{poll}/certificate.jws", [
        "下载签名的计票结果。",
        "Download the signed tally.",
    ]),
    Template(Anyone, "GET", "/public/polls/{poll}/jwks.json", [
        "下载验证签名用的公钥。",
        "Download the key that verifies its signature.",
    ]),
    Template(Anyone, "GET", "/public/polls/{poll}/record", [
        "下载记录，用 yepiao verify 核验。",
        "Download the record, and check it with yepiao verify.",
    ]),
];
pub(super) const FILE: Template = Template(Chair, "POST", "…/file", [
    "登记已经备案。",
    "Record that the result has been filed.",
]);
