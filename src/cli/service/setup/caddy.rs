//! Writes Caddy's configuration. The site goes in a separate file. The Caddyfile may contain the
//! operator's own configuration, so only an import line is added to it.

use std::fs;
use std::io::Write as _;

use crate::cli::prelude::*;
use crate::cli::service::setup::dialogue::Dialogue;
use crate::cli::service::setup::install::SetupPlan;
use crate::cli::service::setup::machine::{self, FileOwner, Machine};

const CADDY_FOLDER: &str = "/etc/caddy";
const CADDYFILE: &str = "/etc/caddy/Caddyfile";
const SITE_FILE: &str = "/etc/caddy/yepiao.caddy";
/// Uses a glob, because Caddy accepts a glob that matches no file. So Caddy still starts after the
/// package is purged.
const IMPORT: &str = "import /etc/caddy/yepiao*.caddy";
/// A copy of the operator's certificate and key that Caddy's user can read. Both are in one file,
/// so that they are replaced together.
pub(super) const CERTIFICATE: &str = "/etc/caddy/yepiao.pem";

/// Where the certificate comes from.
pub(super) enum HttpsMode {
    Automatic,
    /// The chain and its key, as PEM.
    Files(Zeroizing<String>),
    /// The operator runs their own reverse proxy, and Caddy is not used.
    OwnProxy,
}

fn render_site(plan: &SetupPlan) -> String {
    let domain = &plan.domain;
    let upstream = plan.local_address();
    let bind = if domain.is_local() { "\tbind 127.0.0.1\n" } else { "" };
    let tls = if matches!(plan.https, HttpsMode::Files(_)) {
        format!("\ttls {CERTIFICATE} {CERTIFICATE}\n")
    } else {
        String::new()
    };
    let mut site = format!(
        "# Written by `yepiao setup`, which replaces this file each time it runs.\n\
         https://{domain} {{\n{bind}{tls}\
         \t@internal path /metrics /health/*\n\
         \trespond @internal 404\n\
         \treverse_proxy {upstream}\n\
         }}\n"
    );

    // Redirect to HTTPS explicitly. The default Caddyfile serves every host name on port 80, which
    // can override Caddy's automatic redirect.
    if domain.port.is_none() {
        site.push_str(&format!(
            "http://{domain} {{\n{bind}\tredir https://{domain}{{uri}} permanent\n}}\n"
        ));
    }
    site
}

/// Validates the Caddyfile together with the new site. Returns Caddy's error message if they
/// conflict.
fn find_conflict(
    machine: &Machine,
    caddyfile: &str,
    site: &str,
) -> Result<Option<String>, CommandError> {
    let others: Vec<&str> = caddyfile.lines().filter(|line| line.trim() != IMPORT).collect();
    let folder = machine.path(CADDY_FOLDER);
    // Create the temporary file in Caddy's folder, because relative imports are resolved from
    // there.
    let draft = tempfile::NamedTempFile::new_in(&folder).and_then(|mut draft| {
        draft.write_all(format!("{}\n{site}", others.join("\n")).as_bytes())?;
        Ok(draft)
    });
    let draft = draft.map_err(|error| machine.describe_write_error(&folder, &error))?;

    let path = draft.path().to_string_lossy();
    let adapt_outcome =
        machine::run("caddy", &["adapt", "--adapter", "caddyfile", "--config", &path]);
    Ok((!adapt_outcome.is_success).then(|| adapt_outcome.last_error_line()))
}

/// Writes the configuration. Returns whether Caddy must be restarted.
pub(super) fn configure(dialogue: &Dialogue<'_>, plan: &SetupPlan) -> Result<bool, CommandError> {
    let machine = &plan.machine;
    if matches!(plan.https, HttpsMode::OwnProxy) {
        let upstream = plan.local_address();
        dialogue.warn([
            &format!(
                "请让您的反向代理把 HTTPS 请求转到 {upstream}，加上 X-Forwarded-For，并挡住 /metrics 和 /health/"
            ),
            &format!(
                "configure your proxy to forward HTTPS requests to {upstream}, add \
                 X-Forwarded-For, and block public access to /metrics and /health/"
            ),
        ])?;
        return Ok(fs::remove_file(machine.path(SITE_FILE)).is_ok());
    }

    let is_installed = machine.is_real() && machine::run("caddy", &["version"]).is_success;
    let Some(caddyfile) = machine.read(CADDYFILE)?.filter(|_| is_installed || !machine.is_real())
    else {
        dialogue.warn([
            "没有找到 Caddy 或 /etc/caddy/Caddyfile，网站还打不开。请安装：sudo apt install \
             caddy（或 sudo dnf install epel-release，再 sudo dnf install caddy）。然后再运行 \
             sudo yepiao setup",
            "Caddy or /etc/caddy/Caddyfile is missing, so the site cannot be reached yet. Install \
             it: sudo apt install caddy (or sudo dnf install epel-release, then sudo dnf install \
             caddy). Then run sudo yepiao setup again",
        ])?;
        return Ok(false);
    };

    let site = render_site(plan);
    if is_installed && let Some(conflict) = find_conflict(machine, &caddyfile, &site)? {
        dialogue.warn([
            &format!(
                "{CADDYFILE} 里原有的内容和业票的配置合不到一起，所以没有动 Caddy。\
                 请写这个文件的人去掉同一域名的配置，并给每个网站加上大括号，再运行 sudo yepiao \
                 setup。Caddy 说：{conflict}"
            ),
            &format!(
                "{CADDYFILE} conflicts with Yepiao's site, so Caddy was left unchanged. Remove \
                 this domain from the file, wrap each site block in braces, and run sudo yepiao \
                 setup again. Caddy says: {conflict}"
            ),
        ])?;
        return Ok(false);
    }

    if let HttpsMode::Files(pem) = &plan.https {
        let readers =
            machine.find_user("caddy").map(|caddy| FileOwner { user: 0, group: caddy.group });
        let mode = if readers.is_some() { 0o640 } else { 0o600 };
        machine.write(CERTIFICATE, pem.as_bytes(), mode, readers)?;
    }

    machine.write(SITE_FILE, site.as_bytes(), 0o644, None)?;
    if !caddyfile.lines().any(|line| line.trim() == IMPORT) {
        // Appending keeps the file's owner, mode and links.
        let path = machine.path(CADDYFILE);
        let append_result = fs::File::options()
            .append(true)
            .open(&path)
            .and_then(|mut file| file.write_all(format!("\n{IMPORT}\n").as_bytes()));
        append_result.map_err(|error| machine.describe_write_error(&path, &error))?;
    }
    Ok(true)
}
