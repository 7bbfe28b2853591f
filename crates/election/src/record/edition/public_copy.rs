//! Makes the public record from the full one.

use std::io::{self, Read, Seek, Write};

use crate::record::container::{PackError, Writer};
use crate::record::{Record, files};

/// Copies a full record of version 4 without its exact files. `out` must be empty.
pub fn write_public_record<R: Read + Seek, W: Write + Seek>(
    full: &Record<R>,
    out: W,
) -> Result<W, PackError> {
    let mut container = Writer::new(out);
    for name in full.container().names().filter(|name| !files::is_exact(name)) {
        let Some(mut file) = full.container().read(name) else { continue };
        container.file(name, |out| Ok::<_, PackError>(io::copy(&mut file, out)?))?;
    }
    container.finish()
}
