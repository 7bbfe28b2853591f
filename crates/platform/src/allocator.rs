//! Configures mimalloc. Without `unsafe`, only the environment at startup can do that.

use std::io;

/// Setting this variable makes [`restart_with_immediate_purge`] do nothing.
pub const PURGE_DELAY: &str = "MIMALLOC_PURGE_DELAY";

/// Replaces this process with one that releases freed memory at once. After an error, the process
/// must exit, because its signal handlers have been reset.
#[cfg(unix)]
pub fn restart_with_immediate_purge() -> io::Result<()> {
    use std::env;
    use std::os::unix::process::CommandExt as _;
    use std::process::Command;

    let mut arguments = env::args_os();
    if env::var_os(PURGE_DELAY).is_none()
        && let Ok(program) = env::current_exe()
        && let Some(name) = arguments.next()
    {
        return Err(Command::new(program).arg0(name).args(arguments).env(PURGE_DELAY, "0").exec());
    }
    Ok(())
}

/// Windows cannot replace a process.
#[cfg(not(unix))]
pub const fn restart_with_immediate_purge() -> io::Result<()> {
    Ok(())
}
