//! The printable report on a record.

use std::cmp::Reverse;

use yepiao_election::audit::{Report, Status};
use yepiao_election::disclosure::{Level, Line};
use yepiao_election::evidence::kept::Verdict;
use yepiao_election::log::opening::Maker;
use yepiao_election::outcome::{CommitteeVerdict, Majority};
use yepiao_election::record::files::CERTIFICATE;
use yepiao_election::record::{
    AuditedRecord, Edition, RecordCheck, RecordCheckResult, RecordFormat, RecordReport, RecordStage,
};

use super::kept::Agreement;
use super::outcome::{Outcome, ShownItem, ShownResult};
use super::{Checked, disclosure, edition, human, remarks};
use crate::cli::prelude::*;
use crate::cli::text::{Chinese as _, record_check};
use crate::cli::verify::figures::{Figure, Row, describe_electorate};
use crate::cli::verify::sheet::{
    Code, FILE_CODE_ADVICE, Finding, Sheet, format_time, name_verdict, shorten,
};

/// The maximum length of an error message on the page.
const MAX_FAULT_LEN: usize = 200;

const PAPER_CAVEAT: Text = [
    "纸质选票的合计取自计票人的计票单，没有重数。",
    " Paper totals come from the tellers' sheets and were not recounted.",
];

const NOT_ELECTED: Text = ["未当选", "not elected"];

const LIMITS: [Text<[&str; 2]>; 4] = [
    [
        ["是否漏收选票", "须用业主留存的回执逐户核对。"],
        ["Missing ballots", "Only each owner's receipt shows that a ballot reached the log."],
    ],
    [
        ["手机是否如实加密", "只能由业主在投票时检查。"],
        ["Phone tampering", "Only the voter can check the encryption, while voting."],
    ],
    [
        ["纸质选票是否数对", "档案里的选择只有合计，须查封存的原票。"],
        ["The paper count", "The record only has totals. Check the sealed paper ballots."],
    ],
    [
        ["名册、程序是否无误", "须查不动产登记，以及召集、公告、送达的原始材料。"],
        [
            "Roll and procedure",
            "See the land register, and the original notices and proofs of delivery.",
        ],
    ],
];

/// Builds the report. `digest` is the hash of the whole record file.
pub(super) fn build_sheet(checked: &Checked, digest: Option<Digest>, lang: Language) -> Sheet {
    let report = &checked.record.report;
    let verdict = match checked.agreement() {
        _ if !report.is_valid() => Verdict::Invalid,
        Agreement::Confirmed | Agreement::Superseded => Verdict::Valid,
        Agreement::OtherPoll | Agreement::Newer | Agreement::Lost => Verdict::Incomplete,
        Agreement::Contradicted => Verdict::Invalid,
    };
    let headline = choose_headline(checked, verdict);
    let caveat = write_caveat(checked, verdict, lang);

    // The file is valid, but a green tick would endorse its result too.
    let (verdict, headline) = match (verdict, disclosure::find_reservation(checked)) {
        (Verdict::Valid, Some(reservation)) => (Verdict::Incomplete, reservation),
        _ => (verdict, headline),
    };

    let valid_record = report.is_valid().then_some(&checked.record);
    let result = valid_record.and_then(|_| checked.result());
    let result = result.as_ref();
    let levels = valid_record.and_then(|record| remarks::levels(record, lang));

    let select = |is_wanted: fn(&Line) -> bool| {
        valid_record.map_or_default(|_| disclosure::list_lines(checked, lang, is_wanted))
    };
    let mut notes = select(|line| line.level == Level::Note);
    notes.extend(result.map(|result| describe_majorities(result, lang)));
    notes.extend(result.and_then(|result| describe_attested(result, lang)));
    notes.extend(select(|line| line.with_figures));
    notes.extend(levels);
    if result.is_some() && report.format == RecordFormat::TwoEditions {
        notes.extend(edition::describe_secrecy(checked, lang).map(str::to_owned));
    }

    let mut printed_notes = select(|line| line.level == Level::Fact && !line.with_figures);
    printed_notes
        .extend(valid_record.and_then(|record| remarks::count_assumed_rules(record, lang)));

    let mut commands = checked.beside.list_commands();
    let later_url = checked.later_entries_url().filter(|_| checked.has_newer_checkpoint());
    commands.extend(later_url.map(|url| printable(&url, human::MAX_URL_CHARS)));

    let is_file_private = edition::is_restricted(&checked.record);
    let [[own_vote_zh, own_vote_en], _] = describe_credentials(&checked.record);
    let election = report.archives.people.election.as_ref();
    Sheet {
        lang,
        subject: election.map_or_default(|(parameters, _)| shorten(&parameters.name)),
        verdict,
        headline: lang.select(headline).to_owned(),
        caveat,
        period: valid_record.and_then(|record| describe_period(&record.report, lang)),
        warnings: select(|line| line.level == Level::Warning),
        findings: list_groups(report, lang),
        kept: human::list_given(checked, lang),
        electorate: result
            .map_or_default(|result| describe_electorate(result.extent, result.entitled, lang)),
        rows_heading: if checked.has_attested_items() {
            lang.pick("表决结果（人数已重算）", "Result, with recounted head counts")
        } else {
            lang.pick("重算的结果", "Recounted result")
        },
        rows: result.map_or_default(|result| list_rows(result, lang)),
        notes,
        printed_notes,
        terminal_hint: edition::suggest_exact(checked, lang),
        limits: [[["是否本人投票", own_vote_zh], ["Who voted", own_vote_en]]]
            .into_iter()
            .chain(LIMITS)
            .collect(),
        codes: list_codes(report, digest, lang),
        main_code: report.digests.get(CERTIFICATE).map(|digest| {
            let advice = lang.pick("开头应与纸质公告上的相同", "compare with the paper notice");
            Code::from_digest(lang.pick("结果校验码", "Result code"), *digest, advice)
        }),
        commands,
        file_name: if is_file_private { "full-record.zip" } else { "record.zip" },
        is_file_private,
    }
}

fn choose_headline(checked: &Checked, verdict: Verdict) -> Text {
    match (verdict, checked.record.report.stage) {
        (Verdict::Valid, RecordStage::Counted) if checked.has_attested_items() => {
            ["检查全部通过，人数与档案一致", "Every check passed, and the head count agrees"]
        }
        (Verdict::Valid, RecordStage::Counted) => {
            ["检查全部通过，重算结果与档案一致", "Every check passed, and the recount agrees"]
        }
        (Verdict::Valid, RecordStage::Cancelled) => {
            ["检查全部通过；表决已取消", "Every check passed; the poll was cancelled"]
        }
        (Verdict::Valid, _) => {
            ["到此为止的检查都通过，还没有结果", "Valid so far; there is no result yet"]
        }
        (Verdict::Incomplete, _) => [
            "档案本身无误，但还不能确认您留存的内容",
            "The record is valid, but does not confirm what you saved",
        ],
        (Verdict::Invalid, _) => ["核验没有通过", "Verification failed"],
    }
}

/// Names the edition, and qualifies the verdict or says what to do next.
fn write_caveat(checked: &Checked, verdict: Verdict, lang: Language) -> String {
    let report = &checked.record.report;
    let [_, caveat] = describe_credentials(&checked.record);
    let caveat = if verdict == Verdict::Valid {
        let has_paper_totals = report.stage == RecordStage::Counted && report.log.papers > 0;
        let paper = if has_paper_totals { lang.select(PAPER_CAVEAT) } else { "" };
        format!("{}{paper}", lang.select(caveat))
    } else {
        human::conclude(checked, lang)
    };

    let name = edition::name(&checked.record, lang)
        .map(|name| lang.select([format!("这是{name}。"), format!("This is the {name}.")]));
    let areas =
        edition::describe_area_check(&checked.record, lang).filter(|_| verdict == Verdict::Valid);
    let sentences = [
        name.as_deref(),
        areas,
        edition::describe_restriction(checked, lang),
        Some(caveat.as_str()),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(lang.pick("", " "))
}

/// Explains that the record cannot prove who voted. Returns one text for the list of limitations
/// and one for the verdict.
fn describe_credentials(record: &AuditedRecord) -> [Text; 2] {
    const ONLY_ADDED_UP: Text = [
        "这只说明档案里的票加对了，不证明每一票都是业主本人投的。",
        "This shows that the votes were added correctly, not that the owners themselves cast them.",
    ];

    let report = &record.report;
    if record.has_signed_ballots() {
        [
            [
                "须查参加名单和选票上的签名。",
                "Check the participation list and the signatures on the ballots.",
            ],
            ONLY_ADDED_UP,
        ]
    } else if remarks::is_paper_only(report) {
        [
            [
                "须查参加名单和信封上的签名。",
                "Check the participation list and the signatures on the envelopes.",
            ],
            ONLY_ADDED_UP,
        ]
    } else if report
        .opening
        .as_ref()
        .is_some_and(|opening| opening.credentials.made_by == Maker::Authority)
    {
        [
            [
                "拿到别人投票通知单的人可能替他投票。须查参加名单。",
                "Anyone holding an owner's slip could vote with it. Check the participation list.",
            ],
            ONLY_ADDED_UP,
        ]
    } else {
        [
            [
                "须查公布的参加名单：没投却在名单上，请马上提出。",
                "Check the participation list, and object if you are on it but did not vote.",
            ],
            [
                "这只说明档案里的票加对了，不证明每一票都是业主本人投的：管系统的人在技术上能替没有投票的业主投票，请查参加名单。",
                "This shows that the votes were added correctly, not that the owners cast them: \
                 whoever runs the service could vote for owners who did not. Check the \
                 participation list.",
            ],
        ]
    }
}

/// Summarises the checks in four groups.
fn list_groups(report: &RecordReport, lang: Language) -> Vec<Finding> {
    let online = report.log.counting;
    let paper = report.log.papers;
    let ballots = lang.select([
        format!("网上 {online} 张逐张验过，纸质 {paper} 张票数相符，没有重复计入。"),
        format!(
            "All {online} online ballots were checked, {paper} paper ballots add up, and nobody \
             is counted twice."
        ),
    ]);
    let files = lang.pick(
        "选举档案齐全，每个文件都与清单相符。",
        "The record is complete, and each file matches the manifest.",
    );
    let setup = lang.pick(
        "名册、事项、规则和钥匙保管人，都在投票前锁定。",
        "The roll, agenda, rules and trustees were locked before voting.",
    );
    let count = match report.edition {
        Edition::Full => lang.pick(
            "解密证明和签名有效；人数、面积按民法典第二百七十八条重算。",
            "Proofs and signatures are valid; people and area were recounted.",
        ),
        Edition::Public => lang.pick(
            "解密证明和签名有效；人数已重算，与面积的结论不矛盾。",
            "Proofs and signatures are valid; people were recounted, and fit the verdict \
             on area.",
        ),
    };
    let groups = [
        (RecordCheck::Container..=RecordCheck::Manifest, lang.pick("文件", "Files"), files),
        (RecordCheck::Rules..=RecordCheck::Threshold, lang.pick("约定", "Setup"), setup),
        (RecordCheck::Log..=RecordCheck::Turnout, lang.pick("选票", "Ballots"), ballots.as_str()),
        (RecordCheck::Closing..=RecordCheck::Certificate, lang.pick("计票", "Count"), count),
    ];

    let mut findings = Vec::new();
    for (checks, name, meaning) in groups {
        let results = || report.checks.iter().filter(|result| checks.contains(&result.check));
        let find = |status: Status| results().find(|result| result.status == status);
        let are_archives_wrong =
            checks.contains(&RecordCheck::Pair) && !report.archives.iter().all(Report::is_valid);
        findings.push(match find(Status::Failed).or_else(|| find(Status::Impossible)) {
            Some(result) => Finding {
                status: result.status,
                name,
                text: describe_failure(result, report.edition, lang),
            },
            None if are_archives_wrong => Finding::new(
                Status::Failed,
                name,
                lang.pick("加密选票的档案没有通过检查。", "A ballot archive is not valid."),
            ),
            None if find(Status::NotReached).is_some() => Finding::new(
                Status::NotReached,
                name,
                lang.pick("这份档案还没有走完这一步。", "The record has not reached this stage."),
            ),
            None => Finding::new(Status::Passed, name, meaning),
        });

        // In a damaged file the other checks fail too, which would wrongly suggest tampering.
        if report.is_damaged() {
            break;
        }
    }
    findings
}

fn describe_failure(result: &RecordCheckResult, edition: Edition, lang: Language) -> String {
    let fault =
        result.findings.first().map(|finding| printable(&finding.fault.say(lang), MAX_FAULT_LEN));
    let fault = fault.as_deref().unwrap_or(lang.pick("无法检查", "could not be checked"));
    format!("{}{}{fault}", record_check(result.check, edition, lang), lang.pick("：", ": "))
}

fn describe_period(report: &RecordReport, lang: Language) -> Option<String> {
    let window = report.remarks.window.filter(|_| report.stage != RecordStage::Cancelled)?;
    let from = format_time(i64::try_from(window.from).ok()?, lang);
    let until = format_time(i64::try_from(window.until).ok()?, lang);
    Some(lang.select([format!("{from} 至 {until} 投票"), format!("Voting from {from} to {until}")]))
}

/// Lists item numbers, given their positions.
fn list_numbers(positions: impl Iterator<Item = usize>, lang: Language) -> String {
    let numbers: Vec<String> =
        positions.map(|position| position.saturating_add(1).to_string()).collect();
    numbers.join(lang.pick("、", ", "))
}

fn describe_attested(result: &ShownResult<'_>, lang: Language) -> Option<String> {
    let numbers = list_numbers(result.attested.iter().copied(), lang);
    let [zh, en] = edition::ATTESTED;
    let noun = if result.attested.len() > 1 { "Items" } else { "Item" };
    (!numbers.is_empty())
        .then(|| lang.select([format!("第 {numbers} 项：{zh}"), format!("{noun} {numbers}: {en}")]))
}

fn describe_majorities(result: &ShownResult<'_>, lang: Language) -> String {
    let is_special = |item: &ShownItem<'_>| match item.outcome {
        Outcome::Election { .. } => false,
        Outcome::Proposal { majority, .. } | Outcome::Choice { majority, .. } => {
            majority == Majority::Special
        }
    };
    let special = result.items.iter().enumerate().filter(|(_, item)| is_special(item));
    let special = list_numbers(special.map(|(position, _)| position), lang);

    if special.is_empty() {
        let text = lang.pick(
            "各事项按参与表决的业主算，须过半。",
            "Percentages are based on turnout; more than half is needed.",
        );
        text.to_owned()
    } else {
        lang.select([
            format!("各事项按参与表决的业主算：第 {special} 项须达到四分之三，其余须过半。"),
            format!("Percentages are based on turnout: item {special} needs three quarters, and the rest need more than half."),
        ])
    }
}

fn list_rows(result: &ShownResult<'_>, lang: Language) -> Vec<Row> {
    let mut rows = vec![Row::for_turnout(result.took_part, result.entitled, lang)];
    for (position, item) in result.items.iter().enumerate() {
        let number = position.saturating_add(1);
        let is_annulled = result.annulled.contains(&position);
        for (index, (option, (name, votes))) in rank_options(item).into_iter().enumerate() {
            let conclusion = if is_annulled {
                lang.pick("已撤销", "annulled")
            } else {
                name_outcome(item.outcome, option, index == 0, lang)
            };

            // After a proposal's title, a bare "in favour" would read as the outcome.
            let label = if matches!(item.outcome, Outcome::Proposal { .. }) {
                lang.pick("同意票数", "votes in favour").to_owned()
            } else {
                shorten(&item.name_answer(name, lang))
            };
            let row = Row { conclusion, ..Row::new(&label, votes, Some(item.took_part)) };
            rows.push(row.in_item(number, (index == 0).then_some(item.title)));
        }
    }
    rows
}

/// Lists a proposal's votes in favour, or all candidates or offers with the winners first. Each has
/// its position on the ballot.
fn rank_options<'r>(item: &ShownItem<'r>) -> Vec<(usize, (&'r str, Figure))> {
    let (count, placed): (usize, Vec<usize>) = match item.outcome {
        Outcome::Election { elected, alternates, .. } => {
            let elected = elected.iter().map(|candidate| candidate.position);
            (item.options.len(), elected.chain(alternates.iter().copied()).collect())
        }
        Outcome::Proposal { .. } => (1, Vec::new()),
        Outcome::Choice { winner, offers, .. } => (offers, winner.into_iter().collect()),
    };

    let mut options: Vec<_> = item.options.iter().copied().enumerate().take(count).collect();
    options.sort_by_key(|(option, (_, votes))| {
        let place = placed.iter().position(|other| other == option);
        (place.unwrap_or(placed.len()), Reverse(votes.size()))
    });
    options
}

/// Says what became of an option. If nobody won, the first row has the item's outcome instead.
fn name_outcome(
    outcome: Outcome<'_>,
    option: usize,
    is_first: bool,
    lang: Language,
) -> &'static str {
    match outcome {
        // Without enough members there is no committee, so even a majority gives nobody a seat.
        Outcome::Election { verdict: CommitteeVerdict::TooFewElected, .. } => {
            lang.select(if is_first { ["未能产生", "no committee"] } else { NOT_ELECTED })
        }
        Outcome::Election { elected: [], .. } if is_first => {
            lang.pick("无人当选", "nobody is elected")
        }
        Outcome::Election { elected, alternates, ties, .. } => {
            if elected.iter().any(|candidate| candidate.position == option) {
                lang.pick("当选", "elected")
            } else if alternates.contains(&option) {
                lang.pick("候补", "alternate")
            } else if ties.iter().any(|tie| tie.candidates.contains(&option)) {
                lang.pick("得票相同", "tied")
            } else {
                lang.select(NOT_ELECTED)
            }
        }
        Outcome::Proposal { verdict, .. } | Outcome::Choice { verdict, .. } if is_first => {
            name_verdict(verdict, lang)
        }
        Outcome::Proposal { .. } | Outcome::Choice { .. } => "",
    }
}

fn list_codes(report: &RecordReport, digest: Option<Digest>, lang: Language) -> Vec<Code> {
    let codes = [
        (["文件校验码", "File"], digest, FILE_CODE_ADVICE),
        (
            ["名册校验码", "Roll"],
            report.opening.as_ref().map(|opening| opening.masked_roll),
            ["开头应与名册公示上的相同", "compare with the posted roll"],
        ),
    ];
    let to_code = |(name, digest, advice): (Text, Option<Digest>, Text)| {
        Some(Code::from_digest(lang.select(name), digest?, lang.select(advice)))
    };
    let election = report.archives.people.election.as_ref().map(|(_, fingerprint)| Code {
        name: lang.pick("选举校验码", "Fingerprint"),
        value: fingerprint.clone(),
        advice: "",
    });
    codes.into_iter().filter_map(to_code).chain(election).collect()
}
