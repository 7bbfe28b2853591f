//! Runs the tour from the menu. It is a child process with its own database, so it cannot touch
//! the real data or its backups.

use std::io::{self, BufRead as _, BufReader};
use std::process::{Command, Stdio};

use super::Desktop;
use super::dialogue::OnEnter;
use crate::cli::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Devices {
    ThisComputer,
    Phones,
}

const CHOICES: [(Devices, Text); 2] = [
    (Devices::ThisComputer, ["只在这台电脑上试", "Try it on this computer only"]),
    (
        Devices::Phones,
        [
            "也用手机扫码（要连同一个 Wi-Fi；Windows 询问时请选“允许”）",
            "Also scan with a phone on the same Wi-Fi (allow this if Windows asks)",
        ],
    ),
];

pub(super) fn run(desktop: &Desktop) -> Result<(), CommandError> {
    let Desktop { dialogue, lang, .. } = *desktop;

    dialogue.say([
        "试办的选举不作数，也不会动您的正式数据。试办里用手机投票；在这台电脑上办正式选举，只用纸质选票。",
        "The practice election does not count, and leaves your real data alone. It shows voting by \
         phone, but real elections on this computer use paper ballots only.",
    ]);
    let label = |(_, label): &(Devices, Text)| lang.select(*label).to_owned();
    let Some((devices, _)) = dialogue.choose(CHOICES.into(), label, OnEnter::ChooseFirst) else {
        return Ok(());
    };

    let what = lang.pick("试办没能开始", "the tour could not start");
    let to_error = |error: io::Error| CommandError(format!("{what}: {error}"));

    let mut child = Command::new(std::env::current_exe().map_err(to_error)?)
        .args(["--lang", lang.pick("zh", "en"), "tour", "--attached", "--port", "0"])
        .args((devices == Devices::Phones).then_some("--listen"))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .map_err(to_error)?;

    let link = child.stdout.take().and_then(|output| BufReader::new(output).lines().next());
    let link = link.and_then(Result::ok);
    if let Some(link) = &link {
        dialogue.open_link(link);
        dialogue.wait_for_enter([
            "试完了，回到这里按回车键（Enter），试办的数据随即删除。",
            "When you have finished, press Enter here to delete the practice data.",
        ]);
    }

    // Waiting closes the child's input, which ends it. It prints its own errors in this window.
    let status = child.wait().map_err(to_error)?;
    if link.is_none() {
        let advice = lang.pick(
            "。没有 Wi-Fi 的话，请再选 7，只在这台电脑上试",
            ". If you have no Wi-Fi, choose 7 again and try it on this computer only",
        );
        let advice = if devices == Devices::Phones { advice } else { "" };
        return Err(CommandError(format!("{what}{advice}")));
    }
    if status.success() {
        dialogue
            .say(["试办结束了，数据已经删除。", "The tour has ended, and its data is deleted."]);
    }
    Ok(())
}
