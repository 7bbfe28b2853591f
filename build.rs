//! Builds the web app in `src/web` and embeds it in the program.
//!
//! The app is rebuilt when its sources change. That happens in Cargo's output folder, because an
//! unpacked source package must not be modified. Owners need the app to vote on their phones, so
//! the build fails with instructions if it is unavailable.
//!
//! On machines without Node.js or network access, set `YEPIAO_PAGES` to a folder with a prebuilt
//! app, or to `none`. `YEPIAO_SYSROOT`, which `packaging/with-old-glibc` sets, points to an older
//! glibc to link against.

use std::env;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The web app's source files and folders, relative to `src/web`.
const SOURCES: [&str; 17] = [
    "api-docs.html",
    "wasm",
    "credentials.html",
    "desk.html",
    "doors.html",
    "estate.html",
    "package-lock.json",
    "package.json",
    "public.html",
    "src",
    "start.html",
    "tools",
    "trustee.html",
    "tsconfig.json",
    "verify.html",
    "vite.config.ts",
    "vote.html",
];
/// The user manual, which is built into the web app. It is read in place rather than copied.
const MANUAL: &str = "docs/manual";
/// The compressed copy of the web app in `dist`, which `npm run build` writes last.
const EMBEDDED: &str = "embedded";
/// These options make npm prefer its cache and fail quickly when offline. Install scripts are
/// disabled, because none of our dependencies needs one.
const INSTALL: [&str; 8] = [
    "ci",
    "--include=dev",
    "--ignore-scripts",
    "--no-audit",
    "--no-fund",
    "--prefer-offline",
    "--fetch-retries=1",
    "--fetch-retry-mintimeout=1000",
];
/// The value of `YEPIAO_PAGES` that leaves out the web app.
const NONE: &str = "none";
/// The advice shown when the web app cannot be built.
const ADVICE: [&str; 3] = [
    "Install Node.js 26 or later with npm (https://nodejs.org), then build again with network access.",
    "Or run `npm ci --prefix src/web` on another machine, copy its src/web/dist here, and set YEPIAO_PAGES=/path/to/dist.",
    "Or set YEPIAO_PAGES=none to build without the web app. Owners will not be able to vote by phone.",
];

fn main() {
    println!("cargo::rerun-if-env-changed=YEPIAO_PAGES");
    link_against_sysroot();
    set_windows_stack_size();
    // The standalone verifier does not need the web app.
    if env::var_os("CARGO_FEATURE_SERVICE").is_none() {
        println!("cargo::rerun-if-changed=build.rs");
        return;
    }
    // `pages.rs` holds an absolute path, which is wrong once the checkout or the target folder has
    // moved. Cargo watches one file in each by its absolute path, and so runs this script again
    // after a move.
    for path in [std::path::absolute("build.rs"), env::current_exe()] {
        match path {
            Ok(path) => println!("cargo::rerun-if-changed={}", path.display()),
            Err(error) => println!("cargo::error=build.rs cannot find itself: {error}"),
        }
    }
    let out = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default());
    let done = pages(&out).and_then(|folder| {
        // The build must fail if the folder is missing at compile time.
        let optional = folder == out.join(NONE);
        // Tests compare what the program serves with the files in this folder.
        println!("cargo::rustc-env=YEPIAO_BUILT_PAGES={}", folder.display());

        // Generate the code, because the derive macro only accepts a literal path.
        let folder = folder.join(EMBEDDED);
        let folder = folder.to_str().ok_or("the path of the pages is not UTF-8")?;
        let code = format!(
            "#[derive(RustEmbed)]\n#[folder = {folder:?}]\n#[allow_missing = {optional}]\nstruct Built;\n"
        );
        fs::write(out.join("pages.rs"), code).map_err(|error| format!("{}: {error}", out.display()))
    });
    if let Err(why) = done {
        why.lines().chain(ADVICE).for_each(|line| println!("cargo::error={line}"));
    }
}

/// Sets the linker flags for the sysroot. Using `RUSTFLAGS` would override the flags in
/// `.cargo/config.toml` and recompile every dependency.
fn link_against_sysroot() {
    println!("cargo::rerun-if-env-changed=YEPIAO_SYSROOT");
    let Some(sysroot) = env::var("YEPIAO_SYSROOT").ok().filter(|sysroot| !sysroot.is_empty())
    else {
        return;
    };
    println!("cargo::rustc-link-arg=--sysroot={sysroot}");
    // Without these two flags, GCC prefers the host's startup files and libraries.
    println!("cargo::rustc-link-arg=-B{sysroot}/usr/lib64");
    println!("cargo::rustc-link-arg=-L{sysroot}/usr/lib64");
    // The host's libgcc_s needs symbols from a newer glibc. That is harmless, because the target
    // machine uses its own libgcc_s.
    println!("cargo::rustc-link-arg=-Wl,--allow-shlib-undefined");
}

/// Gives the main thread the 8 MiB of stack that it has on Linux and macOS. Windows' linkers reserve
/// only 1 or 2 MiB.
fn set_windows_stack_size() {
    const STACK_BYTES: u32 = 8 << 20;

    if env::var_os("CARGO_CFG_WINDOWS").is_some() {
        let is_msvc = env::var("CARGO_CFG_TARGET_ENV").is_ok_and(|name| name == "msvc");
        let option = if is_msvc { "/STACK:" } else { "-Wl,--stack," };
        println!("cargo::rustc-link-arg={option}{STACK_BYTES}");
    }
}

/// Returns the folder that contains the built web app.
fn pages(out: &Path) -> Result<PathBuf, String> {
    // A build script runs in the package's folder.
    let package = env::current_dir().map_err(|error| error.to_string())?;
    match env::var_os("YEPIAO_PAGES").filter(|given| !given.is_empty()) {
        Some(none) if none == NONE => {
            println!(
                "cargo::warning=YEPIAO_PAGES=none: this program has no pages, so nobody can vote on a phone"
            );
            Ok(out.join(NONE))
        }
        Some(folder) => {
            let folder = package.join(folder);
            println!("cargo::rerun-if-changed={}", folder.display());
            if folder.join(EMBEDDED).exists() {
                Ok(folder)
            } else {
                Err(format!("YEPIAO_PAGES: {} has no folder `{EMBEDDED}`", folder.display()))
            }
        }
        None => build(&package, &out.join("web")),
    }
}

/// Builds the web app in the `work` folder.
fn build(package: &Path, work: &Path) -> Result<PathBuf, String> {
    let sources = package.join("src/web");
    let manual = package.join(MANUAL);
    println!("cargo::rerun-if-changed={MANUAL}");
    let lock = work.join("package-lock.json");
    let before = fs::read(&lock).ok();
    // npm writes this file last.
    let installed = work.join("node_modules/.package-lock.json");
    for name in SOURCES {
        println!("cargo::rerun-if-changed=src/web/{name}");
        replace(&sources.join(name), &work.join(name))
            .map_err(|error| format!("src/web/{name} cannot be copied: {error}"))?;
    }
    if installed.exists() && before != fs::read(&lock).ok() {
        fs::remove_file(&installed).map_err(|error| format!("{}: {error}", installed.display()))?;
    }
    if !installed.exists() {
        npm(work, &manual, &INSTALL)?;
    }
    npm(work, &manual, &["run", "build"])?;
    Ok(work.join("dist"))
}

/// Copies a file or folder, replacing any existing copy.
fn replace(from: &Path, to: &Path) -> io::Result<()> {
    if !from.is_dir() {
        fs::create_dir_all(to.parent().unwrap_or(to))?;
        return fs::copy(from, to).map(drop);
    }
    if to.exists() {
        fs::remove_dir_all(to)?;
    }
    fs::create_dir_all(to)?;
    fs::read_dir(from)?.try_for_each(|entry| {
        entry.and_then(|entry| replace(&entry.path(), &to.join(entry.file_name())))
    })
}

/// Runs npm. If it fails, the error includes the start of its standard error.
fn npm(folder: &Path, manual: &Path, arguments: &[&str]) -> Result<(), String> {
    let program = if cfg!(windows) { "npm.cmd" } else { "npm" };
    // Force production mode, which omits Vue's runtime checks. The user's environment may select
    // another mode.
    let run = Command::new(program)
        .args(arguments)
        .current_dir(folder)
        .env("YEPIAO_MANUAL", manual)
        .env_remove("NODE_ENV")
        .output();
    let output =
        run.map_err(|error| format!("The pages cannot be built: npm does not start: {error}"))?;
    if output.status.success() {
        return Ok(());
    }
    let node =
        Command::new("node").arg("--version").output().map_or_default(|output| output.stdout);
    let node = String::from_utf8_lossy(&node);
    let stderr = String::from_utf8_lossy(&output.stderr);
    let stderr: Vec<&str> = stderr.lines().filter(|line| !line.trim().is_empty()).take(8).collect();
    Err(format!(
        "The pages cannot be built: `npm {}` failed, with Node.js {}.\n{}",
        arguments.join(" "),
        node.trim(),
        stderr.join("\n")
    ))
}
