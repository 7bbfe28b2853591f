//! Explains what is wrong with the query parameters of a URL.

use actix_web::HttpRequest;
use actix_web::error::QueryPayloadError;
use yepiao_election::language::Text;
use yepiao_flows::{Explanation, InvalidField};

use crate::http::problem::{Code, Problem};

/// Builds the error response for an invalid query string. A missing parameter is reported like a
/// missing field. For an unknown parameter, the response lists the valid names and does not repeat
/// the given one, which is untrusted input.
pub fn query_problem(request: &HttpRequest, fault: &QueryPayloadError) -> Problem {
    // serde reports the error only as text.
    let message = match fault {
        QueryPayloadError::Deserialize(fault) => fault.to_string(),
        _ => String::new(),
    };
    if let Some(name) =
        message.strip_prefix("missing field `").and_then(|rest| rest.strip_suffix('`'))
    {
        let messages =
            [format!("网址里少了参数 {name}"), format!("the address lacks the parameter {name}")];
        let missing_field = InvalidField { pointer: format!("/{name}"), code: "empty", messages };
        return Problem::new(request, Code::Unfit).with_invalid_fields(vec![missing_field]);
    }
    let problem = Problem::new(request, Code::BadCursor);
    match explain_serde_error(&message) {
        Some(messages) => problem.with_explanation(Some(Box::new(Explanation {
            messages,
            latest: None,
            fields: Vec::new(),
        }))),
        None => problem,
    }
}

/// Explains serde's error message in Chinese and English.
fn explain_serde_error(message: &str) -> Option<Text<String>> {
    if let Some(name) =
        message.strip_prefix("duplicate field `").and_then(|rest| rest.strip_suffix('`'))
    {
        return Some([
            format!("参数 {name} 写了两次"),
            format!("The parameter {name} stands twice."),
        ]);
    }
    let (_, known) = message.strip_prefix("unknown field `")?.rsplit_once("`, expected ")?;
    // After splitting at backticks, every second piece is a name.
    let known_names: Vec<&str> = known.split('`').skip(1).step_by(2).collect();
    Some([
        format!("这里可以用的参数：{}", known_names.join("、")),
        format!("Parameters that exist here: {}.", known_names.join(", ")),
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_parameters_that_exist_are_named_and_never_the_unknown_one() {
        let english_text = |message: &str| explain_serde_error(message).map(|[_, english]| english);
        let unknown = "unknown field `<b>`, expected one of `x`, expected `cursor`, `limit`";
        assert_eq!(
            english_text(unknown).as_deref(),
            Some("Parameters that exist here: cursor, limit.")
        );
        assert_eq!(
            english_text("unknown field `a`, expected `cursor` or `limit`").as_deref(),
            Some("Parameters that exist here: cursor, limit.")
        );
        assert_eq!(
            english_text("duplicate field `limit`").as_deref(),
            Some("The parameter limit stands twice.")
        );
        assert_eq!(english_text("invalid digit found in string"), None);
    }
}
