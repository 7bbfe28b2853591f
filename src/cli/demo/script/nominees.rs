//! The fictional owners who stand for election in the demo and in the tour's sample.

use std::sync::LazyLock;

use serde::Deserialize;
use serde_json::{Value, json};
use yepiao_election::language::{Language, Text};
use yepiao_election::roll::UnitAddress;

use super::nominations::Form;

pub(crate) static NOMINEES: LazyLock<Vec<Nominee>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../assets/nominees.json")).unwrap_or_default()
});

/// In the order of [`NOMINEES`]. The last nominee is rejected, and has none.
const PORTRAITS: [&[u8]; 9] = [
    include_bytes!("../assets/portraits/1.png"),
    include_bytes!("../assets/portraits/2.png"),
    include_bytes!("../assets/portraits/3.png"),
    include_bytes!("../assets/portraits/4.png"),
    include_bytes!("../assets/portraits/5.png"),
    include_bytes!("../assets/portraits/6.png"),
    include_bytes!("../assets/portraits/7.png"),
    include_bytes!("../assets/portraits/8.png"),
    include_bytes!("../assets/portraits/9.png"),
];

#[derive(Deserialize)]
pub(crate) struct Nominee {
    pub(crate) name: Text<String>,
    pub(crate) demo_flat: UnitAddress,
    /// Only six of the nominees live in the tour's sample.
    pub(crate) tour_flat: Option<String>,
    /// The reviewers' note, if the nominee owes fees and must be rejected.
    pub(crate) arrears: Option<String>,
    sex: String,
    birth: Value,
    political_status: String,
    education: String,
    occupation: Text<String>,
    resume: Text<String>,
    plans: Text<String>,
}

impl Nominee {
    pub(crate) fn fill_form(&self, lang: Language) -> Form {
        let is_chinese = lang == Language::Chinese;
        let answers = json!({
            "sex": self.sex,
            "birth": self.birth,
            "political_status": is_chinese.then_some(&self.political_status),
            "education": is_chinese.then_some(&self.education),
            "occupation": lang.select(self.occupation.each_ref()),
            "resume": lang.select(self.resume.each_ref()),
            "plans": lang.select(self.plans.each_ref()),
        });

        let own = NOMINEES.iter().zip(PORTRAITS).find(|(nominee, _)| nominee.name == self.name);
        Form { answers, portrait: own.map(|(_, portrait)| portrait) }
    }
}
