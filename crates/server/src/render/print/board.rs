//! Prints an entry of the community's board, and the stairwell poster with its permanent QR code.

use maud::html;
use yepiao_assembly::board::{Balance, Remainder};
use yepiao_assembly::fund::Yuan;
use yepiao_assembly::notice::Part;
use yepiao_assembly::notice::draft::spoken;
use yepiao_election::evidence::{fingerprint, to_link_parameter};
use yepiao_flows::governance::board::{self, PostedEntry, log};
use yepiao_store::accounts::community::Community;
use yepiao_store::governance::board::{BoardEntryRow, EntryState};

use crate::prelude::*;
use crate::render::print::frame::{Closing, Frame};
use crate::render::print::notice::{NoticePage, part_text};
use crate::render::print::{Document, QrLink, heading, render_qr, shares};

const POSTER_STYLE: &str = include_str!("styles/stair.css");

/// The uses of the QR code that the poster lists.
const USES: [(&str, &str); 4] = [
    ("看公告", "小区的通知、合同、公共收益的账目"),
    ("看表决", "正在表决什么，结果怎样"),
    ("说意见", "回答意见调查，发起或参加联名"),
    ("提问题", "小区里的事，看谁来办、办得怎样"),
];

fn page_url(service: &Service, community: &Community) -> String {
    format!("{}/e/{}", service.web_origin(), community.id)
}

/// The labelled fingerprint of the community's key, printed on every notice and on the poster.
pub(crate) fn describe_fingerprint(
    ctx: &Context<'_>,
    community: &CommunityId,
) -> Result<String, Error> {
    Ok(format!("小区印记 {}", fingerprint(log::derive_signer(ctx.vault, community)?.key())))
}

/// The link to an entry. It carries the checkpoint that ends at this entry, so that every printout
/// has the same link.
fn build_check_link(
    ctx: &mut Context<'_>,
    service: &Service,
    community: &Community,
    row: &BoardEntryRow,
) -> Result<String, Error> {
    let signer = log::derive_signer(ctx.vault, &community.id)?;
    let checkpoint = log::load_log_until(ctx, &community.id, row.number)?.sign_head(&signer)?;
    Ok(format!(
        "{}#/board/{}?{}",
        page_url(service, community),
        row.id,
        to_link_parameter(&checkpoint)
    ))
}

/// The remarks shown beside the entry on the community's page, which the printout needs too.
fn list_remarks(ctx: &mut Context<'_>, entry: &PostedEntry) -> Result<Vec<String>, Error> {
    let row = &entry.row;
    let mut remarks = Vec::new();
    if row.resembles_result() {
        remarks.push("本公告由工作人员填写，不是本系统计票的结果。".to_owned());
    }
    if row.state == EntryState::FilesTakenDown {
        remarks.push("本公告的附件已撤下。".to_owned());
    }

    if let Some(Remainder { period, accounts, settlement, .. }) =
        board::find_first_figures(ctx, entry)?
    {
        remarks.extend(period.zip(accounts).map(|(period, accounts)| {
            let from = spoken(period.from);
            let until = spoken(period.until);
            format!(
                "（这是更正，正确的数字在下面。最初公布的旧数字是：{from}至{until}，期初余额 {} 元，收入 {} 元，支出 {} 元，期末余额 {} 元。）",
                Balance(accounts.opening),
                Yuan(accounts.income),
                Yuan(accounts.spent),
                Balance(accounts.closing)
            )
        }));
        remarks.extend(settlement.map(|settlement| {
            format!("更正以前，最初公布的结算是 {} 元。", Yuan(settlement.final_sum))
        }));
    }

    if let Some(closing) = board::find_mismatched_closing_balance(ctx, entry)? {
        remarks.push(format!(
            "上一期现在的期末余额是 {} 元，和这里的期初余额不一致。",
            Balance(closing)
        ));
    }
    Ok(remarks)
}

/// Renders an entry as a notice. A final settlement is followed by the table of cost shares, unless
/// the poll has been erased.
pub fn render_entry(
    ctx: &mut Context<'_>,
    service: &Service,
    community: &Community,
    entry: &PostedEntry,
) -> Result<Document, Error> {
    let mut content = entry.content.clone().ok_or(Error::NotFound)?;
    if entry.row.state == EntryState::FilesTakenDown {
        content.annexes.clear();
    }

    let caption = if content.annexes.is_empty() {
        "这是防改码\n扫码看公告\n查是否改过"
    } else {
        "这是防改码\n扫码看附件\n查是否改过"
    };
    let check_link = build_check_link(ctx, service, community, &entry.row)?;

    let text = content.to_notice(list_remarks(ctx, entry)?);
    let issuer = part_text(&text, Part::Signature);
    let date = part_text(&text, Part::Date);
    let mut frame = Frame::new(service, community, issuer, ctx.now).with_signature(issuer, date);
    if entry.row.relayed_by.is_some() {
        frame.closing = Closing::Copy;
    }

    let table_pages =
        match content.settlement.as_ref().map(|settlement| board::load_shares(ctx, settlement)) {
            None | Some(Err(Error::Refused(Refusal::Erased))) => html! {},
            Some(loaded) => {
                let (poll, table) = loaded?;
                // The table's code is too small for a checkpoint.
                let qr = QrLink {
                    link: format!("{}#/board/{}", page_url(service, community), entry.row.id),
                    caption: "扫码看公告",
                };
                let subject = heading(&community.name, &poll.title_with_scope());
                shares::render_shares(&frame.clone().with_qr(qr).with_subject(&subject), &table)
            }
        };

    let remark = match entry.corrected_by {
        Some(_) if frame.has_links => "，已有更正，请扫码查看",
        Some(_) => "，已有更正",
        None => "",
    };
    // Label the number on a relayed notice, or readers would take it for the issuing body's own
    // number.
    let series = if entry.row.relayed_by.is_some() { "小区公告栏" } else { "" };
    let page = NoticePage {
        text: &text,
        title: format!("{}（{series}第\u{a0}{}\u{a0}号{remark}）", content.title, content.number),
        digest: Some(&entry.row.digest),
        corrected_by: &[],
        is_superseded: false,
        fingerprint: &describe_fingerprint(ctx, &community.id)?,
        check_link: Some(&check_link),
        frame: &frame.with_qr(QrLink { link: check_link.clone(), caption }),
        origin: service.web_origin(),
        public_page: None,
    };
    Ok(page.to_document(&table_pages))
}

/// Renders the stairwell poster. It mentions no date or poll, so it can stay up for years.
pub fn render_stair_poster(
    ctx: &Context<'_>,
    service: &Service,
    community: &Community,
) -> Result<Document, Error> {
    let link = page_url(service, community);
    let fingerprint_label = describe_fingerprint(ctx, &community.id)?;

    let body = html! {
        @if let Some(code) = render_qr(&link) { (code) }
        @if community.rehearsal_of.is_some() {
            p.how { "彩排的小区没有公开页，这个码打不开，不要张贴。" }
        } @else {
            p.how { "用微信“扫一扫”，不用注册，不用下载。" }
        }
        dl { @for (what, details) in USES { dt { (what) } dd { (details) } } }
        p.remark {
            "这个码长期有效，请不要撕掉。它不收钱，不要银行卡号和密码。" br; "业主大会投票不用这个码，请看会议公告上的投票办法。"
        }
        p.fingerprint { b { (fingerprint_label) } br; "公告和核验报告上的小区印记，应当和这里一样。" }
        p.address { "扫出来的网址应当是 " (link) }
    };

    let body = if service.has_public_address() {
        body
    } else {
        html! { p.how { "本系统没有公开网址，业主的手机打不开，所以没有二维码。这一张不要张贴。" } }
    };

    let frame = Frame {
        closing: Closing::Omitted,
        ..Frame::new(service, community, &community.name, Timestamp::EPOCH)
    };
    let page = frame.render_plain("stair", "小区的事，扫这个码", body);
    Ok(frame.to_document("楼道二维码", &[POSTER_STYLE], page))
}
