//! OpenAPI schemas of enums. Enums from lower layers get their schemas here, because those layers must not depend on utoipa.
//!
//! If a field was a string in an earlier release, it must not become a `$ref`, because its type in generated clients would
//! change. So the enum values are inlined into each field's schema.

use std::collections::BTreeMap;

use serde::de::value::StrDeserializer;
use serde::de::{self, DeserializeOwned};
use utoipa::openapi::schema::{ArrayItems, Object, ObjectBuilder, Schema, Type};
use utoipa::openapi::{OpenApi, RefOr};

use crate::assembly::{board, convener, course, list, message, nomination, notice};
use crate::election;
use crate::flows;
use crate::store::{self, TextEnum};

/// Name prefix of the schemas that [`inline_enum_schemas`] replaces.
const INLINE_PREFIX: &str = "inline.";

pub(in crate::api) fn inline_schema_name<T>() -> String {
    format!("{INLINE_PREFIX}{}", std::any::type_name::<T>())
}

fn string_enum_schema(values: impl IntoIterator<Item = &'static str>) -> Object {
    ObjectBuilder::new().schema_type(Type::String).enum_values(Some(values)).build()
}

/// A schema with an enum's string values. Used in `#[schema(schema_with = …)]` if the enum also has a named schema.
pub(in crate::api) fn words<T: DeserializeOwned>() -> Object {
    let expected = T::deserialize(StrDeserializer::<ExpectedVariants>::new("")).err();
    string_enum_schema(expected.into_iter().flat_map(|ExpectedVariants(values)| values).copied())
}

/// Captures the variant names that serde reports for an unknown variant, so that a schema matches the JSON exactly.
#[derive(Debug, thiserror::Error)]
#[error("expected one of {0:?}")]
struct ExpectedVariants(&'static [&'static str]);

impl de::Error for ExpectedVariants {
    fn custom<T: std::fmt::Display>(_: T) -> Self {
        Self(&[])
    }

    fn unknown_variant(_: &str, expected: &'static [&'static str]) -> Self {
        Self(expected)
    }
}

macro_rules! impl_schema {
    ($type:ty, $name:expr, $schema:expr) => {
        impl utoipa::PartialSchema for $type {
            fn schema() -> utoipa::openapi::RefOr<utoipa::openapi::Schema> {
                utoipa::openapi::Schema::Object($schema).into()
            }
        }

        impl utoipa::ToSchema for $type {
            fn name() -> std::borrow::Cow<'static, str> {
                $name.into()
            }
        }
    };
}

/// Implements a schema for each of the given enums. These schemas are inlined into the fields that use them.
macro_rules! inline_schemas {
    ($($type:ty),+ $(,)?) => {
        $($crate::api::http::enums::impl_schema!($type, $crate::api::http::enums::inline_schema_name::<$type>(), $crate::api::http::enums::words::<$type>());)+
    };
}
pub(in crate::api) use {impl_schema, inline_schemas};

/// Implements a named schema for each enum, keeping the name from earlier releases.
macro_rules! named_schemas {
    ($($type:ty as $name:literal: $description:literal,)+) => {
        $(impl_schema!($type, $name, ObjectBuilder::from(words::<$type>()).description(Some($description)).build());)+
    };
}

inline_schemas!(
    board::EntryKind,
    board::Origin,
    crate::assembly::relay::Enterer,
    crate::assembly::roll_import::OfferKind,
    crate::assembly::roll_import::Topic,
    convener::Convener,
    course::LegalPeriod,
    course::Phase,
    list::LineMark,
    list::Purpose,
    list::State,
    list::Status,
    list::Way,
    crate::assembly::duties::Duty,
    crate::assembly::meeting::Verdict,
    message::delivery::Failure,
    nomination::review::Reason,
    notice::Kind,
    notice::posting::Seen,
    crate::assembly::term::EventKind,
    crate::assembly::term::Office,
    crate::assembly::term::Standing,
    crate::assembly::petition::PetitionKind,
    crate::assembly::duties::Measure,
    election::channels::line::Channel,
    election::log::opening::Maker,
    election::outcome::CommitteeVerdict,
    election::outcome::Majority,
    election::outcome::MatterVerdict,
    election::outcome::Subject,
    election::package::CommitteeVote,
    election::roll::Facet,
    election::roll::IdentityKind,
    election::roll::UnitUse,
    election::rules::Identification,
    election::rules::Revote,
    store::governance::board::EntryState,
    store::governance::take_down::Ground,
    store::governance::take_down::Scope,
    store::governance::take_down::Subject,
    store::voting::candidate_order::OrderRule,
    store::owners::claim::Basis,
    store::owners::claim::ClaimStatus,
    store::owners::claim::RejectionReason,
    store::upkeep::erasure::Kind,
    store::base::file::StoredMediaType,
    store::governance::issue::IssueState,
    store::governance::issue::Party,
    store::voting::mandate::MandateKind,
    store::governance::meeting::MeetingState,
    store::accounts::membership::Role,
    store::owners::message::MessageStatus,
    store::voting::nomination::NominationStatus,
    store::voting::nomination::OriginKind,
    store::voting::objection::ObjectionDecision,
    store::voting::objection::ObjectionTopic,
    store::accounts::office::OfficeKind,
    store::voting::paper::InvalidReason,
    store::voting::paper::PaperStatus,
    store::voting::poll_step::StepAction,
    store::owners::roll::RollOrigin,
    store::owners::roll_import::ImportStatus,
    store::voting::timer::TimerAction,
    flows::voting::filing::OfficeEvent,
    flows::accounts::invite::InvitationState,
    flows::governance::issues::ReporterDetail,
    flows::governance::issues::links::LinkKind,
    flows::governance::issues::links::LinkStage,
    flows::accounts::join::LinkState,
    flows::voting::casting::request_states::RequestState,
    flows::voting::casting::requests::Way,
    flows::voting::mandates::MandateState,
    flows::voting::paper::PaperState,
    flows::accounts::committee::PollPurpose,
    flows::voting::nominations::SeatRemark,
    flows::governance::petitions::PetitionState,
    flows::voting::review::WarnedStep,
    flows::upkeep::tasks::BacklogKind,
);

impl_schema!(
    flows::voting::opening::deliveries::State,
    inline_schema_name::<Self>(),
    string_enum_schema(<Self as strum::VariantNames>::VARIANTS.iter().copied())
);

impl_schema!(
    store::owners::message::Topic,
    inline_schema_name::<Self>(),
    string_enum_schema(Self::ALL.iter().map(|topic| topic.as_str()))
);

// `Reset` is left out of the schema. A password reset grants no role, so responses omit the field in that case.
impl_schema!(
    store::accounts::invitation::Grant,
    inline_schema_name::<Self>(),
    string_enum_schema(Self::ALL.iter().filter(|grant| **grant != Self::Reset).map(|grant| grant.as_str()))
);

named_schemas! {
    store::voting::envelope::EnvelopeVerdict as "EnvelopeSeen":
        "The teller's judgement. `not_the_voter`: returned by somebody not entitled to do so; `torn`: opened; `spoiled`: the voter \
         wants another paper. Where the voter has a proxy or guardian, a sound envelope is `by_voter` or `by_agent`, by who signed it.",
    store::voting::slip::VoidReason as "WhyReplaced": "Why a slip is replaced or voided.",
    store::voting::slip_delivery::DeliveryMethod as "HandedHow":
        "`in_person`: to the voter (本人); `household`: to an adult of the household (同住成年家属); `letterbox`: into the letterbox or \
         under the door; `post`: by post.",
    store::voting::slip_delivery::CorrectionReason as "WhyTakenBack":
        "Why a record is wrong. `came_back`: the slip was returned; `other_slip`: it was another slip; `other_person`: another \
         person delivered it.",
    store::voting::visit::Outcome as "VisitOutcome":
        "The outcome of a visit. The first three deliver the slip. `wish_met`: the requested paper ballot or help was provided.",
    store::voting::visit::PhotoRule as "PhotoRule": "Which deliveries need a photo: none, those for which nobody signed, or all.",
    store::voting::voter_request::RequestKind as "VoterWants": "A paper ballot or a new slip.",
}

/// Replaces every `$ref` to an inline enum with the enum's values.
pub(in crate::api) fn inline_enum_schemas(document: &mut OpenApi) {
    let schemas = &mut document.components.get_or_insert_default().schemas;
    let enums = schemas.extract_if(.., |name, _| name.starts_with(INLINE_PREFIX)).collect();
    schemas.values_mut().for_each(|schema| inline_enums(schema, &enums));
    // The schemas of list rows are defined inline in the responses, so references must be replaced there too.
    let operations = document.paths.paths.values_mut().flat_map(|item| [&mut item.get, &mut item.put, &mut item.post]).flatten();
    for response in operations.flat_map(|operation| operation.responses.responses.values_mut()) {
        let RefOr::T(response) = response else { continue };
        for content in response.content.values_mut() {
            if let RefOr::T(content) = content {
                content.schema.iter_mut().for_each(|schema| inline_enums(schema, &enums));
            }
        }
    }
}

fn inline_enums(schema: &mut RefOr<Schema>, enums: &BTreeMap<String, RefOr<Schema>>) {
    match schema {
        RefOr::Ref(reference) => {
            let name = reference.ref_location.trim_start_matches("#/components/schemas/");
            if let Some(RefOr::T(Schema::Object(values))) = enums.get(name) {
                let mut values = values.clone();
                values.description = Some(reference.description.clone()).filter(|text| !text.is_empty());
                *schema = RefOr::T(Schema::Object(values));
            }
        }
        RefOr::T(Schema::Object(object)) => object.properties.values_mut().for_each(|field| inline_enums(field, enums)),
        RefOr::T(Schema::Array(array)) => {
            if let ArrayItems::RefOrSchema(items) = &mut array.items {
                inline_enums(items, enums);
            }
        }
        RefOr::T(Schema::OneOf(choice)) => choice.items.iter_mut().for_each(|item| inline_enums(item, enums)),
        RefOr::T(Schema::AllOf(parts)) => parts.items.iter_mut().for_each(|item| inline_enums(item, enums)),
        RefOr::T(_) => {}
    }
}
