//! Explains how to follow the checks' advice on this machine. The advice itself only names settings
//! and commands, so that it is true everywhere.

use std::path::Path;

use yepiao_election::language::Text;

const IN_COMPOSE: Text = [
    "要改设置，请修改 .env，再运行 docker compose up --detach。要运行命令，请把 yepiao 换成 docker compose run --rm yepiao-1。",
    "To change a setting, edit .env and run docker compose up --detach. To run a command, replace \
     yepiao with docker compose run --rm yepiao-1.",
];
const IN_PACKAGE: Text = [
    "要改设置，请在服务器上运行 sudo yepiao setup，或者修改 /etc/yepiao/yepiao.env 再重启服务。其他命令请把 yepiao 换成 sudo yepiaoctl。",
    "To change a setting, run sudo yepiao setup on the server, or edit /etc/yepiao/yepiao.env and \
     restart the service. In other commands, replace yepiao with sudo yepiaoctl.",
];
const ELSEWHERE: Text = [
    "设置是环境变量或 yepiao serve 的选项，改好以后要重启服务。命令请在运行业票的那台电脑上运行。",
    "Settings are environment variables or options of yepiao serve, and take effect when you \
     restart it. Run commands on the computer that hosts the service.",
];

/// How to change settings and run commands.
pub fn describe_administration() -> Text {
    let admin_command = std::env::var("YEPIAO_ADMIN_COMMAND").unwrap_or_default();
    // Both the systemd unit and `yepiaoctl` run this copy of the program.
    let is_packaged = std::env::current_exe()
        .is_ok_and(|path| path == Path::new("/usr/bin/yepiao"))
        && Path::new("/etc/yepiao/yepiao.env").exists();

    if admin_command.starts_with("docker compose ") {
        IN_COMPOSE
    } else if is_packaged || admin_command == "sudo yepiaoctl" {
        IN_PACKAGE
    } else {
        ELSEWHERE
    }
}
