//! Tests non-interactive `yepiao setup` in a folder that simulates a server without the Debian
//! package. `tests/checks/package` covers the prompts on a real machine.

use std::fs;
use std::io::Write as _;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Command, Stdio};

const SETTINGS: &str = "etc/yepiao/yepiao.env";
const SECRETS: &str = "var/lib/yepiao/secrets/yepiao.toml";
const CADDYFILE: &str = "etc/caddy/Caddyfile";
const SITE: &str = "etc/caddy/yepiao.caddy";
const REQUIRED: [&str; 6] = [
    "--domain",
    "vote.example.cn",
    "--operator",
    "湖光社区",
    "--operator-contact",
    "0431-00000000",
];

/// Runs setup in an English locale with `keys` on standard input. Returns the exit code and all
/// output.
fn set_up(root: &Path, arguments: &[&str], keys: &str) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_yepiao"));
    command
        .args(["setup", "--yes", "--root"])
        .arg(root)
        .args(arguments)
        .env_clear()
        .env("LANG", "en_US.UTF-8");
    let mut child = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();

    // The process may exit before reading its input.
    let _ = child.stdin.take().unwrap().write_all(keys.as_bytes());
    let ended = child.wait_with_output().unwrap();
    (
        ended.status.code().unwrap(),
        String::from_utf8([ended.stdout, ended.stderr].concat()).unwrap(),
    )
}

fn read(root: &Path, file: &str) -> String {
    fs::read_to_string(root.join(file)).unwrap()
}

fn write(root: &Path, file: &str, text: &str) {
    fs::create_dir_all(root.join(file).parent().unwrap()).unwrap();
    fs::write(root.join(file), text).unwrap();
}

#[test]
fn setup_configures_a_server_and_preserves_existing_files() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path();
    let own_site = "other.example.cn {\n\trespond hello\n}";
    write(root, CADDYFILE, own_site);
    write(root, "mnt/data/theirs", "");

    let pasted = [
        ["--domain", " HTTPS：//Vote。example.cn/desk "],
        ["--operator", "O'Neill $HOME 湖光社区"],
        ["--operator-contact", "0431-00000000"],
        ["--icp", "备案号：吉 icp 备２０２６０００００１号－1"],
        ["--sms-provider", "aliyun"],
        ["--sms-keys-file", "-"],
        ["--sms-endpoint", "http://127.0.0.1:9"],
        ["--sms-signature", "【湖光社区】"],
        ["--sms-template-ids", "otp_vote＝SMS_1， otp_owner=SMS_2"],
        ["--backup-dir", "/mnt/data/"],
    ];

    let (code, output) = set_up(root, pasted.as_flattened(), "first-id\r\nfirst-secret\r\n");
    assert!(
        code == 0
            && output.contains("设置已保存")
            && output.contains('█')
            && !output.contains("first-secret"),
        "{output}"
    );
    assert!(
        output.lines().last().unwrap().starts_with("https://vote.example.cn/invite#"),
        "{output}"
    );

    let settings = read(root, SETTINGS);
    for line in [
        "YEPIAO_PUBLIC_URL='https://vote.example.cn'",
        "YEPIAO_PROXIES='1'",
        "YEPIAO_OPERATOR='O’Neill $HOME 湖光社区'",
        "YEPIAO_ICP='吉ICP备2026000001号-1'",
        "YEPIAO_SMS_SIGNATURE='湖光社区'",
        "YEPIAO_SMS_TEMPLATES='4-no-link'",
        "YEPIAO_SMS_TEMPLATE_IDS='otp_vote=SMS_1,otp_owner=SMS_2'",
        "YEPIAO_BACKUP_DIR='/mnt/data/yepiao'",
    ] {
        assert!(settings.lines().any(|found| found == line), "{line} is not in\n{settings}");
    }

    for (file, mode) in
        [(SETTINGS, 0o600), (SECRETS, 0o600), ("mnt/data/yepiao", 0o700), ("usr/bin/yepiao", 0o755)]
    {
        assert_eq!(
            root.join(file).metadata().unwrap().permissions().mode() & 0o777,
            mode,
            "{file}"
        );
    }

    for unit in ["yepiao.service", "yepiao-backup.service", "yepiao-backup.timer"] {
        assert_eq!(
            read(root, &format!("etc/systemd/system/{unit}")),
            read(Path::new("debian"), unit)
        );
    }
    for unit in ["yepiao", "yepiao-backup"] {
        let sandbox =
            read(root, &format!("etc/systemd/system/{unit}.service.d/backup-folder.conf"));
        assert!(sandbox.ends_with("ReadWritePaths=-/mnt/data/yepiao\n"), "{sandbox}");
    }
    assert!(
        read(root, SITE).contains("https://vote.example.cn {\n")
            && !read(root, SITE).contains("\ttls")
    );

    // A second run changes only the settings that it is given.
    let settings = format!("{settings}# mine\nYEPIAO_RATE_ADDRESS=99\n");
    let secrets = read(root, SECRETS);
    write(root, SETTINGS, &settings);
    let (code, output) = set_up(root, &["--sms-keys-file", "-"], "second-id\nsecond-secret");
    assert_eq!(
        (code, read(root, SETTINGS), read(root, SECRETS)),
        (0, settings, secrets.replace("first-", "second-")),
        "{output}"
    );
    assert_eq!(read(root, CADDYFILE), format!("{own_site}\nimport /etc/caddy/yepiao*.caddy\n"));
    assert_eq!(
        fs::read_dir(root.join("mnt/data/yepiao")).unwrap().count(),
        1,
        "only the first run makes a backup"
    );

    let (code, output) = set_up(root, &["--sms-provider", "tencent", "--lang", "en"], "");
    assert!(
        code == 2 && output.contains("keys are missing"),
        "Alibaba's keys do not go to Tencent: {output}"
    );

    fs::remove_file(root.join(SECRETS)).unwrap();
    let (code, output) = set_up(root, &[], "");
    assert!(
        code == 2 && output.contains("密钥文件不在") && !root.join(SECRETS).exists(),
        "{output}"
    );
}

#[test]
fn a_wrong_answer_is_explained_and_nothing_is_written() {
    let folder = tempfile::tempdir().unwrap();
    let sms = [
        "--sms-provider",
        "aliyun",
        "--sms-keys-file",
        "-",
        "--sms-endpoint",
        "http://127.0.0.1:9",
        "--sms-signature",
    ];
    for (arguments, reason) in [
        (vec![], "--domain: 请填一个域名"),
        (vec!["--domain", "192.0.2.1"], "这是 IP 地址"),
        (vec!["--domain", "vote.example.cn{"], "请填一个域名"),
        (vec!["--domain", "vote.example.cn"], "--operator: 这一项要填"),
        ([&REQUIRED[..], &["--certificate", "Cargo.toml"]].concat(), "这不是证书"),
        ([&REQUIRED[..], &["--backup-dir", "/root/backups"]].concat(), "不能放在个人目录"),
        ([&REQUIRED[..], &["--backup-dir", "backups"]].concat(), "以 / 开头"),
        (
            [&REQUIRED[..], &["--sms-provider", "other"]].concat(),
            "aliyun, aliyun-verify, tencent, webhook, later",
        ),
        ([&REQUIRED[..], &sms, &["湖"]].concat(), "2 到 12 个字"),
        (
            [&REQUIRED[..], &sms, &["湖光社区", "--sms-template-ids", "unknown=SMS_1"]].concat(),
            "没有 unknown",
        ),
    ] {
        let (code, output) = set_up(folder.path(), &arguments, "id\nsecret\n");
        assert!(code == 2 && output.contains(reason), "{arguments:?}: {output}");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0, "{arguments:?}");
    }
}

#[test]
fn a_link_template_id_selects_the_template_set_with_links() {
    let folder = tempfile::tempdir().unwrap();
    let sms = [
        ["--sms-provider", "aliyun"],
        ["--sms-keys-file", "-"],
        ["--sms-endpoint", "http://127.0.0.1:9"],
        ["--sms-signature", "湖光社区"],
        ["--sms-template-ids", "otp_vote=SMS_1,slip_with_link=SMS_2"],
    ];

    let (code, output) =
        set_up(folder.path(), &[&REQUIRED, sms.as_flattened()].concat(), "id\nsecret\n");

    assert_eq!(code, 0, "{output}");
    assert!(read(folder.path(), SETTINGS).contains("\nYEPIAO_SMS_TEMPLATES='4'\n"));
}
