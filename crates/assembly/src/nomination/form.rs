//! The nomination form 自荐表、推荐表: the candidate's statements, and which of them are published.
//!
//! The fields follow existing paper forms. The phone number is excluded because it is needed only
//! for contact, not for the review (个人信息保护法 6, 19). Only [`Form::public`] is published, and only
//! with separate consent (个人信息保护法 25).

use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;
use yepiao_election::package::Candidate;
use yepiao_election::roll::UnitAddress;
use yepiao_election::text::{TextFault, check_line, check_text};

/// The maximum length of a single-line field.
const MAX_LINE_CHARS: usize = 60;
/// The maximum length of a multi-line field.
const MAX_TEXT_CHARS: usize = 5_000;
/// The age of majority (民法典 17). 指导规则 31 requires full legal capacity.
pub(crate) const ADULT_AGE: i16 = 18;
/// A placeholder for the package's building when the roll has none. It is never shown.
const NO_BUILDING: &str = "本小区";

/// The building to show beside a candidate's name or ballot label, unless there is none or the
/// label has it already.
pub fn shown_building<'c>(candidate: &'c Candidate, label: &str) -> Option<&'c str> {
    (label == candidate.name && candidate.building != NO_BUILDING).then_some(&candidate.building)
}

/// The nominee's sex (性别).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Sex {
    /// Male.
    Male,
    /// Female.
    Female,
}

/// Year and month of birth 出生年月.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Birth {
    /// Year.
    pub year: i16,
    /// Month, 1 to 12.
    pub month: i8,
}

impl Birth {
    /// The age on a given date. The form omits the day of birth, so the birthday is assumed to be
    /// at the end of the month.
    pub fn age(self, on: Date) -> i16 {
        let years = on.year().saturating_sub(self.year);
        if on.month() > self.month { years } else { years.saturating_sub(1) }
    }

    /// The age band to publish: `18-29`, a decade such as `30-39`, or `80+`.
    pub fn band(self, on: Date) -> &'static str {
        match self.age(on) {
            ..30 => "18-29",
            30..40 => "30-39",
            40..50 => "40-49",
            50..60 => "50-59",
            60..70 => "60-69",
            70..80 => "70-79",
            80.. => "80+",
        }
    }
}

/// The nominee's declarations. `None` means unanswered, and `true` may disqualify the nominee.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Statements {
    /// Whether the nominee works for the property company.
    pub serves_property_company: Option<bool>,
    /// Whether the nominee owes property fees.
    pub owes_property_fee: Option<bool>,
    /// Whether the nominee owes maintenance fund contributions.
    pub owes_maintenance_fund: Option<bool>,
    /// Whether the nominee has built an illegal structure.
    pub illegal_building: Option<bool>,
    /// Whether the nominee is a listed debt defaulter (失信被执行人) or has a criminal record.
    pub dishonest_or_convicted: Option<bool>,
}

/// The form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Form {
    /// The nominee's name.
    pub name: String,
    /// The nominee's sex.
    pub sex: Sex,
    /// The year and month of birth.
    pub birth: Birth,
    /// Political affiliation (政治面貌), if given.
    pub political_status: Option<String>,
    /// Level of education, if given.
    pub education: Option<String>,
    /// Occupation or expertise, if given.
    pub occupation: Option<String>,
    /// The nominee's flat.
    pub unit: UnitAddress,
    /// The nominee's résumé.
    pub resume: String,
    /// The nominee's plans if elected (履职设想).
    pub plans: String,
    /// SHA-256 of the photo.
    pub photo: Option<Digest>,
    /// The answers to the form's questions.
    pub statements: Statements,
    /// Whether the nominee has signed or confirmed the pledge (承诺书).
    pub pledged: bool,
    /// Separate consent to the publication of [`Form::public`].
    pub publishable: bool,
}

/// A validation error that must be corrected before the form is reviewed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Lack {
    /// A text that cannot be printed, with the name of its field.
    Text(&'static str, TextFault),
    /// The month is invalid, or the year is not within the last 130 years.
    Birth,
    /// The nominee is under 18 (民法典 17, 18).
    UnderAge,
    /// The unit is not on the published roll, or not this person's.
    NotOnRoll,
    /// A statement without an answer.
    Statement(&'static str),
    /// No pledge.
    Pledge,
    /// No consent to publication.
    Consent,
}

impl Lack {
    /// The error message in Chinese and English.
    pub fn words(&self) -> [String; 2] {
        let [chinese, english] = match self {
            Self::Text(_, fault) => {
                return [describe_in_chinese(*fault), format!("The text {fault}.")];
            }
            Self::Birth => ["出生年月不对。", "The month of birth is not valid."],
            Self::UnderAge => ["未满十八周岁。", "The nominee must be at least 18."],
            Self::NotOnRoll => [
                "公示的名册上，这一户没有这个人。名册重新导入过的，要先公示新的名册。",
                "The published roll does not list this person as an owner of this unit. If a newer \
                 roll does, it must be published first.",
            ],
            Self::Statement(_) => ["这一项要回答“是”或“否”。", "Please answer yes or no."],
            Self::Pledge => ["没有确认承诺书。", "Please confirm the pledge."],
            Self::Consent => ["没有同意公开。", "Consent to publication is required."],
        };
        [chinese.to_owned(), english.to_owned()]
    }

    /// The path of the invalid field in [`Form`].
    pub fn field(&self) -> String {
        match self {
            Self::Text("building", _) | Self::NotOnRoll => "unit".to_owned(),
            Self::Text(name, _) => (*name).to_owned(),
            Self::Birth | Self::UnderAge => "birth".to_owned(),
            Self::Statement(name) => format!("statements/{name}"),
            Self::Pledge => "pledged".to_owned(),
            Self::Consent => "publishable".to_owned(),
        }
    }

    /// The stable code.
    pub const fn code(&self) -> &'static str {
        match self {
            Self::Text(..) => "text",
            Self::Birth => "birth",
            Self::UnderAge => "under_age",
            Self::NotOnRoll => "not_on_roll",
            Self::Statement(_) => "statement_missing",
            Self::Pledge => "pledge_missing",
            Self::Consent => "consent_missing",
        }
    }
}

fn describe_in_chinese(fault: TextFault) -> String {
    match fault {
        TextFault::Empty => "没有填。".to_owned(),
        TextFault::TooLong(most) => format!("超过 {most} 个字。"),
        TextFault::Hidden(_) => "有看不见的字符。".to_owned(),
        TextFault::Padded => "开头或结尾有空白。".to_owned(),
    }
}

impl Form {
    /// Returns all validation errors as of the given date. `on_roll` is whether the roll lists the
    /// nominee as an owner of the unit.
    pub fn lacks(&self, on: Date, on_roll: bool) -> Vec<Lack> {
        let mut lacks = Vec::new();
        let optional = |value: &Option<String>| {
            value.as_ref().map_or(Ok(()), |value| check_line(value, MAX_LINE_CHARS))
        };
        let texts = [
            ("name", check_line(&self.name, MAX_LINE_CHARS)),
            ("building", check_line(self.building(), MAX_LINE_CHARS)),
            ("political_status", optional(&self.political_status)),
            ("education", optional(&self.education)),
            ("occupation", optional(&self.occupation)),
            ("resume", check_text(&self.resume, MAX_TEXT_CHARS)),
            ("plans", check_text(&self.plans, MAX_TEXT_CHARS)),
        ];
        for (field, checked) in texts {
            lacks.extend(checked.err().map(|fault| Lack::Text(field, fault)));
        }

        if !(1..=12).contains(&self.birth.month)
            || !(0..130).contains(&on.year().saturating_sub(self.birth.year))
        {
            lacks.push(Lack::Birth);
        } else if self.birth.age(on) < ADULT_AGE {
            lacks.push(Lack::UnderAge);
        }
        if !on_roll {
            lacks.push(Lack::NotOnRoll);
        }

        let unanswered = self.statements.all().into_iter().filter(|(_, answer)| answer.is_none());
        lacks.extend(unanswered.map(|(name, _)| Lack::Statement(name)));
        if !self.pledged {
            lacks.push(Lack::Pledge);
        }
        if !self.publishable {
            lacks.push(Lack::Consent);
        }

        lacks
    }

    /// The building to publish. Packages require one, even if the roll has none.
    pub fn building(&self) -> &str {
        if self.unit.building.is_empty() { NO_BUILDING } else { &self.unit.building }
    }

    /// The published part: name, photo, building, age band, 政治面貌, occupation, résumé, plans.
    /// `None` without consent.
    pub fn public(&self, on: Date) -> Option<Candidate> {
        self.publishable.then(|| Candidate {
            name: self.name.clone(),
            building: self.building().to_owned(),
            age_band: self.birth.band(on).to_owned(),
            political_status: self.political_status.clone(),
            occupation: self.occupation.clone(),
            resume: self.resume.clone(),
            plans: self.plans.clone(),
            photo: self.photo,
        })
    }
}

impl Statements {
    /// All declarations, paired with their field names.
    pub const fn all(&self) -> [(&'static str, Option<bool>); 5] {
        [
            ("serves_property_company", self.serves_property_company),
            ("owes_property_fee", self.owes_property_fee),
            ("owes_maintenance_fund", self.owes_maintenance_fund),
            ("illegal_building", self.illegal_building),
            ("dishonest_or_convicted", self.dishonest_or_convicted),
        ]
    }
}
