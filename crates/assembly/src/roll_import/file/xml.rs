//! Reads the attributes of Word's and Excel's XML, whatever their namespace prefix.

use quick_xml::events::BytesStart;

pub(super) fn find_attribute(tag: &BytesStart<'_>, name: &str) -> Option<String> {
    tag.attributes()
        .with_checks(false)
        .flatten()
        .find(|attribute| attribute.key.local_name().as_ref() == name)
        .map(|attribute| attribute.value.into_owned())
}

pub(super) fn find_number(tag: &BytesStart<'_>, name: &str) -> Option<u32> {
    // Google Docs writes whole numbers as `1440.0`.
    find_attribute(tag, name)?.split('.').next()?.parse().ok()
}
