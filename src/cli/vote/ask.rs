//! Prompts the voter on the terminal.

use std::io::{self, BufRead as _};

use yepiao_election::ballot::make::Selection;
use yepiao_election::parameters::Question;

use crate::cli::prelude::*;

/// The next line of standard input.
pub(super) fn line(lang: Language) -> Result<Zeroizing<String>, CommandError> {
    let mut line = Zeroizing::new(String::with_capacity(256));
    let read = io::stdin().lock().read_line(&mut line);
    match read {
        Ok(1..) => Ok(Zeroizing::new(line.trim().to_owned())),
        _ => Err(CommandError::new(lang.pick(
            "输入到此为止，还缺一个回答",
            "the input ended before all questions were answered",
        ))),
    }
}

/// Asks each question until the voter gives a valid answer.
pub(super) fn choices(
    questions: &[Question],
    lang: Language,
) -> Result<Vec<Selection>, CommandError> {
    questions.iter().map(|question| prompt_for_selection(question, lang)).collect()
}

fn prompt_for_selection(question: &Question, lang: Language) -> Result<Selection, CommandError> {
    print_error(&format!("\n{}", printable(&question.question, 1000)));
    for (number, answer) in (1_usize..).zip(&question.answers) {
        print_error(&format!("  {number}. {}", printable(answer, 200)));
    }

    let blank = if question.allows_blank() {
        lang.pick("，空白票请输入 0", ", or 0 for a blank vote")
    } else {
        ""
    };
    let min = question.min;
    let max = question.max;
    let what = if min == max { format!("{max}") } else { format!("{min}-{max}") };
    print_error(&lang.select([
        format!("请输入 {what} 个编号，用空格隔开{blank}："),
        format!("enter {what} of the numbers, separated by spaces{blank}:"),
    ]));

    loop {
        let typed = line(lang)?;
        if let Some(selection) = parse_selection(question, &typed) {
            return Ok(selection);
        }
        print_error(lang.pick(
            "编号或个数不对，请再输一次：",
            "invalid selection or wrong number of choices; try again:",
        ));
    }
}

/// Parses the option numbers that the voter typed. Returns `None` for an invalid selection.
fn parse_selection(question: &Question, typed: &str) -> Option<Selection> {
    let numbers: Vec<usize> =
        typed.split_whitespace().map(str::parse).collect::<Result<_, _>>().ok()?;
    if numbers == [0] {
        return question.allows_blank().then_some(Selection::Blank);
    }

    let mut marks = vec![false; question.answers.len()];
    for number in &numbers {
        let mark = marks.get_mut(number.checked_sub(1)?)?;
        if std::mem::replace(mark, true) {
            return None;
        }
    }

    let count = u32::try_from(numbers.len()).ok()?;
    (question.min..=question.max).contains(&count).then_some(Selection::Answers(marks))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_only_selections_that_the_question_allows() {
        let answers = ["甲", "乙", "丙"].map(str::to_owned).to_vec();
        let question =
            Question { answers, blank: Some(true), min: 1, max: 2, question: "选举".into() };
        assert!(
            parse_selection(&question, " 3 1 ")
                == Some(Selection::Answers(vec![true, false, true]))
        );
        assert!(parse_selection(&question, "0") == Some(Selection::Blank));
        for wrong in ["", "4", "1 1", "1 2 3", "0 1", "x", "-1"] {
            assert!(parse_selection(&question, wrong).is_none(), "{wrong}");
        }
        let matter = Question { blank: None, max: 1, ..question };
        assert!(parse_selection(&matter, "0").is_none());
    }
}
