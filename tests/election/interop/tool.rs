//! Finds and runs the unmodified `belenios-tool`, and shortens its error output.
//!
//! Set `BELENIOS_TOOL_30` and `BELENIOS_TOOL_33` to the executables. Otherwise, `belenios-tool` is
//! looked up on the PATH and identified by its version.

use std::ffi::OsStr;
use std::fmt;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, OnceLock};

use super::archive;

/// The releases that we test against. Only newer ones recompute the encrypted tally in `verify`,
/// but auditors on Debian stable get 3.0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Release {
    Debian13,
    Newer,
}

impl Release {
    /// Parses `--version` output such as `3.3.0 (3.3.0+20260702) [debug]`. Other major versions are
    /// unsupported.
    pub(crate) fn of(version: &str) -> Option<Self> {
        let minor = version.strip_prefix("3.")?;
        let minor = minor.split(|c: char| !c.is_ascii_digit()).next()?;
        Some(if minor.parse::<u32>().ok()? == 0 { Self::Debian13 } else { Self::Newer })
    }

    fn variable(self) -> &'static str {
        match self {
            Self::Debian13 => "BELENIOS_TOOL_30",
            Self::Newer => "BELENIOS_TOOL_33",
        }
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Debian13 => "belenios-tool 3.0",
            Self::Newer => "belenios-tool 3.1 or later",
        })
    }
}

pub(crate) struct Tool {
    program: PathBuf,
    release: Release,
}

/// An election created by the `stock-election` script, whose header describes the files.
pub(crate) struct StockElection {
    pub(crate) archive: PathBuf,
    /// The expected result in Belenios format, computed from the choices and weights. It is set
    /// even for an unfinished election.
    pub(crate) result: String,
}

/// Returns a command without root certificates. The tests use the tool offline, and loading them
/// takes half of a short call.
fn make_command(program: &Path) -> Command {
    let mut command = Command::new(program);
    command.env("SSL_CERT_FILE", "/dev/null");
    command
}

fn release_of(program: &Path) -> Option<Release> {
    let out = Command::new(program).arg("--version").stdin(Stdio::null()).output().ok()?;
    Release::of(str::from_utf8(&out.stdout).ok()?.trim())
}

fn find_on_path(release: Release) -> Option<PathBuf> {
    let path = std::env::var_os("PATH")?;
    std::env::split_paths(&path)
        .map(|dir| dir.join("belenios-tool"))
        .find(|p| release_of(p) == Some(release))
}

impl Tool {
    fn find(release: Release) -> Option<Self> {
        let named = std::env::var_os(release.variable()).filter(|v| !v.is_empty());
        if let Some(program) = &named {
            // An explicitly configured tool must work, so fail instead of skipping it.
            let found = release_of(Path::new(program));
            assert_eq!(
                found,
                Some(release),
                "{} = {} is not {release}",
                release.variable(),
                program.display()
            );
        }

        let program = named.map(PathBuf::from).or_else(|| find_on_path(release));
        program.map(|program| Self { program, release })
    }

    /// Returns the installed releases, if any. The search runs once per process.
    pub(crate) fn installed() -> &'static [Self] {
        static TOOLS: OnceLock<Vec<Tool>> = OnceLock::new();
        TOOLS.get_or_init(|| {
            [Release::Debian13, Release::Newer].into_iter().filter_map(Self::find).collect()
        })
    }

    /// Like `installed`, but panics if there is none.
    pub(crate) fn all() -> &'static [Self] {
        let tools = Self::installed();
        assert!(!tools.is_empty(), "there is no belenios-tool: see tests/tools/get-belenios-tool");
        tools
    }

    pub(crate) fn release(&self) -> Release {
        self.release
    }

    /// The path of the executable.
    pub(crate) fn program(&self) -> &Path {
        &self.program
    }

    /// A raw command, for operations without a helper below.
    pub(crate) fn command(&self) -> Command {
        make_command(&self.program)
    }

    /// Runs the tool and returns its standard output or its error message.
    fn invoke<A: AsRef<OsStr>>(&self, arguments: &[A]) -> Result<Vec<u8>, String> {
        run(self.command().args(arguments)).map_err(|e| format!("{}: {e}", self.release))
    }

    /// Runs `election verify`, which checks the chain, setup, decryptions and result, but misses
    /// some invalid ballots.
    pub(crate) fn verify(&self, archive: &Path) -> Result<(), String> {
        let folder = copy_to_temp_folder(&read(archive)?)?;
        self.invoke(&[
            OsStr::new("election"),
            OsStr::new("verify"),
            OsStr::new("--dir"),
            folder.path().as_os_str(),
        ])
        .map(drop)
    }

    /// Runs `verify-ballot` against this archive's setup. The archive may be at any stage.
    pub(crate) fn verify_ballot(&self, archive: &Path, ballot: &[u8]) -> Result<(), String> {
        // Use only the setup, or a ballot already in the archive would be rejected as a duplicate.
        let folder = copy_to_temp_folder(archive::setup_only(&read(archive)?)?)?;
        self.verify_ballot_in(folder.path(), "ballot.json", ballot)
    }

    fn verify_ballot_in(&self, folder: &Path, name: &str, ballot: &[u8]) -> Result<(), String> {
        // The tool only reads the first line, so anything after it would go unchecked.
        if ballot.contains(&b'\n') {
            return Err("a line break in the ballot".to_owned());
        }

        let file = folder.join(name);
        fs::write(&file, ballot).map_err(|e| e.to_string())?;
        let dir = folder.as_os_str();
        let file = file.as_os_str();
        self.invoke(&[
            OsStr::new("election"),
            OsStr::new("verify-ballot"),
            OsStr::new("--dir"),
            dir,
            OsStr::new("--ballot"),
            file,
        ])
        .map(drop)
    }

    /// Runs `verify-ballot` on every ballot and returns their number. The calls run in parallel
    /// because each rereads the setup, taking 30 ms (150 ms with 2,400 credentials).
    pub(crate) fn verify_ballots_one_by_one(&self, archive: &Path) -> Result<usize, String> {
        let bytes = read(archive)?;
        let ballots: Vec<(usize, &[u8])> =
            archive::ballots(&bytes)?.into_iter().enumerate().collect();
        let folder = copy_to_temp_folder(archive::setup_only(&bytes)?)?;

        let failures = run_in_parallel(&ballots, |(i, ballot)| {
            self.verify_ballot_in(folder.path(), &format!("ballot{i}.json"), ballot)
                .map_err(|e| format!("ballot {} of {}: {e}", i + 1, ballots.len()))
        });
        if failures.is_empty() { Ok(ballots.len()) } else { Err(failures.join("\n")) }
    }

    /// Runs `compute-encrypted-tally` and compares the output with the archive's tally. This
    /// detects duplicate ballots at any stage, forged tallies even with 3.0, and wrong totals,
    /// which no release checks itself.
    pub(crate) fn recompute_tally(&self, archive: &Path) -> Result<(), String> {
        let bytes = read(archive)?;
        let folder = copy_to_temp_folder(archive::up_to_last_ballot(&bytes)?)?;
        let command = ["election", "compute-encrypted-tally", "--dir"].map(OsStr::new);
        let recomputed = self.invoke(&[&command[..], &[folder.path().as_os_str()]].concat())?;
        let recomputed: Vec<&[u8]> = recomputed.trim_ascii_end().split(|b| *b == b'\n').collect();
        match archive::encrypted_tally(&bytes)? {
            Some(ours) if ours != recomputed => {
                Err(format!("{}: another encrypted tally or other totals", self.release))
            }
            _ => Ok(()),
        }
    }

    /// Runs all of the tool's checks on an archive at any stage.
    pub(crate) fn agrees(&self, archive: &Path) -> Result<(), String> {
        self.verify(archive)?;
        self.verify_ballots_one_by_one(archive)?;
        self.recompute_tally(archive)
    }

    /// Runs the `stock-election` script in the given folder. Requires bash and jq.
    pub(crate) fn stock_election(&self, spec: &Path, out: &Path) -> Result<StockElection, String> {
        let script =
            Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/election/interop/stock-election");
        run(make_command(&script).arg(&self.program).arg(out).arg(spec))?;

        let name =
            spec.file_stem().and_then(OsStr::to_str).ok_or("a specification without a name")?;
        let result = fs::read_to_string(out.join(format!("{name}.result.json")))
            .map_err(|e| e.to_string())?;
        Ok(StockElection {
            archive: out.join(format!("{name}.bel")),
            result: result.trim_end().to_owned(),
        })
    }
}

fn read(archive: &Path) -> Result<Vec<u8>, String> {
    fs::read(archive).map_err(|e| format!("{}: {e}", archive.display()))
}

/// Copies an archive to its own folder, because the tool expects exactly one `.bel` file.
fn copy_to_temp_folder(archive: &[u8]) -> Result<tempfile::TempDir, String> {
    let folder = tempfile::tempdir().map_err(|e| e.to_string())?;
    fs::write(folder.path().join("archive.bel"), archive).map_err(|e| e.to_string())?;
    Ok(folder)
}

fn run(command: &mut Command) -> Result<Vec<u8>, String> {
    let out = command.stdin(Stdio::null()).output().map_err(|e| format!("{command:?}: {e}"))?;
    if out.status.success() {
        return Ok(out.stdout);
    }

    // Remove the progress messages, line wrapping and ballot dump from the error output.
    let stderr = String::from_utf8_lossy(&out.stderr);
    let stderr: Vec<&str> = stderr
        .lines()
        .filter(|line| !line.starts_with("I: "))
        .flat_map(str::split_whitespace)
        .collect();
    let stderr = stderr.join(" ");
    let short: String =
        stderr.split("{\"election_uuid\"").next().unwrap_or_default().chars().take(600).collect();
    Err(format!("{}: {}", out.status, short.trim_end()))
}

/// Processes the items in parallel, and reports failures in their original order.
pub(crate) fn run_in_parallel<T: Sync + Copy>(
    items: &[T],
    work: impl Fn(T) -> Result<(), String> + Sync,
) -> Vec<String> {
    let next = AtomicUsize::new(0);
    let failures = Mutex::new(Vec::new());
    let threads = std::thread::available_parallelism().map_or(1, usize::from).min(items.len());

    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                loop {
                    let i = next.fetch_add(1, Ordering::Relaxed);
                    let Some(item) = items.get(i) else { break };
                    if let Err(e) = work(*item) {
                        failures.lock().unwrap().push((i, e));
                    }
                }
            });
        }
    });

    let mut failures = failures.into_inner().unwrap();
    failures.sort();
    failures.into_iter().map(|(_, e)| e).collect()
}

/// Checks that every installed release accepts the archive and each of its ballots.
pub(crate) fn independent_tool_agrees(archive: &Path) -> Result<(), String> {
    Tool::all().iter().try_for_each(|tool| tool.agrees(archive))
}

/// Checks that every installed release accepts this ballot for the archive's election.
pub(crate) fn independent_tool_accepts_ballot(archive: &Path, ballot: &[u8]) -> Result<(), String> {
    Tool::all().iter().try_for_each(|tool| tool.verify_ballot(archive, ballot))
}
