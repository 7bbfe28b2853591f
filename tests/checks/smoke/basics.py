"""Checks the first start, the web app, file permissions and the demo."""

import re
import subprocess
import sys
from pathlib import Path

from program import Program, fetch, share

PAGES = ["/", "/invite", "/verify", "/trustee", "/v/111111111111111111111a", "/p/111111111111111111111a"]


def check_first_start(program: Program, _: Program) -> None:
    share(Path.cwd())

    with program.serve() as origin:
        for name in ["secrets.toml", "yepiao.db", "yepiao.db-wal", "yepiao.db-shm"]:
            program.assert_private(Path(name))

        for page in PAGES:
            assets = re.findall(r'"(/assets/[^"]+)"', fetch(origin + page).decode())
            assert assets, f"{page} loads nothing"
            assert all(fetch(origin + asset) for asset in assets)

        assert "the port is taken" in program.run("serve", "--listen", origin.removeprefix("http://"), exit_codes=(2,))

        report = program.run("doctor", exit_codes=(0, 1))
        assert re.search(r"[1-9][\d,.]* [MG]iB (are )?free", report), report


def check_shared_secrets(program: Program, _: Program) -> None:
    program.run("secrets", "--out", "secrets.toml")
    program.run("migrate")
    share(Path("secrets.toml"))

    refusal = program.run("admin", "invite", "--role", "operator", exit_codes=(2,))
    advice = re.search(r"others can read it.* run ((?:icacls|chmod) .*)", refusal)
    assert advice, refusal

    # Wine's icacls does nothing.
    if not program.uses_wine:
        shell = ["powershell", "-Command"] if program.is_for_windows else ["sh", "-c"]
        subprocess.run([*shell, advice[1]], check=True)
        program.invite()


def check_terminal(program: Program, _: Program) -> None:
    bare = subprocess.run(program.launcher, input=b"", capture_output=True, check=False)
    assert bare.returncode == 2 and b"verify" in bare.stdout + bare.stderr, "Without arguments, a script must get the help"
    assert "业票" in subprocess.check_output([*program.launcher, "--lang", "zh", "--help"], encoding="utf-8")

    if program.is_for_windows or sys.platform != "linux":
        assert "only for Linux" in program.run("setup", "--yes", exit_codes=(2,))


def check_demo(program: Program, auditor: Program) -> None:
    program.run("demo", "--data", program.path("演示"), "--port", "0", "--until", "counted")
    auditor.run("verify", auditor.path("演示/record.zip"))
