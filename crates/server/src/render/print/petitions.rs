//! The sheets of a petition (联名): the form that goes from door to door, and the table of its
//! signatures.

use maud::{Html, html};
use yepiao_assembly::duties::{Measure, Threshold};
use yepiao_assembly::list::table::label_unit;
use yepiao_election::weight::{SquareMetres, Weight};
use yepiao_flows::accounts::communities;
use yepiao_flows::governance::lists::lines;
use yepiao_flows::governance::petitions::{
    Petition, PetitionState, disclosure, signatures, supervision,
};
use yepiao_flows::{Context, Result};
use yepiao_store::accounts::community::Community;

use crate::render::print::annexes::describe_digest;
use crate::render::print::board::describe_fingerprint;
use crate::render::print::frame::{Frame, Sheet};
use crate::render::print::{Document, PAGE_NUMBER_STYLE, QrLink, report};
use crate::state::service::Service;

const STYLE: &str = include_str!("styles/petitions.css");
const CLASS: &str = "report petition";
/// The number of blank rows, chosen to fit on the first page below a short text.
const EMPTY_ROWS: usize = 12;
const HEADINGS: [&str; 8] = ["序号", "房号", "姓名", "面积㎡", "日期", "方式", "核对", "上门签名"];

fn describe_weight(weight: Weight) -> String {
    format!("{} 人，{} ㎡", weight.people, SquareMetres(weight.area))
}

fn describe_threshold(petition: &Petition) -> String {
    let rule = &petition.rules.threshold;
    let all = petition.entitled();
    let (people, area) = rule.value.needed(all);
    let needed = match (area, rule.value) {
        (None, _) => format!("{people} 人"),
        (Some(area), Threshold::Share { of: Measure::Either, .. }) => {
            format!("{people} 人，或者面积达到 {} ㎡", SquareMetres(area))
        }
        (Some(area), _) => format!("{people} 人，并且面积达到 {} ㎡", SquareMetres(area)),
    };

    let origin = if petition.has_roll() {
        "按发起时的业主名册"
    } else {
        "发起人自报，未核对"
    };
    let demand = if petition.needs_no_support() {
        "签名人数不限".to_owned()
    } else if petition.rules.is_threshold_binding() {
        format!("签名至少要有 {needed}")
    } else {
        format!("建议签名达到 {needed}，不够也可以递交")
    };

    format!("全体业主 {}（{origin}）。{demand}（{}）。", describe_weight(all), rule.source)
}

/// Returns the end of the sentence about the signature count. It states whether the threshold was
/// reached only if the law sets one.
fn describe_verdict(petition: &Petition, signed: Weight, entitled: Weight) -> &'static str {
    if petition.needs_no_support() || !petition.rules.is_threshold_binding() {
        "。"
    } else if petition.reaches_threshold(signed, entitled) {
        "，已达到。"
    } else {
        "，未达到。"
    }
}

/// Builds a frame without a seal, because petitions come from individual owners rather than an
/// official body.
fn build_frame(ctx: &Context<'_>, service: &Service, community: &Community) -> Frame {
    Frame::new(service, community, &format!("{}联名发起人", community.name), ctx.now).without_seal()
}

fn render_demand(petition: &Petition) -> Html {
    html! {
        h2 { "我们" (petition.row.kind.title()) "。" }
        p { (petition.list.content.text) }
    }
}

/// Renders the blank form. It contains no names, so anyone with the petition's link may print it.
pub fn render_form(
    ctx: &mut Context<'_>,
    service: &Service,
    petition: &Petition,
) -> Result<Document> {
    let community = communities::load_public(ctx, &petition.row.community_id)?;
    let link =
        format!("{}/e/{}#/petitions/{}", service.web_origin(), community.id, petition.row.id);
    let signs_by_phone = ctx.has_public_address && ctx.sms.is_available();
    let caption = if signs_by_phone { "扫码签名或撤回" } else { "扫码看全文" };
    let frame = build_frame(ctx, service, &community).with_qr(QrLink { link, caption });

    let body = html! {
        (render_demand(petition))
        p { (describe_threshold(petition)) }
        p {
            b { "记名，不保密。" } "发起人和街道、社区的监督人员能看到房号和姓名；签在这张纸上的，拿到纸的人也能看到。"
        }
        p {
            "联名不是表决。递交以前可以撤回：" @if signs_by_phone && petition.has_roll() { "扫码，或者" } "告诉发起人。"
        }
        table.empty {
            thead {
                tr {
                    th { "楼栋、单元、房号" } th { "业主姓名" } th { "面积㎡" } th { "签名" } th { "日期" }
                }
            }
            tbody { @for _ in 0..EMPTY_ROWS { tr { td {} td {} td {} td {} td {} } } }
        }
    };

    let pages = html! {
        div.bar {
            button #print hidden { "打印" } "请用 A4 纸。签好的纸由发起人保管、登记，递交时一起交给街道。"
        }
        (frame.render_plain(CLASS, "业主联名", body))
    };
    Ok(frame.to_document("业主联名", &[report::STYLE, STYLE], pages))
}

/// Renders the table of signatures, with names. Supervisors also see how each signature compares
/// with the roll, which the initiator is not always allowed to know.
pub fn render_table(
    ctx: &mut Context<'_>,
    service: &Service,
    petition: &Petition,
    for_supervisor: bool,
) -> Result<Document> {
    let community = communities::load_public(ctx, &petition.row.community_id)?;
    let signed = signatures::count_signers(ctx, petition)?;
    let mut counted = signatures::list_valid_signatures(ctx, petition)?;
    let is_reduced = !for_supervisor && disclosure::reduce_for_initiator(petition, &mut counted);
    let check = if for_supervisor {
        supervision::check_against_roll(ctx, petition, &counted)?
    } else {
        None
    };

    let evidence = lines::load_evidence(ctx, &petition.list)?;
    let describe_check =
        |position: usize| match check.as_ref().and_then(|check| check.is_on_roll.get(position)) {
            Some(true) => "与名册相符",
            Some(false) => "名册上没有",
            None if petition.has_roll() => "与名册相符",
            None => "未核对",
        };
    let day = communities::local_date(&community, petition.row.handed_in_at.unwrap_or(ctx.now))?;

    let body = html! {
        (render_demand(petition))
        p { (describe_threshold(petition)) }
        p {
            b {
                @if petition.state(ctx.now) == PetitionState::HandedIn { (day) " 递交，" } @else {
                    "没有递交。截至 " (day) "，"
                }
                "签名 " @if is_reduced { (signed.people) " 人" } @else { (describe_weight(signed)) }
                (describe_verdict(petition, signed, petition.entitled()))
            }
        }
        @if is_reduced {
            p {
                "本表只有签名时填的房号和姓名。面积、共有人和其他房屋，街道、社区的监督人员在系统里看得到。"
            }
        }
        @if let Some(check) = &check {
            p {
                "按现在的业主名册核对：全体 " (describe_weight(check.entitled)) "；签名 " (describe_weight(check.signed))
                (describe_verdict(petition, check.signed, check.entitled))
            }
        }
        table {
            thead { tr { @for heading in HEADINGS { th { (heading) } } } }
            tbody {
                @for (position, line) in counted.iter().enumerate() {
                    tr {
                        td.n { (position.saturating_add(1)) }
                        td {
                            (
                                line.content.units.iter().map(label_unit).collect::<Vec<_>>().join("、")
                            )
                        }
                        td { (line.content.names.join("、")) }
                        td.n { @if line.content.area > 0 { (SquareMetres(line.content.area)) } }
                        td { (communities::local_date(&community, line.row.signed_at)?) }
                        td {
                            @if signatures::is_checked(line) { "当面核验" } @else {
                                (line.content.way.name())
                            }
                            @for mark in &line.marks {
                                "（" (mark.name()) "）"
                            }
                        }
                        td { (describe_check(position)) }
                        td {
                            @if let Some(path) = evidence.get(&line.row.id).and_then(
                                |evidence| evidence.signature.as_ref()
                            ) {
                                svg viewBox="0 0 600 300" role="img" aria-label="签名" { path d=(path) {} }
                            }
                        }
                    }
                }
            }
        }
        p.note {
            "“手机”是签名人用短信验证码签的；“上门”和“纸质”是发起人登记的，请核对签名和纸质原件。本表有业主的姓名，请交给街道，不要张贴。"
        }
        @if counted.iter().any(signatures::is_checked) {
            p.note { "“当面核验”是工作人员看过证件后，签名人用自己的手机签的。" }
        }
        @if counted.iter().any(|line| !line.marks.is_empty()) {
            p.note {
                "“号码改过”：签名用的手机号，工作人员在联名发起前不久改过。“撤回后重新登记”：这样的手机号撤回过签名，发起人又登记了。请向业主本人核实。"
            }
        }
    };

    let signers = ["发起人", "收件人"].map(str::to_owned);
    let figures = &petition.list.figures;
    let mut imprint =
        Vec::from_iter(figures.digest.map(|digest| describe_digest("签名册", digest)));
    if let Some(end) = figures.end {
        imprint.push(describe_digest("结果", end.digest));
        imprint.push(describe_fingerprint(ctx, &community.id)?);
    }

    let frame = build_frame(ctx, service, &community);
    let title = "业主联名签名册";
    let sheet = Sheet { class: CLASS, title, body, signers: &signers, imprint, ..Sheet::default() };
    Ok(frame.to_document(title, &[PAGE_NUMBER_STYLE, report::STYLE, STYLE], frame.render(&sheet)))
}
