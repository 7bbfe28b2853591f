//! Scans and photos in the printable version of the filing bundle. They are linked, because
//! embedding them would more than double the bundle's size.

use maud::{Html, html};

use crate::render::print::frame::{Closing, Frame};

pub(super) const STYLE: &str = include_str!("styles/pictures.css");

/// How large a picture is printed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum PictureSize {
    /// Each scan gets a page of its own, so that it is legible.
    Scan,
    /// Photos are printed six per page.
    Photo,
}

/// Renders pictures below a title. Each picture is a path in the bundle and a caption. Renders
/// nothing if there are none.
pub fn render(
    frame: &Frame,
    title: &str,
    size: PictureSize,
    pictures: &[(String, String)],
) -> Html {
    if pictures.is_empty() {
        return html! {};
    }

    let body = html! {
        @for (path, caption) in pictures {
            figure {
                img src=(path) alt="看不到图片时，请先把备案包全部解压，再打开这个文件。"; figcaption { (caption) }
            }
        }
    };

    let class = if size == PictureSize::Scan { "pictures scans" } else { "pictures" };
    Frame { closing: Closing::Omitted, ..frame.clone() }.render_plain(class, title, body)
}
