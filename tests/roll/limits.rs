//! An oversized file is refused with the limit that it exceeds.

use yepiao::assembly::roll_import::{Bound, ImportRefusal, read};

use super::world::word_document;

#[test]
fn each_refusal_names_the_limit_that_was_exceeded() {
    let wide_line = "1,".repeat(127) + "1\n";

    for (file, bound) in [
        ("1,1\n".repeat(100_001).into_bytes(), Bound::Lines),
        (wide_line.repeat(15_626).into_bytes(), Bound::Cells),
        (word_document(&"<w:tr/>".repeat(100_001)), Bound::Lines),
    ] {
        assert_eq!(read(&file).err(), Some(ImportRefusal::TooLarge(bound)));
    }
}

#[test]
fn an_oversized_word_document_is_refused_before_it_is_parsed() {
    // Parsing would reach the limit on paragraphs first.
    let file = word_document(&"<w:p/>".repeat(45_000_000));

    assert_eq!(read(&file).err(), Some(ImportRefusal::TooLarge(Bound::Unpacked)));
}
