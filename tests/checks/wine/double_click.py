"""Starts yepiao.exe in a console of its own, as a double-click does. `run` calls this with a temporary Wine prefix."""

import contextlib
import os
import pty
import re
import subprocess
import sys
import termios
import time
from collections.abc import Iterator
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[3] / "tests/tools"))
import trial

PREFIX = Path(os.environ["WINEPREFIX"])
OPENED_LINK = PREFIX / "opened-link"
STICK = PREFIX / "stick"


class Console:
    def __init__(self, terminal: int) -> None:
        self.terminal = terminal

    def read_until(self, expected: str) -> str:
        """Returns the new text without spaces, because Wine draws them as cursor movements."""
        output = b""
        text = ""
        while expected not in text:
            try:
                output += os.read(self.terminal, 4096)
            except OSError:
                sys.exit(f"The console closed before showing {expected}: {text}")
            text = re.sub(r"\x1b\[[\d;?]*[a-zA-Z]|\s", "", output.decode(errors="replace"))
        return text

    def answer(self, line: str) -> str:
        os.write(self.terminal, f"{line}\r".encode())
        return self.read_until("）>")


@contextlib.contextmanager
def open_console(*command: str) -> Iterator[Console]:
    """Ends the program abruptly at the end of the block, as closing its window does."""
    ours, theirs = pty.openpty()
    termios.tcsetwinsize(theirs, (200, 200))
    with subprocess.Popen(["wine", *command], stdin=theirs, stdout=theirs, stderr=theirs, start_new_session=True) as process:
        os.close(theirs)
        try:
            yield Console(ours)
        finally:
            process.kill()
            os.close(ours)


def install_browser() -> None:
    """Replaces the browser with a script that saves its link."""
    script = PREFIX / "browser"
    script.write_text('#!/bin/sh\ncd "$WINEPREFIX" && printf %s "$1" > new-link && mv new-link opened-link\n')
    script.chmod(0o700)
    subprocess.run(["wine", "reg", "add", r"HKCU\Software\Wine\WineBrowser", "/v", "Browsers", "/d", script, "/f"], check=True)


def take_opened_link() -> str:
    while not OPENED_LINK.exists():
        time.sleep(0.1)

    link = OPENED_LINK.read_text()
    OPENED_LINK.unlink()
    return link


def back_up_to_drive(window: Console) -> None:
    choices = window.answer("2")
    assert "1U盘U:\\" in choices and "C:\\" not in choices, choices
    window.answer("")
    code = re.search(r"\d{4}(-\d{4}){4}", window.answer(trial.PASSWORD))[0]
    outcome = window.answer(code)
    assert "备份好了" in outcome and list(STICK.glob("业票备份/*/backups/*.db")), outcome


def main(program: str) -> None:
    os.environ.update(YEPIAO_LANG="zh", no_proxy="*")
    install_browser()

    with open_console("cmd", "/c", "echo", "prompt", "&", Path(program).name) as shell:
        shell.read_until("verify")

    with open_console(program) as window:
        assert "业票开着" in window.read_until("）>")
        invitation = take_opened_link()
        origin = invitation.partition("/invite#")[0]
        assert origin.startswith("http://localhost:"), origin
        chair, community = trial.create_community(trial.Client(origin), invitation)

        with open_console(program) as second_window:
            second_window.read_until("另一个黑色窗口")
            assert take_opened_link() == f"{origin}/desk"

    [home] = PREFIX.glob("drive_c/users/*/AppData/Local/Yepiao")
    assert home.stat().st_mode & 0o007 == 0, "Others can use the data folder"

    with open_console(program) as window:
        window.read_until("）>")
        assert take_opened_link() == f"{origin}/desk"
        assert chair.get(community)["name"] == "试用小区"
        back_up_to_drive(window)

    print("Passed: double-click")


main(sys.argv[1])
