//! The web pages, which `build.rs` builds from `src/web`.

use rust_embed::RustEmbed;
use yepiao_server::BuiltPages;

// Defines `struct Built`, which embeds the folder that `build.rs` chose.
include!(concat!(env!("OUT_DIR"), "/pages.rs"));

/// The files that are embedded in the program.
pub const PAGES: BuiltPages = BuiltPages {
    list: || Built::iter().collect(),
    read: |name| Built::get(name).map(|file| file.data),
};
