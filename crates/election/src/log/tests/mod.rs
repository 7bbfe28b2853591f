//! Tests the log against simple reference models and independent implementations.

mod leaf;
mod note;
mod proofs;
mod replay;
mod statements;
mod tree;
mod vectors;
mod world;
