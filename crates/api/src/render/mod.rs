//! Output for people: web pages, printed sheets, pictures and QR codes.

pub mod pages;
pub mod picture;
pub mod print;
pub mod qr;
pub(super) mod share_card;
pub mod site;
pub mod workbook;
