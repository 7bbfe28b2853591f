//! Output for people: web pages, printed sheets, pictures and QR codes.

pub(super) mod pages;
pub(super) mod picture;
pub(super) mod print;
pub(super) mod qr;
pub(super) mod share_card;
pub(super) mod site;
