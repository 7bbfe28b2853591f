//! A sample shortened period, ruling and order for results to disclose.

use yepiao::crypto::hash::Digest;
use yepiao_election::disclosure::{Facts, Period, ShortPeriod};
use yepiao_election::ruling::{Remedy, Ruling};

pub(crate) fn short_notice() -> ShortPeriod {
    ShortPeriod {
        period: Period::Notice,
        required_days: 15,
        working_days: false,
        actual_ms: 12_000,
        reason: "街道同意".into(),
    }
}

pub(crate) fn ruling(remedy: Remedy) -> Ruling {
    Ruling {
        remedy,
        by: vec!["周敏".into(), "吴刚".into()],
        reason: "异议成立".into(),
        time: 1_795_400_000_000,
        facts: Facts::default(),
        superseded: String::new(),
    }
}

pub(crate) fn order() -> Remedy {
    Remedy::Order {
        items: vec![0],
        issuer: "湖光街道办事处".into(),
        number: "湖街发〔2026〕7号".into(),
        scan: Digest::of(b"order"),
    }
}
