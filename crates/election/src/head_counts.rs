//! Figures without areas. Floor areas are public and often unique, so an exact total can identify
//! the homes behind it (protocol.md Part I, 22).

use serde::de::{DeserializeOwned, Error as _};
use serde::ser::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Value, json};

use crate::json::JsonFault;
use crate::weight::Weight;

/// Which figures a record, or anything that reports on it, has.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Edition {
    /// Head counts, and the verdict on area.
    Public,
    /// Exact areas too.
    Full,
}

/// A number of voters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeadCount {
    pub people: u64,
}

impl From<Weight> for HeadCount {
    fn from(weight: Weight) -> Self {
        Self { people: weight.people }
    }
}

/// A document whose weights have lost their areas.
///
/// It works on the JSON, so that a weight that is added to a document later cannot be forgotten.
/// Inside, every voter has an area of 1, which lets the checks for weights run on head counts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InHeadCounts<T>(T);

impl<T: DeserializeOwned> InHeadCounts<T> {
    /// Takes the head counts of anything that has the fields of a `T`.
    pub fn of(exact: &impl Serialize) -> Result<Self, JsonFault> {
        serde_json::to_value(exact)
            .and_then(Self::deserialize)
            .map_err(|error| JsonFault::at(".", error))
    }
}

impl<T> InHeadCounts<T> {
    /// Returns the document with an area of 1 for each voter.
    pub(crate) fn into_unit_areas(self) -> T {
        self.0
    }
}

impl<T: Serialize> Serialize for InHeadCounts<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Edition::Public.show(&self.0).serialize(serializer)
    }
}

impl<'de, T: DeserializeOwned> Deserialize<'de> for InHeadCounts<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut value = Value::deserialize(deserializer)?;
        replace_weights(&mut value, |people| json!({ "people": people, "area": people }));
        T::deserialize(value).map(Self).map_err(D::Error::custom)
    }
}

/// Serialises a value with the figures of an edition.
pub struct Shown<'a, T> {
    edition: Edition,
    value: &'a T,
}

impl Edition {
    /// Wraps a value, so that the public edition serialises it without areas.
    pub const fn show<T>(self, value: &T) -> Shown<'_, T> {
        Shown { edition: self, value }
    }
}

impl<T: Serialize> Serialize for Shown<'_, T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.edition == Edition::Full {
            return self.value.serialize(serializer);
        }

        let mut value = serde_json::to_value(self.value).map_err(S::Error::custom)?;
        replace_weights(&mut value, |people| json!({ "people": people }));
        value.serialize(serializer)
    }
}

/// The parser limits how deeply JSON can nest, and with it this recursion.
fn replace_weights(value: &mut Value, replace: fn(&Value) -> Value) {
    if let Some(people) = value.get("people") {
        *value = replace(people);
    } else if let Value::Object(fields) = value {
        fields.values_mut().for_each(|field| replace_weights(field, replace));
    } else if let Value::Array(items) = value {
        items.iter_mut().for_each(|item| replace_weights(item, replace));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::jcs::{from_jcs, to_jcs};

    type Weights = InHeadCounts<Vec<Weight>>;

    #[test]
    fn an_area_is_neither_kept_nor_written() {
        let counts = Weights::of(&[Weight { people: 3, area: 26_868 }]).unwrap();

        assert_eq!(to_jcs(&counts).unwrap(), br#"[{"people":3}]"#);
        assert_eq!(counts.into_unit_areas(), [Weight { people: 3, area: 3 }]);
    }

    #[test]
    fn a_document_with_an_area_is_refused() {
        assert!(from_jcs::<Weights>(br#"[{"people":3}]"#).is_ok());
        assert!(from_jcs::<Weights>(br#"[{"area":3,"people":3}]"#).is_err());
    }
}
