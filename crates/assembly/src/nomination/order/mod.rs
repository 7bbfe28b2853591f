//! The order of candidates on the ballot. The first candidate gets more votes, so a rule that
//! anyone can repeat decides the order.
//!
//! There are two rules: [`by_strokes`] 姓氏笔画, the custom of elections in China, and [`draw`], a
//! lot from a seed that nobody could choose.

mod ballot;
pub mod draw;
mod name;
mod strokes;

#[cfg(test)]
mod tests;

pub use ballot::StrokeOrder;
pub use name::{Name, compound_surname};
pub use strokes::{Doubt, Group, by_strokes, propose_order};
