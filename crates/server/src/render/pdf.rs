//! Removes the authors' names from a PDF that will be published.

use std::io::{self, Write as _};
use std::path::Path;
use std::process::{Command, Stdio};

/// Runs `yepiao admin strip-pdf`, which limits its own time and memory. Returns `None` if the PDF
/// cannot be read within those limits.
pub(crate) fn strip(program: &Path, pdf: &[u8]) -> io::Result<Option<Vec<u8>>> {
    let mut child = Command::new(program)
        .args(["admin", "strip-pdf"])
        // Otherwise freed memory would count towards its limit.
        .env("MIMALLOC_PURGE_DELAY", "0")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()?;

    // The child reads all of its input before it writes, so the pipes cannot block each other.
    let written = child.stdin.take().map_or(Ok(()), |mut input| input.write_all(pdf));
    let output = child.wait_with_output()?;
    written?;
    Ok(output.status.success().then_some(output.stdout))
}
