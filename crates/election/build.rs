//! Embeds the files in `places/`, so that adding a place needs no code.

use std::path::{Path, PathBuf};
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=places");
    let out = PathBuf::from(env::var_os("OUT_DIR").ok_or(io::ErrorKind::NotFound)?);

    let mut files = Vec::new();
    for entry in fs::read_dir("places")? {
        let path = entry?.path();
        if let Some(id) = find_id(&path) {
            files.push((id.to_owned(), fs::read_to_string(&path)?));
        }
    }
    files.sort();
    fs::write(out.join("places.rs"), format!("&{files:?}"))
}

fn find_id(path: &Path) -> Option<&str> {
    let name = path.file_name()?.to_str()?;

    // On some disks, macOS keeps each file's attributes in `._NAME`.
    name.strip_suffix(".toml").filter(|id| !id.starts_with('.'))
}
