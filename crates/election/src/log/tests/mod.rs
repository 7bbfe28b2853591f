//! Tests the log against simple reference models and independent implementations.

mod derive;
mod leaf;
mod note;
mod replay;
mod statements;
mod tree;
mod vectors;
mod world;
