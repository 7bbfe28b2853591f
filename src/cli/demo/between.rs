//! A community's business between polls: accounts, consultations, an issue and a petition.

use jiff::civil::Date;
use serde_json::{Value, json};

use super::neighbour::{self, MEMBERS, Owner};
use super::outbox;
use super::people::{Person, number, secret, text};
use super::stage::{Stage, day};
use crate::cli::CommandError;

/// The detailed accounts, as a scan.
const ACCOUNTS: &[u8] = include_bytes!("accounts.png");
/// A petition needs a fifth of the owners and of the area.
const PETITIONERS: usize = 49;

/// Populates the main community's page. It has no committee yet, so notices are issued by its
/// preparatory group.
pub(super) fn fill_page(stage: &Stage<'_>) -> Result<(), CommandError> {
    let pass = sign_in_owner(stage)?;
    let survey = post_all(stage, stage.chair()?, &stage.community, "preparatory_group", &pass)?;
    let answer = json!({ "id": "0".repeat(32), "answers": [0] });
    post_as_owner(stage, &stage.community, &format!("lists/{survey}/own"), &pass, &answer)?;
    // Skip the one-minute SMS cooldown, because the visitor may sign in as this owner right away.
    stage.advance_clock_to(stage.now()?.saturating_add(61_000))
}

/// Returns the token of the owner shown on the demo's My Home page. It must be the same owner as in
/// `src/web/src/demo/home.ts`.
fn sign_in_owner(stage: &Stage<'_>) -> Result<String, CommandError> {
    let unit = json!({ "building": "3", "stair": "2", "room": "102" });
    let name = "叶德怡";
    let phone = "19900003726";
    let path = format!("{}/owner", stage.community.replace("v1/", "v1/public/"));

    let earlier = outbox::codes(stage.client, phone)?.len();
    let sent =
        stage.client.post(&format!("{path}/code"), &json!({ "unit": unit, "name": name }), None)?;
    let code =
        stage.wait_for(|| Ok(outbox::codes(stage.client, phone)?.into_iter().nth(earlier)))?;

    let proof =
        json!({ "unit": unit, "name": name, "challenge": text(&sent, "challenge"), "code": code });
    Ok(text(&stage.client.post(&format!("{path}/pass"), &proof, None)?, "secret"))
}

/// Posts with an owner token, or anonymously if `pass` is empty.
fn post_as_owner(
    stage: &Stage<'_>,
    community: &str,
    rest: &str,
    pass: &str,
    body: &Value,
) -> Result<Value, CommandError> {
    let path = format!("{}/{rest}", community.replace("v1/", "v1/public/"));
    let body = body.to_string();
    let answer = stage.client.request(
        "POST",
        &path,
        &[("Yepiao-Secret", pass)],
        Some(("application/json", body.as_bytes())),
    )?;
    Ok(stage.client.json(&answer)?)
}

/// Populates the neighbouring community's page with content that requires a committee.
pub(super) fn fill_neighbour_page(
    stage: &Stage<'_>,
    next_door: &Stage<'_>,
) -> Result<(), CommandError> {
    let director = next_door.chair()?;
    let community = &next_door.community;
    let petitioners: Vec<Owner> =
        neighbour::list_owners().into_iter().skip(MEMBERS.len()).take(PETITIONERS).collect();

    post_all(stage, director, community, "owners_committee", "")?;
    publish_lift_and_draft(director, community)?;
    submit_petition(stage, community, &petitioners)?;
    create_subdistrict_office(stage, [&stage.community, community])?;

    stage.report_event(
        "小区主页上有了账目、一次意见调查和一件办结的事；隔壁的南湖示范小区已经有业委会，有一次加装电梯的记名表决、一份征求意见的草案，还收到了一份联名",
        "the community page has financial statements, a survey and an answered issue; the Nanhu \
         community next door already has a committee, a recorded vote on a lift, a draft open \
         for comments, and a petition",
    )
}

pub(super) fn today(stage: &Stage<'_>) -> Result<Date, CommandError> {
    Ok(day(stage.now()?).parse().unwrap_or_default())
}

/// Posts the sample content, using `pass` to raise the issue. Returns the survey's ID.
fn post_all(
    stage: &Stage<'_>,
    chair: &Person<'_>,
    community: &str,
    signer: &str,
    pass: &str,
) -> Result<String, CommandError> {
    post_accounts(stage, chair, community, signer)?;
    let survey = open_survey(chair, community, signer)?;
    answer_issue(stage, chair, community, pass)?;
    Ok(survey)
}

fn post_accounts(
    stage: &Stage<'_>,
    chair: &Person<'_>,
    community: &str,
    signer: &str,
) -> Result<(), CommandError> {
    let upload = chair.request(
        "POST",
        &format!("{community}/annexes"),
        "",
        Some(("application/octet-stream", ACCOUNTS)),
    )?;
    let file = stage.client.json(&upload)?;

    let year = today(stage)?.year().saturating_sub(1);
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
    chair.post(&format!("{community}/board"), &entry)?;
    Ok(())
}

/// Opens a survey that lasts beyond the main community's count.
fn open_survey(
    chair: &Person<'_>,
    community: &str,
    convener: &str,
) -> Result<String, CommandError> {
    let survey = json!({
        "purpose": "opinion", "title": "电动车充电棚建在哪里", "convener": convener, "days": 30,
        "text": "不少业主反映电动车没有地方充电。动工以前，先听听大家的意见。",
        "questions": [{
            "text": "您希望建在哪里？",
            "options": ["北门旁的空地", "地库入口东侧", "都可以", "不用建"]
        }],
    });
    publish_list(chair, community, &survey)
}

/// Publishes a vote on the lift and a draft for comment. The vote is still in its notice period,
/// but the draft accepts comments immediately.
fn publish_lift_and_draft(chair: &Person<'_>, community: &str) -> Result<(), CommandError> {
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
    publish_list(chair, community, &lift)?;
    publish_list(chair, community, &draft)?;
    Ok(())
}

fn publish_list(chair: &Person<'_>, community: &str, list: &Value) -> Result<String, CommandError> {
    let id = text(&chair.post(&format!("{community}/lists"), list)?, "id");
    chair.request("POST", &format!("{community}/lists/{id}/publish"), "", None)?;
    Ok(id)
}

fn answer_issue(
    stage: &Stage<'_>,
    chair: &Person<'_>,
    community: &str,
    pass: &str,
) -> Result<(), CommandError> {
    let issue = json!({
        "name": "江昌",
        "room": "1栋1单元202",
        "contact": "0431-00000002",
        "text": "北门的路灯一个星期不亮了，晚上看不清台阶。"
    });
    let raised = post_as_owner(stage, community, "issues", pass, &issue)?;

    let path = format!("{community}/issues/{}", number(&raised, "number"));
    let (_, etag) = chair.get(&path)?;
    chair.send(
        "PUT",
        &format!("{path}/assignment"),
        &etag,
        &json!({ "summary": "北门路灯不亮", "party": "property_company" }),
    )?;
    chair.post(
        &format!("{path}/replies"),
        &json!({ "text": "灯具已经换好，夜里试过了。", "closes": true }),
    )?;
    Ok(())
}

/// Submits a petition. The first owner starts it and collects the others' signatures on paper.
fn submit_petition(
    stage: &Stage<'_>,
    community: &str,
    owners: &[Owner],
) -> Result<(), CommandError> {
    let Some((initiator, signers)) = owners.split_first() else {
        return Err(CommandError("demo: nobody there".into()));
    };

    let public = community.replace("v1/", "v1/public/");
    let sent =
        stage.client.post(&format!("{public}/petition-code"), &initiator.identity(), None)?;
    let code = stage.wait_for(|| Ok(outbox::codes(stage.client, &initiator.phone())?.pop()))?;

    let petition = json!({
        "owner": initiator.identity(), "challenge": text(&sent, "challenge"), "code": code,
        "kind": "meeting", "text": "屋顶年年漏水，请召开临时会议，表决是否动用维修资金。",
    });
    let opened = stage.client.post(&format!("{public}/petitions"), &petition, None)?;

    let path = format!("{public}/initiator/petitions/{}", text(&opened, "id"));
    let pass = opened.get("pass").map_or_default(|pass| text(pass, "secret"));
    let headers = [("Yepiao-Secret", pass.as_str())];
    for signer in signers {
        let body = signer.identity().to_string();
        stage.client.request(
            "POST",
            &format!("{path}/signatures"),
            &headers,
            Some(("application/json", body.as_bytes())),
        )?;
    }

    stage.client.request("POST", &format!("{path}/hand-in"), &headers, None)?;
    Ok(())
}

/// Assigns both communities to a subdistrict office, and adds the supervisor to its staff.
fn create_subdistrict_office(
    stage: &Stage<'_>,
    communities: [&str; 2],
) -> Result<(), CommandError> {
    let operator = stage.operator()?;
    let office = text(
        &operator.post("api/v1/offices", &json!({ "kind": "street", "name": "湖滨示范街道" }))?,
        "id",
    );
    for community in communities {
        operator.send("PUT", &format!("{community}/office"), "", &json!({ "office": office }))?;
    }

    let invitation = operator.post(&format!("api/v1/offices/{office}/invitations"), &json!({}))?;
    stage
        .supervisor()?
        .post("api/v1/invitations/join", &json!({ "secret": secret(&invitation) }))?;
    Ok(())
}
