//! Everything that Yepiao does differently on Linux, macOS and Windows.
//!
//! The public modules are portable. They call `system`, which has one implementation for Unix and
//! one for Windows.

pub mod desktop;
pub mod disk;
pub mod files;
pub mod private;
pub mod shell;

#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

#[cfg(unix)]
use unix as system;
#[cfg(windows)]
use windows as system;
