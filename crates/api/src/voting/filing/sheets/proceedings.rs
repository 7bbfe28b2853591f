//! Reports on the meeting's proceedings: minutes, ballot boxes, proxies, notices and objections.

use yepiao_assembly::course::{LegalPeriod, PeriodDates};
use yepiao_assembly::list::table::label_unit;
use yepiao_assembly::notice::draft::spoken;
use yepiao_election::disclosure::Returned;
use yepiao_election::paper::Serials;
use yepiao_election::weight::exact_sum;
use yepiao_flows::voting::balloting::mandates::{self, Mandate, Terms};
use yepiao_flows::voting::balloting::paper;
use yepiao_flows::voting::balloting::paper::boxes::{self, BoxOpening};
use yepiao_flows::voting::convening::polls;
use yepiao_flows::voting::reports::filing::counts::{self, CountEvent};
use yepiao_flows::voting::reports::filing::remarks::list_remarks;
use yepiao_flows::voting::reports::filing::{self, figures};
use yepiao_flows::voting::reports::notices;
use yepiao_flows::voting::results::{counting, objections, paper_count, periods, ties};
use yepiao_server::prelude::*;
use yepiao_server::render::print::count_sheet::{ISSUED_NOTE, describe_method};
use yepiao_server::render::workbook::Cell;
use yepiao_server::views::MANDATE_KIND_LABELS;
use yepiao_store::voting::mandate::MandateKind;
use yepiao_store::voting::poll_step::StepAction;

use crate::list::{ListRow as _, label_cell};
use crate::voting::filing::sheets::cover::format_decrypting_trustees;
use crate::voting::filing::sheets::result::format_total;
use crate::voting::filing::sheets::{Report, SheetContext};

const DISPLAY_PERIODS: [LegalPeriod; 4] =
    [LegalPeriod::Roll, LegalPeriod::Candidates, LegalPeriod::Notice, LegalPeriod::ResultComment];

/// Describes the public display periods. They cannot be read from the poll's steps alone, because a
/// period starts later if its notice was posted late.
fn list_display_periods(source: &SheetContext<'_>) -> Vec<String> {
    let describe = |PeriodDates { period, began, ends }| {
        let (_, end) = ends
            .ok()
            .filter(|_| DISPLAY_PERIODS.contains(&period) && !source.poll.lacks_photos(period))?;
        Some(format!(
            "{}：{}至{}。",
            period.names()[0],
            source.format_date(Timestamp::from_millis(began)),
            source.format_date(Timestamp::from_millis(end).just_before())
        ))
    };

    let periods: String = source.poll.timetable().into_iter().filter_map(describe).collect();
    Vec::from_iter((!periods.is_empty()).then(|| format!("按规则应有的{periods}")))
}

/// Says when a running period is due to end. Minutes are often signed on the day of the result and
/// filed after its display, so this must still be true by then.
fn describe_due_end(source: &SheetContext<'_>, period: LegalPeriod) -> Cell {
    let dates = source.poll.timetable().into_iter().find(|dates| dates.period == period);
    let end = dates.and_then(|dates| dates.ends.ok()).filter(|_| !source.poll.lacks_photos(period));

    Cell::Text(end.map_or_else(
        || "从公告贴好时算起，按规则期满为止".to_owned(),
        |(_, end)| format!("按规则到 {}", source.format_time(Timestamp::from_millis(end))),
    ))
}

/// Adds a table of when each period really began and ended.
fn add_actual_periods(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
    report: &mut Report,
) -> Result<(), Error> {
    let nomination = periods::find_nomination(ctx, source.poll)?;
    let mut rows = Vec::new();
    for actual in periods::list(ctx, source.poll)? {
        let end = actual.ended.map_or_else(|| describe_due_end(source, actual.period), Cell::Time);
        rows.push(vec![Cell::Label(actual.period.names()), Cell::Time(actual.began), end]);

        if actual.period == LegalPeriod::Roll
            && let Some(period) = &nomination
        {
            rows.push(vec![
                Cell::text("接受报名"),
                Cell::Time(period.began),
                Cell::Time(period.ended),
            ]);
        }
    }
    report.add_table(&["期间", "开始", "结束"], rows);

    let mut notes = list_display_periods(source);
    notes.extend(nomination.and_then(|period| period.announced).map(|window| {
        format!("公告写明的报名时间：{}至{}。", spoken(window.from), spoken(window.until))
    }));
    report.add_notes(notes);
    Ok(())
}

/// Builds the minutes and decisions (会议记录和决定).
pub(super) fn build_minutes_report(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<Report, Error> {
    let mut report = Report::new("会议记录和决定");
    let poll = source.poll;
    let figures = figures::read(ctx, poll)?;
    let minutes = filing::read_minutes(ctx, poll)?;
    for (label, text) in
        [("主持人", &minutes.host), ("记录人", &minutes.recorder), ("列席", &minutes.guests)]
    {
        report.add_text(format!(
            "{label}：{}",
            if text.is_empty() { "＿＿＿＿＿＿＿＿" } else { text }
        ));
    }

    report.add_heading("一、经过");
    if let Some((meeting, ends)) = poll.announcement().zip(poll.ends_at()) {
        let late_start = poll.begins_at().filter(|at| *at != meeting.opens);
        let actual =
            late_start.map_or_default(|at| format!("，实际于 {} 开始", source.format_time(at)));
        let [opens, ends] = [meeting.opens, ends].map(|at| source.format_time(at));
        report
            .add_text(format!(
                "会议公告写明 {opens} 开始投票{actual}；投票到 {ends} 为止。公示期从公告贴好时算起；没有张贴记录的，写的是网上公布的时间。"
            ));
    }

    add_actual_periods(ctx, source, &mut report)?;

    let steps = polls::list_steps(ctx, poll, -1, i64::MAX)?;
    let has_reasons =
        steps.iter().any(|step| step.reason.is_some() || step.override_reason.is_some());
    let columns: &'static [&'static str] = if has_reasons {
        &["办理时间", "步骤", "公布的理由"]
    } else {
        &["办理时间", "步骤"]
    };
    let rows = steps.into_iter().map(|step| {
        // Show when voting really began and ended, even if the service was down and recorded the
        // step later.
        let scheduled_at = match step.action {
            StepAction::Open if poll.is_paper_only() => poll.begins_at(),
            StepAction::Close => poll.ends_at(),
            _ => None,
        };
        let at = scheduled_at.unwrap_or(step.at);
        let label = match step.action {
            StepAction::OpenNomination => Cell::text("开始审查报名"),
            StepAction::Extend => Cell::text("延长投票"),
            StepAction::ExcuseNotice => Cell::text("决定照常开始投票"),
            _ => Cell::Label(step.state.names()),
        };
        let reasons: Vec<String> = step.reason.into_iter().chain(step.override_reason).collect();
        [Cell::Time(at), label, Cell::Text(reasons.join("\n"))]
            .into_iter()
            .take(columns.len())
            .collect::<Vec<_>>()
    });
    report.add_table(columns, rows.collect());

    let scope = if figures.disclosure.is_partial { "（只计纸质选票）" } else { "" };
    report.add_heading(format!("二、参加情况{scope}"));
    let turnout = figures.participation;
    let channels = [
        ("网上自己投票", turnout.electronic),
        ("网上经帮扶投票", turnout.assisted),
        ("纸质选票", turnout.paper),
    ];
    let used_channels = channels.into_iter().filter(|(_, total)| total.people > 0);
    let channels_text: String = used_channels
        .map(|(name, total)| format!("\n其中{name} {}。", format_total(total)))
        .collect();
    report.add_text(format!(
        "{} {}；参加 {}。{channels_text}",
        source.entitled_label(),
        format_total(turnout.entitled),
        format_total(turnout.took_part)
    ));

    let mandates = mandates::list(ctx, source.access, poll, "", i64::MAX)?;
    let count_used = |kind: MandateKind| {
        let used = mandates.iter().filter(|mandate| mandate.row.used_at.is_some());
        used.filter(|mandate| mandate.row.kind == kind).count()
    };
    let [proxy, guardian, help] =
        [MandateKind::Proxy, MandateKind::Guardian, MandateKind::Help].map(count_used);
    if [proxy, guardian, help] != [0; 3] {
        report.add_text(format!(
            "委托代投 {proxy} 户，监护人代投 {guardian} 户，上门帮扶 {help} 户。"
        ));
    }

    report.add_heading("三、计票");
    let trustees = format_decrypting_trustees(ctx, source)?;
    if poll.omits_platform_votes() {
        report.add_text("本次只清点了纸质选票。网上的票在政府平台上，不在本记录的数字里。");
    } else if !trustees.is_empty() && !poll.is_paper_only() {
        let secrecy = if exact_sum([turnout.electronic.people, turnout.assisted.people]) == 1 {
            "网上只有 1 人投票，合计就是这一张票"
        } else {
            "没有单独解开选票"
        };
        report.add_text(format!(
            "网上的票加密保存。截止后，钥匙保管人{trustees}用各自保管的钥匙解开合计；{secrecy}。"
        ));
    }
    add_paper_count(ctx, source, &mut report)?;

    report.add_heading(if figures.disclosure.is_partial {
        "四、部分结果（只计纸质选票）"
    } else {
        "四、表决结果和决定"
    });
    for (number, item) in (1_u32..).zip(&figures.items) {
        report.add_text(format!("{number}. {}\n{}", item.title, item.sort_sentences().to_text()));
    }
    if let Some((_, sentence)) = ties::read_tie_break(ctx, &poll.row.id)? {
        report.add_text(sentence);
    }
    for line in figures.disclosure.figures.iter().chain(&list_remarks(&figures.disclosure)) {
        report.add_text(line);
    }
    for line in &figures.disclosure.second_tally {
        report.add_text(line);
    }

    report.add_heading("五、异议和其他");
    let total = objections::page(ctx, poll, None, 0, i64::MAX)?.len();
    let unanswered = polls::count_open_objections(ctx, poll)?;
    let later = if poll.phase() < Phase::Final {
        "此后的异议和答复，见备案材料里的《异议和答复》。"
    } else {
        ""
    };
    report.add_text(format!(
        "到 {}，收到异议 {total} 条，未答复 {unanswered} 条。{later}\n{}",
        source.format_time(ctx.now),
        minutes.remarks
    ));
    Ok(report.with_signatures(&["主持人", "记录人"]))
}

/// Adds the box openings, the totals of issued and returned paper ballots, and the tellers' names.
fn add_paper_count(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
    report: &mut Report,
) -> Result<(), Error> {
    let openings = boxes::list(ctx, source.poll)?;
    let state = paper_count::state(ctx, source.poll)?;
    if openings.is_empty() {
        if state.serials.issued == 0 {
            report.add_text("本次没有发出纸质选票，不用开箱。");
            return Ok(());
        }
        report.add_text(if state.serials.returned == 0 {
            "没有收回纸质选票。"
        } else {
            "没有开箱记录。"
        });
    }

    for opening in openings {
        let BoxOpening { opened_at, place, boxes, witnesses, seals_intact, remark } =
            opening.content;
        let [opened, recorded] = [opened_at, opening.recorded_at].map(|at| source.format_time(at));
        let witnesses = witnesses.join("、");
        let seals = if seals_intact { "完好" } else { "有破损" };
        let recorder = opening.author;
        report
            .add_text(format!(
                "{opened}，在{place}开箱。票箱：{boxes}。封条{seals}。{remark}\n见证人：{witnesses}。登记：{recorder}，{recorded}。"
            ));
    }

    let edition = counting::public_edition(ctx, source.poll)?;
    let words @ Returned { noun, measure, .. } = source.poll.ballot().returned();
    for balance in paper::balance::list(ctx, source.poll)? {
        let Some(statement) = balance.ballot_box.latest() else { continue };
        let name = &statement.seal.name;
        let envelopes = statement.seal.envelopes;
        let tellers = &statement.tellers;
        let valid = balance.valid;
        let time = source.format_time(statement.seal.sealed_at);
        let status_text =
            if tellers.len() > 1 { "确认" } else { "登记，没有第二人确认" };
        let tellers = tellers.join("、");
        let counted_text = if valid == envelopes {
            format!("计入 {valid} {measure}")
        } else {
            format!(
                "其中 {valid} {measure}是从箱里取出时登记的，有效；这个数不含作废的、重复的和截止以前登记过的，登记过的都算在下面的合计里"
            )
        };
        report.add_text(format!(
            "票箱“{name}”于{time}封箱，内有{noun} {envelopes} {measure}，{counted_text}。{tellers}{status_text}。"
        ));

        if let Some(acceptance) = paper::find_box_acceptance(source.poll, &balance.ballot_box)? {
            let [sentence, _] = acceptance.describe(words, edition);
            report.add_text(sentence);
        }
        for incident in paper::list_box_incidents(source.poll, &balance.ballot_box) {
            let [sentence, _] = incident.describe(words);
            report.add_text(sentence);
        }
    }

    let Serials { printed, issued, unused, returned, outstanding, valid, void, duplicate } =
        state.serials;
    // Keep the note in the same paragraph so that it is never stranded at the top of a page.
    let note = if outstanding > 0 { format!("\n{ISSUED_NOTE}") } else { String::new() };
    report.add_text(format!(
        "纸质选票印制 {printed} = 发出 {issued} + 未用 {unused}\n发出 {issued} = 收回 {returned} + 未收回 {outstanding}\n\
         收回 {returned} = 有效 {valid} + 作废 {void} + 重复 {duplicate}{note}"
    ));

    if !state.set_aside.is_empty() {
        let unopened = if source.poll.has_signed_ballots() { "" } else { "不拆封，" };
        report.add_text(format!(
            "已经由补发的票取代的{noun}，{unopened}算在作废里：{}。",
            state.set_aside.join("、")
        ));
    }

    for (at, event) in counts::list_events(ctx, source.poll)? {
        report.add_text(format!("{}，{}", source.format_time(at), describe_count_event(event)));
    }
    if state.is_recount {
        report.add_text("重新计票还没有完成，票数仍是原来的。");
    } else if state.tellers.len() == 2 && source.poll.find_required_tellers().is_some() {
        report.add_text("如果还有别的业主参加计票，见计票单上的签字。");
    }
    Ok(())
}

fn describe_count_event(event: CountEvent) -> String {
    match event {
        CountEvent::Restarted(restart) => {
            format!("{}在封存计票单以前退回了录入的合计。原因：{}", restart.by, restart.reason)
        }
        CountEvent::Counted { tellers, round, method } => {
            format!("{}计票，第 {round} 轮一致。{}", tellers.join("、"), describe_method(method))
        }
        CountEvent::RecountOrdered { by, reason, witnesses } => format!(
            "{}决定重新计票。查看封条的见证人：{}。理由：{reason}",
            by.join("、"),
            witnesses.join("、")
        ),
        CountEvent::Recounted { tellers, method } => {
            format!("{}重新计票，票数以这一次为准。{}", tellers.join("、"), describe_method(method))
        }
    }
}

/// Builds the report on the opening of the ballot boxes (开箱记录).
pub(super) fn build_boxes_report(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<Report, Error> {
    let mut report = Report::new("开箱记录和选票平衡表");
    add_paper_count(ctx, source, &mut report)?;
    Ok(report.with_signatures(&["计票人", "见证人", "见证人"]))
}

/// Builds the register of proxies and assisted votes, with full names.
pub(super) fn build_mandates_report(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<Report, Error> {
    let mut report = Report::new("委托与帮扶登记表");
    // Do not show whether an authorisation was used. Proxies vote on paper, so this would reveal
    // the voting channel, which the participant list (明细表) hides.
    report.add_text("本表只写是否撤回，不写是否已投。本表和委托书只交备案机关，不要公示。");

    let to_row = |(number, mandate): (i64, Mandate)| {
        let scope_cell = match &mandate.terms {
            Terms::Proxy { items, instructed, until, .. } => {
                let items: Vec<String> =
                    items.iter().map(|item| item.saturating_add(1).to_string()).collect();
                let scope = if *instructed { "按业主的意见" } else { "由代理人决定" };
                Cell::Text(format!(
                    "第 {} 项，{scope}\n到 {}",
                    items.join("、"),
                    source.format_time(*until)
                ))
            }
            Terms::Guardian { .. } | Terms::Help { .. } => Cell::Empty,
        };
        let state =
            if mandate.row.withdrawn_at.is_none() { Cell::Empty } else { mandate.state_cell() };
        let [owner, names] = [
            format!("{} {}", label_unit(&mandate.unit), mandate.owner),
            mandate.terms.names().join("、"),
        ]
        .map(Cell::Text);
        vec![
            Cell::Number(number),
            owner,
            label_cell(MANDATE_KIND_LABELS, mandate.row.kind.as_str()),
            names,
            scope_cell,
            state,
        ]
    };

    let rows = (1..)
        .zip(mandates::list(ctx, source.access, source.poll, "", i64::MAX)?)
        .map(to_row)
        .collect();
    report.add_table(&["序号", "业主", "类别", "代理人或见证人", "事项、权限、期限", "情况"], rows);
    Ok(report)
}

/// Builds the report on where and when notices were posted (公告张贴记录).
pub(super) fn build_postings_report(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<Report, Error> {
    const STATE_LABELS: &[(&str, Text)] = &[
        ("hangs", ["张贴着", "On display"]),
        ("gone", ["不见了", "Gone"]),
        ("taken_down", ["撤下", "Taken down"]),
    ];

    let mut report = Report::new("公告张贴记录");
    for (number, notice) in
        (1_u32..).zip(notices::public_page(ctx, &source.poll.row.id, "", i64::MAX)?)
    {
        report.add_heading(format!("{number:02} {}", notice.text.kind.names()[0]));
        let rows = (1..).zip(notices::list_postings(ctx, &notice, "", i64::MAX)?);
        let rows = rows.map(|(photo, posting)| {
            vec![
                Cell::Number(photo),
                Cell::Text(posting.place),
                Cell::Time(posting.at),
                label_cell(STATE_LABELS, posting.seen.word()),
            ]
        });
        report.add_table(&["照片", "地点", "时间", "情况"], rows.collect());

        for dropped in notice.dropped_places() {
            report.add_text(format!(
                "定稿后去掉的张贴地点：{}。原因：{}",
                dropped.place, dropped.reason
            ));
        }
    }
    Ok(report)
}

/// Builds the report of objections and their public answers.
pub(super) fn build_objections_report(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<Report, Error> {
    const DECISION_LABELS: &[(&str, Text)] = &[
        ("upheld", ["成立", "Upheld"]),
        ("partly", ["部分成立", "Partly upheld"]),
        ("rejected", ["不成立", "Rejected"]),
    ];

    let mut report = Report::new("异议和答复");
    let rows =
        objections::page(ctx, source.poll, None, 0, i64::MAX)?.into_iter().map(|objection| {
            let undecided =
                if objection.withdrawn_at().is_some() { "提出人已撤回" } else { "未答复" };
            let decision = objection.decision.map_or_else(
                || Cell::text(undecided),
                |decision| label_cell(DECISION_LABELS, decision.as_str()),
            );
            let [summary, answer] = [objection.summary, objection.answer]
                .map(|text| Cell::from_option(text, Cell::Text));
            let answered_at = objection.answered_at.filter(|_| objection.decision.is_some());
            vec![
                Cell::Number(objection.number),
                Cell::Time(objection.at),
                summary,
                decision,
                answer,
                Cell::from_option(answered_at, Cell::Time),
            ]
        });

    report.add_table(&["编号", "提出时间", "内容", "结论", "答复", "答复时间"], rows.collect());
    Ok(report)
}
