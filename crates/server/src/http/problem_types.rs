//! The pages at `/problems`, which describe each error's `type` (RFC 9457, 3.1.1). They are
//! generated from the tables that the errors themselves come from.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use actix_web::http::Method;
use maud::{DOCTYPE, Html, html};
use yepiao_flows::{Description, Samples as _};

use crate::http::problem::describe_refusal;
use crate::http::problem_hints::find_hint;
use crate::prelude::*;

const STYLE: &str = "body { font: 1rem/1.6 system-ui, sans-serif; max-width: 44rem; \
                     margin: 2rem auto; padding: 0 1rem } section { margin: 2rem 0 }";

/// One of the messages that come with an error code.
#[derive(PartialEq)]
pub(super) struct Message {
    pub(super) status: u16,
    pub(super) title: Text<String>,
    /// An example `detail` with made-up dates and numbers. Poll step errors all have the same
    /// title, so this is needed to distinguish them.
    pub(super) sample_detail: Option<Text<String>>,
}

/// Every error code with its messages.
pub(super) static MESSAGES: LazyLock<BTreeMap<&str, Vec<Message>>> = LazyLock::new(|| {
    let mut messages_by_code: BTreeMap<&str, Vec<Message>> = BTreeMap::new();
    for sample in Code::samples() {
        let Description { status, code, text } = sample.describe();
        let sample_detail = match sample {
            Code::Refused(refusal @ Refusal::Course(_)) => Some(describe_refusal(refusal).1),
            _ => None,
        };

        let message = Message { status, title: text, sample_detail };
        let messages = messages_by_code.entry(code).or_default();
        if !messages.contains(&message) {
            messages.push(message);
        }
    }
    messages_by_code
});

/// Adds the list of all errors, and a page for each.
pub fn routes(router: &mut Router) {
    for method in [Method::GET, Method::HEAD] {
        router.add_undocumented(method.clone(), "/problems", list_problem_types);
        router.add_undocumented(method, "/problems/{code}", show_problem_type);
    }
}

async fn list_problem_types(call: Call) -> Answer {
    static PAGE: LazyLock<String> = LazyLock::new(|| {
        let content = html! {
            @for (code, messages) in MESSAGES.iter() {
                h2 { a href={ "/problems/" (code) } { (code) } }
                (render_messages(code, messages))
            }
        };
        render_page("错误代码 Error codes", &content)
    });

    call.to_response(Ok(reply::page(&PAGE)))
}

async fn show_problem_type(call: Call) -> Answer {
    let code = call.path_param("code").unwrap_or_default();
    let messages = MESSAGES.get(code).ok_or_else(|| call.problem(Code::NotFound.into()))?;

    call.to_response(Ok(reply::page(&render_page(code, &render_messages(code, messages)))))
}

fn render_messages(code: &str, messages: &[Message]) -> Html {
    html! {
        @for message in messages {
            @let [chinese, english] = &message.title;
            section {
                strong { "HTTP " (message.status) }
                p lang="zh-CN" { (chinese) }
                p { (english) }
                @if let Some([chinese, english]) = &message.sample_detail {
                    p lang="zh-CN" { "例如：" (chinese) }
                    p { "For example: " (english) }
                }
            }
        }
        @if let Some([chinese, english]) = find_hint(code) {
            p lang="zh-CN" { (render_hint(chinese)) }
            p { (render_hint(english)) }
        }
    }
}

/// Shows the text between backticks as code.
fn render_hint(hint: &str) -> Html {
    let parts = hint.split('`').zip([false, true].into_iter().cycle());
    html! {
        @for (text, is_code) in parts {
            @if is_code { code { (text) } } @else { (text) }
        }
    }
}

fn render_page(heading: &str, content: &Html) -> String {
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light dark";
                title { (heading) " · Yepiao API" }
                style { (STYLE) }
            }
            body {
                nav {
                    a href="/api/docs" { "接口说明 API reference" }
                    " · "
                    a href="/problems" { "错误代码 Error codes" }
                }
                main {
                    h1 { (heading) }
                    (content)
                }
            }
        }
    };
    page.into_string()
}
