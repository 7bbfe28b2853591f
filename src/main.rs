//! The `yepiao` binary.

// Batch verification allocates and frees megabytes at a time. The system allocator returns that
// memory to the kernel, which zeroes it again and slows verification by about 5%. Transparent huge
// pages are disabled (`no_thp`), because they stayed mostly empty and used an extra 50 MB.
//
// MinGW ignores the pragmas with which mimalloc hooks the end of a thread, so each thread would leak
// its heap.
#[cfg(not(all(windows, target_env = "gnu")))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

// The commit hash, or an empty string if git or the repository is unavailable. Tags are excluded.
// `--dirty` is avoided because it rewrites git's index, which the macro watches, so the next
// `cargo` command would relink the binary.
const COMMIT: &str =
    git_version::git_version!(args = ["--always", "--abbrev=8", "--exclude=*"], fallback = "");

/// mimalloc keeps freed memory for a second, which under load adds 250 MiB to the service. Without
/// `unsafe`, only the environment at startup can change that, so the process replaces itself.
#[cfg(unix)]
fn restart_with_immediate_purge() -> Result<(), String> {
    use std::os::unix::process::CommandExt as _;

    const PURGE_DELAY: &str = "MIMALLOC_PURGE_DELAY";

    let mut arguments = std::env::args_os();
    if std::env::var_os(PURGE_DELAY).is_none()
        && let Ok(program) = std::env::current_exe()
        && let Some(name) = arguments.next()
    {
        let mut command = std::process::Command::new(program);
        // A failed call has already reset the signal handlers, so the service cannot go on.
        let error = command.arg0(name).args(arguments).env(PURGE_DELAY, "0").exec();
        return Err(format!("cannot restart: {error}. Set {PURGE_DELAY}=0 to start directly."));
    }
    Ok(())
}

fn main() -> std::process::ExitCode {
    #[cfg(unix)]
    if std::env::args_os().any(|argument| argument == "serve")
        && let Err(message) = restart_with_immediate_purge()
    {
        eprintln!("{message}");
        return std::process::ExitCode::FAILURE;
    }

    yepiao::cli::main_with_commit(std::env::args_os(), COMMIT)
}
