//! Preserves the formats within an `.xlsx` cell. calamine joins a cell's runs, which would turn room
//! 201 with a superscript 1 into room 2011.

use std::io::{self, BufReader, BufWriter, Read, Write};

use quick_xml::events::Event;
use quick_xml::{Reader, Writer};

use super::styled::Format;

/// Copies an XML part, and starts the text of each formatted run with its [`Format::marker`].
pub(super) fn copy_with_markers(part: impl Read, output: impl Write) -> io::Result<()> {
    let mut reader = Reader::from_reader(BufReader::new(part));
    reader.config_mut().check_end_names = false;
    reader.config_mut().expand_empty_elements = true;

    let mut writer = Writer::new(BufWriter::new(output));
    let mut buffer = Vec::new();
    let mut format = None;
    let mut is_marked = false;
    loop {
        buffer.clear();
        let event = reader.read_event_into(&mut buffer).map_err(io::Error::other)?;

        let mut marker = None;
        match &event {
            Event::Start(tag) => match tag.local_name().as_ref() {
                "si" | "is" => {
                    format = None;
                    is_marked = false;
                }
                // A run without properties must not continue the format of the run before it.
                "r" => format = is_marked.then(Format::default),
                "rPr" => format = Some(Format::default()),
                "t" => marker = format.take().map(Format::marker),
                _ => format.iter_mut().for_each(|format| format.apply_property(tag)),
            },
            Event::Eof => return writer.get_mut().flush(),
            _ => {}
        }

        writer.write_event(event)?;
        if let Some(marker) = marker {
            is_marked = true;
            write!(writer.get_mut(), "{marker}")?;
        }
    }
}
