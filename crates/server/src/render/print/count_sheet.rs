//! The count sheet for paper ballots (纸质选票计票单) as one printable HTML file. It shows the
//! totals on which two tellers agree, and has space for the signatures of as many tellers as the
//! place requires. It uses no external resources.

use maud::{Html, html};
use yepiao_assembly::place::Tellers;
use yepiao_election::weight::{SquareMetres, Weight};
use yepiao_flows::voting::results::paper_count::{CountMethod, SheetData};

use crate::render::print::frame::{Frame, Sheet};
use crate::render::print::{PAGE_NUMBER_STYLE, report};

const TITLE: &str = "纸质选票计票单";

const STYLE: &str = include_str!("styles/count_sheet.css");
/// Three rows of signatures.
const MAX_SIGNERS: usize = 12;

/// Explains that a paper ballot counts as issued as soon as it is printed for a home.
pub const ISSUED_NOTE: &str = "“发出”和“未收回”包括已经印给某一户、但没有交到业主手里的票。";

/// States how the two tellers arrived at their totals.
pub const fn describe_method(method: CountMethod) -> &'static str {
    match method {
        CountMethod::Independent => "两名计票人分别清点、分别录入，结果一致。",
        CountMethod::ReadAloud => {
            "本次采用唱票：一名计票人唱票并核对屏幕，另一名计票人录入，每张票录入一次。两人各用自己的账号确认了合计。"
        }
    }
}

/// Renders the sheet as HTML.
pub fn html(frame: &Frame, data: &SheetData, required: Option<Tellers>) -> String {
    let SheetData { serials, tellers, method, ballot_questions: questions, questions: totals } =
        data;
    let counts = [
        ("印制", serials.printed),
        ("发出", serials.issued),
        ("未用", serials.unused),
        ("收回", serials.returned),
        ("未收回", serials.outstanding),
        ("有效", serials.valid),
        ("作废", serials.void),
        ("重复", serials.duplicate),
    ];
    let body = html! {
        h2 { "票数" }
        table.counts {
            tr { @for (name, _) in counts { th { (name) } } }
            tr { @for (_, count) in counts { td { (count) } } }
        }
        @if serials.outstanding > 0 { p.note { (ISSUED_NOTE) } }
        div.beside {
            @for (number, (question, total)) in (1_u32..).zip(questions.iter().zip(totals)) {
                section {
                    h2 { (number) ". " (question.question) }
                    table.counts {
                        tr { th { "项目" } th { "人数" } th { "面积（平方米）" } }
                        @for (answer, weight) in question.answers.iter().zip(&total.options) {
                            (render_row(answer, *weight))
                        }
                        (render_row("有效票", total.valid))
                        (render_row("空白票", total.blank))
                        (render_row("无效票", total.invalid))
                    }
                }
            }
        }
    };

    let mut signers: Vec<String> =
        tellers.iter().map(|teller| format!("计票人 {}", teller.name)).collect();
    let line_count = required.map_or(0, count_signature_lines);
    let has_further_tellers = line_count > signers.len();
    if has_further_tellers {
        signers.resize(line_count, "计票人".to_owned());
    }

    let ending = html! {
        p { (describe_method(*method)) }
        @if let Some(required) = required { p { (describe_required_tellers(required)) } }
    };
    let sheet = Sheet {
        class: if has_further_tellers { "report many-signers" } else { "report" },
        title: TITLE,
        body,
        ending,
        signers: &signers,
        imprint: Vec::new(),
    };
    // The tellers sign on counting day, when the seal may not be at hand.
    let page = frame.clone().without_seal().render(&sheet);
    frame.to_document(TITLE, &[PAGE_NUMBER_STYLE, report::STYLE, STYLE], page).to_html()
}

fn count_signature_lines(Tellers { min, max }: Tellers) -> usize {
    usize::from(max.unwrap_or(min)).min(MAX_SIGNERS).max(min.into())
}

fn describe_required_tellers(Tellers { min, max }: Tellers) -> String {
    let number = max.map_or_else(|| format!("至少 {min} 名"), |max| format!(" {min} 至 {max} 名"));
    format!("按当地规定，计票人应有{number}。参加计票的每一位都请在下面签字。")
}

fn render_row(name: &str, weight: Weight) -> Html {
    html! { tr { td { (name) } td { (weight.people) } td { (SquareMetres(weight.area)) } } }
}

#[cfg(test)]
mod tests {
    use yepiao_election::paper::{QuestionTotals, Serials, Teller};
    use yepiao_election::parameters::Question;

    use super::*;

    #[test]
    fn the_sheet_shows_the_counts_and_escapes_user_text() {
        let question = |answers: &[&str]| Question {
            answers: answers.iter().map(|&answer| answer.to_owned()).collect(),
            blank: None,
            min: 1,
            max: 1,
            question: "是否选聘<绿园>物业".into(),
        };
        let weight = Weight { people: 2, area: 17_856 };
        let zero = Weight::ZERO;
        let totals = QuestionTotals {
            options: vec![weight, zero, zero],
            valid: weight,
            blank: zero,
            invalid: zero,
        };
        let tellers =
            ["王小明", "王小明（二）"].map(|name| Teller { name: name.into(), entered: 0 });
        let serials = Serials {
            printed: 5,
            issued: 3,
            unused: 2,
            returned: 2,
            outstanding: 1,
            valid: 2,
            void: 0,
            duplicate: 0,
        };

        let data = SheetData {
            serials,
            tellers: tellers.into(),
            method: CountMethod::Independent,
            ballot_questions: vec![question(&["同意", "反对", "弃权"])],
            questions: vec![totals],
        };

        let page = html(&Frame::example("", ""), &data, None);

        assert!(page.contains("<tr><td>同意</td><td>2</td><td>178.56</td></tr>"));
        assert!(page.contains("是否选聘&lt;绿园&gt;物业") && !page.contains("<绿园>"));
        assert!(
            page.contains("计票人 王小明（二）") && page.contains("<td>5</td><td>3</td><td>2</td>")
        );

        let count_lines = |required| {
            html(&Frame::example("", ""), &data, required).matches("年　　月　　日").count()
        };
        assert_eq!(count_lines(None), 2);
        for (min, max, lines) in
            [(5, Some(11), 11), (5, None, 5), (3, Some(30), 12), (15, None, 15)]
        {
            assert_eq!(count_lines(Some(Tellers { min, max })), lines);
        }
    }
}
