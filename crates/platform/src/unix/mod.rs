//! The implementation for Linux and macOS.

pub(crate) mod desktop;
pub(crate) mod disk;
pub(crate) mod files;
pub(crate) mod private;
