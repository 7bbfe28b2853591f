//! The result sheets: the summary (汇总表), the participant list (明细表) and the list of elected
//! candidates.

use yepiao_assembly::ballot_kind::WHO_SEES_EXACT_AREAS;
use yepiao_assembly::convener::Convener;
use yepiao_assembly::list::table::label_unit;
use yepiao_assembly::nomination::{Sex, shown_building};
use yepiao_assembly::term::Office;
use yepiao_election::outcome::Subject;
use yepiao_election::package::AgendaItem;
use yepiao_election::record::Edition;
use yepiao_election::weight::{SquareMetres, Weight};
use yepiao_flows::governance::terms::{self, ElectedPerson};
use yepiao_flows::voting::convening::polls::signed_result::{
    ItemKind, ItemTotals, OptionVotes, Total, Verdict,
};
use yepiao_flows::voting::reports::filing::figures::{self, CertifiedTotals, VoterTableRow};
use yepiao_flows::voting::reports::filing::remarks::list_remarks;
use yepiao_flows::voting::reports::notices::{self, ResultFigures};
use yepiao_flows::voting::results::ties::{TieResult, read_tie_break};
use yepiao_flows::voting::results::{counting, disclosure};
use yepiao_server::prelude::*;
use yepiao_server::render::print::poster::{format_percentage, offer_label, verdict_label};
use yepiao_server::render::workbook::Cell;

use crate::list::label_cell;
use crate::voting::filing::sheets::{Report, SheetContext};

const ANSWER_LABELS: &[(&str, Text)] = &[
    ("favour", ["同意", "For"]),
    ("against", ["反对", "Against"]),
    ("abstain", ["弃权", "Abstention"]),
];
/// The spreadsheet's columns. The printed version shows the item as a heading instead of a column.
const SUMMARY_COLUMNS: [&str; 6] = ["事项", "项目", "人数", "人数占比", "面积㎡", "面积占比"];
/// More lines are attached, or they would push the signatures off the summary's first page.
const MAX_SIGNED_PAGE_REMARKS: usize = 4;

/// Warns that the totals may reveal choices. Every report that mentions ballot secrecy must say so.
pub(super) const fn describe_secrecy(edition: Edition) -> &'static str {
    match edition {
        Edition::Public => WHO_SEES_EXACT_AREAS,
        Edition::Full => {
            "按面积公布的合计可能推算出个别住户的选择；选同一项的人少，或用同一种方式（纸质或手机）投票的人少时，尤其如此。"
        }
    }
}

/// Formats a total, for example `520 人、46000.00 ㎡`, or `520 人` if its area is withheld.
pub(super) fn format_total(total: impl Into<Total>) -> String {
    let Total { people, area, .. } = total.into();
    area.map_or_else(
        || format!("{people} 人"),
        |area| format!("{people} 人、{} ㎡", SquareMetres(area)),
    )
}

fn percentage_cell(part: u64, whole: u64) -> Cell {
    Cell::from_option(format_percentage(part, whole), Cell::Text)
}

/// Describes the outcome of an item in a few words, with the names of the elected candidates.
fn format_verdict(item: &ItemTotals) -> String {
    let outcome = &item.readings.by_rule;
    let verdict = verdict_label(item);
    let list_names = |positions: &[usize]| -> Vec<&str> {
        let options = positions.iter().filter_map(|position| item.options.get(*position));
        options.map(|option| option.name.as_str()).collect()
    };

    if let Some(offer) = outcome.winner.and_then(|winner| item.options.get(winner)) {
        return format!("{verdict}：{}", offer.name);
    }
    if !outcome.run_off.is_empty() {
        let names = list_names(&outcome.run_off);
        return format!("{verdict}。可进入第二轮：{}", names.join("、"));
    }

    let names = list_names(&outcome.elected);
    let label =
        if outcome.verdict == Verdict::TooFewElected { "过半，不就任" } else { "当选" };
    if names.is_empty() {
        verdict.to_owned()
    } else {
        format!("{verdict}。{label}：{}", names.join("、"))
    }
}

/// Names an answer. A candidate or an offer is labelled with its outcome.
fn label_answer(result: &ResultFigures, item: &ItemTotals, position: usize, name: &str) -> Cell {
    match item.kind {
        ItemKind::Matter => label_cell(ANSWER_LABELS, name),
        ItemKind::Choice => Cell::Text(format!("{name}{}", offer_label(item, position))),
        ItemKind::Committee => {
            Cell::Text(format!("{name}（{}）", result.label_candidate(item, position)))
        }
    }
}

/// Returns the answers in the published order. The spreadsheet uses this order.
fn list_answers<'i>(result: &ResultFigures, item: &'i ItemTotals) -> Vec<(Cell, &'i OptionVotes)> {
    let answers = item.options.iter().enumerate();
    answers.map(|(i, answer)| (label_answer(result, item, i, &answer.name), answer)).collect()
}

/// Returns the answers in print order, in which candidates are sorted by rank.
fn rank_answers<'i>(result: &ResultFigures, item: &'i ItemTotals) -> Vec<(Cell, &'i OptionVotes)> {
    if item.kind != ItemKind::Committee {
        return list_answers(result, item);
    }

    let answers = item.rank_candidates().into_iter();
    answers.map(|(i, answer)| (label_answer(result, item, i, &answer.name), answer)).collect()
}

/// Builds an item's table rows. Paper and online votes are added up, because a small subtotal could
/// reveal choices.
fn build_item_rows(
    item: &ItemTotals,
    answers: Vec<(Cell, &OptionVotes)>,
    label: &str,
    entitled: Weight,
) -> Vec<Vec<Cell>> {
    let build_row = |name: Cell, votes: Total, whole: Total| {
        let areas = votes.area.zip(whole.area);
        vec![
            name,
            Cell::Number(votes.people.cast_signed()),
            percentage_cell(votes.people, whole.people),
            Cell::from_option(votes.area, Cell::Area),
            areas.map_or(Cell::Empty, |(part, whole)| percentage_cell(part, whole)),
        ]
    };

    let [entitled, nobody] = [entitled, Weight::ZERO].map(Total::from);
    let took_part = item.readings.by_rule.took_part;
    let mut rows = vec![
        build_row(Cell::text(label), entitled, nobody),
        build_row(Cell::text("参与表决"), took_part, entitled),
    ];
    rows.extend(
        answers.into_iter().map(|(name, answer)| build_row(name, answer.votes.both, took_part)),
    );
    rows.push(build_row(Cell::text("空白票"), item.turnout.both.blank, nobody));
    rows.push(build_row(Cell::text("无效票"), item.turnout.both.invalid, nobody));
    rows
}

/// Adds the warnings and notes if they fit, and returns the lines that are left for the appendix.
fn add_remarks(report: &mut Report, result: &ResultFigures) -> Vec<String> {
    let disclosure = &result.figures.disclosure;
    let remarks = list_remarks(disclosure);
    if remarks.len() <= MAX_SIGNED_PAGE_REMARKS {
        if let Some(warning) = &result.headline_warning {
            report.add_text(format!("注意：{warning}。"));
        }
        report.add_notes(remarks);
        return disclosure.details.clone();
    }

    report.add_text(result.headline_warning.as_ref().map_or_else(
        || "其他情况见后附的“情况说明”。".to_owned(),
        |warning| format!("注意：以上结论须连同后附的“情况说明”一起看（{warning}）。"),
    ));
    [disclosure.warnings.as_slice(), &disclosure.notes, &disclosure.details].concat()
}

/// Builds the summary of the results (汇总表), which is the only filed sheet with exact areas.
pub(super) fn build_summary_report(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<Report, Error> {
    let mut report = Report::new("表决结果汇总表");
    let result = notices::read_exact_result(ctx, source.access, source.poll)?;
    if counting::public_edition(ctx, source.poll)? == Edition::Public {
        report.restrict();
    }

    let figures = &result.figures;
    let [_, columns @ ..] = &SUMMARY_COLUMNS;
    let mut all_rows = Vec::new();
    let mut tables = Vec::new();
    let mut explanations = Vec::new();
    let mut appendix = Vec::new();
    let label = source.entitled_label();
    let entitled = figures.participation.entitled;

    let verdicts = (1_u32..)
        .zip(&figures.items)
        .map(|(number, item)| format!("{number}. {}：{}", item.title, format_verdict(item)));
    let is_partial = figures.disclosure.is_partial;
    report.add_heading(if is_partial { "部分结果（只计纸质选票）" } else { "结论" });
    report.add_text(verdicts.collect::<Vec<_>>().join("\n"));

    let attached_lines = add_remarks(&mut report, &result);

    for (number, item) in (1_u32..).zip(&figures.items) {
        let rows = build_item_rows(item, list_answers(&result, item), label, entitled);
        let sentences = item.sort_sentences();
        all_rows
            .extend(rows.iter().map(|row| [&[Cell::text(&item.title)], row.as_slice()].concat()));
        let ranked_rows = build_item_rows(item, rank_answers(&result, item), label, entitled);
        tables.push((format!("{number}. {}", item.title), (columns.as_slice(), ranked_rows)));
        explanations.push(format!("{number}. {}\n{}", item.title, sentences.to_text()));
        if !sentences.comparison.is_empty() {
            appendix.push(format!("{number}. {}\n{}", item.title, sentences.comparison.join("\n")));
        }
    }

    report.add_two_columns(tables);
    if let Some((_, sentence)) = read_tie_break(ctx, &source.poll.row.id)? {
        report.add_text(sentence);
    }

    let facts = figures.disclosure.figures.concat();
    let channels = if is_partial {
        "各项数字只有纸质选票，不含政府平台上的票。"
    } else if source.poll.is_paper_only() {
        ""
    } else {
        "各项数字是网上的票和纸质选票的合计。"
    };
    report.add_notes(vec![format!(
        "{facts}{channels}参与表决的占比，按{}计算；各选项的占比，按参与表决的计算。\
         百分数舍去两位小数以后的部分；刚达到三分之二的写 66.67%，刚过半数的写 50.01%。\n取自结果证书，结果校验码：{}",
        source.entitled_label(),
        figures.certificate
    )]);
    report.set_spreadsheet(&SUMMARY_COLUMNS, all_rows);

    // The page that gets signed contains the outcomes and all figures. The explanations start on
    // the next page.
    let mut report = report.with_signatures(&["计票人", "监票人"]);
    report.add_page_break();
    if !attached_lines.is_empty() {
        report.add_heading("附：情况说明");
        report.add_notes(attached_lines);
    }
    report.add_heading("附：逐项说明");
    report.add_notes(explanations);
    if !appendix.is_empty() {
        report.add_heading("附：另一种算法，只作对照，不是结果");
        report.add_notes(appendix);
    }
    if !figures.disclosure.second_tally.is_empty() {
        report.add_heading("附：另行统计");
        report.add_notes(figures.disclosure.second_tally.clone());
    }
    Ok(report)
}

/// Builds the participant list (明细表). It omits who voted on paper or online, so subtotals cannot
/// be linked to homes.
pub(super) fn build_participants_report(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<Report, Error> {
    const COLUMNS: &[&str] = &["序号", "房号", "业主", "面积㎡", "是否参加"];
    let mut report = Report::new("表决明细表");
    let CertifiedTotals { edition, participation: turnout, .. } = figures::read(ctx, source.poll)?;
    let choices = if source.poll.has_signed_ballots() {
        "本次是记名投票，各户的选择见选票原件。"
    } else {
        describe_secrecy(edition)
    };
    report.add_text(format!(
        "本表不列各户的选择和投票方式。名册认定为同一位业主的几套房，合为一行。\n{choices}"
    ));
    if source.poll.omits_platform_votes() {
        report.add_text("本表只按纸质选票登记。写着“未参加”的业主，可能在政府平台上投了票。");
    }
    report.add_text(format!(
        "{} {}；参加 {}。",
        source.entitled_label(),
        format_total(turnout.entitled),
        format_total(turnout.took_part)
    ));

    let to_row = |VoterTableRow { number, unit, name, area, took_part }| {
        let took_part = Cell::text(if took_part { "已参加" } else { "未参加" });
        vec![
            Cell::Number(number),
            Cell::Text(label_unit(&unit)),
            Cell::Text(name),
            Cell::Area(area),
            took_part,
        ]
    };
    let rows: Vec<_> =
        figures::list_voters(ctx, source.poll, &turnout)?.into_iter().map(to_row).collect();
    report.add_table(COLUMNS, rows.clone());
    report.set_spreadsheet(COLUMNS, rows);
    Ok(report.with_signatures(&["制表人"]))
}

/// Builds a sheet with the rules that the owners adopted on `subject`, under the community's name.
/// `None` if there are none.
pub(super) fn build_adopted_rules(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
    subject: Subject,
) -> Result<Option<Report>, Error> {
    let figures = figures::read(ctx, source.poll)?;
    let mut report = None;
    for (item, result) in source.poll.items.iter().zip(&figures.items) {
        if let AgendaItem::Matter(matter) = item
            && matter.subject == subject
            && result.readings.by_rule.verdict == Verdict::Carried
            && !matter.text.is_empty()
        {
            let report = report.get_or_insert_with(|| Report::new(rules_title(subject)));
            let day = source
                .poll
                .ends_at()
                .map_or_default(|ends_at| source.format_date(ends_at.just_before()));
            let outcome = if figures.disclosure.is_partial {
                "只按纸质选票计算是通过"
            } else {
                "业主大会表决通过"
            };
            report.add_notes(vec![format!(
                "{outcome}，投票于{day}截止。下面的正文与交付表决的一致。\n{}",
                result.sort_sentences().to_text()
            )]);
            report.add_notes(figures.disclosure.warnings.clone());

            let draft_title = format!("{}（草案）\n", rules_title(subject));
            report.add_heading(format!("{}{}", source.community, rules_title(subject)));
            let text =
                matter.text.strip_prefix(draft_title.as_str()).unwrap_or(matter.text.as_str());
            // Add each line as its own paragraph. After a paragraph that spans pages, Chromium
            // splits the seal across the page break instead of moving lines to the next page.
            for line in text.lines().filter(|line| !line.trim().is_empty()) {
                report.add_text(line);
            }
        }
    }

    // A vote can adopt rules without electing a committee, so there may be no committee director to
    // sign.
    let poll = source.poll;
    let has_director =
        poll.has_elected_members() || poll.origin.convener == Convener::OwnersCommittee;
    let signers: &[&str] =
        if has_director { &["业主委员会主任"] } else { &["召集单位负责人"] };
    Ok(report.map(|report| report.with_signatures(signers)))
}

/// Like `build_adopted_rules`, but falls back to a sheet that says what to submit instead.
pub(super) fn build_rules_report(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
    subject: Subject,
) -> Result<Report, Error> {
    Ok(build_adopted_rules(ctx, source, subject)?.unwrap_or_else(|| {
        let mut report = Report::new(rules_title(subject));
        report.add_text("本次会议没有通过这份文件的全文。受理单位要的话，请交现行有效的文本。");
        report
    }))
}

const fn rules_title(subject: Subject) -> &'static str {
    if matches!(subject, Subject::RulesOfProcedure) {
        "业主大会议事规则"
    } else {
        "管理规约"
    }
}

/// Builds the list of elected members and alternates, with their offices, flats and phone numbers.
pub(super) fn build_members_report(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<Report, Error> {
    let mut report = Report::new("当选名单");
    let figures = figures::read(ctx, source.poll)?;
    let Some((election, item)) = source
        .poll
        .election()
        .zip(figures.items.iter().find(|item| item.kind == ItemKind::Committee))
    else {
        report.add_text("本次会议没有选举。");
        return Ok(report);
    };

    let (ties, lot_sentence) = read_tie_break(ctx, &source.poll.row.id)?.unwrap_or_default();
    let chosen_by_lot = |select: fn(&TieResult) -> &Vec<String>| -> Vec<usize> {
        ties.iter()
            .flat_map(select)
            .filter_map(|name| item.options.iter().position(|answer| answer.name == *name))
            .collect()
    };
    let outcome = &item.readings.by_rule;
    let seat_groups = [
        ("委员", &outcome.elected),
        ("委员（抽签）", &chosen_by_lot(|tie| &tie.seats)),
        ("候补委员", &outcome.alternates),
        ("候补委员（抽签）", &chosen_by_lot(|tie| &tie.alternates)),
    ];

    let mut rows = Vec::new();
    for (seat, positions) in seat_groups {
        let people = terms::load_elected_people(ctx, source.poll, positions)?;
        for (position, ElectedPerson { office, unit, sex, phone }) in positions.iter().zip(people) {
            let Some((person, answer)) =
                election.candidates.get(*position).zip(item.options.get(*position))
            else {
                continue;
            };

            let [status, occupation] = [&person.political_status, &person.occupation]
                .map(|text| text.as_deref().unwrap_or_default());
            let building = shown_building(person, &person.name).unwrap_or_default();
            let flat = unit.map_or_else(|| building.to_owned(), |unit| label_unit(&unit));
            let texts =
                [seat, &person.name, &flat, &person.age_band, status, occupation].map(Cell::text);
            let sex = sex.map_or("", |sex| if sex == Sex::Male { "男" } else { "女" });
            let details = [
                office.map_or("", Office::title),
                sex,
                phone.as_deref().map_or("", String::as_str),
            ]
            .map(Cell::text);
            let Total { people, area, .. } = answer.votes.both;
            // Everybody on this list has both majorities.
            let votes = [
                Cell::Number(people.cast_signed()),
                area.map_or_else(|| Cell::text("过半数"), Cell::Area),
            ];
            rows.push(texts.into_iter().chain(votes).chain(details).collect());
        }
    }

    if figures.disclosure.is_partial {
        report.add_heading("部分结果（只计纸质选票）");
    }
    let sentences = item.sort_sentences();
    report.add_text([sentences.turnout, sentences.outcome, lot_sentence].join("\n"));
    let headings = &[
        "当选",
        "姓名",
        "房号",
        "年龄段",
        "政治面貌",
        "职业",
        "得票人数",
        "得票面积㎡",
        "分工",
        "性别",
        "联系电话",
    ];
    report.add_table(headings, rows);
    if figures.edition == Edition::Public {
        report.add_notes(vec![disclosure::explain_withheld_areas(source.poll)]);
    }
    report.add_notes(list_remarks(&figures.disclosure));
    if !ties.is_empty() {
        report.add_text(
            "抽签决定的另列在后。名次和递补次序仍按得票，抽签只定得票相同的人之间的先后。",
        );
    }
    report.add_notes(vec![
        "分工在“业委会”里登记以后自动填入；空着的格请手填。本表有个人信息，只交受理单位，不要张贴。".to_owned(),
    ]);
    Ok(report.with_signatures(&["业主委员会主任"]))
}
