//! `yepiao secrets`: generates the keys that the service needs.

use std::io::{self, Read};

use yepiao_platform::files::persist_new;
use yepiao_platform::private;

use crate::cli::args::output_option;
use crate::cli::files::{cannot_write, folder_of};
use crate::cli::prelude::*;
use crate::cli::random;

pub(super) fn command(lang: Language) -> Command {
    Command::new("secrets")
        .about(lang.pick("生成服务的密钥文件", "generate a secrets file"))
        .arg(output_option(
            lang.pick("写到哪个新文件，只有自己可读", "the file to create, readable only by you"),
        ))
        .arg(flag("test").help(lang.pick("只用于测试", "for tests only")))
}

/// Generates the text of a new secrets file. The key id is today's date.
pub(super) fn generate(is_test: bool, lang: Language) -> Result<Zeroizing<String>, CommandError> {
    let day =
        jiff::Timestamp::from_second(i64::try_from(crate::cli::unix_seconds(lang)?).unwrap_or(0));
    let id = day
        .map_or_else(|_| "k1".into(), |day| day.to_string().chars().take(10).collect::<String>());
    Ok(yepiao_flows::base::secrets::generate(&mut random(lang)?, &id, is_test))
}

/// Writes a new file that only its owner can read. It appears complete or not at all, and never
/// replaces another file.
pub(super) fn write_private(path: &Path, mut content: impl Read) -> io::Result<()> {
    let mut file = private::temp_file_in(folder_of(path))?;
    io::copy(&mut content, file.as_file_mut())?;
    file.as_file().sync_all()?;

    persist_new(file, path)
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let path = matches.get_one::<PathBuf>("out").cloned().unwrap_or_default();
    let text = generate(matches.get_flag("test"), lang)?;
    write_private(&path, text.as_bytes()).map_err(|error| cannot_write(&path, &error, lang))?;
    print(&format!("{}\n", shown(&path)), lang)?;
    Ok(Exit::Good)
}
