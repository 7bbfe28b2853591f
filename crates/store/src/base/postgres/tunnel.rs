//! Forwards one connection from a local port to the server, encrypts it, and closes it when the
//! server stops responding.

use std::cell::Cell;
use std::io;
use std::net::Ipv4Addr;
use std::pin::{Pin, pin};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock, mpsc};
use std::task::{Context, Poll, ready};
use std::time::{Duration, Instant};

use socket2::{SockRef, TcpKeepalive};
use tokio::io::{
    AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _, ReadBuf,
    copy_bidirectional_with_sizes,
};
use tokio::net::{TcpListener, TcpStream, lookup_host};
use tokio::time::timeout;

use crate::base::postgres::tls;
use crate::base::postgres::url::{PostgresUrl, Server};

/// Asks the server for TLS
/// (<https://www.postgresql.org/docs/current/protocol-message-formats.html>, SSLRequest).
const SSL_REQUEST: [u8; 8] = [0, 0, 0, 8, 4, 210, 22, 47];
/// The ReadyForQuery message without its last byte. Every response ends with this message.
const READY_FOR_QUERY: [u8; 5] = [b'Z', 0, 0, 0, 5];
/// Maximum size of a startup message, in bytes.
const MAX_STARTUP_MESSAGE_LEN: u32 = 1 << 16;
const BUFFER_LEN: usize = 1 << 16;
/// How long to wait for a response before probing the server. A shorter `connect_timeout` overrides
/// it.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);
/// How often to check for a timeout. It is also the extra wait for a response after the probe finds
/// the session idle.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// Whether to ask the server for TLS.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Encryption {
    Off,
    IfOffered,
    Required,
}

/// Why a tunnel could not be opened.
#[derive(Debug)]
pub(super) enum TunnelError {
    Unreachable(io::Error),
    /// The server is reachable, but TLS could not be set up as required.
    Tls(String),
}

impl From<io::Error> for TunnelError {
    fn from(error: io::Error) -> Self {
        Self::Unreachable(error)
    }
}

trait Stream: AsyncRead + AsyncWrite + Unpin {}
impl<S: AsyncRead + AsyncWrite + Unpin> Stream for S {}

/// The state shared between a tunnel and its thread.
#[derive(Default)]
struct SharedState {
    probe: OnceLock<Box<dyn Fn(Duration) -> bool + Send + Sync>>,
    timed_out: AtomicBool,
}

/// A tunnel for one connection. Its thread ends with that connection.
pub(super) struct Tunnel {
    /// The local port to which the client library connects.
    pub(super) port: u16,
    pub(super) is_encrypted: bool,
    shared: Arc<SharedState>,
}

impl Tunnel {
    pub(super) fn open(
        url: Arc<PostgresUrl>,
        server: Server,
        encryption: Encryption,
    ) -> Result<Self, TunnelError> {
        let (sender, receiver) = mpsc::channel();
        let run = move || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
            let result = runtime.map_err(TunnelError::from).and_then(|runtime| {
                runtime.block_on(run_tunnel(&url, &server, encryption, |tunnel| {
                    drop(sender.send(Ok(tunnel)));
                }))
            });
            // If the tunnel is already open, nobody receives this error. The client library only
            // sees a closed connection.
            drop(result.map_err(|error| sender.send(Err(error))));
        };

        std::thread::Builder::new().name("database".into()).spawn(run)?;
        receiver.recv().map_err(io::Error::other)?
    }

    /// Sets a callback that gets the time waited and returns whether to keep waiting. Without it, a
    /// timeout closes the tunnel.
    pub(super) fn set_probe(&self, probe: impl Fn(Duration) -> bool + Send + Sync + 'static) {
        self.shared.probe.get_or_init(|| Box::new(probe));
    }

    /// Whether the connection was closed because the server stopped responding.
    pub(super) fn timed_out(&self) -> bool {
        self.shared.timed_out.load(Ordering::Acquire)
    }
}

async fn run_tunnel(
    url: &PostgresUrl,
    server: &Server,
    encryption: Encryption,
    on_open: impl FnOnce(Tunnel),
) -> Result<(), TunnelError> {
    let socket = connect_tcp(url, server).await?;
    let (mut remote, is_encrypted) =
        with_timeout(url.connect_timeout, negotiate_tls(socket, url, server, encryption)).await??;

    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let shared = Arc::new(SharedState::default());
    on_open(Tunnel { port: listener.local_addr()?.port(), is_encrypted, shared: shared.clone() });

    // If the client library rejects a parameter, it never connects. Without a timeout, this would
    // wait forever.
    let (mut client, _) = with_timeout(Some(Duration::from_secs(30)), listener.accept()).await??;
    drop(listener);

    // The two sides exchange small messages in turn, so buffering would only add delay.
    client.set_nodelay(true)?;
    with_timeout(url.connect_timeout, relay_startup(&mut client, &mut remote)).await??;
    let timeout = url.connect_timeout.map_or(RESPONSE_TIMEOUT, |limit| limit.min(RESPONSE_TIMEOUT));
    relay(client, remote, timeout, &shared).await;
    Ok(())
}

async fn with_timeout<T>(
    limit: Option<Duration>,
    future: impl Future<Output = T>,
) -> io::Result<T> {
    match limit {
        Some(limit) => timeout(limit, future)
            .await
            .or(Err(io::Error::other("the database does not answer in time"))),
        None => Ok(future.await),
    }
}

/// Connects to the first of the host's addresses that answers.
async fn connect_tcp(url: &PostgresUrl, server: &Server) -> io::Result<TcpStream> {
    let mut result = Err(io::Error::other("the host has no address"));
    for address in
        with_timeout(url.connect_timeout, lookup_host((server.address(), server.port))).await??
    {
        result = with_timeout(url.connect_timeout, TcpStream::connect(address)).await.flatten();
        if result.is_ok() {
            break;
        }
    }

    let stream = result?;
    stream.set_nodelay(true)?;
    let socket = SockRef::from(&stream);
    if let Some(keepalive) = url.keepalive {
        let times = TcpKeepalive::new().with_time(keepalive.idle).with_interval(keepalive.interval);
        socket.set_tcp_keepalive(&times.with_retries(keepalive.count))?;
    }
    #[cfg(target_os = "linux")]
    socket.set_tcp_user_timeout(url.tcp_user_timeout)?;
    Ok(stream)
}

/// Returns the stream to use, and whether it is encrypted.
async fn negotiate_tls(
    mut socket: TcpStream,
    url: &PostgresUrl,
    server: &Server,
    encryption: Encryption,
) -> Result<(Box<dyn Stream>, bool), TunnelError> {
    if encryption == Encryption::Off {
        return Ok((Box::new(socket), false));
    }

    socket.write_all(&SSL_REQUEST).await?;
    // Read exactly one byte: the bytes after it belong to the TLS handshake.
    match socket.read_u8().await? {
        b'S' => {
            Ok((Box::new(tls::connect(socket, url, server).await.map_err(TunnelError::Tls)?), true))
        }
        b'N' if encryption == Encryption::IfOffered => Ok((Box::new(socket), false)),
        _ => {
            Err(TunnelError::Tls("the database offers no TLS; turn it on there (ssl = on)".into()))
        }
    }
}

/// Relays bytes until either end closes, or until a response is overdue and the server is not
/// working on it.
async fn relay(
    client: TcpStream,
    mut server: Box<dyn Stream>,
    response_timeout: Duration,
    shared: &SharedState,
) {
    let waiting_since = Cell::new(None);
    let mut client = WatchedClient {
        stream: client,
        waiting_since: &waiting_since,
        tail: [0; 6],
        is_authenticated: false,
    };
    let mut copy =
        pin!(copy_bidirectional_with_sizes(&mut client, &mut server, BUFFER_LEN, BUFFER_LEN));

    let mut pause = CHECK_INTERVAL;
    while timeout(pause, &mut copy).await.is_err() {
        pause = CHECK_INTERVAL;
        let Some(since) = waiting_since.get().filter(|since| since.elapsed() >= response_timeout)
        else {
            continue;
        };
        if shared.probe.get().is_some_and(|probe| probe(since.elapsed())) {
            pause = response_timeout;
        } else if timeout(CHECK_INTERVAL, &mut copy).await.is_ok() {
            return;
        } else if waiting_since.get() == Some(since) {
            shared.timed_out.store(true, Ordering::Release);
            return;
        }
    }
}

/// The client library's end of a tunnel. Tracks whether the library is waiting for a response.
struct WatchedClient<'w> {
    stream: TcpStream,
    /// When the last byte was sent or received. It is set only while a response is incomplete.
    waiting_since: &'w Cell<Option<Instant>>,
    /// The last bytes from the server.
    tail: [u8; 6],
    /// Whether authentication has finished. Until then `connect_timeout` applies.
    is_authenticated: bool,
}

impl AsyncRead for WatchedClient<'_> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let capacity = buffer.remaining();
        ready!(Pin::new(&mut self.stream).poll_read(cx, buffer))?;
        if capacity > 0 && buffer.remaining() == capacity {
            // Report EOF as an error, so that the relay does not wait for an unresponsive server to
            // close its side.
            return Poll::Ready(Err(io::ErrorKind::UnexpectedEof.into()));
        }
        self.waiting_since.set(self.is_authenticated.then(Instant::now));
        Poll::Ready(Ok(()))
    }
}

impl AsyncWrite for WatchedClient<'_> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let written_len = ready!(Pin::new(&mut self.stream).poll_write(cx, bytes))?;
        for &byte in
            bytes.get(written_len.saturating_sub(self.tail.len())..written_len).unwrap_or_default()
        {
            let [_, a, b, c, d, e] = self.tail;
            self.tail = [a, b, c, d, e, byte];
        }

        let is_complete = self.tail.starts_with(&READY_FOR_QUERY);
        self.is_authenticated |= is_complete;
        self.waiting_since
            .set(self.waiting_since.get().filter(|_| !is_complete).map(|_| Instant::now()));
        Poll::Ready(Ok(written_len))
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

/// Relays the startup messages, up to the server's password request. Removes channel binding from
/// the offered mechanisms, because the client library does not know about the TLS connection and
/// would reject a server that offers it.
async fn relay_startup(client: &mut TcpStream, server: &mut Box<dyn Stream>) -> io::Result<()> {
    let startup_message = read_message(client).await?;
    write_message(server, &startup_message).await?;

    loop {
        let kind = server.read_u8().await?;
        let mut body = read_message(server).await?;
        if kind == b'R' {
            body = strip_channel_binding(body);
        }
        client.write_u8(kind).await?;
        write_message(client, &body).await?;
        if matches!(kind, b'R' | b'E') {
            return Ok(());
        }
    }
}

/// Reads a message whose type byte was already read. A length (which counts its own 4 bytes) is
/// followed by the body.
async fn read_message(reader: &mut (impl AsyncRead + Unpin)) -> io::Result<Vec<u8>> {
    let length =
        reader.read_u32().await?.checked_sub(4).filter(|length| *length <= MAX_STARTUP_MESSAGE_LEN);
    let length =
        length.and_then(|length| usize::try_from(length).ok()).ok_or(io::ErrorKind::InvalidData)?;
    let mut body = vec![0; length];
    reader.read_exact(&mut body).await?;
    Ok(body)
}

async fn write_message(writer: &mut (impl AsyncWrite + Unpin), body: &[u8]) -> io::Result<()> {
    let length = u32::try_from(body.len())
        .ok()
        .and_then(|length| length.checked_add(4))
        .ok_or(io::ErrorKind::InvalidData)?;
    writer.write_u32(length).await?;
    writer.write_all(body).await?;
    writer.flush().await
}

/// Removes the channel binding mechanism from the server's AuthenticationSASL message.
fn strip_channel_binding(body: Vec<u8>) -> Vec<u8> {
    let Some(names) = body.strip_prefix(&[0, 0, 0, 10]) else { return body };
    let mut filtered = vec![0, 0, 0, 10];
    for name in
        names.split_inclusive(|byte| *byte == 0).filter(|name| *name != b"SCRAM-SHA-256-PLUS\0")
    {
        filtered.extend_from_slice(name);
    }
    filtered
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keepalives_are_set_on_the_socket_to_the_server() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!(
            "postgres://{}/x?keepalives_idle=30&keepalives_count=7",
            listener.local_addr().unwrap()
        );
        let url = PostgresUrl::parse(&url).unwrap();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();

        let stream = runtime.block_on(connect_tcp(&url, &url.servers[0])).unwrap();
        let socket = SockRef::from(&stream);
        assert!(socket.keepalive().unwrap());
        assert_eq!(socket.tcp_keepalive_retries().unwrap(), 7);

        // socket2 cannot read this option on Windows.
        #[cfg(unix)]
        assert_eq!(socket.tcp_keepalive_time().unwrap().as_secs(), 30);
    }

    #[test]
    fn only_the_channel_binding_mechanism_is_stripped() {
        let offers = |names: &str| [&[0, 0, 0, 10], names.as_bytes()].concat();
        let both = offers("SCRAM-SHA-256-PLUS\0SCRAM-SHA-256\0\0");
        assert_eq!(strip_channel_binding(both), offers("SCRAM-SHA-256\0\0"));
        // The server asks for no password, or for a cleartext password.
        for body in [vec![0, 0, 0, 0], vec![0, 0, 0, 3]] {
            assert_eq!(strip_channel_binding(body.clone()), body);
        }
    }
}
