//! Prints the list of a poll's attachments (附件目录), each with its digest and a QR code that opens
//! it.

use maud::{Html, html};
use yepiao_flows::voting::convening::annexes::{self as files, PlacedAnnex};
use yepiao_flows::voting::convening::polls::Poll;

use crate::render::print::frame::Frame;
use crate::render::print::{Document, QrLink, annexes, shorten_digest};

/// The sentence that says where printed copies of the attachments are. Empty if the poll has no
/// attachments.
pub(super) fn describe_copies(poll: &Poll) -> String {
    match &poll.contact {
        _ if files::list(poll).is_empty() => String::new(),
        Some(contact) => format!("附件的纸质件放在{}，可以查阅。", contact.place),
        None => "附件的纸质件请向工作人员索取。".into(),
    }
}

fn describe_place(placed: &PlacedAnnex<'_>) -> String {
    match (placed.item, placed.offer) {
        (None, _) => "本次会议的附件".into(),
        (Some(item), None) => format!("第 {item} 项的附件"),
        (Some(item), Some(offer)) => format!("第 {item} 项“{offer}”的附件"),
    }
}

/// Renders the list, or nothing if the poll has no attachments. `origin` is the service's origin
/// URL.
pub fn render(frame: &Frame, poll: &Poll, origin: &str) -> Html {
    let attachments = files::list(poll);
    if attachments.is_empty() {
        return html! {};
    }

    let body = html! {
        p { "共 " (attachments.len()) " 份，和表决事项一同公告，不再更改。" (describe_copies(poll)) }
        @for (number, placed) in (1_u32..).zip(&attachments) {
            @let digest = placed.annex.sha256.to_string();
            @let link = format!("{origin}/api/v1/public/polls/{}/annexes/{digest}", poll.row.id);
            div.decided.file {
                @if frame.has_links { (QrLink { link: link.clone(), caption: "" }.render()) }
                div {
                    h2 { a href=[frame.has_links.then_some(&link)] { (number) ". " (placed.annex.title) } }
                    p {
                        (describe_place(placed)) "，" (
                            placed.annex.bytes.div_ceil(1024)
                        ) " kB。"
                        @if frame.has_links { "扫左边的二维码打开；在手机上看的，点文件名。" }
                    }
                    p { "文件校验码 " (shorten_digest(&digest)) }
                }
            }
        }
    };

    frame.render_plain("annex", "附件目录", body)
}

/// Renders the list as a standalone document.
pub fn to_document(frame: &Frame, poll: &Poll, origin: &str) -> Document {
    let qr =
        QrLink { link: format!("{origin}/p/{}#/items", poll.row.id), caption: "扫码看全文" };
    let body = render(&frame.clone().with_qr(qr), poll, origin);
    frame.to_document("附件目录", &[annexes::STYLE], body)
}
