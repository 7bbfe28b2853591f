//! Tests the legally required filing numbers and privacy notice.

use yepiao::crypto::hash::Digest;

use crate::support::assertions::assert_security_headers;
use crate::support::gateway::Gateway;
use crate::support::server::{Server, program};

const SETTINGS: [&str; 8] = [
    "--operator",
    "湖西街道<办事处>",
    "--operator-contact",
    "0431-88880000",
    "--icp",
    "吉ICP备2026000001号-1",
    "--police-number",
    "吉公网安备22010402000001号",
];

#[test]
#[ignore = "needs the pages"]
fn pages_show_the_filing_numbers_and_offline_pages_are_unchanged() {
    let filed = Server::spawn_with(None, &SETTINGS);
    let plain = Server::on_sqlite();
    let poll = "111111111111111111111a";
    let vote = format!("/v/{poll}");
    let public = format!("/p/{poll}");

    for path in [
        "/",
        &vote,
        "/r",
        &public,
        "/verify",
        "/trustee",
        "/desk",
        "/invite",
        "/doors",
        "/help",
        "/help/owners",
        "/privacy",
    ] {
        // The build's own Brotli file has no footer, so it must not be sent.
        let page = filed.request("GET", path).header("Accept-Encoding", "br").send();
        let (_, footer) = page.text.split_once("class=\"site-foot\"").expect(path);
        for link in [
            "href=\"/privacy\"",
            "href=\"https://beian.miit.gov.cn/\" target=\"_blank\" rel=\"noreferrer\">吉ICP备2026000001号-1</a>",
            "href=\"https://beian.mps.gov.cn/#/query/webSearch?code=22010402000001\"",
        ] {
            assert!(footer.contains(link), "{path}: {footer}");
        }

        let without = plain.get(path);
        assert!(
            without.text.contains("href=\"/privacy\"") && !without.text.contains("beian"),
            "{path}: {}",
            without.text
        );
        assert_ne!(without.etag(), page.etag(), "{path}");
    }

    // Only the verifier differs from the build: it has the version, inserted as docs/develop/web.md
    // says.
    let version = program(&["--version"]).ok();
    let mark = format!("name=\"generator\" content=\"{}\"", version.trim_end());
    assert!(filed.get("/verify").text.contains(&mark));

    let scratch = tempfile::tempdir().unwrap();
    let new_folder = scratch.path().join("offline");
    let digests = program(&["pages", "--out", new_folder.to_str().unwrap()]).ok();
    assert_eq!(program(&["pages"]).ok(), digests);

    for name in ["yepiao-verify.html", "yepiao-trustee.html", "yepiao-credentials.html"] {
        let built =
            std::fs::read_to_string(format!("{}/{name}", env!("YEPIAO_BUILT_PAGES"))).unwrap();
        let file = built.replace("name=\"generator\" content=\"yepiao\"", &mark);
        assert_eq!(file != built, name == "yepiao-verify.html", "{name}");
        assert!(filed.get(&format!("/{name}")).bytes == file.as_bytes(), "{name}");
        assert!(std::fs::read_to_string(new_folder.join(name)).unwrap() == file, "{name}");
        assert!(
            digests.contains(&format!("{}  {name}\n", Digest::of(file.as_bytes()))),
            "{digests}"
        );
    }
}

#[test]
fn the_privacy_notice_reflects_the_settings_and_the_retention_table() {
    let gateway = Gateway::new();
    let server = Server::spawn_with(None, &[&SETTINGS[..], &["--sms-url", &gateway.url]].concat());
    let security = concat!(
        include_str!("../../../docs/manual/security.md"),
        include_str!("../../../docs/reference/privacy.md")
    );

    assert!(server.get("/privacy").text.contains("工作人员能看到您家投没投，名单上没有您的选择"));

    for (path, head, sms) in [
        ("/privacy", "| 内容 | 为什么 |", "短信公司"),
        ("/privacy/en", "| what | why |", "SMS company"),
    ] {
        let page = server.get(path);
        assert_security_headers(&page);
        for text in ["湖西街道&lt;办事处&gt;", "0431-88880000", sms] {
            assert!(page.text.contains(text), "{text}: {}", page.text);
        }

        // A unit test keeps this copy of the table equal to the one that erasure follows.
        let rows = security
            .lines()
            .skip_while(|line| !line.starts_with(head))
            .skip(2)
            .take_while(|line| line.starts_with('|'));
        let rows: Vec<Vec<&str>> = rows
            .map(|row| row.split(" <!--").next().unwrap().split('|').map(str::trim).collect())
            .collect();
        assert!(rows.len() > 10);
        for cells in rows {
            let (_, entry) =
                page.text.split_once(&format!("<h3>{}</h3>", cells[1])).expect(cells[1]);
            let entry = entry.split("</dl>").next().unwrap();
            assert!(entry.contains(cells[2]) && entry.contains(cells[4]), "{cells:?}: {entry}");
        }
    }
    assert_eq!(server.get("/privacy.css").header("content-type"), Some("text/css; charset=utf-8"));

    // The notice omits recipients that are not configured and points out missing settings.
    let bare = Server::on_sqlite().get("/privacy/").text;
    assert!(!bare.contains("短信公司") && bare.contains("还没有填写"), "{bare}");
}

#[test]
fn doctor_reports_missing_site_settings_and_an_invalid_sms_signature() {
    let folder = tempfile::tempdir().unwrap();
    let secrets = folder.path().join("secrets.toml");
    program(&["secrets", "--out", secrets.to_str().unwrap()]).ok();
    let database = format!("sqlite:{}", folder.path().join("a.db").display());
    program(&["migrate", "--database", &database]).ok();
    let gateway = Gateway::new();
    let doctor = |more: &[&str]| {
        let common =
            ["doctor", "--database", &database, "--secrets-file", secrets.to_str().unwrap()];
        program(&[&common[..], &["--sms-url", &gateway.url], more].concat()).ok()
    };

    let bare = doctor(&[]);
    for text in ["YEPIAO_OPERATOR_CONTACT", "YEPIAO_ICP", "names no organisation"] {
        assert!(bare.contains(text), "{text}: {bare}");
    }

    let mistyped = doctor(&[
        "--icp",
        "2026000001",
        "--police-number",
        "2201",
        "--sms-signature",
        "湖光(业委会)",
    ]);
    for text in ["like an ICP number", "like a police filing number", "no brackets"] {
        assert!(mistyped.contains(text), "{text}: {mistyped}");
    }

    let complete = doctor(&[&SETTINGS[..], &["--sms-signature", "湖光社区"]].concat());
    for text in ["YEPIAO_OPERATOR", "ICP number is", "does not look like", "carriers refuse"] {
        assert!(!complete.contains(text), "{text}: {complete}");
    }
}
