//! Paper ballots (纸质选票) as one HTML file for printing: A4, without external resources. There is
//! one ballot for each voter who was issued a paper ballot.
//!
//! The upper part is cut off and put on the envelope. It has the serial as text and as QR code, the
//! address, and a signature field. The lower part is the ballot, with the questions and the area.
//! It has neither serial nor name (`flows::voting::balloting::paper`), but tellers may recognise a
//! home by its area, and the ballot warns of this.
//!
//! A signed ballot (记名) stays in one piece, with the label in a frame below its title. Each
//! further sheet names the flat and is signed too, so that it cannot be swapped.

mod postal;
mod sheets;
mod signatures;
mod sizes;

use std::fmt::Display;

use maud::{Html, html};
use yepiao_assembly::ballot_kind::{BallotKind, describe_who_sees_choices};
use yepiao_assembly::fund::describe_amount;
use yepiao_assembly::list::table::label_unit;
use yepiao_assembly::meaning::{ItemMeaning, PollMeaning};
use yepiao_election::outcome::Subject;
use yepiao_election::package::ask::FAVOUR_AGAINST_ABSTAIN;
use yepiao_election::package::{Agenda, AgendaItem, ChoiceItem, CommitteeItem, CommitteeVote};
use yepiao_election::weight::SquareMetres;
use yepiao_flows::voting::balloting::paper::IssuedPaper;
use yepiao_flows::voting::convening::polls::{self, Contact, Poll};

pub use self::postal::CoverDetails;
use self::sheets::{Block, Height, QuestionLayout, paginate, total_height};
pub use self::signatures::html_with_lists;
use self::sizes::{FRAME_HEIGHT, FontSizes, LARGE_FONTS, SMALL_FONTS, measure_letterhead};
use crate::render::print::frame::{Frame, strip_rehearsal_mark};
use crate::render::print::offers::summarize_offer;
use crate::render::print::{Document, annex_list, render_qr};

/// Data printed on all ballots.
pub struct Header<'h> {
    frame: &'h Frame,
    /// The poll's title.
    title: String,
    /// The first day of voting.
    from: String,
    /// When voting ends, in local time.
    until: String,
    /// Where the ballot boxes are.
    boxes: Vec<String>,
    /// Where postal ballots are returned.
    contact: Option<Contact>,
    cover: CoverDetails,
    /// The sentence that says where printed copies of the attachments are; empty if there are none.
    copies: String,
    meaning: PollMeaning,
    is_paper_only: bool,
    ballot: BallotKind,
    posts_choices: bool,
}

impl<'h> Header<'h> {
    pub fn new(frame: &'h Frame, poll: &Poll) -> Self {
        Self {
            frame,
            title: strip_rehearsal_mark(&poll.title_with_scope()),
            from: polls::format_first_voting_day(poll).unwrap_or_default(),
            until: polls::format_voting_end(poll).unwrap_or_default(),
            boxes: poll.contact.as_ref().map_or_default(|contact| contact.boxes.clone()),
            contact: poll.contact.clone(),
            cover: CoverDetails::default(),
            copies: annex_list::describe_copies(poll),
            meaning: poll.meaning.clone(),
            is_paper_only: poll.is_paper_only(),
            ballot: poll.ballot(),
            posts_choices: poll.posts_choices(),
        }
    }

    pub fn with_cover(self, cover: CoverDetails) -> Self {
        Self { cover, ..self }
    }

    /// Names these boxes, if any, instead of only those in the contact details.
    pub fn with_boxes(self, boxes: Vec<String>) -> Self {
        if boxes.is_empty() { self } else { Self { boxes, ..self } }
    }
}

/// The CSS of both kinds of ballot in both font sizes.
pub(super) fn style() -> String {
    let signed = include_str!("../styles/signed_ballots.css");
    [include_str!("../styles/ballots.css"), signed, &LARGE_FONTS.css(), &SMALL_FONTS.css()].concat()
}

/// Maximum height of a text between a question and its checkboxes, in the large font. For a taller
/// text, the ballot refers to the posted notice and the poll's page.
const MAX_TEXT_HEIGHT: Height = 500;
/// A lower height limit for the rules of procedure (议事规则) and management rules (管理规约), used only if
/// it saves a sheet.
const MAX_TIGHT_RULES_HEIGHT: Height = 120;
/// Height of the envelope label, including the cut line.
const LABEL_HEIGHT: Height = 550;
/// Height of the flat and signature on a signed ballot's later sheets, as the style sheet sets it.
const SIGNATURE_HEIGHT: Height = 160;
/// Space below a title and above a table.
const SPACING: Height = 10;

const SIGNED_INSTRUCTIONS: &str =
    "在您选的那一格里打“√”，在上面的框里签名，把整张票投进票箱。没有签名的票无效。";
/// This must not be longer than [`SIGNED_INSTRUCTIONS`], for which the layout reserves space.
const SIGNED_POSTAL_INSTRUCTIONS: &str =
    "在您选的那一格里打“√”，在上面的框里签名，把整张票寄回。没有签名的票无效。";
const SECRET_INSTRUCTIONS: &str = "在您选的那一格里打“√”。票上不要写名字，不要做别的记号。\
    填好后装进信封，封好，在信封上签名。票上印有您的面积，计票人可能认出。";

/// The ballots as HTML; `None` if a serial is too long for a QR code.
pub fn html(header: &Header<'_>, package: &Agenda, papers: &[IssuedPaper]) -> Option<String> {
    let ballots = render_ballots(header, package, papers.iter().map(Some))?;
    let styles: [&str; 2] = [&style(), postal::style(papers)];
    Some(header.frame.to_document("纸质选票", &styles, ballots).to_html())
}

/// The number of pages of one ballot.
pub fn count_pages(header: &Header<'_>, package: &Agenda) -> usize {
    lay_out_ballot(header, package).sheets.len()
}

/// A sample ballot that belongs to no voter.
pub fn render_sample_ballot(header: &Header<'_>, package: &Agenda) -> Option<Document> {
    let ballot = html! { div.page { (render_ballots(header, package, [None])?) } };
    Some(header.frame.to_document("选票样张", &[&style()], ballot))
}

/// Renders one ballot for each entry of `papers`. A `None` entry gives a sample ballot.
fn render_ballots<'p>(
    header: &Header<'_>,
    package: &Agenda,
    papers: impl IntoIterator<Item = Option<&'p IssuedPaper>>,
) -> Option<Html> {
    let BallotLayout { title, sheets, class } = lay_out_ballot(header, package);
    let sheet_count = sheets.len();

    Some(html! {
        @for paper in papers {
            @let how = instructions(header, sheet_count, paper.is_some_and(IssuedPaper::is_postal));
            @if let Some(paper) = paper { (postal::render_cover(header, paper)) }
            @for (number, sheet) in (1_u32..).zip(&sheets) {
                @let is_first = number == 1;
                @let mark = render_mark(paper, header, number, sheet_count);
                @match header.ballot {
                    BallotKind::Secret => section class={ "paper brief " (class) } {
                        @if is_first { (render_label(paper, header)?) }
                        (header.frame.letterhead.render())
                        (mark)
                        @if is_first { h1 { (title) } p.how { (how) } }
                        (Html::from_already_escaped(sheet.clone()))
                    },
                    BallotKind::Signed => section class={ "paper brief signed-ballot " (class) } {
                        (header.frame.letterhead.render())
                        @if is_first { h1 { (title) } (render_label(paper, header)?) }
                        @else { (render_signature(paper)) }
                        (mark)
                        @if is_first { p.how { (how) } }
                        (Html::from_already_escaped(sheet.clone()))
                    },
                }
            }
        }
    })
}

/// Renders the line that every sheet has, because votes are weighted by area and the sheets can get
/// separated.
fn render_mark(
    paper: Option<&IssuedPaper>,
    header: &Header<'_>,
    number: u32,
    sheet_count: usize,
) -> Html {
    let origin = match (header.ballot, paper) {
        (BallotKind::Signed, Some(paper)) => format!("编号 {}", paper.serial),
        _ => short_title(header),
    };

    html! {
        p.mark {
            span {
                "专有部分面积：" @if let Some(paper) = paper {
                    (SquareMetres(paper.area.unsigned_abs()))
                } @else { "（各户不同）" } " 平方米"
            }
            small { (origin) "　第 " (number) " 页，共 " (sheet_count) " 页" }
        }
    }
}

/// Renders the label that identifies the voter. It has a fixed height.
fn render_label(paper: Option<&IssuedPaper>, header: &Header<'_>) -> Option<Html> {
    let (room, name) = paper.map_or_else(
        || ("样张".to_owned(), "不能用于投票"),
        |paper| (label_units(paper), paper.name.as_str()),
    );
    let class = match room.chars().count().saturating_add(name.chars().count()) {
        0..=22 => "to",
        23..=66 => "to long",
        _ => "to longest",
    };
    let first_step = match header.ballot {
        BallotKind::Secret => "剪下贴在信封上，",
        BallotKind::Signed => "请在",
    };

    Some(html! {
        div.label {
            @if let Some(paper) = paper { div.code { (render_qr(&paper.serial)?) } }
            div {
                p class=(class) { (room) "　" (name) }
                @if let Some(paper) = paper {
                    p { "编号 " span.serial { (paper.serial) } }
                } @else {
                    p { "正式的选票在这里印有房号、编号和二维码。" }
                }
                @if paper.is_some_and(IssuedPaper::is_postal) {
                    p { (first_step) (header.until) "以前寄到。" }
                    p { "寄回的地址见《邮寄投票说明》。" }
                } @else {
                    p { (first_step) (header.from) "至" (header.until) "投进票箱。" }
                    @if !header.boxes.is_empty() { (render_box_places(&header.boxes)) }
                }
                p.sign { "表决人签名：＿＿＿＿＿＿＿＿　日期：＿＿＿＿＿＿" }
            }
        }
    })
}

/// Renders the flat and the signature field for a later sheet of a signed ballot.
fn render_signature(paper: Option<&IssuedPaper>) -> Html {
    let owner = paper.map_or_else(
        || "样张".to_owned(),
        |paper| format!("{}　{}", label_unit(&paper.unit), paper.name),
    );
    let class = if owner.chars().count() > 30 { "to long" } else { "to" };

    html! { div.later { p class=(class) { (owner) } p.sign { "表决人签名：＿＿＿＿＿＿＿＿" } } }
}

/// Names the units whose area the ballot carries, as far as they fit on the label.
fn label_units(paper: &IssuedPaper) -> String {
    const MAX_CHARS: usize = 44;

    let mut text = label_unit(&paper.unit);
    for unit in &paper.other_units {
        let longer = format!("{text}、{}", label_unit(unit));
        if longer.chars().count() > MAX_CHARS {
            return format!("{text} 等 {} 套", paper.other_units.len().saturating_add(1));
        }
        text = longer;
    }
    text
}

/// Lists as many boxes as fit on the label.
fn render_box_places(boxes: &[String]) -> Html {
    const LARGE_LINE_CHARS: usize = 27;
    const TWO_SMALL_LINES_CHARS: usize = 94;

    let mut length = 0_usize;
    let fitting = boxes.iter().map(String::as_str).take_while(|name| {
        length = length.saturating_add(name.chars().count()).saturating_add(1);
        length <= TWO_SMALL_LINES_CHARS
    });
    let names: Vec<&str> = fitting.collect();
    let class = if length > LARGE_LINE_CHARS { "places long" } else { "places" };

    html! { p class=(class) { "票箱：" (names.join("、")) @if names.len() < boxes.len() { "等" } } }
}

/// The poll's title, shortened to fit beside the voter's floor area.
fn short_title(header: &Header<'_>) -> String {
    let mut shortened: String = header.title.chars().take(14).collect();
    if shortened.len() < header.title.len() {
        shortened.push('…');
    }
    shortened
}

fn instructions(header: &Header<'_>, sheet_count: usize, is_postal: bool) -> String {
    let copies = &header.copies;
    let (how, who_sees, together) = match header.ballot {
        BallotKind::Secret => (SECRET_INSTRUCTIONS, "", "一起装进信封"),
        BallotKind::Signed => (
            if is_postal { SIGNED_POSTAL_INSTRUCTIONS } else { SIGNED_INSTRUCTIONS },
            describe_who_sees_choices(header.posts_choices),
            "每页签名，订在一起交回",
        ),
    };

    if sheet_count > 1 {
        format!("{how}{who_sees}{copies}这张票共 {sheet_count} 页，请{together}。")
    } else {
        format!("{how}{who_sees}{copies}")
    }
}

/// The layout that all paper ballots of a poll share.
struct BallotLayout {
    title: String,
    /// The HTML of the questions, one string per sheet.
    sheets: Vec<String>,
    /// The CSS class that selects the font sizes.
    class: &'static str,
}

/// Chooses the layout with the fewest sheets. It tries the large font first, then the small font,
/// and finally replaces even short rule texts with a reference to the notice.
fn lay_out_ballot(header: &Header<'_>, package: &Agenda) -> BallotLayout {
    let [large, tighter @ ..] = [
        (LARGE_FONTS, MAX_TEXT_HEIGHT),
        (SMALL_FONTS, MAX_TEXT_HEIGHT),
        (SMALL_FONTS, MAX_TIGHT_RULES_HEIGHT),
    ]
    .map(|(sizes, max_rules_height)| lay_out_with_sizes(header, package, &sizes, max_rules_height));

    tighter.into_iter().fold(large, |best, layout| {
        if layout.sheets.len() < best.sheets.len() { layout } else { best }
    })
}

fn lay_out_with_sizes(
    header: &Header<'_>,
    package: &Agenda,
    sizes: &FontSizes,
    max_rules_height: Height,
) -> BallotLayout {
    let name = match header.ballot {
        BallotKind::Secret => "表决票",
        BallotKind::Signed => "记名表决票",
    };
    let title = format!("{}　{name}", header.frame.subject);
    let header_height = sizes
        .plain
        .height("", 0)
        .saturating_add(measure_letterhead(&header.frame.letterhead.issuer));
    // Always reserve space for the note that is added to ballots with several sheets.
    let heights = [
        LABEL_HEIGHT,
        header_height,
        sizes.title.height(&title, 0),
        SPACING,
        sizes.plain.height(&instructions(header, 10, false), 7_000),
        FRAME_HEIGHT,
    ];
    let first_header_height = heights.into_iter().fold(0, Height::saturating_add);
    let later_header_height = match header.ballot {
        BallotKind::Secret => header_height,
        BallotKind::Signed => header_height.saturating_add(SIGNATURE_HEIGHT),
    };

    let questions: Vec<_> = (1..)
        .zip(package.items.iter().enumerate())
        .map(|(number, (position, item))| {
            let meaning = header.meaning.of_item(position);
            lay_out_question(header, number, item, meaning, sizes, max_rules_height)
        })
        .collect();

    BallotLayout {
        title,
        sheets: paginate(&questions, first_header_height, later_header_height),
        class: sizes.class,
    }
}

fn lay_out_question(
    header: &Header<'_>,
    number: u32,
    item: &AgendaItem,
    meaning: &ItemMeaning,
    sizes: &FontSizes,
    max_rules_height: Height,
) -> QuestionLayout {
    let title = item.title();
    let text = item.text();
    let (instruction, table_start, rows) = match item {
        AgendaItem::Matter(_) => matter_table(sizes),
        AgendaItem::Choice(choice) => offer_table(choice, sizes),
        AgendaItem::Committee(committee) => match committee.vote {
            CommitteeVote::Each => per_candidate_table(committee, sizes),
            CommitteeVote::UpToSeats => multiple_choice_table(committee, sizes),
        },
    };

    // The question number and the "continued" suffix need up to eight characters.
    let title_height = sizes
        .question
        .height(&format!("12345678{title}"), 0)
        .saturating_add(sizes.question_gap)
        .saturating_add(SPACING);

    let is_rules = matches!(
        item,
        AgendaItem::Matter(matter) if matches!(
            matter.subject,
            Subject::RulesOfProcedure | Subject::ManagementRules
        )
    );
    let max_height = if is_rules { max_rules_height } else { MAX_TEXT_HEIGHT };
    let is_long = total_height(&split_paragraphs(text, &LARGE_FONTS)) > max_height;
    let web_page = if header.is_paper_only { "" } else { "和投票网页" };
    let reference = is_long
        .then(|| format!("全文共 {} 字，见张贴的会议公告的附件{web_page}。", text.chars().count()));

    let amount = split_paragraphs(&describe_amount(item, meaning).unwrap_or_default(), sizes);
    let text = amount
        .into_iter()
        .chain(split_paragraphs(reference.as_deref().unwrap_or(text), sizes))
        .collect();

    QuestionLayout {
        title: html! { (number) ". " (title) }.into_string(),
        title_height,
        text,
        instruction,
        table_start,
        rows,
    }
}

/// Splits a matter's description into blocks; no block is split across sheets.
fn split_paragraphs(text: &str, sizes: &FontSizes) -> Vec<Block> {
    let to_block = |piece: &str| {
        let height = sizes.text.height(piece, 0);
        // Keep empty lines.
        let html = html! { p.text { @if piece.is_empty() { (Html::from_already_escaped_const("&nbsp;")) } @else { (piece) } } };
        Block::new(html, height)
    };
    if text.is_empty() { Vec::new() } else { text.split('\n').map(to_block).collect() }
}

/// A candidate's row, which has one checkbox for each answer.
fn name_row(number: impl Display, name: &str, answer_count: usize, sizes: &FontSizes) -> Block {
    let html = html! {
        tr { td { (number.to_string()) } td { (name) } @for _ in 0..answer_count { td class="box" { "□" } } }
    };
    Block::new(html, sizes.row_height(sizes.plain.height(name, measure_other_cells(answer_count))))
}

/// The width of a row without its name, in micrometres. The padding around the name takes 4 mm.
const fn measure_other_cells(answer_count: usize) -> usize {
    CHECKBOX_WIDTH_UM.saturating_mul(answer_count).saturating_add(NUMBER_WIDTH_UM + 4_000)
}

/// The height that a table needs in addition to its rows: the space above it, and its border.
const TABLE_EXTRA_HEIGHT: Height = SPACING + 3;
/// The width of a checkbox cell in micrometres.
const CHECKBOX_WIDTH_UM: usize = 22_000;
/// The width of a table cell that holds a number.
const NUMBER_WIDTH_UM: usize = 14_000;

/// The parts of an answer table: the instruction, the start of the table, and its rows.
type AnswerTable = (Block, Block, Vec<Block>);

/// The instruction above a table.
fn instruction_block(text: &str, sizes: &FontSizes) -> Block {
    Block::new(html! { p { (text) } }, sizes.plain.height(text, 0))
}

/// The start of a table, with its header row. The table is only as wide as the names require. This
/// keeps each checkbox close to its name, so that voters do not mark the wrong row.
fn table_head(heading: &str, answers: &[&str], sizes: &FontSizes) -> Block {
    let headings = html! {
        tr { th.no { "序号" } th { (heading) } @for name in answers { th class="box" { (name) } } }
    };
    let html = format!("<table class=\"names\">{}", headings.into_string());
    let height = sizes.row_height(sizes.plain.height("", 0)).saturating_add(TABLE_EXTRA_HEIGHT);
    Block { html, height }
}

/// The answer table of a matter. It has one row with the instruction and the three answers.
fn matter_table(sizes: &FontSizes) -> AnswerTable {
    let html = html! {
        tr {
            td { "只选一格" } @for answer in FAVOUR_AGAINST_ABSTAIN {
                td.one { b { (answer) } " □" }
            }
        }
    };
    let row = Block::new(html, sizes.row_height(sizes.plain.height("", 0)));
    let instruction = Block { html: String::new(), height: 0 };
    let head = Block { html: "<table>".into(), height: TABLE_EXTRA_HEIGHT };
    (instruction, head, vec![row])
}

/// A table for choosing one of the offers, 都不同意 or 弃权.
fn offer_table(choice: &ChoiceItem, sizes: &FontSizes) -> AnswerTable {
    let other_width = measure_other_cells(1);
    let answers = choice.answers();
    let rows = answers.iter().enumerate().map(|(position, answer)| {
        let summary = choice
            .offers
            .get(position)
            .map(|offer| summarize_offer(choice, offer))
            .filter(|text| !text.is_empty());
        let html = html! {
            tr {
                td { (position.saturating_add(1)) }
                td { b { (answer) } @if let Some(summary) = &summary { p.text { (summary) } } }
                td class="box" { "□" }
            }
        };
        let summary_height = summary.map_or(0, |summary| sizes.text.height(&summary, other_width));
        let text_height = sizes.plain.height(answer, other_width).saturating_add(summary_height);
        Block::new(html, sizes.row_height(text_height))
    });

    let text = "只选一格，多选无效。各方案的全部内容见会议公告所附的《方案对比表》。";
    let instruction = instruction_block(text, sizes);
    (instruction, table_head("方案", &["选"], sizes), rows.collect())
}

/// A table for voting on each candidate separately: 同意, 反对, 弃权.
fn per_candidate_table(committee: &CommitteeItem, sizes: &FontSizes) -> AnswerTable {
    let labels = (1_u32..).zip(committee.labels());
    let rows =
        labels.map(|(number, label)| name_row(number, &label, FAVOUR_AGAINST_ABSTAIN.len(), sizes));

    let instruction = instruction_block("每人只选一格。", sizes);
    (instruction, table_head("候选人", &FAVOUR_AGAINST_ABSTAIN, sizes), rows.collect())
}

/// A table for choosing among the candidates, with the blank vote at the end.
fn multiple_choice_table(committee: &CommitteeItem, sizes: &FontSizes) -> AnswerTable {
    let max = usize::from(committee.seats).min(committee.candidates.len());
    let labels = (1_u32..).zip(committee.labels());
    let mut rows: Vec<Block> =
        labels.map(|(number, label)| name_row(number, &label, 1, sizes)).collect();
    rows.push(name_row("", "一个也不选（空白票）", 1, sizes));

    let instruction = instruction_block(&format!("最多选 {max} 人。多选了，这一项无效。"), sizes);
    (instruction, table_head("候选人", &["选"], sizes), rows)
}

#[cfg(test)]
mod tests {
    use yepiao_crypto::hash::Digest;
    use yepiao_election::package::{Agenda, AgendaItem, AgendaMatter, Candidate, Scope};
    use yepiao_election::roll::UnitAddress;

    use super::*;
    use crate::render::print::offers::tests::build_choice;
    use crate::render::print::snapshot;

    fn candidate(name: &str, building: &str) -> Candidate {
        Candidate {
            name: name.into(),
            building: building.into(),
            age_band: "60-69".into(),
            political_status: None,
            occupation: None,
            resume: "1985 年起任教。".into(),
            plans: "公开每一笔维修资金。".into(),
            photo: None,
        }
    }

    fn package(vote: CommitteeVote) -> Agenda {
        let names = [
            ("丁一", "1栋"),
            ("王小明", "2栋"),
            ("张伟", "3栋"),
            ("张伟", "5栋"),
            ("欧阳春", "2栋"),
            ("赵丽", "6栋"),
            ("钱进", "7栋"),
        ];
        let matter = |title: &str, text: &str| {
            AgendaItem::Matter(AgendaMatter {
                subject: Subject::PropertyCompany,
                title: title.into(),
                text: text.into(),
                amount: None,
                annexes: Vec::new(),
            })
        };

        Agenda {
            version: 1,
            community: "湖光示范小区".into(),
            title: "第一次业主大会".into(),
            text: String::new(),
            items: vec![
                AgendaItem::Committee(CommitteeItem {
                    title: "选举业主委员会委员".into(),
                    text: String::new(),
                    scope: Scope::Whole,
                    seats: 5,
                    alternates: 2,
                    vote,
                    candidates: names.map(|(name, building)| candidate(name, building)).to_vec(),
                }),
                matter("是否选聘<绿园>物业", "合同三年。"),
                matter("是否续筹维修资金", ""),
            ],
            rules: Digest::of(b"rules"),
            roll: Digest::of(b"roll"),
            extent: Vec::new(),
            annexes: Vec::new(),
            follows: None,
            paper_only: None,
            ballot: None,
            participation_visible: None,
        }
    }

    fn render(vote: CommitteeVote) -> String {
        render_package(&package(vote))
    }

    fn render_package(package: &Agenda) -> String {
        render_as(BallotKind::Secret, package)
    }

    fn render_as(ballot: BallotKind, package: &Agenda) -> String {
        render_with_address(ballot, package, None)
    }

    /// Renders the ballots of two voters. The first gets hers by post if there is an address.
    fn render_with_address(ballot: BallotKind, package: &Agenda, address: Option<&str>) -> String {
        let frame = &Frame::example("", "").with_subject("湖光示范小区　第一次业主大会");
        let header = Header {
            frame,
            title: "第一次业主大会".into(),
            from: "3月17日".into(),
            until: "3月27日24:00".into(),
            boxes: vec!["北门活动室".into()],
            contact: Some(Contact {
                name: "王书记".into(),
                phone: "0431-88880000".into(),
                place: "湖光路 8 号社区服务站".into(),
                hours: None,
                boxes: Vec::new(),
            }),
            cover: CoverDetails::default(),
            copies: String::new(),
            meaning: PollMeaning::default(),
            is_paper_only: ballot == BallotKind::Signed,
            ballot,
            posts_choices: ballot == BallotKind::Signed,
        };
        let paper = |serial: &str, number| IssuedPaper {
            number,
            unit: UnitAddress { building: "3".into(), stair: "2".into(), room: "501".into() },
            other_units: Vec::new(),
            name: "王**".into(),
            area: 8_956,
            serial: serial.into(),
            postal_address: address.filter(|_| number == 1).map(|text| text.to_owned().into()),
        };
        html(&header, package, &[paper("K7P4-92XD", 1), paper("AAAA-BBBB", 2)]).unwrap()
    }

    #[test]
    fn a_paper_ballot_has_every_question_and_only_its_label_identifies_the_voter() {
        let page = render(CommitteeVote::UpToSeats);
        assert_eq!((page.matches("<section").count(), page.matches("<svg").count()), (2, 2));

        let (_, first) = page.split_once("K7P4-92XD").unwrap();
        let (_, ballot) = first.split_once("class=\"mark\"").unwrap();
        let (ballot, _) = ballot.split_once("</section>").unwrap();
        for hidden in ["K7P4", "王**", "501", "svg"] {
            assert!(!ballot.contains(hidden), "{hidden}: {ballot}");
        }

        assert!(
            ballot.contains("89.56 平方米")
                && ballot.contains("最多选 5 人")
                && ballot.contains("计票人可能认出")
        );
        assert!(
            ballot.contains("<td>3</td><td>张伟（3栋）</td>")
                && ballot.contains("<td>4</td><td>张伟（5栋）</td>")
        );
        // Seven candidates, the blank vote, and three answers for each of two matters.
        assert_eq!(ballot.matches('□').count(), 7 + 1 + 2 * 3);
        assert!(
            ballot.contains("是否选聘&lt;绿园&gt;物业")
                && ballot.contains("合同三年。")
                && !page.contains("<绿园>")
        );
    }

    #[test]
    fn a_signed_ballot_identifies_the_voter_on_every_sheet_and_needs_no_envelope() {
        let mut package = package(CommitteeVote::UpToSeats);
        let page = render_as(BallotKind::Signed, &package);
        snapshot::assert_snapshot("ballots_signed.html", &page);
        assert_eq!(ballots(&page).len(), 2, "a sheet for each voter");
        assert!(page.contains("计票人会看到您的选择") && page.contains("每户的选择还要张贴公布"));

        if let Some(AgendaItem::Committee(committee)) = package.items.first_mut() {
            committee.seats = 17;
            committee.candidates =
                (0..25).map(|number| candidate("欧阳小明", &format!("{number}栋"))).collect();
        }
        let page = render_as(BallotKind::Signed, &package);
        snapshot::assert_snapshot("ballots_signed_long.html", &page);
        assert!(page.contains("<small>编号 K7P4-92XD　第 2 页，共 2 页</small>"));
        for sheet in page.split("<section").skip(1) {
            assert!(sheet.contains("501　王**") && sheet.contains("表决人签名"), "{sheet}");
        }
        for word in ["信封", "剪", "不要写名字"] {
            assert!(!page.contains(word), "{word}");
        }
    }

    #[test]
    fn only_the_cover_sheet_of_a_postal_ballot_has_the_address() {
        let package = package(CommitteeVote::UpToSeats);
        for ballot in [BallotKind::Secret, BallotKind::Signed] {
            let page = render_with_address(ballot, &package, Some("海口市<椰林>路 5 号"));
            let sections: Vec<&str> = page.split("<section").collect();
            let [_, cover, postal, other] = sections[..] else { panic!("{page}") };

            for words in
                ["海口市&lt;椰林&gt;路", "湖光路 8 号", "王书记 0431", "3月27日24:00以前寄到"]
            {
                assert!(cover.contains(words), "{words}: {cover}");
            }
            assert!(!postal.contains("海口") && postal.contains("以前寄到"), "{postal}");
            assert!(!cover.contains("票箱") && !postal.contains("票箱") && other.contains("票箱"));

            let sheets = ballots(&page);
            assert_eq!(sheets[0] == sheets[1], ballot == BallotKind::Secret);
        }
    }

    #[test]
    fn each_candidate_has_three_checkboxes_when_candidates_are_voted_on_separately() {
        let page = render(CommitteeVote::Each);
        assert_eq!(page.matches('□').count(), 2 * (7 + 2) * 3);
        assert!(page.contains("<td>2</td><td>王小明</td>") && !page.contains("空白票"));
    }

    /// The content of every sheet of all ballots, without the labels.
    fn ballots(page: &str) -> Vec<&str> {
        page.split("class=\"mark\">")
            .skip(1)
            .map(|rest| rest.split_once("</section>").unwrap().0)
            .collect()
    }

    #[test]
    fn sheets_are_numbered_and_do_not_identify_the_voter() {
        let single_page = render(CommitteeVote::UpToSeats);
        assert!(
            ballots(&single_page)
                .iter()
                .all(|ballot| ballot.contains("<small>第一次业主大会　第 1 页，共 1 页</small>"))
        );
        assert!(!single_page.contains("一起装进信封"));

        let mut package = package(CommitteeVote::UpToSeats);
        for number in 0..12 {
            let text = format!("第一段。\n{}", "关于事项的说明文字。".repeat(20));
            package.items.push(AgendaItem::Matter(AgendaMatter {
                subject: Subject::PropertyCompany,
                title: format!("其他事项{number}"),
                text,
                amount: None,
                annexes: Vec::new(),
            }));
        }

        let page = render_package(&package);
        let sheets = ballots(&page);
        let total = sheets.len() / 2;
        assert!(total > 2 && sheets.len() == 2 * total, "{}", sheets.len());
        for (index, sheet) in sheets.iter().enumerate() {
            let mark = format!(
                "<small>第一次业主大会　第 {} 页，共 {total} 页</small>",
                index % total + 1
            );
            assert!(sheet.contains(&mark), "{sheet}");
            assert!(sheet.contains("89.56 平方米"), "papers are weighed sheet by sheet");
            // The sheet is the same for every voter.
            assert_eq!(*sheet, sheets[index % total]);
            for hidden in ["K7P4", "AAAA", "王**", "501", "svg"] {
                assert!(!sheet.contains(hidden), "{hidden}: {sheet}");
            }
        }

        assert_eq!(page.matches(&format!("这张票共 {total} 页，请一起装进信封。")).count(), 2);
        assert_eq!(page.matches("<svg").count(), 2, "one label each");
        assert_eq!(page.matches("□").count(), 2 * (7 + 1 + 14 * 3));
    }

    #[test]
    fn a_ballot_with_two_or_nine_offers_fits_on_one_sheet() {
        for (count, name) in [(2, "ballots_two_offers.html"), (9, "ballots_nine_offers.html")] {
            let agenda = Agenda {
                items: vec![AgendaItem::Choice(build_choice(count))],
                ..package(CommitteeVote::Each)
            };
            let page = render_package(&agenda);
            snapshot::assert_snapshot(name, &page);
            assert_eq!(
                (ballots(&page).len(), page.matches('□').count()),
                (2, 2 * (count + 2)),
                "a sheet for each voter"
            );
            assert!(page.contains("物业费：1.10 元/㎡·月；期限：三年") && !page.contains("<绿园>"));
        }
    }

    #[test]
    fn a_long_text_is_replaced_by_a_reference_to_the_notice() {
        let render_with = |text: String| {
            let mut package = package(CommitteeVote::UpToSeats);
            let Some(AgendaItem::Matter(matter)) = package.items.get_mut(1) else { panic!() };
            matter.text = text;
            render_package(&package)
        };

        let page = render_with("条".repeat(900));
        assert!(page.contains("全文共 900 字，见张贴的会议公告") && !page.contains("条条"));
        assert_eq!(ballots(&page).len(), 2, "a sheet for each voter");

        let page = render_with(format!("一\n\n{}", "条".repeat(200)));
        assert!(page.contains("条条") && page.contains("<p class=\"text\">&nbsp;</p>"));
    }

    #[test]
    fn short_rule_texts_are_replaced_by_a_reference_only_if_that_saves_a_sheet() {
        let matter = |subject, text: &str| {
            AgendaItem::Matter(AgendaMatter {
                subject,
                title: "是否通过".into(),
                text: text.into(),
                amount: None,
                annexes: Vec::new(),
            })
        };
        let rules = || matter(Subject::RulesOfProcedure, &["遛狗要牵绳。"; 8].join("\n"));

        let mut agenda = package(CommitteeVote::UpToSeats);
        agenda.items.extend([rules(), matter(Subject::OtherMajor, "")]);
        let page = render_package(&agenda);
        assert_eq!(ballots(&page).len(), 2, "a sheet for each voter");
        assert!(page.contains("全文共") && !page.contains("遛狗") && page.contains("合同三年。"));

        agenda.items = vec![rules()];
        assert!(render_package(&agenda).contains("遛狗"));
    }

    #[test]
    fn a_ballot_takes_as_few_sheets_as_it_can() {
        let matter = |title: &str, text: &str| {
            AgendaItem::Matter(AgendaMatter {
                subject: Subject::PropertyCompany,
                title: title.into(),
                text: text.into(),
                amount: None,
                annexes: Vec::new(),
            })
        };

        let mut usual = package(CommitteeVote::Each);
        usual
            .items
            .push(matter("是否把中央绿地改为停车位", "占用绿地约600平方米，新增停车位24个。"));
        let page = render_package(&usual);
        assert_eq!(ballots(&page).len(), 2, "a sheet for each voter");
        snapshot::assert_snapshot("ballots.html", &page);

        let mut long = package(CommitteeVote::UpToSeats);
        if let Some(AgendaItem::Committee(committee)) = long.items.first_mut() {
            committee.candidates =
                (0..54).map(|number| candidate("欧阳小明", &format!("{number}栋"))).collect();
        }
        for length in [0, 30, 300, 1_200] {
            long.items
                .push(matter(&"题".repeat(30 + length / 10), &"合同全文，\n".repeat(length / 60)));
            long.items.push(matter("是否续筹维修资金", &"说明文字".repeat(length / 4)));
        }
        snapshot::assert_snapshot("ballots_long.html", &render_package(&long));
    }
}
