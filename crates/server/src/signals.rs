//! Waits for the signals that stop the demo and the tour. They restart their server, so they cannot
//! leave signals to it: one that arrived between two servers would be lost.

use std::future::poll_fn;
use std::io;
use std::task::{Context, Poll};

/// What happens when the terminal's window is closed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OnHangUp {
    /// The system decides, so `nohup` keeps working.
    Default,
    /// It counts as a request to stop, so that the program can clean up.
    Stop,
}

/// Reports whether one signal has arrived.
type Listener = Box<dyn FnMut(&mut Context<'_>) -> Poll<Option<()>> + Send>;

/// Calls `stop` on another thread when the first signal arrives. Signals are caught from the moment
/// that this function returns.
pub fn on_stop_signal(
    on_hang_up: OnHangUp,
    stop: impl FnOnce() + Send + 'static,
) -> io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let mut listeners = runtime.block_on(async { listen(on_hang_up) })?;

    let signalled = poll_fn(move |context| {
        let has_arrived = listeners.iter_mut().any(|listener| listener(context).is_ready());
        if has_arrived { Poll::Ready(()) } else { Poll::Pending }
    });
    std::thread::Builder::new().name("signals".into()).spawn(move || {
        // The listeners stay alive, because Windows ends the process once nobody is listening.
        let mut signalled = std::pin::pin!(signalled);
        runtime.block_on(&mut signalled);
        stop();
        loop {
            std::thread::park();
        }
    })?;

    Ok(())
}

#[cfg(unix)]
fn listen(on_hang_up: OnHangUp) -> io::Result<Vec<Listener>> {
    use tokio::signal::unix::{SignalKind, signal};

    let mut kinds = vec![SignalKind::interrupt(), SignalKind::terminate(), SignalKind::quit()];
    kinds.extend((on_hang_up == OnHangUp::Stop).then(SignalKind::hangup));

    let mut listeners: Vec<Listener> = Vec::new();
    for kind in kinds {
        let mut stream = signal(kind)?;
        listeners.push(Box::new(move |context| stream.poll_recv(context)));
    }
    Ok(listeners)
}

#[cfg(windows)]
fn listen(on_hang_up: OnHangUp) -> io::Result<Vec<Listener>> {
    use tokio::signal::windows::{ctrl_c, ctrl_close};

    let mut interrupt = ctrl_c()?;
    let mut listeners: Vec<Listener> = vec![Box::new(move |context| interrupt.poll_recv(context))];

    if on_hang_up == OnHangUp::Stop {
        let mut close = ctrl_close()?;
        listeners.push(Box::new(move |context| close.poll_recv(context)));
    }
    Ok(listeners)
}
