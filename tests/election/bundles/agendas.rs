//! Agendas other than the single proposal.

use serde_json::json;
use yepiao::crypto::hash::Digest;
use yepiao::election::package::{
    Agenda, AgendaItem, Candidate, CommitteeItem, CommitteeVote, Scope,
};

pub(super) const CANDIDATES: [&str; 3] = ["赵一", "钱二", "孙三"];
/// The candidates on each ballot. Including the paper ballot, the first candidate has 5 votes and
/// the others 4 each. The second candidate has more area than the third.
pub(super) const ELECTION_CHOICES: [&[usize]; 7] =
    [&[0, 1], &[0, 2], &[0, 2], &[0, 1], &[1, 2], &[0], &[1, 2]];

/// Sets up an election for two seats and one alternate.
pub(super) fn election(package: &mut Agenda) {
    let candidate = |name: &str| Candidate {
        name: name.into(),
        building: "1栋".into(),
        age_band: "50-59".into(),
        political_status: None,
        occupation: None,
        resume: "退休教师".into(),
        plans: "公开账目".into(),
        photo: None,
    };
    package.items = vec![AgendaItem::Committee(CommitteeItem {
        title: "补选业主委员会委员".into(),
        text: String::new(),
        scope: Scope::Vacancies,
        seats: 2,
        alternates: 1,
        vote: CommitteeVote::UpToSeats,
        candidates: CANDIDATES.map(candidate).to_vec(),
    })];
}

/// Sets up a roof repair. Each question's first answer gets 5 of 7 votes, which is more than half
/// but less than three quarters.
pub(super) fn roof(agenda: &mut Agenda) {
    let annex = |title: &str| {
        json!([{
            "title": title,
            "sha256": Digest::of(title.as_bytes()),
            "bytes": 52_000
        }])
    };
    let offer = |name: &str, days: &str, fen: u64| {
        json!({
            "name": name,
            "cells": [days],
            "amount": fen,
            "annexes": annex(name)
        })
    };
    let plan = |name: &str| json!({"name": name, "cells": []});

    let items = json!([
        {
            "type": "choice",
            "subject": "use_of_fund",
            "title": "选定屋面维修单位",
            "text": "",
            "columns": ["工期"],
            "offers": [
                offer("甲公司", "30 天", 1_000_000),
                offer("乙公司", "20 天", 1_200_000),
                offer("丙公司", "45 天", 900_000)
            ],
        },
        {
            "type": "choice",
            "subject": "rebuilding",
            "title": "屋面改建方案",
            "text": "",
            "columns": [],
            "offers": [plan("平改坡"), plan("屋顶花园"), plan("光伏屋面")],
        },
        {
            "type": "matter",
            "subject": "use_of_fund",
            "title": "是否更换落水管",
            "text": "",
            "amount": 80_000
        },
    ]);

    agenda.items = serde_json::from_value(items).unwrap();
    agenda.extent =
        serde_json::from_value(json!([{"building": "1", "stair": "1"}, {"building": "2号楼"}]))
            .unwrap();
    agenda.annexes = serde_json::from_value(annex("维修方案")).unwrap();
}
