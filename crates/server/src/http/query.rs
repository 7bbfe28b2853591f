//! Explains what is wrong with the query parameters of a URL.

use actix_web::error::QueryPayloadError;
use actix_web::http::Method;
use actix_web::{HttpRequest, web};
use serde_json::Value;
use utoipa::openapi::OpenApi;
use utoipa::openapi::path::ParameterIn;
use yepiao_flows::InvalidField;

use crate::http::{body_errors, document};
use crate::prelude::*;

/// The query parameters of all routes. serde does not say which parameter has the wrong type, so
/// their schemas are used to find it.
pub struct QueryParameters(Vec<QueryParameter>);

struct QueryParameter {
    method: Method,
    route: String,
    name: String,
    description: Option<String>,
    schema: Value,
}

impl QueryParameters {
    /// Collects the parameters that a document describes.
    pub fn new(openapi: OpenApi) -> Self {
        let mut all = Vec::new();
        for (route, mut item) in openapi.paths.paths {
            for (method, operation) in document::operation_slots(&mut item) {
                let in_query = operation
                    .iter()
                    .flat_map(document::parameters)
                    .filter(|parameter| parameter.parameter_in == ParameterIn::Query);
                all.extend(in_query.map(|parameter| QueryParameter {
                    method: method.clone(),
                    route: route.clone(),
                    name: parameter.name.clone(),
                    description: parameter.description.clone(),
                    schema: serde_json::to_value(&parameter.schema).unwrap_or_default(),
                }));
            }
        }
        Self(all)
    }

    fn of_route(&self, request: &HttpRequest) -> impl Iterator<Item = &QueryParameter> {
        let route = request.match_pattern().unwrap_or_default();
        let method = request.method();
        self.0
            .iter()
            .filter(move |parameter| parameter.route == route && parameter.method == *method)
    }

    /// Quotes the parameter's English description, which names its allowed values.
    fn describe_missing(&self, request: &HttpRequest, name: &str) -> Text<String> {
        let parameter = self.of_route(request).find(|parameter| parameter.name == name);

        let chinese = format!("网址里少了参数 {name}");
        let english = format!("The query parameter {name} is missing");
        match parameter.and_then(|parameter| parameter.description.as_deref()) {
            Some(hint) => [format!("{chinese}（{hint}）"), format!("{english}. {hint}")],
            None => [chinese, english],
        }
    }

    fn find_type_errors(&self, request: &HttpRequest) -> Vec<InvalidField> {
        let given = web::Query::<Vec<(String, String)>>::from_query(request.query_string())
            .map_or_default(web::Query::into_inner);

        let mut errors = Vec::new();
        for parameter in self.of_route(request) {
            if given.iter().any(|(name, text)| *name == parameter.name && !parameter.accepts(text))
            {
                let expected = body_errors::describe_expected(&parameter.schema);
                errors.push(body_errors::malformed(&format!("/{}", parameter.name), expected));
            }
        }
        errors
    }
}

impl QueryParameter {
    fn accepts(&self, text: &str) -> bool {
        let minimum = self.schema.get("minimum").and_then(Value::as_i64).unwrap_or(i64::MIN);
        match self.schema.get("type").and_then(Value::as_str) {
            Some("boolean") => text.parse::<bool>().is_ok(),
            Some("integer") => text.parse::<i64>().is_ok_and(|number| number >= minimum),
            _ => true,
        }
    }
}

/// Builds the error response for an invalid query string. A missing parameter is reported like a
/// missing field. For an unknown parameter, the response lists the valid names and does not repeat
/// the given one, which is untrusted input.
pub fn query_problem(
    request: &HttpRequest,
    error: &QueryPayloadError,
    parameters: &QueryParameters,
) -> Problem {
    // serde reports the error only as text.
    let message = match error {
        QueryPayloadError::Deserialize(error) => error.to_string(),
        _ => String::new(),
    };

    if let Some(name) = message.strip_circumfix("missing field `", '`') {
        let messages = parameters.describe_missing(request, name);
        let missing_field = InvalidField { pointer: format!("/{name}"), code: "empty", messages };
        return Problem::new(request, Code::Unfit).with_invalid_fields(vec![missing_field]);
    }

    let problem = Problem::new(request, Code::BadCursor)
        .with_invalid_fields(parameters.find_type_errors(request));
    match explain_serde_error(&message) {
        Some(messages) => problem.with_detail(messages),
        None => problem,
    }
}

/// Explains serde's error message in Chinese and English.
fn explain_serde_error(message: &str) -> Option<Text<String>> {
    if let Some(name) = message.strip_circumfix("duplicate field `", '`') {
        return Some([
            format!("参数 {name} 写了两次"),
            format!("The parameter {name} appears twice."),
        ]);
    }

    let (_, known) = message.strip_prefix("unknown field `")?.rsplit_once("`, expected ")?;
    // After splitting at backticks, every second piece is a name.
    let known_names: Vec<&str> = known.split('`').skip(1).step_by(2).collect();
    Some([
        format!("这里可以用的参数：{}", known_names.join("、")),
        format!("Supported parameters: {}.", known_names.join(", ")),
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_query_error_lists_the_valid_parameters_without_echoing_the_unknown_one() {
        let english_text = |message: &str| explain_serde_error(message).map(|[_, english]| english);
        let unknown = "unknown field `<b>`, expected one of `x`, expected `cursor`, `limit`";
        assert_eq!(english_text(unknown).as_deref(), Some("Supported parameters: cursor, limit."));
        assert_eq!(
            english_text("unknown field `a`, expected `cursor` or `limit`").as_deref(),
            Some("Supported parameters: cursor, limit.")
        );
        assert_eq!(
            english_text("duplicate field `limit`").as_deref(),
            Some("The parameter limit appears twice.")
        );
        assert_eq!(english_text("invalid digit found in string"), None);
    }
}
