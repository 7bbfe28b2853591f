//! Names the schemas that client generators cannot name by themselves.

use utoipa::openapi::{Components, Ref, RefOr, Schema};

/// Moves each variant that adds a tag to another schema into a component of its own, such as
/// `TaggedMatterDecided`. openapi-python-client drops a `oneOf` that has such variants inline.
pub(super) fn name_composed_variants(components: &mut Components) {
    let mut named_variants = Vec::new();
    for schema in components.schemas.values_mut() {
        let RefOr::T(Schema::OneOf(choice)) = schema else { continue };
        for variant in &mut choice.items {
            let Some(name) = variant_name(variant) else { continue };
            let inline = std::mem::replace(variant, RefOr::Ref(Ref::from_schema_name(&name)));
            named_variants.push((name, inline));
        }
    }
    components.schemas.extend(named_variants);
}

fn variant_name(variant: &RefOr<Schema>) -> Option<String> {
    let RefOr::T(Schema::AllOf(parts)) = variant else { return None };
    let RefOr::Ref(base) = parts.items.first()? else { return None };

    base.ref_location.strip_prefix("#/components/schemas/").map(|name| format!("Tagged{name}"))
}
