//! Tests connecting to a TLS-only database, as managed services require, with locally generated
//! certificates.

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::path::PathBuf;
use std::process::{Child, ChildStdout, Command, Stdio};

use crate::support::backups::{rotate, wrap_tool};
use crate::support::cluster::{give_to_nobody, is_root, programs};
use crate::support::server::program;

/// Starts a local cluster that requires TLS and a password. Its first certificate is for
/// `localhost` and signed by `ca.crt`. Each line on standard input names a certificate to switch
/// to.
const KEEPER: &str = r#"
set -eu
bin=$1 dir=$2 port=$3
cd "$dir"
openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=authority -keyout ca.key -out ca.crt 2> openssl.log
openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=other -keyout other.key -out other.crt 2>> openssl.log
openssl req -newkey rsa:2048 -nodes -subj /CN=localhost -keyout server.key -out server.csr 2>> openssl.log
echo subjectAltName=DNS:localhost > names
openssl x509 -req -days 2 -in server.csr -CA ca.crt -CAkey ca.key -CAcreateserial -extfile names -out server.crt 2>> openssl.log
openssl req -x509 -key server.key -days 2 -subj /CN=localhost -addext subjectAltName=DNS:localhost -out self.crt 2>> openssl.log
openssl req -x509 -key server.key -days 2 -subj /CN=localhost -addext subjectAltName=DNS:elsewhere -out elsewhere.crt 2>> openssl.log
echo keyUsage=digitalSignature > usage
openssl x509 -req -days 2 -in server.csr -CA ca.crt -CAkey ca.key -extfile usage -out common.crt 2>> openssl.log
# Without extensions, `openssl ca` and `openssl x509` make a certificate of the first version before OpenSSL 3.2.
openssl x509 -req -days 2 -in server.csr -CA ca.crt -CAkey ca.key -out plain.crt 2>> openssl.log
printf '[ca]\ndefault_ca=own\n[own]\ndatabase=index\nserial=ca.srl\nnew_certs_dir=.\ndefault_md=sha256\npolicy=any\n[any]\ncommonName=supplied\n' > ca.cnf
touch index
openssl ca -batch -notext -config ca.cnf -selfsign -keyfile server.key -in server.csr -extfile names -startdate 200101000000Z \
  -enddate 200102000000Z -out expired.crt 2>> openssl.log
openssl req -x509 -key other.key -days 2 -subj /CN=authority -out namesake.crt 2>> openssl.log
chmod 600 server.key
printf 'a:b%%c' > password
"$bin/initdb" -D data -U yepiao --auth-local=trust --auth-host=scram-sha-256 --pwfile=password --no-sync -E UTF8 --locale=C > initdb.log 2>&1
printf 'local all all trust\nhostssl all all 127.0.0.1/32 scram-sha-256\n' > data/pg_hba.conf
up="-k $dir -p $port -c listen_addresses=127.0.0.1 -c fsync=off -c ssl=on -c ssl_cert_file=$dir/server.crt -c ssl_key_file=$dir/server.key"
"$bin/pg_ctl" -D data -w -l postgres.log -o "$up" start > start.log 2>&1
echo ready
while read -r order; do
  cp "$order.crt" server.crt
  "$bin/pg_ctl" -D data reload > /dev/null
  sleep 0.5
  echo done
done
"$bin/pg_ctl" -D data -m immediate stop > /dev/null 2>&1 || true
rm -rf "$dir"
"#;

struct TlsCluster {
    keeper: Child,
    printed: BufReader<ChildStdout>,
    dir: PathBuf,
    port: u16,
}

impl TlsCluster {
    fn new() -> Self {
        let bin = programs().expect("there is no initdb");
        let dir = tempfile::Builder::new().prefix("yepiao-tls-").tempdir().unwrap().keep();
        let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();

        let mut keeper = Command::new("setpriv");
        if is_root() {
            // The server refuses to run as root.
            give_to_nobody(&dir);
            keeper.args(["--reuid=65534", "--regid=65534", "--clear-groups"]);
        }
        keeper.args(["sh", "-c", KEEPER, "keeper"]).arg(&bin).arg(&dir).arg(port.to_string());
        let mut keeper = keeper.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();

        let mut printed = BufReader::new(keeper.stdout.take().unwrap());
        let mut first = String::new();
        printed.read_line(&mut first).unwrap();
        let log = |name: &str| std::fs::read_to_string(dir.join(name)).unwrap_or_default();
        assert_eq!(
            first.trim(),
            "ready",
            "{}{}{}",
            log("openssl.log"),
            log("start.log"),
            log("postgres.log")
        );
        Self { keeper, printed, dir, port }
    }

    /// Switches the server to another certificate.
    fn use_certificate(&mut self, certificate: &str) {
        self.keeper
            .stdin
            .as_mut()
            .unwrap()
            .write_all(format!("{certificate}\n").as_bytes())
            .unwrap();
        let mut printed = String::new();
        self.printed.read_line(&mut printed).unwrap();
        assert_eq!(printed.trim(), "done");
    }

    fn url(&self, host: &str, mode: &str, root: &str) -> String {
        let root = if root.is_empty() {
            String::new()
        } else {
            format!("&sslrootcert={}", self.dir.join(root).display())
        };
        format!("postgres://yepiao:a%3Ab%25c@{host}:{}/postgres?sslmode={mode}{root}", self.port)
    }
}

impl Drop for TlsCluster {
    fn drop(&mut self) {
        drop(self.keeper.stdin.take());
        let _ = self.keeper.wait();
    }
}

/// Runs `migrate` against a server that offers no TLS. Returns the error, and whether the program
/// tried to sign in anyway.
#[cfg(unix)]
fn connect_without_tls(host: &str, query: &str) -> (String, bool) {
    use std::io::Read as _;

    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url =
        format!("postgres://yepiao@{host}:{}/x{query}", listener.local_addr().unwrap().port());
    let server = std::thread::spawn(move || {
        let (mut stream, _) = listener.accept().unwrap();
        let mut first = [0; 8];
        stream.read_exact(&mut first).unwrap();

        // Only the request for TLS is eight bytes long.
        if first[..4] != [0, 0, 0, 8] {
            return true;
        }
        stream.write_all(b"N").unwrap();
        stream.read_exact(&mut first).is_ok()
    });

    (program(&["migrate", "--database", &url]).expect_error(), server.join().unwrap())
}

#[cfg(unix)]
#[test]
fn a_database_on_another_machine_needs_tls_by_default() {
    // Yepiao takes this for a host name, but the system resolves it to 127.0.0.1.
    let remote = "127.1";

    let (error, has_signed_in) = connect_without_tls(remote, "");
    assert!(!has_signed_in);
    assert!(error.contains("sslrootcert=") && error.contains("sslmode=disable"), "{error}");

    assert!(connect_without_tls(remote, "?sslmode=disable").1);
    assert!(connect_without_tls("127.0.0.1", "").1);
}

#[test]
#[ignore = "needs initdb; needs openssl"]
fn tls_connections_follow_sslmode() {
    let mut database = TlsCluster::new();
    let migrate = |url: &str| program(&["migrate", "--database", url]);
    assert!(migrate(&database.url("localhost", "disable", "")).expect_error().contains("database"));
    assert!(migrate(&database.url("localhost", "require", "")).ok().contains("applied"));
    for (host, mode, root) in
        [("localhost", "verify-full", "ca.crt"), ("127.0.0.1", "verify-ca", "ca.crt")]
    {
        assert!(
            migrate(&database.url(host, mode, root)).ok().contains("nothing to do"),
            "{host} {mode} {root}"
        );
    }

    // Backups use the same TLS settings and keep the password off the command line.
    let backups = tempfile::tempdir().unwrap();
    wrap_tool(backups.path(), "pg_dump", r#"echo "$@" > "$0.arguments"; exec "$REAL" "$@""#);
    rotate(&database.url("localhost", "verify-full", "ca.crt"), backups.path(), "", backups.path())
        .ok();
    let arguments = std::fs::read_to_string(backups.path().join("pg_dump.arguments")).unwrap();
    assert!(
        arguments.contains("user='yepiao'")
            && !arguments.contains("a:b")
            && !arguments.contains("a%3Ab"),
        "{arguments}"
    );

    for (host, mode, root, why) in [
        ("127.0.0.1", "verify-full", "ca.crt", "not valid for name"),
        ("localhost", "verify-full", "other.crt", "UnknownIssuer"),
        ("localhost", "require", "other.crt", "UnknownIssuer"),
        ("localhost", "verify-full", "", "UnknownIssuer"),
        ("localhost", "verify-full", "none.crt", "none.crt"),
    ] {
        let printed = migrate(&database.url(host, mode, root)).expect_error();
        assert!(printed.contains(why), "{host} {mode} {root}: {printed}");
        assert!(
            !printed.contains("a%3Ab") && !printed.contains("a:b"),
            "no password in it: {printed}"
        );
    }

    // Without `sslmode` TLS is tried first; with `allow` second. The first of two hosts does not
    // answer.
    let bare = database.url("localhost", "require", "").replace("sslmode=require", "");
    for url in [bare.clone(), format!("{bare}ssl=true"), format!("{bare}sslmode=allow")] {
        migrate(&url).ok();
    }
    let closed = TcpListener::bind("127.0.0.1:0").unwrap();
    let two = format!("127.0.0.1:{},localhost", closed.local_addr().unwrap().port());
    migrate(&format!("{}&connect_timeout=2", database.url(&two, "verify-full", "ca.crt"))).ok();

    assert!(
        migrate(&database.url("localhost", "verify-ca", "")).expect_error().contains("sslrootcert")
    );
    assert!(
        migrate(&format!("{bare}channel_binding=require"))
            .expect_error()
            .contains("channel_binding=require is not supported")
    );
    let printed = migrate(&bare.replace("a%3Ab%25c", "Secret%ffword")).expect_error();
    assert!(printed.contains("%25") && !printed.contains("Secret"), "{printed}");

    // These certificates have only a common name, like those in the PostgreSQL manual.
    for certificate in ["common", "plain"] {
        database.use_certificate(certificate);
        migrate(&database.url("localhost", "require", "")).ok();
        for version in ["TLSv1.2", "TLSv1.3"] {
            migrate(&format!(
                "{}&ssl_max_protocol_version={version}",
                database.url("localhost", "verify-full", "ca.crt")
            ))
            .ok();
        }
        assert!(
            migrate(&database.url("127.0.0.1", "verify-full", "ca.crt"))
                .expect_error()
                .contains("not valid for name")
        );
        assert!(
            migrate(&database.url("localhost", "verify-full", "namesake.crt"))
                .expect_error()
                .contains("TLS")
        );
    }

    database.use_certificate("elsewhere");
    assert!(
        migrate(&database.url("localhost", "verify-full", "elsewhere.crt"))
            .expect_error()
            .contains("not valid for name")
    );

    database.use_certificate("expired");
    assert!(
        migrate(&database.url("localhost", "verify-full", "expired.crt"))
            .expect_error()
            .contains("expired,")
    );

    database.use_certificate("self");
    migrate(&database.url("localhost", "verify-full", "self.crt")).ok();
    assert!(
        migrate(&database.url("127.0.0.1", "verify-full", "self.crt"))
            .expect_error()
            .contains("not valid for name")
    );
    migrate(&database.url("localhost", "verify-full", "ca.crt")).expect_error();

    // The password can come from a pgpass entry for the server's real host and port.
    let file = database.dir.join("pgpass");
    std::fs::write(&file, format!("localhost:{}:postgres:yepiao:a\\:b%c\n", database.port))
        .unwrap();
    yepiao_platform::private::restrict(&file).unwrap();
    let url =
        database.url("localhost", "require", "").replace("yepiao:a%3Ab%25c@", "") + "&user=yepiao";
    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    let out = command
        .args(["migrate", "--database", &url])
        .env_clear()
        .env("PGPASSFILE", &file)
        .output()
        .unwrap();
    assert!(out.status.success(), "{}", String::from_utf8_lossy(&out.stderr));
}
