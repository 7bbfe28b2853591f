//! Keeps schema names unique, and names the schemas that client generators cannot name.

use utoipa::openapi::{Components, Ref, RefOr, Schema};

use super::endpoint::Schemas;

/// Fails if two different schemas have the same name, because the document would keep only one.
pub(super) fn add_schemas(components: &mut Components, schemas: Schemas) -> Result<(), String> {
    for (name, schema) in schemas {
        if components.schemas.get(&name).is_some_and(|known| *known != schema) {
            return Err(format!("two different schemas are called {name}"));
        }
        components.schemas.insert(name, schema);
    }
    Ok(())
}

/// Moves each variant that adds a tag to another schema into a component of its own, such as
/// `TaggedMatterDecided`. openapi-python-client drops a `oneOf` that has such variants inline.
pub(super) fn name_composed_variants(components: &mut Components) -> Result<(), String> {
    let mut named_variants = Vec::new();
    for schema in components.schemas.values_mut() {
        let RefOr::T(Schema::OneOf(choice)) = schema else { continue };
        for variant in &mut choice.items {
            let Some(name) = variant_name(variant) else { continue };
            let inline = std::mem::replace(variant, RefOr::Ref(Ref::from_schema_name(&name)));
            named_variants.push((name, inline));
        }
    }
    add_schemas(components, named_variants)
}

fn variant_name(variant: &RefOr<Schema>) -> Option<String> {
    let RefOr::T(Schema::AllOf(parts)) = variant else { return None };
    let RefOr::Ref(base) = parts.items.first()? else { return None };

    base.ref_location.strip_prefix("#/components/schemas/").map(|name| format!("Tagged{name}"))
}
