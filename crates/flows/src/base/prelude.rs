//! The imports that most flows need. Every area uses them, so none may come from a later one.

pub(crate) use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

pub(crate) use jiff::civil::Date;
pub(crate) use serde::{Deserialize, Serialize};
pub(crate) use yepiao_assembly::course::Phase;
pub(crate) use yepiao_crypto::hash::Digest;
pub(crate) use yepiao_election::language::Text;
pub(crate) use yepiao_election::roll::UnitAddress;
pub(crate) use yepiao_election::weight::Weight;
pub(crate) use yepiao_store::base::cursor::{StaffCursor, TimeCursor};
pub(crate) use yepiao_store::ids::*;
pub(crate) use yepiao_store::{TimeDelta, Timestamp, text_enum};
pub(crate) use zeroize::Zeroizing;

pub(crate) use crate::base::{column, fields};
pub(crate) use crate::{
    Context, Error, FieldError, InternalError, OptionExt, Refusal, Result, ResultExt,
    StorageLocation, inconsistent,
};
