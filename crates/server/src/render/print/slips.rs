//! Slips (投票通知单) as one HTML file for printing: either one per page with pictures, or four per
//! page with cutting marks.
//!
//! A slip is never split across pages. The printing program decides how many small slips fit on a
//! page, because the height of the texts depends on its fonts. If the texts are very long, fewer
//! than four slips fit, but nothing is cut off.
//!
//! The recipient signs a stub (存根), which is then torn off. The stub and the secret code are at
//! opposite ends of the slip. The stub's QR code contains only the serial, so that recording a
//! delivery does not reveal the credential.

use std::io;

use maud::{Html, html};

use crate::prelude::*;
use crate::render::print::frame::{self, Letterhead, strip_rehearsal_mark};
use crate::render::print::{FILE_END, heading, render_file_start, render_qr};

const STYLE: &str = include_str!("styles/slips.css");

/// How much of an A4 page a slip takes.
#[derive(Clone, Copy, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SlipSize {
    #[default]
    Quarter,
    Whole,
}

/// Number of slips rendered per chunk.
const BATCH_SIZE: usize = 32;

/// Data printed on every slip.
#[derive(Clone, Serialize, Deserialize)]
pub struct Header {
    pub title: String,
    pub community: String,
    /// The service's host, printed under the QR code: `vote.example.cn`.
    pub host: String,
    /// This field and the next ones have defaults, because replies stored by older releases lack
    /// them.
    #[serde(default)]
    pub letterhead: Letterhead,
    /// The size of the slips.
    #[serde(default)]
    pub size: SlipSize,
    /// Whether online voting is allowed only on the government's platform, not in this service.
    #[serde(default)]
    pub is_paper_only: bool,
    /// Whether voters have to show an ID card, because no code can be sent.
    #[serde(default)]
    pub lacks_sms: bool,
    /// When voting begins, in local time.
    pub from: Option<String>,
    /// When voting ends, in local time.
    pub until: String,
    /// Locations of the ballot boxes for paper ballots.
    pub boxes: Vec<String>,
    /// Name and phone number of the contact person.
    pub contact: Option<String>,
    /// The hours during which the contact person can be reached.
    pub hours: Option<String>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct SlipData {
    /// The address, such as `3栋2单元501`.
    pub room: String,
    /// The masked name.
    pub name: String,
    /// The serial, formatted like `ABCD-EFGH`.
    pub serial: String,
    /// The link in the QR code.
    pub link: Zeroizing<String>,
    /// The sentence about the voter's share of the costs, if the poll splits any.
    #[serde(default)]
    pub share: Option<String>,
}

/// The data of all slips. The HTML is generated from it in chunks, because the HTML needs twenty
/// times as much memory as the data. For a large poll, it would be too big to build at once.
#[derive(Serialize, Deserialize)]
pub struct SlipDocument {
    head: Header,
    slips: Vec<SlipData>,
}

/// The maximum lengths, in characters, up to which the heading and the instructions are printed in
/// the large font. Longer texts use a smaller font, so that the slip keeps its size.
const LARGE_FONT_MAX_LENS: [usize; 2] = [24, 70];

/// Like [`LARGE_FONT_MAX_LENS`], but for a full-page slip. It applies to heading, instructions and
/// address together.
const FULL_PAGE_MAX_TEXT_LEN: usize = 150;

/// Illustrated voting instructions. Each step has an SVG path, a title and a text.
const VOTING_STEPS: [[&str; 3]; 3] = [
    [
        "M24 26h62v88H24zM34 39h42M34 48h26M41 68h10v10H41zM59 68h10v10H59zM41 86h10v10H41zM60 \
         87h8v8M76 66l30-16M76 97l30-2M120 14h48q10 0 10 10v92q0 10-10 10h-48q-10 0-10-10V24q0-10 \
         10-10zM136 22h16M130 57h10v10h-10zM148 57h10v10h-10zM130 75h10v10h-10zM149 76h8v8M121 \
         58V48h10M157 48h10v10M167 84v10h-10M131 94h-10V84",
        "扫二维码",
        "打开微信“扫一扫”，对准右上方的码。",
    ],
    [
        "M38 14h48q10 0 10 10v92q0 10-10 10H38q-10 0-10-10V24q0-10 10-10zM54 22h16M40 46h44M40 \
         55h26M38 68h9v13h-9zM51 68h9v13h-9zM64 68h9v13h-9zM77 68h9v13h-9zM38 100h48v14H38zM112 \
         46h72v48h-72zM126 64a7 7 0 1 0 14 0a7 7 0 1 0-14 0M121 86q12-20 24 0M153 60h22M153 \
         70h22M153 80h14",
        "核对身份",
        "看清是自己家，再按手机上的提示做。",
    ],
    [
        "M50 14h48q10 0 10 10v92q0 10-10 10H50q-10 0-10-10V24q0-10 10-10zM66 22h16M51 \
         36h12v12H51zM54 42l3 3 8-11M71 42h26M51 55h12v12H51zM71 61h26M51 74h12v12H51zM54 80l3 3 \
         8-11M71 80h26M50 100h48v14H50zM126 70a22 22 0 1 0 44 0a22 22 0 1 0-44 0M138 70l7 8 14-15",
        "选好，投出",
        "核对一遍再投出，看到回执就好了。",
    ],
];

impl Header {
    /// Returns the help text: whom voters can contact if they do not vote by phone, and where the
    /// ballot boxes are.
    fn help_text(&self) -> String {
        let hours = self.hours.as_ref().map_or_default(|hours| format!("（{hours}）"));
        let contact_text = self.contact.as_ref().map_or_else(
            || "请联系工作人员。".to_owned(),
            |contact| format!("请找 {contact}{hours}。"),
        );
        if self.boxes.is_empty() {
            contact_text
        } else {
            format!("{contact_text}投票箱：{}。", self.boxes.join("、"))
        }
    }

    /// Renders a slip; `None` if the link is too long for a QR code. The help text gets a new line
    /// so that the phone number fits.
    fn render_slip(&self, slip: &SlipData) -> Option<Html> {
        let link_qr = render_qr(&slip.link)?;
        let serial_qr = render_qr(&slip.serial)?;

        let heading = heading(&self.community, &self.title);
        let help = self.help_text();
        // Replies stored by older releases have the rehearsal label only in the title, so keep it
        // there.
        let heading = if self.letterhead.trial_mark.is_empty() {
            heading
        } else {
            strip_rehearsal_mark(&heading)
        };

        let is_long = [&heading, &help]
            .into_iter()
            .zip(LARGE_FONT_MAX_LENS)
            .any(|(text, max)| text.chars().count() > max);

        let needs_id_card = self.lacks_sms && !self.is_paper_only;
        let mut voting_steps = VOTING_STEPS;
        if needs_id_card {
            let [_, [_, _, identity_text], _] = &mut voting_steps;
            *identity_text = "要请工作人员看身份证，当面核验。";
        }

        let (instruction, caption, steps) = if self.is_paper_only {
            ("网上表决请用政府指定的平台。纸质选票", "扫码看说明", [].as_slice())
        } else {
            ("用手机扫码投票", "用微信扫这里投票", voting_steps.as_slice())
        };
        let receipt_fields =
            html! { p.line { "签收人" } p.line { "与业主关系" } p.line { "日期" } };

        Some(match self.size {
            SlipSize::Quarter => html! {
                article.slip.long[is_long || slip.share.is_some()] {
                    div.code {
                        (link_qr) p { (self.host) } p { "编号" br; span.serial { (slip.serial) } } p.privacy {
                            "个人信息保护" br; (self.host) "/privacy"
                        }
                    }
                    div.text.brief {
                        (self.letterhead.render())
                        h1 { (heading) }
                        p.to { "投票通知单　" (slip.room) "　" (slip.name) }
                        p {
                            (instruction) "，" @if let Some(from) = &self.from {
                                b { (from) } " 开始，"
                            } "到 " b { (self.until) } " 为止。"
                        }
                        @if let Some(share) = &slip.share { p { b { (share) } } }
                        @if needs_id_card {
                            p { "只给本户用。投票要请工作人员看身份证。" }
                        } @else {
                            p { "这张投票通知单只给本户，请不要转给别人。" }
                        }
                        p { "不会用手机？可以要纸质选票。" br; (help) }
                    }
                    div.stub {
                        b { "存根" } "　签字后撕下" br; b { (slip.room) } (serial_qr) (slip.serial) (receipt_fields)
                    }
                }
            },
            SlipSize::Whole => html! {
                article.whole.long[
                    heading.chars().chain(help.chars()).chain(slip.room.chars()).count() > FULL_PAGE_MAX_TEXT_LEN
                ] {
                    header.head {
                        (self.letterhead.render()) h1 { "投票通知单" } p.subject { (heading) }
                    }
                    div.home {
                        div {
                            p.to { (slip.room) }
                            p { b { "只给本户使用" } "，请不要拍照转发。" }
                            dl {
                                dt { "业主" } dd { (slip.name) }
                                @if let Some(from) = &self.from { dt { "开始" } dd { (from) } }
                                dt { "截止" } dd { (self.until) }
                                @if let Some(share) = &slip.share { dt { "费用" } dd { (share) } }
                            }
                        }
                        div.code {
                            (link_qr) h2 { (caption) } p { (self.host) } p {
                                "编号 " span.serial { (slip.serial) }
                            }
                        }
                    }
                    @if self.is_paper_only { h2 { "网上表决请用政府指定的平台。" } }
                    div.steps {
                        @for (number, [drawing, title, text]) in (1_u32..).zip(steps) {
                            div {
                                svg viewBox="0 0 200 140" aria-hidden="true" { path d=(drawing) {} } h2 { (number) ". " (title) } p { (text) }
                            }
                        }
                    }
                    div.help {
                        h2 {
                            "不会用手机？纸质选票一样有效"
                        } p { (help) } p { "这张通知单丢了，可以补领。" }
                    }
                    p.privacy {
                        "个人信息保护：您的信息怎样使用、保存多久，见 " (self.host) "/privacy"
                    }
                    p.tear { "✂ 签收后沿虚线撕下，由送达人带回" }
                    div.stub {
                        p { b { "送达存根　" (slip.room) } "　编号 " (slip.serial) }
                        div.handed { (serial_qr) "只用于登记送达" }
                        (receipt_fields)
                    }
                }
            },
        })
    }
}

impl SlipDocument {
    /// Prepares the slips; `None` if a link is too long for a QR code.
    pub fn new(head: Header, slips: Vec<SlipData>) -> Option<Self> {
        // If the longest link fits into a QR code, all links do.
        let longest_slip = slips.iter().max_by_key(|slip| slip.link.len());
        longest_slip
            .is_none_or(|slip| render_qr(&slip.link).is_some())
            .then_some(Self { head, slips })
    }

    /// Generates the HTML in chunks of several slips.
    pub fn into_chunks(self) -> impl Iterator<Item = io::Result<String>> + Send {
        let Self { head, slips } = self;
        let title = heading(&head.community, &head.title);
        let style = [STYLE, frame::STYLE].concat();
        let start = render_file_start(&title, &style) + "<section class=\"page\">";

        let mut slips = slips.into_iter();
        let chunks = std::iter::from_fn(move || {
            let batch: Vec<SlipData> = slips.by_ref().take(BATCH_SIZE).collect();
            (!batch.is_empty()).then(|| {
                let chunk = batch
                    .iter()
                    .map(|slip| head.render_slip(slip).map(Html::into_string))
                    .collect::<Option<String>>();
                chunk.ok_or_else(|| io::Error::other("a link that is too long for a code"))
            })
        });

        std::iter::once(Ok(start))
            .chain(chunks)
            .chain(std::iter::once(Ok(format!("</section>{FILE_END}"))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::render::print::frame::Frame;
    use crate::render::print::snapshot;

    fn header() -> Header {
        Header {
            letterhead: Frame::example("", "").letterhead,
            title: "业主<大会>".into(),
            community: "湖光小区".into(),
            host: "vote.example.cn".into(),
            size: SlipSize::Quarter,
            is_paper_only: false,
            lacks_sms: false,
            from: None,
            until: "3月27日".into(),
            boxes: vec!["社区服务站".to_owned(), "3栋<门厅>".to_owned()],
            contact: Some("王书记 0431-88880000".into()),
            hours: Some("每天9点到17点".into()),
        }
    }

    fn render(head: &Header, slips: usize) -> String {
        let link = Zeroizing::new("https://vote.example.cn/v/x#y.z".to_owned());
        let slip = SlipData {
            share: None,
            room: "3栋2单元501".into(),
            name: "王**".into(),
            serial: "ABCD-EFGH".into(),
            link,
        };
        let slips = (0..slips).map(|_| slip.clone()).collect();
        SlipDocument::new(head.clone(), slips)
            .unwrap()
            .into_chunks()
            .collect::<io::Result<String>>()
            .unwrap()
    }

    #[test]
    fn every_slip_names_the_contact_and_escapes_user_text() {
        let head = header();
        let page = render(&head, 9);
        assert_eq!(
            (page.matches("<svg").count(), page.matches("class=\"slip\"").count()),
            (2 * 9, 9)
        );
        assert!(page.contains("<h1>湖光小区　业主&lt;大会&gt;</h1>") && !page.contains("<大会>"));
        assert!(page.contains(
            "请找 王书记 0431-88880000（每天9点到17点）。投票箱：社区服务站、3栋&lt;门厅&gt;。"
        ));

        let page = render(&Header { boxes: Vec::new(), contact: None, ..head.clone() }, 9);
        assert!(page.contains("请联系工作人员") && !page.contains("投票箱"));

        for size in [SlipSize::Quarter, SlipSize::Whole] {
            let page = render(
                &Header {
                    size,
                    is_paper_only: true,
                    from: Some("3月20日09:00".into()),
                    ..head.clone()
                },
                1,
            );
            assert!(
                page.contains("政府指定的平台")
                    && page.contains("3月20日09:00")
                    && !page.contains("扫码投票")
                    && !page.contains("扫一扫")
            );
        }

        let count = BATCH_SIZE * 2 + 1;
        let page = render(&Header { title: "湖光小区首次业主大会".into(), ..head }, count);
        assert!(page.contains("<h1>湖光小区首次业主大会</h1>"), "the community is named once");
        assert!(page.starts_with("<!DOCTYPE html>") && page.ends_with("</section></body></html>"));
        assert_eq!((page.matches("<svg").count(), page.matches("<html").count()), (2 * count, 1));
    }

    #[test]
    fn long_texts_are_printed_smaller() {
        let head = |title: &str, boxes: usize| Header {
            title: title.into(),
            boxes: vec!["社区服务站一楼大厅".to_owned(); boxes],
            ..header()
        };
        let is_small = |head: &Header| render(head, 1).contains("class=\"slip long\"");
        assert!(!is_small(&head("首次业主大会", 2)));
        assert!(
            is_small(&head(&"首次业主大会".repeat(5), 2)) && is_small(&head("首次业主大会", 4 + 4))
        );
    }

    /// Uses the longest texts that the service accepts.
    #[test]
    fn typical_and_maximum_length_slips_match_the_snapshots() {
        let slip = |room: String, name: &str| {
            SlipData {
            share: None,
            room,
            name: name.into(),
            serial: "ABCD-EFGH".into(),
            link: Zeroizing::new(
                "https://vote.example.cn/v/o3JHbEwRLoXJh1o3JHbEwR#My9nJ-ruuhJC-Dt8gP-ZhGg1C.ABCD1234".into(),
            ),
        }
        };
        let html = |head: Header, slips| {
            SlipDocument::new(head, slips)
                .unwrap()
                .into_chunks()
                .collect::<io::Result<String>>()
                .unwrap()
        };

        let usual = Header {
            letterhead: Letterhead {
                issuer: "湖光示范小区业主大会筹备组".into(),
                trial_mark: "【演示，不算数】".into(),
            },
            title: "湖光示范小区首次业主大会会议".into(),
            community: "湖光示范小区".into(),
            host: "vote.example.cn".into(),
            size: SlipSize::Quarter,
            is_paper_only: false,
            lacks_sms: false,
            from: Some("2026年4月25日 09:00".into()),
            until: "2026年5月10日 24:00".into(),
            boxes: vec![
                "社区服务站".into(),
                "3栋门厅".into(),
                "东门岗亭旁边的物业管理处一楼大厅".into(),
                "地下车库入口".into(),
            ],
            contact: Some("筹备组值班人员王书记 0431-88880000".into()),
            hours: Some("周一至周六9点到17点，周日请先打电话".into()),
        };

        let slips = (1..=5).map(|number| slip(format!("3栋2单元{number}01"), "王**")).collect();
        snapshot::assert_snapshot("slips.html", &html(usual.clone(), slips));

        let slips = (1..=2).map(|number| slip(format!("3栋2单元{number}01"), "王**")).collect();
        snapshot::assert_snapshot(
            "slips_whole.html",
            &html(Header { size: SlipSize::Whole, ..usual.clone() }, slips),
        );

        let longest = Header {
            title: "题".repeat(200),
            community: "小".repeat(60),
            boxes: vec!["箱".repeat(40); 4],
            contact: Some("人".repeat(40)),
            hours: Some("时".repeat(40)),
            ..usual
        };
        let room = format!("{}栋{}单元{}", "楼".repeat(40), "梯".repeat(40), "房".repeat(40));
        snapshot::assert_snapshot(
            "slips_longest.html",
            &html(longest, vec![slip(room, &"公司".repeat(50)); 3]),
        );
    }

    #[test]
    fn a_link_too_long_for_a_qr_code_is_refused() {
        let head = header();
        let slip = |length| SlipData {
            share: None,
            room: "1".into(),
            name: "王**".into(),
            serial: "A".into(),
            link: Zeroizing::new("x".repeat(length)),
        };
        assert!(SlipDocument::new(head.clone(), vec![slip(40), slip(2000), slip(40)]).is_some());
        assert!(SlipDocument::new(head, vec![slip(40), slip(3000), slip(40)]).is_none());
    }
}
