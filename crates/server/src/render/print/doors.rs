//! The register of deliveries (送达登记表), the lists for door-to-door visits (上门名单) and the
//! list at a ballot box (票箱打勾名单), each as one HTML file for printing. Table headers repeat on
//! each page. All use portrait format, because Safari before 18.2 ignores the CSS page size.

use std::collections::HashSet;

use maud::{Html, html};
use yepiao_assembly::ballot_kind::BallotKind;
use yepiao_assembly::list::table::label_unit;
use yepiao_election::language::Language;
use yepiao_election::package::Part;
use yepiao_election::roll::UnitAddress;
use yepiao_election::rules::Calendar;
use yepiao_election::weight::SquareMetres;
use yepiao_flows::voting::balloting::doors::Visit;
use yepiao_flows::voting::balloting::doors::flats::{self, Flat, FurtherFlats};
use yepiao_flows::voting::balloting::doors::homes::{Home, Mark, NextAction};
use yepiao_flows::voting::balloting::doors::register::RegisterRow;
use yepiao_flows::voting::balloting::doors::visits::Outcome;
use yepiao_flows::voting::balloting::opening::deliveries::{DeliveryMethod, State};
use yepiao_flows::voting::convening::polls::Poll;

use crate::prelude::*;
use crate::render::print::frame::{Frame, Sheet};
use crate::render::print::{Document, PAGE_NUMBER_STYLE, render_table};

pub(super) const STYLE: &str = include_str!("styles/doors.css");

/// Formats a time in the local time zone, like `2026-05-03 19:20`.
fn format_time(calendar: &Calendar, at: Timestamp) -> String {
    let to_text = |(day, minutes): (_, i64)| {
        format!("{day} {:02}:{:02}", minutes.div_euclid(60), minutes.rem_euclid(60))
    };
    calendar.end_at(at.as_millis()).map_or_default(to_text)
}

const fn outcome_label(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::InPerson => "交给本人",
        Outcome::Household => "家人代收",
        Outcome::Letterbox => "投入信箱",
        Outcome::NobodyHome => "家中无人",
        Outcome::Refused => "拒收",
        Outcome::ComeBack => "约好再来",
        Outcome::Away => "人在外地",
        Outcome::Declined => "不想参加",
        Outcome::WantsPaper => "要纸质选票",
        Outcome::WantsHelp => "要人帮忙",
        Outcome::WantsReminder => "要短信提醒",
        Outcome::RequestFulfilled => "要求已办好",
    }
}

const fn state_label(state: State) -> &'static str {
    match state {
        State::HandedOver(DeliveryMethod::InPerson) => outcome_label(Outcome::InPerson),
        State::HandedOver(DeliveryMethod::Household) => outcome_label(Outcome::Household),
        State::HandedOver(DeliveryMethod::Letterbox) => outcome_label(Outcome::Letterbox),
        State::HandedOver(DeliveryMethod::Post) => "邮寄",
        State::Sent => "短信",
        State::NotSent | State::Waiting => "无送达记录",
        State::Void => "通知单作废",
    }
}

/// If the slip was not delivered, returns the time from which a posted public notice counts as its
/// delivery.
fn notice_delivery_time(row: &RegisterRow) -> Option<Timestamp> {
    row.notice_posted_since
        .filter(|_| matches!(row.household.summary.state, State::NotSent | State::Waiting))
}

/// If the voter got a paper ballot but no slip, returns when the ballot was handed over and by
/// whom.
fn paper_ballot_delivery(row: &RegisterRow) -> Option<&(Timestamp, String)> {
    row.paper_handover.as_ref().filter(|_| !has_received_slip(row))
}

fn has_received_slip(row: &RegisterRow) -> bool {
    matches!(row.household.summary.state, State::HandedOver(_) | State::Sent)
}

/// A paper ballot is treated like a delivered slip, because the filed register must not reveal who
/// votes on paper.
fn is_recorded_as_in_person(row: &RegisterRow) -> bool {
    paper_ballot_delivery(row).is_some()
        || row.household.summary.state == State::HandedOver(DeliveryMethod::InPerson)
}

/// Whether the register may name the owner as the recipient. Only the signatures on a stairwell's
/// list show who took its papers, and an owner who is away gets hers by post or through a proxy.
fn has_reached_owner(row: &RegisterRow) -> bool {
    is_recorded_as_in_person(row)
        && !row.is_recipient_uncertain
        && cite_list(row).is_none()
        && (has_received_slip(row) || !row.household.has_postal_ballot)
}

fn cite_list(row: &RegisterRow) -> Option<String> {
    let citation = row.signature_list.filter(|_| !has_received_slip(row))?;
    let lateness = if row.paper_handover.is_some() { "" } else { "（事后补登）" };
    let gap = if citation.has_photo { "" } else { "（缺照片）" };
    Some(format!("见第 {} 号签收表{lateness}{gap}", citation.list))
}

fn delivery_method_label(row: &RegisterRow) -> &'static str {
    if cite_list(row).is_some() {
        return "按单元发放";
    }
    if is_recorded_as_in_person(row) {
        return if has_reached_owner(row) {
            outcome_label(Outcome::InPerson)
        } else {
            "送到该户"
        };
    }
    if notice_delivery_time(row).is_some() {
        "公告送达"
    } else {
        state_label(row.household.summary.state)
    }
}

fn render_remarks(calendar: &Calendar, row: &RegisterRow) -> Html {
    let visits = &row.household.visits;
    let is_notable = |visit: &&Visit| {
        visit.has_conflict
            || matches!(visit.outcome, Outcome::NobodyHome | Outcome::Refused | Outcome::Away)
    };
    let describe_visit = |visit: &Visit| {
        let at = format_time(calendar, visit.row.visited_at);
        let visitor = &visit.visitor;
        format!(
            "{at} {visitor}：{}{}",
            outcome_label(visit.outcome),
            if visit.has_conflict { "（待核对）" } else { "" }
        )
    };

    let notes = [
        (row.household.summary.state == State::NotSent, "短信没有送到"),
        (visits.iter().any(|visit| visit.row.has_photo), "有照片"),
        (row.lacks_photo, "缺送达照片"),
    ];
    let notes = notes.into_iter().filter(|(applies, _)| *applies).map(|(_, note)| note.to_owned());

    html! {
        @for remark in visits.iter().filter(is_notable).map(describe_visit).chain(notes) { div { (remark) } }
    }
}

fn render_register_row(calendar: &Calendar, row: &RegisterRow, has_slips: bool) -> Html {
    let RegisterRow { household: door, recipient, .. } = row;
    let voter = &door.summary;
    let paper = paper_ballot_delivery(row);
    let is_in_person = has_reached_owner(row);
    let delivered_at = voter
        .delivery()
        .map(|record| record.row.handed_at)
        .or(paper.map(|(delivered_at, _)| *delivered_at))
        .or(notice_delivery_time(row));
    let name = recipient.name.as_deref().or(is_in_person.then_some(voter.name.as_str()));
    let relation = recipient.relation.as_deref().or(is_in_person.then_some("本人"));

    html! {
        td.keep { (voter.number) }
        td { (label_unit(&voter.unit)) }
        td { (voter.name) }
        td.keep { (SquareMetres(voter.area.unsigned_abs())) }
        td { "1" }
        @if has_slips {
            td.keep {
                (door.serial.as_deref().or(door.slip.as_ref().map(|_| "补发")).unwrap_or_default())
            }
        }
        td.keep {
            (delivery_method_label(row)) @if let Some(at) = delivered_at {
                br; (format_time(calendar, at))
            }
        }
        td { (door.deliverer.as_deref().or(paper.map(|(_, by)| by.as_str())).unwrap_or_default()) }
        td { (name.unwrap_or_default()) @if let Some(relation) = relation { br; (relation) } }
        td {
            @if let Some(path) = &recipient.signature {
                svg viewBox="0 0 600 300" role="img" aria-label="签名" { path d=(path) {} }
            } @else if recipient.signed_stub {
                "见存根"
            } @else if let Some(citation) = cite_list(row) {
                (citation)
            }
        }
        td { (render_remarks(calendar, row)) }
    }
}

/// Renders the register of deliveries as of `now`.
pub fn render_register(
    frame: &Frame,
    poll: &Poll,
    now: Timestamp,
    rows: &[RegisterRow],
) -> Document {
    const SERIAL_HEADING: &str = "通知单编号";
    const HEADINGS: [&str; 11] = [
        "序号",
        "房号",
        "业主",
        "面积㎡",
        "票权",
        SERIAL_HEADING,
        "送达方式、时间",
        "送达人",
        "签收人、关系",
        "签名",
        "备注",
    ];

    let has_slips = !poll.is_paper_only();
    let headings: Vec<&str> =
        HEADINGS.into_iter().filter(|heading| has_slips || *heading != SERIAL_HEADING).collect();

    let mut methods: Vec<&str> = rows.iter().map(delivery_method_label).collect();
    methods.sort_unstable();
    let totals = methods
        .chunk_by(PartialEq::eq)
        .filter_map(|group| Some(format!("{} {} 户", group.first()?, group.len())));

    let table_rows = rows.iter().map(|row| render_register_row(&frame.calendar, row, has_slips));
    let body = html! {
        p {
            "截至 " (format_time(&frame.calendar, now)) "，共 " (rows.len()) " 户：" (
                totals.collect::<Vec<_>>().join("，")
            ) "。"
        }
        (render_table(&headings, table_rows))
    };

    let signers = ["制表人", "核对人"].map(str::to_owned);
    let sheet = Sheet {
        class: "doors register",
        title: "表决票送达登记表",
        body,
        signers: &signers,
        ..Sheet::default()
    };
    frame.to_document(sheet.title, &[PAGE_NUMBER_STYLE, STYLE], frame.render(&sheet))
}

fn label_stairwell(unit: &UnitAddress) -> String {
    Part { building: unit.building.clone(), stair: Some(unit.stair.clone()) }.label()
}

/// Names a voter's other flats, below the one to which the ballot is delivered.
pub(super) fn render_other_flats(units: &[UnitAddress]) -> Html {
    let labels: Vec<String> = units.iter().map(label_unit).collect();
    html! { @if !labels.is_empty() { small.others { "另有 " (labels.join("、")) } } }
}

/// Says where the ballot goes for a flat that gets none of its own.
pub(super) fn describe_further_flat(flat: &Flat) -> String {
    let main = flat.others.first().map_or_default(label_unit);
    format!("和 {main} 合一张票，送到那一户")
}

fn render_list_row(
    calendar: &Calendar,
    home: &Home,
    further: &FurtherFlats,
    has_slips: bool,
) -> Html {
    let household = &home.household;
    let last_visit =
        household.visits.last().filter(|visit| visit.row.slip_id.is_none() && !visit.got_paper);
    // Homes are ticked at a box. At the door, a canvasser can only remind them.
    let action = home
        .action()
        .map(|action| if action == NextAction::Tick { NextAction::Remind } else { action });

    let deliveries: &[&str] = if has_slips { &["本人", "家人", "信箱"] } else { &[] };
    let outcomes = deliveries.iter().chain(&["无人", "拒收", "要纸质选票", "在外地"]);

    html! {
        td { (household.summary.unit.room) }
        td {
            (household.summary.name) (render_other_flats(further.of_voter(household.summary.number)))
        }
        td {
            (Language::Chinese.select(home.state().label()))
            @if home.has_mark(Mark::Away) { "，在外地" }
            @if home.has_mark(Mark::VoidPaper) { "，选票作废了" }
            @if let Some(last) = last_visit {
                br; (outcome_label(last.outcome)) " " (format_time(
                    calendar,
                    last.row.come_back_at.unwrap_or(last.row.visited_at)
                ))
            }
        }
        td { @if let Some(action) = action { (Language::Chinese.select(action.label())) } }
        td {
            @if !home.state().is_done() {
                @for outcome in outcomes { span.keep { "□" (outcome) } " " }
            }
        }
        td {}
    }
}

/// The homes to print, in the order of the roll.
pub struct HomeList<'l> {
    pub homes: &'l [Home],
    pub further: &'l FurtherFlats,
    pub printed_by: &'l str,
    pub at: Timestamp,
}

/// Renders the lists that canvassers fill in by hand. Each stairwell gets a page for the first round.
/// Once voting has begun, few homes may be left, so each building gets one.
pub fn render_visit_lists(frame: &Frame, poll: &Poll, list: &HomeList<'_>) -> Document {
    // Paper ballots are signed for on the tellers' lists.
    let has_slips = !poll.is_paper_only();
    let last_heading = if has_slips { "日期、签收人" } else { "日期、备注" };
    let headings = ["房号", "业主", "现在的情况", "下一步", "这次上门", last_heading];
    let is_reminder = poll.phase() >= Phase::Open;
    let listed: HashSet<i64> =
        list.homes.iter().map(|home| home.household.summary.number).collect();

    let render_stairwell = |homes: &[Home]| {
        let Some(first) = homes.first() else { return Html::default() };
        let unit = &first.household.summary.unit;
        let rows = homes
            .iter()
            .map(|home| render_list_row(&frame.calendar, home, list.further, has_slips));
        let further_flats = list.further.beside(unit).iter();
        let further_rows = further_flats.filter(|flat| listed.contains(&flat.number)).map(|flat| {
            html! {
                td { (flat.unit.room) }
                td { (flat.name) }
                td.further colspan="4" { (describe_further_flat(flat)) }
            }
        });

        html! {
            p {
                b { (label_stairwell(unit)) } "　共 " (homes.len()) " 户"
                @if !is_reminder { "　送达人：＿＿＿＿＿＿" }
            }
            (render_table(&headings, rows.chain(further_rows)))
        }
    };

    let is_same_building = |one: &Home, next: &Home| {
        one.household.summary.unit.building == next.household.summary.unit.building
    };
    let is_same_stairwell = |one: &Home, next: &Home| {
        is_same_building(one, next)
            && one.household.summary.unit.stair == next.household.summary.unit.stair
    };
    let is_same_sheet = |one: &Home, next: &Home| {
        if is_reminder { is_same_building(one, next) } else { is_same_stairwell(one, next) }
    };

    let frame = frame.clone().without_seal();
    let render_sheet = |homes: &[Home]| {
        let body = html! {
            p {
                (list.printed_by) " " (format_time(&frame.calendar, list.at)) " 打印。只给工作人员看，不要张贴或转发。"
            }
            @for stairwell in homes.chunk_by(is_same_stairwell) { (render_stairwell(stairwell)) }
        };
        let class = if is_reminder { "doors round reminder brief" } else { "doors round" };
        frame.render_plain(class, "上门名单", body)
    };

    let pages = html! {
        @for sheet in list.homes.chunk_by(is_same_sheet) { (render_sheet(sheet)) }
        @if list.homes.is_empty() { (render_sheet(&[])) }
    };
    frame.to_document("上门名单", &[STYLE], pages)
}

/// Renders the list for a ballot box, with a row for each stairwell. Every voter sees it, so it has
/// no names.
pub fn render_tick_list(frame: &Frame, flats: &[Flat], ballot: BallotKind) -> Document {
    let render_row = |flats: &[Flat]| {
        html! {
            th { @if let Some(first) = flats.first() { (label_stairwell(&first.unit)) } }
            td { @for flat in flats { span { "□" (flat.unit.room) } } }
        }
    };
    let body = html! {
        p { "票箱：＿＿＿＿＿＿＿＿　看箱人：＿＿＿＿＿＿＿＿" }
        p {
            "看到" (ballot.returned().noun) "投进票箱，就勾上这一户的房号。有几套房的，勾一套就行。不要问投了什么，不要开箱。"
            "名单不要给别人看，每天交给工作人员录入电脑。"
        }
        (render_table(&["单元", "房号"], flats::group_by_stairwell(flats).map(render_row)))
    };

    let title = "票箱打勾名单";
    let page = frame.clone().without_seal().render_plain("doors ticks brief", title, body);
    frame.to_document(title, &[PAGE_NUMBER_STYLE, STYLE], page)
}
