//! Tests of attachments. Staff upload them and add them to a poll, and they are public from the
//! announcement until the record is erased.

use std::io::{Cursor, Write as _};

use yepiao::crypto::hash::Digest;

use crate::builders::attachments::upload;
use crate::builders::drafts::ROLL;
use crate::builders::notices::{begun, filled};
use crate::builders::{Stage, attach, pdf, request_freeze, wait_days};
use crate::prelude::*;
use crate::support::pictures::{GPS, PAPER, contains, photo};
use crate::support::values::escaped;

fn path_of(annex: &Value) -> String {
    format!("/annexes/{}", annex["sha256"].as_str().unwrap())
}

fn zip_of(name: &str, content: &[u8]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    zip.start_file(
        name,
        zip::write::SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored),
    )
    .unwrap();
    zip.write_all(content).unwrap();
    zip.finish().unwrap().into_inner()
}

fn an_upload_returns_the_digest_of_the_stored_file(server: &Server) {
    let Stage { chair, community, .. } = Stage::new(server, &[matter("是否续聘")]);
    let contract = attach(&chair, &community, "合同", PAPER.as_bytes());
    assert_eq!(
        contract,
        json!({
            "title": "合同",
            "sha256": Digest::of(PAPER.as_bytes()).to_string(),
            "bytes": PAPER.len()
        })
    );
    assert_eq!(attach(&chair, &community, "合同", PAPER.as_bytes()), contract);
    assert_eq!(chair.get(&format!("{community}{}", path_of(&contract))).text, PAPER);

    let picture = attach(&chair, &community, "屋顶", &photo(60, 80));
    let stored = chair.get(&format!("{community}{}", path_of(&picture))).bytes;
    assert_eq!(
        (&picture["sha256"], &picture["bytes"]),
        (&json!(Digest::of(&stored).to_string()), &json!(stored.len()))
    );
    assert!(!contains(&stored, GPS.as_bytes()));

    let log = chair.get(&format!("{community}/audit?limit=200")).text;
    assert_eq!(log.matches("\"annex.uploaded\"").count(), 2);
}

fn an_unsupported_file_is_rejected_with_advice(server: &Server) {
    let Stage { chair, community, .. } = Stage::new(server, &[matter("是否续聘")]);
    let office = ("annex_is_office_file", "输出为 PDF");
    let damaged = ("annex_damaged", "重新下载");
    let other = ("annex_kind", "先解压");
    let files: [(&[u8], _); 12] = [
        (&zip_of("[Content_Types].xml", b"<Types/>"), office),
        (&zip_of("OFD.xml", b"<OFD/>"), office),
        (include_bytes!("../../data/rolls/villas-1.xlsx"), office),
        // `.doc` and `.wps` have the same container.
        (include_bytes!("../../data/rolls/small.xls"), office),
        (br"{\rtf1\ansi contract}", office),
        (b"\0\0\0\x18ftypheic\0\0\0\0mif1heic", ("annex_is_heic", "截屏")),
        (&PAPER.as_bytes()[..40], damaged),
        (&[PAPER.as_bytes(), b"<html></html>"].concat(), damaged),
        (b"", ("annex_empty", "空的")),
        (&zip_of("合同.pdf", PAPER.as_bytes()), other),
        (b"\0\0\0\x18ftypmp42\0\0\0\0mp42isom", other),
        (b"<svg xmlns='http://www.w3.org/2000/svg'/>", other),
    ];

    for (file, (code, advice)) in files {
        let refusal = upload(&chair, &community, file).problem(415, code);
        assert!(refusal["title"].as_str().unwrap().contains(advice), "{refusal}");
    }

    let padded = |size: usize| [PAPER.as_bytes(), &vec![0; size - PAPER.len()]].concat();
    upload(&chair, &community, &padded(10 << 20)).ok(201);
    let refusal = upload(&chair, &community, &padded((10 << 20) + 1)).problem(413, "too_large");
    assert!(refusal["detail"].as_str().unwrap().contains("分成几份"), "{refusal}");
}

/// Builds a poll with attachments on the poll itself, a proposal, a choice and an option.
fn poll_with_attachments([meeting, contract, plan, offer]: [&Value; 4]) -> Value {
    json!({ "title": "业主大会", "annexes": [meeting], "items": [
        {
            "type": "matter",
            "subject": "property_company",
            "title": "是否解聘",
            "annexes": [contract]
        },
        { "type": "choice", "subject": "property_company", "title": "选聘哪一家", "annexes": [plan],
            "offers": [{ "name": "安和物业" }, { "name": "绿园物业", "annexes": [offer] }] },
    ] })
}

impl Stage<'_> {
    fn attach_pdf(&self, title: &str) -> Value {
        attach(&self.chair, &self.community, title, &pdf(title))
    }

    fn update_draft(&self, body: &Value) -> Answer {
        self.chair.put(&self.poll, &self.etag(), body)
    }

    fn announce_after_display(&mut self) {
        self.wait_for("roll");
        self.step("announce", &self.voting_dates()).ok(200);
    }

    fn is_stored(&self, annex: &Value) -> bool {
        self.chair.get(&format!("{}{}", self.community, path_of(annex))).status == 200
    }
}

fn an_attachment_must_belong_to_the_community_and_have_the_right_size(server: &Server) {
    let operator = server.operator();
    let [here, there] = ["湖光小区", "南湖小区"].map(|name| {
        let id = operator.create_community(name);
        (operator.add_staff(&id, "chair"), format!("/api/v1/communities/{id}"))
    });
    let [ours, theirs] =
        [&here, &there].map(|(chair, community)| attach(chair, community, "合同", &pdf(community)));
    let mut resized = ours.clone();
    resized["bytes"] = json!(1);

    let create =
        |annexes| here.0.post(&format!("{}/polls", here.1), &poll_with_attachments(annexes));
    for (index, parent) in ["", "/items/0", "/items/1", "/items/1/offers/1"].into_iter().enumerate()
    {
        for (wrong, field, code) in
            [(&theirs, "sha256", "annex_unknown"), (&resized, "bytes", "annex_size")]
        {
            let mut annexes = [&ours; 4];
            annexes[index] = wrong;
            let error = &create(annexes).problem(422, "field_invalid")["errors"][0];
            assert_eq!(
                (&error["pointer"], &error["code"]),
                (&json!(format!("{parent}/annexes/0/{field}")), &json!(code))
            );
        }
    }

    assert_eq!(create([&ours; 4]).ok(201)["annexes"], json!([ours]));
}

fn the_announcement_freezes_and_publishes_attachments(server: &Server) {
    let mut stage = Stage::new(server, &[matter("是否续聘")]);
    let [meeting, contract, offer, unused] =
        ["会议议程", "合同/<草案>", "绿园报价", "没有用上"].map(|title| stage.attach_pdf(title));
    let plan = attach(&stage.chair, &stage.community, "屋顶照片", &photo(60, 80));
    let all = [&meeting, &contract, &plan, &offer];
    stage.update_draft(&poll_with_attachments(all)).ok(200);
    let contact = json!({ "name": "王书记", "phone": "0431-88880000", "place": "社区服务站" });
    stage.chair.put(&format!("{}/contact", stage.poll), &stage.etag(), &contact).ok(200);

    stage.public(&path_of(&contract)).problem(404, "not_found");
    stage.publishes(ROLL);
    stage.public(&path_of(&contract)).problem(404, "not_found");

    stage.wait_for("roll");
    // The first upload expired while the roll was on display.
    assert_eq!(stage.attach_pdf("没有用上"), unused);
    stage.announce_after_display();

    let package = stage.public("/package.json").text;
    for annex in all {
        let file = stage.public(&path_of(annex));
        assert_eq!(Digest::of(&file.bytes).to_string(), annex["sha256"]);
        assert!(package.contains(annex["sha256"].as_str().unwrap()));
    }

    assert!(stage.is_stored(&unused));
    stage.public(&path_of(&unused)).problem(404, "not_found");
    stage
        .update_draft(&poll_with_attachments([&meeting, &unused, &plan, &offer]))
        .problem(409, "wrong_state");

    let file = stage.public(&path_of(&contract));
    let name = format!(
        "inline; filename=\"annex.pdf\"; filename*=UTF-8''{}%5F%5F{}%5F.pdf",
        escaped("合同"),
        escaped("草案")
    );
    assert_eq!(
        (file.header("content-type"), file.header("content-disposition")),
        (Some("application/pdf"), Some(name.as_str()))
    );
    assert_eq!(file.header("x-content-type-options"), Some("nosniff"));
    let policy = file.header("content-security-policy").unwrap();
    assert!(policy.starts_with("default-src 'none'") && !policy.contains("script"), "{policy}");
    assert_eq!(stage.public(&path_of(&plan)).header("content-type"), Some("image/jpeg"));

    let again = || {
        server.request("GET", &format!("/api/v1/public/polls/{}{}", stage.id, path_of(&contract)))
    };
    assert_eq!(again().header("If-None-Match", &file.etag()).send().status, 304);
    let rest = again().header("Range", "bytes=5-").send();
    assert_eq!((rest.status, rest.bytes.as_slice()), (206, &file.bytes[5..]));

    let (notice, draft) = begun(&stage.chair, &stage.poll, &json!({ "kind": "meeting" }));
    stage.chair.put(&notice, "\"1\"", &filled(&draft, &json!(["北门"]))).ok(200);
    let digest = request_freeze(&stage.chair, &notice, "\"2\"").ok(200)["digest"]
        .as_str()
        .unwrap()
        .to_owned();
    let printed = server.get(&format!("/api/v1/public/notices/{digest}/print")).text;

    let lines = [
        "附件目录（4 份）",
        "1. 会议议程",
        "2. 合同/&lt;草案&gt;",
        "3. 屋顶照片",
        "4. 绿园报价",
        "第 2 项“绿园物业”的附件",
    ];
    assert!(lines.map(|line| printed.find(line).unwrap_or_else(|| panic!("{line}"))).is_sorted());
    let digits = offer["sha256"].as_str().unwrap();
    assert!(printed.contains(&format!("文件校验码 {} {} ", &digits[..8], &digits[8..16])));
    // The sentence appears in both the attachment list and the sample ballot.
    assert_eq!(printed.matches("附件的纸质件放在社区服务站").count(), 2);
}

fn a_file_is_retained_while_a_poll_refers_to_it(server: &Server) {
    let mut stage = Stage::new(server, &[matter("是否续聘")]);
    let [contract, shared, unused, renewed] =
        ["合同", "图纸", "没有用上", "又传一次"].map(|title| stage.attach_pdf(title));
    stage.update_draft(&poll_with_attachments([&shared, &contract, &contract, &contract])).ok(200);

    wait_days(server, &mut stage.chair, 6);
    stage.attach_pdf("又传一次");
    wait_days(server, &mut stage.chair, 2);
    wait_for("the file that no poll names is deleted", || !stage.is_stored(&unused));
    assert!([&contract, &shared, &renewed].iter().all(|annex| stage.is_stored(annex)));

    stage.publishes(ROLL);
    stage.announce_after_display();
    stage.step("cancel", &json!({ "reason": "重新表决" })).ok(200);
    stage
        .chair
        .post(&format!("{}/polls", stage.community), &poll_with_attachments([&shared; 4]))
        .ok(201);

    let upcoming = |stage: &Stage<'_>| {
        stage.chair.get(&format!("{}/retention", stage.community)).ok(200)["upcoming"].clone()
    };
    wait_days(server, &mut stage.chair, 3 * 365);
    wait_for("the erasure is announced", || upcoming(&stage) != json!([]));
    assert_eq!(stage.public(&path_of(&contract)).bytes, pdf("合同"));

    wait_days(server, &mut stage.chair, 31);
    wait_for("the poll is erased", || upcoming(&stage) == json!([]));
    assert_eq!([&contract, &shared].map(|annex| stage.is_stored(annex)), [false, true]);
    for annex in [&contract, &shared] {
        stage.public(&path_of(annex)).problem(410, "erased");
    }
}

stories!(
    an_upload_returns_the_digest_of_the_stored_file,
    an_unsupported_file_is_rejected_with_advice,
    an_attachment_must_belong_to_the_community_and_have_the_right_size,
    the_announcement_freezes_and_publishes_attachments,
    a_file_is_retained_while_a_poll_refers_to_it,
);
