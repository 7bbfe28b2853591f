//! The link preview that a chat app shows when somebody shares the public page of a poll or a
//! community.
//!
//! For a site without a WeChat official account and its script, WeChat uses the page's title.
//! Depending on its version and on where the link is shared from, it also uses the Open Graph tags
//! or the first image of at least 300 pixels. Link crawlers run no scripts, so all of this has to
//! be in the HTML.

use maud::html;

/// The text of the link preview. It must not depend on the poll's state, because chat apps cache
/// previews for a long time.
pub(crate) const POLL_DESCRIPTION: &str =
    "业主大会的公开页：表决什么、进行到哪一步、结果怎样，都在这里。";
pub(crate) const COMMUNITY_DESCRIPTION: &str = "小区的公开页：公告、账目、表决和议事，都在这里。";

/// Returns the path of the first image on a page.
pub(crate) fn first_image_path(html: &str) -> Option<&str> {
    let (_, rest) = html.split_once("<img ")?;
    let (attributes, _) = rest.split_once('>')?;
    attributes.split('"').find(|value| value.starts_with("/assets/"))
}

/// Returns the page with this title and link preview tags. `origin` is `https://host`. `None` if
/// the page has no `<title>`.
pub(crate) fn with_link_preview(
    html: &str,
    title: &str,
    description: &'static str,
    origin: &str,
) -> Option<String> {
    let (before, rest) = html.split_once("<title>")?;
    let (_, after) = rest.split_once("</title>")?;

    let title = html! { (title) }.into_string();
    let image_tag = first_image_path(html).map(|path| {
        format!(
            "<meta property=\"og:image\" content=\"{}{path}\">",
            html! { (origin) }.into_string()
        )
    });

    Some(format!(
        "{before}<title>{title}</title><meta name=\"description\" content=\"{description}\"><meta \
         property=\"og:type\" content=\"website\"><meta property=\"og:site_name\" \
         content=\"业票\"><meta property=\"og:title\" content=\"{title}\"><meta \
         property=\"og:description\" content=\"{description}\">{}{after}",
        image_tag.unwrap_or_default()
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "<head><title>业票</title></head><body><img alt=\"\" src=\"/assets/base-0123.png\" hidden></body>";

    #[test]
    fn the_title_is_escaped_and_the_image_url_is_absolute() {
        let page = with_link_preview(
            PAGE,
            "</title><b>\"湖光\" & 南湖",
            POLL_DESCRIPTION,
            "https://vote.example.cn",
        )
        .unwrap();

        let title = "&lt;/title&gt;&lt;b&gt;&quot;湖光&quot; &amp; 南湖";
        assert!(page.starts_with(&format!("<head><title>{title}</title>")), "{page}");
        assert!(
            page.contains(&format!("<meta property=\"og:title\" content=\"{title}\">")),
            "{page}"
        );
        assert!(
            page.contains(
                "<meta property=\"og:image\" content=\"https://vote.example.cn/assets/base-0123.png\"></head>"
            )
        );
    }

    #[test]
    fn the_image_tag_is_omitted_when_the_page_has_no_image() {
        assert!(
            !with_link_preview(
                "<title>业票</title>",
                "湖光",
                POLL_DESCRIPTION,
                "https://vote.example.cn"
            )
            .unwrap()
            .contains("og:image")
        );
    }
}
