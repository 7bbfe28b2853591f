//! A community's business between polls: accounts, consultations, an issue and a petition.

use serde_json::{Value, json};

use super::neighbour::{self, MEMBERS, Owner};
use crate::cli::CommandError;
use crate::cli::demo::script::api::{number, object, secret_of, text};
use crate::cli::demo::script::stage::{SmsCode, Stage, day};

/// The detailed accounts, as a scan.
const ACCOUNTS: &[u8] = include_bytes!("../assets/accounts.png");
/// A petition needs a fifth of the owners and of the area.
const PETITIONERS: usize = 49;

/// Populates the main community's page. It has no committee yet, so notices are issued by its
/// preparatory group.
pub(super) fn fill_page(stage: &Stage) -> Result<(), CommandError> {
    let pass = sign_in_owner(stage)?;
    let survey = post_all(stage, "preparatory_group", &pass)?;

    let path = stage.in_public_community(&format!("lists/{survey}/own"));
    stage.post_with_secret(&path, &pass, &json!({ "id": "0".repeat(32), "answers": [0] }))?;

    // Skip the one-minute SMS cooldown, because the visitor may sign in as this owner right away.
    Ok(stage.advance_clock_to(stage.now()?.saturating_add(61_000))?)
}

/// Returns the token of the owner shown on the demo's My Home page. It must be the same owner as in
/// `src/web/src/demo/home.ts`.
fn sign_in_owner(stage: &Stage) -> Result<String, CommandError> {
    let unit = json!({ "building": "3", "stair": "2", "room": "102" });
    let name = "叶德怡";

    let owner = json!({ "unit": unit, "name": name });
    let request = || stage.post(&stage.in_public_community("owner/code"), &owner);
    let SmsCode { challenge, code } = stage.receive_code("19900003726", request)?;

    let proof = json!({ "unit": unit, "name": name, "challenge": challenge, "code": code });
    Ok(text(&stage.post(&stage.in_public_community("owner/pass"), &proof)?, "secret"))
}

/// Populates the neighbouring community's page with content that requires a committee.
pub(super) fn fill_neighbour_page(stage: &Stage) -> Result<(), CommandError> {
    let petitioners: Vec<Owner> =
        neighbour::list_owners().into_iter().skip(MEMBERS.len()).take(PETITIONERS).collect();

    post_all(stage, "owners_committee", "")?;
    publish_lift_and_draft(stage)?;
    submit_petition(stage, &petitioners)
}

/// Posts the sample content, using `pass` to raise the issue. Returns the survey's ID.
fn post_all(stage: &Stage, signer: &str, pass: &str) -> Result<String, CommandError> {
    post_accounts(stage, signer)?;
    let survey = open_survey(stage, signer)?;
    answer_issue(stage, pass)?;
    Ok(survey)
}

fn post_accounts(stage: &Stage, signer: &str) -> Result<(), CommandError> {
    let file = stage.chair.upload(&stage.in_community("annexes"), ACCOUNTS)?;

    let year = day(stage.now()?).year().saturating_sub(1);
    let entry = json!({
        "kind": "accounts",
        "title": format!("{year}年公共收益"),
        "signer": signer,
        "text": "账目由物业公司提供，单据可以到物业办公室查阅。",
        "period": { "from": format!("{year}-01-01"), "until": format!("{year}-12-31") },
        "accounts": {
            "opening": 1_200_000,
            "income": 850_000,
            "spent": 430_000,
            "closing": 1_620_000
        },
        "annexes": [{
            "title": "收支明细",
            "sha256": text(&file, "sha256"),
            "bytes": number(&file, "bytes")
        }],
    });
    stage.chair.post(&stage.in_community("board"), &entry)?;
    Ok(())
}

/// Opens a survey that lasts beyond the main community's count.
fn open_survey(stage: &Stage, convener: &str) -> Result<String, CommandError> {
    let survey = json!({
        "purpose": "opinion", "title": "电动车充电棚建在哪里", "convener": convener, "days": 30,
        "text": "不少业主反映电动车没有地方充电。动工以前，先听听大家的意见。",
        "questions": [{
            "text": "您希望建在哪里？",
            "options": ["北门旁的空地", "地库入口东侧", "都可以", "不用建"]
        }],
    });
    publish_list(stage, &survey)
}

/// Publishes a vote on the lift and a draft for comment. The vote is still in its notice period,
/// but the draft accepts comments immediately.
fn publish_lift_and_draft(stage: &Stage) -> Result<(), CommandError> {
    let lift = json!({
        "purpose": "signed_vote",
        "title": "1栋1单元加装电梯",
        "convener": "owners_committee",
        "days": 30,
        "text": "在单元门北侧加装一部电梯，预算 48 万元。一层不出钱，二层以上按楼层分摊。",
        "extent": [{ "building": "1", "stair": "1" }],
    });
    let draft = json!({
        "purpose": "comments",
        "title": "小区停车管理办法（草案）",
        "convener": "owners_committee",
        "days": 30,
        "text": "第一条 地面车位先到先停，不得私装地锁。\n\n第二条 消防通道上不得停车。\n\n第三条 停车费归全体业主，每半年公布一次。",
    });
    publish_list(stage, &lift)?;
    publish_list(stage, &draft)?;
    Ok(())
}

fn publish_list(stage: &Stage, list: &Value) -> Result<String, CommandError> {
    let lists = stage.in_community("lists");
    let id = text(&stage.chair.post(&lists, list)?, "id");

    stage.chair.request("POST", &format!("{lists}/{id}/publish"), "", None)?;
    Ok(id)
}

fn answer_issue(stage: &Stage, pass: &str) -> Result<(), CommandError> {
    let issue = json!({
        "name": "江昌",
        "room": "1栋1单元202",
        "contact": "0431-00000002",
        "text": "北门的路灯一个星期不亮了，晚上看不清台阶。"
    });
    let raised = stage.post_with_secret(&stage.in_public_community("issues"), pass, &issue)?;

    let chair = &stage.chair;
    let path = stage.in_community(&format!("issues/{}", number(&raised, "number")));
    let assignment = json!({ "summary": "北门路灯不亮", "party": "property_company" });
    chair.send("PUT", &format!("{path}/assignment"), &chair.fetch_etag(&path)?, &assignment)?;

    let reply = json!({ "text": "灯具已经换好，夜里试过了。", "closes": true });
    chair.post(&format!("{path}/replies"), &reply)?;
    Ok(())
}

/// Submits a petition. The first owner starts it and collects the others' signatures on paper.
fn submit_petition(stage: &Stage, owners: &[Owner]) -> Result<(), CommandError> {
    let Some((initiator, signers)) = owners.split_first() else { return Ok(()) };

    let request = || stage.post(&stage.in_public_community("petition-code"), &initiator.identity());
    let SmsCode { challenge, code } = stage.receive_code(&initiator.phone(), request)?;
    let petition = json!({
        "owner": initiator.identity(),
        "challenge": challenge,
        "code": code,
        "kind": "meeting",
        "text": "屋顶年年漏水，请召开临时会议，表决是否动用维修资金。",
    });
    let opened = stage.post(&stage.in_public_community("petitions"), &petition)?;

    let path = stage.in_public_community(&format!("initiator/petitions/{}", text(&opened, "id")));
    let pass = text(object(&opened, "pass"), "secret");
    for signer in signers {
        stage.post_with_secret(&format!("{path}/signatures"), &pass, &signer.identity())?;
    }

    stage.client.request("POST", &format!("{path}/hand-in"), &[("Yepiao-Secret", &pass)], None)?;
    Ok(())
}

/// Assigns both communities to a subdistrict office, and adds the supervisor to its staff.
pub(super) fn create_subdistrict_office(
    main: &Stage,
    next_door: &Stage,
) -> Result<(), CommandError> {
    let operator = &main.operator;
    let office = json!({ "kind": "street", "name": "湖滨示范街道" });
    let office = text(&operator.post("api/v1/offices", &office)?, "id");

    for stage in [main, next_door] {
        operator.send("PUT", &stage.in_community("office"), "", &json!({ "office": office }))?;
    }

    let invitation = operator.post(&format!("api/v1/offices/{office}/invitations"), &json!({}))?;
    let secret = secret_of(&text(&invitation, "link"));
    main.supervisor.post("api/v1/invitations/join", &json!({ "secret": secret }))?;
    Ok(())
}
