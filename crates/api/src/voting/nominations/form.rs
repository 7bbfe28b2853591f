//! The nomination form (自荐表、推荐表) as JSON.

use utoipa::PartialSchema;
use utoipa::openapi::{RefOr, Schema, Type};
use yepiao_assembly::nomination::review::Reason;
use yepiao_assembly::nomination::{Birth, Form, Nomination, Sex, Statements};
use yepiao_flows::voting::convening::nominations::FormInput;
use yepiao_server::prelude::*;

/// Year and month of birth.
#[convert(into = Birth)]
#[convert(from = Birth)]
#[derive(Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct BirthMonth {
    #[schema(example = 1960)]
    year: i16,
    /// Month, 1 to 12.
    #[schema(minimum = 1, maximum = 12)]
    month: i8,
}

/// Answers to the form's eligibility questions. For every question, `true` counts against the
/// nominee.
#[convert(into = Statements)]
#[convert(from = Statements)]
#[derive(Clone, Copy, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct StatementAnswers {
    /// Whether the nominee works for the property company (是否在物业企业任职).
    serves_property_company: Option<bool>,
    /// Whether the nominee owes property fees (是否欠缴物业费).
    owes_property_fee: Option<bool>,
    /// Whether the nominee owes payments to the maintenance fund (是否欠缴维修资金).
    owes_maintenance_fund: Option<bool>,
    /// Whether the nominee has put up an illegal structure (是否违建).
    illegal_building: Option<bool>,
    /// Whether the nominee is on the courts' list of defaulters or has a criminal record
    /// (是否失信被执行人、是否受过刑事处罚).
    dishonest_or_convicted: Option<bool>,
}

/// The nomination form, without name and unit. If `publishable` is set, the following is published
/// after the review: name, photo, building, age band, political status, occupation, résumé and
/// plans.
#[request]
#[derive(Clone)]
pub(super) struct DraftNominationForm {
    /// `male` or `female`.
    sex: Sex,
    birth: BirthMonth,
    /// Political affiliation (政治面貌).
    #[schema(max_length = 60)]
    political_status: Option<String>,
    /// Level of education (文化程度).
    #[schema(max_length = 60)]
    education: Option<String>,
    /// Occupation or expertise (职业或专长).
    #[schema(max_length = 60)]
    occupation: Option<String>,
    /// Résumé (简历).
    #[serde(default)]
    #[schema(max_length = 5000)]
    resume: String,
    /// What the nominee plans to do if elected (履职设想).
    #[serde(default)]
    #[schema(max_length = 5000)]
    plans: String,
    #[serde(default)]
    statements: StatementAnswers,
    /// Whether the nominee confirmed the pledge (承诺书). She cannot stand without it.
    #[serde(default)]
    pledged: bool,
    /// Whether the nominee gave separate consent to the publication of this data (个人信息保护法,
    /// article 25). She cannot stand without it.
    #[serde(default)]
    publishable: bool,
    /// The number of characters in the surname, needed only for unusual surnames. It affects
    /// sorting by stroke count.
    #[schema(minimum = 1, maximum = 4)]
    surname: Option<u8>,
}

/// A form that the nominee has signed, so her declarations are required.
///
/// Only the schema differs from a draft's. The flow checks the declarations, because it reports
/// them together with the form's other mistakes, in words for the nominee.
#[derive(Clone, Deserialize)]
#[serde(transparent)]
pub(super) struct NominationForm(DraftNominationForm);

impl PartialSchema for NominationForm {
    fn schema() -> RefOr<Schema> {
        let mut statements = StatementAnswers::schema();
        if let RefOr::T(Schema::Object(statements)) = &mut statements {
            statements.required = statements.properties.keys().cloned().collect();
            for answer in statements.properties.values_mut() {
                if let RefOr::T(Schema::Object(answer)) = answer {
                    answer.schema_type = Type::Boolean.into();
                }
            }
        }

        let mut form = DraftNominationForm::schema();
        if let RefOr::T(Schema::Object(form)) = &mut form {
            form.properties.insert("statements".to_owned(), statements);
            form.required.extend(["statements", "pledged", "publishable"].map(str::to_owned));
        }
        form
    }
}

impl ToSchema for NominationForm {
    fn schemas(schemas: &mut Vec<(String, RefOr<Schema>)>) {
        DraftNominationForm::schemas(schemas);
    }
}

impl From<NominationForm> for FormInput {
    fn from(NominationForm(form): NominationForm) -> Self {
        form.into()
    }
}

impl From<DraftNominationForm> for FormInput {
    fn from(form: DraftNominationForm) -> Self {
        Self {
            sex: form.sex,
            birth: form.birth.into(),
            political_status: form.political_status,
            education: form.education,
            occupation: form.occupation,
            resume: form.resume,
            plans: form.plans,
            statements: form.statements.into(),
            pledged: form.pledged,
            publishable: form.publishable,
            surname_len: form.surname.map(|characters| usize::from(characters.clamp(1, 4))),
        }
    }
}

/// The nomination form as submitted.
#[response]
pub(super) struct SubmittedForm {
    name: String,
    sex: Sex,
    birth: BirthMonth,
    political_status: Option<String>,
    education: Option<String>,
    occupation: Option<String>,
    /// The unit's address, formatted for display.
    unit: String,
    /// The same flat as `unit`, as a structured address.
    address: Address,
    resume: String,
    plans: String,
    /// SHA-256 of the photo.
    photo: Option<String>,
    statements: StatementAnswers,
    pledged: bool,
    publishable: bool,
}

impl From<&Form> for SubmittedForm {
    fn from(form: &Form) -> Self {
        Self {
            name: form.name.clone(),
            sex: form.sex,
            birth: form.birth.into(),
            political_status: form.political_status.clone(),
            education: form.education.clone(),
            occupation: form.occupation.clone(),
            unit: form.unit.to_string(),
            address: form.unit.clone().into(),
            resume: form.resume.clone(),
            plans: form.plans.clone(),
            photo: form.photo.map(|photo| photo.to_string()),
            statements: form.statements.into(),
            pledged: form.pledged,
            publishable: form.publishable,
        }
    }
}

/// Returns the reasons for which a nomination was rejected, without duplicates.
pub(super) fn rejection_reasons(nomination: &Nomination) -> Vec<Reason> {
    use yepiao_assembly::nomination::review::Verdict;

    let mut unique_reasons = Vec::new();
    for review in nomination.reviews() {
        let Verdict::Reject(reasons) = &review.verdict else { continue };
        for reason in reasons {
            if !unique_reasons.contains(reason) {
                unique_reasons.push(*reason);
            }
        }
    }
    unique_reasons
}
