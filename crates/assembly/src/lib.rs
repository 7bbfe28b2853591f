//! The owners' meeting procedure: roll import, poll states, nominations, notices and messages.
//!
//! This is separate from [`yepiao_election`] because auditing a record uses none of it, so an
//! auditor need not read it. Many disputes are about events before the vote, though, such as a
//! short notice period or a list that changed after publication. The same design therefore applies:
//! functions are pure, time and randomness are parameters, and errors say what is missing.
//!
//! | module | what it decides |
//! |---|---|
//! | [`roll_import`] | spreadsheets to rows of an owner roll |
//! | [`course`] | states and legal periods of a poll, and who may do what |
//! | [`nomination`] | nomination forms, reviews, the order on the ballot |
//! | [`notice`] | texts and periods of public notices 公告 |
//! | [`message`] | texts and quiet hours of SMS |
//! | `ballot_kind` | secret and signed paper ballots |
//! | `board` | entries on the community's notice board, and whether accounts add up |
//! | `convener` | who convenes a meeting, and how documents name that body |
//! | `duties` | what local law requires between polls |
//! | `meaning` | what a poll and its items mean, whatever their wording |
//! | `meeting` | whether a meeting of the committee has resolved something |
//! | `filing` | what an office asks for when a result is filed |
//! | `scope` | how titles and notices name the part of the community that decides |
//! | `fund` | which costs are split over the units |
//! | `term` | the term of a committee, its people and its duties |
//! | `seats` | who holds which seat, computed from a term's facts |
//! | `agreed_shares` | shares of a cost by agreed weights, and what is published of them |
//! | `list` | the rules of non-secret consultations |
//! | `place` | what staff are told about a province or city |
//! | `plan` | the proposed calendar |
//! | `finding` | warnings that do not block a step |
//! | `caveat` | warnings about local law that accompany a result |
//! | `unsupported_place` | warnings for places that have no rule set |
//! | `pasted` | what is dropped from a text that somebody pastes |
//! | `relay` | who speaks for which body, and the mark 代录 |
//! | [`role`] | roles of the staff |
//! | `short_code` | the 查票码 in a form that people can type |
//! | `spelling` | how names, flats, floors, phone numbers and sums are read, compared and found in a text |
//!
//! This crate is internal to Yepiao. Other programs should use `yepiao::assembly`, which is stable.

// Clippy has settings that exempt tests from its panic lints, but not from these two.
#![cfg_attr(test, allow(clippy::arithmetic_side_effects, clippy::as_conversions))]

#[cfg(feature = "service")]
pub mod agreed_shares;
pub mod ballot_kind;
#[cfg(feature = "service")]
pub mod board;
#[cfg(feature = "service")]
pub mod caveat;
pub mod convener;
pub mod course;
mod day;
#[cfg(feature = "service")]
pub mod duties;
pub mod encoding;
pub mod english;
#[cfg(feature = "service")]
mod enums;
#[cfg(feature = "service")]
pub mod filing;
#[cfg(feature = "service")]
pub mod finding;
#[cfg(feature = "service")]
pub mod fund;
#[cfg(feature = "service")]
pub mod list;
#[cfg(feature = "service")]
pub mod meaning;
#[cfg(feature = "service")]
pub mod meeting;
pub mod message;
pub mod nomination;
pub mod notice;
pub mod pasted;
#[cfg(feature = "service")]
pub mod petition;
#[cfg(feature = "service")]
pub mod place;
#[cfg(feature = "service")]
pub mod plan;
#[cfg(feature = "service")]
pub mod relay;
pub mod role;
pub mod roll_import;
#[cfg(feature = "service")]
pub mod scope;
pub mod search;
#[cfg(feature = "service")]
pub mod seats;
#[cfg(feature = "service")]
pub mod short_code;
pub mod spelling;
#[cfg(feature = "service")]
pub mod term;
#[cfg(feature = "service")]
pub mod unsupported_place;
#[cfg(test)]
#[cfg(feature = "service")]
mod web_rules;
