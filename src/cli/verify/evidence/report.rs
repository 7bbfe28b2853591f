//! The human-readable report on an evidence file.

use yepiao_election::audit::Status;
use yepiao_election::evidence::audit::{CheckedBoard, CheckedList, Evidence, EvidenceError};
use yepiao_election::evidence::count::{Status as LineStatus, Totals};
use yepiao_election::evidence::file::Form;
use yepiao_election::evidence::fingerprint;
use yepiao_election::evidence::kept::{Claim, Kept, Outcome, Verdict};
use yepiao_election::evidence::list::{LineLeaf, Purpose};
use yepiao_election::outcome::{Majority, Subject};

use super::warnings::{list_other_verdicts, list_warnings};
use super::{Checked, words};
use crate::cli::prelude::*;
use crate::cli::verify::figures::{Row, describe_electorate};
use crate::cli::verify::sheet::{
    Code, FILE_CODE_ADVICE, Finding, Sheet, format_time, name_verdict, shorten, to_status,
};

/// The maximum length of a quotation from a notice.
const MAX_QUOTE_LEN: usize = 200;

pub(super) fn build_sheet(checked: &Checked, lang: Language) -> Sheet {
    let advice = lang.select(FILE_CODE_ADVICE);
    let to_code = |digest| Code::from_digest(lang.pick("文件校验码", "File"), digest, advice);
    let mut sheet = Sheet {
        lang,
        subject: lang.pick("证据文件", "Evidence file").to_owned(),
        verdict: checked.verdict(),
        headline: String::new(),
        caveat: String::new(),
        period: None,
        warnings: Vec::new(),
        findings: Vec::new(),
        kept: Vec::new(),
        electorate: String::new(),
        rows_heading: "",
        rows: Vec::new(),
        notes: Vec::new(),
        printed_notes: Vec::new(),
        terminal_hint: None,
        limits: Vec::new(),
        codes: checked.digest.map(to_code).into_iter().collect(),
        main_code: None,
        commands: Vec::new(),
        file_name: "evidence.zip",
        is_file_private: false,
    };

    match &checked.audited {
        Ok(evidence) => add_evidence(&mut sheet, checked, evidence),
        Err(fault) => add_fault(&mut sheet, fault),
    }
    sheet
}

fn add_finding(sheet: &mut Sheet, status: Status, name: Text, text: Text<impl AsRef<str>>) {
    let lang = sheet.lang;
    sheet.findings.push(Finding::new(status, lang.select(name), lang.select(text).as_ref()));
}

fn add_fault(sheet: &mut Sheet, error: &EvidenceError) {
    let lang = sheet.lang;
    sheet.headline = lang.select(words::describe_fault(error));
    let file = error.file.as_deref().map_or_else(|| sheet.file_name.to_owned(), shorten);
    let text = [format!("{file}：{}", sheet.headline), format!("{file}: {}", sheet.headline)];
    add_finding(sheet, Status::Failed, ["证据文件", "Evidence file"], text);

    let advice = lang.pick(
        "这个文件不能采信。请从小区页面重新下载，再查一次；如果还是这样，请留着它，向街道、社区提出。",
        "Do not rely on this file. Download it from the community page and check again. If it \
         still fails, keep it and tell the subdistrict office.",
    );
    sheet.caveat = advice.to_owned();
    sheet.limits.push([
        ["是谁改的", "文件可能在系统里就不对，也可能在转发、保存时被改动或损坏。"],
        [
            "Who changed it",
            "The file may have been wrong at the source, or altered or damaged in transit.",
        ],
    ]);
}

fn add_evidence(sheet: &mut Sheet, checked: &Checked, evidence: &Evidence) {
    let lang = sheet.lang;
    let time = format_time(evidence.made_at, lang);
    let [form_zh, form_en] =
        if evidence.form == Form::Full { ["完整版", "Full"] } else { ["公开版", "Public"] };
    let text = [
        format!("{form_zh}，{time} 生成。每个文件都与签过名的清单相符。"),
        format!("{form_en} version, created on {time}. Every file matches the signed manifest."),
    ];
    add_finding(sheet, Status::Passed, ["文件", "Files"], text);

    let advice = lang.pick("应与楼道海报上的相同", "compare with the poster in the stairwell");
    sheet.main_code = Some(Code {
        name: lang.pick("小区印记", "Community fingerprint"),
        value: fingerprint(&evidence.key),
        advice,
    });

    if let Some(board) = &evidence.board {
        add_board(sheet, board);
        // Omit the entry's text for a consultation, because it would repeat the report's figures.
        if let (Some(entry), None) = (&board.entry, &evidence.list) {
            let one_line = entry.text.split_whitespace().collect::<Vec<_>>().join(" ");
            let text = printable(&one_line, MAX_QUOTE_LEN);
            sheet.notes.push(
                lang.select([format!("公告正文：“{text}”"), format!("The post says: “{text}”")]),
            );
        }
    }

    match &evidence.list {
        Some(list) => add_consultation(sheet, list),
        None => sheet.limits.push(words::TRUTH),
    }
    add_restores(sheet, evidence);
    sheet.warnings =
        list_warnings(evidence).into_iter().map(|warning| lang.select(warning.text)).collect();

    let has_checkpoint = checked.kept.iter().any(|(kept, outcome)| {
        matches!((&kept.claim, outcome), (Claim::Checkpoint(_), Outcome::Included))
    });
    let rewritten = if has_checkpoint { words::LATER_BOARD } else { words::OTHER_BOARD };
    sheet.limits.extend(evidence.board.as_ref().map(|_| rewritten).into_iter().chain([words::KEY]));

    for (kept, outcome) in &checked.kept {
        add_saved_proof(sheet, checked, kept, *outcome);
    }
    if checked.kept.is_empty() {
        let text = ["本次没有核对回执或印出的公告。", "No receipt or printed notice was compared."];
        add_finding(sheet, Status::Impossible, ["回执、公告", "Saved copies"], text);
    }

    for (file, stamp) in &evidence.stamps {
        let time = format_time(stamp.time, lang);
        let text = [
            format!(
                "{file} 写的是 {time}，内容相符。没有核对时间戳机构的签名，请用下面的命令核对。"
            ),
            format!(
                "{file} is dated {time} and matches the digest. To check the authority's \
                 signature, which was not checked here, use the command below."
            ),
        ];
        add_finding(sheet, Status::Impossible, ["时间戳", "Time stamp"], text);
        sheet.commands.push(stamp.openssl_command(file));
    }

    let [headline, caveat] = lang.select(conclude(sheet.verdict, checked, evidence));
    headline.clone_into(&mut sheet.headline);
    caveat.clone_into(&mut sheet.caveat);

    // The file is valid, so the exit code stays 0, but a green tick would endorse the result too.
    let has_other_verdict =
        evidence.list.as_ref().is_some_and(|list| !list_other_verdicts(list).is_empty());
    if sheet.verdict == Verdict::Valid && has_other_verdict {
        sheet.verdict = Verdict::Incomplete;
        let headline = lang.pick(
            "文件检查通过，但结果取决于工作人员的改动",
            "The file is valid, but the result depends on changes by staff",
        );
        headline.clone_into(&mut sheet.headline);
    }
}

/// Chooses the headline and its caveat.
fn conclude(verdict: Verdict, checked: &Checked, evidence: &Evidence) -> Text<[&'static str; 2]> {
    let has = |wanted: Outcome| checked.kept.iter().any(|(_, outcome)| *outcome == wanted);
    let [zh, en] = [
        "这不证明每份答复都出自业主本人：当时就伪造的，仍然只是工作人员的说法。名册也没有核对。",
        "This check cannot detect a response that was forged when it was entered, or an error in \
         the owner roll.",
    ];
    match (verdict, &evidence.list) {
        (Verdict::Invalid, _) if has(Outcome::ReceiptFork) || has(Outcome::CheckpointFork) => [
            [
                "与您留存的对不上：事后被改过",
                "两份都有系统的签名，却互相矛盾。请留好两份，向街道、社区提出。",
            ],
            [
                "The file contradicts your saved copy, so it was changed afterwards",
                "The service signed both. Keep both, and tell the subdistrict office.",
            ],
        ],
        (Verdict::Invalid, _) => [
            [
                "您留存的与这个文件不是同一个小区签的",
                "请把小区印记与楼道海报上的比对，看哪一份不对。",
            ],
            [
                "Your saved copy was signed with a different key",
                "Compare the fingerprint with the poster in the stairwell.",
            ],
        ],
        (Verdict::Incomplete, _) if has(Outcome::Lost) => [
            [
                "您留存的内容不在记录里，原因无法证实",
                "系统自称是恢复备份时丢的，这个说法无法证实，也可能是被人改了或删了。请留好它，交给街道、社区查明。",
            ],
            [
                "What you saved is missing, and the reason cannot be confirmed",
                "The service says that the entry was lost when a backup was restored. That cannot be confirmed, and the entry may have been changed or deleted instead. Keep your copy, and ask the subdistrict office to investigate.",
            ],
        ],
        (Verdict::Incomplete, _) if !has(Outcome::Newer) && !has(Outcome::Unrelated) => [
            [
                "文件缺少内容，核验不完整",
                "缺的内容可能是撤下了，也可能是被人故意拿掉了。请对照张贴的公告，或请街道、社区查看原文。",
            ],
            [
                "The check is incomplete, because part of the file is missing",
                "The missing part may have been taken down, or left out to hide a change. Compare the printed notice, or ask the subdistrict office to check the original.",
            ],
        ],
        (Verdict::Incomplete, _) => [
            [
                "这个文件里找不到您留存的内容",
                "请下载对应的、最新的证据文件再查。如果还是这样，记录可能被改过，请向街道、社区提出。",
            ],
            [
                "This file does not contain what you saved",
                "Download the latest file for this matter. If you get the same answer, the records may have been altered, so tell the subdistrict office.",
            ],
        ],
        // A petition has no posted result to agree with.
        (Verdict::Valid, Some(list)) if list.statuses.is_some() && list.disclosure.is_none() => {
            [["检查全部通过，重算结果一致", zh], ["Every check passed, and the recount agrees", en]]
        }
        (Verdict::Valid, Some(list)) if list.statuses.is_some() => [
            ["检查全部通过，重算结果与公布的一致", zh],
            ["Every check passed, and the recount agrees", en],
        ],
        (Verdict::Valid, Some(_)) => [
            ["检查全部通过，与结束时签名的一致", zh],
            ["Every check passed: the file matches the signed tally", en],
        ],
        (Verdict::Valid, None) if evidence.is_plain_post_without_text() => [
            [
                "公告栏上有这条公告的记录，正文不在文件里",
                "公告撤下以后就是这样。这个文件不能证明任何表决或调查的结果。",
            ],
            [
                "The post is on the signed board, but its text is not in the file",
                "This is normal after a take-down. The file proves nothing about any vote or survey.",
            ],
        ],
        (Verdict::Valid, None) => [
            ["检查全部通过，与签过名的公告栏一致", "这不证明公告说的属实。"],
            [
                "Every check passed: the post matches the signed board",
                "This does not prove that the post is true.",
            ],
        ],
    }
}

fn add_board(sheet: &mut Sheet, board: &CheckedBoard) {
    let lang = sheet.lang;
    let number = board.number;
    let time = format_time(board.posted_at, lang);
    let [state_zh, state_en] = match &board.entry {
        Some(entry) => {
            sheet.subject = format!("{} {}", shorten(&entry.signature), shorten(&entry.title));
            ["内容与签过名的公告栏相符", "matches the signed board"]
        }
        None => [
            "文件里没有正文，只核对了它在公告栏上的记录",
            "is not in the file, so only its position on the board was checked",
        ],
    };
    let text = [
        format!("第 {number} 号公告，{time} 发布，{state_zh}。"),
        format!("Post {number}, published on {time}, {state_en}."),
    ];
    let status = if board.entry.is_some() { Status::Passed } else { Status::Impossible };
    add_finding(sheet, status, ["公告", "Post"], text);

    let advice = lang.pick("开头应与公告上印的相同", "compare with the printed notice");
    sheet.codes.push(Code::from_digest(lang.pick("公告校验码", "Post"), board.digest, advice));
    if let count @ 1.. = board.attachments.len() {
        let text = [
            format!("{count} 个文件都是公告写明的那一份。"),
            format!("Attachments that match the post: {count}."),
        ];
        add_finding(sheet, Status::Passed, ["所附文件", "Attachments"], text);
    }

    if board.is_joined {
        let time = format_time(board.proved_from, lang);
        sheet.notes.push(lang.select([
            format!("这份公告发布得更早，只能证明它从 {time} 起没有改过。"),
            format!(
                "This post was published before the service began signing posts, so changes \
                     before {time} cannot be detected."
            ),
        ]));
    }
}

fn add_restores(sheet: &mut Sheet, evidence: &Evidence) {
    let lang = sheet.lang;
    let times: Vec<i64> = match (&evidence.board, &evidence.list) {
        (Some(board), _) => board.list_restores(),
        (None, Some(list)) => list.end.restores.iter().map(|restore| restore.at).collect(),
        (None, None) => Vec::new(),
    };
    let Some(last) = times.last() else { return };
    let count = times.len();
    let time = format_time(*last, lang);
    sheet.notes.push(lang.select([
        format!("系统自称从备份恢复过 {count} 次，最近一次在 {time}；备份以后、恢复以前的内容不在文件里。"),
        format!("Backup restores reported by the service: {count}, the last on {time}. Anything \
                 recorded between backup and restore is missing."),
    ]));
}

fn add_consultation(sheet: &mut Sheet, list: &CheckedList) {
    let lang = sheet.lang;
    let end = &list.end;
    let untitled = lang.pick("（文件里没有标题）", "(title not in the file)");
    let title = list.wording.as_ref().map_or(untitled, |wording| wording.title.as_str());
    sheet.subject = format!("{} {}", shorten(&end.estate), shorten(title));

    let count = list.hashes.len();
    let time = format_time(end.ended_at, lang);
    let [state_zh, state_en] = if end.totals.is_some() {
        ["结束", "closed"]
    } else {
        ["取消，没有结果", "cancelled without a result"]
    };
    let text = [
        format!("{time} {state_zh}。{count} 份答复（含改过、撤回的）与当时签名的一致，不多不少。"),
        format!(
            "It was {state_en} on {time}. Responses that match the signed tally, including \
             replaced ones: {count}."
        ),
    ];
    add_finding(sheet, Status::Passed, ["签名册", "Responses"], text);

    if end.joined > 0 {
        let count = end.joined;
        let time = format_time(end.proved_from, lang);
        sheet.notes.push(lang.select([
            format!("前 {count} 份答复收到得更早，只能证明它们从 {time} 起没有改过。"),
            format!(
                "Responses 1 to {count} were recorded before the service began signing responses, so \
                 changes before {time} cannot be detected."
            ),
        ]));
    }

    sheet.codes.push(Code::from_digest(lang.pick("结果校验码", "Signed tally"), list.digest, ""));
    sheet.limits.extend([words::OWN_WORD, words::OTHER_LINES]);
    if let Some(table) = end.table {
        let advice = lang.pick("应与汇总表上印的相同", "compare with the printed table");
        sheet.codes.push(Code::from_digest(lang.pick("汇总表校验码", "Table"), table, advice));
        add_totals(sheet, list);
    }
    sheet.limits.push(words::ROLL);
}

fn add_totals(sheet: &mut Sheet, list: &CheckedList) {
    let lang = sheet.lang;
    let Some(totals) = &list.end.totals else { return };
    if list.statuses.is_some() {
        let text = [
            "按每份答复和结束时的业主名单重算，与签名的合计和汇总表一致。",
            "A recount of the responses agrees with the signed totals and the table.",
        ];
        add_finding(sheet, Status::Passed, ["合计", "Totals"], text);
        sheet.rows_heading = lang.pick("重算的结果", "Recounted result");
    } else {
        sheet.limits.push(words::NOT_RECOUNTED);
        sheet.rows_heading =
            lang.pick("结束时系统签下的合计（没有重算）", "The signed totals (not recounted)");
    }
    if list.disclosure.is_some() {
        let text =
            ["公布的结果与签名的合计一致。", "The posted result agrees with the signed totals."];
        add_finding(sheet, Status::Passed, ["结果公告", "Posted result"], text);
    }

    sheet.electorate = if list.has_roll {
        describe_electorate(&list.opening.scope, totals.entitled, lang)
    } else {
        lang.pick("业主总数不详", "The number of owners is unknown").to_owned()
    };
    sheet.rows = match list.opening.subject {
        Some(subject) => list_vote_rows(subject, totals, lang),
        None => list_answer_rows(list, totals, lang),
    };

    let note = match list.opening.purpose {
        Purpose::SignedVote => [
            "同意、反对、弃权按参与表决的业主算。",
            "Percentages for, against and abstaining are based on those who took part.",
        ],
        Purpose::Petition => [
            "联名要达到的比例由当地规定，不在文件里，本报告不判断是否达到。",
            "Local law sets a petition's threshold. The file does not include the threshold, so \
             this report cannot say whether the petition met it.",
        ],
        Purpose::Opinion | Purpose::Comments => [
            "比例按被征求意见的业主算。这不是表决，不产生决定。",
            "Percentages are based on all owners consulted. This is not a binding vote.",
        ],
    };
    sheet.notes.insert(0, lang.select(note).to_owned());
}

fn list_vote_rows(subject: Subject, totals: &Totals, lang: Language) -> Vec<Row> {
    let favour = match subject.majority() {
        Majority::Ordinary => ["同意（须过半）", "In favour (> 1/2 needed)"],
        Majority::Special => ["同意（须达到四分之三）", "In favour (3/4 needed)"],
    };
    let verdict = totals.verdict.map_or("", |verdict| name_verdict(verdict, lang));
    let answers = [(favour, verdict), (["反对", "Against"], ""), (["弃权", "Abstained"], "")];
    let weights = totals.questions.iter().flat_map(|question| &question.options);

    let mut rows = vec![Row::for_turnout(totals.answered, totals.entitled, lang)];
    for ((label, conclusion), weight) in answers.into_iter().zip(weights) {
        rows.push(Row {
            conclusion,
            ..Row::new(lang.select(label), *weight, Some(totals.answered))
        });
    }
    rows
}

fn list_answer_rows(list: &CheckedList, totals: &Totals, lang: Language) -> Vec<Row> {
    // Without a roll, a petition's signers would appear to be 100% of the owners.
    let whole = list.has_roll.then_some(totals.entitled);

    let mut rows = vec![Row::new(lang.pick("参加", "Took part"), totals.answered, whole)];
    for (index, question) in totals.questions.iter().enumerate() {
        let wording = list.wording.as_ref().and_then(|wording| wording.questions.get(index));
        let title = wording.map_or("", |question| question.text.as_str());

        for (option, weight) in question.options.iter().enumerate() {
            let row = Row::new(&name_option(list, index, option, lang), *weight, whole);
            rows.push(row.in_item(index.saturating_add(1), (option == 0).then_some(title)));
        }
    }
    rows
}

fn name_option(list: &CheckedList, question: usize, option: usize, lang: Language) -> String {
    let wording = list.wording.as_ref();
    let name = wording.and_then(|wording| wording.questions.get(question)?.options.get(option));
    let number = option.saturating_add(1);
    name.map_or_else(
        || lang.select([format!("第 {number} 项"), format!("option {number}")]),
        |name| shorten(name),
    )
}

fn add_saved_proof(sheet: &mut Sheet, checked: &Checked, kept: &Kept, outcome: Outcome) {
    let lang = sheet.lang;
    let number = kept.number();
    let time = format_time(kept.time(), lang);
    let [zh, en] = words::describe_outcome(kept, outcome);
    let status = to_status(outcome.verdict());

    let (name, text) = match kept.claim {
        Claim::Receipt(_) => (
            ["您的回执", "Your receipt"],
            [
                format!("第 {number} 号答复（{time}）：{zh}。"),
                format!("Response {number} ({time}): {en}."),
            ],
        ),
        Claim::Checkpoint(_) => (
            ["留存的防改码", "Your checkpoint"],
            [
                format!("到第 {number} 号公告（{time}）：{zh}。"),
                format!("Up to post {number} ({time}): {en}."),
            ],
        ),
    };
    sheet.kept.push(Finding { status, name: lang.select(name), text: lang.select(text) });

    let list = checked.audited.as_ref().ok().and_then(|evidence| evidence.list.as_ref());
    if let Some(((line, line_status), list)) = checked.find_line(kept, outcome).zip(list) {
        let status =
            line_status.map(|status| lang.select(words::describe_status(status)).to_owned());
        let parts: Vec<String> =
            describe_response(list, line, lang).into_iter().chain(status).collect();
        let text = format!("{}{}", parts.join(lang.pick("；", "; ")), lang.pick("。", "."));
        let is_uncounted = matches!(line_status, Some(LineStatus::Replaced | LineStatus::Lapsed));
        sheet.kept.push(Finding {
            status: if is_uncounted { Status::Impossible } else { Status::Passed },
            name: lang.pick("您的答复", "Your response"),
            text,
        });
    } else if matches!((&kept.claim, outcome), (Claim::Receipt(_), Outcome::Included)) {
        let name = lang.pick("您的答复", "Your response");
        sheet.kept.push(Finding::new(Status::Impossible, name, lang.select(words::MAYBE_REPLACED)));
    }
}

/// Describes who gave a response and what it says.
fn describe_response(list: &CheckedList, line: &LineLeaf, lang: Language) -> Vec<String> {
    let comma = lang.pick("、", ", ");
    let flats = line.units.iter().map(|unit| {
        [&unit.building, &unit.stair, &unit.room].into_iter().filter(|part| !part.is_empty())
    });
    let flats: Vec<String> =
        flats.map(|parts| parts.map(String::as_str).collect::<Vec<_>>().join("-")).collect();
    let mut parts =
        vec![format!("{} {}", shorten(&flats.join(comma)), shorten(&line.names.join(comma)))];

    for (question, options) in
        line.answers.iter().enumerate().filter(|(_, options)| !options.is_empty())
    {
        let names: Vec<String> =
            options.iter().map(|option| name_option(list, question, *option, lang)).collect();
        parts.push(format!("{}. {}", question.saturating_add(1), shorten(&names.join(comma))));
    }

    parts.extend(line.comment.as_ref().map(|comment| format!("“{}”", shorten(&comment.text))));
    parts.extend(line.is_withdrawal.then(|| lang.pick("撤回", "withdrawn").to_owned()));
    parts.extend(
        line.entered_by
            .as_ref()
            .map(|_| lang.pick("由工作人员登记", "entered by the staff").to_owned()),
    );
    parts
}
