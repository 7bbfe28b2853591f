//! The imports that most commands need. The verifier uses them, so none may come from a crate above
//! `election`.

pub(super) use std::path::{Path, PathBuf};

pub(super) use clap::{Arg, ArgAction, ArgMatches, Command};
pub(super) use yepiao_crypto::hash::Digest;
pub(super) use yepiao_election::language::{Language, Text};
pub(super) use zeroize::Zeroizing;

pub(super) use super::args::{flag, option, path_option};
pub(super) use super::terminal::{print, print_error, printable, shown};
pub(super) use super::{CommandError, Exit};
