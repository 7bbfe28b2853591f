//! Explains why a JSON body was rejected, by comparing it with its OpenAPI schema.
//!
//! Only serde decides whether a body is accepted. Its errors are not shown, because they quote the
//! value, stop at the first mistake, and lose their position inside a tagged enum.

use std::collections::BTreeMap;

use serde_json::Value;
use serde_json::value::RawValue;
use utoipa::openapi::{RefOr, Schema};
use yepiao_election::language::Text;
use yepiao_flows::InvalidField;

/// Keeps the response small, however many mistakes a body has.
const MAX_ERRORS: usize = 20;
const MAX_NAME_LEN: usize = 40;
/// Allows names such as `sha256`, but not verification codes, phone numbers or ID numbers.
const MAX_DIGITS_IN_NAME: usize = 3;

/// An object's fields. Values stay unparsed, because a tree of them can take a hundred times as
/// much memory as the body.
type Fields<'j> = BTreeMap<String, &'j RawValue>;

/// An error for a field that is missing, unknown or of the wrong type.
pub(super) fn malformed(pointer: &str, messages: Text<impl Into<String>>) -> InvalidField {
    InvalidField {
        pointer: pointer.to_owned(),
        code: "malformed",
        messages: messages.map(Into::into),
    }
}

/// Whether a key from the request is safe to echo in an error. Other keys may be personal data.
pub(super) fn is_field_name(key: &str) -> bool {
    (1..=MAX_NAME_LEN).contains(&key.len())
        && key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte))
        && key.bytes().filter(u8::is_ascii_digit).count() <= MAX_DIGITS_IN_NAME
}

/// Reports the position of a JSON syntax error.
pub(super) fn syntax_error(error: &serde_json::Error) -> InvalidField {
    let line = error.line();
    let column = error.column();
    let messages = [
        format!("第 {line} 行第 {column} 列不是有效的 JSON（UTF-8 编码）"),
        format!("Expected valid UTF-8 JSON at line {line}, column {column}"),
    ];
    malformed("", messages)
}

/// Lists the mistakes in a body that serde rejected at the pointer `rejected_at`. `components` are
/// the schemas that `schema` refers to.
pub(super) fn explain(
    bytes: &[u8],
    rejected_at: &str,
    schema: &RefOr<Schema>,
    components: Vec<(String, RefOr<Schema>)>,
) -> Vec<InvalidField> {
    let body: &RawValue = match serde_json::from_slice(bytes) {
        Ok(body) => body,
        Err(error) => return vec![syntax_error(&error)],
    };

    let schema = serde_json::to_value(schema).unwrap_or_default();
    let components = serde_json::to_value(BTreeMap::from_iter(components)).unwrap_or_default();
    let mut checker = Checker { components: &components, rejected_at, errors: Vec::new() };
    checker.check(body, &schema, "");

    // A schema cannot express everything that serde checks, such as a field that occurs twice.
    let mut errors = checker.errors;
    let is_explained = errors.iter().any(|error| error.pointer.starts_with(rejected_at));
    if !is_explained && errors.len() < MAX_ERRORS {
        let messages = [
            "这里有重复的字段，或者有不能用的值；请对照 /api/docs 里的说明",
            "This contains a duplicate field or an unsupported value. See its schema at /api/docs",
        ];
        errors.insert(0, malformed(rejected_at, messages));
    }
    errors
}

struct Checker<'s> {
    components: &'s Value,
    rejected_at: &'s str,
    errors: Vec<InvalidField>,
}

impl<'s> Checker<'s> {
    fn is_full(&self) -> bool {
        self.errors.len() >= MAX_ERRORS
    }

    fn report(&mut self, pointer: &str, messages: Text<String>) {
        if !self.is_full() {
            self.errors.push(malformed(pointer, messages));
        }
    }

    fn resolve(&self, schema: &'s Value) -> &'s Value {
        keyword(schema, "$ref")
            .as_str()
            .and_then(|target| target.strip_prefix("#/components/schemas/"))
            .map_or(schema, |name| keyword(self.components, name))
    }

    fn check(&mut self, value: &RawValue, schema: &'s Value, pointer: &str) {
        if self.is_full() {
            return;
        }

        let schema = self.resolve(schema);
        let variants = list(schema, "oneOf");
        if !variants.is_empty() {
            self.check_variants(value, variants, pointer);
        } else if !has_expected_type(value, schema) {
            self.report(pointer, describe_expected(schema));
        } else if let Ok(fields) = serde_json::from_str::<Fields<'_>>(value.get()) {
            if keyword(schema, "additionalProperties").as_bool() == Some(false) {
                self.report_unknown_fields(&fields, schema, pointer);
            }
            self.check_fields(&fields, schema, pointer);
        } else if let Ok(items) = serde_json::from_str::<Vec<&RawValue>>(value.get()) {
            if let Some(length) = keyword(schema, "minItems").as_u64()
                && keyword(schema, "maxItems").as_u64() == Some(length)
                && u64::try_from(items.len()) != Ok(length)
            {
                let messages =
                    [format!("应正好有 {length} 项"), format!("Expected exactly {length} items")];
                self.report(pointer, messages);
            }
            for (index, item) in items.into_iter().enumerate() {
                self.check(item, keyword(schema, "items"), &format!("{pointer}/{index}"));
            }
        } else if pointer == self.rejected_at {
            // The type is right, so this is a number that is too large, or a text such as a date.
            let [chinese, english] = describe_expected(schema);
            let messages = [
                format!("超出了范围，或者格式不对；{chinese}"),
                format!("This is out of range or in the wrong format. {english}"),
            ];
            self.report(pointer, messages);
        }
    }

    /// In this API, `oneOf` is either an `Option` or an enum whose variant is named by a tag field.
    fn check_variants(&mut self, value: &RawValue, variants: &'s [Value], pointer: &str) {
        let is_null = |variant: &Value| keyword(variant, "type").as_str() == Some("null");
        if variants.iter().any(is_null) {
            let inner = variants.iter().find(|variant| !is_null(variant));
            if let Some(inner) = inner.filter(|_| value.get() != "null") {
                self.check(value, inner, pointer);
            }
            return;
        }

        let Some(first) = variants.first() else { return };
        let Some((tag_field, _)) = find_tag(first) else { return };
        let Ok(fields) = serde_json::from_str::<Fields<'_>>(value.get()) else {
            self.report(pointer, describe_expected(first));
            return;
        };

        let tag = fields.get(tag_field).and_then(|tag| parse_string(tag)).unwrap_or_default();
        match variants.iter().find(|variant| find_tag(variant) == Some((tag_field, tag.as_str()))) {
            Some(variant) => {
                // utoipa does not copy an enum's `deny_unknown_fields` to its variants.
                self.report_unknown_fields(&fields, variant, pointer);
                self.check_fields(&fields, variant, pointer);
            }
            None => {
                let tags: Vec<&str> =
                    variants.iter().filter_map(find_tag).map(|(_, tag)| tag).collect();
                self.report(&child_pointer(pointer, tag_field), describe_choices(&tags));
            }
        }
    }

    fn report_unknown_fields(&mut self, fields: &Fields<'_>, schema: &Value, pointer: &str) {
        let properties = keyword(schema, "properties");
        let unknown = fields.keys().filter(|name| properties.get(name.as_str()).is_none());
        for name in unknown.take(MAX_ERRORS) {
            let [chinese, english] = describe_fields(properties);
            let messages =
                [format!("有不认识的字段；{chinese}"), format!("Unknown field. {english}")];
            self.report(&child_pointer(pointer, name), messages);
        }
    }

    fn check_fields(&mut self, fields: &Fields<'_>, schema: &'s Value, pointer: &str) {
        let properties = keyword(schema, "properties");
        for name in strings(schema, "required") {
            if !fields.contains_key(name) {
                let [chinese, english] = describe_expected(self.resolve(keyword(properties, name)));
                let messages =
                    [format!("缺少这个字段；{chinese}"), format!("Missing field. {english}")];
                self.report(&child_pointer(pointer, name), messages);
            }
        }

        let map_values = schema.get("additionalProperties").filter(|values| values.is_object());
        for (name, value) in fields {
            if let Some(field_schema) = properties.get(name.as_str()).or(map_values) {
                self.check(value, field_schema, &child_pointer(pointer, name));
            }
        }
    }
}

/// Returns the pointer to a field, or to its parent if the field's name is unsafe to echo.
fn child_pointer(parent: &str, name: &str) -> String {
    if is_field_name(name) { format!("{parent}/{name}") } else { parent.to_owned() }
}

fn keyword<'s>(schema: &'s Value, name: &str) -> &'s Value {
    schema.get(name).unwrap_or(&Value::Null)
}

fn list<'s>(schema: &'s Value, name: &str) -> &'s [Value] {
    keyword(schema, name).as_array().map_or_default(Vec::as_slice)
}

/// The value of a keyword that holds one string or a list of them.
fn strings<'s>(schema: &'s Value, name: &str) -> Vec<&'s str> {
    let single = keyword(schema, name).as_str();
    list(schema, name).iter().filter_map(Value::as_str).chain(single).collect()
}

/// The name and value of a variant's tag, which is the field that has only one possible value.
fn find_tag(variant: &Value) -> Option<(&str, &str)> {
    let properties = keyword(variant, "properties").as_object()?;
    properties.iter().find_map(|(name, schema)| match list(schema, "enum") {
        [Value::String(tag)] => Some((name.as_str(), tag.as_str())),
        _ => None,
    })
}

fn parse_string(value: &RawValue) -> Option<String> {
    serde_json::from_str(value.get()).ok()
}

/// Lengths are not checked here, because the flows report them with their own messages.
fn has_expected_type(value: &RawValue, schema: &Value) -> bool {
    let text = value.get();
    let limit = |name| keyword(schema, name).as_i64().map(i128::from);
    let is_of_type = |name: &str| match name {
        "null" => text == "null",
        "boolean" => text == "true" || text == "false",
        "object" => text.starts_with('{'),
        "array" => text.starts_with('['),
        "integer" => text.parse::<i128>().is_ok_and(|number| {
            limit("minimum").is_none_or(|minimum| number >= minimum)
                && limit("maximum").is_none_or(|maximum| number <= maximum)
        }),
        "string" => parse_string(value).is_some_and(|string| {
            let choices = strings(schema, "enum");
            choices.is_empty() || choices.contains(&string.as_str())
        }),
        _ => true,
    };

    let types = strings(schema, "type");
    types.is_empty() || types.into_iter().any(is_of_type)
}

fn describe_choices(choices: &[&str]) -> Text<String> {
    [
        format!("应为其中之一：{}", choices.join("、")),
        format!("Expected one of: {}", choices.join(", ")),
    ]
}

fn describe_fields(properties: &Value) -> Text<String> {
    let is_ignored = |field: &Value| {
        keyword(field, "$ref").as_str() == Some("#/components/schemas/IgnoredField")
    };
    let fields = properties.as_object().into_iter().flatten();
    let names: Vec<&str> =
        fields.filter(|(_, field)| !is_ignored(field)).map(|(name, _)| name.as_str()).collect();

    if names.is_empty() {
        return ["应为空对象", "Expected an empty object"].map(String::from);
    }
    describe_choices(&names)
}

/// Describes the kind of value that a schema expects.
pub(super) fn describe_expected(schema: &Value) -> Text<String> {
    let choices = strings(schema, "enum");
    if !choices.is_empty() {
        return describe_choices(&choices);
    }

    let expected_type = strings(schema, "type").into_iter().find(|name| *name != "null");
    let messages = match (expected_type, keyword(schema, "format").as_str()) {
        (Some("integer"), _) => return describe_integer(schema),
        (_, Some("date")) => ["应为日期，如 2027-03-20", "Expected a date such as 2027-03-20"],
        (_, Some("date-time")) => {
            ["应为时间，如 2027-03-20T01:00:00Z", "Expected a time such as 2027-03-20T01:00:00Z"]
        }
        (Some("string"), _) => ["应为字符串", "Expected a string"],
        (Some("boolean"), _) => ["应为 true 或 false", "Expected true or false"],
        (Some("array"), _) => ["应为数组", "Expected an array"],
        (Some("object"), _) => ["应为对象", "Expected an object"],
        _ => ["请对照 /api/docs 里的说明", "See its schema at /api/docs"],
    };
    messages.map(String::from)
}

fn describe_integer(schema: &Value) -> Text<String> {
    match (schema.get("minimum"), schema.get("maximum")) {
        (Some(minimum), Some(maximum)) => [
            format!("应为 {minimum} 到 {maximum} 的整数"),
            format!("Expected an integer from {minimum} to {maximum}"),
        ],
        (Some(minimum), None) => [
            format!("应为不小于 {minimum} 的整数"),
            format!("Expected an integer of at least {minimum}"),
        ],
        (None, Some(maximum)) => [
            format!("应为不大于 {maximum} 的整数"),
            format!("Expected an integer of at most {maximum}"),
        ],
        (None, None) => ["应为整数", "Expected an integer"].map(String::from),
    }
}
