//! The implementation for Windows.

pub(crate) mod desktop;
pub(crate) mod disk;
pub(crate) mod files;
pub(crate) mod private;
mod usb;
