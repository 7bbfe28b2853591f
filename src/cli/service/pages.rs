//! `yepiao pages`: prints the digests of the single-file offline pages, and optionally saves the
//! files.

use crate::cli::files::{NewFile, create_folder};
use crate::cli::prelude::*;
use crate::cli::version;
use crate::pages::PAGES;

pub(super) fn command(lang: Language) -> Command {
    let out = path_option("out", "DIR");
    Command::new("pages")
        .about(
            lang.pick("打印离线网页的 SHA-256", "print the SHA-256 of the pages that work offline"),
        )
        .arg(out.help(lang.pick("同时把它们存到这个文件夹里", "also save them in this folder")))
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let without = lang.pick(
        "这个程序没有网页；请去掉 YEPIAO_PAGES=none，再重新编译",
        "this binary was built without the web app; rebuild it without YEPIAO_PAGES=none",
    );
    let pages = yepiao_server::offline_pages(PAGES, version::label())
        .ok_or_else(|| CommandError::new(without))?;

    if let Some(folder) = matches.get_one::<PathBuf>("out") {
        create_folder(folder, lang)?;

        let paths: Vec<PathBuf> = pages.iter().map(|(name, _)| folder.join(name)).collect();
        // Write all files completely before renaming any of them to its final name.
        let files = paths
            .iter()
            .zip(&pages)
            .map(|(path, (_, content))| NewFile::with_content(path, content, lang));
        files.collect::<Result<Vec<_>, _>>()?.into_iter().try_for_each(NewFile::finish)?;
    }

    for (name, content) in &pages {
        // The format that `sha256sum --check` reads.
        print(&format!("{}  {name}\n", Digest::of(content)), lang)?;
    }
    Ok(Exit::Good)
}
