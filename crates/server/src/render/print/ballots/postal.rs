//! The cover sheet of a postal ballot. It has the owner's address, which must not be on the ballot:
//! a secret ballot that is sent by post has to look like every other once it leaves its envelope.

use maud::{Html, html};
use yepiao_assembly::ballot_kind::BallotKind;
use yepiao_flows::voting::balloting::paper::IssuedPaper;
use yepiao_flows::voting::convening::polls::Poll;
use yepiao_store::accounts::community::Community;

use super::{Header, label_units};
use crate::render::print::QrLink;
use crate::render::print::frame::strip_rehearsal_mark;
use crate::render::print::notice_data::public_page_url;
use crate::state::service::Service;

const STYLE: &str = include_str!("../styles/postal.css");

/// What an owner who cannot see the notice boards has to be told.
#[derive(Default)]
pub struct CoverDetails {
    /// The community's postal address, because the contact's place is often only a room's name.
    community: String,
    page: Option<QrLink>,
}

impl CoverDetails {
    pub fn new(service: &Service, community: &Community, poll: &Poll) -> Self {
        let name = strip_rehearsal_mark(&community.name);
        let address = &community.address;
        let page = QrLink {
            link: public_page_url(service, poll),
            caption: "扫码看公告和表决的内容",
        };

        Self {
            community: if address.contains(&name) {
                address.clone()
            } else {
                format!("{address} {name}")
            },
            page: service.has_public_address().then_some(page),
        }
    }
}

/// The CSS that the cover sheets of these ballots need.
pub(super) fn style(papers: &[IssuedPaper]) -> &'static str {
    if papers.iter().any(IssuedPaper::is_postal) { STYLE } else { "" }
}

/// Renders nothing for a ballot that goes into a box.
pub(super) fn render_cover(header: &Header<'_>, paper: &IssuedPaper) -> Html {
    let Some(address) = &paper.postal_address else { return html! {} };
    let (enclosures, steps): (_, &[&str]) = match header.ballot {
        BallotKind::Secret => (
            "后面的选票和一个空信封",
            &[
                "填好选票。沿虚线剪下上面一截，贴在空信封上。",
                "把选票装进这个信封，封好，在信封上签名。",
                "外面再套一个信封或快递袋，寄回来。",
            ],
        ),
        BallotKind::Signed => {
            ("后面的选票", &["填好选票，在每一页的框里签名。", "把整张票寄回来。"])
        }
    };

    html! {
        section class="postal brief" {
            (header.frame.letterhead.render())
            h1 { "邮寄投票说明" }
            p { "工作人员：请把这一页、" (enclosures) "寄到：" }
            p.address { (address.as_str()) }

            h2 { (label_units(paper)) " 的业主：请这样投票" }
            ol { @for step in steps { li { (step) } } }
            p { b { (header.until) "以前寄到才算" } "，请留出路上的时间。这一页不用寄回。" }

            h2 { "寄回到哪里" }
            @if let Some(contact) = &header.contact {
                p.address {
                    "小区：" (header.cover.community) br;
                    "收件处：" (contact.place) br;
                    "收件人：" (contact.format_line())
                }
                p { "地址不够详细的，请先打这个电话问清。" }
            } @else {
                p { "请问和您核对身份的工作人员。" }
            }
            @if let Some(page) = &header.cover.page { (page.render()) p.link { (page.link) } }
        }
    }
}
