//! Output for people: web pages, printed sheets, pictures and QR codes.

pub(super) mod page_files;
pub mod pages;
pub(super) mod pdf;
pub mod picture;
pub mod print;
pub mod qr;
pub(super) mod share_card;
pub mod site;
mod static_file;
pub mod workbook;
